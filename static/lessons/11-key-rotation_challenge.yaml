format: 1
id: key-rotation-challenge
challenge: true
follows: key-rotation
title: {en: Retire an encryption key, ko: 암호화 키 폐기하기, ja: 暗号鍵を廃止する}
track: encryption
focused: true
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
            - {name: <<old>>, secret: c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/Pz8/Pz8=}
setup:
- kubectl create namespace shop
- for name in db smtp; do kubectl create secret generic $name --from-literal=password=$name-7f3a; done
- for name in <<token>> payments tls-key; do kubectl -n shop create secret generic $name --from-literal=value=$name-91c2; done
commands:
- head -c 32 /dev/urandom | base64
- pkill kube-apiserver
- kubectl get TYPE -A -o json | kubectl replace -f -
steps:
- title: {en: Your turn, ko: 직접 해 보기, ja: やってみましょう}
  text:
    en: The encryption key `<<old>>` is being retired. Move every Secret to a new key, and lose none.
    ko: 암호화 키 `<<old>>`의 사용을 중단하려고 합니다. 시크릿을 하나도 잃지 말고 모두 새 암호화 키로 옮기세요.
    ja: 暗号鍵`<<old>>`の使用をやめます。Secretを1つも失わずに、すべて新しい暗号鍵に移してください。
  stage: {view: encryption, tab: values, open: /etc/kubernetes/enc/encryption.yaml}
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
  - text: {en: The API server no longer has `<<old>>`, ko: "API 서버에 `<<old>>` 암호화 키가 없음", ja: APIサーバーに`<<old>>`がない}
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
  advice:
  - when: apiservers.exists(s, s.encryption == null)
    text:
      en: Wait a few seconds. If the API server stays down, its file has a mistake. Indent every key alike, check each `secret`, save, and run `systemctl restart kubelet`.
      ko: 몇 초 기다리세요. 그래도 API 서버가 시작되지 않으면 파일에 잘못이 있는 것입니다. 모든 암호화 키의 들여쓰기를 맞추고 `secret` 값을 확인해 저장한 뒤 `systemctl restart kubelet` 명령을 실행하세요.
      ja: 数秒待ってください。それでもAPIサーバーが起動しない場合は、ファイルに誤りがあります。すべての暗号鍵の字下げをそろえ、`secret`を確認して保存し、`systemctl restart kubelet`を実行してください。
  - when: apiservers[0].ready && apiservers[0].encryption != file("/etc/kubernetes/enc/encryption.yaml").text
    text:
      en: The API server reads that file only at startup. Restart it with `pkill kube-apiserver`.
      ko: API 서버는 시작할 때만 이 파일을 읽습니다. `pkill kube-apiserver` 명령으로 재시작하세요.
      ja: APIサーバーがこのファイルを読むのは起動時だけです。`pkill kube-apiserver`で再起動してください。
  hints:
  - en: Put a new key above `<<old>>`, and restart. Write every Secret again. Only then remove `<<old>>`, and restart.
    ko: "`<<old>>` 위에 새 암호화 키를 넣고 재시작하세요. 모든 시크릿을 다시 쓰세요. 그런 다음에 `<<old>>` 줄을 지우고 재시작하세요."
    ja: "`<<old>>`の上に新しい暗号鍵を追加して再起動します。すべてのSecretを書き直します。その後で`<<old>>`を外して再起動してください。"
  - en: "`kubectl get secrets -A -o json | kubectl replace -f -` writes them all again."
    ko: "`kubectl get secrets -A -o json | kubectl replace -f -` 명령으로 모두 다시 쓸 수 있습니다."
    ja: "`kubectl get secrets -A -o json | kubectl replace -f -`で、すべて書き直せます。"
solution:
- - &add 'sed -i -e /april/d -e "/keys:/a\\        - {name: april, secret: $(head -c 32 /dev/urandom | base64)}" /etc/kubernetes/enc/encryption.yaml'
  - &restart pkill kube-apiserver
  - &wait {sleep: 5s}
  - &rewrite kubectl get secrets -A -o json | kubectl replace -f -
  - &remove sed -i /<<old>>/d /etc/kubernetes/enc/encryption.yaml
  - *restart
  - *wait
also:
# Any write stores the value again.
- moves: [*add, *restart, *wait, kubectl label secrets --all -A rotated=yes, *remove, *restart, *wait]
refused:
- {goal: 1, moves: [*add, "sed -i 8s/=}/}/ /etc/kubernetes/enc/encryption.yaml", *restart, *wait]}
- {goal: 1, moves: [*add]}
# The API server still has the old secret, under another name.
- {goal: 3, moves: [*add, *restart, *wait, *rewrite, sed -i s/<<old>>/retired/ /etc/kubernetes/enc/encryption.yaml, *restart, *wait]}
# Replacing the key at once makes every Secret unreadable.
- {keep: 1, moves: [*add, *remove, *restart, *wait]}
# The Secrets in the other namespace still need the old key.
- {goal: 2, moves: [*add, *restart, *wait, kubectl get secrets -o json | kubectl replace -f -]}
- {keep: 1, moves: [*add, *restart, *wait, kubectl delete secrets --all -A]}
# A new name for the old secret is not a new key.
- {goal: 1, moves: [sed -i 8p /etc/kubernetes/enc/encryption.yaml; sed -i 8s/<<old>>/april/ /etc/kubernetes/enc/encryption.yaml, *restart, *wait]}
recap:
  points:
  - en: With several API servers, first add the new key as the second one on all of them. Otherwise one writes what another cannot read.
    ko: API 서버가 여러 대라면 먼저 모든 서버에 새 암호화 키를 두 번째 자리에 추가하세요. 그러지 않으면 한 서버가 쓴 값을 다른 서버가 읽지 못합니다.
    ja: APIサーバーが複数ある場合は、まず全サーバーに新しい暗号鍵を2番目として追加します。そうしないと、あるサーバーが書いた値を別のサーバーが読めません。
  - {en: "The first key writes, and every key reads.", ko: "첫 번째 암호화 키로 쓰고, 모든 암호화 키로 읽습니다.", ja: 書き込みには先頭の暗号鍵が、読み込みにはすべての暗号鍵が使われます。}
  - en: Old revisions and backups still need the old key, so keep a copy of it.
    ko: 이전 리비전과 백업에는 이전 암호화 키가 계속 필요하니 사본을 보관하세요.
    ja: 古いリビジョンとバックアップには古い暗号鍵が必要なため、控えを保管してください。
  commands:
  - etcdctl get KEY | hexdump -C | head
  - kubectl get secrets -A -o json | kubectl patch -f - --type=merge -p '{}'
