format: 1
id: quorum
title: {en: Why three members, ko: 멤버가 3개인 이유, ja: メンバーが3台の理由}
track: replication
builds_on: [leader]
minutes: 7
question:
  en: Three etcd members survive one failure. How many failures do four survive?
  ko: etcd 멤버가 3개이면 1개의 장애를 견딥니다. 4개이면 몇 개까지 견딜까요?
  ja: etcdは、3台構成なら1台の障害に耐えます。4台構成では何台まで耐えられるでしょうか。
# With the default of one second, the leader would step down in the second that follows the loss of its quorum.
world: {kube: false, members: 4, etcd_flags: --election-timeout=20000 --heartbeat-interval=1000}
expressions:
  running: members.filter(m, m.role != "stopped").map(m, m.name)
  stored: new_etcd_requests.exists(r, "mvcc" in r.stages && r.status == "OK") || new_commands.exists(c, c.line.contains("/v3/kv/put"))
  rejected: new_commands.exists(c, c.line.contains("member remove") && c.status != 0)
steps:
- title: {en: What is a quorum of four?, ko: 멤버 4개의 쿼럼은?, ja: 4台のクォーラムは何台か}
  text:
    en: To make this cluster safer, someone has added a fourth member, m4. Its machine is about to fail for good.
    ko: 클러스터를 더 안전하게 하려고 누군가 네 번째로 m4 멤버를 추가했습니다. 이 멤버의 머신은 곧 완전히 고장 납니다.
    ja: クラスターをより安全にしようと、4台目のメンバーm4が追加されました。そのマシンは、まもなく完全に故障します。
  # Raft and Overview show the quorum, which the prediction asks for.
  stage: {view: keys}
  freeze: true
  predict:
    question:
      en: How many of the four must store a write before it is *committed*, or final?
      ko: 쓰기가 *커밋*, 즉 확정되려면 4개 중 몇 개가 저장해야 할까요?
      ja: 書き込みが*コミット*(確定)されるには、4台中何台が保存すればよいでしょうか。
    options:
    - {en: Two, ko: 2개, ja: 2台}
    - {en: Three, ko: 3개, ja: 3台}
    - {en: All four, ko: 4개 모두, ja: 4台すべて}
    right: 2
    why:
      en: A quorum is more than half. If two were enough, a broken network could leave two halves that commit different writes.
      ko: 쿼럼은 절반을 넘어야 합니다. 2개로 충분하다면 네트워크가 끊겨 반씩 나뉜 양쪽이 서로 다른 쓰기를 커밋할 수 있습니다.
      ja: クォーラムには、半数を超える台数が必要です。2台で足りるなら、半分ずつに分断された両側が別々の書き込みをコミットできてしまいます。
  actions:
  - control: {fault: crash, member: m4}
    text: {en: "Select m4, and press Crash", ko: m4 멤버를 선택하고 ‘강제 종료’를 누르세요, ja: m4を選択し、「クラッシュ」を押してください}
    stage: {view: raft}
    cel: '!("m4" in <<running>>)'
  - run: etcdctl put /status one-down
    cel: <<running>> == ["m1", "m2", "m3"] && key("/status").text == "one-down" && <<stored>>
  keep:
  - &four
    text: {en: The cluster has its four members, ko: 클러스터에 멤버 4개가 그대로 있음, ja: クラスターのメンバーが4台のままである}
    cel: size(membership) == 4
    lost: {en: A member has been added or removed., ko: 멤버가 추가되었거나 제거되었습니다., ja: メンバーが追加または削除されました。}
  - text: {en: "m1, m2 and m3 are running", ko: "m1, m2, m3 멤버가 실행 중임", ja: m1、m2、m3が稼働している}
    cel: '["m1", "m2", "m3"].all(name, name in <<running>>)'
    lost:
      en: A member other than m4 has stopped. Select it, and press its Restart button.
      ko: m4 이외의 멤버가 중지되었습니다. 그 멤버를 선택하고 ‘재시작’을 누르세요.
      ja: m4以外のメンバーが停止しました。そのメンバーを選択し、「再起動」を押してください。
  claims: ['size(<<running>>) == 3', 'size(membership) == 4']
  evidence: {part: commit}
- title: {en: Does it survive a second failure?, ko: 두 번째 장애도 견딜까요?, ja: 2台目の障害に耐えられるか}
  text:
    en: Three members are still running, as many as in a healthy cluster of three.
    ko: 아직 멤버 3개가 실행 중입니다. 정상인 3개짜리 클러스터와 같은 수입니다.
    ja: まだ3台が稼働しています。正常な3台構成のクラスターと同じ台数です。
  stage: {view: raft}
  freeze: true
  predict:
    question:
      en: m3 crashes too. What happens to a write?
      ko: m3 멤버에도 장애가 나면 쓰기는 어떻게 될까요?
      ja: m3もクラッシュすると、書き込みはどうなるでしょうか。
    options:
    - {en: "It succeeds: two of the last three are a majority", ko: "성공함: 남은 3개 중 2개는 과반수임", ja: "成功する: 残り3台中2台は過半数"}
    - {en: It succeeds once etcd drops the stopped members, ko: etcd가 중지된 멤버를 제외한 뒤 성공함, ja: etcdが停止したメンバーを外した後に成功する}
    - {en: It times out, ko: 타임아웃됨, ja: タイムアウトする}
    right: 3
    why:
      en: Stopped members still count, so the quorum stays at three. etcd never removes a member by itself.
      ko: 중지된 멤버도 계산에 들어가므로 쿼럼은 그대로 3입니다. etcd는 멤버를 스스로 제거하지 않습니다.
      ja: 停止したメンバーも数に入るため、クォーラムは3台のままです。etcdが自動でメンバーを削除することはありません。
  actions:
  - control: {fault: crash, member: m3}
    text: {en: "Select m3, and press Crash", ko: m3 멤버를 선택하고 ‘강제 종료’를 누르세요, ja: m3を選択し、「クラッシュ」を押してください}
    cel: '!("m3" in <<running>>)'
  - run: etcdctl put /status two-down
    fails: true
    cel: >-
      <<running>> == ["m1", "m2"]
      && new_etcd_requests.exists(r, r.verb in ["put", "txn"] && r.status in ["DeadlineExceeded", "Unavailable"])
  keep:
  - *four
  - &two-run
    text: {en: m1 and m2 are running, ko: "m1, m2 멤버가 실행 중임", ja: m1とm2が稼働している}
    cel: '"m1" in <<running>> && "m2" in <<running>>'
    lost:
      en: m1 or m2 has stopped. Select it, and press its Restart button.
      ko: m1 또는 m2 멤버가 중지되었습니다. 그 멤버를 선택하고 ‘재시작’을 누르세요.
      ja: m1またはm2が停止しました。そのメンバーを選択し、「再起動」を押してください。
  - &m4-down
    text: {en: m4 stays down, ko: m4 멤버가 계속 중지되어 있음, ja: m4が停止したままである}
    cel: '!("m4" in <<running>>)'
    lost: {en: "m4 is running, but here its machine has failed for good.", ko: m4 멤버가 실행 중입니다. 이 실습에서는 머신이 완전히 고장 난 상황입니다., ja: m4が稼働しています。ここでは、そのマシンは完全に故障した想定です。}
  claims: ['size(<<running>>) == 2', 'size(membership) == 4']
  evidence: {part: commit}
  after:
    en: Four members survive one failure, the same as three. The fourth is one more machine that can fail.
    ko: 멤버가 4개여도 견디는 장애는 3개일 때와 같은 1개입니다. 고장 날 수 있는 머신만 하나 늘어납니다.
    ja: 4台構成で耐えられる障害は、3台構成と同じ1台です。故障しうるマシンが1台増えるだけです。
- title: {en: How do you lower the quorum?, ko: 쿼럼을 낮추려면?, ja: クォーラムを下げるには}
  text:
    en: m4 will never return, so remove it from the cluster. That change is a write too, and needs a quorum.
    ko: m4 멤버는 돌아오지 않으므로 클러스터에서 제거합니다. 이 변경도 쓰기이므로 쿼럼이 필요합니다.
    ja: m4は復帰しないため、クラスターから削除します。この変更も書き込みの一種で、クォーラムが必要です。
  stage: {view: raft}
  freeze: true
  remember: {id: 'members[3].id'}
  actions:
  - control: {fault: restart, member: m3}
    text: {en: "Select m3, and press its Restart button to restore the quorum", ko: m3 멤버를 선택하고 ‘재시작’을 눌러 쿼럼을 되찾으세요, ja: m3を選択して「再起動」を押し、過半数が稼働する状態に戻してください}
    cel: leader != "" && "m3" in <<running>> && members[2].applied == members[0].applied
  - goal: membership.all(m, m.id != was.id)
    text:
      en: Look up the ID of m4 with `etcdctl member list`, and run `etcdctl member remove ID`
      ko: "`etcdctl member list` 명령으로 m4의 ID를 찾아 `etcdctl member remove ID` 명령을 실행하세요"
      ja: "`etcdctl member list`でm4のIDを調べ、`etcdctl member remove ID`を実行してください"
    hints:
    - {en: The ID is the first column., ko: ID는 첫 번째 열에 있습니다., ja: IDは最初の列です。}
    - {en: "`etcdctl member remove {was.id}`", ko: "`etcdctl member remove {was.id}`", ja: "`etcdctl member remove {was.id}`"}
    solution: ["etcdctl member remove $(etcdctl member list | grep m4 | cut -d, -f1)"]
  keep:
  - *two-run
  - *m4-down
  - &three
    text: {en: "Apart from m4, the members are m1, m2 and m3", ko: "m4 외의 멤버가 m1, m2, m3임", ja: m4以外のメンバーがm1、m2、m3である}
    cel: '[membership.filter(m, m.name != "m4")].all(rest, size(rest) == 3 && rest.all(m, m.name != ""))'
    lost: {en: Another member has been added or removed., ko: 다른 멤버가 추가되었거나 제거되었습니다., ja: ほかのメンバーが追加または削除されました。}
  advice:
  - when: <<rejected>> && !("m3" in <<running>>)
    text:
      en: The removal needs a quorum. Restart m3 first.
      ko: 제거에는 쿼럼이 필요합니다. m3 멤버부터 재시작하세요.
      ja: 削除にはクォーラムが必要です。先にm3を再起動してください。
  - when: <<rejected>>
    text:
      en: The removal failed. Wait a few seconds, and try again with the ID from the row of m4, not its name.
      ko: 제거에 실패했습니다. 몇 초 기다린 뒤, 이름이 아니라 m4 행의 ID로 다시 시도하세요.
      ja: 削除に失敗しました。数秒待ってから、名前ではなくm4の行のIDでやり直してください。
  claims: ['size(membership) == 3']
  evidence: {output: removed from cluster}
  after:
    en: The cluster now has three members, so its quorum is two.
    ko: 이제 클러스터의 멤버는 3개이고 쿼럼은 2입니다.
    ja: クラスターのメンバーは3台になり、クォーラムは2台になりました。
- title: {en: Is the smaller cluster safer?, ko: 작아진 클러스터가 더 안전할까요?, ja: 小さくしたほうが安全か}
  text:
    en: Repeat the failure that stopped all writes. Only m1 and m2 will be running, as before.
    ko: 쓰기를 멈추게 했던 장애를 다시 일으켜 보세요. 앞에서처럼 m1, m2 멤버만 남습니다.
    ja: 書き込みを止めた障害を、もう一度起こしてください。先ほどと同じく、m1とm2だけが残ります。
  stage: {view: raft}
  freeze: true
  actions:
  - control: {fault: crash, member: m3}
    text: {en: "Select m3, and press Crash again", ko: m3 멤버를 선택하고 다시 ‘강제 종료’를 누르세요, ja: m3を選択し、もう一度「クラッシュ」を押してください}
    cel: '!("m3" in <<running>>) && leader != ""'
  - run: etcdctl put /status available
    cel: <<running>> == ["m1", "m2"] && key("/status").text == "available" && <<stored>>
  keep: [*two-run, *three]
  claims: ['size(<<running>>) == 2', 'size(membership) == 3']
  evidence: {part: commit}
  after:
    en: |-
      The same two members now commit, because two of three are a quorum.

      Three or four members survive one failure, and five survive two. So use an odd number, usually three or five.
    ko: |-
      3개 중 2개는 쿼럼이므로, 같은 두 멤버가 이번에는 커밋했습니다.

      멤버가 3~4개이면 1개, 5개이면 2개의 장애를 견딥니다. 그래서 홀수, 보통 3개나 5개로 구성합니다.
    ja: |-
      3台中2台はクォーラムのため、同じ2台で今度はコミットできました。

      3〜4台構成なら1台、5台なら2台の障害に耐えます。そのため奇数台、通常は3台か5台にします。
also:
# A removal that timed out is committed when the quorum returns.
- step: 3
  moves:
  - etcdctl member remove 667880157b8812c8
  - {fault: restart, member: m3}
  - {sleep: 5s}
# etcd rejects an ID that no member has, and the learner can try again.
- step: 3
  moves:
  - {fault: restart, member: m3}
  - {sleep: 10s}
  - etcdctl member remove 667880157b8812c9
  - etcdctl member remove 667880157b8812c8
refused:
# The wrong member is crashed.
- {step: 1, keep: 2, moves: [{fault: crash, member: m1}]}
# A member is removed by its ID, not its name.
- {step: 3, goal: 2, moves: [{fault: restart, member: m3}, {sleep: 10s}, etcdctl member remove m4]}
# The write came before the crash.
- {step: 2, goal: 2, moves: [etcdctl put /status two-down, {fault: crash, member: m3}]}
# Without m3, the removal has no quorum.
- {step: 3, goal: 1, moves: [etcdctl member remove 667880157b8812c8]}
