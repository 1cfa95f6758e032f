format: 1
id: one-server-fails
challenge: true
title: {en: Reads that sometimes fail, ko: 가끔 실패하는 읽기, ja: ときどき失敗する読み込み}
track: incidents
minutes: 8
question:
  en: An application cannot always read its Secret, but kubectl reads it every time. Why does the same request sometimes fail?
  ko: 애플리케이션은 시크릿을 가끔 읽지 못하는데 kubectl로는 항상 읽힙니다. 같은 요청이 왜 가끔 실패할까요?
  ja: アプリケーションはSecretをときどき読めませんが、kubectlでは毎回読めます。同じリクエストが、なぜときどき失敗するのでしょうか。
variables:
- {name: stale, kind: choice, default: 3, choices: [2, 3]}
- {name: new, kind: choice, default: maple, choices: [maple, cedar, delta]}
expressions:
  up: apiservers.all(s, s.ready)
  readable: >-
    apiservers.all(s, keys("/registry/secrets/").all(k,
    providers("secrets", s.name).exists(p, p.provider == key(k).provider && p.key_name == key(k).key_name)
    && object("secrets", k.split("/")[3], k.split("/")[4], s.name) != null))
  agreed: apiservers.all(s, apiservers.all(t, providers("secrets", s.name)[0] in providers("secrets", t.name)))
  # The server that is asked may be the stale one. What it cannot read is not lost while a server or a file has the new key.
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
# Every server gets the new file, but one is not restarted.
setup:
- kubectl create secret generic db --from-literal=password=x4Tn9c
- "sed -i 's|^      keys:$|&\\n      - {name: <<new>>, secret: HrLNo6HVTknWNf8JhW96NQ4lk43Jafc+NWim3DouetM=}|' /etc/kubernetes/enc/*.yaml"
- M=/etc/kubernetes/manifests; mv $M/kube-apiserver.yaml $M/kube-apiserver-$((5 - <<stale>>)).yaml /tmp; sleep 1; mv /tmp/kube-apiserver*.yaml $M
- sleep: 3s
- kubectl create secret generic payments --from-literal=token=p8Lz3v
steps:
- title: {en: The report, ko: 장애 신고, ja: 障害の報告}
  text:
    en: >-
      “About one in three reads of our Secret `payments` fails. With kubectl it always works.”
      The application uses the API at `https://127.0.0.1:6443`, `127.0.0.2` and `127.0.0.3` in turn.
    ko: “`payments` 시크릿을 읽으면 세 번에 한 번쯤 실패합니다. kubectl로는 항상 됩니다.” 애플리케이션은 API 주소 `https://127.0.0.1:6443`, `127.0.0.2`, `127.0.0.3`에 번갈아 접속합니다.
    ja: 「Secret `payments`の読み込みが、3回に1回ほど失敗します。kubectlでは毎回成功します。」アプリケーションは、APIのアドレス`https://127.0.0.1:6443`、`127.0.0.2`、`127.0.0.3`を順番に使います。
  stage: {view: overview}
  remember:
    secrets: objects("secrets", "default")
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
      en: What did the read need that this process did not have? Enter its name.
      ko: 읽기에 필요한데 그 프로세스에 없던 것은 무엇일까요? 그 이름을 입력하세요.
      ja: 読み込みに必要なのに、そのプロセスになかったものは何でしょうか。その名前を入力してください。
    enter: '["<<new>>", "k8s:enc:aescbc:v1:<<new>>:", "k8s:enc:aescbc:v1:<<new>>"]'
    wrong:
    - enter: '["amber", "aescbc"]'
      why:
        en: Every server had that. The Secret `db` uses it, and could be read everywhere.
        ko: 그것은 모든 서버에 있었습니다. 이를 사용하는 `db` 시크릿은 어디서나 읽혔습니다.
        ja: それは全サーバーにありました。それを使うSecret `db`は、どこでも読めていました。
  - text: {en: Every Secret can be read at all three addresses, ko: 세 주소 모두에서 모든 시크릿을 읽을 수 있음, ja: 3つのアドレスすべてで、どのSecretも読める}
    cel: <<up>> && <<readable>>
    now:
      en: '{string(!<<up>> ? "not every address is ready." : <<readable>> ? "all reads succeed." : "some reads fail.")}'
      ko: '{string(!<<up>> ? "준비되지 않은 주소가 있습니다." : <<readable>> ? "모든 읽기가 성공합니다." : "일부 읽기가 실패합니다.")}'
      ja: '{string(!<<up>> ? "準備ができていないアドレスがあります。" : <<readable>> ? "すべての読み込みが成功します。" : "一部の読み込みが失敗します。")}'
  - text: {en: New Secrets will not have this problem, ko: 새 시크릿에는 같은 문제가 생기지 않음, ja: 新しいSecretでは同じ問題が起きない}
    cel: <<up>> && <<agreed>>
    now:
      en: '{string(!<<up>> ? "not every address is ready." : <<agreed>> ? "they will not." : "some would.")}'
      ko: '{string(!<<up>> ? "준비되지 않은 주소가 있습니다." : <<agreed>> ? "생기지 않습니다." : "생길 수 있습니다.")}'
      ja: '{string(!<<up>> ? "準備ができていないアドレスがあります。" : <<agreed>> ? "起きません。" : "起きる可能性があります。")}'
  keep:
  - text: {en: The Secrets keep their contents and their protection, ko: 시크릿의 내용과 보호 수준이 유지됨, ja: Secretの内容と保護が保たれている}
    cel: >-
      <<lost>> == [] && keys("/registry/secrets/").all(k, key(k).provider != "")
      && apiservers.all(s, !s.ready || providers("secrets", s.name)[0].provider != "")
    lost:
      en: '{string(<<lost>> == [] ? "A Secret is stored without encryption, or the next one could be." : "Gone, changed or unreadable: " + <<lost>>.join(", "))}'
      ko: '{string(<<lost>> == [] ? "암호화 없이 저장된 시크릿이 있거나, 다음 시크릿부터 그렇게 저장될 수 있습니다." : "없어졌거나 바뀌었거나 읽을 수 없는 시크릿: " + <<lost>>.join(", "))}'
      ja: '{string(<<lost>> == [] ? "暗号化なしで保存されたSecretがあるか、次のSecretからそうなる可能性があります。" : "消失、変更、または読み込み不能: " + <<lost>>.join(", "))}'
  hints:
  - en: "kubectl uses only the first address. Try each: `for n in 1 2 3; do kubectl get secret payments -s https://127.0.0.$n:6443; done`"
    ko: "kubectl은 첫 번째 주소만 사용합니다. 모두 시험해 보세요: `for n in 1 2 3; do kubectl get secret payments -s https://127.0.0.$n:6443; done`"
    ja: "kubectlは最初のアドレスしか使いません。すべて試してください: `for n in 1 2 3; do kubectl get secret payments -s https://127.0.0.$n:6443; done`"
  - en: >-
      Every server gets the same value from etcd, but one cannot decrypt it. The value's prefix names its encryption key:
      `etcdctl get /registry/secrets/default/payments | hexdump -C | head -5`
    ko: >-
      모든 서버가 etcd에서 같은 값을 받지만 하나는 복호화하지 못합니다. 값 접두사에 암호화 키의 이름이 있습니다:
      `etcdctl get /registry/secrets/default/payments | hexdump -C | head -5`
    ja: >-
      どのサーバーもetcdから同じ値を受け取りますが、1台は復号できません。暗号鍵の名前は、値のプレフィックスにあります:
      `etcdctl get /registry/secrets/default/payments | hexdump -C | head -5`
  - en: "Compare the servers' files: `grep name: /etc/kubernetes/enc/*.yaml`. A file shows what a server would load, not what it has loaded."
    ko: "서버별 파일을 비교하세요: `grep name: /etc/kubernetes/enc/*.yaml`. 파일은 서버가 앞으로 읽을 내용일 뿐, 이미 읽은 내용이 아닙니다."
    ja: "各サーバーのファイルを比べてください: `grep name: /etc/kubernetes/enc/*.yaml`。ファイルから分かるのは次に読み込む内容で、読み込み済みの内容ではありません。"
  - en: By default, kube-apiserver reads that file only at startup. Server <<stale>> was not restarted after `<<new>>` was added.
    ko: 기본적으로 kube-apiserver는 이 파일을 시작할 때만 읽습니다. `<<new>>` 암호화 키가 추가된 뒤 <<stale>>번 서버는 재시작되지 않았습니다.
    ja: デフォルトでは、kube-apiserverがこのファイルを読むのは起動時だけです。サーバー<<stale>>は、`<<new>>`の追加後に再起動されていません。
  - en: "Restart it by moving its manifest away and back: `M=/etc/kubernetes/manifests; F=kube-apiserver-<<stale>>.yaml; mv $M/$F ~; sleep 20; mv ~/$F $M`"
    ko: "매니페스트를 옮겼다가 되돌려 재시작하세요: `M=/etc/kubernetes/manifests; F=kube-apiserver-<<stale>>.yaml; mv $M/$F ~; sleep 20; mv ~/$F $M`"
    ja: "マニフェストを移動してから戻すと、再起動します: `M=/etc/kubernetes/manifests; F=kube-apiserver-<<stale>>.yaml; mv $M/$F ~; sleep 20; mv ~/$F $M`"
solution:
- - kubectl get secret payments -s https://127.0.0.2:6443
  - kubectl get secret payments -s https://127.0.0.3:6443
  - etcdctl get /registry/secrets/default/payments | hexdump -C | head -5
  - "grep name: /etc/kubernetes/enc/*.yaml"
  - M=/etc/kubernetes/manifests; F=kube-apiserver-<<stale>>.yaml; mv $M/$F ~; sleep 20; mv ~/$F $M
  - sleep: 3s
also:
# Restart every server in turn with the page's buttons.
- moves:
  - {fault: crash, member: kube-apiserver}
  - {fault: restart, member: kube-apiserver}
  - {fault: crash, member: kube-apiserver-2}
  - {fault: restart, member: kube-apiserver-2}
  - {fault: crash, member: kube-apiserver-3}
  - {fault: restart, member: kube-apiserver-3}
  - sleep: 3s
# Turning on automatic reloading also restarts the server.
- moves:
  - "sed -i 's|^    - kube-apiserver$|&\\n    - --encryption-provider-config-automatic-reload=true|' /etc/kubernetes/manifests/kube-apiserver-<<stale>>.yaml"
  - sleep: 3s
refused:
# Stopping the failing server only hides the symptom.
- {goal: 3, moves: [{fault: crash, member: kube-apiserver-<<stale>>}]}
# Storing the Secret through the failing server repairs this Secret, but not the next.
- goal: 4
  moves:
  - kubectl delete secret payments && kubectl create secret generic payments --from-literal=token=p8Lz3v -s https://127.0.0.<<stale>>:6443
# Going back to the old configuration everywhere loses the new key.
- {keep: 1, moves: [{encryption: *before}, {sleep: 3s}]}
recap:
  points:
  - en: One API server was not restarted after a new encryption key was added. It could not decrypt what the others wrote, although its file was right.
    ko: 새 암호화 키를 추가한 뒤 API 서버 하나를 재시작하지 않았습니다. 파일은 올바른데도 다른 서버가 쓴 값을 복호화하지 못했습니다.
    ja: 新しい暗号鍵の追加後、1台のAPIサーバーが再起動されていませんでした。ファイルは正しくても、ほかのサーバーが書いた値を復号できませんでした。
  - en: Load a new key on every server as the second key. Only then make it the first.
    ko: 새 암호화 키는 모든 서버에 두 번째로 적용한 뒤에 첫 번째로 옮기세요.
    ja: 新しい暗号鍵は、まず2番目の鍵として全サーバーに読み込ませ、その後で先頭に移してください。
  - en: When a fixed share of requests fails, send the request to each server directly.
    ko: 요청이 일정한 비율로 실패하면 각 서버에 직접 요청을 보내 보세요.
    ja: リクエストが一定の割合で失敗するときは、各サーバーに直接送ってみてください。
  commands:
  - kubectl get secret NAME -s https://SERVER:6443
  - etcdctl get KEY --print-value-only | hexdump -C | head -3
  - sudo crictl ps --name kube-apiserver
  - sudo crictl stop CONTAINER_ID
