use super::*;

#[test]
fn what_was_typed_is_there_again() {
    let act = |v: View, action| (*Rc::new(v).reduce(action)).clone();
    let open = |v, path: &str| act(v, ViewAction::Open(path.into(), "saved".into(), None));
    let typed = act(View::new("~/a.yaml", "saved"), ViewAction::Text("typed".into()));
    let back = open(open(typed, "~/b.yaml"), "~/a.yaml");
    assert_eq!((&*back.doc.text, back.doc.edited), ("typed", true));
    let written = act(back, ViewAction::Written);
    assert_eq!(&*open(open(written, "~/b.yaml"), "~/a.yaml").doc.text, "saved");
    // Beside a command's text it stays what it is, and no older one comes back.
    let typed = act(View::new("~/a.yaml", "saved"), ViewAction::Text("typed".into()));
    let waits = act(typed, ViewAction::Open("/tmp/edit.yaml".into(), "a: 1".into(), Some((1, 1))));
    let more = act(act(waits, ViewAction::EffectDone), ViewAction::Text("typed more".into()));
    let saved = open(act(more, ViewAction::Written), "~/b.yaml");
    assert_eq!(&*open(saved, "~/a.yaml").doc.text, "saved");
    // What a command writes is taken over, but never instead of what was typed.
    let changed = |v| act(v, ViewAction::Changed("~/a.yaml".into(), "by cat".into()));
    assert_eq!(&*changed(View::new("~/a.yaml", "saved")).doc.text, "by cat");
    let typed = act(View::new("~/a.yaml", "saved"), ViewAction::Text("typed".into()));
    assert_eq!(&*changed(typed).doc.text, "typed");
    // A lesson's file of the same name is the lesson's.
    let own = act(View::new("~/a.yaml", "saved"), ViewAction::Text("typed".into()));
    let lesson = open(act(own, ViewAction::Park), "~/a.yaml");
    assert_eq!(&*lesson.doc.text, "saved");
    assert_eq!(&*act(lesson, ViewAction::Unpark).doc.text, "typed");
}

#[test]
fn a_command_that_waits_for_a_document_shows_the_editor() {
    let act = |v: View, action| (*Rc::new(v).reduce(action)).clone();
    let reads = act(View::new("~/a.yaml", "mine"), ViewAction::Show(ViewKind::Keys));
    let waits = act(reads, ViewAction::Open("/tmp/edit.yaml".into(), "a: 1".into(), Some((1, 1))));
    assert!(
        waits.frame.drawer_open
            && waits.frame.side_tab == Tab::Editor
            && waits.frame.drawer_tab == Tab::Editor
    );
    let done = act(waits, ViewAction::EffectDone);
    assert!(done.frame.side_tab == Tab::Detail && done.frame.drawer_tab == Tab::Terminal(1));
    assert_eq!((done.doc.path.as_str(), &*done.doc.text), ("~/a.yaml", "mine"));
}

#[test]
fn each_command_that_waits_keeps_its_text() {
    let act = |v: View, action| (*Rc::new(v).reduce(action)).clone();
    let edit = |v, n: u32| act(v, ViewAction::Open(format!("/tmp/{n}"), "a: 1".into(), Some((n.into(), n))));
    let first = act(edit(View::new("~/a.yaml", "mine"), 1), ViewAction::Text("a: 2".into()));
    // A second command asks; the first one's text waits, and can be had.
    let second = edit(first, 2);
    assert_eq!(second.doc.path, "/tmp/2");
    let back = act(second.clone(), ViewAction::Asked(1));
    assert_eq!((back.doc.path.as_str(), &*back.doc.text), ("/tmp/1", "a: 2"));
    // It comes back by itself too, when the second has its response, and is not requested twice.
    let again = edit(act(second, ViewAction::EffectDone), 1);
    assert_eq!((again.doc.path.as_str(), &*again.doc.text), ("/tmp/1", "a: 2"));
    // A file can be looked at meanwhile; a command that was interrupted waits no more.
    let looks = act(again, ViewAction::Open("~/b.yaml".into(), "b".into(), None));
    assert_eq!((looks.doc.path.as_str(), looks.asked.len()), ("~/b.yaml", 1));
    let ended = act(act(looks.clone(), ViewAction::Asked(1)), ViewAction::Idle(vec![1]));
    assert_eq!((ended.doc.path.as_str(), ended.asked.len()), ("~/b.yaml", 0));
    assert!(act(looks, ViewAction::Idle(vec![1, 2])).asked.is_empty());
}
