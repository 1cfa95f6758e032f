# The examples of the start screen. crates/app/lesson/src/live_scenario.rs describes the format.
# Each ends as its last command is typed, so that the page follows that request like any other.

deployment:
- &recover
  note: &preparing
    en: Preparing the cluster…
    ko: 클러스터 준비 중…
    ja: クラスターを準備中…
  moves:
  - fault: recover
  - timeout: 30s
    wait: recovering("<<server>>") || size(raft.in_sync) >= raft.quorum && apiservers.exists(s, s.name == "<<server>>" && s.ready)
# The timeout covers the longest back-off of a container, and a Lease.
- &controllers
  note: &back-off
    en: Waiting for back-offs, which can take two minutes…
    ko: 백오프를 기다리는 중(2분 정도 걸릴 수 있음)…
    ja: バックオフの終了を待っています(2分ほどかかることがあります)…
  moves:
  - timeout: 6m
    wait: '!recovering("<<server>>") && size(raft.in_sync) >= raft.quorum && apiservers.exists(s, s.name == "<<server>>" && s.ready)'
- note: &commands
    en: Running commands…
    ko: 명령 실행 중…
    ja: コマンドを実行中…
  remember: {name: 'unused_name("/deployments/", "nginx")'}
  moves:
  - {line: kubectl create deployment <<name>> --image=nginx:1.29 --replicas=3, wait: false}

secret:
- *recover
- &server
  note: *back-off
  moves:
  - timeout: 6m
    wait: size(raft.in_sync) >= raft.quorum && apiservers.exists(s, s.name == "<<server>>" && s.ready)
- note:
    en: Restarting kube-apiserver…
    ko: kube-apiserver 재시작 중…
    ja: kube-apiserverを再起動中…
  moves:
  - {encrypt: secrets, process: <<server>>}
  - timeout: 30s
    wait: providers("secrets", "<<server>>")[0].provider != "" && apiservers.exists(s, s.name == "<<server>>" && s.ready)
- note: *commands
  remember: {name: 'unused_name("/secrets/", "login")'}
  moves:
  - {line: kubectl create secret generic <<name>> --from-literal=password=hunter2, wait: false}

conflict:
- *recover
- *server
- note: *commands
  remember: {name: 'unused_name("/configmaps/", "settings")'}
  moves:
  - kubectl create configmap <<name>> --from-literal=color=teal
  - kubectl get configmap <<name>> -o yaml > /tmp/<<name>>.yaml
  - kubectl label configmap <<name>> owner=alice
  - {line: kubectl replace -f /tmp/<<name>>.yaml, wait: false}

finalizer:
- *recover
- *server
- note: *commands
  remember: {name: 'unused_name("/configmaps/", "protected")'}
  moves:
  - kubectl create configmap <<name>> --from-literal=color=teal
  - |
    kubectl patch configmap <<name>> -p '{"metadata":{"finalizers":["example.com/backup"]}}'
  - {line: kubectl delete configmap <<name>> --wait=false, wait: false}

# A quorum must remain without the leader.
crash:
- note: *preparing
  moves:
  - fault: recover
  - {wait: recovering() || size(raft.in_sync) > raft.quorum, timeout: 30s}
- note: *back-off
  moves:
  - {wait: size(raft.in_sync) > raft.quorum, timeout: 6m}
- note: *commands
  remember: {name: 'unused_name("/demo/", "message")', leader: raft.leader, url: raft.url}
  moves:
  - etcdctl --endpoints=<<url>> put /demo/<<name>> before
- note:
    en: Electing a new leader…
    ko: 새 리더 선출 중…
    ja: 新しいリーダーを選出中…
  moves:
  - {fault: crash, member: <<leader>>}
  - {wait: size(raft.in_sync) >= raft.quorum, timeout: 30s}
- note: *commands
  remember: {new-url: raft.url}
  moves:
  - {line: etcdctl --endpoints=<<new-url>> put /demo/<<name>> after --prev-kv, wait: false}

outage:
- *recover
- *controllers
- note: *commands
  remember: {name: 'unused_name("/default/survivor", "survivor")', first: 'raft.voters[0]'}
  moves:
  - kubectl run <<name>> --image=nginx
  - kubectl wait pod <<name>> --for=condition=Ready --timeout=25s
  - {fault: crash-majority, member: <<first>>}
  - {line: kubectl create configmap <<name>> --request-timeout=10s, wait: false}
