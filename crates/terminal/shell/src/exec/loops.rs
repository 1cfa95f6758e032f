//! Loops: `while`, `until`, `for`, `select`.

use super::{Flow, Shell};
use crate::ast::{List, Word};
use crate::io::Io;

impl Shell {
    /// Returns a loop's words, or the positional parameters.
    pub(crate) async fn items(&self, words: Option<&Vec<Word>>, io: &Io) -> Result<Vec<String>, Flow> {
        match words {
            Some(w) => self.fields(w, io).await,
            None => Ok(self.state().args.clone()),
        }
    }

    /// Runs one iteration and returns whether to continue.
    async fn turn(&self, body: &List, io: &Io, tested: bool, status: &mut i32) -> Result<bool, Flow> {
        let ran = self.list(body, io, tested).await;
        *status = ran.unwrap_or(0); // `break` and `continue` succeed
        match ran {
            Ok(_) => {}
            Err(Flow::Break(1)) => return Ok(false),
            Err(Flow::Break(n)) => return Err(Flow::Break(n - 1)),
            Err(Flow::Continue(1)) => {}
            Err(Flow::Continue(n)) => return Err(Flow::Continue(n - 1)),
            Err(f) => return Err(f),
        }
        self.shared.sim.sleep(crate::TURN).await;
        Ok(true)
    }

    pub(crate) async fn while_loop(
        &self,
        until: bool,
        condition: &List,
        body: &List,
        io: &Io,
        tested: bool,
    ) -> Result<i32, Flow> {
        let mut status = 0;
        while (self.list(condition, io, true).await? == 0) != until
            && self.turn(body, io, tested, &mut status).await?
        {}
        Ok(status)
    }

    pub(crate) async fn for_loop(
        &self,
        (name, head): (&str, &str),
        items: Vec<String>,
        body: &List,
        io: &Io,
        tested: bool,
    ) -> Result<i32, Flow> {
        let mut status = 0;
        for item in items {
            self.show(head, io).await;
            self.state().set(name, item);
            if !self.turn(body, io, tested, &mut status).await? {
                break;
            }
        }
        Ok(status)
    }

    /// Runs `for ((init; condition; step))`, with `init` already evaluated.
    pub(crate) async fn arith_loop(
        &self,
        condition: &Word,
        step: &Word,
        body: &List,
        io: &Io,
        tested: bool,
    ) -> Result<i32, Flow> {
        let mut status = 0;
        while (condition.0.is_empty() || self.arith_command(condition, io).await? != 0)
            && self.turn(body, io, tested, &mut status).await?
        {
            self.arith_command(step, io).await?;
        }
        Ok(status)
    }

    /// Prints a numbered menu and runs the body for each choice until end of input.
    pub(crate) async fn select_loop(
        &self,
        name: &str,
        items: Vec<String>,
        body: &List,
        io: &Io,
        tested: bool,
    ) -> Result<i32, Flow> {
        let (mut status, mut show) = (0, true);
        let width = items.len().to_string().len();
        let menu: String = (1..).zip(&items).map(|(n, item)| format!("{n:>width$}) {item}\n")).collect();
        while !items.is_empty() {
            let prompt = self.state().get("PS3").unwrap_or("#? ").to_owned();
            let text = if show { format!("{menu}{prompt}") } else { prompt };
            let _ = io.stderr.write(text).await; // the reader may have closed
            let Some(line) = io.stdin.line().await else {
                let _ = io.stdout.write("\n").await; // the reader may have closed
                return Ok(1);
            };
            let line = String::from_utf8_lossy(&line).into_owned();
            show = line.is_empty();
            if show {
                continue;
            }
            let chosen = line.trim().parse::<usize>().ok().and_then(|n| items.get(n.checked_sub(1)?));
            self.state().set(name, chosen.cloned().unwrap_or_default());
            self.state().set("REPLY", line);
            if !self.turn(body, io, tested, &mut status).await? {
                break;
            }
        }
        Ok(status)
    }
}
