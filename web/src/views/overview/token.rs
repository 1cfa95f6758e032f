//! Draws the followed value in the current phase, or the tokens on their way to it.

use protocol::query::Path;
use yew::prelude::*;

use super::geometry::Layout;
use super::stop::part_of;
use crate::components::motion::travel;
use crate::highlight::use_highlight;
use crate::state::Ptr;
use crate::state::views::overview::diagram::Diagram;
use crate::state::views::overview::motion::Hop;
use crate::state::views::overview::token::{Token, TokenKind, Tokens};
use crate::ui::{Icon, icon};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub path: Ptr<Path>,
    pub diagram: Diagram,
    /// The tokens in motion. Without any, the value rests in the current phase.
    #[prop_or_default]
    pub hops: Vec<Hop>,
}

#[component(TokenLayer)]
pub fn token_layer(Props { path, diagram, hops }: &Props) -> Html {
    let highlight = use_highlight();
    let tokens =
        Tokens { explanation: &path.explanation, field: highlight.state.active().map(|path| &**path) };
    let layout = Layout::of(diagram);
    let current = diagram.stops.iter().find(|stop| stop.current && hops.is_empty());
    // In etcd, the members hold it.
    let current =
        current.map(|stop| stop.report.phase).filter(|phase| part_of(diagram, *phase) != "part-etcd");
    let resting = current.and_then(|phase| Some(token(tokens.value(phase)?, travel(&[layout.rest(phase)]))));
    hops.iter().map(|hop| token(tokens.on(*hop), travel(&layout.hop(*hop)))).chain(resting).collect()
}

fn token(Token { text, kind }: Token, style: String) -> Html {
    let class = match kind {
        TokenKind::Value | TokenKind::Ciphertext => "value-pill",
        TokenKind::Message => "message-token",
        TokenKind::Error => "error",
    };
    html! {
        <code class={classes!("token", class)} lang="en" aria-hidden="true" {style}>
            if kind == TokenKind::Ciphertext { { icon(Icon::Lock) } }
            { text }
        </code>
    }
}
