track: replication
question:
  en: Can a network partition cause split brain in etcd?
  ko: 네트워크 파티션으로 etcd에 스플릿 브레인이 생길 수 있나요?
  ja: ネットワーク分断で、etcdはスプリットブレインになる？
verdict:
  en: "No: at most one side can complete writes, so the data never splits into two versions."
  ko: 아니요, 많아야 한쪽만 쓰기를 완료할 수 있으므로 데이터가 두 갈래로 나뉘지 않습니다.
  ja: いいえ、書き込みを完了できるのは多くても片側だけのため、データが2通りに分かれることはありません。
reason:
  en: A write counts only once more than half of all members (etcd's servers) have stored it, and two sides cannot both have that majority.
  ko: 쓰기는 전체 멤버(etcd 서버)의 과반수가 저장해야 확정되는데, 양쪽이 동시에 과반수일 수는 없습니다.
  ja: 書き込みは全メンバー(etcdサーバー)の過半数が保存して初めて確定し、両側が同時に過半数になることはありません。
keywords:
  en: split-brain, two leaders, dual master, network split, netsplit, isolated, disconnected, cut off, minority, diverge, inconsistent, firewall, CAP theorem, members cannot reach each other, both sides accept writes, link between nodes breaks, partition heals, network failure between members, partitioned node, old leader isolated, two halves, conflicting writes on both sides, network outage
  ko: split brain, 스플릿브레인, 리더가 둘, 리더 2개, 네트워크 분할, 분리, 단절, 끊김, 고립, 격리, 데이터 불일치, 방화벽, CAP, 네트워크 장애
  ja: split brain, スプリットブレーン, リーダーが2台, ネットワークパーティション, 分割, 切断, 孤立, 隔離, 少数派, データ不整合, ファイアウォール, CAP, ネットワーク障害
errors:
- stepped down to follower since quorum is not active
- peer became inactive (message send to peer failed)
- lost TCP streaming connection with remote peer
scenario:
  world: {kube: false, members: 3}
  steps:
  - note:
      en: The leader m1, which orders all writes, is cut off from m2 and m3. It receives a write that it cannot complete, and steps down.
      ko: 쓰기의 순서를 정하는 리더인 m1 멤버가 m2, m3 멤버와 단절됩니다. 쓰기를 받지만 완료하지 못하고 리더에서 물러납니다.
      ja: 書き込みの順序を決めるリーダーのm1が、m2とm3から切り離されます。書き込みを受け取っても完了できず、リーダーを退任します。
    moves:
    - {fault: isolate, member: m1}
    - etcdctl put /owner bob --command-timeout=10s 2>&1 | tail -1
    claims:
    - new_commands[0].output.contains("timed out") && members[0].role != "leader"
  - note:
      en: The other two have elected a new leader, so a write to m2 succeeds.
      ko: 나머지 둘은 새 리더를 선출했으므로 m2 멤버에 보낸 쓰기는 성공합니다.
      ja: 残る2台は新しいリーダーを選出しているため、m2への書き込みは成功します。
    moves:
    - etcdctl --endpoints=127.0.0.1:22379 put /owner carol
    claims:
    - leader in ["m2", "m3"] && key("/owner").text == "carol"
  - note:
      en: The network heals. m1 discards `bob`, which no client could ever read, and catches up.
      ko: 네트워크가 복구됩니다. m1 멤버는 어느 클라이언트도 읽을 수 없었던 `bob` 값을 버리고 따라잡습니다.
      ja: ネットワークが復旧します。m1は、どのクライアントからも読めなかった`bob`を破棄して追いつきます。
    moves:
    - {fault: reconnect, member: m1}
    - {sleep: 3s}
    - etcdctl get /owner
    claims:
    - new_commands[0].output.contains("carol") && members.all(m, m.revision == revision)
    - history("/owner").map(v, v.text) == ["carol"]
  evidence: {view: raft, part: logs}
recording: etcd/answer_split_brain
marks: [carol]
advice:
  en: |
    If a member logs that it has lost a peer, check that the peer runs and that its port 2380 is reachable. Once it is, etcd recovers by itself. Two members may briefly both claim to lead, but only one can complete writes.

    You can cause split brain by hand: `--force-new-cluster` or a restore on one side creates a second cluster, and the two can never be merged. Use them only after a backup, and only if [the majority is gone for good](answer:quorum-lost).
  ko: |
    다른 멤버(peer)와 연결이 끊겼다는 로그가 보이면 그 멤버가 실행 중인지, 2380번 포트에 접속되는지 확인하세요. 연결되면 etcd는 스스로 복구됩니다. 잠시 두 멤버가 리더를 자처할 수는 있지만 쓰기를 완료하는 것은 하나뿐입니다.

    운영자가 스플릿 브레인을 만들 수는 있습니다. 한쪽에서 `--force-new-cluster` 플래그를 쓰거나 백업을 복원하면 별도의 클러스터가 생기며 둘은 합칠 수 없습니다. [과반수를 영구히 잃었을 때](answer:quorum-lost)만, 먼저 백업한 뒤 사용하세요.
  ja: |
    ほかのメンバー(peer)との接続が切れたというログが出たら、相手が稼働しているか、ポート2380に届くかを確認してください。つながれば、etcdは自動で復旧します。一時的に2台がリーダーを名乗ることはありますが、書き込みを完了できるのは1台だけです。

    人の操作でスプリットブレインを起こすことはできます。片側で`--force-new-cluster`や復元を実行すると別のクラスターができ、両者は統合できません。[過半数を完全に失った場合](answer:quorum-lost)にだけ、バックアップを取ってから使ってください。
lesson: partitioned-leader
related: [follower-reads, leader-failure, odd-number-of-members]
upstream:
- {title: Failure modes, url: "https://etcd.io/docs/v3.7/op-guide/failures/"}
- {title: etcd API guarantees, url: "https://etcd.io/docs/v3.7/learning/api_guarantees/"}
