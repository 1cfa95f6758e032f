//! `diff`, with the output formats of GNU diff.

mod side_by_side;

use crate::getopt::{Opt, Opts};
use indexmap::IndexMap;
use shell::{Cmd, CommandResult, Exit, Fs};
use similar::DiffTag;
use similar::algorithms::{Capture, Compact, Replace, hunt};

const OPTIONS: &[Opt] = &[
    Opt::flag('u', ""),
    Opt::value('U', "unified"),
    Opt::flag('q', "brief"),
    Opt::flag('r', "recursive"),
    Opt::flag('N', "new-file"),
    Opt::flag('s', "report-identical-files"),
    Opt::flag('i', "ignore-case"),
    Opt::flag('w', "ignore-all-space"),
    Opt::flag('b', "ignore-space-change"),
    Opt::flag('B', "ignore-blank-lines"),
    Opt::flag('a', "text"),
    Opt::value('L', "label"),
    Opt::optional('\0', "color"),
    Opt::flag('\0', "normal"),
    Opt::flag('c', "context"),
    Opt::flag('y', "side-by-side"),
    Opt::value('W', "width"),
    Opt::flag('\0', "suppress-common-lines"),
];

/// The lines of one input, with terminators. Equal lines share an ID.
struct Side {
    lines: Vec<Vec<u8>>,
    ids: Vec<u32>,
}

/// A run of changes: lines `a0..a1` become lines `b0..b1`.
#[derive(Clone, Copy)]
struct Change {
    a0: usize,
    a1: usize,
    b0: usize,
    b1: usize,
}

fn changes(a: &Side, b: &Side) -> Vec<Change> {
    let (a, b) = (&a.ids, &b.ids);
    // Hunt breaks ties like GNU diff in the recorded cases. `capture_diff` would link every algorithm.
    let mut hook = Compact::new(Replace::new(Capture::new()), a, b);
    let Ok(()) = hunt::diff_deadline_raw(&mut hook, a, 0..a.len(), b, 0..b.len(), None);
    let (mut a1, mut b1, mut changes) = (0, 0, Vec::new());
    for op in hook.into_inner().into_inner().ops() {
        let (a0, b0) = (a1, b1);
        (a1, b1) = (a0 + op.old_range().len(), b0 + op.new_range().len());
        if op.tag() != DiffTag::Equal {
            changes.push(Change { a0, a1, b0, b1 });
        }
    }
    changes
}

fn side(data: &[u8], o: &Opts, ids: &mut IndexMap<Vec<u8>, u32>) -> Side {
    let lines: Vec<Vec<u8>> = data.split_inclusive(|b| *b == b'\n').map(<[u8]>::to_vec).collect();
    let key = |l: &[u8]| -> Vec<u8> {
        let mut k = l.to_vec();
        if o.has('w') {
            k.retain(|b| !b.is_ascii_whitespace());
        } else if o.has('b') {
            let words: Vec<&[u8]> = l.split(u8::is_ascii_whitespace).filter(|w| !w.is_empty()).collect();
            let lead: &[u8] = if l.first().is_some_and(|b| matches!(b, b' ' | b'\t')) { b" " } else { b"" };
            k = [lead, &words.join(&b' ')].concat();
        }
        if o.has('i') {
            k.make_ascii_lowercase();
        }
        k
    };
    let ids = lines
        .iter()
        .map(|l| {
            let n = ids.len() as u32;
            *ids.entry(key(l)).or_insert(n)
        })
        .collect::<Vec<u32>>();
    Side { lines, ids }
}

fn push_line(out: &mut Vec<u8>, prefix: &str, line: &[u8]) {
    out.extend_from_slice(prefix.as_bytes());
    out.extend_from_slice(line);
    if !line.ends_with(b"\n") {
        out.extend_from_slice(b"\n\\ No newline at end of file\n");
    }
}

fn normal(a: &Side, b: &Side, all: &[Change]) -> Vec<u8> {
    let range = |from: usize, to: usize| match to - from {
        0 => from.to_string(),
        1 => (from + 1).to_string(),
        _ => format!("{},{to}", from + 1),
    };
    let mut out = Vec::new();
    for c in all {
        let letter = match (c.a1 > c.a0, c.b1 > c.b0) {
            (true, true) => 'c',
            (true, false) => 'd',
            _ => 'a',
        };
        out.extend(format!("{}{letter}{}\n", range(c.a0, c.a1), range(c.b0, c.b1)).into_bytes());
        a.lines[c.a0..c.a1].iter().for_each(|l| push_line(&mut out, "< ", l));
        if letter == 'c' {
            out.extend_from_slice(b"---\n");
        }
        b.lines[c.b0..c.b1].iter().for_each(|l| push_line(&mut out, "> ", l));
    }
    out
}

fn unified(a: &Side, b: &Side, all: &[Change], context: usize) -> Vec<u8> {
    let range = |from: usize, to: usize| match to - from {
        0 => format!("{from},0"),
        1 => (from + 1).to_string(),
        n => format!("{},{n}", from + 1),
    };
    let mut out = Vec::new();
    let mut i = 0;
    while i < all.len() {
        let mut last = i;
        while last + 1 < all.len() && all[last + 1].a0 - all[last].a1 <= 2 * context {
            last += 1;
        }
        let (first, end) = (all[i], all[last]);
        let lead = context.min(first.a0).min(first.b0);
        let (a0, b0) = (first.a0 - lead, first.b0 - lead);
        let tail = context.min(a.lines.len() - end.a1).min(b.lines.len() - end.b1);
        out.extend(
            format!("@@ -{} +{} @@\n", range(a0, end.a1 + tail), range(b0, end.b1 + tail)).into_bytes(),
        );
        let mut at = a0;
        for c in &all[i..=last] {
            a.lines[at..c.a0].iter().for_each(|l| push_line(&mut out, " ", l));
            a.lines[c.a0..c.a1].iter().for_each(|l| push_line(&mut out, "-", l));
            b.lines[c.b0..c.b1].iter().for_each(|l| push_line(&mut out, "+", l));
            at = c.a1;
        }
        a.lines[at..end.a1 + tail].iter().for_each(|l| push_line(&mut out, " ", l));
        i = last + 1;
    }
    out
}

struct Run<'a> {
    cmd: &'a Cmd,
    o: Opts,
    unified: Option<usize>,
    labels: Vec<String>,
    status: i32,
}

async fn usage(cmd: &Cmd, text: &str) -> CommandResult {
    cmd.err(format!("diff: {text}\ndiff: Try 'diff --help' for more information.\n")).await?;
    Ok(2)
}

pub(crate) async fn diff(cmd: Cmd) -> CommandResult {
    // `-u0` has an attached context length.
    let count = |a: &str| -> Option<String> {
        let n = a.strip_prefix("-u")?;
        (!n.is_empty() && n.bytes().all(|b| b.is_ascii_digit())).then(|| format!("-U{n}"))
    };
    let args: Vec<String> = cmd.args.iter().map(|a| count(a).unwrap_or_else(|| a.clone())).collect();
    let o = match Opts::parse(&args, OPTIONS) {
        Ok(o) => o,
        Err(e) => return usage(&cmd, &e.0).await,
    };
    for (flag, name) in [('c', "diff -c"), ('B', "diff -B")] {
        if o.has(flag) {
            return cmd.fail(2, &format!("not modelled here: {name}")).await;
        }
    }
    let unified = match o.get('U') {
        Some(n) => match if n.is_empty() { Ok(3) } else { n.parse() } {
            Ok(n) => Some(n),
            Err(_) => {
                return cmd
                    .fail(
                        2,
                        &format!(
                            "invalid context length '{n}'\ndiff: Try 'diff --help' for more information."
                        ),
                    )
                    .await;
            }
        },
        None => o.has('u').then_some(3),
    };
    let labels = o.given.iter().filter(|g| g.0 == 'L').map(|g| g.2.clone()).collect();
    let (a, b) = match o.operands.as_slice() {
        [a, b] => (a.clone(), b.clone()),
        [] => return usage(&cmd, "missing operand after 'diff'").await,
        [one] => return usage(&cmd, &format!("missing operand after '{one}'")).await,
        [_, _, extra, ..] => return usage(&cmd, &format!("extra operand '{extra}'")).await,
    };
    let mut run = Run { cmd: &cmd, o, unified, labels, status: 0 };
    run.pair(&a, &b).await?;
    Ok(run.status)
}

impl Run<'_> {
    async fn pair(&mut self, a: &str, b: &str) -> Result<(), Exit> {
        let fs = self.cmd.fs().clone();
        let dir = |p: &str| p != "-" && fs.is_dir(&self.cmd.path(p));
        let inside =
            |d: &str, f: &str| format!("{}/{}", d.trim_end_matches('/'), f.rsplit('/').next().unwrap_or(f));
        match (dir(a), dir(b)) {
            (true, true) => self.folders(a, b).await,
            (true, false) => self.files(&inside(a, b), b, None).await,
            (false, true) => self.files(a, &inside(b, a), None).await,
            _ => self.files(a, b, None).await,
        }
    }

    async fn folders(&mut self, a: &str, b: &str) -> Result<(), Exit> {
        let mut work = vec![(a.to_owned(), b.to_owned())];
        while let Some((a, b)) = work.pop() {
            let fs = self.cmd.fs().clone();
            let list = |d: &str| fs.list(&self.cmd.path(d)).unwrap_or_default();
            let (left, right) = (list(&a), list(&b));
            let mut names: Vec<String> = left.iter().chain(&right).cloned().collect();
            names.sort();
            names.dedup();
            let mut below = Vec::new();
            for n in names {
                let (pa, pb) =
                    (format!("{}/{n}", a.trim_end_matches('/')), format!("{}/{n}", b.trim_end_matches('/')));
                let (in_a, in_b) = (left.contains(&n), right.contains(&n));
                if in_a != in_b && !self.o.has('N') {
                    let d = if in_a { &a } else { &b };
                    self.cmd.out(format!("Only in {d}: {n}\n")).await?;
                    self.status = self.status.max(1);
                    continue;
                }
                let is_dir = |p: &str| fs.is_dir(&self.cmd.path(p));
                match (is_dir(&pa), is_dir(&pb)) {
                    (true, true) if self.o.has('r') => below.push((pa, pb)),
                    (true, true) => {
                        self.cmd.out(format!("Common subdirectories: {pa} and {pb}\n")).await?;
                    }
                    (true, false) if in_b => {
                        self.cmd
                            .out(format!("File {pa} is a directory while file {pb} is a regular file\n"))
                            .await?;
                        self.status = self.status.max(1);
                    }
                    (false, true) if in_a => {
                        self.cmd
                            .out(format!("File {pa} is a regular file while file {pb} is a directory\n"))
                            .await?;
                        self.status = self.status.max(1);
                    }
                    (false, false) => self.files(&pa, &pb, Some(&self.header(&pa, &pb))).await?,
                    _ => below.push((pa, pb)),
                }
            }
            work.extend(below.into_iter().rev());
        }
        Ok(())
    }

    /// Formats the per-file header of a directory comparison.
    fn header(&self, a: &str, b: &str) -> String {
        let quote = |s: &String| {
            if s.chars().all(|c| c.is_ascii_alphanumeric() || "-_./=:,+".contains(c)) {
                s.clone()
            } else {
                format!("'{s}'")
            }
        };
        let last = self.cmd.args.len().saturating_sub(2);
        let options: Vec<String> = self.cmd.args[..last].iter().map(quote).collect();
        let options: String = options.iter().map(|o| format!("{o} ")).collect();
        format!("diff {options}{a} {b}\n")
    }

    async fn read(&mut self, f: &str, other: &str) -> Result<Option<Vec<u8>>, Exit> {
        match self.cmd.read_file(f).await {
            Ok(d) => Ok(Some(d.to_vec())),
            Err(_) if self.o.has('N') && self.cmd.fs().stat(&self.cmd.path(other)).is_ok() => {
                Ok(Some(Vec::new()))
            }
            Err(e) => {
                self.cmd.err(format!("diff: {e}\n")).await?;
                self.status = 2;
                Ok(None)
            }
        }
    }

    async fn files(&mut self, a: &str, b: &str, header: Option<&str>) -> Result<(), Exit> {
        let (Some(left), Some(right)) = (self.read(a, b).await?, self.read(b, a).await?) else {
            return Ok(());
        };
        let side_by_side = self.o.has('y') && !self.o.has('q');
        if left == right && (!side_by_side || left.contains(&0)) {
            if self.o.has('s') {
                self.cmd.out(format!("Files {a} and {b} are identical\n")).await?;
            }
            return Ok(());
        }
        let binary = (left.contains(&0) || right.contains(&0)) && !self.o.has('a');
        let mut ids = IndexMap::new();
        let (sa, sb) = (side(&left, &self.o, &mut ids), side(&right, &self.o, &mut ids));
        let all = if binary { Vec::new() } else { changes(&sa, &sb) };
        if all.is_empty() && !binary && !side_by_side {
            return Ok(());
        }
        self.status = self.status.max(i32::from(left != right));
        if self.o.has('q') {
            return self.cmd.out(format!("Files {a} and {b} differ\n")).await;
        }
        let mut out = header.unwrap_or("").as_bytes().to_vec();
        if binary {
            return self.cmd.out(format!("Binary files {a} and {b} differ\n")).await;
        }
        match self.unified {
            _ if side_by_side => {
                let width = self.o.get('W').and_then(|w| w.parse().ok()).unwrap_or(130);
                let common = !self.o.has_long("suppress-common-lines");
                out.extend(side_by_side::side_by_side(&sa, &sb, &all, width, common));
            }
            None => out.extend(normal(&sa, &sb, &all)),
            Some(context) => {
                for (i, (sign, f)) in [("---", a), ("+++", b)].into_iter().enumerate() {
                    let line = match self.labels.get(i) {
                        Some(l) => format!("{sign} {l}\n"),
                        None => format!("{sign} {f}\t{}\n", self.time(f)),
                    };
                    out.extend(line.into_bytes());
                }
                out.extend(unified(&sa, &sb, &all, context));
            }
        }
        self.cmd.out(out).await
    }

    fn time(&self, f: &str) -> String {
        let path: String = if f == "-" { "/".to_owned() } else { Fs::resolve(&self.cmd.cwd, f) };
        let nanos = match self.cmd.fs().stat(&path) {
            Ok(s) if f != "-" => s.mtime,
            Ok(_) => self.cmd.sim().unix_nanos(),
            Err(_) => 0,
        };
        shell::strftime::format("%Y-%m-%d %H:%M:%S.%N +0000", nanos)
    }
}
