format: 1
id: bytes-challenge
challenge: true
follows: bytes
title: {en: Read etcd without the API server, ko: API 서버 없이 etcd 읽기, ja: APIサーバーなしでetcdを読む}
track: storage
focused: true
minutes: 5
variables:
- {name: password, kind: password, default: kq7vz2mxw9}
- {name: edits, kind: choice, default: 2, choices: [2, 4, 1, 3]}
- {name: kind, kind: choice, default: LimitRange, choices: [LimitRange, ServiceAccount, ResourceQuota]}
expressions:
  db: key("/registry/secrets/default/db")
world: {members: 1, nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
setup:
- kubectl create secret generic db --from-literal=password=<<password>>
- for n in $(seq <<edits>>); do kubectl label secret db --overwrite checked=$n; done
- >-
  echo '{"apiVersion": "v1", "kind": "<<kind>>", "metadata": {"name": "orders"}}' | kubectl create -f -
- etcdctl get $(etcdctl get --keys-only --prefix /registry/ | grep /default/orders) --print-value-only | head -c -1 > value.bin
- kubectl delete <<kind>> orders
- {fault: crash, member: kube-apiserver}
commands:
- etcdctl get KEY | hexdump -C
- etcdctl get KEY -w fields | grep Revision
- hexdump -C FILE
steps:
- title: {en: Your turn, ko: 직접 해 보기, ja: やってみましょう}
  text:
    en: |-
      The API server is down, so kubectl does not work. Read what you need from the bytes.

      The namespace `default` has a Secret `db`. The file `value.bin` holds another value from etcd, without its key.
    ko: |-
      API 서버가 중지되어 kubectl이 동작하지 않습니다. 필요한 정보를 바이트에서 읽어 내세요.

      `default` 네임스페이스에 `db` 시크릿이 있습니다. `value.bin` 파일에는 etcd의 다른 값이 키 없이 들어 있습니다.
    ja: |-
      APIサーバーが停止していて、kubectlは使えません。必要な情報をバイト列から読んでください。

      名前空間`default`にSecret `db`があります。ファイル`value.bin`には、etcdの別の値がキーなしで入っています。
  stage: {view: overview, tab: copies}
  remember:
    revision: <<db>>.mod_revision
    file: file("~/value.bin")
  goals:
  - text: {en: The `password` in `db`, ko: "`db` 시크릿의 `password` 값", ja: "`db`の`password`の値"}
    enter: '"<<password>>"'
    wrong:
    - enter: '"<<password|base64>>"'
      why:
        en: That is base64, the form in which kubectl prints a Secret. The stored bytes have the password itself.
        ko: kubectl이 시크릿을 출력할 때 쓰는 base64 형식입니다. 저장된 바이트에는 비밀번호가 그대로 들어 있습니다.
        ja: それは、kubectlがSecretの出力に使うbase64の形です。保存されたバイト列には、パスワードがそのまま入っています。
    - enter: '["Opaque", "<<password>>Opaque", "<<password>>..Opaque"]'
      why:
        en: "`Opaque` is the next field, the Secret's type. The byte before a string gives its length."
        ko: "`Opaque` 값은 다음 필드인 시크릿의 타입입니다. 문자열 바로 앞의 바이트가 그 길이입니다."
        ja: "`Opaque`は次のフィールドで、Secretのタイプです。文字列の直前のバイトが、その長さを示します。"
  - text:
      en: The `resourceVersion` that kubectl would print for `db`
      ko: kubectl이 출력할 `db` 시크릿의 `resourceVersion` 값
      ja: kubectlが出力するはずの`db`の`resourceVersion`
    enter: <<db>>.mod_revision
    wrong:
    - enter: <<db>>.create_revision
      why:
        en: That is when the key was created. It has been written again since.
        ko: 키가 생성된 리비전입니다. 그 뒤에도 쓰기가 있었습니다.
        ja: それは、キーが作成されたリビジョンです。その後にも書き込まれています。
    - enter: revision
      why:
        en: That is etcd's counter, which the writes of all keys advance.
        ko: 어느 키에 쓰든 올라가는 etcd 전체의 카운터입니다.
        ja: それはetcd全体のカウンターで、どのキーへの書き込みでも進みます。
    - enter: <<db>>.version
      why:
        en: That is etcd's `version`, which counts the writes of this key. It is not a revision.
        ko: 이 키의 쓰기 횟수를 세는 etcd의 `version` 값입니다. 리비전이 아닙니다.
        ja: それはetcdの`version`で、このキーへの書き込み回数です。リビジョンではありません。
  - text: {en: The kind of the object in `value.bin`, ko: "`value.bin` 파일에 든 오브젝트의 kind", ja: "`value.bin`にあるオブジェクトのkind"}
    enter: '["<<kind>>", "v1 <<kind>>", "v1/<<kind>>"]'
    wrong:
    - enter: '["k8s", "protobuf", "v1"]'
      why:
        en: "`k8s` announces the format, protobuf, and `v1` is the API version. Many kinds share them."
        ko: "`k8s` 글자는 protobuf 형식이라는 표시이고 `v1` 값은 API 버전입니다. 여러 kind에 공통입니다."
        ja: "`k8s`はprotobuf形式の印で、`v1`はAPIバージョンです。どちらも多くのkindに共通です。"
    - enter: '"orders"'
      why:
        en: That is the object's name. Its kind is in the envelope.
        ko: 오브젝트의 이름입니다. kind는 엔벨로프에 있습니다.
        ja: それはオブジェクトの名前です。kindはエンベロープにあります。
  keep:
  - text: {en: "`db` and `value.bin` stay as they are", ko: "`db` 시크릿과 `value.bin` 파일이 그대로 유지됨", ja: "`db`と`value.bin`が元のままである"}
    cel: <<db>> != null && <<db>>.mod_revision == was.revision && file("~/value.bin") == was.file
    lost:
      en: '`{string(file("~/value.bin") == was.file ? "db" : "value.bin")}` has been changed or deleted.'
      ko: '바뀌었거나 삭제됨: `{string(file("~/value.bin") == was.file ? "db" : "value.bin")}`'
      ja: '`{string(file("~/value.bin") == was.file ? "db" : "value.bin")}`が変更または削除されました。'
  hints:
  - en: The Secret's key follows the usual pattern. Read the end of its value, and its `ModRevision`. Then read the start of the file. In a hexdump, a word can continue on the next line.
    ko: 시크릿의 키는 일반 규칙을 따릅니다. 값의 끝부분과 `ModRevision` 값을 읽고, 파일의 앞부분을 읽으세요. hexdump에서는 단어가 다음 줄로 이어질 수 있습니다.
    ja: Secretのキーは通常の規則どおりです。値の末尾と`ModRevision`を読み、次にファイルの先頭を読んでください。hexdumpでは、単語が次の行に続くことがあります。
  - en: |-
      These show the password, the revisions and the bytes of the file:
      `etcdctl get /registry/secrets/default/db | hexdump -C`
      `etcdctl get /registry/secrets/default/db -w fields`
      `hexdump -C value.bin`
    ko: |-
      다음 명령으로 비밀번호, 리비전, 파일의 바이트를 차례로 볼 수 있습니다.
      `etcdctl get /registry/secrets/default/db | hexdump -C`
      `etcdctl get /registry/secrets/default/db -w fields`
      `hexdump -C value.bin`
    ja: |-
      次のコマンドで、パスワード、リビジョン、ファイルのバイト列を順に確認できます。
      `etcdctl get /registry/secrets/default/db | hexdump -C`
      `etcdctl get /registry/secrets/default/db -w fields`
      `hexdump -C value.bin`
solution:
- - etcdctl get /registry/secrets/default/db --print-value-only | hexdump -C | tail -n 5
  - etcdctl get /registry/secrets/default/db -w fields | grep Revision
  - hexdump -C value.bin | head -n 2
also:
- moves:
  - etcdctl get /registry/secrets/default/db | strings
  - etcdctl get /registry/secrets/default/db -w json | jq '.kvs[0].mod_revision'
  - strings value.bin
refused:
# The decoded YAML has the password in base64.
- {goal: 1, moves: [{enter: <<password|base64>>, goal: 1}]}
# The first revision that etcdctl prints is the store's.
- {goal: 2, moves: [{enter: '{revision}', goal: 2}]}
- {keep: 1, moves: [etcdctl put /registry/secrets/default/db guess]}
recap:
  points:
  - en: etcd stores any bytes, and does not interpret them.
    ko: etcd는 어떤 바이트든 저장하며, 그 내용을 해석하지 않습니다.
    ja: etcdはどんなバイト列でも保存し、その内容を解釈しません。
  - en: A protobuf value has the prefix `k8s`, then its type, then the object. Its fields have numbers in place of names.
    ko: protobuf 값은 `k8s` 접두사, 타입, 오브젝트 순서입니다. 필드에는 이름 대신 번호가 쓰입니다.
    ja: protobufの値は、プレフィックス`k8s`、型、オブジェクトの順に並びます。フィールドには、名前の代わりに番号が使われます。
  - en: "`resourceVersion` is not stored in the value. It is the key's `mod_revision`."
    ko: "`resourceVersion` 번호는 값에 저장되지 않습니다. 키의 `mod_revision` 값입니다."
    ja: "`resourceVersion`は値には保存されません。キーの`mod_revision`です。"
  commands:
  - etcdctl get KEY --print-value-only | hexdump -C
  - etcdctl get KEY -w fields | grep Revision
