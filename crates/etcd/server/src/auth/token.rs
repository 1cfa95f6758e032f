//! Simple tokens of the form `<random letters>.<log index>` (etcd `server/auth/simple_token.go`).

use core::time::Duration;
use indexmap::IndexMap;
use sim::Time;

/// Idle time after which a token expires (`--auth-token-ttl`).
const TTL: Duration = Duration::from_secs(300);

/// Maps each token to its user and its time of last use.
#[derive(Default)]
pub(super) struct Tokens(IndexMap<String, (String, Time)>);

/// Extracts the log index from a token. A member only recognizes the token after applying that entry.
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

    pub(super) fn invalidate_user(&mut self, user: &str) {
        self.0.retain(|_, (u, _)| u != user);
    }
}
