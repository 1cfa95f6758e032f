format: 1
id: leader
title: {en: Writes that survive a leader crash, ko: 리더 장애에도 유지되는 쓰기, ja: リーダー障害でも失われない書き込み}
track: replication
minutes: 14
question:
  en: kubectl prints `created`, and then the etcd leader crashes. Is the object lost?
  ko: kubectl이 `created` 메시지를 출력한 직후 etcd 리더에 장애가 나면 오브젝트도 사라질까요?
  ja: kubectlが`created`と出力した直後に、etcdのリーダーがクラッシュします。オブジェクトは失われるでしょうか。
world: {members: 3, nodes: 1}
files:
  "~/dnsutils.yaml": |
    apiVersion: v1
    kind: Pod
    metadata:
      name: dnsutils
      namespace: default
      labels:
        app: dnsutils
    spec:
      containers:
      - name: dnsutils
        image: registry.k8s.io/e2e-test-images/agnhost:2.39
        command: ["sleep", "3600"]
steps:
# 1: one member down
- text:
    en: >-
      This etcd cluster has three members, each with its own disk. {leader} is the *leader*, which orders all writes.
      The other two are followers. Crash one follower in the Raft view.
    ko: >-
      이 etcd 클러스터에는 각자 디스크를 가진 멤버가 3개 있습니다.
      모든 쓰기의 순서를 정하는 *리더*(leader)는 {leader}이고, 나머지 2개는 팔로워입니다.
      Raft 보기에서 팔로워 하나를 강제 종료해 보세요.
    ja: このetcdクラスターには、それぞれディスクを持つメンバーが3台あります。すべての書き込みの順序を決める*リーダー*(leader)は{leader}で、残りの2台はフォロワーです。Raftビューで、フォロワーを1台クラッシュさせてください。
  stage: {view: raft}
  goals:
  - text:
      en: Stop one member, leaving two with a leader
      ko: 멤버 1개를 중지하고 리더 유지
      ja: メンバーを1台停止し、リーダーがいる状態にする
    cel: members.filter(m, m.role == "stopped").size() == 1 && leader != ""
    unmet:
      en: >-
        Stopped members: {members.filter(m, m.role == "stopped").size()} of {members.size()}.
      ko: >-
        중지된 멤버: {members.size()}개 중 {members.filter(m, m.role == "stopped").size()}개.
      ja: >-
        停止中のメンバー: {members.size()}台中{members.filter(m, m.role == "stopped").size()}台。
  hints:
  - en: The Raft view shows each member's role.
    ko: Raft 보기에서 각 멤버의 역할을 확인할 수 있습니다.
    ja: Raftビューで各メンバーの役割を確認できます。
  - en: Choose either follower. You will crash the leader later.
    ko: 팔로워 중 아무나 선택하세요. 리더는 나중에 강제 종료합니다.
    ja: どちらかのフォロワーを選んでください。リーダーはあとでクラッシュさせます。
  - en: Use Crash on a member other than {leader}.
    ko: 리더({leader})가 아닌 멤버의 ‘강제 종료’ 버튼을 누르세요.
    ja: "{leader}以外のメンバーで「クラッシュ」を押してください。"
# 2: a write without it
- text:
    en: While that member is down, create the Pod in `dnsutils.yaml`. Then compare the members' logs.
    ko: 그 멤버가 중지된 상태에서 `dnsutils.yaml` 파일로 파드를 생성하세요. 그다음 멤버들의 로그를 비교해 보세요.
    ja: そのメンバーを停止したまま、`dnsutils.yaml`のPodを作成してください。そのあと、各メンバーのログを比較しましょう。
  stage: {view: raft}
  predict:
    question:
      en: One of three members is down. What happens to the write?
      ko: 멤버 3개 중 1개가 중지되어 있습니다. 이 쓰기는 어떻게 될까요?
      ja: メンバー3台中1台が停止しています。この書き込みはどうなるでしょうか。
    options:
    - en: kubectl waits until all three are running
      ko: 3개가 모두 실행될 때까지 kubectl이 기다림
      ja: 3台すべてが起動するまでkubectlが待つ
    - en: "It succeeds: two members are enough"
      ko: "성공함: 멤버 2개에 저장되면 충분"
      ja: "成功する: 2台に保存されれば十分"
    - en: It succeeds, but only the leader stores it
      ko: 성공하지만 리더에만 저장됨
      ja: 成功するが、リーダーにしか保存されない
    - en: "etcd rejects it: the cluster is read-only"
      ko: "etcd가 거부함: 읽기 전용 상태"
      ja: "etcdが拒否する: 読み込み専用になっている"
    right: 2
    why:
      en: >-
        The leader waits until a majority of members, a *quorum*, has stored the entry.
        Here that is the leader and one follower.
      ko: 리더는 멤버의 과반수, 즉 *쿼럼*(quorum)이 로그 항목을 저장할 때까지 기다립니다. 여기서는 리더와 팔로워 1개입니다.
      ja: リーダーは、メンバーの過半数、つまり*クォーラム*(quorum)がエントリを保存するまで待ちます。ここではリーダーとフォロワー1台です。
  type: kubectl apply -f dnsutils.yaml
  remember: {revision: revision}
  goals:
  - text:
      en: Create `dnsutils` while one member is stopped
      ko: 멤버 1개가 중지된 동안 `dnsutils` 파드 생성
      ja: メンバー1台の停止中に`dnsutils`を作成する
    cel: >-
      key("/registry/pods/default/dnsutils").create_revision > was.revision
      && members.exists(m, m.role == "stopped")
    unmet:
      en: Create the Pod during this step, with one member stopped. If it already exists, delete it first.
      ko: 멤버 1개가 중지된 상태에서 파드를 새로 생성하세요. 이미 있다면 먼저 삭제하세요.
      ja: メンバーを1台停止した状態で、Podを新しく作成してください。すでにある場合は、先に削除します。
  after:
    en: "`created` means that a quorum of members has the write on disk."
    ko: "`created` 메시지는 과반수 멤버의 디스크에 쓰기가 저장되었다는 뜻입니다."
    ja: "`created`は、過半数のメンバーのディスクに書き込みが保存されたことを意味します。"
  hints:
  - en: Do not restart the stopped member yet.
    ko: 중지된 멤버는 아직 재시작하지 마세요.
    ja: 停止したメンバーは、まだ再起動しないでください。
  - en: "`kubectl apply -f` takes a file."
    ko: "`kubectl apply -f` 명령에 파일을 줍니다."
    ja: "`kubectl apply -f`にファイルを渡します。"
  - en: "`kubectl apply -f dnsutils.yaml`"
    ko: "`kubectl apply -f dnsutils.yaml`"
    ja: "`kubectl apply -f dnsutils.yaml`"
# 3: the leader crashes
- text:
    en: >-
      Crash the leader, {leader}. After that, restart the member that you stopped first, whose log does not contain the Pod.
      The two running members then hold an *election*.
    ko: >-
      리더({leader})를 강제 종료하세요. 그다음 처음에 중지한 멤버를 재시작하세요. 이 멤버의 로그에는 파드가 없습니다.
      이제 실행 중인 두 멤버가 *리더 선출*(election)을 시작합니다.
    ja: リーダーの{leader}をクラッシュさせてください。そのあとで、最初に停止したメンバーを再起動します。このメンバーのログにはPodがありません。稼働中の2台が*リーダー選出*(election)を始めます。
  stage: {view: raft}
  predict:
    question:
      en: >-
        Only the leader and one follower have stored the Pod. The leader crashes, and the third member restarts.
        Does the Pod exist after the election?
      ko: >-
        파드는 리더와 팔로워 1개에만 저장되어 있습니다. 리더가 강제 종료되고 세 번째 멤버가 재시작됩니다.
        리더 선출이 끝난 뒤에도 파드가 있을까요?
      ja: Podを保存しているのは、リーダーとフォロワー1台だけです。リーダーがクラッシュし、3台目のメンバーが再起動します。リーダー選出のあとも、Podは存在するでしょうか。
    options:
    - en: "Yes: only the follower that has it can win"
      ko: "있음: 파드가 있는 팔로워만 리더가 될 수 있으므로"
      ja: "存在する: Podを持つフォロワーしか選出されないため"
    - en: Only after the crashed leader restarts
      ko: 강제 종료된 리더가 재시작된 뒤에만 있음
      ja: クラッシュしたリーダーが再起動すれば存在する
    - en: It depends on which member wins
      ko: 어느 멤버가 선출되느냐에 따라 다름
      ja: どちらが選出されるかによる
    - en: "No: it was not stored on all three members"
      ko: "없음: 멤버 3개에 모두 저장되지 않았으므로"
      ja: "存在しない: 3台すべてには保存されていないため"
    right: 1
    why:
      en: >-
        A member does not vote for a candidate whose log is behind its own.
        The member without the Pod therefore cannot get two votes.
      ko: 멤버는 자기보다 로그가 뒤처진 후보에게 투표하지 않습니다. 그래서 파드가 없는 멤버는 2표를 얻을 수 없습니다.
      ja: メンバーは、自分よりログが遅れた候補には投票しません。そのため、Podのないメンバーは2票を得られません。
  remember: {leader: leader}
  goals:
  - text:
      en: Crash {was.leader} and get a new leader elected
      ko: "{was.leader} 멤버를 강제 종료하고 새 리더 선출"
      ja: "{was.leader}をクラッシュさせ、新しいリーダーを選出させる"
    cel: members.exists(m, m.name == was.leader && m.role == "stopped") && leader != "" && leader != was.leader
    unmet:
      en: "{was.leader} is still running, or there is no new leader yet. An election needs two of the three members."
      ko: "{was.leader} 멤버가 아직 실행 중이거나 새 리더가 없습니다. 리더를 선출하려면 멤버 3개 중 2개가 필요합니다."
      ja: "{was.leader}がまだ稼働中か、新しいリーダーがいません。リーダー選出には3台中2台が必要です。"
  hints:
  - en: Crash the leader before you restart the other member. Otherwise that member catches up first.
    ko: 리더를 먼저 강제 종료하세요. 순서를 바꾸면 재시작한 멤버가 로그를 먼저 따라잡습니다.
    ja: 先にリーダーをクラッシュさせてください。順序が逆だと、再起動したメンバーのログが先に追いつきます。
  - en: An election takes a few seconds of virtual time. Resume the cluster if it is paused.
    ko: 리더 선출에는 가상 시간으로 몇 초가 걸립니다. 클러스터가 일시 정지 상태라면 재개하세요.
    ja: リーダー選出には、仮想時間で数秒かかります。クラスターが一時停止している場合は再開してください。
  - en: In the Raft view, crash {was.leader}, restart the member that you stopped first, and wait.
    ko: Raft 보기에서 {was.leader} 멤버를 강제 종료하고, 처음에 중지한 멤버를 재시작한 뒤 기다리세요.
    ja: Raftビューで{was.leader}をクラッシュさせ、最初に停止したメンバーを再起動して待ってください。
# 4: the write is still there
- text:
    en: "{leader} is the new leader. Use kubectl to check whether `dnsutils` still exists."
    ko: 새 리더는 {leader}입니다. kubectl로 `dnsutils` 파드가 남아 있는지 확인해 보세요.
    ja: 新しいリーダーは{leader}です。kubectlで、`dnsutils`が残っているか確認してください。
  stage: {view: raft}
  type: kubectl get pods
  remember:
    reads: requests.filter(r, r.verb == "GET" && r.resource == "pods" && r.code == 200).size()
  goals:
  - text:
      en: Read the Pods after the election
      ko: 리더 선출 후 파드 조회
      ja: リーダー選出後にPodを取得する
    cel: requests.filter(r, r.verb == "GET" && r.resource == "pods" && r.code == 200).size() > was.reads
    unmet:
      en: kubectl has not read any Pods since the election.
      ko: 리더 선출 이후 kubectl로 파드를 읽지 않았습니다.
      ja: リーダー選出のあと、kubectlがまだPodを読んでいません。
  after:
    en: An acknowledged write is stored on a majority of members, so a member without it cannot win an election.
    ko: 성공 응답을 받은 쓰기는 과반수 멤버에 저장되어 있습니다. 그래서 그 쓰기가 없는 멤버는 리더로 선출될 수 없습니다.
    ja: 成功が返った書き込みは、過半数のメンバーに保存されています。そのため、それを持たないメンバーはリーダーに選出されません。
  hints:
  - en: kube-apiserver has the endpoints of all three members and connects to a running one.
    ko: kube-apiserver는 멤버 3개의 엔드포인트 중 실행 중인 곳에 연결합니다.
    ja: kube-apiserverは、3台のエンドポイントのうち稼働中のものに接続します。
  - en: "`kubectl get` lists a resource."
    ko: "`kubectl get` 명령은 리소스의 목록을 보여 줍니다."
    ja: "`kubectl get`は、リソースのリストを表示します。"
  - en: "`kubectl get pods`"
    ko: "`kubectl get pods`"
    ja: "`kubectl get pods`"
# 5: no quorum
- text:
    en: >-
      Crash another member, so that only one is running. Then create a ConfigMap `piyo` and wait for kubectl to fail.
      This can take about half a minute.
    ko: >-
      멤버를 하나 더 강제 종료해 1개만 남기세요. 그다음 `piyo` 컨피그맵을 생성하고 kubectl이 실패할 때까지 기다리세요.
      30초 정도 걸릴 수 있습니다.
    ja: メンバーをもう1台クラッシュさせ、1台だけ残してください。次にConfigMap`piyo`を作成し、kubectlが失敗するまで待ちます。30秒ほどかかることがあります。
  stage: {view: raft}
  predict:
    question:
      en: kubectl will report a timeout, from either etcd or kube-apiserver. What does a timeout tell you about `piyo`?
      ko: kubectl은 etcd나 kube-apiserver의 타임아웃 오류를 출력합니다. 이 오류로 `piyo` 컨피그맵에 대해 무엇을 알 수 있을까요?
      ja: kubectlは、etcdまたはkube-apiserverのタイムアウトエラーを出力します。このエラーから、`piyo`について何が分かるでしょうか。
    options:
    - en: It was not written
      ko: 저장되지 않았음
      ja: 書き込まれていない
    - en: It was written, and only the response was lost
      ko: 저장되었고 응답만 유실됨
      ja: 書き込まれたが、応答だけが失われた
    - en: "Nothing: it may or may not appear later"
      ko: "알 수 없음: 나중에 나타날 수도, 아닐 수도 있음"
      ja: "分からない: あとで現れることも、現れないこともある"
    - en: It exists until the members restart, and is then deleted
      ko: 멤버가 재시작될 때까지만 있다가 삭제됨
      ja: メンバーの再起動までは存在し、そのあと削除される
    right: 3
    why:
      en: >-
        If the remaining member was still the leader, it appended the entry to its log, and a later quorum can commit it.
        Otherwise the write is in no log. The client cannot tell which happened.
      ko: >-
        남은 멤버가 아직 리더였다면 항목이 그 로그에 추가되어, 쿼럼이 복구된 뒤 커밋될 수 있습니다.
        리더가 아니었다면 어느 로그에도 없습니다. 클라이언트는 어느 쪽인지 알 수 없습니다.
      ja: 残ったメンバーがまだリーダーだった場合、エントリはそのログに追加され、クォーラムの回復後にコミットされることがあります。そうでなければ、どのログにも残りません。クライアントには区別できません。
  type: kubectl create configmap piyo
  fails: true
  goals:
  - text:
      en: Try to create `piyo` without a quorum
      ko: 쿼럼이 없는 상태에서 `piyo` 컨피그맵 생성 시도
      ja: クォーラムがない状態で`piyo`の作成を試す
    cel: >-
      members.filter(m, m.role == "stopped").size() == 2
      && requests.exists(r, r.verb == "POST" && r.resource == "configmaps" && r.code >= 500)
    unmet:
      en: >-
        Stopped members: {members.filter(m, m.role == "stopped").size()} of {members.size()}.
        Stop two, then run kubectl and wait for its error.
      ko: >-
        중지된 멤버: {members.size()}개 중 {members.filter(m, m.role == "stopped").size()}개.
        2개를 중지한 다음 kubectl을 실행하고 오류가 나올 때까지 기다리세요.
      ja: >-
        停止中のメンバー: {members.size()}台中{members.filter(m, m.role == "stopped").size()}台。2台を停止してからkubectlを実行し、エラーが出るまで待ってください。
  after:
    en: Without a quorum, etcd cannot commit a write. A timeout does not tell you whether the write will take effect.
    ko: 쿼럼이 없으면 etcd는 쓰기를 커밋할 수 없습니다. 타임아웃 오류만으로는 쓰기가 나중에 반영될지 알 수 없습니다.
    ja: クォーラムがなければ、etcdは書き込みをコミットできません。タイムアウトからは、その書き込みがあとで反映されるかどうかは分かりません。
  hints:
  - en: You can crash either running member.
    ko: 실행 중인 멤버 중 어느 쪽을 강제 종료해도 됩니다.
    ja: 稼働中のどちらのメンバーをクラッシュさせても構いません。
  - en: If `piyo` was created, two members were still running. Delete it, crash one member, and try again.
    ko: "`piyo` 컨피그맵이 생성되었다면 멤버 2개가 실행 중이었던 것입니다. 삭제하고 멤버 하나를 강제 종료한 뒤 다시 시도하세요."
    ja: "`piyo`が作成された場合は、メンバーがまだ2台稼働していました。削除し、1台をクラッシュさせてからやり直してください。"
  - en: Crash a running member, then run `kubectl create configmap piyo`.
    ko: 실행 중인 멤버 하나를 강제 종료하고 `kubectl create configmap piyo`
    ja: 稼働中のメンバーを1台クラッシュさせ、`kubectl create configmap piyo`
# 6: the outcome of the timed-out write
- text:
    en: Restart both stopped members. Then list the ConfigMaps to find out whether `piyo` was created.
    ko: 중지된 멤버 2개를 모두 재시작하세요. 그다음 컨피그맵 목록을 조회해 `piyo` 컨피그맵이 생성되었는지 확인해 보세요.
    ja: 停止中の2台を再起動してください。次にConfigMapのリストを取得し、`piyo`が作成されたかを確認しましょう。
  stage: {view: raft}
  remember:
    reads: requests.filter(r, r.verb == "GET" && r.resource == "configmaps" && r.code in [200, 404]).size()
  goals:
  - text:
      en: Restart all stopped members
      ko: 중지된 멤버 모두 재시작
      ja: 停止中のメンバーをすべて再起動する
    cel: members.all(m, m.role != "stopped") && leader != ""
    unmet:
      en: >-
        Stopped members: {members.filter(m, m.role == "stopped").size()} of {members.size()}.
      ko: >-
        중지된 멤버: {members.size()}개 중 {members.filter(m, m.role == "stopped").size()}개.
      ja: >-
        停止中のメンバー: {members.size()}台中{members.filter(m, m.role == "stopped").size()}台。
  - text:
      en: Read the ConfigMaps
      ko: 컨피그맵 조회
      ja: ConfigMapを取得する
    cel: requests.filter(r, r.verb == "GET" && r.resource == "configmaps" && r.code in [200, 404]).size() > was.reads
    unmet:
      en: No read of ConfigMaps has succeeded in this step.
      ko: 아직 컨피그맵 조회에 성공하지 않았습니다.
      ja: このステップでは、ConfigMapの取得がまだ成功していません。
  after:
    en: An acknowledged write survives a leader crash. After a timeout, check whether the write took effect before you retry it.
    ko: >-
      성공 응답을 받은 쓰기는 리더에 장애가 나도 유지됩니다.
      타임아웃이 발생하면 재시도하기 전에 쓰기가 반영되었는지 확인하세요.
    ja: 成功が返った書き込みは、リーダーがクラッシュしても失われません。タイムアウトした場合は、再試行の前に反映されたかを確認してください。
  hints:
  - en: A restarted member still has its disk, and gets the missing entries from the leader.
    ko: 재시작한 멤버는 디스크를 그대로 사용하고, 빠진 항목은 리더에게서 받습니다.
    ja: 再起動したメンバーはディスクの内容を引き継ぎ、不足分のエントリをリーダーから受け取ります。
  - en: In the Raft view, use Restart on each stopped member.
    ko: Raft 보기에서 중지된 멤버를 하나씩 재시작하세요.
    ja: Raftビューで、停止中のメンバーを1台ずつ再起動してください。
  - en: Restart both members, wait for a leader, then run `kubectl get configmaps`.
    ko: 둘 다 재시작하고 리더가 선출되면 `kubectl get configmaps`
    ja: どちらも再起動し、リーダーが決まったら`kubectl get configmaps`
solution:
- - {fault: crash, member: m3}
- - answer: 2
  - kubectl apply -f dnsutils.yaml
- - answer: 1
  - {fault: crash, member: leader}
  - {fault: restart, member: m3}
  - {sleep: 5s}
- - kubectl get pods
- - answer: 3
  - {fault: crash, member: m3}
  - kubectl create configmap piyo
- - {fault: restart, member: m1}
  - {fault: restart, member: m3}
  - {sleep: 5s}
  - kubectl get configmaps
also:
# crash the other follower; the remaining member is not the leader, so the write is in no log
- - {fault: crash, member: m2}
  - answer: 1
  - kubectl create -f dnsutils.yaml
  - answer: 3
  - {fault: crash, member: leader}
  - {fault: restart, member: m2}
  - kubectl get pods
  - kubectl get pod dnsutils -o yaml
  - answer: 1
  - {fault: crash, member: leader}
  - kubectl create configmap piyo --from-literal=a=b
  - {fault: restart, member: m3}
  - {fault: restart, member: m1}
  - kubectl get configmap piyo
refused:
# all three members are running during the write
- moves:
  - {fault: crash, member: m3}
  - answer: 1
  - {fault: restart, member: m3}
  - {sleep: 5s}
  - kubectl apply -f dnsutils.yaml
  step: 2
  goal: 1
# a leadership transfer is not a crash
- moves:
  - {fault: crash, member: m3}
  - answer: 2
  - kubectl apply -f dnsutils.yaml
  - answer: 1
  - etcdctl move-leader 9e737febb6b99eee
  - kubectl get pods
  step: 3
  goal: 1
# one member has the data, but it cannot elect itself
- moves:
  - {fault: crash, member: m3}
  - answer: 2
  - kubectl apply -f dnsutils.yaml
  - answer: 2
  - {fault: crash, member: leader}
  - {sleep: 20s}
  - kubectl get pods
  step: 3
  goal: 1
# two members still form a quorum
- moves:
  - {fault: crash, member: m3}
  - answer: 2
  - kubectl apply -f dnsutils.yaml
  - answer: 1
  - {fault: crash, member: leader}
  - {fault: restart, member: m3}
  - {sleep: 5s}
  - kubectl get pods
  - answer: 1
  - kubectl create configmap piyo
  step: 5
  goal: 1
# reads also fail without a quorum
- moves:
  - {fault: crash, member: m3}
  - answer: 2
  - kubectl apply -f dnsutils.yaml
  - answer: 1
  - {fault: crash, member: leader}
  - {fault: restart, member: m3}
  - {sleep: 5s}
  - kubectl get pods
  - answer: 2
  - {fault: crash, member: m3}
  - kubectl create configmap piyo
  - kubectl get configmaps
  step: 6
  goal: 1
