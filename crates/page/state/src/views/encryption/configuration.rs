//! Finds the keys that each line of an EncryptionConfiguration names.

const QUOTES: [char; 2] = ['"', '\''];

/// Returns, for each line, the value prefixes of the keys that it names (empty for `identity`), and whether each is
/// used for writing.
pub fn prefixes(text: &str) -> Vec<Vec<(String, bool)>> {
    let (mut provider, mut first) = (None, true);
    let mut entry = |entry: &str| {
        let (name, value) = entry.trim().trim_start_matches("- ").split_once(':')?;
        let prefix = match name.trim_matches(QUOTES) {
            "providers" => {
                (provider, first) = (None, true);
                return None;
            }
            name @ ("aescbc" | "aesgcm" | "secretbox") => {
                provider = Some(name.to_owned());
                return None;
            }
            "identity" => String::new(),
            "kms" => {
                provider = None;
                "k8s:enc:kms:".to_owned()
            }
            "name" => format!("k8s:enc:{}:v1:{}:", provider.as_ref()?, value.trim().trim_matches(QUOTES)),
            _ => return None,
        };
        Some((prefix, std::mem::take(&mut first)))
    };
    // A line in flow style has several entries.
    let uncommented = text
        .lines()
        .map(|line| if line.starts_with('#') { "" } else { line.split(" #").next().unwrap_or(line) });
    uncommented.map(|line| line.split(['{', '}', '[', ']', ',']).filter_map(&mut entry).collect()).collect()
}

#[cfg(test)]
mod tests {
    use super::prefixes;

    #[test]
    fn only_the_first_key_writes_in_either_yaml_style() {
        let block =
            "providers:\n- aescbc:\n    keys:\n    - name: a # name: c\n    - name: 'b'\n- identity: {}\n";
        let flow = "providers:\n- aescbc: {keys: [{name: a, secret: eA==}, {name: b, secret: eA==}]}\n- identity: {}\n";
        let expected = [("k8s:enc:aescbc:v1:a:", true), ("k8s:enc:aescbc:v1:b:", false), ("", false)];
        let kms = prefixes("providers:\n- kms: {name: a}\n- identity: {}\n").concat();
        assert_eq!(kms, [("k8s:enc:kms:".to_owned(), true), (String::new(), false)]);
        for text in [block, flow] {
            assert_eq!(prefixes(text).concat(), expected.map(|(prefix, writes)| (prefix.to_owned(), writes)));
        }
    }
}
