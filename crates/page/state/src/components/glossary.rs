//! The glossary's terms, and where a text uses them.

use serde::Deserialize;

/// One term in the reader's language.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
pub struct Term {
    /// The same in every language.
    pub id: String,
    /// The word or phrase.
    pub term: String,
    /// Its definition.
    pub text: String,
}

/// Returns the class that colors a term, if it names a client, the API server or etcd in any language.
pub fn part_class(term: &str) -> Option<&'static str> {
    match term {
        "kubectl" | "etcdctl" => Some("part-client"),
        "kube-apiserver" | "API server" | "API 서버" | "APIサーバー" => Some("part-api"),
        "etcd" => Some("part-etcd"),
        _ => None,
    }
}

/// A writing system. Adjacent characters of one script belong to the same word.
#[derive(PartialEq)]
enum Script {
    Latin,
    Hangul,
    Katakana,
    Kanji,
}

fn script(c: char) -> Option<Script> {
    match c {
        'a'..='z' | 'A'..='Z' | '0'..='9' | '_' | '-' => Some(Script::Latin),
        '가'..='힣' => Some(Script::Hangul),
        'ァ'..='ヺ' | 'ー' => Some(Script::Katakana),
        '一'..='鿿' => Some(Script::Kanji),
        _ => None,
    }
}

/// Reports whether a match is a whole word, allowing a plural s or a Korean particle.
fn whole(text: &str, start: usize, end: usize) -> bool {
    let joined = |a: Option<char>, b: Option<char>| {
        let (a, b) = (a.and_then(script), b.and_then(script));
        a.is_some() && a == b
    };
    let (before, word, rest) = (&text[..start], &text[start..end], &text[end..]);
    let rest = rest.strip_prefix('s').unwrap_or(rest);
    let last = word.chars().next_back();
    !joined(before.chars().next_back(), word.chars().next())
        && (last.and_then(script) == Some(Script::Hangul) || !joined(last, rest.chars().next()))
}

/// Returns the range and index of the first term that is not yet linked, preferring the longest match.
pub fn next_term(text: &str, terms: &[Term], linked: &[usize]) -> Option<(usize, usize, usize)> {
    let mut from = 0;
    loop {
        let found = terms.iter().enumerate().filter(|(_, t)| !t.term.is_empty()).filter_map(|(i, t)| {
            let mut places =
                text[from..].match_indices(&t.term).map(|(at, m)| (from + at, from + at + m.len()));
            places.find(|(start, end)| whole(text, *start, *end)).map(|(start, end)| (start, end, i))
        });
        let next = found.min_by_key(|(start, end, _)| (*start, usize::MAX - end))?;
        if !linked.contains(&next.2) {
            return Some(next);
        }
        from = next.1;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn terms(words: &[&str]) -> Vec<Term> {
        words.iter().map(|w| Term { term: w.to_string(), ..Term::default() }).collect()
    }

    #[test]
    fn the_earliest_and_longest_term_is_linked() {
        let all = terms(&["commit", "backend commit", "term"]);
        assert_eq!(next_term("a backend commit", &all, &[]), Some((2, 16, 1)));
        assert_eq!(next_term("terminal, terms", &all, &[]), Some((10, 14, 2)), "whole words, and plurals");
        assert_eq!(next_term("terms", &all, &[2]), None, "once");
        assert_eq!(next_term("워치 캐시의", &terms(&["워치", "워치 캐시"]), &[]).map(|m| m.2), Some(1));
        assert_eq!(
            next_term("워치 캐시", &terms(&["워치", "워치 캐시"]), &[1]),
            None,
            "no part of a longer one"
        );
        assert_eq!(next_term("기본값, スキーマ, 数値", &terms(&["값", "キー", "値"]), &[]), None);
    }
}
