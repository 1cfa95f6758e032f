format: 1
id: cache
title: {en: Lists from the watch cache, ko: 워치 캐시가 처리하는 목록 조회, ja: Watchキャッシュが返すリスト}
track: reads
minutes: 7
question:
  en: "`kubectl get pods` is served from a cache. Can the list be stale?"
  ko: "`kubectl get pods` 명령에는 캐시가 응답합니다. 오래된 목록이 나올 수 있을까요?"
  ja: "`kubectl get pods`に応答するのはキャッシュです。リストが古いことはあるでしょうか。"
expressions:
  # A write whose event has not reached the cache.
  behind: >-
    requests.exists(r, r.resource == "configmaps" && r.verb != "GET" && "etcd-watch" in r.stages && !("watch-cache" in r.stages))
  lists: new_requests.filter(r, r.resource == "configmaps" && r.verb == "GET" && r.name == "" && r.code == 200 && !r.target.contains("watch="))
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
  keep:
  - &readable
    text:
      en: Every ConfigMap can be read
      ko: 모든 컨피그맵을 읽을 수 있음
      ja: すべてのConfigMapを読み込める
    cel: keys("/registry/configmaps/").all(k, readable(k))
    lost:
      en: etcd has a ConfigMap that kube-apiserver cannot read.
      ko: kube-apiserver가 읽을 수 없는 컨피그맵이 etcd에 있습니다.
      ja: kube-apiserverが読み込めないConfigMapがetcdにあります。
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
    cel: <<lists>>.exists(r, r.served_by == "cache" && !r.target.contains("resourceVersion="))
    unmet:
      en: If you have paused the reflectors, resume them and list again.
      ko: reflector를 일시 정지했다면 재개한 뒤 다시 조회하세요.
      ja: reflectorを一時停止した場合は、再開してからもう一度リストを取得してください。
  - find: {phase: range}
    text:
      en: Select the phase that would fetch values from etcd
      ko: etcd에서 값을 가져올 때 쓰이는 단계를 선택하세요
      ja: etcdから値を取り出すときに使うフェーズを選択してください
    hints:
    - en: It comes after etcd has confirmed that it is up to date.
      ko: etcd가 최신 상태임을 확인한 다음 단계입니다.
      ja: etcdが最新であることを確認した後のフェーズです。
    wrong:
    - find: {phase: read-index}
      why:
        en: ReadIndex confirms that the member is up to date. It never reads a value.
        ko: ReadIndex는 멤버가 최신 상태인지 확인할 뿐 값은 읽지 않습니다.
        ja: ReadIndexは、メンバーが最新であることを確認します。値は読み込みません。
    - find: {phase: cache}
      why:
        en: The objects came from there, but that is kube-apiserver's memory, not etcd.
        ko: 오브젝트는 여기서 나왔지만, 이곳은 etcd가 아니라 kube-apiserver의 메모리입니다.
        ja: オブジェクトはここから返されましたが、ここはetcdではなくkube-apiserverのメモリです。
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
  keep:
  - *readable
  - text:
      en: "`direct` exists once you have written it"
      ko: "`direct` 컨피그맵이 쓴 뒤에도 남아 있음"
      ja: 書き込んだ`direct`が残っている
    cel: key("/registry/configmaps/default/direct") != null || !changes.exists(c, c.key == "/registry/configmaps/default/direct")
    lost:
      en: "`direct` has been deleted."
      ko: "`direct` 컨피그맵이 삭제되었습니다."
      ja: "`direct`が削除されました。"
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
    cel: readable("/registry/configmaps/default/direct") && new_etcd_requests.exists(r, r.target.contains("/default/direct") && "watch-cache" in r.stages)
    unmet:
      en: If you have paused the reflectors, resume them and write again.
      ko: reflector를 일시 정지했다면 재개한 뒤 다시 쓰세요.
      ja: reflectorを一時停止した場合は、再開してからもう一度書き込んでください。
  - find: {phase: notify}
    text:
      en: Select the phase in which kube-apiserver learns of it
      ko: kube-apiserver가 이 쓰기를 알게 되는 단계를 선택하세요
      ja: kube-apiserverがこの書き込みを知るフェーズを選択してください
    hints:
    - en: kube-apiserver is one of etcd's watchers.
      ko: kube-apiserver도 etcd의 워처입니다.
      ja: kube-apiserverも、etcdのwatcherです。
    wrong:
    - find: {phase: store}
      why:
        en: etcd stores the value there. kube-apiserver does not know of it yet.
        ko: etcd가 값을 저장하는 단계입니다. kube-apiserver는 아직 알지 못합니다.
        ja: etcdが値を保存するフェーズです。kube-apiserverはまだ知りません。
    - find: {phase: respond}
      why:
        en: That response goes to etcdctl, which sent the write.
        ko: 이 응답은 쓰기를 보낸 etcdctl이 받습니다.
        ja: この応答を受け取るのは、書き込みを送ったetcdctlです。
  evidence: {part: ring, cache: configmaps, tab: store}
  after:
    en: The cache's *store* has every object, now also `direct`. Its *ring buffer* keeps the recent events, for watches.
    ko: 캐시의 *스토어*(store)에는 `direct` 컨피그맵을 포함한 모든 오브젝트가 있습니다. *링 버퍼*(ring buffer)에는 워치에 쓸 최근 이벤트가 있습니다.
    ja: キャッシュの*ストア*(store)には、`direct`を含むすべてのオブジェクトがあります。*リングバッファー*(ring buffer)には、Watch用に最近のイベントがあります。
- title: {en: "What if the cache falls behind?", ko: "캐시가 뒤처지면 어떻게 될까요?", ja: キャッシュが遅れたら}
  text:
    en: A slow network or a busy server can delay the reflector. Here you stop it.
    ko: 네트워크가 느리거나 서버가 바쁘면 reflector가 늦어질 수 있습니다. 여기서는 직접 멈춥니다.
    ja: ネットワークの遅延やサーバーの負荷で、reflectorは遅れることがあります。ここでは手動で止めます。
  stage: {view: cache, cache: configmaps, tab: store}
  freeze: true
  remember:
    starts: processes.filter(p, p.name == "kube-apiserver")[0].starts
  keep:
  - *readable
  - &running
    text: {en: kube-apiserver keeps running, ko: kube-apiserver가 계속 실행 중임, ja: kube-apiserverが動き続けている}
    cel: processes.exists(p, p.name == "kube-apiserver" && p.running && p.starts == was.starts)
    lost:
      en: kube-apiserver has been stopped, so its cache starts afresh.
      ko: kube-apiserver가 중지되어 캐시가 처음부터 다시 채워집니다.
      ja: kube-apiserverが停止したため、キャッシュは最初から作り直されます。
  predict:
    question:
      en: The cache has missed a write. What does a list with `resourceVersion=0` return?
      ko: 캐시가 쓰기를 받지 못했습니다. `resourceVersion=0` 조건으로 목록을 조회하면 무엇이 나올까요?
      ja: キャッシュに書き込みが届いていません。`resourceVersion=0`のリストは何を返すでしょうか。
    options:
    - {en: "The old objects, with a warning", ko: 오래된 오브젝트와 경고, ja: 古いオブジェクトと警告}
    - {en: "The old objects, without a warning", ko: 경고 없이 오래된 오브젝트, ja: 警告なしで古いオブジェクト}
    - {en: The current objects, ko: 최신 오브젝트, ja: 最新のオブジェクト}
    right: 2
    why:
      en: "The cache responds at once with what it has, and does not check with etcd. The list lacks your write: it is *stale*."
      ko: 캐시는 etcd에 확인하지 않고 가진 것으로 즉시 응답합니다. 방금 한 쓰기가 빠진 *오래된*(stale) 목록입니다.
      ja: キャッシュはetcdに確認せず、手元の内容ですぐに応答します。今の書き込みを含まない、*古い*(stale)リストです。
  actions:
  - control: {hold: reflector}
    text: {en: Pause the reflectors, ko: reflector를 일시 정지하세요, ja: reflectorを一時停止してください}
  - run: kubectl create configmap late
    cel: <<behind>>
    unmet: &paused
      en: If the cache has caught up, pause the reflectors and create another ConfigMap.
      ko: 캐시가 따라잡았다면 reflector를 일시 정지하고 다른 컨피그맵을 만드세요.
      ja: キャッシュが追いついた場合は、reflectorを一時停止して別のConfigMapを作成してください。
  - run: kubectl get --raw '/api/v1/namespaces/default/configmaps?resourceVersion=0' | jq -r '.items[].metadata.name'
    cel: <<behind>> && <<lists>>.exists(r, r.served_by == "cache" && r.target.contains("resourceVersion=0"))
    unmet: *paused
  claims: [<<behind>>]
  evidence: {part: ring, cache: configmaps, tab: store}
- title: {en: "Is a plain list stale too?", ko: "일반 목록 조회도 오래된 결과를 줄까요?", ja: 通常のリストも古くなるか}
  text:
    en: The cache is still behind. `kubectl get` sends no `resourceVersion`.
    ko: 캐시는 아직 뒤처져 있습니다. `kubectl get` 명령은 `resourceVersion` 값을 보내지 않습니다.
    ja: キャッシュはまだ遅れています。`kubectl get`は`resourceVersion`を送りません。
  stage: {view: overview}
  freeze: true
  keep:
  - *readable
  - *running
  - text: {en: The cache is behind, ko: 캐시가 뒤처져 있음, ja: キャッシュが遅れている}
    cel: <<behind>>
    lost: {en: The cache has caught up., ko: 캐시가 따라잡았습니다., ja: キャッシュが追いつきました。}
  predict:
    question:
      en: What does it return?
      ko: 결과는 무엇일까요?
      ja: 何が返るでしょうか。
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
  - run: kubectl get configmaps
    cel: <<lists>>.exists(r, r.served_by == "etcd" && "cache-wait" in r.stages)
    unmet: *paused
  - find: {phase: route}
    text:
      en: Select the phase that explains this result
      ko: 이 결과의 이유를 알려 주는 단계를 선택하세요
      ja: この結果の理由が分かるフェーズを選択してください
    hints:
    - en: Which phase chooses between the cache and etcd?
      ko: 캐시와 etcd 중 하나를 고르는 단계는 무엇일까요?
      ja: キャッシュかetcdかを選ぶフェーズはどれでしょうか。
    wrong:
    - find: {phase: range}
      why:
        en: etcd supplied the objects there. An earlier phase decided that it should.
        ko: etcd가 오브젝트를 반환한 단계입니다. etcd에서 읽기로 한 것은 그보다 앞 단계입니다.
        ja: etcdがオブジェクトを返したフェーズです。etcdから読むと決めたのは、その前のフェーズです。
    - find: {phase: read-index}
      why:
        en: ReadIndex is part of every linearizable read. It knows nothing of the cache.
        ko: ReadIndex는 모든 선형화 가능 읽기가 거치는 단계이며 캐시와는 무관합니다.
        ja: ReadIndexは、線形化可能な読み込みが必ず通るフェーズです。キャッシュとは関係ありません。
refused:
# A cache that has caught up returns no stale list.
- step: 3
  goal: 3
  moves:
  - {hold: reflector}
  - kubectl create configmap late
  - {release: reflector}
  - sleep 1; kubectl get --raw '/api/v1/namespaces/default/configmaps?resourceVersion=0'
