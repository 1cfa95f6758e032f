format: 1
id: linearizable-reads-challenge
challenge: true
follows: linearizable-reads
title: {en: Find what a proxy sees, ko: 프록시가 보는 값 찾기, ja: プロキシに見えている値を調べる}
track: replication
minutes: 5
variables:
- {name: member, kind: choice, default: m1, choices: [m1, m2]}
- {name: retired, kind: choice, default: search, choices: [search, blog, docs, mail]}
- {name: old, kind: name, default: pool-k7}
- {name: new, kind: name, default: pool-t4}
world: {kube: false, members: 3}
setup:
- export ETCDCTL_ENDPOINTS=127.0.0.1:32379
- etcdctl put /routes/shop pool-b2; etcdctl put /routes/shop <<old>>
- for name in blog docs mail search wiki; do etcdctl put /routes/$name pool-c5; done
- {fault: isolate, member: <<member>>}
- {sleep: 5s}
- etcdctl put /routes/shop pool-m9; etcdctl del /routes/<<retired>>; etcdctl put /routes/shop <<new>>
- for name in chat help news; do etcdctl put /routes/$name pool-c5; done
commands:
- etcdctl --endpoints=127.0.0.1:32379 get /color
- etcdctl --endpoints=127.0.0.1:32379 get /color --consistency=s
steps:
- title: {en: Your turn, ko: 직접 해 보기, ja: やってみましょう}
  text:
    en: |-
      A proxy loads the keys under `/routes/` from <<member>>, with serializable reads. Some of its routes are out of date. Find out what it sees, and change nothing.

      The ports of m1, m2 and m3 are 2379, 22379 and 32379.
    ko: |-
      프록시가 <<member>>에서 `/routes/` 아래의 키를 직렬화 가능 읽기로 가져오는데, 일부 라우트가 최신이 아닙니다. 아무것도 바꾸지 말고 프록시가 보는 값을 알아내세요.

      m1, m2, m3의 포트는 차례로 2379, 22379, 32379번입니다.
    ja: |-
      プロキシが、<<member>>から`/routes/`以下のキーを直列化可能な読み込みで取得しており、一部のルートが古いままです。何も変更せずに、プロキシに見えている値を調べてください。

      m1、m2、m3のポートは、順に2379、22379、32379です。
  stage: {view: raft}
  remember:
    revision: 'members.filter(m, m.name == "<<member>>")[0].revision'
    starts: 'processes.filter(p, p.name == "<<member>>")[0].starts'
    routes: 'keys("/routes/").map(k, [k, key(k).text])'
  goals:
  - text: {en: Enter the value of `/routes/shop` that the proxy gets, ko: 프록시가 받는 `/routes/shop` 값을 입력하세요, ja: プロキシが受け取る`/routes/shop`の値を入力してください}
    enter: '"<<old>>"'
    wrong:
    - enter: '["<<new>>", "pool-m9"]'
      why:
        en: That value was written after <<member>> was cut off, so <<member>> does not have it.
        ko: <<member>> 멤버가 고립된 뒤에 쓴 값이어서 <<member>>에는 없습니다.
        ja: その値は<<member>>が孤立した後に書き込まれたため、<<member>>にはありません。
  - text: {en: Enter its current value, ko: 그 키의 현재 값을 입력하세요, ja: そのキーの現在の値を入力してください}
    enter: '"<<new>>"'
    wrong:
    - enter: '"<<old>>"'
      why:
        en: That comes from an old copy. Only a linearizable read is sure to be current.
        ko: 오래된 사본의 값입니다. 최신 값은 선형화 가능 읽기만 보장합니다.
        ja: それは古いコピーの値です。最新の値を保証するのは、線形化可能な読み込みだけです。
  - text: {en: Enter the deleted key that the proxy still sees, ko: 삭제되었는데도 프록시에 보이는 키를 입력하세요, ja: 削除済みなのにプロキシに見えているキーを入力してください}
    enter: '["/routes/<<retired>>", "routes/<<retired>>", "<<retired>>"]'
    wrong:
    - enter: '["/routes/chat", "/routes/help", "/routes/news", "chat", "help", "news"]'
      why:
        en: That key is new. It exists, but the proxy does not see it.
        ko: 새로 만든 키입니다. 실제로 있지만 프록시에는 보이지 않습니다.
        ja: それは新しいキーです。存在しますが、プロキシには見えていません。
  keep:
  - text: {en: "<<member>> keeps running with its old copy", ko: "<<member>> 멤버가 오래된 사본으로 계속 실행 중임", ja: "<<member>>が古いコピーのまま稼働している"}
    cel: >-
      members.exists(m, m.name == "<<member>>" && m.revision == was.revision)
      && processes.exists(p, p.name == "<<member>>" && p.starts == was.starts)
    lost:
      en: <<member>> has caught up or was stopped, so you cannot repeat the proxy's reads.
      ko: <<member>> 멤버가 로그를 따라잡았거나 중지되어 프록시의 읽기를 재현할 수 없습니다.
      ja: <<member>>が追い付いたか停止したため、プロキシの読み込みを再現できません。
  - text: {en: The routes stay as they are, ko: 라우트가 그대로 유지됨, ja: ルートが変更されていない}
    cel: keys("/routes/").map(k, [k, key(k).text]) == was.routes
    lost:
      en: A key under `/routes/` has been added, changed or deleted.
      ko: "`/routes/` 아래의 키가 추가, 변경 또는 삭제되었습니다."
      ja: "`/routes/`以下のキーが追加、変更、または削除されました。"
  advice:
  - when: last_command.exists(c, c.status != 0 && c.output.contains("deadline"))
    text:
      en: <<member>> is cut off, so a default read fails there. Add `--consistency=s`, or read from another member.
      ko: <<member>> 멤버는 고립되어 기본 읽기가 실패합니다. `--consistency=s` 플래그를 붙이거나 다른 멤버에서 읽으세요.
      ja: <<member>>は孤立しているため、デフォルトの読み込みは失敗します。`--consistency=s`を付けるか、別のメンバーから読み込んでください。
  hints:
  - en: A serializable read returns the member's own copy. A linearizable read returns the current data, but only from a member that reaches a quorum.
    ko: 직렬화 가능 읽기는 그 멤버의 사본을 반환합니다. 선형화 가능 읽기는 최신 데이터를 반환하지만, 쿼럼에 닿는 멤버에서만 됩니다.
    ja: 直列化可能な読み込みは、そのメンバーのコピーを返します。線形化可能な読み込みは最新のデータを返しますが、クォーラムと通信できるメンバーでしか成功しません。
  - en: List the routes twice, with `--prefix`. First read as the proxy does, then send a default read to another member. Compare the lists.
    ko: "`--prefix` 플래그로 라우트를 두 번 조회하세요. 먼저 프록시와 같은 방식으로 읽고, 다른 멤버에서 기본 방식으로 읽은 뒤 두 목록을 비교하세요."
    ja: "`--prefix`でルートを2回取得します。まずプロキシと同じ方法で、次に別のメンバーからデフォルトの方法で読み込み、一覧を比べます。"
  - en: '`etcdctl --endpoints=127.0.0.1:{string("<<member>>" == "m1" ? 2379 : 22379)} get /routes/ --prefix --consistency=s` shows what the proxy sees.'
    ko: '`etcdctl --endpoints=127.0.0.1:{string("<<member>>" == "m1" ? 2379 : 22379)} get /routes/ --prefix --consistency=s` 명령으로 프록시가 보는 값을 확인할 수 있습니다.'
    ja: '`etcdctl --endpoints=127.0.0.1:{string("<<member>>" == "m1" ? 2379 : 22379)} get /routes/ --prefix --consistency=s`で、プロキシに見えている値を確認できます。'
solution:
- - etcdctl --endpoints=127.0.0.1:2379 get /routes/ --prefix --consistency=s
  - etcdctl --endpoints=127.0.0.1:22379 get /routes/ --prefix --consistency=s
  - etcdctl --endpoints=127.0.0.1:32379 get /routes/ --prefix
also:
# Another member can show the store as it was at the revision of the isolated one.
- moves:
  - etcdctl --endpoints=127.0.0.1:32379 get /routes/ --prefix --rev=8
  - etcdctl --endpoints=127.0.0.1:32379 get /routes/ --prefix
refused:
# Another member has the current value.
- {goal: 1, moves: [{enter: <<new>>, goal: 1}]}
# A default read fails on the isolated member.
- {goal: 1, moves: [{enter: <<new>>, goal: 1}, etcdctl get /routes/shop]}
# The proxy is more than one write behind.
- {goal: 1, moves: [{enter: pool-m9, goal: 1}]}
# A serializable read from the isolated member does not give the current value.
- {goal: 2, moves: [{enter: <<old>>, goal: 2}]}
- {keep: 1, moves: [{fault: reconnect, member: <<member>>}, {sleep: 5s}]}
recap:
  points:
  - en: A default read is linearizable. On any member, it returns current data or fails.
    ko: 기본 읽기는 선형화 가능 읽기입니다. 어느 멤버에서든 최신 데이터를 반환하거나 실패합니다.
    ja: デフォルトの読み込みは線形化可能です。どのメンバーでも、最新のデータを返すか失敗します。
  - en: A serializable read uses the member's own copy. It works without a quorum, and can be old with no warning.
    ko: 직렬화 가능 읽기는 그 멤버의 사본을 읽습니다. 쿼럼 없이도 동작하지만, 경고 없이 오래된 값이 나올 수 있습니다.
    ja: 直列化可能な読み込みは、そのメンバーのコピーを使います。クォーラムがなくても動きますが、警告なしで古い値を返すことがあります。
  commands:
  - etcdctl get KEY
  - etcdctl --endpoints=HOST:2379 get KEY --consistency=s
