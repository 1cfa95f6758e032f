//! Plays the start screen's examples and Raft's scenarios turn by turn, as the page does.

use crate::scripted;
use lesson::{Lesson, Player, live_scenario};
use protocol::host::Boot;
use protocol::query::raft::WriteState;
use protocol::scenario::{Example, RaftScenario, ScenarioId, ScenarioPosition, State};
use protocol::{Command, Config, Fault, Input, Profile};
use session::{CommandRecord, Session};
use trace::Stage;

const SECOND: u64 = 1_000_000_000;
/// Not the terminal that the moves name.
const TERMINAL: u32 = 2;

struct Page {
    session: Session,
    position: ScenarioPosition,
    /// The English notes of the steps that have been shown.
    notes: Vec<String>,
}

impl Page {
    fn new(config: Config) -> Page {
        let mut session = Session::boot(Boot { config, ..Boot::default() }).unwrap();
        session.command_log().enable();
        session.disable_metrics();
        session.handle(Command::Input(Input::TermOpen { term: TERMINAL, cols: 100, rows: 30 }));
        let position = ScenarioPosition::start(ScenarioId::Example(Example::Deployment), TERMINAL, "");
        Page { session, position, notes: Vec::new() }
    }

    fn input(&mut self, input: Input) {
        self.session.handle(Command::Input(input));
    }

    fn sleep(&mut self, time: u64) {
        self.session.run(u64::MAX, self.session.progress().now + time, true);
    }

    fn start(&mut self, scenario: ScenarioId) -> State {
        (self.position, self.notes) =
            (ScenarioPosition::start(scenario, TERMINAL, "kube-apiserver"), Vec::new());
        self.play()
    }

    /// Takes turns until the scenario is no longer running. Between them, a frame's worth of time passes.
    fn play(&mut self) -> State {
        let mut frame = SECOND / 10;
        loop {
            let Some(turn) = live_scenario::turn(&self.session, &self.position) else {
                let next = self.session.progress().next.expect("etcd has timers");
                self.session.run(u64::MAX, next + frame, true);
                continue;
            };
            frame = if turn.caption.is_slow { SECOND / 100 } else { SECOND / 10 };
            self.position = turn.to;
            self.notes.push(turn.caption.note.en);
            self.notes.dedup();
            turn.inputs.into_iter().for_each(|input| self.input(input));
            if turn.state != State::Running {
                return turn.state;
            }
        }
    }

    /// Plays an example, and returns the output of its last command.
    fn example(&mut self, example: Example) -> String {
        assert_eq!(self.start(ScenarioId::Example(example)), State::Finished, "{example:?}");
        assert!(self.session.command_log().is_running(TERMINAL), "it ends as its last command is typed");
        self.finish()
    }

    /// Waits for the running command, and returns its output. The earlier ones must have succeeded.
    fn finish(&mut self) -> String {
        while self.session.command_log().is_running(TERMINAL) {
            assert!(self.session.progress().next.is_some());
            self.session.run(50, u64::MAX, true);
        }
        let mut commands = self.session.command_log().take_finished();
        let CommandRecord { output, .. } = commands.pop().unwrap();
        assert!(commands.iter().all(|command| command.status == Some(0)), "{commands:?}");
        String::from_utf8(output).unwrap().trim_end().to_owned()
    }

    fn run(&mut self, line: &str) -> String {
        self.input(Input::TermLine { term: TERMINAL, line: line.into() });
        self.finish()
    }

    fn stopped_members(&self) -> usize {
        self.session.probe().members().iter().filter(|member| member.role == "stopped").count()
    }

    /// Returns the state of the latest write, and the number of members that have its entry.
    fn write(&self) -> (WriteState, usize) {
        let write =
            explain::views::raft::replication(self.session.world(), &Default::default(), None).write.unwrap();
        (write.state, write.holders.len())
    }
}

fn etcd(members: u8) -> Page {
    Page::new(Config { members, kube: false, ..Config::default() })
}

#[track_caller]
fn assert_paused(state: State, next: &str) {
    assert!(matches!(&state, State::Paused { label, .. } if label.en == next), "{state:?}");
}

#[test]
fn each_example_makes_its_point_also_a_second_time_and_after_another() {
    let mut page = Page::new(Config::default());
    for suffix in ["", "-2"] {
        assert_eq!(page.example(Example::LeaderCrash), format!("OK\n/demo/message{suffix}\nbefore"));
        assert_eq!(page.stopped_members(), 1);
        assert_eq!(page.example(Example::Deployment), format!("deployment.apps/nginx{suffix} created"));
        assert_eq!(page.stopped_members(), 0);
        assert_eq!(page.example(Example::EncryptedSecret), format!("secret/login{suffix} created"));
        let secret = page.session.probe().key_at(&format!("/registry/secrets/default/login{suffix}"), None);
        assert!(secret.unwrap().unwrap().kv.value.starts_with(b"k8s:enc:aescbc:v1:key1:"));
        assert!(page.example(Example::Conflict).starts_with("Error from server (Conflict)"));
        assert!(page.example(Example::Finalizer).contains(&format!("\"protected{suffix}\" deleted")));
        assert!(
            page.run(&format!("kubectl get cm protected{suffix} -o yaml")).contains("deletionTimestamp:")
        );
        assert!(page.example(Example::Outage).starts_with("error: failed to create configmap"));
        assert_eq!(page.stopped_members(), 2);
        let pods = page.session.probe().running_pods().unwrap();
        assert!(pods.iter().any(|(_, pod)| *pod == format!("survivor{suffix}")), "{pods:?}");
    }
}

#[test]
fn an_example_waits_for_the_back_offs_of_an_earlier_outage() {
    let mut page = Page::new(Config { profile: Profile::Kubeadm, leader_elect: true, ..Config::default() });
    page.example(Example::Outage);
    page.sleep(60 * SECOND);
    assert_eq!(page.example(Example::Deployment), "deployment.apps/nginx created");
    assert!(page.notes[1].starts_with("Waiting for back-offs"), "{:?}", page.notes);
    assert!(
        page.run("kubectl rollout status deployment nginx --timeout=10s")
            .ends_with("successfully rolled out")
    );
}

#[test]
fn an_example_clears_the_faults_and_holds_and_waits_for_its_terminal() {
    let mut page = Page::new(Config::default());
    page.input(Input::Fault(Fault::Pause { process: "m2".into() }));
    page.input(Input::Fault(Fault::Cut { from: "m1".into(), to: "m3".into(), both: true }));
    page.input(Input::Fault(Fault::Crash { process: "kube-apiserver".into() }));
    page.input(Input::Hold { trace: None, stage: Stage::Validate, process: None });
    page.input(Input::TermLine { term: TERMINAL, line: "sleep 4".into() });
    assert_eq!(page.example(Example::Deployment), "deployment.apps/nginx created");
}

#[test]
fn an_example_that_cannot_run_fails_in_time_and_crashes_nothing() {
    let mut page = etcd(2);
    let start = page.session.progress().now;
    assert!(matches!(page.start(ScenarioId::Example(Example::LeaderCrash)), State::Failed(_)));
    assert_eq!(((page.session.progress().now - start) / SECOND, page.stopped_members()), (30, 0));
}

#[test]
fn an_example_does_not_replace_keys_that_it_cannot_keep() {
    let config = r#"{"apiVersion": "apiserver.config.k8s.io/v1", "kind": "EncryptionConfiguration", "resources": [{"resources": ["pods"], "providers": [{"identity": {}}]}]}"#;
    let mut page = Page::new(Config { encryption: Some(config.into()), ..Config::default() });
    let failed = State::Failed("encrypt: secrets: the EncryptionConfiguration must be edited by hand".into());
    assert_eq!(page.start(ScenarioId::Example(Example::EncryptedSecret)), failed);
}

#[test]
fn the_raft_scenarios_pause_after_each_step_in_any_cluster_size() {
    for (members, minority) in [(3, 1), (4, 1), (5, 2)] {
        let mut page = etcd(members);
        let leader = page.session.probe().members().into_iter().find(|m| m.role == "leader").unwrap().name;
        assert_paused(page.start(ScenarioId::Raft(RaftScenario::MinorityLeader)), "Election");
        assert_eq!(page.notes[0], format!("Cut {leader} off from the majority and send it a write."));
        assert_eq!(page.write(), (WriteState::Uncommitted, minority));
        assert!(matches!(page.play(), State::Paused { heals: true, .. }));
        assert_eq!(page.play(), State::Finished);
        assert_eq!(page.write().1, 0, "the new leader's log has replaced the entry");
        assert!(page.finish().contains("Error: "));

        assert_paused(page.start(ScenarioId::Raft(RaftScenario::LeaderCrash)), "Crash");
        assert_eq!(page.finish(), "OK");
        assert_paused(page.play(), "Restart");
        assert_eq!(page.stopped_members(), 1);
        assert_eq!(page.play(), State::Finished);
        assert_eq!(page.write(), (WriteState::Committed, members.into()));

        assert_paused(page.start(ScenarioId::Raft(RaftScenario::QuorumLoss)), "Timeout");
        assert_eq!(page.write(), (WriteState::Uncommitted, minority));
        assert_eq!(page.stopped_members(), usize::from(members) - minority);
        assert_paused(page.play(), "Restart");
        assert!(!page.session.command_log().is_running(TERMINAL) && page.finish().contains("Error: "));
        assert_eq!((page.play(), page.stopped_members()), (State::Finished, 0));
    }
}

#[test]
fn an_example_gives_way_to_a_long_command_in_its_terminal() {
    let mut page = etcd(3);
    page.input(Input::TermLine { term: TERMINAL, line: "etcdctl watch a".into() });
    assert_eq!(page.start(ScenarioId::Example(Example::LeaderCrash)), State::Displaced);
}

#[test]
fn an_election_ends_its_step_whoever_wins_and_an_impossible_one_ends_the_scenario() {
    let mut page = etcd(3);
    assert_paused(page.start(ScenarioId::Raft(RaftScenario::LeaderCrash)), "Crash");
    let members = page.session.probe().members();
    let follower = members.iter().find(|m| m.role == "follower").unwrap().name.clone();
    let leader = members.iter().find(|m| m.role == "leader").unwrap().name.clone();
    page.input(Input::Fault(Fault::Crash { process: follower.clone() }));
    assert!(matches!(page.play(), State::Failed(wait) if wait.starts_with("wait: raft.term >")));
    // The step is at its wait again, and the old leader takes over in a later term.
    page.position.progress.since = None;
    [follower, leader.clone()]
        .into_iter()
        .for_each(|process| page.input(Input::Fault(Fault::Restart { process })));
    page.sleep(5 * SECOND);
    page.input(Input::Fault(Fault::Lead { process: leader }));
    page.sleep(5 * SECOND);
    assert_paused(page.play(), "Restart");
}

fn with_setup(moves: &str) -> String {
    format!("{{format: 1, id: a, title: A, world: {{kube: false}}, setup: [{moves}], steps: [{{text: B}}]}}")
}

#[test]
fn a_lesson_can_wait_too() {
    let elect = r#"{fault: crash, member: leader}, {wait: 'raft.leader != ""'}"#;
    let mut player = Player::new(&with_setup(elect)).unwrap();
    assert!(player.engine.session().probe().members().iter().any(|m| m.role == "leader" && m.term == 3));
    let never = scripted("{wait: size(raft.in_sync) == 3, timeout: 2s}");
    assert_eq!(player.play(&never), Err("the condition did not hold within 2s".into()));
    for (source, error) in [("raft.leadr == 1", "leadr"), ("recovering('a')", "no API server named")] {
        let wait = scripted(&format!("{{wait: {source}, timeout: 1s}}"));
        assert!(player.play(&wait).unwrap_err().contains(error), "{source}");
    }
}

#[test]
fn a_lesson_cannot_pause_or_wait_for_its_history() {
    let problem = |moves| Lesson::parse(&with_setup(moves)).unwrap_err().remove(0).message;
    assert!(problem("{pause: Go}").starts_with("is not a move"));
    assert_eq!(
        problem("{wait: size(commands) > 0}"),
        "can read only the cluster's current state, not commands"
    );
}

#[test]
fn a_single_voter_cannot_be_isolated() {
    let inputs = lesson::moves::inputs(&scripted("{fault: isolate-minority, member: m1}"), &etcd(1).session);
    assert_eq!(inputs, Err("a single voter cannot be in a minority".into()));
}
