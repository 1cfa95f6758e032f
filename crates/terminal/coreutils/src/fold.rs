//! `fold`.

use crate::getopt::{Opt, opts};
use crate::lines::all_lines;
use shell::{Cmd, CommandResult};

pub(crate) async fn fold(cmd: Cmd) -> CommandResult {
    let o = opts!(cmd, &[Opt::value('w', "width"), Opt::flag('s', "spaces"), Opt::flag('b', "bytes")], 1);
    let width = match o.get('w').unwrap_or("80").parse::<usize>() {
        Ok(w) if w > 0 => w,
        _ => return cmd.fail(1, &format!("invalid number of columns: ‘{}’", o.get('w').unwrap_or(""))).await,
    };
    let (lines, status) = all_lines(&cmd, &o.files()).await?;
    let mut out = Vec::new();
    for l in lines {
        let mut rest = l.as_slice();
        while rest.len() > width {
            let at = if o.has('s') {
                rest[..width].iter().rposition(|b| *b == b' ').map_or(width, |p| p + 1)
            } else {
                width
            };
            out.extend_from_slice(&rest[..at]);
            out.push(b'\n');
            rest = &rest[at..];
        }
        out.extend_from_slice(rest);
        out.push(b'\n');
    }
    cmd.out(out).await?;
    Ok(status)
}
