//! Parses the file format of github.com/cockroachdb/datadriven: a command line, optional input, `----`, and
//! the expected output.

/// One command of a transcript, with its expected output.
pub struct Directive {
    /// The line number of the command, starting at 1.
    pub line: usize,
    pub command: String,
    pub args: Vec<Arg>,
    pub input: String,
    /// The line number of the first line of `expected`.
    pub expected_line: usize,
    pub expected: String,
}

/// A directive argument: `key` or `key=(a,b)`.
pub struct Arg {
    pub key: String,
    pub values: Vec<String>,
}

impl Arg {
    pub fn number(&self) -> u64 {
        self.key.parse().expect("a number")
    }
    pub fn value(&self) -> u64 {
        self.values[0].parse().expect("a number")
    }
    pub fn on(&self) -> bool {
        self.values[0] == "true"
    }
}

fn args(line: &str) -> Vec<Arg> {
    let mut out = Vec::new();
    let mut rest = line.trim();
    while !rest.is_empty() {
        let mut depth = 0;
        let end = rest.find(|c| {
            depth += i32::from(c == '(') - i32::from(c == ')');
            c == ' ' && depth == 0
        });
        let (word, tail) = rest.split_at(end.unwrap_or(rest.len()));
        rest = tail.trim_start();
        let (key, values) = word.split_once('=').unwrap_or((word, ""));
        let values =
            values.trim_matches(|c| c == '(' || c == ')').split([',', ' ']).filter(|v| !v.is_empty());
        out.push(Arg { key: key.into(), values: values.map(str::to_owned).collect() });
    }
    out
}

/// Parses a transcript.
pub fn parse(text: &str) -> Vec<Directive> {
    let mut lines = text.lines().zip(1..).peekable();
    let mut out = Vec::new();
    while let Some((first, line)) = lines.next() {
        if first.is_empty() || first.starts_with('#') {
            continue;
        }
        let (mut input, mut expected) = (String::new(), String::new());
        for (l, _) in lines.by_ref().take_while(|(l, _)| *l != "----") {
            input += &format!("{l}\n");
        }
        // A double separator encloses output that contains blank lines.
        let long = lines.next_if(|(l, _)| *l == "----").is_some();
        let expected_line = line + input.lines().count() + 2 + usize::from(long);
        while let Some((l, _)) = lines.next() {
            if (!long && l.is_empty())
                || (long && l == "----" && lines.next_if(|(l, _)| *l == "----").is_some())
            {
                break;
            }
            expected += &format!("{l}\n");
        }
        let (command, rest) = first.split_once(' ').unwrap_or((first, ""));
        out.push(Directive {
            line,
            command: command.into(),
            args: args(rest),
            input,
            expected_line,
            expected,
        });
    }
    out
}

#[test]
fn parses_arguments_input_and_both_kinds_of_output() {
    let text = "# note\nfirst 3 ids=(4, 5) on=true\nv7\n----\na\n\nsecond\n----\n----\nb\n\nc\n----\n----\n";
    let [first, second] = &parse(text)[..] else { panic!("two directives") };
    let args: Vec<_> = first.args.iter().map(|a| format!("{}:{}", a.key, a.values.join("+"))).collect();
    assert_eq!(args, ["3:", "ids:4+5", "on:true"]);
    assert_eq!((first.line, &*first.command, &*first.input), (2, "first", "v7\n"));
    assert_eq!((first.expected_line, &*first.expected), (5, "a\n"));
    assert_eq!((second.line, second.expected_line, &*second.expected), (7, 10, "b\n\nc\n"));
}
