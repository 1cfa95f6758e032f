format: 1
id: slow-disk
title:
  en: Every write is slow
  ko: 모든 쓰기가 느려진 클러스터
  ja: すべての書き込みが遅い
track: incidents
minutes: 15
question:
  en: All members are healthy, but writes have become slow. Can you find the cause from the metrics?
  ko: 모든 멤버가 정상인데 쓰기가 느려졌습니다. 메트릭으로 원인을 찾을 수 있을까요?
  ja: メンバーはすべて正常なのに、書き込みが遅くなりました。メトリクスから原因を見つけられるでしょうか。
world: {nodes: 10}
# m3 leads, and then its disk becomes slow. The Leases of the nodes and controllers provide the writes.
setup:
- etcdctl move-leader $(etcdctl member list | grep m3 | cut -d, -f1) --endpoints=127.0.0.1:2379,127.0.0.1:22379,127.0.0.1:32379
- sleep: 35s
- {fault: slow-disk, member: m3, fsync: 150ms}
- sleep: 30s
steps:
# 1: the symptom
- text:
    en: >-
      Users report that kubectl is slow, although `etcdctl endpoint health --cluster` passes.
      The first chart shows how long kube-apiserver waits for etcd.
      Half of the requests finish within p50, and 99% within p99. These are *percentiles*.
    ko: >-
      `etcdctl endpoint health --cluster` 점검은 통과하는데 kubectl이 느리다는 보고가 들어왔습니다.
      첫 차트는 kube-apiserver가 etcd를 기다린 시간입니다. *백분위수*(percentile) p50은 요청의 절반이, p99는 99%가 그 시간 안에 끝났다는 뜻입니다.
    ja: "`etcdctl endpoint health --cluster`は成功しますが、kubectlが遅いという報告があります。最初のグラフは、kube-apiserverがetcdを待った時間です。*パーセンタイル*(percentile)のp50はリクエストの半数が、p99は99%がその時間内に終わったことを表します。"
  stage: {view: metrics, tab: overview}
  predict:
    question:
      en: You suspect a disk. Which metric distinguishes a slow disk from a slow network?
      ko: 디스크가 의심됩니다. 느린 디스크와 느린 네트워크를 구별할 수 있는 메트릭은 무엇일까요?
      ja: ディスクが疑われます。遅いディスクと遅いネットワークを区別できるメトリクスはどれでしょうか。
    options:
    - {en: "`etcd_request_duration_seconds`", ko: "`etcd_request_duration_seconds`", ja: "`etcd_request_duration_seconds`"}
    - {en: "`apiserver_storage_size_bytes`", ko: "`apiserver_storage_size_bytes`", ja: "`apiserver_storage_size_bytes`"}
    - {en: "`etcd_disk_wal_fsync_duration_seconds`", ko: "`etcd_disk_wal_fsync_duration_seconds`", ja: "`etcd_disk_wal_fsync_duration_seconds`"}
    right: 3
    why:
      en: Each member times the fsync of its own WAL. kube-apiserver measures the whole request, including the network and the quorum.
      ko: 각 멤버는 자기 WAL의 fsync 시간만 측정합니다. kube-apiserver는 네트워크와 쿼럼 대기를 포함한 요청 전체를 측정합니다.
      ja: 各メンバーは、自分のWALのfsyncだけを測定します。kube-apiserverは、ネットワークとクォーラムの待ち時間を含むリクエスト全体を測定します。
  after:
    en: kube-apiserver's metrics show that etcd is slow. Only the members' own metrics show why.
    ko: kube-apiserver의 메트릭으로는 etcd가 느리다는 사실만 알 수 있습니다. 원인은 각 멤버의 메트릭에서 찾아야 합니다.
    ja: kube-apiserverのメトリクスでわかるのは、etcdが遅いことだけです。原因は各メンバーのメトリクスで調べます。
# 2: the diagnosis
- text:
    en: >-
      Find the member with the slow disk, and report it with `echo NAME > ~/slow-member`.
      Use the charts, or `/metrics` on the client ports: 2379 for m1, 22379 for m2 and 32379 for m3.
    ko: >-
      디스크가 느린 멤버를 찾아 `echo NAME > ~/slow-member` 명령으로 보고하세요.
      차트를 보거나 클라이언트 포트(m1은 2379, m2는 22379, m3은 32379)의 `/metrics` 경로를 조회하세요.
    ja: ディスクが遅いメンバーを見つけ、`echo NAME > ~/slow-member`で報告してください。グラフか、クライアントポート(m1は2379、m2は22379、m3は32379)の`/metrics`を使います。
  stage: {view: metrics, tab: overview}
  goals:
  - text:
      en: Write the member's name to `~/slow-member`
      ko: "`~/slow-member` 파일에 멤버 이름 기록"
      ja: "`~/slow-member`にメンバーの名前を書く"
    cel: file("~/slow-member") != null && file("~/slow-member").text.matches("^\\s*m3\\s*$")
    unmet:
      en: The file must name only the member whose fsync takes much longer than the others'.
      ko: 다른 멤버보다 fsync가 훨씬 오래 걸리는 멤버의 이름만 파일에 적어야 합니다.
      ja: ほかよりfsyncに大幅に時間がかかるメンバーの名前だけを、ファイルに書いてください。
  after:
    en: >-
      etcd recommends a p99 below 10 ms for the WAL fsync, and below 25 ms for the backend commit.
      Both are far higher on m3 alone, so the cause is its disk and not the load.
    ko: etcd의 권장 기준은 p99 기준으로 WAL fsync 10 ms 미만, 백엔드 커밋 25 ms 미만입니다. m3 멤버만 둘 다 크게 초과하므로 원인은 부하가 아니라 이 멤버의 디스크입니다.
    ja: etcdの推奨は、p99でWALのfsyncが10 ms未満、バックエンドコミットが25 ms未満です。m3だけが両方を大きく超えているため、原因は負荷ではなくm3のディスクです。
  hints:
  - en: All members store the same entries, so they should need the same time. Compare them.
    ko: 모든 멤버는 같은 항목을 저장하므로 걸리는 시간도 같아야 합니다. 멤버끼리 비교해 보세요.
    ja: どのメンバーも同じエントリを保存するため、所要時間も同じはずです。メンバーどうしを比べてください。
  - en: Open the Disk tab above the charts, and read the values under WAL fsync duration.
    ko: 차트 위의 디스크 탭을 열고 WAL fsync 소요 시간 아래의 값을 읽어 보세요.
    ja: グラフの上のディスクタブを開き、WALのfsyncの所要時間の下にある値を読んでください。
  - en: "`for p in 2379 22379 32379; do curl -s 127.0.0.1:$p/metrics | grep wal_fsync_duration_seconds_sum; done` prints the total seconds of m1, m2 and m3."
    ko: "`for p in 2379 22379 32379; do curl -s 127.0.0.1:$p/metrics | grep wal_fsync_duration_seconds_sum; done` 명령은 m1, m2, m3의 누적 시간(초)을 출력합니다."
    ja: "`for p in 2379 22379 32379; do curl -s 127.0.0.1:$p/metrics | grep wal_fsync_duration_seconds_sum; done`で、m1、m2、m3の合計秒数を表示できます。"
# 3: the leader
- text:
    en: >-
      A new disk cannot be installed until tomorrow. The other two members are a majority, yet every write waits for m3.
      Find out why, and change that while all three members keep running.
    ko: 새 디스크는 내일에야 설치할 수 있습니다. 나머지 두 멤버만으로도 과반수인데 모든 쓰기가 m3 멤버를 기다립니다. 이유를 찾고, 멤버 3개를 모두 실행한 채로 해결하세요.
    ja: ディスクの交換は明日になります。残りの2台で過半数なのに、すべての書き込みがm3を待っています。理由を調べ、3台とも稼働させたまま解消してください。
  stage: {view: metrics, tab: disk}
  type: etcdctl endpoint status --cluster -w table
  goals:
  - text:
      en: Let writes commit without waiting for m3
      ko: m3 멤버를 기다리지 않고 쓰기가 커밋되도록 변경
      ja: m3を待たずに書き込みがコミットされるようにする
    cel: leader in ["m1", "m2"] && membership.size() == 3 && members.all(m, m.role != "stopped")
    unmet:
      en: Check the role of m3, and keep all three members in the cluster and running.
      ko: m3 멤버의 역할을 확인하세요. 멤버 3개는 모두 클러스터에 남아 실행 중이어야 합니다.
      ja: m3の役割を確認してください。3台ともクラスターに残し、稼働させておく必要があります。
  after:
    en: >-
      Every write passes through the leader, which handles the followers' responses only after its own fsync.
      A slow follower does not delay a commit, because the other two members are a quorum.
    ko: 모든 쓰기는 리더를 거치며, 리더는 자신의 fsync가 끝나야 팔로워의 응답을 처리합니다. 느린 멤버가 팔로워이면 나머지 둘로 쿼럼이 되므로 커밋이 늦어지지 않습니다.
    ja: すべての書き込みはリーダーを通り、リーダーは自分のfsyncが終わってからフォロワーの応答を処理します。遅いメンバーがフォロワーなら、残りの2台でクォーラムを満たすため、コミットは遅れません。
  hints:
  - en: One member takes part in every write. See the Leader chart, or the column `IS LEADER`.
    ko: 모든 쓰기에 관여하는 멤버가 하나 있습니다. 리더 차트나 `IS LEADER` 열을 보세요.
    ja: すべての書き込みに関わるメンバーが1台あります。リーダーのグラフか、`IS LEADER`の列を見てください。
  - en: "`etcdctl move-leader` takes the ID of the new leader, and must be sent to the current leader."
    ko: "`etcdctl move-leader` 명령에는 새 리더의 ID를 지정하며, 현재 리더에게 보내야 합니다."
    ja: "`etcdctl move-leader`には新しいリーダーのIDを指定し、現在のリーダーに送ります。"
  - en: "`etcdctl move-leader $(etcdctl member list | grep m1 | cut -d, -f1) --endpoints=127.0.0.1:32379`"
    ko: "`etcdctl move-leader $(etcdctl member list | grep m1 | cut -d, -f1) --endpoints=127.0.0.1:32379`"
    ja: "`etcdctl move-leader $(etcdctl member list | grep m1 | cut -d, -f1) --endpoints=127.0.0.1:32379`"
# 4: the clients
- text:
    en: >-
      ◆ marks the change of leader. Watch the latency of etcd requests for ten seconds: most are fast again, but p99 stays high.
      Fix the remaining requests, again without stopping a member.
    ko: ◆ 표시는 리더가 바뀐 시점입니다. etcd 요청 지연 시간을 10초 동안 지켜보세요. 대부분은 다시 빨라지지만 p99는 여전히 높습니다. 이번에도 멤버를 중지하지 말고 남은 느린 요청을 해결하세요.
    ja: ◆はリーダーが交代した時点です。etcdリクエストのレイテンシーを10秒間見てください。大半は速くなりますが、p99は高いままです。今回もメンバーを停止せずに、残りの遅いリクエストを解消してください。
  stage: {view: metrics, tab: overview}
  predict:
    question:
      en: Why are some requests still slow?
      ko: 왜 일부 요청은 여전히 느릴까요?
      ja: なぜ、一部のリクエストはまだ遅いのでしょうか。
    options:
    - en: kube-apiserver sends some of them to m3
      ko: kube-apiserver가 일부 요청을 m3 멤버로 보내므로
      ja: kube-apiserverが一部をm3に送るため
    - en: Some writes need all three members to commit
      ko: 일부 쓰기는 멤버 3개가 모두 있어야 커밋되므로
      ja: 一部の書き込みは、コミットに3台すべてが必要なため
    - en: The new leader is still copying data from m3
      ko: 새 리더가 아직 m3 멤버의 데이터를 복사하고 있으므로
      ja: 新しいリーダーが、まだm3からデータをコピーしているため
    right: 1
    why:
      en: kube-apiserver uses the endpoints in `--etcd-servers` in turn. A member responds to a write only after it has applied the entry itself.
      ko: kube-apiserver는 `--etcd-servers` 플래그의 엔드포인트를 돌아가며 사용합니다. 멤버는 항목을 직접 적용한 뒤에야 쓰기에 응답합니다.
      ja: kube-apiserverは、`--etcd-servers`のエンドポイントを順番に使います。メンバーは、自分でエントリを適用してから書き込みに応答します。
  goals:
  - text:
      en: Keep kube-apiserver's requests away from the slow disk
      ko: kube-apiserver의 요청이 느린 디스크를 거치지 않도록 변경
      ja: kube-apiserverのリクエストが遅いディスクを通らないようにする
    cel: >-
      apiservers[0].ready && leader in ["m1", "m2"] && membership.size() == 3 && members.all(m, m.role != "stopped")
      && !file("/etc/kubernetes/manifests/kube-apiserver.yaml").text.matches("(?m)^ *- .?--etcd-servers=.*:32379")
      && metric("m3", "etcd_debugging_mvcc_watcher_total") == 0.0
    unmet:
      en: kube-apiserver must be ready and have no connection to m3. All three members must run, and m3 must be a follower.
      ko: kube-apiserver가 준비 상태이고 m3 멤버에 연결하지 않아야 합니다. 멤버 3개가 모두 실행 중이고 m3 멤버는 팔로워여야 합니다.
      ja: kube-apiserverが準備完了で、m3に接続していない必要があります。3台とも稼働し、m3はフォロワーでなければなりません。
  after:
    en: m3 still replicates and votes, but serves no requests. Alert on p99, because the median hid this problem.
    ko: m3 멤버는 복제와 투표를 계속하지만 요청은 처리하지 않습니다. 중앙값에는 이 문제가 드러나지 않았으므로 경보는 p99에 설정하세요.
    ja: m3はレプリケーションと投票を続けますが、リクエストは処理しません。中央値にはこの問題が現れなかったため、アラートはp99に設定してください。
  hints:
  - en: The flags of kube-apiserver are in `/etc/kubernetes/manifests/kube-apiserver.yaml`. Saving the file restarts it.
    ko: kube-apiserver의 플래그는 `/etc/kubernetes/manifests/kube-apiserver.yaml` 파일에 있습니다. 파일을 저장하면 재시작됩니다.
    ja: kube-apiserverのフラグは`/etc/kubernetes/manifests/kube-apiserver.yaml`にあります。保存すると再起動します。
  - en: Remove the endpoint with port 32379 from `--etcd-servers`.
    ko: "`--etcd-servers` 플래그에서 32379 포트의 엔드포인트를 제거하세요."
    ja: "`--etcd-servers`から、ポート32379のエンドポイントを削除してください。"
  - en: "`sed -i 's/,[^,]*:32379//' /etc/kubernetes/manifests/kube-apiserver.yaml`"
    ko: "`sed -i 's/,[^,]*:32379//' /etc/kubernetes/manifests/kube-apiserver.yaml`"
    ja: "`sed -i 's/,[^,]*:32379//' /etc/kubernetes/manifests/kube-apiserver.yaml`"
# 5: the debrief
- text:
    en: After the restart, p99 is low again. Before you close the incident, decide how urgent the new disk is.
    ko: 재시작 후 p99도 다시 낮아졌습니다. 장애를 종료하기 전에 디스크 교체가 얼마나 급한지 판단해 보세요.
    ja: 再起動の後、p99も下がりました。インシデントを終了する前に、ディスク交換の緊急度を判断してください。
  stage: {view: metrics, tab: overview}
  predict:
    question:
      en: What happens if the other healthy follower fails tonight?
      ko: 오늘 밤 정상인 팔로워에 장애가 나면 어떻게 될까요?
      ja: 今夜、正常なほうのフォロワーが故障するとどうなるでしょうか。
    options:
    - en: Nothing changes, because kube-apiserver does not use m3
      ko: kube-apiserver가 m3 멤버를 쓰지 않으므로 달라지지 않음
      ja: kube-apiserverはm3を使わないため、何も変わらない
    - en: Every write becomes slow again
      ko: 모든 쓰기가 다시 느려짐
      ja: すべての書き込みが再び遅くなる
    - en: Writes fail, because the quorum is lost
      ko: 쿼럼을 잃어 쓰기가 실패함
      ja: クォーラムを失い、書き込みが失敗する
    right: 2
    why:
      en: The leader and m3 are then the only quorum, so every commit waits for the slow fsync.
      ko: 그러면 리더와 m3 멤버만으로 쿼럼을 이루어야 하므로 모든 커밋이 느린 fsync를 기다립니다.
      ja: その場合はリーダーとm3でクォーラムを満たすしかないため、すべてのコミットが遅いfsyncを待ちます。
  after:
    en: Both changes are mitigations, and m3 can also win a later election. Replace the disk, then add the endpoint again.
    ko: 두 조치는 임시 대응이며 m3 멤버가 다시 리더로 선출될 수도 있습니다. 디스크를 교체한 뒤 엔드포인트를 다시 추가하세요.
    ja: どちらの変更も暫定対応で、m3が再びリーダーに選ばれることもあります。ディスクを交換してから、エンドポイントを戻してください。
solution:
- - answer: 3
  - continue
- - for p in 2379 22379 32379; do curl -s 127.0.0.1:$p/metrics | grep wal_fsync_duration_seconds_sum; done
  - echo m3 > ~/slow-member
- - etcdctl move-leader $(etcdctl member list | grep m1 | cut -d, -f1) --endpoints=127.0.0.1:32379
- - answer: 1
  - sed -i 's/,[^,]*:32379//' /etc/kubernetes/manifests/kube-apiserver.yaml
- - answer: 2
  - continue
also:
# a restart moves the leadership too
- - answer: 1
  - continue
  - {file: ~/slow-member, text: m3}
  - {fault: crash, member: m3}
  - sleep: 5s
  - {fault: restart, member: m3}
  - answer: 2
  - sed -i 's/,[^,]*:32379//' /etc/kubernetes/manifests/kube-apiserver.yaml
  - answer: 1
  - continue
refused:
# all members
- moves:
  - answer: 3
  - continue
  - echo m1 m2 m3 > ~/slow-member
  step: 2
  goal: 1
# two members tolerate no failure
- moves:
  - answer: 3
  - continue
  - for p in 2379 22379 32379; do curl -s 127.0.0.1:$p/metrics | grep wal_fsync_duration_seconds_sum; done
  - echo m3 > ~/slow-member
  - {fault: crash, member: m3}
  step: 3
  goal: 1
# a healthy endpoint
- moves:
  - answer: 3
  - continue
  - for p in 2379 22379 32379; do curl -s 127.0.0.1:$p/metrics | grep wal_fsync_duration_seconds_sum; done
  - echo m3 > ~/slow-member
  - etcdctl move-leader $(etcdctl member list | grep m1 | cut -d, -f1) --endpoints=127.0.0.1:32379
  - answer: 1
  - sed -i 's/,[^,]*:22379//' /etc/kubernetes/manifests/kube-apiserver.yaml
  step: 4
  goal: 1
