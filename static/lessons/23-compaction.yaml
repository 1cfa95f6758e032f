format: 1
id: compaction
title: {en: Compaction, ko: 컴팩션, ja: コンパクション}
track: operations
focused: true
builds_on: [pages]
teaches: [alarm, defragmentation]
minutes: 7
question: {en: etcd is full. Does a compaction make room?, ko: etcd가 가득 찼습니다. 컴팩션하면 공간이 생길까요?, ja: etcdが満杯。コンパクションで空きはできる？}
expressions:
  big: key("/registry/configmaps/default/big")
  small: members.filter(m, m.role != "stopped" && m.db_size < 1000000).map(m, m.name)
  orders: new_requests.filter(r, r.resource == "configmaps" && r.verb == "POST")
world: {nodes: 0, controllers: false, etcd_flags: --quota-backend-bytes=2000000, apiserver_flags: --etcd-compaction-interval=0}
setup:
- seq 12000 > products.txt && kubectl create configmap big --from-file=products.txt
- {sleep: 1s}
steps:
- title: {en: What fills the file?, ko: 무엇이 파일을 채울까요?, ja: ファイルを埋めるもの}
  text:
    en: Here the file's quota is only 2 MB. The shop's products, in the ConfigMap `big`, take {format_size(<<big>>.size)}.
    ko: 여기서는 파일의 쿼터가 2 MB뿐입니다. 상품 목록이 든 `big` 컨피그맵은 {format_size(<<big>>.size)}입니다.
    ja: ここでは、ファイルのクォータは2 MBしかありません。商品一覧のConfigMap `big`は{format_size(<<big>>.size)}です。
  stage: &file {view: storage, tab: pages}
  predict:
    question:
      en: A faulty script keeps changing one label. Does the file fill up?
      ko: 잘못된 스크립트가 레이블 하나를 계속 바꿉니다. 파일이 가득 찰까요?
      ja: 不具合のあるスクリプトが、1つのラベルを変更し続けます。ファイルは満杯になるでしょうか。
    options:
    - {en: "No, it is still one object", ko: "차지 않음(오브젝트는 여전히 하나)", ja: "ならない: オブジェクトは1つのまま"}
    - {en: After many thousands of changes, ko: 수만 번 바꾼 뒤에, ja: 数万回の変更でなる}
    - {en: After a few dozen changes, ko: 수십 번 바꾼 뒤에, ja: 数十回の変更でなる}
    right: 3
    why:
      en: Each update stored the whole object. The hatched pages hold only old revisions.
      ko: 업데이트마다 오브젝트 전체가 저장되었습니다. 빗금 친 페이지에는 이전 리비전만 있습니다.
      ja: 更新のたびにオブジェクト全体が保存されました。斜線のページには、古いリビジョンしかありません。
  actions:
  - run: n=0; while kubectl label configmap big n=$((n += 1)) --overwrite; do sleep 0.2; done
    text: {en: "Run the script, and watch the squares.", ko: 스크립트를 실행하고 사각형을 지켜보세요., ja: スクリプトを実行し、四角の変化を見てください。}
    figure: {view: storage, tab: pages}
    cel: alarms != []
  - run: etcdctl alarm list
    typed: true
    text:
      en: A member has raised an *alarm*. List it.
      ko: 멤버에서 *알람*이 발생했습니다. 알람 목록을 조회하세요.
      ja: メンバーで*アラーム*が発生しました。一覧を表示してください。
  - enter: '["NOSPACE", "alarm:NOSPACE"]'
    text: {en: What is the alarm called?, ko: 알람의 이름은 무엇인가요?, ja: アラームの名前は何ですか。}
    hints:
    - {en: It follows `alarm:` in the terminal., ko: 터미널에서 `alarm:` 뒤에 나옵니다., ja: ターミナルの`alarm:`の後ろにあります。}
  keep:
  - &big
    text: {en: The ConfigMap `big` exists, ko: "`big` 컨피그맵이 있음", ja: ConfigMap `big`が存在する}
    cel: <<big>> != null && <<big>>.size > 18000
    lost:
      en: "`big` has been deleted, or has lost its data."
      ko: "`big` 컨피그맵이 삭제되었거나 데이터를 잃었습니다."
      ja: "`big`が削除されたか、データを失いました。"
  - &running
    text: {en: All three members are running, ko: 멤버 3개가 모두 실행 중임, ja: 3台のメンバーがすべて動いている}
    cel: members.all(m, m.role != "stopped")
    lost:
      en: A member has stopped, and this step needs all three.
      ko: 멤버가 중지되었습니다. 여기서는 3개가 모두 필요합니다.
      ja: メンバーが停止しました。このステップには3台すべてが必要です。
  evidence: &sizes {part: sizes}
  after:
    en: While the alarm is on, the whole cluster accepts only reads and deletes.
    ko: 알람이 해제될 때까지 클러스터 전체가 읽기와 삭제만 받습니다.
    ja: アラームの発生中は、クラスター全体が読み込みと削除しか受け付けません。
- title: {en: What does compaction free?, ko: 컴팩션은 무엇을 비울까요?, ja: コンパクションが解放するもの}
  text:
    en: "`etcdctl compact REVISION` discards the history before that revision, on every member."
    ko: "`etcdctl compact REVISION` 명령은 모든 멤버에서 그 리비전 이전의 이력을 버립니다."
    ja: "`etcdctl compact REVISION`は、そのリビジョンより前の履歴を、すべてのメンバーで破棄します。"
  stage: *file
  predict:
    question: {en: Does the file shrink?, ko: 파일이 작아질까요?, ja: ファイルは小さくなるでしょうか。}
    options:
    - {en: "No", ko: 작아지지 않음, ja: 小さくならない}
    - {en: "Yes", ko: 작아짐, ja: 小さくなる}
    right: 1
    why:
      en: The old revisions became free pages. They stay in the file, and count toward the quota.
      ko: 이전 리비전이 있던 곳은 빈 페이지가 되었습니다. 빈 페이지는 파일에 남아 쿼터에 포함됩니다.
      ja: 古いリビジョンのあった場所は、空きページになりました。空きページはファイルに残り、クォータにも数えられます。
  actions:
  - run: kubectl get configmap big -o yaml | grep resourceVersion
    text:
      en: Look up the revision of the last write of `big`.
      ko: "`big` 컨피그맵이 마지막으로 변경된 리비전을 조회하세요."
      ja: "`big`を最後に書き込んだリビジョンを調べてください。"
    cel: compacted > 0 || new_requests.exists(r, r.resource == "configmaps" && r.code == 200)
  - goal: size(history("/registry/configmaps/default/big")) < 3
    text: {en: Compact up to that revision, ko: 그 리비전까지 컴팩션하세요, ja: そのリビジョンまでコンパクションしてください}
    hints:
    - en: "`etcdctl compact {<<big>>.mod_revision}`"
      ko: "`etcdctl compact {<<big>>.mod_revision}`"
      ja: "`etcdctl compact {<<big>>.mod_revision}`"
    solution: &compact ["etcdctl compact $(kubectl get configmap big -o jsonpath='{.metadata.resourceVersion}')"]
    taps: [{text: {en: Compact, ko: 컴팩션, ja: コンパクション}, moves: *compact}]
  - wait: members.all(m, m.db_size_in_use < 900000)
    text: {en: "Wait a few seconds, and watch the hatched pages", ko: 몇 초 기다리며 빗금 친 페이지를 지켜보세요, ja: 数秒待ちながら、斜線のページを見ていてください}
  keep:
  - *big
  - *running
  - text: {en: No file has been shrunk, ko: 아직 줄인 파일이 없음, ja: どのファイルもまだ縮小されていない}
    cel: <<small>> == []
    lost: {en: That comes in the next step., ko: 그 작업은 다음에 합니다., ja: それは次のステップで行います。}
  advice:
  - when: compacted > 0 && size(history("/registry/configmaps/default/big")) >= 3
    text:
      en: That revision was too early. Compact again, at {<<big>>.mod_revision}.
      ko: 너무 오래된 리비전입니다. 리비전 {<<big>>.mod_revision}에서 다시 컴팩션하세요.
      ja: そのリビジョンでは古すぎます。{<<big>>.mod_revision}で、もう一度コンパクションしてください。
  evidence: *sizes
- title: {en: How does the file shrink?, ko: 파일은 어떻게 줄일까요?, ja: ファイルを小さくする方法}
  text:
    en: "*Defragmentation* rewrites one member's file without its free pages."
    ko: "*조각 모음*은 멤버 하나의 파일을 빈 페이지 없이 다시 씁니다."
    ja: "*デフラグ*は、1台のメンバーのファイルを、空きページを除いて書き直します。"
  stage: *file
  actions:
  - run: etcdctl defrag
    typed: true
    text: {en: Defragment the file of m1., ko: m1의 파일을 조각 모음하세요., ja: m1のファイルをデフラグしてください。}
    cel: '"m1" in <<small>>'
  - goal: size(<<small>>) == 3
    text:
      en: The other two are still full. Find a flag for them in `etcdctl defrag --help`
      ko: 나머지 둘은 여전히 가득 차 있습니다. `etcdctl defrag --help`에서 알맞은 플래그를 찾아 실행하세요
      ja: 残りの2台は満杯のままです。`etcdctl defrag --help`でフラグを探し、実行してください
    hints:
    - {en: "`etcdctl defrag --cluster`", ko: "`etcdctl defrag --cluster`", ja: "`etcdctl defrag --cluster`"}
    solution: &all [etcdctl defrag --cluster]
    taps: [{text: {en: Defragment all, ko: 모두 조각 모음, ja: すべてデフラグ}, moves: *all}]
  keep: [*running]
  evidence: *sizes
  after:
    en: A member serves nothing while it is defragmented, so `--cluster` takes them one at a time.
    ko: 조각 모음 중인 멤버는 요청을 처리하지 못합니다. 그래서 `--cluster` 플래그는 멤버를 하나씩 차례로 처리합니다.
    ja: デフラグ中のメンバーは、リクエストを処理できません。そのため`--cluster`は、1台ずつ順に実行します。
- title: {en: Can the shop take orders again?, ko: 상점은 다시 주문을 받을 수 있을까요?, ja: ショップは注文を再開できるか}
  text:
    en: Every file has room now, but an alarm never ends by itself.
    ko: 이제 모든 파일에 여유가 있습니다. 하지만 알람은 저절로 해제되지 않습니다.
    ja: どのファイルにも空きができました。ただし、アラームが自動で解除されることはありません。
  stage: *file
  actions:
  - goal: alarms == []
    text:
      en: Turn it off. `etcdctl alarm --help` shows how
      ko: 알람을 해제하세요. 방법은 `etcdctl alarm --help`에 나옵니다
      ja: アラームを解除してください。方法は`etcdctl alarm --help`で分かります
    hints:
    - {en: "`etcdctl alarm disarm`", ko: "`etcdctl alarm disarm`", ja: "`etcdctl alarm disarm`"}
    solution: &disarm [etcdctl alarm disarm]
    taps: [{text: {en: Turn it off, ko: 알람 해제, ja: 解除する}, moves: *disarm}]
  - goal: <<orders>>.exists(r, r.code == 201)
    text: {en: Create the ConfigMap `order-1`, ko: "`order-1` 컨피그맵을 생성하세요", ja: ConfigMap `order-1`を作成してください}
    hints:
    - en: "`kubectl create configmap order-1`"
      ko: "`kubectl create configmap order-1`"
      ja: "`kubectl create configmap order-1`"
    solution: &order [kubectl create configmap order-1]
    taps: [{text: {en: Create it, ko: 생성하기, ja: 作成する}, moves: *order}]
  keep: [*running]
  evidence: {output: created}
  after:
    en: "The order matters: compact, defragment every member, and then disarm."
    ko: 순서가 중요합니다. 컴팩션하고, 모든 멤버를 조각 모음한 뒤, 알람을 해제합니다.
    ja: 順序が大切です。コンパクション、全メンバーのデフラグ、アラームの解除の順に行います。
also:
- {step: 3, moves: [etcdctl defrag, "etcdctl defrag --endpoints=127.0.0.1:22379,127.0.0.1:32379"]}
refused:
- {step: 2, goal: 2, moves: [etcdctl compact 100]}
- {step: 3, goal: 2, moves: [etcdctl defrag]}
- {step: 4, goal: 1, moves: *order}
