format: 1
id: stale-read
title: {en: A stale read, ko: 오래된 값 읽기, ja: 古い値の読み込み}
track: replication
builds_on: [linearizable-reads]
minutes: 6
question:
  en: By default, every read waits for a round trip to a quorum. What goes wrong if a member skips it?
  ko: 기본적으로 모든 읽기는 쿼럼과 메시지를 한 번 주고받아야 합니다. 멤버가 이 절차를 건너뛰면 무엇이 잘못될까요?
  ja: デフォルトでは、読み込みのたびにクォーラムとの往復を1回待ちます。メンバーがこれを省くと、何が起きるでしょうか。
world: {kube: false, members: 3}
setup:
- etcdctl put /lock alice
steps:
- title: {en: Does etcd keep its promises?, ko: etcd는 보장을 지킬까요?, ja: etcdは保証を守るか}
  text:
    en: In this test, four clients read and write while members crash and links fail. Checkers then compare what the clients saw with etcd's guarantees.
    ko: 이 테스트에서는 멤버가 강제 종료되고 링크가 끊기는 동안 클라이언트 4개가 읽고 씁니다. 끝나면 검사기가 클라이언트가 본 결과를 etcd의 보장과 비교합니다.
    ja: このテストでは、メンバーのクラッシュやリンクの切断が起きる中で、クライアント4個が読み書きします。そのあとチェッカーが、クライアントの見た結果をetcdの保証と照合します。
  stage: {view: raft, tab: guarantees}
  predict:
    question: {en: What will the clients see?, ko: 클라이언트는 무엇을 보게 될까요?, ja: クライアントには何が見えるでしょうか。}
    options:
    - {en: No errors and no old values, ko: 오류도 오래된 값도 없음, ja: エラーも古い値もない}
    - {en: "Errors, but no old values", ko: 오류는 있지만 오래된 값은 없음, ja: エラーはあるが、古い値はない}
    - {en: "Old values, but no errors", ko: 오래된 값은 있지만 오류는 없음, ja: 古い値はあるが、エラーはない}
    right: 2
    why:
      en: A member without a quorum fails the request. An error breaks no guarantee; an old value would.
      ko: 쿼럼에 닿지 못하는 멤버에서는 요청이 실패합니다. 오류는 보장 위반이 아니지만 오래된 값은 위반입니다.
      ja: クォーラムと通信できないメンバーでは、リクエストが失敗します。エラーは保証に違反しませんが、古い値は違反です。
  actions:
  - control: {workload: start-with-faults}
    text: {en: Press “Run with random faults”, ko: ‘무작위 장애로 실행’을 누르세요, ja: 「ランダムな障害で実行」を押してください}
  - wait: verdicts.size() > 0 && verdicts.all(v, v.result == "passed")
    text: {en: Wait for the verdicts, ko: 판정이 나올 때까지 기다리세요, ja: 判定が出るまで待ってください}
  advice:
  - when: disabled_safeguards != []
    text:
      en: A safeguard is off. Switch it on, and run the test again.
      ko: 안전장치가 꺼져 있습니다. 다시 켜고 테스트를 실행하세요.
      ja: 安全機構がオフになっています。オンに戻して、テストをもう一度実行してください。
  evidence: {part: verdicts}
- title: {en: Who holds the lock?, ko: 락은 누가 가지고 있을까요?, ja: ロックを持っているのは誰か}
  text:
    en: The key `/lock` says that `alice` holds a lock. You will switch off ReadIndex, which real etcd does not allow, and hand the lock to `bob`.
    ko: "`/lock` 키에 따르면 락은 `alice`에게 있습니다. ReadIndex를 끄고 락을 `bob`에게 넘겨 봅니다. 실제 etcd에서는 ReadIndex를 끌 수 없습니다."
    ja: キー`/lock`によると、ロックを持っているのは`alice`です。ReadIndexをオフにして、ロックを`bob`に渡します。実際のetcdでは、ReadIndexはオフにできません。
  stage: {view: raft, tab: guarantees}
  actions:
  - control: {safeguard: read-index, enabled: false}
    cel: '"read-index" in disabled_safeguards'
    text: {en: Switch off ReadIndex, ko: ReadIndex를 끄세요, ja: ReadIndexをオフにしてください}
  - control: {fault: isolate, member: m3}
    stage: {view: raft, tab: topology}
    text: {en: "Select m3 in the picture, and press Isolate", ko: 그림에서 m3 멤버를 선택하고 ‘격리’를 누르세요, ja: 図でm3を選択し、「隔離」を押してください}
    cel: members[2].role == "pre-candidate" && leader != ""
  - run: etcdctl put /lock bob
    cel: key("/lock").text == "bob" && members[2].revision < revision
  - goal: >-
      key("/lock").text == "bob"
      && new_etcd_requests.exists(r, !r.serializable && r.revision == 0 && "/lock" in r.keys && "alice" in r.values)
    text:
      en: With etcdctl, read `/lock` from m3, on port 32379
      ko: etcdctl로 32379번 포트의 m3에서 `/lock` 키를 읽으세요
      ja: etcdctlで、ポート32379のm3から`/lock`を読み込んでください
    hints:
    - en: The endpoint is `127.0.0.1:32379`. Keep m3 isolated and ReadIndex off.
      ko: 엔드포인트는 `127.0.0.1:32379`입니다. m3 멤버는 격리하고 ReadIndex는 끈 채로 두세요.
      ja: エンドポイントは`127.0.0.1:32379`です。m3は隔離し、ReadIndexはオフのままにしてください。
    - en: "`etcdctl --endpoints=127.0.0.1:32379 get /lock`"
      ko: "`etcdctl --endpoints=127.0.0.1:32379 get /lock`"
      ja: "`etcdctl --endpoints=127.0.0.1:32379 get /lock`"
    solution: [etcdctl --endpoints=127.0.0.1:32379 get /lock]
  keep:
  - text: {en: m3 is running, ko: m3 멤버가 실행 중임, ja: m3が稼働している}
    cel: members[2].role != "stopped"
    lost: {en: "m3 has stopped, so it serves no reads.", ko: m3 멤버가 중지되어 읽기를 처리할 수 없습니다., ja: m3が停止したため、読み込みを処理できません。}
  - text: {en: "On m3, `/lock` is `alice`", ko: m3의 `/lock` 값이 `alice`임, ja: m3の`/lock`が`alice`である}
    cel: members[2].role == "stopped" || key("/lock", members[2].revision).text == "alice"
    lost:
      en: m3 has received a change of `/lock`, so it cannot return `alice`.
      ko: m3 멤버가 `/lock` 키의 변경을 받아 `alice` 값을 반환할 수 없습니다.
      ja: m3が`/lock`の変更を受け取ったため、`alice`を返せません。
  advice:
  - when: members.exists(m, m.name != "m3" && m.role == "pre-candidate") && leader != ""
    text:
      en: Another member is isolated. Select it and press Reconnect. Only m3 should be cut off.
      ko: 다른 멤버가 격리되었습니다. 그 멤버를 선택하고 ‘다시 연결’을 누르세요. m3 멤버만 격리해야 합니다.
      ja: 別のメンバーが隔離されています。そのメンバーを選択し、「再接続」を押してください。隔離するのはm3だけです。
  - when: last_command.exists(c, c.line.matches("--consistency|--rev"))
    text:
      en: That flag allows an old value anyway. Read without it.
      ko: 그 플래그는 원래 오래된 값을 허용합니다. 플래그 없이 읽으세요.
      ja: そのフラグは、もともと古い値を許容します。付けずに読み込んでください。
  - when: last_command.exists(c, c.line.contains(" get ") && c.output.contains("bob"))
    text:
      en: That read went to an up-to-date member. For m3, add `--endpoints=127.0.0.1:32379`.
      ko: 최신 값을 가진 멤버에서 읽었습니다. m3에서 읽으려면 `--endpoints=127.0.0.1:32379` 플래그를 붙이세요.
      ja: 最新の値を持つメンバーから読み込みました。m3から読むには、`--endpoints=127.0.0.1:32379`を付けてください。
  claims: ['key("/lock").text == "bob"', '"read-index" in disabled_safeguards']
  evidence: {output: '{string(commands[size(commands) - 1].output.contains("YWxpY2U=") ? "YWxpY2U=" : "alice")}'}
  after:
    en: "This is a *stale read*: an old value, with no error. If alice reads from m3, she and bob both believe that they hold the lock."
    ko: 오류 없이 옛 값이 나오는 *오래된 읽기*(stale read)입니다. alice가 m3에서 읽는다면 alice와 bob 모두 자신이 락을 가졌다고 믿게 됩니다.
    ja: エラーなしで古い値が返る、*古い読み込み*(stale read)です。aliceがm3から読み込むと、aliceもbobも自分がロックを持っていると考えます。
- title: {en: Does the test notice?, ko: 테스트로 찾아낼 수 있을까요?, ja: テストで見つかるか}
  text:
    en: The verdicts on screen are from the earlier test, with ReadIndex on.
    ko: 화면의 판정은 ReadIndex를 켜고 실행한 이전 테스트의 결과입니다.
    ja: 画面の判定は、ReadIndexがオンだった前回のテストのものです。
  stage: {view: raft, tab: guarantees}
  predict:
    question: {en: Which guarantee will be violated now?, ko: 어느 보장이 위반될까요?, ja: 破られるのは、どの保証でしょうか。}
    options:
    - {en: Linearizability, ko: 선형화 가능성, ja: 線形化可能性}
    - {en: Equal replicas, ko: 복제본 일치, ja: レプリカの一致}
    - {en: Both of them, ko: 둘 다, ja: 両方}
    right: 1
    why:
      en: Writes still go through Raft, so none is lost, and the members end up equal. Only what the clients saw reveals this bug.
      ko: 쓰기는 여전히 Raft를 거치므로 사라지지 않고, 멤버의 데이터도 결국 같아집니다. 이 버그는 클라이언트가 본 결과로만 드러납니다.
      ja: 書き込みは引き続きRaftを通るため失われず、メンバーのデータも最終的に一致します。このバグは、クライアントの見た結果にしか現れません。
  actions:
  - control: {workload: start-with-faults}
    text: {en: Press “Run with random faults” again, ko: ‘무작위 장애로 실행’을 다시 누르세요, ja: もう一度「ランダムな障害で実行」を押してください}
  - wait: verdicts.exists(v, v.guarantee == "linearizability" && v.result == "violated")
    text: {en: Wait for the verdicts, ko: 판정이 나올 때까지 기다리세요, ja: 判定が出るまで待ってください}
    hints:
    - en: The faults are random. If nothing is violated, run it once more.
      ko: 장애는 무작위입니다. 위반이 없으면 테스트를 다시 실행하세요.
      ja: 障害はランダムです。違反がなければ、テストをもう一度実行してください。
  keep:
  - text: {en: Only ReadIndex is switched off, ko: ReadIndex만 꺼져 있음, ja: ReadIndexだけがオフである}
    cel: disabled_safeguards == ["read-index"]
    lost:
      en: With other settings, the test does not show what ReadIndex prevents.
      ko: 설정이 다르면 ReadIndex가 무엇을 막는지 테스트로 알 수 없습니다.
      ja: 設定が異なると、ReadIndexが何を防ぐのかをテストで確認できません。
  claims:
  - verdicts.all(v, !(v.guarantee in ["durability", "replica-equality"]) || v.result == "passed")
  evidence: {part: violation}
refused:
- {step: 1, goal: 2, moves: [{safeguard: read-index, enabled: false}, {workload: start-with-faults}]}
# The wrong member is isolated.
- {step: 2, goal: 2, moves: [{safeguard: read-index, enabled: false}, {fault: isolate, member: m1}, {sleep: 5s}]}
# The default endpoint, m1, has the current value.
- step: 2
  goal: 4
  moves: [{safeguard: read-index, enabled: false}, {fault: isolate, member: m3}, {sleep: 5s}, etcdctl put /lock bob, etcdctl get /lock]
# A serializable read is allowed to be stale.
- step: 2
  goal: 4
  moves:
  - {safeguard: read-index, enabled: false}
  - {fault: isolate, member: m3}
  - {sleep: 5s}
  - etcdctl put /lock bob
  - etcdctl --endpoints=127.0.0.1:32379 get /lock --consistency=s
