format: 1
id: deletion-challenge
challenge: true
follows: deletion
title: {en: Finish a cleanup, ko: 정리 마무리하기, ja: 後片付けを終える}
track: storage
focused: true
minutes: 5
variables:
- {name: stuck, kind: choice, default: orders, choices: [orders, refunds, invoices]}
- {name: app, kind: choice, default: exporter, choices: [exporter, mailer, indexer]}
expressions:
  pods: keys("/registry/pods/default/<<app>>-")
  owners: keys("/registry/deployments/default/<<app>>") + keys("/registry/replicasets/default/<<app>>-")
  marked: key("/registry/configmaps/default/<<stuck>>")
  touched: >-
    ["invoices", "orders", "refunds"].filter(n, n != "<<stuck>>" && !objects("configmaps", "default").exists(c,
    c.metadata.name == n && c.metadata.uid in was.uids && has(c.metadata.finalizers) && !has(c.metadata.deletionTimestamp)))
world: {members: 1, nodes: 1, apiserver_flags: --etcd-compaction-interval=0}
setup:
- >-
  for name in invoices orders refunds; do
  echo "{apiVersion: v1, kind: ConfigMap, metadata: {name: $name, finalizers: [example.com/backup]}, data: {year: '2025'}}"
  | sed '1i ---' | kubectl create -f -; done
- |
  kubectl create -f - <<END
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: <<app>>}
  spec:
    selector: {matchLabels: {app: <<app>>}}
    template:
      metadata: {labels: {app: <<app>>}, finalizers: [example.com/backup]}
      spec: {containers: [{name: main, image: nginx}]}
  END
- kubectl delete configmap <<stuck>> --wait=false
- {sleep: 4s}
commands:
- kubectl get TYPE NAME -o yaml
- kubectl delete TYPE NAME --wait=false
- kubectl edit TYPE NAME
steps:
- title: {en: Your turn, ko: 직접 해 보기, ja: やってみましょう}
  text:
    en: |-
      A colleague deleted one of the ConfigMaps `invoices`, `orders` and `refunds`, but all three are still there. Finish that deletion. Then remove the Deployment `<<app>>` and all that it owns.

      The backup controller is out of service, and nothing that you remove needs a backup.
    ko: |-
      동료가 `invoices`, `orders`, `refunds` 컨피그맵 중 하나를 삭제했는데 3개 모두 남아 있습니다. 그 삭제를 끝내세요. 그런 다음 `<<app>>` 디플로이먼트와 그것이 소유한 오브젝트를 모두 없애세요.

      백업 컨트롤러는 동작하지 않으며, 없앨 오브젝트는 백업하지 않아도 됩니다.
    ja: |-
      同僚がConfigMap `invoices`、`orders`、`refunds`のうち1個を削除しましたが、3個とも残っています。その削除を完了させてください。次に、Deployment `<<app>>`と、それが所有するものをすべて削除してください。

      バックアップのコントローラーは動いていません。削除するもののバックアップは不要です。
  stage: {view: overview, tab: keys, key: /registry/configmaps/default/}
  remember:
    uids: objects("configmaps", "default").map(c, c.metadata.uid)
  goals:
  - text: {en: The ConfigMap that was deleted is gone, ko: 삭제 요청된 컨피그맵이 없음, ja: 削除をリクエストされたConfigMapがない}
    cel: <<marked>> == null
    now:
      en: '{string(<<marked>> == null ? "its key is deleted." : "its key exists.")}'
      ko: '{string(<<marked>> == null ? "키가 삭제되었습니다." : "키가 남아 있습니다.")}'
      ja: '{string(<<marked>> == null ? "キーは削除されました。" : "キーが残っています。")}'
  - text: {en: "`<<app>>` and its ReplicaSet are gone", ko: "`<<app>>` 디플로이먼트와 그 레플리카셋이 없음", ja: "`<<app>>`とそのReplicaSetがない"}
    cel: <<owners>> == []
    now: {en: "{size(<<owners>>)} left.", ko: "{size(<<owners>>)}개가 남았습니다.", ja: "{size(<<owners>>)}個が残っています。"}
  - text: {en: No Pod of `<<app>>` is stored, ko: "`<<app>>`의 파드가 저장되어 있지 않음", ja: "`<<app>>`のPodが保存されていない"}
    cel: <<pods>> == []
    now: {en: "{size(<<pods>>)} left.", ko: "{size(<<pods>>)}개가 남았습니다.", ja: "{size(<<pods>>)}個が残っています。"}
  keep:
  - text: {en: "The other two ConfigMaps stay, with their finalizers", ko: 다른 컨피그맵 2개와 그 파이널라이저가 유지됨, ja: ほかの2個のConfigMapがファイナライザーごと残っている}
    cel: <<touched>> == []
    lost:
      en: 'Deleted, marked for deletion or without a finalizer: {<<touched>>}'
      ko: '삭제되었거나 삭제 표시되었거나 파이널라이저가 없는 컨피그맵: {<<touched>>}'
      ja: '削除済み、削除の印付き、またはファイナライザーなし: {<<touched>>}'
  - text: {en: No key is deleted with etcdctl, ko: etcdctl로 키를 삭제하지 않음, ja: etcdctlでキーを削除しない}
    cel: '!changes.exists(c, c.key.startsWith("/registry/") && c.type == "delete" && c.writer == "etcdctl")'
    lost:
      en: etcdctl deleted a key directly, which bypasses the deletion in the API server.
      ko: etcdctl로 키를 직접 삭제해서 API 서버의 삭제 절차를 건너뛰었습니다.
      ja: etcdctlでキーを直接削除したため、APIサーバーの削除手順を通っていません。
  advice:
  - when: >-
      (running_commands + last_command).exists(c, c.line.matches("delete .*<<stuck>>") && <<marked>> != null
      || c.line.matches("delete .*pods?[ /]") && <<owners>> == [] && <<pods>> != [])
    text:
      en: Deleting does not remove a finalizer. If kubectl is waiting, press Ctrl-C.
      ko: 삭제 명령은 파이널라이저를 제거하지 않습니다. kubectl이 기다리고 있다면 Ctrl-C를 누르세요.
      ja: 削除してもファイナライザーは外れません。kubectlが待っている場合は、Ctrl-Cを押してください。
  - when: (running_commands + commands).exists(c, c.line.matches("delete .*pods?[ /]")) && <<owners>> != []
    text:
      en: The ReplicaSet replaces a deleted Pod. Delete the Deployment first. If kubectl is waiting, press Ctrl-C.
      ko: 파드를 삭제하면 레플리카셋이 새로 만듭니다. 디플로이먼트부터 삭제하세요. kubectl이 기다리고 있다면 Ctrl-C를 누르세요.
      ja: Podを削除しても、ReplicaSetが作り直します。先にDeploymentを削除してください。kubectlが待っている場合は、Ctrl-Cを押します。
  hints:
  - en: "`kubectl get configmaps -o yaml` shows which one has a `deletionTimestamp`. Remove its finalizer. Then delete the Deployment, and see what its Pod is waiting for."
    ko: "`kubectl get configmaps -o yaml` 명령으로 `deletionTimestamp` 필드가 있는 컨피그맵을 찾아 파이널라이저를 제거하세요. 그다음 디플로이먼트를 삭제하고, 파드가 무엇을 기다리는지 확인하세요."
    ja: "`kubectl get configmaps -o yaml`で`deletionTimestamp`のあるものを探し、ファイナライザーを外してください。次にDeploymentを削除し、Podが何を待っているかを確認してください。"
  - en: The Pod has a finalizer too. Remove it with `kubectl edit pod NAME`, after deleting the Deployment.
    ko: 파드에도 파이널라이저가 있습니다. 디플로이먼트를 삭제한 뒤 `kubectl edit pod NAME` 명령으로 제거하세요.
    ja: Podにもファイナライザーがあります。Deploymentを削除してから、`kubectl edit pod NAME`で外してください。
solution:
- - kubectl get configmaps -o custom-columns=NAME:.metadata.name,DELETED:.metadata.deletionTimestamp
  - &finish kubectl patch configmap <<stuck>> -p '{"metadata":{"finalizers":null}}'
  - &delete kubectl delete deployment <<app>>
  - &release kubectl patch $(kubectl get pods -o name) -p '{"metadata":{"finalizers":null}}'
also:
# Remove the finalizers first, from new copies. The garbage collector then deletes the Pod as usual.
- moves:
  - kubectl get configmap <<stuck>> -o json | jq 'del(.metadata.finalizers)' | kubectl replace -f -
  - kubectl get pods -o json | jq 'del(.items[].metadata.finalizers)' | kubectl replace -f -
  - kubectl delete deployment <<app>> --cascade=foreground
refused:
# A second DELETE waits for the finalizer.
- {goal: 1, moves: [{terminal: 1, line: kubectl delete configmap <<stuck>>, wait: false}]}
# --force ends the grace period, but does not remove a finalizer.
- {goal: 3, moves: [*finish, *delete, kubectl delete pods --all --force --grace-period=0 --wait=false]}
# The ReplicaSet replaces a Pod that is deleted on its own.
- {goal: 2, moves: [*finish, *release, kubectl delete pods --all]}
- {keep: 1, moves: ['kubectl patch configmap invoices orders refunds -p ''{"metadata":{"finalizers":null}}''']}
- {keep: 2, moves: [etcdctl del /registry/configmaps/default/<<stuck>>]}
recap:
  points:
  - en: A DELETE often only sets `deletionTimestamp`. The key stays while the object has a finalizer, or until a Pod's containers have stopped.
    ko: DELETE 요청은 `deletionTimestamp` 필드만 설정할 때가 많습니다. 파이널라이저가 있거나 파드의 컨테이너가 종료되지 않은 동안에는 키가 남습니다.
    ja: DELETEは、`deletionTimestamp`を設定するだけのことがよくあります。ファイナライザーがある間や、Podのコンテナが終了するまでは、キーが残ります。
  - en: Removing a finalizer by hand skips its cleanup. First find out why its controller has not removed it.
    ko: 파이널라이저를 직접 제거하면 정리 작업이 생략됩니다. 컨트롤러가 제거하지 않은 이유부터 확인하세요.
    ja: ファイナライザーを手動で外すと、後始末は行われません。まず、コントローラーが外さない理由を調べてください。
  - en: By default an owner is deleted first. The garbage collector then deletes what it owned.
    ko: 기본적으로 소유자가 먼저 삭제되고, 소유된 오브젝트는 그 뒤에 가비지 컬렉터가 삭제합니다.
    ja: デフォルトでは所有者が先に削除され、所有されていたものはガベージコレクターが後から削除します。
  commands:
  - kubectl delete TYPE NAME --wait=false
  - kubectl get TYPE NAME -o jsonpath='{.metadata.finalizers}'
  - kubectl edit TYPE NAME
