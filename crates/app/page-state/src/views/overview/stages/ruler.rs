//! The byte scale that a stage's input and output share.

use protocol::query::Layer;

/// Returns the left and right edge of a byte range, in px.
pub fn span(layer: &Layer, start: u32, end: u32, longest: u32, width: f64) -> (f64, f64) {
    let scale = width / f64::from(longest.max(1));
    let total = layer.total.max(1);
    (f64::from(start.min(total)) * scale, f64::from(end.min(total)) * scale)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_bars_share_one_scale() {
        const WIDTH: f64 = 480.0;
        let short = Layer { total: 100, ..Layer::default() };
        assert_eq!(span(&short, 0, 100, 200, WIDTH), (0.0, WIDTH / 2.0));
        assert_eq!(span(&short, 50, 999, 200, WIDTH), (WIDTH / 4.0, WIDTH / 2.0));
    }
}
