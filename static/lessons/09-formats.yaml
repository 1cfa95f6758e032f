format: 1
id: formats
title: {en: Storage formats, ko: 저장 형식, ja: 保存形式}
track: versions
builds_on: [custom-resource]
minutes: 7
question:
  en: If you send an object as JSON, is it stored as JSON?
  ko: 오브젝트를 JSON으로 보내면 JSON으로 저장될까요?
  ja: オブジェクトをJSONで送ると、JSONで保存されるでしょうか。
expressions:
  hello: '"/registry/configmaps/default/hello"'
  bear: '"/registry/example.com/toys/default/bear"'
  # The last of these flags counts.
  flags: file("/etc/kubernetes/manifests/kube-apiserver.yaml").text.split("\n").filter(l, l.contains("--storage-media-type") && !l.trim().startsWith("#"))
  starts: processes.filter(p, p.name == "kube-apiserver")[0].starts
world:
  members: 1
  nodes: 0
  controllers: false
  apiserver_flags: --etcd-compaction-interval=0 --feature-gates=CBORServingAndStorage=true
files:
  ~/hello.json: |
    {
      "apiVersion": "v1",
      "kind": "ConfigMap",
      "metadata": {"name": "hello"},
      "data": {"color": "blue"}
    }
  ~/toys.yaml: |
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: toys.example.com
    spec:
      group: example.com
      scope: Namespaced
      names: {kind: Toy, plural: toys}
      versions:
      - name: v1
        served: true
        storage: true
        schema:
          openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
  ~/bear.yaml: |
    apiVersion: example.com/v1
    kind: Toy
    metadata:
      name: bear
    spec:
      color: brown
setup:
- kubectl create -f toys.yaml
steps:
- title:
    en: What becomes of the JSON?
    ko: 보낸 JSON은 어떻게 될까요?
    ja: 送ったJSONの行方
  text:
    en: kubectl sends the ConfigMap in `hello.json` to kube-apiserver as JSON.
    ko: kubectl은 `hello.json` 파일의 컨피그맵을 kube-apiserver에 JSON으로 보냅니다.
    ja: kubectlは、`hello.json`のConfigMapをJSONでkube-apiserverに送ります。
  stage: {view: overview, open: ~/hello.json}
  predict:
    question:
      en: In which format is it stored?
      ko: 어떤 형식으로 저장될까요?
      ja: どの形式で保存されるでしょうか。
    options:
    - en: JSON, like the request
      ko: 요청과 같은 JSON
      ja: リクエストと同じJSON
    - en: Protobuf
      ko: protobuf
      ja: protobuf
    - en: Whichever is smaller
      ko: 크기가 더 작은 형식
      ja: 小さくなるほうの形式
    right: 2
    why:
      en: kube-apiserver decodes the request, and encodes the object again in the format that it is configured to store.
      ko: kube-apiserver는 요청을 디코딩한 뒤, 설정된 저장 형식으로 오브젝트를 다시 인코딩합니다.
      ja: kube-apiserverはリクエストをデコードし、設定された保存形式でオブジェクトをエンコードし直します。
  actions:
  - run: kubectl create -f hello.json
    cel: key(<<hello>>) != null
  keep:
  - &first
    text:
      en: "`hello` stays in its first format"
      ko: "`hello` 컨피그맵이 처음 형식으로 유지됨"
      ja: "`hello`が最初の形式のままである"
    cel: history(<<hello>>) == [] || key(<<hello>>) != null && key(<<hello>>).form == "protobuf"
    lost:
      en: "`hello` has been deleted, or written in a format other than the default."
      ko: "`hello` 컨피그맵이 삭제되었거나 기본값이 아닌 형식으로 저장되었습니다."
      ja: "`hello`が削除されたか、デフォルト以外の形式で書き込まれました。"
  claims: ['key(<<hello>>).form == "protobuf"']
  evidence: {phase: encode}
- title:
    en: What if the format changes?
    ko: 형식을 바꾸면 어떻게 될까요?
    ja: 形式を変更すると
  text:
    en: The flag `--storage-media-type` sets the format. The flags are in kube-apiserver's manifest, open in the editor. Saving it restarts kube-apiserver.
    ko: 저장 형식은 `--storage-media-type` 플래그로 정합니다. kube-apiserver의 플래그는 편집기에 열린 매니페스트에 있으며, 이 파일을 저장하면 kube-apiserver가 재시작됩니다.
    ja: 保存形式はフラグ`--storage-media-type`で決まります。kube-apiserverのフラグは、エディターで開いているマニフェストにあります。このファイルを保存すると、kube-apiserverは再起動します。
  stage: {view: overview, open: /etc/kubernetes/manifests/kube-apiserver.yaml, line: 11}
  predict:
    question:
      en: You switch to JSON. What happens to `hello`?
      ko: JSON으로 바꾸면 `hello` 컨피그맵은 어떻게 될까요?
      ja: JSONに切り替えると、`hello`はどうなるでしょうか。
    options:
    - en: It becomes unreadable
      ko: 읽을 수 없게 됨
      ja: 読み込めなくなる
    - en: It is converted at startup
      ko: 시작할 때 변환됨
      ja: 起動時に変換される
    - en: It stays protobuf, and is readable
      ko: protobuf 그대로이고 읽을 수 있음
      ja: protobufのままで、読み込める
    right: 3
    why:
      en: The flag applies only to writes. On a read, kube-apiserver recognizes the format by the first bytes of the value.
      ko: 이 플래그는 쓰기에만 적용됩니다. 읽을 때는 kube-apiserver가 값의 맨 앞 바이트를 보고 형식을 판별합니다.
      ja: このフラグは書き込みにだけ適用されます。読み込みでは、kube-apiserverが値の先頭のバイトから形式を判別します。
  actions:
  - goal: size(<<flags>>) > 0 && <<flags>>[size(<<flags>>) - 1].contains("application/json") && <<starts>> > 1 && apiservers[0].ready
    text:
      en: Add the flag `--storage-media-type=application/json`, and press Save
      ko: "`--storage-media-type=application/json` 플래그를 추가하고 ‘저장’을 누르세요"
      ja: フラグ`--storage-media-type=application/json`を追加し、「保存」を押してください
    hints:
    - en: Add a line below `- kube-apiserver`. Indent it like the other flags, and start it with a dash and a space.
      ko: "`- kube-apiserver` 아래에 줄을 추가하세요. 다른 플래그와 똑같이 들여 쓰고, 하이픈과 공백으로 시작합니다."
      ja: "`- kube-apiserver`の下に行を追加してください。他のフラグと同じインデントで、ハイフンと空白から始めます。"
    solution:
    - sed -i '/storage-media-type/d; s|- kube-apiserver$|&\n    - --storage-media-type=application/json|' /etc/kubernetes/manifests/kube-apiserver.yaml && sleep 3
  - run: kubectl get configmap hello
    cel: new_requests.exists(r, r.verb == "GET" && r.resource == "configmaps" && r.name == "hello" && r.code == 200)
  keep:
  - *first
  - text:
      en: The manifest of kube-apiserver stays in place
      ko: kube-apiserver 매니페스트가 제자리에 있음
      ja: kube-apiserverのマニフェストが元の場所にある
    cel: file("/etc/kubernetes/manifests/kube-apiserver.yaml") != null
    lost:
      en: The manifest is gone, and kube-apiserver cannot run without it.
      ko: 매니페스트가 없어져 kube-apiserver를 실행할 수 없습니다.
      ja: マニフェストがなくなり、kube-apiserverを実行できません。
  advice:
  - when: >-
      [file("/etc/kubernetes/manifests/kube-apiserver.yaml").text].exists(t, t.matches("media|json")
      && !t.matches("\n    - .?--storage-media-type=application/json.? *\n"))
    text:
      en: The new line must be `- --storage-media-type=application/json`, indented like the other flags. Correct it, and save again.
      ko: 새 줄은 `- --storage-media-type=application/json` 형태로, 다른 플래그와 똑같이 들여 써야 합니다. 고친 뒤 다시 저장하세요.
      ja: 追加する行は`- --storage-media-type=application/json`で、インデントはほかのフラグと同じです。修正して、もう一度保存してください。
  claims: ['key(<<hello>>).form == "protobuf" && readable(<<hello>>)']
  evidence: {phase: decode}
- title:
    en: How is a value converted?
    ko: 값은 어떻게 변환할까요?
    ja: 値を変換する方法
  text:
    en: Watch the stored bytes of `hello`.
    ko: "`hello` 컨피그맵의 저장된 바이트를 지켜보세요."
    ja: "`hello`の保存されたバイト列に注目してください。"
  stage: {view: bytes, tab: explained, key: /registry/configmaps/default/hello}
  remember:
    hello: key(<<hello>>)
  actions:
  - goal: key(<<hello>>).form == "json" && readable(<<hello>>)
    text:
      en: Convert the stored `hello` to JSON, without deleting it
      ko: "`hello` 컨피그맵을 삭제하지 말고 JSON으로 저장되게 하세요"
      ja: "`hello`を削除せずに、JSONで保存されるようにしてください"
    hints:
    - en: Any update encodes the whole object again.
      ko: 어떤 업데이트든 오브젝트 전체를 다시 인코딩합니다.
      ja: どんな更新でも、オブジェクト全体がエンコードし直されます。
    - en: "`kubectl get configmap hello -o json | kubectl replace -f -` writes it again, unchanged."
      ko: "`kubectl get configmap hello -o json | kubectl replace -f -` 명령은 내용을 바꾸지 않고 다시 씁니다."
      ja: "`kubectl get configmap hello -o json | kubectl replace -f -`は、内容を変えずに書き込み直します。"
    solution:
    - kubectl get configmap hello -o json | kubectl replace -f -
  - find: {bytes: {from: 0, to: 0}}
    text:
      en: Which byte marks the value as JSON? Select its row, and then the byte in the panel
      ko: 어느 바이트가 JSON임을 나타낼까요? 그 행을 선택한 뒤 패널에서 바이트를 선택하세요
      ja: JSONであることを示すのは、どのバイトでしょうか。その行を選択し、パネルでバイトを選択してください
    hints:
    - en: Look where protobuf had `k8s`.
      ko: protobuf에서 `k8s` 글자가 있던 자리를 보세요.
      ja: protobufで`k8s`があった位置を見てください。
    wrong:
    - find: {bytes: {from: 1, to: "{key(<<hello>>).size - 1}"}}
      why:
        en: kube-apiserver must know the format before it reads this far.
        ko: 여기까지 읽기 전에 이미 형식을 알아야 합니다.
        ja: ここまで読む前に、形式が分かっている必要があります。
  keep:
  - text:
      en: "`hello` is not deleted"
      ko: "`hello` 컨피그맵이 삭제되지 않음"
      ja: "`hello`が削除されていない"
    cel: key(<<hello>>) != null && key(<<hello>>).create_revision == was.hello.create_revision
    lost:
      en: "`hello` has been deleted. A new ConfigMap with that name is another object."
      ko: "`hello` 컨피그맵이 삭제되었습니다. 같은 이름으로 다시 만들어도 다른 오브젝트입니다."
      ja: "`hello`が削除されました。同じ名前で作り直しても、別のオブジェクトです。"
  - text:
      en: "`hello` is not converted back"
      ko: "`hello` 컨피그맵이 이전 형식으로 돌아가지 않음"
      ja: "`hello`が元の形式に戻っていない"
    cel: key(<<hello>>) == null || key(<<hello>>).form == "json" || history(<<hello>>).all(h, h.mod_revision < was.hello.mod_revision || h.form != "json")
    lost:
      en: "`hello` is no longer stored as JSON."
      ko: "`hello` 컨피그맵이 더 이상 JSON으로 저장되어 있지 않습니다."
      ja: "`hello`は、もうJSONで保存されていません。"
  advice:
  - when: key(<<hello>>).form != "json" && last_command.exists(c, c.line.contains("kubectl get") && c.status == 0)
    text:
      en: A read converts nothing. Write the object again.
      ko: 읽기만 해서는 변환되지 않습니다. 오브젝트를 다시 쓰세요.
      ja: 読み込むだけでは変換されません。オブジェクトを書き込み直してください。
  claims: ['was.hello.form == "protobuf" && key(<<hello>>).form == "json"']
  after:
    en: "JSON starts with an opening brace, and protobuf with `k8s`. `hello` had {was.hello.size} bytes as protobuf, and has {key(<<hello>>).size} now: JSON spells out every field name."
    ko: JSON은 여는 중괄호로, protobuf는 `k8s` 글자로 시작합니다. JSON은 필드 이름을 모두 적습니다. protobuf일 때 {was.hello.size}바이트였던 값이 지금은 {key(<<hello>>).size}바이트입니다.
    ja: JSONは開き波かっこで、protobufは`k8s`で始まります。JSONはフィールド名をすべて書きます。protobufで{was.hello.size}バイトだった値は、現在{key(<<hello>>).size}バイトです。
- title:
    en: A third format
    ko: 세 번째 형식
    ja: 3つ目の形式
  text:
    en: Custom resources can be stored in CBOR, a binary format, instead of JSON. This is alpha in Kubernetes 1.37, and turned on here with the feature gate `CBORServingAndStorage`.
    ko: 사용자 정의 리소스는 JSON 대신 바이너리 형식인 CBOR로도 저장할 수 있습니다. 쿠버네티스 1.37의 알파 기능이며, 여기서는 `CBORServingAndStorage` 기능 게이트로 켜 두었습니다.
    ja: カスタムリソースは、JSONの代わりにバイナリ形式のCBORでも保存できます。Kubernetes 1.37ではアルファ機能で、ここではフィーチャーゲート`CBORServingAndStorage`で有効にしてあります。
  stage: {view: bytes, tab: explained, key: /registry/example.com/toys/default/bear, open: ~/bear.yaml}
  predict:
    question:
      en: How does CBOR identify a field?
      ko: CBOR은 필드를 무엇으로 구별할까요?
      ja: CBORはフィールドを何で区別するでしょうか。
    options:
    - en: By its name, like JSON
      ko: JSON처럼 이름으로
      ja: JSONと同じく名前
    - en: By a number, like protobuf
      ko: protobuf처럼 번호로
      ja: protobufと同じく番号
    right: 1
    why:
      en: The name `color` comes before its value. So CBOR works without field numbers, which custom resources lack.
      ko: 값 앞에 필드 이름 `color` 자체가 저장됩니다. 그래서 CBOR는 필드 번호가 없는 사용자 정의 리소스에도 쓸 수 있습니다.
      ja: 値の前に`color`という名前が入っています。そのためCBORは、フィールド番号のないカスタムリソースにも使えます。
  actions:
  - run: kubectl create -f bear.yaml
    cel: key(<<bear>>).form == "cbor"
  - find: {field: spec.color}
    text:
      en: Select the bytes that store the bear's color
      ko: 곰의 색이 저장된 바이트를 선택하세요
      ja: クマの色が保存されているバイト列を選択してください
    hints:
    - en: Look for `brown` in the column Meaning.
      ko: 의미 열에서 `brown` 값을 찾으세요.
      ja: 「意味」の列で`brown`を探してください。
    wrong:
    - find: {field: metadata.managedFields}
      why:
        en: That records which client set the field. It does not hold the color.
        ko: 어느 클라이언트가 필드를 설정했는지에 대한 기록입니다. 색은 들어 있지 않습니다.
        ja: それは、どのクライアントがフィールドを設定したかの記録です。色は入っていません。
  keep:
  - text:
      en: "`bear` can be shown as CBOR"
      ko: "`bear` 오브젝트를 CBOR로 볼 수 있음"
      ja: "`bear`をCBORで表示できる"
    cel: keys("/registry/apiextensions.k8s.io/customresourcedefinitions/toys.") != [] && (history(<<bear>>) == [] || key(<<bear>>) != null && key(<<bear>>).form == "cbor" && key(<<bear>>).text.contains("color"))
    lost:
      en: "`bear` or its definition has been deleted, or `bear` was stored without CBOR or a color."
      ko: "`bear` 오브젝트나 그 정의가 삭제되었거나, 오브젝트가 CBOR이 아닌 형식 또는 색 없이 저장되었습니다."
      ja: "`bear`かその定義が削除されたか、`bear`がCBOR以外の形式、または色なしで保存されました。"
  after:
    en: The first bytes, `d9 d9 f7`, mark a value as CBOR.
    ko: 맨 앞의 `d9 d9 f7` 바이트가 CBOR 값임을 나타냅니다.
    ja: 先頭の`d9 d9 f7`が、CBORの値であることを示します。
also:
- step: 3
  moves: [kubectl label configmap hello app=web]
refused:
# The flag lacks the dash of a list item.
- step: 2
  goal: 1
  moves: ['sed -i ''s|- kube-apiserver$|&\n    --storage-media-type=application/json|'' /etc/kubernetes/manifests/kube-apiserver.yaml']
# A read converts nothing.
- step: 3
  goal: 1
  moves: [kubectl get configmap hello -o json]
# A new ConfigMap with the same name is another object.
- step: 3
  keep: 1
  moves: [kubectl delete configmap hello, kubectl create -f hello.json]
