format: 1
id: deployment
title: {en: From a Deployment to running Pods, ko: 디플로이먼트에서 파드 실행까지, ja: DeploymentからPodの起動まで}
track: storage
minutes: 7
question:
  en: When you create a Deployment, which component tells the node to start a Pod?
  ko: 디플로이먼트를 생성하면 어느 컴포넌트가 노드에 파드를 시작하라고 지시할까요?
  ja: Deploymentを作成すると、どのコンポーネントがノードにPodの起動を指示するでしょうか。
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
    en: "`web.yaml` is a Deployment that asks for two Pods."
    ko: "`web.yaml` 파일은 파드 2개를 요청하는 디플로이먼트입니다."
    ja: "`web.yaml`は、Pod 2個を求めるDeploymentです。"
  stage: {view: changes, open: ~/web.yaml}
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
    hints:
    - en: Select the first write of a Pod, and follow its cause back.
      ko: 파드의 첫 쓰기를 선택하고 그 원인을 거슬러 올라가세요.
      ja: Podの最初の書き込みを選択し、その原因をたどってください。
  evidence: {write: {key: /registry/replicasets/default/web-*, verb: created}, part: causes}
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
    hints:
    - en: Go through the writes of one Pod, and look for `nodeName`.
      ko: 파드 하나의 쓰기를 차례로 보며 `nodeName` 필드를 찾으세요.
      ja: 1個のPodの書き込みを順に見て、`nodeName`を探してください。
  evidence: {write: {revision: "{selected.revision}"}, field: spec.nodeName}
  after:
    en: kube-scheduler saw a Pod without a node, and wrote its choice into the Pod at revision {selected.revision}. It did not contact the node.
    ko: kube-scheduler가 노드 없는 파드를 보고, 고른 노드를 리비전 {selected.revision}에서 파드에 기록했습니다. 노드에는 연락하지 않았습니다.
    ja: kube-schedulerはノードのないPodを見つけ、選んだノードをリビジョン{selected.revision}でPodに書き込みました。ノードには連絡していません。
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
  - goal: object("deployments.apps", "default", "web").status.replicas == 3
    text: {en: Scale `web` to three replicas, ko: "`web`의 레플리카를 3개로 늘리세요", ja: "`web`のレプリカを3個に増やしてください"}
    unmet: {en: "`web` does not have three Pods yet.", ko: "`web`의 파드가 아직 3개가 아닙니다.", ja: "`web`のPodは、まだ3個ではありません。"}
    hints:
    - en: Use `kubectl scale`, or change `replicas` in `web.yaml` and apply it.
      ko: "`kubectl scale` 명령을 쓰거나, `web.yaml` 파일의 `replicas` 값을 바꿔 적용하세요."
      ja: "`kubectl scale`を使うか、`web.yaml`の`replicas`を変えて適用してください。"
    - en: "`kubectl scale deployment web` takes `--replicas`."
      ko: "`kubectl scale deployment web` 명령에 `--replicas` 플래그를 지정하세요."
      ja: "`kubectl scale deployment web`に`--replicas`を指定してください。"
    solution: [kubectl scale deployment web --replicas=3]
  - run: kubectl get pods
    cel: new_commands.exists(c, c.output.contains("Pending"))
    unmet:
      en: If you scaled while the scheduler was running, restart the step.
      ko: 스케줄러가 동작하는 중에 레플리카를 늘렸다면 스텝을 다시 시작하세요.
      ja: スケジューラーの動作中にレプリカを増やした場合は、ステップをやり直してください。
  evidence: {output: Pending}
- title: {en: Who tells the node?, ko: 노드에는 누가 알릴까요?, ja: ノードに知らせるもの}
  text:
    en: On each node, a program called the kubelet starts the containers of its Pods. (In this simulation, no container really runs.)
    ko: 각 노드에서는 kubelet이라는 프로그램이 파드의 컨테이너를 시작합니다. 이 시뮬레이션에서는 컨테이너가 실제로 실행되지는 않습니다.
    ja: 各ノードでは、kubeletというプログラムがPodのコンテナを起動します。このシミュレーションでは、コンテナは実際には動きません。
  stage: {view: changes}
  remember:
    pod: keys("/registry/pods/").filter(k, keys("/registry/pods/").all(other, key(other).create_revision <= key(k).create_revision))[0]
  actions:
  - control: {fault: resume, member: kube-scheduler}
    text: {en: Resume kube-scheduler, ko: kube-scheduler를 재개하세요, ja: kube-schedulerを再開してください}
    cel: changes.exists(c, c.key == was.pod && c.writer == "kubelet")
  - find: {write: {key: "{was.pod}", revision: '{changes.filter(c, c.key == was.pod && c.writer == "kubelet")[0].revision}'}}
    text:
      en: Select the first sign that the node knows of the new Pod
      ko: 노드가 새 파드를 알게 되었음을 보여 주는 첫 쓰기를 선택하세요
      ja: ノードが新しいPodを知ったと分かる、最初の書き込みを選択してください
    hints:
    - en: It is the Pod's next write after the scheduler's.
      ko: 그 파드에서 스케줄러의 쓰기 바로 다음 쓰기입니다.
      ja: そのPodで、スケジューラーの次に行われた書き込みです。
  evidence: {write: {revision: "{selected.revision}"}, part: causes}
  after:
    en: Nothing called the kubelet. It watches the Pods whose `nodeName` is its own node, so the scheduler's write reached it as a *watch event*.
    ko: kubelet을 호출한 컴포넌트는 없습니다. kubelet은 `nodeName` 값이 자기 노드인 파드를 워치하므로, 스케줄러의 쓰기를 *워치 이벤트*로 받았습니다.
    ja: kubeletを呼び出したものはありません。kubeletは`nodeName`が自分のノードであるPodをWatchしているため、スケジューラーの書き込みが*Watchイベント*として届きました。
- title: {en: What if a Pod vanishes?, ko: 파드가 사라지면 어떻게 될까요?, ja: Podが消えたら}
  text:
    en: etcdctl bypasses kube-apiserver. Do not delete keys this way in a real cluster.
    ko: etcdctl은 kube-apiserver를 거치지 않습니다. 실제 클러스터에서는 이렇게 키를 삭제하지 마세요.
    ja: etcdctlはkube-apiserverを通りません。実際のクラスターでは、この方法でキーを削除しないでください。
  stage: {view: changes}
  remember:
    pods: keys("/registry/pods/default/web-")
  predict:
    question:
      en: You delete a Pod's key directly in etcd. What happens?
      ko: etcd에서 파드의 키를 직접 삭제하면 어떻게 될까요?
      ja: etcdでPodのキーを直接削除すると、どうなるでしょうか。
    options:
    - {en: A Pod with a new name appears, ko: 새 이름의 파드가 생김, ja: 別の名前のPodができる}
    - {en: The kubelet stores the same Pod again, ko: kubelet이 같은 파드를 다시 저장함, ja: kubeletが同じPodを保存し直す}
    - {en: Its last revision is restored, ko: 마지막 리비전이 복원됨, ja: 最後のリビジョンが復元される}
    right: 1
    why:
      en: Watch events start in etcd, whoever writes. The ReplicaSet's controller counted too few Pods, and created another.
      ko: 누가 쓰든 워치 이벤트는 etcd에서 시작됩니다. 레플리카셋 컨트롤러가 파드가 모자란 것을 보고 하나를 새로 생성했습니다.
      ja: 誰が書き込んでも、Watchイベントはetcdから始まります。ReplicaSetのコントローラーがPodの不足に気付き、新しく1個作成しました。
  actions:
  - run: etcdctl del {was.pods[0]}
    cel: was.pods.exists(k, key(k) == null) && keys("/registry/pods/default/web-").exists(k, !(k in was.pods))
  - find: {write: {verb: created, key: '{keys("/registry/pods/default/web-").filter(k, !(k in was.pods))[0]}'}}
    text:
      en: Select the write that makes up for the loss
      ko: 사라진 파드를 보충하는 쓰기를 선택하세요
      ja: 失われた分を補う書き込みを選択してください
    hints:
    - en: Look for a Pod whose name you have not seen yet.
      ko: 처음 보는 이름의 파드를 찾으세요.
      ja: 初めて見る名前のPodを探してください。
  evidence: {write: {revision: "{selected.revision}"}, part: causes}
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
