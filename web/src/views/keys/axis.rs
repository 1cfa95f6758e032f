//! The revision axis: writes by key prefix, the generations of the selected key, the compacted range, and a slider for
//! reading at an earlier revision.

use protocol::query::axis::{Axis, AxisRow};
use protocol::query::{Key, KeyRow};
use yew::prelude::*;

use crate::actions::step;
use crate::state::Ptr;
use crate::state::view::{KeysAction, ViewAction};
use crate::state::views::keys::list::KeyListAction;
use crate::ui::{TableToggle, Ui, key_text};
use i18n::{T, msg, num, say};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub axis: Ptr<Axis>,
    pub history: Option<Ptr<Key>>,
    /// The revision to read at; `None` for the latest.
    pub at: Option<i64>,
    /// The latest revision. The axis ends there even while the cluster is rewound.
    pub latest: i64,
    /// While the cluster is rewound, the index of the latest event.
    pub now: Option<u64>,
    /// Whether the keys come from a database file, which cannot be rewound.
    pub read_only: bool,
    /// Whether the newest revision of the axis can be called the latest.
    pub is_current: bool,
    pub table: bool,
}

/// One generation of a key, from its creation to its deletion.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Generation {
    pub created: i64,
    pub ended: Option<i64>,
    pub revisions: Vec<i64>,
}

/// Splits a key's history into generations.
pub fn generations(history: &[KeyRow]) -> Vec<Generation> {
    let mut out: Vec<Generation> = Vec::new();
    for row in history {
        match out.last_mut() {
            Some(last) if row.version == 0 => last.ended = Some(row.mod_revision),
            Some(last) if last.created == row.create_revision => last.revisions.push(row.mod_revision),
            _ if row.version == 0 => {}
            _ => out.push(Generation {
                created: row.create_revision,
                ended: None,
                revisions: vec![row.mod_revision],
            }),
        }
    }
    out
}

#[component(AxisView)]
pub fn axis_view(props: &Props) -> Html {
    let t = props.ui.t;
    let a = &props.axis;
    let last = a.last.max(props.latest);
    let span = (last - a.first).max(1);
    let first = a.first.max(1);
    let x = move |rev: i64| format!("{:.2}%", (rev - first).max(0) as f64 / span as f64 * 100.0);
    let at = props.at.unwrap_or(a.last);
    let past = props.at.is_some() || props.now.is_some();
    let label = if past || !props.is_current { msg::AXIS_AT } else { msg::AXIS_NOW };
    // Dragging the slider reads at that revision. Releasing it rewinds the cluster.
    let view = props.ui.view.clone();
    let slide = Callback::from(move |e: InputEvent| {
        view.dispatch(ViewAction::Keys(KeysAction::At(crate::ui::typed(&e).parse().ok())));
    });
    let (ui, now) = (props.ui.clone(), props.now);
    let back = move || match now {
        Some(event) => step::to(&ui, event),
        None => ui.view.dispatch(ViewAction::Keys(KeysAction::At(None))),
    };
    let (ui, read_only) = (props.ui.clone(), props.read_only);
    let go = {
        let back = back.clone();
        Callback::from(move |e: Event| {
            let value = e.target_dyn_into::<web_sys::HtmlInputElement>().and_then(|i| i.value().parse().ok());
            match value.filter(|revision| *revision < last) {
                Some(_) if read_only => {}
                Some(revision) => step::to_revision(&ui, revision),
                None => back(),
            }
        })
    };
    let back = Callback::from(move |_: MouseEvent| back());
    if props.table {
        return table(props);
    }
    html! {
        <section class="axis" aria-label={t.s(msg::AXIS_LABEL)}>
            <div class="row"><span class="sp" /><TableToggle ui={props.ui.clone()} table=false /></div>
            <div class="ar">
                <span class="lab">
                    <label for="revision">{ say!(t, label, n = num(at.unsigned_abs())) }</label>
                    if past { { " " }<button class="l" onclick={back}>{ t.s(msg::DO_RETURN) }</button> }
                </span>
                <span class="ax">
                    <input
                        id="revision"
                        type="range"
                        min={first.to_string()}
                        max={last.to_string()}
                        value={at.to_string()}
                        oninput={slide}
                        onchange={go}
                    />
                </span>
            </div>
            if let Some(key) = props.history.as_ref().filter(|l| !l.history.is_empty()) {
                <div class="ar gen">
                    <span class="lab strong">{ t.s(msg::AXIS_KEY) }</span>
                    <span class="ax">
                        { for generations(&key.history).iter().map(|g| {
                        let end = g.ended.unwrap_or(a.last);
                        let (from, n) = (num(g.created.unsigned_abs()), num(g.revisions.len() as u64));
                        let title = say!(t, msg::AXIS_GENERATION, from, n);
                        let width = (end - g.created.max(first)).max(0) as f64 / span as f64 * 100.0;
                        html! {
                            <>
                                <i
                                    class={classes!("life", g.ended.is_some().then_some("ended"))}
                                    style={format!("left:{};width:{width:.2}%", x(g.created))}
                                    {title}
                                />
                                { marks("mine", &g.revisions, first, span) }
                                for r in &g.ended { <i class="tomb" style={format!("left:{}", x(*r))}>{ "✕" }</i> }
                            </>
                        }
                    }) }
                    </span>
                </div>
            }
            { for a.rows.iter().map(|r| row(props, r, span)) }
            if a.more > 0 {
                <p class="lab">{ say!(t, msg::CACHE_MORE, n = num(a.more)) }</p>
            }
            <div class="over" aria-hidden="true">
                <span />
                <span class="ax">
                    if a.compacted > 1 {
                        <i
                            class="gone"
                            style={format!("width:{}", x(a.compacted))}
                            title={say!(t, msg::HISTORY_COMPACTED, revision = num(a.compacted.unsigned_abs()))}
                        />
                    }
                    if props.now.is_some() {
                        <i class="gone later" style={format!("left:{}", x(a.last))} />
                    }
                    <i class={classes!("at", past.then_some("past"))} style={format!("left:{}", x(at))} />
                </span>
            </div>
        </section>
    }
}

/// Formats revisions, joining consecutive ones into ranges.
fn ranges(t: T, revisions: &[i64]) -> String {
    let runs = revisions.chunk_by(|a, b| a + 1 == *b);
    let text = |run: &[i64]| match run {
        [from, .., to] => say!(t, msg::RANGE, from = num(from.unsigned_abs()), to = num(to.unsigned_abs())),
        _ => run.iter().map(|r| num(r.unsigned_abs())).collect(),
    };
    runs.map(text).collect::<Vec<_>>().join(" ")
}

/// Renders the axis as a table of prefixes and their revisions.
fn table(props: &Props) -> Html {
    let t = props.ui.t;
    html! {
        <section class="axis" aria-label={t.s(msg::AXIS_LABEL)}>
            <div class="row"><span class="sp" /><TableToggle ui={props.ui.clone()} table=true /></div>
            <table class="tbl">
                <thead>
                    <tr>
                        <th>{ t.s(msg::KEYS_PREFIX) }</th>
                        <th class="r">{ t.s(msg::KEYS_TITLE) }</th>
                        <th>{ t.s(msg::AXIS_PUTS) }</th>
                        <th>{ t.s(msg::AXIS_DELETES) }</th>
                    </tr>
                </thead>
                <tbody>
                    for r in &props.axis.rows {
                        <tr>
                            <td class="mono" lang="en">{ key_text(r.prefix.as_bytes()) }</td>
                            <td class="r">{ num(r.keys) }</td>
                            <td class="wrap mono">{ ranges(t, &r.puts) }</td>
                            <td class="wrap mono">{ ranges(t, &r.deletes) }</td>
                        </tr>
                    }
                </tbody>
            </table>
            if props.axis.more > 0 {
                <p class="lab">{ say!(t, msg::CACHE_MORE, n = num(props.axis.more)) }</p>
            }
        </section>
    }
}

/// Draws a mark at each revision, as a single SVG path.
fn marks(class: &'static str, revisions: &[i64], first: i64, span: i64) -> Html {
    let lines = |y: u8, high: u8| -> String {
        revisions.iter().map(|r| format!("M{} {y}v{high}", (r - first).max(0))).collect()
    };
    html! {
        <svg
            class={classes!("marks", class)}
            viewBox={format!("0 0 {span} 8")}
            preserveAspectRatio="none"
            aria-hidden="true"
        >
            <path d={lines(0, 8)} />
            if class == "del" { <path class="hole" d={lines(1, 6)} /> }
        </svg>
    }
}

fn row(props: &Props, r: &AxisRow, span: i64) -> Html {
    let t = props.ui.t;
    let (view, prefix) = (props.ui.view.clone(), r.prefix.clone());
    let open = Callback::from(move |_: MouseEvent| {
        view.dispatch(ViewAction::Keys(KeysAction::List(KeyListAction::Search(prefix.clone()))))
    });
    let name = key_text(r.prefix.as_bytes());
    let short = name.trim_end_matches('/').rsplit('/').next().unwrap_or(&name).to_string();
    html! {
        <div class="ar">
            <button class="l mono cut" lang="en" title={name.clone()} onclick={open}>{ short }</button>
            <span class="ax">
                <span class="vh">
                    { say!(t, msg::AXIS_ROW, keys = num(r.keys), n = num((r.puts.len() + r.deletes.len()) as u64)) }
                </span>
                { marks("put", &r.puts, props.axis.first, span) }
                { marks("del", &r.deletes, props.axis.first, span) }
            </span>
        </div>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn consecutive_revisions_form_a_range() {
        assert_eq!(ranges(T(i18n::Lang::En), &[3, 38, 39, 40, 1257]), "3 38–40 1,257");
    }

    #[test]
    fn a_deletion_ends_a_generation() {
        let put = |mod_revision, create_revision, version| KeyRow {
            mod_revision,
            create_revision,
            version,
            ..KeyRow::default()
        };
        let tombstone = |mod_revision| KeyRow { mod_revision, ..KeyRow::default() };
        let found = generations(&[put(2, 2, 1), put(5, 2, 2), tombstone(7), put(9, 9, 1)]);
        assert_eq!(
            found,
            [
                Generation { created: 2, ended: Some(7), revisions: vec![2, 5] },
                Generation { created: 9, ended: None, revisions: vec![9] }
            ]
        );
    }
}
