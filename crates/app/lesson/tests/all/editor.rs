//! Random exercises that are built with the editor's own operations pass the check, and fail it without their solution.

use crate::results::line;
use crate::scripted;
use crate::slides::outline;
use i18n::T;
use lesson::check::check;
use lesson::{Move, Player, Rules};
use page_state::teach::edits::{self, Document, Part};
use page_state::teach::goal_presets::PRESETS;
use page_state::teach::recording::Recording;
use page_state::view::{View, ViewAction};
use page_state::views::keys::KeysAction;
use protocol::lesson::{Inline, Lang};
use protocol::slides::Script;
use protocol::teach::ProblemKind;
use protocol::worker::Cause;
use protocol::{Command, Input, ViewKind};
use serde::Serialize;
use serde_json::{Value, json};
use std::rc::Rc;

/// How long the teacher looks at the result of each command or fault, and how often the page is updated meanwhile.
const LOOK: u64 = 6_000_000_000;
const UPDATE: u64 = 500_000_000;

/// A draft as JSON, which is also YAML.
#[derive(Clone)]
pub struct Draft(pub Value);

fn pointer(path: &str) -> String {
    format!("/{}", path.replace('.', "/"))
}

impl Document for Draft {
    fn get(&self, path: &str) -> String {
        self.0.pointer(&pointer(path)).and_then(Value::as_str).unwrap_or_default().to_owned()
    }

    fn count(&self, path: &str) -> usize {
        self.0.pointer(&pointer(path)).and_then(Value::as_array).map_or(0, Vec::len)
    }

    fn set(&mut self, path: &str, value: impl Serialize) {
        let mut at = &mut self.0;
        for key in path.split('.') {
            at = match key.parse::<usize>() {
                Ok(index) => {
                    let mut list = at.as_array().cloned().unwrap_or_default();
                    list.resize(list.len().max(index + 1), Value::Null);
                    *at = list.into();
                    &mut at[index]
                }
                Err(_) => &mut at[key],
            };
        }
        *at = json!(value);
    }

    fn record(&mut self, path: &str, values: &[impl Serialize], append: bool) {
        if !append {
            self.remove(path);
        }
        values.iter().for_each(|value| self.set(&format!("{path}.{}", self.count(path)), value));
    }

    fn remove(&mut self, path: &str) {
        let path = pointer(path);
        let (parent, key) = path.rsplit_once('/').unwrap();
        match self.0.pointer_mut(parent) {
            Some(Value::Object(fields)) => drop(fields.remove(key)),
            Some(Value::Array(list)) => drop(list.remove(key.parse().unwrap())),
            _ => {}
        }
    }
}

/// The exercise editor, without the page.
pub struct Editor {
    pub draft: Draft,
}

impl Editor {
    /// Starts with one step that has only its text.
    pub fn new(kube: bool) -> Editor {
        let draft = Draft(json!({"format": 1, "id": "a", "title": "A", "world": {"kube": kube, "nodes": 1}}));
        let mut editor = Editor { draft };
        editor.add_step();
        editor
    }

    fn add_step(&mut self) {
        edits::add_step(&mut self.draft, T::default());
        self.draft.set(&format!("steps.{}.text", self.draft.count("steps") - 1), "Do it.");
    }

    pub fn text(&self) -> String {
        format!("{:#}", self.draft.0)
    }

    /// Records these moves in the preview, as a teacher who looks at the result of each.
    pub fn record(&mut self, part: Part, moves: &[Move]) {
        self.record_with(part, moves, |_, _| {});
    }

    /// Like [`Editor::record`]. `after` gets the index of each move, once it has been made.
    pub fn record_with(&mut self, part: Part, moves: &[Move], after: impl Fn(usize, &mut Recording)) {
        let ((steps, with_actions), mut recording) = (part.start(), Recording::default());
        let mut preview = Player::solved_to(&self.text(), steps, with_actions).unwrap().engine;
        recording.stage = View::new("", "").open_view(&Default::default());
        recording.deliver(Cause::Started, &preview.progress(), &preview.take_events());
        for (index, script) in moves.iter().enumerate() {
            for input in lesson::moves::inputs(script, preview.session()).unwrap() {
                recording.input(&input);
                preview.handle(Command::Input(input));
            }
            let start = preview.progress().now;
            for time in (start..=start + LOOK).step_by(UPDATE as usize) {
                let progress = preview.run(u64::MAX, time, true);
                recording.deliver(Cause::Update, &progress, &preview.take_events());
            }
            after(index, &mut recording);
        }
        edits::record(&mut self.draft, T::default(), part, &recording);
    }

    fn add_goal(&mut self, step: usize, id: &str, values: &[&str]) {
        let preset = PRESETS.iter().find(|preset| preset.id == id).unwrap();
        let goal = format!("steps.{step}.goals.{}", self.draft.count(&format!("steps.{step}.goals")));
        edits::add_goal(&mut self.draft, T::default(), step, preset);
        values.iter().enumerate().for_each(|(index, value)| self.fill(&goal, index, value));
    }

    fn fill(&mut self, goal: &str, index: usize, value: &str) {
        let form = edits::goal_form(&self.draft, goal).unwrap();
        edits::fill_goal(&mut self.draft, T::default(), goal, form, index, value.into());
    }
}

/// A linear congruential generator.
struct Random(u64);

impl Random {
    fn below(&mut self, limit: usize) -> usize {
        self.0 = self.0.wrapping_mul(6364136223846793005).wrapping_add(1442695040888963407);
        (self.0 >> 33) as usize % limit
    }
}

/// Returns something to do for an action or the set-up. It changes only what has this `name`.
fn random_moves(random: &mut Random, kube: bool, name: &str) -> Vec<Move> {
    let fault = |name| scripted(&format!("{{fault: {name}, member: m3}}"));
    let lines = |text: &str| text.replace("NAME", name).lines().map(line).collect();
    match random.below(if kube { 12 } else { 6 }) {
        0 => lines("etcdctl put /NAME 1\netcdctl put /NAME 1"),
        1 => lines("etcdctl get /NAME --rev=99999"),
        2 => lines("echo '{NAME}' > NAME.txt\ncat NAME.txt missing"),
        3 => vec![fault("pause"), fault("resume")],
        4 => vec![fault("isolate"), fault("reconnect")],
        5 => vec![line(&format!("etcdctl watch /{name}")), scripted("interrupt: 1")],
        6 => lines("kubectl create configmap NAME\nkubectl create cm NAME"),
        7 => lines("kubectl create namespace NAME\nkubectl -n NAME run web --image=nginx"),
        8 => lines("kubectl create deployment NAME --image=nginx\nkubectl logs deploy/NAME"),
        9 => lines("kubectl get secret NAME"),
        10 => lines(
            "kubectl create configmap NAME\nkubectl get cm NAME -o yaml > f\nkubectl label cm NAME a=b\nkubectl replace -f f",
        ),
        _ => vec![
            Move::File { file: format!("~/{name}"), text: "a: b\n".into() },
            line(&format!("kubectl apply -f {name}")),
        ],
    }
}

/// Adds a goal that does not hold yet, and returns the moves that meet it. `is_last` allows one that stops a member.
fn random_goal(
    editor: &mut Editor,
    random: &mut Random,
    kube: bool,
    step: usize,
    name: &str,
    is_last: bool,
) -> Vec<Move> {
    let (plain, object) = (format!("/{name}"), format!("/registry/configmaps/default/{name}"));
    let create = line(&format!("kubectl create configmap {name} --from-literal=color=blue"));
    match random.below(if kube { 7 } else { 3 }) {
        0 if is_last => {
            editor.add_goal(step, "leader", &[]);
            vec![scripted("{fault: crash, member: leader}")]
        }
        0 | 1 => {
            editor.add_goal(step, "key", &[&plain]);
            vec![line(&format!("etcdctl put {plain} a"))]
        }
        2 => {
            editor.add_goal(step, "value", &[&plain, ["mod_revision", "version", "text"][random.below(3)]]);
            vec![line(&format!("etcdctl put {plain} a"))]
        }
        3 => {
            editor.add_goal(step, "field", &["configmaps", "default", name, "data.color", "blue"]);
            vec![create]
        }
        4 => {
            editor.add_goal(step, "rejected", &["cm", ["", "409"][random.below(2)]]);
            vec![create.clone(), create]
        }
        5 => {
            editor.add_goal(step, "key", &[&object]);
            editor.add_goal(step, "value", &[&object, "create_revision"]);
            vec![create]
        }
        _ => {
            editor.add_goal(step, "cache", &["ConfigMap"]);
            vec![line("kubectl get configmaps")]
        }
    }
}

/// Builds an exercise of up to three steps. Returns it with the indexes of the steps that have a solution.
fn random_exercise(random: &mut Random) -> (Editor, Vec<usize>) {
    let (kube, steps) = (random.below(3) > 0, 1 + random.below(3));
    let (mut editor, mut solved) = (Editor::new(kube), Vec::new());
    if random.below(2) == 0 {
        editor.record(Part::Setup, &random_moves(random, kube, "prepared"));
    }
    for step in 0..steps {
        let is_last = step + 1 == steps;
        if step > 0 {
            editor.add_step();
        }
        if random.below(3) == 0 {
            edits::add_question(&mut editor.draft, step);
            for field in ["question", "options.0", "options.1"] {
                editor.draft.set(&format!("steps.{step}.predict.{field}"), field);
            }
        }
        if random.below(2) == 0 {
            editor.record(Part::Actions(step), &random_moves(random, kube, &format!("action{step}")));
        }
        if is_last && random.below(2) == 0 {
            editor.draft.set(&format!("steps.{step}.challenge"), true);
        }
        if is_last || random.below(2) == 0 {
            let count = 1 + random.below(2);
            let goal = |n| {
                random_goal(
                    &mut editor,
                    random,
                    kube,
                    step,
                    &format!("goal{step}{n}"),
                    is_last && n + 1 == count,
                )
            };
            let moves = (0..count).flat_map(goal).collect::<Vec<_>>();
            editor.record(Part::Solution(step), &moves);
            solved.push(step);
        }
    }
    (editor, solved)
}

fn errors(draft: Draft) -> Vec<String> {
    let problems = check(&Editor { draft }.text(), Rules::Basic);
    problems.iter().filter(|problem| !problem.is_warning()).map(ToString::to_string).collect()
}

fn check_seeds(seeds: impl Iterator<Item = u64>) {
    for seed in seeds {
        let mut random = Random(seed);
        let (editor, solved) = random_exercise(&mut random);
        let context = format!("seed {seed}: {}", editor.text());
        assert_eq!(errors(editor.draft.clone()), [""; 0], "{context}");
        let step = solved[random.below(solved.len())];
        let (mut removed, mut broken) = (editor.draft.clone(), editor.draft);
        removed.remove(&format!("steps.{step}.solution"));
        broken.set(&format!("steps.{step}.solution"), ["etcdctl put /elsewhere a"]);
        for errors in [removed, broken].map(errors) {
            assert!(
                !errors.is_empty() && errors.iter().all(|error| error.contains(&format!("steps[{step}]"))),
                "{errors:?}, {context}"
            );
        }
    }
}

/// The number of exercises: 100 in the full tier.
fn count() -> u64 {
    if std::env::var_os("ETCDSCOPE_FULL").is_some() { 100 } else { 4 }
}

#[test]
fn what_the_editor_makes_passes_the_check_with_even_seeds() {
    check_seeds((0..count()).step_by(2));
}

#[test]
fn what_the_editor_makes_passes_the_check_with_odd_seeds() {
    check_seeds((1..count()).step_by(2));
}

#[test]
fn a_typo_in_a_goal_is_fixed_in_its_form_until_the_expression_is_changed_by_hand() {
    let (mut editor, goal) = (Editor::new(true), "steps.0.goals.0");
    editor.add_goal(0, "field", &["deployments", "default", "wbe", "spec.replicas"]);
    assert_eq!(editor.draft.get("steps.0.goals.0.cel"), "", "the value is missing");
    editor.fill(goal, 4, "1");
    editor.record(Part::Solution(0), &[line("kubectl create deployment web --image=nginx")]);
    assert!(matches!(&errors(editor.draft.clone())[..], [error] if error.contains("steps[0].goals[0]")));
    editor.fill(goal, 2, "web");
    assert_eq!(check(&editor.text(), Rules::Basic), []);
    assert_eq!(editor.draft.get("steps.0.goals.0.text"), "`spec.replicas` of `web` is `1`");

    editor.draft.set("steps.0.goals.0.text", "One replica");
    editor.fill(goal, 0, "deploy");
    assert_eq!(editor.draft.get("steps.0.goals.0.text"), "One replica");
    let digest = |editor: &Editor| lesson::Lesson::parse(&editor.text()).unwrap().digest;
    let mut handed_out = Editor { draft: editor.draft.clone() };
    handed_out.draft.remove("steps.0.goals.0.form");
    assert_eq!(digest(&handed_out), digest(&editor));
    editor.draft.set("steps.0.goals.0.cel", "revision > 1");
    assert!(edits::goal_form(&editor.draft, goal).is_none());
}

#[test]
fn the_check_says_what_is_there_instead_of_a_goal() {
    let mut editor = Editor::new(true);
    for [resource, name, field, value] in [
        ["confgmaps", "demo", "data.color", "blue"],
        ["cm", "dmeo", "data.color", "blue"],
        ["cm", "demo", "data.colour", "blue"],
        ["cm", "demo", "data.color", "bleu"],
    ] {
        editor.add_goal(0, "field", &[resource, "default", name, field, value]);
    }
    editor.add_goal(0, "key", &["/registry/configmaps/default/dmeo"]);
    editor.record(Part::Solution(0), &[line("kubectl create configmap demo --from-literal=color=blue")]);
    let expected = [
        r#"the server doesn't have a resource type "confgmaps""#,
        r#"object("cm", "default", "dmeo") is not there"#,
        r#"object("cm", "default", "demo").data has no "colour""#,
        r#"object("cm", "default", "demo").data.color is "blue""#,
        r#"there is no readable object at "/registry/configmaps/default/dmeo""#,
    ];
    let kinds: Vec<_> = check(&editor.text(), Rules::Basic).into_iter().map(|problem| problem.kind).collect();
    assert_eq!(kinds, expected.map(|found| ProblemKind::Unmet(found.into())));
}

#[test]
fn a_goal_shows_its_value_as_it_was_typed() {
    for value in ["{x}", r#"{"a": {b: 1}}"#, "a`b", "$`\\"] {
        let mut editor = Editor::new(false);
        editor.add_goal(0, "field", &["cm", "default", "demo", "data.color", value]);
        let engine = Player::new(&editor.text()).unwrap().engine;
        let shown = engine.attempt().unwrap().render(engine.session(), Lang::En);
        assert_eq!(shown.steps[0].actions[0].text.last(), Some(&Inline::Code(value.into())));
    }
}

#[test]
fn a_step_that_is_a_challenge_needs_its_goals_at_once_and_can_have_one_that_holds_at_its_start() {
    let mut editor = Editor::new(false);
    editor.record(Part::Actions(0), &[line("etcdctl put /a 1")]);
    editor.add_step();
    editor.draft.set("steps.1.challenge", true);
    ["/a", "/b"].into_iter().for_each(|key| editor.add_goal(1, "key", &[key]));
    editor.record(Part::Solution(1), &[line("etcdctl put /b 1")]);
    assert_eq!(check(&editor.text(), Rules::Basic), []);
    let mut player = Player::new(&editor.text()).unwrap();
    player.play_all(&["etcdctl put /a 1", "etcdctl del /a", "etcdctl put /b 1"].map(line)).unwrap();
    assert!(!player.engine.attempt().unwrap().done);
    player.play_all(&[line("etcdctl put /a 2")]).unwrap();
    assert!(player.engine.attempt().unwrap().done);
}

#[test]
fn a_demonstration_has_a_step_for_each_command_fault_and_look_and_can_be_presented() {
    let open = |recording: &mut Recording, actions: Vec<ViewAction>| {
        let view = actions.into_iter().fold(Rc::new(View::new("", "")), View::reduce);
        recording.stage = view.open_view(&Default::default());
    };
    let mut editor = Editor::new(false);
    let moves = [
        Move::File { file: "~/v".into(), text: "1".into() },
        line("etcdctl put /a $(cat v)"),
        scripted("{fault: crash, member: m1}"),
        line("nope"),
        line("etcdctl watch /a"),
        scripted("interrupt: 1"),
    ];
    editor.record_with(Part::Steps(1), &moves, |index, recording| match index {
        1 => {
            let select = ViewAction::Keys(KeysAction::Select(Some(b"/a"[..].into())));
            open(recording, vec![ViewAction::Show(ViewKind::Keys), select]);
            recording.look();
            open(recording, vec![ViewAction::Show(ViewKind::Raft)]);
        }
        5 => open(recording, vec![ViewAction::Show(ViewKind::Changes)]),
        _ => {}
    });
    let steps = editor.draft.0["steps"].as_array().unwrap()[1..].iter();
    let raft = json!({"view": "raft", "tab": "topology"});
    assert_eq!(
        steps
            .map(|step| (step["stage"].clone(), step["actions"].as_array().map_or(0, Vec::len)))
            .collect::<Vec<_>>(),
        [
            (json!({"view": "overview"}), 2),
            (json!({"view": "keys", "tab": "diagram", "key": "/a"}), 0),
            (raft.clone(), 1),
            (raft.clone(), 1),
            (raft, 2),
            (json!({"view": "changes"}), 0),
        ]
    );
    assert_eq!(check(&editor.text(), Rules::Basic), []);
    assert_eq!(
        outline(&Script::Exercise(editor.text())),
        [
            "Do it.",
            "",
            "| ~/v Added 1",
            "| etcdctl put /a $(cat v)",
            "Look at the Keys view.",
            "",
            "",
            "",
            "| nope",
            "",
            "| etcdctl watch /a",
            "| etcdctl watch /a",
            "Look at the Changes view."
        ]
    );
}

#[test]
fn a_recorded_command_has_the_lines_that_it_read_and_no_others() {
    let mut preview = Player::solved_to(&Editor::new(false).text(), 0, false).unwrap().engine;
    let mut recording = Recording::default();
    preview.handle(Command::Input(Input::TermOpen { term: 1, cols: 80, rows: 24 }));
    // All of it is typed at once. `read` takes the first `ls`, although that looks like the command after it.
    for line in ["", "cat <<EOF", "a", "EOF", "read x", "ls", "ls", "pwd", "", "cat", "b"] {
        let input = Input::TermLine { term: 1, line: line.into() };
        recording.input(&input);
        preview.handle(Command::Input(input));
    }
    let progress = preview.run(u64::MAX, preview.progress().now + UPDATE, true);
    recording.deliver(Cause::Update, &progress, &preview.take_events());
    let moves = r#"["cat <<EOF\na\nEOF","read x\nls","ls","pwd",{"line":"cat\nb","terminal":1,"wait":false},{"sleep":"2s"}]"#;
    assert_eq!(serde_json::to_string(&recording.moves()).unwrap(), moves);
}
