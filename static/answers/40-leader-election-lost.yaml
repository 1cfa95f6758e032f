track: operations
question:
  en: Why do the scheduler and controllers exit with “leaderelection lost”?
  ko: 스케줄러와 컨트롤러가 왜 ‘leaderelection lost’로 종료되나요?
  ja: スケジューラーやコントローラーが「leaderelection lost」で終了するのはなぜ？
verdict:
  en: They could not renew their Lease for 10 seconds, usually because etcd or kube-apiserver was slow or down.
  ko: 리스(Lease)를 10초 동안 갱신하지 못했기 때문이며, 대개 etcd나 kube-apiserver가 느리거나 중단된 탓입니다.
  ja: Leaseを10秒間更新できなかったためで、多くの場合、原因はetcdやkube-apiserverの遅延か停止です。
reason:
  en: A Lease is an object that names the one active instance, which exits on purpose since another may take over.
  ko: 리스는 하나뿐인 활성 인스턴스를 기록하는 오브젝트이며, 그 인스턴스는 다른 인스턴스와 동시에 동작하지 않도록 스스로 종료합니다.
  ja: Leaseは唯一のアクティブなインスタンスを記録するオブジェクトで、そのインスタンスは、後任と同時に動かないよう自ら終了します。
keywords:
  en: kube-scheduler, kube-controller-manager, controller manager keeps restarting, CrashLoopBackOff, high restart count, operator crashes, controller-runtime, leader election, lease renewal, lock, renew deadline, scheduler keeps restarting, lost its lease, failed to update lock, controller manager crashes, scheduler or controller manager exits, control plane pods restart, lease expired, lost leadership of an operator
  ko: kube-scheduler, kube-controller-manager, 컨트롤러 매니저 계속 재시작, 재시작 반복, 자꾸 죽음, CrashLoopBackOff, 오퍼레이터, 리더 선출 실패, 리스 갱신 실패, leader election, 컨트롤러 매니저 죽음, 스케줄러 재시작
  ja: kube-scheduler, kube-controller-manager, コントローラーマネージャー 再起動を繰り返す, 頻繁に落ちる, CrashLoopBackOff, オペレーター, リーダー選出 失敗, リース 更新 失敗, leader election, スケジューラー 再起動
errors:
- leaderelection lost
- leader election lost
- Failed to renew lease
- Error retrieving lease lock
- error retrieving resource lock
failure: {steps: 1, evidence: {view: overview, output: Leaderelection lost}}
scenario:
  world: {profile: kubeadm, leader_elect: true, members: 1, nodes: 0}
  setup:
  - {sleep: 3s}
  steps:
  - note:
      en: Each renews its Lease every 2 seconds, which is a write to etcd, the cluster's database. Here etcd freezes for 18 seconds, and both exit.
      ko: 둘은 2초마다 리스를 갱신하며, 이는 클러스터의 데이터베이스인 etcd에 대한 쓰기입니다. 여기서는 etcd가 18초 동안 멈추자 둘 다 종료됩니다.
      ja: どちらも2秒ごとにLeaseを更新します。これは、クラスターのデータベースであるetcdへの書き込みです。ここではetcdが18秒間止まり、両方が終了します。
    moves:
    - {fault: pause, member: m1}
    - {sleep: 18s}
    - grep 'election lost' /var/log/kube-controller-manager.log
    - grep 'election lost' /var/log/kube-scheduler.log
    claims:
    - new_commands.all(c, c.output.contains("eaderelection lost"))
    - processes.filter(p, p.name in ["kube-scheduler", "kube-controller-manager"]).map(p, !p.running || p.starts > 1) == [true, true]
  - note:
      en: etcd resumes. Both are restarted, and wait for their old Leases to expire. Half a minute later, the Lease has changed hands once.
      ko: etcd가 다시 동작합니다. 둘은 재시작된 뒤 이전 리스가 만료되기를 기다립니다. 30초 뒤에 보면 리스의 보유자가 한 번 바뀌어 있습니다.
      ja: etcdが再開します。両方とも再起動され、古いLeaseの期限切れを待ちます。30秒後には、Leaseの保持者が1回替わっています。
    moves:
    - {fault: resume, member: m1}
    - {sleep: 30s}
    - kubectl -n kube-system get lease kube-scheduler -o yaml | grep lease
    claims:
    - >-
      ["kube-scheduler", "kube-controller-manager"].all(name,
      object("leases.coordination.k8s.io", "kube-system", name).spec.leaseTransitions == 1)
  evidence: {view: overview, output: leaderelection lost}
recording: kube/answer_leader_election_lost
marks: [leaderelection lost, Leaderelection lost]
advice:
  en: |
    The restart is a symptom, and this election is not etcd's own. Read the lines before the exit with `kubectl -n kube-system logs POD --previous`, or `crictl logs` on the host. Operators that use a Lease fail in the same way.

    If several components exit together, check etcd for a [slow disk](answer:took-too-long), a [lost quorum](answer:pods-without-etcd) or a [full database](answer:database-space-exceeded), and then kube-apiserver's load. If only one does, check its CPU and its connection.

    Raising `--leader-elect-renew-deadline` (10 seconds) and the longer `--leader-elect-lease-duration` (15 seconds) tolerates longer stalls, but delays failover. Never turn leader election off while several instances run.
  ko: |
    재시작은 증상일 뿐이며, 이 선출은 etcd 자체의 리더 선출과 다릅니다. `kubectl -n kube-system logs POD --previous` 명령이나 호스트의 `crictl logs` 명령으로 종료 직전의 로그를 읽으세요. 리스를 쓰는 오퍼레이터도 같은 방식으로 종료됩니다.

    여러 컴포넌트가 함께 종료되면 etcd의 [느린 디스크](answer:took-too-long), [쿼럼 상실](answer:pods-without-etcd), [용량 초과](answer:database-space-exceeded)를 확인한 뒤 kube-apiserver의 부하를 보세요. 하나만 종료되면 그 컴포넌트의 CPU와 연결을 확인하세요.

    `--leader-elect-renew-deadline`(10초) 값과 그보다 길어야 하는 `--leader-elect-lease-duration`(15초) 값을 늘리면 더 긴 지연을 견디지만 장애 조치가 늦어집니다. 인스턴스가 여러 개일 때는 절대 리더 선출을 끄지 마세요.
  ja: |
    再起動は症状にすぎず、この選出はetcd自身のリーダー選出とは別物です。`kubectl -n kube-system logs POD --previous`か、ホスト上の`crictl logs`で、終了直前のログを読んでください。Leaseを使うオペレーターも同じように終了します。

    複数のコンポーネントが同時に終了する場合は、etcdの[遅いディスク](answer:took-too-long)、[クォーラムの喪失](answer:pods-without-etcd)、[容量超過](answer:database-space-exceeded)を確認し、次にkube-apiserverの負荷を調べます。1個だけなら、そのCPUと接続を確認します。

    `--leader-elect-renew-deadline`(10秒)と、それより長い`--leader-elect-lease-duration`(15秒)を延ばすと、より長い停滞に耐えられますが、フェイルオーバーは遅れます。複数のインスタンスが動いている間は、リーダー選出を無効にしないでください。
lesson: without-etcd
related: [took-too-long, pods-without-etcd, leader-failure]
upstream:
- {title: Leases, url: "https://kubernetes.io/docs/concepts/architecture/leases/"}
- {title: kube-controller-manager, url: "https://kubernetes.io/docs/reference/command-line-tools-reference/kube-controller-manager/"}
