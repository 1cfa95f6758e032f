//! `ps`. CPU time and memory are not modelled, and are shown as `-`.

use shell::{Cmd, CommandResult, ProcessInfo, signal::Group, strftime};

/// Lists the programs of this terminal and, with `x`, `-e` or `-A`, the control plane.
pub(crate) async fn ps(cmd: Cmd) -> CommandResult {
    let letters: String = cmd.args.iter().map(|arg| arg.strip_prefix('-').unwrap_or(arg)).collect();
    // Beside the BSD options, `f` draws a tree.
    let is_tree = letters.contains('f') && (letters.contains(['u', 'x']) || !cmd.args[0].starts_with('-'));
    if is_tree || !letters.chars().all(|letter| "Aaefuwx".contains(letter)) {
        cmd.err(format!("not modelled here: {} (use ps aux, ps -ef or pgrep -a)\n", cmd.line())).await?;
        return Ok(1);
    }
    let (shell, started) = (cmd.shell.pid(), cmd.sim().unix_nanos() - cmd.sim().now().0 as i64);
    let group = Some(Group::default());
    let mut processes = cmd.shell.programs();
    processes.push(ProcessInfo { pid: shell, name: "bash".into(), line: "-bash".into(), started, group });
    processes.retain(|process| process.group.is_some() || letters.contains(['A', 'e', 'x']));
    processes.sort_by_key(|process| process.pid);
    let format = ['u', 'x', 'f'].into_iter().find(|letter| letters.contains(*letter));
    let mut out = String::from(match format {
        Some('u') => "USER         PID %CPU %MEM    VSZ   RSS TTY      STAT START   TIME COMMAND\n",
        Some('x') => "    PID TTY      STAT   TIME COMMAND\n",
        Some(_) => "UID          PID    PPID  C STIME TTY          TIME CMD\n",
        None => "    PID TTY          TIME CMD\n",
    });
    for ProcessInfo { pid, name, line, started, group } in processes {
        let (tty, state) = if group.is_some() { ("pts/0", "S") } else { ("?", "Ssl") };
        let parent = if group.is_some() && pid != shell { shell } else { 1 };
        let start = strftime::format("%H:%M", started);
        out += &match format {
            Some('u') => {
                format!("root {pid:>11}    -    -      -     - {tty:8} {state:4} {start}      - {line}\n")
            }
            Some('x') => format!("{pid:>7} {tty:8} {state:4}      - {line}\n"),
            Some(_) => format!("root {pid:>11} {parent:>7}  - {start} {tty:8}        - {line}\n"),
            None => format!("{pid:>7} {tty:8}        - {name:.15}\n"),
        };
    }
    cmd.out(out).await?;
    Ok(0)
}
