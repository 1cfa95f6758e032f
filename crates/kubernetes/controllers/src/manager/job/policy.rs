//! Pod failure policies and success policies (`pod_failure_policy.go`, `success_policy.go`).

use super::indexes::Indexes;
use apimachinery::json::Json;

/// The action of the first rule that matches a failed Pod.
pub(super) struct Verdict {
    /// Why the whole Job fails.
    pub fails_job: Option<String>,
    /// The index of the Pod is not tried again.
    pub fails_index: bool,
    /// The failure counts.
    pub counts: bool,
}

/// Applies the Pod failure policy. A failure that matches no rule is counted.
pub(super) fn evaluate(job: &Json, pod: &Json) -> Verdict {
    let mut verdict = Verdict { fails_job: None, fails_index: false, counts: true };
    let (ns, name) = (pod.str_at("metadata.namespace"), pod.str_at("metadata.name"));
    for (i, rule) in job.items_at("spec.podFailurePolicy.rules").iter().enumerate() {
        let action = rule.str_at("action");
        let why = match (rule.get("onExitCodes"), rule.items_at("onPodConditions")) {
            (Some(wanted @ Json::Obj(_)), _) => ended(pod, wanted).map(|c| {
                let code = c.int_at("state.terminated.exitCode").unwrap_or(0);
                let container = c.str_at("name");
                format!("Container {container} for pod {ns}/{name} failed with exit code {code}")
            }),
            (_, wanted) => {
                let matches = |c: &&Json| {
                    let same = |w: &Json| ["type", "status"].iter().all(|f| w.str_at(f) == c.str_at(f));
                    wanted.iter().any(same)
                };
                let found = pod.items_at("status.conditions").iter().find(matches);
                found.map(|c| format!("Pod {ns}/{name} has condition {}", c.str_at("type")))
            }
        };
        let Some(why) = why else { continue };
        match action {
            "Ignore" => verdict.counts = false,
            "FailIndex" => verdict.fails_index = true,
            "FailJob" => verdict.fails_job = Some(format!("{why} matching {action} rule at index {i}")),
            _ => {}
        }
        return verdict;
    }
    verdict
}

/// Returns the container whose exit code matches the requirement.
fn ended<'a>(pod: &'a Json, wanted: &Json) -> Option<&'a Json> {
    let all =
        pod.items_at("status.containerStatuses").iter().chain(pod.items_at("status.initContainerStatuses"));
    let name = wanted.str_at("containerName");
    all.filter(|c| name.is_empty() || c.str_at("name") == name).find(|c| {
        let code = c.int_at("state.terminated.exitCode").filter(|code| *code != 0);
        let listed = |code| wanted.items_at("values").iter().any(|v| v.as_int() == Some(code));
        code.is_some_and(|code| listed(code) == (wanted.str_at("operator") == "In"))
    })
}

/// Returns the message for the success policy rule that is met, if any.
pub(super) fn succeeded(job: &Json, done: &Indexes) -> Option<String> {
    let completions = job.int_at("spec.completions").unwrap_or(0);
    let rules = job.items_at("spec.successPolicy.rules");
    let met = rules.iter().position(|rule| {
        let count = rule.int_at("succeededCount");
        let has = match rule.get("succeededIndexes").and_then(Json::as_str) {
            Some(text) => {
                let wanted = Indexes::parse(text, completions);
                if wanted.count() > 0 && wanted.common(done) == wanted.count() {
                    return true;
                }
                wanted.common(done)
            }
            None => done.count(),
        };
        has > 0 && count.is_some_and(|n| has >= n)
    });
    met.filter(|_| done.count() > 0).map(|i| format!("Matched rules at index {i}"))
}
