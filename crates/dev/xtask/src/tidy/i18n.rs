//! Checks that every text of the locales is used and follows the typography rules, and that the page's code has no
//! untranslated text. The compiler checks keys and variables.

use std::collections::{BTreeMap, BTreeSet};

use super::{File, Report};

const LOCALES: [&str; 3] = ["en", "ko", "ja"];

/// Korean particles whose form depends on the preceding sound, so they cannot follow a variable.
const TWO_FORM: [&str; 11] = ["은", "는", "이", "가", "을", "를", "과", "와", "으로", "로", "이라"];

/// Korean counters and particles, which attach to a number, a variable or a Latin word without a space.
const ATTACHED: [&str; 14] =
    ["개", "건", "명", "번", "번째", "초", "의", "에", "에서", "은", "는", "가", "을", "를"];

/// Words that the interface avoids: the locale, the word, and what to write instead.
const AVOIDED: [(&str, &str, &str); 13] = [
    ("ko", "수업", "실습 or 강사용"),
    ("ko", "객체", "오브젝트"),
    ("ko", "엔트리", "로그 항목"),
    ("ko", "프로바이더", "공급자"),
    ("ja", "段階", "ステップ, フェーズ or ステージ"),
    ("ja", "ステップ実行", "追う"),
    ("ja", "受け入れ", "アドミッション"),
    ("ja", "レスポンス", "応答"),
    ("ja", "読み取る", "読み込む"),
    ("ja", "読み取れ", "読み込め"),
    ("ja", "一覧取得", "リスト取得"),
    ("ja", "リストア", "復元"),
    ("ja", "ウォッチ", "Watch"),
];

pub fn locales(files: &[File], report: &mut Report) {
    for locale in LOCALES {
        let name = format!("static/locales/{locale}.json");
        let Some(file) = files.iter().find(|f| f.name == name) else {
            report.error(&name, 1, "the locale is missing");
            continue;
        };
        match serde_json::from_str::<BTreeMap<String, String>>(&file.text) {
            Ok(map) => {
                check_form(file, &map, report);
                check_typography(locale, &name, &map, report);
                if locale == "en" {
                    for key in unused(&map, files) {
                        report.error(&name, 1, format!("{key:?} is not used; remove it from every locale"));
                    }
                }
            }
            Err(why) => report.error(&name, why.line(), why.to_string()),
        }
    }
}

/// Reports what compiles, but would be shown wrongly: a repeated key, an empty text or a malformed placeholder.
fn check_form(file: &File, map: &BTreeMap<String, String>, report: &mut Report) {
    let mut seen = BTreeSet::new();
    let is_placeholder = |rest: &str| {
        rest.split_once('}').is_some_and(|(inside, _)| matches!(inside.split('|').count(), 1 | 3))
    };
    for (number, line) in (1..).zip(file.text.lines()) {
        let Some((key, text)) = line.split('"').nth(1).and_then(|key| map.get_key_value(key)) else {
            continue;
        };
        if !seen.insert(key) {
            report.error(&file.name, number, format!("{key:?} is repeated"));
        } else if text.is_empty() {
            report.error(&file.name, number, format!("{key:?} is empty"));
        } else if !text.split('{').skip(1).all(is_placeholder) {
            report.error(&file.name, number, format!("{key:?}: write {{n}} or {{n|one|many}}"));
        }
    }
}

/// Returns the keys whose constant, `msg::NAME`, appears in no code but tests, and that the static pages do not name.
/// The constants are public, so the compiler does not report them.
fn unused<'a>(locale: &'a BTreeMap<String, String>, files: &[File]) -> Vec<&'a str> {
    let is_source =
        |name: &str| name.contains("/src/") && name.ends_with(".rs") && !name.ends_with("tests.rs");
    let used: BTreeSet<&str> = files
        .iter()
        .filter(|file| is_source(&file.name))
        .flat_map(|file| file.text.lines().take_while(|line| *line != "mod tests {"))
        .filter_map(|line| line.split("//").next())
        .flat_map(|line| line.split("msg::").skip(1))
        .filter_map(|rest| rest.split(|c: char| !c.is_alphanumeric() && c != '_').next())
        .collect();
    let site = files.iter().filter(|file| file.name.starts_with("web/site/"));
    let quoted: BTreeSet<&str> = site.flat_map(|file| file.text.split('"')).collect();
    let keys = locale.keys().map(String::as_str).filter(|key| !quoted.contains(key));
    keys.filter(|key| !used.contains(&*key.to_uppercase().replace(['.', '-'], "_"))).collect()
}

fn check_typography(locale: &str, name: &str, map: &BTreeMap<String, String>, report: &mut Report) {
    for (key, text) in map {
        if text.contains(['!', '！']) && !text.contains("!=") {
            report.error(name, 1, format!("{key:?} has an exclamation mark"));
        }
        if text.contains('\u{2009}') {
            report.error(name, 1, format!("{key:?} has a thin space"));
        }
        if locale == "ko" {
            for after in text.split('}').skip(1) {
                let word: String = after.chars().take_while(|c| ('가'..='힣').contains(c)).collect();
                if TWO_FORM.contains(&word.as_str()) {
                    report.error(name, 1, format!("{key:?}: the particle {word} touches a variable"));
                }
            }
            if let Some(word) = detached(text) {
                report.error(name, 1, format!("{key:?} has a space before {word}"));
            }
        }
        for (language, word, instead) in AVOIDED {
            if language == locale && text.contains(word) {
                report.error(name, 1, format!("{key:?} has {word}; write {instead}"));
            }
        }
        if locale == "ja" && (text.contains('：') || text.contains('（') || text.contains('！')) {
            report.error(name, 1, format!("{key:?} has a full-width mark that should be half-width"));
        }
    }
}

/// Returns the first Korean counter or particle that a space separates from a number, variable or Latin word.
fn detached(text: &str) -> Option<&str> {
    text.split(' ').zip(text.split(' ').skip(1)).find_map(|(before, after)| {
        let word = after.trim_end_matches(['.', ',', ':', ')']);
        let is_foreign = before.ends_with(|c: char| c.is_ascii_alphanumeric() || c == '}' || c == '`');
        (is_foreign && ATTACHED.contains(&word)).then_some(word)
    })
}

/// Reports literal text in `html!`.
pub fn page_strings(files: &[File], report: &mut Report) {
    for file in files.iter().filter(|f| f.name.starts_with("web/src/") && f.name.ends_with(".rs")) {
        if file.name.ends_with("tests.rs") {
            continue;
        }
        let lines: Vec<&str> = file.text.lines().take_while(|line| line.trim() != "mod tests {").collect();
        // Upstream's names are not translated. Their element is marked as English, and can span several lines.
        let elements =
            lines.chunk_by(|line, next| !line.ends_with("/>") && !next.trim_start().starts_with('<'));
        let marked = elements.flat_map(|element| {
            let is_english = element.iter().any(|line| line.contains("lang=\"en\""));
            element.iter().map(move |line| (line, is_english))
        });
        for (number, (line, _)) in marked.enumerate().filter(|(_, (_, is_english))| !is_english) {
            let code = line.split("//").next().unwrap_or("");
            if let Some(text) = braced(code)
                && text.chars().filter(|c| c.is_alphabetic()).count() > 2
            {
                report.error(&file.name, number + 1, format!("{text:?} belongs in the locale files"));
            }
            for label in ["aria-label=\"", "title=\"", "placeholder=\"", "alt=\""] {
                if let Some(rest) = code.split(label).nth(1).filter(|rest| !rest.starts_with('"')) {
                    let text = rest.split('"').next().unwrap_or("");
                    report.error(&file.name, number + 1, format!("{text:?} belongs in the locale files"));
                }
            }
        }
    }
}

/// Returns a literal child of `html!`: `{ "…" }` or `{"…"}`.
fn braced(code: &str) -> Option<&str> {
    let open = code.find("{ \"").or_else(|| code.find("{\""))?;
    if !matches!(code[..open].trim_end().chars().last(), None | Some('>' | '}')) {
        return None;
    }
    let at = open + code[open..].find('"')? + 1;
    let rest = &code[at..];
    let end = rest.find('"')?;
    rest[end + 1..].trim_start().starts_with('}').then_some(&rest[..end])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_particle_after_a_variable_is_found() {
        let mut report = Report::default();
        let map = BTreeMap::from([
            ("bad".to_string(), "{key}를 씁니다".to_string()),
            ("good".to_string(), "{key} 필드를 씁니다, {rev}까지".to_string()),
        ]);
        check_typography("ko", "ko.json", &map, &mut report);
        assert_eq!(report.errors, ["ko.json:1: \"bad\": the particle 를 touches a variable"]);
    }

    #[test]
    fn a_space_before_a_counter_or_particle_is_found() {
        assert_eq!(detached("키 {n} 개, 리비전 3"), Some("개"));
        assert_eq!(detached("etcd 의 키"), Some("의"));
        assert_eq!(detached("etcd의 키 {n}개, 두 번, Raft 개요"), None);
    }

    #[test]
    fn an_avoided_word_is_found() {
        let mut report = Report::default();
        let map = BTreeMap::from([("bad".to_string(), "受け入れ".to_string())]);
        check_typography("ja", "ja.json", &map, &mut report);
        assert_eq!(report.errors, ["ja.json:1: \"bad\" has 受け入れ; write アドミッション"]);
    }

    #[test]
    fn a_malformed_text_is_found() {
        let text = r#"{
            "a": "{n} {n|key|keys}",
            "a": "{n} {n|row|rows}",
            "b": "",
            "c": "{n|key}",
            "d": "}{n"
        }"#;
        let (file, mut report) = (File { name: "en".into(), text: text.into() }, Report::default());
        check_form(&file, &serde_json::from_str(text).unwrap(), &mut report);
        let expected = [
            r#"en:3: "a" is repeated"#,
            r#"en:4: "b" is empty"#,
            r#"en:5: "c": write {n} or {n|one|many}"#,
            r#"en:6: "d": write {n} or {n|one|many}"#,
        ];
        assert_eq!(report.errors, expected);
    }

    #[test]
    fn a_key_is_unused_if_only_comments_and_tests_name_it() {
        let locale = ["a.b", "a.b-c", "a.comment", "a.test"].map(|key| (key.into(), String::new())).into();
        let text = "t.s(msg::A_B_C) // msg::A_COMMENT\nmod tests {\nmsg::A_TEST".into();
        let files = [File { name: "web/src/a.rs".into(), text }];
        assert_eq!(unused(&locale, &files), ["a.b", "a.comment", "a.test"]);
    }

    #[test]
    fn a_sentence_in_the_page_is_found() {
        assert_eq!(braced("<p>{ \"Hello there\" }</p>"), Some("Hello there"));
        assert_eq!(braced("format!(\"{x}\")"), None);
        assert_eq!(braced("<div class={ \"le gone\" }>"), None);
    }

    #[test]
    fn only_the_element_marked_as_english_is_exempt() {
        let text = "<b\n lang=\"en\"\n>\n { \"etcd\" }\n</b>\n<i>{ \"Hello\" }</i>".into();
        let mut report = Report::default();
        page_strings(&[File { name: "web/src/a.rs".into(), text }], &mut report);
        assert_eq!(report.errors, ["web/src/a.rs:6: \"Hello\" belongs in the locale files"]);
    }
}
