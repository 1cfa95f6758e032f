format: 1
id: leader-challenge
challenge: true
follows: leader
title: {en: Retry after an outage, ko: 장애 뒤에 재시도하기, ja: 障害の後に再試行する}
track: replication
minutes: 4
variables:
- {name: orders, kind: name, default: orders}
- {name: logged, kind: choice, default: 102, choices: [101, 102, 103]}
expressions:
  paid: '["/<<orders>>/101", "/<<orders>>/102", "/<<orders>>/103"].filter(k, key(k) != null && key(k).text == "paid")'
  twice: '["/<<orders>>/101", "/<<orders>>/102", "/<<orders>>/103"].filter(k, history(k).filter(v, v.text == "paid").size() > 1)'
  running: members.filter(m, m.role != "stopped").size()
world: {kube: false, members: 3}
setup:
- {fault: crash, member: m2}
- {fault: crash, member: m3}
# Only one of the three writes reaches m1 while it is still the leader.
- etcdctl put /<<orders>>/<<logged>> paid || true
- for n in 101 102 103; do [ $n = <<logged>> ] || etcdctl --endpoints=127.0.0.1:22379 put /<<orders>>/$n paid; done; true
commands:
- etcdctl get /color
- etcdctl put /color red
- etcdctl --endpoints=127.0.0.1:22379 put /color green
steps:
- title: {en: Your turn, ko: 직접 해 보기, ja: やってみましょう}
  text:
    en: |-
      During an outage, a client tried to set `/<<orders>>/101`, `/<<orders>>/102` and `/<<orders>>/103` to `paid`. All three writes timed out.

      Bring etcd back, and finish the job. Each write of `paid` ships the order, so write none twice.
    ko: |-
      장애 중에 클라이언트가 `/<<orders>>/101`, `/<<orders>>/102`, `/<<orders>>/103` 키에 `paid` 값을 쓰려고 했지만 모두 타임아웃되었습니다.

      etcd를 복구하고 작업을 마무리하세요. `paid` 값을 쓸 때마다 주문이 발송되므로 두 번 쓰면 안 됩니다.
    ja: |-
      障害中に、クライアントが`/<<orders>>/101`、`/<<orders>>/102`、`/<<orders>>/103`に`paid`を書き込もうとしましたが、すべてタイムアウトしました。

      etcdを復旧し、処理を完了させてください。`paid`を書き込むたびに注文が発送されるため、2回書き込んではいけません。
  stage: {view: raft}
  goals:
  - text: {en: A quorum is running and has a leader, ko: 쿼럼이 실행 중이고 리더가 있음, ja: クォーラムが稼働し、リーダーがいる}
    cel: leader != "" && <<running>> >= 2
    now:
      en: '{<<running>>} of 3 running; leader: {string(leader == "" ? "none" : leader)}.'
      ko: '3개 중 {<<running>>}개 실행 중, 리더: {string(leader == "" ? "없음" : leader)}'
      ja: '3台中{<<running>>}台が稼働、リーダー: {string(leader == "" ? "なし" : leader)}'
    show: {view: raft}
  - text: {en: All three orders are `paid`, ko: 주문 3개의 값이 모두 `paid`임, ja: 3件の注文がすべて`paid`である}
    cel: size(<<paid>>) == 3
    now:
      en: '{size(<<paid>>)} of 3.'
      ko: '3개 중 {size(<<paid>>)}개'
      ja: '3件中{size(<<paid>>)}件'
  keep:
  - text: {en: No order is shipped twice, ko: 두 번 발송된 주문이 없음, ja: 2回発送された注文がない}
    cel: <<twice>> == []
    lost:
      en: 'Set to `paid` more than once: {<<twice>>}'
      ko: '`paid` 값을 두 번 이상 쓴 키: {<<twice>>}'
      ja: '`paid`が2回以上書き込まれたキー: {<<twice>>}'
  hints:
  - en: A write that timed out can still be committed when the quorum returns.
    ko: 타임아웃된 쓰기도 쿼럼이 돌아오면 커밋될 수 있습니다.
    ja: タイムアウトした書き込みも、クォーラムが戻るとコミットされることがあります。
  - en: Click a stopped member and restart it. Once there is a leader, read the orders, and write only the missing ones.
    ko: 중지된 멤버를 클릭해 재시작하세요. 리더가 선출되면 주문을 읽어 보고, 없는 주문만 쓰세요.
    ja: 停止中のメンバーをクリックして再起動します。リーダーが決まったら注文を読み込み、ないものだけを書き込みます。
  - en: "`etcdctl get /<<orders>>/ --prefix` shows which orders are stored."
    ko: "`etcdctl get /<<orders>>/ --prefix` 명령으로 저장된 주문을 확인할 수 있습니다."
    ja: "`etcdctl get /<<orders>>/ --prefix`で、保存済みの注文を確認できます。"
solution:
- - {fault: restart, member: m2}
  - {sleep: 5s}
  - etcdctl get /<<orders>>/ --prefix
  - etcdctl get /<<orders>>/101 | grep paid || etcdctl put /<<orders>>/101 paid
  - etcdctl get /<<orders>>/102 | grep paid || etcdctl put /<<orders>>/102 paid
  - etcdctl get /<<orders>>/103 | grep paid || etcdctl put /<<orders>>/103 paid
also:
# A transaction that writes only a missing key is safe to retry.
- moves:
  - {fault: restart, member: m3}
  - {sleep: 5s}
  - for n in 101 102 103; do printf 'create("/<<orders>>/%s") = "0"\n\nput /<<orders>>/%s paid\n\n\n' $n $n | etcdctl txn; done
refused:
# One of the writes that timed out is committed when the quorum returns.
- keep: 1
  moves: [{fault: restart, member: m2}, {sleep: 5s}, 'for n in 101 102 103; do etcdctl put /<<orders>>/$n paid; done']
recap:
  points:
  - en: "`OK` means that a quorum has the write on disk. It survives a crash of the leader."
    ko: "`OK` 응답은 쿼럼이 쓰기를 디스크에 저장했다는 뜻입니다. 이 쓰기는 리더에 장애가 나도 유지됩니다."
    ja: "`OK`は、クォーラムが書き込みをディスクに保存したことを意味します。リーダーがクラッシュしても失われません。"
  - en: A member that lacks a committed entry cannot win an election.
    ko: 커밋된 항목이 빠진 멤버는 리더로 선출될 수 없습니다.
    ja: コミット済みのエントリが欠けたメンバーは、リーダーに選出されません。
  - en: A timeout means that the result is unknown. Check before you retry.
    ko: 타임아웃은 결과를 모른다는 뜻입니다. 재시도하기 전에 확인하세요.
    ja: タイムアウトは結果不明を意味します。再試行の前に確認してください。
  commands:
  - etcdctl endpoint status --cluster -w table
  - etcdctl --endpoints=HOST:2379 get KEY
