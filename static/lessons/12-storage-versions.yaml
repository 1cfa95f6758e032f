format: 1
id: storage-versions
title:
  en: Storage versions and migration
  ko: 스토리지 버전과 마이그레이션
  ja: ストレージバージョンと移行
track: versions
minutes: 12
question:
  en: Can you remove an API version as soon as no client uses it?
  ko: 사용하는 클라이언트가 없으면 API 버전을 바로 제거해도 될까요?
  ja: 使うクライアントがなくなれば、APIバージョンをすぐに削除できるでしょうか。
world: {members: 1, nodes: 0, controllers: false}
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
# 1: the request does not decide
- text:
    en: kube-apiserver serves HorizontalPodAutoscalers as both `autoscaling/v1` and `autoscaling/v2`. Create the one in `hpa.yaml`, which uses `v1`.
    ko: kube-apiserver는 HorizontalPodAutoscaler 리소스를 `autoscaling/v1`, `autoscaling/v2` 두 버전으로 제공합니다. `v1` 버전으로 작성된 `hpa.yaml` 파일을 적용해 보세요.
    ja: kube-apiserverは、HorizontalPodAutoscalerを`autoscaling/v1`と`autoscaling/v2`の両方で提供します。`v1`で書かれた`hpa.yaml`を適用してください。
  stage: {view: bytes, key: /registry/horizontalpodautoscalers/default/web, field: apiVersion, open: ~/hpa.yaml}
  predict:
    question:
      en: Which version is stored in etcd?
      ko: etcd에는 어느 버전이 저장될까요?
      ja: etcdにはどのバージョンが保存されるでしょうか。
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
      en: Each resource has one *storage version*. kube-apiserver converts the object to it before encoding.
      ko: 리소스마다 *스토리지 버전*(storage version)이 하나 있습니다. kube-apiserver는 인코딩하기 전에 오브젝트를 그 버전으로 변환합니다.
      ja: リソースごとに*ストレージバージョン*(storage version)が1つあります。kube-apiserverは、エンコードの前にそのバージョンへ変換します。
  type: kubectl create -f hpa.yaml
  goals:
  - text:
      en: Create the autoscaler `web`
      ko: "`web` 오토스케일러 생성"
      ja: オートスケーラー`web`を作成する
    cel: key("/registry/horizontalpodautoscalers/default/web").text.contains("autoscaling/v2")
    unmet:
      en: "`default` has no HorizontalPodAutoscaler `web`."
      ko: "`default` 네임스페이스에 `web` 오토스케일러가 없습니다."
      ja: "`default`にHorizontalPodAutoscalerの`web`がありません。"
  after:
    en: "`targetCPUUtilizationPercentage` is not stored. It became an entry of `spec.metrics`."
    ko: "`targetCPUUtilizationPercentage` 필드는 저장되지 않고 `spec.metrics` 필드의 항목으로 바뀌었습니다."
    ja: "`targetCPUUtilizationPercentage`は保存されず、`spec.metrics`の要素に変換されました。"
  hints:
  - en: The target Deployment does not need to exist.
    ko: 대상 디플로이먼트는 없어도 됩니다.
    ja: 対象のDeploymentは存在しなくても構いません。
  - en: "`-f` names the file."
    ko: "`-f` 플래그로 파일을 지정합니다."
    ja: "`-f`でファイルを指定します。"
  - en: "`kubectl create -f hpa.yaml`"
    ko: "`kubectl create -f hpa.yaml`"
    ja: "`kubectl create -f hpa.yaml`"
# 2: one value, two versions
- text:
    en: The Bytes view shows the only stored value. Read `web` in both API versions, and compare `spec` and `resourceVersion`. The version goes between the resource and its group.
    ko: ‘바이트’ 보기에 하나뿐인 저장 값이 표시됩니다. `web` 오브젝트를 두 API 버전으로 읽고 `spec`, `resourceVersion` 필드를 비교해 보세요. 버전은 리소스 이름과 그룹 사이에 적습니다.
    ja: 「バイト列」ビューに、保存されている唯一の値が表示されています。`web`を両方のAPIバージョンで読み込み、`spec`と`resourceVersion`を比べてください。バージョンは、リソース名とグループの間に書きます。
  stage: {view: bytes, key: /registry/horizontalpodautoscalers/default/web, field: apiVersion}
  type: kubectl get horizontalpodautoscalers.v1.autoscaling web -o yaml
  goals:
  - text:
      en: Read `web` as `autoscaling/v1`
      ko: "`autoscaling/v1` 버전으로 `web` 읽기"
      ja: "`web`を`autoscaling/v1`で読み込む"
    cel: requests.exists(r, r.verb == "GET" && r.code == 200 && r.target.contains("/autoscaling/v1/") && r.resource.startsWith("horizontalpodautoscalers"))
    unmet:
      en: No request has read it through `v1`.
      ko: "`v1` 버전으로 읽은 요청이 없습니다."
      ja: "`v1`で読み込んだリクエストがありません。"
  - text:
      en: Read `web` as `autoscaling/v2`
      ko: "`autoscaling/v2` 버전으로 `web` 읽기"
      ja: "`web`を`autoscaling/v2`で読み込む"
    cel: requests.exists(r, r.verb == "GET" && r.code == 200 && r.target.contains("/autoscaling/v2/") && r.resource.startsWith("horizontalpodautoscalers"))
    unmet:
      en: No request has read it through `v2`.
      ko: "`v2` 버전으로 읽은 요청이 없습니다."
      ja: "`v2`で読み込んだリクエストがありません。"
  after:
    en: Both have `resourceVersion` {key("/registry/horizontalpodautoscalers/default/web").mod_revision}. The `apiVersion` of a response says what you requested, not what is stored.
    ko: '`resourceVersion` 값은 둘 다 {key("/registry/horizontalpodautoscalers/default/web").mod_revision}입니다. 응답의 `apiVersion` 값은 저장된 버전이 아니라 요청한 버전을 나타냅니다.'
    ja: '`resourceVersion`はどちらも{key("/registry/horizontalpodautoscalers/default/web").mod_revision}です。応答の`apiVersion`が示すのは、保存されたバージョンではなく、要求したバージョンです。'
  hints:
  - en: The version is part of the URL.
    ko: 버전은 URL에 들어갑니다.
    ja: バージョンはURLの一部です。
  - en: Without a version, kubectl uses the preferred one, `v2`.
    ko: 버전을 생략하면 kubectl은 선호 버전인 `v2` 버전을 사용합니다.
    ja: 省略すると、kubectlは優先バージョンの`v2`を使います。
  - en: "`kubectl get horizontalpodautoscalers.v1.autoscaling web -o yaml`, then `kubectl get horizontalpodautoscalers.v2.autoscaling web -o yaml`"
    ko: "`kubectl get horizontalpodautoscalers.v1.autoscaling web -o yaml`, 그다음 `kubectl get horizontalpodautoscalers.v2.autoscaling web -o yaml`"
    ja: "`kubectl get horizontalpodautoscalers.v1.autoscaling web -o yaml`、続けて`kubectl get horizontalpodautoscalers.v2.autoscaling web -o yaml`"
# 3: an old version is still stored
- text:
    en: The custom resource `Toy` was first stored as `v1alpha1`. Now its storage version is `v1`, and `v1alpha1` is no longer served. Try to remove the old version by applying `toys-v1.yaml`.
    ko: 사용자 정의 리소스 `Toy`의 스토리지 버전은 원래 `v1alpha1` 버전이었습니다. 지금은 `v1` 버전이고 이전 버전은 더 이상 제공되지 않습니다. `toys-v1.yaml` 파일을 적용해 이전 버전을 제거해 보세요.
    ja: カスタムリソース`Toy`は、以前は`v1alpha1`で保存されていました。現在のストレージバージョンは`v1`で、`v1alpha1`はもう提供されていません。`toys-v1.yaml`を適用して、古いバージョンの削除を試してください。
  stage: {view: bytes, key: /registry/example.com/toys/default/bear, field: apiVersion, open: ~/toys-v1.yaml}
  predict:
    question:
      en: No client can use `v1alpha1` any more. What does kube-apiserver do?
      ko: 이제 `v1alpha1` 버전을 쓸 수 있는 클라이언트는 없습니다. kube-apiserver는 어떻게 할까요?
      ja: "`v1alpha1`を使えるクライアントはもうありません。kube-apiserverはどうするでしょうか。"
    options:
    - en: It rejects the change
      ko: 변경을 거부함
      ja: 変更を拒否する
    - en: It accepts it and converts the stored Toys
      ko: 수락하고 저장된 Toy 오브젝트를 변환함
      ja: 受け入れて、保存済みのToyを変換する
    - en: It accepts it and deletes the old Toys
      ko: 수락하고 이전 Toy 오브젝트를 삭제함
      ja: 受け入れて、古いToyを削除する
    right: 1
    why:
      en: Values stored as `v1alpha1` would become unreadable. The definition lists its past storage versions in `status.storedVersions`, and these cannot be removed from `spec.versions`.
      ko: "`v1alpha1` 버전으로 저장된 값을 읽을 수 없게 되기 때문입니다. 정의의 `status.storedVersions` 필드에 기록된 버전은 `spec.versions` 필드에서 제거할 수 없습니다."
      ja: "`v1alpha1`で保存された値が読めなくなるためです。定義の`status.storedVersions`に記録されたバージョンは、`spec.versions`から削除できません。"
  type: kubectl apply -f toys-v1.yaml
  fails: true
  goals:
  - text:
      en: Try to remove `v1alpha1`
      ko: "`v1alpha1` 버전 제거 시도"
      ja: "`v1alpha1`の削除を試す"
    cel: requests.exists(r, r.resource.startsWith("customresourcedefinitions") && r.code == 422)
    unmet:
      en: kube-apiserver has not checked a definition without `v1alpha1` yet.
      ko: "`v1alpha1` 버전을 뺀 정의를 kube-apiserver가 아직 검증하지 않았습니다."
      ja: "`v1alpha1`を除いた定義を、kube-apiserverはまだ検証していません。"
  after:
    en: A version that is no longer served can still be stored.
    ko: 더 이상 제공하지 않는 버전도 etcd에는 남아 있을 수 있습니다.
    ja: 提供をやめたバージョンも、etcdには残っていることがあります。
  hints:
  - en: "`toys-v1.yaml` is the same definition with only `v1`."
    ko: "`toys-v1.yaml` 파일은 `v1` 버전만 남긴 정의입니다."
    ja: "`toys-v1.yaml`は、`v1`だけを残した定義です。"
  - en: An error is the expected result.
    ko: 오류가 나는 것이 정상입니다.
    ja: エラーになるのが正しい結果です。
  - en: "`kubectl apply -f toys-v1.yaml`"
    ko: "`kubectl apply -f toys-v1.yaml`"
    ja: "`kubectl apply -f toys-v1.yaml`"
# 4: migrate
- text:
    en: A *storage version migration* writes every object again, so that it is stored in the current version. Migrate all Toys in the cluster, without deleting any.
    ko: "*스토리지 버전 마이그레이션*은 모든 오브젝트를 다시 써서 현재 버전으로 저장하는 작업입니다. 아무것도 삭제하지 말고 클러스터의 모든 Toy 오브젝트를 마이그레이션해 보세요."
    ja: "*ストレージバージョンの移行*では、すべてのオブジェクトを書き直して、現在のバージョンで保存します。何も削除せずに、クラスター内のすべてのToyを移行してください。"
  stage: {view: bytes, key: /registry/example.com/toys/shop/kite, field: apiVersion}
  remember:
    toys: objects("toys.example.com", "").map(t, t.metadata.uid)
  goals:
  - text:
      en: Store every Toy as `v1`
      ko: 모든 Toy 오브젝트를 `v1` 버전으로 저장
      ja: すべてのToyを`v1`で保存する
    cel: keys("/registry/example.com/toys/").all(k, key(k).text.startsWith('{"apiVersion":"example.com/v1"')) && was.toys.all(uid, objects("toys.example.com", "").exists(t, t.metadata.uid == uid))
    unmet:
      en: 'Toys still stored as `v1alpha1`: {size(keys("/registry/example.com/toys/").filter(k, !key(k).text.matches(''^."apiVersion":"example.com/v1"'')))}. If you deleted one, restart the step.'
      ko: '아직 `v1alpha1` 버전인 오브젝트: {size(keys("/registry/example.com/toys/").filter(k, !key(k).text.matches(''^."apiVersion":"example.com/v1"'')))}개. 삭제한 것이 있다면 단계를 다시 시작하세요.'
      ja: '`v1alpha1`のままのToy: {size(keys("/registry/example.com/toys/").filter(k, !key(k).text.matches(''^."apiVersion":"example.com/v1"'')))}個。削除してしまった場合は、このステップをやり直してください。'
  after:
    en: The update changed nothing in the object, but its encoded bytes differed, so kube-apiserver wrote them.
    ko: 오브젝트 내용은 그대로이지만 인코딩한 바이트가 달라서 kube-apiserver가 값을 다시 썼습니다.
    ja: オブジェクトの内容は同じでも、エンコードしたバイト列が異なるため、kube-apiserverは書き込みを行いました。
  hints:
  - en: Toys exist in more than one namespace.
    ko: Toy 오브젝트는 여러 네임스페이스에 있습니다.
    ja: Toyは複数の名前空間にあります。
  - en: List them with `-A`, and pipe the list to `kubectl replace`.
    ko: "`-A` 플래그로 조회한 목록을 `kubectl replace` 명령에 넘기세요."
    ja: "`-A`で取得した一覧を、`kubectl replace`に渡してください。"
  - en: "`kubectl get toys -A -o json | kubectl replace -f -`"
    ko: "`kubectl get toys -A -o json | kubectl replace -f -`"
    ja: "`kubectl get toys -A -o json | kubectl replace -f -`"
# 5: remove the version
- text:
    en: No Toy is stored as `v1alpha1` now. Check `status.storedVersions`, and finish removing the old version.
    ko: 이제 `v1alpha1` 버전으로 저장된 Toy 오브젝트는 없습니다. `status.storedVersions` 필드를 확인하고 이전 버전의 제거를 마무리해 보세요.
    ja: "`v1alpha1`で保存されたToyはなくなりました。`status.storedVersions`を確認し、古いバージョンの削除を完了してください。"
  stage: {view: bytes, key: /registry/apiextensions.k8s.io/customresourcedefinitions/toys.example.com, field: status.storedVersions}
  type: kubectl get crd toys.example.com -o json | jq .status.storedVersions
  goals:
  - text:
      en: Leave only `v1` in `status.storedVersions`
      ko: "`status.storedVersions` 필드에 `v1` 버전만 남기기"
      ja: "`status.storedVersions`を`v1`だけにする"
    cel: object("customresourcedefinitions.apiextensions.k8s.io", "", "toys.example.com").status.storedVersions == ["v1"]
    unmet:
      en: kube-apiserver does not update this list after a migration. Patch the `status` subresource.
      ko: 마이그레이션이 끝나도 kube-apiserver는 이 목록을 갱신하지 않습니다. `status` 하위 리소스를 패치하세요.
      ja: 移行が終わっても、kube-apiserverはこの一覧を更新しません。`status`サブリソースにパッチを適用してください。
  - text:
      en: Remove `v1alpha1` and keep the Toys
      ko: Toy 오브젝트는 유지하고 `v1alpha1` 버전 제거
      ja: Toyを残したまま`v1alpha1`を削除する
    cel: object("customresourcedefinitions.apiextensions.k8s.io", "", "toys.example.com").spec.versions.all(v, v.name == "v1") && was.toys.all(uid, objects("toys.example.com", "").exists(t, t.metadata.uid == uid))
    unmet:
      en: "`spec.versions` still has `v1alpha1`, or a Toy is missing."
      ko: "`spec.versions` 필드에 `v1alpha1` 버전이 남아 있거나 없어진 Toy 오브젝트가 있습니다."
      ja: "`spec.versions`に`v1alpha1`が残っているか、Toyが失われています。"
  after:
    en: 'The order matters: change the storage version, migrate, update `storedVersions`, then remove the version. kube-apiserver trusts that list, so shortening it too early leaves unreadable objects.'
    ko: 순서가 중요합니다. 스토리지 버전 변경, 마이그레이션, `storedVersions` 갱신, 버전 제거 순입니다. kube-apiserver는 이 목록을 그대로 믿으므로 너무 일찍 줄이면 읽을 수 없는 오브젝트가 남습니다.
    ja: 順序が重要です。ストレージバージョンの変更、移行、`storedVersions`の更新、バージョンの削除の順に行います。kube-apiserverはこの一覧を信用するため、先に更新すると読めないオブジェクトが残ります。
  hints:
  - en: Update the status first, then apply `toys-v1.yaml`.
    ko: 상태를 먼저 갱신한 다음 `toys-v1.yaml` 파일을 적용하세요.
    ja: 先にステータスを更新し、次に`toys-v1.yaml`を適用してください。
  - en: Without `--subresource=status`, a patch of `status` is ignored.
    ko: "`--subresource=status` 플래그가 없으면 `status` 필드의 패치는 무시됩니다."
    ja: "`--subresource=status`がないと、`status`へのパッチは無視されます。"
  - en: '`kubectl patch crd toys.example.com --subresource=status --type=merge -p ''{"status":{"storedVersions":["v1"]}}''`, then `kubectl apply -f toys-v1.yaml`'
    ko: '`kubectl patch crd toys.example.com --subresource=status --type=merge -p ''{"status":{"storedVersions":["v1"]}}''`, 그다음 `kubectl apply -f toys-v1.yaml`'
    ja: '`kubectl patch crd toys.example.com --subresource=status --type=merge -p ''{"status":{"storedVersions":["v1"]}}''`、続けて`kubectl apply -f toys-v1.yaml`'
solution:
- - answer: 2
  - kubectl create -f hpa.yaml
- - kubectl get horizontalpodautoscalers.v1.autoscaling web -o yaml
  - kubectl get horizontalpodautoscalers.v2.autoscaling web -o yaml
- - answer: 1
  - kubectl apply -f toys-v1.yaml
- - kubectl get toys -A -o json | kubectl replace -f -
- - kubectl patch crd toys.example.com --subresource=status --type=merge -p '{"status":{"storedVersions":["v1"]}}'
  - kubectl apply -f toys-v1.yaml
also:
# read by URL, migrate by annotating, and use JSON patches
- - answer: 1
  - kubectl apply -f hpa.yaml
  - kubectl get --raw /apis/autoscaling/v1/horizontalpodautoscalers
  - kubectl get hpa
  - answer: 2
  - kubectl patch crd toys.example.com --type=json -p '[{"op":"remove","path":"/spec/versions/0"}]'
  - kubectl annotate toy bear migrated=yes
  - kubectl annotate toy kite -n shop migrated=yes
  - kubectl patch crd toys.example.com --subresource=status --type=json -p '[{"op":"remove","path":"/status/storedVersions/0"}]'
  - kubectl replace -f toys-v1.yaml
refused:
# kubectl reads the preferred version
- moves:
  - answer: 2
  - kubectl create -f hpa.yaml
  - kubectl get hpa web -o yaml
  step: 2
  goal: 1
# only one namespace is migrated
- moves:
  - answer: 2
  - kubectl create -f hpa.yaml
  - kubectl get horizontalpodautoscalers.v1.autoscaling web -o yaml
  - kubectl get horizontalpodautoscalers.v2.autoscaling web -o yaml
  - answer: 1
  - kubectl apply -f toys-v1.yaml
  - kubectl get toys -o json | kubectl replace -f -
  step: 4
  goal: 1
# deleting is not migrating
- moves:
  - answer: 2
  - kubectl create -f hpa.yaml
  - kubectl get horizontalpodautoscalers.v1.autoscaling web -o yaml
  - kubectl get horizontalpodautoscalers.v2.autoscaling web -o yaml
  - answer: 1
  - kubectl apply -f toys-v1.yaml
  - kubectl delete toys --all -A
  step: 4
  goal: 1
# the migration did not update storedVersions
- moves:
  - answer: 2
  - kubectl create -f hpa.yaml
  - kubectl get horizontalpodautoscalers.v1.autoscaling web -o yaml
  - kubectl get horizontalpodautoscalers.v2.autoscaling web -o yaml
  - answer: 1
  - kubectl apply -f toys-v1.yaml
  - kubectl get toys -A -o json | kubectl replace -f -
  - kubectl apply -f toys-v1.yaml
  step: 5
  goal: 1
