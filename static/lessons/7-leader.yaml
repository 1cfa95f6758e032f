format: 1
id: leader
title: {en: "Kill the leader, keep every answered write", ko: 리더가 죽어도 남는 쓰기, ja: リーダーが落ちても残る書き込み}
minutes: 14
question:
  en: "kubectl has printed `created`, and then the leader of etcd crashes. Is the object lost?"
  ko: "kubectl이 `created` 메시지를 출력한 직후 etcd의 리더가 강제 종료됩니다. 오브젝트도 사라질까요?"
  ja: "kubectlが`created`と出力した直後に、etcdのリーダーがクラッシュします。オブジェクトは失われるでしょうか。"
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
      This etcd has three members, each with its own disk.
      {leader} is their *leader*: every write goes through it.
      Crash one of the other two.
    ko: >-
      이 etcd에는 멤버가 3개 있고, 디스크는 멤버마다 따로 있습니다.
      지금 *리더*(leader)는 {leader}입니다. 모든 쓰기는 리더를 거칩니다.
      나머지 두 멤버 중 하나를 강제 종료합니다.
    ja: >-
      このetcdにはメンバーが3つあり、それぞれが自分のディスクを持っています。いまの*リーダー*(leader)は{leader}で、書き込みはすべてリーダーを通ります。残りの2つのうち、どちらかをクラッシュさせます。
  stage: {view: consensus}
  goals:
  - text:
      en: One member stopped, two running with a leader
      ko: 멤버 1개 중지, 2개 실행 중이며 리더 있음
      ja: メンバー1つが停止、2つが動作し、リーダーがいる
    cel: members.filter(m, m.role == "stopped").size() == 1 && leader != ""
    unmet:
      en: "{members.filter(m, m.role == \"stopped\").size()} of {members.size()} members are stopped."
      ko: "중지된 멤버: {members.size()}개 중 {members.filter(m, m.role == \"stopped\").size()}개."
      ja: "停止しているメンバーの数: {members.filter(m, m.role == \"stopped\").size()}/{members.size()}。"
  hints:
  - en: The Raft view has a row for each member.
    ko: "Raft 보기에는 멤버마다 한 줄이 있습니다."
    ja: Raftビューには、メンバーごとに1行があります。
  - en: A follower will do. The leader has its turn later.
    ko: 팔로워를 고릅니다. 리더의 차례는 나중에 옵니다.
    ja: フォロワーを選びます。リーダーの番はあとで来ます。
  - en: Press Crash beside a member that is not the leader.
    ko: "리더가 아닌 멤버 옆의 ‘강제 종료’ 버튼을 누릅니다."
    ja: リーダーではないメンバーの「クラッシュ」を押します。
# 2: a write without it
- text:
    en: >-
      Create the Pod of `dnsutils.yaml` while that member is down.
      Compare the logs of the members afterwards.
    ko: >-
      멤버가 하나 중지된 채로 `dnsutils.yaml` 파일의 파드를 만듭니다.
      그런 다음 멤버들의 로그를 비교합니다.
    ja: >-
      メンバーが1つ停止したまま、`dnsutils.yaml`のPodを作成します。そのあと、メンバーのログを比べます。
  stage: {view: consensus}
  predict:
    question:
      en: One member of three is down. What happens to the write?
      ko: 멤버 3개 중 1개가 중지되어 있습니다. 이 쓰기는 어떻게 될까요?
      ja: メンバー3つのうち1つが停止しています。この書き込みはどうなるでしょうか。
    options:
    - en: kubectl waits until all three run again
      ko: 3개가 모두 실행될 때까지 kubectl이 기다림
      ja: 3つがすべて動くまで、kubectlが待つ
    - en: "It succeeds: two disks are enough"
      ko: "성공함: 디스크 2개에 있으면 충분"
      ja: "成功する: ディスク2台にあれば足りる"
    - en: It succeeds, but only the leader has it
      ko: 성공하지만 리더에만 저장됨
      ja: 成功するが、リーダーにしか保存されない
    - en: "etcd refuses it: it only reads now"
      ko: "etcd가 거부함: 읽기만 가능"
      ja: "etcdが拒否する: 読み込みしかできない"
    right: 2
    why:
      en: "The leader waits for a majority, the *quorum*. Here that is itself and one follower."
      ko: "리더는 과반수, 곧 *쿼럼*(quorum)이 받을 때까지 기다립니다. 여기서는 리더 자신과 팔로워 하나입니다."
      ja: "リーダーは、過半数、つまり*クォーラム*(quorum)がそろうのを待ちます。ここでは、自分自身とフォロワー1つです。"
  type: kubectl apply -f dnsutils.yaml
  remember: {revision: revision}
  goals:
  - text:
      en: "`dnsutils` created while one member is stopped"
      ko: "멤버 1개가 중지된 동안 `dnsutils` 파드 생성"
      ja: "メンバー1つの停止中に`dnsutils`を作成"
    cel: >-
      key("/registry/pods/default/dnsutils").create_revision > was.revision
      && members.exists(m, m.role == "stopped")
    unmet:
      en: The Pod does not exist, or it was created before, or all members run. If it is an old one, delete it first.
      ko: 파드가 없거나, 그 전에 만들었거나, 모든 멤버가 실행 중입니다. 전에 만든 파드라면 먼저 삭제합니다.
      ja: Podがないか、前に作成されたか、すべてのメンバーが動いています。前に作成したPodなら、先に削除します。
  after:
    en: "`created` means that a majority of the members has the write on disk."
    ko: "`created` 메시지는 과반수 멤버의 디스크에 쓰기가 남았다는 뜻입니다."
    ja: "`created`は、過半数のメンバーのディスクに書き込みが残ったことを意味します。"
  hints:
  - en: The stopped member stays stopped for now.
    ko: 중지된 멤버는 아직 그대로 둡니다.
    ja: 停止したメンバーは、まだそのままにします。
  - en: "`kubectl apply -f` takes a file."
    ko: "`kubectl apply -f` 명령에 파일을 줍니다."
    ja: "`kubectl apply -f`にファイルを渡します。"
  - en: "`kubectl apply -f dnsutils.yaml`"
    ko: "`kubectl apply -f dnsutils.yaml`"
    ja: "`kubectl apply -f dnsutils.yaml`"
# 3: the leader goes
- text:
    en: >-
      Now crash the leader, {leader}. Only then restart the member that was down.
      It comes back without the Pod, and the two must elect a leader.
    ko: >-
      이제 리더를 강제 종료합니다(지금은 {leader}). 중지해 둔 멤버는 그다음에 재시작합니다.
      이 멤버에는 파드가 없습니다. 이제 두 멤버가 새 리더를 선출합니다.
    ja: >-
      次に、リーダーの{leader}をクラッシュさせます。停止していたメンバーは、そのあとで再起動します。このメンバーにはPodがありません。この2つが新しいリーダーを選出します。
  stage: {view: consensus}
  predict:
    question:
      en: >-
        The leader and one follower have the Pod on disk, the third member has not. kubectl has printed `pod/dnsutils created`.
        The leader crashes, the third member returns. Is the Pod there after the election?
      ko: >-
        파드는 리더와 팔로워 하나의 디스크에 있고, 세 번째 멤버에는 없습니다. kubectl은 `pod/dnsutils created` 메시지를 출력했습니다.
        리더가 강제 종료되고 세 번째 멤버가 돌아옵니다. 리더 선출이 끝나면 파드가 있을까요?
      ja: >-
        Podはリーダーとフォロワー1つのディスクにあり、3つ目のメンバーにはありません。kubectlは`pod/dnsutils created`と出力しました。リーダーがクラッシュし、3つ目のメンバーが戻ります。リーダー選出のあと、Podはあるでしょうか。
    options:
    - en: It depends on which of the two wins
      ko: 둘 중 누가 리더가 되느냐에 달림
      ja: 2つのどちらが勝つかによる
    - en: Only once the crashed leader's disk is back
      ko: 강제 종료된 리더의 디스크가 돌아와야 있음
      ja: クラッシュしたリーダーのディスクが戻ってから
    - en: "Yes: only the follower that has it can win"
      ko: "있음: 파드가 있는 팔로워만 리더가 될 수 있으므로"
      ja: "ある: Podを持つフォロワーしか勝てないため"
    - en: "No: it was not on all three"
      ko: "없음: 세 멤버에 모두 있지는 않았으므로"
      ja: "ない: 3つすべてにはなかったため"
    right: 3
    why:
      en: A member refuses its vote to a candidate whose log is behind its own. So the one without the Pod cannot get two votes.
      ko: 멤버는 자기보다 로그가 뒤처진 후보에게 투표하지 않습니다. 그래서 파드가 없는 멤버는 2표를 얻을 수 없습니다.
      ja: メンバーは、自分よりログが遅れた候補には投票しません。そのため、Podのないメンバーは2票を得られません。
  remember: {leader: leader}
  goals:
  - text:
      en: "{was.leader} stopped, and another leader elected"
      ko: "{was.leader} 중지, 다른 리더 선출"
      ja: "{was.leader}は停止し、別のリーダーが選出されている"
    cel: members.exists(m, m.name == was.leader && m.role == "stopped") && leader != "" && leader != was.leader
    unmet:
      en: "{was.leader} still runs, or too few members are left to elect a leader: it takes two of three."
      ko: "아직 {was.leader} 멤버가 실행 중이거나, 리더를 선출할 멤버가 모자랍니다. 3개 중 2개가 필요합니다."
      ja: "{was.leader}がまだ動いているか、リーダーを選出するメンバーが足りません。3つのうち2つが必要です。"
  hints:
  - en: "The order matters: crash the leader first, then restart the other."
    ko: 순서가 중요합니다. 리더를 먼저 강제 종료하고, 다른 멤버를 재시작합니다.
    ja: 順序が大切です。先にリーダーをクラッシュさせ、次にもう1つのメンバーを再起動します。
  - en: An election takes a second or two of virtual time, so time must run.
    ko: 리더 선출에는 가상 시간으로 1~2초가 걸립니다. 시간이 흘러야 합니다.
    ja: リーダー選出には、仮想時間で1〜2秒かかります。時間を進める必要があります。
  - en: In the Raft view, crash {was.leader}, restart the member that you stopped first, and let time run.
    ko: "Raft 보기에서 {was.leader} 멤버를 강제 종료하고, 처음에 중지한 멤버를 재시작한 뒤 시간을 진행합니다."
    ja: Raftビューで{was.leader}をクラッシュさせ、最初に停止したメンバーを再起動して、時間を進めます。
# 4: the write is still there
- text:
    en: "{leader} is the leader now. Ask kubectl for `dnsutils`."
    ko: 새 리더는 {leader}입니다. kubectl로 `dnsutils` 파드를 찾아봅니다.
    ja: 新しいリーダーは{leader}です。kubectlで`dnsutils`を探します。
  stage: {view: consensus}
  type: kubectl get pods
  remember:
    reads: requests.filter(r, r.verb == "GET" && r.resource == "pods" && r.code == 200).size()
  goals:
  - text:
      en: Pods read after the election
      ko: 리더 선출 후 파드 읽기
      ja: リーダー選出後のPodの読み込み
    cel: requests.filter(r, r.verb == "GET" && r.resource == "pods" && r.code == 200).size() > was.reads
    unmet:
      en: kubectl has not read any Pod since the election.
      ko: 리더 선출 이후 kubectl로 파드를 읽지 않았습니다.
      ja: リーダー選出のあと、kubectlがまだPodを読んでいません。
  after:
    en: An answered write is on a majority of the disks, and no majority elects a leader without it.
    ko: 응답을 받은 쓰기는 과반수의 디스크에 있습니다. 그 쓰기가 없는 멤버는 과반수의 표를 얻지 못합니다.
    ja: 応答のあった書き込みは、過半数のディスクにあります。それを持たないメンバーは、過半数の票を得られません。
  hints:
  - en: kube-apiserver knows all three members and finds a running one by itself.
    ko: kube-apiserver는 세 멤버를 모두 알고 있어, 실행 중인 멤버를 스스로 찾습니다.
    ja: kube-apiserverは3つのメンバーをすべて知っており、動いているものを自分で見つけます。
  - en: "`kubectl get` lists a resource."
    ko: "`kubectl get` 명령은 리소스의 목록을 보여 줍니다."
    ja: "`kubectl get`は、リソースのリストを表示します。"
  - en: "`kubectl get pods`"
    ko: "`kubectl get pods`"
    ja: "`kubectl get pods`"
# 5: no majority
- text:
    en: >-
      Two members run. Crash one more, so that a single one is left.
      Then create a ConfigMap `piyo`, and wait for kubectl to end.
    ko: >-
      지금 멤버 2개가 실행 중입니다. 하나를 더 강제 종료해 1개만 남깁니다.
      그다음 `piyo` 컨피그맵을 만들고, kubectl이 끝날 때까지 기다립니다.
    ja: >-
      いま動いているメンバーは2つです。もう1つをクラッシュさせ、1つだけ残します。そのあとConfigMap`piyo`を作成し、kubectlが終わるのを待ちます。
  stage: {view: consensus}
  predict:
    question:
      en: "kubectl will end with `etcdserver: request timed out`. What does that say about `piyo`?"
      ko: "kubectl은 `etcdserver: request timed out` 오류로 끝납니다. `piyo` 컨피그맵은 어떻게 된 것일까요?"
      ja: "kubectlは`etcdserver: request timed out`というエラーで終わります。`piyo`はどうなったのでしょうか。"
    options:
    - en: It was not written
      ko: 쓰이지 않았음
      ja: 書き込まれていない
    - en: It was written; only the answer was lost
      ko: 쓰였고, 응답만 유실됨
      ja: 書き込まれた。応答だけが失われた
    - en: "Nothing: it may turn up later, or not"
      ko: "알 수 없음: 나중에 나타날 수도, 아닐 수도 있음"
      ja: "分からない: あとで現れることも、現れないこともある"
    - en: It is there until the members are back, then it is deleted
      ko: 멤버들이 돌아올 때까지만 있다가 삭제됨
      ja: メンバーが戻るまではあり、そのあと削除される
    right: 3
    why:
      en: The write may lie in the log of the last member. What becomes of it is decided when a majority is back.
      ko: 쓰기가 남은 멤버의 로그에 있을 수 있습니다. 과반수가 돌아와야 어떻게 될지 정해집니다.
      ja: 書き込みは、残ったメンバーのログにあるかもしれません。どうなるかは、過半数が戻ったときに決まります。
  type: kubectl create configmap piyo
  goals:
  - text:
      en: "A write of `piyo` that ended with an error"
      ko: "오류로 끝난 `piyo` 쓰기"
      ja: "エラーで終わった`piyo`の書き込み"
    cel: >-
      members.filter(m, m.role == "stopped").size() == 2
      && requests.exists(r, r.verb == "POST" && r.resource == "configmaps" && r.code >= 500)
    unmet:
      en: "{members.filter(m, m.role == \"stopped\").size()} of {members.size()} members are stopped. Two must be, and kubectl must have ended with an error."
      ko: "중지된 멤버: {members.size()}개 중 {members.filter(m, m.role == \"stopped\").size()}개. 2개가 중지된 상태에서 kubectl이 오류로 끝나야 합니다."
      ja: "停止しているメンバーの数: {members.filter(m, m.role == \"stopped\").size()}/{members.size()}。2つが停止した状態で、kubectlがエラーで終わる必要があります。"
  after:
    en: Without a majority etcd confirms no write, and a timeout does not say whether it happened.
    ko: 과반수가 없으면 etcd는 쓰기를 확정하지 못합니다. 시간 초과 오류만으로는 쓰였는지 알 수 없습니다.
    ja: 過半数がなければ、etcdは書き込みを確定できません。タイムアウトからは、書き込まれたかどうかは分かりません。
  hints:
  - en: Either of the two running members will do.
    ko: 실행 중인 두 멤버 중 어느 쪽이든 됩니다.
    ja: 動いている2つのうち、どちらでも構いません。
  - en: "If `piyo` was created at once, two members were still running. Delete it, crash one, and try again."
    ko: "`piyo` 컨피그맵이 바로 만들어졌다면 멤버 2개가 아직 실행 중이었던 것입니다. 삭제하고, 하나를 강제 종료한 뒤 다시 합니다."
    ja: "`piyo`がすぐに作成された場合は、メンバーがまだ2つ動いていました。削除し、1つをクラッシュさせてからやり直します。"
  - en: "Crash a running member, then `kubectl create configmap piyo`"
    ko: "실행 중인 멤버 하나를 강제 종료하고 `kubectl create configmap piyo`"
    ja: "動いているメンバーを1つクラッシュさせ、`kubectl create configmap piyo`"
# 6: what became of it
- text:
    en: >-
      Restart both stopped members.
      Then list the ConfigMaps: is `piyo` among them?
    ko: >-
      중지된 두 멤버를 모두 재시작합니다.
      그다음 컨피그맵 목록을 봅니다. `piyo` 컨피그맵이 있을까요?
    ja: >-
      停止している2つのメンバーを、どちらも再起動します。続けてConfigMapのリストを表示します。`piyo`はあるでしょうか。
  stage: {view: consensus}
  remember:
    reads: requests.filter(r, r.verb == "GET" && r.resource == "configmaps" && r.code in [200, 404]).size()
  goals:
  - text:
      en: All members running
      ko: 모든 멤버 실행 중
      ja: すべてのメンバーが動作中
    cel: members.all(m, m.role != "stopped") && leader != ""
    unmet:
      en: "{members.filter(m, m.role == \"stopped\").size()} of {members.size()} members are stopped."
      ko: "중지된 멤버: {members.size()}개 중 {members.filter(m, m.role == \"stopped\").size()}개."
      ja: "停止しているメンバーの数: {members.filter(m, m.role == \"stopped\").size()}/{members.size()}。"
  - text:
      en: ConfigMaps read again
      ko: 컨피그맵 다시 읽기
      ja: ConfigMapの再読み込み
    cel: requests.filter(r, r.verb == "GET" && r.resource == "configmaps" && r.code in [200, 404]).size() > was.reads
    unmet:
      en: kube-apiserver has not answered a read of ConfigMaps since then.
      ko: 그 뒤로 kube-apiserver가 컨피그맵 읽기에 응답하지 않았습니다.
      ja: それ以降、kube-apiserverはConfigMapの読み込みに応答していません。
  after:
    en: An answered write outlives the leader. After a timeout, look before you repeat it.
    ko: 응답을 받은 쓰기는 리더가 죽어도 남습니다. 시간 초과로 끝난 쓰기는 다시 하기 전에 먼저 확인합니다.
    ja: 応答のあった書き込みは、リーダーが落ちても残ります。タイムアウトのあとは、やり直す前に確認します。
  hints:
  - en: The members keep their disks and catch up by themselves.
    ko: 멤버의 디스크는 그대로입니다. 재시작하면 스스로 따라잡습니다.
    ja: メンバーのディスクは残っています。再起動すると、自分で追いつきます。
  - en: In the Raft view, press Restart beside both of them.
    ko: "Raft 보기에서 두 멤버의 ‘재시작’ 버튼을 누릅니다."
    ja: Raftビューで、2つのメンバーの「再起動する」を押します。
  - en: "Restart both, wait for a leader, then `kubectl get configmaps`"
    ko: "둘 다 재시작하고 리더가 선출되면 `kubectl get configmaps`"
    ja: "どちらも再起動し、リーダーが決まったら`kubectl get configmaps`"
solution:
- - {fault: crash, member: m3}
- - answer: 2
  - kubectl apply -f dnsutils.yaml
- - answer: 3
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
# the other follower; the last one left is no leader, so the write is in no log
- - {fault: crash, member: m2}
  - answer: 1
  - kubectl create -f dnsutils.yaml
  - answer: 1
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
# waits until all three are there
- moves:
  - {fault: crash, member: m3}
  - answer: 1
  - {fault: restart, member: m3}
  - {sleep: 5s}
  - kubectl apply -f dnsutils.yaml
  step: 2
  goal: 1
# leadership handed over in order
- moves:
  - {fault: crash, member: m3}
  - answer: 2
  - kubectl apply -f dnsutils.yaml
  - answer: 3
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
# two of three still answer
- moves:
  - {fault: crash, member: m3}
  - answer: 2
  - kubectl apply -f dnsutils.yaml
  - answer: 3
  - {fault: crash, member: leader}
  - {fault: restart, member: m3}
  - {sleep: 5s}
  - kubectl get pods
  - answer: 1
  - kubectl create configmap piyo
  step: 5
  goal: 1
# no majority, no answer either
- moves:
  - {fault: crash, member: m3}
  - answer: 2
  - kubectl apply -f dnsutils.yaml
  - answer: 3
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
