//! A database file, opened as the page's worker does.

use bytes::Bytes;
use protocol::SubscriptionId;
use protocol::backup::Baseline;
use protocol::query::storage::{PageRef, PageUse, RowState};
use protocol::query::{
    CensusQuery, CompareQuery, DatabaseQuery, DeletedKeysQuery, DifferencesQuery, KeyQuery, KeysQuery,
    PageQuery, Query, Source, Value, ValueQuery,
};
use protocol::snapshot::{Checksum, Chosen, ExportMarks, FileResponse, Reply, Request};
use protocol::verification::{Verdict, Verification};
use session::{Session, SnapshotSession};
use std::io::Read;

const BIG: &[u8] = b"/registry/configmaps/shop/big";
const TWO_KEYS: &str = include_str!("../../../../../tests/golden/snapshots/two-keys.yaml");
const CONFIG: &str = include_str!("../../../../../tests/golden/snapshots/encryption.yaml");

fn recording() -> Vec<u8> {
    named("kubernetes")
}

fn named(name: &str) -> Vec<u8> {
    let path = format!("{}/../../../tests/golden/snapshots/{name}.db.gz", env!("CARGO_MANIFEST_DIR"));
    let mut data = Vec::new();
    flate2::read::GzDecoder::new(std::fs::File::open(path).unwrap()).read_to_end(&mut data).unwrap();
    data
}

struct Worker {
    session: SnapshotSession,
    files: [Bytes; 2],
}

impl Worker {
    fn open(file: Vec<u8>) -> Result<(Worker, Reply), String> {
        let mut worker = Worker { session: SnapshotSession::default(), files: [file.into(), Bytes::new()] };
        let step = worker.session.open(worker.files[0].len() as u64)?;
        let FileResponse::Done(reply) = worker.finish(step)? else { panic!() };
        Ok((worker, reply))
    }

    fn open_other(&mut self, file: Vec<u8>) -> Result<FileResponse, String> {
        self.files[1] = file.into();
        let step = self.session.open_other(self.files[1].len() as u64)?;
        self.finish(step)
    }

    fn finish(&mut self, mut step: FileResponse) -> Result<FileResponse, String> {
        while let FileResponse::Read { file, range, .. } = step {
            step = self
                .session
                .supply(self.files[usize::from(file)].slice(range.start as usize..range.end as usize))?;
        }
        Ok(step)
    }

    fn last_step(&mut self, request: Request) -> FileResponse {
        let step = self.session.request(request).unwrap();
        self.finish(step).unwrap()
    }

    fn request(&mut self, request: Request) -> Reply {
        let FileResponse::Done(reply) = self.last_step(request) else { panic!() };
        reply
    }

    fn query<Q: Query>(&mut self, query: Q) -> Q::Result {
        let query = query.into();
        let Reply::Query { result, .. } = self.request(Request::Query { id: SubscriptionId(1), query })
        else {
            panic!()
        };
        result.decode::<Q>().expect("the subject exists")
    }

    /// Checks the file, and calls `between` after each part but the last.
    fn verify(&mut self, mut between: impl FnMut(&mut Worker)) -> Verification {
        loop {
            match self.request(Request::Verify) {
                Reply::Verify(Some(verification)) => return verification,
                _ => between(self),
            }
        }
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
    assert!(worker.files[0][page.id as usize * 4096 + row.offset as usize + 2..].starts_with(BIG));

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
        let valid = worker.request(Request::Configure(config.to_owned())) == Reply::Configure(Ok(true));
        let value = worker.value(b"/registry/secrets/shop/encrypted");
        (valid, value.error)
    };
    assert_eq!(error_with(CONFIG), (true, None));
    assert_eq!(
        error_with(&CONFIG.replace("MDEy", "AAAA")),
        (true, Some("cipher: message authentication failed".into()))
    );
    assert_eq!(error_with(CONFIG), (true, None));
    assert_eq!(error_with("kind: Pod"), (false, None), "an invalid configuration leaves the keys");
    assert!(matches!(error_with(""), (false, Some(error)) if error.contains("takes the cluster's")));
}

#[test]
fn the_verdict_follows_the_keys() {
    for (name, with_keys) in [("monday", Verdict::Good), ("tuesday", Verdict::Damaged)] {
        let (mut worker, _) = Worker::open(named(name)).unwrap();
        for (config, verdict) in [(TWO_KEYS, with_keys), ("", Verdict::NotFullyChecked)] {
            worker.request(Request::Configure(config.into()));
            assert_eq!(worker.verify(|_| {}).verdict(), verdict, "{name}");
        }
    }
}

#[test]
fn other_requests_are_served_between_the_parts_of_a_check() {
    let [mut whole, mut interrupted] = [(); 2].map(|()| Worker::open(named("tuesday")).unwrap().0);
    let (key, mut pauses) = (b"/registry/configmaps/keep/app", 0);
    let (census, value) = (whole.query(CensusQuery {}), whole.value(key));
    let verification = interrupted.verify(|worker| {
        assert_eq!(worker.value(key), value);
        pauses += 1;
    });
    assert!(pauses > 0);
    assert_eq!((verification, interrupted.query(CensusQuery {})), (whole.verify(|_| panic!()), census));
}

#[test]
fn only_damage_is_a_verdict_on_a_file_that_cannot_be_opened() {
    for file in [recording()[..50_000].to_vec(), b"not a database".to_vec()] {
        assert!(matches!(Worker::open(file), Ok((_, Reply::Damaged(_)))));
    }
    let sqlite = [&b"SQLite format 3\0"[..], &[0; 8192]].concat();
    assert!(Worker::open(sqlite).is_err_and(|error| error.contains("SQLite")));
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
        match Worker::open(file).unwrap() {
            (_, Reply::Damaged(error)) => assert!(error.contains("page "), "{error}"),
            (mut worker, _) => drop(worker.value(BIG)),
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

#[test]
fn the_marked_changes_of_a_comparison_are_exported_from_the_earlier_file() {
    let (mut worker, _) = Worker::open(named("tuesday")).unwrap();
    assert!(worker.open_other(vec![0; 9000]).is_err());
    worker.open_other(named("monday")).unwrap();
    let query = DifferencesQuery { baseline: Baseline::File(1), shows_secrets: false };
    assert_eq!(worker.query(query.clone()).summary.totals.unreadable, 3, "the Secrets in keep");
    worker.request(Request::Configure(TWO_KEYS.into()));
    let differences = worker.query(query);
    assert!(differences.is_baseline_earlier && !differences.summary.are_different_clusters);
    let group = |name| differences.groups.iter().find(|group| group.namespace == name).unwrap();
    assert_eq!(differences.groups[0].namespace, "shop");
    assert_eq!(group("shop").changes[0].object.to_string(), "Namespace shop");
    let t = i18n::T(i18n::Lang::En);
    let changes =
        group("keep").changes.iter().map(|c| format!("{}: {}", c.object, i18n::backup::change(t, c)));
    assert_eq!(
        changes.take(4).collect::<Vec<_>>(),
        [
            "ConfigMap keep/added: added",
            "ConfigMap keep/app: data.mode: fast → slow",
            "Secret keep/api: data.password",
            "Secret keep/db: Equal, but stored differently: k8s:enc:aescbc:v1:key1 → k8s:enc:aescbc:v1:key2",
        ]
    );

    let mut marks = ExportMarks::default();
    marks.toggle_group(group("shop"));
    marks.toggle(b"/registry/secrets/shop/db");
    marks.toggle(b"/registry/configmaps/keep/app");
    let request =
        Request::ExportObjects { objects: Chosen::Compared(Baseline::File(1), marks), as_stored: false };
    let Reply::ExportObjects(Ok((_, yaml, report))) = worker.request(request) else { panic!() };
    assert_eq!((report.written, yaml.matches("\n---\n").count()), (2, 2));
    assert!(
        yaml.contains("mode: fast") && yaml.contains("password: bWFya2VyLW9mLXRoZS1wYXNzd29yZA=="),
        "{yaml}"
    );
}

#[test]
fn a_search_finds_deleted_keys_from_their_deletion_on() {
    let (mut worker, _) = Worker::open(named("tuesday")).unwrap();
    let search = |at| DeletedKeysQuery { search: "deployments/shop".into(), at };
    let found = worker.query(search(None));
    assert_eq!((found.count, &found.keys[0].key[..]), (1, &b"/registry/deployments/shop/web"[..]));
    assert_eq!(worker.query(search(found.keys[0].last_value)).count, 0);
    assert_eq!(worker.query(search(Some(found.keys[0].deleted))).count, 1);
}

#[test]
fn the_name_of_a_namespace_exports_only_that() {
    let (mut worker, _) = Worker::open(named("monday")).unwrap();
    let mut export = |search: &str| {
        let objects = Chosen::Matching { search: search.into(), at: None, deleted: false };
        let reply = worker.request(Request::ExportObjects { objects, as_stored: true });
        let Reply::ExportObjects(Ok((_, yaml, _))) = reply else { panic!() };
        yaml
    };
    // Every namespace has a ServiceAccount called `default`.
    assert!(export("defaul").contains("namespace: shop") && !export("default").contains("namespace: shop"));
    assert_eq!(worker.query(DeletedKeysQuery { search: "keep".into(), at: None }).namespace, Some([9, 0]));
}

#[test]
fn the_census_follows_the_configuration() {
    let (mut worker, _) = Worker::open(named("tuesday")).unwrap();
    let census = worker.query(CensusQuery {});
    assert_eq!((census.unchecked(), census.failures.len()), (3, 0));
    worker.request(Request::Configure(TWO_KEYS.into()));
    let census = worker.query(CensusQuery {});
    assert_eq!((census.unchecked(), census.failures[0].object.to_string()), (0, "Secret keep/old".into()));
}

#[test]
fn a_cluster_starts_on_one_namespace_of_a_copy() {
    let (mut worker, _) = Worker::open(named("monday")).unwrap();
    worker.request(Request::Configure(TWO_KEYS.into()));
    let FileResponse::Copied(copy) =
        worker.last_step(Request::Copy { revision: None, namespace: Some("keep".into()) })
    else {
        panic!()
    };
    let session = Session::boot_copy(copy.into()).unwrap();
    let (output, _) = session.world().script_output("kubectl get secrets,widgets,pods -A -o name");
    assert_eq!(output, "secret/api\nsecret/db\nsecret/old\nwidget.example.com/new\nwidget.example.com/old\n");
    assert!(
        Session::boot_copy(vec![9; 3].into()).is_err() && Session::boot_copy(vec![9; 99].into()).is_err()
    );
}

#[test]
fn exporting_a_namespace_names_its_keys_under_another_prefix() {
    let (mut worker, _) = Worker::open(named("two-prefixes")).unwrap();
    let objects = Chosen::Matching { search: "shop".into(), at: None, deleted: false };
    let request = Request::ExportObjects { objects, as_stored: false };
    let FileResponse::Done(Reply::ExportObjects(Ok((_, _, report)))) = worker.last_step(request) else {
        panic!()
    };
    let foreign =
        report.failures.iter().filter(|failure| failure.error == protocol::backup::ValueError::Foreign);
    assert_eq!(foreign.count(), 2);
}
