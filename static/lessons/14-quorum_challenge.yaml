format: 1
id: quorum-challenge
challenge: true
follows: quorum
title: {en: Stop a member safely, ko: 멤버를 안전하게 중지하기, ja: メンバーを安全に止める}
track: replication
focused: true
minutes: 5
variables:
- {name: first, kind: choice, default: m2, choices: [m2, m3]}
- {name: second, kind: choice, default: m5, choices: [m5, m4]}
expressions:
  others: membership.filter(m, m.name != "m1" && members.exists(p, p.name == m.name && p.role != "stopped")).size()
  quorum: membership.filter(m, !m.learner).size() / 2 + 1
  # Whether the quorum is lost, and m1 alone would restore it.
  early: >-
    members[0].role == "stopped" && membership.exists(m, m.name == "m1")
    && membership.filter(m, !m.learner && members.exists(p, p.name == m.name && p.role != "stopped")).size() == membership.filter(m, !m.learner).size() / 2
  removed: '["m1", "m2", "m3", "m4", "m5"].filter(n, !(n in ["<<first>>", "<<second>>"]) && membership.all(m, m.name != n))'
world: {kube: false, members: 5}
setup:
- {fault: crash, member: <<first>>}
- {fault: crash, member: <<second>>}
- {sleep: 6s}
commands:
- etcdctl member list
- etcdctl member remove ID
steps:
- title: {en: Your turn, ko: 직접 해 보기, ja: やってみましょう}
  text:
    en: |-
      Two of these five members have lost their machines for good. Now the machine of m1 needs maintenance.

      Prepare the cluster so that it can write without m1. Then crash m1.
    ko: |-
      멤버 5개 중 2개의 머신이 완전히 고장 났습니다. 이제 m1의 머신도 점검해야 합니다.

      m1 없이도 쓰기가 되도록 클러스터를 준비한 뒤, m1 멤버를 강제 종료하세요.
    ja: |-
      5台のうち2台は、マシンが完全に故障しました。さらに、m1のマシンも点検が必要です。

      m1がなくても書き込めるようにクラスターを準備してから、m1をクラッシュさせてください。
  stage: {view: overview, tab: copies}
  goals:
  - text: {en: "Without m1, the running members are a quorum", ko: m1 없이도 실행 중인 멤버가 쿼럼을 이룸, ja: m1を除いても、過半数のメンバーが稼働している}
    cel: <<others>> >= <<quorum>>
    now:
      en: '{<<others>>} running besides m1; the quorum is {<<quorum>>}.'
      ko: 'm1 외에 {<<others>>}개 실행 중, 쿼럼은 {<<quorum>>}'
      ja: 'm1以外に{<<others>>}台が稼働、クォーラムは{<<quorum>>}台'
  - text: {en: "m1 is stopped, and another member leads", ko: m1 멤버가 중지되고 다른 멤버가 리더임, ja: m1が停止し、別のメンバーがリーダーである}
    cel: members.exists(m, m.name == "m1" && m.role == "stopped") && leader != ""
    now:
      en: '{string("m1 is " + (members[0].role == "stopped" ? "stopped" : "running") + "; leader: " + (leader == "" ? "none" : leader) + ".")}'
      ko: '{string("m1 " + (members[0].role == "stopped" ? "중지됨" : "실행 중") + ", 리더: " + (leader == "" ? "없음" : leader))}'
      ja: '{string("m1は" + (members[0].role == "stopped" ? "停止中" : "稼働中") + "、リーダー: " + (leader == "" ? "なし" : leader))}'
  keep:
  - text: {en: "<<first>> and <<second>> stay down", ko: "<<first>>, <<second>> 멤버가 계속 중지되어 있음", ja: "<<first>>と<<second>>が停止したままである"}
    cel: processes.all(p, !(p.name in ["<<first>>", "<<second>>"]) || !p.running)
    lost:
      en: A member whose machine has failed is running again.
      ko: 머신이 고장 난 멤버가 다시 실행 중입니다.
      ja: マシンが故障したメンバーが、再び稼働しています。
  - text: {en: The other three remain members, ko: 나머지 3개는 멤버로 남아 있음, ja: 残りの3台はメンバーのままである}
    cel: <<removed>> == []
    lost:
      en: 'Removed, and unable to rejoin with its data: {<<removed>>}'
      ko: '제거되어 기존 데이터로는 다시 합류할 수 없는 멤버: {<<removed>>}'
      ja: '削除され、既存のデータでは再参加できないメンバー: {<<removed>>}'
  advice:
  - when: <<early>>
    text:
      en: Without m1 there is no quorum. Restart it.
      ko: m1 없이는 쿼럼이 되지 않습니다. m1 멤버를 재시작하세요.
      ja: m1がないとクォーラムに届きません。m1を再起動してください。
  - when: last_command.exists(c, c.line.matches("member remove +m[1-5]"))
    text:
      en: Use the ID, not the name. It is the first column of `etcdctl member list`.
      ko: 이름이 아니라 ID를 쓰세요. `etcdctl member list` 출력의 첫 번째 열입니다.
      ja: 名前ではなくIDを指定してください。`etcdctl member list`の最初の列です。
  hints:
  - en: The quorum is a majority of the member list, whether the members run or not. For which size are two members enough?
    ko: 쿼럼은 실행 여부와 관계없이 멤버 목록의 과반수입니다. 멤버가 몇 개일 때 2개로 충분할까요?
    ja: クォーラムは、稼働しているかどうかに関係なく、メンバー一覧の過半数です。2台で足りるのは何台構成でしょうか。
  - en: Remove both failed members while m1 runs, because a removal needs a quorum. If you have stopped m1 already, restart it first.
    ko: 제거에도 쿼럼이 필요하므로, m1 멤버가 실행 중일 때 고장 난 두 멤버를 모두 제거하세요. 이미 m1 멤버를 중지했다면 먼저 재시작하세요.
    ja: 削除にもクォーラムが必要なため、m1の稼働中に故障した2台を削除します。すでにm1を停止した場合は、先に再起動してください。
  - en: "`etcdctl member remove $(etcdctl member list | grep <<first>> | cut -d, -f1)` removes the first of them."
    ko: "`etcdctl member remove $(etcdctl member list | grep <<first>> | cut -d, -f1)` 명령으로 그중 하나를 제거합니다."
    ja: "`etcdctl member remove $(etcdctl member list | grep <<first>> | cut -d, -f1)`で、そのうち1台を削除できます。"
solution:
- - &first etcdctl member remove $(etcdctl member list | grep <<first>> | cut -d, -f1)
  - &second etcdctl member remove $(etcdctl member list | grep <<second>> | cut -d, -f1)
  - &stop {fault: crash, member: m1}
also:
# Handing over the leadership first avoids the wait for an election.
- moves: [*second, *first, {fault: lead, member: m3}, {sleep: 2s}, *stop]
# Stopping m1 too early can be undone.
- moves: [*stop, {sleep: 5s}, {fault: restart, member: m1}, {sleep: 10s}, *first, *second, *stop]
refused:
# A member is removed by its ID, not its name.
- {goal: 1, moves: [etcdctl member remove <<first>>]}
# Four members have the same quorum as five.
- {goal: 1, moves: [*first, *stop]}
# Without m1, a removal has no quorum.
- {goal: 1, moves: [*stop, {sleep: 5s}, *first, *second]}
- {keep: 1, moves: [{fault: restart, member: <<first>>}, {sleep: 3s}, *stop]}
# m1 must be able to come back.
- {keep: 2, moves: [*first, *second, 'etcdctl member remove $(etcdctl member list | grep m1 | cut -d, -f1)', {sleep: 5s}]}
recap:
  points:
  - en: A quorum is more than half of the members. Four survive one failure, like three, so use three or five.
    ko: 쿼럼은 멤버의 과반수입니다. 4개도 3개처럼 장애를 1개만 견디므로 3개나 5개로 구성하세요.
    ja: クォーラムはメンバーの過半数です。4台も3台と同じく1台の障害にしか耐えないため、3台か5台にします。
  - en: A failed member counts until you remove it, and removing it needs a quorum.
    ko: 고장 난 멤버도 제거하기 전까지는 계산에 들어가며, 제거하려면 쿼럼이 필요합니다.
    ja: 故障したメンバーも、削除するまでは数に入ります。削除にはクォーラムが必要です。
  - en: Before you stop a member, check that the healthy ones that remain are a quorum.
    ko: 멤버를 중지하기 전에, 남는 정상 멤버가 쿼럼을 이루는지 확인하세요.
    ja: メンバーを停止する前に、残る正常なメンバーでクォーラムになるか確認してください。
  commands:
  - etcdctl member list -w table
  - etcdctl endpoint health --cluster
  - etcdctl member remove ID
