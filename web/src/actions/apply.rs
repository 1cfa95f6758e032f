//! Apply: save the text and type `kubectl apply -f` (for a script, `source`) into a terminal; and, for who wants to follow, stop at
//! every stage of the write it causes.

use protocol::Run;

use super::{ask, edit};
use crate::components::terminals;
use crate::host;
use crate::state::session::{Session, SessionAction};
use crate::state::view::Doc;
use crate::ui::Ui;
use crate::views::overview::pipeline::named;

fn command(doc: &Doc) -> String {
    let name = doc.path.strip_prefix("~/").unwrap_or(&doc.path);
    format!("{} {}", if doc.is_script() { "source" } else { "kubectl apply -f" }, quoted(name))
}

/// Applies, and nothing else; a paused world runs until it is done.
pub fn apply(ui: &Ui, doc: &Doc, paused: bool) {
    edit::write(ui, doc);
    ask::run_in(terminals::free(ui), &command(doc), paused);
}

/// `runs`: time runs now. It goes on when nothing is requested the object, as with a text that is no YAML.
pub fn apply_and_follow(ui: &Ui, doc: &Doc, runs: bool) {
    edit::write(ui, doc);
    let (term, line) = (terminals::free(ui), format!("{}\n", command(doc)));
    let ui = ui.clone();
    // A command that runs there already is not the one to follow.
    terminals::at_prompt(term, move |screen| {
        edit::follow(&ui, term);
        ui.session.dispatch(SessionAction::Await(runs.then_some(term)));
        screen.type_text(&line);
        host::run(Run::StepStage);
    });
}

/// Whether the command that was to be followed came to nothing; `None` as long as that is not known, or nothing is awaited.
pub fn fruitless(s: &Session) -> Option<bool> {
    let id = s.awaits.filter(|_| s.paused())?;
    let busy = s.busy(id);
    let known = s.now.trace.is_none() || s.now.trace == Some(s.path.request.trace);
    // Before it reads a manifest kubectl asks what there is; that is about no object.
    let object = s.now.trace.is_some() && !named(&s.path.request.target).starts_with('/');
    known.then_some(!busy && !object)
}

/// Follows a command that was typed while time stood still, from its first stage on.
pub fn follow_command(ui: &Ui, term: u32) {
    edit::follow(ui, term);
    host::run(Run::StepStage);
}

/// A file name as one word of the shell.
pub fn quoted(name: &str) -> String {
    if !name.is_empty() && name.chars().all(|c| c.is_ascii_alphanumeric() || "._-/~".contains(c)) {
        name.to_string()
    } else {
        format!("'{}'", name.replace('\'', "'\\''"))
    }
}

#[cfg(test)]
mod tests {
    use super::quoted;

    #[test]
    fn names_become_one_word() {
        assert_eq!(quoted("dnsutils.yaml"), "dnsutils.yaml");
        assert_eq!(quoted("my file.yaml"), "'my file.yaml'");
        assert_eq!(quoted("it's"), "'it'\\''s'");
    }
}
