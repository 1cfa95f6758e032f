format: 1
id: custom-resource
title: {en: Custom resources, ko: 사용자 정의 리소스, ja: カスタムリソース}
track: versions
focused: true
builds_on: [bytes]
teaches: [crd, custom-resource]
minutes: 6
question:
  en: Is an object of your own kind stored like a built-in one?
  ko: 직접 정의한 종류의 오브젝트도 내장 오브젝트처럼 저장될까요?
  ja: 独自の種類のオブジェクトも、組み込みのものと同じように保存される？
expressions:
  crd: '"/registry/apiextensions.k8s.io/customresourcedefinitions/websites.example.com"'
  site: '"/registry/example.com/websites/default/shop"'
world: {members: 1, nodes: 1, apiserver_flags: --etcd-compaction-interval=0}
files:
  ~/crd.yaml: |
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: PLURAL.GROUP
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
  ~/website.yaml: |
    apiVersion: example.com/v1
    kind: Website
    metadata:
      name: shop
    spec:
      image: nginx
      replicas: 3
steps:
- title: {en: "Where is a new kind defined?", ko: "새 종류는 어디에 정의될까요?", ja: 新しい種類はどこで定義されるか}
  text:
    en: The API server does not know the kind Website. A *CustomResourceDefinition* gives it an API group, names and a version.
    ko: API 서버는 Website라는 종류를 모릅니다. *CustomResourceDefinition*으로 API 그룹, 이름, 버전을 정합니다.
    ja: APIサーバーは、Websiteという種類を知りません。*CustomResourceDefinition*で、APIグループ、名前、バージョンを定めます。
  stage: {view: overview, tab: keys, key: /registry/apiextensions.k8s.io/customresourcedefinitions/, open: ~/crd.yaml, line: 4}
  actions:
  - goal: key(<<crd>>) != null
    text:
      en: The definition's name must be its `plural`, a dot and its `group`. Fill that in, and press Apply
      ko: 정의의 이름은 `plural` 값, 점, `group` 값을 이은 것이어야 합니다. 이름을 채우고 ‘적용’을 누르세요
      ja: 定義の名前は、`plural`、ドット、`group`をつなげたものにします。名前を入力して「適用」を押してください
    caption:
      en: The definition's name is its plural, a dot and its group.
      ko: 정의의 이름은 복수형, 점, 그룹을 이은 것입니다.
      ja: 定義の名前は、複数形、ドット、グループをつなげたものです。
    hints:
    - en: Replace `PLURAL.GROUP` with `websites.example.com`.
      ko: "`PLURAL.GROUP` 부분을 `websites.example.com`으로 바꾸세요."
      ja: "`PLURAL.GROUP`を`websites.example.com`に書き換えてください。"
    solution: &define [sed -i s/PLURAL.GROUP/websites.example.com/ crd.yaml, kubectl apply -f crd.yaml]
    taps: [{text: {en: Name and apply it, ko: 이름 채우고 적용하기, ja: 名前を入れて適用する}, moves: *define}]
  keep:
  - &crd
    text: {en: The definition is not deleted, ko: 정의가 삭제되지 않음, ja: 定義が削除されていない}
    cel: history(<<crd>>) == [] || key(<<crd>>) != null
    lost:
      en: The definition has been deleted, and every Website with it.
      ko: 정의가 삭제되었고, 모든 Website도 함께 삭제되었습니다.
      ja: 定義が削除され、すべてのWebsiteも削除されました。
  advice:
  - when: last_command.exists(c, c.output.contains("must be spec.names.plural"))
    text:
      en: Take both parts from `spec`, and change only the name.
      ko: 두 부분 모두 `spec`에서 가져오고, 이름만 바꾸세요.
      ja: どちらも`spec`にある値を使い、名前だけを変えてください。
  evidence: {part: picture}
  after:
    en: The definition is itself an object in etcd. The API server watches these keys, and serves the new kind without a restart.
    ko: 정의도 etcd에 저장되는 오브젝트입니다. API 서버는 이 키들을 워치하다가 재시작 없이 새 종류를 제공합니다.
    ja: 定義自体も、etcdにあるオブジェクトです。APIサーバーはこれらのキーをWatchし、再起動せずに新しい種類を提供します。
- title: {en: "Which key does it get?", ko: "어떤 키에 저장될까요?", ja: どのキーになるか}
  text:
    en: "An object of such a kind is a *custom resource*. This one has `apiVersion: example.com/v1`: an API group, and a version."
    ko: 이런 종류의 오브젝트를 *사용자 정의 리소스*라고 합니다. `apiVersion` 값은 API 그룹과 버전을 합친 `example.com/v1`입니다.
    ja: このような種類のオブジェクトが*カスタムリソース*です。`apiVersion`は、APIグループとバージョンからなる`example.com/v1`です。
  stage: {view: overview, tab: keys, key: /registry/apiextensions.k8s.io/, open: ~/website.yaml}
  predict:
    question: {en: "Which of the two becomes part of its key?", ko: "둘 중 무엇이 키에 들어갈까요?", ja: キーに入るのはどちらでしょうか。}
    options:
    - {en: "Neither, as for a Deployment", ko: 디플로이먼트처럼 둘 다 들어가지 않음, ja: Deploymentと同じく、どちらも入らない}
    - {en: The group, ko: 그룹, ja: グループ}
    - {en: Both, ko: 둘 다, ja: 両方}
    right: 2
    why:
      en: Two groups may both define `websites`, so the key needs the group. All versions of an object share one key.
      ko: 서로 다른 그룹이 모두 `websites`를 정의할 수 있으므로 키에 그룹이 필요합니다. 한 오브젝트의 모든 버전은 같은 키를 씁니다.
      ja: 別々のグループが同じ`websites`を定義できるため、キーにはグループが必要です。1つのオブジェクトは、どのバージョンでも同じキーを使います。
  actions:
  - goal: key(<<site>>) != null
    text:
      en: Create the Website in `website.yaml`
      ko: "`website.yaml` 파일의 Website를 생성하세요"
      ja: "`website.yaml`のWebsiteを作成してください"
    hints:
    - {en: &apply-f-1 "`kubectl apply -f website.yaml`", ko: *apply-f-1, ja: *apply-f-1}
    solution: &create [kubectl apply -f website.yaml]
    taps: [{text: {en: Create it, ko: 생성하기, ja: 作成する}, moves: *create}]
  - enter: <<site>>
    stage: {view: overview, tab: keys, key: /registry/example.com/}
    text: {en: "What is its whole key?", ko: "그 오브젝트의 전체 키는 무엇일까요?", ja: そのキー全体を入力してください。}
    hints:
    - en: Put the prefix before the new row of the picture.
      ko: 그림에 새로 생긴 행 앞에 접두사를 붙이세요.
      ja: 図の新しい行の前に、プレフィックスを付けてください。
    wrong:
    - enter: '["websites/default/shop", "/registry/websites/default/shop"]'
      why:
        en: The key starts with `/registry/` and the group.
        ko: 키는 `/registry/` 접두사와 그룹으로 시작합니다.
        ja: キーは`/registry/`とグループで始まります。
  keep:
  - *crd
  - &site
    text:
      en: The Website `shop` is not deleted
      ko: Website `shop` 오브젝트가 삭제되지 않음
      ja: Website `shop`が削除されていない
    cel: history(<<site>>) == [] || key(<<site>>) != null
    lost: {en: It has been deleted., ko: Website 오브젝트가 삭제되었습니다., ja: Websiteが削除されました。}
  evidence: {part: picture}
- title: {en: "What is in the value?", ko: "값에는 무엇이 들어 있을까요?", ja: 値には何が入っているか}
  text:
    en: Protobuf needs field numbers, which are compiled into the API server. Website has none.
    ko: protobuf에는 필드 번호가 필요하고, 이 번호는 API 서버에 컴파일되어 있습니다. Website에는 필드 번호가 없습니다.
    ja: protobufにはフィールド番号が必要で、番号はAPIサーバーに組み込まれています。Websiteには番号がありません。
  stage: {view: bytes, tab: explained, key: /registry/example.com/websites/default/shop}
  actions:
  - find: {field: apiVersion}
    text:
      en: The key has no version. Select the bytes that record it.
      ko: 키에는 버전이 없습니다. 버전이 기록된 바이트를 선택하세요.
      ja: キーにバージョンはありません。それを記録しているバイト列を選択してください。
    caption:
      en: The key has no version. Which bytes record it?
      ko: 키에는 버전이 없습니다. 어느 바이트에 기록되어 있을까요?
      ja: キーにはバージョンがありません。どのバイトに記録されているでしょうか。
    hints:
    - {en: Look for `v1` in the text., ko: 텍스트에서 `v1` 부분을 찾으세요., ja: テキストから`v1`を探してください。}
    wrong:
    - find: {field: metadata.managedFields}
      why:
        en: That records which client set which fields. It does not say how to read the value.
        ko: 어느 클라이언트가 어느 필드를 설정했는지에 대한 기록입니다. 값 자체의 버전이 아닙니다.
        ja: それは、どのクライアントがどのフィールドを設定したかの記録です。値自体のバージョンではありません。
    - find: {field: kind}
      why:
        en: That names the kind, which is the same in every version.
        ko: 종류의 이름이며, 어느 버전에서나 같습니다.
        ja: それは種類の名前で、どのバージョンでも同じです。
  keep: [*crd, *site]
  claims: ['key(<<site>>).form == "json"']
  after:
    en: By default, a custom resource is stored as plain JSON, with every field name spelled out. Its version is part of the value.
    ko: 사용자 정의 리소스는 기본적으로 필드 이름을 모두 적은 일반 JSON으로 저장됩니다. 버전은 값에 들어 있습니다.
    ja: カスタムリソースは、デフォルトではフィールド名をすべて書いた通常のJSONで保存されます。バージョンは値の一部です。
- title: {en: "What do its fields do?", ko: "필드는 어떤 역할을 할까요?", ja: フィールドは何をするか}
  text:
    en: "Like a Deployment, your Website has an `image`, and `replicas: 3`."
    ko: "이 Website에는 디플로이먼트처럼 `image` 필드와 `replicas: 3` 설정이 있습니다."
    ja: "このWebsiteには、Deploymentと同じように`image`と`replicas: 3`があります。"
  stage: {view: overview, tab: keys, key: /registry/example.com/, field: spec}
  predict:
    question: {en: "How many Pods has it created?", ko: "이 Website는 파드를 몇 개 만들었을까요?", ja: Podはいくつ作られたでしょうか。}
    options:
    - {en: None, ko: 0개, ja: 0個}
    - {en: One, ko: 1개, ja: 1個}
    - {en: Three, ko: 3개, ja: 3個}
    right: 1
    why:
      en: A definition adds only an API and storage. The fields mean nothing until you run a controller that acts on them.
      ko: 정의는 API와 저장 공간만 추가합니다. 필드를 보고 동작하는 컨트롤러를 실행하기 전에는 필드에 아무 의미가 없습니다.
      ja: 定義が追加するのは、APIと保存場所だけです。フィールドに従って動くコントローラーがなければ、何も起きません。
  actions:
  - goal: new_requests.exists(r, r.resource == "pods" && r.verb == "GET" && r.code == 200) && last_command.exists(c, c.output.contains("No resources"))
    text: {en: List only the Pods, ko: 파드만 목록을 조회하세요, ja: Podだけのリストを取得してください}
    hints:
    - {en: "`kubectl get pods`", ko: "`kubectl get pods`", ja: "`kubectl get pods`"}
    solution: &pods [kubectl get pods]
    taps: [{text: {en: List them, ko: 목록 조회, ja: リストを取得する}, moves: *pods}]
  keep:
  - *crd
  - *site
  - text: {en: You create no Pod yourself, ko: 파드를 직접 만들지 않음, ja: Podを自分で作成していない}
    cel: objects("pods", "default") == []
    lost: {en: A Pod has been created in another way., ko: 다른 방법으로 파드가 생성되었습니다., ja: 別の方法でPodが作成されました。}
  claims: ['objects("pods", "") == []']
  evidence: {output: No resources}
refused:
- {step: 1, goal: 1, moves: [sed -i s/PLURAL.GROUP/website.example.com/ crd.yaml, kubectl apply -f crd.yaml]}
- {step: 4, keep: 3, moves: [kubectl run web --image=nginx]}
