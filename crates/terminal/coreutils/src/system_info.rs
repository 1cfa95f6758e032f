//! `id`, `whoami`, `hostname`, `uname`, `nproc`, `uptime`, `tty` and `sync`.

use crate::getopt::{Opt, opts};
use shell::{Cmd, CommandResult};

pub(crate) async fn id(cmd: Cmd) -> CommandResult {
    let o = opts!(
        cmd,
        &[Opt::flag('u', "user"), Opt::flag('g', "group"), Opt::flag('n', "name"), Opt::flag('G', "groups")],
        1
    );
    let text = match (o.has('u') || o.has('g') || o.has('G'), o.has('n')) {
        (true, true) => "root",
        (true, false) => "0",
        _ => "uid=0(root) gid=0(root) groups=0(root)",
    };
    cmd.io.stdout.line(text).await?;
    Ok(0)
}

pub(crate) async fn nproc(cmd: Cmd) -> CommandResult {
    cmd.io.stdout.line("1").await?;
    Ok(0)
}

pub(crate) async fn uptime(cmd: Cmd) -> CommandResult {
    let up = cmd.sim().now().0 / 1_000_000_000;
    let clock = shell::strftime::format("%H:%M:%S", cmd.sim().unix_nanos());
    let (hours, minutes) = (up / 3600, up / 60 % 60);
    let span = if hours > 0 { format!("{hours}:{minutes:02}") } else { format!("{minutes} min") };
    cmd.io.stdout.line(&format!(" {clock} up {span},  1 user,  load average: 0.00, 0.00, 0.00")).await?;
    Ok(0)
}

pub(crate) async fn tty(cmd: Cmd) -> CommandResult {
    cmd.io.stdout.line("/dev/pts/0").await?;
    Ok(0)
}

pub(crate) async fn sync(_: Cmd) -> CommandResult {
    Ok(0)
}

/// Returns the name in `/etc/hostname`, or the default.
fn host_name(cmd: &Cmd) -> String {
    let text = cmd.fs().read("/etc/hostname").unwrap_or_else(|_| "etcdscope".into());
    String::from_utf8_lossy(&text).trim().to_owned()
}

pub(crate) async fn hostname(cmd: Cmd) -> CommandResult {
    cmd.io.stdout.line(&host_name(&cmd)).await?;
    Ok(0)
}

pub(crate) async fn whoami(cmd: Cmd) -> CommandResult {
    cmd.io.stdout.line("root").await?;
    Ok(0)
}

/// The options of `uname` and their values, in output order.
const SYSTEM: [(char, &str, &str); 8] = [
    ('s', "kernel-name", "Linux"),
    ('n', "nodename", ""),
    ('r', "kernel-release", "6.1.0"),
    ('v', "kernel-version", "#1 SMP"),
    ('m', "machine", "x86_64"),
    ('p', "processor", "unknown"),
    ('i', "hardware-platform", "unknown"),
    ('o', "operating-system", "GNU/Linux"),
];

pub(crate) async fn uname(cmd: Cmd) -> CommandResult {
    let all = |a: &String| a == "--all" || (!a.starts_with("--") && a.contains('a'));
    let requested = |(letter, long, text): &(char, &str, &str)| {
        let named = |a: &String| match a.strip_prefix("--") {
            Some(name) => name == *long,
            None => a.contains(*letter),
        };
        let known = *text != "unknown";
        cmd.args.iter().any(named)
            || (known && cmd.args.iter().any(all))
            || (cmd.args.is_empty() && *letter == 's')
    };
    let host = host_name(&cmd);
    let words: Vec<&str> =
        SYSTEM.iter().filter(|s| requested(s)).map(|s| if s.0 == 'n' { &host } else { s.2 }).collect();
    cmd.io.stdout.line(&words.join(" ")).await?;
    Ok(0)
}
