format: 1
id: revisions
title: {en: Revisions and history, ko: 리비전과 이력, ja: リビジョンと履歴}
track: storage
minutes: 12
question:
  en: What does an etcd revision count?
  ko: etcd의 리비전은 무엇을 세는 번호일까요?
  ja: etcdのリビジョンは、何を数える番号でしょうか。
world: {kube: false}
files:
  # empty lines separate the comparisons (none), the success requests and the failure requests (none)
  "~/two.txt": "\nput /test/a one\nput /test/b two\n\n\n"
steps:
# 1: four puts
- text:
    en: >-
      This lesson starts with an empty etcd and no Kubernetes.
      Use `etcdctl put KEY VALUE` to write `/test/piyo`, `/test/piyo2` and `/test/piyo3`, in that order, with any values.
      Then write a different value to `/test/piyo`.
    ko: >-
      이 실습은 쿠버네티스 없이 빈 etcd에서 시작합니다.
      `etcdctl put 키 값` 명령으로 `/test/piyo`, `/test/piyo2`, `/test/piyo3` 키에 차례로 아무 값이나 쓰세요.
      그다음 `/test/piyo` 키에 다른 값을 써 보세요.
    ja: このレッスンは、Kubernetesのない空のetcdから始めます。`etcdctl put キー 値`で、`/test/piyo`、`/test/piyo2`、`/test/piyo3`の順に任意の値を書き込んでください。最後に、`/test/piyo`に別の値を書き込んでください。
  stage: {view: keys}
  predict:
    question:
      en: >-
        etcd is at *revision* {revision}.
        After these four puts, what are the `create_revision`, `mod_revision` and `version` of `/test/piyo`?
      ko: >-
        etcd의 현재 *리비전*(revision)은 {revision}입니다.
        이렇게 4회 쓰고 나면 `/test/piyo` 키의 `create_revision`, `mod_revision`, `version` 값은 각각 얼마일까요?
      ja: etcdの現在の*リビジョン*(revision)は{revision}です。この4回の書き込みのあと、`/test/piyo`の`create_revision`、`mod_revision`、`version`はいくつになるでしょうか。
    options:
    - {en: "1, 2, 2", ko: "1, 2, 2", ja: "1, 2, 2"}
    - {en: "2, 5, 2", ko: "2, 5, 2", ja: "2, 5, 2"}
    - {en: "2, 3, 2", ko: "2, 3, 2", ja: "2, 3, 2"}
    - {en: "5, 5, 1", ko: "5, 5, 1", ja: "5, 5, 1"}
    right: 2
    why:
      en: All keys share one revision counter, and every put increments it. Only `version` counts the puts to this key.
      ko: >-
        모든 키가 리비전 카운터 하나를 공유하므로 어느 키에 쓰든 리비전이 증가합니다.
        이 키에 쓴 횟수를 세는 것은 `version` 값뿐입니다.
      ja: リビジョンのカウンターはすべてのキーで共通で、どのキーに書き込んでも増えます。このキーへの書き込み回数を数えるのは`version`だけです。
  type: etcdctl put /test/piyo piyo
  goals:
  - text:
      en: Write `/test/piyo2` and `/test/piyo3`
      ko: "`/test/piyo2`, `/test/piyo3` 키에 쓰기"
      ja: "`/test/piyo2`と`/test/piyo3`に書き込む"
    cel: key("/test/piyo2") != null && key("/test/piyo3") != null
    unmet:
      en: At least one of the two keys does not exist.
      ko: 둘 중 적어도 하나의 키가 없습니다.
      ja: 少なくとも一方のキーがありません。
  - text:
      en: Write `/test/piyo` first, and again last with a different value
      ko: "`/test/piyo` 키에 맨 먼저 쓰고, 맨 나중에 다른 값으로 다시 쓰기"
      ja: "`/test/piyo`に最初に書き込み、最後に別の値で上書きする"
    cel: >-
      key("/test/piyo").create_revision < key("/test/piyo2").create_revision
      && key("/test/piyo").mod_revision > key("/test/piyo2").mod_revision
      && key("/test/piyo").mod_revision > key("/test/piyo3").mod_revision
      && key("/test/piyo").text != key("/test/piyo", key("/test/piyo2").create_revision).text
    unmet:
      en: The first and the last put must write `/test/piyo`, with different values.
      ko: "`/test/piyo` 키에는 맨 처음과 맨 마지막에 써야 합니다. 두 값은 달라야 합니다."
      ja: 最初と最後の書き込みは、`/test/piyo`に別々の値で行う必要があります。
  after:
    en: >-
      `/test/piyo` has `create_revision` {key("/test/piyo").create_revision}, `mod_revision` {key("/test/piyo").mod_revision} and `version` {key("/test/piyo").version}.
      Revisions count changes to the whole store, not to one key.
    ko: >-
      `create_revision`: {key("/test/piyo").create_revision}, `mod_revision`: {key("/test/piyo").mod_revision}, `version`: {key("/test/piyo").version}.
      리비전은 키마다 따로 있지 않고 etcd 전체에 하나입니다.
    ja: >-
      `create_revision`は{key("/test/piyo").create_revision}、`mod_revision`は{key("/test/piyo").mod_revision}、`version`は{key("/test/piyo").version}です。リビジョンはキーごとではなく、etcd全体で1つです。
  hints:
  - en: Run four `etcdctl put` commands in the given order.
    ko: "`etcdctl put` 명령을 주어진 순서대로 4회 실행하세요."
    ja: "`etcdctl put`を指定の順序で4回実行してください。"
  - en: "`etcdctl get /test/piyo -w fields` shows all three numbers."
    ko: "`etcdctl get /test/piyo -w fields` 명령으로 세 값을 모두 볼 수 있습니다."
    ja: "`etcdctl get /test/piyo -w fields`で、3個の値をすべて確認できます。"
  - en: "`etcdctl put /test/piyo piyo`, the same for `/test/piyo2` and `/test/piyo3`, then `etcdctl put /test/piyo hoge`"
    ko: "`etcdctl put /test/piyo piyo`, 나머지 두 키도 같은 방법으로, 끝으로 `etcdctl put /test/piyo hoge`"
    ja: "`etcdctl put /test/piyo piyo`、`/test/piyo2`と`/test/piyo3`も同様に、最後に`etcdctl put /test/piyo hoge`"
# 2: read an earlier revision
- text:
    en: etcd keeps earlier values, and `--rev` reads them. Read `/test/piyo` at the revision that created `/test/piyo2`.
    ko: >-
      etcd는 이전 값을 보관하며, `--rev` 플래그로 읽을 수 있습니다.
      `/test/piyo2` 키가 생성된 리비전에서 `/test/piyo` 키를 읽어 보세요.
    ja: etcdは過去の値を保持しており、`--rev`で読み込めます。`/test/piyo2`が作成されたリビジョンで、`/test/piyo`を読み込んでください。
  stage: {view: keys, key: /test/piyo}
  predict:
    question:
      en: >-
        Revision {key("/test/piyo2").create_revision} created `/test/piyo2`.
        What does a read of `/test/piyo` at that revision return?
      ko: >-
        `/test/piyo2` 키는 리비전 {key("/test/piyo2").create_revision}에서 생성되었습니다.
        이 리비전에서 `/test/piyo` 키를 읽으면 무엇이 반환될까요?
      ja: >-
        `/test/piyo2`はリビジョン{key("/test/piyo2").create_revision}で作成されました。このリビジョンで`/test/piyo`を読み込むと、何が返るでしょうか。
    options:
    - {en: Its first value, ko: 처음에 쓴 값, ja: 最初に書いた値}
    - en: "Nothing: the revision belongs to `/test/piyo2`"
      ko: "아무것도 나오지 않음: `/test/piyo2` 키의 리비전이므로"
      ja: "何も返らない: `/test/piyo2`のリビジョンであるため"
    - {en: Its latest value, ko: 가장 나중에 쓴 값, ja: 最後に書いた値}
    - {en: An error, ko: 오류, ja: エラー}
    right: 1
    why:
      en: At that revision, `/test/piyo` had been written only once.
      ko: 이 리비전까지 `/test/piyo` 키에는 한 번만 썼습니다.
      ja: このリビジョンの時点では、`/test/piyo`には1回しか書き込まれていません。
  # accepted output: the old value on its own line or in quotes, or its revision in -w json
  remember:
    then: key("/test/piyo2").create_revision
    seen: >-
      commands.filter(c, ("\n" + c.output).contains("\n" + key("/test/piyo", key("/test/piyo2").create_revision).text + "\n")
      || c.output.contains("\"" + key("/test/piyo", key("/test/piyo2").create_revision).text + "\"")
      || c.output.contains("\"mod_revision\":" + string(key("/test/piyo", key("/test/piyo2").create_revision).mod_revision) + ",")).size()
  goals:
  - text:
      en: Read `/test/piyo` at revision {was.then}
      ko: 리비전 {was.then}의 `/test/piyo` 키 읽기
      ja: リビジョン{was.then}で`/test/piyo`を読み込む
    cel: >-
      commands.filter(c, ("\n" + c.output).contains("\n" + key("/test/piyo", was.then).text + "\n")
      || c.output.contains("\"" + key("/test/piyo", was.then).text + "\"")
      || c.output.contains("\"mod_revision\":" + string(key("/test/piyo", was.then).mod_revision) + ",")).size() > was.seen
    unmet:
      en: No command in this step has printed that value. Without `--rev`, `etcdctl get` reads the latest revision.
      ko: 아직 그 시점의 값을 출력하지 않았습니다. `--rev` 플래그가 없으면 최신 리비전을 읽습니다.
      ja: その時点の値がまだ出力されていません。`--rev`を付けないと、最新のリビジョンを読み込みます。
  after:
    en: A revision identifies a state of the whole store, so you can read any key at it.
    ko: 리비전은 한 시점의 etcd 전체 상태를 가리킵니다. 그래서 어느 키든 그 리비전에서 읽을 수 있습니다.
    ja: リビジョンは、ある時点のetcd全体の状態を指します。そのため、どのキーもそのリビジョンで読み込めます。
  hints:
  - en: The question gives the revision.
    ko: 리비전은 질문에 나와 있습니다.
    ja: リビジョンは質問に書かれています。
  - en: Pass the revision to `etcdctl get` with `--rev`.
    ko: "`etcdctl get` 명령의 `--rev` 플래그에 리비전을 지정하세요."
    ja: "`etcdctl get`の`--rev`にリビジョンを指定してください。"
  - en: "`etcdctl get /test/piyo --rev={was.then}`"
    ko: "`etcdctl get /test/piyo --rev={was.then}`"
    ja: "`etcdctl get /test/piyo --rev={was.then}`"
# 3: two keys, one revision
- text:
    en: >-
      `two.txt` contains a *transaction* that puts `/test/a` and `/test/b`.
      Run it with `etcdctl txn`, then compare the revisions of the two keys.
    ko: >-
      `two.txt` 파일에는 `/test/a`, `/test/b` 키에 쓰는 *트랜잭션*(transaction)이 들어 있습니다.
      `etcdctl txn` 명령으로 실행하고 두 키의 리비전을 비교해 보세요.
    ja: "`two.txt`には、`/test/a`と`/test/b`に書き込む*トランザクション*(transaction)が入っています。`etcdctl txn`で実行し、2個のキーのリビジョンを比較してください。"
  stage: {view: keys, open: ~/two.txt}
  type: etcdctl txn < two.txt
  goals:
  - text:
      en: Write `/test/a` and `/test/b` in one revision
      ko: "`/test/a`, `/test/b` 키를 같은 리비전에 쓰기"
      ja: "`/test/a`と`/test/b`を同じリビジョンで書き込む"
    cel: key("/test/a").mod_revision == key("/test/b").mod_revision
    unmet:
      en: The keys do not exist, or they were written by separate requests.
      ko: 키가 없거나, 서로 다른 요청으로 썼습니다.
      ja: キーが存在しないか、別々のリクエストで書き込まれています。
  after:
    en: >-
      Both keys have `mod_revision` {key("/test/a").mod_revision}.
      A transaction creates one revision, however many keys it writes.
    ko: >-
      두 키의 `mod_revision` 값은 모두 {key("/test/a").mod_revision}입니다.
      트랜잭션은 키를 몇 개 쓰든 리비전을 하나만 만듭니다.
    ja: >-
      どちらのキーも`mod_revision`は{key("/test/a").mod_revision}です。トランザクションは、書き込むキーの数にかかわらずリビジョンを1個だけ作ります。
  hints:
  - en: Two separate puts create two revisions.
    ko: 두 번 나누어 쓰면 리비전도 두 개가 됩니다.
    ja: 2回に分けて書き込むと、リビジョンも2個できます。
  - en: "`etcdctl txn` reads standard input. Use `<` to redirect a file to it."
    ko: "`etcdctl txn` 명령은 표준 입력을 읽습니다. `<` 기호로 파일을 리다이렉션하세요."
    ja: "`etcdctl txn`は標準入力を読み込みます。`<`でファイルをリダイレクトしてください。"
  - en: "`etcdctl txn < two.txt`, then `etcdctl get /test --prefix -w fields`"
    ko: "`etcdctl txn < two.txt`, 그다음 `etcdctl get /test --prefix -w fields`"
    ja: "`etcdctl txn < two.txt`、続けて`etcdctl get /test --prefix -w fields`"
# 4: a new generation
- text:
    en: >-
      `/test/piyo` is at `version` {key("/test/piyo").version}.
      Delete the key and write it again, then check its history in the Keys view.
    ko: >-
      `/test/piyo` 키의 현재 `version` 값은 {key("/test/piyo").version}입니다.
      키를 삭제했다가 다시 쓰고, ‘키’ 보기에서 이력을 확인해 보세요.
    ja: >-
      `/test/piyo`の現在の`version`は{key("/test/piyo").version}です。キーを削除してからもう一度書き込み、「キー」ビューで履歴を確認してください。
  stage: {view: keys, key: /test/piyo}
  remember: {created: key("/test/piyo").create_revision}
  goals:
  - text:
      en: Delete and recreate `/test/piyo`
      ko: "`/test/piyo` 키를 삭제하고 다시 생성"
      ja: "`/test/piyo`を削除して再作成する"
    cel: key("/test/piyo").create_revision > was.created && key("/test/piyo").version == 1
    unmet:
      en: >-
        The key must exist with `version` 1 and a `create_revision` after {was.created}.
        Writing an empty value does not delete a key.
      ko: 키의 `version` 값이 1이고 `create_revision` 값이 {was.created}보다 커야 합니다. 빈 값을 써도 키는 삭제되지 않습니다.
      ja: キーの`version`が1で、`create_revision`が{was.created}より大きい必要があります。空の値を書き込んでも、キーは削除されません。
  after:
    en: >-
      A delete ends the key's *generation*, and the next put starts again at `version` 1. The revision keeps increasing: etcd is now at {revision}.
    ko: >-
      키를 삭제하면 그 *세대*(generation)가 끝나고, 다음에 쓸 때 `version` 값은 1부터 다시 시작합니다.
      리비전은 계속 증가합니다(현재 {revision}).
    ja: キーを削除するとその*世代*(generation)が終わり、次の書き込みで`version`は1から始まります。リビジョンは増え続けます(現在{revision})。
  hints:
  - en: A put to an existing key only increments its `version`.
    ko: 이미 있는 키에 쓰면 `version` 값이 증가할 뿐입니다.
    ja: 既存のキーに書き込んでも、`version`が増えるだけです。
  - en: "`etcdctl del` deletes a key."
    ko: "`etcdctl del` 명령으로 키를 삭제합니다."
    ja: "`etcdctl del`でキーを削除します。"
  - en: "`etcdctl del /test/piyo`, then `etcdctl put /test/piyo fuga`"
    ko: "`etcdctl del /test/piyo`, 그다음 `etcdctl put /test/piyo fuga`"
    ja: "`etcdctl del /test/piyo`、続けて`etcdctl put /test/piyo fuga`"
# 5: compaction
- text:
    en: >-
      History uses disk space.
      A *compaction* at a revision discards every value that was overwritten or deleted up to that revision.
      Compact at a revision after {was.then}, then try to read `/test/piyo` at revision {was.then}.
    ko: >-
      이력은 디스크 공간을 차지합니다. *컴팩션*(compaction)은 지정한 리비전까지 덮어썼거나 삭제한 값을 제거합니다.
      {was.then}보다 큰 리비전에서 컴팩션한 다음, 리비전 {was.then}에서 `/test/piyo` 키를 읽어 보세요.
    ja: 履歴はディスク容量を消費します。*コンパクション*(compaction)は、指定したリビジョンまでに上書きまたは削除された値を破棄します。{was.then}より大きいリビジョンでコンパクションを行い、リビジョン{was.then}で`/test/piyo`を読み込んでみてください。
  stage: {view: keys, key: /test/piyo}
  remember: {keys: 'keys("/test/").size()'}
  goals:
  - text:
      en: Compact past revision {was.then} without deleting any key
      ko: 키를 삭제하지 않고 {was.then}보다 큰 리비전에서 컴팩션
      ja: キーを削除せずに、{was.then}より大きいリビジョンでコンパクションする
    cel: compacted > was.then && keys("/test/").size() == was.keys
    unmet:
      en: >-
        The compacted revision is {compacted} (0 means none). {keys("/test/").size()} of {was.keys} keys exist.
      ko: >-
        마지막 컴팩션 리비전: {compacted}(0: 아직 없음). 남은 키: {was.keys}개 중 {keys("/test/").size()}개.
      ja: >-
        最後のコンパクションのリビジョン: {compacted}(0: まだなし)。残っているキー: {was.keys}個中{keys("/test/").size()}個。
  - text:
      en: Try to read a compacted revision
      ko: 컴팩션된 리비전 읽기 시도
      ja: コンパクション済みのリビジョンの読み込みを試す
    cel: >-
      compacted > was.then && commands.exists(c, c.line.matches("get|watch") && c.output.contains("required revision has been compacted"))
    unmet:
      en: etcd has not rejected a read yet. Use `etcdctl get` with `--rev`.
      ko: 아직 거부된 읽기가 없습니다. `etcdctl get` 명령에 `--rev` 플래그를 사용하세요.
      ja: 拒否された読み込みがまだありません。`etcdctl get`に`--rev`を付けてください。
  after:
    en: >-
      etcd rejects reads before revision {compacted} with `etcdserver: mvcc: required revision has been compacted`.
      You can still read revision {compacted} and later.
    ko: >-
      etcd는 {compacted} 미만 리비전의 읽기를 `etcdserver: mvcc: required revision has been compacted` 오류로 거부합니다.
      리비전 {compacted}부터는 계속 읽을 수 있습니다.
    ja: "etcdは、{compacted}未満のリビジョンの読み込みを`etcdserver: mvcc: required revision has been compacted`で拒否します。リビジョン{compacted}以降は引き続き読み込めます。"
  hints:
  - en: Deleting a key does not remove its history. `etcdctl` has a separate command for that.
    ko: 키를 삭제해도 이력은 남습니다. `etcdctl`에는 이력을 지우는 명령이 따로 있습니다.
    ja: キーを削除しても、履歴は残ります。`etcdctl`には、履歴を消すためのコマンドがあります。
  - en: Give `etcdctl compact` a revision greater than {was.then}.
    ko: "`etcdctl compact` 명령에 {was.then}보다 큰 리비전을 지정하세요."
    ja: "`etcdctl compact`に、{was.then}より大きいリビジョンを指定してください。"
  - en: "`etcdctl compact {revision}`, then `etcdctl get /test/piyo --rev={was.then}`"
    ko: "`etcdctl compact {revision}`, 그다음 `etcdctl get /test/piyo --rev={was.then}`"
    ja: "`etcdctl compact {revision}`、続けて`etcdctl get /test/piyo --rev={was.then}`"
solution:
- - answer: 2
  - etcdctl put /test/piyo piyo
  - etcdctl put /test/piyo2 piyo2
  - etcdctl put /test/piyo3 piyo3
  - etcdctl put /test/piyo hoge
- - answer: 1
  - etcdctl get /test/piyo --rev=3
- - etcdctl txn < two.txt
- - etcdctl del /test/piyo
  - etcdctl put /test/piyo fuga
- - etcdctl compact 8
  - etcdctl get /test/piyo --rev=3
also:
# other values, a loop, JSON output, a piped transaction, and a delete and read by prefix
- - answer: 3
  - for k in piyo piyo2 piyo3; do etcdctl put /test/$k first; done
  - etcdctl put /test/piyo second
  - answer: 2
  - etcdctl get /test/piyo --rev=4 -w json
  - "printf '\\nput /test/b x\\nput /test/a y\\n\\n\\n' | etcdctl txn"
  - etcdctl del /test/piyo --prefix
  - etcdctl put /test/piyo ''
  - etcdctl compact 6
  - etcdctl get --prefix /test --rev=2
refused:
# the second put came too early
- moves:
  - answer: 2
  - etcdctl put /test/piyo piyo
  - etcdctl put /test/piyo hoge
  - etcdctl put /test/piyo2 piyo2
  - etcdctl put /test/piyo3 piyo3
  step: 1
  goal: 2
# no --rev, or a revision at which the key does not have its first value
- moves:
  - answer: 2
  - etcdctl put /test/piyo piyo
  - etcdctl put /test/piyo2 piyo2
  - etcdctl put /test/piyo3 piyo3
  - etcdctl put /test/piyo hoge
  - answer: 3
  - etcdctl get /test/piyo
  - etcdctl get /test/piyo --rev=5
  - etcdctl get /test/piyo --rev=1
  step: 2
  goal: 1
# two commands on one line are still two transactions
- moves:
  - answer: 2
  - etcdctl put /test/piyo piyo
  - etcdctl put /test/piyo2 piyo2
  - etcdctl put /test/piyo3 piyo3
  - etcdctl put /test/piyo hoge
  - answer: 1
  - etcdctl get /test/piyo --rev=3
  - etcdctl put /test/a one && etcdctl put /test/b two
  step: 3
  goal: 1
# writing an empty value does not delete the key
- moves:
  - answer: 2
  - etcdctl put /test/piyo piyo
  - etcdctl put /test/piyo2 piyo2
  - etcdctl put /test/piyo3 piyo3
  - etcdctl put /test/piyo hoge
  - answer: 1
  - etcdctl get /test/piyo --rev=3
  - etcdctl txn < two.txt
  - etcdctl put /test/piyo ''
  - etcdctl put /test/piyo fuga
  step: 4
  goal: 1
# neither defragmentation nor compaction at revision 1 removes history
- moves:
  - answer: 2
  - etcdctl put /test/piyo piyo
  - etcdctl put /test/piyo2 piyo2
  - etcdctl put /test/piyo3 piyo3
  - etcdctl put /test/piyo hoge
  - answer: 1
  - etcdctl get /test/piyo --rev=3
  - etcdctl txn < two.txt
  - etcdctl del /test/piyo
  - etcdctl put /test/piyo fuga
  - etcdctl defrag
  - etcdctl compact 1
  - etcdctl get /test/piyo --rev=3
  step: 5
  goal: 1
