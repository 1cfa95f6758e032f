//! The details of the read stages: the key index, the providers tried, and a watch's events.

use protocol::query::WatchEvent;
use trace::{KeyHistory, ProviderAttempt, ProviderResult};
use yew::prelude::*;

use crate::state::page::SteppingIntent;
use crate::state::stepper::StepperPosition;
use crate::state::views::overview::following::title;
use crate::ui::Ui;
use i18n::{T, msg, num, say};

/// Renders a key's revisions by generation, marking the one that the read chose.
pub fn key_index(t: T, index: &KeyHistory) -> Html {
    let omitted = |n: usize| {
        (n > 0).then(|| html! { <p class="label">{ say!(t, msg::INDEX_OMITTED, n = num(n as u64)) }</p> })
    };
    html! {
        <div class="key-index half-width">
            <h3>{ t.s(msg::INDEX_TITLE) }</h3>
            <code lang="en">{ &index.key }</code>
            { omitted(index.omitted.0) }
            for generation in index.revisions.chunk_by(|a, b| a.generation == b.generation) {
                <div class="row wrap">
                    <span class="label">
                        { say!(t, msg::INDEX_GENERATION, n = generation[0].generation) }
                    </span>
                    { for generation.iter().map(|r| {
                        let chosen = index.chosen == Some(r.revision) && !r.tombstone;
                        let note =
                            if chosen { Some(msg::INDEX_CHOSEN) } else { r.tombstone.then_some(msg::INDEX_TOMBSTONE) };
                        let class =
                            classes!("revision", chosen.then_some("chosen"), r.tombstone.then_some("tombstone"));
                        html! {
                            <span {class}>
                                { r.revision }
                                if let Some(note) = note { { " " }<small>{ t.s(note) }</small> }
                            </span>
                        }
                    }) }
                </div>
            }
            { omitted(index.omitted.1) }
        </div>
    }
}

/// Renders the configured providers and keys in order, with what each did.
pub fn providers(t: T, attempts: &[ProviderAttempt]) -> Html {
    let row = |(i, attempt): (usize, &ProviderAttempt)| {
        let (class, key) = match attempt.result {
            ProviderResult::NoMatch => (None, msg::PROVIDERS_NO_MATCH),
            ProviderResult::Failed => (Some("failed"), msg::PROVIDERS_FAILED),
            ProviderResult::Succeeded => (Some("used"), msg::PROVIDERS_MATCH),
            ProviderResult::NotTried => (None, msg::PROVIDERS_NOT_TRIED),
        };
        let name = trace::provider_and_key(&attempt.prefix).map_or("identity", |(name, _)| name);
        html! {
            <li {class}>
                <div class="row">
                    <b lang="en">{ format!("{} {name}", i + 1) }</b>
                    <span class="spacer" />
                    <span>{ t.s(key) }</span>
                </div>
                <code lang="en">{ &attempt.prefix }</code>
            </li>
        }
    };
    html! {
        <div class="providers half-width">
            <h3>{ t.s(msg::PROVIDERS_TITLE) }</h3>
            <ol>{ for attempts.iter().enumerate().map(row) }</ol>
        </div>
    }
}

/// Lists the events of a watch. A click follows the write that caused one, at the stage that sent it.
pub fn watch_events(ui: &Ui, events: &[WatchEvent]) -> Html {
    let row = |event: &WatchEvent| {
        let onclick = ui.on(SteppingIntent::Select(event.request.trace, StepperPosition::Span(event.span)));
        html! { <li><button class="link" lang="en" {onclick}>{ title(&event.request) }</button></li> }
    };
    html! {
        if !events.is_empty() {
            <div class="watch-events">
                <h3>{ ui.t.s(msg::PAYLOAD_EVENTS) }</h3>
                <ol>{ for events.iter().map(row) }</ol>
            </div>
        }
    }
}
