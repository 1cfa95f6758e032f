//! The objects that differ between an opened file and another state, from which some can be exported.

use i18n::headline::{Headline, Tone};
use i18n::{T, backup, msg, num, say};
use protocol::backup::{Change, ChangeGroup, ChangeKind, Differences};
use protocol::query::DifferencesQuery;
use protocol::snapshot::{Checksum, Chosen, ExportMarks};
use yew::prelude::*;

use super::export;
use crate::components::diff::DiffView;
use crate::components::size::Size;
use crate::components::view_layout::ViewLayout;
use crate::effects::query::{QueryState, use_query};
use crate::state::frame::parts::Tool;
use crate::state::ptr::Ptr;
use crate::state::view::snapshot::{Comparison, Snapshot, SnapshotAction};
use crate::ui::Ui;

/// The number of a namespace's changes that are shown until the user asks for more.
const FIRST_ROWS: usize = 5;
/// The same for the lines of one object.
const DIFF_ROWS: usize = 20;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub state: Snapshot,
    pub comparison: Comparison,
}

#[component(DifferencesView)]
pub fn differences_view(Props { ui, state, comparison }: &Props) -> Html {
    let (t, Comparison { baseline, other, shows_secrets, marks }) = (ui.t, comparison.clone());
    let result = use_query(Some(DifferencesQuery { baseline, shows_secrets }));
    let end = html! {
        <button
            class="button small"
            data-do="end-comparison"
            onclick={ui.on(SnapshotAction::CompareWith(None))}
        >
            { t.s(msg::SNAPSHOT_COMPARE_END) }
        </button>
    };
    let differences = match result {
        QueryState::Found(differences) => differences,
        QueryState::NotFound(error) => {
            return html! { <p class="pad bad"><code lang="en">{ error }</code>{ " " }{ end }</p> };
        }
        _ => return html! { <p class="pad ink2" role="status">{ t.s(msg::SNAPSHOT_COMPARING) }</p> },
    };
    let Differences { summary, is_baseline_earlier, groups } = &*differences;
    let own = &state.name;
    let mut files = [own, other.as_ref().map_or(own, |file| &file.name)];
    files.rotate_left((*is_baseline_earlier).into());
    let [earlier, later] =
        [0, 1].map(|i| say!(t, msg::SNAPSHOT_STATE, file = files[i], revision = summary.revisions[i]));
    let [lead, rest] = backup::comparison(t, summary);
    let count = groups.iter().map(|group| marks.count(group)[1]).sum();
    let chosen = Chosen::Compared(baseline, (*marks).clone());
    let headline = Headline::new(Tone::Plain, lead, format!("{earlier} → {later}"));
    let content = html! {
        <>
            <p class="backup-body ink2">{ rest }</p>
            if let Some(other) = other.as_ref().filter(|other| other.info.checksum == Checksum::Mismatch) {
                <p class="notice err" role="alert"><b>{ &other.name }</b>{ t.s(msg::SNAPSHOT_CHECKSUM) }</p>
            }
            if summary.are_different_clusters {
                <p class="notice warning" role="alert">{ t.s(msg::BACKUP_OTHER_CLUSTER) }</p>
            }
            if !groups.is_empty() {
                <div class="backup-body scroll">
                    <table class="table differences">
                        <thead>
                            <tr>
                                <th><span class="visually-hidden">{ t.s(msg::SNAPSHOT_MARK) }</span></th>
                                <th>{ t.s(msg::SNAPSHOT_OBJECT) }</th>
                                <th>{ t.s(msg::SNAPSHOT_CHANGE) }</th>
                                <th>{ t.s(msg::SNAPSHOT_REVISION) }</th>
                            </tr>
                        </thead>
                        for (index, group) in groups.iter().enumerate() {
                            <Group
                                key={&*group.namespace}
                                ui={ui.clone()}
                                differences={differences.clone()}
                                {index}
                                comparison={comparison.clone()}
                            />
                        }
                    </table>
                </div>
                <div class="export-bar">
                    { export::button(ui, state, say!(t, msg::SNAPSHOT_EXPORT_OBJECTS, n = num(count)), count, chosen) }
                    <span class="ink2">{ say!(t, msg::SNAPSHOT_EXPORT_FROM, state = earlier) }</span>
                    { export::option(ui, state) }
                </div>
            }
        </>
    };
    let figure = move |Size { height, .. }| {
        html! {
            <div class="backup-view" data-cell="differences" style={format!("height:{height}px")}>
                { content.clone() }
            </div>
        }
    };
    html! { <ViewLayout ui={ui.clone()} {headline} tools={vec![(Tool::Chooser, end)]} {figure} /> }
}

#[derive(Properties, PartialEq)]
struct GroupProps {
    ui: Ui,
    differences: Ptr<Differences>,
    index: usize,
    comparison: Comparison,
}

/// Renders a checkbox that changes the marks.
fn mark(
    props: &GroupProps,
    name: &str,
    checked: bool,
    change: impl Fn(&mut ExportMarks, &ChangeGroup) + 'static,
) -> Html {
    let (ui, marks) = (props.ui.clone(), props.comparison.marks.clone());
    let (label, differences, index) =
        (say!(ui.t, msg::SNAPSHOT_MARK_ONE, name), props.differences.clone(), props.index);
    let onchange = move |_| {
        let mut marks = (*marks).clone();
        change(&mut marks, &differences.groups[index]);
        ui.dispatch(SnapshotAction::Mark(marks));
    };
    html! { <input type="checkbox" aria-label={label} {checked} {onchange} /> }
}

fn revisions(t: T, revisions: Option<[i64; 2]>) -> String {
    match revisions {
        None => t.s(msg::SNAPSHOT_REVISION_UNKNOWN).into(),
        Some([first, last]) if first == last => first.to_string(),
        Some([first, last]) => format!("{first}–{last}"),
    }
}

#[component(Group)]
fn group(props: &GroupProps) -> Html {
    let (t, group) = (props.ui.t, &props.differences.groups[props.index]);
    let (shows_all, opened) = (use_state_eq(|| false), use_state_eq(|| None));
    let title = match &group.namespace[..] {
        "" => t.s(msg::SNAPSHOT_CLUSTER_SCOPED).into(),
        name => say!(t, msg::SNAPSHOT_NAMESPACE, name),
    };
    let shown = &group.changes[..group.changes.len().min(if *shows_all { usize::MAX } else { FIRST_ROWS })];
    let (more, deleted) = (group.totals.sum() - shown.len() as u64, group.totals.deleted);
    let is_marked = props.comparison.marks.count(group)[0] == deleted;
    let expander = shows_all.setter();
    html! {
        <tbody>
            <tr class="group">
                <td>if deleted > 0 { { mark(props, &title, is_marked, ExportMarks::toggle_group) } }</td>
                <th scope="rowgroup">{ &title }</th>
                <td>
                    <span class={(deleted > 0).then_some("deleted")}>
                        { backup::totals(t, &group.totals) }
                    </span>
                </td>
                <td>{ revisions(t, group.revisions) }</td>
            </tr>
            { for shown.iter().enumerate().map(|(index, change)| rows(props, change, index, &opened)) }
            if more > 0 {
                <tr>
                    <td />
                    <td colspan="3" class="object ink2">
                        if shown.len() < group.changes.len() {
                            <button
                                class="link"
                                data-do="more-changes"
                                onclick={move |_| expander.set(true)}
                            >
                                { say!(t, msg::SNAPSHOT_MORE, n = num(more)) }
                            </button>
                        } else {
                            { say!(t, msg::SNAPSHOT_UNLISTED, n = num(more)) }
                        }
                    </td>
                </tr>
            }
        </tbody>
    }
}

/// Renders a change and, if it is the `opened` one, its fields.
fn rows(props: &GroupProps, change: &Change, index: usize, opened: &UseStateHandle<Option<usize>>) -> Html {
    let (ui, Change { object, revision, kind }) = (&props.ui, change);
    let (t, key, is_deleted) = (ui.t, object.key.clone(), *kind == ChangeKind::Deleted);
    let name = if object.name.as_bytes() == key {
        object.name.clone()
    } else {
        format!("{} {}", object.kind, object.name)
    };
    let (text, is_open, opener) = (backup::change(t, change), **opened == Some(index), opened.setter());
    let is_marked = props.comparison.marks.includes(object, is_deleted);
    let tone =
        is_deleted.then_some("deleted").or(matches!(kind, ChangeKind::Unreadable(_)).then_some("warn"));
    let shows_secrets = props.comparison.shows_secrets;
    html! {
        <>
            <tr>
                <td>
                    if *kind != ChangeKind::Added {
                        { mark(props, &name, is_marked, move |marks, _| marks.toggle(&key)) }
                    }
                </td>
                <td class="object wrap" lang="en">{ &name }</td>
                <td class="wrap">
                    if let ChangeKind::Changed(_) = kind {
                        <button
                            class="link mono"
                            aria-expanded={is_open.to_string()}
                            onclick={move |_| opener.set((!is_open).then_some(index))}
                        >
                            { text }
                        </button>
                    } else {
                        <span class={tone}>{ text }</span>
                    }
                </td>
                <td>{ revisions(t, revision.map(|n| [n, n])) }</td>
            </tr>
            if let (ChangeKind::Changed(fields), true) = (kind, is_open) {
                <tr>
                    <td />
                    <td colspan="3" class="fields">
                        { crate::highlight::other_object(html! {
                            <DiffView ui={ui.clone()} diff={fields.diff.clone()} rows={DIFF_ROWS} />
                        }) }
                        if object.resource == "secrets" {
                            <label class="row">
                                <input
                                    type="checkbox"
                                    data-do="show-secrets"
                                    checked={shows_secrets}
                                    onchange={ui.on(SnapshotAction::ShowSecrets(!shows_secrets))}
                                />
                                { t.s(msg::SNAPSHOT_SHOW_SECRETS) }
                            </label>
                        }
                    </td>
                </tr>
            }
        </>
    }
}
