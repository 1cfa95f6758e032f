format: 1
id: no-space
title:
  en: The cluster rejects writes
  ko: 쓰기를 거부하는 클러스터
  ja: クラスターが書き込みを拒否する
track: incidents
minutes: 12
question:
  en: Reads work, but nothing can be created or changed. Can you restore writes without losing data?
  ko: 읽기는 되지만 아무것도 생성하거나 변경할 수 없습니다. 데이터를 잃지 않고 쓰기를 되살릴 수 있을까요?
  ja: 読み込みはできますが、作成も変更もできません。データを失わずに、書き込みを復旧できるでしょうか。
world: {profile: kubeadm, nodes: 0, controllers: false, etcd_flags: --quota-backend-bytes=2000000}
# A large object is updated until the database exceeds its quota.
setup:
- kubectl create configmap orders --from-literal=count=1284
- seq 12000 > /tmp/report && kubectl create configmap report --from-file=/tmp/report && rm /tmp/report
- i=0; while kubectl label configmap report run=$((i += 1)) --overwrite; do sleep 0.2; done; true
steps:
# 1: the symptom
- text:
    en: >-
      Deployments have been failing since a reporting job ran last night. Try to create a ConfigMap named `check`.
      Then ask etcd what is wrong.
    ko: 어젯밤 보고서 작업이 실행된 뒤로 배포가 실패합니다. `check` 컨피그맵을 생성해 보세요. 그다음 etcd의 상태를 조회해 원인을 알아보세요.
    ja: 昨夜レポートのジョブが動いてから、デプロイが失敗しています。ConfigMap`check`を作成してみてください。次に、etcdの状態を調べてください。
  stage: {view: overview}
  type: kubectl create configmap check
  fails: true
  goals:
  - text:
      en: Reproduce the failed write
      ko: 쓰기 실패 재현
      ja: 書き込みの失敗を再現する
    cel: requests.exists(r, r.verb != "GET" && r.code >= 500)
  - text:
      en: Get etcd to name the problem
      ko: etcd에서 문제의 이름 확인
      ja: etcdから問題の名前を得る
    cel: commands.exists(c, c.line.matches("etcdctl|curl") && c.output.contains("NOSPACE"))
  hints:
  - en: The error comes from etcd, not from the API server.
    ko: 오류는 API 서버가 아니라 etcd에서 나온 것입니다.
    ja: エラーはAPIサーバーではなく、etcdが返しています。
  - en: etcd reports its alarms in its endpoint status.
    ko: etcd는 엔드포인트 상태에 알람을 표시합니다.
    ja: etcdは、エンドポイントの状態にアラームを表示します。
  - en: "`etcdctl alarm list`, or `etcdctl endpoint status --cluster -w table`"
    ko: "`etcdctl alarm list` 또는 `etcdctl endpoint status --cluster -w table`"
    ja: "`etcdctl alarm list`または`etcdctl endpoint status --cluster -w table`"
# 2: the repair
- text:
    en: >-
      Repair the cluster. All three members must have space again, and the ConfigMap `orders` must keep its data.
      To prove the repair, create `check`.
    ko: 클러스터를 복구하세요. 세 멤버 모두에 여유 공간이 있어야 하고 `orders` 컨피그맵의 데이터는 유지되어야 합니다. 복구를 검증하려면 `check` 컨피그맵을 생성하세요.
    ja: クラスターを復旧してください。3台すべてに空きが必要で、ConfigMap`orders`のデータは残す必要があります。復旧の確認として、`check`を作成してください。
  stage: {view: storage, tab: space}
  goals:
  - text:
      en: Bring every member below 80% of its quota
      ko: 모든 멤버를 쿼터의 80% 미만으로
      ja: すべてのメンバーをクォータの80%未満にする
    cel: members.all(m, m.role != "stopped" && (m.quota == 0 || m.db_size * 5 < m.quota * 4))
    unmet:
      en: The files have {format_size(members[0].db_size)}, {format_size(members[1].db_size)} and {format_size(members[2].db_size)}.
      ko: 파일 크기는 {format_size(members[0].db_size)}, {format_size(members[1].db_size)}, {format_size(members[2].db_size)}입니다.
      ja: ファイルのサイズは{format_size(members[0].db_size)}、{format_size(members[1].db_size)}、{format_size(members[2].db_size)}です。
  - text:
      en: Create `check`, with `orders` intact
      ko: "`orders` 컨피그맵을 유지한 채 `check` 컨피그맵 생성"
      ja: "`orders`を残したまま`check`を作成する"
    cel: alarms == [] && object("configmaps", "default", "check") != null && object("configmaps", "default", "orders").data.count == "1284"
    unmet:
      en: An alarm is active, `check` does not exist, or `orders` was lost.
      ko: 알람이 남아 있거나, `check` 컨피그맵이 없거나, `orders` 컨피그맵이 사라졌습니다.
      ja: アラームが残っているか、`check`がないか、`orders`が失われています。
  after:
    en: Old revisions of `report` had filled the file. The alarm stays until it is disarmed, even when there is space again.
    ko: "`report` 컨피그맵의 이전 리비전이 파일을 채우고 있었습니다. 공간이 생겨도 알람은 직접 해제할 때까지 유지됩니다."
    ja: "`report`の古いリビジョンがファイルを埋めていました。空きができても、アラームは解除するまで残ります。"
  hints:
  - en: See how much of the file is current data. The quota applies to the whole file.
    ko: 파일에서 현재 값이 차지하는 비율을 확인하세요. 쿼터는 파일 전체에 적용됩니다.
    ja: ファイルのうち、現在の値がどれだけかを確認してください。クォータはファイル全体に適用されます。
  - en: Drop the old revisions, shrink the file on every member, and then clear the alarm.
    ko: 이전 리비전을 삭제하고, 모든 멤버의 파일을 줄인 뒤, 알람을 해제하세요.
    ja: 古いリビジョンを削除し、全メンバーのファイルを縮めてから、アラームを解除してください。
  - en: "`etcdctl compaction {revision}`, `etcdctl defrag --cluster`, `etcdctl alarm disarm`, `kubectl create configmap check`"
    ko: "`etcdctl compaction {revision}`, `etcdctl defrag --cluster`, `etcdctl alarm disarm`, `kubectl create configmap check`"
    ja: "`etcdctl compaction {revision}`、`etcdctl defrag --cluster`、`etcdctl alarm disarm`、`kubectl create configmap check`"
# 3: the debrief
- text:
    en: Writes work again. For the incident report, explain why deleting the large object would not have been enough.
    ko: 쓰기가 복구되었습니다. 장애 보고서에 적을 수 있도록, 큰 오브젝트를 삭제하는 것만으로는 왜 부족한지 생각해 보세요.
    ja: 書き込みが復旧しました。障害報告のために、大きなオブジェクトの削除だけでは足りない理由を考えてください。
  stage: {view: storage, tab: pages}
  predict:
    question:
      en: What does `kubectl delete configmap report` do to a full database file?
      ko: 가득 찬 데이터베이스 파일에서 `kubectl delete configmap report` 명령은 어떤 효과가 있을까요?
      ja: 一杯になったデータベースファイルで、`kubectl delete configmap report`はどう作用するでしょうか。
    options:
    - en: It adds a row and frees nothing
      ko: 행이 추가될 뿐 아무것도 비워지지 않음
      ja: 行が増えるだけで、何も解放されない
    - en: It frees the object's pages, but the alarm remains
      ko: 페이지는 비워지지만 알람이 남음
      ja: ページは解放されるが、アラームが残る
    - en: Nothing, because the alarm also blocks deletes
      ko: 알람이 삭제도 막으므로 효과 없음
      ja: アラームが削除も止めるため、何も起きない
    right: 1
    why:
      en: >-
        etcd allows deletes under NOSPACE, but a delete only adds a tombstone.
        Compaction frees the pages, and defragmentation shrinks the file.
      ko: NOSPACE 알람 중에도 삭제는 가능하지만 툼스톤이 추가될 뿐입니다. 페이지를 비우는 것은 컴팩션이고, 파일을 줄이는 것은 조각 모음입니다.
      ja: NOSPACE中も削除はできますが、トゥームストーンが追加されるだけです。ページを解放するのはコンパクション、ファイルを縮めるのはデフラグメンテーションです。
  after:
    en: >-
      Alert on `etcd_mvcc_db_total_size_in_bytes` well before it reaches `etcd_server_quota_backend_bytes`, and fix the client that rewrites large objects.
    ko: >-
      `etcd_mvcc_db_total_size_in_bytes` 메트릭이 `etcd_server_quota_backend_bytes` 값에 이르기 훨씬 전에 경보를 울리고, 큰 오브젝트를 반복해서 쓰는 클라이언트를 고치세요.
    ja: "`etcd_mvcc_db_total_size_in_bytes`が`etcd_server_quota_backend_bytes`に達する十分前に通知し、大きなオブジェクトを繰り返し書き込むクライアントを修正してください。"
solution:
- - kubectl create configmap check
  - etcdctl alarm list
- - etcdctl compaction --physical $(etcdctl endpoint status -w json | jq '.[0].Status.header.revision')
  - etcdctl defrag --cluster
  - etcdctl alarm disarm
  - kubectl create configmap check
- - answer: 1
  - continue
also:
# raise the quota instead
- - kubectl label configmap orders a=b
  - etcdctl endpoint status --cluster
  - for f in /etc/kubernetes/manifests/etcd*.yaml; do sed -i 's/quota-backend-bytes=2000000/quota-backend-bytes=8000000/' $f; sleep 6; done
  - etcdctl alarm disarm
  - kubectl create configmap check
  - answer: 2
  - continue
refused:
# the alarm returns with the next write
- moves:
  - kubectl create configmap check
  - etcdctl alarm list
  - etcdctl alarm disarm
  - kubectl create configmap check
  step: 2
  goal: 1
# defragmentation is per member
- moves:
  - kubectl create configmap check
  - etcdctl alarm list
  - etcdctl compaction --physical $(etcdctl endpoint status -w json | jq '.[0].Status.header.revision')
  - etcdctl defrag
  step: 2
  goal: 1
# the alarm does not clear itself
- moves:
  - kubectl create configmap check
  - etcdctl alarm list
  - etcdctl compaction --physical $(etcdctl endpoint status -w json | jq '.[0].Status.header.revision')
  - etcdctl defrag --cluster
  - kubectl create configmap check
  step: 2
  goal: 2
