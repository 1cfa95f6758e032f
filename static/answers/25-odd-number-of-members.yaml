track: replication
question:
  en: Why should etcd have an odd number of members?
  ko: etcd 멤버는 왜 홀수로 구성하나요?
  ja: etcdのメンバーを奇数台にするのはなぜ？
verdict:
  en: Four members survive only one failure, just like three, and two survive none.
  ko: 멤버가 4개여도 3개일 때처럼 1개의 장애만 견디고, 2개이면 하나도 견디지 못하기 때문입니다.
  ja: 4台でも3台と同じく1台の障害にしか耐えられず、2台では1台の障害にも耐えられないためです。
reason:
  en: Every write needs a quorum, which is more than half of all members (etcd's servers), counting those that are down.
  ko: 모든 쓰기에는 쿼럼, 즉 중단된 것까지 포함한 전체 멤버(etcd 서버)의 과반수가 필요합니다.
  ja: どの書き込みにもクォーラム、つまり停止中のものも含めた全メンバー(etcdサーバー)の過半数が必要です。
keywords:
  en: why 3 members, why three nodes, 3 or 5, 2 nodes, 4 nodes, even number, how many masters, control plane nodes, minimum cluster size, majority, quorum formula, fault tolerance, high availability, HA, how many members do I need, how many can fail, what is quorum, is a single node enough, 7 nodes, tolerate failures, recommended count, more members, why not 2 or 4, better than 3, one member fails, how many replicas or instances, 5 instead of 3, two-node cluster, four-node cluster, ideal number of servers, redundancy, how many failures can it survive, quorum size, 6 members, is four safer than three
  ko: 왜 3대, 3개, 5대, 2대, 4대, 짝수, 노드 개수, 마스터 몇 대, 컨트롤 플레인, 최소 구성, 정족수, quorum, 장애 허용, 고가용성, 이중화, HA, 몇 개, 노드 수, 쿼럼이란, 몇 대가 적당, 2대로 구성
  ja: なぜ3台, 5台, 2台構成, 4台, 偶数, ノード数, 台数, マスター 何台, コントロールプレーン, 最小構成, 定足数, quorum, 耐障害性, 高可用性, 冗長化, HA, 何台必要, クォーラムとは, 何台がいい, 2台ではだめ
scenario:
  world: {kube: false, members: 4}
  steps:
  - note:
      en: This cluster has four members. One crashes, and the other three are a quorum.
      ko: 멤버 4개 중 하나가 중단됩니다. 남은 3개는 쿼럼을 이룹니다.
      ja: 4台のメンバーのうち、1台がクラッシュします。残る3台はクォーラムを満たします。
    moves:
    - {fault: crash, member: m4}
    - etcdctl put /status one-down
    claims:
    - size(membership) == 4 && key("/status").text == "one-down"
  - note:
      en: A second one crashes. Half is not enough, or two disconnected halves could each accept different writes.
      ko: 하나가 더 중단됩니다. 절반으로는 부족합니다. 절반을 허용하면 연결이 끊긴 양쪽이 서로 다른 쓰기를 확정할 수 있기 때문입니다.
      ja: 2台目がクラッシュします。半数では足りません。半数を認めると、分断された両側が別々の書き込みを確定できてしまうためです。
    moves:
    - {fault: crash, member: m3}
    - etcdctl put /status two-down --command-timeout=10s 2>&1 | tail -1
    claims:
    - size(members.filter(m, m.role != "stopped")) == 2
    - new_commands[0].output.contains("timed out") && key("/status").text == "one-down"
  evidence: {view: raft, part: logs}
recording: etcd/answer_odd_number_of_members
figure:
  caption:
    en: An even number raises the quorum, but survives no more failures.
    ko: 짝수로 늘리면 쿼럼만 커지고 견디는 장애 수는 그대로입니다.
    ja: 偶数台に増やしてもクォーラムが増えるだけで、耐えられる障害の数は変わりません。
  table:
    en: |
      | Members | Quorum | Can fail |
      |---|---|---|
      | 1 | 1 | 0 |
      | 2 | 2 | 0 |
      | **3** | 2 | **1** |
      | 4 | 3 | 1 |
      | **5** | 3 | **2** |
    ko: |
      | 멤버 수 | 쿼럼 | 견디는 장애 수 |
      |---|---|---|
      | 1 | 1 | 0 |
      | 2 | 2 | 0 |
      | **3** | 2 | **1** |
      | 4 | 3 | 1 |
      | **5** | 3 | **2** |
    ja: |
      | メンバー数 | クォーラム | 許容できる障害数 |
      |---|---|---|
      | 1 | 1 | 0 |
      | 2 | 2 | 0 |
      | **3** | 2 | **1** |
      | 4 | 3 | 1 |
      | **5** | 3 | **2** |
advice:
  en: |
    Run three or five members, on separate machines. Kubernetes recommends five for production: one can fail while another is being upgraded. More members add no capacity, since each stores everything, and they make writes slower.

    An even number does work, and is normal while you grow a cluster or [replace a member](answer:replace-member). Do not stay at two: you have a second copy of the data, but either machine's failure stops etcd.
  ko: |
    서로 다른 머신에 멤버를 3개나 5개 두세요. 쿠버네티스는 운영 환경에 5개를 권장합니다. 하나를 업그레이드하는 동안 다른 하나에 장애가 나도 견딥니다. 모든 멤버가 전체 데이터를 저장하므로 멤버를 늘려도 용량은 그대로이고 쓰기는 느려집니다.

    짝수여도 동작하며, 클러스터를 확장하거나 [멤버를 교체](answer:replace-member)하는 동안에는 정상입니다. 다만 2개로 계속 운영하지는 마세요. 데이터 사본은 하나 늘지만 어느 머신에 장애가 나도 etcd가 멈춥니다.
  ja: |
    別々のマシンで3台か5台のメンバーを動かしてください。Kubernetesは本番環境に5台を推奨しています。1台のアップグレード中に、別の1台が故障しても耐えられます。各メンバーが全データを持つため、台数を増やしても容量は増えず、書き込みは遅くなります。

    偶数台でも動作し、クラスターの拡張中や[メンバーの交換](answer:replace-member)中には普通の状態です。ただし、2台のままにはしないでください。データのコピーは増えますが、どちらが故障してもetcdが止まります。
lesson: quorum
related: [split-brain, members-across-regions, quorum-lost]
upstream:
- {title: etcd FAQ, url: "https://etcd.io/docs/v3.7/faq/"}
- {title: Operating etcd clusters for Kubernetes, url: "https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/"}
