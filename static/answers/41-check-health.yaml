track: operations
question:
  en: How do I check whether etcd is healthy?
  ko: etcd가 정상인지 어떻게 확인하나요?
  ja: etcdが正常かどうかを確認するには？
verdict:
  en: Run `etcdctl endpoint health --cluster`.
  ko: "`etcdctl endpoint health --cluster` 명령을 실행합니다."
  ja: "`etcdctl endpoint health --cluster`を実行します。"
reason:
  en: It checks that each of etcd's servers responds, can reach a majority, and reports no alarm.
  ko: etcd 서버마다 응답하는지, 과반수와 통신할 수 있는지, 알람이 없는지 검사합니다.
  ja: etcdの各サーバーが応答すること、過半数と通信できること、アラームがないことを検査します。
keywords:
  en: health check, healthcheck, unhealthy, is etcd up, running, working, alive, endpoint status, monitoring, liveness, readiness probe, livez, readyz, healthz, cluster status, member list, metrics, Prometheus, alerts, diagnose, troubleshoot, is etcd broken, test etcd, verify etcd is working, is etcd OK, see the state of members, are all members up, list members, sanity check, dashboard, which metrics to watch
  ko: 헬스 체크, 헬스체크, 상태 확인, 상태 점검, 정상 동작, 비정상, 살아 있는지, 잘 돌아가는지, 모니터링, 프로브, 멤버 목록, 멤버 상태, 상태 보는 명령어
  ja: ヘルスチェック, 状態確認, 正常性, 健全性, 死活監視, 稼働状況, 動作確認, 異常, モニタリング, プローブ, 生きているか, 調べる, メンバー一覧, メンバーの状態, 状態を見るコマンド
errors:
- "is unhealthy: failed to commit proposal"
- "Error: unhealthy cluster"
scenario:
  world: {kube: false, members: 3}
  steps:
  - note:
      en: This etcd has three servers, called members, and all are healthy.
      ko: 이 etcd에는 멤버라고 부르는 서버가 3개 있고, 모두 정상입니다.
      ja: このetcdには、メンバーと呼ばれるサーバーが3台あり、すべて正常です。
    moves:
    - etcdctl endpoint health --cluster | sort
    claims:
    - size(new_commands[0].output.split(" is healthy")) == 4 && alarms == []
  - note:
      en: One member freezes. Without `--cluster`, etcdctl checks only the member that it connects to, and misses the failure.
      ko: 멤버 하나가 멈춥니다. `--cluster` 옵션이 없으면 etcdctl은 접속한 멤버만 검사하므로 장애를 놓칩니다.
      ja: 1台のメンバーが応答しなくなります。`--cluster`がないと、etcdctlは接続先のメンバーしか検査しないため、障害を見逃します。
    moves:
    - {fault: pause, member: m3}
    - etcdctl endpoint health
    claims:
    - new_commands[0].status == 0 && new_commands[0].output.contains("is healthy")
  - note:
      en: With `--cluster`, etcdctl names the failed member. The other two are a majority, so etcd still works, but it cannot survive another failure.
      ko: 옵션을 붙이면 장애가 난 멤버가 드러납니다. 남은 2개가 과반수이므로 etcd는 계속 동작하지만, 추가 장애는 견디지 못합니다.
      ja: このフラグを付けると、故障したメンバーが分かります。残る2台が過半数なのでetcdは動き続けますが、次の障害には耐えられません。
    moves:
    - etcdctl endpoint health --cluster 2>&1 | grep healthy | sort
    claims:
    - new_commands[0].output.contains("32379 is unhealthy") && size(new_commands[0].output.split(" is healthy")) == 3
    - raft.leader != "" && raft.quorum == 2
  evidence: {view: raft, member: m3}
recording: etcd/answer_check_health
marks: [is unhealthy]
advice:
  en: |
    On a kubeadm cluster, etcdctl needs [certificates](answer:etcdctl-certificates). If you have only kubectl, `kubectl get --raw /readyz/etcd` prints `ok` when that API server can read from etcd.

    If one member is unhealthy, read its log, then restart or [replace it](answer:replace-member). If all are, look for a [lost majority](answer:quorum-lost) or a [full database](answer:database-space-exceeded). `etcdctl endpoint status --cluster -w table` shows the leader, each database's size, and alarms.

    A healthy member can still be [slow](answer:took-too-long). Monitor `etcd_server_has_leader`, `etcd_server_leader_changes_seen_total` and `etcd_disk_wal_fsync_duration_seconds`.
  ko: |
    kubeadm 클러스터에서는 etcdctl에 [인증서](answer:etcdctl-certificates)가 필요합니다. kubectl만 쓸 수 있다면 `kubectl get --raw /readyz/etcd` 명령을 실행하세요. 해당 API 서버가 etcd를 읽을 수 있으면 `ok`라고 출력합니다.

    멤버 하나만 비정상이면 로그를 확인한 뒤 재시작하거나 [교체](answer:replace-member)하세요. 모두 비정상이면 [과반수를 잃었는지](answer:quorum-lost), [데이터베이스가 가득 찼는지](answer:database-space-exceeded) 살펴보세요. 리더, 데이터베이스 크기, 알람은 `etcdctl endpoint status --cluster -w table` 명령으로 볼 수 있습니다.

    정상인 멤버도 [느릴 수 있습니다](answer:took-too-long). `etcd_server_has_leader`, `etcd_server_leader_changes_seen_total`, `etcd_disk_wal_fsync_duration_seconds` 메트릭을 모니터링하세요.
  ja: |
    kubeadmのクラスターでは、etcdctlに[証明書](answer:etcdctl-certificates)が必要です。kubectlしか使えない場合は、`kubectl get --raw /readyz/etcd`を実行します。そのAPIサーバーがetcdを読み込めれば、`ok`と表示されます。

    1台だけが異常なら、ログを確認してから再起動するか[交換](answer:replace-member)してください。すべてが異常なら、[過半数の喪失](answer:quorum-lost)や[データベースの容量超過](answer:database-space-exceeded)を疑います。リーダー、データベースのサイズ、アラームは、`etcdctl endpoint status --cluster -w table`で確認できます。

    正常なメンバーでも[遅いことがあります](answer:took-too-long)。`etcd_server_has_leader`、`etcd_server_leader_changes_seen_total`、`etcd_disk_wal_fsync_duration_seconds`を監視してください。
lesson: dead-member
related: [etcdctl-certificates, replace-member, took-too-long]
upstream:
- {title: How to check Cluster status, url: "https://etcd.io/docs/v3.6/tutorials/how-to-check-cluster-status/"}
- {title: Monitoring etcd, url: "https://etcd.io/docs/v3.7/op-guide/monitoring/"}
- {title: Kubernetes API health endpoints, url: "https://kubernetes.io/docs/reference/using-api/health-checks/"}
