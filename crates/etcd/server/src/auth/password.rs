//! Passwords as etcd stores them: bcrypt, cost 10, version 2a.

use base64::Engine;
use base64::engine::{GeneralPurpose, GeneralPurposeConfig, general_purpose};
use blowfish::Blowfish;
use bytes::Bytes;

/// `--bcrypt-cost`
const COST: u32 = 10;
/// The number of bytes of a password that bcrypt uses.
pub(crate) const MAX_LEN: usize = 72;
const SALT: usize = 16;
/// bcrypt drops the last of the 24 bytes.
const DIGEST: usize = 23;

fn alphabet() -> GeneralPurpose {
    let config = GeneralPurposeConfig::new().with_encode_padding(false).with_decode_allow_trailing_bits(true);
    GeneralPurpose::new(
        &base64::alphabet::BCRYPT,
        config.with_decode_padding_mode(base64::engine::DecodePaddingMode::RequireNone),
    )
}

fn bcrypt(cost: u32, salt: &[u8], password: &[u8]) -> [u8; 24] {
    // bcrypt uses the NUL-terminated password, truncated to 72 bytes.
    let mut key = password.to_vec();
    key.push(0);
    key.truncate(MAX_LEN);
    let mut cipher: Blowfish = Blowfish::bc_init_state();
    cipher.salted_expand_key(salt, &key);
    for _ in 0..1u32 << cost {
        cipher.bc_expand_key(&key);
        cipher.bc_expand_key(salt);
    }
    let mut out = [0; 24];
    for (i, part) in b"OrpheanBeholderScryDoubt".as_chunks::<8>().0.iter().enumerate() {
        let word = |b: &[u8]| u32::from_be_bytes([b[0], b[1], b[2], b[3]]);
        let mut block = [word(&part[..4]), word(&part[4..])];
        for _ in 0..64 {
            block = cipher.bc_encrypt(block);
        }
        out[i * 8..i * 8 + 4].copy_from_slice(&block[0].to_be_bytes());
        out[i * 8 + 4..i * 8 + 8].copy_from_slice(&block[1].to_be_bytes());
    }
    out
}

/// Hashes a password. Returns the `$2a$10$…` string in base64, as carried in Raft entries.
pub(crate) fn hash(password: &str, salt: [u8; SALT]) -> String {
    let digest = bcrypt(COST, &salt, password.as_bytes());
    let text = format!("$2a${COST:02}${}{}", alphabet().encode(salt), alphabet().encode(&digest[..DIGEST]));
    general_purpose::STANDARD.encode(text)
}

/// Decodes the output of [`hash`] to the stored form. Returns empty bytes if it is invalid.
pub(super) fn decode(encoded: &str) -> Bytes {
    general_purpose::STANDARD.decode(encoded).unwrap_or_default().into()
}

/// Returns whether a password matches a stored hash.
pub(super) fn verify(password: &[u8], stored: &[u8]) -> bool {
    let Ok(text) = core::str::from_utf8(stored) else { return false };
    let mut parts = text.split('$').skip(1);
    let (Some("2a"), Some(cost), Some(rest), None) = (parts.next(), parts.next(), parts.next(), parts.next())
    else {
        return false;
    };
    let (Ok(cost), Some((salt, digest))) = (cost.parse::<u32>(), rest.split_at_checked(22)) else {
        return false;
    };
    let Ok(salt) = alphabet().decode(salt) else { return false };
    (4..=31).contains(&cost)
        && salt.len() == SALT
        && alphabet().encode(&bcrypt(cost, &salt, password)[..DIGEST]) == digest
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn verifies_go_bcrypt_hashes() {
        // Made by golang.org/x/crypto/bcrypt.
        let stored = b"$2a$10$7kCBzG5BSBcsczvDB6y6I.AplX0qO2nt3ahFQ8TB.w7qQ7Imiy8ya";
        assert!(verify(b"secret", stored));
        assert!(!verify(b"Secret", stored));
        assert!(!verify(b"secret", b"$2a$10$short") && !verify(b"secret", b""));
    }

    #[test]
    fn round_trip() {
        let stored = decode(&hash("pw", [7; 16]));
        assert!(stored.starts_with(b"$2a$10$"));
        assert!(verify(b"pw", &stored) && !verify(b"", &stored));
    }
}
