//! `md5sum`, `sha1sum`, `sha256sum` and `sha512sum`.

use crate::getopt::{Opt, opts};
use crate::{open, open_or_report, report_error};
use md5::Md5;
use sha1::Sha1;
use sha2::{Digest, Sha256, Sha512};
use shell::{Cmd, CommandResult};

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

pub(crate) async fn sum(cmd: Cmd) -> CommandResult {
    let o = opts!(cmd, SUM, 1);
    let mut status = 0;
    for file in o.files() {
        let Some(input) = open_or_report(&cmd, &file, "").await? else {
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
                    report_error(&cmd, &format!("{name}: {error}")).await?;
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
                report_error(&cmd, &format!("WARNING: {failed} computed checksum{s} {did} NOT match"))
                    .await?;
            }
        }
    }
    Ok(status)
}
