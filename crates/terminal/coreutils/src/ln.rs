//! `ln`.

use crate::cp::base;
use crate::getopt::{Opt, OptError, opts};
use crate::report_error;
use shell::{Cmd, CommandResult};

const LN: &[Opt] = &[
    Opt::flag('s', "symbolic"),
    Opt::flag('f', "force"),
    Opt::flag('n', "no-dereference"),
    Opt::flag('v', "verbose"),
];

pub(crate) async fn ln(cmd: Cmd) -> CommandResult {
    let o = opts!(cmd, LN, 1);
    let (targets, place) = match o.operands.as_slice() {
        [] => return OptError("missing file operand".into()).report(&cmd, 1).await,
        [only] => (vec![only.clone()], ".".to_owned()),
        [targets @ .., place] => (targets.to_vec(), place.clone()),
    };
    let (fs, what) = (cmd.fs().clone(), if o.has('s') { "symbolic" } else { "hard" });
    let into = fs.is_dir(&cmd.path(&place)) && !(o.has('n') && fs.read_link(&cmd.path(&place)).is_some());
    let mut status = 0;
    for target in &targets {
        let shown =
            if into { format!("{}/{}", place.trim_end_matches('/'), base(target)) } else { place.clone() };
        let path = cmd.path(&shown);
        if o.has('f') && !fs.is_dir(&path) {
            let _ = fs.remove(&path); // it may not be there
        }
        let made = match fs.stat(&cmd.path(target)) {
            _ if o.has('s') => fs.link(target, &path),
            Err(error) => {
                report_error(&cmd, &format!("failed to access '{target}': {error}")).await?;
                status = 1;
                continue;
            }
            Ok(s) if s.dir => {
                report_error(&cmd, &format!("{target}: hard link not allowed for directory")).await?;
                status = 1;
                continue;
            }
            Ok(_) => fs.hard_link(&cmd.path(target), &path),
        };
        if let Err(error) = made {
            report_error(&cmd, &format!("failed to create {what} link '{shown}': {error}")).await?;
            status = 1;
        } else if o.has('v') {
            cmd.out(format!("'{shown}' {} '{target}'\n", if o.has('s') { "->" } else { "=>" })).await?;
        }
    }
    Ok(status)
}
