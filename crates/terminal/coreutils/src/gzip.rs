//! `gzip`.

use crate::getopt::{Opt, opts};
use flate2::Compression;
use flate2::read::MultiGzDecoder;
use flate2::write::GzEncoder;
use shell::{Cmd, CommandResult};
use std::io::{Read, Write};

pub(crate) fn pack(data: &[u8]) -> Vec<u8> {
    let mut to = GzEncoder::new(Vec::new(), Compression::default());
    let _ = to.write_all(data); // a vector takes everything
    to.finish().unwrap_or_default()
}

/// `None`: not in gzip format.
pub(crate) fn unpack(data: &[u8]) -> Option<Vec<u8>> {
    let mut out = Vec::new();
    MultiGzDecoder::new(data).read_to_end(&mut out).ok()?;
    Some(out)
}

const GZIP: &[Opt] = &[
    Opt::flag('d', "decompress"),
    Opt::flag('c', "stdout"),
    Opt::flag('k', "keep"),
    Opt::flag('f', "force"),
    Opt::flag('t', "test"),
    Opt::flag('n', "no-name"),
    Opt::flag('q', "quiet"),
    Opt::flag('1', "fast"),
    Opt::flag('6', ""),
    Opt::flag('9', "best"),
];

pub(crate) async fn gzip(cmd: Cmd) -> CommandResult {
    let o = opts!(cmd, GZIP, 1);
    let open = o.has('d') || o.has('t') || cmd.name != "gzip";
    let (out, mut status) = (o.has('c') || cmd.name == "zcat", 0);
    for file in o.files() {
        let path = cmd.path(&file);
        let problem = match cmd.read_file(&file).await {
            _ if cmd.fs().is_dir(&path) => format!("{file} is a directory -- ignored"),
            Err(error) => error,
            Ok(data) => {
                let Some(made) = (if open { unpack(&data) } else { Some(pack(&data)) }) else {
                    let name = if file == "-" { "stdin" } else { &file };
                    cmd.err(format!("\ngzip: {name}: not in gzip format\n")).await?;
                    status = 1;
                    continue;
                };
                if o.has('t') {
                    continue;
                }
                if out || file == "-" {
                    cmd.out(made).await?;
                    continue;
                }
                let name = if open {
                    file.strip_suffix(".gz").map(str::to_owned)
                } else {
                    Some(file.clone() + ".gz")
                };
                match name {
                    None => format!("{file}: unknown suffix -- ignored"),
                    Some(name) if cmd.fs().stat(&cmd.path(&name)).is_ok() && !o.has('f') => {
                        format!("{name} already exists;\tnot overwritten")
                    }
                    Some(name) => match cmd.fs().write(&cmd.path(&name), &made) {
                        Err(error) => format!("{name}: {error}"),
                        Ok(()) if o.has('k') => continue,
                        Ok(()) => match cmd.fs().remove(&path) {
                            Ok(()) => continue,
                            Err(error) => format!("{file}: {error}"),
                        },
                    },
                }
            }
        };
        cmd.err(format!("gzip: {problem}\n")).await?;
        status = if problem.ends_with("ignored") || problem.ends_with("overwritten") { 2 } else { 1 };
    }
    Ok(status)
}
