//! `ps`.

use crate::getopt::{Opt, opts};
use shell::{Cmd, CommandResult};

/// Lists the shell and its jobs. Cluster processes are not included.
pub(crate) async fn ps(cmd: Cmd) -> CommandResult {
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
