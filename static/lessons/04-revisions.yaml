format: 1
id: revisions
title: {en: Revisions and history, ko: 리비전과 이력, ja: リビジョンと履歴}
track: storage
minutes: 6
question:
  en: What does an etcd revision count?
  ko: etcd의 리비전은 무엇을 세는 번호일까요?
  ja: etcdのリビジョンは、何を数える番号でしょうか。
world: {members: 1, kube: false}
files:
  # Empty lines separate the comparisons (none), the success requests and the failure requests (none).
  ~/both.txt: "\nput /color green\nput /size large\n\n\n"
steps:
- title: {en: "Is there a counter for each key?", ko: "리비전은 키마다 따로 셀까요?", ja: リビジョンはキーごとに数えるか}
  text:
    en: This etcd is empty, at revision {revision}, and has no Kubernetes. `etcdctl put` writes a key. You will write `/color`, `/size`, `/shape`, and `/color` again.
    ko: 쿠버네티스 없이 비어 있는 etcd이고, 리비전은 {revision}입니다. `etcdctl put` 명령은 키를 씁니다. `/color`, `/size`, `/shape`, 다시 `/color` 순으로 써 봅니다.
    ja: Kubernetesのない空のetcdで、リビジョンは{revision}です。`etcdctl put`はキーを書き込みます。`/color`、`/size`、`/shape`、もう一度`/color`の順に書き込みます。
  stage: {view: changes}
  predict:
    question:
      en: Which revision does the last write get?
      ko: 마지막 쓰기의 리비전은 몇일까요?
      ja: 最後の書き込みのリビジョンはいくつでしょうか。
    options:
    - {en: "2", ko: "2", ja: "2"}
    - {en: "3", ko: "3", ja: "3"}
    - {en: "5", ko: "5", ja: "5"}
    right: 3
    why:
      en: All keys share one counter.
      ko: 모든 키가 카운터 하나를 함께 씁니다.
      ja: すべてのキーが、1つのカウンターを共有します。
  actions:
  - run: etcdctl put /color red; etcdctl put /size small; etcdctl put /shape round; etcdctl put /color blue
    text:
      en: Make the four writes
      ko: 쓰기 4건을 실행하세요
      ja: 4件の書き込みを実行してください
    cel: key("/color").version > 1 && key("/size") != null && key("/shape") != null
  - find: {write: {key: /color, verb: updated}}
    text:
      en: Select the only write that replaced a value
      ko: 기존 값을 바꾼 유일한 쓰기를 선택하세요
      ja: 既存の値を置き換えた唯一の書き込みを選択してください
    hints:
    - {en: A square mark created its key., ko: 네모 표시는 키를 생성한 쓰기입니다., ja: 四角い印は、キーを作成した書き込みです。}
  after:
    en: A key's own writes are counted by its `version`. `/color` has `version` {key("/color").version}, but `mod_revision` {key("/color").mod_revision}.
    ko: 키별 쓰기 횟수는 `version` 값에 기록됩니다. `/color`의 `version` 값은 {key("/color").version}, `mod_revision` 값은 {key("/color").mod_revision}입니다.
    ja: キーごとの書き込み回数は`version`に記録されます。`/color`の`version`は{key("/color").version}、`mod_revision`は{key("/color").mod_revision}です。
- title: {en: "Can you read the past?", ko: "과거의 값을 읽을 수 있을까요?", ja: 過去の値を読み込む}
  text:
    en: Revision {was.then} wrote `/shape`, so it is not in the history of `/color`. `etcdctl get KEY --rev=N` reads a key at revision N.
    ko: 리비전 {was.then}에서는 `/shape` 키를 썼으므로 `/color`의 이력에는 이 번호가 없습니다. `etcdctl get KEY --rev=N` 명령은 리비전 N 시점의 키를 읽습니다.
    ja: リビジョン{was.then}は`/shape`への書き込みのため、`/color`の履歴にはありません。`etcdctl get KEY --rev=N`は、リビジョンNの時点のキーを読み込みます。
  stage: {view: keys, key: /color}
  remember: {then: key("/shape").create_revision, old: 'key("/color", key("/shape").create_revision)'}
  actions:
  - find: {key: /color, revision: "{was.old.mod_revision}"}
    text:
      en: In the history, select the value that `/color` had at revision {was.then}
      ko: 이력에서 리비전 {was.then} 시점의 `/color` 값을 선택하세요
      ja: 履歴から、リビジョン{was.then}の時点の`/color`の値を選択してください
    hints:
    - en: A value stays until the key's next write.
      ko: 값은 그 키를 다음에 쓸 때까지 유지됩니다.
      ja: 値は、そのキーへの次の書き込みまで残ります。
  - goal: new_commands.exists(c, c.line.contains("--rev") && c.output.contains(was.old.text) && c.status == 0)
    text:
      en: "Check it: read `/color` at revision {was.then} with etcdctl"
      ko: etcdctl로 리비전 {was.then} 시점의 `/color` 키를 읽어 확인하세요
      ja: etcdctlでリビジョン{was.then}の時点の`/color`を読み込み、確かめてください
    unmet:
      en: Without `--rev`, etcdctl reads the latest value.
      ko: "`--rev` 옵션이 없으면 최신 값을 읽습니다."
      ja: "`--rev`がないと、最新の値を読み込みます。"
    hints:
    - en: Start with `etcdctl get /color`.
      ko: "`etcdctl get /color` 명령으로 시작하세요."
      ja: "`etcdctl get /color`から始めてください。"
    - en: Add `--rev={was.then}`.
      ko: "`--rev={was.then}` 옵션을 붙이세요."
      ja: "`--rev={was.then}`を付けてください。"
    solution: [etcdctl get /color --rev=4]
  evidence: {output: "{was.old.text}"}
  after:
    en: A revision names a state of the whole store, so you can read any key at it.
    ko: 리비전은 저장소 전체의 한 시점을 가리키므로, 어떤 키든 그 시점으로 읽을 수 있습니다.
    ja: リビジョンはストア全体の状態を指すため、どのキーもその時点で読み込めます。
- title: {en: "Can two keys change at once?", ko: "두 키를 한꺼번에 바꿀 수 있을까요?", ja: 2つのキーを同時に変える}
  text:
    en: A *transaction* is a group of operations that etcd performs together. The one in `both.txt` writes `/color` and one other key.
    ko: "*트랜잭션*은 etcd가 한꺼번에 수행하는 작업의 묶음입니다. `both.txt`의 트랜잭션은 `/color` 키와 다른 키 하나를 씁니다."
    ja: "*トランザクション*は、etcdがまとめて実行する一連の操作です。`both.txt`のトランザクションは、`/color`ともう1つのキーを書き込みます。"
  stage: {view: keys, key: /color}
  predict:
    question:
      en: How many revisions does it add?
      ko: 리비전은 몇 개 늘어날까요?
      ja: リビジョンはいくつ増えるでしょうか。
    options:
    - {en: One, ko: 1개, ja: 1個}
    - {en: "Two, one for each key", ko: 키마다 하나씩 2개, ja: キーごとに1個で、計2個}
    right: 1
    why:
      en: Both keys have `mod_revision` {key("/size").mod_revision}.
      ko: 두 키 모두 `mod_revision` 값이 {key("/size").mod_revision}입니다.
      ja: どちらのキーも、`mod_revision`は{key("/size").mod_revision}です。
  actions:
  - run: etcdctl txn < both.txt | head -n 1
    cel: key("/color").mod_revision == key("/size").mod_revision
  - find: {key: /size}
    text:
      en: Use the `mod` column to select the other key
      ko: "`mod` 열을 보고 다른 키를 선택하세요"
      ja: "`mod`列を手がかりに、もう1つのキーを選択してください"
    hints:
    - en: "`mod` is the revision of a key's last write."
      ko: "`mod` 열은 키의 마지막 쓰기 리비전입니다."
      ja: "`mod`は、キーの最後の書き込みのリビジョンです。"
  after:
    en: There is no revision at which a reader sees only half of a transaction.
    ko: 트랜잭션의 절반만 보이는 리비전은 없습니다.
    ja: トランザクションの半分だけが見えるリビジョンはありません。
- title: {en: "Does a delete erase history?", ko: "삭제하면 이력도 지워질까요?", ja: 削除で履歴は消えるか}
  text:
    en: "`etcdctl del` deletes a key. Watch the history of `/color` as you delete it and create it again."
    ko: "`etcdctl del` 명령은 키를 삭제합니다. `/color` 키를 삭제했다가 다시 만들면서 이력을 살펴보세요."
    ja: "`etcdctl del`はキーを削除します。`/color`を削除して作り直しながら、履歴を見てください。"
  stage: {view: keys, key: /color}
  actions:
  - run: etcdctl del /color; etcdctl put /color pink
  - find: {key: /color, revision: '{key("/color").create_revision - 1}'}
    text:
      en: Select the revision at which `/color` did not exist
      ko: "`/color` 키가 존재하지 않던 리비전을 선택하세요"
      ja: "`/color`が存在しなかったリビジョンを選択してください"
    hints:
    - {en: It is the row without a value., ko: 값이 없는 행입니다., ja: 値のない行です。}
  after:
    en: A delete is one more write, called a *tombstone*. The earlier values stay readable, and the new key starts again at `version` {key("/color").version}.
    ko: 삭제도 쓰기이며, 그 기록을 *툼스톤*(tombstone)이라고 합니다. 이전 값은 계속 읽을 수 있고, 새 키는 `version` {key("/color").version}부터 다시 시작합니다.
    ja: 削除も書き込みの1つで、その記録を*トゥームストーン*(tombstone)と呼びます。以前の値は引き続き読み込めます。新しいキーは`version` {key("/color").version}から数え直します。
- title: {en: "When is history discarded?", ko: "이력은 언제 버려질까요?", ja: 履歴が捨てられるとき}
  text:
    en: History takes space. A *compaction* discards the history before a revision. You will compact at the latest one, {revision}.
    ko: 이력은 공간을 차지합니다. *컴팩션*(compaction)은 지정한 리비전보다 앞선 이력을 버립니다. 최신 리비전인 {revision}에서 컴팩션해 봅니다.
    ja: 履歴は容量を使います。*コンパクション*(compaction)は、指定したリビジョンより前の履歴を捨てます。最新のリビジョン{revision}で実行します。
  stage: {view: keys, key: /color}
  predict:
    question:
      en: '`/shape` was last written at revision {key("/shape").mod_revision}. What happens to it?'
      ko: '`/shape` 키는 리비전 {key("/shape").mod_revision}에 마지막으로 썼습니다. 어떻게 될까요?'
      ja: '`/shape`の最後の書き込みはリビジョン{key("/shape").mod_revision}です。どうなるでしょうか。'
    options:
    - {en: It is deleted, ko: 삭제됨, ja: 削除される}
    - {en: It stays as it is, ko: 그대로 남음, ja: そのまま残る}
    - {en: It gets a new revision, ko: 새 리비전을 받음, ja: 新しいリビジョンが付く}
    right: 2
    why:
      en: Compaction removes only values that were replaced or deleted.
      ko: 컴팩션은 덮어쓰거나 삭제한 값만 제거합니다.
      ja: コンパクションが取り除くのは、上書きまたは削除された値だけです。
  actions:
  - run: etcdctl compact {revision}
    cel: compacted > was.then
  - run: etcdctl get /color --rev={was.then} 2>&1 | tail -n 1
    text:
      en: Repeat your read of the past
      ko: 과거의 값을 다시 읽어 보세요
      ja: 過去の値をもう一度読み込んでください
    cel: new_commands.exists(c, c.output.contains("has been compacted"))
  - run: etcdctl get /shape
  evidence: {output: '{key("/shape").text}'}
  after:
    en: Reads before revision {compacted} now fail. By default, kube-apiserver requests a compaction every five minutes.
    ko: 이제 리비전 {compacted}보다 앞선 시점의 읽기는 실패합니다. kube-apiserver는 기본적으로 5분마다 컴팩션을 요청합니다.
    ja: リビジョン{compacted}より前の時点の読み込みは失敗します。kube-apiserverは、デフォルトで5分ごとにコンパクションを要求します。
refused:
- {step: 2, goal: 2, moves: [etcdctl get /color]}
