format: 1
id: bytes
title: {en: One key and its bytes, ko: 키 하나와 값의 바이트, ja: 1つのキーと値のバイト列}
track: storage
minutes: 6
question:
  en: Does etcd store what `kubectl get -o yaml` prints?
  ko: "`kubectl get -o yaml` 명령의 출력이 그대로 etcd에 저장되어 있을까요?"
  ja: "`kubectl get -o yaml`の出力は、そのままetcdに保存されているでしょうか。"
world: {members: 1, nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
setup:
- kubectl create configmap hello --from-literal=color=red
steps:
- title: {en: "Is the value encrypted?", ko: "값은 암호화되어 있을까요?", ja: 値は暗号化されているか}
  text:
    en: kube-apiserver has stored the ConfigMap `hello`. `hexdump` prints each byte as two hexadecimal digits, from `00` to `ff`, and as a letter if it is one.
    ko: kube-apiserver가 `hello` 컨피그맵을 저장했습니다. `hexdump` 명령은 각 바이트를 `00`부터 `ff`까지의 16진수로 출력하고, 글자에 해당하면 글자로도 보여 줍니다.
    ja: kube-apiserverがConfigMap `hello`を保存しました。`hexdump`は、各バイトを`00`〜`ff`の16進数で出力し、文字に当たるものは文字でも表示します。
  stage: {view: keys}
  predict:
    question:
      en: By default, can someone with access to etcd read it?
      ko: 기본 설정에서, etcd에 접근할 수 있는 사람은 내용을 읽을 수 있을까요?
      ja: デフォルトでは、etcdにアクセスできる人は内容を読めるでしょうか。
    options:
    - {en: "Yes", ko: 읽을 수 있음, ja: 読める}
    - {en: "No, etcd encrypts it", ko: etcd가 암호화하므로 읽을 수 없음, ja: etcdが暗号化するため読めない}
    - en: No, kube-apiserver encrypts it
      ko: kube-apiserver가 암호화하므로 읽을 수 없음
      ja: kube-apiserverが暗号化するため読めない
    right: 1
    why:
      en: "`color` and `red` are there for anyone to read."
      ko: "`color`, `red` 글자가 그대로 보입니다."
      ja: "`color`と`red`がそのまま見えています。"
  actions:
  - run: etcdctl get /registry/configmaps/default/hello --print-value-only | hexdump -C | tail -n 3
    text:
      en: Print the end of the value
      ko: 값의 끝부분을 출력하세요
      ja: 値の末尾を出力してください
  evidence: {output: red}
  after:
    en: The bytes around them belong to protobuf, a binary format. Encoding is not encryption.
    ko: 그 주변의 바이트는 바이너리 형식인 protobuf의 일부입니다. 인코딩은 암호화가 아닙니다.
    ja: 周りのバイトは、バイナリ形式であるprotobufの一部です。エンコードは暗号化ではありません。
- title: {en: "How does a value start?", ko: "값은 어떻게 시작할까요?", ja: 値の先頭にあるもの}
  text:
    en: The first four bytes, `k8s` and a zero, announce protobuf. To decode the rest, kube-apiserver must also know what type of object it is.
    ko: 처음 4바이트(`k8s` 글자와 0)는 protobuf 형식이라는 표시입니다. 나머지를 디코딩하려면 kube-apiserver가 오브젝트의 종류도 알아야 합니다.
    ja: 先頭の4バイト(`k8s`とゼロ)は、protobufであることを示します。残りをデコードするには、kube-apiserverはオブジェクトの種類も知る必要があります。
  stage: {view: bytes, tab: explained, key: /registry/configmaps/default/hello}
  actions:
  - find: {bytes: {from: 6, to: 20}}
    text:
      en: Select the row that names the type, and then its value in the panel
      ko: 타입을 나타내는 행을 선택한 뒤, 패널에서 그 값을 선택하세요
      ja: 型を示す行を選択し、パネルでその値を選択してください
    hints:
    - en: It follows the prefix.
      ko: 접두사 바로 다음에 있습니다.
      ja: プレフィックスの直後にあります。
  evidence: {bytes: {from: 6, to: 20}}
  after:
    en: An *envelope* records the API version and the kind, `v1` and `ConfigMap`. The object itself follows, inside it.
    ko: "*엔벨로프*에 API 버전과 kind(`v1`, `ConfigMap`)가 기록됩니다. 오브젝트 자체는 그 안에 이어서 들어 있습니다."
    ja: "*エンベロープ*には、APIバージョンとkind(`v1`と`ConfigMap`)が記録されます。オブジェクト本体は、その中に続きます。"
- title: {en: "Where are the field names?", ko: "필드 이름은 어디에 있을까요?", ja: フィールド名のありか}
  text:
    en: "Protobuf stores a text as a tag, a length and the letters. The tag numbers the field. `name: hello` is the tag `0a`, the length `05`, and five letters."
    ko: "protobuf는 문자열을 태그, 길이, 글자 순으로 저장합니다. 태그에는 필드 번호가 들어 있습니다. `name: hello` 필드는 태그 `0a`, 길이 `05`, 글자 5개입니다."
    ja: "protobufは、文字列をタグ、長さ、文字の順に保存します。タグにはフィールドの番号が入ります。`name: hello`は、タグ`0a`、長さ`05`、文字5個です。"
  stage: {view: bytes, tab: explained, key: /registry/configmaps/default/hello, field: metadata.name}
  actions:
  - find: {bytes: {from: 37, to: 37}}
    text:
      en: Select the row of the namespace, and then the byte that gives its length
      ko: 네임스페이스 행을 선택한 뒤, 길이를 나타내는 바이트를 선택하세요
      ja: 名前空間の行を選択し、その長さを示すバイトを選択してください
    hints:
    - en: Open the folded fields after `name`. The word `default` has seven letters.
      ko: "`name` 다음의 접힌 필드를 펼치세요. `default` 값은 일곱 글자입니다."
      ja: "`name`の次の折りたたまれたフィールドを開いてください。`default`は7文字です。"
  evidence: {field: metadata.namespace}
  after:
    en: The word `namespace` is not stored. The tag `1a` stands for field 3, and only a program that has the type's definition knows its name.
    ko: "`namespace` 단어는 저장되지 않습니다. 태그 `1a`의 뜻은 3번 필드이고, 그 이름은 타입 정의를 가진 프로그램만 압니다."
    ja: "`namespace`という語は保存されません。タグ`1a`は3番のフィールドを表し、その名前は型の定義を持つプログラムだけが知っています。"
- title: {en: "Is every field stored?", ko: "모든 필드가 저장될까요?", ja: すべてのフィールドが保存されるか}
  text:
    en: "An empty text takes just two bytes: a tag and a length of zero."
    ko: 빈 문자열은 태그와 길이 `00`, 이렇게 2바이트만 차지합니다.
    ja: 空の文字列は、タグと長さ`00`の2バイトだけです。
  stage: {view: bytes, tab: explained, key: /registry/configmaps/default/hello}
  actions:
  - run: kubectl get configmap hello -o yaml | tail -n 3
  - find: {field: metadata.resourceVersion}
    text:
      en: One of these three fields is empty in etcd. Select its row.
      ko: 이 세 필드 중 하나는 etcd에서 비어 있습니다. 그 행을 선택하세요.
      ja: この3つのフィールドのうち1つは、etcdでは空です。その行を選択してください。
    hints:
    - en: Open the folded fields in `metadata`.
      ko: "`metadata` 안의 접힌 필드를 펼치세요."
      ja: "`metadata`内の折りたたまれたフィールドを開いてください。"
  after:
    en: >-
      kube-apiserver clears *resourceVersion* before it stores an object.
      Yet kubectl printed {object("configmaps", "default", "hello").metadata.resourceVersion}, so the number comes from somewhere else.
    ko: kube-apiserver는 오브젝트를 저장하기 전에 *resourceVersion* 필드를 비웁니다. 그런데도 kubectl은 {object("configmaps", "default", "hello").metadata.resourceVersion} 값을 출력했으니, 이 번호는 다른 곳에서 온 것입니다.
    ja: kube-apiserverは、保存する前に*resourceVersion*を空にします。それでもkubectlは{object("configmaps", "default", "hello").metadata.resourceVersion}と出力しました。この番号の出どころは別にあります。
- title: {en: "Where does the number come from?", ko: "이 번호는 어디서 올까요?", ja: この番号の出どころ}
  text:
    en: "Bypass kube-apiserver, and write the same bytes back. Never do this in a real cluster: etcd does not check values."
    ko: kube-apiserver를 거치지 않고 같은 바이트를 다시 써 봅니다. etcd는 값을 검사하지 않으므로 실제 클러스터에서는 절대 하지 마세요.
    ja: kube-apiserverを通さずに、同じバイト列を書き戻します。etcdは値を検査しないため、実際のクラスターでは絶対に行わないでください。
  stage: {view: bytes, tab: explained, key: /registry/configmaps/default/hello}
  remember: {before: key("/registry/configmaps/default/hello").mod_revision}
  predict:
    question:
      en: Will `resourceVersion` change?
      ko: "`resourceVersion` 값이 바뀔까요?"
      ja: "`resourceVersion`は変わるでしょうか。"
    options:
    - {en: "No, the bytes are the same", ko: 바이트가 같으므로 그대로임, ja: バイト列が同じであるため変わらない}
    - {en: "Yes, it will grow", ko: 더 커짐, ja: 大きくなる}
    right: 2
    why:
      en: It is the revision of the key's last write, which etcd keeps beside the value as *mod_revision*.
      ko: 이 값은 키의 *mod_revision*, 즉 마지막 쓰기의 리비전입니다. etcd는 이를 값과 따로 보관합니다.
      ja: これはキーの*mod_revision*(最後の書き込みのリビジョン)で、etcdが値とは別に保持しています。
  actions:
  - run: K=/registry/configmaps/default/hello; etcdctl get $K --print-value-only | head -c -1 | etcdctl put $K
    text:
      en: Read the value, and put it back
      ko: 값을 읽어서 그대로 다시 쓰세요
      ja: 値を読み込み、そのまま書き戻してください
    stage: {view: keys, key: /registry/configmaps/default/hello}
  - goal: new_commands.exists(c, c.line.contains("kubectl") && c.output.contains(string(key("/registry/configmaps/default/hello").mod_revision)))
    text:
      en: Print the `resourceVersion` with kubectl again
      ko: kubectl로 `resourceVersion` 값을 다시 출력하세요
      ja: kubectlで`resourceVersion`をもう一度出力してください
    unmet:
      en: kubectl's table leaves this field out, so request the whole object.
      ko: kubectl의 표 형식에는 이 필드가 없으므로 오브젝트 전체를 출력하세요.
      ja: kubectlの表形式にこのフィールドはないため、オブジェクト全体を出力してください。
    hints:
    - en: "`-o yaml` prints the whole object."
      ko: "`-o yaml` 옵션을 주면 오브젝트 전체가 출력됩니다."
      ja: "`-o yaml`を付けると、オブジェクト全体が出力されます。"
    - en: Press ↑ twice for the command of the last step.
      ko: ↑ 키를 두 번 누르면 앞 스텝의 명령이 나옵니다.
      ja: ↑キーを2回押すと、前のステップのコマンドが出ます。
    solution: [kubectl get configmap hello -o yaml | tail -n 3]
  evidence: {key: /registry/configmaps/default/hello, part: history}
  after:
    en: It went from {was.before} to {key("/registry/configmaps/default/hello").mod_revision}, though no byte changed.
    ko: '바이트는 그대로인데 번호는 바뀌었습니다: {was.before} → {key("/registry/configmaps/default/hello").mod_revision}'
    ja: バイト列は同じまま、{was.before}から{key("/registry/configmaps/default/hello").mod_revision}に変わりました。
refused:
- step: 5
  goal: 2
  moves:
  - K=/registry/configmaps/default/hello; etcdctl get $K --print-value-only | head -c -1 | etcdctl put $K
  - kubectl get configmap hello
