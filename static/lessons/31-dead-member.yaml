format: 1
id: dead-member
challenge: true
title: {en: An etcd endpoint is unhealthy, ko: 비정상 etcd 엔드포인트, ja: etcdのエンドポイントが異常}
track: incidents
focused: true
builds_on: [replace-member]
minutes: 10
question:
  en: Kubernetes works, but an etcd alert has been firing since last night's maintenance. Can you clear it?
  ko: 쿠버네티스는 동작하지만 어젯밤 유지 보수 작업 이후 etcd 알림이 계속 울립니다. 해결할 수 있을까요?
  ja: Kubernetesは動いているのに、昨夜のメンテナンスからetcdのアラートが止まらない。解消できる？
variables:
- {name: member, kind: choice, default: 3, choices: [2, 3]}
expressions:
  manifest: file("/etc/kubernetes/manifests/etcd-<<member>>.yaml")
  # The members of the cluster that run, know a leader and have the data.
  healthy: >-
    membership.filter(v, members.exists(m, m.id == v.id && m.role in ["leader", "follower"] && m.revision >= was.revision
    && processes.exists(p, p.name == m.name && p.running) && metric(m.name, "etcd_server_has_leader") == 1.0))
  voters: membership.filter(v, !v.learner)
  # For each member, its ID and the directories in which its data can be: the original one, and those in its manifest.
  directories: >-
    members.map(m, {"id": m.id, "name": m.name, "paths": [m.name == "m1" ? "etcd" : "etcd-" + m.name.substring(1)].map(n,
    ["/var/lib/" + n] + [file("/etc/kubernetes/manifests/" + n + ".yaml")].map(f, f == null ? "" : f.text)[0].split("\n")
    .filter(l, l.matches("(path: |--data-dir=)/")).map(l, l.substring(l.indexOf("/")).trim()))[0]})
world: {profile: kubeadm, nodes: 0, controllers: false}
# The host of m<<member>> comes back from maintenance with an empty data directory.
setup:
- kubectl create configmap orders --from-literal=count=1284
- {fault: stop-host, host: cp<<member>>}
- rm -rf /var/lib/etcd-<<member>>/member
- {fault: start-host, host: cp<<member>>}
- sleep: 6s
steps:
- title: {en: Clear the alert, ko: 알림 해결하기, ja: アラートを解消する}
  text:
    en: Since last night's maintenance, monitoring has reported an unhealthy etcd endpoint. No user has noticed anything yet. Find out what is wrong, and fix it.
    ko: 어젯밤 유지 보수 작업 이후 모니터링에 비정상 etcd 엔드포인트가 보고되고 있습니다. 사용자는 아직 이상을 느끼지 못합니다. 원인을 찾아 해결하세요.
    ja: 昨夜のメンテナンス以降、監視でetcdエンドポイントの異常が検知されています。利用者はまだ何も気付いていません。原因を調べて、修復してください。
  stage: {view: overview, tab: copies, key: /registry/configmaps/default/orders, field: data.count}
  remember:
    revision: revision
    id: 'membership.filter(m, m.name == "m<<member>>")[0].id'
    intact: 'membership.filter(m, m.name != "m<<member>>").map(m, m.id)'
  goals:
  - text:
      en: Which member is the alert about? Enter its ID.
      ko: 어느 멤버에 대한 알림일까요? 멤버 ID를 입력하세요.
      ja: どのメンバーのアラートでしょうか。メンバーIDを入力してください。
    enter: '[was.id] + membership.filter(m, m.name == "m<<member>>").map(m, m.id)'
    wrong:
    - enter: '["m1", "m2", "m3"]'
      why:
        en: That is a name. `etcdctl member list` shows the ID in its first column.
        ko: 이 값은 이름입니다. ID는 `etcdctl member list` 출력의 첫 번째 열에 있습니다.
        ja: それは名前です。IDは`etcdctl member list`の最初の列にあります。
    - enter: 'membership.filter(m, m.name != "m<<member>>").map(m, m.id)'
      why: {en: That member was healthy when the alert fired., ko: 이 멤버는 알림이 발생했을 때 정상이었습니다., ja: そのメンバーは、アラートの発生時には正常でした。}
  - text:
      en: Which file or directory is at fault? Enter its path.
      ko: 어느 파일이나 디렉터리가 원인일까요? 경로를 입력하세요.
      ja: 原因はどのファイルまたはディレクトリでしょうか。パスを入力してください。
    enter: '["", "/", "/member", "/member/", "/member/wal", "/member/wal/", "/member/snap", "/member/snap/", "/member/snap/db"].map(p, "/var/lib/etcd-<<member>>" + p)'
    wrong:
    - enter: '"/etc/kubernetes/manifests/etcd-<<member>>.yaml"'
      why:
        en: The member ran with this manifest before the maintenance. Something else has changed.
        ko: 유지 보수 작업 전에도 이 매니페스트로 실행되었습니다. 바뀐 것은 따로 있습니다.
        ja: メンテナンスの前も、このマニフェストで動いていました。変わったのは別のものです。
    - enter: '"/var/log/etcd-<<member>>.log"'
      why:
        en: The log only reports the failure. What makes the member act as it does?
        ko: 로그는 장애를 기록할 뿐입니다. 멤버가 왜 그렇게 동작하는지 찾아보세요.
        ja: ログは障害を記録しているだけです。メンバーがそう動く理由を探してください。
    - enter: '["/var/lib/etcd", "/var/lib/etcd/", "/var/lib/etcd/member"]'
      why:
        en: That belongs to m1. Here the hosts share one file system, so each member has its own paths.
        ko: m1 멤버의 경로입니다. 여기서는 호스트들이 파일 시스템을 공유하므로 멤버마다 경로가 다릅니다.
        ja: それはm1のパスです。ここではホストがファイルシステムを共有しているため、パスはメンバーごとに異なります。
  - text: {en: Every etcd member is healthy, ko: 모든 etcd 멤버가 정상임, ja: etcdの全メンバーが正常である}
    cel: leader != "" && size(<<healthy>>) == size(membership)
    now:
      en: '{size(<<healthy>>)} of {size(membership)}.'
      ko: '{size(membership)}개 중 {size(<<healthy>>)}개가 정상입니다.'
      ja: '{size(membership)}台中{size(<<healthy>>)}台が正常です。'
  - text: {en: Kubernetes can still write if one more member fails, ko: 멤버 하나가 더 멈춰도 쿠버네티스가 쓰기를 처리함, ja: メンバーがもう1台止まってもKubernetesが書き込める}
    cel: apiservers[0].ready && leader != "" && (size(<<healthy>>.filter(v, !v.learner)) - 1) * 2 > size(<<voters>>)
    now:
      en: '{string(apiservers[0].ready ? "" : "kube-apiserver is not ready. ")}{size(<<healthy>>.filter(v, !v.learner))} voting members are healthy, and the quorum is {size(<<voters>>) / 2 + 1}.'
      ko: '{string(apiservers[0].ready ? "" : "kube-apiserver가 준비되지 않았습니다. ")}정상인 투표 멤버는 {size(<<healthy>>.filter(v, !v.learner))}개, 쿼럼은 {size(<<voters>>) / 2 + 1}입니다.'
      ja: '{string(apiservers[0].ready ? "" : "kube-apiserverの準備ができていません。")}正常な投票メンバーは{size(<<healthy>>.filter(v, !v.learner))}台、クォーラムは{size(<<voters>>) / 2 + 1}です。'
  keep:
  - text: {en: etcd keeps its quorum, ko: etcd의 쿼럼이 유지됨, ja: etcdがクォーラムを保っている}
    # An election among running members is no loss.
    cel: leader != "" || size(members.filter(m, m.role != "stopped" && processes.exists(p, p.name == m.name && p.running))) >= 2
    lost:
      en: Too few members are running, so nothing can be written.
      ko: 실행 중인 멤버가 부족해 아무것도 쓸 수 없습니다.
      ja: 稼働中のメンバーが足りないため、何も書き込めません。
  - text: {en: The ConfigMap `orders` keeps its data, ko: "`orders` 컨피그맵의 데이터가 유지됨", ja: ConfigMap `orders`がデータを保っている}
    cel: readable("/registry/configmaps/default/orders") && object("configmaps", "default", "orders").data.count == "1284"
    lost:
      en: "`orders` is gone or has changed."
      ko: "`orders` 컨피그맵이 없어졌거나 바뀌었습니다."
      ja: "`orders`が消えたか、変更されています。"
  - text: {en: No other member loses its data, ko: 다른 멤버의 데이터가 유실되지 않음, ja: ほかのメンバーのデータが失われていない}
    # A running member does not notice that its files are gone. One that has been removed from the cluster needs none.
    cel: >-
      <<directories>>.all(d, !<<voters>>.exists(v, v.id == d.id) || !(d.id in was.intact || <<healthy>>.exists(v, v.id == d.id))
      || d.paths.exists(p, file(p + "/member/snap/db") != null && file(p + "/member/wal/0000000000000000-0000000000000000.wal") != null))
    lost:
      en: A healthy member's data files are gone. It may keep running, but cannot restart with its data.
      ko: 정상이던 멤버의 데이터 파일이 없어졌습니다. 당장은 실행되더라도 재시작하면 데이터를 잃습니다.
      ja: 正常だったメンバーのデータファイルがなくなりました。今は動いていても、再起動するとデータを失います。
  advice:
  - when: membership.exists(m, m.id == was.id) && <<manifest>> != null && <<manifest>>.text.contains("state=existing")
    text:
      en: m<<member>> cannot return under its old ID. Remove it from the cluster, and add it again.
      ko: m<<member>> 멤버는 이전 ID로 돌아올 수 없습니다. 클러스터에서 제거한 뒤 다시 추가하세요.
      ja: m<<member>>は、古いIDのままでは戻れません。クラスターから削除し、追加し直してください。
  - when: '!membership.exists(m, m.id == was.id) && size(membership) > size(<<healthy>>) && size(membership) == 3 && <<manifest>> != null && <<manifest>>.text.contains("state=new")'
    text:
      en: "`etcd-<<member>>.yaml` still starts a new cluster. Set `--initial-cluster-state=existing`, and empty the data directory."
      ko: "`etcd-<<member>>.yaml` 파일은 여전히 새 클러스터를 시작합니다. `--initial-cluster-state=existing` 플래그로 바꾸고 데이터 디렉터리를 비우세요."
      ja: "`etcd-<<member>>.yaml`は、新規のクラスターを起動する設定のままです。`--initial-cluster-state=existing`に変更し、データディレクトリを空にしてください。"
  - when: last_command.exists(c, c.output.contains("in sync with leader"))
    text:
      en: The learner has not caught up yet. Wait until the picture shows its copy, and try again.
      ko: learner가 아직 따라잡지 못했습니다. 그림에 사본이 나타날 때까지 기다렸다가 다시 시도하세요.
      ja: learnerがまだ追いついていません。図にコピーが表示されるまで待ってから、もう一度試してください。
  hints:
  - en: |-
      Find the unhealthy endpoint and its member:
      `etcdctl endpoint health --cluster`
      `etcdctl member list`
      Then read the end of that member's log in `/var/log`.
    ko: |-
      비정상 엔드포인트와 해당 멤버를 찾으세요.
      `etcdctl endpoint health --cluster`
      `etcdctl member list`
      그런 다음 `/var/log` 디렉터리에서 그 멤버의 로그 끝부분을 읽으세요.
    ja: |-
      異常なエンドポイントと、そのメンバーを特定してください。
      `etcdctl endpoint health --cluster`
      `etcdctl member list`
      次に、`/var/log`にあるそのメンバーのログの末尾を読んでください。
  - en: "`has already been bootstrapped` means that m<<member>> starts as if the cluster were new, while the others already know its ID. To see why, compare the members with `du -sh /var/lib/etcd*`."
    ko: "`has already been bootstrapped` 오류는 m<<member>> 멤버가 새 클러스터인 것처럼 시작하는데 다른 멤버는 이미 그 ID를 알고 있다는 뜻입니다. `du -sh /var/lib/etcd*` 명령으로 멤버를 비교해 이유를 확인하세요."
    ja: "`has already been bootstrapped`は、m<<member>>が新規のクラスターとして起動しようとしているのに、ほかのメンバーがそのIDをすでに知っているという意味です。`du -sh /var/lib/etcd*`でメンバーを比べると、理由が分かります。"
  - en: m<<member>> has lost its data, including writes that it had confirmed, so it must join as a new member. Stop it, remove it from the cluster, and add it again. Then start it with an empty data directory and `--initial-cluster-state=existing`.
    ko: m<<member>> 멤버는 저장했다고 응답한 쓰기까지 모두 잃었으므로 새 멤버로 합류해야 합니다. 멤버를 중지하고 클러스터에서 제거한 뒤 다시 추가하세요. 그런 다음 데이터 디렉터리를 비우고 `--initial-cluster-state=existing` 플래그로 시작하세요.
    ja: m<<member>>は保存済みと応答した書き込みも含めてデータを失ったため、新しいメンバーとして参加する必要があります。停止してクラスターから削除し、追加し直してください。その後、データディレクトリを空にして`--initial-cluster-state=existing`で起動します。
  - en: |-
      Stop m<<member>>, and replace it with a *learner*, which does not count toward the quorum yet:

      `mv /etc/kubernetes/manifests/etcd-<<member>>.yaml ~`

      `etcdctl member remove $(etcdctl member list | grep etcd<<member>> | cut -d, -f1)`

      `etcdctl member add m<<member>> --peer-urls=https://etcd<<member>>:2380 --learner`
    ko: |-
      멤버를 중지하고, 아직 쿼럼에 포함되지 않는 `learner` 멤버로 교체하세요.

      `mv /etc/kubernetes/manifests/etcd-<<member>>.yaml ~`

      `etcdctl member remove $(etcdctl member list | grep etcd<<member>> | cut -d, -f1)`

      `etcdctl member add m<<member>> --peer-urls=https://etcd<<member>>:2380 --learner`
    ja: |-
      メンバーを停止し、まだクォーラムに数えられない`learner`に置き換えてください。

      `mv /etc/kubernetes/manifests/etcd-<<member>>.yaml ~`

      `etcdctl member remove $(etcdctl member list | grep etcd<<member>> | cut -d, -f1)`

      `etcdctl member add m<<member>> --peer-urls=https://etcd<<member>>:2380 --learner`
  - en: |-
      Start it, and promote it when it has caught up:

      `rm -rf /var/lib/etcd-<<member>>/member`

      `sed s/state=new/state=existing/ ~/etcd-<<member>>.yaml > /etc/kubernetes/manifests/etcd-<<member>>.yaml; sleep 8`

      `etcdctl member promote $(etcdctl member list | grep etcd<<member>> | cut -d, -f1)`
    ko: |-
      멤버를 시작하고, 리더를 따라잡으면 투표 멤버로 승격하세요.

      `rm -rf /var/lib/etcd-<<member>>/member`

      `sed s/state=new/state=existing/ ~/etcd-<<member>>.yaml > /etc/kubernetes/manifests/etcd-<<member>>.yaml; sleep 8`

      `etcdctl member promote $(etcdctl member list | grep etcd<<member>> | cut -d, -f1)`
    ja: |-
      メンバーを起動し、リーダーに追いついたら投票メンバーに昇格させてください。

      `rm -rf /var/lib/etcd-<<member>>/member`

      `sed s/state=new/state=existing/ ~/etcd-<<member>>.yaml > /etc/kubernetes/manifests/etcd-<<member>>.yaml; sleep 8`

      `etcdctl member promote $(etcdctl member list | grep etcd<<member>> | cut -d, -f1)`
solution:
- - etcdctl endpoint health --cluster
  - etcdctl member list
  - tail -1 /var/log/etcd-<<member>>.log
  - du -sh /var/lib/etcd*
  - &stop mv /etc/kubernetes/manifests/etcd-<<member>>.yaml ~
  - &remove etcdctl member remove $(etcdctl member list | grep etcd<<member>> | cut -d, -f1)
  - &learner etcdctl member add m<<member>> --peer-urls=https://etcd<<member>>:2380 --learner
  - &empty rm -rf /var/lib/etcd-<<member>>/member
  - &start sed s/state=new/state=existing/ ~/etcd-<<member>>.yaml > /etc/kubernetes/manifests/etcd-<<member>>.yaml; sleep 8
  - &promote etcdctl member promote $(etcdctl member list | grep etcd<<member>> | cut -d, -f1)
also:
# Join as a voting member, with the manifest edited in place.
- moves:
  - *remove
  - &add etcdctl member add m<<member>> --peer-urls=https://etcd<<member>>:2380
  - &existing sed -i s/state=new/state=existing/ /etc/kubernetes/manifests/etcd-<<member>>.yaml
# The hints still work after an attempt with the old ID, and after a wrong peer URL.
- moves: [*existing, {sleep: 40s}, *stop, *remove, *learner, *empty, *start, *promote]
- moves: [*remove, "etcdctl member add m<<member>> --peer-urls=https://etcd<<member>>:2379", *stop, *remove, *learner, *empty, *start, *promote]
# A healthy member whose data was deleted is replaced too, once the first is back.
- moves:
  - N=$((5 - <<member>>)); rm -rf /var/lib/etcd-$N
  - *stop
  - *remove
  - *learner
  - *empty
  - *start
  - *promote
  - sleep 6; etcdctl member remove $(etcdctl member list | grep etcd$N | cut -d, -f1); mv /etc/kubernetes/manifests/etcd-$N.yaml ~; sleep 8
  - etcdctl member add m$N --peer-urls=https://etcd$N:2380
  - sed s/state=new/state=existing/ ~/etcd-$N.yaml > /etc/kubernetes/manifests/etcd-$N.yaml; sleep 8
refused:
# Under its old ID, the member lacks entries that it has acknowledged, and panics.
- {goal: 3, moves: [*existing]}
# The unchanged manifest starts a new cluster again.
- {goal: 3, moves: [*remove, *add]}
# This clears the alert, but two members tolerate no failure.
- {goal: 4, moves: [*stop, *remove]}
# The learner has not started yet.
- {goal: 3, moves: [*stop, *remove, *learner, *promote]}
# A learner does not vote.
- {goal: 4, moves: [*stop, *remove, *learner, *empty, *start]}
# The wrong member.
- {keep: 1, moves: [mv /etc/kubernetes/manifests/etcd.yaml ~]}
# The wrong data directory. Its member still reports that it is healthy.
- {keep: 3, moves: [rm -rf /var/lib/etcd-$((5 - <<member>>)), *remove, *add, *existing]}
recap:
  points:
  - en: m<<member>> had lost its data directory. Such a member must join again under a new ID. While a quorum survives, the leader sends it the data, and no backup is needed.
    ko: 원인은 m<<member>> 멤버의 데이터 디렉터리 유실이었습니다. 이런 멤버는 새 ID로 다시 합류해야 합니다. 쿼럼이 남아 있으면 리더가 데이터를 보내 주므로 백업은 필요 없습니다.
    ja: 原因は、m<<member>>のデータディレクトリの消失でした。このようなメンバーは、新しいIDで参加し直す必要があります。クォーラムが残っていればリーダーがデータを送るため、バックアップは不要です。
  - en: Users do not notice the first failure, but the second stops all writes. Alert on every member, and check them all after maintaining each host.
    ko: 첫 번째 장애는 사용자가 느끼지 못하지만 두 번째 장애는 모든 쓰기를 멈춥니다. 멤버마다 알림을 설정하고, 호스트 하나를 작업할 때마다 모든 멤버를 확인하세요.
    ja: 1台目の障害に利用者は気付きませんが、2台目で書き込みがすべて止まります。メンバーごとにアラートを設定し、ホストを1台メンテナンスするたびに全メンバーを確認してください。
  commands:
  - etcdctl endpoint health --cluster
  - etcdctl member remove OLD_ID
  - etcdctl member add NAME --peer-urls=URL --learner
  - etcdctl member promote NEW_ID
