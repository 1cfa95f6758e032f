use super::*;

#[test]
fn what_was_typed_is_there_again() {
    let act = |v: View, action| (*Rc::new(v).reduce(action)).clone();
    let open =
        |v, path: &str| act(v, ViewAction::Editor(DocumentAction::Open(path.into(), "saved".into(), None)));
    let typed = act(View::new("~/a.yaml", "saved"), ViewAction::Editor(DocumentAction::Text("typed".into())));
    let back = open(open(typed, "~/b.yaml"), "~/a.yaml");
    assert_eq!((&*back.editor.doc.text, back.editor.doc.edited), ("typed", true));
    let written = act(back, ViewAction::Editor(DocumentAction::Written));
    assert_eq!(&*open(open(written, "~/b.yaml"), "~/a.yaml").editor.doc.text, "saved");
    // Beside a command's text it stays what it is, and no older one comes back.
    let typed = act(View::new("~/a.yaml", "saved"), ViewAction::Editor(DocumentAction::Text("typed".into())));
    let waits = act(
        typed,
        ViewAction::Editor(DocumentAction::Open("/tmp/edit.yaml".into(), "a: 1".into(), Some((1, 1)))),
    );
    let more = act(
        act(waits, ViewAction::Editor(DocumentAction::EffectDone)),
        ViewAction::Editor(DocumentAction::Text("typed more".into())),
    );
    let saved = open(act(more, ViewAction::Editor(DocumentAction::Written)), "~/b.yaml");
    assert_eq!(&*open(saved, "~/a.yaml").editor.doc.text, "saved");
    // What a command writes is taken over, but never instead of what was typed.
    let changed = |v| act(v, ViewAction::Editor(DocumentAction::Changed("~/a.yaml".into(), "by cat".into())));
    assert_eq!(&*changed(View::new("~/a.yaml", "saved")).editor.doc.text, "by cat");
    let typed = act(View::new("~/a.yaml", "saved"), ViewAction::Editor(DocumentAction::Text("typed".into())));
    assert_eq!(&*changed(typed).editor.doc.text, "typed");
    // A lesson's file of the same name is the lesson's.
    let own = act(View::new("~/a.yaml", "saved"), ViewAction::Editor(DocumentAction::Text("typed".into())));
    let lesson = open(act(own, ViewAction::Editor(DocumentAction::Park)), "~/a.yaml");
    assert_eq!(&*lesson.editor.doc.text, "saved");
    assert_eq!(&*act(lesson, ViewAction::Editor(DocumentAction::Unpark)).editor.doc.text, "typed");
}

#[test]
fn a_command_that_waits_for_a_document_shows_the_editor() {
    let act = |v: View, action| (*Rc::new(v).reduce(action)).clone();
    let reads = act(View::new("~/a.yaml", "mine"), ViewAction::Show(ViewKind::Keys));
    let waits = act(
        reads,
        ViewAction::Editor(DocumentAction::Open("/tmp/edit.yaml".into(), "a: 1".into(), Some((1, 1)))),
    );
    assert!(
        waits.frame.drawer_open
            && waits.frame.side_tab == Tab::Editor
            && waits.frame.drawer_tab == Tab::Editor
    );
    let done = act(waits, ViewAction::Editor(DocumentAction::EffectDone));
    assert!(done.frame.side_tab == Tab::Detail && done.frame.drawer_tab == Tab::Terminal(1));
    assert_eq!((done.editor.doc.path.as_str(), &*done.editor.doc.text), ("~/a.yaml", "mine"));
}

#[test]
fn each_command_that_waits_keeps_its_text() {
    let act = |v: View, action| (*Rc::new(v).reduce(action)).clone();
    let edit = |v, n: u32| {
        act(
            v,
            ViewAction::Editor(DocumentAction::Open(format!("/tmp/{n}"), "a: 1".into(), Some((n.into(), n)))),
        )
    };
    let first =
        act(edit(View::new("~/a.yaml", "mine"), 1), ViewAction::Editor(DocumentAction::Text("a: 2".into())));
    // A second command asks; the first one's text waits, and can be had.
    let second = edit(first, 2);
    assert_eq!(second.editor.doc.path, "/tmp/2");
    let back = act(second.clone(), ViewAction::Editor(DocumentAction::ShowQueued(1)));
    assert_eq!((back.editor.doc.path.as_str(), &*back.editor.doc.text), ("/tmp/1", "a: 2"));
    // It comes back by itself too, when the second has its response, and is not requested twice.
    let again = edit(act(second, ViewAction::Editor(DocumentAction::EffectDone)), 1);
    assert_eq!((again.editor.doc.path.as_str(), &*again.editor.doc.text), ("/tmp/1", "a: 2"));
    // A file can be looked at meanwhile; a command that was interrupted waits no more.
    let looks = act(again, ViewAction::Editor(DocumentAction::Open("~/b.yaml".into(), "b".into(), None)));
    assert_eq!((looks.editor.doc.path.as_str(), looks.editor.effects().count()), ("~/b.yaml", 1));
    let ended = act(
        act(looks.clone(), ViewAction::Editor(DocumentAction::ShowQueued(1))),
        ViewAction::Editor(DocumentAction::Idle(vec![1])),
    );
    assert_eq!((ended.editor.doc.path.as_str(), ended.editor.effects().count()), ("~/b.yaml", 0));
    assert!(
        act(looks, ViewAction::Editor(DocumentAction::Idle(vec![1, 2]))).editor.effects().next().is_none()
    );
}

#[test]
fn keys_can_follow_writes_until_a_key_is_selected() {
    let write = |key: &[u8]| ViewAction::KeyList(KeyListAction::Written(key.to_vec()));
    let start = Rc::new(View { view_kind: ViewKind::Keys, ..View::new("~/a.yaml", "") });
    let view =
        start.reduce(ViewAction::Keys(KeysAction::FollowWrites)).reduce(write(b"/a")).reduce(write(b"/b"));
    assert_eq!(view.keys.key.as_deref(), Some(&b"/b"[..]));
    let view = view.reduce(ViewAction::Keys(KeysAction::Select(Some(b"/a"[..].into())))).reduce(write(b"/c"));
    assert_eq!(view.keys.key.as_deref(), Some(&b"/a"[..]));
}
