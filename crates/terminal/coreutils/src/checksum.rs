//! `base64`, `md5sum`, `sha1sum`, `sha256sum`, `sha512sum`.

use super::opts::{Opt, opts};
use super::{command, complain, open, open_or_complain};
use crate::{Cmd, Commands, Ran};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use md5::Md5;
use sha1::Sha1;
use sha2::{Digest, Sha256, Sha512};

pub(super) fn register(c: &mut Commands) {
    c.insert("base64", command!(base64));
    c.insert("md5sum", command!(sum));
    c.insert("sha1sum", command!(sum));
    c.insert("sha256sum", command!(sum));
    c.insert("sha512sum", command!(sum));
}

const BASE64: &[Opt] = &[Opt::flag('d', "decode"), Opt::flag('i', "ignore-garbage"), Opt::value('w', "wrap")];

async fn base64(cmd: Cmd) -> Ran {
    let o = opts!(cmd, BASE64, 1);
    let wrap = match o.get('w').unwrap_or("76").parse::<usize>() {
        Ok(w) => w,
        Err(_) => {
            return cmd.fail(1, &format!("invalid wrap size: ‘{}’", o.get('w').unwrap_or_default())).await;
        }
    };
    if let Some(extra) = o.operands.get(1) {
        return super::opts::OptError(format!("extra operand ‘{extra}’")).tell(&cmd, 1).await;
    }
    let file = o.operands.first().map_or("-", String::as_str);
    let Some(input) = open_or_complain(&cmd, file, "").await? else { return Ok(1) };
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
                    // what of an unfinished group can be known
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

fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|b| format!("{b:02x}")).collect()
}

fn digest(name: &str, data: &[u8]) -> String {
    match name {
        "md5sum" => hex(&Md5::digest(data)),
        "sha1sum" => hex(&Sha1::digest(data)),
        "sha512sum" => hex(&Sha512::digest(data)),
        _ => hex(&Sha256::digest(data)),
    }
}

const SUM: &[Opt] = &[
    Opt::flag('c', "check"),
    Opt::flag('b', "binary"),
    Opt::flag('t', "text"),
    Opt::flag('\0', "quiet"),
    Opt::flag('\0', "status"),
];

async fn sum(cmd: Cmd) -> Ran {
    let o = opts!(cmd, SUM, 1);
    let mut status = 0;
    for file in o.files() {
        let Some(input) = open_or_complain(&cmd, &file, "").await? else {
            status = 1;
            continue;
        };
        if !o.has('c') {
            let data = input.read_all().await;
            let mark = if o.has('b') { '*' } else { ' ' };
            cmd.out(format!("{} {mark}{file}\n", digest(&cmd.name, &data))).await?;
            continue;
        }
        let mut failed = 0;
        while let Some(line) = input.line().await {
            let line = String::from_utf8_lossy(&line).into_owned();
            let Some((want, name)) = line.split_once(' ') else { continue };
            let name = name.trim_start_matches([' ', '*']);
            let verdict = match open(&cmd, name) {
                Ok(input) => {
                    let data = input.read_all().await;
                    if digest(&cmd.name, &data) == want.to_lowercase() { "OK" } else { "FAILED" }
                }
                Err(error) => {
                    complain(&cmd, &format!("{name}: {error}")).await?;
                    "FAILED open or read"
                }
            };
            failed += u32::from(verdict != "OK");
            if !(o.has_long("status") || (o.has_long("quiet") && verdict == "OK")) {
                cmd.out(format!("{name}: {verdict}\n")).await?;
            }
        }
        if failed > 0 {
            status = 1;
            if !o.has_long("status") {
                let (s, did) = if failed == 1 { ("", "did") } else { ("s", "did") };
                complain(&cmd, &format!("WARNING: {failed} computed checksum{s} {did} NOT match")).await?;
            }
        }
    }
    Ok(status)
}
