format: 1
id: custom-resource
title: {en: Custom resources, ko: 사용자 정의 리소스, ja: カスタムリソース}
track: versions
builds_on: [registry-keys, bytes]
minutes: 6
question:
  en: Is an object of your own kind stored like a built-in one?
  ko: 직접 정의한 종류의 오브젝트도 내장 오브젝트와 똑같이 저장될까요?
  ja: 自分で定義した種類のオブジェクトも、組み込みのものと同じように保存されるでしょうか。
expressions:
  crd: '"/registry/apiextensions.k8s.io/customresourcedefinitions/crontabs.example.com"'
  cron: '"/registry/example.com/crontabs/default/my-cron"'
world: {members: 1, nodes: 0, apiserver_flags: --etcd-compaction-interval=0}
files:
  ~/crd.yaml: |
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: crontabs.example.com
    spec:
      group: example.com
      scope: Namespaced
      names: {kind: CronTab, plural: crontabs, singular: crontab}
      versions:
      - name: v1
        served: true
        storage: true
        schema:
          openAPIV3Schema:
            type: object
            properties:
              spec:
                type: object
                properties:
                  image: {type: string}
                  replicas: {type: integer}
  ~/my-cron.yaml: |
    apiVersion: example.com/v1
    kind: CronTab
    metadata:
      name: my-cron
    spec:
      image: busybox
      replicas: 1
steps:
- title: {en: Where is a new kind defined?, ko: 새 종류는 어디에 정의될까요?, ja: 新しい種類を定義する場所}
  text:
    en: kube-apiserver does not know the kind CronTab. The *CustomResourceDefinition* in `crd.yaml` gives its API group, names, version and fields. The definition itself must be named `PLURAL.GROUP`.
    ko: kube-apiserver는 CronTab이라는 종류를 모릅니다. `crd.yaml` 파일의 *CustomResourceDefinition*이 그 API 그룹, 이름, 버전, 필드를 정합니다. 정의 자체의 이름은 `PLURAL.GROUP`(복수형.그룹) 형식이어야 합니다.
    ja: kube-apiserverは、CronTabという種類を知りません。`crd.yaml`の*CustomResourceDefinition*が、そのAPIグループ、名前、バージョン、フィールドを定めます。定義自体の名前は、`PLURAL.GROUP`(複数形.グループ)にする必要があります。
  stage: {view: keys, open: ~/crd.yaml}
  actions:
  - run: kubectl apply -f crd.yaml
    cel: key(<<crd>>) != null
  keep:
  - &crd
    text:
      en: The definition is not deleted
      ko: 정의가 삭제되지 않음
      ja: 定義が削除されていない
    cel: history(<<crd>>) == [] || key(<<crd>>) != null
    lost:
      en: The definition has been deleted, and every CronTab with it.
      ko: 정의가 삭제되어 모든 CronTab도 함께 없어졌습니다.
      ja: 定義が削除され、すべてのCronTabも一緒になくなりました。
  evidence: {key: /registry/apiextensions.k8s.io/customresourcedefinitions/crontabs.example.com}
  after:
    en: The definition is itself an object in etcd. kube-apiserver watches these keys, and serves the new kind without a restart.
    ko: 정의도 etcd에 저장되는 오브젝트입니다. kube-apiserver는 이 키들을 워치하다가 재시작 없이 새 종류를 제공합니다.
    ja: 定義自体も、etcdにあるオブジェクトです。kube-apiserverはこれらのキーをWatchし、再起動せずに新しい種類を提供します。
- title: {en: Which key does it get?, ko: 어떤 키에 저장될까요?, ja: どのキーになるか}
  text:
    en: "An object of such a kind is a *custom resource*. This one has `apiVersion: example.com/v1`: an API group, and a version."
    ko: 이런 종류의 오브젝트를 *사용자 정의 리소스*라고 합니다. `apiVersion` 값은 API 그룹과 버전을 합친 `example.com/v1`입니다.
    ja: このような種類のオブジェクトが*カスタムリソース*です。`apiVersion`は、APIグループとバージョンからなる`example.com/v1`です。
  stage: {view: keys, open: ~/my-cron.yaml}
  predict:
    question:
      en: Which of the two becomes part of its key?
      ko: 둘 중 무엇이 키에 들어갈까요?
      ja: キーに入るのはどちらでしょうか。
    options:
    - {en: "Neither, as for a Deployment", ko: 디플로이먼트처럼 둘 다 없음, ja: Deploymentと同じく、どちらも入らない}
    - {en: The group, ko: 그룹, ja: グループ}
    - {en: Both, ko: 둘 다, ja: 両方}
    right: 2
    why:
      en: Two groups may both define `crontabs`, so the key needs the group. All versions of an object share one key.
      ko: 여러 그룹이 같은 `crontabs` 이름을 쓸 수 있어 키에 그룹이 필요합니다. 어느 버전으로 요청하든 오브젝트의 키는 하나입니다.
      ja: 複数のグループが`crontabs`を定義できるため、キーにはグループが必要です。どのバージョンでリクエストしても、キーは1つです。
  actions:
  - run: kubectl apply -f my-cron.yaml
    cel: key(<<cron>>) != null
  - find: {key: /registry/example.com/crontabs/default/my-cron}
    text: {en: "Find its key, and select it", ko: 키를 찾아 선택하세요, ja: そのキーを探して選択してください}
    hints:
    - en: Search the keys for `my-cron`.
      ko: 키 검색란에 `my-cron` 문자열을 입력하세요.
      ja: キーを`my-cron`で検索してください。
    wrong:
    - find: {key: /registry/apiextensions.k8s.io/customresourcedefinitions/crontabs.example.com}
      why:
        en: That is the definition of the kind. Each CronTab has a key of its own.
        ko: 종류의 정의입니다. CronTab마다 키가 따로 있습니다.
        ja: それは種類の定義です。CronTabには、1個ずつ別のキーがあります。
  keep:
  - *crd
  - &cron
    text:
      en: "`my-cron` is not deleted"
      ko: "`my-cron` 오브젝트가 삭제되지 않음"
      ja: "`my-cron`が削除されていない"
    cel: history(<<cron>>) == [] || key(<<cron>>) != null
    lost:
      en: "`my-cron` has been deleted."
      ko: "`my-cron` 오브젝트가 삭제되었습니다."
      ja: "`my-cron`が削除されました。"
  after:
    en: The key has the group, the plural, the namespace and the name, in that order.
    ko: 키에는 그룹, 복수형 이름, 네임스페이스, 오브젝트 이름이 차례로 들어갑니다.
    ja: キーには、グループ、複数形の名前、名前空間、オブジェクト名がこの順に入ります。
- title: {en: What is in the value?, ko: 값에는 무엇이 들어 있을까요?, ja: 値の中身}
  text:
    en: A ConfigMap is stored as protobuf, with numbers in place of field names. Those numbers are compiled into kube-apiserver, and CronTab has none.
    ko: 컨피그맵은 필드 이름 대신 번호를 쓰는 protobuf로 저장됩니다. 이 번호는 kube-apiserver에 컴파일되어 있는데, CronTab에는 그런 번호가 없습니다.
    ja: ConfigMapは、フィールド名の代わりに番号を使うprotobufで保存されます。この番号はkube-apiserverに組み込まれており、CronTabにはありません。
  stage: {view: bytes, key: /registry/example.com/crontabs/default/my-cron}
  actions:
  - find: {field: apiVersion}
    text:
      en: The key has no version. Select the bytes that record it.
      ko: 키에는 버전이 없습니다. 버전이 기록된 바이트를 선택하세요.
      ja: キーにバージョンはありません。それを記録しているバイト列を選択してください。
    hints:
    - en: Look for `v1` in the text.
      ko: 텍스트에서 `v1` 부분을 찾으세요.
      ja: テキストから`v1`を探してください。
    wrong:
    - find: {field: metadata.managedFields}
      why:
        en: That records which client set which fields. It does not say how to read the value.
        ko: 어느 클라이언트가 어느 필드를 설정했는지에 대한 기록입니다. 값 자체의 버전이 아닙니다.
        ja: それは、どのクライアントがどのフィールドを設定したかの記録です。値自体のバージョンではありません。
    - find: {field: metadata.generation}
      why:
        en: That counts changes to the object. It is not a version of the API.
        ko: 오브젝트가 바뀐 횟수를 세는 값입니다. API 버전이 아닙니다.
        ja: それはオブジェクトの変更を数える値です。APIのバージョンではありません。
    - find: {field: kind}
      why:
        en: That names the kind, which is the same in every version.
        ko: 종류의 이름이며, 어느 버전에서나 같습니다.
        ja: それは種類の名前で、どのバージョンでも同じです。
  keep: [*crd, *cron]
  claims: ['key(<<cron>>).form == "json"']
  after:
    en: By default, a custom resource is stored as plain JSON, with every field name spelled out. Its version is part of the value.
    ko: 사용자 정의 리소스는 기본적으로 필드 이름을 모두 적은 일반 JSON으로 저장됩니다. 버전은 값에 들어 있습니다.
    ja: カスタムリソースは、デフォルトではフィールド名をすべて書いた通常のJSONで保存されます。バージョンは値の一部です。
- title: {en: "What do its fields do?", ko: "필드는 어떤 역할을 할까요?", ja: フィールドの働き}
  text:
    en: Like a Deployment, a CronTab has an `image` and `replicas`.
    ko: CronTab에도 디플로이먼트처럼 `image`, `replicas` 필드가 있습니다.
    ja: CronTabにも、Deploymentと同じく`image`と`replicas`があります。
  stage: {view: changes, open: ~/my-cron.yaml, line: 7}
  predict:
    question:
      en: You set `replicas` to 3 in `my-cron`. How many Pods does that create?
      ko: "`my-cron`의 `replicas` 값을 3으로 바꾸면 파드가 몇 개 생길까요?"
      ja: "`my-cron`の`replicas`を3にすると、Podは何個作られるでしょうか。"
    options:
    - {en: None, ko: 0개, ja: 0個}
    - {en: One, ko: 1개, ja: 1個}
    - {en: Three, ko: 3개, ja: 3個}
    right: 1
    why:
      en: A definition adds only an API and storage. The fields mean nothing until you run a controller that watches CronTabs and acts on them.
      ko: 정의가 추가하는 것은 API와 저장 공간뿐입니다. CronTab을 워치하고 처리하는 컨트롤러를 실행해야 필드에 의미가 생깁니다.
      ja: 定義が追加するのは、APIと保存場所だけです。CronTabをWatchして処理するコントローラーを動かすまで、フィールドに意味はありません。
  actions:
  - goal: object("crontabs.example.com", "default", "my-cron").spec.replicas == 3
    text: {en: "In the editor, set `replicas` to 3, and press Apply", ko: 편집기에서 `replicas` 값을 3으로 바꾸고 ‘적용’을 누르세요, ja: エディターで`replicas`を3にして、「適用」を押してください}
    hints:
    - en: "Change the last line to `replicas: 3`."
      ko: "마지막 줄을 이렇게 바꾸세요: `replicas: 3`"
      ja: "最後の行を`replicas: 3`にしてください。"
    solution:
    - {file: ~/my-cron.yaml, text: "apiVersion: example.com/v1\nkind: CronTab\nmetadata:\n  name: my-cron\nspec:\n  image: busybox\n  replicas: 3\n"}
    - kubectl apply -f my-cron.yaml
  keep: [*crd, *cron]
  advice:
  - when: last_command.exists(c, c.line.contains("kubectl scale"))
    text:
      en: This definition does not support `kubectl scale`. Edit the file instead.
      ko: 이 정의는 `kubectl scale` 명령을 지원하지 않습니다. 파일을 고치세요.
      ja: この定義は`kubectl scale`に対応していません。ファイルを編集してください。
  claims: ['objects("pods", "") == []']
  evidence: {view: changes, part: totals}
also:
- step: 4
  moves: ['kubectl patch crontab my-cron --type=merge -p ''{"spec":{"replicas":3}}''']
refused:
# The definition has no scale subresource.
- step: 4
  goal: 1
  moves: [kubectl scale crontab my-cron --replicas=3]
