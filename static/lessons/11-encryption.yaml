format: 1
id: encryption
title:
  en: Encrypt Secrets and rotate the key
  ko: 시크릿 암호화와 암호화 키 교체
  ja: Secretの暗号化と鍵ローテーション
track: encryption
minutes: 7
question:
  en: When you enable encryption at rest, what happens to the Secrets that are already stored?
  ko: 저장 데이터 암호화를 켜면 이미 저장된 시크릿은 어떻게 될까요?
  ja: 保存時の暗号化を有効にすると、すでに保存されているSecretはどうなるでしょうか。
expressions:
  s1: '"/registry/secrets/default/s1"'
  s2: '"/registry/secrets/default/s2"'
  writer: providers("secrets")[0]
  plain: history("/registry/secrets/default/s1").filter(h, h.provider == "").map(h, h.mod_revision)
  unreadable: keys("/registry/secrets/").filter(k, !readable(k)).map(k, k.replace("/registry/secrets/", ""))
  # The names under which the running server has the secret of the first key.
  stale: >-
    (apiservers[0].encryption == null ? [] :
    [apiservers[0].encryption.split("\n").map(line, line.split("#")[0]).join("").replace(" ", "").replace(",", "").replace('"', "").replace("'", "")]
    .map(text, providers("secrets").map(p, p.key_name).filter(name, name != ""
    && (text.contains("name:" + name + "secret:c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/Pz8/Pz8=")
    || text.contains("secret:c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/Pz8/Pz8=name:" + name))))[0])
world: {members: 1, nodes: 0, apiserver_flags: --etcd-compaction-interval=0}
files:
  ~/migration.yaml: |
    apiVersion: storagemigration.k8s.io/v1
    kind: StorageVersionMigration
    metadata:
      name: secrets
    spec:
      resource: {group: "", resource: secrets}
steps:
- title:
    en: How secret is a Secret?
    ko: 시크릿은 얼마나 안전할까요?
    ja: Secretはどこまで秘密か
  text:
    en: A Secret holds data such as a password. kubectl shows that data in base64.
    ko: 시크릿은 비밀번호 같은 데이터를 담습니다. kubectl은 이 데이터를 base64로 보여 줍니다.
    ja: Secretは、パスワードなどのデータを保持します。kubectlは、そのデータをbase64で表示します。
  stage: {view: bytes, key: /registry/secrets/default/s1}
  predict:
    question:
      en: By default, how does etcd store the password?
      ko: 기본 설정에서 비밀번호는 etcd에 어떻게 저장될까요?
      ja: デフォルトでは、パスワードはetcdにどう保存されるでしょうか。
    options:
    - en: Encrypted
      ko: 암호화된 상태로
      ja: 暗号化される
    - en: In base64
      ko: base64로
      ja: base64になる
    - en: As you typed it
      ko: 입력한 그대로
      ja: 入力したまま
    right: 3
    why:
      en: It is *plaintext*. Anyone who can read etcd, or a backup of it, can read the password.
      ko: "*평문*(plaintext)입니다. etcd나 그 백업을 읽을 수 있으면 누구나 비밀번호를 읽을 수 있습니다."
      ja: "*平文*(plaintext)です。etcdやそのバックアップを読める人は、パスワードも読めます。"
  actions:
  - run: kubectl create secret generic s1 --from-literal=password=hunter2
    cel: has(object("secrets", "default", "s1").data.password)
  - find: {field: data.password}
    text:
      en: Select the bytes that hold the password
      ko: 비밀번호가 들어 있는 바이트를 선택하세요
      ja: パスワードが入っているバイト列を選択してください
    hints:
    - en: Read the column Meaning, near the end.
      ko: 의미 열의 끝부분을 읽어 보세요.
      ja: 「意味」の列の終わり近くを読んでください。
    wrong:
    - find: {field: metadata.managedFields}
      why:
        en: That records which client set the field `password`. It does not hold its value.
        ko: 어느 클라이언트가 `password` 필드를 설정했는지에 대한 기록입니다. 그 값은 들어 있지 않습니다.
        ja: それは、どのクライアントが`password`を設定したかの記録です。その値は入っていません。
    - find: {field: type}
      why:
        en: That is the type of the Secret. `Opaque` means arbitrary data, not hidden data.
        ko: 시크릿의 타입입니다. `Opaque` 값은 숨겨진 데이터가 아니라 임의의 데이터라는 뜻입니다.
        ja: それはSecretのタイプです。`Opaque`は、隠されたデータではなく任意のデータという意味です。
  keep:
  - &plain
    text:
      en: "`s1` stays as it was first stored"
      ko: "`s1` 시크릿이 처음 저장된 상태로 유지됨"
      ja: "`s1`が最初に保存された状態のままである"
    cel: history(<<s1>>) == [] || key(<<s1>>) != null && key(<<s1>>).provider == "" && key(<<s1>>).text.contains("password")
    lost:
      en: "`s1` has been deleted, has no `password`, or was written with encryption on."
      ko: "`s1` 시크릿이 삭제되었거나, `password` 항목이 없거나, 암호화를 켠 상태에서 저장되었습니다."
      ja: "`s1`が削除されたか、`password`がないか、暗号化が有効な状態で書き込まれました。"
  claims: ['key(<<s1>>).provider == ""']
- title:
    en: What does encryption change?
    ko: 암호화를 켜면 무엇이 바뀔까요?
    ja: 暗号化で変わるもの
  text:
    en: "kube-apiserver gets a list of *providers*. The first one writes: here `aescbc`, which encrypts. The second, `identity`, reads plaintext."
    ko: kube-apiserver에 *공급자*(provider) 목록을 설정합니다. 쓰기는 첫 번째 공급자가 맡으며, 여기서는 값을 암호화하는 `aescbc`입니다. 평문은 두 번째인 `identity` 공급자가 읽습니다.
    ja: kube-apiserverに*プロバイダー*(provider)の一覧を設定します。書き込みは先頭のプロバイダーが担当し、ここでは暗号化を行う`aescbc`です。平文は2番目の`identity`が読み込みます。
  stage: {view: encryption, tab: values}
  predict:
    question:
      en: With encryption on, what happens to `s1`?
      ko: 암호화를 켜면 `s1` 시크릿은 어떻게 될까요?
      ja: 暗号化を有効にすると、`s1`はどうなるでしょうか。
    options:
    - en: It is encrypted at once
      ko: 바로 암호화됨
      ja: すぐに暗号化される
    - en: It stays plaintext
      ko: 평문으로 남음
      ja: 平文のまま残る
    - en: It is encrypted when it is next read
      ko: 다음에 읽을 때 암호화됨
      ja: 次の読み込みで暗号化される
    right: 2
    why:
      en: A value is encrypted only when it is written. The prefix of `s2` names its provider and its encryption key.
      ko: 값은 쓸 때만 암호화됩니다. `s2` 값의 접두사에는 공급자와 암호화 키의 이름이 들어 있습니다.
      ja: 値が暗号化されるのは、書き込みのときだけです。`s2`のプレフィックスは、プロバイダーと暗号鍵の名前を示します。
  actions:
  # The same text as static/manifests/encryption.yaml, which the view shows as its draft.
  - control:
      encryption: |
        apiVersion: apiserver.config.k8s.io/v1
        kind: EncryptionConfiguration
        resources:
        - resources:
          - secrets
          - configmaps
          - pods
          providers:
          - aescbc:
              keys:
              - name: key1
                secret: c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/Pz8/Pz8=
          - identity: {}
    text:
      en: Turn encryption on
      ko: 암호화를 켜세요
      ja: 暗号化を有効にしてください
    cel: <<writer>>.provider == "aescbc" && apiservers[0].ready
  - run: kubectl create secret generic s2 --from-literal=password=hunter2
    cel: key(<<s2>>).provider != "" && readable(<<s2>>)
  keep:
  - *plain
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
  - text:
      en: "`s2` is created with encryption on"
      ko: "`s2` 시크릿을 암호화를 켠 뒤에 생성함"
      ja: "`s2`を暗号化の有効化後に作成する"
    cel: key(<<s2>>) == null || key(<<s2>>).provider != ""
    lost:
      en: "`s2` was written while encryption was off, so it is plaintext. No action counts until you run `kubectl delete secret s2`."
      ko: "`s2` 시크릿이 암호화가 꺼진 상태에서 평문으로 저장되었습니다. `kubectl delete secret s2` 명령을 실행해야 다음으로 진행됩니다."
      ja: "`s2`は、暗号化が無効な間に平文で保存されました。`kubectl delete secret s2`を実行するまで、先には進めません。"
  claims: ['key(<<s1>>).provider == "" && key(<<s2>>).provider == "aescbc"']
  evidence: {view: encryption, tab: values, part: values}
- title:
    en: How is a stored value encrypted?
    ko: 저장된 값은 어떻게 암호화할까요?
    ja: 保存済みの値を暗号化する方法
  text:
    en: kube-apiserver does not encrypt existing values on its own. Watch the bytes of `s1`.
    ko: kube-apiserver는 이미 저장된 값을 알아서 암호화하지 않습니다. `s1` 시크릿의 바이트를 지켜보세요.
    ja: kube-apiserverは、保存済みの値を自動では暗号化しません。`s1`のバイト列に注目してください。
  stage: {view: encryption, tab: values}
  remember: &created
    created: key(<<s1>>).create_revision
  actions:
  - goal: key(<<s1>>).provider != ""
    text:
      en: Get `s1` encrypted, without deleting it
      ko: "`s1` 시크릿을 삭제하지 말고 암호화되게 하세요"
      ja: "`s1`を削除せずに、暗号化されるようにしてください"
    unmet:
      en: A read encrypts nothing.
      ko: 읽기만 해서는 암호화되지 않습니다.
      ja: 読み込むだけでは暗号化されません。
    hints:
    - en: Write it again, even unchanged.
      ko: 내용이 같아도 되니 다시 쓰세요.
      ja: 内容は同じままで構いません。もう一度書き込んでください。
    - en: Run `kubectl get secret s1 -o json | kubectl replace -f -`.
      ko: "`kubectl get secret s1 -o json | kubectl replace -f -` 명령을 실행하세요."
      ja: "`kubectl get secret s1 -o json | kubectl replace -f -`を実行してください。"
    solution:
    - kubectl get secret s1 -o json | kubectl replace -f -
  keep:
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
  - *readable
  - &aescbc
    text:
      en: "`aescbc` stays the first provider"
      ko: "`aescbc` 공급자가 첫 번째로 유지됨"
      ja: "`aescbc`が先頭のプロバイダーのままである"
    cel: <<writer>>.provider == "aescbc"
    lost:
      en: New Secrets are no longer written with `aescbc`.
      ko: 새 시크릿이 더 이상 `aescbc` 공급자로 저장되지 않습니다.
      ja: 新しいSecretは、もう`aescbc`で書き込まれません。
  - &history
    text:
      en: etcd keeps the history of `s1`
      ko: etcd에 `s1` 시크릿의 이력이 남아 있음
      ja: etcdに`s1`の履歴が残っている
    cel: <<plain>> != []
    lost:
      en: Compaction has discarded the early revisions of `s1`.
      ko: 컴팩션으로 `s1` 시크릿의 초기 리비전이 없어졌습니다.
      ja: コンパクションで`s1`の初期のリビジョンが失われました。
  evidence: {view: encryption, tab: values, part: values}
  after:
    en: Any write stores the value with the first provider. To rewrite every Secret, get `secrets -A` in place of one, or apply a StorageVersionMigration such as `migration.yaml`.
    ko: 어떤 쓰기든 값을 첫 번째 공급자로 저장합니다. 모든 시크릿을 다시 쓰려면 하나 대신 `secrets -A` 인자로 조회하거나, `migration.yaml` 파일과 같은 StorageVersionMigration을 적용하세요.
    ja: どの書き込みでも、値は先頭のプロバイダーで保存されます。すべてのSecretを書き込み直すには、1個ではなく`secrets -A`を取得するか、`migration.yaml`のようなStorageVersionMigrationを適用します。
- title:
    en: Is the plaintext gone?
    ko: 평문은 사라졌을까요?
    ja: 平文は消えたか
  text:
    en: This is the history of `s1` in etcd.
    ko: etcd에 있는 `s1` 시크릿의 이력입니다.
    ja: etcdにある`s1`の履歴です。
  stage: {view: keys, key: /registry/secrets/default/s1}
  remember: *created
  actions:
  # A learner may have written s1 several times before turning encryption on.
  - find:
    - {key: /registry/secrets/default/s1, revision: "{string(<<plain>>[0])}"}
    - {key: /registry/secrets/default/s1, revision: "{string(<<plain>>[size(<<plain>>) / 2])}"}
    - {key: /registry/secrets/default/s1, revision: "{string(<<plain>>[size(<<plain>>) - 1])}"}
    text:
      en: Select a revision that someone without the encryption key could read
      ko: 암호화 키가 없어도 읽을 수 있는 리비전을 선택하세요
      ja: 暗号鍵がなくても読めるリビジョンを選択してください
    hints:
    - en: Which one was written before you turned encryption on?
      ko: 암호화를 켜기 전에 쓴 리비전은 어느 것일까요?
      ja: 暗号化を有効にする前に書き込まれたのは、どれでしょうか。
    wrong:
    - find: {key: /registry/secrets/default/s1, revision: "{key(<<s1>>).mod_revision}"}
      why:
        en: That revision is stored encrypted. Reading it takes the encryption key.
        ko: 암호화되어 저장된 리비전입니다. 읽으려면 암호화 키가 필요합니다.
        ja: そのリビジョンは暗号化されています。読むには暗号鍵が必要です。
  - run: etcdctl get /registry/secrets/default/s1 --rev={selected.revision} | strings | grep -A1 ^password
    text:
      en: Read that revision straight from etcd
      ko: 그 리비전을 etcd에서 직접 읽으세요
      ja: そのリビジョンをetcdから直接読み込んでください
    cel: new_etcd_requests.exists(r, r.revision > 0 && <<s1>> in r.keys && key(<<s1>>, r.revision).provider == "")
  keep: [*same, *readable, *aescbc, *history]
  claims: ['key(<<s1>>).provider != "" && key(<<s1>>, selected.revision).provider == ""']
  after:
    en: The old revision stays readable until etcd compacts its history, and in earlier backups. Change a password that was stored as plaintext.
    ko: 이전 리비전은 etcd가 이력을 컴팩션할 때까지 읽을 수 있고, 예전 백업에도 남습니다. 평문으로 저장된 적이 있는 비밀번호는 바꾸세요.
    ja: 古いリビジョンはetcdが履歴をコンパクションするまで読め、以前のバックアップにも残ります。平文で保存されたパスワードは変更してください。
- title:
    en: What does a new key change?
    ko: 새 암호화 키는 무엇을 바꿀까요?
    ja: 新しい暗号鍵で変わるもの
  text:
    en: A *key rotation* starts with a new encryption key. The first key in the list writes, and every key reads. A key has a `name` and a `secret`, which you can make with `head -c 32 /dev/urandom | base64`.
    ko: "*암호화 키 교체*(key rotation)는 새 암호화 키를 추가하며 시작합니다. 목록의 첫 번째 암호화 키로 쓰고, 모든 암호화 키로 읽습니다. 암호화 키에는 `name`, `secret` 필드가 있고, `secret` 값은 `head -c 32 /dev/urandom | base64` 명령으로 만듭니다."
    ja: "*鍵ローテーション*(key rotation)は、新しい暗号鍵の追加から始まります。書き込みには一覧の先頭の暗号鍵が、読み込みにはすべての暗号鍵が使われます。暗号鍵には`name`と`secret`があり、`secret`は`head -c 32 /dev/urandom | base64`で作れます。"
  stage: {view: encryption, tab: values}
  remember:
    created: key(<<s1>>).create_revision
    old: <<writer>>.key_name
  actions:
  - goal: <<writer>>.provider != "" && <<writer>>.key_name != was.old && !(<<writer>>.key_name in <<stale>>) && apiservers[0].ready
    text:
      en: In Configuration, choose Edit. Add a new key before `{was.old}`, and choose Apply
      ko: ‘설정’에서 ‘편집’을 누르고, `{was.old}` 앞에 새 암호화 키를 추가한 뒤 ‘적용’을 누르세요
      ja: 「設定」で「編集」を押し、`{was.old}`の前に新しい暗号鍵を追加して「適用」を押してください
    unmet:
      en: '{string(apiservers[0].ready && <<writer>>.key_name != was.old && <<writer>>.key_name in <<stale>> ? "The first key has a new name, but the old secret. Give it a new secret." : "kube-apiserver is not running with a new first key yet.")}'
      ko: '{string(apiservers[0].ready && <<writer>>.key_name != was.old && <<writer>>.key_name in <<stale>> ? "첫 번째 암호화 키는 이름만 새것이고 secret 값은 그대로입니다. 새 값을 넣으세요." : "kube-apiserver가 아직 새 암호화 키를 첫 번째로 사용하고 있지 않습니다.")}'
      ja: '{string(apiservers[0].ready && <<writer>>.key_name != was.old && <<writer>>.key_name in <<stale>> ? "先頭の暗号鍵は、名前だけが新しく、secretは古いままです。新しい値にしてください。" : "kube-apiserverは、まだ新しい暗号鍵を先頭にして動いていません。")}'
    hints:
    - en: Run `head -c 32 /dev/urandom | base64` in the terminal, and copy its output.
      ko: 터미널에서 `head -c 32 /dev/urandom | base64` 명령을 실행하고 출력을 복사하세요.
      ja: ターミナルで`head -c 32 /dev/urandom | base64`を実行し、出力をコピーしてください。
    - en: Duplicate the two lines of `{was.old}`, with the same indentation. In the upper pair, change the `name`, and paste the new `secret`.
      ko: "`{was.old}` 항목의 두 줄을 들여쓰기 그대로 복사하세요. 위쪽 항목의 `name` 값을 바꾸고 새 `secret` 값을 붙여 넣습니다."
      ja: "`{was.old}`の2行を、同じインデントで複製してください。上の組の`name`を変え、新しい`secret`を貼り付けます。"
    solution:
    - head -c 32 /dev/urandom | base64
    - encryption: |
        apiVersion: apiserver.config.k8s.io/v1
        kind: EncryptionConfiguration
        resources:
        - resources:
          - secrets
          - configmaps
          - pods
          providers:
          - aescbc:
              keys:
              - name: key2
                secret: YWJjZGVmZ2hpamtsbW5vcHFyc3R1dnd4eXphYmNkZWY=
              - name: key1
                secret: c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/Pz8/Pz8=
          - identity: {}
  keep: [*readable, *same]
  claims: ['key(<<s1>>).key_name == was.old']
  evidence: {view: encryption, tab: values, part: counts}
  after:
    en: New writes use `{string(<<writer>>.key_name)}`, but `s1` still needs `{key(<<s1>>).key_name}`. Remove an old key only when no value in this table has its prefix.
    ko: 새 쓰기에는 `{string(<<writer>>.key_name)}` 암호화 키가 사용되지만, `s1` 시크릿에는 `{key(<<s1>>).key_name}` 암호화 키가 여전히 필요합니다. 이전 암호화 키는 표에 그 접두사의 값이 없을 때만 제거하세요.
    ja: 新しい書き込みには`{string(<<writer>>.key_name)}`が使われますが、`s1`にはまだ`{key(<<s1>>).key_name}`が必要です。古い暗号鍵は、そのプレフィックスの値が表からなくなってから削除してください。
also:
- step: 3
  moves: [kubectl apply -f migration.yaml, kubectl wait -f migration.yaml --for=condition=Succeeded --timeout=3m]
# Deleting an early `s2` lets the step go on.
- step: 2
  moves:
  - kubectl create secret generic s2 --from-literal=password=hunter2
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
        - identity: {}
  - {sleep: 5s}
  - kubectl delete secret s2
  - kubectl create secret generic s2 --from-literal=password=hunter2
- step: 3
  moves: [kubectl label secret s1 encrypted=yes]
refused:
# `s2` came first, and turning encryption on does not change it.
- step: 2
  keep: 3
  moves:
  - kubectl create secret generic s2 --from-literal=password=hunter2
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
        - identity: {}
# A new name for the old secret is not a new key.
- step: 5
  goal: 1
  moves:
  - encryption: |
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: [secrets, configmaps, pods]
        providers:
        - aescbc:
            keys:
            - name: key2
              secret: c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/Pz8/Pz8=
            - name: key1
              secret: c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/Pz8/Pz8=
        - identity: {}
# A new Secret with the same name is another object.
- step: 3
  keep: 1
  moves: [kubectl delete secret s1, kubectl create secret generic s1 --from-literal=password=hunter2]
# The new key replaces the old one, which the stored Secrets still need.
- step: 5
  keep: 1
  moves:
  - encryption: |
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources:
        - secrets
        - configmaps
        - pods
        providers:
        - aescbc:
            keys:
            - name: key2
              secret: YWJjZGVmZ2hpamtsbW5vcHFyc3R1dnd4eXphYmNkZWY=
        - identity: {}
# A key that is not the first one only reads.
- step: 5
  goal: 1
  moves:
  - encryption: |
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources:
        - secrets
        - configmaps
        - pods
        providers:
        - aescbc:
            keys:
            - name: key1
              secret: c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/Pz8/Pz8=
            - name: key2
              secret: YWJjZGVmZ2hpamtsbW5vcHFyc3R1dnd4eXphYmNkZWY=
        - identity: {}
