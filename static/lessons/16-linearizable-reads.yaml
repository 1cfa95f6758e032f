format: 1
id: linearizable-reads
title: {en: Linearizable and serializable reads, ko: 선형화 가능 읽기와 직렬화 가능 읽기, ja: 線形化可能な読み込みと直列化可能な読み込み}
track: replication
minutes: 10
question:
  en: Every etcd member has a copy of the data. Does a read from a follower risk an old value?
  ko: etcd 멤버는 모두 데이터의 사본을 가지고 있습니다. 팔로워에서 읽으면 오래된 값이 나올 수 있을까요?
  ja: etcdのメンバーは、どれもデータのコピーを持っています。フォロワーから読むと、古い値が返ることがあるでしょうか。
world: {kube: false, members: 3}
setup:
- etcdctl put /color blue
steps:
# 1: a read from a follower
- text:
    en: >-
      The key `/color` has the value `{key("/color").text}`. {leader} is the leader.
      Read the key from the follower m3, which listens on port 32379, and follow the request in Overview.
    ko: >-
      `/color` 키의 값은 `{key("/color").text}`이고 리더는 {leader}입니다.
      32379번 포트를 사용하는 팔로워 m3에서 이 키를 읽고, ‘개요’ 보기에서 요청을 따라가 보세요.
    ja: >-
      キー`/color`の値は`{key("/color").text}`で、リーダーは{leader}です。ポート32379で待ち受けるフォロワーm3からこのキーを読み、「概要」ビューでリクエストを追ってください。
  stage: {view: overview}
  predict:
    question:
      en: How does a follower serve `etcdctl get` by default?
      ko: 팔로워는 기본적으로 `etcdctl get` 요청을 어떻게 처리할까요?
      ja: デフォルトでは、フォロワーは`etcdctl get`をどのように処理するでしょうか。
    options:
    - en: It checks with the leader, then reads its own copy
      ko: 리더에 확인한 뒤 자신의 사본을 읽음
      ja: リーダーに確認してから、自分のコピーを読む
    - en: It reads its own copy at once, without any messages
      ko: 메시지를 주고받지 않고 자신의 사본을 바로 읽음
      ja: メッセージを送らず、すぐに自分のコピーを読む
    - en: It forwards the read, and the leader returns the value
      ko: 읽기를 리더에 전달하고 리더가 값을 반환함
      ja: 読み込みを転送し、リーダーが値を返す
    - en: It adds the read to the Raft log, like a write
      ko: 쓰기처럼 읽기도 Raft 로그에 추가함
      ja: 書き込みと同様に、Raftログに追加する
    right: 1
    why:
      en: >-
        m3 requests the leader's commit index, waits until it has applied that entry, and reads its own store.
        The leader first confirms with a quorum that it is still the leader. This exchange is *ReadIndex*.
      ko: >-
        m3 멤버는 리더에 커밋 인덱스를 요청하고, 그 항목까지 반영한 뒤 자신의 스토어를 읽습니다.
        리더는 응답하기 전에 자신이 아직 리더인지 쿼럼에 확인합니다. 이 절차가 *ReadIndex*입니다.
      ja: m3はリーダーにコミットインデックスを要求し、そのエントリまで反映してから自分のストアを読みます。リーダーは応答の前に、自分がまだリーダーであることをクォーラムに確認します。この手順が*ReadIndex*です。
  type: etcdctl --endpoints=127.0.0.1:32379 get /color
  goals:
  - text:
      en: Read `/color` from m3
      ko: m3에서 `/color` 키 읽기
      ja: m3から`/color`を読む
    # Ymx1ZQ== is "blue" in JSON output. The endpoint may have been set by an earlier command.
    cel: >-
      commands.exists(c, c.line.contains("32379"))
      && commands.exists(c, c.line.matches("get|range") && c.output.matches("blue|Ymx1ZQ=="))
    unmet:
      en: No command has read the value from port 32379.
      ko: 아직 32379번 포트에서 값을 읽지 않았습니다.
      ja: まだポート32379から値を読んでいません。
  after:
    en: >-
      etcd's default is a *linearizable read*. On any member, it reflects every write that was acknowledged before it started.
    ko: etcd의 기본값은 *선형화 가능 읽기*(linearizable read)입니다. 어느 멤버에서 읽어도 그 전에 성공한 쓰기가 모두 보입니다.
    ja: etcdのデフォルトは*線形化可能な読み込み*(linearizable read)です。どのメンバーから読んでも、それまでに成功した書き込みがすべて見えます。
  hints:
  - en: etcdctl connects to m1, on port 2379, unless you choose another endpoint.
    ko: 엔드포인트를 지정하지 않으면 etcdctl은 m1의 2379번 포트에 연결합니다.
    ja: エンドポイントを指定しない場合、etcdctlはm1のポート2379に接続します。
  - en: "`--endpoints` selects the member. `etcdctl member list` shows the addresses."
    ko: "`--endpoints` 플래그로 멤버를 선택합니다. 주소는 `etcdctl member list` 명령으로 확인할 수 있습니다."
    ja: "`--endpoints`でメンバーを選びます。アドレスは`etcdctl member list`で確認できます。"
  - en: "`etcdctl --endpoints=127.0.0.1:32379 get /color`"
    ko: "`etcdctl --endpoints=127.0.0.1:32379 get /color`"
    ja: "`etcdctl --endpoints=127.0.0.1:32379 get /color`"
# 2: the follower misses a write
- text:
    en: >-
      Make m3 miss a write. Click m3 and choose Isolate: it loses its links to the other members, but clients can still reach it.
      Then set `/color` to `green`.
    ko: >-
      m3 멤버가 쓰기를 놓치게 만들어 보세요. m3 멤버를 클릭하고 ‘격리’를 선택하면 다른 멤버와의 링크만 끊기고 클라이언트는 계속 접속할 수 있습니다.
      그다음 `/color` 키에 `green` 값을 쓰세요.
    ja: m3に書き込みが届かない状況を作ります。m3をクリックして「隔離」を選んでください。ほかのメンバーとのリンクは切れますが、クライアントからは接続できます。そのあと、`/color`に`green`を書き込んでください。
  stage: {view: raft}
  type: etcdctl put /color green
  goals:
  - text:
      en: Write `green` while m3 is running but isolated
      ko: m3 멤버가 실행 중이면서 격리된 동안 `green` 값 쓰기
      ja: m3を稼働させたまま隔離し、`green`を書き込む
    # m3 has lost its leader, and lacks at least as many entries as there were writes after "blue".
    cel: >-
      key("/color").text == "green"
      && members.exists(m, m.name == "m3" && m.role == "pre-candidate"
      && members.exists(l, l.role == "leader" && l.applied - m.applied >= key("/color").version - 1))
    unmet:
      en: Isolate m3 first, then write. If m3 has already received `green`, choose Restart step.
      ko: m3 멤버를 먼저 격리한 뒤에 쓰세요. m3 멤버가 이미 `green` 값을 받았다면 ‘단계 다시 시작’ 버튼을 누르세요.
      ja: 先にm3を隔離してから書き込んでください。m3がすでに`green`を受け取った場合は、「やり直す」を押してください。
  after:
    en: m1 and m2 are a quorum, so the write is committed. m3 still has the old value.
    ko: m1, m2 멤버만으로 쿼럼이 되므로 쓰기는 커밋됩니다. m3에는 이전 값이 남아 있습니다.
    ja: m1とm2でクォーラムを満たすため、書き込みはコミットされます。m3には古い値が残っています。
  hints:
  - en: Do not crash or pause m3. You will read from it in the next step.
    ko: m3 멤버를 강제 종료하거나 일시 정지하지 마세요. 곧 이 멤버에서 값을 읽습니다.
    ja: m3をクラッシュさせたり一時停止したりしないでください。次のステップでm3から読み込みます。
  - en: In the Raft view, click the circle of m3 to list its actions.
    ko: Raft 보기에서 m3 멤버의 원을 클릭하면 가능한 작업이 표시됩니다.
    ja: Raftビューでm3の円をクリックすると、操作の一覧が表示されます。
  - en: Choose Isolate on m3, then run `etcdctl put /color green`.
    ko: m3에서 ‘격리’를 선택한 다음 `etcdctl put /color green`
    ja: m3で「隔離」を選び、続けて`etcdctl put /color green`
# 3: a linearizable read from the isolated follower
- text:
    en: m3 is running, and its copy of `/color` is out of date. Repeat the read from m3 and wait for the result.
    ko: m3 멤버는 실행 중이지만 `/color` 키의 사본은 오래된 값입니다. m3에서 다시 읽고 결과를 기다려 보세요.
    ja: m3は稼働していますが、`/color`のコピーは古いままです。もう一度m3から読み、結果を待ってください。
  stage: {view: overview}
  predict:
    question:
      en: What does the default read from m3 return now?
      ko: 지금 m3에서 기본 방식으로 읽으면 어떤 결과가 나올까요?
      ja: いまm3からデフォルトの方法で読むと、何が返るでしょうか。
    options:
    - en: "`blue`, the value that m3 has"
      ko: "m3에 있는 값인 `blue`"
      ja: "m3が持っている値の`blue`"
    - en: "`green`, after a redirect to the leader"
      ko: "리더로 리디렉션된 뒤 `green`"
      ja: "リーダーにリダイレクトされて`green`"
    - en: A timeout error
      ko: 타임아웃 오류
      ja: タイムアウトエラー
    right: 3
    why:
      en: >-
        Without a leader, m3 cannot complete ReadIndex, so it cannot know whether its copy is current.
        etcd does not redirect clients, and etcdctl gives up after 5 seconds.
      ko: >-
        리더가 없으면 ReadIndex를 마칠 수 없어 m3 멤버는 자신의 사본이 최신인지 알 수 없습니다.
        etcd는 클라이언트를 리디렉션하지 않으며, etcdctl은 5초 뒤에 포기합니다.
      ja: リーダーがいないとReadIndexを完了できないため、m3には自分のコピーが最新かどうか分かりません。etcdはクライアントをリダイレクトせず、etcdctlは5秒後に諦めます。
  type: etcdctl --endpoints=127.0.0.1:32379 get /color
  fails: true
  goals:
  - text:
      en: Try a default read from the isolated m3
      ko: 격리된 m3에서 기본 방식으로 읽기 시도
      ja: 隔離したm3から、デフォルトの読み込みを試す
    cel: >-
      members.exists(m, m.name == "m3" && m.role == "pre-candidate")
      && commands.exists(c, c.line.matches("get|range") && c.output.matches("deadline exceeded|timed out"))
    unmet:
      en: Keep m3 isolated, read from port 32379 without other flags, and let the command finish.
      ko: m3 멤버를 격리한 채 다른 플래그 없이 32379번 포트에서 읽고, 명령이 끝날 때까지 기다리세요.
      ja: m3を隔離したまま、ほかのフラグを付けずにポート32379から読み、コマンドが終わるまで待ってください。
  after:
    en: A linearizable read fails rather than return an old value. Like a write, it needs a quorum.
    ko: 선형화 가능 읽기는 오래된 값을 반환하는 대신 실패합니다. 쓰기와 마찬가지로 쿼럼이 필요합니다.
    ja: 線形化可能な読み込みは、古い値を返す代わりに失敗します。書き込みと同じく、クォーラムが必要です。
  hints:
  - en: Use the same command as in the first step.
    ko: 처음에 실행한 명령을 그대로 사용하세요.
    ja: 最初のステップと同じコマンドを使ってください。
  - en: The command takes 5 seconds of virtual time. Do not interrupt it.
    ko: 이 명령은 가상 시간으로 5초가 걸립니다. 중단하지 마세요.
    ja: このコマンドは仮想時間で5秒かかります。中断しないでください。
  - en: "`etcdctl --endpoints=127.0.0.1:32379 get /color`"
    ko: "`etcdctl --endpoints=127.0.0.1:32379 get /color`"
    ja: "`etcdctl --endpoints=127.0.0.1:32379 get /color`"
# 4: a serializable read
- text:
    en: A *serializable read* skips ReadIndex. Send one to m3 with `--consistency=s`.
    ko: "*직렬화 가능 읽기*(serializable read)는 ReadIndex를 생략합니다. `--consistency=s` 플래그를 붙여 m3에서 읽어 보세요."
    ja: "*直列化可能な読み込み*(serializable read)はReadIndexを省略します。`--consistency=s`を付けてm3から読んでください。"
  stage: {view: overview}
  predict:
    question:
      en: What does the serializable read from m3 return?
      ko: m3에서 직렬화 가능 읽기를 하면 어떤 결과가 나올까요?
      ja: m3への直列化可能な読み込みでは、何が返るでしょうか。
    options:
    - en: "`blue`, with a warning that it may be stale"
      ko: "오래된 값일 수 있다는 경고와 함께 `blue`"
      ja: "古い可能性があるという警告付きで`blue`"
    - en: "`blue`, as an ordinary success"
      ko: "평소와 같은 성공 응답으로 `blue`"
      ja: "通常の成功として`blue`"
    - en: "`green`, because it is committed"
      ko: "이미 커밋된 값인 `green`"
      ja: "コミット済みの値である`green`"
    - en: An error, because m3 has no leader
      ko: m3에 리더가 없으므로 오류
      ja: m3にリーダーがいないためエラー
    right: 2
    why:
      en: >-
        m3 reads its own store and contacts no other member. The response has no warning.
        With `-w json`, its header shows a revision below the cluster's {revision}.
      ko: >-
        m3 멤버는 다른 멤버와 통신하지 않고 자신의 스토어를 읽습니다. 응답에 경고는 없습니다.
        `-w json` 플래그로 보면 헤더의 리비전이 클러스터의 리비전({revision})보다 낮습니다.
      ja: m3はほかのメンバーと通信せず、自分のストアを読みます。応答に警告はありません。`-w json`で見ると、ヘッダーのリビジョンがクラスターの{revision}より小さくなっています。
  type: etcdctl --endpoints=127.0.0.1:32379 get /color --consistency=s
  remember:
    reads: commands.filter(c, c.line.matches("get|range") && !c.line.contains("--rev") && c.output.matches("blue|Ymx1ZQ==")).size()
  goals:
  - text:
      en: Get the value that m3 has now
      ko: m3에 지금 있는 값 읽기
      ja: m3がいま持っている値を取得する
    cel: commands.filter(c, c.line.matches("get|range") && !c.line.contains("--rev") && c.output.matches("blue|Ymx1ZQ==")).size() > was.reads
    unmet:
      en: Keep m3 isolated and send it a serializable read, without `--rev`.
      ko: m3 멤버를 격리한 채 `--rev` 플래그 없이 직렬화 가능 읽기를 보내세요.
      ja: m3を隔離したまま、`--rev`を付けずに直列化可能な読み込みを送ってください。
  after:
    en: A serializable read needs only one running member. There is no limit on how old its result can be.
    ko: 직렬화 가능 읽기는 실행 중인 멤버가 하나만 있어도 됩니다. 대신 결과가 얼마나 오래되었는지는 보장하지 않습니다.
    ja: 直列化可能な読み込みは、メンバーが1台稼働していれば成功します。ただし、結果の古さに上限はありません。
  hints:
  - en: Read from m3 again. The other members have the new value.
    ko: 이번에도 m3에서 읽으세요. 다른 멤버에는 새 값이 있습니다.
    ja: 今回もm3から読んでください。ほかのメンバーには新しい値があります。
  - en: "`--consistency` is `l` (linearizable, the default) or `s` (serializable)."
    ko: "`--consistency` 플래그의 값은 `l`(선형화 가능, 기본값) 또는 `s`(직렬화 가능)입니다."
    ja: "`--consistency`の値は、`l`(線形化可能、デフォルト)か`s`(直列化可能)です。"
  - en: "`etcdctl --endpoints=127.0.0.1:32379 get /color --consistency=s`"
    ko: "`etcdctl --endpoints=127.0.0.1:32379 get /color --consistency=s`"
    ja: "`etcdctl --endpoints=127.0.0.1:32379 get /color --consistency=s`"
# 5: the follower catches up
- text:
    en: Click m3 and choose Reconnect. Watch its log catch up, then read `/color` from it once more.
    ko: m3 멤버를 클릭하고 ‘다시 연결’을 선택하세요. 로그가 따라잡는 것을 확인한 뒤 m3에서 `/color` 키를 한 번 더 읽어 보세요.
    ja: m3をクリックして「再接続」を選んでください。ログが追いつくのを確認し、もう一度m3から`/color`を読みましょう。
  stage: {view: raft}
  type: etcdctl --endpoints=127.0.0.1:32379 get /color
  remember:
    # Z3JlZW4= is "green" in JSON output.
    reads: commands.filter(c, c.line.matches("get|range") && c.output.matches("green|Z3JlZW4=")).size()
  goals:
  - text:
      en: Let m3 catch up
      ko: m3 멤버의 로그 따라잡기
      ja: m3のログを追いつかせる
    cel: members.all(m, m.role in ["leader", "follower"] && m.applied == members[0].applied)
    unmet:
      en: m3 has not applied the same entries as the other members.
      ko: m3 멤버가 아직 다른 멤버와 같은 항목까지 반영하지 않았습니다.
      ja: m3は、まだほかのメンバーと同じエントリまで反映していません。
  - text:
      en: Read the new value
      ko: 새 값 읽기
      ja: 新しい値を読む
    cel: commands.filter(c, c.line.matches("get|range") && c.output.matches("green|Z3JlZW4=")).size() > was.reads
    unmet:
      en: No read has returned `green` in this step.
      ko: 아직 `green` 값을 읽지 않았습니다.
      ja: このステップでは、まだ`green`を読んでいません。
  after:
    en: >-
      The kind of read decides whether a result can be stale, not the member's role.
      kube-apiserver uses linearizable reads, so it can connect to any member.
    ko: >-
      오래된 값이 나올 수 있는지는 멤버의 역할이 아니라 읽기 방식이 결정합니다.
      kube-apiserver는 선형화 가능 읽기를 사용하므로 어느 멤버에 연결해도 됩니다.
    ja: 古い値が返るかどうかを決めるのは、メンバーの役割ではなく読み込みの種類です。kube-apiserverは線形化可能な読み込みを使うため、どのメンバーに接続しても構いません。
  hints:
  - en: The leader sends the missing entry as soon as it can reach m3.
    ko: 리더는 m3에 연결되는 대로 빠진 항목을 보냅니다.
    ja: リーダーは、m3とつながるとすぐに不足分のエントリを送ります。
  - en: In the Raft view, choose Reconnect on m3, or Heal partition.
    ko: Raft 보기에서 m3 멤버의 ‘다시 연결’ 또는 ‘파티션 복구’를 선택하세요.
    ja: Raftビューで、m3の「再接続」か「分断を解消」を選んでください。
  - en: Reconnect m3, then run `etcdctl --endpoints=127.0.0.1:32379 get /color`.
    ko: m3 멤버를 다시 연결한 다음 `etcdctl --endpoints=127.0.0.1:32379 get /color`
    ja: m3を再接続し、続けて`etcdctl --endpoints=127.0.0.1:32379 get /color`
solution:
- - answer: 1
  - etcdctl --endpoints=127.0.0.1:32379 get /color
- - {fault: cut, from: m3, to: m1, both: true}
  - {fault: cut, from: m3, to: m2, both: true}
  - etcdctl put /color green
- - answer: 3
  - etcdctl --endpoints=127.0.0.1:32379 get /color
- - answer: 2
  - etcdctl --endpoints=127.0.0.1:32379 get /color --consistency=s
- - {fault: heal, from: m3, to: m1, both: true}
  - {fault: heal, from: m3, to: m2, both: true}
  - etcdctl --endpoints=127.0.0.1:32379 get /color
also:
# choose the endpoint in the environment, cut only the link to the leader, and use JSON and the gateway
- - answer: 2
  - export ETCDCTL_ENDPOINTS=http://127.0.0.1:32379
  - etcdctl get /color -w json
  - {fault: cut, from: m3, to: m1, both: true}
  - ETCDCTL_ENDPOINTS=127.0.0.1:22379 etcdctl put /color green
  - answer: 1
  - etcdctl get /color --command-timeout=1s
  - answer: 1
  - "curl -s 127.0.0.1:32379/v3/kv/range -d '{\"key\":\"L2NvbG9y\",\"serializable\":true}'"
  - {fault: heal, from: m3, to: m1, both: true}
  - etcdctl get /color -w json
refused:
# the default endpoint is the leader
- moves:
  - answer: 1
  - etcdctl get /color
  step: 1
  goal: 1
# m3 receives the write before it is isolated
- moves:
  - answer: 1
  - etcdctl --endpoints=127.0.0.1:32379 get /color
  - etcdctl put /color green
  - {sleep: 1s}
  - {fault: cut, from: m3, to: m1, both: true}
  - {fault: cut, from: m3, to: m2, both: true}
  step: 2
  goal: 1
# a stopped member serves no reads at all
- moves:
  - answer: 1
  - etcdctl --endpoints=127.0.0.1:32379 get /color
  - {fault: crash, member: m3}
  - etcdctl put /color green
  step: 2
  goal: 1
# the leader's copy is current, and an old revision is not a stale read
- moves:
  - answer: 1
  - etcdctl --endpoints=127.0.0.1:32379 get /color
  - {fault: cut, from: m3, to: m1, both: true}
  - {fault: cut, from: m3, to: m2, both: true}
  - etcdctl put /color green
  - answer: 3
  - etcdctl --endpoints=127.0.0.1:32379 get /color
  - answer: 2
  - etcdctl get /color --consistency=s
  - etcdctl get /color --rev=2
  step: 4
  goal: 1
