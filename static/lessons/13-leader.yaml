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
expressions:
  # Whether `green` has reached a leader's log, although its client got an error.
  logged: etcd_requests.exists(r, r.target == "/color green" && "append" in r.stages && r.status != "OK")
steps:
- title: {en: Who stores a write?, ko: 쓰기는 어디에 저장될까요?, ja: 書き込みの保存先}
  text:
    en: This etcd has three servers, called *members*. One, the *leader*, puts all writes in order. Each member keeps that list, the *Raft log*.
    ko: 이 etcd는 *멤버*(member)라고 부르는 서버 3개로 이루어집니다. 그중 *리더*(leader)가 모든 쓰기의 순서를 정하고, 각 멤버는 그 목록인 *Raft 로그*를 보관합니다.
    ja: このetcdは、*メンバー*(member)と呼ぶ3台のサーバーで動いています。そのうち*リーダー*(leader)がすべての書き込みの順序を決め、各メンバーがその一覧である*Raftログ*を持ちます。
  stage: {view: raft}
  sequence: true
  actions:
  - run: etcdctl put /color red
    cel: key("/color").text == "red" && members.all(m, m.revision == revision)
  keep:
  - &m1-leads
    text: {en: m1 is the leader, ko: m1 멤버가 리더임, ja: m1がリーダーである}
    cel: leader == "m1"
    lost: {en: m1 is no longer the leader., ko: m1 멤버가 더 이상 리더가 아닙니다., ja: m1がリーダーではなくなりました。}
  - text: {en: All three members are running, ko: 멤버 3개가 모두 실행 중임, ja: 3台すべてが稼働している}
    cel: members.all(m, m.role != "stopped")
    lost: {en: A stopped member cannot store the write., ko: 중지된 멤버는 쓰기를 저장할 수 없습니다., ja: 停止したメンバーは、書き込みを保存できません。}
  evidence: {part: logs}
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
    text: {en: "Click the follower m3, and crash it", ko: 팔로워인 m3 멤버를 클릭해 강제 종료하세요, ja: フォロワーのm3をクリックし、クラッシュさせてください}
    cel: members[2].role == "stopped"
  - run: etcdctl put /color blue
    cel: >-
      key("/color").text == "blue" && members[2].role == "stopped"
      && (new_etcd_requests.exists(r, "mvcc" in r.stages) || new_commands.exists(c, c.line.contains("/v3/kv/put")))
  keep:
  - *m1-leads
  - &m2-runs
    text: {en: m2 is running, ko: m2 멤버가 실행 중임, ja: m2が稼働している}
    cel: members[1].role != "stopped"
    lost: {en: "m2 has stopped, and this step needs it.", ko: 이 스텝에 필요한 m2 멤버가 중지되었습니다., ja: このステップに必要なm2が停止しました。}
  - text: {en: m3 does not get `blue`, ko: m3 멤버가 `blue` 값을 받지 않음, ja: m3が`blue`を受け取っていない}
    cel: members[2].role == "stopped" || key("/color", members[2].revision) == null || key("/color", members[2].revision).text != "blue"
    lost: {en: m3 was running and has stored `blue`., ko: m3 멤버가 실행 중이어서 `blue` 값을 저장했습니다., ja: m3が稼働していたため、`blue`を保存しました。}
  claims: ['members[2].role == "stopped"', 'key("/color").text == "blue"']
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
  sequence: true
  remember: {blue: 'key("/color").mod_revision'}
  actions:
  - control: {fault: crash, member: m1}
    text: {en: "Crash the leader, m1", ko: 리더인 m1 멤버를 강제 종료하세요, ja: リーダーのm1をクラッシュさせてください}
    cel: members[0].role == "stopped"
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
    wrong:
    - find: {member: m3}
      why:
        en: m3 was down during the last write. If the others copied its log, that write would be lost.
        ko: m3 멤버는 마지막 쓰기 때 중지되어 있었습니다. 다른 멤버가 이 로그를 복제하면 그 쓰기를 잃습니다.
        ja: m3は、最後の書き込みのときに停止していました。ほかのメンバーがこのログを複製すると、その書き込みは失われます。
    - find: {member: m1}
      why:
        en: m1 has every entry, but a stopped member cannot be elected.
        ko: m1에는 모든 항목이 있지만, 중지된 멤버는 선출될 수 없습니다.
        ja: m1にはすべてのエントリがありますが、停止中のメンバーは選出されません。
  - wait: leader == "m2" && members[2].applied == members[1].applied
    text: {en: Watch the election, ko: 리더 선출을 지켜보세요, ja: リーダー選出の様子を見てください}
    unmet:
      en: If you have stopped or disconnected m2 or m3, undo that.
      ko: m2 또는 m3 멤버를 중지했거나 연결을 끊었다면 되돌리세요.
      ja: m2かm3を停止または切断した場合は、元に戻してください。
  keep:
  - *m2-runs
  - text: {en: m3 stays behind until m2 is elected, ko: m2 멤버가 선출될 때까지 m3 멤버가 뒤처져 있음, ja: m2が選出されるまでm3が遅れたままである}
    cel: members[2].revision < was.blue || leader == "m2"
    lost:
      en: m3 has caught up already, so either member could win.
      ko: m3 멤버가 이미 로그를 따라잡아, 어느 멤버든 이길 수 있습니다.
      ja: m3がすでに追い付いたため、どちらのメンバーも勝てる状態です。
  claims: ['leader == "m2"', 'members[2].revision >= was.blue']
  evidence: {part: logs}
  after:
    en: No member votes for one whose log is behind its own, so m3 could not win. m2 won, and copied `blue` to m3.
    ko: 멤버는 자기보다 로그가 뒤처진 후보에게 투표하지 않으므로 m3 멤버는 이길 수 없습니다. m2 멤버가 리더가 되어 `blue` 항목을 m3에 복제했습니다.
    ja: メンバーは自分よりログが遅れた候補に投票しないため、m3は勝てません。m2がリーダーになり、`blue`をm3に複製しました。
- title: {en: Can one member commit alone?, ko: 멤버 혼자서 커밋할 수 있을까요?, ja: 1台だけでコミットできるか}
  text:
    en: m3 is the last follower. etcdctl connects to m1 unless you name another *endpoint*. The port of m2 is 22379, and that of m3 is 32379.
    ko: 남은 팔로워는 m3 멤버뿐입니다. etcdctl은 다른 *엔드포인트*(endpoint)를 지정하지 않으면 m1에 접속합니다. m2의 포트는 22379번, m3의 포트는 32379번입니다.
    ja: 残るフォロワーはm3だけです。etcdctlは、別の*エンドポイント*(endpoint)を指定しない限りm1に接続します。m2のポートは22379、m3は32379です。
  stage: {view: raft}
  freeze: true
  remember: {revision: revision}
  actions:
  - control: {fault: crash, member: m3}
    text: {en: Crash m3, ko: m3 멤버를 강제 종료하세요, ja: m3をクラッシュさせてください}
    cel: members[2].role == "stopped"
  - run: etcdctl --endpoints=127.0.0.1:22379 put /color green
    fails: true
    cel: <<logged>> && new_etcd_requests.exists(r, r.target == "/color green" && r.status != "")
  keep:
  - text: {en: m2 leads until it gets `green`, ko: "`green` 값을 받을 때까지 m2 멤버가 리더임", ja: "`green`を受け取るまでm2がリーダーである"}
    cel: leader == "m2" || <<logged>>
    lost:
      en: m2 is no longer the leader, so it cannot add `green` to its log.
      ko: m2 멤버가 더 이상 리더가 아니어서 `green` 항목을 로그에 추가할 수 없습니다.
      ja: m2はリーダーではなくなったため、`green`をログに追加できません。
  - text: {en: m2 commits no more writes, ko: m2 멤버가 더는 쓰기를 커밋하지 않음, ja: m2が新たな書き込みをコミットしていない}
    cel: members[1].revision <= was.revision
    lost:
      en: A follower was running, so a write was committed.
      ko: 팔로워가 실행 중이어서 쓰기가 커밋되었습니다.
      ja: フォロワーが稼働していたため、書き込みがコミットされました。
  claims: ['members.filter(m, m.role != "stopped").size() == 1', 'key("/color").text != "green"']
  evidence: {part: commit}
  after:
    en: One of three is not a quorum. `green` is in the log of m2, but it is not committed, and etcdctl timed out.
    ko: 3개 중 1개는 쿼럼이 아닙니다. `green` 항목은 m2의 로그에 있지만 커밋되지 않았고, etcdctl은 타임아웃되었습니다.
    ja: 3台中1台ではクォーラムになりません。`green`はm2のログにありますがコミットされず、etcdctlはタイムアウトしました。
- title: {en: Did that write fail?, ko: 그 쓰기는 실패한 걸까요?, ja: その書き込みは失敗したのか}
  text:
    en: etcdctl reported an error for `green`, and does not send it again.
    ko: etcdctl은 `green` 쓰기에 오류를 출력했고, 다시 보내지 않습니다.
    ja: etcdctlは`green`の書き込みでエラーを出力しました。再送は行いません。
  stage: {view: raft}
  freeze: true
  sequence: true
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
    cel: key("/color").text == "green" && members[0].revision == revision
  - goal: new_etcd_requests.exists(r, "/color" in r.keys && "green" in r.values)
    text: {en: Read `/color` with etcdctl, ko: etcdctl로 `/color` 키를 읽으세요, ja: etcdctlで`/color`を読み込んでください}
    hints:
    - {en: "`put` writes a key, and `get` reads one.", ko: "`put` 명령은 키를 쓰고 `get` 명령은 키를 읽습니다.", ja: "`put`はキーに書き込み、`get`はキーを読み込みます。"}
    - {en: "`etcdctl get /color`", ko: "`etcdctl get /color`", ja: "`etcdctl get /color`"}
    solution: [etcdctl get /color]
  keep:
  - *m2-runs
  - text: {en: "`green` is the last write to `/color`", ko: "`/color` 키의 마지막 쓰기가 `green` 값임", ja: "`/color`への最後の書き込みが`green`である"}
    cel: >-
      [etcd_requests.filter(r, "append" in r.stages && r.target.split(" ")[0] == "/color")]
      .all(writes, writes[size(writes) - 1].target == "/color green")
    lost: {en: A later write replaces `green`., ko: 그 뒤의 쓰기가 `green` 값을 대체합니다., ja: 後の書き込みが`green`を置き換えます。}
  claims: ['key("/color").text == "green"']
  evidence: {part: commit}
  after:
    en: "`OK` means committed, but a timeout means unknown. Check the result before you retry a write."
    ko: "`OK` 응답은 커밋되었다는 뜻이지만 타임아웃은 결과를 모른다는 뜻입니다. 쓰기를 재시도하기 전에 결과를 확인하세요."
    ja: "`OK`はコミット済みを意味しますが、タイムアウトは結果不明を意味します。再試行の前に、結果を確認してください。"
also:
- step: 5
  moves: [{fault: restart, member: m1}, {sleep: 3s}, etcdctl get / --prefix -w json]
refused:
# m3 must miss the write.
- {step: 2, keep: 3, moves: [etcdctl put /color blue]}
# m1 brings m3 up to date.
- {step: 3, keep: 2, moves: [{fault: restart, member: m3}, {sleep: 5s}]}
# The key's name is not its value.
- step: 5
  goal: 2
  moves: [{fault: restart, member: m1}, {sleep: 3s}, etcdctl get /color --keys-only]
