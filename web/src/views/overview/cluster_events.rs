//! The faults and elections during a request, and whether any acknowledged write was lost.

use protocol::query::Path;
use trace::{ClusterEvent, ClusterEventKind};
use yew::prelude::*;

use i18n::{T, duration, msg, num, say};

/// Describes a cluster event.
pub fn sentence(t: T, h: &ClusterEvent) -> String {
    let process = &h.process;
    match &h.kind {
        ClusterEventKind::Crashed => say!(t, msg::STORY_CRASHED, process),
        ClusterEventKind::Restarted => say!(t, msg::STORY_RESTARTED, process),
        ClusterEventKind::Paused => say!(t, msg::STORY_PAUSED, process),
        ClusterEventKind::Resumed => say!(t, msg::STORY_RESUMED, process),
        ClusterEventKind::LinkCut(to) => say!(t, msg::STORY_CUT, process, to),
        ClusterEventKind::LinkHealed(to) => say!(t, msg::STORY_HEALED, process, to),
        ClusterEventKind::BecameCandidate(term) => say!(t, msg::STORY_CAMPAIGNS, process, term),
        ClusterEventKind::BecameLeader(term) => say!(t, msg::STORY_LEADS, process, term),
    }
}

/// Lists the events, if there are any.
pub fn cluster_events(t: T, path: &Path) -> Html {
    if path.cluster_events.is_empty() {
        return Html::default();
    }
    let lost = path.acknowledged_writes.saturating_sub(path.retained_writes);
    html! {
        <div class="sec story" data-cell="story">
            <h3>{ t.s(msg::STORY_TITLE) }</h3>
            <ol class="plain">
                for h in &path.cluster_events {
                    <li>
                        <span class="mono when">
                            { "+" }
                            { duration(h.time.saturating_sub(path.request.start)) }
                        </span>
                        <span>
                            { sentence(t, h) }
                            if !h.log_line.is_empty() {
                                <code class="dimtext" lang="en">{ &h.log_line }</code>
                            }
                        </span>
                    </li>
                }
            </ol>
            if path.acknowledged_writes > 0 {
                <p class={if lost == 0 { "good" } else { "bad" }} data-cell="kept">
                    { if lost == 0 { "✓ " } else { "✕ " } }
                    { if lost == 0 { say!(t, msg::STORY_KEPT, n = num(path.acknowledged_writes)) }
                      else { say!(t, msg::STORY_LOST, n = num(path.acknowledged_writes), lost = num(lost)) } }
                </p>
            }
        </div>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use i18n::Lang;

    #[test]
    fn an_election_names_the_leader_and_the_term() {
        let h = ClusterEvent {
            time: 0,
            process: "m2".into(),
            kind: ClusterEventKind::BecameLeader(3),
            log_line: String::new(),
        };
        assert_eq!(sentence(T(Lang::En), &h), "m2 is the leader of term 3");
    }
}
