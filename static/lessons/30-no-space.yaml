format: 1
id: no-space
challenge: true
title: {en: The cluster rejects writes, ko: 쓰기를 거부하는 클러스터, ja: クラスターが書き込みを拒否する}
track: incidents
focused: true
builds_on: [compaction]
minutes: 10
question:
  en: Reads work, but nothing can be created or changed. Can you restore writes without losing data?
  ko: 읽기는 되지만 아무것도 생성하거나 변경할 수 없습니다. 데이터를 잃지 않고 쓰기를 되살릴 수 있을까요?
  ja: 読み込めるのに、作成も変更もできない。データを失わずに復旧できる？
variables:
- {name: culprit, kind: choice, default: report, choices: [report, ledger, stock]}
expressions:
  open: alarms == [] && leader != "" && apiservers[0].ready
  created: changes.exists(c, c.type == "create" && c.key.startsWith("/registry/configmaps/") && c.writer != "etcdctl")
  risky: members.filter(m, m.role == "stopped" || m.db_size * 2 >= m.quota)
  lost: >-
    was.configmaps.filter(c, !readable("/registry/configmaps/default/" + c.metadata.name)
    || !has(object("configmaps", "default", c.metadata.name).data)
    || object("configmaps", "default", c.metadata.name).data != c.data).map(c, c.metadata.name)
world: {nodes: 0, controllers: false, etcd_flags: --quota-backend-bytes=2000000, apiserver_flags: --etcd-compaction-interval=0}
# One object is updated until the database exceeds its quota. Another is larger, but is written once.
setup:
- seq 27000 > /tmp/data && kubectl create configmap catalog --from-file=/tmp/data
- seq 12000 > /tmp/data && for name in ledger report stock; do kubectl create configmap $name --from-file=/tmp/data; done; rm /tmp/data
- i=0; while kubectl label configmap <<culprit>> run=$((i += 1)) --overwrite; do sleep 0.2; done; true
steps:
- title: {en: The report, ko: 장애 신고, ja: 障害の報告}
  text:
    en: “Nobody has been able to deploy since last night. `kubectl get` works, but even `kubectl create configmap check` fails. We need everything that is in the cluster.”
    ko: “어젯밤부터 아무도 배포를 못 하고 있습니다. `kubectl get` 명령은 되는데 `kubectl create configmap check` 명령조차 실패합니다. 클러스터에 있는 것은 모두 필요합니다.”
    ja: 「昨夜から誰もデプロイできません。`kubectl get`は動きますが、`kubectl create configmap check`さえ失敗します。クラスターにあるものは、すべて必要です。」
  stage: {view: overview, tab: keys, key: /registry/configmaps/default/}
  remember:
    configmaps: objects("configmaps", "default")
    reporters: membership.filter(m, m.alarms != [])
  goals:
  - text:
      en: Which etcd member reported the problem? Enter its ID. If several did, enter any one.
      ko: 어느 etcd 멤버가 문제를 보고했을까요? 멤버 ID를 입력하세요. 여럿이면 하나만 입력하세요.
      ja: 問題を報告したetcdメンバーはどれでしょうか。メンバーIDを入力してください。複数ある場合は、どれか1つで構いません。
    enter: was.reporters.map(m, m.id) + was.reporters.map(m, m.decimal_id) + was.reporters.map(m, "memberID:" + m.decimal_id)
    wrong:
    - enter: '["m1", "m2", "m3"]'
      why:
        en: That is a name. `etcdctl alarm list` shows an ID.
        ko: 그것은 이름입니다. ID는 `etcdctl alarm list` 명령에 나옵니다.
        ja: それは名前です。IDは`etcdctl alarm list`に表示されます。
    - enter: '["NOSPACE", "alarm:NOSPACE"]'
      why:
        en: That is the name of the alarm. `etcdctl alarm list` also shows who raised it.
        ko: 이 값은 알람의 이름입니다. 알람을 발생시킨 멤버는 `etcdctl alarm list` 출력에 있습니다.
        ja: それはアラームの名前です。発生させたメンバーは、`etcdctl alarm list`で確認できます。
  - text:
      en: Which object contributed most to the outage? Enter its name.
      ko: 장애의 가장 큰 원인이 된 오브젝트는 무엇일까요? 그 이름을 입력하세요.
      ja: 障害の最大の要因になったオブジェクトはどれでしょうか。その名前を入力してください。
    enter: '["<<culprit>>", "default/<<culprit>>", "configmap/<<culprit>>", "cm/<<culprit>>", "/registry/configmaps/default/<<culprit>>"]'
    wrong:
    - enter: '["catalog", "default/catalog", "configmap/catalog", "/registry/configmaps/default/catalog"]'
      why:
        en: That is the largest object, but it was written only once.
        ko: 가장 큰 오브젝트이지만 한 번만 저장되었습니다.
        ja: 最大のオブジェクトですが、書き込みは1回だけです。
    unmet:
      en: Compare the revisions in the picture. Which object was still being written?
      ko: 그림의 리비전을 비교하세요. 마지막까지 쓰이던 오브젝트는 무엇인가요?
      ja: 図のリビジョンを比べてください。最後まで書き込まれていたのは、どれでしょうか。
  - text: {en: A new ConfigMap can be created, ko: 새 컨피그맵을 생성할 수 있음, ja: 新しいConfigMapを作成できる}
    cel: <<open>> && <<created>>
    now:
      en: '{string(!<<open>> ? "writes fail." : <<created>> ? "it has worked." : "create one to confirm it.")}'
      ko: '{string(!<<open>> ? "쓰기가 실패합니다." : <<created>> ? "생성에 성공했습니다." : "하나 생성해 확인하세요.")}'
      ja: '{string(!<<open>> ? "書き込みが失敗します。" : <<created>> ? "作成に成功しました。" : "1個作成して確認してください。")}'
  - text: {en: The next large deployment will not bring the outage back, ko: 다음 대규모 배포에도 장애가 재발하지 않음, ja: 次の大きなデプロイでも障害が再発しない}
    cel: <<risky>> == []
    now:
      en: '{string(alarms != [] ? "the outage is not over." : "etcd members at risk: " + string(size(<<risky>>)) + " of 3.")}'
      ko: '{string(alarms != [] ? "장애가 계속되고 있습니다." : "위험한 etcd 멤버: 3개 중 " + string(size(<<risky>>)) + "개")}'
      ja: '{string(alarms != [] ? "障害が続いています。" : "危険なetcdメンバー: 3台中" + string(size(<<risky>>)) + "台")}'
  keep:
  - text: {en: No ConfigMap and no etcd member is lost, ko: 컨피그맵과 etcd 멤버가 모두 유지됨, ja: ConfigMapもetcdメンバーも失われていない}
    cel: <<lost>> == [] && size(membership) >= 3
    lost:
      en: '{string(<<lost>> == [] ? "An etcd member has been removed." : "Deleted or changed: " + <<lost>>.join(", "))}'
      ko: '{string(<<lost>> == [] ? "etcd 멤버가 제거되었습니다." : "삭제되었거나 바뀐 컨피그맵: " + <<lost>>.join(", "))}'
      ja: '{string(<<lost>> == [] ? "etcdメンバーが削除されました。" : "削除または変更されたConfigMap: " + <<lost>>.join(", "))}'
  advice:
  - when: <<risky>> != [] && etcd_requests.exists(r, r.command.contains("disarm"))
    text:
      en: A member's file is still too large. Compact, run `etcdctl defrag --cluster`, and then disarm the alarm.
      ko: 아직 파일이 너무 큰 멤버가 있습니다. 컴팩션하고 `etcdctl defrag --cluster` 명령을 실행한 다음 알람을 해제하세요.
      ja: ファイルがまだ大きすぎるメンバーがあります。コンパクションと`etcdctl defrag --cluster`の後で、アラームを解除してください。
  - when: <<risky>> == [] && alarms != [] && commands[size(commands) - 1].status != 0
    text:
      en: There is room now, but the alarm is still on. Run `etcdctl alarm disarm`.
      ko: 공간은 생겼지만 알람이 남아 있습니다. `etcdctl alarm disarm` 명령을 실행하세요.
      ja: 空きはできましたが、アラームが残っています。`etcdctl alarm disarm`を実行してください。
  hints:
  - en: The error of a write comes from etcd. Run `etcdctl alarm list`.
    ko: 쓰기 오류는 etcd에서 온 것입니다. `etcdctl alarm list` 명령을 실행하세요.
    ja: 書き込みのエラーは、etcdが返しています。`etcdctl alarm list`を実行してください。
  - en: A member's database file reached its quota and raised the `NOSPACE` alarm. Now the whole cluster accepts only reads and deletes. The current objects are far smaller than the file.
    ko: 한 멤버의 데이터베이스 파일이 쿼터에 도달해 `NOSPACE` 알람이 발생했습니다. 이제 클러스터 전체가 읽기와 삭제만 받습니다. 현재 오브젝트를 모두 합쳐도 파일보다 훨씬 작습니다.
    ja: あるメンバーのデータベースファイルがクォータに達し、`NOSPACE`アラームが発生しました。クラスター全体が読み込みと削除しか受け付けません。現在のオブジェクトをすべて合わせても、ファイルのサイズには遠く及びません。
  - en: Every write stores the whole value again. In the picture, one ConfigMap has a much later revision than the others.
    ko: 쓰기는 매번 값 전체를 다시 저장합니다. 그림에서 컨피그맵 하나만 리비전이 훨씬 큽니다.
    ja: 書き込みのたびに、値全体が保存されます。図では、1つのConfigMapだけリビジョンがずっと新しくなっています。
  - en: Drop the old revisions, then shrink the file of every member to less than half of the quota. The alarm does not clear itself.
    ko: 이전 리비전을 버린 다음 모든 멤버의 파일을 쿼터의 절반 미만으로 줄이세요. 알람은 저절로 해제되지 않습니다.
    ja: 古いリビジョンを破棄してから、全メンバーのファイルをクォータの半分未満に縮めてください。アラームは自動では解除されません。
  - en: |-
      Run these in order, and then create a ConfigMap:
      `etcdctl compact {key("/registry/configmaps/default/<<culprit>>").mod_revision}`
      `etcdctl defrag --cluster`
      `etcdctl alarm disarm`
    ko: |-
      다음 명령을 차례로 실행한 뒤 컨피그맵을 생성하세요.
      `etcdctl compact {key("/registry/configmaps/default/<<culprit>>").mod_revision}`
      `etcdctl defrag --cluster`
      `etcdctl alarm disarm`
    ja: |-
      次のコマンドを順に実行し、ConfigMapを作成してください。
      `etcdctl compact {key("/registry/configmaps/default/<<culprit>>").mod_revision}`
      `etcdctl defrag --cluster`
      `etcdctl alarm disarm`
solution:
- - etcdctl endpoint status --cluster -w table
  - etcdctl get /registry/configmaps/ --prefix --keys-only -w fields | grep -E '"(Key|Version)"'
  - &compact etcdctl compaction --physical $(etcdctl endpoint status -w json | jq '.[0].Status.header.revision')
  - etcdctl defrag --cluster
  - etcdctl alarm disarm
  - kubectl create configmap check
also:
# Compact up to the object's last write, and defragment one member at a time.
- moves:
  - etcdctl compact $(kubectl get configmap <<culprit>> -o jsonpath='{.metadata.resourceVersion}')
  - sleep: 2s
  - for port in 22379 32379 2379; do etcdctl defrag --endpoints 127.0.0.1:$port; done
  - etcdctl alarm disarm
  - kubectl create configmap hello
# The ID as `etcdctl alarm list` prints it. The key's `version` survives the repair.
- moves:
  - etcdctl alarm list
  - {enter: "{was.reporters[0].decimal_id}", goal: 1}
  - *compact
  - etcdctl defrag --cluster && etcdctl alarm disarm && kubectl create configmap check
  - etcdctl get /registry/configmaps/ --prefix --keys-only -w fields | grep -E '"(Key|Version)"'
refused:
# Overview shows this word after any failed write.
- {goal: 1, moves: [{enter: NOSPACE, goal: 1}]}
# Deleting the object loses it, and frees nothing.
- {keep: 1, moves: [kubectl delete configmap <<culprit>>]}
# The files are still full, so the next write raises the alarm again.
- {goal: 3, moves: [etcdctl alarm disarm, kubectl create configmap check]}
# Defragmentation is per member.
- {goal: 3, moves: [*compact, etcdctl defrag, etcdctl alarm disarm, kubectl create configmap check]}
# The alarm does not clear itself.
- {goal: 3, moves: [*compact, etcdctl defrag --cluster, kubectl create configmap check]}
recap:
  points:
  - en: One ConfigMap was rewritten again and again while kube-apiserver's compaction was off. Its old revisions filled etcd's quota, which raised the `NOSPACE` alarm.
    ko: kube-apiserver의 컴팩션이 꺼진 상태에서 컨피그맵 하나가 계속 다시 쓰였습니다. 이전 리비전이 etcd의 쿼터를 채워 `NOSPACE` 알람이 발생했습니다.
    ja: kube-apiserverのコンパクションが無効なまま、1個のConfigMapが繰り返し書き込まれました。古いリビジョンがetcdのクォータを使い切り、`NOSPACE`アラームが発生しました。
  - en: Compact, defragment every member, and then disarm the alarm. Deleting an object frees nothing until a compaction.
    ko: 컴팩션하고, 모든 멤버를 조각 모음한 뒤 알람을 해제합니다. 오브젝트를 삭제해도 컴팩션 전에는 공간이 생기지 않습니다.
    ja: コンパクション、全メンバーのデフラグ、アラームの解除の順に行います。オブジェクトを削除しても、コンパクションまでは空きができません。
  - en: To prevent it, do not set `--etcd-compaction-interval=0`, fix the client, and alert on the file size well before the quota.
    ko: 재발을 막으려면 `--etcd-compaction-interval=0` 설정을 없애고, 클라이언트를 고치고, 파일이 쿼터에 가까워지기 전에 알림을 받도록 하세요.
    ja: 再発を防ぐには、`--etcd-compaction-interval=0`の指定をやめ、クライアントを修正し、ファイルがクォータに近づく前にアラートを出してください。
  commands:
  - etcdctl endpoint status --cluster -w table
  - etcdctl compact --physical REVISION
  - etcdctl defrag --cluster
  - etcdctl alarm disarm
