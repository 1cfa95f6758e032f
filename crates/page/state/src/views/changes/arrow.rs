//! Routes an arrow of the Changes diagram so that it does not seem to touch a third write.

use crate::components::motion::Point;

/// The distance from the centre of a mark at which an arrow starts or ends, and which it keeps from other marks.
const CLEARANCE: f64 = 12.0;
/// The distances of the control point from the straight line, in order of preference. The curve goes half as far.
const BENDS: [f64; 11] = [0.0, -28.0, 28.0, -16.0, 16.0, -40.0, 40.0, -56.0, 56.0, -84.0, 84.0];
/// The distance between the points of a curve that are checked, roughly.
const STEP: f64 = 6.0;

/// A quadratic Bézier curve.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Curve {
    /// Its first point.
    pub start: Point,
    /// The point that it bends towards.
    pub control: Point,
    /// Its last point, where the arrowhead is.
    pub end: Point,
}

fn distance(a: Point, b: Point) -> f64 {
    (a.0 - b.0).hypot(a.1 - b.1)
}

fn towards(a: Point, b: Point, share: f64) -> Point {
    (a.0 + (b.0 - a.0) * share, a.1 + (b.1 - a.1) * share)
}

impl Curve {
    /// Returns the least bent curve between two marks that clears the other `marks` and stays below `top`, or else the
    /// one that comes closest to that.
    pub fn between(from: Point, to: Point, marks: &[Point], top: f64) -> Curve {
        let is_near = |mark: &&Point| (from.0..=to.0).contains(&mark.0) && **mark != from && **mark != to;
        let others: Vec<_> = marks.iter().filter(is_near).copied().collect();
        // Between neighbours in a row, a straight arrow would have no space at all.
        let bends = &BENDS[usize::from(from.1 == to.1 && distance(from, to) < 3.0 * CLEARANCE)..];
        let curves = bends.iter().map(|bend| Curve::bent(from, to, *bend));
        let rated = curves.map(|curve| (curve.clearance(&others, top), curve));
        rated.reduce(|best, next| if next.0 > best.0 { next } else { best }).expect("there are bends").1
    }

    fn bent(from: Point, to: Point, bend: f64) -> Curve {
        let (middle, side) = (towards(from, to, 0.5), bend / distance(from, to));
        let control = (middle.0 - (to.1 - from.1) * side, middle.1 + (to.0 - from.0) * side);
        let trim = |mark| towards(mark, control, CLEARANCE / distance(mark, control));
        Curve { start: trim(from), control, end: trim(to) }
    }

    /// Returns the distance from the nearest mark, at most [`CLEARANCE`]; negative if the curve rises above `top`.
    fn clearance(&self, marks: &[Point], top: f64) -> f64 {
        let steps = (distance(self.start, self.end) / STEP).ceil().max(2.0);
        let at = |share| {
            towards(towards(self.start, self.control, share), towards(self.control, self.end, share), share)
        };
        let space = |point: Point| match point.1 - top {
            above @ ..0.0 => above,
            _ => marks.iter().map(|mark| distance(point, *mark)).fold(CLEARANCE, f64::min),
        };
        (0..=steps as u32).map(|step| space(at(f64::from(step) / steps))).fold(CLEARANCE, f64::min)
    }

    /// Returns the direction at the end, in degrees clockwise from the right.
    pub fn heading(&self) -> f64 {
        (self.end.1 - self.control.1).atan2(self.end.0 - self.control.0).to_degrees()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_arrow_is_straight_unless_a_mark_is_in_its_way() {
        let (from, to) = ((0.0, 45.0), (144.0, 105.0));
        assert_eq!(Curve::between(from, to, &[from, (72.0, 15.0), to], 0.0).control, (72.0, 75.0));
        let curve = Curve::between(from, to, &[(72.0, 75.0)], 0.0);
        assert_eq!(curve.clearance(&[(72.0, 75.0)], 0.0), CLEARANCE);
    }

    #[test]
    fn in_the_first_row_an_arrow_passes_below_a_mark() {
        let control = |y| Curve::between((0.0, y), (72.0, y), &[(36.0, y)], 0.0).control;
        assert_eq!([control(15.0), control(45.0)], [(36.0, 43.0), (36.0, 17.0)]);
    }
}
