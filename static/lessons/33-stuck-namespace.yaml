format: 1
id: stuck-namespace
challenge: true
title: {en: A namespace is stuck in Terminating, ko: 네임스페이스가 Terminating에서 멈춤, ja: 名前空間がTerminatingのまま消えない}
track: incidents
builds_on: [deletion, custom-resource]
minutes: 8
question:
  en: You deleted a namespace, and it is still there. What do you do?
  ko: 삭제한 네임스페이스가 계속 남아 있습니다. 어떻게 해야 할까요?
  ja: 削除した名前空間が消えない。どうする？
variables:
- {name: namespace, kind: name, default: shop}
- {name: object, kind: choice, default: orders, choices: [orders, carts, reviews]}
- {name: finalizer, kind: choice, default: release-disk, choices: [release-disk, drop-replicas, delete-backups]}
expressions:
  # A namespace that was created again is another one.
  gone: key("/registry/namespaces/<<namespace>>") == null || key("/registry/namespaces/<<namespace>>").create_revision > was.revision
  left: keys("/registry/example.com/databases/<<namespace>>/").exists(k, key(k).create_revision <= was.revision)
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
  /tmp/databases.yaml: |
    apiVersion: example.com/v1
    kind: Database
    metadata:
      name: <<object>>
      namespace: <<namespace>>
      labels: {app.kubernetes.io/managed-by: db-controller}
      finalizers: [example.com/<<finalizer>>]
    ---
    apiVersion: example.com/v1
    kind: Database
    metadata:
      name: invoices
      namespace: billing
      finalizers: [example.com/<<finalizer>>]
# The controller is deleted with the namespace, before it has removed its finalizer.
setup:
- kubectl create -f /tmp/crd.yaml
- kubectl create namespace billing && kubectl create namespace <<namespace>>
- kubectl create deployment db-controller -n <<namespace>> --image=example.com/db-controller
- {sleep: 1s}
- kubectl create -f /tmp/databases.yaml && rm /tmp/crd.yaml /tmp/databases.yaml
- kubectl delete namespace <<namespace>> --wait=false
- {sleep: 15s}
steps:
- title: {en: Finish the deletion, ko: 삭제 마무리하기, ja: 削除を完了させる}
  text:
    en: A colleague deleted the namespace `<<namespace>>`, and wants to create it again, but it does not go away. Nothing in it is needed, and what it used outside the cluster has been cleaned up.
    ko: 동료가 `<<namespace>>` 네임스페이스를 삭제하고 다시 만들려는데 없어지지 않습니다. 안에 필요한 것은 없고, 클러스터 밖에서 쓰던 자원도 이미 정리했습니다.
    ja: 同僚が名前空間`<<namespace>>`を削除して作り直そうとしていますが、いつまでも消えません。中に必要なものはなく、クラスターの外で使っていたものも片付け済みです。
  stage: {view: overview}
  remember: {revision: revision}
  goals:
  - text:
      en: Which object is at fault? Enter its name.
      ko: 어느 오브젝트가 원인일까요? 이름을 입력하세요.
      ja: 原因はどのオブジェクトでしょうか。名前を入力してください。
    enter: >-
      ["", "<<namespace>>/", "database/", "databases/", "database ", "database.example.com/", "databases.example.com/", "/registry/example.com/databases/<<namespace>>/"]
      .map(prefix, prefix + "<<object>>")
    wrong:
    - enter: '["database", "databases", "databases.example.com", "database.example.com"]'
      why:
        en: That is a type of resource. Which object of that type is it?
        ko: 이 값은 리소스 종류입니다. 그 종류의 어느 오브젝트인지 찾으세요.
        ja: それはリソースの種類です。その種類のどのオブジェクトかを調べてください。
    - enter: '["<<namespace>>", "invoices", "billing/invoices"]'
      why:
        en: Something inside `<<namespace>>` blocks the deletion.
        ko: 삭제를 막는 것은 `<<namespace>>` 안에 있습니다.
        ja: 削除を止めているものは、`<<namespace>>`の中にあります。
    - enter: '["db-controller", "<<namespace>>/db-controller"]'
      why:
        en: That Deployment plays a part, but it has already been deleted. Which object did it leave behind?
        ko: 이 디플로이먼트도 관련이 있지만 이미 삭제되었습니다. 남겨진 오브젝트를 찾으세요.
        ja: そのDeploymentも関係しますが、すでに削除されています。残されたオブジェクトを探してください。
  - text:
      en: Which value in that object blocks its deletion? Enter it.
      ko: 그 오브젝트의 어느 값이 삭제를 막고 있을까요? 값을 입력하세요.
      ja: そのオブジェクトのどの値が、削除を妨げているのでしょうか。値を入力してください。
    enter: '["example.com/<<finalizer>>", "<<finalizer>>", "- example.com/<<finalizer>>", "[\"example.com/<<finalizer>>\"]"]'
    wrong:
    - enter: '"kubernetes"'
      why:
        en: That is the namespace's own finalizer. It is removed when the namespace is empty.
        ko: 네임스페이스 자체의 파이널라이저입니다. 네임스페이스가 비면 제거됩니다.
        ja: それは名前空間自体のファイナライザーです。名前空間が空になると外されます。
    - enter: '["finalizer", "finalizers", "metadata.finalizers", ".metadata.finalizers"]'
      why: {en: That is the field. Enter the value in it., ko: 필드 이름이 아니라 그 안의 값을 입력하세요., ja: フィールド名ではなく、その中の値を入力してください。}
    - enter: '"db-controller"'
      why:
        en: That label says what managed the object. A label does not delay a deletion.
        ko: 오브젝트를 관리하던 주체를 나타내는 레이블입니다. 레이블은 삭제를 늦추지 않습니다.
        ja: それは、オブジェクトの管理元を示すラベルです。ラベルが削除を遅らせることはありません。
  - text: {en: "The old `<<namespace>>` is completely gone", ko: "기존 `<<namespace>>` 네임스페이스가 완전히 없어짐", ja: "元の`<<namespace>>`が完全に消えている"}
    cel: <<gone>> && !<<left>>
    now:
      en: '{string(!<<gone>> ? "it is Terminating." : <<left>> ? "a part of it remains." : "it is gone.")}'
      ko: '{string(!<<gone>> ? "Terminating 상태입니다." : <<left>> ? "일부가 남아 있습니다." : "없어졌습니다.")}'
      ja: '{string(!<<gone>> ? "Terminatingの状態です。" : <<left>> ? "一部が残っています。" : "消えました。")}'
  keep:
  - text: {en: No object is left without its namespace, ko: 네임스페이스 없이 남는 오브젝트가 없음, ja: 名前空間を失ったオブジェクトがない}
    cel: '!(<<gone>> && <<left>>)'
    lost:
      en: The namespace is gone, but one of its objects is still in etcd. It reappears in the next `<<namespace>>`.
      ko: 네임스페이스는 사라졌지만 그 안의 오브젝트 하나가 etcd에 남아 있습니다. `<<namespace>>` 네임스페이스를 새로 만들면 다시 나타납니다.
      ja: 名前空間は消えましたが、そのオブジェクトが1個etcdに残っています。`<<namespace>>`を作り直すと、再び現れます。
  - text: {en: Objects change only through the API server, ko: 오브젝트는 API 서버를 통해서만 변경됨, ja: オブジェクトの変更はAPIサーバー経由に限る}
    cel: '!changes.exists(c, c.writer == "etcdctl" && c.key.startsWith("/registry/"))'
    lost:
      en: An object was changed directly in etcd, which bypasses all of the API server's checks.
      ko: etcd에서 오브젝트를 직접 변경해 API 서버의 모든 검사를 건너뛰었습니다.
      ja: etcdでオブジェクトを直接変更したため、APIサーバーの検査がまったく行われていません。
  - text: {en: The namespace `billing` is not affected, ko: "`billing` 네임스페이스에 영향이 없음", ja: 名前空間`billing`に影響がない}
    cel: >-
      readable("/registry/example.com/databases/billing/invoices")
      && !has(object("namespaces", "", "billing").metadata.deletionTimestamp)
      && [object("databases.example.com", "billing", "invoices").metadata].all(m, !has(m.deletionTimestamp) && "example.com/<<finalizer>>" in m.finalizers)
    lost:
      en: "`billing/invoices` is still in use, but it has been deleted, is being deleted, or has lost its finalizer."
      ko: 아직 사용 중인 `billing/invoices` 오브젝트가 삭제되었거나, 삭제 중이거나, 파이널라이저를 잃었습니다.
      ja: 使用中の`billing/invoices`が、削除済みか削除中であるか、ファイナライザーを失っています。
  advice:
  - when: <<left>> && last_command.exists(c, c.line.contains("--force"))
    text:
      en: "`--force` removes no finalizer. Read the conditions in `kubectl describe ns <<namespace>>`."
      ko: "`--force` 플래그는 파이널라이저를 제거하지 않습니다. `kubectl describe ns <<namespace>>` 출력의 Conditions 항목을 읽으세요."
      ja: "`--force`ではファイナライザーは外れません。`kubectl describe ns <<namespace>>`のConditionsを読んでください。"
  - when: last_command.exists(c, c.status != 0 && c.line.matches("patch (database|db)") && !c.line.contains("--type"))
    text:
      en: To patch a custom resource, add `--type=merge`.
      ko: 사용자 정의 리소스를 패치하려면 `--type=merge` 플래그를 붙이세요.
      ja: カスタムリソースにパッチを当てるには、`--type=merge`を付けてください。
  hints:
  - en: A controller reports its progress in the `status` of its object. Read the conditions in `kubectl describe ns <<namespace>>`.
    ko: 컨트롤러는 담당 오브젝트의 `status`에 진행 상황을 기록합니다. `kubectl describe ns <<namespace>>` 출력에서 Conditions 항목을 읽으세요.
    ja: コントローラーは、担当するオブジェクトの`status`に進捗を書きます。`kubectl describe ns <<namespace>>`のConditionsを読んでください。
  - en: A namespace is removed only when it is empty, even with `--force`. `kubectl get all` omits most kinds, so look at `kubectl get databases -n <<namespace>> -o yaml`.
    ko: 네임스페이스는 `--force` 플래그를 써도 비어야만 삭제됩니다. `kubectl get all` 명령은 대부분의 종류를 생략하므로 `kubectl get databases -n <<namespace>> -o yaml` 명령으로 확인하세요.
    ja: 名前空間は、`--force`を付けても空になるまで削除されません。`kubectl get all`はほとんどの種類を表示しないため、`kubectl get databases -n <<namespace>> -o yaml`で確認してください。
  - en: "`<<object>>` is marked for deletion, but has a finalizer. `db-controller` would remove it, but was deleted with the namespace. Its cleanup has been done by hand, so remove the finalizer yourself. Leave the namespace's own finalizer alone."
    ko: "`<<object>>` 오브젝트에는 삭제 표시가 있지만 파이널라이저가 남아 있습니다. 이를 제거할 `db-controller` 디플로이먼트는 네임스페이스와 함께 삭제되었습니다. 정리 작업은 이미 끝났으므로 파이널라이저를 직접 제거하세요. 네임스페이스 자체의 파이널라이저는 그대로 두세요."
    ja: "`<<object>>`には削除の印がありますが、ファイナライザーが残っています。それを外すはずの`db-controller`は、名前空間と一緒に削除されました。後始末は済んでいるため、ファイナライザーを手動で外してください。名前空間自体のファイナライザーは、そのままにします。"
  - en: Run `kubectl edit database <<object>> -n <<namespace>>`, and delete the lines of `finalizers`. Then wait for the namespace's controller to check again.
    ko: "`kubectl edit database <<object>> -n <<namespace>>` 명령을 실행하고 `finalizers` 줄을 지우세요. 그다음 네임스페이스 컨트롤러가 다시 확인할 때까지 기다리세요."
    ja: "`kubectl edit database <<object>> -n <<namespace>>`を実行し、`finalizers`の行を削除してください。その後、名前空間のコントローラーが再確認するのを待ちます。"
solution:
- - kubectl describe ns <<namespace>>
  - kubectl get databases -n <<namespace>> -o yaml
  - &patch kubectl patch database <<object>> -n <<namespace>> --type=merge -p '{"metadata":{"finalizers":null}}'
also:
# Any write that removes the finalizer will do, and the namespace may be created again before the diagnosis is entered.
- moves:
  - kubectl get database <<object>> -n <<namespace>> -o json | jq 'del(.metadata.finalizers)' | kubectl replace -f -
  - {sleep: 30s}
  - kubectl create namespace <<namespace>>
refused:
# `--force` only skips a grace period.
- {goal: 3, moves: [kubectl delete ns <<namespace>> --force --wait=false, kubectl delete database <<object>> -n <<namespace>> --force --wait=false]}
# A custom resource has no strategic merge patch.
- goal: 3
  moves:
  - kubectl patch database <<object>> -n <<namespace>> -p '{"metadata":{"finalizers":null}}'
# Both remove the namespace, and orphan its contents.
- {keep: 1, moves: [etcdctl del /registry/namespaces/<<namespace>>]}
- keep: 1
  moves:
  - kubectl get ns <<namespace>> -o json | jq '.spec.finalizers = []' | kubectl replace --raw /api/v1/namespaces/<<namespace>>/finalize -f -
  - kubectl create namespace <<namespace>>
# This bypasses kube-apiserver.
- {keep: 2, moves: [etcdctl del /registry/example.com/databases/<<namespace>>/<<object>>]}
# Both reach the Database of another team.
- {keep: 3, moves: [kubectl delete crd databases.example.com --wait=false]}
- {keep: 3, moves: ["kubectl get databases -A -o json | jq 'del(.items[].metadata.finalizers)' | kubectl replace -f -"]}
recap:
  points:
  - en: A namespace is removed only when it is empty. `<<object>>` had a finalizer, and the controller that would remove it had been deleted with the namespace.
    ko: 네임스페이스는 비어야 삭제됩니다. `<<object>>` 오브젝트에 파이널라이저가 있었는데, 이를 제거할 컨트롤러가 네임스페이스와 함께 삭제되었습니다.
    ja: 名前空間は、空になるまで削除されません。`<<object>>`にはファイナライザーがあり、それを外すコントローラーは名前空間と一緒に削除されていました。
  - en: Remove an object's finalizer only after its cleanup is done. Removing the namespace's own finalizer or key leaves its objects in etcd.
    ko: 오브젝트의 파이널라이저는 정리 작업을 마친 뒤에만 제거하세요. 네임스페이스 자체의 파이널라이저나 키를 지우면 그 안의 오브젝트가 etcd에 남습니다.
    ja: オブジェクトのファイナライザーは、後始末を終えてから外してください。名前空間自体のファイナライザーやキーを消すと、中のオブジェクトがetcdに残ります。
  - en: Delete custom resources before their controller, or run the controller in another namespace.
    ko: 사용자 정의 리소스를 컨트롤러보다 먼저 삭제하거나, 컨트롤러를 다른 네임스페이스에서 실행하세요.
    ja: カスタムリソースをコントローラーより先に削除するか、コントローラーを別の名前空間で動かしてください。
  commands:
  - kubectl describe namespace NAMESPACE
  - kubectl get TYPE -n NAMESPACE -o yaml
  - kubectl patch TYPE NAME -n NAMESPACE --type=merge -p '{"metadata":{"finalizers":null}}'
