format: 1
id: without-etcd
title: {en: Without etcd, ko: etcd가 없을 때, ja: etcdがないとき}
track: operations
builds_on: [deployment, leader]
minutes: 7
question:
  en: Do your Pods stop when etcd is down?
  ko: etcd가 중단되면 파드도 멈출까요?
  ja: etcdが停止すると、Podも止まるのでしょうか。
expressions:
  pods: running_pods.filter(p, p.name.startsWith("web-")).map(p, p.name)
  holder: object("leases.coordination.k8s.io", "kube-system", "kube-controller-manager").spec.holderIdentity
world: {profile: kubeadm, leader_elect: true, members: 1, nodes: 1}
setup:
- kubectl create deployment web --image=nginx --replicas=3
- mkdir -p /var/backups && cp /etc/kubernetes/manifests/etcd.yaml /var/backups/
- {sleep: 5s}
steps:
- title: {en: "What happens to the Pods?", ko: "파드는 어떻게 될까요?", ja: Podはどうなるか}
  text:
    en: The Deployment `web` is running. etcd has one member, which runs while its manifest is in `/etc/kubernetes/manifests`.
    ko: "`web` 디플로이먼트가 실행 중입니다. etcd 멤버는 하나이며, 매니페스트가 `/etc/kubernetes/manifests` 디렉터리에 있는 동안 실행됩니다."
    ja: Deployment `web`が動いています。etcdのメンバーは1台で、マニフェストが`/etc/kubernetes/manifests`にある間だけ動きます。
  stage: {view: overview}
  freeze: true
  remember:
    pods: <<pods>>
    holder: <<holder>>
  keep:
  - &pods
    text: {en: The first three Pods are running, ko: 처음의 파드 3개가 실행 중임, ja: 最初の3個のPodが動いている}
    cel: was.pods.all(name, name in <<pods>>)
    lost:
      en: A Pod of `web` has been removed. The lesson follows those three.
      ko: "`web` 디플로이먼트의 파드가 제거되었습니다. 이 실습에서는 처음의 3개를 관찰합니다."
      ja: "`web`のPodが削除されました。このレッスンでは、最初の3個を観察します。"
  - &data
    text: {en: etcd's manifest and data are kept, ko: etcd의 매니페스트와 데이터가 유지됨, ja: etcdのマニフェストとデータが残っている}
    cel: >-
      ["/etc/kubernetes/manifests/etcd.yaml", "~/etcd.yaml", "/var/backups/etcd.yaml"].exists(path, file(path) != null)
      && file("/var/lib/etcd/member/snap/db") != null
    lost:
      en: etcd needs `/var/lib/etcd`, and `etcd.yaml` in its place, in your home directory or in `/var/backups`.
      ko: "`/var/lib/etcd` 디렉터리가 있어야 하고, `etcd.yaml` 파일은 원래 위치나 홈 디렉터리, `/var/backups` 중 한 곳에 있어야 합니다."
      ja: "`/var/lib/etcd`と、元の場所、ホームディレクトリ、`/var/backups`のいずれかにある`etcd.yaml`が必要です。"
  predict:
    question: {en: "You stop etcd. What happens to the Pods?", ko: "etcd를 중지하면 파드는 어떻게 될까요?", ja: etcdを停止すると、Podはどうなるでしょうか。}
    options:
    - {en: The kubelet stops them, ko: kubelet이 중지함, ja: kubeletが停止する}
    - {en: They restart again and again, ko: 재시작을 반복함, ja: 再起動を繰り返す}
    - {en: They keep running, ko: 계속 실행됨, ja: 動き続ける}
    right: 3
    why:
      en: etcd holds only the record of a Pod. Its containers run on the node, and nothing has told the kubelet to stop them.
      ko: etcd에는 파드의 기록만 있습니다. 컨테이너는 노드에서 실행되며, kubelet은 중지하라는 요청을 받지 않았습니다.
      ja: etcdにあるのはPodの記録だけです。コンテナはノード上で動いており、kubeletは停止の指示を受けていません。
  actions:
  - run: mv /etc/kubernetes/manifests/etcd.yaml ~
    text: {en: Stop etcd by moving its manifest away, ko: 매니페스트를 옮겨 etcd를 중지하세요, ja: マニフェストを移動して、etcdを停止してください}
    cel: file("/etc/kubernetes/manifests/etcd.yaml") == null
  - wait: members[0].role == "stopped"
    text:
      en: Wait about seven seconds, until etcd has exited
      ko: etcd가 종료될 때까지 7초쯤 기다리세요
      ja: etcdが終了するまで、7秒ほど待ってください
  - run: kubectl get pods --request-timeout=5s
    fails: true
    cel: new_requests.exists(r, r.resource == "pods" && r.code >= 500)
  - run: crictl ps
    text: {en: Ask the node's container runtime instead, ko: 대신 노드의 컨테이너 런타임에 조회하세요, ja: 代わりに、ノードのコンテナランタイムに問い合わせてください}
  - enter: size(<<pods>>)
    text:
      en: How many Pods of `web` are running? The simulator lists them below the table, after `not modelled here:`
      ko: 실행 중인 `web` 파드는 몇 개인가요? 시뮬레이터는 표 아래의 `not modelled here:` 줄에 파드를 나열합니다
      ja: 動いている`web`のPodは何個でしょうか。シミュレーターは、表の下の`not modelled here:`の行にPodを並べます
    hints:
    - en: Count the names after `also running`.
      ko: "`also running` 뒤의 이름을 세어 보세요."
      ja: "`also running`に続く名前を数えてください。"
    wrong:
    - enter: "0"
      why:
        en: kubectl listed none because its request failed. That says nothing about the containers.
        ko: kubectl은 요청이 실패해서 아무것도 표시하지 못했습니다. 컨테이너의 상태와는 관계없습니다.
        ja: kubectlが何も表示しないのは、リクエストが失敗したためです。コンテナの状態とは関係ありません。
  advice:
  - when: file("/etc/kubernetes/manifests/etcd.yaml") != null && new_commands.exists(c, c.line.matches("cp .*etcd.yaml"))
    text:
      en: A copy leaves the manifest in place. Use `mv`.
      ko: 복사하면 매니페스트가 제자리에 남습니다. `mv` 명령을 사용하세요.
      ja: コピーでは、マニフェストが元の場所に残ります。`mv`を使ってください。
  evidence: {output: also running}
  after:
    en: A failed `kubectl get` does not mean that your application is down. The status in the top bar opens “What works now”.
    ko: "`kubectl get` 명령이 실패해도 애플리케이션이 중단된 것은 아닙니다. 상단 바의 상태 표시를 누르면 ‘지금 동작하는 기능’을 볼 수 있습니다."
    ja: "`kubectl get`が失敗しても、アプリケーションが止まったとは限りません。上部のバーの状態表示を押すと、「現在使える機能」を確認できます。"
- title: {en: "Can you add a Pod?", ko: "파드를 추가할 수 있을까요?", ja: Podを追加できるか}
  text:
    en: kube-apiserver and the kubelet are still running, and the node has room.
    ko: kube-apiserver와 kubelet은 여전히 실행 중이고 노드에도 여유가 있습니다.
    ja: kube-apiserverとkubeletはまだ動いており、ノードにも空きがあります。
  stage: {view: overview}
  freeze: true
  keep:
  - &down
    text: {en: etcd is stopped, ko: etcd가 중지된 상태임, ja: etcdが停止している}
    cel: members[0].role == "stopped"
    lost:
      en: etcd is running again. This step needs the outage.
      ko: etcd가 다시 실행 중입니다. 여기서는 중지되어 있어야 합니다.
      ja: etcdが再び動いています。このステップでは、停止している必要があります。
  - *data
  predict:
    question: {en: "What happens to a new Pod?", ko: "새 파드는 어떻게 될까요?", ja: 新しいPodはどうなるでしょうか。}
    options:
    - {en: The request fails, ko: 요청이 실패함, ja: リクエストが失敗する}
    - {en: It is accepted and stays Pending, ko: 접수되고 Pending 상태로 남음, ja: 受理されてPendingのままになる}
    - {en: "It starts, and is stored later", ko: 먼저 시작되고 나중에 저장됨, ja: 先に起動し、後で保存される}
    right: 1
    why:
      en: kube-apiserver has no storage of its own. The scheduler and the kubelet only hear of what etcd has stored.
      ko: kube-apiserver에는 자체 스토리지가 없습니다. 스케줄러와 kubelet에는 etcd에 저장된 것만 전달됩니다.
      ja: kube-apiserverは独自のストレージを持ちません。スケジューラーとkubeletに届くのは、etcdに保存されたものだけです。
  actions:
  - run: kubectl run extra --image=nginx --request-timeout=5s
    fails: true
    cel: new_requests.exists(r, r.verb == "POST" && r.resource == "pods" && r.code >= 500)
  evidence: {phase: replicate}
  claims: ['!running_pods.exists(p, p.name == "extra")']
  after:
    en: "Every change is a write: nothing can be scaled or rolled out, and the Pods of a failed node are not replaced. The same holds when etcd has no quorum."
    ko: 모든 변경은 쓰기입니다. 스케일링도 롤아웃도 할 수 없고, 장애가 난 노드의 파드도 대체되지 않습니다. etcd가 쿼럼을 잃었을 때도 마찬가지입니다.
    ja: 変更はすべて書き込みです。スケールもロールアウトもできず、故障したノードのPodも置き換えられません。etcdがクォーラムを失った場合も同じです。
- title: {en: "What about the controllers?", ko: "컨트롤러는 어떻게 될까요?", ja: コントローラーはどうなるか}
  text:
    en: The scheduler and the controller manager each hold a *Lease*, a lock that is stored in etcd. They renew it every 2 seconds.
    ko: 스케줄러와 컨트롤러 매니저는 etcd에 저장되는 잠금인 *리스(Lease)* 오브젝트를 하나씩 보유하고, 2초마다 갱신합니다.
    ja: スケジューラーとコントローラーマネージャーは、etcdに保存されるロックである*Lease*をそれぞれ保持し、2秒ごとに更新します。
  stage: {view: overview}
  freeze: true
  sequence: true
  keep: [*down, *data]
  predict:
    question: {en: "What do they do when they cannot renew it?", ko: "리스를 갱신하지 못하면 어떻게 할까요?", ja: 更新できないと、どうするでしょうか。}
    options:
    - {en: Work on from their caches, ko: 캐시로 계속 동작함, ja: キャッシュで動作を続ける}
    - {en: Stop and exit, ko: 종료함, ja: 終了する}
    right: 2
    why:
      en: Another instance might have taken over, so they give up after about 10 seconds. The kubelet restarts them, and they wait for etcd.
      ko: 다른 인스턴스가 넘겨받았을 수 있으므로 약 10초 뒤에 포기합니다. kubelet이 재시작하면 etcd를 기다립니다.
      ja: 別のインスタンスが引き継いだ可能性があるため、約10秒で諦めます。kubeletに再起動された後は、etcdを待ちます。
  actions:
  - wait: processes.filter(p, p.name in ["kube-scheduler", "kube-controller-manager"]).all(p, p.starts > 1)
    text: {en: "Press Play, and let the outage go on", ko: ‘재생’ 버튼을 눌러 장애 상태로 시간을 보내세요, ja: 「再生」を押し、障害のまま時間を進めてください}
  - run: crictl ps -a
    text: {en: List the containers that have exited too, ko: 종료된 컨테이너도 함께 조회하세요, ja: 終了したコンテナも含めて一覧表示してください}
  - enter: '["leaderelection lost/stopped", "leaderelection lost"]'
    text:
      en: Run `crictl logs ID` for the exited kube-controller-manager, and enter the quoted message in its last line
      ko: 종료된 kube-controller-manager의 로그를 `crictl logs ID` 명령으로 읽고, 마지막 줄의 따옴표 안 메시지를 입력하세요
      ja: 終了したkube-controller-managerのログを`crictl logs ID`で読み、最後の行の引用符内のメッセージを入力してください
    hints:
    - en: The ID is in the first column of its `Exited` row.
      ko: ID는 `Exited` 행의 첫 번째 열에 있습니다.
      ja: IDは、`Exited`の行の最初の列にあります。
    - en: "`crictl logs --tail 1 $(crictl ps -a --name kube-controller-manager -q | tail -1)`"
      ko: "`crictl logs --tail 1 $(crictl ps -a --name kube-controller-manager -q | tail -1)`"
      ja: "`crictl logs --tail 1 $(crictl ps -a --name kube-controller-manager -q | tail -1)`"
    wrong:
    - enter: '["Error retrieving lease lock", "Failed to renew lease", "context deadline exceeded"]'
      why:
        en: That is a failed request for the Lease. Read the last line of the container that has exited.
        ko: 리스 요청이 실패했다는 메시지입니다. 종료된 컨테이너의 마지막 줄을 읽으세요.
        ja: それはLeaseのリクエストの失敗です。終了したコンテナの最後の行を読んでください。
  evidence: {output: Exited}
  after:
    en: These restarts are a symptom. When you see them, check etcd's container first.
    ko: 이 재시작은 증상일 뿐입니다. 이런 재시작이 보이면 etcd 컨테이너부터 확인하세요.
    ja: この再起動は症状にすぎません。見かけたら、まずetcdのコンテナを確認してください。
- title: {en: "What happens when etcd returns?", ko: "etcd가 돌아오면 어떻게 될까요?", ja: etcdが戻るとどうなるか}
  text:
    en: etcd's data directory is intact, so it needs no restore.
    ko: etcd의 데이터 디렉터리는 그대로이므로 복원할 필요가 없습니다.
    ja: etcdのデータディレクトリは無事なため、復元は不要です。
  stage: {view: overview}
  freeze: true
  keep: [*pods, *data]
  predict:
    question: {en: "What happens to the Pods of `web`?", ko: "`web` 파드는 어떻게 될까요?", ja: "`web`のPodはどうなるでしょうか。"}
    options:
    - {en: New ones replace them, ko: 새 파드로 대체됨, ja: 新しいPodに置き換わる}
    - {en: Nothing, ko: 아무 일도 없음, ja: 何も起きない}
    - {en: Their containers restart, ko: 컨테이너가 재시작됨, ja: コンテナが再起動する}
    right: 2
    why:
      en: What etcd has stored still matches what is running, so the controllers have nothing to correct.
      ko: etcd에 저장된 상태가 실제 실행 상태와 여전히 같으므로 컨트롤러가 바로잡을 것이 없습니다.
      ja: etcdに保存された状態は実際の状態と一致したままのため、コントローラーが直すものはありません。
  actions:
  # The learner may have moved the manifest elsewhere, or deleted it.
  - run: '{string(file("~/etcd.yaml") != null ? "cp ~/etcd.yaml" : "cp /var/backups/etcd.yaml")} /etc/kubernetes/manifests/etcd.yaml'
    text:
      en: Start etcd by putting a copy of its manifest back
      ko: 매니페스트의 사본을 되돌려 놓아 etcd를 시작하세요
      ja: マニフェストのコピーを戻して、etcdを起動してください
    cel: members[0].role != "stopped"
  - wait: <<holder>> != was.holder
    text:
      en: Wait until the controller manager has its Lease again
      ko: 컨트롤러 매니저가 리스를 다시 얻을 때까지 기다리세요
      ja: コントローラーマネージャーがLeaseを再取得するまで待ってください
  - run: kubectl get pods
    cel: new_requests.exists(r, r.resource == "pods" && r.code == 200)
  claims: ['was.pods.all(name, object("pods", "default", name).status.containerStatuses[0].restartCount == 0)']
  evidence: {output: "web-"}
  after:
    en: The same Pods are running, with no restarts. The control plane has recovered by itself.
    ko: 같은 파드가 재시작 없이 실행 중입니다. 컨트롤 플레인은 스스로 복구되었습니다.
    ja: 同じPodが、再起動なしで動いています。コントロールプレーンは自動で復旧しました。
also:
# Any place outside the directory will do.
- step: 1
  moves: [mv /etc/kubernetes/manifests/etcd.yaml /tmp/, {sleep: 8s}, kubectl get pods --request-timeout=5s, crictl ps]
- step: 4
  moves: [mv ~/etcd.yaml /tmp/, cp /var/backups/etcd.yaml /etc/kubernetes/manifests/, sleep 120, kubectl get pods]
refused:
# A copy leaves the manifest where the kubelet reads it.
- {step: 1, goal: 1, moves: [cp /etc/kubernetes/manifests/etcd.yaml /tmp/]}
