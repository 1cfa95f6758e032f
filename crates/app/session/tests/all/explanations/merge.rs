//! What apply does with each field, in kubectl's merge and by the server's owners.

use super::{Scene, assert_explains, bare};
use protocol::explanation::Summary;
use protocol::query::MergeQuery;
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
            writeln!(out, "  {:?} {}: {values} {:?}", row.result, row.field.keyed, row.owners).unwrap();
        }
    }
    assert_explains!(out);
}
