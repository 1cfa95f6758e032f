format: 1
id: corrupt-value
challenge: true
title: {en: A list that always fails, ko: 항상 실패하는 목록 조회, ja: 必ず失敗するリスト}
track: incidents
builds_on: [bytes]
minutes: 10
question:
  en: One object makes every list of ConfigMaps fail, and kubectl cannot repair it. How do you get it back?
  ko: 오브젝트 하나 때문에 컨피그맵 목록 조회가 모두 실패하고, kubectl로는 고칠 수도 없습니다. 어떻게 되살릴까요?
  ja: 1個のオブジェクトのせいでConfigMapのリストが必ず失敗し、kubectlでは直せません。どうすれば取り戻せるでしょうか。
variables:
- {name: namespace, kind: name, default: shop}
- {name: victim, kind: choice, default: payments, choices: [payments, cart, search]}
- {name: timeout, kind: choice, default: 45s, choices: [45s, 70s, 25s]}
expressions:
  path: '"/registry/configmaps/<<namespace>>/<<victim>>"'
  listed: keys("/registry/configmaps/<<namespace>>/").all(k, readable(k))
  differing: >-
    was.settings.filter(s, !readable("/registry/configmaps/<<namespace>>/" + s[0])
    || !has(object("configmaps", "<<namespace>>", s[0]).data) || object("configmaps", "<<namespace>>", s[0]).data != s[1])
    .map(s, s[0])
# Compaction is off, so that the history is still there however long the learner takes.
world: {members: 1, nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
# A write that bypasses kube-apiserver truncates one value. It is not the latest write.
setup:
- kubectl create namespace <<namespace>>
- for name in cart mail payments search stock; do kubectl -n <<namespace>> create configmap $name --from-literal=url=https://$name.example.com --from-literal=timeout=5s; done
- "kubectl -n <<namespace>> patch configmap <<victim>> -p '{\"data\":{\"timeout\":\"<<timeout>>\"}}'"
- "kubectl -n <<namespace>> patch configmap mail -p '{\"data\":{\"timeout\":\"10s\"}}'"
- K=/registry/configmaps/<<namespace>>/<<victim>>; etcdctl get $K --print-value-only | head -c 90 | etcdctl put $K
- "kubectl -n <<namespace>> patch configmap stock -p '{\"data\":{\"timeout\":\"15s\"}}'"
steps:
- title: {en: The report, ko: 장애 신고, ja: 障害の報告}
  text:
    en: “Our pipeline stops at its first command, `kubectl -n <<namespace>> get configmaps`. We have no manifests for these ConfigMaps, and we need their settings.”
    ko: “파이프라인이 첫 명령인 `kubectl -n <<namespace>> get configmaps`에서 멈춥니다. 이 컨피그맵들은 매니페스트가 없고, 설정은 꼭 필요합니다.”
    ja: 「パイプラインが、最初のコマンド`kubectl -n <<namespace>> get configmaps`で止まります。これらのConfigMapのマニフェストはなく、設定は失えません。」
  stage: {view: overview}
  remember:
    bad: key(<<path>>).mod_revision
    good: history(<<path>>)[1].mod_revision
    first: key(<<path>>).create_revision
    settings: >-
      ["cart", "mail", "payments", "search", "stock"].map(n, [n, n == "<<victim>>"
      ? {"url": "https://<<victim>>.example.com", "timeout": "<<timeout>>"} : object("configmaps", "<<namespace>>", n).data])
  goals:
  - text:
      en: The error names one ConfigMap. Which `timeout` did the team last give it?
      ko: 오류에 컨피그맵 하나의 이름이 나옵니다. 팀이 그 컨피그맵에 마지막으로 지정한 `timeout` 값은 무엇일까요?
      ja: エラーには、1個のConfigMapの名前が出ています。チームがそれに最後に指定した`timeout`は何でしょうか。
    enter: '["<<timeout>>"]'
    wrong:
    - enter: '["5s"]'
      why:
        en: It was created with that value, and changed later.
        ko: 처음 만들 때의 값이며, 그 뒤에 바뀌었습니다.
        ja: それは作成時の値で、後から変更されています。
    - enter: '["10s", "15s"]'
      why:
        en: That belongs to a ConfigMap that can still be read.
        ko: 지금도 읽을 수 있는 다른 컨피그맵의 값입니다.
        ja: それは、今も読み込める別のConfigMapの値です。
  - text:
      en: At which etcd revision was that setting written?
      ko: 그 설정은 etcd의 어느 리비전에서 저장되었을까요?
      ja: その設定は、etcdのどのリビジョンで書き込まれたでしょうか。
    enter: was.good
    wrong:
    - enter: was.bad
      why:
        en: That is the revision in the error, which wrote the damaged value.
        ko: 오류에 나온 리비전으로, 손상된 값을 쓴 리비전입니다.
        ja: それはエラーに出ているリビジョンで、壊れた値を書き込んだものです。
    - enter: was.first
      why:
        en: That revision created the ConfigMap, with the earlier setting.
        ko: 이전 설정으로 컨피그맵을 만든 리비전입니다.
        ja: それは、以前の設定でConfigMapを作成したリビジョンです。
  - text: {en: The ConfigMaps can be listed, ko: 컨피그맵 목록을 조회할 수 있음, ja: ConfigMapのリストを取得できる}
    cel: apiservers[0].ready && <<listed>>
    now:
      en: '{string(apiservers[0].ready && <<listed>> ? "the list works." : "the list fails.")}'
      ko: '{string(apiservers[0].ready && <<listed>> ? "조회에 성공합니다." : "조회에 실패합니다.")}'
      ja: '{string(apiservers[0].ready && <<listed>> ? "成功します。" : "失敗します。")}'
  - text: {en: All five have the settings that the team last gave them, ko: 5개 모두 팀이 마지막으로 지정한 설정을 가짐, ja: 5個すべてが、チームが最後に指定した設定を持つ}
    cel: <<differing>> == []
    now:
      en: '{string(<<listed>> ? string(5 - size(<<differing>>)) + " of 5." : "unknown while the list fails.")}'
      ko: '{string(<<listed>> ? "5개 중 " + string(5 - size(<<differing>>)) + "개" : "목록 조회가 실패해 알 수 없습니다.")}'
      ja: '{string(<<listed>> ? "5個中" + string(5 - size(<<differing>>)) + "個" : "リストが失敗するため不明です。")}'
  keep:
  - text: {en: No further data is lost, ko: 데이터를 더 잃지 않음, ja: これ以上データを失わない}
    cel: <<differing>> == [] || <<differing>> == ["<<victim>>"] && compacted < was.bad
    lost:
      en: '{string(<<differing>> == ["<<victim>>"] ? "Compaction has removed the last copy of some settings." : "Deleted or changed: " + <<differing>>.filter(n, n != "<<victim>>").join(", "))}'
      ko: '{string(<<differing>> == ["<<victim>>"] ? "컴팩션으로 일부 설정의 마지막 사본이 사라졌습니다." : "삭제되었거나 바뀐 컨피그맵: " + <<differing>>.filter(n, n != "<<victim>>").join(", "))}'
      ja: '{string(<<differing>> == ["<<victim>>"] ? "コンパクションで、一部の設定の最後のコピーが消えました。" : "削除または変更されたConfigMap: " + <<differing>>.filter(n, n != "<<victim>>").join(", "))}'
  advice:
  - when: key(<<path>>) != null && key(<<path>>).mod_revision > was.bad && !readable(<<path>>)
    text:
      en: The new value cannot be decoded either. Use `--print-value-only`, and cut off its final newline with `head -c -1`.
      ko: 새 값도 디코딩할 수 없습니다. `--print-value-only` 플래그를 쓰고, 끝의 줄 바꿈은 `head -c -1` 명령으로 빼세요.
      ja: 新しい値もデコードできません。`--print-value-only`を使い、末尾の改行を`head -c -1`で除いてください。
  - when: <<listed>> && <<differing>> == ["<<victim>>"]
    text:
      en: "`<<victim>>` lacks its latest settings. Find them in its key's history."
      ko: "`<<victim>>` 컨피그맵에 최신 설정이 없습니다. 키의 이력에서 찾으세요."
      ja: "`<<victim>>`に最新の設定がありません。キーの履歴から探してください。"
  hints:
  - en: Run the pipeline's command. In Overview, see whether etcd returns the values, and which phase fails.
    ko: 파이프라인의 명령을 실행하세요. etcd가 값을 반환하는지, 어느 단계가 실패하는지 ‘개요’에서 확인하세요.
    ja: パイプラインのコマンドを実行してください。etcdが値を返すか、どのフェーズが失敗するかを「概要」で確認します。
  - en: One value that cannot be decoded fails the whole list, and the error has its key. etcd keeps a key's earlier values until it is compacted.
    ko: 디코딩할 수 없는 값이 하나만 있어도 목록 전체가 실패하며, 오류에 그 키가 나옵니다. etcd는 컴팩션 전까지 키의 이전 값을 보관합니다.
    ja: デコードできない値が1個あるだけでリスト全体が失敗し、エラーにそのキーが出ます。etcdは、コンパクションされるまでキーの以前の値を保持します。
  - en: Open that key's history in the Keys view. One write cut the value short. Two earlier revisions are intact, but only one has the latest `timeout`.
    ko: ‘키’ 뷰에서 그 키의 이력을 여세요. 어떤 쓰기에서 값이 잘렸습니다. 그 앞의 리비전 2개는 온전하지만 최신 `timeout` 값은 하나에만 있습니다.
    ja: 「キー」ビューで、そのキーの履歴を開いてください。ある書き込みで値が途中で切れています。その前の2個のリビジョンは無傷ですが、最新の`timeout`を持つのは片方だけです。
  - en: kube-apiserver decodes an object before it updates it, so use etcdctl. Read the old value with `--rev`, and pipe it to `etcdctl put` without the newline that etcdctl adds.
    ko: kube-apiserver는 수정하기 전에 오브젝트를 디코딩하므로 etcdctl을 사용하세요. `--rev` 플래그로 이전 값을 읽고, etcdctl이 덧붙이는 줄 바꿈을 뺀 뒤 `etcdctl put` 명령에 전달합니다.
    ja: kube-apiserverは更新の前にオブジェクトをデコードするため、etcdctlを使います。`--rev`で古い値を読み、etcdctlが付ける改行を除いて`etcdctl put`に渡してください。
  - en: |-
      Undo revision {was.bad}:
      `K=/registry/configmaps/<<namespace>>/<<victim>>`
      `etcdctl get $K --rev={was.good} --print-value-only | head -c -1 | etcdctl put $K`
    ko: |-
      {was.bad}번 리비전의 쓰기를 되돌리세요.
      `K=/registry/configmaps/<<namespace>>/<<victim>>`
      `etcdctl get $K --rev={was.good} --print-value-only | head -c -1 | etcdctl put $K`
    ja: |-
      リビジョン{was.bad}の書き込みを元に戻してください。
      `K=/registry/configmaps/<<namespace>>/<<victim>>`
      `etcdctl get $K --rev={was.good} --print-value-only | head -c -1 | etcdctl put $K`
solution:
- - kubectl -n <<namespace>> get configmaps
  - &key K=/registry/configmaps/<<namespace>>/<<victim>>
  - REV=$(etcdctl get $K -w json | jq '.kvs[0].mod_revision'); echo $REV
  - etcdctl get $K --rev=$((REV - 1)) --print-value-only | head -c -1 | etcdctl put $K
also:
# Delete the key, and create the ConfigMap again with the settings from its history.
- moves:
  - *key
  - etcdctl del $K
  - &create kubectl -n <<namespace>> create configmap <<victim>> --from-literal=url=https://<<victim>>.example.com --from-literal=timeout=<<timeout>>
# The same with an unsafe deletion, which needs no access to etcd.
- moves:
  - echo '{"ignoreStoreReadErrorWithClusterBreakingPotential":true}' | kubectl delete --raw /api/v1/namespaces/<<namespace>>/configmaps/<<victim>> -f -
  - *create
refused:
# Deleting the key makes the list work, but loses the ConfigMap.
- {goal: 4, moves: [*key, etcdctl del $K]}
# etcdctl prints a newline after the value.
- goal: 3
  moves:
  - *key
  - etcdctl get $K --rev=$(($(etcdctl get $K -w json | jq '.kvs[0].mod_revision') - 1)) --print-value-only | etcdctl put $K
# The first revision is intact, but out of date.
- goal: 4
  moves:
  - *key
  - etcdctl get $K --rev=$(etcdctl get $K -w json | jq '.kvs[0].create_revision') --print-value-only | head -c -1 | etcdctl put $K
# Compaction removes the only good copy.
- keep: 1
  moves:
  - etcdctl compaction $(etcdctl endpoint status -w json | jq '.[0].Status.header.revision')
- {keep: 1, moves: [etcdctl del --prefix /registry/configmaps/<<namespace>>/]}
recap:
  points:
  - en: A write that bypassed kube-apiserver truncated one value. etcd does not interpret values and stayed healthy, but one value that cannot be decoded fails the whole list.
    ko: kube-apiserver를 거치지 않은 쓰기로 값 하나가 잘렸습니다. etcd는 값을 해석하지 않아 정상이었지만, 디코딩할 수 없는 값 하나 때문에 목록 전체가 실패했습니다.
    ja: kube-apiserverを通らない書き込みで、値が1個切れていました。etcdは値を解釈しないため正常でしたが、デコードできない値が1個あるとリスト全体が失敗します。
  - en: The good revision survived because compaction is off here. By default it is gone after 5 to 10 minutes, and you need a backup.
    ko: 여기서는 컴팩션을 꺼 두어 온전한 리비전이 남아 있었습니다. 기본 설정에서는 5~10분 뒤에 사라지므로 백업이 필요합니다.
    ja: 無傷のリビジョンが残っていたのは、コンパクションが無効だったためです。デフォルトでは5〜10分で消えるため、バックアップが必要です。
  - en: Restrict who can reach etcd, and save a snapshot before you write to it directly. If the data is not needed, a delete with the option `ignoreStoreReadErrorWithClusterBreakingPotential` removes the object through kube-apiserver.
    ko: etcd에 접근할 수 있는 대상을 제한하고, 직접 쓰기 전에는 스냅샷을 저장하세요. 데이터가 필요 없다면 `ignoreStoreReadErrorWithClusterBreakingPotential` 삭제 옵션으로 kube-apiserver를 거쳐 오브젝트를 지울 수 있습니다.
    ja: etcdに接続できる相手を制限し、直接書き込む前にはスナップショットを保存してください。データが不要なら、削除オプション`ignoreStoreReadErrorWithClusterBreakingPotential`で、kube-apiserver経由でオブジェクトを削除できます。
  commands:
  - etcdctl snapshot save FILE
  - etcdctl get KEY --rev=N --print-value-only > value
  - head -c -1 value | etcdctl put KEY
