//! The scorecard's table of kinds. It counts recordings; the `corpus`, `generated` and `stored` tests of the
//! Kubernetes crates assert that all of them agree.

use crate::folder;
use api::validation::{Coverage, checked};
use apimachinery::catalog::{self, Gvk, StorageForm};
use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::io::Read;

/// Recorded objects of one kind, in any version.
#[derive(Clone, Copy, Default)]
struct Recorded {
    /// Mutated objects that upstream decoded, defaulted, prepared and validated.
    generated: usize,
    /// Manifests whose stored bytes were recorded, each with a later change.
    stored: usize,
}

/// A group and a kind.
type Name = (String, String);

fn name(gvk: &Gvk) -> Name {
    (gvk.group.clone(), gvk.kind.clone())
}

fn recorded() -> Result<BTreeMap<Name, Recorded>, String> {
    let mut all: BTreeMap<Name, Recorded> = BTreeMap::new();
    let path = folder().join("generated/cases.jsonl.gz");
    let file = std::fs::File::open(&path).map_err(|e| format!("{}: {e}", path.display()))?;
    let mut text = String::new();
    flate2::read::GzDecoder::new(file)
        .read_to_string(&mut text)
        .map_err(|e| format!("{}: {e}", path.display()))?;
    let field = |line: &str, name: &str| -> Result<String, String> {
        let case: serde_json::Value = serde_json::from_str(line).map_err(|e| e.to_string())?;
        case[name].as_str().map(str::to_owned).ok_or_else(|| format!("a case without {name}"))
    };
    for line in text.lines() {
        let gvk = field(line, "gvk")?;
        let (version, kind) = gvk.rsplit_once('/').ok_or("a kind without a version")?;
        all.entry(name(&Gvk::from_api_version(version, kind))).or_default().generated += 1;
    }
    let path = folder().join("manifests/stored.jsonl");
    let text = std::fs::read_to_string(&path).map_err(|e| format!("{}: {e}", path.display()))?;
    for line in text.lines() {
        if let Some(resource) = catalog::by_etcd_key(&field(line, "key")?) {
            all.entry(name(&resource.gvk())).or_default().stored += 1;
        }
    }
    Ok(all)
}

/// Renders the scorecard's section on kinds. Fails if a recording cannot be read.
pub fn table() -> Result<String, String> {
    let recorded = recorded()?;
    let mut rows: BTreeMap<Name, &catalog::Resource> = BTreeMap::new();
    for r in catalog::enabled().filter(|r| r.storage_gvk().is_some()) {
        let row = rows.entry(name(&r.gvk())).or_insert(r);
        if r.priority > row.priority {
            *row = r;
        }
    }
    let mut out = "\n## Kinds

Every built-in kind that a default API server stores. All are encoded and decoded byte for byte (every field of every kind, in each
version). *Rules* is the coverage of upstream's defaulting and validation: all rules, common errors, or structure and metadata
only. The last two columns count recordings that agree byte for byte: mutated objects, and manifests that are applied and then updated.

| kind | version | stored as | rules | objects | manifests |\n|---|---|---|---|---|---|\n"
        .to_owned();
    for (name, r) in rows {
        let rules = match checked(&r.gvk()) {
            Coverage::Full => "all",
            Coverage::Common => "common errors",
            Coverage::Structure => "structure",
        };
        let form = match r.storage_form {
            StorageForm::Protobuf => "protobuf",
            StorageForm::Json => "JSON",
            StorageForm::None => "nothing",
        };
        let n = recorded.get(&name).copied().unwrap_or_default();
        let count = |n: usize| if n == 0 { String::new() } else { n.to_string() };
        let _ = writeln!(
            out,
            "| {} | {} | {form} | {rules} | {} | {} |",
            r.kind,
            r.api_version(),
            count(n.generated),
            count(n.stored)
        );
    }
    Ok(out)
}
