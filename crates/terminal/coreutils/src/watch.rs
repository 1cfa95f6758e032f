//! `watch`.

use crate::getopt::{Opt, OptError, Opts};
use crate::report_error;
use crate::sleep::duration;
use shell::{Cmd, CommandResult, Io, pipe, strftime};
use sim::Duration;

const WATCH: &[Opt] = &[
    Opt::value('n', "interval"),
    Opt::flag('t', "no-title"),
    Opt::flag('d', "differences"),
    Opt::flag('e', "errexit"),
    Opt::flag('g', "chgexit"),
    Opt::flag('x', "exec"),
    Opt::flag('b', "beep"),
    Opt::flag('c', "color"),
];

pub(crate) async fn watch(cmd: Cmd) -> CommandResult {
    let o = match Opts::parse_first(&cmd.args, WATCH) {
        Ok(o) => o,
        Err(error) => return error.report(&cmd, 1).await,
    };
    if o.operands.is_empty() {
        return OptError("missing operand".into()).report(&cmd, 1).await;
    }
    let text = o.get('n').unwrap_or("2");
    let Some(interval) = duration(text) else {
        return cmd.fail(1, &format!("failed to parse argument: '{text}'")).await;
    };
    let interval = interval.max(Duration::from_millis(100));
    let line = o.operands.join(" ");
    let mut last: Option<Vec<u8>> = None;
    loop {
        let (writer, reader) = pipe();
        let io = Io { stdin: shell::Input::empty(), stdout: writer.clone(), stderr: writer };
        let (status, shown) = {
            let run = async {
                let (name, args) = match (o.has('x'), o.operands.split_first()) {
                    (true, Some((name, args))) => (name.as_str(), args.to_vec()),
                    _ => ("sh", vec!["-c".to_owned(), line.clone()]),
                };
                let status = cmd.run(name, args, &io).await;
                drop(io);
                status
            };
            futures::join!(run, reader.read_all())
        };
        cmd.host().clear();
        if !o.has('t') {
            let seconds = interval.as_secs_f64();
            let left = format!("Every {seconds:.1}s: {line}");
            let right =
                format!("etcdscope: {}", strftime::format("%a %b %e %H:%M:%S %Y", cmd.sim().unix_nanos()));
            let gap = 80usize.saturating_sub(left.chars().count() + right.len()).max(1);
            cmd.out(format!("{left}{}{right}\n\n", " ".repeat(gap))).await?;
        }
        cmd.out(shown.clone()).await?;
        if o.has('e') && status != 0 {
            report_error(&cmd, "command exit with a non-zero status, press a key to exit").await?;
            return Ok(8);
        }
        if o.has('g') && last.as_ref().is_some_and(|l| *l != shown) {
            return Ok(0);
        }
        last = Some(shown);
        cmd.sim().sleep(interval).await;
    }
}
