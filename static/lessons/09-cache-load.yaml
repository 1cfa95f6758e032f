format: 1
id: cache-load
title:
  en: What the watch cache saves etcd
  ko: 워치 캐시가 덜어 주는 etcd의 부하
  ja: Watchキャッシュが減らすetcdの負荷
track: reads
minutes: 12
question:
  en: A list returns one small object. How much work is that for etcd, with and without the watch cache?
  ko: 목록 요청이 작은 오브젝트 하나를 반환합니다. 워치 캐시가 있을 때와 없을 때 etcd는 얼마나 일할까요?
  ja: リストが小さなオブジェクトを1個返します。Watchキャッシュの有無で、etcdの仕事量はどれだけ変わるでしょうか。
world: {members: 1, nodes: 0, controllers: false}
setup:
- seq 1000 > /tmp/rows; for i in $(seq 49); do kubectl create configmap report-$i --from-file=/tmp/rows; done; rm /tmp/rows
- kubectl create configmap web --from-literal=color=blue && kubectl label configmap web app=web
- sleep: 15s
steps:
# 1: lists, with the cache
- text:
    en: >-
      The namespace has {keys("/registry/configmaps/default/").size()} ConfigMaps, and only one has the label `app=web`.
      List that one 20 times, as a client that polls would. Watch the chart of the bytes that etcd sends.
    ko: >-
      네임스페이스에 컨피그맵이 {keys("/registry/configmaps/default/").size()}개 있고 그중 하나에만 `app=web` 레이블이 있습니다.
      폴링하는 클라이언트처럼 이 레이블로 목록을 20회 조회하고, etcd가 보낸 바이트 차트를 지켜보세요.
    ja: NamespaceにはConfigMapが{keys("/registry/configmaps/default/").size()}個あり、ラベル`app=web`が付いているのは1個だけです。ポーリングするクライアントのように、このラベルで20回リストしてください。etcdが送信したバイト数のグラフに注目します。
  stage: {view: metrics, tab: cache}
  type: for i in $(seq 20); do kubectl get cm -l app=web; sleep 0.3; done
  remember:
    sent_1: metric("m1", "etcd_network_client_grpc_sent_bytes_total")
  goals:
  - text:
      en: List ConfigMaps 20 times
      ko: 컨피그맵 목록 20회 조회
      ja: ConfigMapを20回リストする
    cel: >-
      requests.filter(r, r.verb == "GET" && r.resource == "configmaps" && r.name == "" && r.code == 200 && r.served_by == "cache" && !r.target.contains("watch=")).size() >= 20
    unmet:
      en: The watch cache has served fewer than 20 lists. Getting one object by name is not a list.
      ko: 워치 캐시가 응답한 목록이 아직 20건 미만입니다. 이름으로 오브젝트 하나를 조회하는 것은 목록이 아닙니다.
      ja: Watchキャッシュが応答したリストは、まだ20件未満です。名前で1個を取得するリクエストはリストではありません。
  after:
    en: >-
      etcd sent {format_size(int(metric("m1", "etcd_network_client_grpc_sent_bytes_total") - was.sent_1))} during this step.
      For each list it only confirmed its current revision. The watch cache evaluated the selector in memory.
    ko: 이 단계에서 etcd가 보낸 양은 {format_size(int(metric("m1", "etcd_network_client_grpc_sent_bytes_total") - was.sent_1))}입니다. etcd는 목록마다 현재 리비전만 확인해 주었고, 셀렉터는 워치 캐시가 메모리에서 평가했습니다.
    ja: このステップでetcdが送信したのは{format_size(int(metric("m1", "etcd_network_client_grpc_sent_bytes_total") - was.sent_1))}です。etcdはリストごとに現在のリビジョンを確認しただけで、セレクターはWatchキャッシュがメモリ上で評価しました。
  hints:
  - en: "`kubectl get` takes a label selector with `-l`."
    ko: "`kubectl get` 명령에 `-l` 플래그로 레이블 셀렉터를 지정합니다."
    ja: "`kubectl get`には、`-l`でラベルセレクターを指定します。"
  - en: A `for` loop over `$(seq 20)` repeats a command 20 times.
    ko: "`for` 루프와 `$(seq 20)` 구문으로 명령을 20회 반복할 수 있습니다."
    ja: "`for`ループと`$(seq 20)`で、コマンドを20回繰り返せます。"
  - en: "`for i in $(seq 20); do kubectl get cm -l app=web; sleep 0.3; done`"
    ko: "`for i in $(seq 20); do kubectl get cm -l app=web; sleep 0.3; done`"
    ja: "`for i in $(seq 20); do kubectl get cm -l app=web; sleep 0.3; done`"
# 2: watches, with the cache
- text:
    en: >-
      Every kubelet and controller keeps watches open. Start 20 watches on a ConfigMap in the background.
      Watch the chart of the watchers in etcd.
    ko: kubelet과 컨트롤러는 모두 워치를 열어 둡니다. 컨피그맵 하나에 워치 20개를 백그라운드로 시작하고, etcd의 워처 차트를 지켜보세요.
    ja: kubeletやコントローラーは、どれもWatchを開いたままにします。1個のConfigMapに対して、バックグラウンドでWatchを20個開始してください。etcdのwatcherのグラフに注目します。
  stage: {view: metrics, tab: cache}
  predict:
    question:
      en: etcd has {int(metric("m1", "etcd_debugging_mvcc_watcher_total"))} watchers now. How many do the 20 watches add?
      ko: 지금 etcd의 워처는 {int(metric("m1", "etcd_debugging_mvcc_watcher_total"))}개입니다. 워치 20개를 열면 몇 개가 늘어날까요?
      ja: 現在、etcdのwatcherは{int(metric("m1", "etcd_debugging_mvcc_watcher_total"))}個です。Watchを20個開くと、何個増えるでしょうか。
    options:
    - {en: None, ko: 늘지 않음, ja: 増えない}
    - {en: "One, which they share", ko: 함께 쓰는 1개, ja: 共有する1個}
    - {en: "20, one for each", ko: 하나씩 20개, ja: 1個ずつ、計20個}
    right: 1
    why:
      en: The watch cache already watches all ConfigMaps, and it serves every client from that one stream.
      ko: 워치 캐시는 이미 모든 컨피그맵을 워치하고 있으며, 그 스트림 하나로 모든 클라이언트에 응답합니다.
      ja: WatchキャッシュはすでにすべてのConfigMapをWatchしており、その1本のストリームからすべてのクライアントに配信します。
  type: for i in $(seq 20); do kubectl get cm report-1 -w > /dev/null & done
  remember:
    sent_2: metric("m1", "etcd_network_client_grpc_sent_bytes_total")
    open: metric("kube-apiserver", "apiserver_longrunning_requests")
    watchers: metric("m1", "etcd_debugging_mvcc_watcher_total")
  goals:
  - text:
      en: Keep 20 more watches open
      ko: 워치 20개를 더 열어 두기
      ja: Watchをさらに20個開いておく
    cel: metric("kube-apiserver", "apiserver_longrunning_requests") >= was.open + 20.0
    unmet:
      en: Fewer than 20 new watches are open at the same time.
      ko: 동시에 열려 있는 새 워치가 아직 20개 미만입니다.
      ja: 同時に開いている新しいWatchは、まだ20個未満です。
  after:
    en: etcd had {int(was.watchers)} watchers, and now has {int(metric("m1", "etcd_debugging_mvcc_watcher_total"))}. Their number follows the resources, not the clients.
    ko: etcd의 워처는 {int(was.watchers)}개였고 지금은 {int(metric("m1", "etcd_debugging_mvcc_watcher_total"))}개입니다. 워처 수는 클라이언트 수가 아니라 리소스 수에 따라 정해집니다.
    ja: etcdのwatcherは{int(was.watchers)}個でしたが、現在も{int(metric("m1", "etcd_debugging_mvcc_watcher_total"))}個です。この数は、クライアントではなくリソースの数で決まります。
  hints:
  - en: "`kubectl get -w` keeps a watch open."
    ko: "`kubectl get -w` 명령은 워치를 열어 둡니다."
    ja: "`kubectl get -w`は、Watchを開いたままにします。"
  - en: End the command with `&`, so that the loop does not wait for it.
    ko: 루프가 기다리지 않도록 명령 끝에 `&` 기호를 붙이세요.
    ja: ループが待たないように、コマンドの末尾に`&`を付けてください。
  - en: "`for i in $(seq 20); do kubectl get cm report-1 -w > /dev/null & done`"
    ko: "`for i in $(seq 20); do kubectl get cm report-1 -w > /dev/null & done`"
    ja: "`for i in $(seq 20); do kubectl get cm report-1 -w > /dev/null & done`"
# 3: turn the cache off
- text:
    en: >-
      Turn off the watch cache of ConfigMaps: add `--watch-cache-sizes=configmaps#0` to the manifest of kube-apiserver.
      It restarts, so your watches end with an error. Wait a few seconds, then list the ConfigMaps once.
    ko: kube-apiserver 매니페스트에 `--watch-cache-sizes=configmaps#0` 플래그를 추가해 컨피그맵의 워치 캐시를 끄세요. 재시작되면서 열어 둔 워치는 오류와 함께 끝납니다. 몇 초 기다린 뒤 컨피그맵 목록을 한 번 조회하세요.
    ja: kube-apiserverのマニフェストに`--watch-cache-sizes=configmaps#0`を追加して、ConfigMapのWatchキャッシュを無効にしてください。再起動するため、開いていたWatchはエラーで終了します。数秒待ってから、ConfigMapを1回リストしてください。
  stage: {view: metrics, tab: cache}
  type: sed -i 's/- kube-apiserver$/&\n    - --watch-cache-sizes=configmaps#0/' /etc/kubernetes/manifests/kube-apiserver.yaml
  goals:
  - text:
      en: Have etcd serve a list of ConfigMaps
      ko: etcd가 응답하는 컨피그맵 목록 조회
      ja: ConfigMapのリストをetcdに応答させる
    cel: >-
      file("/etc/kubernetes/manifests/kube-apiserver.yaml").text.contains("--watch-cache") && apiservers[0].ready
      && requests.filter(r, r.verb == "GET" && r.resource == "configmaps" && r.name == "" && r.code == 200 && r.served_by == "etcd" && !r.target.contains("watch=")).size() > 0
    unmet:
      en: Add the flag, wait until kube-apiserver is ready, and run `kubectl get cm -l app=web`.
      ko: 플래그를 추가하고 kube-apiserver가 준비되면 `kubectl get cm -l app=web` 명령을 실행하세요.
      ja: フラグを追加し、kube-apiserverの準備ができたら`kubectl get cm -l app=web`を実行してください。
  after:
    en: The response is the same, so clients cannot see the difference. The restart itself also loads etcd, because every watch cache lists its resource once.
    ko: 응답은 같으므로 클라이언트는 차이를 알 수 없습니다. 재시작할 때는 모든 워치 캐시가 리소스를 한 번씩 읽으므로 재시작 자체도 etcd에 부하를 줍니다.
    ja: 応答は同じため、クライアントには違いがわかりません。再起動時にはすべてのWatchキャッシュがリソースを1回ずつ読み込むため、再起動自体もetcdの負荷になります。
  hints:
  - en: The manifest is `/etc/kubernetes/manifests/kube-apiserver.yaml`.
    ko: 매니페스트는 `/etc/kubernetes/manifests/kube-apiserver.yaml` 파일입니다.
    ja: マニフェストは`/etc/kubernetes/manifests/kube-apiserver.yaml`です。
  - en: Add the flag as an item of `command`. Only the size 0 has an effect, since a cache sizes itself.
    ko: "`command` 목록에 플래그를 추가하세요. 캐시 크기는 자동으로 조정되므로 0만 효과가 있습니다."
    ja: "`command`の項目としてフラグを追加します。キャッシュのサイズは自動で調整されるため、効果があるのは0だけです。"
  - en: "`sed -i 's/- kube-apiserver$/&\\n    - --watch-cache-sizes=configmaps#0/' /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 6; kubectl get cm -l app=web`"
    ko: "`sed -i 's/- kube-apiserver$/&\\n    - --watch-cache-sizes=configmaps#0/' /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 6; kubectl get cm -l app=web`"
    ja: "`sed -i 's/- kube-apiserver$/&\\n    - --watch-cache-sizes=configmaps#0/' /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 6; kubectl get cm -l app=web`"
# 4: lists, without the cache
- text:
    en: Repeat the 20 lists, and compare the bytes that etcd sends.
    ko: 목록 조회 20회를 반복하고 etcd가 보낸 바이트를 비교해 보세요.
    ja: 20回のリストをもう一度実行し、etcdが送信したバイト数を比べてください。
  stage: {view: metrics, tab: cache}
  predict:
    question:
      en: The selector matches one ConfigMap. What does etcd send for each list?
      ko: 셀렉터에 일치하는 컨피그맵은 하나입니다. etcd는 목록마다 무엇을 보낼까요?
      ja: セレクターに一致するConfigMapは1個です。etcdはリストごとに何を送信するでしょうか。
    options:
    - {en: The matching ConfigMap, ko: 일치하는 컨피그맵, ja: 一致するConfigMap}
    - {en: "All keys, and the matching value", ko: 모든 키와 일치하는 값, ja: すべてのキーと、一致する値}
    - {en: Every ConfigMap in the namespace, ko: 네임스페이스의 모든 컨피그맵, ja: Namespace内のすべてのConfigMap}
    right: 3
    why:
      en: etcd reads ranges of keys and does not interpret values. kube-apiserver must decode every object to see its labels.
      ko: etcd는 키 범위를 읽을 뿐 값을 해석하지 않습니다. 레이블을 확인하려면 kube-apiserver가 모든 오브젝트를 디코딩해야 합니다.
      ja: etcdはキーの範囲を読むだけで、値を解釈しません。ラベルを調べるには、kube-apiserverがすべてのオブジェクトをデコードする必要があります。
  type: for i in $(seq 20); do kubectl get cm -l app=web; sleep 0.3; done
  remember:
    sent_4: metric("m1", "etcd_network_client_grpc_sent_bytes_total")
    lists: >-
      requests.filter(r, r.verb == "GET" && r.resource == "configmaps" && r.name == "" && r.code == 200 && r.served_by == "etcd" && !r.target.contains("watch=")).size()
  goals:
  - text:
      en: List ConfigMaps 20 times from etcd
      ko: etcd에서 컨피그맵 목록 20회 조회
      ja: etcdからConfigMapを20回リストする
    cel: >-
      requests.filter(r, r.verb == "GET" && r.resource == "configmaps" && r.name == "" && r.code == 200 && r.served_by == "etcd" && !r.target.contains("watch=")).size() >= was.lists + 20
    unmet:
      en: etcd has served fewer than 20 lists in this step.
      ko: 이 단계에서 etcd가 응답한 목록이 아직 20건 미만입니다.
      ja: このステップでetcdが応答したリストは、まだ20件未満です。
  after:
    en: >-
      etcd sent {format_size(int(metric("m1", "etcd_network_client_grpc_sent_bytes_total") - was.sent_4))}, compared with {format_size(int(was.sent_2 - was.sent_1))} with the cache.
      Without it, the cost of a list depends on what is stored, not on what is returned.
    ko: etcd가 보낸 양은 {format_size(int(metric("m1", "etcd_network_client_grpc_sent_bytes_total") - was.sent_4))}이고, 캐시가 있을 때는 {format_size(int(was.sent_2 - was.sent_1))}였습니다. 캐시가 없으면 목록의 비용은 반환하는 양이 아니라 저장된 양에 비례합니다.
    ja: etcdが送信したのは{format_size(int(metric("m1", "etcd_network_client_grpc_sent_bytes_total") - was.sent_4))}で、キャッシュがあるときは{format_size(int(was.sent_2 - was.sent_1))}でした。キャッシュがないと、リストのコストは返す量ではなく保存されている量で決まります。
  hints:
  - en: Use the same loop as in the first step.
    ko: 첫 단계와 같은 루프를 사용하세요.
    ja: 最初のステップと同じループを使います。
  - en: The up arrow key in the terminal recalls earlier commands.
    ko: 터미널에서 위쪽 화살표 키를 누르면 이전 명령을 불러옵니다.
    ja: ターミナルで上矢印キーを押すと、以前のコマンドを呼び出せます。
  - en: "`for i in $(seq 20); do kubectl get cm -l app=web; sleep 0.3; done`"
    ko: "`for i in $(seq 20); do kubectl get cm -l app=web; sleep 0.3; done`"
    ja: "`for i in $(seq 20); do kubectl get cm -l app=web; sleep 0.3; done`"
# 5: watches, without the cache
- text:
    en: Start the 20 watches again. Then change the ConfigMap once, with `kubectl label cm report-1 run=2`.
    ko: 워치 20개를 다시 시작하세요. 그다음 `kubectl label cm report-1 run=2` 명령으로 컨피그맵을 한 번 변경하세요.
    ja: Watchをもう一度20個開始してください。次に、`kubectl label cm report-1 run=2`でConfigMapを1回変更します。
  stage: {view: metrics, tab: cache}
  type: for i in $(seq 20); do kubectl get cm report-1 -w > /dev/null & done
  remember:
    watchers: metric("m1", "etcd_debugging_mvcc_watcher_total")
    events: metric("m1", "etcd_debugging_mvcc_events_total")
  goals:
  - text:
      en: Add 20 watchers to etcd
      ko: etcd의 워처 20개 늘리기
      ja: etcdのwatcherを20個増やす
    cel: metric("m1", "etcd_debugging_mvcc_watcher_total") >= was.watchers + 20.0
    unmet:
      en: etcd has {int(metric("m1", "etcd_debugging_mvcc_watcher_total"))} watchers, and had {int(was.watchers)}.
      ko: etcd의 워처는 {int(was.watchers)}개였고 지금은 {int(metric("m1", "etcd_debugging_mvcc_watcher_total"))}개입니다.
      ja: etcdのwatcherは、開始時が{int(was.watchers)}個、現在が{int(metric("m1", "etcd_debugging_mvcc_watcher_total"))}個です。
  - text:
      en: Make etcd send one change to all of them
      ko: etcd가 변경 1건을 모든 워처에 보내게 하기
      ja: 1件の変更をetcdからすべてのwatcherに送らせる
    cel: >-
      metric("m1", "etcd_debugging_mvcc_watcher_total") >= was.watchers + 20.0 && metric("m1", "etcd_debugging_mvcc_events_total") >= was.events + 20.0
      && requests[requests.size() - 1].verb != "GET" && requests[requests.size() - 1].resource == "configmaps"
    unmet:
      en: Change a watched ConfigMap while the watches are open.
      ko: 워치가 열려 있는 동안 워치 대상 컨피그맵을 변경하세요.
      ja: Watchを開いている間に、対象のConfigMapを変更してください。
  after:
    en: >-
      Each watch now has its own watcher in etcd, which sends the changed object to every one.
      With the cache, etcd sends it once for each API server, however many clients watch.
      Keep the cache on, and scale reads by adding API servers.
    ko: 이제 워치마다 etcd에 워처가 생기고, etcd는 변경된 오브젝트를 워처마다 보냅니다. 캐시가 있으면 클라이언트가 아무리 많아도 API 서버마다 한 번만 보냅니다. 캐시는 켜 두고 읽기는 API 서버를 늘려 확장하세요.
    ja: 今度はWatchごとにetcdのwatcherができ、etcdは変更されたオブジェクトをその全部に送ります。キャッシュがあれば、クライアントの数によらずAPIサーバーごとに1回だけです。キャッシュは有効のままにし、読み込みはAPIサーバーを増やして拡張します。
  hints:
  - en: Use the same loop as in the second step.
    ko: 두 번째 단계와 같은 루프를 사용하세요.
    ja: 2番目のステップと同じループを使います。
  - en: Wait until the chart of the watchers has risen. A change before that is not a watch event.
    ko: 워처 차트가 올라갈 때까지 기다리세요. 그 전에 한 변경은 워치 이벤트가 되지 않습니다.
    ja: watcherのグラフが上がるまで待ってください。それより前の変更はWatchイベントになりません。
  - en: "`for i in $(seq 20); do kubectl get cm report-1 -w > /dev/null & done; sleep 1; kubectl label cm report-1 run=2`"
    ko: "`for i in $(seq 20); do kubectl get cm report-1 -w > /dev/null & done; sleep 1; kubectl label cm report-1 run=2`"
    ja: "`for i in $(seq 20); do kubectl get cm report-1 -w > /dev/null & done; sleep 1; kubectl label cm report-1 run=2`"
solution:
- - for i in $(seq 20); do kubectl get cm -l app=web; sleep 0.3; done
- - answer: 1
  - for i in $(seq 20); do kubectl get cm report-1 -w > /dev/null & done
  - sleep: 1s
- - sed -i 's/- kube-apiserver$/&\n    - --watch-cache-sizes=configmaps#0/' /etc/kubernetes/manifests/kube-apiserver.yaml
  - sleep: 6s
  - kubectl get cm -l app=web
- - answer: 3
  - for i in $(seq 20); do kubectl get cm -l app=web; sleep 0.3; done
- - for i in $(seq 20); do kubectl get cm report-1 -w > /dev/null & done
  - sleep: 1s
  - kubectl label cm report-1 run=2
also:
# no cache for any resource, and other requests
- - for i in $(seq 20); do kubectl get --raw '/api/v1/configmaps?labelSelector=app=web'; done
  - answer: 3
  - for i in $(seq 20); do kubectl get cm web -w > /dev/null & done; sleep 1
  - sed -i 's/- kube-apiserver$/&\n    - --watch-cache=false/' /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 6
  - kubectl get cm -l app=web
  - answer: 1
  - for i in $(seq 20); do kubectl get cm -l app=web; done
  - for i in $(seq 20); do kubectl get cm web -w > /dev/null & done; sleep 1
  - kubectl delete cm web --wait=false
refused:
# gets by name
- moves:
  - for i in $(seq 20); do kubectl get cm web; done
  step: 1
  goal: 1
# the watches have ended
- moves:
  - for i in $(seq 20); do kubectl get cm -l app=web; sleep 0.3; done
  - answer: 1
  - for i in $(seq 20); do kubectl get --raw '/api/v1/configmaps?watch=1&labelSelector=app=web&timeoutSeconds=1'; done > /dev/null
  step: 2
  goal: 1
# another resource
- moves:
  - for i in $(seq 20); do kubectl get cm -l app=web; sleep 0.3; done
  - answer: 1
  - for i in $(seq 20); do kubectl get cm report-1 -w > /dev/null & done
  - sleep: 1s
  - sed -i 's/- kube-apiserver$/&\n    - --watch-cache-sizes=secrets#0/' /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 6
  - kubectl get cm -l app=web
  step: 3
  goal: 1
