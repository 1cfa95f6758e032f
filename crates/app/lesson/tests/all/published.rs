//! Files in published formats must keep opening, so never update those in `tests/published`.
//!
//! Each version has an exercise, an exported cluster, and the part of a share link after `world=`. The cluster and the
//! link contain `~/notes.txt`, the Deployment `web` and the Secret `db`, as [`assert_contents`] expects them.
//! Since 0.3.0, there are also results and a progress file.

use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};
use cluster::SavedCluster;
use flate2::read::{DeflateDecoder, GzDecoder};
use lesson::{Lesson, Rules};
use protocol::host::Boot;
use protocol::lesson::Lang;
use protocol::teach::{MarkingSchemes, Work};
use protocol::{Command, ETCD, Event, KUBERNETES};
use session::Session;
use session::share_link::ShareLink;
use std::io::Read;

const VERSIONS: [&str; 3] = ["0.1.0", "0.2.0", "0.3.0"];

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

fn built_in() -> Vec<String> {
    let folder = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../../../static/lessons")).unwrap();
    let mut paths: Vec<_> = folder.map(|entry| entry.unwrap().path()).collect();
    paths.sort();
    paths.into_iter().map(|path| std::fs::read_to_string(path).unwrap()).collect()
}

/// A digest seeds each learner's variant, and ties a result to the version of the lesson that it was made with.
#[test]
fn the_built_in_lessons_keep_their_digests() {
    let recorded = include_str!("../reference/lessons.txt");
    let line = |text: String| Lesson::parse(&text).map(|lesson| format!("{} {}", lesson.id, lesson.digest));
    let mut changed: Vec<_> = built_in().into_iter().map(|text| line(text).unwrap()).collect();
    changed.retain(|line| !recorded.lines().any(|known| known == line));
    assert!(
        changed.is_empty(),
        "earlier results no longer match these lessons. If that is intended, put the lines in \
        crates/app/lesson/tests/reference/lessons.txt:\n{}",
        changed.join("\n")
    );
}

#[test]
fn results_keep_their_grades() {
    let grades = |file, exercises: MarkingSchemes| {
        let score = |Work { grade, .. }| {
            assert_eq!((&grade.refused, &grade.unverified), (&None, &None), "{file}");
            grade.goals()
        };
        lesson::grade::grade(&read("0.3.0", file), &exercises, Lang::En)
            .into_iter()
            .map(score)
            .collect::<Vec<_>>()
    };
    let assigned =
        |version| crate::results::assigned(str::from_utf8(&read(version, "exercise.yaml")).unwrap());
    assert_eq!(grades("result.json", assigned("0.3.0")), [(2, 3)]);
    // Its command has the password that was drawn for the learner's name.
    assert_eq!(grades("result-with-variables.json", assigned("0.2.0")), [(2, 2)]);
    let course = MarkingSchemes { assigned: Vec::new(), built_in: built_in() };
    let graded = lesson::grade::grade(&read("0.3.0", "progress.json"), &course, Lang::En);
    let outcome = |Work { grade, .. }| {
        grade.refused.clone().or(grade.unverified.clone()).map_or(Ok(grade.goals()), Err)
    };
    let rewritten = r#"made with a different version of the lesson "leader""#.to_owned();
    assert_eq!(graded.into_iter().map(outcome).collect::<Vec<_>>(), [Ok((8, 8)), Ok((3, 3)), Err(rewritten)]);
}

#[test]
fn a_saved_cluster_keeps_its_files_keys_and_pods() {
    for version in VERSIONS {
        let saved = decompress(GzDecoder::new(&read(version, "cluster.gz")[..]));
        assert_contents(&Session::boot(Boot { saved: Some(saved), ..Boot::default() }).unwrap(), version);
    }
}

#[test]
fn a_saved_cluster_is_upgraded_once_and_says_what_has_changed() {
    let old = decompress(GzDecoder::new(&read("0.2.0", "cluster.gz")[..]));
    let mut old = SavedCluster::from_bytes(&old).unwrap();
    for (_, parts) in old.files.iter_mut().filter(|(path, _)| path.ends_with("/etcd.yaml")) {
        let flags = "    - --experimental-compaction-batch-limit=7\n    - --experimental-enable-lease-checkpoint=false\n";
        let text = String::from_utf8(parts.concat()).unwrap();
        *parts = vec![text.replace("    - etcd\n", &format!("    - etcd\n{flags}")).into()];
    }
    let open = |saved: SavedCluster| {
        let mut session = Session::boot(Boot { saved: Some(saved.to_bytes()), ..Boot::default() }).unwrap();
        let changes = session.take_events().into_iter().flat_map(|event| match event {
            Event::Upgraded(changes) => changes,
            _ => Vec::new(),
        });
        (changes.map(|change| format!("{} > {}", change.old, change.new)).collect::<Vec<_>>(), session)
    };
    let (changes, session) = open(old);
    for expected in [
        format!("etcd 3.6.14 > etcd {ETCD}"),
        format!("registry.k8s.io/kube-apiserver:v1.36.2 > registry.k8s.io/kube-apiserver:v{KUBERNETES}"),
        format!("registry.k8s.io/etcd:3.6.14-0 > registry.k8s.io/etcd:{ETCD}-0"),
        "--experimental-compaction-batch-limit=7 > --compaction-batch-limit=7".into(),
        "--experimental-enable-lease-checkpoint=false > ".into(),
    ] {
        assert!(changes.contains(&expected), "{expected}: {changes:?}");
    }
    assert_contents(&session, "0.2.0");
    let status =
        "etcdctl endpoint status --endpoints https://etcd1:2379 -w json | jq -r '.[0].Status.storageVersion'";
    assert_eq!(session.world().script_output(status).0, format!("{}.0\n", ETCD.series()));
    let kubelets = "kubectl get nodes -o json | jq -c '[.items[].status.nodeInfo.kubeletVersion] | unique'";
    assert_eq!(session.world().script_output(kubelets).0, format!("[\"v{KUBERNETES}\"]\n"));
    assert_eq!(open(session.world().save()).0, [""; 0]);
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
