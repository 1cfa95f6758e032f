format: 1
id: deletion
title: {en: Deletion and finalizers, ko: 삭제와 파이널라이저, ja: 削除とファイナライザー}
track: storage
builds_on: [revisions, deployment]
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
- title: {en: "What does a DELETE do?", ko: "DELETE 요청은 무엇을 할까요?", ja: DELETEで起きること}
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
      en: kubectl said “deleted”, but etcd stored an update that adds `deletionTimestamp`. The object stays while it has a finalizer.
      ko: kubectl은 ‘deleted’라고 했지만 etcd에는 `deletionTimestamp` 필드를 추가하는 업데이트가 저장되었습니다. 오브젝트는 파이널라이저가 있는 동안 남습니다.
      ja: kubectlは「deleted」と表示しましたが、etcdに保存されたのは`deletionTimestamp`を追加する更新です。ファイナライザーがある間、オブジェクトは残ります。
  actions:
  - run: kubectl delete --wait=false cm report
    cel: has(<<report>>.deletionTimestamp)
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
      ja: コンパクションで、リビジョン{compacted}より前の履歴が捨てられました。
  claims: ['key("/registry/configmaps/default/report").version > 1']
  evidence: {field: metadata.deletionTimestamp}
  after:
    en: Without `--wait=false`, kubectl would still be waiting.
    ko: "`--wait=false` 플래그가 없었다면 kubectl은 아직 기다리고 있을 것입니다."
    ja: "`--wait=false`がなければ、kubectlはまだ待っているはずです。"
- title: {en: What removes the key?, ko: 키는 언제 없어질까요?, ja: キーが消えるとき}
  text:
    en: The controller would now archive `report`, and then remove its finalizer with an ordinary update. This cluster has no such controller, so take its place.
    ko: 이제 컨트롤러가 `report` 컨피그맵을 아카이브하고, 일반적인 업데이트로 파이널라이저를 제거할 차례입니다. 이 클러스터에는 그런 컨트롤러가 없으니 대신해 보세요.
    ja: 次は、コントローラーが`report`をアーカイブし、通常の更新でファイナライザーを外す番です。このクラスターにはそのコントローラーがないため、代わりを務めてください。
  stage: {view: keys, key: /registry/configmaps/default/report, open: ~/report.yaml, line: 5}
  actions:
  - goal: <<removal>> != []
    text:
      en: In the editor, delete the `finalizers` line, and press Apply
      ko: 편집기에서 `finalizers` 줄을 지우고 ‘적용’을 누르세요
      ja: エディターで`finalizers`の行を消して、「適用」を押してください
    hints:
    - en: The editor is in the tab `report.yaml`.
      ko: 편집기는 `report.yaml` 탭에 있습니다.
      ja: エディターは`report.yaml`タブにあります。
    solution:
    - {file: ~/report.yaml, text: "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: report\ndata:\n  total: \"42\"\n"}
    - kubectl apply -f report.yaml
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
  advice:
  - when: (running_commands + last_command).exists(c, c.line.matches("kubectl.* delete ")) && <<removal>> == []
    text:
      en: Deleting it again does not remove the finalizer. If kubectl is waiting, press Ctrl-C. Then edit the file.
      ko: 다시 삭제해도 파이널라이저는 없어지지 않습니다. kubectl이 기다리고 있다면 Ctrl-C를 누르세요. 그런 다음 파일을 고치세요.
      ja: もう一度削除しても、ファイナライザーは外れません。kubectlが待っている場合はCtrl-Cを押します。その後、ファイルを編集してください。
  - when: last_command.exists(c, c.line.contains("kubectl apply")) && <<removal>> == []
    text:
      en: "`report` still has its finalizer. Delete that whole line and nothing else, and apply again."
      ko: "`report`에 아직 파이널라이저가 있습니다. 그 줄만 통째로 지우고 다시 적용하세요."
      ja: "`report`には、まだファイナライザーがあります。その行だけを丸ごと消して、もう一度適用してください。"
  claims: ['key("/registry/configmaps/default/report", <<removal>>[0].revision) == null']
  evidence: {key: /registry/configmaps/default/report, revision: "{string(<<removal>>[0].revision)}"}
  after:
    en: |-
      This time, your update became a deletion. etcd stored a *tombstone*: a revision that marks the key as deleted.

      Without a manifest, use `kubectl patch KIND NAME -p '{"metadata":{"finalizers":null}}'`. Both ways skip the cleanup.
    ko: |-
      이번에는 업데이트가 삭제로 처리되었습니다. etcd에는 키가 삭제되었음을 나타내는 리비전인 *툼스톤*(tombstone)이 저장되었습니다.

      매니페스트가 없으면 `kubectl patch KIND NAME -p '{"metadata":{"finalizers":null}}'` 명령을 씁니다. 어느 쪽이든 정리 작업은 생략됩니다.
    ja: |-
      今度は、更新が削除になりました。etcdには、キーの削除を示すリビジョンである*トゥームストーン*(tombstone)が保存されました。

      マニフェストがなければ、`kubectl patch KIND NAME -p '{"metadata":{"finalizers":null}}'`を使います。いずれの場合も、後始末は行われません。
- title: {en: Who deletes a running Pod?, ko: 실행 중인 파드는 누가 삭제할까요?, ja: 実行中のPodを消すもの}
  text:
    en: "The Pod `solo` has no finalizer, but its containers get time to stop: a *grace period*."
    ko: "`solo` 파드에는 파이널라이저가 없지만, 컨테이너가 종료할 시간인 *유예 기간*(grace period)이 주어집니다."
    ja: Pod `solo`にファイナライザーはありませんが、コンテナには終了のための*猶予期間*(grace period)があります。
  stage: {view: changes}
  sequence: true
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
      en: 'Suspended or stopped: {<<stopped>>}'
      ko: '일시 중단되었거나 중지됨: {<<stopped>>}'
      ja: 'サスペンド中または停止中: {<<stopped>>}'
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
- title: {en: "What about owned objects?", ko: "소유된 오브젝트는 어떻게 될까요?", ja: 所有されていたものの行方}
  text:
    en: The Deployment `web` owns a ReplicaSet, which owns a Pod. Each names its owner in `metadata.ownerReferences`.
    ko: "`web` 디플로이먼트는 레플리카셋을, 레플리카셋은 파드를 소유합니다. 소유자는 `metadata.ownerReferences`에 적혀 있습니다."
    ja: Deployment `web`はReplicaSetを、ReplicaSetはPodを所有しています。所有者は`metadata.ownerReferences`に書かれています。
  stage: {view: changes}
  sequence: true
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
- {step: 2, goal: 1, moves: [kubectl apply -f report.yaml]}
# Another DELETE changes nothing, even with --force.
- step: 2
  goal: 1
  moves: [kubectl delete cm report --force --grace-period=0 --wait=false]
- {step: 2, keep: 1, moves: [etcdctl del /registry/configmaps/default/report]}
- {step: 3, keep: 1, moves: [kubectl delete pod solo --force --grace-period=0]}
- {step: 4, keep: 1, moves: [kubectl delete deployment web --cascade=orphan]}
