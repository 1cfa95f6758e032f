//! The Summary tab: the conclusion of a phase, and one picture made for it.

mod admission;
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

use protocol::explanation::{Attempt, PhaseReport, Summary, Verdict};
use protocol::query::StageDetail;
use yew::prelude::*;

use super::Scene;
use super::stages::layers::layers;
use super::stages::read::watch_events;
use crate::components::placement::placement;
use crate::components::size::Size;
use crate::evidence::Item;
use crate::highlight::use_highlight;
use crate::state::Ptr;
use crate::state::highlight::FieldHighlight;
use crate::state::stepper::Screen;
use i18n::conclusion::{self, Conclusion};
use i18n::msg;

/// The height that the conclusion and the page's picture take above the bytes on disk, in px before scaling.
const ABOVE_BYTES: f64 = 130.0;
/// The height of a two-line conclusion with a diff's last line, and of one line of a diff, in px before scaling.
const AROUND_DIFF: f64 = 88.0;
const DIFF_LINE: f64 = 19.0;
const MIN_DIFF_ROWS: usize = 8;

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
                height: props.size.height - (ABOVE_BYTES * props.scale.max(1.0)) as i32,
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
    let part = if let Screen::Phase(phase) = cursor.screen { Some(Item::Phase(phase).name()) } else { None };
    let zoom = if props.vertical { 1.0 } else { props.scale };
    html! {
        <div class="summary-body scroll" tabindex="0" role="group" aria-label={t.s(msg::PANEL_SUMMARY)}>
            <div class="summary-content" style={format!("--zoom:{zoom:.3}")}>
                <p class="conclusion" aria-live="polite" data-cell="conclusion" data-part={part}>
                    <b>{ conclusion.lead }</b>
                    { " " }
                    <span>{ conclusion.rest }</span>
                </p>
                { picture }
            </div>
        </div>
    }
}

fn picture(props: &Props, highlight: &FieldHighlight, report: &PhaseReport) -> Html {
    let scene = &props.scene;
    let (ui, t) = (&scene.ui, scene.ui.t);
    let message = report.failure.as_ref().and_then(|failure| failure.message());
    let error = message.map(parts::error);
    let Some(summary) = &report.summary else { return error.unwrap_or_default() };
    let rows = ((f64::from(props.size.height) / props.scale - AROUND_DIFF) / DIFF_LINE) as usize;
    let rows = if props.vertical { MIN_DIFF_ROWS } else { rows.max(MIN_DIFF_ROWS) };
    match summary {
        Summary::Request(request) => request::http(t, request, message),
        Summary::Rpc(rpc) => html! { <>{ request::rpc(t, rpc) }{ error }</> },
        Summary::Read(read) => update::read(ui, highlight, read, error),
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
                />
            },
        },
        Summary::Key(key) => html! { <>{ key::key(ui, highlight, key) }{ error }</> },
        Summary::Decode(_) if error.is_some() => error.unwrap_or_default(),
        Summary::Encode(codec) | Summary::Decode(codec) => {
            html! { <>{ value::codec(scene, highlight, codec) }{ error }</> }
        }
        Summary::Encrypt(cipher) | Summary::Decrypt(cipher) => {
            value::cipher(scene, highlight, cipher, message)
        }
        Summary::Replicate(replicate) if replicate.receiver.is_some() => {
            sequence::sequence(t, &replicate.sequence, props.vertical)
        }
        Summary::ReadIndex(read) => sequence::sequence(t, &read.sequence, props.vertical),
        Summary::Store(store) if store.attempts.iter().any(Attempt::has_lost) => {
            update::attempts(t, &store.attempts)
        }
        Summary::Store(store) => store::store(t, store, scene.path.explanation.disk.as_ref(), message),
        Summary::Respond(respond) => html! {
            <>{ request::response(t, respond, message) }{ watch_events(ui, &scene.path.watch_events) }</>
        },
        Summary::Notify(notify) => notify::notify(ui, notify, &props.scene.cluster),
        Summary::Route(route) => error.unwrap_or_else(|| read::route(ui, highlight, route)),
        Summary::Range(range) => read::range(t, range, error),
        Summary::Cache(cache) => html! { <>{ read::cache(t, cache) }{ error }</> },
        Summary::Replicate(_) | Summary::WatchCreated(_) => error.unwrap_or_default(),
    }
}
