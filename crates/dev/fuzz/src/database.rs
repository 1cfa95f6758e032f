//! Database files, as the page browses, exports, compares and serves them, as the command salvages them,
//! and as `etcdutl` hashes and restores them.
//!
//! The sections of an input are the pages of a file, or the rows to put into a new one.

use crate::encryption_config::CONFIG;
use crate::{etcd, framing, value};
use backup::{Backup, Form, Objects, Selection};
use bolt::format::{META_PAGES, PAGE_HEADER, PAGE_SIZE, checksum};
use bytes::Bytes;
use etcd_server::restore::RestoreTarget;
use futures::FutureExt;
use inspect::snapshot::Decrypter;
use mvcc::{Backend, Bucket, BucketKey, Revision, Write};
use protocol::backup::Baseline;
use protocol::query::storage::PageRef;
use protocol::query::versions::Folder;
use protocol::query::{
    CensusQuery, DeletedKeysQuery, DifferencesQuery, KeyQuery, KeysQuery, PageQuery, Source, SubscriptionId,
    ValueQuery, VersionsQuery,
};
use protocol::snapshot::{Chosen, ExportMarks, FileResponse, Reply, Request};
use session::{Session, SnapshotSession};
use std::io::Read;
use wire::mvccpb::KeyValue;

/// Bits of the mode: the sections are rows; the file is also restored and a member is started on it. The
/// others choose a page to zero.
const ROWS: u8 = 1;
const RESTORE: u8 = 2;
/// The length of the fields of a meta page that its checksum covers.
const META_FIELDS: usize = 56;
/// The ends of the keys in a seed with a Kubernetes cluster.
const SPECIAL: &str = "namespaces/kube-system servicecidrs/kubernetes servicenodeports /widgets.example.com \
    widgets/shop/blue specs/shop/web jobs/shop/import secrets/shop/web-token serviceaccounts/shop/default";
const PEER_URL: &str = "http://127.0.0.1:2380";

pub fn run(data: &[u8]) {
    let Some((mode, data)) = data.split_first() else { return };
    let sections = framing::sections(data);
    let file = if mode & ROWS == 0 { from_pages(&sections) } else { from_rows(&sections) };
    let _ = browse(&file, mode & RESTORE != 0);
    salvage(&file, *mode);
    let _ = etcd_server::SnapshotStatus::read(&file);
    let _ = etcd_server::hash_kv(&file, 0);
    let Ok(mut backend) = Backend::open(&file) else { return };
    let hash = backend.hash();
    assert_eq!(Backend::open(&backend.to_bytes()).map(|read| read.hash()), Ok(hash));
    backend.defragment();
    assert_eq!(Backend::open(&backend.to_bytes()).map(|read| read.hash()), Ok(hash));
    if mode & RESTORE != 0 {
        restore(file);
    }
}

/// Pads each section to whole pages, and corrects the checksums of the meta pages.
fn from_pages(sections: &[&[u8]]) -> Bytes {
    let mut file = Vec::new();
    for (id, section) in sections.iter().enumerate() {
        let start = file.len();
        file.extend_from_slice(section);
        file.resize(start + section.len().max(1).next_multiple_of(PAGE_SIZE as usize), 0);
        if id < 2 {
            let (fields, rest) = file[start + PAGE_HEADER..].split_at_mut(META_FIELDS);
            rest[..8].copy_from_slice(&checksum(fields).to_le_bytes());
        }
    }
    file.into()
}

/// Splits a file into the sections of [`from_pages`].
fn to_pages(file: &[u8]) -> Vec<Vec<u8>> {
    let used = |page: &[u8]| page.iter().rposition(|byte| *byte != 0).map_or(0, |last| last + 1);
    file.chunks(PAGE_SIZE as usize).map(|page| page[..used(page)].to_vec()).collect()
}

/// Builds a file. A section is the number of a bucket, the length of the key, the key and the value.
pub fn from_rows(sections: &[&[u8]]) -> Bytes {
    let mut database = bolt::Database::<Bytes>::new();
    let mut tx = database.begin();
    for section in sections {
        if let [bucket, length @ 1..=255, rest @ ..] = section
            && let Some((key, value)) = rest.split_at_checked(usize::from(*length))
        {
            let bucket = Bucket::ALL[usize::from(*bucket) % Bucket::ALL.len()];
            tx.bucket(bucket.name().as_bytes()).put(key, Bytes::copy_from_slice(value));
        }
    }
    tx.commit();
    database.file().concat().into()
}

fn to_rows(backend: &Backend) -> Vec<Vec<u8>> {
    let rows = |(bucket, number): (Bucket, u8)| {
        backend
            .encoded(bucket)
            .map(move |(key, value)| [&[number, key.len() as u8][..], &key, &value].concat())
    };
    Bucket::ALL.into_iter().zip(0..).flat_map(rows).collect()
}

/// Supplies the bytes that the session wants, and returns its last step. The file is also compared with itself.
fn finish(
    session: &mut SnapshotSession,
    file: &Bytes,
    mut step: FileResponse,
) -> Result<FileResponse, String> {
    while let FileResponse::Read { range, .. } = step {
        step = session.supply(file.slice(range.start as usize..range.end as usize))?;
    }
    Ok(step)
}

/// Opens a file, looks at its pages and its first keys, and exports, compares and copies its objects. With `serves`, a
/// cluster starts on the copy.
fn browse(file: &Bytes, serves: bool) -> Result<(), String> {
    let mut session = SnapshotSession::default();
    let step = session.open(file.len() as u64)?;
    let info = match finish(&mut session, file, step)? {
        FileResponse::Done(Reply::Opened(info)) => info,
        FileResponse::Done(Reply::Damaged(error)) => return Err(error),
        _ => panic!("the file opens or is damaged"),
    };
    let step = session.open_other(file.len() as u64)?;
    finish(&mut session, file, step).expect("it opens again");
    let mut send = |request| {
        let step = session.request(request).expect("the file is open");
        finish(&mut session, file, step).expect("the file is open")
    };
    let query = |query| Request::Query { id: SubscriptionId(1), query };
    send(Request::Configure(CONFIG.to_owned()));
    send(query(
        VersionsQuery {
            folder: Folder::Prefix(Vec::new()),
            at: None,
            around: None,
            first: 0,
            rows: 8,
            columns: 8,
        }
        .into(),
    ));
    for id in 0..16 {
        send(query(PageQuery { member: 0, page: PageRef::Id(id) }.into()));
    }
    let list = KeysQuery { search: String::new(), first: 0, count: 4, at: None, find: None, open: None };
    let FileResponse::Done(Reply::Query { result, .. }) = send(query(list.into())) else {
        panic!("a query has a result")
    };
    let keys = result.decode::<KeysQuery>().expect("a file has a list of keys");
    for row in keys.rows {
        let source = Source::Stored { key: row.key.clone(), revision: None };
        send(query(ValueQuery { source, outline: true, len: 64 }.into()));
        send(query(KeyQuery { key: row.key.clone(), around: None, with_fields: true }.into()));
        send(Request::Export { key: row.key, revision: row.mod_revision });
    }
    send(query(CensusQuery {}.into()));
    send(query(DeletedKeysQuery { search: "/".into(), at: None }.into()));
    let [first, last] = info.revisions;
    for baseline in [Baseline::File(1), Baseline::Revision(first), Baseline::Revision(last - 1)] {
        send(query(DifferencesQuery { baseline, shows_secrets: false }.into()));
        send(Request::ExportObjects {
            objects: Chosen::Compared(baseline, ExportMarks::default()),
            as_stored: true,
        });
    }
    for deleted in [false, true] {
        let objects = Chosen::Matching { search: String::new(), at: None, deleted };
        send(Request::ExportObjects { objects, as_stored: false });
    }
    if let FileResponse::Copied(copy) = send(Request::Copy { revision: None, namespace: None })
        && serves
    {
        Session::boot_copy(copy.into())?;
    }
    Ok(())
}

/// Salvages a file as it is, and then with one page zeroed. If the file was intact, every value that is then certain
/// must be one that it had.
fn salvage(file: &Bytes, mode: u8) {
    fn now<T>(work: impl Future<Output = T>) -> T {
        work.now_or_never().expect("the file is in memory")
    }
    let (size, decrypter, all) = (file.len() as u64, Decrypter::default(), Selection::default());
    let Ok(whole) = now(Backup::salvage(Box::new(file.clone()), size)) else { return };
    let state = whole.state(None, &decrypter).expect("the latest revision is readable");
    let objects = Objects::selected(&state, &all, false);
    now(backup::export(&state, &objects, Form::Applicable, &mut |_| Ok(()))).expect("nothing is written");
    for row in whole.snapshot.model.index().rows() {
        now(whole.read(row)).expect("a salvaged row can be read");
    }

    let Ok(intact) = now(Backup::open(Box::new(file.clone()), size, |_| ())) else { return };
    let (mut damaged, page_size) = (file.to_vec(), intact.snapshot.summary.page_size as usize);
    let page = usize::from(mode >> 2) % (damaged.len() / page_size);
    damaged[page * page_size..][..page_size].fill(0);
    let Ok(salvaged) = now(Backup::salvage(Box::new(Bytes::from(damaged)), size)) else { return };
    let state = salvaged.state(None, &decrypter).expect("the latest revision is readable");
    let certain = state.entries(&all).filter(|entry| !state.is_uncertain(entry));
    // Without a meta page, the other one can lead to an earlier commit.
    for row in certain.filter_map(|entry| entry.live()).filter(|_| page as u64 >= META_PAGES) {
        let stored =
            intact.snapshot.model.index().row(row.bucket_key()).expect("a certain row was in the tree");
        let [before, after] =
            [now(intact.read(stored)), now(salvaged.read(row))].map(|kv| kv.map(|kv| kv.value));
        // A single zeroed byte cannot be told from the one that ends a protobuf value.
        let start = |value: &Bytes| value.slice(..value.len().saturating_sub(1));
        assert_eq!(before.as_ref().map(start), after.as_ref().map(start));
    }
}

fn restore(file: Bytes) {
    let sim = sim::Sim::new(1);
    let members = format!("{}={PEER_URL}", etcd::MEMBER);
    let target =
        RestoreTarget::new(&sim.net(), etcd::MEMBER, PEER_URL, &members, "").expect("the flags are valid");
    let disk = sim.disk(etcd::MEMBER);
    let restored = sim.block_on(async move { target.restore(&file, 0, &disk).await });
    restored.expect("it finishes").expect("a file that opens can be restored");
    etcd::start_member(&sim.disk(etcd::MEMBER));
    sim.shut_down();
}

pub fn seeds() -> Vec<Vec<u8>> {
    let small = Backend::open(&etcd::sample_file("/db").1).expect("a member's database is valid");
    // Enough rows for a branch page.
    let mut large = small.clone();
    large.commit(value::recorded().into_iter().take(12).zip(10..).map(|(value, revision)| {
        let key = format!("/registry/configmaps/default/{}", revision % 3).into();
        let kv =
            KeyValue { key, mod_revision: revision, version: 1, value: value.into(), ..KeyValue::default() };
        Write::Row(BucketKey { rev: Revision::new(revision, 0), tombstone: false }, kv.into())
    }));
    // Each kind of object that an export or a copy treats in a way of its own.
    let mut cluster = small.clone();
    let monday = include_bytes!("../../../../tests/golden/snapshots/monday.db.gz");
    let mut file = Vec::new();
    flate2::read::GzDecoder::new(&monday[..]).read_to_end(&mut file).expect("the recording is gzip");
    let monday = Backend::open(&file.into()).expect("the recording is valid");
    let is_special =
        |kv: &KeyValue| kv.version < 3 && SPECIAL.split(' ').any(|end| kv.key.ends_with(end.as_bytes()));
    let rows = monday.rows().filter(|(at, kv)| at.rev.main > 3 && is_special(kv));
    cluster.commit(rows.map(|(at, kv)| Write::Row(at, kv.clone())));
    let seeds = |backend: Backend| {
        [framing::join(0, to_pages(&backend.to_bytes())), framing::join(ROWS | RESTORE, to_rows(&backend))]
    };
    [small, large, cluster].into_iter().flat_map(seeds).collect()
}
