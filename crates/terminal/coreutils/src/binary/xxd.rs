//! `xxd`.

use super::{Blocks, number, printable};
use crate::getopt::{Opt, opts};
use crate::open;
use shell::{Cmd, CommandResult, Input, Output};

const XXD: &[Opt] = &[
    Opt::flag('p', "postscript"),
    Opt::flag('r', "revert"),
    Opt::flag('b', "bits"),
    Opt::flag('u', "uppercase"),
    Opt::flag('i', "include"),
    Opt::flag('e', "little-endian"),
    Opt::value('l', "len"),
    Opt::value('s', "seek"),
    Opt::value('c', "cols"),
    Opt::value('g', "groupsize"),
];

pub(crate) async fn xxd(mut cmd: Cmd) -> CommandResult {
    // xxd's options are words: `-ps`, `-plain`, `-len`
    for a in &mut cmd.args {
        *a = match a.as_str() {
            "-ps" | "-plain" | "-postscript" => "-p".into(),
            "-len" => "-l".into(),
            "-seek" => "-s".into(),
            "-cols" => "-c".into(),
            _ => core::mem::take(a),
        };
    }
    let o = opts!(cmd, XXD, 1);
    if o.has('i') || o.has('e') {
        return cmd.fail(1, "not modelled here: -i and -e").await;
    }
    let file = o.operands.first().map_or("-", String::as_str);
    let input = match open(&cmd, file) {
        Ok(input) => input,
        Err(error) => {
            return cmd.fail(2, &format!("{file}: {error}")).await;
        }
    };
    let output = match o.operands.get(1) {
        None => cmd.io.stdout.clone(),
        Some(path) => {
            let path = cmd.path(path);
            if let Err(error) = cmd.fs().write(&path, b"") {
                return cmd.fail(3, &format!("{path}: {error}")).await;
            }
            Output::file(cmd.fs(), &path)
        }
    };
    let plain = o.has('p');
    let bits = o.has('b');
    let value = |letter: char| o.get(letter).and_then(number);
    let cols = usize::try_from(value('c').unwrap_or(if plain {
        30
    } else if bits {
        6
    } else {
        16
    }))
    .unwrap_or(16);
    let cols = if cols == 0 { if plain { usize::MAX / 4 } else { 16 } } else { cols.min(256) };
    if o.has('r') {
        return revert(&output, &input, plain).await;
    }
    let group = usize::try_from(value('g').unwrap_or(if bits { 1 } else { 2 })).unwrap_or(2);
    let group = if group == 0 { cols } else { group };
    let upper = o.has('u');
    let hex = |b: u8| match (bits, upper) {
        (true, _) => format!("{b:08b}"),
        (false, true) => format!("{b:02X}"),
        (false, false) => format!("{b:02x}"),
    };
    let mut skip = value('s').unwrap_or(0);
    if let Some(text) = o.get('s').and_then(|s| s.strip_prefix('-')) {
        // from the end
        let all = input.read_all().await;
        skip = (all.len() as u64).saturating_sub(number(text).unwrap_or(0));
        input.unread(all.into());
    }
    let mut blocks = Blocks { inputs: vec![input], at: 0, skip, left: value('l').unwrap_or(u64::MAX) };
    let mut offset = skip;
    let digits = if bits { 8 } else { 2 };
    let full = cols.min(256) * digits + cols.min(256).div_ceil(group);
    while let Some(block) = blocks.next(cols).await {
        let line = if plain {
            block.iter().map(|b| hex(*b)).collect::<String>() + "\n"
        } else {
            let mut body = String::new();
            for part in block.chunks(group) {
                part.iter().for_each(|b| body.push_str(&hex(*b)));
                body.push(' ');
            }
            let text: String = block.iter().map(|b| printable(*b)).collect();
            format!("{offset:08x}: {body:<full$} {text}\n")
        };
        output.write(line).await?;
        offset += block.len() as u64;
    }
    Ok(0)
}

/// `xxd -r`: bytes from a dump.
async fn revert(output: &Output, input: &Input, plain: bool) -> CommandResult {
    let mut at = 0u64;
    while let Some(line) = input.line().await {
        let text = String::from_utf8_lossy(&line);
        let digits: String = if plain {
            text.chars().filter(|c| !c.is_whitespace()).take_while(char::is_ascii_hexdigit).collect()
        } else {
            let Some((offset, rest)) = text.split_once(':') else { continue };
            if let Ok(to) = u64::from_str_radix(offset.trim(), 16)
                && to > at
                && to - at < 1 << 20
            {
                output.write(vec![0; usize::try_from(to - at).unwrap_or(0)]).await?;
                at = to;
            }
            let rest = rest.strip_prefix(' ').unwrap_or(rest);
            let end = rest.find("  ").unwrap_or(rest.len());
            rest[..end].chars().filter(char::is_ascii_hexdigit).collect()
        };
        let bytes: Vec<u8> = digits
            .as_bytes()
            .as_chunks::<2>()
            .0
            .iter()
            .filter_map(|p| u8::from_str_radix(core::str::from_utf8(p).ok()?, 16).ok())
            .collect();
        at += bytes.len() as u64;
        output.write(bytes).await?;
    }
    Ok(0)
}
