//! The Metrics view: the chart of one metric, beside the present values of the others in its tab.

mod definition;

use i18n::{Msg, T, msg, num};
use protocol::lesson::MetricsTab;
use protocol::query::Cluster;
use protocol::query::metrics::{Aggregation, PERCENTILES, Program, TimeRange};
use yew::prelude::*;

use crate::components::chart::{Chart, frame};
use crate::components::view_layout::{MenuItem, ViewLayout};
use crate::effects::query::{self, use_query};
use crate::evidence::Item;
use crate::state::frame::parts::Tool;
use crate::state::ptr::Ptr;
use crate::state::view::ViewAction;
use crate::state::views::metrics::{MetricChart, MetricsAction, MetricsSelection};
use crate::ui::{Seg, Ui};

const TABS: [(MetricsTab, Msg); 4] = [
    (MetricsTab::Overview, msg::METRICS_TAB_OVERVIEW),
    (MetricsTab::Disk, msg::METRICS_TAB_DISK),
    (MetricsTab::Cache, msg::VIEW_CACHE),
    (MetricsTab::Database, msg::METRICS_TAB_DATABASE),
];
const RANGES: [(TimeRange, Msg); 2] =
    [(TimeRange::Recent, msg::METRICS_RANGE_RECENT), (TimeRange::All, msg::METRICS_RANGE_ALL)];

#[derive(Clone, Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub cluster: Ptr<Cluster>,
    pub has_api_server: bool,
    pub selection: MetricsSelection,
    pub table: bool,
}

#[component(MetricsView)]
pub fn metrics_view(props: &Props) -> Html {
    let props = &Props { selection: props.selection.available(props.has_api_server), ..props.clone() };
    let Props { ui, cluster, selection, table, .. } = props;
    let metrics = use_query(Some(query::metrics(*selection))).found();
    let charts = use_memo((metrics.clone(), selection.percentile, ui.t), |(metrics, percentile, t)| {
        metrics.as_ref().map(|metrics| MetricChart::all(*t, metrics, *percentile)).unwrap_or_default()
    });
    let selected = charts.iter().find(|chart| chart.index == selection.metric);
    let uncounted = metrics.as_ref().and_then(|metrics| metrics.uncounted.as_deref());
    let content = html! {
        <div class="metrics">
            <ul class="metric-list" aria-label={ui.t.s(msg::VIEW_METRICS)}>
                { for charts.iter().map(|chart| row(props, chart)) }
            </ul>
            { selected.map(|chart| figure(props, chart, uncounted)) }
        </div>
    };
    let caption = ui.parts.offers(Tool::Tabs).then(|| caption(props, selected));
    let detail = selected
        .zip(metrics.as_ref())
        .map(|(chart, metrics)| definition::panel(ui.t, chart, metrics.window, cluster.profile));
    html! {
        <ViewLayout
            ui={ui.clone()}
            headline={selected.map(|chart| chart.headline(ui.t, cluster))}
            cluster={cluster.clone()}
            menu={vec![MenuItem::table(ui, *table)]}
            figure={frame(caption, content)}
            {detail}
        />
    }
}

/// Renders the tabs, and the settings of the charts.
fn caption(Props { ui, selection, has_api_server, .. }: &Props, selected: Option<&MetricChart>) -> Html {
    let t = ui.t;
    let tabs = TABS.into_iter().filter(|(tab, _)| *has_api_server || *tab != MetricsTab::Overview);
    let tabs: Vec<_> = tabs.map(|(tab, key)| (tab, t.s(key).to_owned())).collect();
    let ranges = RANGES.map(|(range, key)| (range, t.s(key).to_owned()));
    let percentiles = PERCENTILES.map(|percentile| (percentile, format!("p{percentile}")));
    html! {
        <>
            { choice(ui, msg::VIEW_SECTION, &tabs, selection.tab(), MetricsAction::Tab) }
            <span class="spacer" />
            if selected.is_some_and(MetricChart::shows_one_percentile) {
                { choice(ui, msg::METRICS_PERCENTILE, &percentiles, selection.percentile, MetricsAction::Percentile) }
            }
            { choice(ui, msg::METRICS_RANGE, &ranges, selection.range, MetricsAction::TimeRange) }
        </>
    }
}

/// Renders buttons that select one of several values.
fn choice<V: Copy + PartialEq + 'static>(
    ui: &Ui,
    label: Msg,
    options: &[(V, String)],
    current: V,
    select: fn(V) -> MetricsAction,
) -> Html {
    let (view, values): (_, Vec<V>) =
        (ui.dispatcher.clone(), options.iter().map(|option| option.0).collect());
    let chosen = values.iter().position(|value| *value == current).unwrap_or(0);
    let choose = move |index: usize| view.dispatch(ViewAction::Metrics(select(values[index])));
    let options: Vec<AttrValue> = options.iter().map(|option| option.1.clone().into()).collect();
    html! { <Seg label={ui.t.s(label)} {options} {chosen} {choose} /> }
}

/// Returns the class that gives the colour of the program.
fn part(program: Program) -> &'static str {
    match program {
        Program::ApiServer => "part-api",
        Program::Etcd => "part-etcd",
    }
}

fn row(Props { ui, selection, .. }: &Props, chart: &MetricChart) -> Html {
    let (index, metric) = (chart.index, chart.metric());
    let onclick = ui.on(ViewAction::Metrics(MetricsAction::Metric(index)));
    html! {
        <li key={metric.name}>
            <button
                data-metric={metric.name}
                aria-pressed={(index == selection.metric).to_string()}
                {onclick}
            >
                <span>{ chart.title(ui.t) }</span>
                <svg
                    class={part(metric.program)}
                    viewBox="0 0 100 100"
                    preserveAspectRatio="none"
                    aria-hidden="true"
                >
                    <path d={chart.sparkline()} />
                </svg>
                <b>{ chart.value(ui.t) }</b>
            </button>
        </li>
    }
}

fn figure(Props { ui, table, .. }: &Props, chart: &MetricChart, uncounted: Option<&[(String, u32)]>) -> Html {
    let (t, metric) = (ui.t, chart.metric());
    let mut label = chart.title(t).to_owned();
    if chart.shows_one_percentile() {
        label += &format!(" (p{})", chart.percentile);
    }
    html! {
        <figure key={metric.name} class="metric" data-part={Item::Metric(metric.name).name()}>
            <figcaption>{ &label }</figcaption>
            if let Some(objects) = uncounted.filter(|_| metric.aggregation == Aggregation::ByResource) {
                { current_objects(t, objects) }
            } else {
                <Chart {t} {label} data={chart.data.clone()} table={*table} />
            }
        </figure>
    }
}

/// Renders the present number of objects, in place of a chart that would show none.
fn current_objects(t: T, objects: &[(String, u32)]) -> Html {
    let most = objects.first().map(|(_, count)| count.to_string());
    html! {
        <>
            <p class="label">
                { t.s(msg::METRICS_UNCOUNTED) }
                if !objects.is_empty() { { " " }{ t.s(msg::METRICS_CACHED) } }
            </p>
            <ul class="current-objects">
                for (resource, count) in objects {
                    <li>
                        <span lang="en">{ resource }</span>
                        <b>{ num(*count) }</b>
                        <progress max={most.clone()} value={count.to_string()} aria-hidden="true" />
                    </li>
                }
            </ul>
        </>
    }
}
