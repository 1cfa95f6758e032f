format: 1
id: read-path
title: {en: The read path, ko: 읽기 경로, ja: 読み込みの経路}
track: reads
focused: true
builds_on: [cache, encryption]
teaches: [read-index, key-index]
minutes: 6
question:
  en: Does `kubectl get` simply return what is stored in etcd?
  ko: "`kubectl get` 명령은 etcd에 저장된 것을 그대로 돌려줄까요?"
  ja: "`kubectl get`は、etcdの中身をそのまま返している？"
expressions:
  payment: key("/registry/secrets/default/payment")
  legacy: key("/registry/pods/default/legacy")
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
- kubectl create secret generic payment --from-literal=token=abc123
- >-
  etcdctl put /registry/pods/default/legacy '{"apiVersion":"v1","kind":"Pod",
  "metadata":{"name":"legacy","namespace":"default","uid":"legacy-7f3a"},"spec":{"containers":[{"name":"web","image":"nginx"}]}}'
steps:
- title: {en: "What does a read go through?", ko: "읽기는 무엇을 거칠까요?", ja: 読み込みはどこを通るか}
  text:
    en: Your shop's Secret `payment` is stored encrypted, on three members. Before a member serves a read, it checks with the leader that its copy is up to date. That is *ReadIndex*.
    ko: 상점의 `payment` 시크릿은 세 멤버에 암호화되어 저장되어 있습니다. 멤버는 읽기를 처리하기 전에 자신의 사본이 최신인지 리더에게 확인합니다. 이것이 *ReadIndex*입니다.
    ja: ショップのSecret `payment`は、3台のメンバーに暗号化して保存されています。メンバーは、読み込みに応じる前に、自分のコピーが最新かどうかをリーダーに確認します。これが*ReadIndex*です。
  stage: &secrets {view: overview, tab: keys, key: /registry/secrets/default/, field: data}
  remember: &written {legacy: <<legacy>>.mod_revision}
  predict:
    question:
      en: Lists come from the watch cache. Where does a single object come from?
      ko: 목록은 워치 캐시에서 옵니다. 오브젝트 하나는 어디에서 올까요?
      ja: リストはWatchキャッシュから返ります。オブジェクト1つは、どこから返るでしょうか。
    options:
    - {en: The watch cache, ko: 워치 캐시, ja: Watchキャッシュ}
    - {en: One etcd member, ko: etcd 멤버 하나, ja: etcdのメンバー1台}
    - {en: All three members, ko: 세 멤버 모두, ja: 3台のメンバーすべて}
    right: 2
    why:
      en: One member looked up the newest revision in its *key index*. It returned ciphertext, because only the API server has the encryption key.
      ko: 멤버 하나가 자신의 *키 인덱스*에서 최신 리비전을 찾았습니다. 암호화 키는 API 서버에만 있으므로 멤버는 암호문을 반환했습니다.
      ja: 1台のメンバーが、自分の*キーインデックス*で最新のリビジョンを探しました。暗号鍵はAPIサーバーにしかないため、返したのは暗号文です。
  actions:
  - goal: new_requests.exists(r, r.verb == "GET" && r.resource == "secrets" && r.name == "payment" && r.code == 200 && r.served_by == "etcd")
    text: {en: Get `payment` with kubectl, ko: kubectl로 `payment` 시크릿을 조회하세요, ja: kubectlで`payment`を取得してください}
    hints:
    - {en: &get-secret-1 "`kubectl get secret payment`", ko: *get-secret-1, ja: *get-secret-1}
    solution: &get [kubectl get secret payment]
    taps: [{text: {en: Get it, ko: 조회하기, ja: 取得する}, moves: *get}]
  - find: {phase: range}
    stage: {view: overview, phase: request}
    text:
      en: The picture now follows your read. Select its last phase in etcd
      ko: 이제 그림은 방금 한 읽기를 따라갑니다. etcd 안에서의 마지막 단계를 선택하세요
      ja: 図は、今の読み込みの流れです。etcdの中での最後のフェーズを選んでください
    caption:
      en: What is the read's last phase in etcd?
      ko: 이 읽기가 etcd에서 거치는 마지막 단계는 무엇일까요?
      ja: この読み込みの、etcdでの最後のフェーズはどれでしょうか。
    hints:
    - {en: It follows ReadIndex., ko: ReadIndex 다음입니다., ja: ReadIndexの次です。}
    wrong:
    - find: {phase: read-index}
      why:
        en: ReadIndex makes sure that the member is up to date. It looks at no key.
        ko: ReadIndex는 멤버가 최신 상태인지 확인할 뿐 키는 보지 않습니다.
        ja: ReadIndexは、メンバーが最新であることを確認するだけです。キーは見ません。
    - find: [{phase: decrypt}, {phase: decode}]
      why: {en: That happens in the API server., ko: 그것은 API 서버에서 일어납니다., ja: それはAPIサーバーで行われます。}
  keep:
  - &payment
    text:
      en: "`payment` is stored encrypted"
      ko: "`payment` 시크릿이 암호화되어 저장되어 있음"
      ja: "`payment`が暗号化して保存されている"
    cel: readable("/registry/secrets/default/payment") && <<payment>>.provider != ""
    lost:
      en: It is gone, unreadable or no longer encrypted.
      ko: 없어졌거나, 읽을 수 없거나, 암호화되어 있지 않습니다.
      ja: なくなったか、読めないか、暗号化されていません。
  - &legacy
    text: {en: "`legacy` is unchanged", ko: "`legacy` 파드가 그대로임", ja: "`legacy`が変更されていない"}
    cel: <<legacy>> != null && <<legacy>>.mod_revision == was.legacy
    lost:
      en: "`legacy` has been rewritten or deleted. This lesson needs its original value."
      ko: "`legacy` 파드가 다시 쓰였거나 삭제되었습니다. 이 실습에는 원래 값이 필요합니다."
      ja: "`legacy`が書き換えられたか、削除されました。このレッスンには元の値が必要です。"
  advice:
  - when: new_requests.exists(r, r.verb == "GET" && r.resource == "secrets" && r.name == "") && !requests.exists(r, r.name == "payment")
    text:
      en: That was a list. Add the Secret's name.
      ko: 그것은 목록 조회입니다. 시크릿 이름을 붙이세요.
      ja: それはリストの取得です。Secretの名前を付けてください。
- title: {en: "Is the response what is stored?", ko: "응답은 저장된 값과 같을까요?", ja: 応答は保存された値と同じか}
  text:
    en: A script put the Pod `legacy` straight into etcd, without a `restartPolicy`. The picture shows what is stored.
    ko: 어떤 스크립트가 `legacy` 파드를 `restartPolicy` 필드 없이 etcd에 직접 넣었습니다. 그림은 저장된 내용을 보여 줍니다.
    ja: あるスクリプトが、Pod `legacy`を`restartPolicy`なしでetcdに直接書き込みました。図は、保存されている内容です。
  stage: {view: overview, tab: versions, key: /registry/pods/default/legacy, field: spec.restartPolicy}
  remember: *written
  actions:
  - goal: new_requests.exists(r, r.verb == "GET" && r.resource == "pods" && r.code == 200) && new_commands.exists(c, c.output.contains("Always"))
    text:
      en: Print `legacy` as YAML with kubectl
      ko: kubectl로 `legacy` 파드를 YAML로 출력하세요
      ja: kubectlで`legacy`をYAMLとして表示してください
    hints:
    - {en: &get-pod-2 "`kubectl get pod legacy -o yaml`", ko: *get-pod-2, ja: *get-pod-2}
    solution: &print [kubectl get pod legacy -o yaml]
    taps: [{text: {en: Print it, ko: 출력, ja: 表示}, moves: *print}]
  - enter: '["Always", "restartPolicy: Always"]'
    text:
      en: Which `restartPolicy` does kubectl show?
      ko: kubectl에 나온 `restartPolicy` 값은 무엇일까요?
      ja: kubectlに表示された`restartPolicy`を入力してください。
    hints:
    - {en: It is near the end of `spec`., ko: "`spec`의 끝부분에 있습니다.", ja: "`spec`の終わり近くにあります。"}
  - goal: <<legacy>>.form == "protobuf"
    text:
      en: "etcd still lacks it. Get it stored: give the Pod any label"
      ko: etcd에는 여전히 그 값이 없습니다. 저장되도록 파드에 아무 레이블이나 붙이세요
      ja: etcdには、まだその値がありません。保存されるように、Podに好きなラベルを付けてください
    hints:
    - {en: &label-pod-3 "`kubectl label pod legacy app=web`", ko: *label-pod-3, ja: *label-pod-3}
    solution: &label [kubectl label pod legacy app=web]
    taps: [{text: {en: Label it, ko: 레이블 붙이기, ja: ラベルを付ける}, moves: *label}]
  keep:
  - *payment
  - text: {en: "`legacy` is not deleted", ko: "`legacy` 파드가 삭제되지 않음", ja: "`legacy`が削除されていない"}
    cel: <<legacy>> != null && <<legacy>>.create_revision == was.legacy
    lost: {en: It has been deleted., ko: 파드가 삭제되었습니다., ja: Podが削除されました。}
  claims: ['!history("/registry/pods/default/legacy")[0].text.contains("Always") && <<legacy>>.text.contains("Always")']
  evidence: {part: picture}
  after:
    en: The API server adds default values whenever it decodes an object. They reach etcd only with the object's next write.
    ko: API 서버는 오브젝트를 디코딩할 때마다 기본값을 채웁니다. 기본값은 그 오브젝트를 다음에 쓸 때에야 etcd에 저장됩니다.
    ja: APIサーバーは、オブジェクトをデコードするたびにデフォルト値を補います。etcdに保存されるのは、そのオブジェクトを次に書き込むときです。
- title: {en: "Is there a shorter path?", ko: "더 짧은 경로도 있을까요?", ja: もっと短い経路はあるか}
  text:
    en: |-
      With `resourceVersion=0`, a read accepts data of any age. kubectl has no flag for it, but can request a URL:
      `kubectl get --raw '/api/v1/namespaces/default/secrets/NAME?resourceVersion=0'`
    ko: |-
      `resourceVersion=0`을 지정하면 오래된 데이터도 허용합니다. kubectl에는 이를 위한 플래그가 없지만 URL을 직접 요청할 수 있습니다.
      `kubectl get --raw '/api/v1/namespaces/default/secrets/NAME?resourceVersion=0'`
    ja: |-
      `resourceVersion=0`を指定すると、古いデータでも受け入れます。kubectlに専用のフラグはありませんが、URLを直接リクエストできます。
      `kubectl get --raw '/api/v1/namespaces/default/secrets/NAME?resourceVersion=0'`
  stage: *secrets
  predict:
    question: {en: "What does such a read skip?", ko: "이런 읽기는 무엇을 건너뛸까요?", ja: この読み込みは、何を省くでしょうか。}
    options:
    - {en: Only ReadIndex, ko: ReadIndex만, ja: ReadIndexだけ}
    - {en: "etcd, but not Decrypt and Decode", ko: "etcd만, 복호화와 디코딩은 거침", ja: etcdだけで、復号とデコードは行う}
    - {en: "etcd, Decrypt and Decode", ko: "etcd, 복호화, 디코딩", ja: etcd、復号、デコード}
    right: 3
    why:
      en: The watch cache holds objects that are already decrypted and decoded.
      ko: 워치 캐시에는 이미 복호화와 디코딩을 마친 오브젝트가 있습니다.
      ja: Watchキャッシュには、復号とデコードの済んだオブジェクトがあります。
  actions:
  - goal: new_requests.exists(r, r.name == "payment" && r.code == 200 && r.served_by == "cache")
    text: {en: Get `payment` in that way, ko: 그 방법으로 `payment` 시크릿을 조회하세요, ja: その方法で`payment`を取得してください}
    hints:
    - {en: &get-raw-4 "`kubectl get --raw '/api/v1/namespaces/default/secrets/payment?resourceVersion=0'`", ko: *get-raw-4, ja: *get-raw-4}
    solution: &cached ["kubectl get --raw '/api/v1/namespaces/default/secrets/payment?resourceVersion=0'"]
    taps: [{text: {en: Get it, ko: 조회하기, ja: 取得する}, moves: *cached}]
  keep: [*payment]
  advice:
  - when: new_requests.exists(r, r.name == "payment" && r.served_by == "etcd")
    text:
      en: That read went to etcd. Add `?resourceVersion=0` before the closing quote.
      ko: 그 읽기는 etcd로 갔습니다. 닫는 따옴표 앞에 `?resourceVersion=0`을 붙이세요.
      ja: その読み込みはetcdに届きました。閉じる引用符の前に`?resourceVersion=0`を付けてください。
  evidence: {phase: cache}
refused:
- {step: 1, goal: 1, moves: [kubectl get secrets]}
- {step: 3, goal: 1, moves: [kubectl get --raw /api/v1/namespaces/default/secrets/payment]}
