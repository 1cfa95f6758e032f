track: storage
question:
  en: Why is my namespace stuck in Terminating?
  ko: 네임스페이스가 왜 Terminating 상태에서 멈춰 있나요?
  ja: 名前空間がTerminatingのまま消えないのはなぜ？
verdict:
  en: A namespace is removed only when Kubernetes has confirmed that it is empty.
  ko: 네임스페이스는 안이 비었다는 것이 확인되어야 삭제됩니다.
  ja: 名前空間は、中が空だと確認できるまで削除されません。
reason:
  en: Usually an object in it still has a finalizer, a marker that delays deletion until a controller has cleaned up, or an unavailable API prevents the check.
  ko: 대개 파이널라이저(컨트롤러가 정리를 마칠 때까지 삭제를 미루는 표시)가 오브젝트에 남아 있거나, 응답하지 않는 API 때문에 확인을 못 하는 경우입니다.
  ja: 多くの場合、オブジェクトにファイナライザー(コントローラーの後処理が済むまで削除を止める印)が残っているか、応答しないAPIがあって確認できないことが原因です。
keywords:
  en: cannot delete namespace, won't delete, will not go away, kubectl delete ns hangs forever, force delete, remove finalizers, deletionTimestamp, stuck deleting, NamespaceFinalizersRemaining, NamespaceContentRemaining, APIService, delete never finishes, namespace still there, pod or PVC stuck terminating, finalizer blocks deletion, cannot remove a finalizer, deleting for hours, deletion pending or frozen, cannot get rid of a namespace, resource not being deleted, object still exists after delete, lingering, hung, zombie, patch finalizers
  ko: namespace ns 삭제 안 됨, 안 지워짐, 삭제 멈춤, 무한 대기, 터미네이팅, 종료 중, 강제 삭제, finalizer 제거, 파이널라이저, deletionTimestamp, 삭제가 끝나지 않음, 지워지지 않음, 계속 남아 있음
  ja: ネームスペース namespace ns 削除できない, 消せない, 削除が終わらない, 止まる, 終了中, 強制削除, finalizer 外す, ファイナライザ, deletionTimestamp, 消えない, 残ったまま, 削除中のまま
errors:
- unable to create new content in namespace
- because it is being terminated
- Some content in the namespace has finalizers remaining
- Some resources are remaining
- Discovery failed for some groups
- NamespaceDeletionDiscoveryFailure
failure: {steps: 1, evidence: {view: keys, key: /registry/configmaps/shop/orders, output: finalizers remaining}}
scenario:
  world: {members: 1, nodes: 0}
  setup:
  - kubectl create namespace shop
  - kubectl create configmap orders -n shop
  - kubectl patch configmap orders -n shop -p '{"metadata":{"finalizers":["example.com/cleanup"]}}'
  - kubectl delete namespace shop --wait=false
  - {sleep: 8s}
  steps:
  - note:
      en: "`shop` has been deleted, so it accepts no new objects. Its ConfigMap `orders` has a finalizer that no controller handles."
      ko: "`shop` 네임스페이스는 삭제 중이어서 새 오브젝트를 받지 않습니다. 그 안의 `orders` 컨피그맵에는 처리할 컨트롤러가 없는 파이널라이저가 있습니다."
      ja: "`shop`は削除中のため、新しいオブジェクトを作れません。中のConfigMap `orders`には、処理するコントローラーのないファイナライザーが付いています。"
    moves:
    - kubectl get ns shop
    - kubectl describe ns shop | grep -o 'Some .*'
    claims:
    - new_commands[0].output.contains("Terminating")
    - 'new_commands[1].output.contains("finalizers remaining: example.com/cleanup")'
  - note:
      en: Remove that finalizer. At the next check, seconds later here, the namespace is removed too.
      ko: 이 파이널라이저를 제거하면 다음 확인 때(여기서는 몇 초 뒤) 네임스페이스도 사라집니다.
      ja: このファイナライザーを外すと、次の確認時(ここでは数秒後)に名前空間も消えます。
    moves:
    - kubectl patch cm orders -n shop --type=merge -p '{"metadata":{"finalizers":[]}}'
    - {sleep: 12s}
    - kubectl get ns shop
    claims:
    - key("/registry/namespaces/shop") == null && keys("/registry/configmaps/shop/") == []
  evidence: {view: keys, key: /registry/configmaps/shop/orders, revision: '{history("/registry/configmaps/shop/orders")[2].mod_revision}', part: history}
recording: kube/answer_namespace_terminating
marks: [Terminating, example.com/cleanup]
advice:
  en: |
    Read the conditions in `kubectl describe ns NAME`.

    1. If discovery failed, find the unavailable API with `kubectl get apiservices`, and repair its server, often metrics-server.
    2. If objects remain, list the kind that the message names: `kubectl get all` omits most kinds. Repair or reinstall their controller, so that it can finish.
    3. As a last resort, back up the object with `kubectl get -o yaml`, and remove its finalizer as above. This deletes it for good, and skips its cleanup: a cloud disk or load balancer may be left behind.

    Do not clear the namespace's own `spec.finalizers`. Its remaining objects would stay in etcd, and reappear in the next namespace of that name.
  ko: |
    `kubectl describe ns NAME` 출력의 Conditions 항목을 읽으세요.

    1. Discovery failed 메시지가 있으면 `kubectl get apiservices` 명령으로 응답하지 않는 API를 찾아 그 서버를 복구하세요. metrics-server인 경우가 많습니다.
    2. 오브젝트가 남아 있으면 메시지에 나온 종류를 직접 조회하세요. `kubectl get all` 명령은 대부분의 종류를 빠뜨립니다. 담당 컨트롤러를 고치거나 다시 설치해 정리를 마치게 하세요.
    3. 최후의 수단으로, `kubectl get -o yaml` 명령으로 오브젝트를 백업한 뒤 위와 같이 파이널라이저를 제거하세요. 오브젝트가 정리 작업 없이 영구 삭제되므로 클라우드 디스크나 로드 밸런서가 남을 수 있습니다.

    네임스페이스 자체의 `spec.finalizers` 필드는 비우지 마세요. 오브젝트가 etcd에 남아 있다가 같은 이름의 네임스페이스를 만들면 다시 나타납니다.
  ja: |
    `kubectl describe ns NAME`のConditionsを読んでください。

    1. Discovery failedとあれば、`kubectl get apiservices`で応答しないAPIを探し、そのサーバーを復旧します。よくあるのはmetrics-serverです。
    2. オブジェクトが残っていれば、メッセージにある種類を指定してリストを取得します。`kubectl get all`には大半の種類が出ません。担当のコントローラーを修復するか再インストールして、後処理を終わらせます。
    3. 最後の手段として、`kubectl get -o yaml`でオブジェクトをバックアップしてから、上のようにファイナライザーを外します。後処理なしで完全に削除されるため、クラウドのディスクやロードバランサーが残ることがあります。

    名前空間自体の`spec.finalizers`は空にしないでください。オブジェクトがetcdに残り、同じ名前の名前空間を作ると再び現れます。
lesson: deletion
recaps: [stuck-namespace]
related: [find-object-key, remove-crd-version]
upstream:
- {title: Finalizers, url: "https://kubernetes.io/docs/concepts/overview/working-with-objects/finalizers/"}
