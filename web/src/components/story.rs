//! What happened to the cluster while a request was under way, and that no answered write was lost. It stands beside the
//! request's own path, since it says why a command ended as it did.

use protocol::query::{Happening, Path, What};
use yew::prelude::*;

use crate::i18n::{T, duration, num};

/// A happening in a sentence.
pub fn sentence(t: T, h: &Happening) -> String {
    let process = ("process", h.process.clone());
    let (key, value) = match &h.what {
        What::Crashed => ("story.crashed", None),
        What::Restarted => ("story.restarted", None),
        What::Paused => ("story.paused", None),
        What::Resumed => ("story.resumed", None),
        What::Cut(to) => ("story.cut", Some(("to", to.clone()))),
        What::Healed(to) => ("story.healed", Some(("to", to.clone()))),
        What::Campaigns(term) => ("story.campaigns", Some(("term", term.to_string()))),
        What::Leads(term) => ("story.leads", Some(("term", term.to_string()))),
    };
    let values: Vec<_> = [Some(process), value].into_iter().flatten().collect();
    t.f(key, &values)
}

/// Nothing in a quiet time.
pub fn story(t: T, path: &Path) -> Html {
    if path.story.is_empty() {
        return Html::default();
    }
    let lost = path.answered.saturating_sub(path.kept);
    html! {
        <div class="sec story" data-cell="story">
            <h3>{ t.s("story.title") }</h3>
            <ol class="plain">
                { for path.story.iter().map(|h| html! {
                    <li><span class="mono when">{ "+" }{ duration(h.time.saturating_sub(path.request.start)) }</span>
                        <span>{ sentence(t, h) }
                            if !h.text.is_empty() { <code class="dimtext" lang="en">{ &h.text }</code> }</span></li>
                }) }
            </ol>
            if path.answered > 0 {
                <p class={if lost == 0 { "good" } else { "bad" }} data-cell="kept">
                    { if lost == 0 { "✓ " } else { "✕ " } }
                    { if lost == 0 { t.f("story.kept", &[("n", num(path.answered))]) }
                      else { t.f("story.lost", &[("n", num(path.answered)), ("lost", num(lost))]) } }
                </p>
            }
        </div>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::i18n::Lang;

    #[test]
    fn who_leads_is_said_with_the_term() {
        let h = Happening { time: 0, process: "m2".into(), what: What::Leads(3), text: String::new() };
        assert_eq!(sentence(T(Lang::En), &h), "m2 leads from term 3 on");
    }
}
