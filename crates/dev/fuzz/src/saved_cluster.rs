//! Saved clusters. Those without Kubernetes are also started.
//!
//! The input is a file without its checksum, or its sections are the JSON header and the files. A file is its name, a
//! newline and its content.

use crate::{etcd, framing};
use cluster::SavedCluster;

/// A bit of the mode: the input has sections.
const SECTIONS: u8 = 1;
/// The magic number and the version.
const START: &[u8] = b"etcdscope world\n\x02\0\0\0";

pub fn run(data: &[u8]) {
    let Some((mode, data)) = data.split_first() else { return };
    let mut file = if mode & SECTIONS == 0 { data.to_vec() } else { from_sections(&framing::sections(data)) };
    file.extend(crc32c::crc32c(&file).to_le_bytes());
    let Ok(saved) = SavedCluster::from_bytes(&file) else { return };
    let written = saved.to_bytes();
    assert_eq!(SavedCluster::from_bytes(&written).map(|read| read.to_bytes()), Ok(written));
    if etcd::is_small(&saved.config) {
        etcd::start(saved);
    }
}

fn from_sections(sections: &[&[u8]]) -> Vec<u8> {
    let with_length = |bytes: &[u8]| [&(bytes.len() as u32).to_le_bytes(), bytes].concat();
    let mut file = [START, &with_length(sections[0])].concat();
    for section in &sections[1..] {
        let mut parts = section.splitn(2, |byte| *byte == b'\n');
        let (name, content) = (parts.next().unwrap_or_default(), parts.next().unwrap_or_default());
        file.extend([&with_length(name)[..], &(content.len() as u64).to_le_bytes(), content].concat());
    }
    file
}

pub fn seeds() -> Vec<Vec<u8>> {
    let whole = etcd::sample().to_bytes();
    let (name, wal) = etcd::sample_file(".wal");
    let files = [
        [format!("disk/{}/{name}\n", etcd::MEMBER).as_bytes(), &wal].concat(),
        "files/home/dir/\n".into(),
        "files/home/a\ntext".into(),
        "files/home/link//\n/home/a".into(),
    ];
    let config = protocol::Config {
        etcd_flags: "--snapshot-count=10 --heartbeat-interval=100".into(),
        ..etcd::config()
    };
    let header = serde_json::json!({"config": config, "now_nanos": 5_000_000_000_u64, "files": files.len()});
    let sections = [header.to_string().into_bytes()].into_iter().chain(files);
    vec![framing::join(0, [whole[..whole.len() - 4].to_vec()]), framing::join(SECTIONS, sections)]
}
