//! What is shown before a run: the sizes to choose from, and questions that each set the parameters and start one.

use i18n::{T, msg, say, size};
use protocol::sizing::{Parameters, Tier};
use yew::prelude::*;

use super::{figures, parameters_button, run_button, switch};
use crate::state::frame::parts::Tool;
use crate::state::views::sizing::{Form, Question, Sizing, SizingAction};
use crate::ui::{Icon, Ui, icon};

pub fn render(ui: &Ui, sizing: &Sizing) -> Html {
    let (t, form) = (ui.t, &sizing.form);
    let tier = |tier: Tier| {
        let parameters = tier.parameters();
        let onclick = ui.on(SizingAction::Set(Form::new(parameters)));
        html! {
            <button
                class="tile"
                data-tier={tier.name()}
                aria-pressed={(form.tier == Some(tier)).to_string()}
                {onclick}
            >
                { nodes(parameters.nodes, Tier::Large.parameters().nodes) }
                <b>{ figures::tier_name(t, tier) }</b>
                <span class="ink2">{ figures::cluster(t, parameters.nodes, parameters.pods) }</span>
            </button>
        }
    };
    html! {
        <div class="sizing-start">
            <div class="sizing-tiers" role="group" aria-label={t.s(msg::SIZING_TIER)}>
                if ui.parts.offers(Tool::Chooser) {
                    { for Tier::ALL.map(tier) }
                } else {
                    <div class="tile">
                        { nodes(form.parameters.nodes, form.parameters.nodes) }
                        <span class="label">{ t.s(msg::SIZING_DOTS) }</span>
                    </div>
                }
            </div>
            <div class="chart-controls">
                <p class="spacer">{ figures::setup(t, form.parameters) }</p>
                { parameters_button(ui, "button") }
                { run_button(ui, sizing, "button") }
            </div>
            if ui.parts.offers(Tool::Suggestions) {
                <div class="sizing-examples" role="group" aria-labelledby="sizing-examples">
                    <p id="sizing-examples" class="label">{ t.s(msg::SIZING_EXAMPLES) }</p>
                    for (name, question, text, parameters) in examples(t) {
                        <button
                            class="tile"
                            data-example={name}
                            onclick={switch(ui, move || SizingAction::Ask(question, parameters))}
                        >
                            { text }
                            { icon(Icon::Play) }
                        </button>
                    }
                </div>
            }
        </div>
    }
}

/// Draws a dot for each node, at the scale at which `most` of them fill the picture.
fn nodes(count: u32, most: u32) -> Html {
    let columns = |count: u32| count.isqrt().max(1).next_multiple_of(10);
    let (width, height) = (columns(most), most.div_ceil(columns(most)).max(1));
    let dot = |n: u32| format!("M{}.5 {}.5h0", n % columns(count), height - 1 - n / columns(count));
    html! {
        <svg viewBox={format!("0 0 {width} {height}")} preserveAspectRatio="xMinYMax" aria-hidden="true">
            <path d={(0..count).map(dot).collect::<String>()} />
        </svg>
    }
}

fn examples(t: T) -> [(&'static str, Question, String, Parameters); 3] {
    let [small, medium, _] = Tier::ALL.map(Tier::parameters);
    let quota = say!(t, msg::SIZING_EXAMPLE_QUOTA, quota = size(medium.quota_bytes()));
    let [disk, watchers] =
        [msg::SIZING_EXAMPLE_DISK, msg::SIZING_EXAMPLE_WATCHERS].map(|key| t.s(key).into());
    [
        ("quota", Question::Size, quota, Parameters { compaction_minutes: 0, ..medium }),
        ("disk", Question::Latency, disk, Parameters { disk_latency_ms: 50, ..small }),
        ("watchers", Question::FanOut, watchers, Parameters { watchers: 100, ..small }),
    ]
}
