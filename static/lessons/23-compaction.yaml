format: 1
id: compaction
title: {en: Compaction and defragmentation, ko: 컴팩션과 조각 모음, ja: コンパクションとデフラグ}
track: operations
minutes: 7
question:
  en: Kubernetes compacts etcd every five minutes. Why does the database file not shrink?
  ko: 쿠버네티스는 5분마다 etcd를 컴팩션합니다. 그런데 왜 데이터베이스 파일은 줄지 않을까요?
  ja: Kubernetesは5分ごとにetcdをコンパクションします。なぜデータベースファイルは小さくならないのでしょうか。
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
  - run: for i in $(seq 40); do kubectl label cm big n=$i --overwrite; done | tail -1
    cel: key("/registry/configmaps/default/big").version > 40 && page("/registry/configmaps/default/big") != null
  - find: {page: {key: /registry/configmaps/default/big}}
    text:
      en: Select a page that holds the newest revision of `big`
      ko: "`big` 컨피그맵의 최신 리비전이 든 페이지를 선택하세요"
      ja: "`big`の最新のリビジョンが入っているページを選択してください"
    hints:
    - en: Solid blue means current data. Look for it among the new pages.
      ko: 파란색으로 채워진 부분이 현재 데이터입니다. 새로 생긴 페이지에서 찾아보세요.
      ja: 青の塗りつぶしが現在のデータです。増えたページの中から探してください。
  after:
    en: One object made the file grow from {format_size(was.file)} to {format_size(members[0].db_size)}.
    ko: 오브젝트 하나 때문에 파일이 {format_size(was.file)}에서 {format_size(members[0].db_size)}까지 커졌습니다.
    ja: オブジェクト1個で、ファイルは{format_size(was.file)}から{format_size(members[0].db_size)}に増えました。
- title: {en: "What does compaction free?", ko: "컴팩션은 무엇을 비울까요?", ja: コンパクションが解放するもの}
  text:
    en: A *compaction* drops the history before a revision. kube-apiserver normally requests one every five minutes; here you do.
    ko: "*컴팩션*(compaction)은 지정한 리비전보다 앞선 이력을 버립니다. 보통은 kube-apiserver가 5분마다 요청하지만 여기서는 직접 합니다."
    ja: "*コンパクション*(compaction)は、指定したリビジョンより前の履歴を捨てます。通常はkube-apiserverが5分ごとに要求しますが、ここでは手動で行います。"
  stage: {view: storage, tab: pages}
  remember:
    last_update: key("/registry/configmaps/default/big").mod_revision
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
  - run: etcdctl compaction {was.last_update}
    cel: compacted >= was.last_update
  - wait: members.all(m, m.db_size_in_use < 500000)
    text:
      en: Wait a few seconds, and watch the hatched pages
      ko: 몇 초 기다리며 빗금 친 페이지를 지켜보세요
      ja: 数秒待ちながら、斜線のページを見ていてください
  evidence: {part: sizes}
  after:
    en: Only {format_size(members[0].db_size_in_use)} is in use, but all {format_size(members[0].db_size)} count against the *quota*, at which etcd rejects writes.
    ko: 사용 중인 것은 {format_size(members[0].db_size_in_use)}뿐이지만 {format_size(members[0].db_size)} 전체가 *쿼터*(quota)에 포함됩니다. 쿼터에 이르면 etcd는 쓰기를 거부합니다.
    ja: 使用中は{format_size(members[0].db_size_in_use)}だけですが、{format_size(members[0].db_size)}全体が*クォータ*(quota)の対象です。クォータに達すると、etcdは書き込みを拒否します。
- title: {en: "How does the file shrink?", ko: "파일은 어떻게 줄일까요?", ja: ファイルを小さくする方法}
  text:
    en: That takes *defragmentation*, which copies the rows into a new file without free pages. etcdctl is connected to m1.
    ko: "*조각 모음*(defragmentation)은 행을 빈 페이지가 없는 새 파일로 복사합니다. etcdctl은 m1 멤버에 연결되어 있습니다."
    ja: "*デフラグ*(defragmentation)は、行を空きページのない新しいファイルにコピーします。etcdctlの接続先はm1です。"
  stage: {view: raft, tab: topology}
  predict:
    question:
      en: The compaction reached all three members. Whose file shrinks now?
      ko: 컴팩션은 세 멤버 모두에 반영되었습니다. 이번에는 어느 파일이 줄어들까요?
      ja: コンパクションは3台すべてに反映されました。今度はどのファイルが小さくなるでしょうか。
    options:
    - {en: "All three, through Raft", ko: Raft를 통해 3개 모두, ja: Raft経由で3台すべて}
    - {en: Only m1's, ko: m1 멤버의 파일만, ja: m1のファイルだけ}
    right: 2
    why:
      en: Compaction changes what can be read, so it goes through the Raft log. Defragmentation is local.
      ko: 컴팩션은 읽을 수 있는 내용을 바꾸므로 Raft 로그를 거칩니다. 조각 모음은 그 멤버 안에서만 일어납니다.
      ja: コンパクションは読める内容を変えるため、Raftログを通ります。デフラグは、そのメンバーの中だけの処理です。
  actions:
  - run: etcdctl defrag
    stage: {view: storage, tab: pages}
    cel: members[0].role != "stopped" && members[0].db_size < 500000
  evidence: {part: sizes}
  after:
    en: The three files now take {format_size(members[0].db_size)}, {format_size(members[1].db_size)} and {format_size(members[2].db_size)}.
    ko: 이제 세 파일의 크기는 {format_size(members[0].db_size)}, {format_size(members[1].db_size)}, {format_size(members[2].db_size)}입니다.
    ja: 3台のファイルは、{format_size(members[0].db_size)}、{format_size(members[1].db_size)}、{format_size(members[2].db_size)}になりました。
- title: {en: Finish the job, ko: 나머지 멤버 정리하기, ja: 残りのメンバー}
  text: {en: Each member needs its own request., ko: 멤버마다 따로 요청해야 합니다., ja: メンバーごとにリクエストが必要です。}
  stage: {view: storage, tab: pages}
  actions:
  - goal: members.all(m, m.role != "stopped" && m.db_size < 500000)
    text: {en: Shrink the files of m2 and m3 too, ko: "m2, m3 멤버의 파일도 줄이세요", ja: m2とm3のファイルも小さくしてください}
    unmet:
      en: m2 has {format_size(members[1].db_size)}, and m3 has {format_size(members[2].db_size)}.
      ko: "m2: {format_size(members[1].db_size)}, m3: {format_size(members[2].db_size)}"
      ja: m2は{format_size(members[1].db_size)}、m3は{format_size(members[2].db_size)}です。
    hints:
    - en: "`etcdctl defrag --help` lists the flags that choose members."
      ko: "`etcdctl defrag --help` 명령으로 멤버를 고르는 플래그를 확인하세요."
      ja: メンバーを選ぶフラグは、`etcdctl defrag --help`で確認できます。
    - en: "`etcdctl defrag --cluster` does all members, one after another."
      ko: "`etcdctl defrag --cluster` 명령은 모든 멤버를 차례로 처리합니다."
      ja: "`etcdctl defrag --cluster`は、すべてのメンバーを順に処理します。"
    solution:
    - etcdctl defrag --cluster
  evidence: {output: ":32379]"}
  after:
    en: A member serves no reads or writes while it is defragmented. Do one at a time, and only when much of the file is free.
    ko: 조각 모음 중인 멤버는 읽기와 쓰기를 처리하지 못합니다. 파일에 빈 공간이 많을 때만, 한 번에 하나씩 실행하세요.
    ja: デフラグ中のメンバーは、読み書きを処理できません。ファイルの空きが多いときにだけ、1台ずつ実行してください。
also:
- step: 4
  moves:
  - etcdctl defrag --endpoints=127.0.0.1:22379,127.0.0.1:32379
refused:
- step: 4
  goal: 1
  moves:
  - etcdctl defrag
