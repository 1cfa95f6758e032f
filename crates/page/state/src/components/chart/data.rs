//! What a chart shows.

use i18n::{T, msg};

use super::Unit;

/// Series of one unit over virtual time.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ChartData {
    /// The unit of the y axis.
    pub unit: Unit,
    /// The time of each sample in virtual seconds, ascending.
    pub times: Vec<f64>,
    /// The lines, in the order of the legend.
    pub series: Vec<Series>,
    /// A limit to compare the lines with.
    pub threshold: Option<Threshold>,
    /// Those outside of `times` are left out.
    pub marks: Vec<ChartMark>,
    /// The y axis reaches at least this value, and the highest sample.
    pub min_top: f64,
}

impl ChartData {
    /// Returns the index of the last time at which a series has a value, or else of the last time.
    pub fn latest(&self) -> usize {
        let has_value = |index: &usize| self.series.iter().any(|series| series.at(*index).is_finite());
        (0..self.times.len()).rfind(has_value).unwrap_or(self.times.len().saturating_sub(1))
    }

    /// Returns the marks between the first and the last sample.
    pub fn visible_marks(&self) -> impl Iterator<Item = &ChartMark> {
        let span = self.times.first().zip(self.times.last());
        self.marks.iter().filter(move |m| span.is_some_and(|(from, to)| (*from..=*to).contains(&m.time)))
    }

    /// Returns the marks after the sample before `index`, up to that at `index`.
    pub fn marks_at(&self, index: usize) -> impl Iterator<Item = &ChartMark> {
        self.visible_marks().filter(move |mark| self.times.partition_point(|t| *t < mark.time) == index)
    }
}

/// One line.
#[derive(Clone, Debug, Default)]
pub struct Series {
    /// Its name in the legend.
    pub label: String,
    /// One value per sample time; NaN leaves a gap.
    pub values: Vec<f64>,
    /// An index into the palette, which repeats after four colours.
    pub color: usize,
    /// The pattern of the line.
    pub stroke: Stroke,
}

/// The order of the `--series` colours, in which neighbours are far apart in hue.
const PALETTE: [u8; 4] = [2, 3, 1, 4];

impl Series {
    /// Creates a solid line, or a dashed one if its colour is a repeated one.
    pub fn new(label: impl Into<String>, values: Vec<f64>, color: usize) -> Series {
        let stroke = if color < PALETTE.len() { Stroke::Solid } else { Stroke::Dashed };
        Series { label: label.into(), values, color, stroke }
    }

    /// Returns a sample, or NaN if there is none.
    pub fn at(&self, index: usize) -> f64 {
        self.values.get(index).copied().unwrap_or(f64::NAN)
    }

    /// Returns the CSS variable of the colour.
    pub fn color_variable(&self) -> String {
        format!("--series-{}", PALETTE[self.color % PALETTE.len()])
    }
}

/// Gaps are equal to each other, so that unchanged data is not drawn again.
impl PartialEq for Series {
    fn eq(&self, other: &Series) -> bool {
        (&self.label, self.color, self.stroke) == (&other.label, other.color, other.stroke)
            && self.values.iter().map(|v| v.to_bits()).eq(other.values.iter().map(|v| v.to_bits()))
    }
}

/// The pattern of a line.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[allow(missing_docs, reason = "the variants are CSS border styles")]
pub enum Stroke {
    #[default]
    Solid,
    Dashed,
    Dotted,
}

impl Stroke {
    /// Returns the CSS border style, and the lengths of dashes and gaps in px.
    pub fn pattern(self) -> (&'static str, &'static [u8]) {
        match self {
            Stroke::Solid => ("solid", &[]),
            Stroke::Dashed => ("dashed", &[6, 3]),
            Stroke::Dotted => ("dotted", &[2, 2]),
        }
    }
}

/// A limit, such as a quota. It is always in the legend, and is drawn if the y axis reaches it.
#[derive(Clone, Debug, PartialEq)]
pub struct Threshold {
    /// Its name in the legend.
    pub label: String,
    /// In the chart's unit.
    pub value: f64,
}

/// An event, drawn as a vertical line.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ChartMark {
    /// Virtual seconds.
    pub time: f64,
    /// What happened.
    pub kind: ChartMarkKind,
}

/// The event that a [`ChartMark`] represents.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChartMarkKind {
    /// A leader was elected.
    Election,
    /// The store was compacted.
    Compaction,
    /// A database file was defragmented.
    Defragmentation,
}

impl ChartMarkKind {
    /// Every kind, in the order of the legend.
    pub const ALL: [ChartMarkKind; 3] =
        [ChartMarkKind::Election, ChartMarkKind::Compaction, ChartMarkKind::Defragmentation];

    /// Returns the symbol above its line and in the legend.
    pub fn symbol(self) -> &'static str {
        match self {
            ChartMarkKind::Election => "◆",
            ChartMarkKind::Compaction => "▼",
            ChartMarkKind::Defragmentation => "■",
        }
    }

    /// Returns its name in the legend.
    pub fn name(self, t: T) -> &'static str {
        match self {
            ChartMarkKind::Election => t.s(msg::CHART_ELECTION),
            ChartMarkKind::Compaction => t.s(msg::CHART_COMPACTION),
            ChartMarkKind::Defragmentation => t.s(msg::CHART_DEFRAGMENTATION),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_mark_belongs_to_the_next_sample() {
        let marks = [0.5, 1.5, 2.0, 3.5].map(|time| ChartMark { time, kind: ChartMarkKind::Election }).into();
        let data = ChartData { times: vec![1.0, 2.0, 3.0], marks, ..ChartData::default() };
        assert_eq!([0, 1, 2].map(|index| data.marks_at(index).count()), [0, 2, 0]);
    }
}
