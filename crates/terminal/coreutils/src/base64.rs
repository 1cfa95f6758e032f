//! `base64`.

use crate::getopt::{Opt, opts};
use crate::open_or_report;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use shell::{Cmd, CommandResult};

const BASE64: &[Opt] = &[Opt::flag('d', "decode"), Opt::flag('i', "ignore-garbage"), Opt::value('w', "wrap")];

pub(crate) async fn base64(cmd: Cmd) -> CommandResult {
    let o = opts!(cmd, BASE64, 1);
    let wrap = match o.get('w').unwrap_or("76").parse::<usize>() {
        Ok(w) => w,
        Err(_) => {
            return cmd.fail(1, &format!("invalid wrap size: ‘{}’", o.get('w').unwrap_or_default())).await;
        }
    };
    if let Some(extra) = o.operands.get(1) {
        return crate::getopt::OptError(format!("extra operand ‘{extra}’")).report(&cmd, 1).await;
    }
    let file = o.operands.first().map_or("-", String::as_str);
    let Some(input) = open_or_report(&cmd, file, "").await? else { return Ok(1) };
    let all = input.read_all().await;
    if o.has('d') {
        let mut good = Vec::new();
        let mut bad = false;
        for b in all {
            match b {
                b'\n' => {}
                b'A'..=b'Z' | b'a'..=b'z' | b'0'..=b'9' | b'+' | b'/' | b'=' => good.push(b),
                _ if o.has('i') => {}
                _ => {
                    bad = true;
                    break;
                }
            }
        }
        let mut out = Vec::new();
        for quad in good.chunks(4) {
            match STANDARD.decode(quad) {
                Ok(bytes) => out.extend(bytes),
                Err(_) => {
                    // Decode as much of an incomplete group as possible.
                    bad = true;
                    let known: Vec<u8> = quad.iter().copied().take_while(|b| *b != b'=').collect();
                    let engine = base64::engine::GeneralPurpose::new(
                        &base64::alphabet::STANDARD,
                        base64::engine::GeneralPurposeConfig::new()
                            .with_decode_padding_mode(base64::engine::DecodePaddingMode::Indifferent)
                            .with_decode_allow_trailing_bits(true),
                    );
                    out.extend(engine.decode(known).unwrap_or_default());
                    break;
                }
            }
        }
        cmd.out(out).await?;
        return if bad { cmd.fail(1, "invalid input").await } else { Ok(0) };
    }
    let text = STANDARD.encode(&all);
    if wrap == 0 {
        cmd.out(text).await?;
        return Ok(0);
    }
    for line in text.as_bytes().chunks(wrap) {
        cmd.out([line, b"\n"].concat()).await?;
    }
    Ok(0)
}
