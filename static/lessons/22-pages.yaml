format: 1
id: pages
title: {en: Database pages, ko: 데이터베이스 페이지, ja: データベースのページ}
track: operations
focused: true
builds_on: [revisions]
teaches: [db-page, quota, free-page, tombstone]
minutes: 5
question:
  en: Does an update overwrite the old value on disk?
  ko: 업데이트하면 디스크의 예전 값을 덮어쓸까요?
  ja: 更新すると、ディスク上の古い値は上書きされる？
world: {profile: kubeadm, members: 1, nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
setup:
- kubectl create secret generic db --from-literal=password=tangerine42
- seq 6000 > products.txt
- {sleep: 1s}
steps:
- title: {en: "Where is a value on disk?", ko: "값은 디스크의 어디에 있을까요?", ja: 値はディスクのどこにあるか}
  text:
    en: etcd keeps all values in one file, which may grow up to its *quota*. Each square is one *db page* of that file, with 4,096 bytes.
    ko: etcd는 모든 값을 파일 하나에 보관하고, 이 파일은 *쿼터*까지 커질 수 있습니다. 사각형 하나가 그 파일의 4,096바이트짜리 *db 페이지* 하나입니다.
    ja: etcdは、すべての値を1つのファイルに保存します。ファイルの上限が*クォータ*です。四角1つが、そのファイルの4,096バイトの*dbページ*1つです。
  stage: {view: storage, tab: pages}
  freeze: true
  keep:
  - &secret
    text: {en: The Secret `db` is unchanged, ko: "`db` 시크릿이 바뀌지 않음", ja: Secret `db`が変更されていない}
    cel: key("/registry/secrets/default/db").version == 1 && key("/registry/secrets/default/db").text.contains("tangerine42")
    lost:
      en: The Secret `db` has been changed or deleted. The last step needs it.
      ko: "`db` 시크릿이 바뀌었거나 삭제되었습니다. 실습 마지막에 필요합니다."
      ja: Secret `db`が変更または削除されました。最後のステップで必要です。
  - &history
    text: {en: etcd has its old revisions, ko: etcd에 이전 리비전이 남아 있음, ja: etcdに古いリビジョンが残っている}
    cel: compacted == 0
    lost:
      en: A compaction has dropped the old revisions, which this lesson looks at.
      ko: 이 실습에서 살펴볼 이전 리비전이 컴팩션으로 사라졌습니다.
      ja: このレッスンで調べる古いリビジョンが、コンパクションで消えました。
  predict:
    question:
      en: How is a value stored that is larger than a page?
      ko: 페이지보다 큰 값은 어떻게 저장될까요?
      ja: ページより大きい値は、どう保存されるでしょうか。
    options:
    - {en: In scattered pages, ko: 흩어진 페이지에 나누어, ja: 散らばったページに分けて}
    - {en: In consecutive pages, ko: 연속된 페이지에, ja: 連続したページに}
    - {en: In a file of its own, ko: 별도의 파일에, ja: 専用のファイルに}
    right: 2
    why:
      en: If no gap is long enough, the file grows.
      ko: 충분히 긴 빈자리가 없으면 파일이 커집니다.
      ja: 十分な長さの空きがなければ、ファイルが大きくなります。
  actions:
  - goal: page("/registry/configmaps/default/big").overflow > 1
    text:
      en: Store the shop's products as the ConfigMap `big`, with `--from-file=products.txt`
      ko: "`--from-file=products.txt` 플래그로 상품 목록을 `big` 컨피그맵에 저장하세요"
      ja: "`--from-file=products.txt`を使い、商品一覧をConfigMap `big`として保存してください"
    hints:
    - en: "`kubectl create configmap big --from-file=products.txt`"
      ko: "`kubectl create configmap big --from-file=products.txt`"
      ja: "`kubectl create configmap big --from-file=products.txt`"
    solution: &create [kubectl create configmap big --from-file=products.txt]
    taps: [{text: {en: Create it, ko: 생성하기, ja: 作成する}, moves: *create}]
  advice:
  - when: key("/registry/configmaps/default/big") != null && key("/registry/configmaps/default/big").size < 8192
    text:
      en: Without `--from-file`, `big` is too small. Delete and recreate it.
      ko: "`--from-file` 플래그가 없으면 `big` 컨피그맵이 너무 작습니다. 삭제하고 다시 만드세요."
      ja: "`--from-file`がないと、`big`が小さすぎます。削除して作り直してください。"
  - when: key("/registry/configmaps/default/big") == null && keys("/registry/configmaps/default/") != []
    text: {en: Name it `big`., ko: "이름을 `big`으로 지정하세요.", ja: 名前は`big`にしてください。}
  evidence: {page: {key: /registry/configmaps/default/big}}
  claims: ['page("/registry/configmaps/default/big").overflow > 1']
  after:
    en: etcd stores the whole value as one *row*. It is in page {page("/registry/configmaps/default/big").id} and the {page("/registry/configmaps/default/big").overflow} *overflow pages* after it.
    ko: etcd는 값 전체를 *행* 하나로 저장합니다. 이 행은 {page("/registry/configmaps/default/big").id}번 페이지와 그 뒤의 *오버플로 페이지* {page("/registry/configmaps/default/big").overflow}개 안에 있습니다.
    ja: etcdは、値全体を1つの*行*として保存します。この行は、ページ{page("/registry/configmaps/default/big").id}と、続く{page("/registry/configmaps/default/big").overflow}個の*オーバーフローページ*の中にあります。
- title: {en: "What does an update overwrite?", ko: "업데이트는 무엇을 덮어쓸까요?", ja: 更新は何を上書きするか}
  text:
    en: Before the update, `big` starts at page {page("/registry/configmaps/default/big").id}.
    ko: 업데이트 전의 `big` 컨피그맵은 {page("/registry/configmaps/default/big").id}번 페이지부터 들어 있습니다.
    ja: 更新前の`big`は、ページ{page("/registry/configmaps/default/big").id}以降に入っています。
  stage: {view: storage, tab: pages}
  freeze: true
  remember:
    page: page("/registry/configmaps/default/big").id
    written: key("/registry/configmaps/default/big").mod_revision
  keep:
  - text: {en: The ConfigMap `big` exists, ko: "`big` 컨피그맵이 있음", ja: ConfigMap `big`が存在する}
    cel: key("/registry/configmaps/default/big") != null
    lost: {en: "`big` has been deleted.", ko: "`big` 컨피그맵이 삭제되었습니다.", ja: "`big`が削除されました。"}
  - *secret
  - *history
  predict:
    question:
      en: You add one label. What does etcd write?
      ko: 레이블을 하나 붙이면 etcd는 무엇을 쓸까요?
      ja: ラベルを1個付けると、etcdは何を書き込むでしょうか。
    options:
    - {en: "The label, into those pages", ko: 그 페이지에 레이블만, ja: そのページにラベルだけ}
    - {en: "The whole value, over those pages", ko: 그 페이지에 값 전체, ja: そのページに値全体}
    - {en: "The whole value, to other pages", ko: 다른 페이지에 값 전체, ja: 別のページに値全体}
    right: 3
    why:
      en: Each revision is a row with the whole value, and the old row is kept.
      ko: 리비전마다 값 전체를 담은 행이 생기고 이전 행도 남습니다.
      ja: リビジョンごとに値全体を持つ行ができ、古い行も残ります。
  actions:
  - goal: key("/registry/configmaps/default/big").mod_revision > was.written && page("/registry/configmaps/default/big") != null
    text: {en: Give `big` any label, ko: "`big` 컨피그맵에 아무 레이블이나 붙이세요", ja: "`big`に好きなラベルを付けてください"}
    hints:
    - en: "`kubectl label configmap big sale=yes`"
      ko: "`kubectl label configmap big sale=yes`"
      ja: "`kubectl label configmap big sale=yes`"
    solution: &label [kubectl label configmap big sale=yes]
    taps: [{text: {en: Label it, ko: 레이블 붙이기, ja: ラベルを付ける}, moves: *label}]
  - find: {page: {key: /registry/configmaps/default/big}}
    text:
      en: Select a page that holds the new revision
      ko: 새 리비전이 든 페이지를 선택하세요
      ja: 新しいリビジョンが入っているページを選択してください
    caption:
      en: Which page holds the new revision?
      ko: 새 리비전은 어느 페이지에 있을까요?
      ja: 新しいリビジョンは、どのページにあるでしょうか。
    hints:
    - en: Look for a new run of pages, near the end of the file.
      ko: 파일 끝부분에 새로 생긴 연속된 페이지를 찾으세요.
      ja: ファイルの末尾近くに新しくできた、連続するページを探してください。
    wrong:
    - find: {page: "{was.page}"}
      why:
        en: "`big` started here before the update. The update did not write to this page."
        ko: 업데이트 전에 `big` 컨피그맵이 시작되던 페이지입니다. 업데이트는 이 페이지에 쓰지 않았습니다.
        ja: 更新前の`big`の先頭ページです。更新では、このページに書き込んでいません。
    - find: [{page: 0}, {page: 1}]
      why:
        en: A meta page only says where the data starts. It holds no values.
        ko: 메타 페이지는 데이터가 시작되는 위치만 가리킵니다. 값은 들어 있지 않습니다.
        ja: メタページは、データの起点を示すだけです。値は入っていません。
  claims: ['size(history("/registry/configmaps/default/big")) > 1']
  after:
    en: etcd never changes a page of data in place. It writes a copy, and the original becomes a *free page*, for later writes.
    ko: etcd는 데이터가 든 페이지를 그 자리에서 고치지 않습니다. 사본을 쓰고, 원래 페이지는 나중에 다시 쓸 *빈 페이지*가 됩니다.
    ja: etcdは、データのページをその場で書き換えません。コピーを書き込み、元のページは後で再利用する*空きページ*になります。
- title: {en: "Is a deleted Secret gone?", ko: "삭제한 시크릿은 사라질까요?", ja: 削除したSecretは消えるか}
  text:
    en: The selected page holds the Secret `db`. Its password starts with `tangerine`.
    ko: 선택된 페이지에 `db` 시크릿이 들어 있습니다. 비밀번호는 `tangerine` 문자열로 시작합니다.
    ja: 選択中のページに、Secret `db`が入っています。パスワードは`tangerine`で始まります。
  stage: {view: storage, tab: pages, key: /registry/secrets/default/db, revision: key("/registry/secrets/default/db").mod_revision}
  freeze: true
  remember:
    row: key("/registry/secrets/default/db").mod_revision
  keep: [*history]
  predict:
    question: {en: "What does a delete do to its row?", ko: "삭제하면 이 행은 어떻게 될까요?", ja: 削除すると、この行はどうなるでしょうか。}
    options:
    - {en: Keeps it, ko: 그대로 남음, ja: そのまま残る}
    - {en: Removes it, ko: 제거됨, ja: 取り除かれる}
    - {en: Fills it with zeros, ko: 0으로 채워짐, ja: ゼロで上書きされる}
    right: 1
    why:
      en: A delete only adds a row that marks the key as deleted, a *tombstone*.
      ko: 삭제는 키가 삭제되었다고 표시하는 행인 *툼스톤*(tombstone)을 추가할 뿐입니다.
      ja: 削除は、キーが削除されたことを示す行である*トゥームストーン*(tombstone)を追加するだけです。
  actions:
  - goal: key("/registry/secrets/default/db") == null
    text: {en: Delete the Secret `db`, ko: "`db` 시크릿을 삭제하세요", ja: Secret `db`を削除してください}
    hints:
    - {en: "`kubectl delete secret db`", ko: "`kubectl delete secret db`", ja: "`kubectl delete secret db`"}
    solution: &delete [kubectl delete secret db]
    taps: [{text: {en: Delete it, ko: 삭제하기, ja: 削除する}, moves: *delete}]
  - run: strings /var/lib/etcd/member/snap/db | grep tangerine
    text:
      en: Search the file itself. `strings` prints the text in it.
      ko: 파일을 직접 검색하세요. `strings` 명령은 파일 속의 텍스트를 출력합니다.
      ja: ファイルを直接検索してください。`strings`は、ファイル内のテキストを表示します。
  - enter: '"tangerine42"'
    text: {en: What is the password?, ko: 비밀번호는 무엇인가요?, ja: パスワードは何ですか。}
    hints:
    - {en: It ends in two digits., ko: 숫자 두 자리로 끝납니다., ja: 末尾は2桁の数字です。}
    wrong:
    - enter: '"tangerine"'
      why: {en: That is only its beginning., ko: 비밀번호의 앞부분일 뿐입니다., ja: それは先頭の部分だけです。}
  claims: ['key("/registry/secrets/default/db", was.row).text.contains("tangerine42")']
  evidence: {page: {key: /registry/secrets/default/db, revision: "{was.row}"}}
  after:
    en: The password stays in the file and its backups, at least until a compaction. Use encryption at rest.
    ko: 비밀번호는 적어도 컴팩션 전까지 파일과 그 백업에 남습니다. 저장 데이터 암호화를 사용하세요.
    ja: パスワードは、少なくともコンパクションまでは、ファイルとそのバックアップに残ります。保存時の暗号化を使ってください。
refused:
- {step: 1, goal: 1, moves: [kubectl create configmap big]}
- {step: 1, goal: 1, moves: [kubectl create configmap bgi --from-file=products.txt]}
