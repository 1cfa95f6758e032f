//! What a trace records about its request: what it can change, and which command sent it.

use crate::common::Page;
use protocol::query::{NowQuery, ReplicationQuery, Stride};
use protocol::{Command, Config, Input, Mode, Run};
use sim::{RunStatus, TraceId, TraceRecord};
use trace::Modifies::{Keys, Member, Metadata, Nothing};

fn etcd(terminals: u32) -> Page {
    Page::new(Config { kube: false, ..Config::default() }, terminals)
}

/// Returns the newest request of the user.
fn newest(page: &Page) -> TraceRecord {
    let recorder = page.session.world().sim().trace();
    recorder.scan(TraceId(0), |all| all.rev().find(|t| t.client.is_user()).cloned()).expect("a request")
}

#[test]
fn a_command_is_classified_by_the_methods_that_it_calls() {
    let mut page = etcd(1);
    for (command, modifies) in [
        ("id=$(etcdctl lease grant 60 | cut -d' ' -f2)", Metadata),
        ("etcdctl lease keep-alive --once $id", Member),
        ("etcdctl lease list", Nothing),
        ("etcdctl lease revoke $id", Keys),
        ("etcdctl snapshot save backup.db", Nothing),
        ("etcdctl del list", Keys),
        ("etcdctl get put", Nothing),
        ("printf '\\nget a\\n\\n\\n' | etcdctl txn", Nothing),
        ("printf '\\nget a\\n\\nput a 1\\n\\n' | etcdctl txn", Keys),
        ("etcdctl alarm list", Nothing),
        ("etcdctl endpoint health", Nothing),
        ("etcdctl role add reader", Metadata),
        ("etcdctl role get reader", Nothing),
        ("etcdctl defrag", Member),
    ] {
        page.enter(1, command);
        assert_eq!(newest(&page).modifies, modifies, "{command}");
    }
}

const LOOP: &str = "while true; do etcdctl put /loop 1; done";

#[test]
fn a_trace_names_its_terminal_its_line_and_its_run() {
    let mut page = Page::new(Config { nodes: 0, controllers: false, ..Config::page() }, 2);
    let curl = "curl -sk https://127.0.0.1:6443/version";
    for (line, run, status) in [
        ("name='a b'; kubectl get configmap \"$name\"", "kubectl|get|configmap|a b", 1),
        ("etcdctl get a | wc -l", "etcdctl|get|a", 0),
        ("etcdctl get b & wait", "etcdctl|get|b", 0),
        (curl, &curl.replace(' ', "|"), 0),
    ] {
        page.enter(2, line);
        let TraceRecord { command: Some(command), run: Some(program), .. } = newest(&page) else {
            panic!("{line}")
        };
        assert_eq!((command.terminal, command.line.as_str()), (Some(2), line));
        assert_eq!((program.args.join("|").as_str(), program.status.get()), (run, RunStatus::Exited(status)));
    }
    page.type_line(1, "etcdctl watch a");
    page.pass(1);
    let watch = newest(&page).run.unwrap();
    assert_eq!(watch.status.get(), RunStatus::Running);
    page.input(Input::TermInterrupt { term: 1 });
    page.idle(1);
    assert_eq!(watch.status.get(), RunStatus::Killed);
}

#[test]
fn a_loop_does_not_take_over_a_step() {
    for (term, running) in [(2, LOOP.to_owned()), (1, format!("{LOOP} &"))] {
        let mut page = etcd(2);
        page.type_line(term, &running);
        page.pass(1);
        page.follow(1);
        page.type_line(1, "sleep 0.1; etcdctl get /mine");
        page.run(Run::UntilStep { index: 0, stride: Stride::Phase });
        let request = page.path(None).request;
        assert_eq!(request.target, "/mine");
        page.pass(1);
        assert_eq!(page.query(NowQuery {}).typed, Some(request.trace));

        page.type_line(1, "etcdctl put /mine 1");
        page.pass(1);
        let written = page.query(NowQuery {}).written;
        assert_eq!(page.path(written).request.target, "/mine 1");
        assert_eq!(page.query(ReplicationQuery { selected: None }).write.map(|write| write.trace), written);
    }
}

#[test]
fn a_line_that_only_reads_is_shown_by_its_latest_command() {
    let mut page = etcd(1);
    page.type_line(1, "etcdctl get a; etcdctl get b; sleep 1.5; etcdctl get c");
    let shown = [1, 1].map(|seconds| {
        page.pass(seconds);
        let typed = page.query(NowQuery {}).typed;
        page.path(typed).request.target
    });
    assert_eq!(shown, ["b", "c"]);
}

#[test]
fn step_commands_pauses_for_a_request_whatever_the_line_says() {
    let mut page = etcd(2);
    page.enter(1, "e() { etcdctl \"$@\"; }");
    page.type_line(2, LOOP);
    let mut enter = |before: Run, lines: &str| {
        page.pass(1);
        page.session.handle(Command::Run(before));
        for line in lines.lines() {
            page.type_line(1, line);
            page.session.handle(Command::Run(Run::StepCommand { term: 1, stride: Stride::Phase }));
        }
        let start = page.session.progress().now;
        let progress = page.session.run(u64::MAX, start + 200_000_000, false);
        let stepped = page.query(NowQuery {}).stepped;
        (progress.mode, stepped.map(|trace| page.path(Some(trace)).request.target))
    };
    let go = Run::Go { speed: 1000 };
    assert_eq!(enter(go.clone(), "echo kubectl"), (Mode::RealTime { speed: 1000 }, None));
    assert_eq!(enter(Run::Pause, "ls"), (Mode::Paused, None));
    assert_eq!(enter(go.clone(), "e get a"), (Mode::Paused, Some("a".into())));
    assert_eq!(enter(go, "for key in b; do\ne get $key\ndone"), (Mode::Paused, Some("b".into())));
    assert_eq!(enter(Run::Pause, "e get c"), (Mode::Paused, Some("c".into())));
}
