//! `jobs`, `wait`, `fg`, `kill`, `trap`: commands in the background, and signals.

use crate::exec::{Flow, Job, Shell};
use crate::io::Io;
use crate::signal::{CONT, SIGNALS, STOP, STOP_GAP, number};

impl Shell {
    pub(super) async fn jobs(&self, option: Option<&str>, io: &Io) -> Result<i32, Flow> {
        let mut text = String::new();
        {
            let mut jobs = self.shared.jobs.borrow_mut();
            if !self.state().interactive {
                // A job killed by a signal is reported immediately or not at all.
                jobs.retain(|j| !j.signalled());
            }
            let run_process: Vec<&Job> = jobs.iter().filter(|j| j.number > 0).collect();
            let count = run_process.len();
            for (i, j) in run_process.into_iter().enumerate() {
                if option == Some("-p") {
                    text += &format!("{}\n", j.pid);
                    continue;
                }
                let mark = if i + 1 == count {
                    '+'
                } else if i + 2 == count {
                    '-'
                } else {
                    ' '
                };
                let pid = if option == Some("-l") { format!("{} ", j.pid) } else { String::new() };
                let (state, tail) = match j.done.get() {
                    None => ("Running".to_owned(), " &"),
                    Some(0) => ("Done".to_owned(), ""),
                    Some(143) => ("Terminated".to_owned(), ""),
                    Some(n) => (format!("Exit {n}"), ""),
                };
                text += &format!("[{}]{mark}  {pid}{state:<24}{}{tail}\n", j.number, j.text);
            }
            jobs.retain(|j| j.number == 0 || j.done.get().is_none());
        }
        self.print(io, &text).await
    }

    /// Returns the notices about finished jobs that precede a prompt.
    pub(crate) fn ended_jobs(&self) -> String {
        let mut jobs = self.shared.jobs.borrow_mut();
        let mut text = String::new();
        for j in jobs.iter() {
            let state = match j.done.get() {
                None => continue,
                Some(0) => "Done".to_owned(),
                Some(143) => "Terminated".to_owned(),
                Some(n) => format!("Exit {n}"),
            };
            text += &format!("[{}]+  {state:<24}{}\n", j.number, j.text);
        }
        jobs.retain(|j| j.done.get().is_none());
        text
    }

    /// The job that `%3`, `%%`, `%+`, `%-` or `%text` names; `None` for other words.
    fn job_number(&self, word: &str) -> Option<u32> {
        let name = word.strip_prefix('%')?;
        let jobs = self.shared.jobs.borrow();
        let found = match name {
            "" | "%" | "+" => jobs.last(),
            "-" => jobs.iter().rev().nth(1).or(jobs.last()),
            _ if name.bytes().all(|c| c.is_ascii_digit()) => return Some(name.parse().unwrap_or(0)),
            _ => jobs.iter().find(|j| j.text.starts_with(name)),
        };
        Some(found.map_or(0, |j| j.number))
    }

    fn take(&self, wanted: impl Fn(&Job) -> bool) -> Vec<Job> {
        let mut all = self.shared.jobs.borrow_mut();
        let (mine, rest) = core::mem::take(&mut *all).into_iter().partition(|j| wanted(j));
        *all = rest;
        mine
    }

    pub(super) async fn wait(&self, args: &[String], io: &Io) -> i32 {
        let mut status = 0;
        if args.is_empty() || args == ["-n"] {
            for j in self.take(|_| true) {
                let done = j.done.get();
                let ended = j.task.await;
                if !args.is_empty() {
                    status = done.or(ended).unwrap_or(143);
                }
            }
            return status;
        }
        for a in args.iter().filter(|a| !a.starts_with('-')) {
            let by_number = self.job_number(a);
            let id = by_number.unwrap_or_else(|| a.parse().unwrap_or(0));
            let jobs = self.take(|j| if by_number.is_some() { j.number == id } else { j.pid == id });
            if jobs.is_empty() {
                let known = id >= 1001 && id < self.next_pid() && by_number.is_none();
                if !known {
                    let text = match by_number {
                        Some(_) => format!("wait: {a}: no such job"),
                        None if a.parse::<u32>().is_err() => {
                            format!("wait: `{a}': not a pid or valid job spec")
                        }
                        None => format!("wait: pid {a} is not a child of this shell"),
                    };
                    self.report_error(io, &text).await;
                }
                status = 127;
            }
            for j in jobs {
                let done = j.done.get();
                let ended = j.task.await;
                status = done.or(ended).unwrap_or(143);
            }
        }
        status
    }

    /// `fg`: waits for a job as if it had not been started with `&`.
    pub(super) async fn foreground(&self, args: &[String], io: &Io) -> i32 {
        let last = self.shared.jobs.borrow().last().map(|j| j.number);
        let wanted = match args.first() {
            Some(a) => self.job_number(a).or_else(|| a.parse().ok()),
            None => last,
        };
        let Some(j) = self.take(|j| Some(j.number) == wanted).pop() else {
            let name = args.first().map_or("current", String::as_str);
            self.report_error(io, &format!("fg: {name}: no such job")).await;
            return 1;
        };
        let _ = io.stdout.write(format!("{}\n", j.text)).await; // the reader may have closed
        let done = j.done.get();
        done.or(j.task.await).unwrap_or(143)
    }

    /// `trap`: what to do on a signal, at the end (EXIT) and after failures (ERR).
    pub(super) async fn trap(&self, args: &[String], io: &Io) -> Result<i32, Flow> {
        let args = args.strip_prefix(&["--".to_owned()]).unwrap_or(args);
        let [action, on @ ..] = args else { return self.traps(&[], io).await };
        if action == "-p" {
            return self.traps(on, io).await;
        }
        let mut status = 0;
        for on in on {
            let name = match on.trim_start_matches("SIG") {
                "0" => "EXIT",
                own @ ("EXIT" | "ERR") => own,
                other => match SIGNALS.iter().find(|s| Some(s.1) == number(other)) {
                    Some(signal) => signal.0,
                    None => {
                        self.report_error(io, &format!("trap: {on}: invalid signal specification")).await;
                        status = 1;
                        continue;
                    }
                },
            };
            let mut s = self.state();
            if action == "-" {
                s.traps.remove(name);
            } else {
                s.traps.insert(name.to_owned(), action.clone());
            }
            let signals = s.traps.keys().any(|on| number(on).is_some());
            s.signals = signals.then(|| s.signals.take().unwrap_or_else(|| self.group.listen()));
        }
        Ok(status)
    }

    /// Prints the traps that are set, or those of some signals.
    async fn traps(&self, on: &[String], io: &Io) -> Result<i32, Flow> {
        let wanted = |name: &str| on.is_empty() || on.iter().any(|o| o.trim_start_matches("SIG") == name);
        let mut all: Vec<(String, String)> =
            self.state().traps.clone().into_iter().filter(|t| wanted(&t.0)).collect();
        all.sort_by_key(|t| number(&t.0).unwrap_or(if t.0 == "EXIT" { 0 } else { 99 }));
        let line = |(name, action): (String, String)| {
            let signal = if number(&name).is_some() { "SIG" } else { "" };
            format!("trap -- '{}' {signal}{name}\n", action.replace('\'', "'\\''"))
        };
        let text: String = all.into_iter().map(line).collect();
        self.print(io, &text).await
    }

    pub(super) async fn kill(&self, args: &[String], io: &Io) -> Result<i32, Flow> {
        if let [option, signal] = args
            && option == "-l"
        {
            // Converts between names and numbers. Exit status 128 + N means signal N.
            let wanted = signal.parse::<i32>().ok().map(|n| if n > 128 { n - 128 } else { n });
            let found = match wanted {
                Some(n) => SIGNALS.iter().find(|s| s.1 == n).map(|s| s.0.to_owned()),
                None => number(signal).map(|n| n.to_string()),
            };
            let Some(found) = found else {
                self.report_error(io, &format!("kill: {signal}: invalid signal specification")).await;
                return Ok(1);
            };
            return self.print(io, &format!("{found}\n")).await;
        }
        if args.first().is_some_and(|a| a == "-l") {
            let names: Vec<String> = SIGNALS.iter().map(|(n, i)| format!("{i}) SIG{n}")).collect();
            let _ = io.stdout.line(&names.join("  ")).await; // the reader may have closed
            return Ok(0);
        }
        let mut signal = 15;
        let mut targets = Vec::new();
        let mut it = args.iter();
        while let Some(a) = it.next() {
            let name = match a.as_str() {
                "-s" | "-n" => it.next().cloned(),
                a if a.starts_with('-') && targets.is_empty() => Some(a[1..].to_owned()),
                _ => None,
            };
            let Some(name) = name else {
                targets.push(a.clone());
                continue;
            };
            match number(&name) {
                Some(n) => signal = n,
                None => {
                    self.report_error(io, &format!("kill: {name}: invalid signal specification")).await;
                    return Ok(1);
                }
            }
        }
        if targets.is_empty() {
            let usage = "kill: usage: kill [-s sigspec | -n signum | -sigspec] pid | jobspec ... or kill -l [sigspec]";
            let _ = io.stderr.line(usage).await; // the reader may have closed
            return Ok(2);
        }
        let mut status = 0;
        for a in &targets {
            let by_number = self.job_number(a);
            let id = by_number.unwrap_or_else(|| a.parse().unwrap_or(0));
            let is_job = by_number.is_some() || self.shared.jobs.borrow().iter().any(|job| job.pid == id);
            if signal == STOP && (is_job || id == self.pid()) {
                let _ = io.stderr.line(STOP_GAP).await; // the reader may have closed
                status = 1;
                continue;
            }
            let found = {
                let jobs = self.shared.jobs.borrow();
                let job = jobs.iter().find(|j| {
                    j.done.get().is_none() && if by_number.is_some() { j.number == id } else { j.pid == id }
                });
                job.inspect(|j| {
                    // Signal 0 only tests for existence; others kill a job that has no handler.
                    if signal != 0 && signal != CONT && (signal == 9 || !j.group.send(signal)) {
                        j.task.abort();
                        j.done.set(Some(128 + signal));
                    }
                    if signal != 0 && signal != CONT {
                        j.killed.set(Some(self.shared.sim.now()));
                    }
                })
                .is_some()
            };
            let sent =
                if found || by_number.is_some() { None } else { self.signal_program(id, signal, io).await };
            status |= i32::from(sent == Some(false));
            let found = found || sent.is_some();
            let own = id == self.pid() && by_number.is_none();
            if own && signal != 0 && signal != CONT {
                self.signalled(signal, io).await?;
            }
            if !found && !own {
                let text = match by_number {
                    Some(_) => format!("kill: {a}: no such job"),
                    None if a.parse::<i64>().is_err() => {
                        format!("kill: {a}: arguments must be process or job IDs")
                    }
                    None => format!("kill: ({a}) - No such process"),
                };
                self.report_error(io, &text).await;
                status = 1;
            }
        }
        Ok(status)
    }
}
