//! The three places of the top bar.

use crate::session::Session;
use crate::view::View;

/// A part of the product.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// The views of a cluster, without a lesson.
    Playground,
    /// Learn, or a lesson.
    Learn,
    /// The teacher's tools, or a cluster that they have started.
    Teach,
}

impl Place {
    /// Returns where the user is.
    pub fn of(session: &Session, view: &View) -> Place {
        let is_teaching = view.teach.is_some() || session.kind.is_for_teacher();
        if view.learn.is_some() || !is_teaching && session.lesson.is_some() {
            Place::Learn
        } else if is_teaching {
            Place::Teach
        } else {
            Place::Playground
        }
    }
}
