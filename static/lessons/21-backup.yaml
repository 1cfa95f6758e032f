format: 1
id: backup
title:
  en: Backup and restore
  ko: 백업과 복원
  ja: バックアップと復元
track: operations
minutes: 15
question:
  en: Is the cluster back once `etcdutl snapshot restore` has succeeded?
  ko: "`etcdutl snapshot restore` 명령이 성공하면 클러스터는 복원된 것일까요?"
  ja: "`etcdutl snapshot restore`が成功すれば、クラスターは元に戻るのでしょうか。"
world: {profile: kubeadm, members: 1, nodes: 0, controllers: false}
setup:
- kubectl create deployment web --image=nginx
steps:
# 1: save
- text:
    en: >-
      A *snapshot* is a consistent copy of a member's database file. Save one as `~/backup.db`.
      This terminal already has etcd's client certificate in its `ETCDCTL_` variables.
    ko: >-
      *스냅샷*(snapshot)은 멤버의 데이터베이스 파일을 일관된 상태로 복사한 것입니다. `~/backup.db` 파일로 저장해 보세요.
      이 터미널의 `ETCDCTL_` 환경 변수에는 etcd 클라이언트 인증서가 이미 설정되어 있습니다.
    ja: "*スナップショット*(snapshot)は、メンバーのデータベースファイルの整合性のあるコピーです。`~/backup.db`として保存してください。このターミナルでは、`ETCDCTL_`環境変数にetcdのクライアント証明書を設定済みです。"
  stage: {view: storage, tab: space}
  type: etcdctl snapshot save backup.db
  goals:
  - text:
      en: Save a snapshot as `~/backup.db`
      ko: 스냅샷을 `~/backup.db` 파일로 저장
      ja: スナップショットを`~/backup.db`に保存する
    # A snapshot is whole pages and a SHA-256 checksum.
    cel: file("~/backup.db").size % 4096 == 32
    unmet:
      en: The file is missing, or lacks the checksum that `etcdctl snapshot save` appends.
      ko: 파일이 없거나, `etcdctl snapshot save` 명령이 덧붙이는 체크섬이 없습니다.
      ja: ファイルがないか、`etcdctl snapshot save`が付加するチェックサムがありません。
  after:
    en: >-
      The snapshot has {file("~/backup.db").size} bytes: every page of the database, and a checksum.
      It contains no certificates and no encryption keys; back those up separately.
    ko: 스냅샷 {file("~/backup.db").size}바이트에는 데이터베이스의 모든 페이지와 체크섬이 들어 있습니다. 인증서와 암호화 키는 없으므로 따로 백업하세요.
    ja: スナップショットの{file("~/backup.db").size}バイトは、データベースの全ページとチェックサムです。証明書と暗号鍵は含まれないため、別にバックアップしてください。
  hints:
  - en: etcdctl requests the snapshot from the running member.
    ko: etcdctl이 실행 중인 멤버에 스냅샷을 요청합니다.
    ja: etcdctlで、稼働中のメンバーにスナップショットを要求します。
  - en: See `etcdctl snapshot --help`.
    ko: "`etcdctl snapshot --help` 명령을 참고하세요."
    ja: "`etcdctl snapshot --help`を参照してください。"
  - en: "`etcdctl snapshot save ~/backup.db`"
    ko: "`etcdctl snapshot save ~/backup.db`"
    ja: "`etcdctl snapshot save ~/backup.db`"
# 2: the accident
- text:
    en: "Create a ConfigMap named `later`. Then cause the accident: delete the Deployment `web`."
    ko: "`later` 컨피그맵을 생성하세요. 그다음 `web` 디플로이먼트를 삭제해 사고를 일으켜 보세요."
    ja: ConfigMap`later`を作成してください。次に、Deployment`web`を削除して事故を起こします。
  stage: {view: keys, key: /registry/deployments/default/web}
  type: kubectl create configmap later && kubectl delete deployment web
  goals:
  - text:
      en: Create the ConfigMap `later`
      ko: "`later` 컨피그맵 생성"
      ja: ConfigMap`later`を作成する
    cel: key("/registry/configmaps/default/later") != null
  - text:
      en: Delete the Deployment `web`
      ko: "`web` 디플로이먼트 삭제"
      ja: Deployment`web`を削除する
    cel: key("/registry/deployments/default/web") == null
  hints:
  - en: Run two kubectl commands.
    ko: kubectl 명령 2개를 실행하세요.
    ja: kubectlのコマンドを2個実行します。
  - en: The ConfigMap can be empty.
    ko: 컨피그맵은 비어 있어도 됩니다.
    ja: ConfigMapは空でかまいません。
  - en: "`kubectl create configmap later && kubectl delete deployment web`"
    ko: "`kubectl create configmap later && kubectl delete deployment web`"
    ja: "`kubectl create configmap later && kubectl delete deployment web`"
# 3: restore writes a directory
- text:
    en: Restore the snapshot into a new *data directory*, `/var/lib/etcd-restored`.
    ko: 스냅샷을 새 *데이터 디렉터리*(data directory)인 `/var/lib/etcd-restored` 경로에 복원하세요.
    ja: スナップショットを、新しい*データディレクトリ*(data directory)`/var/lib/etcd-restored`に復元してください。
  stage: {view: keys, key: /registry/deployments/default/web}
  predict:
    question:
      en: What does `kubectl get deployment web` print after that command?
      ko: 이 명령을 실행한 뒤 `kubectl get deployment web` 명령은 무엇을 출력할까요?
      ja: このコマンドのあと、`kubectl get deployment web`は何を表示するでしょうか。
    options:
    - en: "`NotFound`, as before"
      ko: 여전히 `NotFound`
      ja: 引き続き`NotFound`
    - en: The Deployment, as it was in the snapshot
      ko: 스냅샷 시점의 디플로이먼트
      ja: スナップショット時点のDeployment
    - en: A timeout, while etcd restarts
      ko: etcd가 재시작하는 동안 시간 초과
      ja: etcdの再起動中のためタイムアウト
    right: 1
    why:
      en: etcdutl only writes files. It does not contact the running member, which still uses `/var/lib/etcd`.
      ko: etcdutl은 파일을 쓸 뿐 실행 중인 멤버에 접속하지 않습니다. 멤버는 계속 `/var/lib/etcd` 디렉터리를 사용합니다.
      ja: etcdutlはファイルを書くだけで、稼働中のメンバーには接続しません。メンバーは`/var/lib/etcd`を使い続けます。
  type: etcdutl snapshot restore backup.db --data-dir /var/lib/etcd-restored
  goals:
  - text:
      en: Restore into `/var/lib/etcd-restored`
      ko: "`/var/lib/etcd-restored` 디렉터리에 복원"
      ja: "`/var/lib/etcd-restored`に復元する"
    cel: file("/var/lib/etcd-restored/member/snap/db") != null
  after:
    en: The directory has the snapshot's database and a new WAL. It is the start of a new cluster, with a new list of members.
    ko: 이 디렉터리에는 스냅샷의 데이터베이스와 새 WAL이 있습니다. 멤버 목록도 새로 작성된 새 클러스터의 출발점입니다.
    ja: このディレクトリには、スナップショットのデータベースと新しいWALがあります。メンバーの一覧も作り直された、新しいクラスターの出発点です。
  hints:
  - en: Since etcd 3.6, only etcdutl can restore.
    ko: etcd 3.6부터는 etcdutl로만 복원할 수 있습니다.
    ja: etcd 3.6以降、復元できるのはetcdutlだけです。
  - en: "`--data-dir` names the directory, which must be new or empty."
    ko: "`--data-dir` 플래그로 디렉터리를 지정합니다. 새 디렉터리이거나 비어 있어야 합니다."
    ja: "`--data-dir`でディレクトリを指定します。新規か空である必要があります。"
  - en: "`etcdutl snapshot restore ~/backup.db --data-dir /var/lib/etcd-restored`"
    ko: "`etcdutl snapshot restore ~/backup.db --data-dir /var/lib/etcd-restored`"
    ja: "`etcdutl snapshot restore ~/backup.db --data-dir /var/lib/etcd-restored`"
# 4: switch the member to it
- text:
    en: >-
      etcd runs as a static Pod, which restarts when its manifest changes.
      In `/etc/kubernetes/manifests/etcd.yaml`, change the `hostPath` of the volume `etcd-data` to the new directory.
    ko: >-
      etcd는 스태틱 파드로 실행되며 매니페스트가 바뀌면 재시작합니다.
      `/etc/kubernetes/manifests/etcd.yaml` 파일에서 `etcd-data` 볼륨의 `hostPath` 값을 새 디렉터리로 바꾸세요.
    ja: etcdはstatic Podとして動作し、マニフェストが変わると再起動します。`/etc/kubernetes/manifests/etcd.yaml`で、ボリューム`etcd-data`の`hostPath`を新しいディレクトリに変更してください。
  stage: {view: keys, key: /registry/deployments/default/web, open: /etc/kubernetes/manifests/etcd.yaml}
  predict:
    question:
      en: Which of the two objects will be in etcd?
      ko: 두 오브젝트 중 무엇이 etcd에 있을까요?
      ja: 2個のオブジェクトのうち、etcdにあるのはどれでしょうか。
    options:
    - en: Both `web` and `later`
      ko: "`web`, `later` 모두"
      ja: "`web`と`later`の両方"
    - en: Only `web`
      ko: "`web`만"
      ja: "`web`だけ"
    - en: Only `later`
      ko: "`later`만"
      ja: "`later`だけ"
    right: 2
    why:
      en: A restore does not merge. Every write after the snapshot is lost, and the revision goes back too.
      ko: 복원은 병합이 아닙니다. 스냅샷 이후의 쓰기는 모두 사라지고 리비전도 과거로 돌아갑니다.
      ja: 復元はマージではありません。スナップショット以降の書き込みはすべて失われ、リビジョンも巻き戻ります。
  type: "sed -i 's|path: /var/lib/etcd$|path: /var/lib/etcd-restored|' /etc/kubernetes/manifests/etcd.yaml"
  goals:
  - text:
      en: Run etcd on the restored data
      ko: 복원한 데이터로 etcd 실행
      ja: 復元したデータでetcdを動かす
    cel: leader != "" && key("/registry/deployments/default/web") != null && key("/registry/configmaps/default/later") == null
    unmet:
      en: etcd is not running, or not on the restored data. Its log is `/var/log/etcd.log`.
      ko: etcd가 실행 중이 아니거나 복원한 데이터를 사용하지 않습니다. 로그는 `/var/log/etcd.log` 파일에 있습니다.
      ja: etcdが停止しているか、復元したデータを使っていません。ログは`/var/log/etcd.log`にあります。
  after:
    en: "`web` is in etcd again, and `later` is gone."
    ko: "`web` 디플로이먼트는 etcd에 돌아왔고 `later` 컨피그맵은 사라졌습니다."
    ja: "`web`がetcdに戻り、`later`はなくなりました。"
  hints:
  - en: The volumes are at the end of the manifest.
    ko: 볼륨은 매니페스트 끝부분에 있습니다.
    ja: ボリュームはマニフェストの末尾にあります。
  - en: "Leave `--data-dir` and `mountPath` alone: they are paths inside the container."
    ko: "`--data-dir`, `mountPath` 값은 컨테이너 안의 경로이므로 그대로 두세요."
    ja: "`--data-dir`と`mountPath`はコンテナ内のパスなので、そのままにします。"
  - en: "Replace `path: /var/lib/etcd` with `path: /var/lib/etcd-restored`, and save the file."
    ko: "`path: /var/lib/etcd` 줄을 `path: /var/lib/etcd-restored` 값으로 바꾸고 저장하세요."
    ja: "`path: /var/lib/etcd`を`path: /var/lib/etcd-restored`に置き換えて保存してください。"
# 5: the watch cache
- text:
    en: >-
      Controllers list from the API server's watch cache, with `resourceVersion=0`. Try that list.
      If `web` is missing, restart kube-apiserver: move its manifest out of `/etc/kubernetes/manifests` and back.
    ko: >-
      컨트롤러는 `resourceVersion=0` 조건으로 API 서버의 워치 캐시에서 목록을 읽습니다. 같은 조회를 해 보세요.
      `web` 디플로이먼트가 없으면 매니페스트를 `/etc/kubernetes/manifests` 밖으로 옮겼다가 되돌려 kube-apiserver를 재시작하세요.
    ja: コントローラーは、`resourceVersion=0`でAPIサーバーのWatchキャッシュからリストします。同じリストを試してください。`web`がなければ、マニフェストを`/etc/kubernetes/manifests`の外に移してから戻し、kube-apiserverを再起動します。
  stage: {view: cache, cache: deployments.apps}
  predict:
    question:
      en: How does the watch cache learn of a restore without further flags?
      ko: 별도 플래그 없이 복원하면 워치 캐시는 그 사실을 어떻게 알까요?
      ja: 追加のフラグなしで復元した場合、Watchキャッシュはそれをどう知るでしょうか。
    options:
    - en: etcd sends an event for each restored key
      ko: etcd가 복원된 키마다 이벤트를 보냄
      ja: etcdが、復元されたキーごとにイベントを送る
    - en: It lists again whenever it reconnects to etcd
      ko: etcd에 다시 접속할 때마다 목록을 새로 읽음
      ja: etcdに再接続するたびに、リストし直す
    - en: It does not
      ko: 알지 못함
      ja: 知ることはない
    right: 3
    why:
      en: The cache resumes its watch after the last revision that it saw. etcd accepts a future revision, and waits for it.
      ko: 캐시는 마지막으로 본 리비전 다음부터 워치를 재개합니다. etcd는 미래의 리비전도 받아들이고 그때까지 기다립니다.
      ja: キャッシュは、最後に見たリビジョンの次からWatchを再開します。etcdは未来のリビジョンも受け付け、そこに達するまで待ちます。
  type: kubectl get --raw '/apis/apps/v1/deployments?resourceVersion=0' | jq '[.items[].metadata.name]'
  goals:
  - text:
      en: Get `web` in a list with `resourceVersion=0`
      ko: "`resourceVersion=0` 목록에서 `web` 확인"
      ja: "`resourceVersion=0`のリストで`web`を取得する"
    cel: commands.exists(c, c.line.contains("resourceVersion=0") && c.output.contains("web")) && key("/registry/configmaps/default/later") == null
  after:
    en: >-
      After a restore, restart every API server and controller.
      Or restore with `--bump-revision` and `--mark-compacted`: old watches then fail as compacted, and their clients list again.
    ko: >-
      복원 후에는 모든 API 서버와 컨트롤러를 재시작하세요.
      또는 `--bump-revision`, `--mark-compacted` 플래그로 복원하면 기존 워치가 컴팩션 오류로 끝나고 클라이언트가 목록을 다시 읽습니다.
    ja: 復元後は、すべてのAPIサーバーとコントローラーを再起動してください。`--bump-revision`と`--mark-compacted`を付けて復元する方法もあります。古いWatchがコンパクション済みのエラーで終わり、クライアントがリストし直します。
  hints:
  - en: The cache still reflects the delete. A new process fills it from etcd.
    ko: 캐시에는 아직 삭제가 반영된 상태입니다. 프로세스를 새로 시작하면 etcd에서 다시 채웁니다.
    ja: キャッシュには削除が反映されたままです。新しいプロセスは、etcdから読み直します。
  - en: Wait a few seconds after each move.
    ko: 파일을 옮길 때마다 몇 초 기다리세요.
    ja: ファイルを移すたびに、数秒待ってください。
  - en: >-
      `mv /etc/kubernetes/manifests/kube-apiserver.yaml ~; sleep 3; mv ~/kube-apiserver.yaml /etc/kubernetes/manifests; sleep 5`, then list again.
    ko: >-
      `mv /etc/kubernetes/manifests/kube-apiserver.yaml ~; sleep 3; mv ~/kube-apiserver.yaml /etc/kubernetes/manifests; sleep 5` 명령을 실행한 뒤 다시 조회하세요.
    ja: "`mv /etc/kubernetes/manifests/kube-apiserver.yaml ~; sleep 3; mv ~/kube-apiserver.yaml /etc/kubernetes/manifests; sleep 5`のあと、もう一度リストしてください。"
solution:
- - etcdctl snapshot save backup.db
- - kubectl create configmap later && kubectl delete deployment web
- - answer: 1
  - etcdutl snapshot restore backup.db --data-dir /var/lib/etcd-restored
- - answer: 2
  - "sed -i 's|path: /var/lib/etcd$|path: /var/lib/etcd-restored|' /etc/kubernetes/manifests/etcd.yaml"
- - answer: 3
  - mv /etc/kubernetes/manifests/kube-apiserver.yaml ~; sleep 3; mv ~/kube-apiserver.yaml /etc/kubernetes/manifests; sleep 5
  - kubectl get --raw '/apis/apps/v1/deployments?resourceVersion=0' | jq '[.items[].metadata.name]'
also:
# a bumped revision needs no restart
- - etcdctl --endpoints=https://etcd1:2379 snapshot save $HOME/backup.db
  - kubectl create configmap later && kubectl delete deployment web
  - answer: 2
  - etcdutl snapshot restore backup.db --data-dir /var/lib/etcd-restored --bump-revision 1000000 --mark-compacted
  - answer: 1
  - sed -i 's|/var/lib/etcd$|/var/lib/etcd-restored|' /etc/kubernetes/manifests/etcd.yaml
  - answer: 1
  - sleep 10; kubectl get --raw '/apis/apps/v1/namespaces/default/deployments?resourceVersion=0'
refused:
# a copy of the file has no checksum
- moves:
  - cp /var/lib/etcd/member/snap/db backup.db
  step: 1
  goal: 1
# creating the Deployment again is not a restore
- moves:
  - etcdctl snapshot save backup.db
  - kubectl create configmap later && kubectl delete deployment web
  - answer: 1
  - etcdutl snapshot restore backup.db --data-dir /var/lib/etcd-restored
  - answer: 2
  - kubectl create deployment web --image=nginx
  step: 4
  goal: 1
# without a restart the cache is stale
- moves:
  - etcdctl snapshot save backup.db
  - kubectl create configmap later && kubectl delete deployment web
  - answer: 1
  - etcdutl snapshot restore backup.db --data-dir /var/lib/etcd-restored
  - answer: 2
  - "sed -i 's|path: /var/lib/etcd$|path: /var/lib/etcd-restored|' /etc/kubernetes/manifests/etcd.yaml"
  - answer: 3
  - sleep 10; kubectl get --raw '/apis/apps/v1/deployments?resourceVersion=0' | jq '[.items[].metadata.name]'
  step: 5
  goal: 1
