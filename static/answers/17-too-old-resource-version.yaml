track: reads
question:
  en: What does 410 “too old resource version” mean?
  ko: 410 ‘too old resource version’ 오류는 무슨 뜻인가요?
  ja: 410「too old resource version」の意味は？
verdict:
  en: The client requested changes that the server no longer keeps, and must list the objects again.
  ko: 서버에 더는 남아 있지 않은 변경을 요청했다는 뜻이며, 클라이언트는 목록을 다시 조회해야 합니다.
  ja: サーバーにもう残っていない変更を要求したという意味で、クライアントはリストを取得し直す必要があります。
reason:
  en: A watch streams the changes after a position called `resourceVersion`, but the API server keeps only recent ones, in memory.
  ko: 워치는 `resourceVersion` 값이 가리키는 지점 이후의 변경을 스트리밍하는데, API 서버는 최근 변경만 메모리에 보관합니다.
  ja: Watchは`resourceVersion`が示す位置より後の変更を配信しますが、APIサーバーは最近の変更だけをメモリに保持します。
keywords:
  en: 410 Gone, Expired, ResourceExpired, watch ended with, watch closed, watch keeps failing, disconnects, reflector warning, relist, Python ApiException, watch cache, after restart, watch expired, watch dies, watch error, resource version too old, 410 error, watch stream ends, cannot resume a watch, watcher fell behind, history window
  ko: 410 Gone, Expired, 리소스 버전 만료, 너무 오래된, watch 끊김, 워치 종료, 감시 에러, reflector 경고, 재조회, 워치 캐시
  ja: 410 Gone, Expired, リソースバージョンが古すぎる, 期限切れ, watch 切れる, ウォッチ 切断, 監視 エラー, reflector 警告, 再取得, Watchキャッシュ
errors:
- too old resource version
- The resourceVersion for the provided watch is too old
- The resourceVersion for the provided list is too old
- The provided continue parameter is too old
scenario:
  world: {members: 1, nodes: 0, controllers: false}
  steps:
  - note:
      en: A client lists the ConfigMaps and remembers its position. Then it misses a change.
      ko: 클라이언트가 컨피그맵 목록을 조회하고 그 지점을 기억합니다. 그 뒤 변경 하나를 놓칩니다.
      ja: クライアントがConfigMapのリストを取得し、その位置を記録します。その後、変更を1件見逃します。
    moves:
    - url=/api/v1/namespaces/default/configmaps
    - rv=$(kubectl get --raw $url | jq -r .metadata.resourceVersion)
    - kubectl create configmap app
  - note:
      en: The API server restarts, which empties its history. The error gives the client's position, and in parentheses the oldest that still works.
      ko: API 서버가 재시작하면서 이력이 비워집니다. 오류에는 클라이언트의 지점이, 괄호 안에는 아직 쓸 수 있는 가장 오래된 지점이 나옵니다.
      ja: APIサーバーが再起動し、履歴が空になります。エラーにはクライアントの位置と、括弧内にまだ使える最も古い位置が示されます。
    moves:
    - {fault: crash, member: kube-apiserver}
    - {fault: restart, member: kube-apiserver}
    - {sleep: 5s}
    - kubectl get --raw "$url?watch=1&resourceVersion=$rv" | jq .object
    claims:
    - new_commands[0].output.contains("too old resource version") && new_commands[0].output.contains("410")
    - new_requests.exists(r, r.target.contains("watch=1") && r.code == 200)
    - compacted == 0 && readable("/registry/configmaps/default/app")
  evidence: {part: window, cache: configmaps}
recording: kube/answer_too_old_resource_version
marks: [too old resource version]
advice:
  en: |
    An occasional log line is harmless. No object is lost, and controllers built on [informers](answer:informer-resync) recover by themselves. On a busy resource, the history may cover only about a minute.

    In your own client, expect the 410 inside the stream, as an `ERROR` event after HTTP 200. [List again](answer:list-and-watch), replace your copy, and watch from the list's `resourceVersion`, never from an item's. Request bookmarks (`allowWatchBookmarks=true`), which keep a quiet watch's position recent.

    etcd also discards its history, by default after five to ten minutes. That expires lists at an old version, their `continue` tokens, and watches that etcd serves, such as those of Events. The remedy is the same.
  ko: |
    로그에 가끔 나오는 정도는 문제없습니다. 오브젝트는 유실되지 않으며 [informer](answer:informer-resync) 기반 컨트롤러는 스스로 복구합니다. 변경이 잦은 리소스는 이력이 1분 정도만 남기도 합니다.

    직접 만든 클라이언트에서는 HTTP 200 뒤에 스트림 안의 `ERROR` 이벤트로 오는 410을 처리하세요. [목록을 다시 조회](answer:list-and-watch)해 사본을 교체하고, 개별 항목이 아닌 목록의 `resourceVersion`부터 워치합니다. 북마크(`allowWatchBookmarks=true`)를 요청하면 변경이 없는 워치의 지점도 갱신됩니다.

    etcd도 기본적으로 5~10분이 지난 이력을 버립니다. 그러면 과거 버전의 목록 조회와 그 `continue` 토큰, 이벤트(Event)처럼 etcd가 직접 처리하는 워치도 만료됩니다. 해결 방법은 같습니다.
  ja: |
    ログにときどき出る程度なら無害です。オブジェクトは失われず、[informer](answer:informer-resync)を使うコントローラーは自動で復旧します。変更の多いリソースでは、履歴が1分程度しか残らないこともあります。

    自作のクライアントでは、HTTP 200の後にストリーム内の`ERROR`イベントとして届く410を処理してください。[リストを取得し直して](answer:list-and-watch)手元のコピーを置き換え、個々の項目ではなくリストの`resourceVersion`からWatchします。ブックマーク(`allowWatchBookmarks=true`)を要求すると、変更のないWatchでも位置が更新されます。

    etcdも、デフォルトでは5〜10分たった履歴を破棄します。すると、過去のバージョンのリストとその`continue`トークン、Eventなどetcdが直接処理するWatchも期限切れになります。対処は同じです。
lesson: list-watch
related: [list-and-watch, informer-resync, resource-version]
upstream:
- {title: Efficient detection of changes, url: "https://kubernetes.io/docs/reference/using-api/api-concepts/#efficient-detection-of-changes"}
