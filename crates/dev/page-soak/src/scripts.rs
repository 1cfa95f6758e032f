//! The operator's procedures, each as one line. They follow docs/OPERATIONS.md.

pub const BACK_UP: &str = "etcdctl snapshot save backup.db";
pub const FILL: &str = "for n in $(seq 30); do head -c 45000 /dev/zero | base64 -w0 | etcdctl put /big || break; sleep 0.2; done";
pub const ADD_LEARNER: &str = "etcdctl member add learner --learner --peer-urls https://etcd8:2380";
pub const ADD_VOTER: &str = "etcdctl member add voter --peer-urls https://etcd9:2380";

const MANIFESTS: &str = "/etc/kubernetes/manifests";

/// Waits for members to shut down, which takes up to twice their request timeout.
const AWAIT_EXIT: &str = "sleep 15";

fn manifest(member: u8) -> String {
    if member == 1 { "etcd.yaml".into() } else { format!("etcd-{member}.yaml") }
}

/// Removes the first member whose line in the member list has this text.
pub fn remove(text: &str) -> String {
    format!("etcdctl member remove $(etcdctl member list | grep '{text}' | head -n 1 | cut -d, -f1)")
}

/// Stops a member by moving its manifest to the home directory.
pub fn stop(member: u8) -> String {
    format!("mv {MANIFESTS}/{} ~; {AWAIT_EXIT}", manifest(member))
}

/// Moves every manifest back.
pub fn start_all() -> String {
    format!("mv ~/etcd*.yaml {MANIFESTS}; sleep 4")
}

/// Replaces a member by a new one with the same name and an empty data directory called `directory`.
pub fn replace(member: u8, directory: &str) -> String {
    format!(
        "{}; {} && etcdctl member add m{member} --peer-urls https://etcd{member}:2380 && \
         sed -i 's#path: /var/lib/.*#path: /var/lib/{directory}#; s/state=new/state=existing/' {}",
        stop(member),
        remove(&format!(", m{member},")),
        manifest(member)
    )
}

/// Restores the backup into the first `members` members, as a cluster named `token`. Any others keep their data.
pub fn restore(members: u8, token: &str, bump: bool) -> String {
    let peers: Vec<_> = (1..=members).map(|n| format!("m{n}=https://etcd{n}:2380")).collect();
    let files: Vec<_> = (1..=members).map(manifest).collect();
    let (peers, files) = (peers.join(","), files.join(" "));
    let bump = if bump { " --bump-revision 1000000 --mark-compacted" } else { "" };
    format!(
        "if test -f backup.db; then n=0; for f in {files}; do n=$((n+1)); mv {MANIFESTS}/$f ~; \
         etcdutl snapshot restore backup.db --data-dir /var/lib/{token}-$n --name m$n --initial-cluster {peers} \
         --initial-cluster-token {token} --initial-advertise-peer-urls https://etcd$n:2380{bump}; \
         sed -i \"s#path: /var/lib/.*#path: /var/lib/{token}-$n#\" $f; done; {AWAIT_EXIT}; {}; fi",
        start_all()
    )
}

/// Stops the members whose manifests match a pattern, and makes m1 a cluster of its own.
pub fn force_new_cluster(stopped: &str) -> String {
    format!(
        "mv {MANIFESTS}/{stopped} ~; {AWAIT_EXIT}; \
         sed '/--data-dir/a\\    - --force-new-cluster' etcd.yaml > {MANIFESTS}/etcd.yaml; sleep 3; \
         mv etcd.yaml {MANIFESTS}; sleep 3"
    )
}
