track: operations
question:
  en: Two of three etcd members are gone for good. What now?
  ko: etcd 멤버 3개 중 2개를 완전히 잃었다면 어떻게 하나요?
  ja: etcdのメンバー3台中2台を完全に失ったらどうする？
verdict:
  en: Back up the survivor's data, then build a new etcd cluster from it, or from an earlier backup.
  ko: 남은 멤버의 데이터를 백업한 뒤, 그 데이터나 기존 백업으로 새 etcd 클러스터를 만듭니다.
  ja: 残ったメンバーのデータをバックアップし、そのデータか以前のバックアップから、新しいetcdクラスターを作ります。
reason:
  en: Every change needs a quorum, a majority of etcd's servers (members), and that includes removing the lost ones.
  ko: 모든 변경에는 쿼럼, 즉 etcd 서버(멤버)의 과반수가 필요하므로 잃은 멤버를 제거할 수도 없습니다.
  ja: どの変更にもクォーラム、つまりetcdサーバー(メンバー)の過半数が必要なため、失ったメンバーの削除もできません。
keywords:
  en: quorum lost, quorum loss, recover, majority failure, 2 of 3 masters died, only one node left, force-new-cluster, no leader, disaster recovery, member remove hangs, lost 2 of 3 members, two members down, recover from a single surviving member, most members dead, restore quorum, permanently, lost two control plane nodes, no quorum how to fix, cannot elect a leader, majority is gone, two masters destroyed, last remaining node, bring the cluster back from one member, regain quorum
  ko: 쿼럼 상실, 쿼럼 깨짐, 정족수, 과반수 장애, 마스터 3대 중 2대 죽음, 한 대만 남음, 리더 없음, 복구, quorum, force-new-cluster, 쿼럼 복구, 쿼럼이 깨졌, 두 대 고장, 과반수 잃음, 3대 중 2대 고장
  ja: クォーラム喪失, 定足数, 過半数 障害, マスター2台 故障, 1台だけ残った, リーダー不在, 復旧, quorum, force-new-cluster, クォーラムを失った, クォーラム 復旧, 2台故障, 過半数を失った, 3台のうち2台が壊れた
errors:
- "etcdserver: no leader"
- failed to publish local member to cluster through raft
- RAFT NO LEADER
failure: {steps: 1, evidence: {view: raft, member: m1}}
scenario:
  world: {profile: kubeadm, members: 3, kube: false}
  setup:
  - etcdctl put orders 1284
  - rm /etc/kubernetes/manifests/etcd-[23].yaml
  - sleep: 4s
  - rm -r /var/lib/etcd-[23]
  steps:
  - note:
      en: Only m1 is left. Even a read fails, but until m1 restarts you can still save a snapshot, a copy of its database.
      ko: m1 멤버만 남았습니다. 읽기조차 실패하지만, 재시작하기 전이라면 데이터베이스의 사본인 스냅샷은 저장할 수 있습니다.
      ja: 残っているのはm1だけです。読み込みさえ失敗しますが、再起動する前なら、データベースのコピーであるスナップショットは保存できます。
    moves:
    - etcdctl get orders 2>&1 | tail -1
    - etcdctl snapshot save survivor.db 2> save.log
    claims:
    - leader == "" && new_commands[0].output.startsWith("Error") && file("~/survivor.db") != null
  - note:
      en: With no API server running, restore it as a cluster of one, losing any writes that m1 missed. Changing the manifest restarts m1 on the new directory.
      ko: API 서버가 실행 중이지 않은 상태에서 이 스냅샷을 멤버가 하나인 클러스터로 복원합니다. m1 멤버가 놓친 쓰기는 사라집니다. 매니페스트를 고치면 m1 멤버가 새 디렉터리로 재시작합니다.
      ja: APIサーバーが動いていない状態で、これを1台構成のクラスターとして復元します。m1に未反映の書き込みは失われます。マニフェストを変更すると、m1が新しいディレクトリで再起動します。
    moves:
    - |-
      etcdutl snapshot restore survivor.db --data-dir /var/lib/restored \
        --name m1 --initial-cluster m1=https://etcd1:2380 \
        --initial-advertise-peer-urls https://etcd1:2380 \
        --initial-cluster-token recovered \
        --bump-revision 1000000000 --mark-compacted 2> restore.log
    - sed -i '/path:/s|lib/etcd$|lib/restored|' /etc/kubernetes/manifests/etcd.yaml
    - sleep: 4s
    - etcdctl get orders
    claims:
    - leader == "m1" && size(membership) == 1 && new_commands[2].output == "orders\n1284\n"
  evidence: {view: raft, member: m1}
recording: etcd/answer_quorum_lost
marks: ["1284"]
advice:
  en: |
    If a lost member can return with its data, start it: the cluster recovers by itself and loses nothing. Otherwise:

    1. Save a snapshot, then stop the survivor and copy its data directory. If saving hangs, use the copy's `member/snap/db` as the snapshot, and restore with `--skip-hash-check`.
    2. Stop the API servers, and make sure that the lost members cannot return.
    3. [Restore](answer:backup-and-restore) the snapshot. Writes that the survivor had not applied are lost, even acknowledged ones.
    4. Start etcd, restart the Kubernetes components, then [add members](answer:replace-member) one at a time.

    Starting the survivor with `--force-new-cluster` also works, but etcd's documentation strongly discourages it. It overwrites the member list at every start, so remove the flag before adding members.
  ko: |
    잃은 멤버 중 하나라도 데이터와 함께 되살릴 수 있다면 그 멤버를 시작하세요. 클러스터가 유실 없이 스스로 복구됩니다. 그럴 수 없다면 다음과 같이 합니다.

    1. 스냅샷을 저장한 뒤, 남은 멤버를 중지하고 데이터 디렉터리를 복사해 두세요. 저장이 끝나지 않으면 사본의 `member/snap/db` 파일을 스냅샷으로 쓰고, 복원할 때 `--skip-hash-check` 플래그를 붙입니다.
    2. API 서버를 중지하고, 잃은 멤버가 다시 켜지지 않게 하세요.
    3. 스냅샷을 [복원하세요](answer:backup-and-restore). 남은 멤버에 반영되지 않았던 쓰기는 성공 응답을 받았더라도 사라집니다.
    4. etcd를 시작하고 쿠버네티스 컴포넌트를 재시작한 뒤 [멤버를 하나씩 추가하세요](answer:replace-member).

    남은 멤버를 `--force-new-cluster` 플래그로 시작하는 방법도 있지만, etcd 문서는 쓰지 말 것을 강하게 권고합니다. 시작할 때마다 멤버 목록을 덮어쓰므로 멤버를 추가하기 전에 플래그를 지우세요.
  ja: |
    失ったメンバーを1台でもデータごと戻せるなら、それを起動してください。クラスターは何も失わずに自動で回復します。戻せない場合は次のようにします。

    1. スナップショットを保存してから、残ったメンバーを停止し、データディレクトリをコピーします。保存が進まない場合は、コピーの`member/snap/db`をスナップショットとして使い、復元時に`--skip-hash-check`を付けます。
    2. APIサーバーを停止し、失ったメンバーが再び起動しないようにします。
    3. スナップショットを[復元します](answer:backup-and-restore)。残ったメンバーに未反映だった書き込みは、成功の応答があったものでも失われます。
    4. etcdを起動し、Kubernetesのコンポーネントを再起動してから、[メンバーを1台ずつ追加します](answer:replace-member)。

    残ったメンバーを`--force-new-cluster`で起動する方法もありますが、etcdのドキュメントは避けるよう強く勧めています。起動のたびにメンバー一覧を上書きするため、メンバーの追加前にフラグを外してください。
lesson: quorum
related: [backup-and-restore, replace-member, pods-without-etcd]
upstream:
- {title: Disaster recovery, url: "https://etcd.io/docs/v3.7/op-guide/recovery/"}
- {title: Operating etcd clusters for Kubernetes, url: "https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/"}
