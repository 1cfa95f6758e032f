track: versions
question:
  en: Who owns a field, and why “Apply failed with 1 conflict”?
  ko: 필드의 소유자는 누구이고, ‘Apply failed with 1 conflict’는 왜 나나요?
  ja: フィールドの所有者は誰？「Apply failed with 1 conflict」の原因は？
verdict:
  en: Whoever last changed a field owns it, and server-side apply refuses to change someone else's field.
  ko: 필드는 마지막으로 바꾼 쪽이 소유하며, 서버 사이드 적용은 다른 쪽이 소유한 필드의 변경을 거부합니다.
  ja: フィールドは最後に変更した側が所有し、サーバーサイド適用は他者のフィールドの変更を拒否します。
reason:
  en: The API server records these owners, called field managers, in each object's `metadata.managedFields`.
  ko: API 서버는 필드 관리자라고 부르는 이 소유자를 각 오브젝트의 `metadata.managedFields`에 기록합니다.
  ja: APIサーバーは、フィールドマネージャーと呼ばれるこの所有者を、各オブジェクトの`metadata.managedFields`に記録します。
keywords:
  en: server side apply, SSA, managed fields, field manager, ownership, force-conflicts, conflict with kubectl-client-side-apply, kubectl-edit, who changed this field, Helm, Argo CD, Flux, HPA replicas, managedFields, field owner, two tools fight over a field, take over a field, field conflict, who manages this field, conflicting managers, GitOps fights with autoscaler, Terraform
  ko: 서버사이드 어플라이, server-side apply, SSA, 필드 매니저, 소유권, apply 충돌, 강제 적용, 누가 바꿨는지, 헬름, Helm, Argo CD, HPA
  ja: サーバーサイドアプライ, server-side apply, SSA, フィールド管理, 所有権, apply 競合, コンフリクト, 強制適用, 誰が変更したか, Helm, Argo CD, HPA
errors:
- Apply failed with
- Please review the fields above--they currently have other managers
scenario:
  world: {members: 1, nodes: 0, controllers: false}
  files:
    ~/app.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: app
      data:
        color: red
  steps:
  - note:
      en: "`app.yaml` is a ConfigMap with `color: red`. With `--server-side`, the API server merges it into the object. Then someone changes the color."
      ko: "`app.yaml` 파일은 `color: red` 값을 가진 컨피그맵입니다. `--server-side` 플래그를 주면 API 서버가 파일을 오브젝트에 병합합니다. 그 뒤 누군가 색을 바꿉니다."
      ja: "`app.yaml`は`color: red`を持つConfigMapです。`--server-side`を付けると、APIサーバーがこれをオブジェクトにマージします。その後、誰かが色を変更します。"
    moves:
    - kubectl apply --server-side -f app.yaml
    - kubectl patch configmap app -p '{"data":{"color":"blue"}}'
  - note:
      en: The same apply now fails. The error names the new owner and the field.
      ko: 이제 같은 파일을 적용하면 실패합니다. 오류에 새 소유자와 필드가 나옵니다.
      ja: 同じファイルの適用が、今度は失敗します。エラーには新しい所有者とフィールドが示されます。
    moves:
    - kubectl apply --server-side -f app.yaml 2>&1 | head -n 1
    claims:
    - new_commands[0].output.matches("Apply failed with 1 conflict.*kubectl-patch.*data.color")
    - object("configmaps", "default", "app").data.color == "blue"
  evidence: {view: bytes, key: /registry/configmaps/default/app, field: metadata.managedFields}
recording: kube/answer_apply_conflict
marks: [kubectl-patch, .data.color]
advice:
  en: |
    Retrying does not help. Save the object with `kubectl get -o yaml --show-managed-fields`, which shows every owner, and choose one:

    1. Leave the field to its owner: remove it from your file. This is right for `replicas` that an autoscaler sets.
    2. Share it: put its current value in your file.
    3. Take it: add `--force-conflicts`. This overwrites every conflicting value, and a controller may change them back.

    Ownership is not a lock. `kubectl edit`, `patch` and plain `apply` take a field without a conflict.
  ko: |
    재시도로는 해결되지 않습니다. 모든 소유자를 보여 주는 `kubectl get -o yaml --show-managed-fields` 명령으로 오브젝트를 저장해 두고 하나를 고르세요.

    1. 소유자에게 맡기기: 파일에서 그 필드를 지웁니다. 오토스케일러가 정하는 `replicas` 필드에 알맞습니다.
    2. 함께 소유하기: 파일에 현재 값을 적습니다.
    3. 가져오기: `--force-conflicts` 플래그를 붙입니다. 충돌하는 값을 모두 덮어쓰며, 컨트롤러가 다시 되돌릴 수도 있습니다.

    소유권은 잠금이 아닙니다. `kubectl edit`, `patch`, 일반 `apply` 명령은 충돌 없이 필드를 가져갑니다.
  ja: |
    再試行しても解決しません。すべての所有者を表示する`kubectl get -o yaml --show-managed-fields`でオブジェクトを保存してから、いずれかを選んでください。

    1. 所有者に任せる: ファイルからそのフィールドを削除します。オートスケーラーが設定する`replicas`に適しています。
    2. 共有する: ファイルに現在の値を書きます。
    3. 引き取る: `--force-conflicts`を付けます。競合する値はすべて上書きされます。コントローラーが元に戻すこともあります。

    所有権はロックではありません。`kubectl edit`、`patch`、通常の`apply`は、競合せずに所有権を取得します。
lesson: conflict
related: [apply-create-replace, object-has-been-modified]
upstream:
- {title: Server-Side Apply, url: "https://kubernetes.io/docs/reference/using-api/server-side-apply/#conflicts"}
