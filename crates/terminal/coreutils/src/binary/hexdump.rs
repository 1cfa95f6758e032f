//! `hexdump` and `hd`.

use super::{Blocks, char_name, number, printable};
use crate::getopt::{Opt, opts};
use crate::{open, report_error};
use shell::{Cmd, CommandResult};

const HEXDUMP: &[Opt] = &[
    Opt::flag('C', "canonical"),
    Opt::flag('v', "no-squeezing"),
    Opt::flag('b', "one-byte-octal"),
    Opt::flag('c', "one-byte-char"),
    Opt::flag('d', "two-bytes-decimal"),
    Opt::flag('o', "two-bytes-octal"),
    Opt::flag('x', "two-bytes-hex"),
    Opt::value('n', "length"),
    Opt::value('s', "skip"),
    Opt::value('e', "format"),
    Opt::value('f', "format-file"),
];

#[derive(Clone, Copy, PartialEq)]
enum Format {
    Canonical,
    Octal1,
    Char,
    Decimal,
    Octal2,
    Hex,
    Default,
}

fn hexdump_line(format: Format, offset: u64, block: &[u8]) -> String {
    let mut line =
        if format == Format::Canonical { format!("{offset:08x}") } else { format!("{offset:07x}") };
    let pairs = || block.chunks(2).map(|p| u16::from(p[0]) | p.get(1).map_or(0, |b| u16::from(*b) << 8));
    match format {
        Format::Canonical => {
            for i in 0..16 {
                if i % 8 == 0 {
                    line.push(' ');
                }
                match block.get(i) {
                    Some(b) => line.push_str(&format!(" {b:02x}")),
                    None => line.push_str("   "),
                }
            }
            line.push_str("  |");
            line.extend(block.iter().map(|b| printable(*b)));
            line.push('|');
            return line + "\n";
        }
        Format::Octal1 => block.iter().for_each(|b| line.push_str(&format!(" {b:03o}"))),
        Format::Char => block.iter().for_each(|b| line.push_str(&format!(" {:>3}", char_name(*b)))),
        Format::Decimal => pairs().for_each(|p| line.push_str(&format!("   {p:05}"))),
        Format::Octal2 => pairs().for_each(|p| line.push_str(&format!("  {p:06o}"))),
        Format::Hex => pairs().for_each(|p| line.push_str(&format!("    {p:04x}"))),
        Format::Default => pairs().for_each(|p| line.push_str(&format!(" {p:04x}"))),
    }
    let width = match format {
        Format::Octal1 | Format::Char => 4 * 16,
        Format::Decimal | Format::Octal2 | Format::Hex => 8 * 8,
        _ => 5 * 8,
    };
    format!("{line:<w$}\n", w = 7 + width)
}

pub(crate) async fn hexdump(cmd: Cmd) -> CommandResult {
    let o = opts!(cmd, HEXDUMP, 1);
    if o.has('e') || o.has('f') {
        return cmd.fail(1, "not modelled here: -e and -f formats").await;
    }
    let last = o.given.iter().rev().find(|g| "Cbcdox".contains(g.0)).map(|g| g.0);
    let format = match last {
        Some('C') => Format::Canonical,
        Some('b') => Format::Octal1,
        Some('c') => Format::Char,
        Some('d') => Format::Decimal,
        Some('o') => Format::Octal2,
        Some('x') => Format::Hex,
        _ if cmd.name == "hd" => Format::Canonical,
        _ => Format::Default,
    };
    let mut numbers = [u64::MAX, 0];
    for (slot, (letter, what)) in numbers.iter_mut().zip([('n', "length"), ('s', "offset")]) {
        if let Some(text) = o.get(letter) {
            match number(text) {
                Some(n) => *slot = n,
                None => return cmd.fail(1, &format!("failed to parse {what}: '{text}'")).await,
            }
        }
    }
    let mut inputs = Vec::new();
    let mut status = 0;
    for file in o.files() {
        match open(&cmd, &file) {
            Ok(input) => inputs.push(input),
            Err(error) => {
                report_error(&cmd, &format!("{file}: {error}")).await?;
                status = 1;
            }
        }
    }
    if inputs.is_empty() {
        report_error(&cmd, "all input file arguments failed").await?;
        return Ok(1);
    }
    let mut blocks = Blocks { inputs, at: 0, skip: numbers[1], left: numbers[0] };
    let mut offset = numbers[1];
    let (mut before, mut starred): (Option<Vec<u8>>, bool) = (None, false);
    while let Some(block) = blocks.next(16).await {
        if !o.has('v') && before.as_ref() == Some(&block) && block.len() == 16 {
            if !starred {
                cmd.out("*\n").await?;
                starred = true;
            }
        } else {
            starred = false;
            cmd.out(hexdump_line(format, offset, &block)).await?;
        }
        offset += block.len() as u64;
        before = Some(block);
    }
    if before.is_some() {
        let end =
            if format == Format::Canonical { format!("{offset:08x}\n") } else { format!("{offset:07x}\n") };
        cmd.out(end).await?;
    }
    Ok(status)
}
