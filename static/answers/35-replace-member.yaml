track: operations
question:
  en: "How do I replace a failed etcd member: add or remove first?"
  ko: 고장 난 etcd 멤버를 교체할 때 추가와 제거 중 무엇이 먼저인가요?
  ja: 故障したetcdメンバーの交換は、追加と削除のどちらが先？
verdict:
  en: After a backup, remove the failed member first, then add one with an empty data directory.
  ko: 백업을 해 두고 고장 난 멤버를 먼저 제거한 뒤, 데이터 디렉터리가 빈 새 멤버를 추가합니다.
  ja: バックアップを取り、故障したメンバーを先に削除してから、データディレクトリが空のメンバーを追加します。
reason:
  en: etcd needs a majority of its servers (members), failed ones included, so adding a fourth would require three while only two run.
  ko: etcd는 고장 난 것까지 센 전체 서버(멤버)의 과반수가 필요하므로, 네 번째를 먼저 추가하면 2개만 실행 중인데 3개가 필요해집니다.
  ja: etcdには故障中も含めた全サーバー(メンバー)の過半数が必要なため、先に4台目を足すと、稼働は2台なのに3台が必要になります。
keywords:
  en: dead node, broken master, swap, rebuild control plane node, rejoin, kubeadm join fails, member add, member remove, learner, promote, lost disk, one member died, add a new member, remove a member, replace a node, re-add, decommission, scale, hardware failure, re-configuration failed due to not enough started members, check-etcd fails, stale member, tocommit is out of range, health check for peer could not connect, move a member to a new server, add a node to etcd, grow or shrink the cluster, faulty member, member with a corrupt disk, kick out, remove before add
  ko: 죽은 노드 교체, 마스터 노드 장애, 컨트롤 플레인 재구성, 재가입, 다시 조인, 멤버 삭제, 러너, learner, member add, member remove, 멤버 추가, 노드 추가, 멤버 제거, 노드 바꾸기, 죽은 멤버 빼기, 새 멤버 넣기
  ja: 壊れたノード, マスター 入れ替え, 置き換え, リプレース, コントロールプレーン 再構築, 再参加, ラーナー, learner, member add, member remove, メンバー追加, ノード追加, メンバー削除, ノード交換
errors:
- "etcdserver: unhealthy cluster"
- has already been bootstrapped
- member count is unequal
- "etcdserver: Peer URLs already exists"
- the member has been permanently removed from the cluster
- Was the raft log corrupted, truncated, or lost?
failure: {steps: 1, evidence: {view: raft, member: m3}}
scenario:
  world: {profile: kubeadm, members: 3, kube: false}
  setup:
  - etcdctl put orders 1284
  - mv /etc/kubernetes/manifests/etcd-3.yaml ~
  - sleep: 7s
  - rm -r /var/lib/etcd-3
  steps:
  - note:
      en: Of three members, m3 is stopped and has lost its data. etcd refuses a fourth.
      ko: 멤버 3개 중 m3 멤버가 데이터를 잃고 중지되었습니다. etcd는 네 번째 멤버의 추가를 거부합니다.
      ja: 3台のうちm3がデータを失い、停止しています。etcdは4台目の追加を拒否します。
    moves:
    - etcdctl member add m4 --peer-urls https://etcd4:2380 2>&1 | tail -1
    claims:
    - new_commands[0].output.contains("unhealthy cluster") && size(membership) == 3
  - note:
      en: Remove m3, which cannot be undone, and add it as a new member. Its manifest must list all members, with the state `existing`. It then starts and receives the data.
      ko: m3 멤버를 영구히 제거하고 새 멤버로 추가합니다. 매니페스트에는 전체 멤버와 `existing` 상태를 지정해야 합니다. 그러면 멤버가 시작되어 데이터를 받습니다.
      ja: m3を完全に削除し、新しいメンバーとして追加します。マニフェストには、全メンバーと状態`existing`の指定が必要です。配置すると起動し、データを受け取ります。
    moves:
    - etcdctl member remove $(etcdctl member list | grep m3 | cut -d, -f1)
    - etcdctl member add m3 --peer-urls https://etcd3:2380 | grep STATE
    - |-
      sed s/state=new/state=existing/ etcd-3.yaml \
        > /etc/kubernetes/manifests/etcd-3.yaml
    - sleep: 4s
    - etcdctl member list | cut -d, -f2,3 | sort
    claims:
    - new_commands[3].output.contains(" started, m3") && size(membership) == 3
    - members.exists(m, m.name == "m3" && m.role == "follower" && m.revision == revision)
  evidence: {view: raft, member: m3}
recording: etcd/answer_replace_member
marks: [unhealthy cluster, "started, m3"]
advice:
  en: |
    1. [Save a snapshot](answer:backup-and-restore), and check that the other members are healthy. Without a majority, [recover the cluster](answer:quorum-lost) instead.
    2. Stop the failed member, remove it, and move its data directory aside. Removal is permanent: that directory can never rejoin. Emptying it without the removal does not work either.
    3. Add the replacement, preferably with `--learner`, so that it does not count toward the majority yet. Start it with its flags set to the values that `member add` prints.
    4. When the learner has caught up, run `etcdctl member promote` with its ID.

    On a fresh node, `kubeadm join --control-plane` does steps 3 and 4. With external etcd, update the API servers' `--etcd-servers` if the address changed.
  ko: |
    1. [스냅샷을 저장하고](answer:backup-and-restore) 나머지 멤버가 정상인지 확인하세요. 과반수가 남아 있지 않다면 [클러스터를 복구해야](answer:quorum-lost) 합니다.
    2. 고장 난 멤버를 중지하고 제거한 뒤 데이터 디렉터리를 다른 곳으로 옮기세요. 제거는 되돌릴 수 없으며, 그 디렉터리로는 다시 합류하지 못합니다. 제거하지 않고 디렉터리만 비워도 합류하지 못합니다.
    3. 새 멤버를 추가하세요. `--learner` 플래그를 붙이면 아직 과반수 계산에 들어가지 않아 더 안전합니다. `member add` 명령이 출력한 값대로 플래그를 설정해 시작하세요.
    4. `learner` 멤버가 데이터를 다 받으면 그 ID로 `etcdctl member promote` 명령을 실행하세요.

    새 노드에서는 `kubeadm join --control-plane` 명령이 3번과 4번을 대신합니다. 외부 etcd의 주소가 바뀌었다면 API 서버의 `--etcd-servers` 값도 고치세요.
  ja: |
    1. [スナップショットを保存し](answer:backup-and-restore)、残りのメンバーが正常か確認します。過半数が残っていなければ、[クラスターの復旧](answer:quorum-lost)が必要です。
    2. 故障したメンバーを停止して削除し、データディレクトリを退避します。削除は取り消せず、そのディレクトリでは二度と参加できません。削除せずにディレクトリを空にするだけでも参加できません。
    3. 新しいメンバーを追加します。`--learner`を付けると、まだ過半数の計算に入らないため安全です。`member add`が表示した値をフラグに設定して起動します。
    4. `learner`が追いついたら、そのIDを指定して`etcdctl member promote`を実行します。

    新しいノードでは、`kubeadm join --control-plane`が手順3と4を行います。外部etcdのアドレスが変わった場合は、APIサーバーの`--etcd-servers`も更新してください。
lesson: replace-member
recaps: [dead-member]
related: [quorum-lost, odd-number-of-members, cluster-id-mismatch]
upstream:
- {title: Runtime reconfiguration, url: "https://etcd.io/docs/v3.7/op-guide/runtime-configuration/"}
- {title: etcd FAQ, url: "https://etcd.io/docs/v3.7/faq/"}
- {title: Operating etcd clusters for Kubernetes, url: "https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/"}
