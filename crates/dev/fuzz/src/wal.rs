//! WAL segments, as a member recovers from them.
//!
//! The input is a segment as it is, or its sections are records: a type and the data.

use crate::{etcd, framing};
use bytes::Bytes;
use etcd_server::wal::Wal;
use prost::Message;
use wire::raftpb::Entry;
use wire::walpb::Record;

/// Bits of the mode: the sections are records; a member is also started on the WAL.
const RECORDS: u8 = 1;
const START: u8 = 2;
/// A section of this type starts the next segment.
const NEXT_SEGMENT: u8 = 0;

pub fn run(data: &[u8]) {
    let Some((mode, data)) = data.split_first() else { return };
    let segments =
        if mode & RECORDS == 0 { vec![data.to_vec()] } else { from_records(&framing::sections(data)) };
    let sim = sim::Sim::new(1);
    let disk = sim.disk(etcd::MEMBER);
    for (number, segment) in segments.into_iter().enumerate() {
        disk.replace(&format!("member/wal/{number:016x}-{number:016x}.wal"), segment.into());
    }
    if mode & START != 0 {
        etcd::start_member(&disk);
    }
    if let Ok(Some((mut wal, mut contents))) = Wal::open(&disk) {
        let index = contents.entries.last().map_or(contents.snapshot.index, |entry| entry.index) + 1;
        let entry =
            Entry { index, term: contents.hard_state.term, data: Some("new".into()), ..Entry::default() };
        wal.save(Some(contents.hard_state), std::slice::from_ref(&entry));
        contents.entries.push(entry);
        assert_eq!(Wal::read(&disk), Ok(contents), "an appended entry follows the recovered ones");
    }
    sim.shut_down();
}

/// Frames the records, with the running checksum.
pub fn from_records(sections: &[&[u8]]) -> Vec<Vec<u8>> {
    let (mut segments, mut segment, mut crc) = (Vec::new(), Vec::new(), 0);
    for (kind, data) in sections.iter().filter_map(|section| section.split_first()) {
        if *kind == NEXT_SEGMENT {
            segments.push(std::mem::take(&mut segment));
            continue;
        }
        crc = crc32c::crc32c_append(crc, data);
        let record = Record { r#type: (*kind).into(), crc, data: Some(Bytes::copy_from_slice(data)) };
        segment.extend((record.encoded_len() as u64).to_le_bytes());
        segment.extend(record.encode_to_vec());
    }
    segments.push(segment);
    segments
}

fn to_records(mut segment: &[u8]) -> Vec<Vec<u8>> {
    let mut sections = Vec::new();
    while let Some((length, rest)) = segment.split_first_chunk::<8>() {
        let length = u64::from_le_bytes(*length) as u32 as usize;
        let record = Record::decode(&rest[..length]).expect("a member's WAL is valid");
        sections.push([&[record.r#type as u8][..], &record.data.unwrap_or_default()].concat());
        segment = &rest[length.next_multiple_of(8)..];
    }
    sections
}

pub fn seeds() -> Vec<Vec<u8>> {
    let (_, segment) = etcd::sample_file(".wal");
    let mut records = to_records(&segment);
    let whole = framing::join(RECORDS | START, records.clone());
    records.insert(records.len() / 2, vec![NEXT_SEGMENT]);
    vec![framing::join(0, [segment.to_vec()]), whole, framing::join(RECORDS, records)]
}
