format: 1
id: compaction
title: {en: Compaction, ko: 컴팩션, ja: コンパクション}
track: operations
builds_on: [pages]
minutes: 7
question:
  en: Kubernetes compacts etcd every five minutes. What does that do to the database file?
  ko: 쿠버네티스는 5분마다 etcd를 컴팩션합니다. 그러면 데이터베이스 파일은 어떻게 될까요?
  ja: Kubernetesは5分ごとにetcdをコンパクションします。データベースファイルはどうなるのでしょうか。
expressions:
  previous: history("/registry/configmaps/default/big")[size(history("/registry/configmaps/default/big")) - 2].mod_revision
world: {nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
setup:
- seq 4000 > data.txt && kubectl create configmap big --from-file=data.txt
- {sleep: 1s}
steps:
- title: {en: "What fills the file?", ko: "무엇이 파일을 채울까요?", ja: ファイルを埋めるもの}
  text:
    en: The ConfigMap `big` takes {format_size(key("/registry/configmaps/default/big").size)}.
    ko: '`big` 컨피그맵의 크기는 {format_size(key("/registry/configmaps/default/big").size)}입니다.'
    ja: ConfigMap `big`のサイズは{format_size(key("/registry/configmaps/default/big").size)}です。
  stage: {view: storage, tab: pages}
  freeze: true
  remember:
    file: members[0].db_size
    created: key("/registry/configmaps/default/big").mod_revision
  keep:
  - &big
    text: {en: The ConfigMap `big` exists, ko: "`big` 컨피그맵이 있음", ja: ConfigMap `big`が存在する}
    cel: key("/registry/configmaps/default/big").create_revision == was.created && key("/registry/configmaps/default/big").size > 18000
    lost:
      en: "`big` has been deleted, or has lost its data."
      ko: "`big` 컨피그맵이 삭제되었거나 데이터를 잃었습니다."
      ja: "`big`が削除されたか、データを失いました。"
  - text: {en: etcd has the old revisions of `big`, ko: etcd에 `big` 컨피그맵의 이전 리비전이 남아 있음, ja: etcdに`big`の古いリビジョンが残っている}
    cel: history("/registry/configmaps/default/big").exists(v, v.mod_revision == was.created)
    lost:
      en: A compaction has already dropped old revisions that this step needs.
      ko: 여기서 필요한 이전 리비전이 이미 컴팩션으로 사라졌습니다.
      ja: このステップに必要な古いリビジョンが、すでにコンパクションで消えました。
  - &running
    text: {en: All three members are running, ko: 멤버 3개가 모두 실행 중임, ja: 3台のメンバーがすべて動いている}
    cel: members.all(m, m.role != "stopped")
    lost:
      en: In the Raft view, restart {members.filter(m, m.role == "stopped").map(m, m.name).join(", ")}.
      ko: ‘Raft’ 뷰에서 {members.filter(m, m.role == "stopped").map(m, m.name).join(", ")} 멤버를 재시작하세요.
      ja: 「Raft」ビューで{members.filter(m, m.role == "stopped").map(m, m.name).join(", ")}を再起動してください。
  predict:
    question:
      en: You change one label 40 times. How much more does etcd store?
      ko: 레이블 하나를 40회 바꾸면 저장량은 얼마나 늘까요?
      ja: 1個のラベルを40回変更すると、保存量はどれだけ増えるでしょうか。
    options:
    - {en: "Nothing: it is still one key", ko: 키는 하나이므로 늘지 않음, ja: キーは1個のままで増えない}
    - {en: 40 labels, ko: 레이블 40개만큼, ja: ラベル40個分}
    - {en: 40 whole ConfigMaps, ko: 컨피그맵 40개만큼, ja: ConfigMap 40個分}
    right: 3
    why:
      en: Each update stored the whole object. The hatched pages hold only old revisions.
      ko: 업데이트마다 오브젝트 전체가 저장되었습니다. 빗금 친 페이지에는 이전 리비전만 있습니다.
      ja: 更新のたびにオブジェクト全体が保存されました。斜線のページには、古いリビジョンしかありません。
  actions:
  - run: seq 40 | xargs -I% kubectl label cm big n=% --overwrite | tail -1
    cel: key("/registry/configmaps/default/big").version > 40 && page("/registry/configmaps/default/big") != null
  evidence: {part: sizes}
  claims: ['members[0].db_size > was.file + 700000']
  after:
    en: One object made the file grow from {format_size(was.file)} to {format_size(members[0].db_size)}.
    ko: 오브젝트 하나 때문에 파일이 {format_size(was.file)}에서 {format_size(members[0].db_size)}까지 커졌습니다.
    ja: オブジェクト1個で、ファイルは{format_size(was.file)}から{format_size(members[0].db_size)}に増えました。
- title: {en: "Where do you compact?", ko: "어느 리비전에서 컴팩션할까요?", ja: どこでコンパクションするか}
  text:
    en: A *compaction* drops the history before a revision. Suppose that you still need the version of `big` before its last update.
    ko: "*컴팩션*(compaction)은 지정한 리비전보다 앞선 이력을 버립니다. 마지막 업데이트 직전의 `big` 버전이 아직 필요하다고 가정합니다."
    ja: "*コンパクション*(compaction)は、指定したリビジョンより前の履歴を捨てます。ここでは、最後の更新の直前の`big`がまだ必要だとします。"
  stage: {view: keys, tab: table, key: /registry/configmaps/default/big}
  freeze: true
  keep:
  - *big
  - text: {en: The version before the last update is readable, ko: 마지막 업데이트 직전의 버전을 읽을 수 있음, ja: 最後の更新の直前のバージョンを読める}
    cel: size(history("/registry/configmaps/default/big")) > 1
    lost:
      en: The compaction at {compacted} has left only the newest version of `big`.
      ko: 리비전 {compacted}에서 컴팩션하여 `big` 컨피그맵은 최신 버전만 남았습니다.
      ja: リビジョン{compacted}でのコンパクションで、`big`は最新のバージョンだけになりました。
  - &large
    text: {en: No file has been shrunk, ko: 아직 줄인 파일이 없음, ja: どのファイルもまだ縮小されていない}
    cel: members.all(m, m.role == "stopped" || m.db_size > was.file + 600000)
    lost:
      en: A file has already been defragmented, so it cannot show what compaction alone does.
      ko: 이미 조각 모음을 한 파일이 있어서 컴팩션만의 효과를 볼 수 없습니다.
      ja: すでにデフラグしたファイルがあるため、コンパクションだけの効果を確認できません。
  - *running
  predict:
    question:
      en: A version was written at revision 100, and you compact at 100. Can you still read it?
      ko: 리비전 100에서 쓴 버전이 있습니다. 리비전 100에서 컴팩션해도 이 버전을 읽을 수 있을까요?
      ja: リビジョン100で書き込んだバージョンがあります。100でコンパクションしても、それは読めるでしょうか。
    options:
    - {en: "No, only later ones", ko: "없음: 그 이후 버전만 남음", ja: "読めない: それより後だけが残る"}
    - {en: "Yes, and all later ones", ko: "있음: 그 이후 버전도 남음", ja: "読める: それより後も残る"}
    right: 2
    why:
      en: Compaction keeps each key as it was at that revision, and every later change.
      ko: 컴팩션은 그 리비전 시점의 각 키와 그 뒤의 모든 변경을 남깁니다.
      ja: コンパクションは、そのリビジョン時点の各キーと、その後のすべての変更を残します。
  actions:
  - find: {key: /registry/configmaps/default/big, revision: "{<<previous>>}"}
    text:
      en: Select the version just before the newest
      ko: 최신 버전의 바로 앞 버전을 선택하세요
      ja: 最新の1つ前のバージョンを選択してください
    hints:
    - en: It has the second highest revision. Select a version to see its labels.
      ko: 리비전이 두 번째로 큰 버전입니다. 버전을 선택하면 레이블이 보입니다.
      ja: リビジョンが2番目に大きいものです。バージョンを選択すると、ラベルを確認できます。
    wrong:
    - find: {key: /registry/configmaps/default/big, revision: '{key("/registry/configmaps/default/big").mod_revision}'}
      why:
        en: That is the newest. Compacting there would drop every other version.
        ko: 최신 버전입니다. 여기서 컴팩션하면 다른 버전이 모두 사라집니다.
        ja: それは最新です。そこでコンパクションすると、ほかのバージョンはすべて消えます。
  after:
    en: Revision {selected.revision} wrote it. `etcdctl get KEY --rev={selected.revision}` reads it in the terminal.
    ko: 리비전 {selected.revision}에서 쓴 버전입니다. 터미널에서는 `etcdctl get KEY --rev={selected.revision}` 명령으로 읽습니다.
    ja: リビジョン{selected.revision}で書き込まれたバージョンです。ターミナルでは`etcdctl get KEY --rev={selected.revision}`で読めます。
- title: {en: "What does compaction free?", ko: "컴팩션은 무엇을 비울까요?", ja: コンパクションが解放するもの}
  text:
    en: kube-apiserver normally requests a compaction every five minutes. Here you do, and it cannot be undone.
    ko: 보통은 kube-apiserver가 5분마다 컴팩션을 요청하지만 여기서는 직접 합니다. 컴팩션은 되돌릴 수 없습니다.
    ja: 通常はkube-apiserverが5分ごとにコンパクションを要求しますが、ここでは手動で行います。元には戻せません。
  stage: {view: storage, tab: pages}
  remember:
    needed: selected.revision
  keep:
  - text: {en: The version that you selected is readable, ko: 선택한 버전을 읽을 수 있음, ja: 選択したバージョンを読める}
    cel: history("/registry/configmaps/default/big").exists(v, v.mod_revision == was.needed)
    lost:
      en: The compaction at {compacted} has dropped the version of revision {was.needed}.
      ko: 리비전 {compacted}에서 컴팩션하여 리비전 {was.needed}의 버전이 사라졌습니다.
      ja: リビジョン{compacted}でのコンパクションで、リビジョン{was.needed}のバージョンが消えました。
  - *large
  - *running
  predict:
    question: {en: "Which size falls?", ko: "어느 크기가 줄어들까요?", ja: どのサイズが減るでしょうか。}
    options:
    - {en: Only the size in use, ko: 사용 중인 크기만, ja: 使用中のサイズだけ}
    - {en: Only the file size, ko: 파일 크기만, ja: ファイルサイズだけ}
    - {en: Both, ko: 둘 다, ja: 両方}
    right: 1
    why:
      en: The *free pages* stay in the file, for later writes.
      ko: "*빈 페이지*(free page)는 이후의 쓰기를 위해 파일에 남습니다."
      ja: "*空きページ*(free page)は、以降の書き込みのためにファイルに残ります。"
  actions:
  - run: etcdctl compaction {was.needed}
    cel: compacted >= was.needed
  - wait: members.all(m, m.db_size - m.db_size_in_use > 600000)
    text:
      en: Wait a few seconds, and watch the hatched pages
      ko: 몇 초 기다리며 빗금 친 페이지를 지켜보세요
      ja: 数秒待ちながら、斜線のページを見ていてください
  evidence: {part: sizes}
  after:
    en: Only {format_size(members[0].db_size_in_use)} is in use, but the file still takes {format_size(members[0].db_size)}. When it reaches its *quota*, etcd rejects writes.
    ko: 사용 중인 것은 {format_size(members[0].db_size_in_use)}뿐이지만 파일은 여전히 {format_size(members[0].db_size)}입니다. 파일이 *쿼터*(quota)에 이르면 etcd는 쓰기를 거부합니다.
    ja: 使用中は{format_size(members[0].db_size_in_use)}だけですが、ファイルは{format_size(members[0].db_size)}のままです。ファイルが*クォータ*(quota)に達すると、etcdは書き込みを拒否します。
- title: {en: "How does the file shrink?", ko: "파일은 어떻게 줄일까요?", ja: ファイルを小さくする方法}
  text:
    en: "*Defragmentation* copies the rows into a new file without free pages. etcdctl is connected to m1."
    ko: "*조각 모음*(defragmentation)은 행을 빈 페이지가 없는 새 파일로 복사합니다. etcdctl은 m1 멤버에 연결되어 있습니다."
    ja: "*デフラグ*(defragmentation)は、行を空きページのない新しいファイルにコピーします。etcdctlの接続先はm1です。"
  stage: {view: storage, tab: pages}
  remember:
    large: members[0].db_size
  keep: [*running]
  predict:
    question:
      en: The compaction reached all three members. Whose file shrinks now?
      ko: 컴팩션은 세 멤버 모두에 반영되었습니다. 이번에는 어느 파일이 줄어들까요?
      ja: コンパクションは3台すべてに反映されました。今度はどのファイルが小さくなるでしょうか。
    options:
    - {en: All three, ko: 3개 모두, ja: 3台すべて}
    - {en: Only m1's, ko: m1 멤버의 파일만, ja: m1のファイルだけ}
    right: 2
    why:
      en: Compaction changes what can be read, so it reaches every member. Defragmentation is local.
      ko: 컴팩션은 읽을 수 있는 내용을 바꾸므로 모든 멤버에 반영됩니다. 조각 모음은 그 멤버 안에서만 일어납니다.
      ja: コンパクションは読める内容を変えるため、全メンバーに反映されます。デフラグは、そのメンバーの中だけの処理です。
  actions:
  - run: etcdctl defrag
    cel: members[0].role != "stopped" && members[0].db_size < was.large - 400000
  - goal: members.all(m, m.role != "stopped" && m.db_size < was.large - 400000)
    text:
      en: The files now take {format_size(members[0].db_size)}, {format_size(members[1].db_size)} and {format_size(members[2].db_size)}. Defragment every member
      ko: 이제 세 파일의 크기는 {format_size(members[0].db_size)}, {format_size(members[1].db_size)}, {format_size(members[2].db_size)}입니다. 모든 멤버에서 조각 모음을 실행하세요
      ja: 3台のファイルは、{format_size(members[0].db_size)}、{format_size(members[1].db_size)}、{format_size(members[2].db_size)}になりました。すべてのメンバーをデフラグしてください
    hints:
    - en: Add `--cluster` to the command.
      ko: 명령에 `--cluster` 플래그를 붙이세요.
      ja: コマンドに`--cluster`を付けてください。
    solution: [etcdctl defrag --cluster]
  evidence: {part: sizes}
  after:
    en: A member serves no reads or writes while it is defragmented. Do one at a time, and only when much of the file is free.
    ko: 조각 모음 중인 멤버는 읽기와 쓰기를 처리하지 못합니다. 파일에 빈 공간이 많을 때만, 한 번에 하나씩 실행하세요.
    ja: デフラグ中のメンバーは、読み書きを処理できません。ファイルの空きが多いときにだけ、1台ずつ実行してください。
also:
# A compaction that leaves the needed versions does no harm.
- step: 1
  moves:
  - etcdctl compaction $(etcdctl endpoint status -w json | jq '.[0].Status.header.revision')
  - seq 40 | xargs -I% kubectl label cm big n=% --overwrite | tail -1
- step: 4
  moves:
  - etcdctl defrag
  - etcdctl defrag --endpoints=127.0.0.1:22379,127.0.0.1:32379
refused:
# The current revision is too late.
- step: 3
  keep: 1
  moves:
  - etcdctl compaction $(etcdctl endpoint status -w json | jq '.[0].Status.header.revision')
- {step: 4, goal: 2, moves: [etcdctl defrag]}
