format: 1
id: formats
title: {en: Storage formats, ko: 저장 형식, ja: 保存形式}
track: versions
focused: true
builds_on: [custom-resource]
teaches: [cbor]
minutes: 6
question:
  en: What happens to stored values when their format changes?
  ko: 저장 형식을 바꾸면 이미 저장된 값은 어떻게 될까요?
  ja: 保存形式を変えると、保存済みの値はどうなる？
expressions:
  shirt: '"/registry/configmaps/default/shirt"'
  bear: '"/registry/example.com/toys/default/bear"'
  manifest: file("/etc/kubernetes/manifests/kube-apiserver.yaml")
  json: file("/etc/kubernetes/manifests/kube-apiserver.yaml").text.matches("\n    - .?--storage-media-type=application/json.? *\n")
  starts: processes.filter(p, p.name == "kube-apiserver")[0].starts
world:
  members: 1
  nodes: 0
  controllers: false
  apiserver_flags: >-
    --etcd-compaction-interval=0 --feature-gates=CBORServingAndStorage=true
    --storage-media-type=application/vnd.kubernetes.protobuf
files:
  /tmp/toys.yaml: |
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
- kubectl create -f /tmp/toys.yaml && rm /tmp/toys.yaml
- kubectl create configmap shirt --from-literal=color=red
steps:
- title: {en: "What if the format changes?", ko: "형식을 바꾸면 어떻게 될까요?", ja: 形式を変えたらどうなるか}
  text:
    en: The ConfigMap `shirt` is stored as protobuf, because of the flag `--storage-media-type`. The editor has the API server's manifest, with its flags. Saving it restarts the API server.
    ko: "`shirt` 컨피그맵은 `--storage-media-type` 플래그에 따라 protobuf로 저장되어 있습니다. 편집기에는 플래그가 적힌 API 서버의 매니페스트가 열려 있습니다. 저장하면 API 서버가 재시작됩니다."
    ja: ConfigMap `shirt`は、フラグ`--storage-media-type`に従ってprotobufで保存されています。エディターには、フラグが書かれたAPIサーバーのマニフェストが開いています。保存すると、APIサーバーが再起動します。
  caption:
    en: "`shirt` is stored as protobuf, because of the API server's flag `--storage-media-type`."
    ko: "`shirt` 컨피그맵은 API 서버의 `--storage-media-type` 플래그에 따라 protobuf로 저장되어 있습니다."
    ja: "`shirt`は、APIサーバーのフラグ`--storage-media-type`に従ってprotobufで保存されています。"
  stage: {view: bytes, tab: explained, key: /registry/configmaps/default/shirt, open: /etc/kubernetes/manifests/kube-apiserver.yaml, line: 25}
  predict:
    question:
      en: You switch to JSON. What happens to `shirt`?
      ko: JSON으로 바꾸면 `shirt` 컨피그맵은 어떻게 될까요?
      ja: JSONに切り替えると、`shirt`はどうなるでしょうか。
    options:
    - {en: It becomes unreadable, ko: 읽을 수 없게 됨, ja: 読み込めなくなる}
    - {en: It is converted at startup, ko: 시작할 때 변환됨, ja: 起動時に変換される}
    - {en: "It stays protobuf, and is readable", ko: protobuf 그대로이고 읽을 수 있음, ja: protobufのままで、読み込める}
    right: 3
    why:
      en: The flag applies only to writes. On a read, the API server recognizes the format by the first bytes of the value.
      ko: 이 플래그는 쓰기에만 적용됩니다. 읽을 때는 API 서버가 값의 맨 앞 바이트를 보고 형식을 판별합니다.
      ja: このフラグは書き込みにだけ適用されます。読み込みでは、APIサーバーが値の先頭のバイトから形式を判別します。
  actions:
  - goal: <<json>> && <<starts>> > 1 && apiservers[0].ready
    text:
      en: Set that flag to `application/json`, and press Save
      ko: 그 플래그의 값을 `application/json`으로 바꾸고 저장하세요
      ja: そのフラグの値を`application/json`にして、保存してください
    hints:
    - en: Near the end of the file, replace `vnd.kubernetes.protobuf` with `json`.
      ko: 파일 끝부분에서 `vnd.kubernetes.protobuf` 부분을 `json`으로 바꾸세요.
      ja: ファイルの終わり近くにある`vnd.kubernetes.protobuf`を、`json`に書き換えてください。
    solution: &json [sed -i s/vnd.kubernetes.protobuf/json/ /etc/kubernetes/manifests/kube-apiserver.yaml && sleep 3]
    taps: [{text: {en: Switch to JSON, ko: JSON으로 바꾸기, ja: JSONに切り替える}, moves: *json}]
  - goal: new_requests.exists(r, r.verb == "GET" && r.resource == "configmaps" && r.code == 200) && new_commands.exists(c, c.output.contains("shirt"))
    text: {en: Get `shirt` with kubectl, ko: kubectl로 `shirt` 컨피그맵을 조회하세요, ja: kubectlで`shirt`を取得してください}
    hints:
    - {en: &get-configmap-1 "`kubectl get configmap shirt`", ko: *get-configmap-1, ja: *get-configmap-1}
    solution: &get [kubectl get configmap shirt]
    taps: [{text: {en: Get it, ko: 조회하기, ja: 取得する}, moves: *get}]
  keep:
  - text: {en: "`shirt` stays in its first format", ko: "`shirt` 컨피그맵이 처음 형식 그대로임", ja: "`shirt`が最初の形式のままである"}
    cel: key(<<shirt>>) != null && key(<<shirt>>).form == "protobuf"
    lost: {en: "It has been deleted, or written again.", ko: 삭제되었거나 다시 저장되었습니다., ja: 削除されたか、書き直されました。}
  - text:
      en: The manifest of the API server stays in place
      ko: API 서버 매니페스트가 제자리에 있음
      ja: APIサーバーのマニフェストが元の場所にある
    cel: <<manifest>> != null
    lost:
      en: The manifest is gone, and the API server cannot run without it.
      ko: 매니페스트가 없어져 API 서버를 실행할 수 없습니다.
      ja: マニフェストがなくなり、APIサーバーを実行できません。
  advice:
  - when: '!<<json>> && !<<manifest>>.text.contains("\n    - --storage-media-type=application/vnd.kubernetes.protobuf\n")'
    text:
      en: The line must be `- --storage-media-type=application/json`, indented like the other flags.
      ko: 그 줄은 다른 플래그와 같은 들여쓰기로 `- --storage-media-type=application/json`이어야 합니다.
      ja: その行は、ほかのフラグと同じ字下げで`- --storage-media-type=application/json`にしてください。
  claims: ['key(<<shirt>>).form == "protobuf" && readable(<<shirt>>)']
  evidence: {output: shirt}
- title: {en: "How is a value converted?", ko: "값은 어떻게 변환할까요?", ja: 値はどう変換するか}
  text:
    en: |-
      Every write encodes the whole object again. This pipe writes an object back unchanged:
      `kubectl get TYPE NAME -o json | kubectl replace -f -`
    ko: |-
      쓰기는 언제나 오브젝트 전체를 다시 인코딩합니다. 다음 파이프는 오브젝트를 바꾸지 않고 다시 씁니다.
      `kubectl get TYPE NAME -o json | kubectl replace -f -`
    ja: |-
      書き込みでは、毎回オブジェクト全体がエンコードし直されます。次のパイプは、オブジェクトを変更せずに書き直します。
      `kubectl get TYPE NAME -o json | kubectl replace -f -`
  stage: {view: bytes, tab: explained, key: /registry/configmaps/default/shirt}
  remember:
    shirt: key(<<shirt>>)
  actions:
  - goal: key(<<shirt>>).form == "json" && readable(<<shirt>>)
    text:
      en: Convert the stored `shirt` to JSON, and watch its bytes
      ko: 저장된 `shirt` 컨피그맵을 JSON으로 변환하고 바이트를 살펴보세요
      ja: 保存済みの`shirt`をJSONに変換して、バイト列を見てください
    hints:
    - {en: &get-configmap-2 "`kubectl get configmap shirt -o json | kubectl replace -f -`", ko: *get-configmap-2, ja: *get-configmap-2}
    solution: &rewrite [kubectl get configmap shirt -o json | kubectl replace -f -]
    taps: [{text: {en: Write it again, ko: 다시 쓰기, ja: 書き直す}, moves: *rewrite}]
  - enter: '["", " bytes"].map(unit, string(key(<<shirt>>).size) + unit)'
    text:
      en: It had {was.shirt.size} bytes. How many does it have now?
      ko: 전에는 {was.shirt.size}바이트였습니다. 지금은 몇 바이트일까요?
      ja: 以前は{was.shirt.size}バイトでした。今のバイト数を入力してください。
    hints:
    - {en: Read the line above the bytes., ko: 바이트 위의 문장을 읽으세요., ja: バイト列の上の文を読んでください。}
  keep:
  - text: {en: "`shirt` is not deleted", ko: "`shirt` 컨피그맵이 삭제되지 않음", ja: "`shirt`が削除されていない"}
    cel: key(<<shirt>>) != null && key(<<shirt>>).create_revision == was.shirt.create_revision
    lost: {en: It has been deleted., ko: 컨피그맵이 삭제되었습니다., ja: ConfigMapが削除されました。}
  - text: {en: The flag stays at JSON, ko: 플래그가 JSON으로 유지됨, ja: フラグがJSONのままである}
    cel: <<json>>
    lost: {en: It has been changed again., ko: 플래그가 다시 바뀌었습니다., ja: フラグがまた変更されました。}
  advice:
  - when: key(<<shirt>>).form != "json" && last_command.exists(c, c.line.contains("kubectl get") && c.status == 0)
    text:
      en: A read converts nothing. Write the object again.
      ko: 읽기만 해서는 변환되지 않습니다. 오브젝트를 다시 쓰세요.
      ja: 読み込むだけでは変換されません。オブジェクトを書き直してください。
  claims: ['was.shirt.form == "protobuf" && key(<<shirt>>).size > was.shirt.size']
  evidence: {field: data.color}
  after:
    en: JSON spells out every field name, and starts with a brace. [A real cluster needs a safer pipe](answer:remove-crd-version), because `replace` can disturb a later `apply`.
    ko: JSON은 모든 필드 이름을 글자로 적고, 중괄호로 시작합니다. `replace` 명령은 이후의 `apply`에 영향을 줄 수 있으므로 [실제 클러스터에서는 더 안전한 파이프를 씁니다](answer:remove-crd-version).
    ja: JSONは、すべてのフィールド名を文字で書き、波かっこで始まります。`replace`は後の`apply`に影響することがあるため、[実際のクラスターではより安全なパイプを使います](answer:remove-crd-version)。
- title: {en: A third format, ko: 세 번째 형식, ja: 3つ目の形式}
  text:
    en: Custom resources can be stored in *CBOR*, a binary format, instead of JSON. This is alpha in Kubernetes 1.37, and turned on here.
    ko: 사용자 정의 리소스는 JSON 대신 바이너리 형식인 *CBOR*로도 저장할 수 있습니다. 쿠버네티스 1.37에서는 알파 기능이며, 여기서는 켜져 있습니다.
    ja: カスタムリソースは、JSONの代わりにバイナリ形式の*CBOR*でも保存できます。Kubernetes 1.37ではアルファ機能で、ここでは有効にしてあります。
  stage: {view: overview, tab: keys, key: /registry/example.com/, open: ~/bear.yaml}
  predict:
    question:
      en: How does CBOR identify a field?
      ko: CBOR은 필드를 무엇으로 구별할까요?
      ja: CBORはフィールドを何で区別するでしょうか。
    options:
    - {en: "By its name, like JSON", ko: JSON처럼 이름으로, ja: JSONと同じく名前}
    - {en: "By a number, like protobuf", ko: protobuf처럼 번호로, ja: protobufと同じく番号}
    right: 1
    why:
      en: The name `color` comes before its value. So CBOR works without field numbers, which custom resources lack.
      ko: 값 앞에 필드 이름 `color` 자체가 저장됩니다. 그래서 CBOR은 필드 번호가 없는 사용자 정의 리소스에도 쓸 수 있습니다.
      ja: 値の前に`color`という名前が入っています。そのためCBORは、フィールド番号のないカスタムリソースにも使えます。
  actions:
  - goal: key(<<bear>>).form == "cbor"
    text:
      en: Create the Toy in `bear.yaml`
      ko: "`bear.yaml` 파일의 Toy를 생성하세요"
      ja: "`bear.yaml`のToyを作成してください"
    hints:
    - {en: &create-f-3 "`kubectl create -f bear.yaml`", ko: *create-f-3, ja: *create-f-3}
    solution: &bear [kubectl create -f bear.yaml]
    taps: [{text: {en: Create it, ko: 생성하기, ja: 作成する}, moves: *bear}]
  - find: {field: spec.color}
    stage: {view: bytes, tab: explained, key: /registry/example.com/toys/default/bear}
    text:
      en: Select the bytes that store the bear's color
      ko: 곰의 색이 저장된 바이트를 선택하세요
      ja: クマの色が保存されているバイト列を選択してください
    caption:
      en: Which bytes store the bear's color?
      ko: 곰 인형의 색상은 어느 바이트에 있을까요?
      ja: クマの色は、どのバイトにあるでしょうか。
    hints:
    - {en: Look for `brown` in the column Meaning., ko: ‘의미’ 열에서 `brown` 값을 찾으세요., ja: 「意味」の列で`brown`を探してください。}
    wrong:
    - find: {field: metadata.managedFields}
      why:
        en: That records which client set the field. It does not hold the color.
        ko: 어느 클라이언트가 필드를 설정했는지에 대한 기록입니다. 색은 들어 있지 않습니다.
        ja: それは、どのクライアントがフィールドを設定したかの記録です。色は入っていません。
  keep:
  - text: {en: "`bear` can be shown as CBOR", ko: "`bear` 오브젝트를 CBOR로 볼 수 있음", ja: "`bear`をCBORで表示できる"}
    cel: keys("/registry/apiextensions.k8s.io/customresourcedefinitions/toys.") != [] && (history(<<bear>>) == [] || key(<<bear>>) != null && key(<<bear>>).form == "cbor" && key(<<bear>>).text.contains("color"))
    lost:
      en: "`bear` or its definition has been deleted, or `bear` was stored without CBOR or a color."
      ko: "`bear` 오브젝트나 그 정의가 삭제되었거나, 오브젝트가 CBOR이 아닌 형식으로 저장되었거나, 색 없이 저장되었습니다."
      ja: "`bear`かその定義が削除されたか、`bear`がCBOR以外の形式、または色なしで保存されました。"
  after:
    en: A value in CBOR starts with the bytes `d9 d9 f7`.
    ko: CBOR 값은 `d9 d9 f7` 바이트로 시작합니다.
    ja: CBORの値は、バイト列`d9 d9 f7`で始まります。
also:
- {step: 2, moves: [kubectl label configmap shirt app=web]}
- {step: 3, moves: [kubectl apply -f bear.yaml]}
refused:
- {step: 1, goal: 1, moves: [sed -i s/application.vnd.kubernetes.protobuf/json/ /etc/kubernetes/manifests/kube-apiserver.yaml]}
# A read converts nothing.
- {step: 2, goal: 1, moves: [kubectl get configmap shirt -o json]}
# A new ConfigMap with the same name is another object.
- {step: 2, keep: 1, moves: [kubectl delete configmap shirt, kubectl create configmap shirt]}
