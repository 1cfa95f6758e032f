format: 1
id: apply-challenge
challenge: true
follows: apply
title: {en: Apply a file without losing a label, ko: 레이블을 잃지 않고 파일 적용하기, ja: ラベルを失わずにファイルを適用する}
track: storage
essential: true
minutes: 4
variables:
- {name: field, kind: choice, default: dnsPolicy, choices: [dnsPolicy, schedulerName, preemptionPolicy]}
- {name: team, kind: choice, default: sales, choices: [sales, web, orders]}
expressions:
  cart: objects("pods", "default").filter(p, p.metadata.name == "cart")
  labels: >-
    objects("pods", "default").filter(p, p.metadata.name == "cart" && has(p.metadata.labels)).map(p, p.metadata.labels)
world: {members: 1, nodes: 1, apiserver_flags: --etcd-compaction-interval=0}
files:
  ~/cart.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: cart
      labels:
        app: shopping cart
    spec:
      containers:
      - name: app
        image: nginx:1.29
commands:
- kubectl apply -f FILE
- kubectl label pod NAME LABEL=VALUE
- kubectl get pods --show-labels
- kubectl get pod NAME -o yaml | grep WORD
steps:
- title: {en: Your turn, ko: 직접 해 보기, ja: やってみましょう}
  text:
    en: A colleague wrote `cart.yaml` for the shopping cart. Apply it, read the error, and correct the file without deleting a line.
    ko: 동료가 장바구니용으로 `cart.yaml` 파일을 썼습니다. 적용해서 오류를 읽고, 줄을 지우지 않으면서 파일을 고치세요.
    ja: 同僚がカート用に`cart.yaml`を書きました。適用してエラーを読み、行を削除せずにファイルを直してください。
  stage: {view: overview, tab: keys, key: /registry/pods/default/, field: metadata.labels, open: ~/cart.yaml}
  goals:
  - text: {en: "The Pod `cart` is stored, with its label `app`", ko: "`cart` 파드가 `app` 레이블과 함께 저장됨", ja: Pod `cart`が、ラベル`app`付きで保存されている}
    cel: <<labels>>.exists(l, "app" in l)
    now:
      en: '{string(<<cart>> == [] ? "it is not stored." : "it is stored.")}'
      ko: '{string(<<cart>> == [] ? "파드가 없습니다." : "파드가 저장되어 있습니다.")}'
      ja: '{string(<<cart>> == [] ? "Podがありません。" : "Podは保存されています。")}'
  - text: {en: It also has the label `team=<<team>>`, ko: "`team=<<team>>` 레이블도 있음", ja: ラベル`team=<<team>>`も付いている}
    cel: <<labels>>.exists(l, "team" in l && l.team == "<<team>>")
    now:
      en: '{string(<<labels>>.exists(l, "team" in l) ? "it has team=" + <<labels>>[0].team + "." : "there is no such label.")}'
      ko: '{string(<<labels>>.exists(l, "team" in l) ? "team=" + <<labels>>[0].team + " 레이블이 있습니다." : "레이블이 없습니다.")}'
      ja: '{string(<<labels>>.exists(l, "team" in l) ? "team=" + <<labels>>[0].team + "が付いています。" : "そのラベルはありません。")}'
  - text: {en: The default value of its field `<<field>>`, ko: "`<<field>>` 필드의 기본값", ja: フィールド`<<field>>`のデフォルト値}
    enter: <<cart>>.map(p, p.spec.<<field>>)
    wrong:
    - enter: '"Always"'
      why:
        en: That is the default value of `restartPolicy`.
        ko: "`restartPolicy` 필드의 기본값입니다."
        ja: それは`restartPolicy`のデフォルト値です。
  advice:
  - when: <<cart>> != [] && !<<labels>>.exists(l, "app" in l)
    text:
      en: The label `app` is missing. Add it with `kubectl label`.
      ko: "`app` 레이블이 없습니다. `kubectl label` 명령으로 붙이세요."
      ja: ラベル`app`がありません。`kubectl label`で付けてください。
  - when: <<labels>>.exists(l, "team" in l && l.team != "<<team>>")
    text:
      en: To change a label, add `--overwrite` to the command.
      ko: 이미 있는 레이블을 바꾸려면 명령에 `--overwrite` 옵션을 붙이세요.
      ja: 既存のラベルを変更するには、コマンドに`--overwrite`を付けてください。
  - when: <<cart>> == [] && last_command.exists(c, c.output.contains("NotFound"))
    text:
      en: The Pod is not stored yet. Correct and apply the file first.
      ko: 파드가 아직 저장되지 않았습니다. 먼저 파일을 고쳐서 적용하세요.
      ja: Podはまだ保存されていません。先にファイルを直して、適用してください。
  - when: last_command.exists(c, c.line.contains("kubectl apply") && c.output.matches("error (parsing|converting)"))
    text:
      en: "In YAML, a label is written `team: <<team>>`, indented like `app`."
      ko: "YAML에서 레이블은 `team: <<team>>`처럼 쓰고, `app` 줄과 똑같이 들여 씁니다."
      ja: "YAMLでは、ラベルは`team: <<team>>`のように書き、`app`と同じインデントにします。"
  - when: size(new_commands.filter(c, c.line.contains("kubectl apply"))) > 1 && last_command.exists(c, c.line.contains("kubectl apply") && c.status != 0)
    text:
      en: "A label's value must be one word, as in `app: cart`."
      ko: "레이블의 값은 `app: cart`처럼 공백 없는 영어 단어여야 합니다."
      ja: "ラベルの値は、`app: cart`のように空白のない英単語にします。"
  hints:
  - en: The error quotes the invalid value, which must not contain a space. Once the Pod is stored, label it, and search it with `grep`.
    ko: 오류에 나온 값에는 공백을 쓸 수 없습니다. 파드가 저장되면 레이블을 붙이고, `grep` 명령으로 필드를 찾으세요.
    ja: エラーに示された値には、空白を使えません。Podが保存されたらラベルを付け、`grep`でフィールドを探してください。
  - en: |-
      Write `app: cart`, apply, and run:
      `kubectl label pod cart team=<<team>>`
      `kubectl get pod cart -o yaml | grep <<field>>`
    ko: |-
      그 줄을 `app: cart`로 고쳐 적용한 다음 실행하세요.
      `kubectl label pod cart team=<<team>>`
      `kubectl get pod cart -o yaml | grep <<field>>`
    ja: |-
      `app: cart`に直して適用し、次を実行してください。
      `kubectl label pod cart team=<<team>>`
      `kubectl get pod cart -o yaml | grep <<field>>`
solution:
- - &corrected
    file: ~/cart.yaml
    text: "apiVersion: v1\nkind: Pod\nmetadata:\n  name: cart\n  labels:\n    app: cart\nspec:\n  containers:\n  - name: app\n    image: nginx:1.29\n"
  - &apply kubectl apply -f cart.yaml
  - kubectl label pod cart --overwrite team=<<team>>
  - kubectl get pod cart -o yaml | grep <<field>>
also:
# Both labels are in the file.
- moves:
  - file: ~/cart.yaml
    text: "apiVersion: v1\nkind: Pod\nmetadata:\n  name: cart\n  labels:\n    app: shopping-cart\n    team: <<team>>\nspec:\n  containers:\n  - name: app\n    image: nginx:1.29\n"
  - *apply
refused:
- {goal: 1, moves: [&label kubectl label pod cart team=<<team>>]}
- goal: 1
  moves:
  - file: ~/cart.yaml
    text: "apiVersion: v1\nkind: Pod\nmetadata:\n  name: cart\n  labels:\n    app: cart\n    team=<<team>>\nspec:\n  containers:\n  - name: app\n    image: nginx:1.29\n"
  - *apply
# Quotes do not make the value valid.
- goal: 1
  moves:
  - *apply
  - file: ~/cart.yaml
    text: "apiVersion: v1\nkind: Pod\nmetadata:\n  name: cart\n  labels:\n    app: 'shopping cart'\nspec:\n  containers:\n  - name: app\n    image: nginx:1.29\n"
  - *apply
- goal: 1
  moves:
  - {file: ~/cart.yaml, text: "apiVersion: v1\nkind: Pod\nmetadata:\n  name: cart\nspec:\n  containers:\n  - name: app\n    image: nginx:1.29\n"}
  - *apply
- {goal: 2, moves: [*corrected, *apply, kubectl label pod cart team=shop, *label]}
recap:
  points:
  - en: The API server adds default values, and rejects invalid objects before they reach etcd.
    ko: API 서버는 기본값을 채우고, 잘못된 오브젝트는 etcd에 저장하기 전에 거부합니다.
    ja: APIサーバーはデフォルト値を補い、不正なオブジェクトはetcdに届く前に拒否します。
  - en: Apply keeps the fields that were never in your file.
    ko: 파일에 쓴 적이 없는 필드는 적용해도 남습니다.
    ja: ファイルに書いたことのないフィールドは、適用しても残ります。
  commands:
  - kubectl get TYPE NAME -o yaml
  - kubectl label TYPE NAME LABEL=VALUE
  review:
    question:
      en: The leader of three members crashes. What happens to `cart`?
      ko: 멤버 3개 중 리더가 멈추면 `cart` 파드의 데이터는 어떻게 될까요?
      ja: 3台のメンバーのうちリーダーが落ちると、`cart`のデータはどうなるでしょうか。
    options:
    - {en: It is lost, ko: 사라짐, ja: 失われる}
    - {en: You can still read it, ko: 계속 읽을 수 있음, ja: 引き続き読み込める}
    right: 2
    why:
      en: The other members have copies, and choose a new leader.
      ko: 다른 멤버에 사본이 있고, 그 멤버들이 새 리더를 뽑습니다.
      ja: ほかのメンバーがコピーを持っていて、新しいリーダーを選びます。
