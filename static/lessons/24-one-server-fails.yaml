format: 1
id: one-server-fails
title: {en: Reads fail on one API server, ko: API 서버 하나에서만 실패하는 읽기, ja: 1台のAPIサーバーでだけ読み込みが失敗する}
track: incidents
minutes: 12
question:
  en: Two API servers share one etcd. Why does the same request succeed on one and fail on the other?
  ko: API 서버 2개가 같은 etcd를 사용합니다. 같은 요청이 왜 한쪽에서는 성공하고 다른 쪽에서는 실패할까요?
  ja: 2台のAPIサーバーが同じetcdを使っています。同じリクエストが、なぜ片方では成功し、もう片方では失敗するのでしょうか。
world:
  members: 1
  apiservers: 2
  nodes: 0
  controllers: false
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
# 1: the symptom
- text:
    en: >-
      An application reports that about half of its reads of the Secret `payments` fail.
      It uses two API servers: kubectl's default, and `https://127.0.0.2:6443`. Try both.
    ko: >-
      애플리케이션의 `payments` 시크릿 읽기가 절반쯤 실패한다는 보고가 들어왔습니다.
      이 애플리케이션은 kubectl의 기본 서버와 `https://127.0.0.2:6443` 서버를 함께 사용합니다. 양쪽에서 읽어 보세요.
    ja: アプリケーションから、Secret`payments`の読み込みが半分ほど失敗すると報告がありました。接続先のAPIサーバーは、kubectlのデフォルトと`https://127.0.0.2:6443`の2台です。両方で試してください。
  stage: {view: overview}
  type: kubectl get secret payments --server https://127.0.0.2:6443
  fails: true
  goals:
  - text:
      en: Get an error from one server
      ko: 한 서버에서 오류 재현
      ja: 片方のサーバーでエラーを再現する
    cel: requests.exists(r, r.verb == "GET" && r.resource == "secrets" && r.code >= 429)
  - text:
      en: Read the Secret from the other
      ko: 다른 서버에서 시크릿 읽기
      ja: もう片方のサーバーでSecretを読む
    cel: requests.exists(r, r.verb == "GET" && r.resource == "secrets" && r.name in ["", "payments"] && r.code == 200)
  hints:
  - en: Send the same request to each server.
    ko: 같은 요청을 각 서버에 보내세요.
    ja: 同じリクエストを、それぞれのサーバーに送ってください。
  - en: "`--server URL` selects the API server."
    ko: "`--server URL` 플래그로 API 서버를 선택합니다."
    ja: "`--server URL`でAPIサーバーを選びます。"
  - en: Run `kubectl get secret payments` with and without `--server https://127.0.0.2:6443`.
    ko: "`kubectl get secret payments` 명령을 `--server https://127.0.0.2:6443` 플래그 없이 한 번, 붙여서 한 번 실행하세요."
    ja: "`kubectl get secret payments`を、`--server https://127.0.0.2:6443`なしとありで実行してください。"
# 2: the repair
- text:
    en: >-
      Find the cause and repair it. Both servers must end up in service, and no Secret may lose its data or be left as plaintext.
      Their files are in `/etc/kubernetes`.


      To prove the repair, create a Secret `check` through server 1 and read it through server 2.
    ko: >-
      원인을 찾아 복구하세요. 복구 후에는 두 서버가 모두 동작해야 하고, 시크릿의 데이터를 잃거나 평문으로 남겨서는 안 됩니다.
      서버의 파일은 `/etc/kubernetes` 디렉터리에 있습니다.


      복구를 검증하려면 서버 1에서 `check` 시크릿을 생성하고 서버 2에서 읽으세요.
    ja: >-
      原因を突き止めて復旧してください。最終的に2台とも稼働している必要があります。Secretのデータを失ったり、平文で残したりしてはいけません。サーバーのファイルは`/etc/kubernetes`にあります。


      復旧の確認として、サーバー1でSecret`check`を作成し、サーバー2で読んでください。
  stage: {view: overview}
  goals:
  - text:
      en: Make both servers able to read `db` and `payments`
      ko: 두 서버 모두 `db`, `payments` 시크릿을 읽을 수 있게 복구
      ja: 両方のサーバーで`db`と`payments`を読めるようにする
    cel: >-
      apiservers.all(s, s.ready
      && object("secrets", "default", "db", s.name).data.password == "eDRUbjlj"
      && object("secrets", "default", "payments", s.name).data.token == "cDhMejN2")
      && keys("/registry/secrets/").all(k, key(k).provider != "")
    unmet:
      en: A server is not ready, or a Secret is unreadable, missing, changed or plaintext.
      ko: 준비되지 않은 서버가 있거나, 읽을 수 없거나 없어졌거나 바뀌었거나 평문인 시크릿이 있습니다.
      ja: 準備できていないサーバーがあるか、読めない、存在しない、変更された、または平文のSecretがあります。
  - text:
      en: Create `check` through server 1 and read it through server 2
      ko: 서버 1에서 `check` 시크릿을 생성하고 서버 2에서 읽기
      ja: サーバー1で`check`を作成し、サーバー2で読む
    # The last Secret that was created must have gone through server 1.
    cel: >-
      apiservers.all(s, s.ready && object("secrets", "default", "check", s.name) != null)
      && key("/registry/secrets/default/check").provider != ""
      && [requests.filter(r, r.resource == "secrets" && r.code == 201)].all(l, l[l.size() - 1].server == "kube-apiserver")
      && requests.exists(r, r.server == "kube-apiserver-2" && r.verb == "GET" && r.resource == "secrets"
      && r.name in ["", "check"] && r.code == 200)
  after:
    en: Server 2 was running with an older encryption configuration than server 1, although their files were identical.
    ko: 두 파일의 내용은 같았지만, 서버 2는 서버 1보다 오래된 암호화 설정으로 실행되고 있었습니다.
    ja: ファイルの内容は同じでしたが、サーバー2はサーバー1より古い暗号化設定で動作していました。
  hints:
  - en: Server 2 can read `db`. Compare the first bytes of the two values in etcd, then the files in `/etc/kubernetes/enc`.
    ko: 서버 2도 `db` 시크릿은 읽을 수 있습니다. etcd에 저장된 두 값의 앞부분을 비교하고, `/etc/kubernetes/enc` 디렉터리의 파일도 비교해 보세요.
    ja: サーバー2でも`db`は読めます。etcdにある2個の値の先頭を比べ、次に`/etc/kubernetes/enc`のファイルを比べてください。
  - en: >-
      A file shows what a server would load, not what it has loaded.
      Compare `kubectl get --raw /metrics | grep last_config_info` on both servers, or select each in the Encryption view.
    ko: >-
      파일에 적힌 설정이 서버가 실제로 불러온 설정과 같다는 보장은 없습니다.
      두 서버에서 `kubectl get --raw /metrics | grep last_config_info` 결과를 비교하거나 ‘암호화’ 보기에서 서버를 바꿔 가며 확인하세요.
    ja: ファイルの内容が、サーバーの読み込み済みの設定と同じとは限りません。両方のサーバーで`kubectl get --raw /metrics | grep last_config_info`を比べるか、「暗号化」ビューでサーバーを切り替えて確認してください。
  - en: >-
      Select server 2 in the bar above the view, and choose Crash, then Restart.
      Then run `kubectl create secret generic check` and `kubectl get secret check --server https://127.0.0.2:6443`.
    ko: >-
      보기 위쪽의 막대에서 서버 2를 선택하고 ‘강제 종료’, ‘재시작’ 버튼을 차례로 누르세요.
      그다음 `kubectl create secret generic check`, `kubectl get secret check --server https://127.0.0.2:6443` 명령을 실행하세요.
    ja: ビューの上のバーでサーバー2を選び、「クラッシュ」、「再起動する」の順に押してください。次に`kubectl create secret generic check`と`kubectl get secret check --server https://127.0.0.2:6443`を実行します。
# 3: the debrief
- text:
    en: Both servers work again. For the incident report, choose a procedure that avoids even a short outage.
    ko: 두 서버가 모두 정상입니다. 장애 보고서에 적을, 잠깐의 오류도 생기지 않는 절차를 골라 보세요.
    ja: 2台とも正常に戻りました。障害報告に書くために、短時間のエラーも起こさない手順を選んでください。
  stage: {view: encryption, tab: values, server: 2}
  predict:
    question:
      en: How do you introduce a new encryption key on several API servers without failed reads?
      ko: API 서버가 여러 개일 때 읽기 실패 없이 새 암호화 키를 도입하려면 어떻게 해야 할까요?
      ja: APIサーバーが複数ある場合、読み込みを失敗させずに新しい暗号鍵を導入するには、どうすればよいでしょうか。
    options:
    - en: Put it first in every file, then restart the servers one after another
      ko: 모든 파일에서 맨 앞에 넣은 뒤 서버를 하나씩 차례로 재시작
      ja: すべてのファイルで先頭に置き、サーバーを1台ずつ再起動する
    - en: Put it first on one server, which distributes it to the others through etcd
      ko: 한 서버에서만 맨 앞에 넣으면 etcd를 통해 나머지 서버에 배포됨
      ja: 1台で先頭に置き、etcd経由でほかのサーバーに配布させる
    - en: Load it as the second key on all servers, then make it the first
      ko: 모든 서버가 두 번째 암호화 키로 불러온 뒤 맨 앞으로 이동
      ja: 全サーバーに2番目の暗号鍵として読み込ませてから、先頭に移す
    right: 3
    why:
      en: >-
        A server writes with its first key as soon as it loads it. Every other server must already have that key to read those values.
        Here server 1 wrote `payments` with `key2`, which server 2 had not loaded.
      ko: >-
        서버는 설정을 불러온 즉시 첫 번째 암호화 키로 쓰기 시작합니다. 그 값을 읽으려면 다른 서버에도 이미 그 암호화 키가 있어야 합니다.
        이번에는 서버 2가 불러오지 않은 `key2` 암호화 키로 서버 1이 `payments` 시크릿을 썼습니다.
      ja: サーバーは、設定を読み込むとすぐに先頭の暗号鍵で書き込みます。その値を読むには、ほかのサーバーにも先にその暗号鍵が必要です。今回は、サーバー2が読み込んでいない`key2`で、サーバー1が`payments`を書き込みました。
  after:
    en: >-
      kube-apiserver reads its encryption configuration only at startup, unless `--encryption-provider-config-automatic-reload` is set.
      Check what each server has loaded, not only its file.
    ko: >-
      `--encryption-provider-config-automatic-reload` 플래그가 없으면 kube-apiserver는 시작할 때만 암호화 설정을 읽습니다.
      파일뿐 아니라 각 서버가 실제로 불러온 설정을 확인하세요.
    ja: "`--encryption-provider-config-automatic-reload`がなければ、kube-apiserverが暗号化設定を読むのは起動時だけです。ファイルだけでなく、各サーバーが読み込んだ設定を確認してください。"
solution:
- - kubectl get secret payments --server https://127.0.0.2:6443
  - kubectl get secret payments
- - {fault: crash, member: kube-apiserver-2}
  - {fault: restart, member: kube-apiserver-2}
  - sleep: 3s
  - kubectl create secret generic check
  - kubectl get secret check --server https://127.0.0.2:6443
- - answer: 3
  - continue
also:
# turn on automatic reloading, which also restarts the server
- - kubectl get secret payments --server https://127.0.0.2:6443
  - kubectl get secret payments
  - "sed -i 's|^    - kube-apiserver$|&\\n    - --encryption-provider-config-automatic-reload=true|' /etc/kubernetes/manifests/kube-apiserver-2.yaml"
  - sleep: 3s
  - kubectl create secret generic check
  - kubectl get secret check --server https://127.0.0.2:6443
  - answer: 1
  - continue
# apply the configuration to both servers, and check with lists
- - kubectl get secrets
  - kubectl get secrets -s https://127.0.0.2:6443
  - encryption: |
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
  - sleep: 3s
  - kubectl create secret generic check --from-literal=a=b
  - kubectl get secrets -s https://127.0.0.2:6443
  - answer: 2
  - continue
# roll back: server 1 writes with the old key again
- - kubectl get secret payments --server https://127.0.0.2:6443
  - kubectl get secret payments
  - server: 1
    encryption: |
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: [secrets]
        providers:
        - aescbc:
            keys:
            - {name: key1, secret: pkg+jc1SvE1/KuLAomCEWlXLSYaZwBMQewpNbw0O9g8=}
            - {name: key2, secret: HrLNo6HVTknWNf8JhW96NQ4lk43Jafc+NWim3DouetM=}
        - identity: {}
  - sleep: 3s
  - kubectl get secrets -A -o json | kubectl replace -f -
  - kubectl create secret generic check
  - kubectl get secret check --server https://127.0.0.2:6443
  - answer: 3
  - continue
refused:
# stopping the failing server hides the symptom
- moves:
  - kubectl get secret payments --server https://127.0.0.2:6443
  - kubectl get secret payments
  - {fault: crash, member: kube-apiserver-2}
  - kubectl create secret generic check
  - kubectl get secrets
  step: 2
  goal: 1
# deleting the Secret loses its data
- moves:
  - kubectl get secret payments --server https://127.0.0.2:6443
  - kubectl get secret payments
  - kubectl delete secret payments
  - kubectl get secrets --server https://127.0.0.2:6443
  step: 2
  goal: 1
# recreating it through server 2 helps only until server 1 writes again
- moves:
  - kubectl get secret payments --server https://127.0.0.2:6443
  - kubectl get secret payments
  - kubectl get secret payments -o json > saved.json && kubectl delete secret payments
  - kubectl create -f saved.json --server https://127.0.0.2:6443
  - kubectl create secret generic check
  - kubectl get secret check --server https://127.0.0.2:6443
  step: 2
  goal: 2
