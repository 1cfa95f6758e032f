format: 1
id: storage-versions
title: {en: Storage versions, ko: 스토리지 버전, ja: ストレージバージョン}
track: versions
builds_on: [custom-resource]
minutes: 7
question:
  en: Can you remove an API version as soon as no client uses it?
  ko: 사용하는 클라이언트가 없으면 API 버전을 바로 제거해도 될까요?
  ja: 使うクライアントがなくなれば、APIバージョンをすぐに削除できるでしょうか。
expressions:
  hpa: '"/registry/horizontalpodautoscalers/default/web"'
  crd: '"/registry/apiextensions.k8s.io/customresourcedefinitions/toys.example.com"'
  definition: object("customresourcedefinitions.apiextensions.k8s.io", "", "toys.example.com")
  toys: '["/registry/example.com/toys/default/bear", "/registry/example.com/toys/shop/kite"]'
  old: keys("/registry/example.com/toys/").filter(k, !key(k).text.startsWith('{"apiVersion":"example.com/v1"'))
  edits: history("/registry/apiextensions.k8s.io/customresourcedefinitions/toys.example.com")
world: {members: 1, nodes: 0, apiserver_flags: --etcd-compaction-interval=0}
files:
  ~/hpa.yaml: |
    apiVersion: autoscaling/v1
    kind: HorizontalPodAutoscaler
    metadata:
      name: web
    spec:
      scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
      maxReplicas: 5
      targetCPUUtilizationPercentage: 60
  ~/toys-both.yaml: |
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: toys.example.com
    spec:
      group: example.com
      scope: Namespaced
      names: {kind: Toy, plural: toys}
      versions:
      - name: v1alpha1
        served: false
        storage: false
        schema:
          openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
      - name: v1
        served: true
        storage: true
        schema:
          openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
  ~/toys-v1.yaml: |
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: toys.example.com
    spec:
      group: example.com
      scope: Namespaced
      names: {kind: Toy, plural: toys}
      versions:
      - name: v1
        served: true
        storage: true
        schema:
          openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
  ~/migration.yaml: |
    apiVersion: storagemigration.k8s.io/v1
    kind: StorageVersionMigration
    metadata:
      name: toys
    spec:
      resource: {group: example.com, resource: toys}
setup:
- kubectl create namespace shop
- 'sed ''s/storage: true/storage: off/; s/storage: false/storage: true/; s/storage: off/storage: false/'' toys-both.yaml | kubectl apply -f -'
- kubectl wait --for=condition=Established crd/toys.example.com
- echo '{"apiVersion":"example.com/v1","kind":"Toy","metadata":{"name":"bear"}}' | kubectl create -n default -f -
- echo '{"apiVersion":"example.com/v1","kind":"Toy","metadata":{"name":"kite"}}' | kubectl create -n shop -f -
- kubectl apply -f toys-both.yaml
steps:
- title:
    en: Which version is stored?
    ko: 어느 버전이 저장될까요?
    ja: 保存されるバージョン
  text:
    en: An autoscaler adds Pods under load. Its API has two versions, `autoscaling/v1` and `v2`. `hpa.yaml` uses `v1`, and sets a target of 60% CPU.
    ko: 오토스케일러는 부하가 늘면 파드를 늘립니다. API 버전은 `autoscaling/v1`, `v2` 두 가지입니다. `hpa.yaml` 파일은 `v1` 버전이고, 목표는 CPU 60%입니다.
    ja: オートスケーラーは、負荷に応じてPodを増やします。APIには`autoscaling/v1`と`v2`があります。`hpa.yaml`は`v1`で、目標はCPU 60%です。
  stage: {view: bytes, key: /registry/horizontalpodautoscalers/default/web, open: ~/hpa.yaml}
  predict:
    question:
      en: Which version does etcd store?
      ko: etcd에는 무엇이 저장될까요?
      ja: etcdには何が保存されるでしょうか。
    options:
    - en: "`v1`, as in the request"
      ko: 요청과 같은 `v1`
      ja: リクエストと同じ`v1`
    - en: "`v2` only"
      ko: "`v2` 버전만"
      ja: "`v2`だけ"
    - en: Both, under two keys
      ko: 두 버전 모두, 키 2개에
      ja: 両方が、2個のキーに
    right: 2
    why:
      en: Each resource has one *storage version*, and kube-apiserver converts every write to it. In `v2`, the target is under `metrics`.
      ko: 리소스마다 *스토리지 버전*(storage version)이 하나 있고, kube-apiserver는 모든 쓰기를 그 버전으로 변환합니다. `v2` 버전에서 목표는 `metrics` 필드에 들어갑니다.
      ja: リソースごとに*ストレージバージョン*(storage version)が1つあり、kube-apiserverはすべての書き込みをそれに変換します。`v2`では、目標は`metrics`に入ります。
  actions:
  - run: kubectl create -f hpa.yaml
    cel: key(<<hpa>>) != null
  - find: {field: spec.metrics}
    text:
      en: In the stored value, select the field that holds the CPU target
      ko: 저장된 값에서 CPU 목표가 들어 있는 필드를 선택하세요
      ja: 保存された値から、CPUの目標が入っているフィールドを選択してください
    hints:
    - en: Open `spec`. The field has another name now.
      ko: "`spec` 필드를 펼치세요. 필드 이름이 바뀌어 있습니다."
      ja: "`spec`を開いてください。フィールドの名前は変わっています。"
    wrong:
    - find: {field: spec.targetCPUUtilizationPercentage}
      why:
        en: That is the field in your file. The stored value does not have it.
        ko: 파일에 적은 필드입니다. 저장된 값에는 이 필드가 없습니다.
        ja: それはファイルに書いたフィールドです。保存された値にはありません。
    - find: {field: spec.scaleTargetRef}
      why:
        en: That names the Deployment to scale, not the CPU usage to aim for.
        ko: 목표 CPU 사용률이 아니라 스케일할 디플로이먼트를 가리킵니다.
        ja: それは目標のCPU使用率ではなく、スケールするDeploymentを指します。
  remember: {revision: revision}
  keep:
  - text:
      en: "`web` is not deleted"
      ko: "`web` 오브젝트가 삭제되지 않음"
      ja: "`web`が削除されていない"
    cel: history(<<hpa>>) == [] || key(<<hpa>>) != null
    lost:
      en: "`web` has been deleted."
      ko: "`web` 오브젝트가 삭제되었습니다."
      ja: "`web`が削除されました。"
  - &toys
    text:
      en: Both Toys stay readable
      ko: Toy 오브젝트 2개를 계속 읽을 수 있음
      ja: 2個のToyを引き続き読み込める
    cel: <<toys>>.all(k, key(k) != null && key(k).create_revision <= was.revision && readable(k))
    lost:
      en: The Toy `bear` or `kite` has been deleted, or can no longer be read.
      ko: Toy 오브젝트 `bear` 또는 `kite` 중 삭제되었거나 읽을 수 없는 것이 있습니다.
      ja: Toyの`bear`か`kite`が削除されたか、読み込めなくなりました。
  - &listed
    text:
      en: "`storedVersions` lists `v1alpha1` while a Toy needs it"
      ko: "필요한 Toy 오브젝트가 있는 동안 `storedVersions` 목록에 `v1alpha1` 버전이 남아 있음"
      ja: "必要とするToyがある間、`storedVersions`に`v1alpha1`が残っている"
    cel: key(<<crd>>) == null || <<old>> == [] || "v1alpha1" in <<definition>>.status.storedVersions
    lost:
      en: "`v1alpha1` was removed from `storedVersions` too early."
      ko: "`storedVersions` 목록에서 `v1alpha1` 버전을 너무 일찍 뺐습니다."
      ja: "`storedVersions`から`v1alpha1`を外すのが早すぎました。"
  - &unwritten
    text:
      en: "`bear` is not written yet"
      ko: "`bear` 오브젝트를 아직 다시 쓰지 않음"
      ja: "`bear`がまだ書き込み直されていない"
    cel: key(<<toys>>[0]) == null || <<toys>>[0] in <<old>>
    lost:
      en: "`bear` has been written again, so it no longer shows an old value."
      ko: "`bear` 오브젝트를 다시 써서 이전 값을 볼 수 없습니다."
      ja: "`bear`が書き込み直されたため、古い値を確認できません。"
  claims: ['key(<<hpa>>).text.contains("autoscaling/v2")']
  after:
    en: A read converts the value to the version that the client requests. So kubectl does not reveal the stored one.
    ko: 읽을 때는 값이 클라이언트가 요청한 버전으로 변환됩니다. 그래서 kubectl로는 저장된 버전을 알 수 없습니다.
    ja: 読み込みでは、クライアントがリクエストしたバージョンに値が変換されます。そのため、kubectlでは保存されたバージョンは分かりません。
- title:
    en: Can you remove an unused version?
    ko: 쓰지 않는 버전은 없애도 될까요?
    ja: 使われていないバージョンの削除
  text:
    en: "The custom resource Toy has two versions. Its definition has moved `storage: true` to `v1`, and no longer serves `v1alpha1`. `toys-v1.yaml` removes that old version."
    ko: "사용자 정의 리소스 Toy에는 버전이 2개 있습니다. 정의에서 `storage: true` 표시를 `v1` 버전으로 옮겼고, `v1alpha1` 버전은 이제 제공하지 않습니다. `toys-v1.yaml` 파일은 이 옛 버전을 아예 제거합니다."
    ja: "カスタムリソースToyには、バージョンが2つあります。定義では`storage: true`を`v1`に移し、`v1alpha1`はもう提供していません。`toys-v1.yaml`は、この古いバージョンを削除します。"
  stage: {view: keys, key: /registry/apiextensions.k8s.io/customresourcedefinitions/toys.example.com, open: ~/toys-both.yaml, line: 13}
  remember: {revision: revision}
  predict:
    question:
      en: Is the change accepted?
      ko: 이 변경은 수락될까요?
      ja: この変更は受理されるでしょうか。
    options:
    - en: "No"
      ko: 거부됨
      ja: 拒否される
    - en: Yes, and the Toys are converted
      ko: 수락되고 Toy 오브젝트가 변환됨
      ja: 受理され、Toyが変換される
    - en: Yes, and old Toys are deleted
      ko: 수락되고 이전 Toy 오브젝트가 삭제됨
      ja: 受理され、古いToyが削除される
    right: 1
    why:
      en: A new storage version rewrites nothing. Without `v1alpha1`, this value would be unreadable.
      ko: 스토리지 버전을 바꿔도 기존 값은 그대로입니다. `v1alpha1` 버전이 없으면 이 값을 읽을 수 없습니다.
      ja: ストレージバージョンを変えても、既存の値はそのままです。`v1alpha1`がないと、この値は読み込めません。
  actions:
  - run: kubectl apply -f toys-v1.yaml
    fails: true
    cel: new_requests.exists(r, r.name == "toys.example.com" && r.code == 422 && r.message.contains("storedVersions"))
  - find: {field: apiVersion}
    stage: {view: keys, key: /registry/example.com/toys/default/bear}
    text:
      en: In a stored Toy, select the line that explains the response
      ko: 저장된 Toy 오브젝트에서 이 응답의 이유가 되는 줄을 선택하세요
      ja: 保存されたToyから、この応答の理由となる行を選択してください
    hints:
    - en: Which version was this Toy written in?
      ko: 이 Toy 오브젝트는 어느 버전으로 저장되었을까요?
      ja: このToyは、どのバージョンで書き込まれたでしょうか。
    wrong:
    - find: {field: metadata.managedFields}
      why:
        en: That records the version that a client used, which need not be the stored one.
        ko: 클라이언트가 사용한 버전의 기록입니다. 저장된 버전과 다를 수 있습니다.
        ja: それはクライアントが使ったバージョンの記録です。保存されたバージョンと同じとは限りません。
    - find: {field: kind}
      why:
        en: The kind is the same in both versions.
        ko: 종류는 두 버전에서 같습니다.
        ja: 種類は、どちらのバージョンでも同じです。
  keep: [*toys, *listed, *unwritten]
- title:
    en: Migrate the stored values
    ko: 저장된 값 마이그레이션
    ja: 保存された値の移行
  text:
    en: Any write stores an object in the current storage version, even if no field changes. Write the Toys again yourself, or apply `migration.yaml`. That StorageVersionMigration asks a controller to do it, within two minutes.
    ko: 바뀌는 필드가 없어도, 오브젝트를 다시 쓰면 현재 스토리지 버전으로 저장됩니다. 직접 다시 써도 되고, `migration.yaml` 파일의 StorageVersionMigration을 적용해도 됩니다. 그러면 컨트롤러가 2분 안에 다시 씁니다.
    ja: フィールドに変更がなくても、書き込めばオブジェクトは現在のストレージバージョンで保存されます。自分で書き込み直すことも、`migration.yaml`のStorageVersionMigrationを適用することもできます。後者では、コントローラーが2分以内に書き込み直します。
  stage: {view: keys, key: /registry/example.com/toys/default/bear}
  remember: {revision: revision}
  actions:
  - goal: <<old>> == []
    text:
      en: Convert every stored Toy to `v1`, without deleting any
      ko: 아무것도 삭제하지 말고 클러스터의 모든 Toy 오브젝트가 `v1` 버전으로 저장되게 하세요
      ja: 何も削除せずに、クラスター内のすべてのToyが`v1`で保存されるようにしてください
    hints:
    - en: "`kubectl get toys -A` lists them all."
      ko: "`kubectl get toys -A` 명령으로 모두 조회할 수 있습니다."
      ja: "`kubectl get toys -A`で、すべてを一覧できます。"
    - en: Print that list with `-o json`, and pipe it to `kubectl replace -f -`.
      ko: 그 목록을 `-o json` 플래그로 출력해 `kubectl replace -f -` 명령에 넘기세요.
      ja: その一覧を`-o json`で出力し、`kubectl replace -f -`に渡してください。
    solution:
    - kubectl get toys -A -o json | kubectl replace -f -
  keep: [*toys, *listed]
  advice:
  - when: size(<<old>>) == 1 && requests.exists(r, r.resource.startsWith("toys") && r.verb in ["PUT", "PATCH"])
    text:
      en: One Toy is left, in another namespace. Use `-A`.
      ko: 다른 네임스페이스에 Toy 오브젝트가 1개 남았습니다. `-A` 플래그를 쓰세요.
      ja: 別の名前空間に、Toyが1個残っています。`-A`を付けてください。
  evidence: {key: /registry/example.com/toys/default/bear, revision: '{key("/registry/example.com/toys/default/bear").mod_revision}', field: apiVersion}
  after:
    en: "This is a storage version migration: each object is written again. Only the stored form has to change."
    ko: 이것이 스토리지 버전 마이그레이션입니다. 오브젝트를 하나씩 다시 써서 저장된 형태만 바꾸면 됩니다.
    ja: これがストレージバージョンの移行です。各オブジェクトを書き込み直し、保存された形だけを変えれば済みます。
- title:
    en: When may the old version go?
    ko: 옛 버전은 언제 제거할 수 있을까요?
    ja: 古いバージョンを削除できる条件
  text:
    en: kube-apiserver does not examine the Toys. It trusts the list `storedVersions` in the definition. A StorageVersionMigration updates that list. If you wrote the Toys yourself, update it now.
    ko: kube-apiserver는 Toy 오브젝트를 조사하지 않고 정의의 `storedVersions` 목록을 믿습니다. StorageVersionMigration은 이 목록도 갱신하지만, 직접 다시 썼다면 목록도 직접 갱신해야 합니다.
    ja: kube-apiserverはToyを調べず、定義の中の一覧`storedVersions`を信用します。StorageVersionMigrationはこの一覧も更新しますが、自分で書き込み直した場合は一覧も自分で更新します。
  stage: {view: keys, key: /registry/apiextensions.k8s.io/customresourcedefinitions/toys.example.com}
  remember: {revision: revision}
  actions:
  - run: kubectl patch crd toys.example.com --subresource=status --type=merge -p '{"status":{"storedVersions":["v1"]}}'
    text:
      en: Declare that only `v1` is stored
      ko: "`v1` 버전만 저장되어 있다고 기록하세요"
      ja: 保存されているのは`v1`だけだと記録してください
    cel: <<definition>>.status.storedVersions == ["v1"]
  - run: kubectl apply -f toys-v1.yaml
    cel: <<definition>>.spec.versions.all(v, v.name == "v1")
  keep:
  - *toys
  - text:
      en: The history is not compacted
      ko: 이력이 컴팩션되지 않음
      ja: 履歴がコンパクションされていない
    cel: compacted <= was.revision
    lost:
      en: Compaction has discarded the history of the definition.
      ko: 컴팩션으로 정의의 이력이 없어졌습니다.
      ja: コンパクションで定義の履歴が失われました。
  evidence:
    key: /registry/apiextensions.k8s.io/customresourcedefinitions/toys.example.com
    revision: '{string(<<edits>>.filter(h, h.text.contains("\"storedVersions\":[\"v1\"]"))[0].mod_revision)}'
    part: diff
  after:
    en: Always migrate first. Otherwise, removing the version makes the old Toys unreadable.
    ko: 반드시 마이그레이션부터 하세요. 그 전에 버전을 제거하면 이전 Toy 오브젝트를 읽을 수 없게 됩니다.
    ja: 必ず先に移行してください。その前にバージョンを削除すると、古いToyは読み込めなくなります。
also:
- step: 3
  moves: [kubectl annotate toys --all -A migrated=yes]
- step: 3
  moves: [kubectl apply -f migration.yaml, kubectl wait -f migration.yaml --for=condition=Succeeded --timeout=3m]
refused:
# Only one namespace is migrated.
- step: 3
  goal: 1
  moves: [kubectl get toys -o json | kubectl replace -f -]
# The list is shortened before the Toys are migrated.
- step: 3
  keep: 2
  moves: ['kubectl patch crd toys.example.com --subresource=status --type=merge -p ''{"status":{"storedVersions":["v1"]}}''']
