//! One command for all views, and its file in the editor.

use protocol::explanation::changes::{Changes, Scope, ScopeLine};
use protocol::explanation::command::{CommandExplanation, CommandStatus};
use protocol::query::{Key, KeyRow, Path, TracedRequest, Writer, Written};

use super::*;
use crate::following::command::{Instead, Named};
use crate::inspected;
use crate::view::frame::{FrameAction, Tab};
use crate::views::bytes::{BytesAction, Subject};
use crate::views::changes::ChangesAction;
use ViewKind::{Bytes, Cache, Encryption, Keys, Overview, Raft};

/// The command `n` is the line `n`, and sends the request `n`.
fn command(n: u64) -> ShownCommand {
    ShownCommand { line: n, run: n }
}

/// If it writes, it writes the key `/n` at the revision `n`.
fn written(n: u64) -> Option<Written> {
    Some(Written { key: format!("/{n}").into(), revision: Some(n as i64) })
}

impl Page {
    fn enter(&mut self, n: u64, writes: bool) {
        let writer = Writer { command: command(n), request: Some(n), written: written(n) };
        let writer = writes.then_some(writer).or(self.session.now.writer.clone());
        self.report_now(Now { command: Some(command(n)), typed: Some(n), writer, ..Now::default() });
    }

    fn choose(&mut self, n: u64) {
        self.tell(SessionAction::ChooseCommand(command(n), Some(n)));
        let request = TracedRequest { trace: n, run: Some(n), ..TracedRequest::default() };
        let path = Path { request, written: written(n), ..fixtures::path(&fixtures::GET, None) };
        self.tell(SessionAction::Path(Some(Ptr::new(path))));
    }

    fn named(&mut self, kind: ViewKind) -> Option<Named> {
        self.tell(ViewAction::Show(kind));
        Named::of(&self.session, &self.view, None)
    }

    /// Enters a command that reads a file, and sends the file's text if the page asks for it.
    fn apply_file(&mut self, n: u64, path: &str) {
        self.read_file(n, path, CommandStatus::Success);
    }

    fn read_file(&mut self, n: u64, path: &str, mark: CommandStatus) {
        self.enter(n, true);
        let explanation =
            CommandExplanation { run: n, mark, file: Some(path.into()), ..CommandExplanation::default() };
        self.tell(SessionAction::Command(Some(Ptr::new(explanation))));
        self.tell(ViewAction::Editor(DocumentAction::Wanted(Some(path.into()))));
    }
}

fn cluster() -> Page {
    let mut page = running(ClusterKind::Own);
    page.respond(response(Cause::Update, 9));
    page
}

#[test]
fn the_views_of_writes_stay_on_the_newest_write_unless_a_command_is_chosen() {
    let named =
        |page: &mut Page| [Overview, Cache, Bytes, Encryption, Raft, Keys].map(|kind| page.named(kind));
    let runs = |runs: [u64; 6]| runs.map(|run| Some(Named::Command(run)));
    let mut page = cluster();
    assert_eq!(named(&mut page), [const { None }; 6]);
    [(1, true), (2, true), (3, false)].into_iter().for_each(|(n, writes)| page.enter(n, writes));
    assert_eq!(named(&mut page), runs([3, 3, 2, 2, 2, 2]));
    assert_eq!(page.view.cluster.keys.key.as_deref(), Some(&b"/2"[..]));

    page.choose(1);
    assert_eq!(named(&mut page), runs([1; 6]));
    let selected = &page.view.cluster;
    assert_eq!((selected.keys.key.as_deref(), selected.keys.revision), (Some(&b"/1"[..]), Some(1)));
    assert_eq!(selected.encryption.compared[0], selected.keys.key);
    assert_eq!(selected.changes.selection.scope, Some(Scope::Command(1)));

    page.enter(4, false);
    assert_eq!(named(&mut page), runs([4, 4, 2, 2, 2, 2]));
    let selected = &page.view.cluster;
    assert_eq!((selected.keys.key.as_deref(), selected.keys.revision), (Some(&b"/2"[..]), Some(2)));
    assert_eq!((&selected.encryption.compared[0], selected.changes.selection.scope), (&None, None));
}

#[test]
fn bytes_shows_a_read_only_if_the_user_asks_for_it() {
    let mut page = cluster();
    page.enter(1, true);
    page.enter(2, false);
    page.tell(ViewAction::Show(Bytes));
    page.tell(ViewAction::Bytes(BytesAction::Subject(Subject::Request)));
    assert_eq!(inspected::request(&page.session, &page.view), Some(1));
    page.tell(SessionAction::KeepCommand);
    assert_eq!(inspected::request(&page.session, &page.view), Some(2));
    page.tell(ViewAction::Bytes(BytesAction::Subject(Subject::Pasted)));
    assert_eq!(page.named(Bytes), None);
}

#[test]
fn the_line_says_if_another_key_or_revision_is_drawn() {
    let mut page = cluster();
    page.enter(1, true);
    page.tell(ViewAction::Show(Keys));
    let history = [1, 5].map(|mod_revision| KeyRow { mod_revision, ..KeyRow::default() }).into();
    let key =
        Key { history, key: b"/1".into(), compacted: 0, revision: 5, omitted: [0; 2], writes: Vec::new() };
    let instead = |page: &Page| Instead::of(&page.session, &page.view, Some(&key), None);
    assert_eq!(instead(&page), None);
    page.tell(ViewAction::Keys(KeysAction::Revision(None)));
    assert_eq!(instead(&page), Some(Instead::Revision(5)));
    page.tell(ViewAction::Keys(KeysAction::Select(Some(b"/other"[..].into()))));
    assert_eq!(instead(&page), Some(Instead::Key));
}

#[test]
fn changes_names_what_it_draws_and_only_a_new_write_replaces_that() {
    let mut page = cluster();
    page.enter(2, true);
    page.tell(ViewAction::Show(ViewKind::Changes));
    page.tell(ViewAction::Changes(ChangesAction::Reveal(7)));
    let line = |count| ScopeLine { text: "a; b".into(), count, run: Some(1) };
    let named = |count| {
        Named::of(&page.session, &page.view, Some(&Changes { line: Some(line(count)), ..Changes::default() }))
    };
    assert_eq!([1, 2].map(named), [Some(Named::Command(1)), Some(Named::Line(line(2)))]);
    page.enter(3, false);
    assert_eq!(page.view.cluster.changes.selection.write, Some(7));
    page.enter(4, true);
    assert_eq!(page.view.cluster.changes.selection.write, None);
    page.tell(ViewAction::Changes(ChangesAction::Scope(Some(Scope::Everything))));
    page.enter(5, true);
    assert_eq!(page.view.cluster.changes.selection.scope, Some(Scope::Everything));
}

#[test]
fn the_editor_shows_a_commands_file_without_coming_forward_or_hiding_unapplied_text() {
    let mut page = cluster();
    page.tell(ViewAction::Frame(FrameAction::Show(Tab::Detail)));
    let frame = page.view.frame.clone();
    page.apply_file(1, "~/b.yaml");
    assert_eq!((page.text(), &page.view.frame), ("~/b.yaml", &frame));
    page.type_text("mine");
    page.apply_file(2, "~/c.yaml");
    page.tell(ViewAction::Editor(DocumentAction::Written));
    page.read_file(3, "~/b.yaml", CommandStatus::Failure);
    page.apply_file(4, "~/c.yaml");
    assert_eq!(page.text(), "mine");
    page.apply_file(5, "~/b.yaml");
    page.apply_file(6, "~/c.yaml");
    assert_eq!(page.text(), "~/c.yaml");

    page.tell(ViewAction::Editor(DocumentAction::ReadByCommand("~/d.yaml".into())));
    page.type_text("typed before the file has arrived");
    page.tell(ViewAction::Editor(DocumentAction::Wanted(Some("d".into()))));
    assert_eq!(page.text(), "typed before the file has arrived");
}

#[test]
fn the_file_of_a_link_stays_in_the_editor_only_if_the_user_has_changed_it() {
    for (typed, expected) in [("~/db.yaml", "saved"), ("mine", "mine")] {
        let mut page = cluster();
        page.start(ClusterKind::Link);
        page.apply_file(1, "~/db.yaml");
        assert_eq!(page.text(), "~/db.yaml");
        page.type_text(typed);
        assert_eq!(&*page.view.editor.own().doc.text, expected);
        page.start(ClusterKind::Own);
        assert_eq!(page.text(), expected);
    }
}

#[test]
fn rewinding_shows_the_command_of_that_moment() {
    let mut page = cluster();
    [1, 2, 3].into_iter().for_each(|n| page.enter(n, true));
    for (event, newest) in [(6, Some(2)), (1, None), (9, Some(3))] {
        assert_eq!(
            page.tell(SteppingIntent::ShowMoment(event)),
            [Effect::Post(worker::Request::Rewind { event })]
        );
        page.respond(response(Cause::Rewound, event));
        // The results of queries arrive later.
        page.report_now(Now { command: newest.map(command), typed: newest, ..Now::default() });
        assert_eq!((page.session.run(), page.session.following.trace), (newest, newest));
    }
}
