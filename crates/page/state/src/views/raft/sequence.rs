//! Places the columns, lines and labels of the sequence diagram.

use protocol::query::raft::{Message, MessageStatus, Messages};

/// The distance between lifelines, in px.
pub const LANE: f64 = 56.0;
/// An undelivered message ends this fraction of a lane before its receiver.
const SHORT: f64 = 0.45;
/// The horizontal extent, in columns, of an undelivered message to an adjacent or a more distant member. The slopes
/// differ from those of delivered messages, so that the lines do not overlap.
const FLAT: f64 = 1.6;
const STEEP: f64 = 0.3;
/// The width of a Latin character, in px.
const LETTER: f64 = 6.8;
/// The left end of the lifelines, in px.
pub const LEFT: f64 = 28.0;

/// Returns the distinct send and arrival times, in order.
pub fn moments(m: &Messages) -> Vec<u64> {
    let arrived = |x: &Message| match x.delivery {
        MessageStatus::Arrives(at) => Some(at),
        _ => None,
    };
    let mut all: Vec<u64> = m.list.iter().flat_map(|x| [Some(x.sent), arrived(x)]).flatten().collect();
    all.sort_unstable();
    all.dedup();
    all
}

/// Returns where the line of an undelivered message ends, in px: short of its receiver's lifeline.
pub fn short(from: (f64, f64), receiver: f64, step: f64) -> (f64, f64) {
    let (way, gap) = (receiver - from.1, LANE * SHORT);
    let part = 1.0 - gap / way.abs().max(LANE);
    let right = if way.abs() > LANE { STEEP } else { FLAT };
    (from.0 + step * right * part, from.1 + way * part)
}

/// The labels on one side of a lifeline: left edge, right edge and text.
pub type Names = Vec<(f64, f64, String)>;

/// Places a label beside `x` and returns its left edge, unless it would overlap or repeat another.
pub fn place(names: &mut Names, x: f64, text: &str, width: f64) -> Option<f64> {
    let wide = text.chars().map(|c| if c.is_ascii() { LETTER } else { 2.0 * LETTER }).sum::<f64>();
    let sides = [(x + 4.0, x + 4.0 + wide), (x - 4.0 - wide, x - 4.0)];
    if names.iter().any(|(a, b, description)| description == text && sides.contains(&(*a, *b))) {
        return None;
    }
    let free = |(a, b): &(f64, f64)| {
        *a > LEFT && *b < width && names.iter().all(|(c, d, _)| b + 4.0 < *c || *a > d + 4.0)
    };
    let (left, right) = sides.into_iter().find(free)?;
    names.push((left, right, text.to_string()));
    Some(left)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_moment_has_one_column() {
        let message = |sent, delivery| Message { sent, delivery, ..Message::default() };
        let list = vec![
            message(5, MessageStatus::Arrives(9)),
            message(5, MessageStatus::Arrives(8)),
            message(7, MessageStatus::Lost),
        ];
        assert_eq!(moments(&Messages { list, ..Messages::default() }), [5, 7, 8, 9]);
    }

    #[test]
    fn a_lost_message_ends_between_lifelines() {
        let lanes = |to: f64| (short((0.0, 0.0), to * LANE, 10.0).1 / LANE * 100.0).round();
        assert_eq!([1.0, 2.0, -2.0].map(lanes), [55.0, 155.0, -155.0]);
    }

    #[test]
    fn labels_do_not_overlap() {
        let mut names = Names::new();
        assert_eq!(place(&mut names, 100.0, "PreVote", 300.0), Some(104.0));
        assert_eq!(
            place(&mut names, 100.0, "PreVote", 300.0),
            None,
            "one name for two messages of one moment"
        );
        assert_eq!(place(&mut names, 110.0, "PreVoteResp", 300.0), None);
        // At the right edge, the label goes to the left.
        assert_eq!(place(&mut names, 290.0, "0123456789", 300.0), Some(218.0));
    }
}
