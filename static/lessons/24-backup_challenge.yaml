format: 1
id: backup-challenge
challenge: true
follows: backup
title: {en: Restore the right snapshot, ko: 알맞은 스냅샷으로 복원하기, ja: 正しいスナップショットから復元する}
track: operations
minutes: 5
variables:
- {name: last, kind: choice, default: wed, choices: [wed, tue, thu]}
- {name: app, kind: name, default: checkout}
expressions:
  # The last command, as a list that is empty before the first.
  previous: '(commands == [] ? [] : [commands[size(commands) - 1]])'
  manifest: file("/etc/kubernetes/manifests/etcd.yaml").text
  etcd_starts: processes.filter(p, p.name == "m1")[0].starts
  stored: key("/registry/deployments/default/<<app>>")
  original: (readable("/registry/deployments/default/<<app>>") && key("/registry/deployments/default/<<app>>").create_revision == was.newest.create_revision)
  # A kubectl or curl command that prints the name without being given it has listed it.
  listed: >-
    (requests.exists(r, r.verb == "GET" && r.name == "" && r.resource.startsWith("deployments") && r.code == 200 && r.served_by == "cache")
    && commands.exists(c, c.line.matches("kubectl|curl") && c.output.contains("<<app>>") && (!c.line.contains("<<app>>") || c.line.contains("grep"))))
  reloaded: (processes.filter(p, p.name == "kube-apiserver")[0].starts > was.starts || compacted > 0)
world: {profile: kubeadm, members: 1, nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
setup:
- mkdir -p /var/backups && kubectl create deployment <<app>> --image=nginx
- >-
  n=1; for day in mon tue wed thu fri; do n=$((n + 1));
  [ -n "$deleted" ] || kubectl scale deployment <<app>> --replicas=$n;
  kubectl create configmap report-$day;
  etcdctl snapshot save /var/backups/$day.db;
  if [ $day = <<last>> ]; then kubectl delete deployment <<app>>; deleted=yes; fi; done
commands:
- etcdutl snapshot status FILE -w table
- etcdutl snapshot restore FILE --data-dir /var/lib/restored
- pkill kube-apiserver
steps:
- title: {en: Your turn, ko: 직접 해 보기, ja: やってみましょう}
  text:
    en: The Deployment `<<app>>` was deleted at some time this week. `/var/backups` has a snapshot from each night. Restore the cluster from the newest one that still contains `<<app>>`.
    ko: 이번 주 어느 시점에 `<<app>>` 디플로이먼트가 삭제되었습니다. `/var/backups` 디렉터리에 매일 밤 저장한 스냅샷이 있습니다. 이 디플로이먼트가 들어 있는 가장 최신 스냅샷으로 클러스터를 복원하세요.
    ja: 今週のどこかで、Deployment `<<app>>`が削除されました。`/var/backups`に毎晩のスナップショットがあります。`<<app>>`を含む最新のものから、クラスターを復元してください。
  stage: {view: keys, key: /registry/deployments/default/<<app>>, open: /etc/kubernetes/manifests/etcd.yaml, line: 92}
  remember:
    newest: history("/registry/deployments/default/<<app>>")[size(history("/registry/deployments/default/<<app>>")) - 1]
    report: key("/registry/configmaps/default/report-<<last>>").create_revision
    starts: processes.filter(p, p.name == "kube-apiserver")[0].starts
    etcd_starts: <<etcd_starts>>
  goals:
  - text: {en: "etcd has `<<app>>`, from the newest snapshot that contains it", ko: "etcd에 가장 최신 스냅샷의 `<<app>>` 디플로이먼트가 있음", ja: "etcdに、残っている中で最新の`<<app>>`がある"}
    cel: <<original>> && key("/registry/configmaps/default/report-<<last>>").create_revision == was.report
    now:
      en: '{string(<<stored>> == null ? "etcd does not have it." : !<<original>> ? "a new object has its name." : key("/registry/configmaps/default/report-<<last>>") == null ? "it is back, but a newer snapshot has it too." : "it is back.")}'
      ko: '{string(<<stored>> == null ? "etcd에 없습니다." : !<<original>> ? "이름만 같은 새 오브젝트입니다." : key("/registry/configmaps/default/report-<<last>>") == null ? "돌아왔지만 더 최신 스냅샷에도 들어 있습니다." : "돌아왔습니다.")}'
      ja: '{string(<<stored>> == null ? "etcdにありません。" : !<<original>> ? "名前が同じだけの新しいオブジェクトです。" : key("/registry/configmaps/default/report-<<last>>") == null ? "戻りましたが、より新しいスナップショットにもあります。" : "戻りました。")}'
    show: {view: keys, key: /registry/deployments/default/<<app>>}
  - text: {en: "`kubectl get deployments` lists the restored `<<app>>`", ko: "`kubectl get deployments` 목록에 복원된 `<<app>>` 디플로이먼트가 나옴", ja: "`kubectl get deployments`に、復元した`<<app>>`が表示される"}
    cel: <<original>> && <<reloaded>> && <<listed>>
    now:
      en: '{string(<<original>> && <<reloaded>> && <<listed>> ? "it is listed." : "no list has shown it yet.")}'
      ko: '{string(<<original>> && <<reloaded>> && <<listed>> ? "목록에 나옵니다." : "아직 목록에서 확인되지 않았습니다.")}'
      ja: '{string(<<original>> && <<reloaded>> && <<listed>> ? "リストに表示されました。" : "まだリストで確認できていません。")}'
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
      en: "`--data-dir` and `mountPath` are paths inside the container. Both must be `/var/lib/etcd`. Change the `path` in line 92."
      ko: "`--data-dir`, `mountPath` 값은 컨테이너 안의 경로이므로 둘 다 `/var/lib/etcd` 값이어야 합니다. 92번째 줄의 `path` 값을 바꾸세요."
      ja: "`--data-dir`と`mountPath`は、コンテナ内のパスです。どちらも`/var/lib/etcd`である必要があります。92行目の`path`を変更してください。"
  - when: <<etcd_starts>> > was.etcd_starts && leader != "" && !(<<original>> && key("/registry/configmaps/default/report-<<last>>") != null)
    text:
      en: etcd does not have the right snapshot. The delete came just after revision {was.report}. Restore into a new directory, such as `/var/lib/second`, and put that in line 92 of `etcd.yaml`.
      ko: etcd의 데이터가 올바른 스냅샷의 것이 아닙니다. 삭제는 리비전 {was.report} 직후에 일어났습니다. `/var/lib/second` 같은 새 디렉터리에 복원하고, `etcd.yaml` 파일의 92번째 줄에 그 경로를 쓰세요.
      ja: etcdのデータは、正しいスナップショットのものではありません。削除はリビジョン{was.report}の直後でした。`/var/lib/second`などの新しいディレクトリに復元し、`etcd.yaml`の92行目をそのパスにしてください。
  - when: <<original>> && <<previous>>.exists(c, c.line.contains("get deploy") && c.output.contains("No resources"))
    text:
      en: The watch cache has not seen the restore. Restart kube-apiserver, and list again.
      ko: 워치 캐시는 복원된 것을 모릅니다. kube-apiserver를 재시작하고 목록을 다시 조회하세요.
      ja: Watchキャッシュは復元に気付いていません。kube-apiserverを再起動してから、リストを取得し直してください。
  hints:
  - en: A snapshot contains the writes up to its revision. The Keys view shows the revision of the delete.
    ko: 스냅샷에는 그 리비전까지의 쓰기가 들어 있습니다. 삭제된 리비전은 ‘키’ 뷰에서 확인할 수 있습니다.
    ja: スナップショットには、そのリビジョンまでの書き込みが入っています。削除のリビジョンは「キー」ビューで確認できます。
  - en: Choose the last snapshot before the delete. Restore it into a new directory, and point the `hostPath` in `etcd.yaml` there. When etcd is back, restart kube-apiserver and list the Deployments.
    ko: 삭제 직전의 스냅샷을 골라 새 디렉터리에 복원하고, `etcd.yaml` 파일의 `hostPath` 값을 그 디렉터리로 바꾸세요. etcd가 돌아오면 kube-apiserver를 재시작하고 디플로이먼트 목록을 조회합니다.
    ja: 削除の直前のスナップショットを新しいディレクトリに復元し、`etcd.yaml`の`hostPath`をそこに変更します。etcdが戻ったら、kube-apiserverを再起動してDeploymentを一覧表示してください。
  - en: "`for day in mon tue wed thu fri; do etcdutl snapshot status /var/backups/$day.db; done` prints each revision, as the second value."
    ko: "`for day in mon tue wed thu fri; do etcdutl snapshot status /var/backups/$day.db; done` 명령의 출력에서 두 번째 값이 각 스냅샷의 리비전입니다."
    ja: "`for day in mon tue wed thu fri; do etcdutl snapshot status /var/backups/$day.db; done`の出力で、2番目の値が各リビジョンです。"
solution:
- - ls /var/backups/*.db | xargs -t -n 1 etcdutl snapshot status
  - &restore etcdutl snapshot restore /var/backups/<<last>>.db --data-dir /var/lib/restored
  - &point sed -i '/path:/s|lib/etcd$|lib/restored|' /etc/kubernetes/manifests/etcd.yaml; sleep 12
  - &restart pkill kube-apiserver; sleep 5
  - &list kubectl get deployments
also:
# A bumped revision makes the cache list again, without a restart.
- moves:
  - etcdutl snapshot restore /var/backups/<<last>>.db --data-dir /var/lib/restored --bump-revision 1000000000 --mark-compacted
  - *point
  - sleep 10; kubectl get deploy -o name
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
- {goal: 2, moves: [*restore, *point, kubectl get deployment <<app>>, *list]}
- {goal: 1, moves: [kubectl create deployment <<app>> --image=nginx, *list]}
recap:
  points:
  - en: A restore takes the whole cluster back to the snapshot's revision. Every later write is lost.
    ko: 복원하면 클러스터 전체가 스냅샷의 리비전으로 돌아갑니다. 그 뒤의 쓰기는 모두 사라집니다.
    ja: 復元すると、クラスター全体がスナップショットのリビジョンに戻ります。それより後の書き込みはすべて失われます。
  - en: etcdutl only writes a directory. Point etcd at it, and restart the API servers, controllers and kubelets, which all have caches.
    ko: etcdutl은 디렉터리를 만들 뿐입니다. etcd가 그 디렉터리를 쓰게 하고, 캐시를 가진 API 서버, 컨트롤러, kubelet을 재시작하세요.
    ja: etcdutlはディレクトリを作るだけです。etcdをそこに向け、キャッシュを持つAPIサーバー、コントローラー、kubeletを再起動してください。
  - en: A snapshot has no certificates or encryption keys. Back those up separately.
    ko: 스냅샷에는 인증서와 암호화 키가 없습니다. 따로 백업하세요.
    ja: スナップショットに証明書と暗号鍵は含まれません。別にバックアップしてください。
  commands:
  - etcdctl snapshot save FILE
  - etcdutl snapshot status FILE -w table
  - etcdutl snapshot restore FILE --data-dir DIR
