//! Command lookup: functions, builtins, programs and scripts.

use super::{Flow, Shell};
use crate::Cmd;
use crate::ast::Command;
use crate::io::{Exit, FILE_LIMIT, FILE_TOO_LARGE, Io};
use futures::future::{FutureExt, LocalBoxFuture};

/// Linux's `MAX_ARG_STRLEN`, in bytes, including the terminating NUL.
const MAX_ARG_STRLEN: usize = 131_072;

/// Start-up times of large programs in milliseconds, during which controllers keep working.
const STARTUP_MS: [(&str, u64); 3] = [("etcdctl", 8), ("etcdutl", 8), ("kubectl", 90)];

/// Filters whose output is block-buffered unless it is a terminal.
const BUFFERED: [&str; 13] =
    ["awk", "cut", "egrep", "fgrep", "fold", "grep", "head", "jq", "nl", "rev", "sed", "tr", "uniq"];

impl Shell {
    pub(crate) fn has_command(&self, name: &str) -> bool {
        self.state().functions.contains_key(name)
            || crate::builtins::NAMES.contains(&name)
            || self.shared.commands.contains_key(base_name(name))
            || (name.contains('/') && self.shared.fs.stat(&self.path(name)).is_ok())
    }

    /// Runs a command by its name: a function, a builtin, a tool, or a script.
    pub(crate) fn invoke<'a>(
        &'a self,
        name: &'a str,
        args: Vec<String>,
        io: &'a Io,
    ) -> LocalBoxFuture<'a, Result<i32, Flow>> {
        async move {
            let function = self.state().functions.get(name).map(|f| f.body.clone());
            if let Some(body) = function {
                return self.call(name, &body, args, io).await;
            }
            if let Some(r) = self.builtin(name, &args, io).await {
                if matches!(
                    (name, &r),
                    ("echo" | "printf", Ok(FILE_TOO_LARGE) | Err(Flow::Exit(FILE_TOO_LARGE)))
                ) {
                    self.report_file_limit(io).await;
                }
                return r;
            }
            if name.contains('/') && !self.shared.commands.contains_key(base_name(name)) {
                return self.script(name, args, io).await;
            }
            match self.shared.commands.get(base_name(name)) {
                Some(_) if args.iter().any(|a| a.len() >= MAX_ARG_STRLEN) => {
                    let text = format!("{}: Argument list too long", program_path(base_name(name)));
                    self.report_error(io, &text).await;
                    Ok(126)
                }
                Some(run) => {
                    if let Some((_, ms)) = STARTUP_MS.iter().find(|s| s.0 == base_name(name)) {
                        self.shared.sim.sleep(sim::Duration::from_millis(*ms)).await;
                    }
                    self.shared.fs.set_clock(self.shared.sim.unix_nanos());
                    let cwd = self.cwd();
                    let env = self.state().environment();
                    let name = base_name(name).to_owned();
                    let holds = BUFFERED.contains(&name.as_str());
                    let stdout = if holds { io.stdout.buffered() } else { io.stdout.unbuffered() };
                    let own_io = Io { stdout: stdout.clone(), ..io.clone() };
                    let cmd = Cmd { name, args, env, cwd, io: own_io, shell: self.fork() };
                    // A shell with traps outlives its foreground program.
                    let signals = self.state().signals.clone();
                    let ran = match signals {
                        Some(signals) => signals.or(self.run_process(cmd, *run)).await.unwrap_or(Ok(143)),
                        None => self.run_process(cmd, *run).await,
                    };
                    let rest = stdout.flush().await;
                    let ran = ran.and_then(|s| rest.map(|()| s));
                    if matches!(ran, Err(Exit(FILE_TOO_LARGE))) {
                        self.report_file_limit(io).await;
                    }
                    Ok(ran.unwrap_or_else(|Exit(s)| s))
                }
                None => {
                    if let Some(path) = self.in_path(name) {
                        return self.script(&path, args, io).await;
                    }
                    self.report_error(io, &format!("{name}: command not found")).await;
                    Ok(127)
                }
            }
        }
        .boxed_local()
    }

    /// Says that a writer was ended by SIGXFSZ, in bash's words and with the limit.
    async fn report_file_limit(&self, io: &Io) {
        let text = format!("File size limit exceeded (a file here has at most {} MiB)", FILE_LIMIT >> 20);
        let _ = io.stderr.line(&text).await; // it may be that file
    }

    async fn call(&self, name: &str, body: &Command, args: Vec<String>, io: &Io) -> Result<i32, Flow> {
        if !self.enter(io).await {
            self.state().calls -= 1;
            return Ok(1);
        }
        let saved = core::mem::replace(&mut self.state().args, args);
        self.state().locals.push(Default::default());
        self.state().functions_running.push(name.to_owned());
        let tested = self.state().tested;
        let r = self.command(body, io, tested).await;
        {
            let mut s = self.state();
            s.functions_running.pop();
            s.args = saved;
            s.calls -= 1;
            for (k, old) in s.locals.pop().unwrap_or_default() {
                match old {
                    Some(v) => s.vars.insert(k, v),
                    None => s.vars.remove(&k),
                };
            }
        }
        match r {
            Err(Flow::Return(s)) => Ok(s),
            r => r,
        }
    }

    /// Searches `$PATH` for an executable.
    fn in_path(&self, name: &str) -> Option<String> {
        let path = self.state().get("PATH").unwrap_or_default().to_owned();
        let files = path.split(':').map(|dir| self.path(&format!("{dir}/{name}")));
        let runs = |f: &String| self.shared.fs.stat(f).is_ok_and(|s| !s.dir && s.mode & 0o111 != 0);
        files.into_iter().find(runs)
    }
}

/// Returns the path at which a program appears to be installed.
pub fn program_path(name: &str) -> String {
    let own = STARTUP_MS.iter().any(|s| s.0 == name);
    format!("{}/{name}", if own { "/usr/local/bin" } else { "/usr/bin" })
}

fn base_name(name: &str) -> &str {
    ["/bin/", "/usr/bin/", "/usr/local/bin/"].iter().find_map(|d| name.strip_prefix(d)).unwrap_or(name)
}
