//! A step can choose a phase of Overview, a tab of another view, and the parameters of Sizing.

use protocol::lesson::{EncryptionTab, RaftTab, SizingTab, StorageTab, ViewSelection, ViewTab};
use protocol::sizing::{Parameters, Tier};

/// Parses a one-step lesson with this `stage`, and returns the view that it opens or its first problem.
fn parse(stage: &str) -> Result<ViewSelection, String> {
    let text = "{en: a, ko: a, ja: a}";
    let file = format!(
        "format: 1\nid: tabs\nminutes: 1\ntitle: {text}\nquestion: {text}\nsteps: [{{text: {text}, stage: {stage}}}]\n"
    );
    let lesson = lesson::Lesson::parse(&file).map_err(|problems| problems[0].message.clone())?;
    Ok(lesson.steps[0].view.as_ref().unwrap().render(&|_| String::new()))
}

fn tab(stage: &str) -> Result<Option<ViewTab>, String> {
    Ok(parse(stage)?.tab)
}

#[test]
fn the_tab_is_optional_and_validated() {
    assert_eq!(tab("{view: encryption}"), Ok(None));
    assert_eq!(
        tab("{view: encryption, tab: rotation}"),
        Ok(Some(ViewTab::Encryption(EncryptionTab::Rotation)))
    );
    assert_eq!(tab("{view: storage, tab: space}"), Ok(Some(ViewTab::Storage(StorageTab::Space))));
    assert_eq!(tab("{view: raft, tab: guarantees}"), Ok(Some(ViewTab::Raft(RaftTab::Guarantees))));
    let unknown = r#""keys" is not one of values, providers, rotation, kms"#;
    assert_eq!(tab("{view: encryption, tab: keys}"), Err(unknown.into()));
    assert_eq!(
        tab("{view: changes, tab: values}"),
        Err("requires view: overview, keys, bytes, raft, cache, encryption, storage, metrics or sizing"
            .into())
    );
}

#[test]
fn a_step_opens_a_phase_or_a_stage() {
    let phase = |stage| parse(stage).map(|view| view.phase);
    assert_eq!(phase("{view: overview, phase: read-index}"), Ok(Some(trace::Phase::ReadIndex)));
    assert_eq!(phase("{view: overview, stage: read-index}"), Ok(None));
    assert_eq!(
        phase("{view: overview, phase: key, stage: storage}"),
        Err("a step opens either a phase or a stage".into())
    );
}

#[test]
fn sizing_parameters_start_from_a_tier() {
    assert_eq!(tab("{view: sizing, tab: quoted}"), Ok(Some(ViewTab::Sizing(SizingTab::Quoted))));
    let sizing =
        |fields: &str| parse(&format!("{{view: sizing, sizing: {{{fields}}}}}")).map(|view| view.sizing);
    let expected =
        Parameters { nodes: 300, configmap_updates: 30, watch_cache: false, ..Tier::Medium.parameters() };
    assert_eq!(sizing("tier: medium, nodes: 300, watch-cache: false"), Ok(Some(expected)));
    assert_eq!(sizing("members: 6"), Err("members must be a whole number from 1 to 5".into()));
}
