//! Files in published formats must keep opening, so never update those in `tests/published`. Links have their own
//! test, in the `session` crate.

use lesson::Rules;
use protocol::host::Boot;
use session::Session;
use std::io::Read;

#[test]
fn an_exercise_is_still_solved_by_its_solution() {
    let problems = lesson::check::check(include_str!("../published/0.1.0/exercise.yaml"), Rules::Basic);
    assert!(problems.is_empty(), "{problems:?}");
}

/// The cluster was saved at the end of that exercise.
#[test]
fn a_saved_cluster_keeps_its_files_keys_and_pods() {
    let mut saved = Vec::new();
    let file = std::fs::File::open(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/published/0.1.0/cluster.gz"))
        .unwrap();
    flate2::read::GzDecoder::new(file).read_to_end(&mut saved).unwrap();
    let session = Session::boot(Boot { saved: Some(saved), ..Boot::default() }).unwrap();
    assert!(!session.world().config().leader_elect);
    let (output, _) = session.world().script_output(
        "cat notes.txt; kubectl scale deployment web --replicas=3; sleep 20
        kubectl get replicasets -o jsonpath='{..readyReplicas} '
        kubectl get secret db -o jsonpath='{.data.password}' | base64 -d",
    );
    assert_eq!(output, "my notes\ndeployment.apps/web scaled\n3 s3cret");
}
