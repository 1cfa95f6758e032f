format: 1
id: conflict
title: {en: "Two writers, one object", ko: 오브젝트 하나를 둘이 고칠 때, ja: 1つのオブジェクトを2人で更新する}
track: storage
minutes: 6
question:
  en: Two users change different fields of the same object at the same time. Whose change is kept?
  ko: 두 사용자가 같은 오브젝트의 서로 다른 필드를 동시에 수정하면 누구의 변경이 남을까요?
  ja: 2人のユーザーが同じオブジェクトの別々のフィールドを同時に変更すると、どちらの変更が残るでしょうか。
world: {members: 1, nodes: 1, apiserver_flags: --etcd-compaction-interval=0}
setup:
- kubectl create configmap shirt --from-literal=color=red --from-literal=size=small
- kubectl get configmap shirt -o yaml | sed s/red/blue/ > a.yaml
- kubectl get configmap shirt -o yaml | sed s/small/large/ > b.yaml
steps:
- title: {en: "What does a copy remember?", ko: "사본은 무엇을 기억할까요?", ja: コピーが覚えていること}
  text:
    en: Users A and B each saved the ConfigMap `shirt` to a file. A changed `color` to `blue`, and B changed `size` to `large`. `kubectl replace` sends a whole object back.
    ko: "사용자 A와 B가 `shirt` 컨피그맵을 각자 파일로 저장했습니다. A는 `color: blue`, B는 `size: large` 값으로 고쳤습니다. `kubectl replace` 명령은 오브젝트 전체를 돌려보냅니다."
    ja: ユーザーAとBが、ConfigMap `shirt`をそれぞれファイルに保存しました。Aは`color`を`blue`に、Bは`size`を`large`に変えました。`kubectl replace`は、オブジェクト全体を送り返します。
  stage: {view: keys, key: /registry/configmaps/default/shirt}
  actions:
  - run: kubectl replace -f a.yaml
    cel: object("configmaps", "default", "shirt").data.color == "blue"
  - run: grep -E 'color|size|resourceVersion' b.yaml
    text:
      en: Look into B's file
      ko: B의 파일을 살펴보세요
      ja: Bのファイルを確認してください
  - find: {key: /registry/configmaps/default/shirt, revision: '{key("/registry/configmaps/default/shirt").create_revision}'}
    text:
      en: In the history, select the revision that B copied
      ko: 이력에서 B가 복사한 리비전을 선택하세요
      ja: 履歴から、Bがコピーしたリビジョンを選択してください
    hints:
    - en: "`resourceVersion` is the key's `mod_revision` at the time of the read."
      ko: "`resourceVersion` 값은 읽은 시점의 `mod_revision`입니다."
      ja: "`resourceVersion`は、読み込んだ時点のキーの`mod_revision`です。"
  after:
    en: B's copy remembers revision {selected.revision}, but A has moved the object on to {key("/registry/configmaps/default/shirt").mod_revision}.
    ko: B의 사본은 리비전 {selected.revision}의 것이지만, A가 쓴 뒤 오브젝트의 리비전은 {key("/registry/configmaps/default/shirt").mod_revision}입니다.
    ja: Bのコピーはリビジョン{selected.revision}のものですが、Aの書き込みでオブジェクトは{key("/registry/configmaps/default/shirt").mod_revision}に進みました。
- title: {en: "Does B's change get through?", ko: "B의 변경은 저장될까요?", ja: Bの変更は通るか}
  text:
    en: B edited a different field than A did.
    ko: B가 고친 필드는 A가 고친 필드와 다릅니다.
    ja: Bが編集したのは、Aとは別のフィールドです。
  stage: {view: overview}
  predict:
    question:
      en: What happens when B sends the file?
      ko: B가 파일을 보내면 어떻게 될까요?
      ja: Bがファイルを送ると、どうなるでしょうか。
    options:
    - {en: Both changes are kept, ko: 두 변경이 모두 남음, ja: 両方の変更が残る}
    - {en: A's change is lost, ko: A의 변경이 사라짐, ja: Aの変更が失われる}
    - {en: B's request is rejected, ko: B의 요청이 거부됨, ja: Bのリクエストが拒否される}
    right: 3
    why:
      en: kube-apiserver compares only `resourceVersion`, not the fields that changed.
      ko: kube-apiserver는 바뀐 필드가 아니라 `resourceVersion` 값만 비교합니다.
      ja: kube-apiserverが比べるのは`resourceVersion`だけで、変更されたフィールドは見ません。
  actions:
  - run: kubectl replace -f b.yaml
    fails: true
  - find: {phase: admission}
    text:
      en: Select the phase that decided the outcome
      ko: 결과를 결정한 단계를 선택하세요
      ja: 結果を決めたフェーズを選択してください
    hints:
    - en: It is the last one before the unused phases.
      ko: 사용되지 않은 단계들의 바로 앞입니다.
      ja: 使われなかったフェーズの直前です。
  after:
    en: "A mismatch is a *conflict*: the response is 409, and nothing is written to etcd."
    ko: 값이 다르면 *충돌*입니다. 응답은 409이고 etcd에는 아무것도 쓰지 않습니다.
    ja: 一致しなければ*競合*です。応答は409で、etcdには何も書き込まれません。
- title: {en: "What if B drops the number?", ko: "B가 번호를 지우면 어떻게 될까요?", ja: Bが番号を消すと}
  text:
    en: To get rid of the error, B sends the same file without its `resourceVersion` line.
    ko: B는 오류를 없애려고 같은 파일에서 `resourceVersion` 줄만 빼고 보냅니다.
    ja: エラーを避けようと、Bは同じファイルから`resourceVersion`の行を除いて送ります。
  stage: {view: changes}
  actions:
  - run: grep -v resourceVersion b.yaml | kubectl replace -f -
    cel: object("configmaps", "default", "shirt").data.size == "large" && object("configmaps", "default", "shirt").data.color == "red"
  - find: {field: data.color}
    text:
      en: Select the change that B did not intend
      ko: B가 의도하지 않은 변경을 선택하세요
      ja: Bが意図していなかった変更を選択してください
    hints:
    - {en: B edited only `size`., ko: B는 `size` 필드만 고쳤습니다., ja: Bが編集したのは`size`だけです。}
  after:
    en: A's `blue` is lost, without a warning. kubectl filled in the current `resourceVersion`, so B's outdated copy passed the check.
    ko: A의 `blue` 값이 경고 없이 사라졌습니다. kubectl이 현재 `resourceVersion` 값을 채워 넣어서 B의 오래된 사본이 검사를 통과했습니다.
    ja: Aの`blue`は、警告もなく失われました。kubectlが現在の`resourceVersion`を補ったため、Bの古いコピーが検査を通りました。
- title: {en: "How do you keep both changes?", ko: "두 변경을 모두 남기려면?", ja: 両方の変更を残すには}
  text:
    en: "You are A now. Your file `a.yaml` is outdated too, and still says `size: small`."
    ko: "이번에는 A의 차례입니다. `a.yaml` 파일도 오래된 사본이어서 아직 `size: small` 상태입니다."
    ja: "今度はAの番です。`a.yaml`も古いコピーで、`size: small`のままです。"
  stage: {view: keys, key: /registry/configmaps/default/shirt}
  actions:
  - goal: object("configmaps", "default", "shirt").data.color == "blue" && object("configmaps", "default", "shirt").data.size == "large"
    text:
      en: Change `color` back to `blue`, and keep B's `size`
      ko: B의 `size` 값은 유지하면서 `color` 필드를 `blue` 값으로 되돌리세요
      ja: Bの`size`を残したまま、`color`を`blue`に戻してください
    unmet:
      en: Start from what is stored now, not from `a.yaml`.
      ko: "`a.yaml` 파일이 아니라 지금 저장된 오브젝트에서 시작하세요."
      ja: "`a.yaml`ではなく、現在保存されているオブジェクトから始めてください。"
    hints:
    - en: "Start from a new copy: `kubectl get configmap shirt -o yaml`."
      ko: "`kubectl get configmap shirt -o yaml` 명령으로 새 사본을 받으세요."
      ja: "`kubectl get configmap shirt -o yaml`で、新しいコピーを取得してください。"
    - en: Pipe it through `sed s/red/blue/` into `kubectl replace -f -`.
      ko: 그 출력을 파이프로 `sed s/red/blue/`, `kubectl replace -f -` 명령에 차례로 넘기세요.
      ja: その出力を、パイプで`sed s/red/blue/`、`kubectl replace -f -`の順に渡してください。
    solution: [kubectl get configmap shirt -o yaml | sed s/red/blue/ | kubectl replace -f -]
  evidence: {key: /registry/configmaps/default/shirt, revision: '{key("/registry/configmaps/default/shirt").mod_revision}', part: diff}
  after:
    en: >-
      Read again, redo the change, and retry.
      This is *optimistic concurrency*: nothing is locked.
      With `kubectl patch`, which sends only the change, kube-apiserver does this for you.
    ko: 다시 읽고, 다시 고치고, 재시도합니다. 아무것도 잠그지 않는 이 방식이 *낙관적 동시성 제어*입니다. 변경분만 보내는 `kubectl patch` 명령을 쓰면 kube-apiserver가 이를 대신합니다.
    ja: 読み込み直し、変更し直して、再試行します。ロックを使わないこの方式が*楽観的並行性制御*です。変更点だけを送る`kubectl patch`では、kube-apiserverがこれを代行します。
- title: {en: "Do controllers have conflicts too?", ko: "컨트롤러도 충돌을 겪을까요?", ja: コントローラーも競合するか}
  text:
    en: Controllers also work on copies of objects, and those can lag behind etcd.
    ko: 컨트롤러도 오브젝트의 사본으로 일하며, 그 사본은 etcd보다 뒤처질 수 있습니다.
    ja: コントローラーもオブジェクトのコピーをもとに動き、そのコピーはetcdより遅れることがあります。
  stage: {view: changes}
  actions:
  - run: kubectl create deployment web --image=nginx:1.29 --replicas=2
    cel: object("deployments.apps", "default", "web").status.readyReplicas > 0
  - find:
    - {write: {key: /registry/deployments/*, verb: rejected}}
    - {write: {key: /registry/replicasets/*, verb: rejected}}
    text:
      en: Select an attempt that ended like B's first one
      ko: B의 첫 요청과 같은 결과로 끝난 시도를 선택하세요
      ja: Bの最初のリクエストと同じ結果になった試行を選択してください
    hints:
    - en: It wrote nothing, so its mark is hollow and has no revision.
      ko: 아무것도 쓰지 못했으므로 표시의 속이 비어 있고 리비전이 없습니다.
      ja: 何も書き込めなかったため、印は白抜きで、リビジョンがありません。
  after:
    en: Conflicts are routine in a healthy cluster. The controller tries again with a newer copy, and no change is lost.
    ko: 충돌은 정상적인 클러스터에서도 흔합니다. 컨트롤러는 새 사본으로 다시 시도하므로 변경이 사라지지 않습니다.
    ja: 競合は、正常なクラスターでも日常的に起きます。コントローラーは新しいコピーで再試行するため、変更は失われません。
also:
- {step: 4, moves: ["kubectl patch configmap shirt -p 'data: {color: blue}'"]}
refused:
- {step: 4, goal: 1, moves: [grep -v resourceVersion a.yaml | kubectl replace -f -]}
