//! The summary of a phase: its conclusion, and one figure made for it.

mod admission;
mod followed;
mod key;
pub mod merge;
mod notify;
pub mod parts;
mod read;
mod request;
mod sequence;
mod store;
mod update;
mod value;

use protocol::explanation::{Attempt, PhaseReport, Subject, Summary, Verdict};
use protocol::query::StageDetail;
use trace::Phase;
use yew::prelude::*;

use self::followed::Followed;
use super::Scene;
use super::stages::layers::layers;
use super::stages::read::watch_events;
use crate::components::placement::placement;
use crate::components::size::Size;
use crate::evidence::Item;
use crate::highlight::use_highlight;
use crate::state::highlight::Highlight;
use crate::state::ptr::Ptr;
use crate::state::stepper::Screen;
use crate::state::views::overview::token::Tokens;
use i18n::conclusion::{self, Conclusion};
use i18n::{T, msg};

/// Heights in px before scaling: of a two-line conclusion, of the page's picture above the bytes on disk, and of one
/// line of a diff.
const CONCLUSION: f64 = 66.0;
const PAGE: f64 = 64.0;
const DIFF_LINE: f64 = 20.0;
const MIN_DIFF_ROWS: usize = 7;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub scene: Scene,
    /// The payloads of the backend commit.
    pub detail: Option<Ptr<StageDetail>>,
    pub size: Size,
    pub vertical: bool,
    pub scale: f64,
}

#[component(SummaryView)]
pub fn summary_view(props: &Props) -> Html {
    let (scene, highlight) = (&props.scene, use_highlight());
    let (t, e, cursor) = (scene.ui.t, &scene.path.explanation, scene.cursor());
    let (conclusion, picture) = match (cursor.screen, &e.disk) {
        (Screen::Phase(phase), _) if let Some(report) = e.phase(phase) => {
            (conclusion::phase(t, e, report), picture(props, &highlight, report))
        }
        (Screen::Disk, Some(disk)) => {
            let detail = props.detail.as_ref().filter(|detail| Some(detail.span.span) == cursor.span);
            let size = Size {
                height: props.size.height - ((CONCLUSION + PAGE) * props.scale.max(1.0)) as i32,
                ..props.size
            };
            let picture = html! {
                <>
                    { placement(&scene.ui, &scene.cluster, Some(&disk.member), &disk.row) }
                    <div class="panes">
                        { detail.map(|detail| layers(&scene.ui, &highlight, detail, size)) }
                    </div>
                </>
            };
            (conclusion::disk(t, disk), picture)
        }
        _ => (Conclusion { lead: t.s(msg::CONCLUSION_DONE).into(), rest: String::new() }, Html::default()),
    };
    let phase = if let Screen::Phase(phase) = cursor.screen { Some(phase) } else { None };
    body(t, phase, conclusion, picture)
}

/// Renders a conclusion above its figure.
pub fn body(t: T, phase: Option<Phase>, conclusion: Conclusion, figure: Html) -> Html {
    html! {
        <div class="summary-body scroll" tabindex="0" role="group" aria-label={t.s(msg::PANEL_SUMMARY)}>
            <div class="summary-content">
                <p
                    class="conclusion"
                    aria-live="polite"
                    data-cell="conclusion"
                    data-part={phase.map(|phase| Item::Phase(phase).name())}
                >
                    <b>{ conclusion.lead }</b>
                    { " " }
                    <span>{ conclusion.rest }</span>
                </p>
                <div class="summary-figure">{ figure }</div>
            </div>
        </div>
    }
}

fn picture(props: &Props, highlight: &Highlight, report: &PhaseReport) -> Html {
    let scene = &props.scene;
    let (ui, t, field) = (&scene.ui, scene.ui.t, highlight.active().map(|path| &**path));
    let followed = Followed { t, tokens: Tokens { explanation: &scene.path.explanation, field } };
    let message = report.failure.as_ref().and_then(|failure| failure.message());
    let error = message.map(parts::error);
    let Some(summary) = &report.summary else { return error.unwrap_or_default() };
    let height = (!props.vertical).then(|| f64::from(props.size.height) / props.scale - CONCLUSION);
    // One line is for the button that shows the rest.
    let rows = ((height.unwrap_or(0.0) / DIFF_LINE - 1.0) as usize).max(MIN_DIFF_ROWS);
    match summary {
        Summary::Request(request) => request::http(followed, request, message),
        Summary::Rpc(rpc) => html! { <>{ request::message(&rpc.fields, true) }{ error }</> },
        Summary::Read(read) => update::read(ui, read, error),
        Summary::Admission(admission) if let Some(ownership) = admission.shown_ownership() => {
            merge::owners(ui, highlight, ownership, admission.verdict != Verdict::FieldConflict)
        }
        Summary::Admission(admission) => match &admission.verdict {
            Verdict::Invalid { errors, excerpt, .. } => admission::invalid(ui, excerpt, errors, rows),
            Verdict::PatchRefused(reason) => parts::error(reason),
            Verdict::MutatedOnly => Html::default(),
            Verdict::Denied(_) | Verdict::FieldConflict | Verdict::ReadFailed | Verdict::Rejected => {
                error.unwrap_or_default()
            }
            Verdict::Valid | Verdict::Unvalidated => html! {
                <admission::Changes
                    key={scene.path.request.trace}
                    ui={ui.clone()}
                    summary={(**admission).clone()}
                    {rows}
                    is_secret={matches!(&scene.path.explanation.subject, Subject::Object(_, o) if o.kind == "Secret")}
                />
            },
        },
        Summary::Key(key) => {
            html! { <>{ key::key(t, highlight, key) }{ key::elsewhere(followed, highlight) }{ error }</> }
        }
        Summary::Decode(_) if error.is_some() => error.unwrap_or_default(),
        Summary::Encode(codec) | Summary::Decode(codec) => {
            html! { <>{ value::codec(t, highlight, codec, report.phase == Phase::Decode) }{ error }</> }
        }
        Summary::Encrypt(cipher) | Summary::Decrypt(cipher) => {
            value::cipher(scene, highlight, cipher, message)
        }
        Summary::Replicate(replicate) if replicate.receiver.is_some() => {
            sequence::sequence(t, &replicate.sequence, height, followed.at(report.phase).is_some())
        }
        Summary::ReadIndex(read) => sequence::sequence(t, &read.sequence, height, false),
        Summary::Store(store) if store.attempts.iter().any(Attempt::has_lost) => {
            update::attempts(t, &store.attempts)
        }
        Summary::Store(store) => html! { <>{ store::store(followed, store) }{ error }</> },
        Summary::Respond(respond) => html! {
            <>
                { request::response(followed, respond, message) }
                { watch_events(ui, &scene.path.watch_events) }
            </>
        },
        Summary::Notify(notify) => notify::notify(ui, followed, notify, &props.scene.cluster),
        Summary::Route(route) => error.unwrap_or_else(|| read::route(t, highlight, route)),
        Summary::Range(range) => html! { <>{ read::range(followed, range) }{ error }</> },
        Summary::Cache(cache) => html! { <>{ read::cache(followed, cache) }{ error }</> },
        Summary::Replicate(_) | Summary::WatchCreated(_) => error.unwrap_or_default(),
    }
}
