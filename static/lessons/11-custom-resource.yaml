format: 1
id: custom-resource
title: {en: How custom resources are stored, ko: 사용자 정의 리소스의 저장 방식, ja: カスタムリソースの保存方法}
track: versions
minutes: 12
question:
  en: Under which key, and in which format, does kube-apiserver store a custom resource?
  ko: 사용자 정의 리소스는 etcd의 어떤 키에 어떤 형식으로 저장될까요?
  ja: カスタムリソースは、etcdのどのキーに、どの形式で保存されるでしょうか。
world: {nodes: 1}
files:
  "~/crd.yaml": |
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: crontabs.stable.example.com
    spec:
      group: stable.example.com
      scope: Namespaced
      names:
        kind: CronTab
        plural: crontabs
        singular: crontab
        shortNames: [ct]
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
                  cronSpec: {type: string}
                  image: {type: string}
  "~/crd-v2.yaml": |
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: crontabs.stable.example.com
    spec:
      group: stable.example.com
      scope: Namespaced
      names:
        kind: CronTab
        plural: crontabs
        singular: crontab
        shortNames: [ct]
      versions:
      - name: v1
        served: true
        storage: false
        schema:
          openAPIV3Schema:
            type: object
            properties:
              spec:
                type: object
                properties:
                  cronSpec: {type: string}
                  image: {type: string}
      - name: v2
        served: true
        storage: true
        schema:
          openAPIV3Schema:
            type: object
            properties:
              spec:
                type: object
                properties:
                  cronSpec: {type: string}
                  image: {type: string}
                  replicas: {type: integer}
  "~/my-cron.yaml": |
    apiVersion: stable.example.com/v1
    kind: CronTab
    metadata:
      name: my-cron
    spec:
      cronSpec: "* * * * */5"
      image: my-awesome-cron-image
steps:
# 1: a kind and an object of it
- text:
    en: >-
      A *CustomResourceDefinition* adds a new kind to the API. `crd.yaml` defines the kind `CronTab`, and `my-cron.yaml` is an object of that kind.
      Create both. This cluster has no CronTab controller, so the object is only stored.
    ko: >-
      *CustomResourceDefinition* 오브젝트는 API에 새로운 종류를 추가합니다.
      `crd.yaml` 파일은 `CronTab` 종류를 정의하고, `my-cron.yaml` 파일은 그 종류의 오브젝트입니다. 둘 다 생성해 보세요.
      이 클러스터에는 CronTab 컨트롤러가 없으므로 오브젝트는 저장만 됩니다.
    ja: "*CustomResourceDefinition*は、APIに新しい種類を追加します。`crd.yaml`は`CronTab`という種類を定義し、`my-cron.yaml`はそのオブジェクトです。両方を作成してください。このクラスターにはCronTabのコントローラーがないため、オブジェクトは保存されるだけです。"
  stage: {view: keys, open: ~/crd.yaml}
  predict:
    question:
      en: >-
        `my-cron` is a `CronTab` in the API group `stable.example.com`, version `v1`, in the `default` namespace.
        What are its key and format?
      ko: >-
        `my-cron` 오브젝트의 종류는 `CronTab`, 그룹은 `stable.example.com`, 버전은 `v1`, 네임스페이스는 `default`입니다.
        어떤 키에 어떤 형식으로 저장될까요?
      ja: "`my-cron`は、グループ`stable.example.com`、バージョン`v1`の`CronTab`で、名前空間は`default`です。どのキーに、どの形式で保存されるでしょうか。"
    options:
    - en: "`/registry/stable.example.com/crontabs/default/my-cron`, JSON"
      ko: "`/registry/stable.example.com/crontabs/default/my-cron`, JSON"
      ja: "`/registry/stable.example.com/crontabs/default/my-cron`、JSON"
    - en: "`/registry/crontabs/default/my-cron`, protobuf"
      ko: "`/registry/crontabs/default/my-cron`, protobuf"
      ja: "`/registry/crontabs/default/my-cron`、protobuf"
    - en: "`/registry/stable.example.com/v1/crontabs/default/my-cron`, JSON"
      ko: "`/registry/stable.example.com/v1/crontabs/default/my-cron`, JSON"
      ja: "`/registry/stable.example.com/v1/crontabs/default/my-cron`、JSON"
    - en: "`/registry/customresources/default/my-cron`, protobuf"
      ko: "`/registry/customresources/default/my-cron`, protobuf"
      ja: "`/registry/customresources/default/my-cron`、protobuf"
    right: 1
    why:
      en: >-
        The key contains the API group, but not the version.
        kube-apiserver has no protobuf definition for a custom type, so it stores JSON.
      ko: >-
        키에는 API 그룹이 들어가고 버전은 들어가지 않습니다.
        kube-apiserver에는 사용자 정의 타입의 protobuf 정의가 없으므로 JSON으로 저장합니다.
      ja: キーにはAPIグループが含まれ、バージョンは含まれません。kube-apiserverにはカスタム型のprotobuf定義がないため、JSONで保存します。
  type: kubectl apply -f crd.yaml
  goals:
  - text:
      en: Define the kind `CronTab`
      ko: "`CronTab` 종류 정의"
      ja: "`CronTab`を定義する"
    cel: object("customresourcedefinitions.apiextensions.k8s.io", "", "crontabs.stable.example.com") != null
    unmet:
      en: The CustomResourceDefinition `crontabs.stable.example.com` does not exist yet.
      ko: "`crontabs.stable.example.com` CustomResourceDefinition 오브젝트가 아직 없습니다."
      ja: CustomResourceDefinitionの`crontabs.stable.example.com`がまだありません。
  - text:
      en: Create `my-cron`
      ko: "`my-cron` 오브젝트 생성"
      ja: "`my-cron`を作成する"
    cel: object("crontabs.stable.example.com", "default", "my-cron") != null
    unmet:
      en: The `default` namespace has no CronTab `my-cron`. A new kind becomes available shortly after its definition is created.
      ko: "`default` 네임스페이스에 `my-cron` 오브젝트가 없습니다. 새 종류는 정의를 생성하고 잠시 뒤에 사용할 수 있습니다."
      ja: 名前空間`default`に`my-cron`がありません。新しい種類は、定義の作成から少しあとに使えるようになります。
  after:
    en: A custom resource's key contains its API group, and its value is JSON.
    ko: 사용자 정의 리소스는 키에 그룹이 들어가고, 값은 JSON입니다.
    ja: カスタムリソースでは、キーにグループが入り、値はJSONです。
  hints:
  - en: Create the definition before the object.
    ko: 정의를 먼저 생성한 다음 오브젝트를 생성하세요.
    ja: 先に定義を作成し、次にオブジェクトを作成してください。
  - en: If kubectl reports `no matches for kind`, the definition is missing or not yet established. Try again.
    ko: "`no matches for kind` 오류가 나오면 정의가 없거나 아직 준비되지 않은 것입니다. 다시 시도하세요."
    ja: "`no matches for kind`と表示された場合は、定義がないか、まだ準備できていません。もう一度試してください。"
  - en: "`kubectl apply -f crd.yaml`, then `kubectl apply -f my-cron.yaml`"
    ko: "`kubectl apply -f crd.yaml`, 그다음 `kubectl apply -f my-cron.yaml`"
    ja: "`kubectl apply -f crd.yaml`、続けて`kubectl apply -f my-cron.yaml`"
# 2: readable without a decoder
- text:
    en: The Bytes view shows the stored value of `my-cron`. Print the same value with `etcdctl`.
    ko: ‘바이트’ 보기에 `my-cron` 오브젝트의 저장된 값이 표시됩니다. 같은 값을 `etcdctl` 명령으로 출력해 보세요.
    ja: 「バイト列」ビューに、`my-cron`の保存された値が表示されています。同じ値を`etcdctl`で出力してください。
  stage: {view: bytes, key: /registry/stable.example.com/crontabs/default/my-cron}
  goals:
  - text:
      en: Print the stored value of `my-cron` with `etcdctl`
      ko: "`etcdctl` 명령으로 저장된 `my-cron` 값 출력"
      ja: "`etcdctl`で`my-cron`の値を出力する"
    cel: >-
      commands.exists(c, c.line.contains("etcdctl")
      && (c.output.contains("cronSpec") || c.output.contains("{\"apiVersion\":\"s")))
    unmet:
      en: "No `etcdctl` command has printed the value. `etcdctl get` prints nothing for a key that does not exist."
      ko: "값을 출력한 `etcdctl` 명령이 없습니다. 키가 없으면 `etcdctl get` 명령은 아무것도 출력하지 않습니다."
      ja: "この値を出力した`etcdctl`コマンドがありません。キーが存在しなければ、`etcdctl get`は何も出力しません。"
  after:
    en: A custom resource is stored as ordinary JSON, so tools such as `jq` can read it.
    ko: 사용자 정의 리소스는 일반 JSON으로 저장되므로 `jq` 같은 도구로도 읽을 수 있습니다.
    ja: カスタムリソースは通常のJSONで保存されるため、`jq`などのツールでも読めます。
  hints:
  - en: The key is the answer to the previous question.
    ko: 키는 앞 질문의 정답에 있습니다.
    ja: キーは、前の質問の正解にあります。
  - en: Give `etcdctl get` the key. `--print-value-only` omits the key from the output.
    ko: "`etcdctl get` 명령에 키를 지정하세요. `--print-value-only` 플래그를 주면 값만 출력됩니다."
    ja: "`etcdctl get`にキーを指定してください。`--print-value-only`を付けると、値だけが出力されます。"
  - en: "`etcdctl get /registry/stable.example.com/crontabs/default/my-cron --print-value-only | jq`"
    ko: "`etcdctl get /registry/stable.example.com/crontabs/default/my-cron --print-value-only | jq`"
    ja: "`etcdctl get /registry/stable.example.com/crontabs/default/my-cron --print-value-only | jq`"
# 3: compare with a built-in kind
- text:
    en: Deployments also belong to an API group, `apps`. Create a Deployment `web` and find its key with `etcdctl`.
    ko: 디플로이먼트도 API 그룹(`apps`)에 속합니다. `web` 디플로이먼트를 생성하고 `etcdctl` 명령으로 그 키를 찾아보세요.
    ja: Deploymentも`apps`というAPIグループに属しています。Deployment`web`を作成し、`etcdctl`でそのキーを探してください。
  stage: {view: keys}
  predict:
    question:
      en: The Deployment `web` has the API version `apps/v1`. What is its key?
      ko: "`apps` 그룹, `v1` 버전인 `web` 디플로이먼트는 어떤 키에 저장될까요?"
      ja: グループ`apps`、バージョン`v1`のDeployment`web`は、どのキーに保存されるでしょうか。
    options:
    - en: "`/registry/apps/deployments/default/web`"
      ko: "`/registry/apps/deployments/default/web`"
      ja: "`/registry/apps/deployments/default/web`"
    - en: "`/registry/apps/v1/deployments/default/web`"
      ko: "`/registry/apps/v1/deployments/default/web`"
      ja: "`/registry/apps/v1/deployments/default/web`"
    - en: "`/registry/deployments/default/web`"
      ko: "`/registry/deployments/default/web`"
      ja: "`/registry/deployments/default/web`"
    - en: "`/registry/default/deployments/web`"
      ko: "`/registry/default/deployments/web`"
      ja: "`/registry/default/deployments/web`"
    right: 3
    why:
      en: >-
        Built-in resources have fixed key prefixes, which need no group.
        Custom resources need it, because two groups can both define `crontabs`.
      ko: >-
        내장 리소스는 키 접두사가 정해져 있어 그룹이 필요 없습니다.
        사용자 정의 리소스는 여러 그룹이 같은 `crontabs` 이름을 쓸 수 있어 그룹이 필요합니다.
      ja: 組み込みリソースはキーのプレフィックスが決まっているため、グループは不要です。カスタムリソースでは、複数のグループが同じ`crontabs`を定義できるため、グループが必要です。
  type: kubectl create deployment web --image=nginx
  goals:
  - text:
      en: Create the Deployment `web`
      ko: "`web` 디플로이먼트 생성"
      ja: Deployment`web`を作成する
    cel: key("/registry/deployments/default/web").form == "protobuf"
    unmet:
      en: The `default` namespace has no Deployment `web`.
      ko: "`default` 네임스페이스에 `web` 디플로이먼트가 없습니다."
      ja: 名前空間`default`にDeployment`web`がありません。
  - text:
      en: Print its key
      ko: 디플로이먼트의 키 출력
      ja: Deploymentのキーを出力する
    cel: commands.exists(c, c.output.contains("/registry/deployments/default/web"))
    unmet:
      en: No command has printed the key. `etcdctl get` with `--prefix --keys-only` lists keys.
      ko: 키가 출력된 적이 없습니다. `etcdctl get` 명령에 `--prefix --keys-only` 플래그를 주면 키 목록이 나옵니다.
      ja: キーを含む出力がまだありません。`etcdctl get`に`--prefix --keys-only`を付けると、キーの一覧が出ます。
  after:
    en: >-
      Built-in resources have no group in their keys and are stored as protobuf.
      CustomResourceDefinitions and APIServices are exceptions: their keys include the group.
    ko: >-
      내장 리소스는 키에 그룹이 없고 protobuf로 저장됩니다.
      예외로 CustomResourceDefinition과 APIService는 키에 그룹이 들어갑니다.
    ja: 組み込みリソースはキーにグループを含まず、protobufで保存されます。例外として、CustomResourceDefinitionとAPIServiceのキーにはグループが含まれます。
  hints:
  - en: List all keys, then filter them.
    ko: 모든 키를 출력한 다음 필요한 것만 걸러 내세요.
    ja: すべてのキーを出力してから絞り込んでください。
  - en: "`etcdctl get /registry --prefix --keys-only` lists all keys, and `grep` filters lines."
    ko: "`etcdctl get /registry --prefix --keys-only` 명령은 모든 키를 출력합니다. `grep` 명령으로 줄을 고릅니다."
    ja: "`etcdctl get /registry --prefix --keys-only`はすべてのキーを出力します。`grep`で行を絞り込めます。"
  - en: "`kubectl create deployment web --image=nginx`, then `etcdctl get /registry --prefix --keys-only | grep web`"
    ko: "`kubectl create deployment web --image=nginx`, 그다음 `etcdctl get /registry --prefix --keys-only | grep web`"
    ja: "`kubectl create deployment web --image=nginx`、続けて`etcdctl get /registry --prefix --keys-only | grep web`"
# 4: a new storage version
- text:
    en: "`crd-v2.yaml` adds the version `v2` and makes it the *storage version*. Apply it, then get `my-cron` stored as `v2`."
    ko: >-
      `crd-v2.yaml` 파일은 `v2` 버전을 추가하고 *스토리지 버전*(storage version)으로 지정합니다.
      파일을 적용한 다음 `my-cron` 오브젝트가 `v2` 버전으로 저장되게 해 보세요.
    ja: "`crd-v2.yaml`は、バージョン`v2`を追加して*ストレージバージョン*(storage version)に指定します。これを適用し、`my-cron`が`v2`で保存されるようにしてください。"
  stage: {view: bytes, key: /registry/stable.example.com/crontabs/default/my-cron, open: ~/crd-v2.yaml}
  predict:
    question:
      en: "`v2` becomes the storage version. What happens to `my-cron`, which is stored as `v1`?"
      ko: "`v2` 버전이 스토리지 버전이 됩니다. `v1` 버전으로 저장된 `my-cron` 오브젝트는 어떻게 될까요?"
      ja: "`v2`がストレージバージョンになります。`v1`で保存されている`my-cron`はどうなるでしょうか。"
    options:
    - en: It moves to a key that contains `v2`
      ko: "`v2` 버전이 포함된 키로 이동함"
      ja: "`v2`を含むキーに移る"
    - en: Its value is immediately rewritten as `v2`
      ko: 값이 즉시 `v2` 버전으로 다시 저장됨
      ja: 値がすぐに`v2`で書き直される
    - en: It cannot be read until you convert it
      ko: 직접 변환할 때까지 읽을 수 없음
      ja: 手動で変換するまで読み込めない
    - en: "Nothing, until it is written again"
      ko: 다시 쓸 때까지 그대로임
      ja: 次に書き込むまで、そのまま
    right: 4
    why:
      en: >-
        The version is recorded only in the value.
        kube-apiserver converts the object when it reads it, and stores the new version at the next write.
      ko: 버전은 값에만 기록됩니다. kube-apiserver는 오브젝트를 읽을 때 변환하고, 다음에 쓸 때 새 버전으로 저장합니다.
      ja: バージョンは値の中にだけ記録されます。kube-apiserverは読み込み時にオブジェクトを変換し、次の書き込みで新しいバージョンとして保存します。
  type: kubectl apply -f crd-v2.yaml
  goals:
  - text:
      en: Make `v2` the storage version
      ko: "`v2` 버전을 스토리지 버전으로 지정"
      ja: "`v2`をストレージバージョンにする"
    cel: >-
      object("customresourcedefinitions.apiextensions.k8s.io", "", "crontabs.stable.example.com").spec.versions
      .exists(v, v.name == "v2" && v.storage)
    unmet:
      en: The definition still has a different storage version.
      ko: 정의의 스토리지 버전이 아직 바뀌지 않았습니다.
      ja: 定義のストレージバージョンがまだ変わっていません。
  - text:
      en: Store `my-cron` as `v2` under the same key
      ko: "`my-cron` 오브젝트를 같은 키에 `v2` 버전으로 저장"
      ja: "`my-cron`を同じキーに`v2`で保存する"
    cel: key("/registry/stable.example.com/crontabs/default/my-cron").text.startsWith("{\"apiVersion\":\"stable.example.com/v2\"")
    unmet:
      en: The stored value still has the old version. Applying an unchanged manifest writes nothing.
      ko: 저장된 값은 아직 이전 버전입니다. 바뀌지 않은 파일로 `kubectl apply` 명령을 실행하면 아무것도 쓰지 않습니다.
      ja: 保存された値は、まだ古いバージョンです。変更のないファイルを`kubectl apply`で適用しても、何も書き込まれません。
  after:
    en: Changing the storage version does not change any key. Each value is converted the next time it is written.
    ko: 스토리지 버전을 바꿔도 키는 그대로이고, 값은 다음에 쓸 때 바뀝니다.
    ja: ストレージバージョンを変えても、キーはそのままです。値は、次の書き込みのときに変わります。
  hints:
  - en: Any update of `my-cron` works, even one that changes nothing.
    ko: 내용이 같아도 되니 `my-cron` 오브젝트를 한 번 업데이트하세요.
    ja: 内容は同じで構いません。`my-cron`を一度更新してください。
  - en: "`kubectl replace` sends the object even if it is unchanged. `kubectl label` also causes a write."
    ko: "`kubectl replace` 명령은 내용이 같아도 오브젝트를 보냅니다. `kubectl label` 명령으로도 쓰기가 일어납니다."
    ja: "`kubectl replace`は、内容が同じでもオブジェクトを送ります。`kubectl label`でも書き込みが発生します。"
  - en: "`kubectl apply -f crd-v2.yaml`, then `kubectl get crontab my-cron -o json | kubectl replace -f -`"
    ko: "`kubectl apply -f crd-v2.yaml`, 그다음 `kubectl get crontab my-cron -o json | kubectl replace -f -`"
    ja: "`kubectl apply -f crd-v2.yaml`、続けて`kubectl get crontab my-cron -o json | kubectl replace -f -`"
solution:
- - answer: 1
  - kubectl apply -f crd.yaml
  - kubectl wait --for=condition=Established crd/crontabs.stable.example.com
  - kubectl apply -f my-cron.yaml
- - etcdctl get /registry/stable.example.com/crontabs/default/my-cron --print-value-only | jq
- - answer: 3
  - kubectl create deployment web --image=nginx
  - etcdctl get /registry --prefix --keys-only | grep web
- - answer: 4
  - kubectl apply -f crd-v2.yaml
  - {sleep: 2s}
  - kubectl get crontab my-cron -o json | kubectl replace -f -
also:
# read by prefix, and rewrite by labelling
- - answer: 2
  - kubectl create -f crd.yaml
  - {sleep: 5s}
  - kubectl create -f my-cron.yaml
  - etcdctl get /registry/stable.example.com --prefix
  - answer: 1
  - kubectl create deployment web --image=httpd --replicas=2
  - etcdctl get /registry/deployments/ --prefix --keys-only
  - answer: 1
  - kubectl replace -f crd-v2.yaml
  - {sleep: 2s}
  - kubectl label ct my-cron app=web
refused:
# the kind is not defined
- moves:
  - answer: 2
  - kubectl apply -f my-cron.yaml
  step: 1
  goal: 1
# the key has no group, and kubectl does not show the stored value
- moves:
  - answer: 2
  - kubectl apply -f crd.yaml
  - {sleep: 3s}
  - kubectl apply -f my-cron.yaml
  - etcdctl get /registry/crontabs/default/my-cron
  - kubectl get crontab my-cron -o yaml
  step: 2
  goal: 1
# the Deployment's key has no group
- moves:
  - answer: 1
  - kubectl apply -f crd.yaml
  - {sleep: 3s}
  - kubectl apply -f my-cron.yaml
  - etcdctl get /registry/stable.example.com --prefix
  - answer: 1
  - kubectl create deployment web --image=nginx
  - etcdctl get /registry/apps --prefix --keys-only
  step: 3
  goal: 2
# an unchanged apply and a read write nothing
- moves:
  - answer: 1
  - kubectl apply -f crd.yaml
  - {sleep: 3s}
  - kubectl apply -f my-cron.yaml
  - etcdctl get /registry/stable.example.com --prefix
  - answer: 3
  - kubectl create deployment web --image=nginx
  - etcdctl get /registry/deployments --prefix --keys-only
  - answer: 2
  - kubectl apply -f crd-v2.yaml
  - {sleep: 2s}
  - kubectl apply -f my-cron.yaml
  - kubectl get crontab my-cron -o yaml
  step: 4
  goal: 2
