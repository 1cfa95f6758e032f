format: 1
id: partitioned-leader
title: {en: A partitioned leader, ko: 고립된 리더, ja: 分断されたリーダー}
track: replication
builds_on: [leader]
minutes: 7
question:
  en: A network partition cuts off the leader, and clients write on both sides. Does etcd end up with two versions of the data?
  ko: 네트워크 파티션으로 리더가 고립된 동안 클라이언트가 양쪽에 모두 쓰면 etcd의 데이터가 둘로 갈라질까요?
  ja: ネットワーク分断でリーダーが孤立し、クライアントが両側に書き込みます。etcdのデータは2通りに分かれるでしょうか。
# With the default of one second, the leader would step down in the second that follows its isolation.
world: {kube: false, members: 3, etcd_flags: --election-timeout=20000 --heartbeat-interval=1000}
setup:
- etcdctl put /owner alice
expressions:
  # Whether `bob` has reached a leader's log.
  logged: etcd_requests.exists(r, r.target == "/owner bob" && "append" in r.stages)
  elected: members.filter(m, m.role == "leader" && m.term > members[0].term)
  # The revision of the last other value before `carol`.
  replaced: >-
    [history("/owner").filter(v, v.text != "carol" && v.mod_revision < was.carol)]
    .map(before, before[size(before) - 1].mod_revision)[0]
steps:
- title: {en: "What if the leader is cut off?", ko: "리더가 고립되면 어떻게 될까요?", ja: 孤立したリーダーへの書き込み}
  text:
    en: Each member records writes as *entries* in its *Raft log*. An entry is *committed*, or final, once a quorum has it. Now a *network partition* cuts the leader, m1, off from the others. Clients can still reach it.
    ko: 각 멤버는 쓰기를 *Raft 로그*에 *항목*(entry)으로 기록합니다. 항목은 쿼럼이 저장하면 *커밋*, 즉 확정됩니다. 이제 *네트워크 파티션*으로 리더인 m1 멤버가 나머지와 끊깁니다. 클라이언트는 계속 접속할 수 있습니다.
    ja: 各メンバーは、書き込みを*Raftログ*に*エントリ*として記録します。エントリは、過半数が保存すると*コミット*(確定)されます。ここで*ネットワーク分断*が起き、リーダーのm1がほかのメンバーから切り離されます。クライアントは引き続き接続できます。
  stage: {view: raft}
  freeze: true
  sequence: true
  predict:
    question:
      en: m1 has not noticed yet. What does it do with a write?
      ko: 아직 파티션을 모르는 m1 멤버는 쓰기를 어떻게 처리할까요?
      ja: まだ分断に気付いていないm1は、書き込みをどうするでしょうか。
    options:
    - {en: "Responds `OK`, and replicates it later", ko: "`OK` 응답 후 나중에 복제함", ja: "`OK`を返し、あとで複製する"}
    - {en: "Logs it, but cannot commit it", ko: 로그에 추가하지만 커밋하지 못함, ja: ログに追加するが、コミットできない}
    - {en: Rejects it at once, ko: 즉시 거부함, ja: すぐに拒否する}
    right: 2
    why:
      en: A leader appends the entry first, and then waits for a quorum. `bob` reached no follower, so etcdctl timed out.
      ko: 리더는 항목을 먼저 추가한 뒤 쿼럼을 기다립니다. `bob` 항목이 어느 팔로워에도 닿지 않아 etcdctl은 타임아웃되었습니다.
      ja: リーダーは先にエントリを追加し、それからクォーラムを待ちます。`bob`はどのフォロワーにも届かず、etcdctlはタイムアウトしました。
  actions:
  - control: {fault: isolate, member: m1}
    text: {en: "Select m1 in the picture, and press Isolate", ko: 그림에서 m1 멤버를 선택하고 ‘격리’를 누르세요, ja: 図でm1を選択し、「隔離」を押してください}
  - run: etcdctl put /owner bob
    fails: true
    cel: <<logged>> && new_etcd_requests.exists(r, r.target == "/owner bob" && !(r.status in ["", "OK"]))
  keep:
  - &no-bob
    text: {en: "`bob` is not committed", ko: "`bob` 값이 커밋되지 않음", ja: "`bob`がコミットされていない"}
    cel: history("/owner").all(v, v.text != "bob")
    lost:
      en: m1 still reached a quorum, so `bob` was committed. Isolate m1 first.
      ko: m1 멤버가 쿼럼과 연결되어 있어 `bob` 값이 커밋되었습니다. m1 멤버부터 격리하세요.
      ja: m1が過半数と通信できたため、`bob`がコミットされました。先にm1を隔離してください。
  - text: {en: m1 leads until it gets `bob`, ko: "`bob` 값을 받을 때까지 m1 멤버가 리더임", ja: "`bob`を受け取るまでm1がリーダーである"}
    cel: members[0].role == "leader" || <<logged>>
    lost:
      en: m1 is no longer the leader, so it cannot add `bob` to its log.
      ko: m1 멤버가 더 이상 리더가 아니어서 `bob` 항목을 로그에 추가할 수 없습니다.
      ja: m1はリーダーではなくなったため、`bob`をログに追加できません。
  - &running
    text: {en: All three members are running, ko: 멤버 3개가 모두 실행 중임, ja: 3台すべてが稼働している}
    cel: members.all(m, m.role != "stopped")
    lost: {en: "A member has stopped, and this step needs all three.", ko: 멤버가 중지되었습니다. 여기서는 3개가 모두 필요합니다., ja: メンバーが停止しました。このステップには3台すべてが必要です。}
  - &history
    text: {en: "`/owner` keeps its history", ko: "`/owner` 키의 이력이 유지됨", ja: "`/owner`の履歴が残っている"}
    cel: key("/owner") != null && key("/owner").version == size(history("/owner")) && history("/owner")[0].text == "alice"
    lost:
      en: "`/owner` has been deleted, or its history has been compacted."
      ko: "`/owner` 키가 삭제되었거나 이력이 컴팩션되었습니다."
      ja: "`/owner`が削除されたか、履歴がコンパクションされました。"
  claims: ['key("/owner").text != "bob"']
  evidence: {part: logs}
- title: {en: What does the other side do?, ko: 반대쪽에서는 어떻게 될까요?, ja: 反対側で起きること}
  text:
    en: A follower that stops hearing from the leader starts an election. By default it waits 1 to 2 seconds; here, 20 times as long. The winner leads a new, higher-numbered *term*.
    ko: 리더의 메시지가 끊긴 팔로워는 리더 선출을 시작합니다. 기본 설정에서는 1~2초를 기다리지만 여기서는 20배로 늘렸습니다. 선출된 리더는 번호가 더 큰 새 *임기*(term)를 시작합니다.
    ja: リーダーからの連絡が途絶えたフォロワーは、リーダー選出を始めます。待ち時間はデフォルトで1〜2秒ですが、ここでは20倍です。選ばれたリーダーは、番号がより大きい新しい*任期*(term)を始めます。
  stage: {view: raft}
  freeze: true
  sequence: true
  remember: {term: 'members[0].term'}
  actions:
  - wait: <<elected>> != []
    text: {en: Watch the election, ko: 리더 선출을 지켜보세요, ja: リーダー選出の様子を見てください}
    hints:
    - en: The link between m2 and m3 must work.
      ko: m2, m3 멤버 사이의 링크는 연결되어 있어야 합니다.
      ja: m2とm3の間のリンクは、つながっている必要があります。
  - find: {member: '{<<elected>>[0].name}'}
    text:
      en: Select the leader that can commit a write
      ko: 쓰기를 커밋할 수 있는 리더를 선택하세요
      ja: 書き込みをコミットできるリーダーを選択してください
    hints:
    - en: It needs a follower to make a quorum. Its term is the higher one.
      ko: 쿼럼이 되려면 팔로워가 필요합니다. 임기가 더 높은 쪽입니다.
      ja: クォーラムにはフォロワーが必要です。任期が新しいほうです。
    wrong:
    - find: {member: m1}
      why:
        en: m1 won the previous term, but it reaches no follower. One of three is not a quorum.
        ko: m1 멤버는 이전 임기에 선출되었지만 어느 팔로워에도 닿지 못합니다. 3개 중 1개는 쿼럼이 아닙니다.
        ja: m1は前の任期に選出されましたが、どのフォロワーとも通信できません。3台中1台ではクォーラムになりません。
    - find: {member: '{members.filter(m, m.name != "m1" && m.role != "leader")[0].name}'}
      why:
        en: That is a follower. It forwards writes to its leader.
        ko: 이 멤버는 팔로워입니다. 쓰기를 받으면 리더에 전달합니다.
        ja: これはフォロワーです。受け取った書き込みは、リーダーに転送します。
  - goal: key("/owner").text == "carol"
    text:
      en: With `--endpoints=127.0.0.1:32379`, set `/owner` to `carol` on the majority side
      ko: "`--endpoints=127.0.0.1:32379` 플래그로 과반수 쪽에 접속해 `/owner` 키에 `carol` 값을 쓰세요"
      ja: "`--endpoints=127.0.0.1:32379`で多数派の側に接続し、`/owner`に`carol`を書き込んでください"
    hints:
    - en: "`etcdctl --endpoints=127.0.0.1:32379 put /owner carol`"
      ko: "`etcdctl --endpoints=127.0.0.1:32379 put /owner carol`"
      ja: "`etcdctl --endpoints=127.0.0.1:32379 put /owner carol`"
    solution: [etcdctl --endpoints=127.0.0.1:32379 put /owner carol]
  keep:
  - *no-bob
  - *running
  - *history
  - text: {en: m1 stays isolated, ko: m1 멤버가 계속 격리되어 있음, ja: m1が隔離されたままである}
    cel: members[0].term <= was.term
    lost: {en: m1 has reached another member again., ko: m1 멤버가 다른 멤버와 다시 연결되었습니다., ja: m1がほかのメンバーと再びつながりました。}
  advice:
  - when: last_command.exists(c, c.line.contains("carol") && !c.line.matches("[23]2379") && c.output.contains("deadline"))
    text:
      en: That write went to m1, which is cut off. Add the `--endpoints` flag.
      ko: 그 쓰기는 고립된 m1에 전달되었습니다. `--endpoints` 플래그를 붙이세요.
      ja: その書き込みは、孤立したm1に送られました。`--endpoints`フラグを付けてください。
  claims: ['members[0].revision < revision', 'key("/owner").text == "carol"']
  evidence: {part: logs}
  after:
    en: Two members can call themselves leader until the old one notices and steps down. Only one side has a quorum, so only one side commits.
    ko: 이전 리더가 상황을 알고 물러날 때까지는 리더가 둘일 수 있습니다. 그래도 쿼럼은 한쪽에만 있으므로 커밋도 한쪽에서만 됩니다.
    ja: 古いリーダーが気付いて退くまでは、2台がリーダーを名乗ることがあります。それでもクォーラムは片側にしかなく、コミットできるのも片側だけです。
- title: {en: Which log wins?, ko: 어느 로그가 남을까요?, ja: どちらのログが残るか}
  text:
    en: The two sides now have different entries at the same position of the log. A dashed border means that an entry is not committed.
    ko: 이제 양쪽 로그의 같은 위치에 서로 다른 항목이 있습니다. 테두리가 점선인 항목은 커밋되지 않은 항목입니다.
    ja: 両側のログには、同じ位置に異なるエントリがあります。枠が破線のエントリは、コミットされていません。
  stage: {view: raft}
  freeze: true
  sequence: true
  actions:
  - control: {fault: reconnect, member: m1}
    text:
      en: Select m1, press Reconnect, and watch the logs
      ko: m1 멤버를 선택하고 ‘다시 연결’을 누른 뒤 로그를 지켜보세요
      ja: m1を選択して「再接続」を押し、ログを見てください
    cel: members.all(m, m.role in ["leader", "follower"] && m.term == members[0].term && m.applied == members[0].applied)
  keep:
  - *no-bob
  - *running
  - *history
  claims: ['members[0].revision == revision', 'history("/owner").all(v, v.text != "bob")']
  evidence: {part: logs}
  after:
    en: Raft never merges logs. m1 follows the leader of the higher term, whose entry overwrote `bob`.
    ko: Raft는 로그를 병합하지 않습니다. m1 멤버는 임기가 더 높은 리더를 따르고, `bob` 항목을 그 리더의 항목으로 덮어썼습니다.
    ja: Raftはログをマージしません。m1は任期が新しいリーダーに従い、`bob`をそのリーダーのエントリで上書きしました。
- title: {en: Was a write lost?, ko: 쓰기가 유실된 걸까요?, ja: 書き込みは失われたのか}
  text:
    en: You sent `bob` and then `carol`. The key's history shows every value that a client could have read.
    ko: "`bob`, `carol` 순서로 값을 보냈습니다. 키의 이력에는 클라이언트가 읽을 수 있었던 값이 모두 있습니다."
    ja: "`bob`、`carol`の順に値を送りました。キーの履歴には、クライアントが読めた値がすべて残っています。"
  stage: {view: keys, key: /owner}
  remember:
    carol: >-
      [history("/owner").filter(v, v.text == "carol")].map(all, all[size(all) - 1].mod_revision)[0]
  actions:
  - find: {key: /owner, revision: '{<<replaced>>}'}
    text:
      en: Select the revision that `carol` replaced
      ko: "`carol` 값이 대체한 리비전을 선택하세요"
      ja: "`carol`に置き換えられたリビジョンを選択してください"
    hints:
    - en: Find `carol`, and go back to the last different value.
      ko: "`carol` 값을 찾은 뒤, 그 앞에서 가장 가까운 다른 값을 찾으세요."
      ja: "`carol`を見つけ、その直前の異なる値まで戻ってください。"
    wrong:
    - find: {key: /owner, revision: '{was.carol}'}
      why:
        en: That revision holds `carol` itself. Look for the value that the key had before.
        ko: 이 리비전의 값이 바로 `carol`입니다. 그 전에 있던 값을 찾으세요.
        ja: このリビジョンの値は`carol`そのものです。その前の値を探してください。
    # `alice`, if another write followed it. Otherwise this is `carol` again, which has the reason above.
    - find: {key: /owner, revision: '{string((history("/owner").map(v, v.mod_revision).filter(r, r < <<replaced>>) + [was.carol])[0])}'}
      why:
        en: That is the first value, but another one came before the latest `carol`.
        ko: 첫 번째 값이지만, 이 값과 마지막 `carol` 값 사이에 다른 쓰기가 있었습니다.
        ja: それは最初の値ですが、最後の`carol`との間に別の書き込みがあります。
  keep: [*no-bob, *history]
  claims:
  - key("/owner", selected.revision).text != "carol"
  - history("/owner").filter(v, v.mod_revision > selected.revision)[0].text == "carol"
  - history("/owner").all(v, v.text != "bob")
  evidence:
    key: /owner
    revision: '{history("/owner").filter(v, v.mod_revision > selected.revision)[0].mod_revision}'
    part: diff
  after:
    en: "`carol` directly follows `{key(\"/owner\", selected.revision).text}`. Only committed entries get a revision, so nobody could read `bob`. It never got an `OK`, so no acknowledged write was lost."
    ko: "`{key(\"/owner\", selected.revision).text}` 바로 다음이 `carol`입니다. 리비전은 커밋된 항목에만 붙으므로 `bob` 값은 아무도 읽을 수 없었습니다. `OK` 응답도 받지 못했으므로, 성공 응답을 받은 쓰기는 모두 남았습니다."
    ja: "`{key(\"/owner\", selected.revision).text}`の次は`carol`です。リビジョンが付くのはコミット済みのエントリだけで、`bob`は誰にも読めませんでした。`OK`も返っていないため、成功応答済みの書き込みはすべて残っています。"
also:
# Another value comes between `alice` and `carol`.
- step: 2
  moves: [etcdctl --endpoints=127.0.0.1:22379 put /owner carl, etcdctl --endpoints=127.0.0.1:22379 put /owner carol]
refused:
# Another member is isolated.
- {step: 1, keep: 1, moves: [{fault: isolate, member: m2}, etcdctl put /owner bob]}
# Before the partition, m1 has a quorum.
- {step: 1, keep: 1, moves: [etcdctl put /owner bob]}
# The default endpoint is the isolated m1.
- {step: 2, goal: 3, moves: [etcdctl put /owner carol]}
