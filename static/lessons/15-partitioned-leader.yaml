format: 1
id: partitioned-leader
title: {en: A partitioned leader, ko: 고립된 리더, ja: 分断されたリーダー}
track: replication
focused: true
builds_on: [leader]
teaches: [raft-log, term, append, log-entry, commit, partition, heartbeat]
minutes: 7
question:
  en: If the network splits, do you get two versions of the data?
  ko: 네트워크가 갈라지면 데이터도 둘로 나뉠까요?
  ja: ネットワークが分断されると、データも2つに分かれる？
# With the default of one second, the leader would step down in the second that follows its isolation.
world: {kube: false, members: 3, etcd_flags: --election-timeout=10000 --heartbeat-interval=1000}
expressions:
  # Whether `blue` has reached a leader's log.
  logged: etcd_requests.exists(r, r.target == "/color blue" && "append" in r.stages)
  elected: members.filter(m, m.role == "leader" && m.term > members[0].term)
steps:
- title: {en: When is a write final?, ko: 쓰기는 언제 확정될까요?, ja: 書き込みはいつ確定するか}
  text:
    en: |-
      The members agree by a method called Raft. This view shows each member's *Raft log*, its list of writes. Each election begins a numbered *term*.

      Kubernetes is off, so you write with `etcdctl put KEY VALUE`.
    ko: |-
      멤버들은 Raft라는 알고리즘으로 합의합니다. 이 화면은 각 멤버의 쓰기 목록인 *Raft 로그*를 보여 줍니다. 리더 선출마다 번호가 붙은 새 *임기*(term)가 시작됩니다.

      여기서는 쿠버네티스 없이 `etcdctl put KEY VALUE` 명령으로 씁니다.
    ja: |-
      メンバーはRaftというアルゴリズムで合意します。この画面は、各メンバーの書き込みの一覧である*Raftログ*を示します。リーダー選出のたびに、番号付きの新しい*任期*(term)が始まります。

      ここではKubernetesを使わず、`etcdctl put KEY VALUE`で書き込みます。
  stage: &raft {view: raft}
  actions:
  - goal: key("/color").text == "red"
    text: {en: Set the shop's `/color` to `red`, ko: 상점의 `/color` 키에 `red` 값을 쓰세요, ja: ショップの`/color`に`red`を書き込んでください}
    hints:
    - {en: "`etcdctl put /color red`", ko: "`etcdctl put /color red`", ja: "`etcdctl put /color red`"}
    solution: &red [etcdctl put /color red]
    taps: [{text: {en: Write `red`, ko: "`red` 쓰기", ja: "`red`を書き込む"}, moves: *red}]
  keep:
  - &running
    text: {en: All three members are running, ko: 멤버 3개가 모두 실행 중임, ja: 3台のメンバーがすべて動いている}
    cel: members.all(m, m.role != "stopped")
    lost:
      en: A member has stopped, and this step needs all three.
      ko: 멤버가 중지되었습니다. 여기서는 3개가 모두 필요합니다.
      ja: メンバーが停止しました。このステップには3台すべてが必要です。
  - text: {en: m1 stays the leader, ko: m1 멤버가 계속 리더임, ja: m1がリーダーのままである}
    cel: leader == "m1" && raft.isolated == []
    lost:
      en: It has been replaced, or a member has been isolated.
      ko: 리더가 바뀌었거나 멤버가 격리되었습니다.
      ja: リーダーが交代したか、メンバーが隔離されました。
  - &no-blue
    text: {en: "`blue` is not stored", ko: "`blue` 값이 저장되지 않음", ja: "`blue`が保存されていない"}
    cel: history("/color").all(v, v.text != "blue")
    lost:
      en: That write came while m1 still reached a quorum.
      ko: m1 멤버가 아직 쿼럼과 연결되어 있을 때 쓰기를 했습니다.
      ja: m1がまだクォーラムとつながっている間に、書き込みました。
  advice:
  - when: key("/color") == null && key("color") != null
    text: {en: "The key starts with a slash: `/color`.", ko: 키는 `/color`처럼 슬래시로 시작합니다., ja: キーは`/color`のように、スラッシュで始まります。}
  evidence: &logs {part: logs}
  after:
    en: The leader had each member *append* your write, as one *log entry*. An entry is *committed*, or final, once a quorum has it.
    ko: 리더는 모든 멤버가 이 쓰기를 *로그 항목* 하나로 *추가*(append)하게 했습니다. 항목은 쿼럼에 도달하면 *커밋*, 즉 확정됩니다.
    ja: リーダーは、この書き込みを1つの*ログエントリ*として、各メンバーに*追加*(append)させました。エントリは、クォーラムに届くと*コミット*(確定)されます。
- title: {en: What if the leader is cut off?, ko: 리더가 고립되면 어떻게 될까요?, ja: 孤立したリーダーへの書き込み}
  text:
    en: A *network partition* cuts members off from each other. Even the leader's regular signal, its *heartbeat*, is lost. Clients can still reach every member.
    ko: "*네트워크 파티션*이 생기면 멤버끼리 연결이 끊깁니다. 리더가 주기적으로 보내는 생존 신호인 *하트비트*도 전달되지 않습니다. 클라이언트는 여전히 모든 멤버에 접속할 수 있습니다."
    ja: "*ネットワーク分断*が起きると、メンバー同士が通信できなくなります。リーダーが定期的に送る生存確認の*ハートビート*も届きません。クライアントからは、どのメンバーにも接続できます。"
  stage: *raft
  freeze: true
  predict:
    question:
      en: The leader is cut off, and has not noticed yet. What does it do with a write?
      ko: 리더가 고립되었지만 아직 모릅니다. 쓰기를 받으면 어떻게 할까요?
      ja: リーダーは孤立したことに、まだ気付いていません。書き込みをどう処理するでしょうか。
    options:
    - {en: Responds `OK`, ko: "`OK` 응답을 보냄", ja: "`OK`を返す"}
    - {en: Rejects it at once, ko: 즉시 거부함, ja: すぐに拒否する}
    - {en: "Logs it, but cannot commit it", ko: 로그에 추가하지만 커밋하지 못함, ja: ログに追加するが、コミットできない}
    right: 3
    why:
      en: Only m1 has `blue`, in an entry with a dashed border. It waited for a quorum until etcdctl timed out.
      ko: "`blue` 값은 m1에만 있고, 그 항목은 테두리가 점선입니다. 쿼럼을 기다리는 사이에 etcdctl이 타임아웃되었습니다."
      ja: "`blue`を持つのはm1だけで、そのエントリは枠が破線です。クォーラムを待つ間に、etcdctlがタイムアウトしました。"
  actions:
  - goal: raft.isolated == ["m1"]
    text:
      en: Isolate the leader. Select a member to see what you can do to it
      ko: 리더를 격리하세요. 멤버를 선택하면 할 수 있는 동작이 나옵니다
      ja: リーダーを隔離してください。メンバーを選択すると、できる操作が表示されます
    caption: {en: The leader is cut off from the others., ko: 리더가 다른 멤버와 끊어집니다., ja: リーダーがほかのメンバーから切り離されます。}
    hints:
    - {en: "Select m1 in the picture, and press Isolate", ko: 그림에서 m1 멤버를 선택하고 ‘격리’를 누르세요, ja: 図でm1を選択し、「隔離」を押してください}
    solution: [&isolate {fault: isolate, member: m1}]
  - goal: <<logged>> && new_etcd_requests.exists(r, r.target == "/color blue" && !(r.status in ["", "OK"]))
    text:
      en: Try to set `/color` to `blue`, and wait
      ko: "`/color` 키에 `blue` 값을 써 보고, 결과를 기다리세요"
      ja: "`/color`への`blue`の書き込みを試し、結果を待ってください"
    hints:
    - {en: "`etcdctl put /color blue`", ko: "`etcdctl put /color blue`", ja: "`etcdctl put /color blue`"}
    solution: &blue [etcdctl put /color blue]
    taps: [{text: {en: Write `blue`, ko: "`blue` 쓰기", ja: "`blue`を書き込む"}, moves: *blue}]
  keep:
  - *no-blue
  - text: {en: m1 leads until it gets `blue`, ko: "`blue` 값을 받을 때까지 m1 멤버가 리더임", ja: "`blue`を受け取るまでm1がリーダーである"}
    cel: members[0].role == "leader" || <<logged>>
    lost:
      en: m1 no longer leads. A leader that is left alone soon gives up.
      ko: m1 멤버가 더 이상 리더가 아닙니다. 혼자 남은 리더는 곧 물러납니다.
      ja: m1は、もうリーダーではありません。孤立したリーダーは、まもなく退任します。
  - *running
  advice:
  - when: raft.isolated.exists(name, name != "m1")
    text:
      en: That is a follower. Select it, and press Reconnect.
      ko: 그 멤버는 팔로워입니다. 선택한 뒤 ‘다시 연결’을 누르세요.
      ja: それはフォロワーです。選択して「再接続」を押してください。
  claims: ['key("/color").text != "blue"']
  evidence: *logs
- title: {en: What does the other side do?, ko: 반대쪽에서는 어떻게 될까요?, ja: 反対側で起きること}
  text:
    en: |-
      The followers hear nothing from the leader, so they start an election. Here they wait ten times longer than usual.

      etcdctl talks to m1, unless you add another address. For m3, add `--endpoints=127.0.0.1:32379`.
    ko: |-
      리더의 메시지를 받지 못한 팔로워들은 리더 선출을 시작합니다. 여기서는 평소보다 10배 오래 기다립니다.

      etcdctl은 따로 주소를 주지 않으면 m1에 접속합니다. m3에 접속하려면 `--endpoints=127.0.0.1:32379` 플래그를 붙이세요.
    ja: |-
      リーダーからの連絡が途絶えたフォロワーは、リーダー選出を始めます。ここでは、通常の10倍の時間を待ちます。

      etcdctlは、アドレスを指定しなければm1に接続します。m3に接続するには、`--endpoints=127.0.0.1:32379`を付けます。
  stage: *raft
  freeze: true
  sequence: true
  remember: {term: 'members[0].term'}
  actions:
  - wait: <<elected>> != []
    text: {en: Watch the election, ko: 리더 선출을 지켜보세요, ja: リーダー選出の様子を見てください}
  - goal: key("/color").text == "green"
    text:
      en: Set `/color` to `green`, on the side that can commit
      ko: 커밋할 수 있는 쪽에서 `/color` 키에 `green` 값을 쓰세요
      ja: コミットできる側で、`/color`に`green`を書き込んでください
    hints:
    - en: "`etcdctl --endpoints=127.0.0.1:32379 put /color green`"
      ko: "`etcdctl --endpoints=127.0.0.1:32379 put /color green`"
      ja: "`etcdctl --endpoints=127.0.0.1:32379 put /color green`"
    solution: &green [etcdctl --endpoints=127.0.0.1:32379 put /color green]
    taps: [{text: {en: Write through m3, ko: m3에 쓰기, ja: m3経由で書き込む}, moves: *green}]
  keep:
  - *running
  - text: {en: Only m1 is isolated, ko: m1 멤버만 격리되어 있음, ja: m1だけが隔離されている}
    cel: members[0].term <= was.term && raft.isolated == ["m1"]
    lost: {en: The partition has changed., ko: 파티션이 바뀌었습니다., ja: 分断の状態が変わりました。}
  advice:
  - when: last_command.exists(c, c.line.contains(" put ") && !c.line.matches("[23]2379") && c.output.contains("deadline"))
    text:
      en: That write went to m1, which is cut off. Add the `--endpoints` flag.
      ko: 그 쓰기는 고립된 m1에 전달되었습니다. `--endpoints` 플래그를 붙이세요.
      ja: その書き込みは、孤立したm1に送られました。`--endpoints`フラグを付けてください。
  claims: ['members[0].revision < revision', 'key("/color").text == "green"']
  evidence: *logs
  after:
    en: Two of three are a quorum, so this side commits, in a new term. Only one side can have a quorum.
    ko: 3개 중 2개면 쿼럼을 충족하므로 이쪽은 새 임기에서 커밋합니다. 쿼럼은 한쪽에만 생길 수 있습니다.
    ja: 3台中2台でクォーラムを満たすので、こちら側は新しい任期でコミットできます。クォーラムを満たせるのは、片側だけです。
- title: {en: Which log wins?, ko: 어느 로그가 남을까요?, ja: どちらのログが残るか}
  text:
    en: The two sides now have different entries at the same position.
    ko: 이제 양쪽 로그의 같은 위치에 서로 다른 항목이 있습니다.
    ja: 両側のログの同じ位置に、異なるエントリが入りました。
  stage: *raft
  freeze: true
  predict:
    question:
      en: When the partition ends, what happens to `blue`?
      ko: 파티션이 복구되면 `blue` 항목은 어떻게 될까요?
      ja: 分断が解消すると、`blue`はどうなるでしょうか。
    options:
    - {en: It is overwritten, ko: 덮어써서 사라짐, ja: 上書きされて消える}
    - {en: It is committed after `green`, ko: "`green` 다음에 커밋됨", ja: "`green`の後にコミットされる"}
    right: 1
    why:
      en: Logs are never merged. m1 copies the leader of the higher term. `blue` never got an `OK`, so no successful write was lost.
      ko: 로그는 병합되지 않습니다. m1 멤버는 임기가 더 높은 리더의 로그를 따릅니다. `blue` 쓰기는 `OK` 응답을 받은 적이 없으므로, 성공한 쓰기는 하나도 잃지 않았습니다.
      ja: ログが統合されることはありません。m1は、任期の新しいリーダーのログに合わせます。`blue`には`OK`が返っていないので、成功した書き込みは失われていません。
  actions:
  - goal: raft.isolated == []
    text: {en: End the partition, ko: 파티션을 복구하세요, ja: 分断を解消してください}
    hints:
    - {en: "Select m1, and press Reconnect.", ko: m1 멤버를 선택하고 ‘다시 연결’을 누르세요., ja: m1を選択し、「再接続」を押してください。}
    solution: [{fault: reconnect, member: m1}]
  - wait: size(raft.in_sync) == 3 && members[0].revision == revision
    text: {en: Watch the log of m1, ko: m1의 로그를 지켜보세요, ja: m1のログを見てください}
  keep: [*running, *no-blue]
  claims: ['history("/color").all(v, v.text != "blue")']
  evidence: *logs
also:
- {step: 3, moves: [etcdctl --endpoints=127.0.0.1:22379 put /color green]}
refused:
- {step: 1, goal: 1, moves: [etcdctl put color red]}
- {step: 2, goal: 1, moves: [{fault: isolate, member: m2}]}
# Before the partition, m1 has a quorum.
- {step: 2, keep: 1, moves: *blue}
# The default endpoint is the isolated m1.
- {step: 3, goal: 2, moves: [etcdctl put /color green]}
