format: 1
id: bytes
title: {en: Protobuf bytes, ko: Protobuf 바이트, ja: Protobufのバイト列}
track: storage
focused: true
builds_on: [registry-keys]
teaches: [envelope, mod-revision]
minutes: 7
question:
  en: Does etcd store what `kubectl get -o yaml` prints?
  ko: etcd는 `kubectl get -o yaml` 명령의 출력을 그대로 저장할까요?
  ja: "`kubectl get -o yaml`の出力が、そのままetcdに入っている？"
expressions:
  shirt: key("/registry/configmaps/default/shirt")
  damaged: keys("/registry/configmaps/default/").filter(k, !readable(k))
world: {members: 1, nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
setup:
# Three writes, so that the key's two revisions and the store's all differ. One field manager keeps the value short.
- kubectl create configmap shirt --from-literal=color=blue
- kubectl patch configmap shirt --field-manager=kubectl-create -p '{"data":{"color":"red"}}'
- kubectl create configmap mug --from-literal=color=white
steps:
- title: {en: "What is in a value?", ko: "값에는 무엇이 들어 있을까요?", ja: 値には何が入っているか}
  text:
    en: Your shop has the ConfigMap `shirt`. Add `| hexdump -C` to a command to see each byte of its output as a number, and on the right as a character.
    ko: 상점에 `shirt` 컨피그맵이 있습니다. 명령 뒤에 `| hexdump -C`를 붙이면 출력의 각 바이트가 숫자로 나오고, 오른쪽에는 문자로 나옵니다.
    ja: ショップにConfigMap `shirt`があります。コマンドに`| hexdump -C`を付けると、出力の各バイトが数値で表示され、右側には文字で表示されます。
  stage: &keys {view: overview, tab: keys, key: /registry/configmaps/default/, field: data}
  remember: {revision: <<shirt>>.mod_revision}
  predict:
    question:
      en: You send it as JSON. How is it stored?
      ko: JSON으로 보낸 오브젝트는 어떻게 저장될까요?
      ja: JSONで送ったオブジェクトは、どう保存されるでしょうか。
    options:
    - {en: As JSON, ko: JSON으로, ja: JSONのまま}
    - {en: As YAML, ko: YAML로, ja: YAMLで}
    - {en: In a binary format, ko: 바이너리 형식으로, ja: バイナリ形式で}
    right: 3
    why:
      en: "The API server encodes it as *protobuf*. Words such as `red` stay readable: encoding is not encryption."
      ko: API 서버는 오브젝트를 *protobuf*로 인코딩합니다. `red` 같은 단어는 그대로 보입니다. 인코딩은 암호화가 아닙니다.
      ja: APIサーバーは*protobuf*にエンコードします。`red`などの単語は読めるままです。エンコードは暗号化ではありません。
  actions:
  - goal: new_etcd_requests.exists(r, "/registry/configmaps/default/shirt" in r.keys && r.values.exists(v, v != ""))
    text:
      en: Read `shirt` with etcdctl, as bytes
      ko: etcdctl로 `shirt`의 바이트를 읽어 보세요
      ja: etcdctlで`shirt`のバイト列を読んでください
    hints:
    - {en: &get-registry-1 "`etcdctl get /registry/configmaps/default/shirt | hexdump -C`", ko: *get-registry-1, ja: *get-registry-1}
    solution: &dump [etcdctl get /registry/configmaps/default/shirt | hexdump -C]
    taps: [{text: {en: Read it, ko: 읽기, ja: 読み込む}, moves: *dump}]
  keep: &unchanged
  - text: {en: "`shirt` stays as it is", ko: "`shirt` 컨피그맵이 그대로 있음", ja: "`shirt`がそのまま残っている"}
    cel: <<shirt>> != null && <<shirt>>.mod_revision == was.revision
    lost:
      en: "`shirt` has been changed or deleted."
      ko: "`shirt` 컨피그맵이 변경되거나 삭제되었습니다."
      ja: "`shirt`が変更または削除されました。"
  advice:
  - when: last_command.exists(c, c.line.contains("kubectl get"))
    text:
      en: kubectl shows a decoded object. For the stored bytes, use `etcdctl get KEY`.
      ko: kubectl은 디코딩된 오브젝트를 보여 줍니다. 저장된 바이트는 `etcdctl get KEY` 명령으로 읽으세요.
      ja: kubectlが表示するのは、デコード後のオブジェクトです。保存されたバイト列は`etcdctl get KEY`で読んでください。
  - &nothing
    when: last_command.exists(c, c.line.contains("etcdctl get") && c.status == 0 && c.output == "")
    text:
      en: No output means no such key. Check its spelling.
      ko: 출력이 없으면 그런 키가 없다는 뜻입니다. 철자를 확인하세요.
      ja: 出力がないのは、そのキーがないためです。つづりを確認してください。
  claims:
  - <<shirt>>.form == "protobuf" && <<shirt>>.text.contains("color\u0012\u0003red")
  evidence: {output: red}
- title: {en: "Where are the field names?", ko: "필드 이름은 어디에 있을까요?", ja: フィールド名はどこにあるか}
  text:
    en: |-
      The picture explains the same bytes. After the prefix `k8s`, an *envelope* gives the object's type, and then the object.

      Each string is a tag, a length and its letters: `name: shirt` is `0a`, `05` and five letters.
    ko: |-
      그림은 같은 바이트를 풀어서 보여 줍니다. `k8s` 접두사 뒤의 *엔벨로프*에는 오브젝트의 타입과 오브젝트가 차례로 들어 있습니다.

      문자열은 태그, 길이, 글자로 이루어집니다. `name: shirt` 필드는 `0a`, `05`, 그리고 다섯 글자입니다.
    ja: |-
      図は、同じバイト列を読み解いたものです。プレフィックス`k8s`に続く*エンベロープ*に、オブジェクトの型と本体が入っています。

      文字列は、タグ、長さ、文字の順に並びます。`name: shirt`は、`0a`、`05`、そして5文字です。
  stage: {view: bytes, tab: explained, key: /registry/configmaps/default/shirt, field: metadata.name}
  actions:
  - find: {field: metadata.namespace}
    text:
      en: Open the folded fields after `name`, and select the namespace
      ko: "`name` 뒤에 접혀 있는 필드를 펼치고 네임스페이스를 선택하세요"
      ja: "`name`の後ろの折りたたまれたフィールドを開き、名前空間を選んでください"
    caption: {en: "Where is the namespace?", ko: "네임스페이스는 어디에 있을까요?", ja: 名前空間はどこにあるでしょうか。}
    hints:
    - {en: Press the row “7 more fields”., ko: ‘그 외 필드 7개’ 행을 누르세요., ja: 「ほかのフィールド7個」の行を押してください。}
    wrong:
    - find: {field: metadata.name}
      why: {en: That is the name., ko: 그것은 이름입니다., ja: それは名前です。}
  - enter: '["1a", "0x1a"]'
    text: {en: "Which byte is its tag?", ko: "그 필드의 태그는 어떤 바이트일까요?", ja: そのタグのバイトを入力してください。}
    hints:
    - {en: It is the first byte of the row., ko: 그 행의 첫 바이트입니다., ja: その行の最初のバイトです。}
    wrong:
    - enter: '["07", "7"]'
      why: {en: That is the length of `default`., ko: 그것은 `default` 문자열의 길이입니다., ja: それは`default`の長さです。}
    - enter: '"0a"'
      why: {en: That is the tag of `name`., ko: 그것은 `name` 필드의 태그입니다., ja: それは`name`のタグです。}
  keep: *unchanged
  claims:
  - <<shirt>>.text.contains("\n\u0005shirt") && <<shirt>>.text.contains("\u001a\u0007default")
  after:
    en: The word `namespace` is not stored. The tag `1a` means field 3; only the definition of the type names that field.
    ko: "`namespace`라는 단어는 저장되지 않습니다. 태그 `1a`의 뜻은 3번 필드이고, 그 이름은 타입 정의에만 있습니다."
    ja: "`namespace`という語は保存されません。タグ`1a`は3番のフィールドを表し、その名前は型の定義にしかありません。"
- title: {en: "Is every field stored?", ko: "모든 필드가 저장될까요?", ja: すべてのフィールドが保存されるか}
  text:
    en: "An empty string takes just two bytes: a tag and a length of zero."
    ko: 빈 문자열은 태그와 길이 `00`, 이렇게 2바이트만 차지합니다.
    ja: 空の文字列は、タグと長さ`00`の2バイトだけです。
  stage: {view: bytes, tab: explained, key: /registry/configmaps/default/shirt}
  actions:
  # kubectl's table sends the same request, but leaves this field out.
  - goal: >-
      new_requests.exists(r, r.verb == "GET" && r.resource == "configmaps" && r.code == 200)
      && new_commands.exists(c, c.output.contains(string(was.revision)))
    text:
      en: Print `shirt` as YAML with kubectl
      ko: kubectl로 `shirt` 컨피그맵을 YAML로 출력하세요
      ja: kubectlで`shirt`をYAMLとして表示してください
    hints:
    - {en: &get-configmap-2 "`kubectl get configmap shirt -o yaml`", ko: *get-configmap-2, ja: *get-configmap-2}
    solution: &print [kubectl get configmap shirt -o yaml]
    taps: [{text: {en: Print it, ko: 출력, ja: 表示}, moves: *print}]
  - find: {field: metadata.resourceVersion}
    text:
      en: One of `namespace`, `resourceVersion` and `uid` is empty in etcd. Select its row.
      ko: "`namespace`, `resourceVersion`, `uid` 필드 중 하나는 etcd에서 비어 있습니다. 그 행을 선택하세요."
      ja: "`namespace`、`resourceVersion`、`uid`のうち1つは、etcdでは空です。その行を選択してください。"
    caption:
      en: "Which is empty in etcd: `namespace`, `resourceVersion` or `uid`?"
      ko: "`namespace`, `resourceVersion`, `uid` 중 etcd에서 비어 있는 것은 무엇일까요?"
      ja: "`namespace`、`resourceVersion`、`uid`のうち、etcdで空なのはどれでしょうか。"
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
  - run: etcdctl get /registry/configmaps/default/shirt -w fields | grep Revision
    text:
      en: Print the revisions that etcd returns with the value
      ko: etcd가 값과 함께 반환하는 리비전을 출력하세요
      ja: etcdが値と一緒に返すリビジョンを出力してください
  - enter: '["ModRevision", "mod_revision", "mod revision"]'
    text:
      en: kubectl printed the `resourceVersion` {was.revision}. Enter the name that etcd gives this number.
      ko: kubectl이 출력한 `resourceVersion` 값은 {was.revision}입니다. etcd에서 이 번호의 이름을 입력하세요.
      ja: kubectlが出力した`resourceVersion`は{was.revision}です。etcdでのこの番号の名前を入力してください。
    caption:
      en: kubectl printed {was.revision}. What does etcd call this number?
      ko: kubectl이 출력한 값은 {was.revision}입니다. etcd는 이 숫자를 무엇이라고 부를까요?
      ja: kubectlは{was.revision}と表示しました。etcdでは、この数値を何と呼ぶでしょうか。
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
  - object("configmaps", "default", "shirt").metadata.resourceVersion == string(<<shirt>>.mod_revision)
  - <<shirt>>.create_revision < was.revision && was.revision < revision
  evidence: {field: metadata.resourceVersion}
  after:
    en: etcd keeps the *mod_revision* beside the value. The API server fills it in on each read.
    ko: etcd는 *mod_revision*을 값과 별도로 보관합니다. API 서버가 읽을 때마다 이 숫자를 채워 넣습니다.
    ja: etcdは*mod_revision*を値とは別に持っています。APIサーバーが、読み込むたびにこの数値を埋めます。
- title: {en: "Does etcd check the bytes?", ko: "etcd는 바이트를 검사할까요?", ja: etcdはバイト列を検査するか}
  text:
    en: "`etcdctl put KEY VALUE` writes to etcd directly, and `etcdctl del KEY` deletes a key. Never experiment on a real cluster."
    ko: "`etcdctl put KEY VALUE` 명령은 etcd에 직접 쓰고, `etcdctl del KEY` 명령은 키를 삭제합니다. 실제 클러스터에서는 실험하지 마세요."
    ja: "`etcdctl put KEY VALUE`はetcdに直接書き込み、`etcdctl del KEY`はキーを削除します。実際のクラスターでは試さないでください。"
  stage: *keys
  predict:
    question:
      en: You overwrite one ConfigMap with a word. What fails?
      ko: 컨피그맵 하나를 임의의 단어로 덮어씁니다. 무엇이 실패할까요?
      ja: ConfigMapの1つを適当な単語で上書きします。何が失敗するでしょうか。
    options:
    - {en: The write, ko: 그 쓰기, ja: その書き込み}
    - {en: Only reading that ConfigMap, ko: 그 컨피그맵 읽기만, ja: そのConfigMapの読み込みだけ}
    - {en: The whole list of ConfigMaps, ko: 컨피그맵 목록 전체, ja: ConfigMapのリスト全体}
    right: 3
    why:
      en: etcd stores any bytes. The API server cannot decode them, and does not return an incomplete list.
      ko: etcd는 어떤 바이트든 저장합니다. API 서버는 그것을 디코딩하지 못하고, 불완전한 목록은 반환하지 않습니다.
      ja: etcdはどんなバイト列でも保存します。APIサーバーはそれをデコードできず、欠けたリストは返しません。
  actions:
  - goal: <<damaged>> != []
    text:
      en: Overwrite the key of `mug` with any word
      ko: "`mug`의 키를 아무 단어로나 덮어쓰세요"
      ja: "`mug`のキーを、好きな単語で上書きしてください"
    hints:
    - {en: &put-registry-3 "`etcdctl put /registry/configmaps/default/mug oops`", ko: *put-registry-3, ja: *put-registry-3}
    solution: &damage [etcdctl put /registry/configmaps/default/mug oops]
    taps: [{text: {en: Overwrite it, ko: 덮어쓰기, ja: 上書きする}, moves: *damage}]
  - goal: new_requests.exists(r, r.resource == "configmaps" && r.verb == "GET" && r.name == "" && r.code == 500)
    text:
      en: List the ConfigMaps with kubectl
      ko: kubectl로 컨피그맵 목록을 조회하세요
      ja: kubectlでConfigMapのリストを取得してください
    reveals: true
    hints:
    - {en: "`kubectl get configmaps`", ko: "`kubectl get configmaps`", ja: "`kubectl get configmaps`"}
    solution: &list [kubectl get configmaps]
    taps: [{text: {en: List them, ko: 목록 조회, ja: リストを取得する}, moves: *list}]
  - goal: <<damaged>> == [] && new_requests.exists(r, r.resource == "configmaps" && r.verb == "GET" && r.name == "" && r.code == 200)
    text:
      en: Delete the damaged key, and list them again
      ko: 손상된 키를 삭제하고 목록을 다시 조회하세요
      ja: 壊れたキーを削除して、もう一度リストを取得してください
    hints:
    - en: Run `etcdctl del /registry/configmaps/default/mug`, and then `kubectl get configmaps`.
      ko: "`etcdctl del /registry/configmaps/default/mug` 명령을 실행한 뒤 `kubectl get configmaps` 명령을 실행하세요."
      ja: "`etcdctl del /registry/configmaps/default/mug`の後、`kubectl get configmaps`を実行してください。"
    solution: &repair [etcdctl del /registry/configmaps/default/mug, kubectl get configmaps]
    taps: [{text: {en: Delete and list, ko: 삭제하고 조회하기, ja: 削除してリストを取得する}, moves: *repair}]
  keep: *unchanged
  advice:
  - when: last_command.exists(c, c.line.contains("kubectl delete") && c.status != 0)
    text:
      en: A normal delete must decode the value too. Use etcdctl.
      ko: 일반 삭제도 값을 디코딩해야 합니다. etcdctl을 사용하세요.
      ja: 通常の削除にも、値のデコードが必要です。etcdctlを使ってください。
  - when: <<damaged>> == [] && last_command.exists(c, c.line.contains("etcdctl put") && c.status == 0)
    text:
      en: That wrote another key. Use `/registry/configmaps/default/mug`.
      ko: 다른 키에 썼습니다. `/registry/configmaps/default/mug` 키를 사용하세요.
      ja: 別のキーに書き込みました。`/registry/configmaps/default/mug`を使ってください。
  evidence: {output: shirt}
also:
- {step: 1, moves: [etcdctl get /registry/configmaps/default/shirt | strings]}
- {step: 3, moves: [kubectl get cm -o json, etcdctl get /registry/configmaps/default/shirt -w fields | grep Revision]}
refused:
- {step: 1, goal: 1, moves: [kubectl get cm shirt | hexdump -C]}
- {step: 1, goal: 1, moves: [etcdctl get shirt | hexdump -C]}
- {step: 3, keep: 1, moves: [kubectl delete configmap shirt]}
- {step: 3, goal: 1, moves: [kubectl get configmap shirt]}
- {step: 4, goal: 1, moves: [etcdctl put mug oops]}
- {step: 4, goal: 3, moves: [etcdctl put /registry/configmaps/default/mug oops, kubectl get configmaps, kubectl delete configmap mug]}
