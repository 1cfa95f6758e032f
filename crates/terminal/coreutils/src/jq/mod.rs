//! `jq`: the jaq interpreter behind jq's command line, with jq's reading, printing and messages.
//!
//! ```text
//!   text ─ parse ─▶ values ─ jaq (jq's definitions in prelude.jq) ─▶ values ─ write ─▶ text
//! ```
//! Between two outputs virtual time advances, so a program that prints without end can be stopped, and `recursion`
//! bounds its functions and loops. jaq cannot be interrupted otherwise: an endless `range` without output blocks
//! the simulation, and comparing or walking a value with thousands of levels can overflow the stack.
//!
//! Not modelled here: colours, modules (`import`, `include`, `-L`), `--stream`, `--seq`, `input_filename`,
//! `input_line_number`, `$__loc__`, SQL-style operators.

mod args;
mod errors;
mod parse;
mod recursion;
mod rewrite;
mod stream;
mod value;
mod write;

use args::{Args, Mode};
use jaq_core::data::HasLut;
use jaq_core::load::{Arena, File, Loader};
use jaq_core::native::{Filter, Fun, bome, run, unary, v};
use jaq_core::{Compiler, Ctx, DataT, Exn, RunPtr, Vars};
use jaq_std::input::{HasInputs, Inputs, RcIter};
use shell::{Cmd, CommandResult, Exit};
use std::cell::{Cell, RefCell};
use value::Val;
use write::Style;

/// Maximum bracket depth of a program; the parser is recursive.
const PROGRAM_DEPTH: u32 = 200;

/// The context of a running program.
#[derive(Clone)]
struct Data<'a> {
    lut: &'a jaq_core::Lut<Kind>,
    inputs: Inputs<'a, Val>,
    /// Output of `debug` and `stderr`.
    diagnostics: &'a RefCell<String>,
    limits: &'a recursion::Limits,
}

struct Kind;

impl DataT for Kind {
    type V<'a> = Val;
    type Data<'a> = Data<'a>;
}

impl<'a> HasLut<'a, Kind> for Data<'a> {
    fn lut(&self) -> &'a jaq_core::Lut<Kind> {
        self.lut
    }
}

impl<'a> HasInputs<'a, Val> for Data<'a> {
    fn inputs(&self) -> Inputs<'a, Val> {
        self.inputs
    }
}

/// Returns jaq's functions, replacing those that access the host or differ from jq.
fn functions() -> impl Iterator<Item = Fun<Kind>> {
    const NOT: [&str; 7] =
        ["env", "now", "localtime", "strflocaltime", "debug_empty", "stderr_empty", "decode_base64"];
    let own: [Filter<RunPtr<Kind>>; 12] = [
        ("decode_base64", v(0), |cv| {
            bome(match &cv.1 {
                Val::Str(s) => base64(s)
                    .map(|b| Val::from(lossy(&b)))
                    .ok_or_else(|| jaq_core::Error::str(cv.1.bad("is not valid base64 data"))),
                v => Err(jaq_core::Error::str(v.bad("is not valid base64 data"))),
            })
        }),
        ("debug_empty", v(0), |cv| {
            *cv.0.data().diagnostics.borrow_mut() +=
                &format!("[\"DEBUG:\",{}]\n", Style::compact().text(&cv.1));
            Box::new(core::iter::empty())
        }),
        ("stderr_empty", v(0), |cv| {
            *cv.0.data().diagnostics.borrow_mut() += &Style::compact().text(&cv.1);
            Box::new(core::iter::empty())
        }),
        ("say_last", v(0), |cv| {
            *cv.0.data().diagnostics.borrow_mut() += &match &cv.1 {
                Val::Str(s) => s.to_string(),
                v => Style::compact().text(v) + "\n",
            };
            Box::new(core::iter::empty())
        }),
        ("fromjson", v(0), |cv| {
            bome(match &cv.1 {
                Val::Str(s) => from_json(s.as_bytes()).map_err(jaq_core::Error::str),
                v => Err(jaq_core::Error::str(v.bad("only strings can be parsed"))),
            })
        }),
        ("tojson", v(0), |cv| bome(Ok(Val::from(cv.1.to_string())))),
        ("length", v(0), |cv| bome(cv.1.length())),
        ("contains", v(1), |cv| unary(cv, |x, y| x.contains(&y).map(Val::from))),
        ("has", v(1), |cv| unary(cv, |x, k| x.has(&k).map(Val::from))),
        ("delpaths", v(1), |cv| unary(cv, |x, paths| x.delete_paths(paths))),
        ("indices", v(1), |cv| unary(cv, |x, y| x.indices(&y))),
        ("bsearch", v(1), |cv| {
            unary(cv, |a, x| match &a {
                Val::Arr(a) => {
                    Ok(Val::from(a.binary_search(&x).map_or_else(|i| -1 - i as isize, |i| i as isize)))
                }
                v => Err(jaq_core::Error::str(v.bad("cannot be searched from"))),
            })
        }),
    ];
    jaq_core::funs()
        .chain(jaq_std::funs())
        .filter(|f| !NOT.contains(&f.0))
        .chain(own.into_iter().map(|f| run::<Kind>(f)))
        .chain(jaq_std::input::funs().into_vec().into_iter().map(run))
        .chain([recursion::guard(), recursion::iteration(), recursion::tail_calls()])
}

/// Decodes UTF-8, replacing invalid sequences and a truncated tail with U+FFFD.
fn lossy(bytes: &[u8]) -> String {
    let length = |first: u8| match first {
        0xc2..=0xdf => 2,
        0xe0..=0xef => 3,
        0xf0..=0xf4 => 4,
        _ => 1,
    };
    let cut = (bytes.len().saturating_sub(3)..bytes.len()).find(|i| i + length(bytes[*i]) > bytes.len());
    match cut {
        Some(at) => String::from_utf8_lossy(&bytes[..at]).into_owned() + "\u{fffd}",
        None => String::from_utf8_lossy(bytes).into_owned(),
    }
}

/// Decodes for `@base64d`: padding is optional and ends the input.
fn base64(text: &str) -> Option<Vec<u8>> {
    use ::base64::Engine;
    let text = text.split('=').next()?;
    ::base64::engine::general_purpose::STANDARD_NO_PAD.decode(text).ok()
}

fn from_json(text: &[u8]) -> Result<Val, String> {
    let mut p = parse::Parser::new(text);
    let shown = || String::from_utf8_lossy(text).into_owned();
    match p.next_value() {
        None => Ok(Val::Null),
        Some(Err(e)) => Err(format!("{e} (while parsing '{}')", shown())),
        Some(Ok(v)) => match p.next_value() {
            None => Ok(v),
            Some(_) => Err(format!("Unexpected extra JSON values (while parsing '{}')", shown())),
        },
    }
}

/// The line and place of one input, for messages.
#[derive(Default)]
struct Position {
    file: RefCell<Option<String>>,
    line: Cell<u32>,
    /// Lines of standard input already processed.
    before: Cell<u32>,
    failed: RefCell<Option<String>>,
}

impl Position {
    fn text(&self) -> String {
        match &*self.file.borrow() {
            None => "<unknown>".to_owned(),
            Some(f) => format!("{f}:{}", self.before.get() + self.line.get()),
        }
    }
}

/// Iterates over the inputs of all files, parsed according to the options.
fn inputs<'a>(
    files: &'a [(String, bytes::Bytes)],
    mode: &'a Mode,
    at: &'a Position,
) -> Box<dyn Iterator<Item = Result<Val, String>> + 'a> {
    let name = |n: &str| if n == "-" { "<stdin>".to_owned() } else { n.to_owned() };
    let each: Box<dyn Iterator<Item = Result<Val, String>> + 'a> = if mode.raw && mode.slurp {
        let all: Vec<u8> = files.iter().flat_map(|f| f.1.iter().copied()).collect();
        return Box::new(core::iter::once(Ok(Val::from(String::from_utf8_lossy(&all).into_owned()))));
    } else if mode.raw {
        Box::new(files.iter().flat_map(move |(n, d)| {
            let body = d.strip_suffix(b"\n").unwrap_or(d);
            let lines = body.split(|b| *b == b'\n').take(if d.is_empty() { 0 } else { usize::MAX });
            lines.enumerate().map(move |(i, l)| {
                *at.file.borrow_mut() = Some(name(n));
                at.line.set(i as u32 + 1);
                Ok(Val::from(String::from_utf8_lossy(l).into_owned()))
            })
        }))
    } else {
        Box::new(files.iter().flat_map(move |(n, d)| {
            let mut p = parse::Parser::new(d);
            core::iter::from_fn(move || {
                let v = p.next_value();
                *at.file.borrow_mut() = Some(name(n));
                at.line.set(p.lines_read());
                if let Some(Err(e)) = &v {
                    *at.failed.borrow_mut() = Some(e.clone());
                }
                v
            })
        }))
    };
    if !mode.slurp {
        return each;
    }
    let mut each = Some(each);
    Box::new(core::iter::from_fn(move || {
        Some(each.take()?.collect::<Result<Vec<Val>, String>>().map(|v| v.into_iter().collect()))
    }))
}

pub(crate) async fn jq(mut cmd: Cmd) -> CommandResult {
    let args = match Args::read(&cmd).await {
        Ok(a) => a,
        Err((status, text)) => {
            cmd.err(text).await?;
            return Ok(status);
        }
    };
    if args.mode.unbuffered {
        cmd.io.stdout = cmd.io.stdout.unbuffered();
    }
    if let Some((at, _)) = args
        .program
        .char_indices()
        .scan(0u32, |d, (i, c)| {
            *d = match c {
                '(' | '[' | '{' => *d + 1,
                ')' | ']' | '}' => d.saturating_sub(1),
                _ => *d,
            };
            Some((i, *d))
        })
        .find(|(_, d)| *d > PROGRAM_DEPTH)
    {
        return fail(&cmd, 3, &format!("jq: error: not modelled here: a program nested deeper than {PROGRAM_DEPTH}, at character {at}\n")).await;
    }
    let mode = &args.mode;
    if args.files.is_empty() && !mode.slurp && !mode.null_input && !args.program.contains("input") {
        let (data, ended) = stream::arrived(&cmd, mode.raw).await;
        return program(&cmd, &args, vec![("-".to_owned(), data)], !ended).await;
    }
    if args.files.is_empty() && mode.null_input && !args.program.contains("input") {
        return program(&cmd, &args, Vec::new(), false).await;
    }
    let mut files = Vec::new();
    let mut status = 0;
    let names: Vec<String> = if args.files.is_empty() { vec!["-".to_owned()] } else { args.files.clone() };
    for f in &names {
        match cmd.read_file(f).await {
            Ok(d) => files.push((f.clone(), d)),
            Err(e) => {
                let why = e.split_once(": ").map_or(e.as_str(), |p| p.1);
                cmd.err(format!("jq: error: Could not open file {f}: {why}\n")).await?;
                status = 2;
            }
        }
    }
    let ran = program(&cmd, &args, files, false).await?;
    Ok(if ran == 0 { status } else { ran })
}

async fn fail(cmd: &Cmd, status: i32, text: &str) -> CommandResult {
    cmd.err(text.to_owned()).await?;
    Ok(status)
}

fn object(entries: impl IntoIterator<Item = (String, Val)>) -> Val {
    Val::object(entries.into_iter().map(|(k, v)| (k.into(), v)))
}

/// Compiles a program with these global variables. The error is jq's message.
fn compile(code: &str, variables: &[String]) -> Result<jaq_core::Filter<Kind>, String> {
    let prelude = jaq_core::load::parse(include_str!("prelude.jq"), |p| p.defs()).expect("our definitions");
    // A definition hides a native function, and jaq's `delpaths` creates the missing parents of a path.
    let defs = jaq_core::defs().chain(jaq_std::defs()).filter(|def| def.name != "delpaths").chain(prelude);
    let arena = Arena::default();
    let modules = Loader::new(defs)
        .load(&arena, File { code, path: () })
        .map_err(|errors| errors.iter().map(|(_, e)| errors::load(code, e)).collect::<String>())?;
    Compiler::default()
        .with_funs(functions())
        .with_global_vars(variables.iter().map(String::as_str))
        .compile(modules)
        .map_err(|errors| errors::undefined(code, &errors.iter().flat_map(|e| &e.1).collect::<Vec<_>>()))
}

/// Runs the program on everything in `files`, and, with `more`, on what comes from the standard input afterwards.
async fn program(
    cmd: &Cmd,
    args: &Args,
    mut files: Vec<(String, bytes::Bytes)>,
    mut more: bool,
) -> Result<i32, Exit> {
    // Variables from `--arg` and related options are global.
    let mut names: Vec<String> = args.named.iter().map(|n| format!("${}", n.0)).collect();
    let mut values: Vec<Val> = args.named.iter().map(|n| n.1.clone()).collect();
    let environment = object(cmd.env.iter().map(|(k, v)| (k.clone(), Val::from(v.clone()))));
    let arguments = object([
        ("positional".to_owned(), args.positional.iter().cloned().collect()),
        ("named".to_owned(), object(args.named.iter().cloned())),
    ]);
    let seconds = cmd.sim().unix_nanos() as f64 / 1e9;
    for (n, v) in [("$ENV", environment), ("$ARGS", arguments), ("$__now", Val::from(seconds))] {
        if !names.iter().any(|x| x == n) {
            names.push(n.to_owned());
            values.push(v);
        }
    }
    let code = if args.program.trim().is_empty() { "." } else { &args.program };
    // Errors quote the program, so they come from its original text.
    let compiled = compile(code, &names).and_then(|filter| {
        rewrite::guard_definitions(code).map_or(Ok(filter), |guarded| compile(&guarded, &names))
    });
    let filter = match compiled {
        Ok(filter) => filter,
        Err(text) => return fail(cmd, 3, &text).await,
    };
    let limits = recursion::Limits::default();
    let at = Position::default();
    let diagnostics = RefCell::new(String::new());
    let mut status = 0;
    let mut last: Option<Val> = None;
    let mut null = args.mode.null_input.then_some(Ok(Val::Null));
    loop {
        let now = core::mem::take(&mut files);
        let source = RcIter::new(inputs(&now, &args.mode, &at));
        let data = Data { lut: &filter.lut, inputs: &source, diagnostics: &diagnostics, limits: &limits };
        loop {
            let input = if args.mode.null_input { null.take() } else { (&source).next() };
            let input = match input {
                None => break,
                Some(Ok(v)) => v,
                Some(Err(e)) => {
                    cmd.err(format!("parse error: {e}\n")).await?;
                    return Ok(4);
                }
            };
            let ctx = Ctx::<Kind>::new(data.clone(), Vars::new(values.iter().cloned()));
            let mut outputs = filter.id.run((ctx, input));
            let mut turns = 0u32;
            loop {
                let output = outputs.next();
                let text = core::mem::take(&mut *diagnostics.borrow_mut());
                if !text.is_empty() {
                    cmd.err(text).await?;
                }
                if let Err(limit) = limits.check() {
                    return fail(cmd, 5, &format!("jq: error: not modelled here: {limit}\n")).await;
                }
                match output {
                    None => break,
                    Some(Ok(v)) => {
                        print(cmd, args, &v).await?;
                        last = Some(v);
                    }
                    Some(Err(e)) => match halted(e) {
                        Ok(code) => return Ok(code),
                        Err(text) if text.is_empty() => break,
                        Err(text) => {
                            let parse = at.failed.borrow_mut().take().filter(|p| text.contains(p.as_str()));
                            if let Some(p) = parse {
                                cmd.err(format!("parse error: {p}\n")).await?;
                                return Ok(4);
                            }
                            cmd.err(format!("jq: error (at {}){text}\n", at.text())).await?;
                            status = 5;
                            break;
                        }
                    },
                }
                turns += 1;
                if turns.is_multiple_of(64) {
                    cmd.sim().sleep(shell::TURN).await;
                }
            }
        }
        if !more {
            break;
        }
        let lines = now.iter().flat_map(|f| f.1.iter()).filter(|b| **b == b'\n').count();
        at.before.set(at.before.get() + lines as u32);
        let (data, ended) = stream::arrived(cmd, args.mode.raw).await;
        (files, more) = (vec![("-".to_owned(), data)], !ended);
    }
    if status == 0 && args.mode.exit_status {
        status = match last {
            None => 4,
            Some(Val::Null | Val::Bool(false)) => 1,
            Some(_) => 0,
        };
    }
    Ok(status)
}

/// Returns the status of a `halt`, or the message after `jq: error (at …)`.
fn halted(e: Exn<'_, Val>) -> Result<i32, String> {
    match e.get_halt() {
        Ok(code) => Ok(code & 0xff),
        Err(e) => Err(match e.get_err() {
            Err(_) => ": break".to_owned(),
            Ok(e) => match e.into_val() {
                Val::Str(s) => format!(": {}", errors::translate(&s)),
                Val::Null => String::new(), // jq takes an error of null for none
                v => format!(" (not a string): {}", Style::compact().text(&v)),
            },
        }),
    }
}

async fn print(cmd: &Cmd, args: &Args, v: &Val) -> Result<(), Exit> {
    let mut text = match v {
        Val::Str(s) if args.mode.raw_output => s.as_bytes().to_vec(),
        v => args.style.text(v).into_bytes(),
    };
    if !args.mode.join {
        text.push(b'\n');
    }
    cmd.out(text).await
}
