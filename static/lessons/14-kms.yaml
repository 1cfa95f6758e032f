format: 1
id: kms
title:
  en: Envelope encryption with KMS v2
  ko: KMS v2 엔벨로프 암호화
  ja: KMS v2によるエンベロープ暗号化
track: encryption
minutes: 12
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
# 1: a write does not call the plugin
- text:
    en: This cluster encrypts Secrets with a key management service (KMS). The *key encryption key* (KEK) stays in the KMS, which kube-apiserver reaches through a plugin. Create a Secret `s1`.
    ko: 이 클러스터는 키 관리 서비스(KMS)로 시크릿을 암호화합니다. *키 암호화 키*(KEK)는 KMS 밖으로 나오지 않으며, kube-apiserver는 플러그인을 통해 KMS를 사용합니다. `s1` 시크릿을 생성해 보세요.
    ja: このクラスターは、鍵管理サービス(KMS)でSecretを暗号化します。*鍵暗号化鍵*(KEK)はKMSの外に出ず、kube-apiserverはプラグイン経由でKMSを使います。Secretの`s1`を作成してください。
  stage: {view: overview, phase: encrypt}
  predict:
    question:
      en: What does kube-apiserver send to the plugin for this write?
      ko: 이 쓰기에서 kube-apiserver는 플러그인에 무엇을 보낼까요?
      ja: この書き込みで、kube-apiserverはプラグインに何を送るでしょうか。
    options:
    - en: The whole Secret
      ko: 시크릿 전체
      ja: Secret全体
    - en: A new key for this Secret
      ko: 이 시크릿용 새 암호화 키
      ja: このSecret用の新しい暗号鍵
    - en: Nothing
      ko: 아무것도 보내지 않음
      ja: 何も送らない
    right: 3
    why:
      en: At startup, kube-apiserver generated a random seed and had the plugin encrypt it. For each write, it derives a new data encryption key (DEK) from that seed, locally.
      ko: kube-apiserver는 시작할 때 무작위 시드를 만들어 플러그인으로 암호화해 두었습니다. 쓸 때마다 그 시드에서 새 데이터 암호화 키(DEK)를 직접 파생합니다.
      ja: kube-apiserverは起動時にランダムなシードを生成し、プラグインで暗号化しています。書き込みのたびに、そのシードから新しいデータ暗号化鍵(DEK)を自分で導出します。
  type: kubectl create secret generic s1 --from-literal=password=hoge
  goals:
  - text:
      en: Store `s1` with the `kms` provider
      ko: "`kms` 공급자로 `s1` 시크릿 저장"
      ja: "`s1`を`kms`プロバイダーで保存する"
    cel: key("/registry/secrets/default/s1").key_id != ""
    unmet:
      en: "`default` has no Secret `s1` that is encrypted with KMS v2."
      ko: "`default` 네임스페이스에 KMS v2로 암호화된 `s1` 시크릿이 없습니다."
      ja: "`default`に、KMS v2で暗号化されたSecretの`s1`がありません。"
  after:
    en: The KEK encrypts the seed, the seed yields a DEK, and the DEK encrypts the Secret.
    ko: KEK는 시드를 암호화하고, 시드에서 DEK가 나오고, DEK가 시크릿을 암호화합니다.
    ja: KEKがシードを暗号化し、シードからDEKを導出し、DEKがSecretを暗号化します。
  hints:
  - en: KMS is already configured.
    ko: KMS는 이미 설정되어 있습니다.
    ja: KMSは設定済みです。
  - en: Use `kubectl create secret generic`.
    ko: "`kubectl create secret generic` 명령을 사용하세요."
    ja: "`kubectl create secret generic`を使ってください。"
  - en: "`kubectl create secret generic s1 --from-literal=password=hoge`"
    ko: "`kubectl create secret generic s1 --from-literal=password=hoge`"
    ja: "`kubectl create secret generic s1 --from-literal=password=hoge`"
# 2: the stored value
- text:
    en: 'This is *envelope encryption*. Besides the ciphertext, the stored value has the encrypted seed and the ID of its KEK, `{key("/registry/secrets/default/s1").key_id}`. A copy of etcd and the configuration file is not enough to read it: only the KMS can decrypt the seed.'
    ko: 이것이 *엔벨로프 암호화*(envelope encryption)입니다. 저장된 값에는 암호문과 함께 암호화된 시드와 KEK의 ID(`{key("/registry/secrets/default/s1").key_id}`)가 들어 있습니다. 시드는 KMS만 복호화할 수 있으므로 etcd와 구성 파일을 복사해도 값을 읽을 수 없습니다.
    ja: これが*エンベロープ暗号化*です。保存された値には、暗号文のほかに、暗号化されたシードとKEKのID(`{key("/registry/secrets/default/s1").key_id}`)が入っています。シードを復号できるのはKMSだけのため、etcdと設定ファイルをコピーしても値は読めません。
  stage: {view: encryption, tab: values, key: /registry/secrets/default/s1}
# 3: an outage
- text:
    en: Simulate an outage with `kms-plugin stop`. Immediately afterwards, read `s1` and create a Secret `s2`.
    ko: "`kms-plugin stop` 명령으로 장애를 일으켜 보세요. 곧바로 `s1` 시크릿을 읽고 `s2` 시크릿을 생성하세요."
    ja: "`kms-plugin stop`で障害を起こしてください。その直後に、`s1`を読み込み、Secretの`s2`を作成してください。"
  stage: {view: encryption, tab: kms}
  predict:
    question:
      en: What works just after the plugin stops?
      ko: 플러그인이 중지된 직후에는 무엇이 동작할까요?
      ja: プラグインの停止直後に動作するのはどれでしょうか。
    options:
    - en: Reads and writes
      ko: 읽기와 쓰기 모두
      ja: 読み込みと書き込み
    - en: Reads, but not writes
      ko: 읽기만 되고 쓰기는 실패
      ja: 読み込みだけで、書き込みは失敗する
    - en: Neither reads nor writes
      ko: 읽기와 쓰기 모두 실패
      ja: どちらも失敗する
    right: 1
    why:
      en: The seed is in the memory of kube-apiserver. Writes continue until three minutes after the plugin's last status response. Reads continue with the cached seeds.
      ko: 시드가 kube-apiserver의 메모리에 있기 때문입니다. 쓰기는 플러그인의 마지막 상태 응답 후 3분까지 가능하고, 읽기는 캐시된 시드로 계속됩니다.
      ja: シードがkube-apiserverのメモリーにあるためです。書き込みはプラグインの最後のステータス応答から3分間、読み込みはキャッシュ済みのシードで続けられます。
  type: kms-plugin stop
  goals:
  - text:
      en: Read a Secret while the plugin is stopped
      ko: 플러그인이 중지된 동안 시크릿 읽기
      ja: プラグインの停止中にSecretを読み込む
    cel: '[commands.filter(c, c.output.matches("kms-plugin (stopped|started)"))].exists(l, l.size() > 0 && l[l.size() - 1].output.contains("kms-plugin stopped")) && commands[commands.size() - 1].line.contains("secret") && commands[commands.size() - 1].line.matches("get|describe") && commands[commands.size() - 1].status == 0'
    unmet:
      en: Stop the plugin first, then read `s1` with kubectl.
      ko: 먼저 플러그인을 중지한 다음 kubectl로 `s1` 시크릿을 읽으세요.
      ja: 先にプラグインを停止し、次にkubectlで`s1`を読み込んでください。
  - text:
      en: Write a Secret while the plugin is stopped
      ko: 플러그인이 중지된 동안 시크릿 쓰기
      ja: プラグインの停止中にSecretを書き込む
    cel: '[commands.filter(c, c.output.matches("kms-plugin (stopped|started)"))].exists(l, l.size() > 0 && l[l.size() - 1].output.contains("kms-plugin stopped")) && commands[commands.size() - 1].output.matches("secret/[^ ]+ (created|labeled|annotated|patched|configured)")'
    unmet:
      en: Stop the plugin first, then create `s2`. If the seed has expired, restart the step.
      ko: 먼저 플러그인을 중지한 다음 `s2` 시크릿을 생성하세요. 시드가 만료되었다면 단계를 다시 시작하세요.
      ja: 先にプラグインを停止し、次に`s2`を作成してください。シードの期限が切れた場合は、このステップをやり直してください。
  after:
    en: Requests succeed during a short KMS outage, although the KMS health check of kube-apiserver starts to fail.
    ko: KMS 장애가 짧으면 요청은 계속 성공합니다. 다만 kube-apiserver의 KMS 상태 검사는 곧 실패합니다.
    ja: 短時間のKMS障害なら、リクエストは成功します。ただし、kube-apiserverのKMSのヘルスチェックは失敗し始めます。
  hints:
  - en: The KMS tab shows how long the seed stays valid.
    ko: KMS 탭에 시드의 남은 유효 시간이 표시됩니다.
    ja: KMSタブに、シードの残りの有効期間が表示されます。
  - en: Run the two kubectl commands after stopping the plugin.
    ko: 플러그인을 중지한 뒤에 kubectl 명령 두 개를 실행하세요.
    ja: プラグインを停止したあとで、2つのkubectlコマンドを実行してください。
  - en: "`kms-plugin stop`, then `kubectl get secret s1`, then `kubectl create secret generic s2 --from-literal=password=hoge`"
    ko: "`kms-plugin stop`, 그다음 `kubectl get secret s1`, 그다음 `kubectl create secret generic s2 --from-literal=password=hoge`"
    ja: "`kms-plugin stop`、続けて`kubectl get secret s1`、続けて`kubectl create secret generic s2 --from-literal=password=hoge`"
# 4: a restart loses the seed
- text:
    en: With the plugin still stopped, select Restart kube-apiserver and read `s1` again. Then make it readable.
    ko: 플러그인이 중지된 상태에서 ‘kube-apiserver 재시작’을 누르고 `s1` 시크릿을 다시 읽어 보세요. 그다음 읽을 수 있게 복구하세요.
    ja: プラグインを停止したまま「kube-apiserverを再起動」を選び、もう一度`s1`を読み込んでください。その後、読める状態に戻してください。
  stage: {view: encryption, tab: kms}
  type: kubectl get secret s1
  fails: true
  remember:
    failures: requests.filter(r, r.verb == "GET" && r.resource == "secrets" && r.code >= 429).size()
  goals:
  - text:
      en: See a read fail after the restart
      ko: 재시작 후 읽기 실패 확인
      ja: 再起動後に読み込みの失敗を確認する
    cel: requests.filter(r, r.verb == "GET" && r.resource == "secrets" && r.code >= 429).size() > was.failures
    unmet:
      en: No read of a Secret has failed yet.
      ko: 실패한 시크릿 읽기가 아직 없습니다.
      ja: 失敗したSecretの読み込みはまだありません。
  - text:
      en: Read `s1` successfully again
      ko: "`s1` 시크릿을 다시 정상적으로 읽기"
      ja: "`s1`を再び正常に読み込む"
    cel: requests.filter(r, r.verb == "GET" && r.resource == "secrets" && r.code >= 429).size() > was.failures && [requests[requests.size() - 1]].exists(r, r.verb == "GET" && r.resource == "secrets" && r.code == 200)
    unmet:
      en: After the failure, start the plugin. kube-apiserver retries every 10 seconds.
      ko: 실패를 확인했으면 플러그인을 시작하세요. kube-apiserver는 10초마다 재시도합니다.
      ja: 失敗を確認したら、プラグインを起動してください。kube-apiserverは10秒ごとに再試行します。
  after:
    en: A restart loses the seeds in memory. kube-apiserver needs the plugin to decrypt each stored seed once, and then caches it.
    ko: 재시작하면 메모리의 시드가 사라집니다. 저장된 시드마다 플러그인으로 한 번 복호화해야 하며, 그 뒤로는 캐시를 사용합니다.
    ja: 再起動すると、メモリー上のシードは失われます。保存されたシードごとにプラグインで1回復号する必要があり、その後はキャッシュを使います。
  hints:
  - en: Only the plugin can decrypt the seed in the stored value.
    ko: 저장된 값의 시드는 플러그인만 복호화할 수 있습니다.
    ja: 保存された値のシードは、プラグインでしか復号できません。
  - en: Editing the manifest of kube-apiserver also restarts it.
    ko: kube-apiserver의 매니페스트를 수정해도 재시작됩니다.
    ja: kube-apiserverは、マニフェストを編集しても再起動します。
  - en: "`kubectl get secret s1`, then `kms-plugin start; sleep 11`, then `kubectl get secret s1`"
    ko: "`kubectl get secret s1`, 그다음 `kms-plugin start; sleep 11`, 그다음 `kubectl get secret s1`"
    ja: "`kubectl get secret s1`、続けて`kms-plugin start; sleep 11`、続けて`kubectl get secret s1`"
# 5: rotate the KEK
- text:
    en: Rotate the KEK, and get every Secret stored under the new one. kube-apiserver polls the plugin for the current key ID once a minute; Skip ahead 60 s saves you the wait.
    ko: KEK를 교체하고 모든 시크릿이 새 KEK로 보호되게 해 보세요. kube-apiserver는 1분마다 플러그인에서 현재 키 ID를 조회합니다. ‘60초 건너뛰기’를 누르면 기다리지 않아도 됩니다.
    ja: KEKをローテーションし、すべてのSecretが新しいKEKで保護されるようにしてください。kube-apiserverは1分ごとに現在の鍵IDをプラグインに確認します。「60秒進める」で待ち時間を省けます。
  stage: {view: encryption, tab: kms}
  predict:
    question:
      en: What does kube-apiserver do when it sees a new key ID?
      ko: 새 키 ID를 확인하면 kube-apiserver는 무엇을 할까요?
      ja: 新しい鍵IDを検出すると、kube-apiserverは何をするでしょうか。
    options:
    - en: It re-encrypts the seed in every stored value
      ko: 저장된 모든 값의 시드를 다시 암호화함
      ja: 保存済みのすべての値のシードを再暗号化する
    - en: It uses a new seed for later writes
      ko: 이후의 쓰기에 새 시드를 사용함
      ja: 以降の書き込みに新しいシードを使う
    - en: Nothing, until it is restarted
      ko: 재시작할 때까지 아무것도 하지 않음
      ja: 再起動するまで何もしない
    right: 2
    why:
      en: It generates a new seed and has the new KEK encrypt it, without a restart. Each stored value keeps its old seed until it is written again.
      ko: 재시작 없이 새 시드를 만들어 새 KEK로 암호화합니다. 저장된 값은 다시 쓸 때까지 이전 시드를 그대로 가집니다.
      ja: 再起動せずに新しいシードを生成し、新しいKEKで暗号化します。保存済みの値は、書き直すまで古いシードを保持します。
  type: kms-plugin rotate
  remember:
    kek: key("/registry/secrets/default/s1").key_id
    secrets: objects("secrets", "").map(s, s.metadata.uid)
  goals:
  - text:
      en: Store every Secret under a new KEK
      ko: 모든 시크릿을 새 KEK로 저장
      ja: すべてのSecretを新しいKEKで保存する
    cel: keys("/registry/secrets/").all(k, !(key(k).key_id in ["", was.kek])) && was.secrets.all(uid, objects("secrets", "").exists(s, s.metadata.uid == uid))
    unmet:
      en: Some Secrets still use `{was.kek}`, or were deleted. Rewrite them after kube-apiserver has switched keys.
      ko: 아직 `{was.kek}` 키를 쓰거나 삭제된 시크릿이 있습니다. kube-apiserver가 새 키로 전환한 뒤에 다시 쓰세요.
      ja: "`{was.kek}`のままのSecretがあるか、Secretが削除されています。kube-apiserverが鍵を切り替えたあとで書き直してください。"
  after:
    en: No current value needs `{was.kek}`. Backups taken before the rotation still do, so destroying it makes their Secrets unreadable.
    ko: 이제 `{was.kek}` 키가 필요한 현재 값은 없습니다. 다만 교체 전의 백업에는 필요하므로, 폐기하면 그 백업의 시크릿은 읽을 수 없습니다.
    ja: 現在の値に`{was.kek}`は不要です。ただし、ローテーション前のバックアップには必要なため、破棄するとその中のSecretは読めなくなります。
  hints:
  - en: Rotate, wait, then rewrite.
    ko: 교체하고, 기다린 다음, 다시 쓰세요.
    ja: ローテーション、待機、書き直しの順です。
  - en: An unchanged update writes nothing until kube-apiserver knows the new key ID.
    ko: kube-apiserver가 새 키 ID를 알기 전에는 내용이 같은 업데이트가 저장되지 않습니다.
    ja: kube-apiserverが新しい鍵IDを知るまでは、内容が同じ更新では何も書き込まれません。
  - en: "`kms-plugin rotate; sleep 60`, then `kubectl get secrets -A -o json | kubectl replace -f -`"
    ko: "`kms-plugin rotate; sleep 60`, 그다음 `kubectl get secrets -A -o json | kubectl replace -f -`"
    ja: "`kms-plugin rotate; sleep 60`、続けて`kubectl get secrets -A -o json | kubectl replace -f -`"
solution:
- - answer: 3
  - kubectl create secret generic s1 --from-literal=password=hoge
- - continue
- - answer: 1
  - kms-plugin stop; kubectl get secret s1; kubectl create secret generic s2 --from-literal=password=hoge
- - echo '# restart' >> /etc/kubernetes/manifests/kube-apiserver.yaml
  - {sleep: 3s}
  - kubectl get secret s1
  - kms-plugin start; sleep 11
  - kubectl get secret s1
- - answer: 2
  - kms-plugin rotate; sleep 60
  - kubectl get secrets -A -o json | kubectl replace -f -
also:
# restart the process directly, also to pick up the new KEK
- - answer: 1
  - kubectl create secret generic s1
  - continue
  - answer: 2
  - kms-plugin stop
  - kubectl label secret s1 a=b
  - kubectl get secrets
  - {fault: crash, member: kube-apiserver}
  - {fault: restart, member: kube-apiserver}
  - {sleep: 3s}
  - kubectl get secrets
  - kms-plugin start
  - {sleep: 15s}
  - kubectl get secrets
  - answer: 1
  - kms-plugin rotate
  - echo '# restart' >> /etc/kubernetes/manifests/kube-apiserver.yaml
  - {sleep: 3s}
  - kubectl annotate secrets --all rotated=yes
refused:
# the plugin is stopped too late
- moves:
  - answer: 3
  - kubectl create secret generic s1 --from-literal=password=hoge
  - continue
  - answer: 2
  - kubectl get secret s1
  - kubectl create secret generic s2 --from-literal=password=hoge
  - kms-plugin stop
  step: 3
  goal: 1
# without a restart, the seed is still in memory
- moves:
  - answer: 3
  - kubectl create secret generic s1 --from-literal=password=hoge
  - continue
  - answer: 1
  - kms-plugin stop; kubectl get secret s1; kubectl create secret generic s2 --from-literal=password=hoge
  - kubectl get secret s1
  step: 4
  goal: 1
# kube-apiserver has not seen the new key ID yet
- moves:
  - answer: 3
  - kubectl create secret generic s1 --from-literal=password=hoge
  - continue
  - answer: 1
  - kms-plugin stop; kubectl get secret s1; kubectl create secret generic s2 --from-literal=password=hoge
  - echo '# restart' >> /etc/kubernetes/manifests/kube-apiserver.yaml
  - {sleep: 3s}
  - kubectl get secret s1
  - kms-plugin start; sleep 11
  - kubectl get secret s1
  - answer: 1
  - kms-plugin rotate
  - kubectl get secrets -A -o json | kubectl replace -f -
  step: 5
  goal: 1
