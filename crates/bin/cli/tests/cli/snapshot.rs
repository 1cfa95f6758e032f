//! The commands of `etcdscope snapshot`. The snapshots are described in `backup.rs`, which tests what is exported.

use crate::folder::{Folder, KEYS, assert_has};
use crate::inspect::database;
use serde_json::{Value, json};

/// Returns the exit status of `verify`, with the reasons for what has failed and for what was not checked.
fn verify(folder: &Folder, words: &str) -> (i32, Value) {
    let outcome = folder.snapshot(&format!("verify {words} -o json"));
    let report: Value = serde_json::from_str(&outcome.stdout).unwrap();
    let reasons =
        |list: &str| Vec::from_iter(report[list].as_array().unwrap().iter().map(|own| &own["reason"]));
    (outcome.status, json!([reasons("failed"), reasons("notChecked")]))
}

#[test]
fn verify_has_one_status_for_each_verdict() {
    let (folder, monday) = (Folder::new(), database("monday"));
    let mut changed = monday.clone();
    *changed.last_mut().unwrap() ^= 1;
    folder.write("changed.db", &changed);
    folder.write("unsigned.db", &monday[..monday.len() - 32]);
    folder.write("short.db", &monday[..monday.len() - 5000]);
    folder.write("cut.db", &monday[..monday.len() - 7]);
    folder.write("empty.db", b"");
    folder.write("1.20.db", &database("releases/1.20"));
    folder.make("--world etcd", "true");
    let keys = String::from_utf8(std::fs::read(folder.0.join("keys.yaml")).unwrap()).unwrap();
    let strict = keys.replace("[secrets]", "[secrets, configmaps]").replace("  - identity: {}\n", "");
    folder.write("strict.yaml", strict.as_bytes());
    folder.write("renamed.yaml", keys.replace("key1", "key3").as_bytes());
    folder.write("swapped.yaml", keys.replace("key1", "key3").replace("key2", "key1").as_bytes());
    for (words, status, reasons) in [
        (&format!("monday.db {KEYS}")[..], 0, json!([[], []])),
        ("1.20.db", 0, json!([[], []])),
        ("etcd-3.5.db", 0, json!([[], []])),
        ("two-prefixes.db.gz --encryption-config two-prefixes.yaml", 0, json!([[], []])),
        ("colons-in-key-name.zip --encryption-config colons-in-key-name.json", 0, json!([[], []])),
        ("monday.db", 3, json!([[], ["noConfiguration"]])),
        ("monday.db --encryption-config renamed.yaml", 3, json!([[], ["missingKey"]])),
        (&format!("unsigned.db {KEYS}"), 3, json!([[], ["noChecksum"]])),
        ("monday.db --encryption-config swapped.yaml", 3, json!([[], ["wrongKey"]])),
        ("monday.db --encryption-config strict.yaml", 3, json!([[], ["missingKey"]])),
        (&format!("cut.db {KEYS}"), 1, json!([["strayBytes"], []])),
        ("made.db", 3, json!([[], ["empty"]])),
        (&format!("tuesday.db {KEYS}"), 1, json!([["values"], []])),
        ("changed.db", 1, json!([["checksum"], ["noConfiguration"]])),
        ("short.db", 1, json!([["unreadable"], []])),
        ("empty.db", 1, json!([["unreadable"], []])),
    ] {
        assert_eq!(verify(&folder, words), (status, reasons), "{words}");
    }
    for words in ["missing.db", "monday.db --encryption-config monday.db", "monday.db --deleted"] {
        assert_eq!(folder.snapshot(&format!("verify {words}")).status, 2, "{words}");
    }
    assert_eq!(folder.snapshot(&format!("verify monday.db {KEYS} --quiet")).stdout, "");
    let old = folder.snapshot("verify 1.20.db").stdout;
    assert_has(&old, "Kubernetes 1.20 probably wrote it.");
    assert_has(&old, "was removed in Kubernetes 1.25, so these were not decoded: PodSecurityPolicy ");
    assert_has(&folder.snapshot("list 1.20.db psp").stdout, "/registry/podsecuritypolicy/");
    let damaged = folder.snapshot(&format!("verify tuesday.db {KEYS} --quiet")).stdout;
    assert!(damaged.starts_with("tuesday.db: This backup is damaged.\n"), "{damaged}");
    assert_has(&damaged, "/registry/secrets/keep/old");
}

#[test]
fn what_cannot_be_judged_is_not_called_damaged() {
    let folder = Folder::new();
    let script = r"printf 'k8s:enc:kms:v1:vault:\0\1ab' | etcdctl put /registry/secrets/default/a
        printf '\0k8s\x01crc!deflated' | etcdctl put /registry/configmaps/default/packed
        printf 'k8s\0\n\x0c\n\x02v1\x12\x06Gadget\x12\0' | etcdctl put /registry/gadgets/a";
    folder.make("", script);
    assert_eq!(verify(&folder, "made.db"), (3, json!([[], ["kms", "notModelled"]])));
    // The API server could not serve either of these as a ConfigMap.
    for value in [r"k8s\0\n\x0c\n\x02v1\x12\x06Gadget\x12\0", r"k8s\0\n\x0c\n\x02v1\x12\x06Secret\x12\0"] {
        folder.make("", &format!("printf '{value}' | etcdctl put /registry/configmaps/default/a"));
        assert_eq!(verify(&folder, "made.db"), (1, json!([["values"], []])), "{value}");
    }
}

#[test]
fn other_formats_are_named_and_a_data_directory_is_read() {
    let folder = Folder::new();
    let tar = [&[b'x'; 257][..], b"ustar  "].concat();
    for (start, name) in
        [(&b"SQLite format 3\0"[..], "SQLite"), (&tar, "tar archive"), (b"\x28\xb5\x2f\xfd", "zstd")]
    {
        folder.write("other", start);
        for command in ["verify other", "list other --salvage"] {
            let outcome = folder.snapshot(command);
            assert_eq!(outcome.status, 2);
            assert_has(&outcome.stderr, name);
        }
    }
    std::fs::create_dir_all(folder.0.join("etcd/member/snap")).unwrap();
    assert_has(&folder.snapshot("status etcd").stderr, "has no member/snap/db");
    folder.write("etcd/member/snap/db", &database("etcd-3.4"));
    let outcome = folder.snapshot("get etcd /app/00300 -o jsonpath={.value}");
    assert_eq!((outcome.status, &outcome.stdout[..]), (0, "second"));
    assert_has(&outcome.stderr, "write-ahead log");
}

#[test]
fn objects_are_selected_as_kubectl_does() {
    let folder = Folder::new();
    let keys = |words: &str| {
        let list = folder.snapshot(&format!("list monday.db {words}")).stdout;
        let rows = list.lines().skip(1).map(|line| line.split(' ').next().unwrap());
        Vec::from_iter(rows.map(|key| key.trim_start_matches("/registry/"))).join(" ")
    };
    for (words, expected) in [
        ("secret db -n shop", "secrets/shop/db"),
        ("Secrets db api -n keep", "secrets/keep/api secrets/keep/db"),
        ("secret db -A", "secrets/keep/db secrets/shop/db"),
        ("deploy,svc web", "deployments/shop/web services/specs/shop/web"),
        ("deployment.apps/web svc/db", "deployments/shop/web services/specs/shop/db"),
        (
            "crd,widgets -n shop",
            "apiextensions.k8s.io/customresourcedefinitions/widgets.example.com example.com/widgets/shop/blue",
        ),
        ("/registry/secrets/shop/db /registry/namespaces/keep", "namespaces/keep secrets/shop/db"),
        ("--prefix /registry/secrets/keep/a", "secrets/keep/api"),
    ] {
        assert_eq!(keys(words), expected, "{words}");
    }
}

#[test]
fn a_selection_that_matches_nothing_suggests_a_name() {
    let folder = Folder::new();
    for (words, status, advice) in [
        ("monday.db secrets -n shpo", 1, "namespace \"shpo\"; did you mean shop?"),
        ("monday.db secrts", 1, "type \"secrts\"; did you mean secrets?"),
        ("monday.db secret bleu -n shop", 1, "not found in the namespace shop; did you mean blue?"),
        ("monday.db secret db zzz -n shop", 1, "it has blue, db, web-token"),
        ("monday.db secret api -n shop", 1, "it is in keep"),
        ("monday.db deploy -n keep", 1, "there are some in shop"),
        ("monday.db /registry/secret/shop/db", 1, "did you mean /registry/secrets/shop/db?"),
        ("monday.db /registry/secrets", 1, "use --prefix /registry/secrets/"),
        ("monday.db --prefix /registry/secerts/", 1, "did you mean /registry/secrets/?"),
        ("monday.db deploy web --deleted", 1, "Deployment shop/web is not deleted"),
        ("monday.db pods -l app=web", 2, "not modelled here: label selectors"),
        ("monday.db secret db", 2, "keep, shop; add -n, or -A"),
    ] {
        for command in ["list", "get", "export --dir out"] {
            let outcome = folder.snapshot(&format!("{command} {words}"));
            assert_eq!((outcome.status, &outcome.stdout[..]), (status, ""), "{command} {words}");
            assert_has(&outcome.stderr, advice);
        }
    }
    assert_eq!(folder.inspect("monday.db -n shpo").status, 0);
}

#[test]
fn get_prints_one_object_or_a_list() {
    let folder = Folder::new();
    let get = |words: &str| folder.snapshot(&format!("get tuesday.db {words}"));
    assert_eq!(
        get("cm app -n keep").stdout,
        folder.inspect("tuesday.db --key /registry/configmaps/keep/app").stdout
    );
    assert_eq!(get("cm app -n keep --revision 500 -o jsonpath={.data.mode}").stdout, "fast");
    assert_eq!(get("cm app added -o jsonpath={.items[*].metadata.name}").stdout, "added app");
    assert_eq!(get(&format!("secret/api {KEYS} -o jsonpath={{.data.password}}")).stdout, "YXBpLTI=");
    assert_has(&get("secret api").stderr, "hint: add --encryption-config");
    assert_has(
        &get("deploy web -n shop").stderr,
        "was deleted at revision 498; for its last value, add --deleted",
    );
    assert_eq!(get("deploy web -n shop --deleted -o jsonpath={.spec.replicas}").stdout, "2");
    let partial = get(&format!("secrets -n keep {KEYS} -o jsonpath={{.items[*].metadata.name}}"));
    assert_eq!((partial.status, &partial.stdout[..]), (1, "api db"));
    assert_has(&partial.stderr, "/registry/secrets/keep/old");
}

#[test]
fn diff_exits_as_diff_does() {
    let folder = Folder::new();
    for (words, status, line) in [
        ("monday.db monday.db", 0, "No object differs."),
        ("monday.db tuesday.db widgets -n keep", 0, "No object differs."),
        ("monday.db tuesday.db cm -n keep", 1, "added      ConfigMap keep/added"),
        ("tuesday.db monday.db cm -n keep", 1, "deleted    ConfigMap keep/added"),
        ("tuesday.db cm app --revision 500", 1, "+   mode: slow"),
        ("monday.db tuesday.db secrets -n keep", 2, "unreadable Secret keep/api"),
        ("monday.db tuesday.db -n shpo", 2, ""),
        ("monday.db", 2, ""),
    ] {
        let outcome = folder.snapshot(&format!("diff {words}"));
        assert_eq!(outcome.status, status, "{words}: {}", outcome.stderr);
        assert_has(&outcome.stdout, line);
    }
    assert_has(&folder.snapshot("diff tuesday.db monday.db").stderr, "swap them");
    let export =
        folder.snapshot(&format!("export monday.db --missing-from tuesday.db -n shop --dir out {KEYS}"));
    assert_eq!((export.status, folder.files("out").len()), (0, 19));
}

#[test]
fn usage_names_the_objects_that_need_a_key_or_a_version() {
    let outcome = Folder::new().snapshot(&format!("usage tuesday.db {KEYS} --objects"));
    let rows = outcome.stdout.lines().skip_while(|line| !line.starts_with("OBJECT")).skip(1);
    assert_eq!(
        Vec::from_iter(rows.map(|row| Vec::from_iter(row.split_whitespace()).join(" "))),
        [
            "/registry/example.com/widgets/keep/old plaintext v1beta1",
            "/registry/secrets/keep/old k8s:enc:aescbc:v1:key1 <unknown>",
            "/registry/secrets/keep/api k8s:enc:aescbc:v1:key2 v1",
            "/registry/secrets/keep/db k8s:enc:aescbc:v1:key2 v1",
        ]
    );
}

#[test]
fn kubectl_has_its_own_streams_and_status() {
    let folder = Folder::new();
    let kubectl = |words: &str| {
        let outcome = folder.snapshot(&format!("kubectl monday.db {words}"));
        (outcome.status, outcome.stdout, outcome.stderr)
    };
    assert_eq!(kubectl("-- get deploy -n shop -o name"), (0, "deployment.apps/web\n".into(), String::new()));
    let missing = "Error from server (NotFound): pods \"$x;y\" not found\n";
    assert_eq!(kubectl(&format!("{KEYS} -- get pod $x;y")), (1, String::new(), missing.into()));
    assert_has(&kubectl("-- get secrets -A").2, "note: 6 of the secrets cannot be read");
    assert_has(&kubectl("-- delete cm app -n keep").2, "only a temporary copy was changed");
    assert!(std::fs::read(folder.0.join("monday.db")).unwrap() == database("monday"));
}

#[cfg(unix)]
#[test]
fn an_interrupted_export_is_marked() {
    let folder = Folder::new();
    // The kernel ends the program at the first file of more than 512 bytes.
    let script = format!("ulimit -f 1; exec \"$0\" snapshot export monday.db -n shop --dir out {KEYS}");
    let mut shell = std::process::Command::new("sh");
    let output = shell.current_dir(&folder.0).args(["-c", &script, env!("CARGO_BIN_EXE_etcdscope")]).output();
    assert!(!output.unwrap().status.success());
    assert_eq!(folder.files("out")[0].0, "0-PARTIAL-EXPORT.yaml");
    assert_has(&folder.run("run --file out", "kubectl apply -f out").stdout, "ThisExportIsPartial");
}

#[test]
fn the_help_advertises_snapshot_and_not_inspect() {
    let help = Folder::new().run("--help", "").stdout;
    assert!(help.contains("snapshot verify") && !help.contains("inspect"), "{help}");
}
