//! Learn: the lessons and the learner's progress in them, the answers and their search.

pub mod assignment;
pub mod catalog;
pub mod course;
pub mod failure;
pub mod readiness;

use protocol::scenario::Example;

/// How far a lesson decides what the views offer and explain.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Guidance {
    /// There is no lesson.
    Free,
    /// A lesson gives the instructions, so the views make no suggestions of their own.
    Lesson,
    /// The same, and the learner is to find the way, so no button does the task.
    Challenge,
    /// A challenge in which finding the cause of a fault is the task, so no banner names it.
    Incident,
}

/// What Learn shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LearnPage {
    /// The search, the essential lessons and the list of the others.
    Index,
    /// The same, with the incidents in that list.
    Incidents,
    /// The same, with the answers in that list.
    Answers,
    /// The answer with this ID, or the index if there is none.
    Answer(String),
}

impl LearnPage {
    /// Parses the value of the URL's `learn` parameter.
    pub fn from_param(value: &str) -> LearnPage {
        match value {
            "" => LearnPage::Index,
            "incidents" => LearnPage::Incidents,
            "answers" => LearnPage::Answers,
            id => LearnPage::Answer(id.to_owned()),
        }
    }

    /// Reverses [`LearnPage::from_param`].
    pub fn param(&self) -> &str {
        match self {
            LearnPage::Index => "",
            LearnPage::Incidents => "incidents",
            LearnPage::Answers => "answers",
            LearnPage::Answer(id) => id,
        }
    }
}

/// The lesson that the page's URL refers to.
#[derive(Debug, PartialEq, Eq)]
pub struct LinkedLesson {
    /// Where its text is.
    pub source: LessonSource,
    /// Whether the URL is a shared link. In one that the page wrote, the lesson is already running, and may have come
    /// from a local file.
    pub is_shared: bool,
    /// Whether the link presents it.
    pub is_presented: bool,
}

/// Where the text of a [`LinkedLesson`] is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LessonSource {
    /// In the built-in lesson with this ID.
    Id(String),
    /// In this compressed assignment.
    Packed(String),
    /// In this script, whose slide with this index was on screen before a reload.
    Slide(protocol::slides::Script, usize),
}

/// Something that the user has chosen to start. It waits until the engine runs, and a later choice replaces it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Launch {
    /// The essential lesson that the start screen offers, by its number. The tour has 0.
    Course(usize),
    /// An example of the start screen.
    Example(Example),
    /// The built-in lesson or challenge with this ID.
    Lesson(String),
    /// The scenario of an answer.
    Scenario {
        /// The answer's ID.
        answer: String,
        /// Whether to keep it if it is running already, as after a reload. One with the user's inputs is always kept.
        keep_running: bool,
    },
}

impl Launch {
    /// Parses the name of a button of index.html's first screen.
    pub fn from_first_screen(name: &str) -> Option<Launch> {
        let example = Example::ALL.into_iter().find(|example| example.name() == name);
        example.map(Launch::Example).or((name == "tour").then_some(Launch::Course(0)))
    }

    /// Reports whether the start screen has its button, and so says that it is waiting.
    pub fn is_on_start_screen(&self) -> bool {
        matches!(self, Launch::Course(_) | Launch::Example(_))
    }
}
