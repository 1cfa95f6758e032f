//! What the page must do outside its state. `web/src/effects` performs it.

use std::rc::Rc;

use i18n::Lang;
use protocol::host::Boot;
use protocol::slides::Script;
use protocol::socket::RelayInfo;
use protocol::teach::{Job, MarkingSchemes};
use protocol::worker::{ClusterKind, Request};
use protocol::{Command, Event, QueryResult, SubscriptionId, TermId, snapshot};

use super::{EffectResult, LessonUse, TypedLine};
use crate::components::files::handler::Handler;
use crate::components::files::upload::BrowserFile;
use crate::learn::LinkedLesson;
use crate::learn::assignment::{Assignment, AssignmentChange};
use crate::ptr::Ptr;
use crate::query;
use crate::teach::library::LibraryChange;
use crate::teach::slides::ShowOrigin;

/// One thing to do. A result returns as an [`EffectResult`], or as an action if it only has to be stored.
#[derive(Debug, PartialEq)]
pub enum Effect {
    /// Sends a command to the engine.
    Send(Command),
    /// Sends a request to the cluster's worker.
    Post(Request),
    /// Replaces that worker, which does not respond.
    Stop,
    /// Brings a connected cluster to the present date, and runs it.
    CatchUp(RelayInfo),
    /// Passes a result to the components that have subscribed to it.
    Deliver(query::QueryOrigin, SubscriptionId, QueryResult),
    /// Starts to read a database file. With `true`, it is to be compared with the open one.
    OpenSnapshot(BrowserFile, bool),
    /// Sends a request to the worker of the open file, or with `None` terminates that.
    Snapshot(Option<snapshot::Request>),
    /// Runs jobs in background workers.
    Jobs(Vec<Job>, JobPurpose),
    /// Changes the terminals' screens.
    Terminals(TerminalEffect),
    /// Returns this result after this many milliseconds.
    After(u32, EffectResult),
    /// Downloads the answers.
    Catalog(Lang),
    /// Downloads the built-in lessons.
    Lessons(LessonUse),
    /// Decompresses the assignment in a link.
    Unpack(String, LinkedLesson),
    /// Reads the stored assignments, which another tab may have changed, and changes them.
    Assignments(Option<AssignmentChange>),
    /// Likewise for the teacher's copies of exercises.
    Library(Option<LibraryChange>),
    /// Reads the result files that the teacher has added in earlier visits, and which results were accepted.
    LoadClass,
    /// Deletes them.
    ClearClass,
    /// Stores the preference with this name.
    Store(&'static str, String),
    /// Asks the browser not to evict what is stored.
    PersistStorage,
    /// Clears the terminals and their history, and replaces the editor's documents with the stored ones.
    DiscardText,
    /// Passes the text of a file to the exercise editor, which owns the drafts.
    AddDraft(Handler<String>, String),
    /// Saves a file with this name to the user's computer.
    Download(String, Vec<u8>),
    /// Saves the view as a picture with this name.
    SavePicture(String),
    /// Uses the click that is being handled to allow a later [`Effect::Copy`].
    ReserveCopy,
    /// Shows a link, and copies it. If the browser refuses, the link is selected instead.
    Copy(LinkTarget),
    /// Moves the keyboard focus, usually because the button that has it is about to disappear.
    Focus(FocusTarget),
    /// Reloads the page.
    Reload,
}

/// What a set of jobs is for, with what is needed to tell whether its result still applies.
#[derive(Debug, PartialEq)]
pub enum JobPurpose {
    /// Validates this text of a link or file.
    Open(Ptr<String>),
    /// Summarizes these assignments for Learn.
    List(Ptr<Vec<Assignment>>, Lang),
    /// Divides a script into slides.
    Present(Ptr<Script>, ShowOrigin),
    /// Grades the result file with this ID.
    Grade(u32, Rc<MarkingSchemes>),
    /// Validates a file of teacher's copies.
    AddCopy(String),
    /// Parses this text of the draft.
    Validate(String),
    /// Plays the solution of this text.
    Check(String),
    /// Solves the earlier steps for the preview with this number.
    Preview(u32, Box<Boot>),
    /// Starts the cluster of each draft that is to be handed out.
    HandOut,
    /// Lays out the worksheet, or with `true` the answer key.
    Print(bool),
}

/// A change to the terminals' screens, whose text is not part of the state.
#[derive(Debug, PartialEq)]
pub enum TerminalEffect {
    /// Starts or stops buffering what is typed, while the cluster is being replaced.
    Hold(bool),
    /// Stores the screens for the next visit.
    Save,
    /// Shows those of the last visit.
    Load,
    /// Opens the terminals in a new cluster. With `true`, its inputs are about to be replayed.
    Begin(ClusterKind, bool),
    /// Redraws them as they were after the response with this number. With `true`, that is in the past.
    Rewind(u64, bool),
    /// Shows the events of the response with this number.
    Output(u64, Vec<Event>),
    /// Waits for the prompt of a line's terminal, in place of any other line.
    Prompt(TypedLine),
    /// Types a line, which the terminal then reports like one of the user's.
    Type(TermId, String),
}

/// What a link opens.
#[derive(Clone, Debug, PartialEq)]
pub enum LinkTarget {
    /// The cluster in this payload, at the current view.
    Cluster(String),
    /// The built-in lesson with this ID.
    Lesson(String),
    /// The exercise with this text.
    Exercise(String),
    /// This URL.
    Url(String),
}

/// An element that takes the keyboard focus.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FocusTarget {
    /// The main area.
    View,
    /// The transport's main button, or the main area if there is none.
    Primary,
    /// The same, once the transport has been drawn.
    NextPrimary,
    /// The first terminal, once it has been drawn.
    Terminal,
}
