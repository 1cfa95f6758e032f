format: 1
id: revisions
title: {en: Revisions, ko: 리비전, ja: リビジョン}
track: storage
essential: true
teaches: [resource-version, compaction]
minutes: 6
question:
  en: Can you get an old value back?
  ko: 예전 값을 되찾을 수 있을까요?
  ja: 以前の値は取り戻せる？
expressions:
  prices: key("/registry/configmaps/default/prices")
  mug: objects("configmaps", "default").filter(o, o.metadata.name == "prices" && has(o.data) && has(o.data.mug)).map(o, o.data.mug)
world: {members: 1, nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
files:
  ~/prices.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: prices
    data:
      mug: "12"
      shirt: "20"
setup:
- kubectl create configmap prices --from-literal=mug=8 --from-literal=shirt=20
- "kubectl patch configmap prices -p 'data: {mug: \"15\"}'"
- kubectl create configmap order-1 --from-literal=item=mug
- "kubectl patch configmap prices -p 'data: {mug: \"10\"}'"
- kubectl create configmap order-2 --from-literal=item=shirt
- kubectl delete configmap order-2
- &apply kubectl apply -f prices.yaml
steps:
- title: {en: Does kubectl show revisions?, ko: kubectl로도 리비전이 보일까요?, ja: kubectlでリビジョンは見えるか}
  text:
    en: Your shop's prices are in the ConfigMap `prices`.
    ko: 상점의 가격은 `prices` 컨피그맵에 있습니다.
    ja: ショップの価格は、ConfigMap `prices`にあります。
  caption: {en: The shop raises the price of a mug., ko: 상점이 머그잔 가격을 올립니다., ja: ショップがマグカップを値上げします。}
  stage: {view: overview, tab: versions, key: /registry/configmaps/default/prices, field: data.mug, open: ~/prices.yaml, line: 6}
  actions:
  - goal: <<mug>>.exists(price, price != "12")
    text:
      en: Give the mug a new price, and apply the file
      ko: 머그컵(`mug`)의 가격을 바꾸고 파일을 적용하세요
      ja: マグカップ(`mug`)の価格を変更し、ファイルを適用してください
    hints:
    - en: Replace `12` in the editor, and press Apply.
      ko: 편집기에서 `12` 대신 다른 값을 쓰고 ‘적용’을 누르세요.
      ja: エディターで`12`を書き換えて、「適用」を押してください。
    solution: &dearer
    - {file: ~/prices.yaml, text: "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: prices\ndata:\n  mug: \"14\"\n  shirt: \"20\"\n"}
    - *apply
    taps:
    - {text: {en: Apply `14`, ko: "`14` 적용", ja: "`14`を適用"}, moves: *dearer}
  - goal: new_requests.exists(r, r.resource == "configmaps" && r.code == 200) && last_command.exists(c, c.output.contains("resourceVersion"))
    text:
      en: Print `prices` as YAML with kubectl
      ko: kubectl로 `prices` 컨피그맵을 YAML 형식으로 출력하세요
      ja: kubectlで、`prices`をYAML形式で表示してください
    caption:
      en: kubectl prints the stored ConfigMap.
      ko: kubectl이 저장된 컨피그맵을 출력합니다.
      ja: kubectlが、保存されたConfigMapを表示します。
    hints:
    - en: Run `kubectl get configmap prices -o yaml`.
      ko: "`kubectl get configmap prices -o yaml` 명령을 실행하세요."
      ja: "`kubectl get configmap prices -o yaml`を実行してください。"
    solution: &print [kubectl get configmap prices -o yaml]
    taps:
    - {text: {en: Print it, ko: 출력, ja: 表示}, moves: *print}
  - enter: '["resourceVersion", "resourceVersion:", "metadata.resourceVersion", "resource version"]'
    text:
      en: Find the newest revision in the picture. Which field of the output has the same number?
      ko: 그림에서 가장 최근 리비전을 찾으세요. 출력에서 같은 번호가 있는 필드의 이름은 무엇인가요?
      ja: 図で最新のリビジョンを探してください。出力の中で、同じ番号が入っているフィールドの名前は何ですか。
    caption:
      en: The new price has revision {string(<<prices>>.mod_revision)}. Which field has that number?
      ko: 새 가격의 리비전은 {string(<<prices>>.mod_revision)}입니다. 이 번호는 어느 필드에 있을까요?
      ja: 新しい価格のリビジョンは{string(<<prices>>.mod_revision)}です。この番号は、どのフィールドにあるでしょうか。
    hints:
    - {en: Enter the word before that number., ko: 그 번호 앞의 단어를 입력하세요., ja: その番号の前にある単語を入力してください。}
    wrong:
    - enter: <<prices>>.mod_revision
      why: {en: "That is the number. Which field has it?", ko: "그것은 번호입니다. 어느 필드에 있나요?", ja: それは番号です。どのフィールドに入っていますか。}
  keep:
  - &stored
    text: {en: "`prices` and `order-1` stay stored", ko: "`prices`, `order-1` 컨피그맵이 유지됨", ja: "`prices`と`order-1`が残っている"}
    cel: readable("/registry/configmaps/default/prices") && readable("/registry/configmaps/default/order-1")
    lost: {en: One is deleted or damaged., ko: 하나가 삭제되었거나 손상되었습니다., ja: どちらかが削除されたか、壊れました。}
  - &history
    text: {en: etcd keeps the old revisions, ko: etcd에 이전 리비전이 남아 있음, ja: etcdに古いリビジョンが残っている}
    cel: compacted == 0
    lost: {en: They have been discarded., ko: 이전 리비전이 제거되었습니다., ja: 古いリビジョンが破棄されました。}
  advice:
  - when: last_command.exists(c, c.line.contains("kubectl apply") && (c.status != 0 || !<<mug>>.exists(price, price != "12")))
    text:
      en: 'Change only the number, and keep its quotes, as in `mug: "14"`.'
      ko: '`mug: "14"`처럼 따옴표는 그대로 두고 숫자만 바꾸세요.'
      ja: '`mug: "14"`のように、引用符は残して数字だけを変更してください。'
  claims: ['object("configmaps", "default", "prices").metadata.resourceVersion == string(<<prices>>.mod_revision)']
  evidence: {output: resourceVersion}
  after:
    en: An object's *resourceVersion* is the revision of its last write.
    ko: 오브젝트의 *resourceVersion* 값은 그 오브젝트를 마지막으로 쓴 리비전입니다.
    ja: オブジェクトの*resourceVersion*は、最後に書き込まれたときのリビジョンです。
- title: {en: What did the customer pay?, ko: 손님은 얼마를 냈을까요?, ja: お客さんはいくら払ったか}
  text:
    en: A customer returns the mug of `order-1`. The picture can show etcd as it was at an earlier revision.
    ko: 손님이 `order-1` 주문의 머그컵을 반품합니다. 그림에서 이전 리비전의 etcd를 볼 수 있습니다.
    ja: "`order-1`のマグカップが返品されました。この図では、以前のリビジョンの時点のetcdを表示できます。"
  caption:
    en: A customer returns the mug of `order-1`.
    ko: 손님이 `order-1` 주문의 머그잔을 반품합니다.
    ja: 客が`order-1`のマグカップを返品します。
  stage: &history-picture {view: overview, tab: history, key: /registry/configmaps/default/, field: data}
  remember:
    order: key("/registry/configmaps/default/order-1").create_revision
  actions:
  - enter: '"15"'
    text:
      en: Choose the revision at which `order-1` was written. What did a mug cost then?
      ko: "`order-1` 주문이 저장된 리비전을 선택하세요. 그때 머그컵은 얼마였나요?"
      ja: "`order-1`が保存されたリビジョンを選んでください。その時点のマグカップの価格はいくらですか。"
    figure: {view: overview, tab: history, key: /registry/configmaps/default/, field: data, revision: was.order}
    caption:
      en: What did a mug cost when `order-1` was written?
      ko: "`order-1` 주문이 저장될 때 머그잔은 얼마였을까요?"
      ja: "`order-1`が書き込まれたとき、マグカップはいくらだったでしょうか。"
    hints:
    - en: Press {was.order} in the picture, and read the row `prices`.
      ko: 그림에서 {was.order} 버튼을 누르고 `prices` 행을 읽으세요.
      ja: 図で{was.order}を押し、`prices`の行を読んでください。
    wrong:
    - enter: '"8"'
      why:
        en: That price was already replaced.
        ko: 그 가격은 주문 전에 이미 바뀌었습니다.
        ja: その価格は、注文より前に変更されていました。
    - enter: '(["10", "12"] + <<mug>>).filter(price, price != "15")'
      why:
        en: That price came after the order.
        ko: 주문보다 나중에 정한 가격입니다.
        ja: それは、注文より後の価格です。
  keep: [*stored, *history]
  claims:
  - key("/registry/configmaps/default/prices", was.order).text.contains("mug\u0012\u000215")
  - key("/registry/configmaps/default/prices", was.order).mod_revision < was.order
  evidence: {part: picture}
  after:
    en: All keys share one counter, so a revision is a moment at which you can read any key.
    ko: 모든 키가 카운터 하나를 함께 씁니다. 그래서 리비전은 한 시점을 가리키고, 어떤 키든 그 시점으로 읽을 수 있습니다.
    ja: すべてのキーが1つのカウンターを共有します。そのためリビジョンは1つの時点を指し、どのキーもその時点で読み込めます。
- title: {en: Is a deleted order gone?, ko: 삭제한 주문은 사라졌을까요?, ja: 削除した注文は消えたのか}
  text:
    en: Someone deleted `order-2` by mistake, and kubectl cannot find it.
    ko: 누군가 실수로 `order-2` 주문을 삭제해서 kubectl로는 찾을 수 없습니다.
    ja: 誰かが誤って`order-2`を削除したため、kubectlでは見つかりません。
  caption:
    en: Someone deleted `order-2` by mistake.
    ko: 누군가 실수로 `order-2` 주문을 삭제했습니다.
    ja: 誰かが誤って`order-2`を削除しました。
  stage: *history-picture
  remember:
    gone: history("/registry/configmaps/default/order-2")[0].mod_revision
  predict:
    question:
      en: Can etcd still tell you what was ordered?
      ko: 무엇을 주문했는지 etcd에서 알아낼 수 있을까요?
      ja: 何が注文されたのか、etcdから分かるでしょうか。
    options:
    - {en: "Yes, at an old revision", ko: 이전 리비전에서 읽을 수 있음, ja: 古いリビジョンで読み込める}
    - {en: "No, deleting erases the history", ko: 이력까지 지워져서 알 수 없음, ja: 履歴も消えるため、分からない}
    right: 1
    why:
      en: A deletion is one more write. The revisions before it remain.
      ko: 삭제도 쓰기 중 하나입니다. 그 앞의 리비전은 그대로 남습니다.
      ja: 削除も書き込みの1つです。それより前のリビジョンは残ります。
  actions:
  - enter: was.gone
    text:
      en: Look for `order-2` in the picture. At which revision can you read it?
      ko: 그림에서 `order-2` 주문을 찾아보세요. 몇 번 리비전에서 읽을 수 있나요?
      ja: 図の中で`order-2`を探してください。どのリビジョンなら読めますか。
    reveals: true
    figure: {view: overview, tab: history, key: /registry/configmaps/default/, field: data, revision: was.gone}
    caption:
      en: At which revision did `order-2` exist?
      ko: "`order-2`는 어느 리비전에 있었을까요?"
      ja: "`order-2`は、どのリビジョンに存在したでしょうか。"
    hints:
    - {en: Go back to just before its deletion., ko: 삭제 직전으로 돌아가세요., ja: 削除の直前に戻ってください。}
    wrong:
    - enter: was.gone + 1
      why: {en: That revision deleted it., ko: 주문을 삭제한 리비전입니다., ja: それは、削除したときのリビジョンです。}
  - run: etcdctl get /registry/configmaps/default/order-2 --rev={was.gone}
    typed: true
    text:
      en: The program `etcdctl` reads etcd directly. Get the order with it.
      ko: "`etcdctl` 프로그램은 etcd를 직접 읽습니다. 이 프로그램으로 주문을 가져오세요."
      ja: "`etcdctl`は、etcdを直接読み込むプログラムです。これで注文を取得してください。"
    caption:
      en: "`etcdctl` reads etcd directly, at any revision."
      ko: "`etcdctl`은 etcd를 어느 리비전에서든 직접 읽습니다."
      ja: "`etcdctl`は、どのリビジョンでもetcdを直接読めます。"
    cel: new_etcd_requests.exists(r, r.revision > 0 && "/registry/configmaps/default/order-2" in r.keys)
  keep: [*stored, *history]
  advice:
  - when: last_command.exists(c, c.line.contains("etcdctl get") && c.status == 0 && c.output == "")
    text:
      en: No output means no such key at that revision. Check both.
      ko: 출력이 없으면 그 리비전에 그 키가 없다는 뜻입니다. 키와 리비전을 확인하세요.
      ja: 出力がないのは、そのリビジョンにそのキーがないためです。キーとリビジョンを確認してください。
  claims:
  - key("/registry/configmaps/default/order-2", was.gone).text.contains("shirt")
  - key("/registry/configmaps/default/order-2", was.gone + 1) == null
  evidence: {output: shirt}
  after:
    en: etcd stores objects as binary data, but you can still read `shirt`.
    ko: etcd는 오브젝트를 바이너리로 저장하지만, `shirt` 글자는 알아볼 수 있습니다.
    ja: etcdはオブジェクトをバイナリで保存しますが、`shirt`という文字は読めます。
- title: {en: How long does history last?, ko: 이력은 언제까지 남을까요?, ja: 履歴はいつまで残るか}
  text:
    en: History takes space. A *compaction* discards the history before a revision that you choose.
    ko: 이력은 공간을 차지합니다. *컴팩션*(compaction)은 지정한 리비전보다 앞선 이력을 버립니다.
    ja: 履歴は容量を使います。*コンパクション*(compaction)は、指定したリビジョンより前の履歴を破棄します。
  caption:
    en: A *compaction* discards the history before a revision.
    ko: "*컴팩션*은 어떤 리비전보다 앞선 이력을 버립니다."
    ja: "*コンパクション*は、あるリビジョンより前の履歴を破棄します。"
  stage: *history-picture
  remember:
    order: key("/registry/configmaps/default/order-1").mod_revision
  predict:
    question:
      en: "`order-1` is old, and has never changed. What happens to it?"
      ko: "`order-1` 주문은 오래되었고 바뀐 적이 없습니다. 어떻게 될까요?"
      ja: "`order-1`は古く、一度も変更されていません。どうなるでしょうか。"
    options:
    - {en: It is discarded, ko: 버려짐, ja: 破棄される}
    - {en: It stays, ko: 그대로 남음, ja: そのまま残る}
    right: 2
    why:
      en: Compaction discards only values that were replaced or deleted.
      ko: 컴팩션은 덮어쓰거나 삭제한 값만 버립니다.
      ja: コンパクションで破棄されるのは、上書きまたは削除された値だけです。
  actions:
  - run: etcdctl compact {<<prices>>.mod_revision}
    typed: true
    text: {en: Compact up to your price change., ko: 가격을 바꾼 리비전까지 컴팩션하세요., ja: 価格を変更したリビジョンまで、コンパクションしてください。}
    reveals: true
    caption:
      en: We compact up to the newest price.
      ko: 최신 가격의 리비전까지 컴팩션합니다.
      ja: 最新の価格のリビジョンまで、コンパクションします。
    cel: compacted > was.gone
  - goal: new_etcd_requests.exists(r, r.revision > 0 && r.message.contains("compacted"))
    text:
      en: Read `order-2` at revision {was.gone} with etcdctl again
      ko: etcdctl로 리비전 {was.gone}의 `order-2` 주문을 다시 읽으세요
      ja: etcdctlで、リビジョン{was.gone}の`order-2`をもう一度読み込んでください
    caption:
      en: The deleted `order-2` can no longer be read.
      ko: 삭제된 `order-2`는 이제 읽을 수 없습니다.
      ja: 削除された`order-2`は、もう読み込めません。
    hints:
    - en: Run `etcdctl get /registry/configmaps/default/order-2 --rev={was.gone}`.
      ko: "`etcdctl get /registry/configmaps/default/order-2 --rev={was.gone}` 명령을 실행하세요."
      ja: "`etcdctl get /registry/configmaps/default/order-2 --rev={was.gone}`を実行してください。"
    # A move has no placeholders. `also` checks that this is the revision of the order.
    solution: &again [etcdctl get /registry/configmaps/default/order-2 --rev=216]
    taps:
    - {text: {en: Read it again, ko: 다시 읽기, ja: もう一度読み込む}, moves: *again}
  keep: [*stored]
  claims: ['history("/registry/configmaps/default/order-2") == []', was.order < compacted]
  evidence: {output: has been compacted}
  after:
    en: "`order-2` is now gone for good. Kubernetes normally compacts every five minutes, so history is not a backup."
    ko: 이제 `order-2` 주문은 완전히 사라졌습니다. 쿠버네티스는 보통 5분마다 컴팩션하므로 이력은 백업이 될 수 없습니다.
    ja: これで`order-2`は完全に消えました。Kubernetesは通常5分ごとにコンパクションを行うため、履歴はバックアップにはなりません。
also:
- step: 1
  moves:
  - {file: ~/prices.yaml, text: "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: prices\ndata:\n  mug: 무료\n  shirt: \"20\"\n"}
  - *apply
  - kubectl get cm/prices -o json
- {step: 3, moves: *again}
refused:
- step: 1
  goal: 1
  moves: [{file: ~/prices.yaml, text: "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: prices\ndata:\n  mug: 14\n  shirt: \"20\"\n"}, *apply]
- {step: 1, goal: 1, moves: [*apply]}
- {step: 3, goal: 2, moves: [etcdctl get /registry/configmaps/default/order-2]}
- {step: 3, keep: 2, moves: [etcdctl compact 100]}
