format: 1
id: key-rotation-challenge
challenge: true
follows: key-rotation
title: {en: Retire an encryption key, ko: 암호화 키 폐기하기, ja: 暗号鍵を廃止する}
track: encryption
minutes: 5
variables:
- {name: old, kind: choice, default: march, choices: [march, spring, primary]}
- {name: token, kind: name, default: api-token}
expressions:
  writer: providers("secrets")[0]
  keys: providers("secrets").filter(p, p.provider != "").map(p, p.key_name)
  # The names under which the running server has the old secret.
  stale: >-
    (apiservers[0].encryption == null ? [] :
    [apiservers[0].encryption.split("\n").map(line, line.split("#")[0]).join("").replace(" ", "").replace(",", "").replace('"', "").replace("'", "")]
    .map(text, providers("secrets").map(p, p.key_name).filter(name, name != ""
    && (text.contains("name:" + name + "secret:c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/Pz8/Pz8=")
    || text.contains("secret:c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/Pz8/Pz8=name:" + name))))[0])
  up: processes.exists(p, p.name == "kube-apiserver" && p.running)
  legible: keys("/registry/secrets/").all(k, readable(k))
  stored: keys("/registry/secrets/").map(k, key(k).key_name)
  lost: >-
    was.secrets.filter(s, !readable("/registry/secrets/" + s.metadata.namespace + "/" + s.metadata.name)
    || !has(object("secrets", s.metadata.namespace, s.metadata.name).data)
    || object("secrets", s.metadata.namespace, s.metadata.name).data != s.data)
    .map(s, s.metadata.namespace + "/" + s.metadata.name)
world:
  members: 1
  nodes: 0
  apiserver_flags: --etcd-compaction-interval=0
  encryption: |
    apiVersion: apiserver.config.k8s.io/v1
    kind: EncryptionConfiguration
    resources:
    - resources: [secrets]
      providers:
      - aescbc:
          keys:
          - name: <<old>>
            secret: c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/Pz8/Pz8=
      - identity: {}
files:
  ~/migration.yaml: |
    apiVersion: storagemigration.k8s.io/v1
    kind: StorageVersionMigration
    metadata:
      name: secrets
    spec:
      resource: {group: "", resource: secrets}
setup:
- kubectl create namespace shop
- for name in db smtp; do kubectl create secret generic $name --from-literal=password=$name-7f3a; done
- for name in <<token>> payments tls-key; do kubectl -n shop create secret generic $name --from-literal=value=$name-91c2; done
commands:
- head -c 32 /dev/urandom | base64
- kubectl get secrets -A -o json | kubectl replace -f -
- kubectl apply -f migration.yaml
steps:
- title: {en: Your turn, ko: 직접 해 보기, ja: やってみましょう}
  text:
    en: The encryption key `<<old>>` is being retired. Move every Secret to a new key, and lose none. Edit the configuration in the Encryption view.
    ko: "`<<old>>` 암호화 키를 폐기합니다. 시크릿을 하나도 잃지 않고 모두 새 암호화 키로 옮기세요. 설정은 ‘암호화’ 뷰에서 편집합니다."
    ja: 暗号鍵`<<old>>`を廃止します。Secretを1つも失わずに、すべて新しい暗号鍵へ移してください。設定は「暗号化」ビューで編集します。
  stage: {view: encryption, tab: providers}
  remember:
    secrets: objects("secrets", "")
  goals:
  - text: {en: New Secrets are encrypted with another key, ko: 새 시크릿이 다른 암호화 키로 암호화됨, ja: 新しいSecretが別の暗号鍵で暗号化される}
    cel: <<writer>>.provider != "" && <<writer>>.key_name != "<<old>>" && !(<<writer>>.key_name in <<stale>>)
    now:
      en: '{string(<<writer>>.provider == "" ? "no encryption" : <<writer>>.key_name + (<<writer>>.key_name != "<<old>>" && <<writer>>.key_name in <<stale>> ? ", but the old secret is reused" : ""))}'
      ko: '{string(<<writer>>.provider == "" ? "암호화 안 함" : <<writer>>.key_name + (<<writer>>.key_name != "<<old>>" && <<writer>>.key_name in <<stale>> ? " (이전 secret 값을 재사용함)" : ""))}'
      ja: '{string(<<writer>>.provider == "" ? "暗号化なし" : <<writer>>.key_name + (<<writer>>.key_name != "<<old>>" && <<writer>>.key_name in <<stale>> ? "(古いsecretを再利用)" : ""))}'
  - text: {en: "Every Secret is stored encrypted, and none with `<<old>>`", ko: "모든 시크릿이 `<<old>>` 이외의 암호화 키로 저장됨", ja: "すべてのSecretが`<<old>>`以外の暗号鍵で保存されている"}
    cel: <<stored>>.filter(n, n in ["", "<<old>>"] || n in <<stale>>) == []
    now:
      en: '{size(<<stored>>.filter(n, n in ["", "<<old>>"] || n in <<stale>>))} of {size(keys("/registry/secrets/"))} left to move.'
      ko: '{size(keys("/registry/secrets/"))}개 중 {size(<<stored>>.filter(n, n in ["", "<<old>>"] || n in <<stale>>))}개가 남았습니다.'
      ja: '{size(keys("/registry/secrets/"))}個中{size(<<stored>>.filter(n, n in ["", "<<old>>"] || n in <<stale>>))}個が残っています。'
    show: {view: encryption, tab: values}
  - text: {en: kube-apiserver no longer has `<<old>>`, ko: "kube-apiserver에 `<<old>>` 암호화 키가 없음", ja: kube-apiserverに`<<old>>`がない}
    cel: apiservers[0].ready && providers("secrets").all(p, p.key_name != "<<old>>") && <<stale>> == []
    now:
      en: '{string(!apiservers[0].ready ? (<<up>> ? (<<legible>> ? "it is restarting." : "it is not ready, and cannot read every Secret.") : "it is not running.") : "it has " + (<<keys>> == [] ? "no key" : <<keys>>.map(name, name + (name != "<<old>>" && name in <<stale>> ? " (the secret of <<old>>)" : "")).join(", ")) + ".")}'
      ko: '{string(!apiservers[0].ready ? (<<up>> ? (<<legible>> ? "재시작하는 중입니다." : "읽을 수 없는 시크릿이 있고, 준비되지 않았습니다.") : "실행 중이 아닙니다.") : "암호화 키 목록: " + (<<keys>> == [] ? "없음" : <<keys>>.map(name, name + (name != "<<old>>" && name in <<stale>> ? " (<<old>>의 secret 값)" : "")).join(", ")))}'
      ja: '{string(!apiservers[0].ready ? (<<up>> ? (<<legible>> ? "再起動中です。" : "読み込めないSecretがあり、準備ができていません。") : "動いていません。") : "暗号鍵の一覧: " + (<<keys>> == [] ? "なし" : <<keys>>.map(name, name + (name != "<<old>>" && name in <<stale>> ? "(<<old>>のsecret)" : "")).join(", ")))}'
  keep:
  - text: {en: All 5 Secrets keep their contents, ko: 시크릿 5개의 내용이 모두 유지됨, ja: 5個のSecretがすべて内容を保っている}
    cel: <<lost>> == []
    lost:
      en: 'Gone, changed or unreadable: {<<lost>>}'
      ko: '없어졌거나 바뀌었거나 읽을 수 없는 시크릿: {<<lost>>}'
      ja: '消失、変更、または読み込み不能: {<<lost>>}'
  hints:
  - en: The first key in the list writes, and every key reads. So it takes two changes of the configuration, with something in between.
    ko: 목록의 첫 번째 암호화 키로 쓰고, 모든 암호화 키로 읽습니다. 따라서 설정을 두 번 바꾸고, 그 사이에 할 일이 하나 있습니다.
    ja: 書き込みには一覧の先頭の暗号鍵が、読み込みにはすべての暗号鍵が使われます。設定は2回変更し、その間に作業が1つ入ります。
  - en: Put a new key before `<<old>>`, and apply that. Then write every Secret again, in all namespaces. Only then remove `<<old>>`.
    ko: 새 암호화 키를 `<<old>>` 앞에 추가해 적용하고, 모든 네임스페이스의 시크릿을 다시 쓰세요. 그런 다음에야 `<<old>>` 암호화 키를 제거합니다.
    ja: 新しい暗号鍵を`<<old>>`の前に追加して適用し、すべての名前空間のSecretを書き込み直します。`<<old>>`を削除するのは、その後です。
  - en: "`kubectl get secrets -A -o json | kubectl replace -f -` writes them all again. So does `kubectl apply -f migration.yaml`, within two minutes."
    ko: "`kubectl get secrets -A -o json | kubectl replace -f -` 명령으로 모두 다시 쓸 수 있습니다. `kubectl apply -f migration.yaml` 명령을 실행해도 2분 안에 다시 씁니다."
    ja: "`kubectl get secrets -A -o json | kubectl replace -f -`で、すべてを書き込み直せます。`kubectl apply -f migration.yaml`でも、2分以内に書き込み直されます。"
solution:
- - &both
    encryption: |
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: [secrets]
        providers:
        - aescbc:
            keys:
            - {name: april, secret: YWJjZGVmZ2hpamtsbW5vcHFyc3R1dnd4eXphYmNkZWY=}
            - {name: <<old>>, secret: c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/Pz8/Pz8=}
        - identity: {}
  - {sleep: 3s}
  - kubectl get secrets -A -o json | kubectl replace -f -
  - &new
    encryption: |
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: [secrets]
        providers:
        - aescbc:
            keys:
            - {name: april, secret: YWJjZGVmZ2hpamtsbW5vcHFyc3R1dnd4eXphYmNkZWY=}
        - identity: {}
also:
# Any write stores the value again.
- moves: [*both, {sleep: 3s}, kubectl label secrets --all -A rotated=yes, *new]
- moves: [*both, {sleep: 3s}, kubectl apply -f migration.yaml, kubectl wait -f migration.yaml --for=condition=Succeeded --timeout=3m, *new]
# The old secret under another name can still be removed.
- moves:
  - *both
  - {sleep: 3s}
  - kubectl get secrets -A -o json | kubectl replace -f -
  - &renamed
    encryption: |
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: [secrets]
        providers:
        - aescbc:
            keys:
            - name: april
              secret: YWJjZGVmZ2hpamtsbW5vcHFyc3R1dnd4eXphYmNkZWY=
            - name: retired
              secret: c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/Pz8/Pz8=
        - identity: {}
  - {sleep: 5s}
  - *new
refused:
# kube-apiserver still has the old secret, under another name.
- {goal: 3, moves: [*both, {sleep: 3s}, kubectl get secrets -A -o json | kubectl replace -f -, *renamed]}
# Replacing the key at once makes every Secret unreadable.
- {keep: 1, moves: [*new]}
# The Secrets in the other namespace still need the old key.
- {goal: 2, moves: [*both, {sleep: 3s}, kubectl get secrets -o json | kubectl replace -f -]}
- {keep: 1, moves: [*both, {sleep: 3s}, kubectl delete secrets --all -A, *new]}
# A new name for the old secret is not a new key.
- goal: 1
  moves:
  - encryption: |
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: [secrets]
        providers:
        - aescbc:
            keys:
            - {name: april, secret: c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/Pz8/Pz8=}
            - {name: <<old>>, secret: c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/Pz8/Pz8=}
        - identity: {}
recap:
  points:
  - en: Encryption applies when a value is written. Stored values stay as they are until you rewrite them, by hand or with a StorageVersionMigration.
    ko: 암호화는 값을 쓸 때 적용됩니다. 저장된 값은 직접 또는 StorageVersionMigration으로 다시 쓰기 전까지 그대로입니다.
    ja: 暗号化は、値の書き込み時に適用されます。保存済みの値は、手動かStorageVersionMigrationで書き込み直すまで変わりません。
  - {en: "The first key writes, and every key reads.", ko: "첫 번째 암호화 키로 쓰고, 모든 암호화 키로 읽습니다.", ja: 書き込みには先頭の暗号鍵が、読み込みにはすべての暗号鍵が使われます。}
  - en: Old revisions and backups still need the old key, so keep a copy of it.
    ko: 이전 리비전과 백업에는 이전 암호화 키가 계속 필요하니 사본을 보관하세요.
    ja: 古いリビジョンとバックアップには古い暗号鍵が必要なため、控えを保管してください。
  commands:
  - etcdctl get KEY | hexdump -C | head
  - kubectl get secrets -A -o json | kubectl replace -f -
