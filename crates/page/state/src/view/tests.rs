use protocol::lesson::EncryptionTab;

use super::*;
use crate::views::keys::list::KeyListAction;

fn start() -> Rc<View> {
    Rc::new(View::new("~/a.yaml", "saved"))
}

fn edit(view: &Rc<View>, actions: impl IntoIterator<Item = DocumentAction>) -> Rc<View> {
    actions.into_iter().fold(view.clone(), |view, action| view.reduce(ViewAction::Editor(action)))
}

fn open(path: &str) -> DocumentAction {
    DocumentAction::Open(path.into(), "saved".into(), None)
}

/// Opens the document of a command that waits in terminal `n`.
fn command(n: u32) -> DocumentAction {
    DocumentAction::Open(format!("/tmp/{n}"), "a: 1".into(), Some((n.into(), n)))
}

fn shown(view: &View) -> (&str, &str) {
    (&view.editor.doc.path, &view.editor.doc.text)
}

#[test]
fn unsaved_text_is_kept_until_it_is_written() {
    use DocumentAction::{Changed, EffectDone, Park, Text, Unpark, Written};
    let typed = edit(&start(), [Text("typed".into())]);
    let back = edit(&typed, [open("~/b.yaml"), open("~/a.yaml")]);
    assert_eq!((shown(&back).1, back.editor.doc.edited), ("typed", true));
    let write_and_reopen = || [Written, open("~/b.yaml"), open("~/a.yaml")];
    assert_eq!(shown(&edit(&back, write_and_reopen())).1, "saved");
    // A command's document leaves no outdated draft behind.
    let more = edit(&typed, [command(1), EffectDone, Text("typed more".into())]);
    assert_eq!(shown(&edit(&more, write_and_reopen())).1, "saved");
    // What a command writes never replaces unsaved text.
    let changed = || [Changed("~/a.yaml".into(), "by cat".into())];
    assert_eq!(shown(&edit(&start(), changed())).1, "by cat");
    assert_eq!(shown(&edit(&typed, changed())).1, "typed");
    // A lesson's file is separate from the user's file of the same name.
    let lesson = edit(&typed, [Park, open("~/a.yaml")]);
    assert_eq!(shown(&lesson).1, "saved");
    assert_eq!(shown(&edit(&lesson, [Unpark])).1, "typed");
}

#[test]
fn a_command_that_waits_for_a_document_shows_the_editor() {
    let waiting = edit(&start().reduce(ViewAction::Show(ViewKind::Raft)), [command(1)]);
    let frame = &waiting.frame;
    assert_eq!((frame.drawer_open, frame.side_tab, frame.drawer_tab), (true, Tab::Editor, Tab::Editor));
    let done = edit(&waiting, [DocumentAction::EffectDone]);
    assert_eq!((done.frame.side_tab, done.frame.drawer_tab), (Tab::Editor, Tab::Terminal(1)));
    assert_eq!(shown(&done), ("~/a.yaml", "saved"));
}

#[test]
fn each_command_that_waits_keeps_its_text() {
    use DocumentAction::{EffectDone, Idle, ShowQueued, Text};
    let second = edit(&start(), [command(1), Text("a: 2".into()), command(2)]);
    assert_eq!(shown(&second).0, "/tmp/2");
    assert_eq!(shown(&edit(&second, [ShowQueued(1)])), ("/tmp/1", "a: 2"));
    // The first document returns when the second is done, and a repeated request does not reset it.
    let first = edit(&second, [EffectDone, command(1)]);
    assert_eq!(shown(&first), ("/tmp/1", "a: 2"));
    // A file can be opened meanwhile. An interrupted command no longer waits.
    let file = edit(&first, [open("~/b.yaml")]);
    assert_eq!((shown(&file).0, file.editor.effects().count()), ("~/b.yaml", 1));
    let ended = edit(&file, [ShowQueued(1), Idle(vec![1])]);
    assert_eq!((shown(&ended).0, ended.editor.effects().count()), ("~/b.yaml", 0));
    assert_eq!(edit(&file, [Idle(vec![1, 2])]).editor.effects().count(), 0);
}

#[test]
fn each_view_has_its_own_table() {
    let keys = start().reduce(ViewAction::Show(ViewKind::Keys)).reduce(ViewAction::Table(true));
    let raft = keys.reduce(ViewAction::Show(ViewKind::Raft));
    assert!(!raft.presentation().table);
    assert!(raft.reduce(ViewAction::Show(ViewKind::Keys)).presentation().table);
}

#[test]
fn a_new_cluster_clears_the_selections_but_not_the_users_work() {
    let before = edit(&start(), [DocumentAction::Text("typed".into())])
        .reduce(ViewAction::Frame(FrameAction::SideWidth(400)))
        .reduce(ViewAction::Stepper(StepperAction::StepCommands(true)));
    let selections = [
        ViewAction::Encryption(EncryptionAction::Tab(EncryptionTab::Kms)),
        ViewAction::Cache(CacheAction::Resource("secrets".into())),
        ViewAction::Table(true),
        ViewAction::Bytes(BytesAction::Subject(Subject::Request)),
        ViewAction::Files(FilesAction::Browse("/etc".into())),
        ViewAction::Stepper(StepperAction::ShowStages(true)),
        ViewAction::Speed(10),
    ];
    let mut selected = selections.into_iter().fold(before.clone(), View::reduce);
    Rc::make_mut(&mut selected).forget_cluster();
    assert_eq!(selected, before);
}

#[test]
fn keys_can_follow_writes_until_a_key_is_selected() {
    let write = |key: &[u8]| ViewAction::Keys(KeysAction::List(KeyListAction::Written(written(key))));
    let start = Rc::new(View { view_kind: ViewKind::Keys, ..View::new("~/a.yaml", "") });
    let view =
        start.reduce(ViewAction::Keys(KeysAction::FollowWrites)).reduce(write(b"/a")).reduce(write(b"/b"));
    assert_eq!(view.cluster.keys.key.as_deref(), Some(&b"/b"[..]));
    let view = view.reduce(ViewAction::Keys(KeysAction::Select(Some(b"/a"[..].into())))).reduce(write(b"/c"));
    assert_eq!(view.cluster.keys.key.as_deref(), Some(&b"/a"[..]));
}

#[test]
fn bytes_leaves_a_key_for_a_later_write_unless_the_user_chose_it() {
    let write = |key: &[u8]| ViewAction::Keys(KeysAction::List(KeyListAction::Written(written(key))));
    let seen = start().reduce(write(b"/a")).reduce(ViewAction::Show(ViewKind::Keys));
    let chosen = seen.clone().reduce(ViewAction::Keys(KeysAction::Select(Some(b"/a"[..].into()))));
    for (view, expected) in [(seen, b"/b"), (chosen, b"/a")] {
        let view = view.reduce(ViewAction::Show(ViewKind::Raft)).reduce(write(b"/b"));
        assert_eq!(
            view.reduce(ViewAction::Show(ViewKind::Bytes)).cluster.keys.key.as_deref(),
            Some(&expected[..])
        );
    }
}

#[test]
fn the_stored_key_is_at_first_that_of_the_last_write() {
    let view = start()
        .reduce(ViewAction::Keys(KeysAction::List(KeyListAction::Written(written(b"/a")))))
        .reduce(ViewAction::Show(ViewKind::Bytes))
        .reduce(ViewAction::Bytes(BytesAction::Subject(Subject::Stored)));
    assert_eq!(view.cluster.keys.key.as_deref(), Some(&b"/a"[..]));
}

fn written(key: &[u8]) -> protocol::query::Written {
    protocol::query::Written { key: key.to_vec(), revision: Some(7) }
}

#[test]
fn keys_opens_on_the_version_that_the_command_wrote() {
    let write = ViewAction::Keys(KeysAction::List(KeyListAction::Written(written(b"/a"))));
    let view = Rc::new(View::new("~/a.yaml", "")).reduce(write).reduce(ViewAction::Show(ViewKind::Keys));
    assert_eq!(view.cluster.keys.revision, Some(7));
}
