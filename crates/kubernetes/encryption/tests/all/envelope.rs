//! Tests of the providers against the simulated plugin. `tests/golden/kube/kms_*` compares them with upstream.

use encryption::envelope::KmsEnv;
use encryption::{
    DecryptOutput, EncryptOutput, EncryptionConfiguration, PartKind, TransformError, Transformer,
    TransformerMap, layout,
};
use kms::{ENDPOINT, Plugin};
use sim::{Duration, Sim};
use std::rc::Rc;

const AAD: &[u8] = b"/registry/secrets/default/s1";

/// An API server's side of one provider.
struct Server {
    sim: Sim,
    transformer: Transformer,
}

fn plugin() -> Plugin {
    let plugin = Plugin::new(&Sim::new(1));
    plugin.start();
    plugin
}

impl Server {
    fn start(plugin: &Plugin, settings: &str) -> Server {
        let sim = plugin.process().sim().clone();
        let yaml = format!(
            "apiVersion: apiserver.config.k8s.io/v1\nkind: EncryptionConfiguration\n\
             resources: [{{resources: [secrets], providers: [{{kms: {{name: p, endpoint: '{ENDPOINT}', {settings}}}}}]}}]"
        );
        let config = EncryptionConfiguration::load("enc.yaml", Some(yaml.as_bytes()), false).unwrap();
        let env = KmsEnv {
            process: sim.process("server"),
            metrics: metrics::Registry::new(&[]),
            server_id_hash: String::new(),
            v1_enabled: true,
            new_uid: Rc::new(String::new),
            log: Rc::new(|_| {}),
        };
        let map = TransformerMap::with_kms_env(env).with_config(&config).unwrap();
        map.kms_providers()[0].start();
        Server { sim, transformer: map.lookup("", "secrets") }
    }

    fn write(&self) -> EncryptOutput {
        let (transformer, rng) = (self.transformer.clone(), self.sim.rng("test"));
        let write =
            async move { transformer.transform_to_storage(b"hello", AAD, &mut |out| rng.fill(out)).await };
        self.sim.block_on(write).unwrap()
    }

    /// Reads a value, and checks that the preview predicted the result.
    fn read(&self, stored: &[u8]) -> DecryptOutput {
        let preview = self.transformer.decrypt_locally(stored, AAD);
        let (transformer, stored) = (self.transformer.clone(), stored.to_vec());
        let output =
            self.sim.block_on(async move { transformer.transform_from_storage(&stored, AAD).await }).unwrap();
        assert_eq!((&preview.result, &preview.envelope), (&output.result, &output.envelope));
        output
    }

    /// Returns whether a value is stale, and the number of plugin calls that its read took.
    fn stale_and_calls(&self, stored: &[u8]) -> (bool, usize) {
        let output = self.read(stored);
        let (plaintext, stale) = output.result.unwrap();
        assert_eq!(plaintext, b"hello");
        (stale, output.envelope.unwrap().plugin_calls)
    }

    fn wait(&self, seconds: u64) {
        self.sim.run_until_time(self.sim.now() + Duration::from_secs(seconds));
    }
}

#[test]
fn v2_derives_a_key_for_each_value_from_one_seed() {
    let server = Server::start(&plugin(), "apiVersion: v2");
    let [a, b] = [server.write(), server.write()].map(|output| output.envelope.unwrap());
    assert_eq!((a.key_id.as_str(), a.seed.len(), a.plugin_calls), ("key-1", 32, 0));
    assert!(a.seed == b.seed && a.info != b.info && a.dek != b.dek);
}

#[test]
fn v2_values_become_stale_with_a_rotation_but_not_with_a_restart() {
    let plugin = plugin();
    let stored = Server::start(&plugin, "apiVersion: v2").write().result.unwrap();
    let server = Server::start(&plugin, "apiVersion: v2");
    server.wait(1);
    assert_eq!([server.stale_and_calls(&stored), server.stale_and_calls(&stored)], [(false, 1), (false, 0)]);
    plugin.rotate(None);
    server.wait(58);
    assert_eq!(server.stale_and_calls(&stored), (false, 0));
    server.wait(2);
    assert_eq!(server.stale_and_calls(&stored), (true, 0));
    assert_eq!(layout(&server.write().result.unwrap(), None).key_id.unwrap(), "key-2");
}

#[test]
fn v2_writes_for_three_minutes_after_the_last_status() {
    let plugin = plugin();
    let server = Server::start(&plugin, "apiVersion: v2");
    let stored = server.write().result.unwrap();
    plugin.process().stop();
    server.wait(179);
    assert!(server.write().result.is_ok());
    server.wait(2);
    let error = server.write().result.unwrap_err().to_string();
    assert!(
        error.ends_with("expired at 2026-01-01T00:03:00Z (current time is 2026-01-01T00:03:01Z)"),
        "{error}"
    );
    assert_eq!(server.stale_and_calls(&stored), (false, 0));
    plugin.start();
    server.wait(10);
    assert!(server.write().result.is_ok());
}

#[test]
fn a_destroyed_key_is_noticed_only_after_a_restart() {
    let plugin = plugin();
    let server = Server::start(&plugin, "apiVersion: v2");
    let stored = server.write().result.unwrap();
    plugin.rotate(None);
    plugin.destroy("key-1").unwrap();
    assert!(server.read(&stored).result.is_ok());
    let restarted = Server::start(&plugin, "apiVersion: v2");
    restarted.wait(1);
    assert_eq!(
        restarted.read(&stored).result.unwrap_err().to_string(),
        "failed to decrypt DEK, error: rpc error: code = NotFound desc = key \"key-1\" does not exist"
    );
}

#[test]
fn v2_without_a_first_status_neither_reads_nor_writes() {
    let plugin = plugin();
    let stored = Server::start(&plugin, "apiVersion: v2").write().result.unwrap();
    plugin.process().stop();
    let server = Server::start(&plugin, "apiVersion: v2");
    assert_eq!(server.write().result, Err(TransformError::NoSeed));
    assert_eq!(server.read(&stored).result, Err(TransformError::NoSeed));
}

#[test]
fn v1_calls_the_plugin_for_each_write_and_each_evicted_key() {
    let plugin = plugin();
    let server = Server::start(&plugin, "cachesize: 2");
    let [a, b, c] = [(); 3].map(|()| server.write().result.unwrap());
    plugin.rotate(None);
    assert_eq!(
        [&b, &a, &b, &c].map(|value| server.stale_and_calls(value)),
        [(false, 0), (false, 1), (false, 0), (false, 1)]
    );
    plugin.process().stop();
    assert_eq!(server.write().operations[0].status, "DeadlineExceeded");
}

#[test]
fn each_label_of_an_annotation_has_at_most_63_characters() {
    let server = Server::start(&plugin(), "apiVersion: v2");
    let mut stored = server.write().result.unwrap();
    let label = "a".repeat(64);
    // Field 4 of the envelope, an entry with a key of 67 bytes.
    stored.extend([&[0x22, 69, 0x0a, 67], label.as_bytes(), b".io"].concat());
    let error = server.read(&stored).result.unwrap_err().to_string();
    assert!(error.contains(&format!("Invalid value: {label:?}: must be no more than 63")), "{error}");
}

#[test]
fn every_damaged_envelope_is_an_error() {
    for version in ["v1", "v2"] {
        let server = Server::start(&plugin(), &format!("apiVersion: {version}"));
        let stored = server.write().result.unwrap();
        for at in 0..stored.len() {
            let mut flipped = stored.clone();
            flipped[at] ^= 0x81;
            for damaged in [&flipped, &stored[..at]] {
                assert!(server.read(damaged).result.is_err(), "{version}, offset {at}");
                assert_eq!(
                    layout(damaged, None).parts.iter().map(|part| part.range.len()).sum::<usize>(),
                    damaged.len()
                );
            }
        }
    }
}

#[test]
fn the_layout_names_the_fields_of_the_envelope() {
    use PartKind::*;
    let lengths = |settings| {
        let stored = Server::start(&plugin(), settings).write().result.unwrap();
        layout(&stored, None).parts.into_iter().map(|part| (part.kind, part.range.len())).collect::<Vec<_>>()
    };
    let (prefix, gcm, dek) = (
        [(Prefix, 15), (KeyName, 2)],
        [(Nonce, 12), (Ciphertext, 5), (Tag, 16)],
        [(Framing, 2), (EncryptedDekSource, 60)],
    );
    assert_eq!(lengths("apiVersion: v1"), [&prefix[..], &dek, &gcm].concat());
    let (info, key_id, source_type) =
        ([(Framing, 2), (Info, 32)], [(Framing, 2), (KeyId, 5)], [(Framing, 1), (DekSourceType, 1)]);
    assert_eq!(lengths("apiVersion: v2"), [&prefix[..], &info, &gcm, &key_id, &dek, &source_type].concat());
}
