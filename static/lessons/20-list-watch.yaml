format: 1
id: list-watch
title: {en: List and watch, ko: 목록 조회와 워치, ja: リストとWatch}
track: reads
focused: true
builds_on: [cache]
teaches: [ring, reflector, watch-event, informer]
minutes: 7
question:
  en: A controller lists the objects, and then starts to watch them. Does it miss what changes in between?
  ko: 컨트롤러는 목록을 조회한 뒤 워치를 시작합니다. 그 사이의 변경은 놓칠까요?
  ja: リストの取得からWatchの開始までの変更を、コントローラーは見逃す？
expressions:
  lists: new_requests.filter(r, r.resource == "configmaps" && r.verb == "GET" && r.name == "" && r.code == 200 && !r.target.contains("watch="))
  # The revisions of the lists that the script has printed.
  listed: commands.filter(c, c.output.matches("List at revision [0-9]{1,9}\\s*$")).map(c, int(c.output.split("List at revision ")[1].trim()))
  # The resourceVersions from which the learner has started a watch.
  starts: >-
    new_requests.filter(r, r.resource == "configmaps" && r.code == 200 && r.target.matches("[?&]watch=(1|true)") && r.target.matches("[?&]resourceVersion=[0-9]{1,9}(&|$)"))
    .map(r, int(r.target.split("resourceVersion=")[1].split("&")[0]))
  orders: changes.filter(c, c.key.startsWith("/registry/configmaps/default/"))
  server: processes.filter(p, p.name == "kube-apiserver")[0]
files:
  ~/list.sh: |
    # Usage: sh list.sh RESOURCE
    kubectl get --raw "/api/v1/namespaces/default/${1:?name a resource, such as configmaps}" |
      jq -r '(.items[].metadata | "\(.name), written at \(.resourceVersion)"), "List at revision \(.metadata.resourceVersion)"'
  ~/watch.sh: |
    # Usage: sh watch.sh RESOURCE REVISION
    kubectl get --raw "/api/v1/namespaces/default/$1?watch=1&timeoutSeconds=1&resourceVersion=${2:?name a resource and a revision}" |
      jq -r '.type + " " + (.object | if .code then "\(.code) \(.message)" else "\(.metadata.name) at \(.metadata.resourceVersion)" end)'
world: {members: 1, nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
setup:
- kubectl create configmap order-1
- kubectl create configmap order-2
- kubectl create secret generic payment
steps:
- title: {en: "First, list", ko: 먼저 목록 조회하기, ja: まずリストを取得する}
  text:
    en: "A controller keeps its own copy of your shop's orders. Take its place: `list.sh` and `watch.sh` send the two requests that it uses."
    ko: 컨트롤러는 상점 주문의 사본을 따로 유지합니다. 그 역할을 직접 해 보세요. `list.sh`와 `watch.sh`는 컨트롤러가 쓰는 두 가지 요청을 보냅니다.
    ja: コントローラーは、ショップの注文のコピーを自分で持ちます。その動きを再現してみましょう。`list.sh`と`watch.sh`は、コントローラーが使う2つのリクエストを送ります。
  caption:
    en: A controller keeps its own copy of the shop's orders. It starts with a list.
    ko: 컨트롤러는 상점 주문의 사본을 따로 유지합니다. 먼저 목록을 조회합니다.
    ja: コントローラーは、ショップの注文のコピーを自分で持ちます。まずリストを取得します。
  stage: &orders {view: overview, tab: keys, key: /registry/configmaps/default/}
  freeze: true
  actions:
  - run: sh list.sh configmaps
    typed: true
    text: {en: List the orders., ko: 주문 목록을 조회하세요., ja: 注文のリストを取得してください。}
    cel: <<lists>> != [] && <<listed>> != []
  - enter: <<listed>>
    text:
      en: Which revision does the list as a whole have?
      ko: 목록 전체의 리비전은 몇 번일까요?
      ja: リスト全体のリビジョンを入力してください。
    caption:
      en: Which revision does the list as a whole have?
      ko: 목록 전체의 리비전은 몇 번일까요?
      ja: リスト全体のリビジョンはいくつでしょうか。
    hints:
    - {en: Read the last line., ko: 마지막 줄을 읽으세요., ja: 最後の行を読んでください。}
    wrong:
    - enter: objects("configmaps", "default").map(o, o.metadata.resourceVersion)
      why:
        en: That belongs to one ConfigMap, and says when it last changed.
        ko: 컨피그맵 하나의 값이며, 그 컨피그맵이 마지막으로 바뀐 시점을 나타냅니다.
        ja: それは1個のConfigMapの値で、最後に変更された時点を表します。
  keep:
  - &running
    text: {en: The API server keeps running, ko: API 서버가 계속 실행됨, ja: APIサーバーが動作し続けている}
    cel: <<server>>.running && <<server>>.starts == 1
    lost:
      en: The API server has been stopped, so its cache has lost the recent events.
      ko: API 서버가 중지되어 캐시의 최근 이벤트가 사라졌습니다.
      ja: APIサーバーが停止したため、キャッシュの最近のイベントが失われました。
  evidence: {output: List at revision}
  after:
    en: That is the list's `resourceVersion`. The controller now needs every change after it.
    ko: 이것이 목록의 `resourceVersion`입니다. 이제 컨트롤러에는 그 이후의 모든 변경이 필요합니다.
    ja: これがリストの`resourceVersion`です。コントローラーには、これより後のすべての変更が必要です。
- title: {en: "What can a list miss?", ko: "목록은 무엇을 놓칠까요?", ja: リストは何を見逃すか}
  text:
    en: Before you start to watch, a customer orders, and then cancels.
    ko: 워치를 시작하기 전에 고객이 주문했다가 취소합니다.
    ja: Watchを始める前に、お客さんが注文し、すぐに取り消します。
  caption:
    en: Before the watch starts, a customer orders, and then cancels.
    ko: 워치가 시작되기 전에 손님이 주문했다가 취소합니다.
    ja: Watchが始まる前に、客が注文し、すぐに取り消します。
  stage: *orders
  freeze: true
  remember:
    listed: <<listed>>[size(<<listed>>) - 1]
  actions:
  - goal: history("/registry/configmaps/default/order-3") != []
    text: {en: Create the ConfigMap `order-3`, ko: "`order-3` 컨피그맵을 생성하세요", ja: ConfigMap `order-3`を作成してください}
    hints:
    - {en: &create-configmap-1 "`kubectl create configmap order-3`", ko: *create-configmap-1, ja: *create-configmap-1}
    solution: &order [kubectl create configmap order-3]
    taps: [{text: {en: Create it, ko: 생성하기, ja: 作成する}, moves: *order}]
  - goal: key("/registry/configmaps/default/order-3") == null
    text: {en: Delete `order-3`, ko: "`order-3` 컨피그맵을 삭제하세요", ja: "`order-3`を削除してください"}
    hints:
    - {en: &delete-configmap-2 "`kubectl delete configmap order-3`", ko: *delete-configmap-2, ja: *delete-configmap-2}
    solution: &cancel [kubectl delete configmap order-3]
    taps: [{text: {en: Delete it, ko: 삭제하기, ja: 削除する}, moves: *cancel}]
  keep: [*running]
  advice:
  - when: <<orders>> != [] && history("/registry/configmaps/default/order-3") == []
    text: {en: Name it `order-3`., ko: 이름을 `order-3`으로 지정하세요., ja: 名前は`order-3`にしてください。}
  evidence: {part: picture}
  after:
    en: A second list would not show that this order ever existed.
    ko: 목록을 다시 조회해도 이 주문이 있었다는 사실은 알 수 없습니다.
    ja: リストを取得し直しても、この注文があったことは分かりません。
- title: {en: "Then, watch from the list", ko: 목록에 이어서 워치하기, ja: リストの続きからWatchする}
  text:
    en: The picture is the watch cache. Its *reflector* receives each write from etcd, and its *ring buffer* keeps the recent ones. A client that watches gets each as a *watch event*.
    ko: 그림은 워치 캐시입니다. *reflector*가 etcd에서 쓰기를 하나씩 받고, *링 버퍼*가 최근 것을 보관합니다. 워치하는 클라이언트는 각 쓰기를 *워치 이벤트*로 받습니다.
    ja: 図はWatchキャッシュです。*reflector*がetcdから書き込みを受け取り、*リングバッファー*が最近のものを保持します。Watchしているクライアントには、それぞれが*Watchイベント*として届きます。
  caption:
    en: The watch cache keeps the recent writes of all namespaces in a *ring buffer*.
    ko: 워치 캐시는 모든 네임스페이스의 최근 쓰기를 *링 버퍼*에 보관합니다.
    ja: Watchキャッシュは、全名前空間の最近の書き込みを*リングバッファー*に保持します。
  stage: &ring {view: cache, cache: configmaps, tab: ring}
  predict:
    question:
      en: You watch from the list's `resourceVersion`. Which events do you get?
      ko: 목록의 `resourceVersion`부터 워치하면 어떤 이벤트를 받을까요?
      ja: リストの`resourceVersion`からWatchすると、どのイベントが届くでしょうか。
    options:
    - {en: None, ko: 아무것도 받지 않음, ja: 何も届かない}
    - {en: Only the deletion, ko: 삭제만, ja: 削除だけ}
    - {en: The creation and the deletion, ko: 생성과 삭제 모두, ja: 作成と削除の両方}
    right: 3
    why:
      en: The ring buffer sent everything after that revision. Resume from your last event, and you miss nothing and get nothing twice.
      ko: 링 버퍼가 그 리비전 이후의 이벤트를 모두 보냈습니다. 마지막 이벤트부터 이어 가면 놓치는 것도, 두 번 받는 것도 없습니다.
      ja: リングバッファーが、そのリビジョンより後をすべて送りました。最後のイベントから再開すれば、見逃しも重複もありません。
  actions:
  # Any start between the last listed write and the next one gives the same events.
  - goal: <<starts>>.exists(v, v >= key("/registry/configmaps/default/order-2").create_revision && v < <<orders>>[0].revision) && new_commands.exists(c, c.output.contains("DELETED"))
    text:
      en: Your list was at revision {was.listed}. Watch from there, with `sh watch.sh configmaps REVISION`
      ko: 목록의 리비전은 {was.listed}입니다. `sh watch.sh configmaps REVISION` 명령으로 거기서부터 워치하세요
      ja: リストのリビジョンは{was.listed}でした。`sh watch.sh configmaps REVISION`で、そこからWatchしてください
    hints:
    - {en: &watch-sh-3 "`sh watch.sh configmaps {was.listed}`", ko: *watch-sh-3, ja: *watch-sh-3}
    solution: &watch [sh watch.sh configmaps 214]
    taps: [{text: {en: Watch, ko: 워치하기, ja: Watchする}, moves: *watch}]
  - enter: <<orders>>.map(c, c.revision).filter(r, r >= <<orders>>.filter(c, c.type == "delete")[0].revision)
    text:
      en: The watch has ended. From which revision should the next one start?
      ko: 워치가 끝났습니다. 다음 워치는 어느 리비전부터 시작해야 할까요?
      ja: Watchが終了しました。次のWatchを始めるリビジョンを入力してください。
    caption:
      en: From which revision should the next watch start?
      ko: 다음 워치는 어느 리비전부터 시작해야 할까요?
      ja: 次のWatchは、どのリビジョンから始めるべきでしょうか。
    hints:
    - en: Each event ends with the revision of its write.
      ko: 각 이벤트의 끝에 그 쓰기의 리비전이 있습니다.
      ja: 各イベントの末尾に、その書き込みのリビジョンがあります。
    wrong:
    - enter: '[1, 2, 3].map(n, <<orders>>[size(<<orders>>) - 1].revision + n)'
      why:
        en: A watch starts after the revision that you give. Use that of your last event.
        ko: 워치는 지정한 리비전 다음부터 시작합니다. 마지막 이벤트의 리비전을 쓰세요.
        ja: Watchは、指定したリビジョンの次から始まります。最後のイベントのリビジョンを使ってください。
    - enter: '[was.listed] + <<orders>>.filter(c, c.type == "create").map(c, c.revision)'
      why:
        en: From there, you would get an event again.
        ko: 거기서 시작하면 이미 받은 이벤트를 또 받습니다.
        ja: そこから始めると、受信済みのイベントがもう一度届きます。
  keep: [*running]
  advice:
  - when: <<starts>> != [] && !(was.listed in <<starts>>)
    text:
      en: Start from {was.listed}, the revision of the list.
      ko: 목록의 리비전인 {was.listed}부터 시작하세요.
      ja: リストのリビジョン{was.listed}から始めてください。
  evidence: {output: DELETED}
- title: {en: "What if the events are gone?", ko: "이벤트가 사라졌다면?", ja: イベントが残っていなかったら}
  text:
    en: The ring buffer drops old events when it is full, and all of them when the API server restarts.
    ko: 링 버퍼는 가득 차면 오래된 이벤트를 버리고, API 서버가 재시작하면 모두 잃습니다.
    ja: リングバッファーは、いっぱいになると古いイベントを破棄し、APIサーバーが再起動するとすべて失います。
  caption:
    en: A restart of the API server empties the ring buffer.
    ko: API 서버를 재시작하면 링 버퍼가 비워집니다.
    ja: APIサーバーを再起動すると、リングバッファーは空になります。
  stage: *ring
  remember:
    before: revision
    last: <<orders>>[size(<<orders>>) - 1].revision
    boots: <<server>>.starts
  predict:
    question:
      en: After a restart of the API server, you resume your watch. What do you get?
      ko: API 서버가 재시작한 뒤 워치를 재개하면 무엇을 받을까요?
      ja: APIサーバーの再起動後にWatchを再開すると、何を受け取るでしょうか。
    options:
    - {en: "The events, read from etcd", ko: etcd에서 읽은 이벤트, ja: etcdから読み込んだイベント}
    - {en: An error, ko: 오류, ja: エラー}
    - {en: Only new events, ko: 새 이벤트만, ja: 新しいイベントだけ}
    right: 2
    why:
      en: The error 410 says that the events are gone. The server never skips any silently.
      ko: 410 오류는 이벤트가 사라졌다는 뜻입니다. 서버는 이벤트를 알리지 않고 건너뛰지 않습니다.
      ja: エラー410は、イベントがもうないという意味です。サーバーが通知なしにイベントを読み飛ばすことはありません。
  actions:
  - run: pkill kube-apiserver; sleep 3
    text: {en: Restart the API server, ko: API 서버를 재시작하세요, ja: APIサーバーを再起動してください}
    caption:
      en: The API server restarts.
      ko: API 서버가 재시작됩니다.
      ja: APIサーバーが再起動します。
    cel: apiservers[0].ready && <<server>>.starts > was.boots
  # The response has the status 200, so only the output shows the error.
  - goal: <<starts>> != [] && new_commands.exists(c, c.output.contains("too old resource version"))
    text:
      en: Resume the watch from revision {was.last}
      ko: 리비전 {was.last}부터 워치를 이어 가세요
      ja: リビジョン{was.last}からWatchを再開してください
    reveals: true
    hints:
    - {en: &watch-sh-4 "`sh watch.sh configmaps {was.last}`", ko: *watch-sh-4, ja: *watch-sh-4}
    solution: &resume [sh watch.sh configmaps 216]
    taps: [{text: {en: Watch, ko: 워치하기, ja: Watchする}, moves: *resume}]
  - goal: <<lists>> != [] && <<starts>>.exists(v, v > was.before && v <= revision) && last_command.exists(c, !c.output.contains("ERROR"))
    text:
      en: "Recover as a controller does: get a new list, and watch from it"
      ko: 컨트롤러처럼 복구하세요. 목록을 새로 조회하고 거기서부터 워치하면 됩니다
      ja: コントローラーと同じように復旧します。リストを取り直し、そこからWatchしてください
    caption:
      en: "The controller recovers: it lists again, and watches from there."
      ko: 컨트롤러는 목록을 다시 조회하고 거기서부터 워치해 복구합니다.
      ja: コントローラーは、一覧を取得し直し、そこからWatchして復旧します。
    hints:
    - en: Run `sh list.sh configmaps`, and give its revision to `watch.sh`.
      ko: "`sh list.sh configmaps` 명령을 실행하고 그 리비전을 `watch.sh`에 넘기세요."
      ja: "`sh list.sh configmaps`を実行し、そのリビジョンを`watch.sh`に渡してください。"
    solution: &relist [sh list.sh configmaps, "sh watch.sh configmaps $(sh list.sh configmaps | tail -n 1 | cut -d ' ' -f 4)"]
    taps: [{text: {en: List and watch, ko: 목록 조회와 워치, ja: リストとWatch}, moves: *relist}]
  evidence: {output: List at revision}
  after:
    en: Nothing has changed since this new list, so the watch from it prints nothing. In a controller, an *informer* does all this.
    ko: 새 목록 이후에 바뀐 것이 없으므로 워치는 아무것도 출력하지 않습니다. 컨트롤러에서는 *informer*가 이 모든 일을 합니다.
    ja: 新しいリストより後の変更はないため、Watchは何も表示しません。コントローラーでは、*informer*がこれをすべて行います。
refused:
- {step: 2, goal: 1, moves: [kubectl create configmap order3]}
- {step: 3, goal: 1, moves: [sh watch.sh configmaps 216]}
- {step: 4, goal: 3, moves: [pkill kube-apiserver; sleep 3, sh watch.sh configmaps 216, sh watch.sh configmaps 214]}
