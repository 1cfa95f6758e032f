format: 1
id: pages-challenge
challenge: true
follows: pages
title: {en: Inspect a database file, ko: 데이터베이스 파일 조사하기, ja: データベースファイルを調べる}
track: operations
minutes: 5
variables:
- {name: gone, kind: choice, default: deploy, choices: [deploy, monitor, backup]}
- {name: updates, kind: choice, default: "6", choices: ["6", "8", "5"]}
- {name: large, kind: name, default: routes}
expressions:
  page: page("/registry/configmaps/default/<<large>>")
  rows: size(history("/registry/configmaps/default/<<large>>"))
world: {profile: kubeadm, members: 1, nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
setup:
- for name in backup deploy monitor; do kubectl create secret generic $name --from-literal=token=tok-$(echo $name <<large>> | sha256sum | head -c 8); done
- seq 2000 > data.txt && kubectl create configmap <<large>> --from-file=data.txt && rm data.txt
- for i in $(seq <<updates>>); do kubectl label configmap <<large>> build=$i --overwrite; done
- kubectl delete secret <<gone>>
# Later rows keep the large one out of the last page, which every commit moves.
- for i in $(seq 6); do kubectl create configmap team-$i; done
- {sleep: 1s}
commands:
- strings /var/lib/etcd/member/snap/db | grep TEXT
- etcdctl get KEY | strings
steps:
- title: {en: Your turn, ko: 직접 해 보기, ja: やってみましょう}
  text:
    en: An auditor asks what etcd's file still contains. Three Secrets held tokens that start with `tok-`, and one of them has been deleted. The ConfigMap `<<large>>` has been updated several times.
    ko: 감사 담당자가 etcd 파일에 무엇이 남아 있는지 묻습니다. 시크릿 3개에 `tok-` 문자열로 시작하는 토큰이 있었고, 그중 하나는 삭제되었습니다. `<<large>>` 컨피그맵은 여러 번 업데이트되었습니다.
    ja: 監査担当者から、etcdのファイルに何が残っているかを聞かれました。3個のSecretに`tok-`で始まるトークンがあり、うち1個は削除済みです。ConfigMap `<<large>>`は何度か更新されています。
  stage: {view: storage, tab: pages}
  remember:
    token: '"tok-" + history("/registry/secrets/default/<<gone>>")[0].text.split("tok-")[1].substring(0, 8)'
    others: keys("/registry/secrets/default/").map(k, "tok-" + key(k).text.split("tok-")[1].substring(0, 8))
  goals:
  - text: {en: The whole token of the deleted Secret, ko: 삭제된 시크릿의 토큰 전체, ja: 削除されたSecretのトークン全体}
    enter: was.token
    wrong:
    - enter: was.others
      why:
        en: That token's Secret was not deleted.
        ko: 삭제되지 않은 시크릿의 토큰입니다.
        ja: それは、削除されていないSecretのトークンです。
  - text: {en: "The number of rows that hold a value of `<<large>>`", ko: "`<<large>>` 컨피그맵의 값이 든 행의 수", ja: "`<<large>>`の値を持つ行の数"}
    enter: <<rows>>
    wrong:
    - enter: "1"
      why:
        en: kubectl shows one value, but an update does not replace a row.
        ko: kubectl에는 값이 하나만 보이지만 업데이트는 행을 대체하지 않습니다.
        ja: kubectlに見える値は1個ですが、更新は行を置き換えません。
    - enter: <<rows>> - 1
      why: {en: Count the creation too., ko: 처음 생성한 쓰기도 세어야 합니다., ja: 作成時の書き込みも数えてください。}
  - text: {en: The number of a page that holds its current value, ko: 현재 값이 든 페이지의 번호, ja: 現在の値が入っているページの番号}
    enter: "[0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12].filter(i, i <= <<page>>.overflow).map(i, <<page>>.id + i)"
    wrong:
    - enter: key("/registry/configmaps/default/<<large>>").mod_revision
      why:
        en: That is its revision, which does not say where it is in the file.
        ko: 그 값은 리비전입니다. 파일 안의 위치와는 다릅니다.
        ja: それはリビジョンで、ファイル内の位置ではありません。
  keep:
  - text: {en: "The history and `<<large>>` are kept", ko: "이력과 `<<large>>` 컨피그맵이 유지됨", ja: "履歴と`<<large>>`が残っている"}
    cel: compacted == 0 && key("/registry/configmaps/default/<<large>>") != null
    lost:
      en: A compaction or a delete has removed what the auditor asks about.
      ko: 컴팩션이나 삭제 때문에 조사할 대상이 사라졌습니다.
      ja: コンパクションまたは削除で、調査の対象がなくなりました。
  hints:
  - en: Every write adds a row, and a delete removes none. Search the file, and select pages to see their rows.
    ko: 쓰기마다 행이 추가되고, 삭제해도 행은 없어지지 않습니다. 파일을 검색하고, 페이지를 선택해 행을 확인하세요.
    ja: 書き込みのたびに行が増え、削除しても行は消えません。ファイルを検索し、ページを選択して行を確認してください。
  - en: Rule out the tokens of the Secrets that still exist. The Keys view lists the versions of `<<large>>`. Its current row is in a long run of solid teal pages.
    ko: 아직 있는 시크릿의 토큰은 제외하세요. `<<large>>` 컨피그맵의 버전은 ‘키’ 뷰에 나옵니다. 현재 행은 길게 이어진 페이지 중 청록색으로 채워진 부분에 있습니다.
    ja: まだ存在するSecretのトークンを除外してください。`<<large>>`のバージョンは「キー」ビューで確認できます。現在の行は、長く連続したページのうち青緑で塗られたものにあります。
  - en: |-
      Compare the output of these commands:
      `strings /var/lib/etcd/member/snap/db | grep tok-`
      `etcdctl get /registry/secrets --prefix | strings | grep tok-`
    ko: |-
      다음 두 명령의 결과를 비교하세요.
      `strings /var/lib/etcd/member/snap/db | grep tok-`
      `etcdctl get /registry/secrets --prefix | strings | grep tok-`
    ja: |-
      次の2つのコマンドの結果を比べてください。
      `strings /var/lib/etcd/member/snap/db | grep tok-`
      `etcdctl get /registry/secrets --prefix | strings | grep tok-`
solution:
- - strings /var/lib/etcd/member/snap/db | grep tok-
  - etcdctl get /registry/secrets --prefix | strings | grep tok-
  - etcdctl get /registry/configmaps/default/<<large>> -w json | jq '.kvs[0].version'
also:
# Any of the value's pages is right.
- moves:
  - grep -ao 'tok-[0-9a-f]*' /var/lib/etcd/member/snap/db
  - {enter: "{<<page>>.id + <<page>>.overflow}", goal: 3}
refused:
# The token of a Secret that still exists.
- {goal: 1, moves: [{enter: "{was.others[0]}", goal: 1}]}
- {goal: 2, moves: [{enter: "1", goal: 2}]}
recap:
  points:
  - en: Every write adds a row with the whole value. Nothing is overwritten in place.
    ko: 쓰기마다 값 전체를 담은 행이 추가됩니다. 제자리에서 덮어쓰지 않습니다.
    ja: 書き込みのたびに、値全体を持つ行が増えます。その場での上書きはありません。
  - en: A deleted Secret stays in the file and its backups. Use encryption at rest, and revoke what it held.
    ko: 삭제한 시크릿은 파일과 백업에 남습니다. 저장 데이터 암호화를 사용하고, 담겨 있던 자격 증명은 폐기하세요.
    ja: 削除したSecretは、ファイルとバックアップに残ります。保存時の暗号化を使い、中の認証情報は失効させてください。
  - en: The file consists of 4,096-byte pages. A larger value takes consecutive ones.
    ko: 파일은 4,096바이트 페이지로 이루어집니다. 더 큰 값은 연속된 페이지를 차지합니다.
    ja: ファイルは4,096バイトのページでできています。それより大きい値は、連続したページを使います。
  commands:
  - sudo ls -lh /var/lib/etcd/member/snap/db
  - sudo strings /var/lib/etcd/member/snap/db | grep TEXT
