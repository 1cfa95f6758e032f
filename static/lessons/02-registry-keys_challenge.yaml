format: 1
id: registry-keys-challenge
challenge: true
follows: registry-keys
title: {en: Find a team's keys, ko: 팀의 키 찾기, ja: チームのキーを探す}
track: storage
focused: true
minutes: 5
variables:
- {name: team, kind: choice, default: billing, choices: [billing, search, mail]}
- {name: service, kind: name, default: gateway}
- {name: count, kind: choice, default: 7, choices: [7, 5, 8, 6]}
expressions:
  own: keys("/registry/configmaps/<<team>>/")
  absent: key("/registry/configmaps/<<team>>-test/flags") == null
  stored: readable("/registry/configmaps/<<team>>-test/flags")
  gone: was.keys.filter(k, key(k) == null)
world: {members: 1, nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
setup:
- for space in <<team>> <<team>>-test; do kubectl create namespace $space; kubectl -n $space create service clusterip <<service>> --tcp=80; done
- for name in $(echo alerts cache limits locale logging routes theme users | cut -d ' ' -f 1-<<count>>); do kubectl -n <<team>> create configmap $name; done
- for name in cache limits; do kubectl -n <<team>>-test create configmap $name; done
commands:
- etcdctl get --keys-only --prefix PREFIX
- etcdctl get --keys-only --prefix /registry/ | grep NAME
- kubectl create configmap NAME -n NAMESPACE
steps:
- title: {en: Your turn, ko: 직접 해 보기, ja: やってみましょう}
  text:
    en: A team wants to know what etcd holds for its namespace `<<team>>`. Answer the two questions. Then use kubectl to create the object that the third goal names.
    ko: 한 팀이 `<<team>>` 네임스페이스의 데이터가 etcd에 어떻게 저장되어 있는지 조사하고 있습니다. 두 질문에 답한 다음, 세 번째 목표의 오브젝트를 kubectl로 생성하세요.
    ja: あるチームが、名前空間`<<team>>`のデータをetcdで調べています。2つの質問に答えてから、3番目の目標のオブジェクトをkubectlで作成してください。
  stage: {view: overview, tab: keys, key: /registry/namespaces/}
  remember:
    keys: keys("/registry/configmaps/<<team>>") + keys("/registry/services/specs/<<team>>")
  goals:
  - text:
      en: The number of ConfigMap keys in `<<team>>`
      ko: "`<<team>>` 네임스페이스에 있는 컨피그맵 키의 개수"
      ja: "`<<team>>`にあるConfigMapのキーの数"
    enter: size(<<own>>)
    wrong:
    - enter: size(keys("/registry/configmaps/<<team>>"))
      why:
        en: That also counts another namespace, whose name starts with `<<team>>`.
        ko: 이름이 `<<team>>` 문자열로 시작하는 다른 네임스페이스까지 센 값입니다.
        ja: それは、名前が`<<team>>`で始まる別の名前空間も含めた数です。
    - enter: 2 * size(<<own>>)
      why:
        en: That counts lines. etcdctl prints an empty line after each key.
        ko: 줄 수를 센 값입니다. etcdctl은 키마다 빈 줄을 하나씩 출력합니다.
        ja: それは行数です。etcdctlは、各キーの後に空行を出力します。
  - text:
      en: The whole key of the Service `<<service>>` in `<<team>>`
      ko: "`<<team>>` 네임스페이스에 있는 `<<service>>` 서비스의 전체 키"
      ja: "`<<team>>`にあるService `<<service>>`の完全なキー"
    enter: '"/registry/services/specs/<<team>>/<<service>>"'
    wrong:
    - enter: '"/registry/services/<<team>>/<<service>>"'
      why:
        en: That follows the usual pattern, but etcd has no such key. Services are an exception too.
        ko: 일반 규칙에는 맞지만 etcd에 그런 키는 없습니다. 서비스도 예외입니다.
        ja: 通常の規則どおりですが、etcdにそのキーはありません。Serviceも例外です。
    - enter: '"/registry/services/specs/<<team>>-test/<<service>>"'
      why:
        en: That Service has the same name, but is in another namespace.
        ko: 이름은 같지만 다른 네임스페이스의 서비스입니다.
        ja: 名前は同じですが、別の名前空間のServiceです。
    - enter: '["registry/", "/", ""].map(p, p + "services/specs/<<team>>/<<service>>")'
      why:
        en: The start is missing. A key begins with `/registry/`.
        ko: 앞부분이 빠졌습니다. `/registry/`부터 입력하세요.
        ja: 先頭が欠けています。`/registry/`から入力してください。
  - text:
      en: An object is stored under `/registry/configmaps/<<team>>-test/flags`
      ko: "`/registry/configmaps/<<team>>-test/flags` 키에 오브젝트가 저장됨"
      ja: "`/registry/configmaps/<<team>>-test/flags`にオブジェクトが保存されている"
    cel: <<stored>>
    now:
      en: '{string(<<absent>> ? "there is no such key." : <<stored>> ? "it is stored." : "the key exists, but does not hold that object.")}'
      ko: '{string(<<absent>> ? "이 키가 없습니다." : <<stored>> ? "저장되어 있습니다." : "키는 있지만 값이 해당 오브젝트가 아닙니다.")}'
      ja: '{string(<<absent>> ? "このキーはありません。" : <<stored>> ? "保存されています。" : "キーはありますが、値がそのオブジェクトではありません。")}'
  keep:
  - text:
      en: The new key is not written with etcdctl
      ko: 새 키를 etcdctl로 직접 쓰지 않음
      ja: 新しいキーをetcdctlで直接書き込まない
    cel: '!changes.exists(c, c.writer == "etcdctl" && key(c.key) != null && c.key == "/registry/configmaps/<<team>>-test/flags" && key(c.key).mod_revision == c.revision)'
    lost:
      en: etcdctl has written that key directly, so kubectl cannot create the object.
      ko: etcdctl로 키를 직접 써서 kubectl로 오브젝트를 생성할 수 없습니다.
      ja: etcdctlでキーを直接書き込んだため、kubectlでオブジェクトを作成できません。
  - text: {en: The team's objects stay, ko: 팀의 오브젝트가 유지됨, ja: チームのオブジェクトが残っている}
    cel: <<gone>> == []
    lost:
      en: 'Deleted: {<<gone>>}'
      ko: '삭제된 키: {<<gone>>}'
      ja: '削除されたキー: {<<gone>>}'
  - text: {en: No namespace of the team is deleted, ko: 팀의 네임스페이스가 삭제되지 않음, ja: チームの名前空間が削除されていない}
    cel: '["<<team>>", "<<team>>-test"].all(n, readable("/registry/namespaces/" + n) && object("namespaces", "", n).status.phase == "Active")'
    lost:
      en: A namespace is gone or is being deleted, so nothing can be created in it.
      ko: 네임스페이스가 없어졌거나 삭제 중이어서 그 안에 오브젝트를 생성할 수 없습니다.
      ja: 名前空間がなくなったか削除中のため、その中には何も作成できません。
  advice:
  - when: <<absent>> && keys("/registry/configmaps/").exists(k, k.endsWith("/flags"))
    text:
      en: That `flags` is in another namespace. Read the namespace from the key, and pass it with `-n`.
      ko: "`flags` 컨피그맵이 다른 네임스페이스에 생성되었습니다. 키에서 네임스페이스를 확인해 `-n` 옵션으로 지정하세요."
      ja: "`flags`が別の名前空間に作成されました。キーから名前空間を確認し、`-n`で指定してください。"
  hints:
  - en: Count with a prefix that ends in `/`. Search all keys for the Service's name. The last key tells you the type, the namespace and the name to give to `kubectl create`.
    ko: "`/` 문자로 끝나는 접두사로 개수를 세고, 전체 키에서 서비스 이름을 검색하세요. 마지막 키에는 `kubectl create` 명령에 줄 종류, 네임스페이스, 이름이 들어 있습니다."
    ja: "`/`で終わるプレフィックスで数え、すべてのキーからServiceの名前を検索してください。最後のキーからは、`kubectl create`に渡す種類、名前空間、名前が分かります。"
  - en: |-
      List the keys in the namespace, and create the object:
      `etcdctl get --keys-only --prefix /registry/ | grep /<<team>>/`
      `kubectl create configmap flags -n <<team>>-test`
    ko: |-
      네임스페이스의 키를 나열하고 오브젝트를 생성하세요.
      `etcdctl get --keys-only --prefix /registry/ | grep /<<team>>/`
      `kubectl create configmap flags -n <<team>>-test`
    ja: |-
      名前空間のキーを表示し、オブジェクトを作成してください。
      `etcdctl get --keys-only --prefix /registry/ | grep /<<team>>/`
      `kubectl create configmap flags -n <<team>>-test`
solution:
- - etcdctl get --keys-only --prefix /registry/configmaps/<<team>>/
  - etcdctl get --keys-only --prefix /registry/ | grep <<service>>
  - kubectl create configmap flags --namespace <<team>>-test
also:
# One search answers both questions, and a manifest creates the object.
- moves:
  - etcdctl get --keys-only --prefix /registry/ | grep /<<team>>/
  - >-
    echo '{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "flags", "namespace": "<<team>>-test"}}'
    | kubectl apply -f -
refused:
# The object is created in the namespace of the questions.
- {goal: 3, moves: [kubectl -n <<team>> create configmap flags]}
# Without the final slash, the prefix also matches the other namespace.
- {goal: 1, moves: [{enter: '{size(keys("/registry/configmaps/<<team>>"))}', goal: 1}]}
# The usual pattern does not hold for a Service.
- {goal: 2, moves: [{enter: /registry/services/<<team>>/<<service>>, goal: 2}]}
# A key alone is not an object.
- {keep: 1, moves: [etcdctl put /registry/configmaps/<<team>>-test/flags on]}
recap:
  points:
  - en: A key is usually `/registry/RESOURCE/NAMESPACE/NAME`. Nodes and Services are among the exceptions, so search by name.
    ko: 키는 보통 `/registry/종류/네임스페이스/이름` 형식입니다. 노드, 서비스 같은 예외가 있으니 이름으로 검색하세요.
    ja: キーは通常`/registry/種類/名前空間/名前`の形です。NodeやServiceなどの例外があるため、名前で検索してください。
  - en: etcd has no folders. End a prefix with `/`, or it also matches longer names.
    ko: etcd에는 폴더가 없습니다. 접두사를 `/` 문자로 끝내지 않으면 더 긴 이름도 함께 조회됩니다.
    ja: etcdにフォルダーはありません。プレフィックスを`/`で終えないと、より長い名前にも一致します。
  - en: Creating one object can write several keys, and not every key is an object.
    ko: 오브젝트 하나를 생성해도 여러 키에 쓰기가 일어날 수 있고, 모든 키가 오브젝트인 것은 아닙니다.
    ja: 1個のオブジェクトの作成で、複数のキーが書き込まれることがあります。すべてのキーがオブジェクトとは限りません。
  commands:
  - etcdctl get --keys-only --prefix /registry/RESOURCE/
  - etcdctl get --keys-only --prefix / | grep NAME
