format: 1
id: corrupt-value
challenge: true
title: {en: A list that always fails, ko: 항상 실패하는 목록 조회, ja: 必ず失敗するリスト取得}
track: incidents
builds_on: [bytes]
minutes: 10
question:
  en: One object makes every list of ConfigMaps fail, and kubectl cannot repair it. How do you get it back?
  ko: 오브젝트 하나 때문에 컨피그맵 목록 조회가 모두 실패하고, kubectl로는 고칠 수도 없습니다. 어떻게 되살릴까요?
  ja: 1つのオブジェクトのせいで、ConfigMapのリスト取得が必ず失敗する。どう直す？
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
    ja: 「パイプラインが、最初のコマンド`kubectl -n <<namespace>> get configmaps`で止まります。これらのConfigMapのマニフェストはなく、設定はどうしても必要です」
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
    # In the terminal, the next byte follows the value without a visible gap.
    enter: '["<<timeout>>", "<<timeout>>#"]'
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
    - enter: was.bad - 1
      why:
        en: You can read it at that revision, but it was written earlier. `-w fields` shows when.
        ko: 그 리비전에서 읽을 수는 있지만, 저장된 것은 더 이전입니다. `-w fields` 플래그로 확인하세요.
        ja: そのリビジョンでも読めますが、書き込まれたのはもっと前です。`-w fields`で確認できます。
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
  - text: {en: All five have the settings that the team last gave them, ko: 5개 모두 팀이 마지막으로 지정한 설정과 같음, ja: 5個とも、チームが最後に指定した設定になっている}
    cel: <<differing>> == []
    now:
      en: '{string(<<listed>> ? string(5 - size(<<differing>>)) + " of 5." : "unknown while the list fails.")}'
      ko: '{string(<<listed>> ? "5개 중 " + string(5 - size(<<differing>>)) + "개" : "목록 조회가 실패해 알 수 없습니다.")}'
      ja: '{string(<<listed>> ? "5個中" + string(5 - size(<<differing>>)) + "個" : "リストを取得できないため不明です。")}'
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
  - en: "The error names the damaged key, and its revision. etcd still has the earlier ones: read them with `etcdctl get KEY --rev=N`, or in the Keys view."
    ko: 오류 메시지에 손상된 키와 그 리비전이 나옵니다. etcd에는 이전 리비전이 남아 있습니다. `etcdctl get KEY --rev=N` 명령이나 ‘키’ 보기에서 읽어 보세요.
    ja: エラーに、壊れたキーとそのリビジョンが出ています。etcdには以前のリビジョンが残っています。`etcdctl get KEY --rev=N`か「キー」ビューで読んでください。
  - en: |-
      Revision {was.good} has the latest settings. Delete the key, and create the ConfigMap again:
      `etcdctl del /registry/configmaps/<<namespace>>/<<victim>>`
      `kubectl -n <<namespace>> create configmap <<victim>> --from-literal=url=URL --from-literal=timeout=TIMEOUT`
    ko: |-
      최신 설정은 리비전 {was.good}에 있습니다. 키를 삭제하고 컨피그맵을 다시 생성하세요.
      `etcdctl del /registry/configmaps/<<namespace>>/<<victim>>`
      `kubectl -n <<namespace>> create configmap <<victim>> --from-literal=url=URL --from-literal=timeout=TIMEOUT`
    ja: |-
      最新の設定はリビジョン{was.good}にあります。キーを削除して、ConfigMapを作り直してください。
      `etcdctl del /registry/configmaps/<<namespace>>/<<victim>>`
      `kubectl -n <<namespace>> create configmap <<victim>> --from-literal=url=URL --from-literal=timeout=TIMEOUT`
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
  - en: A write that bypassed the API server truncated one value. etcd does not interpret values and stayed healthy, but one value that cannot be decoded fails the whole list.
    ko: API 서버를 거치지 않은 쓰기로 값 하나가 잘렸습니다. etcd는 값을 해석하지 않아 정상이었지만, 디코딩할 수 없는 값 하나 때문에 목록 전체가 실패했습니다.
    ja: APIサーバーを通らない書き込みで、1個の値が途中で切れていました。etcdは値を解釈しないため正常でしたが、デコードできない値が1個あるとリスト全体が失敗します。
  - en: The good revision survived because compaction is off here. By default it is gone after 5 to 10 minutes, and you need a backup.
    ko: 여기서는 컴팩션을 꺼 두어 온전한 리비전이 남아 있었습니다. 기본 설정에서는 5~10분 뒤에 사라지므로 백업이 필요합니다.
    ja: 無傷のリビジョンが残っていたのは、コンパクションが無効だったためです。デフォルトでは5〜10分で消えるため、バックアップが必要です。
  - en: Restrict who can reach etcd, and take a backup before you write to it directly.
    ko: etcd에 접근할 수 있는 대상을 제한하고, 직접 쓰기 전에는 백업하세요.
    ja: etcdに接続できる相手を制限し、直接書き込む前にはバックアップを取ってください。
  commands:
  - etcdctl snapshot save FILE
  - etcdctl get KEY --rev=N --print-value-only > value
  - head -c -1 value | etcdctl put KEY
