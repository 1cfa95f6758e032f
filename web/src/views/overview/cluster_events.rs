//! The faults and elections during a request, and whether any acknowledged write was lost.

use protocol::query::Path;
use yew::prelude::*;

use i18n::cluster_events::sentence;
use i18n::{T, duration, msg, num, say};

/// Lists the events, if there are any.
pub fn cluster_events(t: T, path: &Path) -> Html {
    if path.cluster_events.is_empty() {
        return Html::default();
    }
    let lost = path.acknowledged_writes.saturating_sub(path.retained_writes);
    html! {
        <div class="section story" data-cell="story">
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
                                <code class="dim-text" lang="en">{ &h.log_line }</code>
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
