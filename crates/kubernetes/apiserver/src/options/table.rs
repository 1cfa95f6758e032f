//! Reads the tables of settings in the crate's `data` directory.

/// The settings that are implemented or irrelevant.
const SETTINGS: &str = include_str!("../../data/settings.tsv");

/// Splits the lines of a table, except its header, into `N` columns.
pub(super) fn rows<const N: usize>(table: &str) -> impl Iterator<Item = [&str; N]> {
    table.lines().skip(1).map(|line| {
        let mut columns = line.split('\t');
        std::array::from_fn(|_| columns.next().unwrap_or_default())
    })
}

/// Returns whether a flag (`--watch-cache`) or feature gate (`WatchList`) is implemented or irrelevant.
pub(super) fn is_supported(setting: &str) -> bool {
    rows(SETTINGS).any(|[name]| name == setting)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::options::{feature_gates, parse};
    use std::path::Path;

    #[test]
    fn every_setting_exists_upstream_and_is_tested_or_irrelevant() {
        let tests = include_str!("../../tests/all/settings.rs");
        let golden = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../tests/golden");
        for [setting, support, note, test] in rows(SETTINGS) {
            let (table, name) = match setting.strip_prefix("--") {
                Some(flag) => (parse::FLAGS, flag),
                None => (feature_gates::GATES, setting),
            };
            assert!(rows(table).any(|[known]| known == name), "{setting} is unknown");
            assert!(!note.is_empty(), "{setting}");
            let tested = tests.contains(&format!("#[test]\nfn {test}()"))
                || golden.join(format!("{test}.golden")).exists();
            assert_eq!(support, if tested { "implemented" } else { "irrelevant" }, "{setting}");
        }
    }
}
