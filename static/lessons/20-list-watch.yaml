format: 1
id: list-watch
title: {en: List and watch, ko: 목록 조회와 워치, ja: リストとWatch}
track: reads
builds_on: [cache]
minutes: 7
question:
  en: A controller lists the objects, and then starts to watch them. Does it miss what changes in between?
  ko: 컨트롤러는 오브젝트 목록을 조회한 다음 워치를 시작합니다. 그 사이의 변경은 놓치게 될까요?
  ja: コントローラーはオブジェクトのリストを取得してから、Watchを始めます。その間の変更は見逃すのでしょうか。
expressions:
  listed: int(file("~/list.json").text.replace(" ", "").split('"resourceVersion":"')[1].split('"')[0])
  relisted: int(file("~/new.json").text.replace(" ", "").split('"resourceVersion":"')[1].split('"')[0])
  lists: new_requests.filter(r, r.resource == "configmaps" && r.verb == "GET" && r.name == "" && r.code == 200 && !r.target.contains("watch="))
  # The resourceVersions from which the learner has started a watch.
  starts: >-
    new_requests.filter(r, r.resource == "configmaps" && r.code == 200 && r.target.matches("[?&]watch=(1|true)") && r.target.matches("[?&]resourceVersion=[0-9]"))
    .map(r, int(r.target.split("resourceVersion=")[1].split("&")[0]))
  deletions: changes.filter(c, c.key.startsWith("/registry/configmaps/default/") && c.type == "delete" && c.revision > was.listed)
  bookmarks: >-
    ((file("~/watch.log") == null ? [] : [file("~/watch.log").text]) + commands.map(c, c.output)).join("\n").split("\n")
    .filter(line, line.matches('^[{]"type":"BOOKMARK".*"resourceVersion":"[0-9]{1,9}".*[}][}][}]$'))
    .map(line, int(line.split('"resourceVersion":"')[1].split('"')[0])).filter(v, v > was.last && v <= revision)
  # The events that kube-apiserver has sent to watches, including bookmarks. Only the learner watches here.
  sent: int(metric("kube-apiserver", "apiserver_watch_events_total"))
  # A request counts as ended once its response has begun, so only this gauge shows an open watch.
  watching: metric("kube-apiserver", "apiserver_longrunning_requests") > 0.0
files:
  ~/event.jq: |
    [.type, .object.metadata.name, .object.metadata.resourceVersion]
world: {members: 1, nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
setup:
- kubectl create configmap app --from-literal=color=red
- kubectl create configmap db --from-literal=port=5432
- kubectl create secret generic token --from-literal=value=7f3a
steps:
- title: {en: "First, list", ko: 먼저 목록 조회하기, ja: まずリストを取得する}
  text:
    en: A controller keeps a copy of the ConfigMaps up to date. Do the same by hand. `--raw` shows the list's metadata, which `kubectl get` otherwise drops.
    ko: 컨트롤러가 컨피그맵의 사본을 최신으로 유지하는 과정을 직접 따라 해 보세요. `kubectl get` 명령은 목록의 메타데이터를 버리므로 `--raw` 플래그를 사용합니다.
    ja: コントローラーがConfigMapのコピーを最新に保つ手順を、手作業でたどってください。`kubectl get`はリストのメタデータを捨てるため、`--raw`を使います。
  stage: {view: cache, cache: configmaps, tab: store}
  keep:
  - &running
    text: {en: kube-apiserver keeps running, ko: kube-apiserver가 계속 실행 중임, ja: kube-apiserverが動き続けている}
    cel: processes.exists(p, p.name == "kube-apiserver" && p.running && p.starts == 1)
    lost:
      en: kube-apiserver has been stopped, so its cache has lost the recent events.
      ko: kube-apiserver가 중지되어 캐시의 최근 이벤트가 사라졌습니다.
      ja: kube-apiserverが停止したため、キャッシュの最近のイベントが失われました。
  actions:
  - run: kubectl get --raw /api/v1/namespaces/default/configmaps > list.json
    cel: size(<<lists>>) > 0 && file("~/list.json").text.contains("ConfigMapList") && <<listed>> > 0
  - run: jq -c '.metadata, (.items[].metadata | [.name, .resourceVersion])' list.json
  - enter: <<listed>>
    text:
      en: Enter the `resourceVersion` of the list itself
      ko: 목록 자체의 `resourceVersion` 값을 입력하세요
      ja: リスト自体の`resourceVersion`を入力してください
    hints:
    - en: It is `.metadata.resourceVersion` in `list.json`. If that file is gone, save the list again.
      ko: "`list.json` 파일의 `.metadata.resourceVersion` 값입니다. 파일이 없어졌다면 목록을 다시 저장하세요."
      ja: "`list.json`の`.metadata.resourceVersion`です。ファイルがない場合は、リストを保存し直してください。"
    wrong:
    - enter: objects("configmaps", "default").map(o, o.metadata.resourceVersion)
      why:
        en: That belongs to one ConfigMap, and says when it last changed.
        ko: 컨피그맵 하나의 값이며, 그 컨피그맵이 마지막으로 바뀐 시점을 나타냅니다.
        ja: それは1個のConfigMapの値で、最後に変更された時点を表します。
  evidence: {output: '"resourceVersion":"{<<listed>>}"'}
  after:
    en: The list shows the ConfigMaps as they were at revision {<<listed>>}. The client now needs every change after that.
    ko: 이 목록은 리비전 {<<listed>>} 시점의 컨피그맵입니다. 이제 클라이언트에는 그 뒤의 모든 변경이 필요합니다.
    ja: このリストは、リビジョン{<<listed>>}の時点のConfigMapです。クライアントには、それより後のすべての変更が必要です。
- title: {en: "Then, watch from the list", ko: 목록에 이어서 워치하기, ja: リストの続きからWatchする}
  text:
    en: A *watch* streams an event for each change. Before yours starts, someone creates a ConfigMap and deletes it again.
    ko: "*워치*(watch)는 변경마다 이벤트를 보내 줍니다. 그런데 워치를 시작하기 전에 누군가 컨피그맵을 만들었다가 삭제합니다."
    ja: "*Watch*は、変更のたびにイベントを届けます。ところが、Watchを始める前に、誰かがConfigMapを作成して削除します。"
  stage: {view: changes}
  keep: [*running]
  remember:
    listed: <<listed>>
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
      en: The watch cache keeps recent events in a *ring buffer*, and sends all those after that revision. A second list would have shown neither.
      ko: 워치 캐시는 최근 이벤트를 *링 버퍼*(ring buffer)에 보관했다가 그 리비전 뒤의 것을 모두 보냅니다. 목록을 다시 조회했다면 둘 다 보이지 않았을 것입니다.
      ja: Watchキャッシュは最近のイベントを*リングバッファー*(ring buffer)に保持し、そのリビジョンより後のものをすべて送ります。リストを取得し直しても、どちらも分かりません。
  actions:
  - run: kubectl create configmap temp; kubectl delete configmap temp
    cel: <<deletions>>.exists(d, changes.exists(c, c.key == d.key && c.type == "create"))
  - run: kubectl get --raw '/api/v1/namespaces/default/configmaps?watch=1&resourceVersion={was.listed}&timeoutSeconds=1' | jq -cf event.jq
    text:
      en: Watch from revision {was.listed}, for one second
      ko: 리비전 {was.listed}부터 1초 동안 워치하세요
      ja: リビジョン{was.listed}から1秒間Watchしてください
    cel: was.listed in <<starts>> && new_commands.exists(c, c.output.contains("DELETED"))
  - enter: <<deletions>>[size(<<deletions>>) - 1].revision
    text:
      en: The watch has ended. From which `resourceVersion` should the next one start?
      ko: 워치가 끝났습니다. 다음 워치는 어느 `resourceVersion`부터 시작해야 할까요?
      ja: Watchが終わりました。次のWatchは、どの`resourceVersion`から始めればよいでしょうか。
    hints:
    - en: Each event ends with the revision of its write.
      ko: 각 이벤트의 끝에 그 쓰기의 리비전이 있습니다.
      ja: 各イベントの末尾に、その書き込みのリビジョンがあります。
    wrong:
    - enter: '[was.listed] + changes.filter(c, c.key.startsWith("/registry/configmaps/default/") && c.type == "create").map(c, c.revision)'
      why:
        en: From there, you would get an event again.
        ko: 거기서 시작하면 이미 받은 이벤트를 또 받습니다.
        ja: そこから始めると、受信済みのイベントがもう一度届きます。
  evidence: {output: DELETED}
  after:
    en: A client resumes from its last event, so it misses nothing and gets nothing twice.
    ko: 클라이언트는 마지막 이벤트부터 재개하므로 빠뜨리거나 두 번 받는 이벤트가 없습니다.
    ja: クライアントは最後のイベントから再開するため、見逃しも重複もありません。
- title: {en: "What if nothing changes?", ko: "아무것도 바뀌지 않는다면?", ja: 何も変更されないとき}
  text:
    en: Changes in other namespaces can push your last event out of the ring buffer. To keep up anyway, clients add `allowWatchBookmarks=true`.
    ko: 다른 네임스페이스의 변경이 쌓이면 마지막으로 받은 이벤트가 링 버퍼에서 밀려날 수 있습니다. 그래도 뒤처지지 않도록 클라이언트는 `allowWatchBookmarks=true` 조건을 붙입니다.
    ja: ほかの名前空間の変更が続くと、最後に受け取ったイベントがリングバッファーから押し出されることがあります。それでも遅れないように、クライアントは`allowWatchBookmarks=true`を付けます。
  stage: {view: cache, cache: configmaps, tab: ring}
  keep: [*running]
  remember:
    last: <<deletions>>[size(<<deletions>>) - 1].revision
    sent: <<sent>>
  actions:
  - run: kubectl get --raw '/api/v1/namespaces/default/configmaps?watch=1&resourceVersion={was.last}&allowWatchBookmarks=true' | tee watch.log
    terminal: 2
    background: true
    text: {en: Resume the watch, ko: 워치를 재개하세요, ja: Watchを再開してください}
    cel: new_requests.exists(r, r.resource == "configmaps" && r.code == 200 && r.target.matches("allowWatchBookmarks=(1|true)") && r.target.contains("resourceVersion=" + string(was.last)))
  - run: kubectl -n kube-system create configmap other
    text:
      en: Write in another namespace
      ko: 다른 네임스페이스에 쓰세요
      ja: 別の名前空間に書き込んでください
    cel: new_requests.exists(r, r.resource == "configmaps" && r.verb != "GET" && r.code in [200, 201] && !r.target.contains("/namespaces/default/"))
  # A file can be forged, so the server must also have sent an event that no change explains.
  - wait: >-
      size(<<bookmarks>>) > 0
      && (<<watching>> || new_commands.exists(c, c.line.contains("allowWatchBookmarks") && c.output.contains("BOOKMARK")))
      && <<sent>> > was.sent + size(changes.filter(c, c.key.startsWith("/registry/configmaps/default/") && c.revision > was.last))
    text:
      en: Wait for a bookmark, a minute or two
      ko: 북마크가 올 때까지 1~2분 기다리세요
      ja: ブックマークが届くまで、1〜2分待ってください
  advice:
  - when: '!<<watching>> && commands.exists(c, c.line.contains("allowWatchBookmarks"))'
    text:
      en: The watch has ended. In terminal 2, press the up arrow key and run it again.
      ko: 워치가 끝났습니다. 터미널 2에서 ↑ 키로 불러와 다시 실행하세요.
      ja: Watchが終了しています。ターミナル2で↑キーを押して呼び出し、再実行してください。
  claims: ['<<bookmarks>>.all(b, b > was.last)']
  evidence: {output: BOOKMARK, terminal: 2}
  after:
    en: A *bookmark* reports no change, only that the watch has missed nothing up to revision {<<bookmarks>>[0]}. The client can resume from there, instead of from {was.last}.
    ko: "*북마크*(bookmark)는 변경이 아니라, 리비전 {<<bookmarks>>[0]}까지 놓친 것이 없다는 사실만 알립니다. 클라이언트는 리비전 {was.last} 대신 거기서부터 재개할 수 있습니다."
    ja: "*ブックマーク*(bookmark)が伝えるのは変更ではなく、リビジョン{<<bookmarks>>[0]}まで見逃しがないことだけです。クライアントは、{was.last}ではなくそこから再開できます。"
- title: {en: "What if the events are gone?", ko: "이벤트가 사라졌다면?", ja: イベントが残っていないとき}
  text:
    en: The ring buffer drops old events when it is full, and all of them when kube-apiserver restarts.
    ko: 링 버퍼는 가득 차면 오래된 이벤트를 버리고, kube-apiserver가 재시작하면 모두 잃습니다.
    ja: リングバッファーは、いっぱいになると古いイベントを捨て、kube-apiserverが再起動するとすべて失います。
  stage: {view: cache, cache: configmaps, tab: ring}
  remember:
    before: revision
    boots: processes.filter(p, p.name == "kube-apiserver")[0].starts
  predict:
    question:
      en: After a restart of kube-apiserver, you resume your watch. What do you get?
      ko: kube-apiserver가 재시작한 뒤 워치를 재개하면 무엇을 받을까요?
      ja: kube-apiserverの再起動後にWatchを再開すると、何を受け取るでしょうか。
    options:
    - {en: "The events, read from etcd", ko: etcd에서 읽은 이벤트, ja: etcdから読み込んだイベント}
    - {en: An error, ko: 오류, ja: エラー}
    - {en: Only new events, ko: 새 이벤트만, ja: 新しいイベントだけ}
    right: 2
    why:
      en: The HTTP status is 200, but the only event is an `ERROR` with code 410. The server never skips events silently.
      ko: HTTP 상태 코드는 200이지만 이벤트는 코드 410의 `ERROR` 하나뿐입니다. 서버는 알리지 않고 이벤트를 건너뛰는 일이 없습니다.
      ja: HTTPステータスは200ですが、届くのはコード410の`ERROR`イベントだけです。サーバーが黙ってイベントを飛ばすことはありません。
  actions:
  - control:
    - {fault: crash, member: kube-apiserver}
    - {fault: restart, member: kube-apiserver}
    text: {en: Restart kube-apiserver, ko: kube-apiserver를 재시작하세요, ja: kube-apiserverを再起動してください}
    cel: apiservers[0].ready && processes.exists(p, p.name == "kube-apiserver" && p.starts > was.boots)
  - run: kubectl get --raw '/api/v1/namespaces/default/configmaps?watch=1&resourceVersion={was.last}&timeoutSeconds=1'
    text:
      en: Watch from revision {was.last} again
      ko: 다시 리비전 {was.last}부터 워치하세요
      ja: もう一度、リビジョン{was.last}からWatchしてください
    # The response has the status 200, so only the output shows the error.
    cel: size(<<starts>>) > 0 && new_commands.exists(c, c.output.matches("too old resource version|ERROR"))
  - goal: size(<<lists>>) > 0 && file("~/new.json").text.contains("ConfigMapList") && <<relisted>> >= was.before
    text:
      en: Save a new list in `~/new.json`
      ko: 새 목록을 `~/new.json` 파일에 저장하세요
      ja: 新しいリストを`~/new.json`に保存してください
    hints:
    - en: "`kubectl get --raw /api/v1/namespaces/default/configmaps > new.json`"
      ko: "`kubectl get --raw /api/v1/namespaces/default/configmaps > new.json`"
      ja: "`kubectl get --raw /api/v1/namespaces/default/configmaps > new.json`"
    solution:
    - kubectl get --raw /api/v1/namespaces/default/configmaps > new.json
  - goal: <<starts>>.exists(v, v == <<relisted>> || v > <<relisted>> && v <= revision && size(<<lists>>) > 0)
    text:
      en: Watch from the new list's `resourceVersion`
      ko: 새 목록의 `resourceVersion`부터 워치하세요
      ja: 新しいリストの`resourceVersion`からWatchしてください
    hints:
    - en: "`jq .metadata new.json` prints it. Recall the last watch with the up arrow key, and change its number."
      ko: "`jq .metadata new.json` 명령으로 확인할 수 있습니다. ↑ 키로 마지막 워치를 불러와 숫자를 바꾸세요."
      ja: "`jq .metadata new.json`で確認できます。↑キーで最後のWatchを呼び出し、数値を変えてください。"
    solution:
    - kubectl get --raw "/api/v1/namespaces/default/configmaps?watch=1&resourceVersion=$(jq -r .metadata.resourceVersion new.json)&timeoutSeconds=1"
  advice:
  - when: >-
      new_commands.exists(c, c.line.contains("new.json")) && file("~/new.json") != null
      && !(file("~/new.json").text.contains("ConfigMapList") && <<relisted>> >= was.before)
    text:
      en: "`new.json` is not a current list. Request one with `--raw`."
      ko: "`new.json` 파일이 최신 목록이 아닙니다. `--raw` 플래그로 다시 요청하세요."
      ja: "`new.json`は最新のリストではありません。`--raw`で取得し直してください。"
  evidence: {part: window, cache: configmaps}
  after:
    en: The client learns what it missed by comparing the new list with its old copy. In a controller, an *informer* does all this.
    ko: 클라이언트는 새 목록을 이전 사본과 비교해서 놓친 변경을 알아냅니다. 컨트롤러에서는 *informer*가 이 모든 일을 합니다.
    ja: クライアントは、新しいリストを古いコピーと比べて、見逃した変更を把握します。コントローラーでは、*informer*がこのすべてを行います。
refused:
# Without a resourceVersion, a watch starts from the present, and never reports `temp`.
- step: 2
  goal: 2
  moves:
  - kubectl create configmap temp; kubectl delete configmap temp
  - kubectl get --raw '/api/v1/namespaces/default/configmaps?watch=1&timeoutSeconds=1'
# A forged file is no bookmark. The deletion of `temp` has the revision 216.
- step: 3
  goal: 3
  moves:
  - &resume
    terminal: 2
    wait: false
    line: kubectl get --raw '/api/v1/namespaces/default/configmaps?watch=1&resourceVersion=216&allowWatchBookmarks=true' | tee watch.log
  - {sleep: 1s}
  - {interrupt: 2}
  - >-
    kubectl -n kube-system create configmap other;
    echo '{"type":"BOOKMARK","object":{"metadata":{"resourceVersion":"217"}}}' > watch.log
# A copy of the old list is no new list.
- step: 4
  goal: 3
  moves:
  - {fault: crash, member: kube-apiserver}
  - {fault: restart, member: kube-apiserver}
  - {sleep: 5s}
  - kubectl get --raw '/api/v1/namespaces/default/configmaps?watch=1&resourceVersion=216&timeoutSeconds=1'
  - cp list.json new.json
also:
# A watch that was stopped can be started again.
- step: 3
  moves: [*resume, {sleep: 1s}, {interrupt: 2}, {sleep: 1s}, *resume, kubectl -n kube-system create configmap other, {sleep: 30s}]
