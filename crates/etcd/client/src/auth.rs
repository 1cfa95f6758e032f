//! Service Auth as clients call it.

use crate::Client;
use wire::etcdserverpb::*;
use wire::rpc::{Status, errors};

impl Client {
    /// The same client in the name of a user. Where authentication is off it stays as it is, as with clientv3.
    ///
    /// # Errors
    /// A name or password that is wrong; no answer.
    pub async fn login(&self, name: &str, password: &str) -> Result<Client, Status> {
        let req = AuthenticateRequest { name: name.to_owned(), password: password.to_owned() };
        match self.authenticate(None, req).await {
            Ok(r) => Ok(self.with_token(r.token)),
            Err(s) if s.is(errors::AUTH_NOT_ENABLED) => Ok(self.clone()),
            Err(s) => Err(s),
        }
    }
}
