//! The presentation that is being given: its slide, and what each press does. See [`protocol::slides`].

use protocol::slides::{Deck, Script, Slide};
use protocol::{Mode, RunProgress};

use super::TeachTab;
use crate::ptr::Ptr;

/// Where a presentation was started, and returns to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ShowOrigin {
    /// One of the teacher's tools.
    Teach(TeachTab),
    /// The lesson with this ID, in the step with this index.
    Lesson(String, usize),
    /// A link.
    Link,
    /// A reload of the page, at the slide with this index.
    Reload(usize),
}

/// How the cluster is getting to the slide.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Motion {
    /// It has arrived.
    Still,
    /// From the slide before, within this many milliseconds.
    Forward(u32),
    /// From anywhere else.
    Jump,
}

/// A presentation whose cluster is running.
#[derive(Clone, Debug, PartialEq)]
pub struct Show {
    /// What is presented, for a reload.
    pub script: Ptr<Script>,
    /// Its slides.
    pub deck: Ptr<Deck>,
    /// Where it returns to.
    pub origin: ShowOrigin,
    /// The index of the slide on screen.
    pub index: usize,
    /// Whether the cluster has got there.
    pub motion: Motion,
}

/// The presentation that is being given, and the one that is about to replace it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Slides {
    /// The script that a job is playing.
    pub preparing: Option<(Ptr<Script>, ShowOrigin)>,
    /// The presentation whose cluster has been requested.
    pub starting: Option<Show>,
    /// The presentation of the running cluster.
    pub show: Option<Show>,
}

/// A change to the [`Slides`].
pub enum SlideAction {
    /// A job has begun to play this script.
    Prepare(Ptr<Script>, ShowOrigin),
    /// It has ended, with or without slides.
    Prepared(Ptr<Script>, Option<Deck>),
    /// The forward key. Off the script, it returns to the slide, and while a press is being played, it completes that.
    Forward,
    /// The back key. Off the script, it returns to the slide too.
    Back,
    /// The cluster has reached a slide.
    Arrived,
}

impl Show {
    /// Returns the slide on screen.
    pub fn slide(&self) -> &Slide {
        &self.deck.slides[self.index]
    }

    /// Returns the slide that the forward key leads to.
    pub fn next(&self) -> Option<&Slide> {
        self.deck.slides.get(self.index + 1)
    }

    /// Reports whether the cluster is at the slide, or on its way. Running it or entering anything leaves the script.
    pub fn is_on_script(&self, progress: &RunProgress) -> bool {
        self.motion != Motion::Still
            || progress.mode == Mode::Paused && progress.event == self.slide().position.event
    }

    fn press(&mut self, is_forward: bool, progress: &RunProgress) {
        (self.index, self.motion) = match (self.motion, is_forward, self.next()) {
            _ if !self.is_on_script(progress) => (self.index, Motion::Jump),
            (Motion::Still, true, Some(next)) => (self.index + 1, Motion::Forward(next.duration)),
            (Motion::Forward(1..), true, _) => (self.index, Motion::Forward(0)),
            (_, true, Some(_)) => (self.index + 1, Motion::Jump),
            (_, false, _) if self.index > 0 => (self.index - 1, Motion::Jump),
            _ => return,
        };
    }
}

impl Slides {
    /// Applies an action while the cluster is at `progress`.
    pub(crate) fn apply(&mut self, action: SlideAction, progress: &RunProgress) {
        match (action, &mut self.show) {
            (SlideAction::Prepare(script, origin), _) => self.preparing = Some((script, origin)),
            (SlideAction::Prepared(script, deck), _) => {
                let wanted = self.preparing.take_if(|(wanted, _)| *wanted == script);
                if let Some(((_, origin), deck)) = wanted.zip(deck) {
                    let index = match origin {
                        ShowOrigin::Lesson(_, step) => {
                            deck.slides.iter().position(|slide| usize::from(slide.step) == step).unwrap_or(0)
                        }
                        ShowOrigin::Reload(index) => index.min(deck.slides.len() - 1),
                        ShowOrigin::Teach(_) | ShowOrigin::Link => 0,
                    };
                    let deck = Ptr::new(deck);
                    self.starting = Some(Show { script, deck, origin, index, motion: Motion::Jump });
                }
            }
            (_, None) => {}
            (SlideAction::Forward, Some(show)) => show.press(true, progress),
            (SlideAction::Back, Some(show)) => show.press(false, progress),
            // After fast presses, it first arrives at the slides that they have passed.
            (SlideAction::Arrived, Some(show)) if progress.event != show.slide().position.event => {}
            (SlideAction::Arrived, Some(show)) => show.motion = Motion::Still,
        }
    }

    /// Returns the index of the slide that a reload returns to.
    pub fn place(&self) -> Option<usize> {
        match &self.preparing {
            Some((_, ShowOrigin::Reload(index))) => Some(*index),
            _ => self.starting.as_ref().or(self.show.as_ref()).map(|show| show.index),
        }
    }

    /// Reports whether a presentation has been asked for, and its cluster is not running yet.
    pub fn is_pending(&self) -> bool {
        self.preparing.is_some() || self.starting.is_some()
    }
}

#[cfg(test)]
mod tests {
    use super::SlideAction::{Arrived, Back, Forward};
    use super::*;

    /// Returns where these actions lead from the second of four slides, which all are at event 0.
    fn after<const N: usize>(duration: u32, event: u64, actions: [SlideAction; N]) -> (usize, Motion) {
        let deck =
            Ptr::new(Deck { slides: vec![Slide { duration, ..Slide::default() }; 4], ..Deck::default() });
        let script = Ptr::new(Script::Exercise(String::new()));
        let show = Some(Show { script, deck, origin: ShowOrigin::Link, index: 1, motion: Motion::Still });
        let (mut slides, progress) =
            (Slides { show, ..Slides::default() }, RunProgress { event, ..RunProgress::default() });
        actions.into_iter().for_each(|action| slides.apply(action, &progress));
        slides.show.map(|show| (show.index, show.motion)).unwrap()
    }

    #[test]
    fn each_of_several_fast_presses_counts() {
        assert_eq!(after(0, 0, [Forward, Forward, Back, Arrived]), (2, Motion::Still));
        assert_eq!(after(0, 0, [Back, Back, Forward, Forward]), (2, Motion::Jump));
        assert_eq!(after(0, 0, [Forward, Forward, Forward, Arrived]), (3, Motion::Still));
    }

    #[test]
    fn only_the_arrival_at_the_slide_on_screen_ends_the_motion() {
        assert_eq!(after(0, 7, [Forward, Arrived]), (1, Motion::Jump));
    }

    #[test]
    fn a_press_that_is_being_played_can_be_completed_or_undone() {
        assert_eq!(after(3000, 0, [Forward, Forward]), (2, Motion::Forward(0)));
        assert_eq!(after(3000, 0, [Forward, Back]), (1, Motion::Jump));
    }

    #[test]
    fn off_the_script_a_press_only_returns_to_the_slide() {
        assert_eq!([after(0, 7, [Forward]), after(0, 7, [Back])], [(1, Motion::Jump); 2]);
    }
}
