format: 1
id: apply
title: {en: What kubectl apply does, ko: kubectl apply 명령이 하는 일, ja: kubectl applyが行うこと}
track: storage
minutes: 7
question:
  en: Does etcd store exactly what you wrote in your file?
  ko: 파일에 쓴 내용이 그대로 etcd에 저장될까요?
  ja: ファイルに書いた内容は、そのままetcdに保存されるでしょうか。
expressions:
  labels: object("pods", "default", "web").metadata.labels
  copy: object("pods", "default", "web").metadata.annotations["kubectl.kubernetes.io/last-applied-configuration"]
  # For each revision of the Pod, whether `tier` is among its labels, and in kubectl's copy.
  tiers: >-
    history("/registry/pods/default/web").map(v,
    {"revision": v.mod_revision, "label": v.text.contains("\u0004tier\u0012"), "copy": v.text.contains('"tier":')})
  calls: new_requests.filter(r, r.resource == "pods")
  read: >-
    (new_requests.exists(r, r.resource == "pods" && r.verb == "GET" && r.code == 200)
    || new_etcd_requests.exists(r, "/registry/pods/default/web" in r.keys))
world: {members: 1, nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
files:
  ~/pod.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: web
      labels:
        app: web
        tier: test
    spec:
      containers:
      - name: web
        image: nginx:1.29
setup:
- kubectl create serviceaccount default
steps:
- title: {en: "How does a Pod get into etcd?", ko: "파드는 어떻게 etcd까지 갈까요?", ja: Podがetcdに届くまで}
  text:
    en: kubectl sends a request to kube-apiserver, the program through which all objects are read and written. Each numbered box is one *phase* of handling that request.
    ko: kubectl은 kube-apiserver에 요청을 보냅니다. 모든 오브젝트의 읽기와 쓰기는 이 프로그램을 거칩니다. 번호가 붙은 상자는 요청을 처리하는 각 *단계*입니다.
    ja: kubectlは、kube-apiserverにリクエストを送ります。オブジェクトの読み書きは、すべてこのプログラムを通ります。番号付きのボックスは、リクエストを処理する各*フェーズ*です。
  stage: {view: overview, open: ~/pod.yaml}
  actions:
  - run: kubectl apply -f pod.yaml
    cel: '"kubectl.kubernetes.io/last-applied-configuration" in object("pods", "default", "web").metadata.annotations'
  - step: key
    text:
      en: Follow the request until the Pod has a key
      ko: 파드의 키가 정해질 때까지 요청을 따라가세요
      ja: Podのキーが決まるまで、リクエストを追ってください
  - find: {phase: store}
    text:
      en: Select the phase in which the write gets its revision
      ko: 이 쓰기가 리비전을 받는 단계를 선택하세요
      ja: この書き込みにリビジョンが付くフェーズを選択してください
    hints:
    - en: Revisions are counted by etcd, in its last phase.
      ko: 리비전은 etcd가 마지막 단계에서 매깁니다.
      ja: リビジョンは、etcdが最後のフェーズで付けます。
    wrong:
    - find: {phase: key}
      why:
        en: There kube-apiserver chooses the key. etcd has not seen the write yet.
        ko: kube-apiserver가 키를 정하는 단계입니다. 쓰기는 아직 etcd에 도착하지 않았습니다.
        ja: そこでは、kube-apiserverがキーを決めます。書き込みは、まだetcdに届いていません。
    - find: {phase: replicate}
      why:
        en: There etcd adds the write to its log. That number is a position in the log, not a revision.
        ko: etcd가 쓰기를 로그에 기록하는 단계입니다. 그 번호는 로그에서의 위치이며 리비전이 아닙니다.
        ja: そこでは、etcdが書き込みをログに記録します。その番号はログ内の位置で、リビジョンではありません。
    - find: {phase: respond}
      why:
        en: The response only reports the revision, which the write already has.
        ko: 응답은 이미 정해진 리비전을 알려 줄 뿐입니다.
        ja: 応答は、すでに決まったリビジョンを伝えるだけです。
  keep:
  - &stored
    text: {en: The Pod `web` stays stored, ko: "`web` 파드가 저장되어 있음", ja: Pod `web`が保存されている}
    cel: >-
      !changes.exists(c, c.key == "/registry/pods/default/web" && c.type == "delete")
      && (key("/registry/pods/default/web") == null || readable("/registry/pods/default/web"))
    lost:
      en: The Pod that this lesson follows has been deleted or damaged.
      ko: 이 실습에서 살펴보던 파드가 삭제되었거나 손상되었습니다.
      ja: このレッスンで追っているPodが、削除されたか壊れました。
  - &applied
    text:
      en: The Pod comes from `kubectl apply`, with the labels `app` and `tier`
      ko: 파드가 `app`, `tier` 레이블과 함께 `kubectl apply` 명령으로 생성됨
      ja: Podが、ラベル`app`と`tier`付きで`kubectl apply`から作られている
    cel: >-
      !readable("/registry/pods/default/web")
      || ["app", "tier"].all(l, l in <<labels>> && <<copy>>.contains('"' + l + '":')) && !<<copy>>.contains('"owner":')
    lost:
      en: The Pod was not created with `kubectl apply`, or its labels are no longer those of the original `pod.yaml`.
      ko: 파드를 `kubectl apply` 명령으로 생성하지 않았거나, 레이블이 원래의 `pod.yaml` 파일과 달라졌습니다.
      ja: Podが`kubectl apply`で作成されていないか、ラベルが元の`pod.yaml`と違います。
  after:
    en: >-
      kubectl never talks to etcd.
      kube-apiserver chose the key and made the bytes, and etcd stored them at revision {key("/registry/pods/default/web").create_revision}.
      kubectl shows that number as `resourceVersion`. Later lessons explain the other boxes.
    ko: kubectl은 etcd와 직접 통신하지 않습니다. kube-apiserver가 키를 정하고 바이트를 만들었으며, etcd가 이를 리비전 {key("/registry/pods/default/web").create_revision}에 저장했습니다. kubectl은 이 번호를 `resourceVersion` 필드로 보여 줍니다. 다른 상자는 이후 실습에서 다룹니다.
    ja: kubectlは、etcdと直接通信しません。kube-apiserverがキーを決めてバイト列を作り、etcdがそれをリビジョン{key("/registry/pods/default/web").create_revision}で保存しました。kubectlは、この番号を`resourceVersion`として表示します。ほかのボックスは、後のレッスンで扱います。
- title: {en: "What is added to your file?", ko: "파일 내용에 무엇이 더해질까요?", ja: ファイルの内容に加わるもの}
  text:
    en: Your file sets only a few fields, such as the name. The stored Pod has many more.
    ko: 파일에는 이름 등 몇 개의 필드만 있습니다. 저장된 파드에는 필드가 훨씬 많습니다.
    ja: ファイルで指定したフィールドは、名前など数個だけです。保存されたPodには、もっと多くのフィールドがあります。
  stage: {view: overview, phase: request}
  actions:
  - find: {phase: admission}
    text:
      en: Select the phase in which the Pod gains them
      ko: 파드에 필드가 늘어나는 단계를 선택하세요
      ja: Podのフィールドが増えるフェーズを選択してください
    hints:
    - en: The small line in each box says what happened there.
      ko: 각 상자의 작은 글씨가 그 단계에서 일어난 일입니다.
      ja: 各ボックスの小さな文字が、そこで起きたことを示しています。
    wrong:
    - find: {phase: request}
      why:
        en: That is the Pod as kubectl sent it. kube-apiserver has added nothing yet.
        ko: kubectl이 보낸 그대로의 파드입니다. kube-apiserver는 아직 아무것도 추가하지 않았습니다.
        ja: それは、kubectlが送ったままのPodです。kube-apiserverは、まだ何も加えていません。
    - find: [{phase: encode}, {phase: store}]
      why:
        en: By then the Pod has its fields. They are only turned into bytes and stored.
        ko: 그때는 필드가 이미 채워져 있습니다. 바이트로 바꿔 저장할 뿐입니다.
        ja: その時点で、フィールドはすでにそろっています。バイト列にして保存するだけです。
  keep: [*stored, *applied]
  after:
    en: In *admission*, kube-apiserver fills in what you left out, and checks the result. The lines with `+` were not in your file.
    ko: "*어드미션* 단계에서 kube-apiserver는 생략된 필드를 채우고 그 결과를 검사합니다. `+` 표시가 있는 줄은 파일에 없던 내용입니다."
    ja: "*アドミッション*では、kube-apiserverが省略されたフィールドを補い、その結果を検査します。`+`の行は、ファイルになかった内容です。"
- title: {en: "What if you apply it again?", ko: "한 번 더 적용하면 어떻게 될까요?", ja: もう一度適用すると}
  text:
    en: The Pod exists now, and `pod.yaml` is the same as before.
    ko: 이제 파드가 있고, `pod.yaml` 파일은 그대로입니다.
    ja: Podはすでに存在し、`pod.yaml`は先ほどのままです。
  stage: {view: overview, phase: client}
  predict:
    question:
      en: Will etcd get a new revision of the Pod?
      ko: etcd에 파드의 새 리비전이 생길까요?
      ja: etcdに、Podの新しいリビジョンは作られるでしょうか。
    options:
    - {en: "No, kubectl only reads it", ko: 읽기만 하므로 생기지 않음, ja: kubectlは読み込むだけで、作られない}
    - {en: "No, kubectl reports an error", ko: 오류가 나서 생기지 않음, ja: エラーになり、作られない}
    - {en: "Yes, every apply is a write", ko: 적용할 때마다 생김, ja: 適用するたびに作られる}
    right: 1
    why:
      en: kubectl first reads the stored Pod, with a request called GET, and compares it with your file.
      ko: kubectl은 먼저 GET이라는 요청으로 저장된 파드를 읽어 파일과 비교합니다.
      ja: kubectlは、まずGETというリクエストで保存済みのPodを読み込み、ファイルと比較します。
  actions:
  # The request is the same as that of `kubectl get`, so only the command shows that it was an apply.
  - goal: >-
      <<calls>>[size(<<calls>>) - 1].verb == "GET" && <<calls>>[size(<<calls>>) - 1].code == 200
      && [new_commands[size(new_commands) - 1]].all(c, c.status == 0 && !c.line.contains("--dry-run")
      && c.line.matches("(^|[|;&]) *kubectl .*apply .*-f") && c.output.contains("web") && !c.output.contains("configured"))
    text:
      en: Type the command that applies `pod.yaml` into the terminal, and press Enter
      ko: "`pod.yaml` 파일을 적용하는 명령을 터미널에 입력하고 Enter 키를 누르세요"
      ja: "`pod.yaml`を適用するコマンドをターミナルに入力し、Enterキーを押してください"
    unmet:
      en: kubectl must print `unchanged`. If it prints `configured`, the file had changed, so apply it once more.
      ko: kubectl이 `unchanged`라고 출력해야 합니다. `configured`라고 나오면 파일이 바뀐 것이므로 한 번 더 적용하세요.
      ja: kubectlが`unchanged`と表示すれば成功です。`configured`と出た場合はファイルが変わっているので、もう一度適用してください。
    hints:
    - {en: It is the command that created the Pod., ko: 파드를 생성할 때 쓴 명령입니다., ja: Podを作成したときのコマンドです。}
    - en: In the terminal, the ↑ key brings back earlier commands.
      ko: 터미널에서 ↑ 키를 누르면 이전 명령이 나옵니다.
      ja: ターミナルで↑キーを押すと、以前のコマンドが出ます。
    solution: [kubectl apply -f pod.yaml]
  keep: [*stored, *applied]
  evidence: {phase: client}
  after:
    en: It found nothing to change, so the Pod stays at revision {key("/registry/pods/default/web").mod_revision}. etcd's counter can be higher, because other keys are written too.
    ko: 바꿀 것이 없어서 파드는 리비전 {key("/registry/pods/default/web").mod_revision} 그대로입니다. 다른 키에도 쓰기가 일어나므로 etcd의 카운터는 더 클 수 있습니다.
    ja: 変更する点がなかったため、Podはリビジョン{key("/registry/pods/default/web").mod_revision}のままです。ほかのキーにも書き込みがあるため、etcdのカウンターは先に進むことがあります。
- title: {en: "What does kubectl remember?", ko: "kubectl은 무엇을 기억할까요?", ja: kubectlが覚えていること}
  text:
    en: "`kubectl apply` saves a copy of your file inside the Pod, in an annotation: a note that is attached to an object."
    ko: "`kubectl apply` 명령은 파일의 사본을 파드의 어노테이션에 저장합니다. 어노테이션은 오브젝트에 붙이는 메모입니다."
    ja: "`kubectl apply`は、ファイルのコピーをPodのアノテーションに保存します。アノテーションは、オブジェクトに付けるメモです。"
  stage: {view: keys, key: /registry/pods/default/web}
  actions:
  - run: kubectl label pod web owner=me
    text:
      en: "Without using the file, give the Pod a label: a tag with a name and a value"
      ko: 파일을 거치지 않고 파드에 레이블(이름과 값으로 된 꼬리표)을 붙이세요
      ja: ファイルを使わずに、Podにラベル(名前と値からなる目印)を付けてください
    cel: '"owner" in <<labels>>'
  - run: kubectl apply view-last-applied pod web
    text:
      en: Print the copy, and look at its labels
      ko: 사본을 출력해 레이블을 확인하세요
      ja: コピーを出力して、ラベルを確認してください
    cel: <<read>> && new_commands.exists(c, c.output.contains("apiVersion") && c.output.contains("tier"))
  keep:
  - *stored
  - *applied
  claims:
  - '"owner" in <<labels>> && !<<copy>>.contains("owner")'
  evidence: {output: tier}
  after:
    en: The Pod has gained `owner`, but the copy has only the labels from your file.
    ko: 파드에는 `owner` 레이블이 생겼지만, 사본에는 파일에 있던 레이블만 있습니다.
    ja: Podには`owner`が付きましたが、コピーにあるのはファイルに書いたラベルだけです。
- title: {en: "What does apply remove?", ko: "apply 명령은 무엇을 지울까요?", ja: applyが削除するもの}
  text:
    en: The Pod has the labels `app`, `tier` and `owner`. You now leave only `app` in the file.
    ko: 파드에는 `app`, `tier`, `owner` 레이블이 있습니다. 이제 파일에는 `app` 레이블만 남깁니다.
    ja: Podには`app`、`tier`、`owner`のラベルがあります。今度は、ファイルに`app`だけを残します。
  stage: {view: overview, phase: client, open: ~/pod.yaml}
  remember:
    revision: key("/registry/pods/default/web").mod_revision
  predict:
    question:
      en: Which of the three will the Pod keep?
      ko: 셋 중 어떤 레이블이 파드에 남을까요?
      ja: 3個のうち、Podに残るのはどれでしょうか。
    options:
    - {en: Only `app`, ko: "`app`만", ja: "`app`だけ"}
    - {en: "`app` and `owner`", ko: "`app`, `owner`", ja: "`app`と`owner`"}
    - {en: All three, ko: 3개 모두, ja: 3個とも}
    right: 2
    why:
      en: "`tier` was in the copy and has left the file, so kubectl removed it. `owner` was in neither."
      ko: "`tier` 레이블은 사본에 있는데 파일에서 빠졌으므로 kubectl이 지웠습니다. `owner` 레이블은 어느 쪽에도 없었습니다."
      ja: "`tier`はコピーにあってファイルから消えたため、kubectlが削除しました。`owner`はどちらにもありませんでした。"
  actions:
  - goal: '!<<copy>>.contains("\"tier\":")'
    text:
      en: In the `pod.yaml` tab, delete the line with `tier` and press Save. Then apply the file in the terminal.
      ko: "`pod.yaml` 탭에서 `tier` 줄을 지우고 ‘저장’을 누르세요. 그런 다음 터미널에서 파일을 적용하세요."
      ja: "`pod.yaml`タブで`tier`の行を削除し、「保存」を押してください。その後、ターミナルでファイルを適用してください。"
    unmet:
      en: The file that was last applied still has `tier`.
      ko: 마지막으로 적용한 파일에 아직 `tier` 레이블이 있습니다.
      ja: 最後に適用したファイルには、まだ`tier`があります。
    hints:
    - en: Saving changes only the file. `kubectl apply -f pod.yaml` sends it to the cluster.
      ko: 저장하면 파일만 바뀝니다. `kubectl apply -f pod.yaml` 명령으로 클러스터에 보내세요.
      ja: 保存で変わるのはファイルだけです。`kubectl apply -f pod.yaml`でクラスターに送ってください。
    solution: [sed -i /tier/d pod.yaml, kubectl apply -f pod.yaml]
  keep:
  - *stored
  - text:
      en: Only `tier` changes, and only through the file
      ko: "`tier` 레이블만, 파일을 통해서만 바뀜"
      ja: "`tier`だけが、ファイルを通してのみ変わる"
    cel: >-
      !readable("/registry/pods/default/web")
      || "app" in <<labels>> && "owner" in <<labels>> && !<<copy>>.contains('"owner":')
      && ("tier" in <<labels>>) == <<copy>>.contains('"tier":')
      && <<tiers>>.all(t, t.revision <= was.revision || t.label == t.copy)
      && [<<tiers>>.filter(t, t.copy)].all(before, before == [] || before[size(before) - 1].label)
    lost:
      en: The labels have been changed in another way, so the result would not show what apply removes.
      ko: 레이블이 다른 방법으로 바뀌어서, 적용할 때 무엇이 지워지는지 확인할 수 없습니다.
      ja: ラベルが別の方法で変更されたため、applyが何を削除するかを確認できません。
  claims:
  - '"app" in <<labels>> && "owner" in <<labels>> && !("tier" in <<labels>>)'
  evidence: {phase: client}
  after:
    en: "`owner` is still there. Apply leaves alone the fields that were never in your file."
    ko: "`owner` 레이블은 그대로 있습니다. 파일에 쓴 적이 없는 필드는 적용해도 남습니다."
    ja: "`owner`は残っています。ファイルに書いたことのないフィールドは、適用してもそのままです。"
also:
- {step: 3, moves: [cat pod.yaml | kubectl apply -o yaml --filename -]}
- {step: 4, moves: [kubectl label pod/web owner=you, kubectl get pod web -o yaml]}
- {step: 5, moves: [sed -i /tier/d pod.yaml, kubectl apply -f pod.yaml, kubectl describe pod web]}
refused:
- {step: 1, keep: 2, moves: [kubectl create -f pod.yaml]}
- {step: 3, goal: 1, moves: [kubectl get pod web, echo kubectl apply -f pod.yaml pod/web unchanged]}
- {step: 5, keep: 2, moves: [kubectl label pod web tier-]}
# Applying the edited file afterwards does not make apply the cause.
- {step: 5, keep: 2, moves: [kubectl label pod web tier- && sed -i /tier/d pod.yaml && kubectl apply -f pod.yaml, kubectl get pod web --show-labels]}
