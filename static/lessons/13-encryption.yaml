format: 1
id: encryption
title: {en: Encrypt Secrets and rotate the key, ko: 시크릿 암호화와 암호화 키 교체, ja: Secretの暗号化と鍵ローテーション}
track: encryption
minutes: 14
question:
  en: When you enable encryption at rest, what happens to the Secrets that are already stored?
  ko: 저장 데이터 암호화를 켜면 이미 저장된 시크릿은 어떻게 될까요?
  ja: 保存時の暗号化を有効にすると、すでに保存されているSecretはどうなるでしょうか。
world: {nodes: 1}
steps:
# 1: a plaintext Secret
- text:
    en: >-
      kubectl shows Secret data in base64, but base64 is not encryption. Create a Secret `s1` that contains a password.
      Then find the password in the Bytes view.
    ko: >-
      kubectl은 시크릿 데이터를 base64로 보여 주지만, base64는 암호화가 아닙니다.
      비밀번호를 담은 `s1` 시크릿을 생성하고, ‘바이트’ 보기에서 그 비밀번호를 찾아보세요.
    ja: kubectlはSecretのデータをbase64で表示しますが、base64は暗号化ではありません。パスワードを含むSecret`s1`を作成し、「バイト列」ビューでそのパスワードを探してください。
  stage: {view: bytes, key: /registry/secrets/default/s1, field: data.password}
  type: kubectl create secret generic s1 --from-literal=password=hoge
  goals:
  - text:
      en: Create `s1` with some data
      ko: 데이터를 담은 `s1` 시크릿 생성
      ja: データを含む`s1`を作成する
    cel: key("/registry/secrets/default/s1").provider == "" && object("secrets", "default", "s1").data.size() > 0
    unmet:
      en: The `default` namespace has no plaintext Secret `s1` that contains data.
      ko: "`default` 네임스페이스에 데이터가 평문으로 저장된 `s1` 시크릿이 없습니다."
      ja: 名前空間`default`に、データが平文で保存されたSecret`s1`がありません。
  after:
    en: >-
      By default, kube-apiserver stores Secrets as plaintext.
      Anyone who can read etcd or a backup of it can read the password.
    ko: >-
      kube-apiserver는 기본적으로 시크릿을 평문으로 저장합니다.
      etcd나 그 백업을 읽을 수 있으면 누구나 비밀번호를 읽을 수 있습니다.
    ja: デフォルトでは、kube-apiserverはSecretを平文で保存します。etcdやそのバックアップを読める人は、パスワードも読めます。
  hints:
  - en: Use `kubectl create secret generic`.
    ko: "`kubectl create secret generic` 명령을 사용하세요."
    ja: "`kubectl create secret generic`を使ってください。"
  - en: Pass the data with `--from-literal=NAME=VALUE`.
    ko: 데이터는 `--from-literal=이름=값` 플래그로 지정합니다.
    ja: データは`--from-literal=名前=値`で指定します。
  - en: "`kubectl create secret generic s1 --from-literal=password=hoge`"
    ko: "`kubectl create secret generic s1 --from-literal=password=hoge`"
    ja: "`kubectl create secret generic s1 --from-literal=password=hoge`"
# 2: enable encryption
- text:
    en: >-
      The Encryption view suggests a configuration with two *providers*: `aescbc` encrypts values, and `identity` leaves them unchanged.
      Select Turn on to use it. Then create a second Secret, `s2`, and print the start of its value in etcd.
    ko: >-
      ‘암호화’ 보기에 준비된 설정에는 *공급자*(provider)가 2개 있습니다.
      `aescbc` 공급자는 값을 암호화하고 `identity` 공급자는 그대로 둡니다. ‘켜기’ 버튼을 누르세요.
      그다음 `s2` 시크릿을 생성하고 etcd에 저장된 값의 앞부분을 출력해 보세요.
    ja: 「暗号化」ビューに用意された設定には、*プロバイダー*(provider)が2個あります。`aescbc`は値を暗号化し、`identity`はそのままにします。「有効にする」を押してください。次にSecret`s2`を作成し、etcdに保存された値の先頭を出力してください。
  stage: {view: encryption, tab: values}
  predict:
    question:
      en: >-
        `s1` is stored as plaintext.
        kube-apiserver restarts with `aescbc` (`key1`) as the first provider and `identity` as the last.
        What does the stored value of `s1` start with afterwards?
      ko: >-
        `s1` 시크릿은 평문으로 저장되어 있습니다.
        공급자를 `aescbc`(`key1`), `identity` 순서로 설정하고 kube-apiserver를 재시작하면, 저장된 `s1` 값은 무엇으로 시작할까요?
      ja: "`s1`は平文で保存されています。プロバイダーを`aescbc`(`key1`)、`identity`の順に設定してkube-apiserverを再起動すると、保存されている`s1`の値は何で始まるでしょうか。"
    options:
    - en: "`k8s:enc:aescbc:v1:key1:`"
      ko: "`k8s:enc:aescbc:v1:key1:`"
      ja: "`k8s:enc:aescbc:v1:key1:`"
    - en: "`k8s` and a zero byte, as before"
      ko: "이전과 같이 `k8s` 글자와 `00` 바이트"
      ja: "以前と同じく、`k8s`と`00`のバイト"
    - en: Unreadable bytes, until the Secret is recreated
      ko: 시크릿을 다시 만들 때까지 읽을 수 없는 바이트
      ja: Secretを作り直すまでは読めないバイト列
    - en: "`k8s:enc:aescbc:v1:key1:`, and its etcd key is encrypted too"
      ko: "`k8s:enc:aescbc:v1:key1:`, etcd의 키도 암호화됨"
      ja: "`k8s:enc:aescbc:v1:key1:`、etcdのキーも暗号化される"
    right: 2
    why:
      en: >-
        The first provider encrypts a value only when it is written. `identity` still reads plaintext values.
        etcd keys are never encrypted.
      ko: >-
        첫 번째 공급자는 값을 쓸 때만 암호화합니다. 평문인 값은 `identity` 공급자가 계속 읽습니다.
        etcd의 키는 암호화되지 않습니다.
      ja: 先頭のプロバイダーが値を暗号化するのは、書き込みのときだけです。平文の値は引き続き`identity`が読み込みます。etcdのキーは暗号化されません。
  type: etcdctl get /registry/secrets/default/s2 --print-value-only | hexdump -C | head -3
  goals:
  - text:
      en: Store `s2` encrypted
      ko: "`s2` 시크릿을 암호화해 저장"
      ja: "`s2`を暗号化して保存する"
    cel: key("/registry/secrets/default/s2").provider != ""
    unmet:
      en: "`s2` does not exist or is plaintext. Write it after making an encrypting provider the first one for `secrets`."
      ko: "`s2` 시크릿이 없거나 평문입니다. 암호화하는 공급자를 `secrets` 리소스의 첫 번째로 설정한 뒤에 쓰세요."
      ja: "`s2`が存在しないか、平文です。暗号化するプロバイダーを`secrets`の先頭に設定してから書き込んでください。"
  - text:
      en: Print the prefix of an encrypted value
      ko: 암호화된 값의 접두사 출력
      ja: 暗号化された値のプレフィックスを出力する
    cel: >-
      commands.exists(c, c.output.contains("k8s:enc:") || c.output.matches("k +8 +s +: +e +n +c"))
    unmet:
      en: >-
        No command has printed `k8s:enc:` yet.
        `kubectl get` cannot show it, because kube-apiserver decrypts the value before it responds.
      ko: >-
        아직 `k8s:enc:` 접두사를 출력하지 않았습니다.
        kube-apiserver는 값을 복호화해서 응답하므로 `kubectl get` 명령으로는 볼 수 없습니다.
      ja: "`k8s:enc:`を含む出力がまだありません。kube-apiserverは復号してから応答するため、`kubectl get`では見えません。"
  after:
    en: Enabling encryption affects new writes only. Existing values stay as they are.
    ko: 암호화는 켠 뒤에 쓰는 값에만 적용됩니다. 이미 저장된 값은 그대로입니다.
    ja: 暗号化が適用されるのは、有効にしたあとの書き込みだけです。保存済みの値は変わりません。
  hints:
  - en: Turn on writes the configuration file, sets the flag and restarts kube-apiserver. Create `s2` after that.
    ko: ‘켜기’ 버튼은 설정 파일과 플래그를 저장하고 kube-apiserver를 재시작합니다. `s2` 시크릿은 그다음에 생성하세요.
    ja: 「有効にする」を押すと、設定ファイルとフラグが書き込まれ、kube-apiserverが再起動します。`s2`はそのあとで作成してください。
  - en: "`etcdctl get` with `--print-value-only` prints the stored bytes. Pipe them to `hexdump -C`."
    ko: >-
      `etcdctl get` 명령에 `--print-value-only` 플래그를 주면 저장된 바이트가 출력됩니다.
      파이프로 `hexdump -C` 명령에 넘기세요.
    ja: "`etcdctl get`に`--print-value-only`を付けると、保存されたバイト列が出力されます。パイプで`hexdump -C`に渡してください。"
  - en: "`kubectl create secret generic s2 --from-literal=password=piyo`, then `etcdctl get /registry/secrets/default/s2 --print-value-only | hexdump -C | head -3`"
    ko: "`kubectl create secret generic s2 --from-literal=password=piyo`, 그다음 `etcdctl get /registry/secrets/default/s2 --print-value-only | hexdump -C | head -3`"
    ja: "`kubectl create secret generic s2 --from-literal=password=piyo`、続けて`etcdctl get /registry/secrets/default/s2 --print-value-only | hexdump -C | head -3`"
# 3: rewrite the existing Secret
- text:
    en: Enabling encryption did not rewrite `s1`. Get it encrypted without deleting it or changing its data.
    ko: 암호화를 켜도 `s1` 시크릿은 다시 저장되지 않았습니다. 시크릿을 삭제하거나 데이터를 바꾸지 말고 암호화해 보세요.
    ja: 暗号化を有効にしても、`s1`は書き直されていません。Secretの削除やデータの変更をせずに、暗号化してください。
  stage: {view: encryption, tab: values}
  remember:
    uid: object("secrets", "default", "s1").metadata.uid
    data: object("secrets", "default", "s1").data
  goals:
  - text:
      en: Encrypt `s1`, keeping the same object and data
      ko: 오브젝트와 데이터를 유지하면서 `s1` 시크릿 암호화
      ja: オブジェクトとデータを保ったまま`s1`を暗号化する
    cel: >-
      key("/registry/secrets/default/s1").provider != ""
      && object("secrets", "default", "s1").metadata.uid == was.uid
      && object("secrets", "default", "s1").data == was.data
    unmet:
      en: >-
        `s1` is still stored as plaintext, or it was recreated, or its data changed.
        Neither a read nor a restart of kube-apiserver rewrites a value.
      ko: >-
        `s1` 시크릿이 아직 평문이거나, 다시 생성되었거나, 데이터가 바뀌었습니다.
        조회하거나 kube-apiserver를 재시작해도 값은 다시 저장되지 않습니다.
      ja: "`s1`がまだ平文のままか、再作成されたか、データが変更されています。読み込みやkube-apiserverの再起動では、値は書き直されません。"
  after:
    en: >-
      One update encrypts `s1`, even if it changes nothing.
      To rewrite all Secrets, run `kubectl get secrets -A -o json | kubectl replace -f -`.
    ko: >-
      내용이 같아도 한 번 업데이트하면 `s1` 시크릿이 암호화됩니다.
      모든 시크릿을 다시 쓰려면 `kubectl get secrets -A -o json | kubectl replace -f -` 명령을 실행합니다.
    ja: 内容が同じでも、一度更新すれば`s1`は暗号化されます。すべてのSecretを書き直すには、`kubectl get secrets -A -o json | kubectl replace -f -`を実行します。
  hints:
  - en: kube-apiserver encrypts a value when it writes it, so write `s1` again.
    ko: kube-apiserver는 값을 쓸 때 암호화합니다. `s1` 시크릿을 다시 쓰세요.
    ja: kube-apiserverは書き込み時に値を暗号化します。`s1`をもう一度書き込んでください。
  - en: "`kubectl replace` always sends the object. `kubectl apply` sends no write if nothing has changed."
    ko: "`kubectl replace` 명령은 항상 오브젝트를 보냅니다. `kubectl apply` 명령은 차이가 없으면 쓰기 요청을 보내지 않습니다."
    ja: "`kubectl replace`は常にオブジェクトを送ります。`kubectl apply`は、差分がなければ書き込みリクエストを送りません。"
  - en: "`kubectl get secret s1 -o yaml | kubectl replace -f -`"
    ko: "`kubectl get secret s1 -o yaml | kubectl replace -f -`"
    ja: "`kubectl get secret s1 -o yaml | kubectl replace -f -`"
# 4: rotate the key
- text:
    en: >-
      A *key rotation* replaces an encryption key. Add a new one, make it the first, and rewrite `s1` and `s2` with it.
      The Key rotation tab marks the next action.
      If any values are still plaintext, it starts by rewriting them.
    ko: >-
      *암호화 키 교체*(key rotation)를 해 보세요.
      새 암호화 키를 추가해 맨 앞으로 옮기고 `s1`, `s2` 시크릿을 다시 쓰면 됩니다.
      ‘암호화’ 보기의 ‘암호화 키 교체’에 다음 작업이 표시됩니다. 평문인 값이 남아 있으면 그 값부터 다시 씁니다.
    ja: "*鍵ローテーション*(key rotation)を行います。新しい暗号鍵を追加して先頭に移し、`s1`と`s2`を書き直してください。「暗号化」ビューの「鍵ローテーション」に、次の操作が示されます。平文の値が残っている場合は、その書き直しから始まります。"
  stage: {view: encryption, tab: rotation}
  predict:
    question:
      en: >-
        Suppose that you put `key2` before `key1` and rewrite nothing.
        What happens if you then remove `key1` from the configuration?
      ko: >-
        `key2` 암호화 키를 `key1` 앞에 넣고 아무것도 다시 쓰지 않았다고 가정합니다.
        이때 `key1` 암호화 키를 설정에서 제거하면 어떻게 될까요?
      ja: 暗号鍵`key2`を`key1`の前に置き、何も書き直していないとします。ここで`key1`を設定から削除すると、どうなるでしょうか。
    options:
    - en: "Nothing: `key2` can decrypt every value"
      ko: "문제없음: `key2` 암호화 키로 모두 복호화함"
      ja: "問題ない: `key2`ですべて復号できる"
    - en: kube-apiserver re-encrypts everything with `key2` when it restarts
      ko: kube-apiserver가 재시작하면서 모두 `key2` 암호화 키로 다시 암호화함
      ja: kube-apiserverが再起動時にすべてを`key2`で暗号化し直す
    - en: "`s1` and `s2` cannot be read, and listing Secrets fails"
      ko: "`s1`, `s2` 시크릿을 읽을 수 없고 시크릿 목록 조회도 실패함"
      ja: "`s1`と`s2`が読めず、Secretのリストも失敗する"
    - en: kube-apiserver does not start
      ko: kube-apiserver가 시작되지 않음
      ja: kube-apiserverが起動しない
    right: 3
    why:
      en: A value can be decrypted only with the key that encrypted it. One unreadable Secret makes the whole list request fail.
      ko: >-
        값은 암호화할 때 사용한 암호화 키로만 복호화할 수 있습니다.
        읽을 수 없는 시크릿이 하나라도 있으면 목록 요청 전체가 실패합니다.
      ja: 値を復号できるのは、暗号化に使った暗号鍵だけです。読み込めないSecretが1個でもあると、リストのリクエスト全体が失敗します。
  remember:
    first: key("/registry/secrets/default/s1").provider + ":" + key("/registry/secrets/default/s1").key_name
    second: key("/registry/secrets/default/s2").provider + ":" + key("/registry/secrets/default/s2").key_name
  goals:
  - text:
      en: Re-encrypt `s1` and `s2` with a new key, keeping them readable
      ko: "`s1`, `s2` 시크릿을 읽을 수 있게 유지하면서 새 암호화 키로 다시 암호화"
      ja: "`s1`と`s2`を、読み込める状態のまま新しい暗号鍵で再暗号化する"
    cel: >-
      [key("/registry/secrets/default/s1"), key("/registry/secrets/default/s2")].all(k, k.provider != ""
      && k.provider + ":" + k.key_name != was.first && k.provider + ":" + k.key_name != was.second)
      && object("secrets", "default", "s1").metadata.uid == was.uid
      && object("secrets", "default", "s2") != null
    unmet:
      en: >-
        `s1` is encrypted with {key("/registry/secrets/default/s1").key_name} and `s2` with {key("/registry/secrets/default/s2").key_name}.
        Writes use the first key in the list, and a value keeps its old key until it is rewritten.
      ko: >-
        현재 암호화 키는 `s1`: {key("/registry/secrets/default/s1").key_name}, `s2`: {key("/registry/secrets/default/s2").key_name}입니다.
        쓰기에는 첫 번째 암호화 키만 사용되고, 저장된 값은 다시 써야 바뀝니다.
      ja: >-
        現在の暗号鍵: `s1`は{key("/registry/secrets/default/s1").key_name}、`s2`は{key("/registry/secrets/default/s2").key_name}。書き込みに使われるのは先頭の暗号鍵だけで、保存済みの値は書き直すまで変わりません。
  after:
    en: "The same rule applies to rotation: writes use the first key, and existing values change only when they are rewritten."
    ko: 교체할 때도 규칙은 같습니다. 쓰기에는 첫 번째 암호화 키가 사용되고, 저장된 값은 다시 쓸 때만 바뀝니다.
    ja: ローテーションでも規則は同じです。書き込みには先頭の暗号鍵が使われ、保存済みの値は書き直したときにだけ変わります。
  hints:
  - en: Change the configuration first. Then rewrite `s1` and `s2`, as in the previous step.
    ko: 먼저 설정을 변경하세요. 그다음 앞에서처럼 `s1`, `s2` 시크릿을 다시 쓰세요.
    ja: 先に設定を変更してください。次に、前のステップと同じ方法で`s1`と`s2`を書き直します。
  - en: In Key rotation, run the marked action each time until the goal is met. You do not need to remove the old key.
    ko: ‘암호화 키 교체’에서 목표를 달성할 때까지 표시된 작업을 차례로 실행하세요. 이전 암호화 키는 제거하지 않아도 됩니다.
    ja: 「鍵ローテーション」で、目標を達成するまで、示された操作を順に実行してください。古い暗号鍵を削除する必要はありません。
  - en: >-
      Put `key2` before `key1` in the configuration and apply it.
      Then run `kubectl get secrets -A -o json | kubectl replace -f -`.
    ko: >-
      설정에서 `key2` 항목을 `key1` 앞에 두고 적용하세요.
      그다음 `kubectl get secrets -A -o json | kubectl replace -f -` 명령을 실행하세요.
    ja: 設定で`key2`を`key1`の前に置いて適用し、`kubectl get secrets -A -o json | kubectl replace -f -`を実行してください。
# 5: remove the old key
- text:
    en: >-
      `s1` and `s2` no longer need the old encryption key.
      You can remove it from the configuration once no stored value has its prefix.
      Keep a copy somewhere safe, because etcd backups taken before the rotation still need it.
    ko: >-
      `s1`, `s2` 시크릿에는 이제 이전 암호화 키가 필요 없습니다.
      그 접두사를 가진 값이 하나도 남지 않으면 설정에서 제거해도 됩니다.
      다만 교체 전에 만든 etcd 백업을 읽으려면 필요하므로 안전한 곳에 보관하세요.
    ja: "`s1`と`s2`には、もう古い暗号鍵は不要です。そのプレフィックスを持つ値がなくなれば、設定から削除できます。ただし、ローテーション前に取得したetcdのバックアップには必要なため、安全な場所に保管してください。"
  stage: {view: encryption, tab: rotation}
solution:
- - kubectl create secret generic s1 --from-literal=password=hoge
- - answer: 2
  - encryption: |
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: [secrets]
        providers:
        - aescbc: {keys: [{name: key1, secret: MDEyMzQ1Njc4OTAxMjM0NTY3ODkwMTIzNDU2Nzg5MDE=}]}
        - identity: {}
  - sleep: 3s
  - kubectl create secret generic s2 --from-literal=password=piyo
  - etcdctl get /registry/secrets/default/s2 --print-value-only | hexdump -C | head -3
- - kubectl get secret s1 -o yaml | kubectl replace -f -
- - answer: 3
  - encryption: |
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: [secrets]
        providers:
        - aescbc:
            keys:
            - {name: key2, secret: YWJjZGVmZ2hpamtsbW5vcHFyc3R1dnd4eXphYmNkZWY=}
            - {name: key1, secret: MDEyMzQ1Njc4OTAxMjM0NTY3ODkwMTIzNDU2Nzg5MDE=}
        - identity: {}
  - sleep: 3s
  - kubectl get secrets -A -o json | kubectl replace -f -
  - encryption: |
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: [secrets]
        providers:
        - aescbc: {keys: [{name: key2, secret: YWJjZGVmZ2hpamtsbW5vcHFyc3R1dnd4eXphYmNkZWY=}]}
        - identity: {}
  - sleep: 3s
  - kubectl get secrets
- - continue
also:
# edit the file and the flag directly, use other providers, and rewrite by labelling
- - "printf 'apiVersion: v1\\nkind: Secret\\nmetadata: {name: s1}\\nstringData: {token: abc}\\n' | kubectl apply -f -"
  - answer: 1
  - file: /etc/kubernetes/enc/encryption.yaml
    text: |
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: ['*.*']
        providers:
        - secretbox: {keys: [{name: a, secret: MDEyMzQ1Njc4OTAxMjM0NTY3ODkwMTIzNDU2Nzg5MDE=}]}
        - identity: {}
  - "sed -i 's|^    - kube-apiserver$|&\\n    - --encryption-provider-config=/etc/kubernetes/enc/encryption.yaml|' /etc/kubernetes/manifests/kube-apiserver.yaml"
  - sleep: 5s
  - kubectl create secret generic s2
  - etcdctl get /registry/secrets --prefix --print-value-only | strings | grep k8s
  - kubectl label secret s1 app=web
  - answer: 1
  - file: /etc/kubernetes/enc/encryption.yaml
    text: |
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: ['*.*']
        providers:
        - aesgcm: {keys: [{name: a, secret: YWJjZGVmZ2hpamtsbW5vcHFyc3R1dnd4eXphYmNkZWY=}]}
        - secretbox: {keys: [{name: a, secret: MDEyMzQ1Njc4OTAxMjM0NTY3ODkwMTIzNDU2Nzg5MDE=}]}
        - identity: {}
  - "echo '# again' >> /etc/kubernetes/manifests/kube-apiserver.yaml"
  - sleep: 5s
  - kubectl annotate secrets --all rotated=yes
  - continue
refused:
# identity first: kube-apiserver can read encrypted values, but writes plain ones
- moves:
  - kubectl create secret generic s1 --from-literal=password=hoge
  - answer: 1
  - encryption: |
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: [secrets]
        providers:
        - identity: {}
        - aescbc: {keys: [{name: key1, secret: MDEyMzQ1Njc4OTAxMjM0NTY3ODkwMTIzNDU2Nzg5MDE=}]}
  - sleep: 3s
  - kubectl create secret generic s2 --from-literal=password=piyo
  - etcdctl get /registry/secrets/default/s2 --print-value-only | hexdump -C | head -3
  step: 2
  goal: 1
# kubectl shows base64 either way
- moves:
  - kubectl create secret generic s1 --from-literal=password=hoge
  - answer: 1
  - encryption: |
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: [secrets]
        providers:
        - aescbc: {keys: [{name: key1, secret: MDEyMzQ1Njc4OTAxMjM0NTY3ODkwMTIzNDU2Nzg5MDE=}]}
        - identity: {}
  - sleep: 3s
  - kubectl create secret generic s2 --from-literal=password=piyo
  - kubectl get secret s2 -o yaml
  step: 2
  goal: 2
# reading and restarting do not encrypt s1, and recreating it makes a different object
- moves:
  - kubectl create secret generic s1 --from-literal=password=hoge
  - answer: 1
  - encryption: |
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: [secrets]
        providers:
        - aescbc: {keys: [{name: key1, secret: MDEyMzQ1Njc4OTAxMjM0NTY3ODkwMTIzNDU2Nzg5MDE=}]}
        - identity: {}
  - sleep: 3s
  - kubectl create secret generic s2 --from-literal=password=piyo
  - etcdctl get /registry/secrets/default/s2 --print-value-only | head -c 24
  - kubectl get secret s1 -o yaml
  - "echo '# again' >> /etc/kubernetes/manifests/kube-apiserver.yaml"
  - sleep: 5s
  - kubectl delete secret s1
  - kubectl create secret generic s1 --from-literal=password=hoge
  step: 3
  goal: 1
# the new key is second, so the rewrite uses the old one
- moves:
  - kubectl create secret generic s1 --from-literal=password=hoge
  - answer: 2
  - encryption: |
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: [secrets]
        providers:
        - aescbc: {keys: [{name: key1, secret: MDEyMzQ1Njc4OTAxMjM0NTY3ODkwMTIzNDU2Nzg5MDE=}]}
        - identity: {}
  - sleep: 3s
  - kubectl create secret generic s2 --from-literal=password=piyo
  - etcdctl get /registry/secrets/default/s2 --print-value-only | head -c 24
  - kubectl get secret s1 -o yaml | kubectl replace -f -
  - answer: 1
  - encryption: |
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: [secrets]
        providers:
        - aescbc:
            keys:
            - {name: key1, secret: MDEyMzQ1Njc4OTAxMjM0NTY3ODkwMTIzNDU2Nzg5MDE=}
            - {name: key2, secret: YWJjZGVmZ2hpamtsbW5vcHFyc3R1dnd4eXphYmNkZWY=}
        - identity: {}
  - sleep: 3s
  - kubectl get secrets -A -o json | kubectl replace -f -
  - kubectl label secrets --all app=web
  step: 4
  goal: 1
# the old key is removed too early, so the Secrets cannot be read or rewritten
- moves:
  - kubectl create secret generic s1 --from-literal=password=hoge
  - answer: 2
  - encryption: |
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: [secrets]
        providers:
        - aescbc: {keys: [{name: key1, secret: MDEyMzQ1Njc4OTAxMjM0NTY3ODkwMTIzNDU2Nzg5MDE=}]}
        - identity: {}
  - sleep: 3s
  - kubectl create secret generic s2 --from-literal=password=piyo
  - etcdctl get /registry/secrets/default/s2 --print-value-only | head -c 24
  - kubectl get secret s1 -o yaml | kubectl replace -f -
  - answer: 1
  - encryption: |
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: [secrets]
        providers:
        - aescbc: {keys: [{name: key2, secret: YWJjZGVmZ2hpamtsbW5vcHFyc3R1dnd4eXphYmNkZWY=}]}
        - identity: {}
  - sleep: 3s
  - kubectl get secrets -A -o json | kubectl replace -f -
  step: 4
  goal: 1
