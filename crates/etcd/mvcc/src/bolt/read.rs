//! Reads a bbolt file that is in memory.

use super::{BoltError, Content, Meta, Node, Walk};
use bytes::Bytes;
use std::collections::BTreeMap;

/// A bucket's name and its rows, in key order.
pub type Rows = (Bytes, Vec<(Bytes, Bytes)>);

/// Returns the meta page in effect and every node in use, parents first. Values are slices of `file`.
///
/// # Errors
/// If the file is not a bbolt database, is truncated or has a damaged page.
pub fn read_nodes(file: &Bytes) -> Result<(Meta, Vec<Node>), BoltError> {
    let mut walk = Walk::new(file.len() as u64);
    let mut nodes = Vec::new();
    while let Some(range) = walk.wanted() {
        walk.feed(&file.slice(range.start as usize..range.end as usize), |node| {
            nodes.push(node);
            Ok::<(), BoltError>(())
        })?;
    }
    Ok((walk.meta().ok_or(BoltError::Invalid)?, nodes))
}

/// Returns the top-level buckets in name order. Nested buckets, which etcd does not use, are skipped.
///
/// # Errors
/// As [`read_nodes`].
pub fn read(file: &Bytes) -> Result<Vec<Rows>, BoltError> {
    let mut buckets: BTreeMap<Bytes, Vec<(Bytes, Bytes)>> = BTreeMap::new();
    for node in read_nodes(file)?.1 {
        if let (Some(name), Content::Leaf(elements)) = (node.bucket, node.content) {
            let rows = elements.into_iter().filter(|e| !e.is_bucket).map(|e| (e.key, e.value));
            buckets.entry(name).or_default().extend(rows);
        }
    }
    buckets.values_mut().for_each(|rows| rows.sort_by(|a, b| a.0.cmp(&b.0)));
    Ok(buckets.into_iter().collect())
}

#[cfg(test)]
mod tests {
    use super::super::{Problem, checksum, write};
    use super::*;
    use crate::{Backend, Config, Store};
    use wire::etcdserverpb::PutRequest;

    const PAGE: usize = 4096;

    /// Returns a file of 300 rows, the root branch of its `key` bucket, and that branch's first leaf.
    fn sample() -> (Vec<u8>, usize, usize) {
        let mut store = Store::new(Config::default());
        for i in 0..300 {
            let (key, value) = (format!("key{i:03}").into(), vec![b'v'; 100].into());
            store.put(&PutRequest { key, value, ..PutRequest::default() }).unwrap();
        }
        let mut backend = Backend::new();
        backend.commit(store.take_writes());
        let file = write(&backend);
        let branch = read_nodes(&file).unwrap().1.into_iter().find_map(|node| match node.content {
            Content::Branch(children) => Some((node.id as usize, children[0].page as usize)),
            _ => None,
        });
        let (branch, leaf) = branch.unwrap();
        (file.to_vec(), branch, leaf)
    }

    fn patched(file: &[u8], at: usize, bytes: &[u8]) -> Bytes {
        let mut file = file.to_vec();
        file[at..at + bytes.len()].copy_from_slice(bytes);
        file.into()
    }

    #[test]
    fn errors_name_the_page() {
        let (file, branch, leaf) = sample();
        let (first_child, second_child) = (branch * PAGE + 24, branch * PAGE + 40);
        let id = |page: usize| (page as u64).to_le_bytes().to_vec();
        let cases = [
            (first_child, id(branch), branch, Problem::MultipleReferences(branch as u64)),
            (second_child, id(leaf), branch, Problem::MultipleReferences(leaf as u64)),
            (first_child, id(1), branch, Problem::OutOfBounds(1)),
            (first_child, id(9999), branch, Problem::OutOfBounds(9999)),
            (leaf * PAGE, id(77), leaf, Problem::WrongId(77)),
            (leaf * PAGE + 8, vec![4], leaf, Problem::WrongType(4)),
            (leaf * PAGE + 12, vec![255; 4], leaf, Problem::TooLarge(u32::MAX)),
            (leaf * PAGE + 28, vec![255; 4], leaf, Problem::ElementOutOfBounds(0)),
            (leaf * PAGE + 24, vec![0; 4], leaf, Problem::KeyOrder(0)),
        ];
        for (at, bytes, page, problem) in cases {
            assert_eq!(read(&patched(&file, at, &bytes)), Err(problem.at(page as u64)));
        }
        let error = read(&Bytes::copy_from_slice(&file[..3 * PAGE + 5])).unwrap_err();
        assert_eq!(error, Problem::Truncated { size: 12_293, expected: file.len() as u64 }.at(3));
        assert_eq!(read(&Bytes::new()), Err(BoltError::Invalid));
        assert_eq!(read(&vec![b'x'; 3 * PAGE].into()), Err(BoltError::Invalid));
    }

    #[test]
    fn reads_the_other_meta_page_if_one_is_damaged() {
        let (file, ..) = sample();
        for damaged in [0, 1] {
            let (meta, _) = read_nodes(&patched(&file, damaged * PAGE + 32, &[0xee])).unwrap();
            assert_eq!(meta.id, 1 - damaged as u64);
        }
    }

    #[test]
    fn uses_the_stored_page_size() {
        // Page 0 is blank, page 1 is the meta page, and page 2 is an empty root leaf.
        const LARGE: usize = 16_384;
        let mut meta = [0xED0C_DAED, 2, LARGE as u32, 0].map(u32::to_le_bytes).concat();
        meta.extend([2, 0, u64::MAX, 3, 7].map(u64::to_le_bytes).concat());
        meta.extend(checksum(&meta).to_le_bytes());
        let file = patched(&vec![0; 3 * LARGE], LARGE + 16, &meta);
        let (meta, nodes) = read_nodes(&patched(&file, 2 * LARGE, &[2, 0, 0, 0, 0, 0, 0, 0, 2])).unwrap();
        assert_eq!(meta, Meta { id: 1, page_size: 16_384, root: 2, freelist: None, pages: 3, txid: 7 });
        assert_eq!(nodes[0].content, Content::Leaf(Vec::new()));
    }

    #[test]
    fn damage_never_panics() {
        let (file, ..) = sample();
        for at in (0..file.len()).filter(|at| at % PAGE < 64 || at % 97 == 0) {
            let _ = read(&patched(&file, at, &[!file[at]]));
        }
    }
}
