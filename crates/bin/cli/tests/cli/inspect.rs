//! `etcdscope inspect` on files that upstream etcd wrote (`tests/conformance/snapshots/record.sh`).

use crate::archives::{CRC, FLAGS, METHOD, SIZE, gzip, with_field, zip};
use serde_json::{Value, json};
use std::io::{Read, Write};
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};

/// Set `SNAPSHOTS` to check a larger recording of `kubernetes`.
pub fn recording(name: &str) -> PathBuf {
    let committed = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../tests/golden/snapshots").join(name);
    let other = std::env::var_os("SNAPSHOTS").map(|dir| Path::new(&dir).join(name));
    other.filter(|path| path.exists()).unwrap_or(committed)
}

pub fn text(name: &str) -> String {
    std::fs::read_to_string(recording(name)).unwrap()
}

pub fn database(name: &str) -> Vec<u8> {
    let mut data = Vec::new();
    let file = std::fs::File::open(recording(&format!("{name}.db.gz"))).unwrap();
    flate2::read::GzDecoder::new(file).read_to_end(&mut data).unwrap();
    data
}

/// Returns the output, or else the exit status and the error message.
fn inspect(data: &[u8], args: &[&str]) -> Result<String, (i32, String)> {
    let name = format!("inspect-{}.db", std::thread::current().name().unwrap());
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    std::fs::write(&path, data).unwrap();
    outcome(
        Command::new(env!("CARGO_BIN_EXE_etcdscope")).arg("inspect").arg(&path).args(args).output().unwrap(),
    )
}

fn outcome(output: Output) -> Result<String, (i32, String)> {
    match output.status.code().unwrap() {
        0 => Ok(String::from_utf8(output.stdout).unwrap()),
        status => Err((status, String::from_utf8(output.stderr).unwrap())),
    }
}

fn json(data: &[u8], args: &[&str]) -> Value {
    serde_json::from_str(&inspect(data, &[args, &["--format", "json"]].concat()).unwrap()).unwrap()
}

#[track_caller]
fn assert_fails(data: &[u8], args: &[&str], message: &str) {
    let (status, error) = inspect(data, args).unwrap_err();
    assert!(status == 1 && error.contains(message), "{status}: {error}");
}

#[test]
fn counts_and_sizes_are_those_of_etcd() {
    let is_new = std::env::var_os("SNAPSHOTS").is_some();
    for (name, version, checksum) in [
        ("etcd-3.4", "3.4.0", "absent"),
        ("etcd-3.5", "3.5.0", "valid"),
        ("kubernetes", if is_new { "3.7.0" } else { "3.6.0" }, "valid"),
        ("etcd-3.7", "3.7.0", "valid"),
    ] {
        let summary = json(&database(name), &[]);
        let expected: Value = serde_json::from_str(&text(&format!("{name}.json"))).unwrap();
        for field in ["revision", "keys", "size"] {
            assert_eq!(summary[field], expected[field], "{name}: {field}");
        }
        assert_eq!((&summary["version"], &summary["checksum"]), (&json!(version), &json!(checksum)));
        // A running member counts its pending pages as in use, and etcd 3.4 drops the last tombstones too.
        let after = &summary["afterCompactionAndDefragmentation"]["size"];
        for (ours, field) in
            [(&summary["sizeInUse"], "sizeInUse"), (after, "sizeAfterCompactionAndDefragmentation")]
        {
            let ratio = ours.as_f64().unwrap() / expected[field].as_f64().unwrap();
            assert!((0.95..1.05).contains(&ratio), "{name}: {field} is {ours}");
        }
    }
}

#[test]
fn reports_what_fills_a_cluster() {
    let data = database("kubernetes");
    let summary = json(&data, &[]);
    let expected: Value = serde_json::from_str(&text("kubernetes.json")).unwrap();
    let largest = &summary["resources"]["items"][0];
    assert_eq!((&largest["name"], &largest["keys"]), (&json!("configmaps"), &expected["configmaps"]));
    let shop =
        summary["namespaces"]["items"].as_array().unwrap().iter().find(|n| n["name"] == "shop").unwrap();
    // Three Secrets, a Deployment, a ConfigMap and the damaged Pod.
    assert_eq!(shop["keys"], 6);
    let rewritten = &summary["mostRewrittenKeys"][0];
    assert_eq!(
        (&rewritten["name"], &rewritten["rows"]),
        (&json!("/registry/configmaps/shop/big"), &json!(31))
    );
    assert_eq!(summary["secrets"], 3);
    let unencrypted = summary["unencryptedSecrets"]["items"].as_array().unwrap();
    let unencrypted: Vec<_> =
        unencrypted.iter().map(|secret| json!([secret["name"], secret["keys"]])).collect();
    assert_eq!(
        json!(unencrypted),
        json!([["/registry/secrets/shop/plain", 1], ["/registry/secrets/shop/rewritten", 0]])
    );
    let undecodable = &summary["undecodable"];
    assert_eq!(
        (&undecodable["count"], &undecodable["items"][0]["error"]),
        (&json!(1), &json!("unexpected EOF"))
    );
    assert!(inspect(&data, &[]).unwrap().contains("/registry/pods/shop/damaged"));
    assert!(inspect(&data, &["--format", "yaml"]).unwrap().contains("\nsecrets: 3\n"));
}

#[test]
fn finds_secrets_that_are_left_in_free_pages() {
    // Twelve Secrets were written in plaintext, overwritten with ciphertext and compacted. `grep` finds two.
    let mut data = database("plaintext-in-free-pages");
    let summary = json(&data, &[]);
    assert_eq!((&summary["secrets"], &summary["unencryptedSecrets"]["count"]), (&json!(12), &json!(0)));
    let secret = |name| json!({"key": format!("/registry/secrets/default/{name}"), "copies": 1, "page": 5});
    assert_eq!(
        summary["unusedSpace"]["secrets"],
        json!({"count": 2, "items": [secret("s11"), secret("s12")]})
    );
    let table = inspect(&data, &[]).unwrap();
    assert!(table.contains("2 plaintext copies of Secrets found in 4 free pages"), "{table}");
    assert!(!format!("{table}{summary}").contains("made-up-password"));

    // The same bytes are found in the unused rest of a page that is in use, here of a branch.
    data.truncate(data.len() - 32);
    let (free, branch) = (5 * 4096, 7 * 4096);
    data.copy_within(free..free + 1000, branch + 3000);
    data[free..free + 4096].fill(0);
    let moved = &json(&data, &[])["unusedSpace"];
    assert_eq!((&moved["plaintextCopies"], &moved["secrets"]["items"][0]["page"]), (&json!(2), &json!(7)));

    data[branch + 3000..branch + 4096].fill(0);
    assert!(inspect(&data, &[]).unwrap().contains("no plaintext Secret found in 4 free pages and the rest"));
}

#[test]
fn exports_objects_as_kubectl_shows_them() {
    let data = database("kubernetes");
    assert_eq!(inspect(&data, &["--key", "/registry/deployments/shop/web"]), Ok(text("deployment.yaml")));
    let (key, config) = ("/registry/secrets/shop/encrypted", recording("encryption.yaml"));
    assert_eq!(
        inspect(&data, &["--key", key, "--encryption-config", config.to_str().unwrap()]),
        Ok(text("secret.yaml"))
    );
    assert_fails(&data, &["--key", key], "encrypted (k8s:enc:aesgcm:v1:key1:)");
    assert_fails(&data, &["--key", "/registry/pods/shop/damaged"], "unexpected EOF");
    assert_fails(&data, &["--key", "/registry/configmaps/shop/deleted"], "deleted at revision");
    assert_fails(&data, &["--key", "/nothing"], "key not found");
}

#[test]
fn reads_earlier_revisions() {
    // Revisions 2 to 102 each create 100 keys, 103 to 105 rewrite the first 300, and 104 is compacted.
    let data = database("etcd-3.5");
    assert_eq!(
        json(&data, &["--key", "/app/00300"]),
        json!({"key": "/app/00300", "revision": 105, "value": "second"})
    );
    assert_eq!(json(&data, &["--key", "/app/00300", "--revision", "104"])["value"], "first");
    assert_fails(&data, &["--key", "/app/00001", "--revision", "50"], "required revision has been compacted");
    assert_fails(
        &data,
        &["--key", "/app/00001", "--revision", "107"],
        "required revision is a future revision",
    );
    assert!(
        inspect(&data, &["--key", "/app/00300", "--format", "table"]).unwrap().contains("replaced at 105")
    );
}

#[test]
fn reports_damaged_files() {
    let mut data = database("etcd-3.5");
    assert_fails(&data[..50_000], &[], "page 12: the file is truncated");
    assert_fails(b"a picture of a cat", &[], "neither page 0 nor page 1");
    *data.last_mut().unwrap() ^= 1;
    assert_fails(&data, &[], "the SHA-256 checksum does not match");
}

/// Like [`inspect`], with the data in a pipe.
fn piped(data: &[u8], args: &[&str]) -> Result<String, (i32, String)> {
    let mut command = Command::new(env!("CARGO_BIN_EXE_etcdscope"));
    command.arg("inspect").args(args).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().unwrap();
    child.stdin.take().unwrap().write_all(data).unwrap();
    outcome(child.wait_with_output().unwrap())
}

#[test]
fn compressed_and_piped_snapshots_give_the_same_output() {
    let plain = database("kubernetes");
    let summary = Ok(inspect(&plain, &[]).unwrap());
    let [gz, k3s] =
        ["kubernetes.db.gz", "kubernetes.db.zip"].map(|name| std::fs::read(recording(name)).unwrap());
    let concatenated = [gzip(&plain[..5000]), gzip(&plain[5000..])].concat();
    let from_macos = zip(&[("db", &plain), ("__MACOSX/._db", b"x")]);
    for data in [&plain, &gz, &k3s, &concatenated, &from_macos] {
        assert_eq!(inspect(data, &[]), summary);
        assert_eq!(
            piped(data, &["-", "--key", "/registry/deployments/shop/web"]),
            Ok(text("deployment.yaml"))
        );
    }
    #[cfg(unix)]
    assert_eq!(piped(&plain, &["/dev/stdin"]), summary);
}

#[test]
fn reports_bad_archives() {
    let (gz, one) = (gzip(b"some text"), zip(&[("db", b"some text")]));
    let (mut wrong_crc, zeros) = (gz.clone(), gzip(&[0; 200_000]));
    wrong_crc[gz.len() - 8] ^= 1;
    let damaged = "the compressed file is truncated or corrupt";
    let unsupported = "the archive is encrypted or does not use deflate";
    let cases = [
        (gz[..gz.len() - 1].to_vec(), 1, damaged),
        (wrong_crc, 1, damaged),
        (one[..50].to_vec(), 1, damaged),
        (with_field(&one, CRC, &[0; 4]), 1, damaged),
        (with_field(&one, SIZE, &[8]), 1, damaged),
        (with_field(&one, SIZE, &[10]), 1, damaged),
        (with_field(&one, FLAGS, &[9]), 2, unsupported),
        (with_field(&one, METHOD, &[93]), 2, unsupported),
        (zip(&[("a", b"1"), ("b", b"2")]), 2, "the archive has 2 files"),
        (zip(&[]), 1, "it contains no data"),
        (gzip(b""), 1, "it contains no data"),
        (Vec::new(), 1, "it contains no data"),
        (gzip(&gz), 1, "this is a gzip file within an archive"),
        // Decompressing these to their end would find the damage instead.
        (zeros[..zeros.len() - 1].to_vec(), 1, "invalid database"),
        (with_field(&zip(&[("db", &[0; 200_000])]), CRC, &[0; 4]), 1, "invalid database"),
    ];
    for (n, (data, expected, message)) in cases.into_iter().enumerate() {
        let (status, error) = piped(&data, &["-"]).unwrap_err();
        assert!(
            status == expected && error.contains(&format!("standard input: {message}")),
            "case {n}: {status}: {error}"
        );
    }
}

#[test]
fn a_wrong_freelist_is_only_a_warning() {
    use base64::prelude::*;
    let script = text("../etcd/freelist_names_a_used_page.golden");
    let files = script.lines().filter_map(|line| line.strip_prefix("$ echo ")?.split(' ').next());
    let run = |file| {
        let directory = Path::new(env!("CARGO_TARGET_TMPDIR"));
        std::fs::write(directory.join("freelist.gz"), BASE64_STANDARD.decode(file).unwrap()).unwrap();
        Command::new(env!("CARGO_BIN_EXE_etcdscope"))
            .current_dir(directory)
            .args(["inspect", "freelist.gz"])
            .output()
            .unwrap()
    };
    let outputs: Vec<Output> = files.map(run).collect();
    assert!(outputs.iter().all(|output| output.status.success() && output.stdout == outputs[0].stdout));
    let warning = |text| {
        format!("etcdscope: freelist.gz: warning: the freelist fails etcdutl's integrity check: {text}\n")
    };
    assert_eq!(
        outputs.iter().map(|output| String::from_utf8_lossy(&output.stderr)).collect::<Vec<_>>(),
        [String::new(), warning("page 2: reachable freed"), warning("page 2: already freed, and 3 more")]
    );
}

#[test]
fn a_damaged_freelist_page_is_only_a_warning() {
    use base64::prelude::*;
    let script = text("../etcd/freelist_names_a_used_page.golden");
    let file = script.lines().find_map(|line| line.strip_prefix("$ echo ")?.split(' ').next()).unwrap();
    let mut intact = Vec::new();
    flate2::read::GzDecoder::new(&BASE64_STANDARD.decode(file).unwrap()[..])
        .read_to_end(&mut intact)
        .unwrap();
    // The ID, the flags and the number of overflow pages, in the header of each page with the freelist's flag.
    for offset in [0, 8, 13] {
        let mut data = intact.clone();
        data.as_chunks_mut::<4096>()
            .0
            .iter_mut()
            .filter(|page| page[8] == 0x10)
            .for_each(|page| page[offset] ^= 0x40);
        assert!(data != intact);
        assert_eq!(json(&data, &[])["keys"], json(&intact, &[])["keys"], "byte {offset}");
    }
}

#[test]
fn what_a_later_kubernetes_has_stored_is_named() {
    // The ConfigMap has a name, and a field 99 in its metadata.
    let script = r"printf 'k8s\0\n\x0f\n\x02v1\x12\x09ConfigMap\x12\x08\n\x06\n\x01a\x98\x06\x01' | etcdctl put /new > /dev/null
        printf '\0k8s\x01crc!deflated' | etcdctl put /packed > /dev/null
        etcdctl snapshot save db > /dev/null 2>&1; base64 -w0 db";
    let program = || Command::new(env!("CARGO_BIN_EXE_etcdscope"));
    let encoded =
        outcome(program().args(["run", "--world", "etcd", "-c", script]).output().unwrap()).unwrap();
    let data = apimachinery::codec::base64_decode(encoded.trim().as_bytes()).unwrap();
    let frame = "not modelled here: the compression frame of Kubernetes 1.38 (DEFLATE)";
    assert_fails(&data, &["--key", "/packed"], frame);
    assert!(inspect(&data, &[]).unwrap().contains("/packed"));
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("later.db");
    std::fs::write(&path, data).unwrap();
    let output = program().arg("inspect").arg(path).args(["--key", "/new"]).output().unwrap();
    let warning = String::from_utf8_lossy(&output.stderr).into_owned();
    assert!(warning.ends_with("does not have: metadata #99\n"), "{warning}");
    assert!(outcome(output).unwrap().contains("name: a\n"));
}
