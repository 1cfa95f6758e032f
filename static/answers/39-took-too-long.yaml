track: operations
question:
  en: Why does etcd log “took too long”, and why does the disk matter?
  ko: etcd 로그에 ‘took too long’이 왜 나오고, 디스크는 왜 중요한가요?
  ja: etcdのログに「took too long」と出るのはなぜ？ディスクとの関係は？
verdict:
  en: A request took over 100 ms, most often because the disk is slow.
  ko: 요청 처리에 100 ms 넘게 걸렸다는 뜻이며, 가장 흔한 원인은 느린 디스크입니다.
  ja: リクエストの処理が100 msを超えたという警告で、最も多い原因は遅いディスクです。
reason:
  en: etcd acknowledges a write only after a majority of its servers has flushed it to disk (fsync), and reads can wait behind it.
  ko: etcd는 서버의 과반수가 디스크에 동기화(fsync)한 뒤에야 쓰기에 응답하며, 그동안 읽기도 대기할 수 있습니다.
  ja: etcdはサーバーの過半数がディスクに同期(fsync)してから書き込みに応答し、その間は読み込みも待たされることがあります。
keywords:
  en: etcd slow, kubectl slow, high latency, performance, slow disk, SSD, HDD, NVMe, SD card, IOPS, fsync, fio, read-only range, overloaded, frequent leader changes, API server slow, sluggish, slow writes, disk requirements, disk latency, WAL fsync duration, backend commit duration, speed up, benchmark, NFS, EBS, heartbeat warning, sync duration, server is likely overloaded, slow requests, slow storage, I/O, failed to send out heartbeat on time, etcdHighFsyncDurations, etcdHighCommitDurations, Raspberry Pi, spinning disk, cloud volume, how fast must the disk be, laggy, requests take seconds, latency spikes, p99, disk contention, noisy neighbor, hardware, performance tuning
  ko: etcd 느림, 느려요, kubectl 느림, 지연, 레이턴시, 성능, 디스크 속도, 과부하, 잦은 리더 변경, SSD, HDD, IOPS, fsync, 느립니다, 느린, 디스크가 느리면, 응답이 느림, 디스크 성능
  ja: etcd 遅い, 重い, kubectl 遅い, 遅延, レイテンシー, 性能, パフォーマンス, 過負荷, 頻繁なリーダー交代, SSD, HDD, IOPS, fsync, レスポンスが遅い, ディスク性能
errors:
- apply request took too long
- slow fdatasync
- leader failed to send out heartbeat on time
- leader is overloaded likely from slow disk
- waiting for ReadIndex response took too long
scenario:
  world: {profile: kubeadm, members: 1, kube: false}
  setup:
  - for i in $(seq 20); do etcdctl put orders 0; sleep 1; done
  steps:
  - moves:
    - time etcdctl put orders 1
    claims:
    - new_commands[0].output.contains("real\t0m0.0")
  - note:
      en: Now each fsync on this single server is slowed from 1 ms to 1.2 seconds.
      ko: 이제 하나뿐인 이 서버의 fsync 시간을 1 ms에서 1.2초로 늦춥니다.
      ja: ここで、この1台だけのサーバーのfsyncを1 msから1.2秒に遅くします。
    moves:
    - {fault: slow-disk, member: m1, fsync: 1200ms}
    - time etcdctl put orders 2
    - sleep: 3s
    claims:
    - new_commands[0].output.contains("real\t0m1.2")
  - note:
      en: A read that arrives during a write waits too, and etcd warns about both.
      ko: 쓰기 도중에 도착한 읽기도 기다리게 되며, etcd는 둘 다 경고로 남깁니다.
      ja: 書き込み中に届いた読み込みも待たされ、etcdは両方について警告します。
    moves:
    - etcdctl put orders 3 & sleep 0.5; etcdctl get other; wait
    - sleep: 10s
    - grep expected-duration /var/log/etcd.log | jq -c '{msg, took}'
    claims:
    - new_commands.exists(c, c.output.contains("apply request took too long") && c.output.contains("slow fdatasync"))
  evidence: {view: metrics, tab: disk, metric: etcd_disk_wal_fsync_duration_seconds}
unrecorded: A script cannot slow down a disk. Checked by hand against etcd 3.7.5, with each fdatasync delayed by strace.
marks: [took too long, slow fdatasync]
limit:
  en: The times come from a model of the disk, not from real hardware.
  ko: 표시된 시간은 실제 하드웨어가 아니라 디스크 모델에서 나온 값입니다.
  ja: 表示される時間はディスクのモデルによるもので、実機の測定値ではありません。
advice:
  en: |
    An occasional warning is harmless. If they keep coming, check the 99th percentile of these metrics on every server:

    - `etcd_disk_wal_fsync_duration_seconds` should be under 10 ms.
    - `etcd_disk_backend_commit_duration_seconds` should be under 25 ms.

    If they are higher, give etcd an SSD of its own. Latency matters more than throughput. A stalled disk also delays the heartbeats of the leader, the server that orders all writes, which can [cause an election](answer:leader-failure).

    If the disk is fast, look for a lack of CPU, a slow network between the servers, or reads of many keys. The warning's `request` field names the keys.
  ko: |
    가끔 나오는 경고는 문제가 되지 않습니다. 계속 나온다면 모든 서버에서 다음 메트릭의 99번째 백분위수를 확인하세요.

    - `etcd_disk_wal_fsync_duration_seconds`: 10 ms 미만이어야 합니다.
    - `etcd_disk_backend_commit_duration_seconds`: 25 ms 미만이어야 합니다.

    이보다 높으면 etcd 전용 SSD를 마련하세요. 처리량보다 지연 시간이 중요합니다. 디스크가 잠시 지연되면 리더(쓰기 순서를 정하는 서버)의 하트비트도 늦어져 [리더 선출이 일어날](answer:leader-failure) 수 있습니다.

    디스크가 빠르다면 CPU 부족, 서버 간 네트워크 지연, 많은 키를 읽는 요청을 살펴보세요. 어떤 키인지는 경고의 `request` 필드에 나옵니다.
  ja: |
    たまに出る程度なら問題ありません。出続ける場合は、すべてのサーバーで次のメトリクスの99パーセンタイルを確認してください。

    - `etcd_disk_wal_fsync_duration_seconds`: 10 ms未満が目安です。
    - `etcd_disk_backend_commit_duration_seconds`: 25 ms未満が目安です。

    これを超えるなら、etcd専用のSSDを用意します。スループットよりレイテンシーが重要です。ディスクが滞ると、リーダー(書き込みの順序を決めるサーバー)のハートビートも遅れ、[リーダー選出が起きる](answer:leader-failure)ことがあります。

    ディスクが速い場合は、CPU不足、サーバー間のネットワーク遅延、大量のキーの読み込みを疑います。対象のキーは、警告の`request`フィールドで分かります。
lesson: slow-disk
related: [leader-failure, leader-election-lost, members-across-regions]
upstream:
- {title: etcd FAQ, url: "https://etcd.io/docs/v3.7/faq/"}
- {title: Hardware recommendations, url: "https://etcd.io/docs/v3.7/op-guide/hardware/"}
