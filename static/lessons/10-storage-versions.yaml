format: 1
id: storage-versions
title:
  en: Storage versions and migration
  ko: 스토리지 버전과 마이그레이션
  ja: ストレージバージョンと移行
track: versions
minutes: 8
question:
  en: Can you remove an API version as soon as no client uses it?
  ko: 사용하는 클라이언트가 없으면 API 버전을 바로 제거해도 될까요?
  ja: 使うクライアントがなくなれば、APIバージョンをすぐに削除できるでしょうか。
world: {members: 1, nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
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
    en: kube-apiserver serves autoscalers as both `autoscaling/v1` and `v2`. `hpa.yaml` uses `v1`, and aims for 60% CPU.
    ko: kube-apiserver는 오토스케일러를 `autoscaling/v1`, `v2` 두 버전으로 제공합니다. `hpa.yaml` 파일은 `v1` 버전이고, 목표는 CPU 60%입니다.
    ja: kube-apiserverは、オートスケーラーを`autoscaling/v1`と`v2`の両方で提供します。`hpa.yaml`は`v1`で、目標はCPU 60%です。
  stage: {view: keys, key: /registry/horizontalpodautoscalers/default/web, open: ~/hpa.yaml}
  predict:
    question:
      en: What does etcd get?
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
      en: Each resource has one *storage version*. kube-apiserver converts every write to it, and `v2` keeps the target in `metrics`.
      ko: 리소스마다 *스토리지 버전*(storage version)이 하나 있고, kube-apiserver는 모든 쓰기를 그 버전으로 변환합니다. `v2` 버전에서 목표는 `metrics` 필드에 들어갑니다.
      ja: リソースごとに*ストレージバージョン*(storage version)が1つあり、kube-apiserverはすべての書き込みをそれに変換します。`v2`では、目標は`metrics`に入ります。
  actions:
  - run: kubectl create -f hpa.yaml
    cel: key("/registry/horizontalpodautoscalers/default/web") != null
  - find: {field: spec.metrics}
    text:
      en: In the stored value, select the field that holds your 60
      ko: 저장된 값에서 60이 들어 있는 필드를 선택하세요
      ja: 保存された値から、60が入っているフィールドを選択してください
    hints:
    - en: Scroll down to `spec`. The field has another name now.
      ko: "`spec` 필드까지 스크롤하세요. 필드 이름이 바뀌어 있습니다."
      ja: "`spec`までスクロールしてください。フィールドの名前は変わっています。"
- title:
    en: Does kubectl show what is stored?
    ko: kubectl은 저장된 그대로 보여 줄까요?
    ja: kubectlの表示と保存された値
  text:
    en: A client names the version that it wants.
    ko: 클라이언트는 원하는 버전을 지정해 요청합니다.
    ja: クライアントは、必要なバージョンを指定してリクエストします。
  stage: {view: keys, key: /registry/horizontalpodautoscalers/default/web}
  actions:
  - run: kubectl get horizontalpodautoscalers.v1.autoscaling web -o yaml | grep -E 'autoscaling/|Util'
    text:
      en: Read `web` as `v1`
      ko: "`web` 오브젝트를 `v1` 버전으로 읽으세요"
      ja: "`web`を`v1`で読み込んでください"
  evidence: {output: "apiVersion: autoscaling/v1"}
  after:
    en: kube-apiserver converted the value back. The `apiVersion` of a response is the one you requested, and does not reveal the stored one.
    ko: kube-apiserver가 값을 다시 변환했습니다. 응답의 `apiVersion` 값은 요청한 버전일 뿐, 저장된 버전을 알려 주지 않습니다.
    ja: kube-apiserverが値を元の形に変換しました。応答の`apiVersion`はリクエストしたバージョンであり、保存されたバージョンは分かりません。
- title:
    en: Can an unused version go?
    ko: 쓰지 않는 버전은 없애도 될까요?
    ja: 使われていないバージョンの削除
  text:
    en: The custom resource Toy has moved from `v1alpha1` to `v1`. No client can request the old version any more. `toys-v1.yaml` removes it from the definition.
    ko: 사용자 정의 리소스 Toy는 `v1alpha1` 버전에서 `v1` 버전으로 넘어왔고, 이전 버전은 이제 요청할 수 없습니다. `toys-v1.yaml` 파일은 정의에서 이전 버전을 뺍니다.
    ja: カスタムリソースToyは`v1alpha1`から`v1`に切り替わり、古いバージョンはもうリクエストできません。`toys-v1.yaml`は、定義からそれを削除します。
  stage: {view: keys, key: /registry/apiextensions.k8s.io/customresourcedefinitions/toys.example.com}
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
- title:
    en: Migrate the stored values
    ko: 저장된 값 마이그레이션
    ja: 保存された値の移行
  text:
    en: A write stores an object in the current storage version, even if no field changes.
    ko: 바뀌는 필드가 없어도, 오브젝트를 다시 쓰면 현재 스토리지 버전으로 저장됩니다.
    ja: フィールドに変更がなくても、書き込めばオブジェクトは現在のストレージバージョンで保存されます。
  stage: {view: keys, key: /registry/example.com/toys/default/bear}
  remember:
    toys: objects("toys.example.com", "").map(t, t.metadata.uid)
  actions:
  - goal: >-
      keys("/registry/example.com/toys/").all(k, key(k).text.startsWith('{"apiVersion":"example.com/v1"'))
      && was.toys.all(uid, objects("toys.example.com", "").exists(t, t.metadata.uid == uid))
    text:
      en: Get every Toy in the cluster stored as `v1`, without deleting any
      ko: 아무것도 삭제하지 말고 클러스터의 모든 Toy 오브젝트가 `v1` 버전으로 저장되게 하세요
      ja: 何も削除せずに、クラスター内のすべてのToyが`v1`で保存されるようにしてください
    unmet:
      en: Check every namespace. If you deleted a Toy, restart the step.
      ko: 모든 네임스페이스를 확인하세요. 삭제한 것이 있다면 스텝을 다시 시작하세요.
      ja: すべての名前空間を確認してください。Toyを削除した場合は、ステップをやり直してください。
    hints:
    - en: "`kubectl get toys -A` lists them all."
      ko: "`kubectl get toys -A` 명령으로 모두 조회할 수 있습니다."
      ja: "`kubectl get toys -A`で、すべてを一覧できます。"
    - en: Print that list with `-o json`, and pipe it to `kubectl replace -f -`.
      ko: 그 목록을 `-o json` 플래그로 출력해 `kubectl replace -f -` 명령에 넘기세요.
      ja: その一覧を`-o json`で出力し、`kubectl replace -f -`に渡してください。
    solution:
    - kubectl get toys -A -o json | kubectl replace -f -
  evidence: {key: /registry/example.com/toys/default/bear, revision: '{key("/registry/example.com/toys/default/bear").mod_revision}', field: apiVersion}
  after:
    en: "This is a storage version migration: one new revision for each object. Clients see the same Toys as before."
    ko: 이것이 스토리지 버전 마이그레이션입니다. 오브젝트마다 리비전이 하나씩 추가되고, 클라이언트에 보이는 Toy 오브젝트는 전과 같습니다.
    ja: これがストレージバージョンの移行です。オブジェクトごとにリビジョンが1つ増え、クライアントから見えるToyは以前と同じです。
- title:
    en: How does kube-apiserver know?
    ko: kube-apiserver는 어떻게 알까요?
    ja: kube-apiserverの判断材料
  text:
    en: It does not examine the Toys. It trusts a list in the definition, which you have to update.
    ko: kube-apiserver는 Toy 오브젝트를 조사하지 않고 정의에 있는 목록을 믿습니다. 이 목록은 직접 갱신해야 합니다.
    ja: kube-apiserverはToyを調べず、定義の中の一覧を信用します。この一覧は自分で更新する必要があります。
  stage: {view: keys, key: /registry/apiextensions.k8s.io/customresourcedefinitions/toys.example.com}
  actions:
  - run: kubectl patch crd toys.example.com --subresource=status --type=merge -p '{"status":{"storedVersions":["v1"]}}'
    text:
      en: Declare that only `v1` is stored
      ko: "`v1` 버전만 저장되어 있다고 기록하세요"
      ja: 保存されているのは`v1`だけだと記録してください
    cel: object("customresourcedefinitions.apiextensions.k8s.io", "", "toys.example.com").status.storedVersions == ["v1"]
  - run: kubectl apply -f toys-v1.yaml
    cel: object("customresourcedefinitions.apiextensions.k8s.io", "", "toys.example.com").spec.versions.all(v, v.name == "v1")
  - find:
      key: /registry/apiextensions.k8s.io/customresourcedefinitions/toys.example.com
      revision: '{changes.filter(c, c.key.endsWith("/toys.example.com") && !key(c.key, c.revision).text.contains("Versions\":[\"v1alpha1"))[0].revision}'
    text:
      en: In the history, select the revision that made the removal possible
      ko: 이력에서 버전 제거를 가능하게 한 리비전을 선택하세요
      ja: 履歴から、バージョンの削除を可能にしたリビジョンを選択してください
    hints:
    - en: Its diff changes `storedVersions`.
      ko: "`storedVersions` 필드가 바뀐 리비전입니다."
      ja: "`storedVersions`が変わったリビジョンです。"
  evidence: {key: /registry/apiextensions.k8s.io/customresourcedefinitions/toys.example.com, revision: "{selected.revision}", part: diff}
  after:
    en: The order matters. Had you shortened this list and removed the version before migrating, the old Toys would be unreadable.
    ko: 순서가 중요합니다. 마이그레이션 전에 이 목록을 줄이고 버전을 제거했다면 이전 Toy 오브젝트를 읽을 수 없게 되었을 것입니다.
    ja: 順序が重要です。移行の前にこの一覧を縮めてバージョンを削除すると、古いToyは読み込めなくなります。
also:
- step: 4
  moves: [kubectl annotate toys --all -A migrated=yes]
refused:
# Only one namespace is migrated.
- step: 4
  goal: 1
  moves: [kubectl get toys -o json | kubectl replace -f -]
