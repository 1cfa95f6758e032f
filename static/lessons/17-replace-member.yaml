format: 1
id: replace-member
title: {en: Replace a member, ko: 멤버 교체, ja: メンバーの交換}
track: replication
focused: true
builds_on: [quorum]
teaches: [learner]
minutes: 8
question:
  en: A member's disk is damaged. Do you need a backup?
  ko: 멤버의 디스크가 손상되었습니다. 백업이 필요할까요?
  ja: メンバーのディスクが壊れた。バックアップは必要？
world: {profile: kubeadm, nodes: 0, controllers: false}
expressions:
  placed: file("/etc/kubernetes/manifests/etcd-3.yaml") != null
  new: membership.filter(m, !(m.name in ["m1", "m2"]) && m.id != was.id)
  joins: '["~/etcd-3.yaml", "/etc/kubernetes/manifests/etcd-3.yaml"].exists(f, file(f) != null && file(f).text.contains("state=existing\n"))'
setup:
- kubectl create configmap shop --from-literal=color=blue
- {fault: stop-host, host: cp3}
- seq 9000 > /var/lib/etcd-3/member/snap/db
- {fault: start-host, host: cp3}
- {sleep: 6s}
steps:
- title: {en: Why is m3 down?, ko: m3 멤버는 왜 멈췄을까요?, ja: m3はなぜ止まったのか}
  text:
    en: "After a power cut, m3 does not start. Like a real member, it writes its errors to a file: `/var/log/etcd-3.log`."
    ko: 정전 뒤로 m3 멤버가 시작되지 않습니다. 실제 멤버처럼 오류는 파일에 기록됩니다. 그 파일은 `/var/log/etcd-3.log`입니다.
    ja: 停電の後、m3が起動しません。実際のメンバーと同じく、エラーはファイルに記録されます。そのファイルは`/var/log/etcd-3.log`です。
  stage: &members {view: overview, tab: copies, key: /registry/configmaps/default/shop, field: data.color}
  remember: {id: 'members[2].id'}
  actions:
  - run: etcdctl endpoint health --cluster
    typed: true
    fails: true
    text: {en: Check the health of every member., ko: 모든 멤버의 상태를 점검하세요., ja: 全メンバーの状態を確認してください。}
    cel: new_etcd_requests.exists(r, r.verb == "endpoint") && last_command.exists(c, c.output.contains("unhealthy"))
  - goal: last_command.exists(c, !c.line.startsWith("echo") && c.output.contains("invalid database"))
    text: {en: Read the end of that file, ko: 그 파일의 끝부분을 읽으세요, ja: そのファイルの末尾を読んでください}
    hints:
    - {en: "`tail -1 /var/log/etcd-3.log`", ko: "`tail -1 /var/log/etcd-3.log`", ja: "`tail -1 /var/log/etcd-3.log`"}
    solution: &log [tail -1 /var/log/etcd-3.log]
    taps: [{text: {en: Read it, ko: 읽기, ja: 読み込む}, moves: *log}]
  keep:
  - &others
    text: {en: "m1 and m2 remain, with their data", ko: "m1, m2 멤버와 그 데이터가 유지됨", ja: m1とm2が、データとともに残っている}
    cel: >-
      ["m1", "m2"].all(name, membership.exists(m, m.name == name))
      && ["etcd", "etcd-2"].all(name, file("/var/lib/" + name + "/member/snap/db") != null && file("/etc/kubernetes/manifests/" + name + ".yaml") != null)
    lost: {en: Only m3 was damaged., ko: 손상된 멤버는 m3뿐이었습니다., ja: 壊れていたのはm3だけです。}
  advice:
  - &running
    when: members.exists(m, m.name in ["m1", "m2"] && m.role == "stopped")
    text:
      en: The quorum needs both m1 and m2. Restart the one that is down.
      ko: 쿼럼에는 m1, m2 멤버가 모두 필요합니다. 멈춘 쪽을 재시작하세요.
      ja: クォーラムにはm1とm2の両方が必要です。止まっているほうを再起動してください。
  evidence: {output: invalid database}
  after:
    en: Its database in `/var/lib/etcd-3` is damaged. m3 has lost writes that it had confirmed, so it must join again as a new member.
    ko: "`/var/lib/etcd-3`에 있는 데이터베이스가 손상되었습니다. m3 멤버는 저장했다고 응답한 쓰기를 잃었으므로, 새 멤버로 다시 합류해야 합니다."
    ja: "`/var/lib/etcd-3`にあるデータベースが壊れています。m3は保存済みと応答した書き込みを失ったため、新しいメンバーとして参加し直す必要があります。"
- title: {en: How do you take it out?, ko: 멤버는 어떻게 제거할까요?, ja: メンバーをどう削除するか}
  text:
    en: The kubelet runs each member from a manifest in `/etc/kubernetes/manifests`. Without `etcd-3.yaml`, it stops trying to start m3.
    ko: kubelet은 `/etc/kubernetes/manifests`에 있는 매니페스트로 각 멤버를 실행합니다. `etcd-3.yaml` 파일이 없으면 m3 멤버를 더 이상 시작하지 않습니다.
    ja: kubeletは、`/etc/kubernetes/manifests`にあるマニフェストから各メンバーを実行します。`etcd-3.yaml`がなくなれば、m3を起動しようとしなくなります。
  stage: *members
  actions:
  - goal: '!<<placed>> && file("~/etcd-3.yaml") != null'
    text:
      en: Move that manifest to your home directory, `~`
      ko: 그 매니페스트를 홈 디렉터리(`~`)로 옮기세요
      ja: そのマニフェストを、ホームディレクトリ(`~`)に移動してください
    hints:
    - en: "`mv /etc/kubernetes/manifests/etcd-3.yaml ~`"
      ko: "`mv /etc/kubernetes/manifests/etcd-3.yaml ~`"
      ja: "`mv /etc/kubernetes/manifests/etcd-3.yaml ~`"
    solution: &stop [mv /etc/kubernetes/manifests/etcd-3.yaml ~]
    taps: [{text: {en: Move it, ko: 옮기기, ja: 移動する}, moves: *stop}]
  - goal: membership.all(m, m.id != was.id)
    text: {en: Remove m3 from the cluster, ko: 클러스터에서 m3 멤버를 제거하세요, ja: クラスターからm3を削除してください}
    hints:
    - en: |-
        `etcdctl member list`
        `etcdctl member remove {was.id}`
      ko: |-
        `etcdctl member list`
        `etcdctl member remove {was.id}`
      ja: |-
        `etcdctl member list`
        `etcdctl member remove {was.id}`
    solution: &remove ["etcdctl member remove $(etcdctl member list | grep etcd3 | cut -d, -f1)"]
    taps: [{text: {en: Remove m3, ko: m3 제거, ja: m3を削除}, moves: *remove}]
  - goal: file("/var/lib/etcd-3/member/snap/db") == null && file("/var/lib/etcd-3/member/wal/0000000000000000-0000000000000000.wal") == null
    text:
      en: Delete its old data, the directory `/var/lib/etcd-3/member`
      ko: 예전 데이터인 `/var/lib/etcd-3/member` 디렉터리를 삭제하세요
      ja: 古いデータであるディレクトリ`/var/lib/etcd-3/member`を削除してください
    hints:
    - {en: "`rm -r /var/lib/etcd-3/member`", ko: "`rm -r /var/lib/etcd-3/member`", ja: "`rm -r /var/lib/etcd-3/member`"}
    solution: &empty [rm -r /var/lib/etcd-3/member]
    taps: [{text: {en: Delete it, ko: 삭제하기, ja: 削除する}, moves: *empty}]
  keep:
  - *others
  - &manifest
    text:
      en: "`etcd-3.yaml` is in its directory or in `~`"
      ko: "`etcd-3.yaml` 파일이 원래 위치나 `~`에 있음"
      ja: "`etcd-3.yaml`が元の場所か`~`にある"
    cel: <<placed>> || file("~/etcd-3.yaml") != null
    lost: {en: You will need it again., ko: 이 파일은 다시 필요합니다., ja: このファイルは、後でまた必要になります。}
  advice:
  - when: last_command.exists(c, c.line.contains("member remove") && c.status != 0) && leader != ""
    text:
      en: Use its ID, which `etcdctl member list` shows.
      ko: "`etcdctl member list` 명령에 나오는 ID를 쓰세요."
      ja: "`etcdctl member list`に表示されるIDを指定してください。"
  claims: ['size(membership) == 2']
  evidence: &picture {part: picture}
  after:
    en: Remove first, then add. A fourth member would raise the quorum to three, with only two running.
    ko: 먼저 제거하고 나서 추가합니다. 네 번째 멤버를 먼저 넣으면 2개만 실행 중인데 쿼럼이 3이 됩니다.
    ja: 先に削除してから追加します。4台目を先に足すと、稼働は2台なのにクォーラムが3台になります。
- title: {en: How does a member join?, ko: 멤버는 어떻게 합류할까요?, ja: メンバーはどう参加するか}
  text:
    en: |-
      Add it as a *learner*, which does not count toward the quorum yet.

      Its manifest says that the cluster is `new`. A member without data then fails with "already been bootstrapped".
    ko: |-
      아직 쿼럼에 포함되지 않는 *learner*로 추가합니다.

      매니페스트에는 클러스터가 `new`라고 적혀 있습니다. 이 상태로 데이터 없이 시작하면 "already been bootstrapped" 오류가 납니다.
    ja: |-
      まだクォーラムに数えられない*learner*として追加します。

      マニフェストでは、クラスターが`new`になっています。このままデータなしで起動すると、「already been bootstrapped」というエラーになります。
  stage: *members
  predict:
    question: {en: Where does the new member get the data?, ko: 새 멤버는 데이터를 어디에서 받을까요?, ja: 新しいメンバーは、データをどこから得るでしょうか。}
    options:
    - {en: From a backup, ko: 백업에서, ja: バックアップから}
    - {en: From the leader, ko: 리더에게서, ja: リーダーから}
    right: 2
    why:
      en: While a quorum survives, the leader sends a new member everything.
      ko: 쿼럼이 유지되고 있으면 리더가 새 멤버에 모든 데이터를 보냅니다.
      ja: クォーラムが残っていれば、リーダーが新しいメンバーにすべてのデータを送ります。
  actions:
  - run: &add etcdctl member add m3 --peer-urls=https://etcd3:2380 --learner
    text:
      en: Add it. Until it starts, it is known only by a new ID.
      ko: 멤버를 추가하세요. 시작되기 전에는 새 ID로만 표시됩니다.
      ja: 追加してください。起動するまでは、新しいIDだけで表示されます。
    cel: <<new>> != []
  - goal: <<joins>>
    text:
      en: Open it with `vi ~/etcd-3.yaml`. In line 22, change `new` to `existing`, and save
      ko: "`vi ~/etcd-3.yaml` 명령으로 파일을 여세요. 22번째 줄의 `new` 값을 `existing`으로 바꾸고 저장하세요"
      ja: "`vi ~/etcd-3.yaml`で開き、22行目の`new`を`existing`に変更して保存してください"
    caption:
      en: In the manifest, `new` becomes `existing`.
      ko: 매니페스트의 `new` 값을 `existing`으로 바꿉니다.
      ja: マニフェストの`new`を`existing`に変えます。
    hints:
    - en: It is the value of `--initial-cluster-state`.
      ko: "`--initial-cluster-state` 플래그의 값입니다."
      ja: "`--initial-cluster-state`の値です。"
    solution: &existing [sed -i s/state=new/state=existing/ ~/etcd-3.yaml]
    taps: [{text: {en: Change it, ko: 바꾸기, ja: 変更する}, moves: *existing}]
  - goal: <<placed>> && <<joins>>
    text:
      en: Copy the manifest back to `/etc/kubernetes/manifests`
      ko: 매니페스트를 `/etc/kubernetes/manifests` 디렉터리에 다시 복사하세요
      ja: マニフェストを`/etc/kubernetes/manifests`にコピーして戻してください
    hints:
    - en: "`cp ~/etcd-3.yaml /etc/kubernetes/manifests`"
      ko: "`cp ~/etcd-3.yaml /etc/kubernetes/manifests`"
      ja: "`cp ~/etcd-3.yaml /etc/kubernetes/manifests`"
    solution: &start [cp ~/etcd-3.yaml /etc/kubernetes/manifests]
    taps: [{text: {en: Copy it, ko: 복사하기, ja: コピーする}, moves: *start}]
  - wait: members.exists(m, <<new>>.exists(n, n.id == m.id) && m.role != "stopped" && m.revision == revision)
    text: {en: Wait until m3 has the shop's color, ko: m3에 상점의 색이 나타날 때까지 기다리세요, ja: m3にショップの色が届くまで待ってください}
  keep:
  - *others
  - *manifest
  - &learner
    text: {en: m3 joins as a learner, ko: m3 멤버가 learner로 합류함, ja: m3がlearnerとして参加する}
    cel: size(<<new>>) < 2 && <<new>>.all(m, m.learner)
    lost: {en: Another kind of member has been added., ko: 다른 종류의 멤버가 추가되었습니다., ja: 別の種類のメンバーが追加されました。}
  evidence: *picture
- title: {en: When does it count?, ko: 언제부터 쿼럼에 포함될까요?, ja: いつクォーラムに加わるか}
  text:
    en: The shop still cannot survive a failure. `etcdctl member promote ID` gives a learner its vote.
    ko: 상점은 아직 장애를 견디지 못합니다. `etcdctl member promote ID` 명령으로 learner를 승격해야 투표권이 생깁니다.
    ja: ショップは、まだ障害に耐えられません。`etcdctl member promote ID`でlearnerを昇格させると、投票できるようになります。
  stage: *members
  actions:
  - goal: size(raft.voters) == 3
    text: {en: Promote m3, ko: m3 멤버를 승격하세요, ja: m3を昇格させてください}
    hints:
    - en: "`etcdctl member list` shows its new ID."
      ko: 새 ID는 `etcdctl member list` 명령으로 확인합니다.
      ja: 新しいIDは、`etcdctl member list`で確認できます。
    solution: &promote ["etcdctl member promote $(etcdctl member list | grep etcd3 | cut -d, -f1)"]
    taps: [{text: {en: Promote it, ko: 승격하기, ja: 昇格させる}, moves: *promote}]
  keep:
  - *others
  - text: {en: m3 stays a member, ko: m3 멤버가 클러스터에 남아 있음, ja: m3がメンバーのままである}
    cel: <<new>> != []
    lost: {en: It has been removed again., ko: 다시 제거되었습니다., ja: もう一度削除されました。}
  advice:
  - when: last_command.exists(c, c.line.contains("member promote") && c.status != 0)
    text:
      en: m3 must be running, and it has a new ID. See `etcdctl member list`.
      ko: m3 멤버가 실행 중이어야 하고, ID도 새로 바뀌었습니다. `etcdctl member list` 명령으로 확인하세요.
      ja: m3が稼働している必要があります。IDも新しくなったので、`etcdctl member list`で確認してください。
  evidence: *picture
  after:
    en: Three members vote again, and the shop never stopped.
    ko: 다시 멤버 3개가 투표에 참여합니다. 그동안 상점은 한 번도 멈추지 않았습니다.
    ja: 再び3台が投票に参加します。この間、ショップは一度も止まりませんでした。
refused:
- {step: 1, goal: 2, moves: [etcdctl endpoint health --cluster, {fault: crash, member: m2}]}
- {step: 2, keep: 1, moves: [rm -r /var/lib/etcd/member]}
- {step: 2, keep: 2, moves: [rm /etc/kubernetes/manifests/etcd-3.yaml]}
- {step: 2, goal: 2, moves: [mv /etc/kubernetes/manifests/etcd-3.yaml ~, etcdctl member remove m3]}
- {step: 3, keep: 3, moves: ["etcdctl member add m3 --peer-urls=https://etcd3:2380"]}
- {step: 4, goal: 1, moves: [etcdctl member promote m3]}
recap:
  points:
  - en: When a member does not start, read the end of its log.
    ko: 멤버가 시작되지 않으면 로그의 끝부분부터 읽으세요.
    ja: メンバーが起動しないときは、まずログの末尾を読みます。
  - en: "A member that has lost its data joins again under a new ID: stop it, remove it, empty it, add it, start it, and promote it."
    ko: 데이터를 잃은 멤버는 새 ID로 다시 합류합니다. 중지, 제거, 데이터 삭제, 추가, 시작, 승격의 순서입니다.
    ja: データを失ったメンバーは、新しいIDで参加し直します。手順は、停止、削除、データの消去、追加、起動、昇格です。
  commands:
  - etcdctl endpoint health --cluster
  - etcdctl member remove OLD_ID
  - etcdctl member add NAME --peer-urls=URL --learner
  - etcdctl member promote NEW_ID
