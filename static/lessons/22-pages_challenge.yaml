format: 1
id: pages-challenge
challenge: true
follows: pages
title: {en: Inspect a database file, ko: 데이터베이스 파일 조사하기, ja: データベースファイルを調べる}
track: operations
focused: true
minutes: 5
variables:
- {name: gone, kind: choice, default: deploy, choices: [deploy, monitor, backup]}
- {name: updates, kind: choice, default: "6", choices: ["6", "8", "5"]}
- {name: large, kind: name, default: routes}
expressions:
  page: page("/registry/configmaps/default/<<large>>")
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
- kubectl get secrets
steps:
- title: {en: Your turn, ko: 직접 해 보기, ja: やってみましょう}
  text:
    en: An auditor asks what etcd's file still contains. Three Secrets had tokens that start with `tok-`, and one of them has been deleted. The ConfigMap `<<large>>` has been updated several times.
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
  - text:
      en: The number of a page that holds the current `<<large>>`
      ko: "`<<large>>` 컨피그맵의 현재 값이 든 페이지의 번호"
      ja: 現在の`<<large>>`が入っているページの番号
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
  - en: The current `<<large>>` is in the last long run of pages. Read the Secrets that still exist with `etcdctl get`, and rule out their tokens.
    ko: "`<<large>>` 컨피그맵의 현재 값은 마지막 긴 연속 페이지에 있습니다. 남아 있는 시크릿은 `etcdctl get` 명령으로 읽어 그 토큰을 제외하세요."
    ja: 現在の`<<large>>`は、最後の長い連続ページにあります。残っているSecretを`etcdctl get`で読み込み、そのトークンを除外してください。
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
  - kubectl get secrets
also:
# Any of the value's pages is right.
- moves:
  - grep -ao 'tok-[0-9a-f]*' /var/lib/etcd/member/snap/db
  - {enter: "{<<page>>.id + <<page>>.overflow}", goal: 2}
refused:
# The token of a Secret that still exists.
- {goal: 1, moves: [{enter: "{was.others[0]}", goal: 1}]}
- goal: 2
  moves: [{enter: '{key("/registry/configmaps/default/<<large>>").mod_revision}', goal: 2}]
recap:
  points:
  - en: Every write adds a row with the whole value. Nothing is overwritten in place.
    ko: 쓰기마다 값 전체를 담은 행이 추가됩니다. 제자리에서 덮어쓰지 않습니다.
    ja: 書き込みのたびに、値全体を持つ行が増えます。その場での上書きはありません。
  - en: A deleted Secret stays in the file and its backups. Use encryption at rest, and revoke what it contained.
    ko: 삭제한 시크릿은 파일과 백업에 남습니다. 저장 데이터 암호화를 사용하고, 담겨 있던 자격 증명은 폐기하세요.
    ja: 削除したSecretは、ファイルとバックアップに残ります。保存時の暗号化を使い、中の認証情報は失効させてください。
  - en: The file consists of 4,096-byte pages. A larger value takes consecutive ones.
    ko: 파일은 4,096바이트 페이지로 이루어집니다. 더 큰 값은 연속된 페이지를 차지합니다.
    ja: ファイルは4,096バイトのページでできています。それより大きい値は、連続したページを使います。
  commands:
  - sudo ls -lh /var/lib/etcd/member/snap/db
  - sudo strings /var/lib/etcd/member/snap/db | grep TEXT
