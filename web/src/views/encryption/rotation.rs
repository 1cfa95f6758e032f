//! The four steps of a key rotation. Each is applied to the running cluster.

use protocol::query::encryption::{Encryption, Rotation, RotationStep, SECRET, StoredState};
use yew::prelude::*;

use crate::actions::{ask, encrypt};
use crate::i18n::{T, num};
use crate::ui::{Ui, icon};

pub fn steps(ui: &Ui, e: &Encryption, paused: bool) -> Html {
    if e.rotation.is_empty() && e.error.is_empty() {
        return html! { <p class="ink2">{ ui.t.s("encryption.rotation.none") }</p> };
    }
    html! { <ol class="plain rot">{ for (1..).zip(&e.rotation).map(|(n, s)| step(ui.t, e, n, s, paused)) }</ol> }
}

fn step(t: T, e: &Encryption, n: usize, s: &RotationStep, paused: bool) -> Html {
    let args = [("key", s.key.clone()), ("n", num(s.values))];
    let (what, after) = match s.kind {
        Rotation::Add => ("rotate.add", "rotate.add.after"),
        Rotation::Promote => ("rotate.promote", "rotate.promote.after"),
        Rotation::Rewrite => ("rotate.rewrite", "rotate.rewrite.after"),
        Rotation::Remove if s.values > 0 => ("rotate.remove", "rotate.remove.breaks"),
        Rotation::Remove => ("rotate.remove", "rotate.remove.after"),
    };
    let breaks = s.kind == Rotation::Remove && s.values > 0;
    let config = s.config.clone();
    let command = rewrite_command(e).unwrap_or_default();
    let shown = (s.kind == Rotation::Rewrite && s.possible).then(|| command.clone());
    let go = Callback::from(move |_: MouseEvent| {
        if config.is_empty() {
            ask::run(&command, paused);
        } else {
            encrypt::turn(Some(config.replace(SECRET, &encrypt::secret())), paused);
        }
    });
    html! {
        <li class={classes!(s.next.then_some("next"), (!s.possible).then_some("off"))} aria-current={s.next.then_some("step")}>
            <span class="num">{ n }</span>
            <span class="what"><b>{ t.f(what, &args) }</b><span class={classes!("lab", breaks.then_some("bad"))}>{ if breaks { "✕ " } else { "" } }{ t.f(after, &args) }</span>
                if let Some(command) = shown { <code class="lab" lang="en">{ command }</code> }</span>
            <button class="btn sm" disabled={!s.possible} data-do={what} onclick={go}>if s.next { { icon("forward") } }{ t.s("rotate.do") }</button>
        </li>
    }
}

/// Returns the command that writes every resource with stale values again, or `None` if there is none.
pub fn rewrite_command(e: &Encryption) -> Option<String> {
    let mut names: Vec<&str> =
        e.stored.iter().filter(|s| s.state == StoredState::Stale).map(|s| s.resource.as_str()).collect();
    names.dedup();
    let list = Some(names.join(",")).filter(|list| !list.is_empty())?;
    // `replace` also rewrites the last-applied annotation, after which a Pod can no longer be applied.
    Some(match names.contains(&"pods") {
        true => format!("kubectl annotate {list} --all --all-namespaces --overwrite rewritten=$(date +%s)"),
        false => format!("kubectl get {list} --all-namespaces -o json | kubectl replace -f -"),
    })
}
