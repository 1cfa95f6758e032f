track: reads
question:
  en: Does kubectl get read from etcd, or from a cache?
  ko: kubectl get은 etcd에서 읽나요, 캐시에서 읽나요?
  ja: kubectl getはetcdとキャッシュのどちらから読み込む？
verdict:
  en: One object comes from etcd, and a list from the API server's cache, after a check with etcd that it is up to date.
  ko: 오브젝트 하나는 etcd에서 읽고, 목록은 API 서버의 캐시가 최신인지 etcd에 확인한 뒤 캐시에서 읽습니다.
  ja: 単一のオブジェクトはetcdから、リストは最新であることをetcdに確認したうえでAPIサーバーのキャッシュから読み込みます。
reason:
  en: A request with `resourceVersion=0` skips etcd, the cluster's database, and accepts whatever the cache has, however old.
  ko: "`resourceVersion=0` 요청은 클러스터의 데이터베이스인 etcd를 거치지 않고, 아무리 오래되었더라도 캐시에 있는 내용을 받습니다."
  ja: "`resourceVersion=0`のリクエストは、クラスターのデータベースであるetcdを経由せず、どれだけ古くてもキャッシュの内容を受け取ります。"
keywords:
  en: does get or list hit etcd, reach etcd, watch cache, apiserver cache, cacher, resourceVersion 0, rv=0, consistent read, stale list, outdated data, read path, expensive list, etcd load, ConsistentListFromCache, are reads cached, does every request go to the database, kubectl get shows old data, where does kubectl get read from, served from cache or etcd, bypass the cache, large lists overload etcd, fresh data, does the apiserver query etcd for each request
  ko: 워치 캐시, watch cache, apiserver 캐싱, etcd 직접 조회, 리소스 버전 0, rv=0, 일관된 읽기, 오래된 데이터, 읽기 경로, list 부하, 리스트
  ja: Watchキャッシュ, ウォッチキャッシュ, watch cache, etcdに直接アクセス, 毎回, リソースバージョン 0, rv=0, 整合性のある読み込み, 古いデータ, 読み取り 経路, list 負荷, 一覧
errors:
- Too large resource version
scenario:
  world: {members: 1, nodes: 0, controllers: false}
  steps:
  - moves:
    - kubectl create configmap app
    - kubectl get configmap app -o name; kubectl get configmaps -o name
    claims:
    - new_requests.exists(r, r.verb == "GET" && r.name == "app" && r.served_by == "etcd")
    - new_requests.exists(r, r.verb == "GET" && r.resource == "configmaps" && r.name == "" && r.served_by == "cache")
  - note:
      en: With etcd suspended, both the get and the list hang.
      ko: etcd를 일시 중단하면 단일 조회와 목록 조회 모두 응답이 없습니다.
      ja: etcdをサスペンドすると、単一の取得もリストも応答しません。
    moves:
    - {fault: pause, member: m1}
    - timeout 2 kubectl get configmap app || echo no response
    - timeout 2 kubectl get configmaps || echo no response
    claims:
    - new_commands.all(c, c.output.trim() == "no response")
  - note:
      en: With `resourceVersion=0`, the cache responds alone. etcd is resumed only afterwards.
      ko: "`resourceVersion=0` 요청에는 캐시만으로 응답합니다. etcd는 그 뒤에 재개합니다."
      ja: "`resourceVersion=0`なら、キャッシュだけで応答します。etcdはその後で再開します。"
    moves:
    - |-
      kubectl get --raw '/api/v1/namespaces/default/configmaps?resourceVersion=0' |
        jq -r '.items[].metadata.name'
    - {fault: resume, member: m1}
    claims:
    - new_commands[0].output.trim() == "app"
    - new_requests.exists(r, r.target.contains("resourceVersion=0") && r.served_by == "cache")
  evidence: {phase: cache}
recording: kube/answer_does_get_reach_etcd
marks: [no response]
advice:
  en: |
    Keep the default unless stale data is acceptable. With `resourceVersion=0`, you may not see your own last write, and the cache ignores `limit` and sends the whole list. A program that reads repeatedly should keep its own copy with an [informer](answer:informer-resync).

    Older guides recommend `resourceVersion=0` because, before Kubernetes 1.31, a plain list fetched all its objects from etcd. Now the API server requests only etcd's revision, its write counter, and waits for the cache to reach it. From Kubernetes 1.38, it reads a single object that way too, unless encryption at rest is configured.

    A list still comes from etcd if the cache has not caught up in three seconds, or if the resource has no cache, as with Events. “Too large resource version” means that the client requested a `resourceVersion` that the server has not reached, usually because its cache lags or etcd was [restored from a backup](answer:backup-and-restore).
  ko: |
    오래된 데이터라도 괜찮은 경우가 아니면 기본 동작을 쓰세요. `resourceVersion=0` 요청에서는 방금 쓴 내용이 안 보일 수 있고, 캐시가 `limit` 값을 무시하고 목록 전체를 보냅니다. 반복해서 읽는 프로그램은 [informer](answer:informer-resync)로 자체 사본을 유지하세요.

    예전 자료가 `resourceVersion=0` 요청을 권하는 이유는 쿠버네티스 1.31 미만에서 일반 목록 조회가 오브젝트를 모두 etcd에서 가져왔기 때문입니다. 지금은 API 서버가 etcd의 쓰기 카운터인 리비전만 조회하고 캐시가 거기에 도달하기를 기다립니다. 쿠버네티스 1.38부터는 저장 데이터 암호화를 설정하지 않았다면 오브젝트 하나도 같은 방식으로 읽습니다.

    캐시가 3초 안에 따라잡지 못하거나 이벤트(Event)처럼 캐시가 없는 리소스라면 지금도 목록을 etcd에서 읽습니다. ‘Too large resource version’ 오류는 서버가 아직 도달하지 못한 `resourceVersion` 값을 클라이언트가 요청했다는 뜻으로, 대개 캐시가 뒤처졌거나 etcd를 [백업에서 복원](answer:backup-and-restore)했을 때 납니다.
  ja: |
    古いデータを許容できる場合以外は、デフォルトのままにしてください。`resourceVersion=0`では直前の自分の書き込みが見えないことがあり、キャッシュは`limit`を無視してリスト全体を返します。繰り返し読み込むプログラムは、[informer](answer:informer-resync)で手元にコピーを持ちます。

    以前の資料が`resourceVersion=0`を勧めるのは、Kubernetes 1.31未満では通常のリストが全オブジェクトをetcdから取得していたためです。現在のAPIサーバーは、etcdの書き込みカウンターであるリビジョンだけを取得し、キャッシュがそこに達するのを待ちます。Kubernetes 1.38以降は、保存時の暗号化を設定していなければ、単一のオブジェクトも同じ方法で読み込みます。

    キャッシュが3秒以内に追いつかない場合や、Eventのようにキャッシュのないリソースでは、現在もリストをetcdから読み込みます。「Too large resource version」は、サーバーがまだ達していない`resourceVersion`をクライアントが要求したという意味で、主な原因はキャッシュの遅れか、etcdの[バックアップからの復元](answer:backup-and-restore)です。
lesson: cache
recaps: [read-path, cache-load]
related: [follower-reads, list-and-watch, pods-without-etcd]
upstream:
- {title: Semantics for get and list, url: "https://kubernetes.io/docs/reference/using-api/api-concepts/#semantics-for-get-and-list"}
- {title: Consistent Reads from Cache, url: "https://kubernetes.io/blog/2024/08/15/consistent-read-from-cache-beta/"}
