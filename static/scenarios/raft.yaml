# The scenarios of the Raft view. crates/app/lesson/src/live_scenario.rs describes the format.
# The write is slow, so that the cluster pauses long before any timeout. A wait ends the scenario if the user's own faults
# keep it from holding.

minority:
- note:
    en: Cut <<leader>> off from the majority and send it a write.
    ko: <<leader>> 멤버를 과반수와 분리하고 쓰기를 보냅니다.
    ja: <<leader>>を多数派から切り離し、書き込みを送ります。
  remember: &leader {leader: raft.leader, url: raft.url, term: raft.term}
  slow: true
  moves:
  - {fault: isolate-minority, member: <<leader>>}
  - {line: etcdctl --endpoints=<<url>> put /demo/minority hello, wait: false}
  - wait: size(pending("/demo/minority")) + raft.quorum >= size(raft.voters) || !running_commands.exists(c, c.line.contains("/demo/minority"))
- note:
    en: Let time run until the majority elects a new leader.
    ko: 과반수가 새 리더를 선출할 때까지 시간을 진행합니다.
    ja: 多数派が新しいリーダーを選出するまで時間を進めます。
  moves:
  - pause:
      en: Election
      ko: 리더 선출
      ja: リーダー選出
  - &elected
    wait: raft.term > int("<<term>>")
    timeout: 30s
- note:
    en: Heal the partition and watch the log of <<leader>>.
    ko: 파티션을 복구하고 <<leader>> 멤버의 로그를 지켜보세요.
    ja: 分断を解消し、<<leader>>のログを見てください。
  moves:
  - pause:
      en: Heal
      ko: 파티션 복구
      ja: 分断の解消
  - fault: recover-etcd
  - {wait: raft.in_sync == raft.voters, timeout: 30s}

crash:
- note:
    en: Send a write to the leader, <<leader>>.
    ko: 리더인 <<leader>> 멤버에 쓰기를 보냅니다.
    ja: リーダーの<<leader>>に書き込みを送ります。
  remember: *leader
  slow: true
  moves:
  - etcdctl --endpoints=<<url>> put /demo/crash hello
- note:
    en: Crash <<leader>> and watch the election timers run out.
    ko: <<leader>> 멤버를 강제 종료하고 선출 타이머를 지켜보세요.
    ja: <<leader>>をクラッシュさせ、選出タイマーを見てください。
  moves:
  - pause:
      en: Crash
      ko: 강제 종료
      ja: クラッシュ
  - {fault: crash, member: <<leader>>}
  - *elected
- &restart
  note:
    en: Restart the stopped members and watch their logs.
    ko: 중지된 멤버를 재시작하고 로그를 지켜보세요.
    ja: 停止したメンバーを再起動し、ログを見てください。
  moves:
  - pause:
      en: Restart
      ko: 재시작
      ja: 再起動
  - fault: recover-etcd
  - {wait: raft.in_sync == raft.voters, timeout: 30s}

quorum:
- note:
    en: Crash a majority and send a write to <<leader>>.
    ko: 과반수를 강제 종료하고 <<leader>> 멤버에 쓰기를 보냅니다.
    ja: 過半数をクラッシュさせ、<<leader>>に書き込みを送ります。
  remember: *leader
  slow: true
  moves:
  - {fault: crash-majority, member: <<leader>>}
  - {line: etcdctl --endpoints=<<url>> put /demo/quorum hello, wait: false}
  - wait: size(pending("/demo/quorum")) + raft.quorum >= size(raft.voters) || !running_commands.exists(c, c.line.contains("/demo/quorum"))
- note:
    en: Let time run until etcdctl gives up.
    ko: etcdctl이 타임아웃될 때까지 시간을 진행합니다.
    ja: etcdctlがタイムアウトするまで時間を進めます。
  moves:
  - pause:
      en: Timeout
      ko: 타임아웃
      ja: タイムアウト
  - wait: '!running_commands.exists(c, c.line.contains("/demo/quorum"))'
- *restart
