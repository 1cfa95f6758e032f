//! jq's command line.

use super::parse::Parser;
use super::value::Val;
use super::write::Style;
use shell::Cmd;

/// Input and output options.
#[derive(Default)]
pub(super) struct Mode {
    pub(super) raw: bool,
    pub(super) slurp: bool,
    pub(super) null_input: bool,
    pub(super) raw_output: bool,
    pub(super) join: bool,
    pub(super) exit_status: bool,
    pub(super) unbuffered: bool,
}

pub(super) struct Args {
    pub(super) program: String,
    pub(super) files: Vec<String>,
    pub(super) mode: Mode,
    pub(super) style: Style,
    pub(super) named: Vec<(String, Val)>,
    pub(super) positional: Vec<Val>,
}

const HINT: &str = "Use jq --help for help with command-line options,\nor see the jq manpage, or online docs  at https://jqlang.github.io/jq\n";

const USAGE: &str = "Usage:\tjq [OPTIONS] FILTER [FILES...]\n\tjq [OPTIONS] -n FILTER\n";

fn json(text: &str) -> Option<Val> {
    let mut p = Parser::new(text.as_bytes());
    let v = p.next_value()?.ok()?;
    p.next_value().is_none().then_some(v)
}

/// Where the operands after `--args` go.
#[derive(Clone, Copy, PartialEq)]
enum Rest {
    Files,
    Text,
    Json,
}

impl Args {
    /// Reads the command line; an error is a status and a text.
    pub(super) async fn read(cmd: &Cmd) -> Result<Args, (i32, String)> {
        let mut a = Args {
            program: String::new(),
            files: Vec::new(),
            mode: Mode::default(),
            style: Style { indent: "  ".to_owned(), sort: false, ascii: false },
            named: Vec::new(),
            positional: Vec::new(),
        };
        let wrong = |text: String| (2, format!("jq: {text}\n{HINT}"));
        let (mut program, mut from_file) = (None, false);
        let mut rest = Rest::Files;
        let mut options = true;
        let mut it = cmd.args.iter();
        while let Some(arg) = it.next() {
            if !options || arg == "-" || !arg.starts_with('-') {
                match (&program, rest) {
                    (None, _) => program = Some(arg.clone()),
                    (_, Rest::Files) => a.files.push(arg.clone()),
                    (_, Rest::Text) => a.positional.push(Val::from(arg.clone())),
                    (_, Rest::Json) => a.positional.push(
                        json(arg)
                            .ok_or_else(|| wrong("Invalid JSON text passed to --jsonargs".to_owned()))?,
                    ),
                }
                continue;
            }
            if arg == "--" {
                options = false;
                continue;
            }
            let Some(long) = arg.strip_prefix("--") else {
                for c in arg[1..].chars() {
                    match c {
                        'f' => from_file = true,
                        c => a.flag(c).ok_or_else(|| wrong(format!("Unknown option: {arg}")))?,
                    }
                }
                continue;
            };
            let letter = match long {
                "raw-input" => 'R',
                "slurp" => 's',
                "null-input" => 'n',
                "raw-output" => 'r',
                "join-output" => 'j',
                "compact-output" => 'c',
                "ascii-output" => 'a',
                "sort-keys" => 'S',
                "exit-status" => 'e',
                "monochrome-output" => 'M',
                "unbuffered" => 'u',
                "color-output" => 'C',
                "help" => 'h',
                _ => '-',
            };
            if letter == 'h' {
                return Err((0, USAGE.to_owned()));
            }
            if letter == 'u' {
                a.mode.unbuffered = true;
                continue;
            }
            if letter != '-' {
                a.flag(letter).ok_or((2, format!("jq: error: not modelled here: {arg}\n")))?;
                continue;
            }
            match long {
                "from-file" => from_file = true,
                "tab" => a.style.indent = "\t".to_owned(),
                "args" => rest = Rest::Text,
                "jsonargs" => rest = Rest::Json,
                "version" => return Err((0, "jq-1.7.1\n".to_owned())),
                "indent" => {
                    let n = it.next().ok_or_else(|| wrong("--indent takes one parameter".to_owned()))?;
                    let n = n.parse::<usize>().ok().filter(|n| *n <= 7);
                    let n = n.ok_or_else(|| wrong("--indent takes a number between -1 and 7".to_owned()))?;
                    a.style.indent = " ".repeat(n);
                }
                "arg" | "argjson" | "slurpfile" | "rawfile" => {
                    let (Some(name), Some(value)) = (it.next(), it.next()) else {
                        let what = match long {
                            "arg" => "varname value",
                            "argjson" => "varname text",
                            _ => "varname filename",
                        };
                        return Err(wrong(format!("--{long} takes two parameters (e.g. --{long} {what})")));
                    };
                    let v = match long {
                        "arg" => Val::from(value.clone()),
                        "argjson" => json(value)
                            .ok_or_else(|| wrong("Invalid JSON text passed to --argjson".to_owned()))?,
                        _ => {
                            let data = cmd.read_file(value).await.map_err(|e| {
                                let why = e.split_once(": ").map_or(e.as_str(), |p| p.1);
                                (2, format!("jq: Bad JSON in --{long} {name} {value}: Could not open {value}: {why}\n"))
                            })?;
                            if long == "rawfile" {
                                Val::from(String::from_utf8_lossy(&data).into_owned())
                            } else {
                                let mut p = Parser::new(&data);
                                let mut all = Vec::new();
                                while let Some(v) = p.next_value() {
                                    all.push(v.map_err(|e| {
                                        (2, format!("jq: Bad JSON in --{long} {name} {value}: {e}\n"))
                                    })?);
                                }
                                all.into_iter().collect()
                            }
                        }
                    };
                    if !a.named.iter().any(|n| n.0 == *name) {
                        a.named.push((name.clone(), v));
                    }
                }
                "stream" | "stream-errors" | "seq" | "raw-output0" => {
                    return Err((2, format!("jq: error: not modelled here: {arg}\n")));
                }
                _ => return Err(wrong(format!("Unknown option: {arg}"))),
            }
        }
        if from_file {
            let Some(file) = program.take() else { return Err((2, USAGE.to_owned())) };
            let data = cmd.read_file(&file).await.map_err(|e| {
                let why = e.split_once(": ").map_or(e.as_str(), |p| p.1);
                (2, format!("jq: error: Could not open {file}: {why}\n"))
            })?;
            program = Some(String::from_utf8_lossy(&data).into_owned());
        }
        a.program = match program {
            Some(p) => p,
            None => ".".to_owned(),
        };
        Ok(a)
    }

    fn flag(&mut self, c: char) -> Option<()> {
        match c {
            'R' => self.mode.raw = true,
            's' => self.mode.slurp = true,
            'n' => self.mode.null_input = true,
            'r' => self.mode.raw_output = true,
            'j' => {
                self.mode.raw_output = true;
                self.mode.join = true;
            }
            'e' => self.mode.exit_status = true,
            'c' => self.style.indent = String::new(),
            'S' => self.style.sort = true,
            'a' => self.style.ascii = true,
            'M' => {}
            _ => return None,
        }
        Some(())
    }
}
