format: 1
id: sizing
title: {en: Sizing, ko: 사이징, ja: サイジング}
track: operations
focused: true
builds_on: [compaction]
teaches: [lease-kind]
minutes: 6
question: {en: Does a cluster grow when nobody uses it?, ko: 아무도 쓰지 않는 클러스터도 커질까요?, ja: 誰も使っていないクラスターも大きくなる？}
world: {members: 1, nodes: 1, apiserver_flags: --etcd-compaction-interval=0}
expressions:
  lease: key("/registry/leases/kube-node-lease/node-1")
  manifest: file("/etc/kubernetes/manifests/kube-apiserver.yaml").text
  often: file("/etc/kubernetes/manifests/kube-apiserver.yaml").text.matches("compaction-interval=[1-6][0-9]s\n")
setup:
- {sleep: 12s}
steps:
- title: {en: Does an idle cluster write?, ko: 유휴 클러스터도 쓰기를 할까요?, ja: 何もしていないクラスターの書き込み}
  text:
    en: "The shop is closed for the night. The kubelet still shows that its node is alive, by rewriting a small object: a *Lease*."
    ko: 밤이 되어 상점이 문을 닫았습니다. 그래도 kubelet은 노드가 살아 있음을 알리려고 *리스(Lease)*라는 작은 오브젝트를 계속 다시 씁니다.
    ja: 夜になり、ショップは休業中です。それでもkubeletは、ノードが稼働中であることを示すため、*Lease*という小さなオブジェクトを書き直し続けます。
  stage: &lease {view: overview, tab: versions, key: /registry/leases/kube-node-lease/node-1, field: spec.renewTime}
  freeze: true
  sequence: true
  remember: {version: <<lease>>.version}
  actions:
  - wait: <<lease>>.version >= was.version + 2
    text: {en: "Press Play, and watch the picture", ko: ‘재생’을 누르고 그림을 지켜보세요, ja: 「再生」を押し、図を見てください}
    caption: {en: Time passes., ko: 시간이 흐릅니다., ja: 時間が進みます。}
  - enter: '["10", "10s", "10 s", "10 seconds", "10초", "10秒", "11"]'
    text: {en: About how many seconds pass between two writes?, ko: 쓰기와 쓰기 사이는 약 몇 초인가요?, ja: 書き込みの間隔は、およそ何秒ですか。}
    hints:
    - {en: Compare the times on two cards., ko: 카드 두 장의 시각을 비교하세요., ja: 2枚のカードの時刻を比べてください。}
  - run: etcdctl get /registry/leases/ --prefix --keys-only -w fields | grep -E 'Key|Version'
    text:
      en: List every Lease. `Version` counts a key's writes.
      ko: 모든 리스를 조회하세요. `Version` 값은 그 키를 쓴 횟수입니다.
      ja: すべてのLeaseを表示してください。`Version`は、そのキーの書き込み回数です。
  - enter: '[<<lease>>.version, <<lease>>.version - 1]'
    text:
      en: How often has the one of `node-1` been written?
      ko: "`node-1`의 리스는 몇 번 쓰였나요?"
      ja: "`node-1`のLeaseは、何回書き込まれましたか。"
    hints:
    - {en: The number is below its key., ko: 키 바로 아래의 숫자입니다., ja: キーのすぐ下の数字です。}
  keep:
  - &node
    text: {en: The Node `node-1` and its kubelet are up, ko: "`node-1` 노드와 kubelet이 동작 중임", ja: ノード`node-1`とそのkubeletが動いている}
    cel: key("/registry/minions/node-1") != null && processes.filter(p, p.name.startsWith("kubelet")).all(p, p.running)
    lost:
      en: The Node has been deleted, or its kubelet is not running.
      ko: 노드가 삭제되었거나 kubelet이 실행 중이 아닙니다.
      ja: ノードが削除されたか、kubeletが動いていません。
  evidence: &picture {part: picture}
  after:
    en: Each write stores all {<<lease>>.size} bytes again, for every node, day and night.
    ko: 쓸 때마다 {<<lease>>.size}바이트 전체가 다시 저장됩니다. 모든 노드에서 밤낮없이 일어나는 일입니다.
    ja: 書き込みのたびに、{<<lease>>.size}バイト全体が保存されます。これが全ノードで、昼も夜も続きます。
- title: {en: How long does the quota last?, ko: 쿼터는 얼마나 버틸까요?, ja: クォータはどのくらいもつか}
  text:
    en: "When you answer, this view runs a larger cluster and measures its file: 50 nodes, 1,000 Pods, no compaction."
    ko: 답을 고르면 이 화면이 더 큰 클러스터를 실행해 파일 크기를 잽니다. 노드 50개, 파드 1,000개이고 컴팩션은 없습니다.
    ja: 回答すると、この画面がより大きなクラスターを動かし、ファイルを測定します。ノード50台、Pod 1,000個で、コンパクションはありません。
  stage: {view: sizing, tab: measured, sizing: {tier: small, members: 1, compaction-minutes: 0, duration-minutes: 1}}
  predict:
    question:
      en: Its objects take a few megabytes. When does it reach the default quota, 2.1 GB?
      ko: 오브젝트는 몇 메가바이트뿐입니다. 기본 쿼터인 2.1 GB에는 언제 도달할까요?
      ja: オブジェクトは数メガバイトです。デフォルトのクォータ2.1 GBに達するのは、いつでしょうか。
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
- title: {en: What stops the growth?, ko: 파일이 더 커지지 않게 하려면?, ja: 肥大化を止めるには}
  text:
    en: The API server can compact regularly. The default interval is `5m`, but the shop's manifest says `0`, which means never.
    ko: API 서버는 주기적으로 컴팩션할 수 있습니다. 기본 주기는 `5m`이지만, 상점의 매니페스트에는 컴팩션하지 않는다는 뜻인 `0`이 적혀 있습니다.
    ja: APIサーバーは、定期的にコンパクションできます。デフォルトの間隔は`5m`ですが、ショップのマニフェストでは、無効を意味する`0`になっています。
  stage:
    {view: overview, tab: versions, key: /registry/leases/kube-node-lease/node-1, field: spec.renewTime, open: /etc/kubernetes/manifests/kube-apiserver.yaml, line: 23}
  remember: {manifest: <<manifest>>}
  actions:
  - goal: <<often>>
    text: {en: "Set the interval to `20s`, and press Save", ko: 주기를 `20s`로 바꾸고 ‘저장’을 누르세요, ja: 間隔を`20s`に変更し、「保存」を押してください}
    caption: {en: The interval becomes `20s`., ko: 간격을 `20s`로 바꿉니다., ja: 間隔を`20s`にします。}
    hints:
    - en: It is the value of `--etcd-compaction-interval`.
      ko: "`--etcd-compaction-interval` 플래그의 값입니다."
      ja: "`--etcd-compaction-interval`の値です。"
    solution: &set [sed -i 's/compaction-interval=.*/compaction-interval=20s/' /etc/kubernetes/manifests/kube-apiserver.yaml]
    taps: [{text: {en: Change it, ko: 바꾸기, ja: 変更する}, moves: *set}]
  - wait: compacted > 0 && key("compact_rev_key").version > 1
    text: {en: Wait until the old revisions go, ko: 이전 리비전이 사라질 때까지 기다리세요, ja: 古いリビジョンが消えるまで待ってください}
  keep: [*node]
  advice:
  - when: <<manifest>> != was.manifest && !<<often>>
    text:
      en: The line must end in `=20s`, with the unit.
      ko: 그 줄은 단위까지 넣어 `=20s`로 끝나야 합니다.
      ja: その行の末尾は、単位を付けて`=20s`にしてください。
  evidence: *picture
  after:
    en: Each compaction keeps the last interval, so one to two intervals of history remain. New writes reuse the free pages, and the file stops growing.
    ko: 컴팩션은 마지막 한 주기를 남기므로, 이력은 한 주기에서 두 주기만큼 남습니다. 새 쓰기가 빈 페이지를 다시 쓰기 때문에 파일은 더 커지지 않습니다.
    ja: コンパクションは直近の間隔1回分を残すため、履歴は間隔の1〜2倍の長さになります。新しい書き込みは空きページを再利用するため、ファイルはそれ以上大きくなりません。
refused:
- {step: 3, goal: 1, moves: [sed -i 's/compaction-interval=0/compaction-interval=20/' /etc/kubernetes/manifests/kube-apiserver.yaml]}
