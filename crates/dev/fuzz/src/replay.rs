//! Share links, after the page has decompressed them, and result files. Both hold a log of inputs.
//!
//! The inputs are applied to a cluster without Kubernetes, a few events apart. Lines for a terminal are left out,
//! because a command may run for as long as its author wants.

use crate::etcd;
use crate::lesson::LESSON;
use lesson::LessonSession;
use lesson::grade::result::{AttemptLog, ResultFile};
use protocol::host::Boot;
use protocol::lesson::Lang;
use protocol::{Command, Input, REPLAY_VERSION};
use serde_json::json;
use session::input_log::LoggedInput;
use session::{Session, share_link};

/// The most simulation events that run before an input.
const MAX_GAP: u64 = 200;

const INPUTS: &str = r#"[
{"TermOpen":{"term":1,"cols":80,"rows":24}},
{"TermLine":{"term":1,"line":"etcdctl put a b"}},
{"WriteFile":{"path":"~/a/b","text":"c"}},
{"RenameFile":{"from":"a/b","to":"../d"}},
{"RemoveFile":{"path":"/d"}},
{"Edited":{"effect":1,"text":null}},
{"Encryption":{"config":null,"server":0}},
{"Tamper":{"Flip":{"key":[97],"offset":0}}},
{"Lesson":"Hint"},
{"Lesson":{"Answer":{"step":1,"option":2}}},
{"Lesson":{"Continue":{"step":1}}},
{"Fault":{"Link":{"from":"m1","to":"m2","delay":1000,"loss":10}}},
{"Fault":{"HoldMessages":{"from":"m1","to":"m3","kind":""}}},
{"Fault":{"Duplicate":{"message":1}}},
{"Fault":{"Cut":{"from":"m2","to":"m3","both":true}}},
{"Fault":{"SlowDisk":{"process":"m1","fsync":1000}}},
{"Fault":{"Lead":{"process":"m2"}}},
{"Fault":{"Pause":{"process":"m3"}}},
{"Fault":{"Crash":{"process":"m1"}}},
{"Fault":{"Restart":{"process":"m1"}}},
{"Fault":{"StopHost":{"host":"m1"}}},
{"TermInterrupt":{"term":1}},
{"TermClose":{"term":1}}
]"#;

pub fn run_link(data: &[u8]) {
    let Ok(link) = share_link::ShareLink::parse(data) else { return };
    if !etcd::is_small(&link.config) {
        return;
    }
    let Ok(mut session) = Session::boot(Boot { config: link.config, ..Boot::default() }) else { return };
    let inputs =
        |runs: &[share_link::Run]| runs.iter().flat_map(|run| run.inputs.clone()).collect::<Vec<_>>();
    let opened = inputs(&link.runs);
    let focus = protocol::encode(&protocol::view::Focus::default());
    let request = protocol::host::json::LinkRequest { focus, moments: Vec::new() };
    let shared =
        share_link::encode(&session, request, &share_link::log(link.runs)).expect("the log is valid");
    let reopened = inputs(&share_link::ShareLink::parse(&shared).expect("the link is valid").runs);
    assert!(reopened.iter().map(|i| (i.event, &i.input)).eq(opened.iter().map(|i| (i.event, &i.input))));
    for LoggedInput { event, input, .. } in opened {
        session.run(gap(&session, event), u64::MAX, true);
        if !matches!(input, Input::TermLine { .. }) {
            session.handle(Command::Input(input));
        }
        session.take_events();
    }
    session.run(MAX_GAP, u64::MAX, true);
}

/// Returns the number of events to run before an input that was logged at `event`.
fn gap(session: &Session, event: u64) -> u64 {
    event.saturating_sub(session.progress().event).min(MAX_GAP)
}

pub fn run_result(data: &[u8]) {
    let _ = ResultFile::replay_message(data);
    lesson::grade::grade(data, &Default::default(), Lang::En);
    for result in ResultFile::parse_all(data).into_iter().flatten() {
        assert_eq!(ResultFile::parse(&result.to_bytes()).as_ref(), Ok(&result));
        replay(start_lesson(), result.attempt.inputs);
    }
}

fn start_lesson() -> LessonSession {
    LessonSession::headless(LESSON, lesson::Variant::Default).expect("the lesson is valid")
}

fn replay(mut engine: LessonSession, inputs: impl IntoIterator<Item = LoggedInput>) {
    for LoggedInput { event, input, .. } in inputs {
        engine.run(gap(engine.session(), event), u64::MAX, true);
        if !matches!(input, Input::TermLine { .. }) {
            engine.handle(Command::Input(input));
        }
        engine.take_events();
    }
    engine.run(MAX_GAP, u64::MAX, true);
    if let Some(attempt) = engine.attempt() {
        attempt.render(engine.session(), Lang::En);
    }
}

fn inputs() -> Vec<LoggedInput> {
    let inputs: Vec<serde_json::Value> = serde_json::from_str(INPUTS).expect("it is JSON");
    let logged = |(input, n): (_, u64)| serde_json::from_value(json!({"event": 40 * n, "input": input}));
    inputs.into_iter().zip(1..).map(logged).collect::<Result<_, _>>().expect("the inputs are valid")
}

pub fn link_seeds() -> Vec<Vec<u8>> {
    let link = |members, etcd_flags: &str, inputs: &[LoggedInput]| {
        let config = protocol::Config { members, etcd_flags: etcd_flags.to_owned(), ..etcd::config() };
        let runs = json!([{"end": 1000, "inputs": inputs}]);
        let link = json!({
            "format": "etcdscope link", "version": 3, "replay_version": REPLAY_VERSION, "config": config, "runs": runs
        });
        link.to_string().into_bytes()
    };
    let flags = "--election-timeout=1000 --heartbeat-interval=100 --snapshot-count=10 --quota-backend-bytes=99999 \
        --auto-compaction-retention=1h --backend-batch-interval=100ms --backend-batch-limit=10";
    let mut seeds: Vec<_> = inputs().chunks(4).map(|inputs| link(1, "", inputs)).collect();
    seeds.extend([link(3, "", &inputs()), link(1, flags, &[])]);
    seeds
}

pub fn result_seeds() -> Vec<Vec<u8>> {
    let engine = start_lesson();
    let result = engine.result_file(inputs()).expect("a lesson is running");
    let attempt = AttemptLog { inputs: Vec::new(), ..result.attempt.clone() };
    let progress = json!({"lessons": [ResultFile { attempt, ..result.clone() }]});
    vec![result.to_bytes(), progress.to_string().into_bytes()]
}
