//! Changes the EncryptionConfiguration. kube-apiserver reads it only at startup, so each change restarts the server.

use protocol::query::encryption::{Encryption, SECRET};
use protocol::{Input, Run, Tamper, ViewKind};

use crate::host;
use crate::state::view::ViewAction;
use crate::ui::Ui;
pub use protocol::query::turn_on::EXAMPLE;
use protocol::query::turn_on::TurnOn;

/// Returns a random 256-bit key in base64, like `head -c 32 /dev/urandom | base64`.
pub fn secret() -> String {
    host::random(32)
}

/// Sets the configuration of the server with this index, or of all. `None` turns encryption off.
pub fn configure(config: Option<String>, server: Option<usize>, paused: bool) {
    host::input(Input::Encryption { config, server });
    if paused {
        host::run(Run::Go { speed: 1000 });
    }
}

/// Encrypts the new writes of a resource such as `secrets` or `deployments.apps`. Opens the Encryption view instead if
/// the `current` configuration has to be edited by hand; see [`TurnOn`].
pub fn turn_on(ui: &Ui, current: &Encryption, resource: &str, paused: bool) {
    match TurnOn::plan(current, resource) {
        TurnOn::Done => {}
        TurnOn::Configure(config) => {
            configure(Some(config.replace(SECRET, &secret())), ui.server.encryption_target(), paused)
        }
        TurnOn::Edit => {
            ui.view.dispatch(ViewAction::Panel(None));
            ui.view.dispatch(ViewAction::Open(ViewKind::Encryption));
        }
    }
}

/// Changes stored values directly in etcd. A paused cluster resumes, so that the transaction can commit.
pub fn tamper(tamper: Tamper, paused: bool) {
    host::input(Input::Tamper(tamper));
    if paused {
        host::run(Run::Go { speed: 1000 });
    }
}
