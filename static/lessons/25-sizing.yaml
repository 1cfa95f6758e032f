format: 1
id: sizing
title: {en: Sizing, ko: 사이징, ja: サイジング}
track: operations
builds_on: [compaction]
minutes: 6
question:
  en: Which objects are written most often, and how long does the 2.1 GB quota last?
  ko: 가장 자주 저장되는 오브젝트는 무엇이고, 2.1 GB 쿼터는 얼마나 버틸까요?
  ja: 最も頻繁に書き込まれるオブジェクトはどれで、2.1 GBのクォータはどのくらいもつでしょうか。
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
  sequence: true
  remember:
    version: key("/registry/leases/kube-node-lease/node-1").version
  keep:
  - text: {en: The Node `node-1` and its kubelet are up, ko: "`node-1` 노드와 kubelet이 동작 중임", ja: ノード`node-1`とそのkubeletが動いている}
    cel: key("/registry/minions/node-1") != null && processes.filter(p, p.name.startsWith("kubelet")).all(p, p.running)
    lost:
      en: The Node has been deleted, or its kubelet is not running.
      ko: 노드가 삭제되었거나 kubelet이 실행 중이 아닙니다.
      ja: ノードが削除されたか、kubeletが動いていません。
  actions:
  - wait: key("/registry/leases/kube-node-lease/node-1").version >= was.version + 3
    text: {en: "Press Play, and let half a minute pass", ko: ‘재생’ 버튼을 누르고 30초가 지나기를 기다리세요, ja: 「再生」を押し、30秒ほど待ってください}
  - find: {key: /registry/leases/kube-node-lease/node-1}
    text:
      en: Search for `node-1`, and select the key that keeps being written
      ko: "`node-1` 문자열을 검색하고, 쓰기가 계속 일어나는 키를 선택하세요"
      ja: "`node-1`を検索し、書き込まれ続けているキーを選択してください"
    hints:
    - en: It has the highest `mod`, and is under `leases/`.
      ko: "`mod` 값이 가장 크고 `leases/` 그룹 아래에 있습니다."
      ja: "`mod`が最も大きく、`leases/`の下にあります。"
    wrong:
    - find: {key: /registry/minions/node-1}
      why:
        en: That is the Node. The kubelet writes its status only when it changes, or about every five minutes.
        ko: 노드 오브젝트입니다. kubelet은 상태가 바뀌었을 때나 약 5분마다 한 번만 씁니다.
        ja: それはNodeです。kubeletがステータスを書き込むのは、変化したときか、約5分ごとだけです。
  evidence: {key: /registry/leases/kube-node-lease/node-1, part: history}
  after:
    en: The kubelet rewrites this *Lease* every 10 seconds, to show that its node is alive. Each write stores all {key("/registry/leases/kube-node-lease/node-1").size} bytes again, and adds 1 to the key's `version`.
    ko: kubelet은 노드가 살아 있음을 알리려고 이 *리스(Lease)* 오브젝트를 10초마다 다시 씁니다. 그때마다 {key("/registry/leases/kube-node-lease/node-1").size}바이트 전체가 다시 저장되고 키의 `version` 값이 1씩 늘어납니다.
    ja: kubeletはノードの生存を知らせるため、この*Lease*を10秒ごとに書き直します。そのたびに{key("/registry/leases/kube-node-lease/node-1").size}バイト全体が保存され、キーの`version`が1増えます。
- title: {en: "How long does the quota last?", ko: "쿼터는 얼마나 버틸까요?", ja: クォータはどのくらいもつか}
  text:
    en: "Sizing measures a separate cluster: 50 nodes, 1,000 Pods, no compaction. The run starts when you answer."
    ko: ‘사이징’ 뷰는 별도의 클러스터를 측정합니다. 노드 50개, 파드 1,000개이고 컴팩션은 꺼져 있습니다. 답을 고르면 실행됩니다.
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
    en: The same cluster now has `--etcd-compaction-interval=1m` in kube-apiserver's manifest. The default is `5m`, and `0` turns compaction off. Nobody defragments.
    ko: 이번에는 같은 클러스터의 kube-apiserver 매니페스트에 `--etcd-compaction-interval=1m` 플래그가 있습니다. 기본값은 `5m`이고, `0`이면 컴팩션이 꺼집니다. 조각 모음은 하지 않습니다.
    ja: 今度は、同じクラスターのkube-apiserverのマニフェストに`--etcd-compaction-interval=1m`があります。デフォルトは`5m`で、`0`にするとコンパクションは無効です。デフラグは行いません。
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
    en: Each compaction keeps the last interval, so the history is one to two intervals long. Plan for the objects plus two intervals of changes.
    ko: 컴팩션은 매번 마지막 한 주기를 남기므로 이력의 길이는 1~2주기입니다. 오브젝트 크기에 두 주기만큼의 변경량을 더해 계획하세요.
    ja: コンパクションは毎回、直近の間隔1回分を残すため、履歴の長さは間隔1〜2回分です。オブジェクトのサイズに間隔2回分の変更量を加えて見積もってください。
