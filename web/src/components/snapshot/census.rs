//! How the values of an opened file are stored: by encryption key, and by version.

use i18n::headline::{Headline, Tone};
use i18n::{T, backup, msg, num, say};
use protocol::backup::{Census, KeyUse, KeyVerdict, ResourceVersions};
use protocol::query::CensusQuery;
use yew::prelude::*;

use crate::components::view_layout::ViewLayout;
use crate::effects::query::use_query;
use crate::ui::UiProps;

fn checking(t: T) -> Html {
    html! { <p class="pad ink2" role="status">{ t.s(msg::SNAPSHOT_CHECKING) }</p> }
}

#[component(CensusView)]
pub fn census_view(UiProps { ui }: &UiProps) -> Html {
    let t = ui.t;
    let Some(census) = use_query(Some(CensusQuery {})).found() else { return checking(t) };
    let figure = html! {
        <div class="encryption-body">
            if !census.encryption.is_empty() {
                <table class="table stacked">
                    <thead>
                        <tr>
                            <th>{ t.s(msg::CACHE_RESOURCE) }</th>
                            <th>{ t.s(msg::SNAPSHOT_STORED_AS) }</th>
                            <th class="numeric">{ t.s(msg::SNAPSHOT_CURRENT) }</th>
                            <th class="numeric">{ t.s(msg::SNAPSHOT_OLD) }</th>
                            <th class="numeric">{ t.s(msg::SNAPSHOT_FREE) }</th>
                            <td />
                        </tr>
                    </thead>
                    <tbody>{ for census.encryption.iter().map(|used| key_use(t, used)) }</tbody>
                </table>
            }
            <p
                class="ink2"
            >
                { say!(t, msg::SNAPSHOT_OTHER_VALUES, n = num(census.other_values)) }
            </p>
            for sentence in backup::caveats(t, &census) { <p class="ink2">{ sentence }</p> }
        </div>
    };
    let detail = html! {
        <section class="detail-panel">
            <header><h2>{ t.s(msg::SNAPSHOT_VERSIONS) }</h2></header>
            <div class="encryption-body">{ versions(t, &census) }</div>
        </section>
    };
    let (is_sound, [lead, rest]) = backup::census(t, &census);
    let tone = if is_sound { Tone::Plain } else { Tone::Warning };
    let headline = Headline { tone, lead, rest, source: String::new() };
    html! {
        <div class="encryption" data-cell="census">
            <ViewLayout ui={ui.clone()} {headline} figure={move |_| figure.clone()} {detail} />
        </div>
    }
}

/// The table of versions by itself.
#[component(StoredVersions)]
pub fn stored_versions(UiProps { ui }: &UiProps) -> Html {
    use_query(Some(CensusQuery {})).found().map_or_else(|| checking(ui.t), |census| versions(ui.t, &census))
}

fn key_use(t: T, used: &KeyUse) -> Html {
    let [verdict, failed] = backup::key_use(t, used);
    let is_exposed =
        matches!(used.verdict, KeyVerdict::Rewrite | KeyVerdict::Compact | KeyVerdict::Defragment);
    let count = |n: u64| {
        html! { <td class={classes!("numeric", (is_exposed && n > 0).then_some("warn"))}>{ num(n) }</td> }
    };
    html! {
        <tr>
            <td lang="en">{ &used.resource }</td>
            <td>
                if used.prefix.is_empty() {
                    { t.s(msg::BACKUP_PLAINTEXT) }
                } else {
                    <code lang="en">{ backup::stored_as(t, &used.prefix) }</code>
                }
                if !used.key_id.is_empty() {
                    <span class="label" lang="en">{ " keyID " }{ &used.key_id }</span>
                }
            </td>
            { count(used.current) }
            { count(used.old) }
            { used.in_free_pages.map_or(html! { <td class="numeric ink2">{ "–" }</td> }, count) }
            <td class="wrap">{ verdict }{ " " }<span class="bad">{ failed }</span></td>
        </tr>
    }
}

/// Renders the resources that need attention, and folds those with one version.
fn versions(t: T, census: &Census) -> Html {
    let (mixed, uniform): (Vec<_>, Vec<_>) = census
        .versions
        .iter()
        .partition(|resource| resource.unknown > 0 || resource.older().next().is_some());
    let row = |resource: &&ResourceVersions| {
        let counts = resource.counts.iter().map(|(version, count)| format!("{version}: {}", num(*count)));
        html! {
            <tr>
                <td lang="en">{ &resource.resource }</td>
                <td class="mono" lang="en">{ counts.collect::<Vec<_>>().join(" · ") }</td>
                <td class="wrap">{ backup::versions(t, resource) }</td>
            </tr>
        }
    };
    let table = |resources: &[&ResourceVersions]| {
        html! {
            <table class="table stacked">
                <thead>
                    <tr>
                        <th>{ t.s(msg::CACHE_RESOURCE) }</th>
                        <th>{ t.s(msg::SNAPSHOT_VERSIONS) }</th>
                        <td />
                    </tr>
                </thead>
                <tbody>{ for resources.iter().map(row) }</tbody>
            </table>
        }
    };
    html! {
        <div data-cell="stored-versions">
            if !mixed.is_empty() { { table(&mixed) } }
            <details>
                <summary>{ say!(t, msg::SNAPSHOT_ONE_VERSION, n = num(uniform.len() as u64)) }</summary>
                { table(&uniform) }
            </details>
        </div>
    }
}
