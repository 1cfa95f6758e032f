//! An opened file, and the cluster behind it.

use protocol::snapshot::{FileInfo, Reply, Request};
use protocol::verification::{Verdict, Verification};
use protocol::worker::SnapshotMessage;

use super::*;
use crate::highlight::HighlightAction;
use crate::view::snapshot::{FileStatus, Form, Snapshot, SnapshotAction, Work};

const VERIFY: Effect = Effect::Snapshot(Some(Request::Verify));
const TERMINATE: Effect = Effect::Snapshot(None);

impl Page {
    fn choose_file(&mut self) {
        self.tell(SnapshotMessage::Opening { name: "backup.db".into() });
    }

    fn open_file(&mut self) {
        self.choose_file();
        assert_eq!(self.reply(Reply::Opened(FileInfo::default())), [VERIFY]);
    }

    fn reply(&mut self, reply: Reply) -> Vec<Effect> {
        self.tell(SnapshotMessage::Reply { bytes: protocol::encode(&reply).into() })
    }

    fn file(&self) -> &Snapshot {
        self.view.cluster.snapshot.as_ref().unwrap()
    }

    fn verdict(&self) -> Option<Verdict> {
        self.file().verification.as_ref().map(|verification| verification.verdict())
    }
}

fn good() -> Reply {
    Reply::Verify(Some(Verification { damage: Vec::new(), unchecked: Vec::new(), passed: None }))
}

fn select(key: &str) -> KeysAction {
    KeysAction::Select(Some(key.as_bytes().into()))
}

#[test]
fn closing_a_file_returns_to_the_cluster_as_it_was() {
    let mut page = running(ClusterKind::Own);
    page.tell(ViewAction::Show(ViewKind::Raft));
    page.tell(select("/own"));
    page.tell(HighlightAction::Pin(Some("data".into())));
    let before = (page.view().clone(), page.highlight().clone());
    page.open_file();
    assert_eq!((page.file().view_kind, &page.highlight().pinned), (ViewKind::Overview, &None));
    for action in [ViewAction::Open(ViewKind::Keys), ViewAction::Table(true), ViewAction::Byte(3)] {
        page.tell(action);
    }
    page.tell(select("/private"));
    page.tell(HighlightAction::Pin(Some("private".into())));
    page.tell(ViewAction::Open(ViewKind::Metrics));
    assert_eq!(page.file().view_kind, ViewKind::Keys, "a file has no Metrics");
    let address = crate::address::write(&page.view, &page.session);
    assert_eq!(address, [("view", "raft".into()), ("file", "keys".into())]);
    assert_eq!(page.tell(SnapshotAction::Close), [TERMINATE]);
    assert_eq!((page.view().clone(), page.highlight().clone()), before);
}

#[test]
fn the_hidden_cluster_does_not_move_the_file_until_it_is_replaced() {
    let mut page = running(ClusterKind::Own);
    page.open_file();
    page.tell(ViewAction::Show(ViewKind::Storage));
    page.report_now(Now { stepped: Some(1), trace: Some(1), ..Now::default() });
    assert_eq!(page.file().view_kind, ViewKind::Storage);
    assert!(page.start(ClusterKind::Lesson).contains(&TERMINATE));
    assert_eq!(page.view.cluster.snapshot, None);
}

#[test]
fn a_file_is_checked_until_it_has_a_verdict() {
    let mut page = running(ClusterKind::Own);
    page.open_file();
    assert_eq!((page.reply(Reply::Verify(None)), page.verdict()), (vec![VERIFY], None));
    assert_eq!((page.reply(good()), page.verdict()), (vec![], Some(Verdict::Good)));

    page.choose_file();
    assert_eq!(page.reply(Reply::Damaged("page 12".into())), [TERMINATE]);
    assert_eq!((page.verdict(), page.file().views()), (Some(Verdict::Damaged), &[][..]));

    page.choose_file();
    assert_eq!(page.tell(SnapshotMessage::Failed { error: "SQLite".into() }), [TERMINATE]);
    assert_eq!((page.verdict(), &page.file().status), (None, &FileStatus::Failed("SQLite".into())));
}

#[test]
fn accepted_keys_leave_the_page_and_the_file_is_checked_again() {
    let mut page = running(ClusterKind::Own);
    page.open_file();
    page.reply(good());
    page.tell(Request::Configure("kind: Pod".into()));
    assert_eq!(page.reply(Reply::Configure(Err("no".into()))), []);
    assert_eq!(page.file().form, Some(Form::Decrypt("kind: Pod".into(), Some("no".into()))));

    page.tell(Request::Configure("secret: hunter2".into()));
    assert_eq!((page.reply(Reply::Configure(Ok(true))), page.verdict()), (vec![VERIFY], None));
    assert_eq!((page.file().has_keys, &page.file().work), (true, &Some(Work::Decrypted)));
    assert!(!format!("{:?}", page.view).contains("hunter2"));

    page.tell(Request::Configure(String::new()));
    assert_eq!(page.reply(Reply::Configure(Ok(false))), [VERIFY]);
    assert_eq!((page.file().has_keys, &page.file().form, &page.file().work), (false, &None, &None));
}
