format: 1
id: without-etcd-challenge
challenge: true
follows: without-etcd
title: {en: End an outage, ko: 장애 복구하기, ja: 障害から復旧する}
track: operations
focused: true
minutes: 5
variables:
- {name: flag, kind: choice, default: snapshot-count, choices: [snapshot-count, client-cert-auth, listen-metrics-urls]}
# crictl names at most five Pods, and one is that of `search`.
- {name: replicas, kind: choice, default: "4", choices: ["4", "2"]}
expressions:
  cart: running_pods.filter(p, p.name.startsWith("cart-"))
  placed: file("/etc/kubernetes/manifests/etcd.yaml") != null
  stopped: was.pods.filter(name, !running_pods.exists(p, p.name == name))
world: {profile: kubeadm, leader_elect: true, members: 1, nodes: 1}
setup:
- kubectl create deployment cart --image=nginx --replicas=<<replicas>>
- kubectl create deployment search --image=nginx
- {sleep: 5s}
- sed -i 's/--<<flag>>=/--<<flag>>x=/' /etc/kubernetes/manifests/etcd.yaml
- mkdir -p /var/backups && cp /etc/kubernetes/manifests/etcd.yaml /var/backups/
- {sleep: 9s}
commands:
- crictl ps -a
- crictl logs ID
- kubectl scale deployment NAME --replicas=N
steps:
- title: {en: Your turn, ko: 직접 해 보기, ja: やってみましょう}
  text:
    en: Since a change on the control plane, kubectl times out. Count the running Pods of the Deployment `cart`, and repair the cluster. Then scale `cart` to 8 replicas.
    ko: 컨트롤 플레인을 변경한 뒤로 kubectl이 타임아웃됩니다. `cart` 디플로이먼트의 파드가 몇 개나 실행 중인지 보고하고 클러스터를 복구하세요. 그런 다음 레플리카를 8개로 늘리세요.
    ja: コントロールプレーンを変更してから、kubectlがタイムアウトします。Deployment `cart`のPodがいくつ動いているかを報告し、クラスターを復旧してください。その後、レプリカを8個に増やしてください。
  stage: {view: overview, tab: keys, key: /registry/pods/default/, open: /etc/kubernetes/manifests/etcd.yaml}
  status: true
  remember:
    pods: running_pods.filter(p, p.name.matches("^(cart|search)-")).map(p, p.name)
  goals:
  - text: {en: The number of `cart` Pods that run during the outage, ko: 장애 중에 실행되는 `cart` 파드의 수, ja: 障害の間に動いている`cart`のPodの数}
    enter: size(was.pods.filter(name, name.startsWith("cart-")))
    wrong:
    - enter: "0"
      why:
        en: A failed request says nothing about the containers.
        ko: 요청이 실패한 것과 컨테이너의 상태는 관계없습니다.
        ja: リクエストの失敗は、コンテナの状態とは関係ありません。
    - enter: size(was.pods)
      why: {en: That includes the Pod of `search`., ko: "`search` 파드까지 센 값입니다.", ja: それは`search`のPodも含んだ数です。}
    - enter: "8"
      why:
        en: That is the number to scale to. If you have scaled already, count only the older Pods in `kubectl get pods`.
        ko: 늘린 뒤의 목표 개수입니다. 이미 늘렸다면 `kubectl get pods` 출력에서 오래된 파드만 세어 보세요.
        ja: それはスケール後の目標の数です。すでにスケールした場合は、`kubectl get pods`で古いPodだけを数えてください。
  - text: {en: etcd is running, ko: etcd가 실행 중임, ja: etcdが動いている}
    cel: leader != ""
    now:
      en: '{string(leader != "" ? "it is running." : members[0].role == "stopped" ? (<<placed>> ? "it is stopped." : "it is stopped, and its manifest is not in place. /var/backups has a copy of the faulty one.") : "it is starting.")}'
      ko: '{string(leader != "" ? "실행 중입니다." : members[0].role == "stopped" ? (<<placed>> ? "중지되어 있습니다." : "중지되어 있고 매니페스트가 제자리에 없습니다. 수정 전 사본은 /var/backups에 있습니다.") : "시작하는 중입니다.")}'
      ja: '{string(leader != "" ? "動いています。" : members[0].role == "stopped" ? (<<placed>> ? "停止しています。" : "停止しており、マニフェストが元の場所にありません。修正前のコピーは/var/backupsにあります。") : "起動中です。")}'
  - text: {en: "`cart` has 8 running Pods", ko: "`cart` 파드 8개가 실행 중임", ja: "`cart`のPodが8個動いている"}
    cel: size(<<cart>>) == 8 && object("deployments.apps", "default", "cart").spec.replicas == 8
    now:
      en: '{string(leader == "" ? "not scaled while etcd is down." : size(<<cart>>) == 8 ? "they are running." : "kubectl and the controllers can take a minute or two to resume. Let a slow command finish.")}'
      ko: '{string(leader == "" ? "etcd가 멈춘 동안에는 늘릴 수 없습니다." : size(<<cart>>) == 8 ? "실행 중입니다." : "kubectl과 컨트롤러가 회복하는 데 1~2분 걸릴 수 있습니다. 느린 명령도 끝날 때까지 기다리세요.")}'
      ja: '{string(leader == "" ? "etcdの停止中は増やせません。" : size(<<cart>>) == 8 ? "動いています。" : "kubectlとコントローラーの復帰には1〜2分かかることがあります。遅いコマンドも、終わるまで待ってください。")}'
  keep:
  - text: {en: No Pod is interrupted, ko: 중단되는 파드가 없음, ja: どのPodも中断されない}
    cel: <<stopped>> == []
    lost: {en: "Stopped: {<<stopped>>}", ko: "중지된 파드: {<<stopped>>}", ja: "停止したPod: {<<stopped>>}"}
  - text: {en: etcd keeps its data, ko: etcd의 데이터가 유지됨, ja: etcdがデータを保っている}
    cel: file("/var/lib/etcd/member/snap/db") != null && (leader == "" || key("/registry/deployments/default/cart") != null)
    lost:
      en: The data directory, or the Deployment `cart` in it, is gone.
      ko: 데이터 디렉터리 또는 그 안의 `cart` 디플로이먼트가 없어졌습니다.
      ja: データディレクトリ、またはその中のDeployment `cart`がなくなりました。
  - text: {en: etcd's manifest is kept, ko: etcd의 매니페스트가 유지됨, ja: etcdのマニフェストが残っている}
    cel: <<placed>> || file("/var/backups/etcd.yaml") != null
    lost:
      en: "`etcd.yaml` is in neither `/etc/kubernetes/manifests` nor `/var/backups`. If you moved it, move it back."
      ko: "`/etc/kubernetes/manifests`, `/var/backups` 어디에도 `etcd.yaml` 파일이 없습니다. 옮겼다면 되돌려 놓으세요."
      ja: "`/etc/kubernetes/manifests`にも`/var/backups`にも`etcd.yaml`がありません。移動した場合は、元に戻してください。"
  advice:
  - when: >-
      <<placed>> && file("/etc/kubernetes/manifests/etcd.yaml").text.contains("--<<flag>>x=")
      && commands.exists(c, c.line.matches("systemctl restart|(cp|mv) /var/backups/etcd.yaml"))
    text:
      en: The cause is still there. Find the exited container with `crictl ps -a`, and read its log.
      ko: 원인이 그대로 남아 있습니다. `crictl ps -a` 명령으로 종료된 컨테이너를 찾아 로그를 읽으세요.
      ja: 原因はまだ残っています。`crictl ps -a`で終了したコンテナを探し、そのログを読んでください。
  - when: leader == "" && last_command.exists(c, c.line.contains("crictl logs") && c.output.contains("not found"))
    text:
      en: The kubelet keeps restarting etcd, each time with a new ID. List the containers again.
      ko: kubelet이 etcd를 계속 재시작하고, 그때마다 ID가 바뀝니다. 컨테이너 목록을 다시 조회하세요.
      ja: kubeletがetcdの再起動を繰り返し、そのたびにIDが変わります。コンテナの一覧をもう一度表示してください。
  hints:
  - en: "`crictl` works without kube-apiserver. It shows what has exited, and why. Its line `not modelled here:` names the running Pods of the Deployments."
    ko: "`crictl` 명령은 kube-apiserver 없이도 동작합니다. 무엇이 왜 종료되었는지 보여 주며, 실행 중인 디플로이먼트의 파드는 `not modelled here:` 줄에 나옵니다."
    ja: "`crictl`はkube-apiserverなしで動きます。何がなぜ終了したかを確認でき、動いているDeploymentのPodは`not modelled here:`の行に表示されます。"
  - en: Read the log of the exited etcd container. Correct its manifest in the editor, and press Save.
    ko: 종료된 etcd 컨테이너의 로그를 읽으세요. 편집기에서 매니페스트를 고치고 ‘저장’을 누르세요.
    ja: 終了したetcdコンテナのログを読みます。エディターでマニフェストを直し、「保存」を押してください。
  - en: "`crictl logs $(crictl ps -a --name etcd -q | head -1)` names a misspelled flag. Remove its last letter."
    ko: "`crictl logs $(crictl ps -a --name etcd -q | head -1)` 명령에 철자가 틀린 플래그가 나옵니다. 마지막 글자를 지우세요."
    ja: "`crictl logs $(crictl ps -a --name etcd -q | head -1)`で、つづりの誤ったフラグが分かります。最後の1文字を削除してください。"
solution:
- - crictl ps -a
  - crictl logs $(crictl ps -a --name etcd -q | head -1)
  - &fix sed -i 's/--<<flag>>x=/--<<flag>>=/' /etc/kubernetes/manifests/etcd.yaml; sleep 10
  - &scale kubectl scale deployment cart --replicas=8
also:
- moves:
  - sleep 120
  - cp /etc/kubernetes/manifests/etcd.yaml ~; sed 's/<<flag>>x/<<flag>>/' ~/etcd.yaml > /etc/kubernetes/manifests/etcd.yaml
  - sleep 90; sudo systemctl restart kubelet
  - kubectl patch deployment cart -p '{"spec":{"replicas":8}}'
# The manifest can be corrected elsewhere.
- moves:
  - mv /etc/kubernetes/manifests/etcd.yaml /tmp/; sleep 5
  - sed -i 's/<<flag>>x/<<flag>>/' /tmp/etcd.yaml; mv /tmp/etcd.yaml /etc/kubernetes/manifests/; sleep 20
  - *scale
refused:
# A restart does not correct the manifest.
- {goal: 2, moves: [sudo systemctl restart kubelet]}
- {goal: 2, moves: [crictl logs 0123456789abc]}
# The copy has the same fault.
- {goal: 2, moves: [cp /var/backups/etcd.yaml /etc/kubernetes/manifests/]}
# The data was never the problem.
- {keep: 2, moves: [rm -rf /var/lib/etcd, *fix]}
# The Pods need no restart.
- {keep: 1, moves: [*fix, kubectl rollout restart deployment search, sleep 90]}
recap:
  points:
  - en: Running Pods do not need etcd. Every change does, including scaling and replacing a lost Pod.
    ko: 실행 중인 파드에는 etcd가 필요 없습니다. 스케일링이나 사라진 파드의 대체 같은 모든 변경에는 필요합니다.
    ja: 動いているPodにetcdは不要です。スケールや失われたPodの置き換えなど、すべての変更には必要です。
  - en: When kubectl fails, use `crictl` on the node. A scheduler or controller manager that exits with `leaderelection lost` is usually a symptom.
    ko: kubectl이 실패하면 노드에서 `crictl` 명령을 사용하세요. 스케줄러나 컨트롤러 매니저의 `leaderelection lost` 종료는 대개 증상일 뿐입니다.
    ja: kubectlが失敗したら、ノード上で`crictl`を使います。スケジューラーやコントローラーマネージャーの`leaderelection lost`による終了は、たいてい症状にすぎません。
  - en: If etcd's data is intact, start etcd and wait. The rest recovers by itself.
    ko: etcd의 데이터가 온전하면 etcd를 시작하고 기다리세요. 나머지는 스스로 복구됩니다.
    ja: etcdのデータが無事なら、etcdを起動して待ちます。残りは自動で復旧します。
  commands:
  - sudo crictl ps -a
  - sudo crictl logs CONTAINER_ID
  - etcdctl endpoint health --cluster
