format: 1
id: cache
title: {en: Lists and watches from the cache, ko: 캐시가 처리하는 목록 조회와 워치, ja: キャッシュが処理するリストとWatch}
track: reads
minutes: 13
question:
  en: "`kubectl get pods` is served from a cache. Can the list be stale?"
  ko: "`kubectl get pods` 명령에는 캐시가 응답합니다. 오래된 목록이 나올 수 있을까요?"
  ja: "`kubectl get pods`に応答するのはキャッシュです。リストが古いことはあるでしょうか。"
world: {nodes: 1}
files:
  "~/dnsutils.yaml": |
    apiVersion: v1
    kind: Pod
    metadata:
      name: dnsutils
      namespace: default
      labels:
        app: dnsutils
    spec:
      containers:
      - name: dnsutils
        image: registry.k8s.io/e2e-test-images/agnhost:2.39
        command: ["sleep", "3600"]
steps:
# 1: a list
- text:
    en: >-
      For almost every resource, kube-apiserver keeps all objects in memory, in a *watch cache*. Create the Pod in `dnsutils.yaml`, then list the Pods.
    ko: >-
      kube-apiserver는 거의 모든 리소스의 오브젝트를 메모리의 *워치 캐시*(watch cache)에 보관합니다.
      `dnsutils.yaml` 파일로 파드를 생성한 다음 파드 목록을 조회해 보세요.
    ja: kube-apiserverは、ほぼすべてのリソースのオブジェクトを、メモリ上の*Watchキャッシュ*(watch cache)に保持しています。`dnsutils.yaml`のPodを作成してから、Podのリストを取得してください。
  stage: {view: cache, cache: pods}
  predict:
    question:
      en: >-
        `kubectl get pods` sends a list request without a `resourceVersion`.
        In Kubernetes 1.36, where do the Pods come from, and how recent are they?
      ko: >-
        `kubectl get pods` 명령은 `resourceVersion` 값 없이 목록을 요청합니다.
        쿠버네티스 1.36에서는 파드를 어디에서 읽고, 결과는 얼마나 최신일까요?
      ja: "`kubectl get pods`は、`resourceVersion`を指定せずにリストを要求します。Kubernetes 1.36では、Podはどこから読み込まれ、結果はどのくらい新しいでしょうか。"
    options:
    - en: "From etcd: up to date"
      ko: "etcd에서 읽음: 최신"
      ja: "etcdから: 最新"
    - en: "From the watch cache, immediately: possibly stale"
      ko: "워치 캐시에서 즉시 읽음: 오래되었을 수 있음"
      ja: "Watchキャッシュから即座に: 古い可能性がある"
    - en: "From the watch cache, once it reaches etcd's current revision: up to date"
      ko: "워치 캐시가 etcd의 현재 리비전에 도달한 뒤 읽음: 최신"
      ja: "etcdの現在のリビジョンに追いついたWatchキャッシュから: 最新"
    - en: "From the cache's last 100 events: recent changes only"
      ko: "최근 워치 이벤트 100건에서 읽음: 최근 변경만 포함"
      ja: "直近のWatchイベント100件から: 最近の変更のみ"
    right: 3
    why:
      en: >-
        kube-apiserver requests only the current revision from etcd, and serves the list once the cache has reached it.
        If that takes more than 3 seconds, it reads the Pods from etcd instead.
      ko: >-
        kube-apiserver는 etcd에서 현재 리비전만 조회하고, 워치 캐시가 그 리비전에 도달하면 응답합니다.
        3초 안에 도달하지 못하면 etcd에서 파드를 읽습니다.
      ja: kube-apiserverはetcdから現在のリビジョンだけを取得し、Watchキャッシュがそこに追いつくと応答します。3秒以内に追いつかない場合は、etcdからPodを読み込みます。
  type: kubectl get pods
  goals:
  - text:
      en: Create `dnsutils`
      ko: "`dnsutils` 파드 생성"
      ja: "`dnsutils`を作成する"
    cel: object("pods", "default", "dnsutils") != null
    unmet:
      en: The `default` namespace has no Pod `dnsutils`.
      ko: "`default` 네임스페이스에 `dnsutils` 파드가 없습니다."
      ja: 名前空間`default`にPod`dnsutils`がありません。
  - text:
      en: List Pods without a `resourceVersion`
      ko: "`resourceVersion` 값 없이 파드 목록 조회"
      ja: "`resourceVersion`を指定せずにPodのリストを取得する"
    cel: >-
      requests.exists(r, r.verb == "GET" && r.resource == "pods" && r.name == "" && r.code == 200
      && r.served_by == "cache" && !r.target.contains("resourceVersion=") && !r.target.contains("watch="))
    unmet:
      en: >-
        The watch cache has not served such a list yet.
        `etcdctl` bypasses kube-apiserver, and getting one Pod by name is not a list.
      ko: >-
        워치 캐시가 아직 이런 목록 요청을 처리하지 않았습니다.
        `etcdctl` 명령은 kube-apiserver를 거치지 않고, 이름으로 파드 하나를 조회하는 것은 목록 요청이 아닙니다.
      ja: Watchキャッシュは、まだこのリストを処理していません。`etcdctl`はkube-apiserverを経由せず、名前を指定したPodの取得はリストではありません。
  after:
    en: A list without a `resourceVersion` is a *consistent read*, even though the watch cache serves it.
    ko: "`resourceVersion` 값이 없는 목록 요청은 워치 캐시가 처리해도 *일관된 읽기*(consistent read)입니다."
    ja: "`resourceVersion`を指定しないリストは、Watchキャッシュが処理しても*整合性のある読み込み*(consistent read)です。"
  hints:
  - en: "You need two commands: one to create the Pod and one to list Pods."
    ko: 파드를 생성하는 명령과 목록을 조회하는 명령이 필요합니다.
    ja: Podを作成するコマンドと、リストを取得するコマンドが必要です。
  - en: "`kubectl apply -f` takes a file. `kubectl get` lists a resource if you give no name."
    ko: "`kubectl apply -f` 명령에는 파일을 줍니다. `kubectl get` 명령에 이름 없이 리소스만 주면 목록이 나옵니다."
    ja: "`kubectl apply -f`にはファイルを指定します。`kubectl get`は、名前を省略するとリストを取得します。"
  - en: "`kubectl apply -f dnsutils.yaml`, then `kubectl get pods`"
    ko: "`kubectl apply -f dnsutils.yaml`, 그다음 `kubectl get pods`"
    ja: "`kubectl apply -f dnsutils.yaml`、続けて`kubectl get pods`"
# 2: one object
- text:
    en: >-
      The Overview follows each read that you run.
      Its Route phase shows whether the watch cache or etcd serves the read, and why.
      Find a kubectl command that reads a Pod from etcd.
    ko: >-
      ‘개요’ 보기에는 실행한 읽기 요청도 표시됩니다.
      ‘경로 선택’ 구간에서 워치 캐시와 etcd 중 어느 쪽이 왜 처리하는지 알 수 있습니다.
      etcd에서 파드를 읽는 kubectl 명령을 찾아보세요.
    ja: 「概要」ビューには、実行した読み込みも表示されます。「経路選択」フェーズで、Watchキャッシュとetcdのどちらが処理するかと、その理由が分かります。etcdからPodを読み込むkubectlのコマンドを見つけてください。
  stage: {view: overview, phase: route}
  remember:
    reads: requests.filter(r, r.verb == "GET" && r.resource == "pods" && r.code == 200 && r.served_by == "etcd").size()
  goals:
  - text:
      en: Make kube-apiserver read a Pod from etcd
      ko: kube-apiserver가 etcd에서 파드를 읽게 하기
      ja: kube-apiserverにetcdからPodを読み込ませる
    cel: requests.filter(r, r.verb == "GET" && r.resource == "pods" && r.code == 200 && r.served_by == "etcd").size() > was.reads
    unmet:
      en: etcd has not served a read in this step. Either the watch cache served it, or the Pod was not found.
      ko: etcd가 새로 처리한 읽기가 없습니다. 워치 캐시가 처리했거나 파드를 찾지 못했습니다.
      ja: このステップでetcdが処理した読み込みはありません。Watchキャッシュが処理したか、Podが見つかりませんでした。
  after:
    en: >-
      Without a `resourceVersion`, a get is a *linearizable read* from etcd, and a list comes from the cache.
      Both are up to date.
    ko: >-
      `resourceVersion` 값이 없으면 단일 오브젝트는 etcd에서 *선형화 가능 읽기*(linearizable read)로, 목록은 캐시에서 조회합니다.
      결과는 둘 다 최신입니다.
    ja: "`resourceVersion`を指定しない場合、単一のオブジェクトはetcdから*線形化可能な読み込み*(linearizable read)で、リストはキャッシュから取得します。結果はどちらも最新です。"
  hints:
  - en: A list is expensive for etcd, but a single key is cheap.
    ko: 목록 조회는 etcd에 부담이 크지만 키 하나를 읽는 비용은 작습니다.
    ja: リストはetcdの負荷が高い操作ですが、キー1個の読み込みは軽い操作です。
  - en: Get the Pod by name.
    ko: 이름을 지정해 파드를 조회하세요.
    ja: 名前を指定してPodを取得してください。
  - en: "`kubectl get pod dnsutils`"
    ko: "`kubectl get pod dnsutils`"
    ja: "`kubectl get pod dnsutils`"
# 3: bypass kube-apiserver
- text:
    en: >-
      Test the cache: write a ConfigMap `piyo` directly to etcd, then list the ConfigMaps with kubectl.
      Do not write directly to etcd in a real cluster.
    ko: >-
      캐시를 시험해 보세요. `piyo` 컨피그맵을 etcd에 직접 쓴 다음 kubectl로 컨피그맵 목록을 조회하세요.
      실제 클러스터에서는 etcd에 직접 쓰면 안 됩니다.
    ja: キャッシュを試しましょう。ConfigMap`piyo`をetcdに直接書き込み、kubectlでConfigMapのリストを取得してください。実際のクラスターでは、etcdに直接書き込まないでください。
  stage: {view: cache, cache: configmaps}
  predict:
    question:
      en: "`etcdctl put` bypasses kube-apiserver. Does the next `kubectl get configmaps` include `piyo`?"
      ko: >-
        `etcdctl put` 명령은 kube-apiserver를 거치지 않습니다.
        바로 다음 `kubectl get configmaps` 명령의 결과에 `piyo` 컨피그맵이 나올까요?
      ja: "`etcdctl put`はkube-apiserverを経由しません。直後の`kubectl get configmaps`に、`piyo`は表示されるでしょうか。"
    options:
    - en: "No: the cache has only what kube-apiserver wrote"
      ko: "아니요: 캐시에는 kube-apiserver가 쓴 것만 있음"
      ja: "されない: キャッシュにはkube-apiserverが書き込んだものしかない"
    - en: Only after a few minutes, when the cache is refreshed
      ko: 몇 분 뒤 캐시가 갱신되면 나옴
      ja: 数分後、キャッシュが更新されてから
    - en: "No: it can only be read by name"
      ko: "아니요: 이름으로만 조회할 수 있음"
      ja: "されない: 名前を指定した場合だけ取得できる"
    - en: Yes, immediately
      ko: "예: 바로 나옴"
      ja: すぐに表示される
    right: 4
    why:
      en: The cache is updated by a watch on etcd, not by kube-apiserver's own writes.
      ko: 워치 캐시는 kube-apiserver 자신의 쓰기가 아니라 etcd 워치로 갱신됩니다.
      ja: Watchキャッシュは、kube-apiserver自身の書き込みではなく、etcdのWatchによって更新されます。
  type: etcdctl put /registry/configmaps/default/piyo '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"piyo","namespace":"default"}}'
  goals:
  - text:
      en: Write `piyo` directly to etcd as JSON
      ko: "`piyo` 컨피그맵을 etcd에 JSON으로 직접 쓰기"
      ja: "`piyo`をJSONでetcdに直接書き込む"
    cel: key("/registry/configmaps/default/piyo").form == "json" && object("configmaps", "default", "piyo").metadata.name == "piyo"
    unmet:
      en: >-
        The key `/registry/configmaps/default/piyo` does not exist, or its value is not a JSON ConfigMap named `piyo`.
        kube-apiserver would write protobuf.
      ko: >-
        `/registry/configmaps/default/piyo` 키가 없거나, 값이 JSON 형식의 `piyo` 컨피그맵이 아닙니다.
        kube-apiserver를 거치면 protobuf로 저장됩니다.
      ja: キー`/registry/configmaps/default/piyo`が存在しないか、値がJSON形式のConfigMap`piyo`ではありません。kube-apiserverを経由すると、protobufで保存されます。
  - text:
      en: Find `piyo` in a list from the watch cache
      ko: 워치 캐시가 반환한 목록에서 `piyo` 컨피그맵 확인
      ja: Watchキャッシュが返すリストで`piyo`を確認する
    cel: >-
      key("/registry/configmaps/default/piyo") != null
      && commands[commands.size() - 1].output.contains("piyo")
      && requests[requests.size() - 1].resource == "configmaps" && requests[requests.size() - 1].name == ""
      && requests[requests.size() - 1].served_by == "cache"
    unmet:
      en: The last command did not print a list of ConfigMaps that includes `piyo`.
      ko: 마지막 명령은 `piyo` 컨피그맵이 포함된 목록을 출력하지 않았습니다.
      ja: 最後のコマンドは、`piyo`を含むConfigMapのリストを表示していません。
  after:
    en: The cache watches etcd, so it sees every write, whichever client made it.
    ko: 워치 캐시는 etcd를 워치하므로 어느 클라이언트가 썼든 모든 변경을 받습니다.
    ja: WatchキャッシュはetcdをWatchしているため、どのクライアントの書き込みもすべて受け取ります。
  hints:
  - en: A ConfigMap's key is `/registry/configmaps/NAMESPACE/NAME`. kube-apiserver can also decode a JSON value.
    ko: 컨피그맵의 키는 `/registry/configmaps/네임스페이스/이름` 형태입니다. 값은 JSON이어도 됩니다.
    ja: ConfigMapのキーは`/registry/configmaps/名前空間/名前`です。値はJSONでも構いません。
  - en: Use `etcdctl put KEY VALUE`. Put the JSON in single quotes, and include `apiVersion`, `kind` and `metadata`.
    ko: "`etcdctl put 키 값` 명령을 사용하세요. JSON은 `apiVersion`, `kind`, `metadata` 필드를 넣어 작은따옴표로 감싸세요."
    ja: "`etcdctl put キー 値`を使います。JSONには`apiVersion`、`kind`、`metadata`を含め、全体をシングルクォートで囲んでください。"
  - en: "`etcdctl put /registry/configmaps/default/piyo '{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"piyo\",\"namespace\":\"default\"}}'`, then `kubectl get configmaps`"
    ko: "`etcdctl put /registry/configmaps/default/piyo '{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"piyo\",\"namespace\":\"default\"}}'`, 그다음 `kubectl get configmaps`"
    ja: "`etcdctl put /registry/configmaps/default/piyo '{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"piyo\",\"namespace\":\"default\"}}'`、続けて`kubectl get configmaps`"
# 4: a watch
- text:
    en: >-
      A *watch* is a long-running request that streams every change. Watch Pods in terminal 2.
      Then add a label to `dnsutils` in terminal 1.
    ko: >-
      *워치*(watch)는 연결을 유지하면서 모든 변경을 스트리밍하는 요청입니다. 터미널 2에서 파드를 워치하세요.
      그다음 터미널 1에서 `dnsutils` 파드에 레이블을 붙여 보세요.
    ja: "*Watch*は、接続を保ったまますべての変更をストリーミングするリクエストです。ターミナル2でPodをWatchし、ターミナル1で`dnsutils`にラベルを付けてください。"
  stage: {view: cache, cache: pods}
  remember:
    writes: requests.filter(r, r.verb in ["PATCH", "PUT"] && r.resource == "pods" && r.code == 200).size()
  goals:
  - text:
      en: Start a watch on Pods
      ko: 파드 워치 시작
      ja: PodのWatchを開始する
    cel: requests.exists(r, r.resource == "pods" && r.target.contains("watch=") && r.served_by == "cache")
    unmet:
      en: No watch has started. Run `kubectl get` with `-w`.
      ko: 아직 워치를 시작하지 않았습니다. `kubectl get` 명령에 `-w` 플래그를 주세요.
      ja: Watchがまだ開始されていません。`kubectl get`に`-w`を付けてください。
  - text:
      en: Change `dnsutils` while the watch is open
      ko: 워치하는 동안 `dnsutils` 파드 변경
      ja: Watch中に`dnsutils`を変更する
    cel: >-
      requests.exists(r, r.resource == "pods" && r.target.contains("watch="))
      && requests.filter(r, r.verb in ["PATCH", "PUT"] && r.resource == "pods" && r.code == 200).size() > was.writes
    unmet:
      en: Start the watch, then change the Pod.
      ko: 워치를 시작한 다음 파드를 변경하세요.
      ja: Watchを開始してから、Podを変更してください。
  after:
    en: The cache has a single watch on etcd for Pods, and forwards its events to any number of watchers.
    ko: 워치 캐시는 etcd 워치 하나로 파드의 변경을 받아, 워처가 몇 개든 모두에게 전달합니다.
    ja: WatchキャッシュはetcdへのWatch1個でPodの変更を受け取り、watcherが何個あってもすべてに配信します。
  hints:
  - en: "`kubectl get -w` runs until you press Ctrl-C, so make the change in another terminal."
    ko: "`kubectl get -w` 명령은 Ctrl-C 키를 누를 때까지 실행됩니다. 변경은 다른 터미널에서 하세요."
    ja: "`kubectl get -w`はCtrl-Cを押すまで終了しません。変更は別のターミナルで行ってください。"
  - en: "`kubectl label` takes a resource, a name and `LABEL=VALUE`."
    ko: "`kubectl label` 명령에는 리소스, 이름, `레이블=값` 순서로 지정합니다."
    ja: "`kubectl label`には、リソース、名前、`ラベル=値`の順に指定します。"
  - en: "`kubectl get pods -w` in terminal 2, `kubectl label pod dnsutils tier=test` in terminal 1"
    ko: "터미널 2에서 `kubectl get pods -w`, 터미널 1에서 `kubectl label pod dnsutils tier=test`"
    ja: "ターミナル2で`kubectl get pods -w`、ターミナル1で`kubectl label pod dnsutils tier=test`"
# 5: too old
- text:
    en: >-
      A watch can start at an earlier revision, because the cache keeps recent events in a *ring buffer*. Restart kube-apiserver to empty it.
      Then request a watch from revision 1.
    ko: >-
      캐시는 최근 워치 이벤트를 *링 버퍼*(ring buffer)에 보관하므로 워치를 이전 리비전에서 시작할 수 있습니다.
      kube-apiserver를 재시작해 링 버퍼를 비운 다음, 리비전 1부터 워치를 요청해 보세요.
    ja: キャッシュは最近のWatchイベントを*リングバッファー*(ring buffer)に保持するため、Watchは過去のリビジョンからも開始できます。kube-apiserverを再起動してリングバッファーを空にし、リビジョン1からのWatchを要求してください。
  stage: {view: cache, cache: pods}
  predict:
    question:
      en: A client starts a watch at a revision that is too old for the ring buffer. What does it receive?
      ko: 링 버퍼에 남아 있지 않은 오래된 리비전부터 워치를 요청하면 클라이언트는 무엇을 받을까요?
      ja: リングバッファーに残っていない古いリビジョンからWatchを要求すると、クライアントは何を受け取るでしょうか。
    options:
    - en: "Status 200, then an event of type `ERROR` with code 410"
      ko: "상태 코드 200, 그다음 코드 410이 담긴 `ERROR` 워치 이벤트"
      ja: "ステータス200、続けてコード410の`ERROR`イベント"
    - en: The missing events, read from etcd
      ko: 누락된 워치 이벤트(etcd에서 읽음)
      ja: 不足分のWatchイベント(etcdから読み込む)
    - en: Status 410 and no stream
      ko: 상태 코드 410, 스트림 없음
      ja: ステータス410。ストリームは始まらない
    - en: Only future changes
      ko: 앞으로의 변경만
      ja: 今後の変更だけ
    right: 1
    why:
      en: >-
        kube-apiserver accepts the watch, then sends the error in the stream.
        The client must list again and watch from the list's `resourceVersion`.
      ko: >-
        kube-apiserver는 워치 요청을 수락한 뒤 스트림으로 오류를 보냅니다.
        클라이언트는 목록을 다시 조회하고 그 `resourceVersion` 값부터 워치해야 합니다.
      ja: kube-apiserverはWatchを受け付けたあと、ストリームの中でエラーを送ります。クライアントはリストを取得し直し、その`resourceVersion`からWatchする必要があります。
  type: kubectl get --raw '/api/v1/pods?watch=1&resourceVersion=1&timeoutSeconds=1'
  goals:
  - text:
      en: Request a watch from a revision that is too old
      ko: 너무 오래된 리비전부터 워치 요청
      ja: 古すぎるリビジョンからのWatchを要求する
    cel: >-
      requests.exists(r, r.target.contains("watch=") && r.target.contains("resourceVersion="))
      && commands.exists(c, c.output.contains("too old resource version") || c.output.contains("Expired"))
    unmet:
      en: No watch has been rejected. Either the ring buffer still covers that revision, or the request was a list.
      ko: 거부된 워치가 없습니다. 링 버퍼에 아직 그 리비전이 남아 있거나, 워치가 아니라 목록을 요청했습니다.
      ja: 拒否されたWatchがありません。リングバッファーにそのリビジョンがまだ残っているか、Watchではなくリストを要求しています。
  after:
    en: >-
      The error is `too old resource version`.
      The ring buffer limits where a watch can start, but not which objects a list returns.
    ko: >-
      `too old resource version` 오류가 반환됩니다.
      링 버퍼는 워치를 시작할 수 있는 리비전을 제한할 뿐, 목록에 포함되는 오브젝트는 제한하지 않습니다.
    ja: "`too old resource version`というエラーが返ります。リングバッファーが制限するのはWatchを開始できるリビジョンだけで、リストに含まれるオブジェクトは制限しません。"
  hints:
  - en: Select Restart kube-apiserver in the Watch cache view.
    ko: ‘워치 캐시’ 보기에서 ‘kube-apiserver 재시작’ 버튼을 누르세요.
    ja: 「Watchキャッシュ」ビューで「kube-apiserverを再起動」を押してください。
  - en: "`kubectl get --raw` requests any path. Adding `watch=1` to a list request makes it a watch."
    ko: "`kubectl get --raw` 명령은 어떤 경로든 그대로 요청합니다. 목록 요청에 `watch=1` 매개변수를 더하면 워치가 됩니다."
    ja: "`kubectl get --raw`は、任意のパスにリクエストを送ります。リストのリクエストに`watch=1`を付けるとWatchになります。"
  - en: >-
      Restart kube-apiserver, wait a few seconds, then run `kubectl get --raw '/api/v1/pods?watch=1&resourceVersion=1&timeoutSeconds=1'`.
    ko: 재시작하고 몇 초 기다린 다음 `kubectl get --raw '/api/v1/pods?watch=1&resourceVersion=1&timeoutSeconds=1'`
    ja: 再起動して数秒待ち、`kubectl get --raw '/api/v1/pods?watch=1&resourceVersion=1&timeoutSeconds=1'`
solution:
- - answer: 3
  - kubectl apply -f dnsutils.yaml
  - kubectl get pods
- - kubectl get pod dnsutils
- - answer: 4
  - etcdctl put /registry/configmaps/default/piyo '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"piyo","namespace":"default"}}'
  - kubectl get configmaps
- - {terminal: 2, line: kubectl get pods -w, wait: false}
  - {sleep: 1s}
  - kubectl label pod dnsutils tier=test
- - answer: 1
  - "echo '# again' >> /etc/kubernetes/manifests/kube-apiserver.yaml"
  - {sleep: 5s}
  - kubectl get --raw '/api/v1/pods?watch=1&resourceVersion=1&timeoutSeconds=1'
also:
# other commands; the ring buffer overflows, since it keeps only 100 events once they are older than 75 s
- - answer: 1
  - kubectl create -f dnsutils.yaml
  - kubectl get pods -A -o json
  - kubectl describe pod dnsutils
  - answer: 1
  - "echo '{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"piyo\",\"namespace\":\"default\"},\"data\":{\"a\":\"b\"}}' | etcdctl put /registry/configmaps/default/piyo"
  - kubectl get --raw /api/v1/configmaps
  - kubectl get --raw '/api/v1/namespaces/default/pods?watch=1&timeoutSeconds=2'
  - kubectl annotate pod dnsutils note=hoge
  - answer: 2
  - for i in $(seq 90); do kubectl label pod dnsutils n=$i --overwrite; done > /dev/null
  - {sleep: 80s}
  - for i in $(seq 30); do kubectl label pod dnsutils n=x$i --overwrite; done > /dev/null
  - kubectl get --raw '/api/v1/namespaces/default/pods?watch=1&resourceVersion=1&timeoutSeconds=1'
refused:
# a range in etcd, a get by name, and a list that may be stale
- moves:
  - answer: 1
  - kubectl apply -f dnsutils.yaml
  - etcdctl get --prefix --keys-only /registry/pods/
  - kubectl get pod dnsutils
  - kubectl get --raw '/api/v1/namespaces/default/pods?resourceVersion=0'
  step: 1
  goal: 2
# more lists, and a get that may be stale
- moves:
  - answer: 3
  - kubectl apply -f dnsutils.yaml
  - kubectl get pods
  - kubectl get pods -o yaml
  - kubectl get pods --field-selector metadata.name=dnsutils
  - kubectl get --raw '/api/v1/namespaces/default/pods/dnsutils?resourceVersion=0'
  step: 2
  goal: 1
# written through kube-apiserver
- moves:
  - answer: 3
  - kubectl apply -f dnsutils.yaml
  - kubectl get pods
  - kubectl get pod dnsutils
  - answer: 1
  - kubectl create configmap piyo
  - etcdctl get /registry/configmaps/default/piyo
  step: 3
  goal: 1
# read from etcd only
- moves:
  - answer: 3
  - kubectl apply -f dnsutils.yaml
  - kubectl get pods
  - kubectl get pod dnsutils
  - answer: 3
  - etcdctl put /registry/configmaps/default/piyo '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"piyo","namespace":"default"}}'
  - etcdctl get /registry/configmaps/default/piyo
  - kubectl get configmap piyo
  step: 3
  goal: 2
# the ring buffer has dropped nothing yet, and this list is not a watch
- moves:
  - answer: 3
  - kubectl apply -f dnsutils.yaml
  - kubectl get pods
  - kubectl get pod dnsutils
  - answer: 4
  - etcdctl put /registry/configmaps/default/piyo '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"piyo","namespace":"default"}}'
  - kubectl get configmaps
  - {terminal: 2, line: kubectl get pods -w, wait: false}
  - {sleep: 1s}
  - kubectl label pod dnsutils tier=test
  - answer: 3
  - kubectl get --raw '/api/v1/pods?watch=1&resourceVersion=1&timeoutSeconds=1'
  - "echo '# again' >> /etc/kubernetes/manifests/kube-apiserver.yaml"
  - {sleep: 5s}
  - kubectl get --raw '/api/v1/pods?resourceVersion=1'
  step: 5
  goal: 1
