//! Integration tests for playing and grading lessons.

mod actions;
mod challenges;
mod clumsy;
mod course;
mod drafts;
mod editor;
mod exercises;
mod keep;
mod live_scenarios;
mod page;
mod published;
mod recorded_actions;
mod results;
mod scenarios;
mod schema;
mod slides;
mod tabs;
mod variants;
mod versions;

/// As in the `etcdscope` command. The C library's allocator would take a sixth of the time.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
