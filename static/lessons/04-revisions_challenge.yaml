format: 1
id: revisions-challenge
challenge: true
follows: revisions
title: {en: Undo a faulty script, ko: 잘못된 스크립트 되돌리기, ja: スクリプトの誤りを元に戻す}
track: storage
essential: true
minutes: 4
variables:
# The prices at the time of the last order.
- {name: mug, kind: choice, default: 16, choices: [16, 13, 18]}
- {name: shirt, kind: choice, default: 27, choices: [27, 24, 29]}
expressions:
  mug-now: objects("configmaps", "default").filter(o, o.metadata.name == "prices" && has(o.data) && has(o.data.mug)).map(o, o.data.mug)
  shirt-now: objects("configmaps", "default").filter(o, o.metadata.name == "prices" && has(o.data) && has(o.data.shirt)).map(o, o.data.shirt)
world: {members: 1, nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
files:
  ~/prices.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: prices
    data:
      mug: "1"
      shirt: "2"
setup:
- kubectl create configmap prices --from-literal=mug=12 --from-literal=shirt=20
- kubectl create configmap order-1 --from-literal=item=mug
- "kubectl patch configmap prices -p 'data: {mug: \"<<mug>>\", shirt: \"<<shirt>>\"}'"
- kubectl create configmap order-2 --from-literal=item=shirt
- "kubectl patch configmap prices -p 'data: {mug: \"11\", shirt: \"19\"}'"
- "kubectl patch configmap prices -p 'data: {mug: \"6\", shirt: \"9\"}'"
- &apply kubectl apply -f prices.yaml
commands:
- kubectl get configmap NAME -o yaml
- etcdctl get KEY --rev=REVISION
- kubectl apply -f FILE
steps:
- title: {en: Your turn, ko: 직접 해 보기, ja: やってみましょう}
  text:
    en: After `order-2` came in, a faulty script cut your prices several times. Find the prices at the time of that order, and put them back with `prices.yaml`.
    ko: "`order-2` 주문이 들어온 뒤, 잘못된 스크립트가 가격을 여러 번 내렸습니다. 그 주문 당시의 가격을 찾아 `prices.yaml` 파일로 되돌리세요."
    ja: "`order-2`が入った後、誤ったスクリプトが何度も値下げをしました。その注文の時点の価格を調べ、`prices.yaml`で元に戻してください。"
  stage: {view: overview, tab: history, key: /registry/configmaps/default/, field: data, open: ~/prices.yaml, line: 6}
  remember:
    order: key("/registry/configmaps/default/order-2").create_revision
  goals:
  - text: {en: The revision at which `order-2` was written, ko: "`order-2` 주문이 기록된 리비전", ja: "`order-2`が書き込まれたリビジョン"}
    enter: was.order
    wrong:
    - enter: '[was.order - 1, was.order + 1]'
      why:
        en: That revision changed `prices`. Look in the row `order-2`.
        ko: "`prices` 컨피그맵을 바꾼 리비전입니다. `order-2` 행을 보세요."
        ja: それは`prices`を変更したリビジョンです。`order-2`の行を見てください。
  - text: {en: The mug has its price from that revision, ko: 머그컵(`mug`)이 그 리비전의 가격으로 돌아옴, ja: マグカップ(`mug`)が、その時点の価格に戻っている}
    cel: <<mug-now>> == ["<<mug>>"]
    now: {en: "it costs {<<mug-now>>}.", ko: "가격은 {<<mug-now>>}입니다.", ja: "価格は{<<mug-now>>}です。"}
  - text: {en: The shirt has its price from that revision, ko: 셔츠(`shirt`)가 그 리비전의 가격으로 돌아옴, ja: シャツ(`shirt`)が、その時点の価格に戻っている}
    cel: <<shirt-now>> == ["<<shirt>>"]
    now: {en: "it costs {<<shirt-now>>}.", ko: "가격은 {<<shirt-now>>}입니다.", ja: "価格は{<<shirt-now>>}です。"}
  keep:
  - text: {en: The old prices stay in etcd's history, ko: 예전 가격이 etcd의 이력에 남아 있음, ja: 以前の価格がetcdの履歴に残っている}
    cel: compacted <= was.order || <<mug-now>> == ["<<mug>>"] && <<shirt-now>> == ["<<shirt>>"]
    lost: {en: A compaction has discarded them., ko: 컴팩션으로 버려졌습니다., ja: コンパクションで破棄されました。}
  advice:
  - when: last_command.exists(c, c.line.contains("kubectl apply") && c.status != 0)
    text:
      en: 'Change only the numbers, and keep their quotes, as in `mug: "1"`.'
      ko: '`mug: "1"`처럼 따옴표는 그대로 두고 숫자만 바꾸세요.'
      ja: '`mug: "1"`のように、引用符は残して数字だけを変更してください。'
  - when: <<mug-now>>.exists(p, p in ["12", "11", "6"]) || <<shirt-now>>.exists(p, p in ["20", "19", "9"])
    text:
      en: That price is from another time. Choose the order's revision in the picture.
      ko: 다른 시점의 가격입니다. 그림에서 주문의 리비전을 선택하세요.
      ja: それは別の時点の価格です。図で、注文のリビジョンを選んでください。
  hints:
  - en: The row `order-2` says when it was written. Choose that revision in the picture.
    ko: "`order-2` 행에 저장된 리비전이 나옵니다. 그림에서 그 리비전을 선택하세요."
    ja: "`order-2`の行に、保存されたリビジョンがあります。図でそのリビジョンを選んでください。"
  - en: At revision {was.order}, copy the two prices into the editor, and press Apply.
    ko: 리비전 {was.order}의 가격 2개를 편집기에 옮겨 쓰고 ‘적용’을 누르세요.
    ja: リビジョン{was.order}の2つの価格をエディターに書き写し、「適用」を押してください。
solution:
- - {file: ~/prices.yaml, text: "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: prices\ndata:\n  mug: \"<<mug>>\"\n  shirt: \"<<shirt>>\"\n"}
  - *apply
refused:
# The prices before the last change are also the script's.
- goal: 2
  moves: [{file: ~/prices.yaml, text: "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: prices\ndata:\n  mug: \"6\"\n  shirt: \"9\"\n"}, *apply]
- goal: 2
  moves: [{file: ~/prices.yaml, text: "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: prices\ndata:\n  mug: <<mug>>\n  shirt: <<shirt>>\n"}, *apply]
- {keep: 1, moves: ["etcdctl compact $(kubectl get configmap prices -o jsonpath={.metadata.resourceVersion})"]}
recap:
  points:
  - en: You can read any key at an old revision, until a compaction discards that history.
    ko: 컴팩션이 이력을 버리기 전까지는 어떤 키든 이전 리비전에서 읽을 수 있습니다.
    ja: コンパクションで履歴が破棄されるまでは、どのキーも古いリビジョンで読み込めます。
  - en: To get a value back, write it again. That adds a new revision.
    ko: 값을 되돌리려면 그 값을 다시 씁니다. 이때도 새 리비전이 생깁니다.
    ja: 値を元に戻すには、もう一度書き込みます。そのときも、新しいリビジョンが付きます。
  commands:
  - kubectl get TYPE NAME -o yaml | grep resourceVersion
  - etcdctl get KEY --rev=REVISION
  review:
    question:
      en: Your file leaves out a Pod's `restartPolicy`. Who fills it in?
      ko: 파일에서 파드의 `restartPolicy` 필드를 생략하면 누가 채울까요?
      ja: ファイルでPodの`restartPolicy`を省略すると、値を補うのはどれでしょうか。
    options:
    - {en: kubectl, ko: kubectl, ja: kubectl}
    - {en: etcd, ko: etcd, ja: etcd}
    - {en: The API server, ko: API 서버, ja: APIサーバー}
    right: 3
    why:
      en: It adds default values before etcd gets the object.
      ko: API 서버가 기본값을 채운 뒤에 etcd로 보냅니다.
      ja: APIサーバーがデフォルト値を補ってから、etcdに渡します。
