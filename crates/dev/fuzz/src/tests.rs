//! Runs the seeds of every target, and the inputs that once panicked, hung or were misread.

use crate::{TARGETS, database, etcd, wal};
use apimachinery::json::Json;
use apimachinery::yaml;
use cluster::SavedCluster;
use etcd_server::wal::{ENTRY, METADATA, SNAPSHOT, STATE, Wal, WalError};
use mvcc::backend::OpenError;
use mvcc::{Backend, BucketKey, Revision};
use prost::Message;
use shell::ParseError;
use wire::mvccpb::KeyValue;

#[test]
fn seeds_pass() {
    for target in TARGETS {
        for (number, seed) in (target.seeds)().iter().enumerate() {
            println!("{} seed {number}", target.name);
            (target.run)(seed);
        }
    }
}

fn read_yaml(text: impl AsRef<[u8]>) -> String {
    crate::yaml::run(text.as_ref());
    yaml::to_json(text.as_ref()).map_or_else(|e| e.to_string(), |json| json.to_text())
}

#[test]
fn yaml_may_end_anywhere() {
    assert_eq!(read_yaml("a: |\r  x"), r#"{"a":"x"}"#);
    assert_eq!(read_yaml("a: >\t#\n  x"), r#"{"a":"x"}"#);
    assert_eq!(read_yaml("a: |\n  x\n   "), r#"{"a":"x\n "}"#);
    assert_eq!(read_yaml("a: |\n  x\n  "), r#"{"a":"x\n"}"#);
    assert_eq!(read_yaml("a: |+\n  x\n "), r#"{"a":"x\n"}"#);
    assert!(read_yaml("a: \"\\").ends_with("found unexpected end of stream"));
}

#[test]
fn a_comma_after_a_yaml_tag_is_an_error() {
    for text in ["[!, a]", "[!!str, a]", "{a: !<b,c>, d: e}"] {
        assert_eq!(read_yaml(text), "yaml: not modelled here: a comma in a tag");
    }
    assert_eq!(read_yaml("[a !, 'b!', !<c!,d> e]"), r#"["a !","b!","e"]"#);
}

#[test]
fn yaml_is_read_in_every_encoding() {
    let utf16: Vec<u8> = "\u{feff}a: bc\n".encode_utf16().flat_map(u16::to_be_bytes).collect();
    assert_eq!(read_yaml(utf16), r#"{"a":"bc"}"#);
    // In UTF-8, this letter starts with the same byte as a byte order mark.
    assert_eq!(read_yaml("\u{ff41}: b"), "{\"\u{ff41}\":\"b\"}");
    let text = "\u{feff}a: 1\u{85}b: two\n";
    assert_eq!(&text[yaml::positions(text.as_bytes()).unwrap()[2].value.clone()], "two");
}

#[test]
fn aliases_of_a_long_scalar_are_limited() {
    let text = format!("[&a {}{}]", "x".repeat(20_000), ", *a".repeat(1000));
    assert_eq!(read_yaml(text), "yaml: document contains excessive aliasing");
}

#[test]
fn hexadecimal_keys_are_printed_as_yaml() {
    let members = (0..100).map(|n| (format!("{:x}", n * 7919), Json::Int(n)));
    crate::invariants::assert_yaml_round_trip(&Json::Obj(members.collect()));
}

#[test]
fn field_paths_are_short_and_distinct() {
    let text = format!(r#"{{"{}": [1, 2]}}"#, "k".repeat(1000));
    let value = inspect::decode::decode_manifest(&text, None);
    let [_, first, second] = &value.fields[..] else { panic!("{:?}", value.fields) };
    assert!(first.path.len() < 300 && first.path != second.path, "{}", first.path);
    // The text and the JSON agree on the paths: the key, the list and its two items are marked.
    assert_eq!(value.layers[0].marks.len(), 4);
}

#[test]
fn a_dump_repeats_a_row_only_to_the_size_of_a_value() {
    let value =
        inspect::decode::decode_input(b"0000000 30 2c\n*\n0fffff0 30\n", "", "", None, (0, 0)).unwrap();
    assert_eq!(value.steps[0].error.as_deref(), Some("line 3: offset fffff0, but 200000 bytes so far"));
}

#[test]
fn json_documents_know_their_lines() {
    let (documents, _) = yaml::decode_stream(b"\n{} {\n}\n\n{}");
    assert_eq!(documents.iter().map(|(_, document)| document.line).collect::<Vec<_>>(), [1, 1, 4]);
}

#[test]
fn impossible_numbers_in_a_wal_are_rejected() {
    let largest = b"\xff\xff\xff\xff\xff\xff\xff\xff\xff\x01";
    // The tag of the member ID, a term or an index, and its value.
    let fields = [
        (METADATA, 0x08, &b"\0"[..]),
        (STATE, 0x08, largest),
        (SNAPSHOT, 0x08, largest),
        (ENTRY, 0x10, largest),
    ];
    for (kind, tag, value) in fields {
        let (name, disk) = ("member/wal/0-0.wal", sim::Sim::new(1).disk("m1"));
        disk.replace(name, wal::from_records(&[&[&[kind as u8, tag], value].concat()]).concat().into());
        assert_eq!(Wal::read(&disk), Err(WalError::Malformed(name.to_owned(), 0)));
    }
}

#[test]
fn a_retention_of_one_nanosecond_lets_time_pass() {
    let config = protocol::Config { etcd_flags: "--auto-compaction-retention=1ns".into(), ..etcd::config() };
    let world = cluster::World::boot(config, None).unwrap();
    for _ in 0..5000 {
        world.sim().step();
    }
    assert!(world.ready());
}

#[test]
fn shell_parsing_is_bounded() {
    let error = |text: String| match shell::parse(&text) {
        Err(ParseError::Syntax(message)) => message,
        other => format!("{:?}", other.map(drop)),
    };
    assert_eq!(error("$((".repeat(100_000)), "maximum nesting level exceeded");
    assert_eq!(error("$[".repeat(100_000)), "maximum nesting level exceeded");
    assert_eq!(error("export a=$(".repeat(30) + &")".repeat(30)), "command is too complex");
    assert_eq!(error("a[$(".repeat(30) + &")]".repeat(30)), "command is too complex");
    assert_eq!(error("{1..99999}".repeat(1000)), "command is too complex");
    assert_eq!(error(format!("echo {{{}..1}}", "0".repeat(70_000))), "Ok(())");
}

#[test]
fn impossible_revisions_in_a_database_are_rejected() {
    let row = |main, tombstone, version| {
        let key = BucketKey { rev: Revision::new(main, 0), tombstone }.to_bytes();
        let value = KeyValue { key: "a".into(), version, ..KeyValue::default() }.encode_to_vec();
        // Bucket 5 is `key`.
        [&[5, key.len() as u8][..], &key, &value].concat()
    };
    let open = |rows: &[&[u8]]| Backend::open(&database::from_rows(rows)).err();
    assert_eq!(open(&[&row(2, false, 1), &row(3, true, 0)]), None);
    assert_eq!(open(&[&row(2, false, 1), &row(2, true, 0)]), Some(OpenError::InvalidRowKey));
    assert_eq!(open(&[&row(i64::MAX, false, 1)]), Some(OpenError::InvalidRowKey));
    assert_eq!(open(&[&row(2, false, i64::MAX)]), Some(OpenError::InvalidRowValue(2)));
}

#[test]
fn a_cluster_saved_at_the_end_of_time_is_rejected() {
    let saved = SavedCluster {
        config: etcd::config(),
        releases: Default::default(),
        now: sim::Time(u64::MAX),
        disks: vec![],
        files: vec![],
    };
    let error = SavedCluster::from_bytes(&saved.to_bytes()).unwrap_err();
    assert_eq!(error.to_string(), "the saved cluster is damaged: its time is out of range");
}
