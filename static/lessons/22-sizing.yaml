format: 1
id: sizing
title:
  en: Size a cluster
  ko: 클러스터 사이징
  ja: クラスターのサイジング
track: operations
minutes: 12
question:
  en: Which objects write the most to etcd, and how long does the 2.1 GB quota last?
  ko: etcd에 가장 많이 쓰는 오브젝트는 무엇이고, 2.1 GB 쿼터는 얼마나 버틸까요?
  ja: etcdに最も多く書き込むオブジェクトはどれで、2.1 GBのクォータはどのくらい持つでしょうか。
world: {profile: kubeadm, nodes: 1, apiserver_flags: --etcd-compaction-interval=0}
setup:
- sleep: 25s
steps:
# 1: an idle cluster writes
- text:
    en: >-
      This cluster has one node and no workload, yet it writes. The kubelet renews a *Lease* every 10 seconds to show that its node
      is alive. Read the first revision of that Lease, and count its bytes.
    ko: 이 클러스터에는 노드 하나만 있고 워크로드는 없지만 쓰기는 계속됩니다. kubelet이 노드가 살아 있음을 알리려고 10초마다 *리스*(Lease)를 갱신하기 때문입니다. 이 리스의 첫 리비전을 읽고 바이트 수를 세어 보세요.
    ja: このクラスターにはノードが1台あるだけでワークロードはありませんが、書き込みは続いています。kubeletがノードの生存を知らせるため、10秒ごとに*Lease*を更新するからです。このLeaseの最初のリビジョンを読み、バイト数を数えてください。
  stage: {view: keys, key: /registry/leases/kube-node-lease/node-1}
  predict:
    question:
      en: A renewal changes one timestamp. What does etcd store for it?
      ko: 갱신으로 바뀌는 것은 타임스탬프 하나입니다. etcd는 무엇을 저장할까요?
      ja: 更新で変わるのはタイムスタンプ1つです。etcdは何を保存するでしょうか。
    options:
    - en: Nothing new; it overwrites the value
      ko: 값을 덮어쓰므로 추가 저장 없음
      ja: 値を上書きするので何も増えない
    - en: The new timestamp
      ko: 새 타임스탬프
      ja: 新しいタイムスタンプ
    - en: Another copy of the whole Lease
      ko: 리스 전체의 사본 하나 더
      ja: Lease全体のコピーをもう1つ
    right: 3
    why:
      en: Every revision holds the whole value, and stays until a compaction drops it.
      ko: 리비전마다 값 전체가 저장되며, 컴팩션으로 삭제될 때까지 남습니다.
      ja: 各リビジョンは値全体を持ち、コンパクションで削除されるまで残ります。
  remember:
    first: key("/registry/leases/kube-node-lease/node-1").create_revision
  type: etcdctl get /registry/leases/kube-node-lease/node-1 --rev={was.first} --print-value-only | wc -c
  goals:
  - text:
      en: Read an old revision of the Lease
      ko: 리스의 이전 리비전 읽기
      ja: Leaseの古いリビジョンを読む
    cel: >-
      commands.exists(c, c.line.contains("kube-node-lease/node-1") && c.line.contains("--rev")
      && (c.output.matches("^ *[1-9][0-9]{2}\\s*$") || c.output.contains("create_revision") || c.output.contains("coordination.k8s.io")))
  after:
    en: Each renewal adds about {key("/registry/leases/kube-node-lease/node-1").size} bytes, and there are 8,640 of them per node and day.
    ko: 갱신할 때마다 약 {key("/registry/leases/kube-node-lease/node-1").size}바이트가 늘고, 노드 하나가 하루에 8,640회 갱신합니다.
    ja: 更新のたびに約{key("/registry/leases/kube-node-lease/node-1").size}バイト増え、ノード1台あたり1日に8,640回更新されます。
  hints:
  - en: The key's `create_revision` is its first revision.
    ko: 키의 `create_revision` 값이 첫 리비전입니다.
    ja: キーの`create_revision`が最初のリビジョンです。
  - en: "`etcdctl get` reads the past with `--rev`."
    ko: "`etcdctl get` 명령은 `--rev` 플래그로 과거 값을 읽습니다."
    ja: "`etcdctl get`は`--rev`で過去の値を読みます。"
  - en: "`etcdctl get /registry/leases/kube-node-lease/node-1 --rev={was.first} --print-value-only | wc -c`"
    ko: "`etcdctl get /registry/leases/kube-node-lease/node-1 --rev={was.first} --print-value-only | wc -c`"
    ja: "`etcdctl get /registry/leases/kube-node-lease/node-1 --rev={was.first} --print-value-only | wc -c`"
# 2: measure
- text:
    en: >-
      The sizing lab sends real requests to a separate cluster. This one has 200 nodes and 5,000 Pods, of which 1 % are replaced
      per minute, and compaction is off. Press Run, and read the writes per second.
    ko: 사이징 실습은 별도의 클러스터에 실제 요청을 보냅니다. 노드 200개와 파드 5,000개가 있고, 1분마다 파드의 1%가 교체되며, 컴팩션은 꺼져 있습니다. ‘실행’을 누르고 초당 쓰기 수를 확인하세요.
    ja: サイジングでは、別のクラスターに実際のリクエストを送ります。ノードは200台、Podは5,000個で、毎分1%のPodが置き換わり、コンパクションは無効です。「実行」を押し、毎秒の書き込み数を確認してください。
  stage: {view: sizing, tab: measured, sizing: {tier: medium, compaction-minutes: 0}}
  predict:
    question:
      en: Which resource is written most often?
      ko: 가장 자주 쓰이는 리소스는 무엇일까요?
      ja: 最も頻繁に書き込まれるリソースはどれでしょうか。
    options:
    - en: Pods
      ko: 파드
      ja: Pod
    - en: Leases
      ko: 리스
      ja: Lease
    - en: ConfigMaps
      ko: 컨피그맵
      ja: ConfigMap
    right: 2
    why:
      en: 200 nodes renew 20 Leases per second. The 50 Pods replaced per minute take three writes each, or 2.5 per second.
      ko: 노드 200개는 리스를 초당 20회 갱신합니다. 1분에 교체되는 파드 50개는 각각 세 번 쓰이므로 초당 2.5회입니다.
      ja: 200台のノードは毎秒20回Leaseを更新します。毎分置き換わる50個のPodは3回ずつ書き込まれるので、毎秒2.5回です。
  after:
    en: The number of objects decides the initial size. The rate of change decides the growth.
    ko: 오브젝트 수는 처음 크기를, 변경 빈도는 증가 속도를 결정합니다.
    ja: オブジェクトの数が最初のサイズを決め、変更の頻度が増加の速さを決めます。
# 3: project
- text:
    en: >-
      Ten minutes were measured. The *projection* continues the measured growth until the file reaches the quota. Find the formula,
      and the resource with the largest term.
    ko: 측정한 시간은 10분입니다. *추정값*은 파일이 쿼터에 이를 때까지 측정한 속도로 계속 커진다고 보고 계산합니다. 계산식과, 가장 큰 항을 차지하는 리소스를 찾아보세요.
    ja: 測定したのは10分間です。*推計値*は、ファイルがクォータに達するまで測定した速さで増え続けるとして計算します。計算式と、項が最も大きいリソースを探してください。
  stage: {view: sizing, tab: projected}
  predict:
    question:
      en: Without compaction, how long until etcd refuses writes?
      ko: 컴팩션이 없으면 etcd가 쓰기를 거부하기까지 얼마나 걸릴까요?
      ja: コンパクションがないと、etcdが書き込みを拒否するまでどのくらいかかるでしょうか。
    options:
    - en: About an hour
      ko: 약 1시간
      ja: 約1時間
    - en: One or two days
      ko: 1~2일
      ja: 1〜2日
    - en: Several months
      ko: 몇 달
      ja: 数か月
    right: 2
    why:
      en: The objects take about 1 % of the quota. Their old revisions, mostly those of Leases, fill the rest.
      ko: 오브젝트 자체는 쿼터의 약 1%입니다. 나머지는 이전 리비전이 채우며, 그중 리스가 가장 많습니다.
      ja: オブジェクト自体はクォータの約1%です。残りは古いリビジョンが埋め、その中ではLeaseが最大です。
  after:
    en: >-
      A quota of 8.6 GB would only last four times as long. With compaction the size levels off; set the interval to 5 minutes and
      run again to compare.
    ko: 쿼터를 8.6 GB로 늘려도 네 배 더 버틸 뿐입니다. 컴팩션을 하면 크기가 일정해집니다. 주기를 5분으로 바꿔 다시 실행하면 비교할 수 있습니다.
    ja: クォータを8.6 GBにしても、4倍の時間しか持ちません。コンパクションがあればサイズは頭打ちになります。間隔を5分にして再実行すると比較できます。
# 4: what the lab cannot measure
- text:
    en: Sizing guides also recommend hardware. Look up the row for 200 nodes.
    ko: 사이징 가이드는 하드웨어도 권장합니다. 노드 200개에 해당하는 행을 찾아보세요.
    ja: サイジングのガイドには、推奨ハードウェアも載っています。ノード200台の行を探してください。
  stage: {view: sizing, tab: quoted}
  predict:
    question:
      en: Which of these did the lab measure?
      ko: 다음 중 이 실습에서 측정한 것은 무엇일까요?
      ja: 次のうち、ここで測定したものはどれでしょうか。
    options:
    - en: The size of the database
      ko: 데이터베이스 크기
      ja: データベースのサイズ
    - en: The CPUs that etcd needs
      ko: etcd에 필요한 CPU 수
      ja: etcdに必要なCPUの数
    - en: The latency of your disks
      ko: 실제 디스크의 지연 시간
      ja: 実際のディスクのレイテンシー
    right: 1
    why:
      en: The simulation stores real bytes in real pages. Hardware is quoted, and disk latency is a parameter that you set.
      ko: 시뮬레이션은 실제 바이트를 실제 형식의 페이지에 저장합니다. 하드웨어는 인용한 값이고, 디스크 지연 시간은 직접 정하는 매개변수입니다.
      ja: シミュレーションは、実際のバイトを実際の形式のページに保存します。ハードウェアは引用した値で、ディスクのレイテンシーは自分で設定するパラメーターです。
  after:
    en: Estimate storage here, and test CPU, memory and disks on the real machines.
    ko: 저장 용량은 여기서 추정하고, CPU와 메모리, 디스크는 실제 장비에서 시험하세요.
    ja: ストレージはここで見積もり、CPU、メモリ、ディスクは実機で検証してください。
# 5: bound the growth
- text:
    en: >-
      Compaction is off in your own cluster too. In the editor, set `--etcd-compaction-interval` to `10s` and save. The default is
      `5m`; the short interval only saves you the wait.
    ko: 지금 사용하는 클러스터도 컴팩션이 꺼져 있습니다. 편집기에서 `--etcd-compaction-interval` 값을 `10s`로 바꾸고 저장하세요. 기본값은 `5m`이며, 기다리는 시간을 줄이려고 짧게 설정합니다.
    ja: このクラスターでもコンパクションは無効です。エディターで`--etcd-compaction-interval`を`10s`に変更し、保存してください。デフォルトは`5m`ですが、待ち時間を減らすために短くします。
  stage: {view: keys, key: /registry/leases/kube-node-lease/node-1, open: /etc/kubernetes/manifests/kube-apiserver.yaml}
  goals:
  - text:
      en: Have kube-apiserver compact the Lease's history
      ko: kube-apiserver가 리스의 이력을 컴팩션하게 하기
      ja: kube-apiserverにLeaseの履歴をコンパクションさせる
    cel: key("compact_rev_key") != null && compacted > key("/registry/leases/kube-node-lease/node-1").create_revision
    unmet:
      en: The first compaction happens two intervals after kube-apiserver has restarted.
      ko: 첫 컴팩션은 kube-apiserver가 재시작하고 두 주기가 지난 뒤에 실행됩니다.
      ja: 最初のコンパクションは、kube-apiserverの再起動から間隔2回分の後に実行されます。
  after:
    en: >-
      The history is now at most two intervals long, and new revisions reuse the freed pages. Size the quota for the objects plus
      that much change.
    ko: 이제 이력은 최대 두 주기만큼만 남고, 새 리비전은 비워진 페이지를 재사용합니다. 쿼터는 오브젝트에 그만큼의 변경량을 더해 정하세요.
    ja: 履歴は最大で間隔2回分になり、新しいリビジョンは空いたページを再利用します。クォータは、オブジェクトにその分の変更量を加えて決めてください。
  hints:
  - en: The flag is in the list under `command`.
    ko: 플래그는 `command` 아래 목록에 있습니다.
    ja: フラグは`command`の下のリストにあります。
  - en: "`etcdctl compaction` compacts only once. The flag makes it periodic."
    ko: "`etcdctl compaction` 명령은 한 번만 컴팩션합니다. 주기적으로 하려면 플래그가 필요합니다."
    ja: "`etcdctl compaction`は1回だけです。定期的に行うにはフラグが必要です。"
  - en: "`sed -i s/compaction-interval=0/compaction-interval=10s/ /etc/kubernetes/manifests/kube-apiserver.yaml`"
    ko: "`sed -i s/compaction-interval=0/compaction-interval=10s/ /etc/kubernetes/manifests/kube-apiserver.yaml`"
    ja: "`sed -i s/compaction-interval=0/compaction-interval=10s/ /etc/kubernetes/manifests/kube-apiserver.yaml`"
solution:
- - answer: 3
  - rev=$(etcdctl get /registry/leases/kube-node-lease/node-1 -w json | jq '.kvs[0].create_revision')
  - etcdctl get /registry/leases/kube-node-lease/node-1 --rev=$rev --print-value-only | wc -c
- - answer: 2
  - continue
- - answer: 2
  - continue
- - answer: 1
  - continue
- - sed -i s/compaction-interval=0/compaction-interval=10s/ /etc/kubernetes/manifests/kube-apiserver.yaml
also:
# JSON output, and another interval
- - answer: 1
  - etcdctl get /registry/leases/kube-node-lease/node-1 -w json --rev $(etcdctl get /registry/leases/kube-node-lease/node-1 -w json | jq '.kvs[0].create_revision')
  - answer: 1
  - continue
  - answer: 1
  - continue
  - answer: 2
  - continue
  - sed -i s/compaction-interval=0/compaction-interval=15s/ /etc/kubernetes/manifests/kube-apiserver.yaml
refused:
# the current value
- moves:
  - answer: 3
  - etcdctl get /registry/leases/kube-node-lease/node-1 --print-value-only | wc -c
  step: 1
  goal: 1
# a revision before the Lease existed
- moves:
  - answer: 3
  - etcdctl get /registry/leases/kube-node-lease/node-1 --rev=1
  step: 1
  goal: 1
# one compaction by hand
- moves:
  - answer: 3
  - rev=$(etcdctl get /registry/leases/kube-node-lease/node-1 -w json | jq '.kvs[0].create_revision')
  - etcdctl get /registry/leases/kube-node-lease/node-1 --rev=$rev --print-value-only | wc -c
  - answer: 2
  - continue
  - answer: 2
  - continue
  - answer: 1
  - continue
  - etcdctl compaction $(etcdctl endpoint status -w json | jq '.[0].Status.header.revision')
  step: 5
  goal: 1
