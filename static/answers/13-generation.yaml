track: versions
question:
  en: How do resourceVersion, generation and observedGeneration differ?
  ko: resourceVersion, generation, observedGeneration은 어떻게 다른가요?
  ja: resourceVersion、generation、observedGenerationの違いは？
verdict:
  en: "`resourceVersion` changes whenever the object does, and `generation` when its desired state (`spec`) does."
  ko: "`resourceVersion` 값은 오브젝트가 바뀔 때마다, `generation` 값은 의도한 상태(`spec`)가 바뀔 때 달라집니다."
  ja: "`resourceVersion`はオブジェクトが変わるたびに、`generation`は望ましい状態(`spec`)が変わったときに変わります。"
reason:
  en: "`observedGeneration` is the latest generation seen by the controller, the program that acts on the object and reports its `status`."
  ko: "`observedGeneration` 값은 컨트롤러(오브젝트를 처리하고 `status` 필드에 결과를 보고하는 프로그램)가 마지막으로 확인한 `generation` 값입니다."
  ja: "`observedGeneration`は、コントローラー(オブジェクトを処理して`status`を報告するプログラム)が、最後に確認した`generation`です。"
keywords:
  en: metadata.generation, status.observedGeneration, observed generation, vs, difference, mismatch, not incremented, stale status, has the controller seen my change, rollout status hangs, GenerationChangedPredicate, generation vs resourceVersion, when does generation increase, has the operator processed my spec, generation field, generation does not change, spec change versus status change, is the controller caught up
  ko: 제너레이션, 세대, 리소스 버전, 차이, 불일치, 증가하지 않음, 스펙 변경, 상태 반영 안 됨, 컨트롤러 반영 확인, 롤아웃 대기
  ja: ジェネレーション, 世代, リソースバージョン, 違い, 不一致, 増えない, スペック 変更, ステータスが古い, 反映されたか, ロールアウト 進まない
errors:
- Waiting for deployment spec update to be observed
- Waiting for statefulset spec update to be observed
- Waiting for daemon set spec update to be observed
scenario:
  world: {members: 1, nodes: 0}
  setup:
  - kubectl create deployment web --image=nginx
  - {sleep: 3s}
  steps:
  - note:
      en: The Deployment `web` is new. A label changes only its `resourceVersion`.
      ko: 방금 만든 `web` 디플로이먼트입니다. 레이블을 붙이면 `resourceVersion` 값만 바뀝니다.
      ja: 作成したばかりのDeployment `web`です。ラベルを付けると、`resourceVersion`だけが変わります。
    moves:
    - show() { grep -iE 'generation|resourceVersion'; }
    - kubectl get deployment web -o yaml | show
    - kubectl label deployment web team=shop
    - kubectl get deployment web -o yaml | show
    claims:
    - new_commands[1].output != new_commands[3].output
    - object("deployments.apps", "default", "web").metadata.generation == 1
  - note:
      en: A new image changes `spec`. The controller has not seen that yet.
      ko: 이미지를 바꾸면 `spec` 필드가 바뀝니다. 컨트롤러는 아직 이를 확인하지 못했습니다.
      ja: イメージを変えると`spec`が変わります。コントローラーはまだ確認していません。
    moves:
    - kubectl set image deployment web nginx=nginx:1.29 -o yaml | show
    claims:
    - 'new_commands[0].output.contains("generation: 2") && new_commands[0].output.contains("observedGeneration: 1")'
  - note:
      en: A moment later it has. Its own writes have changed `resourceVersion` again.
      ko: 잠시 뒤에는 확인을 마쳤습니다. 컨트롤러의 쓰기로 `resourceVersion` 값이 또 바뀌었습니다.
      ja: 少し後には確認済みです。コントローラー自身の書き込みで、`resourceVersion`がまた変わりました。
    moves:
    - {sleep: 1s}
    - kubectl get deployment web -o yaml | show
    claims:
    - 'new_commands[0].output.contains("generation: 2") && new_commands[0].output.contains("observedGeneration: 2")'
    - '!commands[4].output.contains(object("deployments.apps", "default", "web").metadata.resourceVersion)'
    - '!has(object("deployments.apps", "default", "web").status.readyReplicas)'
  evidence: {view: bytes, key: /registry/deployments/default/web, field: status.observedGeneration}
recording: kube/answer_generation
marks: ["generation: 2", "observedGeneration: 2"]
advice:
  en: |
    Trust `status` only once `observedGeneration` has reached `generation`; `kubectl rollout status` waits for this first. If it stays behind, check the controller's log. For Deployments, that is kube-controller-manager.

    Equal numbers mean seen, not ready: this cluster has no nodes, so no Pod is running. Check the conditions and replica counts too.

    The details vary by kind. ConfigMaps have no `generation`. A Deployment's also rises when you change an annotation. A custom resource's also rises with `status`, unless its definition enables the status subresource.
  ko: |
    `observedGeneration` 값이 `generation` 값을 따라잡은 뒤에만 `status` 필드를 신뢰하세요. `kubectl rollout status` 명령도 먼저 이를 기다립니다. 계속 뒤처져 있다면 컨트롤러의 로그를 확인하세요. 디플로이먼트는 kube-controller-manager가 담당합니다.

    두 값이 같아도 확인했다는 뜻일 뿐 준비되었다는 뜻은 아닙니다. 이 클러스터에는 노드가 없어 실행 중인 파드가 없습니다. 컨디션과 레플리카 수도 확인하세요.

    세부 규칙은 종류마다 다릅니다. 컨피그맵에는 `generation` 값이 없습니다. 디플로이먼트는 어노테이션을 바꿔도 증가합니다. 사용자 정의 리소스는 정의에서 status 서브리소스를 켜지 않으면 `status` 변경으로도 증가합니다.
  ja: |
    `status`を信頼するのは、`observedGeneration`が`generation`に追いついてからにしてください。`kubectl rollout status`も、まずこれを待ちます。遅れたままなら、コントローラーのログを確認します。Deploymentの担当はkube-controller-managerです。

    値の一致は確認済みという意味で、準備完了ではありません。このクラスターにはノードがないため、Podは動いていません。コンディションとレプリカ数も確認してください。

    細かい規則は種類ごとに異なります。ConfigMapには`generation`がありません。Deploymentではアノテーションを変更しても増えます。カスタムリソースでは、定義でstatusサブリソースを有効にしていないと`status`の変更でも増えます。
lesson: deployment
related: [resource-version, apply-to-running-pod]
upstream:
- {title: API Conventions, url: "https://github.com/kubernetes/community/blob/master/contributors/devel/sig-architecture/api-conventions.md#metadata"}
- {title: Status subresource, url: "https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#status-subresource"}
