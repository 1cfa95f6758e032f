track: replication
question:
  en: What is Raft, and why does etcd use it?
  ko: Raft는 무엇이고, etcd는 왜 Raft를 사용하나요?
  ja: Raftとは？etcdはなぜRaftを使う？
verdict:
  en: Raft is the consensus algorithm that keeps the same data on all of etcd's servers, even when some of them fail.
  ko: Raft는 일부 서버에 장애가 나도 모든 etcd 서버가 같은 데이터를 갖도록 하는 합의 알고리즘입니다.
  ja: Raftは、一部のサーバーが故障しても、etcdの全サーバーのデータを一致させる合意アルゴリズムです。
reason:
  en: The servers elect a leader, which puts all writes in order, and a write succeeds once a majority has stored it.
  ko: 서버들이 선출한 리더가 모든 쓰기의 순서를 정하고, 과반수가 저장하면 쓰기가 성공합니다.
  ja: サーバーが選出したリーダーがすべての書き込みの順序を決め、過半数が保存すると書き込みが成功します。
keywords:
  en: Raft explained, how Raft works, consensus protocol, log replication, replicated state machine, how members agree, stay in sync, committed, Paxos, how etcd replicates data, how etcd stays consistent, when is a write committed, leader and followers, how nodes agree, agreement, distributed consensus, how data is copied between members, Raft log, majority acknowledges a write, when is a write durable, durability
  ko: Raft란, 래프트, 라프트, 뭔가요, 동작 원리, 합의 프로토콜, 분산 합의, 컨센서스, 로그 복제, 멤버 간 동기화, 커밋, 팩소스, 데이터 복제 방식
  ja: Raftって何, ラフト, 仕組み, 分散合意, 合意形成, コンセンサス, プロトコル, ログ複製, レプリケーション, メンバー間の同期, コミット, データの複製
scenario:
  world: {kube: false, members: 3}
  steps:
  - note:
      en: This etcd has three servers, called members. `true` marks the leader, and the other two are followers.
      ko: 이 etcd에는 멤버라고 부르는 서버가 3개 있습니다. `true` 표시가 리더이고, 나머지 둘은 팔로워입니다.
      ja: このetcdには、メンバーと呼ばれるサーバーが3台あります。`true`の行がリーダーで、残りの2台はフォロワーです。
    moves:
    - etcdctl endpoint status --cluster | cut -d, -f1,9 | sort
    claims:
    - leader == "m1" && size(members.filter(m, m.role == "follower")) == 2
  - note:
      en: The follower m3 freezes. The leader adds a write to its log, a numbered list of changes, and sends it to the followers. Two of three members store it, so it is *committed*.
      ko: 팔로워인 m3 멤버가 멈춥니다. 리더는 변경을 순서대로 적는 로그에 쓰기를 추가하고 팔로워에게 보냅니다. 멤버 3개 중 2개가 저장했으므로 이 쓰기는 확정(커밋)됩니다.
      ja: フォロワーのm3が応答しなくなります。リーダーは、変更を順に記録するログに書き込みを追加し、フォロワーに送ります。3台中2台が保存したため、この書き込みは確定(コミット)します。
    moves:
    - {fault: pause, member: m3}
    - etcdctl put /color blue
    claims:
    - new_commands[0].output.contains("OK") && members[2].revision < revision
  - note:
      en: m3 resumes, and receives the part of the log that it missed. `--consistency=s` reads its own copy, which now has the write.
      ko: m3 멤버가 다시 동작하면서 놓친 로그를 받습니다. `--consistency=s` 옵션으로 이 멤버의 사본을 읽으면 방금 쓴 값이 있습니다.
      ja: m3が復帰し、欠けていたログを受け取ります。`--consistency=s`でm3自身のコピーを読むと、先ほどの値が入っています。
    moves:
    - {fault: resume, member: m3}
    - {sleep: 3s}
    - etcdctl --endpoints=127.0.0.1:32379 get /color --consistency=s
    claims:
    - new_commands[0].output.contains("blue") && members.all(m, m.revision == revision)
  evidence: {view: raft, part: logs}
recording: etcd/answer_what_is_raft
marks: ["true", blue]
advice:
  en: |
    Raft is built into etcd, so there is nothing to turn on. Run [three or five members](answer:odd-number-of-members) on separate machines. Without a majority, etcd accepts no writes.

    If the leader fails, the others [elect a new one](answer:leader-failure). Every write waits for a majority's disks, so use [fast disks](answer:took-too-long) and a fast network.

    Raft copies a mistaken deletion like any other write, so you still need [backups](answer:backup-and-restore).
  ko: |
    Raft는 etcd에 내장되어 있어 따로 켤 필요가 없습니다. 서로 다른 머신에 [멤버를 3개나 5개](answer:odd-number-of-members) 두세요. 과반수가 없으면 etcd는 쓰기를 처리하지 못합니다.

    리더에 장애가 나면 나머지 멤버가 [새 리더를 선출](answer:leader-failure)합니다. 모든 쓰기는 과반수가 디스크에 기록할 때까지 기다리므로 [빠른 디스크](answer:took-too-long)와 빠른 네트워크를 사용하세요.

    Raft는 실수로 한 삭제도 그대로 복제하므로 [백업](answer:backup-and-restore)은 따로 필요합니다.
  ja: |
    Raftはetcdに組み込まれているため、有効にする操作は不要です。別々のマシンで[3台か5台のメンバー](answer:odd-number-of-members)を動かしてください。過半数がそろわないと、etcdは書き込みを処理できません。

    リーダーが故障すると、残りのメンバーが[新しいリーダーを選出](answer:leader-failure)します。どの書き込みも過半数がディスクに記録するまで待つため、[高速なディスク](answer:took-too-long)とネットワークを使ってください。

    Raftは誤った削除もそのまま複製するため、[バックアップ](answer:backup-and-restore)は別に必要です。
lesson: leader
related: [leader-failure, odd-number-of-members, split-brain]
upstream:
- {title: The Raft Consensus Algorithm, url: "https://raft.github.io/"}
- {title: etcd FAQ, url: "https://etcd.io/docs/v3.7/faq/"}
