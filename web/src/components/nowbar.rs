//! Transport, clock, just happened, now, next, and the one button that does Next. The same place on every view.

use protocol::Mode;
use trace::{ClusterEvent, Stage};
use yew::prelude::*;

use crate::actions::{apply, hold, step};
use crate::decision;
use crate::i18n::{T, num};
use crate::news;
use crate::sentence;
use crate::state::frame::FrameAction;
use crate::state::session::Session;
use crate::state::view::View;
use crate::ui::{Ui, icon};
use crate::views::overview::pipeline::named;
use crate::views::overview::story;

/// What the primary button does now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Primary {
    ReturnToNow,
    /// The followed request is held: it goes on.
    Release,
    Step,
    LetGo,
    /// A command was typed into this terminal while time stood still.
    Follow(u32),
    Apply,
    /// A manifest, in a world without an API server.
    Unserved,
    /// A step is under way.
    Busy,
    /// The engine is not there yet.
    Loading,
}

pub fn primary(s: &Session, script: bool) -> Primary {
    if !s.ready || s.another {
        return Primary::Loading;
    }
    if s.stepping() {
        return Primary::Busy;
    }
    if s.looking_back() {
        return Primary::ReturnToNow;
    }
    if hold::held(&s.now).is_some() {
        return Primary::Release;
    }
    match (s.now.now.is_some(), s.now.ended.is_some(), s.paused(), s.entered()) {
        (true, false, true, _) => Primary::Step,
        (_, _, true, Some((term, _))) => Primary::Follow(term),
        (_, true, true, _) => Primary::LetGo,
        _ if !script && !s.served() => Primary::Unserved,
        _ => Primary::Apply,
    }
}

/// Does what the primary button says.
pub fn press(ui: &Ui, s: &Session, v: &View) {
    match primary(s, v.doc.is_script()) {
        Primary::ReturnToNow => step::return_to_now(ui, s),
        Primary::Step => step::next_stage(ui),
        Primary::Release => hold::release_and_step(ui, &s.now),
        Primary::Follow(term) => apply::follow_command(ui, term),
        Primary::LetGo => step::let_go(ui, v),
        Primary::Apply => apply::apply_and_follow(ui, &v.doc, !s.paused()),
        Primary::Busy | Primary::Loading | Primary::Unserved => {}
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub session: UseReducerHandle<Session>,
    pub view: UseReducerHandle<View>,
}

/// `00:13.080` and the microseconds.
pub fn clock(ns: u64) -> (String, String) {
    let (us, ms, s) = (ns / 1_000 % 1_000, ns / 1_000_000 % 1_000, ns / 1_000_000_000);
    let main = if s >= 3600 {
        format!("{}:{:02}:{:02}.{ms:03}", s / 3600, s / 60 % 60, s % 60)
    } else {
        format!("{:02}:{:02}.{ms:03}", s / 60, s % 60)
    };
    (main, format!("{us:03}"))
}

/// Nobody leads, and no stage is being looked at that would say more: now and next.
fn election(t: T, s: &Session) -> Option<(String, String)> {
    let stage = s.paused() && (s.now.ended.is_some() || s.now.now.is_some());
    if stage || s.looking_back() { None } else { news::election(t, &s.cluster) }
}

/// How long what happened to the cluster stays what has just happened; virtual nanoseconds.
const RECENT: u64 = 10_000_000_000;

/// When the followed request was last seen doing something; virtual nanoseconds.
fn passed(s: &Session) -> u64 {
    let stops = s.now.last.iter().chain(&s.now.now);
    stops.map(|stop| stop.end.unwrap_or(stop.start)).max().unwrap_or(0)
}

/// The followed request has ended, and the world has gone on since.
fn over(s: &Session) -> bool {
    let ended = s.now.ended.is_some() && !s.paused() && !s.looking_back();
    ended && s.ran.now.saturating_sub(passed(s)) > RECENT
}

/// What came of the request that is looked at, until another command is entered.
fn ended(t: T, s: &Session) -> Option<String> {
    let (end, request) = (s.outcome()?, &s.path.request);
    let last = s.path.spans.iter().map(|stop| stop.event).max()?;
    if s.terms.iter().any(|term| term.since > last) {
        return None;
    }
    let request = format!("{} {}", request.verb, named(&request.target));
    Some(t.f(
        "did.ended",
        &[("request", request), ("code", end.code.to_string()), ("reason", end.reason.clone())],
    ))
}

/// What happened last, if the cluster did it rather than the followed request.
fn news(s: &Session) -> Option<&ClusterEvent> {
    let passed = s.now.last.as_ref().map_or(0, |stop| stop.end.unwrap_or(stop.start));
    s.news.as_ref().filter(|h| h.time >= passed && s.ran.now.saturating_sub(h.time) < RECENT)
}

/// The response was an error of the server's, but the members have applied the write.
fn written(s: &Session) -> bool {
    let failed = s.now.ended.as_ref().is_some_and(|end| end.code >= 500);
    failed && s.path.spans.iter().any(|stop| stop.passed && stop.stage == Stage::Mvcc)
}

/// Label and sentence of the current cell, and its class.
fn now_cell(t: T, s: &Session) -> (String, String, &'static str) {
    if s.download_error.is_some() {
        return (t.s("now.label").into(), t.s("now.unloaded").into(), "cur bad");
    }
    if !s.ready {
        let key = if s.restoring { "now.restoring" } else { "now.loading" };
        return (t.s("now.label").into(), t.f(key, &[]), "cur");
    }
    if s.another {
        return (t.s("now.label").into(), t.s("now.another").into(), "cur");
    }
    let sentence = |s: &Session| match (&s.now.now, &s.now.ended) {
        (_, Some(end)) if end.code >= 400 => {
            let status = format!("{} {}", end.code, end.reason);
            format!("{}: {}", status.trim_end(), end.message)
        }
        (_, Some(end)) if end.code < 400 && s.path.request.verb == "GET" => {
            t.f("now.read", &[("code", end.code.to_string())])
        }
        (_, Some(end)) => t.f("now.ended", &[("code", end.code.to_string()), ("reason", end.reason.clone())]),
        (Some(stop), None) => decision::sentence(t, stop),
        (None, None) => {
            let key = if s.paused() { "now.idle" } else { "now.running" };
            t.f(key, &[("revision", num(s.now.revision.max(s.ran.revision)))])
        }
    };
    let at = s.now.now.as_ref().map(|stop| stop.stage.name().to_owned());
    if s.looking_back() {
        let label = t.f("now.past", &[("event", num(s.ran.event)), ("newest", num(s.newest))]);
        // Whoever went back to an election did not ask about a request.
        let elected = s.election() == Some(s.ran.event);
        let led = news::led(&s.cluster, s.ran.now).filter(|_| elected);
        return (label, led.map_or_else(|| sentence(s), |led| story::sentence(t, &led)), "cur past");
    }
    if let Some(held) = hold::held(&s.now) {
        let stage = held.stage.name().to_owned();
        return (t.f("now.held", &[("station", stage)]), t.s("now.held.text").into(), "cur");
    }
    if let Some((now, _)) = election(t, s) {
        return (t.s("now.label").into(), now, "cur");
    }
    if over(s) {
        let revision = num(s.now.revision.max(s.ran.revision));
        return (t.s("now.label").into(), t.f("now.running", &[("revision", revision)]), "cur");
    }
    let refused = s.now.ended.as_ref().is_some_and(|end| end.code >= 400);
    let error = s.now.now.as_ref().and_then(|stop| stop.attributes.error().map(str::to_owned));
    match (at, error) {
        (Some(at), Some(error)) if s.now.ended.is_none() => {
            (t.f("now.stopped", &[("station", at)]), error, "cur bad")
        }
        (Some(_), _) if refused => {
            let key = if written(s) { "now.refused.written" } else { "now.refused" };
            (t.s(key).into(), sentence(s), "cur bad")
        }
        (Some(at), _) if s.now.ended.is_none() => (t.f("now.at", &[("station", at)]), sentence(s), "cur"),
        _ => (t.s("now.label").into(), sentence(s), "cur"),
    }
}

fn next_sentence(t: T, s: &Session, script: bool) -> String {
    if s.looking_back() {
        return t.s("then.return").into();
    }
    if let Some((_, next)) = election(t, s) {
        return next;
    }
    match (primary(s, script), &s.now.next) {
        (Primary::Loading, _) => String::new(),
        (Primary::Unserved, _) => t.s("then.unserved").into(),
        (Primary::Apply, _) => t.s(if script { "then.run" } else { "then.apply" }).into(),
        (Primary::LetGo, _) => t.s("then.letgo").into(),
        (Primary::Release, _) => t.s("then.release").into(),
        (Primary::Follow(term), _) => t.f("then.follow", &[("n", term.to_string())]),
        (_, Some(stage)) => sentence::next(t, *stage),
        _ if s.path.spans.iter().any(|stop| stop.passed && stop.stage == Stage::Mvcc) => {
            t.s("then.beside").into()
        }
        _ => t.s("then.unknown").into(),
    }
}

/// What the button says, and its key.
pub fn button(t: T, s: &Session, script: bool) -> (String, &'static str) {
    match primary(s, script) {
        Primary::ReturnToNow => (t.s("do.return").into(), "Esc"),
        Primary::Step => match &s.now.next {
            Some(next) => (t.f("do.step", &[("station", next.name().into())]), "→"),
            None => (t.s("do.next").into(), "→"),
        },
        Primary::LetGo => (t.s("do.letgo").into(), "Ctrl ⏎"),
        Primary::Release => (t.s("hold.release").into(), "Ctrl ⏎"),
        Primary::Follow(_) => (t.s("do.follow").into(), "Ctrl ⏎"),
        Primary::Unserved => (t.s("do.apply").into(), ""),
        Primary::Apply => (t.s(if script { "do.run" } else { "do.apply" }).into(), "Ctrl ⏎"),
        Primary::Busy => (t.s("do.busy").into(), ""),
        Primary::Loading if s.download_error.is_some() => (t.s("do.unavailable").into(), ""),
        Primary::Loading => (t.s(if s.restoring { "do.restoring" } else { "do.loading" }).into(), ""),
    }
}

#[component(NowBar)]
pub fn now_bar(props: &Props) -> Html {
    let t = props.ui.t;
    let s = &*props.session;
    let (main, us) = clock(s.ran.now);
    let mode = match (s.ran.mode, s.looking_back()) {
        (_, true) => t.s("clock.past"),
        (Mode::Paused, _) => t.s("clock.paused"),
        (Mode::RealTime { speed: 1000 }, _) => t.s("clock.running"),
        (Mode::RealTime { .. }, _) => t.s("clock.running"),
        (Mode::Fast, _) => t.s("clock.stepping"),
    };
    let just = match (news(s), &s.now.last) {
        (Some(happened), _) => story::sentence(t, happened),
        (_, Some(stop)) if !over(s) => sentence::did(t, stop),
        _ if s.now.now.is_some() && !over(s) => t.s("did.begin").into(),
        _ if s.ready => ended(t, s).unwrap_or_else(|| t.s("did.nothing").into()),
        _ => String::new(),
    };
    let (label, sentence, class) = now_cell(t, s);
    let (text, key) = button(t, s, props.view.doc.is_script());
    let act = {
        let (ui, session, view) = (props.ui.clone(), props.session.clone(), props.view.clone());
        Callback::from(move |_: MouseEvent| press(&ui, &session, &view))
    };
    let idle = matches!(
        primary(s, props.view.doc.is_script()),
        Primary::Busy | Primary::Loading | Primary::Unserved
    );
    html! {
        <section class="now" aria-label={t.s("now.region")}>
            { transport(props) }
            <div class="clock">
                <div class="t">{ main }<span>{ "\u{202f}" }{ us }</span></div>
                <div class="row"><span class="lab">{ mode }</span><span class="sp" />{ speed(props) }</div>
            </div>
            <div class="cell just"><div class="lab">{ t.s("did.label") }</div><p>{ just }</p></div>
            <div class={classes!("cell", class)} aria-live={if s.now.now.is_some() { "polite" } else { "off" }} data-cell="now">
                <div class="lab">if class == "cur bad" { { icon("cross") } }{ label }</div><p title={sentence.clone()}>{ sentence }</p>
                if !s.ready && s.download_error.is_none() { <progress max="100" value={s.download_percent.to_string()} aria-label={t.s("now.loading")} /> }
                if s.moving { <p class="late">{ t.s("now.rewinding") }</p> }
            </div>
            <div class="cell nxt"><div class="lab">{ t.s("next.label") }</div><p>{ next_sentence(t, s, props.view.doc.is_script()) }</p></div>
            <div class="prim">
                <button class="btn primary" onclick={act} disabled={idle} id="primary">{ text }if !key.is_empty() { <kbd aria-hidden="true">{ key }</kbd> }</button>
                <button class="tool" data-do="timeline" aria-label={t.s("timeline.title")} title={t.s("timeline.title")} aria-expanded={props.view.frame.timeline.to_string()}
                    onclick={props.ui.on_frame(FrameAction::ToggleTimeline)}>{ icon(if props.view.frame.timeline { "down" } else { "up" }) }</button>
            </div>
        </section>
    }
}

/// How fast time runs.
fn speed(props: &Props) -> Html {
    let (ui, session) = (props.ui.clone(), props.session.clone());
    let choose = Callback::from(move |e: Event| {
        if let Some(select) = e.target_dyn_into::<web_sys::HtmlSelectElement>()
            && let Ok(speed) = select.value().parse()
        {
            step::speed(&ui, &session, speed);
        }
    });
    html! {
        <select class="speed" aria-label={props.ui.t.s("clock.speed")} onchange={choose}>
            { for step::SPEEDS.iter().map(|(speed, name)| html! {
                <option value={speed.to_string()} selected={*speed == props.view.speed}>{ *name }</option>
            }) }
        </select>
    }
}

/// What the way back to the last stage is called; with it, whether there is none, which it says.
fn first(t: T, s: &Session) -> (String, bool) {
    let reason = match (step::before(s), &s.now.now) {
        _ if !s.ready => return (t.s("transport.first").into(), true),
        (Some(_), _) => return (t.s("transport.first").into(), false),
        (None, Some(_)) => t.s("did.begin"),
        (None, None) => t.s("did.nothing"),
    };
    (format!("{}: {reason}", t.s("transport.first")), true)
}

fn transport(props: &Props) -> Html {
    let t = props.ui.t;
    let s = &props.session;
    let (first, none) = first(t, s);
    let begin = s.ran.event <= s.first || !s.ready;
    let call = |f: fn(&Ui, &Session, &View)| {
        let (ui, session, view) = (props.ui.clone(), props.session.clone(), props.view.clone());
        Callback::from(move |_: MouseEvent| f(&ui, &session, &view))
    };
    let button = |name: &'static str, label: &str, f: fn(&Ui, &Session, &View), disabled: bool| {
        let label = AttrValue::from(label.to_string());
        html! { <button type="button" aria-label={label.clone()} title={label} {disabled} onclick={call(f)} data-do={name}>{ icon(name) }</button> }
    };
    let running = !s.paused();
    html! {
        <div class="transport" role="group" aria-label={t.s("transport.label")}>
            { button("first", &first, |ui, s, _| step::previous_stage(ui, s), none) }
            { button("back", t.s("transport.back"), |ui, s, _| step::previous_event(ui, s), begin) }
            { button(if running { "pause" } else { "run" }, if running { t.s("transport.pause") } else { t.s("transport.run") },
                |_, s, v| step::toggle_run(s, v), !s.ready) }
            { button("forward", t.s("transport.forward"), |ui, _, _| step::next_event(ui), !s.ready) }
            { button("last", t.s("transport.last"), |ui, _, _| step::next_stage(ui), !s.ready) }
        </div>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::Ptr;
    use protocol::RunProgress;
    use protocol::query::{Held, Now, Outcome, StageSpan};

    fn session(now: Now, mode: Mode) -> Session {
        Session {
            ready: true,
            now: Ptr::new(now),
            ran: RunProgress { mode, ..RunProgress::default() },
            ..Session::default()
        }
    }

    #[test]
    fn the_button_does_what_next_says() {
        let going = Mode::RealTime { speed: 1000 };
        assert_eq!(primary(&Session::default(), true), Primary::Loading);
        assert_eq!(primary(&session(Now::default(), going), true), Primary::Apply);
        let at = Now { now: Some(StageSpan::default()), next: Some(Stage::Codec), ..Now::default() };
        assert_eq!(primary(&session(at.clone(), Mode::Paused), true), Primary::Step);
        assert_eq!(primary(&session(at.clone(), Mode::Fast), true), Primary::Busy);
        let ended = Now { ended: Some(Outcome::default()), ..at.clone() };
        assert_eq!(primary(&session(ended, Mode::Paused), true), Primary::LetGo);
        let held = Held { trace: Some(7), stage: Stage::Codec, waiting: vec![] };
        let waits = Now { trace: Some(7), holds: vec![held], ..at.clone() };
        assert_eq!(primary(&session(waits, going), true), Primary::Release);
        let past = Session { newest: 5, ..session(at, Mode::Paused) };
        assert_eq!(primary(&past, true), Primary::ReturnToNow);
    }

    #[test]
    fn the_clock_has_minutes_and_microseconds() {
        assert_eq!(clock(13_080_414_000), ("00:13.080".into(), "414".into()));
        assert_eq!(clock(3_661_000_000_000), ("1:01:01.000".into(), "000".into()));
    }
}
