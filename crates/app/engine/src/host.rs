//! Decodes the worker's requests, dispatches them to the session and encodes the responses.

use lesson::EngineSession;
use protocol::host::{self, Boot, Op};
use protocol::sizing::Update;
use protocol::{Command, Config, Event, Input, Run, RunProgress};
use session::SnapshotSession;
use std::cell::RefCell;
use std::rc::Rc;

/// First byte of an error response; the message follows.
const ERROR: u8 = 255;

/// Everything that an instance keeps between requests. It has a cluster, a database file or a sizing run.
#[derive(Default)]
pub struct State {
    cluster: Option<EngineSession>,
    snapshot: SnapshotSession,
    sizing: Option<sizing::Run>,
}

/// Handles one request in the format of [`protocol::host`]. [`Op::Boot`] creates the session in `state`.
pub fn respond(state: &mut State, request: &[u8]) -> Vec<u8> {
    match dispatch(state, request) {
        Ok((progress, body)) => [&host::head(&progress)[..], &body].concat(),
        Err(message) => [&[ERROR], message.as_bytes()].concat(),
    }
}

fn dispatch(state: &mut State, request: &[u8]) -> Result<(RunProgress, Vec<u8>), String> {
    let State { cluster, snapshot, sizing } = state;
    let (op, body) = request.split_first().ok_or("empty request")?;
    let op = Op::from_byte(*op).ok_or_else(|| format!("unknown operation {op}"))?;
    let response = match (op, cluster.as_mut()) {
        (Op::Boot, _) => {
            protocol::encode(&cluster.insert(EngineSession::boot(protocol::decode(body)?)?).take_events())
        }
        (Op::Restore, _) => {
            let boot = Boot { saved: Some(body.to_vec()), ..Boot::default() };
            protocol::encode(&cluster.insert(EngineSession::boot(boot)?).take_events())
        }
        (Op::Describe, _) => {
            let command = protocol::decode(body)?;
            let (kind, text) = host::describe(&command);
            [&[kind as u8], text.as_bytes()].concat()
        }
        (Op::Open, _) => EngineSession::open(body)?,
        (Op::OpenLink, _) => session::share_link::open(body)?,
        (Op::Script, _) => return Ok((RunProgress::default(), run_script(body)?)),
        (Op::Job, _) => protocol::encode(&lesson::job::run(protocol::decode(body)?)),
        (Op::SnapshotOpen, _) => snapshot
            .open(u64::from_le_bytes(body.try_into().map_err(|_| "snapshot: expected 8 bytes")?))?
            .encode(),
        (Op::SnapshotData, _) => snapshot.supply(body.to_vec().into())?.encode(),
        (Op::SnapshotRequest, _) => snapshot.request(protocol::decode(body)?)?.encode(),
        (Op::SizingStart, _) => {
            *sizing = Some(sizing::Run::start(protocol::decode(body)?)?);
            Vec::new()
        }
        (Op::SizingAdvance, _) => {
            let events = u32::from_le_bytes(body.try_into().map_err(|_| "sizing: expected 4 bytes")?);
            let update = sizing.as_mut().ok_or("the sizing run has not been started")?.advance(events);
            [vec![u8::from(matches!(update, Update::Done { .. }))], protocol::encode(&update)].concat()
        }
        (_, None) => return Err("the cluster has not been started".into()),
        (Op::Command, Some(session)) => {
            let command = protocol::decode(body)?;
            let is_external = matches!(command, Command::Input(Input::External(..)));
            session.handle(command);
            protocol::encode(&if is_external { Vec::new() } else { session.take_events() })
        }
        (Op::TakeReplies, Some(session)) => {
            let replies = session.take_replies();
            if replies.is_empty() { Vec::new() } else { protocol::encode(&replies) }
        }
        (Op::SetSpeed, Some(session)) => {
            let speed = u32::from_le_bytes(body.try_into().map_err(|_| "speed: expected 4 bytes")?);
            session.handle(Command::Run(if speed == 0 { Run::Pause } else { Run::Go { speed } }));
            protocol::encode(&session.take_events())
        }
        (Op::Seed, Some(session)) => session.session().world().config().seed.to_le_bytes().to_vec(),
        (Op::LinesSinceCommand, Some(session)) => {
            session.session().lines_since_command().to_le_bytes().to_vec()
        }
        (Op::Run, Some(session)) => {
            let body: &[u8; 17] = body.try_into().map_err(|_| "run: expected 17 bytes")?;
            let number = |at: usize| u64::from_le_bytes(body[at..at + 8].try_into().expect("eight bytes"));
            let progress = session.run(number(0), number(8), body[16] & host::PASS_STOPS != 0);
            if body[16] & host::KEEP_EVENTS != 0 {
                return Ok((progress, protocol::encode(&Vec::<Event>::new())));
            }
            protocol::encode(&session.take_events())
        }
        (Op::Save, Some(session)) => session.save(),
        (Op::Link, Some(session)) => session.link(body)?,
        (Op::Result, Some(session)) => session.result(body)?,
    };
    Ok((cluster.as_ref().map(EngineSession::progress).unwrap_or_default(), response))
}

/// Runs a script in a separate cluster. Returns its length-prefixed output, followed by its traces.
fn run_script(body: &[u8]) -> Result<Vec<u8>, String> {
    let (config, script) = protocol::decode::<(Config, String)>(body)?;
    let output = Rc::new(RefCell::new(Vec::new()));
    let sink = output.clone();
    let (_, world) = session::run_script(
        config,
        &script,
        true,
        move |d| sink.borrow_mut().extend_from_slice(d),
        |_, _| (),
    )?;
    let (output, traces) = (output.take(), session::traces_data(world.sim()));
    Ok([&(output.len() as u32).to_le_bytes()[..], &output, traces.as_bytes()].concat())
}

#[cfg(test)]
mod tests {
    use super::*;
    use lesson::result::ResultFile;
    use protocol::Mode;

    fn call(state: &mut State, op: Op, body: &[u8]) -> Result<(RunProgress, Vec<u8>), String> {
        let response = respond(state, &[&[op as u8], body].concat());
        host::split(&response).map(|(progress, body)| (progress, body.to_vec()))
    }

    fn boot_lesson() -> Vec<u8> {
        let lesson = include_str!("../../lesson/new.yaml").replace("id: NAME", "id: new");
        protocol::encode(&Boot { lesson: Some(lesson), ..Boot::default() })
    }

    #[test]
    fn dispatches_requests() {
        let mut state = State::default();
        let mut send = |op, body: &[u8]| call(&mut state, op, body).unwrap();
        let start = send(Op::Boot, &boot_lesson()).0.event;
        assert_eq!(send(Op::Command, &protocol::encode(&Command::Run(Run::Fast))).0.mode, Mode::Fast);
        let slice = [&10u64.to_le_bytes()[..], &u64::MAX.to_le_bytes(), &[host::PASS_STOPS]].concat();
        let (progress, events) = send(Op::Run, &slice);
        assert_eq!(progress.event, start + 10);
        assert!(protocol::decode::<Vec<Event>>(&events).is_ok());
        assert!(!send(Op::Save, &[]).1.is_empty());
        let (_, file) = send(Op::Result, &[]);
        assert_eq!(ResultFile::parse(&file).unwrap().attempt.end, start + 10);
        assert_eq!(send(Op::Open, &file).0.event, start + 10, "opening a file leaves the session unchanged");
        let script = protocol::encode(&(Config { kube: false, ..Config::default() }, "echo a"));
        assert!(send(Op::Script, &script).1.starts_with(b"\x02\0\0\0a\n"));
    }

    #[test]
    fn reports_invalid_requests() {
        let state = &mut State::default();
        assert_eq!(respond(state, &[]), b"\xffempty request");
        assert_eq!(respond(state, &[77]), b"\xffunknown operation 77");
        assert_eq!(call(state, Op::Save, &[]).unwrap_err(), "the cluster has not been started");
        let corrupt = protocol::encode(&Boot { saved: Some(vec![1]), ..Boot::default() });
        assert!(call(state, Op::Boot, &corrupt).is_err());
        call(state, Op::Boot, &boot_lesson()).unwrap();
        assert_eq!(call(state, Op::Run, &[1, 2]).unwrap_err(), "run: expected 17 bytes");
        assert_eq!(call(state, Op::Result, b"\x09\0\0\0me").unwrap_err(), "the input log is truncated");
    }
}
