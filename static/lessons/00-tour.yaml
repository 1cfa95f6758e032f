format: 1
id: tour
title: {en: The 3-minute tour, ko: 3분 둘러보기, ja: 3分のツアー}
track: tour
minutes: 3
question:
  en: Where does an object go after kubectl apply?
  ko: kubectl apply 명령으로 만든 오브젝트는 어디에 저장될까요?
  ja: kubectl applyで作ったオブジェクトは、どこに保存されるでしょうか。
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
      Kubernetes calls each thing that you apply an object, and keeps it in etcd: a database that stores values under names. Such a name is called a *key*.


      `hello.yaml` describes a ConfigMap: an object that holds settings, here one color.
    ko: >-
      쿠버네티스는 적용한 것 하나하나를 오브젝트라고 부르고 etcd에 보관합니다. etcd는 값에 이름을 붙여 저장하는 데이터베이스이고, 그 이름을 *키*(key)라고 합니다.


      `hello.yaml` 파일에는 설정을 담는 오브젝트인 컨피그맵이 들어 있습니다. 설정은 색 하나입니다.
    ja: >-
      Kubernetesは、適用されたものをオブジェクトと呼び、etcdに保管します。etcdは値に名前を付けて保存するデータベースで、この名前を*キー*(key)と呼びます。


      `hello.yaml`には、設定を保持するオブジェクトであるConfigMapが書かれています。設定は色が1つだけです。
  stage: {view: keys, open: ~/hello.yaml}
  actions:
  - run: kubectl apply -f hello.yaml
    cel: key("/registry/configmaps/default/hello") != null
  - find: {key: /registry/configmaps/default/hello}
    text:
      en: Select its key, in the folders of the list. The ConfigMap is named `hello`, and is filed under `default`.
      ko: 목록의 폴더를 열어 이 컨피그맵의 키를 선택하세요. 이름은 `hello`이고 `default` 아래에 있습니다.
      ja: 一覧のフォルダーを開き、そのキーを選択してください。ConfigMapの名前は`hello`で、`default`の下にあります。
    hints:
    - en: Open `configmaps/`, and then `default/`.
      ko: "`configmaps/` 그룹을 열고 `default/` 그룹을 여세요."
      ja: "`configmaps/`を開き、次に`default/`を開いてください。"
  after:
    en: The key is `/registry/configmaps/default/hello`. Between the object's type and its name is its namespace, a named set of objects.
    ko: 키는 `/registry/configmaps/default/hello`입니다. 오브젝트의 종류와 이름 사이에는 오브젝트의 묶음인 네임스페이스가 들어갑니다.
    ja: キーは`/registry/configmaps/default/hello`です。種類と名前の間にあるのは、オブジェクトのまとまりである名前空間です。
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
  after:
    en: These bytes say `color` and `red`. Most of the others are bookkeeping that Kubernetes added.
    ko: 이 바이트가 `color`, `red`입니다. 나머지는 대부분 쿠버네티스가 추가한 관리 정보입니다.
    ja: このバイト列が`color`と`red`です。残りの大半は、Kubernetesが追加した管理情報です。
- title: {en: What happens to the old value?, ko: 이전 값은 어떻게 될까요?, ja: 古い値の行方}
  text:
    en: etcd numbers all its writes with one counter. The number of a write is its *revision*.
    ko: etcd는 모든 쓰기에 카운터 하나로 번호를 매깁니다. 이 번호가 그 쓰기의 *리비전*(revision)입니다.
    ja: etcdは、すべての書き込みに1つのカウンターで番号を付けます。この番号が、その書き込みの*リビジョン*(revision)です。
  stage: {view: keys, key: /registry/configmaps/default/hello}
  predict:
    question:
      en: You change `red` to `blue`. Does etcd still have `red`?
      ko: "`red` 값을 `blue` 값으로 바꿉니다. etcd에 `red` 값이 남아 있을까요?"
      ja: "`red`を`blue`に変更します。etcdに`red`は残るでしょうか。"
    options:
    - {en: "No, it is overwritten", ko: 덮어써서 사라짐, ja: 上書きされて消える}
    - {en: "Yes, at the earlier revision", ko: 이전 리비전에 남음, ja: 前のリビジョンに残る}
    right: 2
    why:
      en: A write adds a revision of the key. The older ones stay until they are cleaned up.
      ko: 쓰기는 키에 리비전을 추가합니다. 이전 리비전은 정리될 때까지 남습니다.
      ja: 書き込みは、キーにリビジョンを追加します。古いリビジョンは、整理されるまで残ります。
  actions:
  - run: sed -i s/red/blue/ hello.yaml && kubectl apply -f hello.yaml
    text:
      en: Replace the word in the file with the tool `sed`, and apply the file again
      ko: 편집 도구인 `sed` 명령으로 파일의 단어를 바꾸고 다시 적용하세요
      ja: 編集ツール`sed`でファイルの単語を置き換えて、もう一度適用してください
    cel: object("configmaps", "default", "hello").data.color != "red"
  - find: {field: data.color}
    text:
      en: The two revisions are now compared. Select a line that changed.
      ko: 두 리비전의 비교가 표시됩니다. 바뀐 줄을 선택하세요.
      ja: 2つのリビジョンの比較が表示されます。変わった行を選択してください。
    hints:
    - en: It starts with a plus or a minus sign.
      ko: 더하기나 빼기 기호로 시작하는 줄입니다.
      ja: プラスかマイナスの記号で始まる行です。
  - find: {key: /registry/configmaps/default/hello, revision: '{key("/registry/configmaps/default/hello").create_revision}'}
    text:
      en: Select the older version of `hello`
      ko: "`hello`의 이전 버전을 선택하세요"
      ja: "`hello`の古いほうのバージョンを選択してください"
    hints:
    - en: It is version 1.
      ko: 버전 1입니다.
      ja: バージョン1です。
  evidence:
    key: /registry/configmaps/default/hello
    revision: '{selected.revision}'
    field: data.color
  after:
    en: Revision {selected.revision} still has `red`.
    ko: 리비전 {selected.revision}에는 `red` 값이 그대로 있습니다.
    ja: リビジョン{selected.revision}には`red`が残っています。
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
  after:
    en: You wrote one key, and controllers wrote all the rest. One created a ReplicaSet, which keeps the number of Pods, and another then created the Pod.
    ko: 직접 쓴 키는 하나뿐이고 나머지는 모두 컨트롤러가 썼습니다. 한 컨트롤러가 파드 수를 유지하는 레플리카셋을 만들었고, 이어서 다른 컨트롤러가 파드를 만들었습니다.
    ja: 自分で書いたキーは1つだけで、残りはすべてコントローラーが書きました。1つがPodの数を保つReplicaSetを作り、続いて別の1つがPodを作りました。
