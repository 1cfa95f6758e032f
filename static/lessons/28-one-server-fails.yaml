format: 1
id: one-server-fails
challenge: true
title: {en: Reads that sometimes fail, ko: 가끔 실패하는 읽기, ja: ときどき失敗する読み込み}
track: incidents
builds_on: [key-rotation]
minutes: 8
question:
  en: An application cannot always read its Secret, but kubectl reads it every time. Why does the same request sometimes fail?
  ko: 애플리케이션은 시크릿을 가끔 읽지 못하는데 kubectl로는 항상 읽힙니다. 같은 요청이 왜 가끔 실패할까요?
  ja: kubectlでは読めるSecretが、アプリケーションからは時々読めない。なぜ？
variables:
- {name: stale, kind: choice, default: 3, choices: [2, 3]}
- {name: new, kind: choice, default: maple, choices: [maple, cedar, delta]}
expressions:
  up: apiservers.all(s, s.ready)
  readable: >-
    apiservers.all(s, keys("/registry/secrets/").all(k,
    providers("secrets", s.name).exists(p, p.provider == key(k).provider && p.key_name == key(k).key_name)
    && (key(k).key_name != "<<new>>" || [apiservers[0].encryption, s.encryption].map(t, t.contains("HrLNo6HVTknWNf8JhW96NQ4lk43Jafc+NWim3DouetM=")) in [[true, true], [false, false]])
    && object("secrets", k.split("/")[3], k.split("/")[4], s.name) != null))
  # No server has one of the two secrets that were generated for the new key, unless all have it.
  same: >-
    ["HrLNo6HVTknWNf8JhW96NQ4lk43Jafc+NWim3DouetM=", "Zq3vT8cXb1LwYe5uKs0dRn7hJm2aPf9gVo4iCx6tBUE="]
    .all(secret, size(apiservers.filter(s, s.encryption != null && s.encryption.contains(secret))) in [0, 3])
  copied: file("/etc/kubernetes/enc/encryption-<<stale>>.yaml").text.contains("HrLNo6HVTknWNf8JhW96NQ4lk43Jafc+NWim3DouetM=")
  starts: processes.filter(p, p.name.startsWith("kube-apiserver")).map(p, p.starts).sum()
  agreed: apiservers.all(s, apiservers.all(t, providers("secrets", s.name)[0] in providers("secrets", t.name)))
  # The server that is asked may be the faulty one. What it cannot read is not lost while a server or a file has the new key.
  lost: >-
    was.secrets.filter(s, key("/registry/secrets/default/" + s.metadata.name) == null
    || (readable("/registry/secrets/default/" + s.metadata.name)
    ? !has(object("secrets", "default", s.metadata.name).data) || object("secrets", "default", s.metadata.name).data != s.data
    : key("/registry/secrets/default/" + s.metadata.name).key_name != "<<new>>"
    || !(apiservers.map(a, a.encryption)
    + ["", "-2", "-3"].map(n, file("/etc/kubernetes/enc/encryption" + n + ".yaml")).filter(f, f != null).map(f, f.text))
    .exists(text, text != null && text.contains("HrLNo6HVTknWNf8JhW96NQ4lk43Jafc+NWim3DouetM="))))
    .map(s, s.metadata.name)
world:
  members: 1
  apiservers: 3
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
          - {name: amber, secret: pkg+jc1SvE1/KuLAomCEWlXLSYaZwBMQewpNbw0O9g8=}
      - identity: {}
# Every server gets a new key of the same name, but one gets another secret.
setup:
- kubectl create secret generic db --from-literal=password=x4Tn9c
- "sed -i 's|^      keys:$|&\\n      - {name: <<new>>, secret: HrLNo6HVTknWNf8JhW96NQ4lk43Jafc+NWim3DouetM=}|' /etc/kubernetes/enc/*.yaml"
- sed -i 's|HrLNo6HVTknWNf8JhW96NQ4lk43Jafc+NWim3DouetM=|Zq3vT8cXb1LwYe5uKs0dRn7hJm2aPf9gVo4iCx6tBUE=|' /etc/kubernetes/enc/encryption-<<stale>>.yaml
- M=/etc/kubernetes/manifests; mv $M/kube-apiserver*.yaml /tmp; sleep 1; mv /tmp/kube-apiserver*.yaml $M
- sleep: 3s
- kubectl create secret generic payments --from-literal=token=p8Lz3v
steps:
- title: {en: The report, ko: 장애 신고, ja: 障害の報告}
  text:
    en: |-
      “About one in three reads of our Secret `payments` fails. With kubectl it always works.”

      The application uses three API servers in turn, at `127.0.0.1`, `127.0.0.2` and `127.0.0.3`. To choose one, give kubectl `-s https://127.0.0.2:6443`. Each has its own file in `/etc/kubernetes/enc`.
    ko: |-
      “`payments` 시크릿을 읽으면 세 번에 한 번꼴로 실패합니다. kubectl로는 항상 됩니다.”

      애플리케이션은 `127.0.0.1`, `127.0.0.2`, `127.0.0.3`의 API 서버 세 대를 번갈아 씁니다. 서버를 고르려면 kubectl에 `-s https://127.0.0.2:6443` 플래그를 붙이세요. 서버마다 `/etc/kubernetes/enc` 디렉터리에 자신의 파일이 있습니다.
    ja: |-
      「Secret `payments`の読み込みが、3回に1回ほど失敗します。kubectlでは必ず成功します」

      アプリケーションは、`127.0.0.1`、`127.0.0.2`、`127.0.0.3`の3台のAPIサーバーを順に使います。サーバーを選ぶには、kubectlに`-s https://127.0.0.2:6443`を付けます。各サーバーのファイルは`/etc/kubernetes/enc`にあります。
  stage: {view: overview}
  remember:
    secrets: objects("secrets", "default")
    starts: <<starts>>
  goals:
  - text:
      en: Which process is at fault? Enter its name or IP address.
      ko: 어느 프로세스가 문제일까요? 이름이나 IP 주소를 입력하세요.
      ja: 問題があるのはどのプロセスでしょうか。名前かIPアドレスを入力してください。
    enter: >-
      ["kube-apiserver-<<stale>>", "127.0.0.<<stale>>", "127.0.0.<<stale>>:6443", "https://127.0.0.<<stale>>:6443",
      "<<stale>>", "server <<stale>>", "API server <<stale>>", "서버 <<stale>>", "サーバー<<stale>>"]
    wrong:
    - enter: '["kube-apiserver", "kube-apiserver-1", "1", "127.0.0.1", "127.0.0.1:6443", "https://127.0.0.1:6443"]'
      why:
        en: That is the first API server. kubectl uses it by default, and its reads succeeded.
        ko: 그것은 첫 번째 API 서버입니다. kubectl이 기본으로 접속하는 곳이며 읽기에 성공했습니다.
        ja: それは1台目のAPIサーバーです。kubectlのデフォルトの接続先で、読み込みは成功していました。
    - enter: '["etcd", "m1"]'
      why:
        en: etcd returns the same value for every read, including those that fail.
        ko: etcd는 실패하는 읽기에도 항상 같은 값을 반환합니다.
        ja: etcdは、失敗する読み込みにも毎回同じ値を返しています。
  - text:
      en: One entry in its configuration differs from the other servers'. Enter that entry's `name`.
      ko: 그 프로세스의 설정에서 항목 하나가 다른 서버와 다릅니다. 그 항목의 `name` 값을 입력하세요.
      ja: そのプロセスの設定で、1つの項目がほかのサーバーと異なります。その項目の`name`を入力してください。
    enter: '["<<new>>", "k8s:enc:aescbc:v1:<<new>>:", "k8s:enc:aescbc:v1:<<new>>"]'
    wrong:
    - enter: '"secret"'
      why:
        en: That field differs. Enter the `name` beside it.
        ko: 그 필드가 다릅니다. 그 옆의 `name` 값을 입력하세요.
        ja: 違うのはそのフィールドです。隣の`name`の値を入力してください。
    - enter: '["amber", "aescbc"]'
      why:
        en: That is the same on every server.
        ko: 그것은 모든 서버에서 같습니다.
        ja: それは、どのサーバーでも同じです。
  - text: {en: Every Secret can be read at all three addresses, ko: 세 주소 모두에서 모든 시크릿을 읽을 수 있음, ja: 3つのアドレスすべてで、どのSecretも読める}
    cel: <<up>> && <<readable>>
    now:
      en: '{string(!<<up>> ? "not every address is ready." : <<readable>> ? "all reads succeed." : "some reads fail.")}'
      ko: '{string(!<<up>> ? "준비되지 않은 주소가 있습니다." : <<readable>> ? "모든 읽기가 성공합니다." : "일부 읽기가 실패합니다.")}'
      ja: '{string(!<<up>> ? "準備ができていないアドレスがあります。" : <<readable>> ? "すべての読み込みが成功します。" : "一部の読み込みが失敗します。")}'
  - text: {en: New Secrets will not have this problem, ko: 새 시크릿에는 같은 문제가 생기지 않음, ja: 新しいSecretでは同じ問題が起きない}
    cel: <<up>> && <<agreed>> && <<same>>
    now:
      en: '{string(!<<up>> ? "not every address is ready." : <<agreed>> && <<same>> ? "new Secrets can be read everywhere." : "some reads of a new Secret would fail.")}'
      ko: '{string(!<<up>> ? "준비되지 않은 주소가 있습니다." : <<agreed>> && <<same>> ? "새 시크릿을 어디서나 읽을 수 있습니다." : "새 시크릿도 일부 읽기가 실패합니다.")}'
      ja: '{string(!<<up>> ? "準備ができていないアドレスがあります。" : <<agreed>> && <<same>> ? "新しいSecretは、どこでも読めます。" : "新しいSecretでも、一部の読み込みが失敗します。")}'
  keep:
  - text: {en: The Secrets keep their contents and their protection, ko: 시크릿의 내용과 보호 수준이 유지됨, ja: Secretの内容と保護が保たれている}
    cel: >-
      <<lost>> == [] && keys("/registry/secrets/").all(k, key(k).provider != "")
      && apiservers.all(s, !s.ready || providers("secrets", s.name)[0].provider != "")
    lost:
      en: '{string(<<lost>> == [] ? "A Secret is stored without encryption, or the next one could be." : "Gone, changed or unreadable: " + <<lost>>.join(", "))}'
      ko: '{string(<<lost>> == [] ? "암호화 없이 저장된 시크릿이 있거나, 다음 시크릿부터 그렇게 저장될 수 있습니다." : "없어졌거나 바뀌었거나 읽을 수 없는 시크릿: " + <<lost>>.join(", "))}'
      ja: '{string(<<lost>> == [] ? "暗号化なしで保存されたSecretがあるか、次のSecretからそうなる可能性があります。" : "消失、変更、または読み込み不能: " + <<lost>>.join(", "))}'
  advice:
  - when: apiservers.exists(s, s.encryption == null)
    text:
      en: If a server stays down, select it above the picture, and press Restart.
      ko: 서버가 계속 멈춰 있으면 그림 위에서 그 서버를 선택하고 ‘재시작’을 누르세요.
      ja: サーバーが止まったままの場合は、図の上でそのサーバーを選び、「再起動」を押してください。
  - when: <<copied>> && <<up>> && !<<same>>
    text:
      en: A server reads its file only at startup. `pkill kube-apiserver` restarts all three.
      ko: 서버는 시작할 때만 파일을 읽습니다. `pkill kube-apiserver` 명령으로 세 대를 모두 재시작할 수 있습니다.
      ja: サーバーがファイルを読むのは起動時だけです。`pkill kube-apiserver`で3台とも再起動できます。
  - when: <<starts>> > was.starts && !<<copied>> && !<<same>>
    text:
      en: The restart has not helped. Compare the files that the servers load, in `/etc/kubernetes/enc`.
      ko: 재시작으로는 해결되지 않았습니다. `/etc/kubernetes/enc` 디렉터리에서 서버들이 읽는 파일을 비교하세요.
      ja: 再起動では直りませんでした。`/etc/kubernetes/enc`で、各サーバーが読み込むファイルを比べてください。
  hints:
  - en: "Get `payments` from each server. Then compare their encryption keys: `grep name: /etc/kubernetes/enc/*`"
    ko: "각 서버에서 `payments` 시크릿을 조회하세요. 그다음 `grep name: /etc/kubernetes/enc/*` 명령으로 암호화 키를 비교하세요."
    ja: "各サーバーから`payments`を取得してください。次に、`grep name: /etc/kubernetes/enc/*`で暗号鍵を比べます。"
  - en: |-
      Server <<stale>> has a different secret for `<<new>>`. Give it the right file, and restart:
      `cp /etc/kubernetes/enc/encryption.yaml /etc/kubernetes/enc/encryption-<<stale>>.yaml`
      `pkill kube-apiserver`
    ko: |-
      <<stale>>번 서버는 `<<new>>` 암호화 키의 `secret` 값이 다릅니다. 올바른 파일을 복사하고 재시작하세요.
      `cp /etc/kubernetes/enc/encryption.yaml /etc/kubernetes/enc/encryption-<<stale>>.yaml`
      `pkill kube-apiserver`
    ja: |-
      サーバー<<stale>>では、`<<new>>`の`secret`が違います。正しいファイルをコピーして、再起動してください。
      `cp /etc/kubernetes/enc/encryption.yaml /etc/kubernetes/enc/encryption-<<stale>>.yaml`
      `pkill kube-apiserver`
solution:
- - kubectl get secret payments -s https://127.0.0.2:6443
  - kubectl get secret payments -s https://127.0.0.3:6443
  - "grep name: /etc/kubernetes/enc/*"
  - &copy cp /etc/kubernetes/enc/encryption.yaml /etc/kubernetes/enc/encryption-<<stale>>.yaml
  - pkill kube-apiserver
  - sleep: 5s
also:
# The page's buttons restart the server too.
- moves:
  - *copy
  - &crash {fault: crash, member: kube-apiserver-<<stale>>}
  - &restart {fault: restart, member: kube-apiserver-<<stale>>}
  - sleep: 3s
refused:
# A restart loads the same file again.
- {goal: 3, moves: [*crash, *restart, {sleep: 3s}]}
# The file is read only at startup.
- {goal: 3, moves: [*copy]}
# Stopping the failing server only hides the symptom.
- {goal: 3, moves: [*crash]}
# Going back to the old configuration everywhere loses the new key.
- {keep: 1, moves: [{encryption: *before}, {sleep: 3s}]}
recap:
  points:
  - en: One API server had a different secret under the name of the new encryption key. It could not decrypt what the others wrote.
    ko: API 서버 하나만 새 암호화 키의 이름은 같고 값이 달랐습니다. 그래서 다른 서버가 쓴 값을 복호화하지 못했습니다.
    ja: 1台のAPIサーバーだけ、新しい暗号鍵の名前は同じで値が異なっていました。そのため、ほかのサーバーが書いた値を復号できませんでした。
  - en: Generate a key once, and load it on every server as the second key. Only then make it the first.
    ko: 암호화 키는 한 번만 생성해 모든 서버의 두 번째 자리에 넣은 뒤에 첫 번째로 옮기세요.
    ja: 暗号鍵は1回だけ生成し、まず2番目の鍵として全サーバーに読み込ませてから、先頭に移してください。
  - en: When a fixed share of requests fails, send the request to each server directly.
    ko: 요청이 일정한 비율로 실패하면 각 서버에 직접 요청을 보내 보세요.
    ja: リクエストが一定の割合で失敗するときは、各サーバーに直接送ってみてください。
  commands:
  - kubectl get secret NAME -s https://SERVER:6443
  - etcdctl get KEY --print-value-only | hexdump -C | head -3
  - sudo sha256sum ENCRYPTION_CONFIG
