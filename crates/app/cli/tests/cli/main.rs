//! Tests of the `etcdscope` program, in one binary.

mod archives;
mod arguments;
mod changes;
mod explain;
mod grade;
mod grade_files;
mod inspect;
mod serve;
mod size;
mod trace;
mod warnings;
