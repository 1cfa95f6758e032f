format: 1
id: registry-keys
title: {en: Registry keys, ko: 레지스트리 키, ja: レジストリのキー}
track: storage
focused: true
builds_on: [apply]
minutes: 6
question:
  en: Can you work out an object's key from what kubectl calls it?
  ko: kubectl에서 쓰는 이름만 보고 오브젝트의 키를 알 수 있을까요?
  ja: kubectlでの名前から、オブジェクトのキーは分かる？
expressions:
  prices: '"/registry/configmaps/shop/prices"'
world: {members: 1, nodes: 1, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
setup:
- kubectl create namespace shop
- kubectl create namespace shop-dev
- kubectl create configmap prices -n shop-dev --from-literal=mug=0
steps:
- title: {en: "Can two objects share a name?", ko: "이름이 같은 오브젝트가 있어도 될까요?", ja: 同じ名前のオブジェクトは作れるか}
  text:
    en: Your shop has two namespaces, `shop` and `shop-dev`. The picture shows the keys that start with `/registry/configmaps/`.
    ko: 상점에는 `shop`, `shop-dev` 두 네임스페이스가 있습니다. 그림은 `/registry/configmaps/` 접두사로 시작하는 키를 보여 줍니다.
    ja: ショップには`shop`と`shop-dev`の2つの名前空間があります。図には、`/registry/configmaps/`で始まるキーが並んでいます。
  stage: &configmaps {view: overview, tab: keys, key: /registry/configmaps/}
  actions:
  - goal: readable(<<prices>>)
    text:
      en: "`shop-dev` has a ConfigMap `prices`. Create another `prices`, in `shop`"
      ko: "`shop-dev`에는 `prices` 컨피그맵이 있습니다. `shop`에도 `prices` 컨피그맵을 생성하세요"
      ja: "`shop-dev`にはConfigMap `prices`があります。`shop`にも`prices`を作成してください"
    hints:
    - {en: &create-configmap-1 "`kubectl create configmap prices -n shop`", ko: *create-configmap-1, ja: *create-configmap-1}
    solution: &create [kubectl create configmap prices -n shop]
    taps: [{text: {en: Create it, ko: 생성하기, ja: 作成する}, moves: *create}]
  - enter: <<prices>>
    text: {en: "What is its whole key?", ko: "그 컨피그맵의 전체 키는 무엇일까요?", ja: そのキー全体を入力してください。}
    hints:
    - en: Put the prefix before the new row of the picture.
      ko: 그림에 새로 생긴 행 앞에 접두사를 붙이세요.
      ja: 図の新しい行の前に、プレフィックスを付けてください。
    wrong:
    - enter: '"/registry/configmaps/shop-dev/prices"'
      why:
        en: That is the `prices` in `shop-dev`.
        ko: "`shop-dev` 네임스페이스에 있는 `prices`의 키입니다."
        ja: それは、`shop-dev`にある`prices`のキーです。
    - enter: '["", "/", "configmaps/", "registry/configmaps/"].map(start, start + "shop/prices")'
      why:
        en: The start is missing. A key begins with `/registry/`.
        ko: 앞부분이 빠졌습니다. `/registry/`부터 입력하세요.
        ja: 先頭が欠けています。`/registry/`から入力してください。
  keep:
  - text: {en: The namespace `shop` exists, ko: "`shop` 네임스페이스가 있음", ja: 名前空間`shop`がある}
    cel: readable("/registry/namespaces/shop") && object("namespaces", "", "shop").status.phase == "Active"
    lost:
      en: "`shop` is gone or is being deleted."
      ko: "`shop` 네임스페이스가 없어졌거나 삭제 중입니다."
      ja: "`shop`がなくなったか、削除中です。"
  - &prices
    text:
      en: No ConfigMap `prices` is deleted
      ko: "`prices` 컨피그맵이 삭제되지 않음"
      ja: ConfigMap `prices`が削除されていない
    cel: key("/registry/configmaps/shop-dev/prices") != null && (key(<<prices>>) != null || history(<<prices>>) == [])
    lost:
      en: The `prices` in `shop` or in `shop-dev` has been deleted.
      ko: "`shop` 또는 `shop-dev` 네임스페이스의 `prices` 컨피그맵이 삭제되었습니다."
      ja: "`shop`または`shop-dev`の`prices`が削除されました。"
  advice:
  - when: key("/registry/configmaps/default/prices") != null && key(<<prices>>) == null
    text:
      en: That created `prices` in the namespace `default`. Add `-n shop`.
      ko: "`default` 네임스페이스에 생성되었습니다. `-n shop` 옵션을 붙이세요."
      ja: 名前空間`default`に作成されました。`-n shop`を付けてください。
  - when: keys("/registry/configmaps/shop/") != [] && key(<<prices>>) == null
    text: {en: Name it `prices`., ko: 이름을 `prices`로 지정하세요., ja: 名前は`prices`にしてください。}
  evidence: {part: picture}
  after:
    en: A key is usually `/registry/RESOURCE/NAMESPACE/NAME`, so the two do not collide.
    ko: 키는 보통 `/registry/RESOURCE/NAMESPACE/NAME` 형식이므로 두 키는 겹치지 않습니다.
    ja: キーは通常`/registry/RESOURCE/NAMESPACE/NAME`の形なので、2つは重なりません。
- title: {en: "Does etcd have folders?", ko: "etcd에 폴더가 있을까요?", ja: etcdにフォルダーはあるか}
  text:
    en: |-
      This lists every key that starts with a *prefix*:
      `etcdctl get --keys-only --prefix PREFIX`
    ko: |-
      다음 명령은 어떤 *접두사*로 시작하는 키를 모두 나열합니다.
      `etcdctl get --keys-only --prefix PREFIX`
    ja: |-
      次のコマンドは、ある*プレフィックス*で始まるキーをすべて表示します。
      `etcdctl get --keys-only --prefix PREFIX`
  stage: *configmaps
  predict:
    question:
      en: Which `prices` does the prefix `/registry/configmaps/shop` match?
      ko: "`/registry/configmaps/shop` 접두사에 해당하는 `prices` 키는 무엇일까요?"
      ja: プレフィックス`/registry/configmaps/shop`に一致する`prices`はどれでしょうか。
    options:
    - {en: Only the one in `shop`, ko: "`shop`에 있는 것만", ja: "`shop`のものだけ"}
    - {en: Both, ko: 둘 다, ja: 両方}
    right: 2
    why:
      en: etcd has one sorted list of keys, and no folders. `/` is a character like any other.
      ko: etcd에는 폴더가 없고, 정렬된 키 목록 하나만 있습니다. `/` 문자도 다른 문자와 똑같습니다.
      ja: etcdにフォルダーはなく、キーが順に並んでいるだけです。`/`もほかの文字と同じです。
  actions:
  - goal: new_etcd_requests.exists(r, <<prices>> in r.keys && "/registry/configmaps/shop-dev/prices" in r.keys)
    text:
      en: List the keys with the prefix `/registry/configmaps/shop`
      ko: 접두사가 `/registry/configmaps/shop`인 키를 나열하세요
      ja: プレフィックスが`/registry/configmaps/shop`のキーを表示してください
    reveals: true
    hints:
    - {en: &get-keys-2 "`etcdctl get --keys-only --prefix /registry/configmaps/shop`", ko: *get-keys-2, ja: *get-keys-2}
    solution: &both [etcdctl get --keys-only --prefix /registry/configmaps/shop]
    taps: [{text: {en: List them, ko: 목록 조회, ja: 一覧を表示}, moves: *both}]
  - goal: >-
      new_etcd_requests.exists(r, <<prices>> in r.keys && r.target != <<prices>>
      && r.keys.all(k, k.startsWith("/registry/configmaps/shop/")))
    text:
      en: Add one character, so that only `shop` is listed. In the terminal, ↑ brings back the command.
      ko: 한 글자를 더해서 `shop`의 키만 나열하세요. 터미널에서 ↑ 키를 누르면 이전 명령이 나옵니다.
      ja: 1文字足して、`shop`のキーだけを表示してください。ターミナルで↑を押すと、前のコマンドが出ます。
    caption:
      en: One more character lists only `shop`.
      ko: 한 글자를 더하면 `shop`의 키만 나옵니다.
      ja: 1文字足すと、`shop`のキーだけになります。
    hints:
    - {en: End the prefix with `/`., ko: 접두사 끝에 `/` 문자를 붙이세요., ja: プレフィックスの末尾に`/`を付けてください。}
    solution: &one [etcdctl get --keys-only --prefix /registry/configmaps/shop/]
    taps: [{text: {en: End it with `/`, ko: 끝에 `/` 붙이기, ja: 末尾に`/`を付ける}, moves: *one}]
  keep: [*prices]
  advice:
  - when: last_command.exists(c, c.line.contains("etcdctl get") && c.status == 0 && c.output == "")
    text:
      en: No output means that no key matches. Check the spelling, and `--prefix`.
      ko: 출력이 없으면 일치하는 키가 없는 것입니다. 철자와 `--prefix` 플래그를 확인하세요.
      ja: 何も出ないのは、一致するキーがないためです。つづりと`--prefix`を確認してください。
  evidence: {output: /registry/configmaps/shop/prices}
- title: {en: "Where are the Nodes?", ko: "노드는 어디에 있을까요?", ja: Nodeはどこにあるか}
  text:
    en: An object outside all namespaces leaves that part out, as the picture shows. So you might expect the Node `node-1` at `/registry/nodes/node-1`. There is no such key.
    ko: 그림처럼, 네임스페이스에 속하지 않는 오브젝트는 키에 그 부분이 없습니다. 그렇다면 `node-1` 노드의 키는 `/registry/nodes/node-1`일 것 같지만, 그런 키는 없습니다.
    ja: 図のように、名前空間に属さないオブジェクトのキーには、その部分がありません。Node `node-1`なら`/registry/nodes/node-1`になりそうですが、そのキーはありません。
  stage: {view: overview, tab: keys, key: /registry/namespaces/}
  actions:
  - goal: new_etcd_requests.exists(r, "/registry/minions/node-1" in r.keys) && new_commands.exists(c, c.output.contains("node-1"))
    text:
      en: List every key below `/registry/`, and add `| grep node-1` to keep only the lines with that name
      ko: "`/registry/` 아래의 키를 모두 나열하되, 뒤에 `| grep node-1`을 붙여 그 이름이 있는 줄만 남기세요"
      ja: "`/registry/`以下のキーをすべて表示し、`| grep node-1`を付けて、その名前を含む行だけを残してください"
    hints:
    - {en: &get-keys-3 "`etcdctl get --keys-only --prefix /registry/ | grep node-1`", ko: *get-keys-3, ja: *get-keys-3}
    solution: &search [etcdctl get --keys-only --prefix /registry/ | grep node-1]
    taps: [{text: {en: Search, ko: 검색하기, ja: 検索する}, moves: *search}]
  - enter: '"/registry/minions/node-1"'
    text:
      en: Early Kubernetes called a Node a minion. What is the Node's key?
      ko: 초기 쿠버네티스는 노드를 minion이라고 불렀습니다. 이 노드의 키는 무엇일까요?
      ja: 初期のKubernetesでは、Nodeをminionと呼んでいました。このNodeのキーを入力してください。
    hints:
    - {en: Copy the line with `minions`., ko: "`minions`가 들어 있는 줄을 복사하세요.", ja: "`minions`を含む行をコピーしてください。"}
    wrong:
    - enter: keys("/registry/").filter(k, k.endsWith("/node-1") && !k.contains("minions"))
      why: {en: That is another object with the same name., ko: 이름만 같은 다른 오브젝트입니다., ja: 名前が同じ別のオブジェクトです。}
  keep:
  - text: {en: The Node `node-1` exists, ko: "`node-1` 노드가 있음", ja: Node `node-1`がある}
    cel: key("/registry/minions/node-1") != null
    lost: {en: "`node-1` has been deleted.", ko: "`node-1` 노드가 삭제되었습니다.", ja: "`node-1`が削除されました。"}
  advice:
  - when: last_command.exists(c, c.output.contains("binary file"))
    text:
      en: That also printed the values. Add `--keys-only`.
      ko: 값까지 출력했습니다. `--keys-only` 플래그를 붙이세요.
      ja: 値も出力されています。`--keys-only`を付けてください。
  claims:
  - keys("/registry/nodes/") == []
  evidence: {output: /registry/minions/node-1}
  after:
    en: The old name stayed, so that stored data remained readable. When in doubt, search by name.
    ko: 저장된 데이터를 계속 읽을 수 있도록 옛 이름이 남았습니다. 확실하지 않으면 이름으로 검색하세요.
    ja: 保存済みのデータを読めるように、古い名前が残りました。迷ったら名前で検索してください。
- title: {en: "What does a Service write?", ko: "서비스를 만들면 무엇이 저장될까요?", ja: Serviceの作成で何が書き込まれるか}
  text:
    en: A Service gives your shop an IP address, and here also a port on every Node. No other Service may get either.
    ko: 서비스는 상점에 IP 주소를 부여하고, 여기서는 모든 노드에 포트도 엽니다. 다른 서비스는 그 주소와 포트를 쓸 수 없습니다.
    ja: Serviceは、ショップにIPアドレスを割り当てます。ここでは各Nodeのポートも開きます。どちらも、ほかのServiceには使えません。
  figure: {view: overview, tab: keys, key: /registry/services/specs/default/}
  stage: {view: changes}
  predict:
    question:
      en: How many keys does the API server write to create it?
      ko: 이 서비스를 생성할 때 API 서버는 키를 몇 개 기록할까요?
      ja: 作成するとき、APIサーバーはキーをいくつ書き込むでしょうか。
    options:
    - {en: One, ko: 1개, ja: 1個}
    - {en: Two, ko: 2개, ja: 2個}
    - {en: Three, ko: 3개, ja: 3個}
    right: 3
    why:
      en: The API server reserves the address and the port in etcd before it stores the Service.
      ko: API 서버는 서비스를 저장하기 전에 주소와 포트를 etcd에 예약합니다.
      ja: APIサーバーは、Serviceを保存する前に、アドレスとポートをetcdで予約します。
  actions:
  - run: kubectl create service nodeport web --tcp=80
    text:
      en: Create such a Service, named `web`
      ko: 이런 서비스를 `web`이라는 이름으로 생성하세요
      ja: このようなServiceを、`web`という名前で作成してください
    figure: {view: changes}
    cel: object("services", "default", "web").spec.ports[0].nodePort > 0
  - find: {write: {key: /registry/ranges/servicenodeports}}
    text:
      en: Select the write that marks the port as taken
      ko: 포트를 사용 중으로 기록한 쓰기를 선택하세요
      ja: ポートを使用中として記録した書き込みを選択してください
    caption:
      en: Which write marks the port as taken?
      ko: 포트를 사용 중으로 표시하는 쓰기는 어느 것일까요?
      ja: ポートを使用中にする書き込みはどれでしょうか。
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
  - text:
      en: No other kind of Service is named `web`
      ko: "`web` 이름을 쓰는 다른 유형의 서비스가 없음"
      ja: "`web`という名前の別タイプのServiceがない"
    cel: key("/registry/services/specs/default/web") == null || object("services", "default", "web").spec.ports[0].nodePort > 0
    lost:
      en: Another kind of Service has taken the name `web`.
      ko: 다른 유형의 서비스가 `web` 이름을 차지했습니다.
      ja: 別タイプのServiceが、`web`という名前を使っています。
  claims:
  - '["/registry/ipaddresses/", "/registry/ranges/", "/registry/services/specs/"].all(p, changes.exists(c, c.key.startsWith(p)))'
  after:
    en: "One private record holds all the ports that are taken. `kubectl get` cannot show it: not every key is an object."
    ko: 사용 중인 포트는 모두 내부 기록 하나에 들어 있습니다. 이 기록은 `kubectl get` 명령으로 볼 수 없습니다. 모든 키가 오브젝트인 것은 아닙니다.
    ja: 使用中のポートは、すべて1つの内部レコードにまとめられています。このレコードは`kubectl get`では表示できません。すべてのキーがオブジェクトとは限りません。
also:
- step: 2
  moves:
  - etcdctl get --prefix /registry/configmaps/ -w json
  - etcdctl get /registry/configmaps/shop/ /registry/configmaps/shop0 -w json
- {step: 3, moves: [etcdctl get /registry/minions/ --prefix --keys-only]}
refused:
- {step: 3, goal: 1, moves: [etcdctl get --prefix /registry/ | grep node-1]}
- {step: 1, goal: 1, moves: [kubectl create cm prices]}
- {step: 1, goal: 1, moves: [kubectl create cm price -n shop]}
- {step: 2, goal: 1, moves: [etcdctl get --keys-only /registry/configmaps/shop]}
- {step: 2, goal: 2, moves: [etcdctl get --keys-only --prefix /registry/configmaps/shop, etcdctl get --keys-only --prefix /registry/configmaps/shop-]}
- {step: 4, keep: 1, moves: [kubectl create service clusterip web --tcp=80]}
