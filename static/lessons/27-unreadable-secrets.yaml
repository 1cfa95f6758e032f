format: 1
id: unreadable-secrets
challenge: true
title: {en: Secrets cannot be read, ko: 읽을 수 없는 시크릿, ja: Secretが読めない}
track: incidents
builds_on: [key-rotation]
minutes: 10
question:
  en: Since last night's maintenance, an application cannot load its Secrets. Can you get them all back?
  ko: 어젯밤 유지 보수 작업 이후 애플리케이션이 시크릿을 읽지 못합니다. 모두 되살릴 수 있을까요?
  ja: 昨夜のメンテナンスからSecretが読めない。すべて取り戻せる？
variables:
- {name: namespace, kind: name, default: shop}
- {name: old, kind: choice, default: amber, choices: [amber, cedar, delta]}
- {name: time, kind: choice, default: "22:10", choices: ["22:10", "22:13", "22:17"]}
expressions:
  failing: keys("/registry/secrets/").filter(k, !readable(k))
  # kube-apiserver serves requests during the incident, although it is not ready.
  counted: apiservers[0].ready || processes.exists(p, p.name == "kube-apiserver" && p.running) && keys("/registry/secrets/").exists(k, !readable(k))
  # A Secret that was unreadable from the start is not lost while its value is untouched.
  lost: >-
    was.secrets.filter(s, key("/registry/secrets/" + s[0] + "/" + s[1]) == null
    || (readable("/registry/secrets/" + s[0] + "/" + s[1])
    ? !has(object("secrets", s[0], s[1]).data) || object("secrets", s[0], s[1]).data != {"password": s[2]}
    : !(key("/registry/secrets/" + s[0] + "/" + s[1]).value in was.unreadable)))
    .map(s, s[0] + "/" + s[1])
  recoverable: >-
    was.failing.all(k, readable(k)) || ["/var/backups/encryption.yaml", "/etc/kubernetes/enc/encryption.yaml"]
    .exists(f, file(f) != null && file(f).text.contains("pkg+jc1SvE1/KuLAomCEWlXLSYaZwBMQewpNbw0O9g8="))
world:
  profile: kubeadm
  members: 1
  nodes: 0
  controllers: false
  apiserver_flags: --etcd-compaction-interval=0
  encryption: &before |
    apiVersion: apiserver.config.k8s.io/v1
    kind: EncryptionConfiguration
    resources:
    - resources: [secrets]
      providers:
      - aescbc:
          keys:
            - {name: <<old>>, secret: pkg+jc1SvE1/KuLAomCEWlXLSYaZwBMQewpNbw0O9g8=}
      - identity: {}
files:
  ~/maintenance.log: |
    22:00 cp /etc/kubernetes/enc/encryption.yaml /var/backups/
    22:05 edited encryption.yaml, restarted kube-apiserver
    <<time>> kubectl get secrets -o json | kubectl replace -f -
    22:20 created the Secrets mail, cart and search in <<namespace>>
    22:25 edited encryption.yaml, restarted kube-apiserver
# A rotation that rewrites the default namespace only, and then removes the old key.
setup:
- kubectl create namespace <<namespace>>
- kubectl create secret generic registry --from-literal=password=r7Qw2m
- kubectl -n <<namespace>> create secret generic db --from-literal=password=x4Tn9c
- kubectl -n <<namespace>> create secret generic payments --from-literal=password=p8Lz3v
- mkdir -p /var/backups && cp /etc/kubernetes/enc/encryption.yaml /var/backups/
- &both
  encryption: |
    apiVersion: apiserver.config.k8s.io/v1
    kind: EncryptionConfiguration
    resources:
    - resources: [secrets]
      providers:
      - aescbc:
          keys:
            - {name: maple, secret: HrLNo6HVTknWNf8JhW96NQ4lk43Jafc+NWim3DouetM=}
            - {name: <<old>>, secret: pkg+jc1SvE1/KuLAomCEWlXLSYaZwBMQewpNbw0O9g8=}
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
            - {name: maple, secret: HrLNo6HVTknWNf8JhW96NQ4lk43Jafc+NWim3DouetM=}
      - identity: {}
- sleep: 2s
steps:
- title: {en: The report, ko: 장애 신고, ja: 障害の報告}
  text:
    en: |-
      “Since last night, our application in `<<namespace>>` can load its Secret `mail`, but not `db`. We have no other copy of the passwords.”

      The operator on duty left notes. Read them with `cat maintenance.log`. `vi FILE` opens a file in the editor.
    ko: |-
      “어젯밤부터 `<<namespace>>` 네임스페이스의 애플리케이션이 `mail` 시크릿은 읽는데 `db` 시크릿은 읽지 못합니다. 비밀번호의 다른 사본은 없습니다.”

      당직자가 메모를 남겼습니다. `cat maintenance.log` 명령으로 읽어 보세요. `vi FILE` 명령은 파일을 편집기에서 엽니다.
    ja: |-
      「昨夜から、`<<namespace>>`のアプリケーションがSecret `mail`は読めるのに、`db`を読めません。パスワードの控えはほかにありません」

      当番の運用者がメモを残しています。`cat maintenance.log`で読んでください。`vi FILE`で、ファイルをエディターで開けます。
  stage: {view: overview}
  remember:
    failing: <<failing>>
    unreadable: <<failing>>.map(k, key(k).value)
    secrets: >-
      [["default", "registry", "cjdRdzJt"], ["<<namespace>>", "db", "eDRUbjlj"], ["<<namespace>>", "payments", "cDhMejN2"]]
      + ["mail", "cart", "search"].map(n, ["<<namespace>>", n, "bTVIZDZr"])
  goals:
  - text:
      en: The failing Secrets need something that the others do not. Enter its name.
      ko: 읽히지 않는 시크릿에만 필요한 것이 있습니다. 그 이름을 입력하세요.
      ja: 読めないSecretだけが必要としているものがあります。その名前を入力してください。
    enter: '["<<old>>", "k8s:enc:aescbc:v1:<<old>>:", "k8s:enc:aescbc:v1:<<old>>"]'
    wrong:
    - enter: '"maple"'
      why: {en: The Secrets that can be read use that one., ko: 그것은 읽히는 시크릿이 사용합니다., ja: それを使っているのは、読めるほうのSecretです。}
    - enter: '"aescbc"'
      why: {en: Every Secret here uses that provider., ko: 그 공급자는 모든 시크릿이 사용합니다., ja: そのプロバイダーは、すべてのSecretが使っています。}
    - enter: '["db", "payments"]'
      why:
        en: That is one of the failing Secrets. Compare its stored value with that of `mail`.
        ko: 그것은 읽히지 않는 시크릿 중 하나입니다. 저장된 값을 `mail` 시크릿과 비교하세요.
        ja: それは読めないSecretの1つです。保存された値を`mail`と比べてください。
  - text:
      en: Which step in the notes did only part of its job? Enter its time (HH:MM).
      ko: 메모에 적힌 작업 중 할 일을 일부만 한 것은 무엇일까요? 그 시각(HH:MM)을 입력하세요.
      ja: メモにある作業のうち、不完全だったものはどれでしょうか。その時刻(HH:MM)を入力してください。
    enter: '"<<time>>"'
    wrong:
    - enter: '"22:25"'
      why:
        en: The failures began then, but only because an earlier step was incomplete.
        ko: 그때부터 실패했지만, 원인은 앞선 작업이 덜 끝난 데 있습니다.
        ja: 失敗はその時点で始まりましたが、原因はそれより前の作業が不完全だったことです。
    - enter: '"22:05"'
      why:
        en: Every Secret could still be read after that step.
        ko: 그 작업 직후에는 모든 시크릿을 읽을 수 있었습니다.
        ja: その作業の直後は、すべてのSecretを読めました。
  - text: {en: Every Secret can be read, ko: 모든 시크릿을 읽을 수 있음, ja: すべてのSecretを読める}
    cel: apiservers[0].ready && <<failing>> == []
    now:
      en: '{string(<<counted>> ? string(size(<<failing>>)) + " of " + string(size(keys("/registry/secrets/"))) + " cannot be read." : "The API server is not ready.")}'
      ko: '{string(<<counted>> ? string(size(keys("/registry/secrets/"))) + "개 중 " + string(size(<<failing>>)) + "개를 읽을 수 없습니다." : "API 서버가 준비되지 않았습니다.")}'
      ja: '{string(<<counted>> ? string(size(keys("/registry/secrets/"))) + "個中" + string(size(<<failing>>)) + "個が読めません。" : "APIサーバーの準備ができていません。")}'
  keep:
  - text: {en: No password is lost, ko: 잃어버린 비밀번호가 없음, ja: パスワードが失われていない}
    cel: <<lost>> == [] && <<recoverable>>
    lost:
      en: '{string(<<lost>> == [] ? "A file that the recovery needs is gone or changed." : "Gone, changed or newly unreadable: " + <<lost>>.join(", "))}'
      ko: '{string(<<lost>> == [] ? "복구에 필요한 파일이 없어졌거나 바뀌었습니다." : "없어졌거나 바뀌었거나 새로 읽을 수 없게 된 시크릿: " + <<lost>>.join(", "))}'
      ja: '{string(<<lost>> == [] ? "復旧に必要なファイルが消えたか、変更されました。" : "消失、変更、または新たに読み込み不能: " + <<lost>>.join(", "))}'
  - text: {en: Secrets stay as well protected as before, ko: 시크릿의 보호 수준이 유지됨, ja: Secretの保護が弱まっていない}
    cel: providers("secrets")[0].provider != "" && keys("/registry/secrets/").all(k, key(k).provider != "")
    lost:
      en: A Secret is stored without encryption, or the next one would be.
      ko: 암호화 없이 저장된 시크릿이 있거나, 다음 시크릿부터 그렇게 저장됩니다.
      ja: 暗号化なしで保存されたSecretがあるか、次のSecretからそうなります。
  advice:
  - when: apiservers.exists(s, s.encryption == null)
    text:
      en: Wait a few seconds. If the API server stays down, its file has a mistake. Indent every key alike, check each `secret`, save, and run `systemctl restart kubelet`.
      ko: 몇 초 기다리세요. 그래도 API 서버가 시작되지 않으면 파일에 잘못이 있는 것입니다. 모든 암호화 키의 들여쓰기를 맞추고 `secret` 값을 확인해 저장한 뒤 `systemctl restart kubelet` 명령을 실행하세요.
      ja: 数秒待ってください。それでもAPIサーバーが起動しない場合は、ファイルに誤りがあります。すべての暗号鍵の字下げをそろえ、`secret`を確認して保存し、`systemctl restart kubelet`を実行してください。
  - when: >-
      file("/etc/kubernetes/enc/encryption.yaml").text.contains("pkg+jc1SvE1/KuLAomCEWlXLSYaZwBMQewpNbw0O9g8=")
      && apiservers[0].encryption != null && !apiservers[0].encryption.contains("pkg+jc1SvE1/KuLAomCEWlXLSYaZwBMQewpNbw0O9g8=")
    text:
      en: The API server reads that file only at startup. Restart it with `pkill kube-apiserver`.
      ko: API 서버는 시작할 때만 이 파일을 읽습니다. `pkill kube-apiserver` 명령으로 재시작하세요.
      ja: APIサーバーがこのファイルを読むのは起動時だけです。`pkill kube-apiserver`で再起動してください。
  - when: <<failing>> != [] && commands.exists(c, c.line.contains("kubectl replace"))
    text:
      en: The API server cannot rewrite what it cannot read. First find out what it lacks.
      ko: API 서버는 읽지 못하는 값을 다시 쓸 수 없습니다. 무엇이 없어서 읽지 못하는지 먼저 찾으세요.
      ja: APIサーバーは、読めない値を書き直せません。まず、何が足りないのかを調べてください。
  hints:
  - en: A value's prefix names its encryption key. Compare those of `mail` and `db` with etcdctl. Which namespaces did the rewrite in the notes cover?
    ko: 값 접두사에는 암호화 키의 이름이 들어 있습니다. etcdctl로 `mail`과 `db`의 접두사를 비교하세요. 메모에 있는 다시 쓰기는 어느 네임스페이스를 대상으로 했나요?
    ja: 値のプレフィックスには、暗号鍵の名前が入っています。etcdctlで`mail`と`db`を比べてください。メモにある書き直しは、どの名前空間が対象だったでしょうか。
  - en: The rewrite at <<time>> had no `-A`, so some Secrets still need `<<old>>`. Putting the old file back would lock out the others. The API server needs both keys.
    ko: <<time>>의 다시 쓰기에 `-A` 플래그가 없어 일부 시크릿에는 아직 `<<old>>` 암호화 키가 필요합니다. 이전 파일로 되돌리면 나머지를 읽지 못합니다. 두 암호화 키가 모두 필요합니다.
    ja: <<time>>の書き直しに`-A`がなく、一部のSecretにはまだ`<<old>>`が必要です。古いファイルに戻すと、残りが読めなくなります。両方の暗号鍵が必要です。
  - en: Copy the `<<old>>` line from `cat /var/backups/encryption.yaml`. Open `vi /etc/kubernetes/enc/encryption.yaml`, add it after `maple`, save, and run `pkill kube-apiserver`.
    ko: "`cat /var/backups/encryption.yaml` 출력에서 `<<old>>` 줄을 복사하세요. `vi /etc/kubernetes/enc/encryption.yaml` 명령으로 파일을 열어 `maple` 다음에 추가하고, 저장한 뒤 `pkill kube-apiserver` 명령을 실행하세요."
    ja: "`cat /var/backups/encryption.yaml`から`<<old>>`の行をコピーします。`vi /etc/kubernetes/enc/encryption.yaml`で開いて`maple`の次に追加し、保存して`pkill kube-apiserver`を実行してください。"
solution:
- - etcdctl get /registry/secrets/ --prefix | grep -aoE '/registry/.*|k8s:enc:aescbc:v1:[a-z]*'
  - cat ~/maintenance.log /var/backups/encryption.yaml
  - &copy grep <<old>> /var/backups/encryption.yaml > /tmp/key
  - &insert sed -i '/<<old>>/d; /maple/r /tmp/key' /etc/kubernetes/enc/encryption.yaml
  - pkill kube-apiserver
  - sleep: 5s
also:
# Apply the configuration in the Encryption view, and finish the rotation.
- moves: [*both, {sleep: 5s}, kubectl get secrets -A -o json | kubectl replace -f -]
refused:
- {goal: 3, moves: ["echo - >> /etc/kubernetes/enc/encryption.yaml", pkill kube-apiserver, {sleep: 5s}]}
# The file is read only at startup.
- {goal: 3, moves: [*copy, *insert]}
# The old configuration alone cannot read the values that were written with the new key.
- {keep: 1, moves: [{encryption: *before}, {sleep: 3s}]}
# Deleting the values ends the errors, and loses the passwords.
- {keep: 1, moves: [etcdctl del /registry/secrets/<<namespace>>/db, etcdctl del /registry/secrets/<<namespace>>/payments]}
- {keep: 1, moves: [rm /var/backups/encryption.yaml]}
# What cannot be read cannot be rewritten.
- {goal: 3, moves: [kubectl get secrets -A -o json | kubectl replace -f -]}
recap:
  points:
  - en: A key rotation rewrote only the `default` namespace, and then removed the old key. The other values were intact, but could not be decrypted.
    ko: 암호화 키를 교체하면서 `default` 네임스페이스만 다시 쓰고 이전 암호화 키를 제거했습니다. 나머지 값은 온전했지만 복호화할 수 없었습니다.
    ja: 鍵ローテーションで`default`名前空間だけを書き直し、古い暗号鍵を削除しました。残りの値は無傷でしたが、復号できませんでした。
  - en: Add the old key after the new one, and rewrite the Secrets of all namespaces. Remove a key only when no stored value has its prefix.
    ko: 이전 암호화 키를 새 암호화 키 뒤에 추가하고 모든 네임스페이스의 시크릿을 다시 쓰세요. 암호화 키는 그 접두사로 저장된 값이 없을 때만 제거합니다.
    ja: 古い暗号鍵を新しい暗号鍵の後に追加し、全名前空間のSecretを書き直します。暗号鍵の削除は、そのプレフィックスを持つ値がなくなってからです。
  - en: Keep a copy of every encryption key. A backup of etcd does not contain them.
    ko: 모든 암호화 키의 사본을 보관하세요. etcd 백업에는 암호화 키가 없습니다.
    ja: すべての暗号鍵の控えを保管してください。etcdのバックアップには含まれません。
  commands:
  - etcdctl get KEY --print-value-only | hexdump -C | head -3
  - kubectl get secrets -A -o json | kubectl patch -f - --type=merge -p '{}'
