//! Changes stored values directly in etcd, to show what each encryption provider detects.

use crate::outbox::Outbox;
use bytes::Bytes;
use cluster::World;
use encryption::PartKind;
use explain::store;
use explain::views::bytes::Tampering;
use protocol::Tamper;
use protocol::query::TamperEffect;
use sim::Duration;
use std::collections::BTreeMap;
use std::rc::Rc;
use wire::etcdserverpb::TxnRequest;
use wire::mvccpb::KeyValue;

const PROCESS: &str = "intruder";
const TIMEOUT: Duration = Duration::from_secs(5);
/// The size of an AES block in bytes.
const BLOCK: usize = 16;

struct Tampered {
    original: Bytes,
    value: Bytes,
    tampering: Tampering,
}

/// Applies [`Tamper`] inputs, and remembers the values that they replaced.
#[derive(Default)]
pub struct Tamperer {
    by_key: BTreeMap<Bytes, Tampered>,
    /// Connected at the first use.
    client: Option<etcd_client::Client>,
}

impl Tamperer {
    /// Returns the effect of the tampering that produced a stored value, if any did.
    pub fn effect(&self, kv: &KeyValue) -> Option<Tampering> {
        self.record_of(kv).map(|tampered| tampered.tampering)
    }

    /// Sends the transaction. A missing key, an offset outside the value and a failed transaction are reported to
    /// `outbox`.
    pub fn apply(&mut self, tamper: &Tamper, world: &World, outbox: &Rc<Outbox>) {
        let writes = match self.plan(tamper, world) {
            Ok(writes) => writes,
            Err(reason) => return outbox.reject("etcd", &reason),
        };
        let mut txn = TxnRequest::default();
        for (kv, value) in writes {
            let update = storage::etcd3::txn::update(&kv.key, kv.mod_revision, value, kv.lease);
            txn.compare.extend(update.compare);
            txn.success.extend(update.success);
        }
        let (sim, outbox) = (world.sim(), outbox.clone());
        let process = sim.process(PROCESS);
        let connect = || world.etcd().client(&process);
        let client = self.client.get_or_insert_with(connect).with_timeout(TIMEOUT);
        let keys: Vec<_> = txn.compare.iter().map(|compare| String::from_utf8_lossy(&compare.key)).collect();
        let (sim, cause) = (sim.clone(), sim.new_command(&format!("Txn {}", keys.join(" "))));
        process.spawn(async move {
            sim.set_cause(cause);
            match client.txn(None, txn).await {
                Ok(response) if response.succeeded => {}
                Ok(_) => outbox.reject("etcd", "the value has changed in the meantime"),
                Err(status) => outbox.reject("etcd", &status.message),
            }
        });
    }

    fn record_of(&self, kv: &KeyValue) -> Option<&Tampered> {
        self.by_key.get(&kv.key).filter(|tampered| tampered.value == kv.value)
    }

    /// Returns the current rows with their new values.
    fn plan(&mut self, tamper: &Tamper, world: &World) -> Result<Vec<(Rc<KeyValue>, Bytes)>, String> {
        let current = |key: &[u8]| {
            let kv = world.with_store(|s| store::get(s, key, None)).ok_or("no member is running")??;
            kv.ok_or_else(|| format!("key {:?} does not exist", String::from_utf8_lossy(key)))
        };
        let changes = match tamper {
            Tamper::Flip { key, offset } => {
                let (kv, offset) = (current(key)?, *offset as usize);
                let mut value = kv.value.to_vec();
                *value
                    .get_mut(offset)
                    .ok_or_else(|| format!("the value has no byte at offset {offset}"))? ^= 1;
                let effect = flip_effect(&kv.value, store::plain_len(world, &kv), offset);
                vec![(kv, value.into(), effect)]
            }
            Tamper::Swap { key, other } if key == other => {
                return Err("a swap needs two different keys".to_owned());
            }
            Tamper::Swap { key, other } => {
                let (a, b) = (current(key)?, current(other)?);
                [(&a, &b), (&b, &a)]
                    .map(|(kv, from)| (kv.clone(), from.value.clone(), swap_effect(&from.value)))
                    .into()
            }
            Tamper::Undo => {
                let rows = self.by_key.keys().filter_map(|key| current(key).ok());
                return Ok(rows
                    .filter_map(|kv| Some((kv.clone(), self.record_of(&kv)?.original.clone())))
                    .collect());
            }
        };
        let flipped = if let Tamper::Flip { offset, .. } = tamper { Some(*offset) } else { None };
        for (kv, value, effect) in &changes {
            let tampering = Tampering { effect: *effect, flipped };
            let original = self.record_of(kv).map_or(&kv.value, |earlier| &earlier.original).clone();
            // Repeating a change undoes it.
            match original == *value {
                true => self.by_key.remove(&kv.key),
                false => {
                    self.by_key.insert(kv.key.clone(), Tampered { original, value: value.clone(), tampering })
                }
            };
        }
        Ok(changes.into_iter().map(|(kv, value, _)| (kv, value)).collect())
    }
}

fn flip_effect(stored: &[u8], plain_len: Option<usize>, offset: usize) -> TamperEffect {
    let layout = encryption::layout(stored, plain_len);
    let part =
        layout.parts.iter().find(|part| part.range.contains(&offset)).expect("the parts cover the value");
    match part.kind {
        PartKind::Plain => TamperEffect::Plaintext,
        PartKind::Prefix | PartKind::KeyName | PartKind::Opaque => TamperEffect::Prefix,
        PartKind::Iv => TamperEffect::CbcIv,
        PartKind::Ciphertext if layout.provider == "aescbc" => match offset + BLOCK >= stored.len() {
            true => TamperEffect::CbcLastBlock,
            false => TamperEffect::CbcBlock,
        },
        PartKind::Ciphertext | PartKind::Nonce | PartKind::Tag | PartKind::Info => {
            TamperEffect::Authenticated
        }
        PartKind::Framing
        | PartKind::KeyId
        | PartKind::EncryptedDekSource
        | PartKind::Annotation
        | PartKind::DekSourceType => TamperEffect::Envelope,
    }
}

fn swap_effect(stored: &[u8]) -> TamperEffect {
    match encryption::layout(stored, None).provider.as_str() {
        "aesgcm" | "kms" => TamperEffect::SwapBound,
        _ => TamperEffect::SwapUnbound,
    }
}
