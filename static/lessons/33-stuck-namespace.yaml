format: 1
id: stuck-namespace
title: {en: A namespace is stuck in Terminating, ko: 네임스페이스가 Terminating에서 멈춤, ja: 名前空間がTerminatingのまま消えない}
track: incidents
minutes: 8
question:
  en: You deleted a namespace, and it is still there. What do you do?
  ko: 삭제한 네임스페이스가 계속 남아 있습니다. 어떻게 해야 할까요?
  ja: 削除した名前空間が残り続けています。どうすればよいでしょうか。
variables:
- {name: namespace, kind: name, default: shop}
world: {members: 1, nodes: 0, apiserver_flags: --etcd-compaction-interval=0}
files:
  /tmp/crd.yaml: |
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: databases.example.com
    spec:
      group: example.com
      scope: Namespaced
      names: {kind: Database, plural: databases, singular: database}
      versions:
      - name: v1
        served: true
        storage: true
        schema:
          openAPIV3Schema: {type: object}
  /tmp/orders.yaml: |
    apiVersion: example.com/v1
    kind: Database
    metadata:
      name: orders
      namespace: <<namespace>>
      finalizers: [example.com/release-disk]
setup:
- kubectl create -f /tmp/crd.yaml
- kubectl create namespace <<namespace>>
- kubectl create deployment db-controller -n <<namespace>> --image=example.com/db-controller
- {sleep: 1s}
- kubectl create -f /tmp/orders.yaml && rm /tmp/crd.yaml /tmp/orders.yaml
- kubectl delete namespace <<namespace>> --wait=false
- {sleep: 15s}
steps:
- title: {en: Does deleting again help?, ko: 다시 삭제하면 될까요?, ja: もう一度削除すれば消えるか}
  text:
    en: A colleague deleted the namespace `<<namespace>>`, and wants to create it again. It does not go away.
    ko: 동료가 `<<namespace>>` 네임스페이스를 삭제했고 다시 만들려고 합니다. 그런데 없어지지 않습니다.
    ja: 同僚が名前空間`<<namespace>>`を削除し、作り直そうとしています。ところが、いつまでも消えません。
  stage:
    view: keys
    key: /registry/namespaces/<<namespace>>
    # The revision that marked the namespace: the next one gives the reason away.
    revision: key("/registry/namespaces/<<namespace>>", key("/registry/example.com/databases/<<namespace>>/orders").mod_revision).mod_revision
  predict:
    question:
      en: What does `--force` do to it?
      ko: "`--force` 플래그로 삭제하면 어떻게 될까요?"
      ja: "`--force`で削除すると、どうなるでしょうか。"
    options:
    - {en: Removes it with its contents, ko: 내용물과 함께 삭제됨, ja: 中身ごと消える}
    - {en: Removes only the namespace, ko: 네임스페이스만 삭제됨, ja: 名前空間だけが消える}
    - {en: Nothing, ko: 변화 없음, ja: 何も変わらない}
    right: 3
    why:
      en: "`--force` only skips a grace period, and a namespace has none. It was already marked for deletion, so nothing was written."
      ko: "`--force` 플래그는 유예 기간만 건너뛰는데, 네임스페이스에는 유예 기간이 없습니다. 이미 삭제 표시가 있어 아무것도 쓰지 않았습니다."
      ja: "`--force`は猶予期間を省くだけで、名前空間に猶予期間はありません。すでに削除の印があるため、何も書き込まれませんでした。"
  actions:
  - run: kubectl get ns <<namespace>>
    cel: new_commands.exists(c, c.output.contains("Terminating"))
  - run: kubectl delete ns <<namespace>> --force --wait=false
    stage: {view: overview}
  evidence: {view: overview, part: outcome}
- title: {en: What is it waiting for?, ko: 무엇을 기다리고 있을까요?, ja: 何を待っているのか}
  text:
    en: "`kubectl get all -n <<namespace>>` finds nothing."
    ko: "`kubectl get all -n <<namespace>>` 명령으로는 아무것도 나오지 않습니다."
    ja: "`kubectl get all -n <<namespace>>`では、何も見つかりません。"
  stage: {view: overview}
  actions:
  - goal: new_commands.exists(c, c.output.matches("resource instances|example.com/release-disk|databases/<<namespace>>/orders"))
    text: {en: Print the reason why `<<namespace>>` remains, ko: "`<<namespace>>` 네임스페이스가 남아 있는 이유를 출력하세요", ja: "`<<namespace>>`が残っている理由を出力してください"}
    unmet: {en: No command has printed the reason yet., ko: 이유를 출력한 명령이 아직 없습니다., ja: 理由を出力したコマンドは、まだありません。}
    hints:
    - en: A controller reports its progress in the `status` of its object.
      ko: 컨트롤러는 담당 오브젝트의 `status`에 진행 상황을 기록합니다.
      ja: コントローラーは、担当するオブジェクトの`status`に進捗を書きます。
    - en: Read the conditions in `kubectl describe ns <<namespace>>`.
      ko: "`kubectl describe ns <<namespace>>` 출력에서 Conditions 항목을 읽으세요."
      ja: "`kubectl describe ns <<namespace>>`のConditionsを読んでください。"
    solution: ["kubectl get ns <<namespace>> -o yaml | grep 'message:.*remaining'"]
  - find: {key: /registry/example.com/databases/<<namespace>>/orders}
    stage: {view: keys, key: /registry/namespaces/<<namespace>>}
    text: {en: Select the key that is to blame, ko: 원인이 되는 키를 선택하세요, ja: 原因になっているキーを選択してください}
    hints:
    - en: The key of every object in the namespace contains `/<<namespace>>/`.
      ko: 이 네임스페이스에 속한 오브젝트의 키에는 모두 `/<<namespace>>/` 부분이 있습니다.
      ja: この名前空間のオブジェクトのキーは、どれも`/<<namespace>>/`を含みます。
  after:
    en: A namespace is removed only when it is empty. The Database `orders` is marked for deletion, but has a finalizer. `kubectl get all` lists only a few kinds.
    ko: 네임스페이스는 비어야 삭제됩니다. Database 오브젝트 `orders`에는 삭제 표시가 있지만 파이널라이저가 남아 있습니다. `kubectl get all` 명령은 일부 종류만 보여 줍니다.
    ja: 名前空間は、空になるまで削除されません。Database `orders`には削除の印がありますが、ファイナライザーが残っています。`kubectl get all`が表示するのは一部の種類だけです。
- title: {en: Why does nothing clean up?, ko: 왜 정리되지 않을까요?, ja: 後始末が進まない理由}
  text:
    en: Your colleague says that a Deployment named `db-controller` looks after Databases.
    ko: 동료에 따르면 Database는 `db-controller` 디플로이먼트가 관리합니다.
    ja: 同僚によると、Databaseを管理するのは`db-controller`というDeploymentです。
  stage:
    view: keys
    key: /registry/example.com/databases/<<namespace>>/orders
    revision: key("/registry/example.com/databases/<<namespace>>/orders").create_revision
  actions:
  - find: {field: metadata.finalizers}
    text:
      en: In `orders`, select the task that this controller has yet to do
      ko: "`orders`에서 이 컨트롤러가 아직 하지 않은 작업을 선택하세요"
      ja: "`orders`の中から、このコントローラーがまだ行っていない作業を選択してください"
    hints:
    - en: It is a list in `metadata`.
      ko: "`metadata` 안에 있는 목록입니다."
      ja: "`metadata`の中にあるリストです。"
  - goal: new_requests.exists(r, r.resource.matches("deployments|pods")) || new_commands.exists(c, c.line.contains("db-controller"))
    text: {en: Check whether the controller is running, ko: 컨트롤러가 실행 중인지 확인하세요, ja: コントローラーが動いているか確認してください}
    unmet: {en: No command has looked for it yet., ko: 컨트롤러를 조회한 명령이 아직 없습니다., ja: コントローラーを探したコマンドは、まだありません。}
    hints:
    - en: List the Deployments or the Pods.
      ko: 디플로이먼트나 파드의 목록을 조회하세요.
      ja: DeploymentかPodのリストを取得してください。
    - en: "`-A` selects all namespaces."
      ko: "`-A` 플래그는 모든 네임스페이스를 조회합니다."
      ja: "`-A`で、すべての名前空間が対象になります。"
    solution: [kubectl get deployments -A]
  evidence: {view: keys, tab: table, key: /registry/deployments/<<namespace>>/db-controller, part: history}
  after:
    en: The history of its key ends in a tombstone. The controller was in `<<namespace>>` too, and was deleted with it. Nothing is left to remove the finalizer. Next time, delete such objects before their controller.
    ko: 키의 이력이 툼스톤으로 끝납니다. 컨트롤러도 `<<namespace>>`에 있어서 함께 삭제되었습니다. 파이널라이저를 제거할 주체가 없습니다. 다음에는 이런 오브젝트를 컨트롤러보다 먼저 삭제하세요.
    ja: キーの履歴はトゥームストーンで終わっています。コントローラーも`<<namespace>>`にあったため、一緒に削除されました。ファイナライザーを外すものはもうありません。次からは、このようなオブジェクトをコントローラーより先に削除してください。
- title: {en: How do you finish the deletion?, ko: 삭제를 어떻게 끝낼까요?, ja: 削除を完了させる方法}
  text:
    en: The controller will not come back, and your colleague has released the disk by hand.
    ko: 컨트롤러는 다시 배포하지 않기로 했고, 디스크는 동료가 직접 해제했습니다.
    ja: コントローラーは再デプロイしないことになり、ディスクは同僚が手作業で解放しました。
  stage: {view: keys, key: /registry/namespaces/<<namespace>>}
  actions:
  - goal: >-
      key("/registry/example.com/databases/<<namespace>>/orders") == null
      && !changes.exists(c, c.type == "delete" && (c.writer == "etcdctl" || c.key == "/registry/namespaces/<<namespace>>" && c.writer != "namespace-controller"))
    text:
      en: Let the deletion finish, and leave no key of `<<namespace>>` behind
      ko: "`<<namespace>>`의 키가 하나도 남지 않도록 삭제를 마무리하세요"
      ja: "`<<namespace>>`のキーを1つも残さずに、削除を完了させてください"
    unmet:
      en: >-
        {key("/registry/example.com/databases/<<namespace>>/orders") == null ? "You forced a removal, which bypasses the checks of a deletion. Restart the step."
        : key("/registry/namespaces/<<namespace>>") == null ? "The namespace is gone, but orders is still in etcd. Restart the step." : ""}
      ko: >-
        {key("/registry/example.com/databases/<<namespace>>/orders") == null ? "강제로 없애면 삭제 과정의 검사를 건너뛰게 됩니다. 스텝을 다시 시작하세요."
        : key("/registry/namespaces/<<namespace>>") == null ? "네임스페이스는 사라졌지만 orders 오브젝트는 etcd에 남아 있습니다. 스텝을 다시 시작하세요." : ""}
      ja: >-
        {key("/registry/example.com/databases/<<namespace>>/orders") == null ? "強制的に消すと、削除時の検査が行われません。ステップをやり直してください。"
        : key("/registry/namespaces/<<namespace>>") == null ? "名前空間は消えましたが、ordersはetcdに残っています。ステップをやり直してください。" : ""}
    hints:
    - en: Do the controller's last task, on the object that it left.
      ko: 남겨진 오브젝트에 컨트롤러의 마지막 작업을 대신 수행하세요.
      ja: 残されたオブジェクトに対して、コントローラーの最後の仕事を代わりに行ってください。
    - en: Remove the finalizer with `kubectl edit database orders -n <<namespace>>`, or with `kubectl patch --type=merge`.
      ko: "`kubectl edit database orders -n <<namespace>>` 명령이나 `kubectl patch --type=merge` 명령으로 파이널라이저를 제거하세요."
      ja: "`kubectl edit database orders -n <<namespace>>`か`kubectl patch --type=merge`で、ファイナライザーを外してください。"
    solution: ['kubectl patch database orders -n <<namespace>> --type=merge -p ''{"metadata":{"finalizers":null}}''']
  - wait: key("/registry/namespaces/<<namespace>>") == null
    text: {en: Wait for the namespace controller to check again, ko: 네임스페이스 컨트롤러가 다시 확인할 때까지 기다리세요, ja: 名前空間のコントローラーが再確認するのを待ってください}
  evidence: {key: /registry/namespaces/<<namespace>>, part: history}
  after:
    en: >-
      The namespace controller found `<<namespace>>` empty, and finished. Removing the namespace's own finalizer or key would have left `orders` in etcd,
      to reappear in the next `<<namespace>>`.
    ko: 네임스페이스 컨트롤러는 `<<namespace>>` 네임스페이스가 빈 것을 확인하고 삭제를 끝냈습니다. 네임스페이스 자체의 파이널라이저나 키를 지웠다면 `orders` 오브젝트가 etcd에 남아 다음 `<<namespace>>`에 다시 나타났을 것입니다.
    ja: 名前空間のコントローラーは、`<<namespace>>`が空になったことを確認して削除を終えました。名前空間自体のファイナライザーやキーを消していたら、`orders`はetcdに残り、次の`<<namespace>>`に再び現れていました。
refused:
# `all` does not include custom resources.
- step: 2
  goal: 1
  moves: [kubectl get all -n <<namespace>>]
# The object says nothing about its controller.
- step: 3
  goal: 2
  moves: [kubectl get databases -A]
# Both remove the namespace, and orphan its contents.
- step: 4
  goal: 1
  moves: ["kubectl get ns <<namespace>> -o json | jq '.spec.finalizers = []' | kubectl replace --raw /api/v1/namespaces/<<namespace>>/finalize -f -"]
- step: 4
  goal: 1
  moves: [etcdctl del /registry/namespaces/<<namespace>>]
