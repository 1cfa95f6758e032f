format: 1
id: cache-challenge
challenge: true
follows: cache
title: {en: Expose a stale list, ko: 오래된 목록 찾아내기, ja: 古いリストを見抜く}
track: reads
essential: true
minutes: 4
variables:
- {name: missed, kind: choice, default: 34, choices: [19, 34, 46]}
expressions:
  runs: commands.filter(c, c.line.contains("dashboard.sh") && !c.line.contains("kubectl"))
  fixed: >-
    commands.exists(c, c.line.contains("dashboard.sh") && c.output.contains("order-<<missed>>") && c.output.contains("order-12"))
    && requests.exists(r, r.resource == "configmaps" && r.verb == "GET" && r.name == "" && r.code == 200 && r.served_by == "etcd")
world: {members: 1, nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
files:
  ~/dashboard.sh: |
    # The list to request
    url='/api/v1/namespaces/default/configmaps?resourceVersion=0'
    # kubectl gets the list, and jq prints its names
    kubectl get --raw "$url" | jq -r '.items[].metadata.name'
setup:
- for n in 12 19 27 34 46 51; do [ $n = <<missed>> ] || kubectl create configmap order-$n; done
- {sleep: 1s}
- {hold: reflector}
# The page names the first write that is held, and shows the last request. Neither may be the order.
- kubectl label configmap order-12 paid=yes
- kubectl create configmap order-<<missed>>
- kubectl get configmap order-12
commands:
- sh dashboard.sh
- kubectl get configmaps
steps:
- title: {en: Your turn, ko: 직접 해 보기, ja: やってみましょう}
  text:
    en: A customer's order is missing from the dashboard, because the watch cache is stuck. First find that order. Then edit `dashboard.sh`, so that it shows every order even now.
    ko: 워치 캐시가 멈춰서 대시보드에 주문 하나가 보이지 않습니다. 먼저 그 주문을 찾으세요. 그런 다음 지금 상태에서도 모든 주문이 보이도록 `dashboard.sh` 파일을 고치세요.
    ja: Watchキャッシュが止まり、ダッシュボードから注文が1件抜けています。まず、その注文を見つけてください。次に、この状態でもすべての注文が表示されるように`dashboard.sh`を編集してください。
  stage: {view: overview, tab: keys, key: /registry/configmaps/default/, open: ~/dashboard.sh}
  remember:
    stale: cached("configmaps", "default")
  goals:
  - text: {en: The missing order, ko: 빠진 주문, ja: 抜けている注文}
    enter: '["order-<<missed>>", "<<missed>>"]'
    wrong:
    - enter: was.stale
      why:
        en: The cache has that one. Compare the original dashboard with `kubectl get configmaps`.
        ko: 그 주문은 캐시에 있습니다. 고치기 전의 대시보드와 `kubectl get configmaps` 결과를 비교하세요.
        ja: その注文はキャッシュにあります。編集前のダッシュボードと、`kubectl get configmaps`の結果を比べてください。
  - text: {en: "`dashboard.sh` prints every order", ko: "`dashboard.sh` 스크립트가 모든 주문을 출력함", ja: "`dashboard.sh`がすべての注文を出力する"}
    cel: <<fixed>>
    now:
      en: '{string(<<fixed>> ? "it does." : <<runs>> == [] ? "not run yet." : "its last run did not.")}'
      ko: '{string(<<fixed>> ? "모두 출력했습니다." : <<runs>> == [] ? "아직 실행하지 않았습니다." : "마지막 실행에서는 빠진 주문이 있었습니다.")}'
      ja: '{string(<<fixed>> ? "すべて出力しました。" : <<runs>> == [] ? "まだ実行していません。" : "前回の実行では、足りない注文がありました。")}'
  keep:
  - text: {en: The cache stays stuck, ko: 캐시가 멈춘 채로 있음, ja: キャッシュが止まったままである}
    cel: cached("configmaps", "default") == was.stale
    lost:
      en: It has caught up, which only hides the dashboard's fault.
      ko: 캐시가 따라잡았습니다. 대시보드의 문제는 가려졌을 뿐입니다.
      ja: キャッシュが追いつきました。これでは、ダッシュボードの問題が隠れるだけです。
  advice:
  - when: last_command.exists(c, c.line.contains("kubectl apply"))
    text:
      en: Apply is for manifests. Press Save, and run `sh dashboard.sh`.
      ko: ‘적용’은 매니페스트용입니다. ‘저장’을 누르고 `sh dashboard.sh` 명령을 실행하세요.
      ja: 「適用」はマニフェスト用です。「保存」を押して、`sh dashboard.sh`を実行してください。
  - when: last_command.exists(c, c.line.matches("^(sh|source) dashboard.sh") && !c.output.contains("order-12"))
    text:
      en: Line 2 must end in `/configmaps'`, with its quote.
      ko: 2번째 줄의 끝은 따옴표까지 포함해 `/configmaps'` 형태여야 합니다.
      ja: 2行目の末尾は、引用符も含めて`/configmaps'`にしてください。
  hints:
  - en: Run both commands, and compare their lists. Then remove the part of the request that skips the check with etcd.
    ko: 두 명령을 실행해 목록을 비교하세요. 그런 다음 요청에서 etcd 확인을 건너뛰게 하는 부분을 지우세요.
    ja: 2つのコマンドを実行し、リストを比べます。次に、リクエストからetcdへの確認を省く部分を削除してください。
  - en: Delete `?resourceVersion=0`, press Save, and run the dashboard.
    ko: "`?resourceVersion=0` 부분을 지우고 ‘저장’을 누른 뒤 대시보드를 실행하세요."
    ja: "`?resourceVersion=0`を削除して「保存」を押し、ダッシュボードを実行してください。"
solution:
- - sh dashboard.sh
  - kubectl get configmaps
  - file: ~/dashboard.sh
    text: |
      # The list to request
      url='/api/v1/namespaces/default/configmaps'
      # kubectl gets the list, and jq prints its names
      kubectl get --raw "$url" | jq -r '.items[].metadata.name'
  - sh dashboard.sh
also:
- moves: [{file: ~/dashboard.sh, text: "kubectl get configmaps\n"}, sh dashboard.sh]
refused:
- {goal: 2, moves: [kubectl apply -f dashboard.sh]}
# The closing quote was deleted too.
- {goal: 2, moves: [{file: ~/dashboard.sh, text: "url='/api/v1/namespaces/default/configmaps\n"}, sh dashboard.sh]}
- {keep: 1, moves: [{release: reflector}, {sleep: 2s}]}
recap:
  points:
  - en: Most lists come from the watch cache, which can fall behind etcd.
    ko: 목록은 대부분 워치 캐시에서 읽으며, 캐시는 etcd보다 뒤처질 수 있습니다.
    ja: リストの大半はWatchキャッシュから返されます。キャッシュは、etcdより遅れることがあります。
  - en: "`kubectl get` first checks the cache against etcd's revision."
    ko: "`kubectl get` 명령으로 조회하면 먼저 캐시를 etcd의 리비전과 비교합니다."
    ja: "`kubectl get`では、先にキャッシュがetcdのリビジョンと照合されます。"
  - en: "`resourceVersion=0` skips that check, and risks a stale read."
    ko: "`resourceVersion=0` 조건은 이 확인을 건너뛰므로 오래된 읽기가 될 수 있습니다."
    ja: "`resourceVersion=0`はこの確認を省くため、古い読み込みになることがあります。"
  commands:
  - kubectl get --raw 'PATH?resourceVersion=0'
  review:
    question:
      en: A write times out. Was it stored?
      ko: 쓰기가 타임아웃되었습니다. 저장되었을까요?
      ja: 書き込みがタイムアウトしました。保存されたでしょうか。
    options:
    - {en: "No", ko: 저장되지 않음, ja: 保存されていない}
    - {en: Maybe, ko: 알 수 없음, ja: 分からない}
    - {en: "Yes", ko: 저장됨, ja: 保存された}
    right: 2
    why:
      en: etcd may still finish it when a quorum returns.
      ko: 쿼럼이 회복되면 etcd가 그 쓰기를 확정할 수도 있습니다.
      ja: クォーラムが回復すると、etcdがその書き込みを確定させることがあります。
