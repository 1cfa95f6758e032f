format: 1
id: cache-load
title: {en: Load on the cache, ko: 캐시가 받는 부하, ja: キャッシュが受ける負荷}
track: reads
builds_on: [list-watch]
minutes: 7
question:
  en: A list returns one small object. How much work is that for etcd, with and without the watch cache?
  ko: 목록 조회가 작은 오브젝트 하나를 반환합니다. 워치 캐시가 있을 때와 없을 때 etcd는 얼마나 일할까요?
  ja: リストが小さなオブジェクトを1個返します。Watchキャッシュの有無で、etcdの仕事量はどれだけ変わるでしょうか。
expressions:
  manifest: file("/etc/kubernetes/manifests/kube-apiserver.yaml").text
  uncached: file("/etc/kubernetes/manifests/kube-apiserver.yaml").text.matches("(?m)^    - --watch-cache(-sizes=configmaps#0|=false) *$")
  sent: metric("m1", "etcd_network_client_grpc_sent_bytes_total")
  watchers: metric("m1", "etcd_debugging_mvcc_watcher_total")
  open: metric("kube-apiserver", "apiserver_longrunning_requests")
  lists: new_requests.filter(r, r.resource == "configmaps" && r.verb == "GET" && r.name == "" && r.code == 200 && !r.target.contains("watch="))
  watches: new_requests.filter(r, r.resource == "configmaps" && r.code == 200 && r.target.contains("watch="))
world: {members: 1, nodes: 0, controllers: false}
setup:
- seq 3000 > /tmp/rows; for i in $(seq 19); do kubectl create configmap report-$i --from-file=/tmp/rows; done; rm /tmp/rows
- kubectl create configmap web --from-literal=color=blue && kubectl label configmap web app=web
- {sleep: 30s}
steps:
- title: {en: "Who does the work of a list?", ko: "목록 조회는 누가 처리할까요?", ja: リストを処理するのは誰か}
  text:
    en: Of {size(keys("/registry/configmaps/default/"))} ConfigMaps, only one has the label `app=web`. A client polls for it.
    ko: 컨피그맵 {size(keys("/registry/configmaps/default/"))}개 중 하나에만 `app=web` 레이블이 있습니다. 클라이언트가 이 컨피그맵을 반복해서 조회합니다.
    ja: '{size(keys("/registry/configmaps/default/"))}個のConfigMapのうち、ラベル`app=web`が付いているのは1個だけです。クライアントが、これを繰り返し取得します。'
  stage: {view: metrics, tab: cache}
  keep:
  - &one
    text:
      en: Only `web` has the label `app=web`
      ko: "`web` 컨피그맵에만 `app=web` 레이블이 있음"
      ja: "`web`だけにラベル`app=web`がある"
    cel: objects("configmaps", "default").filter(o, has(o.metadata.labels) && "app" in o.metadata.labels && o.metadata.labels.app == "web").map(o, o.metadata.name) == ["web"]
    lost:
      en: "`web` is no longer the one ConfigMap with that label."
      ko: "`web` 컨피그맵에 그 레이블이 없거나, 다른 컨피그맵에도 있습니다."
      ja: そのラベルが`web`にないか、ほかのConfigMapにも付いています。
  - &counters
    text:
      en: etcd keeps running
      ko: etcd가 계속 실행 중임
      ja: etcdが動き続けている
    cel: members[0].role != "stopped" && processes.exists(p, p.name == "m1" && p.starts == 1)
    lost:
      en: etcd has been stopped, which resets its metrics.
      ko: etcd가 중지되어 메트릭이 초기화됩니다.
      ja: etcdが停止したため、メトリクスがリセットされます。
  - &cached
    text:
      en: ConfigMaps have a watch cache
      ko: 컨피그맵의 워치 캐시가 켜져 있음
      ja: ConfigMapのWatchキャッシュが有効である
    cel: '!<<manifest>>.matches("configmaps#0|--watch-cache=false")'
    lost:
      en: The watch cache has been turned off. This step needs it.
      ko: 워치 캐시가 꺼졌습니다. 여기서는 캐시가 필요합니다.
      ja: Watchキャッシュが無効になりました。このステップには必要です。
  freeze: true
  remember:
    sent: <<sent>>
  actions:
  - run: for i in $(seq 20); do kubectl get cm -l app=web; sleep 0.3; done; sleep 1
    text: {en: List it 20 times, ko: 목록을 20회 조회하세요, ja: リストを20回取得してください}
    cel: <<lists>>.filter(r, r.served_by == "cache").size() >= 20
  - find: {metric: apiserver_cache_list_total}
    text:
      en: Select the title of the chart that counted your lists
      ko: 방금 한 목록 조회가 집계된 차트의 제목을 선택하세요
      ja: 今のリスト取得が集計されたグラフのタイトルを選択してください
    hints:
    - en: Two charts count lists. Compare their current values.
      ko: 목록을 세는 차트는 2개입니다. 현재 값을 비교하세요.
      ja: リストを数えるグラフは2個あります。現在の値を比べてください。
    wrong:
    - find: {metric: apiserver_storage_list_total}
      why:
        en: That counts the lists that were read from etcd. Your 20 did not raise it.
        ko: etcd에서 읽은 목록을 세는 차트입니다. 방금 한 20회는 여기에 집계되지 않았습니다.
        ja: etcdから読み込んだリストを数えるグラフです。今の20回では増えていません。
    - find: {metric: etcd_network_client_grpc_sent_bytes_total}
      why:
        en: That counts bytes, not lists.
        ko: 목록이 아니라 바이트를 세는 차트입니다.
        ja: リストではなく、バイト数のグラフです。
  after:
    en: The watch cache picked the match in memory. etcd sent only {format_size(int(<<sent>> - was.sent))} in all.
    ko: 워치 캐시가 메모리에서 일치하는 것을 골랐습니다. etcd가 보낸 양은 모두 {format_size(int(<<sent>> - was.sent))}뿐입니다.
    ja: Watchキャッシュがメモリ上で一致するものを選びました。etcdが送信したのは、合計{format_size(int(<<sent>> - was.sent))}だけです。
- title: {en: "What does a watch cost etcd?", ko: "워치는 etcd에 얼마나 부담이 될까요?", ja: Watchがetcdにかける負荷}
  text:
    en: Every kubelet and controller keeps watches open. etcd calls each watch that it serves a *watcher*.
    ko: kubelet과 컨트롤러는 모두 워치를 열어 둡니다. etcd는 자신이 처리하는 워치를 *워처*(watcher)라고 부릅니다.
    ja: kubeletやコントローラーは、どれもWatchを開いたままにします。etcdは、自分が処理するWatchを*watcher*と呼びます。
  stage: {view: metrics, tab: cache}
  keep: [*one, *counters, *cached]
  freeze: true
  remember:
    sent_cached: <<sent>>
    before: <<watchers>>
  predict:
    question:
      en: You start 20 watches with kubectl. How many watchers does etcd gain?
      ko: kubectl로 워치 20개를 열면 etcd의 워처는 몇 개 늘어날까요?
      ja: kubectlでWatchを20個開くと、etcdのwatcherは何個増えるでしょうか。
    options:
    - {en: None, ko: 늘지 않음, ja: 増えない}
    - {en: "One, which they share", ko: 함께 쓰는 1개, ja: 共有する1個}
    - {en: "20, one for each", ko: 하나씩 20개, ja: 1個ずつ、計20個}
    right: 1
    why:
      en: The watch cache was already watching all ConfigMaps.
      ko: 워치 캐시는 이미 모든 컨피그맵을 워치하고 있었습니다.
      ja: Watchキャッシュは、すでにすべてのConfigMapをWatchしていました。
  actions:
  - run: for i in $(seq 20); do kubectl get cm web -w > /dev/null & done; sleep 3
    text: {en: Start 20 watches, ko: 워치 20개를 시작하세요, ja: Watchを20個開始してください}
    cel: size(new_commands) > 0 && size(<<watches>>) >= 20 && <<open>> >= 20.0
  - find: {metric: apiserver_longrunning_requests}
    text:
      en: Select the chart that shows who serves them
      ko: 이 워치를 누가 처리하는지 보여 주는 차트를 선택하세요
      ja: このWatchを誰が処理しているかが分かるグラフを選択してください
    hints:
    - en: One line rose by 20. Names that start with `apiserver_` are measured in kube-apiserver.
      ko: 20만큼 올라간 선이 있습니다. 이름이 `apiserver_` 접두사로 시작하면 kube-apiserver의 메트릭입니다.
      ja: 20増えた線があります。名前が`apiserver_`で始まるものは、kube-apiserverのメトリクスです。
    wrong:
    - find: {metric: etcd_debugging_mvcc_watcher_total}
      why:
        en: Those are etcd's watchers. Did that line rise by 20?
        ko: etcd의 워처 수입니다. 이 선이 20만큼 올라갔나요?
        ja: etcdのwatcherの数です。この線は20増えたでしょうか。
    - find: {metric: apiserver_watch_events_total}
      why:
        en: That counts the events that were sent, not the watches that are open.
        ko: 열려 있는 워치가 아니라 전송된 이벤트를 세는 차트입니다.
        ja: 開いているWatchではなく、送信したイベントを数えるグラフです。
  claims: [<<watchers>> == was.before]
  evidence: {metric: etcd_debugging_mvcc_watcher_total}
  after:
    en: etcd still has {int(<<watchers>>)} watchers. That number depends on the resources, not on the clients.
    ko: etcd의 워처는 그대로 {int(<<watchers>>)}개입니다. 이 수는 클라이언트가 아니라 리소스의 수를 따릅니다.
    ja: etcdのwatcherは{int(<<watchers>>)}個のままです。この数は、クライアントではなくリソースの数で決まります。
- title: {en: "The same lists, without the cache", ko: 캐시 없이 같은 목록 조회하기, ja: キャッシュなしで同じリスト}
  text:
    en: Now turn off the watch cache of ConfigMaps. kube-apiserver restarts when its manifest changes, which ends your watches.
    ko: 이제 컨피그맵의 워치 캐시를 끕니다. 매니페스트가 바뀌면 kube-apiserver가 재시작되므로 열어 둔 워치는 끝납니다.
    ja: 次に、ConfigMapのWatchキャッシュを無効にします。マニフェストを変更するとkube-apiserverが再起動するため、開いていたWatchは終了します。
  stage: {view: metrics, tab: cache, open: /etc/kubernetes/manifests/kube-apiserver.yaml, line: 11}
  keep: [*one, *counters]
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
      en: etcd cannot see labels, so kube-apiserver must fetch and decode every object.
      ko: etcd는 레이블을 알지 못하므로 kube-apiserver가 모든 오브젝트를 가져와 디코딩해야 합니다.
      ja: etcdにはラベルが分からないため、kube-apiserverがすべてのオブジェクトを取得してデコードします。
  actions:
  - goal: <<uncached>>
    text:
      en: Below `- kube-apiserver`, add the line `- --watch-cache-sizes=configmaps#0`, and press Save
      ko: "`- kube-apiserver` 줄 아래에 `- --watch-cache-sizes=configmaps#0` 줄을 추가하고 ‘저장’을 누르세요"
      ja: "`- kube-apiserver`の下に`- --watch-cache-sizes=configmaps#0`という行を追加し、「保存」を押してください"
    hints:
    - en: Indent it like its neighbors.
      ko: 위아래 줄과 똑같이 들여쓰세요.
      ja: 前後の行と同じインデントにしてください。
    solution:
    - sed -i 's/- kube-apiserver$/&\n    - --watch-cache-sizes=configmaps#0/' /etc/kubernetes/manifests/kube-apiserver.yaml
  - wait: apiservers[0].ready && processes.exists(p, p.name == "kube-apiserver" && p.starts > was.starts)
    text: {en: Wait for kube-apiserver to restart, ko: kube-apiserver가 재시작할 때까지 기다리세요, ja: kube-apiserverの再起動を待ってください}
  - run: for i in $(seq 20); do kubectl get cm -l app=web; sleep 0.3; done; sleep 1
    text: {en: List it 20 times again, ko: 목록을 다시 20회 조회하세요, ja: リストをもう一度20回取得してください}
    cel: <<lists>>.filter(r, r.served_by == "etcd").size() >= 20
  advice:
  - when: <<manifest>> != was.manifest && !<<uncached>>
    text:
      en: The new line must be four spaces, and then exactly `- --watch-cache-sizes=configmaps#0`.
      ko: 새 줄은 공백 4칸 뒤에 정확히 `- --watch-cache-sizes=configmaps#0` 형태로 써야 합니다.
      ja: 新しい行は、半角スペース4つに続けて、正確に`- --watch-cache-sizes=configmaps#0`と書いてください。
  evidence: {metric: etcd_network_client_grpc_sent_bytes_total}
  after:
    en: etcd sent {format_size(int(<<sent>> - was.sent_uncached))} without the cache, and {format_size(int(was.sent_cached - was.sent))} with it.
    ko: etcd가 보낸 양은 캐시가 없을 때 {format_size(int(<<sent>> - was.sent_uncached))}, 있을 때 {format_size(int(was.sent_cached - was.sent))}입니다.
    ja: etcdの送信量は、キャッシュなしでは{format_size(int(<<sent>> - was.sent_uncached))}、ありでは{format_size(int(was.sent_cached - was.sent))}でした。
- title: {en: "The same watches, without the cache", ko: 캐시 없이 같은 워치 열기, ja: キャッシュなしで同じWatch}
  text:
    en: The up arrow key in the terminal recalls earlier commands.
    ko: 터미널에서 ↑ 키를 누르면 이전 명령을 불러올 수 있습니다.
    ja: ターミナルで↑キーを押すと、以前のコマンドを呼び出せます。
  stage: {view: metrics, tab: cache}
  keep:
  - *one
  - text:
      en: ConfigMaps have no watch cache
      ko: 컨피그맵의 워치 캐시가 꺼져 있음
      ja: ConfigMapのWatchキャッシュが無効である
    cel: <<manifest>>.matches("configmaps#0|--watch-cache=false")
    lost:
      en: The flag is no longer in the manifest.
      ko: 매니페스트에서 플래그가 없어졌습니다.
      ja: マニフェストからフラグがなくなりました。
  remember:
    watchers: <<watchers>>
  actions:
  - goal: size(new_commands) > 0 && size(<<watches>>.filter(r, r.served_by == "etcd")) >= 20 && <<open>> >= 20.0
    text:
      en: Start 20 watches on ConfigMaps again
      ko: 컨피그맵 워치 20개를 한 번 더 시작하세요
      ja: ConfigMapのWatchをもう一度20個開始してください
    hints:
    - en: "`for i in $(seq 20); do kubectl get cm web -w > /dev/null & done; sleep 3`"
      ko: "`for i in $(seq 20); do kubectl get cm web -w > /dev/null & done; sleep 3`"
      ja: "`for i in $(seq 20); do kubectl get cm web -w > /dev/null & done; sleep 3`"
    solution:
    - for i in $(seq 20); do kubectl get cm web -w > /dev/null & done; sleep 3
  - find: {metric: etcd_debugging_mvcc_watcher_total}
    text:
      en: Select the chart that stayed flat the first time, and has now jumped
      ko: 처음에는 그대로였다가 이번에는 급증한 차트를 선택하세요
      ja: 前回は平らなままで、今回は跳ね上がったグラフを選択してください
    hints:
    - en: Without the cache, who must serve each watch?
      ko: 캐시가 없으면 각 워치를 누가 처리해야 할까요?
      ja: キャッシュがないと、各Watchを処理するのは誰でしょうか。
    wrong:
    - find: {metric: apiserver_longrunning_requests}
      why:
        en: "That one rose both times: the clients always connect to kube-apiserver."
        ko: 이 차트는 두 번 모두 올라갔습니다. 클라이언트는 항상 kube-apiserver에 연결합니다.
        ja: これは2回とも増えました。クライアントの接続先は、常にkube-apiserverです。
  claims: [<<watchers>> >= was.watchers + 20.0]
  after:
    en: Each watch now has its own watcher in etcd, which gets its own copy of a change. With the cache, etcd sends one copy to each API server, however many clients watch.
    ko: 이제 워치마다 etcd에 워처가 생기고, 변경도 워처마다 따로 전송됩니다. 캐시가 있으면 클라이언트가 아무리 많아도 etcd는 API 서버마다 한 번만 보냅니다.
    ja: 今度はWatchごとにetcdのwatcherができ、変更もそれぞれに送られます。キャッシュがあれば、クライアントの数によらず、etcdはAPIサーバーごとに1回送るだけです。
refused:
- step: 3
  goal: 1
  moves:
  - sed -i 's/- kube-apiserver$/&\n- --watch-cache-sizes=configmaps#0/' /etc/kubernetes/manifests/kube-apiserver.yaml
- step: 4
  goal: 1
  moves:
  - for i in $(seq 20); do kubectl get cm web; done
