format: 1
id: without-etcd
title: {en: Without etcd, ko: etcd가 없을 때, ja: etcdがないとき}
track: operations
focused: true
builds_on: [deployment, leader]
teaches: [lease-kind]
minutes: 7
question: {en: Do your Pods stop when etcd is down?, ko: etcd가 멈추면 파드도 멈출까요?, ja: etcdが止まると、Podも止まる？}
expressions:
  pods: running_pods.filter(p, p.name.startsWith("web-")).map(p, p.name)
  holder: object("leases.coordination.k8s.io", "kube-system", "kube-controller-manager").spec.holderIdentity
  lists: size(requests.filter(r, r.resource == "pods" && r.code == 200))
  starts: processes.filter(p, p.name == "kube-scheduler")[0].starts
  placed: file("/etc/kubernetes/manifests/etcd.yaml") != null
world: {profile: kubeadm, leader_elect: true, members: 1, nodes: 1}
setup:
- kubectl create deployment web --image=nginx --replicas=3
- {sleep: 5s}
steps:
- title: {en: What happens to the Pods?, ko: 파드는 어떻게 될까요?, ja: Podはどうなるか}
  text:
    en: The shop's web servers are running. etcd has one member, which runs while `etcd.yaml` is in `/etc/kubernetes/manifests`.
    ko: 상점의 웹 서버가 실행 중입니다. etcd 멤버는 하나이고, `/etc/kubernetes/manifests`에 `etcd.yaml` 파일이 있는 동안 실행됩니다.
    ja: ショップのWebサーバーが動いています。etcdのメンバーは1台で、`/etc/kubernetes/manifests`に`etcd.yaml`がある間だけ動きます。
  stage: &pods {view: overview, tab: keys, key: /registry/pods/default/}
  freeze: true
  remember:
    pods: <<pods>>
    holder: <<holder>>
    starts: <<starts>>
  predict:
    question: {en: You stop etcd. What happens to the Pods?, ko: etcd를 중지하면 파드는 어떻게 될까요?, ja: etcdを停止すると、Podはどうなるでしょうか。}
    options:
    - {en: The kubelet stops them, ko: kubelet이 파드를 중지함, ja: kubeletがPodを止める}
    - {en: They restart again and again, ko: 재시작을 반복함, ja: 再起動を繰り返す}
    - {en: They keep running, ko: 계속 실행됨, ja: 動き続ける}
    right: 3
    why:
      en: etcd holds only the record of a Pod. Its containers run on the node, and nothing has told the kubelet to stop them.
      ko: etcd에는 파드의 기록만 있습니다. 컨테이너는 노드에서 실행되며, kubelet은 중지하라는 요청을 받지 않았습니다.
      ja: etcdにあるのはPodの記録だけです。コンテナはノード上で動いており、kubeletは停止の指示を受けていません。
  actions:
  - goal: '!<<placed>>'
    text:
      en: "Stop etcd: move that file to your home directory, `~`"
      ko: 그 파일을 홈 디렉터리(`~`)로 옮겨 etcd를 중지하세요
      ja: そのファイルをホームディレクトリ(`~`)に移動して、etcdを停止してください
    hints:
    - en: "`mv /etc/kubernetes/manifests/etcd.yaml ~`"
      ko: "`mv /etc/kubernetes/manifests/etcd.yaml ~`"
      ja: "`mv /etc/kubernetes/manifests/etcd.yaml ~`"
    solution: &stop [mv /etc/kubernetes/manifests/etcd.yaml ~]
    taps: [{text: {en: Move it, ko: 옮기기, ja: 移動する}, moves: *stop}]
  - wait: members[0].role == "stopped"
    text: {en: Wait until etcd has exited, ko: etcd가 종료될 때까지 기다리세요, ja: etcdが終了するまで待ってください}
  - run: crictl ps
    typed: true
    text:
      en: kubectl needs etcd, but `crictl` asks the node itself.
      ko: kubectl에는 etcd가 필요하지만, `crictl`은 노드를 직접 조회합니다.
      ja: kubectlにはetcdが必要ですが、`crictl`はノードに直接問い合わせます。
  - enter: size(<<pods>>)
    text:
      en: The simulator names the other running Pods in the last line. How many belong to `web`?
      ko: 시뮬레이터는 그 밖에 실행 중인 파드를 마지막 줄에 적습니다. 그중 `web` 파드는 몇 개인가요?
      ja: シミュレーターは、ほかに動いているPodを最後の行に示します。`web`のPodはいくつありますか。
    hints:
    - {en: Count the names after `also running`., ko: "`also running` 뒤의 이름을 세어 보세요.", ja: "`also running`に続く名前を数えてください。"}
  keep:
  - &running
    text: {en: The first three Pods are running, ko: 처음의 파드 3개가 실행 중임, ja: 最初の3個のPodが動いている}
    cel: was.pods.all(name, name in <<pods>>)
    lost:
      en: A Pod of `web` has been removed. The lesson follows those three.
      ko: "`web` 디플로이먼트의 파드가 제거되었습니다. 이 실습에서는 처음의 3개를 관찰합니다."
      ja: "`web`のPodが削除されました。このレッスンでは、最初の3個を観察します。"
  - &data
    text: {en: etcd's manifest and data are kept, ko: etcd의 매니페스트와 데이터가 유지됨, ja: etcdのマニフェストとデータが残っている}
    cel: (<<placed>> || file("~/etcd.yaml") != null) && file("/var/lib/etcd/member/snap/db") != null
    lost:
      en: etcd needs `/var/lib/etcd`, and `etcd.yaml` in its place or in `~`.
      ko: "`/var/lib/etcd` 디렉터리가 있어야 하고, `etcd.yaml` 파일은 원래 위치나 `~`에 있어야 합니다."
      ja: "`/var/lib/etcd`と、元の場所か`~`にある`etcd.yaml`が必要です。"
  advice:
  - when: <<placed>> && new_commands.exists(c, c.line.matches("cp .*etcd.yaml"))
    text:
      en: A copy leaves the manifest in place. Use `mv`.
      ko: 복사하면 매니페스트가 제자리에 남습니다. `mv` 명령을 사용하세요.
      ja: コピーでは、マニフェストが元の場所に残ります。`mv`を使ってください。
  evidence: {output: also running}
- title: {en: Can you add a Pod?, ko: 파드를 추가할 수 있을까요?, ja: Podを追加できるか}
  text:
    en: A sale begins, and the node has room. To wait less than a minute for kubectl, add `--request-timeout=5s`.
    ko: 할인 행사가 시작되었고, 노드에는 여유가 있습니다. kubectl을 1분이나 기다리지 않으려면 `--request-timeout=5s` 플래그를 붙이세요.
    ja: セールが始まりました。ノードには空きがあります。kubectlで1分も待たないよう、`--request-timeout=5s`を付けてください。
  caption:
    en: A sale begins, and the node has room. We ask for a fourth Pod.
    ko: 할인 행사가 시작되었고, 노드에는 여유가 있습니다. 네 번째 파드를 요청합니다.
    ja: セールが始まりました。ノードには空きがあります。4つ目のPodを要求します。
  stage: *pods
  freeze: true
  status: true
  predict:
    question: {en: What happens to a new Pod?, ko: 새 파드는 어떻게 될까요?, ja: 新しいPodはどうなるでしょうか。}
    options:
    - {en: The request fails, ko: 요청이 실패함, ja: リクエストが失敗する}
    - {en: It is accepted and stays Pending, ko: 접수되고 Pending 상태로 남음, ja: 受理されてPendingのままになる}
    - {en: "It starts, and is stored later", ko: 먼저 시작되고 나중에 저장됨, ja: 先に起動し、後で保存される}
    right: 1
    why:
      en: The API server has no storage of its own, and every change is a write.
      ko: API 서버에는 자체 저장소가 없고, 모든 변경은 쓰기입니다.
      ja: APIサーバー自身は何も保存できず、どの変更にも書き込みが必要です。
  actions:
  - goal: new_requests.exists(r, r.resource.matches("^(pods|deployments)") && r.code >= 500 && !r.command.contains(" get "))
    text:
      en: Try to scale the Deployment `web` to 4. The status in the top bar opens “What works now”.
      ko: "`web` 디플로이먼트를 4개로 늘려 보세요. 상단 바의 상태를 누르면 ‘지금 동작하는 기능’이 나옵니다."
      ja: Deployment `web`を4個に増やしてみてください。上部バーの状態を押すと、「現在使える機能」を確認できます。
    hints:
    - en: "`kubectl scale deployment web --replicas=4 --request-timeout=5s`"
      ko: "`kubectl scale deployment web --replicas=4 --request-timeout=5s`"
      ja: "`kubectl scale deployment web --replicas=4 --request-timeout=5s`"
    solution: &scale [kubectl scale deployment web --replicas=4 --request-timeout=5s]
    taps: [{text: {en: Scale it, ko: 늘리기, ja: 増やす}, moves: *scale}]
  keep:
  - &down
    text: {en: etcd is stopped, ko: etcd가 중지된 상태임, ja: etcdが停止している}
    cel: members[0].role == "stopped"
    lost:
      en: etcd is running again. This step needs the outage.
      ko: etcd가 다시 실행 중입니다. 여기서는 중지되어 있어야 합니다.
      ja: etcdが再び動いています。このステップでは、停止している必要があります。
  - *data
  claims: ['size(<<pods>>) == 3']
  evidence: {part: picture}
  after:
    en: The shop stays open, but nothing can change.
    ko: 상점은 계속 열려 있지만 아무것도 바꿀 수 없습니다.
    ja: ショップは開いたままですが、何も変更できません。
- title: {en: What about the controllers?, ko: 컨트롤러는 어떻게 될까요?, ja: コントローラーはどうなるか}
  text:
    en: The scheduler and the controllers work only while they can renew a *Lease*, a lock that is stored in etcd. `crictl logs ID` prints a container's messages.
    ko: 스케줄러와 컨트롤러는 etcd에 저장되는 락인 *리스(Lease)*를 갱신할 수 있을 때만 동작합니다. 컨테이너의 메시지는 `crictl logs ID` 명령으로 봅니다.
    ja: スケジューラーとコントローラーは、etcdに保存されるロックである*Lease*を更新できる間だけ動作します。コンテナのメッセージは、`crictl logs ID`で表示できます。
  stage: *pods
  actions:
  - wait: <<starts>> > was.starts
    text: {en: Wait until the scheduler has given up, ko: 스케줄러가 스스로 종료할 때까지 기다리세요, ja: スケジューラーが自ら終了するまで待ってください}
  - run: crictl ps -a
    typed: true
    text: {en: List the containers that have exited too, ko: 종료된 컨테이너도 함께 조회하세요, ja: 終了したコンテナも含めて一覧表示してください}
    cel: last_command.exists(c, c.line.matches("^(sudo )?crictl ") && c.output.matches("Exited +kube-scheduler"))
  - goal: last_command.exists(c, c.line.matches("^(sudo )?crictl logs") && c.output.matches("(?i)leaderelection lost"))
    text: {en: Find out why the scheduler exited, ko: 스케줄러가 종료된 이유를 알아내세요, ja: スケジューラーが終了した理由を調べてください}
    hints:
    - en: The ID is in the first column of its `Exited` row.
      ko: ID는 `Exited` 행의 첫 번째 열에 있습니다.
      ja: IDは、`Exited`の行の最初の列にあります。
    solution: &logs ["crictl logs --tail 3 $(crictl ps -a --name kube-scheduler -q | tail -1)"]
    taps: [{text: {en: Read it, ko: 읽기, ja: 読み込む}, moves: *logs}]
  keep: [*down, *data]
  evidence: {output: election lost}
  after:
    en: It lost its Lease, and gave up. Such restarts are a symptom, so check etcd's container first.
    ko: 리스를 잃고 스스로 종료했습니다. 이런 재시작은 증상일 뿐이므로 etcd 컨테이너부터 확인하세요.
    ja: Leaseを失い、自ら終了しました。このような再起動は症状にすぎないので、まずetcdのコンテナを確認します。
- title: {en: What happens when etcd returns?, ko: etcd가 돌아오면 어떻게 될까요?, ja: etcdが戻るとどうなるか}
  text:
    en: etcd's data is intact, so you need no backup.
    ko: etcd의 데이터는 온전하므로 백업은 필요 없습니다.
    ja: etcdのデータは無事なので、バックアップは要りません。
  stage: *pods
  remember: {lists: <<lists>>}
  freeze: true
  predict:
    question: {en: What happens to the Pods of `web`?, ko: "`web` 파드는 어떻게 될까요?", ja: "`web`のPodはどうなるでしょうか。"}
    options:
    - {en: New ones replace them, ko: 새 파드로 대체됨, ja: 新しいPodに置き換わる}
    - {en: Nothing, ko: 아무 일도 없음, ja: 何も起きない}
    - {en: Their containers restart, ko: 컨테이너가 재시작됨, ja: コンテナが再起動する}
    right: 2
    why:
      en: What etcd has stored still matches what is running, so the controllers have nothing to correct.
      ko: etcd에 저장된 상태가 실제 실행 상태와 여전히 같으므로 컨트롤러가 바로잡을 것이 없습니다.
      ja: etcdに保存された状態は実際の状態と一致したままのため、コントローラーが直すものはありません。
  actions:
  - goal: <<placed>>
    text: {en: Start etcd again, ko: etcd를 다시 시작하세요, ja: etcdをもう一度起動してください}
    hints:
    - en: "`mv ~/etcd.yaml /etc/kubernetes/manifests`"
      ko: "`mv ~/etcd.yaml /etc/kubernetes/manifests`"
      ja: "`mv ~/etcd.yaml /etc/kubernetes/manifests`"
    solution: &start [mv ~/etcd.yaml /etc/kubernetes/manifests]
    taps: [{text: {en: Start it, ko: 시작하기, ja: 起動する}, moves: *start}]
  - wait: <<holder>> != was.holder
    text:
      en: Wait until the API server and the controllers have reconnected
      ko: API 서버와 컨트롤러가 다시 연결될 때까지 기다리세요
      ja: APIサーバーとコントローラーが再接続するまで待ってください
  - goal: <<lists>> > was.lists
    text: {en: "List the Pods, and look at their restarts", ko: 파드 목록을 조회해 재시작 횟수를 보세요, ja: Podの一覧を表示し、再起動の回数を見てください}
    hints:
    - {en: "`kubectl get pods`", ko: "`kubectl get pods`", ja: "`kubectl get pods`"}
    solution: &list [kubectl get pods]
    taps: [{text: {en: List them, ko: 목록 조회, ja: 一覧を表示}, moves: *list}]
  keep: [*running, *data]
  claims: ['was.pods.all(name, object("pods", "default", name).status.containerStatuses[0].restartCount == 0)']
  evidence: {output: "web-"}
refused:
# A copy leaves the manifest where the kubelet reads it.
- {step: 1, goal: 1, moves: [cp /etc/kubernetes/manifests/etcd.yaml ~]}
- {step: 1, keep: 2, moves: [rm /etc/kubernetes/manifests/etcd.yaml]}
