//! The panels that open over the editor or the view: files, cluster, help and glossary.

use i18n::{Msg, msg, terms};
use protocol::worker::Request;
use protocol::{Config, Profile, Topology};
use wasm_bindgen::JsCast;
use yew::prelude::*;

use super::{availability, hosts, status};
use crate::components::files::FileList;
use crate::components::glossary::{GlossaryPanel, Prose};
use crate::components::text_field::TextField;
use crate::components::upload;
use crate::components::{help, processes};
use crate::state::components::files::upload::UploadTarget;
use crate::state::frame::status::news;
use crate::state::page::ClusterIntent;
use crate::state::session::Session;
use crate::state::view::{Panel, View, ViewAction};
use crate::store::Handle;
use crate::ui::{Icon, Seg, Ui, icon};

/// The most nodes that the form offers. Every kubelet starts again when the page is reloaded.
const MAX_NODES: u64 = 200;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub panel: Panel,
    pub session: Handle<Session>,
    pub view: Handle<View>,
}

/// Renders the open panel.
#[component(Sheet)]
pub fn sheet(props: &Props) -> Html {
    // The panel takes the focus, and returns it on closing unless it has moved elsewhere.
    use_effect_with(props.panel, |_| {
        let active = || gloo::utils::document().active_element();
        let opener = active().and_then(|element| element.dyn_into::<web_sys::HtmlElement>().ok());
        crate::dom::focus(".sheet");
        move || {
            let unfocused =
                active().is_none_or(|element| element.matches("body,.sheet,.sheet *") == Ok(true));
            // The panel hides the editor, which may have the opener, until it is gone.
            wasm_bindgen_futures::spawn_local(async move {
                let _ = opener
                    .filter(|_| unfocused && !crate::dom::exists(".sheet"))
                    .map(|opener| opener.focus());
            });
        }
    });
    let Props { ui, view, .. } = props;
    let t = ui.t;
    let close = ui.on(ViewAction::Panel(None));
    let section = use_state(|| 0);
    let (title, body) = match props.panel {
        Panel::Files => (t.s(msg::PANEL_FILES), html! { <FileList ui={ui.clone()} view={view.clone()} /> }),
        Panel::Cluster => (t.s(msg::CLUSTER_TITLE), SECTIONS[*section].1(props)),
        Panel::Help => (t.s(msg::HELP_TITLE), help::help(ui)),
        Panel::Glossary => (
            t.s(msg::GLOSSARY_TITLE),
            html! { <GlossaryPanel ui={ui.clone()} word={view.glossary_term.clone()} /> },
        ),
    };
    let target = match props.panel {
        Panel::Cluster => Some(UploadTarget::Cluster),
        Panel::Files | Panel::Help | Panel::Glossary => None,
    };
    html! {
        <section
            class="card sheet"
            role="dialog"
            aria-label={title}
            tabindex="-1"
            data-drop={target.as_ref().map(|target| upload::hint(&props.ui, target))}
            ondrop={target.map(|target| upload::on_drop(&props.ui, target))}
        >
            <div class="card-head">
                <h2>{ title }</h2>
                if props.panel == Panel::Cluster {
                    <Seg
                        label={t.s(msg::VIEW_SECTION)}
                        options={SECTIONS.map(|(name, _)| AttrValue::from(t.s(name))).to_vec()}
                        chosen={*section}
                        choose={move |index| section.set(index)}
                    />
                }
                <span
                    class="spacer"
                />
                <button
                    class="button quiet"
                    data-do="close-panel"
                    aria-label={t.s(msg::PANEL_CLOSE)}
                    onclick={close}
                >
                    { icon(Icon::X) }
                </button>
            </div>
            <div class="scroll fill pad" tabindex="0" role="group" aria-label={title}>{ body }</div>
        </section>
    }
}

type Section = fn(&Props) -> Html;

/// The sections of the Cluster panel, with their titles.
const SECTIONS: [(Msg, Section); 4] = [
    (msg::STATUS_TITLE, status_section),
    (msg::PROCESSES_TITLE, processes_section),
    (msg::CLUSTER_NEW, new_section),
    (msg::CLUSTER_FILE, file_section),
];

fn status_section(Props { ui, session, .. }: &Props) -> Html {
    html! {
        <>
            { status::time(ui, session) }
            { availability::section(ui, session.network(), news(ui.t, session)) }
        </>
    }
}

fn processes_section(Props { ui, session, .. }: &Props) -> Html {
    html! {
        <>
            { processes::processes(ui, &session.cluster) }
            { hosts::hosts(ui, &session.cluster, &session.messages) }
        </>
    }
}

fn new_section(Props { ui, session, .. }: &Props) -> Html {
    html! { <NewCluster ui={ui.clone()} reset_note={session.reset_note()} /> }
}

fn file_section(Props { ui, .. }: &Props) -> Html {
    let t = ui.t;
    html! {
        <>
            <p>{ t.s(msg::CLUSTER_FILE_TEXT) }</p>
            <div class="row gap wrap">
                <button class="button" onclick={ui.on(Request::ExportCluster)} data-do="export">
                    { t.s(msg::CLUSTER_EXPORT) }
                </button>
                <button
                    class="button"
                    onclick={upload::on_click(ui, UploadTarget::Cluster)}
                    data-do="import"
                >
                    { t.s(msg::CLUSTER_IMPORT) }
                </button>
            </div>
        </>
    }
}

#[derive(Properties, PartialEq)]
struct NewClusterProps {
    ui: Ui,
    /// What starting a new cluster does to this one.
    reset_note: Msg,
}

#[component(NewCluster)]
fn new_cluster(props: &NewClusterProps) -> Html {
    let t = props.ui.t;
    let config = use_state(Config::page);
    let number = |f: fn(&mut Config, u64)| {
        let config = config.clone();
        Callback::from(move |e: Event| {
            let value = e
                .target_dyn_into::<web_sys::HtmlInputElement>()
                .map(|i| i.value())
                .or_else(|| e.target_dyn_into::<web_sys::HtmlSelectElement>().map(|s| s.value()));
            if let Some(value) = value.and_then(|v| v.parse().ok()) {
                let mut next = (*config).clone();
                f(&mut next, value);
                config.set(next);
            }
        })
    };
    let check = |f: fn(&mut Config, bool)| {
        let config = config.clone();
        Callback::from(move |e: Event| {
            if let Some(input) = e.target_dyn_into::<web_sys::HtmlInputElement>() {
                let mut next = (*config).clone();
                f(&mut next, input.checked());
                config.set(next);
            }
        })
    };
    let choice = |name: &'static str,
                  values: [&'static str; 2],
                  (title, labels): (Msg, [Msg; 2]),
                  current: usize,
                  f: fn(&mut Config, &str)| {
        let config = config.clone();
        let onchange = move |e: Event| {
            let mut next = (*config).clone();
            f(&mut next, &e.target_unchecked_into::<web_sys::HtmlSelectElement>().value());
            config.set(next);
        };
        let option = |(i, value): (usize, &'static str)| {
            html! { <option {value} selected={i == current}>{ t.s(labels[i]) }</option> }
        };
        html! {
            <label class="wide">
                { t.s(title) }
                <select autocomplete="off" data-do={name} {onchange}>
                    { for values.into_iter().enumerate().map(option) }
                </select>
            </label>
        }
    };
    let set_profile: fn(&mut Config, &str) = |config, name| {
        (config.profile, config.topology) = (Profile::from_name(name).unwrap_or_default(), None);
    };
    let begin = props.ui.on(ClusterIntent::Reset((*config).clone().into()));
    let set_topology: fn(&mut Config, &str) = |c, name| c.topology = Topology::from_name(name);
    html! {
        <>
            <div class="row gap wrap">
                <button
                    class="button"
                    onclick={props.ui.on(ClusterIntent::Reset(Config::single_control_plane().into()))}
                    data-do="single-control-plane"
                >
                    { t.s(msg::CLUSTER_SINGLE) }
                </button>
            </div>
            <p class="label">{ t.s(msg::CLUSTER_SINGLE_TEXT) }</p>
            <h3>{ t.s(msg::CLUSTER_CUSTOM) }</h3>
            <p><Prose ui={props.ui.clone()} text={t.s(msg::CLUSTER_TEXT)} /></p>
            <div class="form">
                { choice("profile", Profile::NAMES, terms::PROFILES, config.profile as usize, set_profile) }
                if let Some(topology) = config.effective_topology() {
                    { choice("topology", Topology::NAMES, terms::TOPOLOGIES, topology as usize, set_topology) }
                }
                <label>
                    { t.s(msg::CLUSTER_SEED) }
                    <TextField>
                        <input
                            type="number"
                            min="0"
                            value={config.seed.to_string()}
                            onchange={number(|c, n| c.seed = n)}
                        />
                    </TextField>
                </label>
                <label class="wide">
                    { t.s(msg::CLUSTER_SIZE) }
                    <select
                        autocomplete="off"
                        data-do="members"
                        onchange={number(|c, n| c.members = n as u8)}
                    >
                        for n in 1..=protocol::MAX_MEMBERS {
                            <option value={n.to_string()} selected={config.members == n}>
                                { i18n::raft::size(t, n.into()) }
                            </option>
                        }
                    </select>
                </label>
                <label>
                    { t.s(msg::SERVERS_COUNT) }
                    <select
                        autocomplete="off"
                        data-do="apiservers"
                        onchange={number(|c, n| c.apiservers = n as u8)}
                    >
                        for n in 1..=protocol::MAX_APISERVERS {
                            <option value={n.to_string()} selected={config.apiservers == n}>{ n }</option>
                        }
                    </select>
                </label>
                <label>
                    { t.s(msg::CLUSTER_NODES) }
                    <TextField>
                        <input
                            type="number"
                            min="0"
                            max={MAX_NODES.to_string()}
                            value={config.nodes.to_string()}
                            onchange={number(|c, n| c.nodes = n.min(MAX_NODES) as u16)}
                        />
                    </TextField>
                </label>
                <label class="check">
                    <input
                        type="checkbox"
                        checked={config.controllers}
                        onchange={check(|c, on| c.controllers = on)}
                    />
                    { t.s(msg::CLUSTER_CONTROLLERS) }
                </label>
                if config.can_elect_leaders() {
                    <label class="check">
                        <input
                            type="checkbox"
                            data-do="leader-elect"
                            checked={config.leader_elect}
                            onchange={check(|c, on| c.leader_elect = on)}
                        />
                        { t.s(msg::CLUSTER_LEADER_ELECT) }
                    </label>
                }
            </div>
            <div class="row gap wrap">
                <button class="button" onclick={begin} data-do="reset">{ t.s(msg::CLUSTER_RESET) }</button>
            </div>
            <p class="label">{ t.s(props.reset_note) }</p>
        </>
    }
}
