//! `wget`, as scripts use it: one file to standard output or to a name. `curl` does the transfer.

use crate::getopt::{Opt, opts};
use shell::{Cmd, CommandResult};

const OPTIONS: &[Opt] = &[
    Opt::flag('q', "quiet"),
    Opt::flag('S', "server-response"),
    Opt::flag('c', "continue"),
    Opt::flag('\0', "no-verbose"),
    Opt::flag('\0', "no-check-certificate"),
    Opt::flag('\0', "spider"),
    Opt::value('O', "output-document"),
    Opt::value('T', "timeout"),
    Opt::value('t', "tries"),
    Opt::value('\0', "header"),
    Opt::value('\0', "post-data"),
    Opt::value('\0', "method"),
    Opt::value('\0', "body-data"),
];

pub(crate) async fn wget(cmd: Cmd) -> CommandResult {
    let o = opts!(cmd, OPTIONS, 2);
    if o.operands.is_empty() {
        cmd.err(
            "wget: missing URL\nUsage: wget [OPTION]... [URL]...\n\nTry `wget --help' for more options.\n",
        )
        .await?;
        return Ok(1);
    }
    let mut status = 0;
    for url in &o.operands {
        let name =
            url.split('?').next().unwrap_or(url).split_once("://").map_or(url.as_str(), |(_, rest)| rest);
        let name = name.split_once('/').map_or("", |(_, path)| path.rsplit('/').next().unwrap_or(""));
        let name = if name.is_empty() { "index.html" } else { name };
        let to = if o.has_long("spider") { "/dev/null" } else { o.get('O').unwrap_or(name) };
        let mut args: Vec<String> = ["-sfL", "-A", "Wget/1.21.3", "-o", to].map(str::to_owned).to_vec();
        for (letter, long, value) in &o.given {
            let pair = match (*letter, *long) {
                ('T', _) => ("-m", value.clone()),
                (_, "header") => ("-H", value.clone()),
                (_, "post-data" | "body-data") => ("-d", value.clone()),
                (_, "method") => ("-X", value.clone()),
                (_, "no-check-certificate") => ("-k", String::new()),
                _ => continue,
            };
            args.push(pair.0.to_owned());
            if pair.0 != "-k" {
                args.push(pair.1);
            }
        }
        args.push(url.clone());
        status = match cmd.run("curl", args, &cmd.io.clone()).await {
            0 => continue,
            22 => 8, // the server's answer was an error
            60 => 5,
            _ => 4,
        };
        if !o.has('q') {
            let why = if status == 8 { "ERROR: the server refused" } else { "failed: no answer" };
            cmd.err(format!("{url}: {why}\n")).await?;
        }
    }
    Ok(status)
}
