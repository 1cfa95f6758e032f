format: 1
id: sizing-challenge
challenge: true
follows: sizing
title: {en: Stop the growth, ko: 파일 크기 증가 막기, ja: ファイルの肥大化を止める}
track: operations
focused: true
minutes: 5
variables:
- {name: heavy, kind: choice, default: endpoints-cache, choices: [endpoints-cache, scaler-status, sync-state]}
- {name: least, kind: choice, default: "10", choices: ["10", "20", "15"]}
expressions:
  most: <<least>> * 3
  # The last value of the flag in the manifest, or its default.
  interval: >-
    (["5m"] + file("/etc/kubernetes/manifests/kube-apiserver.yaml").text.split("\n").map(line, line.split("#")[0])
    .filter(line, line.contains("--etcd-compaction-interval=")).map(line, line.split("=")[1].replace("\"", "").replace("'", "").trim()))
  compacts: (compacted > 0 && key("compact_rev_key") != null && key("compact_rev_key").version > 1)
world: {members: 1, nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
setup:
- seq 9000 > data && kubectl create configmap dashboards --from-file=data
- seq 2500 > data && for name in endpoints-cache scaler-status sync-state; do kubectl create configmap $name --from-file=data; done; rm data
- for i in $(seq 8); do kubectl label configmap <<heavy>> n=0$i --overwrite; done
- for i in 1 2; do kubectl label configmap endpoints-cache scaler-status sync-state n=$i --overwrite; done
- {sleep: 1s}
commands:
- etcdctl get /registry/leases/ --prefix --keys-only -w fields | grep -E 'Key|Version'
steps:
- title: {en: Your turn, ko: 직접 해 보기, ja: やってみましょう}
  text:
    en: This database only grows. Find the ConfigMap that was written most often. Then turn compaction on, so that <<least>> to {<<most>>} s of history always remain.
    ko: 이 데이터베이스는 커지기만 합니다. 가장 자주 쓰인 컨피그맵을 찾으세요. 그런 다음 이력이 항상 <<least>>~{<<most>>}초 남도록 컴팩션을 켜세요.
    ja: このデータベースは増える一方です。最も多く書き込まれたConfigMapを見つけてください。次に、履歴が常に<<least>>〜{<<most>>}秒分残るよう、コンパクションを有効にしてください。
  stage: {view: overview, tab: keys, key: /registry/configmaps/default/, open: /etc/kubernetes/manifests/kube-apiserver.yaml, line: 23}
  remember:
    configmaps: keys("/registry/configmaps/default/")
  goals:
  - text: {en: The name of that ConfigMap, ko: 그 컨피그맵의 이름, ja: そのConfigMapの名前}
    enter: '["<<heavy>>", "default/<<heavy>>", "/registry/configmaps/default/<<heavy>>"]'
    wrong:
    - enter: '"dashboards"'
      why: {en: "It is the largest, but was written only once.", ko: 크기는 가장 크지만 한 번만 썼습니다., ja: サイズは最大ですが、書き込みは1回だけです。}
  - text: {en: "The interval always leaves <<least>> to {<<most>>} s of history", ko: "주기가 항상 <<least>>~{<<most>>}초의 이력을 남김", ja: "常に<<least>>〜{<<most>>}秒分の履歴が残る間隔である"}
    cel: >-
      apiservers[0].ready && [<<interval>>[size(<<interval>>) - 1]]
      .map(d, d.matches("^(0m)?[0-9]+s$") ? int(d.replace("0m", "").replace("s", "")) : d == "0.5m" ? 30 : d == "0.25m" ? 15 : 0)
      .all(s, s >= <<least>> && s * 2 <= <<most>>)
    now:
      en: 'the interval is {<<interval>>[size(<<interval>>) - 1]}{string(apiservers[0].ready ? "" : ", and kube-apiserver is not ready")}.'
      ko: '주기: {<<interval>>[size(<<interval>>) - 1]}{string(apiservers[0].ready ? "" : " (kube-apiserver가 준비되지 않음)")}'
      ja: '間隔: {<<interval>>[size(<<interval>>) - 1]}{string(apiservers[0].ready ? "" : "(kube-apiserverは準備未完了)")}'
  - text: {en: kube-apiserver has compacted the history, ko: kube-apiserver가 이력을 컴팩션함, ja: kube-apiserverが履歴をコンパクションした}
    cel: <<compacts>>
    now:
      en: '{string(<<compacts>> ? "it has." : <<interval>>[size(<<interval>>) - 1] == "0" ? "compaction is off." : "wait for two intervals.")}'
      ko: '{string(<<compacts>> ? "컴팩션했습니다." : <<interval>>[size(<<interval>>) - 1] == "0" ? "컴팩션이 꺼져 있습니다." : "두 주기 동안 기다리세요.")}'
      ja: '{string(<<compacts>> ? "完了しました。" : <<interval>>[size(<<interval>>) - 1] == "0" ? "コンパクションは無効です。" : "間隔2回分の時間、待ってください。")}'
  keep:
  - text: {en: All 4 ConfigMaps exist, ko: 컨피그맵 4개가 모두 있음, ja: 4個のConfigMapがすべて存在する}
    cel: was.configmaps.all(k, key(k) != null)
    lost:
      en: "Deleted: {was.configmaps.filter(k, key(k) == null)}"
      ko: "삭제됨: {was.configmaps.filter(k, key(k) == null)}"
      ja: "削除済み: {was.configmaps.filter(k, key(k) == null)}"
  advice:
  - when: >-
      [<<interval>>[size(<<interval>>) - 1]].all(d, d != "0"
      && [d.matches("^(0m)?[0-9]+s$") ? int(d.replace("0m", "").replace("s", "")) : d == "0.5m" ? 30 : d == "0.25m" ? 15 : 0].all(s, s < <<least>> || s * 2 > <<most>>))
    text:
      en: One interval must be at least <<least>> s, and two at most {<<most>>} s. Write it with the unit `s`.
      ko: 한 주기는 <<least>>초 이상, 두 주기는 {<<most>>}초 이하여야 합니다. 값에는 `s` 단위를 붙이세요.
      ja: 間隔1回分は<<least>>秒以上、2回分は{<<most>>}秒以下にします。値には単位の`s`を付けてください。
  hints:
  - en: List the keys below `/registry/configmaps/`, and compare their `Version`. The history is one to two intervals long.
    ko: "`/registry/configmaps/` 아래의 키를 조회해 `Version` 값을 비교하세요. 이력의 길이는 한 주기에서 두 주기입니다."
    ja: "`/registry/configmaps/`以下のキーを表示し、`Version`を比べてください。履歴の長さは間隔の1〜2倍です。"
  - en: Set `--etcd-compaction-interval=<<least>>s`, press Save, and wait.
    ko: "`--etcd-compaction-interval=<<least>>s`로 바꾸고 ‘저장’을 누른 뒤 기다리세요."
    ja: "`--etcd-compaction-interval=<<least>>s`に変更して「保存」を押し、待ってください。"
solution:
- - etcdctl get /registry/configmaps/ --prefix --keys-only -w fields | grep -E 'Key|Version'
  - sed -i 's/compaction-interval=.*/compaction-interval=<<least>>s/' /etc/kubernetes/manifests/kube-apiserver.yaml
  - sleep $((<<least>> * 2 + 5))
also:
# The longest interval that fits.
- moves:
  - sed -i "s/compaction-interval=0/compaction-interval=$((<<least>> * 3 / 2))s/" /etc/kubernetes/manifests/kube-apiserver.yaml
  - sleep 70
refused:
# Up to two intervals remain, not one.
- goal: 2
  moves:
  - sed -i "s/compaction-interval=0/compaction-interval=$((<<least>> * 3))s/" /etc/kubernetes/manifests/kube-apiserver.yaml
  - sleep 130
# One compaction by hand does not stop the growth.
- goal: 2
  moves:
  - etcdctl compaction $(etcdctl endpoint status -w json | jq '.[0].Status.header.revision')
- {goal: 1, moves: [{enter: dashboards, goal: 1}]}
recap:
  points:
  - en: Growth is size times rate of change. Even an idle cluster writes, mostly Leases.
    ko: 증가량은 크기에 변경 빈도를 곱한 값입니다. 유휴 클러스터도 주로 리스를 계속 씁니다.
    ja: 増加量は、サイズと変更頻度の積です。何もしていないクラスターも、主にLeaseを書き込み続けます。
  - en: With compaction, the file levels off at the objects plus up to two intervals of changes. The default of `5m` suits most clusters.
    ko: 컴팩션을 켜면 파일은 오브젝트에 최대 두 주기의 변경량을 더한 크기에서 일정해집니다. 대부분의 클러스터에는 기본값 `5m` 설정이 적합합니다.
    ja: コンパクションがあれば、ファイルはオブジェクトに最大で間隔2回分の変更量を加えたサイズで頭打ちになります。ほとんどのクラスターには、デフォルトの`5m`が適しています。
  commands:
  - etcdctl endpoint status --cluster -w table
  - etcdctl get KEY -w json | jq '.kvs[0].version'
