//! The positions of the diagram's boxes and arrows, in px before scaling.

use trace::Phase;

pub const WIDTH: f64 = 950.0;
pub const HEIGHT: f64 = 288.0;
/// The size of a phase's box.
pub const BOX: (f64, f64) = (88.0, 58.0);

/// The four arrangements of the diagram.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Arrangement {
    pub write: bool,
    /// The client talks to etcd directly.
    pub direct: bool,
}

impl Arrangement {
    /// Returns the top left corner of a phase's box.
    pub fn position(self, phase: Phase) -> (f64, f64) {
        match phase {
            Phase::Request => (136.0, 84.0),
            Phase::Admission | Phase::Route => (238.0, 84.0),
            Phase::Key => (340.0, 84.0),
            Phase::Encode => (442.0, 84.0),
            Phase::Encrypt => (544.0, 84.0),
            Phase::Replicate | Phase::ReadIndex => (664.0, 84.0),
            Phase::Store | Phase::Range => (768.0, 84.0),
            Phase::Notify if !self.write => (664.0, 84.0),
            Phase::Notify if self.direct => (136.0, 157.0),
            Phase::Notify => (544.0, 217.0),
            Phase::Decrypt => (544.0, 157.0),
            Phase::Decode => (442.0, 157.0),
            Phase::Respond => (136.0, 157.0),
            Phase::Cache => (238.0, 217.0),
        }
    }

    /// Returns the arrows between `boxes`.
    pub fn arrows(self, boxes: &[Phase]) -> Vec<Arrow> {
        use Phase::*;
        let has = |phase| boxes.contains(&phase);
        let arrow =
            |points: &[(f64, f64)], into, needs| Arrow { points: points.to_vec(), into, needs, watch: false };
        let watch = |points: &[(f64, f64)]| Arrow { watch: true, ..arrow(points, Notify, None) };
        // The top row runs from the client to etcd.
        let mut all = vec![arrow(&[(103.0, 113.0), (136.0, 113.0)], Request, None)];
        let top: Vec<_> = boxes.iter().filter(|phase| self.position(**phase).1 == 84.0).collect();
        for pair in top.windows(2) {
            let (from, to) = (self.position(*pair[0]).0 + BOX.0, self.position(*pair[1]).0);
            all.push(arrow(&[(from, 113.0), (to, 113.0)], *pair[1], None));
        }
        let to_client = [(136.0, 186.0), (103.0, 186.0)];
        let from_etcd = |x| [(800.0, 142.0), (800.0, 186.0), (x, 186.0)];
        match (self.write, self.direct) {
            (true, false) => all.extend([
                arrow(&from_etcd(103.0), Notify, None),
                watch(&[(826.0, 142.0), (826.0, 246.0), (632.0, 246.0)]),
                watch(&[(544.0, 246.0), (345.0, 246.0)]),
                watch(&[(220.0, 246.0), (103.0, 246.0)]),
            ]),
            (true, true) => {
                all.extend([arrow(&from_etcd(224.0), Notify, None), arrow(&to_client, Notify, None)])
            }
            (false, true) if has(Notify) => all.extend([
                arrow(&[(708.0, 142.0), (708.0, 186.0), (224.0, 186.0)], Respond, None),
                arrow(&to_client, Respond, None),
            ]),
            (false, true) => {
                all.extend([arrow(&from_etcd(224.0), Respond, None), arrow(&to_client, Respond, None)])
            }
            (false, false) => {
                if has(Decrypt) {
                    all.extend([
                        arrow(&from_etcd(632.0), Decrypt, None),
                        arrow(&[(544.0, 186.0), (530.0, 186.0)], Decode, None),
                        arrow(&[(442.0, 186.0), (224.0, 186.0)], Respond, Some(Decode)),
                    ]);
                } else {
                    all.push(arrow(
                        &[(800.0, 142.0), (800.0, 186.0), (380.0, 186.0), (380.0, 232.0), (326.0, 232.0)],
                        Cache,
                        Some(Range),
                    ));
                }
                let cache_top = if has(Cache) { 217.0 } else { 227.0 };
                all.extend([
                    arrow(&[(282.0, 142.0), (282.0, cache_top)], Cache, None),
                    arrow(&to_client, Respond, None),
                ]);
                if has(Cache) {
                    all.push(arrow(&[(238.0, 234.0), (180.0, 234.0), (180.0, 215.0)], Respond, Some(Cache)));
                }
                let (left, right) = if has(Cache) { (238.0, 326.0) } else { (220.0, 345.0) };
                all.extend([
                    watch(&[(652.0, 256.0), (right, 256.0)]),
                    watch(&[(left, 256.0), (103.0, 256.0)]),
                ]);
            }
        }
        all
    }
}

/// A line with an arrowhead at its last point. Its segments are horizontal or vertical.
#[derive(Clone, Debug, PartialEq)]
pub struct Arrow {
    pub points: Vec<(f64, f64)>,
    /// The request has travelled the arrow once it has reached this phase.
    pub into: Phase,
    /// It must also have passed this one.
    pub needs: Option<Phase>,
    /// It carries watch events.
    pub watch: bool,
}

impl Arrow {
    /// Makes a write's response leave from Replicate instead of Store.
    pub fn bypass_store(&mut self) {
        if let [(from @ 800.0, 142.0), (corner, _), ..] = self.points.as_mut_slice() {
            (*from, *corner) = (708.0, 708.0);
        }
    }
}

/// Formats points as SVG path data.
pub fn path_data(points: &[(f64, f64)]) -> String {
    points
        .iter()
        .enumerate()
        .map(|(i, (x, y))| format!("{}{x} {y}", if i == 0 { 'M' } else { 'L' }))
        .collect()
}

/// Returns the path data of a line that stops at its arrowhead, and of the arrowhead.
pub fn arrow_data(points: &[(f64, f64)]) -> (String, String) {
    const HEAD: f64 = 8.0;
    let [.., from, tip] = points else { return Default::default() };
    let length = (tip.0 - from.0).abs() + (tip.1 - from.1).abs();
    let (dx, dy) = ((tip.0 - from.0) / length, (tip.1 - from.1) / length);
    let base = (tip.0 - dx * HEAD, tip.1 - dy * HEAD);
    let line = [&points[..points.len() - 1], &[base]].concat();
    (
        path_data(&line),
        path_data(&[*tip, (base.0 + dy * 5.0, base.1 + dx * 5.0), (base.0 - dy * 5.0, base.1 - dx * 5.0)])
            + "z",
    )
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_line_stops_at_its_arrowhead() {
        let (line, head) = super::arrow_data(&[(10.0, 0.0), (10.0, 20.0), (40.0, 20.0)]);
        assert_eq!((line.as_str(), head.as_str()), ("M10 0L10 20L32 20", "M40 20L32 25L32 15z"));
    }
}
