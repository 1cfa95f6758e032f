//! `touch`.

use crate::date::parse;
use crate::date::timezone::Zone;
use crate::getopt::{Opt, OptError, opts};
use crate::report_error;
use shell::{Cmd, CommandResult};

const TOUCH: &[Opt] = &[
    Opt::flag('c', "no-create"),
    Opt::flag('a', ""),
    Opt::flag('m', ""),
    Opt::value('d', "date"),
    Opt::value('r', "reference"),
];

pub(crate) async fn touch(cmd: Cmd) -> CommandResult {
    let o = opts!(cmd, TOUCH, 1);
    if o.operands.is_empty() {
        return OptError("missing file operand".into()).report(&cmd, 1).await;
    }
    let now = cmd.sim().unix_nanos();
    let when = match o.get('d') {
        None => now,
        Some(text) => match parse::parse(text, now, &Zone::of(cmd.env.get("TZ"))) {
            Some(when) => when,
            None => return cmd.fail(1, &format!("invalid date format ‘{text}’")).await,
        },
    };
    let when = match o.get('r').map(|f| (f, cmd.fs().stat(&cmd.path(f)))) {
        Some((f, Err(error))) => {
            return cmd.fail(1, &format!("failed to get attributes of '{f}': {error}")).await;
        }
        Some((_, Ok(s))) => s.mtime,
        None => when,
    };
    let mut status = 0;
    for file in &o.operands {
        let path = cmd.path(file);
        let made =
            if cmd.fs().stat(&path).is_ok() || o.has('c') { Ok(()) } else { cmd.fs().write(&path, b"") };
        if let Err(error) = made {
            report_error(&cmd, &format!("cannot touch '{file}': {error}")).await?;
            status = 1;
        } else {
            cmd.fs().set_mtime(&path, when);
        }
    }
    Ok(status)
}
