//! Incremental input, so that the values of a watch are processed as they arrive.

use bytes::Bytes;
use shell::Cmd;
use sim::Duration;

/// Idle time after a complete value before it is processed.
const PAUSE: Duration = Duration::from_millis(5);

/// Scanner state within a stream of JSON values.
#[derive(Default)]
struct Open {
    depth: u32,
    string: bool,
    escape: bool,
}

impl Open {
    fn follow(&mut self, text: &[u8]) {
        for b in text {
            match b {
                _ if self.escape => self.escape = false,
                b'\\' if self.string => self.escape = true,
                b'"' => self.string = !self.string,
                _ if self.string => {}
                b'{' | b'[' => self.depth += 1,
                b'}' | b']' => self.depth = self.depth.saturating_sub(1),
                _ => {}
            }
        }
    }
}

/// Reads standard input until the writer pauses after a line of complete values. Also reports end of input.
pub(super) async fn arrived(cmd: &Cmd, raw: bool) -> (Bytes, bool) {
    let (mut data, mut open) = (Vec::new(), Open::default());
    loop {
        let whole = data.ends_with(b"\n") && (raw || open.depth == 0 && !open.string);
        let next = cmd.io.stdin.read();
        let next = if whole {
            match cmd.sim().timeout(PAUSE, next).await {
                Ok(next) => next,
                Err(_) => return (data.into(), false),
            }
        } else {
            next.await
        };
        let Some(chunk) = next else { return (data.into(), true) };
        open.follow(&chunk);
        data.extend_from_slice(&chunk);
    }
}
