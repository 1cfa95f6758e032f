format: 1
id: encryption
title: {en: Encryption, ko: 암호화, ja: 暗号化}
track: encryption
essential: true
teaches: [plaintext, encryption-at-rest, encryption-key, ciphertext]
minutes: 6
question:
  en: Who can read your Secrets?
  ko: 내 시크릿은 누가 읽을 수 있을까요?
  ja: Secretを読めるのは誰？
expressions:
  payment: '"/registry/secrets/default/payment"'
  # The revisions of `payment` that are not encrypted.
  plain: history("/registry/secrets/default/payment").filter(h, h.provider == "").map(h, h.mod_revision)
  others: keys("/registry/secrets/").filter(k, k != "/registry/secrets/default/payment")
  encrypting: providers("secrets")[0].provider != ""
world: {members: 1, nodes: 0, apiserver_flags: --etcd-compaction-interval=0}
steps:
- title: {en: How secret is a Secret?, ko: 시크릿은 얼마나 안전할까요?, ja: Secretはどこまで秘密か}
  text:
    en: Your shop needs a token, a kind of password, to take payments. Keep it in a Secret.
    ko: 상점에서 결제를 받으려면 비밀번호 역할을 하는 토큰이 필요합니다. 이 토큰을 시크릿에 보관합시다.
    ja: ショップの決済には、パスワードの役割をするトークンが必要です。これをSecretに保管します。
  caption:
    en: The shop keeps the token for its payments in a Secret.
    ko: 상점은 결제용 토큰을 시크릿에 보관합니다.
    ja: ショップは、決済用のトークンをSecretに保管します。
  stage: &values {view: overview, tab: keys, key: /registry/secrets/default/, field: data}
  predict:
    question:
      en: By default, how does etcd store the token?
      ko: 기본 설정에서 토큰은 etcd에 어떻게 저장될까요?
      ja: デフォルトでは、トークンはetcdにどう保存されるでしょうか。
    options:
    - {en: Encrypted, ko: 암호화된 상태로, ja: 暗号化される}
    - {en: As you typed it, ko: 입력한 그대로, ja: 入力したまま}
    right: 2
    why:
      en: It is *plaintext*, not encrypted. Anyone with access to etcd or its backups can read it.
      ko: 암호화되지 않은 *평문*(plaintext)입니다. etcd나 그 백업에 접근할 수 있으면 누구나 읽을 수 있습니다.
      ja: 暗号化されていない*平文*(plaintext)です。etcdやそのバックアップにアクセスできれば、誰でも読めます。
  actions:
  - run: kubectl create secret generic payment --from-literal=token=abc123
    typed: true
    text:
      en: Create it, with any made-up token.
      ko: 임의의 토큰으로 시크릿을 생성하세요.
      ja: 任意のダミーのトークンで、Secretを作成してください。
    cel: has(object("secrets", "default", "payment").data.token)
  - goal: new_etcd_requests.exists(r, <<payment>> in r.keys && r.values.exists(v, v != ""))
    text:
      en: Read `/registry/secrets/default/payment` with etcdctl, and look for your token
      ko: etcdctl로 `/registry/secrets/default/payment` 키를 읽고 토큰을 찾아보세요
      ja: etcdctlで`/registry/secrets/default/payment`を読み込み、トークンを探してください
    hints:
    - {en: &get "`etcdctl get /registry/secrets/default/payment`", ko: *get, ja: *get}
    solution: &read [etcdctl get /registry/secrets/default/payment]
    taps: [{text: {en: Read it, ko: 읽기, ja: 読み込む}, moves: *read}]
  keep:
  - &plain
    text: {en: "`payment` is still plaintext", ko: "`payment` 시크릿이 아직 평문임", ja: "`payment`がまだ平文である"}
    cel: history(<<payment>>) == [] || key(<<payment>>) == null || key(<<payment>>).provider == ""
    lost: {en: It was encrypted too early., ko: 너무 일찍 암호화되었습니다., ja: 暗号化するのが早すぎました。}
  advice:
  - when: key(<<payment>>) == null && <<others>> != []
    text: {en: Name it `payment`., ko: "이름을 `payment`로 지정하세요.", ja: 名前は`payment`にしてください。}
  - when: key(<<payment>>) != null && objects("secrets", "default").all(s, s.metadata.name != "payment" || !has(s.data) || !has(s.data.token))
    text:
      en: "`token=` is missing. Run `kubectl delete secret payment`, and try again."
      ko: "`token=` 부분이 빠졌습니다. `kubectl delete secret payment` 명령을 실행하고 다시 해 보세요."
      ja: "`token=`がありません。`kubectl delete secret payment`を実行して、やり直してください。"
  - when: last_command.exists(c, c.line.contains("etcdctl get") && c.status == 0 && c.output == "")
    text:
      en: No output means no such key. Check its spelling.
      ko: 출력이 없으면 그런 키가 없다는 뜻입니다. 철자를 확인하세요.
      ja: 出力がないのは、そのキーがないためです。つづりを確認してください。
  claims: ['key(<<payment>>).provider == ""']
  evidence: {output: Opaque}
  after:
    en: It is at the end, just before `Opaque`, the Secret's type.
    ko: 토큰은 출력 끝부분에서 시크릿 타입인 `Opaque` 바로 앞에 있습니다.
    ja: トークンは出力の終わり近く、Secretの種類を表す`Opaque`の直前にあります。
- title: {en: What does encryption change?, ko: 암호화를 켜면 무엇이 바뀔까요?, ja: 暗号化で変わるもの}
  text:
    en: With *encryption at rest*, the API server scrambles what it sends to etcd. Unscrambling takes its *encryption key*, which etcd does not have.
    ko: "*저장 데이터 암호화*(encryption at rest)를 켜면 API 서버가 값을 알아볼 수 없게 바꿔 etcd에 보냅니다. 되돌리려면 *암호화 키*(encryption key)가 필요한데, etcd에는 없습니다."
    ja: "*保存時の暗号化*(encryption at rest)では、APIサーバーが値を読めない形に変えてetcdへ送ります。元に戻すには*暗号鍵*(encryption key)が必要ですが、etcdは持っていません。"
  caption:
    en: With *encryption at rest*, the API server encrypts what it sends to etcd.
    ko: "*저장 데이터 암호화*를 켜면 API 서버가 etcd로 보내는 데이터를 암호화합니다."
    ja: "*保存時の暗号化*では、APIサーバーがetcdに送るデータを暗号化します。"
  stage: *values
  remember: &created
    created: key(<<payment>>).create_revision
  predict:
    question:
      en: What happens to `payment` when you turn it on?
      ko: 암호화를 켜면 `payment` 시크릿은 어떻게 될까요?
      ja: 暗号化を有効にすると、`payment`はどうなるでしょうか。
    options:
    - {en: It stays plaintext, ko: 평문으로 남음, ja: 平文のまま残る}
    - {en: It is encrypted at once, ko: 바로 암호화됨, ja: すぐに暗号化される}
    right: 1
    why:
      en: "Only new writes are encrypted. Your new Secret is *ciphertext*: all that you can read is the name of the encryption key, `key1`."
      ko: 새로 쓰는 값만 암호화됩니다. 새 시크릿은 *암호문*이어서, 읽을 수 있는 것은 암호화 키의 이름인 `key1`뿐입니다.
      ja: 暗号化されるのは、新しい書き込みだけです。新しいSecretは*暗号文*で、読めるのは暗号鍵の名前`key1`だけです。
  actions:
  - control: &on
      encryption: |
        apiVersion: apiserver.config.k8s.io/v1
        kind: EncryptionConfiguration
        resources:
        - resources:
          - secrets
          providers:
          - aescbc:
              keys:
              - name: key1
                secret: c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/Pz8/Pz8=
          - identity: {}
    text:
      en: Turn encryption on, and watch the API server get its key
      ko: 암호화를 켜고, API 서버에 암호화 키가 생기는지 확인하세요
      ja: 暗号化を有効にし、APIサーバーに暗号鍵が追加されることを確認してください
    caption:
      en: Encryption is now on, and the API server has a key.
      ko: 이제 암호화가 켜졌고, API 서버에 암호화 키가 있습니다.
      ja: 暗号化が有効になり、APIサーバーが暗号鍵を持ちました。
    figure: {view: overview, tab: keys, key: /registry/secrets/default/, field: data}
    cel: <<encrypting>> && apiservers[0].ready
  - goal: <<others>>.exists(k, key(k).provider != "" && readable(k))
    text:
      en: Create a second Secret, `mail`
      ko: 두 번째 시크릿 `mail`을 생성하세요
      ja: 2つ目のSecret `mail`を作成してください
    reveals: true
    caption:
      en: We create a second Secret, `mail`.
      ko: 두 번째 시크릿 `mail`을 생성합니다.
      ja: 2つ目のSecret、`mail`を作成します。
    hints:
    - {en: &create "`kubectl create secret generic mail --from-literal=token=xyz789`", ko: *create, ja: *create}
    solution: &mail [kubectl create secret generic mail --from-literal=token=xyz789]
    taps: [{text: {en: Create `mail`, ko: "`mail` 생성", ja: "`mail`を作成"}, moves: *mail}]
  - goal: new_etcd_requests.exists(r, r.keys.exists(k, k in <<others>> && key(k).provider != "") && r.values.exists(v, v != ""))
    text:
      en: Read it with etcdctl too, and look for its token
      ko: 이 시크릿도 etcdctl로 읽고 토큰을 찾아보세요
      ja: これもetcdctlで読み込み、トークンを探してください
    caption:
      en: etcdctl shows that name, and no token.
      ko: etcdctl로 읽으면 그 이름만 보이고 토큰은 보이지 않습니다.
      ja: etcdctlで読むと、その名前は見えますが、トークンは見えません。
    hints:
    - en: "`etcdctl get /registry/secrets/default/mail`"
      ko: "`etcdctl get /registry/secrets/default/mail`"
      ja: "`etcdctl get /registry/secrets/default/mail`"
    solution: &cipher [etcdctl get /registry/secrets/default/mail]
    taps: [{text: {en: Read it, ko: 읽기, ja: 読み込む}, moves: *cipher}]
  keep:
  - &kept
    text: {en: "`payment` is kept", ko: "`payment` 시크릿이 유지됨", ja: "`payment`が残っている"}
    cel: key(<<payment>>) != null && key(<<payment>>).create_revision == was.created && <<plain>> != []
    lost:
      en: It was deleted, or its history was compacted.
      ko: 시크릿이 삭제되었거나 그 이력이 컴팩션되었습니다.
      ja: 削除されたか、履歴がコンパクションされました。
  - *plain
  advice:
  - when: last_command.exists(c, c.output.contains("already exists"))
    text: {en: Choose another name., ko: 다른 이름을 쓰세요., ja: 別の名前にしてください。}
  claims: ['key(<<payment>>).provider == ""']
  evidence: {output: "k8s:enc:"}
- title: {en: How do you protect `payment`?, ko: "`payment` 시크릿은 어떻게 보호할까요?", ja: "`payment`を守るには"}
  text:
    en: It must be written again. Any change will do, even a label.
    ko: 시크릿을 한 번 더 저장해야 합니다. 레이블 하나만 붙여도 됩니다.
    ja: もう一度書き込む必要があります。ラベルを1つ付けるだけでもかまいません。
  caption:
    en: It must be written again. Even a label will do.
    ko: 다시 저장해야 합니다. 레이블만 붙여도 됩니다.
    ja: 書き直す必要があります。ラベルを付けるだけでも十分です。
  stage: *values
  remember: *created
  predict:
    question:
      en: Afterwards, can kubectl still get the token?
      ko: 그 뒤에도 kubectl로 토큰을 가져올 수 있을까요?
      ja: その後も、kubectlでトークンを取得できるでしょうか。
    options:
    - {en: "No", ko: 가져올 수 없음, ja: 取得できない}
    - {en: "Yes", ko: 가져올 수 있음, ja: 取得できる}
    right: 2
    why:
      en: The API server decrypts for everyone who may read the Secret. kubectl shows the token in base64, which anyone can decode.
      ko: API 서버는 시크릿을 읽을 권한이 있으면 누구에게나 복호화해 줍니다. kubectl은 토큰을 base64로 보여 주는데, 이는 누구나 되돌릴 수 있습니다.
      ja: APIサーバーは、Secretを読む権限がある人には復号して返します。kubectlはトークンをbase64で表示しますが、これは誰でも元に戻せます。
  actions:
  - goal: key(<<payment>>).provider != ""
    text:
      en: Give the Secret `payment` any label
      ko: "`payment` 시크릿에 아무 레이블이나 붙이세요"
      ja: Secret `payment`に、好きなラベルを付けてください
    caption:
      en: With its label, `payment` is written again.
      ko: 레이블을 붙이면 `payment` 시크릿이 다시 저장됩니다.
      ja: ラベルを付けると、`payment`が書き直されます。
    hints:
    - {en: &label "`kubectl label secret payment safe=yes`", ko: *label, ja: *label}
    solution: &labeled [kubectl label secret payment safe=yes]
    taps: [{text: {en: Label it, ko: 레이블 붙이기, ja: ラベルを付ける}, moves: *labeled}]
  - goal: new_requests.exists(r, r.resource == "secrets" && r.verb == "GET" && r.code == 200) && last_command.exists(c, c.output.contains("token"))
    text:
      en: Get it with kubectl, as YAML
      ko: kubectl로 이 시크릿을 YAML 형식으로 조회하세요
      ja: kubectlで、YAML形式で取得してください
    hints:
    - {en: &yaml "`kubectl get secret payment -o yaml`", ko: *yaml, ja: *yaml}
    solution: &shown [kubectl get secret payment -o yaml]
    taps: [{text: {en: Get it, ko: 조회하기, ja: 取得する}, moves: *shown}]
  keep:
  - *kept
  - &encrypting
    text: {en: Encryption stays on, ko: 암호화가 켜져 있음, ja: 暗号化が有効なままである}
    cel: <<encrypting>> && readable(<<payment>>)
    lost: {en: Its configuration has changed., ko: 암호화 설정이 바뀌었습니다., ja: 暗号化の設定が変わりました。}
  claims: ['key(<<payment>>).provider != ""']
  evidence: {output: "token:"}
- title: {en: Is the plaintext gone?, ko: 평문은 사라졌을까요?, ja: 平文は消えたか}
  text:
    en: Play a thief who can read etcd, but has no encryption key.
    ko: 공격자의 입장이 되어 봅시다. etcd를 읽을 수는 있지만 암호화 키는 없습니다.
    ja: 攻撃者の立場で試しましょう。etcdの中身は読めますが、暗号鍵は持っていません。
  caption:
    en: An attacker can read etcd, but has no encryption key.
    ko: 공격자는 etcd를 읽을 수 있지만 암호화 키는 없습니다.
    ja: 攻撃者はetcdを読めますが、暗号鍵は持っていません。
  stage: {view: overview, tab: history, key: /registry/secrets/default/, field: data}
  remember: *created
  actions:
  - enter: <<plain>> + <<others>>.map(k, key(k).create_revision).filter(r, key(<<payment>>, r).provider == "")
    text:
      en: At which revision could you read the token of `payment`?
      ko: 몇 번 리비전에서 `payment` 시크릿의 토큰을 읽을 수 있을까요?
      ja: どのリビジョンなら、`payment`のトークンを読めるでしょうか。
    figure: {view: overview, tab: history, key: /registry/secrets/default/, field: data, revision: '<<plain>>[0]'}
    caption:
      en: At which revision can the token be read?
      ko: 토큰은 어느 리비전에서 읽을 수 있을까요?
      ja: トークンは、どのリビジョンで読めるでしょうか。
    hints:
    - {en: Take the oldest., ko: 가장 오래된 리비전을 보세요., ja: いちばん古いものを見てください。}
    wrong:
    - enter: key(<<payment>>).mod_revision
      why: {en: That one is ciphertext., ko: 그 리비전은 암호문입니다., ja: そのリビジョンは暗号文です。}
  - run: etcdctl get /registry/secrets/default/payment --rev={string(<<plain>>[0])}
    typed: true
    text: {en: Read it from etcd., ko: 토큰을 etcd에서 읽으세요., ja: トークンをetcdから読み込んでください。}
    caption:
      en: etcdctl reads that revision, without any key.
      ko: etcdctl은 암호화 키 없이 그 리비전을 읽습니다.
      ja: etcdctlは、暗号鍵なしでそのリビジョンを読み込みます。
    cel: new_etcd_requests.exists(r, r.revision > 0 && <<payment>> in r.keys && key(<<payment>>, r.revision).provider == "")
  keep: [*kept, *encrypting]
  claims: ['key(<<payment>>).provider != "" && <<plain>> != []']
  evidence: {output: Opaque}
  after:
    en: Your token stays readable until compaction, and in older backups. Replace any token that was ever plaintext.
    ko: 토큰은 컴팩션 전까지 읽을 수 있고, 예전 백업에도 남습니다. 평문으로 저장된 적이 있는 토큰은 재발급하세요.
    ja: トークンはコンパクションまで読め、以前のバックアップにも残ります。一度でも平文で保存したトークンは再発行してください。
also:
- {step: 1, moves: [kubectl create secret generic payment --from-literal token=비밀, etcdctl get /registry/secrets/ --prefix]}
- {step: 1, moves: [kubectl create secret generic payment --from-literal=token=, etcdctl get /registry/secrets/default/payment]}
- {step: 3, moves: [kubectl annotate secret payment a=b, kubectl get secrets -o json]}
refused:
- {step: 1, goal: 1, moves: [kubectl create secret generic pay --from-literal=token=abc123]}
- {step: 1, goal: 1, moves: [kubectl create secret generic payment]}
- {step: 1, goal: 2, moves: [kubectl create secret generic payment --from-literal=token=abc123, etcdctl get /registry/secret/default/payment]}
# `mail` came first, and turning encryption on does not change it.
- step: 2
  goal: 2
  moves: [kubectl create secret generic mail, *on, {sleep: 5s}, kubectl create secret generic mail]
- {step: 3, keep: 1, moves: [kubectl delete secret payment, kubectl create secret generic payment --from-literal=token=abc123]}
- {step: 4, goal: 2, moves: *read}
