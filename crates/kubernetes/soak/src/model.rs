//! The sequential specification of one Secret.

use crate::{Data, Outcome, Request, Secret};
use checker::Model;

pub(crate) struct SecretModel;

#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct State {
    /// `None` if the Secret does not exist.
    data: Option<Data>,
    /// The highest resourceVersion that a response has shown.
    revision: i64,
    /// Whether there has been a write since, whose resourceVersion no client has seen.
    unseen: bool,
}

impl State {
    fn written(&self, data: Option<Data>) -> State {
        State { data, revision: self.revision, unseen: true }
    }

    /// Returns whether `revision`, which an earlier response has shown, is still the resourceVersion.
    fn is_at(&self, revision: i64) -> bool {
        !self.unseen && self.revision == revision
    }

    /// Returns the state after a response has shown `secret`, unless it contradicts this state.
    fn shown_as(&self, secret: &Secret) -> Option<State> {
        let revision_fits = self.is_at(secret.revision) || self.unseen && secret.revision > self.revision;
        (revision_fits && self.data.as_ref() == Some(&secret.data)).then(|| State {
            data: self.data.clone(),
            revision: secret.revision,
            unseen: false,
        })
    }
}

impl Model for SecretModel {
    type State = State;
    type Input = Request;
    type Output = Outcome;

    fn init(&self) -> State {
        State::default()
    }

    fn step(&self, state: &State, request: &Request, outcome: Option<&Outcome>) -> Option<State> {
        let rejected = |expected| (outcome == Some(&expected)).then(|| state.clone());
        let next = match (request, &state.data) {
            (Request::List(_) | Request::ListCached, _) => return None,
            (Request::Create(data), None) => state.written(Some(data.clone())),
            (Request::Create(_), Some(_)) => return rejected(Outcome::AlreadyExists),
            (_, None) => return rejected(Outcome::NotFound),
            (Request::Update(Secret { revision, .. }) | Request::Delete(Some(revision)), _)
                if !state.is_at(*revision) =>
            {
                return rejected(Outcome::Conflict);
            }
            (Request::Get, _) => state.clone(),
            // An update that changes nothing is written only if the value has to be encrypted again.
            (Request::Update(new), Some(data))
                if new.data == *data && matches!(outcome, Some(Outcome::Secret(same)) if same == new) =>
            {
                state.clone()
            }
            (Request::Update(new), _) => state.written(Some(new.data.clone())),
            (Request::Patch(entries), Some(data)) => {
                state.written(Some(data.clone().into_iter().chain(entries.clone()).collect()))
            }
            (Request::Delete(_), _) => state.written(None),
        };
        match outcome {
            None => Some(next),
            Some(Outcome::Secret(secret)) => next.shown_as(secret),
            Some(Outcome::Deleted) => next.data.is_none().then_some(next),
            Some(_) => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn data(keys: &str) -> Data {
        keys.chars().map(|key| (key.to_string(), "value".to_owned())).collect()
    }

    fn secret(revision: i64, keys: &str) -> Secret {
        Secret { revision, data: data(keys) }
    }

    fn shows(revision: i64, keys: &str) -> Option<Outcome> {
        Some(Outcome::Secret(secret(revision, keys)))
    }

    /// Returns whether `steps` can follow the creation of a Secret with the entry `a` at revision 5.
    fn accepts(steps: &[(Request, Option<Outcome>)]) -> bool {
        let create = [(Request::Create(data("a")), shows(5, "a"))];
        let step =
            |state, (request, outcome): &(_, Option<_>)| SecretModel.step(&state, request, outcome.as_ref());
        create.iter().chain(steps).try_fold(State::default(), step).is_some()
    }

    #[test]
    fn a_patch_keeps_the_other_entries() {
        assert!(accepts(&[(Request::Patch(data("b")), shows(6, "ab"))]));
        assert!(!accepts(&[(Request::Patch(data("b")), shows(6, "b"))]));
    }

    #[test]
    fn only_one_write_succeeds_with_the_same_resource_version() {
        let first = (Request::Update(secret(5, "b")), shows(6, "b"));
        assert!(accepts(&[first.clone(), (Request::Update(secret(5, "c")), Some(Outcome::Conflict))]));
        assert!(!accepts(&[first.clone(), (Request::Update(secret(5, "c")), shows(7, "c"))]));
        assert!(!accepts(&[first, (Request::Delete(Some(5)), Some(Outcome::Deleted))]));
        assert!(!accepts(&[(Request::Delete(Some(5)), Some(Outcome::Conflict))]));
    }

    #[test]
    fn only_a_write_changes_the_resource_version() {
        let rewrite = |outcome| (Request::Update(secret(5, "a")), outcome);
        assert!(accepts(&[rewrite(shows(5, "a"))]) && accepts(&[rewrite(shows(8, "a"))]));
        assert!(accepts(&[rewrite(None), (Request::Get, shows(8, "a"))]));
        assert!(!accepts(&[(Request::Get, shows(8, "a"))]));
        assert!(!accepts(&[(Request::Update(secret(5, "b")), shows(5, "b"))]));
    }
}
