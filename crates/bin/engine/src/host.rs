//! Decodes the worker's requests, dispatches them to the session and encodes the responses.

use crate::running_cluster::RunningCluster;
use cluster::World;
use lesson::grade::result::ResultFile;
use lesson::scenario::{Playback, Scenario};
use protocol::host::json::{PlainMessage, PlayedScenario, ScriptRequest, ScriptResult, Status, Transcript};
use protocol::host::{self, Boot, Op};
use protocol::sizing::Update;
use protocol::{Command, Event, Input, Run, RunProgress};
use serde::{Serialize, de::DeserializeOwned};
use session::{Session, SnapshotSession};

/// First byte of an error response; the message follows.
const ERROR: u8 = 255;

/// Everything that an instance keeps between requests. It has a cluster, a database file or a sizing run.
#[derive(Default)]
pub struct State {
    cluster: Option<RunningCluster>,
    snapshot: SnapshotSession,
    sizing: Option<sizing::SizingRun>,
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
            protocol::encode(&cluster.insert(RunningCluster::boot(protocol::decode(body)?)?).take_events())
        }
        (Op::Load, _) => {
            let boot = Boot { saved: Some(body.to_vec()), ..Boot::default() };
            protocol::encode(&cluster.insert(RunningCluster::boot(boot)?).take_events())
        }
        (Op::BootCopy, _) => {
            let session = Session::boot_copy(body.to_vec().into())?;
            protocol::encode(&cluster.insert(RunningCluster::Plain(session)).take_events())
        }
        (Op::Describe, _) => {
            let command = protocol::decode(body)?;
            let (kind, text) = host::describe(&command);
            [&[kind as u8], text.as_bytes()].concat()
        }
        (Op::Open, _) => ResultFile::replay_message(body)?,
        (Op::BlankResult, _) => {
            let Boot { lesson, variant, .. } = protocol::decode(body)?;
            ResultFile::blank(&lesson.ok_or("there is no lesson")?, (&variant).into())?.to_bytes()
        }
        (Op::OpenLink, _) => {
            session::share_link::open(body).map(|(opened, log)| write_json(&opened, &log))?
        }
        (Op::Encode, _) => read_json::<PlainMessage>(body)?.0.encode(),
        (Op::Transcript, _) => write_json(&transcript(protocol::decode(body)?), &[]),
        (Op::Scenario, _) => play_scenario(&String::from_utf8_lossy(body))?,
        (Op::Script, _) => write_json(&run_script(read_json(body)?.0)?, &[]),
        (Op::Job, _) => protocol::encode(&lesson::job::run(protocol::decode(body)?)),
        (Op::SnapshotOpen, _) => match body.split_first_chunk() {
            Some((size, [0])) => snapshot.open(u64::from_le_bytes(*size))?.encode(),
            Some((size, [1])) => snapshot.open_other(u64::from_le_bytes(*size))?.encode(),
            _ => return Err("snapshot: expected a size and the number of a file".into()),
        },
        (Op::SnapshotData, _) => snapshot.supply(body.to_vec().into())?.encode(),
        (Op::SnapshotRequest, _) => snapshot.request(protocol::decode(body)?)?.encode(),
        (Op::SizingStart, _) => {
            *sizing = Some(sizing::SizingRun::start(protocol::decode(body)?)?);
            Vec::new()
        }
        (Op::SizingAdvance, _) => {
            let events = u32::from_le_bytes(body.try_into().map_err(|_| "sizing: expected 4 bytes")?);
            let update = sizing.as_mut().ok_or("the sizing run has not been started")?.advance(events);
            [vec![u8::from(matches!(update, Update::Done { .. }))], protocol::encode(&update)].concat()
        }
        (_, None) => return Err("the cluster has not been started".into()),
        (Op::Command, Some(cluster)) => protocol::encode(&handle(cluster, protocol::decode(body)?)),
        (Op::TakeReplies, Some(cluster)) => {
            let replies = cluster.take_replies();
            if replies.is_empty() { Vec::new() } else { protocol::encode(&replies) }
        }
        (Op::SetSpeed, Some(cluster)) => {
            let speed = u32::from_le_bytes(body.try_into().map_err(|_| "speed: expected 4 bytes")?);
            cluster.handle(Command::Run(if speed == 0 { Run::Pause } else { Run::Go { speed } }));
            protocol::encode(&cluster.take_events())
        }
        (Op::Status, Some(cluster)) => {
            let seed = cluster.session().world().config().seed.to_string();
            write_json(&Status { seed, lines_since_command: cluster.session().lines_since_command() }, &[])
        }
        (Op::Run, Some(cluster)) => {
            let body: &[u8; 17] = body.try_into().map_err(|_| "run: expected 17 bytes")?;
            let number = |at: usize| u64::from_le_bytes(body[at..at + 8].try_into().expect("eight bytes"));
            let progress = cluster.run(number(0), number(8), body[16] & host::PASS_STOPS != 0);
            if body[16] & host::KEEP_EVENTS != 0 {
                return Ok((progress, protocol::encode(&Vec::<Event>::new())));
            }
            protocol::encode(&cluster.take_events())
        }
        (Op::Save, Some(cluster)) => cluster.save(),
        (Op::Link, Some(cluster)) => read_json(body).and_then(|(request, log)| cluster.link(request, log))?,
        (Op::Result, Some(cluster)) => cluster.result(body)?,
    };
    Ok((cluster.as_ref().map(|cluster| cluster.session().progress()).unwrap_or_default(), response))
}

/// Applies a command, and returns the events to send with its response.
fn handle(cluster: &mut RunningCluster, command: Command) -> Vec<Event> {
    let is_external = matches!(command, Command::Input(Input::External(..)));
    cluster.handle(command);
    if is_external { Vec::new() } else { cluster.take_events() }
}

/// Returns the response to [`Op::Scenario`].
fn play_scenario(text: &str) -> Result<Vec<u8>, String> {
    let scenario = Scenario::parse(text)?;
    let Playback { run, evidence, .. } = scenario.play()?;
    let boot = protocol::encode(&Boot { config: scenario.config, ..Boot::default() });
    let log = session::share_link::replay_message(&boot, vec![run])?;
    Ok(write_json(&PlayedScenario { evidence: protocol::encode(&evidence) }, &log))
}

/// Runs a script in a separate cluster.
fn run_script(ScriptRequest { config, script }: ScriptRequest) -> Result<ScriptResult, String> {
    let world = World::boot(config, None)?;
    world.sim().trace().keep_all();
    world.run_until_ready();
    Ok(ScriptResult { output: world.script_output(&script).0, traces: session::traces_data(world.sim()) })
}

fn transcript(events: Vec<Event>) -> Transcript {
    let (mut output, mut prompts) = (Vec::new(), 0);
    for event in events {
        match event {
            Event::Term { data, .. } => output.extend(data),
            Event::Prompt { .. } => prompts += 1,
            _ => {}
        }
    }
    Transcript { output: String::from_utf8_lossy(&output).into_owned(), prompts }
}

/// Splits a body into its line of JSON and the input log that may follow.
fn read_json<T: DeserializeOwned>(body: &[u8]) -> Result<(T, &[u8]), String> {
    let mut parts = body.splitn(2, |byte| *byte == b'\n');
    // Links and results read inputs from a `Value` too, so this adds no second parser to the module.
    let value = serde_json::from_slice(parts.next().unwrap_or_default()).and_then(serde_json::from_value);
    Ok((value.map_err(|e| format!("invalid request: {e}"))?, parts.next().unwrap_or_default()))
}

fn write_json(value: &impl Serialize, log: &[u8]) -> Vec<u8> {
    [&serde_json::to_vec(value).expect("plain data is always JSON")[..], b"\n", log].concat()
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::{Config, Mode};

    fn call(state: &mut State, op: Op, body: &[u8]) -> Result<(RunProgress, Vec<u8>), String> {
        let response = respond(state, &[&[op as u8], body].concat());
        host::split(&response).map(|(progress, body)| (progress, body.to_vec()))
    }

    fn boot_lesson() -> Vec<u8> {
        let lesson = include_str!("../../../app/lesson/new.yaml").replace("id: NAME", "id: new");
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
        let script =
            serde_json::json!({"config": Config { kube: false, ..Config::default() }, "script": "echo a"});
        assert!(send(Op::Script, script.to_string().as_bytes()).1.starts_with(br#"{"output":"a\n""#));
    }

    #[test]
    fn a_cluster_without_a_lesson_has_no_result() {
        let state = &mut State::default();
        let boot = Boot { config: Config { kube: false, ..Config::default() }, ..Boot::default() };
        call(state, Op::Boot, &protocol::encode(&boot)).unwrap();
        assert_eq!(call(state, Op::Result, &[]).unwrap_err(), "no lesson is running");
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
