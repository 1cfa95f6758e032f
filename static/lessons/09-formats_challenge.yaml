format: 1
id: formats-challenge
challenge: true
follows: formats
title: {en: Go back to protobuf, ko: protobuf로 되돌리기, ja: protobufに戻す}
track: versions
focused: true
minutes: 5
variables:
- {name: odd, kind: choice, default: prices, choices: [prices, flags, routes]}
- {name: ns, kind: choice, default: shop, choices: [shop, store, outlet]}
expressions:
  # The last of these flags counts.
  flags: file("/etc/kubernetes/manifests/kube-apiserver.yaml").text.split("\n").filter(l, l.contains("--storage-media-type") && !l.trim().startsWith("#"))
  starts: processes.filter(p, p.name == "kube-apiserver")[0].starts
  all: keys("/registry/configmaps/<<ns>>/")
  left: keys("/registry/configmaps/<<ns>>/").filter(k, key(k).form != "protobuf")
  lost: >-
    was.maps.filter(m, !readable("/registry/configmaps/<<ns>>/" + m.metadata.name)
    || object("configmaps", "<<ns>>", m.metadata.name).metadata.uid != m.metadata.uid
    || !has(object("configmaps", "<<ns>>", m.metadata.name).data)
    || object("configmaps", "<<ns>>", m.metadata.name).data != m.data)
    .map(m, m.metadata.name)
world: {members: 1, nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
setup:
- kubectl create namespace <<ns>>
- for name in banners flags prices routes; do kubectl -n <<ns>> create configmap $name --from-literal=owner=team-$name; done
- sed -i 's|- kube-apiserver$|&\n    - --storage-media-type=application/json|' /etc/kubernetes/manifests/kube-apiserver.yaml && sleep 3
- kubectl -n <<ns>> get configmap <<odd>> -o json | kubectl replace -f -
commands:
- etcdctl get --prefix PREFIX
- kubectl get TYPE NAME -o json | kubectl replace -f -
steps:
- title: {en: Your turn, ko: 직접 해 보기, ja: やってみましょう}
  text:
    en: Someone left the API server storing JSON after debugging. Since then, one ConfigMap in the namespace `<<ns>>` has been written. Find it, and then go back to the default, protobuf.
    ko: 누군가 디버깅을 마친 뒤에도 API 서버가 JSON으로 저장하도록 두었습니다. 그 뒤 `<<ns>>` 네임스페이스의 컨피그맵 하나가 저장되었습니다. 그것을 찾은 다음, 기본값인 protobuf로 되돌리세요.
    ja: 誰かがデバッグの後、APIサーバーをJSONで保存する設定のままにしました。その後、名前空間`<<ns>>`のConfigMapが1つ書き込まれています。それを見つけてから、デフォルトのprotobufに戻してください。
  stage: {view: overview, tab: keys, key: /registry/configmaps/<<ns>>/, open: /etc/kubernetes/manifests/kube-apiserver.yaml, line: 12}
  remember:
    maps: objects("configmaps", "<<ns>>")
    starts: <<starts>>
  goals:
  - text:
      en: Enter the name of the ConfigMap that was stored as JSON at the start
      ko: 처음에 JSON으로 저장되어 있던 컨피그맵의 이름을 입력하세요
      ja: 開始時にJSONで保存されていたConfigMapの名前を入力してください
    enter: '["<<odd>>", "<<ns>>/<<odd>>", "/registry/configmaps/<<ns>>/<<odd>>"]'
    wrong:
    - enter: was.maps.map(m, m.metadata.name).filter(name, name != "<<odd>>")
      why:
        en: That one was stored as protobuf. kubectl can print any object as JSON, so look at the bytes in etcd.
        ko: 그 컨피그맵은 protobuf로 저장되어 있었습니다. kubectl은 어떤 오브젝트든 JSON으로 출력하므로 etcd의 바이트를 확인하세요.
        ja: それはprotobufで保存されていました。kubectlはどのオブジェクトもJSONで出力できるため、etcdのバイト列を確認してください。
  - text:
      en: The API server is running, and writes protobuf
      ko: API 서버가 실행 중이고 protobuf로 저장함
      ja: APIサーバーが動作し、protobufで書き込む
    cel: (<<flags>> == [] || <<flags>>[size(<<flags>>) - 1].contains("protobuf")) && <<starts>> > was.starts && apiservers[0].ready
    now:
      en: '{string(!apiservers[0].ready ? "it is not ready" : <<flags>> == [] ? "the default format" : <<flags>>[size(<<flags>>) - 1].trim().replace("- --", "--"))}'
      ko: '{string(!apiservers[0].ready ? "준비되지 않음" : <<flags>> == [] ? "기본 형식" : <<flags>>[size(<<flags>>) - 1].trim().replace("- --", "--"))}'
      ja: '{string(!apiservers[0].ready ? "準備未完了" : <<flags>> == [] ? "デフォルトの形式" : <<flags>>[size(<<flags>>) - 1].trim().replace("- --", "--"))}'
  - text:
      en: Every ConfigMap in `<<ns>>` is stored as protobuf
      ko: "`<<ns>>` 네임스페이스의 모든 컨피그맵이 protobuf로 저장됨"
      ja: "`<<ns>>`のすべてのConfigMapがprotobufで保存されている"
    cel: <<left>> == []
    now:
      en: "{size(<<left>>)} of {size(<<all>>)} left to convert."
      ko: "{size(<<all>>)}개 중 {size(<<left>>)}개가 남았습니다."
      ja: "{size(<<all>>)}個中{size(<<left>>)}個が残っています。"
  keep:
  - text:
      en: All 4 ConfigMaps stay, with their data
      ko: 컨피그맵 4개와 그 데이터가 모두 유지됨
      ja: 4個のConfigMapがデータとともに残っている
    cel: <<lost>> == []
    lost:
      en: "Deleted, changed or unreadable: {<<lost>>}"
      ko: "삭제되었거나 바뀌었거나 읽을 수 없는 컨피그맵: {<<lost>>}"
      ja: "削除、変更、または読み込み不能: {<<lost>>}"
  - text:
      en: The manifest of the API server stays in place
      ko: API 서버 매니페스트가 제자리에 있음
      ja: APIサーバーのマニフェストが元の場所にある
    cel: file("/etc/kubernetes/manifests/kube-apiserver.yaml") != null
    lost:
      en: The manifest is gone, and the API server cannot run without it.
      ko: 매니페스트가 없어져 API 서버를 실행할 수 없습니다.
      ja: マニフェストがなくなり、APIサーバーを実行できません。
  advice:
  - when: requests.exists(r, r.resource == "configmaps" && r.verb in ["PUT", "PATCH"] && r.code == 200) && <<left>> != []
    text:
      en: Some values are still JSON. Remove the flag, wait for the restart, and only then write them again.
      ko: 아직 JSON인 값이 있습니다. 플래그를 지우고 재시작이 끝난 뒤에 다시 써야 합니다.
      ja: JSONのままの値があります。フラグを削除し、再起動が終わってから書き直してください。
  hints:
  - en: Read the values with etcdctl, and look for one that does not start with `k8s`. Delete the flag's line, and save. Then write that ConfigMap again.
    ko: etcdctl로 값을 읽고 `k8s`로 시작하지 않는 값을 찾으세요. 플래그가 있는 줄을 지우고 저장하세요. 그다음 그 컨피그맵을 다시 쓰세요.
    ja: etcdctlで値を読み、`k8s`で始まらないものを探してください。フラグの行を削除して保存します。その後、そのConfigMapを書き直してください。
  - en: |-
      Print the values that are JSON, and write them all again:
      `etcdctl get --prefix /registry/configmaps/<<ns>>/ | grep -a '"kind"'`
      `kubectl -n <<ns>> get configmaps -o json | kubectl replace -f -`
    ko: |-
      JSON 값만 출력한 뒤 모두 다시 쓰세요.
      `etcdctl get --prefix /registry/configmaps/<<ns>>/ | grep -a '"kind"'`
      `kubectl -n <<ns>> get configmaps -o json | kubectl replace -f -`
    ja: |-
      JSONの値だけを出力し、すべてを書き直してください。
      `etcdctl get --prefix /registry/configmaps/<<ns>>/ | grep -a '"kind"'`
      `kubectl -n <<ns>> get configmaps -o json | kubectl replace -f -`
solution:
- - etcdctl get --prefix /registry/configmaps/<<ns>>/ | grep -a '"kind"'
  - &default sed -i /storage-media-type/d /etc/kubernetes/manifests/kube-apiserver.yaml && sleep 3
  - &rewrite kubectl -n <<ns>> get configmaps -o json | kubectl replace -f -
also:
# The flag can name protobuf, and any update converts the value.
- moves:
  - sed -i 's|application/json|application/vnd.kubernetes.protobuf|' /etc/kubernetes/manifests/kube-apiserver.yaml && sleep 3
  - kubectl -n <<ns>> label configmap <<odd>> converted=yes
# A rewrite that came too early can be repeated.
- moves: [*rewrite, *default, *rewrite]
refused:
# kubectl prints every ConfigMap as JSON.
- {goal: 1, moves: [{enter: banners, goal: 1}]}
# The flag converts nothing that is already stored.
- {goal: 3, moves: [*default]}
# In this order, every ConfigMap ends up as JSON.
- {goal: 3, moves: [*rewrite, *default]}
- {keep: 1, moves: [*default, kubectl -n <<ns>> delete configmap <<odd>>]}
recap:
  points:
  - en: The API server chooses the stored format, not the client. By default it is protobuf for most built-in kinds, and JSON for custom resources.
    ko: 저장 형식은 클라이언트가 아니라 API 서버가 정합니다. 기본값은 대부분의 내장 종류가 protobuf, 사용자 정의 리소스가 JSON입니다.
    ja: 保存形式を決めるのは、クライアントではなくAPIサーバーです。デフォルトでは、組み込みの種類の大半はprotobuf、カスタムリソースはJSONです。
  - en: A new format applies only to writes. Stored values stay readable, and are converted when they are next written.
    ko: 새 형식은 쓰기에만 적용됩니다. 저장된 값은 계속 읽을 수 있고, 다음에 쓸 때 변환됩니다.
    ja: 新しい形式は書き込みにだけ適用されます。保存済みの値は引き続き読み込め、次の書き込みで変換されます。
  - en: "The first bytes show the format: `k8s` for protobuf, a brace for JSON, and `d9 d9 f7` for CBOR."
    ko: 형식은 맨 앞 바이트로 구별합니다. protobuf는 `k8s`, JSON은 중괄호, CBOR은 `d9 d9 f7`입니다.
    ja: 形式は先頭のバイトで分かります。protobufは`k8s`、JSONは波かっこ、CBORは`d9 d9 f7`です。
  commands:
  - etcdctl get KEY --print-value-only | hexdump -C | head
  - kubectl get TYPE NAME -o json | kubectl patch -f - --type=merge -p '{}'
