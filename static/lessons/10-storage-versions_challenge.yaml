format: 1
id: storage-versions-challenge
challenge: true
follows: storage-versions
title: {en: Retire an API version, ko: API 버전 폐기하기, ja: APIバージョンを廃止する}
track: versions
focused: true
minutes: 5
variables:
- {name: old, kind: choice, default: v1beta1, choices: [v1beta1, v1alpha2, v1beta3]}
- {name: new, kind: choice, default: v2, choices: [v2, v3, v1]}
expressions:
  crd: object("customresourcedefinitions.apiextensions.k8s.io", "", "backups.acme.io")
  all: keys("/registry/acme.io/backups/")
  left: keys("/registry/acme.io/backups/").filter(k, !key(k).text.startsWith('{"apiVersion":"acme.io/<<new>>"'))
  lost: >-
    was.backups.filter(b, key(b.key) == null || key(b.key).create_revision != b.create_revision || !readable(b.key))
    .map(b, b.key.replace("/registry/acme.io/backups/", ""))
world: {members: 1, nodes: 0, apiserver_flags: --etcd-compaction-interval=0}
files:
  ~/backups.yaml: |
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: backups.acme.io
    spec:
      group: acme.io
      scope: Namespaced
      names: {kind: Backup, plural: backups}
      versions:
      - name: <<old>>
        storage: true
        served: true
        schema: {openAPIV3Schema: {type: object}}
      - name: <<new>>
        storage: false
        served: true
        schema: {openAPIV3Schema: {type: object}}
setup:
- kubectl create namespace billing
- kubectl apply -f backups.yaml
- kubectl wait --for=condition=Established crd/backups.acme.io
- for name in daily weekly; do for ns in default billing; do echo '{"apiVersion":"acme.io/<<old>>","kind":"Backup","metadata":{"name":"'$name'"}}' | kubectl create -n $ns -f -; done; done
commands:
- kubectl get TYPE -A -o json | kubectl replace -f -
- kubectl patch crd backups.acme.io --subresource=status --type=merge -p '{"status":{"storedVersions":["<<new>>"]}}'
steps:
- title: {en: Your turn, ko: 직접 해 보기, ja: やってみましょう}
  text:
    en: All clients of the custom resource Backup now use `<<new>>`. Remove `<<old>>` from its definition, which is in `backups.yaml`, and lose no Backup.
    ko: 사용자 정의 리소스 Backup의 클라이언트는 이제 모두 `<<new>>` 버전을 사용합니다. Backup 오브젝트를 하나도 잃지 않고 정의에서 `<<old>>` 버전을 제거하세요. 정의는 `backups.yaml` 파일에 있습니다.
    ja: カスタムリソースBackupのクライアントは、すべて`<<new>>`を使うようになりました。Backupを1つも失わずに、定義から`<<old>>`を削除してください。定義は`backups.yaml`にあります。
  stage: {view: overview, tab: keys, key: /registry/acme.io/backups/, field: apiVersion, open: ~/backups.yaml, line: 11}
  remember:
    backups: <<all>>.map(k, key(k))
  goals:
  - text:
      en: The storage version is `<<new>>`
      ko: "`<<new>>` 버전이 스토리지 버전임"
      ja: ストレージバージョンが`<<new>>`である
    cel: <<crd>>.spec.versions.exists(v, v.name == "<<new>>" && v.storage && v.served)
    now:
      en: '{string(<<crd>>.spec.versions.filter(v, v.storage).map(v, v.name + (v.served ? "" : ", which is not served"))[0])}'
      ko: '{string(<<crd>>.spec.versions.filter(v, v.storage).map(v, v.name + (v.served ? "" : " (제공되지 않음)"))[0])}'
      ja: '{string(<<crd>>.spec.versions.filter(v, v.storage).map(v, v.name + (v.served ? "" : "(提供されていない)"))[0])}'
  - text:
      en: Every Backup is stored as `<<new>>`
      ko: 모든 Backup 오브젝트가 `<<new>>` 버전으로 저장됨
      ja: すべてのBackupが`<<new>>`で保存されている
    cel: <<left>> == []
    now:
      en: "{size(<<left>>)} of {size(<<all>>)} left to migrate."
      ko: "{size(<<all>>)}개 중 {size(<<left>>)}개가 남았습니다."
      ja: "{size(<<all>>)}個中{size(<<left>>)}個が残っています。"
  - text:
      en: The definition no longer has `<<old>>`
      ko: 정의에 `<<old>>` 버전이 없음
      ja: 定義に`<<old>>`がない
    cel: <<crd>>.spec.versions.all(v, v.name != "<<old>>")
    now:
      en: it has {string(<<crd>>.spec.versions.map(v, v.name).join(", "))}.
      ko: '버전 목록: {string(<<crd>>.spec.versions.map(v, v.name).join(", "))}'
      ja: 'バージョンの一覧: {string(<<crd>>.spec.versions.map(v, v.name).join(", "))}'
  keep:
  - text:
      en: All 4 Backups stay readable
      ko: Backup 오브젝트 4개를 모두 계속 읽을 수 있음
      ja: 4個のBackupをすべて引き続き読み込める
    cel: <<lost>> == []
    lost:
      en: "Deleted or unreadable: {<<lost>>}"
      ko: "삭제되었거나 읽을 수 없는 오브젝트: {<<lost>>}"
      ja: "削除済み、または読み込み不能: {<<lost>>}"
  advice:
  - when: last_command.exists(c, c.status != 0 && c.line.contains("kubectl") && c.output.contains("status.storedVersions["))
    text:
      en: "`storedVersions` still lists `<<old>>`, so keep it in the file for now. First move `storage: true`, migrate the Backups, and shorten that list."
      ko: "`storedVersions` 목록에 아직 `<<old>>` 버전이 있으므로 파일에도 남겨 두세요. 먼저 `storage: true` 표시를 옮기고, Backup 오브젝트를 마이그레이션한 뒤 목록을 줄여야 합니다."
      ja: "`storedVersions`にまだ`<<old>>`があるため、ファイルにも残しておきます。先に`storage: true`を移し、Backupを移行してから、このリストから外してください。"
  - when: <<left>> != [] && requests.exists(r, r.resource.startsWith("backups") && r.verb in ["PUT", "PATCH"])
    text:
      en: Some Backups are still `<<old>>`. Once `<<new>>` is the storage version, write them again, in all namespaces.
      ko: 아직 `<<old>>` 버전인 Backup 오브젝트가 있습니다. `<<new>>` 버전을 스토리지 버전으로 만든 뒤 모든 네임스페이스에서 다시 쓰세요.
      ja: "`<<old>>`のままのBackupがあります。`<<new>>`をストレージバージョンにしてから、すべての名前空間で書き直してください。"
  hints:
  - en: Swap the two `storage` values, and apply. Write every Backup again. Shorten `storedVersions`. Only then remove `<<old>>`, and apply.
    ko: 두 `storage` 값을 서로 바꿔 적용하세요. 모든 Backup을 다시 쓰고 `storedVersions` 목록을 줄이세요. 그런 다음에 `<<old>>` 버전을 지우고 적용하세요.
    ja: 2つの`storage`の値を入れ替えて適用します。すべてのBackupを書き直し、`storedVersions`から古いバージョンを外します。その後で`<<old>>`を削除して適用してください。
  - en: After writing them yourself, run `kubectl patch crd backups.acme.io --subresource=status --type=merge -p '{"status":{"storedVersions":["<<new>>"]}}'`.
    ko: 직접 다시 썼다면 `kubectl patch crd backups.acme.io --subresource=status --type=merge -p '{"status":{"storedVersions":["<<new>>"]}}'` 명령을 실행하세요.
    ja: 自分で書き直した場合は、`kubectl patch crd backups.acme.io --subresource=status --type=merge -p '{"status":{"storedVersions":["<<new>>"]}}'`を実行します。
solution:
- - &switch "sed -i '11s/true/false/; 15s/false/true/' backups.yaml && kubectl apply -f backups.yaml"
  - &migrate kubectl get backups -A -o json | kubectl replace -f -
  - &declare kubectl patch crd backups.acme.io --subresource=status --type=merge -p '{"status":{"storedVersions":["<<new>>"]}}'
  - &remove sed 10,13d backups.yaml | kubectl apply -f -
also:
# Patches change the definition, and any write migrates an object.
- moves:
  - kubectl patch crd backups.acme.io --type=json -p '[{"op":"replace","path":"/spec/versions/0/storage","value":false},{"op":"replace","path":"/spec/versions/1/storage","value":true}]'
  - kubectl annotate backups --all -A migrated=yes
  - *declare
  - kubectl patch crd backups.acme.io --type=json -p '[{"op":"remove","path":"/spec/versions/0"}]'
refused:
# The old version is removed first.
- {goal: 1, moves: ["sed '10,13d; 15s/false/true/' backups.yaml | kubectl apply -f -"]}
# Without the migration, the version is removed while every value still needs it.
- {keep: 1, moves: [*switch, *declare, *remove]}
# A rewrite before the switch stores the old version again.
- {goal: 2, moves: [*migrate, *switch]}
# kube-apiserver refuses the removal while `storedVersions` lists the version.
- {goal: 3, moves: [*switch, *migrate, *remove]}
recap:
  points:
  - en: A new storage version rewrites nothing. Each value keeps its version until it is written again.
    ko: 스토리지 버전을 바꿔도 기존 값은 그대로입니다. 값은 다시 쓸 때까지 이전 버전으로 남습니다.
    ja: ストレージバージョンを変えても、既存の値はそのままです。値は、書き直すまで元のバージョンで残ります。
  - en: "To retire a version, move `storage: true`, rewrite every object, shorten `storedVersions`, and only then remove it. A StorageVersionMigration does the middle two steps."
    ko: "버전을 폐기하려면 `storage: true` 표시를 옮기고, 모든 오브젝트를 다시 쓰고, `storedVersions` 목록을 줄인 다음에 제거합니다. 가운데 두 작업은 StorageVersionMigration에 맡길 수 있습니다."
    ja: "バージョンを廃止するには、`storage: true`を移し、全オブジェクトを書き直し、`storedVersions`から外した後で削除します。2番目と3番目の手順は、StorageVersionMigrationに任せられます。"
  - en: kubectl shows the version that it requested, not the stored one.
    ko: kubectl이 보여 주는 것은 저장된 버전이 아니라 요청한 버전입니다.
    ja: kubectlが表示するのは、保存されたバージョンではなく、リクエストしたバージョンです。
  commands:
  - kubectl get crd NAME -o jsonpath='{.status.storedVersions}'
  - kubectl get TYPE -A -o json | kubectl patch -f - --type=merge -p '{}'
  - kubectl edit crd NAME --subresource=status
