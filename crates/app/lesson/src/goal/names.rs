//! The names that a lesson's expressions can use, and what each reads.

use cel::Program;

/// The names that read etcd's store, and so have no value while every member is stopped. Functions end in `()`.
pub const STORE_NAMES: [&str; 11] = [
    "revision",
    "compacted",
    "membership",
    "alarms",
    "key()",
    "keys()",
    "history()",
    "readable()",
    "object()",
    "objects()",
    "unused_name()",
];

/// The names that read the history of an attempt, separated by white space.
const HISTORY_NAMES: &str = "requests etcd_requests all_requests commands new_requests new_etcd_requests \
    new_commands last_command selected changes answers was";

/// All other valid names, separated by white space.
const OTHER_NAMES: &str = "members leader apiservers processes running_pods disabled_safeguards verdicts \
    raft running_commands pending() recovering() page() file() cached() metric() providers() format_size() \
    resource() size() contains() startsWith() endsWith() matches() string() int() double() bytes() dyn() has() \
    exists() all() map() filter() split() join() trim() replace() substring() indexOf() sum()";

/// Returns the first undefined name in an expression.
pub fn undefined_name(program: &Program) -> Option<String> {
    let all = || OTHER_NAMES.split_whitespace().chain(HISTORY_NAMES.split_whitespace()).chain(STORE_NAMES);
    program.names().into_iter().find(|name| all().all(|other| other != name))
}

/// Returns the first name in an expression that reads the history of an attempt.
pub fn history_name(program: &Program) -> Option<String> {
    program.names().into_iter().find(|name| HISTORY_NAMES.split_whitespace().any(|other| other == name))
}

/// Reports whether an expression reads etcd's store.
pub fn reads_store(program: &Program) -> bool {
    program.names().iter().any(|name| STORE_NAMES.contains(&name.as_str()))
}
