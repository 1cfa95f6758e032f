//! A database file, opened as the page's worker does.

use bytes::Bytes;
use protocol::SubscriptionId;
use protocol::query::storage::{PageRef, PageUse, RowState};
use protocol::query::{
    CompareQuery, DatabaseQuery, KeyQuery, KeysQuery, PageQuery, Query, Source, Value, ValueQuery,
};
use protocol::snapshot::{Checksum, Reply, Request, Step};
use session::SnapshotSession;
use std::io::Read;

const BIG: &[u8] = b"/registry/configmaps/shop/big";
const CONFIG: &str = include_str!("../../../../../tests/golden/snapshots/encryption.yaml");

fn recording() -> Vec<u8> {
    let compressed = include_bytes!("../../../../../tests/golden/snapshots/kubernetes.db.gz");
    let mut data = Vec::new();
    flate2::read::GzDecoder::new(&compressed[..]).read_to_end(&mut data).unwrap();
    data
}

struct Worker {
    session: SnapshotSession,
    file: Bytes,
}

impl Worker {
    fn open(file: Vec<u8>) -> Result<(Worker, Reply), String> {
        let mut worker = Worker { session: SnapshotSession::default(), file: file.into() };
        let step = worker.session.open(worker.file.len() as u64)?;
        worker.finish(step).map(|reply| (worker, reply))
    }

    fn finish(&mut self, mut step: Step) -> Result<Reply, String> {
        loop {
            step = match step {
                Step::Read { range, .. } => {
                    self.session.supply(self.file.slice(range.start as usize..range.end as usize))?
                }
                Step::Done(reply) => return Ok(reply),
            };
        }
    }

    fn request(&mut self, request: Request) -> Reply {
        let step = self.session.request(request).unwrap();
        self.finish(step).unwrap()
    }

    fn query<Q: Query>(&mut self, query: Q) -> Q::Result {
        let query = query.into();
        assert!(protocol::snapshot::supports(&query), "the page would send {query:?} to the cluster");
        let Reply::Query { result, .. } = self.request(Request::Query { id: SubscriptionId(1), query })
        else {
            panic!()
        };
        result.decode::<Q>().expect("the subject exists")
    }

    fn value(&mut self, key: &[u8]) -> Value {
        self.query(ValueQuery {
            source: Source::Stored { key: key.to_vec(), revision: None },
            outline: true,
            len: 64,
        })
    }
}

#[test]
fn lists_keys_histories_and_pages() {
    let (mut worker, Reply::Opened(info)) = Worker::open(recording()).unwrap() else { panic!() };
    assert_eq!(info.checksum, Checksum::Valid);
    let all = KeysQuery { search: String::new(), first: 0, count: 5, at: None, find: None, open: None };
    let keys = worker.query(all);
    assert_eq!((keys.keys, keys.rows.len()), (400, 5));

    let key = worker.query(KeyQuery { key: BIG.to_vec(), around: None, with_fields: true });
    assert_eq!(key.history.iter().map(|row| row.version).collect::<Vec<_>>(), (1..=31).collect::<Vec<_>>());
    assert_eq!(key.writes[0].fields, "metadata.labels");

    let (first, second) = (key.history[0].mod_revision, key.history[1].mod_revision);
    let page = PageRef::Row { key: BIG.to_vec(), revision: Some(first) };
    let page = worker.query(PageQuery { member: 0, page });
    let row = page.rows.iter().find(|row| row.revision == first).unwrap();
    assert_eq!(row.state, RowState::Superseded(second));
    assert!(page.overflow >= 2 && page.usage != PageUse::Current);
    // A KeyValue starts with the tag and length of its key.
    assert!(worker.file[page.id as usize * 4096 + row.offset as usize + 2..].starts_with(BIG));

    let Reply::Export(Ok((name, yaml))) =
        worker.request(Request::Export { key: BIG.to_vec(), revision: second })
    else {
        panic!()
    };
    assert_eq!(name, format!("big-{second}.yaml"));
    assert!(yaml.contains("\"n\": \"1\"\n"), "{yaml}");
}

#[test]
fn decrypts_only_with_the_right_configuration() {
    let (mut worker, _) = Worker::open(recording()).unwrap();
    let mut error_with = |config: &str| {
        let valid = worker.request(Request::Configure(config.to_owned())) == Reply::Configure(Ok(()));
        let value = worker.value(b"/registry/secrets/shop/encrypted");
        (valid, value.error)
    };
    assert_eq!(error_with(CONFIG), (true, None));
    assert_eq!(
        error_with(&CONFIG.replace("MDEy", "AAAA")),
        (true, Some("cipher: message authentication failed".into()))
    );
    assert!(matches!(error_with("kind: Pod"), (false, Some(error)) if error.contains("takes the cluster's")));
}

#[test]
fn a_kms_value_says_why_it_cannot_be_decrypted() {
    let mut file = recording();
    for at in 0..file.len() {
        if file[at..].starts_with(b"k8s:enc:aesgcm:v1:") {
            file[at..at + 18].copy_from_slice(b"k8s:enc:kms:v2:aa:");
        }
    }
    let (mut worker, _) = Worker::open(file).unwrap();
    let value = worker.value(b"/registry/secrets/shop/encrypted");
    assert!(value.error.unwrap().contains("only the cluster's KMS plugin"));
}

#[test]
fn damage_ends_in_a_summary_or_names_a_page() {
    let mut original = recording();
    original.truncate(original.len() - 32);
    let seed = 1u64;
    println!("seed {seed}");
    let mut state = seed;
    let mut random = |below: usize| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (state >> 33) as usize % below
    };
    for _ in 0..100 {
        let mut file = original.clone();
        let within = [16, 128, 4096][random(3)];
        for _ in 0..=random(4) {
            file[random(original.len() / 4096) * 4096 + random(within)] = random(256) as u8;
        }
        match Worker::open(file) {
            Ok((mut worker, _)) => drop(worker.value(BIG)),
            Err(error) => assert!(error.contains("page "), "{error}"),
        }
    }
}

#[test]
fn a_listed_key_leads_to_the_value_that_it_is_listed_for() {
    let (mut worker, _) = Worker::open(recording()).unwrap();
    let db = worker.query(DatabaseQuery { member: 0 });
    let [plain, since_encrypted] = &db.unencrypted_secrets.items[..] else { panic!() };
    assert_eq!(plain.last_value, None);
    let deleted = db.most_rewritten_keys.iter().find(|key| key.name.ends_with(b"/shop/deleted")).unwrap();
    for usage in [since_encrypted, deleted] {
        let reply =
            worker.request(Request::Export { key: usage.name.clone(), revision: usage.last_value.unwrap() });
        assert!(matches!(reply, Reply::Export(Ok(_))), "{reply:?}");
    }
}

#[test]
fn compares_revisions_of_the_file() {
    let (mut worker, _) = Worker::open(recording()).unwrap();
    let key = worker.query(KeyQuery { key: BIG.to_vec(), around: None, with_fields: true });
    let query = CompareQuery { key: BIG.to_vec(), from: None, to: key.history[1].mod_revision };
    let comparison = worker.query(query);
    assert!(format!("{comparison:?}").contains("labels"), "{comparison:?}");
}
