format: 1
id: read-path
title: {en: The read path, ko: 읽기 경로, ja: 読み込みの経路}
track: reads
builds_on: [cache]
minutes: 6
question:
  en: Does `kubectl get` simply return what is stored in etcd?
  ko: "`kubectl get` 명령은 etcd에 저장된 값을 그대로 돌려줄까요?"
  ja: "`kubectl get`は、etcdに保存された値をそのまま返すのでしょうか。"
world:
  nodes: 0
  controllers: false
  apiserver_flags: --etcd-compaction-interval=0
  encryption: |
    apiVersion: apiserver.config.k8s.io/v1
    kind: EncryptionConfiguration
    resources:
    - resources: [secrets]
      providers:
      - aescbc: {keys: [{name: key1, secret: MDEyMzQ1Njc4OTAxMjM0NTY3ODkwMTIzNDU2Nzg5MDE=}]}
      - identity: {}
setup:
- kubectl create secret generic db --from-literal=password=hunter2
- etcdctl put /registry/secrets/default/legacy '{"apiVersion":"v1","kind":"Secret","metadata":{"name":"legacy","namespace":"default"}}'
steps:
- title:
    en: What does a read go through?
    ko: 읽기는 무엇을 거칠까요?
    ja: 読み込みがたどる経路
  text:
    en: The Secret `db` is stored encrypted, on three members.
    ko: "`db` 시크릿은 멤버 3개에 암호화되어 저장되어 있습니다."
    ja: Secret `db`は、3台のメンバーに暗号化して保存されています。
  stage: {view: overview, phase: request}
  keep:
  - &db
    text:
      en: "`db` is stored encrypted, and can be read"
      ko: "`db` 시크릿이 암호화되어 있고 읽을 수 있음"
      ja: "`db`が暗号化されていて、読み込める"
    cel: readable("/registry/secrets/default/db") && key("/registry/secrets/default/db").provider != ""
    lost:
      en: "`db` is gone, unreadable or no longer encrypted."
      ko: "`db` 시크릿이 없어졌거나, 읽을 수 없거나, 더 이상 암호화되어 있지 않습니다."
      ja: "`db`が消えたか、読み込めないか、暗号化されていません。"
  - &legacy
    text:
      en: "`legacy` is unchanged"
      ko: "`legacy` 시크릿이 그대로임"
      ja: "`legacy`が変更されていない"
    cel: key("/registry/secrets/default/legacy") != null && key("/registry/secrets/default/legacy").mod_revision == was.legacy
    lost:
      en: "`legacy` has been rewritten or deleted. This lesson needs its original value."
      ko: "`legacy` 시크릿이 다시 쓰였거나 삭제되었습니다. 이 실습에는 원래 값이 필요합니다."
      ja: "`legacy`が書き換えられたか、削除されました。このレッスンには元の値が必要です。"
  remember:
    legacy: key("/registry/secrets/default/legacy").mod_revision
  predict:
    question:
      en: How many members read the value?
      ko: 값을 읽는 멤버는 몇 개일까요?
      ja: 値を読み込むメンバーは何台でしょうか。
    options:
    - en: All three
      ko: 3개 모두
      ja: 3台すべて
    - en: A majority
      ko: 과반수
      ja: 過半数
    - en: One
      ko: 1개
      ja: 1台
    right: 3
    why:
      en: One member checks with a majority that it is up to date (*ReadIndex*), and then reads its own copy. This is a *linearizable read*.
      ko: 멤버 하나가 자신이 최신 상태인지 과반수에 확인한 뒤(*ReadIndex*) 자신의 사본을 읽습니다. 이것이 *선형화 가능 읽기*입니다.
      ja: 1台のメンバーが、自分が最新であることを過半数に確認してから(*ReadIndex*)、自分のコピーを読み込みます。これが*線形化可能な読み込み*です。
  actions:
  - run: kubectl get secret db
    cel: new_requests.exists(r, r.verb == "GET" && r.resource == "secrets" && r.name == "db" && r.code == 200 && r.served_by == "etcd")
  - step: read-index
    text:
      en: Step forward until the members exchange messages
      ko: 멤버끼리 메시지를 주고받는 단계까지 진행하세요
      ja: メンバー同士がメッセージを交わすフェーズまで進めてください
  evidence: {phase: read-index}
- title:
    en: Which revision is read?
    ko: 어느 리비전을 읽을까요?
    ja: 読み込まれるリビジョン
  text:
    en: A key can have many revisions, but `kubectl get` does not say which one it wants.
    ko: 키에는 리비전이 여러 개 있을 수 있지만 get 요청은 리비전을 지정하지 않습니다.
    ja: キーには複数のリビジョンがありえますが、getはどれも指定しません。
  stage: {view: overview}
  keep: [*db, *legacy]
  remember:
    revision: key("/registry/secrets/default/db").mod_revision
  actions:
  - goal: key("/registry/secrets/default/db").mod_revision > was.revision
    text:
      en: Give `db` a second revision
      ko: "`db` 시크릿에 두 번째 리비전을 만드세요"
      ja: "`db`に2つ目のリビジョンを作ってください"
    hints:
    - en: Any change will do, such as a label.
      ko: 레이블 추가 등 어떤 변경이든 괜찮습니다.
      ja: ラベルなど、どんな変更でも構いません。
    - en: "`kubectl label secret db app=web`"
      ko: "`kubectl label secret db app=web`"
      ja: "`kubectl label secret db app=web`"
    solution:
    - kubectl label secret db app=web
  - run: kubectl get secret db
    cel: new_requests.exists(r, r.verb == "GET" && r.resource == "secrets" && r.name == "db" && r.code == 200 && r.served_by == "etcd")
  - find: {phase: range}
    text:
      en: Select the phase that chooses between the revisions
      ko: 리비전 중 하나를 고르는 단계를 선택하세요
      ja: リビジョンの1つを選ぶフェーズを選択してください
    hints:
    - en: Only etcd has both.
      ko: 두 리비전을 모두 저장하는 곳은 etcd입니다.
      ja: 両方を保存しているのはetcdです。
    wrong:
    - find: {phase: read-index}
      why:
        en: ReadIndex makes sure that the member is up to date. It looks at no key.
        ko: ReadIndex는 멤버가 최신 상태인지 확인할 뿐 키는 보지 않습니다.
        ja: ReadIndexは、メンバーが最新であることを確認するだけです。キーは見ません。
    - find: {phase: route}
      why:
        en: Route chooses where to read. It knows nothing of the key's revisions.
        ko: ‘경로 선택’은 어디서 읽을지 정합니다. 키의 리비전은 알지 못합니다.
        ja: 「経路選択」は、読み込み先を決めます。キーのリビジョンは知りません。
  advice:
  - when: key("/registry/secrets/default/db").mod_revision == was.revision && new_requests.exists(r, r.verb in ["PUT", "PATCH"] && r.code == 200)
    text:
      en: That update changed nothing, so it added no revision. Add a label.
      ko: 바뀐 내용이 없어 리비전이 추가되지 않았습니다. 레이블을 붙여 보세요.
      ja: 何も変わらなかったため、リビジョンは増えていません。ラベルを付けてください。
  after:
    en: 'etcd finds the revisions in an index in memory, and fetches only the newest. The value is still encrypted: etcd has no encryption key.'
    ko: etcd는 메모리의 인덱스에서 키의 리비전을 찾아 최신 리비전만 가져옵니다. etcd에는 암호화 키가 없으므로 값은 아직 암호문입니다.
    ja: etcdはメモリ上のインデックスでキーのリビジョンを探し、最新のものだけを取り出します。etcdは暗号鍵を持たないため、値はまだ暗号文です。
- title:
    en: Is the response what is stored?
    ko: 응답은 저장된 값과 같을까요?
    ja: 応答は保存された値と同じか
  text:
    en: The Secret `legacy` was put straight into etcd, without a `type`. The default type is `Opaque`.
    ko: "`legacy` 시크릿은 `type` 필드 없이 etcd에 직접 넣은 값입니다. 이 필드의 기본값은 `Opaque`입니다."
    ja: Secret `legacy`は、`type`なしでetcdに直接書き込まれました。`type`のデフォルト値は`Opaque`です。
  stage: {view: overview}
  keep: [*legacy]
  predict:
    question:
      en: After a read, where is `Opaque`?
      ko: 읽고 나면 `Opaque` 값은 어디에 있을까요?
      ja: 読み込んだあと、`Opaque`はどこにあるでしょうか。
    options:
    - en: In the response only
      ko: 응답에만
      ja: 応答だけ
    - en: In the response and in etcd
      ko: 응답과 etcd 모두
      ja: 応答とetcdの両方
    - en: Nowhere
      ko: 어디에도 없음
      ja: どこにもない
    right: 1
    why:
      en: kube-apiserver adds defaults whenever it decodes a value. They reach etcd only with the object's next write.
      ko: kube-apiserver는 값을 디코딩할 때마다 기본값을 채웁니다. etcd에는 그 오브젝트를 다음에 쓸 때 비로소 저장됩니다.
      ja: kube-apiserverはデコードのたびにデフォルト値を補います。etcdに保存されるのは、そのオブジェクトを次に書き込むときです。
  actions:
  - run: kubectl get secret legacy -o yaml | grep type
    cel: new_requests.exists(r, r.verb == "GET" && r.name == "legacy" && r.code == 200 && r.served_by == "etcd") && new_commands.exists(c, c.output.contains("Opaque"))
  - find: {phase: decode}
    text:
      en: Select the phase in which the bytes become an object
      ko: 바이트가 오브젝트로 바뀌는 단계를 선택하세요
      ja: バイト列がオブジェクトになるフェーズを選択してください
    hints:
    - en: Decrypting only gives other bytes.
      ko: 복호화한 결과도 아직 바이트입니다.
      ja: 復号した結果も、まだバイト列です。
    wrong:
    - find: {phase: range}
      why:
        en: etcd returns the bytes there. It does not know what they mean.
        ko: etcd가 바이트를 반환하는 단계입니다. etcd는 그 의미를 알지 못합니다.
        ja: etcdがバイト列を返すフェーズです。etcdはその意味を知りません。
    - find: {phase: decrypt}
      why:
        en: Decrypt turns bytes into other bytes. It knows no fields.
        ko: ‘복호화’는 바이트를 다른 바이트로 바꿀 뿐 필드는 알지 못합니다.
        ja: 「復号」は、バイト列を別のバイト列に変えるだけです。フィールドは扱いません。
  - run: etcdctl get /registry/secrets/default/legacy --print-value-only
    text:
      en: Compare with the stored value
      ko: 저장된 값과 비교하세요
      ja: 保存された値と比べてください
    cel: new_etcd_requests.exists(r, "/registry/secrets/default/legacy" in r.keys && r.values.exists(v, v.contains("legacy")))
  evidence: {output: '"name":"legacy"'}
  claims: ['!key("/registry/secrets/default/legacy").text.contains("Opaque")', 'object("secrets", "default", "legacy").type == "Opaque"']
- title:
    en: Is there a shorter path?
    ko: 더 짧은 경로도 있을까요?
    ja: もっと短い経路
  text:
    en: With `resourceVersion=0`, a client accepts data of any age. kubectl has no flag for it, so `--raw` requests the URL itself.
    ko: "`resourceVersion=0` 조건은 오래된 데이터도 괜찮다는 뜻입니다. kubectl에는 해당 플래그가 없으므로 `--raw` 플래그로 URL을 직접 요청합니다."
    ja: "`resourceVersion=0`は、古いデータでもよいという指定です。kubectlには対応するフラグがないため、`--raw`でURLを直接指定します。"
  stage: {view: overview}
  keep: [*db]
  predict:
    question:
      en: What does this read skip?
      ko: 이 읽기는 무엇을 건너뛸까요?
      ja: この読み込みは何を省くでしょうか。
    options:
    - en: Only ReadIndex
      ko: ReadIndex만
      ja: ReadIndexだけ
    - en: etcd, Decrypt and Decode
      ko: etcd, 복호화, 디코딩
      ja: etcd、復号、デコード
    - en: etcd, but not Decrypt and Decode
      ko: etcd만, 복호화와 디코딩은 거침
      ja: etcdだけで、復号とデコードは行う
    right: 2
    why:
      en: kube-apiserver keeps decrypted, decoded objects in memory, in its *watch cache*. That is fast, but can be stale.
      ko: kube-apiserver는 복호화와 디코딩을 마친 오브젝트를 메모리의 *워치 캐시*(watch cache)에 보관합니다. 빠르지만 오래된 값일 수 있습니다.
      ja: kube-apiserverは、復号とデコードを済ませたオブジェクトをメモリ上の*Watchキャッシュ*(watch cache)に保持します。高速ですが、古いことがあります。
  actions:
  - run: kubectl get --raw '/api/v1/namespaces/default/secrets/db?resourceVersion=0' | jq -c .data
    cel: new_requests.exists(r, r.name == "db" && r.code == 200 && r.served_by == "cache") && new_commands.exists(c, c.status == 0 && c.line.contains("resourceVersion"))
  evidence: {phase: cache}
refused:
# An update that changes nothing adds no revision.
- step: 2
  goal: 1
  moves: [kubectl get secret db -o json | kubectl replace -f -]
