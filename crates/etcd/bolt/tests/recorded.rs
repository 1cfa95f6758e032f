//! Replays the sequences that `tests/conformance/mvcc/pages` gave to real bbolt, and compares the sizes.

use bolt::{Chunks, Database, Encode, Transaction, Value};
use bytes::BufMut;
use std::io::Read;

/// A value that repeats one byte.
#[derive(Clone)]
struct Repeated(u8, usize);

impl Value for Repeated {
    fn size(&self) -> usize {
        self.1
    }
}

impl Encode for Repeated {
    fn encode(&self, out: &mut Chunks) {
        out.buffer().put_bytes(self.0, self.1);
    }
}

/// The text of each sequence, starting with its seed.
fn sequences() -> Vec<String> {
    let file = include_bytes!("../../../../tests/golden/pages/sequences.txt.gz");
    let mut text = String::new();
    flate2::read::GzDecoder::new(&file[..]).read_to_string(&mut text).unwrap();
    text.split("seed ").skip(1).map(str::to_owned).collect()
}

fn scramble(n: u64) -> u64 {
    let n = n.wrapping_mul(0x9E37_79B9_7F4A_7C15);
    (n ^ n >> 32).wrapping_mul(0x9E37_79B9_7F4A_7C15) >> 16
}

/// Applies an operation, as described in the recorder's `generate.go`.
fn apply(tx: &mut Transaction<Repeated>, operation: &str) {
    let words: Vec<&str> = operation.split(' ').collect();
    let [first, end, low, high] = [2, 3, 4, 5].map(|i| words[i].parse::<u64>().unwrap());
    let (bucket, revisions) = (tx.bucket(words[1].as_bytes()), words[1] == "key");
    for n in first..end {
        let revision = || [&n.to_be_bytes()[..], b"_", &[0; 8]].concat();
        let key = if revisions { revision() } else { scramble(n).to_be_bytes().to_vec() };
        let value = || Repeated(n as u8, (low + scramble(n) % (high - low + 1)) as usize);
        match words[0] {
            "put" if revisions => bucket.put_sequential(&key, value()),
            "put" => bucket.put(&key, value()),
            _ if scramble(n + (low << 32)) % 100 < high => bucket.delete(&key),
            _ => {}
        }
    }
}

/// The database after one step.
struct Step {
    db: Database<Repeated>,
    defragmented: bool,
    /// The differences from bbolt's file size and size in use, in percent.
    errors: [f64; 2],
}

fn replay(sequence: &str) -> (&str, Vec<Step>) {
    let (seed, lines) = sequence.split_once('\n').unwrap();
    let mut db = Database::new();
    let step = |line: &str| {
        let (operations, recorded) = line.split_once(" = ").unwrap();
        let defragmented = operations == "defrag";
        if defragmented {
            db = db.defragmented();
        } else {
            let mut tx = db.begin();
            operations.split("; ").for_each(|operation| apply(&mut tx, operation));
            tx.bucket(b"meta").put(b"consistent_index", Repeated(0, 8));
            tx.commit();
        }
        let (size, in_use) = recorded.split_once(' ').unwrap();
        let error = |(ours, pages): (u64, &str)| {
            ((ours / 4096) as f64 / pages.parse::<f64>().unwrap() - 1.0).abs() * 100.0
        };
        Step {
            db: db.clone(),
            defragmented,
            errors: [(db.size(), size), (db.size_in_use(), in_use)].map(error),
        }
    };
    (seed, lines.lines().map(step).collect())
}

#[test]
fn sizes_agree_with_bbolt() {
    let sequences = sequences();
    assert_eq!(sequences.len(), 100);
    let mut all = Vec::new();
    for sequence in &sequences {
        let (seed, steps) = replay(sequence);
        let last_commit = steps.len() - 2;
        for (i, Step { defragmented, errors: [size, in_use], .. }) in steps.into_iter().enumerate() {
            // Only defragmentation is deterministic in bbolt. After a commit, one choice of free pages or merge
            // order can make a large difference, which later commits even out.
            let limits = match i {
                _ if defragmented => [0.0, 0.0],
                _ if i == last_commit => [10.0, 5.0],
                _ => [15.0, 15.0],
            };
            assert!(
                size <= limits[0] && in_use <= limits[1],
                "seed {seed}, step {i}: off by {size:.1}% and {in_use:.1}%"
            );
            all.push([size, in_use]);
        }
    }
    let outliers = all.iter().filter(|[size, in_use]| *size > 10.0 || *in_use > 5.0).count();
    assert!(outliers * 500 < all.len(), "{outliers} steps are off by more than 10% in size or 5% in use");
    for (i, name) in ["size", "size in use"].into_iter().enumerate() {
        let errors = || all.iter().map(|errors| errors[i]);
        let (mean, worst) = (errors().sum::<f64>() / all.len() as f64, errors().fold(0.0, f64::max));
        let exact = errors().filter(|error| *error == 0.0).count();
        println!(
            "{name}: exact after {exact} of {} steps; mean error {mean:.2}%, worst {worst:.2}%",
            all.len()
        );
    }
}

#[test]
#[ignore = "writes the input for tests/conformance/interop.sh"]
fn write_files() {
    let dir = std::env::var("ETCDSCOPE_PAGES").expect("ETCDSCOPE_PAGES names a directory");
    for sequence in sequences() {
        let (seed, steps) = replay(&sequence);
        for (step, suffix) in steps.iter().rev().zip(["-defragmented", ""]) {
            std::fs::write(format!("{dir}/{seed}{suffix}.db"), step.db.file().concat()).unwrap();
        }
    }
}
