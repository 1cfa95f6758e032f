//! The SVG paths of an arrow that is given by its corners.

use crate::state::components::motion::Point;

/// Returns the SVG path data of a line with rounded corners of at most `radius`.
pub fn line(points: &[Point], radius: f64) -> String {
    let mut points = points.to_vec();
    points.dedup();
    let [first, .., last] = points[..] else { return String::new() };
    let corner = |three: &[Point]| {
        let ((x, y), from, to) =
            (three[1], toward(three[1], three[0], radius), toward(three[1], three[2], radius));
        format!("L{} {}Q{x} {y} {} {}", from.0, from.1, to.0, to.1)
    };
    format!(
        "M{} {}{}L{} {}",
        first.0,
        first.1,
        points.windows(3).map(corner).collect::<String>(),
        last.0,
        last.1
    )
}

/// Returns the SVG path data of an open arrowhead at the end of a line.
pub fn head(points: &[Point]) -> String {
    let [.., before, (x, y)] = *points else { return String::new() };
    let base = toward((x, y), before, 6.0);
    let (dx, dy) = ((base.1 - y) * 0.75, (x - base.0) * 0.75);
    format!("M{} {}L{x} {y}L{} {}", base.0 + dx, base.1 + dy, base.0 - dx, base.1 - dy)
}

/// Returns the point at `distance` from `from` on the way to `to`.
fn toward(from: Point, to: Point, distance: f64) -> Point {
    let share = (distance / (to.0 - from.0).hypot(to.1 - from.1)).min(0.5);
    (from.0 + (to.0 - from.0) * share, from.1 + (to.1 - from.1) * share)
}
