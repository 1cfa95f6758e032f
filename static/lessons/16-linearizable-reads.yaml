format: 1
id: linearizable-reads
title: {en: Linearizable reads, ko: 선형화 가능 읽기, ja: 線形化可能な読み込み}
track: replication
focused: true
builds_on: [partitioned-leader]
replaces: [stale-read, stale-read-challenge]
teaches: [read-index, linearizable-read, serializable-read]
minutes: 6
question: {en: Can a follower give you an old value?, ko: 팔로워에서 읽으면 오래된 값이 나올까요?, ja: フォロワーから読み込むと、古い値が返る？}
world: {kube: false, members: 3}
setup:
- etcdctl put /color blue
steps:
- title: {en: How does a follower serve a read?, ko: 팔로워는 읽기를 어떻게 처리할까요?, ja: フォロワーからの読み込み}
  text:
    en: Every member has a copy of the shop's `/color`. The follower m3 is at `127.0.0.1:32379`.
    ko: 모든 멤버에 상점의 `/color` 사본이 있습니다. 팔로워 m3의 주소는 `127.0.0.1:32379`입니다.
    ja: どのメンバーも、ショップの`/color`のコピーを持っています。フォロワーm3のアドレスは`127.0.0.1:32379`です。
  stage: &raft {view: raft}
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
  - goal: metric("m3", "etcd_mvcc_range_total") != was.reads && new_etcd_requests.exists(r, "/color" in r.keys && !r.serializable)
    text: {en: Get `/color` from m3, ko: m3에서 `/color` 키를 읽으세요, ja: m3から`/color`を読み込んでください}
    hints: &how
    - en: "`etcdctl --endpoints=127.0.0.1:32379 get /color`"
      ko: "`etcdctl --endpoints=127.0.0.1:32379 get /color`"
      ja: "`etcdctl --endpoints=127.0.0.1:32379 get /color`"
    solution: &read [etcdctl --endpoints=127.0.0.1:32379 get /color]
    taps: &tap [{text: {en: Read it, ko: 읽기, ja: 読み込む}, moves: *read}]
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
  advice:
  - &other
    when: last_command.exists(c, c.line.contains(" get ") && !c.line.contains("32379") && c.status == 0)
    text:
      en: That read went to another member. For m3, add `--endpoints=127.0.0.1:32379`.
      ko: 다른 멤버에서 읽었습니다. m3에서 읽으려면 `--endpoints=127.0.0.1:32379` 플래그를 붙이세요.
      ja: 別のメンバーから読み込みました。m3から読み込むには、`--endpoints=127.0.0.1:32379`を付けます。
  evidence: {view: overview, phase: read-index}
- title: {en: Can a follower fall behind?, ko: 팔로워가 뒤처질 수 있을까요?, ja: フォロワーは遅れることがあるか}
  text:
    en: Make m3 miss a write, while clients can still reach it.
    ko: 클라이언트는 접속할 수 있는 상태에서, m3 멤버가 쓰기를 놓치게 해 봅니다.
    ja: クライアントからは接続できるまま、m3が書き込みを受け取れないようにします。
  stage: *raft
  actions:
  - goal: raft.isolated == ["m3"]
    text: {en: Cut m3 off from the other members, ko: m3 멤버와 다른 멤버 사이의 연결을 끊으세요, ja: m3を、ほかのメンバーから切り離してください}
    hints:
    - {en: "Select m3 in the picture, and press Isolate", ko: 그림에서 m3 멤버를 선택하고 ‘격리’를 누르세요, ja: 図でm3を選択し、「隔離」を押してください}
    solution: [{fault: isolate, member: m3}]
  - goal: key("/color").text == "green" && members[2].revision < revision
    text: {en: Change `/color` to `green`, ko: "`/color` 값을 `green`으로 바꾸세요", ja: "`/color`を`green`に変更してください"}
    hints:
    - {en: "`etcdctl put /color green`", ko: "`etcdctl put /color green`", ja: "`etcdctl put /color green`"}
    solution: &green [etcdctl put /color green]
    taps: [{text: {en: Write `green`, ko: "`green` 쓰기", ja: "`green`を書き込む"}, moves: *green}]
  keep: [*m3-runs, *m3-blue]
  advice:
  - when: raft.isolated.exists(name, name != "m3")
    text:
      en: Another member is isolated. Select it and press Reconnect. Only m3 should be cut off.
      ko: 다른 멤버가 격리되었습니다. 그 멤버를 선택하고 ‘다시 연결’을 누르세요. m3 멤버만 격리해야 합니다.
      ja: 別のメンバーが隔離されています。そのメンバーを選択し、「再接続」を押してください。隔離するのはm3だけです。
  - when: last_command.exists(c, c.line.contains(" put ") && c.line.contains("32379") && c.status != 0)
    text:
      en: m3 is cut off. Write without `--endpoints`, to reach m1.
      ko: m3 멤버는 고립되어 있습니다. `--endpoints` 없이 m1에 쓰세요.
      ja: m3は孤立しています。`--endpoints`を外して、m1に書き込んでください。
  claims: ['key("/color", members[2].revision).text == "blue"', 'key("/color").text == "green"']
  evidence: {part: logs}
  after:
    en: m1 and m2 committed `green`. m3 still has `blue`, and cannot know that it missed a write.
    ko: m1, m2 멤버가 `green` 값을 커밋했습니다. m3 멤버는 여전히 `blue` 값을 가지고 있으며, 쓰기를 놓쳤는지 알 수 없습니다.
    ja: m1とm2が`green`をコミットしました。m3の値は`blue`のままで、m3には書き込みを取りこぼしたかどうか分かりません。
- title: {en: Does it return the old value?, ko: 오래된 값이 나올까요?, ja: 古い値は返るのか}
  text: {en: "m3 is running, and its copy is out of date.", ko: "m3 멤버는 실행 중이지만, 사본은 오래되었습니다.", ja: m3は稼働していますが、コピーは古いままです。}
  stage: *raft
  predict:
    question: {en: What does a read from m3 return?, ko: m3에서 읽으면 무엇이 나올까요?, ja: m3から読み込むと、何が返るでしょうか。}
    options:
    - {en: "`blue`", ko: "`blue`", ja: "`blue`"}
    - {en: "`green`", ko: "`green`", ja: "`green`"}
    - {en: An error, ko: 오류, ja: エラー}
    right: 3
    why:
      en: m3 cannot reach a leader, so ReadIndex never completes.
      ko: m3 멤버는 리더와 통신하지 못해 ReadIndex를 마칠 수 없습니다.
      ja: m3はリーダーと通信できず、ReadIndexを完了できません。
  actions:
  - goal: new_etcd_requests.exists(r, r.verb == "get" && !r.serializable && r.status in ["DeadlineExceeded", "Unavailable"])
    text:
      en: Get `/color` from m3 again, and wait
      ko: m3에서 `/color` 키를 다시 읽고, 결과를 기다리세요
      ja: もう一度m3から`/color`を読み込み、結果を待ってください
    hints: *how
    solution: *read
    taps: *tap
  keep:
  - *m3-runs
  - *m3-blue
  - &committed
    text: {en: "`green` is the committed value", ko: 커밋된 값이 `green`임, ja: コミット済みの値が`green`である}
    cel: key("/color").text == "green"
    lost: {en: "`/color` has been changed or deleted.", ko: "`/color` 키가 바뀌었거나 삭제되었습니다.", ja: "`/color`が変更または削除されました。"}
  advice: [*other]
  claims: ['members[2].revision < revision']
  evidence: {view: overview, phase: read-index}
  after:
    en: etcd's default is a *linearizable read*. It includes every write that succeeded before it, or it fails.
    ko: etcd의 기본은 *선형화 가능 읽기*입니다. 그 전에 성공한 쓰기를 모두 포함하거나, 아니면 실패합니다.
    ja: etcdのデフォルトは*線形化可能な読み込み*です。それまでに成功した書き込みをすべて含むか、失敗するかのどちらかです。
- title: {en: What if you skip the check?, ko: 확인을 생략하면?, ja: 確認を省いたら}
  text:
    en: A *serializable read* skips ReadIndex. etcdctl sends one if you add `--consistency=s`.
    ko: "*직렬화 가능 읽기*(serializable read)는 ReadIndex를 생략합니다. etcdctl에서는 `--consistency=s` 플래그를 붙입니다."
    ja: "*直列化可能な読み込み*(serializable read)は、ReadIndexを省きます。etcdctlでは`--consistency=s`を付けます。"
  stage: *raft
  actions:
  - goal: new_etcd_requests.exists(r, r.serializable && r.revision == 0 && "blue" in r.values)
    text: {en: Get the old color out of m3, ko: m3에서 예전 색을 읽으세요, ja: m3から、古い色を読み込んでください}
    hints:
    - en: Press ↑ in the terminal for the last command, and add the flag.
      ko: 터미널에서 ↑ 키로 이전 명령을 불러와 플래그를 붙이세요.
      ja: ターミナルで↑キーを押して前のコマンドを呼び出し、フラグを付けてください。
    - en: "`etcdctl --endpoints=127.0.0.1:32379 get /color --consistency=s`"
      ko: "`etcdctl --endpoints=127.0.0.1:32379 get /color --consistency=s`"
      ja: "`etcdctl --endpoints=127.0.0.1:32379 get /color --consistency=s`"
    solution: &skip [etcdctl --endpoints=127.0.0.1:32379 get /color --consistency=s]
    taps: [{text: {en: Skip the check, ko: 확인 없이 읽기, ja: 確認せずに読み込む}, moves: *skip}]
  keep: [*m3-runs, *m3-blue, *committed]
  advice: [*other]
  claims: ['key("/color").text == "green"', 'members[2].revision < revision']
  evidence: {output: blue}
  after:
    en: That is a stale read, and nothing warns you. The API server reads etcd linearizably, so it can use any member.
    ko: 오래된 값을 읽었는데도 아무 경고가 없습니다. API 서버는 etcd에 선형화 가능 읽기를 보내므로, 어느 멤버에 접속해도 안전합니다.
    ja: 古い値が返りましたが、警告はありません。APIサーバーはetcdに線形化可能な読み込みを送るので、どのメンバーに接続しても安全です。
also:
- {step: 4, moves: [ETCDCTL_ENDPOINTS=127.0.0.1:32379 etcdctl get / --prefix --consistency s]}
refused:
- {step: 1, goal: 1, moves: [etcdctl get /color]}
- {step: 2, goal: 1, moves: [{fault: isolate, member: m1}, {sleep: 5s}]}
- {step: 2, goal: 2, moves: [{fault: isolate, member: m3}, etcdctl --endpoints=127.0.0.1:32379 put /color green]}
# m3 must miss the write.
- {step: 2, keep: 2, moves: *green}
- {step: 3, goal: 1, moves: [etcdctl get /color]}
# An old revision is not a stale read.
- {step: 4, goal: 1, moves: [etcdctl get /color --consistency=s --rev=2]}
