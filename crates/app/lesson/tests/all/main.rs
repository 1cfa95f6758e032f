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
mod presenting;
mod published;
mod recorded_actions;
mod results;
mod scenarios;
mod slides;
mod tabs;
mod variants;
mod versions;

/// Reads a move as it is written in a file, such as `{fault: crash, member: m1}`.
fn scripted(yaml: &str) -> lesson::Move {
    let json = apimachinery::yaml::to_json_strict(yaml.as_bytes()).unwrap().to_text();
    script::read(&serde_json::from_str(&json).unwrap()).unwrap()
}

/// As in the `etcdscope` command. The C library's allocator would take a sixth of the time.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
