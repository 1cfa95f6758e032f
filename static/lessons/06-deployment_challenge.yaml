format: 1
id: deployment-challenge
challenge: true
follows: deployment
title: {en: Run Pods without the scheduler, ko: 스케줄러 없이 파드 실행하기, ja: スケジューラーなしでPodを動かす}
track: storage
essential: true
minutes: 4
variables:
- {name: sale, kind: choice, default: sale, choices: [sale, coupons, gifts]}
- {name: node, kind: choice, default: node-2, choices: [node-2, node-1]}
expressions:
  checkout: objects("pods", "default").filter(p, p.metadata.name == "checkout")
  placed: objects("pods", "default").exists(p, p.metadata.name == "checkout" && has(p.spec.nodeName) && p.spec.nodeName == "<<node>>")
  left: objects("pods", "default").filter(p, p.metadata.name.startsWith("<<sale>>-"))
  wanted: objects("deployments.apps", "default").filter(d, d.metadata.name == "<<sale>>").map(d, d.spec.replicas).sum()
world: {members: 1, nodes: 2, apiserver_flags: --etcd-compaction-interval=0}
files:
  ~/pod.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: checkout
    spec:
      containers:
      - name: app
        image: nginx:1.29
setup:
- kubectl create deployment <<sale>> --image=nginx --replicas=2
- {sleep: 10s}
- {fault: pause, member: kube-scheduler}
commands:
- kubectl get pods
- kubectl get pod NAME -o yaml | grep WORD
- kubectl delete pod NAME
- kubectl scale deployment NAME --replicas=N
steps:
- title: {en: Your turn, ko: 직접 해 보기, ja: やってみましょう}
  text:
    en: The sale is over, so remove the Pods of the Deployment `<<sale>>`. Then start the checkout from `pod.yaml`. The scheduler is out of service, so do its work in the file.
    ko: 할인 행사가 끝났으니 `<<sale>>` 디플로이먼트의 파드를 없애세요. 그리고 `pod.yaml` 파일로 `checkout` 파드를 시작하세요. 스케줄러가 멈춰 있으므로, 스케줄러가 채우던 값을 파일에 직접 적어야 합니다.
    ja: セールが終わったため、Deployment `<<sale>>`のPodをなくしてください。次に、`pod.yaml`でレジのPodを起動してください。スケジューラーは使えないため、スケジューラーが設定するはずの値をファイルに書いてください。
  stage: {view: overview, tab: keys, key: /registry/pods/default/, field: spec.nodeName, open: ~/pod.yaml}
  goals:
  - text: {en: "`<<sale>>` has no Pods, and gets no new ones", ko: "`<<sale>>`의 파드가 없고, 새로 생기지도 않음", ja: "`<<sale>>`のPodがなく、新しく作られることもない"}
    cel: <<left>> == [] && <<wanted>> == 0
    now: {en: "it has {size(<<left>>)}.", ko: "파드가 {size(<<left>>)}개 있습니다.", ja: "Podは{size(<<left>>)}個あります。"}
  - text: {en: "`checkout` runs on `<<node>>`", ko: "`checkout` 파드가 `<<node>>`에서 실행 중임", ja: "`checkout`が`<<node>>`で動いている"}
    cel: <<placed>> && <<checkout>>[0].status.phase == "Running" && running_pods.exists(r, r.name == "checkout")
    now:
      en: '{string(<<checkout>> == [] ? "it is not stored." : "it is " + <<checkout>>[0].status.phase + ".")}'
      ko: '{string(<<checkout>> == [] ? "파드가 없습니다." : <<checkout>>[0].status.phase + " 상태입니다.")}'
      ja: '{string(<<checkout>> == [] ? "Podがありません。" : "状態は" + <<checkout>>[0].status.phase + "です。")}'
  keep:
  - text: {en: "`<<sale>>` is kept for next year", ko: "`<<sale>>` 디플로이먼트는 내년을 위해 남겨 둠", ja: "`<<sale>>`は来年のために残しておく"}
    cel: readable("/registry/deployments/default/<<sale>>")
    lost:
      en: It has been deleted. It could ask for zero Pods instead.
      ko: 디플로이먼트가 삭제되었습니다. 삭제하지 않고도 파드를 0개로 줄일 수 있습니다.
      ja: Deploymentが削除されました。削除しなくても、Podは0個にできます。
  - text: {en: The scheduler stays suspended, ko: 스케줄러는 멈춘 채로 둠, ja: スケジューラーは止めたままにする}
    cel: >-
      processes.exists(p, p.name == "kube-scheduler" && !p.running)
      && !changes.exists(c, c.writer == "kube-scheduler" && c.key == "/registry/pods/default/checkout")
    lost: {en: It has been resumed., ko: 스케줄러가 재개되었습니다., ja: スケジューラーが再開されました。}
  advice:
  - when: <<checkout>> != [] && !<<placed>>
    text:
      en: "`checkout` is not on `<<node>>`, and apply cannot change a stored Pod's node. Delete the Pod, correct the file, and apply again."
      ko: "`checkout` 파드가 `<<node>>`에 있지 않습니다. 이미 저장된 파드의 노드는 적용으로 바꿀 수 없습니다. 파드를 삭제하고, 파일을 고쳐 다시 적용하세요."
      ja: "`checkout`は`<<node>>`にありません。保存済みのPodのノードは、適用では変更できません。Podを削除し、ファイルを直して適用し直してください。"
  - when: last_command.exists(c, c.line.contains("kubectl apply") && c.status != 0)
    text:
      en: The field `nodeName` belongs directly below `spec:`, indented like `containers:`.
      ko: "`nodeName` 필드는 `spec:` 바로 아래에, `containers:` 줄과 같은 들여쓰기로 쓰세요."
      ja: "`nodeName`は`spec:`のすぐ下に、`containers:`と同じインデントで書いてください。"
  - when: <<wanted>> > 0 && new_requests.exists(r, r.resource == "pods" && r.verb == "DELETE" && r.name.startsWith("<<sale>>-"))
    text:
      en: A controller replaces each Pod that you delete. Change the number that `<<sale>>` asks for.
      ko: 파드를 삭제하면 컨트롤러가 새로 만듭니다. `<<sale>>` 디플로이먼트에 지정된 파드 수를 바꾸세요.
      ja: Podを削除しても、コントローラーが作り直します。`<<sale>>`に指定されたPodの数を変更してください。
  hints:
  - en: You can scale to zero. The scheduler only sets `nodeName` in a Pod's `spec`, and your file can do that too.
    ko: 파드는 0개로도 줄일 수 있습니다. 스케줄러는 파드의 `spec` 아래에 `nodeName` 필드를 쓸 뿐이며, 이 필드는 파일에도 쓸 수 있습니다.
    ja: Podは0個にも減らせます。スケジューラーはPodの`spec`に`nodeName`を設定するだけで、これはファイルにも書けます。
  - en: "Run `kubectl scale deployment <<sale>> --replicas=0`. Add `nodeName: <<node>>` above `containers:`, and apply."
    ko: "`kubectl scale deployment <<sale>> --replicas=0` 명령을 실행하세요. `containers:` 위에 `nodeName: <<node>>` 줄을 추가하고 적용하세요."
    ja: "`kubectl scale deployment <<sale>> --replicas=0`を実行します。`containers:`の上に`nodeName: <<node>>`を追加し、適用してください。"
solution:
- - &zero kubectl scale deployment <<sale>> --replicas=0
  - &placed
    file: ~/pod.yaml
    text: "apiVersion: v1\nkind: Pod\nmetadata:\n  name: checkout\nspec:\n  nodeName: <<node>>\n  containers:\n  - name: app\n    image: nginx:1.29\n"
  - &apply kubectl apply -f pod.yaml
also:
- moves: [*apply, *placed, *apply, kubectl delete pod checkout, *apply, *zero]
refused:
- {goal: 1, moves: [kubectl delete pods -l app=<<sale>>]}
- {goal: 2, moves: [*zero, *apply, *placed, *apply]}
- goal: 2
  moves:
  - *zero
  - {file: ~/pod.yaml, text: "apiVersion: v1\nkind: Pod\nmetadata:\n  name: checkout\nspec:\n  containers:\n  - name: app\n    image: nginx:1.29\n    nodeName: <<node>>\n"}
  - *apply
- {keep: 1, moves: [kubectl delete deployment <<sale>>]}
- {keep: 2, moves: [{fault: resume, member: kube-scheduler}]}
recap:
  points:
  - en: Controllers, the scheduler and kubelets never call each other. Each watches the API server, and responds with its own writes.
    ko: 컨트롤러, 스케줄러, kubelet은 서로를 호출하지 않습니다. 각자 API 서버를 지켜보다가 변경이 생기면 필요한 내용을 씁니다.
    ja: コントローラー、スケジューラー、kubeletは、互いを呼び出しません。それぞれがAPIサーバーを監視し、変更があれば必要な書き込みを行います。
  - en: Choosing a node yourself skips the scheduler's checks, so keep it for emergencies.
    ko: 노드를 직접 고르면 스케줄러의 검사를 건너뛰므로 비상시에만 쓰세요.
    ja: ノードを自分で選ぶとスケジューラーの検査を通らないため、緊急時だけにしてください。
  commands:
  - kubectl get deployments,replicasets,pods
  - kubectl scale deployment NAME --replicas=N
  review:
    question:
      en: Until when can etcdctl read a Pod that was just deleted?
      ko: 방금 삭제된 파드는 etcdctl로 언제까지 읽을 수 있을까요?
      ja: 削除されたばかりのPodは、etcdctlでいつまで読み込めるでしょうか。
    options:
    - {en: Until a compaction, ko: 컴팩션 전까지, ja: コンパクションまで}
    - {en: Until the next write, ko: 다음 쓰기 전까지, ja: 次の書き込みまで}
    - {en: Forever, ko: 언제까지나, ja: いつまでも}
    right: 1
    why:
      en: Its old revisions remain until a compaction discards them.
      ko: 이전 리비전은 컴팩션으로 버려질 때까지 남습니다.
      ja: 古いリビジョンは、コンパクションで破棄されるまで残ります。
