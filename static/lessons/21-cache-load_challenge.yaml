format: 1
id: cache-load-challenge
challenge: true
follows: cache-load
title: {en: Take the load off etcd, ko: etcd의 부하 덜기, ja: etcdの負荷を下げる}
track: reads
focused: true
minutes: 5
variables:
- {name: tenants, kind: choice, default: "12", choices: ["12", "8", "15"]}
expressions:
  lists: requests.filter(r, r.resource == "secrets" && r.verb == "GET" && r.name == "" && r.code == 200 && !r.target.contains("watch="))
  cached: size(requests.filter(r, r.resource == "secrets" && r.code == 200 && r.target.contains("watch=") && r.served_by == "cache"))
  open: int(metric("kube-apiserver", "apiserver_longrunning_requests"))
world: {members: 1, nodes: 0, controllers: false, apiserver_flags: "--etcd-compaction-interval=0 --watch-cache-sizes=secrets#0"}
setup:
- kubectl create namespace shop
- for i in $(seq <<tenants>>); do kubectl -n shop create secret generic tenant-$i; done
- for name in gateway gateway-tls; do kubectl -n shop create secret generic $name; kubectl -n shop label secret $name app=gateway; done
- for name in db smtp token; do kubectl create secret generic $name; done
files:
  ~/watchers.sh: |
    for i in $(seq 10); do (kubectl get secret gateway -n shop -w > /dev/null 2>&1 &); done; sleep 3
    echo Started 10 watches
commands:
- kubectl get secrets -n shop
- sh watchers.sh
steps:
- title: {en: Your turn, ko: 직접 해 보기, ja: やってみましょう}
  text:
    en: etcd serves every list and watch of Secrets, such as `kubectl -n shop get secrets -l app=gateway`. Find out what that costs, and take the load off etcd. `sh watchers.sh` starts 10 watches.
    ko: "`kubectl -n shop get secrets -l app=gateway` 같은 시크릿의 목록 조회와 워치를 모두 etcd가 처리하고 있습니다. 그 비용을 알아내고 etcd의 부하를 덜어 주세요. `sh watchers.sh` 명령은 워치 10개를 시작합니다."
    ja: "`kubectl -n shop get secrets -l app=gateway`など、SecretのリストとWatchをすべてetcdが処理しています。そのコストを調べ、etcdの負荷を減らしてください。`sh watchers.sh`は、10個のWatchを開始します。"
  stage: {view: metrics, tab: cache, open: /etc/kubernetes/manifests/kube-apiserver.yaml, line: 24}
  remember:
    secrets: keys("/registry/secrets/shop/")
    everywhere: size(keys("/registry/secrets/"))
  goals:
  - text:
      en: The number of Secrets that etcd sends when it serves one such list
      ko: etcd가 이 목록 조회를 한 번 처리할 때 보내는 시크릿의 수
      ja: etcdがこのリストを1回処理するときに送るSecretの数
    enter: '[size(was.secrets), size(keys("/registry/secrets/shop/"))]'
    wrong:
    - enter: "2"
      why:
        en: That many match the label. etcd cannot see labels.
        ko: 레이블이 일치하는 수입니다. etcd는 레이블을 알지 못합니다.
        ja: それはラベルが一致する数です。etcdにはラベルが分かりません。
    - enter: was.everywhere
      why:
        en: That includes other namespaces. The namespace is part of the key, so etcd can select by it.
        ko: 다른 네임스페이스까지 포함한 수입니다. 네임스페이스는 키의 일부이므로 etcd가 골라낼 수 있습니다.
        ja: それはほかの名前空間を含む数です。名前空間はキーの一部のため、etcdで絞り込めます。
  - text:
      en: Your latest list of Secrets came from the watch cache
      ko: 마지막으로 조회한 시크릿 목록을 워치 캐시가 처리함
      ja: 最後に取得したSecretのリストが、Watchキャッシュから返された
    cel: <<lists>> != [] && <<lists>>[size(<<lists>>) - 1].served_by == "cache"
    now:
      en: '{string(<<lists>> == [] ? "you have not listed them." : <<lists>>[size(<<lists>>) - 1].served_by == "cache" ? "the cache served it." : "etcd served it.")}'
      ko: '{string(<<lists>> == [] ? "아직 조회하지 않았습니다." : <<lists>>[size(<<lists>>) - 1].served_by == "cache" ? "캐시가 처리했습니다." : "etcd가 처리했습니다.")}'
      ja: '{string(<<lists>> == [] ? "まだ取得していません。" : <<lists>>[size(<<lists>>) - 1].served_by == "cache" ? "キャッシュが処理しました。" : "etcdが処理しました。")}'
  - text:
      en: The watch cache serves 10 open watches on Secrets
      ko: 열려 있는 시크릿 워치 10개를 워치 캐시가 처리함
      ja: Secretに対して開いている10個のWatchを、Watchキャッシュが処理している
    cel: <<cached>> >= 10 && <<open>> >= 10
    now:
      en: 'the cache serves {string(<<cached>> < <<open>> ? <<cached>> : <<open>>)} of {<<open>>} open.'
      ko: '열려 있는 {<<open>>}개 중 {string(<<cached>> < <<open>> ? <<cached>> : <<open>>)}개를 캐시가 처리합니다.'
      ja: '開いている{<<open>>}個のうち、{string(<<cached>> < <<open>> ? <<cached>> : <<open>>)}個をキャッシュが処理しています。'
  keep:
  - text: {en: Every Secret in `shop` is kept, ko: "`shop` 네임스페이스의 시크릿이 모두 유지됨", ja: "`shop`のSecretがすべて残っている"}
    cel: was.secrets.all(k, key(k) != null)
    lost:
      en: A Secret in `shop` has been deleted.
      ko: "`shop` 네임스페이스의 시크릿이 삭제되었습니다."
      ja: "`shop`のSecretが削除されました。"
  - text: {en: The API server has its manifest, ko: API 서버의 매니페스트가 남아 있음, ja: APIサーバーのマニフェストが残っている}
    cel: file("/etc/kubernetes/manifests/kube-apiserver.yaml") != null && file("/etc/kubernetes/manifests/kube-apiserver.yaml").text.contains("--etcd-servers")
    lost:
      en: The manifest is gone, or no longer names etcd.
      ko: 매니페스트가 없어졌거나 etcd의 주소가 빠졌습니다.
      ja: マニフェストが消えたか、etcdのアドレスがなくなりました。
  advice:
  - when: <<cached>> == 0 && requests.exists(r, r.resource == "secrets" && r.target.contains("watch=") && r.served_by == "etcd")
    text:
      en: Those watches went to etcd. Turn the cache on in the manifest, and then start them again.
      ko: 그 워치는 etcd가 처리했습니다. 매니페스트에서 캐시를 켠 다음 워치를 다시 시작하세요.
      ja: そのWatchはetcdが処理しました。マニフェストでキャッシュを有効にしてから、Watchを開き直してください。
  hints:
  - en: Count the Secrets in `shop`. Delete the flag that turns their cache off, and save. After the restart, list them, and run `sh watchers.sh`.
    ko: "`shop`의 시크릿 수를 세세요. 캐시를 끄는 플래그를 지우고 저장하세요. 재시작 후 목록을 조회하고 `sh watchers.sh` 명령을 실행하세요."
    ja: "`shop`のSecretを数えます。キャッシュを無効にしているフラグを削除して保存します。再起動の後、リストを取得し、`sh watchers.sh`を実行してください。"
  - en: "`sed -i '/--watch-cache-sizes/d' /etc/kubernetes/manifests/kube-apiserver.yaml` turns the cache on again."
    ko: "`sed -i '/--watch-cache-sizes/d' /etc/kubernetes/manifests/kube-apiserver.yaml` 명령으로 캐시를 다시 켤 수 있습니다."
    ja: "`sed -i '/--watch-cache-sizes/d' /etc/kubernetes/manifests/kube-apiserver.yaml`で、キャッシュが再び有効になります。"
solution:
- - kubectl -n shop get secrets --no-headers | wc -l
  - sed -i '/--watch-cache-sizes/d' /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 8
  - &list kubectl -n shop get secrets -l app=gateway
  - &watch sh watchers.sh
also:
# Only the size 0 turns a cache off.
- moves:
  - sed -i 's/secrets#0/secrets#100/' /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 8
  - for i in $(seq 10); do kubectl get secrets -A -w > /dev/null & done; sleep 3
refused:
# A flag without its indentation makes the manifest invalid.
- {goal: 2, moves: ["sed -i 's/  \\(- --watch-cache-sizes=secrets#\\)0/\\1100/' /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 8", *list]}
# Without a cache, etcd also serves a list that accepts stale data.
- {goal: 2, moves: ["kubectl get --raw '/api/v1/namespaces/shop/secrets?labelSelector=app%3Dgateway&resourceVersion=0'", *watch]}
- {goal: 1, moves: [{enter: "2", goal: 1}]}
- {keep: 1, moves: ["kubectl -n shop delete secrets -l 'app!=gateway'", *list]}
recap:
  points:
  - en: etcd cannot see labels. Without the watch cache, a list reads every object in the namespace, however few match.
    ko: etcd는 레이블을 알지 못합니다. 워치 캐시가 없으면 일치하는 것이 적어도 네임스페이스의 모든 오브젝트를 읽습니다.
    ja: etcdにはラベルが分かりません。Watchキャッシュがないと、一致するものが少なくても、名前空間のすべてのオブジェクトを読み込みます。
  - en: With the cache, etcd has one watcher per resource per API server, however many clients watch.
    ko: 캐시가 있으면 클라이언트가 아무리 많아도 etcd의 워처는 리소스와 API 서버마다 하나입니다.
    ja: キャッシュがあれば、クライアントの数によらず、etcdのwatcherはリソースとAPIサーバーごとに1個です。
  commands:
  - kubectl get --raw /metrics | grep _list_total
  - kubectl get --raw /metrics | grep list_fetched
