//! Draws the followed value in the current phase, or the tokens on their way to it.

use protocol::explanation::PhaseState;
use protocol::query::Path;
use yew::prelude::*;

use super::geometry::Layout;
use super::stop::part_of;
use crate::components::motion::travel;
use crate::highlight::use_highlight;
use crate::state::ptr::Ptr;
use crate::state::views::overview::diagram::Diagram;
use crate::state::views::overview::motion::Hop;
use crate::state::views::overview::token::{Token, TokenKind, Tokens};
use crate::ui::{Icon, icon};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub path: Ptr<Path>,
    pub diagram: Diagram,
    pub layout: Layout,
    /// The tokens in motion. Without any, the value rests in the current phase.
    #[prop_or_default]
    pub hops: Vec<Hop>,
}

#[component(TokenLayer)]
pub fn token_layer(Props { path, diagram, layout, hops }: &Props) -> Html {
    let highlight = use_highlight();
    let tokens = Tokens { explanation: &path.explanation, field: highlight.active().map(|path| &**path) };
    // Below an error, it would look like the cause.
    let current =
        diagram.stops.iter().find(|stop| stop.current && stop.state != PhaseState::Failed && hops.is_empty());
    // In etcd, the members hold it.
    let current = current
        .map(|stop| stop.report.phase)
        .filter(|phase| part_of(diagram.pipeline, *phase) != "part-etcd");
    let resting = current.and_then(|phase| {
        let value = tokens.value(phase)?;
        let place = layout.rest(phase, value.text.chars().count());
        Some(token(value, travel(&[place])))
    });
    hops.iter().map(|hop| token(tokens.on(*hop), travel(&layout.hop(*hop)))).chain(resting).collect()
}

fn token(token: Token, style: String) -> Html {
    let class = match token.kind {
        TokenKind::Value | TokenKind::Base64 | TokenKind::Ciphertext => "value-pill",
        TokenKind::Message => "message-token",
        TokenKind::Error => "error",
    };
    html! {
        <code class={classes!("token", class)} lang="en" aria-hidden="true" {style}>{ content(&token) }</code>
    }
}

/// Renders a token's text, after a lock if it is ciphertext.
pub fn content(token: &Token) -> Html {
    html! { <>if token.kind == TokenKind::Ciphertext { { icon(Icon::Lock) } }{ &token.text }</> }
}
