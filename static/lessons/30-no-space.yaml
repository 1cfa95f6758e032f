format: 1
id: no-space
title: {en: The cluster rejects writes, ko: 쓰기를 거부하는 클러스터, ja: クラスターが書き込みを拒否する}
track: incidents
minutes: 8
question:
  en: Reads work, but nothing can be created or changed. Can you restore writes without losing data?
  ko: 읽기는 되지만 아무것도 생성하거나 변경할 수 없습니다. 데이터를 잃지 않고 쓰기를 되살릴 수 있을까요?
  ja: 読み込みはできますが、作成も変更もできません。データを失わずに、書き込みを復旧できるでしょうか。
world: {nodes: 0, controllers: false, etcd_flags: --quota-backend-bytes=2000000, apiserver_flags: --etcd-compaction-interval=0}
# One object is updated until the database exceeds its quota. Another is larger, but is written once.
setup:
- kubectl create configmap orders --from-literal=count=1284
- seq 20000 > /tmp/data && kubectl create configmap catalog --from-file=/tmp/data
- seq 12000 > /tmp/data && kubectl create configmap report --from-file=/tmp/data && rm /tmp/data
- i=0; while kubectl label configmap report run=$((i += 1)) --overwrite; do sleep 0.2; done; true
steps:
- title: {en: "Who rejects the write?", ko: "누가 쓰기를 거부할까요?", ja: どこで拒否されるか}
  text:
    en: Nobody has been able to deploy anything since last night.
    ko: 어젯밤부터 아무도 배포를 하지 못하고 있습니다.
    ja: 昨夜から、誰もデプロイできていません。
  stage: {view: overview}
  actions:
  - run: kubectl get configmap orders
  - run: kubectl create configmap check
    fails: true
  - find: {phase: store}
    text: {en: Select the phase that rejects the write, ko: 쓰기를 거부한 단계를 선택하세요, ja: 書き込みを拒否したフェーズを選択してください}
    hints:
    - en: The entry was committed, so look after Replicate.
      ko: 로그 항목은 커밋되었으므로 ‘복제’ 단계 다음을 보세요.
      ja: エントリはコミットされています。「複製」より後を見てください。
  after:
    en: A member's database file reached its *quota*. That raised an *alarm*, and now the whole cluster accepts only reads and deletes.
    ko: 한 멤버의 데이터베이스 파일이 *쿼터*에 도달해 *알람*이 발생했습니다. 이제 클러스터 전체가 읽기와 삭제만 받습니다.
    ja: あるメンバーのデータベースファイルが*クォータ*に達し、*アラーム*が発生しました。現在はクラスター全体が、読み込みと削除しか受け付けません。
- title: {en: "What has filled the file?", ko: "무엇이 파일을 채웠을까요?", ja: ファイルを埋めたもの}
  text:
    en: The quota here is only {format_size(members[0].quota)}, but that is far more than all current objects together.
    ko: 여기서는 쿼터가 {format_size(members[0].quota)}에 불과하지만, 현재 오브젝트를 모두 합친 것보다는 훨씬 큽니다.
    ja: ここでのクォータはわずか{format_size(members[0].quota)}ですが、それでも現在の全オブジェクトの合計よりはるかに大きい値です。
  stage: {view: keys, tab: table, key: /registry/configmaps/default/orders}
  actions:
  - find: {key: /registry/configmaps/default/report}
    text:
      en: Look at the histories in `default/`, and select the ConfigMap that takes the most space in the file
      ko: 같은 네임스페이스의 이력을 살펴보고, 파일에서 공간을 가장 많이 차지하는 컨피그맵을 선택하세요
      ja: 同じ名前空間の履歴を見比べて、ファイルの容量を最も多く使っているConfigMapを選択してください
    hints:
    - en: It is not the largest one. Every revision stores the whole value again.
      ko: 값이 가장 큰 컨피그맵은 아닙니다. 리비전마다 값 전체가 다시 저장됩니다.
      ja: 値が最大のものではありません。リビジョンごとに、値全体が保存し直されます。
  evidence: {key: /registry/configmaps/default/report, revision: '{key("/registry/configmaps/default/report").mod_revision}'}
  after:
    en: '`report` was written {key("/registry/configmaps/default/report").version} times, and nothing has compacted its old revisions.'
    ko: '`report` 컨피그맵은 {key("/registry/configmaps/default/report").version}회 저장되었고, 이전 리비전은 컴팩션되지 않았습니다.'
    ja: '`report`は{key("/registry/configmaps/default/report").version}回書き込まれ、古いリビジョンがコンパクションされていません。'
- title: {en: Make room, ko: 공간 확보하기, ja: 容量を空ける}
  text:
    en: The quota applies to the whole file, on each of the three members.
    ko: 쿼터는 멤버 3개 각각의 파일 전체에 적용됩니다.
    ja: クォータは、3台のメンバーそれぞれのファイル全体に適用されます。
  stage: {view: storage, tab: pages}
  actions:
  - goal: members.all(m, m.role != "stopped" && m.db_size * 2 < m.quota) && ["orders", "catalog", "report"].all(n, key("/registry/configmaps/default/" + n) != null)
    text:
      en: Bring every member's file below half of the quota, and keep every object
      ko: 오브젝트는 모두 남긴 채 모든 멤버의 파일을 쿼터의 절반 미만으로 줄이세요
      ja: オブジェクトをすべて残したまま、全メンバーのファイルをクォータの半分未満にしてください
    unmet:
      en: The files have {format_size(members[0].db_size)}, {format_size(members[1].db_size)} and {format_size(members[2].db_size)}.
      ko: 파일 크기는 {format_size(members[0].db_size)}, {format_size(members[1].db_size)}, {format_size(members[2].db_size)}입니다.
      ja: ファイルのサイズは{format_size(members[0].db_size)}、{format_size(members[1].db_size)}、{format_size(members[2].db_size)}です。
    hints:
    - en: Deleting only adds a tombstone. Drop the old revisions, then shrink the files.
      ko: 삭제는 툼스톤을 추가할 뿐입니다. 이전 리비전을 버린 다음 파일을 줄이세요.
      ja: 削除はトゥームストーンを追加するだけです。古いリビジョンを捨ててから、ファイルを縮めてください。
    - en: Run `etcdctl compaction {revision}`, then `etcdctl defrag --cluster`.
      ko: "`etcdctl compaction {revision}`, `etcdctl defrag --cluster` 명령을 차례로 실행하세요."
      ja: "`etcdctl compaction {revision}`、`etcdctl defrag --cluster`の順に実行してください。"
    solution:
    - etcdctl compaction --physical $(etcdctl endpoint status -w json | jq '.[0].Status.header.revision')
    - etcdctl defrag --cluster
  evidence: {part: sizes}
  after:
    en: Compaction freed the pages, and defragmentation removed them from each file.
    ko: 컴팩션이 페이지를 비웠고, 조각 모음이 각 파일에서 빈 페이지를 없앴습니다.
    ja: コンパクションがページを空け、デフラグが各ファイルから空きページを取り除きました。
- title: {en: "Are writes back?", ko: "이제 쓰기가 될까요?", ja: 書き込みは戻ったか}
  text: {en: Every member has room again., ko: 모든 멤버에 다시 공간이 생겼습니다., ja: すべてのメンバーに空きができました。}
  stage: {view: storage, tab: space}
  actions:
  - goal: alarms == [] && object("configmaps", "default", "check") != null
    text:
      en: Get `kubectl create configmap check` to succeed
      ko: "`kubectl create configmap check` 명령이 성공하게 하세요"
      ja: "`kubectl create configmap check`を成功させてください"
    unmet: {en: "`check` does not exist yet.", ko: "`check` 컨피그맵이 아직 없습니다.", ja: "`check`がまだありません。"}
    hints:
    - {en: etcd does not clear an alarm by itself., ko: etcd는 알람을 스스로 해제하지 않습니다., ja: etcdがアラームを自動で解除することはありません。}
    - en: Run `etcdctl alarm disarm`, and try again.
      ko: "`etcdctl alarm disarm` 명령을 실행하고 다시 시도하세요."
      ja: "`etcdctl alarm disarm`を実行してから、もう一度試してください。"
    solution:
    - etcdctl alarm disarm
    - kubectl create configmap check
  evidence: {output: configmap/check created}
  after:
    en: The alarm stays until you disarm it. To avoid the next one, keep compaction on, fix the client that rewrites `report`, and alert on the file size well before the quota.
    ko: 알람은 해제할 때까지 남습니다. 재발을 막으려면 컴팩션을 켜 두고, `report` 컨피그맵을 계속 다시 쓰는 클라이언트를 고치고, 파일이 쿼터에 가까워지기 전에 경보를 받도록 하세요.
    ja: アラームは、解除するまで残ります。再発を防ぐには、コンパクションを有効にしておき、`report`を書き直し続けるクライアントを修正し、ファイルがクォータに近づく前にアラートを出してください。
refused:
# Defragmentation is per member.
- step: 3
  goal: 1
  moves:
  - etcdctl compaction --physical $(etcdctl endpoint status -w json | jq '.[0].Status.header.revision')
  - etcdctl defrag
# The alarm does not clear itself.
- step: 4
  goal: 1
  moves:
  - kubectl create configmap check
