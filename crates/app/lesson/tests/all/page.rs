//! Drives the page's [`update`] against a real session. A test sends the messages of clicks, and looks at the state.

use lesson::LessonSession;
use page_state::components::documents::DocumentAction;
use page_state::frame::step::{self, Offer};
use page_state::frame::teaching::Teaching;
use page_state::frame::transport::primary::Primary;
use page_state::learn::course::Course;
use page_state::page::{
    CommandIntent, Effect, EffectResult, LessonIntent, Message, Page, SteppingIntent, TerminalEffect, update,
};
use page_state::stepper::Screen;
use page_state::view::{View, ViewAction};
use protocol::host::{self, Boot};
use protocol::lesson::Step;
use protocol::worker::{self, Cause, ClusterKind, Start};
use protocol::{Command, Event, Input, RunProgress, ViewKind};
use session::Session;
use trace::Phase::{self, Admission, Encode, Encrypt, Key, Replicate, Request, Store};

/// How long a running cluster runs after each message, in virtual ns.
const PAUSE: u64 = 1_000_000_000;
const CONFIG_MAP: &str = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}";

/// Applies commands, runs until a virtual time, and returns what has happened.
type Engine = Box<dyn FnMut(Vec<Command>, u64) -> (RunProgress, Vec<Event>)>;

/// A page that is connected to an engine. There is no worker, so nothing can be rewound or replaced.
struct Browser {
    page: Page,
    engine: Engine,
    /// The lines that the page has typed.
    typed: Vec<String>,
}

fn response(progress: &RunProgress, events: Vec<Event>, start: Option<Start>) -> Message {
    let bytes = [&host::head(progress)[..], &protocol::encode(&events)].concat().into();
    let (cause, start) = (if start.is_some() { Cause::Started } else { Cause::Update }, start.map(Box::new));
    let response =
        worker::Response { bytes, cause, newest: progress.event, sequence: 0, replayed_at: None, start };
    vec![worker::Message::Response(response)].into()
}

impl Browser {
    fn playground() -> Browser {
        let mut session = Session::boot(Boot::default()).unwrap();
        Browser::start(
            ClusterKind::Own,
            session.progress(),
            Box::new(move |commands, until| {
                commands.into_iter().for_each(|command| session.handle(command));
                (session.run(u64::MAX, until, false), session.take_events())
            }),
        )
    }

    fn lesson(text: &str) -> Browser {
        let mut session = LessonSession::boot(text, lesson::Variant::Default).unwrap();
        Browser::start(
            ClusterKind::Lesson,
            session.progress(),
            Box::new(move |commands, until| {
                commands.into_iter().for_each(|command| session.handle(command));
                (session.run(u64::MAX, until, false), session.take_events())
            }),
        )
    }

    fn start(kind: ClusterKind, progress: RunProgress, engine: Engine) -> Browser {
        let (page, _) = Page::new(View::new("~/a.yaml", CONFIG_MAP), Course::default(), None);
        let mut browser = Browser { page, engine, typed: Vec::new() };
        browser.send(response(&progress, Vec::new(), Some(Start { kind, ..Start::default() })));
        browser.send(Input::TermOpen { term: 1, cols: 80, rows: 24 });
        browser
    }

    /// Sends a message, and lets page and engine respond to each other until the page has nothing more to send.
    fn send(&mut self, message: impl Into<Message>) {
        let mut commands = self.apply(message.into());
        let until = self.page.session().progress.now + PAUSE;
        loop {
            let (progress, events) = (self.engine)(commands, until);
            commands = self.apply(response(&progress, events, None));
            if commands.is_empty() {
                return;
            }
        }
    }

    /// Applies a message, types what the page asks for, and returns its commands for the engine.
    fn apply(&mut self, message: Message) -> Vec<Command> {
        let effects = update(&mut self.page, message);
        let perform = |effect| match effect {
            Effect::Send(command) => vec![command],
            Effect::Terminals(TerminalEffect::Prompt(line)) => self.apply(EffectResult::Prompt(line).into()),
            Effect::Terminals(TerminalEffect::Type(term, line)) => {
                self.typed.push(line.clone());
                self.apply(CommandIntent::Enter(term, line).into())
            }
            _ => Vec::new(),
        };
        effects.into_iter().flat_map(perform).collect()
    }

    fn phase(&self) -> Option<Phase> {
        let Screen::Phase(phase) = self.page.view().stepper.cursor(&self.page.session().path).screen else {
            return None;
        };
        Some(phase)
    }

    fn written_key(&self) -> Option<&[u8]> {
        Some(&self.page.session().now.writer.as_ref()?.written.as_ref()?.key)
    }

    /// Returns the step in the panel, with its index.
    fn step(&self) -> (usize, Step) {
        let (lesson, index) = Teaching::of(self.page.session(), self.page.view()).panel.unwrap();
        (index, lesson.steps[index].clone())
    }

    /// Presses the button of the current action.
    fn take_offer(&mut self) {
        let offer = Offer::of(self.step().1.current().unwrap().1, self.page.session()).unwrap();
        self.send(LessonIntent::Take(offer));
    }
}

#[test]
fn apply_writes_the_editors_text_and_follows_its_request() {
    let mut browser = Browser::playground();
    browser.send(ViewAction::Editor(DocumentAction::Text(CONFIG_MAP.replace("name: a", "name: b").into())));
    browser.send(CommandIntent::Apply(false));
    let (session, view) = (browser.page.session(), browser.page.view());
    assert_eq!(browser.typed, ["kubectl apply -f a.yaml"]);
    assert_eq!(browser.written_key(), Some(&b"/registry/configmaps/default/b"[..]));
    assert!(session.path.steps.finished && session.path.written.is_some() && !session.paused());
    assert!(!view.editor.doc.edited);
}

#[test]
fn the_primary_button_steps_through_a_write_and_nothing_is_stored_before_its_phase() {
    let mut browser = Browser::playground();
    for phase in [Request, Admission, Key, Encode, Encrypt, Replicate, Store] {
        browser.send(SteppingIntent::Primary);
        assert_eq!((browser.phase(), browser.written_key().is_some()), (Some(phase), phase == Store));
        assert!(browser.page.session().paused());
    }
    browser.send(SteppingIntent::Resume);
    assert!(browser.page.session().path.steps.finished && !browser.page.session().busy(1));
    assert_ne!(Primary::of(browser.page.session(), browser.page.view()), Primary::Apply);
}

#[test]
fn a_lesson_opens_each_step_and_a_double_click_skips_none() {
    let mut browser = Browser::lesson(&format!(
        r#"{{format: 1, id: a, title: A, files: {{~/b.yaml: '{CONFIG_MAP}'}}, steps: [
        {{text: A, stage: {{view: overview, open: ~/b.yaml}}, actions: [
          {{goal: 'key("/registry/configmaps/default/a") != null', text: B}}, {{step: admission}}]}},
        {{text: C, stage: {{view: overview}}, actions: [{{run: kubectl get configmap a}}, {{enter: revision, text: D}}]}}]}}"#
    ));
    assert_eq!(browser.page.view().editor.opening.as_deref(), Some("~/b.yaml"));
    let line = "kubectl apply -f b.yaml".into();
    browser.send(LessonIntent::Shortcut(vec![Input::TermLine { term: 1, line }]));
    assert_eq!(step::current_index(&browser.step().1), Some(1));
    while !browser.step().1.is_complete {
        assert_ne!(browser.phase(), Some(Admission), "the engine has not heard of the selection");
        browser.take_offer();
    }
    assert_eq!(browser.phase(), Some(Admission));

    browser.send(ViewAction::Show(ViewKind::Raft));
    browser.send(LessonIntent::Continue(0));
    browser.send(LessonIntent::Continue(0));
    assert_eq!((browser.step().0, browser.page.view().view_kind), (1, ViewKind::Overview));
    browser.take_offer();
    assert_eq!(browser.typed.last().unwrap(), "kubectl get configmap a");
    assert_eq!(step::current_index(&browser.step().1), Some(1));
}
