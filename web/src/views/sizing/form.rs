//! The form of the parameters.

use i18n::{T, msg, num, say, size, terms};
use protocol::sizing::{Limit, Parameter, Parameters, Tier};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::{figures, run_button};
use crate::components::text_field::TextField;
use crate::state::views::sizing::{Form, Sizing, SizingAction};
use crate::ui::{Seg, Ui, typed};

fn label(t: T, parameter: Parameter) -> String {
    t.s(terms::sizing_parameter(parameter)).into()
}

/// Returns the quota, which is entered in MiB, as the results show it.
fn as_size(parameters: Parameters, parameter: Parameter) -> Option<String> {
    (parameter == Parameter::QuotaMib).then(|| size(parameters.quota_bytes()))
}

/// Returns the label and both values of each parameter that differs.
pub fn differences(t: T, a: Parameters, b: Parameters) -> Vec<Vec<String>> {
    let on = |on| if on { t.s(msg::SIZING_ON) } else { t.s(msg::SIZING_OFF) }.to_owned();
    let value = |parameters: Parameters, parameter| match as_size(parameters, parameter) {
        Some(size) => format!("{} ({size})", num(parameters.get(parameter))),
        None => num(parameters.get(parameter)),
    };
    let numbers = Parameter::ALL.map(|p| vec![label(t, p), value(a, p), value(b, p)]);
    let cache = vec![t.s(msg::VIEW_CACHE).to_owned(), on(a.watch_cache), on(b.watch_cache)];
    numbers.into_iter().chain([cache]).filter(|row| row[1] != row[2]).collect()
}

/// Renders the tiers, each of which sets all fields.
fn tiers(ui: &Ui, form: &Form) -> Html {
    let (t, ui) = (ui.t, ui.clone());
    let names = Tier::ALL.map(|tier| figures::tier_name(t, tier)).into_iter();
    let options: Vec<AttrValue> = names.chain([t.s(msg::SIZING_TIER_CUSTOM)]).map(Into::into).collect();
    let choose = move |index: usize| {
        let preset = Tier::ALL.get(index).map(|tier| SizingAction::Set(Form::new(tier.parameters())));
        ui.dispatch(preset.unwrap_or(SizingAction::Customize));
    };
    let chosen = form.tier.map_or(Tier::ALL.len(), |tier| tier as usize);
    html! { <Seg label={t.s(msg::SIZING_TIER)} {options} {chosen} {choose} /> }
}

pub fn render(ui: &Ui, sizing: &Sizing) -> Html {
    use Parameter::*;
    let (t, form) = (ui.t, &sizing.form);
    let fields =
        |list: &[Parameter]| list.iter().map(|parameter| field(ui, form, *parameter)).collect::<Html>();
    let onchange = {
        let ui = ui.clone();
        move |e: Event| {
            ui.dispatch(SizingAction::WatchCache(e.target_unchecked_into::<HtmlInputElement>().checked()))
        }
    };
    let load_fields = [
        Nodes,
        Pods,
        PodChurnPercent,
        ConfigMapUpdates,
        SecretUpdates,
        Watchers,
        CustomResources,
        CustomResourceBytes,
        DurationMinutes,
    ];
    html! {
        <form class="sizing-form" aria-label={t.s(msg::SIZING_PARAMETERS)} novalidate=true>
            <div class="chart-controls">
                { tiers(ui, form) }
                <span class="spacer" />
                { run_button(ui, sizing, "button") }
            </div>
            if !form.ignored.is_empty() {
                <p class="label bad" role="alert">
                    { say!(t, msg::SIZING_IGNORED, parameters = form.ignored.join(", ")) }
                </p>
            }
            <fieldset>
                <legend>{ t.s(msg::SIZING_GROUP_LOAD) }</legend>
                { fields(&load_fields) }
            </fieldset>
            <fieldset>
                <legend>{ t.s(msg::SIZING_GROUP_CONTROL_PLANE) }</legend>
                { fields(&[Members, DiskLatencyMs, CompactionMinutes, QuotaMib]) }
                <label>
                    <span>{ t.s(msg::VIEW_CACHE) }</span>
                    <input
                        type="checkbox"
                        name="watch-cache"
                        checked={form.parameters.watch_cache}
                        {onchange}
                    />
                </label>
            </fieldset>
        </form>
    }
}

fn field(ui: &Ui, form: &Form, parameter: Parameter) -> Html {
    let (t, refused) = (ui.t, form.is_refused(parameter));
    let Limit { min, max } = parameter.limit();
    let limit = say!(t, msg::SIZING_LIMIT, min = num(min), max = num(max));
    let id = format!("sizing-limit-{}", parameter.name());
    let oninput = {
        let ui = ui.clone();
        move |e: InputEvent| ui.dispatch(SizingAction::Edit(parameter, typed(&e)))
    };
    html! {
        <div>
            <label>
                <span>{ label(t, parameter) }</span>
                <TextField>
                    <input
                        name={parameter.name()}
                        inputmode="numeric"
                        value={form.text(parameter)}
                        title={limit.clone()}
                        aria-invalid={refused.to_string()}
                        aria-describedby={refused.then(|| id.clone())}
                        {oninput}
                    />
                </TextField>
            </label>
            if refused {
                <p class="label bad" {id} role="alert">{ limit }</p>
            } else if let Some(size) = as_size(form.parameters, parameter) {
                <p class="label">{ "= " }{ size }</p>
            }
        </div>
    }
}
