//! `split`: the pieces of a file, in files of their own.

use crate::getopt::{Opt, opts};
use crate::head::count;
use crate::{complain, open_or_complain};
use shell::{Cmd, CommandResult, Exit};

const OPTIONS: &[Opt] = &[
    Opt::value('l', "lines"),
    Opt::value('b', "bytes"),
    Opt::value('C', "line-bytes"),
    Opt::value('n', "number"),
    Opt::value('a', "suffix-length"),
    Opt::flag('d', ""),
    Opt::flag('x', ""),
    Opt::optional('\0', "numeric-suffixes"),
    Opt::optional('\0', "hex-suffixes"),
    Opt::value('\0', "additional-suffix"),
    Opt::flag('\0', "verbose"),
];

/// The names of the pieces.
struct Names {
    prefix: String,
    digits: &'static [u8],
    length: u32,
    /// Whether longer names follow when the short ones are used up.
    grows: bool,
    next: u64,
    end: String,
}

impl Names {
    /// The next name; `None` when there is none left.
    fn take(&mut self) -> Option<String> {
        let base = self.digits.len() as u64;
        let most = |length| base.checked_pow(length).unwrap_or(u64::MAX);
        // Names that begin with the last digit are kept for the longer ones.
        if self.grows && self.next == most(self.length) / base * (base - 1) {
            self.prefix.push(char::from(self.digits[self.digits.len() - 1]));
            self.length += 1;
            self.next = 0;
        }
        if self.next >= most(self.length) {
            return None;
        }
        let mut rest = self.next;
        let mut suffix = Vec::new();
        for _ in 0..self.length {
            suffix.push(char::from(self.digits[(rest % base) as usize]));
            rest /= base;
        }
        self.next += 1;
        Some(format!("{}{}{}", self.prefix, suffix.iter().rev().collect::<String>(), self.end))
    }
}

/// Writes a piece; `false` if it could not be.
async fn write(cmd: &Cmd, names: &mut Names, verbose: bool, piece: &[u8]) -> Result<bool, Exit> {
    let Some(name) = names.take() else {
        complain(cmd, "output file suffixes exhausted").await?;
        return Ok(false);
    };
    if verbose {
        cmd.out(format!("creating file '{name}'\n")).await?;
    }
    if let Err(error) = cmd.fs().write(&cmd.path(&name), piece) {
        complain(cmd, &format!("{name}: {error}")).await?;
        return Ok(false);
    }
    Ok(true)
}

pub(crate) async fn split(mut cmd: Cmd) -> CommandResult {
    for a in &mut cmd.args {
        // `-5` is `-l 5`.
        if let Some(d) =
            a.strip_prefix('-').filter(|d| !d.is_empty() && d.bytes().all(|b| b.is_ascii_digit()))
        {
            *a = format!("-l{d}");
        }
    }
    let o = opts!(cmd, OPTIONS, 1);
    if let Some(option) = [('C', "--line-bytes"), ('n', "--number")].iter().find(|x| o.has(x.0)) {
        return cmd.fail(1, &format!("not modelled here: {}", option.1)).await;
    }
    let hint = "\nTry 'split --help' for more information.";
    if o.has('l') && o.has('b') {
        return cmd.fail(1, &format!("cannot split in more than one way{hint}")).await;
    }
    if let Some(extra) = o.operands.get(2) {
        return cmd.fail(1, &format!("extra operand ‘{extra}’{hint}")).await;
    }
    let (what, text) = match o.get('b') {
        Some(size) => ("bytes", size),
        None => ("lines", o.get('l').unwrap_or("1000")),
    };
    let most = match count(text) {
        Some(0) => {
            let why = "Numerical result out of range";
            return cmd.fail(1, &format!("invalid number of {what}: ‘{text}’: {why}")).await;
        }
        Some(n) => n,
        None => return cmd.fail(1, &format!("invalid number of {what}: ‘{text}’")).await,
    };
    let length = match o.get('a').map(|a| (a, a.parse::<u8>())) {
        None | Some((_, Ok(0))) => None,
        Some((_, Ok(n))) => Some(u32::from(n)),
        Some((a, Err(_))) => return cmd.fail(1, &format!("invalid suffix length: ‘{a}’")).await,
    };
    let end = o.long("additional-suffix").unwrap_or_default();
    if end.contains('/') {
        return cmd.fail(1, &format!("invalid suffix ‘{end}’, contains directory separator{hint}")).await;
    }
    let digits: &[u8] = if o.has('x') || o.has_long("hex-suffixes") {
        b"0123456789abcdef"
    } else if o.has('d') || o.has_long("numeric-suffixes") {
        b"0123456789"
    } else {
        b"abcdefghijklmnopqrstuvwxyz"
    };
    let from = o.long("numeric-suffixes").or(o.long("hex-suffixes")).filter(|f| !f.is_empty());
    let first = match from.map(|f| u64::from_str_radix(f, digits.len() as u32)) {
        None => 0,
        Some(Ok(n)) => n,
        Some(Err(_)) => {
            let text = from.unwrap_or_default();
            return cmd.fail(1, &format!("‘{text}’: invalid start value for numerical suffix{hint}")).await;
        }
    };
    let mut names = Names {
        prefix: o.operands.get(1).map_or("x", String::as_str).to_owned(),
        digits,
        length: length.unwrap_or(2),
        grows: length.is_none() && from.is_none(),
        next: first,
        end: end.to_owned(),
    };
    let verbose = o.has_long("verbose");
    let file = o.operands.first().map_or("-", String::as_str);
    let Some(input) = open_or_complain(&cmd, file, "cannot open '{}' for reading: ").await? else {
        return Ok(1);
    };
    let (mut piece, mut lines) = (Vec::<u8>::new(), 0);
    loop {
        let more =
            if what == "lines" { input.record(b'\n').await } else { input.read().await.map(Vec::from) };
        let Some(more) = more else { break };
        piece.extend_from_slice(&more);
        lines += 1;
        loop {
            let full = match what {
                "lines" if lines == most => piece.len(),
                "bytes" if piece.len() as u64 >= most => most as usize,
                _ => break,
            };
            let rest = piece.split_off(full);
            if !write(&cmd, &mut names, verbose, &piece).await? {
                return Ok(1);
            }
            (piece, lines) = (rest, 0);
        }
    }
    let written = piece.is_empty() || write(&cmd, &mut names, verbose, &piece).await?;
    Ok(i32::from(!written))
}
