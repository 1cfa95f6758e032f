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
expressions:
  deletions: changes.filter(c, c.key == "/color" && c.type == "delete").map(c, c.revision)
  written: key(selected.key, selected.revision)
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
      en: All keys share one counter, and each write raises it by one. From 1, four writes lead to 5.
      ko: 모든 키가 카운터 하나를 함께 쓰고, 쓸 때마다 1씩 늘어납니다. 1에서 시작해 4번 쓰면 5가 됩니다.
      ja: すべてのキーが1つのカウンターを共有し、書き込みのたびに1増えます。1から4回書き込むと5になります。
  actions:
  - run: etcdctl put /color red; etcdctl put /size small; etcdctl put /shape round; etcdctl put /color blue
    text:
      en: Make the four writes
      ko: 쓰기 4건을 실행하세요
      ja: 4件の書き込みを実行してください
    cel: key("/size") != null && key("/color").mod_revision > key("/shape").create_revision
  - find: {write: {verb: updated}}
    text:
      en: Select a write that replaced a value
      ko: 기존 값을 바꾼 쓰기를 선택하세요
      ja: 既存の値を置き換えた書き込みを選択してください
    wrong:
    - find: {write: {verb: created}}
      why:
        en: That write created its key, so there was no value to replace.
        ko: 키를 생성한 쓰기이므로 바꿀 값이 없었습니다.
        ja: キーを作成した書き込みのため、置き換える値はありませんでした。
    hints:
    - {en: A square mark created its key., ko: 네모 표시는 키를 생성한 쓰기입니다., ja: 四角い印は、キーを作成した書き込みです。}
  keep:
  - &history
    text: {en: The history is complete, ko: 이력이 모두 남아 있음, ja: 履歴がすべて残っている}
    cel: compacted == 0
    lost:
      en: A compaction has discarded the history before revision {compacted}.
      ko: 컴팩션으로 리비전 {compacted}보다 앞선 이력이 버려졌습니다.
      ja: コンパクションで、リビジョン{compacted}より前の履歴が捨てられました。
  - &undeleted
    text: {en: "`/color` and `/shape` have not been deleted", ko: "`/color` 키와 `/shape` 키를 삭제하지 않음", ja: "`/color`と`/shape`を削除していない"}
    cel: '!changes.exists(c, c.key in ["/color", "/shape"] && c.type == "delete")'
    lost:
      en: A key that the next steps need has been deleted.
      ko: 다음 스텝에 필요한 키가 삭제되었습니다.
      ja: この後のステップで使うキーが削除されました。
  - text: {en: "`/color` is written before `/shape`", ko: "`/color` 키를 `/shape` 키보다 먼저 씀", ja: "`/color`を`/shape`より先に書き込む"}
    cel: key("/shape") == null || history("/color").exists(v, v.mod_revision < key("/shape").create_revision)
    lost:
      en: "`/shape` was written first. The next step needs the other order."
      ko: "`/shape` 키를 먼저 썼습니다. 다음 스텝에는 반대 순서가 필요합니다."
      ja: "`/shape`が先に書き込まれました。次のステップには、逆の順序が必要です。"
  claims: [<<written>>.version > 1, <<written>>.version < selected.revision]
  after:
    en: A key's own writes are counted by its `version`. This write gave `{selected.key}` `version` {string(<<written>>.version)}, but `mod_revision` {selected.revision}.
    ko: 키별 쓰기 횟수는 `version` 값에 기록됩니다. 이 쓰기로 `{selected.key}`의 `version` 값은 {string(<<written>>.version)}, `mod_revision` 값은 {selected.revision}입니다.
    ja: キーごとの書き込み回数は`version`に記録されます。この書き込みで、`{selected.key}`の`version`は{string(<<written>>.version)}、`mod_revision`は{selected.revision}になりました。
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
    wrong:
    - find: {key: /color, revision: '{history("/color").filter(v, v.mod_revision > was.then)[0].mod_revision}'}
      why:
        en: That value was written after revision {was.then}, so it did not exist yet.
        ko: 리비전 {was.then}보다 나중에 쓴 값이므로 그 시점에는 아직 없었습니다.
        ja: リビジョン{was.then}より後に書き込まれた値のため、その時点にはまだありません。
    hints:
    - en: A value stays until the key's next write.
      ko: 값은 그 키를 다음에 쓸 때까지 유지됩니다.
      ja: 値は、そのキーへの次の書き込みまで残ります。
  - goal: new_etcd_requests.exists(r, r.revision == was.then && "/color" in r.keys)
    text:
      en: "Check it: read `/color` at revision {was.then} with etcdctl"
      ko: etcdctl로 리비전 {was.then} 시점의 `/color` 키를 읽어 확인하세요
      ja: etcdctlでリビジョン{was.then}の時点の`/color`を読み込み、確かめてください
    unmet:
      en: Name the revision with `--rev`. Without it, etcdctl reads the latest value.
      ko: "`--rev` 옵션으로 리비전을 지정하세요. 이 옵션이 없으면 최신 값을 읽습니다."
      ja: "`--rev`でリビジョンを指定してください。指定しないと、最新の値を読み込みます。"
    hints:
    - en: Start with `etcdctl get /color`.
      ko: "`etcdctl get /color` 명령으로 시작하세요."
      ja: "`etcdctl get /color`から始めてください。"
    - en: Run `etcdctl get /color --rev={was.then}`.
      ko: "`etcdctl get /color --rev={was.then}` 명령을 실행하세요."
      ja: "`etcdctl get /color --rev={was.then}`を実行してください。"
    solution: ["etcdctl get /color --rev=$(etcdctl get /shape -w json | jq '.kvs[0].create_revision')"]
  keep: [*history, *undeleted]
  claims: ['history("/color").all(v, v.mod_revision != was.then)']
  after:
    en: A revision names a state of the whole store, so you can read any key at it.
    ko: 리비전은 저장소 전체의 한 시점을 가리키므로, 어떤 키든 그 시점으로 읽을 수 있습니다.
    ja: リビジョンはストア全体の状態を指すため、どのキーもその時点で読み込めます。
- title: {en: "Does a delete erase history?", ko: "삭제하면 이력도 지워질까요?", ja: 削除で履歴は消えるか}
  text:
    en: "`etcdctl del` deletes a key. Watch the history of `/color` as you delete it and create it again."
    ko: "`etcdctl del` 명령은 키를 삭제합니다. `/color` 키를 삭제했다가 다시 만들면서 이력을 살펴보세요."
    ja: "`etcdctl del`はキーを削除します。`/color`を削除して作り直しながら、履歴を見てください。"
  stage: {view: keys, key: /color}
  actions:
  - run: etcdctl del /color; etcdctl put /color pink
    cel: <<deletions>> != [] && key("/color") != null
  - find: {key: /color, revision: "{string(<<deletions>>[size(<<deletions>>) - 1])}"}
    text:
      en: Select the latest revision at which `/color` was deleted
      ko: "`/color` 키가 마지막으로 삭제된 리비전을 선택하세요"
      ja: "`/color`が最後に削除されたリビジョンを選択してください"
    wrong:
    - find: {key: /color, revision: '{key("/color").create_revision}'}
      why:
        en: That write created the key again, after the deletion.
        ko: 삭제한 뒤에 키를 다시 생성한 쓰기입니다.
        ja: 削除の後で、キーを作り直した書き込みです。
    - find: {key: /color, revision: '{key("/color", <<deletions>>[size(<<deletions>>) - 1] - 1).mod_revision}'}
      why:
        en: That is the last value before the deletion. The deletion has a revision of its own.
        ko: 삭제 직전의 값입니다. 삭제에는 별도의 리비전이 붙습니다.
        ja: 削除される直前の値です。削除には、別のリビジョンが付きます。
    hints:
    - {en: Its row has no value., ko: 값이 없는 행입니다., ja: 値のない行です。}
  keep:
  - *history
  - text: {en: "`/shape` exists", ko: "`/shape` 키가 있음", ja: "`/shape`が存在する"}
    cel: key("/shape") != null
    lost:
      en: "`/shape` has been deleted, and the next step needs it."
      ko: 다음 스텝에 필요한 `/shape` 키가 삭제되었습니다.
      ja: 次のステップで使う`/shape`が削除されました。
  claims: ['key("/color", selected.revision) == null', 'key("/color", selected.revision - 1) != null']
  after:
    en: A delete is one more write, called a *tombstone*. The earlier values stay readable, and the new key starts again at `version` 1.
    ko: 삭제도 쓰기이며, 그 기록을 *툼스톤*(tombstone)이라고 합니다. 이전 값은 계속 읽을 수 있고, 새 키는 `version` 1부터 다시 시작합니다.
    ja: 削除も書き込みの1つで、その記録を*トゥームストーン*(tombstone)と呼びます。以前の値は引き続き読み込めます。新しいキーは`version` 1から数え直します。
- title: {en: "When is history discarded?", ko: "이력은 언제 버려질까요?", ja: 履歴が捨てられるとき}
  text:
    en: History takes space. A *compaction* discards the history before a revision. You will compact at the latest one, {revision}. After a put, that is the largest number in the `mod` column.
    ko: 이력은 공간을 차지합니다. *컴팩션*(compaction)은 지정한 리비전보다 앞선 이력을 버립니다. 최신 리비전인 {revision}에서 컴팩션해 봅니다. 키를 쓴 직후에는 `mod` 열의 가장 큰 값이 최신 리비전입니다.
    ja: 履歴は容量を使います。*コンパクション*(compaction)は、指定したリビジョンより前の履歴を捨てます。最新のリビジョン{revision}で実行します。キーを書き込んだ直後なら、`mod`列の最大値が最新のリビジョンです。
  stage: {view: keys, key: /color}
  remember: {shape: key("/shape").mod_revision}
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
    cel: new_etcd_requests.exists(r, r.revision > 0 && r.message.contains("compacted"))
  - run: etcdctl get /shape
    cel: new_etcd_requests.exists(r, "/shape" in r.keys)
  keep:
  - text: {en: "`/shape` is not written again", ko: "`/shape` 키를 다시 쓰지 않음", ja: "`/shape`に再び書き込まない"}
    cel: key("/shape").mod_revision == was.shape
    lost:
      en: "`/shape` has been replaced or deleted, so it cannot show what a compaction does to it."
      ko: "`/shape` 키를 덮어쓰거나 삭제해서 컴팩션의 영향을 확인할 수 없습니다."
      ja: "`/shape`が上書きまたは削除されたため、コンパクションの影響を確かめられません。"
  claims: [compacted > was.then]
  evidence: {key: /shape}
  after:
    en: Reads before revision {compacted} now fail. By default, kube-apiserver requests a compaction every five minutes.
    ko: 이제 리비전 {compacted}보다 앞선 시점의 읽기는 실패합니다. kube-apiserver는 기본적으로 5분마다 컴팩션을 요청합니다.
    ja: リビジョン{compacted}より前の時点の読み込みは失敗します。kube-apiserverは、デフォルトで5分ごとにコンパクションを要求します。
also:
- {step: 2, moves: [etcdctl get --prefix / --rev 4 -w json]}
refused:
- {step: 2, goal: 2, moves: [etcdctl get /color]}
- {step: 2, keep: 1, moves: [etcdctl compact 5]}
