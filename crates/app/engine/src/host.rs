//! One request, one answer: the bytes of `protocol::host` around a world. Safe code; `export.rs` holds the rest.

use protocol::host::{self, Boot, Op};
use protocol::{Command, Config, Event, RunProgress};

/// A world as the host sees it: commands in, events out, time in slices.
pub trait World: Sized {
    /// Makes the world; a damaged saved world is an error, in words for the reader.
    fn boot(boot: Boot) -> Result<Self, String>;
    /// Takes a command and answers with the events it caused.
    fn handle(&mut self, command: Command) -> Vec<Event>;
    /// Runs at most `max` events and not beyond virtual time `until` (ns), or until a stop that was asked for. With
    /// `pass_stops` only `max` and `until` end it: a rerun up to an event index.
    fn run(&mut self, max: u64, until: u64, pass_stops: bool) -> RunProgress;
    /// How far the world has got.
    fn progress(&self) -> RunProgress;
    /// What has happened since this was last asked.
    fn take_events(&mut self) -> Vec<Event>;
    /// The next piece of everything that survives a reload, see [`Op::Save`]; `dirty` is false afterwards.
    fn save(&mut self) -> Vec<u8>;
    /// The result file of the running lesson, from the learner's name and the log of inputs; see [`Op::Result`].
    fn result(&self, learner: &str, log: &[u8]) -> Result<Vec<u8>, String>;
    /// The world as a text for a link; see [`Op::Link`].
    fn link(&self, log: &[u8]) -> Result<Vec<u8>, String>;
    /// What such a text says; see [`Op::Open`].
    fn open(text: &[u8]) -> Result<Vec<u8>, String>;
    /// What a script printed in a world of its own, and its traces; see [`Op::Script`].
    fn script(config: Config, script: &str) -> Result<(Vec<u8>, String), String>;
}

/// Answers one request; the world is made by the first, `Boot`.
pub fn answer<W: World>(state: &mut Option<W>, request: &[u8]) -> Vec<u8> {
    match try_answer(state, request) {
        Ok(bytes) => bytes,
        Err(why) => {
            let mut bytes = vec![255];
            bytes.extend_from_slice(why.as_bytes());
            bytes
        }
    }
}

fn try_answer<W: World>(state: &mut Option<W>, request: &[u8]) -> Result<Vec<u8>, String> {
    let (op, body) = request.split_first().ok_or("an empty request")?;
    let op = Op::from_byte(*op).ok_or_else(|| format!("no operation {op}"))?;
    if op == Op::Boot {
        let world = state.insert(W::boot(protocol::decode(body)?)?);
        return Ok(with_events(world, Vec::new()));
    }
    if op == Op::Open {
        // Whoever asks goes on with the world that runs, if one does.
        let ran = state.as_ref().map_or_else(RunProgress::default, W::progress);
        return Ok([&host::head(&ran)[..], &W::open(body)?].concat());
    }
    if op == Op::Script {
        let (config, script) = protocol::decode::<(Config, String)>(body)?;
        let (printed, traces) = W::script(config, &script)?;
        let len = (printed.len() as u32).to_le_bytes();
        return Ok([&host::head(&RunProgress::default())[..], &len, &printed, traces.as_bytes()].concat());
    }
    let world = state.as_mut().ok_or("the world has not been made")?;
    match op {
        Op::Boot | Op::Open | Op::Script => unreachable!("handled above"),
        Op::Link => Ok([&host::head(&world.progress())[..], &world.link(body)?].concat()),
        Op::Command => {
            let events = world.handle(protocol::decode(body)?);
            Ok(with_events(world, events))
        }
        Op::Run => {
            let body: &[u8; 17] = body.try_into().map_err(|_| "run: 17 bytes are wanted")?;
            let number = |at: usize| u64::from_le_bytes(body[at..at + 8].try_into().expect("eight bytes"));
            let ran = world.run(number(0), number(8), body[16] & host::PASS_STOPS != 0);
            if body[16] & host::KEEP_EVENTS != 0 {
                return Ok([&host::head(&ran)[..], &protocol::encode(&Vec::<Event>::new())].concat());
            }
            Ok(with_events(world, Vec::new()))
        }
        Op::Save => {
            let blob = world.save();
            let mut bytes = host::head(&world.progress()).to_vec();
            bytes.extend_from_slice(&blob);
            Ok(bytes)
        }
        Op::Result => {
            let cut = "result: the learner's name is cut short";
            let (len, body) = body.split_first_chunk::<4>().ok_or(cut)?;
            let (learner, log) = body.split_at_checked(u32::from_le_bytes(*len) as usize).ok_or(cut)?;
            let file = world.result(&String::from_utf8_lossy(learner), log)?;
            Ok([&host::head(&world.progress())[..], &file].concat())
        }
    }
}

fn with_events<W: World>(world: &mut W, mut events: Vec<Event>) -> Vec<u8> {
    events.extend(world.take_events());
    let mut bytes = host::head(&world.progress()).to_vec();
    bytes.extend(protocol::encode(&events));
    bytes
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::{Mode, Run, SubscriptionId, View};

    /// A world that counts.
    #[derive(Default)]
    struct Counter {
        ran: RunProgress,
        events: Vec<Event>,
    }

    impl World for Counter {
        fn boot(boot: Boot) -> Result<Self, String> {
            match boot.saved {
                Some(_) => Err("the file is cut short".into()),
                None => Ok(Counter::default()),
            }
        }
        fn handle(&mut self, command: Command) -> Vec<Event> {
            if command == Command::Run(Run::Fast) {
                self.ran.mode = Mode::Fast;
            }
            vec![Event::Clear { term: 1 }]
        }
        fn run(&mut self, max: u64, until: u64, _pass_stops: bool) -> RunProgress {
            self.ran.event += max;
            self.ran.now = until;
            self.events.push(Event::Clear { term: 2 });
            self.ran
        }
        fn progress(&self) -> RunProgress {
            self.ran
        }
        fn take_events(&mut self) -> Vec<Event> {
            std::mem::take(&mut self.events)
        }
        fn save(&mut self) -> Vec<u8> {
            b"disks".to_vec()
        }
        fn result(&self, learner: &str, log: &[u8]) -> Result<Vec<u8>, String> {
            Ok([learner.as_bytes(), log].concat())
        }
        fn link(&self, log: &[u8]) -> Result<Vec<u8>, String> {
            Ok(log.to_vec())
        }
        fn open(text: &[u8]) -> Result<Vec<u8>, String> {
            Ok(text.to_vec())
        }
        fn script(_: Config, script: &str) -> Result<(Vec<u8>, String), String> {
            Ok((script.into(), "traces".into()))
        }
    }

    fn request(op: Op, body: &[u8]) -> Vec<u8> {
        [&[op as u8], body].concat()
    }

    #[test]
    fn a_session_of_requests() {
        let mut world: Option<Counter> = None;
        let boot = protocol::encode(&Boot::default());
        assert!(host::split(&answer(&mut world, &request(Op::Boot, &boot))).is_ok());
        let bytes = answer(&mut world, &request(Op::Command, &protocol::encode(&Command::Run(Run::Fast))));
        let (ran, body) = host::split(&bytes).unwrap();
        assert_eq!(ran.mode, Mode::Fast);
        assert_eq!(protocol::decode::<Vec<Event>>(body), Ok(vec![Event::Clear { term: 1 }]));
        let slice = [10u64.to_le_bytes(), 2_000u64.to_le_bytes()].concat();
        let bytes = answer(&mut world, &request(Op::Run, &[&slice[..], &[0]].concat()));
        let (ran, body) = host::split(&bytes).unwrap();
        assert_eq!((ran.event, ran.now), (10, 2_000));
        assert_eq!(protocol::decode::<Vec<Event>>(body), Ok(vec![Event::Clear { term: 2 }]));
        assert_eq!(host::split(&answer(&mut world, &request(Op::Save, &[]))).unwrap().1, b"disks");
        assert_eq!(
            host::split(&answer(&mut world, &request(Op::Result, b"\x02\0\0\0melog"))).unwrap().1,
            b"melog"
        );
        // To read a file is nothing to the world that runs.
        let bytes = answer(&mut world, &request(Op::Open, b"file"));
        let (ran, body) = host::split(&bytes).unwrap();
        assert_eq!((ran.event, body), (10, &b"file"[..]));
        let script = protocol::encode(&(Config::default(), "ls"));
        let bytes = answer(&mut world, &request(Op::Script, &script));
        assert_eq!(host::split(&bytes).unwrap().1, b"\x02\0\0\0lstraces");
    }

    #[test]
    fn what_is_not_understood_is_said() {
        let mut world: Option<Counter> = None;
        let why = |world: &mut Option<Counter>, bytes: &[u8]| host::split(&answer(world, bytes)).unwrap_err();
        assert_eq!(why(&mut world, &[]), "an empty request");
        assert_eq!(why(&mut world, &[77]), "no operation 77");
        let view = protocol::encode(&Command::View(View::Unsubscribe { id: SubscriptionId(1) }));
        assert_eq!(why(&mut world, &request(Op::Command, &view)), "the world has not been made");
        let boot = protocol::encode(&Boot { saved: Some(vec![1]), ..Boot::default() });
        assert_eq!(why(&mut world, &request(Op::Boot, &boot)), "the file is cut short");
        let boot = protocol::encode(&Boot::default());
        answer(&mut world, &request(Op::Boot, &boot));
        assert_eq!(why(&mut world, &request(Op::Run, &[1, 2])), "run: 17 bytes are wanted");
        assert_eq!(
            why(&mut world, &request(Op::Result, b"\x09\0\0\0me")),
            "result: the learner's name is cut short"
        );
    }
}
