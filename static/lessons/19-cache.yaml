format: 1
id: cache
title: {en: Watch cache, ko: 워치 캐시, ja: Watchキャッシュ}
track: reads
essential: true
teaches: [watch-cache, stale]
minutes: 6
question:
  en: Why can a list be out of date?
  ko: 목록이 최신이 아닐 수 있는 이유는 무엇일까요?
  ja: 古いリストが返ることがあるのはなぜ？
expressions:
  # The ConfigMaps that etcd has and the cache lacks.
  missing: keys("/registry/configmaps/default/").map(k, k.split("/")[4]).filter(name, !(name in cached("configmaps", "default")))
  lists: new_requests.filter(r, r.resource == "configmaps" && r.verb == "GET" && r.name == "" && r.code == 200 && !r.target.contains("watch="))
world: {members: 1, nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
setup:
- kubectl create configmap order-1
files:
  ~/dashboard.sh: |
    # The list to request
    url='/api/v1/namespaces/default/configmaps?resourceVersion=0'
    # kubectl gets the list, and jq prints its names
    kubectl get --raw "$url" | jq -r '.items[].metadata.name'
steps:
- title: {en: Where does a list come from?, ko: 목록은 어디에서 올까요?, ja: リストはどこから来るか}
  text:
    en: Your shop stores its orders as ConfigMaps. The API server keeps a copy of them in memory, its *watch cache*.
    ko: 상점은 주문을 컨피그맵으로 저장합니다. API 서버는 그 사본을 메모리의 *워치 캐시*(watch cache)에 보관합니다.
    ja: ショップは、注文をConfigMapとして保存しています。APIサーバーは、そのコピーをメモリ上の*Watchキャッシュ*(watch cache)に保持します。
  caption:
    en: The API server keeps a copy of the shop's orders in memory, its *watch cache*.
    ko: API 서버는 상점 주문의 사본을 메모리의 *워치 캐시*에 둡니다.
    ja: APIサーバーは、ショップの注文のコピーをメモリ上の*Watchキャッシュ*に持ちます。
  stage: &cache {view: overview, tab: keys, key: /registry/configmaps/default/, cache: configmaps}
  actions:
  - goal: <<lists>>.exists(r, r.served_by == "cache" && !r.target.contains("resourceVersion="))
    text: &list {en: List the ConfigMaps with kubectl, ko: kubectl로 컨피그맵 목록을 조회하세요, ja: kubectlでConfigMapのリストを取得してください}
    caption:
      en: kubectl lists the orders.
      ko: kubectl이 주문 목록을 조회합니다.
      ja: kubectlが注文の一覧を取得します。
    hints: &how
    - {en: &get "`kubectl get configmaps`", ko: *get, ja: *get}
    solution: &listed [kubectl get configmaps]
    taps: &tap [{text: {en: List them, ko: 목록 조회, ja: リストを取得}, moves: *listed}]
  evidence: {output: order-1}
  after:
    en: The orders came from the cache. etcd sent only its current revision, so that the cache could check that it was up to date.
    ko: 주문 목록은 캐시에서 읽었습니다. etcd는 캐시가 최신인지 확인할 수 있도록 현재 리비전만 보냈습니다.
    ja: 注文はキャッシュから返されました。etcdが送ったのは、キャッシュが最新かどうかを確かめるための現在のリビジョンだけです。
- title: {en: What if the cache falls behind?, ko: 캐시가 뒤처지면 어떻게 될까요?, ja: キャッシュが遅れたら}
  text:
    en: etcd reports each write to the cache. A busy server can delay those updates. Here, you suspend them.
    ko: etcd는 쓰기가 있을 때마다 캐시에 알립니다. 서버의 부하가 높으면 이 갱신이 늦어질 수 있습니다. 여기서는 직접 멈춰 봅니다.
    ja: etcdは、書き込みのたびにキャッシュへ通知します。サーバーの負荷が高いと、この更新は遅れることがあります。ここでは手動で止めます。
  caption:
    en: A busy server can delay the cache's updates.
    ko: 서버가 바쁘면 캐시 갱신이 늦어질 수 있습니다.
    ja: サーバーが忙しいと、キャッシュの更新が遅れることがあります。
  stage: *cache
  actions:
  - control: {hold: reflector}
    text: {en: Suspend the cache's updates, ko: 캐시 갱신을 일시 중단하세요, ja: キャッシュの更新をサスペンドしてください}
    caption:
      en: Here, the updates stop.
      ko: 여기서는 갱신을 멈춥니다.
      ja: ここでは、更新を止めます。
  - goal: >-
      <<missing>> != [] && requests.exists(r, r.resource == "configmaps" && r.verb == "POST" && "etcd-watch" in r.stages && !("watch-cache" in r.stages))
    text:
      en: A customer orders. Create the ConfigMap `order-2`
      ko: 새 주문이 들어왔습니다. `order-2` 컨피그맵을 생성하세요
      ja: 新しい注文です。ConfigMap `order-2`を作成してください
    caption:
      en: A customer orders.
      ko: 손님이 주문합니다.
      ja: お客さんが注文します。
    hints:
    - {en: &create "`kubectl create configmap order-2`", ko: *create, ja: *create}
    solution: &order [kubectl create configmap order-2]
    taps: [{text: {en: Create it, ko: 생성하기, ja: 作成する}, moves: *order}]
  keep:
  - text: {en: The cache misses the new order, ko: 캐시가 새 주문을 받지 못함, ja: 新しい注文がキャッシュに届かない}
    cel: <<missing>> != [] || !("order-2" in cached("configmaps", "default"))
    lost: {en: Its updates were not suspended., ko: 캐시 갱신이 멈춰 있지 않았습니다., ja: キャッシュの更新が止まっていませんでした。}
  claims: ['<<missing>> != []']
  evidence: {part: picture}
  after:
    en: etcd has the order, but the cache does not.
    ko: 이 주문은 etcd에는 있지만 캐시에는 없습니다.
    ja: この注文はetcdにはありますが、キャッシュにはありません。
- title: {en: What does the dashboard show?, ko: 대시보드에는 무엇이 보일까요?, ja: ダッシュボードには何が出るか}
  text:
    en: The script `dashboard.sh` lists your orders. For speed, its request ends in `resourceVersion=0`, which means "do not check with etcd".
    ko: "`dashboard.sh` 스크립트는 주문 목록을 보여 줍니다. 속도를 위해 요청 끝에 `resourceVersion=0` 조건을 붙이는데, ‘etcd에 확인하지 않아도 된다’는 뜻입니다."
    ja: "`dashboard.sh`は、注文のリストを表示するスクリプトです。高速化のため、リクエストの末尾に`resourceVersion=0`を付けています。「etcdへの確認は不要」という意味です。"
  caption:
    en: "`dashboard.sh` lists the orders with `resourceVersion=0`, which means \"do not check with etcd\"."
    ko: "`dashboard.sh` 스크립트는 ‘etcd에 확인하지 않음’을 뜻하는 `resourceVersion=0`으로 주문을 조회합니다."
    ja: "`dashboard.sh`は、「etcdに確認しない」という意味の`resourceVersion=0`で注文を取得します。"
  figure: {view: overview, tab: keys, key: /registry/configmaps/default/, cache: configmaps, open: ~/dashboard.sh, line: 2}
  stage: {view: overview, tab: keys, key: /registry/configmaps/default/, cache: configmaps, open: ~/dashboard.sh}
  predict:
    question: {en: What does it print?, ko: 무엇이 출력될까요?, ja: 何が出力されるでしょうか。}
    options:
    - {en: The old list, ko: 예전 목록, ja: 古いリスト}
    - {en: "The old list, with a warning", ko: 예전 목록과 경고, ja: 古いリストと警告}
    - {en: Every order, ko: 모든 주문, ja: すべての注文}
    right: 1
    why:
      en: Your new order is missing, and nothing warns you. A response that lacks a recent write is a *stale read*.
      ko: 새 주문이 빠졌는데 경고도 없습니다. 이렇게 최근 쓰기가 빠진 응답을 *오래된 읽기*(stale read)라고 합니다.
      ja: 新しい注文が抜けていますが、警告はありません。最近の書き込みを含まない応答を、*古い読み込み*(stale read)と呼びます。
  actions:
  - run: sh dashboard.sh
    typed: true
    text: {en: Run the dashboard., ko: 대시보드를 실행하세요., ja: ダッシュボードを実行してください。}
    cel: <<lists>>.exists(r, r.served_by == "cache" && r.target.contains("resourceVersion=0"))
  keep:
  - &behind
    text: {en: The cache stays behind, ko: 캐시가 뒤처진 채로 있음, ja: キャッシュが遅れたままである}
    cel: <<missing>> != []
    lost: {en: It has caught up., ko: 캐시가 따라잡았습니다., ja: キャッシュが追いつきました。}
  claims: ['<<missing>> != []']
  evidence: {output: order-1}
- title: {en: Is `kubectl get` stale too?, ko: "`kubectl get`도 오래된 목록을 보여 줄까요?", ja: "`kubectl get`の結果も古いのか"}
  text:
    en: The cache is still behind. `kubectl get` sends the same request, but without `resourceVersion=0`.
    ko: 캐시는 아직 뒤처져 있습니다. `kubectl get` 명령은 같은 요청을 `resourceVersion=0` 조건 없이 보냅니다.
    ja: キャッシュはまだ遅れています。`kubectl get`は、同じリクエストを`resourceVersion=0`なしで送ります。
  caption:
    en: The cache is still behind. `kubectl get` sends no `resourceVersion=0`.
    ko: 캐시는 아직 뒤처져 있습니다. `kubectl get` 명령은 `resourceVersion=0`을 보내지 않습니다.
    ja: キャッシュはまだ遅れています。`kubectl get`は`resourceVersion=0`を送りません。
  stage: *cache
  predict:
    question: {en: What does it print?, ko: 무엇이 출력될까요?, ja: 何が出力されるでしょうか。}
    options:
    - {en: The old list, ko: 예전 목록, ja: 古いリスト}
    - {en: An error, ko: 오류, ja: エラー}
    - {en: Every order, ko: 모든 주문, ja: すべての注文}
    right: 3
    why:
      en: The API server saw that the cache was behind. It waited 3 seconds, and then read the orders from etcd.
      ko: API 서버는 캐시가 뒤처졌음을 알아채고, 3초 기다린 뒤 etcd에서 주문을 읽었습니다.
      ja: APIサーバーはキャッシュの遅れに気付き、3秒待ってからetcdの注文を読み込みました。
  actions:
  - goal: <<lists>>.exists(r, r.served_by == "etcd" && "cache-wait" in r.stages)
    text: *list
    hints: *how
    solution: *listed
    taps: *tap
  keep: [*behind]
  claims: ['<<missing>> != []']
  evidence: {output: order-}
also:
- {step: 2, moves: [{hold: reflector}, kubectl create cm 42]}
refused:
- {step: 2, keep: 1, moves: *order}
- {step: 3, keep: 1, moves: [{release: reflector}, {sleep: 2s}]}
- {step: 4, goal: 1, moves: [sh dashboard.sh]}
