//! Metrics as charts that share a virtual time axis and a cursor, in tabs by subject.

mod charts;
mod definition;

use std::rc::Rc;

use i18n::{Msg, T, msg, num};
use protocol::query::metrics::{Aggregation, METRICS, MetricsTab, PERCENTILES, TimeRange};
use yew::prelude::*;

pub use self::definition::Definition;
use crate::components::chart::Chart;
use crate::evidence::Item;
use crate::query::{self, use_query};
use crate::state::components::chart::ChartData;
use crate::state::view::ViewAction;
use crate::state::views::metrics::{MetricsAction, MetricsSelection};
use crate::ui::{Seg, TableToggle, Ui};

const TABS: [(MetricsTab, Msg); 4] = [
    (MetricsTab::Overview, msg::METRICS_TAB_OVERVIEW),
    (MetricsTab::Disk, msg::METRICS_TAB_DISK),
    (MetricsTab::Cache, msg::VIEW_CACHE),
    (MetricsTab::Database, msg::METRICS_TAB_DATABASE),
];
const RANGES: [(TimeRange, Msg); 2] =
    [(TimeRange::Recent, msg::METRICS_RANGE_RECENT), (TimeRange::All, msg::METRICS_RANGE_ALL)];

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub selection: MetricsSelection,
    pub table: bool,
}

#[component(MetricsView)]
pub fn metrics_view(props: &Props) -> Html {
    let (t, selection) = (props.ui.t, props.selection);
    let metrics = use_query(Some(query::metrics(selection))).found();
    let charts = use_memo((metrics.clone(), selection.percentile, t), |(metrics, percentile, t)| {
        let charts = metrics.iter().flat_map(|metrics| {
            metrics.series.iter().map(|s| (s.metric, Rc::new(charts::chart(*t, metrics, s, *percentile))))
        });
        charts.collect::<Vec<_>>()
    });
    let tabs = TABS.map(|(tab, key)| (tab, t.s(key).to_owned()));
    let ranges = RANGES.map(|(range, key)| (range, t.s(key).to_owned()));
    let percentiles = PERCENTILES.map(|percentile| (percentile, format!("p{percentile}")));
    let uncounted = metrics.as_ref().and_then(|metrics| metrics.uncounted.as_deref());
    let (percentile_label, percentile) = (t.s(msg::METRICS_PERCENTILE), selection.percentile);
    html! {
        <div class="metrics">
            <div class="panel-head">
                { choice(&props.ui, t.s(msg::VIEW_SECTION), &tabs, selection.tab(), MetricsAction::Tab) }
                <span class="spacer" />
                if selection.tab().metrics().any(|(_, metric)| charts::shows_one_percentile(metric)) {
                    { choice(&props.ui, percentile_label, &percentiles, percentile, MetricsAction::Percentile) }
                }
                { choice(&props.ui, t.s(msg::METRICS_RANGE), &ranges, selection.range, MetricsAction::TimeRange) }
                <TableToggle
                    ui={props.ui.clone()}
                    table={props.table}
                />
            </div>
            <div
                key={selection.tab() as usize}
                class="scroll fill"
                tabindex="0"
                role="group"
                aria-label={t.s(msg::VIEW_METRICS)}
            >
                if metrics.is_some() && charts.is_empty() {
                    <p class="pad ink2">{ t.s(msg::METRICS_NO_SERVER) }</p>
                }
                <div
                    class={classes!("metrics-grid", props.table.then_some("metrics-tables"))}
                >
                    { for charts.iter().map(|(metric, data)| figure(props, *metric, data, uncounted)) }
                </div>
            </div>
        </div>
    }
}

/// Renders buttons that select one of several values.
fn choice<V: Copy + PartialEq + 'static>(
    ui: &Ui,
    label: &'static str,
    options: &[(V, String)],
    current: V,
    select: fn(V) -> MetricsAction,
) -> Html {
    let (view, values): (_, Vec<V>) = (ui.view.clone(), options.iter().map(|option| option.0).collect());
    let chosen = values.iter().position(|value| *value == current).unwrap_or(0);
    let choose = move |index: usize| view.dispatch(ViewAction::Metrics(select(values[index])));
    let options: Vec<AttrValue> = options.iter().map(|option| option.1.clone().into()).collect();
    html! { <Seg {label} {options} {chosen} {choose} /> }
}

fn figure(props: &Props, index: usize, data: &Rc<ChartData>, uncounted: Option<&[(String, u32)]>) -> Html {
    let (t, view, name) = (props.ui.t, props.ui.view.clone(), METRICS[index].name);
    let mut title = i18n::metrics::title(t, name).to_owned();
    if charts::shows_one_percentile(&METRICS[index]) {
        title += &format!(" (p{})", props.selection.percentile);
    }
    let uncounted = uncounted.filter(|_| METRICS[index].aggregation == Aggregation::ByResource);
    let onclick = move |_| view.dispatch(ViewAction::Metrics(MetricsAction::Metric(index)));
    html! {
        <figure key={name} class="tile metric" data-metric={name} data-part={Item::Metric(name).name()}>
            <figcaption>
                <button
                    class="strong"
                    aria-pressed={(index == props.selection.metric).to_string()}
                    {onclick}
                >
                    { &title }
                </button>
                <code class="label" lang="en">{ METRICS[index].selector() }</code>
            </figcaption>
            if let Some(objects) = uncounted {
                { current_objects(t, objects) }
            } else {
                <Chart {t} label={title} data={data.clone()} group="metrics" table={props.table} />
            }
        </figure>
    }
}

/// Renders the present number of objects, in place of a chart that would show none.
fn current_objects(t: T, objects: &[(String, u32)]) -> Html {
    html! {
        <>
            <dl class="current-objects">
                for (resource, count) in objects {
                    <div>
                        <dt class="cut" lang="en" title={resource.clone()}>{ resource }</dt>
                        <dd>{ num(*count) }</dd>
                    </div>
                }
            </dl>
            <p class="label">
                if !objects.is_empty() { { t.s(msg::METRICS_CACHED) }{ " " } }
                { t.s(msg::METRICS_UNCOUNTED) }
            </p>
        </>
    }
}
