//! A simulated KMS plugin, which stands in for both a real plugin and the remote service behind it.
//!
//! Its disk has one file for each KEK, `key-1`, `key-2` and so on, and its settings. The KEK with the highest
//! number encrypts:
//!
//! ```text
//!   ciphertext = nonce (12) ‖ AES-256-GCM(KEK, plaintext) ‖ tag (16)
//! ```

use crate::server;
use aes_gcm::{AeadInOut, Aes256Gcm, KeyInit};
use bytes::Bytes;
use sim::{Disk, Duration, Process, Sim};
use wire::rpc::{Code, Status};

/// The socket on which the plugin listens.
pub const ENDPOINT: &str = "unix:///var/run/kms-plugin/socket.sock";

const NAME: &str = "kms-plugin";
const KEY_PREFIX: &str = "key-";
const DELAY_FILE: &str = "delay";
const HEALTHZ_FILE: &str = "healthz";
const NONCE: usize = 12;

/// The reason why a KEK cannot be destroyed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum DestroyError {
    /// There is no KEK with this ID.
    #[error("key {0:?} does not exist")]
    NotFound(String),
    /// The KEK is the one that encrypts.
    #[error("key {0:?} is the current key; rotate it first")]
    Current(String),
}

/// A handle to the plugin of a simulation. All of its state is in the process and on its disk.
#[derive(Clone)]
pub struct Plugin {
    process: Process,
    disk: Disk,
}

impl Plugin {
    /// Returns the handle, without starting the plugin.
    pub fn new(sim: &Sim) -> Plugin {
        Plugin { process: sim.process(NAME), disk: sim.disk(NAME) }
    }

    /// Starts the plugin unless it is running. The first start generates `key-1`.
    pub fn start(&self) {
        let net = self.process.sim().net();
        if net.listening(ENDPOINT) {
            return;
        }
        if self.key_ids().is_empty() {
            self.rotate(None);
        }
        self.process.restart();
        self.process.spawn(server::accept(self.clone(), net.listen(&self.process, ENDPOINT)));
    }

    /// Returns the plugin's process, which can be stopped, crashed and paused.
    pub fn process(&self) -> &Process {
        &self.process
    }

    /// Returns the IDs of the KEKs, oldest first.
    pub fn key_ids(&self) -> Vec<String> {
        self.key_numbers().into_iter().map(key_id).collect()
    }

    /// Returns the ID of the KEK that encrypts.
    pub fn current_key_id(&self) -> String {
        self.key_ids().pop().unwrap_or_default()
    }

    /// Adds a KEK, makes it the current one, and returns its ID. Without `key`, it is random.
    pub fn rotate(&self, key: Option<[u8; 32]>) -> String {
        let id = key_id(self.key_numbers().last().map_or(1, |n| n + 1));
        self.disk.replace(&id, Bytes::copy_from_slice(&key.unwrap_or_else(|| self.random())));
        id
    }

    /// Deletes an old KEK. What it encrypted can never be decrypted again.
    ///
    /// # Errors
    /// If the KEK does not exist or is the current one.
    pub fn destroy(&self, key_id: &str) -> Result<(), DestroyError> {
        match self.key_ids().iter().rev().position(|id| id == key_id) {
            None => Err(DestroyError::NotFound(key_id.to_owned())),
            Some(0) => Err(DestroyError::Current(key_id.to_owned())),
            Some(_) => {
                self.disk.remove(key_id);
                Ok(())
            }
        }
    }

    /// Returns how long the plugin waits before each response.
    pub fn delay(&self) -> Duration {
        Duration::from_nanos(
            self.disk.read(DELAY_FILE).first_chunk().map_or(0, |nanos| u64::from_be_bytes(*nanos)),
        )
    }

    /// Sets [`Plugin::delay`].
    pub fn set_delay(&self, delay: Duration) {
        let nanos = u64::try_from(delay.as_nanos()).unwrap_or(u64::MAX);
        self.disk.replace(DELAY_FILE, Bytes::copy_from_slice(&nanos.to_be_bytes()));
    }

    /// Returns the health that Status reports. Anything but `ok` is unhealthy.
    pub fn healthz(&self) -> String {
        let text = self.disk.read(HEALTHZ_FILE);
        if text.is_empty() { "ok".to_owned() } else { String::from_utf8_lossy(&text).into_owned() }
    }

    /// Sets [`Plugin::healthz`].
    pub fn set_healthz(&self, text: &str) {
        self.disk.replace(HEALTHZ_FILE, Bytes::copy_from_slice(text.as_bytes()));
    }

    pub(crate) fn encrypt(&self, plaintext: &[u8]) -> Result<Vec<u8>, Status> {
        let (nonce, mut body) = (self.random::<NONCE>(), plaintext.to_vec());
        let encrypted = self.cipher(&self.current_key_id())?.encrypt_in_place(&nonce.into(), &[], &mut body);
        encrypted.expect("a message is far below GCM's limit");
        Ok([&nonce, body.as_slice()].concat())
    }

    pub(crate) fn decrypt(&self, key_id: &str, ciphertext: &[u8]) -> Result<Vec<u8>, Status> {
        let cipher = self.cipher(key_id)?;
        let invalid =
            || Status::new(Code::InvalidArgument, format!("key {key_id:?} does not decrypt the ciphertext"));
        let (nonce, body) = ciphertext.split_first_chunk::<NONCE>().ok_or_else(invalid)?;
        let mut body = body.to_vec();
        cipher.decrypt_in_place(&(*nonce).into(), &[], &mut body).map_err(|_| invalid())?;
        Ok(body)
    }

    fn cipher(&self, key_id: &str) -> Result<Aes256Gcm, Status> {
        let cipher = Aes256Gcm::new_from_slice(&self.disk.read(key_id))
            .ok()
            .filter(|_| key_id.starts_with(KEY_PREFIX));
        cipher.ok_or_else(|| Status::new(Code::NotFound, format!("key {key_id:?} does not exist")))
    }

    fn key_numbers(&self) -> Vec<u64> {
        let files = self.disk.list();
        let mut numbers: Vec<_> =
            files.iter().filter_map(|name| name.strip_prefix(KEY_PREFIX)?.parse().ok()).collect();
        numbers.sort_unstable();
        numbers
    }

    fn random<const N: usize>(&self) -> [u8; N] {
        let mut bytes = [0; N];
        self.process.sim().rng(NAME).fill(&mut bytes);
        bytes
    }
}

fn key_id(number: u64) -> String {
    format!("{KEY_PREFIX}{number}")
}
