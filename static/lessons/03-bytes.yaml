format: 1
id: bytes
title: {en: Protobuf bytes, ko: Protobuf 바이트, ja: Protobufのバイト列}
track: storage
builds_on: [apply]
minutes: 6
question:
  en: Does etcd store what `kubectl get -o yaml` prints?
  ko: "`kubectl get -o yaml` 명령의 출력이 그대로 etcd에 저장되어 있을까요?"
  ja: "`kubectl get -o yaml`の出力は、そのままetcdに保存されているでしょうか。"
expressions:
  hello: key("/registry/configmaps/default/hello")
  read: new_etcd_requests.exists(r, "/registry/configmaps/default/hello" in r.keys && r.values.exists(v, v != ""))
world: {members: 1, nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
setup:
# Three writes, so that the key's two revisions and the store's all differ. One field manager keeps the value short.
- kubectl create configmap hello --from-literal=color=blue
- kubectl patch configmap hello --field-manager=kubectl-create -p '{"data":{"color":"red"}}'
- kubectl create configmap other
steps:
- title: {en: "Is the value encrypted?", ko: "값은 암호화되어 있을까요?", ja: 値は暗号化されているか}
  text:
    en: etcd holds the ConfigMap `hello`. `hexdump` prints each byte as a number from `00` to `ff`, and on the right as a character.
    ko: etcd에 `hello` 컨피그맵이 저장되어 있습니다. `hexdump` 명령은 각 바이트를 `00`부터 `ff`까지의 16진수로 출력하고, 오른쪽에는 문자로 보여 줍니다.
    ja: etcdには、ConfigMap `hello`が保存されています。`hexdump`は、各バイトを`00`〜`ff`の16進数で出力し、右側には文字で表示します。
  stage: {view: keys}
  remember: {revision: <<hello>>.mod_revision}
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
  - run: etcdctl get /registry/configmaps/default/hello | hexdump -C | tail -n 3
    text:
      en: Print the end of the value
      ko: 값의 끝부분을 출력하세요
      ja: 値の末尾を出力してください
    cel: <<read>>
  keep: &unchanged
  - text: {en: "`hello` stays as it is", ko: "`hello` 컨피그맵이 그대로 유지됨", ja: "`hello`が元のままである"}
    cel: <<hello>> != null && <<hello>>.mod_revision == was.revision
    lost:
      en: "`hello` has been changed or deleted, so it no longer has the bytes that this lesson explains."
      ko: "`hello` 컨피그맵이 바뀌었거나 삭제되어, 이 실습에서 설명하는 바이트와 달라졌습니다."
      ja: "`hello`が変更または削除されたため、このレッスンで説明するバイト列と一致しません。"
  claims:
  - <<hello>>.form == "protobuf" && <<hello>>.text.contains("color\u0012\u0003red")
  evidence: {output: red}
  after:
    en: The bytes around them are *protobuf*, a compact binary format. Encoding is not encryption.
    ko: 그 주변의 바이트는 간결한 바이너리 형식인 *protobuf*입니다. 인코딩은 암호화가 아닙니다.
    ja: 周りのバイトは、コンパクトなバイナリ形式の*protobuf*です。エンコードは暗号化ではありません。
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
    wrong:
    - find: {bytes: {from: 0, to: 3}}
      why:
        en: That is the prefix. It is the same for every type that is stored as protobuf.
        ko: 접두사입니다. protobuf로 저장되는 모든 타입에서 똑같습니다.
        ja: それはプレフィックスです。protobufで保存されるどの型でも同じです。
    - find: {bytes: {from: 4, to: 5}}
      why:
        en: The row is right, but its first two bytes only introduce the value. Select the value in the panel.
        ko: 행은 맞지만, 처음 2바이트는 값의 시작을 알릴 뿐입니다. 패널에서 값을 선택하세요.
        ja: 行は合っていますが、最初の2バイトは値の始まりを示すだけです。パネルで値を選択してください。
  keep: *unchanged
  evidence: {bytes: {from: 6, to: 20}}
  after:
    en: An *envelope* records the API version and the kind, `v1` and `ConfigMap`. The object itself follows, inside it.
    ko: "*엔벨로프*에 API 버전과 kind(`v1`, `ConfigMap`)가 기록됩니다. 오브젝트 자체는 그 안에 이어서 들어 있습니다."
    ja: "*エンベロープ*には、APIバージョンとkind(`v1`と`ConfigMap`)が記録されます。オブジェクト本体は、その中に続きます。"
- title: {en: "Where are the field names?", ko: "필드 이름은 어디에 있을까요?", ja: フィールド名のありか}
  text:
    en: "Protobuf stores a string as a tag, a length and the letters. The tag holds the field's number. `name: hello` becomes the tag `0a`, the length `05`, and five letters."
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
    wrong:
    - find: {bytes: {from: 36, to: 36}}
      why:
        en: That is the tag, which says which field this is.
        ko: 어느 필드인지 나타내는 태그입니다.
        ja: それは、どのフィールドかを示すタグです。
    - find: {bytes: {from: 38, to: 44}}
      why:
        en: Those are the letters of `default`, not its length.
        ko: 글자 수가 아니라 `default` 값의 글자 자체입니다.
        ja: それは文字数ではなく、`default`の文字そのものです。
    - find: {bytes: {from: 27, to: 33}}
      why:
        en: That belongs to `name`, not to the namespace.
        ko: 네임스페이스가 아니라 `name` 필드의 바이트입니다.
        ja: それは名前空間ではなく、`name`のバイトです。
  keep: *unchanged
  claims:
  - <<hello>>.text.contains("\n\u0005hello") && <<hello>>.text.contains("\u001a\u0007default")
  evidence: {field: metadata.namespace}
  after:
    en: The word `namespace` is not stored. The tag `1a` means field 3; only the definition of the type names that field.
    ko: "`namespace` 단어는 저장되지 않습니다. 태그 `1a`의 뜻은 3번 필드이고, 그 이름은 타입 정의를 가진 프로그램만 압니다."
    ja: "`namespace`という語は保存されません。タグ`1a`は3番のフィールドを表し、その名前は型の定義を持つプログラムだけが知っています。"
- title: {en: "Is every field stored?", ko: "모든 필드가 저장될까요?", ja: すべてのフィールドが保存されるか}
  text:
    en: "An empty string takes just two bytes: a tag and a length of zero."
    ko: 빈 문자열은 태그와 길이 `00`, 이렇게 2바이트만 차지합니다.
    ja: 空の文字列は、タグと長さ`00`の2バイトだけです。
  stage: {view: bytes, tab: explained, key: /registry/configmaps/default/hello}
  actions:
  - run: kubectl get configmap hello -o yaml | tail -n 3
    # kubectl's table sends the same request, but leaves these fields out.
    cel: >-
      new_requests.exists(r, r.verb == "GET" && r.resource == "configmaps" && r.code == 200)
      && new_commands.exists(c, c.output.contains(string(was.revision)))
  - find: {field: metadata.resourceVersion}
    text:
      en: One of `namespace`, `resourceVersion` and `uid` is empty in etcd. Select its row.
      ko: "`namespace`, `resourceVersion`, `uid` 필드 중 하나는 etcd에서 비어 있습니다. 그 행을 선택하세요."
      ja: "`namespace`、`resourceVersion`、`uid`のうち1つは、etcdでは空です。その行を選択してください。"
    hints:
    - en: Open the folded fields in `metadata`.
      ko: "`metadata` 안의 접힌 필드를 펼치세요."
      ja: "`metadata`内の折りたたまれたフィールドを開いてください。"
    wrong:
    - find: [{field: metadata.namespace}, {field: metadata.uid}]
      why:
        en: That field is stored as kubectl printed it. An empty one has the length `00`.
        ko: 이 필드는 kubectl이 출력한 그대로 저장되어 있습니다. 빈 필드는 길이가 `00`입니다.
        ja: そのフィールドは、kubectlの出力どおりに保存されています。空のフィールドは、長さが`00`です。
    - find: [{field: metadata.generateName}, {field: metadata.selfLink}]
      why:
        en: That field is empty too, but it is not one of the three.
        ko: 이 필드도 비어 있지만, 세 필드 중 하나가 아닙니다.
        ja: そのフィールドも空ですが、3個のどれでもありません。
  - run: etcdctl get /registry/configmaps/default/hello -w fields | grep Revision
    text:
      en: Print the revisions that etcd returns with the value
      ko: etcd가 값과 함께 반환하는 리비전을 출력하세요
      ja: etcdが値と一緒に返すリビジョンを出力してください
    cel: >-
      new_etcd_requests.exists(r, "/registry/configmaps/default/hello" in r.keys)
      && new_commands.exists(c, c.output.contains(string(was.revision)))
  - enter: '["ModRevision", "mod_revision", "mod revision"]'
    text:
      en: kubectl printed the `resourceVersion` {was.revision}. Enter the name that etcd gives this number.
      ko: kubectl이 출력한 `resourceVersion` 값은 {was.revision}입니다. etcd에서 이 번호의 이름을 입력하세요.
      ja: kubectlが出力した`resourceVersion`は{was.revision}です。etcdでのこの番号の名前を入力してください。
    hints:
    - en: Find the line with {was.revision}. Its name is on the left.
      ko: 값이 {was.revision}인 줄을 찾으세요. 이름은 왼쪽에 있습니다.
      ja: 値が{was.revision}の行を探してください。名前は左側にあります。
    wrong:
    - enter: '["CreateRevision", "create_revision"]'
      why:
        en: That is when the key was created. It has been written again since.
        ko: 키가 생성된 리비전입니다. 그 뒤에 쓰기가 한 번 더 있었습니다.
        ja: それは、キーが作成されたリビジョンです。その後、もう一度書き込まれています。
    - enter: '"Revision"'
      why:
        en: That is etcd's counter, which the writes of all keys advance.
        ko: 어느 키에 쓰든 올라가는 etcd 전체의 카운터입니다.
        ja: それはetcd全体のカウンターで、どのキーへの書き込みでも進みます。
    - enter: was.revision
      why:
        en: That is the number. Enter the name beside it.
        ko: 번호가 아니라 그 옆의 이름을 입력하세요.
        ja: 番号ではなく、その横の名前を入力してください。
  keep: *unchanged
  claims:
  - object("configmaps", "default", "hello").metadata.resourceVersion == string(<<hello>>.mod_revision)
  - <<hello>>.create_revision < was.revision && was.revision < revision
  evidence: {output: '{was.revision}'}
  after:
    en: "kube-apiserver stores *resourceVersion* empty. On each read, it fills in the key's *mod_revision*: the revision of its last write."
    ko: kube-apiserver는 오브젝트를 저장하기 전에 *resourceVersion* 필드를 비웁니다. 읽을 때는 키의 *mod_revision*, 즉 마지막 쓰기의 리비전으로 채웁니다.
    ja: kube-apiserverは、保存する前に*resourceVersion*を空にします。読み込むときに、キーの*mod_revision*(最後の書き込みのリビジョン)を入れます。
also:
- {step: 1, moves: [etcdctl get /registry/configmaps/default/hello | strings]}
- {step: 4, moves: [kubectl get cm -o json, etcdctl get /registry/configmaps/default/hello -w json]}
refused:
- {step: 1, goal: 1, moves: [kubectl get configmap hello -o yaml]}
- {step: 4, keep: 1, moves: [kubectl delete configmap hello]}
- {step: 4, goal: 1, moves: [kubectl get configmap hello]}
