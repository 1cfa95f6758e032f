//! The check finds a lesson that misjudges a learner who leaves the script.

use crate::actions::{exercise, strict};
use lesson::Rules;
use lesson::check::check;
use protocol::teach::{ProblemKind, Warning};

const WRITES: &str = "{run: etcdctl put /owner alice, cel: 'key(\"/owner\").text == \"alice\"'}, \
    {run: etcdctl put /owner carol, cel: 'key(\"/owner\").text == \"carol\"'}";
const VERSIONS: &str = "history(\"/owner\")";

/// Returns a step that asks for the version that the latest replaced, and takes `answer` for it.
fn replaced_version(solution: &str, more: &str) -> String {
    strict(&format!(
        "{more} actions: [{WRITES}, {{find: {{key: /owner, revision: '{{{solution}}}'}}, text: $, hints: [$], wrong: []}}], \
         claims: ['{VERSIONS}.filter(v, v.mod_revision > selected.revision).size() == 1']"
    ))
}

#[test]
fn an_answer_that_assumes_the_history_is_found() {
    let problems = replaced_version("key(\"/owner\").create_revision", "");
    let mistyped = "steps[0].claims[0]: for a learner who mistypes each command and corrects it \
        (last: etcdctl put /owner carl): is not true when the step ends";
    assert!(problems.contains(mistyped), "{problems}");
}

#[test]
fn an_answer_may_follow_the_history_or_be_guarded() {
    assert_eq!(replaced_version(&format!("{VERSIONS}[size({VERSIONS}) - 2].mod_revision"), ""), "");
    let keep = format!("keep: [{{text: $, lost: $, cel: 'size({VERSIONS}) <= 2'}}],");
    assert_eq!(replaced_version("key(\"/owner\").create_revision", &keep), "");
}

#[test]
fn a_silent_dead_end_is_found() {
    let step = "actions: [{run: etcdctl put /a one; etcdctl put /b one, cel: revision >= 3}, \
        {find: {key: /a}, text: $, hints: [$], wrong: []}, \
        {goal: revision == 4, text: $, hints: [$], solution: [etcdctl put /a two]}]";
    let problems = strict(step);
    assert!(problems.contains("steps[0]: for a learner who repeats each command"), "{problems}");
}

#[test]
fn a_goal_that_an_echo_meets_is_a_warning_for_a_teacher_and_an_error_in_the_course() {
    let read = |cel: &str| format!("{{goal: '{cel}', text: $, hints: [$], solution: [etcdctl get /owner]}}");
    let printed = read("new_commands.exists(c, c.line.contains(\"get\") && c.output.contains(\"carol\"))");
    let received = read("size(new_commands) > 0 && new_etcd_requests.exists(r, \"carol\" in r.values)");
    let warnings = |goal: &str| {
        let text = exercise(&format!("actions: [{WRITES}, {goal}]").replace('$', "C"));
        check(&text, Rules::Basic).into_iter().map(|problem| problem.kind).collect::<Vec<_>>()
    };
    assert_eq!(
        (warnings(&printed), warnings(&received)),
        (vec![ProblemKind::Warning(Warning::MetByEcho)], Vec::new())
    );
    let find = "{find: {key: /owner, revision: 2}, text: $, hints: [$], wrong: []}";
    assert_eq!(
        strict(&format!("actions: [{WRITES}, {printed}, {find}]")),
        "steps[0]: a goal is met by an echo of the text and output of etcdctl get /owner"
    );
}
