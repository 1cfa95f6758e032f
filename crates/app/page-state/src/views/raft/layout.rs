//! Places the members of the Raft view's topology. Each side of a partition gets its own column.

use std::f64::consts::TAU;

/// A position in px.
pub type Point = (f64, f64);

/// The positions of the members and their columns, in px.
pub struct Layout {
    /// The radius of a member.
    pub radius: f64,
    /// The left and right edge of each group.
    pub columns: Vec<(f64, f64)>,
    /// The centre of each member, in group order, and whether its caption is above it.
    pub members: Vec<(Point, bool)>,
}

/// Returns positions in the unit square for a group. `column` is its index among the `sides` of a partition.
fn shape(size: usize, column: Option<usize>, sides: &[usize]) -> Vec<Point> {
    match (size, column) {
        // Captions are wider than these columns, so neighbours alternate, and avoid both ends of a pair.
        (1, Some(column)) if sides.len() > 2 && sides.get(column + 1) != Some(&2) => {
            vec![(0.5, (column % 2) as f64)]
        }
        (1, _) => vec![(0.5, 0.5)],
        (2, _) => vec![(0.5, 0.0), (0.5, 1.0)],
        (3, None) => vec![(0.5, 0.0), (0.0, 1.0), (1.0, 1.0)],
        (3, Some(_)) => vec![(0.0, 0.0), (1.0, 0.5), (0.0, 1.0)],
        (4, _) => vec![(0.0, 0.0), (1.0, 0.0), (0.0, 1.0), (1.0, 1.0)],
        _ => {
            let corner = |i| (TAU * i as f64 / size as f64).sin_cos();
            let lowest = (0..size).map(|i| corner(i).1).fold(0.0, f64::min);
            (0..size).map(corner).map(|(sin, cos)| (0.5 + sin / 2.0, (1.0 - cos) / (1.0 - lowest))).collect()
        }
    }
}

/// Lays out groups of the given sizes. `caption` is the height of two lines of text.
pub fn layout(sizes: &[usize], width: f64, height: f64, caption: f64) -> Layout {
    let partitioned = sizes.len() > 1;
    let radius = (width / 14.0).min(height / 11.0).clamp(26.0, 52.0).round();
    let top = if partitioned { 2.0 * caption + 8.0 } else { caption + 8.0 } + radius;
    let bottom = height - caption - 4.0 - radius;
    let slack = ((bottom - top) - 0.8 * width).max(0.0) / 2.0;
    let (top, bottom) = (top + slack, bottom - slack);
    let weight = |size: &usize| match (*size, sizes.len()) {
        (..=2, _) => 1.0,
        (_, ..=2) => 1.8,
        _ => 3.0,
    };
    let unit = width / sizes.iter().map(weight).sum::<f64>();
    let mut layout = Layout { radius, columns: Vec::new(), members: Vec::new() };
    for (i, size) in sizes.iter().enumerate() {
        let left = layout.columns.last().map_or(0.0, |column| column.1);
        let right = left + unit * weight(size);
        let spread = (right - left - 3.8 * caption).clamp(0.0, (1.3 * (bottom - top)).max(260.0));
        let place = |(x, y): Point| {
            let centre = ((left + right) / 2.0 + (x - 0.5) * spread, top + y * (bottom - top));
            ((centre.0.round(), centre.1.round()), y == 0.0)
        };
        layout.members.extend(shape(*size, partitioned.then_some(i), sizes).into_iter().map(place));
        layout.columns.push((left, right));
    }
    layout
}

/// Returns the point at `fraction` of the way from `a` to `b`.
pub fn between(a: Point, b: Point, fraction: f64) -> Point {
    (a.0 + (b.0 - a.0) * fraction, a.1 + (b.1 - a.1) * fraction)
}

/// An axis-aligned rectangle, in px.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Rect {
    /// Its centre.
    pub centre: Point,
    /// In px.
    pub width: f64,
    /// In px.
    pub height: f64,
}

impl Rect {
    /// Reports whether the rectangles overlap. Touching edges do not count.
    pub fn intersects(&self, other: &Rect) -> bool {
        2.0 * (self.centre.0 - other.centre.0).abs() < self.width + other.width
            && 2.0 * (self.centre.1 - other.centre.1).abs() < self.height + other.height
    }
}

/// The area of the topology, and the parts of it that are occupied.
pub struct Space {
    /// In px.
    pub width: f64,
    /// In px.
    pub height: f64,
    /// What has been placed.
    pub occupied: Vec<Rect>,
}

impl Space {
    /// Occupies the first candidate that is inside the area and intersects nothing, and returns it.
    pub fn take(&mut self, candidates: impl IntoIterator<Item = Rect>) -> Option<Rect> {
        let inside = |centre: f64, size: f64, limit: f64| (size / 2.0..=limit - size / 2.0).contains(&centre);
        let free = candidates.into_iter().find(|rect| {
            inside(rect.centre.0, rect.width, self.width)
                && inside(rect.centre.1, rect.height, self.height)
                && !self.occupied.iter().any(|other| rect.intersects(other))
        });
        self.occupied.extend(free);
        free
    }
}

/// Returns the positions in which a label touches a line, best first: centred on it, then shifted sideways.
pub fn along(a: Point, b: Point, width: f64, height: f64) -> impl Iterator<Item = Rect> {
    let fractions = (0..=20).map(|i| 0.5 + f64::from((i + 1) / 2) * if i % 2 == 0 { -0.03 } else { 0.03 });
    [0.0, 0.2, -0.2, 0.45, -0.45].into_iter().flat_map(move |shift| {
        fractions.clone().map(move |fraction| {
            let (x, y) = between(a, b, fraction);
            Rect { centre: ((x + shift * width).round(), y.round()), width, height }
        })
    })
}

/// Estimates the width of a text at a font size, erring on the wide side. Korean and Japanese characters are square.
pub fn text_width(text: &str, font: f64) -> f64 {
    let em = |c: char| match c {
        ' ' | '.' | ':' | 'f' | 'i' | 'l' | 'r' | 't' => 0.38,
        'M' | 'm' | 'w' => 0.92,
        'A'..='Z' => 0.74,
        c if c.is_ascii() => 0.62,
        _ => 1.0,
    };
    (text.chars().map(em).sum::<f64>() * font).ceil()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_label_gives_way_or_is_omitted() {
        let caption = Rect { centre: (100.0, 100.0), width: 100.0, height: 20.0 };
        let place = |x, length: f64| {
            let mut space = Space { width: 200.0, height: 200.0, occupied: vec![caption] };
            space.take(along((x, 100.0 - length), (x, 100.0 + length), 80.0, 20.0)).map(|rect| rect.centre)
        };
        assert_eq!(place(100.0, 100.0), Some((100.0, 124.0)));
        assert_eq!(place(100.0, 20.0), None);
        // At the edge, it also moves sideways.
        assert_eq!(place(30.0, 100.0), Some((46.0, 124.0)));
    }

    #[test]
    fn members_stay_inside_and_apart() {
        for sizes in [&[1][..], &[3], &[5], &[1, 2], &[2, 3], &[1, 4], &[1, 1, 3], &[1, 1, 1, 1, 1]] {
            for (width, height) in [(390.0, 340.0), (504.0, 474.0), (720.0, 880.0)] {
                let Layout { radius, members, .. } = layout(sizes, width, height, 36.0);
                for (i, ((x, y), _)) in members.iter().enumerate() {
                    assert!((radius..=width - radius).contains(x) && (radius..=height - radius).contains(y));
                    let apart = members[..i].iter().all(|((a, b), _)| (x - a).hypot(y - b) > 2.0 * radius);
                    assert!(apart, "{sizes:?} in {width}×{height}");
                }
            }
        }
    }
}
