//! Unified differences of texts as `github.com/pmezard/go-difflib` makes them (longest matching blocks, without the
//! lines that are too frequent in a long text), for the messages that show one.

use std::collections::BTreeMap;

/// Lines of context around a change.
const CONTEXT: usize = 3;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Tag {
    Equal,
    Replace,
    Delete,
    Insert,
}

/// `a[a.0..a.1]` becomes `b[b.0..b.1]`.
#[derive(Clone, Copy)]
struct Op {
    tag: Tag,
    a: (usize, usize),
    b: (usize, usize),
}

struct Match {
    a: usize,
    b: usize,
    size: usize,
}

/// The differences between two texts, without file names; empty if there are none.
pub fn unified(a: &str, b: &str) -> String {
    let (a, b) = (lines(a), lines(b));
    let mut out = String::new();
    for group in groups(ops(&a, &b)) {
        let (Some(first), Some(last)) = (group.first(), group.last()) else { continue };
        let head = format!("@@ -{} +{} @@\n", range(first.a.0, last.a.1), range(first.b.0, last.b.1));
        out.push_str(&head);
        for op in &group {
            let mut print = |sign: char, lines: &[&str]| {
                for l in lines {
                    out.push(sign);
                    out.push_str(l);
                    out.push('\n');
                }
            };
            match op.tag {
                Tag::Equal => print(' ', &a[op.a.0..op.a.1]),
                tag => {
                    if tag != Tag::Insert {
                        print('-', &a[op.a.0..op.a.1]);
                    }
                    if tag != Tag::Delete {
                        print('+', &b[op.b.0..op.b.1]);
                    }
                }
            }
        }
    }
    out
}

fn lines(s: &str) -> Vec<&str> {
    s.split('\n').collect()
}

fn range(start: usize, stop: usize) -> String {
    match stop - start {
        1 => format!("{}", start + 1),
        0 => format!("{start},0"),
        n => format!("{},{n}", start + 1),
    }
}

fn matching_blocks(a: &[&str], b: &[&str]) -> Vec<Match> {
    let mut places: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
    for (i, l) in b.iter().enumerate() {
        places.entry(l).or_default().push(i);
    }
    if b.len() >= 200 {
        let limit = b.len() / 100 + 1;
        places.retain(|_, l| l.len() <= limit);
    }
    // The original goes down by recursion; what is found is the same in any order.
    let mut found: Vec<Match> = Vec::new();
    let mut open = vec![(0, a.len(), 0, b.len())];
    while let Some((alo, ahi, blo, bhi)) = open.pop() {
        let m = longest(a, b, &places, (alo, ahi), (blo, bhi));
        if m.size == 0 {
            continue;
        }
        if alo < m.a && blo < m.b {
            open.push((alo, m.a, blo, m.b));
        }
        if m.a + m.size < ahi && m.b + m.size < bhi {
            open.push((m.a + m.size, ahi, m.b + m.size, bhi));
        }
        found.push(m);
    }
    found.sort_by_key(|m| (m.a, m.b));
    let mut out: Vec<Match> = Vec::new();
    for m in found {
        match out.last_mut() {
            Some(l) if l.a + l.size == m.a && l.b + l.size == m.b => l.size += m.size,
            _ => out.push(m),
        }
    }
    out.push(Match { a: a.len(), b: b.len(), size: 0 });
    out
}

fn longest(
    a: &[&str],
    b: &[&str],
    places: &BTreeMap<&str, Vec<usize>>,
    (alo, ahi): (usize, usize),
    (blo, bhi): (usize, usize),
) -> Match {
    let mut best = Match { a: alo, b: blo, size: 0 };
    // Length of the match that ends at the line before, by its place in b.
    let mut lengths: BTreeMap<usize, usize> = BTreeMap::new();
    for (i, line) in a.iter().enumerate().take(ahi).skip(alo) {
        let mut next = BTreeMap::new();
        for &j in places.get(line).map_or(&[][..], Vec::as_slice) {
            if j < blo {
                continue;
            }
            if j >= bhi {
                break;
            }
            let k = j.checked_sub(1).and_then(|p| lengths.get(&p)).copied().unwrap_or(0) + 1;
            next.insert(j, k);
            if k > best.size {
                best = Match { a: i + 1 - k, b: j + 1 - k, size: k };
            }
        }
        lengths = next;
    }
    while best.a > alo && best.b > blo && a[best.a - 1] == b[best.b - 1] {
        best = Match { a: best.a - 1, b: best.b - 1, size: best.size + 1 };
    }
    while best.a + best.size < ahi
        && best.b + best.size < bhi
        && a[best.a + best.size] == b[best.b + best.size]
    {
        best.size += 1;
    }
    best
}

fn ops(a: &[&str], b: &[&str]) -> Vec<Op> {
    let (mut i, mut j) = (0, 0);
    let mut out = Vec::new();
    for m in matching_blocks(a, b) {
        let tag = match (i < m.a, j < m.b) {
            (true, true) => Some(Tag::Replace),
            (true, false) => Some(Tag::Delete),
            (false, true) => Some(Tag::Insert),
            (false, false) => None,
        };
        if let Some(tag) = tag {
            out.push(Op { tag, a: (i, m.a), b: (j, m.b) });
        }
        (i, j) = (m.a + m.size, m.b + m.size);
        if m.size > 0 {
            out.push(Op { tag: Tag::Equal, a: (m.a, i), b: (m.b, j) });
        }
    }
    out
}

fn groups(mut ops: Vec<Op>) -> Vec<Vec<Op>> {
    if let Some(o) = ops.first_mut().filter(|o| o.tag == Tag::Equal) {
        o.a.0 = o.a.0.max(o.a.1.saturating_sub(CONTEXT));
        o.b.0 = o.b.0.max(o.b.1.saturating_sub(CONTEXT));
    }
    if let Some(o) = ops.last_mut().filter(|o| o.tag == Tag::Equal) {
        o.a.1 = o.a.1.min(o.a.0 + CONTEXT);
        o.b.1 = o.b.1.min(o.b.0 + CONTEXT);
    }
    let mut out = Vec::new();
    let mut group: Vec<Op> = Vec::new();
    for mut o in ops {
        if o.tag == Tag::Equal && o.a.1 - o.a.0 > 2 * CONTEXT {
            let head =
                Op { a: (o.a.0, o.a.1.min(o.a.0 + CONTEXT)), b: (o.b.0, o.b.1.min(o.b.0 + CONTEXT)), ..o };
            group.push(head);
            out.push(std::mem::take(&mut group));
            o.a.0 = o.a.0.max(o.a.1.saturating_sub(CONTEXT));
            o.b.0 = o.b.0.max(o.b.1.saturating_sub(CONTEXT));
        }
        group.push(o);
    }
    if !(group.is_empty() || (group.len() == 1 && group[0].tag == Tag::Equal)) {
        out.push(group);
    }
    out
}

#[cfg(test)]
mod tests {
    use super::unified;

    #[test]
    fn hunks() {
        assert_eq!(unified("a\nb", "a\nb"), "");
        assert_eq!(
            unified("1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11", "1\n2\n3\n4\nx\n6\n7\n8\n9\n10\n11\n12"),
            "@@ -2,10 +2,11 @@\n 2\n 3\n 4\n-5\n+x\n 6\n 7\n 8\n 9\n 10\n 11\n+12\n"
        );
        assert_eq!(
            unified("1\n2\n3\n4\n5\n6\n7\n8", "x\n2\n3\n4\n5\n6\n7\n8\n9"),
            "@@ -1,4 +1,4 @@\n-1\n+x\n 2\n 3\n 4\n@@ -6,3 +6,4 @@\n 6\n 7\n 8\n+9\n"
        );
        assert_eq!(unified("a", "b"), "@@ -1 +1 @@\n-a\n+b\n");
    }
}
