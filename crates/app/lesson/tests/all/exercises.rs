//! The format under the basic rules: what may be left out, the set-up, and the checker's warnings.

use lesson::check::check;
use lesson::{Lesson, Player, Rules};
use protocol::lesson::{Inline, Lang};

const SMALLEST: &str = r#"format: 1
id: first-key
title: Store a ConfigMap
steps:
- text: Create a ConfigMap named demo.
  goals:
  - text: Its key exists
    cel: key("/registry/configmaps/default/demo") != null
"#;

const REPAIR: &str = r#"format: 1
id: repair
title: {ko: 복구}
world: {kube: false, members: 1}
setup: [etcdctl put /a broken]
steps:
- text: Repair /a.
  predict: {question: Its next version?, options: [1, 2], right: 2}
  goals:
  - {text: Repaired, cel: 'key("/a").text == "ok" && commands.size() == 1'}
- text: Done.
solution: [[etcdctl put /a ok]]
"#;

fn problems(text: &str) -> Vec<String> {
    check(text, Rules::Basic).iter().map(ToString::to_string).collect()
}

#[test]
fn the_smallest_exercise_is_valid() {
    assert_eq!(problems(SMALLEST), ["line 5: steps[0].solution: is missing"]);
    assert!(problems(&format!("{SMALLEST}hide_solutions: true"))[0].starts_with("line 5: warning: "));
    let strict: Vec<_> = check(SMALLEST, Rules::Strict).iter().map(ToString::to_string).collect();
    assert!(
        strict.contains(&"line 6: steps[0].goals: a built-in lesson has `actions` instead".to_owned()),
        "{strict:?}"
    );
}

#[test]
fn the_setup_runs_before_the_first_step_and_is_not_the_learners() {
    assert_eq!(problems(REPAIR), [""; 0]);
    let mut player = Player::new(REPAIR).unwrap();
    assert_eq!(player.engine.session().probe().revisions().0, 2);
    assert_eq!(player.engine.take_events().len(), 1, "only the prompt of terminal 1");
    let requests = player.engine.session().probe().requests(0, &Default::default(), trace::Client::is_user);
    assert_eq!(requests.len(), 0, "{requests:?}");
    let shown = player.engine.attempt().unwrap().render(player.engine.session(), Lang::Ja);
    assert_eq!(shown.about.title, [Inline::Text("복구".into())]);
}

#[test]
fn a_goal_reads_the_changes_since_the_setup() {
    let goal = |expected: &str| {
        let changes =
            format!(r#"changes.map(c, c.type + " " + c.writer + " " + c.origin) == ["{expected}"]"#);
        problems(&REPAIR.replace("commands.size() == 1", &changes))
    };
    assert_eq!(goal("update etcdctl command"), [""; 0]);
    assert_ne!(goal("create etcdctl command"), [""; 0]);
}

#[test]
fn the_checker_warns_of_likely_mistakes() {
    let idle = REPAIR.replace(r#"text == "ok" && commands.size() == 1"#, "size > 0");
    assert_eq!(problems(&idle), ["line 10: warning: steps[0].goals[0]: is met by doing nothing"]);
    let failing = REPAIR.replace("/a broken]", "/a broken, nope]");
    assert_eq!(problems(&failing), ["line 5: warning: setup: nope failed: bash: nope: command not found"]);
}

#[test]
fn lines_count_from_the_start_of_an_assignment() {
    let assignment = format!("{REPAIR}---\n{}", REPAIR.replace("right: 2", "right: 3"));
    assert_eq!(problems(&assignment), ["line 21: steps[0].predict.right: must be a number from 1 to 2"]);
}

#[test]
fn only_what_affects_a_grade_changes_the_version() {
    let digest = |from, to| Lesson::parse(&REPAIR.replace(from, to)).unwrap().digest;
    let original = Lesson::parse(REPAIR).unwrap().digest;
    assert_eq!(digest("Repair /a.", "Fix it.\n  hints: [Use put.]"), original);
    assert_eq!(digest("solution: [[etcdctl put /a ok]]", "files: {}"), original);
    for (from, to) in
        [("\"ok\"", "\"fine\""), ("right: 2", "right: 1"), ("broken", "bad"), ("members: 1", "members: 3")]
    {
        assert_ne!(digest(from, to), original, "{from}");
    }
}

#[test]
fn a_step_must_name_a_cache_that_exists() {
    let text = format!(
        "{SMALLEST}  stage: {{view: cache, cache: replicasets}}\nsolution: [[kubectl create cm demo]]"
    );
    assert_eq!(
        problems(&text),
        ["line 9: steps[0].stage.cache: there is no resource replicasets; name it as in deployments.apps"]
    );
}

#[test]
fn a_value_is_readable_only_if_it_decrypts_to_the_object_of_its_key() {
    let exercise = r#"format: 1
id: encrypted
title: Encrypt
world:
  members: 1
  nodes: 0
  controllers: false
  encryption: |
    apiVersion: apiserver.config.k8s.io/v1
    kind: EncryptionConfiguration
    resources:
    - resources: [secrets, configmaps]
      providers: [{aescbc: {keys: [{name: key1, secret: pkg+jc1SvE1/KuLAomCEWlXLSYaZwBMQewpNbw0O9g8=}]}}]
steps:
- text: Store the Secret a.
  goals:
  - {text: It is, cel: 'readable("/registry/secrets/default/a") || object("secrets", "default", "a") != null'}
solution: [[kubectl create secret generic a]]
refused:
- step: 1
  goal: 1
  moves:
  - K=/registry/secrets/default/a; etcdctl put $K k8s:enc:aescbc:v1:key1:x
  - kubectl create secret generic b && kubectl create configmap a
  - etcdctl get /registry/secrets/default/b --print-value-only | head -c -1 | etcdctl put $K
  - etcdctl get /registry/configmaps/default/a --print-value-only | head -c -1 | etcdctl put $K
  - {encryption: null}
  - {sleep: 3s}
  - etcdctl put $K k8s:enc:aescbc:v1:key1:x
"#;
    assert_eq!(problems(exercise), [""; 0]);
}

#[test]
fn the_check_lists_every_problem_that_it_can_reach() {
    let exercise = r#"format: 1
id: many
title: Many
world: {kube: false, members: 1}
steps:
- text: Describe the task here.
  actions: [{run: nope}, {run: ls, fails: true}]
  goals:
  - {text: A, cel: 'key("/typo") != null'}
  - {text: B, cel: 'key("/a") != null'}
  - {text: C, enter: 'key("/tpyo").version'}
  solution: [etcdctl put /a 1]
- text: Unsolved
  goals: [{text: D, cel: 'key("/b") != null'}]
- text: Works
  stage: {view: keys, key: /none}
  goals: [{text: E, cel: 'key("/a").version == 2'}]
  solution: [etcdctl put /a 2]
"#;
    let paths = |text: &str| check(text, Rules::Basic).into_iter().map(|p| p.path).collect::<Vec<_>>();
    assert_eq!(
        paths(exercise),
        [
            "steps[0].text",
            "steps[0].actions[0]",
            "steps[0].actions[1]",
            "steps[0].goals[0]",
            "steps[0].goals[2]",
            "steps[1].solution",
            "steps[2].stage.key"
        ]
    );
    assert_eq!(paths(&exercise.replace("id: many", "id: Many")), ["id", "steps[0].text"]);
}

#[test]
fn a_failing_command_can_name_its_code() {
    let exercise = |action: &str| {
        let world = "{members: 1, nodes: 0, controllers: false}";
        format!("{{format: 1, id: a, title: A, world: {world}, steps: [{{actions: [{{{action}}}]}}]}}")
    };
    let (invalid, future) =
        ("run: kubectl create cm A, fails: true", "run: etcdctl get a --rev=9999, fails: true");
    for (action, problem) in [
        (format!("{invalid}, code: 422, status: 1"), None),
        (format!("{future}, code: OutOfRange"), None),
        (invalid.into(), Some("warning: steps[0].actions[0]: is met by any error; add `code: 422`")),
        (future.into(), Some("add `code: OutOfRange`")),
        (format!("{invalid}, code: 404"), Some("failed with 422, which is not its `code`")),
        (format!("{invalid}, code: 422, status: 2"), Some("did not end with the recorded status")),
        (format!("{invalid}, code: 200"), Some("code: must be an HTTP status code")),
        ("run: kubectl create cm A".into(), Some("add `fails: true` and `code: 422`")),
        ("run: ls, code: 422".into(), Some("code: requires `fails: true`")),
    ] {
        let found = problems(&exercise(&action));
        assert_eq!(found.len(), usize::from(problem.is_some()), "{action}: {found:?}");
        assert!(problem.is_none_or(|problem| found[0].contains(problem)), "{action}: {found:?}");
    }
    let mut player = Player::new(&exercise("run: kubectl create cm a, fails: true, code: 409")).unwrap();
    let mut is_done_in = |namespace: &str| {
        let context = format!("kubectl config set-context --current --namespace={namespace}");
        for line in [&context, "kubectl create cm a", "kubectl create cm a"] {
            player.play(&lesson::Move::line(1, line, true)).unwrap();
        }
        player.engine.attempt().unwrap().done
    };
    assert_eq!([is_done_in("none"), is_done_in("default")], [false, true]);
}

#[test]
fn a_resource_has_every_name_that_kubectl_accepts() {
    let exercise = r#"format: 1
id: names
title: Names
world: {members: 1, nodes: 0, controllers: false}
files:
  ~/crd.yaml: |
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: {name: widgets.example.com}
    spec:
      group: example.com
      scope: Namespaced
      names: {plural: widgets, kind: Widget, shortNames: [wd]}
      versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
setup: [kubectl apply -f crd.yaml, {sleep: 5s}, kubectl create deployment web --image=nginx]
steps: [{text: A}]
"#;
    let player = Player::new(exercise).unwrap();
    let probe = player.engine.session().probe();
    for name in ["deployments", "deploy", "Deployment", "deployments.apps", "deployment.v1.apps"] {
        assert_eq!(probe.resource(name).as_deref(), Ok("deployments.apps"));
        assert!(probe.object(name, "default", "web", None).unwrap().is_some(), "{name}");
    }
    assert_eq!(probe.resource("wd").as_deref(), Ok("widgets.example.com"));
    assert_eq!(probe.resource("nope"), Err(r#"the server doesn't have a resource type "nope""#.into()));
    assert_eq!(probe.newest_keys(5, Some("nope")), Some(Vec::new()));
    let web = probe.newest_keys(1, Some("deploy")).unwrap().remove(0).object.unwrap();
    assert_eq!([web.resource, web.namespace, web.name], ["deployments.apps", "default", "web"]);
}
