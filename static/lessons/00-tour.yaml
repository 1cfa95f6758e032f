format: 1
id: tour
title: {en: The 3-minute tour, ko: 3분 둘러보기, ja: 3分のツアー}
track: tour
minutes: 3
question:
  en: Where does an object go after kubectl apply?
  ko: kubectl apply 명령으로 만든 오브젝트는 어디에 저장될까요?
  ja: kubectl applyで作ったオブジェクトは、どこに保存されるでしょうか。
expressions:
  color: object("configmaps", "default", "hello").data.color
  next: '(was.color == "blue" ? "green" : "blue")'
  # The revisions that have the color from the start of step 3.
  old: >-
    history("/registry/configmaps/default/hello").filter(v, v.mod_revision == was.revision || v.text.split("color\u0012")
    .exists(s, s != "" && s.substring(1).startsWith(was.color) && !s.substring(1 + size(was.color)).matches("^[ -~]")))
    .map(v, v.mod_revision)
  revisions: history("/registry/configmaps/default/hello").map(v, v.mod_revision)
world: {members: 1, nodes: 1, apiserver_flags: --etcd-compaction-interval=0}
files:
  ~/hello.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: hello
    data:
      color: red
  ~/web.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 1
      selector:
        matchLabels: {app: web}
      template:
        metadata:
          labels: {app: web}
        spec:
          containers:
          - name: web
            image: nginx:1.29
steps:
- title: {en: Where does an object go?, ko: 오브젝트는 어디로 갈까요?, ja: オブジェクトの行き先}
  text:
    en: >-
      kubectl sends each object that you apply to *kube-apiserver*, the Kubernetes API server. That program keeps it in etcd: a database that stores each value under a name, its *key*.


      `hello.yaml` describes a ConfigMap: an object that holds settings, here one color.
    ko: >-
      kubectl은 적용할 오브젝트를 쿠버네티스의 API 서버인 *kube-apiserver*에 보내고, kube-apiserver가 이를 etcd에 보관합니다. etcd는 값에 이름을 붙여 저장하는 데이터베이스이고, 그 이름을 *키*(key)라고 합니다.


      `hello.yaml` 파일에는 설정을 담는 오브젝트인 컨피그맵이 들어 있습니다. 설정은 색 하나입니다.
    ja: >-
      kubectlは、適用するオブジェクトをKubernetesのAPIサーバーである*kube-apiserver*に送り、kube-apiserverがそれをetcdに保管します。etcdは値に名前を付けて保存するデータベースで、この名前を*キー*(key)と呼びます。


      `hello.yaml`には、設定を保持するオブジェクトであるConfigMapが書かれています。設定は色が1つだけです。
  stage: {view: keys, open: ~/hello.yaml}
  actions:
  - run: kubectl apply -f hello.yaml
    cel: readable("/registry/configmaps/default/hello")
  - find: {key: /registry/configmaps/default/hello}
    text:
      en: Select its key, in the folders of the list. The ConfigMap is named `hello`, and is filed under `default`.
      ko: 목록의 폴더를 열어 이 컨피그맵의 키를 선택하세요. 이름은 `hello`이고 `default` 아래에 있습니다.
      ja: 一覧のフォルダーを開き、そのキーを選択してください。ConfigMapの名前は`hello`で、`default`の下にあります。
    hints:
    - en: Open `configmaps/`, and then `default/`.
      ko: "`configmaps/` 그룹을 열고 `default/` 그룹을 여세요."
      ja: "`configmaps/`を開き、次に`default/`を開いてください。"
    wrong:
    - find: {key: /registry/configmaps/default/kube-root-ca.crt}
      why:
        en: That is another ConfigMap, which Kubernetes created. A key ends with its object's name.
        ko: 쿠버네티스가 만든 다른 컨피그맵입니다. 키는 오브젝트의 이름으로 끝납니다.
        ja: それは、Kubernetesが作成した別のConfigMapです。キーの末尾は、オブジェクトの名前です。
  keep:
  - &stored
    text: {en: "`hello` stays stored, with a color", ko: "`hello` 컨피그맵과 색 설정이 유지됨", ja: "`hello`と色の設定が残っている"}
    cel: >-
      history("/registry/configmaps/default/hello") == []
      || readable("/registry/configmaps/default/hello") && <<color>> != ""
    lost:
      en: "`hello` has been deleted or damaged, or has no `color`."
      ko: "`hello` 컨피그맵이 삭제 또는 손상되었거나 `color` 설정이 없습니다."
      ja: "`hello`が削除されたか、壊れたか、`color`がありません。"
  after:
    en: kube-apiserver chose the key `/registry/configmaps/default/hello`. Between the object's type and its name is its namespace, a named set of objects.
    ko: kube-apiserver가 정한 키는 `/registry/configmaps/default/hello`입니다. 오브젝트의 종류와 이름 사이에는 오브젝트의 묶음인 네임스페이스가 들어갑니다.
    ja: kube-apiserverが決めたキーは`/registry/configmaps/default/hello`です。種類と名前の間にあるのは、オブジェクトのまとまりである名前空間です。
- title: {en: What is stored under the key?, ko: 키에는 무엇이 저장될까요?, ja: キーに保存されるもの}
  text:
    en: >-
      Not your YAML, but {key("/registry/configmaps/default/hello").size} bytes in a compact format.
      Each row stands for a few of them, and says what they mean.
    ko: >-
      YAML이 아니라 간결한 형식의 {key("/registry/configmaps/default/hello").size}바이트가 저장됩니다.
      각 행은 그중 일부와 그 의미를 보여 줍니다.
    ja: >-
      保存されるのはYAMLではなく、コンパクトな形式の{key("/registry/configmaps/default/hello").size}バイトです。各行は、その一部と意味を示します。
  stage: {view: bytes, key: /registry/configmaps/default/hello}
  actions:
  - find: {field: data.color}
    text:
      en: Select the row that has your setting `color`
      ko: "`color` 설정이 있는 행을 선택하세요"
      ja: 設定`color`がある行を選択してください
    hints:
    - en: Your own values are underlined in color.
      ko: 직접 쓴 값에는 색깔 밑줄이 그어져 있습니다.
      ja: 自分で書いた値には、色付きの下線があります。
    wrong:
    - &copy
      find: {field: metadata.annotations}
      why:
        en: That is a copy of your whole file, which kubectl attached. It is not the setting itself.
        ko: kubectl이 덧붙인 파일 전체의 사본입니다. 설정 자체는 아닙니다.
        ja: それは、kubectlが付けたファイル全体のコピーです。設定そのものではありません。
    - find: {field: metadata}
      why:
        en: That is metadata, such as the name. It describes the object, and is not one of its settings.
        ko: 이름처럼 오브젝트를 설명하는 메타데이터입니다. 설정이 아닙니다.
        ja: それは、名前などオブジェクトを説明するメタデータです。設定ではありません。
  keep: [*stored]
  after:
    en: These bytes say `color` and `{<<color>>}`. Most of the others are bookkeeping that Kubernetes added.
    ko: 이 바이트가 `color`, `{<<color>>}`입니다. 나머지는 대부분 쿠버네티스가 추가한 관리 정보입니다.
    ja: このバイト列が`color`と`{<<color>>}`です。残りの大半は、Kubernetesが追加した管理情報です。
- title: {en: What happens to the old value?, ko: 이전 값은 어떻게 될까요?, ja: 古い値の行方}
  text:
    en: etcd numbers all its writes with one counter. The number of a write is its *revision*.
    ko: etcd는 모든 쓰기에 카운터 하나로 번호를 매깁니다. 이 번호가 그 쓰기의 *리비전*(revision)입니다.
    ja: etcdは、すべての書き込みに1つのカウンターで番号を付けます。この番号が、その書き込みの*リビジョン*(revision)です。
  stage: {view: keys, key: /registry/configmaps/default/hello}
  remember:
    color: <<color>>
    revision: key("/registry/configmaps/default/hello").mod_revision
  predict:
    question:
      en: You change `{was.color}` to `{string(<<next>>)}`. Does etcd still have `{was.color}`?
      ko: "`{was.color}` 값을 `{string(<<next>>)}` 값으로 바꿉니다. etcd에 `{was.color}` 값이 남아 있을까요?"
      ja: "`{was.color}`を`{string(<<next>>)}`に変更します。etcdに`{was.color}`は残るでしょうか。"
    options:
    - {en: "No, it is overwritten", ko: 덮어써서 사라짐, ja: 上書きされて消える}
    - {en: "Yes, at the earlier revision", ko: 이전 리비전에 남음, ja: 前のリビジョンに残る}
    right: 2
    why:
      en: A write adds a revision of the key. The older ones stay until they are cleaned up.
      ko: 쓰기는 키에 리비전을 추가합니다. 이전 리비전은 정리될 때까지 남습니다.
      ja: 書き込みは、キーにリビジョンを追加します。古いリビジョンは、整理されるまで残ります。
  actions:
  - run: sed -i s/{was.color}/{string(<<next>>)}/ hello.yaml && kubectl apply -f hello.yaml
    text:
      en: Replace the word in the file with the tool `sed`, and apply the file again
      ko: 편집 도구인 `sed` 명령으로 파일의 단어를 바꾸고 다시 적용하세요
      ja: 編集ツール`sed`でファイルの単語を置き換えて、もう一度適用してください
    cel: <<color>> != was.color
  - find: {field: data.color}
    text:
      en: The two revisions are now compared. Select a line in which the setting `color` changed.
      ko: 두 리비전의 비교가 표시됩니다. `color` 설정이 바뀐 줄을 선택하세요.
      ja: 2つのリビジョンの比較が表示されます。設定`color`が変わった行を選択してください。
    hints:
    - en: It starts with a plus or a minus sign.
      ko: 더하기나 빼기 기호로 시작하는 줄입니다.
      ja: プラスかマイナスの記号で始まる行です。
    wrong: [*copy]
  - find:
    - {key: /registry/configmaps/default/hello, revision: '{was.revision}'}
    - {key: /registry/configmaps/default/hello, revision: '{string(<<old>>[0])}'}
    - {key: /registry/configmaps/default/hello, revision: '{string(<<old>>[1 % size(<<old>>)])}'}
    - {key: /registry/configmaps/default/hello, revision: '{string(<<old>>[2 % size(<<old>>)])}'}
    - {key: /registry/configmaps/default/hello, revision: '{string(<<old>>[3 % size(<<old>>)])}'}
    - {key: /registry/configmaps/default/hello, revision: '{string(<<old>>[4 % size(<<old>>)])}'}
    - {key: /registry/configmaps/default/hello, revision: '{string(<<old>>[5 % size(<<old>>)])}'}
    text:
      en: Select a version of `hello` that still has the old color, `{was.color}`
      ko: 이전 색인 `{was.color}` 값이 남아 있는 `hello` 버전을 선택하세요
      ja: 元の色`{was.color}`が残っている`hello`のバージョンを選択してください
    unmet:
      en: Go through the versions until `color` is `{was.color}`.
      ko: "`color` 값이 `{was.color}`인 버전이 나올 때까지 하나씩 살펴보세요."
      ja: "`color`が`{was.color}`になっているバージョンを、順に探してください。"
    hints:
    - en: Look at revision {was.revision}.
      ko: 리비전 {was.revision}의 값을 보세요.
      ja: リビジョン{was.revision}を見てください。
    wrong:
    - find: {key: /registry/configmaps/default/hello, revision: '{key("/registry/configmaps/default/hello").mod_revision}'}
      why:
        en: That is the newest version. An older one has a lower revision.
        ko: 가장 최신 버전입니다. 이전 버전은 리비전이 더 작습니다.
        ja: それは最新のバージョンです。古いものほど、リビジョンが小さくなります。
    - find:
      - {key: /registry/configmaps/default/hello, revision: '{string(<<revisions>>.filter(r, !(r in <<old>>))[0])}'}
      - {key: /registry/configmaps/default/hello, revision: '{string(<<revisions>>.filter(r, !(r in <<old>>))[1])}'}
      - {key: /registry/configmaps/default/hello, revision: '{string(<<revisions>>.filter(r, !(r in <<old>>))[2])}'}
      - {key: /registry/configmaps/default/hello, revision: '{string(<<revisions>>.filter(r, !(r in <<old>>))[3])}'}
      why:
        en: In that version, `color` is not `{was.color}`. Each change added a version of its own.
        ko: 이 버전의 `color` 값은 `{was.color}` 값이 아닙니다. 변경할 때마다 버전이 하나씩 추가되었습니다.
        ja: そのバージョンの`color`は`{was.color}`ではありません。変更のたびに、バージョンが1つ増えています。
  keep:
  - *stored
  - text: {en: etcd keeps the history of `hello`, ko: etcd에 `hello`의 이력이 남아 있음, ja: etcdに`hello`の履歴が残っている}
    cel: history("/registry/configmaps/default/hello").exists(v, v.mod_revision == was.revision)
    lost:
      en: A compaction has removed the old revisions.
      ko: 컴팩션으로 이전 리비전이 지워졌습니다.
      ja: コンパクションで、古いリビジョンが削除されました。
  claims:
  - key("/registry/configmaps/default/hello", selected.revision).text.contains(was.color)
  evidence:
    key: /registry/configmaps/default/hello
    revision: '{selected.revision}'
    field: data.color
  after:
    en: Revision {selected.revision} still has `{was.color}`.
    ko: 리비전 {selected.revision}에는 `{was.color}` 값이 그대로 있습니다.
    ja: リビジョン{selected.revision}には`{was.color}`が残っています。
- title: {en: Who reacts to a write?, ko: 쓰기에 누가 반응할까요?, ja: 書き込みに反応するもの}
  text:
    en: >-
      Programs called controllers watch the stored objects, and react with writes of their own.
      `web.yaml` is a Deployment, which asks for one Pod, a running copy of an application.
    ko: >-
      컨트롤러라는 프로그램은 저장된 오브젝트를 지켜보다가, 변화에 반응해 직접 쓰기를 합니다.
      `web.yaml` 파일은 실행 중인 애플리케이션 하나, 곧 파드 1개를 요청하는 디플로이먼트입니다.
    ja: コントローラーというプログラムが保存されたオブジェクトを監視し、変化に応じて自らも書き込みます。`web.yaml`は、Pod(実行中のアプリケーション)を1個求めるDeploymentです。
  stage: {view: changes}
  sequence: true
  actions:
  - run: kubectl apply -f web.yaml
    cel: size(keys("/registry/pods/default/web-")) > 0
  - find: {write: {key: /registry/pods/default/web-*, verb: created}}
    text:
      en: These are the writes that followed. Select the one that created the Pod.
      ko: 뒤이어 일어난 쓰기가 표시됩니다. 파드를 생성한 쓰기를 선택하세요.
      ja: 続いて起きた書き込みが表示されています。Podを作成した書き込みを選択してください。
    hints:
    - en: It is the first write of the Pod.
      ko: 파드의 첫 번째 쓰기입니다.
      ja: Podの最初の書き込みです。
    wrong:
    - find: {write: {key: /registry/deployments/default/web}}
      why:
        en: That is a write of the Deployment, which only asks for a Pod.
        ko: 디플로이먼트에 대한 쓰기입니다. 디플로이먼트는 파드를 요청할 뿐입니다.
        ja: それはDeploymentへの書き込みです。DeploymentはPodを求めるだけです。
    - find: {write: {key: /registry/replicasets/default/web-*}}
      why:
        en: That is a write of the ReplicaSet, an object between the Deployment and its Pod.
        ko: 디플로이먼트와 파드 사이에 있는 오브젝트인 레플리카셋에 대한 쓰기입니다.
        ja: それは、DeploymentとPodの間にあるオブジェクト、ReplicaSetへの書き込みです。
  claims:
  - selected.writer == "replicaset-controller"
  after:
    en: You wrote only the Deployment. One controller created a ReplicaSet, which keeps the number of Pods, and another then created the Pod. Like kubectl, they write through kube-apiserver.
    ko: 직접 쓴 것은 디플로이먼트뿐입니다. 한 컨트롤러가 파드 수를 유지하는 레플리카셋을 만들었고, 이어서 다른 컨트롤러가 파드를 만들었습니다. 컨트롤러도 kubectl처럼 kube-apiserver를 거쳐 씁니다.
    ja: 自分で書いたのはDeploymentだけです。あるコントローラーがPodの数を保つReplicaSetを作り、続いて別のコントローラーがPodを作りました。どちらもkubectlと同じく、kube-apiserverを通して書き込みます。
also:
# The learner has edited the file before applying it.
- {step: 1, moves: [sed -i s/red/blue/ hello.yaml, kubectl apply -f hello.yaml]}
- {step: 3, moves: [kubectl label cm hello a=b, kubectl get cm hello -o yaml | sed s/red/pink/ | kubectl replace -f -]}
# A typo, and its correction.
- step: 3
  moves:
  - kubectl patch cm hello -p '{"data":{"color":"bleu"}}'
  - kubectl patch cm hello -p '{"data":{"color":"blue"}}'
refused:
- {step: 3, keep: 1, moves: [kubectl delete configmap hello]}
recap:
  points:
  - en: kube-apiserver stores each object in etcd, as bytes under one key.
    ko: kube-apiserver는 각 오브젝트를 etcd의 키 하나에 바이트로 저장합니다.
    ja: kube-apiserverは、各オブジェクトをetcdの1つのキーにバイト列として保存します。
  - en: Every write gets a new revision. Older ones stay until they are cleaned up.
    ko: 쓰기마다 새 리비전이 붙습니다. 이전 리비전은 정리될 때까지 남습니다.
    ja: 書き込みのたびに、新しいリビジョンが付きます。古いものは、整理されるまで残ります。
  - en: Controllers watch the objects, and react with writes of their own.
    ko: 컨트롤러는 오브젝트를 지켜보다가, 변화에 반응해 직접 쓰기를 합니다.
    ja: コントローラーはオブジェクトを監視し、変化に応じて自らも書き込みます。
  commands:
  - kubectl apply -f FILE
  - kubectl get configmap NAME -o yaml
  - kubectl get deployments,replicasets,pods
