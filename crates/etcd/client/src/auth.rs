//! Password authentication.

use crate::Client;
use core::time::Duration;
use wire::etcdserverpb::*;
use wire::rpc::{Status, errors};

impl Client {
    /// Authenticates and returns a client that sends the user's token. Like clientv3, returns an unchanged
    /// client if authentication is disabled.
    ///
    /// # Errors
    /// The credentials are invalid or the call fails.
    pub async fn login(&self, name: &str, password: &str) -> Result<Client, Status> {
        self.login_within(name, password, self.timeout).await
    }

    /// Like [`Client::login`], with `timeout` in place of the client's own.
    ///
    /// # Errors
    /// The credentials are invalid or the call fails.
    pub async fn login_within(
        &self,
        name: &str,
        password: &str,
        timeout: Option<Duration>,
    ) -> Result<Client, Status> {
        let req = AuthenticateRequest { name: name.to_owned(), password: password.to_owned() };
        match (Client { timeout, ..self.clone() }).authenticate(None, req).await {
            Ok(r) => Ok(self.with_token(r.token)),
            Err(s) if s.is(errors::AUTH_NOT_ENABLED) => Ok(self.clone()),
            Err(s) => Err(s),
        }
    }
}
