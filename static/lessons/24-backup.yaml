format: 1
id: backup
title: {en: Backup and restore, ko: 백업과 복원, ja: バックアップと復元}
track: operations
builds_on: [leader, cache]
minutes: 7
question:
  en: Is the cluster back once `etcdutl snapshot restore` has succeeded?
  ko: "`etcdutl snapshot restore` 명령이 성공하면 클러스터는 복원된 것일까요?"
  ja: "`etcdutl snapshot restore`が成功すれば、クラスターは元に戻るのでしょうか。"
expressions:
  manifest: file("/etc/kubernetes/manifests/etcd.yaml").text
  # The volume is the restored directory, and etcd still uses the volume.
  pointed: >-
    [file("/etc/kubernetes/manifests/etcd.yaml").text].all(t, t.matches("(?m)path: .?/var/lib/restored/?.?$")
    && t.contains("--data-dir=/var/lib/etcd\n") == t.contains("mountPath: /var/lib/etcd\n"))
  # A snapshot is whole pages and a SHA-256 checksum.
  saved: (file("~/backup.db") != null && file("~/backup.db").size % 4096 == 32)
  starts: processes.filter(p, p.name == "kube-apiserver")[0].starts
  listed: new_requests.exists(r, r.verb == "GET" && r.name == "" && r.resource.startsWith("deployments") && r.code == 200 && r.served_by == "cache")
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
  keep:
  - text: {en: The snapshot has `web` as it was, ko: 스냅샷에 원래의 `web` 디플로이먼트가 담김, ja: スナップショットに元の`web`が入る}
    cel: >-
      history("/registry/deployments/default/web").exists(v, v.mod_revision == was.saved)
      && history("/registry/deployments/default/web").all(v, v.mod_revision <= was.saved)
      && (<<saved>> || key("/registry/deployments/default/web") != null && key("/registry/configmaps/default/later") == null)
    lost:
      en: "`web` has been changed, or you went on without a snapshot in `backup.db`."
      ko: "`web` 디플로이먼트가 바뀌었거나, `backup.db` 스냅샷 없이 다음으로 넘어갔습니다."
      ja: "`web`が変更されたか、`backup.db`にスナップショットがないまま先へ進みました。"
  # Only the order of the commands tells what a binary file contains.
  - &older
    text: {en: "`backup.db` is older than the delete", ko: "`backup.db` 파일이 삭제 전에 저장됨", ja: "`backup.db`が削除より前のものである"}
    cel: >-
      size(etcd_requests.filter(r, r.verb == "snapshot" && r.target.startsWith("save"))) < 2
      || !commands.filter(c, c.status == 0).map(c, c.line).join(" ").matches("delete deploy.*web.*snapshot save [^ ]*backup[.]db")
    lost:
      en: "`backup.db` has been overwritten with a snapshot that lacks `web`."
      ko: "`web` 디플로이먼트가 없는 스냅샷으로 `backup.db` 파일을 덮어썼습니다."
      ja: "`web`を含まないスナップショットで、`backup.db`を上書きしました。"
  actions:
  - run: etcdctl snapshot save backup.db
    cel: <<saved>>
  - run: etcdutl snapshot status backup.db -w table
    text: {en: Show the snapshot's revision, ko: 스냅샷의 리비전을 확인하세요, ja: スナップショットのリビジョンを表示してください}
    cel: new_commands.exists(c, c.status == 0 && c.line.matches("(^|&& )(sudo )?etcdutl .*status"))
  - run: kubectl create configmap later; kubectl delete deployment web
    cel: key("/registry/configmaps/default/later") != null && key("/registry/deployments/default/web") == null
  - find: {key: /registry/deployments/default/web, revision: "{was.saved}"}
    text:
      en: Select the newest revision of `web` that the snapshot contains
      ko: 스냅샷에 들어 있는 `web`의 리비전 중 가장 최신인 것을 선택하세요
      ja: スナップショットに含まれる`web`のリビジョンのうち、最新のものを選択してください
    hints:
    - en: A snapshot contains the writes up to its `REVISION`, which the terminal shows.
      ko: 스냅샷에는 터미널에 표시된 `REVISION` 값까지의 쓰기가 들어 있습니다.
      ja: スナップショットには、ターミナルに表示された`REVISION`までの書き込みが入っています。
    wrong:
    - find: {key: /registry/deployments/default/web, revision: '{changes.filter(c, c.key == "/registry/deployments/default/web" && c.type == "delete")[0].revision}'}
      why:
        en: That is the delete, which came after the snapshot.
        ko: 스냅샷을 저장한 뒤에 일어난 삭제입니다.
        ja: それは、スナップショットより後の削除です。
    - find: {key: /registry/deployments/default/web, revision: '{history("/registry/deployments/default/web")[0].mod_revision}'}
      why:
        en: That revision created `web`. The snapshot contains it, but also a newer one.
        ko: "`web` 디플로이먼트를 생성한 리비전입니다. 스냅샷에는 이보다 새로운 리비전도 있습니다."
        ja: "`web`を作成したリビジョンです。スナップショットには、これより新しいものもあります。"
  after:
    en: "The snapshot has `web` as of revision {was.saved}, and nothing that you wrote afterwards. It has no certificates or encryption keys: back those up separately."
    ko: 스냅샷에는 리비전 {was.saved}의 `web` 디플로이먼트가 있고, 그 뒤에 쓴 내용은 없습니다. 인증서와 암호화 키도 없으므로 따로 백업하세요.
    ja: スナップショットにはリビジョン{was.saved}の`web`があり、その後の書き込みはありません。証明書と暗号鍵も含まれないため、別にバックアップしてください。
- title: {en: "What does etcdutl do?", ko: "etcdutl은 무엇을 할까요?", ja: etcdutlがすること}
  text:
    en: A member keeps its database in a *data directory*. etcdutl makes one from a snapshot.
    ko: 멤버는 데이터베이스를 *데이터 디렉터리*에 보관합니다. etcdutl은 스냅샷으로 이 디렉터리를 만듭니다.
    ja: メンバーは、データベースを*データディレクトリ*に置きます。etcdutlは、スナップショットからそれを作ります。
  stage: {view: keys, key: /registry/deployments/default/web}
  freeze: true
  keep:
  - text: {en: "`backup.db` is a snapshot", ko: "`backup.db` 파일이 스냅샷임", ja: "`backup.db`がスナップショットである"}
    cel: <<saved>>
    lost: {en: The snapshot in `backup.db` is gone., ko: "`backup.db` 스냅샷이 없어졌습니다.", ja: "`backup.db`のスナップショットがなくなりました。"}
  - *older
  - text: {en: "`web` is still deleted", ko: "`web` 디플로이먼트가 삭제된 상태임", ja: "`web`が削除されたままである"}
    cel: key("/registry/deployments/default/web") == null
    lost:
      en: "`web` is already back, so you cannot see what etcdutl alone does."
      ko: "`web` 디플로이먼트가 이미 돌아와서 etcdutl만의 효과를 볼 수 없습니다."
      ja: "`web`がすでに戻っているため、etcdutlだけの効果を確認できません。"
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
    cel: new_requests.exists(r, r.resource.startsWith("deployments") && (r.name == "web" && r.code == 404 || r.verb == "GET" && r.name == "" && r.code == 200))
  - run: ls -lh backup.db /var/lib/*/member/snap/db
    text: {en: List the database files, ko: 데이터베이스 파일을 나열하세요, ja: データベースファイルを一覧表示してください}
    cel: new_commands.exists(c, c.status == 0 && c.line.matches("^(sudo )?(ls|du) ") && c.output.contains("restored"))
  claims: ['file("/var/lib/etcd/member/snap/db") != null']
  evidence: {output: /var/lib/restored/member/snap/db}
  after:
    en: "There are three: the one in use, the restored one, and the snapshot."
    ko: 사용 중인 파일, 복원한 파일, 스냅샷까지 3개가 있습니다.
    ja: 使用中のファイル、復元したファイル、スナップショットの3つがあります。
- title: {en: "What comes back?", ko: "무엇이 돌아올까요?", ja: 何が戻るか}
  text:
    en: The file `etcd.yaml` tells the kubelet how to run etcd. When it changes, etcd restarts.
    ko: kubelet은 `etcd.yaml` 파일에 적힌 대로 etcd를 실행합니다. 이 파일이 바뀌면 etcd가 재시작합니다.
    ja: kubeletは、`etcd.yaml`の内容に従ってetcdを動かします。このファイルが変わると、etcdは再起動します。
  stage: {view: keys, key: /registry/deployments/default/web, open: /etc/kubernetes/manifests/etcd.yaml, line: 92}
  freeze: true
  remember:
    starts: <<starts>>
    manifest: <<manifest>>
  keep:
  - text: {en: The restored directory exists, ko: 복원한 디렉터리가 있음, ja: 復元したディレクトリが存在する}
    cel: file("/var/lib/restored/member/snap/db") != null
    lost:
      en: "`/var/lib/restored` has no database any more."
      ko: "`/var/lib/restored` 디렉터리의 데이터베이스가 없어졌습니다."
      ja: "`/var/lib/restored`のデータベースがなくなりました。"
  - text: {en: kube-apiserver keeps its cache, ko: kube-apiserver의 캐시가 유지됨, ja: kube-apiserverがキャッシュを保っている}
    cel: <<starts>> == was.starts && compacted == 0
    lost:
      en: A restart or a compaction can reload kube-apiserver's cache. The last step needs the old one.
      ko: 재시작이나 컴팩션을 하면 kube-apiserver가 캐시를 다시 채울 수 있습니다. 실습 마지막에는 이전 캐시가 필요합니다.
      ja: 再起動やコンパクションで、kube-apiserverがキャッシュを読み直すことがあります。最後のステップには古いキャッシュが必要です。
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
  - goal: <<pointed>>
    text:
      en: In line 92, change the `path` to `/var/lib/restored`, and press Save
      ko: 92번째 줄의 `path` 값을 `/var/lib/restored` 경로로 바꾸고 ‘저장’을 누르세요
      ja: 92行目の`path`を`/var/lib/restored`に変更し、「保存」を押してください
    hints:
    - en: It is the last `hostPath`, at the end of `etcd.yaml`.
      ko: "`etcd.yaml` 파일 끝에 있는 마지막 `hostPath` 항목입니다."
      ja: "`etcd.yaml`の末尾にある、最後の`hostPath`です。"
    solution:
    - &point sed -i '/path:/s|lib/etcd$|lib/restored|' /etc/kubernetes/manifests/etcd.yaml
  - wait: leader != "" && key("/registry/deployments/default/web") != null && key("/registry/configmaps/default/later") == null
    text: {en: Wait for etcd to restart, ko: etcd가 재시작할 때까지 기다리세요, ja: etcdの再起動を待ってください}
  - run: kubectl get deployment/web configmap/later
    fails: true
    cel: new_requests.exists(r, r.resource.startsWith("deployments") && r.name == "web" && r.code == 200)
  advice:
  - when: <<manifest>> != was.manifest && !<<pointed>>
    text:
      en: "Line 92 must be `path: /var/lib/restored`. `--data-dir` and `mountPath` are paths inside the container. Both must be `/var/lib/etcd`."
      ko: "`--data-dir`, `mountPath` 값은 컨테이너 안의 경로이므로 둘 다 `/var/lib/etcd` 값이어야 합니다. 92번째 줄만 `path: /var/lib/restored` 형태로 바꾸세요."
      ja: "`--data-dir`と`mountPath`は、コンテナ内のパスです。どちらも`/var/lib/etcd`である必要があります。92行目だけを`path: /var/lib/restored`にしてください。"
  claims: ['key("/registry/deployments/default/web").mod_revision == was.saved', 'key("/registry/configmaps/default/later") == null']
  evidence: {key: /registry/deployments/default/web, part: history}
  after:
    en: The delete has vanished from the history. etcd went back to the snapshot's revision, and counts on from there.
    ko: 이력에서 삭제 기록이 없어졌습니다. etcd는 스냅샷의 리비전으로 돌아가 거기서부터 다시 셉니다.
    ja: 履歴から削除が消えました。etcdはスナップショットのリビジョンに戻り、そこから数え直します。
- title: {en: "What does a list show?", ko: "목록에는 무엇이 나올까요?", ja: リストには何が出るか}
  text:
    en: Your read by name went to etcd. A list comes from kube-apiserver's watch cache.
    ko: 방금 이름으로 조회한 것은 etcd에서 읽었습니다. 목록은 kube-apiserver의 워치 캐시가 처리합니다.
    ja: 先ほど名前を指定した読み込みは、etcdに届きました。リストは、kube-apiserverのWatchキャッシュから返されます。
  stage: {view: keys, key: /registry/deployments/default/web}
  freeze: true
  remember:
    lists: size(requests.filter(r, r.verb == "GET" && r.name == "" && r.resource.startsWith("deployments")))
  keep:
  - text: {en: etcd has the restored `web`, ko: etcd에 복원된 `web` 디플로이먼트가 있음, ja: etcdに復元した`web`がある}
    cel: key("/registry/deployments/default/web").mod_revision == was.saved
    lost:
      en: "`web` has been changed or deleted since the restore."
      ko: 복원 후에 `web` 디플로이먼트가 바뀌었거나 삭제되었습니다.
      ja: 復元の後で、`web`が変更または削除されました。
  - text: {en: The list comes before the restart, ko: 재시작 전에 목록을 조회함, ja: 再起動の前にリストを取得する}
    cel: <<starts>> == was.starts || size(requests.filter(r, r.verb == "GET" && r.name == "" && r.resource.startsWith("deployments"))) > was.lists
    lost:
      en: kube-apiserver has restarted, so you cannot see its old cache any more.
      ko: kube-apiserver가 재시작되어 이전 캐시를 더 이상 볼 수 없습니다.
      ja: kube-apiserverが再起動したため、古いキャッシュはもう確認できません。
  predict:
    question: {en: "Does a list of Deployments contain `web`?", ko: "디플로이먼트 목록에 `web` 항목이 있을까요?", ja: Deploymentのリストに`web`はあるでしょうか。}
    options:
    - {en: "Yes, etcd sent an event for it", ko: "있음: etcd가 이벤트를 보냄", ja: "ある: etcdがイベントを送った"}
    - {en: "No, it is still deleted there", ko: "없음: 여전히 삭제된 상태", ja: "ない: 削除されたまま"}
    - {en: "Yes, the cache reloaded on reconnecting", ko: "있음: 다시 연결할 때 다시 읽음", ja: "ある: 再接続時に読み直した"}
    right: 2
    why:
      en: A restore sends no events, so the last thing that the cache saw was the delete.
      ko: 복원은 이벤트를 보내지 않으므로 캐시가 마지막으로 본 것은 삭제였습니다.
      ja: 復元はイベントを送らないため、キャッシュが最後に見たのは削除でした。
  actions:
  - run: kubectl get deployments
    cel: <<listed>>
  - goal: <<starts>> > was.starts || !apiservers[0].ready
    text:
      en: The list lacks `web`. To refill the cache, restart kube-apiserver with `pkill kube-apiserver`
      ko: 목록에 `web` 항목이 없습니다. 캐시를 다시 채우도록 `pkill kube-apiserver` 명령으로 kube-apiserver를 재시작하세요
      ja: リストに`web`がありません。キャッシュを読み直させるため、`pkill kube-apiserver`でkube-apiserverを再起動してください
    hints:
    - en: The kubelet starts it again.
      ko: 종료하면 kubelet이 다시 실행해 줍니다.
      ja: 終了させると、kubeletが起動し直します。
    solution: [pkill kube-apiserver]
  - wait: <<starts>> > was.starts && apiservers[0].ready
    text: {en: Wait until it is ready, ko: 준비될 때까지 기다리세요, ja: 準備ができるまで待ってください}
  - run: kubectl get deployments
    cel: <<listed>>
  evidence: {output: "web "}
  after:
    en: After a restore, restart every API server and controller. Or restore with `--bump-revision` and `--mark-compacted`, which make every cache reload.
    ko: 복원 후에는 모든 API 서버와 컨트롤러를 재시작하세요. 또는 `--bump-revision`, `--mark-compacted` 플래그로 복원하면 모든 캐시가 목록을 다시 읽습니다.
    ja: 復元後は、すべてのAPIサーバーとコントローラーを再起動してください。または、`--bump-revision`と`--mark-compacted`を付けて復元すれば、すべてのキャッシュがリストを取得し直します。
refused:
# A copy of the file has no checksum.
- step: 1
  goal: 1
  moves:
  - cp /var/lib/etcd/member/snap/db backup.db
# The snapshot is saved again after the delete.
- {step: 2, keep: 2, moves: [etcdctl snapshot save backup.db]}
# `--data-dir` is a path inside the container.
- step: 3
  goal: 1
  moves:
  - &inside sed -i '/--data-dir/s|lib/etcd|lib/restored|' /etc/kubernetes/manifests/etcd.yaml
# Waiting does not refresh the cache.
- {step: 4, goal: 2, moves: [kubectl get deployments, sleep 10; kubectl get deployments]}
also:
# That slip can be corrected.
- step: 3
  moves:
  - *inside
  - {sleep: 15s}
  - sed -i '/--data-dir/s|lib/restored|lib/etcd|' /etc/kubernetes/manifests/etcd.yaml
  - *point
  - {sleep: 30s}
  - kubectl get deployment web
