//! Simple tokens: a random word and the index of the entry that made it known to every member
//! (etcd `server/auth/simple_token.go`).

use core::time::Duration;
use sim::Time;
use std::collections::BTreeMap;

/// A token that was not used for so long is forgotten (`--auth-token-ttl`).
const TTL: Duration = Duration::from_secs(300);

/// Tokens, whose they are, and when they were used last.
#[derive(Default)]
pub(super) struct Tokens(BTreeMap<String, (String, Time)>);

/// The index in a token: nobody knows it before that entry is applied.
pub(crate) fn index(token: &str) -> Option<u64> {
    match token.split('.').collect::<Vec<_>>()[..] {
        [_, index] => index.parse().ok(),
        _ => None,
    }
}

impl Tokens {
    pub(super) fn assign(&mut self, token: &str, user: &str, now: Time) {
        self.0.retain(|_, (_, used)| now - *used < TTL);
        self.0.insert(token.to_owned(), (user.to_owned(), now));
    }

    pub(super) fn user(&mut self, token: &str, now: Time) -> Option<String> {
        let (user, used) = self.0.get_mut(token).filter(|(_, used)| now - *used < TTL)?;
        *used = now;
        Some(user.clone())
    }

    pub(super) fn forget(&mut self, user: &str) {
        self.0.retain(|_, (u, _)| u != user);
    }
}
