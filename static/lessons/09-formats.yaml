format: 1
id: formats
title:
  en: Protobuf, JSON and CBOR
  ko: protobuf, JSON, CBOR 형식
  ja: protobuf、JSON、CBOR
track: versions
minutes: 6
question:
  en: If you send an object as JSON, is it stored as JSON?
  ko: 오브젝트를 JSON으로 보내면 JSON으로 저장될까요?
  ja: オブジェクトをJSONで送ると、JSONで保存されるでしょうか。
world: {members: 1, nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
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
    en: Who chooses the format?
    ko: 형식은 누가 정할까요?
    ja: 形式を決めるもの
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
    cel: key("/registry/configmaps/default/hello") != null
  - find: {phase: encode}
    text:
      en: Select the phase that turns the object into bytes
      ko: 오브젝트를 바이트로 바꾸는 단계를 선택하세요
      ja: オブジェクトをバイト列に変えるフェーズを選択してください
    hints:
    - en: It comes after the key is chosen.
      ko: 키를 정한 다음의 단계입니다.
      ja: キーが決まったあとのフェーズです。
- title:
    en: What if the format changes?
    ko: 형식을 바꾸면 어떻게 될까요?
    ja: 形式を変更すると
  text:
    en: The flag `--storage-media-type` sets the format. Changing the manifest of kube-apiserver restarts it.
    ko: 저장 형식은 `--storage-media-type` 플래그로 정합니다. 매니페스트를 고치면 kube-apiserver가 재시작됩니다.
    ja: 保存形式はフラグ`--storage-media-type`で決まります。マニフェストを変更すると、kube-apiserverは再起動します。
  stage: {view: overview}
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
  - run: sed -i 's|- kube-apiserver$|&\n    - --storage-media-type=application/json|' /etc/kubernetes/manifests/kube-apiserver.yaml && sleep 3
    text:
      en: Add the flag, and wait for the restart
      ko: 플래그를 추가하고 재시작을 기다리세요
      ja: フラグを追加して、再起動を待ってください
    cel: file("/etc/kubernetes/manifests/kube-apiserver.yaml").text.contains("--storage-media-type=application/json")
  - run: kubectl get configmap hello
    cel: new_requests.exists(r, r.verb == "GET" && r.name == "hello" && r.code == 200)
  - find: {phase: decode}
    text:
      en: Select the phase that has to know the stored format
      ko: 저장된 형식을 알아야 하는 단계를 선택하세요
      ja: 保存された形式を知る必要があるフェーズを選択してください
    hints:
    - en: It turns the bytes back into an object.
      ko: 바이트를 다시 오브젝트로 바꾸는 단계입니다.
      ja: バイト列をオブジェクトに戻すフェーズです。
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
    uid: object("configmaps", "default", "hello").metadata.uid
    size: key("/registry/configmaps/default/hello", key("/registry/configmaps/default/hello").create_revision).size
  actions:
  - goal: key("/registry/configmaps/default/hello").form == "json" && object("configmaps", "default", "hello").metadata.uid == was.uid
    text:
      en: Get `hello` stored as JSON, without deleting it
      ko: "`hello` 컨피그맵을 삭제하지 말고 JSON으로 저장되게 하세요"
      ja: "`hello`を削除せずに、JSONで保存されるようにしてください"
    unmet:
      en: A read converts nothing. If you deleted `hello`, restart the step.
      ko: 읽기만 해서는 변환되지 않습니다. 삭제했다면 스텝을 다시 시작하세요.
      ja: 読み込むだけでは変換されません。削除した場合は、ステップをやり直してください。
    hints:
    - en: Any update encodes the whole object again.
      ko: 어떤 업데이트든 오브젝트 전체를 다시 인코딩합니다.
      ja: どんな更新でも、オブジェクト全体がエンコードし直されます。
    - en: Add a label, or pipe the output of `kubectl get -o json` to `kubectl replace -f -`.
      ko: 레이블을 붙이거나, `kubectl get -o json` 명령의 출력을 `kubectl replace -f -` 명령에 넘기세요.
      ja: ラベルを付けるか、`kubectl get -o json`の出力を`kubectl replace -f -`に渡してください。
    solution:
    - kubectl get configmap hello -o json | kubectl replace -f -
  - find: {bytes: {from: 0, to: 0}}
    text:
      en: Select the row that tells a reader that this is JSON, and then its bytes in the panel
      ko: JSON임을 알려 주는 행을 선택한 뒤, 패널에서 그 바이트를 선택하세요
      ja: JSONであることを示す行を選択し、パネルでそのバイト列を選択してください
    hints:
    - en: Look where protobuf had `k8s`.
      ko: protobuf에서 `k8s` 글자가 있던 자리를 보세요.
      ja: protobufで`k8s`があった位置を見てください。
  after:
    en: JSON starts with an opening brace. It spells out the field names that protobuf numbers, and `hello` grew from {was.size} to {key("/registry/configmaps/default/hello").size} bytes.
    ko: JSON은 여는 중괄호로 시작합니다. protobuf가 번호로 적는 필드 이름을 그대로 적으며, 크기는 {was.size}바이트에서 {key("/registry/configmaps/default/hello").size}바이트로 늘었습니다.
    ja: JSONは開き波かっこで始まります。protobufが番号で表すフィールド名をそのまま書き、サイズは{was.size}バイトから{key("/registry/configmaps/default/hello").size}バイトに増えました。
- title:
    en: A third format
    ko: 세 번째 형식
    ja: 3つ目の形式
  text:
    en: Custom resources can be stored in CBOR, a binary format, instead of JSON. This is alpha in Kubernetes 1.36.
    ko: 사용자 정의 리소스는 JSON 대신 바이너리 형식인 CBOR로도 저장할 수 있습니다. 쿠버네티스 1.36에서는 알파 기능입니다.
    ja: カスタムリソースは、JSONの代わりにバイナリ形式のCBORでも保存できます。Kubernetes 1.36ではアルファ機能です。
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
      en: The name `color` comes before its value. Unlike protobuf, CBOR needs no compiled schema, which custom resources lack.
      ko: 값 앞에 필드 이름 `color` 자체가 저장됩니다. 그래서 protobuf와 달리 컴파일된 스키마가 필요 없습니다. 사용자 정의 리소스에는 그런 스키마가 없습니다.
      ja: 値の前に`color`という名前が入っています。そのため、protobufと違ってコンパイル済みのスキーマが不要です。カスタムリソースには、そのスキーマがありません。
  actions:
  - run: sed -i 's|- kube-apiserver$|&\n    - --feature-gates=CBORServingAndStorage=true|' /etc/kubernetes/manifests/kube-apiserver.yaml && sleep 3
    text:
      en: Turn the feature on
      ko: 기능을 켜세요
      ja: 機能を有効にしてください
    cel: file("/etc/kubernetes/manifests/kube-apiserver.yaml").text.contains("CBORServingAndStorage=true")
  - run: kubectl create -f bear.yaml
    cel: key("/registry/example.com/toys/default/bear").form == "cbor"
  - find: {field: spec.color}
    text:
      en: Select the bytes that store the bear's color
      ko: 곰의 색이 저장된 바이트를 선택하세요
      ja: クマの色が保存されているバイト列を選択してください
    hints:
    - en: Look for `brown` in the column Meaning.
      ko: 의미 열에서 `brown` 값을 찾으세요.
      ja: 「意味」の列で`brown`を探してください。
  after:
    en: The first bytes, `d9 d9 f7`, mark a value as CBOR.
    ko: 맨 앞의 `d9 d9 f7` 바이트가 CBOR 값임을 나타냅니다.
    ja: 先頭の`d9 d9 f7`が、CBORの値であることを示します。
also:
- step: 3
  moves: [kubectl label configmap hello app=web]
refused:
# A read converts nothing.
- step: 3
  goal: 1
  moves: [kubectl get configmap hello -o json]
