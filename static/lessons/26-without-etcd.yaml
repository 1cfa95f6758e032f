format: 1
id: without-etcd
title: {en: Pods without etcd, ko: etcd가 없을 때의 파드, ja: etcdがないときのPod}
track: operations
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
- title: {en: "What keeps running?", ko: "무엇이 계속 실행될까요?", ja: 動き続けるもの}
  text:
    en: The Deployment `web` is running, and etcd has one member. `crictl` asks the container runtime, so it needs neither kube-apiserver nor etcd.
    ko: "`web` 디플로이먼트가 실행 중이고 etcd 멤버는 하나입니다. `crictl` 명령은 컨테이너 런타임에 직접 요청하므로 kube-apiserver나 etcd가 필요 없습니다."
    ja: Deployment `web`が動いており、etcdのメンバーは1台です。`crictl`はコンテナランタイムに直接問い合わせるため、kube-apiserverもetcdも必要ありません。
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
    unmet:
      en: Move the file to any directory outside `/etc/kubernetes/manifests`.
      ko: 파일을 `/etc/kubernetes/manifests` 밖의 디렉터리로 옮기세요.
      ja: ファイルを`/etc/kubernetes/manifests`の外のディレクトリに移動してください。
  - wait: members[0].role == "stopped"
    text:
      en: Wait until it has exited. It gives open watches seven seconds
      ko: 종료될 때까지 기다리세요. etcd는 열려 있는 워치를 7초 동안 기다립니다
      ja: 終了するまで待ってください。etcdは開いているウォッチを7秒間待ちます
  - run: kubectl get pods --request-timeout=5s; crictl ps
    text: {en: "Ask kube-apiserver, and then the runtime", ko: kube-apiserver와 런타임에 차례로 조회하세요, ja: kube-apiserverとランタイムに順に問い合わせてください}
    cel: new_requests.exists(r, r.resource == "pods" && r.code >= 500)
  - enter: size(<<pods>>)
    text:
      en: The line `not modelled here:` is not an error. It is where the simulator names the Pods that a real `crictl` lists as rows. Enter how many Pods of `web` are running
      ko: "`not modelled here:` 줄은 오류가 아닙니다. 실제 `crictl` 명령이 표의 행으로 보여 주는 파드를 시뮬레이터는 이 줄에 나열합니다. 실행 중인 `web` 파드의 수를 입력하세요"
      ja: "`not modelled here:`の行はエラーではありません。実際の`crictl`が表の行として示すPodを、シミュレーターはこの行に並べます。動いている`web`のPodの数を入力してください"
    hints:
    - en: Here `crictl ps` names them below its table, after `also running`.
      ko: 여기서는 `crictl ps` 출력의 표 아래, `also running` 뒤에 이름이 나옵니다.
      ja: ここでは、`crictl ps`の表の下の`also running`に続いて名前が表示されます。
    wrong:
    - enter: "0"
      why:
        en: kubectl listed none because its request failed. That says nothing about the containers.
        ko: kubectl은 요청이 실패해서 아무것도 표시하지 못했습니다. 컨테이너의 상태와는 관계없습니다.
        ja: kubectlが何も表示しないのは、リクエストが失敗したためです。コンテナの状態とは関係ありません。
  evidence: {output: also running}
  after:
    en: A failed `kubectl get` does not mean that your application is down. To see both sides, choose Cluster in the top bar, and read “What works now”.
    ko: "`kubectl get` 명령이 실패해도 애플리케이션이 중단된 것은 아닙니다. 상단 바의 ‘클러스터’를 누르면 ‘지금 동작하는 기능’에서 양쪽을 모두 볼 수 있습니다."
    ja: "`kubectl get`が失敗しても、アプリケーションが止まったとは限りません。上部のバーの「クラスター」を押すと、「現在使える機能」で、両方を確認できます。"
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
      ko: etcd가 다시 실행 중입니다. 이 스텝에서는 중지되어 있어야 합니다.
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
  - find: {phase: replicate}
    text: {en: Select the phase at which the write stops, ko: 쓰기가 멈춘 단계를 선택하세요, ja: 書き込みが止まったフェーズを選択してください}
    hints:
    - {en: It is the first phase that needs etcd., ko: etcd가 필요한 첫 번째 단계입니다., ja: etcdを必要とする最初のフェーズです。}
    wrong:
    - find: {phase: store}
      why:
        en: The write never got that far. A member stores only what has been committed.
        ko: 쓰기는 여기까지 오지 못했습니다. 멤버는 커밋된 것만 저장합니다.
        ja: 書き込みはそこまで届いていません。メンバーが保存するのは、コミット済みのものだけです。
    - find: {phase: respond}
      why:
        en: This phase only reports the timeout. The cause is earlier.
        ko: 이 단계는 타임아웃을 알릴 뿐입니다. 원인은 그 앞에 있습니다.
        ja: このフェーズはタイムアウトを伝えるだけです。原因はその前にあります。
  claims: ['!running_pods.exists(p, p.name == "extra")']
  after:
    en: "Every change is a write: nothing can be scaled or rolled out, and the Pods of a failed node are not replaced. The same holds when etcd has no quorum."
    ko: 모든 변경은 쓰기입니다. 스케일링도 롤아웃도 할 수 없고, 장애가 난 노드의 파드도 대체되지 않습니다. etcd가 쿼럼을 잃었을 때도 마찬가지입니다.
    ja: 変更はすべて書き込みです。スケールもロールアウトもできず、故障したノードのPodも置き換えられません。etcdがクォーラムを失った場合も同じです。
- title: {en: "What about the controllers?", ko: "컨트롤러는 어떻게 될까요?", ja: コントローラーはどうなるか}
  text:
    en: The scheduler and the controller manager may work only while they hold a Lease, which they renew every 2 seconds.
    ko: 스케줄러와 컨트롤러 매니저는 리스(Lease)를 보유한 동안에만 동작할 수 있으며, 2초마다 리스를 갱신합니다.
    ja: スケジューラーとコントローラーマネージャーは、Leaseを保持している間だけ動作でき、2秒ごとにそれを更新します。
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
    en: The same Pods are running, with no restarts. The control plane recovers by itself, after its back-offs and the 15 seconds until the old Leases expire.
    ko: 같은 파드가 재시작 없이 실행 중입니다. 컨트롤 플레인은 백오프가 끝나고 이전 리스가 만료되는 15초가 지나면 스스로 복구됩니다.
    ja: 同じPodが、再起動なしで動いています。コントロールプレーンは、バックオフと、古いLeaseが切れるまでの15秒の後に、自動で復旧します。
also:
# Any place outside the directory will do.
- step: 1
  moves: [mv /etc/kubernetes/manifests/etcd.yaml /tmp/, {sleep: 8s}, kubectl get pods --request-timeout=5s; crictl ps]
- step: 4
  moves: [mv ~/etcd.yaml /tmp/, cp /var/backups/etcd.yaml /etc/kubernetes/manifests/, sleep 120, kubectl get pods]
refused:
# A copy leaves the manifest where the kubelet reads it.
- {step: 1, goal: 1, moves: [cp /etc/kubernetes/manifests/etcd.yaml /tmp/]}
