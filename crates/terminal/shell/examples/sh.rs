//! Runs a script in a fresh shell without a cluster: `cargo run -p etcdscope-shell --example sh -- 'echo hello'`.

use shell::{Fs, NoHost, Session, SessionEvent, tools};
use std::io::Write;
use std::rc::Rc;

fn main() {
    let script = std::env::args().nth(1).unwrap_or_default();
    let sim = sim::Sim::new(1);
    let emit = |e: SessionEvent| {
        if let SessionEvent::Output(d) = e {
            let _ = std::io::stdout().write_all(&d); // nobody may be reading
        }
    };
    let s =
        Session::new(&sim.process("terminal"), &Fs::new(), Rc::new(tools::commands()), Rc::new(NoHost), emit);
    let status = sim.block_on(async move { s.script(&script).await });
    std::process::exit(status.unwrap_or(1));
}
