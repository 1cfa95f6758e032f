//! Pod failure policies and success policies (`pod_failure_policy.go`, `success_policy.go`).

use super::indexes::Indexes;
use apimachinery::types::OrZero;
use apimachinery::types::batchv1::{Job, PodFailurePolicyOnExitCodesRequirement};
use apimachinery::types::corev1::{ContainerStatus, Pod};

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
pub(super) fn evaluate(job: &Job, pod: &Pod) -> Verdict {
    let mut verdict = Verdict { fails_job: None, fails_index: false, counts: true };
    let (ns, name) = (pod.namespace(), pod.name());
    for (i, rule) in job.spec().pod_failure_policy().or_zero().rules().iter().enumerate() {
        let action = rule.action();
        let why = match rule.on_exit_codes() {
            Some(wanted) => ended(pod, wanted).map(|c| {
                let code = c.state().terminated().or_zero().exit_code();
                let container = c.name();
                format!("Container {container} for pod {ns}/{name} failed with exit code {code}")
            }),
            None => {
                let found = pod.status().conditions().iter().find(|c| {
                    rule.on_pod_conditions()
                        .iter()
                        .any(|w| w.r#type() == c.r#type() && w.status() == c.status())
                });
                found.map(|c| format!("Pod {ns}/{name} has condition {}", c.r#type()))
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
fn ended<'a>(pod: &'a Pod, wanted: &PodFailurePolicyOnExitCodesRequirement) -> Option<&'a ContainerStatus> {
    let all = pod.status().container_statuses().iter().chain(pod.status().init_container_statuses());
    let name = wanted.container_name().unwrap_or("");
    all.filter(|c| name.is_empty() || c.name() == name).find(|c| {
        let code = c.state().terminated().or_zero().exit_code();
        code != 0 && wanted.values().iter().any(|value| value == code) == (wanted.operator() == "In")
    })
}

/// Returns the message for the success policy rule that is met, if any.
pub(super) fn succeeded(job: &Job, done: &Indexes) -> Option<String> {
    let completions = job.spec().completions().unwrap_or(0);
    let rules = job.spec().success_policy().or_zero().rules();
    let met = rules.iter().position(|rule| {
        let count = rule.succeeded_count();
        let has = match rule.succeeded_indexes() {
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
