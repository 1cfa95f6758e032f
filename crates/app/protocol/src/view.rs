//! What the page looks at, and what it asks while someone types. None of this changes the world.

use serde::{Deserialize, Serialize};
use trace::Stage;

use crate::lesson::Lang;
use crate::query::{Query, SubscriptionId};
use crate::{TermId, TraceId};

/// Commands that only look.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum View {
    /// Opens a window, or changes what an open one shows; its content is sent at once.
    Subscribe {
        /// A new one opens a window; that of an open window changes it.
        id: SubscriptionId,
        /// What it is to show.
        query: Query,
    },
    /// Closes a window: nothing more is sent for it.
    Unsubscribe {
        /// As in [`View::Subscribe`].
        id: SubscriptionId,
    },
    /// Bytes that someone brings along, for [`crate::query::Source::DecoderInput`]; they replace those before.
    SetDecoderInput {
        /// A file, or what was pasted; found out from the bytes: `hexdump -C`, base64, `etcdctl -w json`, ….
        data: Vec<u8>,
    },
    /// Which request stepping, the now bar and the pipeline are about.
    Follow(Follow),
    /// Stages at which any request that matches pauses the world (stepping aside).
    Breakpoints(Vec<Breakpoint>),
    /// Reads an editor's text as the API server would; answered by [`crate::Event::Diagnostics`].
    Check {
        /// The page's number for this question: the answer has it too.
        ask: u32,
        /// A manifest of one or more documents; one that begins with `#!` is a shell script.
        text: String,
    },
    /// Fields that may stand at byte `at` of a manifest; answered by [`crate::Event::Suggestions`].
    Suggest {
        /// The page's number for this question: the answer has it too.
        ask: u32,
        /// The whole manifest, finished or not.
        text: String,
        /// The cursor's byte offset; moved back when it lies within a character.
        at: u32,
    },
    /// Words that may stand at byte `at` of a terminal's line; answered by [`crate::Event::Completions`].
    Complete {
        /// The page's number for this question: the answer has it too.
        ask: u32,
        /// Whose files and shell the words are looked up with.
        term: TermId,
        /// The line so far, also what stands after the cursor.
        line: String,
        /// The cursor's byte offset.
        at: u32,
    },
    /// What a lesson's file says of itself, for a list of lessons; answered by [`crate::Event::Lesson`].
    Lesson {
        /// The page's number for this question: the answer has it too.
        ask: u32,
        /// The lesson's file.
        text: String,
        /// The language of the answer.
        lang: Lang,
    },
}

/// Which request is followed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Follow {
    /// None: steps stop at whatever request moves.
    Nothing,
    /// This one.
    Trace(TraceId),
    /// The next write that this terminal's commands cause; the last request of a command that ends without one.
    NextWrite(TermId),
}

/// A stop for every request that matches.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Breakpoint {
    /// The stage.
    pub stage: Stage,
    /// Only this request.
    pub trace: Option<TraceId>,
    /// Only requests with this verb (`PUT`) or for this resource (`configmaps`); empty: any.
    pub verb: String,
    /// Plural, as it stands in the path of the request.
    pub resource: String,
}

/// One thing wrong with a text, in the original's words. Lines and columns count from 1, columns in characters.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Diagnostic {
    /// Where it begins.
    pub line: u32,
    /// Where it begins.
    pub column: u32,
    /// Where it ends.
    pub end_line: u32,
    /// One after its last character.
    pub end_column: u32,
    /// As the API server, kubectl or the shell would print it.
    pub message: String,
}

/// A word that may stand at the cursor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Suggestion {
    /// What is inserted in place of the word at the cursor; a field ends with `:`.
    pub text: String,
    /// A type or a short note in the originals' words, e.g. `[]Container`; may be empty.
    pub detail: String,
}
