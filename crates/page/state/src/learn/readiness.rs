//! What a learner who has finished the essentials is ready for.

use protocol::lesson::Track;
use protocol::slides::Script;
use protocol::teach::{exercise_id, find_lesson, followed_lesson, is_essential, prerequisites, track_of};

use super::course::{Course, Standing};

/// What Learn suggests, by ID. Each is `None` if the learner is ready for no unfinished one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Suggestions<'a> {
    /// A lesson after the essentials.
    pub lesson: Option<&'a str>,
    /// An incident.
    pub incident: Option<&'a str>,
}

impl Course {
    fn is_finished(&self, index: usize) -> bool {
        self.built_in_standing(index) == Standing::Finished
    }

    /// Returns the indexes of the unfinished lessons that a built-in file builds on, besides the essentials.
    pub(super) fn missing(&self, index: usize) -> Vec<usize> {
        let all = prerequisites(&self.built_in[index], &self.built_in).into_iter();
        all.filter(|index| !is_essential(&self.built_in[*index]) && !self.is_finished(*index)).collect()
    }

    /// Returns a key that sorts lessons by how many others are still to be taken before them, and finished ones last.
    pub fn readiness(&self, id: &str) -> (bool, usize) {
        let index = find_lesson(id, &self.built_in);
        index.map_or((false, 0), |index| (self.is_finished(index), self.missing(index).len()))
    }

    /// Returns what to present for an exercise. A built-in lesson ends with the recap of its challenge.
    pub fn script(&self, text: &String) -> Script {
        let id = exercise_id(text).filter(|_| self.built_in.contains(text));
        match self.built_in.iter().find(|other| id.is_some() && followed_lesson(other) == id) {
            Some(challenge) => Script::Lesson { text: text.clone(), challenge: challenge.clone() },
            None => Script::Exercise(text.clone()),
        }
    }

    /// Returns the indexes of the files as Learn lists them: the first hour, which has no track, and then each track.
    pub fn sections(&self) -> Vec<(Option<Track>, Vec<usize>)> {
        let section = |track: Option<Track>| {
            let is_in = |text: &str| track_of(text).filter(|_| !is_essential(text)) == track;
            let mut files: Vec<_> = (0..self.built_in.len()).filter(|i| is_in(&self.built_in[*i])).collect();
            if track == Some(Track::Incidents) {
                files.sort_by_cached_key(|i| exercise_id(&self.built_in[*i]).map(|id| self.readiness(id)));
            }
            (!files.is_empty()).then_some((track, files))
        };
        [None].into_iter().chain(Track::ALL.map(Some)).filter_map(section).collect()
    }

    /// Suggests what has been started, or else the next lesson of a track that has been begun.
    pub fn suggestions(&self) -> Suggestions<'_> {
        let files = &self.built_in;
        let is_later =
            |index: &usize| !is_essential(&files[*index]) && followed_lesson(&files[*index]).is_none();
        let later = || (0..files.len()).filter(is_later).filter(|_| self.knows_progress());
        let track = |index: usize| track_of(&files[index]);
        let begun: Vec<_> = later().filter(|index| self.is_finished(*index)).map(track).collect();
        let best = |is_incident: bool| {
            let ready = later()
                .filter(|index| (track(*index) == Some(Track::Incidents)) == is_incident)
                .filter(|index| !self.is_finished(*index) && self.missing(*index).is_empty());
            let rank = |index: &usize| {
                let is_new = self.built_in_standing(*index) == Standing::New;
                (is_new, !begun.contains(&track(*index)))
            };
            exercise_id(&files[ready.min_by_key(rank)?])
        };
        Suggestions { lesson: best(false), incident: best(true) }
    }
}

#[cfg(test)]
mod tests {
    use protocol::worker::RunningLesson;

    use super::*;
    use crate::learn::course::Next;
    use crate::ptr::Ptr;

    fn course(finished: &[&str]) -> Course {
        let files = [
            "id: first\ntrack: storage\nessential: true",
            "id: keys\ntrack: storage\nbuilds_on: [first]",
            "id: pages\ntrack: operations\nreplaces: [rows]",
            "id: pages-challenge\ntrack: operations\nfollows: pages",
            "id: backup\ntrack: operations\nbuilds_on: [pages]",
            "id: sizing\ntrack: operations\nbuilds_on: [backup, keys]",
            "id: full\ntrack: incidents\nbuilds_on: [backup]",
            "id: slow\ntrack: incidents\nbuilds_on: [first]",
        ];
        Course {
            built_in: Ptr::new(files.map(String::from).into()),
            progress: Ptr::new(vec![None; files.len()]),
            finished: Ptr::new(finished.iter().map(|id| (*id).to_owned()).collect()),
            running: Some(RunningLesson::default()),
            ..Course::default()
        }
    }

    #[test]
    fn a_suggestion_needs_only_finished_lessons() {
        let suggested = |finished: &[&str]| {
            let course = course(finished);
            let Suggestions { lesson, incident } = course.suggestions();
            format!("{} {}", lesson.unwrap_or("-"), incident.unwrap_or("-"))
        };
        assert_eq!(suggested(&[]), "keys slow");
        assert_eq!(suggested(&["pages", "slow"]), "backup -");
        assert_eq!(suggested(&["pages", "backup", "slow"]), "keys full");
        assert_eq!(suggested(&["keys", "pages", "backup", "sizing", "full", "slow"]), "- -");
    }

    #[test]
    fn the_first_hour_comes_before_the_tracks() {
        let mut course = course(&[]);
        let late = "id: cache\ntrack: reads\nessential: true".to_owned();
        course.built_in = Ptr::new(course.built_in.iter().cloned().chain([late]).collect());
        assert_eq!(
            course.sections(),
            [
                (None, vec![0, 8]),
                (Some(Track::Storage), vec![1]),
                (Some(Track::Operations), vec![2, 3, 4, 5]),
                (Some(Track::Incidents), vec![7, 6]),
            ]
        );
    }

    #[test]
    fn incidents_are_sorted_by_what_is_missing() {
        assert_eq!(["slow", "full"].map(|id| course(&[]).readiness(id)), [(false, 0), (false, 2)]);
        assert_eq!(
            ["slow", "full"].map(|id| course(&["slow", "pages"]).readiness(id)),
            [(true, 0), (false, 1)]
        );
    }

    #[test]
    fn a_track_goes_on_only_to_a_lesson_that_the_learner_is_ready_for() {
        let next =
            ["keys", "pages", "pages-challenge", "backup", "full"].map(|id| course(&["pages"]).next(id));
        assert_eq!(next, [None, Some(Next::Challenge(3)), Some(Next::Lesson(4)), None, None]);
    }

    #[test]
    fn a_former_lesson_leads_to_its_successor() {
        assert_eq!(["rows", "row"].map(|id| find_lesson(id, &course(&[]).built_in)), [Some(2), None]);
    }
}
