format: 1
id: bytes
title: {en: One key and its bytes, ko: 키 하나와 값의 바이트, ja: 1つのキーと値のバイト列}
track: storage
minutes: 10
question:
  en: Does etcd store what `kubectl get -o yaml` prints?
  ko: "`kubectl get -o yaml` 명령의 출력이 그대로 etcd에 저장되어 있을까요?"
  ja: "`kubectl get -o yaml`の出力は、そのままetcdに保存されているでしょうか。"
world: {}
files:
  "~/dnsutils.yaml": |
    apiVersion: v1
    kind: Pod
    metadata:
      name: dnsutils
      namespace: default
      labels:
        app: dnsutils
    spec:
      containers:
      - name: dnsutils
        image: registry.k8s.io/e2e-test-images/agnhost:2.39
        command: ["sleep", "3600"]
steps:
# 1: create a Pod
- text:
    en: >-
      kube-apiserver stores each object in etcd as one key and one value.
      Create the Pod in `dnsutils.yaml` and wait until it is `Running`, when its value stops changing.
      In this simulation the kubelet reports a status, but no container runs.
    ko: >-
      kube-apiserver는 각 오브젝트를 키 하나와 값 하나로 etcd에 저장합니다.
      `dnsutils.yaml` 파일로 파드를 생성하고, 값이 더 이상 바뀌지 않는 `Running` 상태까지 기다리세요.
      이 시뮬레이션에서 kubelet은 상태만 보고하고 컨테이너는 실행하지 않습니다.
    ja: kube-apiserverは、各オブジェクトを1組のキーと値としてetcdに保存します。`dnsutils.yaml`のPodを作成し、値が変化しなくなる`Running`の状態まで待ってください。このシミュレーションでは、kubeletはステータスを報告するだけで、コンテナは実行しません。
  stage: {view: overview, open: ~/dnsutils.yaml}
  type: kubectl apply -f dnsutils.yaml
  goals:
  - text:
      en: Create `dnsutils` and wait until it is `Running`
      ko: "`dnsutils` 파드를 생성하고 `Running` 상태까지 대기"
      ja: "`dnsutils`を作成し、`Running`になるまで待つ"
    cel: object("pods", "default", "dnsutils").status.phase == "Running"
    unmet:
      en: The Pod does not exist in the `default` namespace, or it is still `Pending`.
      ko: "`default` 네임스페이스에 이 파드가 없거나 아직 `Pending` 상태입니다."
      ja: 名前空間`default`にこのPodがないか、まだ`Pending`です。
  hints:
  - en: If the cluster is paused, resume it so that the scheduler and the kubelet can run.
    ko: 클러스터가 일시 정지 상태라면 스케줄러와 kubelet이 동작하도록 재개하세요.
    ja: クラスターが一時停止している場合は、スケジューラーとkubeletが動作するように再開してください。
  - en: "`kubectl get pods -w` prints each change. Press Ctrl-C to stop it."
    ko: "`kubectl get pods -w` 명령은 변경될 때마다 한 줄씩 출력합니다. 끝내려면 Ctrl-C 키를 누르세요."
    ja: "`kubectl get pods -w`は、変更のたびに1行出力します。終了するにはCtrl-Cを押してください。"
  - en: "`kubectl apply -f dnsutils.yaml`, then `kubectl wait --for=condition=Ready pod/dnsutils`"
    ko: "`kubectl apply -f dnsutils.yaml`, 그다음 `kubectl wait --for=condition=Ready pod/dnsutils`"
    ja: "`kubectl apply -f dnsutils.yaml`、続けて`kubectl wait --for=condition=Ready pod/dnsutils`"
# 2: the raw value
- text:
    en: >-
      The Key phase builds the *key* from `/registry`, the resource, the namespace and the name.
      Use `etcdctl` to print the bytes stored under the Pod's key.
    ko: >-
      ‘키’ 구간에서는 `/registry`, 리소스, 네임스페이스, 이름을 이어 *키*(key)를 만듭니다.
      `etcdctl` 명령으로 파드의 키에 저장된 바이트를 출력해 보세요.
    ja: 「キー」フェーズでは、`/registry`、リソース、名前空間、名前をつないで*キー*(key)を作ります。`etcdctl`で、Podのキーに保存されたバイト列を出力してください。
  stage: {view: overview, phase: key}
  predict:
    question:
      en: Much of the output will be unreadable. Is the value encrypted?
      ko: 출력의 상당 부분은 깨진 글자처럼 보입니다. 값이 암호화된 것일까요?
      ja: 出力の多くは文字化けしたように見えます。値は暗号化されているのでしょうか。
    options:
    - en: Yes, etcd encrypts every value
      ko: "예: etcd는 모든 값을 암호화합니다"
      ja: "はい: etcdはすべての値を暗号化します"
    - en: Yes, kube-apiserver encrypts Pods by default
      ko: "예: kube-apiserver는 기본적으로 파드를 암호화합니다"
      ja: "はい: kube-apiserverはデフォルトでPodを暗号化します"
    - en: No, it is encoded as protobuf
      ko: "아니요: protobuf로 인코딩된 것입니다"
      ja: "いいえ: protobufでエンコードされています"
    right: 3
    why:
      en: >-
        The name, labels and image are readable among the other bytes.
        kube-apiserver encrypts a resource only if an EncryptionConfiguration lists it.
      ko: >-
        바이트 사이에서 이름, 레이블, 이미지를 그대로 읽을 수 있습니다.
        kube-apiserver는 EncryptionConfiguration에 지정된 리소스만 암호화합니다.
      ja: バイト列の中の名前、ラベル、イメージはそのまま読めます。kube-apiserverが暗号化するのは、EncryptionConfigurationで指定されたリソースだけです。
  goals:
  - text:
      en: Print the first bytes of the Pod's value
      ko: 파드 값의 앞부분 바이트 출력
      ja: Podの値の先頭のバイト列を出力する
    # hexdump -C, xxd, od -tx1; hexdump, od -x; od; base64 of -w json; etcdctl itself, plain and -w fields; od -c
    cel: commands.exists(c, c.output.matches(r'6b ?38 ?73 ?00|386b 0073|034153 000163|azhzAA|k8s(\x00|\\x00)|k +8 +s +\\0'))
    unmet:
      en: No command has printed an etcd value that starts with `k8s` and a zero byte.
      ko: "`k8s` 문자열과 `00` 바이트로 시작하는 etcd 값을 아직 출력하지 않았습니다."
      ja: "`k8s`と`00`で始まるetcdの値がまだ出力されていません。"
  after:
    en: >-
      Binary encoding is not encryption. A plaintext Pod starts with `k8s` and a zero byte.
      An encrypted value starts with `k8s:enc:`.
    ko: >-
      바이너리 인코딩은 암호화가 아닙니다.
      평문인 파드는 `k8s` 문자열과 `00` 바이트로 시작하고, 암호화된 값은 `k8s:enc:` 접두사로 시작합니다.
    ja: バイナリへのエンコードは暗号化ではありません。平文のPodは`k8s`と`00`で始まり、暗号化された値は`k8s:enc:`で始まります。
  hints:
  - en: "`etcdctl get /registry/pods --prefix --keys-only` lists the keys of all Pods."
    ko: "`etcdctl get /registry/pods --prefix --keys-only` 명령은 모든 파드의 키를 보여 줍니다."
    ja: "`etcdctl get /registry/pods --prefix --keys-only`で、すべてのPodのキーが分かります。"
  - en: "`--print-value-only` omits the key. `hexdump -C` prints bytes as hex and text."
    ko: "`--print-value-only` 플래그를 주면 값만 출력됩니다. `hexdump -C` 명령은 바이트를 16진수와 문자로 보여 줍니다."
    ja: "`--print-value-only`を付けると値だけが出力されます。`hexdump -C`はバイト列を16進数と文字で表示します。"
  - en: "`etcdctl get /registry/pods/default/dnsutils --print-value-only | hexdump -C | head`"
    ko: "`etcdctl get /registry/pods/default/dnsutils --print-value-only | hexdump -C | head`"
    ja: "`etcdctl get /registry/pods/default/dnsutils --print-value-only | hexdump -C | head`"
# 3: the layers
- text:
    en: >-
      The value has three layers. The prefix, `k8s` and a zero byte, identifies protobuf.
      The *envelope* records the API version and kind: `v1` and `Pod`.
      It contains the object, whose fields have numbers instead of names.
      Select a field in the Bytes view to highlight its bytes.
    ko: >-
      값은 세 계층으로 이루어집니다. 맨 앞의 `k8s` 문자열과 `00` 바이트는 protobuf 형식을 뜻합니다.
      *엔벨로프*(envelope)에는 API 버전과 종류(`v1`, `Pod`)가 기록됩니다.
      그 안의 오브젝트는 필드를 이름 대신 번호로 구분합니다. ‘바이트’ 보기에서 필드를 선택해 해당 바이트를 확인해 보세요.
    ja: 値は3つの層で構成されます。先頭の`k8s`と`00`は、protobuf形式であることを示します。*エンベロープ*(envelope)には、APIバージョンと種類(`v1`と`Pod`)が記録されます。その中のオブジェクトは、フィールドを名前ではなく番号で区別します。「バイト列」ビューでフィールドを選択し、対応するバイトを確認してください。
  stage: {view: bytes, key: /registry/pods/default/dnsutils, field: kind}
# 4: what is not in the value
- text:
    en: Compare what kubectl and etcd return. Print the Pod as YAML, then read its key with `etcdctl get` and `-w fields`.
    ko: >-
      kubectl과 etcd의 결과를 비교해 보세요.
      파드를 YAML로 출력한 다음, `etcdctl get` 명령에 `-w fields` 플래그를 주어 키를 조회하세요.
    ja: kubectlとetcdの結果を比較しましょう。PodをYAMLで出力してから、`etcdctl get`に`-w fields`を付けてキーを読み込んでください。
  stage: {view: bytes, key: /registry/pods/default/dnsutils}
  predict:
    question:
      en: "`kubectl get pod dnsutils -o yaml` prints all of these fields. Which one has no value in the stored bytes?"
      ko: "`kubectl get pod dnsutils -o yaml` 출력에 보이는 값 가운데 저장된 바이트에 없는 것은 무엇일까요?"
      ja: "`kubectl get pod dnsutils -o yaml`が出力する値のうち、保存されたバイト列に含まれないものはどれでしょうか。"
    options:
    - {en: "`metadata.uid`", ko: "`metadata.uid`", ja: "`metadata.uid`"}
    - {en: "`status.phase`", ko: "`status.phase`", ja: "`status.phase`"}
    - en: "`spec.dnsPolicy`, which you did not set"
      ko: 직접 지정하지 않은 `spec.dnsPolicy`
      ja: 自分では指定していない`spec.dnsPolicy`
    - {en: "`metadata.resourceVersion`", ko: "`metadata.resourceVersion`", ja: "`metadata.resourceVersion`"}
    right: 4
    why:
      en: kube-apiserver clears `resourceVersion` before it encodes the object. The UID, the status and default values are stored.
      ko: kube-apiserver는 오브젝트를 인코딩하기 전에 `resourceVersion` 필드를 비웁니다. UID, 상태, 기본값은 저장됩니다.
      ja: kube-apiserverは、オブジェクトをエンコードする前に`resourceVersion`を空にします。UID、ステータス、デフォルト値は保存されます。
  remember:
    seen: >-
      commands.filter(c, c.line.contains("etcdctl")
      && c.output.matches("(^|[^0-9])" + string(key("/registry/pods/default/dnsutils").mod_revision) + "($|[^0-9])")).size()
  goals:
  - text:
      en: Print the key's `mod_revision`
      ko: 키의 `mod_revision` 값 출력
      ja: キーの`mod_revision`を出力する
    cel: >-
      commands.filter(c, c.line.contains("etcdctl")
      && c.output.matches("(^|[^0-9])" + string(key("/registry/pods/default/dnsutils").mod_revision) + "($|[^0-9])")).size() > was.seen
    unmet:
      en: "`etcdctl` has not printed it yet. It is metadata of the key, not part of the value."
      ko: 아직 `etcdctl` 명령으로 출력하지 않았습니다. 이 번호는 값의 일부가 아니라 키의 메타데이터입니다.
      ja: "`etcdctl`でまだ出力されていません。この番号は値の一部ではなく、キーのメタデータです。"
  after:
    en: >-
      `resourceVersion` is the key's `mod_revision` ({key("/registry/pods/default/dnsutils").mod_revision}).
      etcd stores it separately from the value, and kube-apiserver sets the field when it decodes the object.
    ko: >-
      `resourceVersion` 필드는 키의 `mod_revision` 값({key("/registry/pods/default/dnsutils").mod_revision})입니다.
      etcd는 이 번호를 값과 별도로 저장하고, kube-apiserver가 오브젝트를 디코딩할 때 필드에 설정합니다.
    ja: >-
      `resourceVersion`は、キーの`mod_revision`({key("/registry/pods/default/dnsutils").mod_revision})です。etcdはこの番号を値とは別に保存し、kube-apiserverがオブジェクトのデコード時にフィールドへ設定します。
  hints:
  - en: Look for a number that appears in both outputs.
    ko: 두 출력에 공통으로 나오는 번호를 찾아보세요.
    ja: 両方の出力に共通する番号を探してください。
  - en: "`etcdctl get` with the key and `-w fields` prints `ModRevision`."
    ko: "`etcdctl get` 명령에 키와 `-w fields` 플래그를 주면 `ModRevision` 줄이 나옵니다."
    ja: "`etcdctl get`にキーと`-w fields`を渡すと、`ModRevision`の行が出ます。"
  - en: "`etcdctl get /registry/pods/default/dnsutils -w fields | grep ModRevision`"
    ko: "`etcdctl get /registry/pods/default/dnsutils -w fields | grep ModRevision`"
    ja: "`etcdctl get /registry/pods/default/dnsutils -w fields | grep ModRevision`"
# 5: the same bytes again
- text:
    en: >-
      To confirm this, bypass kube-apiserver and write the same bytes back to the same key.
      Then check the Pod's `resourceVersion`. Do not do this in a real cluster: etcd does not validate values.
    ko: >-
      직접 확인해 보세요.
      kube-apiserver를 거치지 않고 같은 키에 같은 바이트를 다시 쓴 다음, 파드의 `resourceVersion` 필드를 확인하세요.
      etcd는 값을 검증하지 않으므로 실제 클러스터에서는 하면 안 됩니다.
    ja: 実際に確かめましょう。kube-apiserverを経由せずに同じキーへ同じバイト列を書き戻し、Podの`resourceVersion`を確認してください。etcdは値を検証しないため、実際のクラスターでは行わないでください。
  stage: {view: keys, key: /registry/pods/default/dnsutils}
  type: etcdctl get /registry/pods/default/dnsutils --print-value-only | head -c -1 | etcdctl put /registry/pods/default/dnsutils
  remember:
    value: key("/registry/pods/default/dnsutils").value
    size: key("/registry/pods/default/dnsutils").size
    revision: key("/registry/pods/default/dnsutils").mod_revision
  goals:
  - text:
      en: Write the same value at a new revision
      ko: 같은 값을 새 리비전에 쓰기
      ja: 同じ値を新しいリビジョンで書き込む
    cel: >-
      key("/registry/pods/default/dnsutils").mod_revision > was.revision
      && key("/registry/pods/default/dnsutils").value == was.value
    unmet:
      en: >-
        The value had {was.size} bytes at `mod_revision` {was.revision}.
        It now has {key("/registry/pods/default/dnsutils").size} bytes at `mod_revision` {key("/registry/pods/default/dnsutils").mod_revision}.
      ko: >-
        처음에는 `mod_revision`: {was.revision}, 값: {was.size}바이트였습니다.
        지금은 `mod_revision`: {key("/registry/pods/default/dnsutils").mod_revision}, 값: {key("/registry/pods/default/dnsutils").size}바이트입니다.
      ja: >-
        開始時は`mod_revision`が{was.revision}、値が{was.size}バイトでした。現在は`mod_revision`が{key("/registry/pods/default/dnsutils").mod_revision}、値が{key("/registry/pods/default/dnsutils").size}バイトです。
  after:
    en: >-
      `resourceVersion` changed from {was.revision} to {object("pods", "default", "dnsutils").metadata.resourceVersion}, although the stored bytes are identical.
    ko: >-
      저장된 바이트는 그대로인데 `resourceVersion` 값이 바뀌었습니다({was.revision} → {object("pods", "default", "dnsutils").metadata.resourceVersion}).
    ja: >-
      値は1バイトも変わっていませんが、`resourceVersion`は{was.revision}から{object("pods", "default", "dnsutils").metadata.resourceVersion}に変わりました。
  hints:
  - en: If you give `etcdctl put` only a key, it reads the value from standard input.
    ko: "`etcdctl put` 명령에 키만 주면 값을 표준 입력에서 읽습니다."
    ja: "`etcdctl put`にキーだけを渡すと、値を標準入力から読みます。"
  - en: "`etcdctl get` prints a newline after the value. `head -c -1` removes it."
    ko: "`etcdctl get` 명령은 값 뒤에 줄 바꿈을 출력합니다. `head -c -1` 명령으로 제거할 수 있습니다."
    ja: "`etcdctl get`は、値のあとに改行を付けます。`head -c -1`で取り除けます。"
  - en: >-
      Run the command that this step offers.
      If you overwrote the value with other bytes, add `--rev={was.revision}` to `etcdctl get` to read the original.
    ko: >-
      제시된 명령을 실행하세요.
      값을 다른 바이트로 덮어썼다면 `etcdctl get` 명령에 `--rev={was.revision}` 플래그를 추가해 원래 값을 읽으세요.
    ja: このステップで提示されたコマンドを実行してください。別のバイト列で上書きしてしまった場合は、`etcdctl get`に`--rev={was.revision}`を付けると元の値を読み込めます。
solution:
- - kubectl apply -f dnsutils.yaml
  - kubectl wait --for=condition=Ready pod/dnsutils
- - answer: 3
  - etcdctl get /registry/pods/default/dnsutils --print-value-only | hexdump -C | head
- - continue
- - answer: 4
  - kubectl get pod dnsutils -o yaml
  - etcdctl get /registry/pods/default/dnsutils -w fields
- - etcdctl get /registry/pods/default/dnsutils --print-value-only | head -c -1 | etcdctl put /registry/pods/default/dnsutils
also:
# create instead of apply, JSON instead of hex, a temporary file
- - cat dnsutils.yaml | kubectl create -f -
  - sleep: 10s
  - answer: 1
  - etcdctl get /registry/pods/default/dnsutils -w json
  - continue
  - answer: 1
  - etcdctl get /registry/pods/default/dnsutils -w json | jq '.kvs[0].mod_revision'
  - etcdctl get /registry/pods/default/dnsutils --print-value-only | head -c -1 > value
  - etcdctl put /registry/pods/default/dnsutils < value
refused:
# kubectl's YAML is not the stored value
- moves:
  - kubectl apply -f dnsutils.yaml
  - sleep: 10s
  - answer: 3
  - kubectl get pod dnsutils -o yaml
  - kubectl get pod dnsutils -o json | hexdump -C | head
  step: 2
  goal: 1
# the key does not exist, because the resource name is plural
- moves:
  - kubectl apply -f dnsutils.yaml
  - sleep: 10s
  - answer: 2
  - etcdctl get /registry/pod/default/dnsutils --print-value-only | hexdump -C | head
  step: 2
  goal: 1
# kubectl shows the number, but not where it comes from
- moves:
  - kubectl apply -f dnsutils.yaml
  - sleep: 10s
  - answer: 3
  - etcdctl get /registry/pods/default/dnsutils --print-value-only | hexdump -C | head
  - continue
  - answer: 3
  - kubectl get pod dnsutils -o yaml
  step: 4
  goal: 1
# the value includes the newline that etcdctl prints
- moves:
  - kubectl apply -f dnsutils.yaml
  - sleep: 10s
  - answer: 3
  - etcdctl get /registry/pods/default/dnsutils --print-value-only | hexdump -C | head
  - continue
  - answer: 4
  - etcdctl get /registry/pods/default/dnsutils -w fields
  - etcdctl get /registry/pods/default/dnsutils --print-value-only | etcdctl put /registry/pods/default/dnsutils
  step: 5
  goal: 1
# a change through kube-apiserver raises the revision, but also changes the bytes
- moves:
  - kubectl apply -f dnsutils.yaml
  - sleep: 10s
  - answer: 3
  - etcdctl get /registry/pods/default/dnsutils --print-value-only | hexdump -C | head
  - continue
  - answer: 4
  - etcdctl get /registry/pods/default/dnsutils -w fields
  - kubectl label pod dnsutils owner=me
  step: 5
  goal: 1
