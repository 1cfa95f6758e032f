//! Holding a request at a stage while the world goes on, and letting it go: how a conflict is made by hand.

use protocol::query::{Held, Now};
use protocol::{Input, Run};
use trace::Stage;

use crate::host;
use crate::path;
use crate::ui::Ui;

use super::step;

/// The last stage at which holding one request holds nobody else: behind it a member works for everyone.
const LAST: Stage = Stage::Propose;

/// Where the followed request can be held: before its next stage, unless it is held already or has ended.
pub fn place(now: &Now) -> Option<(u64, Stage)> {
    let next = now.next.filter(|_| now.ended.is_none() && held(now).is_none())?;
    let behind = path::number(next)? > path::number(LAST)?;
    now.trace.filter(|_| !behind).map(|trace| (trace, next))
}

/// The hold at which the followed request waits.
pub fn held(now: &Now) -> Option<&Held> {
    now.holds.iter().find(|h| h.trace.is_some() && h.trace == now.trace)
}

/// The request waits before a stage, and the world goes on.
pub fn begin(trace: u64, stage: Stage, speed: u32) {
    host::input(Input::Hold { trace: Some(trace), stage });
    host::run(Run::Go { speed });
}

/// Ends a hold.
pub fn release(held: &Held) {
    host::input(Input::Release { trace: held.trace, stage: held.stage });
}

/// Ends the hold of the followed request and stops at its next stage.
pub fn release_and_step(ui: &Ui, now: &Now) {
    if let Some(held) = held(now) {
        release(held);
    }
    step::next_stage(ui);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_request_is_held_where_it_holds_nobody_else() {
        let at = |next| Now { trace: Some(7), next: Some(next), ..Now::default() };
        assert_eq!(place(&at(Stage::ClientTxn)), Some((7, Stage::ClientTxn)));
        assert_eq!(place(&at(Stage::Propose)), Some((7, Stage::Propose)));
        assert_eq!(place(&at(Stage::Apply)), None);
        let hold = Held { trace: Some(7), stage: Stage::Codec, waiting: vec![] };
        let now = Now { holds: vec![hold], ..at(Stage::Codec) };
        assert!(held(&now).is_some() && place(&now).is_none());
    }
}
