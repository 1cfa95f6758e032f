//! The errors of starting the relay.

use std::path::PathBuf;

/// Why the relay cannot start.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// A port is in use, reserved or out of range.
    #[error("cannot listen on 127.0.0.1:{0}: {1}")]
    Listen(u32, std::io::Error),
    /// A file or directory cannot be written.
    #[error("{}: {}", .0.display(), .1)]
    File(PathBuf, std::io::Error),
    /// The keys or certificates cannot be generated.
    #[error("cannot create certificates: {0}")]
    Certificates(Box<dyn std::error::Error>),
    /// The operating system provides no randomness.
    #[error("cannot create a token: {0}")]
    Token(getrandom::Error),
}
