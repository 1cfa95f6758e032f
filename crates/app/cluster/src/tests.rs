use crate::*;
use cluster_types::Config;

fn world(seed: u64) -> World {
    let config = Config { seed, kube: false, ..Config::default() };
    World::start(config, None).expect("a plain configuration")
}

#[test]
fn saved_cluster_resumes() {
    let w = world(3);
    w.script_output("etcdctl put a 1; echo x > ~/f");
    let bytes = w.save().to_bytes();
    let saved = SavedCluster::from_bytes(&bytes).expect("just written");
    assert_eq!(saved.to_bytes(), bytes);
    let w = World::start(saved.config.clone(), Some(saved)).expect("a saved cluster starts");
    let (out, _) = w.script_output("etcdctl get a; while read l; do echo $l; done < ~/f; etcdctl put b 2");
    assert_eq!(out, "a\n1\nx\nOK\n");
}

#[test]
fn a_dropped_cluster_leaves_no_component_behind() {
    let handles = |config: Config, script| {
        let world = World::start(config, None).unwrap();
        assert_eq!(world.script_output(script).1, ScriptStatus::Exited(0));
        let sim = world.sim().clone();
        drop(world);
        sim.handles()
    };
    let rollout = "kubectl create deployment web --image=nginx && kubectl rollout status deployment web";
    let left = [
        handles(Config { kube: false, ..Config::default() }, "etcdctl put a 1; etcdctl watch a &"),
        handles(Config::default(), rollout),
        handles(Config::page(), rollout),
    ];
    assert_eq!(left, [1, 1, 1]);
}

#[test]
fn corrupt_save_is_rejected() {
    let bytes = world(3).save().to_bytes();
    assert_eq!(SavedCluster::from_bytes(b"PK\x03\x04"), Err(LoadError::BadMagic));
    for cut in [17, 25, bytes.len() / 2, bytes.len() - 1] {
        assert!(
            matches!(SavedCluster::from_bytes(&bytes[..cut]), Err(LoadError::Corrupt(_))),
            "cut at {cut}"
        );
    }
    let mut flipped = bytes.clone();
    flipped[bytes.len() / 2] ^= 1;
    assert_eq!(SavedCluster::from_bytes(&flipped), Err(LoadError::Corrupt("its checksum is wrong")));
}

#[test]
fn the_sample_tls_pair_makes_a_secret() {
    let w = World::start(Config { samples: true, ..Config::default() }, None).expect("a valid configuration");
    let (out, _) = w.script_output("kubectl create secret tls web --cert ~/tls.crt --key ~/tls.key");
    assert_eq!(out, "secret/web created\n");
}

#[test]
fn service_account_tokens_survive_a_save() {
    let w = World::start(Config { members: 1, nodes: 0, ..Config::default() }, None).unwrap();
    w.script_output("kubectl create sa a; kubectl create token a > token");
    let (out, _) = World::start(w.config().clone(), Some(w.save()))
        .unwrap()
        .script_output("kubectl --token=$(cat token) auth whoami -o jsonpath={.status.userInfo.username}");
    assert_eq!(out, "system:serviceaccount:default:a");
}

#[test]
fn a_removed_manifest_stays_removed_after_a_save() {
    let config = Config { members: 1, nodes: 0, controllers: false, apiservers: 2, ..Config::default() };
    let w = World::start(config, None).unwrap();
    w.script_output("mv /etc/kubernetes/manifests/kube-apiserver-2.yaml .; sleep 1");
    let (out, _) = World::start(w.config().clone(), Some(w.save())).unwrap().script_output(
        "ls /etc/kubernetes/manifests; curl -sk https://127.0.0.2:6443/readyz; echo $?
        mv kube-apiserver-2.yaml /etc/kubernetes/manifests; sleep 5; curl -sk https://127.0.0.2:6443/readyz",
    );
    assert_eq!(out, "kube-apiserver.yaml\n7\nok");
}
