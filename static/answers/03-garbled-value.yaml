track: storage
question:
  en: Why does etcdctl print garbled values?
  ko: etcdctl로 조회한 값은 왜 깨져 보이나요?
  ja: etcdctlで取得した値が文字化けするのはなぜ？
verdict:
  en: Kubernetes stores most objects in protobuf, a binary format, so this is normal.
  ko: 쿠버네티스는 대부분의 오브젝트를 바이너리 형식인 protobuf로 저장하므로 깨져 보이는 것이 정상입니다.
  ja: Kubernetesはほとんどのオブジェクトをバイナリ形式のprotobufで保存するため、これは正常です。
reason:
  en: Your strings are still readable, but the bytes between them are field numbers, lengths and other data that is not text.
  ko: 문자열은 그대로 읽을 수 있지만, 그 사이의 바이트는 필드 번호나 길이처럼 텍스트가 아닌 데이터입니다.
  ja: 文字列はそのまま読めますが、その間のバイトはフィールド番号や長さなど、テキストではないデータです。
keywords:
  en: gibberish, garbage, unreadable, weird strange characters, symbols, looks corrupted, binary output, binary file matches, not JSON, human readable, decode, convert to YAML, encoding, storage format, Protocol Buffers, auger, junk, mojibake, question marks, stored as YAML or JSON, serialization, k8s magic prefix, cannot read the values, random bytes, non-printable, scrambled, messy, nonsense, funny characters, hex, pretty print a value, what format, how are CRDs stored, how custom resources are stored
  ko: 글자 깨짐, 깨진 문자, 이상한 문자, 외계어, 읽을 수 없음, 이진 데이터, JSON 아님, 디코딩, YAML 변환, 인코딩, 저장 형식, 프로토버프, 프로토콜 버퍼, auger, 바이너리, 직렬화, 깨져서 나옴, 알아볼 수 없는 값, CRD 저장 형식, 커스텀 리소스 저장
  ja: 文字化け, 読めない, 変な文字, 記号, 壊れて見える, JSONではない, デコード, YAMLに変換, エンコード, 保存形式, プロトコルバッファー, Protocol Buffers, auger, バイナリ, シリアライズ, 値が読めない, 意味不明な文字, CRDの保存形式, カスタムリソースの保存
scenario:
  world: {members: 1, nodes: 0, controllers: false}
  steps:
  - moves:
    - kubectl create configmap hello --from-literal=color=blue
    - etcdctl get /registry/configmaps/default/hello --print-value-only > value
  - note:
      en: hexdump shows each byte in hexadecimal, and as text on the right. The value starts with `k8s` and a zero byte, which mark it as protobuf. Your data is near the end.
      ko: hexdump는 각 바이트를 16진수로, 오른쪽에는 문자로 보여 줍니다. 맨 앞의 `k8s` 문자열과 널 바이트는 protobuf 형식이라는 표시입니다. 입력한 데이터는 끝부분에 있습니다.
      ja: hexdumpは各バイトを16進数で示し、右側に文字を表示します。先頭の`k8s`とヌルバイトがprotobufの目印です。入力したデータは末尾の近くにあります。
    moves:
    - head -c 32 value | hexdump -C
    - tail -c 16 value | hexdump -C
    claims:
    - key("/registry/configmaps/default/hello").form == "protobuf"
    - new_commands[0].output.contains("6b 38 73 00")
    - new_commands[1].output.contains("12 04 62  6c 75 65")
  evidence: {view: bytes, key: /registry/configmaps/default/hello, field: data.color}
recording: kube/answer_garbled_value
marks: [6b 38 73 00, k8s., "62  6c 75 65", blue]
figure:
  caption:
    en: How `blue` is stored. A terminal has no characters for the first two bytes.
    ko: "`blue` 값이 저장된 모습입니다. 앞의 2바이트는 터미널이 문자로 표시할 수 없습니다."
    ja: "`blue`はこのように保存されます。最初の2バイトは、ターミナルでは文字として表示できません。"
  parts:
  - {value: "12", label: {en: "Tag: field 2", ko: "태그: 필드 2", ja: "タグ: フィールド2"}}
  - {value: "04", label: {en: "Length: 4 bytes", ko: "길이: 4바이트", ja: "長さ: 4バイト"}}
  - {value: 62 6c 75 65, label: {en: "Value: blue", ko: "값: blue", ja: "値: blue"}, marked: true}
advice:
  en: |
    Read objects with `kubectl get -o yaml` when you can. Without a working API server, decode the value with auger, a separate tool from the etcd project:

    ```
    etcdctl get KEY | auger decode
    ```

    `etcdctl get -w json` does not decode it: it only prints the same bytes in base64.

    A value that starts with `{` is JSON, the default for custom resources. One that starts with `k8s:enc:` is [encrypted](answer:enable-encryption), and cannot be read without the encryption key.
  ko: |
    가능하면 `kubectl get -o yaml` 명령으로 읽으세요. API 서버를 쓸 수 없다면 etcd 프로젝트의 별도 도구인 auger로 디코딩합니다.

    ```
    etcdctl get KEY | auger decode
    ```

    `etcdctl get -w json` 명령은 값을 디코딩하지 않고, 같은 바이트를 base64로 출력할 뿐입니다.

    `{` 문자로 시작하는 값은 JSON이며, 사용자 정의 리소스의 기본 형식입니다. `k8s:enc:` 접두사로 시작하는 값은 [암호화된](answer:enable-encryption) 것이어서 암호화 키 없이는 읽을 수 없습니다.
  ja: |
    できるだけ`kubectl get -o yaml`で読んでください。APIサーバーが使えないときは、etcdプロジェクトの別ツールであるaugerでデコードします。

    ```
    etcdctl get KEY | auger decode
    ```

    `etcdctl get -w json`は値をデコードせず、同じバイト列をbase64で表示するだけです。

    `{`で始まる値はJSONで、カスタムリソースのデフォルトの形式です。`k8s:enc:`で始まる値は[暗号化されており](answer:enable-encryption)、暗号鍵がなければ読めません。
lesson: bytes
recaps: [formats, corrupt-value]
related: [find-object-key, secrets-base64]
upstream:
- {title: Kubernetes Protobuf encoding, url: "https://kubernetes.io/docs/reference/using-api/api-concepts/#protobuf-encoding"}
- {title: auger, url: "https://github.com/etcd-io/auger"}
