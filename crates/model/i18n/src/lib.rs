//! Every sentence of the page, in the reader's language, from static/locales.
//!
//! Each key is a constant in [`msg`]. [`T::s`] returns its text, and [`say!`] fills in its variables:
//!
//! ```
//! use i18n::{Lang, T, msg, say};
//!
//! assert_eq!(T(Lang::Ko).s(msg::LANGUAGE), "언어");
//! assert_eq!(say!(T(Lang::En), msg::ROTATE_REMOVE_BREAKS, n = 1), "1 value would become unreadable.");
//! ```
//!
//! In a text, `{name}` is replaced by a value, and `{n|key|keys}` chooses by whether the value `n` is "1". Texts that
//! the upstream programs print never come through here: they are shown as they are.

pub mod availability;
pub mod backup;
pub mod breakpoints;
pub mod cache;
pub mod call;
pub mod changes;
pub mod cluster_events;
pub mod command;
pub mod conclusion;
mod excerpt;
pub mod explain;
pub mod faults;
pub mod headline;
mod key;
pub mod lesson;
pub mod merge;
mod message;
pub mod metrics;
mod number;
pub mod outcome;
pub mod outline;
pub mod raft;
pub mod raft_messages;
pub mod raft_write;
pub mod read;
pub mod sizing;
pub mod terms;
mod tone;
pub mod verification;
pub mod versions;

pub use key::key_text;
pub use message::{Argument, Msg, T, Variable, Variables, msg, variables, vars};
pub use number::{clock, duration, num, percent};
pub use protocol::format_size as size;
pub use protocol::lesson::Lang;
