format: 1
id: cache-load
title: {en: Load on the cache, ko: 캐시가 받는 부하, ja: キャッシュが受ける負荷}
track: reads
focused: true
builds_on: [list-watch]
teaches: [metrics]
minutes: 7
question:
  en: A list returns one small object. How much work is that for etcd, with and without the watch cache?
  ko: 작은 오브젝트 하나만 돌려주는 목록 조회는 워치 캐시가 있을 때와 없을 때 etcd에 얼마나 부담이 될까요?
  ja: 結果が1件のリストでも、Watchキャッシュの有無でetcdの負荷は変わる？
expressions:
  manifest: file("/etc/kubernetes/manifests/kube-apiserver.yaml").text
  uncached: file("/etc/kubernetes/manifests/kube-apiserver.yaml").text.matches("(?m)^    - --watch-cache(-sizes=configmaps#0|=false) *$")
  sent: metric("m1", "etcd_network_client_grpc_sent_bytes_total")
  watchers: metric("m1", "etcd_debugging_mvcc_watcher_total")
  open: metric("kube-apiserver", "apiserver_longrunning_requests")
  lists: new_requests.filter(r, r.resource == "configmaps" && r.verb == "GET" && r.name == "" && r.code == 200 && !r.target.contains("watch="))
  watches: new_requests.filter(r, r.resource == "configmaps" && r.code == 200 && r.target.contains("watch="))
world: {members: 1, nodes: 0, controllers: false, apiserver_flags: "--watch-cache-sizes=configmaps#100"}
files:
  ~/poll.sh: |
    for i in $(seq 20); do kubectl get configmaps -l sale=yes --no-headers; sleep 0.3; done; sleep 1
  ~/watchers.sh: |
    for i in $(seq 20); do (kubectl get configmap mug -w > /dev/null 2>&1 &); done; sleep 3
    echo Started 20 watches
setup:
- seq 3000 > /tmp/rows; for i in $(seq 19); do kubectl create configmap item-$i --from-file=/tmp/rows; done; rm /tmp/rows
- kubectl create configmap mug && kubectl label configmap mug sale=yes
- {sleep: 30s}
steps:
- title: {en: "Who does the work of a list?", ko: "목록 조회는 누가 처리할까요?", ja: リストを処理するのは誰か}
  text:
    en: "Of your shop's 20 ConfigMaps, only `mug` has the label `sale=yes`. `poll.sh` lists by that label 20 times. The picture has *metrics*: numbers that etcd and the API server report."
    ko: 상점의 컨피그맵 20개 중 `sale=yes` 레이블이 있는 것은 `mug`뿐입니다. `poll.sh`는 이 레이블로 목록을 20회 조회합니다. 그림은 etcd와 API 서버가 보고하는 수치인 *메트릭*입니다.
    ja: ショップの20個のConfigMapのうち、ラベル`sale=yes`があるのは`mug`だけです。`poll.sh`は、このラベルでリストを20回取得します。図は、etcdとAPIサーバーが報告する数値である*メトリクス*です。
  stage: &charts {view: metrics, tab: cache}
  freeze: true
  remember:
    sent: <<sent>>
  actions:
  - run: sh poll.sh
    typed: true
    text: {en: Run it., ko: 실행하세요., ja: 実行してください。}
    cel: <<lists>>.filter(r, r.served_by == "cache").size() >= 20 && new_commands != []
  - find: {metric: apiserver_cache_list_total}
    text:
      en: Select the metric that counted your lists
      ko: 방금 한 목록 조회를 센 메트릭을 선택하세요
      ja: 今のリスト取得を数えたメトリクスを選んでください
    caption:
      en: Which metric counted those lists?
      ko: 이 목록 조회를 센 메트릭은 무엇일까요?
      ja: このリスト取得を数えたメトリクスはどれでしょうか。
    hints:
    - en: Two of them count lists. Which one rose?
      ko: 목록 조회를 세는 메트릭은 두 개입니다. 어느 쪽이 올랐나요?
      ja: リストを数えるものは2つあります。増えたのはどちらでしょうか。
    wrong:
    - find: {metric: apiserver_storage_list_total}
      why:
        en: That counts the lists that were read from etcd. Your 20 did not raise it.
        ko: etcd에서 읽은 목록을 세는 메트릭입니다. 방금 한 20회는 여기에 집계되지 않았습니다.
        ja: etcdから読み込んだリストを数えるメトリクスです。今の20回では増えていません。
    - find: {metric: etcd_network_client_grpc_sent_bytes_total}
      why: {en: "That counts bytes, not lists.", ko: 목록이 아니라 바이트를 세는 메트릭입니다., ja: リストではなく、バイト数のメトリクスです。}
  keep:
  - &one
    text:
      en: Only `mug` has the label `sale=yes`
      ko: "`sale=yes` 레이블이 `mug`에만 있음"
      ja: ラベル`sale=yes`が`mug`にだけある
    cel: objects("configmaps", "default").filter(o, has(o.metadata.labels) && "sale" in o.metadata.labels && o.metadata.labels.sale == "yes").map(o, o.metadata.name) == ["mug"]
    lost: {en: That has changed., ko: 레이블이 바뀌었습니다., ja: ラベルが変わりました。}
  - &counters
    text: {en: etcd keeps running, ko: etcd가 계속 실행 중임, ja: etcdが動き続けている}
    cel: members[0].role != "stopped" && processes.exists(p, p.name == "m1" && p.starts == 1)
    lost:
      en: etcd has been stopped, which resets its metrics.
      ko: etcd가 중지되어 메트릭이 초기화됩니다.
      ja: etcdが停止したため、メトリクスがリセットされます。
  - &cached
    text: {en: ConfigMaps have a watch cache, ko: 컨피그맵의 워치 캐시가 켜져 있음, ja: ConfigMapのWatchキャッシュが有効である}
    cel: '!<<manifest>>.matches("configmaps#0|--watch-cache=false")'
    lost:
      en: The watch cache has been turned off. This step needs it.
      ko: 워치 캐시가 꺼졌습니다. 여기서는 캐시가 필요합니다.
      ja: Watchキャッシュが無効になりました。このステップには必要です。
  after:
    en: The watch cache picked the match in memory. etcd sent only {format_size(int(<<sent>> - was.sent))} in all.
    ko: 워치 캐시가 메모리에서 일치하는 것을 골랐습니다. etcd가 보낸 양은 모두 {format_size(int(<<sent>> - was.sent))}뿐입니다.
    ja: Watchキャッシュがメモリ上で一致するものを選びました。etcdが送信したのは、合計{format_size(int(<<sent>> - was.sent))}だけです。
- title: {en: "What does a watch cost etcd?", ko: "워치는 etcd에 얼마나 부담이 될까요?", ja: Watchはetcdの負荷になるか}
  text:
    en: In a real cluster, every kubelet and controller keeps watches open. `sh watchers.sh` starts 20. Before that, etcd has {int(was.before)} watchers, all from the API server.
    ko: 실제 클러스터에서는 모든 kubelet과 컨트롤러가 워치를 열어 둡니다. `sh watchers.sh` 명령은 워치 20개를 시작합니다. 그 전에 etcd의 워처는 {int(was.before)}개이며, 모두 API 서버의 것입니다.
    ja: 実際のクラスターでは、kubeletやコントローラーがWatchを開き続けます。`sh watchers.sh`は、20個のWatchを開始します。その前のetcdのwatcherは{int(was.before)}個で、すべてAPIサーバーのものです。
  stage: *charts
  freeze: true
  remember:
    sent_cached: <<sent>>
    before: <<watchers>>
  actions:
  - goal: new_commands != [] && size(<<watches>>) >= 20 && <<open>> >= 20.0
    text: {en: Run that script, ko: 그 스크립트를 실행하세요, ja: そのスクリプトを実行してください}
    hints:
    - {en: "`sh watchers.sh`", ko: "`sh watchers.sh`", ja: "`sh watchers.sh`"}
    solution: &watch [sh watchers.sh]
    taps: [{text: {en: Start the watches, ko: 워치 시작하기, ja: Watchを開始する}, moves: *watch}]
  - enter: int(<<watchers>>)
    text: &count
      en: How many watchers does etcd have now?
      ko: 이제 etcd의 워처는 몇 개일까요?
      ja: 現在のetcdのwatcherの数を入力してください。
    hints: &row
    - {en: Read the second row of the picture., ko: 그림의 두 번째 행을 읽으세요., ja: 図の2行目を読んでください。}
    wrong:
    - enter: int(was.before) + 20
      why:
        en: Did that number rise? Read it in the picture.
        ko: 그 수가 정말 늘었을까요? 그림에서 확인하세요.
        ja: その数は本当に増えたでしょうか。図で確認してください。
    - &clients
      enter: int(<<open>>)
      why:
        en: Those are the watches that the API server serves.
        ko: 그것은 API 서버가 처리하는 워치의 수입니다.
        ja: それは、APIサーバーが処理しているWatchの数です。
  keep: [*one, *counters, *cached]
  claims: [<<watchers>> == was.before]
  evidence: {metric: etcd_debugging_mvcc_watcher_total}
  after:
    en: Not one more. The watch cache was already watching all ConfigMaps, and serves every client from that one watch.
    ko: 하나도 늘지 않았습니다. 워치 캐시가 이미 모든 컨피그맵을 워치하고 있고, 그 워치 하나로 모든 클라이언트를 처리합니다.
    ja: 1つも増えていません。WatchキャッシュがすでにすべてのConfigMapをWatchしていて、その1つで全クライアントに応じます。
- title: {en: "The same lists, without the cache", ko: 캐시 없이 같은 목록 조회하기, ja: キャッシュなしで同じリストを取得する}
  text:
    en: The editor has the API server's flags. Saving them restarts it, which ends your watches.
    ko: 편집기에 API 서버의 플래그가 있습니다. 저장하면 API 서버가 재시작되고 워치도 끝납니다.
    ja: エディターにAPIサーバーのフラグがあります。保存するとAPIサーバーが再起動し、Watchも終了します。
  caption:
    en: A flag of the API server turns off the cache of ConfigMaps.
    ko: API 서버의 플래그로 컨피그맵의 캐시를 끕니다.
    ja: APIサーバーのフラグで、ConfigMapのキャッシュを無効にします。
  stage: {view: metrics, tab: cache, open: /etc/kubernetes/manifests/kube-apiserver.yaml, line: 23}
  freeze: true
  remember:
    sent_uncached: <<sent>>
    manifest: <<manifest>>
    starts: processes.filter(p, p.name == "kube-apiserver")[0].starts
  predict:
    question:
      en: One ConfigMap matches. What does etcd send for each list?
      ko: 일치하는 컨피그맵은 하나입니다. etcd는 목록마다 무엇을 보낼까요?
      ja: 一致するConfigMapは1個です。etcdはリストごとに何を送るでしょうか。
    options:
    - {en: The matching ConfigMap, ko: 일치하는 컨피그맵, ja: 一致するConfigMap}
    - {en: "All keys, and the matching value", ko: "키는 전부, 값은 일치하는 것만", ja: すべてのキーと、一致する値}
    - {en: Every ConfigMap in the namespace, ko: 네임스페이스의 모든 컨피그맵, ja: 名前空間のすべてのConfigMap}
    right: 3
    why:
      en: etcd cannot see labels, so the API server must fetch and decode every object.
      ko: etcd는 레이블을 알지 못하므로 API 서버가 모든 오브젝트를 가져와 디코딩해야 합니다.
      ja: etcdにはラベルが分からないため、APIサーバーがすべてのオブジェクトを取得してデコードします。
  actions:
  - goal: <<uncached>>
    text:
      en: "Turn the cache of ConfigMaps off: set its size to 0, and press Save"
      ko: 컨피그맵의 캐시를 끄세요. 크기를 0으로 바꾸고 저장하면 됩니다
      ja: ConfigMapのキャッシュを無効にします。サイズを0にして、保存してください
    hints:
    - en: Near the end of the file, change `#100` to `#0`.
      ko: 파일 끝부분의 `#100`을 `#0`으로 바꾸세요.
      ja: ファイルの終わり近くにある`#100`を`#0`にしてください。
    solution: &off ["sed -i 's/#100/#0/' /etc/kubernetes/manifests/kube-apiserver.yaml"]
    taps: [{text: {en: Turn it off, ko: 끄기, ja: 無効にする}, moves: *off}]
  - wait: apiservers[0].ready && processes.exists(p, p.name == "kube-apiserver" && p.starts > was.starts)
    text: {en: Wait for the API server to restart, ko: API 서버가 재시작할 때까지 기다리세요, ja: APIサーバーの再起動を待ってください}
  - goal: <<lists>>.filter(r, r.served_by == "etcd").size() >= 20 && new_commands != []
    text: {en: Repeat the 20 lists, ko: 목록 조회 20회를 반복하세요, ja: 20回のリスト取得を、もう一度行ってください}
    hints:
    - {en: "`sh poll.sh`", ko: "`sh poll.sh`", ja: "`sh poll.sh`"}
    solution: &poll [sh poll.sh]
    taps: [{text: {en: List them, ko: 목록 조회, ja: リストを取得する}, moves: *poll}]
  keep: [*one, *counters]
  advice:
  - when: <<manifest>> != was.manifest && !<<uncached>>
    text:
      en: The line must be `- --watch-cache-sizes=configmaps#0`, indented like the other flags.
      ko: 그 줄은 다른 플래그와 같은 들여쓰기로 `- --watch-cache-sizes=configmaps#0`이어야 합니다.
      ja: その行は、ほかのフラグと同じ字下げで`- --watch-cache-sizes=configmaps#0`にしてください。
  evidence: {metric: etcd_network_client_grpc_sent_bytes_total}
  after:
    en: etcd sent {format_size(int(<<sent>> - was.sent_uncached))} without the cache, and {format_size(int(was.sent_cached - was.sent))} with it.
    ko: etcd가 보낸 양은 캐시가 없을 때 {format_size(int(<<sent>> - was.sent_uncached))}, 있을 때 {format_size(int(was.sent_cached - was.sent))}입니다.
    ja: etcdの送信量は、キャッシュなしでは{format_size(int(<<sent>> - was.sent_uncached))}、ありでは{format_size(int(was.sent_cached - was.sent))}でした。
- title: {en: "The same watches, without the cache", ko: 캐시 없이 같은 워치 열기, ja: キャッシュなしで同じWatchを開く}
  text:
    en: Just after the restart, etcd had {int(was.watchers)} watchers.
    ko: 재시작 직후 etcd의 워처는 {int(was.watchers)}개였습니다.
    ja: 再起動の直後、etcdのwatcherは{int(was.watchers)}個でした。
  stage: *charts
  remember:
    watchers: <<watchers>>
  actions:
  - goal: new_commands != [] && size(<<watches>>.filter(r, r.served_by == "etcd")) >= 20 && <<open>> >= 20.0
    text: {en: Start the 20 watches again, ko: 워치 20개를 다시 시작하세요, ja: 20個のWatchを、もう一度開始してください}
    hints:
    - {en: "`sh watchers.sh`", ko: "`sh watchers.sh`", ja: "`sh watchers.sh`"}
    solution: *watch
    taps: [{text: {en: Start the watches, ko: 워치 시작하기, ja: Watchを開始する}, moves: *watch}]
  - enter: int(<<watchers>>)
    text: *count
    hints: *row
    wrong: [*clients]
  keep:
  - *one
  - text: {en: ConfigMaps have no watch cache, ko: 컨피그맵의 워치 캐시가 꺼져 있음, ja: ConfigMapのWatchキャッシュが無効である}
    cel: <<manifest>>.matches("configmaps#0|--watch-cache=false")
    lost: {en: The flag is no longer in the manifest., ko: 매니페스트에서 플래그가 없어졌습니다., ja: マニフェストからフラグがなくなりました。}
  claims: [<<watchers>> >= was.watchers + 20.0]
  evidence: {metric: etcd_debugging_mvcc_watcher_total}
  after:
    en: Each watch now has its own watcher in etcd, which gets its own copy of a change. With the cache, etcd sends one copy to each API server, however many clients watch.
    ko: 이제 워치마다 etcd에 워처가 생기고, 변경도 워처마다 따로 전송됩니다. 캐시가 있으면 클라이언트가 아무리 많아도 etcd는 API 서버마다 한 번만 보냅니다.
    ja: 今度はWatchごとにetcdのwatcherができ、変更もそれぞれに送られます。キャッシュがあれば、クライアントの数によらず、etcdはAPIサーバーごとに1回送るだけです。
refused:
- {step: 3, goal: 1, moves: ["sed -i 's/#100/#1/' /etc/kubernetes/manifests/kube-apiserver.yaml"]}
- {step: 4, goal: 1, moves: [sh poll.sh]}
