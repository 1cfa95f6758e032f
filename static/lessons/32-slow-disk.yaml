format: 1
id: slow-disk
challenge: true
title: {en: Every write is slow, ko: 모든 쓰기가 느려진 클러스터, ja: すべての書き込みが遅い}
track: incidents
focused: true
builds_on: [leader]
teaches: [metrics, wal]
minutes: 8
question:
  en: Nothing is down, but writes have become slow. Can you find the cause, and make them fast again?
  ko: 멈춘 것은 없는데 쓰기가 느려졌습니다. 원인을 찾아 다시 빠르게 만들 수 있을까요?
  ja: 何も止まっていないのに、書き込みが遅い。原因を見つけて元に戻せる？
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
world: {profile: kubeadm, nodes: 10, controllers: false}
# The API server uses only m1. m<<member>> leads, and then its disk becomes slow. The Leases of the nodes provide the writes.
# The setup ends within the first minute, before the watch caches' periodic reads add to the request rate.
setup:
- sed -i 's#,https://etcd[23]:2379##g' /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 6
- etcdctl move-leader $(etcdctl member list | grep etcd<<member>> | cut -d, -f1) --endpoints=etcd1:2379,etcd2:2379,etcd3:2379
- sleep: 25s
- {fault: slow-disk, member: m<<member>>, fsync: 150ms}
- sleep: 25s
steps:
- title: {en: Make writes fast again, ko: 쓰기 속도 회복하기, ja: 書き込みの速さを取り戻す}
  text:
    en: |-
      Every change with kubectl has become slow, although nothing is down. Find the cause, and make writes fast again with the machines that you have.

      These charts are the cluster's *metrics*. Before a member confirms a write, it saves it in a file on its disk, the *WAL*.
    ko: |-
      멈춘 것은 없는데 kubectl로 하는 모든 변경이 느려졌습니다. 원인을 찾고, 지금 있는 머신만으로 쓰기를 다시 빠르게 만드세요.

      이 차트는 클러스터의 *메트릭*입니다. 멤버는 쓰기에 응답하기 전에 디스크의 *WAL* 파일에 저장합니다.
    ja: |-
      何も止まっていないのに、kubectlでの変更がすべて遅くなりました。原因を見つけ、今あるマシンだけで書き込みを速くしてください。

      このグラフは、クラスターの*メトリクス*です。メンバーは、書き込みに応答する前に、ディスク上の*WAL*というファイルに保存します。
  stage: {view: metrics, tab: overview}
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
    show: {view: metrics, tab: disk}
  - text: {en: Which member is at fault?, ko: 어느 멤버가 원인인가요?, ja: 原因は、どのメンバーですか。}
    enter: '["m<<member>>"] + membership.filter(m, m.name == "m<<member>>").map(m, m.id)'
    wrong:
    - enter: '["m1", "m2", "m3"].filter(name, name != "m<<member>>")'
      why:
        en: That member is only waiting for another. Compare the members' own metrics.
        ko: 이 멤버는 다른 멤버를 기다릴 뿐입니다. 멤버별 메트릭을 비교하세요.
        ja: そのメンバーは、別のメンバーを待っているだけです。メンバーごとのメトリクスを比べてください。
  - text:
      en: Writes are fast again, with all three members running
      ko: 세 멤버가 모두 실행 중이고 쓰기가 다시 빨라짐
      ja: 3台すべてが稼働し、書き込みが元の速さに戻っている
    cel: <<serving>> && !<<commits_wait>> && size(<<up>>) == 3
    now:
      en: '{string(!<<serving>> ? "wait for a leader." : <<commits_wait>> ? "every write is slow." : size(<<up>>) < 3 ? "a member is down." : "they are.")}'
      ko: '{string(!<<serving>> ? "리더가 정해질 때까지 기다리세요." : <<commits_wait>> ? "모든 쓰기가 느립니다." : size(<<up>>) < 3 ? "멈춘 멤버가 있습니다." : "빠릅니다.")}'
      ja: '{string(!<<serving>> ? "リーダーが決まるまで待ってください。" : <<commits_wait>> ? "すべての書き込みが遅い状態です。" : size(<<up>>) < 3 ? "止まっているメンバーがあります。" : "速くなりました。")}'
    show: {view: overview, tab: copies}
  keep:
  - text: {en: No member is removed, ko: 어떤 멤버도 제거하지 않음, ja: どのメンバーも削除しない}
    cel: size(membership) >= 3
    lost: {en: Two members cannot survive a failure., ko: 멤버 2개로는 장애를 견딜 수 없습니다., ja: 2台では、障害に耐えられません。}
  advice:
  - when: leader == "m<<member>>" && (size(<<up>>) < 3 || processes.exists(p, p.name == leader && p.starts > was.starts))
    text:
      en: The slow member still leads. It must be down until the others have elected a leader.
      ko: 느린 멤버가 여전히 리더입니다. 나머지가 새 리더를 뽑을 때까지 그 멤버가 멈춰 있어야 합니다.
      ja: 遅いメンバーが、まだリーダーです。残りが新しいリーダーを選ぶまで、そのメンバーを止めておく必要があります。
  remember: {starts: 'processes.filter(p, p.name == "m<<member>>")[0].starts'}
  hints:
  - en: The latency rose, but the load did not. Compare the members in the tab Disk.
    ko: 지연 시간은 늘었지만 부하는 그대로입니다. ‘디스크’ 탭에서 멤버를 비교하세요.
    ja: レイテンシーは上がりましたが、負荷は変わっていません。「ディスク」タブでメンバーを比べてください。
  - en: m<<member>> is slow to save its WAL, and as the leader it delays every write. A quorum does not need a slow follower.
    ko: m<<member>> 멤버는 WAL 저장이 느리고, 리더이기 때문에 모든 쓰기를 늦춥니다. 느린 멤버가 팔로워라면 그 멤버 없이도 쿼럼이 됩니다.
    ja: m<<member>>はWALの保存が遅く、リーダーなので、すべての書き込みを遅らせます。フォロワーなら、遅い1台を待たなくてもクォーラムに届きます。
  - en: Crash m<<member>>, wait for the election, and restart it.
    ko: m<<member>> 멤버를 강제 종료하고, 리더 선출을 기다린 뒤 재시작하세요.
    ja: m<<member>>をクラッシュさせ、リーダー選出を待ってから再起動してください。
solution:
- - {fault: crash, member: m<<member>>}
  - {sleep: 5s}
  - {fault: restart, member: m<<member>>}
also:
- moves: ["etcdctl --endpoints=etcd<<member>>:2379 move-leader $(etcdctl member list | grep etcd1 | cut -d, -f1)"]
refused:
- {goal: 3, moves: [{fault: crash, member: m1}]}
# Writes are fast, but two members tolerate no failure.
- {goal: 3, moves: [{fault: crash, member: m<<member>>}]}
- {keep: 1, moves: ["etcdctl member remove $(etcdctl member list | grep etcd<<member>> | cut -d, -f1)"]}
recap:
  points:
  - en: The disk of m<<member>> was slow. A slow leader delays every write, and a slow follower only the requests that are sent to it.
    ko: 원인은 m<<member>> 멤버의 느린 디스크였습니다. 리더가 느리면 모든 쓰기가, 팔로워가 느리면 그 멤버로 보낸 요청만 느려집니다.
    ja: 原因は、m<<member>>のディスクの遅さでした。リーダーが遅いとすべての書き込みが、フォロワーが遅いとそのメンバー宛てのリクエストだけが遅くなります。
  - en: On a real cluster, `etcdctl move-leader` changes the leader without a crash. Replace the disk anyway, since its member can be elected again.
    ko: 실제 클러스터에서는 `etcdctl move-leader` 명령으로 강제 종료 없이 리더를 바꿉니다. 그 멤버가 다시 리더가 될 수 있으니 디스크는 꼭 교체하세요.
    ja: 実際のクラスターでは、`etcdctl move-leader`でクラッシュさせずにリーダーを交代できます。そのメンバーが再びリーダーになることもあるので、ディスクは交換してください。
  - en: Give etcd a fast disk of its own, and alert when 1% of its log flushes (WAL fsync) exceed 10 ms. A health check does not notice a disk like this.
    ko: etcd에는 빠른 전용 디스크를 쓰고, 로그 기록(WAL fsync)의 1%가 10 ms를 넘으면 알림을 받으세요. 헬스 체크로는 이런 디스크를 발견하지 못합니다.
    ja: etcdには高速な専用ディスクを使い、ログの記録(WALのfsync)の1%が10 msを超えたらアラートを出してください。ヘルスチェックでは、このようなディスクを検出できません。
  commands:
  - curl -s http://127.0.0.1:2381/metrics | grep wal_fsync
  - etcdctl endpoint status --cluster -w table
  - etcdctl --endpoints=LEADER_URL move-leader ID
