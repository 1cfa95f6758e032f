//! What `etcdscope` does on a terminal.

use nix::sys::signal::{Signal, kill};
use nix::sys::termios::{LocalFlags, tcgetattr};
use nix::unistd::Pid;
use std::fs::File;
use std::io::{Read, Write};
use std::process::{Child, Command};

const PROMPT: &str = "~ $ ";

/// The program on a pseudo-terminal.
struct Terminal {
    child: Child,
    master: File,
}

impl Terminal {
    fn start(args: &[&str]) -> Terminal {
        let pty = nix::pty::openpty(None, None).unwrap();
        let slave = || pty.slave.try_clone().unwrap();
        let mut command = Command::new(env!("CARGO_BIN_EXE_etcdscope"));
        command.args(args).args(["--world=etcd", "--members=1"]).env("TERM", "xterm");
        let child = command.stdin(slave()).stdout(slave()).stderr(slave()).spawn().unwrap();
        Terminal { child, master: pty.master.into() }
    }

    /// Types keys, and reads the screen up to each of the texts in turn. Returns what it has read.
    fn press(&mut self, keys: &str, expected: &[&str]) -> String {
        let mut all = String::new();
        self.master.write_all(keys.as_bytes()).unwrap();
        for text in expected {
            let (mut screen, mut byte) = (Vec::new(), [0]);
            while !screen.ends_with(text.as_bytes()) {
                let is_read = self.has_output() && self.master.read_exact(&mut byte).is_ok();
                assert!(is_read, "no {text:?} in {:?}", String::from_utf8_lossy(&screen));
                screen.extend(byte);
            }
            all += &String::from_utf8_lossy(&screen);
        }
        all
    }

    /// Waits for output. The limit only keeps a failure from hanging.
    fn has_output(&self) -> bool {
        use nix::poll::{PollFd, PollFlags, poll};
        let output = PollFd::new(std::os::fd::AsFd::as_fd(&self.master), PollFlags::POLLIN);
        poll(&mut [output], 60_000u16) == Ok(1)
    }
}

impl Drop for Terminal {
    fn drop(&mut self) {
        let _ = self.child.kill().and_then(|()| self.child.wait());
    }
}

#[test]
fn ctrl_c_ends_the_command_and_keeps_the_cluster() {
    let mut terminal = Terminal::start(&["run"]);
    terminal.press("", &["Starting the cluster", PROMPT]);
    terminal.press("etcdctl put k v\r", &["OK\r\n", PROMPT]);
    for command in ["sleep 3600", "while :; do :; done"] {
        terminal.press(&format!("echo $((6 * 7)); {command}\r"), &["42\r\n"]);
        kill(Pid::from_raw(terminal.child.id() as i32), Signal::SIGINT).unwrap();
        terminal.press("", &[PROMPT]);
        terminal.press("echo $?\r", &["130\r\n", PROMPT]);
    }
    terminal.press("exit\x03", &["\n", PROMPT]);
    terminal.press("etcdctl get k; exit 7\r", &["k\r\nv\r\n"]);
    assert_eq!(terminal.child.wait().unwrap().code(), Some(7));
}

#[test]
fn lines_are_edited_and_reach_whoever_reads_them() {
    let mut terminal = Terminal::start(&["run"]);
    terminal.press("", &[PROMPT]);
    terminal.press("etcdc\tput k v\r", &["OK\r\n", PROMPT]);
    terminal.press("\x1b[A\x7fw --prev-kv\r", &["OK\r\nk\r\nv\r\n", PROMPT]);
    // The prompt must not erase output without a line feed.
    terminal.press("printf %x 3054\r", &["bee\r\n", PROMPT]);
    terminal.press("wc -c\rfo\tur\r\x04", &["6\r\n", PROMPT]);
    terminal.press("tr a-z A-Z | sort\runfinished\x04\0", &["UNFINISHED\r\n", PROMPT]);
    let pasted = "\x1b[200~tr a-z A-Z <<E\nhere\nE\nread n\n20\necho $((n + 1))\x1b[201~\r";
    terminal.press(pasted, &["HERE\r\n21\r\n", PROMPT]);
    terminal.press("\x04", &["\n"]);
    assert_eq!(terminal.child.wait().unwrap().code(), Some(0));
}

#[test]
fn read_can_hide_its_input() {
    let mut terminal = Terminal::start(&["run"]);
    terminal.press("", &[PROMPT]);
    // The editor has the terminal once it draws the question again.
    terminal.press("read -sp $((6 * 7)): p; echo ${#p} letters\r", &["42:", "42:"]);
    let screen = terminal.press("qqq\r", &["3 letters", PROMPT]);
    assert!(!screen.contains('q'), "{screen:?}");
    terminal.press("read -p $((6 * 7)): p\r", &["42:", "42:"]);
    terminal.press("qqq\r", &["qqq", PROMPT]);
}

#[test]
fn a_signal_restores_the_mode_of_the_terminal() {
    let echoes =
        |terminal: &Terminal| tcgetattr(&terminal.master).unwrap().local_flags.contains(LocalFlags::ECHO);
    for (signal, status) in [(Signal::SIGTERM, 143), (Signal::SIGHUP, 129)] {
        let mut terminal = Terminal::start(&["run"]);
        terminal.press("", &[PROMPT]);
        assert!(!echoes(&terminal));
        kill(Pid::from_raw(terminal.child.id() as i32), signal).unwrap();
        assert_eq!(terminal.child.wait().unwrap().code(), Some(status));
        assert!(echoes(&terminal));
    }
}

#[test]
fn serve_says_how_to_connect() {
    let dir = concat!(env!("CARGO_TARGET_TMPDIR"), "/serve-on-a-terminal");
    Terminal::start(&["serve", "--dir", dir])
        .press("", &["in another terminal", &format!(". '{dir}/etcd.env'")]);
}
