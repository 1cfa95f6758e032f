//! Sets of completion indexes as a Job's status writes them: `0-3,5` (`indexed_job_utils.go`).

use apimachinery::types::corev1::Pod;

pub(super) const INDEX: &str = "batch.kubernetes.io/job-completion-index";

/// Ordered ranges with gaps between them: first and last index.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Indexes(Vec<(i64, i64)>);

impl Indexes {
    /// Parses the indexes below the completion count, skipping malformed ranges.
    pub fn parse(text: &str, completions: i64) -> Indexes {
        let range = |part: &str| {
            let (first, last) = part.split_once('-').unwrap_or((part, part));
            Some((first.parse().ok()?, last.parse::<i64>().ok()?.min(completions - 1)))
        };
        Indexes::of(text.split(',').filter_map(range).filter(|(first, last)| first <= last).collect())
    }

    fn of(mut ranges: Vec<(i64, i64)>) -> Indexes {
        ranges.sort();
        let mut out: Vec<(i64, i64)> = Vec::new();
        for (first, last) in ranges {
            match out.last_mut() {
                Some(before) if first <= before.1.saturating_add(1) => before.1 = before.1.max(last),
                _ => out.push((first, last)),
            }
        }
        Indexes(out)
    }

    /// These and others.
    pub fn with(&self, others: impl IntoIterator<Item = i64>) -> Indexes {
        Indexes::of(self.0.iter().copied().chain(others.into_iter().map(|i| (i, i))).collect())
    }

    /// Those of both.
    pub fn union(&self, other: &Indexes) -> Indexes {
        Indexes::of(self.0.iter().chain(&other.0).copied().collect())
    }

    /// Returns the size of the intersection.
    pub fn common(&self, other: &Indexes) -> i64 {
        let pairs = self.0.iter().flat_map(|a| other.0.iter().map(move |b| (a, b)));
        pairs.map(|(a, b)| (a.1.min(b.1) - a.0.max(b.0) + 1).max(0)).sum()
    }

    pub fn contains(&self, index: i64) -> bool {
        let at = self.0.partition_point(|(_, last)| *last < index);
        self.0.get(at).is_some_and(|(first, _)| *first <= index)
    }

    pub fn count(&self) -> i64 {
        self.0.iter().map(|(first, last)| last - first + 1).sum()
    }

    /// Returns the lowest indexes below `completions` that are not in the set.
    pub fn missing(&self, completions: i64) -> impl Iterator<Item = i64> {
        (0..completions).filter(|i| !self.contains(*i))
    }
}

impl std::fmt::Display for Indexes {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        for (i, (first, last)) in self.0.iter().enumerate() {
            let comma = if i > 0 { "," } else { "" };
            match last - first {
                0 => write!(f, "{comma}{first}")?,
                1 => write!(f, "{comma}{first},{last}")?,
                _ => write!(f, "{comma}{first}-{last}")?,
            }
        }
        Ok(())
    }
}

/// A Pod's completion index.
pub(super) fn index(pod: &Pod) -> Option<i64> {
    pod.annotation(INDEX)?.parse().ok().filter(|i| *i >= 0)
}

#[cfg(test)]
mod tests {
    use super::Indexes;

    #[test]
    fn ranges_are_read_joined_and_written() {
        let done = Indexes::parse("0-2,5,6,9-30", 12);
        assert_eq!(done.to_string(), "0-2,5,6,9-11");
        assert_eq!(done.count(), 8);
        assert_eq!(done.with([3, 8]).to_string(), "0-3,5,6,8-11");
        assert_eq!(done.missing(12).collect::<Vec<_>>(), [3, 4, 7, 8]);
        assert_eq!(done.common(&Indexes::parse("2-5", 12)), 2);
        assert!(done.contains(10) && !done.contains(12));
        assert_eq!(Indexes::parse("", 5), Indexes::default());
    }
}
