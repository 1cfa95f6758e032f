format: 1
id: encryption
title:
  en: Encrypt Secrets and rotate the key
  ko: 시크릿 암호화와 암호화 키 교체
  ja: Secretの暗号化と鍵ローテーション
track: encryption
minutes: 8
question:
  en: When you enable encryption at rest, what happens to the Secrets that are already stored?
  ko: 저장 데이터 암호화를 켜면 이미 저장된 시크릿은 어떻게 될까요?
  ja: 保存時の暗号化を有効にすると、すでに保存されているSecretはどうなるでしょうか。
world: {members: 1, nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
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
  - control:
      encryption: |
        apiVersion: apiserver.config.k8s.io/v1
        kind: EncryptionConfiguration
        resources:
        - resources: [secrets]
          providers:
          - aescbc:
              keys:
              - {name: key1, secret: c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/Pz8/Pz8=}
          - identity: {}
    text:
      en: Turn encryption on
      ko: 암호화를 켜세요
      ja: 暗号化を有効にしてください
    cel: file("/etc/kubernetes/enc/encryption.yaml").text.contains("aescbc")
  - run: sleep 3; kubectl create secret generic s2 --from-literal=password=hunter2
    text:
      en: Let kube-apiserver restart, and create `s2`
      ko: kube-apiserver가 재시작되면 `s2` 시크릿을 생성하세요
      ja: kube-apiserverの再起動を待って、`s2`を作成してください
    cel: key("/registry/secrets/default/s2").provider != "" && readable("/registry/secrets/default/s2")
  evidence: {view: encryption, tab: values, part: values}
- title:
    en: Is the plaintext gone?
    ko: 평문은 사라질까요?
    ja: 平文は消えるか
  text:
    en: kube-apiserver does not encrypt existing values on its own.
    ko: kube-apiserver는 이미 저장된 값을 알아서 암호화하지 않습니다.
    ja: kube-apiserverは、保存済みの値を自動では暗号化しません。
  stage: {view: encryption, tab: values}
  remember:
    uid: object("secrets", "default", "s1").metadata.uid
  actions:
  - goal: key("/registry/secrets/default/s1").provider != "" && object("secrets", "default", "s1").metadata.uid == was.uid
    text:
      en: Get `s1` encrypted, without deleting it
      ko: "`s1` 시크릿을 삭제하지 말고 암호화되게 하세요"
      ja: "`s1`を削除せずに、暗号化されるようにしてください"
    unmet:
      en: A read encrypts nothing. If you deleted `s1`, restart the step.
      ko: 읽기만 해서는 암호화되지 않습니다. 삭제했다면 스텝을 다시 시작하세요.
      ja: 読み込むだけでは暗号化されません。削除した場合は、ステップをやり直してください。
    hints:
    - en: Write it again, even unchanged.
      ko: 내용이 같아도 되니 다시 쓰세요.
      ja: 内容は同じままで構いません。もう一度書き込んでください。
    - en: Pipe the output of `kubectl get -o json` to `kubectl replace -f -`.
      ko: "`kubectl get -o json` 명령의 출력을 `kubectl replace -f -` 명령에 넘기세요."
      ja: "`kubectl get -o json`の出力を`kubectl replace -f -`に渡してください。"
    solution:
    - kubectl get secret s1 -o json | kubectl replace -f -
  - find: {key: /registry/secrets/default/s1, revision: '{key("/registry/secrets/default/s1").create_revision}'}
    stage: {view: keys, key: /registry/secrets/default/s1}
    text:
      en: Select a revision that someone without the encryption key could read
      ko: 암호화 키가 없어도 읽을 수 있는 리비전을 선택하세요
      ja: 暗号鍵がなくても読めるリビジョンを選択してください
    hints:
    - en: Which one was written before you turned encryption on?
      ko: 암호화를 켜기 전에 쓴 리비전은 어느 것일까요?
      ja: 暗号化を有効にする前に書き込まれたのは、どれでしょうか。
  - run: etcdctl get /registry/secrets/default/s1 --rev={selected.revision} | strings | grep -A1 ^password
    text:
      en: Read that revision straight from etcd
      ko: 그 리비전을 etcd에서 직접 읽으세요
      ja: そのリビジョンをetcdから直接読み込んでください
  evidence: {output: hunter2}
  after:
    en: The latest revision is encrypted. The old one stays readable until etcd discards its history, and in earlier backups. Change a password that was stored as plaintext.
    ko: 최신 리비전은 암호화되었습니다. 이전 리비전은 etcd가 이력을 정리할 때까지 읽을 수 있고, 예전 백업에도 남습니다. 평문으로 저장된 적이 있는 비밀번호는 바꾸세요.
    ja: 最新のリビジョンは暗号化されました。古いリビジョンはetcdが履歴を整理するまで読め、以前のバックアップにも残ります。平文で保存されたパスワードは変更してください。
- title:
    en: What does a new key change?
    ko: 새 암호화 키는 무엇을 바꿀까요?
    ja: 新しい暗号鍵で変わるもの
  text:
    en: A *key rotation* replaces an encryption key. New writes use the first key in the list.
    ko: "*암호화 키 교체*(key rotation)는 기존 암호화 키를 새것으로 바꾸는 작업입니다. 새 쓰기에는 목록의 첫 번째 암호화 키가 사용됩니다."
    ja: "*鍵ローテーション*(key rotation)は、暗号鍵を新しいものに入れ替える作業です。新しい書き込みには、一覧の先頭の暗号鍵が使われます。"
  stage: {view: encryption, tab: providers}
  actions:
  - control:
      encryption: |
        apiVersion: apiserver.config.k8s.io/v1
        kind: EncryptionConfiguration
        resources:
        - resources: [secrets]
          providers:
          - aescbc:
              keys:
              - {name: key2, secret: YWJjZGVmZ2hpamtsbW5vcHFyc3R1dnd4eXphYmNkZWY=}
              - {name: key1, secret: c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/Pz8/Pz8=}
          - identity: {}
    text:
      en: Put `key2` before `key1`
      ko: "`key2` 암호화 키를 `key1` 앞에 추가하세요"
      ja: "`key2`を`key1`の前に追加してください"
    cel: file("/etc/kubernetes/enc/encryption.yaml").text.matches("(?s)key2.*key1")
  - run: sleep 3; kubectl get secret s1
    text:
      en: Let kube-apiserver restart, and read `s1`
      ko: kube-apiserver가 재시작되면 `s1` 시크릿을 읽으세요
      ja: kube-apiserverの再起動を待って、`s1`を読み込んでください
    cel: new_requests.exists(r, r.verb == "GET" && r.name == "s1" && r.code == 200)
  - find: {phase: decrypt}
    stage: {view: overview}
    text:
      en: Select the phase that shows which encryption key the read needed
      ko: 이 읽기에 어느 암호화 키가 필요했는지 보여 주는 단계를 선택하세요
      ja: この読み込みにどの暗号鍵が必要だったかが分かるフェーズを選択してください
    hints:
    - en: It comes just after etcd returns the value.
      ko: etcd가 값을 반환한 직후의 단계입니다.
      ja: etcdが値を返した直後のフェーズです。
  after:
    en: "`s1` still needs `key1`, which its prefix names. If you removed that key now, both Secrets would be unreadable."
    ko: "`s1` 시크릿에는 접두사에 적힌 `key1` 암호화 키가 여전히 필요합니다. 지금 제거하면 두 시크릿 모두 읽을 수 없게 됩니다."
    ja: "`s1`には、プレフィックスが示す`key1`がまだ必要です。今これを削除すると、どちらのSecretも読み込めなくなります。"
- title:
    en: When can the old key go?
    ko: 이전 암호화 키는 언제 없앨까요?
    ja: 古い暗号鍵を削除できるとき
  text:
    en: The table counts the stored values by prefix.
    ko: 표는 저장된 값의 개수를 접두사별로 보여 줍니다.
    ja: 表は、保存された値をプレフィックスごとに数えています。
  stage: {view: encryption, tab: rotation}
  actions:
  - goal: size(keys("/registry/secrets/")) >= 2 && keys("/registry/secrets/").all(k, key(k).key_name == "key2" && readable(k))
    text:
      en: Move every Secret to `key2`
      ko: 모든 시크릿을 `key2` 암호화 키로 다시 암호화하세요
      ja: すべてのSecretを`key2`で暗号化し直してください
    unmet:
      en: Both `s1` and `s2` must be stored with `key2`.
      ko: "`s1`, `s2` 시크릿 모두 `key2` 암호화 키로 저장되어야 합니다."
      ja: "`s1`と`s2`の両方を、`key2`で保存する必要があります。"
    hints:
    - en: Do for all Secrets what you did for `s1`.
      ko: "`s1` 시크릿에 했던 작업을 모든 시크릿에 하세요."
      ja: "`s1`に行った操作を、すべてのSecretに行ってください。"
    - en: "`kubectl get secrets -A -o json` prints them all."
      ko: "`kubectl get secrets -A -o json` 명령으로 모두 출력할 수 있습니다."
      ja: "`kubectl get secrets -A -o json`で、すべてを出力できます。"
    solution:
    - kubectl get secrets -A -o json | kubectl replace -f -
  evidence: {view: encryption, tab: rotation, part: counts}
  after:
    en: "No current value names `key1`, so you can remove it from the configuration. Keep a copy: earlier backups still need it."
    ko: 이제 `key1` 암호화 키를 쓰는 현재 값이 없으므로 설정에서 제거해도 됩니다. 예전 백업에는 필요하니 사본은 보관하세요.
    ja: "`key1`を使う現在の値はなくなったため、設定から削除できます。以前のバックアップには必要なため、控えは保管してください。"
also:
- step: 5
  moves: [kubectl label secrets --all rotated=yes]
refused:
# A new Secret with the same name is another object.
- step: 3
  goal: 1
  moves: [kubectl delete secret s1, kubectl create secret generic s1 --from-literal=password=hunter2]
# One Secret still needs the old key.
- step: 5
  goal: 1
  moves: [kubectl get secret s1 -o json | kubectl replace -f -]
