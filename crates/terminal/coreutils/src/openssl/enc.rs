//! `openssl enc`, `base64` and cipher commands. Supports AES in CBC and ECB modes.

use super::{Call, Line, OpensslError, RunResult, THREAD, digest};
use aes::cipher::array::Array;
use aes::cipher::{
    BlockCipherDecrypt, BlockCipherEncrypt, BlockModeDecrypt, BlockModeEncrypt, InnerIvInit, KeyInit,
};
use base64::engine::general_purpose::STANDARD;
use base64::engine::{DecodePaddingMode, GeneralPurpose, GeneralPurposeConfig};
use base64::{Engine, alphabet};

const BLOCK: usize = 16;
/// Ciphers, and the length of their keys.
const CIPHERS: [(&str, usize); 9] = [
    ("aes-128-cbc", 16),
    ("aes-192-cbc", 24),
    ("aes-256-cbc", 32),
    ("aes-128-ecb", 16),
    ("aes-192-ecb", 24),
    ("aes-256-ecb", 32),
    ("aes128", 16),
    ("aes192", 24),
    ("aes256", 32),
];
/// The prefix of password-encrypted data.
const SALTED: &[u8] = b"Salted__";

pub(super) fn is_cipher(name: &str) -> bool {
    CIPHERS.iter().any(|c| c.0 == name)
}

/// Decodes hex digits to the required length, warning if there are too many or too few.
fn key_of(text: &str, length: usize, what: &str) -> Result<(Vec<u8>, &'static str), OpensslError> {
    let (digits, note) = match text.len().cmp(&(2 * length)) {
        core::cmp::Ordering::Less => (text, "hex string is too short, padding with zero bytes to length\n"),
        core::cmp::Ordering::Equal => (text, ""),
        core::cmp::Ordering::Greater => {
            (text.get(..2 * length).unwrap_or_default(), "hex string is too long, ignoring excess\n")
        }
    };
    let mut bytes = vec![0; length];
    for (at, c) in digits.chars().enumerate() {
        let Some(digit) = c.to_digit(16) else {
            return Err(format!("{note}non-hex digit\ninvalid hex {what} value").into());
        };
        bytes[at / 2] |= (digit as u8) << (if at % 2 == 0 { 4 } else { 0 });
    }
    Ok((bytes, note))
}

/// Runs whole blocks through a cipher.
fn run<C>(key: &[u8], iv: Option<[u8; BLOCK]>, data: &mut [u8], open: bool)
where
    C: KeyInit + BlockCipherEncrypt<BlockSize = aes::cipher::consts::U16> + BlockCipherDecrypt,
{
    let cipher = C::new_from_slice(key).expect("the key has the cipher's length");
    let (blocks, _) = Array::slice_as_chunks_mut(data);
    match (iv, open) {
        (Some(iv), true) => cbc::Decryptor::inner_iv_init(cipher, &iv.into()).decrypt_blocks(blocks),
        (Some(iv), false) => cbc::Encryptor::inner_iv_init(cipher, &iv.into()).encrypt_blocks(blocks),
        (None, true) => cipher.decrypt_blocks(blocks),
        (None, false) => cipher.encrypt_blocks(blocks),
    }
}

fn wrong(what: &str, place: &str) -> String {
    format!("bad {what}\n{THREAD}:error:{place}\n")
}

const LENGTH: &str = "1C80006B:Provider routines:ossl_cipher_generic_block_final:wrong final block length:../providers/implementations/ciphers/ciphercommon.c";
const PADDING: &str = "1C800064:Provider routines:ossl_cipher_unpadblock:bad decrypt:../providers/implementations/ciphers/ciphercommon_block.c:124:";

/// `openssl enc`, `openssl aes-256-cbc`, `openssl base64`
pub(super) async fn enc(line: Line<'_>) -> RunResult {
    let own = Some(line.name).filter(|n| is_cipher(n));
    let names = CIPHERS.map(|c| c.0).join(" ");
    let flags = format!("d e a base64 A nopad salt nosalt pbkdf2 p {names}");
    let call = line.read(&flags, "in out K iv S k pass iter md")?;
    let open = call.has("d");
    let coded = call.has("a") || call.has("base64") || call.name == "base64";
    let name = call.given.iter().map(|g| g.0).find(|g| is_cipher(g)).or(own);
    let mut data = call.input("in").await?;
    if coded && open {
        data = decoded(&data, call.has("A"));
    }
    let mut status = 0;
    if let Some(cipher) = CIPHERS.iter().find(|c| Some(c.0) == name) {
        status = crypt(&call, *cipher, &mut data, open).await?;
    }
    if coded && !open {
        data = if call.has("A") { STANDARD.encode(&data) } else { digest::lines(&data) }.into_bytes();
    }
    call.output("out", data, false).await?;
    Ok(status)
}

/// Decodes base64 as OpenSSL does, which limits the length of the first line.
fn decoded(mut text: &[u8], one_line: bool) -> Vec<u8> {
    const FIRST: usize = 1024;
    while !one_line && !text.iter().take(FIRST).any(|b| *b == b'\n') {
        let Some(rest) = text.get(FIRST..) else { return Vec::new() };
        text = rest;
    }
    if one_line && text.strip_suffix(b"\n").unwrap_or(text).contains(&b'\n') {
        return Vec::new();
    }
    let good = |b: &&u8| b.is_ascii_alphanumeric() || b"+/".contains(b);
    let text: Vec<u8> = text.iter().filter(|b| !b.is_ascii_whitespace()).take_while(good).copied().collect();
    let lenient = GeneralPurposeConfig::new()
        .with_decode_padding_mode(DecodePaddingMode::Indifferent)
        .with_decode_allow_trailing_bits(true);
    GeneralPurpose::new(&alphabet::STANDARD, lenient).decode(text).unwrap_or_default()
}

/// Encrypts or decrypts `data` in place.
async fn crypt(call: &Call<'_>, cipher: (&str, usize), data: &mut Vec<u8>, open: bool) -> RunResult {
    let (name, length) = cipher;
    let chained = !name.ends_with("ecb");
    let vector = if chained { BLOCK } else { 0 };
    let password = match (call.get("pass"), call.get("k")) {
        (Some(pass), _) => match pass.split_once(':') {
            Some(("pass", text)) => Some(text.to_owned()),
            Some(("env", variable)) => call.cmd.env.get(variable).cloned(),
            Some(("file", file)) => {
                let text = call.cmd.read_file(file).await?;
                String::from_utf8_lossy(&text).lines().next().map(str::to_owned)
            }
            _ => return Err(format!("{}: not modelled here: -pass {pass}", call.name).into()),
        },
        (None, k) => k.map(str::to_owned),
    };
    let mut salt = Vec::new();
    let (mut key, mut iv) = (Vec::new(), vec![0; vector]);
    let mut header = Vec::new();
    if let Some(password) = password {
        if let Some(given) = call.get("S") {
            salt = key_of(given, 8, "salt")?.0;
        } else if open && !call.has("nosalt") {
            if !data.starts_with(SALTED) || data.len() < 16 {
                return Err("bad magic number".to_owned().into());
            }
            salt = data[8..16].to_vec();
            data.drain(..16);
        } else if !call.has("nosalt") {
            salt = vec![0; 8];
            call.cmd.sim().rng("openssl").fill(&mut salt);
            header = [SALTED, &salt].concat();
        }
        let slow = call.has("pbkdf2") || call.get("iter").is_some();
        let material = if slow {
            let mut out = vec![0; length + vector];
            let rounds = call.number("iter")?.unwrap_or(10_000).clamp(1, 10_000_000) as u32;
            pbkdf2::pbkdf2_hmac::<sha2::Sha256>(password.as_bytes(), &salt, rounds, &mut out);
            out
        } else {
            let text =
                "*** WARNING : deprecated key derivation used.\nUsing -iter or -pbkdf2 would be better.\n";
            call.cmd.err(text).await?;
            from_password(call.get("md").unwrap_or("sha256"), password.as_bytes(), &salt, length + vector)?
        };
        key = material[..length].to_vec();
        iv = material[length..].to_vec();
    }
    for (option, place, size, what) in [("iv", &mut iv, vector, "iv"), ("K", &mut key, length, "key")] {
        if let Some(text) = call.get(option) {
            let (bytes, note) = key_of(text, size, what)?;
            call.cmd.err(note).await?;
            *place = bytes;
        }
    }
    if key.is_empty() {
        let text = format!("enter {} encryption password:\nbad password read", name.to_uppercase());
        return Err(text.into());
    }
    if chained
        && call.get("K").is_some()
        && call.get("iv").is_none()
        && call.get("pass").or(call.get("k")).is_none()
    {
        return Err("iv undefined".to_owned().into());
    }
    if call.has("p") {
        let upper = |bytes: &[u8]| digest::hex(bytes, "").to_uppercase();
        let mut text = if salt.is_empty() { String::new() } else { format!("salt={}\n", upper(&salt)) };
        text += &format!("key={}\n", upper(&key));
        if chained {
            text += &format!("iv ={}\n", upper(&iv));
        }
        call.cmd.out(text).await?;
    }
    let padded = !call.has("nopad");
    if !open && padded {
        let padding = BLOCK - data.len() % BLOCK;
        data.resize(data.len() + padding, padding as u8);
    }
    let rest = data.len() % BLOCK;
    data.truncate(data.len() - rest);
    let iv = <[u8; BLOCK]>::try_from(iv).ok();
    match length {
        16 => run::<aes::Aes128>(&key, iv, data, open),
        24 => run::<aes::Aes192>(&key, iv, data, open),
        _ => run::<aes::Aes256>(&key, iv, data, open),
    }
    let mut status = 0;
    if rest > 0 {
        let (what, at) = if open { ("decrypt", 440) } else { ("encrypt", 417) };
        call.cmd.err(wrong(what, &format!("{LENGTH}:{at}:"))).await?;
        status = 1;
    } else if open && padded {
        let n = usize::from(data.last().copied().unwrap_or(0));
        if (1..=BLOCK).contains(&n) && data.ends_with(&vec![n as u8; n]) {
            data.truncate(data.len() - n);
        } else {
            data.truncate(data.len().saturating_sub(BLOCK));
            call.cmd.err(wrong("decrypt", PADDING)).await?;
            status = 1;
        }
    }
    drop(data.splice(..0, header));
    Ok(status)
}

/// Derives a key as `EVP_BytesToKey` does, with one iteration.
fn from_password(md: &str, password: &[u8], salt: &[u8], length: usize) -> Result<Vec<u8>, OpensslError> {
    let mut out: Vec<u8> = Vec::new();
    let mut last = Vec::new();
    while out.len() < length {
        let text = [&last[..], password, salt].concat();
        let Some((_, sum)) = digest::digest(md, &text, None) else {
            return Err(format!("enc: not modelled here: -md {md}").into());
        };
        last = sum;
        out.extend(&last);
    }
    out.truncate(length);
    Ok(out)
}
