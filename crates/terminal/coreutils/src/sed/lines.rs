//! Input lines, with lookahead for the last one.

use shell::Input;
use std::collections::VecDeque;

/// Reads lines across files, with one line of lookahead to detect the last.
pub(super) struct Lines {
    pub(super) inputs: VecDeque<Input>,
    pub(super) ahead: Option<Vec<u8>>,
    pub(super) end: u8,
    pub(super) number: u64,
}

impl Lines {
    async fn fetch(&mut self) {
        while self.ahead.is_none()
            && let Some(input) = self.inputs.front()
        {
            match input.record(self.end).await {
                Some(line) => self.ahead = Some(line),
                None => {
                    self.inputs.pop_front();
                }
            }
        }
    }

    /// Returns the next line without its terminator, and whether it had one.
    pub(super) async fn next(&mut self) -> Option<(Vec<u8>, bool)> {
        self.fetch().await;
        let mut line = self.ahead.take()?;
        self.number += 1;
        let ended = line.last() == Some(&self.end);
        if ended {
            line.pop();
        }
        Some((line, ended))
    }

    pub(super) async fn is_last(&mut self) -> bool {
        self.fetch().await;
        self.ahead.is_none()
    }
}
