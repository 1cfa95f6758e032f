//! Turns static/locales/*.json into a constant for each key and a table for each language.
//!
//! The page therefore needs no JSON parser, and the build stops if the languages differ in their keys or variables.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

/// The texts of one language, by key.
type Locale = BTreeMap<String, String>;

/// In the order of `Lang`.
const LANGUAGES: [&str; 3] = ["en", "ko", "ja"];
const LOCALES: &str = "../../../static/locales";

fn main() {
    println!("cargo::rerun-if-changed={LOCALES}");
    let mut locales = Vec::new();
    for language in LANGUAGES {
        let report = |error: String| println!("cargo::error=static/locales/{language}.json: {error}");
        match read(language) {
            Ok(locale) => {
                errors(&locale, locales.first().unwrap_or(&locale)).into_iter().for_each(report);
                locales.push(locale);
            }
            Err(error) => return report(error.to_string()),
        }
    }
    let out = PathBuf::from(std::env::var_os("OUT_DIR").expect("Cargo sets OUT_DIR"));
    let write = |name, code: String| std::fs::write(out.join(name), code).expect("OUT_DIR is writable");
    write("msg.rs", locales[0].iter().enumerate().map(constant).collect());
    let sets: BTreeSet<_> = locales[0].values().map(|text| variables(text)).collect();
    write("vars.rs", sets.iter().filter(|set| !set.is_empty()).map(variables_struct).collect());
    // One string for each language, separated by tabs: a table of addresses hardly compresses.
    let table = |locale: &Locale| locale.values().cloned().collect::<Vec<_>>().join("\t");
    write("texts.rs", format!("{:?}", locales.iter().map(table).collect::<Vec<_>>()));
}

fn read(language: &str) -> std::io::Result<Locale> {
    Ok(serde_json::from_slice(&std::fs::read(format!("{LOCALES}/{language}.json"))?)?)
}

/// Checks the texts of a locale, and compares its keys and variables with the English ones.
fn errors(locale: &Locale, en: &Locale) -> Vec<String> {
    let is_name = |name: &str, marks: &str| {
        name.starts_with(|c: char| c.is_ascii_lowercase())
            && name.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || marks.contains(c))
    };
    let error = |key: &String| match (locale.get(key), en.get(key)) {
        (None, _) => Some("is missing".into()),
        (_, None) => Some("is not in en.json".into()),
        _ if !is_name(key, ".-_") => Some("must be lower-case words, joined by dots or hyphens".into()),
        (Some(text), _) if text.contains('\t') => Some("has a tab".into()),
        (Some(text), _) if text.matches('{').count() != text.matches('}').count() => {
            Some("has an unmatched brace".into())
        }
        (Some(text), _) if !variables(text).iter().all(|name| is_name(name, "_")) => {
            Some("has a variable whose name is not in snake case".into())
        }
        (Some(text), Some(en)) => (variables(text) != variables(en))
            .then(|| format!("has the variables {:?}, but {:?} in en.json", variables(text), variables(en))),
    };
    let keys: BTreeSet<_> = en.keys().chain(locale.keys()).collect();
    keys.into_iter().filter_map(|key| Some(format!("{key:?} {}", error(key)?))).collect()
}

/// Returns the names of a text's variables. The name in `{n|key|keys}` is `n`.
fn variables(text: &str) -> BTreeSet<&str> {
    text.split('{').skip(1).filter_map(|rest| rest.split(['|', '}']).next()).collect()
}

/// Returns the name of the struct for a set of variables: `FromTo` for `from` and `to`.
fn struct_name(variables: &BTreeSet<&str>) -> String {
    let letters = variables.iter().flat_map(|name| name.split('_')).flat_map(str::char_indices);
    letters.map(|(at, letter)| if at == 0 { letter.to_ascii_uppercase() } else { letter }).collect()
}

/// Declares the constant for a key. Its documentation is the English text, which an editor shows on hover.
fn constant((index, (key, text)): (usize, (&String, &String))) -> String {
    let name = key.to_uppercase().replace(['.', '-'], "_");
    let documentation = format!("`{key}`: `` {} ``", text.replace('\n', " "));
    let kind = match struct_name(&variables(text)).as_str() {
        "" => "Msg".into(),
        variables => format!("Msg<vars::{variables}>"),
    };
    format!("#[doc = {documentation:?}]\npub const {name}: {kind} = Msg::at({index});\n")
}

fn variables_struct(variables: &BTreeSet<&str>) -> String {
    let (name, count) = (struct_name(variables), variables.len());
    let fields: String = variables.iter().map(|field| format!("pub r#{field}: Variable, ")).collect();
    let names: String = variables.iter().map(|field| format!("r#{field}: Variable({field:?}), ")).collect();
    format!(
        "pub struct {name} {{ {fields}}}
impl Variables for {name} {{
    const NAMES: Self = Self {{ {names}}};
    type Arguments<'a> = [Argument<'a>; {count}];
}}
"
    )
}
