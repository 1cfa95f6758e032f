//! Draws a [`Reach`]: the program between its file and the members that it has called.

use i18n::msg;
use protocol::explanation::call::CallStatus;
use yew::prelude::*;

use super::Scene;
use super::diagram::{client, etcd_note};
use crate::components::member::MemberRow;
use crate::state::views::overview::diagram::Diagram;
use crate::state::views::overview::reach::{File, Reach, Row};
use crate::ui::{Icon, icon};

/// `style` gives it the size of the diagram that it replaces.
pub fn figure(scene: &Scene, diagram: &Diagram, reach: &Reach, style: Option<String>) -> Html {
    // Each line says how its own call went, so etcd as a whole is not blamed.
    let diagram = &Diagram { stops: Vec::new(), ..diagram.clone() };
    html! {
        <div class="reach" {style} role="group" aria-label={scene.ui.t.s(msg::OVERVIEW_DIAGRAM)}>
            if let Some(own) = &reach.file {
                { file(own, Icon::Archive) }
                <span class={classes!("reach-line", own.is_written.then_some("back"))} />
            }
            { client(scene, diagram, None) }
            if let Some(own) = &reach.directory {
                <span class="reach-line" />
                { file(own, Icon::Folder) }
            }
            if !reach.rows.is_empty() {
                <div class="reach-members" style={format!("--rows:{}", reach.rows.len())}>
                    <div class="process part-etcd">
                        <p class="process-title">
                            <b lang="en">{ "etcd" }</b>
                            if !reach.is_elsewhere { { etcd_note(scene, diagram) } }
                        </p>
                    </div>
                    for (index, own) in reach.rows.iter().enumerate() { { row(scene, own, index) } }
                </div>
            }
        </div>
    }
}

fn file(file: &File, picture: Icon) -> Html {
    html! {
        <div class="process client part-etcd reach-file" data-cell="file">
            { icon(picture) }
            <b class="mono" lang="en">{ &file.name }</b>
            for fact in &file.facts { <span class="label">{ fact }</span> }
        </div>
    }
}

fn row(scene: &Scene, row: &Row, index: usize) -> Html {
    let style = format!("grid-row:{}", index + 2);
    let line = |(method, delivery): &(String, CallStatus)| {
        let is_broken = matches!(delivery, CallStatus::NoConnection | CallStatus::NoResponse);
        html! {
            <span
                class={classes!("reach-line", is_broken.then_some("broken"), row.is_download.then_some("back"))}
                style={style.clone()}
                lang="en"
            >
                <span>{ method }{ is_broken.then_some(" ✕") }</span>
            </span>
        }
    };
    html! {
        <>
            { row.line.as_ref().map(line).unwrap_or_default() }
            <div class="member-place" style={style.clone()}>
                <MemberRow
                    ui={scene.ui.clone()}
                    cluster={scene.cluster.clone()}
                    holds={scene.hold_rules.clone()}
                    member={row.look.clone()}
                >
                    if !row.result.is_empty() {
                        <span
                            class={classes!("member-cell", "cut", if row.has_problem { "lost" } else { "done" })}
                            title={row.result.clone()}
                        >
                            { &row.result }
                        </span>
                    }
                </MemberRow>
            </div>
        </>
    }
}
