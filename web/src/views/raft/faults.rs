//! Injects faults from the view's controls.

use protocol::Fault;
use yew::prelude::*;

use crate::actions::cluster;

/// Injects faults in order.
pub fn inject(faults: &[Fault]) {
    faults.iter().for_each(|fault| cluster::inject(fault.clone()));
}

/// Returns a click handler that injects faults.
pub fn on_click(faults: impl Into<Vec<Fault>>) -> Callback<MouseEvent> {
    let faults = faults.into();
    Callback::from(move |_| inject(&faults))
}
