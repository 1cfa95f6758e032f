//! Glob patterns: `*`, `?`, `[…]` and `@(a|b)`. Quoted characters are literal.

use collect::CollectTree;
use std::collections::BTreeSet;
use std::iter;

/// A character of a word and whether it was quoted.
pub type Char = (char, bool);

/// Parses an extglob group such as `@(a|b)`. Returns its alternatives and end offset.
fn group(pattern: &[Char], at: usize) -> Option<(Vec<&[Char]>, usize)> {
    let (kind, quoted) = *pattern.get(at)?;
    if quoted || !"?*+@!".contains(kind) || pattern.get(at + 1) != Some(&('(', false)) {
        return None;
    }
    let (mut open, mut start, mut all) = (0, at + 2, Vec::new());
    for (i, c) in pattern.iter().enumerate().skip(at + 2) {
        match c {
            ('(', false) => open += 1,
            (')', false) if open == 0 => {
                all.push(&pattern[start..i]);
                return Some((all, i + 1));
            }
            (')', false) => open -= 1,
            ('|', false) if open == 0 => {
                all.push(&pattern[start..i]);
                start = i + 1;
            }
            _ => {}
        }
    }
    None
}

/// Returns the end offsets of all matches that start at an offset in `from`.
fn ends(pattern: &[Char], text: &[char], from: &BTreeSet<usize>, depth: u32) -> BTreeSet<usize> {
    let mut now = from.clone();
    let mut p = 0;
    while p < pattern.len() && !now.is_empty() {
        let next: BTreeSet<usize> = match (group(pattern, p).filter(|_| depth < 16), pattern[p]) {
            (Some((alternatives, after)), (kind, _)) => {
                p = after;
                let once = |from: &BTreeSet<usize>| -> BTreeSet<usize> {
                    alternatives.iter().flat_map(|a| ends(a, text, from, depth + 1)).collect_tree()
                };
                let mut reached = once(&now);
                if "*+".contains(kind) {
                    loop {
                        let more: BTreeSet<usize> =
                            once(&reached).difference(&reached).copied().collect_tree();
                        if more.is_empty() {
                            break;
                        }
                        reached.extend(more);
                    }
                }
                match kind {
                    '?' | '*' => reached.extend(&now),
                    '!' => {
                        let one = |s: &usize| {
                            let hit = once(&iter::once(*s).collect_tree());
                            (*s..=text.len()).filter(|e| !hit.contains(e)).collect::<Vec<_>>()
                        };
                        reached = now.iter().flat_map(one).collect_tree();
                    }
                    _ => {}
                }
                reached
            }
            (None, ('*', false)) => {
                p += 1;
                now.first().map_or_else(BTreeSet::new, |first| (*first..=text.len()).collect_tree())
            }
            (None, (c, quoted)) => {
                let mut after = p + 1;
                let fits = |t: &char| match (c, quoted) {
                    ('?', false) => true,
                    ('[', false) => bracket(pattern, p, *t).map_or(*t == '[', |b| b.0),
                    _ => c == *t,
                };
                if (c, quoted) == ('[', false)
                    && let Some((_, end)) = bracket(pattern, p, ' ')
                {
                    after = end;
                }
                let step =
                    now.iter().filter(|s| text.get(**s).is_some_and(fits)).map(|s| s + 1).collect_tree();
                p = after;
                step
            }
        };
        now = next;
    }
    now
}

/// Reports whether a field contains pattern characters.
pub(crate) fn is_pattern(field: &[Char]) -> bool {
    field.iter().any(|(c, q)| !q && "*?[".contains(*c))
}

/// Reports whether all of `text` matches. One backtracking point bounds the work to |pattern|·|text| steps.
pub fn matches(pattern: &[Char], text: &[char]) -> bool {
    if (0..pattern.len()).any(|at| group(pattern, at).is_some()) {
        return ends(pattern, text, &iter::once(0).collect_tree(), 0).contains(&text.len());
    }
    let (mut p, mut t) = (0, 0);
    let mut back: Option<(usize, usize)> = None;
    while t < text.len() {
        let step = match pattern.get(p) {
            Some(('*', false)) => {
                back = Some((p + 1, t));
                p += 1;
                continue;
            }
            Some(('?', false)) => Some(p + 1),
            Some(('[', false)) => match bracket(pattern, p, text[t]) {
                Some((true, next)) => Some(next),
                Some((false, _)) => None,
                None => (text[t] == '[').then_some(p + 1),
            },
            Some((c, _)) if *c == text[t] => Some(p + 1),
            _ => None,
        };
        match (step, back) {
            (Some(next), _) => {
                p = next;
                t += 1;
            }
            (None, Some((bp, bt))) => {
                p = bp;
                t = bt + 1;
                back = Some((bp, bt + 1));
            }
            (None, None) => return false,
        }
    }
    pattern[p..].iter().all(|c| *c == ('*', false))
}

/// Matches `c` against `[…]`. Returns the result and end offset, or `None` if it is unterminated.
fn bracket(pattern: &[Char], at: usize, c: char) -> Option<(bool, usize)> {
    let mut i = at + 1;
    let negate = matches!(pattern.get(i), Some(('!' | '^', false)));
    i += usize::from(negate);
    let first = i;
    let mut found = false;
    loop {
        let (x, _) = *pattern.get(i)?;
        if x == ']' && i > first {
            return Some((found != negate, i + 1));
        }
        if x == '[' && pattern.get(i + 1).is_some_and(|n| n.0 == ':') {
            let name: String = pattern[i + 2..].iter().map(|p| p.0).take_while(|p| *p != ':').collect();
            found |= class(&name, c);
            i += name.chars().count() + 4;
        } else if pattern.get(i + 1).is_some_and(|d| d.0 == '-')
            && pattern.get(i + 2).is_some_and(|e| e.0 != ']')
        {
            found |= (x..=pattern[i + 2].0).contains(&c);
            i += 3;
        } else {
            found |= x == c;
            i += 1;
        }
    }
}

fn class(name: &str, c: char) -> bool {
    match name {
        "alpha" => c.is_ascii_alphabetic(),
        "digit" => c.is_ascii_digit(),
        "alnum" => c.is_ascii_alphanumeric(),
        "upper" => c.is_ascii_uppercase(),
        "lower" => c.is_ascii_lowercase(),
        "space" => c.is_ascii_whitespace(),
        "punct" => c.is_ascii_punctuation(),
        "xdigit" => c.is_ascii_hexdigit(),
        _ => false,
    }
}

/// Length of the shortest (or longest) prefix of `text` that matches.
pub(crate) fn prefix(pattern: &[Char], text: &[char], longest: bool) -> Option<usize> {
    let fits = |n: &usize| matches(pattern, &text[..*n]);
    if longest { (0..=text.len()).rev().find(fits) } else { (0..=text.len()).find(fits) }
}

/// Start of the shortest (or longest) suffix of `text` that matches.
pub(crate) fn suffix(pattern: &[Char], text: &[char], longest: bool) -> Option<usize> {
    let fits = |n: &usize| matches(pattern, &text[*n..]);
    if longest { (0..=text.len()).find(fits) } else { (0..=text.len()).rev().find(fits) }
}
