format: 1
id: kms
title: {en: KMS, ko: KMS, ja: KMS}
track: encryption
builds_on: [key-rotation]
minutes: 7
question:
  en: Does kube-apiserver call the KMS for every Secret that it reads or writes?
  ko: kube-apiserver는 시크릿을 읽고 쓸 때마다 KMS를 호출할까요?
  ja: kube-apiserverは、Secretを読み書きするたびにKMSを呼び出すでしょうか。
expressions:
  s1: '"/registry/secrets/default/s1"'
  plugin: processes.filter(p, p.name == "kms-plugin")[0]
  server: processes.filter(p, p.name == "kube-apiserver")[0]
world:
  members: 1
  nodes: 0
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
    en: Here a key management service (KMS) holds a key, the KEK, and never hands it out. kube-apiserver calls the KMS through a plugin.
    ko: 이 클러스터에서는 키 관리 서비스(KMS)가 KEK라는 암호화 키를 보관하며 밖으로 내주지 않습니다. kube-apiserver는 플러그인으로 KMS를 호출합니다.
    ja: ここでは、鍵管理サービス(KMS)がKEKという暗号鍵を保管し、外には渡しません。kube-apiserverは、プラグイン経由でKMSを呼び出します。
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
      en: "kube-apiserver derives this data encryption key (DEK) from a *seed*: random bytes that it keeps in memory."
      ko: kube-apiserver는 메모리에 보관하는 무작위 바이트인 *시드*(seed)에서 이 데이터 암호화 키(DEK)를 만듭니다.
      ja: kube-apiserverは、メモリ上に持つランダムなバイト列(*シード*)から、このデータ暗号化鍵(DEK)を導出します。
  actions:
  - run: kubectl create secret generic --from-literal=password=hunter2 s1
    cel: key(<<s1>>).key_id != ""
  keep:
  - &s1
    text:
      en: "`s1` stays encrypted by the KMS provider"
      ko: "`s1` 시크릿이 KMS 공급자로 암호화된 채 유지됨"
      ja: "`s1`がKMSプロバイダーで暗号化されたままである"
    cel: history(<<s1>>) == [] || key(<<s1>>) != null && key(<<s1>>).key_id != ""
    lost:
      en: "`s1` has been deleted, or stored without the KMS provider."
      ko: "`s1` 시크릿이 삭제되었거나 KMS 공급자 없이 저장되었습니다."
      ja: "`s1`が削除されたか、KMSプロバイダーを使わずに保存されました。"
  - &plugin
    text:
      en: The plugin runs
      ko: 플러그인이 실행 중임
      ja: プラグインが動作している
    cel: <<plugin>>.running
    lost:
      en: The plugin is stopped. `kms-plugin start` starts it.
      ko: 플러그인이 중지되었습니다. `kms-plugin start` 명령으로 시작하세요.
      ja: プラグインが停止しています。`kms-plugin start`で起動できます。
  - &provider
    text:
      en: "`kms` stays the first provider"
      ko: "`kms` 공급자가 첫 번째로 유지됨"
      ja: "`kms`が先頭のプロバイダーのままである"
    cel: providers("secrets")[0].provider == "kms"
    lost:
      en: New Secrets are no longer written with the KMS provider.
      ko: 새 시크릿이 더 이상 KMS 공급자로 저장되지 않습니다.
      ja: 新しいSecretは、もうKMSプロバイダーで書き込まれません。
  evidence: {phase: encrypt}
  after:
    en: The KEK, or key encryption key, encrypts only the seed, which is stored with the value. This is *envelope encryption*.
    ko: KEK(키 암호화 키)는 시드만 암호화하고, 그 결과가 값과 함께 저장됩니다. 이것이 *엔벨로프 암호화*(envelope encryption)입니다.
    ja: KEK(鍵暗号化鍵)はシードだけを暗号化し、その結果が値と一緒に保存されます。これが*エンベロープ暗号化*(envelope encryption)です。
- title:
    en: What does a new KEK change?
    ko: 새 KEK는 무엇을 바꿀까요?
    ja: 新しいKEKで変わるもの
  text:
    en: Once a minute, kube-apiserver asks the plugin which KEK is current. Watch how many values each KEK protects.
    ko: kube-apiserver는 1분마다 플러그인에서 현재 KEK를 확인합니다. KEK별 값의 개수를 지켜보세요.
    ja: kube-apiserverは、1分ごとに現在のKEKをプラグインに確認します。KEKごとの値の数に注目してください。
  stage: {view: encryption, tab: kms}
  remember:
    kek: key(<<s1>>).key_id
    revision: revision
  actions:
  - goal: keys("/registry/secrets/").exists(k, key(k).mod_revision > was.revision && !(key(k).key_id in ["", was.kek]) && readable(k))
    text:
      en: Run `kms-plugin rotate`, press Skip ahead 60 s, and then create another Secret
      ko: "`kms-plugin rotate` 명령을 실행하고 ‘60초 건너뛰기’를 누른 뒤, 시크릿을 하나 더 생성하세요"
      ja: "`kms-plugin rotate`を実行し、「60秒進める」を押してから、Secretをもう1個作成してください"
    hints:
    - en: Wait until the picture shows that writes use the new KEK.
      ko: 쓰기에 새 KEK가 사용된다고 그림에 표시될 때까지 기다리세요.
      ja: 書き込みに新しいKEKが使われると図に表示されるまで、待ってください。
    - en: Then run `kubectl create secret generic s2`, or use another name if that one exists.
      ko: 그런 다음 `kubectl create secret generic s2` 명령을 실행하세요. 이미 있다면 다른 이름을 쓰세요.
      ja: その後、`kubectl create secret generic s2`を実行します。すでにある場合は、別の名前にしてください。
    solution: [kms-plugin rotate, {sleep: 60s}, kubectl create secret generic s2]
  keep:
  - *s1
  - *plugin
  - *provider
  advice:
  - when: keys("/registry/secrets/").exists(k, key(k).mod_revision > was.revision && key(k).key_id == was.kek)
    text:
      en: That write still used the old KEK. After rotating, skip ahead, and create another Secret.
      ko: 그 쓰기에는 아직 이전 KEK가 사용되었습니다. KEK를 교체하고 시간을 건너뛴 뒤 시크릿을 하나 더 생성하세요.
      ja: その書き込みには、まだ古いKEKが使われました。ローテーションの後に時間を進め、Secretをもう1個作成してください。
  evidence: {view: encryption, tab: kms, part: kms}
  after:
    en: A new KEK needs no restart, but applies only to new writes. Before you destroy `{was.kek}`, rewrite the other values. Earlier backups still need it.
    ko: 새 KEK는 재시작 없이 사용되지만 새 쓰기에만 적용됩니다. `{was.kek}` KEK를 폐기하기 전에 나머지 값을 다시 쓰세요. 예전 백업에는 이 KEK가 계속 필요합니다.
    ja: 新しいKEKは再起動なしで使われますが、対象は新しい書き込みだけです。`{was.kek}`を破棄する前に、残りの値を書き込み直してください。以前のバックアップには、このKEKが引き続き必要です。
- title:
    en: What if the KMS is down?
    ko: KMS가 멈추면 어떻게 될까요?
    ja: KMSが停止すると
  text:
    en: kube-apiserver needs the plugin to reach the KMS. You will now stop the plugin.
    ko: kube-apiserver는 플러그인이 있어야 KMS를 호출할 수 있습니다. 이제 플러그인을 중지해 봅니다.
    ja: kube-apiserverがKMSを呼び出すには、プラグインが必要です。このプラグインを停止してみます。
  stage: {view: encryption, tab: kms}
  freeze: true
  sequence: true
  remember:
    plugin: <<plugin>>.starts
    server: <<server>>.starts
    revision: revision
  predict:
    question:
      en: For how long can you still create Secrets?
      ko: 시크릿 생성은 얼마 동안 계속 성공할까요?
      ja: Secretの作成は、いつまで成功するでしょうか。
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
      en: Writes need only the seed, but it expires three minutes after the plugin last responded. Reads go on, with the seeds in memory.
      ko: 쓰기에는 시드만 있으면 되지만, 시드는 플러그인의 마지막 응답 후 3분이 지나면 만료됩니다. 읽기는 메모리의 시드로 계속됩니다.
      ja: 書き込みに必要なのはシードだけですが、シードはプラグインの最後の応答から3分で期限切れになります。読み込みは、メモリ上のシードで続けられます。
  actions:
  - run: kms-plugin stop
    cel: "!<<plugin>>.running"
  - run: while kubectl create secret generic t$(date +%s); do sleep 30; done
    text:
      en: Keep trying to create Secrets
      ko: 시크릿 생성을 계속 시도하세요
      ja: Secretの作成を繰り返し試してください
    background: true
    cel: new_requests.exists(r, r.resource == "secrets" && r.verb in ["POST", "PUT", "PATCH"] && r.code in [200, 201])
  - wait: new_requests.exists(r, r.resource == "secrets" && r.message.contains("expired"))
    text:
      en: Let time pass, and watch the seed and the terminal
      ko: 시간을 진행하며 시드와 터미널을 지켜보세요
      ja: 時間を進めて、シードとターミナルに注目してください
  keep:
  - *s1
  - *provider
  - text:
      en: The plugin is not started again
      ko: 플러그인을 다시 시작하지 않음
      ja: プラグインを再び起動しない
    cel: "!<<plugin>>.running || <<plugin>>.starts == was.plugin"
    lost:
      en: The plugin runs again, so the outage is over. `kms-plugin stop` stops it.
      ko: 플러그인이 다시 실행되어 장애가 끝났습니다. `kms-plugin stop` 명령으로 중지하세요.
      ja: プラグインが再び動作し、障害が終わりました。`kms-plugin stop`で停止できます。
  - text:
      en: kube-apiserver keeps running
      ko: kube-apiserver가 계속 실행됨
      ja: kube-apiserverが動作し続けている
    cel: <<server>>.running && <<server>>.starts == was.server
    lost:
      en: kube-apiserver was stopped or restarted.
      ko: kube-apiserver가 중지되었거나 재시작되었습니다.
      ja: kube-apiserverが停止または再起動しました。
  - text:
      en: The first write is tried soon after the stop
      ko: 중지 직후에 첫 쓰기를 시도함
      ja: 停止の直後に最初の書き込みを試す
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
      en: Nothing is writing now. Run the `while` loop.
      ko: 지금은 쓰기가 일어나지 않습니다. `while` 반복문을 실행하세요.
      ja: 現在、書き込みは行われていません。`while`ループを実行してください。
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
  remember:
    server: <<server>>.starts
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
    cel: <<server>>.running && <<server>>.starts > was.server
  - run: kubectl get secret s1
    fails: true
    cel: new_requests.exists(r, r.resource == "secrets" && r.verb == "GET" && r.name != "" && r.code == 500)
  keep:
  - *s1
  - text:
      en: The plugin stays stopped
      ko: 플러그인이 중지된 채 유지됨
      ja: プラグインが停止したままである
    cel: "!<<plugin>>.running"
    lost:
      en: The plugin runs again, so the outage is over.
      ko: 플러그인이 다시 실행되어 장애가 끝났습니다.
      ja: プラグインが再び動作し、障害が終わりました。
  evidence: {view: overview, phase: decrypt}
  after:
    en: The repair is to bring the plugin back, here with `kms-plugin start`. kube-apiserver then recovers without another restart.
    ko: 플러그인을 복구해야 해결됩니다. 여기서는 `kms-plugin start` 명령을 씁니다. 그러면 kube-apiserver는 재시작 없이 회복됩니다.
    ja: 解決するには、プラグインを復旧します。ここでは`kms-plugin start`を使います。その後、kube-apiserverは再起動なしで回復します。
also:
- step: 2
  moves: [kms-plugin rotate, {sleep: 60s}, kubectl get secrets -A -o json | kubectl replace -f -]
- step: 2
  moves:
  - kms-plugin rotate
  - {sleep: 60s}
  - echo '{"apiVersion":"storagemigration.k8s.io/v1","kind":"StorageVersionMigration","metadata":{"name":"secrets"},"spec":{"resource":{"resource":"secrets"}}}' | kubectl create -f -
  - kubectl wait storageversionmigration secrets --for=condition=Succeeded --timeout=3m
refused:
# The write comes before the next poll.
- {step: 2, goal: 1, moves: [kms-plugin rotate, kubectl create secret generic s2]}
# A single write does not show when writes begin to fail.
- {step: 3, goal: 3, moves: [kms-plugin stop, kubectl create secret generic once]}
# Waiting changes no stored value, and neither does a read.
- step: 2
  goal: 1
  moves: [kms-plugin rotate, {sleep: 60s}, kubectl get secrets -A]
