track: replication
question:
  en: Do Pods keep running when etcd is down or has no quorum?
  ko: etcd가 중단되거나 쿼럼을 잃어도 파드는 계속 실행되나요?
  ja: etcdが停止したりクォーラムを失ったりしても、Podは動き続ける？
verdict:
  en: Yes, but kubectl fails, and nothing can be deployed, scaled or rescheduled.
  ko: 계속 실행되지만, kubectl은 실패하고 배포, 스케일링, 재스케줄링은 할 수 없습니다.
  ja: 動き続けますが、kubectlは失敗し、デプロイもスケールも再スケジュールもできません。
reason:
  en: Containers run without etcd, the cluster's database, but every change and ordinary read needs its quorum, a majority of its members.
  ko: 컨테이너는 클러스터의 데이터베이스인 etcd 없이도 실행되지만, 모든 변경과 일반적인 읽기에는 etcd 멤버의 과반수인 쿼럼이 필요합니다.
  ja: コンテナはクラスターのデータベースであるetcdなしでも動きますが、変更や通常の読み込みには、etcdのメンバーの過半数(クォーラム)が必要です。
keywords:
  en: etcd outage, dies, crashed, stopped, unavailable, control plane down, master down, kubectl hangs, times out, not responding, timeout, read-only, impact, workloads, application still works, downtime, traffic, what happens if etcd goes down, do apps survive, offline, services keep serving, API server down, control plane unreachable, running pods affected, etcd cluster is unavailable, all members down, whole control plane fails, site still up, existing pods keep running, do workloads stop, users affected, blast radius, shut down etcd, do pods die when quorum is lost
  ko: etcd 장애, 다운, 죽으면, 컨트롤 플레인 장애, 마스터 다운, kubectl 멈춤, 타임아웃, 응답 없음, 먹통, 시간 초과, 읽기 전용, 서비스 영향, 앱, 워크로드, Pod, quorum, 정족수, 리더 없음, 꺼지면, 멈추면, 서비스 중단 여부, 전부 죽으면
  ja: etcd 障害, ダウン, 落ちたら, 止まったら, コントロールプレーン 停止, マスター, kubectl 固まる, タイムアウト, 応答しない, 読み取り専用, サービス 影響, アプリ, ワークロード, ポッド, quorum, リーダー不在, etcdが落ちた, 止まるとどうなる, サービスは止まる, 全台停止
errors:
- "etcdserver: request timed out"
- "etcdserver: no leader"
- "etcd failed: reason withheld"
- error getting data from etcd
- "Timeout: request did not complete within"
- the server was unable to return a response in the time allotted
failure: {steps: 1, evidence: {view: raft, output: context deadline exceeded}}
scenario:
  world: {members: 3, nodes: 1}
  setup:
  - kubectl run web --image=nginx
  - {sleep: 5s}
  steps:
  - note:
      en: "The Pod `web` is running when two of etcd's three members crash. The last one cannot elect a leader. etcd does not become read-only: reads fail too."
      ko: "`web` 파드가 실행 중일 때 etcd 멤버 3개 중 2개가 중단됩니다. 남은 하나로는 리더를 선출할 수 없습니다. etcd는 읽기 전용이 되는 것이 아니라 읽기도 실패합니다."
      ja: Pod `web`の実行中に、etcdのメンバー3台中2台がクラッシュします。残る1台ではリーダーを選出できません。etcdは読み取り専用になるのではなく、読み込みも失敗します。
    moves:
    - {fault: crash, member: m2}
    - {fault: crash, member: m3}
    - kubectl create configmap settings
    - etcdctl get /registry/pods/default/web 2>&1 | tail -1
    claims:
    - leader == "" && new_commands[1].output.contains("deadline exceeded")
    - 'new_commands[0].output.contains("etcdserver: request timed out")'
    - running_pods.exists(p, p.name == "web")
  - note:
      en: One member returns, which restores the quorum. The Pod never stopped.
      ko: 멤버 하나가 돌아와 쿼럼이 회복됩니다. 파드는 멈춘 적이 없습니다.
      ja: 1台が復帰し、クォーラムが戻ります。Podは一度も止まっていません。
    moves:
    - {fault: restart, member: m2}
    - {sleep: 5s}
    - kubectl get pod web
    claims:
    - new_commands[0].output.contains("Running")
    - object("pods", "default", "web").status.containerStatuses[0].restartCount == 0
  evidence: {view: raft, output: Running}
recording: kube/answer_pods_without_etcd
marks: ["etcdserver: request timed out", Running]
advice:
  en: |
    A timeout alone does not prove an outage. If [`etcdctl endpoint health`](answer:etcdctl-certificates) succeeds, suspect a [slow disk](answer:took-too-long), an overloaded API server or a slow admission webhook. If etcd is down:

    1. Do not reboot worker nodes: their Pods cannot start until etcd is back. Services keep their last routes, but applications that call the Kubernetes API may fail.
    2. On each etcd host, find the cause. With kubeadm, use `crictl ps -a --name etcd` and `crictl logs`, which need no API server.
    3. Start or reconnect a majority of the members, with their data. The cluster then recovers by itself. If they are gone for good, [recover from the loss of quorum](answer:quorum-lost).

    A write that timed out may still take effect, so check before you repeat it.
  ko: |
    타임아웃만으로 etcd가 중단되었다고 단정할 수는 없습니다. [`etcdctl endpoint health`](answer:etcdctl-certificates) 명령이 성공하면 [느린 디스크](answer:took-too-long), API 서버 과부하, 느린 어드미션 웹훅을 의심하세요. etcd가 중단되었다면 다음과 같이 합니다.

    1. 워커 노드를 재부팅하지 마세요. etcd가 복구될 때까지 그 노드의 파드가 다시 시작되지 못합니다. 서비스는 마지막 라우팅 상태를 유지하지만, 쿠버네티스 API를 호출하는 애플리케이션은 실패할 수 있습니다.
    2. 각 etcd 호스트에서 원인을 찾으세요. kubeadm에서는 API 서버 없이도 동작하는 `crictl ps -a --name etcd`, `crictl logs` 명령을 사용합니다.
    3. 과반수의 멤버를 기존 데이터 그대로 시작하거나 다시 연결하세요. 그러면 클러스터가 스스로 복구됩니다. 되살릴 수 없다면 [쿼럼 상실 복구 절차](answer:quorum-lost)를 따르세요.

    타임아웃된 쓰기도 반영될 수 있으니 다시 보내기 전에 확인하세요.
  ja: |
    タイムアウトだけでは、etcdの停止とは断定できません。[`etcdctl endpoint health`](answer:etcdctl-certificates)が成功するなら、[遅いディスク](answer:took-too-long)、APIサーバーの過負荷、遅いアドミッションWebhookを疑います。etcdが停止している場合は次のようにします。

    1. ワーカーノードは再起動しないでください。etcdが復旧するまで、そのノードのPodは起動できなくなります。Serviceは直前の経路を保ちますが、Kubernetes APIを呼び出すアプリケーションは失敗することがあります。
    2. etcdの各ホストで原因を調べます。kubeadmでは、APIサーバーなしで動く`crictl ps -a --name etcd`と`crictl logs`を使います。
    3. 過半数のメンバーを、元のデータのまま起動するか、つなぎ直します。クラスターは自動で復旧します。戻せない場合は、[クォーラム喪失から復旧](answer:quorum-lost)してください。

    タイムアウトした書き込みも反映されることがあるため、再送の前に確認してください。
lesson: without-etcd
related: [quorum-lost, leader-election-lost, odd-number-of-members]
upstream:
- {title: Operating etcd clusters for Kubernetes, url: "https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/"}
- {title: Failure modes, url: "https://etcd.io/docs/v3.7/op-guide/failures/"}
