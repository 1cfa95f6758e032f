format: 1
id: partitioned-leader
title: {en: A partitioned leader, ko: 네트워크에서 고립된 리더, ja: 分断されたリーダー}
track: replication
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
- title: {en: Can a leader write alone?, ko: 리더 혼자서 쓸 수 있을까요?, ja: 孤立したリーダーへの書き込み}
  text:
    en: A *network partition* cuts the links between members. Clients can still reach the leader, m1.
    ko: "*네트워크 파티션*으로 멤버 사이의 링크가 끊깁니다. 클라이언트는 리더인 m1에 계속 접속할 수 있습니다."
    ja: "*ネットワーク分断*で、メンバー間のリンクが切れます。クライアントは、リーダーのm1に引き続き接続できます。"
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
    text: {en: Isolate m1, ko: m1 멤버를 격리하세요, ja: m1を隔離してください}
  - run: etcdctl put /owner bob
    fails: true
    cel: <<logged>> && new_etcd_requests.exists(r, r.target == "/owner bob" && !(r.status in ["", "OK"]))
  keep:
  - &no-bob
    text: {en: "`bob` is not committed", ko: "`bob` 값이 커밋되지 않음", ja: "`bob`がコミットされていない"}
    cel: history("/owner").all(v, v.text != "bob")
    lost: {en: "`bob` reached a quorum, and was committed.", ko: "`bob` 값이 쿼럼에 전달되어 커밋되었습니다.", ja: "`bob`がクォーラムに届き、コミットされました。"}
  - text: {en: m1 leads until it gets `bob`, ko: "`bob` 값을 받을 때까지 m1 멤버가 리더임", ja: "`bob`を受け取るまでm1がリーダーである"}
    cel: members[0].role == "leader" || <<logged>>
    lost:
      en: m1 is no longer the leader, so it cannot add `bob` to its log.
      ko: m1 멤버가 더 이상 리더가 아니어서 `bob` 항목을 로그에 추가할 수 없습니다.
      ja: m1はリーダーではなくなったため、`bob`をログに追加できません。
  - &running
    text: {en: All three members are running, ko: 멤버 3개가 모두 실행 중임, ja: 3台すべてが稼働している}
    cel: members.all(m, m.role != "stopped")
    lost: {en: "A member has stopped, and this step needs all three.", ko: 멤버가 중지되었습니다. 이 스텝에는 3개가 모두 필요합니다., ja: メンバーが停止しました。このステップには3台すべてが必要です。}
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
    en: A follower that stops hearing from the leader starts an election. By default it waits 1 to 2 seconds; here, 20 times as long.
    ko: 리더의 메시지가 끊긴 팔로워는 리더 선출을 시작합니다. 기본 설정에서는 1~2초를 기다리지만 여기서는 20배로 늘렸습니다.
    ja: リーダーからの連絡が途絶えたフォロワーは、リーダー選出を始めます。待ち時間はデフォルトで1〜2秒ですが、ここでは20倍にしてあります。
  stage: {view: raft}
  freeze: true
  sequence: true
  remember: {term: 'members[0].term'}
  actions:
  - wait: <<elected>> != []
    text: {en: Watch the election, ko: 리더 선출을 지켜보세요, ja: リーダー選出の様子を見てください}
    unmet:
      en: If you have cut the link between m2 and m3, restore it.
      ko: m2, m3 멤버 사이의 링크를 끊었다면 다시 연결하세요.
      ja: m2とm3の間のリンクを切断した場合は、つなぎ直してください。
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
    - en: Without that flag, etcdctl connects to m1.
      ko: 이 플래그가 없으면 etcdctl은 m1에 접속합니다.
      ja: このフラグがないと、etcdctlはm1に接続します。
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
  claims: ['members[0].revision < revision', 'key("/owner").text == "carol"']
  evidence: {part: logs}
  after:
    en: Two members can call themselves leader until the old one notices and steps down. Only one side has a quorum, so only one side commits.
    ko: 이전 리더가 상황을 알고 물러날 때까지는 리더가 둘일 수 있습니다. 그래도 쿼럼은 한쪽에만 있으므로 커밋도 한쪽에서만 됩니다.
    ja: 古いリーダーが気付いて退くまでは、2台がリーダーを名乗ることがあります。それでもクォーラムは片側にしかなく、コミットできるのも片側だけです。
- title: {en: Which log wins?, ko: 어느 로그가 남을까요?, ja: どちらのログが残るか}
  text:
    en: The two sides now have different entries at the same position, or index, of the log.
    ko: 이제 양쪽 로그의 같은 위치(인덱스)에 서로 다른 항목이 있습니다.
    ja: 両側のログには、同じ位置(番号)に異なるエントリがあります。
  stage: {view: raft}
  freeze: true
  sequence: true
  actions:
  - find: {member: m1}
    text:
      en: Committed entries are final. Select the member that must give up an entry.
      ko: 커밋된 항목은 바뀌지 않습니다. 항목을 포기해야 하는 멤버를 선택하세요.
      ja: コミット済みのエントリは変わりません。エントリを捨てることになるメンバーを選択してください。
    hints:
    - en: An entry with a dashed border is not committed.
      ko: 테두리가 점선인 항목은 커밋되지 않은 항목입니다.
      ja: 枠が破線のエントリは、コミットされていません。
    wrong:
    - find: [{member: m2}, {member: m3}]
      why:
        en: This member is on the majority side, whose entries are committed.
        ko: 이 멤버는 과반수 쪽에 있고, 그쪽의 항목은 커밋되었습니다.
        ja: このメンバーは多数派の側にあり、そのエントリはコミット済みです。
  - control: {fault: reconnect, member: m1}
    text:
      en: End the partition, and watch the logs
      ko: 파티션을 끝내고 로그를 지켜보세요
      ja: 分断を解消し、ログを見てください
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
        en: That is the first value, but the key was written again between it and the latest `carol`.
        ko: 첫 번째 값이지만, 이 값과 마지막 `carol` 값 사이에 다른 쓰기가 있었습니다.
        ja: それは最初の値ですが、最後の`carol`との間に別の書き込みがあります。
    unmet:
      en: Start at the latest `carol`, and go back to the nearest different value.
      ko: 마지막 `carol` 값에서 거슬러 올라가 가장 가까운 다른 값을 찾으세요.
      ja: 最後の`carol`からさかのぼり、最も近い異なる値を探してください。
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
# Before the partition, m1 has a quorum.
- {step: 1, keep: 1, moves: [etcdctl put /owner bob]}
# The default endpoint is the isolated m1.
- {step: 2, goal: 3, moves: [etcdctl put /owner carol]}
