//! Reads the initial state from the URL and writes the current state back to it, as in `?embed=raft&lang=ko&theme=dark`
//! or `#view=keys&key=%2Fregistry…`. Invalid values are ignored.

use std::rc::Rc;

use protocol::ViewKind;
use protocol::lesson::BytesTab;
use trace::Stage;

use crate::actions::open;
use crate::host;
use crate::state::learn::{Launch, LearnPage};
use crate::state::session::{Owner, Session};
use crate::state::stepper::{Position, StepperAction};
use crate::state::teach::TeachTab;
use crate::state::view::{DocumentAction, Panel, Subject, View, ViewAction};
use crate::state::views::sizing::Form;
use i18n::key_text;

/// Returns the view that the URL names.
pub fn named() -> Option<ViewKind> {
    host::param("view").and_then(|name| ViewKind::from_id(&name))
}

/// Returns the page of Learn that the URL names. The lessons used to be in a panel.
pub fn learn_page() -> Option<LearnPage> {
    let panel = (host::param("panel").as_deref() == Some("lesson")).then_some(LearnPage::Index);
    host::param("learn").map(|value| LearnPage::from_param(&value)).or(panel)
}

/// Returns the answer that the URL names, or else what was clicked on the first screen (`web/js/first-screen.ts`).
fn launch() -> Option<Launch> {
    // A URL that the page wrote also names a view.
    let linked =
        host::param("answer").map(|answer| Launch::Scenario { answer, keep_running: named().is_some() });
    linked
        .or_else(|| Launch::from_first_screen(&gloo::utils::document_element().get_attribute("data-start")?))
}

/// Applies the URL to the initial state.
pub fn read(view: View) -> View {
    let mut v = view;
    if let Some(view_kind) =
        host::param("view").or(host::param("embed")).and_then(|name| ViewKind::from_id(&name))
    {
        v.view_kind = view_kind;
    }
    // The configuration used to have a panel of its own.
    if host::param("panel").as_deref() == Some("configuration") {
        v.view_kind = ViewKind::Encryption;
    }
    v.frame.follow_view(v.view_kind);
    let step = host::param("step").and_then(|n| n.parse::<usize>().ok()?.checked_sub(1));
    v.lesson_step = host::param("lesson").zip(step);
    // A file that is already open keeps its unsaved text.
    if let Some(path) =
        host::param("open").map(|name| format!("~/{name}")).filter(|path| *path != v.editor.doc.path)
    {
        match open::sample(&path) {
            Some(text) => {
                v = (*Rc::new(v).reduce(ViewAction::Editor(DocumentAction::Open(path, text.into(), None))))
                    .clone()
            }
            None => v.editor.opening = Some(path),
        }
    }
    if let Some(key) = host::param("key").filter(|k| !k.is_empty()) {
        v.keys.list.reveal(key.as_bytes());
        v.keys.key = Some(key.as_bytes().into());
    }
    v.keys.at = host::param("at").and_then(|n| n.parse().ok()).filter(|n| *n > 0);
    v.keys.revision = host::param("rev").and_then(|n| n.parse().ok()).filter(|n| *n > 0).or(v.keys.at);
    if let Some(cache) = host::param("cache").filter(|c| !c.is_empty()) {
        v.cache.resource = cache;
    }
    if v.view_kind == ViewKind::Sizing {
        v.sizing.form = Form::from_params(host::param);
    }
    v.presentation_mut().table = host::param("table").is_some();
    v.bytes.tab = host::param("hex").map(|_| BytesTab::Hex);
    let subject = host::param("source");
    v.bytes.subject =
        Subject::ALL.into_iter().find(|s| subject.as_deref() == Some(s.name())).unwrap_or(v.bytes.subject);
    let panel = host::param("panel");
    v.panel =
        Panel::NAMES.into_iter().find(|(name, _)| panel.as_deref() == Some(name)).map(|(_, panel)| panel);
    let teach = host::param("teach");
    v.teach = TeachTab::ALL.into_iter().find(|tab| teach.as_deref() == Some(tab.id()) && !host::embedded());
    v.learn = learn_page().filter(|_| v.teach.is_none());
    v.launch = launch();
    v.glossary_term = host::param("word");
    if let Some(stage) = host::param("stage").and_then(|id| Stage::from_id(&id)) {
        v.stepper.apply(StepperAction::Go(None, Position::Stage(stage)));
    }
    v
}

/// Returns the URL's parameters for the current state.
pub fn write(v: &View, s: &Session) -> Vec<(&'static str, String)> {
    let mut out = vec![("view", v.view_kind.id().to_string())];
    // Nothing of an open file appears in the URL.
    let stored = matches!(v.view_kind, ViewKind::Keys | ViewKind::Bytes) && v.snapshot.file().is_none();
    // A key that is not text cannot appear in a URL.
    if let Some(key) = v.keys.key.as_ref().filter(|key| stored && key_text(key).as_bytes() == &***key) {
        out.push(("key", key_text(key)));
    }
    let past = s.is_rewound().then_some(s.progress.revision as i64);
    if let Some(at) = v.keys.at.or(past).filter(|_| stored) {
        out.push(("at", at.to_string()));
    }
    if let Some(revision) = v.keys.revision.filter(|r| stored && v.keys.at != Some(*r)) {
        out.push(("rev", revision.to_string()));
    }
    if v.view_kind == ViewKind::Cache {
        out.push(("cache", v.cache.resource.clone()));
    }
    if v.view_kind == ViewKind::Sizing {
        out.extend(v.sizing.form.params());
    }
    if v.presentation().table {
        out.push(("table", String::new()));
    }
    if v.view_kind == ViewKind::Bytes && v.bytes.subject != Subject::default() {
        out.push(("source", v.bytes.subject.name().to_string()));
    }
    if v.view_kind == ViewKind::Bytes && v.bytes.is_hex() {
        out.push(("hex", String::new()));
    }
    let stage = match v.stepper.position(&s.path) {
        Position::Stage(stage) => Some(stage),
        Position::Span(span) => s.path.span(span).map(|span| span.stage),
        Position::Latest | Position::Move(..) | Position::Phase(_) => None,
    };
    if let Some(stage) = stage.filter(|_| v.view_kind == ViewKind::Overview) {
        out.push(("stage", stage.id().to_owned()));
    }
    if let Some((name, panel)) = Panel::NAMES.into_iter().find(|(_, panel)| v.panel == Some(*panel)) {
        out.push(("panel", name.to_string()));
        out.extend(v.glossary_term.clone().filter(|_| panel == Panel::Glossary).map(|word| ("word", word)));
    }
    out.extend(v.teach.map(|tab| ("teach", tab.id().to_owned())));
    out.extend(v.learn.as_ref().map(|page| ("learn", page.param().to_owned())));
    // Whoever opens the URL of Learn, a replay or a preview must not start the lesson or scenario behind it.
    if !v.shows_view() || s.owner == Owner::Preview || v.replay(s.cluster_number).is_some() {
        return out;
    }
    let running = s.scenario.as_ref().map(|scenario| &scenario.answer);
    let waiting = if let Some(Launch::Scenario { answer, .. }) = &v.launch { Some(answer) } else { None };
    out.extend(waiting.or(running).map(|answer| ("answer", answer.clone())));
    out.extend(v.lesson_step.as_ref().map(|(_, index)| ("step", (index + 1).to_string())));
    match &s.lesson {
        Some(lesson) => out.push(("lesson", lesson.about.id.clone())),
        // The first sample is open by default.
        None => {
            let name =
                open::samples().skip(1).map(|(name, _)| name).find(|n| v.editor.doc.path == format!("~/{n}"));
            out.extend(name.map(|name| ("open", name.to_string())));
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::views::bytes::BytesSource;
    use crate::state::views::keys::KeySelection;

    #[test]
    fn the_url_names_what_is_open() {
        let at_7 = KeySelection { at: Some(7), ..KeySelection::default() };
        let with = |keys| View { view_kind: ViewKind::Keys, keys, ..View::new("~/a.yaml", "") };
        let view = with(at_7.clone());
        let keyed = with(KeySelection { key: Some(b"/registry/pods/a".as_slice().into()), ..at_7.clone() });
        assert_eq!(
            write(&view, &Session::default()),
            [("view", "keys".to_string()), ("at", "7".to_string())]
        );
        assert_eq!(write(&keyed, &Session::default())[1], ("key", "/registry/pods/a".to_string()));
        let older = with(KeySelection { revision: Some(5), ..at_7.clone() });
        assert_eq!(
            write(&older, &Session::default())[2],
            ("rev", "5".to_string()),
            "one value's revision beside that of all"
        );
        let odd = with(KeySelection { key: Some([0xff].as_slice().into()), ..at_7 });
        assert_eq!(write(&odd, &Session::default()).len(), 2, "bytes that are not text are left out");
        let opened = View {
            view_kind: ViewKind::Bytes,
            bytes: BytesSource { subject: Subject::Request, ..BytesSource::default() },
            panel: Some(Panel::Files),
            ..View::new("~/web.yaml", "")
        };
        let expected = [("view", "bytes"), ("source", "request"), ("panel", "files"), ("open", "web.yaml")];
        assert_eq!(
            write(&opened, &Session::default()),
            expected.map(|(name, value)| (name, value.to_string()))
        );
    }
}
