//! The chart of one run, or those of two side by side.

use std::rc::Rc;

use i18n::{T, msg, num, say};
use protocol::lesson::SizingTab;
use protocol::sizing::{Phase, Progress};
use yew::prelude::*;

use super::{figures, parameters_button, run_button};
use crate::components::chart::Chart;
use crate::state::components::chart::ChartData;
use crate::state::frame::parts::Tool;
use crate::state::views::sizing::{Question, RunStatus, Sizing, SizingAction, SizingRun, growth_chart};
use crate::ui::{Seg, Ui};

/// Renders the choice of the question, and the buttons for the next run.
pub fn controls(ui: &Ui, sizing: &Sizing) -> Option<Html> {
    let names = [
        msg::SIZING_QUESTION_SIZE,
        msg::SIZING_QUESTION_WRITES,
        msg::SIZING_QUESTION_FAN_OUT,
        msg::SIZING_QUESTION_READS,
        msg::SIZING_QUESTION_LATENCY,
    ];
    let (options, chooser) = (names.map(|key| AttrValue::from(ui.t.s(key))).to_vec(), ui.clone());
    let choose = move |index: usize| chooser.dispatch(SizingAction::Question(Question::ALL[index]));
    ui.parts.offers(Tool::Tabs).then(|| {
        html! {
            <>
                <Seg label={ui.t.s(msg::METRICS_CHART)} {options} chosen={sizing.question as usize} {choose} />
                <span class="spacer" />
                { parameters_button(ui, "button small") }
                { run_button(ui, sizing, "button small") }
            </>
        }
    })
}

pub fn charts(t: T, sizing: &Sizing, table: bool) -> Html {
    let runs = sizing.selected_runs();
    let figure = |(run, measured): (&&SizingRun, ChartData)| {
        let projection = run.growth().filter(|_| sizing.shows_projection());
        let (kind, title, data) = match projection {
            Some(projection) => {
                (SizingTab::Projected, t.s(msg::SIZING_CHART_GROWTH), growth_chart(t, projection))
            }
            None => (SizingTab::Measured, sizing.question.title(t), measured),
        };
        let label = match runs.len() {
            1 => title.to_owned(),
            _ => format!("{} · {title}", figures::run_name(t, run.number)),
        };
        html! {
            <figure data-run={run.number.to_string()} data-done={run.report().is_some().to_string()}>
                <figcaption class="chart-controls">
                    { figures::tag(t, kind) }
                    <span class="spacer">{ &label }</span>
                    if let RunStatus::Running(progress) = &run.status { { progress_bar(t, progress) } }
                </figcaption>
                <Chart {t} {label} data={Rc::new(data)} group="sizing" {table} />
            </figure>
        }
    };
    html! {
        <div class="sizing-charts">{ for runs.iter().zip(sizing.question.charts(t, &runs)).map(figure) }</div>
    }
}

fn progress_bar(t: T, progress: &Progress) -> Html {
    let (done, total) = (num(progress.done), num(progress.total));
    let text = match progress.phase {
        _ if progress.total == 0 => t.s(msg::SIZING_PROGRESS_START).to_owned(),
        Phase::Load => say!(t, msg::SIZING_PROGRESS_LOAD, done, total),
        Phase::Measure => say!(t, msg::SIZING_PROGRESS_MEASURE, done, total),
    };
    html! {
        <>
            <span class="label">{ text }</span>
            <progress max="100" value={progress.percent.to_string()} aria-label={t.s(msg::SIZING_PROGRESS)} />
        </>
    }
}
