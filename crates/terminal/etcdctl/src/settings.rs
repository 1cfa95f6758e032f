//! Reads `data/settings.tsv`, which classifies every flag as implemented, irrelevant or not modelled.

use crate::flags::Flags;

/// A header, then `command`, `flag`, `support`, `effect or reason` and `test`. A global flag has an empty command.
const SETTINGS: &str = include_str!("../data/settings.tsv");

/// Splits the lines of a table, except its header, into `N` columns.
fn rows<const N: usize>(table: &str) -> impl Iterator<Item = [&str; N]> {
    table.lines().skip(1).map(|line| {
        let mut columns = line.split('\t');
        std::array::from_fn(|_| columns.next().unwrap_or_default())
    })
}

/// Returns a line for each flag of `command` that is not modelled and was changed from its default.
pub(crate) fn warnings(command: &str, flags: &Flags) -> String {
    let applies = |[of, flag, support]: &[&str; 3]| {
        (of.is_empty() || *of == command) && *support == "not modelled" && !flags.is_default(&flag[2..])
    };
    rows(SETTINGS)
        .filter(applies)
        .map(|[_, flag, _]| format!("not modelled here: etcdctl {flag}\n"))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cmd::COMMANDS;
    use crate::flags::GLOBAL;
    use std::collections::BTreeSet;
    use std::path::Path;

    fn golden(name: &str) -> String {
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../tests/golden").join(name);
        std::fs::read_to_string(path).unwrap_or_else(|e| panic!("{name}: {e}"))
    }

    #[test]
    fn the_parser_and_the_table_have_exactly_upstreams_flags() {
        let recorded = golden("etcdctl-flags.tsv");
        let upstream: BTreeSet<_> =
            rows(&recorded).map(|[command, flag, default]| (command, &flag[2..], default)).collect();
        let commands = COMMANDS.iter().map(|c| (c.path, c.flags)).chain([("", GLOBAL)]);
        let parsed = commands.flat_map(|(path, flags)| flags.iter().map(move |f| (path, f.name, f.default)));
        assert_eq!(parsed.collect::<BTreeSet<_>>(), upstream);
        assert_eq!(rows::<2>(SETTINGS).collect::<Vec<_>>(), rows::<2>(&recorded).collect::<Vec<_>>());
    }

    #[test]
    fn every_implemented_flag_is_used_by_a_recording() {
        for [command, flag, support, note, test] in rows(SETTINGS) {
            assert!(!note.is_empty(), "{command} {flag}");
            if support == "implemented" {
                let script = golden(&format!("{test}.golden"));
                let uses = |line: &str| {
                    line.starts_with(['$', '>']) && line.contains(command) && line.contains(flag)
                };
                assert!(script.lines().any(uses), "{test} does not use {command} {flag}");
            } else {
                assert!(["irrelevant", "not modelled"].contains(&support), "{command} {flag}");
            }
        }
    }

    #[test]
    fn only_changed_flags_are_reported() {
        let report =
            |arg: &str| Flags::parse(&[arg.to_owned()], &[]).ok().map(|flags| warnings("get", &flags));
        assert_eq!(report("--keepalive-time=30s").unwrap(), "not modelled here: etcdctl --keepalive-time\n");
        assert_eq!(report("--keepalive-time=2s").unwrap(), "");
        assert_eq!(report("--dial-timeout=30s").unwrap(), "");
    }
}
