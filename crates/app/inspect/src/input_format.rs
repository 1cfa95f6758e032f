//! Detects the format of user-supplied input: raw bytes, hex, `hexdump -C`, `xxd`, base64 or `etcdctl get`
//! output.

use crate::{CBOR_PREFIX, ENCRYPTED_PREFIX, PROTOBUF_PREFIX};
use apimachinery::codec::base64_decode;
use apimachinery::json::Json;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct ParsedInput {
    /// The detected format, such as `hexdump -C`.
    pub form: &'static str,
    /// If the input has several keys: the position of this one, from 1, and their number.
    pub position: Option<(usize, usize)>,
    /// The etcd key, if the input includes it.
    pub key: Option<Vec<u8>>,
    pub mod_revision: Option<i64>,
    /// The stored value.
    pub value: Vec<u8>,
}

fn is_value(b: &[u8]) -> bool {
    [PROTOBUF_PREFIX, CBOR_PREFIX, ENCRYPTED_PREFIX].iter().any(|prefix| b.starts_with(prefix))
}

/// Extracts the stored value. `key` selects one of several. The error is a message for the user.
pub(super) fn read(data: &[u8], key: &str) -> Result<ParsedInput, String> {
    // A dump may include the key line that `etcdctl get` prints.
    let value = |form, value: Vec<u8>| {
        Ok(match etcdctl_output(&value) {
            Some(found) => ParsedInput { form, ..found },
            None => ParsedInput { form, value, ..ParsedInput::default() },
        })
    };
    if is_value(data) {
        return value("raw", data.to_vec());
    }
    if let Some(found) = etcdctl_output(data) {
        return Ok(found);
    }
    // A bbolt file has its magic number after the header of page 0.
    if data.get(16..20) == Some(&0xED0C_DAED_u32.to_le_bytes()) {
        return Err("not modelled here: bbolt files; take one value with etcdctl get".to_owned());
    }
    if let Some(found) = key_value(data) {
        return Ok(found);
    }
    let Ok(text) = core::str::from_utf8(data) else { return value("raw", data.to_vec()) };
    let text = text.trim();
    if text.starts_with('{') {
        return json(text, key);
    }
    if let Some(bytes) = dump(text)? {
        return value(bytes.0, bytes.1);
    }
    let dense: String = text.split_whitespace().collect();
    let digits = dense.strip_prefix("0x").unwrap_or(&dense);
    let digits = digits.replace("\\x", "");
    if digits.len() >= 8 && digits.bytes().all(|b| b.is_ascii_hexdigit()) {
        if digits.len() % 2 == 1 {
            return Err("encoding/hex: odd length hex string".to_owned());
        }
        return value("hex", digits.as_bytes().chunks(2).filter_map(pair).collect());
    }
    // Short words are often valid base64 by accident.
    let long = dense.len() > 16 && !text.contains(' ');
    match base64_decode(dense.as_bytes()) {
        Ok(bytes) if long || is_value(&bytes) || bytes.starts_with(b"{") => value("base64", bytes),
        Err(error) if long => Err(error),
        _ => value("raw", data.to_vec()),
    }
}

fn pair(two: &[u8]) -> Option<u8> {
    u8::from_str_radix(core::str::from_utf8(two).ok()?, 16).ok()
}

/// Parses the output of `etcdctl get KEY`: the key and the value, each followed by a newline.
fn etcdctl_output(data: &[u8]) -> Option<ParsedInput> {
    let end = data.iter().position(|b| *b == b'\n').filter(|_| data.starts_with(b"/"))?;
    let rest = &data[end + 1..];
    if !is_value(rest) && rest.first() != Some(&b'{') {
        return None;
    }
    let value = rest.strip_suffix(b"\n").unwrap_or(rest).to_vec();
    Some(ParsedInput {
        form: "etcdctl get",
        key: Some(data[..end].to_vec()),
        value,
        ..ParsedInput::default()
    })
}

/// Parses a backend row.
fn key_value(data: &[u8]) -> Option<ParsedInput> {
    let kv: wire::mvccpb::KeyValue = wire::Message::decode(data).ok()?;
    (kv.key.starts_with(b"/") && !kv.value.is_empty()).then(|| ParsedInput {
        form: "mvccpb.KeyValue",
        key: Some(kv.key.to_vec()),
        mod_revision: Some(kv.mod_revision),
        value: kv.value.to_vec(),
        position: None,
    })
}

/// Parses the output of `etcdctl get -w json`, or a stored custom resource.
fn json(text: &str, key: &str) -> Result<ParsedInput, String> {
    let raw = |value: &str| ParsedInput {
        form: "JSON",
        value: value.as_bytes().to_vec(),
        ..ParsedInput::default()
    };
    let parsed = Json::parse(text.as_bytes()).map_err(|e| e.to_string())?;
    let Some(kvs) = parsed.at("kvs").and_then(Json::as_arr) else {
        if parsed.at("header.revision").is_some() {
            return Err("the response contains no keys".to_owned());
        }
        return Ok(raw(text));
    };
    let named = |kv: &Json| base64_decode(kv.str_at("key").as_bytes());
    let at = kvs.iter().position(|kv| named(kv).is_ok_and(|k| k == key.as_bytes()));
    let at = match at {
        None if kvs.len() > 1 && !key.is_empty() => {
            return Err(format!("none of the {} keys is {key}", kvs.len()));
        }
        at => at.unwrap_or(0),
    };
    let kv = kvs.get(at).ok_or("the response contains no keys")?;
    Ok(ParsedInput {
        form: "etcdctl get -w json",
        position: (kvs.len() > 1).then_some((at + 1, kvs.len())),
        key: Some(named(kv)?),
        mod_revision: kv.int_at("mod_revision"),
        value: base64_decode(kv.str_at("value").as_bytes())?,
    })
}

/// Splits a line of a dump into its offset and the rest.
fn offset(line: &str) -> Option<(usize, &str)> {
    let word = line.split([' ', ':', '\t']).next()?;
    let digits = word.len() >= 7 && word.bytes().all(|b| b.is_ascii_hexdigit());
    digits.then(|| Some((usize::from_str_radix(word, 16).ok()?, &line[word.len()..])))?
}

/// Number of lines, such as a shell prompt, that may precede a dump.
const MAX_LEADING_LINES: usize = 8;
/// The offset up to which a `*` repeats a row. By default, etcd accepts values of up to 1.5 MiB.
const MAX_REPEATED: usize = 2 << 20;

/// Parses `hexdump -C` or `xxd` output, ignoring the lines around it. A `*` repeats the previous row up to
/// the next offset.
fn dump(text: &str) -> Result<Option<(&'static str, Vec<u8>)>, String> {
    let lines: Vec<(usize, &str)> =
        text.lines().enumerate().map(|(n, l)| (n + 1, l.trim())).filter(|(_, l)| !l.is_empty()).collect();
    let byte = |w: &str| matches!(w.len(), 2 | 4) && w.bytes().all(|b| b.is_ascii_hexdigit());
    let row = |l: &str| {
        offset(l).is_some_and(|(_, r)| r.split([' ', ':']).find(|w| !w.is_empty()).is_some_and(byte))
    };
    let begin = lines.iter().take(MAX_LEADING_LINES).position(|(_, l)| row(l));
    let end = lines.iter().rposition(|(_, l)| offset(l).is_some());
    let Some(lines) = begin.zip(end).and_then(|(begin, end)| lines.get(begin..=end)) else { return Ok(None) };
    let Some((first, rest)) = offset(lines[0].1) else { return Ok(None) };
    let xxd = rest.starts_with(':');
    let form = if xxd { "xxd" } else { "hexdump -C" };
    let (mut out, mut row, mut repeat) = (Vec::new(), Vec::new(), false);
    for &(n, line) in lines {
        if line == "*" {
            repeat = true;
            continue;
        }
        let Some((at, rest)) = offset(line) else { return Err(format!("line {n}: no offset")) };
        let at = at.checked_sub(first).ok_or_else(|| format!("line {n}: the offset decreases"))?;
        while repeat && !row.is_empty() && out.len() < at && out.len() < MAX_REPEATED {
            out.extend_from_slice(&row);
        }
        repeat = false;
        if at != out.len() {
            return Err(format!("line {n}: offset {at:x}, but {:x} bytes so far", out.len()));
        }
        let rest = rest.trim_start_matches(':').trim_start();
        // The text column follows a bar, or two spaces in xxd.
        let hex = if xxd { rest.split("  ").next() } else { rest.split('|').next() }.unwrap_or_default();
        row.clear();
        for word in hex.split_whitespace().flat_map(|w| w.as_bytes().chunks(2)).take(16) {
            let wrong = || format!("line {n}: {:?} is not a hex byte", String::from_utf8_lossy(word));
            row.push(pair(word).filter(|_| word.len() == 2).ok_or_else(wrong)?);
        }
        out.extend_from_slice(&row);
    }
    Ok(Some((form, out)))
}

#[cfg(test)]
mod tests {
    use super::*;

    const VALUE: &[u8] = b"k8s\0\n\x0b\n\x02v1\x12\x05Event";

    fn is(text: &str, form: &str) {
        let found = read(text.as_bytes(), "").expect(text);
        assert_eq!((found.form, found.value.as_slice()), (form, VALUE), "{text}");
    }

    #[test]
    fn one_value_in_every_form() {
        is("6b3873000a0b0a0276311205 4576656e74", "hex");
        is("azhzAAoLCgJ2MRIFRXZlbnQ=\n", "base64");
        is(
            "00000000  6b 38 73 00 0a 0b 0a 02  76 31 12 05 45 76 65 6e  |k8s.....v1..Even|\n\
             00000010  74                                                |t|\n00000011\n",
            "hexdump -C",
        );
        is("00000000: 6b38 7300 0a0b 0a02 7631 1205 4576 656e  k8s.....v1..Even\n00000010: 74  t\n", "xxd");
        is(
            "{\"header\":{\"revision\":9},\"kvs\":[{\"key\":\"L2E=\",\"mod_revision\":7,\"value\":\"azhzAAoLCgJ2MRIFRXZlbnQ=\"}],\"count\":1}",
            "etcdctl get -w json",
        );
        let mut file = b"/registry/events/a\n".to_vec();
        file.extend_from_slice(VALUE);
        file.push(b'\n');
        let found = read(&file, "").expect("what etcdctl printed");
        assert_eq!((found.key.as_deref(), found.value.as_slice()), (Some(&b"/registry/events/a"[..]), VALUE));
    }

    #[test]
    fn prompt_lines_are_ignored() {
        let dump = "00000000  6b 38 73 00 0a 0b 0a 02  76 31 12 05 45 76 65 6e  |k8s.....v1..Even|\n\
             00000010  74                                                |t|\n00000011\n";
        is(&format!("~ $ etcdctl get /a --print-value-only | hexdump -C\n{dump}~ $ "), "hexdump -C");
        assert_eq!(read(b"two words\nand two more", "").map(|p| p.form), Ok("raw"));
    }

    #[test]
    fn plain_text_is_not_base64() {
        for text in ["test", "piyopiyo", "a few words of text"] {
            assert_eq!(read(text.as_bytes(), "").map(|p| p.form), Ok("raw"), "{text}");
        }
    }

    #[test]
    fn key_selects_one_of_several() {
        let two = "{\"kvs\":[{\"key\":\"L2E=\",\"value\":\"QQ==\"},{\"key\":\"L2I=\",\"value\":\"Qg==\"}]}";
        let shown = |key| read(two.as_bytes(), key).map(|p| (p.position, p.value));
        assert_eq!(shown(""), Ok((Some((1, 2)), b"A".to_vec())));
        assert_eq!(shown("/b"), Ok((Some((2, 2)), b"B".to_vec())));
    }

    #[test]
    fn a_star_repeats_the_row_before() {
        let text = "00000000  00 00 00 00 00 00 00 00  00 00 00 00 00 00 00 00  |................|\n*\n00000030  01  |.|\n";
        let found = read(text.as_bytes(), "").expect("a dump");
        assert_eq!((found.value.len(), found.value.last()), (0x31, Some(&1)));
    }

    #[test]
    fn invalid_input_is_reported() {
        assert_eq!(read(b"6b387300f", ""), Err("encoding/hex: odd length hex string".into()));
        let gap = "00000000  6b 38  |k8|\n00000010  00  |.|\n";
        assert_eq!(read(gap.as_bytes(), ""), Err("line 2: offset 10, but 2 bytes so far".into()));
        let letter = "00000000  6b 3z 73  |k8s|\n";
        assert_eq!(read(letter.as_bytes(), ""), Err("line 1: \"3z\" is not a hex byte".into()));
        assert_eq!(
            read(b"{\"header\":{\"revision\":9},\"count\":0}", ""),
            Err("the response contains no keys".into())
        );
    }
}
