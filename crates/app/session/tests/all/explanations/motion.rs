//! The tokens of each phase, frame by frame.

use super::*;
use page_state::stepper::{Cursor, Screen};
use page_state::views::overview::diagram::Diagram;
use page_state::views::overview::motion::frames;
use page_state::views::overview::token::Tokens;
use protocol::query::{ClusterQuery, Stride};

/// Runs a command, and prints a line for each frame and for where the token then rests, with the WALs that are ticked.
fn play(scene: &mut Scene, command: &str) -> String {
    let id = scene.run(command);
    let (path, cluster) = (scene.page.path(Some(id.0)), scene.page.query(ClusterQuery {}));
    let tokens = Tokens { explanation: &path.explanation, field: None };
    let wals = |diagram: &Diagram| {
        diagram.rows.iter().map(|row| if row.appended { '✓' } else { '·' }).collect::<String>()
    };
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
        let token = tokens.resting(&after, phase);
        writeln!(out, "{} {phase:?}: {} ({:?})", wals(&after), token.text, token.kind).unwrap();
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
    assert_explains!([create, "kubectl get secret a"].map(|command| play(scene, command)).join("\n"));
}

#[test]
fn motion_of_a_lost_message_and_of_refusals() {
    let scene = &mut Scene::led_by("m2");
    scene.fault(Fault::Cut { from: "m2".into(), to: "m3".into(), both: false });
    let commands = ["etcdctl put /a b", "kubectl create configmap A_", "kubectl get configmap missing"];
    assert_explains!(commands.map(|command| play(scene, command)).join("\n"));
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
