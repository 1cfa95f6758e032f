//! What the Raft view draws and says: its headline, its arrows and its logs.

use crate::common::Page;
use i18n::{T, headline, raft_messages};
use page_state::views::raft::consequences::of_action;
use page_state::views::raft::faults::MemberAction;
use page_state::views::raft::layout::Layout;
use page_state::views::raft::logs::{Cell, cell, columns, label};
use predict::network::Network;
use protocol::query::availability::{Capability, Reason};
use protocol::query::raft::{Message, Replication};
use protocol::query::{Cluster, ClusterQuery, RaftRole, ReplicationQuery};
use protocol::{Config, Fault, Run};

struct Screen {
    cluster: Cluster,
    replication: Replication,
}

impl Screen {
    fn of(page: &mut Page) -> Screen {
        Screen {
            cluster: page.query(ClusterQuery {}),
            replication: page.query(ReplicationQuery { selected: None }),
        }
    }

    fn network(&self) -> Network<'_> {
        Network { cluster: &self.cluster, holds: &[] }
    }

    fn headline(&self) -> String {
        let line = headline::raft(T::default(), self.network(), &self.replication);
        format!("{} {}", line.lead, line.rest)
    }

    fn messages(&self) -> Vec<&Message> {
        predict::situation::current_exchange(self.network(), &self.replication)
            .into_iter()
            .flat_map(|exchange| exchange.messages())
            .collect()
    }

    fn arrows(&self) -> Vec<String> {
        let arrow = |m: &Message| {
            let lost = if m.is_lost() { " (lost)" } else { "" };
            format!("{}>{} {}{lost}", m.from, m.to, raft_messages::label(T::default(), m, None))
        };
        let mut arrows: Vec<_> = self.messages().into_iter().map(arrow).collect();
        arrows.sort();
        arrows
    }

    /// Returns what each member has at the index of the user's write.
    fn at_write(&self) -> Vec<String> {
        let index = self.replication.write.as_ref().unwrap().entry.index;
        assert!(columns(self.network(), &self.replication, 3).contains(&(index, index)));
        let text = |m| match cell(self.network(), &self.replication, m, (index, index)) {
            Cell::Entries(e) if e.conflicts => format!("{} conflicts", label(e.entry.unwrap())),
            Cell::Entries(e) => format!("{} {:?}", label(e.entry.unwrap()), e.state),
            other => format!("{other:?}"),
        };
        self.cluster.members.iter().map(text).collect()
    }
}

/// Returns a cluster without Kubernetes that m1 leads.
fn etcd(members: u8, etcd_flags: &str) -> Page {
    let mut page =
        Page::new(Config { kube: false, members, etcd_flags: etcd_flags.into(), ..Config::default() }, 1);
    page.pass(1);
    assert_eq!(page.leader().as_deref(), Some("m1"));
    page
}

fn set_isolated(page: &mut Page, name: &str, is_cut: bool) {
    for peer in ["m1", "m2", "m3"].into_iter().filter(|peer| *peer != name) {
        let (from, to, both) = (name.into(), peer.into(), true);
        page.fault(if is_cut { Fault::Cut { from, to, both } } else { Fault::Heal { from, to, both } });
    }
}

/// Steps by message until the screen satisfies a condition.
fn step_until(page: &mut Page, holds: impl Fn(&Screen) -> bool) -> Screen {
    let step = |_| {
        page.run(Run::StepMessage);
        Screen::of(page)
    };
    (0..2000).map(step).find(holds).expect("the condition never holds")
}

fn step_to(page: &mut Page, text: &str) -> Screen {
    step_until(page, |screen| screen.headline().contains(text))
}

#[test]
fn a_write_shows_its_appends_long_after_them() {
    let page = &mut etcd(3, "");
    page.enter(1, "etcdctl put /color purple; sleep 5");
    let screen = Screen::of(page);
    let n = screen.replication.write.as_ref().unwrap().entry.index;
    assert_eq!(screen.headline(), "m1 leads. Your write is on 3 of 3 members, and committed.");
    assert_eq!(
        screen.arrows(),
        [&format!("m1>m2 Append {n}"), &format!("m1>m3 Append {n}"), "m2>m1 OK", "m3>m1 OK"]
    );
    assert_eq!(screen.at_write(), ["purple Committed"; 3]);
}

#[test]
fn a_member_that_lacks_the_write_is_refused() {
    let page = &mut etcd(3, "");
    set_isolated(page, "m3", true);
    page.enter(1, "etcdctl put /color purple");
    page.fault(Fault::Crash { process: "m1".into() });
    // Until m2 campaigns too, it ignores m3. It must not be elected before m3 has asked again.
    page.pass(3);
    page.fault(Fault::Link { from: "m2".into(), to: "m3".into(), delay: 2_000_000_000, loss: 0 });
    set_isolated(page, "m3", false);
    let screen = step_to(page, "refuses");
    assert_eq!(screen.headline(), "m2 refuses to elect m3. m3 lacks your write. Only m2 can win.");
    assert_eq!(screen.arrows(), ["m2>m3 No", "m3>m1 Elect me?", "m3>m2 Elect me?"]);
    assert_eq!(screen.at_write(), ["purple Committed", "purple Committed", "Missing"]);
    let n = screen.cluster.members[1].last_index;
    let reason = raft_messages::refusal(T::default(), screen.messages()[2]).unwrap();
    assert!(reason.starts_with(&format!("m3's log ends at entry {}, and m2's at {n}.", n - 1)), "{reason}");
    // The refusal is over as soon as the winner campaigns, while its request to m1 is still on its way.
    page.fault(Fault::Link { from: "m2".into(), to: "m3".into(), delay: 0, loss: 0 });
    let screen = step_until(page, |screen| screen.cluster.members[1].role == RaftRole::Candidate);
    assert!(!screen.headline().contains("refuses"), "{}", screen.headline());
}

#[test]
fn the_member_that_is_said_to_time_out_first_is_elected() {
    let page = &mut etcd(3, "");
    let (mut forecasts, mut ignored) = (0, 0);
    for round in 0..60 {
        let old = page.leader().unwrap();
        page.fault(Fault::Crash { process: old.clone() });
        let said = Screen::of(page).headline();
        step_until(page, |screen| !screen.messages().is_empty());
        page.enter(1, "sleep 0.001");
        ignored +=
            usize::from(Screen::of(page).headline().contains("because it had only just heard from a leader"));
        page.pass(5);
        if said.contains("times out first") {
            forecasts += 1;
            assert!(said.contains(&format!("{} can win", page.leader().unwrap())), "round {round}: {said}");
        }
        // Members that have started at different times tick at different times.
        page.enter(1, "sleep 0.037");
        page.fault(Fault::Restart { process: old });
        page.pass(3);
    }
    assert!(forecasts > 30 && ignored > 0, "{forecasts} forecasts, {ignored} ignored");
}

#[test]
fn no_winner_is_forecast_over_a_slow_link() {
    let page = &mut etcd(3, "");
    page.fault(Fault::Crash { process: "m1".into() });
    assert!(Screen::of(page).headline().ends_with("times out first."));
    page.fault(Fault::Link { from: "m2".into(), to: "m3".into(), delay: 500_000_000, loss: 0 });
    assert_eq!(Screen::of(page).headline(), "Writes wait for an election. Any of m2, m3 can win.");
}

#[test]
fn the_election_with_which_a_cluster_starts_is_not_drawn() {
    assert_eq!(Screen::of(&mut etcd(3, "")).arrows(), [""; 0]);
}

#[test]
fn a_write_to_an_isolated_leader_is_stranded_and_then_overwritten() {
    let page = &mut etcd(3, "");
    set_isolated(page, "m1", true);
    page.type_line(1, "etcdctl put /owner bob");
    let screen = step_to(page, "m1 has your write, but cannot commit it.");
    assert!(screen.headline().ends_with("No member that can be elected has it."));
    assert_eq!(screen.at_write(), ["bob Uncommitted", "Missing", "Missing"]);
    page.pass(10);
    let screen = Screen::of(page);
    assert!(screen.headline().starts_with("Your write is on 1 of 3 members and will be lost."));
    assert_eq!(screen.at_write(), ["bob conflicts", "empty Committed", "empty Committed"]);
    // m1 has been campaigning since, which is not drawn.
    assert!(screen.arrows().iter().all(|arrow| !arrow.starts_with("m1")));
    set_isolated(page, "m1", false);
    page.pass(5);
    assert!(Screen::of(page).headline().starts_with("Your write was overwritten."));
}

#[test]
fn a_member_behind_the_compacted_log_gets_a_snapshot() {
    let page = &mut etcd(3, "--snapshot-count=10 --snapshot-catchup-entries=2");
    page.fault(Fault::Crash { process: "m3".into() });
    page.enter(1, "for i in $(seq 30); do etcdctl put /n $i; done");
    page.fault(Fault::Restart { process: "m3".into() });
    page.pass(5);
    let screen = Screen::of(page);
    assert_eq!(screen.arrows(), ["m1>m3 Snapshot", "m3>m1 OK"]);
    assert_eq!(
        screen.at_write(),
        [
            "30 Committed",
            "30 Committed",
            &format!("Snapshot({})", screen.replication.write.as_ref().unwrap().entry.index)
        ]
    );
}

#[test]
fn a_partition_is_a_wall_and_another_cut_an_arrow() {
    let page = &mut etcd(5, "");
    let cut = |from: &str, to: &str, both| Fault::Cut { from: from.into(), to: to.into(), both };
    ["m1", "m3", "m4", "m5"].into_iter().for_each(|peer| page.fault(cut("m2", peer, true)));
    page.fault(cut("m4", "m1", false));
    let screen = Screen::of(page);
    // What a lesson leaves for the figure at 1366×650.
    let layout = Layout::new(screen.network(), 940.0, 200.0, true);
    let rows: Vec<_> = layout.rows.iter().map(|(m, _)| m.name.as_str()).collect();
    let cuts: Vec<_> = layout.cuts.iter().map(|cut| (&*cut.from.name, &*cut.to.name, cut.both)).collect();
    assert_eq!(
        (rows, layout.walls.len(), cuts),
        (vec!["m1", "m3", "m4", "m5", "m2"], 1, vec![("m4", "m1", false)])
    );
    assert!(layout.height <= 204.0);
}

#[test]
fn a_request_that_stores_nothing_is_not_called_a_write() {
    let page = &mut Page::new(Config { nodes: 0, controllers: false, ..Config::default() }, 1);
    for (command, expected) in [
        ("kubectl auth can-i get pods", "Your request needed no log entry."),
        ("kubectl create configmap a --dry-run=server", "Your request needed no log entry."),
        ("kubectl create configmap A_", "Your write has not reached Raft."),
        ("etcdctl del /nope", "Your entry is committed, but it changed no key."),
        ("etcdctl lease grant 60", "Your write is on 3 of 3 members, and committed."),
    ] {
        page.enter(1, command);
        page.pass(1);
        let headline = Screen::of(page).headline();
        assert!(headline.ends_with(expected), "{command}: {headline}");
    }
}

#[test]
fn a_member_that_keeps_its_connections_but_cannot_serve_affects_kubernetes() {
    for (action, role, is_stranded) in [
        (MemberAction::Isolate, RaftRole::Follower, true),
        (MemberAction::Isolate, RaftRole::Leader, true),
        (MemberAction::Pause, RaftRole::Follower, true),
        (MemberAction::Crash, RaftRole::Follower, false),
    ] {
        let page = &mut Page::new(Config::page(), 1);
        page.enter(1, "kubectl get namespace default");
        let before = Screen::of(page);
        let m = before.cluster.members.iter().rfind(|m| m.role == role).unwrap();
        let warning = format!(
            "The API server still uses {}. Some requests time out, so the controller manager and the scheduler \
             can lose their Leases and exit.",
            m.name
        );
        let (_, preview) = of_action(T::default(), before.network(), m, action);
        action.faults(before.network(), m).into_iter().for_each(|fault| page.fault(fault));
        page.pass(5);
        let gets =
            page.enter(1, "for n in $(seq 12); do kubectl get namespace default --request-timeout=2s; done");
        page.pass(60);
        let (after, logs) =
            (Screen::of(page), page.enter(1, "grep -il 'leaderelection lost' /var/log/kube-*.log"));
        let observed = [
            preview.ends_with(&warning),
            after.headline().ends_with(&warning),
            after.cluster.availability.of(Capability::Writes).unwrap().reason
                == Reason::CutOff(m.name.clone()),
            gets.contains("Timeout"),
            logs.contains("kube-controller-manager.log"),
            logs.contains("kube-scheduler.log"),
        ];
        assert_eq!(observed, [is_stranded; 6], "{action:?} {role:?}: {gets} {logs}");
        assert!(gets.contains("Active"), "{gets}");
    }
}
