use shell::{Fs, NoHost, Session, SessionEvent};
use sim::Sim;
use std::cell::RefCell;
use std::rc::Rc;

/// Runs a script in a new simulation and returns its output and exit status.
pub fn run(script: &str) -> (String, i32) {
    let sim = Sim::new(1);
    let out: Rc<RefCell<Vec<u8>>> = Rc::default();
    let o = out.clone();
    let emit = move |e: SessionEvent| {
        if let SessionEvent::Output(d) = e {
            o.borrow_mut().extend_from_slice(&d);
        }
    };
    let s = Session::new(
        &sim.process("terminal"),
        &Fs::new(),
        Rc::new(coreutils::commands()),
        Rc::new(NoHost),
        emit,
    );
    let script = script.to_owned();
    let status = sim.block_on(async move { s.script(&script).await }).expect("the script ends");
    let text = String::from_utf8_lossy(&out.borrow()).into_owned();
    (text, status)
}

#[track_caller]
pub fn check(script: &str, expected: &str) {
    let (text, _) = run(script);
    assert_eq!(text, expected, "{script}");
}
