format: 1
id: kms
title:
  en: Envelope encryption with KMS v2
  ko: KMS v2 엔벨로프 암호화
  ja: KMS v2によるエンベロープ暗号化
track: encryption
minutes: 7
question:
  en: Does kube-apiserver call the KMS for every Secret that it reads or writes?
  ko: kube-apiserver는 시크릿을 읽고 쓸 때마다 KMS를 호출할까요?
  ja: kube-apiserverは、Secretを読み書きするたびにKMSを呼び出すでしょうか。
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
      - identity: {}
steps:
- title:
    en: Which key encrypts a Secret?
    ko: 시크릿은 무엇으로 암호화할까요?
    ja: Secretを暗号化する鍵
  text:
    en: Here a key management service (KMS) holds a key, called the KEK. kube-apiserver never gets it, and calls the KMS through a plugin.
    ko: 이 클러스터에서는 키 관리 서비스(KMS)가 KEK라는 암호화 키를 보관합니다. kube-apiserver는 KEK를 받지 않고 플러그인으로 KMS를 호출합니다.
    ja: ここでは、鍵管理サービス(KMS)がKEKという暗号鍵を保管します。kube-apiserverはKEKを受け取らず、プラグイン経由でKMSを呼び出します。
  stage: {view: overview}
  predict:
    question:
      en: What encrypts the password?
      ko: 비밀번호는 무엇으로 암호화될까요?
      ja: パスワードは何で暗号化されるでしょうか。
    options:
    - en: The KEK, inside the KMS
      ko: KMS 안의 KEK
      ja: KMSの中のKEK
    - en: A key in the configuration file
      ko: 설정 파일의 암호화 키
      ja: 設定ファイルの暗号鍵
    - en: A key for this write only
      ko: 이 쓰기에만 쓰는 암호화 키
      ja: この書き込み専用の暗号鍵
    right: 3
    why:
      en: kube-apiserver derives this data encryption key (DEK) from a random seed in its memory.
      ko: kube-apiserver는 메모리에 있는 무작위 시드에서 이 데이터 암호화 키(DEK)를 파생합니다.
      ja: kube-apiserverは、メモリ上のランダムなシードからこのデータ暗号化鍵(DEK)を導出します。
  actions:
  - run: kubectl create secret generic s1 --from-literal=password=hunter2
    cel: key("/registry/secrets/default/s1").key_id != ""
  - find: {phase: encrypt}
    text:
      en: Select the phase in which the password becomes unreadable
      ko: 비밀번호를 읽을 수 없게 되는 단계를 선택하세요
      ja: パスワードが読めなくなるフェーズを選択してください
    hints:
    - en: It is the last one before etcd.
      ko: etcd로 가기 직전의 단계입니다.
      ja: etcdに届く直前のフェーズです。
  after:
    en: The KEK, or key encryption key, encrypts only the seed, which is stored with the value. This is *envelope encryption*.
    ko: KEK(키 암호화 키)는 시드만 암호화하고, 그 결과가 값과 함께 저장됩니다. 이것이 *엔벨로프 암호화*(envelope encryption)입니다.
    ja: KEK(鍵暗号化鍵)はシードだけを暗号化し、その結果が値と一緒に保存されます。これが*エンベロープ暗号化*(envelope encryption)です。
- title:
    en: What does a new KEK change?
    ko: 새 KEK는 무엇을 바꿀까요?
    ja: 新しいKEKで変わるもの
  text:
    en: kube-apiserver polls the plugin for the current KEK once a minute. Watch the number of values under each.
    ko: kube-apiserver는 1분마다 플러그인에서 현재 KEK를 확인합니다. KEK별 값의 개수를 지켜보세요.
    ja: kube-apiserverは、1分ごとに現在のKEKをプラグインに確認します。KEKごとの値の数に注目してください。
  stage: {view: encryption, tab: kms}
  actions:
  - run: kms-plugin rotate
  - run: sleep 60; kubectl create secret generic s2
    text:
      en: Create `s2` a minute later
      ko: 1분 뒤에 `s2` 시크릿을 생성하세요
      ja: 1分後に`s2`を作成してください
    background: true
  - wait: key("/registry/secrets/default/s2") != null
    text:
      en: Wait for the command to finish
      ko: 명령이 끝날 때까지 기다리세요
      ja: コマンドが終わるまで待ってください
  - goal: size(keys("/registry/secrets/")) >= 2 && keys("/registry/secrets/").all(k, !(key(k).key_id in ["", "key-1"]) && readable(k))
    text:
      en: Leave no Secret under `key-1`, without deleting any
      ko: 아무것도 삭제하지 말고 `key-1` KEK를 쓰는 시크릿이 남지 않게 하세요
      ja: 何も削除せずに、`key-1`を使うSecretをなくしてください
    unmet:
      en: Both Secrets must be stored under the new KEK.
      ko: 시크릿 2개 모두 새 KEK로 저장되어야 합니다.
      ja: Secretを2個とも、新しいKEKで保存する必要があります。
    hints:
    - en: A value keeps its seed until it is written again.
      ko: 값은 다시 쓸 때까지 기존 시드를 유지합니다.
      ja: 値は、書き直すまで元のシードを保持します。
    - en: Pipe all Secrets from `kubectl get` to `kubectl replace`.
      ko: "`kubectl get` 명령으로 조회한 모든 시크릿을 `kubectl replace` 명령에 넘기세요."
      ja: "`kubectl get`で取得したすべてのSecretを、`kubectl replace`に渡してください。"
    solution:
    - kubectl get secrets -A -o json | kubectl replace -f -
  evidence: {view: encryption, tab: kms, part: kms}
  after:
    en: "A new KEK needs no restart, but applies only to new writes. Earlier backups still need `key-1`: destroying it makes their Secrets unreadable for good."
    ko: 새 KEK는 재시작 없이 사용되지만 새 쓰기에만 적용됩니다. 예전 백업에는 `key-1` KEK가 필요하므로, 폐기하면 그 백업의 시크릿은 영영 읽을 수 없습니다.
    ja: 新しいKEKに再起動は不要ですが、対象は新しい書き込みだけです。以前のバックアップには`key-1`が必要で、破棄するとその中のSecretは二度と読めません。
- title:
    en: What if the KMS is down?
    ko: KMS가 멈추면 어떻게 될까요?
    ja: KMSが停止すると
  text:
    en: kube-apiserver regularly requests the plugin's status.
    ko: kube-apiserver는 플러그인의 상태를 주기적으로 조회합니다.
    ja: kube-apiserverは、プラグインのステータスを定期的に確認します。
  stage: {view: encryption, tab: values}
  freeze: true
  predict:
    question:
      en: For how long do writes still work?
      ko: 쓰기는 얼마 동안 계속 성공할까요?
      ja: 書き込みは、いつまで成功するでしょうか。
    options:
    - en: Not at all
      ko: 바로 실패함
      ja: すぐに失敗する
    - en: A few minutes
      ko: 몇 분 동안
      ja: 数分間
    - en: Until kube-apiserver restarts
      ko: kube-apiserver가 재시작할 때까지
      ja: kube-apiserverが再起動するまで
    right: 2
    why:
      en: A write does not call the plugin, but its seed expires three minutes after the last status response. Reads go on with the seeds in memory.
      ko: 쓰기는 플러그인을 호출하지 않지만, 시드는 마지막 상태 응답 후 3분이 지나면 만료됩니다. 읽기는 메모리의 시드로 계속됩니다.
      ja: 書き込みはプラグインを呼び出しませんが、シードは最後のステータス応答から3分で期限切れになります。読み込みは、メモリ上のシードで続けられます。
  actions:
  - run: kms-plugin stop
    stage: {view: encryption, tab: kms}
  - run: kubectl create secret generic s3
  - run: sleep 180; kubectl create secret generic s4
    text:
      en: Try another one later
      ko: 시간이 지난 뒤 하나 더 시도하세요
      ja: 時間をおいて、もう1個試してください
    background: true
  - wait: new_commands.exists(c, c.output.contains("expired"))
    text:
      en: Wait for the command to finish
      ko: 명령이 끝날 때까지 기다리세요
      ja: コマンドが終わるまで待ってください
  evidence: {output: expired}
- title:
    en: Would a restart help?
    ko: 재시작하면 나아질까요?
    ja: 再起動で解決するか
  text:
    en: The plugin is still stopped.
    ko: 플러그인은 아직 중지되어 있습니다.
    ja: プラグインは停止したままです。
  stage: {view: encryption, tab: kms}
  predict:
    question:
      en: What works after kube-apiserver restarts?
      ko: kube-apiserver를 재시작하면 무엇이 동작할까요?
      ja: kube-apiserverの再起動後に動作するのはどれでしょうか。
    options:
    - en: Neither reading nor writing Secrets
      ko: 시크릿 읽기도 쓰기도 안 됨
      ja: Secretの読み込みも書き込みもできない
    - en: Only reading
      ko: 읽기만
      ja: 読み込みだけ
    - en: Both, with a new seed
      ko: 새 시드로 둘 다
      ja: 新しいシードで両方
    right: 1
    why:
      en: A restart loses the seeds in memory, and only the KMS can decrypt the stored ones. For the same reason, a copy of etcd alone does not reveal these Secrets.
      ko: 재시작하면 메모리의 시드가 사라지고, 저장된 시드는 KMS만 복호화할 수 있습니다. 같은 이유로 etcd의 사본만으로는 이 시크릿을 읽을 수 없습니다.
      ja: 再起動でメモリ上のシードは失われ、保存されたシードを復号できるのはKMSだけです。同じ理由で、etcdのコピーだけではこのSecretは読めません。
  actions:
  - control: [{fault: crash, member: kube-apiserver}, {fault: restart, member: kube-apiserver}]
    text:
      en: Restart kube-apiserver
      ko: kube-apiserver를 재시작하세요
      ja: kube-apiserverを再起動してください
  - run: kubectl get secret s1
    fails: true
    cel: new_requests.exists(r, r.resource == "secrets" && r.code >= 429)
  - find: {phase: decrypt}
    stage: {view: overview}
    text:
      en: Select the phase that explains the response
      ko: 이 응답의 이유를 보여 주는 단계를 선택하세요
      ja: この応答の理由が分かるフェーズを選択してください
    hints:
    - en: etcd returned the value. What came next?
      ko: etcd는 값을 반환했습니다. 그다음은 무엇일까요?
      ja: etcdは値を返しました。その次は何でしょうか。
refused:
# A read rewrites nothing.
- step: 2
  goal: 4
  moves: [kms-plugin rotate, sleep 60; kubectl create secret generic s2, kubectl get secrets -A]
