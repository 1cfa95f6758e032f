format: 1
id: deletion
title: {en: How objects are deleted, ko: 오브젝트가 삭제되는 과정, ja: オブジェクトが削除されるまで}
track: storage
minutes: 7
question:
  en: When kubectl says “deleted”, is the object gone?
  ko: kubectl이 ‘deleted’라고 출력하면 오브젝트는 사라진 것일까요?
  ja: kubectlが「deleted」と表示したら、オブジェクトは消えているでしょうか。
expressions:
  report: object("configmaps", "default", "report").metadata
  removal: changes.filter(c, c.key == "/registry/configmaps/default/report" && c.type == "delete")
  ended: history("/registry/pods/default/solo").filter(v, v.text.contains("Succeeded")).map(v, v.mod_revision)
  stopped: processes.filter(p, !p.running).map(p, p.name)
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
- kubectl apply -f report.yaml
- kubectl run solo --image=nginx
- kubectl create deployment web --image=nginx
- {sleep: 5s}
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
    text:
      en: Delete it. Without `--wait=false`, kubectl would wait until it is gone
      ko: 삭제하세요. `--wait=false` 플래그가 없으면 kubectl은 오브젝트가 사라질 때까지 기다립니다
      ja: 削除してください。`--wait=false`がないと、kubectlはオブジェクトが消えるまで待ちます
    cel: has(<<report>>.deletionTimestamp)
  - find: {field: metadata.deletionTimestamp}
    text:
      en: Find the time of your request, and select it
      ko: 요청한 시각을 찾아 선택하세요
      ja: リクエストした時刻を探して選択してください
    wrong:
    - find: {field: metadata.creationTimestamp}
      why: {en: That is when the object was created., ko: 오브젝트가 생성된 시각입니다., ja: それはオブジェクトが作成された時刻です。}
    - find: {field: metadata.deletionGracePeriodSeconds}
      why:
        en: Your request added that too, but it is a duration.
        ko: 같은 요청으로 추가된 필드이지만, 시각이 아니라 기간입니다.
        ja: 同じリクエストで追加されたフィールドですが、時刻ではなく期間です。
    hints:
    - en: Look at the green lines of the decoded value.
      ko: 디코딩한 값의 초록색 줄을 보세요.
      ja: デコード後の値にある緑の行を見てください。
  keep:
  - text: {en: "`report` has its finalizer", ko: "`report`에 파이널라이저가 있음", ja: "`report`にファイナライザーがある"}
    cel: <<report>>.finalizers != [] && <<removal>> == []
    lost:
      en: "`report` has lost its finalizer, or its key has been deleted."
      ko: "`report`의 파이널라이저가 제거되었거나 키가 삭제되었습니다."
      ja: "`report`のファイナライザーが外されたか、キーが削除されました。"
  - &solo
    text: {en: The Pod `solo` exists, ko: "`solo` 파드가 있음", ja: Pod `solo`が存在する}
    cel: '!has(object("pods", "default", "solo").metadata.deletionTimestamp) && <<ended>> == []'
    lost:
      en: "`solo` has been deleted, and a later step needs it."
      ko: 뒤의 스텝에 필요한 `solo` 파드가 삭제되었습니다.
      ja: 後のステップで使う`solo`が削除されました。
  - &web
    text: {en: The Deployment `web` exists, ko: "`web` 디플로이먼트가 있음", ja: Deployment `web`が存在する}
    cel: '!has(object("deployments.apps", "default", "web").metadata.deletionTimestamp)'
    lost:
      en: "`web` has been deleted, and a later step needs it."
      ko: 뒤의 스텝에 필요한 `web` 디플로이먼트가 삭제되었습니다.
      ja: 後のステップで使う`web`が削除されました。
  - &history
    text: {en: The history is complete, ko: 이력이 모두 남아 있음, ja: 履歴がすべて残っている}
    cel: compacted == 0
    lost:
      en: A compaction has discarded the history before revision {compacted}.
      ko: 컴팩션으로 리비전 {compacted}보다 앞선 이력이 버려졌습니다.
      ja: コンパクションで、リビジョン{compacted}より前の履歴が捨てられました。
  claims: ['key("/registry/configmaps/default/report").version > 1']
- title: {en: What removes the key?, ko: 키는 언제 없어질까요?, ja: キーが消えるとき}
  text:
    en: The controller would now archive `report`, and then remove its finalizer with an ordinary update. This cluster has no such controller, so take its place.
    ko: 이제 컨트롤러가 `report` 컨피그맵을 아카이브하고, 일반적인 업데이트로 파이널라이저를 제거할 차례입니다. 이 클러스터에는 그런 컨트롤러가 없으니 대신해 보세요.
    ja: 次は、コントローラーが`report`をアーカイブし、通常の更新でファイナライザーを外す番です。このクラスターにはそのコントローラーがないため、代わりを務めてください。
  stage: {view: keys, key: /registry/configmaps/default/report, open: ~/report.yaml}
  remember:
    marked: key("/registry/configmaps/default/report").mod_revision
  actions:
  - goal: <<removal>> != []
    text:
      en: Remove the `finalizers` line from `report.yaml`, and apply the file
      ko: "`report.yaml` 파일에서 `finalizers` 줄을 지우고 적용하세요"
      ja: "`report.yaml`から`finalizers`の行を消して、適用してください"
    unmet:
      en: The stored object still has a finalizer. Deleting it again does not remove that.
      ko: 저장된 오브젝트에 아직 파이널라이저가 있습니다. 다시 삭제해도 파이널라이저는 없어지지 않습니다.
      ja: 保存されたオブジェクトには、まだファイナライザーがあります。もう一度削除しても外れません。
    hints:
    - en: Delete the line in the editor and save the file. Then run `kubectl apply -f report.yaml`.
      ko: 편집기에서 그 줄을 지우고 저장한 뒤, `kubectl apply -f report.yaml` 명령을 실행하세요.
      ja: エディターでその行を消して保存し、`kubectl apply -f report.yaml`を実行してください。
    - en: "This does both: `sed -i /finalizers/d report.yaml && kubectl apply -f report.yaml`"
      ko: "한 번에 하려면: `sed -i /finalizers/d report.yaml && kubectl apply -f report.yaml`"
      ja: "まとめて行うには: `sed -i /finalizers/d report.yaml && kubectl apply -f report.yaml`"
    solution: [sed -i /finalizers/d report.yaml && kubectl apply -f report.yaml]
  - find: {key: /registry/configmaps/default/report, revision: "{string(<<removal>>[0].revision)}"}
    text:
      en: In the history, select the revision that removing the finalizer produced
      ko: 이력에서 파이널라이저를 제거할 때 생긴 리비전을 선택하세요
      ja: 履歴から、ファイナライザーを外したときにできたリビジョンを選択してください
    wrong:
    - find: {key: /registry/configmaps/default/report, revision: "{was.marked}"}
      why:
        en: That value is marked for deletion, but still has the finalizer.
        ko: 삭제 표시는 되었지만 아직 파이널라이저가 있는 값입니다.
        ja: 削除の印は付いていますが、まだファイナライザーがある値です。
    # The revision that created `report` again, if any. Otherwise this is the marked one, which has the reason above.
    - find:
        key: /registry/configmaps/default/report
        revision: '{string((history("/registry/configmaps/default/report").map(v, v.mod_revision).filter(r, r > <<removal>>[0].revision) + [was.marked])[0])}'
      why:
        en: That revision created a new `report`. The finalizer had been removed before it.
        ko: "`report` 컨피그맵을 새로 생성한 리비전입니다. 파이널라이저는 그 전에 제거되었습니다."
        ja: それは、`report`を新しく作成したリビジョンです。ファイナライザーは、その前に外されています。
    unmet:
      en: Look for what came next after the last value that had the finalizer.
      ko: 파이널라이저가 있던 마지막 값의 바로 다음을 보세요.
      ja: ファイナライザーがあった最後の値の、すぐ次を見てください。
    hints:
    - en: It is not a new value. Look at the rows after revision {was.marked}.
      ko: 새 값이 아닙니다. 리비전 {was.marked} 뒤의 행을 보세요.
      ja: 新しい値ではありません。リビジョン{was.marked}より後の行を見てください。
  keep:
  - &api
    text: {en: No key is deleted with etcdctl, ko: etcdctl로 키를 삭제하지 않음, ja: etcdctlでキーを削除しない}
    cel: '!changes.exists(c, c.key.startsWith("/registry/") && c.type == "delete" && c.writer == "etcdctl")'
    lost:
      en: etcdctl deleted a key directly, which bypasses the deletion in kube-apiserver.
      ko: etcdctl로 키를 직접 삭제해서 kube-apiserver의 삭제 절차를 건너뛰었습니다.
      ja: etcdctlでキーを直接削除したため、kube-apiserverの削除手順を通っていません。
  - *solo
  - *web
  - *history
  claims: ['key("/registry/configmaps/default/report", selected.revision) == null']
  after:
    en: |-
      This time, your update became a deletion: etcd stored a tombstone.

      Without a manifest, use `kubectl edit`, or `kubectl patch KIND NAME -p '{"metadata":{"finalizers":null}}'`. Either way, the cleanup is skipped.
    ko: |-
      이번에는 업데이트가 삭제로 처리되어 etcd에 툼스톤이 저장되었습니다.

      매니페스트가 없으면 `kubectl edit` 또는 `kubectl patch KIND NAME -p '{"metadata":{"finalizers":null}}'` 명령을 씁니다. 어느 쪽이든 정리 작업은 생략됩니다.
    ja: |-
      今度は更新が削除になり、etcdにトゥームストーンが保存されました。

      マニフェストがなければ、`kubectl edit`か`kubectl patch KIND NAME -p '{"metadata":{"finalizers":null}}'`を使います。いずれの場合も、後始末は行われません。
- title: {en: Who deletes a running Pod?, ko: 실행 중인 파드는 누가 삭제할까요?, ja: 実行中のPodを消すもの}
  text:
    en: "The Pod `solo` has no finalizer, but its containers get time to stop: a *grace period*."
    ko: "`solo` 파드에는 파이널라이저가 없지만, 컨테이너가 종료할 시간인 *유예 기간*(grace period)이 주어집니다."
    ja: Pod `solo`にファイナライザーはありませんが、コンテナには終了のための*猶予期間*(grace period)があります。
  stage: {view: changes}
  sequence: true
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
      en: Your DELETE only marked the Pod. The kubelet reported that its containers had stopped, and then sent a second DELETE with no grace period.
      ko: 직접 보낸 DELETE 요청은 삭제 표시만 남겼습니다. kubelet이 컨테이너의 종료를 보고한 뒤, 유예 기간 없이 DELETE 요청을 다시 보냈습니다.
      ja: 自分で送ったDELETEは削除の印を付けただけです。kubeletがコンテナの終了を報告し、猶予期間なしのDELETEを改めて送りました。
  actions:
  - run: kubectl delete pod solo
    cel: changes.exists(c, c.key == "/registry/pods/default/solo" && c.type == "delete" && c.writer == "kubelet")
  - find: {write: {key: /registry/pods/default/solo, revision: "{string(<<ended>>[0])}"}}
    text:
      en: Select the write that reports that the containers have stopped
      ko: 컨테이너가 종료되었음을 보고한 쓰기를 선택하세요
      ja: コンテナの終了を報告した書き込みを選択してください
    wrong:
    - find: {write: {key: /registry/pods/default/solo, verb: marked, writer: kubectl}}
      why:
        en: That is your DELETE. It began the grace period, while the containers still ran.
        ko: 직접 보낸 DELETE 요청입니다. 유예 기간이 시작되었을 뿐, 컨테이너는 아직 실행 중이었습니다.
        ja: 自分で送ったDELETEです。猶予期間が始まっただけで、コンテナはまだ動いていました。
    - find:
      - {write: {key: /registry/pods/default/solo, verb: deleted}}
      - {write: {key: /registry/pods/default/solo, verb: marked, writer: kubelet}}
      why:
        en: That is part of the kubelet's own DELETE, which came after its report.
        ko: kubelet이 보고를 마친 뒤에 보낸 DELETE 요청의 일부입니다.
        ja: kubeletが報告の後に送ったDELETEの一部です。
    - find: {write: {key: /registry/pods/default/solo, revision: '{key("/registry/pods/default/solo", <<ended>>[0] - 1).mod_revision}'}}
      why:
        en: After that write, the Pod's `phase` was still `Running`.
        ko: 이 쓰기 뒤에도 파드의 `phase` 값은 아직 `Running`입니다.
        ja: この書き込みの後も、Podの`phase`は`Running`のままです。
    hints:
    - en: It is the kubelet's last update of the status. `phase` changes to `Succeeded`.
      ko: kubelet의 마지막 상태 업데이트입니다. `phase` 값이 `Succeeded` 상태로 바뀝니다.
      ja: kubeletによる最後の状態の更新です。`phase`が`Succeeded`に変わります。
  keep:
  - text: {en: "`solo` gets its grace period", ko: "`solo` 파드에 유예 기간이 주어짐", ja: "`solo`に猶予期間が与えられる"}
    cel: key("/registry/pods/default/solo") != null || <<ended>> != []
    lost:
      en: The key of `solo` was deleted by force, before the kubelet could report anything.
      ko: kubelet이 보고하기 전에 `solo`의 키가 강제로 삭제되었습니다.
      ja: kubeletが報告する前に、`solo`のキーが強制的に削除されました。
  - &running
    text: {en: Every component is running, ko: 모든 컴포넌트가 실행 중임, ja: すべてのコンポーネントが動いている}
    cel: <<stopped>> == []
    lost:
      en: 'Paused or stopped: {<<stopped>>}'
      ko: '일시 정지되었거나 중지됨: {<<stopped>>}'
      ja: '一時停止中または停止中: {<<stopped>>}'
  - *web
  - *history
  claims:
  - selected.writer == "kubelet" && selected.origin == "timer"
  - changes.exists(c, c.key == selected.key && c.type == "delete" && c.writer == "kubelet" && c.revision > selected.revision)
  evidence: {write: {revision: "{selected.revision}"}, field: status.phase}
  after:
    en: The grace period is a limit, not a delay. These containers stopped early, so the kubelet did not wait for it to end.
    ko: 유예 기간은 대기 시간이 아니라 상한입니다. 컨테이너가 일찍 종료되었으므로 kubelet은 유예 기간이 끝나기를 기다리지 않았습니다.
    ja: 猶予期間は待ち時間ではなく上限です。コンテナが早く停止したため、kubeletは期間の終わりを待ちませんでした。
- title: {en: What happens to what it owns?, ko: 소유된 오브젝트는 어떻게 될까요?, ja: 所有されていたものの行方}
  text:
    en: The Deployment `web` owns a ReplicaSet, which owns a Pod. Each names its owner in `metadata.ownerReferences`.
    ko: "`web` 디플로이먼트는 레플리카셋을, 레플리카셋은 파드를 소유합니다. 소유자는 `metadata.ownerReferences`에 적혀 있습니다."
    ja: Deployment `web`はReplicaSetを、ReplicaSetはPodを所有しています。所有者は`metadata.ownerReferences`に書かれています。
  stage: {view: changes}
  sequence: true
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
  - run: kubectl delete deployment web
    cel: key("/registry/deployments/default/web") == null && size(keys("/registry/pods/default/web-")) == 0
  - find: {write: {key: /registry/pods/default/web-*, verb: marked, writer: generic-garbage-collector}}
    text:
      en: Select the write that began the Pod's grace period
      ko: 파드의 유예 기간을 시작한 쓰기를 선택하세요
      ja: Podの猶予期間を開始した書き込みを選択してください
    wrong:
    - find:
      - {write: {key: /registry/deployments/default/web, verb: deleted}}
      - {write: {key: /registry/replicasets/default/web-*, verb: deleted}}
      why:
        en: That write deleted an owner. It did not change the Pod.
        ko: 소유자를 삭제한 쓰기입니다. 파드는 바꾸지 않았습니다.
        ja: 所有者を削除した書き込みです。Podは変更していません。
    - find: {write: {key: /registry/pods/default/web-*, writer: kubelet}}
      why:
        en: That is the kubelet's reaction. The grace period had already begun.
        ko: kubelet이 반응한 쓰기입니다. 유예 기간은 그 전에 시작되었습니다.
        ja: kubeletが反応した書き込みです。猶予期間は、その前に始まっています。
    hints:
    - en: It adds `deletionTimestamp` to the Pod.
      ko: 파드에 `deletionTimestamp` 필드를 추가한 쓰기입니다.
      ja: Podに`deletionTimestamp`を追加した書き込みです。
  keep:
  - text: {en: "`web` is deleted in the default way", ko: "`web` 디플로이먼트를 기본 방식으로 삭제함", ja: "`web`をデフォルトの方法で削除する"}
    cel: '!history("/registry/deployments/default/web").exists(v, v.text.contains("orphan") || v.text.contains("foregroundDeletion"))'
    lost:
      en: "`web` was deleted with another `--cascade` policy, which changes what happens to its Pod."
      ko: 다른 `--cascade` 정책으로 `web` 디플로이먼트를 삭제해서 파드의 처리 방식이 달라졌습니다.
      ja: "`web`が別の`--cascade`ポリシーで削除されたため、Podの扱いが変わりました。"
  - *api
  - *running
  claims:
  - changes.exists(c, c.key == "/registry/deployments/default/web" && c.type == "delete" && c.revision < selected.revision)
  evidence: {write: {revision: "{selected.revision}"}, part: causes}
also:
- step: 2
  moves:
  - kubectl patch cm report -p '{"metadata":{"finalizers":null}}'
# The second apply creates `report` again.
- step: 2
  moves: [sed -i /finalizers/d report.yaml && kubectl apply -f report.yaml && kubectl apply -f report.yaml]
refused:
# Another DELETE changes nothing, even with --force.
- step: 2
  goal: 1
  moves: [kubectl delete cm report --force --grace-period=0 --wait=false]
- {step: 2, keep: 1, moves: [etcdctl del /registry/configmaps/default/report]}
- {step: 3, keep: 1, moves: [kubectl delete pod solo --force --grace-period=0]}
- {step: 4, keep: 1, moves: [kubectl delete deployment web --cascade=orphan]}
