//! The elements that several pictures share.

use yew::prelude::*;

/// One part of a URL or of a run of bytes.
pub struct Part {
    pub text: String,
    pub caption: String,
    /// A second line below the caption; can be empty.
    pub note: String,
    /// From 1 to 8; 0 is grey.
    pub hue: u8,
}

impl Part {
    pub fn new(text: impl Into<String>, caption: impl Into<String>, hue: u8) -> Part {
        Part { text: text.into(), caption: caption.into(), note: String::new(), hue }
    }

    pub fn note(self, note: impl Into<String>) -> Part {
        Part { note: note.into(), ..self }
    }
}

/// Renders parts side by side, each as wide as its text needs.
pub fn parts(parts: impl IntoIterator<Item = Part>) -> Html {
    let part = |part: Part| {
        html! {
            <li data-h={part.hue.to_string()} style={format!("flex-grow:{}", part.text.chars().count())}>
                <code lang="en" title={part.text.clone()}>{ part.text }</code>
                <span>{ part.caption }</span>
                if !part.note.is_empty() { <span class="label">{ part.note }</span> }
            </li>
        }
    };
    html! {
        <ol class="value-parts">{ for parts.into_iter().filter(|part| !part.text.is_empty()).map(part) }</ol>
    }
}

/// Renders a box with a small title.
pub fn card(title: impl Into<String>, content: Html) -> Html {
    html! { <section class="tile"><h3>{ title.into() }</h3>{ content }</section> }
}

/// Renders the headings of a table's columns.
pub fn head(t: i18n::T, columns: &[i18n::Msg]) -> Html {
    html! {
        <thead><tr>{ for columns.iter().map(|key| html! { <th scope="col">{ t.s(*key) }</th> }) }</tr></thead>
    }
}

/// Renders upstream's error message.
pub fn error(message: &str) -> Html {
    html! { <div class="err"><code lang="en" title={message.to_owned()}>{ message.to_owned() }</code></div> }
}

/// Renders names and values in two columns.
pub fn fields<'a>(rows: impl IntoIterator<Item = (&'a str, String)>) -> Html {
    let row =
        |(name, value): (&str, String)| html! { <div><dt>{ name.to_owned() }</dt><dd>{ value }</dd></div> };
    html! { <dl class="fields" lang="en">{ for rows.into_iter().map(row) }</dl> }
}

/// Renders a bar that is divided in proportion. Each share has a class, a name and a size.
pub fn bar(shares: impl IntoIterator<Item = (&'static str, &'static str, usize)>) -> Html {
    let share = |(class, name, bytes): (&'static str, &'static str, usize)| {
        html! {
            <li {class} style={format!("flex-grow:{bytes}")}>
                { name }
                { " " }
                <span>{ i18n::num(bytes as u64) }</span>
            </li>
        }
    };
    html! { <ul class="shares">{ for shares.into_iter().filter(|share| share.2 > 0).map(share) }</ul> }
}

/// Formats the first bytes of a run of `total` in hexadecimal.
pub fn hex(bytes: &[u8], total: usize) -> String {
    let digits: Vec<_> = bytes.iter().map(|byte| format!("{byte:02x}")).collect();
    digits.join(" ") + if total > bytes.len() { " …" } else { "" }
}

/// Formats bytes as hexdump's right column does.
pub fn printable(bytes: &[u8]) -> String {
    bytes
        .iter()
        .map(|byte| if byte.is_ascii_graphic() || *byte == b' ' { *byte as char } else { '.' })
        .collect()
}
