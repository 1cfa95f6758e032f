track: reads
question:
  en: How do I list and watch without missing a change?
  ko: 변경을 놓치지 않고 목록 조회와 워치를 하려면 어떻게 하나요?
  ja: 変更を取りこぼさずにリストとWatchを行うには？
verdict:
  en: List first, and then watch from the list's `resourceVersion`.
  ko: 먼저 목록을 조회하고, 그 목록의 `resourceVersion`부터 워치하세요.
  ja: まずリストを取得し、そのリストの`resourceVersion`からWatchします。
reason:
  en: That number marks the moment that the list shows, and the watch streams every later change in order, even those made before it connected.
  ko: 이 번호는 목록이 어느 시점의 것인지 나타내며, 워치는 연결 전에 일어난 것까지 포함해 그 이후의 모든 변경을 순서대로 보내 줍니다.
  ja: この番号はリストがどの時点のものかを示し、Watchは接続前に起きたものも含め、それより後の変更をすべて順番に配信します。
keywords:
  en: ListAndWatch, how watch works, resume, reconnect, missed events, gap, subscribe, get notified, polling, bookmark, pagination, paging, chunks, limit, continue token, streaming list, WatchList, lose events when a watch reconnects, watch for changes, real-time updates, how controllers learn of changes, large list in pages, what is a watch, list then watch, do not miss updates, push or poll, long-running connection, kubectl get -w, streaming changes, how controllers find out about changes, detect changes
  ko: list watch, 리스트 와치, 감시, 변경 감지, 동작 원리, 재연결, 재개, 이벤트 누락, 북마크, bookmark, 페이지네이션, 페이징, continue 토큰
  ja: list watch, ウォッチ, 一覧, 監視, 変更検知, 仕組み, 再接続, 再開, イベント 取りこぼし, ブックマーク, bookmark, ページネーション, ページング, continueトークン
scenario:
  world: {members: 1, nodes: 0, controllers: false}
  steps:
  - moves:
    - url=/api/v1/namespaces/default/configmaps
    - rv=$(kubectl get --raw $url | jq -r .metadata.resourceVersion)
  - note:
      en: After the list, while nobody is watching, a ConfigMap comes and goes.
      ko: 목록을 조회한 뒤 워치하지 않는 사이에 컨피그맵이 생겼다가 사라집니다.
      ja: リストの取得後、Watchしていない間にConfigMapが作成され、削除されます。
    moves:
    - kubectl create configmap temp
    - kubectl delete configmap temp
  - note:
      en: The watch still reports both events. A second list would show neither.
      ko: 그래도 워치는 두 변경을 모두 알려 줍니다. 목록을 다시 조회했다면 둘 다 보이지 않습니다.
      ja: それでもWatchは両方の変更を通知します。リストを取り直しても、どちらも分かりません。
    moves:
    - |-
      kubectl get --raw "$url?watch=1&resourceVersion=$rv&timeoutSeconds=1" |
        jq -c '[.type, (.object.metadata | {name, resourceVersion})]'
    claims:
    - new_commands[0].output.matches("ADDED.*temp.*\n.*DELETED.*temp")
    - objects("configmaps", "default") == []
  evidence: {part: watchers, cache: configmaps}
recording: kube/answer_list_and_watch
marks: [ADDED, DELETED]
advice:
  en: |
    Use an [informer](answer:informer-resync) if your client library has one. Otherwise:

    1. Fetch a long list in pages: set `limit=500`, and pass each response's `continue` token to the next request. All pages show the same moment.
    2. Watch with `allowWatchBookmarks=true`. A *bookmark* is an event that only advances your `resourceVersion`, so that it does not expire while nothing changes. The server does not promise to send any.
    3. Every watch ends eventually. Resume from the `resourceVersion` of the last event or bookmark.
    4. On [410 “too old resource version”](answer:too-old-resource-version), list again. The changes in between are gone, so compare the list with your copy, also to find deletions.
  ko: |
    클라이언트 라이브러리에 [informer](answer:informer-resync)가 있으면 그것을 쓰세요. 없다면 다음과 같이 합니다.

    1. 긴 목록은 페이지로 나눠 받으세요. `limit=500` 매개변수를 주고 응답의 `continue` 토큰을 다음 요청에 넘깁니다. 모든 페이지는 같은 시점을 보여 줍니다.
    2. `allowWatchBookmarks=true` 매개변수로 워치하세요. *북마크*는 변경이 없는 동안 만료되지 않도록 `resourceVersion` 값만 갱신하는 워치 이벤트입니다. 반드시 온다는 보장은 없습니다.
    3. 워치는 언젠가 끊깁니다. 마지막 워치 이벤트나 북마크의 `resourceVersion`부터 재개하세요.
    4. [410 ‘too old resource version’](answer:too-old-resource-version) 오류가 나면 목록을 다시 조회하세요. 그사이의 변경은 받을 수 없으므로 목록을 사본과 비교해 삭제된 것까지 찾습니다.
  ja: |
    クライアントライブラリに[informer](answer:informer-resync)があれば、それを使ってください。なければ次のようにします。

    1. 長いリストはページに分けて取得します。`limit=500`を指定し、応答の`continue`トークンを次のリクエストに渡します。どのページも同じ時点の内容です。
    2. `allowWatchBookmarks=true`を付けてWatchします。*ブックマーク*は、変更がない間に期限切れにならないよう、`resourceVersion`だけを進めるWatchイベントです。必ず届く保証はありません。
    3. Watchはいずれ切れます。最後のWatchイベントかブックマークの`resourceVersion`から再開します。
    4. [410「too old resource version」](answer:too-old-resource-version)が返ったら、リストを取得し直します。その間の変更は受け取れないため、手元のコピーと比較し、削除されたものも見つけます。
lesson: list-watch
related: [too-old-resource-version, informer-resync, does-get-reach-etcd]
upstream:
- {title: Efficient detection of changes, url: "https://kubernetes.io/docs/reference/using-api/api-concepts/#efficient-detection-of-changes"}
- {title: Retrieving large results sets in chunks, url: "https://kubernetes.io/docs/reference/using-api/api-concepts/#retrieving-large-results-sets-in-chunks"}
