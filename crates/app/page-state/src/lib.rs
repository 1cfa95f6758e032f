//! The page's state, as Yew reducers. Nothing here calls the browser or the engine.
//!
//! [`session`] is what the worker has reported, [`view`] what is open and selected, and [`highlight`] the highlighted
//! field. [`query`] gets each view its data.

#![warn(missing_docs)]

pub mod api_server;
pub mod assignment;
pub mod bytes;
pub mod changes;
pub mod changes_arrow;
pub mod cluster_changes;
pub mod connection;
pub mod course;
pub mod diagram;
pub mod documents;
pub mod drafts;
pub mod encryption;
pub mod example;
pub mod excerpt;
pub mod faults;
pub mod file_rules;
pub mod files;
#[doc(hidden)]
pub mod fixtures;
pub mod frame;
pub mod freshness;
pub mod highlight;
pub mod inspected;
pub mod key_list;
mod key_material;
pub mod keys;
pub mod layout;
pub mod lesson_step;
pub mod lesson_view;
pub mod notice;
pub mod page_scale;
pub mod query;
pub mod quorum;
pub mod raft_layout;
pub mod raft_log;
pub mod recording;
pub mod scenario;
pub mod selection;
pub mod session;
pub mod share;
pub mod short_names;
pub mod sizing;
pub mod sizing_answer;
pub mod snapshot;
pub mod stage_source;
pub mod stepper;
pub mod storage;
pub mod teach;
pub mod terminals;
pub mod time_scale;
pub mod upload;
pub mod view;
pub mod view_kind;

use std::ops::Deref;
use std::rc::Rc;

/// A shared value that is compared by identity, which makes comparing properties cheap.
#[derive(Debug, Default)]
pub struct Ptr<T>(Rc<T>);

impl<T> Ptr<T> {
    /// Wraps a value, which is equal only to its clones.
    pub fn new(value: T) -> Self {
        Ptr(Rc::new(value))
    }
}

impl<T> Clone for Ptr<T> {
    fn clone(&self) -> Self {
        Ptr(self.0.clone())
    }
}

impl<T> PartialEq for Ptr<T> {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl<T> Deref for Ptr<T> {
    type Target = T;
    fn deref(&self) -> &T {
        &self.0
    }
}
