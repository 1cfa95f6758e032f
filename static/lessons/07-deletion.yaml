format: 1
id: deletion
title: {en: How objects are deleted, ko: 오브젝트가 삭제되는 과정, ja: オブジェクトが削除されるまで}
track: storage
minutes: 7
question:
  en: When kubectl says “deleted”, is the object gone?
  ko: kubectl이 ‘deleted’라고 출력하면 오브젝트는 사라진 것일까요?
  ja: kubectlが「deleted」と表示したら、オブジェクトは消えているでしょうか。
world: {members: 1, nodes: 1, apiserver_flags: --etcd-compaction-interval=0}
files:
  ~/report.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: report
      finalizers: [example.com/archive]
    data:
      total: "42"
setup:
- kubectl create -f report.yaml
- kubectl run solo --image=nginx
- kubectl create deployment web --image=nginx
- {sleep: 3s}
steps:
- title: {en: Does a DELETE delete?, ko: DELETE 요청은 곧 삭제일까요?, ja: DELETEで消えるのか}
  text:
    en: "The ConfigMap `report` has a *finalizer*: an entry in `metadata.finalizers` that names a cleanup task for some controller."
    ko: "`report` 컨피그맵에는 *파이널라이저*(finalizer)가 있습니다. 컨트롤러가 할 정리 작업의 이름을 `metadata.finalizers`에 적어 둔 것입니다."
    ja: ConfigMap `report`には、*ファイナライザー*(finalizer)があります。コントローラーが行う後始末の名前を、`metadata.finalizers`に記したものです。
  stage: {view: keys, key: /registry/configmaps/default/report}
  predict:
    question:
      en: You delete it. What happens to its key?
      ko: 삭제하면 키는 어떻게 될까요?
      ja: 削除すると、キーはどうなるでしょうか。
    options:
    - {en: It is deleted, ko: 삭제됨, ja: 削除される}
    - {en: It gets a new value, ko: 새 값이 저장됨, ja: 新しい値が保存される}
    - {en: "Nothing: the request is refused", ko: 요청이 거부되어 그대로임, ja: リクエストが拒否され、変わらない}
    right: 2
    why:
      en: kubectl said “deleted”, but etcd stored an update. The object is only marked, and stays while it has a finalizer.
      ko: kubectl은 ‘deleted’라고 했지만 etcd에는 업데이트가 저장되었습니다. 오브젝트는 삭제 표시만 되고, 파이널라이저가 있는 동안 남습니다.
      ja: kubectlは「deleted」と表示しましたが、etcdに保存されたのは更新です。オブジェクトは削除の印が付くだけで、ファイナライザーがある間は残ります。
  actions:
  - run: kubectl delete cm report --wait=false
    cel: has(object("configmaps", "default", "report").metadata.deletionTimestamp)
  - find: {field: metadata.deletionTimestamp}
    text:
      en: Find the time of your request, and select it
      ko: 요청한 시각을 찾아 선택하세요
      ja: リクエストした時刻を探して選択してください
    hints:
    - en: Look at the green lines of the decoded value.
      ko: 디코딩한 값의 초록색 줄을 보세요.
      ja: デコード後の値にある緑の行を見てください。
- title: {en: What removes the key?, ko: 키는 언제 없어질까요?, ja: キーが消えるとき}
  text:
    en: The controller would now archive `report`, and then remove its finalizer. This cluster has no such controller, so take its place.
    ko: 이제 컨트롤러가 `report` 컨피그맵을 아카이브하고 파이널라이저를 제거할 차례입니다. 이 클러스터에는 그런 컨트롤러가 없으니 대신해 보세요.
    ja: 次は、コントローラーが`report`をアーカイブし、ファイナライザーを外す番です。このクラスターにはそのコントローラーがないため、代わりを務めてください。
  stage: {view: keys, key: /registry/configmaps/default/report}
  actions:
  - goal: changes.exists(c, c.key == "/registry/configmaps/default/report" && c.type == "delete" && c.writer != "etcdctl")
    text: {en: Remove the finalizer with kubectl, ko: kubectl로 파이널라이저를 제거하세요, ja: kubectlでファイナライザーを外してください}
    unmet:
      en: No update has removed it yet.
      ko: 파이널라이저를 제거한 업데이트가 아직 없습니다.
      ja: ファイナライザーを外す更新は、まだありません。
    hints:
    - en: Delete the `finalizers` lines in `kubectl edit cm report`, or use `kubectl patch`.
      ko: "`kubectl edit cm report` 명령에서 `finalizers` 항목을 지우거나 `kubectl patch` 명령을 쓰세요."
      ja: "`kubectl edit cm report`で`finalizers`の項目を消すか、`kubectl patch`を使ってください。"
    - en: The patch `{"metadata":{"finalizers":null}}` removes the list. Pass it with `-p`.
      ko: "`{\"metadata\":{\"finalizers\":null}}` 패치가 목록을 지웁니다. `-p` 플래그로 전달하세요."
      ja: パッチ`{"metadata":{"finalizers":null}}`でリストを消せます。`-p`で渡してください。
    solution: ['kubectl patch cm report -p ''{"metadata":{"finalizers":null}}''']
  - find: {key: /registry/configmaps/default/report, revision: "{was.marked}"}
    text:
      en: In the history, select the last revision that has a value
      ko: 이력에서 값이 들어 있는 마지막 리비전을 선택하세요
      ja: 履歴から、値がある最後のリビジョンを選択してください
    hints:
    - en: A tombstone has none.
      ko: 툼스톤에는 값이 없습니다.
      ja: トゥームストーンには値がありません。
  remember:
    marked: key("/registry/configmaps/default/report").mod_revision
  evidence: {key: /registry/configmaps/default/report, part: history}
  after:
    en: >-
      This time, your update became a deletion. etcd records it as a *tombstone*: a revision without a value.
      Revision {was.marked} can still be read, until old revisions are cleaned up.
    ko: 이번에는 업데이트가 삭제로 처리되었습니다. etcd는 삭제를 값이 없는 리비전인 *툼스톤*(tombstone)으로 기록합니다. {was.marked}번 리비전은 정리될 때까지 읽을 수 있습니다.
    ja: 今度は、更新が削除になりました。etcdは削除を、値のないリビジョンである*トゥームストーン*(tombstone)として記録します。リビジョン{was.marked}は、整理されるまで読み込めます。
- title: {en: Who deletes a running Pod?, ko: 실행 중인 파드는 누가 삭제할까요?, ja: 実行中のPodを消すもの}
  text:
    en: "The Pod `solo` has no finalizer, but its containers get time to stop: a *grace period*."
    ko: "`solo` 파드에는 파이널라이저가 없지만, 컨테이너가 종료할 시간인 *유예 기간*(grace period)이 주어집니다."
    ja: Pod `solo`にファイナライザーはありませんが、コンテナには終了のための*猶予期間*(grace period)があります。
  stage: {view: changes}
  predict:
    question:
      en: It is 30 seconds. When is the key deleted?
      ko: 유예 기간은 30초입니다. 키는 언제 삭제될까요?
      ja: 猶予期間は30秒です。キーはいつ削除されるでしょうか。
    options:
    - {en: At once, ko: 즉시, ja: すぐに}
    - {en: After exactly 30 seconds, ko: 정확히 30초 뒤, ja: ちょうど30秒後}
    - {en: When the containers have stopped, ko: 컨테이너가 종료된 뒤, ja: コンテナが終了したとき}
    right: 3
    why:
      en: Your DELETE only marked the Pod. The kubelet stopped its containers, and sent a second DELETE with no grace period.
      ko: 직접 보낸 DELETE 요청은 삭제 표시만 남겼습니다. kubelet이 컨테이너를 종료한 뒤 유예 기간 없이 DELETE 요청을 다시 보냈습니다.
      ja: 自分で送ったDELETEは削除の印を付けただけです。kubeletがコンテナを終了させ、猶予期間なしのDELETEを改めて送りました。
  actions:
  - run: kubectl delete pod solo
    cel: key("/registry/pods/default/solo") == null
  - find: {write: {key: /registry/pods/default/solo, verb: deleted}}
    text:
      en: Select the write that left the tombstone
      ko: 툼스톤을 남긴 쓰기를 선택하세요
      ja: トゥームストーンを残した書き込みを選択してください
    hints:
    - en: No write of the key can follow it.
      ko: 그 뒤에는 이 키의 쓰기가 더 없습니다.
      ja: そのあとに、このキーへの書き込みはありません。
- title: {en: What happens to what it owns?, ko: 소유된 오브젝트는 어떻게 될까요?, ja: 所有されていたものの行方}
  text:
    en: The Deployment `web` owns a ReplicaSet, which owns a Pod. Each names its owner in `metadata.ownerReferences`.
    ko: "`web` 디플로이먼트는 레플리카셋을, 레플리카셋은 파드를 소유합니다. 소유자는 `metadata.ownerReferences`에 적혀 있습니다."
    ja: Deployment `web`はReplicaSetを、ReplicaSetはPodを所有しています。所有者は`metadata.ownerReferences`に書かれています。
  stage: {view: changes}
  predict:
    question:
      en: You delete `web`. Which key goes first?
      ko: "`web` 디플로이먼트를 삭제하면 어느 키가 먼저 없어질까요?"
      ja: "`web`を削除すると、どのキーが先に消えるでしょうか。"
    options:
    - {en: The Deployment's, ko: 디플로이먼트의 키, ja: Deploymentのキー}
    - {en: The Pod's, ko: 파드의 키, ja: Podのキー}
    - {en: All three at one revision, ko: 한 리비전에서 3개 모두, ja: 1つのリビジョンで3個とも}
    right: 1
    why:
      en: With no finalizer or grace period, it went at once. By default, the *garbage collector* then deletes each object whose owners are gone.
      ko: 파이널라이저도 유예 기간도 없어 즉시 삭제되었습니다. 기본적으로 소유자가 사라진 오브젝트는 그 뒤에 *가비지 컬렉터*가 삭제합니다.
      ja: ファイナライザーも猶予期間もないため、すぐに消えました。デフォルトでは、所有者を失ったオブジェクトを*ガベージコレクター*があとから削除します。
  actions:
  - run: kubectl get rs,pods -o custom-columns=KIND:kind,OWNER:..ownerReferences..kind
    text: {en: Print the kind of each one's owner, ko: 각 소유자의 종류를 출력하세요, ja: それぞれの所有者の種類を出力してください}
  - run: kubectl delete deployment web
    cel: key("/registry/deployments/default/web") == null && size(keys("/registry/pods/default/web-")) == 0
  - find: {write: {key: /registry/pods/default/web-*, verb: marked, writer: generic-garbage-collector}}
    text:
      en: Select the write that began the Pod's grace period
      ko: 파드의 유예 기간을 시작한 쓰기를 선택하세요
      ja: Podの猶予期間を開始した書き込みを選択してください
    hints:
    - en: It adds `deletionTimestamp` to the Pod.
      ko: 파드에 `deletionTimestamp` 필드를 추가한 쓰기입니다.
      ja: Podに`deletionTimestamp`を追加した書き込みです。
  evidence: {write: {revision: "{selected.revision}"}, part: causes}
refused:
# Another DELETE changes nothing, even with --force.
- step: 2
  goal: 1
  moves: [kubectl delete cm report --force --grace-period=0 --wait=false]
