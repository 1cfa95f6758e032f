format: 1
id: read-path-challenge
challenge: true
follows: read-path
title: {en: Find the value that is not stored, ko: 저장되지 않은 값 찾기, ja: 保存されていない値を探す}
track: reads
minutes: 5
variables:
- {name: bare, kind: choice, default: metrics, choices: [metrics, billing, search]}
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
  for name in billing cart mail metrics search web; do
    field=',"sessionAffinity":"None"'; if [ $name = <<bare>> ]; then field=; fi
    etcdctl put /registry/services/specs/shop/$name '{"apiVersion":"v1","kind":"Service","metadata":{"name":"'$name'","namespace":"shop","uid":"'$name'-7f3a"},"spec":{"clusterIP":"None"'$field'}}'
  done
commands:
- kubectl get secret legacy -o yaml
- etcdctl get /registry/secrets/default/legacy --print-value-only
- kubectl get --raw '/api/v1/namespaces/default/secrets/db?resourceVersion=0'
- kubectl label secret db app=web
steps:
- title: {en: Your turn, ko: 직접 해 보기, ja: やってみましょう}
  text:
    en: >-
      A script put six Services of the namespace `shop` straight into etcd, under `/registry/services/specs/shop/`.
      kubectl shows `sessionAffinity: None` for all of them, but the script left that field out of one.
    ko: "스크립트가 `shop` 네임스페이스의 서비스 6개를 etcd의 `/registry/services/specs/shop/` 아래에 직접 넣었습니다. kubectl은 모두 `sessionAffinity: None` 값을 보여 주지만, 스크립트는 그중 하나에서 이 필드를 빠뜨렸습니다."
    ja: "スクリプトが名前空間`shop`の6個のServiceを、etcdの`/registry/services/specs/shop/`に直接書き込みました。kubectlはどれにも`sessionAffinity: None`を表示しますが、スクリプトは1個でこのフィールドを省いていました。"
  stage: {view: overview}
  remember:
    services: '["billing", "cart", "mail", "metrics", "search", "web"]'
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
      en: kube-apiserver has stored its `sessionAffinity` in etcd
      ko: kube-apiserver가 그 서비스의 `sessionAffinity` 필드를 etcd에 저장함
      ja: kube-apiserverが、その`sessionAffinity`をetcdに保存した
    # The script wrote JSON, and kube-apiserver writes protobuf.
    cel: <<stored>>.form == "protobuf"
    now:
      en: '{string(<<stored>>.form == "protobuf" ? "it has written this Service." : "it has not written this Service.")}'
      ko: '{string(<<stored>>.form == "protobuf" ? "이 서비스를 다시 썼습니다." : "이 서비스를 쓴 적이 없습니다.")}'
      ja: '{string(<<stored>>.form == "protobuf" ? "このServiceを書き込みました。" : "このServiceを書き込んでいません。")}'
  keep:
  - text:
      en: "All six Services exist, with `sessionAffinity: None`"
      ko: "서비스 6개가 모두 `sessionAffinity: None` 상태로 남아 있음"
      ja: "6個のServiceがすべて`sessionAffinity: None`のまま残っている"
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
  - when: <<last>>.exists(r, r.resource == "services" && r.code == 404 && r.target.contains("/default/"))
    text:
      en: That request used the namespace `default`. The Services are in `shop`.
      ko: "`default` 네임스페이스를 조회했습니다. 서비스는 `shop` 네임스페이스에 있습니다."
      ja: 名前空間`default`を探しました。Serviceは`shop`にあります。
  - when: '!<<cached>> && requests.exists(r, r.resource == "services" && r.name != "" && r.served_by == "etcd" && r.command.contains(" get "))'
    text:
      en: A plain get reads from etcd. Request the URL with `--raw` and `?resourceVersion=0`.
      ko: 일반 get 요청은 etcd에서 읽습니다. `--raw` 플래그로 URL에 `?resourceVersion=0` 조건을 붙여 요청하세요.
      ja: 通常のgetはetcdから読み込みます。`--raw`を使い、URLに`?resourceVersion=0`を付けてください。
  hints:
  - en: kube-apiserver adds defaults to what it reads, so only etcd can show the difference. A read stores nothing.
    ko: kube-apiserver는 읽은 값에 기본값을 채우므로 차이는 etcd에서만 보입니다. 읽기는 아무것도 저장하지 않습니다.
    ja: kube-apiserverは読み込んだ値にデフォルト値を補うため、違いはetcdでしか分かりません。読み込みは何も保存しません。
  - en: Compare the stored values; the Keys view also has their earlier revisions. Get that Service with `resourceVersion=0`. Then change it with kubectl, for example with a label.
    ko: 저장된 값을 비교하세요. 이전 리비전은 ‘키’ 뷰에 있습니다. 그 서비스를 `resourceVersion=0` 조건으로 읽은 다음, 레이블을 붙이는 등 kubectl로 변경하세요.
    ja: 保存された値を比べてください。以前のリビジョンは「キー」ビューにあります。そのServiceを`resourceVersion=0`で読み込み、ラベルを付けるなど、kubectlで変更します。
  - en: "`etcdctl get --prefix /registry/services/specs/shop/` prints the values. The URL of a Service is `/api/v1/namespaces/shop/services/NAME`."
    ko: "`etcdctl get --prefix /registry/services/specs/shop/` 명령으로 값을 볼 수 있습니다. 서비스의 URL은 `/api/v1/namespaces/shop/services/NAME` 형식입니다."
    ja: "`etcdctl get --prefix /registry/services/specs/shop/`で値を表示できます。ServiceのURLは`/api/v1/namespaces/shop/services/NAME`です。"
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
# A plain get reads from etcd.
- {goal: 2, moves: [kubectl -n shop get service <<bare>> -o yaml, kubectl -n shop label service <<bare>> checked=yes]}
- {goal: 2, moves: [kubectl get service <<bare>> -o yaml]}
# The default is in the response, but a read does not store it.
- {goal: 3, moves: [*cached, kubectl -n shop get service <<bare>> -o yaml]}
recap:
  points:
  - en: A response is not the stored value. kube-apiserver decrypts and decodes it and adds defaults, and writes nothing back.
    ko: 응답은 저장된 값 그대로가 아닙니다. kube-apiserver가 복호화와 디코딩을 하고 기본값을 채우지만, 다시 저장하지는 않습니다.
    ja: 応答は、保存された値そのものではありません。kube-apiserverが復号とデコードを行ってデフォルト値を補いますが、書き戻しはしません。
  - en: A plain get is linearizable. A majority takes part in ReadIndex, and one member reads the value. From Kubernetes 1.38, the watch cache supplies the value, unless encryption is configured.
    ko: 일반 get 요청은 선형화 가능 읽기입니다. ReadIndex에는 과반수가 참여하고, 값은 멤버 하나가 읽습니다. 쿠버네티스 1.38부터는 암호화를 설정하지 않았다면 값을 워치 캐시에서 읽습니다.
    ja: 通常のgetは線形化可能です。ReadIndexには過半数が関わり、値は1台のメンバーが読み込みます。Kubernetes 1.38以降は、暗号化を設定していなければ、値はWatchキャッシュから返されます。
  - en: With `resourceVersion=0`, the watch cache responds without etcd. That is fast, but can be stale.
    ko: "`resourceVersion=0` 조건이면 워치 캐시가 etcd 없이 응답합니다. 빠르지만 오래된 값일 수 있습니다."
    ja: "`resourceVersion=0`では、Watchキャッシュがetcdなしで応答します。高速ですが、古いことがあります。"
  commands:
  - etcdctl get KEY --print-value-only
  - kubectl get --raw 'PATH?resourceVersion=0'
