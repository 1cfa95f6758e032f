format: 1
id: partitioned-leader
title: {en: A partitioned leader, ko: 네트워크에서 고립된 리더, ja: 分断されたリーダー}
track: replication
minutes: 10
question:
  en: A network partition cuts off the leader, and clients write on both sides. Does etcd end up with two versions of the data?
  ko: 네트워크 파티션으로 리더가 고립된 동안 클라이언트가 양쪽에 모두 쓰면 etcd의 데이터가 둘로 갈라질까요?
  ja: ネットワーク分断でリーダーが孤立し、クライアントが両側に書き込みます。etcdのデータは2通りに分かれるでしょうか。
# With the default of one second, the leader would step down before a learner can send it a write.
world: {kube: false, members: 3, etcd_flags: --election-timeout=20000 --heartbeat-interval=1000}
setup:
- etcdctl put /owner alice
steps:
# 1: the timers
- text:
    en: >-
      {leader} is the leader, and sends heartbeats to both followers.
      A follower that receives none for its *election timeout* starts an election. Find those timers in the Raft view.


      To give you time to act, the timeout here is 20 seconds instead of 1. Each follower adds a random amount.
    ko: >-
      리더인 {leader} 멤버는 두 팔로워에 하트비트를 보냅니다.
      *선출 타임아웃*(election timeout) 동안 하트비트를 받지 못한 팔로워는 리더 선출을 시작합니다. Raft 보기에서 이 타이머를 찾아보세요.


      조작할 시간을 주기 위해 타임아웃을 1초에서 20초로 늘려 두었습니다. 팔로워마다 여기에 임의의 시간을 더합니다.
    ja: >-
      リーダーの{leader}は、2台のフォロワーにハートビートを送っています。*選出タイムアウト*(election timeout)の間それが届かないと、フォロワーはリーダー選出を始めます。Raftビューでこのタイマーを探してください。


      操作の時間を取るため、タイムアウトは1秒から20秒に延ばしてあります。各フォロワーは、これにランダムな時間を加えます。
  stage: {view: raft}
# 2: a write to the isolated leader
- text:
    en: >-
      `/owner` is `{key("/owner").text}`. Click the leader, m1, and choose Isolate. Within 10 seconds, write `bob` through m1.
    ko: >-
      `/owner` 키의 값은 `{key("/owner").text}`입니다. 리더인 m1 멤버를 클릭해 ‘격리’를 선택하고, 10초 안에 m1에 `bob` 값을 쓰세요.
    ja: >-
      `/owner`の値は`{key("/owner").text}`です。リーダーのm1をクリックして「隔離」を選び、10秒以内にm1へ`bob`を書き込んでください。
  stage: {view: raft}
  predict:
    question:
      en: m1 has not noticed the partition yet. What does it do with the write?
      ko: m1 멤버는 아직 파티션을 알아채지 못했습니다. 이 쓰기를 어떻게 처리할까요?
      ja: m1はまだ分断に気付いていません。この書き込みをどう処理するでしょうか。
    options:
    - en: It responds `OK`, and replicates the write later
      ko: 먼저 `OK` 응답을 보내고 나중에 복제함
      ja: 先に`OK`を返し、あとで複製する
    - en: It appends it to its log, but cannot commit it
      ko: 로그에 추가하지만 커밋하지 못함
      ja: ログに追加するが、コミットできない
    - en: It rejects it at once, leaving its log unchanged
      ko: 로그를 바꾸지 않고 즉시 거부함
      ja: ログを変更せず、すぐに拒否する
    right: 2
    why:
      en: A leader appends first and then waits for a quorum. No follower receives the entry, so etcdctl times out.
      ko: 리더는 항목을 먼저 추가한 뒤 쿼럼을 기다립니다. 어느 팔로워도 항목을 받지 못하므로 etcdctl은 타임아웃됩니다.
      ja: リーダーは先にエントリを追加し、それからクォーラムを待ちます。どのフォロワーにも届かないため、etcdctlはタイムアウトします。
  type: etcdctl put /owner bob
  fails: true
  remember: {revision: revision}
  goals:
  - text:
      en: Send the write while m1 is isolated and still the leader
      ko: m1 멤버가 격리되었지만 아직 리더일 때 쓰기 보내기
      ja: m1が隔離され、まだリーダーである間に書き込みを送る
    cel: >-
      members.exists(m, m.name == "m1" && m.role == "leader") && members.all(m, m.role != "stopped")
      && revision == was.revision
      && commands.exists(c, c.line.contains("put") && c.output.matches("deadline exceeded|timed out"))
    unmet:
      en: Wait for etcdctl to finish. If it printed `OK`, or m1 is no longer the leader, choose Restart step.
      ko: etcdctl이 끝날 때까지 기다리세요. `OK` 메시지가 나왔거나 m1 멤버가 더 이상 리더가 아니라면 ‘단계 다시 시작’ 버튼을 누르세요.
      ja: etcdctlが終わるまで待ってください。`OK`と出力された場合や、m1がもうリーダーでない場合は、「やり直す」を押してください。
  after:
    en: The entry is in the log of m1 only. An isolated leader can accept a write, but never acknowledges it.
    ko: 이 항목은 m1의 로그에만 있습니다. 고립된 리더는 쓰기를 받을 수는 있어도 성공 응답은 보내지 못합니다.
    ja: このエントリはm1のログにしかありません。孤立したリーダーは、書き込みを受け付けても成功を返せません。
  hints:
  - en: Type the command first, then isolate m1, then press Enter.
    ko: 명령을 미리 입력해 두고, m1 멤버를 격리한 다음 Enter 키를 누르세요.
    ja: 先にコマンドを入力しておき、m1を隔離してからEnterを押してください。
  - en: etcdctl connects to m1 by default. Isolate cuts only the links between members.
    ko: etcdctl은 기본적으로 m1에 연결합니다. ‘격리’는 멤버 사이의 링크만 끊습니다.
    ja: etcdctlはデフォルトでm1に接続します。「隔離」で切れるのは、メンバー間のリンクだけです。
  - en: Choose Isolate on m1, run `etcdctl put /owner bob`, and wait 5 seconds.
    ko: m1에서 ‘격리’를 선택하고 `etcdctl put /owner bob` 명령을 실행한 뒤 5초 기다리세요.
    ja: m1で「隔離」を選び、`etcdctl put /owner bob`を実行して5秒待ってください。
# 3: the majority continues
- text:
    en: >-
      Keep m1 isolated until m2 and m3 elect a leader, which starts a new *term*.
      Then write `carol` through m2, on port 22379.
    ko: >-
      m2, m3 멤버가 리더를 선출해 새 *임기*(term)가 시작될 때까지 m1 멤버를 격리해 두세요.
      그다음 22379번 포트의 m2에 `carol` 값을 쓰세요.
    ja: m2とm3がリーダーを選出して新しい*任期*(term)が始まるまで、m1を隔離しておいてください。そのあと、ポート22379のm2へ`carol`を書き込みます。
  stage: {view: raft}
  predict:
    question:
      en: No message reaches m1. What does it do in the meantime?
      ko: m1에는 어떤 메시지도 도착하지 않습니다. 그동안 m1 멤버는 어떻게 될까요?
      ja: m1にはメッセージが一切届きません。その間、m1はどうなるでしょうか。
    options:
    - en: It steps down, and stays in its old term
      ko: 리더에서 물러나고 임기는 그대로 유지함
      ja: リーダーを退き、任期は変えない
    - en: It remains a leader until it learns of the new one
      ko: 새 리더를 알게 될 때까지 리더로 남음
      ja: 新しいリーダーを知るまで、リーダーであり続ける
    - en: It steps down, and raises its term at each election attempt
      ko: 리더에서 물러나고 선출을 시도할 때마다 임기를 올림
      ja: リーダーを退き、選出を試みるたびに任期を上げる
    right: 1
    why:
      en: >-
        A leader steps down if no quorum responds for an election timeout (*CheckQuorum*).
        It raises its term only after a quorum agrees to an election (*PreVote*), which m1 cannot get.
      ko: >-
        리더는 선출 타임아웃 동안 쿼럼의 응답이 없으면 스스로 물러납니다(*CheckQuorum*).
        임기는 쿼럼이 선출에 동의해야 올릴 수 있는데(*PreVote*), m1 멤버는 동의를 얻지 못합니다.
      ja: リーダーは、選出タイムアウトの間クォーラムから応答がないと自ら退きます(*CheckQuorum*)。任期を上げるにはクォーラムが選出に同意する必要がありますが(*PreVote*)、m1は同意を得られません。
  type: etcdctl --endpoints=127.0.0.1:22379 put /owner carol
  goals:
  - text:
      en: Wait until only the majority has a leader
      ko: 과반수 쪽에만 리더가 남을 때까지 기다리기
      ja: 過半数の側だけにリーダーがいる状態になるまで待つ
    cel: >-
      members.exists(m, m.name == "m1" && m.role in ["follower", "pre-candidate"]
      && members.exists(l, l.role == "leader" && l.term > m.term))
    unmet:
      en: This takes up to 40 seconds after the partition. m1 must stay running and isolated.
      ko: 파티션이 생긴 뒤 40초 정도까지 걸립니다. m1 멤버는 실행 중인 채로 격리되어 있어야 합니다.
      ja: 分断から40秒ほどかかることがあります。m1は稼働させたまま隔離しておいてください。
  - text:
      en: Commit `carol` on the majority side
      ko: 과반수 쪽에서 `carol` 값 커밋
      ja: 過半数の側で`carol`をコミットする
    # "bob" is committed if the partition ends before the election.
    cel: key("/owner").text == "carol" && key("/owner", was.revision + 1).text != "bob"
    unmet:
      en: >-
        The committed value is `{key("/owner").text}`. A write before the election times out. If `bob` was committed, choose Restart step.
      ko: >-
        커밋된 값은 `{key("/owner").text}`입니다. 선출 전에 보낸 쓰기는 타임아웃됩니다. `bob` 값이 커밋되었다면 ‘단계 다시 시작’ 버튼을 누르세요.
      ja: >-
        コミット済みの値は`{key("/owner").text}`です。選出前の書き込みはタイムアウトします。`bob`がコミットされた場合は、「やり直す」を押してください。
  after:
    en: Only one side of a partition can have a quorum, so only one side commits writes.
    ko: 파티션의 양쪽 중 한쪽만 쿼럼을 가질 수 있으므로 쓰기도 한쪽에서만 커밋됩니다.
    ja: クォーラムを満たせるのは分断の片側だけです。そのため、書き込みをコミットできるのも片側だけです。
  hints:
  - en: A follower starts an election when it has had no heartbeat for its election timeout.
    ko: 팔로워는 선출 타임아웃 동안 하트비트를 받지 못하면 리더 선출을 시작합니다.
    ja: フォロワーは、選出タイムアウトの間ハートビートが届かないとリーダー選出を始めます。
  - en: Either m2 or m3 can take the write. A follower forwards it to the leader.
    ko: m2, m3 중 어디에 써도 됩니다. 팔로워는 쓰기를 리더에 전달합니다.
    ja: m2とm3のどちらに書き込んでも構いません。フォロワーは書き込みをリーダーに転送します。
  - en: After the election, run `etcdctl --endpoints=127.0.0.1:22379 put /owner carol`.
    ko: 선출이 끝나면 `etcdctl --endpoints=127.0.0.1:22379 put /owner carol`
    ja: 選出が終わったら`etcdctl --endpoints=127.0.0.1:22379 put /owner carol`
# 4: the logs are reconciled
- text:
    en: >-
      The logs now conflict: m1 has `bob` at an index where the others have an entry of the new term.
      Click m1, choose Reconnect, and watch its log.
    ko: >-
      이제 로그가 서로 충돌합니다. m1에 `bob` 항목이 있는 인덱스에 다른 멤버는 새 임기의 항목을 가지고 있습니다.
      m1 멤버를 클릭해 ‘다시 연결’을 선택하고 로그를 지켜보세요.
    ja: ログが競合しています。m1の`bob`と同じインデックスに、ほかのメンバーは新しい任期のエントリを持っています。m1をクリックして「再接続」を選び、ログを観察してください。
  stage: {view: raft}
  predict:
    question:
      en: What happens to the write of `bob`?
      ko: "`bob` 값을 쓴 항목은 어떻게 될까요?"
      ja: "`bob`の書き込みはどうなるでしょうか。"
    options:
    - en: It is committed after `carol`, and becomes the value
      ko: "`carol` 다음에 커밋되어 현재 값이 됨"
      ja: "`carol`のあとにコミットされ、現在の値になる"
    - en: It is merged into the history before `carol`
      ko: "`carol` 앞의 이력으로 병합됨"
      ja: "`carol`より前の履歴としてマージされる"
    - en: It is removed from the log of m1
      ko: m1의 로그에서 제거됨
      ja: m1のログから削除される
    - en: It stays on m1 until an operator resolves the conflict
      ko: 운영자가 충돌을 해결할 때까지 m1에 남음
      ja: 運用者が競合を解消するまでm1に残る
    right: 3
    why:
      en: Raft never merges logs. m1 follows the leader of the higher term, and replaces its conflicting entries with the leader's.
      ko: Raft는 로그를 병합하지 않습니다. m1 멤버는 임기가 더 높은 리더를 따르고, 충돌하는 항목을 리더의 항목으로 바꿉니다.
      ja: Raftはログをマージしません。m1は任期が新しいリーダーに従い、競合するエントリをリーダーのもので置き換えます。
  goals:
  - text:
      en: Let m1 rejoin and catch up
      ko: m1 멤버를 다시 연결해 로그 따라잡기
      ja: m1を復帰させ、ログを追いつかせる
    cel: members.all(m, m.role in ["leader", "follower"] && m.term == members[0].term && m.applied == members[0].applied)
    unmet:
      en: The members are not all in the same term with the same entries applied.
      ko: 아직 모든 멤버의 임기와 반영한 항목이 같지 않습니다.
      ja: 任期と反映済みのエントリが、まだ全メンバーで一致していません。
  after:
    en: m1 is now a follower of {leader}. No acknowledged write was lost, because `bob` was never acknowledged.
    ko: 이제 m1 멤버는 {leader}의 팔로워입니다. `bob` 쓰기는 성공 응답을 받은 적이 없으므로, 성공한 쓰기는 하나도 사라지지 않았습니다.
    ja: m1は{leader}のフォロワーになりました。`bob`には成功が返っていないため、成功した書き込みは何も失われていません。
  hints:
  - en: m1 learns of the new term from the leader's next heartbeat.
    ko: m1 멤버는 리더의 다음 하트비트를 받고 새 임기를 알게 됩니다.
    ja: m1は、リーダーからの次のハートビートで新しい任期を知ります。
  - en: Restarting m1 does not restore its links.
    ko: m1 멤버를 재시작해도 링크는 복구되지 않습니다.
    ja: m1を再起動しても、リンクは復旧しません。
  - en: In the Raft view, choose Reconnect on m1, or Heal partition.
    ko: Raft 보기에서 m1 멤버의 ‘다시 연결’ 또는 ‘파티션 복구’를 선택하세요.
    ja: Raftビューで、m1の「再接続」か「分断を解消」を選んでください。
# 5: one history
- text:
    en: You sent two writes after `alice`. Print the `version` of `/owner`, which counts its writes, and compare it with the key's history.
    ko: "`alice` 값 이후로 쓰기를 두 번 보냈습니다. 쓰기 횟수를 나타내는 `/owner` 키의 `version` 값을 출력하고 키의 이력과 비교해 보세요."
    ja: "`alice`のあとに、書き込みを2回送りました。書き込み回数を表す`/owner`の`version`を出力し、キーの履歴と比べてください。"
  stage: {view: keys, key: /owner}
  type: etcdctl get /owner -w fields
  remember:
    reads: commands.filter(c, c.output.matches("\"[Vv]ersion\" ?:") && c.output.matches("/owner|L293bmVy")).size()
  goals:
  - text:
      en: Print the `version` of `/owner`
      ko: "`/owner` 키의 `version` 값 출력"
      ja: "`/owner`の`version`を出力する"
    # L293bmVy is "/owner" in JSON output. A filter such as jq or grep may remove the key's name.
    cel: >-
      commands.filter(c, c.output.matches("\"[Vv]ersion\" ?:") && c.output.matches("/owner|L293bmVy")).size() > was.reads
      || commands.exists(c, c.status == 0 && c.line.matches("/owner.*[|].*[Vv]ersion"))
    unmet:
      en: The default output shows only the key and its value.
      ko: 기본 출력에는 키와 값만 나옵니다.
      ja: デフォルトの出力には、キーと値しか含まれません。
  after:
    en: >-
      The `version` is {key("/owner").version}, and `bob` has no revision.
      Only committed entries are applied to the store, so no client could ever read it, even from m1.
    ko: >-
      `version` 값은 {key("/owner").version}이고 `bob` 값의 리비전은 없습니다.
      스토어에는 커밋된 항목만 반영되므로, m1에서 읽더라도 이 값이 보인 적은 없습니다.
    ja: >-
      `version`は{key("/owner").version}で、`bob`のリビジョンはありません。ストアに反映されるのはコミット済みのエントリだけのため、m1から読んでもこの値が見えることはありませんでした。
  hints:
  - en: etcd returns the `version` with every key, but etcdctl does not print it by default.
    ko: etcd는 키마다 `version` 값을 함께 반환하지만 etcdctl은 기본적으로 출력하지 않습니다.
    ja: etcdはキーごとに`version`を返しますが、etcdctlはデフォルトでは出力しません。
  - en: Choose another output format with `-w fields` or `-w json`.
    ko: "`-w fields` 또는 `-w json` 플래그로 출력 형식을 바꾸세요."
    ja: "`-w fields`か`-w json`で出力形式を変えてください。"
  - en: "`etcdctl get /owner -w fields`"
    ko: "`etcdctl get /owner -w fields`"
    ja: "`etcdctl get /owner -w fields`"
solution:
- - continue
- - answer: 2
  - {fault: cut, from: m1, to: m2, both: true}
  - {fault: cut, from: m1, to: m3, both: true}
  - etcdctl put /owner bob
- - answer: 1
  - {sleep: 40s}
  - etcdctl --endpoints=127.0.0.1:22379 put /owner carol
- - answer: 3
  - {fault: heal, from: m1, to: m2, both: true}
  - {fault: heal, from: m1, to: m3, both: true}
  - {sleep: 3s}
- - etcdctl get /owner -w fields
also:
# write 10 seconds after the partition, use m3, and filter the JSON output
- - continue
  - answer: 1
  - {fault: cut, from: m2, to: m1, both: true}
  - {fault: cut, from: m3, to: m1, both: true}
  - {sleep: 10s}
  - etcdctl --endpoints=127.0.0.1:2379 put /owner bob
  - answer: 2
  - {sleep: 30s}
  - etcdctl --endpoints=127.0.0.1:32379 put /owner carol
  - answer: 1
  - {fault: heal, from: m2, to: m1, both: true}
  - {fault: heal, from: m3, to: m1, both: true}
  - {sleep: 3s}
  - etcdctl get /owner -w json | jq '.kvs[0].version'
refused:
# with one link left, the leader still has a quorum
- moves:
  - continue
  - answer: 2
  - {fault: cut, from: m1, to: m2, both: true}
  - etcdctl put /owner bob
  step: 2
  goal: 1
# m1 has stepped down, so the write is in no log
- moves:
  - continue
  - answer: 2
  - {fault: cut, from: m1, to: m2, both: true}
  - {fault: cut, from: m1, to: m3, both: true}
  - {sleep: 45s}
  - etcdctl put /owner bob
  step: 2
  goal: 1
# the second write also goes to m1
- moves:
  - continue
  - answer: 2
  - {fault: cut, from: m1, to: m2, both: true}
  - {fault: cut, from: m1, to: m3, both: true}
  - etcdctl put /owner bob
  - answer: 1
  - {sleep: 40s}
  - etcdctl put /owner carol
  step: 3
  goal: 2
# a restart does not end the partition
- moves:
  - continue
  - answer: 2
  - {fault: cut, from: m1, to: m2, both: true}
  - {fault: cut, from: m1, to: m3, both: true}
  - etcdctl put /owner bob
  - answer: 1
  - {sleep: 40s}
  - etcdctl --endpoints=127.0.0.1:22379 put /owner carol
  - answer: 3
  - {fault: crash, member: m1}
  - {fault: restart, member: m1}
  step: 4
  goal: 1
