format: 1
id: revisions-challenge
challenge: true
follows: revisions
title: {en: Undo a faulty script, ko: 잘못된 스크립트 되돌리기, ja: スクリプトの誤りを元に戻す}
track: storage
minutes: 5
variables:
- {name: gone, kind: choice, default: database, choices: [database, queue, cache]}
- {name: host, kind: name, default: east-7}
# The releases before the script ran.
- {name: tags, kind: choice, default: c41e 9b07 e5d2, choices: [c41e 9b07 e5d2, 5e80 c41e, 9b07 e5d2 5e80 38af]}
expressions:
  gone-key: key("/app/<<gone>>")
  image: key("/app/image")
  old: >-
    ["/app/<<gone>>", "/app/image"].map(k, size(history(k)) - (key(k) == null ? 0 : 1)).sum()
  lost: >-
    [was.gone, was.image].filter(w, !history(w.key).exists(v, v.text.trim() == w.text)).map(w, w.key)
world: {members: 1, kube: false}
setup:
- etcdctl put /app/<<gone>> localhost; etcdctl put /app/owner sales; etcdctl put /app/<<gone>> <<host>>
- for tag in <<tags>>; do etcdctl put /app/image shop:$tag; done
- etcdctl put /app/port 8080; etcdctl del /app/<<gone>>
- for tag in 70fd a2c9 d613; do etcdctl put /app/image shop:$tag; done
commands:
- etcdctl get KEY --rev=REVISION
- etcdctl put KEY VALUE
- etcdctl compact REVISION
steps:
- title: {en: Your turn, ko: 직접 해 보기, ja: やってみましょう}
  text:
    en: A faulty script deleted `/app/<<gone>>`, and then overwrote `/app/image` several times. Give both keys the values that they had just before the deletion. Then discard their history.
    ko: 잘못된 스크립트가 `/app/<<gone>>` 키를 삭제한 뒤 `/app/image` 키를 여러 번 덮어썼습니다. 두 키를 삭제 직전의 값으로 되돌린 다음, 이력을 버리세요.
    ja: 誤ったスクリプトが`/app/<<gone>>`を削除し、その後`/app/image`を何度か上書きしました。両方のキーを削除直前の値に戻してから、履歴を捨ててください。
  stage: {view: keys, key: /app/<<gone>>}
  remember:
    gone: key("/app/<<gone>>", key("/app/port").mod_revision)
    image: key("/app/image", key("/app/port").mod_revision)
    before: key("/app/port").mod_revision
  goals:
  - text: {en: "`/app/<<gone>>` has its last value again", ko: "`/app/<<gone>>` 키가 마지막 값으로 돌아옴", ja: "`/app/<<gone>>`が最後の値に戻っている"}
    cel: <<gone-key>>.text.trim() == was.gone.text
    now:
      en: '{string(<<gone-key>> == null ? "it does not exist." : <<gone-key>>.text)}'
      ko: '{string(<<gone-key>> == null ? "키가 없습니다." : <<gone-key>>.text)}'
      ja: '{string(<<gone-key>> == null ? "キーがありません。" : <<gone-key>>.text)}'
    show: {view: keys, key: /app/<<gone>>}
  - text: {en: "`/app/image` has its value from just before the deletion", ko: "`/app/image` 키가 삭제 직전의 값으로 돌아옴", ja: "`/app/image`が削除直前の値に戻っている"}
    cel: <<image>>.text.trim() == was.image.text
    now:
      en: '{string(<<image>> == null ? "it does not exist." : <<image>>.text)}'
      ko: '{string(<<image>> == null ? "키가 없습니다." : <<image>>.text)}'
      ja: '{string(<<image>> == null ? "キーがありません。" : <<image>>.text)}'
    show: {view: keys, key: /app/image}
  - text: {en: No earlier value of either key can be read, ko: 두 키의 이전 값을 읽을 수 없음, ja: どちらのキーも以前の値を読み込めない}
    cel: <<old>> == 0
    now:
      en: '{string(<<old>>)} can be read.'
      ko: '{string(<<old>>)}개를 읽을 수 있습니다.'
      ja: '{string(<<old>>)}個を読み込めます。'
  keep:
  - text: {en: etcd still has the two values that you need, ko: 필요한 값 2개가 etcd에 남아 있음, ja: 必要な2つの値がetcdに残っている}
    cel: <<lost>> == []
    lost:
      en: 'A compaction has discarded the value to restore for: {<<lost>>}'
      ko: '되돌릴 값이 컴팩션으로 버려진 키: {<<lost>>}'
      ja: '戻すべき値がコンパクションで捨てられたキー: {<<lost>>}'
  hints:
  - en: All keys share one counter, so a revision in the history of one key is also a moment in that of every other.
    ko: 모든 키가 카운터 하나를 함께 쓰므로, 한 키의 이력에서 찾은 리비전으로 다른 키의 같은 시점도 읽을 수 있습니다.
    ja: すべてのキーが1つのカウンターを共有するため、あるキーの履歴で見つけたリビジョンで、ほかのキーの同じ時点も読み込めます。
  - en: Find the revision of the tombstone. Read both keys at the revision before it, and write those values again. Only then compact, at the latest revision.
    ko: 툼스톤의 리비전을 찾으세요. 그 바로 앞 리비전에서 두 키를 읽고 그 값을 다시 씁니다. 그런 다음에야 최신 리비전에서 컴팩션합니다.
    ja: トゥームストーンのリビジョンを探します。その1つ前のリビジョンで両方のキーを読み込み、その値を書き込み直します。最新のリビジョンでのコンパクションは、その後です。
  - en: "`etcdctl get --prefix /app/ --rev={was.before}` prints every key as it was just before the deletion."
    ko: "`etcdctl get --prefix /app/ --rev={was.before}` 명령은 삭제 직전의 모든 키를 출력합니다."
    ja: "`etcdctl get --prefix /app/ --rev={was.before}`で、削除直前のすべてのキーを表示できます。"
solution:
# The last write before the deletion was that of /app/port.
- - &before REV=$(etcdctl get /app/port -w json | jq '.kvs[0].mod_revision')
  - &gone etcdctl put /app/<<gone>> $(etcdctl get /app/<<gone>> --rev=$REV --print-value-only)
  - etcdctl put /app/image $(etcdctl get /app/image --rev=$REV --print-value-only)
  - &compact etcdctl compact $(etcdctl get /app/image -w json | jq .header.revision)
also:
# Both values, as read in the Keys view, in one transaction.
- moves:
  - printf '\nput /app/<<gone>> <<host>>\nput /app/image shop:%s\n\n\n' $(echo <<tags>> | sed 's/.* //') | etcdctl txn
  - *compact
refused:
# Compacting first discards the values.
- {keep: 1, moves: [*compact]}
# The previous value of /app/image is also the script's.
- {goal: 2, moves: [*before, *gone, "etcdctl put /app/image shop:a2c9"]}
recap:
  points:
  - en: A revision counts the writes to the whole store. It names one moment, at which you can read any key.
    ko: 리비전은 스토어 전체의 쓰기를 셉니다. 리비전 하나가 한 시점을 가리키므로 어떤 키든 그 시점으로 읽을 수 있습니다.
    ja: リビジョンは、ストア全体の書き込みを数えます。1つの時点を指すため、どのキーもその時点で読み込めます。
  - en: A put or a delete adds to the history. Earlier values stay readable.
    ko: 쓰기와 삭제는 이력에 추가될 뿐입니다. 이전 값은 계속 읽을 수 있습니다.
    ja: 書き込みも削除も、履歴に追加されるだけです。以前の値は引き続き読み込めます。
  - en: A compaction discards replaced and deleted values. Kubernetes compacts every five minutes by default, so history is not a backup.
    ko: 컴팩션은 덮어쓰거나 삭제한 값을 버립니다. 쿠버네티스는 기본적으로 5분마다 컴팩션하므로 이력은 백업이 아닙니다.
    ja: コンパクションは、上書きまたは削除された値を捨てます。Kubernetesはデフォルトで5分ごとに実行するため、履歴はバックアップにはなりません。
  commands:
  - etcdctl get KEY -w json
  - etcdctl get KEY --rev=REVISION
