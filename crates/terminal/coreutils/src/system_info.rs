//! `ps`, `id`, `sudo`, `nohup`, `less`, `vi`, `nproc`, `uptime`, `tty`: what one types out of habit on a machine.

use super::command;
use super::opts::{Opt, Opts, opts};
use crate::{Cmd, Commands, Ran};

pub(super) fn register(c: &mut Commands) {
    c.insert("ps", command!(ps));
    c.insert("id", command!(id));
    c.insert("pgrep", command!(by_name));
    c.insert("pkill", command!(by_name));
    c.insert("killall", command!(by_name));
    c.insert("sudo", command!(sudo));
    c.insert("nohup", command!(sudo));
    c.insert("less", command!(less));
    c.insert("more", command!(less));
    for name in ["vi", "vim", "nano"] {
        c.insert(name, command!(editor));
    }
    c.insert("nproc", command!(nproc));
    c.insert("uptime", command!(uptime));
    c.insert("tty", command!(tty));
    c.insert("sync", command!(nothing));
}

/// The terminal's shell and its jobs. The members and servers of the world are not processes of this machine's shell.
async fn ps(cmd: Cmd) -> Ran {
    let o = opts!(
        cmd,
        &[
            Opt::flag('e', ""),
            Opt::flag('f', ""),
            Opt::flag('A', ""),
            Opt::value('o', ""),
            Opt::value('p', ""),
            Opt::flag('a', ""),
            Opt::flag('x', "")
        ],
        1
    );
    if o.has('o') || o.has('p') {
        return cmd.fail(1, "not modelled here: ps -o, ps -p").await;
    }
    let mut out = String::from("    PID TTY          TIME CMD\n");
    out += &format!("{:>7} pts/0    00:00:00 bash\n", cmd.shell.pid());
    for (pid, name) in cmd.shell.running_jobs() {
        let name = name.split_whitespace().next().unwrap_or("bash");
        out += &format!("{pid:>7} pts/0    00:00:00 {name}\n");
    }
    out += &format!("{:>7} pts/0    00:00:00 ps\n", cmd.shell.next_pid());
    cmd.out(out).await?;
    Ok(0)
}

/// `pgrep`, `pkill`, `killall`: the programs of this machine's shells.
async fn by_name(cmd: Cmd) -> Ran {
    let (mut signal, mut rest) = (15, Vec::new());
    for a in &cmd.args {
        match a.strip_prefix('-').and_then(crate::signal::number) {
            Some(n) => signal = n,
            None => rest.push(a.clone()),
        }
    }
    const FLAGS: &[Opt] = &[
        Opt::flag('f', "full"),
        Opt::flag('x', "exact"),
        Opt::flag('l', "list-name"),
        Opt::flag('a', "list-full"),
        Opt::flag('c', "count"),
        Opt::flag('q', "quiet"),
        Opt::flag('w', "wait"),
        Opt::value('s', "signal"),
    ];
    let o = match Opts::parse(&rest, FLAGS) {
        Ok(o) => o,
        Err(e) => return e.tell(&cmd, 2).await,
    };
    if let Some(name) = o.get('s') {
        signal = crate::signal::number(name).unwrap_or(signal);
    }
    let Some(pattern) = o.operands.first() else {
        let text = "no matching criteria specified\nTry `{} --help' for more information.";
        return cmd.fail(2, &text.replace("{}", &cmd.name)).await;
    };
    let all = cmd.name == "killall";
    let source = if o.has('x') || all { format!("^(?:{pattern})$") } else { pattern.clone() };
    let regex = match crate::regexp::build(&source, crate::regexp::Flags::default()) {
        Ok(regex) => regex,
        Err(e) => return cmd.fail(2, &e).await,
    };
    let found = cmd.shell.programs(|p| {
        let text = if o.has('f') { &p.line } else { &p.name };
        !["pgrep", "pkill", "killall"].contains(&p.name.as_str()) && regex.is_match(text.as_bytes())
    });
    if cmd.name != "pgrep" {
        for (pid, _) in &found {
            cmd.shell.signal_program(*pid, signal);
        }
        if all && found.is_empty() && !o.has('q') {
            cmd.err(format!("{pattern}: no process found\n")).await?;
        }
    }
    if o.has('c') {
        cmd.io.stdout.line(&found.len().to_string()).await?;
    } else if cmd.name == "pgrep" {
        for (pid, line) in &found {
            let name = line.split(' ').next().unwrap_or_default();
            let text = if o.has('a') { format!("{pid} {line}") } else { format!("{pid} {name}") };
            cmd.io
                .stdout
                .line(if o.has('a') || o.has('l') {
                    &text
                } else {
                    text.split(' ').next().unwrap_or_default()
                })
                .await?;
        }
    }
    Ok(i32::from(found.is_empty()))
}

async fn id(cmd: Cmd) -> Ran {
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

/// Runs the command that follows: the shell is root's already.
async fn sudo(cmd: Cmd) -> Ran {
    let words: Vec<String> =
        cmd.args.iter().skip_while(|a| matches!(a.as_str(), "-E" | "-n" | "-H" | "--")).cloned().collect();
    let Some((name, args)) = words.split_first() else {
        return cmd.fail(1, "a command is needed").await;
    };
    let io = cmd.io.clone();
    Ok(cmd.run(name, args.to_vec(), &io).await)
}

/// The whole text: the terminal scrolls itself.
async fn less(cmd: Cmd) -> Ran {
    let files: Vec<String> = cmd.args.iter().filter(|a| !a.starts_with('-')).cloned().collect();
    let io = cmd.io.clone();
    Ok(cmd.run("cat", files, &io).await)
}

async fn editor(cmd: Cmd) -> Ran {
    let Some(file) = cmd.args.iter().find(|a| !a.starts_with(['-', '+'])).cloned() else {
        return cmd.fail(1, "a file is needed").await;
    };
    if !cmd.host().has_editor() {
        return cmd.fail(1, "not modelled here: an editor where nobody can type").await;
    }
    let path = cmd.path(&file);
    let old = cmd.fs().read(&path).unwrap_or_default();
    if let Some(text) = cmd.host().edit(&file, &String::from_utf8_lossy(&old)).await
        && let Err(e) = cmd.fs().write(&path, text.as_bytes())
    {
        return cmd.fail(1, &format!("{file}: {e}")).await;
    }
    Ok(0)
}

async fn nproc(cmd: Cmd) -> Ran {
    cmd.io.stdout.line("1").await?;
    Ok(0)
}

async fn uptime(cmd: Cmd) -> Ran {
    let up = cmd.sim().now().0 / 1_000_000_000;
    let clock = super::date::format("%H:%M:%S", cmd.sim().unix_nanos(), 0);
    let (hours, minutes) = (up / 3600, up / 60 % 60);
    let span = if hours > 0 { format!("{hours}:{minutes:02}") } else { format!("{minutes} min") };
    cmd.io.stdout.line(&format!(" {clock} up {span},  1 user,  load average: 0.00, 0.00, 0.00")).await?;
    Ok(0)
}

async fn tty(cmd: Cmd) -> Ran {
    cmd.io.stdout.line("/dev/pts/0").await?;
    Ok(0)
}

async fn nothing(_: Cmd) -> Ran {
    Ok(0)
}
