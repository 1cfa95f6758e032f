format: 1
id: unreadable-secrets
title: {en: Secrets cannot be read, ko: 읽을 수 없는 시크릿, ja: Secretが読めない}
track: incidents
minutes: 8
question:
  en: Since last night's maintenance, an application cannot load its Secrets. Can you get them all back?
  ko: 어젯밤 유지 보수 작업 이후 애플리케이션이 시크릿을 읽지 못합니다. 모두 되살릴 수 있을까요?
  ja: 昨夜のメンテナンス以降、アプリケーションがSecretを読み込めません。すべて取り戻せるでしょうか。
variables:
- {name: namespace, kind: name, default: shop}
world:
  members: 1
  nodes: 0
  controllers: false
  apiserver_flags: --etcd-compaction-interval=0
  encryption: |
    apiVersion: apiserver.config.k8s.io/v1
    kind: EncryptionConfiguration
    resources:
    - resources: [secrets]
      providers:
      - aescbc:
          keys:
          - {name: key1, secret: pkg+jc1SvE1/KuLAomCEWlXLSYaZwBMQewpNbw0O9g8=}
      - identity: {}
files:
  ~/maintenance.log: |
    22:00 cp /etc/kubernetes/enc/encryption.yaml /var/backups/
    22:05 edited encryption.yaml, restarted kube-apiserver
    22:10 kubectl get secrets -o json | kubectl replace -f -
    22:15 edited encryption.yaml, restarted kube-apiserver
# A rotation that rewrites the default namespace only, and then removes the old key.
setup:
- kubectl create namespace <<namespace>>
- kubectl create secret generic registry --from-literal=token=r7Qw2m
- kubectl -n <<namespace>> create secret generic db --from-literal=password=x4Tn9c
- kubectl -n <<namespace>> create secret generic payments --from-literal=token=p8Lz3v
- mkdir -p /var/backups && cp /etc/kubernetes/enc/encryption.yaml /var/backups/
- encryption: |
    apiVersion: apiserver.config.k8s.io/v1
    kind: EncryptionConfiguration
    resources:
    - resources: [secrets]
      providers:
      - aescbc:
          keys:
          - {name: key2, secret: HrLNo6HVTknWNf8JhW96NQ4lk43Jafc+NWim3DouetM=}
          - {name: key1, secret: pkg+jc1SvE1/KuLAomCEWlXLSYaZwBMQewpNbw0O9g8=}
      - identity: {}
- sleep: 2s
- kubectl get secrets -o json | kubectl replace -f -
- for name in mail cart search; do kubectl -n <<namespace>> create secret generic $name --from-literal=password=m5Hd6k; done
- encryption: |
    apiVersion: apiserver.config.k8s.io/v1
    kind: EncryptionConfiguration
    resources:
    - resources: [secrets]
      providers:
      - aescbc:
          keys:
          - {name: key2, secret: HrLNo6HVTknWNf8JhW96NQ4lk43Jafc+NWim3DouetM=}
      - identity: {}
- sleep: 2s
steps:
- title: {en: "Where does the read fail?", ko: "읽기는 어디서 실패할까요?", ja: 読み込みはどこで失敗するか}
  text:
    en: Since last night's maintenance, the application in `<<namespace>>` can load only some of its Secrets.
    ko: 어젯밤 유지 보수 작업 이후 `<<namespace>>` 네임스페이스의 애플리케이션이 일부 시크릿을 읽지 못합니다.
    ja: 昨夜のメンテナンス以降、`<<namespace>>`のアプリケーションが一部のSecretを読み込めません。
  stage: {view: overview}
  actions:
  - run: kubectl -n <<namespace>> get secret mail
  - run: kubectl -n <<namespace>> get secret db
    fails: true
  - find: {phase: range}
    text:
      en: Is `db` gone? Select the phase that shows whether etcd still has it.
      ko: "`db` 시크릿이 사라진 것일까요? etcd에 아직 있는지 알 수 있는 단계를 선택하세요."
      ja: "`db`は消えたのでしょうか。etcdにまだあるかどうかが分かるフェーズを選択してください。"
    hints:
    - {en: It comes just before the phase that failed., ko: 실패한 단계의 바로 앞입니다., ja: 失敗したフェーズの直前です。}
  after:
    en: etcd returned the value. The read failed afterwards, in kube-apiserver.
    ko: etcd는 값을 반환했습니다. 읽기는 그 뒤에 kube-apiserver에서 실패했습니다.
    ja: etcdは値を返しました。読み込みが失敗したのはその後、kube-apiserverの中です。
- title: {en: "Which Secrets are affected?", ko: "어느 시크릿이 문제일까요?", ja: 影響を受けたSecret}
  text:
    en: "`mail` can be read and `db` cannot. The history of a key shows when its value was written, and how it starts."
    ko: "`mail` 시크릿은 읽히고 `db` 시크릿은 읽히지 않습니다. 키의 이력에서 값을 쓴 시점과 값의 앞부분을 볼 수 있습니다."
    ja: "`mail`は読めますが、`db`は読めません。キーの履歴には、値を書き込んだ時点と値の先頭が表示されます。"
  stage: {view: keys, key: /registry/secrets/<<namespace>>/mail}
  actions:
  - find: {key: /registry/secrets/<<namespace>>/payments}
    text:
      en: Compare the two, then select the other Secret that has the problem of `db`
      ko: 둘을 비교한 뒤 `db` 시크릿과 같은 문제가 있는 다른 시크릿을 선택하세요
      ja: 両者を比べてから、`db`と同じ問題があるもう1個のSecretを選択してください
    hints:
    - en: An encrypted value starts with the name of its provider and encryption key.
      ko: 암호화된 값은 공급자와 암호화 키의 이름으로 시작합니다.
      ja: 暗号化された値は、プロバイダーと暗号鍵の名前で始まります。
    - en: Look for a Secret that was written at about the same revision as `db`.
      ko: "`db` 시크릿과 비슷한 리비전에 저장된 시크릿을 찾으세요."
      ja: "`db`に近いリビジョンで書き込まれたSecretを探してください。"
  evidence: {view: encryption, tab: values, part: counts}
  after:
    en: "`db` and `payments` were encrypted with `key1`, and kube-apiserver now has only `key2`."
    ko: "`db`, `payments` 시크릿은 `key1` 암호화 키로 암호화되었는데, 지금 kube-apiserver에는 `key2`만 있습니다."
    ja: "`db`と`payments`は`key1`で暗号化されていますが、現在のkube-apiserverには`key2`しかありません。"
- title: {en: Get the Secrets back, ko: 시크릿 되살리기, ja: Secretを取り戻す}
  text:
    en: Nobody has another copy of their data. The operator left notes in `maintenance.log`.
    ko: 데이터의 사본은 아무에게도 없습니다. 작업자의 기록은 `maintenance.log` 파일에 있습니다.
    ja: データの控えは誰も持っていません。作業者の記録は`maintenance.log`にあります。
  stage: {view: encryption, tab: values}
  actions:
  - goal: >-
      apiservers[0].ready
      && object("secrets", "default", "registry").data.token == "cjdRdzJt"
      && object("secrets", "<<namespace>>", "db").data.password == "eDRUbjlj"
      && object("secrets", "<<namespace>>", "payments").data.token == "cDhMejN2"
      && ["mail", "cart", "search"].all(n, object("secrets", "<<namespace>>", n).data.password == "bTVIZDZr")
      && keys("/registry/secrets/").all(k, key(k).provider != "")
    text:
      en: Make every Secret readable, and keep them encrypted
      ko: 암호화를 유지한 채 모든 시크릿을 읽을 수 있게 하세요
      ja: 暗号化を保ったまま、すべてのSecretを読めるようにしてください
    unmet:
      en: A Secret is unreadable, missing, changed or plaintext.
      ko: 읽을 수 없거나, 없어졌거나, 바뀌었거나, 평문인 시크릿이 있습니다.
      ja: 読めない、存在しない、内容が変わった、または平文のSecretがあります。
    hints:
    - en: The first line of `cat maintenance.log` shows where `key1` survives.
      ko: "`cat maintenance.log` 출력의 첫 줄을 보면 `key1` 암호화 키가 남아 있는 곳을 알 수 있습니다."
      ja: "`cat maintenance.log`の1行目から、`key1`が残っている場所が分かります。"
    - en: Putting the old file back would lock out the values that need `key2`. You need both encryption keys.
      ko: 이전 파일로 되돌리면 `key2` 암호화 키가 필요한 값을 읽지 못합니다. 두 암호화 키가 모두 필요합니다.
      ja: 古いファイルに戻すと、`key2`が必要な値を読めなくなります。両方の暗号鍵が必要です。
    - en: Copy the `key1` line from `cat /var/backups/encryption.yaml`. Open Configuration, add it after `key2`, and apply the change.
      ko: "`cat /var/backups/encryption.yaml` 출력에서 `key1` 줄을 복사하세요. ‘설정’을 열어 `key2` 뒤에 추가하고 적용하세요."
      ja: "`cat /var/backups/encryption.yaml`から`key1`の行をコピーしてください。「設定」を開いて`key2`の後に追加し、適用してください。"
    solution:
    - cat /var/backups/encryption.yaml
    - encryption: |
        apiVersion: apiserver.config.k8s.io/v1
        kind: EncryptionConfiguration
        resources:
        - resources: [secrets]
          providers:
          - aescbc:
              keys:
              - {name: key2, secret: HrLNo6HVTknWNf8JhW96NQ4lk43Jafc+NWim3DouetM=}
              - {name: key1, secret: pkg+jc1SvE1/KuLAomCEWlXLSYaZwBMQewpNbw0O9g8=}
          - identity: {}
    - sleep: 3s
  - run: kubectl -n <<namespace>> get secret db
    stage: {view: encryption, tab: values}
  evidence: {view: encryption, tab: values, part: counts}
  after:
    en: The values were never damaged. Without the copy of `key1`, however, their data would have been lost for good.
    ko: 값은 손상된 적이 없습니다. 하지만 `key1` 사본이 없었다면 데이터를 영영 잃었을 것입니다.
    ja: 値は壊れていませんでした。ただし`key1`の控えがなければ、データは二度と戻りませんでした。
- title: {en: "Why did it happen?", ko: "왜 이런 일이 생겼을까요?", ja: なぜ起きたか}
  text:
    en: The operator did rewrite Secrets before removing `key1`, with `kubectl get secrets -o json | kubectl replace -f -`.
    ko: 작업자는 `key1` 암호화 키를 제거하기 전에 `kubectl get secrets -o json | kubectl replace -f -` 명령으로 시크릿을 다시 썼습니다.
    ja: 作業者は`key1`を削除する前に、`kubectl get secrets -o json | kubectl replace -f -`でSecretを書き直していました。
  stage: {view: encryption, tab: values}
  predict:
    question: {en: "What was missing?", ko: "무엇이 빠졌을까요?", ja: 何が足りなかったのでしょうか。}
    options:
    - {en: Time for re-encryption to finish, ko: 재암호화가 끝나기를 기다리는 시간, ja: 再暗号化が終わるまでの待ち時間}
    - {en: The other namespaces, ko: 다른 네임스페이스, ja: ほかの名前空間}
    - {en: A restart of etcd, ko: etcd 재시작, ja: etcdの再起動}
    right: 2
    why:
      en: Without `-A`, only `default` was rewritten. Nothing re-encrypts values in the background.
      ko: "`-A` 플래그가 없어 `default` 네임스페이스만 다시 썼습니다. 값은 저절로 다시 암호화되지 않습니다."
      ja: "`-A`がないため、書き直されたのは`default`だけでした。値が自動で再暗号化されることはありません。"
  actions:
  - goal: keys("/registry/secrets/").size() >= 6 && keys("/registry/secrets/").all(k, key(k).key_name == "key2" && readable(k))
    text:
      en: Finish the rotation, so that no Secret needs `key1`
      ko: 어느 시크릿에도 `key1` 암호화 키가 필요 없도록 교체를 마무리하세요
      ja: どのSecretにも`key1`が要らなくなるよう、ローテーションを完了してください
    unmet:
      en: Not every Secret is stored with `key2`. It must be the first key in the configuration.
      ko: "`key2` 암호화 키로 저장되지 않은 시크릿이 있습니다. 이 암호화 키가 설정의 맨 앞에 있어야 합니다."
      ja: "`key2`で保存されていないSecretがあります。`key2`は設定の先頭にある必要があります。"
    hints:
    - en: See which namespace the operator's command reads.
      ko: 작업자의 명령이 어느 네임스페이스를 읽는지 살펴보세요.
      ja: 作業者のコマンドが、どの名前空間を読むか確認してください。
    - en: Add `-A` to `kubectl get`.
      ko: "`kubectl get` 명령에 `-A` 플래그를 추가하세요."
      ja: "`kubectl get`に`-A`を付けてください。"
    solution:
    - kubectl get secrets -A -o json | kubectl replace -f -
  evidence: {view: encryption, tab: values, part: counts}
  after:
    en: Remove an encryption key only when no stored value has its prefix.
    ko: 암호화 키는 그 접두사로 저장된 값이 하나도 없을 때만 제거하세요.
    ja: 暗号鍵は、そのプレフィックスを持つ値がなくなってから削除してください。
refused:
# The old configuration alone cannot read the values that were written with the new key.
- step: 3
  goal: 1
  moves:
  - encryption: |
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: [secrets]
        providers:
        - aescbc:
            keys:
            - {name: key1, secret: pkg+jc1SvE1/KuLAomCEWlXLSYaZwBMQewpNbw0O9g8=}
        - identity: {}
  - sleep: 3s
# The operator's command again
- step: 4
  goal: 1
  moves:
  - kubectl get secrets -o json | kubectl replace -f -
