format: 1
id: quorum
title: {en: Why three members, ko: 멤버가 3개인 이유, ja: メンバーを3台にする理由}
track: replication
focused: true
builds_on: [leader]
minutes: 5
question: {en: Are four members safer than three?, ko: 멤버가 4개이면 3개보다 안전할까요?, ja: メンバーは3台より4台のほうが安全？}
world: {members: 4, nodes: 0, controllers: false}
expressions:
  down: members.filter(m, m.role == "stopped" && m.name != "m4").map(m, m.name)
  orders: new_requests.filter(r, r.resource == "configmaps" && r.verb == "POST")
setup:
- kubectl create configmap shop --from-literal=color=blue
- {fault: crash, member: m4}
- {sleep: 3s}
steps:
- title: {en: Does it survive a second failure?, ko: 두 번째 장애도 견딜까요?, ja: 2台目の障害に耐えられるか}
  text:
    en: To make the shop safer, a colleague added a fourth member, m4. Its machine has now failed for good.
    ko: 상점을 더 안전하게 하려고 동료가 네 번째 멤버 m4를 추가했습니다. 그런데 그 머신이 완전히 고장 났습니다.
    ja: ショップをより安全にしようと、同僚が4台目のメンバーm4を追加しました。ところが、そのマシンが完全に故障しました。
  caption:
    en: A colleague added a fourth member, m4. Its machine has now failed for good.
    ko: 동료가 네 번째 멤버 m4를 추가했습니다. 그 머신이 완전히 고장 났습니다.
    ja: 同僚が4台目のメンバーm4を追加しました。そのマシンが完全に故障しました。
  stage: &members {view: overview, tab: copies, key: /registry/configmaps/default/shop, field: data.color}
  predict:
    question:
      en: One more member crashes. Can the shop take an order?
      ko: 멤버 하나가 더 멈춥니다. 상점은 주문을 받을 수 있을까요?
      ja: もう1台クラッシュします。ショップは注文を受けられるでしょうか。
    options:
    - {en: "Yes, two of the last three are a majority", ko: 받을 수 있음(남은 3개 중 2개는 과반수), ja: 受けられる(残り3台中2台は過半数)}
    - {en: "No, the write times out", ko: 받을 수 없음(쓰기 타임아웃), ja: 受けられない(書き込みがタイムアウト)}
    right: 2
    why:
      en: A quorum is more than half of all members, running or not. Here that is three.
      ko: 쿼럼은 실행 여부와 상관없이 전체 멤버의 과반수입니다. 여기서는 3개입니다.
      ja: クォーラムは、停止中のものも含めた全メンバーの過半数です。ここでは3台です。
  actions:
  - goal: size(<<down>>) == 1
    text: &crash {en: Crash one of the running members, ko: 실행 중인 멤버 하나를 강제 종료하세요, ja: 稼働中のメンバーを1台クラッシュさせてください}
    caption:
      en: A second member crashes.
      ko: 두 번째 멤버가 비정상 종료됩니다.
      ja: 2台目のメンバーがクラッシュします。
    hints: &button
    - {en: Press Crash beside its name., ko: 이름 옆의 ‘강제 종료’를 누르세요., ja: 名前の横の「クラッシュ」を押してください。}
    solution: [&m3-crashes {fault: crash, member: m3}]
  - goal: size(<<down>>) == 1 && <<orders>>.exists(r, r.code >= 500)
    text:
      en: Try to create the ConfigMap `order-2`. To wait only briefly, add `--request-timeout=5s`
      ko: "`order-2` 컨피그맵을 생성해 보세요. 오래 기다리지 않도록 `--request-timeout=5s` 플래그를 붙이세요"
      ja: ConfigMap `order-2`の作成を試してください。長く待たないよう、`--request-timeout=5s`を付けます
    hints:
    - en: "`kubectl create configmap order-2 --request-timeout=5s`"
      ko: "`kubectl create configmap order-2 --request-timeout=5s`"
      ja: "`kubectl create configmap order-2 --request-timeout=5s`"
    solution: &order [kubectl create configmap order-2 --request-timeout=5s]
    taps: [{text: {en: Create it, ko: 생성하기, ja: 作成する}, moves: *order}]
  keep:
  - &m4-down
    text: {en: m4 stays down, ko: m4 멤버가 계속 중지되어 있음, ja: m4が停止したままである}
    cel: members[3].role == "stopped"
    lost:
      en: In this story, its machine has failed for good.
      ko: 여기서는 m4의 머신이 완전히 고장 난 상황입니다.
      ja: ここでは、m4のマシンは完全に故障した想定です。
  - text: {en: The cluster has its four members, ko: 클러스터에 멤버 4개가 그대로 있음, ja: クラスターのメンバーが4台のままである}
    cel: size(membership) == 4
    lost: {en: A member has been added or removed., ko: 멤버가 추가되었거나 제거되었습니다., ja: メンバーが追加または削除されました。}
  advice:
  - &one
    when: size(<<down>>) > 1
    text:
      en: One is enough. Restart {string(<<down>>[0])}.
      ko: 하나면 됩니다. {string(<<down>>[0])} 멤버를 재시작하세요.
      ja: 1台で十分です。{string(<<down>>[0])}を再起動してください。
  claims: ['size(<<down>>) == 1', raft.quorum == 3]
  evidence: &picture {part: picture}
  after:
    en: Four members survive one failure, the same as three.
    ko: 멤버가 4개여도 3개일 때처럼 장애 하나만 견딥니다.
    ja: 4台でも、耐えられる障害は3台のときと同じく1台分です。
- title: {en: How do you lower the quorum?, ko: 쿼럼을 낮추려면?, ja: クォーラムを下げるには}
  text:
    en: etcd never removes a member by itself. You do that with `etcdctl member remove ID`. It is a write, so it needs a quorum.
    ko: etcd는 스스로 멤버를 제거하지 않습니다. `etcdctl member remove ID` 명령으로 직접 제거해야 합니다. 제거도 쓰기이므로 쿼럼이 필요합니다.
    ja: etcdが自動でメンバーを削除することはありません。`etcdctl member remove ID`で削除します。これも書き込みなので、クォーラムが必要です。
  caption:
    en: Removing a member is a write, so the quorum must return first.
    ko: 멤버 제거도 쓰기이므로 먼저 쿼럼을 회복해야 합니다.
    ja: メンバーの削除も書き込みなので、先にクォーラムを戻す必要があります。
  stage: *members
  remember: {id: 'members[3].id'}
  actions:
  - goal: <<down>> == [] && size(raft.in_sync) == 3
    text: {en: "Bring the quorum back, without m4", ko: m4 없이 쿼럼을 회복하세요, ja: m4を使わずに、クォーラムを回復させてください}
    caption:
      en: m3 returns, and with it the quorum.
      ko: m3 멤버가 돌아와 쿼럼이 회복됩니다.
      ja: m3が復帰し、クォーラムが戻ります。
    hints:
    - {en: Restart the member that you crashed., ko: 강제 종료했던 멤버를 재시작하세요., ja: クラッシュさせたメンバーを再起動してください。}
    solution: [&m3-returns {fault: restart, member: m3}]
  - run: &list etcdctl member list
    typed: true
    text:
      en: List the members. Each row starts with an ID.
      ko: 멤버 목록을 조회하세요. 각 행의 맨 앞이 ID입니다.
      ja: メンバーの一覧を表示してください。各行の先頭がIDです。
    caption:
      en: Each row starts with a member's ID.
      ko: 각 행은 멤버의 ID로 시작합니다.
      ja: 各行の先頭は、メンバーのIDです。
    cel: new_etcd_requests.exists(r, r.verb == "member" && r.status == "OK")
  - goal: membership.all(m, m.id != was.id)
    text: {en: Remove m4 from the cluster, ko: 클러스터에서 m4 멤버를 제거하세요, ja: クラスターからm4を削除してください}
    caption:
      en: We remove m4.
      ko: m4 멤버를 제거합니다.
      ja: m4を削除します。
    hints:
    - en: "`etcdctl member remove {was.id}`"
      ko: "`etcdctl member remove {was.id}`"
      ja: "`etcdctl member remove {was.id}`"
    solution: &remove [etcdctl member remove 667880157b8812c8]
    taps: [{text: {en: Remove m4, ko: m4 제거, ja: m4を削除}, moves: *remove}]
  keep:
  - *m4-down
  - &three
    text: {en: "Apart from m4, the members are m1, m2 and m3", ko: "m4 외의 멤버가 m1, m2, m3임", ja: m4以外のメンバーがm1、m2、m3である}
    cel: '[membership.filter(m, m.name != "m4")].all(rest, size(rest) == 3 && rest.all(m, m.name != ""))'
    lost: {en: Another member has been added or removed., ko: 다른 멤버가 추가되었거나 제거되었습니다., ja: ほかのメンバーが追加または削除されました。}
  advice:
  - when: last_command.exists(c, c.line.contains("member remove") && c.status != 0) && <<down>> == []
    text:
      en: Use the ID at the start of the row of m4, not its name.
      ko: 이름이 아니라 m4 행의 맨 앞에 있는 ID를 쓰세요.
      ja: 名前ではなく、m4の行の先頭にあるIDを指定してください。
  claims: ['size(membership) == 3']
  evidence: {output: removed from cluster}
  after:
    en: The cluster now has three members, so its quorum is two.
    ko: 이제 클러스터의 멤버는 3개이고 쿼럼은 2입니다.
    ja: クラスターのメンバーは3台になり、クォーラムは2台になりました。
- title: {en: Is the smaller cluster safer?, ko: 작아진 클러스터가 더 안전할까요?, ja: 小さくしたほうが安全か}
  text:
    en: Repeat the failure that stopped the shop. Two members will be running, as before.
    ko: 상점을 멈추게 했던 장애를 다시 일으켜 보세요. 아까처럼 멤버 2개만 남습니다.
    ja: ショップを止めた障害を、もう一度起こしてみましょう。先ほどと同じく、残るのは2台です。
  caption:
    en: "The same failure again: two members will be running."
    ko: 같은 장애를 다시 일으킵니다. 멤버 두 대만 남습니다.
    ja: 同じ障害をもう一度起こします。動いているメンバーは2台になります。
  stage: *members
  actions:
  - goal: size(<<down>>) == 1
    text: *crash
    caption:
      en: m3 crashes again.
      ko: m3 멤버가 다시 비정상 종료됩니다.
      ja: m3がもう一度クラッシュします。
    hints: *button
    solution: [*m3-crashes]
  - goal: size(<<down>>) == 1 && <<orders>>.exists(r, r.code == 201)
    text: {en: Create the ConfigMap `order-3`, ko: "`order-3` 컨피그맵을 생성하세요", ja: ConfigMap `order-3`を作成してください}
    caption:
      en: This time, the order is stored.
      ko: 이번에는 주문이 저장됩니다.
      ja: 今度は、注文が保存されます。
    figure: {view: overview, tab: copies, key: /registry/configmaps/default/order-3, field: metadata.name}
    hints:
    - en: "`kubectl create configmap order-3`"
      ko: "`kubectl create configmap order-3`"
      ja: "`kubectl create configmap order-3`"
    solution: &another [kubectl create configmap order-3]
    taps: [{text: {en: Create it, ko: 생성하기, ja: 作成する}, moves: *another}]
  keep: [*three]
  advice:
  - *one
  - when: size(<<down>>) == 1 && last_command.exists(c, c.output.contains("already exists"))
    text: {en: Choose another name., ko: 다른 이름을 쓰세요., ja: 別の名前にしてください。}
  claims: ['size(<<down>>) == 1', raft.quorum == 2]
  evidence: *picture
  after:
    en: Two of three are a quorum. To survive two failures, you need five members, so use three or five.
    ko: 3개 중 2개면 쿼럼을 충족합니다. 장애 2개를 견디려면 5개가 필요하므로, 멤버는 3개나 5개로 운영하세요.
    ja: 3台中2台でクォーラムを満たします。2台の障害に耐えるには5台必要なので、3台か5台で運用します。
also:
- {step: 1, moves: [{fault: crash, member: leader}, kubectl create cm a]}
- {step: 3, moves: [{fault: crash, member: leader}, {sleep: 5s}, kubectl create cm a]}
refused:
- {step: 1, keep: 1, moves: [{fault: restart, member: m4}]}
- {step: 1, goal: 2, moves: [{fault: crash, member: m2}, *m3-crashes]}
- {step: 2, goal: 3, moves: [*m3-returns, {sleep: 10s}, *list, etcdctl member remove m4]}
- {step: 3, goal: 2, moves: [{fault: crash, member: m2}, *m3-crashes]}
- {step: 3, goal: 2, moves: [*m3-crashes, {sleep: 5s}, kubectl create configmap shop]}
