//! Fits the writes to the width of the time axis.
//!
//! The axis gives the order of writes, not their distance: a mark follows the one before it by a step, and its
//! neighbour in the same row by its width. If that is too long, writes of a row that are close merge. Those of folded
//! rows merge first, then those that look alike, and last any. The refusals of a row are always one mark.

use super::is_requested;
use crate::change::describe;
use indexmap::{IndexMap, IndexSet};
use protocol::explanation::changes::{Mark, Shape};
use sim::journal::{Change, Effect};
use std::rc::Rc;

/// What each digit of its count adds to the width of a mark, in px.
const DIGIT: u32 = 8;
/// The least and the greatest step, in px. A dot takes a third of it.
const STEPS: (u32, u32) = (3, 96);
/// For dots, and for writes that look alike: how much further than others they merge, up to which share of the writes.
const DOTS: (f64, f64) = (128.0, 0.2);
const ALIKE: (f64, f64) = (16.0, 1.0);

/// A write, and its row.
pub(super) struct Placed<'a> {
    pub change: &'a Change,
    pub row: usize,
    /// Whether the row folds other objects at the top level, so that only a command's own writes have an icon.
    pub is_folded: bool,
}

impl Placed<'_> {
    /// Returns its writer and its shape; `None` for a dot.
    fn look(&self) -> Option<(&str, Shape)> {
        let has_icon = !self.is_folded || is_requested(self.change);
        has_icon.then(|| (&*self.change.writer.name, shape(self.change)))
    }
}

fn shape(change: &Change) -> Shape {
    match change.effect {
        Effect::Put { version: 1, .. } => Shape::Created,
        Effect::Put { .. } => Shape::Updated,
        Effect::Delete => Shape::Deleted,
        Effect::Conflict { .. } => Shape::Lost,
        Effect::Refused(_) => Shape::Refused,
    }
}

/// The writes of a mark, as indexes.
struct Cluster {
    writes: Vec<usize>,
    count: usize,
    has_icon: bool,
    /// The revision that was counted last.
    revision: i64,
}

impl Cluster {
    /// Adds an empty one, and returns its index.
    fn add_to(clusters: &mut Vec<Cluster>) -> usize {
        clusters.push(Cluster { writes: Vec::new(), count: 0, has_icon: true, revision: 0 });
        clusters.len() - 1
    }

    fn width(&self) -> u32 {
        match (self.count, self.has_icon) {
            (0 | 1, _) | (_, false) => Mark::WIDTH,
            (count, true) => Mark::WIDTH + DIGIT / 2 + DIGIT * (count.ilog10() + 1),
        }
    }
}

/// Returns the marks of `writes`, which are in order. `is_waiting` tells whether a paused process lacks one.
pub(super) fn fit(
    writes: &[Placed],
    rows: usize,
    width: u32,
    is_waiting: impl Fn(&Change) -> bool,
) -> Vec<Mark> {
    let mut reach = writes.len() as f64 / f64::from(width.max(1)) / 16.0;
    let mut clusters = merge(writes, rows, 0.0);
    while place(writes, &clusters, rows, STEPS.0).1 > width && reach <= 2.0 * writes.len() as f64 {
        reach *= 1.25;
        clusters = merge(writes, rows, reach);
    }
    let steps: Vec<_> = (STEPS.0..=STEPS.1).collect();
    let step = steps
        [steps.partition_point(|step| place(writes, &clusters, rows, *step).1 <= width).saturating_sub(1)];
    let (centres, extent) = place(writes, &clusters, rows, step);
    // What a whole step would not fill is shared out, so that the last mark ends the axis.
    let (spare, first) =
        (if step < STEPS.1 { width.saturating_sub(extent) } else { 0 }, centres.first().copied());
    let span = centres.last().zip(first).map_or(1, |(last, first)| (last - first).max(1));
    let mark = |(cluster, x): (&Cluster, &u32)| {
        let changes = || cluster.writes.iter().map(|write| writes[*write].change);
        let Placed { change, row, .. } = writes[cluster.writes[0]];
        Mark {
            write: describe(change),
            ids: changes().map(|change| change.id).collect(),
            count: cluster.count,
            row,
            x: x + spare * (x - first.unwrap_or(0)) / span,
            width: cluster.width(),
            has_icon: cluster.has_icon,
            shape: if changes().all(|other| shape(other) == shape(change)) {
                shape(change)
            } else {
                Shape::Updated
            },
            is_waiting: changes().any(&is_waiting),
        }
    };
    clusters.iter().zip(&centres).map(mark).collect()
}

/// Merges the writes of each row that are within `reach` writes of each other. Those that look alike merge from further
/// away, and across others. The keys of one revision always merge.
fn merge(writes: &[Placed], rows: usize, reach: f64) -> Vec<Cluster> {
    let (mut clusters, mut newest) = (Vec::<Cluster>::new(), vec![None::<usize>; rows]);
    let mut newest_alike = IndexMap::new();
    let further = |(factor, share): (f64, f64)| (reach * factor).min(writes.len() as f64 * share).max(reach);
    // Different writes merge only once those that look alike can merge no further.
    let mixed_reach = (reach - writes.len() as f64 * ALIKE.1 / ALIKE.0).max(0.0);
    let (mut refused, mut counted) = (vec![None::<usize>; rows], IndexSet::new());
    for (index, write) in writes.iter().enumerate() {
        if let Some(refusal) = write.change.refusal() {
            let at = *refused[write.row].get_or_insert_with(|| Cluster::add_to(&mut clusters));
            clusters[at].writes.push(index);
            if counted.insert(Rc::as_ptr(refusal)) {
                clusters[at].count += refusal.attempts.get();
            }
            continue;
        }
        let joins = |cluster: usize, reach: f64| {
            let Cluster { writes: held, revision, .. } = &clusters[cluster];
            (index - held[0]) as f64 <= reach || write.change.is_write() && *revision == write.change.revision
        };
        let look = (write.row, write.look());
        let alike_reach = further(if look.1.is_some() { ALIKE } else { DOTS });
        let alike = newest_alike.get(&look).copied().filter(|cluster| joins(*cluster, alike_reach));
        let at =
            alike.or(newest[write.row].filter(|cluster| joins(*cluster, mixed_reach))).unwrap_or_else(|| {
                newest[write.row] = Some(clusters.len());
                newest_alike.insert(look, clusters.len());
                Cluster::add_to(&mut clusters)
            });
        let cluster = &mut clusters[at];
        cluster.writes.push(index);
        cluster.has_icon &= write.look().is_some()
            && write.change.writer.name == writes[cluster.writes[0]].change.writer.name;
        if write.change.is_write() && cluster.revision != write.change.revision {
            (cluster.count, cluster.revision) = (cluster.count + 1, write.change.revision);
        }
    }
    clusters
}

/// Returns the centre of each mark and the length of the axis, in px. The keys of one revision are one above the other.
fn place(writes: &[Placed], clusters: &[Cluster], rows: usize, step: u32) -> (Vec<u32>, u32) {
    let (mut centres, mut ends) = (Vec::new(), vec![0; rows]);
    let (mut x, mut previous) = (0, None::<&Change>);
    for cluster in clusters {
        let (Placed { change, row, .. }, half) = (&writes[cluster.writes[0]], cluster.width() / 2);
        if previous
            .replace(change)
            .is_some_and(|before| !change.is_write() || before.revision != change.revision)
        {
            x += if cluster.has_icon { step } else { step / 3 };
        }
        x = x.max(ends[*row] + half);
        ends[*row] = x + half;
        centres.push(x);
    }
    (centres, ends.into_iter().max().unwrap_or(0))
}
