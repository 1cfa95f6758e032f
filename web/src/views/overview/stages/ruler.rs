//! A stage's input and output on one byte scale, with their parts and the highlighted field.

use protocol::query::{Field, Layer, Part, Role};
use yew::prelude::*;

use crate::state::highlight::FieldHighlight;
use crate::state::views::overview::stages::ruler::span;
use i18n::{T, msg, say};

/// Returns the smallest byte range that covers the highlighted field's marks of the given roles.
fn highlighted_range(
    layer: &Layer,
    fields: &[Field],
    highlight: &FieldHighlight,
    roles: &[Role],
) -> Option<(u32, u32)> {
    let mine = || {
        layer
            .marks
            .iter()
            .filter(|m| roles.contains(&m.role))
            .filter(|m| fields.get(m.field as usize).is_some_and(|f| highlight.is(&f.path)))
    };
    Some((mine().map(|m| m.start).min()?, mine().map(|m| m.end).max()?))
}

const OWN: [Role; 3] = [Role::Value, Role::Tag, Role::Covers];

/// Renders the ruler, or nothing if the input or the output is missing.
pub fn ruler(
    t: T,
    highlight: &FieldHighlight,
    fields: &[Field],
    before: Option<&Layer>,
    after: Option<&Layer>,
    width: f64,
) -> Html {
    let (Some(before), Some(after)) = (before, after) else { return Html::default() };
    let longest = before.total.max(after.total);
    let a = highlighted_range(before, fields, highlight, &OWN);
    let b = highlighted_range(after, fields, highlight, &OWN);
    let chain = highlighted_range(after, fields, highlight, &[Role::Chain]);
    let hue = highlight.state.active().map_or(0, |path| highlight.style(path).0);
    let fill = if hue > 0 { format!("var(--f{hue})") } else { "var(--ink-2)".to_string() };
    let join = a.zip(b).map(|(a, b)| {
        let (a, b) = (span(before, a.0, a.1, longest, width), span(after, b.0, b.1, longest, width));
        format!("M{:.1} 18 L{:.1} 18 L{:.1} 54 L{:.1} 54 Z", a.0, a.1.max(a.0 + 2.0), b.1.max(b.0 + 2.0), b.0)
    });
    let name = highlight.state.active().and_then(|path| path.rsplit('.').next().map(str::to_string));
    let label = match (a, &name) {
        (Some((from, to)), Some(name)) => format!("{name} {from:03x}–{:03x}", to.saturating_sub(1)),
        _ => String::new(),
    };
    let covered = b.filter(|_| after.block > 0).map(|(from, to)| {
        let block = |byte: u32| (byte.saturating_sub(after.block_start)) / u32::from(after.block);
        say!(
            t,
            msg::RULER_BLOCKS,
            n = a.map_or(0, |a| a.1 - a.0),
            from = block(from),
            to = block(to.saturating_sub(1))
        )
    });
    // The label goes to the left of a field that is in the right half.
    let x = a.map_or(0.0, |a| span(before, a.0, a.1, longest, width).0);
    let (anchor, at) = if x > width / 2.0 { ("end", x - 4.0) } else { ("start", x + 12.0) };
    html! {
        <svg
            class="ruler"
            width={width.to_string()}
            height="74"
            role="img"
            aria-label={say!(t, msg::RULER_LABEL, before = i18n::num(before.total), after = i18n::num(after.total))}
        >
            <defs>
                <pattern
                    id="chain"
                    width="5"
                    height="5"
                    patternUnits="userSpaceOnUse"
                    patternTransform="rotate(45)"
                >
                    <line x1="0" y1="0" x2="0" y2="5" stroke={fill.clone()} stroke-width="1.4" />
                </pattern>
            </defs>
            { bar(before, 0.0, longest, width, a) }
            { bar(after, 54.0, longest, width, b) }
            if let Some(d) = join { <path {d} fill={fill.clone()} fill-opacity="0.16" /> }
            { for [(before, a, 0.0), (after, b, 54.0)].into_iter().filter_map(|(layer, range, y)| range.map(|r| {
                let (from, to) = span(layer, r.0, r.1, longest, width);
                html! {
                    <rect
                        x={from.to_string()}
                        y={y.to_string()}
                        width={(to - from).max(2.0).to_string()}
                        height="18"
                        fill={fill.clone()}
                    />
                }
            })) }
            if let Some((from, to)) = chain {
                { { let (from, to) = span(after, from, to, longest, width);
                    html! {
                        <rect
                            x={from.to_string()}
                            y="54"
                            width={(to - from).max(1.0).to_string()}
                            height="18"
                            fill="url(#chain)"
                        />
                    } } }
            }
            <text
                x={at.to_string()}
                y="32"
                text-anchor={anchor}
                class="strong"
                style={format!("fill:{fill}")}
                lang="en"
            >
                { label }
            </text>
            <text x={at.to_string()} y="47" text-anchor={anchor}>{ covered.unwrap_or_default() }</text>
        </svg>
    }
}

fn bar(layer: &Layer, y: f64, longest: u32, width: f64, highlight: Option<(u32, u32)>) -> Html {
    let (_, right) = span(layer, 0, layer.total, longest, width);
    html! {
        <g>
            <rect
                x="0.5"
                y={(y + 0.5).to_string()}
                width={(right - 1.0).max(1.0).to_string()}
                height="17"
                fill="var(--sunken)"
                stroke="var(--line-strong)"
            />
            { for layer.parts.iter().map(|part: &Part| {
                let (from, to) = span(layer, part.start, part.end, longest, width);
                // A label that the highlighted field would cover is left out.
                let covered = highlight.is_some_and(|(a, b)| {
                    let (a, b) = span(layer, a, b, longest, width);
                    b > from && a < from + 8.0 + part.name.len() as f64 * 6.2
                });
                let room = !covered && to - from > 8.0 + part.name.len() as f64 * 6.2;
                html! {
                    <>
                        <line
                            x1={from.to_string()}
                            x2={from.to_string()}
                            y1={y.to_string()}
                            y2={(y + 18.0).to_string()}
                            stroke="var(--line-strong)"
                        />
                        if room {
                            <text x={(from + 5.0).to_string()} y={(y + 13.0).to_string()} lang="en">
                                { &part.name }
                            </text>
                        }
                    </>
                }
            }) }
        </g>
    }
}
