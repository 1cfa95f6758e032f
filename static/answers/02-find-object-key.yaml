track: storage
question:
  en: How do I find my Kubernetes object in etcd?
  ko: etcd에서 쿠버네티스 오브젝트를 어떻게 찾나요?
  ja: Kubernetesのオブジェクトをetcdで探すには？
verdict:
  en: Most objects are stored under the key `/registry/RESOURCE/NAMESPACE/NAME`.
  ko: 대부분의 오브젝트는 `/registry/RESOURCE/NAMESPACE/NAME` 키에 저장됩니다.
  ja: ほとんどのオブジェクトは`/registry/RESOURCE/NAMESPACE/NAME`というキーに保存されています。
reason:
  en: There are exceptions, so the surest way is to list the keys and search for the object's name.
  ko: 예외도 있으므로 키 목록에서 오브젝트 이름을 검색하는 방법이 가장 확실합니다.
  ja: 例外もあるため、キーを一覧表示してオブジェクトの名前で検索するのが確実です。
keywords:
  en: list all keys, browse, view, look inside etcd, contents, key path, layout, structure, where is my pod stored, etcdctl ls, etcdctl get returns nothing, empty result, prefix, registry, minions, dump, inspect, query etcd directly, read a pod from etcd, show stored data, which key, key naming, keys-only, where objects are saved, path of a Deployment or ConfigMap or Service, location, explore, see what is in etcd, get a Pod with etcdctl, what a key looks like, how keys are organized, hierarchy, folder, search keys
  ko: 전체 키 목록, 키 조회, 데이터 확인, 내용 보기, 키 경로, 키 구조, 파드 Pod 저장 위치, etcdctl get 결과 없음, 아무것도 안 나옴, 프리픽스, 레지스트리, minions, 키 보기, 직접 들여다보기, 어디에 저장, 저장된 키 보고, 저장된 데이터 조회, etcd 안에 뭐가 있는지, 키 이름, 키 찾기
  ja: キー一覧, すべてのキー, 中身を見る, 覗く, データ確認, パス, キー構造, ポッド Pod 保存場所, etcdctl get 何も表示されない, 結果が空, レジストリ, minions, どこに保存, キーを確認, 直接参照, どのキー, キーの名前, キーを探す, 中身を確認
scenario:
  world: {members: 1, nodes: 0, controllers: false}
  steps:
  - note:
      en: Create a Deployment and a Service. Then search with etcdctl, etcd's client. `--prefix` selects every key that starts with the given text.
      ko: 디플로이먼트와 서비스를 만든 뒤 etcd의 클라이언트인 etcdctl로 검색합니다. `--prefix` 옵션은 주어진 문자열로 시작하는 키를 모두 고릅니다.
      ja: DeploymentとServiceを作り、etcdのクライアントであるetcdctlで探します。`--prefix`は、指定した文字列で始まるすべてのキーを選びます。
    moves:
    - kubectl create deployment web --image=nginx
    - kubectl expose deployment web --port=80
    - etcdctl get /registry/ --prefix --keys-only | grep /web
    claims:
    - new_commands[2].output.contains("/registry/deployments/default/web")
    - new_commands[2].output.contains("/registry/services/specs/default/web")
  - note:
      en: etcd has no directories. Without `--prefix`, it looks for exactly this key, and etcdctl prints nothing.
      ko: etcd에는 디렉터리가 없습니다. `--prefix` 옵션을 빼면 정확히 일치하는 키만 찾으므로 아무것도 출력되지 않습니다.
      ja: etcdにディレクトリはありません。`--prefix`を付けないと完全に一致するキーだけを探すため、何も表示されません。
    moves:
    - etcdctl get /registry/deployments/
    claims:
    - new_commands[0].status == 0 && new_commands[0].output == ""
  evidence: {view: keys, key: /registry/deployments/default/web}
recording: kube/answer_find_object_key
marks: [services/specs]
figure:
  caption:
    en: RESOURCE is usually the lowercase plural, such as `pods`. These are common exceptions.
    ko: RESOURCE 자리에는 보통 `pods` 같은 소문자 복수형이 옵니다. 표는 대표적인 예외입니다.
    ja: RESOURCEは通常、`pods`のような小文字の複数形です。表は主な例外です。
  table:
    en: |
      | Kind | RESOURCE |
      |---|---|
      | Node | `minions` |
      | Service | `services/specs` |
      | Ingress | `ingress` |
      | Custom resource | `GROUP/PLURAL` |
    ko: |
      | 종류 | RESOURCE |
      |---|---|
      | 노드 | `minions` |
      | 서비스 | `services/specs` |
      | 인그레스 | `ingress` |
      | 사용자 정의 리소스 | `그룹/복수형` |
    ja: |
      | 種類 | RESOURCE |
      |---|---|
      | ノード | `minions` |
      | Service | `services/specs` |
      | Ingress | `ingress` |
      | カスタムリソース | `グループ/複数形` |
advice:
  en: |
    Run etcdctl on a control plane node, [with etcd's certificates](answer:etcdctl-certificates). On a large cluster, use a longer prefix, such as `/registry/pods/default/`, since listing everything is expensive.

    An object without a namespace, such as a Node, omits that part of the key. If `/registry/` has no keys at all, check the API server's `--etcd-prefix` flag.

    Make changes with kubectl only. `etcdctl put` and `etcdctl del` bypass the permissions, validation and audit log of Kubernetes.
  ko: |
    컨트롤 플레인 노드에서 [etcd 인증서를 지정해](answer:etcdctl-certificates) etcdctl을 실행하세요. 큰 클러스터에서는 전체 조회의 부하가 크므로 `/registry/pods/default/` 같은 긴 접두사를 쓰세요.

    노드처럼 네임스페이스가 없는 오브젝트는 키에서도 그 부분이 빠집니다. `/registry/` 아래에 키가 하나도 없다면 API 서버의 `--etcd-prefix` 플래그를 확인하세요.

    변경은 kubectl로만 하세요. `etcdctl put`, `etcdctl del` 명령은 쿠버네티스의 권한 확인, 검증, 감사 로그를 모두 건너뜁니다.
  ja: |
    コントロールプレーンのノードで、[etcdの証明書を指定して](answer:etcdctl-certificates)etcdctlを実行します。大きなクラスターでは全件の取得は負荷が高いため、`/registry/pods/default/`のような長いプレフィックスを使ってください。

    ノードのように名前空間を持たないオブジェクトでは、キーにもその部分がありません。`/registry/`にキーがまったくない場合は、APIサーバーの`--etcd-prefix`フラグを確認してください。

    変更は必ずkubectlで行ってください。`etcdctl put`や`etcdctl del`は、Kubernetesの権限確認、検証、監査ログをすべて迂回します。
lesson: registry-keys
recaps: [custom-resource, corrupt-value]
related: [garbled-value, etcdctl-certificates, what-is-etcd]
upstream:
- {title: Interacting with etcd, url: "https://etcd.io/docs/v3.7/dev-guide/interacting_v3/"}
- {title: kube-apiserver, url: "https://kubernetes.io/docs/reference/command-line-tools-reference/kube-apiserver/"}
