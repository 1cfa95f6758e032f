//! The replay version changes with the simulation's behaviour, and files of other versions are refused by name.

use lesson::grade::result::ResultFile;
use lesson::{Lesson, Player};
use protocol::REPLAY_VERSION;
use protocol::host::Boot;
use protocol::lesson::Lang;
use session::Session;
use sha2::{Digest, Sha256};

fn read(name: &str) -> String {
    std::fs::read_to_string(format!("{}/tests/reference/{name}", env!("CARGO_MANIFEST_DIR"))).expect(name)
}

/// Solves and grades an exercise. Returns its ID and a digest of its inputs, events, output, disks and grade.
fn digest(exercise: &str) -> String {
    let Lesson { id, .. } = Lesson::parse(exercise).unwrap();
    let mut player = Player::new(exercise).unwrap();
    player.solve().unwrap();
    let result = player.engine.result_file(player.log).unwrap();
    let work =
        lesson::grade::grade(&result.to_bytes(), &crate::results::assigned(exercise), Lang::En).remove(0);
    assert!(work.grade.done(), "the reference run {id} misses its goals: {:?}", work.grade);
    let replay = work.replay.unwrap();

    // With the version in it, a digest obtained under one version is useless under another.
    let mut hash = Sha256::new_with_prefix(REPLAY_VERSION.to_le_bytes());
    hash.update(protocol::encode(&(replay.log, replay.starts, result.attempt.duration, work.grade.steps)));
    for command in player.engine.commands() {
        hash.update(protocol::encode(&(command.status, command.output)));
    }
    let saved = player.engine.session().world().save();
    for (name, parts) in saved.disks.into_iter().flat_map(|(_, files)| files).chain(saved.files) {
        hash.update(name);
        parts.iter().for_each(|part| hash.update(part));
    }
    format!("{id} {}\n", hash.finalize()[..16].iter().map(|b| format!("{b:02x}")).collect::<String>())
}

/// Prints new digests only for a higher version, so that they cannot be updated without raising it.
#[test]
fn behaviour_changes_only_with_the_replay_version() {
    let (runs, file) = (read("runs.yaml"), read("digests.txt"));
    let (version, recorded) = file.strip_prefix("replay version ").unwrap().split_once('\n').unwrap();
    let version: u32 = version.parse().unwrap();
    let digests: String = protocol::teach::exercises(&runs).iter().map(|(_, text)| digest(text)).collect();
    assert!(
        version >= REPLAY_VERSION,
        "replace crates/app/lesson/tests/reference/digests.txt with:\nreplay version {REPLAY_VERSION}\n{digests}"
    );
    let changed: Vec<_> =
        digests.lines().filter(|d| !recorded.contains(d)).flat_map(|d| d.split(' ').next()).collect();
    assert!(
        digests == recorded,
        "the reference runs {changed:?} have changed, so existing share links and results would replay differently. \
        If that is intended, raise protocol::REPLAY_VERSION to {} and run this test again.",
        version + 1
    );
}

#[test]
fn results_of_other_versions_are_refused() {
    let open = |text: &str| ResultFile::replay_message(text.as_bytes()).unwrap_err();
    let result = r#"{"format": "etcdscope result", "version": 1, "engine": "0.1.0+1f"}"#;
    assert_eq!(open(result), "format version 1: this program reads 3");

    let lesson =
        Player::new("{format: 1, id: a, title: A, world: {kube: false}, steps: [{text: B}]}").unwrap();
    let file = lesson.engine.result(&[]).unwrap();
    assert!(ResultFile::replay_message(&file).is_ok());
    let mut file: serde_json::Value = serde_json::from_slice(&file).unwrap();
    file["replay_version"] = 0.into();
    assert_eq!(open(&file.to_string()), format!("replay version 0: this program has {REPLAY_VERSION}"));
}

#[test]
fn saved_clusters_of_other_versions_are_refused() {
    for version in [1u32, 3] {
        let saved = [&b"etcdscope world\n"[..], &version.to_le_bytes(), b"any layout"].concat();
        let error = Session::boot(Boot { saved: Some(saved), ..Boot::default() }).err().unwrap();
        let formats = format!("format {version}; this version reads 2");
        assert_eq!(error, format!("this cluster was saved by another version of etcdscope ({formats})"));
    }
}
