track: operations
question:
  en: What does “cluster ID mismatch” mean?
  ko: ‘cluster ID mismatch’는 무슨 뜻인가요?
  ja: 「cluster ID mismatch」の意味は？
verdict:
  en: Two etcd servers (members) belong to different clusters, so they reject each other's messages.
  ko: 두 etcd 서버(멤버)가 서로 다른 클러스터에 속해 있어서 상대의 메시지를 거부한다는 뜻입니다.
  ja: 2台のetcdサーバー(メンバー)が別々のクラスターに属しているため、互いのメッセージを拒否しています。
reason:
  en: Usually one of them founded a new cluster instead of joining, was restored alone, or is left over from an old cluster.
  ko: 대개 한쪽이 기존 클러스터에 합류하지 않고 새 클러스터를 만들었거나, 혼자 복원되었거나, 예전 클러스터에서 남은 멤버입니다.
  ja: 多くの場合、一方が参加する代わりに新しいクラスターを作ったか、1台だけ復元されたか、古いクラスターから残ったメンバーです。
keywords:
  en: member cannot join, different cluster id, request ignored, initial-cluster-state existing, initial-cluster-token, wiped data directory, reinstalled node, restored only one member, new member rejected, wrong cluster ID, cluster IDs do not match, joined the wrong cluster, peers reject each other
  ko: 클러스터 ID 불일치, 아이디 다름, 멤버 조인 실패, 합류 안 됨, 재설치, 데이터 디렉터리 삭제, initial-cluster-state, 클러스터 ID가 다름
  ja: クラスターID 不一致, ミスマッチ, IDが違う, メンバーが参加できない, 再インストール, データディレクトリ 削除, initial-cluster-state
errors:
- cluster ID mismatch
- request sent was ignored by remote peer due to cluster ID mismatch
scenario:
  world: {profile: kubeadm, members: 3, kube: false}
  setup:
  - etcdctl put orders 1284
  - mv /etc/kubernetes/manifests/etcd-3.yaml ~
  - sleep: 2s
  - rm -r /var/lib/etcd-3
  - sed 's|--initial-cluster=.*|--initial-cluster=m3=https://etcd3:2380|' etcd-3.yaml > /etc/kubernetes/manifests/etcd-3.yaml
  - sleep: 4s
  steps:
  - note:
      en: The third member, m3, was restarted with an empty data directory, and with only itself in `--initial-cluster`.
      ko: 세 번째 멤버 m3의 데이터 디렉터리를 비우고, `--initial-cluster`에 자신만 적은 채로 재시작했습니다.
      ja: 3台目のメンバーm3は、データディレクトリが空で、`--initial-cluster`に自分だけを指定した状態で再起動されました。
    moves:
    - grep -m1 mismatch /var/log/etcd-3.log | jq -r .msg
    claims:
    - new_commands[0].output.contains("cluster ID mismatch")
  - note:
      en: Compare m2 with m3. Both respond, but m3 has another cluster ID, and lacks the key `orders`.
      ko: m2, m3 멤버를 비교해 봅니다. 둘 다 응답하지만 m3 멤버는 클러스터 ID가 다르고 `orders` 키도 없습니다.
      ja: m2とm3を比べます。どちらも応答しますが、m3はクラスターIDが異なり、キー`orders`もありません。
    moves:
    - |-
      etcdctl --endpoints 127.0.0.2:2379 get orders -w fields |
        grep -E 'ClusterID|Count'
    - |-
      etcdctl --endpoints 127.0.0.3:2379 get orders -w fields |
        grep -E 'ClusterID|Count'
    claims:
    - new_commands[0].output.split("\n")[0] != new_commands[1].output.split("\n")[0]
    - new_commands[0].output.endsWith(" 1\n") && new_commands[1].output.endsWith(" 0\n")
  evidence: {view: raft, member: m3}
recording: etcd/answer_cluster_id_mismatch
marks: [cluster ID mismatch]
advice:
  en: |
    The cluster ID is stored in the data directory when that is created, so correcting the `--initial-*` flags afterwards changes nothing.

    1. [Save a snapshot](answer:backup-and-restore) on each side, and find out which has the data that you need. If the stray member has it, restore all members from its snapshot instead of continuing.
    2. Stop the stray member promptly: an API server that uses it sees different data.
    3. Move its data directory aside. Writes that only it accepted are lost, because clusters cannot be merged.
    4. [Remove it and add it again](answer:replace-member), with the full `--initial-cluster` and `--initial-cluster-state=existing`. Restart the API servers that used it.

    If all your members report the same ID, a member of another cluster is contacting their addresses. Stop it if that cluster is retired.
  ko: |
    클러스터 ID는 데이터 디렉터리를 만들 때 그 안에 저장되므로, 나중에 `--initial-*` 플래그를 고쳐도 바뀌지 않습니다.

    1. 양쪽에서 [스냅샷을 저장하고](answer:backup-and-restore), 필요한 데이터가 어느 쪽에 있는지 확인하세요. 떨어져 나간 멤버에 있다면 아래 단계 대신 그 스냅샷으로 모든 멤버를 복원합니다.
    2. 떨어져 나간 멤버를 바로 중지하세요. 이 멤버에 연결된 API 서버는 다른 데이터를 보게 됩니다.
    3. 그 데이터 디렉터리를 다른 곳으로 옮기세요. 클러스터는 합칠 수 없으므로 이 멤버만 받은 쓰기는 사라집니다.
    4. [멤버를 제거했다가 다시 추가하고](answer:replace-member) 전체 멤버를 나열한 `--initial-cluster` 값과 `--initial-cluster-state=existing` 설정으로 시작하세요. 연결되어 있던 API 서버도 재시작합니다.

    모든 멤버의 클러스터 ID가 같다면 다른 클러스터의 멤버가 그 주소로 접속하고 있는 것입니다. 더 이상 쓰지 않는 클러스터라면 그 멤버를 중지하세요.
  ja: |
    クラスターIDはデータディレクトリの作成時にそこへ保存されるため、あとから`--initial-*`フラグを直しても変わりません。

    1. 両方で[スナップショットを保存し](answer:backup-and-restore)、必要なデータがどちらにあるか確認します。外れたメンバーにある場合は、以降の手順の代わりに、そのスナップショットから全メンバーを復元します。
    2. 外れたメンバーをすぐに停止します。そこに接続したAPIサーバーには、別のデータが見えてしまいます。
    3. そのデータディレクトリを退避します。クラスターは統合できないため、そのメンバーだけが受け付けた書き込みは失われます。
    4. [メンバーを削除して追加し直し](answer:replace-member)、全メンバーを並べた`--initial-cluster`と`--initial-cluster-state=existing`で起動します。接続していたAPIサーバーも再起動します。

    全メンバーのクラスターIDが同じなら、別のクラスターのメンバーがそのアドレスに接続しています。廃止済みのクラスターなら、そのメンバーを停止してください。
lesson: dead-member
related: [replace-member, backup-and-restore, split-brain]
upstream:
- {title: etcd FAQ, url: "https://etcd.io/docs/v3.7/faq/"}
- {title: Runtime reconfiguration, url: "https://etcd.io/docs/v3.7/op-guide/runtime-configuration/"}
