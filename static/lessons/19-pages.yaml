format: 1
id: pages
title:
  en: From value to database page
  ko: 값에서 데이터베이스 페이지까지
  ja: 値からデータベースのページへ
track: operations
minutes: 12
question:
  en: Does an update overwrite the old value on disk?
  ko: 업데이트하면 디스크의 이전 값을 덮어쓸까요?
  ja: 更新すると、ディスク上の古い値は上書きされるのでしょうか。
# The API server's periodic compaction is off, so that old rows stay for as long as the learner needs.
world: {profile: kubeadm, members: 1, nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
setup:
- kubectl create secret generic db --from-literal=password=tangerine42
steps:
# 1: the WAL first, the page later
- text:
    en: >-
      etcd keeps all values in one file, which is divided into *pages* of 4,096 bytes.
      Create a ConfigMap named `small`, and see which page receives it.
    ko: etcd는 모든 값을 파일 하나에 보관하며, 이 파일은 4,096바이트 *페이지*(page)로 나뉩니다. `small` 컨피그맵을 생성하고 어느 페이지에 들어가는지 확인해 보세요.
    ja: etcdはすべての値を1個のファイルに保存します。ファイルは4,096バイトの*ページ*(page)に分かれています。ConfigMap`small`を作成し、どのページに入るか確認してください。
  stage: {view: storage, tab: pages, key: /registry/configmaps/default/small}
  predict:
    question:
      en: When kubectl prints `created`, where is the value certain to be on disk?
      ko: kubectl이 `created`를 출력한 시점에 값은 디스크의 어디에 반드시 있을까요?
      ja: kubectlが`created`と表示した時点で、値はディスクのどこに必ずあるでしょうか。
    options:
    - en: In a page of the database file
      ko: 데이터베이스 파일의 페이지
      ja: データベースファイルのページ
    - en: In the write-ahead log
      ko: WAL(미리 쓰기 로그)
      ja: WAL(先行書き込みログ)
    - en: Nowhere yet; it is only in memory
      ko: 아직 메모리에만 있음
      ja: まだメモリにしかない
    right: 2
    why:
      en: >-
        etcd responds once the entry is in the WAL and applied. It writes pages in batches, up to 100 ms later.
        After a crash, it replays the WAL.
      ko: etcd는 항목을 WAL에 기록하고 반영한 뒤 응답합니다. 페이지는 최대 100 ms 뒤에 모아서 씁니다. 그 사이에 장애가 나면 WAL을 재실행합니다.
      ja: etcdは、エントリをWALに記録して反映した時点で応答します。ページは最大100 ms後にまとめて書き込みます。その間にクラッシュした場合はWALを再実行します。
  type: kubectl create configmap small --from-literal=color=red
  goals:
  - text:
      en: Create the ConfigMap `small`
      ko: "`small` 컨피그맵 생성"
      ja: ConfigMap`small`を作成する
    cel: page("/registry/configmaps/default/small") != null
  after:
    en: >-
      The value was written as a *row* of page {page("/registry/configmaps/default/small").id}.
      It can move, because a commit never changes a page in place.
      It writes a copy, and then switches a meta page (M) to the new tree.
    ko: >-
      값은 {page("/registry/configmaps/default/small").id}번 페이지에 *행*(row)으로 기록되었습니다.
      커밋은 페이지를 제자리에서 고치지 않으므로 행의 위치는 바뀔 수 있습니다. 사본을 쓴 뒤 메타 페이지(M)가 새 트리를 가리키게 합니다.
    ja: 値は、ページ{page("/registry/configmaps/default/small").id}に*行*(row)として書き込まれました。コミットはページをその場で書き換えないため、行は移動することがあります。コピーを書き込んでから、メタページ(M)を新しいツリーに切り替えます。
  hints:
  - en: Any content will do.
    ko: 내용은 무엇이든 좋습니다.
    ja: 内容は何でもかまいません。
  - en: Create it in the `default` namespace.
    ko: "`default` 네임스페이스에 생성하세요."
    ja: "`default`名前空間に作成してください。"
  - en: "`kubectl create configmap small --from-literal=color=red`"
    ko: "`kubectl create configmap small --from-literal=color=red`"
    ja: "`kubectl create configmap small --from-literal=color=red`"
# 2: an update adds a row
- text:
    en: The first revision of `small` is selected. Add a label to the ConfigMap, and watch that row.
    ko: "`small` 컨피그맵의 첫 리비전이 선택되어 있습니다. 컨피그맵에 레이블을 붙이고 이 행을 지켜보세요."
    ja: "`small`の最初のリビジョンを選択しています。ConfigMapにラベルを付けて、この行を観察してください。"
  stage: {view: storage, tab: pages, key: /registry/configmaps/default/small, revision: 'key("/registry/configmaps/default/small").create_revision'}
  predict:
    question:
      en: What does the file contain after the update?
      ko: 업데이트 후 파일에는 무엇이 있을까요?
      ja: 更新後、ファイルには何があるでしょうか。
    options:
    - en: One row, with the label added to it
      ko: 레이블이 추가된 행 1개
      ja: ラベルが追加された行が1個
    - en: The old row, and a row with only the label
      ko: 이전 행과 레이블만 담은 행
      ja: 古い行と、ラベルだけの行
    - en: The old row, and a whole new row
      ko: 이전 행과 완전한 새 행
      ja: 古い行と、全体を含む新しい行
    right: 3
    why:
      en: >-
        The file is indexed by revision, not by key. Each write adds a row with the whole value.
        An index in memory maps keys to their revisions.
      ko: 파일은 키가 아니라 리비전으로 색인됩니다. 쓸 때마다 값 전체를 담은 행이 추가됩니다. 키와 리비전의 대응은 메모리의 인덱스가 관리합니다.
      ja: ファイルの索引はキーではなくリビジョンです。書き込むたびに、値全体を持つ行が追加されます。キーとリビジョンの対応は、メモリ上のインデックスが管理します。
  type: kubectl label configmap small tier=web
  goals:
  - text:
      en: Update `small`
      ko: "`small` 컨피그맵 업데이트"
      ja: "`small`を更新する"
    cel: key("/registry/configmaps/default/small").version > 1 && page("/registry/configmaps/default/small") != null
  after:
    en: >-
      Revision {key("/registry/configmaps/default/small").create_revision} is still stored.
      Revision {key("/registry/configmaps/default/small").mod_revision} is another row, with a value of {key("/registry/configmaps/default/small").size} bytes.
    ko: >-
      리비전 {key("/registry/configmaps/default/small").create_revision}의 행은 그대로 남아 있습니다.
      리비전 {key("/registry/configmaps/default/small").mod_revision}의 값 {key("/registry/configmaps/default/small").size}바이트는 별도의 행입니다.
    ja: リビジョン{key("/registry/configmaps/default/small").create_revision}は残っています。リビジョン{key("/registry/configmaps/default/small").mod_revision}は別の行で、値は{key("/registry/configmaps/default/small").size}バイトです。
  hints:
  - en: Any change to the object is a write.
    ko: 오브젝트를 어떻게 바꾸든 쓰기가 일어납니다.
    ja: オブジェクトをどう変更しても、書き込みになります。
  - en: Use `kubectl label`.
    ko: "`kubectl label` 명령을 사용하세요."
    ja: "`kubectl label`を使ってください。"
  - en: "`kubectl label configmap small tier=web`"
    ko: "`kubectl label configmap small tier=web`"
    ja: "`kubectl label configmap small tier=web`"
# 3: overflow pages
- text:
    en: Create a ConfigMap named `big` that is larger than two pages.
    ko: 페이지 2개보다 큰 `big` 컨피그맵을 생성해 보세요.
    ja: 2ページより大きいConfigMap`big`を作成してください。
  stage: {view: storage, tab: pages, key: /registry/configmaps/default/big}
  predict:
    question:
      en: How is a value stored that does not fit in one page?
      ko: 한 페이지에 들어가지 않는 값은 어떻게 저장될까요?
      ja: 1ページに収まらない値は、どう保存されるでしょうか。
    options:
    - en: As one row, in consecutive pages
      ko: 연속된 페이지에 행 하나로
      ja: 連続したページに、1個の行として
    - en: As several rows, wherever a page is free
      ko: 흩어진 빈 페이지에 여러 행으로
      ja: 散らばった空きページに、複数の行として
    - en: In a file of its own, next to the database
      ko: 데이터베이스 옆의 별도 파일에
      ja: データベースとは別のファイルに
    right: 1
    why:
      en: >-
        The page is extended by *overflow pages*, which must be adjacent.
        If no run of free pages is long enough, the file grows.
      ko: 페이지 뒤에 *오버플로 페이지*(overflow page)가 이어 붙습니다. 충분히 긴 연속된 빈 페이지가 없으면 파일이 커집니다.
      ja: ページの直後に*オーバーフローページ*(overflow page)が続きます。十分な長さの連続した空きページがなければ、ファイルが大きくなります。
  type: seq 3000 > data.txt && kubectl create configmap big --from-file=data.txt
  goals:
  - text:
      en: Store more than 8,192 bytes in `big`
      ko: "`big` 컨피그맵에 8,192바이트 넘게 저장"
      ja: "`big`に8,192バイトを超える値を保存する"
    cel: key("/registry/configmaps/default/big").size > 8192 && page("/registry/configmaps/default/big") != null
    unmet:
      en: "`big` does not exist, or it is too small."
      ko: "`big` 컨피그맵이 없거나 너무 작습니다."
      ja: "`big`が存在しないか、小さすぎます。"
  after:
    en: >-
      The {key("/registry/configmaps/default/big").size} bytes are in page {page("/registry/configmaps/default/big").id} and its {page("/registry/configmaps/default/big").overflow} overflow pages.
    ko: >-
      {key("/registry/configmaps/default/big").size}바이트가 {page("/registry/configmaps/default/big").id}번 페이지와 오버플로 페이지 {page("/registry/configmaps/default/big").overflow}개에 들어 있습니다.
    ja: "{key(\"/registry/configmaps/default/big\").size}バイトが、ページ{page(\"/registry/configmaps/default/big\").id}と、{page(\"/registry/configmaps/default/big\").overflow}個のオーバーフローページに入っています。"
  hints:
  - en: First create a file of more than 8,192 bytes.
    ko: 먼저 8,192바이트보다 큰 파일을 만드세요.
    ja: まず、8,192バイトを超えるファイルを作ってください。
  - en: "`--from-file` puts a file into a ConfigMap. If `big` is too small, delete it first."
    ko: "`--from-file` 플래그로 파일을 컨피그맵에 넣습니다. 이미 만든 `big` 컨피그맵이 너무 작으면 먼저 삭제하세요."
    ja: "`--from-file`でファイルをConfigMapに入れます。作成済みの`big`が小さすぎる場合は、先に削除してください。"
  - en: "`seq 3000 > data.txt && kubectl create configmap big --from-file=data.txt`"
    ko: "`seq 3000 > data.txt && kubectl create configmap big --from-file=data.txt`"
    ja: "`seq 3000 > data.txt && kubectl create configmap big --from-file=data.txt`"
# 4: a deleted value is still in the file
- text:
    en: >-
      The Secret `db` has a password that starts with `tangerine`. Delete the Secret.
      Then search for the password in the database file, `/var/lib/etcd/member/snap/db`.
    ko: "`db` 시크릿에는 `tangerine`으로 시작하는 비밀번호가 있습니다. 시크릿을 삭제한 뒤 데이터베이스 파일(`/var/lib/etcd/member/snap/db`)에서 비밀번호를 찾아보세요."
    ja: Secret`db`には、`tangerine`で始まるパスワードがあります。Secretを削除してから、データベースファイル`/var/lib/etcd/member/snap/db`でパスワードを検索してください。
  stage: {view: storage, tab: pages, key: /registry/secrets/default/db, revision: 'key("/registry/secrets/default/db").mod_revision'}
  predict:
    question:
      en: What does the delete do to the row that holds the password?
      ko: 삭제하면 비밀번호가 든 행은 어떻게 될까요?
      ja: 削除すると、パスワードを持つ行はどうなるでしょうか。
    options:
    - en: It removes the row and frees its page
      ko: 행이 제거되고 페이지가 비워짐
      ja: 行が取り除かれ、ページが解放される
    - en: It overwrites the value with zeros
      ko: 값이 0으로 덮어써짐
      ja: 値がゼロで上書きされる
    - en: Nothing
      ko: 그대로 남음
      ja: そのまま残る
    right: 3
    why:
      en: A delete adds one more row, a *tombstone*. Only compaction removes rows.
      ko: 삭제는 *툼스톤*(tombstone)이라는 행을 하나 더 추가할 뿐입니다. 행을 제거하는 것은 컴팩션입니다.
      ja: 削除は、*トゥームストーン*(tombstone)という行をもう1個追加するだけです。行を取り除くのはコンパクションです。
  type: kubectl delete secret db && grep -ao 'tangerine[0-9]*' /var/lib/etcd/member/snap/db
  goals:
  - text:
      en: Delete the Secret `db`
      ko: "`db` 시크릿 삭제"
      ja: Secret`db`を削除する
    cel: key("/registry/secrets/default/db") == null
  - text:
      en: Then print the password from the file
      ko: 그다음 파일에서 비밀번호 출력
      ja: その後、ファイルからパスワードを表示する
    cel: >-
      key("/registry/secrets/default/db") == null
      && [commands[commands.size() - 1]].all(c, c.line.contains("db") && !c.line.contains("tangerine42") && c.output.contains("tangerine42"))
  after:
    en: >-
      A deleted Secret stays in the file, and in every snapshot of it, at least until the next compaction.
      Protect both as you protect the Secrets, and use encryption at rest.
    ko: 삭제한 시크릿은 적어도 다음 컴팩션까지 파일과 그 스냅샷에 남습니다. 둘 다 시크릿처럼 보호하고 저장 데이터 암호화를 사용하세요.
    ja: 削除したSecretは、少なくとも次のコンパクションまで、ファイルとそのスナップショットに残ります。どちらもSecretと同様に保護し、保存時の暗号化を使ってください。
  hints:
  - en: The file is binary, but the password is stored as plain text.
    ko: 파일은 바이너리지만 비밀번호는 평문으로 저장되어 있습니다.
    ja: ファイルはバイナリですが、パスワードは平文で保存されています。
  - en: "`grep -a` searches a binary file, and `-o` prints only the match."
    ko: "`grep -a` 명령은 바이너리 파일을 검색하고, `-o` 플래그는 일치한 부분만 출력합니다."
    ja: "`grep -a`はバイナリファイルを検索し、`-o`は一致した部分だけを表示します。"
  - en: "`kubectl delete secret db`, then `grep -ao 'tangerine[0-9]*' /var/lib/etcd/member/snap/db`"
    ko: "`kubectl delete secret db`, 그다음 `grep -ao 'tangerine[0-9]*' /var/lib/etcd/member/snap/db`"
    ja: "`kubectl delete secret db`、続けて`grep -ao 'tangerine[0-9]*' /var/lib/etcd/member/snap/db`"
solution:
- - answer: 2
  - kubectl create configmap small --from-literal=color=red
- - answer: 3
  - kubectl label configmap small tier=web
- - answer: 1
  - seq 3000 > data.txt && kubectl create configmap big --from-file=data.txt
- - answer: 3
  - kubectl delete secret db
  - grep -ao 'tangerine[0-9]*' /var/lib/etcd/member/snap/db
also:
# an annotation, a literal, and a search of a snapshot
- - answer: 1
  - kubectl create configmap small
  - answer: 1
  - kubectl annotate configmap small note=x
  - answer: 2
  - kubectl create configmap big --from-literal=a="$(seq 2500)"
  - answer: 1
  - kubectl delete secrets --all
  - etcdctl snapshot save copy.db && strings copy.db | grep tangerine
refused:
# a read is not an update
- moves:
  - answer: 2
  - kubectl create configmap small
  - answer: 3
  - kubectl get configmap small -o yaml
  step: 2
  goal: 1
# the value fits in one page
- moves:
  - answer: 2
  - kubectl create configmap small
  - answer: 3
  - kubectl label configmap small tier=web
  - answer: 1
  - seq 100 > data.txt && kubectl create configmap big --from-file=data.txt
  step: 3
  goal: 1
# the search came before the delete
- moves:
  - answer: 2
  - kubectl create configmap small
  - answer: 3
  - kubectl label configmap small tier=web
  - answer: 1
  - seq 3000 > data.txt && kubectl create configmap big --from-file=data.txt
  - answer: 3
  - grep -ao 'tangerine[0-9]*' /var/lib/etcd/member/snap/db
  - etcdctl get /registry/secrets/default/db --keys-only
  step: 4
  goal: 1
