//! A world with, perhaps, a lesson in it: what the page's engine runs, and what a replay runs.

use crate::attempt::{Session, about};
use crate::format::Lesson;
use crate::result::{ENGINE, Outcome};
use protocol::host::Boot;
use protocol::lesson::Lang;
use protocol::query::{Query, QueryResult, SubscriptionId};
use protocol::{Command, Event, RunProgress, View};
use session::share_link;
use std::collections::BTreeMap;

/// See the module's text.
pub struct Desk {
    world: session::Session,
    session: Option<Box<Session>>,
    /// Windows on the lesson, and what was sent last.
    windows: BTreeMap<SubscriptionId, (Lang, Vec<u8>)>,
    events: Vec<Event>,
    /// The lesson's window may show something else now.
    changed: bool,
}

/// What is wrong with a lesson's file, as one text.
fn parse(text: &str) -> Result<Lesson, String> {
    Lesson::parse(text).map_err(|faults| faults.iter().map(|f| f.to_string()).collect::<Vec<_>>().join("\n"))
}

impl Desk {
    /// Makes the world, and begins the lesson in it. A saved world has none.
    ///
    /// # Errors
    /// A configuration that makes no sense, a damaged saved world or lesson, in words for the reader.
    pub fn boot(mut boot: Boot) -> Result<Desk, String> {
        let lesson = match boot.lesson.take().filter(|_| boot.saved.is_none()) {
            Some(text) => Some(parse(&text)?),
            None => None,
        };
        if let Some(l) = &lesson {
            boot.config = l.world.clone();
        }
        let world = session::Session::boot(boot)?;
        let begin = |lesson: Lesson| -> Result<Box<Session>, String> {
            for (path, text) in &lesson.files {
                world.world().write_file(path, text.as_bytes()).map_err(|e| format!("{path}: {e}"))?;
            }
            Ok(Box::new(Session::new(lesson, &world)))
        };
        let session = lesson.map(begin).transpose()?;
        Ok(Desk { world, session, windows: BTreeMap::new(), events: Vec::new(), changed: true })
    }

    /// Makes the world for a replay: nobody looks at it.
    ///
    /// # Errors
    /// As [`Desk::boot`].
    pub fn unseen(lesson: String) -> Result<Desk, String> {
        let mut desk = Desk::boot(Boot { lesson: Some(lesson), ..Boot::default() })?;
        desk.world.disable_metrics();
        Ok(desk)
    }

    /// The playground that the lesson, if there is one, is played in.
    pub fn world(&self) -> &session::Session {
        &self.world
    }

    /// The lesson, if there is one.
    pub fn session(&self) -> Option<&Session> {
        self.session.as_deref()
    }

    /// Takes a command; what it caused comes with [`Desk::take_events`].
    pub fn handle(&mut self, command: Command) {
        match command {
            Command::View(View::Subscribe { id, query: Query::Lesson { lang } })
                if self.session.is_some() =>
            {
                self.windows.insert(id, (lang, Vec::new()));
                self.changed = true;
            }
            Command::View(View::Lesson { request_id, text, lang }) => {
                let about = parse(&text).map(|l| about(&l, lang));
                self.events.push(Event::Lesson { request_id, about });
            }
            Command::Input(input) if self.session.is_some() => {
                if !matches!(input, protocol::Input::Lesson(_)) {
                    self.world.handle(Command::Input(input.clone()));
                }
                if let Some(s) = &mut self.session {
                    s.input(&input, &self.world);
                }
                self.changed = true;
            }
            command => {
                if let Command::View(View::Subscribe { id, .. } | View::Unsubscribe { id }) = &command {
                    self.windows.remove(id);
                }
                self.world.handle(command);
            }
        }
    }

    /// Runs a slice; see `engine::World::run`.
    pub fn run(&mut self, max: u64, until: u64, pass_stops: bool) -> RunProgress {
        let Some(session) = &mut self.session else { return self.world.run(max, until, pass_stops) };
        let changed = &mut self.changed;
        self.world.run_observed(max, until, pass_stops, &mut |world| {
            if session.wants_to_look(world) {
                session.look(world);
                *changed = true;
            }
        })
    }

    /// Sends the lesson's windows whose content changed.
    fn refresh(&mut self) {
        if !core::mem::take(&mut self.changed) {
            return;
        }
        let Some(session) = &self.session else { return };
        for (id, (lang, sent)) in &mut self.windows {
            let window = QueryResult::Lesson(Box::new(session.window(&self.world, *lang)));
            let bytes = protocol::encode(&window);
            if *sent != bytes {
                *sent = bytes;
                self.events.push(Event::QueryResult { id: *id, result: Box::new(window) });
            }
        }
    }

    /// How far the world has got.
    pub fn progress(&self) -> RunProgress {
        self.world.progress()
    }

    /// What the page has not been told yet.
    pub fn take_events(&mut self) -> Vec<Event> {
        self.refresh();
        let mut events = self.world.take_events();
        events.append(&mut self.events);
        events
    }

    /// Creates the text of a share link from the worker's input log. Fails during a lesson.
    pub fn link(&self, log: &[u8]) -> Result<Vec<u8>, String> {
        if self.session.is_some() {
            return Err("a lesson is passed on as its file".to_owned());
        }
        share_link::encode(&self.world, log, ENGINE)
    }

    /// Converts a share link or a result file to a replay message. That of a result has no boot message.
    pub fn open(text: &[u8]) -> Result<Vec<u8>, String> {
        if let Some(message) = share_link::decode(text, ENGINE)? {
            return Ok(message);
        }
        let result = Outcome::parse(text)?;
        share_link::check_engine(&result.engine, ENGINE)?;
        share_link::replay_message(&[], vec![share_link::Run { end: result.end, inputs: result.inputs }])
    }

    /// See [`session::Session::save`].
    pub fn save(&mut self) -> Vec<u8> {
        self.world.save()
    }
}
