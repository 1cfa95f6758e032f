format: 1
id: key-rotation
title: {en: Key rotation, ko: 암호화 키 교체, ja: 鍵ローテーション}
track: encryption
focused: true
builds_on: [encryption]
teaches: [key-rotation, provider]
minutes: 6
question: {en: "How do you replace an encryption key?", ko: "암호화 키는 어떻게 교체할까요?", ja: 暗号鍵をローテーションするには？}
expressions:
  writer: providers("secrets")[0]
  unreadable: keys("/registry/secrets/").filter(k, !readable(k)).map(k, k.replace("/registry/secrets/", ""))
  left: keys("/registry/secrets/").filter(k, key(k).key_name != providers("secrets")[0].key_name)
  # The names under which the running server has the secret of the first key.
  stale: >-
    (apiservers[0].encryption == null ? [] :
    [apiservers[0].encryption.split("\n").map(line, line.split("#")[0]).join("").replace(" ", "").replace(",", "").replace('"', "").replace("'", "")]
    .map(text, providers("secrets").map(p, p.key_name).filter(name, name != ""
    && (text.contains("name:" + name + "secret:c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/Pz8/Pz8=")
    || text.contains("secret:c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/Pz8/Pz8=name:" + name))))[0])
world:
  profile: kubeadm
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
            - {name: key1, secret: c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/Pz8/Pz8=}
setup:
- kubectl create secret generic payment --from-literal=token=abc123
- kubectl create namespace outlet && kubectl create secret generic mail -n outlet --from-literal=token=xyz789
steps:
- title: {en: "What does a new key change?", ko: "새 암호화 키는 무엇을 바꿀까요?", ja: 新しい暗号鍵で何が変わるか}
  text:
    en: |-
      Your shop's encryption key `key1` may have leaked. Replacing it is a *key rotation*.

      The editor has the API server's keys for `aescbc`, an encryption method or *provider*. The first key writes, and every key reads.
    ko: |-
      상점의 암호화 키 `key1`이 유출되었을지도 모릅니다. 이를 새것으로 바꾸는 일이 *암호화 키 교체*입니다.

      편집기에는 암호화 방식인 `aescbc` *공급자*의 암호화 키 목록이 있습니다. 쓸 때는 첫 번째 것만, 읽을 때는 모두 사용합니다.
    ja: |-
      ショップの暗号鍵`key1`が漏れたかもしれません。これを新しくすることが*鍵ローテーション*です。

      エディターには、暗号化の方式である*プロバイダー*`aescbc`の暗号鍵が並んでいます。先頭の鍵で書き込み、読み込みにはすべての鍵を使います。
  caption:
    en: The encryption key `key1` may have leaked. Both Secrets use it.
    ko: 암호화 키 `key1`이 유출되었을지도 모릅니다. 두 시크릿 모두 이를 사용합니다.
    ja: 暗号鍵`key1`が漏れたかもしれません。どちらのSecretも、この鍵を使っています。
  stage: {view: encryption, tab: values, key: /registry/secrets/default/payment, open: /etc/kubernetes/enc/encryption.yaml}
  remember: &secrets {revision: revision}
  actions:
  - run: head -c 32 /dev/urandom | base64
    text: {en: Generate 32 random bytes, ko: 무작위 32바이트를 생성하세요, ja: ランダムな32バイトを生成してください}
    caption:
      en: A key is 32 random bytes, such as these.
      ko: 암호화 키는 이와 같은 임의의 32바이트입니다.
      ja: 暗号鍵は、このようなランダムな32バイトです。
    cel: new_commands.exists(c, c.line.contains("rand") && c.status == 0 && c.output.matches("^[A-Za-z0-9+/]+=")) || <<writer>>.key_name != "key1"
  - goal: <<writer>>.provider != "" && <<writer>>.key_name != "key1" && !(<<writer>>.key_name in <<stale>>) && apiservers[0].ready
    text:
      en: "In the editor's tab, add them as `key2`, above `key1`. Press Save, and restart the API server: `pkill kube-apiserver`"
      ko: "편집기 탭에서 그 값을 `key1` 위에 `key2`로 추가하세요. 저장한 뒤 `pkill kube-apiserver` 명령으로 API 서버를 재시작하세요"
      ja: "エディターのタブで、その値を`key2`として`key1`の上に追加してください。保存したら、`pkill kube-apiserver`でAPIサーバーを再起動します"
    caption:
      en: We add `key2`, and restart the API server. The first key writes, and every key reads.
      ko: "`key2`를 추가하고 API 서버를 재시작합니다. 첫 번째 암호화 키로 쓰고, 모든 암호화 키로 읽습니다."
      ja: "`key2`を追加し、APIサーバーを再起動します。書き込みには先頭の鍵を、読み込みにはすべての鍵を使います。"
    hints:
    - en: Duplicate the line of `key1`. In the upper one, change the `name`, and paste the output as its `secret`.
      ko: "`key1` 줄을 복사해 두 줄로 만드세요. 윗줄의 `name` 값을 바꾸고 `secret` 자리에 출력을 붙여 넣으세요."
      ja: "`key1`の行をコピーして2行にします。上の行の`name`を変え、`secret`に出力を貼り付けてください。"
    solution: &add
    - &line 'sed -i -e /key2/d -e "/keys:/a\\        - {name: key2, secret: $(head -c 32 /dev/urandom | base64)}" /etc/kubernetes/enc/encryption.yaml'
    - &restart pkill kube-apiserver; sleep 3
    taps: [{text: {en: Add it and restart, ko: 추가하고 재시작하기, ja: 追加して再起動する}, moves: *add}]
  keep:
  - &readable
    text: {en: Every Secret stays readable, ko: 모든 시크릿을 계속 읽을 수 있음, ja: すべてのSecretを引き続き読み込める}
    cel: <<unreadable>> == []
    lost:
      en: The API server no longer has the key that reads {<<unreadable>>}.
      ko: "API 서버에 다음 값을 읽는 암호화 키가 없습니다: {<<unreadable>>}"
      ja: "次の値を読むための暗号鍵が、APIサーバーにありません: {<<unreadable>>}"
  - &same
    text: {en: No Secret is deleted, ko: 시크릿이 삭제되지 않음, ja: Secretが削除されていない}
    cel: '["default/payment", "outlet/mail"].map(name, key("/registry/secrets/" + name)).all(k, k != null && k.create_revision <= was.revision)'
    lost:
      en: "`payment` or `mail` has been deleted."
      ko: "`payment` 또는 `mail` 시크릿이 삭제되었습니다."
      ja: "`payment`か`mail`が削除されました。"
  advice:
  - &unloaded
    when: apiservers[0].ready && apiservers[0].encryption != file("/etc/kubernetes/enc/encryption.yaml").text
    text:
      en: The API server reads that file only at startup. Restart it with `pkill kube-apiserver`.
      ko: API 서버는 시작할 때만 이 파일을 읽습니다. `pkill kube-apiserver` 명령으로 재시작하세요.
      ja: APIサーバーがこのファイルを読むのは起動時だけです。`pkill kube-apiserver`で再起動してください。
  - &broken
    when: apiservers.exists(s, s.encryption == null)
    text:
      en: Wait a few seconds. If the API server stays down, its file has a mistake. Indent every key alike, check each `secret`, save, and run `systemctl restart kubelet`.
      ko: 몇 초 기다리세요. 그래도 API 서버가 시작되지 않으면 파일에 잘못이 있는 것입니다. 모든 암호화 키의 들여쓰기를 맞추고 `secret` 값을 확인해 저장한 뒤 `systemctl restart kubelet` 명령을 실행하세요.
      ja: 数秒待ってください。それでもAPIサーバーが起動しない場合は、ファイルに誤りがあります。すべての暗号鍵の字下げをそろえ、`secret`を確認して保存し、`systemctl restart kubelet`を実行してください。
  - when: <<writer>>.key_name != "key1" && <<writer>>.key_name in <<stale>>
    text:
      en: The first key has a new name, but the old secret. Give it a new one.
      ko: 첫 번째 암호화 키는 이름만 새것이고 `secret` 값은 그대로입니다. 새 값을 넣으세요.
      ja: 先頭の暗号鍵は、名前だけが新しく、`secret`は古いままです。新しい値にしてください。
  - when: <<writer>>.key_name == "key1" && size(providers("secrets")) > 1
    text:
      en: Only the first key writes. Move the new line above `key1`.
      ko: 쓰기에는 첫 번째 암호화 키만 사용됩니다. 새 줄을 `key1` 위로 옮기세요.
      ja: 書き込みに使われるのは先頭の暗号鍵だけです。新しい行を`key1`の上に移してください。
  claims: ['size(<<left>>) == 2']
  evidence: {view: encryption, tab: values, part: values}
  after:
    en: A value's prefix names its key. New writes use `{string(<<writer>>.key_name)}`, but both Secrets still need `key1`.
    ko: 값 접두사에는 암호화 키의 이름이 들어 있습니다. 새 쓰기는 `{string(<<writer>>.key_name)}` 암호화 키를 쓰지만, 두 시크릿에는 여전히 `key1`이 필요합니다.
    ja: 値のプレフィックスには、暗号鍵の名前が入っています。新しい書き込みは`{string(<<writer>>.key_name)}`を使いますが、2つのSecretにはまだ`key1`が必要です。
- title: {en: "How do Secrets move to it?", ko: "시크릿을 새 암호화 키로 옮기려면?", ja: Secretを新しい暗号鍵に移すには}
  text:
    en: |-
      Each must be written again. This pipe writes back all objects of a kind, unchanged, in all namespaces (`-A`):
      `kubectl get TYPE -A -o json | kubectl replace -f -`
    ko: |-
      모두 다시 써야 합니다. 다음 파이프는 모든 네임스페이스(`-A`)에서 한 종류의 오브젝트를 바꾸지 않고 다시 씁니다.
      `kubectl get TYPE -A -o json | kubectl replace -f -`
    ja: |-
      すべて書き直す必要があります。次のパイプは、全名前空間(`-A`)にある同じ種類のオブジェクトを、変更せずに書き直します。
      `kubectl get TYPE -A -o json | kubectl replace -f -`
  caption: {en: Each Secret must be written again., ko: 모든 시크릿을 다시 써야 합니다., ja: すべてのSecretを書き直す必要があります。}
  stage: {view: encryption, tab: values, key: /registry/secrets/default/payment}
  remember: *secrets
  actions:
  - goal: <<left>> == [] && <<writer>>.provider != "" && <<writer>>.key_name != "key1"
    text: {en: Move every Secret to the new key, ko: 모든 시크릿을 새 암호화 키로 옮기세요, ja: すべてのSecretを新しい暗号鍵に移してください}
    hints:
    - {en: &get-secrets-1 "`kubectl get secrets -A -o json | kubectl replace -f -`", ko: *get-secrets-1, ja: *get-secrets-1}
    solution: &rewrite [kubectl get secrets -A -o json | kubectl replace -f -]
    taps: [{text: {en: Write them again, ko: 모두 다시 쓰기, ja: すべて書き直す}, moves: *rewrite}]
  keep: [*readable, *same]
  advice:
  - when: size(<<left>>) == 1
    text:
      en: One Secret is left, in another namespace. Use `-A`.
      ko: 다른 네임스페이스에 시크릿 하나가 남았습니다. `-A` 플래그를 사용하세요.
      ja: 別の名前空間にSecretが1つ残っています。`-A`を使ってください。
  evidence: {view: encryption, tab: values, part: values}
  after:
    en: No current value has the prefix of `key1` now. [A real cluster needs a safer pipe](answer:rotate-encryption-key), because `replace` can disturb a later `apply`.
    ko: 이제 현재 값에는 `key1` 접두사가 남아 있지 않습니다. `replace` 명령은 이후의 `apply`에 영향을 줄 수 있으므로 [실제 클러스터에서는 더 안전한 파이프를 씁니다](answer:rotate-encryption-key).
    ja: "`key1`のプレフィックスを持つ現在の値は、もうありません。`replace`は後の`apply`に影響することがあるため、[実際のクラスターではより安全なパイプを使います](answer:rotate-encryption-key)。"
- title: {en: "When can the old key go?", ko: "이전 암호화 키는 언제 지울까요?", ja: 古い暗号鍵はいつ削除できるか}
  text: {en: The API server still has `key1`., ko: API 서버에는 아직 `key1`이 있습니다., ja: APIサーバーには、まだ`key1`があります。}
  caption:
    en: The API server still has `key1`. We take it away.
    ko: API 서버에는 아직 `key1`이 있습니다. 이제 제거합니다.
    ja: APIサーバーには、まだ`key1`があります。これを外します。
  stage: {view: encryption, tab: values, key: /registry/secrets/default/payment, open: /etc/kubernetes/enc/encryption.yaml}
  remember:
    revision: revision
    first: key("/registry/secrets/default/payment").create_revision
  predict:
    question: {en: "What still needs `key1`?", ko: "`key1`은 아직 어디에 필요할까요?", ja: まだ`key1`を必要とするものは何でしょうか。}
    options:
    - {en: Nothing, ko: 없음, ja: 何もない}
    - {en: Old revisions and backups, ko: 이전 리비전과 백업, ja: 古いリビジョンとバックアップ}
    right: 2
    why:
      en: They keep their old prefix. Store `key1` safely for as long as you keep those backups.
      ko: 여기에는 예전 접두사가 그대로 남습니다. 그 백업을 보관하는 동안에는 `key1`도 안전하게 보관하세요.
      ja: これらには古いプレフィックスが残ります。そのバックアップを残す間は、`key1`も安全に保管してください。
  actions:
  - goal: apiservers[0].ready && providers("secrets").all(p, p.key_name != "key1") && <<stale>> == []
    text: {en: Take `key1` away from the API server, ko: API 서버에서 `key1`을 제거하세요, ja: APIサーバーから`key1`を外してください}
    caption:
      en: We remove `key1`, and restart the API server.
      ko: "`key1`을 제거하고 API 서버를 재시작합니다."
      ja: "`key1`を削除し、APIサーバーを再起動します。"
    hints:
    - en: Delete its line, press Save, and run `pkill kube-apiserver`.
      ko: 그 줄을 지우고 저장한 뒤 `pkill kube-apiserver` 명령을 실행하세요.
      ja: その行を削除して保存し、`pkill kube-apiserver`を実行してください。
    solution: &remove [sed -i /key1/d /etc/kubernetes/enc/encryption.yaml, *restart]
    taps: [{text: {en: Remove it and restart, ko: 제거하고 재시작하기, ja: 外して再起動する}, moves: *remove}]
  - run: etcdctl get /registry/secrets/default/payment --rev={was.first} | head -c 56
    text: {en: Read an old revision, ko: 이전 리비전을 읽으세요, ja: 古いリビジョンを読んでください}
    caption:
      en: Below, etcdctl reads an old revision of `payment`.
      ko: 아래에서 etcdctl이 `payment` 시크릿의 이전 리비전을 읽습니다.
      ja: 下では、etcdctlが`payment`の古いリビジョンを読み込みます。
    cel: new_etcd_requests.exists(r, r.revision > 0 && "/registry/secrets/default/payment" in r.keys)
  keep:
  - *readable
  - *same
  - text: {en: etcd has its old revisions, ko: etcd에 이전 리비전이 남아 있음, ja: etcdに古いリビジョンが残っている}
    cel: compacted == 0
    lost: {en: They have been discarded., ko: 이전 리비전이 버려졌습니다., ja: 古いリビジョンが破棄されました。}
  advice: [*unloaded, *broken]
  evidence: {output: "k8s:enc:aescbc"}
also:
# A mistake in the file can be corrected.
- step: 1
  moves:
  - &random head -c 32 /dev/urandom | base64
  - *line
  - "sed -i 8s/=}/}/ /etc/kubernetes/enc/encryption.yaml"
  - *restart
  - *line
  - systemctl restart kubelet
- {step: 2, moves: [kubectl label secrets --all -A rotated=yes]}
refused:
# The file is read only at startup.
- {step: 1, goal: 2, moves: [*random, *line]}
- {step: 1, goal: 2, moves: [*random, *line, sed -i s/key2/key1/ /etc/kubernetes/enc/encryption.yaml, "sed -i '8s/=}/}/' /etc/kubernetes/enc/encryption.yaml", *restart]}
# A new name for the old secret is not a new key.
- {step: 1, goal: 2, moves: [*random, "sed -i '8p' /etc/kubernetes/enc/encryption.yaml; sed -i 8s/key1/key2/ /etc/kubernetes/enc/encryption.yaml", *restart]}
# A key that is not the first one only reads.
- {step: 1, goal: 2, moves: [*random, "echo '        - {name: key2, secret: YWJjZGVmZ2hpamtsbW5vcHFyc3R1dnd4eXphYmNkZWY=}' >> /etc/kubernetes/enc/encryption.yaml", *restart]}
# The new key replaces the old one, which the stored Secrets still need.
- {step: 1, keep: 1, moves: [*random, *line, sed -i /key1/d /etc/kubernetes/enc/encryption.yaml, *restart]}
- {step: 2, goal: 1, moves: [kubectl get secrets -o json | kubectl replace -f -]}
- {step: 3, goal: 1, moves: [sed -i /key1/d /etc/kubernetes/enc/encryption.yaml]}
- {step: 3, goal: 1, moves: [sed -i /key/d /etc/kubernetes/enc/encryption.yaml, *restart]}
