//! `tar`.

use crate::cp::base;
use crate::getopt::{Opt, Opts, opts};
use crate::gzip::{pack, unpack};
use crate::report_error;
use flate2::read::GzDecoder;
use shell::{Cmd, CommandResult, Exit, Fs, strftime};
use std::io::Read;

const TAR: &[Opt] = &[
    Opt::flag('c', "create"),
    Opt::flag('x', "extract"),
    Opt::flag('t', "list"),
    Opt::flag('z', "gzip"),
    Opt::flag('v', "verbose"),
    Opt::flag('p', "preserve-permissions"),
    Opt::flag('O', "to-stdout"),
    Opt::value('f', "file"),
    Opt::value('C', "directory"),
    Opt::value('\0', "strip-components"),
    Opt::value('\0', "exclude"),
];

/// Expands old-style options: a first argument without a dash, followed by its values.
fn tar_options(args: &[String]) -> Vec<String> {
    let Some(first) = args.first().filter(|a| !a.starts_with('-')) else { return args.to_vec() };
    let (mut out, mut rest) = (Vec::new(), args[1..].iter().cloned());
    for letter in first.chars() {
        out.push(format!("-{letter}"));
        if "fC".contains(letter) {
            out.extend(rest.next());
        }
    }
    out.extend(rest);
    out
}

pub(crate) async fn tar(mut cmd: Cmd) -> CommandResult {
    cmd.args = tar_options(&cmd.args);
    let o = opts!(cmd, TAR, 64);
    let folder = o.get('C').map_or(cmd.cwd.clone(), |d| cmd.path(d));
    if !cmd.fs().is_dir(&folder) {
        report_error(&cmd, &format!("{}: Cannot open: No such file or directory", o.get('C').unwrap_or(".")))
            .await?;
        return fatal(&cmd).await;
    }
    match ['c', 'x', 't'].map(|l| o.has(l)) {
        [true, false, false] => create(&cmd, &o, &folder).await,
        [false, true, false] | [false, false, true] => read(&cmd, &o, &folder).await,
        [false, false, false] => {
            let text = "You must specify one of the '-Acdtrux', '--delete' or '--test-label' options";
            cmd.err(format!("tar: {text}\nTry 'tar --help' or 'tar --usage' for more information.\n"))
                .await?;
            Ok(2)
        }
        _ => {
            let text = "You may not specify more than one '-Acdtrux', '--delete' or  '--test-label' option";
            cmd.err(format!("tar: {text}\nTry 'tar --help' or 'tar --usage' for more information.\n"))
                .await?;
            Ok(2)
        }
    }
}

async fn fatal(cmd: &Cmd) -> CommandResult {
    report_error(cmd, "Error is not recoverable: exiting now").await?;
    Ok(2)
}

async fn failed(cmd: &Cmd) -> CommandResult {
    report_error(cmd, "Exiting with failure status due to previous errors").await?;
    Ok(2)
}

/// Reports whether a name or one of its parent directories is selected.
fn within(name: &str, what: &str) -> bool {
    let (name, what) = (name.trim_end_matches('/'), what.trim_end_matches('/'));
    name.strip_prefix(what).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

async fn create(cmd: &Cmd, o: &Opts, folder: &str) -> CommandResult {
    if o.operands.is_empty() {
        report_error(cmd, "Cowardly refusing to create an empty archive").await?;
        cmd.err("Try 'tar --help' or 'tar --usage' for more information.\n").await?;
        return Ok(2);
    }
    let fs = cmd.fs();
    let (mut archive, mut names, mut missing) = (tar::Builder::new(Vec::new()), String::new(), false);
    for operand in &o.operands {
        let mut todo = vec![operand.clone()];
        if operand.starts_with('/') {
            report_error(cmd, "Removing leading `/' from member names").await?;
        }
        while let Some(name) = todo.pop() {
            let path = Fs::resolve(folder, &name);
            let excluded = o.given.iter().filter(|g| g.1 == "exclude").any(|g| {
                let pattern: Vec<(char, bool)> = g.2.chars().map(|c| (c, false)).collect();
                [name.as_str(), base(&name)]
                    .iter()
                    .any(|n| shell::pattern::matches(&pattern, &n.chars().collect::<Vec<char>>()))
            });
            if excluded {
                continue;
            }
            let Ok(stat) = fs.stat(&path) else {
                report_error(cmd, &format!("{name}: Cannot stat: No such file or directory")).await?;
                missing = true;
                continue;
            };
            let mut header = tar::Header::new_gnu();
            header.set_mode(u32::from(stat.mode));
            header.set_mtime(u64::try_from(stat.mtime / 1_000_000_000).unwrap_or(0));
            let _ = header.set_username("root").and(header.set_groupname("root")); // short enough
            let (mut shown, mut data) = (name.clone(), bytes::Bytes::new());
            if stat.dir {
                header.set_entry_type(tar::EntryType::Directory);
                shown = format!("{}/", name.trim_end_matches('/'));
                let inside = fs.list(&path).unwrap_or_default();
                todo.extend(inside.iter().rev().map(|n| format!("{shown}{n}")));
            } else {
                data = fs.read(&path).unwrap_or_default();
            }
            header.set_size(data.len() as u64);
            if let Err(error) = archive.append_data(&mut header, shown.trim_start_matches('/'), &data[..]) {
                report_error(cmd, &format!("{name}: {error}")).await?;
                missing = true;
            }
            names += &format!("{shown}\n");
        }
    }
    let data = archive.into_inner().unwrap_or_default();
    let data = if o.has('z') { pack(&data) } else { data };
    let to = o.get('f').filter(|f| *f != "-");
    if o.has('v') {
        if to.is_some() { cmd.out(names).await? } else { cmd.err(names).await? }
    }
    match to {
        None => cmd.out(data).await?,
        Some(file) => {
            if let Err(error) = cmd.fs().write(&cmd.path(file), &data) {
                report_error(cmd, &format!("{file}: Cannot open: {error}")).await?;
                return fatal(cmd).await;
            }
        }
    }
    if missing { failed(cmd).await } else { Ok(0) }
}

async fn read(cmd: &Cmd, o: &Opts, folder: &str) -> CommandResult {
    let file = o.get('f').unwrap_or("-");
    let data = match cmd.read_file(file).await {
        Ok(data) => data,
        Err(_) => {
            report_error(cmd, &format!("{file}: Cannot open: No such file or directory")).await?;
            return fatal(cmd).await;
        }
    };
    let data = if GzDecoder::new(&data[..]).header().is_some() { unpack(&data) } else { Some(data.to_vec()) };
    let data = data.unwrap_or_default();
    let mut archive = tar::Archive::new(&data[..]);
    let (mut found, mut broken) = (vec![false; o.operands.len()], data.len() < 512);
    for entry in archive.entries().into_iter().flatten() {
        let Ok(mut entry) = entry else {
            broken = true;
            break;
        };
        let name = String::from_utf8_lossy(&entry.path_bytes()).into_owned();
        let mut wanted = o.operands.is_empty();
        for (what, found) in o.operands.iter().zip(&mut found) {
            let is = within(&name, what);
            wanted |= is;
            *found |= is;
        }
        if !wanted {
            continue;
        }
        let mut content = Vec::new();
        let _ = entry.read_to_end(&mut content); // what there is of it
        if o.has('t') {
            cmd.out(if o.has('v') { long(entry.header(), &name) } else { format!("{name}\n") }).await?;
            continue;
        }
        if o.has('v') {
            cmd.out(format!("{name}\n")).await?;
        }
        if o.has('O') {
            cmd.out(content).await?;
        } else {
            let strip = o.long("strip-components").and_then(|n| n.parse().ok()).unwrap_or(0);
            let inner: Vec<&str> =
                name.split('/').filter(|p| !matches!(*p, "" | "." | "..")).skip(strip).collect();
            if !inner.is_empty() {
                extract(cmd, entry.header(), &Fs::resolve(folder, &inner.join("/")), &content).await?;
            }
        }
    }
    if broken {
        report_error(cmd, "This does not look like a tar archive").await?;
        return failed(cmd).await;
    }
    let absent: Vec<&String> = o.operands.iter().zip(&found).filter(|f| !f.1).map(|f| f.0).collect();
    for name in &absent {
        report_error(cmd, &format!("{name}: Not found in archive")).await?;
    }
    if absent.is_empty() { Ok(0) } else { failed(cmd).await }
}

async fn extract(cmd: &Cmd, header: &tar::Header, path: &str, content: &[u8]) -> Result<(), Exit> {
    let fs = cmd.fs();
    let made = if header.entry_type().is_dir() { fs.mkdir_all(path) } else { fs.write_all(path, content) };
    if let Err(error) = made {
        return report_error(cmd, &format!("{path}: Cannot open: {error}")).await;
    }
    let mode = header.mode().ok().and_then(|m| u16::try_from(m & 0o777).ok());
    let _ = fs.set_mode(path, mode.unwrap_or(0o644)); // just created
    fs.set_mtime(path, i64::try_from(header.mtime().unwrap_or(0)).unwrap_or(0).saturating_mul(1_000_000_000));
    Ok(())
}

/// A line of `tar tv`.
fn long(header: &tar::Header, name: &str) -> String {
    let mode = header.mode().unwrap_or(0);
    let mut line = String::from(if header.entry_type().is_dir() { "d" } else { "-" });
    for i in (0..9).rev() {
        line.push(if mode >> i & 1 == 1 { ['x', 'w', 'r'][i % 3] } else { '-' });
    }
    let text = |t: Result<Option<&str>, core::str::Utf8Error>| t.ok().flatten().unwrap_or("root").to_owned();
    let owner = format!("{}/{}", text(header.username()), text(header.groupname()));
    let size = header.size().unwrap_or(0).to_string();
    let seconds = i64::try_from(header.mtime().unwrap_or(0)).unwrap_or(0);
    let time = strftime::format("%Y-%m-%d %H:%M", seconds.saturating_mul(1_000_000_000));
    let width = 18usize.saturating_sub(owner.len());
    format!("{line} {owner} {size:>width$} {time} {name}\n")
}
