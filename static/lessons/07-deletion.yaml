format: 1
id: deletion
title: {en: Deletion and finalizers, ko: 삭제와 파이널라이저, ja: 削除とファイナライザー}
track: storage
focused: true
builds_on: [revisions, deployment]
teaches: [finalizer, tombstone, grace-period, garbage-collector]
minutes: 7
question:
  en: When kubectl says “deleted”, is the object gone?
  ko: kubectl이 ‘deleted’라고 하면 오브젝트가 사라진 걸까요?
  ja: kubectlが「deleted」と表示したら、オブジェクトはもうない？
expressions:
  report: object("configmaps", "default", "report").metadata
  removal: changes.filter(c, c.key == "/registry/configmaps/default/report" && c.type == "delete")
  ended: history("/registry/pods/default/solo").filter(v, v.text.contains("Succeeded")).map(v, v.mod_revision)
  stopped: processes.filter(p, !p.running).map(p, p.name)
world: {members: 1, nodes: 1, apiserver_flags: --etcd-compaction-interval=0}
setup:
- >-
  echo '{"apiVersion": "v1", "kind": "ConfigMap", "data": {"total": "42"},
  "metadata": {"name": "report", "finalizers": ["example.com/archive"]}}' | kubectl create -f -
- kubectl run solo --image=nginx
- kubectl create deployment web --image=nginx
- {sleep: 5s}
steps:
- title: {en: "What does a delete do?", ko: "삭제하면 무슨 일이 일어날까요?", ja: 削除すると何が起きるか}
  text:
    en: "The shop's ConfigMap `report` has a *finalizer*: a note that a controller must archive it first. The picture shows each write of its key."
    ko: 상점의 `report` 컨피그맵에는 *파이널라이저*가 있습니다. 컨트롤러가 먼저 보관 처리를 해야 한다는 표시입니다. 그림은 이 키의 쓰기를 하나씩 보여 줍니다.
    ja: ショップのConfigMap `report`には*ファイナライザー*があります。コントローラーが先にアーカイブする必要がある、という印です。図は、このキーへの書き込みを1つずつ示します。
  stage: &report {view: keys, key: /registry/configmaps/default/report}
  predict:
    question: {en: "You delete it. What happens to its key?", ko: "삭제하면 키는 어떻게 될까요?", ja: 削除すると、キーはどうなるでしょうか。}
    options:
    - {en: It is deleted, ko: 삭제됨, ja: 削除される}
    - {en: It gets a new value, ko: 새 값이 저장됨, ja: 新しい値が保存される}
    - {en: "Nothing: the request is refused", ko: 요청이 거부되어 그대로임, ja: リクエストが拒否され、変わらない}
    right: 2
    why:
      en: kubectl said “deleted”, but etcd stored an update that adds `deletionTimestamp`. The object stays while it has a finalizer.
      ko: kubectl은 ‘deleted’라고 했지만 etcd에는 `deletionTimestamp` 필드를 추가하는 업데이트가 저장되었습니다. 오브젝트는 파이널라이저가 있는 동안 남습니다.
      ja: kubectlは「deleted」と表示しましたが、etcdに保存されたのは`deletionTimestamp`を追加する更新です。ファイナライザーがある間、オブジェクトは残ります。
  actions:
  - goal: has(<<report>>.deletionTimestamp)
    text:
      en: Delete `report`. Add `--wait=false`, or kubectl waits until it is gone
      ko: "`report` 컨피그맵을 삭제하세요. `--wait=false` 플래그를 붙이지 않으면 kubectl은 사라질 때까지 기다립니다"
      ja: "`report`を削除してください。`--wait=false`を付けないと、kubectlは消えるまで待ち続けます"
    hints:
    - {en: &delete-configmap-1 "`kubectl delete configmap report --wait=false`", ko: *delete-configmap-1, ja: *delete-configmap-1}
    solution: &mark [kubectl delete configmap report --wait=false]
    taps: [{text: {en: Delete it, ko: 삭제하기, ja: 削除する}, moves: *mark}]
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
      ko: 뒤에서 사용할 `solo` 파드가 삭제되었습니다.
      ja: 後のステップで使う`solo`が削除されました。
  - &web
    text: {en: The Deployment `web` exists, ko: "`web` 디플로이먼트가 있음", ja: Deployment `web`が存在する}
    cel: '!has(object("deployments.apps", "default", "web").metadata.deletionTimestamp)'
    lost:
      en: "`web` has been deleted, and a later step needs it."
      ko: 뒤에서 사용할 `web` 디플로이먼트가 삭제되었습니다.
      ja: 後のステップで使う`web`が削除されました。
  - &history
    text: {en: The history is complete, ko: 이력이 모두 남아 있음, ja: 履歴がすべて残っている}
    cel: compacted == 0
    lost:
      en: A compaction has discarded the history before revision {compacted}.
      ko: 컴팩션으로 리비전 {compacted}보다 앞선 이력이 버려졌습니다.
      ja: コンパクションで、リビジョン{compacted}より前の履歴が破棄されました。
  claims: ['key("/registry/configmaps/default/report").version > 1']
  evidence: {field: metadata.deletionTimestamp}
- title: {en: "What removes the key?", ko: "키는 언제 없어질까요?", ja: キーはいつ消えるか}
  text:
    en: The controller would archive `report`, and then remove its finalizer. It is not running, so take its place. `kubectl edit configmap NAME` opens a stored object in the editor.
    ko: 원래는 컨트롤러가 `report` 컨피그맵을 보관한 뒤 파이널라이저를 제거합니다. 컨트롤러가 실행 중이 아니므로 직접 해 보세요. `kubectl edit configmap NAME` 명령은 저장된 오브젝트를 편집기에서 엽니다.
    ja: 本来は、コントローラーが`report`をアーカイブしてからファイナライザーを外します。今は動いていないため、代わりに行いましょう。`kubectl edit configmap NAME`は、保存されたオブジェクトをエディターで開きます。
  caption:
    en: A controller would archive `report`, and then remove its finalizer. We take its place.
    ko: 원래는 컨트롤러가 `report` 컨피그맵을 보관한 뒤 파이널라이저를 제거합니다. 대신 해 봅니다.
    ja: 本来はコントローラーが`report`をアーカイブし、ファイナライザーを外します。その代わりを務めます。
  stage: *report
  actions:
  - goal: <<removal>> != []
    text:
      en: "Edit `report`: scroll to `finalizers`, and delete its two lines"
      ko: "`report` 컨피그맵을 편집하세요. `finalizers`까지 내려가서 그 두 줄을 지웁니다"
      ja: "`report`を編集します。`finalizers`までスクロールし、その2行を削除してください"
    hints:
    - en: Run `kubectl edit configmap report`. Delete `finalizers:` and the line below it, and save.
      ko: "`kubectl edit configmap report` 명령을 실행하세요. `finalizers:` 줄과 그 아랫줄을 지우고 저장하세요."
      ja: "`kubectl edit configmap report`を実行します。`finalizers:`とその下の行を削除して、保存してください。"
    solution: &release ["kubectl patch configmap report -p 'metadata: {finalizers: null}'"]
    taps: [{text: {en: Remove the finalizer, ko: 파이널라이저 제거하기, ja: ファイナライザーを外す}, moves: *release}]
  keep:
  - &api
    text: {en: No key is deleted with etcdctl, ko: etcdctl로 키를 삭제하지 않음, ja: etcdctlでキーを削除しない}
    cel: '!changes.exists(c, c.key.startsWith("/registry/") && c.type == "delete" && c.writer == "etcdctl")'
    lost:
      en: etcdctl deleted a key directly, which bypasses the deletion in the API server.
      ko: etcdctl로 키를 직접 삭제해서 API 서버의 삭제 절차를 건너뛰었습니다.
      ja: etcdctlでキーを直接削除したため、APIサーバーの削除手順を通っていません。
  - *solo
  - *web
  - *history
  advice:
  - when: last_command.exists(c, c.line.contains("kubectl edit") || c.line.contains("kubectl patch")) && <<removal>> == []
    text:
      en: It still has its finalizer. Delete `finalizers:` and the line below it.
      ko: 파이널라이저가 아직 남아 있습니다. `finalizers:` 줄과 그 아랫줄을 지우세요.
      ja: ファイナライザーがまだ残っています。`finalizers:`とその下の行を削除してください。
  - when: (running_commands + last_command.filter(c, c.status == 0)).exists(c, c.line.matches("kubectl.* delete ")) && <<removal>> == []
    text:
      en: Deleting does not remove a finalizer. If kubectl is waiting, press Ctrl-C.
      ko: 삭제 명령은 파이널라이저를 제거하지 않습니다. kubectl이 기다리고 있다면 Ctrl-C를 누르세요.
      ja: 削除してもファイナライザーは外れません。kubectlが待っている場合は、Ctrl-Cを押してください。
  claims: ['key("/registry/configmaps/default/report", <<removal>>[0].revision) == null']
  evidence: {key: /registry/configmaps/default/report, revision: "{string(<<removal>>[0].revision)}"}
  after:
    en: "Your update became a deletion: etcd stored a *tombstone*, which marks the key as deleted. But nobody archived the report."
    ko: 이번에는 수정이 삭제로 이어졌습니다. etcd는 키가 삭제되었다는 표시인 *툼스톤*을 저장했습니다. 다만 보고서는 보관되지 않았습니다.
    ja: 今度は更新が削除になりました。etcdは、キーの削除の印である*トゥームストーン*を保存しました。ただし、レポートはアーカイブされていません。
- title: {en: "Who deletes a running Pod?", ko: "실행 중인 파드는 누가 삭제할까요?", ja: 実行中のPodを削除するのは誰か}
  text:
    en: "The Pod `solo` has no finalizer, but its containers get time to stop: a *grace period*."
    ko: "`solo` 파드에는 파이널라이저가 없지만, 컨테이너가 종료할 시간인 *유예 기간*(grace period)이 주어집니다."
    ja: Pod `solo`にファイナライザーはありませんが、コンテナには終了のための*猶予期間*(grace period)があります。
  figure: &pods {view: overview, tab: keys, key: /registry/pods/default/, field: status.phase}
  stage: {view: changes, key: /registry/pods/default/solo}
  predict:
    question:
      en: You delete the Pod, whose grace period is 30 seconds. When is its key deleted?
      ko: 유예 기간이 30초인 이 파드를 삭제하면 키는 언제 없어질까요?
      ja: 猶予期間が30秒のこのPodを削除すると、キーはいつ消えるでしょうか。
    options:
    - {en: At once, ko: 즉시, ja: すぐに}
    - {en: After exactly 30 seconds, ko: 정확히 30초 뒤, ja: ちょうど30秒後}
    - {en: When the containers have stopped, ko: 컨테이너가 종료된 뒤, ja: コンテナが終了したとき}
    right: 3
    why:
      en: You only marked the Pod. The kubelet deleted it once its containers had stopped. The grace period is a limit, not a delay.
      ko: kubectl은 파드에 삭제 표시만 했습니다. 컨테이너가 멈춘 뒤 kubelet이 파드를 삭제했습니다. 유예 기간은 대기 시간이 아니라 상한입니다.
      ja: kubectlはPodに印を付けただけです。コンテナが止まった後、kubeletが削除しました。猶予期間は待ち時間ではなく上限です。
  actions:
  - goal: changes.exists(c, c.key == "/registry/pods/default/solo" && c.type == "delete" && c.writer == "kubelet")
    text: {en: Delete the Pod `solo`, ko: "`solo` 파드를 삭제하세요", ja: Pod `solo`を削除してください}
    figure: {view: changes, key: /registry/pods/default/solo}
    hints:
    - {en: &delete-pod-2 "`kubectl delete pod solo`", ko: *delete-pod-2, ja: *delete-pod-2}
    solution: &pod [kubectl delete pod solo]
    taps: [{text: {en: Delete it, ko: 삭제하기, ja: 削除する}, moves: *pod}]
  - find: {write: {key: /registry/pods/default/solo, verb: deleted}}
    text:
      en: Select the write that removed its key, and read who made it
      ko: 키를 제거한 쓰기를 선택하고 누가 썼는지 확인하세요
      ja: キーを削除した書き込みを選び、誰が書いたかを確認してください
    caption:
      en: Which write removed its key, and who made it?
      ko: 키를 제거한 쓰기는 어느 것이고, 누가 썼을까요?
      ja: キーを削除した書き込みはどれで、誰が書いたでしょうか。
    wrong:
    - find: {write: {key: /registry/pods/default/solo, verb: marked, writer: kubectl}}
      why:
        en: That is your request. It began the grace period.
        ko: 그것은 방금 보낸 요청입니다. 이때 유예 기간이 시작되었습니다.
        ja: それは先ほどのリクエストです。ここで猶予期間が始まりました。
    - find: [{write: {key: /registry/pods/default/solo, verb: updated-status}}, {write: {key: /registry/pods/default/solo, verb: marked, writer: kubelet}}]
      why: {en: The key still existed after that write., ko: 그 쓰기 뒤에도 키는 남아 있었습니다., ja: その書き込みの後も、キーは残っていました。}
    hints:
    - {en: It is the last mark in the Pod's row., ko: 파드 행의 마지막 표시입니다., ja: Podの行の最後の印です。}
  keep:
  - text: {en: "`solo` gets its grace period", ko: "`solo` 파드에 유예 기간이 주어짐", ja: "`solo`に猶予期間が与えられる"}
    cel: key("/registry/pods/default/solo") != null || <<ended>> != []
    lost:
      en: The key of `solo` was deleted by force, before the kubelet could report anything.
      ko: kubelet이 보고하기 전에 `solo`의 키가 강제로 삭제되었습니다.
      ja: kubeletが報告する前に、`solo`のキーが強制的に削除されました。
  - &running
    text: {en: Every program is running, ko: 모든 프로그램이 실행 중임, ja: すべてのプログラムが動いている}
    cel: <<stopped>> == []
    lost: {en: "Resume {<<stopped>>}.", ko: "재개해야 할 프로그램: {<<stopped>>}", ja: "{<<stopped>>}を再開してください。"}
  - *web
  - *history
  claims: ['selected.writer == "kubelet" && <<ended>>[0] < selected.revision']
  evidence: {write: {revision: "{selected.revision}"}, part: causes}
- title: {en: "What about owned objects?", ko: "소유된 오브젝트는 어떻게 될까요?", ja: 所有されるオブジェクトはどうなるか}
  text:
    en: The Deployment `web` owns a ReplicaSet, which owns a Pod. Each names its owner in `metadata.ownerReferences`.
    ko: "`web` 디플로이먼트는 레플리카셋을, 레플리카셋은 파드를 소유합니다. 소유자는 `metadata.ownerReferences`에 적혀 있습니다."
    ja: Deployment `web`はReplicaSetを、ReplicaSetはPodを所有しています。所有者は`metadata.ownerReferences`に書かれています。
  figure: *pods
  stage: {view: changes}
  predict:
    question:
      en: You delete `web`. Which key is deleted first?
      ko: "`web` 디플로이먼트를 삭제하면 어느 키가 먼저 없어질까요?"
      ja: "`web`を削除すると、どのキーが先に消えるでしょうか。"
    options:
    - {en: The Deployment's, ko: 디플로이먼트의 키, ja: Deploymentのキー}
    - {en: The Pod's, ko: 파드의 키, ja: Podのキー}
    - {en: All three at one revision, ko: 한 리비전에서 3개 모두, ja: 1つのリビジョンで3個とも}
    right: 1
    why:
      en: The Deployment has no finalizer or grace period, so it went at once. By default, the *garbage collector* then deletes each object whose owners are gone.
      ko: 디플로이먼트는 파이널라이저도 유예 기간도 없어 즉시 삭제되었습니다. 기본적으로 소유자가 사라진 오브젝트는 그 뒤에 *가비지 컬렉터*가 삭제합니다.
      ja: Deploymentにはファイナライザーも猶予期間もないため、すぐに消えました。デフォルトでは、所有者を失ったオブジェクトを*ガベージコレクター*があとから削除します。
  actions:
  - goal: key("/registry/deployments/default/web") == null && size(keys("/registry/pods/default/web-")) == 0
    text: {en: Delete the Deployment `web`, ko: "`web` 디플로이먼트를 삭제하세요", ja: Deployment `web`を削除してください}
    figure: {view: changes}
    hints:
    - {en: &delete-deployment-3 "`kubectl delete deployment web`", ko: *delete-deployment-3, ja: *delete-deployment-3}
    solution: &owner [kubectl delete deployment web]
    taps: [{text: {en: Delete it, ko: 삭제하기, ja: 削除する}, moves: *owner}]
  - find: {write: {key: /registry/pods/default/web-*, verb: marked, writer: generic-garbage-collector}}
    text:
      en: Select the write that began the Pod's grace period
      ko: 파드의 유예 기간을 시작한 쓰기를 선택하세요
      ja: Podの猶予期間を開始した書き込みを選択してください
    caption:
      en: Which write began the Pod's grace period?
      ko: 파드의 유예 기간을 시작한 쓰기는 어느 것일까요?
      ja: Podの猶予期間を始めた書き込みはどれでしょうか。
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
    - {en: It is the first mark in the Pod's row., ko: 파드 행의 첫 번째 표시입니다., ja: Podの行の最初の印です。}
  keep:
  - text:
      en: "`web` is deleted in the default way"
      ko: "`web` 디플로이먼트를 기본 방식으로 삭제함"
      ja: "`web`をデフォルトの方法で削除する"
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
- {step: 2, moves: ["kubectl get cm report -o json | jq 'del(.metadata.finalizers)' | kubectl replace -f -"]}
refused:
- {step: 2, goal: 1, moves: ["kubectl patch cm report -p 'metadata: {deletionTimestamp: null}'"]}
# Another DELETE changes nothing, even with --force.
- {step: 2, goal: 1, moves: [kubectl delete cm report --force --grace-period=0 --wait=false]}
- {step: 2, keep: 1, moves: [etcdctl del /registry/configmaps/default/report]}
- {step: 3, keep: 1, moves: [kubectl delete pod solo --force --grace-period=0]}
- {step: 4, keep: 1, moves: [kubectl delete deployment web --cascade=orphan]}
