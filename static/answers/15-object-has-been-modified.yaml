track: versions
question:
  en: What does “the object has been modified” mean?
  ko: ‘the object has been modified’ 오류는 무슨 뜻인가요?
  ja: 「the object has been modified」の意味は？
verdict:
  en: The object has changed since your copy was read, so read it again and repeat your change.
  ko: 사본을 읽은 뒤에 오브젝트가 바뀌었다는 뜻이므로, 다시 읽어서 수정하면 됩니다.
  ja: 手元のコピーを読み込んだ後にオブジェクトが変更されたため、読み直して変更をやり直してください。
reason:
  en: The API server rejected your write with 409 Conflict and stored nothing, because it could have undone the other change.
  ko: 그대로 쓰면 다른 변경을 되돌릴 수 있어서 API 서버가 아무것도 저장하지 않고 409 Conflict로 거부한 것입니다.
  ja: そのまま書き込むとほかの変更を取り消すおそれがあるため、APIサーバーは何も保存せず、409 Conflictで拒否しました。
keywords:
  en: 409 conflict, optimistic concurrency, optimistic locking, update fails, two writers at the same time, concurrent edit, race, lost update, overwrite, retry, operator status update, reconciler error, conflict on update, two people or controllers edit the same object, simultaneous, RetryOnConflict, compare-and-swap, stale copy, prevent concurrent writes, precondition failed, update rejected, write conflict, concurrent modification, kubectl edit fails to save, race condition, locking, last write wins
  ko: 409 충돌, conflict, 낙관적 동시성 제어, 낙관적 락, 잠금, 동시 수정, 동시에 업데이트, 업데이트 실패, 덮어쓰기, 재시도, 오퍼레이터 에러, 수정 충돌, 동시에 고치면
  ja: 409 競合, コンフリクト, 衝突, 楽観的並行性制御, 楽観ロック, 排他制御, 同時更新, 同時に編集, 更新 失敗, 上書き, リトライ, オペレーター エラー, 更新が競合, 同時に変更
errors:
- Operation cannot be fulfilled on
- the object has been modified
- please apply your changes to the latest version and try again
scenario:
  world: {members: 1, nodes: 0, controllers: false}
  setup:
  - kubectl create configmap app --from-literal=color=red
  steps:
  - note:
      en: Save a copy of a ConfigMap. Its `resourceVersion` identifies the version that you read.
      ko: 컨피그맵의 사본을 저장합니다. `resourceVersion` 필드가 어느 버전을 읽었는지 나타냅니다.
      ja: ConfigMapのコピーを保存します。`resourceVersion`は、どのバージョンを読み込んだかを示します。
    moves:
    - kubectl get configmap app -o yaml | tee app.yaml | grep resourceVersion
  - note:
      en: Meanwhile, someone adds a label.
      ko: 그사이 다른 사람이 레이블을 붙입니다.
      ja: その間に、別の人がラベルを付けます。
    moves:
    - kubectl label configmap app team=shop
    - kubectl get configmap app -o yaml | grep resourceVersion
    claims:
    - commands[0].output != commands[2].output
  - note:
      en: Edit your copy and send it back. It fails, although you changed a different field.
      ko: 사본을 수정해서 보냅니다. 서로 다른 필드를 바꿨는데도 실패합니다.
      ja: コピーを編集して送り返します。変更したのは別のフィールドですが、失敗します。
    moves:
    - sed -i s/red/blue/ app.yaml
    - kubectl replace -f app.yaml
    claims:
    - new_requests.exists(r, r.code == 409 && r.message.contains("the object has been modified"))
    - object("configmaps", "default", "app").data.color == "red"
    - object("configmaps", "default", "app").metadata.labels.team == "shop"
  evidence: {phase: read, part: outcome}
recording: kube/answer_object_has_been_modified
marks: [the object has been modified]
advice:
  en: |
    If your change does not depend on the old value, send only the change, with `kubectl patch`.

    If `kubectl apply` fails this way every time, remove `metadata.resourceVersion` from your file; a custom resource may then also need `kubectl apply set-last-applied -f FILE`. Do not remove it for `kubectl replace`: it would overwrite the whole object, and here delete the label.

    In a program, retry the read as well as the write, for example inside client-go's `retry.RetryOnConflict`. Occasional conflicts in a controller's log are normal, since [its cache](answer:informer-resync) can lag behind even its own writes. If they never stop, look for the other writer with `kubectl get -o yaml --show-managed-fields`.
  ko: |
    기존 값과 무관한 변경이라면 `kubectl patch` 명령으로 바뀌는 부분만 보내세요.

    `kubectl apply` 명령이 매번 이렇게 실패하면 파일에서 `metadata.resourceVersion` 필드를 지우세요. 사용자 정의 리소스는 이어서 `kubectl apply set-last-applied -f FILE` 명령도 필요할 수 있습니다. `kubectl replace` 명령에서는 지우면 안 됩니다. 오브젝트 전체를 덮어써서, 이 예에서는 레이블이 사라집니다.

    프로그램에서는 client-go의 `retry.RetryOnConflict` 등으로 읽기부터 재시도하세요. 컨트롤러의 [캐시](answer:informer-resync)에는 자신의 쓰기도 늦게 반영될 수 있으므로 로그에 가끔 보이는 충돌은 정상입니다. 끊이지 않는다면 `kubectl get -o yaml --show-managed-fields` 명령으로 또 누가 쓰고 있는지 찾으세요.
  ja: |
    元の値に依存しない変更なら、`kubectl patch`で変更点だけを送ってください。

    `kubectl apply`が毎回このエラーになる場合は、ファイルから`metadata.resourceVersion`を削除します。カスタムリソースでは、続けて`kubectl apply set-last-applied -f FILE`も必要な場合があります。`kubectl replace`では削除しないでください。オブジェクト全体が上書きされ、この例ではラベルが消えます。

    プログラムでは、client-goの`retry.RetryOnConflict`などで読み込みから再試行します。コントローラーの[キャッシュ](answer:informer-resync)には自身の書き込みも遅れて届くため、ログにときどき出る競合は正常です。止まらない場合は、`kubectl get -o yaml --show-managed-fields`でほかの書き込み元を探してください。
lesson: conflict
related: [resource-version, apply-conflict, apply-create-replace]
upstream:
- {title: Kubernetes API Concepts, url: "https://kubernetes.io/docs/reference/using-api/api-concepts/"}
- {title: RetryOnConflict, url: "https://pkg.go.dev/k8s.io/client-go/util/retry#RetryOnConflict"}
