format: 1
id: key-rotation
title: {en: Key rotation, ko: 암호화 키 교체, ja: 鍵ローテーション}
track: encryption
builds_on: [encryption]
minutes: 4
question:
  en: How do you replace an encryption key?
  ko: 암호화 키는 어떻게 교체할까요?
  ja: 暗号鍵は、どうやって交換するのでしょうか。
expressions:
  s1: '"/registry/secrets/default/s1"'
  writer: providers("secrets")[0]
  unreadable: keys("/registry/secrets/").filter(k, !readable(k)).map(k, k.replace("/registry/secrets/", ""))
  # The names under which the running server has the secret of the first key.
  stale: >-
    (apiservers[0].encryption == null ? [] :
    [apiservers[0].encryption.split("\n").map(line, line.split("#")[0]).join("").replace(" ", "").replace(",", "").replace('"', "").replace("'", "")]
    .map(text, providers("secrets").map(p, p.key_name).filter(name, name != ""
    && (text.contains("name:" + name + "secret:c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/Pz8/Pz8=")
    || text.contains("secret:c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/Pz8/Pz8=name:" + name))))[0])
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
          - name: key1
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
- kubectl create secret generic s1 --from-literal=password=hunter2
steps:
- title:
    en: What does a new key change?
    ko: 새 암호화 키는 무엇을 바꿀까요?
    ja: 新しい暗号鍵で変わるもの
  text:
    en: |-
      A *key rotation* replaces an encryption key. kube-apiserver has a list of *providers*, each with a list of keys. The first key writes, and every key reads.

      A key has a `name` and a `secret`. Generate the `secret` with `head -c 32 /dev/urandom | base64`.
    ko: |-
      *암호화 키 교체*(key rotation)를 해 봅시다. kube-apiserver에는 *공급자*(provider) 목록이 있고, 공급자마다 암호화 키 목록이 있습니다. 첫 번째 암호화 키로 쓰고, 모든 암호화 키로 읽습니다.

      암호화 키에는 `name`, `secret` 필드가 있고, `secret` 값은 `head -c 32 /dev/urandom | base64` 명령으로 만듭니다.
    ja: |-
      *鍵ローテーション*(key rotation)は、暗号鍵の交換です。kube-apiserverには*プロバイダー*(provider)の一覧があり、それぞれが暗号鍵の一覧を持ちます。書き込みには先頭の暗号鍵が、読み込みにはすべての暗号鍵が使われます。

      暗号鍵には`name`と`secret`があり、`secret`は`head -c 32 /dev/urandom | base64`で作れます。
  stage: &values {view: encryption, tab: values}
  remember:
    created: key(<<s1>>).create_revision
    old: <<writer>>.key_name
  actions:
  - goal: <<writer>>.provider != "" && <<writer>>.key_name != was.old && !(<<writer>>.key_name in <<stale>>) && apiservers[0].ready
    text:
      en: Open Configuration, and press Edit. Add a new key before `{was.old}`, and press Apply
      ko: ‘설정’을 열어 ‘편집’을 누르고, `{was.old}` 앞에 새 암호화 키를 추가한 뒤 ‘적용’을 누르세요
      ja: 「設定」を開いて「編集」を押し、`{was.old}`の前に新しい暗号鍵を追加して「適用」を押してください
    unmet:
      en: '{string(apiservers[0].ready && <<writer>>.key_name != was.old && <<writer>>.key_name in <<stale>> ? "The first key has a new name, but the old secret. Give it a new secret." : "kube-apiserver is not running with a new first key yet.")}'
      ko: '{string(apiservers[0].ready && <<writer>>.key_name != was.old && <<writer>>.key_name in <<stale>> ? "첫 번째 암호화 키는 이름만 새것이고 secret 값은 그대로입니다. 새 값을 넣으세요." : "kube-apiserver가 아직 새 암호화 키를 첫 번째로 사용하고 있지 않습니다.")}'
      ja: '{string(apiservers[0].ready && <<writer>>.key_name != was.old && <<writer>>.key_name in <<stale>> ? "先頭の暗号鍵は、名前だけが新しく、secretは古いままです。新しい値にしてください。" : "kube-apiserverは、まだ新しい暗号鍵を先頭にして動いていません。")}'
    hints:
    - en: Run `head -c 32 /dev/urandom | base64` in the terminal, and copy its output.
      ko: 터미널에서 `head -c 32 /dev/urandom | base64` 명령을 실행하고 출력을 복사하세요.
      ja: ターミナルで`head -c 32 /dev/urandom | base64`を実行し、出力をコピーしてください。
    - en: Duplicate the two lines of `{was.old}`, with the same indentation. In the upper pair, change the `name`, and paste the new `secret`.
      ko: "`{was.old}` 항목의 두 줄을 들여쓰기 그대로 복사해 바로 위에 넣으세요. 위쪽 항목의 `name` 값을 바꾸고 새 `secret` 값을 붙여 넣습니다."
      ja: "`{was.old}`の2行を、同じインデントで複製してください。上の組の`name`を変え、新しい`secret`を貼り付けます。"
    solution:
    - head -c 32 /dev/urandom | base64
    - encryption: |
        apiVersion: apiserver.config.k8s.io/v1
        kind: EncryptionConfiguration
        resources:
        - resources: [secrets]
          providers:
          - aescbc:
              keys:
              - name: key2
                secret: YWJjZGVmZ2hpamtsbW5vcHFyc3R1dnd4eXphYmNkZWY=
              - name: key1
                secret: c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/Pz8/Pz8=
          - identity: {}
  keep:
  - &readable
    text:
      en: Every Secret stays readable
      ko: 모든 시크릿을 계속 읽을 수 있음
      ja: すべてのSecretを引き続き読み込める
    cel: <<unreadable>> == []
    lost:
      en: kube-apiserver no longer has the provider or key that reads {<<unreadable>>}.
      ko: "kube-apiserver에 다음 시크릿을 읽을 공급자나 암호화 키가 없습니다: {<<unreadable>>}"
      ja: "kube-apiserverには、次のSecretを読み込むプロバイダーや暗号鍵がありません: {<<unreadable>>}"
  - &same
    text:
      en: "`s1` is not deleted"
      ko: "`s1` 시크릿이 삭제되지 않음"
      ja: "`s1`が削除されていない"
    cel: key(<<s1>>) != null && key(<<s1>>).create_revision == was.created
    lost:
      en: "`s1` has been deleted. A new Secret with that name is another object."
      ko: "`s1` 시크릿이 삭제되었습니다. 같은 이름으로 다시 만들어도 다른 오브젝트입니다."
      ja: "`s1`が削除されました。同じ名前で作り直しても、別のオブジェクトです。"
  claims: ['key(<<s1>>).key_name == was.old']
  evidence: {view: encryption, tab: values, part: counts}
  after:
    en: New writes use `{string(<<writer>>.key_name)}`, but `s1` still needs `{key(<<s1>>).key_name}`.
    ko: 새 쓰기에는 `{string(<<writer>>.key_name)}` 암호화 키가 사용되지만, `s1` 시크릿에는 `{key(<<s1>>).key_name}` 암호화 키가 여전히 필요합니다.
    ja: 新しい書き込みには`{string(<<writer>>.key_name)}`が使われますが、`s1`にはまだ`{key(<<s1>>).key_name}`が必要です。
- title: {en: When can the old key go?, ko: 이전 암호화 키는 언제 지울까요?, ja: 古い暗号鍵を削除できるとき}
  text:
    en: Every Secret must be written again, even if unchanged. `-A` selects all namespaces.
    ko: 내용이 같더라도 모든 시크릿을 다시 써야 합니다. `-A` 플래그는 모든 네임스페이스를 선택합니다.
    ja: 内容は同じでも、すべてのSecretを書き込み直す必要があります。`-A`は、すべての名前空間を対象にします。
  stage: *values
  remember:
    created: key(<<s1>>).create_revision
  actions:
  - run: kubectl get secrets -A -o json | kubectl replace -f -
    cel: keys("/registry/secrets/").all(k, !(key(k).key_name in ["", "key1"]))
  keep: [*readable, *same]
  claims: ['key(<<s1>>).key_name == <<writer>>.key_name']
  evidence: {view: encryption, tab: values, part: counts}
  after:
    en: Remove an old key only when no value in this table has its prefix. A StorageVersionMigration, such as `migration.yaml`, also rewrites every Secret.
    ko: 이전 암호화 키는 표에 그 접두사의 값이 없을 때만 제거하세요. `migration.yaml` 파일과 같은 StorageVersionMigration으로도 모든 시크릿을 다시 쓸 수 있습니다.
    ja: 古い暗号鍵は、そのプレフィックスの値が表からなくなってから削除してください。`migration.yaml`のようなStorageVersionMigrationでも、すべてのSecretを書き込み直せます。
also:
- step: 2
  moves: [kubectl apply -f migration.yaml, kubectl wait -f migration.yaml --for=condition=Succeeded --timeout=3m]
refused:
# A new name for the old secret is not a new key.
- step: 1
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
            - name: key2
              secret: c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/Pz8/Pz8=
            - name: key1
              secret: c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/Pz8/Pz8=
        - identity: {}
# The new key replaces the old one, which the stored Secrets still need.
- step: 1
  keep: 1
  moves:
  - encryption: |
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: [secrets]
        providers:
        - aescbc:
            keys:
            - name: key2
              secret: YWJjZGVmZ2hpamtsbW5vcHFyc3R1dnd4eXphYmNkZWY=
        - identity: {}
# A key that is not the first one only reads.
- step: 1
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
            - name: key1
              secret: c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/Pz8/Pz8=
            - name: key2
              secret: YWJjZGVmZ2hpamtsbW5vcHFyc3R1dnd4eXphYmNkZWY=
        - identity: {}
