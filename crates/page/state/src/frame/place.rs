//! The three places of the top bar.

use crate::session::Session;
use crate::view::View;

/// A part of the product.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// The views of a cluster, outside a learner's lesson.
    Playground,
    /// Learn, or a lesson.
    Learn,
    /// The teacher's tools.
    Teach,
}

impl Place {
    /// Returns where the user is.
    pub fn of(session: &Session, view: &View) -> Place {
        let is_learning = session.lesson.is_some() && !session.kind.is_for_teacher();
        if view.teach.is_some() {
            Place::Teach
        } else if view.learn.is_some() || is_learning {
            Place::Learn
        } else {
            Place::Playground
        }
    }
}
