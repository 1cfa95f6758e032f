format: 1
id: stale-read-challenge
challenge: true
follows: stale-read
title: {en: Reproduce a stale read, ko: 오래된 읽기 재현하기, ja: 古い読み込みを再現する}
track: replication
minutes: 5
variables:
- {name: user, kind: choice, default: dana, choices: [dana, erik, farah]}
expressions:
  # The requests in order: W revokes the access, S is a default read that grants it, and F is one that fails.
  # Reads of m2 and m3 are left out.
  story: >-
    etcd_requests.map(r,
    "mvcc" in r.stages && r.status == "OK" && (r.verb == "txn" || r.target == "/access/<<user>> denied") ? "W"
    : r.verb != "get" || r.serializable || r.revision != 0 || r.command.contains("--endpoints") && !r.command.contains(":2379") ? ""
    : "/access/<<user>>" in r.keys && "allowed" in r.values ? "S"
    : r.status in ["DeadlineExceeded", "Unavailable"] ? "F" : "").join("")
  current: members.filter(m, m.role != "stopped" && key("/access/<<user>>") != null && key("/access/<<user>>").text == "denied" && m.revision >= key("/access/<<user>>").mod_revision)
world: {kube: false, members: 3}
setup:
- etcdctl put /access/<<user>> allowed
- {safeguard: read-index, enabled: false}
commands:
- etcdctl put /lock bob
- etcdctl --endpoints=127.0.0.1:32379 get /lock
steps:
- title: {en: Your turn, ko: 직접 해 보기, ja: やってみましょう}
  text:
    en: |-
      ReadIndex is off. A login service reads `/access/<<user>>` from the leader, m1. A colleague says that reading from the leader is safe. Prove that wrong with etcdctl, and then show the fix.

      The ports of m2 and m3 are 22379 and 32379.
    ko: |-
      ReadIndex가 꺼져 있습니다. 로그인 서비스는 리더인 m1에서 `/access/<<user>>` 키를 읽습니다. 동료는 리더에서 읽으면 안전하다고 합니다. etcdctl로 반례를 보인 뒤 해결 방법도 확인하세요.

      m2, m3의 포트는 22379, 32379번입니다.
    ja: |-
      ReadIndexはオフです。ログインサービスは、リーダーのm1から`/access/<<user>>`を読み込みます。同僚は、リーダーから読めば安全だと言います。etcdctlで反例を示し、続いて対策を確認してください。

      m2とm3のポートは、22379と32379です。
  stage: {view: raft, tab: topology}
  goals:
  - text:
      en: After the key is set to `denied`, a default read from m1 still returns `allowed`
      ko: "키에 `denied` 값을 커밋한 뒤에도 m1의 기본 읽기가 `allowed` 값을 반환함"
      ja: "キーに`denied`をコミットした後も、m1へのデフォルトの読み込みが`allowed`を返す"
    cel: key("/access/<<user>>").text == "denied" && <<story>>.matches("W.*S")
    now:
      en: '{string(<<story>>.matches("W.*S") ? "reproduced" : <<story>>.contains("W") ? "the key is set, but no read was stale" : "the key is not set to denied")}.'
      ko: '{string(<<story>>.matches("W.*S") ? "재현됨" : <<story>>.contains("W") ? "커밋되었지만 그런 읽기는 아직 없음" : "아직 커밋되지 않음")}'
      ja: '{string(<<story>>.matches("W.*S") ? "再現済み" : <<story>>.contains("W") ? "コミット済みですが、該当する読み込みはまだありません" : "未コミット")}'
  - text:
      en: With ReadIndex on, the same read fails
      ko: ReadIndex를 켜면 같은 읽기가 실패함
      ja: ReadIndexをオンにすると、同じ読み込みが失敗する
    cel: disabled_safeguards == [] && <<story>>.matches("W.*S.*F")
    now:
      en: 'ReadIndex is {string("read-index" in disabled_safeguards ? "off" : "on")}.'
      ko: 'ReadIndex {string("read-index" in disabled_safeguards ? "꺼짐" : "켜짐")}'
      ja: 'ReadIndexは{string("read-index" in disabled_safeguards ? "オフ" : "オン")}'
    show: {view: raft, tab: guarantees}
  - text: {en: "In the end, every member has `denied`", ko: 마지막에는 모든 멤버에 `denied` 값이 있음, ja: 最後に、すべてのメンバーが`denied`を持っている}
    cel: size(<<current>>) == 3
    now:
      en: '{size(<<current>>)} of 3.'
      ko: '3개 중 {size(<<current>>)}개'
      ja: '3台中{size(<<current>>)}台'
    show: {view: raft, tab: topology}
  keep:
  - text: {en: m1 keeps `allowed` until that read, ko: 그 읽기 전까지 m1에 `allowed` 값이 남아 있음, ja: その読み込みまでm1が`allowed`を保っている}
    cel: <<story>>.matches("W.*S") || members[0].role == "stopped" || key("/access/<<user>>", members[0].revision).text == "allowed"
    lost:
      en: m1 has received the change, so it has no old value. Cut it off before you write.
      ko: m1 멤버가 변경을 받아 오래된 값이 없습니다. 쓰기 전에 m1 멤버를 격리하세요.
      ja: m1が変更を受け取ったため、古い値がありません。書き込む前にm1を隔離してください。
  - text: {en: "`allowed` is not written again", ko: "`allowed` 값을 다시 쓰지 않음", ja: "`allowed`を再び書き込まない"}
    cel: history("/access/<<user>>").filter(v, v.text == "allowed").size() <= 1
    lost:
      en: "`allowed` has been written again, so a read of it proves nothing."
      ko: "`allowed` 값을 다시 썼으므로 이 값을 읽어도 증거가 되지 않습니다."
      ja: "`allowed`が再び書き込まれたため、それを読み込んでも証拠になりません。"
  - text: {en: m1 keeps running, ko: m1 멤버가 계속 실행 중임, ja: m1が稼働し続けている}
    cel: members[0].role != "stopped" && processes.exists(p, p.name == "m1" && p.starts == was.starts)
    lost:
      en: m1 was stopped. A read then fails with or without ReadIndex.
      ko: m1 멤버가 중지되었습니다. 이때는 ReadIndex와 관계없이 읽기가 실패합니다.
      ja: m1が停止しました。この場合、ReadIndexの有無にかかわらず読み込みは失敗します。
  remember: {starts: 'processes.filter(p, p.name == "m1")[0].starts'}
  advice:
  - when: last_command.exists(c, c.line.contains(" put ") && c.output.matches("deadline|timed out"))
    text:
      en: That write reached no leader with a quorum. Wait for the election, and write through m2 or m3.
      ko: 그 쓰기는 쿼럼이 있는 리더에 닿지 못했습니다. 리더 선출을 기다린 뒤 m2 또는 m3에 쓰세요.
      ja: その書き込みは、過半数と通信できるリーダーに届きませんでした。リーダー選出を待ち、m2かm3に書き込んでください。
  - when: last_command.exists(c, c.line.matches("--consistency.s|--rev"))
    text:
      en: That flag allows an old value anyway. Read without it.
      ko: 그 플래그는 원래 오래된 값을 허용합니다. 플래그 없이 읽으세요.
      ja: そのフラグは、もともと古い値を許容します。付けずに読み込んでください。
  hints:
  - en: A leader that is cut off does not learn what the other two commit.
    ko: 고립된 리더는 나머지 두 멤버가 무엇을 커밋하는지 알지 못합니다.
    ja: 孤立したリーダーには、残りの2台が何をコミットしたか分かりません。
  - en: Isolate m1, and wait for a new leader. Write through m2, and read from m1. Switch ReadIndex on under Guarantees, read again, and reconnect m1.
    ko: m1 멤버를 격리하고 새 리더를 기다리세요. m2에 쓰고 m1에서 읽으세요. ‘보장’ 탭에서 ReadIndex를 켜고 다시 읽은 뒤 m1 멤버를 다시 연결하세요.
    ja: m1を隔離し、新しいリーダーを待ちます。m2に書き込み、m1から読み込みます。「保証」タブでReadIndexをオンにしてもう一度読み込み、m1を再接続します。
  - en: |-
      With m1 isolated, run these in order:
      `etcdctl --endpoints=127.0.0.1:22379 put /access/<<user>> denied`
      `etcdctl get /access/<<user>>`
    ko: |-
      m1 멤버를 격리한 채로 다음 명령을 차례로 실행하세요.
      `etcdctl --endpoints=127.0.0.1:22379 put /access/<<user>> denied`
      `etcdctl get /access/<<user>>`
    ja: |-
      m1を隔離したまま、次のコマンドを順に実行してください。
      `etcdctl --endpoints=127.0.0.1:22379 put /access/<<user>> denied`
      `etcdctl get /access/<<user>>`
solution:
- - &isolate {fault: isolate, member: m1}
  - {sleep: 5s}
  - &revoke etcdctl --endpoints=127.0.0.1:22379 put /access/<<user>> denied
  - &read etcdctl get /access/<<user>>
  - &fix {safeguard: read-index, enabled: true}
  - *read
  - &reconnect {fault: reconnect, member: m1}
also:
# Without an election: m1 hands over first.
- moves:
  - {fault: lead, member: m3}
  - {sleep: 2s}
  - *isolate
  - etcdctl --endpoints=127.0.0.1:32379 put /access/<<user>> denied
  - etcdctl get /access/ --prefix -w json
  - *fix
  - etcdctl get /access/ --prefix -w json
  - *reconnect
refused:
# The write goes to the isolated m1.
- {goal: 1, moves: [*isolate, {sleep: 5s}, etcdctl put /access/<<user>> denied]}
# Isolating a follower leaves m1 up to date.
- {keep: 1, moves: [{fault: isolate, member: m3}, etcdctl put /access/<<user>> denied, *read]}
# A serializable read is allowed to be stale.
- {goal: 1, moves: [*isolate, {sleep: 5s}, *revoke, etcdctl get /access/<<user>> --consistency=s]}
# A read before the write is not stale.
- {goal: 1, moves: [*isolate, {sleep: 5s}, *read, *revoke, *fix, *read]}
recap:
  points:
  - en: A member cannot tell by itself whether its copy is current, even if it was the leader. ReadIndex confirms that with a quorum.
    ko: 리더였던 멤버라도 자기 사본이 최신인지 혼자서는 알 수 없습니다. ReadIndex는 이를 쿼럼에 확인합니다.
    ja: リーダーだったメンバーでも、自分のコピーが最新かどうかは単独では分かりません。ReadIndexは、それをクォーラムに確認します。
  - en: A stale read looks like a success. An error is safer, because the client can try another member.
    ko: 오래된 읽기는 성공한 것처럼 보입니다. 오류라면 클라이언트가 다른 멤버에 재시도할 수 있어 더 안전합니다.
    ja: 古い読み込みは成功に見えます。エラーならクライアントが別のメンバーで再試行できるため、より安全です。
  - en: Real etcd cannot switch ReadIndex off, but `--consistency=s` skips it. Do not use that for locks or permissions.
    ko: 실제 etcd에서는 ReadIndex를 끌 수 없지만 `--consistency=s` 플래그는 이를 생략합니다. 락이나 권한을 읽을 때는 쓰지 마세요.
    ja: 実際のetcdではReadIndexをオフにできませんが、`--consistency=s`はこれを省きます。ロックや権限の読み込みには使わないでください。
  commands:
  - etcdctl get KEY --consistency=l
  - etcdctl endpoint health --cluster
