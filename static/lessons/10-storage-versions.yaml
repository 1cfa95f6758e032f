format: 1
id: storage-versions
title: {en: Storage versions, ko: 스토리지 버전, ja: ストレージバージョン}
track: versions
focused: true
builds_on: [formats]
teaches: [storage-version, migration]
minutes: 7
question:
  en: Can you remove an API version as soon as no client uses it?
  ko: 쓰는 클라이언트가 없는 API 버전은 바로 제거해도 될까요?
  ja: 誰も使わなくなったAPIバージョンは、すぐ削除できる？
expressions:
  crd: '"/registry/apiextensions.k8s.io/customresourcedefinitions/toys.example.com"'
  definition: object("customresourcedefinitions.apiextensions.k8s.io", "", "toys.example.com")
  toys: '["/registry/example.com/toys/default/bear", "/registry/example.com/toys/outlet/kite"]'
  old: keys("/registry/example.com/toys/").filter(k, !key(k).text.startsWith('{"apiVersion":"example.com/v1"'))
  refused: last_command.exists(c, c.status != 0 && c.line.contains("kubectl") && !c.output.contains("storedVersions"))
world: {members: 1, nodes: 0, apiserver_flags: --etcd-compaction-interval=0}
files:
  ~/toys.yaml: |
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
        storage: true
        served: true
        schema: {openAPIV3Schema: {type: object}}
      - name: v1
        storage: false
        served: true
        schema: {openAPIV3Schema: {type: object}}
  ~/bear.yaml: |
    apiVersion: example.com/v1
    kind: Toy
    metadata:
      name: bear
setup:
- kubectl create namespace outlet
- kubectl apply -f toys.yaml
- kubectl wait --for=condition=Established crd/toys.example.com
- sed s/bear/kite/ bear.yaml | kubectl create -n outlet -f -
steps:
- title: {en: "Which version is stored?", ko: "어느 버전이 저장될까요?", ja: どのバージョンで保存されるか}
  text:
    en: Your shop's kind Toy has two API versions, `v1alpha1` and `v1`. The picture shows the `apiVersion` that etcd has for each Toy.
    ko: 상점의 Toy에는 `v1alpha1`, `v1` 두 API 버전이 있습니다. 그림은 etcd에 저장된 각 Toy의 `apiVersion` 값을 보여 줍니다.
    ja: ショップのToyには、`v1alpha1`と`v1`の2つのAPIバージョンがあります。図は、etcdにある各Toyの`apiVersion`を示します。
  caption:
    en: The kind Toy has two API versions, `v1alpha1` and `v1`.
    ko: Toy에는 `v1alpha1`, `v1` 두 API 버전이 있습니다.
    ja: Toyには、`v1alpha1`と`v1`の2つのAPIバージョンがあります。
  stage: {view: overview, tab: keys, key: /registry/example.com/toys/, field: apiVersion, open: ~/bear.yaml}
  predict:
    question:
      en: "`bear.yaml` uses `v1`. Which version does etcd store?"
      ko: "`bear.yaml` 파일은 `v1` 버전을 씁니다. etcd에는 어떤 버전이 저장될까요?"
      ja: "`bear.yaml`は`v1`を使っています。etcdにはどのバージョンで保存されるでしょうか。"
    options:
    - {en: "`v1`, as in the request", ko: 요청과 같은 `v1`, ja: リクエストと同じ`v1`}
    - {en: The one that the definition chooses, ko: 정의에서 정한 버전, ja: 定義で決められたバージョン}
    - {en: "Both, under two keys", ko: "두 버전을 각각 다른 키에", ja: 両方を別々のキーに}
    right: 2
    why:
      en: Each resource, built-in or custom, has one *storage version*. The API server converts every write to it, and every read to the version that was requested.
      ko: 내장 리소스든 사용자 정의 리소스든 *스토리지 버전*은 하나입니다. API 서버는 쓸 때는 그 버전으로, 읽을 때는 요청된 버전으로 변환합니다.
      ja: 組み込みでもカスタムでも、リソースの*ストレージバージョン*は1つです。APIサーバーは、書き込みではそのバージョンに、読み込みではリクエストされたバージョンに変換します。
  actions:
  - goal: key(<<toys>>[0]) != null
    text: {en: Create the Toy `bear`, ko: Toy `bear` 오브젝트를 생성하세요, ja: Toy `bear`を作成してください}
    hints:
    - {en: &apply-f-1 "`kubectl apply -f bear.yaml`", ko: *apply-f-1, ja: *apply-f-1}
    solution: &bear [kubectl apply -f bear.yaml]
    taps: [{text: {en: Create it, ko: 생성하기, ja: 作成する}, moves: *bear}]
  keep:
  - &unwritten
    text: {en: The Toys stay as they were written, ko: Toy가 처음 저장된 그대로임, ja: Toyが最初に保存されたままである}
    cel: <<toys>>.all(k, history(k) == [] || k in <<old>>)
    lost:
      en: One has been deleted, or written in the new version too early.
      ko: 하나가 삭제되었거나 너무 일찍 새 버전으로 저장되었습니다.
      ja: Toyが削除されたか、予定より早く新しいバージョンで書き込まれました。
  claims: ['size(<<old>>) == 2']
  evidence: {part: picture}
- title:
    en: What does a new storage version change?
    ko: 스토리지 버전을 바꾸면 무엇이 달라질까요?
    ja: ストレージバージョンを変えると何が変わるか
  text:
    en: "No client uses `v1alpha1` any more, so you want to remove it. In the definition, exactly one version has `storage: true`."
    ko: "이제 `v1alpha1` 버전을 쓰는 클라이언트가 없으므로 제거하려고 합니다. 정의에서는 한 버전만 `storage: true`입니다."
    ja: "`v1alpha1`を使うクライアントはもうないため、このバージョンを削除します。定義では、1つのバージョンだけが`storage: true`です。"
  caption:
    en: "In the definition, exactly one version has `storage: true`."
    ko: "정의에서는 한 버전만 `storage: true`입니다."
    ja: "定義では、1つのバージョンだけが`storage: true`です。"
  figure: {open: ~/toys.yaml, line: 11}
  stage: {view: overview, tab: keys, key: /registry/example.com/toys/, field: apiVersion, open: ~/toys.yaml, line: 11}
  predict:
    question:
      en: You make `v1` the storage version. What happens to the stored Toys?
      ko: 스토리지 버전을 `v1`으로 바꾸면 저장된 Toy는 어떻게 될까요?
      ja: ストレージバージョンを`v1`に変えると、保存済みのToyはどうなるでしょうか。
    options:
    - {en: They stay `v1alpha1`, ko: "`v1alpha1` 그대로임", ja: "`v1alpha1`のまま"}
    - {en: They are converted, ko: 변환됨, ja: 変換される}
    right: 1
    why:
      en: It applies only to writes. Without `v1alpha1`, these values would be unreadable.
      ko: 쓰기에만 적용됩니다. `v1alpha1` 버전이 없으면 이 값들은 읽을 수 없습니다.
      ja: 適用されるのは書き込みだけです。`v1alpha1`がなくなると、これらの値は読めません。
  actions:
  - goal: <<definition>>.spec.versions.exists(v, v.name == "v1" && v.storage)
    text:
      en: Make `v1` the storage version, and press Apply
      ko: "`v1` 버전을 스토리지 버전으로 바꾸고 ‘적용’을 누르세요"
      ja: "`v1`をストレージバージョンにして、「適用」を押してください"
    hints:
    - {en: Swap the two values of `storage`., ko: 두 `storage` 값을 서로 바꾸세요., ja: 2つの`storage`の値を入れ替えてください。}
    solution: &switch ["sed -i '11s/true/false/; 15s/false/true/' toys.yaml", kubectl apply -f toys.yaml]
    taps: [{text: {en: Swap and apply, ko: 바꿔서 적용하기, ja: 入れ替えて適用する}, moves: *switch}]
  keep:
  - *unwritten
  - &listed
    text:
      en: "`storedVersions` lists `v1alpha1` while a Toy needs it"
      ko: 필요한 Toy 오브젝트가 있는 동안 `storedVersions` 목록에 `v1alpha1` 버전이 남아 있음
      ja: 必要とするToyがある間、`storedVersions`に`v1alpha1`が残っている
    cel: key(<<crd>>) == null || <<old>> == [] || "v1alpha1" in <<definition>>.status.storedVersions
    lost:
      en: "`v1alpha1` was removed from `storedVersions` too early."
      ko: "`storedVersions` 목록에서 `v1alpha1` 버전을 너무 일찍 뺐습니다."
      ja: "`storedVersions`から`v1alpha1`を外すのが早すぎました。"
  advice:
  - when: last_command.exists(c, c.status != 0 && c.line.contains("kubectl apply"))
    text:
      en: "Keep both versions for now. Give `v1alpha1` `storage: false`, and `v1` `storage: true`."
      ko: "지금은 두 버전을 모두 남겨 두세요. `v1alpha1` 버전은 `storage: false`로, `v1` 버전은 `storage: true`로 지정하세요."
      ja: "今は両方のバージョンを残します。`v1alpha1`を`storage: false`、`v1`を`storage: true`にしてください。"
  claims: ['size(<<old>>) == 2']
  evidence: {part: picture}
- title: {en: Migrate the stored values, ko: 저장된 값 마이그레이션, ja: 保存された値の移行}
  text:
    en: |-
      Each Toy must be written again. In place of a name, `-A` selects all objects in all namespaces:
      `kubectl get TYPE -A -o json | kubectl replace -f -`
    ko: |-
      모든 Toy를 다시 써야 합니다. 이름 대신 `-A` 플래그를 쓰면 모든 네임스페이스의 모든 오브젝트가 선택됩니다.
      `kubectl get TYPE -A -o json | kubectl replace -f -`
    ja: |-
      すべてのToyを書き直す必要があります。名前の代わりに`-A`を使うと、全名前空間の全オブジェクトが対象になります。
      `kubectl get TYPE -A -o json | kubectl replace -f -`
  caption: {en: Each Toy must be written again., ko: 모든 Toy를 다시 써야 합니다., ja: すべてのToyを書き直す必要があります。}
  stage: {view: overview, tab: keys, key: /registry/example.com/toys/, field: apiVersion}
  remember: {revision: revision}
  actions:
  - goal: <<old>> == []
    text:
      en: Convert every stored Toy to `v1`, without deleting any
      ko: 저장된 Toy를 하나도 삭제하지 말고 모두 `v1` 버전으로 변환하세요
      ja: 保存済みのToyを、1個も削除せずにすべて`v1`に変換してください
    hints:
    - {en: &get-toys-2 "`kubectl get toys -A -o json | kubectl replace -f -`", ko: *get-toys-2, ja: *get-toys-2}
    solution: &migrate [kubectl get toys -A -o json | kubectl replace -f -]
    taps: [{text: {en: Write them again, ko: 모두 다시 쓰기, ja: すべて書き直す}, moves: *migrate}]
  keep:
  - &toys
    text: {en: Both Toys stay readable, ko: Toy 오브젝트 2개를 계속 읽을 수 있음, ja: 2個のToyを引き続き読み込める}
    cel: <<toys>>.all(k, key(k) != null && key(k).create_revision <= was.revision && readable(k))
    lost:
      en: The Toy `bear` or `kite` has been deleted, or can no longer be read.
      ko: Toy 오브젝트 `bear` 또는 `kite` 중 삭제되었거나 읽을 수 없는 것이 있습니다.
      ja: Toyの`bear`か`kite`が削除されたか、読み込めなくなりました。
  - *listed
  advice:
  - when: size(<<old>>) == 1 && requests.exists(r, r.resource.startsWith("toys") && r.verb in ["PUT", "PATCH"])
    text:
      en: One Toy is left, in another namespace. Use `-A`.
      ko: 다른 네임스페이스에 Toy 오브젝트가 1개 남았습니다. `-A` 플래그를 쓰세요.
      ja: 別の名前空間に、Toyが1個残っています。`-A`を付けてください。
  evidence: {part: picture}
  after:
    en: This is a *storage version migration*. In a large cluster, create a StorageVersionMigration, and a controller does it for you.
    ko: 이것이 *스토리지 버전 마이그레이션*입니다. 큰 클러스터에서는 StorageVersionMigration을 생성하면 컨트롤러가 대신 해 줍니다.
    ja: これが*ストレージバージョンの移行*です。大きなクラスターでは、StorageVersionMigrationを作成すると、コントローラーが代わりに行います。
- title: {en: "When may the old version go?", ko: "옛 버전은 언제 제거할 수 있을까요?", ja: 古いバージョンはいつ削除できるか}
  text:
    en: Nothing needs `v1alpha1` now. But the API server does not examine the Toys. It trusts `storedVersions`, a list in the definition's status, which takes a special command to change.
    ko: 이제 `v1alpha1` 버전은 필요 없습니다. 하지만 API 서버는 Toy를 살펴보지 않고, 정의의 상태에 있는 `storedVersions` 목록만 보고 판단합니다. 이 목록은 별도의 명령으로 바꿔야 합니다.
    ja: "`v1alpha1`はもう不要です。ただし、APIサーバーはToyを調べず、定義のステータスにある`storedVersions`だけで判断します。これを変えるには、専用のコマンドが必要です。"
  caption:
    en: Nothing needs `v1alpha1` now, so we remove it from the definition.
    ko: 이제 `v1alpha1` 버전은 필요 없으므로 정의에서 제거합니다.
    ja: "`v1alpha1`はもう不要なので、定義から削除します。"
  stage: {view: overview, tab: keys, key: /registry/example.com/toys/, field: apiVersion, open: ~/toys.yaml, line: 10}
  remember: {revision: revision}
  actions:
  - goal: new_requests.exists(r, r.code == 422 && r.message.contains("storedVersions[0]")) || size(<<definition>>.spec.versions) == 1
    text:
      en: Delete the four lines of `v1alpha1`, and press Apply
      ko: "`v1alpha1` 버전의 네 줄을 지우고 ‘적용’을 누르세요"
      ja: "`v1alpha1`の4行を削除して、「適用」を押してください"
    caption:
      en: We delete `v1alpha1`, but the API server refuses the file.
      ko: "`v1alpha1`을 지우지만, API 서버는 파일을 거부합니다."
      ja: "`v1alpha1`を削除しますが、APIサーバーはファイルを拒否します。"
    hints:
    - {en: They are lines 10 to 13., ko: 10번째 줄부터 13번째 줄까지입니다., ja: 10〜13行目です。}
    solution: &remove ["sed -i '/name: v1alpha1/,/schema/d' toys.yaml", kubectl apply -f toys.yaml]
    taps: [{text: {en: Delete and apply, ko: 지우고 적용하기, ja: 削除して適用する}, moves: *remove}]
  - run: kubectl patch crd toys.example.com --subresource=status --type=merge -p '{"status":{"storedVersions":["v1"]}}'
    text:
      en: It is refused. Shorten that list
      ko: 거부되었습니다. 그 목록을 줄이세요
      ja: 拒否されました。`storedVersions`を直してください
    caption:
      en: The API server trusts only the list `storedVersions`, so that comes first.
      ko: API 서버는 `storedVersions` 목록만 보고 판단하므로 그 목록부터 고칩니다.
      ja: APIサーバーは`storedVersions`だけで判断するため、先にそれを直します。
    cel: <<definition>>.status.storedVersions == ["v1"]
  - goal: <<definition>>.spec.versions.all(v, v.name == "v1")
    text: {en: Apply the file again, ko: 파일을 다시 적용하세요, ja: ファイルをもう一度適用してください}
    caption:
      en: Now the version can be removed.
      ko: 이제 이 버전을 제거할 수 있습니다.
      ja: これで、バージョンを削除できます。
    hints:
    - {en: &apply-f-3 "`kubectl apply -f toys.yaml`", ko: *apply-f-3, ja: *apply-f-3}
    solution: &again [kubectl apply -f toys.yaml]
    taps: [{text: {en: Apply it, ko: 적용하기, ja: 適用する}, moves: *again}]
  keep: [*toys]
  advice:
  - when: <<refused>>
    text:
      en: Below `versions:`, only the four lines of `v1` should remain.
      ko: "`versions:` 아래에는 `v1` 버전의 네 줄만 남아야 합니다."
      ja: "`versions:`の下には、`v1`の4行だけを残してください。"
  evidence: {output: configured}
  after:
    en: Always migrate first. Otherwise, removing the version makes the old Toys unreadable.
    ko: 반드시 마이그레이션부터 하세요. 그 전에 버전을 제거하면 이전 Toy 오브젝트를 읽을 수 없게 됩니다.
    ja: 必ず先に移行してください。その前にバージョンを削除すると、古いToyは読み込めなくなります。
also:
- {step: 3, moves: [kubectl annotate toys --all -A migrated=yes]}
- step: 3
  moves:
  - >-
    echo '{"apiVersion": "storagemigration.k8s.io/v1", "kind": "StorageVersionMigration", "metadata": {"name": "toys"},
    "spec": {"resource": {"group": "example.com", "resource": "toys"}}}' | kubectl create -f -
  - kubectl wait storageversionmigration toys --for=condition=Succeeded --timeout=3m
refused:
- {step: 2, goal: 1, moves: [sed -i 15s/false/true/ toys.yaml, kubectl apply -f toys.yaml]}
# Only one namespace is migrated.
- {step: 3, goal: 1, moves: [kubectl get toys -o json | kubectl replace -f -]}
# The list is shortened before the Toys are migrated.
- step: 3
  keep: 2
  moves:
  - kubectl patch crd toys.example.com --subresource=status --type=merge -p '{"status":{"storedVersions":["v1"]}}'
- {step: 4, goal: 1, moves: ["sed -i '10,12d' toys.yaml", kubectl apply -f toys.yaml]}
