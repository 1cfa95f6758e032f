format: 1
id: leader
title: {en: Leader failure, ko: 리더 장애, ja: リーダー障害}
track: replication
essential: true
teaches: [follower, quorum, election, candidate]
minutes: 6
question:
  en: Is a write lost when the leader crashes?
  ko: 리더에 장애가 나면 쓴 내용도 사라질까요?
  ja: リーダーがクラッシュすると、書き込みは消える？
# With a long election timeout, a leader that is left alone still leads when the next command arrives.
# With this seed, the member that is behind requests votes first, and is refused.
world: {seed: 242, members: 3, nodes: 0, controllers: false, etcd_flags: --election-timeout=4000 --heartbeat-interval=500}
expressions:
  color: object("configmaps", "default", "shop").data.color
  order: '"/registry/configmaps/default/order-1"'
  down: members.filter(m, m.role == "stopped").map(m, m.name)
files:
  ~/shop.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: shop
    data:
      color: red
setup:
- &apply kubectl apply -f shop.yaml
steps:
- title: {en: Does a write need every member?, ko: 쓰기에는 모든 멤버가 필요할까요?, ja: 書き込みには全メンバーが必要か}
  text:
    en: The leader sends each write to the other members, its *followers*.
    ko: 리더는 모든 쓰기를 나머지 멤버인 *팔로워*(follower)에 보냅니다.
    ja: リーダーは、すべての書き込みを残りのメンバーである*フォロワー*(follower)に送ります。
  caption:
    en: The leader sends each write to its *followers*.
    ko: 리더는 모든 쓰기를 *팔로워*에게 보냅니다.
    ja: リーダーは、書き込みを*フォロワー*に送ります。
  stage: &editor {view: overview, tab: copies, key: /registry/configmaps/default/shop, field: data.color, open: ~/shop.yaml, line: 6}
  remember: {leader: leader}
  actions:
  - goal: size(<<down>>) == 1 && leader == was.leader
    text: {en: "Crash one follower, not the leader", ko: 리더가 아닌 팔로워 하나를 강제 종료하세요, ja: リーダー以外の1台(フォロワー)をクラッシュさせてください}
    caption:
      en: A follower crashes.
      ko: 팔로워 하나가 비정상 종료됩니다.
      ja: フォロワーの1台がクラッシュします。
    hints:
    - {en: Press Crash beside its name., ko: 이름 옆의 ‘강제 종료’를 누르세요., ja: 名前の横の「クラッシュ」を押してください。}
    solution: [{fault: crash, member: m3}]
  - goal: <<color>> != "red" && size(<<down>>) == 1
    text:
      en: Change the shop's color in the editor, and press Apply
      ko: 편집기에서 상점의 색을 바꾸고 ‘적용’을 누르세요
      ja: エディターでショップの色を変更し、「適用」を押してください
    caption:
      en: The shop changes its color.
      ko: 상점이 색상을 바꿉니다.
      ja: ショップが色を変えます。
    stage: *editor
    hints:
    - {en: Replace `red` with `blue`., ko: "`red` 대신 `blue` 값을 쓰세요.", ja: "`red`を`blue`に書き換えてください。"}
    solution: &blue
    - {file: ~/shop.yaml, text: "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: shop\ndata:\n  color: blue\n"}
    - *apply
    taps: [{text: {en: Apply `blue`, ko: "`blue` 적용", ja: "`blue`を適用"}, moves: *blue}]
  keep:
  - text: {en: The leader stays, ko: 리더가 바뀌지 않음, ja: リーダーが変わらない}
    cel: leader in ["", was.leader] && !(was.leader in <<down>>)
    lost: {en: "{was.leader} no longer leads.", ko: "{was.leader} 멤버가 더 이상 리더가 아닙니다.", ja: "{was.leader}がリーダーではなくなりました。"}
  - text: {en: One member stays red, ko: 멤버 하나의 값은 red 그대로임, ja: 1台はredのままである}
    cel: <<color>> == "red" || members.exists(m, m.revision < key("/registry/configmaps/default/shop").mod_revision)
    lost: {en: All three got the new color., ko: 세 멤버 모두 새 색을 받았습니다., ja: 3台すべてが新しい色を受け取りました。}
  advice:
  - when: size(<<down>>) > 1
    text: {en: "One is enough. Restart {string(<<down>>[0])}.", ko: "하나면 됩니다. {string(<<down>>[0])} 멤버를 재시작하세요.", ja: "1台で十分です。{string(<<down>>[0])}を再起動してください。"}
  - when: >-
      last_command.exists(c, c.line.contains("kubectl apply")
      && (c.status != 0 || key("/registry/configmaps/default/shop") != null && !has(object("configmaps", "default", "shop").data.color)))
    text:
      en: 'Put your word in quotes, as in `color: "blue"`.'
      ko: '`color: "blue"`처럼 단어를 따옴표로 감싸세요.'
      ja: '`color: "blue"`のように、単語を引用符で囲んでください。'
  claims: ['size(<<down>>) == 1']
  evidence: &picture {part: picture}
  after:
    en: It worked with two copies. A write succeeds once a majority of the members, a *quorum*, has saved it.
    ko: 멤버 2개만으로도 쓰기가 성공했습니다. 멤버의 과반수인 *쿼럼*(quorum)이 저장하면 쓰기는 성공합니다.
    ja: 2台だけでも書き込みは成功しました。過半数のメンバーが保存すれば成功します。この過半数を*クォーラム*(quorum)と呼びます。
- title: {en: What if the leader crashes?, ko: 리더에 장애가 나면 어떻게 될까요?, ja: リーダーがクラッシュしたら}
  text:
    en: Without a leader, a member becomes a *candidate* and asks for votes. Such an *election* normally takes a second or two, but here it is slowed down.
    ko: 리더가 없으면 멤버 하나가 *후보*(candidate)가 되어 투표를 요청합니다. 이런 *리더 선출*(election)은 보통 1~2초면 끝나지만, 여기서는 느리게 진행됩니다.
    ja: リーダーがいなくなると、メンバーが*候補*(candidate)になって投票を求めます。この*リーダー選出*(election)は通常1〜2秒で終わりますが、ここではゆっくり進みます。
  caption:
    en: Without a leader, a member becomes a *candidate*, and starts an *election*.
    ko: 리더가 없으면 멤버가 *후보*가 되어 *리더 선출*을 시작합니다.
    ja: リーダーがいないと、メンバーが*候補*になって*リーダー選出*を始めます。
  stage: {view: overview, tab: election, key: /registry/configmaps/default/shop, field: data.color}
  freeze: true
  remember:
    leader: leader
    missed: <<down>>[0]
    other: members.filter(m, m.role == "follower")[0].name
    color: <<color>>
    written: key("/registry/configmaps/default/shop").mod_revision
  predict:
    question:
      en: The leader crashes, and {was.missed} returns with `red`. Which color wins?
      ko: 리더가 멈추고, {was.missed} 멤버가 `red` 값을 가진 채 돌아옵니다. 어느 색이 남을까요?
      ja: リーダーが落ち、{was.missed}が`red`のまま復帰します。色はどうなるでしょうか。
    options:
    - {en: Your new color, ko: 새 색, ja: 必ず新しい色になる}
    - {en: "Either, by chance", ko: 운에 따라 다름, ja: 運しだい}
    right: 1
    why:
      en: "{was.other} would not elect a member that is behind it. So {was.other} won, and sent your color to {was.missed}."
      ko: "{was.other} 멤버는 자기보다 뒤처진 멤버를 뽑지 않습니다. 그래서 {was.other} 멤버가 리더가 되어 {was.missed}에 새 색을 보냈습니다."
      ja: "{was.other}は、自分よりデータが古いメンバーには投票しません。そのため{was.other}がリーダーになり、{was.missed}に新しい色を送りました。"
  actions:
  - goal: was.leader in <<down>>
    text: {en: Crash the leader, ko: 리더를 강제 종료하세요, ja: リーダーをクラッシュさせてください}
    caption:
      en: The leader crashes.
      ko: 리더가 비정상 종료됩니다.
      ja: リーダーがクラッシュします。
    hints:
    - {en: "It is {was.leader}.", ko: "{was.leader} 멤버입니다.", ja: "{was.leader}です。"}
    solution: [{fault: crash, member: leader}]
  - goal: <<down>> == [was.leader]
    text:
      en: Restart the member that missed your write
      ko: 방금 한 쓰기를 받지 못한 멤버를 재시작하세요
      ja: 先ほどの書き込みを受け取っていないメンバーを再起動してください
    caption:
      en: "{was.missed} returns with the old color."
      ko: "{was.missed} 멤버가 이전 색상을 가진 채 돌아옵니다."
      ja: "{was.missed}が、古い色のまま復帰します。"
    hints:
    - {en: "It is {was.missed}.", ko: "{was.missed} 멤버입니다.", ja: "{was.missed}です。"}
    solution: [{fault: restart, member: m3}]
  - wait: raft.leader == was.other && was.missed in raft.in_sync && <<down>> == [was.leader]
    text: &election {en: Watch the election, ko: 리더 선출을 지켜보세요, ja: リーダー選出の様子を見てください}
    caption:
      en: They vote. Here, that is slowed down.
      ko: 투표가 진행됩니다. 여기서는 느리게 보여 줍니다.
      ja: 投票が行われます。ここでは、ゆっくり進めます。
  keep:
  - text: {en: "{was.missed} stays behind until the election", ko: "리더 선출 전까지 {was.missed} 멤버가 뒤처져 있음", ja: "リーダー選出まで{was.missed}が遅れたままである"}
    cel: members.exists(m, m.name == was.missed && m.revision < was.written) || leader == was.other
    lost: {en: It caught up too early., ko: 너무 일찍 따라잡았습니다., ja: 追いつくのが早すぎました。}
  advice:
  - when: was.other in <<down>> || !(was.leader in <<down>>) && processes.exists(p, p.name == was.leader && p.starts > 1)
    text:
      en: "{was.leader} must be down, and {was.other} must run."
      ko: "{was.leader} 멤버는 멈춰 있고, {was.other} 멤버는 실행 중이어야 합니다."
      ja: "{was.leader}は停止させ、{was.other}は稼働させてください。"
  claims: [leader == was.other, <<color>> == was.color]
  evidence: *picture
- title: {en: Can one member work alone?, ko: 멤버 혼자서도 동작할까요?, ja: 1台だけでも動くか}
  text:
    en: A customer is about to order. The picture now shows which members have the ConfigMap `order-1`.
    ko: 손님이 주문하려고 합니다. 이제 그림은 어느 멤버에 `order-1` 컨피그맵이 있는지 보여 줍니다.
    ja: お客さんが注文しようとしています。ここからの図は、どのメンバーにConfigMap `order-1`があるかを示します。
  caption:
    en: A customer is about to place `order-1`.
    ko: 손님이 `order-1` 주문을 넣으려고 합니다.
    ja: お客さんが、注文`order-1`を作成しようとしています。
  stage: &order {view: overview, tab: copies, key: /registry/configmaps/default/order-1, field: metadata.name}
  status: true
  freeze: true
  remember: {leader: leader}
  actions:
  - goal: size(<<down>>) == 2 && !(was.leader in <<down>>)
    text: {en: Crash the last follower, ko: 남은 팔로워를 강제 종료하세요, ja: 残りのフォロワーをクラッシュさせてください}
    caption:
      en: The last follower crashes.
      ko: 마지막 팔로워가 비정상 종료됩니다.
      ja: 最後のフォロワーがクラッシュします。
    hints:
    - {en: "Leave only {was.leader} running.", ko: "{was.leader} 멤버만 남기세요.", ja: "{was.leader}だけを残してください。"}
    solution: [{fault: crash, member: m3}]
  - run: kubectl create configmap order-1
    typed: true
    fails: true
    text:
      en: Place the order, and wait. Meanwhile, the status in the top bar opens “What works now”.
      ko: 주문을 넣고 기다리세요. 그동안 상단 바의 상태를 누르면 ‘지금 동작하는 기능’이 나옵니다.
      ja: 注文を作成し、結果が出るまで待ってください。その間に上部バーの状態を押すと、「現在使える機能」を確認できます。
    caption:
      en: The customer orders, and waits.
      ko: 손님이 주문하고 기다립니다.
      ja: お客さんが注文し、結果を待ちます。
    cel: pending(<<order>>) != [] && requests.exists(r, r.resource == "configmaps" && r.verb == "POST" && r.code >= 500)
  keep:
  - text: {en: "`order-1` waits for a quorum", ko: "`order-1` 주문이 쿼럼을 기다림", ja: "`order-1`がクォーラムを待つ"}
    cel: '!changes.exists(c, c.key == <<order>>)'
    lost: {en: A follower was still running., ko: 팔로워가 아직 실행 중이었습니다., ja: フォロワーがまだ稼働していました。}
  - text: {en: "`order-1` reaches the leader", ko: "`order-1` 주문이 리더에 도착함", ja: "`order-1`がリーダーに届く"}
    cel: leader == was.leader || pending(<<order>>) != []
    lost:
      en: "{was.leader} no longer leads. A leader that is left alone soon gives up."
      ko: "{was.leader} 멤버가 더 이상 리더가 아닙니다. 혼자 남은 리더는 곧 물러납니다."
      ja: "{was.leader}は、もうリーダーではありません。1台だけ残ったリーダーは、まもなく退任します。"
  claims: ['size(<<down>>) == 2', 'commands.exists(c, c.output.matches("Timeout|timed out|deadline exceeded"))']
  evidence: *picture
  after:
    en: One of three is not a quorum, so the request timed out.
    ko: 3개 중 1개는 쿼럼이 아니므로 요청이 타임아웃되었습니다.
    ja: 3台中1台ではクォーラムにならないため、リクエストはタイムアウトしました。
- title: {en: Did that order fail?, ko: 그 주문은 실패한 걸까요?, ja: その注文は失敗したのか}
  text:
    en: kubectl reported an error, and will not try again.
    ko: kubectl은 오류를 출력했고, 다시 시도하지 않습니다.
    ja: kubectlはエラーで終了し、自動では再試行しません。
  caption:
    en: kubectl reported an error, and will not try again.
    ko: kubectl은 오류를 보고했고, 다시 시도하지 않습니다.
    ja: kubectlはエラーを報告し、再試行はしません。
  stage: *order
  remember:
    alone: members.filter(m, m.role != "stopped")[0].name
  predict:
    question:
      en: When a second member returns, does `order-1` exist?
      ko: 멤버 하나가 돌아오면 `order-1` 주문이 있을까요?
      ja: メンバーが1台復帰したとき、`order-1`は存在するでしょうか。
    options:
    - {en: "No", ko: 없음, ja: 存在しない}
    - {en: "Yes", ko: 있음, ja: 存在する}
    right: 2
    why:
      en: "{was.alone} had saved the write, and finished it once there was a quorum."
      ko: "{was.alone} 멤버가 그 쓰기를 보관하고 있다가, 쿼럼이 회복되자 쓰기를 확정했습니다."
      ja: "{was.alone}が書き込みを保存しており、クォーラムが回復した時点で確定させました。"
  actions:
  - goal: size(<<down>>) < 2
    text: {en: Restart one member, ko: 멤버 하나를 재시작하세요, ja: メンバーを1台再起動してください}
    caption:
      en: A second member returns.
      ko: 두 번째 멤버가 돌아옵니다.
      ja: 2台目のメンバーが復帰します。
    hints:
    - {en: Either will do., ko: 어느 멤버든 괜찮습니다., ja: どちらでもかまいません。}
    solution: [{fault: restart, member: m1}]
  - wait: raft.leader != "" && key(<<order>>) != null
    text: *election
    caption:
      en: The two elect a leader.
      ko: 두 멤버가 리더를 선출합니다.
      ja: 2台がリーダーを選出します。
  - goal: new_requests.exists(r, r.resource == "configmaps" && r.verb == "GET" && r.code == 200 && r.name in ["", "order-1"])
    text: {en: List the ConfigMaps with kubectl, ko: kubectl로 컨피그맵 목록을 조회하세요, ja: kubectlでConfigMapのリストを取得してください}
    hints:
    - {en: &get "`kubectl get configmaps`", ko: *get, ja: *get}
    solution: &list [kubectl get configmaps]
    taps: [{text: {en: List them, ko: 목록 조회, ja: リストを取得}, moves: *list}]
  keep:
  - text: {en: "{was.alone} takes part", ko: "{was.alone} 멤버가 선출에 참여함", ja: "{was.alone}が選出に参加する"}
    cel: '!(was.alone in <<down>>) && (raft.leader == "" || pending(<<order>>) != [] || key(<<order>>) != null)'
    lost:
      en: Only {was.alone} had the order. Without it, the others drop that write.
      ko: 주문은 {was.alone}에만 있었습니다. 나머지 멤버끼리 리더를 뽑으면 그 쓰기는 버려집니다.
      ja: 注文を持っていたのは{was.alone}だけです。残りだけでリーダーを選ぶと、その書き込みは破棄されます。
  claims: ['key(<<order>>) != null']
  evidence: *picture
  after:
    en: A timeout means that the result is unknown. Check before you try again.
    ko: 타임아웃은 결과를 모른다는 뜻입니다. 다시 시도하기 전에 확인하세요.
    ja: タイムアウトは、結果が分からないという意味です。再試行の前に確認してください。
also:
- {step: 1, moves: [{fault: crash, member: m2}, {file: ~/shop.yaml, text: "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: shop\ndata:\n  color: 파랑\n"}, *apply]}
- {step: 4, moves: [{fault: restart, member: m3}, {sleep: 40s}, kubectl get cm order-1]}
refused:
- {step: 1, keep: 1, moves: [{fault: crash, member: leader}]}
- {step: 1, keep: 2, moves: *blue}
- {step: 1, goal: 2, moves: [{fault: crash, member: m2}, {fault: crash, member: m3}]}
- step: 1
  goal: 2
  moves: [{fault: crash, member: m3}, {file: ~/shop.yaml, text: "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: shop\ndata:\n  color: true\n"}, *apply]
- {step: 2, keep: 1, moves: [{fault: restart, member: m3}, {sleep: 5s}]}
- {step: 2, goal: 2, moves: [{fault: crash, member: m1}, {sleep: 2s}, {fault: restart, member: m1}]}
- {step: 3, keep: 1, moves: [kubectl create configmap order-1]}
- {step: 3, keep: 2, moves: [{fault: crash, member: m3}, kubectl create configmap order1]}
