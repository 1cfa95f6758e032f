//! Exports, comparisons and clusters from snapshots that upstream wrote (`tests/conformance/snapshots/backups.sh`).
//!
//! Between Monday's and Tuesday's, the namespace `shop` was deleted, and a second encryption key was added. In `keep`,
//! a ConfigMap was added and one was changed; one Secret was rewritten, one was changed and one was truncated.

use crate::folder::{Folder, KEYS, assert_has};
use crate::inspect::{database, text};
use serde_json::{Value, json};

#[test]
fn kubectl_returns_what_upstream_did_and_time_changes_nothing() {
    let get = "kubectl get -n shop all,secrets,widgets -o yaml";
    let count = "kubectl get events -A -o name | wc -l";
    let script = format!("n=$({count}); sleep 4000; {get}; [ $n -gt 0 -a $n = $({count}) ]");
    let outcome = Folder::new().run(&format!("run --snapshot monday.db {KEYS}"), &script);
    assert_eq!((outcome.status, outcome.stdout), (0, text("monday-shop.yaml")));
    assert!(!outcome.stderr.contains("at startup"), "{}", outcome.stderr);
    assert!(!outcome.stderr.contains("warning"), "{}", outcome.stderr);
}

#[test]
fn a_cluster_starts_at_an_earlier_revision_with_plausible_ages() {
    let folder = Folder::new();
    let revision = &folder.json("monday.db")["revision"];
    let get = "kubectl get deploy -n shop --no-headers; kubectl get secrets -n keep 2>&1 | wc -l";
    let outcome = folder.run(&format!("run --snapshot tuesday.db --revision {revision} {KEYS}"), get);
    let words: Vec<_> = outcome.stdout.split_whitespace().collect();
    assert_eq!((&words[..4], words[5]), (&["web", "2/2", "2", "2"][..], "4"));
    assert!((10..60).contains(&words[4].trim_end_matches('s').parse().unwrap()), "{words:?}");
    let future = folder.run("run --snapshot monday.db --revision 99999", "true");
    assert_has(&future.stderr, &format!("future revision; the file has revisions 1 to {revision}"));
}

#[test]
fn the_existing_flags_rehearse_on_a_copy() {
    let script = "kubectl scale deploy web -n shop --replicas=3; sleep 30; kubectl get pods -n shop -l app=web -o name | wc -l
        etcdctl member list | wc -l";
    for flags in ["--members 3", "--members 3 --profile kubeadm"] {
        let outcome =
            Folder::new().run(&format!("run --snapshot monday.db {KEYS} --controllers on {flags}"), script);
        assert_eq!(outcome.stdout, "deployment.apps/web scaled\n3\n3\n", "{}", outcome.stderr);
        assert_has(&outcome.stderr, "Lease kube-system/apiserver-");
    }
}

#[test]
fn what_cannot_be_served_is_said() {
    let folder = Folder::new();
    let outcome = folder.run("run --snapshot monday.db", "kubectl get ns shop -o name");
    assert_eq!(outcome.stdout, "namespace/shop\n");
    assert_has(&outcome.stderr, "warning: 6 of the secrets cannot be read");
    assert_has(&folder.run("run --snapshot etcd-3.5.db", "true").stderr, "add --world etcd");
    let outcome =
        folder.run("run --snapshot etcd-3.5.db --world etcd", "etcdctl get /app/00001 --print-value-only");
    assert_eq!(outcome.stdout, "second\n");
    let outcome = folder.run("serve --dir served --snapshot monday.db --etcd-plaintext", "");
    assert_eq!((outcome.status, folder.0.join("served").exists()), (2, false));
    assert_eq!(folder.run("run --snapshot monday.db --trace ./monday.db", "true").status, 2);
    assert!(std::fs::read(folder.0.join("monday.db")).unwrap() == database("monday"));
}

#[test]
fn a_trace_of_a_snapshot_comes_with_a_warning() {
    let folder = Folder::new();
    let warnings =
        |flag| folder.run(&format!("run --snapshot etcd-3.5.db --world etcd {flag} out"), "true").stderr;
    assert_has(&warnings("--trace"), "warning: out will contain the snapshot's Secrets");
    assert!(!warnings("--changes").contains("will contain"));
}

#[test]
fn a_copy_has_the_prefix_and_the_ranges_of_its_cluster() {
    let folder = Folder::new();
    let flags = "--apiserver-flags=--etcd-prefix=/kubernetes.io";
    folder.make(flags, "kubectl create configmap a; etcdctl put /kubernetes.io/gadgets/a {}");
    let outcome = folder.run("run --snapshot made.db", "kubectl get configmap a -o name");
    assert_eq!(outcome.stdout, "configmap/a\n");
    assert_has(&outcome.stderr, "The resource gadgets (1 object) is not served here");
    folder.make("--apiserver-flags=--service-cluster-ip-range=172.20.0.0/16", "true");
    let script =
        "kubectl create service clusterip a --tcp=80 -o jsonpath={.spec.clusterIP}; kubectl get events -A";
    let outcome = folder.run("run --snapshot made.db", script);
    assert!(
        outcome.stdout.starts_with("172.20.") && outcome.stdout.ends_with("No resources found\n"),
        "{}",
        outcome.stdout
    );
}

#[test]
fn deleted_keys_are_listed_with_their_last_revision() {
    let folder = Folder::new();
    let [before, after] =
        ["monday", "tuesday"].map(|day| folder.json(&format!("{day}.db -n shop --resource deploy")));
    let ([live], [deleted]) =
        (&before["keys"].as_array().unwrap()[..], &after["keys"].as_array().unwrap()[..])
    else {
        panic!("{before} {after}")
    };
    assert_eq!(live["deletedAt"], Value::Null);
    assert!([&live["revision"], &deleted["revision"], &deleted["deletedAt"]].map(Value::as_i64).is_sorted());
    assert_eq!(folder.json("monday.db --resource widget")["keys"].as_array().unwrap().len(), 3);
    assert_has(
        &folder.inspect("etcd-3.5.db --prefix /none").stderr,
        "deletions before revision 104 have been compacted",
    );
    let history = folder.inspect("tuesday.db --key /registry/deployments/shop/web --format table");
    assert_eq!((history.status, history.stdout.lines().last().unwrap().ends_with("tombstone")), (1, true));
}

#[test]
fn an_export_has_what_a_cluster_needs_in_order() {
    let folder = Folder::new();
    assert_eq!(folder.inspect(&format!("monday.db -n shop --export out {KEYS}")).status, 0);
    let files = folder.files("out");
    let names = files.iter().map(|(name, _)| name[3..].trim_end_matches(".yaml").replace("_shop_", "/"));
    assert_eq!(
        names.collect::<Vec<_>>().join(" "),
        "namespaces_shop serviceaccounts/default serviceaccounts/web secrets/blue secrets/db secrets/web-token \
         configmaps/marker-of-a-name persistentvolumeclaims/data rolebindings/web services/db services/fixed \
         services/web endpoints/fixed deployments/web jobs/import pods/debug statefulsets/db \
         widgets.example.com/blue resourcequotas/pods"
    );
    let object = |end: &str| {
        let (_, yaml) = files.iter().find(|(name, _)| name.ends_with(&format!("{end}.yaml"))).unwrap();
        serde_json::from_slice::<Value>(&apimachinery::yaml::to_json(yaml.as_bytes()).unwrap().to_vec())
            .unwrap()
    };
    let spec = |service: &str| object(&format!("services_shop_{service}"))["spec"].clone();
    assert_eq!(
        ["web", "fixed", "db"].map(|name| spec(name)["clusterIP"].clone()),
        [json!(null), json!("10.96.0.50"), json!("None")]
    );
    assert_eq!([0, 1].map(|i| spec("web")["ports"][i]["nodePort"].clone()), [json!(null), json!(30443)]);
    assert_eq!(object("secrets_shop_blue")["metadata"], json!({"name": "blue", "namespace": "shop"}));
    assert_eq!(object("com_shop_blue")["status"]["note"], "a field like any other");

    // The namespace was deleted on Tuesday, and its definitions are still there.
    let script =
        "kubectl apply --server-side --field-manager=restore -f out >/dev/null 2>&1; echo $?; sleep 60
        kubectl get -f out -o name 2>/dev/null | wc -l";
    let outcome =
        folder.run(&format!("run --snapshot tuesday.db {KEYS} --controllers on --file out"), script);
    assert_eq!(outcome.stdout, "0\n19\n");
}

#[test]
fn a_definition_is_exported_in_the_version_that_is_served() {
    let folder = Folder::new();
    let report = folder.json("monday.db --resource crd,widgets,ns --export out");
    assert_eq!(report["notes"][0]["reason"], "definition");
    let apply = "kubectl apply --server-side -f out >/dev/null 2>&1; echo $?";
    let outcome = folder
        .run("run --file out", &format!("{apply}; sleep 1; {apply}; kubectl get widgets -A -o name | wc -l"));
    assert_eq!(outcome.stdout, "1\n0\n3\n");
}

#[test]
fn what_a_server_stores_but_would_not_accept_again_is_exported_so_that_it_does() {
    let folder = Folder::new();
    let objects = r#"{apiVersion: v1, kind: List, items: [
      {apiVersion: v1, kind: ServiceAccount, metadata: {name: default, labels: {a: b}}},
      {apiVersion: v1, kind: ConfigMap, metadata: {name: next-line}, data: {a: "x\x85y"}},
      {apiVersion: v1, kind: Pod, metadata: {name: twice, labels: {k: v}}, spec: {
        containers: [{name: c, image: i, env: [{name: A, value: "1"}, {name: A, value: "2"}]}],
        affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution:
          [{topologyKey: t, labelSelector: {}, matchLabelKeys: [k]}]}}}},
      {apiVersion: v1, kind: Pod, metadata: {name: used}, spec: {
        containers: [{name: c, image: i, env: [{name: A, value: "1"}, {name: A, value: "$(A)2"}]}]}}]}"#;
    folder.make("", &format!("echo '# YAML\n{objects}' | kubectl create -f -"));
    let report = folder.json("made.db -n default --export out");
    let notes =
        report["notes"].as_array().unwrap().iter().map(|note| format!("{} {}", note["reason"], note["keys"]));
    assert_eq!(
        notes.collect::<Vec<_>>(),
        [
            r#""hiddenVariables" ["/registry/pods/default/twice"]"#,
            r#""needsCreate" ["/registry/configmaps/default/next-line","/registry/pods/default/used"]"#
        ]
    );
    let script = "kubectl apply --server-side -f out >/dev/null 2>&1; kubectl get pods -o jsonpath={..env}";
    assert_eq!(folder.run("run --file out", script).stdout, r#"[{"name":"A","value":"2"}]"#);
}

#[test]
fn a_version_that_is_no_longer_served_is_changed() {
    let folder = Folder::new();
    let patch = r#"kubectl patch crd widgets.example.com --type=json -p '[{"op":"add","path":"/spec/versions/0/served","value":false}]'"#;
    folder.make(&format!("--snapshot monday.db {KEYS}"), patch);
    assert_eq!(
        folder.json("made.db --resource Widget -n shop --export out")["notes"][0]["reason"],
        "versionChanged"
    );
    assert_has(&folder.files("out")[0].1, "apiVersion: example.com/v1\n");
}

#[test]
fn the_defaults_of_v1beta1_that_v1_rejects_are_named() {
    let folder = Folder::new();
    let keys = [
        "apiextensions.k8s.io/customresourcedefinitions/as.example.com",
        "validatingwebhookconfigurations/a",
    ];
    let values = [
        json!({"apiVersion": "apiextensions.k8s.io/v1beta1", "kind": "CustomResourceDefinition",
            "metadata": {"name": "as.example.com"},
            "spec": {"group": "example.com", "version": "v1", "names": {"plural": "as", "kind": "A"}}}),
        json!({"apiVersion": "admissionregistration.k8s.io/v1beta1", "kind": "ValidatingWebhookConfiguration",
            "metadata": {"name": "a"}, "webhooks": [{"name": "a.b.c", "clientConfig": {"url": "https://a.b.c"}}]}),
    ];
    let keys = keys.map(|key| format!("/registry/{key}"));
    let puts = [0, 1].map(|i| format!("etcdctl put {} '{}'", keys[i], values[i]));
    folder.make("--snapshot monday.db", &puts.join("; "));
    let report = folder.json("made.db --resource crd,validatingwebhookconfigurations --export out");
    assert_eq!(report["notes"], json!([{"reason": "betaSettings", "keys": keys}]));
}

#[test]
fn an_object_that_exists_again_is_named() {
    let folder = Folder::new();
    folder.make("--snapshot monday.db", "kubectl delete cm app -n keep; kubectl create cm app -n keep");
    let expected = json!([{"reason": "existsAgain", "keys": ["/registry/configmaps/keep/app"]}]);
    for words in ["--deleted", "--compare monday.db"] {
        assert_eq!(folder.json(&format!("made.db -n keep {words} --export out"))["leftOut"], expected);
    }
}

#[test]
fn an_incomplete_export_says_so_first() {
    let outcome = Folder::new().inspect("monday.db -n shop --export shop");
    let first = "The export is incomplete: 3 of the values cannot be read. They are listed at the end.";
    assert_eq!((outcome.status, outcome.stdout.lines().next()), (1, Some(first)));
    assert_has(&outcome.stdout, "add --encryption-config FILE");
}

#[test]
fn a_row_without_a_key_makes_a_result_incomplete() {
    let (folder, mut data) = (Folder::new(), database("monday"));
    let row = b"\x0a\x1d/registry/configmaps/keep/app";
    while let Some(at) = data.windows(row.len()).position(|bytes| bytes == row) {
        data[at] = 0xff;
    }
    // A member's own file has no checksum that would reveal it.
    std::fs::write(folder.0.join("made.db"), &data[..data.len() - 32]).unwrap();
    let outcome = folder.inspect("made.db -n keep");
    assert_eq!(outcome.status, 1);
    assert_has(&outcome.stderr, "objects can be missing");
}

#[test]
fn a_mistyped_name_is_not_an_empty_result() {
    let folder = Folder::new();
    for words in ["-n shpo", "-n shop -n kepe", "--resource secrts"] {
        let outcome = folder.inspect(&format!("monday.db --compare tuesday.db {words}"));
        assert_eq!((outcome.status, &outcome.stdout[..]), (1, ""));
    }
    assert_has(&folder.inspect("monday.db --resource all").stdout, "/registry/statefulsets/shop/db");
}

#[test]
fn admission_webhooks_are_skipped() {
    let folder = Folder::new();
    let webhook = r#"{"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingWebhookConfiguration",
      "metadata": {"name": "all"}, "webhooks": [{"name": "a.b.c", "clientConfig": {"url": "https://a.b.c"},
      "admissionReviewVersions": ["v1"], "sideEffects": "None",
      "rules": [{"apiGroups": ["*"], "apiVersions": ["*"], "operations": ["*"], "resources": ["*"]}]}]}"#;
    folder.make("", &format!("echo '{webhook}' | kubectl create -f -"));
    let outcome =
        folder.run("run --snapshot made.db", "kubectl get --raw /readyz; kubectl create configmap a -o name");
    assert_eq!(outcome.stdout, "okconfigmap/a\n");
    assert_has(&outcome.stderr, "admission webhooks do not run here");
}

#[test]
fn the_three_ways_to_export_a_deleted_namespace_agree() {
    let folder = Folder::new();
    folder.inspect(&format!("monday.db -n shop --export before {KEYS}"));
    folder.inspect(&format!("tuesday.db --compare monday.db --export compared {KEYS}"));
    assert_eq!(folder.files("compared"), folder.files("before"));
    assert_has(&folder.inspect("tuesday.db -n shop --export none").stderr, "add --deleted");
    folder.inspect(&format!("tuesday.db -n shop --deleted --export last {KEYS}"));
    let bodies = |name| {
        Vec::from_iter(
            folder.files(name).into_iter().map(|(_, yaml)| yaml.split_once('\n').unwrap().1.to_owned()),
        )
    };
    assert_eq!(bodies("last"), bodies("before"));
}

#[test]
fn an_export_is_private_and_survives_bad_values_and_names() {
    let folder = Folder::new();
    let outcome = folder.inspect(&format!("tuesday.db -n keep --resource secrets --export out {KEYS}"));
    assert_eq!((outcome.status, folder.files("out").len()), (1, 2));
    assert_has(&outcome.stdout, "/registry/secrets/keep/old");
    assert_eq!(folder.inspect("monday.db --export out").status, 2);
    #[cfg(unix)]
    for (path, mode) in [("out", 0o700), ("out/1-secrets_keep_api.yaml", 0o600)] {
        assert_eq!(
            std::os::unix::fs::MetadataExt::mode(&folder.0.join(path).metadata().unwrap()) & 0o777,
            mode
        );
    }
    folder.make("--world=etcd", "etcdctl put ../../up a; etcdctl put $'/a/\\e[2J' b; etcdctl put /registry/secrets/a/b k8s:enc:kms:v2:p:x");
    let outcome = folder.inspect("made.db --export hostile --as-stored");
    let names = Vec::from_iter(folder.files("hostile").into_iter().map(|(name, _)| name));
    assert_eq!(names, ["1-_a___a___2J.yaml", "2-..__.._.._up.yaml"]);
    assert_has(&outcome.stdout, "only the cluster's KMS plugin can decrypt");
}

#[test]
fn a_comparison_hides_secrets_and_goes_on_after_a_bad_value() {
    let folder = Folder::new();
    let outcome = folder.inspect(&format!("monday.db --compare tuesday.db -n keep {KEYS}"));
    let lines = outcome.stdout.lines().skip(1).map(|line| line.split(" (revision").next().unwrap());
    let expected = "\
0 objects were deleted, 3 changed and 1 added. 1 value differs, but cannot be read.

added      ConfigMap keep/added
changed    ConfigMap keep/app
             data:
           -   mode: fast
           +   mode: slow
           ~ metadata.managedFields
changed    Secret keep/api
             data:
           -   password: '*** (before)'
           +   password: '*** (after)'
           ~ metadata.managedFields
rewritten  Secret keep/db
           Equal, but stored differently: k8s:enc:aescbc:v1:key1 → k8s:enc:aescbc:v1:key2
unreadable Secret keep/old";
    assert_eq!((outcome.status, lines.take(16).collect::<Vec<_>>().join("\n")), (1, expected.to_owned()));
    let shown = folder.inspect(&format!("monday.db --compare tuesday.db -n keep {KEYS} --show-secrets"));
    assert_has(&shown.stdout, "+   password: YXBpLTI=");

    let files = folder.json(&format!("tuesday.db --compare monday.db {KEYS}"));
    let revisions =
        folder.json(&format!("tuesday.db --compare-revision {} {KEYS}", files["from"]["revision"]));
    assert_eq!((&files["from"]["file"], &files["changes"]), (&json!("monday.db"), &revisions["changes"]));
    assert!(files["folded"].as_u64() > Some(10) && !files.to_string().contains("/events/"));
    assert_has(&folder.inspect("monday.db --compare kubernetes.db").stderr, "different clusters");
}

#[test]
fn values_are_counted_as_etcdctl_does() {
    let folder = Folder::new();
    for (day, failures) in [("monday", 0), ("tuesday", 1)] {
        let recorded: Value = serde_json::from_str(&text(&format!("{day}.json"))).unwrap();
        let values = folder.json(&format!("{day}.db --check-values {KEYS}"));
        let list = |name: &str| values[name].as_array().unwrap().iter();
        let keys = list("encryption").filter(|used| used["current"] != 0);
        let keys =
            Value::from_iter(keys.map(|used| (used["prefix"].as_str().unwrap(), used["current"].clone())));
        let widgets = list("versions").find(|row| row["resource"] == "widgets.example.com").unwrap();
        assert_eq!((&keys, &widgets["counts"]), (&recorded["keys"], &recorded["widgets"]));
        assert_eq!(list("failures").count(), failures);
    }
    let table = folder.inspect(&format!("monday.db --check-values {KEYS}")).stdout;
    assert_has(table.lines().find(|line| line.contains("key2")).unwrap(), "No value uses it.");
    assert_has(&table, "Rewrite 2 before you remove v1beta1.");
}

/// Returns the resource, the prefix without `k8s:enc:`, the live values and the verdict of each encryption key.
fn key_uses(values: &Value) -> Vec<String> {
    let line = |used: &Value| {
        let [resource, prefix, verdict] =
            ["resource", "prefix", "verdict"].map(|name| used[name].as_str().unwrap());
        Some(format!("{resource} {} {} {verdict}", prefix.strip_prefix("k8s:enc:")?, used["current"]))
    };
    values["encryption"].as_array().unwrap().iter().filter_map(line).collect()
}

/// Returns an EncryptionConfiguration with one provider. A key's secret depends only on the length of its name.
fn configuration(resources: &[&str], provider: &str, names: &[&str]) -> String {
    let key = |name: &&str| json!({"name": name, "secret": format!("{:A>43}=", name.len() * 100)});
    let providers = json!([{provider: {"keys": Value::from_iter(names.iter().map(key))}}, {"identity": {}}]);
    let rules = json!([{"resources": resources, "providers": providers}]);
    json!({"apiVersion": "apiserver.config.k8s.io/v1", "kind": "EncryptionConfiguration", "resources": rules})
        .to_string()
}

#[test]
fn a_key_with_colons_in_its_name_is_needed() {
    let folder = Folder::new();
    for keys in ["", " --encryption-config colons-in-key-name.json"] {
        let values = folder.json(&format!("colons-in-key-name.zip --check-values{keys}"));
        assert_eq!(key_uses(&values), ["secrets aescbc:v1:aescbckey-2026-03-01T10:11:12Z: 1 needed"]);
    }
}

#[test]
fn values_under_another_prefix_are_counted() {
    let (folder, check) = (Folder::new(), "two-prefixes.db.gz --check-values --encryption-config");
    let values = folder.json(&format!("{check} two-prefixes.yaml"));
    assert_eq!(
        key_uses(&values),
        [
            "/openshift.io/ aescbc:v1:1: 1 needed",
            "configmaps secretbox:v1:key2: 2 needed",
            "secrets kms:v2:aws: 0 onlyOldRevisions"
        ]
    );
    assert_eq!([&values["foreignKeys"], &values["unaccounted"]], [2, 0]);
    let outcome = folder.inspect(&format!("{check} two-prefixes.yaml"));
    assert_has(&outcome.stdout, "2 etcd keys are outside Kubernetes' prefix");
    assert_eq!(outcome.status, 0);

    // With another name for its key, nothing decrypts the Route.
    let renamed = text("two-prefixes.yaml")
        .replace("[routes.route.openshift.io]", "[pods, secrets]")
        .replace("\"1\"", "new");
    std::fs::write(folder.0.join("renamed.yaml"), renamed).unwrap();
    let outcome = folder.inspect(&format!("{check} renamed.yaml"));
    assert_has(
        outcome.stdout.lines().find(|line| line.contains("v1:new")).unwrap(),
        "It may still be needed.",
    );
    assert_has(&outcome.stdout, "it is unknown which key 1 value needs");
    assert_eq!(outcome.status, 1);
}

#[test]
fn an_export_names_the_keys_of_its_namespace_under_another_prefix() {
    let (folder, file) = (Folder::new(), "two-prefixes.db.gz --encryption-config two-prefixes.yaml");
    let outcome = folder.inspect(&format!("{file} -n shop --export shop"));
    assert_has(&outcome.stdout, "The export is incomplete: 2 of");
    assert_eq!((outcome.status, outcome.stdout.matches("/openshift.io/routes/shop/").count()), (1, 2));
    for (directory, selection) in [("a", "-n default --as-stored"), ("b", "-n shop --resource cm")] {
        let report = folder.json(&format!("{file} {selection} --export {directory}"));
        assert_eq!((&report["failures"], &report["foreignKeys"]), (&json!([]), &json!(2)));
    }

    let keys = "/other/routes/shop/gone /other/routes/shop/kept /other/routes/shopping/gone";
    let script = format!(
        "for k in {keys}; do etcdctl put $k x; done; for k in {keys}; do etcdctl del ${{k%/*}}/gone; done"
    );
    folder.make("--world=etcd", &format!("etcdctl put /registry/namespaces/shop {{}}; {script}"));
    for (directory, deleted) in [("c", "--deleted"), ("d", "--compare-revision 5")] {
        let report = folder.json(&format!("made.db -n shop {deleted} --export {directory}"));
        let failures = report["failures"].as_array().unwrap();
        assert_eq!(Vec::from_iter(failures.iter().map(|failed| &failed["key"])), ["/other/routes/shop/gone"]);
        assert_eq!(report["foreignKeys"], 1);
    }
}

#[test]
fn an_export_names_the_keys_of_its_namespace_that_are_nested_deeper() {
    let (folder, key) = (Folder::new(), "/registry/example.com/example.com/flunders/shop/a");
    folder
        .make("--world=etcd", &format!("etcdctl put /registry/namespaces/shop {{}}; etcdctl put {key} {{}}"));
    assert_eq!(folder.json("made.db -n shop --export shop")["failures"][0]["key"], key);
}

#[test]
fn plaintext_secrets_are_found_under_any_prefix() {
    let folder = Folder::new();
    for (other, secret) in [
        ("/registry/tenant/namespaces/kube-system", "/registry/tenant/secrets/shop/db"),
        ("/namespaces/kube-system", "/registry/secrets/shop/db"),
        ("/vault/secrets/shop/db", "/k8s/secrets/shop/db"),
        ("/registry/example.com/secrets/shop/db", "/registry/secrets/namespaces/kube-system"),
    ] {
        let script = format!(r#"etcdctl put {other} x; etcdctl put {secret} '{{"kind":"Secret"}}'"#);
        folder.make("--world=etcd", &script);
        assert_has(&folder.inspect("made.db").stdout, " 1 (1 with plaintext");
    }
}

#[test]
fn a_value_that_does_not_name_its_key_can_need_any() {
    let folder = Folder::new();
    std::fs::write(folder.0.join("one.json"), configuration(&["secrets"], "aescbc", &["a"])).unwrap();
    for damaged in ["K8s:enc:aescbc:v1:a:0123456789abcdef", "k8s:enc:kms:v2:plugin:damaged"] {
        folder.make("--world=etcd", &format!("etcdctl put /registry/secrets/shop/db {damaged}"));
        let values = folder.json("made.db --check-values --encryption-config one.json");
        assert_eq!(key_uses(&values)[0], "secrets aescbc:v1:a: 0 unknown", "{damaged}");
    }
}

#[test]
fn a_key_that_is_configured_for_another_resource_does_not_pass() {
    let folder = Folder::new();
    for (file, resources) in [("both.json", &["secrets", "configmaps"][..]), ("one.json", &["secrets"])] {
        std::fs::write(folder.0.join(file), configuration(resources, "aescbc", &["a"])).unwrap();
    }
    folder.make("--encryption-config both.json", "kubectl create configmap app");
    let [both, one] = ["both", "one"]
        .map(|name| folder.inspect(&format!("made.db --check-values --encryption-config {name}.json")));
    assert_eq!((both.status, one.status), (0, 1));
    assert_has(&one.stdout, "has its key only for another resource");

    // A configuration has other names for these resources.
    let copy =
        "etcdctl get /registry/secrets/default/a -w json | jq -r .kvs[0].value | base64 -d | etcdctl put";
    let copies = format!("{copy} /registry/podsecuritypolicy/a; {copy} /registry/a.io/a.io/things/default/a");
    folder.make("--encryption-config one.json", &format!("kubectl create secret generic a; {copies}"));
    let values = folder.json("made.db --check-values --encryption-config one.json");
    assert_eq!((key_uses(&values).len(), &values["failures"]), (3, &json!([])));
}

#[test]
fn values_of_an_unknown_kind_are_not_reported_as_equal() {
    let folder = Folder::new();
    let put =
        |n| format!(r"printf 'k8s\0\n\013\n\002v1\022\005Route\022\002\010\00{n}' | etcdctl put /other/a");
    folder.make("--world=etcd", &[put(1), put(2)].join("; "));
    assert_eq!(folder.json("made.db --compare-revision 2")["unreadable"], 1);
}

#[test]
fn each_value_is_counted_under_the_key_that_decrypts_it() {
    let (folder, long) = (Folder::new(), "n".repeat(200));
    // The key at position N encrypts N Secrets, so the first is unused. The last two differ by one AES block.
    let names = ["a", &long, "a:b", "a:b:0123456789abcde"];
    for provider in ["aescbc", "aesgcm", "secretbox"] {
        let mut script = String::new();
        for (count, name) in names.iter().enumerate().skip(1) {
            let config = configuration(&["secrets"], provider, &[name]);
            std::fs::write(folder.0.join("one.json"), config).unwrap();
            let create = (0..count).map(|n| format!("kubectl create secret generic s{count}{n} >/dev/null"));
            let get = "etcdctl get /registry/secrets --prefix -w json".to_owned();
            let lines = Vec::from_iter(create.chain([get])).join("; ");
            let run = folder
                .run("run --members=1 --nodes=0 --controllers=off --encryption-config one.json", &lines);
            for kv in serde_json::from_str::<Value>(&run.stdout).unwrap()["kvs"].as_array().unwrap() {
                script += &format!(
                    "echo {} | base64 -d | etcdctl put $(echo {} | base64 -d); ",
                    kv["value"], kv["key"]
                );
            }
        }
        folder.make("--world=etcd", &(script + "true"));
        for order in [[0, 1, 2, 3], [3, 2, 1, 0]] {
            let config = configuration(&["secrets"], provider, &order.map(|n| names[n]));
            std::fs::write(folder.0.join("all.json"), config).unwrap();
            let values = folder.json("made.db --check-values --encryption-config all.json");
            let verdict = |n| if n == 0 { "unused" } else { "needed" };
            let expected = order.map(|n| format!("secrets {provider}:v1:{}: {n} {}", names[n], verdict(n)));
            assert_eq!((key_uses(&values), &values["failures"]), (expected.into(), &json!([])));
        }
        let table = folder.inspect("made.db --check-values").stdout;
        assert_has(&table, &long);
        assert_has(&table, "The key's name is ambiguous in ");
    }
}

#[test]
fn a_key_that_resources_share_is_needed_while_one_of_them_uses_it() {
    let folder = Folder::new();
    let config = configuration(&["secrets", "namespaces"], "aesgcm", &["new", "older"]);
    std::fs::write(folder.0.join("shared.json"), config).unwrap();
    folder.make("--encryption-config shared.json", "etcdctl put /registry/secrets/a/b {}");
    let check = "made.db --check-values --encryption-config shared.json";
    let expected = ["secrets aesgcm:v1:new: 0 neededElsewhere", "secrets aesgcm:v1:older: 0 unused"];
    assert_eq!(key_uses(&folder.json(check))[2..], expected);
    assert_has(&folder.inspect(check).stdout, "other snapshots and free pages were not checked");
}

#[test]
fn a_wal_segment_is_named() {
    let folder = Folder::new();
    folder.make("--profile kubeadm", "etcdctl() { cp /var/lib/etcd/member/wal/*.wal s.db; }");
    assert_has(&folder.inspect("made.db").stderr, "write-ahead log (WAL)");
}

#[test]
fn a_file_that_is_cut_off_says_so() {
    let outcome =
        Folder::new().run("run --world=etcd", "head -c 34000000 /dev/zero > a; echo $?; echo more >> a");
    assert_eq!(
        outcome.stdout,
        format!("{0}153\n{0}", "File size limit exceeded (a file here has at most 32 MiB)\n")
    );
}
