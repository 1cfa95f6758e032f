format: 1
id: deployment
title: {en: From a Deployment to running Pods, ko: 디플로이먼트에서 파드 실행까지, ja: DeploymentからPodの起動まで}
track: storage
minutes: 7
question:
  en: When you create a Deployment, which component tells the node to start a Pod?
  ko: 디플로이먼트를 생성하면 어느 컴포넌트가 노드에 파드를 시작하라고 지시할까요?
  ja: Deploymentを作成すると、どのコンポーネントがノードにPodの起動を指示するでしょうか。
expressions:
  web: object("deployments.apps", "default", "web")
  pods: objects("pods", "default").filter(p, p.metadata.name.startsWith("web-") && has(p.metadata.ownerReferences) && !has(p.metadata.deletionTimestamp))
  stopped: processes.filter(p, !p.running).map(p, p.name)
world: {members: 1, nodes: 1, apiserver_flags: --etcd-compaction-interval=0}
files:
  ~/web.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 2
      selector:
        matchLabels: {app: web}
      template:
        metadata:
          labels: {app: web}
        spec:
          containers:
          - name: web
            image: nginx:1.29
steps:
- title: {en: Who reacts first?, ko: 누가 먼저 반응할까요?, ja: 最初に反応するもの}
  text:
    en: "`web.yaml` is a Deployment that asks for two Pods. Its `template` has the `spec` that each of them gets."
    ko: "`web.yaml` 파일은 파드 2개를 요청하는 디플로이먼트입니다. `template` 필드에는 각 파드의 `spec`에 들어갈 내용이 있습니다."
    ja: "`web.yaml`は、Pod 2個を求めるDeploymentです。`template`には、各Podの`spec`になる内容が書かれています。"
  stage: {view: changes, open: ~/web.yaml}
  sequence: true
  predict:
    question:
      en: How does its controller learn of it?
      ko: 컨트롤러는 이것을 어떻게 알게 될까요?
      ja: コントローラーは、その作成をどうやって知るでしょうか。
    options:
    - {en: It asks every few seconds, ko: 몇 초마다 조회함, ja: 数秒ごとに問い合わせる}
    - {en: kubectl calls it, ko: kubectl이 호출함, ja: kubectlから呼び出される}
    - {en: It subscribes to changes, ko: 변경 사항을 구독함, ja: 変更を購読している}
    right: 3
    why:
      en: "It keeps a *watch* open: a request on which kube-apiserver sends each change once it is stored."
      ko: 컨트롤러는 *워치*(watch) 요청을 열어 두고, kube-apiserver는 저장된 변경을 그리로 보냅니다.
      ja: コントローラーは*Watch*というリクエストを開いたままにし、kube-apiserverが保存済みの変更をそこへ送ります。
  actions:
  - run: kubectl apply -f web.yaml
    cel: size(keys("/registry/pods/default/web-")) > 1
  - find: {write: {key: /registry/replicasets/default/web-*, verb: created}}
    text:
      en: Select the write that links yours to the creation of the Pods
      ko: 직접 한 쓰기와 파드 생성 사이를 잇는 쓰기를 선택하세요
      ja: 自分の書き込みとPodの作成をつなぐ書き込みを選択してください
    wrong:
    - find: {write: {key: /registry/deployments/default/web, verb: created}}
      why:
        en: That is your own write. No Pod names it as its cause.
        ko: 직접 한 쓰기입니다. 파드가 생성된 직접적인 원인은 아닙니다.
        ja: それは自分の書き込みです。Podが作成された直接の原因ではありません。
    - find: {write: {key: /registry/pods/default/web-*, verb: created}}
      why:
        en: That is the creation of a Pod. Look at what caused it.
        ko: 파드를 생성한 쓰기입니다. 그 원인을 살펴보세요.
        ja: それはPodの作成です。その原因を見てください。
    - find: {write: {key: /registry/deployments/default/web, verb: updated-status}}
      why:
        en: That only reports progress in the Deployment's `status`.
        ko: 디플로이먼트의 `status` 필드에 진행 상황을 보고한 쓰기일 뿐입니다.
        ja: Deploymentの`status`に進捗を報告しただけの書き込みです。
    hints:
    - en: Select the first write of a Pod, and follow its cause back.
      ko: 파드의 첫 쓰기를 선택하고 그 원인을 거슬러 올라가세요.
      ja: Podの最初の書き込みを選択し、その原因をたどってください。
  keep:
  - &running
    text: {en: Every component is running, ko: 모든 컴포넌트가 실행 중임, ja: すべてのコンポーネントが動いている}
    cel: <<stopped>> == []
    lost: &stopped
      en: 'Paused or stopped: {<<stopped>>}'
      ko: '일시 정지되었거나 중지됨: {<<stopped>>}'
      ja: '一時停止中または停止中: {<<stopped>>}'
  - &web
    text: {en: "`web` has not been deleted", ko: "`web` 디플로이먼트를 삭제하지 않음", ja: "`web`を削除していない"}
    cel: <<web>> != null || !changes.exists(c, c.key == "/registry/deployments/default/web")
    lost: {en: The Deployment `web` has been deleted., ko: "`web` 디플로이먼트가 삭제되었습니다.", ja: Deployment `web`が削除されました。}
  - &two
    text: {en: "`web` asks for two Pods", ko: "`web` 디플로이먼트가 파드 2개를 요청함", ja: "`web`がPodを2個求めている"}
    cel: <<web>> == null || <<web>>.spec.replicas == 2
    lost:
      en: "`replicas` is no longer 2, and a later step adds the third Pod."
      ko: "`replicas` 값이 2가 아닙니다. 세 번째 파드는 뒤의 스텝에서 추가합니다."
      ja: "`replicas`が2ではなくなりました。3個目のPodは、後のステップで追加します。"
  claims: ['selected.writer == "deployment-controller" && selected.origin == "watch"']
  evidence: {write: {revision: "{selected.revision}"}, part: causes}
  after:
    en: Its response was a ReplicaSet, which asks for identical Pods. Another controller saw that, and created them.
    ko: 컨트롤러는 동일한 파드 여러 개를 요청하는 레플리카셋을 만들었습니다. 이를 본 다른 컨트롤러가 파드를 생성했습니다.
    ja: コントローラーは、同一のPodを複数求めるReplicaSetを作りました。それを見た別のコントローラーが、Podを作成しました。
- title: {en: Who chooses the node?, ko: 노드는 누가 고를까요?, ja: ノードを選ぶもの}
  text:
    en: A Pod runs on a node, one of the cluster's machines. But a new Pod is stored without one.
    ko: 파드는 클러스터의 머신인 노드에서 실행됩니다. 그런데 새 파드는 노드가 정해지지 않은 채 저장됩니다.
    ja: Podは、クラスターのマシンであるノードで動きます。しかし、新しいPodはノードが未定のまま保存されます。
  stage: {view: changes}
  actions:
  - find: {write: {verb: bound}}
    text:
      en: Select a write that gives a Pod its node
      ko: 파드에 노드를 정해 주는 쓰기를 선택하세요
      ja: Podのノードを決める書き込みを選択してください
    wrong:
    - find: {write: {key: /registry/pods/default/web-*, verb: created}}
      why:
        en: That write created the Pod, which has no node yet.
        ko: 파드를 생성한 쓰기입니다. 아직 노드가 정해지지 않았습니다.
        ja: Podを作成した書き込みです。ノードはまだ決まっていません。
    - find: {write: {key: /registry/pods/default/web-*, writer: kubelet}}
      why:
        en: That is a status report from the node, which had already been chosen.
        ko: 노드가 보낸 상태 보고입니다. 노드는 그 전에 정해졌습니다.
        ja: ノードからの状態の報告です。ノードは、その前に決まっています。
    hints:
    - en: Go through the writes of one Pod, and look for `nodeName`.
      ko: 파드 하나의 쓰기를 차례로 보며 `nodeName` 필드를 찾으세요.
      ja: 1個のPodの書き込みを順に見て、`nodeName`を探してください。
  keep: [*running, *web, *two]
  claims: ['selected.writer == "kube-scheduler"']
  evidence: {write: {revision: "{selected.revision}"}, field: spec.nodeName}
  after:
    en: kube-scheduler saw a Pod without a node, and wrote its choice into `spec.nodeName` at revision {selected.revision}. It did not contact the node.
    ko: kube-scheduler가 노드 없는 파드를 보고, 고른 노드를 리비전 {selected.revision}에서 `spec.nodeName` 필드에 기록했습니다. 노드에는 연락하지 않았습니다.
    ja: kube-schedulerはノードのないPodを見つけ、選んだノードをリビジョン{selected.revision}で`spec.nodeName`に書き込みました。ノードには連絡していません。
- title: {en: What if the scheduler is away?, ko: 스케줄러가 멈추면 어떻게 될까요?, ja: スケジューラーが止まったら}
  text:
    en: kube-scheduler is a separate program, and can stop while the others keep running.
    ko: kube-scheduler는 별도의 프로그램이라 혼자만 멈출 수도 있습니다.
    ja: kube-schedulerは独立したプログラムで、単独で止まることがあります。
  stage: {view: changes}
  predict:
    question:
      en: You ask for a third Pod while kube-scheduler is paused. What happens?
      ko: kube-scheduler가 멈춘 동안 세 번째 파드를 요청하면 어떻게 될까요?
      ja: kube-schedulerの停止中に3個目のPodを求めると、どうなるでしょうか。
    options:
    - {en: The command fails, ko: 명령이 실패함, ja: コマンドが失敗する}
    - {en: "The Pod is stored, and waits", ko: 파드가 저장된 뒤 대기함, ja: Podが保存され、待機する}
    - {en: No Pod is created, ko: 파드가 생성되지 않음, ja: Podは作成されない}
    right: 2
    why:
      en: No component calls the scheduler, so nothing fails. The chain stops at a `Pending` Pod.
      ko: 스케줄러를 호출하는 컴포넌트가 없으니 실패도 없습니다. 파드가 `Pending` 상태로 남을 뿐입니다.
      ja: スケジューラーを呼び出すものはないため、何も失敗しません。連鎖は`Pending`のPodで止まります。
  actions:
  - control: {fault: pause, member: kube-scheduler}
    text: {en: Pause kube-scheduler, ko: kube-scheduler를 일시 정지하세요, ja: kube-schedulerを一時停止してください}
    cel: '"kube-scheduler" in <<stopped>>'
  - goal: size(<<pods>>) == 3 && <<pods>>.exists(p, !has(p.spec.nodeName)) && "kube-scheduler" in <<stopped>>
    text: {en: Scale `web` to three replicas, ko: "`web`의 레플리카를 3개로 늘리세요", ja: "`web`のレプリカを3個に増やしてください"}
    unmet:
      en: If you have resumed kube-scheduler, pause it again first.
      ko: kube-scheduler를 재개했다면 먼저 다시 일시 정지하세요.
      ja: kube-schedulerを再開した場合は、先にもう一度一時停止してください。
    hints:
    - en: Change `replicas` in `web.yaml`, and apply the file again.
      ko: "`web.yaml` 파일의 `replicas` 값을 바꿔 다시 적용하세요."
      ja: "`web.yaml`の`replicas`を変えて、もう一度適用してください。"
    - en: Or run `kubectl scale deployment web --replicas=3`.
      ko: 또는 `kubectl scale deployment web --replicas=3` 명령을 실행하세요.
      ja: または、`kubectl scale deployment web --replicas=3`を実行してください。
    solution: [kubectl scale deployment web --replicas=3]
  - run: kubectl get pods
    cel: new_requests.exists(r, r.resource == "pods" && r.code == 200) && <<pods>>.exists(p, !has(p.spec.nodeName))
    unmet:
      en: List the Pods while the third one has no node.
      ko: 세 번째 파드에 노드가 없는 동안 파드 목록을 조회하세요.
      ja: 3個目のPodにノードがない間に、Podの一覧を取得してください。
  keep:
  - &others
    text: {en: The other components are running, ko: 다른 컴포넌트는 실행 중임, ja: ほかのコンポーネントは動いている}
    cel: <<stopped>>.all(name, name == "kube-scheduler")
    lost: *stopped
  - *web
  - text: {en: The third Pod has no node, ko: 세 번째 파드에 노드가 없음, ja: 3個目のPodにノードがない}
    cel: size(<<pods>>.filter(p, has(p.spec.nodeName))) <= 2
    lost:
      en: A third Pod already has a node, so it cannot show what happens without kube-scheduler.
      ko: 세 번째 파드에 이미 노드가 정해져서, kube-scheduler가 없을 때의 동작을 볼 수 없습니다.
      ja: 3個目のPodのノードがすでに決まったため、kube-schedulerがないときの動作を確かめられません。
  claims: ['<<pods>>.exists(p, p.status.phase == "Pending")']
  evidence: {output: Pending}
- title: {en: Who tells the node?, ko: 노드에는 누가 알릴까요?, ja: ノードに知らせるもの}
  text:
    en: On each node, a program called the kubelet starts the containers of its Pods. (In this simulation, no container really runs.)
    ko: 각 노드에서는 kubelet이라는 프로그램이 파드의 컨테이너를 시작합니다. 이 시뮬레이션에서는 컨테이너가 실제로 실행되지는 않습니다.
    ja: 各ノードでは、kubeletというプログラムがPodのコンテナを起動します。このシミュレーションでは、コンテナは実際には動きません。
  stage: {view: changes}
  sequence: true
  remember:
    pod: '"/registry/pods/default/" + <<pods>>.filter(p, !has(p.spec.nodeName))[0].metadata.name'
  actions:
  - control: {fault: resume, member: kube-scheduler}
    text: {en: Resume kube-scheduler, ko: kube-scheduler를 재개하세요, ja: kube-schedulerを再開してください}
    cel: changes.exists(c, c.key == was.pod && c.writer == "kubelet")
  - find: {write: {key: "{was.pod}", revision: '{changes.filter(c, c.key == was.pod && c.writer == "kubelet")[0].revision}'}}
    text:
      en: Select the first sign that the node knows of the new Pod
      ko: 노드가 새 파드를 알게 되었음을 보여 주는 첫 쓰기를 선택하세요
      ja: ノードが新しいPodを知ったと分かる、最初の書き込みを選択してください
    wrong:
    - find: {write: {key: "{was.pod}", verb: bound}}
      why:
        en: That is the scheduler's choice. It does not show that the node has received it.
        ko: 스케줄러가 노드를 고른 쓰기입니다. 노드가 이를 받았는지는 알 수 없습니다.
        ja: スケジューラーがノードを選んだ書き込みです。ノードに届いたかどうかは分かりません。
    - find: {write: {key: "{was.pod}", verb: created}}
      why:
        en: The Pod had no node then, so no kubelet received it.
        ko: 이때는 파드에 노드가 없었으므로 어느 kubelet도 받지 않았습니다.
        ja: この時点ではPodにノードがなく、どのkubeletにも届いていません。
    hints:
    - en: It is the Pod's next write after the scheduler's.
      ko: 그 파드에서 스케줄러의 쓰기 바로 다음 쓰기입니다.
      ja: そのPodで、スケジューラーの次に行われた書き込みです。
  keep:
  - *others
  - text: {en: The new Pod exists, ko: 새 파드가 있음, ja: 新しいPodが存在する}
    cel: key(was.pod) != null
    lost:
      en: The Pod that was waiting for a node has been deleted.
      ko: 노드를 기다리던 파드가 삭제되었습니다.
      ja: ノードを待っていたPodが削除されました。
  claims:
  - selected.origin == "watch"
  - changes.exists(c, c.revision in selected.causes && c.writer == "kube-scheduler")
  evidence: {write: {revision: "{selected.revision}"}, part: causes}
  after:
    en: Nothing called the kubelet. It watches the Pods whose `nodeName` is its own node, whoever set it. So the scheduler's write reached it as a *watch event*.
    ko: kubelet을 호출한 컴포넌트는 없습니다. kubelet은 누가 설정했든 `nodeName` 값이 자기 노드인 파드를 워치하므로, 스케줄러의 쓰기를 *워치 이벤트*로 받았습니다.
    ja: kubeletを呼び出したものはありません。kubeletは、誰が設定したかによらず`nodeName`が自分のノードであるPodをWatchしているため、スケジューラーの書き込みが*Watchイベント*として届きました。
also:
- step: 3
  moves:
  - {fault: pause, member: kube-scheduler}
  - "sed -i 's/replicas: 2/replicas: 3/' web.yaml && kubectl apply -f web.yaml"
  - {sleep: 1s}
  - kubectl get pods -o wide
refused:
# A Pod that does not belong to the Deployment.
- step: 3
  goal: 2
  moves: [{fault: pause, member: kube-scheduler}, kubectl run web-3 --image=nginx]
# The scheduler is still running.
- {step: 3, keep: 3, moves: [kubectl scale deployment web --replicas=3, {sleep: 1s}]}
