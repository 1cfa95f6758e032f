//! What Changes says when values, traces or records are missing, or the writes are many.

use super::*;
use protocol::explanation::changes::Gap;
use protocol::host::Boot;
use protocol::query::CompareQuery;

fn compare(page: &mut Page, key: &str, from: Option<i64>, to: i64) -> Comparison {
    page.query(CompareQuery { key: key.into(), from, to })
}

#[test]
fn any_two_revisions_of_a_key_are_compared() {
    let mut page = Page::new(Config { kube: false, ..Config::default() }, 1);
    page.enter(1, r"etcdctl put /a x; etcdctl put /a y; etcdctl del /a; printf 'z\0' | etcdctl put /a");
    assert_eq!(lines(&compare(&mut page, "/a", None, 2)), ["+x"]);
    assert_eq!(lines(&compare(&mut page, "/a", None, 3)), ["-x", "+y"]);
    assert_eq!(lines(&compare(&mut page, "/a", None, 4)), ["-y"]);
    assert_eq!(lines(&compare(&mut page, "/a", Some(2), 5)), ["-x", r"+z\0"]);
    page.enter(1, "etcdctl compaction --physical 3");
    assert_eq!(compare(&mut page, "/a", None, 3), Comparison::Compacted(3));
    assert_eq!(lines(&compare(&mut page, "/a", None, 4)), ["-y"]);
}

#[test]
fn a_damaged_object_is_reported_in_place_of_a_diff() {
    let mut page = Page::new(Config { kube: false, ..Config::default() }, 1);
    // The envelope's first field announces 9 bytes, and has 1.
    page.enter(1, r"etcdctl put /a x; printf 'k8s\0\n\tv' | etcdctl put /a; etcdctl put /a y");
    let damaged = Comparison::Undecodable { size: 7, reason: "unexpected EOF".into() };
    assert_eq!([3, 4].map(|to| compare(&mut page, "/a", None, to)), [damaged.clone(), damaged]);
}

#[test]
fn a_secret_is_decrypted_only_while_the_server_runs() {
    let encryption = "apiVersion: apiserver.config.k8s.io/v1\nkind: EncryptionConfiguration\nresources: [{resources: \
        [secrets], providers: [{aescbc: {keys: [{name: key1, secret: MDEyMzQ1Njc4OWFiY2RlZg==}]}}]}]";
    let mut page = Page::new(Config { encryption: Some(encryption.into()), ..Config::default() }, 1);
    page.cause("kubectl create secret generic a --from-literal=k=1");
    let scope = page.cause("kubectl patch secret a -p 'stringData: {k: \"2\"}'");
    let detail = page.select(scope, Verb::Updated, "Secret");
    assert_eq!(words::headline(T::default(), &detail), "kubectl changed data.k of Secret a");
    assert_eq!(lines(&detail.comparison.unwrap()), ["-k: MQ==", "+k: Mg=="]);
    page.fault(protocol::Fault::Crash { process: "kube-apiserver".into() });
    let reason = Comparison::Undecryptable("kube-apiserver is not running".into());
    assert_eq!(page.select(scope, Verb::Updated, "Secret").comparison, Some(reason));
}

#[test]
fn a_value_that_is_only_encrypted_again_shows_its_prefixes() {
    let providers = |first| {
        format!(
            "apiVersion: apiserver.config.k8s.io/v1\nkind: EncryptionConfiguration\nresources: [{{resources: \
            [secrets], providers: [{first}{{identity: {{}}}}]}}]"
        )
    };
    let mut page = Page::new(Config { encryption: Some(providers("")), ..Config::default() }, 1);
    page.cause("kubectl create secret generic a --from-literal=k=1");
    let config = Some(providers("{aescbc: {keys: [{name: key1, secret: MDEyMzQ1Njc4OWFiY2RlZg==}]}}, "));
    page.input(protocol::Input::Encryption { config, server: None });
    page.pass(30);
    let scope = page.cause("kubectl get secret a -o json | kubectl replace -f -");
    let prefixes = [r"k8s\0".to_owned(), "k8s:enc:aescbc:v1:key1:".to_owned()];
    assert_eq!(page.select(scope, Verb::Updated, "Secret").comparison, Some(Comparison::Rewritten(prefixes)));
}

#[test]
fn a_write_keeps_its_causes_and_its_trace_after_a_compaction() {
    let mut page = cluster();
    let scope = page.cause(APPLY);
    let before = page.describe(scope);
    page.pass(16 * 60);
    assert_eq!(page.describe(scope), before);
    let binding = page.select(scope, Verb::Bound, "Pod");
    assert!(matches!(binding.comparison, Some(Comparison::Compacted(_))), "{binding:?}");
    assert_eq!(page.path(binding.trace).explanation.outcome.stored_at(), Some(binding.write.revision));
    assert!(page.select(scope, Verb::UpdatedStatus, "Node").trace.is_some());

    page.session.world().sim().trace().evict(&|_| true);
    let evicted = page.select(scope, Verb::Bound, "Pod");
    assert_eq!((evicted.trace, evicted.request, evicted.causes), (None, binding.request, binding.causes));
}

#[test]
fn many_siblings_are_folded_and_many_writes_are_paged() {
    let mut page = Page::new(Config { nodes: 0, ..Config::default() }, 1);
    let scope = page.cause("kubectl create deployment web --image=nginx --replicas=150");
    let first = page.changes(Some(scope), None);
    let figure = page.figure(Selection::default(), 7);
    assert!(
        figure.marks.iter().filter(|mark| mark.row < 6).all(|mark| mark.has_icon),
        "writers are not merged"
    );
    let rows = rows(&figure);
    assert_eq!(
        (rows.len(), &*rows[0], &*rows[5]),
        (7, "Deployment web: 0 of 150 ready", "    147 Pods: Unschedulable")
    );
    assert_eq!((first.listed.len(), first.earlier), (100, None));
    assert_eq!(page.changes(Some(scope), first.later).earlier, Some(first.listed[99].write.id));
}

#[test]
fn an_ownership_cycle_has_rows() {
    let mut page = Page::bare(1, 1);
    let own = |name, owner| {
        let reference = format!("{{apiVersion: v1, kind: ConfigMap, name: {owner}, uid: {owner}}}");
        format!(
            "kubectl create cm {name}; kubectl patch cm {name} -p 'metadata: {{ownerReferences: [{reference}]}}'"
        )
    };
    page.cause(&format!("{}; {}", own("a", "b"), own("b", "a")));
    assert_eq!(page.figure(Selection::default(), 7).rows.len(), 2);
}

#[test]
fn a_loaded_cluster_says_where_its_records_begin() {
    let mut page = Page::new(Config { kube: false, ..Config::default() }, 1);
    page.cause("etcdctl put /a 1; etcdctl put /a 2");
    assert_eq!(page.changes(Some(Scope::Everything), None).gap, None);
    let saved = std::iter::repeat_with(|| page.session.save()).take_while(|chunk| !chunk.is_empty());
    let saved = Some(saved.flatten().collect());
    page.session = session::Session::boot(Boot { saved, ..Boot::default() }).unwrap();
    assert_eq!(page.changes(None, None).gap, Some((Gap::Reload, 4)));
    page.input(protocol::Input::TermOpen { term: 1, cols: 80, rows: 24 });
    page.cause("etcdctl put /a 3");
    assert_eq!(page.changes(Some(Scope::Everything), None).gap, Some((Gap::Reload, 4)));
}

#[test]
fn a_restore_ends_the_records_before_anything_is_written() {
    let config = Config { profile: protocol::Profile::Kubeadm, kube: false, members: 1, ..Config::default() };
    let mut page = Page::new(config, 1);
    page.cause("etcdctl put /a 1; etcdctl snapshot save b; etcdctl put /a 2");
    page.enter(1, "etcdutl snapshot restore b --data-dir /srv/new");
    page.enter(1, "sed -i 's#/var/lib/etcd$#/srv/new#' /etc/kubernetes/manifests/etcd.yaml");
    page.pass(5);
    let changes = page.changes(Some(Scope::Everything), None);
    assert_eq!((changes.gap, changes.listed), (Some((Gap::Restore, 3)), Vec::new()));
}
