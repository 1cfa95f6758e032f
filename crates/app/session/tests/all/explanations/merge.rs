//! What apply does with each field, in kubectl's merge and by the server's owners.

use super::{Scene, assert_explains, bare};
use protocol::explanation::Summary;
use protocol::query::{MergeQuery, Role, Source, ValueQuery};
use std::fmt::Write;
use trace::Phase;

fn deployment(fields: &str, containers: &str) -> String {
    format!(
        "apiVersion: apps/v1\nkind: Deployment\nmetadata: {{name: web}}\nspec:\n  {fields}\n  \
         selector: {{matchLabels: {{app: web}}}}\n  template:\n    metadata: {{labels: {{app: web}}}}\n    \
         spec: {{containers: [{containers}]}}\n"
    )
}

fn cell(value: &Option<String>) -> &str {
    value.as_deref().unwrap_or("-")
}

#[test]
fn client_side_apply_compares_three_versions() {
    let first = deployment(
        "replicas: 2\n  paused: true",
        "{name: web, image: nginx:1, args: [a]}, {name: log, image: log}",
    );
    let second = deployment(
        "replicas: 2\n  strategy: {type: Recreate}",
        "{name: new, image: new}, {name: web, image: nginx:2, args: [a, b]}",
    );
    let scene = Scene::new(bare()).with_file("1.yaml", &first).with_file("2.yaml", &second);
    let mut scene = scene
        .after("kubectl apply -f 1.yaml; kubectl scale deployment web --replicas=5; kubectl label deployment web team=a")
        .after("kubectl apply -f 2.yaml");
    assert_eq!(scene.checker.check_commands(scene.page.session.world(), ""), [""; 0]);
    let trace = scene.shown(1).rows[0].merge.expect("a merge");
    let mut out = String::new();
    let merge = scene.page.query(MergeQuery { trace });
    // The label is not folded away with the defaults.
    assert_eq!(merge.rows[merge.prominent - 1].field.keyed, "metadata.labels.team");
    for row in merge.rows {
        let (values, path) =
            ([&row.last_applied, &row.file, &row.live].map(cell).join(" | "), cell(&row.field.in_file));
        writeln!(out, "{:?} {}: {values} ({path})", row.action, row.field.keyed).unwrap();
    }
    assert_explains!(out);
}

#[test]
fn server_side_apply_compares_with_the_owners() {
    let first = deployment(
        "replicas: 3\n  paused: true",
        "{name: web, image: nginx:1, ports: [{containerPort: 80}]}",
    );
    let second = deployment(
        "replicas: 3\n  strategy: {}",
        "{name: web, image: nginx:2, ports: [{containerPort: 80}]}",
    );
    let scene = Scene::new(bare()).with_file("1.yaml", &first).with_file("2.yaml", &second);
    let mut scene = scene
        .after("kubectl apply --server-side -f 1.yaml")
        .after("kubectl patch deployment web --field-manager=autoscaler -p 'spec: {replicas: 5}'");
    let mut out = String::new();
    for flag in ["", " --force-conflicts"] {
        let id = scene.run(&format!("kubectl apply --server-side -f 2.yaml{flag}"));
        let e = scene.explanation(id);
        let Some(Summary::Admission(admission)) = e.summary(Phase::Admission) else { panic!("no summary") };
        writeln!(out, "{:?}", admission.verdict).unwrap();
        for row in &admission.ownership.as_ref().expect("owners").rows {
            let values = [&row.file, &row.stored].map(cell).join(" | ");
            let owners: Vec<_> =
                row.owners.iter().map(|o| i18n::merge::owner(i18n::T::default(), o, "kubectl")).collect();
            writeln!(out, "  {:?} {}: {values} {owners:?}", row.result, row.field.keyed).unwrap();
        }
    }
    assert_explains!(out);
}

#[test]
fn a_new_order_and_a_scaled_field_are_prominent() {
    let first = deployment("paused: true", "{name: a, image: a}, {name: b, image: b}");
    let second = deployment("paused: true", "{name: b, image: b}, {name: a, image: a}");
    let scene = Scene::new(bare()).with_file("1.yaml", &first).with_file("2.yaml", &second);
    let mut scene = scene
        .after("kubectl apply -f 1.yaml; kubectl scale deployment web --replicas=5")
        .after("kubectl apply -f 2.yaml");
    let trace = scene.shown(1).rows[0].merge.expect("a merge");
    let merge = scene.page.query(MergeQuery { trace });
    let shown = merge.rows[..merge.prominent].iter();
    let shown: Vec<_> =
        shown.map(|row| format!("{:?} {}: {}", row.action, row.field.keyed, cell(&row.live))).collect();
    assert_eq!(shown, ["Reorders spec.template.spec.containers: a, b", "Leaves spec.replicas: 5"]);
}

#[test]
fn the_annotations_that_kubectl_adds_are_not_listed_as_the_files() {
    let file = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {a: b}\n";
    let scene = Scene::new(bare()).with_file("a.yaml", file);
    let mut scene = scene.after("kubectl create configmap a").after("kubectl apply -f a.yaml");
    let trace = scene.shown(1).rows[0].merge.expect("a merge");
    let rows = scene.page.query(MergeQuery { trace }).rows;
    assert_eq!(rows.iter().map(|row| &row.field.keyed).collect::<Vec<_>>(), ["data.a"]);
}

#[test]
fn the_editor_links_the_fields_of_the_document_that_has_the_object() {
    let text = "kind: A\nmetadata: {name: é}\n---\nkind: A\nmetadata: {name: b}\nk: v\n---\nkind: B\n";
    let mut scene = Scene::new(bare());
    let mut marked = |object: (&str, &str)| {
        let source = Source::Text { text: text.into(), object: Some((object.0.into(), object.1.into())) };
        let value = scene.page.query(ValueQuery { source, len: u32::MAX, outline: false });
        assert_eq!(value.layers[0].data, text.as_bytes());
        let marks = value.layers[0].marks.iter().filter(|mark| mark.role == Role::Value);
        let leaves = marks.filter(|mark| value.fields[mark.field as usize].leaf);
        leaves.map(|mark| &text[mark.start as usize..mark.end as usize]).collect::<Vec<_>>()
    };
    assert_eq!(marked(("A", "b")), ["A", "b", "v"]);
    assert_eq!(marked(("A", "other")), ["A", "é"]);
}

#[test]
fn a_field_with_a_default_is_not_said_to_be_removed() {
    let [first, second] =
        ["replicas: 3\n  paused: true", ""].map(|fields| deployment(fields, "{name: a, image: a}"));
    let scene = Scene::new(bare()).with_file("1.yaml", &first).with_file("2.yaml", &second);
    let mut scene = scene.after("kubectl apply --server-side -f 1.yaml");
    let apply = scene.run("kubectl apply --server-side -f 2.yaml");
    let e = scene.explanation(apply);
    let Some(Summary::Admission(admission)) = e.summary(Phase::Admission) else { panic!("no summary") };
    let rows = admission.ownership.iter().flat_map(|ownership| &ownership.rows).take(2);
    let rows: Vec<_> = rows.map(|row| format!("{:?} {}", row.result, row.field.keyed)).collect();
    assert_eq!(rows, ["Removes spec.paused", "Resets spec.replicas"]);
}
