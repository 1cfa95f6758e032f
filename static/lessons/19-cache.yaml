format: 1
id: cache
title: {en: Lists and watches from the cache, ko: 캐시가 처리하는 목록 조회와 워치, ja: キャッシュが処理するリストとWatch}
track: reads
minutes: 8
question:
  en: "`kubectl get pods` is served from a cache. Can the list be stale?"
  ko: "`kubectl get pods` 명령에는 캐시가 응답합니다. 오래된 목록이 나올 수 있을까요?"
  ja: "`kubectl get pods`に応答するのはキャッシュです。リストが古いことはあるでしょうか。"
world: {members: 1, nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
setup:
- kubectl create configmap app --from-literal=color=red
files:
  ~/direct.json: '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"direct","namespace":"default"}}'
steps:
- title: {en: "Does a list need etcd?", ko: "목록 조회에 etcd가 필요할까요?", ja: リストにetcdは必要か}
  text:
    en: For almost every resource, kube-apiserver keeps all objects in memory, in a *watch cache*.
    ko: kube-apiserver는 거의 모든 리소스의 오브젝트를 메모리의 *워치 캐시*(watch cache)에 보관합니다.
    ja: kube-apiserverは、ほぼすべてのリソースのオブジェクトを、メモリ上の*Watchキャッシュ*(watch cache)に保持しています。
  stage: {view: overview}
  predict:
    question:
      en: What does etcd send for a list?
      ko: 목록을 조회하면 etcd는 무엇을 보낼까요?
      ja: リストの取得で、etcdは何を送るでしょうか。
    options:
    - {en: Nothing, ko: 아무것도 보내지 않음, ja: 何も送らない}
    - {en: Its current revision, ko: 현재 리비전, ja: 現在のリビジョン}
    - {en: Every object, ko: 모든 오브젝트, ja: すべてのオブジェクト}
    right: 2
    why:
      en: The cache responds only once it has reached that revision.
      ko: 캐시는 그 리비전에 도달한 뒤에야 응답합니다.
      ja: キャッシュは、そのリビジョンに追いついてから応答します。
  actions:
  - run: kubectl get configmaps
    cel: new_requests.exists(r, r.resource == "configmaps" && r.verb == "GET" && r.name == "" && r.code == 200 && !r.target.contains("resourceVersion="))
  - find: {phase: range}
    text:
      en: Select the phase that would fetch values from etcd
      ko: etcd에서 값을 가져올 때 쓰이는 단계를 선택하세요
      ja: etcdから値を取り出すときに使うフェーズを選択してください
    hints:
    - en: It comes after etcd has confirmed that it is up to date.
      ko: etcd가 최신 상태임을 확인한 다음 단계입니다.
      ja: etcdが最新であることを確認した後のフェーズです。
  after:
    en: "So the list comes from memory and is still up to date: a *consistent read*."
    ko: 그래서 목록은 메모리에서 나오면서도 최신입니다. 이것이 *일관된 읽기*(consistent read)입니다.
    ja: そのため、リストはメモリから返されても最新です。これが*整合性のある読み込み*(consistent read)です。
- title: {en: "How does the cache learn of a write?", ko: "캐시는 쓰기를 어떻게 알까요?", ja: キャッシュが書き込みを知る方法}
  text:
    en: Write a ConfigMap straight to etcd, bypassing kube-apiserver. Do not do this in a real cluster.
    ko: kube-apiserver를 거치지 않고 컨피그맵을 etcd에 직접 써 보세요. 실제 클러스터에서는 하면 안 됩니다.
    ja: kube-apiserverを経由せず、ConfigMapをetcdに直接書き込んでください。実際のクラスターでは行わないでください。
  stage: {view: overview}
  predict:
    question: {en: "When does the cache have it?", ko: "캐시에는 언제 들어올까요?", ja: キャッシュにはいつ入るでしょうか。}
    options:
    - {en: At once, ko: 즉시, ja: すぐに}
    - {en: When a client first reads it, ko: 클라이언트가 처음 읽을 때, ja: クライアントが初めて読み込んだとき}
    - {en: When kube-apiserver restarts, ko: kube-apiserver가 재시작할 때, ja: kube-apiserverが再起動したとき}
    right: 1
    why:
      en: The cache's *reflector* watches etcd, so it receives every write, whoever made it.
      ko: 캐시의 *reflector*가 etcd를 워치하므로 누가 썼든 모든 쓰기를 받습니다.
      ja: キャッシュの*reflector*がetcdをWatchしているため、誰の書き込みでも受け取ります。
  actions:
  - run: etcdctl put /registry/configmaps/default/direct < direct.json
  - find: {phase: notify}
    text:
      en: Select the phase in which kube-apiserver learns of it
      ko: kube-apiserver가 이 쓰기를 알게 되는 단계를 선택하세요
      ja: kube-apiserverがこの書き込みを知るフェーズを選択してください
    hints:
    - en: kube-apiserver is one of etcd's watchers.
      ko: kube-apiserver도 etcd의 워처입니다.
      ja: kube-apiserverも、etcdのwatcherです。
  - run: kubectl get configmaps
    stage: {view: cache, cache: configmaps}
    cel: new_requests.exists(r, r.resource == "configmaps" && r.verb == "GET" && r.name == "" && r.code == 200)
  evidence: {part: ring}
  after:
    en: Its store has every object, now also `direct`. The *ring buffer* around it keeps the recent events.
    ko: 스토어에는 `direct` 컨피그맵을 포함한 모든 오브젝트가 있고, 둘레의 *링 버퍼*(ring buffer)에는 최근 이벤트가 있습니다.
    ja: ストアには`direct`を含むすべてのオブジェクトがあり、周囲の*リングバッファー*(ring buffer)には最近のイベントがあります。
- title: {en: "What if the cache falls behind?", ko: "캐시가 뒤처지면 어떻게 될까요?", ja: キャッシュが遅れたら}
  text:
    en: A slow network or a busy server can delay the reflector. Here you stop it.
    ko: 네트워크가 느리거나 서버가 바쁘면 reflector가 늦어질 수 있습니다. 여기서는 직접 멈춥니다.
    ja: ネットワークの遅延やサーバーの負荷で、reflectorは遅れることがあります。ここでは手動で止めます。
  stage: {view: overview}
  freeze: true
  predict:
    question:
      en: The cache has missed a write. What does a list return?
      ko: 캐시가 쓰기를 받지 못했습니다. 목록 조회의 결과는 무엇일까요?
      ja: キャッシュに書き込みが届いていません。リストは何を返すでしょうか。
    options:
    - {en: The old objects, ko: 오래된 오브젝트, ja: 古いオブジェクト}
    - {en: An error, ko: 오류, ja: エラー}
    - {en: The current objects, ko: 최신 오브젝트, ja: 最新のオブジェクト}
    right: 3
    why:
      en: kube-apiserver waited 3 seconds for the cache, and then read from etcd. The list was slow, but not stale.
      ko: kube-apiserver는 캐시를 3초 기다린 뒤 etcd에서 읽었습니다. 느렸지만 오래된 목록은 아닙니다.
      ja: kube-apiserverはキャッシュを3秒待ってから、etcdから読み込みました。遅くなりましたが、古いリストではありません。
  actions:
  - control: {hold: reflector}
    stage: {view: cache, cache: configmaps}
    text: {en: Pause the reflectors, ko: reflector를 일시 정지하세요, ja: reflectorを一時停止してください}
  - run: kubectl create configmap late
    cel: key("/registry/configmaps/default/late") != null
  - run: kubectl get configmaps
    cel: new_requests.exists(r, r.resource == "configmaps" && r.verb == "GET" && r.name == "" && r.code == 200 && r.served_by == "etcd")
  - find: {phase: route}
    stage: {view: overview}
    text:
      en: Select the phase that explains this result
      ko: 이 결과의 이유를 알려 주는 단계를 선택하세요
      ja: この結果の理由が分かるフェーズを選択してください
    hints:
    - en: Which phase chooses between the cache and etcd?
      ko: 캐시와 etcd 중 하나를 고르는 단계는 무엇일까요?
      ja: キャッシュかetcdかを選ぶフェーズはどれでしょうか。
- title: {en: "Who serves a watch?", ko: "워치는 누가 처리할까요?", ja: Watchを処理するもの}
  text:
    en: A watch keeps running, so it needs a terminal of its own.
    ko: 워치는 계속 실행되므로 터미널이 따로 필요합니다.
    ja: Watchは動き続けるため、専用のターミナルが必要です。
  stage: {view: cache, cache: configmaps}
  actions:
  - control: {release: reflector}
    text: {en: Let the reflectors continue, ko: reflector를 재개하세요, ja: reflectorを再開してください}
  - run: kubectl get cm app -w --output-watch-events
    terminal: 2
    background: true
  - goal: new_requests.exists(r, r.name == "app" && r.verb in ["PATCH", "PUT"] && r.code == 200) && size(new_commands) > 0
    text:
      en: In terminal 1, add any label to the ConfigMap `app`
      ko: 터미널 1에서 `app` 컨피그맵에 아무 레이블이나 붙이세요
      ja: ターミナル1で、ConfigMap `app`に好きなラベルを付けてください
    unmet:
      en: "`app` has not changed since the watch started."
      ko: 워치를 시작한 뒤로 `app` 컨피그맵이 바뀌지 않았습니다.
      ja: Watchの開始後、`app`は変更されていません。
    hints:
    - en: "`kubectl label` takes a resource, a name and `LABEL=VALUE`."
      ko: "`kubectl label` 명령에는 리소스, 이름, `레이블=값` 순서로 지정합니다."
      ja: "`kubectl label`には、リソース、名前、`ラベル=値`の順に指定します。"
    - en: "`kubectl label cm app tier=web`"
      ko: "`kubectl label cm app tier=web`"
      ja: "`kubectl label cm app tier=web`"
    solution:
    - kubectl label cm app tier=web; sleep 1
  evidence: {part: watchers}
  after:
    en: The kubectl that printed `MODIFIED` is a *watcher* of the cache, not of etcd. The cache passes each event from its one etcd watch on to all matching watchers.
    ko: 방금 `MODIFIED` 줄을 출력한 kubectl은 etcd가 아니라 캐시의 *워처*(watcher)입니다. 캐시는 etcd 워치 하나로 받은 이벤트를 해당하는 모든 워처에 전달합니다.
    ja: 今`MODIFIED`と表示したkubectlは、etcdではなく、キャッシュの*watcher*です。キャッシュは、etcdへの1本のWatchで受け取ったイベントを、該当するすべてのwatcherに配ります。
- title: {en: "How far back can a watch start?", ko: "워치는 얼마나 과거부터 시작할 수 있을까요?", ja: Watchはどこまで遡れるか}
  text:
    en: When a client reconnects, the ring buffer supplies the events that it missed.
    ko: 다시 연결한 클라이언트는 놓친 이벤트를 링 버퍼에서 받습니다.
    ja: 再接続したクライアントは、逃したイベントをリングバッファーから受け取ります。
  stage: {view: cache, cache: configmaps}
  remember:
    first: key("/registry/configmaps/default/app").create_revision
  predict:
    question:
      en: What does it get if they are no longer there?
      ko: 링 버퍼에 남아 있지 않으면 무엇을 받을까요?
      ja: 残っていない場合は、何を受け取るでしょうか。
    options:
    - {en: "The events, read from etcd", ko: etcd에서 읽은 이벤트, ja: etcdから読み込んだイベント}
    - {en: An error, ko: 오류, ja: エラー}
    - {en: Only new events, ko: 새 이벤트만, ja: 新しいイベントだけ}
    right: 2
    why:
      en: The status is 200, but the only event is an `ERROR` with code 410. The client must list again, and watch from there.
      ko: 상태 코드는 200이지만 이벤트는 코드 410의 `ERROR` 하나뿐입니다. 클라이언트는 목록을 다시 조회하고 거기서부터 워치해야 합니다.
      ja: ステータスは200ですが、届くのはコード410の`ERROR`イベントだけです。クライアントはリストを取得し直し、そこからWatchする必要があります。
  actions:
  - control:
    - {fault: crash, member: kube-apiserver}
    - {fault: restart, member: kube-apiserver}
    text:
      en: Restart kube-apiserver, which empties the ring
      ko: kube-apiserver를 재시작해 링 버퍼를 비우세요
      ja: kube-apiserverを再起動して、リングバッファーを空にしてください
  - wait: apiservers[0].ready
    text: {en: Wait until it is ready, ko: 준비될 때까지 기다리세요, ja: 準備ができるまで待ってください}
  - run: kubectl get --raw '/api/v1/configmaps?watch=1&resourceVersion={was.first}'
    text:
      en: Watch from revision {was.first}
      ko: 리비전 {was.first}부터 워치하세요
      ja: リビジョン{was.first}からWatchしてください
    cel: new_commands.exists(c, c.output.contains("too old resource version"))
  evidence: {output: too old resource version}
refused:
- step: 4
  goal: 3
  moves:
  - {release: reflector}
  - {terminal: 2, line: kubectl get cm app -w --output-watch-events, wait: false}
  - {sleep: 2s}
  - kubectl label cm late tier=web
