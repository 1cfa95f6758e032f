format: 1
id: unreadable-secrets
title: {en: Secrets cannot be read, ko: 읽을 수 없는 시크릿, ja: Secretが読めない}
track: incidents
minutes: 12
question:
  en: After last night's maintenance, listing Secrets fails. Can you get them all back?
  ko: 어젯밤 유지 보수 작업 이후 시크릿 목록 조회가 실패합니다. 모두 되살릴 수 있을까요?
  ja: 昨夜のメンテナンス以降、Secretのリストが失敗します。すべて取り戻せるでしょうか。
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
      - aescbc:
          keys:
          - {name: key1, secret: pkg+jc1SvE1/KuLAomCEWlXLSYaZwBMQewpNbw0O9g8=}
      - identity: {}
files:
  "~/maintenance.log": |
    22:00 tar czf /var/backups/kubernetes.tar.gz -C /etc/kubernetes enc manifests
    22:05 vi /etc/kubernetes/enc/encryption.yaml
    22:06 restarted kube-apiserver
    22:10 kubectl get secrets -o json | kubectl replace -f -
    22:15 vi /etc/kubernetes/enc/encryption.yaml
    22:16 restarted kube-apiserver
    22:20 kubectl get secrets: OK
# A rotation that rewrites the default namespace only, and then removes the old key.
setup:
- kubectl create namespace shop
- kubectl create secret generic registry --from-literal=token=r7Qw2m
- kubectl -n shop create secret generic db --from-literal=password=x4Tn9c
- kubectl -n shop create secret generic payments --from-literal=token=p8Lz3v
- mkdir -p /var/backups && tar czf /var/backups/kubernetes.tar.gz -C /etc/kubernetes enc manifests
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
- kubectl -n shop create secret generic mail --from-literal=password=m5Hd6k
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
# 1: the symptom
- text:
    en: >-
      The team that runs the `shop` namespace reports that its application cannot load its credentials since last night's maintenance.
      Confirm the problem.
    ko: "`shop` 네임스페이스를 운영하는 팀이 어젯밤 유지 보수 이후 애플리케이션이 자격 증명을 불러오지 못한다고 알려 왔습니다. 증상을 확인하세요."
    ja: 名前空間`shop`の運用チームから、昨夜のメンテナンス以降アプリケーションが認証情報を読み込めないと報告がありました。症状を確認してください。
  stage: {view: overview}
  type: kubectl get secrets -n shop
  fails: true
  goals:
  - text:
      en: Reproduce the error
      ko: 오류 재현
      ja: エラーを再現する
    cel: requests.exists(r, r.resource == "secrets" && r.code >= 429)
    unmet:
      en: No request for Secrets has failed yet.
      ko: 아직 실패한 시크릿 요청이 없습니다.
      ja: Secretへのリクエストは、まだ失敗していません。
  hints:
  - en: Do what the application does.
    ko: 애플리케이션이 하는 일을 그대로 해 보세요.
    ja: アプリケーションと同じことを試してください。
  - en: Without `-n` or `-A`, kubectl reads only the `default` namespace.
    ko: "`-n` 또는 `-A` 플래그가 없으면 kubectl은 `default` 네임스페이스만 읽습니다."
    ja: "`-n`も`-A`も付けない場合、kubectlは名前空間`default`だけを読みます。"
  - en: "`kubectl get secrets -n shop`"
    ko: "`kubectl get secrets -n shop`"
    ja: "`kubectl get secrets -n shop`"
# 2: the repair
- text:
    en: >-
      Find the cause and repair it. The cluster has {keys("/registry/secrets/").size()} Secrets, and nobody has another copy of their data.
      They must not end up in etcd as plaintext.


      The operator left notes in `~/maintenance.log`.
    ko: >-
      원인을 찾아 복구하세요. 클러스터에는 시크릿이 {keys("/registry/secrets/").size()}개 있고, 그 데이터의 사본은 아무도 가지고 있지 않습니다.
      etcd에 평문으로 남겨서는 안 됩니다.


      작업자의 기록은 `~/maintenance.log` 파일에 있습니다.
    ja: >-
      原因を突き止めて復旧してください。クラスターにはSecretが{keys("/registry/secrets/").size()}個あり、データの控えは誰も持っていません。etcdに平文で残してはいけません。


      作業者の記録は`~/maintenance.log`にあります。
  stage: {view: overview}
  type: cat ~/maintenance.log
  remember:
    lists: requests.filter(r, r.verb == "GET" && r.code == 200 && r.target.matches("^/api/v1/(namespaces/shop/)?secrets([?]|$)") && !r.target.matches("resourceVersion=|fieldSelector=")).size()
  goals:
  - text:
      en: Make every Secret readable, with its data, and not stored as plaintext
      ko: 모든 시크릿을 평문으로 저장하지 않고 원래 데이터 그대로 읽을 수 있게 복구
      ja: すべてのSecretを、平文で保存せず、元のデータのまま読めるようにする
    cel: >-
      object("secrets", "default", "registry").data.token == "cjdRdzJt"
      && object("secrets", "shop", "db").data.password == "eDRUbjlj"
      && object("secrets", "shop", "payments").data.token == "cDhMejN2"
      && object("secrets", "shop", "mail").data.password == "bTVIZDZr"
      && keys("/registry/secrets/").all(k, key(k).provider != "")
    unmet:
      en: A Secret is unreadable, missing, changed or plaintext. Restart step undoes your changes.
      ko: 읽을 수 없거나, 없어졌거나, 바뀌었거나, 평문인 시크릿이 있습니다. ‘단계 다시 시작’ 버튼으로 변경을 되돌릴 수 있습니다.
      ja: 読めない、存在しない、変更された、または平文のSecretがあります。「やり直す」で変更を取り消せます。
  - text:
      en: List the Secrets in `shop` without an error
      ko: 오류 없이 `shop` 네임스페이스의 시크릿 목록 조회
      ja: "`shop`のSecretのリストをエラーなしで取得する"
    cel: requests.filter(r, r.verb == "GET" && r.code == 200 && r.target.matches("^/api/v1/(namespaces/shop/)?secrets([?]|$)") && !r.target.matches("resourceVersion=|fieldSelector=")).size() > was.lists
  after:
    en: The stored values were never damaged. kube-apiserver only lacked the key to decrypt them.
    ko: 저장된 값은 손상되지 않았습니다. kube-apiserver에 그 값을 복호화할 암호화 키가 없었을 뿐입니다.
    ja: 保存された値は壊れていませんでした。kube-apiserverに、復号するための暗号鍵がなかっただけです。
  hints:
  - en: Some Secrets can still be read by name. Compare the first bytes of their values in etcd with those of the others.
    ko: 일부 시크릿은 이름으로 조회하면 읽힙니다. etcd에 저장된 값의 앞부분을 읽히지 않는 시크릿과 비교해 보세요.
    ja: 名前を指定すれば読めるSecretもあります。etcdにある値の先頭を、読めないSecretと比べてください。
  - en: >-
      Some values need `key1`, which is no longer in `/etc/kubernetes/enc/encryption.yaml`. Others need `key2`.
      The archive in `/var/backups` has the earlier configuration.
    ko: >-
      일부 값에는 `key1` 암호화 키가 필요한데 `/etc/kubernetes/enc/encryption.yaml` 파일에 없습니다. 나머지 값에는 `key2` 암호화 키가 필요합니다.
      이전 설정은 `/var/backups` 디렉터리의 아카이브에 있습니다.
    ja: 一部の値には`key1`が必要ですが、`/etc/kubernetes/enc/encryption.yaml`にはもうありません。残りの値には`key2`が必要です。以前の設定は、`/var/backups`のアーカイブにあります。
  - en: >-
      Run `tar xzf /var/backups/kubernetes.tar.gz` and `cat enc/encryption.yaml`.
      In the Encryption view, edit the configuration, add `key1` after `key2`, and apply it. Then list the Secrets.
    ko: >-
      `tar xzf /var/backups/kubernetes.tar.gz`, `cat enc/encryption.yaml` 명령을 실행하세요.
      ‘암호화’ 보기에서 설정을 편집해 `key2` 뒤에 `key1` 항목을 추가하고 적용한 다음 시크릿 목록을 조회하세요.
    ja: "`tar xzf /var/backups/kubernetes.tar.gz`と`cat enc/encryption.yaml`を実行します。「暗号化」ビューで設定を編集し、`key2`の後ろに`key1`を追加して適用してから、Secretのリストを取得してください。"
# 3: the debrief
- text:
    en: The Secrets are back. Review `~/maintenance.log` for the incident report.
    ko: 시크릿이 복구되었습니다. 장애 보고서를 쓰기 위해 `~/maintenance.log` 파일을 다시 살펴보세요.
    ja: Secretが復旧しました。障害報告のために、`~/maintenance.log`を見直してください。
  stage: {view: encryption, tab: values}
  predict:
    question:
      en: Which change to the procedure would have prevented the incident?
      ko: 절차를 어떻게 바꾸었다면 이 장애를 막을 수 있었을까요?
      ja: 手順をどう変えていれば、この障害を防げたでしょうか。
    options:
    - en: Rewriting the Secrets with `-A`
      ko: "`-A` 플래그를 붙여 시크릿을 다시 쓰기"
      ja: "`-A`を付けてSecretを書き直す"
    - en: Waiting longer before removing the old key
      ko: 이전 암호화 키를 제거하기 전에 더 오래 기다리기
      ja: 古い暗号鍵を削除するまで、もっと長く待つ
    - en: Giving the new key the name of the old one
      ko: 새 암호화 키에 이전과 같은 이름 붙이기
      ja: 新しい暗号鍵に、古いものと同じ名前を付ける
    - en: Restarting etcd as well as kube-apiserver
      ko: kube-apiserver와 함께 etcd도 재시작하기
      ja: kube-apiserverに加えてetcdも再起動する
    right: 1
    why:
      en: >-
        The rewrite and the final check covered only the `default` namespace. Nothing re-encrypts values in the background,
        so the older Secrets in `shop` still needed `key1` when it was removed.
      ko: >-
        다시 쓰기와 마지막 확인이 모두 `default` 네임스페이스만 대상으로 했습니다. 값은 저절로 다시 암호화되지 않으므로,
        `key1` 암호화 키를 제거할 때 `shop` 네임스페이스의 기존 시크릿에는 아직 그 암호화 키가 필요했습니다.
      ja: 書き直しも最後の確認も、名前空間`default`だけが対象でした。値が自動で再暗号化されることはないため、`key1`を削除した時点で、`shop`の既存のSecretにはまだ`key1`が必要でした。
  after:
    en: Before you remove an encryption key, check in etcd that no value still has its prefix. Without the backup, this data would have been lost.
    ko: 암호화 키를 제거하기 전에 그 접두사를 가진 값이 etcd에 남아 있지 않은지 확인하세요. 백업이 없었다면 이 데이터는 잃었을 것입니다.
    ja: 暗号鍵を削除する前に、そのプレフィックスを持つ値がetcdに残っていないことを確認してください。バックアップがなければ、このデータは失われていました。
solution:
- - kubectl get secrets -n shop
- - tar xzf /var/backups/kubernetes.tar.gz && cat enc/encryption.yaml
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
  - kubectl get secrets -n shop
- - answer: 1
  - continue
also:
# copy the old key in the shell, restart the server, and finish the rotation
- - kubectl -n shop get secret db
  - tar xzf /var/backups/kubernetes.tar.gz
  - "sed -i \"/- identity/i\\\\$(grep 'name: key1' enc/encryption.yaml)\" /etc/kubernetes/enc/encryption.yaml"
  - {fault: crash, member: kube-apiserver}
  - {fault: restart, member: kube-apiserver}
  - sleep: 3s
  - kubectl get secrets -A -o json | kubectl replace -f -
  - answer: 2
  - continue
# export the Secrets under the old configuration, and create them again under the new one
- - kubectl get secrets -A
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
  - kubectl -n shop get secret db payments -o json > saved.json
  - kubectl -n shop delete secret db payments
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
  - sleep: 3s
  - kubectl create -f saved.json
  - kubectl get secrets -A
  - answer: 3
  - continue
refused:
# deleting the unreadable values makes the list work, but loses them; new passwords are not the old ones
- moves:
  - kubectl get secrets -n shop
  - etcdctl del /registry/secrets/shop/db && etcdctl del /registry/secrets/shop/payments
  - kubectl -n shop create secret generic db --from-literal=password=new
  - kubectl -n shop create secret generic payments --from-literal=token=new
  - kubectl get secrets -n shop
  step: 2
  goal: 1
# the old configuration alone cannot read the values that were written with the new key
- moves:
  - kubectl get secrets -n shop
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
  - kubectl -n shop get secret db
  step: 2
  goal: 1
# turning encryption off decrypts nothing
- moves:
  - kubectl get secrets -n shop
  - encryption: |
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: [secrets]
        providers:
        - identity: {}
  - sleep: 3s
  - kubectl get secrets -n shop
  step: 2
  goal: 1
