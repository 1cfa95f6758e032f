//! The calls of each etcdctl command, compared with those that the members have counted.

use super::{Scene, assert_explains};
use protocol::{Config, Fault, Input};
use std::collections::BTreeSet;

/// A line for each command. `$id` is a lease, and `$m2` and `$m4` are members. Ctrl-C ends those that keep running.
const LINES: &str = "\
etcdctl put /k 1
etcdctl get /k
etcdctl del /nope
printf '\\nput /k 2\\nput /l 2\\n\\n\\n' | etcdctl txn
etcdctl watch /k
etcdctl compaction 2
etcdctl endpoint status
etcdctl endpoint status --cluster
etcdctl endpoint health --cluster
etcdctl endpoint hashkv --cluster
etcdctl defrag --cluster
etcdctl alarm list
etcdctl alarm disarm
etcdctl snapshot save s.db
etcdutl snapshot status s.db
etcdutl snapshot restore s.db --data-dir new --bump-revision 1000 --mark-compacted
id=$(etcdctl lease grant 60 | cut -d' ' -f2)
etcdctl lease list
etcdctl lease timetolive $id
etcdctl lease keep-alive $id
etcdctl lease revoke $id
etcdctl lease keep-alive $id
etcdctl lock l echo hi
etcdctl elect e me
etcdctl elect --listen e
etcdctl make-mirror --prefix /k --dest-prefix /copy 127.0.0.1:2379
m2=$(etcdctl member list | grep m2 | cut -d, -f1)
etcdctl move-leader $m2
m4=$(etcdctl member add m4 --learner --peer-urls http://127.0.0.1:9999 | head -1 | awk '{print $2}')
etcdctl member update $m4 --peer-urls http://127.0.0.1:9998
etcdctl member promote $m4
etcdctl member remove $m4
etcdctl downgrade validate 3.6
etcdctl downgrade enable 3.6
etcdctl downgrade cancel
etcdctl user add root:secret
etcdctl user add ann:secret
echo other | etcdctl user passwd ann --interactive=false
etcdctl role add reader
etcdctl role grant-permission reader read /k
etcdctl user grant-role ann reader
etcdctl user get ann --detail
etcdctl role get reader
etcdctl user list
etcdctl role list
etcdctl user revoke-role ann reader
etcdctl role revoke-permission reader /k
etcdctl role delete reader
etcdctl --user root:secret user delete ann
etcdctl auth enable
etcdctl --user root:secret auth status
etcdctl --user root:wrong get /k
etcdctl --user root:secret auth disable
etcdctl put /k
etcdctl version";

/// The commands that call no member, or that are not modelled.
const WITHOUT_CALLS: [&str; 6] =
    ["check datascale", "check perf", "completion", "diagnosis", "help", "options"];

fn scene() -> Scene {
    let mut scene = Scene::new(Config { kube: false, ..Config::default() });
    scene.page.pass(10);
    scene
}

/// Returns the member and the method of each call that a member has counted, in order.
fn received(scene: &Scene) -> Vec<(String, String)> {
    let mut calls = Vec::new();
    for slot in scene.page.session.world().slots() {
        slot.etcd.metrics(slot.index).unwrap().for_each("grpc_server_handled_total", |labels, count| {
            let (_, method) = labels.iter().find(|(name, _)| *name == "grpc_method").unwrap();
            calls.extend(vec![(slot.name(), method.clone()); count as usize]);
        });
    }
    calls.sort();
    calls
}

/// Returns the commands below `words`, such as `lease grant`.
fn commands_below(words: &[String]) -> Vec<String> {
    match etcdctl::completions(words).0 {
        below if below.is_empty() => vec![words.join(" ")],
        below => {
            below.iter().flat_map(|name| commands_below(&[words, &[name.to_string()]].concat())).collect()
        }
    }
}

#[test]
fn each_command_lists_the_calls_that_the_members_received() {
    let (mut scene, mut out, mut tried) = (scene(), String::new(), BTreeSet::new());
    for line in LINES.lines() {
        let mut expected = received(&scene);
        scene.page.type_line(1, line);
        scene.page.pass(3);
        scene.page.input(Input::TermInterrupt { term: 1 });
        scene.page.pass(1);
        let e = scene.shown(30);
        for request in e.rows.iter().flat_map(|row| &row.requests) {
            let call = scene.explanation(sim::TraceId(request.trace)).call.unwrap();
            expected.extend(call.deliveries().map(|(member, _)| (member.to_owned(), request.verb.clone())));
        }
        expected.sort();
        assert_eq!(expected, received(&scene), "{line}");
        assert_eq!(scene.checker.check_commands(scene.page.session.world(), ""), [""; 0]);
        tried.insert(etcdctl::command_path(&e.line.split(' ').skip(1).map(String::from).collect::<Vec<_>>()));
        out += &scene.describe_command();
    }
    let mut untried = commands_below(&[]);
    untried.retain(|name| {
        !tried.contains(&format!("etcdctl {name}")) && !WITHOUT_CALLS.contains(&name.as_str())
    });
    assert_eq!(untried, [""; 0]);
    assert_explains!(out);
}

#[test]
fn each_endpoint_has_its_own_result() {
    let all = [
        "etcdctl endpoint health --cluster",
        "etcdctl endpoint status --cluster",
        "etcdctl defrag --cluster",
    ];
    let mut scene = scene();
    scene.fault(Fault::Lead { process: "m1".into() });
    scene.page.pass(5);
    for other in ["m1", "m2"] {
        scene.fault(Fault::Cut { from: "m3".into(), to: other.into(), both: true });
    }
    scene.page.pass(5);
    let mut out = scene.commands(&all) + &scene.commands(&["etcdctl lease grant 60"]);
    scene.crash("m2");
    out += &scene.commands(&[
        "etcdctl lease grant 60",
        "etcdctl alarm list",
        "etcdctl member list",
        "etcdctl lock l",
    ]);
    out += &scene.commands(&all);
    assert_explains!(out + &scene.commands(&["etcdctl --endpoints 127.0.0.1:1 endpoint status"]));
}

#[test]
fn an_alarm_is_named() {
    let mut scene =
        Scene::new(Config { kube: false, etcd_flags: "--quota-backend-bytes=1".into(), ..Config::default() });
    let lines = ["put /k 1", "alarm list", "endpoint status", "endpoint health", "alarm disarm"];
    assert_explains!(lines.map(|line| scene.commands(&[&format!("etcdctl {line}")])).concat());
}

#[test]
fn a_lock_names_the_key_that_is_ahead() {
    let mut scene = scene();
    scene.page.type_line(2, "etcdctl lock l");
    scene.page.pass(1);
    let mut out = scene.describe_command();
    scene.page.type_line(1, "etcdctl lock l");
    scene.page.pass(3600);
    out += &scene.describe_command();
    scene.page.input(Input::TermInterrupt { term: 2 });
    scene.page.pass(1);
    assert_explains!(out + &scene.describe_command());
}
