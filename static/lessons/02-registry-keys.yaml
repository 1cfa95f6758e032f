format: 1
id: registry-keys
title: {en: Registry keys, ko: 레지스트리 키, ja: レジストリのキー}
track: storage
builds_on: [apply]
minutes: 6
question:
  en: Can you work out an object's key from what kubectl calls it?
  ko: kubectl에서 쓰는 이름만으로 오브젝트의 키를 알 수 있을까요?
  ja: kubectlで使う名前から、オブジェクトのキーは分かるでしょうか。
world: {members: 1, nodes: 1, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
setup:
- kubectl create namespace shop
- kubectl create namespace shop-dev
- kubectl create configmap prices -n shop-dev --from-literal=tea=0
steps:
- title: {en: "Can two objects share a name?", ko: "이름이 같은 오브젝트가 있어도 될까요?", ja: 同じ名前のオブジェクト}
  text:
    en: A namespace is a named group of objects. The namespace `shop-dev` has a ConfigMap `prices`, whose key is selected.
    ko: 네임스페이스는 오브젝트를 묶어 이름을 붙인 그룹입니다. `shop-dev` 네임스페이스에 `prices` 컨피그맵이 있고, 그 키가 선택되어 있습니다.
    ja: 名前空間は、オブジェクトをまとめて名前を付けたグループです。名前空間`shop-dev`にはConfigMap `prices`があり、そのキーが選択されています。
  stage: {view: keys, key: /registry/configmaps/shop-dev/prices}
  actions:
  - run: kubectl -n shop create cm prices
    text:
      en: Create another `prices`, in the namespace `shop`
      ko: "`shop` 네임스페이스에도 `prices` 컨피그맵을 생성하세요"
      ja: 名前空間`shop`にも`prices`を作成してください
    cel: readable("/registry/configmaps/shop/prices")
  - enter: '"/registry/configmaps/shop/prices"'
    text:
      en: Work out the key of the new ConfigMap, and enter it
      ko: 새 컨피그맵의 키를 유추해 입력하세요
      ja: 新しいConfigMapのキーを考えて、入力してください
    hints:
    - en: It differs from the selected key in one part.
      ko: 선택된 키와 한 부분만 다릅니다.
      ja: 選択中のキーと、1か所だけ違います。
    wrong:
    - enter: '"/registry/configmaps/shop-dev/prices"'
      why:
        en: That is the `prices` in `shop-dev`.
        ko: "`shop-dev` 네임스페이스에 있는 `prices`의 키입니다."
        ja: それは、`shop-dev`にある`prices`のキーです。
  - find: {key: /registry/namespaces/shop}
    stage: {view: keys, key: /registry/configmaps/shop/prices}
    text:
      en: A namespace is an object too. Select the key of `shop` itself, outside `configmaps/`.
      ko: 네임스페이스도 오브젝트입니다. `configmaps/` 밖에 있는 `shop` 자체의 키를 선택하세요.
      ja: 名前空間もオブジェクトです。`configmaps/`の外にある、`shop`自体のキーを選択してください。
    hints:
    - en: Scroll down to `namespaces/`, and open it.
      ko: 아래로 스크롤해 `namespaces/` 그룹을 여세요.
      ja: 下にスクロールして、`namespaces/`を開いてください。
    wrong:
    - find: {key: /registry/configmaps/shop/prices}
      why:
        en: That is an object in `shop`, not the namespace itself.
        ko: "`shop`에 속한 오브젝트이며, 네임스페이스 자체가 아닙니다."
        ja: それは`shop`の中のオブジェクトで、名前空間そのものではありません。
    - find: {key: /registry/namespaces/shop-dev}
      why: {en: That is the namespace `shop-dev`., ko: "`shop-dev` 네임스페이스입니다.", ja: それは名前空間`shop-dev`です。}
  keep:
  - text: {en: The namespace `shop` exists, ko: "`shop` 네임스페이스가 있음", ja: 名前空間`shop`がある}
    cel: readable("/registry/namespaces/shop") && object("namespaces", "", "shop").status.phase == "Active"
    lost:
      en: "`shop` is gone or is being deleted."
      ko: "`shop` 네임스페이스가 없어졌거나 삭제 중입니다."
      ja: "`shop`がなくなったか、削除中です。"
  - &prices
    text: {en: No ConfigMap `prices` is deleted, ko: "`prices` 컨피그맵이 삭제되지 않음", ja: ConfigMap `prices`が削除されていない}
    cel: >-
      key("/registry/configmaps/shop-dev/prices") != null
      && (key("/registry/configmaps/shop/prices") != null || !changes.exists(c, c.key == "/registry/configmaps/shop/prices"))
    lost:
      en: The `prices` in `shop` or in `shop-dev` has been deleted.
      ko: "`shop` 또는 `shop-dev` 네임스페이스의 `prices` 컨피그맵이 삭제되었습니다."
      ja: "`shop`または`shop-dev`の`prices`が削除されました。"
  advice:
  - when: key("/registry/configmaps/default/prices") != null && key("/registry/configmaps/shop/prices") == null
    text:
      en: That created `prices` in the namespace `default`. Add `-n shop`.
      ko: "`default` 네임스페이스에 생성되었습니다. `-n shop` 옵션을 붙이세요."
      ja: 名前空間`default`に作成されました。`-n shop`を付けてください。
  after:
    en: A key is usually `/registry/TYPE/NAMESPACE/NAME`, so the two `prices` do not collide. An object that is in no namespace, like `shop` itself, leaves that part out.
    ko: 키는 보통 `/registry/종류/네임스페이스/이름` 형식이므로 두 `prices` 컨피그맵은 겹치지 않습니다. `shop` 자체처럼 네임스페이스에 속하지 않는 오브젝트는 그 부분이 빠집니다.
    ja: キーは通常`/registry/種類/名前空間/名前`の形のため、2つの`prices`は衝突しません。`shop`自体のように名前空間に属さないオブジェクトでは、その部分がありません。
- title: {en: "Does etcd have folders?", ko: "etcd에 폴더가 있을까요?", ja: etcdにフォルダーはあるか}
  text:
    en: etcdctl talks to etcd directly. It can list every key that starts with a given text, a *prefix*.
    ko: etcdctl은 etcd와 직접 통신하는 명령입니다. 지정한 문자열, 즉 *접두사*로 시작하는 키를 모두 나열할 수 있습니다.
    ja: etcdctlは、etcdと直接通信するコマンドです。指定した文字列(*プレフィックス*)で始まるキーをすべて表示できます。
  stage: {view: keys, key: /registry/configmaps/shop/prices}
  actions:
  - run: etcdctl get --keys-only --prefix /registry/configmaps/shop
    cel: new_etcd_requests.exists(r, "/registry/configmaps/shop/prices" in r.keys && "/registry/configmaps/shop-dev/prices" in r.keys)
  - goal: >-
      new_etcd_requests.exists(r, "/registry/configmaps/shop/prices" in r.keys && r.target != "/registry/configmaps/shop/prices"
      && r.keys.all(k, k.startsWith("/registry/configmaps/shop/")))
    text:
      en: That also listed `shop-dev`. Add one character to the prefix, so that only `shop` is listed. In the terminal, ↑ brings back the command.
      ko: "`shop-dev`의 키도 나왔습니다. 접두사에 한 글자를 덧붙여 `shop`의 키만 나열하세요. 터미널에서 ↑ 키를 누르면 명령이 다시 나옵니다."
      ja: "`shop-dev`のキーも表示されました。プレフィックスに1文字足して、`shop`のキーだけを表示してください。ターミナルで↑キーを押すと、コマンドを呼び出せます。"
    hints:
    - en: "`shop-dev` also starts with `shop`."
      ko: "`shop-dev`도 `shop`까지는 같습니다."
      ja: "`shop-dev`も`shop`で始まります。"
    - {en: End the prefix with `/`., ko: 접두사 끝에 `/` 문자를 붙이세요., ja: プレフィックスの末尾に`/`を付けてください。}
    solution: [etcdctl get --keys-only --prefix /registry/configmaps/shop/]
  keep: [*prices]
  evidence: {output: /registry/configmaps/shop/prices}
  after:
    en: etcd has one sorted list of keys, and `/` is a character like any other. Only this page draws them as folders.
    ko: etcd에는 정렬된 키 목록 하나만 있고, `/`도 평범한 문자입니다. 이 화면에서 폴더처럼 보여 줄 뿐입니다.
    ja: etcdにあるのはソートされたキーの一覧1つだけで、`/`も普通の文字です。この画面がフォルダーのように表示しているだけです。
- title: {en: "Where are the Nodes?", ko: "노드는 어디에 있을까요?", ja: ノードの保存場所}
  text:
    en: A Node is the object for a machine that runs Pods. Early Kubernetes called such a machine a minion. This cluster has one, `node-1`.
    ko: 노드는 파드를 실행하는 머신을 나타내는 오브젝트입니다. 초기 쿠버네티스에서는 미니언(minion)이라고 불렀습니다. 이 클러스터에는 `node-1` 하나가 있습니다.
    ja: ノードは、Podを動かすマシンを表すオブジェクトです。初期のKubernetesではミニオン(minion)と呼ばれていました。このクラスターには`node-1`が1台あります。
  stage: {view: keys, key: /registry/namespaces/shop}
  actions:
  - run: etcdctl get --keys-only --prefix /registry/nodes/
    text:
      en: List the keys under `nodes/`
      ko: "`nodes/` 아래의 키를 나열하세요"
      ja: "`nodes/`の下のキーを表示してください"
    cel: new_etcd_requests.exists(r, r.verb == "get" && r.status == "OK" && r.target.startsWith("/registry/nodes"))
  - find: {key: /registry/minions/node-1}
    text:
      en: Find the Node's key in the list, and select it
      ko: 목록에서 노드의 키를 찾아 선택하세요
      ja: 一覧からノードのキーを探して選択してください
    hints:
    - {en: Look for a group with the old name., ko: 옛 이름으로 된 그룹을 찾으세요., ja: 昔の名前のグループを探してください。}
    - en: Or type `node-1` into “Search keys”.
      ko: ‘키 검색’에 `node-1` 이름을 입력해도 됩니다.
      ja: 「キーを検索」に`node-1`と入力しても探せます。
    wrong:
    - find: {key: /registry/csinodes/node-1}
      why:
        en: That is a CSINode, a separate object that lists the Node's storage drivers.
        ko: 노드의 스토리지 드라이버를 기록하는 별도의 오브젝트인 CSINode입니다.
        ja: それはCSINodeです。ノードのストレージドライバーを記録する、別のオブジェクトです。
  - run: etcdctl get --keys-only --prefix /registry/ | grep node-1
    text:
      en: "Find it with etcdctl too: list all keys, and let `grep` keep the lines with the name"
      ko: etcdctl로도 찾아보세요. 모든 키를 나열한 뒤 `grep` 명령으로 이름이 있는 줄만 남깁니다.
      ja: etcdctlでも探してください。すべてのキーを表示し、名前を含む行だけを`grep`で残します。
    cel: new_etcd_requests.exists(r, "/registry/minions/node-1" in r.keys) && new_commands.exists(c, c.output.contains("node-1"))
  keep:
  - text: {en: The Node `node-1` exists, ko: "`node-1` 노드가 있음", ja: ノード`node-1`がある}
    cel: key("/registry/minions/node-1") != null
    lost: {en: "`node-1` has been deleted.", ko: "`node-1` 노드가 삭제되었습니다.", ja: "`node-1`が削除されました。"}
  claims:
  - keys("/registry/nodes/") == []
  evidence: {output: /registry/minions/node-1}
  after:
    en: Nothing is under `nodes/`. The keys kept the old name, so that stored data stayed readable. A few other types have unusual keys too, so search by name.
    ko: "`nodes/` 아래에는 아무것도 없습니다. 종류의 이름은 바뀌었지만, 저장된 데이터를 계속 읽을 수 있도록 키는 그대로 두었습니다. 키가 규칙과 다른 종류가 더 있으니 이름으로 검색하세요."
    ja: "`nodes/`の下には何もありません。種類の名前は変わりましたが、保存済みのデータを読み込めるよう、キーはそのまま残されました。例外はほかの種類にもあるため、名前で検索してください。"
- title: {en: "What does a Service write?", ko: "서비스는 무엇을 쓸까요?", ja: Serviceの作成で書き込まれるもの}
  text:
    en: A Service gives Pods one shared IP address. Yours also opens a port on every Node. No other Service may get that address or port.
    ko: 서비스는 여러 파드에 IP 주소 하나를 부여합니다. 이번 서비스는 모든 노드에 포트도 엽니다. 이 주소와 포트는 다른 서비스와 겹치면 안 됩니다.
    ja: Serviceは、複数のPodに1つのIPアドレスを与えます。今回は、全ノードにポートも開きます。このアドレスとポートは、ほかのServiceと重複できません。
  stage: {view: changes}
  predict:
    question:
      en: How many keys does kube-apiserver write to create it?
      ko: 이 서비스를 생성할 때 kube-apiserver는 키를 몇 개 쓸까요?
      ja: 作成するとき、kube-apiserverはキーをいくつ書き込むでしょうか。
    options:
    - {en: One, ko: 1개, ja: 1個}
    - {en: Two, ko: 2개, ja: 2個}
    - {en: Three, ko: 3개, ja: 3個}
    right: 3
    why:
      en: kube-apiserver reserves the address and the port in etcd before it stores the Service.
      ko: kube-apiserver는 서비스를 저장하기 전에 주소와 포트를 etcd에 예약합니다.
      ja: kube-apiserverは、Serviceを保存する前に、アドレスとポートをetcdで予約します。
  actions:
  - run: kubectl create service nodeport web --tcp=80
    text:
      en: Create such a Service, named `web`
      ko: 이런 서비스를 `web`이라는 이름으로 생성하세요
      ja: このようなServiceを、`web`という名前で作成してください
    cel: object("services", "default", "web").spec.ports[0].nodePort > 0
  - find: {write: {key: /registry/ranges/servicenodeports}}
    text:
      en: Select the write that marks the port as taken
      ko: 포트를 사용 중으로 기록한 쓰기를 선택하세요
      ja: ポートを使用中として記録した書き込みを選択してください
    hints:
    - en: Each row is a key. It is neither the address nor the Service.
      ko: 행 하나가 키 하나입니다. 주소도 서비스도 아닌 행을 찾으세요.
      ja: 1行が1つのキーです。アドレスでもServiceでもない行を探してください。
    wrong:
    - find: {write: {key: /registry/ipaddresses/*}}
      why:
        en: That reserves the Service's IP address, not its port.
        ko: 포트가 아니라 서비스의 IP 주소를 예약한 쓰기입니다.
        ja: それは、ポートではなくServiceのIPアドレスの予約です。
    - find: {write: {key: /registry/services/specs/*}}
      why:
        en: That stores the Service itself. Its port had already been reserved.
        ko: 서비스 자체를 저장한 쓰기입니다. 포트는 그 전에 예약되었습니다.
        ja: それは、Service自体の保存です。ポートは、その前に予約されています。
  keep:
  - text: {en: No other kind of Service is named `web`, ko: "`web` 이름을 쓰는 다른 유형의 서비스가 없음", ja: "`web`という名前の別タイプのServiceがない"}
    cel: key("/registry/services/specs/default/web") == null || object("services", "default", "web").spec.ports[0].nodePort > 0
    lost:
      en: Another kind of Service has taken the name `web`.
      ko: 노드에 포트를 열지 않는 서비스가 `web` 이름을 차지했습니다.
      ja: ノードにポートを開かないServiceが、`web`という名前を使っています。
  claims:
  - '["/registry/ipaddresses/", "/registry/ranges/", "/registry/services/specs/"].all(p, changes.exists(c, c.key.startsWith(p)))'
  after:
    en: "One private record holds all the ports that are taken. `kubectl get` cannot show it: not every key is an object."
    ko: 사용 중인 포트는 모두 내부 기록 하나에 들어 있습니다. 이 기록은 `kubectl get` 명령으로 볼 수 없습니다. 모든 키가 오브젝트인 것은 아닙니다.
    ja: 使用中のポートは、すべて1つの内部の記録に記されます。この記録は`kubectl get`では表示できません。すべてのキーがオブジェクトとは限りません。
also:
- step: 2
  moves:
  - etcdctl get --prefix /registry/configmaps/ -w json
  - etcdctl get /registry/configmaps/shop/ /registry/configmaps/shop0 -w json
refused:
- {step: 1, goal: 1, moves: [kubectl create cm prices]}
- {step: 2, goal: 2, moves: [etcdctl get --keys-only --prefix /registry/configmaps/shop, etcdctl get --keys-only --prefix /registry/configmaps/shop-]}
- {step: 4, keep: 1, moves: [kubectl create service clusterip web --tcp=80]}
