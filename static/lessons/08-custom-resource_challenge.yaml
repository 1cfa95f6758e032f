format: 1
id: custom-resource-challenge
challenge: true
follows: custom-resource
title: {en: Define a kind of your own, ko: 새 종류 직접 정의하기, ja: 独自の種類を定義する}
track: versions
focused: true
minutes: 5
variables:
- {name: group, kind: choice, default: ci.acme.io, choices: [ci.acme.io, build.acme.io, jobs.acme.io]}
- {name: version, kind: choice, default: v1beta1, choices: [v1beta1, v2, v1alpha1]}
- {name: worker, kind: name, default: linux}
expressions:
  crd: object("customresourcedefinitions.apiextensions.k8s.io", "", "workers.<<group>>")
  key: '"/registry/<<group>>/workers/builds/<<worker>>"'
world: {members: 1, nodes: 0, controllers: false}
files:
  ~/crd.yaml: |
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: websites.example.com
    spec:
      group: example.com
      names:
        kind: Website
        plural: websites
      versions:
      - name: v1
        served: true
        storage: true
        schema:
          openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
      scope: Namespaced
  ~/worker.yaml: |
    apiVersion: <<group>>/<<version>>
    kind: Worker
    metadata:
      name: <<worker>>
      namespace: builds
    spec:
      image: golang
      replicas: 4
setup:
- kubectl create namespace builds
commands:
- kubectl apply -f FILE
- etcdctl get --keys-only --prefix /registry/ | grep NAME
steps:
- title: {en: Your turn, ko: 직접 해 보기, ja: やってみましょう}
  text:
    en: |-
      Another team needs the kind Worker, with the plural `workers`. Their `worker.yaml` has `apiVersion: <<group>>/<<version>>`.

      Change the definition's group, names and version to match, and apply it. Then apply their file.
    ko: |-
      다른 팀에 Worker라는 종류가 필요합니다. 복수형은 `workers`이고, 그 팀의 `worker.yaml` 파일에는 `apiVersion: <<group>>/<<version>>` 줄이 있습니다.

      정의의 그룹, 이름, 버전을 여기에 맞게 고쳐 적용하세요. 그다음 그 팀의 파일을 적용하세요.
    ja: |-
      別のチームが、Workerという種類を必要としています。複数形は`workers`で、そのチームの`worker.yaml`には`apiVersion: <<group>>/<<version>>`とあります。

      定義のグループ、名前、バージョンをこれに合わせて適用してください。その後、そのファイルを適用してください。
  stage: {view: overview, tab: keys, key: /registry/apiextensions.k8s.io/customresourcedefinitions/, open: ~/crd.yaml, line: 4}
  goals:
  - text:
      en: A definition matches `worker.yaml`
      ko: "`worker.yaml` 파일에 맞는 종류가 정의됨"
      ja: "`worker.yaml`に合う種類が定義されている"
    cel: <<crd>> != null && <<crd>>.spec.names.kind == "Worker" && <<crd>>.spec.scope == "Namespaced" && <<crd>>.spec.versions.exists(v, v.name == "<<version>>" && v.served)
    now:
      en: '{string(<<crd>> == null ? "no definition of workers in that group" : <<crd>>.spec.names.kind + ", " + <<crd>>.spec.scope + ", " + <<crd>>.spec.versions.filter(v, v.served).map(v, v.name).join(", "))}'
      ko: '{string(<<crd>> == null ? "해당 그룹에 workers 정의 없음" : <<crd>>.spec.names.kind + ", " + <<crd>>.spec.scope + ", " + <<crd>>.spec.versions.filter(v, v.served).map(v, v.name).join(", "))}'
      ja: '{string(<<crd>> == null ? "そのグループにworkersの定義なし" : <<crd>>.spec.names.kind + ", " + <<crd>>.spec.scope + ", " + <<crd>>.spec.versions.filter(v, v.served).map(v, v.name).join(", "))}'
  - text:
      en: The Worker is stored, with both of its fields
      ko: Worker 오브젝트가 두 필드와 함께 저장됨
      ja: Workerが2つのフィールドとともに保存されている
    cel: key(<<key>>) != null && readable(<<key>>) && object("workers.<<group>>", "builds", "<<worker>>").spec.image == "golang" && object("workers.<<group>>", "builds", "<<worker>>").spec.replicas == 4
    now:
      en: '{string(key(<<key>>) == null ? "not stored" : key(<<key>>).text.contains("\"image\":\"golang\"") && key(<<key>>).text.contains("\"replicas\":4") ? "stored" : "stored with another spec")}'
      ko: '{string(key(<<key>>) == null ? "저장되지 않음" : key(<<key>>).text.contains("\"image\":\"golang\"") && key(<<key>>).text.contains("\"replicas\":4") ? "저장됨" : "다른 spec으로 저장됨")}'
      ja: '{string(key(<<key>>) == null ? "未保存" : key(<<key>>).text.contains("\"image\":\"golang\"") && key(<<key>>).text.contains("\"replicas\":4") ? "保存済み" : "異なるspecで保存済み")}'
  - text:
      en: Enter the full etcd key of that Worker
      ko: 그 Worker 오브젝트의 etcd 키 전체를 입력하세요
      ja: そのWorkerのetcdキー全体を入力してください
    enter: <<key>>
    wrong:
    - enter: '"/registry/<<group>>/<<version>>/workers/builds/<<worker>>"'
      why:
        en: The version is in the value, not in the key.
        ko: 버전은 키가 아니라 값에 들어 있습니다.
        ja: バージョンは、キーではなく値に入っています。
    - enter: '"/registry/workers/builds/<<worker>>"'
      why:
        en: Another group could also define `workers`, so the key needs more than that.
        ko: 다른 그룹도 `workers` 이름을 쓸 수 있어 이것만으로는 부족합니다.
        ja: 別のグループも`workers`を定義できるため、それだけでは足りません。
    - enter: '"/registry/apiextensions.k8s.io/customresourcedefinitions/workers.<<group>>"'
      why:
        en: That is the key of the definition, not of the object.
        ko: 오브젝트가 아니라 정의의 키입니다.
        ja: それはオブジェクトではなく、定義のキーです。
  keep:
  - text:
      en: The namespace `builds` stays
      ko: "`builds` 네임스페이스가 유지됨"
      ja: 名前空間`builds`が残っている
    cel: object("namespaces", "", "builds") != null && !has(object("namespaces", "", "builds").metadata.deletionTimestamp)
    lost:
      en: "`builds` is being deleted, and accepts no new object."
      ko: "`builds` 네임스페이스가 삭제 대상이 되어 새 오브젝트를 만들 수 없습니다."
      ja: "`builds`が削除対象になり、新しいオブジェクトを作成できません。"
  advice:
  - when: >-
      <<crd>> != null && !(<<crd>>.spec.names.kind == "Worker" && <<crd>>.spec.scope == "Namespaced"
      && <<crd>>.spec.versions.exists(v, v.name == "<<version>>" && v.served))
    text:
      en: "The definition does not match the Worker: compare its version and kind. Run `kubectl delete crd workers.<<group>>` first, and then apply the corrected file."
      ko: 정의가 Worker와 맞지 않습니다. 버전과 종류를 비교하세요. 먼저 `kubectl delete crd workers.<<group>>` 명령을 실행한 뒤, 고친 파일을 적용하세요.
      ja: 定義がWorkerと一致しません。バージョンと種類を比べてください。先に`kubectl delete crd workers.<<group>>`を実行してから、直したファイルを適用してください。
  - when: last_command.exists(c, c.output.contains("must be spec.names.plural"))
    text:
      en: "`metadata.name` must be the plural, a dot and the group. Make all three agree."
      ko: "`metadata.name` 값은 복수형 이름과 그룹을 점으로 이은 것이어야 합니다. 세 값을 서로 맞추세요."
      ja: "`metadata.name`は、複数形とグループをドットでつないだ名前にします。この3か所をそろえてください。"
  - when: <<crd>> == null && last_command.exists(c, c.output.contains("no matches for kind"))
    text:
      en: No definition matches yet. Put the Worker's group, version and kind into `crd.yaml`, and apply that first.
      ko: 아직 맞는 정의가 없습니다. Worker 오브젝트의 그룹, 버전, 종류를 `crd.yaml` 파일에 적고 먼저 적용하세요.
      ja: 一致する定義がまだありません。Workerのグループ、バージョン、種類を`crd.yaml`に書き、先に適用してください。
  hints:
  - en: In `crd.yaml`, change `metadata.name`, `group`, `names` and the version's `name`. Apply it, and then `worker.yaml`.
    ko: "`crd.yaml` 파일에서 `metadata.name`, `group`, `names` 필드와 버전의 `name` 필드를 고쳐 적용한 뒤 `worker.yaml` 파일을 적용하세요."
    ja: "`crd.yaml`の`metadata.name`、`group`、`names`とバージョンの`name`を書き換えて適用し、次に`worker.yaml`を適用します。"
  - en: Name the definition `workers.<<group>>`. Once the Worker is stored, `etcdctl get --keys-only --prefix /registry/ | grep workers` lists its key.
    ko: 정의의 이름은 `workers.<<group>>`입니다. Worker 오브젝트를 저장한 뒤 `etcdctl get --keys-only --prefix /registry/ | grep workers` 명령으로 키를 찾으세요.
    ja: 定義の名前は`workers.<<group>>`です。Workerを保存した後、`etcdctl get --keys-only --prefix /registry/ | grep workers`でキーを確認できます。
solution:
- - &define "sed 's/example.com/<<group>>/; s/Website/Worker/; s/website/worker/g; s/name: v1$/name: <<version>>/' crd.yaml | kubectl apply -f -"
  - kubectl apply -f worker.yaml
  - etcdctl get --keys-only --prefix /registry/ | grep workers
also:
# A wrong definition can be deleted.
- moves:
  - sed 's/example.com/<<group>>/; s/Website/Worker/; s/website/worker/g' crd.yaml | kubectl apply -f -
  - *define
  - kubectl delete crd workers.<<group>>
  - *define
  - kubectl apply -f worker.yaml
- moves:
  - "sed 's/example.com/<<group>>/; s/Website/Worker/; s/website/worker/g; s/name: v1$/name: <<version>>/; s/Namespaced/Cluster/' crd.yaml | kubectl apply -f -"
  - kubectl delete crd workers.<<group>>
  - *define
  - kubectl apply -f worker.yaml
refused:
# The version stays `v1`, and cannot be corrected by applying again.
- goal: 1
  moves:
  - sed 's/example.com/<<group>>/; s/Website/Worker/; s/website/worker/g' crd.yaml | kubectl apply -f -
  - *define
# The name of the definition is not changed.
- goal: 1
  moves: ["sed '5,$s/example.com/<<group>>/; s/Website/Worker/; 5,$s/website/worker/g' crd.yaml | kubectl apply -f -"]
- {goal: 1, moves: [kubectl apply -f worker.yaml]}
# The object is changed to fit the old definition.
- goal: 1
  moves:
  - kubectl apply -f crd.yaml
  - sed 's|<<group>>/<<version>>|example.com/v1|; s/Worker/Website/' worker.yaml | kubectl apply -f -
# The key has no version.
- goal: 3
  moves: [*define, kubectl apply -f worker.yaml, {enter: /registry/<<group>>/<<version>>/workers/builds/<<worker>>, goal: 3}]
recap:
  points:
  - en: A CustomResourceDefinition adds an API and storage. Nothing runs until a controller acts on the objects.
    ko: CustomResourceDefinition은 API와 저장 공간만 추가합니다. 컨트롤러가 오브젝트를 처리하기 전에는 아무것도 실행되지 않습니다.
    ja: CustomResourceDefinitionが追加するのは、APIと保存場所です。コントローラーがオブジェクトを処理するまで、何も動きません。
  - en: The key of a custom resource has its API group, but no version.
    ko: 사용자 정의 리소스의 키에는 API 그룹이 들어가고, 버전은 들어가지 않습니다.
    ja: カスタムリソースのキーにはAPIグループが入り、バージョンは入りません。
  - en: By default the value is JSON, and it records the version.
    ko: 값은 기본적으로 JSON이며, 버전은 값에 기록됩니다.
    ja: 値はデフォルトではJSONで、バージョンはそこに記録されます。
  commands:
  - kubectl get crd
  - etcdctl get --keys-only --prefix /registry/GROUP/
  - etcdctl get KEY --print-value-only | jq .
