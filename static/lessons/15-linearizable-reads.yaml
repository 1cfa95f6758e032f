format: 1
id: linearizable-reads
title: {en: Linearizable reads, ko: 선형화 가능 읽기, ja: 線形化可能な読み込み}
track: replication
builds_on: [partitioned-leader]
minutes: 6
question:
  en: Every etcd member has a copy of the data. Does a read from a follower risk an old value?
  ko: etcd 멤버는 모두 데이터의 사본을 가지고 있습니다. 팔로워에서 읽으면 오래된 값이 나올 수 있을까요?
  ja: etcdのメンバーは、どれもデータのコピーを持っています。フォロワーから読み込むと、古い値が返ることがあるでしょうか。
world: {kube: false, members: 3}
setup:
- etcdctl put /color blue
steps:
- title: {en: How does a follower serve a read?, ko: 팔로워는 읽기를 어떻게 처리할까요?, ja: フォロワーからの読み込み}
  text:
    en: Every member has a copy of `/color`. The follower m3 listens on port 32379.
    ko: 모든 멤버에 `/color` 키의 사본이 있습니다. 팔로워인 m3의 포트는 32379번입니다.
    ja: どのメンバーにも`/color`のコピーがあります。フォロワーのm3は、ポート32379で待ち受けています。
  stage: {view: overview}
  remember: {reads: 'metric("m3", "etcd_mvcc_range_total")'}
  predict:
    question: {en: What does m3 do with a read?, ko: m3 멤버는 읽기 요청을 받으면 어떻게 할까요?, ja: m3は読み込みをどう処理するでしょうか。}
    options:
    - {en: "Checks with the leader, then reads its copy", ko: 리더에 확인한 뒤 자기 사본을 읽음, ja: リーダーに確認してから自分のコピーを読み込む}
    - {en: Reads its copy at once, ko: 자기 사본을 바로 읽음, ja: すぐに自分のコピーを読み込む}
    - {en: Gets the value from the leader, ko: 리더로부터 값을 받아 옴, ja: リーダーから値を受け取る}
    right: 1
    why:
      en: m3 asks the leader which entry was committed last, and waits until its own copy includes it. This check is *ReadIndex*.
      ko: m3 멤버는 로그가 어디까지 커밋되었는지 리더에 확인하고, 거기까지 반영한 뒤 자기 사본을 읽습니다. 이 확인이 *ReadIndex*입니다.
      ja: m3はログがどこまでコミット済みかをリーダーに確認し、そこまで反映してから自分のコピーを読み込みます。この確認が*ReadIndex*です。
  actions:
  - run: etcdctl --endpoints=127.0.0.1:32379 get /color
    cel: >-
      metric("m3", "etcd_mvcc_range_total") != was.reads
      && new_etcd_requests.exists(r, "/color" in r.keys && !r.serializable)
  keep:
  - &m3-runs
    text: {en: m3 is running, ko: m3 멤버가 실행 중임, ja: m3が稼働している}
    cel: members[2].role != "stopped"
    lost: {en: "m3 has stopped, so it serves no reads.", ko: m3 멤버가 중지되어 읽기를 처리할 수 없습니다., ja: m3が停止したため、読み込みを処理できません。}
  - text: {en: m3 is not the leader, ko: m3 멤버가 리더가 아님, ja: m3がリーダーではない}
    cel: leader != "m3"
    lost: {en: m3 has become the leader., ko: m3 멤버가 리더가 되었습니다., ja: m3がリーダーになりました。}
  - &m3-blue
    text: {en: "On m3, `/color` is `blue`", ko: m3의 `/color` 값이 `blue`임, ja: m3の`/color`が`blue`である}
    cel: members[2].role == "stopped" || key("/color", members[2].revision).text == "blue"
    lost:
      en: m3 has received a change of `/color`, so it no longer has `blue`.
      ko: m3 멤버가 `/color` 키의 변경을 받아 더 이상 `blue` 값을 가지고 있지 않습니다.
      ja: m3が`/color`の変更を受け取ったため、値はもう`blue`ではありません。
  evidence: {phase: read-index}
- title: {en: Can a follower fall behind?, ko: 팔로워가 뒤처질 수 있을까요?, ja: フォロワーを遅れさせる}
  text:
    en: An isolated member loses its links to the other members. Clients can still reach it.
    ko: 격리된 멤버는 다른 멤버와의 링크만 끊깁니다. 클라이언트는 계속 접속할 수 있습니다.
    ja: 隔離されたメンバーは、ほかのメンバーとのリンクだけが切れます。クライアントからは引き続き接続できます。
  stage: {view: raft}
  actions:
  - control: {fault: isolate, member: m3}
    text: {en: "Select m3 in the picture, and press Isolate", ko: 그림에서 m3 멤버를 선택하고 ‘격리’를 누르세요, ja: 図でm3を選択し、「隔離」を押してください}
  - run: etcdctl put /color green
    cel: key("/color").text == "green" && members[2].revision < revision
  keep: [*m3-runs, *m3-blue]
  advice:
  - when: members.exists(m, m.name != "m3" && m.role == "pre-candidate") && leader != ""
    text:
      en: Another member is isolated. Select it and press Reconnect. Only m3 should be cut off.
      ko: 다른 멤버가 격리되었습니다. 그 멤버를 선택하고 ‘다시 연결’을 누르세요. m3 멤버만 격리해야 합니다.
      ja: 別のメンバーが隔離されています。そのメンバーを選択し、「再接続」を押してください。隔離するのはm3だけです。
  claims: ['key("/color", members[2].revision).text == "blue"', 'key("/color").text == "green"']
  evidence: {part: logs}
  after:
    en: m1 and m2 committed `green`. m3 still has `blue`, and cannot know that it missed a write.
    ko: m1, m2 멤버가 `green` 값을 커밋했습니다. m3 멤버는 여전히 `blue` 값을 가지고 있으며, 쓰기를 놓쳤는지 알 수 없습니다.
    ja: m1とm2が`green`をコミットしました。m3の値は`blue`のままで、m3には書き込みを取りこぼしたかどうか分かりません。
- title: {en: Does it return the old value?, ko: 오래된 값이 나올까요?, ja: 古い値は返るのか}
  text:
    en: m3 is running, and its copy is out of date. Repeat the first read.
    ko: m3 멤버는 실행 중이지만 사본이 오래되었습니다. 처음과 같은 읽기를 다시 해 보세요.
    ja: m3は稼働していますが、コピーは古いままです。最初と同じ読み込みを繰り返してください。
  stage: {view: raft}
  predict:
    question: {en: What does a read from m3 return?, ko: m3에서 읽으면 무엇이 나올까요?, ja: m3から読み込むと、何が返るでしょうか。}
    options:
    - {en: "`blue`", ko: "`blue`", ja: "`blue`"}
    - {en: "`green`, after a redirect to the leader", ko: "리더로 리디렉션된 뒤 `green`", ja: "リーダーにリダイレクトされて`green`"}
    - {en: An error, ko: 오류, ja: エラー}
    right: 3
    why:
      en: m3 cannot reach a leader, so ReadIndex never completes.
      ko: m3 멤버는 리더에 닿지 못해 ReadIndex를 마칠 수 없습니다.
      ja: m3はリーダーと通信できず、ReadIndexを完了できません。
  actions:
  - run: etcdctl --endpoints=127.0.0.1:32379 get /color
    fails: true
    cel: new_etcd_requests.exists(r, r.verb == "get" && !r.serializable && r.status in ["DeadlineExceeded", "Unavailable"])
  keep:
  - *m3-runs
  - *m3-blue
  - &green
    text: {en: "`green` is the committed value", ko: 커밋된 값이 `green`임, ja: コミット済みの値が`green`である}
    cel: key("/color").text == "green"
    lost: {en: "`/color` has been changed or deleted.", ko: "`/color` 키가 바뀌었거나 삭제되었습니다.", ja: "`/color`が変更または削除されました。"}
  claims: ['members[2].revision < revision']
  evidence: {phase: read-index}
  after:
    en: etcd's default is a *linearizable read*. It reflects every write that was acknowledged before it began, or it fails.
    ko: etcd의 기본값은 *선형화 가능 읽기*(linearizable read)입니다. 읽기 시작 전에 성공 응답을 받은 쓰기를 모두 보여 주며, 그럴 수 없으면 실패합니다.
    ja: etcdのデフォルトは*線形化可能な読み込み*(linearizable read)です。開始時点で成功応答済みの書き込みをすべて含む結果を返し、それができなければ失敗します。
- title: {en: What if you skip the check?, ko: 확인을 생략하면?, ja: 確認を省いたら}
  text:
    en: A *serializable read* skips ReadIndex. etcdctl sends one if you add `--consistency=s`.
    ko: "*직렬화 가능 읽기*(serializable read)는 ReadIndex를 생략합니다. etcdctl에서는 `--consistency=s` 플래그를 붙입니다."
    ja: "*直列化可能な読み込み*(serializable read)は、ReadIndexを省きます。etcdctlでは`--consistency=s`を付けます。"
  stage: {view: raft}
  remember: {reads: 'metric("m3", "etcd_mvcc_range_total")'}
  actions:
  - goal: >-
      new_etcd_requests.exists(r, r.serializable && r.revision == 0 && "blue" in r.values)
      || metric("m3", "etcd_mvcc_range_total") > was.reads && new_commands.exists(c, c.line.contains("/v3/kv/range") && c.output.contains("Ymx1ZQ=="))
    text:
      en: Send m3 a serializable read of `/color`
      ko: m3에서 `/color` 키를 직렬화 가능 읽기로 조회하세요
      ja: m3で、`/color`の直列化可能な読み込みを実行してください
    hints:
    - en: Press ↑ in the terminal for the last command, and add the flag.
      ko: 터미널에서 ↑ 키로 이전 명령을 불러와 플래그를 붙이세요.
      ja: ターミナルで↑キーを押して前のコマンドを呼び出し、フラグを付けてください。
    - en: "`etcdctl --endpoints=127.0.0.1:32379 get /color --consistency=s`"
      ko: "`etcdctl --endpoints=127.0.0.1:32379 get /color --consistency=s`"
      ja: "`etcdctl --endpoints=127.0.0.1:32379 get /color --consistency=s`"
    solution: [etcdctl --endpoints=127.0.0.1:32379 get /color --consistency=s]
  keep: [*m3-runs, *m3-blue, *green]
  advice:
  - when: last_command.exists(c, c.output.contains("green"))
    text:
      en: That read went to an up-to-date member. For m3, add `--endpoints=127.0.0.1:32379`.
      ko: 최신 값을 가진 멤버에서 읽었습니다. m3에서 읽으려면 `--endpoints=127.0.0.1:32379` 플래그를 붙이세요.
      ja: 最新の値を持つメンバーから読み込みました。m3から読むには、`--endpoints=127.0.0.1:32379`を付けてください。
  claims: ['key("/color").text == "green"', 'members[2].revision < revision']
  evidence: {output: '{string(commands[size(commands) - 1].output.contains("Ymx1ZQ==") ? "Ymx1ZQ==" : "blue")}'}
  after:
    en: m3 returned `blue` with no warning, although `green` is committed. Only a serializable read can do that. kube-apiserver uses linearizable reads, so it can read from any member.
    ko: "`green` 값이 커밋되었는데도 m3 멤버는 경고 없이 `blue` 값을 반환했습니다. 직렬화 가능 읽기에서만 생기는 일입니다. kube-apiserver는 선형화 가능 읽기를 쓰므로 어느 멤버에서 읽어도 됩니다."
    ja: "`green`がコミット済みなのに、m3は警告なしで`blue`を返しました。これが起きるのは、直列化可能な読み込みだけです。kube-apiserverは線形化可能な読み込みを使うため、どのメンバーから読んでも構いません。"
also:
- step: 2
  moves: [{fault: isolate, member: m1}, {sleep: 5s}, {fault: reconnect, member: m1}, {sleep: 3s}, {fault: isolate, member: m3}, {sleep: 5s}, etcdctl put /color green]
- {step: 4, moves: [ETCDCTL_ENDPOINTS=127.0.0.1:32379 etcdctl get / --prefix --consistency s -w json]}
- step: 4
  moves:
  - >-
    curl -s 127.0.0.1:32379/v3/kv/range -d '{"key": "L2NvbG9y", "serializable": true}'
refused:
# The wrong member is isolated.
- {step: 2, goal: 1, moves: [{fault: isolate, member: m1}, {sleep: 5s}]}
- {step: 2, goal: 1, moves: [{fault: isolate, member: m2}, {sleep: 5s}]}
# m3 must miss the write.
- {step: 2, keep: 2, moves: [etcdctl put /color green]}
# An old revision is not a stale read.
- {step: 4, goal: 1, moves: [etcdctl get /color --consistency=s --rev=2]}
# The default endpoint, m1, has the current value.
- {step: 4, goal: 1, moves: [etcdctl get /color --consistency=s]}
