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
  ja: 昨夜のメンテナンス以降、アプリケーションがSecretを読み込めません。すべて取り戻せるでしょうか。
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
    en: >-
      “Since last night, our application in `<<namespace>>` can load its Secret `mail`, but not `db`. We have no other copy of the passwords.”
      The operator on duty left notes in `~/maintenance.log`.
    ko: “어젯밤부터 `<<namespace>>` 네임스페이스의 애플리케이션이 `mail` 시크릿은 읽는데 `db` 시크릿은 읽지 못합니다. 비밀번호 사본은 따로 없습니다.” 당직자의 작업 기록은 `~/maintenance.log` 파일에 있습니다.
    ja: 「昨夜から、`<<namespace>>`のアプリケーションがSecret `mail`は読めるのに、`db`を読めません。パスワードの控えはありません。」当番の作業記録は`~/maintenance.log`にあります。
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
      ko: 기록 중 할 일을 일부만 한 작업은 무엇일까요? 그 시각(HH:MM)을 입력하세요.
      ja: 記録のうち、目的の一部しか果たさなかった作業はどれでしょうか。その時刻(HH:MM)を入力してください。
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
      en: '{string(<<counted>> ? string(size(<<failing>>)) + " of " + string(size(keys("/registry/secrets/"))) + " cannot be read." : "kube-apiserver is not ready.")}'
      ko: '{string(<<counted>> ? string(size(keys("/registry/secrets/"))) + "개 중 " + string(size(<<failing>>)) + "개를 읽을 수 없습니다." : "kube-apiserver가 준비되지 않았습니다.")}'
      ja: '{string(<<counted>> ? string(size(keys("/registry/secrets/"))) + "個中" + string(size(<<failing>>)) + "個が読めません。" : "kube-apiserverの準備ができていません。")}'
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
  - when: >-
      file("/etc/kubernetes/enc/encryption.yaml").text.contains("pkg+jc1SvE1/KuLAomCEWlXLSYaZwBMQewpNbw0O9g8=")
      && apiservers[0].encryption != null && !apiservers[0].encryption.contains("pkg+jc1SvE1/KuLAomCEWlXLSYaZwBMQewpNbw0O9g8=")
    text:
      en: kube-apiserver reads that file only at startup. Restart it with `pkill kube-apiserver`.
      ko: kube-apiserver는 시작할 때만 이 파일을 읽습니다. `pkill kube-apiserver` 명령으로 재시작하세요.
      ja: kube-apiserverがこのファイルを読むのは起動時だけです。`pkill kube-apiserver`で再起動してください。
  - when: <<failing>> != [] && commands.exists(c, c.line.contains("kubectl replace"))
    text:
      en: kube-apiserver cannot rewrite what it cannot read. First find out what it lacks.
      ko: kube-apiserver는 읽지 못하는 값을 다시 쓸 수 없습니다. 무엇이 없어서 읽지 못하는지 먼저 찾으세요.
      ja: kube-apiserverは、読めない値を書き込み直せません。まず、何が足りないのかを調べてください。
  hints:
  - en: Run `kubectl -n <<namespace>> get secret db`. In Overview, see whether etcd returns the value, and which phase fails.
    ko: "`kubectl -n <<namespace>> get secret db` 명령을 실행하세요. etcd가 값을 반환하는지, 어느 단계가 실패하는지 ‘개요’에서 확인하세요."
    ja: "`kubectl -n <<namespace>> get secret db`を実行してください。etcdが値を返すか、どのフェーズが失敗するかを「概要」で確認します。"
  - en: >-
      etcd has the value, but kube-apiserver cannot decrypt it. A value's prefix names its encryption key:
      `etcdctl get /registry/secrets/ --prefix | grep -aoE '/registry/.*|k8s:enc:aescbc:v1:[a-z]*'`
    ko: >-
      값은 etcd에 있지만 kube-apiserver가 복호화하지 못합니다. 값 접두사에 암호화 키의 이름이 있습니다:
      `etcdctl get /registry/secrets/ --prefix | grep -aoE '/registry/.*|k8s:enc:aescbc:v1:[a-z]*'`
    ja: >-
      値はetcdにありますが、kube-apiserverが復号できません。暗号鍵の名前は、値のプレフィックスにあります:
      `etcdctl get /registry/secrets/ --prefix | grep -aoE '/registry/.*|k8s:enc:aescbc:v1:[a-z]*'`
  - en: "`cat ~/maintenance.log` shows a key rotation. Which namespaces did its rewrite cover? And where does the removed key survive?"
    ko: "`cat ~/maintenance.log` 출력은 암호화 키 교체 기록입니다. 다시 쓰기는 어느 네임스페이스에만 적용되었을까요? 제거된 암호화 키는 어디에 남아 있을까요?"
    ja: "`cat ~/maintenance.log`の内容は鍵ローテーションの記録です。書き込み直したのはどの名前空間でしょうか。削除された暗号鍵はどこに残っているでしょうか。"
  - en: The rewrite at <<time>> had no `-A`, so some Secrets still need `<<old>>`. Putting the old file back would lock out the others. kube-apiserver needs both keys.
    ko: <<time>>의 다시 쓰기에 `-A` 플래그가 없어 일부 시크릿에는 아직 `<<old>>` 암호화 키가 필요합니다. 이전 파일로 되돌리면 나머지를 읽지 못합니다. 두 암호화 키가 모두 필요합니다.
    ja: <<time>>の書き込み直しに`-A`がなく、一部のSecretにはまだ`<<old>>`が必要です。古いファイルに戻すと、残りが読めなくなります。両方の暗号鍵が必要です。
  - en: Copy the `<<old>>` line from `cat /var/backups/encryption.yaml`. In the Encryption view, open Configuration, add the line after `maple`, and apply the change.
    ko: "`cat /var/backups/encryption.yaml` 출력에서 `<<old>>` 줄을 복사하세요. ‘암호화’ 뷰에서 ‘설정’을 열어 `maple` 줄 뒤에 추가하고 적용하세요."
    ja: "`cat /var/backups/encryption.yaml`から`<<old>>`の行をコピーしてください。「暗号化」ビューで「設定」を開き、`maple`の後に追加して適用します。"
solution:
- - etcdctl get /registry/secrets/ --prefix | grep -aoE '/registry/.*|k8s:enc:aescbc:v1:[a-z]*'
  - cat ~/maintenance.log /var/backups/encryption.yaml
  - *both
  - sleep: 3s
also:
# Edit the file in the terminal, restart kube-apiserver, and finish the rotation.
- moves:
  - &copy grep <<old>> /var/backups/encryption.yaml >> /tmp/key
  - &insert sed -i '/maple/r /tmp/key' /etc/kubernetes/enc/encryption.yaml
  - mv /etc/kubernetes/manifests/kube-apiserver.yaml ~; sleep 1; mv ~/kube-apiserver.yaml /etc/kubernetes/manifests; sleep 5
  - kubectl get secrets -A -o json | kubectl replace -f -
- moves: [*copy, *insert, pkill kube-apiserver, {sleep: 15s}]
refused:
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
    ja: 鍵ローテーションで`default`名前空間だけを書き込み直し、古い暗号鍵を削除しました。残りの値は無傷でしたが、復号できませんでした。
  - en: Add the old key after the new one, and rewrite the Secrets of all namespaces. Remove a key only when no stored value has its prefix.
    ko: 이전 암호화 키를 새 암호화 키 뒤에 추가하고 모든 네임스페이스의 시크릿을 다시 쓰세요. 암호화 키는 그 접두사로 저장된 값이 없을 때만 제거합니다.
    ja: 古い暗号鍵を新しい暗号鍵の後に追加し、全名前空間のSecretを書き込み直します。暗号鍵の削除は、そのプレフィックスを持つ値がなくなってからです。
  - en: Keep a copy of every encryption key. An etcd snapshot does not contain them.
    ko: 모든 암호화 키의 사본을 보관하세요. etcd 스냅샷에는 암호화 키가 없습니다.
    ja: すべての暗号鍵の控えを保管してください。etcdのスナップショットには含まれません。
  commands:
  - etcdctl get KEY --print-value-only | hexdump -C | head -3
  - kubectl get secrets -A -o json | kubectl replace -f -
