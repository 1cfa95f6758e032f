format: 1
id: backup
title: {en: Backup and restore, ko: 백업과 복원, ja: バックアップと復元}
track: operations
minutes: 8
question:
  en: Is the cluster back once `etcdutl snapshot restore` has succeeded?
  ko: "`etcdutl snapshot restore` 명령이 성공하면 클러스터는 복원된 것일까요?"
  ja: "`etcdutl snapshot restore`が成功すれば、クラスターは元に戻るのでしょうか。"
world: {profile: kubeadm, members: 1, nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
setup:
- kubectl create deployment web --image=nginx
- kubectl scale deployment web --replicas=3
steps:
- title: {en: "What does a backup capture?", ko: "백업에는 무엇이 담길까요?", ja: バックアップに入るもの}
  text:
    en: A *snapshot* is a consistent copy of a member's database file. Take one, then delete the Deployment `web` by accident.
    ko: "*스냅샷*(snapshot)은 멤버의 데이터베이스 파일을 일관된 상태로 복사한 것입니다. 스냅샷을 저장한 뒤 `web` 디플로이먼트를 실수로 삭제하는 상황을 재현해 보세요."
    ja: "*スナップショット*(snapshot)は、メンバーのデータベースファイルの整合性のあるコピーです。保存してから、Deployment `web`を誤って削除する状況を再現してください。"
  stage: {view: keys, key: /registry/deployments/default/web}
  freeze: true
  remember:
    saved: key("/registry/deployments/default/web").mod_revision
  actions:
  # A snapshot is whole pages and a SHA-256 checksum.
  - goal: file("~/backup.db").size % 4096 == 32
    text: {en: Save a snapshot as `backup.db`, ko: 스냅샷을 `backup.db` 파일로 저장하세요, ja: スナップショットを`backup.db`に保存してください}
    unmet:
      en: There is no `backup.db` with a snapshot's checksum yet.
      ko: 스냅샷 체크섬이 붙은 `backup.db` 파일이 아직 없습니다.
      ja: スナップショットのチェックサムが付いた`backup.db`がまだありません。
    hints:
    - en: "Request it from the running member: see `etcdctl snapshot --help`."
      ko: 실행 중인 멤버에 요청합니다. `etcdctl snapshot --help` 명령을 참고하세요.
      ja: 稼働中のメンバーに要求します。`etcdctl snapshot --help`を参照してください。
    - en: "`etcdctl snapshot save backup.db`"
      ko: "`etcdctl snapshot save backup.db`"
      ja: "`etcdctl snapshot save backup.db`"
    solution:
    - etcdctl snapshot save backup.db
  - run: kubectl create configmap later && kubectl delete deployment web
    cel: key("/registry/configmaps/default/later") != null && key("/registry/deployments/default/web") == null
  - find: {key: /registry/deployments/default/web, revision: "{was.saved}"}
    text:
      en: Select the newest revision of `web` that the snapshot contains
      ko: 스냅샷에 들어 있는 `web`의 리비전 중 가장 최신인 것을 선택하세요
      ja: スナップショットに含まれる`web`のリビジョンのうち、最新のものを選択してください
    hints:
    - {en: You saved the snapshot before the delete., ko: 스냅샷은 삭제하기 전에 저장했습니다., ja: スナップショットを保存したのは、削除の前です。}
  after:
    en: "The snapshot has `web` as of revision {was.saved}, and nothing that you wrote afterwards. It has no certificates or encryption keys: back those up separately."
    ko: 스냅샷에는 리비전 {was.saved}의 `web` 디플로이먼트가 있고, 그 뒤에 쓴 내용은 없습니다. 인증서와 암호화 키도 없으므로 따로 백업하세요.
    ja: スナップショットにはリビジョン{was.saved}の`web`があり、その後の書き込みはありません。証明書と暗号鍵も含まれないため、別にバックアップしてください。
- title: {en: "Does one command restore it?", ko: "명령 하나로 복원될까요?", ja: コマンド1つで戻るか}
  text:
    en: etcdutl unpacks a snapshot into a data directory, where a member keeps its database and WAL.
    ko: etcdutl은 스냅샷을 데이터 디렉터리로 풉니다. 멤버가 데이터베이스와 WAL을 보관하는 디렉터리입니다.
    ja: etcdutlは、スナップショットをデータディレクトリに展開します。メンバーがデータベースとWALを置くディレクトリです。
  stage: {view: keys, key: /registry/deployments/default/web}
  freeze: true
  predict:
    question:
      en: What does kubectl then report for `web`?
      ko: 그 뒤 kubectl로 `web` 디플로이먼트를 조회하면 어떻게 될까요?
      ja: そのあとkubectlで`web`を取得すると、どうなるでしょうか。
    options:
    - {en: Still `NotFound`, ko: 여전히 `NotFound`, ja: 引き続き`NotFound`}
    - {en: The Deployment in the snapshot, ko: 스냅샷의 디플로이먼트가 나옴, ja: スナップショットのDeploymentが返る}
    - {en: "A timeout, while etcd restarts", ko: etcd 재시작으로 타임아웃, ja: etcdの再起動でタイムアウトする}
    right: 1
    why:
      en: etcdutl only writes files. The running member still uses `/var/lib/etcd`.
      ko: etcdutl은 파일을 쓸 뿐입니다. 실행 중인 멤버는 계속 `/var/lib/etcd` 디렉터리를 사용합니다.
      ja: etcdutlはファイルを書くだけです。稼働中のメンバーは`/var/lib/etcd`を使い続けます。
  actions:
  - run: etcdutl snapshot restore backup.db --data-dir /var/lib/restored
    cel: file("/var/lib/restored/member/snap/db") != null
  - run: kubectl get deployment web
    fails: true
  evidence: {output: NotFound}
- title: {en: "What comes back?", ko: "무엇이 돌아올까요?", ja: 何が戻るか}
  text:
    en: Here etcd runs as a static Pod, which restarts when its manifest file changes.
    ko: 이 클러스터의 etcd는 스태틱 파드로 실행되며, 매니페스트 파일이 바뀌면 재시작합니다.
    ja: ここではetcdがStatic Podとして動いており、マニフェストのファイルが変わると再起動します。
  stage: {view: keys, key: /registry/deployments/default/web}
  freeze: true
  remember:
    before: revision
  predict:
    question:
      en: Which objects will the restored etcd have?
      ko: 복원된 etcd에는 어느 오브젝트가 있을까요?
      ja: 復元したetcdには、どのオブジェクトがあるでしょうか。
    options:
    - {en: Both `web` and `later`, ko: "`web`, `later` 모두", ja: "`web`と`later`の両方"}
    - {en: Only `later`, ko: "`later`만", ja: "`later`だけ"}
    - {en: Only `web`, ko: "`web`만", ja: "`web`だけ"}
    right: 3
    why:
      en: "A restore does not merge: every write after the snapshot is lost."
      ko: 복원은 병합이 아닙니다. 스냅샷 이후의 쓰기는 모두 사라집니다.
      ja: 復元はマージではありません。スナップショットより後の書き込みはすべて失われます。
  actions:
  - run: sed -i '/path:/s|lib/etcd$|lib/restored|' /etc/kubernetes/manifests/etcd.yaml
    text:
      en: Point etcd's volume at the new directory
      ko: etcd의 볼륨을 새 디렉터리로 바꾸세요
      ja: etcdのボリュームを新しいディレクトリに変更してください
    cel: 'file("/etc/kubernetes/manifests/etcd.yaml").text.contains("path: /var/lib/restored")'
  - wait: leader != "" && key("/registry/deployments/default/web") != null && key("/registry/configmaps/default/later") == null
    text: {en: Wait for etcd to restart, ko: etcd가 재시작할 때까지 기다리세요, ja: etcdの再起動を待ってください}
  - run: kubectl get deployment/web configmap/later
    fails: true
  evidence: {key: /registry/deployments/default/web, part: history}
  after:
    en: The delete has vanished from the history, and the revision went back from {was.before} to {revision}.
    ko: "이력에서 삭제 기록이 없어졌고 리비전도 되돌아갔습니다: {was.before} → {revision}"
    ja: 履歴から削除が消え、リビジョンも{was.before}から{revision}に戻りました。
- title: {en: "Does the watch cache know?", ko: "워치 캐시도 알고 있을까요?", ja: Watchキャッシュは気付くか}
  text:
    en: That read went to etcd. Controllers depend on kube-apiserver's watch cache, which also serves lists with `resourceVersion=0`.
    ko: 방금은 etcd에서 읽었습니다. 컨트롤러는 kube-apiserver의 워치 캐시에 의존하며, `resourceVersion=0` 목록도 이 캐시가 처리합니다.
    ja: 今の読み込み先はetcdでした。コントローラーが頼るのはkube-apiserverのWatchキャッシュで、`resourceVersion=0`のリストもここから返ります。
  stage: {view: keys, key: /registry/deployments/default/web}
  freeze: true
  predict:
    question: {en: "Does such a list contain `web`?", ko: "이 목록에 `web` 디플로이먼트가 있을까요?", ja: そのリストに`web`はあるでしょうか。}
    options:
    - {en: "Yes, etcd sent an event for it", ko: "있음: etcd가 이벤트를 보냄", ja: "ある: etcdがイベントを送った"}
    - {en: "No, it is still deleted there", ko: "없음: 여전히 삭제된 상태", ja: "ない: 削除されたまま"}
    - {en: "Yes, the cache reloaded on reconnecting", ko: "있음: 다시 연결할 때 다시 읽음", ja: "ある: 再接続時に読み直した"}
    right: 2
    why:
      en: A restore sends no events. The cache resumed its watch after the last revision that it saw, which was the delete.
      ko: 복원은 이벤트를 보내지 않습니다. 캐시는 마지막으로 본 리비전, 즉 삭제 다음부터 워치를 재개했습니다.
      ja: 復元はイベントを送りません。キャッシュは、最後に見たリビジョン、つまり削除の次からWatchを再開しました。
  actions:
  - run: kubectl get --raw '/apis/apps/v1/deployments?resourceVersion=0' | jq '.items | length'
    text: {en: Count the Deployments in the cache, ko: 캐시에 있는 디플로이먼트 수를 세어 보세요, ja: キャッシュにあるDeploymentを数えてください}
  evidence: {view: cache, cache: deployments.apps, part: ring}
- title: {en: Finish the restore, ko: 복원 마무리하기, ja: 復元を仕上げる}
  text:
    en: etcd has `web`, but no controller would hear of it.
    ko: etcd에는 `web` 디플로이먼트가 있지만 컨트롤러는 그 사실을 알 수 없습니다.
    ja: etcdには`web`がありますが、コントローラーには伝わりません。
  stage: {view: cache, cache: deployments.apps}
  actions:
  - goal: new_commands.exists(c, c.line.contains("resourceVersion=0") && c.output.matches("^1|web"))
    text:
      en: Make the cache load the restored data, then count again
      ko: 캐시가 복원된 데이터를 읽게 한 뒤 다시 세어 보세요
      ja: 復元したデータをキャッシュに読み込ませてから、もう一度数えてください
    unmet:
      en: No list with `resourceVersion=0` has had `web` yet. The ↑ key recalls the last command.
      ko: "`resourceVersion=0` 목록에서 아직 `web` 디플로이먼트를 확인하지 못했습니다. ↑ 키로 이전 명령을 불러올 수 있습니다."
      ja: "`resourceVersion=0`のリストに、まだ`web`が現れていません。↑キーで前のコマンドを呼び出せます。"
    hints:
    - en: A new kube-apiserver process fills its cache from etcd.
      ko: kube-apiserver 프로세스를 새로 시작하면 캐시를 etcd에서 다시 채웁니다.
      ja: 新しいkube-apiserverのプロセスは、キャッシュをetcdから読み直します。
    - en: Choose Restart kube-apiserver. On a real host, move its manifest out of `/etc/kubernetes/manifests` and back.
      ko: ‘kube-apiserver 재시작’ 버튼을 누르세요. 실제 호스트에서는 매니페스트를 `/etc/kubernetes/manifests` 밖으로 옮겼다가 되돌립니다.
      ja: 「kube-apiserverを再起動」を押してください。実際のホストでは、マニフェストを`/etc/kubernetes/manifests`の外に移してから戻します。
    solution:
    - mv /etc/kubernetes/manifests/kube-apiserver.yaml ~; sleep 3; mv ~/kube-apiserver.yaml /etc/kubernetes/manifests; sleep 5
    - kubectl get --raw '/apis/apps/v1/deployments?resourceVersion=0' | jq '.items | length'
  evidence: {part: ring}
  after:
    en: "After a restore, restart every API server and controller. Or restore with `--bump-revision` and `--mark-compacted`: old watches then fail as compacted, and their clients list again."
    ko: 복원 후에는 모든 API 서버와 컨트롤러를 재시작하세요. 또는 `--bump-revision`, `--mark-compacted` 플래그로 복원하면 기존 워치가 컴팩션 오류로 끝나고 클라이언트가 목록을 다시 읽습니다.
    ja: 復元後は、すべてのAPIサーバーとコントローラーを再起動してください。`--bump-revision`と`--mark-compacted`を付けて復元する方法もあります。古いWatchがコンパクション済みのエラーで終わり、クライアントがリストを取得し直します。
refused:
# A copy of the file has no checksum.
- step: 1
  goal: 1
  moves:
  - cp /var/lib/etcd/member/snap/db backup.db
# Waiting does not refresh the cache.
- step: 5
  goal: 1
  moves:
  - sleep 10; kubectl get --raw '/apis/apps/v1/deployments?resourceVersion=0' | jq '.items | length'
