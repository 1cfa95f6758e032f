track: operations
question:
  en: How do I back up and restore etcd?
  ko: etcd는 어떻게 백업하고 복원하나요?
  ja: etcdをバックアップして復元するには？
verdict:
  en: Save a snapshot with etcdctl, unpack it with etcdutl, and start etcd on the new directory.
  ko: etcdctl로 스냅샷을 저장하고, etcdutl로 새 디렉터리에 푼 뒤, 그 디렉터리로 etcd를 시작합니다.
  ja: etcdctlでスナップショットを保存し、etcdutlで新しいディレクトリに展開して、そこからetcdを起動します。
reason:
  en: A snapshot is a copy of the cluster's whole database, so restoring it discards every later change.
  ko: 스냅샷은 클러스터 데이터베이스 전체의 사본이므로, 복원하면 그 뒤의 변경은 모두 사라집니다.
  ja: スナップショットはクラスターのデータベース全体のコピーであるため、復元するとそれ以降の変更はすべて失われます。
keywords:
  en: backup, snapshot save, snapshot restore, disaster recovery, CKA exam, roll back the cluster, restore has no effect, unknown flag --data-dir, take a snapshot, scheduled backup, CronJob, restore the whole cluster, etcdutl, Velero, migrate, go back to yesterday's state, how often to back up, snapshot status, snapshot missing hash, skip-hash-check, restore, nightly or daily backup, automate backups, save a copy of etcd, snapshot command, restore procedure, recover the cluster from a snapshot, what a backup contains, backup of a kubeadm cluster
  ko: 백업, backup, restore, snapshot, 복구, 리스토어, 재해 복구, CKA 시험, 되돌리기, 롤백, 복원해도 그대로, 스냅샷 저장, 클러스터 전체 복원, 백업 받기, 백업 주기, 정기 백업, 스냅샷에 PV 포함
  ja: backup, restore, snapshot, リストア, 復旧, 災害対策, CKA 試験, 元に戻す, ロールバック, 復元が反映されない, スナップショット 取得, クラスター全体を戻す, 丸ごと戻す, 以前の状態に戻す, バックアップを取る, 定期バックアップ, バックアップから復元, スナップショットにPVは含まれる
errors:
- snapshot must be requested to one selected node
- not empty or could not be read
- "unknown flag: --data-dir"
scenario:
  world: {profile: kubeadm, members: 1, nodes: 0, controllers: false}
  setup:
  - kubectl create configmap orders
  steps:
  - note:
      en: Back up a cluster with one etcd server (member), then delete a test object. etcdctl's [certificates](answer:etcdctl-certificates) are preset.
      ko: etcd 서버(멤버)가 하나인 클러스터를 백업한 뒤 테스트용 오브젝트를 삭제합니다. etcdctl의 [인증서](answer:etcdctl-certificates)는 미리 설정해 두었습니다.
      ja: etcdサーバー(メンバー)が1台のクラスターをバックアップしてから、テスト用のオブジェクトを削除します。etcdctlの[証明書](answer:etcdctl-certificates)は設定済みです。
    moves:
    - etcdctl snapshot save backup.db 2> save.log
    - kubectl delete configmap orders
    claims:
    - key("/registry/configmaps/default/orders") == null
  - note:
      en: With the API server stopped, restore into a new directory and point etcd's volume at it. The last two flags make clients reload their caches. On a real cluster, follow the full steps below.
      ko: API 서버를 중지한 상태에서 새 디렉터리에 복원하고 etcd의 볼륨 경로를 바꿉니다. 마지막 두 플래그는 클라이언트가 캐시를 다시 읽게 합니다. 실제 클러스터에서는 아래의 전체 절차를 따르세요.
      ja: APIサーバーを止めた状態で新しいディレクトリに復元し、etcdのボリュームのパスをそこに変更します。最後の2つのフラグは、クライアントにキャッシュを読み直させます。実際のクラスターでは、後述の手順に従ってください。
    moves:
    - {fault: crash, member: kube-apiserver}
    - |-
      etcdutl snapshot restore backup.db --data-dir /var/lib/restored \
        --bump-revision 1000000000 --mark-compacted 2> restore.log
    - sed -i '/path:/s|lib/etcd$|lib/restored|' /etc/kubernetes/manifests/etcd.yaml
    - sleep: 4s
    claims:
    - compacted > 1000000000 && !apiservers[0].ready
  - note:
      en: Once the API server runs again, the object is back.
      ko: API 서버를 다시 시작하면 오브젝트가 돌아와 있습니다.
      ja: APIサーバーを再び起動すると、オブジェクトが戻っています。
    moves:
    - {fault: restart, member: kube-apiserver}
    - sleep: 4s
    - kubectl get configmap orders -o name
    claims:
    - new_commands[0].output.trim() == "configmap/orders"
  evidence: {view: keys, key: /registry/configmaps/default/orders}
recording: kube/answer_backup_and_restore
marks: [configmap/orders]
advice:
  en: |
    Save snapshots regularly, from one endpoint, and keep them encrypted elsewhere: they contain your Secrets. Back up certificates, encryption keys and volumes separately. To restore:

    1. Save the current state under another file name, and keep the old directories.
    2. Stop all API servers and members. With kubeadm, move their files out of `/etc/kubernetes/manifests`.
    3. Restore the same snapshot for each member as above. Even with one member, add its `--name`, its `--initial-advertise-peer-urls` and the full `--initial-cluster`. Since etcd 3.6, only etcdutl can restore.
    4. Start etcd on the new directories, then the API servers. Restart the scheduler, controller manager and kubelets.
  ko: |
    스냅샷은 엔드포인트 하나를 지정해 정기적으로 저장하세요. 시크릿이 들어 있으므로 암호화해서 다른 곳에 보관합니다. 인증서, 암호화 키, 볼륨은 따로 백업하세요. 복원 순서는 다음과 같습니다.

    1. 현재 상태도 다른 파일 이름으로 백업하고 기존 디렉터리는 남겨 두세요.
    2. API 서버와 멤버를 모두 중지하세요. kubeadm에서는 해당 파일을 `/etc/kubernetes/manifests` 밖으로 옮깁니다.
    3. 멤버마다 같은 스냅샷을 위와 같이 복원하세요. 멤버가 하나여도 각자의 `--name`, `--initial-advertise-peer-urls` 값과 전체 멤버를 나열한 `--initial-cluster` 값을 지정합니다. etcd 3.6부터는 etcdutl로만 복원할 수 있습니다.
    4. 새 디렉터리로 etcd를 시작한 뒤 API 서버를 시작하세요. 스케줄러, 컨트롤러 매니저, kubelet도 재시작합니다.
  ja: |
    スナップショットは、エンドポイントを1つ指定して定期的に保存してください。Secretを含むため、暗号化して別の場所に保管します。証明書、暗号鍵、ボリュームは別途バックアップします。復元の手順は次のとおりです。

    1. 現在の状態も別のファイル名でバックアップし、古いディレクトリは残します。
    2. APIサーバーとメンバーをすべて停止します。kubeadmでは、該当するファイルを`/etc/kubernetes/manifests`の外へ移します。
    3. 各メンバーで同じスナップショットを上記のように復元します。1台構成でも、それぞれの`--name`と`--initial-advertise-peer-urls`、全メンバーを並べた`--initial-cluster`を指定します。etcd 3.6以降、復元できるのはetcdutlだけです。
    4. 新しいディレクトリでetcdを起動し、次にAPIサーバーを起動します。スケジューラー、コントローラーマネージャー、kubeletも再起動します。
lesson: backup
related: [deleted-by-accident, etcdctl-certificates, quorum-lost]
upstream:
- {title: Operating etcd clusters for Kubernetes, url: "https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/"}
- {title: Disaster recovery, url: "https://etcd.io/docs/v3.7/op-guide/recovery/"}
