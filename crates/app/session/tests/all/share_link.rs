//! Links that were made under another replay version.

use protocol::host::Boot;
use protocol::{Command, Event};
use session::Session;
use session::share_link::ShareLink;
use trace::Phase;

/// A published link, which must keep opening: do not update it. Its first command ended within a second then.
const LINK: &str = r#"{
"format": "etcdscope link", "version": 3, "replay_version": 0,
"config": {"seed": 1, "members": 3, "nodes": 0, "hollow": false, "controllers": false, "kube": false,
  "encryption": null, "apiserver_flags": "", "etcd_flags": "", "samples": false, "apiservers": 1,
  "profile": "basic", "topology": null},
"runs": [{"end": 7, "inputs": [
  {"event": 1, "input": {"TermOpen": {"term": 1, "cols": 80, "rows": 24}}},
  {"event": 2, "input": {"TermLine": {"term": 1, "line": "sleep 5; etcdctl put /a 1"}}},
  {"event": 3, "input": {"TermLine": {"term": 1, "line": "for i in 1 2 3 4; do sleep 1; echo $i; done"}}},
  {"event": 4, "input": {"TermInterrupt": {"term": 1}}},
  {"event": 5, "input": {"TermLine": {"term": 1, "line": "etcdctl put /a 1"}}}]}],
"moments": [{"time": 0, "busy": false}, {"time": 0, "busy": false}, {"time": 1000000000, "busy": false},
  {"time": 3500000000, "busy": true}, {"time": 4000000000, "busy": false}, {"time": 4000000000, "busy": false}],
"focus": {"request": 999, "phase": "Store", "stage": null, "paused": true},
"request": {"verb": "put", "target": "/a 1", "command": "etcdctl put /a 1", "later": 1}
}"#;

#[test]
fn inputs_keep_their_order_and_their_distance_in_time() {
    let mut link = ShareLink::parse(LINK.as_bytes()).unwrap();
    let focus = link.adapt().unwrap();
    assert_eq!((focus.request, focus.phase, focus.paused), (Some(1), Some(Phase::Store), true));

    let mut session = Session::boot(Boot { config: link.config, ..Boot::default() }).unwrap();
    let run = link.runs.remove(0);
    for logged in run.inputs {
        session.run(logged.event - session.progress().event, u64::MAX, true);
        session.handle(Command::Input(logged.input));
    }
    session.run(run.end - session.progress().event, u64::MAX, true);
    let output = session.take_events().into_iter().flat_map(|event| match event {
        Event::Term { data, .. } => data,
        _ => Vec::new(),
    });
    assert_eq!(String::from_utf8(output.collect()).unwrap(), "OK\n1\n2\n^C\nOK\n");
}

#[test]
fn a_request_or_phase_that_no_longer_exists_is_left_out() {
    let text = LINK.replace(r#""verb": "put""#, r#""verb": "set""#).replace("Store", "Gone");
    assert_eq!(ShareLink::parse(text.as_bytes()).unwrap().adapt().unwrap(), Default::default());
}
