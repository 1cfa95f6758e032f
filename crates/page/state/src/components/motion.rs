//! Where a token is on its way.

/// A position in px.
pub type Point = (f64, f64);

/// Returns the point after a fraction of the length of a line through `points`.
pub fn point_on(points: &[Point], fraction: f64) -> Point {
    let lines = || points.iter().zip(&points[1..]).map(|(a, b)| (a, b, (b.0 - a.0).hypot(b.1 - a.1)));
    let mut rest = fraction * lines().map(|(.., length)| length).sum::<f64>();
    for (a, b, length) in lines() {
        if rest < length {
            return (a.0 + (b.0 - a.0) * rest / length, a.1 + (b.1 - a.1) * rest / length);
        }
        rest -= length;
    }
    points[points.len() - 1]
}

#[test]
fn a_token_follows_corners() {
    let line = [(0.0, 0.0), (30.0, 0.0), (30.0, 0.0), (30.0, 10.0)];
    assert_eq!([0.5, 0.875, 1.0].map(|at| point_on(&line, at)), [(20.0, 0.0), (30.0, 5.0), (30.0, 10.0)]);
}
