//! Draws the token, which follows the highlighted field.

use protocol::query::Path;
use yew::prelude::*;

use super::geometry::Layout;
use crate::components::motion::travel;
use crate::highlight::use_highlight;
use crate::state::Ptr;
use crate::state::views::overview::diagram::Diagram;
use crate::state::views::overview::motion::Hop;
use crate::state::views::overview::token::{Token, TokenKind, Tokens, last_hop};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub path: Ptr<Path>,
    pub diagram: Diagram,
    /// The tokens in motion. Without any, one rests in the current phase.
    #[prop_or_default]
    pub hops: Vec<Hop>,
}

#[component(TokenLayer)]
pub fn token_layer(Props { path, diagram, hops }: &Props) -> Html {
    let highlight = use_highlight();
    let tokens =
        Tokens { explanation: &path.explanation, field: highlight.state.active().map(|path| &**path) };
    let layout = Layout::of(diagram);
    let current =
        diagram.boxes.iter().find(|phase| phase.current && hops.is_empty()).map(|phase| phase.report.phase);
    let resting = current.map(|phase| {
        token(tokens.resting(diagram, phase), travel(&[layout.rest(phase, last_hop(diagram, phase))]))
    });
    hops.iter().map(|hop| token(tokens.on(*hop), travel(&layout.hop(*hop)))).chain(resting).collect()
}

fn token(Token { text, kind }: Token, style: String) -> Html {
    let class = match kind {
        TokenKind::Plain => None,
        TokenKind::Encrypted => Some("encrypted"),
        TokenKind::Ack => Some("ack"),
        TokenKind::Error => Some("error"),
    };
    html! { <code class={classes!("token", class)} lang="en" aria-hidden="true" {style}>{ text }</code> }
}
