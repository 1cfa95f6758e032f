//! Replays what bash 5.2 and the tools of Debian 12 printed (`tests/golden/*.txt`, recorded by
//! `tests/conformance/shell/record.sh`, which describes the format).
//!
//! A case that ends in `= here: reason` is one where this shell prints something else, for that reason; it must still
//! differ, so that the note goes when the difference does.

use shell::{Fs, NoHost, Session, SessionEvent};
use sim::{Duration, Sim};
use std::cell::RefCell;
use std::fmt::Write;
use std::rc::Rc;

/// One recorded case.
#[derive(Default)]
struct Case {
    line: usize,
    script: String,
    output: String,
    status: i32,
    differs: Option<String>,
}

fn cases(text: &str) -> Vec<Case> {
    let mut out: Vec<Case> = Vec::new();
    for (i, line) in text.lines().enumerate() {
        if let Some(script) = line.strip_prefix("$ ") {
            out.push(Case { line: i + 1, script: script.to_owned(), ..Case::default() });
            continue;
        }
        let Some(c) = out.last_mut() else { continue };
        if let Some(more) = line.strip_prefix("> ").filter(|_| c.output.is_empty()) {
            c.script.push('\n');
            c.script.push_str(more);
        } else if let Some(status) = line.strip_prefix("? ") {
            c.status = status.parse().expect("a status");
        } else if let Some(why) = line.strip_prefix("= here: ") {
            c.differs = Some(why.to_owned());
        } else {
            c.output.push_str(line);
            c.output.push('\n');
        }
    }
    out
}

fn run(script: &str) -> (String, i32) {
    let sim = Sim::new(1);
    let out: Rc<RefCell<Vec<u8>>> = Rc::default();
    let o = out.clone();
    let emit = move |e: SessionEvent| {
        if let SessionEvent::Output(d) = e {
            o.borrow_mut().extend_from_slice(&d);
        }
    };
    let fs = Fs::new();
    let s =
        Session::new(&sim.process("terminal"), &fs, Rc::new(coreutils::commands()), Rc::new(NoHost), emit);
    let script = format!("cd /tmp\n{script}");
    let limit = sim.clone();
    let status =
        sim.block_on(async move { limit.timeout(Duration::from_secs(3600), s.script(&script)).await });
    let mut text = String::from_utf8_lossy(&out.borrow()).into_owned();
    if !text.is_empty() && !text.ends_with('\n') {
        text.push_str("\\c\n");
    }
    (text, status.and_then(Result::ok).unwrap_or(-1))
}

fn replay(name: &str) {
    let path = format!("{}/tests/golden/{name}.txt", env!("CARGO_MANIFEST_DIR"));
    // The recording may hold bytes that are no UTF-8.
    let text = String::from_utf8_lossy(&std::fs::read(path).expect("a recording")).into_owned();
    let cases = cases(&text);
    assert!(!cases.is_empty());
    let mut wrong = String::new();
    let mut count = 0;
    for case in &cases {
        let (output, status) = run(&case.script);
        let equal = (output.as_str(), status) == (case.output.as_str(), case.status);
        match &case.differs {
            None if equal => {}
            Some(_) if !equal => {}
            Some(why) => {
                count += 1;
                let _ = writeln!(wrong, "{name}.txt:{}: agrees now; remove: {why}", case.line);
            }
            None => {
                count += 1;
                let _ = writeln!(
                    wrong,
                    "{name}.txt:{}: $ {}\n--- recorded, {}\n{}--- here, {status}\n{output}",
                    case.line, case.script, case.status, case.output
                );
            }
        }
    }
    assert!(wrong.is_empty(), "{count} of {} differ:\n{wrong}", cases.len());
}

macro_rules! recordings {
    ($($name:ident),* $(,)?) => {
        $(
            #[test]
            fn $name() {
                replay(stringify!($name));
            }
        )*
    };
}

recordings!(text, grep, sed, sort, bytes, files, jq, lang, awk, misc, programs, everyday, openssl);

/// Upstream's jq runs these until its memory ends, so they have no recording.
#[test]
fn unbounded_recursion_ends_only_its_command() {
    for program in [
        "def f: 1+f; f",
        "def f(g): f(g|g); f(.)",
        "def f: def g: f; g; f",
        "recurse(.a) |= .",
        "def f: [1] | map(walk(f)); f",
        "def f: f+f; f",
        "def f: [{a: .}, .] | f; f",
        "def f: try f catch f; f",
        "def f: .a|f; f |= 1",
        "def f(g; $x): [f(g|g; $x)]; f(.; 1)",
        "def f: def g: {a: f}; g; f",
        "def f: .a|f; path(f)",
        "def f: f|.; f |= 1",
        r#"limit(1; "\(def f:-f; f)")"#,
    ] {
        let expected = "jq: error: not modelled here: recursion deeper than 128 calls\n5\n";
        assert_eq!(run(&format!("jq -n '{program}'; echo $?")).0, expected, "{program}");
    }
    for program in [
        "def f: f; try f",
        "def f: 1, f; [f]",
        "def f: f, f; last(f)",
        "def f(g; $x): g // f(g; [$x]); f(.; 1)",
    ] {
        let expected = "jq: error: not modelled here: recursion deeper than 10000 calls\n5\n";
        assert_eq!(run(&format!("jq -n '{program}'; echo $?")).0, expected, "{program}");
    }
    let awk = "awk 'function f(x) { return 1 + f(x) } BEGIN { f(1) }'; echo $?";
    assert_eq!(run(awk).0, "awk: function call nesting too deep\n2\n");
}

#[test]
fn a_deeply_nested_value_is_freed() {
    assert_eq!(run("jq -n 'reduce range(50000) as $i (0; [{a: .}]) | length'"), ("1\n".to_owned(), 0));
}

#[test]
fn bounded_recursion_gives_its_result() {
    for (program, result) in [
        ("def sum: if . == 0 then 0 else . + (. - 1 | sum) end; 127 | sum", "8128"),
        ("def f: if . < 10000 then . + 1 | f else . end; 0, 1 | f", "10000\n10000"),
        ("def f($n; g): if $n == 0 then . else g | f ($n - 1; g) end; 0 | f(500; . + 2)", "1000"),
        ("def f(a; b): if . > 9 then . else a | f(b; a) end; 1 | f(. + 1; . * 3)", "21"),
        ("def f(g): if . then g else def g: 2; true | f(g) end; f(1)", "2"),
        ("def f: def f: 1; f; def f($x): f; f(0)", "1"),
        ("def f: if . > 100 then . - 10 else . + 11 | f | f end; 1 | f", "91"),
        (
            "def f: if .a then .a | f else .b end; {a: {}} | [path(f), (f = 1)]",
            r#"[["a","b"],{"a":{"b":1}}]"#,
        ),
        ("def inc: . + 1; 0 | until(. == 1000; inc)", "1000"),
        ("[[1]] | [path(recurse(.[]?))], (recurse(.[]?) | numbers) += 1", "[[],[0],[0,0]]\n[[2]]"),
        ("def f: 1, f; [limit(3; f)]", "[1,1,1]"),
        ("def a: .a; {a: 1} | [path(a), (a |= 2)]", r#"[["a"],{"a":2}]"#),
        ("def f: {def: \"def g: 1;\"} # ;\n; [f, range(def g: 1; g; 2)]", r#"[{"def":"def g: 1;"},1]"#),
    ] {
        assert_eq!(run(&format!("jq -cn '{program}'")), (format!("{result}\n"), 0), "{program}");
    }
}
