format: 1
id: compaction-challenge
challenge: true
follows: compaction
title: {en: Free space and keep a release, ko: 릴리스를 남기고 공간 확보하기, ja: リリースを残して容量を空ける}
track: operations
focused: true
minutes: 5
variables:
- {name: release, kind: choice, default: v2.43, choices: [v2.43, v2.45, v2.44]}
expressions:
  versions: history("/registry/configmaps/default/catalog")
  older: size(history("/registry/configmaps/default/catalog").filter(v, v.mod_revision < was.needed))
  sizes: 'members.map(m, m.name + " " + (m.role == "stopped" ? "?" : format_size(m.db_size))).join(", ")'
world: {nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
setup:
- seq 12000 > items.txt && kubectl create configmap catalog --from-file=items.txt && rm items.txt
- for i in $(seq 31 47); do kubectl label configmap catalog release=v2.$i --overwrite; etcdctl put /deployer/progress $i; done
- {sleep: 1s}
commands:
- etcdctl compact REVISION
- etcdctl defrag
- etcdctl defrag --cluster
steps:
- title: {en: Your turn, ko: 직접 해 보기, ja: やってみましょう}
  text:
    en: Old versions of the ConfigMap `catalog` take up most of the database. Free the space, but keep the version with the label `release=<<release>>` for a rollback.
    ko: "`catalog` 컨피그맵의 이전 버전이 데이터베이스의 대부분을 차지하고 있습니다. 공간을 확보하되, 롤백에 쓸 `release=<<release>>` 레이블의 버전은 남기세요."
    ja: ConfigMap `catalog`の古いバージョンがデータベースの大半を占めています。容量を空けてください。ただし、ラベルが`release=<<release>>`のバージョンは、ロールバック用に残します。
  stage: &history {view: overview, tab: history, key: /registry/configmaps/default/, field: metadata.labels}
  remember:
    needed: <<versions>>.filter(v, v.text.contains("<<release>>"))[0].mod_revision
    start: revision
    current: object("configmaps", "default", "catalog")
  goals:
  - text: {en: "No version older than `<<release>>` is left", ko: "`<<release>>`보다 오래된 버전이 없음", ja: "`<<release>>`より古いバージョンが残っていない"}
    cel: <<older>> == 0
    now: {en: "{<<older>>} left.", ko: "{<<older>>}개가 남았습니다.", ja: "{<<older>>}個が残っています。"}
    show: *history
  - text: {en: Every member's file is smaller than 1.2 MB, ko: 모든 멤버의 파일이 1.2 MB 미만임, ja: すべてのメンバーのファイルが1.2 MB未満である}
    cel: members.all(m, m.role != "stopped" && m.db_size < 1200000)
    now: {en: "{<<sizes>>}", ko: "{<<sizes>>}", ja: "{<<sizes>>}"}
    show: {view: storage, tab: pages}
  keep:
  - text: {en: "The version `<<release>>` can be read", ko: "`<<release>>` 버전을 읽을 수 있음", ja: "バージョン`<<release>>`を読める"}
    cel: <<versions>>.exists(v, v.mod_revision == was.needed)
    lost:
      en: The compaction at revision {compacted} has dropped it.
      ko: 리비전 {compacted}에서 컴팩션하여 그 버전이 사라졌습니다.
      ja: リビジョン{compacted}でのコンパクションで消えました。
  - text: {en: "`catalog` keeps its current data", ko: "`catalog` 컨피그맵의 현재 데이터가 유지됨", ja: "`catalog`が現在のデータを保っている"}
    cel: readable("/registry/configmaps/default/catalog") && object("configmaps", "default", "catalog").data == was.current.data
    lost:
      en: "`catalog` has been deleted, or its data has changed."
      ko: "`catalog` 컨피그맵이 삭제되었거나 데이터가 바뀌었습니다."
      ja: "`catalog`が削除されたか、データが変わりました。"
  # kube-apiserver renews its Leases, and a compaction keeps those revisions too.
  - text: {en: No large values are added, ko: 큰 값을 새로 쓰지 않음, ja: 大きな値を書き足さない}
    cel: 300000 + <<versions>>.filter(v, v.mod_revision >= was.needed).map(v, v.size).sum() + (revision - was.start) * 500 < 1200000
    lost:
      en: Too much has been written since the start, and a compaction must keep all of it.
      ko: 시작한 뒤로 쓰기가 너무 많았습니다. 이 쓰기는 컴팩션해도 모두 남습니다.
      ja: 開始後の書き込みが多すぎます。それらはコンパクションしてもすべて残ります。
  advice:
  - when: <<older>> > 0 && commands.exists(c, c.line.contains("defrag") && c.status == 0)
    text:
      en: Defragmentation drops no versions. It only returns the space that a compaction has freed.
      ko: 조각 모음은 버전을 버리지 않습니다. 컴팩션으로 비워진 공간을 돌려줄 뿐입니다.
      ja: デフラグではバージョンは消えません。コンパクションで空いた領域を返すだけです。
  - when: running_commands == [] && members.exists(m, m.role != "stopped" && m.db_size < 1200000) && members.exists(m, m.db_size >= 1200000)
    text:
      en: "`etcdctl defrag` shrinks only one member's file. Add `--cluster`."
      ko: "`etcdctl defrag` 명령은 멤버 하나의 파일만 줄입니다. `--cluster` 플래그를 붙이세요."
      ja: "`etcdctl defrag`で小さくなるのは、1台のファイルだけです。`--cluster`を付けてください。"
  hints:
  - en: A compaction keeps the version that was current at its revision, and all later ones. It shrinks no file.
    ko: 컴팩션은 그 리비전 시점의 버전과 이후 버전을 모두 남깁니다. 파일은 줄이지 않습니다.
    ja: コンパクションは、そのリビジョン時点のバージョンと、それより後をすべて残します。ファイルは小さくなりません。
  - en: In the picture, find the revision with the label `<<release>>`. Compact at it, and then defragment all three members.
    ko: 그림에서 `<<release>>` 레이블이 있는 리비전을 찾으세요. 그 리비전에서 컴팩션한 뒤 세 멤버를 모두 조각 모음하세요.
    ja: 図で、ラベルが`<<release>>`のリビジョンを探します。そこでコンパクションしてから、3台すべてをデフラグしてください。
  - en: |-
      Run these in order:
      `etcdctl compact {was.needed}`
      `etcdctl defrag --cluster`
    ko: |-
      다음 명령을 차례로 실행하세요.
      `etcdctl compact {was.needed}`
      `etcdctl defrag --cluster`
    ja: |-
      次のコマンドを順に実行してください。
      `etcdctl compact {was.needed}`
      `etcdctl defrag --cluster`
solution:
- - &search >-
    key=/registry/configmaps/default/catalog; rev=$(etcdctl get $key -w json | jq '.kvs[0].create_revision');
    until etcdctl get $key --rev=$rev | grep -aqF <<release>>; do rev=$((rev + 1)); done; echo $rev
  - etcdctl compact $rev
  - etcdctl defrag --cluster
also:
# Any revision at which that version was current will do.
- moves:
  - *search
  - etcdctl compact --physical $((rev + 1))
  - for port in 2379 22379 32379; do etcdctl defrag --endpoints=127.0.0.1:$port; done
refused:
# The usual recipe compacts at the current revision.
- keep: 1
  moves:
  - etcdctl compact $(etcdctl endpoint status -w json | jq '.[0].Status.header.revision')
# Only m1 is defragmented.
- {goal: 2, moves: [*search, etcdctl compact $rev, etcdctl defrag]}
# Defragmentation alone drops no version.
- {goal: 1, moves: [etcdctl defrag --cluster]}
recap:
  points:
  - en: Compaction drops the history before a revision, on all members and for good. It frees pages, but the file keeps its size.
    ko: 컴팩션은 지정한 리비전보다 앞선 이력을 모든 멤버에서 영구히 버립니다. 페이지는 비워지지만 파일 크기는 그대로입니다.
    ja: コンパクションは、指定したリビジョンより前の履歴を全メンバーから完全に破棄します。ページは空きますが、ファイルサイズは変わりません。
  - en: Defragmentation shrinks one member's file, and blocks that member meanwhile. Do one at a time.
    ko: 조각 모음은 멤버 하나의 파일을 줄이며, 그동안 그 멤버는 요청을 처리하지 못합니다. 한 번에 하나씩 실행하세요.
    ja: デフラグは1台のメンバーのファイルを小さくし、その間そのメンバーは応答しません。1台ずつ実行してください。
  - en: The quota applies to the file size, including free pages.
    ko: 쿼터는 빈 페이지를 포함한 파일 크기에 적용됩니다.
    ja: クォータの対象は、空きページを含むファイルサイズです。
  commands:
  - etcdctl endpoint status --cluster -w table
  - etcdctl compact REVISION
  - etcdctl defrag --cluster
