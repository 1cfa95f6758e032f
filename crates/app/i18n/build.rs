//! Turns static/locales/*.json into sorted tables, so that the page needs no JSON parser and a missing key stops
//! the build.

use std::collections::BTreeMap;
use std::path::Path;

fn main() {
    let dir = Path::new(&std::env::var("CARGO_MANIFEST_DIR").expect("cargo sets it"))
        .join("../../../static/locales");
    println!("cargo::rerun-if-changed={}", dir.display());
    let read = |lang: &str| -> BTreeMap<String, String> {
        let path = dir.join(format!("{lang}.json"));
        let text = std::fs::read_to_string(&path).unwrap_or_else(|e| panic!("{}: {e}", path.display()));
        serde_json::from_str(&text).unwrap_or_else(|e| panic!("{}: {e}", path.display()))
    };
    let langs = [("EN", read("en")), ("KO", read("ko")), ("JA", read("ja"))];
    // One text each, parted by tabs: a table of addresses hardly compresses.
    let keys: Vec<&str> = langs[0].1.keys().map(String::as_str).collect();
    let mut out = format!("/// Every key, sorted.\npub static KEYS: &str = {:?};\n", keys.join("\t"));
    for (name, map) in &langs {
        let text =
            |key: &&str| map.get(*key).unwrap_or_else(|| panic!("{name}: {key:?} is missing")).as_str();
        let texts = keys.iter().map(text).collect::<Vec<_>>().join("\t");
        assert_eq!(texts.split('\t').count(), keys.len(), "{name}: a text has a tab");
        out.push_str(&format!(
            "/// The texts, in the order of the keys.\npub static {name}: &str = {texts:?};\n"
        ));
    }
    let path = Path::new(&std::env::var("OUT_DIR").expect("cargo sets OUT_DIR")).join("words.rs");
    std::fs::write(path, out).expect("OUT_DIR can be written");
}
