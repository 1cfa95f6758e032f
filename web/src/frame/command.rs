//! The line above a view: the command that it shows, what came of that, and the menu to choose another.

use i18n::{Msg, T, command, msg, num, say};
use protocol::ViewKind;
use protocol::explanation::command::{CommandExplanation, CommandStatus};
use protocol::explanation::{Explanation, Outcome};
use protocol::lesson::Part;
use protocol::query::{ChangesQuery, CommandQuery, EncryptionQuery, KeyQuery, PathQuery};
use yew::prelude::*;

use super::commands::Commands;
use crate::components::learn_link;
use crate::effects::query::{QueryState, use_query};
use crate::state::following::command::{Followed, Instead, Named};
use crate::state::frame::parts::Tool;
use crate::state::frame::transport;
use crate::state::learn::failure;
use crate::state::page::SteppingIntent;
use crate::state::session::Session;
use crate::state::stepper::Screen;
use crate::state::view::View;
use crate::state::views::overview::following::title;
use crate::store::Handle;
use crate::ui::{Icon, PageProps, Ui, icon};

/// Renders the line as items of the view's header, or nothing if the view shows no command.
pub fn line(ui: &Ui, session: &Handle<Session>, view: &Handle<View>) -> Html {
    html! { <Line ui={ui.clone()} session={session.clone()} view={view.clone()} /> }
}

/// How a command stands: a class, an icon and a name.
#[derive(Clone, Copy, PartialEq)]
pub struct Status(&'static str, Icon, Msg);

impl Status {
    const PAUSED: Status = Status("paused", Icon::CirclePause, msg::OVERVIEW_PAUSED);

    pub fn of(mark: CommandStatus) -> Status {
        let (class, icon) = match mark {
            CommandStatus::Running => ("running", Icon::CirclePlay),
            CommandStatus::Success => ("succeeded", Icon::CircleCheck),
            CommandStatus::Failure => ("failed", Icon::CircleX),
            CommandStatus::Negative | CommandStatus::Interrupted => ("uncertain", Icon::TriangleAlert),
            CommandStatus::Unknown => ("uncertain", Icon::CircleQuestionMark),
            CommandStatus::NotModelled => ("not-modelled", Icon::Signpost),
        };
        Status(class, icon, command::mark(mark).1)
    }

    pub fn sign(self, t: T) -> Html {
        html! {
            <span class={classes!("sign", self.0)} role="img" aria-label={t.s(self.2)} title={t.s(self.2)}>
                { icon(self.1) }
            </span>
        }
    }
}

#[component(Line)]
fn line_of_view(props @ PageProps { ui, session, view }: &PageProps) -> Html {
    let (t, kind, request) = (ui.t, view.view_kind, &session.path.request);
    let selection = || ChangesQuery { selection: view.cluster.changes.selection.clone() };
    let changes = use_query((kind == ViewKind::Changes).then(selection)).found();
    let named = Named::of(session, view, changes.as_deref());
    let run = match &named {
        Some(Named::Command(run)) => Some(*run),
        Some(Named::Line(line)) => line.run,
        _ => None,
    };
    let other =
        use_query(run.filter(|run| Some(*run) != session.run()).map(|run| CommandQuery { run, rows: 0 }));
    let explanation = other.found().or(session.command.clone()).filter(|command| Some(command.run) == run);
    // In the past, a request without a path may simply not have begun.
    let lost = session
        .following
        .trace
        .filter(|_| named.is_some() && session.trace().is_none() && !session.is_rewound());
    let lost = use_query(lost.map(|trace| PathQuery { trace: Some(trace) }));
    let is_evicted = matches!(lost, QueryState::NotFound(_));
    let instead = use_instead(props, named.is_some());
    let Some(named) = named else { return Html::default() };

    let is_followed = named == Named::Request || run.is_some() && run == session.run();
    let (mark, name, text) = match (&named, &explanation) {
        (Named::Everything, _) => (None, None, t.s(msg::COMMAND_EVERYTHING).into()),
        (Named::Line(line), e) => (
            e.as_ref().map(|e| e.mark),
            Some(line.text.clone()),
            say!(t, msg::COMMAND_RUNS, n = num(line.count)),
        ),
        (_, Some(e)) => (Some(e.mark), Some(e.line.clone()), headline(t, e)),
        _ if is_followed && is_evicted => (None, None, t.s(msg::OUTCOME_EVICTED).into()),
        _ if is_followed && !session.path.steps.passed.is_empty() => {
            let e = &session.path.explanation;
            (Some(mark_of(e)), Some(request.sender.clone()), i18n::outcome::sentence(t, e))
        }
        _ => (None, None, String::new()),
    };
    let (status, text) = match mark {
        Some(CommandStatus::Running) if session.notices.unresponsive.is_some() => {
            (Some(Status::of(CommandStatus::Unknown)), t.s(msg::NOTICE_UNRESPONSIVE).into())
        }
        Some(CommandStatus::Running) if session.paused() => (Some(Status::PAUSED), text),
        mark => (mark.map(Status::of), text),
    };
    let is_overview = kind == ViewKind::Overview;
    let answer = failure::answer(&session.path.explanation, ui.guidance)
        .filter(|_| is_overview && mark != Some(CommandStatus::Success));
    let is_stepping = || !matches!(view.stepper.cursor(&session.path).screen, Screen::Client | Screen::Start);
    let skip = transport::next_object(session).filter(|_| is_overview && is_stepping());
    let skip = skip.map(|_| ui.on(SteppingIntent::NextObject));
    html! {
        <>
            <div
                class={classes!("outcome-line", status.map(|status| status.0))}
                data-request={(is_overview && request.trace != 0).then(|| title(request))}
            >
                <p
                    data-cell="outcome"
                    data-part={Part::Outcome.name()}
                    title={text.clone()}
                    aria-live="polite"
                >
                    { status.map(|status| status.sign(t)) }
                    if let Some(name) = name { <code lang="en" title={name.clone()}>{ name }</code>{ " " } }
                    <span class="said">{ text }</span>
                </p>
                if let Some(text) = instead { <span class="instead" data-cell="instead">{ text }</span> }
                if let Some(answer) = answer {
                    { learn_link::to_answer(ui, answer, t.s(msg::LEARN_ABOUT_ERROR).into()) }
                }
                if let Some(onclick) = skip {
                    <button class="button small" data-do="next-object" {onclick}>
                        { t.s(msg::COMMAND_NEXT_OBJECT) }
                    </button>
                }
            </div>
            if ui.parts.offers(Tool::Commands) {
                <Commands ui={ui.clone()} {run} trace={if is_followed { request.trace } else { 0 }} />
            }
        </>
    }
}

/// Says what the view draws, if that is not the data of its command.
#[hook]
fn use_instead(props: &PageProps, has_line: bool) -> Option<String> {
    let PageProps { ui, session, view } = props;
    let (t, selected, kind) = (ui.t, &view.cluster, has_line.then_some(view.view_kind));
    let around = match kind {
        Some(ViewKind::Keys | ViewKind::Bytes) => Some(selected.keys.revision),
        Some(ViewKind::Encryption) => Some(None),
        _ => None,
    };
    let written = Followed::of(session, view).written.zip(around);
    let history =
        use_query(written.map(|(written, around)| KeyQuery { key: written.key, around, with_fields: false }));
    let draft = || EncryptionQuery { draft: selected.encryption.draft.as_deref().map(String::from) };
    let encryption = use_query((kind == Some(ViewKind::Encryption)).then(draft)).found();
    Some(match Instead::of(session, view, history.found().as_deref(), encryption.as_deref())? {
        Instead::Key => t.s(msg::COMMAND_INSTEAD_KEY).into(),
        Instead::Revision(n) => say!(t, msg::COMMAND_INSTEAD_REVISION, n),
        Instead::Resource => t.s(msg::COMMAND_INSTEAD_RESOURCE).into(),
        Instead::Write => t.s(msg::COMMAND_INSTEAD_WRITE).into(),
    })
}

fn headline(t: T, e: &CommandExplanation) -> String {
    // A line shows its last failure, although it may have gone on.
    let later = (e.mark == CommandStatus::Failure && e.later > 0)
        .then(|| say!(t, msg::COMMAND_LATER, n = num(e.later)));
    t.join(&[&command::headline(t, e), &later.unwrap_or_default()])
}

/// Returns how a request has ended, in the terms of a command.
fn mark_of(e: &Explanation) -> CommandStatus {
    match &e.outcome {
        Outcome::InProgress => CommandStatus::Running,
        Outcome::Unknown { .. }
        | Outcome::PartlyLost { .. }
        | Outcome::Untraceable { .. }
        | Outcome::StoredDespiteFailure { .. } => CommandStatus::Unknown,
        Outcome::Discarded { .. } => CommandStatus::Failure,
        outcome if outcome.is_failure() => CommandStatus::Failure,
        _ => CommandStatus::Success,
    }
}
