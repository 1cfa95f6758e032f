format: 1
id: partitioned-leader-challenge
challenge: true
follows: partitioned-leader
title: {en: Finish a failover during a partition, ko: 파티션 중에 장애 조치 끝내기, ja: 分断中にフェイルオーバーを完了する}
track: replication
focused: true
minutes: 4
variables:
- {name: peer, kind: choice, default: m3, choices: [m3, m2, m4]}
- {name: site, kind: choice, default: lima, choices: [lima, pune, kobe, cork]}
expressions:
  minority: members.filter(m, m.name in ["m1", "<<peer>>"])
world: {kube: false, members: 5}
setup:
- etcdctl put /primary oslo
- {fault: isolate, member: m1}
- {fault: isolate, member: <<peer>>}
- {fault: heal, from: m1, to: <<peer>>, both: true}
- etcdctl put /primary <<site>> || true
commands:
- etcdctl --endpoints=127.0.0.1:32379 put /color green
steps:
- title: {en: Your turn, ko: 직접 해 보기, ja: やってみましょう}
  text:
    en: |-
      A partition has split these five members, and cannot be repaired yet. A tool tried to move the shop to a new site by writing `/primary`, and timed out. Finish its job.

      m1 is at `127.0.0.1:2379`. The ports of m2 to m5 are 22379, 32379, 42379 and 52379.
    ko: |-
      파티션으로 멤버 5개가 갈라졌고, 아직 복구할 수 없습니다. 상점을 새 사이트로 옮기려고 `/primary` 키에 쓰던 도구가 타임아웃되었습니다. 그 작업을 마무리하세요.

      m1의 주소는 `127.0.0.1:2379`입니다. m2부터 m5까지의 포트는 22379, 32379, 42379, 52379입니다.
    ja: |-
      5台のメンバーが分断され、すぐには復旧できません。ショップを新しいサイトへ移すため`/primary`に書き込んだツールが、タイムアウトしました。その作業を完了させてください。

      m1のアドレスは`127.0.0.1:2379`です。m2〜m5のポートは、22379、32379、42379、52379です。
  stage: {view: raft}
  remember: {term: 'members[0].term', revision: revision}
  goals:
  - text: {en: Enter the site that the tool tried to write, ko: 도구가 쓰려고 한 사이트를 입력하세요, ja: ツールが書き込もうとしたサイトを入力してください}
    enter: '"<<site>>"'
    wrong:
    - enter: '"oslo"'
      why:
        en: That is the old value. The tool's write was never committed, so no read returns it. Look at the logs.
        ko: 파티션 전의 값입니다. 도구의 쓰기는 커밋되지 않아 읽기로는 볼 수 없습니다. 로그를 살펴보세요.
        ja: それは分断前の値です。ツールの書き込みはコミットされていないため、読み込みでは見えません。ログを見てください。
  - text: {en: That site is committed to `/primary`, ko: 그 사이트가 `/primary` 키에 커밋됨, ja: そのサイトが`/primary`にコミットされている}
    cel: key("/primary").text == "<<site>>"
    now:
      en: '{string(key("/primary") == null ? "no such key" : key("/primary").text)}'
      ko: '{string(key("/primary") == null ? "키 없음" : key("/primary").text)}'
      ja: '{string(key("/primary") == null ? "キーなし" : key("/primary").text)}'
  keep:
  - text: {en: The partition stays in place, ko: 파티션이 그대로 유지됨, ja: 分断が続いている}
    cel: <<minority>>.all(m, m.term <= was.term)
    lost:
      en: The two sides have reached each other.
      ko: 양쪽이 다시 연결되었습니다.
      ja: 両側が再びつながりました。
  - text: {en: Nothing else is written, ko: 다른 값은 쓰지 않음, ja: ほかの値を書き込まない}
    cel: revision - was.revision <= history("/primary").filter(v, v.text == "<<site>>").size()
    lost:
      en: A write that the tool did not intend has been committed.
      ko: 도구가 의도하지 않은 쓰기가 커밋되었습니다.
      ja: ツールが意図していない書き込みがコミットされました。
  advice:
  - when: last_command.exists(c, c.status != 0 && c.output.contains("deadline"))
    text:
      en: That member has no quorum. Use `--endpoints` to reach one on the larger side.
      ko: 그 멤버 쪽에는 쿼럼이 없습니다. `--endpoints` 플래그로 멤버가 더 많은 쪽에 접속하세요.
      ja: そのメンバーの側には、過半数がいません。`--endpoints`で、台数の多い側に接続してください。
  hints:
  - en: The old leader added the write to its log. It will never be committed there, because only one side has a quorum.
    ko: 이전 리더는 그 쓰기를 로그에 추가했습니다. 쿼럼은 한쪽에만 있으므로 그 항목은 끝내 커밋되지 않습니다.
    ja: 古いリーダーは、その書き込みをログに追加しました。クォーラムは片側にしかないため、そのエントリがコミットされることはありません。
  - en: In the Raft logs, read the entry with a dashed border. Then send the write again, to a member on the side that has three of the five.
    ko: Raft 로그에서 테두리가 점선인 항목을 확인하세요. 그런 다음 5개 중 3개가 있는 쪽의 멤버에 그 쓰기를 다시 보내세요.
    ja: Raftログで、枠が破線のエントリを確認します。次に、5台中3台がある側のメンバーに、その書き込みを送り直します。
  - en: "`etcdctl --endpoints=127.0.0.1:52379 put /primary <<site>>` sends it to m5."
    ko: "`etcdctl --endpoints=127.0.0.1:52379 put /primary <<site>>` 명령은 m5에 쓰기를 보냅니다."
    ja: "`etcdctl --endpoints=127.0.0.1:52379 put /primary <<site>>`で、m5に送れます。"
solution:
- - etcdctl --endpoints=127.0.0.1:52379 put /primary <<site>>
also:
# A transaction also makes sure that no other failover has happened since.
- moves:
  - export ETCDCTL_ENDPOINTS=127.0.0.1:52379
  - printf 'value("/primary") = "oslo"\n\nput /primary <<site>>\n\n\n' | etcdctl txn
refused:
# A read returns only the committed value.
- {goal: 1, moves: [{enter: oslo, goal: 1}]}
# m1 still reaches another member, but two of five are not a quorum.
- {goal: 2, moves: [etcdctl put /primary <<site>>]}
- {keep: 1, moves: [{fault: reconnect, member: m1}, {sleep: 3s}, etcdctl put /primary <<site>>]}
recap:
  points:
  - en: Only the side with a quorum commits, so a partition never gives two versions of the data.
    ko: 쿼럼이 있는 쪽만 커밋하므로 파티션이 생겨도 데이터는 둘로 갈라지지 않습니다.
    ja: コミットできるのはクォーラムのある側だけです。分断が起きても、データは2通りに分かれません。
  - en: An isolated leader can add a write to its log, but never responds `OK`.
    ko: 고립된 리더는 쓰기를 로그에 추가할 수는 있지만 `OK` 응답은 보내지 않습니다.
    ja: 孤立したリーダーは、書き込みをログに追加できても、`OK`は返しません。
  - en: When the partition ends, the new leader overwrites entries that differ from its own. Logs are never merged.
    ko: 파티션이 복구되면 새 리더가 자기 로그와 다른 항목을 덮어씁니다. 로그는 병합되지 않습니다.
    ja: 分断が解消すると、新しいリーダーは自分のログと異なるエントリを上書きします。ログが統合されることはありません。
  commands:
  - etcdctl --endpoints=HOST:2379 endpoint status -w table
  - etcdctl --endpoints=HOST:2379 endpoint health
