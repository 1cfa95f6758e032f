track: storage
question:
  en: What happens between kubectl apply and a running Pod?
  ko: kubectl apply 후 파드가 실행되기까지 무슨 일이 일어나나요?
  ja: kubectl applyからPodの起動までに何が起きる？
verdict:
  en: The API server checks your object and stores it in etcd, and then other components react, one after another.
  ko: API 서버가 오브젝트를 검사해 etcd에 저장하면 다른 컴포넌트가 차례로 반응합니다.
  ja: APIサーバーがオブジェクトを検査してetcdに保存すると、ほかのコンポーネントが順に反応します。
reason:
  en: Each one watches the API server for changes and writes its result back, so only the API server talks to etcd, the cluster's database.
  ko: 모두 API 서버에서 변경 알림을 받고 결과도 API 서버에 쓰므로, 클러스터의 데이터베이스인 etcd와 통신하는 것은 API 서버뿐입니다.
  ja: どれもAPIサーバーから変更の通知を受け、結果もAPIサーバーに書くため、クラスターのデータベースであるetcdと通信するのはAPIサーバーだけです。
keywords:
  en: who talks to etcd, which component connects, does the kubelet or scheduler access etcd directly, pod creation flow, create a deployment, sequence, step by step, under the hood, behind the scenes, control plane architecture, kube-apiserver, controller manager, what happens when I run kubectl apply, request lifecycle, journey, end to end, internals, how a pod gets scheduled and started, admission, what happens after I submit a manifest, path of a write, from YAML to container, who writes to etcd, how components communicate, how a Deployment becomes Pods, does the scheduler or kubelet read from etcd, is the API server the only client of etcd
  ko: Pod 생성 과정, Deployment 배포 흐름, 순서, 내부 동작 원리, 누가 etcd에 직접 접근, 통신, 큐블릿, scheduler, 컨트롤러 매니저, 컨트롤 플레인 구조, 아키텍처, apply 하면 일어나는 일, 파드가 뜨는 과정
  ja: ポッド 作成の流れ, デプロイ, 順序, 仕組み, 裏側, 内部動作, 誰がetcdに直接アクセス, 通信, scheduler, コントローラーマネージャー, コントロールプレーン, アーキテクチャ, applyすると何が起きる, Podができるまで
scenario:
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
            containers:
            - name: web
              image: nginx:1.29
  steps:
  - note:
      en: Log changes to Pods in the background, and apply a Deployment that asks for one Pod.
      ko: 백그라운드에서 파드의 변화를 기록하면서, 파드 1개짜리 디플로이먼트를 적용합니다.
      ja: バックグラウンドでPodの変化を記録しながら、Podが1個のDeploymentを適用します。
    moves:
    - |-
      kubectl get pods --watch --no-headers \
        -o custom-columns=PHASE:status.phase,NODE:spec.nodeName > log &
    - {sleep: 1s}
    - kubectl apply -f web.yaml
  - note:
      en: Seconds later, the log shows that the Pod was stored first, then got a node, and only then ran.
      ko: 몇 초 뒤에 기록을 보면, 파드는 먼저 저장되고 노드를 배정받은 다음에야 실행되었습니다.
      ja: 数秒後に記録を見ると、Podはまず保存され、次にノードが決まり、その後で起動しています。
    moves:
    - {sleep: 6s}
    - uniq log
    claims:
    - new_commands[0].output.matches("Pending +<none>\nPending +node-1\nRunning +node-1")
    - changes.filter(c, c.key.startsWith("/registry/replicasets/"))[0].writer == "deployment-controller"
    - >-
      changes.filter(c, c.key.startsWith("/registry/pods/")).map(c, c.writer).join(" ")
      .startsWith("replicaset-controller kube-scheduler kubelet")
  evidence:
    view: changes
    write: {revision: '{changes.filter(c, c.key.startsWith("/registry/pods/") && c.writer == "kubelet")[0].revision}'}
    part: causes
recording: kube/answer_apply_to_running_pod
marks: [Running]
figure:
  caption:
    en: Each step reacts to the write of the one before.
    ko: 각 단계는 바로 앞 단계의 쓰기에 반응합니다.
    ja: それぞれが直前の書き込みに反応します。
  table:
    en: |
      | Who | Does what |
      |---|---|
      | kubectl | Creates the Deployment |
      | Deployment controller | Creates a ReplicaSet, a request for identical Pods |
      | ReplicaSet controller | Creates the Pod |
      | Scheduler | Chooses its node |
      | kubelet, the node's agent | Starts the containers, and reports `Running` |
    ko: |
      | 주체 | 하는 일 |
      |---|---|
      | kubectl | 디플로이먼트 생성 |
      | 디플로이먼트 컨트롤러 | 파드 개수를 정한 레플리카셋 생성 |
      | 레플리카셋 컨트롤러 | 파드 생성 |
      | 스케줄러 | 노드 선택 |
      | kubelet(노드의 에이전트) | 컨테이너 시작 후 `Running` 보고 |
    ja: |
      | 担当 | 処理 |
      |---|---|
      | kubectl | Deploymentを作成 |
      | Deploymentコントローラー | Podの個数を定めたReplicaSetを作成 |
      | ReplicaSetコントローラー | Podを作成 |
      | スケジューラー | ノードを選択 |
      | kubelet(ノードのエージェント) | コンテナを起動し、`Running`を報告 |
limit:
  en: The simulated kubelet reports a status, but runs no real containers.
  ko: 시뮬레이션의 kubelet은 상태를 보고할 뿐, 실제 컨테이너를 실행하지는 않습니다.
  ja: シミュレーションのkubeletは状態を報告するだけで、実際のコンテナは動かしません。
advice:
  en: |
    `created` means stored, not running. Wait with `kubectl rollout status deployment/web`. If that stalls, find where the chain stopped:

    1. No Pod: `kubectl describe replicaset` shows whether a quota or policy rejected it.
    2. No node: `kubectl describe pod` shows the scheduler's reason.
    3. A node, but not running: the same command shows the kubelet's errors, such as a failed image pull.
  ko: |
    `created` 메시지는 저장되었다는 뜻일 뿐입니다. 실행될 때까지는 `kubectl rollout status deployment/web` 명령으로 기다리세요. 끝나지 않으면 어디서 멈췄는지 찾습니다.

    1. 파드가 없음: `kubectl describe replicaset` 명령으로 쿼터나 정책 때문에 거부되었는지 확인하세요.
    2. 노드가 배정되지 않음: `kubectl describe pod` 명령으로 스케줄러가 남긴 이유를 확인하세요.
    3. 배정되었지만 실행되지 않음: 같은 명령으로 이미지 풀 실패 같은 kubelet의 오류를 확인하세요.
  ja: |
    `created`は保存されたという意味にすぎません。起動は`kubectl rollout status deployment/web`で待ちます。終わらなければ、どこで止まったかを調べてください。

    1. Podがない: `kubectl describe replicaset`で、クォータやポリシーによる拒否がないか確認します。
    2. ノードが決まらない: `kubectl describe pod`で、スケジューラーが残した理由を確認します。
    3. ノードは決まったが起動しない: 同じコマンドで、イメージの取得失敗などkubeletのエラーを確認します。
lesson: deployment
related: [apply-create-replace, list-and-watch, pods-without-etcd]
upstream:
- {title: Kubernetes Components, url: "https://kubernetes.io/docs/concepts/overview/components/"}
- {title: Controllers, url: "https://kubernetes.io/docs/concepts/architecture/controller/"}
