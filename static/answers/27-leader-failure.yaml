track: replication
question:
  en: What happens when etcd's leader dies?
  ko: etcd 리더에 장애가 나면 어떻게 되나요?
  ja: etcdのリーダーが停止するとどうなる？
verdict:
  en: If a majority of the members is left, they elect a new leader, usually in one or two seconds.
  ko: 멤버의 과반수가 남아 있으면 보통 1~2초 만에 새 리더를 선출합니다.
  ja: メンバーの過半数が残っていれば、通常は1〜2秒で新しいリーダーを選出します。
reason:
  en: No acknowledged write is lost, because a majority has stored it, and none of them votes for a member that lacks it.
  ko: 성공 응답을 받은 쓰기는 과반수에 저장되어 있고 이들은 그 쓰기가 없는 멤버에게 투표하지 않으므로 유실되지 않습니다.
  ja: 成功が返った書き込みは過半数が保存しており、それを持たないメンバーには投票しないため、失われません。
keywords:
  en: leader crash, fails, goes down, killed, graceful stop, SIGTERM, handover, reboot, failover, Raft election, re-election, term, data loss, downtime, how long, frequent leader changes, flapping, find who is the leader, leader election, how is a new leader chosen, leader keeps changing, lost leader, are writes lost, move-leader, etcdHighNumberOfLeaderChanges, kill the leader, leader is lost, who becomes leader, takes over, election time, unstable leader, many elections, restart the leader, leader node is down
  ko: 리더 다운, 죽으면, 정상 종료, SIGTERM, 재부팅, 페일오버, 장애 조치, 리더 선거, 재선출, 임기, 데이터 손실, 잦은 리더 변경, 리더 확인, 래프트, Raft, leader, failover, 리더 선출, 리더가 자꾸 바뀜, 리더가 죽으면, 새 리더
  ja: リーダー 障害, ダウン, 落ちたら, 死んだら, 正常停止, SIGTERM, フェイルオーバー, リーダー選挙, 再選出, 任期, データ消失, 頻繁な交代, 切り替わり, リーダー 確認, Raft, leader, failover, リーダー選出, リーダーが変わる, 新しいリーダー
errors:
- "etcdserver: leader changed"
- "etcdserver: request timed out, possibly due to previous leader failure"
- is starting a new election at term
scenario:
  world: {kube: false, members: 3}
  steps:
  - note:
      en: This etcd has three servers, called members. `true` marks the leader, which puts all writes in order.
      ko: 이 etcd에는 멤버라고 부르는 서버가 3개 있습니다. `true` 표시가 모든 쓰기의 순서를 정하는 리더입니다.
      ja: このetcdには、メンバーと呼ばれるサーバーが3台あります。`true`が、すべての書き込みの順序を決めるリーダーです。
    moves:
    - export ETCDCTL_ENDPOINTS=127.0.0.1:2379,127.0.0.1:22379,127.0.0.1:32379
    - etcdctl endpoint status | cut -d, -f1,9
    - etcdctl put /color blue
    claims:
    - leader == "m1"
  - note:
      en: The leader crashes. The others miss its heartbeats, and hold an election. Two seconds later, one of them leads, and the write is still there.
      ko: 리더가 중단됩니다. 하트비트가 끊기자 나머지 멤버가 선출을 시작합니다. 2초 뒤에는 그중 하나가 리더이고, 쓴 값도 남아 있습니다.
      ja: リーダーがクラッシュします。ハートビートが途絶え、残りのメンバーが選出を始めます。2秒後にはその1台がリーダーになっており、書いた値も残っています。
    moves:
    - {fault: crash, member: m1}
    - {sleep: 2s}
    - export ETCDCTL_ENDPOINTS=127.0.0.1:22379,127.0.0.1:32379
    - etcdctl endpoint status | cut -d, -f1,9
    - etcdctl get /color
    claims:
    - leader in ["m2", "m3"] && new_commands[1].output.contains("true")
    - new_commands[2].output.contains("blue")
  - note:
      en: A graceful stop is different. m1 starts again and becomes the leader. Then it gets SIGTERM, and hands over before it exits, so a write succeeds at once.
      ko: 정상 종료는 다릅니다. m1 멤버가 재시작해 리더가 됩니다. 이어서 SIGTERM을 받으면 종료 전에 리더십을 넘기므로 쓰기가 곧바로 성공합니다.
      ja: 正常停止の場合は異なります。m1が再起動してリーダーになります。その後SIGTERMを受けると、終了前にリーダーを移譲するため、書き込みはすぐに成功します。
    moves:
    - {fault: restart, member: m1}
    - {sleep: 2s}
    - {fault: lead, member: m1}
    - {sleep: 1s}
    - {fault: stop, member: m1}
    - {sleep: 200ms}
    - etcdctl put /color green --command-timeout=500ms
    claims:
    - members[0].role == "stopped" && new_commands[0].output.contains("OK")
  evidence: {view: raft, member: "{leader}"}
recording: etcd/answer_leader_failure
marks: ["true"]
advice:
  en: |
    Start the failed member again, and it catches up by itself. If its data is gone, [replace it](answer:replace-member). Until then, a cluster of three cannot survive another failure.

    Requests during an election wait or fail. Retry a read that reports `leader changed`. A write that timed out may or may not have been stored, so check before you repeat it.

    An occasional election is harmless. If the metric `etcd_server_leader_changes_seen_total` keeps rising, look for a [slow disk](answer:took-too-long), too little CPU, or a network that is too slow for the [timeouts](answer:members-across-regions).
  ko: |
    중단된 멤버는 재시작하면 스스로 따라잡습니다. 데이터를 잃었다면 [교체](answer:replace-member)하세요. 그때까지 멤버 3개의 클러스터는 추가 장애를 견디지 못합니다.

    선출 중의 요청은 대기하거나 실패합니다. `leader changed` 오류가 난 읽기는 재시도하세요. 타임아웃된 쓰기는 저장되었을 수도 있으니 다시 보내기 전에 확인하세요.

    가끔 일어나는 선출은 문제가 아닙니다. `etcd_server_leader_changes_seen_total` 메트릭이 계속 늘면 [느린 디스크](answer:took-too-long), CPU 부족, [타임아웃 설정](answer:members-across-regions)에 비해 느린 네트워크를 점검하세요.
  ja: |
    停止したメンバーは、起動し直せば自動で追いつきます。データを失った場合は[交換](answer:replace-member)してください。それまで、3台構成のクラスターは次の障害に耐えられません。

    選出中のリクエストは、待たされるか失敗します。`leader changed`で失敗した読み込みは再試行してください。タイムアウトした書き込みは保存されている可能性もあるため、再送の前に確認します。

    たまに起きる選出は問題ありません。メトリクス`etcd_server_leader_changes_seen_total`が増え続ける場合は、[遅いディスク](answer:took-too-long)、CPU不足、[タイムアウトの設定](answer:members-across-regions)に対して遅すぎるネットワークを調べてください。
lesson: leader
related: [split-brain, pods-without-etcd, leader-election-lost]
upstream:
- {title: Failure modes, url: "https://etcd.io/docs/v3.7/op-guide/failures/"}
- {title: Tuning, url: "https://etcd.io/docs/v3.7/tuning/"}
