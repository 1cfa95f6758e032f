format: 1
id: cache-challenge
challenge: true
follows: cache
title: {en: Expose a stale list, ko: 오래된 목록 밝혀내기, ja: 古いリストを見抜く}
track: reads
minutes: 4
variables:
- {name: gone, kind: choice, default: payments, choices: [payments, smtp, backup]}
- {name: added, kind: choice, default: oauth, choices: [oauth, ldap, license]}
expressions:
  words: 'file("~/current.txt") == null ? "" : file("~/current.txt").text'
  present: was.names.filter(name, file("~/current.txt") != null && file("~/current.txt").text.contains(name))
  fresh: requests.exists(r, r.resource == "secrets" && r.verb == "GET" && r.name == "" && r.code == 200 && r.served_by == "etcd")
world: {members: 1, nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
setup:
- kubectl create namespace shop
- for name in backup database payments queue smtp webhook; do kubectl -n shop create secret generic $name --from-literal=value=91c2; done
- {sleep: 1s}
- {hold: reflector}
- kubectl -n shop delete secret <<gone>> --wait=false
- kubectl -n shop create secret generic <<added>> --from-literal=value=7f3a
- kubectl label namespace shop team=store
commands:
- kubectl get configmaps
- kubectl get --raw '/api/v1/namespaces/default/configmaps?resourceVersion=0' | jq -r '.items[].metadata.name'
steps:
- title: {en: Your turn, ko: 직접 해 보기, ja: やってみましょう}
  text:
    en: A dashboard lists the Secrets in the namespace `shop` with `resourceVersion=0`, and its users say that it is wrong. The watch cache is stuck. Leave it so, and find out what the dashboard gets wrong.
    ko: 대시보드가 `shop` 네임스페이스의 시크릿 목록을 `resourceVersion=0` 조건으로 조회하는데, 내용이 틀렸다는 신고가 들어왔습니다. 워치 캐시가 멈춰 있습니다. 캐시는 그대로 두고 무엇이 틀렸는지 알아내세요.
    ja: ダッシュボードが名前空間`shop`のSecretのリストを`resourceVersion=0`で取得していますが、内容が違うと報告されました。Watchキャッシュが止まっています。そのままの状態で、何が違うのかを調べてください。
  stage: {view: overview}
  remember:
    names: objects("secrets", "shop").map(o, o.metadata.name)
    stale: cached("secrets", "shop")
  goals:
  - text:
      en: The name of the Secret that it shows, but that no longer exists
      ko: 대시보드에는 보이지만 이미 없는 시크릿의 이름
      ja: 表示されるが、もう存在しないSecretの名前
    enter: '["<<gone>>", "shop/<<gone>>"]'
    wrong:
    - enter: was.names
      why: {en: That Secret exists in etcd., ko: 이 시크릿은 etcd에 있습니다., ja: そのSecretはetcdに存在します。}
  - text:
      en: The name of the Secret that it lacks
      ko: 대시보드에서 빠진 시크릿의 이름
      ja: 表示から抜けているSecretの名前
    enter: '["<<added>>", "shop/<<added>>"]'
    wrong:
    - enter: was.names.filter(name, name != "<<added>>") + ["<<gone>>"]
      why:
        en: The cache has that Secret, so the dashboard shows it.
        ko: 이 시크릿은 캐시에 있으므로 대시보드에 보입니다.
        ja: そのSecretはキャッシュにあるため、ダッシュボードに表示されます。
  - text:
      en: "`~/current.txt` has an up-to-date list of them from kube-apiserver"
      ko: "kube-apiserver에서 받은 최신 목록이 `~/current.txt` 파일에 있음"
      ja: "kube-apiserverから取得した最新のリストが`~/current.txt`にある"
    cel: <<fresh>> && <<present>> == was.names && !<<words>>.contains("<<gone>>")
    now:
      en: >-
        {string(file("~/current.txt") == null ? "there is no such file." : <<present>> != was.names || <<words>>.contains("<<gone>>") ? "its names are not the current ones."
        : <<fresh>> ? "it is up to date." : "kube-apiserver has served no up-to-date list.")}
      ko: >-
        {string(file("~/current.txt") == null ? "파일이 없습니다." : <<present>> != was.names || <<words>>.contains("<<gone>>") ? "파일의 이름 목록이 현재와 다릅니다."
        : <<fresh>> ? "최신 목록입니다." : "kube-apiserver에서 최신 목록을 받은 적이 없습니다.")}
      ja: >-
        {string(file("~/current.txt") == null ? "ファイルがありません。" : <<present>> != was.names || <<words>>.contains("<<gone>>") ? "ファイル内の名前が現状と異なります。"
        : <<fresh>> ? "最新のリストです。" : "kube-apiserverから最新のリストを取得していません。")}
  keep:
  - text: {en: The cache stays behind, ko: 캐시가 뒤처진 채로 있음, ja: キャッシュが遅れたままである}
    cel: >-
      processes.exists(p, p.name == "kube-apiserver" && p.running && p.starts == 1)
      && cached("secrets", "shop") == was.stale
    lost:
      en: The reflectors have resumed, or kube-apiserver has been stopped. The stale list is gone.
      ko: reflector가 재개되었거나 kube-apiserver가 중지되어 오래된 목록이 사라졌습니다.
      ja: reflectorが再開したか、kube-apiserverが停止したため、古いリストは失われました。
  - text: {en: No Secret in `shop` is created or deleted, ko: "`shop` 네임스페이스의 시크릿을 만들거나 삭제하지 않음", ja: "`shop`のSecretを作成も削除もしない"}
    cel: keys("/registry/secrets/shop/").map(k, k.split("/")[4]) == was.names
    lost:
      en: The Secrets in `shop` are no longer the same.
      ko: "`shop` 네임스페이스의 시크릿이 달라졌습니다."
      ja: "`shop`のSecretが変わりました。"
  hints:
  - en: One kind of list returns whatever the cache has. The other is never stale.
    ko: 캐시에 있는 것을 그대로 반환하는 목록 조회가 있고, 항상 최신인 목록 조회가 있습니다.
    ja: キャッシュの内容をそのまま返すリストと、常に最新のリストがあります。
  - en: List the Secrets as the dashboard does, and then without a `resourceVersion`. Compare the names, and save the second list with `>`.
    ko: 대시보드와 같은 방법으로 한 번, `resourceVersion` 없이 한 번 목록을 조회하세요. 이름을 비교하고, 두 번째 목록을 `>` 기호로 저장합니다.
    ja: ダッシュボードと同じ方法で1回、`resourceVersion`なしで1回、リストを取得してください。名前を比べ、2つ目のリストを`>`で保存します。
  - en: "`kubectl get --raw '/api/v1/namespaces/shop/secrets?resourceVersion=0' | jq -r '.items[].metadata.name'` is the dashboard's list."
    ko: "대시보드의 목록은 `kubectl get --raw '/api/v1/namespaces/shop/secrets?resourceVersion=0' | jq -r '.items[].metadata.name'` 명령으로 볼 수 있습니다."
    ja: "ダッシュボードのリストは、`kubectl get --raw '/api/v1/namespaces/shop/secrets?resourceVersion=0' | jq -r '.items[].metadata.name'`で確認できます。"
solution:
- - kubectl get --raw '/api/v1/namespaces/shop/secrets?resourceVersion=0' | jq -r '.items[].metadata.name'
  - kubectl -n shop get secrets | tee ~/current.txt
also:
# The same URL without a resourceVersion is a consistent read too.
- moves: ["kubectl get --raw /api/v1/namespaces/shop/secrets > ~/current.txt"]
refused:
# Repeating the dashboard's request gives the same stale list.
- {goal: 3, moves: ["kubectl get --raw '/api/v1/namespaces/shop/secrets?resourceVersion=0' > ~/current.txt"]}
# Once the cache has caught up, nothing shows what the dashboard got wrong.
- {keep: 1, moves: [{release: reflector}, {sleep: 2s}]}
recap:
  points:
  - en: A plain list comes from the watch cache, but is never stale. The cache first reaches etcd's current revision, or else etcd serves the list.
    ko: 일반 목록은 워치 캐시에서 나오지만 항상 최신입니다. 캐시가 먼저 etcd의 현재 리비전에 도달하며, 그러지 못하면 etcd가 처리합니다.
    ja: 通常のリストはWatchキャッシュから返されますが、常に最新です。キャッシュが先にetcdの現在のリビジョンに追いつき、追いつけなければetcdが処理します。
  - en: A list with `resourceVersion=0` does not wait, and can be stale without a warning.
    ko: "`resourceVersion=0` 조건의 목록 조회는 기다리지 않으며, 경고 없이 오래된 결과를 줄 수 있습니다."
    ja: "`resourceVersion=0`のリストは待たないため、警告なしに古い内容を返すことがあります。"
  - en: The cache's reflector watches etcd, so it receives every write, whoever made it.
    ko: 캐시의 reflector가 etcd를 워치하므로 누가 썼든 모든 쓰기를 받습니다.
    ja: キャッシュのreflectorがetcdをWatchしているため、誰の書き込みでも受け取ります。
  commands:
  - kubectl get --raw 'PATH?resourceVersion=0'
  - kubectl get --raw /metrics | grep consistent_read
