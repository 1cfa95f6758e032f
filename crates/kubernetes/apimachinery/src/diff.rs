//! Unified diffs for validation messages, in the format of `github.com/pmezard/go-difflib`.

use similar::DiffOp::{self, Delete, Equal, Insert};
use similar::algorithms::{Capture, Compact, Replace, myers};
use std::ops::Range;

/// Lines of context around a change.
const CONTEXT: usize = 3;

/// Returns the hunks that turn `a` into `b`, without a file header.
pub fn unified(a: &str, b: &str) -> String {
    let (a, b): (Vec<&str>, Vec<&str>) = (a.split('\n').collect(), b.split('\n').collect());
    // `capture_diff` would link every algorithm.
    let mut hook = Compact::new(Replace::new(Capture::new()), &a, &b);
    let Ok(()) = myers::diff_deadline_raw(&mut hook, &a, 0..a.len(), &b, 0..b.len(), None);
    let mut ops = hook.into_inner().into_inner().into_ops();
    for i in 2..ops.len() {
        prefer_longest_match(&mut ops[i - 2..=i], &a, &b);
    }
    let mut out = String::new();
    for hunk in similar::group_diff_ops(ops, CONTEXT) {
        let (Some(first), Some(last)) = (hunk.first(), hunk.last()) else { continue };
        let old = range(first.old_range().start..last.old_range().end);
        let new = range(first.new_range().start..last.new_range().end);
        out += &format!("@@ -{old} +{new} @@\n");
        for change in hunk.iter().flat_map(|op| op.iter_changes(&a, &b)) {
            out += &format!("{}{}\n", change.tag(), change.value());
        }
    }
    out
}

/// Moves an ambiguous insertion or deletion up if that gives a longer run of equal lines, as difflib would choose.
fn prefer_longest_match(ops: &mut [DiffOp], a: &[&str], b: &[&str]) {
    let [Equal { len: before, .. }, change, Equal { old_index, new_index, len: after }] = ops else { return };
    let shift = (1..*before).take_while(|n| a[*old_index - n] == b[*new_index - n]).count();
    if let Delete { old_index: old, new_index: new, .. } | Insert { old_index: old, new_index: new, .. } =
        change
        && *after + shift > *before
    {
        *after += shift;
        for position in [before, old, new, old_index, new_index] {
            *position = position.saturating_sub(shift);
        }
    }
}

fn range(lines: Range<usize>) -> String {
    match lines.len() {
        0 => format!("{},0", lines.start),
        1 => format!("{}", lines.start + 1),
        n => format!("{},{n}", lines.start + 1),
    }
}
