format: 1
id: deployment
title: {en: Controllers, ko: 컨트롤러, ja: コントローラー}
track: storage
essential: true
teaches: [conflict, scheduler, kubelet]
minutes: 6
question:
  en: Who turns a Deployment into Pods?
  ko: 디플로이먼트를 파드로 만드는 것은 누구일까요?
  ja: DeploymentからPodを作るのは誰？
expressions:
  web: objects("deployments.apps", "default").filter(d, d.metadata.name == "web")
  pods: objects("pods", "default").filter(p, p.metadata.name.startsWith("web-") && has(p.metadata.ownerReferences) && !has(p.metadata.deletionTimestamp))
  pending: objects("pods", "default").filter(p, p.metadata.name.startsWith("web-") && has(p.metadata.ownerReferences) && !has(p.spec.nodeName))
  stopped: processes.filter(p, !p.running).map(p, p.name)
  listed: new_requests.exists(r, r.resource == "pods" && r.verb == "GET" && r.code == 200)
world: {members: 1, nodes: 1, apiserver_flags: --etcd-compaction-interval=0}
steps:
- title: {en: Who creates the Pod?, ko: 파드는 누가 만들까요?, ja: Podを作るのは誰か}
  text:
    en: "Your shop needs its web server again. The picture has a row for each object, and a mark for each write. A hollow mark is a *conflict*: a write that came too late, and was not stored."
    ko: 상점에 다시 웹 서버가 필요합니다. 그림에서 행은 오브젝트를, 기호는 쓰기를 나타냅니다. 속이 빈 기호는 다른 쓰기보다 늦어 저장되지 않은 쓰기, 즉 *충돌*입니다.
    ja: ショップには、再びWebサーバーが必要です。図の行はオブジェクトを、印は書き込みを表します。白抜きの印は*競合*で、別の書き込みに先を越されて保存されなかったものです。
  caption:
    en: The shop needs a web server. We create only a Deployment.
    ko: 상점에 웹 서버가 필요합니다. 디플로이먼트만 생성합니다.
    ja: ショップにウェブサーバーが必要です。作成するのはDeploymentだけです。
  figure: &pods {view: overview, tab: keys, key: /registry/pods/default/, field: status.phase}
  stage: {view: changes}
  actions:
  - goal: <<pods>>.exists(p, p.status.phase == "Running")
    text:
      en: Create a Deployment named `web`. In the tour, that was `kubectl create deployment NAME --image=nginx`.
      ko: "`web` 디플로이먼트를 생성하세요. 둘러보기에서 쓴 명령은 `kubectl create deployment NAME --image=nginx`입니다."
      ja: "`web`という名前のDeploymentを作成してください。ツアーで使ったコマンドは、`kubectl create deployment NAME --image=nginx`です。"
    caption:
      en: Each row is an object, and each filled mark a write.
      ko: 행 하나는 오브젝트, 색이 채워진 표시 하나는 쓰기입니다.
      ja: 各行はオブジェクト、塗りつぶされた印は書き込みを表します。
    figure: &writes {view: changes}
    hints:
    - en: Run `kubectl create deployment web --image=nginx`.
      ko: "`kubectl create deployment web --image=nginx` 명령을 실행하세요."
      ja: "`kubectl create deployment web --image=nginx`を実行してください。"
    solution: &create [kubectl create deployment web --image=nginx]
    taps:
    - {text: {en: Create `web`, ko: "`web` 생성", ja: "`web`を作成"}, moves: *create}
  - find: {write: {key: /registry/pods/default/web-*, verb: created}}
    text:
      en: Select the write that created the Pod, and read who made it
      ko: 파드를 생성한 쓰기를 선택하고, 누가 썼는지 읽어 보세요
      ja: Podを作成した書き込みを選択し、誰が書いたかを見てください
    caption:
      en: Which write created the Pod, and who made it?
      ko: 파드를 생성한 쓰기는 어느 것이고, 누가 썼을까요?
      ja: Podを作成した書き込みはどれで、誰が書いたでしょうか。
    hints:
    - {en: It is the first mark in the Pod's row., ko: 파드 행의 첫 번째 기호입니다., ja: Podの行の最初の印です。}
    wrong:
    - find: [{write: {key: /registry/deployments/*}}, {write: {key: /registry/replicasets/*}}]
      why:
        en: That is another object. Look in the Pod's row.
        ko: 다른 오브젝트의 쓰기입니다. 파드의 행을 보세요.
        ja: それは別のオブジェクトです。Podの行を見てください。
  keep:
  - &running
    text: {en: Every program is running, ko: 모든 프로그램이 실행 중임, ja: すべてのプログラムが動いている}
    cel: <<stopped>> == []
    lost:
      en: 'Resume {<<stopped>>}.'
      ko: '재개해야 할 프로그램: {<<stopped>>}'
      ja: '{<<stopped>>}を再開してください。'
  - &web
    text: {en: "`web` stays stored", ko: "`web` 디플로이먼트가 유지됨", ja: "`web`が残っている"}
    cel: <<web>> != [] || !changes.exists(c, c.key == "/registry/deployments/default/web")
    lost: {en: It has been deleted., ko: 디플로이먼트가 삭제되었습니다., ja: Deploymentが削除されました。}
  claims:
  - selected.writer == "replicaset-controller" && selected.origin == "watch"
  - changes.exists(c, c.revision in selected.causes && c.writer == "deployment-controller")
  evidence: {write: {revision: "{selected.revision}"}, part: causes}
  after:
    en: One controller saw your Deployment, and wrote a ReplicaSet, which asks for a number of Pods. Another saw that, and created the Pod.
    ko: 한 컨트롤러가 디플로이먼트를 보고, 파드 개수를 유지하는 레플리카셋(ReplicaSet)을 만들었습니다. 다른 컨트롤러가 그것을 보고 파드를 생성했습니다.
    ja: あるコントローラーがDeploymentを見て、Podの数を指定するReplicaSetを作りました。それを見た別のコントローラーが、Podを作成しました。
- title: {en: What if you delete the Pod?, ko: 파드를 삭제하면 어떻게 될까요?, ja: Podを削除するとどうなるか}
  text:
    en: Controllers keep watching after their work is done.
    ko: 컨트롤러는 일을 마친 뒤에도 계속 지켜봅니다.
    ja: コントローラーは、処理を終えた後も変更を監視し続けます。
  caption:
    en: Controllers keep watching after their work is done.
    ko: 컨트롤러는 일을 마친 뒤에도 계속 지켜봅니다.
    ja: コントローラーは、仕事を終えた後も監視を続けます。
  figure: *pods
  stage: {view: changes}
  remember:
    names: <<pods>>.map(p, p.metadata.name)
  predict:
    question: {en: What follows the deletion?, ko: 삭제한 뒤에는 어떻게 될까요?, ja: 削除の後は、どうなるでしょうか。}
    options:
    - {en: The shop stays offline, ko: 상점이 계속 멈춰 있음, ja: ショップは止まったままになる}
    - {en: The same Pod comes back, ko: 같은 파드가 돌아옴, ja: 同じPodが戻ってくる}
    - {en: A new Pod appears, ko: 새 파드가 생김, ja: 新しいPodができる}
    right: 3
    why:
      en: The controller counted fewer Pods than you asked for, and created one with a new name.
      ko: 파드 수가 지정한 개수보다 적어지자 컨트롤러가 새 이름으로 하나를 생성했습니다.
      ja: Podが指定の数より少なくなったため、コントローラーが新しい名前で1個作成しました。
  actions:
  - run: kubectl delete pod {was.names[0]}
    typed: true
    text: {en: Delete the Pod., ko: 파드를 삭제하세요., ja: Podを削除してください。}
    figure: *writes
    cel: <<pods>>.exists(p, !(p.metadata.name in was.names)) && was.names.exists(name, key("/registry/pods/default/" + name) == null)
  - run: kubectl get pods
    typed: true
    text: {en: "List the Pods, and compare the names.", ko: 파드 목록을 조회해 이름을 비교하세요., ja: Podの一覧を表示して、名前を比べてください。}
    figure: *pods
    cel: <<listed>> && last_command.exists(c, !c.line.contains("delete") && c.output.contains("web-"))
  keep: [*running, *web]
  claims: ['size(<<pods>>) == size(was.names)']
  evidence: {output: web-}
- title: {en: What if one program stops?, ko: 프로그램 하나가 멈추면 어떻게 될까요?, ja: プログラムが1つ止まったら}
  text:
    en: A sale begins, and you need more Pods. The *scheduler* is the program that chooses a node, or machine, for each new Pod.
    ko: 할인 행사가 시작되어 파드가 더 필요합니다. *스케줄러*(scheduler)는 새 파드를 실행할 머신, 즉 노드를 고르는 프로그램입니다.
    ja: セールが始まり、Podを増やすことになりました。*スケジューラー*(scheduler)は、新しいPodを動かすマシン(ノード)を選ぶプログラムです。
  caption:
    en: The *scheduler* chooses a node for each new Pod.
    ko: "*스케줄러*는 새 파드마다 노드를 고릅니다."
    ja: "*スケジューラー*は、新しいPodごとにノードを選びます。"
  figure: *pods
  stage: {view: changes}
  predict:
    question:
      en: You ask for more Pods while the scheduler is suspended. What happens?
      ko: 스케줄러가 멈춘 동안 파드를 늘리면 어떻게 될까요?
      ja: スケジューラーのサスペンド中にPodを増やすと、どうなるでしょうか。
    options:
    - {en: "They are stored, and wait", ko: 파드가 저장된 뒤 대기함, ja: Podが保存され、待機する}
    - {en: The command fails, ko: 명령이 실패함, ja: コマンドが失敗する}
    - {en: No Pod is created, ko: 파드가 생성되지 않음, ja: Podは作成されない}
    right: 1
    why:
      en: Nobody calls the scheduler, so nothing fails. The new Pods stay `Pending`, without a node.
      ko: 스케줄러를 직접 호출하는 프로그램은 없으므로, 스케줄러가 멈춰도 명령은 성공합니다. 새 파드는 노드 없이 `Pending` 상태로 기다립니다.
      ja: スケジューラーを直接呼び出すプログラムはないため、コマンドは成功します。新しいPodは、ノードがないまま`Pending`で待ちます。
  actions:
  - goal: '"kube-scheduler" in <<stopped>>'
    text:
      en: Suspend the scheduler, with the menu "Suspend" above the picture
      ko: 그림 위의 ‘일시 중단’ 메뉴에서 스케줄러를 일시 중단하세요
      ja: 図の上の「サスペンド」メニューで、スケジューラーをサスペンドしてください
    caption:
      en: The scheduler is suspended.
      ko: 스케줄러가 일시 중단됩니다.
      ja: スケジューラーをサスペンドします。
    hints:
    - {en: Its name is `kube-scheduler`., ko: 이름은 `kube-scheduler`입니다., ja: 名前は`kube-scheduler`です。}
    solution: [&pause {fault: pause, member: kube-scheduler}]
  - run: kubectl scale deployment web --replicas=3
    typed: true
    text: {en: Ask for three Pods., ko: 파드를 3개로 늘리세요., ja: Podを3個に増やしてください。}
    caption:
      en: We ask for three Pods.
      ko: 파드 세 개를 요청합니다.
      ja: Podを3つ要求します。
    cel: <<pending>> != [] && "kube-scheduler" in <<stopped>>
  - goal: <<listed>> && last_command.exists(c, c.output.contains("Pending"))
    text: {en: List the Pods again, ko: 파드 목록을 다시 조회하세요, ja: もう一度、Podの一覧を表示してください}
    hints:
    - {en: Run `kubectl get pods`., ko: "`kubectl get pods` 명령을 실행하세요.", ja: "`kubectl get pods`を実行してください。"}
    solution: &list [kubectl get pods]
    taps:
    - {text: {en: List them, ko: 목록 조회, ja: 一覧を表示}, moves: *list}
  keep:
  - &others
    text: {en: The other programs are running, ko: 다른 프로그램은 실행 중임, ja: ほかのプログラムは動いている}
    cel: <<stopped>>.all(name, name == "kube-scheduler")
    lost:
      en: 'Resume {<<stopped>>.filter(name, name != "kube-scheduler")}.'
      ko: '재개해야 할 프로그램: {<<stopped>>.filter(name, name != "kube-scheduler")}'
      ja: '{<<stopped>>.filter(name, name != "kube-scheduler")}を再開してください。'
  - *web
  - text: {en: The new Pods have no node, ko: 새 파드에 노드가 없음, ja: 新しいPodにノードがない}
    cel: size(<<pods>>) - size(<<pending>>) <= size(was.names)
    lost:
      en: The scheduler was running, and chose one.
      ko: 스케줄러가 실행 중이어서 노드가 정해졌습니다.
      ja: スケジューラーが動いていたため、ノードが決まりました。
  claims: ['<<pending>> != [] && <<pending>>.all(p, p.status.phase == "Pending")']
  evidence: {output: Pending}
- title: {en: Who starts the Pods?, ko: 파드는 누가 시작할까요?, ja: Podを起動するのは誰か}
  text:
    en: Each node runs a *kubelet*, the program that starts its Pods and reports their status.
    ko: 노드마다 *kubelet*이라는 프로그램이 있어서, 그 노드의 파드를 시작하고 상태를 보고합니다.
    ja: 各ノードでは*kubelet*というプログラムが動き、そのノードのPodを起動して状態を報告します。
  caption:
    en: Each node runs a *kubelet*, which starts its Pods.
    ko: 노드마다 파드를 시작하는 *kubelet*이 있습니다.
    ja: 各ノードでは、Podを起動する*kubelet*が動いています。
  figure: *pods
  stage: {view: changes}
  remember:
    waiting: <<pending>>.map(p, "/registry/pods/default/" + p.metadata.name)
  actions:
  - goal: changes.exists(c, c.key in was.waiting && c.writer == "kubelet")
    text: {en: Resume the scheduler, ko: 스케줄러를 재개하세요, ja: スケジューラーを再開してください}
    caption:
      en: The scheduler resumes.
      ko: 스케줄러가 재개됩니다.
      ja: スケジューラーが再開します。
    figure: *writes
    hints:
    - en: Press "Resume kube-scheduler" above the picture.
      ko: 그림 위의 ‘kube-scheduler 재개’를 누르세요.
      ja: 図の上の「kube-schedulerを再開」を押してください。
    solution: [{fault: resume, member: kube-scheduler}]
  - find: {write: {key: /registry/pods/default/web-*, verb: bound}}
    text:
      en: Select the write that a kubelet was waiting for
      ko: kubelet이 기다리고 있던 쓰기를 선택하세요
      ja: kubeletが待っていた書き込みを選択してください
    caption:
      en: Which write was a kubelet waiting for?
      ko: kubelet은 어느 쓰기를 기다리고 있었을까요?
      ja: kubeletは、どの書き込みを待っていたでしょうか。
    hints:
    - en: In a Pod's row, it comes just before the kubelet's first write.
      ko: 파드의 행에서 kubelet의 첫 쓰기 바로 앞에 있습니다.
      ja: Podの行で、kubeletの最初の書き込みの直前にあります。
    wrong:
    - find: {write: {key: /registry/pods/default/web-*, verb: created}}
      why:
        en: The Pod had no node then, so no kubelet saw it.
        ko: 이때는 파드에 노드가 없어서 어느 kubelet도 보지 못했습니다.
        ja: この時点ではPodにノードがなく、どのkubeletにも届いていません。
    - find: {write: {key: /registry/pods/default/web-*, writer: kubelet}}
      why:
        en: That is the kubelet's own report. Look earlier.
        ko: kubelet 자신의 보고입니다. 더 앞을 보세요.
        ja: それはkubelet自身の報告です。もっと前を見てください。
  keep:
  - *others
  - text: {en: A waiting Pod stays stored, ko: 기다리던 파드가 유지됨, ja: 待機していたPodが残っている}
    cel: was.waiting.exists(k, key(k) != null)
    lost: {en: They have been deleted., ko: 모두 삭제되었습니다., ja: すべて削除されました。}
  claims:
  - selected.writer == "kube-scheduler"
  - changes.exists(c, selected.revision in c.causes && c.writer == "kubelet" && c.origin == "watch")
  evidence: {write: {revision: "{selected.revision}"}, field: spec.nodeName}
  after:
    en: The scheduler wrote a node's name into the Pod's `spec.nodeName`. That node's kubelet saw the write, and started the Pod.
    ko: 스케줄러는 파드의 `spec.nodeName` 필드에 노드 이름을 썼을 뿐입니다. 그 노드의 kubelet이 이 쓰기를 보고 파드를 시작했습니다.
    ja: スケジューラーは、Podの`spec.nodeName`にノードの名前を書き込んだだけです。そのノードのkubeletがこの書き込みを見て、Podを起動しました。
also:
- {step: 2, moves: [kubectl delete pods -l app=web, kubectl get po]}
- {step: 3, moves: [*pause, kubectl scale deploy/web --replicas 5, {sleep: 1s}, kubectl get pods -o wide]}
refused:
- {step: 2, keep: 2, moves: [kubectl delete deployment web]}
- {step: 3, keep: 1, moves: [{fault: pause, member: kube-controller-manager}]}
- {step: 3, keep: 3, moves: [kubectl scale deployment web --replicas=3, {sleep: 1s}]}
