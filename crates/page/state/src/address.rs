//! The parameters that the page writes to its URL. `web` reads them when it starts.

use i18n::key_text;
use protocol::ViewKind;
use protocol::samples::SAMPLES;
use protocol::worker::Sharing;

use crate::learn::Launch;
use crate::session::Session;
use crate::stepper::StepperPosition;
use crate::view::{Panel, View};
use crate::views::bytes::Subject;

/// Returns the URL's parameters for the current state.
pub fn write(v: &View, s: &Session) -> Vec<(&'static str, String)> {
    let mut out = vec![("view", v.view_kind.id().to_string())];
    // Of an opened file, the URL has only the view, for Back. Nothing of a cluster with real data appears in it either.
    out.extend(v.cluster.snapshot.as_ref().map(|file| ("file", file.view_kind.id().to_string())));
    let is_private = s.kind.properties().sharing == Sharing::Never;
    let stored = matches!(v.view_kind, ViewKind::Keys | ViewKind::Bytes) && !is_private;
    // A key that is not text cannot appear in a URL.
    if let Some(key) = v.cluster.keys.key.as_ref().filter(|key| stored && key_text(key).as_bytes() == &***key)
    {
        out.push(("key", key_text(key)));
    }
    let past = s.is_rewound().then_some(s.progress.revision as i64);
    if let Some(at) = v.cluster.keys.at.or(past).filter(|_| stored) {
        out.push(("at", at.to_string()));
    }
    if let Some(revision) = v.cluster.keys.revision.filter(|r| stored && v.cluster.keys.at != Some(*r)) {
        out.push(("rev", revision.to_string()));
    }
    if v.view_kind == ViewKind::Cache && !is_private {
        out.push(("cache", v.cluster.cache.resource.clone()));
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
        StepperPosition::Stage(stage) => Some(stage),
        StepperPosition::Span(span) => s.path.span(span).map(|span| span.stage),
        StepperPosition::Latest
        | StepperPosition::Opening
        | StepperPosition::Move(..)
        | StepperPosition::Phase(_) => None,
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
    out.extend(
        s.slides.place().filter(|_| v.frame.presenting).map(|index| ("slide", (index + 1).to_string())),
    );
    // Whoever opens the URL of Learn, a replay or a preview must not start the lesson or scenario behind it.
    if !v.shows_view() || s.kind.is_for_teacher() {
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
                SAMPLES.iter().skip(1).map(|(name, _)| name).find(|n| v.editor.doc.path == format!("~/{n}"));
            out.extend(name.map(|name| ("open", name.to_string())));
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::view::ClusterView;
    use crate::views::bytes::BytesSource;
    use crate::views::keys::KeySelection;

    #[test]
    fn the_url_names_what_is_open() {
        let at_7 = KeySelection { at: Some(7), ..KeySelection::default() };
        let with = |keys| View {
            view_kind: ViewKind::Keys,
            cluster: ClusterView { keys, ..ClusterView::default() },
            ..View::new("~/a.yaml", "")
        };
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
