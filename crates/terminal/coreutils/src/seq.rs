//! `seq`.

use crate::getopt::{Opt, Opts};
use shell::printf::{escapes, printf};
use shell::{Cmd, CommandResult};

pub(crate) async fn seq(cmd: Cmd) -> CommandResult {
    // Numbers may be negative: options end at the first of them.
    let at = cmd
        .args
        .iter()
        .position(|a| a.trim_start_matches('-').starts_with(|c: char| c.is_ascii_digit() || c == '.'));
    let at = match at {
        // `-s 3`: the value of an option.
        Some(i) if i > 0 && matches!(cmd.args[i - 1].as_str(), "-s" | "-f") => cmd.args.len(),
        Some(i) => i,
        None => cmd.args.len(),
    };
    let known = [Opt::value('s', "separator"), Opt::value('f', "format"), Opt::flag('w', "equal-width")];
    let o = match Opts::parse(&cmd.args[..at], &known) {
        Ok(o) => o,
        Err(error) => return error.report(&cmd, 1).await,
    };
    let words: Vec<&String> = o.operands.iter().chain(&cmd.args[at..]).collect();
    if words.is_empty() {
        return cmd.fail(1, "missing operand\nTry 'seq --help' for more information.").await;
    }
    if words.len() > 3 {
        return cmd
            .fail(1, &format!("extra operand ‘{}’\nTry 'seq --help' for more information.", words[3]))
            .await;
    }
    let mut nums = Vec::new();
    for a in &words {
        match a.parse::<f64>() {
            Ok(n) if n.is_finite() => nums.push(n),
            _ => {
                let text =
                    format!("invalid floating point argument: ‘{a}’\nTry 'seq --help' for more information.");
                return cmd.fail(1, &text).await;
            }
        }
    }
    let (first, step, last) = match nums.as_slice() {
        [last] => (1.0, 1.0, *last),
        [first, last] => (*first, 1.0, *last),
        [first, step, last, ..] => (*first, *step, *last),
        [] => return Ok(1),
    };
    if step == 0.0 {
        return cmd
            .fail(
                1,
                &format!(
                    "invalid Zero increment value: ‘{}’\nTry 'seq --help' for more information.",
                    words[1]
                ),
            )
            .await;
    }
    let places = |s: &str| s.split_once('.').map_or(0, |p| p.1.len());
    let precision = if words.len() == 3 {
        places(words[0]).max(places(words[1]))
    } else if words.len() == 2 {
        places(words[0])
    } else {
        0
    };
    let format = o.get('f').map(|f| f.to_owned());
    let show = |v: f64| -> Vec<u8> {
        match &format {
            Some(f) => printf(&[f.replace("%d", "%.0f"), v.to_string()]).map(|p| p.0).unwrap_or_default(),
            None => format!("{v:.precision$}").into_bytes(),
        }
    };
    let width = if o.has('w') { show(first).len().max(show(last).len()) } else { 0 };
    let sep = o.get('s').map_or("\n".to_owned(), escapes);
    let mut out = Vec::new();
    let mut i = 0u64;
    loop {
        let v = first + step * i as f64;
        // Tolerate floating-point error at the last value.
        let slack = step.abs() * 1e-10;
        if (step > 0.0 && v > last + slack) || (step < 0.0 && v < last - slack) {
            break;
        }
        if i > 0 {
            out.extend_from_slice(sep.as_bytes());
        }
        let text = show(v);
        if width > text.len() {
            let (sign, digits) = text.strip_prefix(b"-").map_or((&b""[..], &text[..]), |d| (&b"-"[..], d));
            out.extend_from_slice(sign);
            out.extend(std::iter::repeat_n(b'0', width - text.len()));
            out.extend_from_slice(digits);
        } else {
            out.extend(text);
        }
        i += 1;
        if out.len() > 8192 {
            cmd.out(core::mem::take(&mut out)).await?;
            cmd.sim().sleep(shell::TURN).await;
        }
    }
    if i > 0 {
        out.push(b'\n');
    }
    cmd.out(out).await?;
    Ok(0)
}
