//! Authentication, and the replacement of tokens.
//!
//! A member forgets a token when it restarts, when the token has been idle for too long and when the user's password is
//! set. A client with a password therefore logs in again before it opens a stream, and after a unary call has been
//! rejected.

use crate::Client;
use core::cell::RefCell;
use core::time::Duration;
use std::rc::Rc;
use wire::etcdserverpb::AuthenticateRequest;
use wire::rpc::{Status, errors};

/// What identifies a client, apart from its certificate.
pub(crate) enum Credentials {
    None,
    /// A token from elsewhere, which the client cannot replace.
    Token(String),
    /// The token is `None` while authentication is disabled.
    Password {
        login: AuthenticateRequest,
        token: RefCell<Option<String>>,
    },
}

impl Credentials {
    pub(crate) fn token(&self) -> Option<String> {
        match self {
            Credentials::None => None,
            Credentials::Token(token) => Some(token.clone()),
            Credentials::Password { token, .. } => token.borrow().clone(),
        }
    }

    /// Reports whether a call that was rejected with `status` is repeated after [`Client::refresh_token`]. Upstream:
    /// `shouldRefreshToken`.
    pub(crate) fn can_recover_from(&self, status: &Status) -> bool {
        let outdated = status.is(errors::INVALID_AUTH_TOKEN) || status.is(errors::AUTH_OLD_REVISION);
        match self {
            Credentials::None => outdated,
            Credentials::Token(_) => false,
            Credentials::Password { .. } => outdated || status.is(errors::USER_EMPTY),
        }
    }
}

impl Client {
    /// Returns a client that sends `token` with each call.
    pub fn with_token(&self, token: String) -> Client {
        Client { credentials: Rc::new(Credentials::Token(token)), ..self.clone() }
    }

    /// Logs in, and returns a client that acts as the user. It also succeeds if authentication is disabled.
    ///
    /// # Errors
    /// The credentials are invalid, or the call fails or exceeds [`crate::Options::dial_timeout`].
    pub async fn login(&self, name: &str, password: &str) -> Result<Client, Status> {
        let login = AuthenticateRequest { name: name.to_owned(), password: password.to_owned() };
        let credentials = Rc::new(Credentials::Password { login, token: RefCell::default() });
        let client = Client { credentials, ..self.clone() };
        client.refresh_token(self.endpoints.options.dial_timeout).await?;
        Ok(client)
    }

    /// Replaces the token of this client and its clones, if it has a password. Upstream: `getToken`.
    pub(crate) async fn refresh_token(&self, timeout: Option<Duration>) -> Result<(), Status> {
        let Credentials::Password { login, token } = &*self.credentials else { return Ok(()) };
        // The trace has neither the password nor the token.
        let traced = self.auxiliary().trace_instantly("/etcdserverpb.Auth/Authenticate", &Vec::new);
        let client =
            Client { timeout, ..traced.as_ref().map_or(self, |traced| &traced.client).without_stages() };
        let response = client.authenticate(None, login.clone()).await;
        if let Some(traced) = traced {
            traced.finish_instantly(response.as_ref().map(|_| &[][..]));
        }
        let new = match response {
            Ok(response) => Some(response.token),
            Err(status) if status.is(errors::AUTH_NOT_ENABLED) => None,
            Err(status) => return Err(status),
        };
        token.replace(new);
        Ok(())
    }
}
