format: 1
id: sizing
title: {en: Size a cluster, ko: 클러스터 사이징, ja: クラスターのサイジング}
track: operations
minutes: 7
question:
  en: Which objects write the most to etcd, and how long does the 2.1 GB quota last?
  ko: etcd에 쓰기를 가장 많이 일으키는 오브젝트는 무엇이고, 2.1 GB 쿼터는 얼마나 버틸까요?
  ja: etcdに最も多く書き込むオブジェクトはどれで、2.1 GBのクォータはどのくらいもつでしょうか。
world: {members: 1, nodes: 1, apiserver_flags: --etcd-compaction-interval=0}
setup:
- {sleep: 12s}
steps:
- title: {en: "Does an idle cluster write?", ko: "유휴 클러스터도 쓰기를 할까요?", ja: 何もしていないクラスターの書き込み}
  text:
    en: This cluster has one node and no workload. In the list, `mod` is the revision of the last write.
    ko: 이 클러스터에는 노드 하나만 있고 워크로드는 없습니다. 목록의 `mod` 열은 마지막 쓰기의 리비전입니다.
    ja: このクラスターにはノードが1台あるだけで、ワークロードはありません。一覧の`mod`は、最後の書き込みのリビジョンです。
  stage: {view: keys, key: /registry/minions/node-1}
  freeze: true
  remember:
    version: key("/registry/leases/kube-node-lease/node-1").version
  actions:
  - wait: key("/registry/leases/kube-node-lease/node-1").version >= was.version + 3
    text: {en: Let half a minute pass, ko: 30초가 지나기를 기다리세요, ja: 30秒ほど待ってください}
  - find: {key: /registry/leases/kube-node-lease/node-1}
    text:
      en: Search for `node-1`, and select the key that keeps being written
      ko: "`node-1` 문자열을 검색하고, 쓰기가 계속 일어나는 키를 선택하세요"
      ja: "`node-1`を検索し、書き込まれ続けているキーを選択してください"
    hints:
    - en: It has the highest `mod`, and is under `leases/`.
      ko: "`mod` 값이 가장 크고 `leases/` 그룹 아래에 있습니다."
      ja: "`mod`が最も大きく、`leases/`の下にあります。"
  evidence: {key: /registry/leases/kube-node-lease/node-1, part: history}
  after:
    en: The kubelet renews this *Lease* every 10 seconds, to show that its node is alive. Each renewal stores all {key("/registry/leases/kube-node-lease/node-1").size} bytes again.
    ko: kubelet은 노드가 살아 있음을 알리려고 이 *리스(Lease)* 오브젝트를 10초마다 갱신합니다. 그때마다 {key("/registry/leases/kube-node-lease/node-1").size}바이트 전체가 다시 저장됩니다.
    ja: kubeletはノードの生存を知らせるため、この*Lease*を10秒ごとに更新します。そのたびに{key("/registry/leases/kube-node-lease/node-1").size}バイト全体が保存されます。
- title: {en: "How long does the quota last?", ko: "쿼터는 얼마나 버틸까요?", ja: クォータはどのくらいもつか}
  text:
    en: "Sizing measures a separate cluster: 50 nodes, 1,000 Pods, no compaction. The run starts when you answer."
    ko: ‘사이징’ 보기는 별도의 클러스터를 측정합니다. 노드 50개, 파드 1,000개이고 컴팩션은 꺼져 있습니다. 답을 고르면 실행됩니다.
    ja: 「サイジング」ビューは、別のクラスターを測定します。ノード50台、Pod 1,000個で、コンパクションは無効です。回答すると実行が始まります。
  stage: {view: sizing, tab: measured, sizing: {tier: small, members: 1, compaction-minutes: 0, duration-minutes: 1}}
  predict:
    question:
      en: Its objects take a few megabytes. When does the file reach 2.1 GB?
      ko: 오브젝트는 몇 MB뿐입니다. 파일은 언제 2.1 GB에 이를까요?
      ja: オブジェクトは数MBです。ファイルが2.1 GBに達するのはいつでしょうか。
    options:
    - {en: In about an hour, ko: 약 1시간 뒤, ja: 約1時間後}
    - {en: In a few days, ko: 며칠 뒤, ja: 数日後}
    - {en: In about a year, ko: 약 1년 뒤, ja: 約1年後}
    right: 2
    why:
      en: Old revisions fill it, and most are those of Leases.
      ko: 이전 리비전이 파일을 채우며, 대부분은 리스의 리비전입니다.
      ja: ファイルを埋めるのは古いリビジョンで、その大半はLeaseのものです。
  evidence: {part: answer}
  after:
    en: The number of objects decides the initial size. The rate of change decides the growth.
    ko: 오브젝트 수는 처음 크기를, 변경 빈도는 증가 속도를 결정합니다.
    ja: オブジェクトの数が最初のサイズを決め、変更の頻度が増加の速さを決めます。
- title: {en: "And with compaction?", ko: "컴팩션을 켜면 어떨까요?", ja: コンパクションがある場合}
  text:
    en: The same cluster is now compacted every minute. Nobody defragments it.
    ko: 같은 클러스터를 이번에는 1분마다 컴팩션합니다. 조각 모음은 하지 않습니다.
    ja: 同じクラスターを、今度は1分ごとにコンパクションします。デフラグは行いません。
  stage: {view: sizing, tab: measured, sizing: {tier: small, members: 1, compaction-minutes: 1, duration-minutes: 4}}
  predict:
    question: {en: "What does the file size do?", ko: "파일 크기는 어떻게 될까요?", ja: ファイルサイズはどうなるでしょうか。}
    options:
    - {en: It levels off, ko: 일정해짐, ja: 頭打ちになる}
    - {en: It grows as before, ko: 전처럼 계속 커짐, ja: 同じように増え続ける}
    - {en: It falls every minute, ko: 1분마다 줄어듦, ja: 1分ごとに減る}
    right: 1
    why:
      en: New revisions reuse the freed pages.
      ko: 새 리비전은 비워진 페이지를 재사용합니다.
      ja: 新しいリビジョンは、空いたページを再利用します。
  evidence: {part: answer}
  after:
    en: Plan for the objects plus two intervals of changes. A real cluster also writes Events and status, so leave a margin.
    ko: 오브젝트에 두 주기만큼의 변경량을 더해 계획하세요. 실제 클러스터는 이벤트(Event)와 상태도 저장하므로 여유를 두어야 합니다.
    ja: オブジェクトに、間隔2回分の変更量を加えて見積もってください。実際のクラスターはEventやステータスも書き込むため、余裕が必要です。
- title: {en: Stop the growth, ko: 파일 증가 멈추기, ja: ファイルの増加を止める}
  text:
    en: Back in this lesson's cluster, kube-apiserver has compaction turned off. The default interval is `5m`; a short one saves you the wait.
    ko: 지금 사용하는 kube-apiserver는 컴팩션이 꺼져 있습니다. 기본 주기는 `5m`이지만, 기다리지 않도록 짧게 설정합니다.
    ja: 手元のkube-apiserverでは、コンパクションが無効です。デフォルトの間隔は`5m`ですが、待ち時間を減らすために短くします。
  stage: {view: keys, key: /registry/leases/kube-node-lease/node-1, open: /etc/kubernetes/manifests/kube-apiserver.yaml}
  freeze: true
  remember:
    last: key("/registry/leases/kube-node-lease/node-1").mod_revision
  actions:
  - goal: file("/etc/kubernetes/manifests/kube-apiserver.yaml").text.contains("--etcd-compaction-interval=10s")
    text:
      en: In its manifest, set the compaction interval to `10s` and save
      ko: 매니페스트에서 컴팩션 주기를 `10s` 값으로 바꾸고 저장하세요
      ja: マニフェストでコンパクションの間隔を`10s`に変更し、保存してください
    unmet:
      en: The saved file must have `--etcd-compaction-interval=10s`.
      ko: 저장한 파일에 `--etcd-compaction-interval=10s` 플래그가 있어야 합니다.
      ja: 保存したファイルに、`--etcd-compaction-interval=10s`が必要です。
    hints:
    - en: The flag is in the list under `command`.
      ko: 플래그는 `command` 아래 목록에 있습니다.
      ja: フラグは`command`の下のリストにあります。
    - en: "`sed -i s/compaction-interval=0/compaction-interval=10s/ /etc/kubernetes/manifests/kube-apiserver.yaml`"
      ko: "`sed -i s/compaction-interval=0/compaction-interval=10s/ /etc/kubernetes/manifests/kube-apiserver.yaml`"
      ja: "`sed -i s/compaction-interval=0/compaction-interval=10s/ /etc/kubernetes/manifests/kube-apiserver.yaml`"
    solution:
    - sed -i s/compaction-interval=0/compaction-interval=10s/ /etc/kubernetes/manifests/kube-apiserver.yaml
  - wait: key("compact_rev_key") != null && compacted > was.last
    text: {en: "Wait, and watch the Lease's history", ko: 기다리면서 리스의 이력을 지켜보세요, ja: 待ちながら、Leaseの履歴を見ていてください}
  evidence: {key: /registry/leases/kube-node-lease/node-1, part: history}
  after:
    en: The early revisions are gone. Each compaction goes up to the revision of one interval ago, so at most two intervals of history remain.
    ko: 초기 리비전이 사라졌습니다. 컴팩션은 매번 한 주기 전의 리비전까지 하므로 이력은 최대 두 주기만큼만 남습니다.
    ja: 初期のリビジョンが消えました。コンパクションは毎回、間隔1回分前のリビジョンまで行われるため、履歴は最大で間隔2回分です。
refused:
- step: 4
  goal: 1
  moves:
  - etcdctl compaction $(etcdctl endpoint status -w json | jq '.[0].Status.header.revision')
