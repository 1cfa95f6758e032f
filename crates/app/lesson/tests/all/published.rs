//! Files in published formats must keep opening, so never update those in `tests/published`.
//!
//! Each version has an exercise, an exported cluster, and the part of a share link after `world=`. The cluster and the
//! link contain `~/notes.txt`, the Deployment `web` and the Secret `db`, as [`assert_contents`] expects them.

use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};
use flate2::read::{DeflateDecoder, GzDecoder};
use lesson::Rules;
use protocol::Command;
use protocol::host::Boot;
use session::Session;
use session::share_link::ShareLink;
use std::io::Read;

const VERSIONS: [&str; 2] = ["0.1.0", "0.2.0"];

fn read(version: &str, file: &str) -> Vec<u8> {
    std::fs::read(format!("{}/tests/published/{version}/{file}", env!("CARGO_MANIFEST_DIR"))).unwrap()
}

fn decompress(mut decoder: impl Read) -> Vec<u8> {
    let mut bytes = Vec::new();
    decoder.read_to_end(&mut bytes).unwrap();
    bytes
}

fn assert_contents(session: &Session, version: &str) {
    assert_eq!(session.world().config().leader_elect, version != "0.1.0");
    let (output, _) = session.world().script_output(
        "cat notes.txt; kubectl scale deployment web --replicas=3; sleep 20
        kubectl get replicasets -o jsonpath='{..readyReplicas} '
        kubectl get secret db -o jsonpath='{.data.password}' | base64 -d",
    );
    assert_eq!(output, "my notes\ndeployment.apps/web scaled\n3 s3cret", "{version}");
}

#[test]
fn an_exercise_is_still_solved_by_its_solution() {
    for version in VERSIONS {
        let exercise = String::from_utf8(read(version, "exercise.yaml")).unwrap();
        let problems = lesson::check::check(&exercise, Rules::Basic);
        assert!(problems.is_empty(), "{version}: {problems:?}");
    }
}

#[test]
fn a_saved_cluster_keeps_its_files_keys_and_pods() {
    for version in VERSIONS {
        let saved = decompress(GzDecoder::new(&read(version, "cluster.gz")[..]));
        assert_contents(&Session::boot(Boot { saved: Some(saved), ..Boot::default() }).unwrap(), version);
    }
}

#[test]
fn a_link_repeats_its_commands() {
    for version in VERSIONS {
        let packed = BASE64_URL_SAFE_NO_PAD.decode(read(version, "link.txt").trim_ascii()).unwrap();
        let mut link = ShareLink::parse(&decompress(DeflateDecoder::new(&packed[..]))).unwrap();
        assert!(link.adapt().unwrap().request.is_some(), "{version}");
        let mut session = Session::boot(Boot { config: link.config, ..Boot::default() }).unwrap();
        let run = link.runs.remove(0);
        for logged in run.inputs {
            session.run(logged.event - session.progress().event, u64::MAX, true);
            session.handle(Command::Input(logged.input));
        }
        session.run(run.end - session.progress().event, u64::MAX, true);
        assert_contents(&session, version);
    }
}
