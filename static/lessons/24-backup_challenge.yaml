format: 1
id: backup-challenge
challenge: true
follows: backup
title: {en: Restore the right snapshot, ko: 알맞은 스냅샷으로 복원하기, ja: 正しいスナップショットから復元する}
track: operations
focused: true
minutes: 5
variables:
- {name: last, kind: choice, default: wed, choices: [wed, tue, thu]}
- {name: app, kind: name, default: prices}
expressions:
  manifest: file("/etc/kubernetes/manifests/etcd.yaml").text
  etcd_starts: processes.filter(p, p.name == "m1")[0].starts
  stored: key("/registry/configmaps/default/<<app>>")
  original: (readable("/registry/configmaps/default/<<app>>") && key("/registry/configmaps/default/<<app>>").create_revision == was.newest.create_revision)
  # A kubectl or curl command that prints the name without being given it has listed it.
  listed: >-
    (requests.exists(r, r.verb == "GET" && r.name == "" && r.resource == "configmaps" && r.code == 200 && r.served_by == "cache")
    && commands.exists(c, c.line.matches("kubectl|curl") && c.output.contains("<<app>>") && (!c.line.contains("<<app>>") || c.line.contains("grep"))))
  reloaded: (processes.filter(p, p.name == "kube-apiserver")[0].starts > was.starts || compacted > 0)
world: {profile: kubeadm, members: 1, nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
setup:
- mkdir -p /var/backups && kubectl create configmap <<app>>
- >-
  for day in mon tue wed thu fri; do kubectl create configmap report-$day;
  etcdctl snapshot save /var/backups/$day.db;
  if [ $day = <<last>> ]; then kubectl delete configmap <<app>>; fi; done
commands:
- etcdutl snapshot status FILE -w table
- etcdutl snapshot restore FILE --data-dir /var/lib/restored
- pkill kube-apiserver
steps:
- title: {en: Your turn, ko: 직접 해 보기, ja: やってみましょう}
  text:
    en: The ConfigMap `<<app>>` was deleted this week. `/var/backups` has a snapshot from each night. Restore the newest one that still contains it.
    ko: 이번 주에 `<<app>>` 컨피그맵이 삭제되었습니다. `/var/backups`에는 매일 밤의 스냅샷이 있습니다. 이 컨피그맵이 들어 있는 가장 최근 스냅샷으로 복원하세요.
    ja: 今週、ConfigMap `<<app>>`が削除されました。`/var/backups`には、毎晩のスナップショットがあります。このConfigMapを含む最新のものを復元してください。
  stage: {view: overview, tab: history, key: /registry/configmaps/default/, open: /etc/kubernetes/manifests/etcd.yaml, line: 92}
  remember:
    newest: history("/registry/configmaps/default/<<app>>")[size(history("/registry/configmaps/default/<<app>>")) - 1]
    report: key("/registry/configmaps/default/report-<<last>>").create_revision
    starts: processes.filter(p, p.name == "kube-apiserver")[0].starts
    etcd_starts: <<etcd_starts>>
  goals:
  - text: {en: "etcd has `<<app>>`, from the newest snapshot that contains it", ko: "etcd에 가장 최근 스냅샷의 `<<app>>` 컨피그맵이 있음", ja: "etcdに、残っている中で最新の`<<app>>`がある"}
    cel: leader != "" && <<original>> && key("/registry/configmaps/default/report-<<last>>").create_revision == was.report
    now:
      en: '{string(leader == "" ? "wait for etcd to restart." : <<stored>> == null ? "etcd does not have it." : !<<original>> ? "a new object has its name." : key("/registry/configmaps/default/report-<<last>>") == null ? "it is back, but a newer snapshot has it too." : "it is back.")}'
      ko: '{string(leader == "" ? "etcd가 재시작할 때까지 기다리세요." : <<stored>> == null ? "etcd에 없습니다." : !<<original>> ? "같은 이름의 새 오브젝트입니다." : key("/registry/configmaps/default/report-<<last>>") == null ? "돌아왔지만 더 최근 스냅샷에도 있습니다." : "돌아왔습니다.")}'
      ja: '{string(leader == "" ? "etcdの再起動を待ってください。" : <<stored>> == null ? "etcdにありません。" : !<<original>> ? "同じ名前の新しいオブジェクトです。" : key("/registry/configmaps/default/report-<<last>>") == null ? "戻りましたが、より新しいスナップショットにも入っています。" : "戻りました。")}'
  - text: {en: "`kubectl get configmaps` lists the restored `<<app>>`", ko: "`kubectl get configmaps` 목록에 복원된 `<<app>>` 컨피그맵이 나옴", ja: "`kubectl get configmaps`に、復元した`<<app>>`が表示される"}
    cel: leader != "" && <<original>> && <<reloaded>> && <<listed>>
    now:
      en: '{string(leader == "" || !apiservers[0].ready ? "wait until the API server is ready." : <<original>> && <<reloaded>> && <<listed>> ? "it is listed." : "no list has shown it yet.")}'
      ko: '{string(leader == "" || !apiservers[0].ready ? "API 서버가 준비될 때까지 기다리세요." : <<original>> && <<reloaded>> && <<listed>> ? "목록에 나옵니다." : "아직 목록에 나온 적이 없습니다.")}'
      ja: '{string(leader == "" || !apiservers[0].ready ? "APIサーバーの準備ができるまで待ってください。" : <<original>> && <<reloaded>> && <<listed>> ? "リストに表示されました。" : "まだリストに表示されていません。")}'
  keep:
  - text: {en: The five snapshots are kept, ko: 스냅샷 5개가 유지됨, ja: 5個のスナップショットが残っている}
    cel: >-
      ["mon", "tue", "wed", "thu", "fri"].all(day, file("/var/backups/" + day + ".db").size % 4096 == 32
      && !etcd_requests.exists(r, r.verb == "snapshot" && r.target.startsWith("save") && r.command.contains("/var/backups/" + day + ".db")))
    lost:
      en: A snapshot in `/var/backups` has been moved, deleted or overwritten.
      ko: "`/var/backups` 디렉터리의 스냅샷을 옮겼거나 삭제했거나 덮어썼습니다."
      ja: "`/var/backups`のスナップショットが、移動、削除、または上書きされました。"
  advice:
  - when: '<<manifest>>.contains("--data-dir=/var/lib/etcd\n") != <<manifest>>.contains("mountPath: /var/lib/etcd\n")'
    text:
      en: Change only the `path` in line 92.
      ko: 92번째 줄의 `path` 값만 바꾸세요.
      ja: 92行目の`path`だけを変更してください。
  - when: <<etcd_starts>> > was.etcd_starts && leader != "" && !(<<original>> && key("/registry/configmaps/default/report-<<last>>") != null)
    text:
      en: etcd does not have the right snapshot. The delete came just after revision {was.report}. Restore into a new directory, such as `/var/lib/second`, and put that in line 92 of `etcd.yaml`.
      ko: etcd의 데이터가 올바른 스냅샷의 것이 아닙니다. 삭제는 리비전 {was.report} 직후에 일어났습니다. `/var/lib/second` 같은 새 디렉터리에 복원하고, `etcd.yaml` 파일의 92번째 줄에 그 경로를 쓰세요.
      ja: etcdのデータは、正しいスナップショットのものではありません。削除はリビジョン{was.report}の直後でした。`/var/lib/second`などの新しいディレクトリに復元し、`etcd.yaml`の92行目をそのパスにしてください。
  - when: <<original>> && last_command.exists(c, c.line.matches("get (cm|configmap)") && c.output.contains("report-") && !c.output.contains("<<app>>"))
    text:
      en: The watch cache has not seen the restore. Restart the API server, and list again.
      ko: 워치 캐시에 복원이 반영되지 않았습니다. API 서버를 재시작하고 목록을 다시 조회하세요.
      ja: Watchキャッシュに復元が反映されていません。APIサーバーを再起動してから、もう一度リストを取得してください。
  hints:
  - en: A snapshot contains the writes up to its revision. The picture shows the revision of the delete.
    ko: 스냅샷에는 그 리비전까지의 쓰기가 들어 있습니다. 삭제된 리비전은 그림에 나옵니다.
    ja: スナップショットには、そのリビジョンまでの書き込みが入っています。削除のリビジョンは図にあります。
  - en: Unpack the last snapshot before the delete, and put its directory in line 92. When etcd is back, restart the API server and list the ConfigMaps.
    ko: 삭제 직전의 스냅샷을 풀고, 그 디렉터리를 92번째 줄에 적으세요. etcd가 돌아오면 API 서버를 재시작하고 컨피그맵 목록을 조회하세요.
    ja: 削除の直前のスナップショットを展開し、そのディレクトリを92行目に書きます。etcdが戻ったらAPIサーバーを再起動し、ConfigMapのリストを取得してください。
  - en: "`for day in mon tue wed thu fri; do etcdutl snapshot status /var/backups/$day.db; done` prints each revision, as the second value."
    ko: "`for day in mon tue wed thu fri; do etcdutl snapshot status /var/backups/$day.db; done` 명령의 출력에서 두 번째 값이 각 스냅샷의 리비전입니다."
    ja: "`for day in mon tue wed thu fri; do etcdutl snapshot status /var/backups/$day.db; done`の出力で、2番目の値が各リビジョンです。"
solution:
- - ls /var/backups/*.db | xargs -t -n 1 etcdutl snapshot status
  - &restore etcdutl snapshot restore /var/backups/<<last>>.db --data-dir /var/lib/restored
  - &point sed -i '/path:/s|lib/etcd$|lib/restored|' /etc/kubernetes/manifests/etcd.yaml; sleep 12
  - &restart pkill kube-apiserver; sleep 5
  - &list kubectl get configmaps
also:
# A bumped revision makes the cache list again, without a restart.
- moves:
  - etcdutl snapshot restore /var/backups/<<last>>.db --data-dir /var/lib/restored --bump-revision 1000000000 --mark-compacted
  - *point
  - sleep 10; kubectl get cm -o name
# A wrong choice can be corrected.
- moves:
  - &oldest etcdutl snapshot restore /var/backups/mon.db --data-dir /var/lib/restored
  - *point
  - etcdutl snapshot restore /var/backups/<<last>>.db --data-dir /var/lib/second
  - sed -i s/restored/second/ /etc/kubernetes/manifests/etcd.yaml; sleep 12
  - *restart
  - *list
refused:
# The newest snapshot was saved after the delete.
- {goal: 1, moves: [etcdutl snapshot restore /var/backups/fri.db --data-dir /var/lib/restored, *point, *restart, *list]}
# The oldest loses more than necessary.
- {goal: 1, moves: [*oldest, *point, *restart, *list]}
- goal: 1
  moves: [*restore, "sed -i '/--data-dir/s|lib/etcd|lib/restored|' /etc/kubernetes/manifests/etcd.yaml"]
# The watch cache still has the delete.
- {goal: 2, moves: [*restore, *point, kubectl get configmap <<app>>, *list]}
- {goal: 1, moves: [kubectl create configmap <<app>>, *list]}
recap:
  points:
  - en: A restore takes the whole cluster back to the snapshot's revision. Every later write is lost.
    ko: 복원하면 클러스터 전체가 스냅샷의 리비전으로 돌아갑니다. 그 뒤의 쓰기는 모두 사라집니다.
    ja: 復元すると、クラスター全体がスナップショットのリビジョンに戻ります。それより後の書き込みはすべて失われます。
  - en: etcdutl only writes a directory. Point etcd at it, and restart the API servers, controllers and kubelets, which all have caches.
    ko: etcdutl은 디렉터리를 만들 뿐입니다. etcd가 그 디렉터리를 쓰게 하고, 캐시를 가진 API 서버, 컨트롤러, kubelet을 재시작하세요.
    ja: etcdutlはディレクトリを作るだけです。etcdがそのディレクトリを使うよう設定し、キャッシュを持つAPIサーバー、コントローラー、kubeletを再起動してください。
  - en: A snapshot has no certificates or encryption keys. Back those up separately.
    ko: 스냅샷에는 인증서와 암호화 키가 없습니다. 따로 백업하세요.
    ja: スナップショットに証明書と暗号鍵は含まれません。別にバックアップしてください。
  commands:
  - etcdctl snapshot save FILE
  - etcdutl snapshot status FILE -w table
  - etcdutl snapshot restore FILE --data-dir DIR
