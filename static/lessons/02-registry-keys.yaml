format: 1
id: registry-keys
title:
  en: Registry keys and their exceptions
  ko: 레지스트리 키의 규칙과 예외
  ja: レジストリのキーの規則と例外
track: storage
minutes: 10
question:
  en: Can you work out an etcd key from the resource name that kubectl uses?
  ko: kubectl에서 쓰는 리소스 이름만으로 etcd 키를 알 수 있을까요?
  ja: kubectlで使うリソース名から、etcdのキーは分かるでしょうか。
world: {members: 1, nodes: 1, controllers: false}
setup:
- kubectl create namespace shop
- kubectl create namespace shop-dev
- kubectl create configmap prices -n shop --from-literal=tea=3
- kubectl create configmap prices -n shop-dev --from-literal=tea=0
steps:
# 1: the usual pattern
- text:
    en: kube-apiserver stores each object in etcd under its own *key*. Create a ConfigMap `app` in the namespace `shop`. The Keys view then selects its key.
    ko: kube-apiserver는 오브젝트마다 별도의 etcd *키*에 저장합니다. `shop` 네임스페이스에 `app` 컨피그맵을 생성해 보세요. ‘키’ 보기에서 그 키가 선택됩니다.
    ja: kube-apiserverは、オブジェクトごとにetcdの*キー*を1つ使います。名前空間`shop`にConfigMapの`app`を作成してください。「キー」ビューでそのキーが選択されます。
  stage: {view: keys}
  predict:
    question:
      en: Its URL is `/api/v1/namespaces/shop/configmaps/app`. What is its key?
      ko: URL은 `/api/v1/namespaces/shop/configmaps/app`입니다. 키는 무엇일까요?
      ja: URLは`/api/v1/namespaces/shop/configmaps/app`です。キーはどれでしょうか。
    options:
    - en: "`/registry/shop/configmaps/app`"
      ko: "`/registry/shop/configmaps/app`"
      ja: "`/registry/shop/configmaps/app`"
    - en: "`/registry/namespaces/shop/configmaps/app`"
      ko: "`/registry/namespaces/shop/configmaps/app`"
      ja: "`/registry/namespaces/shop/configmaps/app`"
    - en: "`/registry/configmaps/shop/app`"
      ko: "`/registry/configmaps/shop/app`"
      ja: "`/registry/configmaps/shop/app`"
    - en: "`/registry/v1/configmaps/shop/app`"
      ko: "`/registry/v1/configmaps/shop/app`"
      ja: "`/registry/v1/configmaps/shop/app`"
    right: 3
    why:
      en: The resource comes before the namespace. etcd sorts keys, so the ConfigMaps of all namespaces form one range.
      ko: 리소스가 네임스페이스보다 앞에 옵니다. etcd는 키를 정렬하므로 모든 네임스페이스의 컨피그맵이 하나의 범위에 모입니다.
      ja: リソースが名前空間より先に来ます。etcdはキーを順に並べるため、全名前空間のConfigMapが1つの範囲に収まります。
  type: kubectl create configmap app -n shop --from-literal=color=blue
  goals:
  - text:
      en: Create `app` in `shop`
      ko: "`shop` 네임스페이스에 `app` 생성"
      ja: "`shop`に`app`を作成する"
    cel: object("configmaps", "shop", "app") != null
    unmet:
      en: The namespace `shop` has no ConfigMap `app`.
      ko: "`shop` 네임스페이스에 `app` 컨피그맵이 없습니다."
      ja: 名前空間`shop`にConfigMapの`app`がありません。
  after:
    en: The usual pattern is `/registry/RESOURCE/NAMESPACE/NAME`. A cluster-scoped object has no namespace segment.
    ko: 기본 규칙은 `/registry/리소스/네임스페이스/이름`입니다. 클러스터 범위 오브젝트에는 네임스페이스 부분이 없습니다.
    ja: 基本の形は`/registry/リソース/名前空間/名前`です。クラスタースコープのオブジェクトには、名前空間の部分がありません。
  hints:
  - en: The ConfigMap can have any data.
    ko: 컨피그맵의 데이터는 무엇이든 됩니다.
    ja: ConfigMapのデータは何でも構いません。
  - en: "`-n` selects the namespace."
    ko: "`-n` 플래그로 네임스페이스를 지정합니다."
    ja: "`-n`で名前空間を指定します。"
  - en: "`kubectl create configmap app -n shop --from-literal=color=blue`"
    ko: "`kubectl create configmap app -n shop --from-literal=color=blue`"
    ja: "`kubectl create configmap app -n shop --from-literal=color=blue`"
# 2: a prefix is not a directory
- text:
    en: 'Keys look like paths, but etcd has no directories: a *prefix* matches bytes. With one `etcdctl` command, list the ConfigMap keys of `shop`, and none of `shop-dev`.'
    ko: 키는 경로처럼 보이지만 etcd에는 디렉터리가 없습니다. *접두사*(prefix)는 바이트 단위로 비교합니다. `etcdctl` 명령 하나로 `shop-dev` 네임스페이스는 빼고 `shop` 네임스페이스의 컨피그맵 키만 출력해 보세요.
    ja: キーはパスに見えますが、etcdにディレクトリはありません。*プレフィックス*はバイト単位で比較されます。`etcdctl`を1回実行して、`shop-dev`を含めずに、`shop`のConfigMapのキーだけを出力してください。
  stage: {view: keys, key: /registry/configmaps/shop/app}
  type: etcdctl get /registry/configmaps/shop --prefix --keys-only
  goals:
  - text:
      en: List the keys of `shop` only
      ko: "`shop` 네임스페이스의 키만 출력"
      ja: "`shop`のキーだけを出力する"
    cel: commands.exists(c, c.output.contains("/registry/configmaps/shop/app") && c.output.contains("/registry/configmaps/shop/prices") && !c.output.contains("/shop-dev/"))
    unmet:
      en: The output must have `app` and `prices` from `shop`, and nothing from `shop-dev`.
      ko: "`shop` 네임스페이스의 `app`, `prices` 키가 나오고 `shop-dev` 네임스페이스의 키는 없어야 합니다."
      ja: "`shop`の`app`と`prices`を含み、`shop-dev`のキーを含まない出力が必要です。"
  after:
    en: kube-apiserver also ends a list prefix with `/`. Take the same care with `etcdctl del --prefix`.
    ko: kube-apiserver도 목록을 조회할 때 접두사 끝에 `/` 문자를 붙입니다. `etcdctl del --prefix` 명령에서도 주의하세요.
    ja: kube-apiserverも、リストのプレフィックスを`/`で終えます。`etcdctl del --prefix`でも同じ注意が必要です。
  hints:
  - en: "`shop-dev` also starts with `shop`."
    ko: "`shop-dev` 이름도 `shop` 문자열로 시작합니다."
    ja: "`shop-dev`も`shop`で始まります。"
  - en: Include the character that follows the namespace.
    ko: 네임스페이스 다음 문자까지 접두사에 넣으세요.
    ja: 名前空間の次の文字までプレフィックスに含めてください。
  - en: "`etcdctl get /registry/configmaps/shop/ --prefix --keys-only`"
    ko: "`etcdctl get /registry/configmaps/shop/ --prefix --keys-only`"
    ja: "`etcdctl get /registry/configmaps/shop/ --prefix --keys-only`"
# 3: an older name
- text:
    en: "`kubectl get nodes` lists one Node, `node-1`. Find its key with `etcdctl`."
    ko: "`kubectl get nodes` 명령을 실행하면 `node-1` 노드가 나옵니다. `etcdctl` 명령으로 이 노드의 키를 찾아보세요."
    ja: "`kubectl get nodes`には、ノード`node-1`が表示されます。そのキーを`etcdctl`で探してください。"
  stage: {view: keys, key: /registry/namespaces/shop}
  predict:
    question:
      en: What does `etcdctl get /registry/nodes/ --prefix --keys-only` print?
      ko: "`etcdctl get /registry/nodes/ --prefix --keys-only` 명령은 무엇을 출력할까요?"
      ja: "`etcdctl get /registry/nodes/ --prefix --keys-only`は何を出力するでしょうか。"
    options:
    - en: Nothing
      ko: 아무것도 출력하지 않음
      ja: 何も出力しない
    - en: "`/registry/nodes/node-1`"
      ko: "`/registry/nodes/node-1`"
      ja: "`/registry/nodes/node-1`"
    - en: "`/registry/nodes/kube-system/node-1`"
      ko: "`/registry/nodes/kube-system/node-1`"
      ja: "`/registry/nodes/kube-system/node-1`"
    right: 1
    why:
      en: Nodes were once called minions. The API was renamed, but the key prefix was kept so that existing data stayed readable.
      ko: 노드의 옛 이름은 minion입니다. API 이름은 바뀌었지만 기존 데이터를 계속 읽을 수 있도록 키 접두사는 그대로 두었습니다.
      ja: ノードは以前minionと呼ばれていました。APIの名前は変わりましたが、既存のデータを読めるように、キーのプレフィックスは残されています。
  type: etcdctl get /registry/nodes/ --prefix --keys-only
  goals:
  - text:
      en: Print the Node's key
      ko: 노드의 키 출력
      ja: ノードのキーを出力する
    cel: commands.exists(c, c.line.contains("etcdctl") && c.output.contains("/registry/minions/node-1"))
    unmet:
      en: No `etcdctl` command has printed the key of the Node.
      ko: 노드의 키를 출력한 `etcdctl` 명령이 없습니다.
      ja: ノードのキーを出力した`etcdctl`コマンドがありません。
  after:
    en: Nodes are under `minions`. Likewise, Ingresses are under `ingress`, and ReplicationControllers under `controllers`.
    ko: 노드는 `minions` 아래에 저장됩니다. 인그레스는 `ingress`, 레플리케이션 컨트롤러는 `controllers` 아래에 저장됩니다.
    ja: ノードは`minions`の下に保存されます。同様に、Ingressは`ingress`、ReplicationControllerは`controllers`の下です。
  hints:
  - en: A key ends with the object's name.
    ko: 키는 오브젝트 이름으로 끝납니다.
    ja: キーはオブジェクトの名前で終わります。
  - en: List all keys, and filter them with `grep`.
    ko: 모든 키를 출력한 다음 `grep` 명령으로 걸러 내세요.
    ja: すべてのキーを出力し、`grep`で絞り込んでください。
  - en: "`etcdctl get /registry --prefix --keys-only | grep node-1`"
    ko: "`etcdctl get /registry --prefix --keys-only | grep node-1`"
    ja: "`etcdctl get /registry --prefix --keys-only | grep node-1`"
# 4: one request, several keys
- text:
    en: A NodePort Service needs a cluster IP and a node port that no other Service uses. Create one named `web` in the `default` namespace.
    ko: NodePort 서비스에는 다른 서비스와 겹치지 않는 클러스터 IP와 노드 포트가 필요합니다. `default` 네임스페이스에 `web` 이름으로 하나 생성해 보세요.
    ja: NodePortのServiceには、ほかと重複しないクラスターIPとノードポートが必要です。名前空間`default`に、`web`という名前で作成してください。
  stage: {view: keys}
  predict:
    question:
      en: No controller is running. Which keys does kube-apiserver write?
      ko: 실행 중인 컨트롤러는 없습니다. kube-apiserver는 어떤 키에 쓸까요?
      ja: コントローラーは動いていません。kube-apiserverはどのキーに書き込むでしょうか。
    options:
    - en: Only `/registry/services/default/web`
      ko: "`/registry/services/default/web` 키 하나"
      ja: "`/registry/services/default/web`だけ"
    - en: 'Three: the Service, its IP and the ports in use'
      ko: '3개: 서비스, IP, 사용 중인 포트'
      ja: '3個: Service、そのIP、使用中のポート'
    - en: One for the Service, and one for each Node that opens the port
      ko: 서비스에 1개, 포트를 여는 노드마다 1개
      ja: Serviceに1個と、ポートを開くノードごとに1個
    right: 2
    why:
      en: kube-apiserver reserves the IP and the port in etcd first, so that two API servers cannot allocate the same one.
      ko: API 서버끼리 같은 값을 할당하지 않도록 kube-apiserver는 IP와 포트를 etcd에 먼저 예약합니다.
      ja: APIサーバー同士が同じ値を割り当てないように、kube-apiserverは先にIPとポートをetcdで予約します。
  type: kubectl create service nodeport web --tcp=80
  goals:
  - text:
      en: Create the NodePort Service `web`
      ko: NodePort 서비스 `web` 생성
      ja: NodePortのServiceを`web`という名前で作成する
    cel: object("services", "default", "web").spec.ports[0].nodePort > 0
    unmet:
      en: "`default` has no Service `web` with a node port."
      ko: "`default` 네임스페이스에 노드 포트를 가진 `web` 서비스가 없습니다."
      ja: "`default`に、ノードポートを持つServiceの`web`がありません。"
  after:
    en: The Service is `/registry/services/specs/default/web`, and its IP is `/registry/ipaddresses/{object("services", "default", "web").spec.clusterIP}`. Endpoints are stored next to Services, under `services/endpoints`.
    ko: 서비스의 키는 `/registry/services/specs/default/web`, IP의 키는 `/registry/ipaddresses/{object("services", "default", "web").spec.clusterIP}`입니다. 엔드포인트는 그 옆의 `services/endpoints` 아래에 저장됩니다.
    ja: Serviceのキーは`/registry/services/specs/default/web`、IPのキーは`/registry/ipaddresses/{object("services", "default", "web").spec.clusterIP}`です。Endpointsは、その隣の`services/endpoints`の下に保存されます。
  hints:
  - en: A Service has the type ClusterIP by default.
    ko: 서비스의 기본 타입은 ClusterIP입니다.
    ja: ServiceのデフォルトのタイプはClusterIPです。
  - en: "`kubectl create service` takes the type and then the name."
    ko: "`kubectl create service` 명령에 타입과 이름을 차례로 지정합니다."
    ja: "`kubectl create service`に、タイプと名前を順に指定します。"
  - en: "`kubectl create service nodeport web --tcp=80`"
    ko: "`kubectl create service nodeport web --tcp=80`"
    ja: "`kubectl create service nodeport web --tcp=80`"
# 5: a key that the API does not serve
- text:
    en: The third key is `/registry/ranges/servicenodeports`, a bitmap of the node ports in use. No API resource serves it, so kubectl cannot read it. Change its value using only kubectl.
    ko: 세 번째 키인 `/registry/ranges/servicenodeports`에는 사용 중인 노드 포트의 비트맵이 들어 있습니다. 대응하는 API 리소스가 없어 kubectl로는 읽을 수 없습니다. kubectl만 사용해 이 값이 바뀌게 해 보세요.
    ja: 3つ目のキー`/registry/ranges/servicenodeports`は、使用中のノードポートのビットマップです。対応するAPIリソースがないため、kubectlでは読めません。kubectlだけを使って、この値を変化させてください。
  stage: {view: keys, key: /registry/ranges/servicenodeports}
  remember:
    ports: key("/registry/ranges/servicenodeports").value
  goals:
  - text:
      en: Change the set of allocated node ports
      ko: 할당된 노드 포트 변경
      ja: 割り当て済みのノードポートを変える
    cel: key("/registry/ranges/servicenodeports").form == "protobuf" && key("/registry/ranges/servicenodeports").value != was.ports
    unmet:
      en: The same node ports are still allocated.
      ko: 할당된 노드 포트가 그대로입니다.
      ja: 割り当て済みのノードポートは変わっていません。
  after:
    en: Not every key is an API object. kube-apiserver also keeps its own state in `ranges` and `masterleases`, so exporting objects with kubectl does not copy all of etcd.
    ko: 모든 키가 API 오브젝트인 것은 아닙니다. kube-apiserver는 `ranges`, `masterleases` 아래에 내부 상태도 저장합니다. 그래서 kubectl로 오브젝트를 내보내도 etcd 전체가 복사되지는 않습니다.
    ja: すべてのキーがAPIオブジェクトとは限りません。kube-apiserverは`ranges`や`masterleases`に内部状態も保存します。そのため、kubectlでオブジェクトを書き出しても、etcd全体のコピーにはなりません。
  hints:
  - en: Each allocated port is one bit.
    ko: 할당된 포트 하나가 비트 하나입니다.
    ja: 割り当てたポート1個が、1ビットに対応します。
  - en: Allocate another port, or release one.
    ko: 포트를 하나 더 할당하거나 반환하세요.
    ja: ポートをもう1個割り当てるか、解放してください。
  - en: "`kubectl delete service web`"
    ko: "`kubectl delete service web`"
    ja: "`kubectl delete service web`"
solution:
- - answer: 3
  - kubectl create configmap app -n shop --from-literal=color=blue
- - etcdctl get /registry/configmaps/shop/ --prefix --keys-only
- - answer: 1
  - etcdctl get /registry --prefix --keys-only | grep node-1
- - answer: 2
  - kubectl create service nodeport web --tcp=80
- - kubectl delete service web
also:
# read an explicit range, and allocate a second port
- - answer: 1
  - kubectl -n shop create cm app
  - etcdctl get /registry/configmaps/shop/ /registry/configmaps/shop0
  - answer: 2
  - etcdctl get /registry/minions --prefix --keys-only
  - answer: 1
  - kubectl create service nodeport web --tcp=443 --node-port=30443
  - kubectl create service nodeport api --tcp=80
refused:
# the wrong namespace
- moves:
  - answer: 1
  - kubectl create configmap app
  step: 1
  goal: 1
# the prefix also matches shop-dev
- moves:
  - answer: 3
  - kubectl create configmap app -n shop --from-literal=color=blue
  - etcdctl get /registry/configmaps/shop --prefix --keys-only
  step: 2
  goal: 1
# there is no such prefix
- moves:
  - answer: 3
  - kubectl create configmap app -n shop --from-literal=color=blue
  - etcdctl get /registry/configmaps/shop/ --prefix --keys-only
  - answer: 2
  - etcdctl get /registry/nodes/ --prefix --keys-only
  step: 3
  goal: 1
# a ClusterIP Service has no node port
- moves:
  - answer: 3
  - kubectl create configmap app -n shop --from-literal=color=blue
  - etcdctl get /registry/configmaps/shop/ --prefix --keys-only
  - answer: 1
  - etcdctl get /registry --prefix --keys-only | grep node-1
  - answer: 2
  - kubectl create service nodeport web --tcp=80
  - kubectl create service clusterip db --tcp=5432
  step: 5
  goal: 1
