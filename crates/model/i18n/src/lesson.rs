//! The sentences of the lesson panel that are not in a lesson file: selections, misses and controls.

use crate::{T, changes, msg, say, terms};
use protocol::lesson::{LessonAction, Miss, Selected, Selection};
use protocol::query::storage::PageRef;
use protocol::{Fault, Input};
use trace::Stage;

/// Names a selection, as in "revision 265 of /a".
pub fn selected(t: T, Selected { selection, write, .. }: &Selected) -> String {
    match (selection, write) {
        (_, Some((write, _))) => format!("{} ({})", changes::label(t, write), changes::brief(t, write)),
        (Selection::Write(_), None) => t.s(msg::LESSON_ITEM_WRITE).into(),
        (Selection::Phase(phase), _) => say!(t, msg::LESSON_ITEM_PHASE, name = t.s(terms::phase(*phase))),
        (Selection::Metric(name), _) => {
            say!(t, msg::LESSON_ITEM_METRIC, name = crate::metrics::title(t, name))
        }
        (Selection::Key(name), _) => say!(t, msg::LESSON_ITEM_KEY, name),
        (Selection::Field(name), _) => say!(t, msg::LESSON_ITEM_FIELD, name),
        (Selection::Member(name), _) => say!(t, msg::LESSON_ITEM_MEMBER, name),
        (Selection::Revision { key, revision }, _) => {
            say!(t, msg::LESSON_ITEM_REVISION, name = revision, key)
        }
        (Selection::Bytes { from, to }, _) if from == to => {
            say!(t, msg::LESSON_ITEM_BYTES, name = format!("{from:04x}"))
        }
        (Selection::Bytes { from, to }, _) => {
            say!(t, msg::LESSON_ITEM_BYTES, name = format!("{from:04x}–{to:04x}"))
        }
        (Selection::Page(PageRef::Id(id)), _) => say!(t, msg::LESSON_ITEM_PAGE, name = id),
        (Selection::Page(PageRef::Row { key, .. }), _) => {
            say!(t, msg::LESSON_ITEM_PAGE, name = String::from_utf8_lossy(key))
        }
    }
}

/// Says what a selection is, beyond its name, if there is more to say.
fn nature(t: T, Selected { selection, version, role, .. }: &Selected) -> Option<String> {
    match (selection, version, role) {
        (Selection::Phase(phase), ..) => Some(t.s(terms::phase_purpose(*phase)).into()),
        (_, Some(0), _) => Some(t.s(msg::LESSON_ITEM_DELETION).into()),
        (_, Some(n), _) => Some(say!(t, msg::LESSON_ITEM_VERSION, n)),
        (.., Some(role)) => Some(t.s(crate::raft::role(*role)).into()),
        _ => None,
    }
}

/// Says why a try did not meet an action.
pub fn miss(t: T, miss: &Miss) -> String {
    match miss {
        Miss::Selected(item) => match nature(t, item) {
            Some(nature) => say!(t, msg::LESSON_MISS_DESCRIBED, item = selected(t, item), nature),
            None => say!(t, msg::LESSON_MISS_SELECTED, item = selected(t, item)),
        },
        Miss::Entered(value) => say!(t, msg::LESSON_MISS_ENTERED, value),
        Miss::Unavailable => t.s(msg::LESSON_UNAVAILABLE).into(),
        Miss::OtherCommand(_) => t.s(msg::LESSON_MISS_OTHER).into(),
        Miss::TooEarly => t.s(msg::LESSON_MISS_EARLY).into(),
        Miss::Failed => t.s(msg::LESSON_MISS_FAILED).into(),
        Miss::Succeeded => t.s(msg::LESSON_MISS_SUCCEEDED).into(),
        Miss::NoEffect => t.s(msg::LESSON_MISS_EFFECT).into(),
        Miss::Deleted => t.s(msg::LESSON_MISS_DELETED).into(),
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
        Input::Fault(Fault::Cut { from, both: true, .. }) => Some((from.clone(), msg::FAULT_ISOLATE)),
        Input::Fault(Fault::Heal { from, both: true, .. }) => Some((from.clone(), msg::FAULT_RECONNECT)),
        _ => None,
    };
    let control = |group: &[Input]| match links(&group[0]).filter(|_| group.len() > 1) {
        Some((member, key)) => Some(at([t.s(msg::VIEW_RAFT), &member], t.s(key))),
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
    let terminal = |term: &u32| say!(t, msg::TERMINAL_NAME, n = term);
    let server = |index: &Option<usize>| {
        index.map(|i| format!("{} {}", t.s(msg::SERVERS_ONE), i + 1)).unwrap_or_default()
    };
    let guarantees = |label: &str| at([t.s(msg::VIEW_RAFT), t.s(msg::RAFT_TAB_GUARANTEES)], label);
    let cache = |process: &Option<String>, key| {
        at([t.s(msg::VIEW_CACHE), process.as_deref().unwrap_or("")], t.s(key))
    };
    Some(match input {
        Input::TermLine { term: 1, line } => with_code(Control::default(), line),
        Input::TermLine { term, line } => with_code(at([&terminal(term)], ""), line),
        Input::TermInterrupt { term } => at([&terminal(term)], "Ctrl-C"),
        Input::WriteFile { path, data } => {
            with_code(at([path], t.s(msg::EDITOR_SAVE)), &String::from_utf8_lossy(data))
        }
        Input::Encryption { config, server: index } => {
            let label =
                t.s(if config.is_some() { msg::LESSON_CONTROL_ENCRYPTION } else { msg::ENCRYPTION_OFF });
            with_code(at([t.s(msg::VIEW_ENCRYPTION), &server(index)], label), config.as_deref().unwrap_or(""))
        }
        Input::Lesson(LessonAction::Enter { value, .. }) => with_code(at([], t.s(msg::LESSON_VALUE)), value),
        Input::Fault(fault) => return self::fault(t, fault),
        Input::Safeguard { safeguard, enabled } => {
            let name = t.s(terms::safeguard(*safeguard));
            guarantees(&format!(
                "{name}: {}",
                t.s(if *enabled { msg::SAFEGUARD_ON } else { msg::SAFEGUARD_OFF })
            ))
        }
        Input::Workload(action) => guarantees(t.s(terms::workload_action(*action))),
        Input::Hold { stage: Stage::Reflector, process, .. } => cache(process, msg::CACHE_HOLD_SERVER),
        Input::Release { stage: Stage::Reflector, process, .. } => cache(process, msg::HOLD_RELEASE),
        Input::Hold { stage, .. } => at([], &say!(t, msg::HOLD_HOLD, stage = stage.name())),
        Input::Release { stage, .. } => at([stage.name()], t.s(msg::HOLD_RELEASE)),
        _ => return None,
    })
}

fn fault(t: T, fault: &Fault) -> Option<Control> {
    let process = |name: &str, key| {
        let is_member = name.strip_prefix('m').is_some_and(|number| number.parse::<u8>().is_ok());
        let place = match name {
            _ if is_member => msg::VIEW_RAFT,
            _ if name.starts_with("kube-apiserver") => msg::SERVERS_ONE,
            _ => msg::VIEW_CHANGES,
        };
        at([t.s(place), name], t.s(key))
    };
    let link = |from: &str, to, key| at([t.s(msg::VIEW_RAFT), from, &format!("{from} → {to}")], t.s(key));
    Some(match fault {
        Fault::Crash { process: name } => process(name, msg::FAULT_CRASH),
        Fault::Stop { process: name } => process(name, msg::FAULT_STOP),
        Fault::Restart { process: name } => process(name, msg::FAULT_RESTART),
        Fault::Pause { process: name } => process(name, msg::FAULT_PAUSE),
        Fault::Resume { process: name } => process(name, msg::FAULT_RESUME),
        Fault::Lead { process: name } => process(name, msg::FAULT_LEAD),
        Fault::Cut { from, to, .. } => link(from, to, msg::FAULT_CUT),
        Fault::Heal { from, to, .. } => link(from, to, msg::FAULT_HEAL),
        Fault::StopHost { host } => at([t.s(msg::CLUSTER_TITLE), host], t.s(msg::HOST_STOP)),
        Fault::StartHost { host } => at([t.s(msg::CLUSTER_TITLE), host], t.s(msg::HOST_START)),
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
        assert_eq!(paths(&[cut("m2")]), ["Raft › m1 › m1 → m2 › Cut"]);
    }

    #[test]
    fn a_wrong_selection_is_named() {
        let say = |selected| miss(T(Lang::En), &Miss::Selected(Box::new(selected)));
        let revision = || Selected::from(Selection::Revision { key: "/a".into(), revision: 3 });
        assert_eq!(say(revision()), "Not that one. You selected revision 3 of /a.");
        assert_eq!(
            [2, 0].map(|version| say(Selected { version: Some(version), ..revision() })),
            [
                "Not that one. You selected revision 3 of /a (version 2).",
                "Not that one. You selected revision 3 of /a (its deletion).",
            ]
        );
    }
}
