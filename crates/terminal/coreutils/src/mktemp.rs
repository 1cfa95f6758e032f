//! `mktemp`.

use crate::getopt::{Opt, opts};
use shell::{Cmd, CommandResult};

pub(crate) async fn mktemp(cmd: Cmd) -> CommandResult {
    let o = opts!(
        cmd,
        &[
            Opt::flag('d', "directory"),
            Opt::flag('u', "dry-run"),
            Opt::optional('p', "tmpdir"),
            Opt::flag('t', ""),
            Opt::flag('q', "quiet")
        ],
        1
    );
    let template = o.operands.first().cloned().unwrap_or("/tmp/tmp.XXXXXXXXXX".to_owned());
    let name = template.trim_end_matches('X');
    let n = template.len() - name.len();
    if n < 3 {
        return cmd.fail(1, &format!("too few X's in template ‘{template}’")).await;
    }
    let rng = cmd.sim().rng("mktemp");
    const LETTERS: &[u8] = b"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
    let random: String =
        (0..n).map(|_| char::from(LETTERS[rng.below(LETTERS.len() as u64) as usize])).collect();
    let path = format!("{name}{random}");
    let full = cmd.path(&path);
    let made = match (o.has('u'), o.has('d')) {
        (true, _) => Ok(()),
        (_, true) => cmd.fs().mkdir(&full),
        _ => cmd.fs().write(&full, b""),
    };
    if let Err(e) = made {
        return cmd.fail(1, &format!("failed to create file via template ‘{template}’: {e}")).await;
    }
    if !o.has('d') && !o.has('u') {
        let _ = cmd.fs().set_mode(&full, 0o600); // just created
    }
    cmd.io.stdout.line(&path).await?;
    Ok(0)
}
