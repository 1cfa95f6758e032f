format: 1
id: formats
title:
  en: Protobuf, JSON and CBOR
  ko: protobuf, JSON, CBOR 형식
  ja: protobuf、JSON、CBOR
track: storage
minutes: 12
question:
  en: If you send an object as JSON, is it stored as JSON?
  ko: 오브젝트를 JSON으로 보내면 JSON으로 저장될까요?
  ja: オブジェクトをJSONで送ると、JSONで保存されるでしょうか。
world: {members: 1, nodes: 0, controllers: false}
files:
  ~/old.json: |
    {
      "apiVersion": "v1",
      "kind": "ConfigMap",
      "metadata": {"name": "old"},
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
# 1: the request does not decide
- text:
    en: etcd stores only bytes, so every object must be encoded. Create the ConfigMap in `old.json`, which kubectl sends as JSON.
    ko: etcd는 바이트만 저장하므로 오브젝트를 인코딩해야 합니다. `old.json` 파일의 컨피그맵을 생성해 보세요. kubectl은 이 파일을 JSON으로 보냅니다.
    ja: etcdが保存するのはバイト列だけのため、オブジェクトはエンコードする必要があります。`old.json`のConfigMapを作成してください。kubectlはこれをJSONで送ります。
  stage: {view: bytes, key: /registry/configmaps/default/old, open: ~/old.json}
  predict:
    question:
      en: In which format is the ConfigMap stored?
      ko: 컨피그맵은 어떤 형식으로 저장될까요?
      ja: ConfigMapはどの形式で保存されるでしょうか。
    options:
    - en: JSON, like the request
      ko: 요청과 같은 JSON
      ja: リクエストと同じJSON
    - en: Protobuf
      ko: protobuf
      ja: protobuf
    - en: Whichever is smaller for this object
      ko: 이 오브젝트에서 크기가 더 작은 형식
      ja: このオブジェクトが小さくなるほうの形式
    right: 2
    why:
      en: kube-apiserver decodes every request and encodes the object again. By default it stores a ConfigMap as protobuf.
      ko: kube-apiserver는 요청을 디코딩한 뒤 오브젝트를 다시 인코딩합니다. 기본 설정에서 컨피그맵은 protobuf로 저장됩니다.
      ja: kube-apiserverはリクエストをデコードしてから、改めてエンコードします。デフォルトでは、ConfigMapはprotobufで保存されます。
  type: kubectl create -f old.json
  goals:
  - text:
      en: Create the ConfigMap `old`
      ko: "`old` 컨피그맵 생성"
      ja: ConfigMapの`old`を作成する
    cel: key("/registry/configmaps/default/old").form == "protobuf"
    unmet:
      en: "`default` has no ConfigMap `old`."
      ko: "`default` 네임스페이스에 `old` 컨피그맵이 없습니다."
      ja: "`default`にConfigMapの`old`がありません。"
  after:
    en: The server's configuration decides the storage format. `old` takes {key("/registry/configmaps/default/old").size} bytes.
    ko: 저장 형식은 서버 설정이 결정합니다. `old` 컨피그맵의 크기는 {key("/registry/configmaps/default/old").size}바이트입니다.
    ja: 保存形式を決めるのはサーバーの設定です。`old`のサイズは{key("/registry/configmaps/default/old").size}バイトです。
  hints:
  - en: kubectl reads JSON files as well as YAML.
    ko: kubectl은 YAML뿐 아니라 JSON 파일도 읽습니다.
    ja: kubectlは、YAMLだけでなくJSONのファイルも読めます。
  - en: "`-f` names the file."
    ko: "`-f` 플래그로 파일을 지정합니다."
    ja: "`-f`でファイルを指定します。"
  - en: "`kubectl create -f old.json`"
    ko: "`kubectl create -f old.json`"
    ja: "`kubectl create -f old.json`"
# 2: another media type
- text:
    en: In the editor, add `--storage-media-type=application/json` to the flags of kube-apiserver. Saving the file restarts it. Then create a ConfigMap `new` in the terminal.
    ko: 편집기에서 kube-apiserver의 플래그에 `--storage-media-type=application/json` 항목을 추가하세요. 파일을 저장하면 재시작됩니다. 그다음 터미널에서 `new` 컨피그맵을 생성해 보세요.
    ja: エディターで、kube-apiserverのフラグに`--storage-media-type=application/json`を追加してください。保存すると再起動します。その後、ターミナルでConfigMapの`new`を作成してください。
  stage: {view: bytes, key: /registry/configmaps/default/new, open: /etc/kubernetes/manifests/kube-apiserver.yaml}
  predict:
    question:
      en: What happens to `old` after the restart?
      ko: 재시작한 뒤 `old` 컨피그맵은 어떻게 될까요?
      ja: 再起動すると、`old`はどうなるでしょうか。
    options:
    - en: It stays protobuf, and reading it fails
      ko: protobuf 그대로이고 읽기에 실패함
      ja: protobufのままで、読み込みに失敗する
    - en: It is converted to JSON at startup
      ko: 시작할 때 JSON으로 변환됨
      ja: 起動時にJSONへ変換される
    - en: It stays protobuf and is readable
      ko: protobuf 그대로이고 읽을 수 있음
      ja: protobufのままで、読み込める
    right: 3
    why:
      en: The flag applies to writes. On a read, kube-apiserver recognizes the format from the first bytes of the value.
      ko: 이 플래그는 쓰기에 적용됩니다. 읽을 때는 kube-apiserver가 값의 첫 바이트들을 보고 형식을 판별합니다.
      ja: このフラグは書き込みに適用されます。読み込みでは、kube-apiserverが値の先頭のバイトから形式を判別します。
  goals:
  - text:
      en: Have kube-apiserver store `new` as JSON
      ko: kube-apiserver가 `new` 컨피그맵을 JSON으로 저장
      ja: kube-apiserverに`new`をJSONで保存させる
    cel: key("/registry/configmaps/default/new").form == "json" && has(object("configmaps", "default", "new").metadata.uid)
    unmet:
      en: "`new` is missing or is not JSON. If you created it before the restart, delete it and create it again."
      ko: "`new` 컨피그맵이 없거나 JSON이 아닙니다. 재시작 전에 생성했다면 삭제하고 다시 생성하세요."
      ja: "`new`がないか、JSONではありません。再起動の前に作成した場合は、削除して作り直してください。"
  after:
    en: One resource can have values in several formats at once.
    ko: 한 리소스에 여러 형식의 값이 섞여 있을 수 있습니다.
    ja: 1つのリソースに、複数の形式の値が混在できます。
  hints:
  - en: The flags are the list under `command`.
    ko: 플래그는 `command` 아래의 목록입니다.
    ja: フラグは`command`の下のリストです。
  - en: Indent the new line like the others. If the connection is refused, wait a moment and try again.
    ko: 새 줄의 들여쓰기를 다른 줄과 맞추세요. 연결이 거부되면 잠시 뒤에 다시 시도하세요.
    ja: 新しい行のインデントをほかの行に揃えてください。接続が拒否されたら、少し待って再試行してください。
  - en: "`sed -i 's|^    - kube-apiserver$|&\\n    - --storage-media-type=application/json|' /etc/kubernetes/manifests/kube-apiserver.yaml`, then `kubectl create configmap new --from-literal=color=blue`"
    ko: "`sed -i 's|^    - kube-apiserver$|&\\n    - --storage-media-type=application/json|' /etc/kubernetes/manifests/kube-apiserver.yaml`, 그다음 `kubectl create configmap new --from-literal=color=blue`"
    ja: "`sed -i 's|^    - kube-apiserver$|&\\n    - --storage-media-type=application/json|' /etc/kubernetes/manifests/kube-apiserver.yaml`、続けて`kubectl create configmap new --from-literal=color=blue`"
# 3: convert a value
- text:
    en: "`old` is still protobuf. Get it stored as JSON, without deleting it or changing its data. Compare formats then shows its size in each format."
    ko: "`old` 컨피그맵은 아직 protobuf입니다. 삭제하거나 데이터를 바꾸지 않고 JSON으로 저장되게 해 보세요. ‘형식 비교’에 형식별 크기가 표시됩니다."
    ja: "`old`はまだprotobufです。削除やデータの変更をせずに、JSONで保存されるようにしてください。「形式を比較」に、形式ごとのサイズが表示されます。"
  stage: {view: overview, stage: codec}
  remember:
    uid: object("configmaps", "default", "old").metadata.uid
    data: object("configmaps", "default", "old").data
    size: key("/registry/configmaps/default/old", key("/registry/configmaps/default/old").create_revision).size
  goals:
  - text:
      en: Store the same `old` as JSON
      ko: 같은 `old` 컨피그맵을 JSON으로 저장
      ja: 同じ`old`をJSONで保存する
    cel: key("/registry/configmaps/default/old").form == "json" && object("configmaps", "default", "old").metadata.uid == was.uid && object("configmaps", "default", "old").data == was.data
    unmet:
      en: "`old` must be JSON, with the same UID and data. Reading it converts nothing."
      ko: UID와 데이터는 그대로이고 형식만 JSON이어야 합니다. 읽기만 해서는 변환되지 않습니다.
      ja: UIDとデータはそのままで、JSONにする必要があります。読み込むだけでは変換されません。
  after:
    en: '`old` grew from {was.size} to {key("/registry/configmaps/default/old").size} bytes. JSON spells out field names, while protobuf uses field numbers.'
    ko: 크기가 {was.size}바이트에서 {key("/registry/configmaps/default/old").size}바이트로 늘었습니다. JSON은 필드 이름을 그대로 적고, protobuf는 필드 번호를 씁니다.
    ja: サイズは{was.size}バイトから{key("/registry/configmaps/default/old").size}バイトに増えました。JSONはフィールド名をそのまま書き、protobufはフィールド番号を使います。
  hints:
  - en: Any update encodes the object again.
    ko: 업데이트하면 오브젝트가 다시 인코딩됩니다.
    ja: 更新すると、オブジェクトはエンコードし直されます。
  - en: "`kubectl replace` sends an update even if nothing changed."
    ko: "`kubectl replace` 명령은 바뀐 내용이 없어도 업데이트를 보냅니다."
    ja: "`kubectl replace`は、変更がなくても更新を送ります。"
  - en: "`kubectl get configmap old -o json | kubectl replace -f -`"
    ko: "`kubectl get configmap old -o json | kubectl replace -f -`"
    ja: "`kubectl get configmap old -o json | kubectl replace -f -`"
# 4: CBOR
- text:
    en: "*CBOR* is a binary format with JSON's data model. It is alpha in Kubernetes 1.36. Add the flag `--feature-gates=CBORServingAndStorage=true`, then apply `bear.yaml`, a custom resource."
    ko: "*CBOR*은 JSON과 같은 데이터 모델을 쓰는 바이너리 형식으로, 쿠버네티스 1.36에서는 알파입니다. `--feature-gates=CBORServingAndStorage=true` 플래그를 추가한 다음 사용자 정의 리소스인 `bear.yaml` 파일을 적용해 보세요."
    ja: "*CBOR*は、JSONと同じデータモデルを持つバイナリ形式で、Kubernetes 1.36ではアルファです。フラグ`--feature-gates=CBORServingAndStorage=true`を追加してから、カスタムリソースの`bear.yaml`を適用してください。"
  stage: {view: bytes, key: /registry/example.com/toys/default/bear, open: /etc/kubernetes/manifests/kube-apiserver.yaml}
  predict:
    question:
      en: Which new values are then stored as CBOR?
      ko: 이후 어떤 값이 CBOR로 저장될까요?
      ja: その後、どの値がCBORで保存されるでしょうか。
    options:
    - en: Those of custom resources
      ko: 사용자 정의 리소스의 값
      ja: カスタムリソースの値
    - en: Those of all resources
      ko: 모든 리소스의 값
      ja: すべてのリソースの値
    - en: Those that a client sends as CBOR
      ko: 클라이언트가 CBOR로 보낸 값
      ja: クライアントがCBORで送った値
    right: 1
    why:
      en: Protobuf needs a compiled schema, which custom resources lack, so they default to JSON. CBOR needs none. ConfigMaps still follow `--storage-media-type`.
      ko: protobuf에는 컴파일된 스키마가 필요한데 사용자 정의 리소스에는 없어 기본 형식이 JSON입니다. CBOR은 스키마가 필요 없습니다. 컨피그맵은 계속 `--storage-media-type` 플래그를 따릅니다.
      ja: protobufにはコンパイル済みのスキーマが必要です。カスタムリソースにはそれがないため、デフォルトはJSONです。CBORにスキーマは不要です。ConfigMapは引き続き`--storage-media-type`に従います。
  goals:
  - text:
      en: Store `bear` as CBOR
      ko: "`bear` 오브젝트를 CBOR로 저장"
      ja: "`bear`をCBORで保存する"
    cel: key("/registry/example.com/toys/default/bear").form == "cbor"
    unmet:
      en: "`bear` is missing or is not CBOR. If you created it before the restart, update it."
      ko: "`bear` 오브젝트가 없거나 CBOR이 아닙니다. 재시작 전에 생성했다면 업데이트하세요."
      ja: "`bear`がないか、CBORではありません。再起動の前に作成した場合は、更新してください。"
  after:
    en: CBOR is binary, but it keeps the field names, as JSON does.
    ko: CBOR은 바이너리이지만 JSON처럼 필드 이름을 담고 있습니다.
    ja: CBORはバイナリですが、JSONと同じくフィールド名を保持します。
  hints:
  - en: "`--storage-media-type` does not affect custom resources."
    ko: "`--storage-media-type` 플래그는 사용자 정의 리소스에 적용되지 않습니다."
    ja: "`--storage-media-type`は、カスタムリソースには影響しません。"
  - en: Add the feature gate on its own line, save, and wait for the restart.
    ko: 기능 게이트를 새 줄에 추가해 저장하고 재시작을 기다리세요.
    ja: フィーチャーゲートを新しい行に追加して保存し、再起動を待ってください。
  - en: "`sed -i 's|^    - kube-apiserver$|&\\n    - --feature-gates=CBORServingAndStorage=true|' /etc/kubernetes/manifests/kube-apiserver.yaml`, then `kubectl create -f bear.yaml`"
    ko: "`sed -i 's|^    - kube-apiserver$|&\\n    - --feature-gates=CBORServingAndStorage=true|' /etc/kubernetes/manifests/kube-apiserver.yaml`, 그다음 `kubectl create -f bear.yaml`"
    ja: "`sed -i 's|^    - kube-apiserver$|&\\n    - --feature-gates=CBORServingAndStorage=true|' /etc/kubernetes/manifests/kube-apiserver.yaml`、続けて`kubectl create -f bear.yaml`"
# 5: the first bytes identify the format
- text:
    en: etcd does not record the format of a value. Print the stored value of `bear` in hexadecimal, and find the three bytes that identify CBOR.
    ko: etcd는 값의 형식을 따로 기록하지 않습니다. `bear` 오브젝트의 저장된 값을 16진수로 출력하고 CBOR임을 나타내는 3바이트를 찾아보세요.
    ja: etcdは値の形式を記録しません。`bear`の保存された値を16進数で出力し、CBORを示す3バイトを探してください。
  stage: {view: bytes, key: /registry/example.com/toys/default/bear}
  goals:
  - text:
      en: Print the first bytes of `bear`
      ko: "`bear` 값의 첫 바이트 출력"
      ja: "`bear`の先頭のバイトを出力する"
    cel: commands.exists(c, c.output.matches("d9 ?d9 ?f7|d9d9 [0-9a-f]{2}f7|xd9.xd9.xf7"))
    unmet:
      en: No command has printed the stored bytes in hexadecimal. kubectl prints the decoded object.
      ko: 저장된 바이트를 16진수로 출력한 명령이 없습니다. kubectl은 디코딩된 오브젝트를 출력합니다.
      ja: 保存されたバイト列を16進数で出力したコマンドがありません。kubectlが出力するのは、デコード後のオブジェクトです。
  after:
    en: CBOR starts with `d9 d9 f7`, protobuf with `6b 38 73 00`, and JSON with `7b`, an opening brace. Clients get the same object from all three.
    ko: 첫 바이트는 CBOR이 `d9 d9 f7`, protobuf가 `6b 38 73 00`, JSON이 여는 중괄호인 `7b`입니다. 어느 형식이든 클라이언트는 같은 오브젝트를 받습니다.
    ja: 先頭は、CBORが`d9 d9 f7`、protobufが`6b 38 73 00`、JSONが開き波かっこの`7b`です。どの形式でも、クライアントが受け取るオブジェクトは同じです。
  hints:
  - en: The key is `/registry/example.com/toys/default/bear`.
    ko: 키는 `/registry/example.com/toys/default/bear`입니다.
    ja: キーは`/registry/example.com/toys/default/bear`です。
  - en: Pipe the output of `etcdctl get` to `hexdump -C`.
    ko: "`etcdctl get` 명령의 출력을 `hexdump -C` 명령에 넘기세요."
    ja: "`etcdctl get`の出力を`hexdump -C`に渡してください。"
  - en: "`etcdctl get /registry/example.com/toys/default/bear --print-value-only | hexdump -C | head -3`"
    ko: "`etcdctl get /registry/example.com/toys/default/bear --print-value-only | hexdump -C | head -3`"
    ja: "`etcdctl get /registry/example.com/toys/default/bear --print-value-only | hexdump -C | head -3`"
solution:
- - answer: 2
  - kubectl create -f old.json
- - answer: 3
  - sed -i 's|^    - kube-apiserver$|&\n    - --storage-media-type=application/json|' /etc/kubernetes/manifests/kube-apiserver.yaml
  - {sleep: 3s}
  - kubectl create configmap new --from-literal=color=blue
- - kubectl get configmap old -o json | kubectl replace -f -
- - answer: 1
  - sed -i 's|^    - kube-apiserver$|&\n    - --feature-gates=CBORServingAndStorage=true|' /etc/kubernetes/manifests/kube-apiserver.yaml
  - {sleep: 3s}
  - kubectl create -f bear.yaml
- - etcdctl get /registry/example.com/toys/default/bear --print-value-only | hexdump -C | head -3
also:
# convert existing objects by labelling them
- - answer: 1
  - kubectl apply -f old.json
  - answer: 2
  - kubectl create cm new
  - kubectl apply -f bear.yaml
  - sed -i 's|^    - kube-apiserver$|&\n    - --storage-media-type=application/json|' /etc/kubernetes/manifests/kube-apiserver.yaml
  - sed -i 's|^    - kube-apiserver$|&\n    - --feature-gates=CBORServingAndStorage=true|' /etc/kubernetes/manifests/kube-apiserver.yaml
  - {sleep: 3s}
  - kubectl label cm new a=b
  - kubectl label cm old a=b
  - answer: 1
  - kubectl label toy bear a=b
  - etcdctl get /registry/example.com/toys/default/bear --print-value-only | xxd
refused:
# the output format is not the storage format
- moves:
  - answer: 2
  - kubectl create -f old.json
  - answer: 3
  - kubectl create configmap new --from-literal=color=blue -o json
  step: 2
  goal: 1
# a read converts nothing
- moves:
  - answer: 2
  - kubectl create -f old.json
  - answer: 3
  - sed -i 's|^    - kube-apiserver$|&\n    - --storage-media-type=application/json|' /etc/kubernetes/manifests/kube-apiserver.yaml
  - {sleep: 3s}
  - kubectl create configmap new --from-literal=color=blue
  - kubectl get configmap old -o json
  step: 3
  goal: 1
# a new object has another UID
- moves:
  - answer: 2
  - kubectl create -f old.json
  - answer: 3
  - sed -i 's|^    - kube-apiserver$|&\n    - --storage-media-type=application/json|' /etc/kubernetes/manifests/kube-apiserver.yaml
  - {sleep: 3s}
  - kubectl create configmap new --from-literal=color=blue
  - kubectl delete configmap old
  - kubectl create -f old.json
  step: 3
  goal: 1
# without the feature gate, a custom resource is JSON
- moves:
  - answer: 2
  - kubectl create -f old.json
  - answer: 3
  - sed -i 's|^    - kube-apiserver$|&\n    - --storage-media-type=application/json|' /etc/kubernetes/manifests/kube-apiserver.yaml
  - {sleep: 3s}
  - kubectl create configmap new --from-literal=color=blue
  - kubectl get configmap old -o json | kubectl replace -f -
  - answer: 1
  - kubectl create -f bear.yaml
  step: 4
  goal: 1
