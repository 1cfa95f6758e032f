//! The sentences of the lesson panel that are not in a lesson file: selections, misses and controls.

use crate::{T, changes};
use protocol::lesson::{Miss, Selected, Selection};
use protocol::query::storage::PageRef;
use protocol::{Fault, Input};
use trace::Stage;

/// Names a selection, as in "revision 265 of /a".
pub fn selected(t: T, Selected { selection, write }: &Selected) -> String {
    let named =
        |name: &dyn ToString| t.say(&format!("lesson.item.{}", selection.kind().name()), &[("name", name)]);
    match (selection, write) {
        (_, Some((write, _))) => format!("{} ({})", changes::label(t, write), changes::brief(t, write)),
        (Selection::Write(_), None) => t.s("lesson.item.write").into(),
        (Selection::Phase(phase), _) => named(&t.f(&format!("phase.{}", phase.id()), &[])),
        (Selection::Metric(name), _) => named(&t.get(&format!("metric.{name}")).unwrap_or(name)),
        (Selection::Key(name) | Selection::Field(name) | Selection::Member(name), _) => named(name),
        (Selection::Revision { key, revision }, _) => {
            t.say("lesson.item.revision", &[("name", revision), ("key", key)])
        }
        (Selection::Bytes { from, to }, _) if from == to => named(&format!("{from:04x}")),
        (Selection::Bytes { from, to }, _) => named(&format!("{from:04x}–{to:04x}")),
        (Selection::Page(PageRef::Id(id)), _) => named(id),
        (Selection::Page(PageRef::Row { key, .. }), _) => named(&String::from_utf8_lossy(key)),
    }
}

/// Says why a try did not meet an action.
pub fn miss(t: T, miss: &Miss) -> String {
    match miss {
        Miss::Selected(item) => t.say("lesson.miss.selected", &[("item", &selected(t, item))]),
        Miss::OtherCommand(_) => t.s("lesson.miss.other").into(),
        Miss::TooEarly => t.s("lesson.miss.early").into(),
        Miss::Failed => t.s("lesson.miss.failed").into(),
        Miss::Succeeded => t.s("lesson.miss.succeeded").into(),
        Miss::NoEffect => t.s("lesson.miss.effect").into(),
        Miss::Deleted => t.s("lesson.miss.deleted").into(),
    }
}

/// A control of the page.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Control {
    /// The way to it, such as `Raft` and `m1`.
    pub place: Vec<String>,
    /// The text on it; empty for a command or a file, which need none.
    pub label: String,
    /// What is entered there; may be empty.
    pub code: String,
}

impl Control {
    /// Returns the place and the label, as in `Raft › m1 › Isolate`.
    pub fn path(&self) -> String {
        let parts = self.place.iter().chain([&self.label]).filter(|part| !part.is_empty());
        parts.map(String::as_str).collect::<Vec<_>>().join(" › ")
    }
}

/// Returns the controls that send these inputs. Cutting or restoring several links of one member is one.
pub fn controls(t: T, inputs: &[Input]) -> Vec<Control> {
    let links = |input: &Input| match input {
        Input::Fault(Fault::Cut { from, both: true, .. }) => Some((from.clone(), "fault.isolate")),
        Input::Fault(Fault::Heal { from, both: true, .. }) => Some((from.clone(), "fault.reconnect")),
        _ => None,
    };
    let control = |group: &[Input]| match links(&group[0]).filter(|_| group.len() > 1) {
        Some((member, key)) => Some(at([t.s("view.raft"), &member], t.s(key))),
        None => control(t, &group[0]),
    };
    inputs.chunk_by(|a, b| links(a).is_some() && links(a) == links(b)).filter_map(control).collect()
}

fn at<const N: usize>(place: [&str; N], label: &str) -> Control {
    Control { place: place.map(str::to_owned).into(), label: label.to_owned(), code: String::new() }
}

/// Returns the control that sends an input, if a lesson can name it.
pub fn control(t: T, input: &Input) -> Option<Control> {
    let with_code = |control, code: &str| Control { code: code.trim_end().to_owned(), ..control };
    let terminal = |term: &u32| t.say("terminal.name", &[("n", term)]);
    let server = |index: &Option<usize>| {
        index.map(|i| format!("{} {}", t.s("servers.one"), i + 1)).unwrap_or_default()
    };
    let guarantees = |label: &str| at([t.s("view.raft"), t.s("raft.tab.guarantees")], label);
    let cache =
        |process: &Option<String>, key| at([t.s("view.cache"), process.as_deref().unwrap_or("")], t.s(key));
    Some(match input {
        Input::TermLine { term: 1, line } => with_code(Control::default(), line),
        Input::TermLine { term, line } => with_code(at([&terminal(term)], ""), line),
        Input::TermInterrupt { term } => at([&terminal(term)], "Ctrl-C"),
        Input::WriteFile { path, data } => {
            with_code(at([path], t.s("editor.save")), &String::from_utf8_lossy(data))
        }
        Input::Encryption { config, server: index } => {
            let label = t.s(if config.is_some() { "lesson.control.encryption" } else { "encryption.off" });
            with_code(at([t.s("view.encryption"), &server(index)], label), config.as_deref().unwrap_or(""))
        }
        Input::Fault(fault) => return self::fault(t, fault),
        Input::Safeguard { safeguard, enabled } => {
            let name = t.f(&format!("safeguard.{}", safeguard.name()), &[]);
            guarantees(&format!("{name}: {}", t.s(if *enabled { "safeguard.on" } else { "safeguard.off" })))
        }
        Input::Workload(action) => guarantees(&t.f(&format!("workload.{}", action.name()), &[])),
        Input::Hold { stage: Stage::Reflector, process, .. } => cache(process, "cache.hold.server"),
        Input::Release { stage: Stage::Reflector, process, .. } => cache(process, "hold.release"),
        Input::Hold { stage, .. } => at([], &t.say("hold.hold", &[("stage", &stage.name())])),
        Input::Release { stage, .. } => at([stage.name()], t.s("hold.release")),
        _ => return None,
    })
}

fn fault(t: T, fault: &Fault) -> Option<Control> {
    let process = |name: &str, key| {
        let is_member = name.strip_prefix('m').is_some_and(|number| number.parse::<u8>().is_ok());
        let place = match name {
            _ if is_member => "view.raft",
            _ if name.starts_with("kube-apiserver") => "servers.one",
            _ => "view.changes",
        };
        at([t.s(place), name], t.s(key))
    };
    let link = |from, to, key| at([t.s("view.raft"), &format!("{from} → {to}")], t.s(key));
    Some(match fault {
        Fault::Crash { process: name } => process(name, "fault.crash"),
        Fault::Restart { process: name } => process(name, "fault.restart"),
        Fault::Pause { process: name } => process(name, "fault.pause"),
        Fault::Resume { process: name } => process(name, "fault.resume"),
        Fault::Lead { process: name } => process(name, "fault.lead"),
        Fault::Cut { from, to, .. } => link(from, to, "fault.cut"),
        Fault::Heal { from, to, .. } => link(from, to, "fault.heal"),
        Fault::StopHost { host } => at([t.s("cluster.title"), host], t.s("host.stop")),
        Fault::StartHost { host } => at([t.s("cluster.title"), host], t.s("host.start")),
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Lang;

    #[test]
    fn cutting_all_links_of_a_member_is_isolate() {
        let cut = |to: &str| Input::Fault(Fault::Cut { from: "m1".into(), to: to.into(), both: true });
        let paths =
            |inputs: &[Input]| controls(T(Lang::En), inputs).iter().map(Control::path).collect::<Vec<_>>();
        assert_eq!(paths(&[cut("m2"), cut("m3")]), ["Raft › m1 › Isolate"]);
        assert_eq!(paths(&[cut("m2")]), ["Raft › m1 → m2 › Cut"]);
    }

    #[test]
    fn a_wrong_selection_is_named() {
        let say = |selection| miss(T(Lang::En), &Miss::Selected(Selected { selection, write: None }));
        let revision = Selection::Revision { key: "/a".into(), revision: 3 };
        assert_eq!(say(revision), "Not that one. You selected revision 3 of /a.");
        assert_eq!(
            say(Selection::Phase(trace::Phase::ReadIndex)),
            "Not that one. You selected the ReadIndex phase."
        );
    }
}
