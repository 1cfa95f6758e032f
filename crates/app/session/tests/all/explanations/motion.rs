//! The tokens of each phase, frame by frame.

use super::*;
use page_state::stepper::{Cursor, Screen};
use page_state::views::overview::diagram::{Ack, Diagram};
use page_state::views::overview::motion::frames;
use page_state::views::overview::token::Tokens;
use protocol::query::{ClusterQuery, Stride};

/// Runs a command, and prints a line for each frame and for `field` in each phase, with the members' ticks.
fn play(scene: &mut Scene, command: &str, field: &str) -> String {
    let id = scene.run(command);
    let (path, cluster) = (scene.page.path(Some(id.0)), scene.page.query(ClusterQuery {}));
    let tokens = Tokens { explanation: &path.explanation, field: Some(field) };
    let tick = |ack| match ack {
        Ack::Pending => '·',
        Ack::Given => '✓',
        Ack::Lost => '✕',
    };
    let wals = |diagram: &Diagram| diagram.rows.iter().map(|row| tick(row.ack)).collect::<String>();
    let (mut out, mut next) = (format!("$ {command}\n"), 0);
    let mut before = Diagram::of(&path, &cluster, Cursor::default(), false);
    while let Some(step) =
        path.steps.landing(next, Stride::Phase).filter(|step| path.steps.passed[*step].stage != Stage::DbPage)
    {
        let phase = path.steps.passed[step].phase;
        let after = Diagram::of(
            &path,
            &cluster,
            Cursor { step: Some(step), screen: Screen::Phase(phase), ..Cursor::default() },
            false,
        );
        for frame in frames(&before, &after) {
            writeln!(out, "{}   {:?}: {}", wals(&frame.diagram), frame.hops, tokens.on(frame.hops[0]).text)
                .unwrap();
        }
        let value = tokens.value(phase).map(|token| format!(": {} ({:?})", token.text, token.kind));
        writeln!(out, "{} {phase:?}{}", wals(&after), value.unwrap_or_default()).unwrap();
        (before, next) = (after, step + 1);
    }
    out
}

#[test]
fn motion_of_an_encrypted_write_and_its_read() {
    let scene = &mut Scene::new(Config { encryption: encryption(AESCBC), ..bare() });
    scene.page.type_line(2, "kubectl get secrets -w");
    scene.page.pass(1);
    let create = r#"echo '{apiVersion: v1, kind: Secret, metadata: {name: a}, stringData: {pin: abc}}' | kubectl apply -f -"#;
    assert_explains!(
        [create, "kubectl get secret a -o yaml"].map(|command| play(scene, command, "data.pin")).join("\n")
    );
}

#[test]
fn motion_of_a_lost_message_and_of_refusals() {
    let scene = &mut Scene::led_by("m2");
    scene.fault(Fault::Cut { from: "m2".into(), to: "m3".into(), both: false });
    let commands = ["etcdctl put /a b", "kubectl create configmap A_", "kubectl get configmap missing"];
    assert_explains!(commands.map(|command| play(scene, command, "metadata.name")).join("\n"));
}

#[test]
fn no_other_field_stands_in_for_the_followed_one() {
    use trace::Phase::{Admission, Encode, Request, Respond};

    let scene = &mut Scene::new(bare());
    let mut forms = |manifest: &str, field| {
        let id = scene.run(&format!("{manifest} | kubectl create --validate=false -f -"));
        let tokens = Tokens { explanation: &scene.explanation(id), field: Some(field) };
        [Request, Admission, Encode, Respond].map(|phase| tokens.value(phase).map_or("-".into(), |t| t.text))
    };
    let dropped = "echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, colour: red}'";
    assert_eq!(forms(dropped, "colour"), ["red", "-", "-", "-"]);
    let binary = "echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: b}, binaryData: {x: AP8=}}'";
    assert_eq!(forms(binary, "binaryData.x"), ["AP8=", "00 ff", "00 ff", "AP8="]);
    let large = r"printf '{apiVersion: v1, kind: ConfigMap, metadata: {name: c}, data: {x: x%01000000d}}' 0";
    let text = format!("x{}…", "0".repeat(13));
    assert_eq!(forms(large, "data.x"), [&text, &text, "78 30 30 30 30…", &text]);
}

#[test]
fn encode_agrees_with_the_rows_of_bytes() {
    use protocol::explanation::Share;
    use protocol::query::{Source, ValueQuery};

    let scene = &mut Scene::new(bare());
    let id = scene.run("kubectl create secret generic a --from-literal=pin=abc");
    let e = scene.explanation(id);
    let Some(Summary::Encode(codec)) = e.summary(trace::Phase::Encode) else { panic!("{e:?}") };
    assert_eq!(codec.fields.iter().find(|field| field.path == "data.pin").unwrap().text, "abc");
    let source = Source::Stored { key: "/registry/secrets/default/a".into(), revision: None };
    let value = scene.page.query(ValueQuery { source, len: 0, outline: true });
    let row = value.layers[1].outline.iter().find(|node| node.path == "metadata.managedFields[0]").unwrap();
    assert!(codec.shares.contains(&(Share::ManagedFields, row.range.len())), "{:?}", codec.shares);
}

#[test]
fn an_event_does_not_pass_through_a_cache_that_is_off() {
    for is_on in [true, false] {
        let scene = &mut Scene::new(Config { apiserver_flags: format!("--watch-cache={is_on}"), ..bare() });
        scene.page.type_line(2, "kubectl get secrets -w");
        scene.page.pass(1);
        let id = scene.run("kubectl create secret generic a");
        let (path, cluster) = (scene.page.path(Some(id.0)), scene.page.query(ClusterQuery {}));
        assert_eq!(Diagram::of(&path, &cluster, Cursor::default(), false).has_cache(), is_on);
    }
}
