format: 1
id: one-server-fails
title: {en: Half of the reads fail, ko: 절반만 실패하는 읽기, ja: 読み込みの半分が失敗する}
track: incidents
minutes: 7
question:
  en: Two API servers share one etcd. Why does the same request succeed on one and fail on the other?
  ko: API 서버 2개가 같은 etcd를 사용합니다. 같은 요청이 왜 한쪽에서는 성공하고 다른 쪽에서는 실패할까요?
  ja: 2台のAPIサーバーが同じetcdを使っています。同じリクエストが、なぜ片方では成功し、もう片方では失敗するのでしょうか。
world:
  members: 1
  apiservers: 2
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
          - {name: key1, secret: pkg+jc1SvE1/KuLAomCEWlXLSYaZwBMQewpNbw0O9g8=}
      - identity: {}
# Both servers get the new file, but only the first is restarted.
setup:
- kubectl create secret generic db --from-literal=password=x4Tn9c
- server: 1
  encryption: |
    apiVersion: apiserver.config.k8s.io/v1
    kind: EncryptionConfiguration
    resources:
    - resources: [secrets]
      providers:
      - aescbc:
          keys:
          - {name: key2, secret: HrLNo6HVTknWNf8JhW96NQ4lk43Jafc+NWim3DouetM=}
          - {name: key1, secret: pkg+jc1SvE1/KuLAomCEWlXLSYaZwBMQewpNbw0O9g8=}
      - identity: {}
- cp /etc/kubernetes/enc/encryption.yaml /etc/kubernetes/enc/encryption-2.yaml
- sleep: 2s
- kubectl create secret generic payments --from-literal=token=p8Lz3v
steps:
- title: {en: "Which reads fail?", ko: "어느 읽기가 실패할까요?", ja: どの読み込みが失敗するか}
  text:
    en: About half of an application's reads of the Secret `payments` fail. It uses two API servers in turn; `-s` sends kubectl to the second.
    ko: 애플리케이션이 `payments` 시크릿을 읽으면 절반쯤 실패합니다. 이 애플리케이션은 API 서버 2개를 번갈아 사용합니다. `-s` 플래그를 붙이면 kubectl이 두 번째 서버에 접속합니다.
    ja: アプリケーションによるSecret `payments`の読み込みが、半分ほど失敗します。接続先は2台のAPIサーバーで、交互に使われます。`-s`を付けると、kubectlは2台目に接続します。
  stage: {view: overview}
  actions:
  - run: kubectl get secret payments
  - run: kubectl get secret payments -s https://127.0.0.2:6443
    fails: true
  - find: {phase: decrypt}
    text:
      en: Select the first phase whose result differs between the servers
      ko: 두 서버의 결과가 처음으로 달라지는 단계를 선택하세요
      ja: 2台の結果が最初に分かれるフェーズを選択してください
    hints:
    - en: Switch between the servers in the bar above the diagram.
      ko: 그림 위의 막대에서 서버를 바꿔 보세요.
      ja: 図の上のバーで、サーバーを切り替えてください。
  after:
    en: Both servers get the same value from etcd. Its prefix names `key2`, and only server 1 can decrypt it.
    ko: 두 서버는 etcd에서 같은 값을 받습니다. 접두사에 `key2` 암호화 키가 적혀 있어 서버 1만 복호화할 수 있습니다.
    ja: 2台ともetcdから同じ値を受け取ります。プレフィックスが示す暗号鍵は`key2`で、復号できるのはサーバー1だけです。
- title: {en: "What is different about server 2?", ko: "서버 2는 무엇이 다를까요?", ja: サーバー2は何が違うか}
  text:
    en: A write shows what a running server uses.
    ko: 쓰기를 보내 보면 실행 중인 서버가 무엇을 사용하는지 알 수 있습니다.
    ja: 書き込んでみると、稼働中のサーバーが何を使っているか分かります。
  stage: {view: overview}
  actions:
  - run: kubectl create secret generic probe -s https://127.0.0.2:6443
    cel: key("/registry/secrets/default/probe") != null && requests.exists(r, r.server == "kube-apiserver-2" && r.code == 201)
  - find: {phase: encrypt}
    text:
      en: Select the phase that reveals a setting in which server 2 differs
      ko: 서버 2의 설정이 다르다는 것이 드러나는 단계를 선택하세요
      ja: サーバー2の設定の違いが現れるフェーズを選択してください
    hints:
    - {en: Find where the value gets its prefix., ko: 값에 접두사가 붙는 곳을 찾으세요., ja: 値にプレフィックスが付く場所を探してください。}
  after:
    en: Server 2 still writes with `key1`. Someone began a *key rotation*, and it took effect only on server 1.
    ko: 서버 2는 아직 `key1` 암호화 키로 씁니다. 누군가 시작한 *암호화 키 교체*가 서버 1에만 적용되었습니다.
    ja: サーバー2は、まだ`key1`で書き込んでいます。誰かが始めた*鍵ローテーション*が、サーバー1でしか有効になっていません。
- title: {en: Bring server 2 up to date, ko: 서버 2 바로잡기, ja: サーバー2を最新の状態にする}
  text:
    en: Each server has its own configuration file in `/etc/kubernetes/enc`.
    ko: 서버마다 자신의 설정 파일이 `/etc/kubernetes/enc` 디렉터리에 있습니다.
    ja: サーバーごとの設定ファイルが、`/etc/kubernetes/enc`にあります。
  stage: {view: overview, phase: encrypt}
  actions:
  - run: diff -s /etc/kubernetes/enc/encryption*.yaml
    text: {en: Compare the two files, ko: 두 파일을 비교하세요, ja: 2つのファイルを比較してください}
    cel: new_commands.exists(c, c.line.matches("diff|cmp") && c.line.contains("encryption") && c.status in [0, 1])
  - goal: >-
      apiservers.all(s, s.ready
      && object("secrets", "default", "db", s.name).data.password == "eDRUbjlj"
      && object("secrets", "default", "payments", s.name).data.token == "cDhMejN2")
      && key("/registry/secrets/default/payments").key_name == "key2"
    text:
      en: Make server 2 able to decrypt `payments`
      ko: 서버 2가 `payments` 시크릿을 복호화할 수 있게 하세요
      ja: サーバー2が`payments`を復号できるようにしてください
    unmet:
      en: Both servers must run and read every Secret, and `payments` must keep `key2`.
      ko: 두 서버 모두 실행 중이고 모든 시크릿을 읽을 수 있어야 합니다. `payments` 시크릿의 암호화 키는 `key2` 그대로여야 합니다.
      ja: 2台とも稼働し、すべてのSecretを読める必要があります。`payments`の暗号鍵は`key2`のままにします。
    hints:
    - en: A file shows what a server would load, not what it has loaded.
      ko: 파일은 서버가 앞으로 읽을 내용일 뿐, 이미 읽은 내용이 아닙니다.
      ja: ファイルから分かるのは、サーバーが次に読み込む内容です。読み込み済みの内容ではありません。
    - en: Select server 2 in the bar above the diagram, and choose Crash, then Restart.
      ko: 그림 위의 막대에서 서버 2를 선택하고 ‘강제 종료’, ‘재시작’ 버튼을 차례로 누르세요.
      ja: 図の上のバーでサーバー2を選択し、「クラッシュ」、「再起動」の順に押してください。
    solution:
    - {fault: crash, member: kube-apiserver-2}
    - {fault: restart, member: kube-apiserver-2}
    - sleep: 3s
  - run: kubectl get secret payments -s https://127.0.0.2:6443
    stage: {view: overview}
  evidence: {view: overview, phase: decrypt}
  after:
    en: >-
      By default, kube-apiserver reads that file only at startup. To rotate without failed reads, load the new encryption key on every server as the second
      key, and only then make it the first.
    ko: 기본적으로 kube-apiserver는 이 파일을 시작할 때만 읽습니다. 읽기 실패 없이 교체하려면 새 암호화 키를 모든 서버에 두 번째 키로 적용한 뒤에 첫 번째로 옮기세요.
    ja: デフォルトでは、kube-apiserverがこのファイルを読むのは起動時だけです。読み込みを失敗させずにローテーションするには、新しい暗号鍵をまず2番目の鍵として全サーバーに読み込ませ、その後で先頭に移してください。
also:
# Turning on automatic reloading also restarts the server.
- step: 3
  moves:
  - diff /etc/kubernetes/enc/encryption.yaml /etc/kubernetes/enc/encryption-2.yaml
  - "sed -i 's|^    - kube-apiserver$|&\\n    - --encryption-provider-config-automatic-reload=true|' /etc/kubernetes/manifests/kube-apiserver-2.yaml"
  - sleep: 3s
  - kubectl get secret payments -s https://127.0.0.2:6443
refused:
# Stopping the failing server only hides the symptom.
- step: 3
  goal: 2
  moves:
  - diff /etc/kubernetes/enc/encryption.yaml /etc/kubernetes/enc/encryption-2.yaml
  - {fault: crash, member: kube-apiserver-2}
