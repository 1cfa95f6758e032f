format: 1
id: slow-disk
title: {en: Every write is slow, ko: 모든 쓰기가 느려진 클러스터, ja: すべての書き込みが遅い}
track: incidents
minutes: 8
question:
  en: All members are healthy, but writes have become slow. Can you find the cause from the metrics?
  ko: 모든 멤버가 정상인데 쓰기가 느려졌습니다. 메트릭으로 원인을 찾을 수 있을까요?
  ja: メンバーはすべて正常なのに、書き込みが遅くなりました。メトリクスから原因を見つけられるでしょうか。
world: {nodes: 10}
# m3 leads, and then its disk becomes slow. The Leases of the nodes and controllers provide the writes.
# The setup ends within the first minute, before the watch caches' periodic reads add to the request rate.
setup:
- etcdctl move-leader $(etcdctl member list | grep m3 | cut -d, -f1) --endpoints=127.0.0.1:2379,127.0.0.1:22379,127.0.0.1:32379
- sleep: 25s
- {fault: slow-disk, member: m3, fsync: 150ms}
- sleep: 25s
steps:
- title: {en: "Where does the time go?", ko: "시간은 어디에 쓰일까요?", ja: どこで時間がかかっているか}
  text:
    en: Users report that kubectl is slow. In a latency chart, half of the requests finish within p50, and 99% within p99.
    ko: kubectl이 느리다는 사용자 제보가 들어왔습니다. 지연 시간 차트에서 요청의 절반은 p50 이내에, 99%는 p99 이내에 끝납니다.
    ja: kubectlが遅いという報告がありました。レイテンシーのグラフでは、リクエストの半分がp50以内に、99%がp99以内に終わります。
  stage: {view: metrics, tab: overview}
  freeze: true
  actions:
  - run: etcdctl endpoint health --cluster
  - find: [{metric: apiserver_request_total}, {metric: etcd_requests_total}]
    text:
      en: Is the cluster overloaded? Select the title of a chart that would show it.
      ko: 과부하일까요? 이를 확인할 수 있는 차트의 제목을 선택하세요.
      ja: 過負荷でしょうか。それを確かめられるグラフのタイトルを選択してください。
    hints:
    - en: Look for the number of requests per second, in the second row.
      ko: 둘째 줄에서 초당 요청 수를 찾으세요.
      ja: 2行目で、1秒あたりのリクエスト数を探してください。
  after:
    en: The load did not rise when the latency did. kube-apiserver is waiting for etcd, and only the members' own metrics can show why.
    ko: 지연 시간이 늘 때 부하는 늘지 않았습니다. kube-apiserver는 etcd를 기다리고 있으며, 이유는 멤버의 메트릭으로만 알 수 있습니다.
    ja: レイテンシーが増えたとき、負荷は増えていません。kube-apiserverはetcdを待っており、その理由はメンバー自身のメトリクスでしか分かりません。
- title: {en: "Why is etcd slow?", ko: "etcd는 왜 느릴까요?", ja: etcdはなぜ遅いか}
  text:
    en: All members store the same entries, so they should need the same time. Compare them.
    ko: 모든 멤버가 같은 로그 항목을 저장하므로 걸리는 시간도 같아야 합니다. 멤버끼리 비교해 보세요.
    ja: 全メンバーが同じエントリを保存するため、かかる時間も同じはずです。メンバー同士を比べてください。
  stage: {view: metrics, tab: disk}
  freeze: true
  predict:
    question: {en: "Which member is the cause?", ko: "어느 멤버가 원인일까요?", ja: 原因はどのメンバーでしょうか。}
    options:
    - {en: "`m1`", ko: "`m1`", ja: "`m1`"}
    - {en: "`m2`", ko: "`m2`", ja: "`m2`"}
    - {en: "`m3`", ko: "`m3`", ja: "`m3`"}
    right: 3
    why:
      en: "Only on m3 does an fsync of the *WAL* take far longer than the recommended 10 ms: its disk is slow."
      ko: m3에서만 *WAL*의 fsync가 권장치 10 ms보다 훨씬 오래 걸립니다. 디스크가 느린 것입니다.
      ja: m3だけ、*WAL*のfsyncが推奨値の10 msを大きく超えています。原因はディスクの遅さです。
  actions:
  - find: {metric: etcd_server_is_leader}
    text:
      en: The other two are a quorum. Select the chart that explains why every write is slow anyway.
      ko: 나머지 두 멤버만으로도 쿼럼이 됩니다. 그런데도 모든 쓰기가 느린 이유를 보여 주는 차트를 선택하세요.
      ja: 残りの2台でクォーラムを満たせます。それでも全書き込みが遅い理由を示すグラフを選択してください。
    hints:
    - {en: One member takes part in every write., ko: 모든 쓰기에 관여하는 멤버가 하나 있습니다., ja: すべての書き込みに関わるメンバーが1台あります。}
  evidence: {metric: etcd_disk_wal_fsync_duration_seconds}
  after:
    en: m3 is also the leader, which handles the followers' responses only after its own fsync.
    ko: 게다가 m3 멤버는 리더입니다. 리더는 자신의 fsync가 끝난 뒤에야 팔로워의 응답을 처리합니다.
    ja: しかもm3はリーダーです。リーダーは、自分のfsyncが終わってからフォロワーの応答を処理します。
- title: {en: Stop waiting for m3, ko: m3 멤버를 기다리지 않기, ja: m3を待たないようにする}
  text:
    en: A new disk arrives tomorrow. Until then, all three members must keep running. m3 serves clients at `127.0.0.1:32379`.
    ko: 새 디스크는 내일 도착합니다. 그때까지 멤버 3개가 모두 실행되어야 합니다. m3의 클라이언트 주소는 `127.0.0.1:32379`입니다.
    ja: 新しいディスクが届くのは明日です。それまで3台とも動かし続けます。m3のクライアント用アドレスは`127.0.0.1:32379`です。
  stage: {view: metrics, tab: overview}
  freeze: true
  actions:
  - goal: leader in ["m1", "m2"] && membership.size() == 3 && members.all(m, m.role != "stopped")
    text:
      en: Let writes commit without waiting for m3
      ko: 쓰기가 m3 멤버를 기다리지 않고 커밋되게 하세요
      ja: 書き込みがm3を待たずにコミットされるようにしてください
    unmet:
      en: m3 still has its role, or a member is not running.
      ko: m3의 역할이 그대로이거나, 실행 중이 아닌 멤버가 있습니다.
      ja: m3の役割が変わっていないか、停止しているメンバーがあります。
    hints:
    - en: Make another member the leader. `etcdctl member list` shows the IDs.
      ko: 다른 멤버를 리더로 만드세요. ID는 `etcdctl member list` 명령으로 확인합니다.
      ja: 別のメンバーをリーダーにしてください。IDは`etcdctl member list`で分かります。
    - en: Send `etcdctl move-leader ID` to the current leader, with `--endpoints=127.0.0.1:32379`.
      ko: "`etcdctl move-leader ID` 명령에 `--endpoints=127.0.0.1:32379` 플래그를 붙여 현재 리더에 보내세요."
      ja: "`etcdctl move-leader ID`に`--endpoints=127.0.0.1:32379`を付けて、現在のリーダーに送ってください。"
    solution:
    - etcdctl move-leader $(etcdctl member list | grep m1 | cut -d, -f1) --endpoints=127.0.0.1:32379
  - run: sleep 15
    text: {en: "Let time pass, and watch the first chart", ko: 시간이 흐르는 동안 첫 번째 차트를 지켜보세요, ja: 時間を進めて、最初のグラフを見てください}
    stage: {view: metrics, tab: overview}
  evidence: {metric: etcd_request_duration_seconds}
  after:
    en: A slow follower does not delay a commit, so p50 is low again. But p99 is still high.
    ko: 느린 팔로워는 커밋을 늦추지 않으므로 p50 값이 다시 낮아졌습니다. 하지만 p99 값은 여전히 높습니다.
    ja: 遅いフォロワーはコミットを遅らせないため、p50は下がりました。しかしp99は高いままです。
- title: {en: "Why are some requests still slow?", ko: "왜 일부 요청은 아직 느릴까요?", ja: 一部がまだ遅い理由}
  text:
    en: Commits no longer wait for m3, but something else does.
    ko: 커밋은 더 이상 m3 멤버를 기다리지 않지만, 아직 기다리는 것이 있습니다.
    ja: コミットはもうm3を待ちませんが、まだ待っているものがあります。
  stage: {view: metrics, tab: overview}
  freeze: true
  actions:
  - run: grep etcd-servers /etc/kubernetes/manifests/kube-apiserver.yaml
  - goal: >-
      apiservers[0].ready && leader in ["m1", "m2"] && membership.size() == 3 && members.all(m, m.role != "stopped")
      && !file("/etc/kubernetes/manifests/kube-apiserver.yaml").text.matches("(?m)^ *- .?--etcd-servers=.*:32379")
      && metric("m3", "etcd_debugging_mvcc_watcher_total") == 0.0
    text:
      en: Make the remaining requests fast, without stopping a member
      ko: 멤버를 중지하지 않고 나머지 요청도 빠르게 만드세요
      ja: メンバーを停止せずに、残りのリクエストも速くしてください
    unmet:
      en: Requests can still reach the slow disk, or a process is not running.
      ko: 요청이 아직 느린 디스크로 갈 수 있거나, 실행 중이 아닌 프로세스가 있습니다.
      ja: リクエストがまだ遅いディスクに届くか、停止しているプロセスがあります。
    hints:
    - en: kube-apiserver uses its endpoints in turn, and port 32379 is m3.
      ko: kube-apiserver는 엔드포인트를 번갈아 사용하며, 32379번 포트는 m3입니다.
      ja: kube-apiserverはエンドポイントを順に使います。ポート32379はm3です。
    - en: Remove the last endpoint from `--etcd-servers`, with sed or in the editor. kube-apiserver restarts when its manifest changes.
      ko: sed 명령이나 편집기로 `--etcd-servers`의 마지막 엔드포인트를 제거하세요. 매니페스트가 바뀌면 kube-apiserver가 재시작합니다.
      ja: sedかエディターで、`--etcd-servers`の最後のエンドポイントを削除してください。マニフェストが変わると、kube-apiserverが再起動します。
    solution:
    - sed -i 's/,[^,]*:32379//' /etc/kubernetes/manifests/kube-apiserver.yaml
  - run: sleep 15
    text: {en: "Let time pass, and watch the first chart", ko: 시간이 흐르는 동안 첫 번째 차트를 지켜보세요, ja: 時間を進めて、最初のグラフを見てください}
    stage: {view: metrics, tab: overview}
  evidence: {metric: etcd_request_duration_seconds}
  after:
    en: "m3 responds to a write only after applying it, so its share of the requests stayed slow. Replace the disk anyway: if another member fails, every commit waits for m3 again."
    ko: m3 멤버는 쓰기를 직접 반영한 뒤에야 응답하므로 그쪽으로 간 요청은 계속 느렸습니다. 그래도 디스크는 교체하세요. 다른 멤버에 장애가 나면 모든 커밋이 다시 m3 멤버를 기다립니다.
    ja: m3は書き込みを自分で反映してから応答するため、m3宛てのリクエストは遅いままでした。それでもディスクは交換してください。別のメンバーが故障すると、すべてのコミットが再びm3を待ちます。
refused:
# Two members tolerate no failure.
- step: 3
  goal: 1
  moves:
  - {fault: crash, member: m3}
# A healthy endpoint
- step: 4
  goal: 2
  moves:
  - grep etcd-servers /etc/kubernetes/manifests/kube-apiserver.yaml
  - sed -i 's/,[^,]*:22379//' /etc/kubernetes/manifests/kube-apiserver.yaml
