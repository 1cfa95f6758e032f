format: 1
id: read-path
title:
  en: The read path
  ko: 읽기 경로
  ja: 読み込みの経路
track: reads
minutes: 10
question:
  en: Does `kubectl get` simply return what is stored in etcd?
  ko: "`kubectl get` 명령은 etcd에 저장된 값을 그대로 돌려줄까요?"
  ja: "`kubectl get`は、etcdに保存された値をそのまま返すのでしょうか。"
world:
  nodes: 0
  controllers: false
  encryption: |
    apiVersion: apiserver.config.k8s.io/v1
    kind: EncryptionConfiguration
    resources:
    - resources: [secrets]
      providers:
      - aescbc: {keys: [{name: key1, secret: MDEyMzQ1Njc4OTAxMjM0NTY3ODkwMTIzNDU2Nzg5MDE=}]}
      - identity: {}
setup:
- kubectl create secret generic db --from-literal=password=hoge
- etcdctl put /registry/secrets/default/legacy '{"apiVersion":"v1","kind":"Secret","metadata":{"name":"legacy","namespace":"default"}}'
steps:
# 1: a get goes to etcd
- text:
    en: The Secret `db` is stored encrypted in an etcd cluster of three members. Read it by name. The Overview shows the path of the request.
    ko: "`db` 시크릿은 멤버 3개로 구성된 etcd 클러스터에 암호화되어 저장되어 있습니다. 이름을 지정해 읽어 보세요. ‘개요’ 보기에 요청의 경로가 표시됩니다."
    ja: Secretの`db`は、3台構成のetcdクラスターに暗号化して保存されています。名前を指定して読み込んでください。「概要」ビューにリクエストの経路が表示されます。
  stage: {view: overview}
  predict:
    question:
      en: The read must include every completed write. How does etcd ensure that?
      ko: 읽기 결과에는 완료된 쓰기가 모두 반영되어야 합니다. etcd는 이를 어떻게 보장할까요?
      ja: 読み込みの結果には、完了した書き込みがすべて反映されている必要があります。etcdはどう保証するでしょうか。
    options:
    - en: It appends the read to the Raft log
      ko: 읽기를 Raft 로그에 추가함
      ja: 読み込みをRaftのログに追加する
    - en: It waits for the leader's commit index
      ko: 리더의 커밋 인덱스까지 기다림
      ja: リーダーのコミットインデックスまで待つ
    - en: It compares the value on a majority of members
      ko: 과반수 멤버의 값을 비교함
      ja: 過半数のメンバーの値を比較する
    right: 2
    why:
      en: Members exchange only heartbeats and an index. Nothing is appended to the log, and one member reads the value.
      ko: 멤버끼리는 하트비트와 인덱스만 주고받습니다. 로그에는 아무것도 추가되지 않고, 값은 멤버 하나가 읽습니다.
      ja: メンバー間でやり取りするのは、ハートビートとインデックスだけです。ログには何も追加されず、値は1台のメンバーが読み込みます。
  type: kubectl get secret db
  goals:
  - text:
      en: Read `db` from etcd through kube-apiserver
      ko: kube-apiserver를 거쳐 etcd에서 `db` 시크릿 읽기
      ja: kube-apiserver経由でetcdから`db`を読み込む
    cel: requests.exists(r, r.verb == "GET" && r.resource == "secrets" && r.name == "db" && r.code == 200 && r.served_by == "etcd")
    unmet:
      en: No request has read `db` by name. A list takes another path.
      ko: "`db` 시크릿을 이름으로 읽은 요청이 없습니다. 목록 조회는 경로가 다릅니다."
      ja: "`db`を名前で読み込んだリクエストがありません。リストは別の経路を通ります。"
  after:
    en: The Route phase sends a get without a `resourceVersion` to etcd.
    ko: "`resourceVersion` 값이 없는 get 요청은 ‘경로 선택’에서 etcd로 전달됩니다."
    ja: "`resourceVersion`のないgetは、「経路選択」でetcdに送られます。"
  hints:
  - en: Request one object, not a list.
    ko: 목록이 아니라 오브젝트 하나를 요청하세요.
    ja: リストではなく、1個のオブジェクトを取得してください。
  - en: Give `kubectl get` the resource and the name.
    ko: "`kubectl get` 명령에 리소스와 이름을 지정하세요."
    ja: "`kubectl get`にリソースと名前を指定してください。"
  - en: "`kubectl get secret db`"
    ko: "`kubectl get secret db`"
    ja: "`kubectl get secret db`"
# 2: ReadIndex
- text:
    en: |-
      The Overview shows the *ReadIndex* phase. If the diagram is hidden, Diagram shows the path and Details returns to the phase.

      The leader notes its commit index, and confirms with a majority that it is still the leader. The member that serves the read then waits until it has applied that index.
    ko: |-
      ‘개요’ 보기에 *ReadIndex* 구간이 표시됩니다. 그림이 보이지 않으면 ‘그림’을 눌러 경로를 보고, ‘세부 내용’을 눌러 돌아올 수 있습니다.

      리더는 현재 커밋 인덱스를 기억해 두고, 자신이 아직 리더인지 과반수 멤버에게 확인합니다. 읽기를 처리하는 멤버는 그 인덱스까지 반영한 뒤에 값을 읽습니다.
    ja: |-
      「概要」ビューに*ReadIndex*フェーズが表示されています。図が隠れている場合は、「図」で経路を表示し、「詳細」でフェーズに戻れます。

      リーダーは現在のコミットインデックスを控え、自分がまだリーダーであることを過半数に確認します。読み込みを処理するメンバーは、そのインデックスまで反映してから値を読みます。
  stage: {view: overview, phase: read-index}
# 3: Range
- text:
    en: In the *Range* phase, etcd looks up the key in an index in memory, chooses a revision, and fetches that value. Add a label to `db`, read it again, and see which revision was chosen.
    ko: "*Range* 구간에서 etcd는 메모리의 인덱스에서 키를 찾아 리비전을 고르고 그 값을 가져옵니다. `db` 시크릿에 레이블을 붙인 다음 다시 읽고, 어느 리비전이 선택되는지 확인해 보세요."
    ja: "*Range*では、etcdがメモリー上のインデックスでキーを探し、リビジョンを選んで値を取り出します。`db`にラベルを付けてからもう一度読み込み、どのリビジョンが選ばれるか確認してください。"
  stage: {view: overview, phase: range}
  type: kubectl label secret db app=web
  remember:
    revision: key("/registry/secrets/default/db").mod_revision
  goals:
  - text:
      en: Update `db`, then read it from etcd
      ko: "`db` 시크릿을 업데이트한 뒤 etcd에서 읽기"
      ja: "`db`を更新してからetcdから読み込む"
    cel: key("/registry/secrets/default/db").mod_revision > was.revision && [requests[requests.size() - 1]].exists(r, r.verb == "GET" && r.resource == "secrets" && r.name == "db" && r.code == 200 && r.served_by == "etcd")
    unmet:
      en: Change `db` first, then read it by name.
      ko: 먼저 `db` 시크릿을 수정한 다음 이름으로 읽으세요.
      ja: 先に`db`を変更し、次に名前で読み込んでください。
  after:
    en: The index still has revision {was.revision}, but the read chose the newest, {key("/registry/secrets/default/db").mod_revision}.
    ko: 인덱스에는 {was.revision}번 리비전도 남아 있지만 가장 새로운 {key("/registry/secrets/default/db").mod_revision}번 리비전이 선택되었습니다.
    ja: インデックスにはリビジョン{was.revision}も残っていますが、最新の{key("/registry/secrets/default/db").mod_revision}が選ばれました。
  hints:
  - en: 'This takes two commands: a write and a read.'
    ko: 쓰기와 읽기, 명령 두 개가 필요합니다.
    ja: 書き込みと読み込みの、2つのコマンドが必要です。
  - en: Use `kubectl label`, then repeat the first read.
    ko: "`kubectl label` 명령을 실행하고 처음의 읽기를 반복하세요."
    ja: "`kubectl label`を実行してから、最初の読み込みを繰り返してください。"
  - en: "`kubectl label secret db app=web`, then `kubectl get secret db`"
    ko: "`kubectl label secret db app=web`, 그다음 `kubectl get secret db`"
    ja: "`kubectl label secret db app=web`、続けて`kubectl get secret db`"
# 4: Decrypt
- text:
    en: 'etcd returns ciphertext, because it has no encryption key. In the Decrypt phase, kube-apiserver finds the provider that matches the value''s prefix, and decrypts the value. The result is still bytes, not an object.'
    ko: etcd에는 암호화 키가 없으므로 암호문을 그대로 반환합니다. ‘복호화’ 구간에서 kube-apiserver는 값 접두사와 일치하는 공급자를 골라 복호화합니다. 그 결과는 아직 오브젝트가 아니라 바이트입니다.
    ja: etcdは暗号鍵を持たないため、暗号文をそのまま返します。「復号」フェーズでは、kube-apiserverが値のプレフィックスに合うプロバイダーを選んで復号します。その結果はまだバイト列で、オブジェクトではありません。
  stage: {view: overview, phase: decrypt}
# 5: defaults on read
- text:
    en: The Decode phase turns bytes into an object. The Secret `legacy` was written directly to etcd, without a `type` field. Read it as YAML.
    ko: ‘디코딩’에서 바이트가 오브젝트로 바뀝니다. `legacy` 시크릿은 `type` 필드 없이 etcd에 직접 쓴 값입니다. YAML로 읽어 보세요.
    ja: 「デコード」で、バイト列がオブジェクトになります。Secretの`legacy`は、`type`フィールドなしでetcdに直接書き込まれたものです。YAMLで読み込んでください。
  stage: {view: overview}
  predict:
    question:
      en: The default `type` is `Opaque`. Where does it appear after the read?
      ko: "`type` 필드의 기본값은 `Opaque`입니다. 읽고 나면 이 값은 어디에 나타날까요?"
      ja: "`type`のデフォルト値は`Opaque`です。読み込んだあと、この値はどこに現れるでしょうか。"
    options:
    - en: In the response only
      ko: 응답에만
      ja: 応答だけ
    - en: In the response and in etcd
      ko: 응답과 etcd 모두
      ja: 応答とetcdの両方
    - en: 'Nowhere: defaults apply only to writes'
      ko: '어디에도 없음: 기본값은 쓸 때만 적용됨'
      ja: 'どこにも現れない: デフォルト値は書き込み時だけ'
    right: 1
    why:
      en: kube-apiserver applies defaults whenever it decodes a value, but it does not write them back. This is how old objects gain new fields after an upgrade.
      ko: kube-apiserver는 값을 디코딩할 때마다 기본값을 적용하지만 다시 저장하지는 않습니다. 업그레이드 뒤에 기존 오브젝트에 새 필드가 보이는 이유입니다.
      ja: kube-apiserverはデコードのたびにデフォルト値を設定しますが、書き戻しません。アップグレード後に既存のオブジェクトに新しいフィールドが現れるのは、このためです。
  type: kubectl get secret legacy -o yaml
  goals:
  - text:
      en: Read `legacy` through kube-apiserver
      ko: kube-apiserver를 거쳐 `legacy` 시크릿 읽기
      ja: kube-apiserver経由で`legacy`を読み込む
    cel: requests.exists(r, r.verb == "GET" && r.resource == "secrets" && r.name == "legacy" && r.code == 200)
    unmet:
      en: No request has read `legacy` by name. `etcdctl` does not decode values.
      ko: "`legacy` 시크릿을 이름으로 읽은 요청이 없습니다. `etcdctl` 명령은 값을 디코딩하지 않습니다."
      ja: "`legacy`を名前で読み込んだリクエストがありません。`etcdctl`は値をデコードしません。"
  after:
    en: The response has `type` and `resourceVersion`. The stored value, last written at revision {key("/registry/secrets/default/legacy").mod_revision}, has neither.
    ko: 응답에는 `type`, `resourceVersion` 필드가 있습니다. {key("/registry/secrets/default/legacy").mod_revision}번 리비전에 저장된 값에는 둘 다 없습니다.
    ja: 応答には`type`と`resourceVersion`があります。リビジョン{key("/registry/secrets/default/legacy").mod_revision}で保存された値には、どちらもありません。
  hints:
  - en: Only kube-apiserver decodes values.
    ko: 값을 디코딩하는 것은 kube-apiserver입니다.
    ja: 値をデコードするのはkube-apiserverです。
  - en: "`-o yaml` prints the fields of the object."
    ko: "`-o yaml` 플래그를 주면 오브젝트의 필드가 출력됩니다."
    ja: "`-o yaml`で、オブジェクトのフィールドを出力できます。"
  - en: "`kubectl get secret legacy -o yaml`"
    ko: "`kubectl get secret legacy -o yaml`"
    ja: "`kubectl get secret legacy -o yaml`"
# 6: the short path
- text:
    en: With `resourceVersion=0`, a client accepts data of any age, and the *watch cache* in kube-apiserver serves it. Read `db` that way, and compare the path in the diagram.
    ko: "`resourceVersion=0` 조건은 오래된 데이터도 괜찮다는 뜻이며, kube-apiserver의 *워치 캐시*(watch cache)가 응답합니다. 이 조건으로 `db` 시크릿을 읽고 그림에서 경로를 비교해 보세요."
    ja: "`resourceVersion=0`は古いデータでもよいという指定で、kube-apiserverの*Watchキャッシュ*が応答します。この指定で`db`を読み込み、図で経路を比べてください。"
  stage: {view: overview}
  predict:
    question:
      en: Which of the phases that you have seen does this read still need?
      ko: 지금까지 본 과정 중 이 읽기에도 필요한 것은 무엇일까요?
      ja: ここまでに見た処理のうち、この読み込みにも必要なものはどれでしょうか。
    options:
    - en: Route, Decrypt and Decode
      ko: 경로 선택, 복호화, 디코딩
      ja: 経路選択、復号、デコード
    - en: Route and ReadIndex
      ko: 경로 선택과 ReadIndex
      ja: 経路選択とReadIndex
    - en: Only Route
      ko: 경로 선택만
      ja: 経路選択だけ
    right: 3
    why:
      en: The cache holds objects that were decrypted and decoded when they arrived from etcd.
      ko: 캐시에는 etcd에서 받을 때 이미 복호화하고 디코딩한 오브젝트가 들어 있습니다.
      ja: キャッシュには、etcdから届いたときに復号とデコードを済ませたオブジェクトが入っています。
  type: kubectl get --raw '/api/v1/namespaces/default/secrets/db?resourceVersion=0'
  goals:
  - text:
      en: Read `db` from the watch cache
      ko: 워치 캐시에서 `db` 시크릿 읽기
      ja: Watchキャッシュから`db`を読み込む
    cel: requests.exists(r, r.verb == "GET" && r.resource == "secrets" && r.code == 200 && r.served_by == "cache" && r.target.contains("resourceVersion="))
    unmet:
      en: No read with a `resourceVersion` has been served by the cache.
      ko: "`resourceVersion` 조건을 지정해 캐시가 응답한 읽기가 없습니다."
      ja: "`resourceVersion`を指定してキャッシュが応答した読み込みがありません。"
  after:
    en: This read does not contact etcd, so it can be stale. It also shows that Secrets are plaintext in the memory of kube-apiserver.
    ko: 이 읽기는 etcd를 거치지 않으므로 오래된 값일 수 있습니다. 시크릿이 kube-apiserver 메모리에는 평문으로 있다는 것도 알 수 있습니다.
    ja: この読み込みはetcdに問い合わせないため、古い値を返すことがあります。また、kube-apiserverのメモリー上ではSecretが平文であることも分かります。
  hints:
  - en: "`resourceVersion` is a query parameter of the URL."
    ko: "`resourceVersion` 값은 URL의 쿼리 파라미터로 지정합니다."
    ja: "`resourceVersion`は、URLのクエリパラメーターです。"
  - en: "`kubectl get --raw` requests any URL."
    ko: "`kubectl get --raw` 명령으로 URL을 직접 요청할 수 있습니다."
    ja: "`kubectl get --raw`で、URLを直接指定できます。"
  - en: "`kubectl get --raw '/api/v1/namespaces/default/secrets/db?resourceVersion=0'`"
    ko: "`kubectl get --raw '/api/v1/namespaces/default/secrets/db?resourceVersion=0'`"
    ja: "`kubectl get --raw '/api/v1/namespaces/default/secrets/db?resourceVersion=0'`"
solution:
- - answer: 2
  - kubectl get secret db
- - continue
- - kubectl label secret db app=web
  - kubectl get secret db
- - continue
- - answer: 1
  - kubectl get secret legacy -o yaml
- - answer: 3
  - kubectl get --raw '/api/v1/namespaces/default/secrets/db?resourceVersion=0'
also:
# other commands and URLs
- - answer: 1
  - kubectl get --raw /api/v1/namespaces/default/secrets/db
  - continue
  - kubectl annotate secret db a=b; kubectl get secret/db -o json
  - continue
  - answer: 2
  - kubectl describe secret legacy
  - answer: 1
  - kubectl get --raw '/api/v1/secrets?resourceVersion=0'
refused:
# a list is served by the cache
- moves:
  - answer: 1
  - kubectl get secrets
  step: 1
  goal: 1
# no read follows the update
- moves:
  - answer: 2
  - kubectl get secret db
  - continue
  - kubectl label secret db tier=data
  step: 3
  goal: 1
# etcdctl does not decode
- moves:
  - answer: 2
  - kubectl get secret db
  - continue
  - kubectl label secret db app=web
  - kubectl get secret db
  - continue
  - answer: 2
  - etcdctl get /registry/secrets/default/legacy
  step: 5
  goal: 1
# a plain get goes to etcd
- moves:
  - answer: 2
  - kubectl get secret db
  - continue
  - kubectl label secret db app=web
  - kubectl get secret db
  - continue
  - answer: 1
  - kubectl get secret legacy -o yaml
  - answer: 1
  - kubectl get secret db
  step: 6
  goal: 1
