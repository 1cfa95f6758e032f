format: 1
id: corrupt-value
title: {en: A list that always fails, ko: 항상 실패하는 목록 조회, ja: 必ず失敗するリスト}
track: incidents
minutes: 7
question:
  en: etcd is healthy, but listing ConfigMaps fails with an error that names no object. Where is the fault?
  ko: etcd는 정상인데 컨피그맵 목록 조회가 실패하고, 오류에는 오브젝트 이름도 없습니다. 어디가 문제일까요?
  ja: etcdは正常なのにConfigMapのリストが失敗し、エラーにはオブジェクト名もありません。問題はどこにあるでしょうか。
variables:
- {name: namespace, kind: name, default: shop}
# Compaction is off, so that the history is still there however long the learner takes.
world: {members: 1, nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
# A write that bypasses kube-apiserver truncates one value.
setup:
- kubectl create namespace <<namespace>>
- kubectl -n <<namespace>> create configmap cart --from-literal=limit=50
- kubectl -n <<namespace>> create configmap mail --from-literal=port=587
- kubectl -n <<namespace>> create configmap payments --from-literal=url=https://pay.example.com --from-literal=timeout=5s
- "kubectl -n <<namespace>> patch configmap payments -p '{\"data\":{\"timeout\":\"45s\"}}'"
- kubectl -n <<namespace>> create configmap search --from-literal=shards=4
- etcdctl get /registry/configmaps/<<namespace>>/payments --print-value-only | head -c 90 | etcdctl put /registry/configmaps/<<namespace>>/payments
steps:
- title: {en: "What fails?", ko: "무엇이 실패할까요?", ja: 何が失敗するか}
  text:
    en: The deployment pipeline for `<<namespace>>` has stopped. The first thing it does is list the ConfigMaps there.
    ko: "`<<namespace>>` 네임스페이스의 배포 파이프라인이 멈췄습니다. 파이프라인은 가장 먼저 컨피그맵 목록을 조회합니다."
    ja: "`<<namespace>>`のデプロイパイプラインが止まりました。パイプラインは、最初にConfigMapのリストを取得します。"
  stage: {view: overview}
  actions:
  - run: kubectl -n <<namespace>> get configmaps
    fails: true
  - find: {phase: range}
    text:
      en: The error names no object. Select the phase that shows how many could be to blame.
      ko: 오류에 오브젝트 이름이 없습니다. 원인일 수 있는 오브젝트가 몇 개인지 보여 주는 단계를 선택하세요.
      ja: エラーにはオブジェクト名がありません。原因の候補が何個あるか分かるフェーズを選択してください。
    hints:
    - {en: Find where etcd returns the keys., ko: etcd가 키를 반환하는 곳을 찾으세요., ja: etcdがキーを返す場所を探してください。}
  after:
    en: etcd returned all {keys("/registry/configmaps/<<namespace>>/").size()} values without an error. kube-apiserver then failed to decode one of them.
    ko: etcd는 값 {keys("/registry/configmaps/<<namespace>>/").size()}개를 모두 오류 없이 반환했습니다. 그 뒤 kube-apiserver가 그중 하나의 디코딩에 실패했습니다.
    ja: etcdは{keys("/registry/configmaps/<<namespace>>/").size()}個の値をすべてエラーなしで返しました。その後、kube-apiserverがそのうち1個のデコードに失敗しています。
- title: {en: "Which object is it?", ko: "어느 오브젝트일까요?", ja: どのオブジェクトか}
  text:
    en: kubectl cannot list them, but this view reads etcd directly.
    ko: kubectl로는 목록을 볼 수 없지만 이 보기는 etcd를 직접 읽습니다.
    ja: kubectlではリストを取得できませんが、このビューはetcdから直接読み込みます。
  stage: {view: keys, tab: table, key: /registry/configmaps/<<namespace>>/cart}
  actions:
  - find: {key: /registry/configmaps/<<namespace>>/payments}
    text:
      en: The list worked until recently. Select the most likely culprit in `<<namespace>>`.
      ko: 얼마 전까지는 목록 조회가 되었습니다. `<<namespace>>`에서 가장 의심스러운 키를 선택하세요.
      ja: 少し前まではリストを取得できていました。`<<namespace>>`の中で最も疑わしいキーを選択してください。
    hints:
    - en: The column `mod` has the revision of each key's last write.
      ko: "`mod` 열은 각 키를 마지막으로 쓴 리비전입니다."
      ja: "`mod`列は、各キーに最後に書き込んだリビジョンです。"
  evidence: {key: /registry/configmaps/<<namespace>>/payments, part: history}
  after:
    en: >-
      A write with etcdctl cut the value to {key("/registry/configmaps/<<namespace>>/payments").size} bytes. etcd does not interpret values, so it stays healthy. But
      one value that cannot be decoded fails the whole list.
    ko: etcdctl로 쓴 값이 {key("/registry/configmaps/<<namespace>>/payments").size}바이트에서 잘려 있습니다. etcd는 값을 해석하지 않으므로 계속 정상입니다. 하지만 디코딩할 수 없는 값이 하나만 있어도 목록 전체가 실패합니다.
    ja: etcdctlによる書き込みで、値が{key("/registry/configmaps/<<namespace>>/payments").size}バイトに切れています。etcdは値を解釈しないため、正常なままです。しかし、デコードできない値が1個あるだけでリスト全体が失敗します。
- title: {en: "Is there a good copy?", ko: "온전한 사본이 있을까요?", ja: 壊れていないコピーはあるか}
  text:
    en: The team has no manifest for `payments`, and needs the settings that it last gave it.
    ko: 담당 팀에는 `payments` 매니페스트가 없고, 마지막으로 지정한 설정이 필요합니다.
    ja: 担当チームは`payments`のマニフェストを持っておらず、最後に指定した設定を必要としています。
  stage: {view: keys, tab: table, key: /registry/configmaps/<<namespace>>/payments}
  remember:
    good: key("/registry/configmaps/<<namespace>>/search").create_revision - 1
  actions:
  - find: {key: /registry/configmaps/<<namespace>>/payments, revision: "{was.good}"}
    text: {en: Select the revision to go back to, ko: 되돌아갈 리비전을 선택하세요, ja: 戻す先のリビジョンを選択してください}
    hints:
    - en: Two revisions are intact, but only one has the latest `timeout`.
      ko: 온전한 리비전은 2개이지만 최신 `timeout` 값은 하나에만 있습니다.
      ja: 壊れていないリビジョンは2個ありますが、最新の`timeout`を持つのは片方だけです。
  after:
    en: Revision {was.good} is the last intact one. It survives because compaction is off here. By default kube-apiserver compacts every 5 minutes, and then you need a backup.
    ko: 온전한 마지막 리비전은 {was.good}입니다. 여기서는 컴팩션을 꺼 두어 남아 있습니다. 기본적으로는 kube-apiserver가 5분마다 컴팩션하므로 그 뒤에는 백업이 필요합니다.
    ja: 壊れていない最後のリビジョンは{was.good}です。ここではコンパクションが無効なため、残っています。デフォルトではkube-apiserverが5分ごとにコンパクションするため、その後はバックアップが必要です。
- title: {en: Repair the value, ko: 값 복구하기, ja: 値を修復する}
  text:
    en: A normal `kubectl delete` fails too, because kube-apiserver decodes the object first. Use etcdctl.
    ko: kube-apiserver가 오브젝트를 먼저 디코딩하므로 일반적인 `kubectl delete` 명령도 실패합니다. etcdctl을 사용하세요.
    ja: kube-apiserverが先にオブジェクトをデコードするため、通常の`kubectl delete`も失敗します。etcdctlを使ってください。
  stage: {view: keys, tab: table, key: /registry/configmaps/<<namespace>>/payments}
  remember:
    good: key("/registry/configmaps/<<namespace>>/search").create_revision - 1
  actions:
  - goal: >-
      object("configmaps", "<<namespace>>", "payments").data.url == "https://pay.example.com"
      && object("configmaps", "<<namespace>>", "payments").data.timeout == "45s"
    text:
      en: Make `payments` readable, with the settings of revision {was.good}
      ko: "`payments` 컨피그맵을 리비전 {was.good}의 설정으로 읽을 수 있게 하세요"
      ja: "`payments`を、リビジョン{was.good}の設定で読めるようにしてください"
    unmet:
      en: "`payments` is unreadable, missing or out of date."
      ko: "`payments` 컨피그맵이 읽히지 않거나, 존재하지 않거나, 설정이 최신이 아닙니다."
      ja: "`payments`が読めない、存在しない、設定が古い、のいずれかです。"
    hints:
    - en: "`etcdctl get KEY --rev=N --print-value-only` prints an old value, and `etcdctl put KEY` stores its input."
      ko: "`etcdctl get KEY --rev=N --print-value-only` 명령은 이전 값을 출력하고, `etcdctl put KEY` 명령은 입력을 저장합니다."
      ja: "`etcdctl get KEY --rev=N --print-value-only`は古い値を出力し、`etcdctl put KEY`は入力を保存します。"
    - en: etcdctl prints a newline after the value. Remove it with `head -c -1`.
      ko: etcdctl은 값 뒤에 줄 바꿈을 출력합니다. `head -c -1` 명령으로 제거하세요.
      ja: etcdctlは値の後に改行を出力します。`head -c -1`で取り除いてください。
    - en: "`K=/registry/configmaps/<<namespace>>/payments; etcdctl get $K --rev={was.good} --print-value-only | head -c -1 | etcdctl put $K`"
      ko: "`K=/registry/configmaps/<<namespace>>/payments; etcdctl get $K --rev={was.good} --print-value-only | head -c -1 | etcdctl put $K`"
      ja: "`K=/registry/configmaps/<<namespace>>/payments; etcdctl get $K --rev={was.good} --print-value-only | head -c -1 | etcdctl put $K`"
    solution:
    - K=/registry/configmaps/<<namespace>>/payments
    - REV=$(etcdctl get $K -w json | jq '.kvs[0].mod_revision - 1')
    - etcdctl get $K --rev=$REV --print-value-only | head -c -1 | etcdctl put $K
  - run: kubectl -n <<namespace>> get configmaps
    stage: {view: overview}
  evidence: {view: overview, part: outcome}
  after:
    en: The list works again. The damage came from a write that bypassed kube-apiserver, so restrict who can reach etcd.
    ko: 목록 조회가 다시 됩니다. kube-apiserver를 거치지 않은 쓰기가 원인이었으므로 etcd에 접근할 수 있는 대상을 제한하세요.
    ja: リストが再び成功しました。原因はkube-apiserverを通らない書き込みでした。etcdに接続できる相手を制限してください。
also:
# Delete the key, and create the ConfigMap again.
- step: 4
  moves:
  - etcdctl del /registry/configmaps/<<namespace>>/payments
  - kubectl -n <<namespace>> create configmap payments --from-literal=url=https://pay.example.com --from-literal=timeout=45s
  - kubectl -n <<namespace>> get configmaps
refused:
# Deleting the key makes the list work, but loses the ConfigMap.
- step: 4
  goal: 1
  moves:
  - etcdctl del /registry/configmaps/<<namespace>>/payments
  - kubectl -n <<namespace>> get configmaps
