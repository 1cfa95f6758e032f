//! The parts of a ServiceAccount token that the API server and the tokens controller share (`pkg/serviceaccount`).

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use sha2::{Digest, Sha256};

/// The issuer of bound tokens, and their default audience.
pub const ISSUER: &str = "https://kubernetes.default.svc";

/// Returns the JWT header, which names the signing algorithm and key.
pub fn token_header() -> String {
    let key_id = URL_SAFE_NO_PAD.encode(Sha256::digest(ISSUER));
    format!("{{\"alg\":\"RS256\",\"kid\":\"{key_id}\"}}")
}
