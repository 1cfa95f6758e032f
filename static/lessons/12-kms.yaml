format: 1
id: kms
title: {en: KMS, ko: KMS, ja: KMS}
track: encryption
focused: true
builds_on: [key-rotation]
teaches: [kms, seed, envelope-encryption, envelope]
minutes: 7
question:
  en: If your key service goes down, can you still read Secrets?
  ko: 키 관리 서비스가 중단되어도 시크릿을 읽을 수 있을까요?
  ja: 鍵管理サービスが止まっても、Secretは読める？
expressions:
  payment: '"/registry/secrets/default/payment"'
  plugin: processes.filter(p, p.name == "kms-plugin")[0]
  server: processes.filter(p, p.name == "kube-apiserver")[0]
  # This metric has a timestamp for each KEK that the server has seen, so the sum doubles with the second.
  seen: metric("kube-apiserver", "apiserver_envelope_encryption_key_id_hash_status_last_timestamp_seconds")
world:
  members: 1
  nodes: 0
  controllers: false
  encryption: |
    apiVersion: apiserver.config.k8s.io/v1
    kind: EncryptionConfiguration
    resources:
    - resources: [secrets]
      providers:
      - kms:
          apiVersion: v2
          name: demo
          endpoint: unix:///var/run/kms-plugin/socket.sock
steps:
- title: {en: "Which key encrypts a Secret?", ko: "시크릿은 무엇으로 암호화할까요?", ja: Secretはどの鍵で暗号化されるか}
  text:
    en: A key in a file can be stolen. A key management service, or *KMS*, never hands out its key encryption key (KEK). The API server calls it through a plugin.
    ko: 파일에 든 암호화 키는 도난당할 수 있습니다. 키 관리 서비스(*KMS*)는 자신의 암호화 키인 KEK를 절대 내주지 않습니다. API 서버는 플러그인을 통해 KMS를 호출합니다.
    ja: ファイルにある暗号鍵は、盗まれるおそれがあります。鍵管理サービス(*KMS*)は、自分の暗号鍵であるKEKを決して外に出しません。APIサーバーは、プラグイン経由でKMSを呼び出します。
  stage: {view: overview}
  predict:
    question: {en: "What encrypts a Secret?", ko: "시크릿은 무엇으로 암호화될까요?", ja: Secretは何で暗号化されるでしょうか。}
    options:
    - {en: "The KEK, inside the KMS", ko: KMS 안의 KEK, ja: KMSの中のKEK}
    - {en: A key for this write only, ko: 이 쓰기에만 쓰는 암호화 키, ja: この書き込み専用の暗号鍵}
    right: 2
    why:
      en: "The API server derives this data key, or DEK, without calling the KMS. It uses a *seed*: random bytes in its memory."
      ko: API 서버는 KMS를 호출하지 않고 이 데이터 키(DEK)를 만듭니다. 메모리에 있는 무작위 바이트인 *시드*를 사용합니다.
      ja: APIサーバーは、KMSを呼び出さずにこのデータ鍵(DEK)を作ります。使うのは、メモリ上のランダムなバイト列である*シード*です。
  actions:
  - goal: key(<<payment>>).key_id != ""
    text:
      en: Create a Secret named `payment`
      ko: 이름이 `payment`인 시크릿을 생성하세요
      ja: "`payment`という名前のSecretを作成してください"
    hints:
    - {en: &create-secret-1 "`kubectl create secret generic payment --from-literal=token=abc123`", ko: *create-secret-1, ja: *create-secret-1}
    solution: &create [kubectl create secret generic payment --from-literal=token=abc123]
    taps: [{text: {en: Create it, ko: 생성하기, ja: 作成する}, moves: *create}]
  keep:
  - &payment
    text:
      en: "`payment` stays encrypted by the KMS provider"
      ko: "`payment` 시크릿이 KMS 공급자로 암호화되어 있음"
      ja: "`payment`がKMSプロバイダーで暗号化されている"
    cel: history(<<payment>>) == [] || key(<<payment>>) != null && key(<<payment>>).key_id != ""
    lost:
      en: It has been deleted, or stored without that provider.
      ko: 삭제되었거나 그 공급자 없이 저장되었습니다.
      ja: 削除されたか、そのプロバイダーを使わずに保存されました。
  - &plugin
    text: {en: The plugin runs, ko: 플러그인이 실행 중임, ja: プラグインが動作している}
    cel: <<plugin>>.running
    lost:
      en: The plugin is stopped. `kms-plugin start` starts it.
      ko: 플러그인이 중지되었습니다. `kms-plugin start` 명령으로 시작하세요.
      ja: プラグインが停止しています。`kms-plugin start`で起動できます。
  - &provider
    text: {en: "`kms` stays the first provider", ko: "`kms` 공급자가 첫 번째로 유지됨", ja: "`kms`が先頭のプロバイダーのままである"}
    cel: providers("secrets")[0].provider == "kms"
    lost:
      en: New Secrets are no longer written with the KMS provider.
      ko: 새 시크릿이 더 이상 KMS 공급자로 저장되지 않습니다.
      ja: 新しいSecretは、もうKMSプロバイダーで書き込まれません。
  advice:
  - when: key(<<payment>>) == null && keys("/registry/secrets/") != []
    text: {en: Name it `payment`., ko: "이름을 `payment`로 지정하세요.", ja: 名前は`payment`にしてください。}
  evidence: {phase: encrypt}
  after:
    en: The KMS encrypts only the seed, which is stored with the value, in an *envelope*. This is *envelope encryption*.
    ko: KMS는 시드만 암호화하고, 암호화된 시드는 값과 함께 *엔벨로프*에 저장됩니다. 이것이 *엔벨로프 암호화*입니다.
    ja: KMSが暗号化するのはシードだけで、それが値と一緒に*エンベロープ*に保存されます。これが*エンベロープ暗号化*です。
- title: {en: "What does a new KEK change?", ko: "새 KEK는 무엇을 바꿀까요?", ja: 新しいKEKで何が変わるか}
  text:
    en: Here, the command `kms-plugin` controls the KMS. `kms-plugin help` lists what it can do.
    ko: 여기서는 `kms-plugin` 명령으로 KMS를 조작합니다. 사용법은 `kms-plugin help` 명령으로 확인하세요.
    ja: ここでは、コマンド`kms-plugin`でKMSを操作します。できることは`kms-plugin help`で確認できます。
  stage: &kms {view: encryption, tab: kms}
  remember:
    kek: key(<<payment>>).key_id
    seen: <<seen>>
    starts: <<server>>.starts
  actions:
  - goal: commands.exists(c, c.line.matches("^ *kms-plugin +rotate") && c.status == 0)
    text: {en: Give the KMS a new KEK, ko: KMS에 새 KEK를 추가하세요, ja: KMSに新しいKEKを追加してください}
    hints:
    - {en: "`kms-plugin rotate`", ko: "`kms-plugin rotate`", ja: "`kms-plugin rotate`"}
    solution: &rotate [kms-plugin rotate]
    taps: [{text: {en: Rotate, ko: 교체하기, ja: ローテーションする}, moves: *rotate}]
  - wait: <<seen>> > 1.5 * was.seen || <<server>>.starts > was.starts && apiservers[0].ready
    text:
      en: Wait for the API server to notice. It checks once a minute
      ko: API 서버가 알아차릴 때까지 기다리세요. 1분에 한 번 확인합니다
      ja: APIサーバーが気付くまで待ってください。確認は1分に1回です
  - goal: '!(key(<<payment>>).key_id in ["", was.kek]) && readable(<<payment>>)'
    text:
      en: Move `payment` to the new KEK
      ko: "`payment` 시크릿을 새 KEK로 옮기세요"
      ja: "`payment`を新しいKEKに移してください"
    hints:
    - {en: &get-secrets-2 "`kubectl get secrets -A -o json | kubectl replace -f -`", ko: *get-secrets-2, ja: *get-secrets-2}
    solution: &rewrite [kubectl get secrets -A -o json | kubectl replace -f -]
    taps: [{text: {en: Write it again, ko: 다시 쓰기, ja: 書き直す}, moves: *rewrite}]
  keep: [*payment, *plugin, *provider]
  evidence: {view: encryption, tab: kms, part: kms}
  after:
    en: A new KEK needs no restart and no edit of a file. On a real cluster, [wait longer](answer:kms-key-rotation), until every API server has it.
    ko: 새 KEK를 쓰는 데는 재시작도 파일 수정도 필요 없습니다. 실제 클러스터에서는 모든 API 서버에 반영될 때까지 [더 오래 기다리세요](answer:kms-key-rotation).
    ja: 新しいKEKには、再起動もファイルの編集も要りません。実際のクラスターでは、すべてのAPIサーバーに行き渡るまで[もっと長く待ってください](answer:kms-key-rotation)。
- title: {en: "What if the KMS is down?", ko: "KMS가 멈추면 어떻게 될까요?", ja: KMSが停止したら}
  text:
    en: The API server needs the plugin to reach the KMS.
    ko: API 서버는 플러그인이 있어야 KMS에 접근할 수 있습니다.
    ja: APIサーバーがKMSに接続するには、プラグインが必要です。
  stage: *kms
  freeze: true
  remember:
    plugin: <<plugin>>.starts
    server: <<server>>.starts
    revision: revision
  predict:
    question:
      en: Without it, for how long can you still create Secrets?
      ko: 플러그인이 없으면 시크릿을 언제까지 생성할 수 있을까요?
      ja: プラグインがないと、Secretはいつまで作成できるでしょうか。
    options:
    - {en: Not at all, ko: 바로 실패함, ja: すぐに失敗する}
    - {en: A few minutes, ko: 몇 분 동안, ja: 数分間}
    - {en: Until the API server restarts, ko: API 서버가 재시작할 때까지, ja: APIサーバーが再起動するまで}
    right: 2
    why:
      en: Writes need only the seed, but it expires three minutes after the plugin last responded. Reads go on, with the seeds in memory.
      ko: 쓰기에는 시드만 있으면 되지만, 시드는 플러그인의 마지막 응답 후 3분이 지나면 만료됩니다. 읽기는 메모리의 시드로 계속됩니다.
      ja: 書き込みに必要なのはシードだけですが、シードはプラグインの最後の応答から3分で期限切れになります。読み込みは、メモリ上のシードで続けられます。
  actions:
  - goal: "!<<plugin>>.running"
    text: {en: Stop the plugin, ko: 플러그인을 중지하세요, ja: プラグインを停止してください}
    hints:
    - {en: "`kms-plugin stop`", ko: "`kms-plugin stop`", ja: "`kms-plugin stop`"}
    solution: &stop [kms-plugin stop]
    taps: [{text: {en: Stop it, ko: 중지하기, ja: 停止する}, moves: *stop}]
  - run: while kubectl create secret generic t$(date +%s); do sleep 30; done
    text: {en: Keep trying to create Secrets, ko: 시크릿 생성을 계속 시도하세요, ja: Secretの作成を繰り返し試してください}
    background: true
    cel: new_requests.exists(r, r.resource == "secrets" && r.verb in ["POST", "PUT", "PATCH"] && r.code in [200, 201])
  - wait: new_requests.exists(r, r.resource == "secrets" && r.message.contains("expired"))
    text:
      en: Let time pass, and watch the seed and the terminal
      ko: 시간을 진행하며 시드와 터미널을 지켜보세요
      ja: 時間を進めて、シードとターミナルに注目してください
    caption:
      en: Time passes, and the seed expires.
      ko: 시간이 지나 시드가 만료됩니다.
      ja: 時間が経ち、シードが期限切れになります。
  keep:
  - *payment
  - *provider
  - text: {en: The plugin is not started again, ko: 플러그인을 다시 시작하지 않음, ja: プラグインを再び起動しない}
    cel: "!<<plugin>>.running || <<plugin>>.starts == was.plugin"
    lost:
      en: The plugin runs again, so the outage is over. `kms-plugin stop` stops it.
      ko: 플러그인이 다시 실행되어 장애가 끝났습니다. `kms-plugin stop` 명령으로 중지하세요.
      ja: プラグインが再び動作し、障害が終わりました。`kms-plugin stop`で停止できます。
  - text: {en: The API server keeps running, ko: API 서버가 계속 실행됨, ja: APIサーバーが動作し続けている}
    cel: <<server>>.running && <<server>>.starts == was.server
    lost:
      en: The API server was stopped or restarted.
      ko: API 서버가 중지되었거나 재시작되었습니다.
      ja: APIサーバーが停止または再起動しました。
  - text: {en: The first write is tried soon after the stop, ko: 중지 직후에 첫 쓰기를 시도함, ja: 停止の直後に最初の書き込みを試す}
    cel: '!new_requests.exists(r, r.message.contains("expired")) || keys("/registry/secrets/").exists(k, key(k).mod_revision > was.revision)'
    lost:
      en: Too much time passed before the first write.
      ko: 첫 쓰기 전에 시간이 너무 많이 지났습니다.
      ja: 最初の書き込みまでに時間が経ちすぎました。
  advice:
  - when: >-
      running_commands == [] && !<<plugin>>.running && !requests.exists(r, r.message.contains("expired"))
      && keys("/registry/secrets/").exists(k, key(k).mod_revision > was.revision)
    text:
      en: |-
        Nothing is writing now. Run this:
        `while kubectl create secret generic t$(date +%s); do sleep 30; done`
      ko: |-
        지금은 쓰기가 없습니다. 다음을 실행하세요.
        `while kubectl create secret generic t$(date +%s); do sleep 30; done`
      ja: |-
        今は何も書き込まれていません。次を実行してください。
        `while kubectl create secret generic t$(date +%s); do sleep 30; done`
  evidence: {output: expired}
- title: {en: "Would a restart help?", ko: "재시작하면 나아질까요?", ja: 再起動で解決するか}
  text: {en: The plugin is still stopped., ko: 플러그인은 아직 중지되어 있습니다., ja: プラグインは停止したままです。}
  stage: *kms
  remember:
    server: <<server>>.starts
  predict:
    question:
      en: What works after the API server restarts?
      ko: API 서버를 재시작하면 무엇이 동작할까요?
      ja: APIサーバーの再起動後に動作するのはどれでしょうか。
    options:
    - {en: Neither reading nor writing Secrets, ko: 시크릿 읽기도 쓰기도 안 됨, ja: Secretの読み込みも書き込みもできない}
    - {en: Only reading, ko: 읽기만, ja: 読み込みだけ}
    - {en: "Both, with a new seed", ko: 새 시드로 둘 다, ja: 新しいシードで両方}
    right: 1
    why:
      en: A restart loses the seeds in memory, and only the KMS can decrypt the stored ones. For the same reason, a copy of etcd alone does not reveal these Secrets.
      ko: 재시작하면 메모리의 시드가 사라지고, 저장된 시드는 KMS만 복호화할 수 있습니다. 같은 이유로 etcd의 사본만으로는 이 시크릿을 읽을 수 없습니다.
      ja: 再起動でメモリ上のシードは失われ、保存されたシードを復号できるのはKMSだけです。同じ理由で、etcdのコピーだけではこのSecretは読めません。
  actions:
  - goal: <<server>>.running && <<server>>.starts > was.server
    text: {en: Restart the API server, ko: API 서버를 재시작하세요, ja: APIサーバーを再起動してください}
    hints:
    - {en: "`pkill kube-apiserver`", ko: "`pkill kube-apiserver`", ja: "`pkill kube-apiserver`"}
    solution: &restart [pkill kube-apiserver; sleep 3]
    taps: [{text: {en: Restart it, ko: 재시작하기, ja: 再起動する}, moves: *restart}]
  - goal: new_requests.exists(r, r.resource == "secrets" && r.verb == "GET" && r.code == 500)
    text: {en: Get `payment` with kubectl, ko: kubectl로 `payment` 시크릿을 조회하세요, ja: kubectlで`payment`を取得してください}
    hints:
    - {en: &get-secret-3 "`kubectl get secret payment`", ko: *get-secret-3, ja: *get-secret-3}
    solution: &get [kubectl get secret payment]
    taps: [{text: {en: Get it, ko: 조회하기, ja: 取得する}, moves: *get}]
  keep:
  - *payment
  - text: {en: The plugin stays stopped, ko: 플러그인이 중지된 채 유지됨, ja: プラグインが停止したままである}
    cel: "!<<plugin>>.running"
    lost:
      en: The plugin runs again, so the outage is over.
      ko: 플러그인이 다시 실행되어 장애가 끝났습니다.
      ja: プラグインが再び動作し、障害が終わりました。
  evidence: {output: Error from server}
  after:
    en: The repair is to bring the plugin back, here with `kms-plugin start`. The API server recovers a little later, without another restart.
    ko: 플러그인을 되살리면 복구됩니다. 여기서는 `kms-plugin start` 명령입니다. API 서버는 다시 재시작하지 않아도 잠시 뒤 복구됩니다.
    ja: プラグインを戻せば復旧します。ここでは`kms-plugin start`です。APIサーバーは、再起動しなくても少し後に回復します。
also:
- {step: 2, moves: [kms-plugin rotate, {sleep: 60s}, kubectl label secret payment moved=yes]}
refused:
# A single write does not show when writes begin to fail.
- {step: 3, goal: 3, moves: [kms-plugin stop, kubectl create secret generic once]}
# Waiting changes no stored value, and neither does a read.
- {step: 2, goal: 3, moves: [kms-plugin rotate, {sleep: 60s}, kubectl get secrets -A]}
- {step: 1, goal: 1, moves: [kubectl create secret generic pay]}
