format: 1
id: stale-read
title: {en: Remove ReadIndex, ko: ReadIndex 없애 보기, ja: ReadIndexを外す}
track: replication
minutes: 10
question:
  en: Every read waits for a round trip to a quorum. What goes wrong if a member skips it?
  ko: 모든 읽기는 쿼럼과 메시지를 한 번 주고받아야 합니다. 멤버가 이 절차를 건너뛰면 무엇이 잘못될까요?
  ja: 読み込みのたびに、クォーラムとの往復を1回待ちます。メンバーがこれを省くと、何が起きるでしょうか。
world: {kube: false, members: 3}
setup:
- etcdctl put /lock alice
steps:
# 1: the guarantees hold under faults
- text:
    en: >-
      First test etcd as it is. Choose Run with random faults. Four clients read and write for about 35 seconds while members
      crash and links fail. Checkers then compare what the clients saw with etcd's guarantees.
    ko: >-
      먼저 etcd를 그대로 시험합니다. ‘무작위 장애로 실행’을 선택하세요. 멤버가 강제 종료되고 링크가 끊기는 약 35초 동안 클라이언트 4개가 읽고 씁니다.
      끝나면 검사기가 클라이언트가 본 결과를 etcd의 보장과 비교합니다.
    ja: まず、そのままのetcdを試します。「ランダムな障害で実行」を選んでください。メンバーのクラッシュやリンクの切断が起きる約35秒の間、4つのクライアントが読み書きを続けます。そのあとチェッカーが、クライアントの見た結果をetcdの保証と照らし合わせます。
  stage: {view: raft, tab: guarantees}
  predict:
    question:
      en: What will the clients see during the faults?
      ko: 장애가 이어지는 동안 클라이언트는 무엇을 보게 될까요?
      ja: 障害の間、クライアントには何が見えるでしょうか。
    options:
    - en: Only successful responses, all of them correct
      ko: 모두 올바른 성공 응답
      ja: すべて正しい成功の応答
    - en: Some errors, but no wrong values
      ko: 오류는 있지만 잘못된 값은 없음
      ja: エラーはあるが、誤った値はない
    - en: Some old values, but no errors
      ko: 오래된 값은 있지만 오류는 없음
      ja: 古い値はあるが、エラーはない
    right: 2
    why:
      en: A member that cannot reach a quorum fails the request or lets it time out. An error never violates linearizability.
      ko: 쿼럼에 닿지 못하는 멤버는 요청을 실패시키거나 타임아웃되게 둡니다. 오류는 선형화 가능성을 위반하지 않습니다.
      ja: クォーラムに届かないメンバーでは、リクエストは失敗するかタイムアウトします。エラーは線形化可能性に違反しません。
  goals:
  - text:
      en: Finish a run in which every guarantee holds
      ko: 모든 보장이 지켜진 채 실행 마치기
      ja: すべての保証が守られたまま実行を終える
    cel: verdicts.size() > 0 && verdicts.all(v, v.result == "passed")
    unmet:
      en: Leave every safeguard on, start a run and wait for its verdicts.
      ko: 안전장치를 모두 켠 채 실행하고 결과를 기다리세요.
      ja: 安全機構をすべてオンにしたまま実行し、結果を待ってください。
  after:
    en: Requests failed, but every response fits one order of the operations that respects real time. That is *linearizability*.
    ko: 실패한 요청은 있지만, 모든 응답은 실제 시간 순서와 어긋나지 않는 하나의 연산 순서로 설명됩니다. 이것이 *선형화 가능성*입니다.
    ja: 失敗したリクエストはありますが、すべての応答は、実時間と矛盾しない1つの操作順で説明できます。これが*線形化可能性*です。
  hints:
  - en: The button is in the Guarantees tab of the Raft view.
    ko: 버튼은 Raft 보기의 ‘보장’ 탭에 있습니다.
    ja: ボタンは、Raftビューの「保証」タブにあります。
  - en: The run stops by itself. To make it faster, raise the speed in the menu beside Timeline.
    ko: 실행은 저절로 끝납니다. ‘타임라인’ 옆의 메뉴에서 속도를 높이면 더 빨리 끝납니다.
    ja: 実行は自動的に終わります。「タイムライン」の隣のメニューで速度を上げると、早く終わります。
  - en: Choose Run with random faults and wait.
    ko: ‘무작위 장애로 실행’을 선택하고 기다리세요.
    ja: 「ランダムな障害で実行」を選び、待ってください。
# 2: switch off ReadIndex
- text:
    en: Under Safeguards, switch off ReadIndex. Real etcd has no such switch. Each member now serves every read from its own store at once.
    ko: ‘안전장치’에서 ReadIndex를 끄세요. 실제 etcd에는 없는 스위치입니다. 이제 각 멤버는 모든 읽기를 자신의 스토어에서 바로 처리합니다.
    ja: 「安全機構」でReadIndexをオフにしてください。実際のetcdにはないスイッチです。各メンバーは、すべての読み込みを自分のストアからすぐに返すようになります。
  stage: {view: raft, tab: guarantees}
  goals:
  - text:
      en: Switch off ReadIndex, and nothing else
      ko: ReadIndex만 끄기
      ja: ReadIndexだけをオフにする
    cel: disabled_safeguards == ["read-index"]
    unmet:
      en: ReadIndex must be the only safeguard that is off.
      ko: ReadIndex 외의 안전장치는 켜 두세요.
      ja: ReadIndex以外の安全機構は、オンのままにしてください。
  after:
    en: Reads are faster now, and a healthy cluster will rarely show a difference.
    ko: 이제 읽기가 더 빠릅니다. 클러스터가 정상일 때는 차이가 거의 드러나지 않습니다.
    ja: 読み込みは速くなりました。クラスターが正常なら、違いはめったに現れません。
  hints:
  - en: The switches are in the Guarantees tab.
    ko: 스위치는 ‘보장’ 탭에 있습니다.
    ja: スイッチは「保証」タブにあります。
  - en: A notice at the top lists the safeguards that are off.
    ko: 꺼진 안전장치는 화면 위쪽의 알림에 표시됩니다.
    ja: オフの安全機構は、画面上部の通知に表示されます。
  - en: Clear the box beside ReadIndex.
    ko: ReadIndex 옆의 체크를 해제하세요.
    ja: ReadIndexのチェックを外してください。
# 3: a stale read by hand
- text:
    en: >-
      The key `/lock` says that alice holds a lock. Click m3 and choose Isolate, then give the lock to bob with `etcdctl put /lock bob` on
      m1 (port 2379) or m2 (port 22379). Finally read `/lock` from m3 (port 32379), without other flags.
    ko: >-
      `/lock` 키는 alice가 락을 가지고 있다는 뜻입니다. m3 멤버를 클릭해 ‘격리’를 선택한 다음, m1(2379번 포트)이나 m2(22379번 포트)에
      `etcdctl put /lock bob` 명령을 보내 락을 bob에게 넘기세요. 마지막으로 다른 플래그 없이 m3(32379번 포트)에서 `/lock` 키를 읽어 보세요.
    ja: キー`/lock`は、aliceがロックを持っていることを表します。m3をクリックして「隔離」を選び、m1(ポート2379)かm2(ポート22379)への`etcdctl put /lock bob`でロックをbobに渡してください。最後に、ほかのフラグを付けずにm3(ポート32379)から`/lock`を読んでください。
  stage: {view: raft, tab: topology}
  predict:
    question:
      en: After the write is acknowledged, what does the read from m3 return?
      ko: 쓰기가 성공한 뒤 m3에서 읽으면 어떤 결과가 나올까요?
      ja: 書き込みが成功したあと、m3からの読み込みでは何が返るでしょうか。
    options:
    - en: "`bob`"
      ko: "`bob`"
      ja: "`bob`"
    - en: A timeout error
      ko: 타임아웃 오류
      ja: タイムアウトエラー
    - en: "`alice`, as an ordinary success"
      ko: "평소와 같은 성공 응답으로 `alice`"
      ja: "通常の成功として`alice`"
    right: 3
    why:
      en: m3 has not received the write, and no longer checks whether it has missed any. With ReadIndex, the read would time out.
      ko: m3 멤버는 쓰기를 받지 못했고, 놓친 쓰기가 있는지도 확인하지 않습니다. ReadIndex가 있었다면 읽기는 타임아웃됩니다.
      ja: m3には書き込みが届いておらず、取りこぼしがあるかどうかも確認しません。ReadIndexがあれば、読み込みはタイムアウトします。
  goals:
  - text:
      en: Give the lock to bob
      ko: 락을 bob에게 넘기기
      ja: ロックをbobに渡す
    cel: key("/lock").text == "bob"
    unmet:
      en: Write `bob` to `/lock` through a member that has a quorum.
      ko: 쿼럼이 있는 멤버를 통해 `/lock` 키에 `bob` 값을 쓰세요.
      ja: クォーラムのあるメンバーから、`/lock`に`bob`を書き込んでください。
  - text:
      en: Then get `alice` from a default read
      ko: 그 뒤 기본 방식으로 읽어 `alice` 값 받기
      ja: そのあと、デフォルトの読み込みで`alice`を得る
    # YWxpY2U= is "alice" in JSON output. The read is the latest command, so it follows the write.
    cel: >-
      key("/lock").text == "bob" && commands.size() > 0
      && [commands[commands.size() - 1]].exists(c, c.line.matches("get|range") && c.output.matches("alice|YWxpY2U=")
      && !c.line.matches("--rev|--consistency[= ]s|serializable"))
    unmet:
      en: Isolate m3 before the write, and read from it afterwards. If m3 has already received `bob`, choose Restart step.
      ko: 쓰기 전에 m3 멤버를 격리하고, 쓴 뒤에 m3에서 읽으세요. m3 멤버가 이미 `bob` 값을 받았다면 ‘단계 다시 시작’ 버튼을 누르세요.
      ja: 書き込みの前にm3を隔離し、書き込みのあとでm3から読んでください。m3がすでに`bob`を受け取った場合は、「やり直す」を押してください。
  after:
    en: This is a stale read. If alice reads from m3, both she and bob believe that they hold the lock.
    ko: 오래된 값을 읽었습니다. alice가 m3에서 읽는다면 alice와 bob 모두 자신이 락을 가졌다고 믿게 됩니다.
    ja: 古い値が読まれました。aliceがm3から読むと、aliceとbobの両方が、自分がロックを持っていると考えます。
  hints:
  - en: Isolate m3 before you write, so that it misses the entry.
    ko: m3 멤버가 항목을 놓치도록 쓰기 전에 격리하세요.
    ja: m3にエントリが届かないよう、書き込みの前に隔離してください。
  - en: If m3 was the leader, wait until m1 or m2 has been elected.
    ko: m3 멤버가 리더였다면 m1이나 m2가 선출될 때까지 기다리세요.
    ja: m3がリーダーだった場合は、m1かm2が選出されるまで待ってください。
  - en: Isolate m3, then run `etcdctl put /lock bob` and `etcdctl --endpoints=127.0.0.1:32379 get /lock`.
    ko: m3 멤버를 격리한 다음 `etcdctl put /lock bob`, `etcdctl --endpoints=127.0.0.1:32379 get /lock`
    ja: m3を隔離し、続けて`etcdctl put /lock bob`、`etcdctl --endpoints=127.0.0.1:32379 get /lock`
# 4: the checker finds one
- text:
    en: >-
      Let the checker find such a read. With m3 still isolated, choose Run with my faults. Wait a few seconds, then choose
      Recover and check.
    ko: 이번에는 검사기가 이런 읽기를 찾게 해 보세요. m3 멤버를 격리한 채 ‘직접 장애를 넣어 실행’을 선택하고, 몇 초 기다린 뒤 ‘복구 후 검사’를 선택하세요.
    ja: 今度は、このような読み込みをチェッカーに見つけさせます。m3を隔離したまま「障害を手動で起こして実行」を選び、数秒待ってから「復旧して検査」を選んでください。
  stage: {view: raft, tab: guarantees}
  predict:
    question:
      en: Which guarantee will be violated?
      ko: 어느 보장이 위반될까요?
      ja: 破られるのは、どの保証でしょうか。
    options:
    - en: Linearizability
      ko: 선형화 가능성
      ja: 線形化可能性
    - en: Durability
      ko: 내구성
      ja: 永続性
    - en: Equal replicas
      ko: 복제본 일치
      ja: レプリカの一致
    right: 1
    why:
      en: Writes still go through Raft, so none is lost and m3 catches up. Only the responses to reads are wrong.
      ko: 쓰기는 여전히 Raft를 거치므로 사라지지 않고 m3 멤버도 따라잡습니다. 잘못되는 것은 읽기의 응답뿐입니다.
      ja: 書き込みは引き続きRaftを通るため失われず、m3も追いつきます。誤っているのは、読み込みの応答だけです。
  goals:
  - text:
      en: Get a violation from the checker
      ko: 검사기로 위반 찾기
      ja: チェッカーで違反を検出する
    cel: verdicts.exists(v, v.guarantee == "linearizability" && v.result == "violated")
    unmet:
      en: Keep ReadIndex off, and a member isolated for a few seconds of the run.
      ko: ReadIndex를 끈 채, 실행 중에 멤버 하나를 몇 초 동안 격리하세요.
      ja: ReadIndexをオフにしたまま、実行中にメンバーを数秒間隔離してください。
  after:
    en: >-
      The marked read returned a value that had been replaced before the read began. Choose Step through the request to see it
      skip ReadIndex. The stores are equal in the end, so only the clients' history reveals this kind of bug.
    ko: >-
      표시된 읽기는 시작되기 전에 이미 바뀐 값을 반환했습니다. ‘요청 따라가기’를 선택하면 ReadIndex를 건너뛰는 모습을 볼 수 있습니다.
      마지막에는 스토어가 모두 같으므로, 이런 버그는 클라이언트의 이력으로만 드러납니다.
    ja: 印の付いた読み込みは、開始前にすでに置き換えられていた値を返しました。「リクエストを追う」を選ぶと、ReadIndexを省く様子を確認できます。最終的にストアは一致するため、この種のバグはクライアントの履歴からしか見つかりません。
  hints:
  - en: A client must read from the isolated member after another has written the same key.
    ko: 한 클라이언트가 키를 쓴 뒤에 다른 클라이언트가 격리된 멤버에서 그 키를 읽어야 합니다.
    ja: あるクライアントがキーを書き込んだあとで、別のクライアントが隔離されたメンバーからそのキーを読む必要があります。
  - en: While the clients run, each member has an Isolate button in this tab.
    ko: 클라이언트가 실행되는 동안에는 이 탭에 멤버마다 ‘격리’ 버튼이 표시됩니다.
    ja: クライアントの実行中は、このタブに各メンバーの「隔離」ボタンが表示されます。
  - en: Run with random faults also isolates a member.
    ko: ‘무작위 장애로 실행’에서도 멤버가 격리됩니다.
    ja: 「ランダムな障害で実行」でも、メンバーは隔離されます。
# 5: restore it
- text:
    en: When you have looked at the request, switch ReadIndex on again.
    ko: 요청을 살펴보았으면 ReadIndex를 다시 켜세요.
    ja: リクエストを確認したら、ReadIndexをオンに戻してください。
  goals:
  - text:
      en: Switch every safeguard on
      ko: 안전장치 모두 켜기
      ja: 安全機構をすべてオンにする
    cel: disabled_safeguards.size() == 0
    unmet:
      en: A safeguard is still off.
      ko: 아직 꺼져 있는 안전장치가 있습니다.
      ja: オフの安全機構が残っています。
  after:
    en: ReadIndex costs each read a round trip and makes it fail without a quorum. In return, no read is ever stale.
    ko: ReadIndex 때문에 읽기마다 왕복이 한 번 더 필요하고, 쿼럼이 없으면 읽기가 실패합니다. 그 대신 오래된 값을 읽는 일이 없습니다.
    ja: ReadIndexがあると、読み込みごとに往復が1回増え、クォーラムがなければ失敗します。その代わり、古い値が返ることはありません。
  hints:
  - en: The notice at the top is visible in every view.
    ko: 화면 위쪽의 알림은 모든 보기에서 보입니다.
    ja: 画面上部の通知は、どのビューでも表示されます。
  - en: Its button restores all safeguards.
    ko: 알림의 버튼을 누르면 안전장치가 모두 켜집니다.
    ja: 通知のボタンを押すと、安全機構がすべてオンに戻ります。
  - en: Choose Switch on.
    ko: ‘다시 켜기’를 선택하세요.
    ja: 「オンに戻す」を選んでください。
solution:
- - answer: 2
  - {workload: start-with-faults}
  - {sleep: 55s}
- - {safeguard: read-index, enabled: false}
- - answer: 3
  - {fault: cut, from: m3, to: m1, both: true}
  - {fault: cut, from: m3, to: m2, both: true}
  - {sleep: 5s}
  - etcdctl put /lock bob
  - etcdctl --endpoints=127.0.0.1:32379 get /lock
- - answer: 1
  - {workload: start}
  - {sleep: 10s}
  - {workload: stop}
  - {sleep: 10s}
- - {safeguard: read-index, enabled: true}
also:
# start without faults, isolate m3 first, use JSON, and let random faults find the violation
- - answer: 1
  - {workload: start}
  - {sleep: 2s}
  - {workload: stop}
  - {sleep: 10s}
  - {fault: cut, from: m3, to: m1, both: true}
  - {fault: cut, from: m3, to: m2, both: true}
  - {safeguard: read-index, enabled: false}
  - answer: 1
  - {sleep: 5s}
  - etcdctl --endpoints=127.0.0.1:22379 put /lock bob
  - etcdctl --endpoints=127.0.0.1:32379 get /lock -w json
  - answer: 2
  - {workload: start-with-faults}
  - {sleep: 55s}
  - {safeguard: read-index, enabled: true}
refused:
# another safeguard
- moves:
  - answer: 2
  - {workload: start}
  - {workload: stop}
  - {sleep: 10s}
  - {safeguard: wal-fsync, enabled: false}
  step: 2
  goal: 1
# a read before the write is not stale, and a serializable read is allowed to be
- moves:
  - answer: 2
  - {workload: start}
  - {workload: stop}
  - {sleep: 10s}
  - {safeguard: read-index, enabled: false}
  - answer: 3
  - {fault: cut, from: m3, to: m1, both: true}
  - {fault: cut, from: m3, to: m2, both: true}
  - {sleep: 5s}
  - etcdctl --endpoints=127.0.0.1:32379 get /lock
  - etcdctl put /lock bob
  - etcdctl --endpoints=127.0.0.1:32379 get /lock --consistency=s
  step: 3
  goal: 2
# m3 receives the write before it is isolated
- moves:
  - answer: 2
  - {workload: start}
  - {workload: stop}
  - {sleep: 10s}
  - {safeguard: read-index, enabled: false}
  - answer: 3
  - etcdctl put /lock bob
  - {sleep: 1s}
  - {fault: cut, from: m3, to: m1, both: true}
  - {fault: cut, from: m3, to: m2, both: true}
  - etcdctl --endpoints=127.0.0.1:32379 get /lock
  step: 3
  goal: 2
