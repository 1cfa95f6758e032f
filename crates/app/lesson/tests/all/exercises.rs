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
    assert_eq!(
        problems(SMALLEST),
        ["line 5: steps[0].solution: is missing, so this step and later ones were not played"]
    );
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
