track: reads
question:
  en: What is an informer, and does a resync contact the API server?
  ko: informer는 무엇이고, resync는 API 서버에 요청을 보내나요?
  ja: informerとは？resyncはAPIサーバーに問い合わせる？
verdict:
  en: An informer is a controller's local cache of objects, and a resync only replays that cache, without a request.
  ko: informer는 컨트롤러가 가진 오브젝트의 로컬 캐시이며, resync는 요청 없이 그 캐시의 내용을 다시 전달할 뿐입니다.
  ja: informerはコントローラーが持つオブジェクトのローカルキャッシュで、resyncはリクエストを送らず、その内容を再通知するだけです。
reason:
  en: The informer follows a watch (the server's stream of changes), reconnects when that ends, and calls your handlers for each change.
  ko: informer는 서버의 변경 스트림인 워치로 캐시를 갱신하고, 끊기면 다시 연결하며, 변경마다 핸들러를 호출합니다.
  ja: informerはWatch(サーバーからの変更のストリーム)でキャッシュを更新し、切れたら再接続し、変更ごとにハンドラーを呼び出します。
keywords:
  en: informer vs watch, SharedInformer, lister, reflector, resyncPeriod, SyncPeriod, relist, client-go, controller-runtime, operator, periodic reconcile, update handler called without a change, polling, load, resync period, reconcile runs again although nothing changed, informer cache, work queue, how informers work, DeltaFIFO, local cache, OnUpdate fires repeatedly, does resync hit the API server, controller reads old data after an update, controller does not see its own write, stale controller cache
  ko: 인포머, 리싱크, 재동기화 주기, watch 차이, 리스터, 리플렉터, SharedInformer, client-go, 오퍼레이터, 변경 없는데 reconcile 호출, 폴링, 부하
  ja: インフォーマー, リシンク, 再同期 間隔, watch 違い, リスター, リフレクター, SharedInformer, client-go, オペレーター, 変更がないのに定期的にreconcile, ポーリング, 負荷
scenario:
  world: {members: 1, nodes: 0}
  files:
    ~/claim.yaml: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 1Gi}}
  setup:
  - {sleep: 3s}
  - kubectl create -f claim.yaml
  - {sleep: 1s}
  steps:
  - note:
      en: A PersistentVolumeClaim is waiting for storage, and its controller counts each attempt in an Event. Save the API server's counts of requests for claims.
      ko: 퍼시스턴트볼륨클레임이 스토리지를 기다리고 있고, 컨트롤러는 시도 횟수를 이벤트(Event)에 기록합니다. API 서버가 받은 클레임 요청 수를 저장해 둡니다.
      ja: PersistentVolumeClaimがストレージを待っていて、コントローラーは試行回数をEventに記録します。APIサーバーが受けたクレームへのリクエスト数を保存しておきます。
    moves:
    - kubectl get events -o custom-columns=REASON:.reason,COUNT:.count
    - kubectl get --raw /metrics | grep 'request_total.*volumeclaims' > before
    claims:
    - new_commands[0].output.matches("FailedBinding +1\n") && file("~/before").size > 0
  - note:
      en: This controller resyncs every 15 seconds. After 30 seconds it has tried twice more, without fetching the claim.
      ko: 이 컨트롤러의 resync 주기는 15초입니다. 30초 뒤에 보면 클레임을 조회하지 않고도 두 번 더 시도했습니다.
      ja: このコントローラーは15秒ごとにresyncします。30秒後には、クレームを取得せずにさらに2回試行しています。
    moves:
    - {sleep: 30s}
    - kubectl get events -o custom-columns=REASON:.reason,COUNT:.count
    - kubectl get --raw /metrics | grep 'request_total.*volumeclaims' > after
    - diff before after && echo no new requests
    claims:
    - new_commands[0].output.matches("FailedBinding +3\n")
    - file("~/before").text == file("~/after").text
    - key("/registry/persistentvolumeclaims/default/data").version == 1
  evidence: {key: '{keys("/registry/events/default/data.")[0]}', part: history}
recording: kube/answer_informer_resync
marks: [no new requests]
advice:
  en: |
    A shorter resync period does not make the cache fresher. Fetching everything again is a *relist*, which the informer does by itself when [its watch cannot resume](answer:too-old-resource-version).

    Use resync to recheck what your watch does not report, such as a cloud resource. Keep the period long, because your handlers run for every object and may send requests of their own. In client-go, 0 turns it off.

    A resync arrives as an update whose old and new objects have the same `resourceVersion`, so make handlers safe to repeat.
  ko: |
    resync 주기를 줄여도 캐시가 더 최신이 되지는 않습니다. 전체를 다시 받아 오는 것은 *relist*이며, [워치를 재개할 수 없을 때](answer:too-old-resource-version) informer가 알아서 수행합니다.

    resync는 클라우드 리소스처럼 워치로 알 수 없는 대상을 다시 확인할 때 쓰세요. 모든 오브젝트에 대해 핸들러가 실행되고 핸들러가 요청을 보낼 수도 있으므로 주기는 길게 잡으세요. client-go에서는 0으로 설정하면 꺼집니다.

    resync는 이전 오브젝트와 새 오브젝트의 `resourceVersion` 값이 같은 업데이트로 전달됩니다. 핸들러는 반복 실행해도 안전하게 만드세요.
  ja: |
    resyncの間隔を短くしても、キャッシュは新しくなりません。全体を取得し直すのは*relist*で、[Watchを再開できないとき](answer:too-old-resource-version)にinformerが自動で行います。

    resyncは、クラウドのリソースなど、Watchでは分からないものの再確認に使います。全オブジェクトについてハンドラーが実行され、ハンドラー自身がリクエストを送ることもあるため、間隔は長くしてください。client-goでは0で無効になります。

    resyncは、新旧のオブジェクトの`resourceVersion`が同じ更新として届きます。ハンドラーは繰り返し実行しても安全なように作ってください。
lesson: list-watch
related: [list-and-watch, too-old-resource-version, does-get-reach-etcd]
upstream:
- {title: SharedInformer, url: "https://pkg.go.dev/k8s.io/client-go/tools/cache#SharedInformer"}
- {title: client-go under the hood, url: "https://github.com/kubernetes/sample-controller/blob/master/docs/controller-client-go.md"}
