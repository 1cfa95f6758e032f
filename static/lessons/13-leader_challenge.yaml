format: 1
id: leader-challenge
challenge: true
follows: leader
title: {en: Retry after an outage, ko: 장애 뒤에 재시도하기, ja: 障害の後に再試行する}
track: replication
essential: true
minutes: 4
variables:
- {name: stored, kind: choice, default: 2, choices: [1, 2, 3]}
expressions:
  orders: '["order-1", "order-2", "order-3"].filter(name, key("/registry/configmaps/default/" + name) != null)'
  running: members.filter(m, m.role != "stopped").size()
world: {members: 3, nodes: 0, controllers: false}
setup:
- kubectl create configmap shop --from-literal=color=blue
- {fault: crash, member: m2}
- {fault: crash, member: m3}
# Only one of the three writes reaches m1 while it is still the leader.
- kubectl create configmap order-<<stored>> || true
- for n in 1 2 3; do [ $n = <<stored>> ] || kubectl create configmap order-$n; done; true
# m2 gets that write before m1 crashes, so it survives whichever members the learner restarts.
- {fault: restart, member: m2}
- {wait: 'raft.leader != "" && "m2" in raft.in_sync'}
- {sleep: 2s}
- kubectl get configmap shop
- {fault: crash, member: m1}
- {sleep: 3s}
commands:
- kubectl get configmaps
- kubectl create configmap NAME
steps:
- title: {en: Your turn, ko: 직접 해 보기, ja: やってみましょう}
  text:
    en: |-
      During an outage, the shop tried to create the ConfigMaps `order-1`, `order-2` and `order-3`. All three requests timed out.

      Get etcd working, see what was stored, and add the missing orders. The first command can take a while, as the API server reconnects.
    ko: |-
      장애 중에 상점이 `order-1`, `order-2`, `order-3` 컨피그맵을 생성하려고 했지만 모두 타임아웃되었습니다.

      etcd를 복구하고, 무엇이 저장되었는지 확인한 뒤 빠진 주문을 추가하세요. API 서버가 다시 연결해야 하므로 첫 명령은 시간이 걸릴 수 있습니다.
    ja: |-
      障害中に、ショップは3件の注文(`order-1`、`order-2`、`order-3`)をConfigMapとして作成しようとしました。結果は、すべてタイムアウトでした。

      etcdを復旧し、保存された内容を確認して、足りない注文を追加してください。APIサーバーが再接続するため、最初のコマンドは時間がかかることがあります。
  stage: {view: overview, tab: copies, key: /registry/configmaps/default/shop, field: data.color}
  goals:
  - text: {en: A quorum is running and has a leader, ko: 과반수의 멤버가 실행 중이고 리더가 있음, ja: 過半数のメンバーが稼働し、リーダーがいる}
    cel: raft.leader != "" && <<running>> >= 2
    now: {en: "{<<running>>} of 3 running.", ko: "3개 중 {<<running>>}개 실행 중", ja: "3台中{<<running>>}台が稼働"}
  - text: {en: The name of the order that was stored despite its timeout, ko: 타임아웃되었는데도 저장된 주문의 이름, ja: タイムアウトしたのに保存されていた注文の名前}
    enter: '["order-<<stored>>", "<<stored>>"]'
    wrong:
    - enter: '["order-1", "order-2", "order-3"].filter(name, name != "order-<<stored>>")'
      why:
        en: List the ConfigMaps, and look for the oldest order.
        ko: 컨피그맵 목록을 조회해 가장 오래된 주문을 찾아보세요.
        ja: ConfigMapのリストを取得し、いちばん古い注文を探してください。
  - text: {en: All three orders exist, ko: 주문 3개가 모두 있음, ja: 3件の注文がすべて存在する}
    cel: raft.leader != "" && size(<<orders>>) == 3
    now:
      en: '{string(raft.leader == "" ? "unknown without a leader" : string(size(<<orders>>)) + " of 3")}.'
      ko: '{string(raft.leader == "" ? "리더가 없어 알 수 없음" : "3개 중 " + string(size(<<orders>>)) + "개")}'
      ja: '{string(raft.leader == "" ? "リーダーがいないため不明" : "3件中" + string(size(<<orders>>)) + "件")}'
  keep:
  - text: {en: No order is deleted, ko: 어떤 주문도 삭제하지 않음, ja: どの注文も削除しない}
    cel: '!requests.exists(r, r.verb == "DELETE" && r.name == "order-<<stored>>" && r.code == 200)'
    lost: {en: A customer's order was deleted., ko: 손님의 주문이 삭제되었습니다., ja: お客さんの注文が削除されました。}
  advice:
  - when: <<running>> < 2 && (commands != [] || running_commands != [] || <<running>> == 0)
    text:
      en: kubectl needs two running members. Restart m1 or m3 in the picture.
      ko: 멤버 2개가 실행 중이어야 kubectl이 동작합니다. 그림에서 m1 또는 m3 멤버를 재시작하세요.
      ja: kubectlを使うには、2台のメンバーの稼働が必要です。図でm1かm3を再起動してください。
  hints:
  - en: First restart m1 or m3. Then list the ConfigMaps, and create the orders that are not there.
    ko: 먼저 m1 또는 m3 멤버를 재시작하세요. 그런 다음 컨피그맵 목록을 조회하고, 없는 주문을 생성하세요.
    ja: まずm1かm3を再起動します。次にConfigMapのリストを取得し、足りない注文を作成してください。
  - en: "`kubectl get configmaps` shows that `order-<<stored>>` exists already."
    ko: "`kubectl get configmaps` 명령을 실행하면 `order-<<stored>>` 주문이 이미 있습니다."
    ja: "`kubectl get configmaps`を実行すると、すでに`order-<<stored>>`があると分かります。"
solution:
- - {fault: restart, member: m3}
  - {sleep: 5s}
  - kubectl get configmaps
  - &missing for n in 1 2 3; do [ $n = <<stored>> ] || kubectl create configmap order-$n; done
also:
- moves: [{fault: restart, member: m1}, {fault: restart, member: m3}, {sleep: 5s}, *missing]
refused:
- {goal: 1, moves: [kubectl get configmaps]}
- {keep: 1, moves: [{fault: restart, member: m1}, {sleep: 5s}, kubectl delete configmap order-<<stored>>]}
recap:
  points:
  - en: A write succeeds once a quorum has saved it. It then survives a crash of the leader.
    ko: 쿼럼이 저장하면 쓰기는 성공합니다. 성공한 쓰기는 리더에 장애가 나도 남습니다.
    ja: 過半数のメンバー(クォーラム)が保存すると、書き込みは成功します。成功した書き込みは、リーダーがクラッシュしても残ります。
  - en: A member that lacks a successful write cannot win an election.
    ko: 성공한 쓰기를 받지 못한 멤버는 리더로 선출될 수 없습니다.
    ja: 成功した書き込みを持っていないメンバーは、リーダーに選出されません。
  - en: After a timeout, the write may or may not be stored.
    ko: 타임아웃된 쓰기는 저장되었을 수도, 아닐 수도 있습니다.
    ja: タイムアウトした書き込みは、保存されていることも、いないこともあります。
  commands:
  - etcdctl endpoint status --cluster -w table
  review:
    question:
      en: You turn encryption on. Which Secrets are encrypted?
      ko: 암호화를 켜면 어떤 시크릿이 암호화될까요?
      ja: 暗号化を有効にすると、どのSecretが暗号化されるでしょうか。
    options:
    - {en: Those written afterwards, ko: 그 뒤에 쓴 시크릿, ja: その後に書き込んだもの}
    - {en: All of them, ko: 모든 시크릿, ja: すべて}
    right: 1
    why:
      en: The others stay plaintext until they are written again.
      ko: 나머지는 다시 쓸 때까지 평문으로 남습니다.
      ja: ほかは、書き直すまで平文のままです。
