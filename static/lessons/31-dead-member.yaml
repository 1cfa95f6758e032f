format: 1
id: dead-member
title: {en: An etcd endpoint is unhealthy, ko: 비정상 etcd 엔드포인트, ja: etcdのエンドポイントが異常}
track: incidents
minutes: 10
question:
  en: Kubernetes works, but an etcd alert has been firing since last night's maintenance. Can you clear it?
  ko: 쿠버네티스는 동작하지만 어젯밤 유지 보수 작업 이후 etcd 경보가 계속 울립니다. 해결할 수 있을까요?
  ja: Kubernetesは動いていますが、昨夜のメンテナンス以降、etcdのアラートが続いています。解消できるでしょうか。
variables:
- {name: member, kind: choice, default: 3, choices: [2, 3]}
world: {profile: kubeadm, nodes: 0, controllers: false}
# The host of m<<member>> is left off, with an empty data directory.
setup:
- kubectl create configmap orders --from-literal=count=1284
- {fault: stop-host, host: cp<<member>>}
- rm -rf /var/lib/etcd-<<member>>/member
- sleep: 6s
steps:
- title: {en: What is the alert about?, ko: 무엇에 대한 경보일까요?, ja: 何のアラートか}
  text:
    en: Monitoring reports an unhealthy etcd endpoint, but no user has noticed anything.
    ko: 모니터링에서 비정상 etcd 엔드포인트가 보고되었지만 사용자는 아무 이상도 느끼지 못합니다.
    ja: 監視が異常なetcdエンドポイントを報告していますが、利用者は何も気付いていません。
  stage: {view: keys, key: /registry/configmaps/default/orders}
  actions:
  - run: etcdctl endpoint health --cluster 2>&1 | grep ^https
    cel: new_commands.exists(c, c.line.contains("health") && c.output.matches("unhealthy|false"))
  - find: {member: m<<member>>}
    stage: {view: raft}
    text: {en: Select the member behind the alert, ko: 경보가 가리키는 멤버를 선택하세요, ja: アラートの対象のメンバーを選択してください}
    hints:
    - {en: "`etcd1` is the host of m1, and so on.", ko: "m1의 호스트는 `etcd1`입니다. 나머지도 같은 식입니다.", ja: "`etcd1`はm1のホストで、ほかも同様です。"}
  after:
    en: The other two are a quorum, so Kubernetes works. One more failure would stop all writes.
    ko: 나머지 두 멤버가 쿼럼을 이루므로 쿠버네티스는 동작합니다. 하나만 더 멈추면 모든 쓰기가 중단됩니다.
    ja: 残りの2台でクォーラムを満たすため、Kubernetesは動いています。もう1台止まると、書き込みがすべて止まります。
- title: {en: Does it come back?, ko: 다시 켜면 돌아올까요?, ja: 起動すれば戻るのか}
  text:
    en: Its host, cp<<member>>, was left off after the maintenance. The members' log files are in `/var/log`.
    ko: 이 멤버의 호스트(cp<<member>>)가 유지 보수 작업 후에 꺼진 채로 있었습니다. 멤버의 로그 파일은 `/var/log` 디렉터리에 있습니다.
    ja: ホストのcp<<member>>が、メンテナンス後も停止したままでした。メンバーのログファイルは`/var/log`にあります。
  stage: {view: raft}
  actions:
  - control: {fault: start-host, host: cp<<member>>}
    text: {en: Start cp<<member>>, ko: cp<<member>> 호스트를 시작하세요, ja: cp<<member>>を起動してください}
    cel: file("/var/log/etcd-<<member>>.log").text.contains("fatal")
  - goal: new_commands.exists(c, c.output.contains("has already been bootstrapped"))
    text: {en: Print the last line of the log file of m<<member>>, ko: m<<member>> 멤버 로그 파일의 마지막 줄을 출력하세요, ja: m<<member>>のログファイルの最終行を表示してください}
    hints:
    - {en: "`ls /var/log` shows a file for each member.", ko: "`ls /var/log` 명령으로 멤버별 파일을 확인하세요.", ja: "`ls /var/log`で、メンバーごとのファイルを確認できます。"}
    - {en: "`tail -1 /var/log/etcd-<<member>>.log`", ko: "`tail -1 /var/log/etcd-<<member>>.log`", ja: "`tail -1 /var/log/etcd-<<member>>.log`"}
    solution: [tail -1 /var/log/etcd-<<member>>.log]
  - run: du -sh /var/lib/etcd*
    text: {en: Compare the members' data directories, ko: 멤버들의 데이터 디렉터리를 비교하세요, ja: 各メンバーのデータディレクトリを比べてください}
  evidence: {output: /var/lib/etcd-<<member>>}
  after:
    en: The data of m<<member>> is gone, so it starts as if the cluster were new. The others already know its ID, and rely on the entries that it acknowledged. It therefore exits.
    ko: m<<member>> 멤버는 데이터를 잃어 새 클러스터인 것처럼 시작하려 합니다. 하지만 다른 멤버는 이미 그 ID를 알고, m<<member>>에 저장되었던 항목이 남아 있다고 믿습니다. 그래서 m<<member>> 멤버는 바로 종료됩니다.
    ja: m<<member>>はデータを失い、新規のクラスターとして起動しようとしています。ほかのメンバーはそのIDをすでに知っており、m<<member>>が保存したはずのエントリを当てにしています。そのため、m<<member>>はすぐに終了します。
- title: {en: Add first or remove first?, ko: 추가와 제거 중 무엇이 먼저일까요?, ja: 追加と削除のどちらが先か}
  text:
    en: m<<member>> must join again as a new member, with a new ID.
    ko: m<<member>> 멤버는 새 ID를 받아 새 멤버로 다시 합류해야 합니다.
    ja: m<<member>>は、新しいIDを持つ新しいメンバーとして参加し直す必要があります。
  stage: {view: raft}
  predict:
    question:
      en: If you added a fourth member first, what would the quorum be?
      ko: 네 번째 멤버를 먼저 추가하면 쿼럼은 몇이 될까요?
      ja: 先に4台目を追加すると、クォーラムは何台になるでしょうか。
    options:
    - {en: "Two, until it has started", ko: 새 멤버가 시작될 때까지는 2개, ja: 起動するまでは2台}
    - {en: "Three, immediately", ko: 즉시 3개, ja: すぐに3台}
    right: 2
    why:
      en: A voting member counts as soon as it is added. Two running of four are no quorum, so etcd rejects that change by default. Remove first.
      ko: 투표 멤버는 추가된 순간부터 계산에 들어갑니다. 4개 중 2개로는 쿼럼이 안 되므로 etcd는 기본적으로 이 변경을 거부합니다. 제거가 먼저입니다.
      ja: 投票メンバーは、追加した時点で数に入ります。4台中2台ではクォーラムにならないため、etcdはデフォルトでこの変更を拒否します。削除が先です。
  remember: {id: 'membership.filter(m, m.name == "m<<member>>")[0].id'}
  actions:
  - run: mv /etc/kubernetes/manifests/etcd-<<member>>.yaml ~
    text:
      en: Move the manifest of m<<member>> away, so that the kubelet stops restarting it
      ko: kubelet이 더는 재시작하지 않도록 m<<member>>의 매니페스트를 다른 곳으로 옮기세요
      ja: kubeletが再起動しないよう、m<<member>>のマニフェストを別の場所に移動してください
    cel: file("/etc/kubernetes/manifests/etcd-<<member>>.yaml") == null
  - goal: membership.size() == 2 && membership.all(m, m.id != was.id)
    text: {en: Remove m<<member>> from the cluster, ko: 클러스터에서 m<<member>> 멤버를 제거하세요, ja: クラスターからm<<member>>を削除してください}
    hints:
    - en: "`etcdctl member list` shows the IDs, and `etcdctl member remove` takes one."
      ko: "`etcdctl member list` 명령으로 ID를 찾아 `etcdctl member remove` 명령에 지정하세요."
      ja: "`etcdctl member list`でIDを調べ、`etcdctl member remove`に渡してください。"
    - {en: "`etcdctl member remove {was.id}`", ko: "`etcdctl member remove {was.id}`", ja: "`etcdctl member remove {was.id}`"}
    solution: ["etcdctl member remove $(etcdctl member list | grep m<<member>> | cut -d, -f1)"]
  evidence: {output: removed from cluster}
- title: {en: Where does its data come from?, ko: 데이터는 어디서 받을까요?, ja: データはどこから来るか}
  text:
    en: Two members tolerate no failure. Bring back the third, whose peer URL is `https://etcd<<member>>:2380`.
    ko: 멤버 2개로는 장애를 하나도 견디지 못합니다. 세 번째 멤버를 되살리세요. 피어 URL은 `https://etcd<<member>>:2380`입니다.
    ja: 2台では、1台の障害にも耐えられません。3台目を戻してください。ピアURLは`https://etcd<<member>>:2380`です。
  stage: {view: raft}
  remember: {revision: revision}
  actions:
  - goal: membership.size() == 3
    text: {en: Add m<<member>> as a new member, ko: m<<member>> 멤버를 새 멤버로 추가하세요, ja: m<<member>>を新しいメンバーとして追加してください}
    hints:
    - {en: See `etcdctl member add --help`., ko: "`etcdctl member add --help` 명령을 참고하세요.", ja: "`etcdctl member add --help`を参照してください。"}
    - en: "`etcdctl member add m<<member>> --peer-urls=https://etcd<<member>>:2380`"
      ko: "`etcdctl member add m<<member>> --peer-urls=https://etcd<<member>>:2380`"
      ja: "`etcdctl member add m<<member>> --peer-urls=https://etcd<<member>>:2380`"
    solution: ["etcdctl member add m<<member>> --peer-urls=https://etcd<<member>>:2380"]
  - goal: >-
      leader != "" && membership.size() == 3 && object("configmaps", "default", "orders") != null
      && membership.all(v, !v.learner && members.exists(m, m.id == v.id && m.role != "stopped" && m.revision >= was.revision))
    text:
      en: Put `~/etcd-<<member>>.yaml` back, changed so that m<<member>> joins the existing cluster
      ko: m<<member>> 멤버가 기존 클러스터에 합류하도록 `~/etcd-<<member>>.yaml` 파일을 고쳐 제자리에 돌려놓으세요
      ja: m<<member>>が既存のクラスターに参加するよう`~/etcd-<<member>>.yaml`を直し、元の場所に戻してください
    unmet:
      en: 'Voting members that are running: {membership.filter(v, !v.learner && members.exists(m, m.id == v.id && m.role != "stopped")).size()} of 3.'
      ko: '실행 중인 투표 멤버: 3개 중 {membership.filter(v, !v.learner && members.exists(m, m.id == v.id && m.role != "stopped")).size()}개.'
      ja: '稼働中の投票メンバー: 3台中{membership.filter(v, !v.learner && members.exists(m, m.id == v.id && m.role != "stopped")).size()}台。'
    hints:
    - en: Compare the last line that `member add` printed with the flag `--initial-cluster-state` in the manifest.
      ko: "`member add` 출력의 마지막 줄과 매니페스트의 `--initial-cluster-state` 플래그를 비교하세요."
      ja: "`member add`の出力の最終行と、マニフェストの`--initial-cluster-state`を比べてください。"
    - en: "`sed s/state=new/state=existing/ ~/etcd-<<member>>.yaml > /etc/kubernetes/manifests/etcd-<<member>>.yaml`"
      ko: "`sed s/state=new/state=existing/ ~/etcd-<<member>>.yaml > /etc/kubernetes/manifests/etcd-<<member>>.yaml`"
      ja: "`sed s/state=new/state=existing/ ~/etcd-<<member>>.yaml > /etc/kubernetes/manifests/etcd-<<member>>.yaml`"
    solution: [sed s/state=new/state=existing/ ~/etcd-<<member>>.yaml > /etc/kubernetes/manifests/etcd-<<member>>.yaml]
  evidence: {part: logs}
  after:
    en: The leader sent the new m<<member>> all the data. No backup was needed, because a quorum survived.
    ko: 리더가 새 m<<member>> 멤버에 모든 데이터를 보냈습니다. 쿼럼이 살아 있었으므로 백업은 필요하지 않았습니다.
    ja: リーダーが、新しいm<<member>>にすべてのデータを送りました。クォーラムが残っていたため、バックアップは不要でした。
also:
# Join as a learner, which does not count toward the quorum until it is promoted.
- step: 4
  moves:
  - etcdctl member add m<<member>> --learner --peer-urls=https://etcd<<member>>:2380
  - sed s/state=new/state=existing/ ~/etcd-<<member>>.yaml > /etc/kubernetes/manifests/etcd-<<member>>.yaml; sleep 8
  - etcdctl member promote $(etcdctl member list | grep m<<member>> | cut -d, -f1)
refused:
# This is the log of m1.
- {step: 2, goal: 2, moves: [{fault: start-host, host: cp<<member>>}, {sleep: 5s}, tail -3 /var/log/etcd.log]}
# Stopping a member does not remove it.
- {step: 3, goal: 2, moves: [mv /etc/kubernetes/manifests/etcd-<<member>>.yaml ~, etcdctl member list]}
# The unchanged manifest starts a new cluster again.
- step: 4
  goal: 2
  moves:
  - etcdctl member add m<<member>> --peer-urls=https://etcd<<member>>:2380
  - mv ~/etcd-<<member>>.yaml /etc/kubernetes/manifests/
