//! A step can choose a tab of the Encryption, Storage or Metrics view.

use protocol::lesson::{EncryptionTab, StorageTab, ViewTab};

/// Parses a one-step lesson with this `stage`, and returns its tab or its first problem.
fn tab(stage: &str) -> Result<Option<ViewTab>, String> {
    let text = "{en: a, ko: a, ja: a}";
    let refused = "{moves: [continue], step: 1, goal: 1}";
    let file = format!(
        "format: 1\nid: tabs\nminutes: 1\ntitle: {text}\nquestion: {text}\nsteps: [{{text: {text}, stage: {stage}}}]\n\
         solution: [[continue]]\nalso: [[continue]]\nrefused: [{refused}, {refused}, {refused}]\n"
    );
    let lesson = lesson::Lesson::parse(&file).map_err(|problems| problems[0].message.clone())?;
    Ok(lesson.steps[0].view.as_ref().and_then(|view| view.tab))
}

#[test]
fn the_tab_is_optional_and_validated() {
    assert_eq!(tab("{view: encryption}"), Ok(None));
    assert_eq!(
        tab("{view: encryption, tab: rotation}"),
        Ok(Some(ViewTab::Encryption(EncryptionTab::Rotation)))
    );
    assert_eq!(tab("{view: storage, tab: space}"), Ok(Some(ViewTab::Storage(StorageTab::Space))));
    let unknown = r#""keys" is not one of values, providers, rotation, kms"#;
    assert_eq!(tab("{view: encryption, tab: keys}"), Err(unknown.into()));
    assert_eq!(tab("{view: raft, tab: values}"), Err("requires view: encryption, storage or metrics".into()));
}
