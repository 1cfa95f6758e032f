//! The elements from which the figures are built.

use i18n::{T, msg, num, say};
use yew::prelude::*;

/// A large box with a caption, such as one part of a URL or a run of bytes.
pub struct Part {
    pub content: Html,
    pub caption: String,
    /// A second line below the caption; can be empty.
    pub note: String,
    /// Whether the content is the followed value.
    pub is_marked: bool,
}

impl Part {
    pub fn new(content: impl Into<Html>, caption: impl Into<String>) -> Part {
        Part { content: content.into(), caption: caption.into(), note: String::new(), is_marked: false }
    }

    pub fn note(self, note: impl Into<String>) -> Part {
        Part { note: note.into(), ..self }
    }

    pub fn marked(self, is_marked: bool) -> Part {
        Part { is_marked, ..self }
    }
}

/// Renders parts side by side. `class` can put a sign between them: `steps` an arrow, and `unequal` a ≠.
pub fn parts(class: &'static str, parts: impl IntoIterator<Item = Part>) -> Html {
    html! {
        <ol class={classes!("value-parts", class)}>
            for part in parts {
                <li>
                    if part.is_marked {
                        <mark class="part" lang="en">{ part.content }</mark>
                    } else {
                        <code class="part" lang="en">{ part.content }</code>
                    }
                    <b>
                        { part.caption }
                    </b>
                    if !part.note.is_empty() { <span>{ part.note }</span> }
                </li>
            }
        </ol>
    }
}

/// Renders a fact that accompanies the figure, below a small title.
pub fn fact(title: impl Into<String>, content: Html) -> Html {
    html! { <section><h3>{ title.into() }</h3>{ content }</section> }
}

/// Renders the headings of a table's columns.
pub fn head(t: T, columns: &[i18n::Msg]) -> Html {
    html! {
        <thead><tr>{ for columns.iter().map(|key| html! { <th scope="col">{ t.s(*key) }</th> }) }</tr></thead>
    }
}

/// Renders upstream's error message.
pub fn error(message: &str) -> Html {
    html! { <div class="err"><code lang="en" title={message.to_owned()}>{ message.to_owned() }</code></div> }
}

/// Renders a key or a path that can break after each slash.
pub fn path(text: &str) -> Html {
    text.split_inclusive('/').map(|part| html! { <>{ part }<wbr /></> }).collect()
}

pub fn size(t: T, bytes: usize) -> String {
    say!(t, msg::BYTES, n = num(bytes as u64))
}

/// Formats the start of a text. Like hexdump, it has a dot for a control character, and for binary data.
pub fn printable(bytes: &[u8]) -> String {
    match str::from_utf8(bytes) {
        Ok(text) => text.replace(char::is_control, "."),
        // The last character is cut off.
        Err(error) if error.error_len().is_none() && error.valid_up_to() > 0 => {
            printable(&bytes[..error.valid_up_to()])
        }
        Err(_) => {
            bytes.iter().map(|byte| if matches!(byte, b' '..=b'~') { *byte as char } else { '.' }).collect()
        }
    }
}
