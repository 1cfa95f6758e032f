format: 1
id: tour
title: {en: The 5-minute tour, ko: 5분 둘러보기, ja: 5分のツアー}
track: tour
essential: true
teaches: [key, revision, member, leader, controller, phase]
minutes: 5
question:
  en: Where does an object go after kubectl apply?
  ko: kubectl apply 명령으로 만든 오브젝트는 어디에 저장될까요?
  ja: kubectl applyしたオブジェクトはどこへ行く？
expressions:
  color: object("configmaps", "default", "shop").data.color
  colored: objects("configmaps", "default").exists(o, o.metadata.name == "shop" && has(o.data) && has(o.data.color))
  stored: key("/registry/configmaps/default/shop")
  down: members.filter(m, m.role == "stopped").map(m, m.name)
world: {members: 3, nodes: 1, apiserver_flags: --etcd-compaction-interval=0}
files:
  ~/shop.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: shop
    data:
      color: red
steps:
- title: {en: Where does your file go?, ko: 내 파일은 어디로 갈까요?, ja: ファイルの行き先}
  text:
    en: You run a small online shop. The file `shop.yaml` sets the color of its website.
    ko: 작은 온라인 상점을 운영한다고 해 봅시다. `shop.yaml` 파일은 상점 웹사이트의 색을 정합니다.
    ja: 小さなオンラインショップを運営しているとします。`shop.yaml`は、そのWebサイトの色を決めるファイルです。
  caption:
    en: A small shop keeps the color of its website in the file `shop.yaml`.
    ko: 작은 상점이 웹사이트의 색상을 `shop.yaml` 파일에 적어 둡니다.
    ja: 小さなショップが、ウェブサイトの色をファイル`shop.yaml`に書いています。
  stage: &versions
    {view: overview, tab: versions, key: /registry/configmaps/default/shop, field: data.color, open: ~/shop.yaml, line: 6}
  actions:
  - goal: <<colored>>
    text:
      en: In the editor, choose a color that you like, and press Apply
      ko: 편집기에서 좋아하는 색을 쓰고 ‘적용’을 누르세요
      ja: エディターで好きな色を書いて、「適用」を押してください
    caption:
      en: We choose `purple`, and apply the file.
      ko: "`purple`로 바꾸고 파일을 적용합니다."
      ja: "`purple`に変えて、ファイルを適用します。"
    hints: &editor
    - en: The editor is below the picture. Any word will do.
      ko: 편집기는 그림 아래에 있습니다. 어떤 단어든 괜찮습니다.
      ja: エディターは図の下にあります。どんな単語でもかまいません。
    solution: &purple
    - {file: ~/shop.yaml, text: "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: shop\ndata:\n  color: purple\n"}
    - &apply kubectl apply -f shop.yaml
    taps:
    - {text: {en: Apply `purple`, ko: "`purple` 적용", ja: "`purple`を適用"}, moves: *purple}
    - text: {en: Apply `green`, ko: "`green` 적용", ja: "`green`を適用"}
      moves: &green
      - {file: ~/shop.yaml, text: "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: shop\ndata:\n  color: green\n"}
      - *apply
  advice:
  - &quotes
    when: last_command.exists(c, c.status != 0 && c.output.matches("cannot unmarshal (bool|number)|unrecognized type|cannot convert"))
    text:
      en: A setting must be text, but YAML reads yours as a number, or as true or false. Put it in quotes, as in `"123"`, and apply again.
      ko: 설정은 문자열이어야 하는데, 이 값은 YAML에서 숫자나 참·거짓으로 해석되었습니다. `"123"`처럼 따옴표로 감싸고 다시 적용하세요.
      ja: 設定は文字列でなければなりませんが、その値はYAMLで数値か真偽値と解釈されました。`"123"`のように引用符で囲み、もう一度適用してください。
  - &damaged
    when: last_command.exists(c, c.line.contains("kubectl apply") && (c.status != 0 || !<<colored>>))
    text:
      en: 'Change only the word in `color: red`. A code needs quotes, as in `"#ff0000"`. Restart step brings the file back.'
      ko: "`color: red`에서 단어만 바꾸세요. `#`으로 시작하는 값은 따옴표로 감쌉니다. ‘다시 하기’ 버튼을 누르면 파일이 원래대로 돌아옵니다."
      ja: "`color: red`の単語だけを変更してください。`#`で始まる値は引用符で囲みます。「やり直す」で、ファイルは元に戻ります。"
  evidence: {part: picture}
  after:
    en: Your color is now in *etcd*, the database of Kubernetes. etcd stores each object under a path, its *key*, and gives each write a number, its *revision*.
    ko: 고른 색이 쿠버네티스의 데이터베이스인 *etcd*에 들어갔습니다. etcd는 오브젝트를 *키*(key)라는 경로에 저장하고, 쓰기마다 *리비전*(revision)이라는 번호를 붙입니다.
    ja: 選んだ色が、Kubernetesのデータベースである*etcd*に入りました。etcdは、オブジェクトを*キー*(key)というパスに保存し、書き込みごとに*リビジョン*(revision)という番号を付けます。
- title: {en: Is the first color gone?, ko: 처음 색은 사라질까요?, ja: 最初の色は消えるのか}
  text:
    en: Revisions come from one counter, which counts the writes of all programs.
    ko: 어느 프로그램이 쓰든 리비전은 카운터 하나로 차례로 매깁니다.
    ja: リビジョンは、どのプログラムの書き込みにも共通の通し番号です。
  caption:
    en: One counter numbers every write.
    ko: 카운터 하나가 모든 쓰기에 번호를 매깁니다.
    ja: 1つのカウンターが、すべての書き込みに番号を付けます。
  stage: *versions
  remember:
    color: <<color>>
    revision: <<stored>>.mod_revision
  predict:
    question:
      en: When you change the color, what happens to the first one?
      ko: 색을 바꾸면 처음 색은 어떻게 될까요?
      ja: 色を変更すると、最初の色はどうなるでしょうか。
    options:
    - {en: It is overwritten, ko: 덮어써서 사라짐, ja: 上書きされて消える}
    - {en: etcd keeps it too, ko: etcd에 둘 다 남음, ja: etcdに両方残る}
    right: 2
    why:
      en: A write adds a revision, and leaves the older ones in place.
      ko: 쓰기는 리비전을 추가할 뿐, 이전 리비전은 그대로 둡니다.
      ja: 書き込みはリビジョンを追加するだけで、古いものはそのまま残します。
  actions:
  - goal: <<color>> != was.color
    text:
      en: Change the color in the editor, and apply the file again
      ko: 편집기에서 색을 바꾸고 파일을 다시 적용하세요
      ja: エディターで色を変更し、もう一度適用してください
    reveals: true
    caption:
      en: We apply a second color.
      ko: 두 번째 색상을 적용합니다.
      ja: 2つ目の色を適用します。
    hints: *editor
    solution: &orange
    - {file: ~/shop.yaml, text: "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: shop\ndata:\n  color: orange\n"}
    - *apply
    taps:
    - {text: {en: Apply `orange`, ko: "`orange` 적용", ja: "`orange`を適用"}, moves: *orange}
    - text: {en: Apply `blue`, ko: "`blue` 적용", ja: "`blue`を適用"}
      moves: &blue
      - {file: ~/shop.yaml, text: "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: shop\ndata:\n  color: blue\n"}
      - *apply
  - enter: history("/registry/configmaps/default/shop").map(v, v.mod_revision).filter(r, r < <<stored>>.mod_revision)
    text:
      en: Find your earlier color in the picture. Which revision has it?
      ko: 그림에서 이전 색을 찾아보세요. 몇 번 리비전에 있나요?
      ja: 図の中から前の色を探してください。どのリビジョンにありますか。
    caption:
      en: Which revision has the earlier color?
      ko: 이전 색상은 어느 리비전에 있을까요?
      ja: 前の色は、どのリビジョンにあるでしょうか。
    hints:
    - en: The number is at the right of each card.
      ko: 번호는 각 카드의 오른쪽에 있습니다.
      ja: 番号は、各カードの右側にあります。
    wrong:
    - enter: <<stored>>.mod_revision
      why:
        en: That revision has your new color. An older one has a lower number.
        ko: 그 리비전에는 새 색이 있습니다. 이전 리비전은 번호가 더 작습니다.
        ja: そのリビジョンにあるのは新しい色です。古いものほど、番号が小さくなります。
  keep:
  - &kept
    text: {en: "`shop` stays stored", ko: "`shop` 컨피그맵이 유지됨", ja: "`shop`が残っている"}
    cel: readable("/registry/configmaps/default/shop")
    lost:
      en: "`shop` has been deleted or damaged."
      ko: "`shop` 컨피그맵이 삭제되었거나 손상되었습니다."
      ja: "`shop`が削除されたか、壊れました。"
  - text: {en: etcd keeps the old revisions, ko: etcd에 이전 리비전이 남아 있음, ja: etcdに古いリビジョンが残っている}
    cel: history("/registry/configmaps/default/shop").exists(v, v.mod_revision == was.revision)
    lost:
      en: They have been cleaned up.
      ko: 이전 리비전이 정리되었습니다.
      ja: 古いリビジョンが整理されました。
  advice:
  - *quotes
  - *damaged
  - when: <<color>> == was.color && last_command.exists(c, c.line.contains("kubectl apply"))
    text:
      en: That is the same color as before. Choose another in the editor, and press Apply.
      ko: 전과 같은 색입니다. 편집기에서 다른 색을 쓰고 ‘적용’을 누르세요.
      ja: 前と同じ色です。エディターで別の色に書き換えて、「適用」を押してください。
  evidence: {part: picture}
  after:
    en: etcd can still read the old color, until old revisions are cleaned up. A real cluster does that after a few minutes.
    ko: 오래된 리비전이 정리되기 전까지는 이전 색을 etcd에서 읽을 수 있습니다. 실제 클러스터에서는 몇 분 뒤에 정리됩니다.
    ja: 古いリビジョンが整理されるまでは、前の色もetcdから読み込めます。実際のクラスターでは、数分後に整理されます。
- title: {en: What if a server crashes?, ko: 서버 하나가 멈추면 어떻게 될까요?, ja: サーバーが落ちたらどうなるか}
  text:
    en: etcd runs on three servers, its *members*, and each has a copy. One of them, the *leader*, puts all writes in order.
    ko: etcd는 *멤버*(member)라는 서버 3대에서 실행되고, 멤버마다 사본이 있습니다. 그중 하나인 *리더*(leader)가 모든 쓰기의 순서를 정합니다.
    ja: etcdは*メンバー*(member)と呼ばれる3台のサーバーで動き、それぞれがコピーを持ちます。そのうち1台の*リーダー*(leader)が、すべての書き込みの順序を決めます。
  caption:
    en: etcd runs on three *members*, each with a copy. The *leader* puts the writes in order.
    ko: etcd는 각자 사본을 가진 *멤버* 세 대에서 실행됩니다. *리더*가 쓰기의 순서를 정합니다.
    ja: etcdは、それぞれコピーを持つ3台の*メンバー*で動きます。*リーダー*が書き込みの順序を決めます。
  stage: {view: overview, tab: copies, key: /registry/configmaps/default/shop, field: data.color}
  remember:
    leader: leader
  actions:
  - goal: <<down>> != [] && leader != was.leader
    text:
      en: Crash the leader, with its button in the picture
      ko: 그림에 있는 버튼으로 리더를 강제 종료하세요
      ja: 図のボタンで、リーダーをクラッシュさせてください
    caption: {en: The leader crashes., ko: 리더가 비정상 종료됩니다., ja: リーダーがクラッシュします。}
    hints:
    - en: The word "leader" follows its name.
      ko: 이름 옆에 ‘리더’라고 적힌 멤버입니다.
      ja: 名前の横に「リーダー」と書かれたメンバーです。
    solution: [{fault: crash, member: leader}]
  - run: kubectl get configmap shop -o yaml
    typed: true
    text:
      en: Is your color still there? Ask for it.
      ko: 색이 아직 남아 있을까요? 직접 조회해 보세요.
      ja: 色はまだ残っているでしょうか。取得して確かめてください。
    caption:
      en: There is a new leader. Does kubectl still get the color?
      ko: 새 리더가 뽑혔습니다. kubectl은 여전히 색상을 읽을 수 있을까요?
      ja: 新しいリーダーが決まりました。kubectlは、まだ色を取得できるでしょうか。
    figure: {view: overview, tab: copies, key: /registry/configmaps/default/shop, field: data.color}
    cel: new_requests.exists(r, r.resource == "configmaps" && r.code == 200) && last_command.exists(c, c.output.contains("color"))
  keep: [*kept]
  advice:
  - &majority
    when: size(<<down>>) > 1
    text:
      en: etcd works only while two of its three members run. Nothing is lost. Press Restart on one that is down.
      ko: etcd는 멤버 3개 중 2개가 실행 중일 때만 동작합니다. 잃은 데이터는 없습니다. 멈춘 멤버 하나의 ‘재시작’을 누르세요.
      ja: etcdは、3台のうち2台が動いている間だけ機能します。データは失われていません。停止中のメンバーの「再起動」を押してください。
  - when: <<down>> != [] && leader == was.leader
    text:
      en: That member was not the leader. Restart it, and then crash {was.leader}.
      ko: 그 멤버는 리더가 아니었습니다. 재시작한 다음 {was.leader} 멤버를 강제 종료하세요.
      ja: そのメンバーはリーダーではありませんでした。再起動してから、{was.leader}をクラッシュさせてください。
  claims:
  - raft.leader != ""
  evidence: {output: "color:"}
  after:
    en: The running members chose a leader again, and your color came from their copies.
    ko: 실행 중인 멤버들이 리더를 다시 뽑았고, 그 멤버들의 사본에서 색을 읽어 왔습니다.
    ja: 稼働中のメンバーがリーダーを選び直し、そのコピーから色が返されました。
- title: {en: Who else writes?, ko: 또 누가 쓸까요?, ja: ほかに書き込むのは誰か}
  text:
    en: The shop needs a web server. A Deployment is an object that asks Kubernetes to run one.
    ko: 상점에는 웹 서버가 필요합니다. 디플로이먼트는 쿠버네티스에 프로그램 실행을 요청하는 오브젝트입니다.
    ja: ショップにはWebサーバーが必要です。Deploymentは、Kubernetesにプログラムの実行を依頼するオブジェクトです。
  caption:
    en: A Deployment asks Kubernetes to run the shop's web server.
    ko: 디플로이먼트는 상점의 웹 서버를 실행하도록 쿠버네티스에 요청합니다.
    ja: Deploymentは、ショップのウェブサーバーを動かすようKubernetesに依頼します。
  figure: {view: overview, tab: keys, key: /registry/deployments/default/}
  stage: {view: changes}
  predict:
    question:
      en: How many writes does etcd get, until the web server runs?
      ko: 웹 서버가 실행될 때까지 etcd에는 쓰기가 몇 번 일어날까요?
      ja: Webサーバーが動き出すまでに、etcdへの書き込みは何回あるでしょうか。
    options:
    - {en: One, ko: 1번, ja: 1回}
    - {en: Two or three, ko: 2~3번, ja: 2〜3回}
    - {en: More than ten, ko: 10번 넘게, ja: 10回より多い}
    right: 3
    why:
      en: You made one. Programs called *controllers* saw it, and made the others to start the web server.
      ko: 직접 한 쓰기는 1번입니다. *컨트롤러*(controller)라는 프로그램들이 그것을 보고, 웹 서버를 시작하는 데 필요한 나머지 쓰기를 했습니다.
      ja: 自分で行った書き込みは1回です。*コントローラー*(controller)というプログラムがそれを見て、Webサーバーを起動するために残りを書き込みました。
  actions:
  - run: kubectl create deployment web --image=nginx
    typed: true
    text:
      en: Create the Deployment.
      ko: 디플로이먼트를 생성하세요.
      ja: Deploymentを作成してください。
    caption:
      en: Each filled mark is a write.
      ko: 색이 채워진 표시 하나가 쓰기 하나입니다.
      ja: 塗りつぶされた印の1つ1つが書き込みです。
    figure: {view: changes}
    cel: objects("deployments.apps", "default").exists(d, has(d.status.availableReplicas))
  advice: [*majority]
  claims:
  - size(changes.filter(c, c.key.contains("/default/") && !c.key.contains("configmaps"))) > 10
  evidence: {part: totals}
also:
- {step: 1, moves: *green}
- {step: 1, moves: [*apply]}
- step: 1
  moves: [{file: ~/shop.yaml, text: "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: shop\ndata:\n  color: \"\"\n"}, *apply]
- step: 2
  moves: [{file: ~/shop.yaml, text: "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: shop\ndata:\n  color: 보라색\n"}, *apply]
- {step: 2, moves: *blue}
# Two members are crashed, and one is restarted.
- step: 3
  moves:
  - {fault: crash, member: m2}
  - {fault: crash, member: m1}
  - {sleep: 20s}
  - {fault: restart, member: m2}
  - {sleep: 10s}
  - kubectl get cm shop -oyaml
refused:
- step: 1
  goal: 1
  moves: [{file: ~/shop.yaml, text: "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: shop\ndata:\n  color: true\n"}, *apply]
- step: 1
  goal: 1
  moves: [{file: ~/shop.yaml, text: "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: shop\ndata:\n  color:pink\n"}, *apply]
- step: 2
  goal: 1
  moves: [{file: ~/shop.yaml, text: "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: shop\ndata:\n  color: 123\n"}, *apply]
- step: 2
  goal: 1
  moves: [{file: ~/shop.yaml, text: "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: shop\ndata:\n  color: #ff0000\n"}, *apply]
- {step: 2, goal: 1, moves: [*apply]}
- {step: 2, keep: 1, moves: [kubectl delete configmap shop]}
- {step: 3, goal: 1, moves: [{fault: crash, member: m3}]}
- {step: 3, goal: 2, moves: [{fault: crash, member: leader}, {fault: crash, member: m3}]}
- {step: 4, goal: 1, moves: [{fault: crash, member: m3}]}
recap:
  stage: {view: overview, tab: phases}
  points:
  - en: The *API server* stores each object in *etcd*, under one key. Every write gets a new revision.
    ko: "*API 서버*는 각 오브젝트를 *etcd*의 키 하나에 저장합니다. 쓰기마다 새 리비전이 붙습니다."
    ja: "*APIサーバー*は、各オブジェクトを*etcd*の1つのキーに保存します。書き込みのたびに、新しいリビジョンが付きます。"
  - en: Each member has a copy, so etcd survives the crash of one, even the leader.
    ko: 멤버마다 사본이 있으므로, 리더를 포함해 하나가 멈춰도 etcd는 계속 동작합니다.
    ja: 各メンバーがコピーを持つため、リーダーを含むどの1台が落ちてもetcdは動き続けます。
  - en: In full, this path has nine *phases*. Lessons after the first hour look inside them.
    ko: 자세히 보면 이 경로는 9개의 *단계*(phase)로 나뉩니다. 각 단계는 핵심 실습 다음에 자세히 살펴봅니다.
    ja: 詳しく見ると、この経路は9つの*フェーズ*(phase)に分かれます。それぞれの中身は、基本レッスンの後で学びます。
  commands:
  - kubectl apply -f FILE
  - kubectl get configmap NAME -o yaml
