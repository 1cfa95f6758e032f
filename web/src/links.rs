//! The links and the HTML with which other pages show this one.

use i18n::Lang;
use protocol::ViewKind;

use crate::host;

/// Returns the HTML that embeds a view of a new cluster in another page.
pub fn view_embed_code(view: ViewKind) -> String {
    embed_code(&format!("embed={}", view.id()))
}

/// Returns the HTML that embeds an answer's scenario. It only names the answer, and so has none of the user's inputs.
pub fn scenario_embed_code(answer: &str, lang: Lang) -> String {
    embed_code(&format!("embed&answer={answer}&lang={}&wait", lang.tag()))
}

/// Returns the link that presents an exercise, which [`host::pack`] has compressed.
pub fn presentation_link(packed: &str) -> String {
    format!("{}#present&pack={packed}", host::place())
}

/// Returns the HTML that embeds that presentation.
pub fn presentation_embed_code(packed: &str, lang: Lang) -> String {
    embed_code(&format!("embed&present&lang={}&wait#pack={packed}", lang.tag()))
}

fn embed_code(query: &str) -> String {
    format!(
        "<iframe src=\"{}?{query}\" width=\"900\" height=\"600\" title=\"etcdscope\"></iframe>",
        host::place()
    )
}
