//! A value's size, divided by what its bytes hold.

use i18n::{T, msg, num};
use protocol::explanation::Share;
use yew::prelude::*;

/// A run of bytes in a [`size_bar`].
pub struct Segment {
    /// Selects the colour.
    pub class: &'static str,
    pub name: Html,
    pub bytes: usize,
}

/// Renders a bar that is to scale, and below it each segment's name and size.
pub fn size_bar(t: T, segments: &[Segment]) -> Html {
    html! {
        if !segments.is_empty() {
            <div class="size-bar">
                <div aria-hidden="true">
                    for segment in segments {
                        <i class={segment.class} style={format!("flex-grow:{}", segment.bytes)} />
                    }
                </div>
                <ul aria-label={t.s(msg::PAYLOAD_SIZES)}>
                    for segment in segments {
                        <li class={segment.class}>
                            { segment.name.clone() }
                            { " " }
                            <b>{ num(segment.bytes as u64) }</b>
                        </li>
                    }
                </ul>
            </div>
        }
    }
}

/// Renders an encoded object's size by who wrote its fields.
pub fn shares(t: T, shares: &[(Share, usize)]) -> Html {
    let segment = |(share, bytes): &(Share, usize)| {
        let (class, name) = match share {
            Share::Yours => ("by-client", msg::ORIGIN_YOU),
            Share::Annotation => ("by-client minor", msg::ORIGIN_ANNOTATION),
            Share::ManagedFields => ("by-server", msg::ORIGIN_MANAGED),
            Share::Added => ("by-server minor", msg::SHARE_ADDED),
            Share::Other => ("other", msg::SHARE_OTHER),
        };
        Segment { class, name: t.s(name).into(), bytes: *bytes }
    };
    size_bar(t, &shares.iter().map(segment).collect::<Vec<_>>())
}
