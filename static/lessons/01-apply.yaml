format: 1
id: apply
title: {en: What kubectl apply sends, ko: kubectl apply 명령이 보내는 요청, ja: kubectl applyが送るリクエスト}
track: storage
minutes: 10
question:
  en: Does kube-apiserver receive and store exactly the YAML that you wrote?
  ko: 직접 쓴 YAML이 그대로 kube-apiserver에 도착하고 저장될까요?
  ja: 自分で書いたYAMLは、そのままkube-apiserverに届き、保存されるでしょうか。
world: {}
files:
  "~/dnsutils.yaml": |
    apiVersion: v1
    kind: Pod
    metadata:
      name: dnsutils
      namespace: default
      labels:
        app: dnsutils
        tier: test
    spec:
      containers:
      - name: dnsutils
        image: registry.k8s.io/e2e-test-images/agnhost:2.39
        command: ["sleep", "3600"]
steps:
# 1: the first apply
- text:
    en: >-
      `dnsutils.yaml` is the *manifest* of a Pod that does not exist yet.
      kubectl reads it and sends HTTP requests to kube-apiserver. Answer the question, then apply the file.
    ko: >-
      `dnsutils.yaml` 파일은 아직 존재하지 않는 파드의 *매니페스트*(manifest)입니다.
      kubectl은 이 파일을 읽고 kube-apiserver에 HTTP 요청을 보냅니다. 질문에 답한 다음 파일을 적용해 보세요.
    ja: "`dnsutils.yaml`は、まだ存在しないPodの*マニフェスト*(manifest)です。kubectlはこのファイルを読み込み、kube-apiserverにHTTPリクエストを送ります。質問に答えてから、ファイルを適用してください。"
  stage: {view: overview, open: ~/dnsutils.yaml}
  predict:
    question:
      en: You run `kubectl apply -f dnsutils.yaml` for the first time. Which requests does kubectl send for this Pod?
      ko: "`kubectl apply -f dnsutils.yaml` 명령을 처음 실행하면 kubectl은 이 파드에 대해 어떤 요청을 보낼까요?"
      ja: "`kubectl apply -f dnsutils.yaml`を初めて実行すると、kubectlはこのPodについてどのリクエストを送るでしょうか。"
    options:
    - en: A GET, then a POST of JSON with an annotation that is not in the file
      ko: GET, 그다음 POST(본문은 JSON, 파일에 없는 어노테이션이 붙음)
      ja: GETの次にPOST(ボディはJSONで、ファイルにないアノテーション付き)
    - en: One POST with the YAML
      ko: POST 1건(본문은 YAML)
      ja: POSTが1件(ボディはYAML)
    - en: One PUT that creates or replaces the Pod
      ko: PUT 1건(없으면 생성, 있으면 교체)
      ja: PUTが1件(なければ作成し、あれば置き換える)
    - en: One PATCH
      ko: PATCH 1건
      ja: PATCHが1件
    right: 1
    why:
      en: >-
        kubectl first sends a GET to check whether the Pod exists.
        The response is 404, so it sends a POST. `kubectl apply --server-side` sends a single PATCH instead.
      ko: >-
        kubectl은 먼저 GET 요청으로 파드가 있는지 확인하고, 404 응답을 받으면 POST 요청을 보냅니다.
        PATCH 요청 1건만 보내는 것은 `kubectl apply --server-side` 명령입니다.
      ja: kubectlはまずGETでPodの有無を確認し、404が返るとPOSTを送ります。PATCHを1件だけ送るのは`kubectl apply --server-side`です。
  type: kubectl apply -f dnsutils.yaml
  goals:
  - text:
      en: Create `dnsutils` with `kubectl apply`
      ko: "`kubectl apply` 명령으로 `dnsutils` 파드 생성"
      ja: "`kubectl apply`で`dnsutils`を作成する"
    cel: >-
      requests.exists(r, r.verb == "GET" && r.name == "dnsutils" && r.code == 404)
      && requests.exists(r, r.verb == "POST" && r.resource == "pods" && r.code == 201)
      && "kubectl.kubernetes.io/last-applied-configuration" in object("pods", "default", "dnsutils").metadata.annotations
    unmet:
      en: "`kubectl apply` has not created the Pod. If you created it with another command, delete it first."
      ko: "`kubectl apply` 명령으로 생성한 파드가 없습니다. 다른 명령으로 생성했다면 먼저 삭제하세요."
      ja: "`kubectl apply`で作成したPodがありません。別のコマンドで作成した場合は、先に削除してください。"
  after:
    en: >-
      `kubectl apply` checks whether the object exists.
      If it does not, kubectl sends it as JSON, with a copy of your manifest in an annotation.
    ko: >-
      `kubectl apply` 명령은 오브젝트가 있는지 먼저 확인합니다.
      없으면 매니페스트의 사본을 어노테이션에 담아 JSON으로 보냅니다.
    ja: "`kubectl apply`は、まずオブジェクトの有無を確認します。存在しなければ、マニフェストのコピーをアノテーションに入れ、JSONで送ります。"
  hints:
  - en: Run the command from the question.
    ko: 질문에 나온 명령을 실행하세요.
    ja: 質問にあるコマンドを実行してください。
  - en: If the Pod exists but the goal is not met, run `kubectl delete pod dnsutils` and try again.
    ko: 파드가 있는데도 목표가 달성되지 않으면 `kubectl delete pod dnsutils` 명령으로 삭제하고 다시 시도하세요.
    ja: Podがあるのに目標が未達成の場合は、`kubectl delete pod dnsutils`で削除してからやり直してください。
  - en: "`kubectl apply -f dnsutils.yaml`"
    ko: "`kubectl apply -f dnsutils.yaml`"
    ja: "`kubectl apply -f dnsutils.yaml`"
# 2: the body of the POST
- text:
    en: >-
      The Overview shows the POST at the `HTTP` *stage*, where kube-apiserver receives it.
      The body is JSON, not YAML. Find the `last-applied-configuration` annotation in it: a copy of your manifest, which kubectl uses at the next apply.
    ko: >-
      ‘개요’ 보기에 kube-apiserver가 POST 요청을 받는 `HTTP` *단계*(stage)가 표시됩니다. 본문은 YAML이 아니라 JSON입니다.
      본문에서 `last-applied-configuration` 어노테이션을 찾아보세요.
      kubectl이 다음에 적용할 때 사용하는 매니페스트의 사본입니다.
    ja: 「概要」ビューに、kube-apiserverがPOSTを受け取る`HTTP`*ステージ*(stage)が表示されています。ボディはYAMLではなくJSONです。その中から`last-applied-configuration`アノテーションを探してください。kubectlが次回の適用時に使う、マニフェストのコピーです。
  stage: {view: overview, stage: http, field: metadata.annotations}
# 3: fields that kube-apiserver adds
- text:
    en: >-
      kube-apiserver adds fields to the Pod before storing it. For example, your manifest does not set `spec.dnsPolicy`.
      Print its stored value in the terminal.
    ko: >-
      kube-apiserver는 파드를 저장하기 전에 필드를 추가합니다. 예를 들어 매니페스트에는 `spec.dnsPolicy` 필드가 없습니다.
      이 필드에 저장된 값을 터미널에 출력해 보세요.
    ja: kube-apiserverは、Podを保存する前にフィールドを追加します。たとえば、マニフェストでは`spec.dnsPolicy`を指定していません。このフィールドに保存された値をターミナルに出力してください。
  stage: {view: overview, stage: default, field: spec.dnsPolicy}
  remember: {seen: 'commands.filter(c, c.output.contains(object("pods", "default", "dnsutils").spec.dnsPolicy)).size()'}
  goals:
  - text:
      en: Print the stored value of `dnsPolicy`
      ko: 저장된 `dnsPolicy` 값 출력
      ja: 保存された`dnsPolicy`の値を出力する
    cel: commands.filter(c, c.output.contains(object("pods", "default", "dnsutils").spec.dnsPolicy)).size() > was.seen
    unmet:
      en: No command has printed it. It is in neither the manifest nor the annotation.
      ko: 아직 이 값을 출력하지 않았습니다. 이 값은 매니페스트에도 어노테이션에도 없습니다.
      ja: この値はまだ出力されていません。マニフェストにもアノテーションにもない値です。
  after:
    en: >-
      kube-apiserver stores more than it receives.
      The `default`, `mutate` and `strategy` stages add fields that the manifest omits.
    ko: >-
      kube-apiserver는 받은 것보다 많은 필드를 저장합니다.
      매니페스트에서 생략한 필드는 `default`, `mutate`, `strategy` 단계에서 추가됩니다.
    ja: kube-apiserverは、受け取ったものより多くのフィールドを保存します。マニフェストで省略したフィールドは、`default`、`mutate`、`strategy`の各ステージで追加されます。
  hints:
  - en: Read the Pod from the cluster, not from the file.
    ko: 파일이 아니라 클러스터에서 파드를 조회하세요.
    ja: ファイルではなく、クラスターからPodを取得してください。
  - en: "`kubectl get` with `-o yaml` prints the whole object."
    ko: "`kubectl get` 명령에 `-o yaml` 플래그를 주면 오브젝트 전체가 출력됩니다."
    ja: "`kubectl get`に`-o yaml`を付けると、オブジェクト全体が出力されます。"
  - en: Run `kubectl get pod dnsutils -o yaml` and look in `spec`.
    ko: "`kubectl get pod dnsutils -o yaml` 명령을 실행하고 `spec` 필드를 확인하세요."
    ja: "`kubectl get pod dnsutils -o yaml`を実行し、`spec`を確認してください。"
# 4: the same file again
- text:
    en: The Pod now exists. Apply the manifest again without changing it.
    ko: 이제 파드가 존재합니다. 매니페스트를 수정하지 말고 다시 적용해 보세요.
    ja: Podはすでに存在します。マニフェストを変更せずに、もう一度適用してください。
  stage: {view: overview}
  predict:
    question:
      en: Which requests does kubectl send for this Pod now?
      ko: 이번에는 kubectl이 이 파드에 대해 어떤 요청을 보낼까요?
      ja: 今度は、kubectlはこのPodについてどのリクエストを送るでしょうか。
    options:
    - {en: The same GET and POST, ko: 처음과 같은 GET과 POST, ja: 最初と同じGETとPOST}
    - {en: Only a GET, ko: GET만, ja: GETだけ}
    - {en: A PUT with the whole Pod, ko: 파드 전체를 담은 PUT, ja: Pod全体を含むPUT}
    - {en: "None, because the file has not changed", ko: 파일이 그대로이므로 보내지 않음, ja: ファイルが同じため何も送らない}
    right: 2
    why:
      en: kubectl compares the manifest with the object that the GET returns. There is no difference, so it sends no write.
      ko: kubectl은 GET 요청으로 받은 오브젝트를 매니페스트와 비교합니다. 차이가 없으므로 쓰기 요청은 보내지 않습니다.
      ja: kubectlは、GETで取得したオブジェクトとマニフェストを比較します。差分がないため、書き込みリクエストは送りません。
  type: kubectl apply -f dnsutils.yaml
  remember: {unchanged: 'commands.filter(c, c.output.contains("pod/dnsutils unchanged")).size()'}
  goals:
  - text:
      en: Apply the unchanged manifest again
      ko: 수정하지 않은 매니페스트 다시 적용
      ja: 変更していないマニフェストを再適用する
    cel: commands.filter(c, c.output.contains("pod/dnsutils unchanged")).size() > was.unchanged
    unmet:
      en: kubectl has not printed `pod/dnsutils unchanged` in this step.
      ko: 아직 `pod/dnsutils unchanged` 메시지가 새로 출력되지 않았습니다.
      ja: このステップでは、`pod/dnsutils unchanged`がまだ出力されていません。
  after:
    en: "`kubectl apply` sends a write only if there is a difference."
    ko: "`kubectl apply` 명령은 차이가 있을 때만 쓰기 요청을 보냅니다."
    ja: "`kubectl apply`は、差分がある場合だけ書き込みリクエストを送ります。"
  hints:
  - en: Use the same file as before.
    ko: 앞에서 적용한 파일을 그대로 사용하세요.
    ja: 先ほど適用したファイルをそのまま使ってください。
  - en: If kubectl prints `configured`, the file had changed. Apply it once more.
    ko: "`configured` 메시지가 출력되면 파일이 수정된 것입니다. 한 번 더 적용하세요."
    ja: "`configured`と出力された場合は、ファイルが変更されています。もう一度適用してください。"
  - en: "`kubectl apply -f dnsutils.yaml`"
    ko: "`kubectl apply -f dnsutils.yaml`"
    ja: "`kubectl apply -f dnsutils.yaml`"
# 5: a change made without the manifest
- text:
    en: >-
      Controllers and other users also change objects, without using your manifest.
      Add an `owner` label to the Pod without editing the file.
    ko: >-
      컨트롤러나 다른 사용자는 매니페스트를 거치지 않고도 오브젝트를 변경합니다.
      파일은 수정하지 말고 파드에 `owner` 레이블을 붙여 보세요.
    ja: コントローラーやほかのユーザーは、マニフェストを使わずにオブジェクトを変更することがあります。ファイルは編集せずに、Podに`owner`ラベルを付けてください。
  stage: {view: bytes, key: /registry/pods/default/dnsutils, field: metadata.labels}
  goals:
  - text:
      en: Add an `owner` label to the Pod, but not to the manifest
      ko: 매니페스트를 거치지 않고 파드에 `owner` 레이블 추가
      ja: マニフェストを使わずにPodに`owner`ラベルを付ける
    cel: >-
      "owner" in object("pods", "default", "dnsutils").metadata.labels
      && !object("pods", "default", "dnsutils").metadata.annotations["kubectl.kubernetes.io/last-applied-configuration"].contains("owner")
    unmet:
      en: The Pod has no `owner` label, or the label came from the manifest.
      ko: 파드에 `owner` 레이블이 없거나, 매니페스트로 추가한 레이블입니다.
      ja: Podに`owner`ラベルがないか、マニフェストから追加されています。
  after:
    en: The label is on the Pod, but not in the `last-applied-configuration` annotation.
    ko: 레이블은 파드에 추가되었지만 `last-applied-configuration` 어노테이션에는 없습니다.
    ja: ラベルはPodに付きましたが、`last-applied-configuration`アノテーションには含まれていません。
  hints:
  - en: kubectl has a command for labels.
    ko: kubectl에는 레이블을 다루는 명령이 있습니다.
    ja: kubectlには、ラベルを扱うコマンドがあります。
  - en: "`kubectl label` takes a resource, a name and a label such as `owner=me`."
    ko: "`kubectl label` 명령에는 리소스, 이름, `owner=me` 같은 레이블을 지정합니다."
    ja: "`kubectl label`には、リソース、名前、`owner=me`のようなラベルを指定します。"
  - en: "`kubectl label pod dnsutils owner=me`"
    ko: "`kubectl label pod dnsutils owner=me`"
    ja: "`kubectl label pod dnsutils owner=me`"
# 6: the three-way merge
- text:
    en: "Remove the line `tier: test` from `dnsutils.yaml`, then save and apply the file."
    ko: "`dnsutils.yaml` 파일에서 `tier: test` 줄을 삭제하고, 저장한 다음 적용해 보세요."
    ja: "`dnsutils.yaml`から`tier: test`の行を削除し、保存してから適用してください。"
  stage: {view: overview, stage: http, open: ~/dnsutils.yaml}
  predict:
    question:
      en: Which labels will the Pod have?
      ko: 적용한 뒤 파드에는 어떤 레이블이 남을까요?
      ja: 適用後、Podにはどのラベルが残るでしょうか。
    options:
    - {en: "`app`, as in the file", ko: "파일에 있는 `app`", ja: "ファイルにある`app`"}
    - {en: "`app` and `owner`", ko: "`app`, `owner`", ja: "`app`と`owner`"}
    - {en: "`app`, `tier` and `owner`", ko: "`app`, `tier`, `owner`", ja: "`app`と`tier`と`owner`"}
    right: 2
    why:
      en: >-
        `tier` is in the annotation but no longer in the manifest, so kubectl removes it.
        `owner` is in neither, so kubectl keeps it.
      ko: >-
        `tier` 레이블은 어노테이션에는 있고 매니페스트에는 없으므로 kubectl이 삭제합니다.
        `owner` 레이블은 어느 쪽에도 없으므로 그대로 둡니다.
      ja: "`tier`はアノテーションにあってマニフェストにないため、kubectlが削除します。`owner`はどちらにもないため、そのまま残ります。"
  goals:
  - text:
      en: Apply the edited manifest to the same Pod
      ko: 수정한 매니페스트를 같은 파드에 적용
      ja: 編集したマニフェストを同じPodに適用する
    cel: >-
      "owner" in object("pods", "default", "dnsutils").metadata.labels
      && !object("pods", "default", "dnsutils").metadata.annotations["kubectl.kubernetes.io/last-applied-configuration"].contains("tier")
    unmet:
      en: The annotation still contains `tier`, or the Pod was recreated and lost its `owner` label.
      ko: 어노테이션에 `tier` 레이블이 남아 있거나, 파드가 다시 생성되어 `owner` 레이블이 사라졌습니다.
      ja: アノテーションに`tier`が残っているか、Podが再作成されて`owner`ラベルが失われています。
  after:
    en: >-
      `kubectl apply` compares the last applied manifest, the new manifest and the live object.
      It sends only the difference, as a PATCH.
    ko: >-
      `kubectl apply` 명령은 마지막으로 적용한 매니페스트, 새 매니페스트, 현재 오브젝트를 비교합니다.
      그리고 차이만 PATCH 요청으로 보냅니다.
    ja: "`kubectl apply`は、前回適用したマニフェスト、新しいマニフェスト、現在のオブジェクトを比較し、差分だけをPATCHで送ります。"
  hints:
  - en: Remove the label by editing the manifest, not with `kubectl label`.
    ko: "`kubectl label` 명령을 사용하지 말고 매니페스트에서 레이블을 삭제하세요."
    ja: "`kubectl label`は使わず、マニフェストを編集してラベルを削除してください。"
  - en: Edit the file in the Editor, or delete the line with `sed`.
    ko: 편집기에서 파일을 수정하거나 `sed` 명령으로 줄을 삭제하세요.
    ja: エディターでファイルを編集するか、`sed`で行を削除してください。
  - en: "`sed -i /tier:/d dnsutils.yaml`, then `kubectl apply -f dnsutils.yaml`"
    ko: "`sed -i /tier:/d dnsutils.yaml`, 그다음 `kubectl apply -f dnsutils.yaml`"
    ja: "`sed -i /tier:/d dnsutils.yaml`、続けて`kubectl apply -f dnsutils.yaml`"
solution:
- - answer: 1
  - kubectl apply -f dnsutils.yaml
- - continue
- - kubectl get pod dnsutils -o yaml
- - answer: 2
  - kubectl apply -f dnsutils.yaml
- - kubectl label pod dnsutils owner=me
- - answer: 2
  - sed -i /tier:/d dnsutils.yaml
  - kubectl apply -f dnsutils.yaml
also:
# apply from standard input, read the value from etcd, patch instead of label, edit the file
- - answer: 2
  - cat dnsutils.yaml | kubectl apply -f -
  - continue
  - etcdctl get /registry/pods/default/dnsutils --print-value-only | strings | grep Cluster
  - answer: 1
  - kubectl apply -f .
  - "kubectl patch pod dnsutils -p 'metadata: {labels: {owner: me}}'"
  - answer: 3
  - file: ~/dnsutils.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: dnsutils
        labels:
          app: dnsutils
      spec:
        containers:
        - name: dnsutils
          image: registry.k8s.io/e2e-test-images/agnhost:2.39
          command: ["sleep", "3600"]
  - kubectl apply -f dnsutils.yaml
refused:
# create also sends a POST, but no GET and no annotation
- moves:
  - answer: 2
  - kubectl create -f dnsutils.yaml
  step: 1
  goal: 1
# the annotation is not the stored Pod
- moves:
  - answer: 1
  - kubectl apply -f dnsutils.yaml
  - continue
  - kubectl apply view-last-applied pod dnsutils
  - cat dnsutils.yaml
  step: 3
  goal: 1
# the label is added through the manifest
- moves:
  - answer: 1
  - kubectl apply -f dnsutils.yaml
  - continue
  - kubectl get pod dnsutils -o yaml
  - answer: 2
  - kubectl apply -f dnsutils.yaml
  - "sed -i 's/tier: test/owner: me/' dnsutils.yaml"
  - kubectl apply -f dnsutils.yaml
  step: 5
  goal: 1
# recreating the Pod loses the owner label
- moves:
  - answer: 1
  - kubectl apply -f dnsutils.yaml
  - continue
  - kubectl get pod dnsutils -o yaml
  - answer: 2
  - kubectl apply -f dnsutils.yaml
  - kubectl label pod dnsutils owner=me
  - answer: 1
  - sed -i /tier:/d dnsutils.yaml
  - kubectl replace --force -f dnsutils.yaml
  step: 6
  goal: 1
# the label is removed without the manifest, so the next apply would restore it
- moves:
  - answer: 1
  - kubectl apply -f dnsutils.yaml
  - continue
  - kubectl get pod dnsutils -o yaml
  - answer: 2
  - kubectl apply -f dnsutils.yaml
  - kubectl label pod dnsutils owner=me
  - answer: 3
  - kubectl label pod dnsutils tier-
  step: 6
  goal: 1
