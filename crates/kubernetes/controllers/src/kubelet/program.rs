//! Guesses when a container exits from the text of its command.
//!
//! With `restartPolicy` Never or OnFailure, a command exits after its `sleep`s with the status of its last
//! `exit` or `false`. Blocking commands (`sleep infinity`, `tail -f`) never exit, nor does an image's
//! entrypoint outside a Job.

use apimachinery::types::corev1::{Container, Pod};
use sim::Duration;

/// Run time apart from sleeping.
const WORK: Duration = Duration::from_millis(900);
const ENDLESS: [&str; 5] = ["infinity", "tail -f", "while true", "while :", "daemon off"];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct End {
    pub after: Duration,
    pub code: i64,
}

/// Infers how the container's command exits; `None` if it runs forever.
pub(super) fn end(pod: &Pod, container: &Container) -> Option<End> {
    let policy = pod.spec().restart_policy();
    let words: Vec<&str> = container.command().iter().chain(container.args()).collect();
    let job = pod.metadata().owner_references().iter().any(|r| r.kind() == "Job");
    if !matches!(policy, "Never" | "OnFailure") || words.is_empty() && !job {
        return None;
    }
    let text = words.join(" ");
    (!ENDLESS.iter().any(|e| text.contains(e))).then(|| read(&text))
}

fn read(text: &str) -> End {
    let mut end = End { after: WORK, code: 0 };
    let separator = |c: char| c.is_whitespace() || ";&|()\"'".contains(c);
    let words: Vec<&str> = text.split(separator).filter(|w| !w.is_empty()).collect();
    for (i, word) in words.iter().enumerate() {
        let number = || words.get(i + 1).and_then(|w| w.trim_end_matches('s').parse::<u32>().ok());
        match word.rsplit('/').next() {
            Some("sleep") => end.after += Duration::from_secs(u64::from(number().unwrap_or(0))),
            Some("exit") => return End { code: i64::from(number().unwrap_or(0) & 255), ..end },
            Some("false") => end.code = 1,
            Some("true") => end.code = 0,
            _ => {}
        }
    }
    end
}

#[cfg(test)]
mod tests {
    use super::*;

    fn of(policy: &str, command: &str) -> Option<(u64, i64)> {
        let mut pod = Pod::new();
        pod.spec_mut().set_restart_policy(policy);
        let container = Container::new().with_command(command.split(' '));
        end(&pod, &container).map(|e| (e.after.as_secs(), e.code))
    }

    #[test]
    fn exit_is_inferred_from_the_command() {
        assert_eq!(of("Never", "sleep 5"), Some((5, 0)));
        assert_eq!(of("OnFailure", "perl -Mbignum=bpi -wle print"), Some((0, 0)));
        assert_eq!(of("Never", "sh -c echo a; sleep 2; exit 3"), Some((2, 3)));
        assert_eq!(of("Never", "/bin/false"), Some((0, 1)));
        assert_eq!(of("Never", "sleep infinity"), None);
        assert_eq!(of("Always", "sleep 5"), None);
    }
}
