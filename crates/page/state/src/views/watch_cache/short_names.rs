//! Shortens the keys of a few objects to labels that can still be told apart.

use std::collections::BTreeSet;

/// Returns a label of at most `width` characters for each key, such as `/pods/default/web`.
///
/// A label is the object's name, with its namespace if two names are equal. A long one loses its middle, because a
/// generated name differs at the end. If that leaves two labels equal, they show the part in which they differ.
pub fn short_names(keys: &[&str], width: usize) -> Vec<String> {
    let last = |count: usize| -> Vec<Vec<char>> {
        let tail = |key: &&str| {
            let start = key.rmatch_indices('/').nth(count - 1).map_or(0, |(at, _)| at + 1);
            key[start..].chars().collect()
        };
        keys.iter().map(tail).collect()
    };
    let names = Some(last(1)).filter(|names| are_distinct(names)).unwrap_or_else(|| last(2));
    let kept = width.saturating_sub(1);
    let shorten = |label: &dyn Fn(&[char]) -> Vec<char>| -> Vec<String> {
        names
            .iter()
            .map(|name| if name.len() > width { label(name) } else { name.clone() })
            .map(String::from_iter)
            .collect()
    };
    let ends = shorten(&|name| [&name[..kept / 2], &['…'], &name[name.len() - kept.div_ceil(2)..]].concat());
    if are_distinct(&ends) {
        return ends;
    }
    shorten(&|name| {
        let shared = |other: &Vec<char>| name.iter().zip(other).take_while(|(a, b)| a == b).count();
        let differs_at = names.iter().filter(|other| *other != name).map(shared).max().unwrap_or(0);
        let start = differs_at.saturating_sub(kept / 2).min(name.len() - width);
        let mut window = name[start..start + width].to_vec();
        if start > 0 {
            window[0] = '…';
        }
        if start + width < name.len() {
            window[kept] = '…';
        }
        window
    })
}

fn are_distinct<T: Ord>(items: &[T]) -> bool {
    items.iter().collect::<BTreeSet<_>>().len() == items.len()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_pods_of_a_replica_set_keep_their_suffixes() {
        let keys =
            ["/pods/default/web-7887448d46-2hnrz", "/pods/default/web-7887448d46-x9k4p", "/pods/default/db"];
        assert_eq!(short_names(&keys, 13), ["web-78…-2hnrz", "web-78…-x9k4p", "db"]);
    }

    #[test]
    fn equal_names_get_their_namespaces() {
        let keys = ["/configmaps/default/kube-root-ca.crt", "/configmaps/kube-public/kube-root-ca.crt"];
        assert_eq!(short_names(&keys, 13), ["defaul…ca.crt", "kube-p…ca.crt"]);
    }

    #[test]
    fn names_that_differ_in_the_middle_show_it() {
        let keys = ["/roles/system:controller:job-controller", "/roles/system:controller:ttl-controller"];
        assert_eq!(short_names(&keys, 13), ["…ller:job-co…", "…ller:ttl-co…"]);
    }
}
