//! Reduces a failing list of faults.

/// Returns the indexes of a subset of `faults` that still `fails`, and from which no single fault can be removed.
///
/// Removes halves first, then ever smaller runs of faults. The whole list must fail.
///
/// ```
/// let faults = ["pause", "crash", "compact", "partition", "defragment"];
/// let fails = |faults: &[&str]| faults.contains(&"crash") && faults.contains(&"partition");
/// assert_eq!(etcd_soak::reduce(&faults, fails), [1, 3]);
/// ```
pub fn reduce<F: Clone>(faults: &[F], mut fails: impl FnMut(&[F]) -> bool) -> Vec<usize> {
    let mut kept: Vec<usize> = (0..faults.len()).collect();
    let mut size = kept.len().div_ceil(2);
    loop {
        let (before, mut start) = (kept.len(), 0);
        while start < kept.len() {
            let rest = [&kept[..start], &kept[kept.len().min(start + size)..]].concat();
            if fails(&rest.iter().map(|i| faults[*i].clone()).collect::<Vec<_>>()) {
                kept = rest;
            } else {
                start += size;
            }
        }
        if size <= 1 && kept.len() == before {
            return kept;
        }
        size = size.div_ceil(2);
    }
}
