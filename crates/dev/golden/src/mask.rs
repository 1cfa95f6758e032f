//! Masks values that vary between runs, preserving which of them are equal (`tests/golden/masks.json`).

use crate::hexdump::dumps;
use regex::bytes::{Regex, RegexBuilder};
use serde::Deserialize;
use std::collections::BTreeMap;

/// One rule of `masks.json`.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Rule {
    /// The placeholder name: values become `<name:N>`.
    pub name: String,
    /// The reason.
    pub why: String,
    /// etcd, kube or both.
    pub world: String,
    /// Whether values are left unnumbered, because even their equality varies.
    #[serde(default)]
    pub alike: bool,
    /// The regular expression to mask, in multi-line mode.
    pub pattern: String,
    /// Examples that the rule must mask.
    pub hides: Vec<String>,
    /// Examples that the rule must leave unchanged.
    pub keeps: Vec<String>,
    #[serde(skip)]
    compiled: Option<Regex>,
}

/// The whole file.
#[derive(Clone, Debug, Deserialize)]
pub struct Rules {
    /// In the order in which they are applied.
    pub rules: Vec<Rule>,
}

/// Reads the rules.
///
/// # Errors
/// The file cannot be read, or a pattern does not compile.
pub fn load() -> Result<Rules, String> {
    let path = crate::folder().join("masks.json");
    let text = std::fs::read_to_string(&path).map_err(|e| format!("{}: {e}", path.display()))?;
    let mut rules: Rules = serde_json::from_str(&text).map_err(|e| format!("{}: {e}", path.display()))?;
    for rule in &mut rules.rules {
        let built = RegexBuilder::new(&rule.pattern).unicode(false).multi_line(true).build();
        rule.compiled = Some(built.map_err(|e| format!("{}: {}: {e}", path.display(), rule.name))?);
    }
    Ok(rules)
}

/// Masks the outputs of one script, in order: one numbering for all of them.
pub struct Masked<'a> {
    rules: &'a Rules,
    world: String,
    seen: BTreeMap<String, BTreeMap<Vec<u8>, usize>>,
}

impl Rules {
    /// Begins a script in the world `etcd` or `kube`.
    pub fn begin(&self, world: &str) -> Masked<'_> {
        Masked { rules: self, world: world.to_owned(), seen: BTreeMap::new() }
    }
}

impl Masked<'_> {
    /// Masks the output of the next command.
    pub fn apply(&mut self, text: &str) -> String {
        let mut bytes = dumps(text).into_bytes();
        for rule in &self.rules.rules {
            if rule.world == "both" || rule.world == self.world {
                bytes = rule.apply(&bytes, &mut self.seen);
            }
        }
        String::from_utf8_lossy(&bytes).into_owned()
    }
}

impl Rule {
    /// Applies this rule alone.
    pub(crate) fn apply(
        &self,
        text: &[u8],
        seen: &mut BTreeMap<String, BTreeMap<Vec<u8>, usize>>,
    ) -> Vec<u8> {
        let Some(regex) = &self.compiled else { return text.to_vec() };
        let mut out = Vec::with_capacity(text.len());
        let mut at = 0;
        for found in regex.captures_iter(text) {
            let Some(m) = found.get(1).or(found.get(0)) else { continue };
            out.extend(&text[at..m.start()]);
            if self.alike {
                out.extend(format!("<{}>", self.name).bytes());
                at = m.end();
                continue;
            }
            let values = seen.entry(self.name.clone()).or_default();
            let fresh = values.len() + 1;
            let n = *values.entry(m.as_bytes().to_vec()).or_insert(fresh);
            out.extend(format!("<{}:{n}>", self.name).bytes());
            at = m.end();
        }
        out.extend(&text[at..]);
        out
    }
}
