# The article "One write, illustrated". docs/ANSWERS.md describes its fields.
summary:
  en: Follow the password `hunter2` from a manifest to three disks, and back.
  ko: 매니페스트에 적은 비밀번호 `hunter2`가 디스크 3개에 저장되고 다시 읽히기까지의 과정을 따라갑니다.
  ja: マニフェストに書いたパスワード`hunter2`が、3台のディスクに保存され、再び読み込まれるまでを追います。
keywords:
  en: article, illustrated, write path, overview, step by step, phases
  ko: 글, 그림, 도해, 쓰기 경로, 전체 흐름
  ja: 記事, 図解, 書き込みの経路, 全体の流れ
intro:
  en: Kubernetes keeps every object in a database called etcd, which runs on three machines here. We apply this Secret. Its manifest spells the password in base64, an encoding that anyone can reverse. Every copy is marked, in either spelling.
  ko: 쿠버네티스는 모든 오브젝트를 etcd라는 데이터베이스에 보관하며, 여기서는 etcd가 머신 3대에서 실행됩니다. 이 시크릿을 적용해 보겠습니다. 매니페스트에는 비밀번호가 누구나 되돌릴 수 있는 인코딩인 base64로 적혀 있습니다. 비밀번호가 나오는 곳은 평문이든 base64이든 모두 강조했습니다.
  ja: Kubernetesはすべてのオブジェクトをetcdというデータベースに保存します。ここではetcdが3台のマシンで動いています。このSecretを適用してみます。マニフェストのパスワードは、base64で書かれています。base64は、誰でも元に戻せるエンコード方式です。パスワードが現れる箇所には、平文でもbase64でも印を付けています。

value: hunter2
scenario:
  world: {members: 3, nodes: 0, controllers: false}
  files:
    ~/db.yaml: |
      apiVersion: v1
      kind: Secret
      metadata:
        name: db
      data:
        password: aHVudGVyMg==
  open: ~/db.yaml
  steps:
  - moves:
    - kubectl get secrets --watch -o json > events.json &
    - {sleep: 1s}
    - kubectl apply -f db.yaml
    claims:
    - new_commands[1].output.contains("secret/db created")
  - moves:
    - kubectl get secret db -o jsonpath='{.data.password}' | base64 -d
    claims:
    - new_commands[0].output == "hunter2"
encryption: |
  apiVersion: apiserver.config.k8s.io/v1
  kind: EncryptionConfiguration
  resources:
  - resources: [secrets]
    providers:
    - aescbc:
        keys:
        - name: key1
          secret: c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/Pz8/Pz8=

sections:
- id: request
  until: {evidence: {phase: request}}
  title: {en: It is sent, ko: 요청 보내기, ja: リクエストを送る}
  text:
    en: kubectl turns the YAML into JSON, and sends it to the API server, the only part of Kubernetes that talks to etcd. kubectl also adds the whole manifest as an annotation, to compare with at the next apply. So the password is already there twice.
    ko: kubectl은 YAML을 JSON으로 바꿔 API 서버에 보냅니다. 쿠버네티스에서 etcd와 통신하는 것은 API 서버뿐입니다. 이때 kubectl이 다음 적용에서 비교하려고 매니페스트 전체를 어노테이션으로 덧붙이므로, 비밀번호는 벌써 두 번 들어 있습니다.
    ja: kubectlはYAMLをJSONに変換し、Kubernetesの中で唯一etcdと通信するAPIサーバーに送ります。kubectlは次回の適用で比較するため、マニフェスト全体もアノテーションとして付けます。そのため、パスワードはこの時点ですでに2か所にあります。
- id: admission
  until: {evidence: {phase: admission}}
  title: {en: It is completed and checked, ko: 빈 값 채우고 검증하기, ja: 補完して検証する}
  text:
    en: The API server fills in what you left out, such as the Secret's type, a unique ID and the time. Then it validates the object. One that fails here never reaches etcd.
    ko: API 서버는 시크릿의 타입, 고유 ID, 시각처럼 적지 않은 값을 채웁니다. 그런 다음 오브젝트를 검증합니다. 여기서 실패한 오브젝트는 etcd에 도달하지 않습니다.
    ja: APIサーバーは、Secretのタイプ、一意のID、時刻など、書かれていない値を補います。次にオブジェクトを検証します。ここで失敗したオブジェクトはetcdに届きません。
- id: key
  until: {evidence: {phase: key}}
  title: {en: It gets a key, ko: 키 정하기, ja: キーを決める}
  text:
    en: "etcd has no tables: it stores each value under a name, called a key. The API server builds that key from the resource, the namespace and the object's name."
    ko: etcd에는 테이블이 없고, 값마다 키라는 이름을 붙여 저장합니다. API 서버는 리소스, 네임스페이스, 오브젝트 이름으로 이 키를 만듭니다.
    ja: etcdにはテーブルがなく、値をキーと呼ばれる名前で保存します。APIサーバーは、リソース、名前空間、オブジェクトの名前からこのキーを作ります。
- id: encode
  until: {evidence: {phase: encode}}
  title: {en: It becomes bytes, ko: 바이트로 바꾸기, ja: バイト列にする}
  text:
    en: The object is encoded as protobuf, a compact format in which field names become numbers. Your password is there as it is, not as base64. kubectl's annotation still holds the second copy.
    ko: 오브젝트는 protobuf로 인코딩됩니다. 필드 이름을 번호로 바꿔 크기를 줄이는 형식입니다. 비밀번호는 base64가 아니라 원래 값 그대로 들어갑니다. kubectl의 어노테이션에는 두 번째 사본이 남아 있습니다.
    ja: オブジェクトはprotobufでエンコードされます。フィールド名を番号に置き換える、コンパクトな形式です。パスワードはbase64ではなく、そのまま入ります。kubectlのアノテーションには2つ目のコピーが残っています。
- id: encrypt
  until: {evidence: {phase: encrypt}}
  title: {en: It can be encrypted, ko: 설정에 따라 암호화하기, ja: 設定があれば暗号化する}
  text:
    en: By default it is not. With *encryption at rest*, the API server encrypts the whole value with an encryption key from its own configuration file, so that etcd sees neither copy of the password. etcd's key from step 3 stays readable, and with it the Secret's name and namespace.
    ko: 기본 설정에서는 암호화하지 않습니다. 저장 데이터 암호화를 켜면 API 서버가 자신의 설정 파일에 있는 암호화 키로 값 전체를 암호화하므로 etcd는 비밀번호의 두 사본을 모두 볼 수 없습니다. 3단계에서 정한 etcd 키는 암호화되지 않아서 시크릿의 이름과 네임스페이스는 그대로 보입니다.
    ja: デフォルトでは暗号化されません。保存時の暗号化を有効にすると、APIサーバーが自身の設定ファイルにある暗号鍵で値全体を暗号化するため、etcdからはパスワードのどちらのコピーも見えません。ステップ3で決めたetcdのキーは暗号化されないため、Secretの名前と名前空間はそのまま読めます。
- id: replicate
  until: {evidence: {phase: replicate}}
  title: {en: It is copied to three disks, ko: 디스크 3개에 복제하기, ja: ディスク3台に複製する}
  text:
    en: etcd's three machines are its *members*. One is the leader, and sends the write to the others; each appends it as a numbered entry to a file on its disk, the write-ahead log (WAL). **Once two of the three have it, the write is safe:** it survives the loss of any one member.
    ko: etcd의 머신 3대를 멤버라고 합니다. 그중 리더가 쓰기를 나머지 멤버에게 보내면, 각 멤버는 디스크에 있는 WAL(write-ahead log) 파일 끝에 번호가 붙은 항목으로 기록합니다. **3개 중 2개가 기록하면 쓰기는 안전해지며**, 어느 멤버 하나를 잃어도 남습니다.
    ja: etcdの3台のマシンをメンバーと呼びます。そのうちのリーダーが書き込みをほかのメンバーに送り、それぞれがディスク上のWAL(先行書き込みログ)というファイルに、番号付きのエントリとして追記します。**3台中2台が記録した時点で書き込みは安全になり**、どの1台を失っても残ります。
- id: store
  until: {evidence: {phase: store}}
  title: {en: It gets a revision, ko: 리비전 붙이기, ja: リビジョンを付ける}
  text:
    en: Each member now adds the value to its database, at first only in memory. The write gets the next *revision*, a number that counts only changes to keys, and so differs from the entry's. A later change would add a second version, and this one would stay until etcd clears out its history.
    ko: 이제 각 멤버가 값을 자신의 데이터베이스에 추가하는데, 처음에는 메모리에만 있습니다. 쓰기에는 다음 리비전이 붙습니다. 리비전은 키의 변경만 세는 번호라서 항목 번호와 다릅니다. 나중에 값을 바꾸면 두 번째 버전이 생기고, 지금 버전은 etcd가 이력을 정리할 때까지 남습니다.
    ja: 各メンバーが値を自分のデータベースに追加しますが、最初はメモリ上だけです。書き込みには次のリビジョンが付きます。これはキーの変更だけを数える番号なので、エントリの番号とは異なります。後で値を変更すると2つ目のバージョンができ、このバージョンはetcdが履歴を整理するまで残ります。
- id: respond
  until: {evidence: {phase: respond}}
  title: {en: kubectl gets its response, ko: kubectl에 응답하기, ja: kubectlに応答する}
  text:
    en: Only now does the API server respond, so “created” means that the write is safe. The revision comes back as the object's `resourceVersion`.
    ko: API 서버는 이때 비로소 응답하므로, ‘created’가 보이면 쓰기는 이미 안전합니다. 리비전은 오브젝트의 `resourceVersion` 필드로 돌아옵니다.
    ja: APIサーバーはここで初めて応答するため、「created」と表示されれば書き込みはすでに安全です。リビジョンはオブジェクトの`resourceVersion`として返ります。
- id: notify
  until: {evidence: {phase: notify}}
  title: {en: Watchers are notified, ko: 워처에 알리기, ja: watcherに通知する}
  text:
    en: etcd also reports the write to the API server, which passes it on to every client that *watches* Secrets. That is how controllers learn of changes without asking again and again. Here, a second kubectl was watching.
    ko: etcd는 이 쓰기를 API 서버에 알리고, API 서버는 시크릿을 워치(watch)하는 모든 클라이언트에 전달합니다. 컨트롤러는 이 방법으로 반복해서 조회하지 않고도 변경을 알게 됩니다. 여기서는 또 다른 kubectl이 워치하고 있었습니다.
    ja: etcdはこの書き込みをAPIサーバーに通知し、APIサーバーはSecretを監視(Watch)しているすべてのクライアントに伝えます。コントローラーはこの仕組みで、何度も問い合わせずに変更を知ります。ここでは別のkubectlがWatchしていました。
- id: disk
  until: {evidence: {page: {key: /registry/secrets/default/db}}}
  title: {en: It reaches the database file, ko: 데이터베이스 파일에 기록하기, ja: データベースファイルに書き込む}
  text:
    en: A moment later, each member writes the value from memory to a page of its database file. **Every member now has the value in two files** of its data directory, `member/snap/db` and the WAL in `member/wal`. Without encryption, anyone who can read one of them, or a backup, can read the password.
    ko: 잠시 뒤 각 멤버가 메모리에 있던 값을 데이터베이스 파일의 한 페이지에 씁니다. **이제 모든 멤버의 파일 두 곳**, 즉 데이터 디렉터리의 `member/snap/db`와 `member/wal`의 WAL에 값이 있습니다. 암호화하지 않았다면 이 파일이나 백업을 읽을 수 있는 사람은 누구나 비밀번호를 볼 수 있습니다.
    ja: 少し遅れて、各メンバーがメモリ上の値をデータベースファイルのページに書き込みます。**これで、どのメンバーでも2つのファイルに値が保存されました**。データディレクトリの`member/snap/db`と、`member/wal`にあるWALです。暗号化していなければ、どちらかのファイルかバックアップを読める人は誰でもパスワードを読めます。
- id: read
  until: {steps: 2, evidence: {phase: decode}}
  title: {en: It is read back, ko: 저장된 값 읽기, ja: 保存した値を読み込む}
  text:
    en: "For `kubectl get`, the API server reads the value from etcd, decrypts it if it has to, and turns it into JSON again. So **encryption hides the password from etcd's files and backups, but not from the API:** whoever may get the Secret sees it."
    ko: "`kubectl get`을 실행하면 API 서버가 etcd에서 값을 읽고, 필요하면 복호화한 뒤 다시 JSON으로 바꿉니다. 따라서 **암호화하면 etcd의 파일과 백업에서는 비밀번호를 읽을 수 없지만 API로는 여전히 읽을 수 있습니다**. 시크릿을 조회할 권한이 있으면 누구나 볼 수 있습니다."
    ja: "`kubectl get`を実行すると、APIサーバーはetcdから値を読み込み、必要なら復号して、再びJSONにします。つまり、**暗号化すると、パスワードはetcdのファイルやバックアップからは読めなくなりますが、API経由では読めます**。Secretを取得する権限があれば誰でも読めます。"

labels:
  provenance: {en: Every byte below is from a run that you can open., ko: 아래의 바이트는 모두 실제 실행 결과이며 직접 열어 볼 수 있습니다., ja: 以下のバイト列はすべて実際の実行結果で、開いて確かめられます。}
  open: {en: Open this step in the playground, ko: 이 단계를 플레이그라운드에서 열기, ja: このステップをプレイグラウンドで開く}
  switch: {en: Encryption at rest, ko: 저장 데이터 암호화, ja: 保存時の暗号化}
  default: {en: Off (default), ko: 끔(기본값), ja: オフ(デフォルト)}
  encrypted: {en: "On", ko: 켬, ja: オン}
  added: {en: "+ marks what the API server added. managedFields is its record of who set each field.", ko: "+ 표시는 API 서버가 추가한 값입니다. managedFields는 각 필드를 누가 설정했는지에 대한 기록입니다.", ja: "+はAPIサーバーが追加した値です。managedFieldsは、各フィールドを誰が設定したかの記録です。"}
  prefix: {en: Prefix, ko: 접두사, ja: プレフィックス}
  resource: {en: Resource, ko: 리소스, ja: リソース}
  namespace: {en: Namespace, ko: 네임스페이스, ja: 名前空間}
  name: {en: Name, ko: 이름, ja: 名前}
  field: {en: "Field number {n}", ko: "필드 번호 {n}", ja: "フィールド番号{n}"}
  value: {en: Value, ko: 값, ja: 値}
  annotation: {en: In the annotation, ko: 어노테이션 안, ja: アノテーションの中}
  bytes: {en: "{n} bytes", ko: "{n}바이트", ja: "{n}バイト"}
  all-bytes: {en: "All {n} bytes, explained", ko: "{n}바이트 전체 설명", ja: "全{n}バイトの説明"}
  unchanged: {en: "Two parts of the same {n} bytes, as text. A dot is a byte that is not a character.", ko: "같은 {n}바이트 중 두 부분을 텍스트로 표시. 점은 문자가 아닌 바이트입니다.", ja: "同じ{n}バイトのうち2か所をテキストで表示。点は文字ではないバイトです。"}
  cipher: {en: "The cipher, and the name of the encryption key", ko: "암호 방식과 암호화 키의 이름", ja: "暗号方式と暗号鍵の名前"}
  iv: {en: Random bytes (IV), ko: 난수(IV), ja: 乱数(IV)}
  ciphertext: {en: The encrypted object, ko: 암호화된 오브젝트, ja: 暗号化されたオブジェクト}
  blocks:
    en: The marked blocks hold the two copies of the password. Without the encryption key, they cannot be told from random bytes.
    ko: 표시된 블록에 비밀번호 사본 2개가 들어 있습니다. 암호화 키가 없으면 난수와 구별할 수 없습니다.
    ja: 印の付いたブロックに、パスワードの2つのコピーが入っています。暗号鍵がなければ、乱数と区別できません。
  leader: {en: leader, ko: 리더, ja: リーダー}
  wal: {en: "WAL, entry {n}", ko: "WAL, {n}번 항목", ja: "WAL、エントリ{n}"}
  safe: {en: "{n} of {all} have it: the write is safe (committed)", ko: "{all}개 중 {n}개가 기록: 쓰기 확정(커밋)", ja: "{all}台中{n}台が記録: 書き込みが確定(コミット)"}
  revision: {en: Revision, ko: 리비전, ja: リビジョン}
  key: {en: Key, ko: 키, ja: キー}
  event: {en: The event that the watching kubectl receives, ko: 워치 중인 kubectl이 받는 이벤트, ja: Watch中のkubectlが受け取るイベント}
  page: {en: "Page {n} of {member}'s file, which has {all} pages of {size} bytes", ko: "{member}의 파일({size}바이트 페이지 {all}개) 중 {n}번 페이지", ja: "{member}のファイル({size}バイトのページが{all}個)のページ{n}"}
  from-etcd: {en: From etcd to the API server, ko: etcd에서 API 서버로, ja: etcdからAPIサーバーへ}
  from-server: {en: From the API server to you, ko: API 서버에서 사용자에게, ja: APIサーバーから手元へ}
  next: {en: "Next, apply and change a ConfigMap yourself, and crash the leader.", ko: "다음으로 컨피그맵을 직접 적용하고 바꾼 뒤, 리더를 강제 종료해 보세요.", ja: "次はConfigMapを自分で適用して変更し、リーダーをクラッシュさせてみてください。"}
related: [enable-encryption, what-is-raft, backup-and-restore]
