//! Does what people do with a backup of a cluster, on a database file that [`inspect`] has indexed.
//!
//! ```text
//!   Source ─▶ Backup ── a revision ───▶ State ─┬─▶ entries ─▶ export     YAML that a real cluster accepts
//!                                              ├─▶ compare               with another State
//!                                              ├─▶ census ─▶ verify      keys and versions in use; the verdict
//!                                              └─▶ ClusterCopy ─▶ World  for kubectl
//! ```
//!
//! The values stay in the file, which can be larger than the memory. Reading one is `async`, because a browser supplies
//! the bytes later. The command's source is always ready.

#![warn(missing_docs)]

mod census;
mod check;
mod compare;
mod copy;
mod export;
mod file;
mod past;
mod release;
mod startup;
mod state;
mod verify;

pub use census::{StoredForm, census, stored_forms};
pub use compare::{Secrets, compare};
pub use copy::{ClusterCopy, CopyOptions};
pub use export::{Form, Manifest, Objects, export, old_object};
pub use file::{Backup, OpenError, Source};
pub use startup::Settings;
pub use state::{Entry, Selection, State};
pub use verify::verify;
