//! Tests of the `etcdscope` program, in one binary.

mod archives;
mod arguments;
mod backup;
mod changes;
mod explain;
mod files;
mod folder;
#[cfg(unix)]
mod foreign_text;
mod grade;
mod grade_files;
mod inspect;
#[cfg(unix)]
mod private_files;
#[cfg(unix)]
mod prompt;
mod releases;
mod restore;
mod salvage;
mod serve;
mod size;
mod snapshot;
mod trace;
mod warnings;
