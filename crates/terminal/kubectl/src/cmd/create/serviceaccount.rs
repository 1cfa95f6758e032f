//! `kubectl create serviceaccount`.

use super::generator::{finish, object};
use crate::{Call, RunResult};

pub(crate) async fn serviceaccount(call: &Call) -> RunResult {
    let o = object("v1", "ServiceAccount", call.name_argument()?);
    finish(call, o, "failed to create serviceaccount: ").await
}
