format: 1
id: linearizable-reads-challenge
challenge: true
follows: linearizable-reads
title: {en: Explain an old coupon, ko: 오래된 쿠폰의 원인 찾기, ja: 古いクーポンの原因を調べる}
track: replication
focused: true
minutes: 4
variables:
- {name: member, kind: choice, default: m1, choices: [m1, m2]}
- {name: old, kind: name, default: sale-k7}
- {name: new, kind: name, default: sale-t4}
world: {kube: false, members: 3}
setup:
- export ETCDCTL_ENDPOINTS=127.0.0.1:32379
- etcdctl put /coupon sale-b2; etcdctl put /coupon <<old>>
# These push the coupons out of the logs that the view shows.
- &orders for n in 1 2 3 4 5 6; do etcdctl put /orders $n; done
- {fault: isolate, member: <<member>>}
- {sleep: 5s}
- etcdctl put /coupon <<new>>
- *orders
commands:
- etcdctl --endpoints=127.0.0.1:32379 get /color
- etcdctl --endpoints=127.0.0.1:32379 get /color --consistency=s
steps:
- title: {en: Your turn, ko: 직접 해 보기, ja: やってみましょう}
  text:
    en: |-
      The shop's website shows an expired coupon. It gets `/coupon` from <<member>>, with serializable reads. Find out what it sees, and then make it see the current one.

      The ports of m1, m2 and m3 are 2379, 22379 and 32379.
    ko: |-
      상점 웹사이트에 만료된 쿠폰이 보입니다. 웹사이트는 <<member>>에서 직렬화 가능 읽기로 `/coupon` 키를 읽습니다. 어떤 값을 받는지 알아낸 뒤, 현재 값을 받게 하세요.

      m1, m2, m3의 포트는 2379, 22379, 32379입니다.
    ja: |-
      ショップのサイトに、期限切れのクーポンが表示されています。サイトは、直列化可能な読み込みで<<member>>から`/coupon`を取得します。受け取っている値を調べてから、現在の値が届くようにしてください。

      m1、m2、m3のポートは、2379、22379、32379です。
  stage: {view: raft}
  remember: {revision: 'key("/coupon").mod_revision'}
  goals:
  - text: {en: The expired coupon that the website showed, ko: 웹사이트에 보이던 만료된 쿠폰, ja: サイトに表示されていた期限切れのクーポン}
    enter: '"<<old>>"'
    wrong:
    - enter: '"<<new>>"'
      why:
        en: That is the current one. If <<member>> has caught up already, read with `--rev={was.revision - 1}`.
        ko: 그것은 현재 값입니다. <<member>> 멤버가 이미 따라잡았다면 `--rev={was.revision - 1}` 플래그로 읽으세요.
        ja: それは現在の値です。<<member>>がすでに追いついた場合は、`--rev={was.revision - 1}`で読み込んでください。
  - text: {en: The current coupon, ko: 현재 쿠폰, ja: 現在のクーポン}
    enter: '"<<new>>"'
    wrong:
    - enter: '"<<old>>"'
      why:
        en: That comes from an old copy. Only a linearizable read is sure to be current.
        ko: 오래된 사본의 값입니다. 최신 값은 선형화 가능 읽기만 보장합니다.
        ja: それは古いコピーの値です。最新の値を保証するのは、線形化可能な読み込みだけです。
  - text: {en: The website gets the current coupon, ko: 웹사이트가 현재 쿠폰을 받음, ja: サイトが現在のクーポンを受け取る}
    cel: members.exists(m, m.name == "<<member>>" && m.role != "stopped" && m.revision >= was.revision)
    now:
      en: '{string("<<member>>" in raft.in_sync ? "<<member>> is up to date." : "<<member>> is behind.")}'
      ko: '{string("<<member>>" in raft.in_sync ? "<<member>> 멤버가 최신 상태임" : "<<member>> 멤버가 뒤처져 있음")}'
      ja: '{string("<<member>>" in raft.in_sync ? "<<member>>は最新の状態" : "<<member>>は遅れている")}'
  keep:
  - text: {en: "`/coupon` stays as it is", ko: "`/coupon` 키가 그대로 유지됨", ja: "`/coupon`が変更されていない"}
    cel: key("/coupon") != null && key("/coupon").mod_revision == was.revision
    lost: {en: It has been changed or deleted., ko: 키가 바뀌었거나 삭제되었습니다., ja: 変更または削除されました。}
  advice:
  - when: raft.isolated != [] && last_command.exists(c, c.status != 0 && c.output.contains("deadline"))
    text:
      en: <<member>> is cut off, so a default read fails there. Add `--consistency=s`, or read from another member.
      ko: <<member>> 멤버는 고립되어 기본 읽기가 실패합니다. `--consistency=s` 플래그를 붙이거나 다른 멤버에서 읽으세요.
      ja: <<member>>は孤立しているため、デフォルトの読み込みは失敗します。`--consistency=s`を付けるか、別のメンバーから読み込んでください。
  hints:
  - en: While <<member>> is cut off, read as the website does, and then with a default read from another member. If it has caught up, `--rev={was.revision - 1}` shows what it had.
    ko: <<member>> 멤버가 고립된 동안 웹사이트와 같은 방법으로 읽고, 다른 멤버에서도 기본 방식으로 읽으세요. 이미 따라잡았다면 `--rev={was.revision - 1}` 플래그로 예전 값을 볼 수 있습니다.
    ja: <<member>>が孤立している間に、サイトと同じ方法で読み込み、別のメンバーからもデフォルトの方法で読み込みます。すでに追いついた場合は、`--rev={was.revision - 1}`で以前の値を確認できます。
  - en: |-
      `etcdctl --endpoints=127.0.0.1:{string("<<member>>" == "m1" ? 2379 : 22379)} get /coupon --consistency=s`
      `etcdctl --endpoints=127.0.0.1:32379 get /coupon`
    ko: |-
      `etcdctl --endpoints=127.0.0.1:{string("<<member>>" == "m1" ? 2379 : 22379)} get /coupon --consistency=s`
      `etcdctl --endpoints=127.0.0.1:32379 get /coupon`
    ja: |-
      `etcdctl --endpoints=127.0.0.1:{string("<<member>>" == "m1" ? 2379 : 22379)} get /coupon --consistency=s`
      `etcdctl --endpoints=127.0.0.1:32379 get /coupon`
solution:
- - etcdctl --endpoints=127.0.0.1:2379 get /coupon --consistency=s
  - etcdctl --endpoints=127.0.0.1:22379 get /coupon --consistency=s
  - etcdctl --endpoints=127.0.0.1:32379 get /coupon
  - {fault: reconnect, member: <<member>>}
refused:
- {goal: 1, moves: [{enter: <<new>>, goal: 1}]}
# A default read fails on the isolated member.
- {goal: 3, moves: [etcdctl get /coupon]}
- {goal: 2, moves: [{enter: <<old>>, goal: 2}]}
- {keep: 1, moves: [etcdctl --endpoints=127.0.0.1:32379 put /coupon new]}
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
