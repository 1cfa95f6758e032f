format: 1
id: deployment
title:
  en: From a Deployment to running Pods
  ko: 디플로이먼트에서 파드 실행까지
  ja: DeploymentからPodの起動まで
track: reads
minutes: 12
question:
  en: When you create a Deployment, which component calls the kubelet?
  ko: 디플로이먼트를 생성하면 어느 컴포넌트가 kubelet을 호출할까요?
  ja: Deploymentを作成すると、どのコンポーネントがkubeletを呼び出すのでしょうか。
world: {members: 1, nodes: 1}
files:
  ~/web.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 1
      selector:
        matchLabels: {app: web}
      template:
        metadata:
          labels: {app: web}
        spec:
          schedulerName: manual # no scheduler has this name
          containers:
          - name: web
            image: nginx:1.29
  ~/bind.sh: |
    # Usage: sh bind.sh NODE
    # Binds the first Pod of web to NODE, with the request that kube-scheduler sends.
    node=${1:?usage: sh bind.sh NODE}
    pod=$(kubectl get pods -l app=web -o jsonpath='{.items[0].metadata.name}')
    kubectl create --raw "/api/v1/namespaces/default/pods/$pod/binding" -f - <<EOF
    {"apiVersion": "v1", "kind": "Binding", "metadata": {"name": "$pod"}, "target": {"kind": "Node", "name": "$node"}}
    EOF
    echo
steps:
# 1: one write, and a watch event
- text:
    en: "`web.yaml` is a Deployment with one replica. A *controller* will act on it. Apply the file, and see who is notified."
    ko: "`web.yaml` 파일은 레플리카가 1개인 디플로이먼트이며, *컨트롤러*가 이를 처리합니다. 파일을 적용하고 누가 알림을 받는지 살펴보세요."
    ja: "`web.yaml`はレプリカが1個のDeploymentで、*コントローラー*がこれを処理します。ファイルを適用し、通知がどこに届くか確認してください。"
  stage: {view: overview, phase: notify, open: ~/web.yaml}
  predict:
    question:
      en: How does the Deployment controller learn about `web`?
      ko: 디플로이먼트 컨트롤러는 `web` 디플로이먼트가 생긴 것을 어떻게 알까요?
      ja: Deploymentコントローラーは、`web`の作成をどうやって知るでしょうか。
    options:
    - en: It lists Deployments every few seconds
      ko: 몇 초마다 디플로이먼트 목록을 조회함
      ja: 数秒ごとにDeploymentの一覧を取得する
    - en: It watches the keys in etcd directly
      ko: etcd의 키를 직접 워치함
      ja: etcdのキーを直接Watchしている
    - en: It has a watch open on kube-apiserver
      ko: kube-apiserver에 워치를 열어 둠
      ja: kube-apiserverにWatchを開いている
    - en: kube-apiserver calls it before storing the object
      ko: kube-apiserver가 저장 전에 컨트롤러를 호출함
      ja: kube-apiserverが保存の前に呼び出す
    right: 3
    why:
      en: Only kube-apiserver connects to etcd. Controllers keep a watch open, and receive each change after it has been stored.
      ko: etcd에 연결하는 것은 kube-apiserver뿐입니다. 컨트롤러는 워치를 열어 두고, 저장이 끝난 변경 사항을 전달받습니다.
      ja: etcdに接続するのはkube-apiserverだけです。コントローラーはWatchを開いたままにして、保存済みの変更を受け取ります。
  type: kubectl apply -f web.yaml
  goals:
  - text:
      en: Create the Deployment, and wait for its Pod
      ko: 디플로이먼트를 생성하고 파드 기다리기
      ja: Deploymentを作成し、Podを待つ
    cel: key("/registry/deployments/default/web") != null && objects("pods", "default").exists(p, p.metadata.name.startsWith("web-") && p.spec.schedulerName == "manual")
    unmet:
      en: There is no Pod from `web.yaml` yet.
      ko: "`web.yaml` 파일로 만들어진 파드가 아직 없습니다."
      ja: "`web.yaml`から作られたPodがまだありません。"
  after:
    en: Your request stored one key, the Deployment. Everything else is a reaction to watch events.
    ko: 이 요청이 저장한 키는 디플로이먼트 하나뿐입니다. 나머지는 모두 워치 이벤트에 대한 반응입니다.
    ja: このリクエストが保存したキーは、Deploymentの1個だけです。残りはすべて、Watchイベントへの反応です。
  hints:
  - en: 'Use the file as it is: later steps depend on it.'
    ko: 다음 내용에서 필요하므로 파일을 그대로 사용하세요.
    ja: あとのステップで必要なため、ファイルはそのまま使ってください。
  - en: "`kubectl apply -f` takes the file name."
    ko: "`kubectl apply -f` 명령에 파일 이름을 지정하세요."
    ja: "`kubectl apply -f`にファイル名を指定してください。"
  - en: "`kubectl apply -f web.yaml`"
    ko: "`kubectl apply -f web.yaml`"
    ja: "`kubectl apply -f web.yaml`"
# 2: a chain of writes
- text:
    en: The Deployment was created at revision {key("/registry/deployments/default/web").create_revision} and the Pod at {key(keys("/registry/pods/default/web-")[0]).create_revision}, by separate requests. Print the Pod's `ownerReferences` to find the object between them.
    ko: 디플로이먼트는 {key("/registry/deployments/default/web").create_revision}번 리비전에, 파드는 {key(keys("/registry/pods/default/web-")[0]).create_revision}번 리비전에 각각 다른 요청으로 생성되었습니다. 파드의 `ownerReferences` 필드를 출력해 둘 사이에 있는 오브젝트를 찾아보세요.
    ja: Deploymentはリビジョン{key("/registry/deployments/default/web").create_revision}で、Podは{key(keys("/registry/pods/default/web-")[0]).create_revision}で、別々のリクエストによって作成されました。Podの`ownerReferences`を出力し、両者の間にあるオブジェクトを探してください。
  stage: {view: cache, cache: replicasets.apps}
  goals:
  - text:
      en: Print the Pod's owner
      ko: 파드의 소유자 출력
      ja: Podの所有者を出力する
    cel: commands.exists(c, c.output.contains("ReplicaSet") && c.line.matches("po|etcdctl|all"))
    unmet:
      en: No command has printed the kind of the Pod's owner.
      ko: 파드 소유자의 종류를 출력한 명령이 없습니다.
      ja: Podの所有者の種類を出力したコマンドがありません。
  after:
    en: The Deployment controller created a ReplicaSet at revision {key(keys("/registry/replicasets/default/web-")[0]).create_revision}. The ReplicaSet controller received that watch event and created the Pod.
    ko: 디플로이먼트 컨트롤러가 {key(keys("/registry/replicasets/default/web-")[0]).create_revision}번 리비전에 레플리카셋을 생성했습니다. 그 워치 이벤트를 받은 레플리카셋 컨트롤러가 파드를 생성했습니다.
    ja: Deploymentコントローラーがリビジョン{key(keys("/registry/replicasets/default/web-")[0]).create_revision}でReplicaSetを作成しました。そのWatchイベントを受け取ったReplicaSetコントローラーが、Podを作成しました。
  hints:
  - en: "`ownerReferences` is part of `metadata`."
    ko: "`ownerReferences` 필드는 `metadata` 아래에 있습니다."
    ja: "`ownerReferences`は`metadata`の中にあります。"
  - en: Use `-o yaml`, or find `Controlled By` in `kubectl describe pods`.
    ko: "`-o yaml` 플래그를 쓰거나 `kubectl describe pods` 출력에서 `Controlled By` 항목을 찾으세요."
    ja: "`-o yaml`を使うか、`kubectl describe pods`の`Controlled By`を探してください。"
  - en: "`kubectl get pods -o yaml | grep -A5 ownerReferences`"
    ko: "`kubectl get pods -o yaml | grep -A5 ownerReferences`"
    ja: "`kubectl get pods -o yaml | grep -A5 ownerReferences`"
# 3: be the scheduler
- text:
    en: 'The Pod is `Pending`, because its `schedulerName` is `manual` and no such scheduler runs. Do the scheduler''s job: `bind.sh` sends a *Binding* that assigns the Pod to a Node.'
    ko: 파드가 `Pending` 상태입니다. `schedulerName` 값이 `manual`인데 그런 스케줄러가 없기 때문입니다. 스케줄러 역할을 직접 해 보세요. `bind.sh` 스크립트는 파드를 노드에 할당하는 *바인딩*(Binding)을 보냅니다.
    ja: Podは`Pending`です。`schedulerName`が`manual`で、その名前のスケジューラーがないためです。スケジューラーの代わりをしてください。`bind.sh`は、Podをノードに割り当てる*Binding*を送ります。
  stage: {view: cache, cache: pods, open: ~/bind.sh}
  predict:
    question:
      en: What makes the kubelet start the Pod?
      ko: kubelet은 무엇을 계기로 파드를 시작할까요?
      ja: kubeletは何をきっかけにPodを起動するでしょうか。
    options:
    - en: A request from kube-apiserver to the kubelet
      ko: kube-apiserver가 kubelet에 보내는 요청
      ja: kube-apiserverからkubeletへのリクエスト
    - en: A watch event for the Pod
      ko: 파드의 워치 이벤트
      ja: PodのWatchイベント
    - en: A list of Pods in the Node object
      ko: 노드 오브젝트에 기록된 파드 목록
      ja: Nodeオブジェクトに記録されたPodの一覧
    right: 2
    why:
      en: A Binding sets the Pod's `spec.nodeName`. Each kubelet watches the Pods whose `spec.nodeName` is its own Node.
      ko: 바인딩은 파드의 `spec.nodeName` 필드를 설정합니다. 각 kubelet은 이 필드가 자기 노드인 파드를 워치합니다.
      ja: BindingはPodの`spec.nodeName`を設定します。各kubeletは、このフィールドが自分のノードであるPodをWatchしています。
  type: sh bind.sh node-1
  goals:
  - text:
      en: Get the Pod running on `node-1`
      ko: "`node-1` 노드에서 파드 실행"
      ja: Podを`node-1`で起動する
    cel: objects("pods", "default").exists(p, p.metadata.name.startsWith("web-") && p.status.phase == "Running")
    unmet:
      en: No Pod of `web` is `Running` yet. It takes a few seconds after the binding.
      ko: "`Running` 상태인 `web` 파드가 아직 없습니다. 바인딩 후 몇 초 걸립니다."
      ja: "`Running`の`web`のPodがまだありません。Bindingのあと、数秒かかります。"
  after:
    en: Nothing called the kubelet. It saw the Pod in its watch, and reported `Running` with another write. In this simulation, no container runs.
    ko: kubelet을 호출한 컴포넌트는 없습니다. kubelet이 워치로 파드를 발견하고, 또 한 번의 쓰기로 `Running` 상태를 보고했습니다. 이 시뮬레이션에서는 컨테이너가 실제로 실행되지 않습니다.
    ja: kubeletを呼び出したものはありません。kubeletはWatchでPodを見つけ、別の書き込みで`Running`を報告しました。このシミュレーションでは、コンテナは実際には動きません。
  hints:
  - en: "`kubectl get nodes` lists the Nodes."
    ko: "`kubectl get nodes` 명령으로 노드를 확인하세요."
    ja: "`kubectl get nodes`でノードを確認してください。"
  - en: A binding cannot be changed. If you chose the wrong Node, restart the step.
    ko: 바인딩은 바꿀 수 없습니다. 노드를 잘못 골랐다면 단계를 다시 시작하세요.
    ja: Bindingは変更できません。ノードを間違えた場合は、このステップをやり直してください。
  - en: "`sh bind.sh node-1`"
    ko: "`sh bind.sh node-1`"
    ja: "`sh bind.sh node-1`"
# 4: controllers react to stored state
- text:
    en: 'Delete the Pod''s key directly in etcd, bypassing kube-apiserver. Then list the Pods. Do not do this in a real cluster: it skips graceful termination and finalizers.'
    ko: kube-apiserver를 거치지 않고 etcd에서 파드의 키를 직접 삭제한 다음 파드 목록을 조회해 보세요. 정상 종료와 파이널라이저를 건너뛰므로 실제 클러스터에서는 하지 마세요.
    ja: kube-apiserverを通さず、etcdでPodのキーを直接削除してから、Podの一覧を確認してください。正常な終了処理とファイナライザーが省かれるため、実際のクラスターでは行わないでください。
  stage: {view: cache, cache: pods}
  predict:
    question:
      en: kube-apiserver receives no DELETE request. What happens?
      ko: kube-apiserver는 DELETE 요청을 받지 않습니다. 어떻게 될까요?
      ja: kube-apiserverにDELETEリクエストは届きません。どうなるでしょうか。
    options:
    - en: A new Pod is created
      ko: 새 파드가 생성됨
      ja: 新しいPodが作成される
    - en: Nothing, until the controllers restart
      ko: 컨트롤러가 재시작할 때까지 변화 없음
      ja: コントローラーが再起動するまで何も起きない
    - en: The kubelet stores the same Pod again
      ko: kubelet이 같은 파드를 다시 저장함
      ja: kubeletが同じPodを保存し直す
    right: 1
    why:
      en: Watch events originate in etcd, whoever made the change. The ReplicaSet controller sees too few Pods and creates one.
      ko: 누가 변경했든 워치 이벤트는 etcd에서 시작됩니다. 레플리카셋 컨트롤러는 파드가 부족한 것을 보고 하나를 생성합니다.
      ja: 誰が変更しても、Watchイベントはetcdから発生します。ReplicaSetコントローラーはPodの不足を検知し、1個作成します。
  type: etcdctl del /registry/pods/default/ --prefix
  remember:
    pods: keys("/registry/pods/default/web-")
  goals:
  - text:
      en: Delete the Pod's key with `etcdctl`
      ko: "`etcdctl` 명령으로 파드의 키 삭제"
      ja: "`etcdctl`でPodのキーを削除する"
    cel: commands.exists(c, c.line.contains("etcdctl")) && was.pods.exists(k, key(k) == null) && !requests.exists(r, r.verb == "DELETE" && was.pods.exists(k, k == "/registry/pods/default/" + r.name))
    unmet:
      en: The key must be deleted in etcd. If you deleted the Pod with kubectl, restart the step.
      ko: 키를 etcd에서 직접 삭제해야 합니다. kubectl로 파드를 삭제했다면 단계를 다시 시작하세요.
      ja: キーはetcdで直接削除してください。kubectlでPodを削除した場合は、このステップをやり直してください。
  after:
    en: A controller compares the desired state with the stored state. The new Pod has a new name, and needs its own binding.
    ko: 컨트롤러는 원하는 상태와 저장된 상태를 비교합니다. 새 파드는 이름이 다르고 바인딩도 새로 필요합니다.
    ja: コントローラーは、望ましい状態と保存された状態を比較します。新しいPodは別の名前で、Bindingも改めて必要です。
  hints:
  - en: The key starts with `/registry/pods/default/`.
    ko: 키 접두사는 `/registry/pods/default/`입니다.
    ja: キーは`/registry/pods/default/`で始まります。
  - en: "`etcdctl del` takes a key, or a prefix with `--prefix`."
    ko: "`etcdctl del` 명령에 키를 지정하거나 `--prefix` 플래그와 접두사를 지정하세요."
    ja: "`etcdctl del`にキーを指定するか、`--prefix`とプレフィックスを指定してください。"
  - en: "`etcdctl del /registry/pods/default/ --prefix`"
    ko: "`etcdctl del /registry/pods/default/ --prefix`"
    ja: "`etcdctl del /registry/pods/default/ --prefix`"
# 5: the whole chain
- text:
    en: Now let the whole chain run by itself. In `web.yaml`, change `schedulerName` to `default-scheduler`, then save and apply the file.
    ko: 이제 전체 과정이 자동으로 이어지게 해 보세요. `web.yaml` 파일에서 `schedulerName` 값을 `default-scheduler` 값으로 바꾸고, 저장한 뒤 적용하세요.
    ja: 今度は、全体を自動で進めます。`web.yaml`の`schedulerName`を`default-scheduler`に変更し、保存して適用してください。
  stage: {view: cache, cache: pods, open: ~/web.yaml}
  goals:
  - text:
      en: Run a Pod that kube-scheduler has bound
      ko: kube-scheduler가 바인딩한 파드 실행
      ja: kube-schedulerが割り当てたPodを起動する
    cel: objects("pods", "default").exists(p, p.metadata.name.startsWith("web-") && p.spec.schedulerName == "default-scheduler" && p.status.phase == "Running")
    unmet:
      en: No Pod of `web` is `Running` with the default scheduler yet.
      ko: 기본 스케줄러로 실행된 `web` 파드가 아직 없습니다.
      ja: デフォルトのスケジューラーで起動した`web`のPodがまだありません。
  after:
    en: Two controllers, the scheduler and the kubelet each received a watch event and made a write. None of them called another.
    ko: 컨트롤러 2개, 스케줄러, kubelet이 각각 워치 이벤트를 받고 쓰기를 했습니다. 서로를 직접 호출하지는 않았습니다.
    ja: 2つのコントローラー、スケジューラー、kubeletが、それぞれWatchイベントを受けて書き込みました。互いを直接呼び出してはいません。
  hints:
  - en: A Pod's `schedulerName` cannot be changed, but the Deployment's template can.
    ko: 파드의 `schedulerName` 값은 바꿀 수 없지만 디플로이먼트의 템플릿은 바꿀 수 있습니다.
    ja: Podの`schedulerName`は変更できませんが、Deploymentのテンプレートは変更できます。
  - en: A changed template creates a new ReplicaSet, and so a new Pod.
    ko: 템플릿이 바뀌면 새 레플리카셋과 새 파드가 생성됩니다.
    ja: テンプレートを変えると、新しいReplicaSetとPodが作成されます。
  - en: "`sed -i 's/: manual.*/: default-scheduler/' web.yaml`, then `kubectl apply -f web.yaml`"
    ko: "`sed -i 's/: manual.*/: default-scheduler/' web.yaml`, 그다음 `kubectl apply -f web.yaml`"
    ja: "`sed -i 's/: manual.*/: default-scheduler/' web.yaml`、続けて`kubectl apply -f web.yaml`"
solution:
- - answer: 3
  - kubectl apply -f web.yaml
  - {sleep: 1s}
- - kubectl get pods -o yaml | grep -A5 ownerReferences
- - answer: 2
  - sh bind.sh node-1
  - {sleep: 4s}
- - answer: 1
  - etcdctl del /registry/pods/default/ --prefix
- - 'sed -i ''s/: manual.*/: default-scheduler/'' web.yaml'
  - kubectl apply -f web.yaml
also:
# describe the Pod, delete its exact key, and patch the Deployment
- - answer: 1
  - kubectl create -f web.yaml
  - {sleep: 2s}
  - kubectl describe pods
  - answer: 2
  - bash bind.sh node-1
  - answer: 1
  - etcdctl del $(etcdctl get /registry/pods/default/ --prefix --keys-only)
  - kubectl patch deployment web -p '{"spec":{"template":{"spec":{"schedulerName":"default-scheduler"}}}}'
refused:
# a Pod without a Deployment
- moves:
  - answer: 1
  - kubectl run web --image=nginx
  step: 1
  goal: 1
# the table does not show the owner
- moves:
  - answer: 3
  - kubectl apply -f web.yaml
  - {sleep: 1s}
  - kubectl get pods
  step: 2
  goal: 1
# no kubelet watches for this Node
- moves:
  - answer: 3
  - kubectl apply -f web.yaml
  - {sleep: 1s}
  - kubectl get pods -o yaml | grep -A5 ownerReferences
  - answer: 2
  - sh bind.sh node-2
  step: 3
  goal: 1
