format: 1
id: read-path-challenge
challenge: true
follows: read-path
title: {en: Find the value that is not stored, ko: 저장되지 않은 값 찾기, ja: 保存されていない値を探す}
track: reads
focused: true
minutes: 5
variables:
- {name: bare, kind: choice, default: cart, choices: [cart, billing, search]}
expressions:
  # The last request, as a list that is empty before the first.
  last: '(requests == [] ? [] : [requests[size(requests) - 1]])'
  stored: key("/registry/services/specs/shop/<<bare>>")
  cached: >-
    requests.exists(r, r.resource == "services" && r.name == "<<bare>>" && r.code == 200 && r.served_by == "cache")
  lost: >-
    was.services.filter(name, !readable("/registry/services/specs/shop/" + name)
    || object("services", "shop", name).spec.sessionAffinity != "None")
world: {members: 1, nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
setup:
- kubectl create namespace shop
- |
  for name in billing cart search; do
    field=',"sessionAffinity":"None"'; if [ $name = <<bare>> ]; then field=; fi
    etcdctl put /registry/services/specs/shop/$name '{"apiVersion":"v1","kind":"Service","metadata":{"name":"'$name'","namespace":"shop","uid":"'$name'-7f3a"},"spec":{"clusterIP":"None"'$field'}}'
  done
commands:
- etcdctl get /registry/services/specs/shop/NAME
- kubectl get --raw '/api/v1/namespaces/shop/services/NAME?resourceVersion=0'
- kubectl label service NAME -n shop checked=yes
steps:
- title: {en: Your turn, ko: 직접 해 보기, ja: やってみましょう}
  text:
    en: "A script put the Services `billing`, `cart` and `search` of the namespace `shop` straight into etcd. kubectl shows `sessionAffinity: None` for all three, but the script left that field out of one."
    ko: "어떤 스크립트가 `shop` 네임스페이스의 `billing`, `cart`, `search` 서비스를 etcd에 직접 넣었습니다. kubectl은 셋 모두 `sessionAffinity: None`으로 보여 주지만, 스크립트는 하나에서 그 필드를 빠뜨렸습니다."
    ja: "あるスクリプトが、名前空間`shop`のService `billing`、`cart`、`search`をetcdに直接書き込みました。kubectlでは3つとも`sessionAffinity: None`ですが、スクリプトは1つだけこのフィールドを書いていません。"
  stage: {view: overview, tab: keys, key: /registry/services/specs/shop/}
  remember:
    services: '["billing", "cart", "search"]'
  goals:
  - text: {en: The name of that Service, ko: 그 서비스의 이름, ja: そのServiceの名前}
    enter: '["<<bare>>", "shop/<<bare>>"]'
    wrong:
    - enter: was.services.filter(name, name != "<<bare>>")
      why:
        en: The script stored the field for that one.
        ko: 이 서비스에는 스크립트가 그 필드를 저장했습니다.
        ja: そのServiceには、スクリプトがフィールドを保存しています。
  - text:
      en: You have read that Service from the watch cache, by name
      ko: 그 서비스 하나를 워치 캐시에서 이름으로 읽음
      ja: そのServiceを、Watchキャッシュから名前で読み込んだ
    cel: <<cached>>
    now:
      en: '{string(<<cached>> ? "the watch cache has served it." : "the watch cache has not served it yet.")}'
      ko: '{string(<<cached>> ? "워치 캐시가 응답했습니다." : "워치 캐시가 아직 응답한 적이 없습니다.")}'
      ja: '{string(<<cached>> ? "Watchキャッシュが応答しました。" : "Watchキャッシュは、まだ応答していません。")}'
  - text:
      en: The API server has stored its `sessionAffinity` in etcd
      ko: API 서버가 그 서비스의 `sessionAffinity` 필드를 etcd에 저장함
      ja: APIサーバーが、その`sessionAffinity`をetcdに保存した
    # The script wrote JSON, and kube-apiserver writes protobuf.
    cel: <<stored>>.form == "protobuf"
    now:
      en: '{string(<<stored>>.form == "protobuf" ? "it has written this Service." : "it has not written this Service.")}'
      ko: '{string(<<stored>>.form == "protobuf" ? "이 서비스를 다시 썼습니다." : "이 서비스를 쓴 적이 없습니다.")}'
      ja: '{string(<<stored>>.form == "protobuf" ? "このServiceを書き込みました。" : "このServiceを書き込んでいません。")}'
  keep:
  - text:
      en: "The Services exist, with `sessionAffinity: None`"
      ko: "서비스가 모두 있고 `sessionAffinity: None`임"
      ja: "Serviceがすべて存在し、`sessionAffinity: None`である"
    cel: <<lost>> == []
    lost:
      en: 'Gone, changed or unreadable: {<<lost>>}'
      ko: '없어졌거나 바뀌었거나 읽을 수 없는 서비스: {<<lost>>}'
      ja: '消失、変更、または読み込み不能: {<<lost>>}'
  - text: {en: The script's values are still in etcd's history, ko: 스크립트가 쓴 값이 etcd의 이력에 남아 있음, ja: スクリプトが書いた値がetcdの履歴に残っている}
    cel: history("/registry/services/specs/shop/<<bare>>").exists(v, v.version == 1 && v.form == "json")
    lost:
      en: A compaction has removed what the script wrote.
      ko: 스크립트가 쓴 값이 컴팩션으로 사라졌습니다.
      ja: スクリプトが書いた値は、コンパクションで削除されました。
  advice:
  - when: last_command.exists(c, c.line.contains("etcdctl get") && c.status == 0 && c.output == "")
    text:
      en: No output means no such key. The picture shows their prefix.
      ko: 출력이 없으면 그런 키가 없는 것입니다. 접두사는 그림에 나와 있습니다.
      ja: 何も出ないのは、そのキーがないためです。プレフィックスは図にあります。
  - when: <<last>>.exists(r, r.resource == "services" && r.code == 404 && r.target.contains("/default/"))
    text:
      en: That request used the namespace `default`. The Services are in `shop`.
      ko: "`default` 네임스페이스를 조회했습니다. 서비스는 `shop` 네임스페이스에 있습니다."
      ja: そのリクエストの対象は名前空間`default`でした。Serviceは`shop`にあります。
  - when: '!<<cached>> && requests.exists(r, r.resource == "services" && r.name != "" && r.served_by == "etcd" && r.command.contains(" get "))'
    text:
      en: A plain get reads from etcd. Request the URL with `--raw` and `?resourceVersion=0`.
      ko: 일반 get 요청은 etcd에서 읽습니다. `--raw` 플래그로 URL에 `?resourceVersion=0` 조건을 붙여 요청하세요.
      ja: 通常のgetはetcdから読み込みます。`--raw`を使い、URLに`?resourceVersion=0`を付けてください。
  hints:
  - en: Compare the values with etcdctl. Get that Service's URL with `?resourceVersion=0`. A read stores nothing, so also give it a label.
    ko: etcdctl로 값을 비교하세요. 그 서비스의 URL에 `?resourceVersion=0`을 붙여 조회하세요. 읽기는 아무것도 저장하지 않으므로 레이블도 붙이세요.
    ja: etcdctlで値を比べます。そのServiceのURLに`?resourceVersion=0`を付けて取得します。読み込みでは何も保存されないため、ラベルも付けてください。
  - {en: &get-raw-1 "`kubectl get --raw '/api/v1/namespaces/shop/services/<<bare>>?resourceVersion=0'`", ko: *get-raw-1, ja: *get-raw-1}
solution:
- - etcdctl get --prefix /registry/services/specs/shop/
  - &cached kubectl get --raw '/api/v1/namespaces/shop/services/<<bare>>?resourceVersion=0'
  - kubectl -n shop label service <<bare>> checked=yes
also:
# Any resourceVersion lets the cache serve a get, and any write stores the defaults.
- moves:
  - kubectl get --raw '/api/v1/namespaces/shop/services/<<bare>>?resourceVersion=1'
  - kubectl -n shop get service <<bare>> -o json | kubectl replace -f -
refused:
- {goal: 2, moves: [etcdctl get /registry/services/shop/<<bare>>]}
# A plain get reads from etcd.
- {goal: 2, moves: [kubectl -n shop get service <<bare>> -o yaml, kubectl -n shop label service <<bare>> checked=yes]}
- {goal: 2, moves: [kubectl get service <<bare>> -o yaml]}
# The default is in the response, but a read does not store it.
- {goal: 3, moves: [*cached, kubectl -n shop get service <<bare>> -o yaml]}
recap:
  points:
  - en: A response is not the stored value. The API server decrypts and decodes it and adds defaults, and writes nothing back.
    ko: 응답은 저장된 값 그대로가 아닙니다. API 서버가 복호화와 디코딩을 하고 기본값을 채우지만, 다시 저장하지는 않습니다.
    ja: 応答は、保存された値そのものではありません。APIサーバーが復号とデコードを行ってデフォルト値を補いますが、書き戻しはしません。
  - en: For a plain get, one etcd member reads the value, after ReadIndex. From Kubernetes 1.38, the watch cache supplies the value, unless encryption is configured.
    ko: 일반 get 요청에서는 etcd 멤버 하나가 ReadIndex를 거친 뒤 값을 읽습니다. 쿠버네티스 1.38부터는 암호화를 설정하지 않았다면 값을 워치 캐시에서 읽습니다.
    ja: 通常のgetでは、1台のetcdメンバーがReadIndexの後に値を読み込みます。Kubernetes 1.38以降は、暗号化を設定していなければ、値はWatchキャッシュから返されます。
  - en: With `resourceVersion=0`, the watch cache responds with an object that is already decoded.
    ko: "`resourceVersion=0` 조건이면 워치 캐시가 이미 디코딩된 오브젝트로 응답합니다."
    ja: "`resourceVersion=0`では、Watchキャッシュがデコード済みのオブジェクトを返します。"
  commands:
  - etcdctl get KEY --print-value-only
  - kubectl get --raw 'PATH?resourceVersion=0'
