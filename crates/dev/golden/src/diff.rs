//! Unified diffs of two texts, by lines.

/// Whether a line belongs to one side.
type Side = fn(&Op) -> bool;

/// What both sides have around a change.
const CONTEXT: usize = 3;
/// Above this many pairs of lines the longest common subsequence is not looked for.
const PAIRS: usize = 16 << 20;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Op {
    Same(usize, usize),
    Gone(usize),
    New(usize),
}

fn lines(text: &str) -> Vec<&str> {
    text.split_inclusive('\n').collect()
}

fn ops(a: &[&str], b: &[&str]) -> Vec<Op> {
    let head = a.iter().zip(b).take_while(|(x, y)| x == y).count();
    let (ra, rb) = (&a[head..], &b[head..]);
    let tail = ra.iter().rev().zip(rb.iter().rev()).take_while(|(x, y)| x == y).count();
    let (ma, mb) = (&ra[..ra.len() - tail], &rb[..rb.len() - tail]);
    let mut out: Vec<Op> = (0..head).map(|i| Op::Same(i, i)).collect();
    if ma.len().saturating_mul(mb.len()) > PAIRS {
        out.extend((0..ma.len()).map(|i| Op::Gone(head + i)));
        out.extend((0..mb.len()).map(|i| Op::New(head + i)));
    } else {
        let width = mb.len() + 1;
        let mut best = vec![0_u32; (ma.len() + 1) * width];
        for i in (0..ma.len()).rev() {
            for j in (0..mb.len()).rev() {
                best[i * width + j] = if ma[i] == mb[j] {
                    best[(i + 1) * width + j + 1] + 1
                } else {
                    best[(i + 1) * width + j].max(best[i * width + j + 1])
                };
            }
        }
        let (mut i, mut j) = (0, 0);
        while i < ma.len() || j < mb.len() {
            if i < ma.len() && j < mb.len() && ma[i] == mb[j] {
                out.push(Op::Same(head + i, head + j));
                (i, j) = (i + 1, j + 1);
            } else if j >= mb.len() || (i < ma.len() && best[(i + 1) * width + j] >= best[i * width + j + 1])
            {
                out.push(Op::Gone(head + i));
                i += 1;
            } else {
                out.push(Op::New(head + j));
                j += 1;
            }
        }
    }
    out.extend((0..tail).map(|i| Op::Same(a.len() - tail + i, b.len() - tail + i)));
    out
}

/// The unified diff of two texts, without file names; empty when they are equal.
pub fn unified(old: &str, new: &str) -> String {
    if old == new {
        return String::new();
    }
    let (a, b) = (lines(old), lines(new));
    let ops = ops(&a, &b);
    let changed: Vec<usize> =
        ops.iter().enumerate().filter(|(_, o)| !matches!(o, Op::Same(..))).map(|(i, _)| i).collect();
    let mut out = String::new();
    let mut at = 0;
    while at < changed.len() {
        let from = changed[at].saturating_sub(CONTEXT);
        let mut end = changed[at];
        while at < changed.len() && changed[at] <= end + 2 * CONTEXT + 1 {
            end = changed[at];
            at += 1;
        }
        let hunk = &ops[from..(end + CONTEXT + 1).min(ops.len())];
        let count = |f: fn(&Op) -> bool| hunk.iter().filter(|o| f(o)).count();
        let before = |f: fn(&Op) -> bool| ops[..from].iter().filter(|o| f(o)).count();
        let (old_side, new_side): (Side, Side) =
            (|o| !matches!(o, Op::New(_)), |o| !matches!(o, Op::Gone(_)));
        out.push_str(&format!(
            "@@ -{},{} +{},{} @@\n",
            before(old_side) + 1,
            count(old_side),
            before(new_side) + 1,
            count(new_side)
        ));
        for op in hunk {
            let (sign, text) = match *op {
                Op::Same(i, _) => (' ', a[i]),
                Op::Gone(i) => ('-', a[i]),
                Op::New(j) => ('+', b[j]),
            };
            out.push(sign);
            out.push_str(text);
            if !text.ends_with('\n') {
                out.push_str("\n\\ no newline at the end\n");
            }
        }
    }
    out
}
