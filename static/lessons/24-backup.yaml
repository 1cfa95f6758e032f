format: 1
id: backup
title: {en: Backup and restore, ko: 백업과 복원, ja: バックアップと復元}
track: operations
focused: true
builds_on: [leader, cache]
teaches: [snapshot, restore]
minutes: 7
question: {en: Does a backup bring back only what you deleted?, ko: 백업으로 삭제한 것만 되살릴 수 있을까요?, ja: バックアップで、消したものだけを戻せる？}
expressions:
  first: key("/registry/configmaps/default/order-1")
  second: key("/registry/configmaps/default/order-2")
  manifest: file("/etc/kubernetes/manifests/etcd.yaml").text
  # The volume is the restored directory, and etcd still uses the volume.
  pointed: >-
    [file("/etc/kubernetes/manifests/etcd.yaml").text].all(t, t.matches("(?m)path: .?/var/lib/restored/?.?$")
    && t.contains("--data-dir=/var/lib/etcd\n") == t.contains("mountPath: /var/lib/etcd\n"))
  # A snapshot is whole pages and a SHA-256 checksum.
  saved: (file("~/backup.db") != null && file("~/backup.db").size % 4096 == 32)
  starts: processes.filter(p, p.name == "kube-apiserver")[0].starts
  listed: new_requests.exists(r, r.verb == "GET" && r.name == "" && r.resource == "configmaps" && r.code == 200 && r.served_by == "cache")
  # The cells of the last table that `etcdutl snapshot status` printed.
  status: '[commands.filter(c, c.output.contains("TOTAL KEYS"))].map(all, all[size(all) - 1].output.split("│"))[0]'
world: {profile: kubeadm, members: 1, nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
setup:
- kubectl create configmap order-1
steps:
- title: {en: What does a backup capture?, ko: 백업에는 무엇이 담길까요?, ja: バックアップに入るもの}
  text:
    en: A *snapshot* is a copy of all of etcd's data at one revision. `etcdctl snapshot save FILE` makes one.
    ko: "*스냅샷*은 한 리비전 시점의 etcd 데이터 전체를 복사한 것입니다. `etcdctl snapshot save FILE` 명령으로 만듭니다."
    ja: "*スナップショット*は、あるリビジョン時点のetcdの全データのコピーです。`etcdctl snapshot save FILE`で作成します。"
  stage: &orders {view: overview, tab: keys, key: /registry/configmaps/default/, cache: configmaps}
  freeze: true
  actions:
  - goal: <<saved>>
    text: {en: Back up the shop to `backup.db`, ko: 상점을 `backup.db` 파일에 백업하세요, ja: ショップを`backup.db`にバックアップしてください}
    hints:
    - en: "`etcdctl snapshot save backup.db`"
      ko: "`etcdctl snapshot save backup.db`"
      ja: "`etcdctl snapshot save backup.db`"
    solution: &save [etcdctl snapshot save backup.db]
    taps: [{text: {en: Back up, ko: 백업하기, ja: バックアップする}, moves: *save}]
  - run: etcdutl snapshot status backup.db -w table
    text:
      en: Inspect it with `etcdutl`, the program for etcd's files.
      ko: etcd 파일을 다루는 프로그램인 `etcdutl`로 살펴보세요.
      ja: etcdのファイルを扱うプログラム`etcdutl`で、中身を確認してください。
    cel: last_command.exists(c, c.line.matches("^(sudo )?etcdutl ") && c.output.contains("TOTAL KEYS"))
  - enter: <<status>>[8].trim()
    text: {en: Up to which revision does it have the writes?, ko: 어느 리비전까지의 쓰기가 담겨 있나요?, ja: どのリビジョンまでの書き込みが入っていますか。}
    hints:
    - {en: It is in the second column., ko: 두 번째 열에 있습니다., ja: 2番目の列にあります。}
  keep:
  - text: {en: The shop has only `order-1`, ko: 상점에 `order-1` 주문만 있음, ja: ショップの注文が`order-1`だけである}
    cel: <<first>> != null && <<second>> == null
    lost: {en: The orders have changed too early., ko: 주문이 너무 일찍 바뀌었습니다., ja: 注文を変更するのが早すぎました。}
  advice:
  - when: '!<<saved>> && last_command.exists(c, c.line.contains("snapshot save") && c.status == 0)'
    text: {en: Name the file `backup.db`., ko: 파일 이름은 `backup.db`로 하세요., ja: ファイル名は`backup.db`にしてください。}
  evidence: {output: REVISION}
  after:
    en: "`order-1` was written no later, so the snapshot has it. Certificates and encryption keys are not in etcd: back those up separately."
    ko: "`order-1` 주문은 그때까지 쓰였으므로 스냅샷에 들어 있습니다. 인증서와 암호화 키는 etcd에 없으니 따로 백업하세요."
    ja: "`order-1`はそれまでに書き込まれたので、スナップショットに入っています。証明書と暗号鍵はetcdにないため、別にバックアップしてください。"
- title: {en: What happens after it?, ko: 백업한 뒤에 생긴 일, ja: バックアップの後で}
  text: {en: "The day goes on, and someone makes a mistake.", ko: "영업은 계속되고, 누군가 실수를 합니다.", ja: 営業を続けるうちに、誰かがミスをします。}
  stage: *orders
  freeze: true
  remember: {saves: 'size(etcd_requests.filter(r, r.verb == "snapshot" && r.command.contains("backup.db")))'}
  actions:
  - goal: <<second>> != null
    text:
      en: A customer orders. Create the ConfigMap `order-2`
      ko: 새 주문이 들어왔습니다. `order-2` 컨피그맵을 생성하세요
      ja: 新しい注文です。ConfigMap `order-2`を作成してください
    hints:
    - en: "`kubectl create configmap order-2`"
      ko: "`kubectl create configmap order-2`"
      ja: "`kubectl create configmap order-2`"
    solution: &order [kubectl create configmap order-2]
    taps: [{text: {en: Create it, ko: 생성하기, ja: 作成する}, moves: *order}]
  - goal: <<first>> == null && <<second>> != null
    text: {en: Delete `order-1`, ko: "`order-1` 주문을 삭제하세요", ja: "`order-1`を削除してください"}
    hints:
    - en: "`kubectl delete configmap order-1`"
      ko: "`kubectl delete configmap order-1`"
      ja: "`kubectl delete configmap order-1`"
    solution: &delete [kubectl delete configmap order-1]
    taps: [{text: {en: Delete it, ko: 삭제하기, ja: 削除する}, moves: *delete}]
  keep:
  - &kept
    text: {en: "`backup.db` stays as it is", ko: "`backup.db` 파일이 그대로 유지됨", ja: "`backup.db`がそのまま残っている"}
    cel: <<saved>> && size(etcd_requests.filter(r, r.verb == "snapshot" && r.command.contains("backup.db"))) == was.saves
    lost: {en: It has been deleted or overwritten., ko: 파일을 삭제했거나 덮어썼습니다., ja: 削除または上書きされました。}
  evidence: &picture {part: picture}
- title: {en: What comes back?, ko: 무엇이 돌아올까요?, ja: 何が戻るか}
  text:
    en: To *restore* a snapshot, unpack it with `etcdutl snapshot restore FILE --data-dir DIR`. Then put that directory in etcd's manifest, which makes etcd restart.
    ko: 스냅샷을 *복원*하려면 먼저 `etcdutl snapshot restore FILE --data-dir DIR` 명령으로 풉니다. 그 디렉터리를 etcd 매니페스트에 적으면 etcd가 재시작됩니다.
    ja: スナップショットを*復元*するには、まず`etcdutl snapshot restore FILE --data-dir DIR`で展開します。そのディレクトリをetcdのマニフェストに書くと、etcdが再起動します。
  stage: *orders
  freeze: true
  remember:
    starts: <<starts>>
    manifest: <<manifest>>
  predict:
    question: {en: Which orders will etcd have?, ko: etcd에는 어느 주문이 있을까요?, ja: etcdには、どの注文があるでしょうか。}
    options:
    - {en: Both, ko: 둘 다, ja: 両方}
    - {en: Only `order-1`, ko: "`order-1`만", ja: "`order-1`だけ"}
    right: 2
    why:
      en: "A restore does not merge: every write after the snapshot is lost."
      ko: 복원은 병합이 아닙니다. 스냅샷 이후의 쓰기는 모두 사라집니다.
      ja: 復元はマージではありません。スナップショットより後の書き込みはすべて失われます。
  actions:
  - goal: file("/var/lib/restored/member/snap/db") != null
    text:
      en: Unpack your snapshot into `/var/lib/restored`
      ko: 스냅샷을 `/var/lib/restored` 디렉터리에 푸세요
      ja: スナップショットを`/var/lib/restored`に展開してください
    hints:
    - en: "`etcdutl snapshot restore backup.db --data-dir /var/lib/restored`"
      ko: "`etcdutl snapshot restore backup.db --data-dir /var/lib/restored`"
      ja: "`etcdutl snapshot restore backup.db --data-dir /var/lib/restored`"
    solution: &unpack [&unpacked etcdutl snapshot restore backup.db --data-dir /var/lib/restored]
    taps: [{text: {en: Unpack it, ko: 풀기, ja: 展開する}, moves: *unpack}]
  - goal: <<pointed>>
    stage: {open: /etc/kubernetes/manifests/etcd.yaml, line: 92}
    text:
      en: In line 92, change the `path` to `/var/lib/restored`, and press Save
      ko: 92번째 줄의 `path` 값을 `/var/lib/restored` 경로로 바꾸고 ‘저장’을 누르세요
      ja: 92行目の`path`を`/var/lib/restored`に変更し、「保存」を押してください
    caption:
      en: The manifest of etcd gets the restored directory.
      ko: etcd의 매니페스트가 복원한 디렉터리를 가리키게 합니다.
      ja: etcdのマニフェストを、復元したディレクトリに向けます。
    hints:
    - en: It is the last `hostPath`, at the end of `etcd.yaml`.
      ko: "`etcd.yaml` 파일 끝에 있는 마지막 `hostPath` 항목입니다."
      ja: "`etcd.yaml`の末尾にある、最後の`hostPath`です。"
    solution: &point
    - &pointed sed -i '/path:/s|lib/etcd$|lib/restored|' /etc/kubernetes/manifests/etcd.yaml
    taps: [{text: {en: Change it, ko: 바꾸기, ja: 変更する}, moves: *point}]
  - wait: leader != "" && <<first>> != null && <<second>> == null
    text: {en: Wait for etcd to restart, ko: etcd가 재시작할 때까지 기다리세요, ja: etcdの再起動を待ってください}
  keep:
  - *kept
  - text: {en: The API server keeps its cache, ko: API 서버의 캐시가 유지됨, ja: APIサーバーがキャッシュを保っている}
    cel: <<starts>> == was.starts && compacted == 0
    lost:
      en: It has been reloaded, and the last step needs the old one.
      ko: 캐시를 다시 읽었습니다. 마지막에 예전 캐시가 필요합니다.
      ja: キャッシュが読み直されました。最後のステップには、古いキャッシュが必要です。
  - text: {en: etcd moves only to a directory with data, ko: etcd의 새 디렉터리에 데이터가 있음, ja: etcdの新しいディレクトリにデータがある}
    cel: '!<<pointed>> || commands.exists(c, c.status == 0 && c.line.matches("snapshot restore.*restored"))'
    lost: {en: Unpack the snapshot first., ko: 먼저 스냅샷을 풀어야 합니다., ja: 先にスナップショットを展開してください。}
  advice:
  - when: file("/var/lib/restored/member/snap/db") == null && last_command.exists(c, c.line.contains("snapshot restore") && c.status == 0)
    text:
      en: Use `--data-dir /var/lib/restored`.
      ko: "`--data-dir /var/lib/restored` 플래그를 쓰세요."
      ja: "`--data-dir /var/lib/restored`を指定してください。"
  - when: <<manifest>> != was.manifest && !<<pointed>>
    text:
      en: "Change only line 92, to `path: /var/lib/restored`."
      ko: "92번째 줄만 `path: /var/lib/restored`로 바꾸세요."
      ja: "92行目だけを、`path: /var/lib/restored`に変更してください。"
  evidence: *picture
- title: {en: What does a list show?, ko: 목록에는 무엇이 나올까요?, ja: リストには何が出るか}
  text:
    en: The watch cache has heard nothing of the restore. `kubectl get` trusts a cache that has reached etcd's revision.
    ko: 워치 캐시에는 복원 사실이 전달되지 않습니다. `kubectl get`은 캐시가 etcd의 리비전에 도달해 있으면 최신으로 간주합니다.
    ja: Watchキャッシュには、復元のことは何も伝わっていません。`kubectl get`は、キャッシュがetcdのリビジョンに追いついていれば、最新とみなします。
  stage: *orders
  freeze: true
  remember:
    lists: size(requests.filter(r, r.verb == "GET" && r.name == "" && r.resource == "configmaps"))
  predict:
    question: {en: Which order does it list?, ko: 어느 주문이 목록에 나올까요?, ja: リストに出るのは、どの注文でしょうか。}
    options:
    - {en: "`order-1`", ko: "`order-1`", ja: "`order-1`"}
    - {en: "`order-2`", ko: "`order-2`", ja: "`order-2`"}
    right: 2
    why:
      en: The restore took etcd's revision back, so the old cache seemed up to date. That is how even `kubectl get` can be stale.
      ko: 복원으로 etcd의 리비전이 과거로 돌아갔기 때문에 예전 캐시가 최신처럼 보였습니다. 이럴 때는 `kubectl get` 결과도 오래된 값일 수 있습니다.
      ja: 復元でetcdのリビジョンが戻ったため、古いキャッシュが最新に見えました。この場合は、`kubectl get`でも古い値が返ります。
  actions:
  - goal: <<listed>>
    text: {en: List the ConfigMaps with kubectl, ko: kubectl로 컨피그맵 목록을 조회하세요, ja: kubectlでConfigMapのリストを取得してください}
    reveals: true
    hints: &how
    - {en: "`kubectl get configmaps`", ko: "`kubectl get configmaps`", ja: "`kubectl get configmaps`"}
    solution: &list [kubectl get configmaps]
    taps: &tap [{text: {en: List them, ko: 목록 조회, ja: リストを取得}, moves: *list}]
  - run: pkill kube-apiserver
    typed: true
    text:
      en: Stop the API server. It starts again with a new cache.
      ko: API 서버를 중지하세요. 새 캐시로 다시 시작됩니다.
      ja: APIサーバーを停止してください。新しいキャッシュで再び起動します。
    cel: <<starts>> > was.starts || !apiservers[0].ready
  - wait: <<starts>> > was.starts && apiservers[0].ready
    text: {en: Wait until it is ready, ko: 준비될 때까지 기다리세요, ja: 準備ができるまで待ってください}
  - goal: <<listed>>
    text: {en: List them again, ko: 목록을 다시 조회하세요, ja: もう一度リストを取得してください}
    hints: *how
    solution: *list
    taps: *tap
  keep:
  - text: {en: etcd has the restored `order-1`, ko: etcd에 복원된 `order-1` 주문이 있음, ja: etcdに、復元した`order-1`がある}
    cel: <<first>> != null
    lost: {en: It has been deleted., ko: 삭제되었습니다., ja: 削除されました。}
  - text: {en: The list comes before the restart, ko: 재시작 전에 목록을 조회함, ja: 再起動の前にリストを取得する}
    cel: <<starts>> == was.starts || size(requests.filter(r, r.verb == "GET" && r.name == "" && r.resource == "configmaps")) > was.lists
    lost: {en: The old cache is gone., ko: 예전 캐시가 없어졌습니다., ja: 古いキャッシュは、もうありません。}
  evidence: {output: order-1}
  after:
    en: After a restore, restart every API server and controller.
    ko: 복원한 뒤에는 모든 API 서버와 컨트롤러를 재시작하세요.
    ja: 復元の後は、すべてのAPIサーバーとコントローラーを再起動します。
refused:
# A copy of the file has no checksum.
- {step: 1, goal: 1, moves: [cp /var/lib/etcd/member/snap/db backup.db]}
- {step: 1, goal: 1, moves: [etcdctl snapshot save backup.bd]}
- {step: 3, goal: 1, moves: [etcdutl snapshot restore backup.db]}
- {step: 2, keep: 1, moves: *save}
# `--data-dir` is a path inside the container.
- step: 3
  goal: 2
  moves:
  - *unpacked
  - &inside sed -i '/--data-dir/s|lib/etcd|lib/restored|' /etc/kubernetes/manifests/etcd.yaml
- {step: 3, keep: 3, moves: *point}
# Waiting does not refresh the cache.
- {step: 4, goal: 2, moves: [kubectl get configmaps, sleep 10; kubectl get configmaps]}
also:
# That slip can be corrected.
- step: 3
  moves:
  - *unpacked
  - *inside
  - {sleep: 15s}
  - sed -i '/--data-dir/s|lib/restored|lib/etcd|' /etc/kubernetes/manifests/etcd.yaml
  - *pointed
  - {sleep: 30s}
