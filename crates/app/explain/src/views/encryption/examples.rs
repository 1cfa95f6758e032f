//! Chooses the stored values that best show what encryption at rest does.

use crate::store;
use cluster::World;
use inspect::ENCRYPTED_PREFIX;
use inspect::decode::value_prefix;
use wire::mvccpb::KeyValue;

/// Returns the keys of up to two values, in order of creation, and one to show if there are none.
///
/// The candidates are Secrets, encrypted values, and values under the `configured` key prefixes. The first
/// choice is the newest object that the user wrote. The second is stored with another provider or key, if the
/// user has such an object.
pub(super) fn examples(
    world: &World,
    secrets: &[u8],
    configured: &[&[u8]],
) -> (Vec<Vec<u8>>, Option<Vec<u8>>) {
    let mut values = world.with_store(|s| store::list(s, "")).unwrap_or_default();
    // The image of a Pod is easy to recognize.
    let pods = [secrets.strip_suffix(b"secrets/").unwrap_or_default(), b"pods/"].concat();
    let fallback = values.iter().find(|kv| kv.key.starts_with(&pods)).or(values.first());
    let fallback = fallback.map(|kv| kv.key.to_vec());
    values.retain(|kv| {
        kv.value.starts_with(ENCRYPTED_PREFIX)
            || configured.iter().chain([&secrets]).any(|prefix| kv.key.starts_with(prefix))
    });
    // The creation revision keeps the choice stable while objects are rewritten.
    let rank = |kv: &KeyValue| (kv.key.starts_with(secrets), kv.create_revision);
    let Some(first) = values.iter().max_by_key(|kv| (written_by_user(world, kv), rank(kv))) else {
        return (Vec::new(), fallback);
    };
    let prefix = encryption_prefix(first);
    let others = values.iter().filter(|kv| kv.key != first.key);
    let second =
        others.max_by_key(|kv| (written_by_user(world, kv), encryption_prefix(kv) != prefix, rank(kv)));
    let mut chosen: Vec<_> = second.into_iter().chain([first]).collect();
    chosen.sort_by_key(|kv| kv.create_revision);
    (chosen.into_iter().map(|kv| kv.key.to_vec()).collect(), fallback)
}

/// Returns the prefix that names the provider and key, with the KMS key ID, or `None` for plaintext.
fn encryption_prefix(kv: &KeyValue) -> Option<(String, Option<String>)> {
    kv.value
        .starts_with(ENCRYPTED_PREFIX)
        .then(|| (value_prefix(&kv.value, None), encryption::layout(&kv.value, None).key_id))
}

/// Reports whether a terminal command created the key or wrote the value. False once the traces are gone.
fn written_by_user(world: &World, kv: &KeyValue) -> bool {
    let requests = [kv.create_revision, kv.mod_revision].map(|revision| world.request_of_revision(revision));
    let mut requests = requests.into_iter().flatten();
    requests.any(|ctx| world.sim().trace().inspect(ctx.trace, |t| t.client.is_user()) == Some(true))
}
