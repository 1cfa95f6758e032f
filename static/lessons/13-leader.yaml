format: 1
id: leader
title: {en: Writes that survive a leader crash, ko: 리더 장애에도 유지되는 쓰기, ja: リーダー障害でも失われない書き込み}
track: replication
minutes: 7
question:
  en: etcd acknowledges a write, and then its leader crashes. Is the write lost?
  ko: etcd가 쓰기에 성공 응답을 보낸 직후 리더에 장애가 나면 그 쓰기도 사라질까요?
  ja: etcdが書き込みに成功を返した直後に、リーダーがクラッシュします。書き込みは失われるでしょうか。
# A long election timeout keeps an election from ending in the second that follows each action.
world: {kube: false, members: 3, etcd_flags: --election-timeout=20000 --heartbeat-interval=1000}
steps:
- title: {en: Who stores a write?, ko: 쓰기는 어디에 저장될까요?, ja: 書き込みの保存先}
  text:
    en: This etcd has three servers, called *members*. One, the *leader*, puts all writes in order. Each member keeps that list, the *Raft log*.
    ko: 이 etcd는 *멤버*(member)라고 부르는 서버 3개로 이루어집니다. 그중 *리더*(leader)가 모든 쓰기의 순서를 정하고, 각 멤버는 그 목록인 *Raft 로그*를 보관합니다.
    ja: このetcdは、*メンバー*(member)と呼ぶ3台のサーバーで動いています。そのうち*リーダー*(leader)がすべての書き込みの順序を決め、各メンバーがその一覧である*Raftログ*を持ちます。
  stage: {view: raft}
  actions:
  - run: etcdctl put /color red
    cel: key("/color").text == "red"
  - find: {phase: replicate}
    stage: {view: overview, phase: request}
    text:
      en: Select the phase in which the other members get the write
      ko: 다른 멤버가 이 쓰기를 받는 단계를 선택하세요
      ja: ほかのメンバーがこの書き込みを受け取るフェーズを選択してください
    hints:
    - en: It comes before the value is stored under its key.
      ko: 값이 키에 저장되기 전의 단계입니다.
      ja: 値がキーに保存される前のフェーズです。
  after:
    en: The leader sends the new log entry to the other members, its *followers*. Each saves it to a file on its own disk, the write-ahead log (*WAL*).
    ko: 리더는 새 로그 항목을 나머지 멤버인 *팔로워*(follower)에 보냅니다. 각 멤버는 이 항목을 자기 디스크의 *WAL*(write-ahead log) 파일에 저장합니다.
    ja: リーダーは、新しいログエントリを残りのメンバーである*フォロワー*(follower)に送ります。各メンバーは、それを自分のディスクの*WAL*(write-ahead log)というファイルに保存します。
- title: {en: Must every member have it?, ko: 모든 멤버에 있어야 할까요?, ja: 全メンバーに必要か}
  text:
    en: The leader *commits* an entry, which makes it final, once a majority of the members has it on disk. That majority is a *quorum*.
    ko: 멤버의 과반수가 항목을 디스크에 저장하면 리더가 *커밋*(commit)해 확정합니다. 이 과반수를 *쿼럼*(quorum)이라고 합니다.
    ja: メンバーの過半数がエントリをディスクに保存すると、リーダーが*コミット*(commit)して確定します。この過半数を*クォーラム*(quorum)と呼びます。
  stage: {view: raft}
  actions:
  - control: {fault: crash, member: m3}
    text: {en: Crash the follower m3, ko: 팔로워인 m3 멤버를 강제 종료하세요, ja: フォロワーのm3をクラッシュさせてください}
  - run: etcdctl put /color blue
    cel: key("/color").text == "blue" && members[2].role == "stopped"
  evidence: {part: logs}
  after:
    en: "`blue` is missing from the log of m3, and etcd still responded `OK`. Three members can lose one and keep working."
    ko: m3의 로그에는 `blue` 항목이 없지만 etcd는 `OK` 응답을 보냈습니다. 멤버가 3개이면 1개를 잃어도 계속 동작합니다.
    ja: m3のログに`blue`はありませんが、etcdは`OK`を返しました。3台構成なら、1台を失っても動き続けます。
- title: {en: What if the leader crashes?, ko: 리더에 장애가 나면?, ja: リーダーがクラッシュしたら}
  text:
    en: Without a leader, the members hold an *election*, slowed down here. The winner needs a quorum of votes. It leads the next *term*, and the others copy its log.
    ko: 리더가 없으면 *리더 선출*(election)을 합니다. 쿼럼의 표를 얻은 멤버가 다음 *임기*(term)의 리더가 되고, 나머지는 그 로그를 복제합니다. 여기서는 선출이 느리게 진행되도록 설정했습니다.
    ja: リーダーがいなくなると*リーダー選出*(election)が行われます。クォーラムの票を得たメンバーが次の*任期*(term)のリーダーになり、残りはそのログを複製します。ここでは選出を遅くしてあります。
  stage: {view: raft}
  freeze: true
  actions:
  - control: {fault: crash, member: m1}
    text: {en: "Crash the leader, m1", ko: 리더인 m1 멤버를 강제 종료하세요, ja: リーダーのm1をクラッシュさせてください}
  - control: {fault: restart, member: m3}
    text: {en: Restart m3, ko: m3 멤버를 재시작하세요, ja: m3を再起動してください}
    cel: members[2].role != "stopped"
  - find: {member: m2}
    text:
      en: Compare the logs. Select the member that must win if no write is to be lost.
      ko: 로그를 비교해, 쓰기를 잃지 않으려면 리더가 되어야 하는 멤버를 선택하세요
      ja: ログを比べ、書き込みを失わないためにリーダーになるべきメンバーを選択してください
    hints:
    - en: Which running member has `blue`? Click its circle.
      ko: 실행 중인 멤버 가운데 `blue` 항목이 있는 멤버의 원을 클릭하세요.
      ja: 稼働中で`blue`を持っているメンバーの円をクリックしてください。
  - wait: leader == "m2" && members.filter(m, m.role != "stopped").all(m, m.applied == members[1].applied)
    text: {en: Wait for the election, ko: 리더가 선출될 때까지 기다리세요, ja: リーダーが選出されるまで待ってください}
    unmet:
      en: If m3 got `blue` before m1 crashed, choose Restart step.
      ko: m1 멤버가 종료되기 전에 m3 멤버가 `blue` 항목을 받았다면 ‘스텝 다시 시작’ 버튼을 누르세요.
      ja: m1のクラッシュ前にm3が`blue`を受け取った場合は、「やり直す」を押してください。
  evidence: {part: logs}
  after:
    en: No member votes for one whose log is behind its own, so m3 could not win. m2 won, and copied `blue` to m3.
    ko: 멤버는 자기보다 로그가 뒤처진 후보에게 투표하지 않으므로 m3 멤버는 이길 수 없습니다. m2 멤버가 리더가 되어 `blue` 항목을 m3에 복제했습니다.
    ja: メンバーは自分よりログが遅れた候補に投票しないため、m3は勝てません。m2がリーダーになり、`blue`をm3に複製しました。
- title: {en: Can one member commit alone?, ko: 멤버 혼자서 커밋할 수 있을까요?, ja: 1台だけでコミットできるか}
  text:
    en: m1 is still down, so m3 is the last follower. The new leader, m2, listens on port 22379.
    ko: m1 멤버가 아직 중지되어 있어 팔로워는 m3 멤버뿐입니다. 새 리더인 m2의 포트는 22379번입니다.
    ja: m1は停止したままで、フォロワーはm3だけです。新しいリーダーのm2は、ポート22379で待ち受けています。
  stage: {view: raft}
  freeze: true
  actions:
  - control: {fault: crash, member: m3}
    text: {en: Crash m3, ko: m3 멤버를 강제 종료하세요, ja: m3をクラッシュさせてください}
  - run: etcdctl --endpoints=127.0.0.1:22379 put /color green
    fails: true
  evidence: {part: commit}
  after:
    en: One of three is not a quorum. `green` is in the log of m2, but it is not committed, and etcdctl gave up after 5 seconds.
    ko: 3개 중 1개는 쿼럼이 아닙니다. `green` 항목은 m2의 로그에 있지만 커밋되지 않았고, etcdctl은 5초 뒤에 포기했습니다.
    ja: 3台中1台ではクォーラムになりません。`green`はm2のログにありますがコミットされず、etcdctlは5秒後に諦めました。
- title: {en: Did that write fail?, ko: 그 쓰기는 실패한 걸까요?, ja: その書き込みは失敗したのか}
  text:
    en: etcdctl reported an error for `green`, and nobody sends it again.
    ko: etcdctl은 `green` 쓰기에 오류를 출력했고, 아무도 다시 보내지 않습니다.
    ja: etcdctlは`green`の書き込みでエラーを出力しました。再送は誰も行いません。
  stage: {view: raft}
  freeze: true
  predict:
    question:
      en: m1 comes back. What is `/color` then?
      ko: m1 멤버가 돌아오면 `/color` 키의 값은 무엇일까요?
      ja: m1が復帰すると、`/color`の値はどうなるでしょうか。
    options:
    - {en: "`red`", ko: "`red`", ja: "`red`"}
    - {en: "`blue`", ko: "`blue`", ja: "`blue`"}
    - {en: "`green`", ko: "`green`", ja: "`green`"}
    right: 3
    why:
      en: m2 copied the entry to m1, which made a quorum.
      ko: m2 멤버가 항목을 m1에 복제해 쿼럼이 되었습니다.
      ja: m2がエントリをm1に複製し、クォーラムに達しました。
  actions:
  - control: {fault: restart, member: m1}
    text: {en: Restart m1, ko: m1 멤버를 재시작하세요, ja: m1を再起動してください}
    cel: key("/color").text == "green"
  - goal: new_commands.exists(c, c.line.contains("get") && c.output.matches("green|Z3JlZW4="))
    text: {en: Read `/color` with etcdctl, ko: etcdctl로 `/color` 키를 읽으세요, ja: etcdctlで`/color`を読み込んでください}
    hints:
    - {en: "`put` writes a key, and `get` reads one.", ko: "`put` 명령은 키를 쓰고 `get` 명령은 키를 읽습니다.", ja: "`put`はキーに書き込み、`get`はキーを読み込みます。"}
    - {en: "`etcdctl get /color`", ko: "`etcdctl get /color`", ja: "`etcdctl get /color`"}
    solution: [etcdctl get /color]
  evidence: {part: commit}
  after:
    en: "`OK` means committed, but a timeout means unknown. Check the result before you retry a write."
    ko: "`OK` 응답은 커밋되었다는 뜻이지만 타임아웃은 결과를 모른다는 뜻입니다. 쓰기를 재시도하기 전에 결과를 확인하세요."
    ja: "`OK`はコミット済みを意味しますが、タイムアウトは結果不明を意味します。再試行の前に、結果を確認してください。"
refused:
# The key's name is not its value.
- step: 5
  goal: 2
  moves: [{fault: restart, member: m1}, {sleep: 3s}, etcdctl get /color --keys-only]
