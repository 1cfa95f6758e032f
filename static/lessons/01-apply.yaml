format: 1
id: apply
title: {en: Apply, ko: 적용, ja: 適用}
track: storage
essential: true
teaches: [admission, default-value, validation]
minutes: 6
question:
  en: Does etcd store exactly what you wrote?
  ko: 내가 쓴 내용이 그대로 etcd에 저장될까요?
  ja: 書いた内容は、そのままetcdに保存される？
expressions:
  pod: object("pods", "default", "checkout")
  labeled: objects("pods", "default").exists(p, p.metadata.name == "checkout" && has(p.metadata.labels) && "team" in p.metadata.labels)
world: {members: 1, nodes: 1, apiserver_flags: --etcd-compaction-interval=0}
files:
  ~/pod.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: checkout
    spec:
      containers:
      - name: app
        image: nginx:1.28
setup:
- kubectl create configmap shop --from-literal=color=blue
steps:
- title: {en: What happens on the way?, ko: 저장되기까지 무슨 일이 생길까요?, ja: 保存までに何が起きるか}
  text:
    en: "`pod.yaml` describes a Pod, which runs your shop's checkout. The file has eight lines."
    ko: "`pod.yaml` 파일은 상점의 결제를 담당하는 파드를 정의합니다. 파일은 여덟 줄입니다."
    ja: "`pod.yaml`は、ショップのレジ機能を担うPodの定義です。ファイルは8行です。"
  caption:
    en: The eight lines of `pod.yaml` describe the Pod for the shop's checkout.
    ko: "`pod.yaml` 파일의 여덟 줄이 상점의 결제용 파드를 설명합니다."
    ja: "`pod.yaml`の8行が、ショップの会計用のPodを表します。"
  stage: {view: overview, tab: keys, key: /registry/pods/default/, field: status.phase, open: ~/pod.yaml}
  predict:
    question:
      en: What will etcd store?
      ko: etcd에는 무엇이 저장될까요?
      ja: etcdには、何が保存されるでしょうか。
    options:
    - {en: Only the fields in the file, ko: 파일에 있는 필드만, ja: ファイルにあるフィールドだけ}
    - {en: "Those, and many more", ko: 그 밖의 많은 필드까지, ja: それ以外の多くのフィールドも}
    right: 2
    why:
      en: Most of these lines were not in your file.
      ko: 출력된 줄의 대부분은 파일에 없던 것입니다.
      ja: 表示された行のほとんどは、ファイルになかったものです。
  actions:
  - goal: readable("/registry/pods/default/checkout")
    text: {en: Apply `pod.yaml`, ko: "`pod.yaml` 파일을 적용하세요", ja: "`pod.yaml`を適用してください"}
    caption:
      en: We apply the file, and etcd gets a key.
      ko: 파일을 적용하면 etcd에 키가 생깁니다.
      ja: ファイルを適用すると、etcdにキーができます。
    hints:
    - en: Press Apply in the editor, or run `kubectl apply -f pod.yaml`.
      ko: 편집기에서 ‘적용’을 누르거나 `kubectl apply -f pod.yaml` 명령을 실행하세요.
      ja: エディターで「適用」を押すか、`kubectl apply -f pod.yaml`を実行してください。
    solution: [&apply kubectl apply -f pod.yaml]
    taps:
    - {text: {en: Apply the file, ko: 파일 적용, ja: ファイルを適用}, moves: [*apply]}
  - goal: new_requests.exists(r, r.resource == "pods" && r.code == 200) && last_command.exists(c, c.output.contains("dnsPolicy"))
    text:
      en: Print the stored Pod as YAML, and compare its length
      ko: 저장된 파드를 YAML로 출력해 길이를 비교하세요
      ja: 保存されたPodをYAMLで表示し、長さを比べてください
    caption:
      en: This is the stored Pod.
      ko: 저장된 파드입니다.
      ja: これが、保存されたPodです。
    hints:
    - en: "`kubectl get pod checkout -o yaml`"
      ko: "`kubectl get pod checkout -o yaml`"
      ja: "`kubectl get pod checkout -o yaml`"
    solution: &print [kubectl get pod checkout -o yaml]
    taps: [{text: {en: Print it, ko: 출력, ja: 表示}, moves: *print}]
  keep:
  - &stored
    text: {en: "`checkout` stays stored", ko: "`checkout` 파드가 유지됨", ja: "`checkout`が残っている"}
    cel: >-
      readable("/registry/pods/default/checkout") || !changes.exists(c, c.key == "/registry/pods/default/checkout")
    lost: {en: It has been deleted or damaged., ko: 파드가 삭제되었거나 손상되었습니다., ja: Podが削除されたか、壊れました。}
  advice:
  - when: '!readable("/registry/pods/default/checkout") && last_command.exists(c, c.line.contains("apply -f pod.yaml"))'
    text:
      en: Undo your edits, and apply the original file.
      ko: 편집한 내용을 되돌리고 원래 파일을 적용하세요.
      ja: 編集を取り消して、元のファイルを適用してください。
  claims: [size(<<pod>>.spec) > 5]
  evidence: {output: dnsPolicy}
  after:
    en: Before etcd gets an object, the API server adds fields and checks the result. That is *admission*. The `status` comes later, from the machine that runs the Pod.
    ko: API 서버는 오브젝트를 etcd에 보내기 전에 필드를 추가하고 결과를 검사합니다. 이것이 *어드미션*(admission)입니다. `status` 필드는 파드를 실행하는 머신이 나중에 채웁니다.
    ja: APIサーバーは、オブジェクトをetcdに渡す前に、フィールドを追加して結果を検査します。これが*アドミッション*(admission)です。`status`は、Podを動かすマシンが後から書き込みます。
- title: {en: What did you leave out?, ko: 쓰지 않은 필드는 어떻게 될까요?, ja: 書かなかったフィールド}
  text:
    en: Your file does not say whether a stopped checkout should restart. That is the field `restartPolicy`.
    ko: 결제 프로그램이 멈췄을 때 재시작할지는 `restartPolicy` 필드가 정합니다. 파일에는 이 필드가 없습니다.
    ja: レジが止まったときに再起動するかどうかは、`restartPolicy`で決まります。ファイルには、このフィールドがありません。
  caption:
    en: The file does not say whether a stopped Pod should restart.
    ko: 파일에는 멈춘 파드를 재시작할지가 적혀 있지 않습니다.
    ja: ファイルには、止まったPodを再起動するかどうかが書かれていません。
  figure: {open: ~/pod.yaml}
  stage: {view: overview, tab: keys, key: /registry/pods/default/}
  actions:
  - run: kubectl get pod checkout -o yaml | grep restart
    typed: true
    text:
      en: Print the stored Pod. `| grep restart` keeps only the lines with that word.
      ko: 저장된 파드를 출력하세요. `| grep restart` 부분은 그 단어가 있는 줄만 남깁니다.
      ja: 保存されたPodを表示してください。`| grep restart`は、その単語を含む行だけを残します。
    cel: new_requests.exists(r, r.resource == "pods" && r.code == 200) && last_command.exists(c, c.output.contains("restartPolicy"))
  - enter: <<pod>>.spec.restartPolicy
    text: {en: Which value was stored?, ko: 어떤 값이 저장되었나요?, ja: どの値が保存されていますか。}
    caption:
      en: Which `restartPolicy` was stored?
      ko: 어떤 `restartPolicy` 값이 저장되었을까요?
      ja: どの`restartPolicy`が保存されたでしょうか。
    hints:
    - en: It follows `restartPolicy:` in the terminal.
      ko: 터미널에서 `restartPolicy:` 뒤에 있습니다.
      ja: ターミナルの`restartPolicy:`の後ろにあります。
  keep: [*stored]
  claims: ['<<pod>>.spec.restartPolicy == "Always"']
  evidence: {output: restartPolicy}
  after:
    en: That is a *default value*, which the API server chose because you did not. It is stored like your own.
    ko: 생략한 필드에 API 서버가 대신 넣는 값을 *기본값*(default value)이라고 합니다. 직접 쓴 값과 똑같이 저장됩니다.
    ja: 省略したフィールドにAPIサーバーが入れる値を、*デフォルト値*(default value)と呼びます。自分で書いた値と同じように保存されます。
- title: {en: Are mistakes corrected too?, ko: 실수도 고쳐 줄까요?, ja: 間違いも直してくれるのか}
  text:
    en: Your first order arrives, and you record it as a ConfigMap. Names must be in lower case.
    ko: 첫 주문이 들어와서 컨피그맵으로 기록하려고 합니다. 이름에는 대문자를 쓸 수 없습니다.
    ja: 最初の注文が入ったため、ConfigMapとして記録します。名前に大文字は使えません。
  caption:
    en: An order is recorded as a ConfigMap. Names must be in lower case.
    ko: 주문을 컨피그맵으로 기록합니다. 이름은 소문자여야 합니다.
    ja: 注文をConfigMapとして記録します。名前は小文字でなければなりません。
  stage: {view: overview, tab: keys, key: /registry/configmaps/default/}
  predict:
    question:
      en: You name it `Order-1`. What does etcd get?
      ko: "`Order-1`이라는 이름으로 생성하면 etcd에는 무엇이 저장될까요?"
      ja: 名前を`Order-1`にすると、etcdには何が保存されるでしょうか。
    options:
    - {en: "`Order-1`", ko: "`Order-1`", ja: "`Order-1`"}
    - {en: "`order-1`", ko: "`order-1`", ja: "`order-1`"}
    - {en: Nothing, ko: 아무것도 저장되지 않음, ja: 何も保存されない}
    right: 3
    why:
      en: The check in admission, called *validation*, rejects an object that breaks a rule.
      ko: 규칙에 어긋난 오브젝트는 어드미션 단계의 *검증*(validation)에서 거부됩니다.
      ja: アドミッションで行う検査を*検証*(validation)と呼び、規則に反するオブジェクトはここで拒否されます。
  actions:
  - run: kubectl create configmap Order-1
    typed: true
    fails: true
    text: {en: "Try it, with the capital letter.", ko: 대문자 그대로 실행해 보세요., ja: 大文字のまま、試してください。}
    cel: new_requests.exists(r, r.resource == "configmaps" && r.code == 422)
  keep: [*stored]
  claims: ['key("/registry/configmaps/default/Order-1") == null']
  evidence: {output: is invalid}
  after:
    en: The request never reached etcd, so the picture has no new key.
    ko: 요청이 etcd까지 가지 않았으므로 그림에 새 키가 없습니다.
    ja: リクエストはetcdに届かなかったので、図に新しいキーはありません。
- title: {en: Does apply replace everything?, ko: 적용하면 전부 바뀔까요?, ja: 適用ですべて置き換わるのか}
  text:
    en: A label is a tag on an object. You add one without the file, and then apply the file again.
    ko: 레이블은 오브젝트에 붙이는 꼬리표입니다. 파일을 거치지 않고 레이블을 붙인 다음, 파일을 다시 적용해 봅니다.
    ja: ラベルは、オブジェクトに付ける目印です。ファイルを使わずにラベルを付けてから、ファイルをもう一度適用します。
  caption:
    en: We add a label without the file, and then apply the file again.
    ko: 파일을 쓰지 않고 레이블을 붙인 뒤, 파일을 다시 적용합니다.
    ja: ファイルを使わずにラベルを付け、その後でファイルをもう一度適用します。
  stage: {view: overview, tab: versions, key: /registry/pods/default/checkout, field: metadata.labels, open: ~/pod.yaml}
  remember:
    image: <<pod>>.spec.containers[0].image
  predict:
    question: {en: What happens to the label?, ko: 레이블은 어떻게 될까요?, ja: ラベルはどうなるでしょうか。}
    options:
    - {en: It stays, ko: 그대로 남음, ja: そのまま残る}
    - {en: It is removed, ko: 지워짐, ja: 削除される}
    right: 1
    why:
      en: Apply leaves alone what was never in your file.
      ko: 파일에 쓴 적이 없는 내용은 적용해도 그대로 남습니다.
      ja: ファイルに書いたことのない内容は、適用してもそのまま残ります。
  actions:
  - run: kubectl label pod checkout team=shop
    typed: true
    text: {en: Add the label `team`., ko: "`team` 레이블을 붙이세요.", ja: ラベル`team`を付けてください。}
    caption:
      en: The Pod gets the label `team`.
      ko: 파드에 `team` 레이블을 붙입니다.
      ja: Podにラベル`team`を付けます。
    cel: <<labeled>>
  - goal: >-
      new_requests.exists(r, r.resource == "pods" && r.command.contains("apply")) && <<pod>>.spec.containers[0].image != was.image
      && <<pod>>.metadata.annotations["kubectl.kubernetes.io/last-applied-configuration"].contains('"' + <<pod>>.spec.containers[0].image + '"')
    stage: {open: ~/pod.yaml, line: 8}
    text:
      en: In the editor, change the image to `nginx:1.29`, and apply
      ko: 편집기에서 이미지를 `nginx:1.29` 버전으로 바꾸고 적용하세요
      ja: エディターでイメージを`nginx:1.29`に変更し、適用してください
    caption:
      en: We apply a new image. The file has no label.
      ko: 새 이미지를 적용합니다. 파일에는 레이블이 없습니다.
      ja: 新しいイメージを適用します。ファイルにラベルはありません。
    hints:
    - {en: It is the last line of `pod.yaml`., ko: "`pod.yaml` 파일의 마지막 줄입니다.", ja: "`pod.yaml`の最後の行です。"}
    solution: &upgrade
    - {file: ~/pod.yaml, text: "apiVersion: v1\nkind: Pod\nmetadata:\n  name: checkout\nspec:\n  containers:\n  - name: app\n    image: nginx:1.29\n"}
    - *apply
    taps:
    - {text: {en: Apply `nginx:1.29`, ko: "`nginx:1.29` 적용", ja: "`nginx:1.29`を適用"}, moves: *upgrade}
  - run: kubectl get pods --show-labels
    typed: true
    text: {en: Check the labels., ko: 레이블을 확인하세요., ja: ラベルを確認してください。}
    cel: new_requests.exists(r, r.resource == "pods" && r.code == 200) && last_command.exists(c, c.output.matches("team[=:]"))
  keep: [*stored]
  advice:
  - when: <<labeled>> && last_command.exists(c, c.line.contains("kubectl apply") && (c.status != 0 || c.output.contains("unchanged")))
    text:
      en: Change only the text after `image:`, and keep the space before it.
      ko: "`image:` 뒤의 공백은 그대로 두고, 그 뒤의 값만 바꾸세요."
      ja: "`image:`の後の半角スペースは残し、その後ろの値だけを変更してください。"
  claims: [<<labeled>>]
  evidence: {part: picture}
  after:
    en: The file has no label, but the newest revision still has yours.
    ko: 파일에는 레이블이 없지만, 가장 최근 리비전에는 직접 붙인 레이블이 남아 있습니다.
    ja: ファイルにラベルはありませんが、最新のリビジョンには付けたラベルが残っています。
also:
- {step: 1, moves: [kubectl create -f pod.yaml, kubectl get pods -o json]}
- {step: 2, moves: [kubectl get po/checkout -oyaml]}
- {step: 3, moves: [kubectl create cm ORDER]}
- step: 4
  moves:
  - kubectl label po checkout team=123
  - {file: ~/pod.yaml, text: "apiVersion: v1\nkind: Pod\nmetadata:\n  name: checkout\nspec:\n  containers:\n  - name: app\n    image: nginx\n"}
  - *apply
  - kubectl describe pod checkout
refused:
- {step: 1, goal: 1, moves: [{file: ~/pod.yaml, text: "kind: Pod\n"}, *apply]}
- {step: 2, keep: 1, moves: [kubectl delete pod checkout]}
- {step: 4, goal: 2, moves: [&label kubectl label pod checkout team=shop, *apply]}
- step: 4
  goal: 2
  moves:
  - *label
  - {file: ~/pod.yaml, text: "apiVersion: v1\nkind: Pod\nmetadata:\n  name: checkout\nspec:\n  containers:\n  - name: app\n    image: 1.29\n"}
  - *apply
