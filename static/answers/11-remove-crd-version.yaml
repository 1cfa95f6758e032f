track: versions
question:
  en: Why can't I remove an old version from a CRD?
  ko: CRD에서 이전 버전을 왜 제거할 수 없나요?
  ja: CRDから古いバージョンを削除できないのはなぜ？
verdict:
  en: Objects may still be stored in that version, and would become unreadable without it.
  ko: 그 버전으로 저장된 오브젝트가 남아 있을 수 있고, 버전을 없애면 이를 읽을 수 없게 되기 때문입니다.
  ja: そのバージョンで保存されたオブジェクトが残っている可能性があり、削除すると読めなくなるためです。
reason:
  en: Changing the storage version of a CustomResourceDefinition (CRD) affects only later writes, so rewrite every object, and then remove the old version from `status.storedVersions`.
  ko: CustomResourceDefinition(CRD)의 스토리지 버전을 바꿔도 이후의 쓰기에만 적용되므로, 모든 오브젝트를 다시 쓴 뒤 `status.storedVersions`에서 이전 버전을 빼야 합니다.
  ja: CustomResourceDefinition(CRD)のストレージバージョンを変えても以後の書き込みにしか効かないため、全オブジェクトを書き直してから`status.storedVersions`の古いバージョンを外します。
keywords:
  en: drop, delete, deprecated API version, v1alpha1, v1beta1, CRD upgrade fails, operator upgrade, Helm upgrade, custom resource, storage version migration, migrate, storedVersions invalid value, must appear in spec.versions, get rid of an old CRD version, retire, served, conversion webhook, CRD version still stored, cannot update CRD, bump CRD version, v1alpha1 to v1
  ko: CRD 버전 삭제, 구버전, 옛 버전, v1alpha1, v1beta1, 업그레이드 실패, 오퍼레이터, 커스텀 리소스, 사용자 정의 리소스, 저장 버전, 마이그레이션, storedVersions, CRD 버전 올리기
  ja: 旧バージョン, 消せない, 廃止, 非推奨, v1alpha1, v1beta1, アップグレード失敗, オペレーター, カスタムリソース, 保存バージョン, 移行, マイグレーション, storedVersions, CRDのバージョンアップ
errors:
- was previously a storage version, and must remain in spec.versions
- "is invalid: status.storedVersions"
- request to convert CR from an invalid group/version
failure: {steps: 1, evidence: {view: overview, part: outcome}}
scenario:
  world: {members: 1, nodes: 0}
  files:
    ~/v1-only.yaml: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata:
        name: toys.example.com
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Toy, plural: toys}
        versions:
        - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
  setup:
  - "sed '$ {p; s/v1/v1alpha1/; s/true/false/g;}' v1-only.yaml > both.yaml"
  - "sed 's/storage: true/storage: off/; s/storage: false/storage: true/; s/storage: off/storage: false/' both.yaml | kubectl apply -f -"
  - kubectl wait --for=condition=Established crd/toys.example.com
  - echo '{"apiVersion":"example.com/v1","kind":"Toy","metadata":{"name":"bear"}}' | kubectl create -f -
  - kubectl apply -f both.yaml
  - {sleep: 2s}
  steps:
  - note:
      en: The Toy `bear` was created before its CRD's storage version changed from `v1alpha1` to `v1`. etcd, the cluster's database, still has the old form. `v1-only.yaml` drops that version.
      ko: 이름이 `bear`인 Toy 오브젝트를 만든 뒤에 CRD의 스토리지 버전이 `v1alpha1`에서 `v1` 버전으로 바뀌었습니다. 클러스터의 데이터베이스인 etcd에는 아직 이전 형태로 남아 있습니다. `v1-only.yaml` 파일은 이전 버전을 뺀 CRD입니다.
      ja: Toyの`bear`を作った後で、CRDのストレージバージョンを`v1alpha1`から`v1`に変えました。クラスターのデータベースであるetcdには古い形のまま残っています。`v1-only.yaml`は古いバージョンを除いたCRDです。
    moves:
    - etcdctl get /registry/example.com/toys/default/bear | grep -o '^{[^,]*'
    - kubectl apply -f v1-only.yaml
    claims:
    - new_commands[0].output.contains("example.com/v1alpha1")
    - new_commands[1].status != 0 && new_commands[1].output.contains("status.storedVersions")
  - note:
      en: Write every Toy back unchanged, which stores it as `v1`. Then declare that only `v1` is stored.
      ko: 모든 Toy를 그대로 다시 쓰면 `v1` 버전으로 저장됩니다. 그런 다음 `v1`만 저장되어 있다고 선언합니다.
      ja: すべてのToyをそのまま書き戻すと、`v1`で保存されます。その後、保存されているのは`v1`だけだと宣言します。
    moves:
    - kubectl get toys -A -o json | kubectl replace -f -
    - |-
      kubectl patch crd toys.example.com --subresource=status --type=merge \
        -p '{"status":{"storedVersions":["v1"]}}'
    - kubectl apply -f v1-only.yaml
    claims:
    - new_commands.all(c, c.status == 0)
    - key("/registry/example.com/toys/default/bear").text.startsWith('{"apiVersion":"example.com/v1"')
    - readable("/registry/example.com/toys/default/bear")
  evidence:
    view: keys
    key: /registry/example.com/toys/default/bear
    revision: '{key("/registry/example.com/toys/default/bear").mod_revision}'
    field: apiVersion
recording: kube/answer_remove_crd_version
marks: [example.com/v1alpha1, status.storedVersions]
advice:
  en: |
    [Back up etcd](answer:backup-and-restore) first. If the CRD came with an operator, follow its upgrade guide. Otherwise:

    1. Move all clients to the new version, and give it `storage: true`. If the versions' fields differ, keep a conversion webhook running, or rewriting loses data.
    2. Rewrite the objects as above, until none fails. If you manage them with `kubectl apply`, pipe into `kubectl patch -f - --type=merge -p '{}'` instead: `replace` breaks the next `apply`.
    3. Patch `storedVersions`, and remove the old version.

    Since Kubernetes 1.37, applying this object rewrites the objects and patches `storedVersions` for you. Remove the version only if its condition `Succeeded` is true: 1.37 shortens the list after a failure too.

    ```
    apiVersion: storagemigration.k8s.io/v1
    kind: StorageVersionMigration
    metadata:
      name: toys
    spec:
      resource: {group: example.com, resource: toys}
    ```

    The API server trusts that list without checking the objects. If you missed one, reading it fails with `request to convert CR from an invalid group/version`. Add the version back, and rewrite again.

    Never delete the CRD to get past the error: that deletes all its objects.
  ko: |
    먼저 [etcd를 백업하세요](answer:backup-and-restore). 오퍼레이터가 설치한 CRD라면 그 업그레이드 가이드를 따르고, 아니라면 다음 순서로 진행합니다.

    1. 모든 클라이언트를 새 버전으로 옮기고, 새 버전에 `storage: true` 값을 지정하세요. 버전 간에 필드가 다르면 변환 웹훅이 있어야 다시 쓸 때 데이터를 잃지 않습니다.
    2. 실패하는 것이 없을 때까지 위와 같이 오브젝트를 다시 쓰세요. `kubectl apply` 명령으로 관리하는 오브젝트는 `replace` 후에 `apply` 명령이 실패하므로, 대신 `kubectl patch -f - --type=merge -p '{}'` 명령에 파이프로 넘기세요.
    3. `storedVersions` 필드를 패치하고 이전 버전을 제거하세요.

    쿠버네티스 1.37부터는 다음 오브젝트를 적용하면 다시 쓰기와 `storedVersions` 패치가 자동으로 처리됩니다. 1.37은 실패한 뒤에도 목록을 줄이므로, `Succeeded` 컨디션이 참일 때만 버전을 제거하세요.

    ```
    apiVersion: storagemigration.k8s.io/v1
    kind: StorageVersionMigration
    metadata:
      name: toys
    spec:
      resource: {group: example.com, resource: toys}
    ```

    API 서버는 오브젝트를 확인하지 않고 이 목록만 보고 판단합니다. 빠뜨린 오브젝트를 읽으면 `request to convert CR from an invalid group/version` 오류가 납니다. 이때는 버전을 되살린 뒤 다시 쓰세요.

    오류를 피하려고 CRD를 삭제해서는 안 됩니다. 그 CRD의 오브젝트가 모두 삭제됩니다.
  ja: |
    まず[etcdをバックアップしてください](answer:backup-and-restore)。オペレーターに付属するCRDならそのアップグレードガイドに従い、それ以外は次の順に進めます。

    1. すべてのクライアントを新しいバージョンに移し、そのバージョンを`storage: true`にします。バージョン間でフィールドが違う場合、変換Webhookがないと書き直しでデータが失われます。
    2. 失敗するものがなくなるまで、上のようにオブジェクトを書き直します。`kubectl apply`で管理している場合は、`replace`すると次の`apply`が失敗するため、代わりに`kubectl patch -f - --type=merge -p '{}'`にパイプします。
    3. `storedVersions`にパッチを当て、古いバージョンを削除します。

    Kubernetes 1.37以降は、次のオブジェクトを適用すると、書き直しと`storedVersions`の更新が自動で行われます。1.37は失敗した後もリストを縮めるため、コンディション`Succeeded`が真の場合にだけバージョンを削除してください。

    ```
    apiVersion: storagemigration.k8s.io/v1
    kind: StorageVersionMigration
    metadata:
      name: toys
    spec:
      resource: {group: example.com, resource: toys}
    ```

    APIサーバーはオブジェクトを調べず、このリストだけで判断します。書き直しから漏れたものを読むと`request to convert CR from an invalid group/version`で失敗します。その場合は古いバージョンを再び追加して書き直してください。

    エラーを避けるためにCRDを削除してはいけません。そのCRDのオブジェクトがすべて削除されます。
lesson: storage-versions
recaps: [custom-resource]
related: [find-object-key, backup-and-restore]
upstream:
- {title: Versions in CustomResourceDefinitions, url: "https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definition-versioning/"}
- {title: Storage Version Migration, url: "https://kubernetes.io/docs/tasks/manage-kubernetes-objects/storage-version-migration/"}
