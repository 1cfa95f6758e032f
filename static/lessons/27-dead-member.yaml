format: 1
id: dead-member
title:
  en: An etcd member does not come back
  ko: 돌아오지 않는 etcd 멤버
  ja: etcdのメンバーが復帰しない
track: incidents
minutes: 15
question:
  en: After a disk was replaced, one member keeps exiting. Can you get back to three healthy members?
  ko: 디스크를 교체한 뒤 멤버 하나가 계속 종료됩니다. 정상 멤버 3개로 되돌릴 수 있을까요?
  ja: ディスクの交換後、メンバーが1台、終了を繰り返しています。正常な3台に戻せるでしょうか。
world: {profile: kubeadm, nodes: 0, controllers: false}
# m3 restarts with an empty data directory.
setup:
- kubectl create configmap orders --from-literal=count=1284
- {fault: crash, member: m3}
- rm -rf /var/lib/etcd-3/member
- sleep: 6s
- {fault: restart, member: m3}
- sleep: 2s
steps:
# 1: the symptom
- text:
    en: >-
      Kubernetes works, but monitoring reports an unhealthy etcd endpoint.
      Find out which one, and read why its process exits. The logs are in `/var/log`.
    ko: 쿠버네티스는 동작하지만 모니터링에서 비정상 etcd 엔드포인트가 보고되었습니다. 어느 엔드포인트인지 찾고 프로세스가 종료되는 이유를 확인하세요. 로그는 `/var/log` 디렉터리에 있습니다.
    ja: Kubernetesは動いていますが、監視が異常なetcdエンドポイントを報告しています。どのエンドポイントかを調べ、プロセスが終了する理由を確認してください。ログは`/var/log`にあります。
  stage: {view: raft}
  type: etcdctl endpoint health --cluster
  fails: true
  goals:
  - text:
      en: Print the error with which the member exits
      ko: 멤버가 종료될 때의 오류 출력
      ja: メンバーが終了するときのエラーを表示する
    cel: commands.exists(c, c.output.contains("has already been bootstrapped"))
  after:
    en: >-
      The other members remember this member's ID and what it had acknowledged.
      With an empty disk it cannot keep those promises, so etcd refuses to start.
    ko: 다른 멤버들은 이 멤버의 ID와 이 멤버가 수신을 확인한 내용을 기억합니다. 빈 디스크로는 그 약속을 지킬 수 없으므로 etcd가 시작을 거부합니다.
    ja: ほかのメンバーは、このメンバーのIDと、受領済みと応答された内容を覚えています。空のディスクではその約束を守れないため、etcdは起動を拒否します。
  hints:
  - en: "`etcdctl endpoint health --cluster` checks every member."
    ko: "`etcdctl endpoint health --cluster` 명령으로 모든 멤버를 점검합니다."
    ja: "`etcdctl endpoint health --cluster`で、すべてのメンバーを確認できます。"
  - en: Each member has its own log file.
    ko: 멤버마다 로그 파일이 따로 있습니다.
    ja: メンバーごとにログファイルがあります。
  - en: "`tail -3 /var/log/etcd-3.log`"
    ko: "`tail -3 /var/log/etcd-3.log`"
    ja: "`tail -3 /var/log/etcd-3.log`"
# 2: the repair
- text:
    en: >-
      Repair the cluster.
      It must end with exactly three voting members, all running, and with the ConfigMap `orders` intact.
      The manifests are in `/etc/kubernetes/manifests`.
    ko: 클러스터를 복구하세요. 투표 멤버가 정확히 3개이고 모두 실행 중이어야 하며 `orders` 컨피그맵이 유지되어야 합니다. 매니페스트는 `/etc/kubernetes/manifests` 디렉터리에 있습니다.
    ja: クラスターを復旧してください。投票メンバーがちょうど3台で、すべて稼働し、ConfigMap`orders`が残っている必要があります。マニフェストは`/etc/kubernetes/manifests`にあります。
  stage: {view: raft}
  goals:
  - text:
      en: Run three voting members, with `orders` intact
      ko: "`orders` 컨피그맵을 유지한 채 투표 멤버 3개 실행"
      ja: "`orders`を残したまま、投票メンバー3台を稼働させる"
    cel: >-
      leader != "" && membership.size() == 3
      && membership.all(v, !v.learner && members.exists(m, m.id == v.id && m.role != "stopped" && m.revision >= was.revision))
      && object("configmaps", "default", "orders").data.count == "1284"
    unmet:
      en: The cluster lists {membership.size()} members, and {members.filter(m, m.role != "stopped").size()} are running.
      ko: 등록된 멤버는 {membership.size()}개이고 실행 중인 멤버는 {members.filter(m, m.role != "stopped").size()}개입니다.
      ja: 登録されているメンバーは{membership.size()}台、稼働中は{members.filter(m, m.role != "stopped").size()}台です。
  remember:
    revision: key("/registry/configmaps/default/orders").mod_revision
  after:
    en: >-
      The replacement has a new member ID, and received all data from the leader.
      No backup was needed, because a majority survived.
    ko: 교체된 멤버는 새 멤버 ID를 받았고 모든 데이터를 리더에게서 받았습니다. 과반수가 살아 있었으므로 백업은 필요하지 않았습니다.
    ja: 交換後のメンバーは新しいメンバーIDを持ち、すべてのデータをリーダーから受け取りました。過半数が残っていたため、バックアップは不要でした。
  hints:
  - en: A member that lost its data must join again as a new member. See `etcdctl member --help`.
    ko: 데이터를 잃은 멤버는 새 멤버로 다시 합류해야 합니다. `etcdctl member --help` 명령을 참고하세요.
    ja: データを失ったメンバーは、新しいメンバーとして参加し直す必要があります。`etcdctl member --help`を参照してください。
  - en: >-
      Stop it, remove its ID, and add its peer URL again.
      It must then start with an empty directory and `--initial-cluster-state=existing`.
    ko: 멤버를 중지하고 기존 ID를 제거한 뒤 피어 URL을 다시 추가하세요. 그다음 빈 디렉터리와 `--initial-cluster-state=existing` 플래그로 시작해야 합니다.
    ja: メンバーを停止し、古いIDを削除して、ピアURLを追加し直してください。その後、空のディレクトリと`--initial-cluster-state=existing`で起動します。
  - en: >-
      Find the ID with `etcdctl member list`.
      Run `mv /etc/kubernetes/manifests/etcd-3.yaml ~`, `etcdctl member remove ID` and `etcdctl member add m3 --peer-urls=https://etcd3:2380`.
      Then run `rm -rf /var/lib/etcd-3` and `sed s/state=new/state=existing/ ~/etcd-3.yaml > /etc/kubernetes/manifests/etcd-3.yaml`.
    ko: >-
      `etcdctl member list` 명령으로 ID를 찾으세요.
      `mv /etc/kubernetes/manifests/etcd-3.yaml ~`, `etcdctl member remove ID`, `etcdctl member add m3 --peer-urls=https://etcd3:2380` 명령을 실행하세요.
      그다음 `rm -rf /var/lib/etcd-3`, `sed s/state=new/state=existing/ ~/etcd-3.yaml > /etc/kubernetes/manifests/etcd-3.yaml` 명령을 실행하세요.
    ja: "`etcdctl member list`でIDを調べます。`mv /etc/kubernetes/manifests/etcd-3.yaml ~`、`etcdctl member remove ID`、`etcdctl member add m3 --peer-urls=https://etcd3:2380`、`rm -rf /var/lib/etcd-3`、`sed s/state=new/state=existing/ ~/etcd-3.yaml > /etc/kubernetes/manifests/etcd-3.yaml`の順に実行してください。"
# 3: the debrief
- text:
    en: The cluster tolerates a failure again. For the runbook, decide the order of the two membership changes.
    ko: 클러스터가 다시 장애 하나를 견딜 수 있습니다. 런북에 적을 멤버 변경 순서를 정해 보세요.
    ja: クラスターは再び1台の障害に耐えられます。手順書のために、2つのメンバー変更の順序を決めてください。
  stage: {view: raft}
  predict:
    question:
      en: One of three members is dead. Why remove it before adding a voting replacement?
      ko: 멤버 3개 중 하나가 죽었습니다. 왜 투표 멤버를 추가하기 전에 죽은 멤버부터 제거해야 할까요?
      ja: 3台中1台が故障しています。なぜ、投票メンバーを追加する前に故障したメンバーを削除するのでしょうか。
    options:
    - en: An etcd cluster cannot have an even number of members
      ko: etcd 클러스터의 멤버 수는 짝수일 수 없으므로
      ja: etcdのメンバー数は偶数にできないため
    - en: Adding first would raise the quorum to three
      ko: 먼저 추가하면 쿼럼이 3이 되므로
      ja: 先に追加するとクォーラムが3になるため
    - en: The replacement would copy the dead member's data
      ko: 새 멤버가 죽은 멤버의 데이터를 복사하므로
      ja: 新しいメンバーが故障したメンバーのデータをコピーするため
    right: 2
    why:
      en: >-
        A voting member counts from the moment it is added.
        With four members and two running there is no quorum, so etcd rejects that change by default.
      ko: 투표 멤버는 추가된 순간부터 쿼럼 계산에 포함됩니다. 4개 중 2개만 실행 중이면 쿼럼이 없으므로 etcd는 기본적으로 이 변경을 거부합니다.
      ja: 投票メンバーは、追加された時点からクォーラムの計算に入ります。4台中2台の稼働ではクォーラムを満たさないため、etcdはデフォルトでこの変更を拒否します。
  after:
    en: Remove first. Adding the replacement with `--learner` is safer still, because it does not count until you promote it.
    ko: 먼저 제거하세요. 새 멤버를 `--learner` 플래그로 추가하면 승격 전까지 쿼럼에 포함되지 않으므로 더 안전합니다.
    ja: 先に削除してください。`--learner`で追加すれば、昇格するまで計算に入らないため、さらに安全です。
solution:
- - etcdctl endpoint health --cluster
  - tail -3 /var/log/etcd-3.log
- - mv /etc/kubernetes/manifests/etcd-3.yaml ~
  - etcdctl member remove $(etcdctl member list | grep m3 | cut -d, -f1)
  - etcdctl member add m3 --peer-urls=https://etcd3:2380
  - rm -rf /var/lib/etcd-3
  - sed s/state=new/state=existing/ ~/etcd-3.yaml > /etc/kubernetes/manifests/etcd-3.yaml
- - answer: 2
  - continue
also:
# as a learner first
- - grep -h fatal /var/log/etcd*.log
  - mv /etc/kubernetes/manifests/etcd-3.yaml ~
  - etcdctl member remove $(etcdctl member list | grep m3 | cut -d, -f1)
  - etcdctl member add m3 --learner --peer-urls=https://etcd3:2380
  - sed s/state=new/state=existing/ ~/etcd-3.yaml > /etc/kubernetes/manifests/etcd-3.yaml; sleep 8
  - etcdctl member promote $(etcdctl member list | grep m3 | cut -d, -f1)
  - answer: 1
  - continue
refused:
# two members tolerate no failure
- moves:
  - tail -3 /var/log/etcd-3.log
  - etcdctl member remove $(etcdctl member list | grep m3 | cut -d, -f1)
  step: 2
  goal: 1
# the added member never starts
- moves:
  - tail -3 /var/log/etcd-3.log
  - mv /etc/kubernetes/manifests/etcd-3.yaml ~
  - etcdctl member remove $(etcdctl member list | grep m3 | cut -d, -f1)
  - etcdctl member add m3 --peer-urls=https://etcd3:2380
  step: 2
  goal: 1
# the health of one endpoint says nothing about the others
- moves:
  - etcdctl endpoint health
  - tail -3 /var/log/etcd.log
  step: 1
  goal: 1
