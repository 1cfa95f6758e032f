format: 1
id: slow-disk
challenge: true
title: {en: Every write is slow, ko: 모든 쓰기가 느려진 클러스터, ja: すべての書き込みが遅い}
track: incidents
builds_on: [leader]
minutes: 8
question:
  en: Nothing is down, but writes have become slow. Can you find the cause, and make them fast again?
  ko: 멈춘 것은 없는데 쓰기가 느려졌습니다. 원인을 찾아 다시 빠르게 만들 수 있을까요?
  ja: 何も停止していないのに、書き込みが遅くなりました。原因を見つけて、元の速さに戻せるでしょうか。
variables:
- {name: member, kind: choice, default: 3, choices: [2, 3]}
expressions:
  # The names of the voting members that run and are not cut off.
  up: >-
    members.filter(m, !(m.role in ["stopped", "pre-candidate"]) && processes.exists(p, p.name == m.name && p.running)
    && membership.exists(v, v.id == m.id && !v.learner)).map(m, m.name)
  serving: apiservers[0].ready && leader != ""
  # A commit waits for the slow disk if its member leads, or if the others are no quorum.
  commits_wait: >-
    leader == "m<<member>>"
    || size(members.filter(m, m.name != "m<<member>>" && m.role in ["leader", "follower"] && processes.exists(p, p.name == m.name && p.running)
    && membership.exists(v, v.id == m.id && !v.learner))) * 2 <= size(membership.filter(v, !v.learner))
  # A request also waits for it if kube-apiserver sends that request to its member.
  requests_wait: >-
    members.exists(m, m.name == "m<<member>>" && m.role != "stopped")
    && file("/etc/kubernetes/manifests/kube-apiserver.yaml").text.matches("(?m)^[^#\\n]*(etcd<<member>>|m<<member>>|127.0.0.<<member>>|192.168.0.1" + string(<<member>> - 1) + "):2379")
world: {profile: kubeadm, nodes: 10, controllers: false}
# m<<member>> leads, and then its disk becomes slow. The Leases of the nodes provide the writes.
# The setup ends within the first minute, before the watch caches' periodic reads add to the request rate.
setup:
- etcdctl move-leader $(etcdctl member list | grep etcd<<member>> | cut -d, -f1) --endpoints=etcd1:2379,etcd2:2379,etcd3:2379
- sleep: 25s
- {fault: slow-disk, member: m<<member>>, fsync: 150ms}
- sleep: 25s
steps:
- title: {en: Make writes fast again, ko: 쓰기 속도 되돌리기, ja: 書き込みの速さを取り戻す}
  text:
    en: Users report that every change with kubectl has become slow, although nothing is down. Find the cause, and make writes fast again with the machines that you have.
    ko: 멈춘 것은 없는데 kubectl로 변경할 때마다 느리다는 제보가 들어왔습니다. 원인을 찾고, 지금 있는 장비만으로 쓰기를 다시 빠르게 만드세요.
    ja: 何も停止していないのに、kubectlでの変更が毎回遅いという報告がありました。原因を調べ、今あるマシンだけで書き込みを元の速さに戻してください。
  stage: {view: metrics, tab: overview}
  remember:
    id: 'membership.filter(m, m.name == "m<<member>>")[0].id'
  goals:
  - text:
      en: Which metric shows the cause? Enter its name or its chart's title.
      ko: 어느 메트릭이 원인을 보여 줄까요? 이름이나 차트 제목을 입력하세요.
      ja: 原因を示すメトリクスはどれでしょうか。名前かグラフのタイトルを入力してください。
    enter: >-
      ["", "_bucket", "_sum"].map(s, "etcd_disk_wal_fsync_duration_seconds" + s)
      + ["", "_bucket", "_sum"].map(s, "etcd_disk_backend_commit_duration_seconds" + s)
      + ["WAL fsync duration", "WAL fsync", "fsync", "Backend commit duration", "WAL fsync 소요 시간", "백엔드 커밋 소요 시간", "WALのfsyncの所要時間", "バックエンドコミットの所要時間"]
    wrong:
    - enter: >-
        ["apiserver_request_duration_seconds", "etcd_request_duration_seconds", "etcd_server_slow_apply_total",
        "Latency of API requests", "Latency of etcd requests", "Slow applies and reads",
        "API 요청 지연 시간", "etcd 요청 지연 시간", "느린 반영과 읽기", "APIリクエストのレイテンシー", "etcdリクエストのレイテンシー", "遅い反映と読み込み"]
      why:
        en: That shows that requests are slow, but not what they wait for.
        ko: 요청이 느리다는 것만 보여 줄 뿐, 무엇을 기다리는지는 알 수 없습니다.
        ja: リクエストが遅いことは分かりますが、何を待っているかは分かりません。
    - enter: >-
        ["apiserver_request_total", "etcd_requests_total", "Requests to kube-apiserver", "Requests from kube-apiserver to etcd",
        "kube-apiserver 요청", "etcd로 보낸 요청", "kube-apiserverへのリクエスト", "etcdへのリクエスト"]
      why:
        en: That is the load. It did not rise when the latency did.
        ko: 부하를 나타내는 메트릭입니다. 지연 시간이 늘 때 부하는 늘지 않았습니다.
        ja: それは負荷です。レイテンシーが増えたとき、負荷は増えていません。
    - enter: '["etcd_server_is_leader", "Leader", "리더", "リーダー"]'
      why:
        en: That matters, but the same member was the leader while writes were still fast.
        ko: 관련은 있지만, 쓰기가 빨랐을 때도 같은 멤버가 리더였습니다.
        ja: 関係はありますが、書き込みが速かったときも同じメンバーがリーダーでした。
  - text:
      en: Which etcd member is at fault? Enter its ID.
      ko: 어느 etcd 멤버가 원인일까요? 멤버 ID를 입력하세요.
      ja: 原因はどのetcdメンバーでしょうか。メンバーIDを入力してください。
    enter: '[was.id] + membership.filter(m, m.name == "m<<member>>").map(m, m.id)'
    wrong:
    - enter: '["m1", "m2", "m3"]'
      why:
        en: That is a name. `etcdctl member list` shows the ID in its first column.
        ko: 이 값은 이름입니다. ID는 `etcdctl member list` 출력의 첫 번째 열에 있습니다.
        ja: それは名前です。IDは`etcdctl member list`の最初の列にあります。
    - enter: 'membership.filter(m, m.name != "m<<member>>").map(m, m.id)'
      why:
        en: That member is only waiting for another. Compare the members' own metrics.
        ko: 이 멤버는 다른 멤버를 기다릴 뿐입니다. 멤버별 메트릭을 비교하세요.
        ja: そのメンバーは、別のメンバーを待っているだけです。メンバーごとのメトリクスを比べてください。
  - text: {en: Every write through kube-apiserver is fast again, ko: kube-apiserver를 거치는 모든 쓰기가 다시 빨라짐, ja: kube-apiserver経由の書き込みがすべて速い}
    cel: <<serving>> && !<<commits_wait>> && !<<requests_wait>>
    now:
      en: '{string(!<<serving>> ? "writes are not being served." : <<commits_wait>> ? "every write is slow." : <<requests_wait>> ? "some writes are still slow." : "writes are fast.")}'
      ko: '{string(!<<serving>> ? "쓰기가 처리되지 않습니다." : <<commits_wait>> ? "모든 쓰기가 느립니다." : <<requests_wait>> ? "일부 쓰기가 아직 느립니다." : "쓰기가 빠릅니다.")}'
      ja: '{string(!<<serving>> ? "書き込みが処理されていません。" : <<commits_wait>> ? "すべての書き込みが遅い状態です。" : <<requests_wait>> ? "一部の書き込みがまだ遅い状態です。" : "書き込みは速い状態です。")}'
    show: {view: metrics, tab: overview}
  keep:
  - text: {en: etcd can tolerate the failure of a member, ko: etcd가 멤버 하나의 장애를 견딜 수 있음, ja: etcdがメンバー1台の障害に耐えられる}
    cel: (size(<<up>>) - 1) * 2 > size(membership.filter(v, !v.learner))
    lost:
      en: Too few voting members are running and connected to tolerate a failure.
      ko: 실행 중이고 연결된 투표 멤버가 부족해 장애를 견딜 수 없습니다.
      ja: 稼働中で接続されている投票メンバーが足りず、障害に耐えられません。
  advice:
  - when: last_command.exists(c, c.output.contains("no leader endpoint given"))
    text:
      en: Send that request to the leader, with `--endpoints`.
      ko: 이 요청은 `--endpoints` 플래그로 리더에 보내세요.
      ja: このリクエストは、`--endpoints`でリーダーに送ってください。
  - when: <<serving>> && !<<commits_wait>> && <<requests_wait>>
    text:
      en: kube-apiserver still sends requests to the slow member. See `--etcd-servers` in `/etc/kubernetes/manifests/kube-apiserver.yaml`.
      ko: kube-apiserver가 아직 느린 멤버로 요청을 보냅니다. `/etc/kubernetes/manifests/kube-apiserver.yaml` 파일의 `--etcd-servers` 플래그를 확인하세요.
      ja: kube-apiserverは、まだ遅いメンバーにリクエストを送っています。`/etc/kubernetes/manifests/kube-apiserver.yaml`の`--etcd-servers`を確認してください。
  - when: leader == "m<<member>>" && !<<requests_wait>>
    text:
      en: The slow member is still the leader. Use `etcdctl move-leader`.
      ko: 느린 멤버가 여전히 리더입니다. `etcdctl move-leader` 명령을 사용하세요.
      ja: 遅いメンバーが、まだリーダーのままです。`etcdctl move-leader`を使ってください。
  hints:
  - en: In the Metrics view, the latency rose but the load did not, and kube-apiserver spends the time waiting for etcd. Compare the members in the other tabs.
    ko: ‘메트릭’ 뷰를 보면 지연 시간은 늘었지만 부하는 그대로이고, kube-apiserver는 etcd를 기다리고 있습니다. 다른 탭에서 멤버끼리 비교해 보세요.
    ja: 「メトリクス」ビューでは、レイテンシーは増えていますが負荷は変わらず、kube-apiserverはetcdを待っています。ほかのタブでメンバー同士を比べてください。
  - en: "Each write is flushed to a log on disk: a *WAL fsync*. The Disk tab shows that on m<<member>>, this takes far longer than the recommended 10 ms. As the leader, it delays every write."
    ko: 모든 쓰기는 디스크의 로그에 기록되는데, 이를 *WAL fsync*라고 합니다. ‘디스크’ 탭을 보면 m<<member>> 멤버는 여기에 권장치 10 ms보다 훨씬 오래 걸립니다. 이 멤버가 리더라서 모든 쓰기가 늦어집니다.
    ja: 書き込みは毎回、ディスク上のログに記録されます。これが*WALのfsync*です。「ディスク」タブを見ると、m<<member>>では推奨値の10 msを大きく超えています。このメンバーがリーダーのため、すべての書き込みが遅れます。
  - en: Make another member the leader. kube-apiserver also sends some requests straight to m<<member>>, so take m<<member>> out of `--etcd-servers`.
    ko: 다른 멤버를 리더로 만드세요. kube-apiserver는 일부 요청을 m<<member>> 멤버로 직접 보내므로 `--etcd-servers` 플래그에서도 이 멤버를 빼세요.
    ja: 別のメンバーをリーダーにしてください。kube-apiserverは一部のリクエストをm<<member>>に直接送るため、`--etcd-servers`からもm<<member>>を外します。
  - en: |-
      Send the transfer to the current leader:

      `etcdctl --endpoints=etcd<<member>>:2379 move-leader $(etcdctl member list | grep etcd1 | cut -d, -f1)`
    ko: |-
      리더 이전 요청은 현재 리더에 보내세요.

      `etcdctl --endpoints=etcd<<member>>:2379 move-leader $(etcdctl member list | grep etcd1 | cut -d, -f1)`
    ja: |-
      リーダーの移譲は、現在のリーダーに要求してください。

      `etcdctl --endpoints=etcd<<member>>:2379 move-leader $(etcdctl member list | grep etcd1 | cut -d, -f1)`
  - en: |-
      Remove the endpoint. kube-apiserver restarts when its manifest changes:

      `sed -i 's#,https://etcd<<member>>:2379##' /etc/kubernetes/manifests/kube-apiserver.yaml`
    ko: |-
      엔드포인트를 제거하세요. 매니페스트가 바뀌면 kube-apiserver가 재시작합니다.

      `sed -i 's#,https://etcd<<member>>:2379##' /etc/kubernetes/manifests/kube-apiserver.yaml`
    ja: |-
      エンドポイントを削除してください。マニフェストが変わると、kube-apiserverが再起動します。

      `sed -i 's#,https://etcd<<member>>:2379##' /etc/kubernetes/manifests/kube-apiserver.yaml`
solution:
- - for n in 1 2 3; do curl -s http://127.0.0.$n:2381/metrics | grep -E '^etcd_(disk_wal_fsync.*_sum|server_is_leader)'; done
  - etcdctl member list
  - &transfer etcdctl --endpoints=etcd<<member>>:2379 move-leader $(etcdctl member list | grep etcd1 | cut -d, -f1)
  - &endpoint sed -i 's#,https://etcd<<member>>:2379##' /etc/kubernetes/manifests/kube-apiserver.yaml
also:
# Restarting the leader causes an election.
- moves: [*endpoint, {fault: crash, member: m<<member>>}, {sleep: 5s}, {fault: restart, member: m<<member>>}]
refused:
- {goal: 3, moves: ["etcdctl move-leader $(etcdctl member list | grep etcd1 | cut -d, -f1)"]}
# The requests that kube-apiserver sends to the slow member still wait for it.
- {goal: 3, moves: [*transfer]}
# Every commit still waits for the leader.
- {goal: 3, moves: [*endpoint]}
# A healthy endpoint.
- {goal: 3, moves: [*transfer, "sed -i 's#https://etcd1:2379,##' /etc/kubernetes/manifests/kube-apiserver.yaml"]}
# Writes are fast, but two members tolerate no failure.
- {keep: 1, moves: [{fault: crash, member: m<<member>>}]}
- {keep: 1, moves: [*transfer, "etcdctl member remove $(etcdctl member list | grep etcd<<member>> | cut -d, -f1)"]}
recap:
  points:
  - en: The disk of m<<member>> was slow. A slow leader delays every write, and a slow follower only the requests that are sent to it.
    ko: 원인은 m<<member>> 멤버의 느린 디스크였습니다. 리더가 느리면 모든 쓰기가, 팔로워가 느리면 그 멤버로 보낸 요청만 느려집니다.
    ja: 原因は、m<<member>>のディスクの遅さでした。リーダーが遅いとすべての書き込みが、フォロワーが遅いとそのメンバー宛てのリクエストだけが遅くなります。
  - en: Replace the disk anyway. Its member can be elected again, and every write waits for it if another member fails.
    ko: 그래도 디스크는 교체하세요. 그 멤버가 다시 리더로 선출될 수 있고, 다른 멤버에 장애가 나면 모든 쓰기가 그 디스크를 기다립니다.
    ja: それでもディスクは交換してください。そのメンバーが再びリーダーに選ばれることがあり、別のメンバーが故障すればすべての書き込みがそのディスクを待ちます。
  - en: Give etcd a fast disk of its own, and alert when 1% of its log flushes (WAL fsync) exceed 10 ms. A health check does not notice a disk like this.
    ko: etcd에는 빠른 전용 디스크를 쓰고, 로그 기록(WAL fsync)의 1%가 10 ms를 넘으면 알림을 받으세요. 헬스 체크로는 이런 디스크를 발견하지 못합니다.
    ja: etcdには高速な専用ディスクを使い、ログの記録(WALのfsync)の1%が10 msを超えたらアラートを出してください。ヘルスチェックでは、このようなディスクを検出できません。
  commands:
  - curl -s http://127.0.0.1:2381/metrics | grep wal_fsync
  - etcdctl endpoint status --cluster -w table
  - etcdctl --endpoints=LEADER_URL move-leader ID
