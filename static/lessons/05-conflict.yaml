format: 1
id: conflict
title: {en: "Two writers, one object", ko: 오브젝트 하나를 둘이 고칠 때, ja: 1つのオブジェクトを2人で更新する}
track: storage
minutes: 7
question:
  en: Two users change different fields of the same object at the same time. Whose change is kept?
  ko: 두 사용자가 같은 오브젝트의 서로 다른 필드를 동시에 수정하면 누구의 변경이 남을까요?
  ja: 2人のユーザーが同じオブジェクトの別々のフィールドを同時に変更すると、どちらの変更が残るでしょうか。
expressions:
  stored: key("/registry/configmaps/default/shirt")
  shirt: object("configmaps", "default", "shirt").data
world: {members: 1, nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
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
  remember: {copied: <<stored>>.mod_revision, b: file("~/b.yaml").text}
  actions:
  - run: kubectl replace -f a.yaml
    cel: <<shirt>>.color == "blue"
  - enter: was.copied
    stage: {view: keys, key: /registry/configmaps/default/shirt, open: ~/b.yaml}
    text:
      en: Look into `b.yaml`, and enter the revision that B copied
      ko: "`b.yaml` 파일을 살펴보고, B가 복사한 리비전을 입력하세요"
      ja: "`b.yaml`を確認し、Bがコピーしたリビジョンを入力してください"
    wrong:
    - enter: <<stored>>.mod_revision
      why:
        en: That is the object's revision now. B made the copy before A's write.
        ko: 오브젝트의 현재 리비전입니다. B는 A가 쓰기 전에 복사했습니다.
        ja: それはオブジェクトの現在のリビジョンです。Bがコピーしたのは、Aの書き込みより前です。
    hints:
    - en: "`resourceVersion` is the key's `mod_revision` at the time of the read."
      ko: "`resourceVersion` 값은 읽은 시점의 `mod_revision`입니다."
      ja: "`resourceVersion`は、読み込んだ時点のキーの`mod_revision`です。"
    - en: Run `grep resourceVersion b.yaml`.
      ko: "`grep resourceVersion b.yaml` 명령을 실행하세요."
      ja: "`grep resourceVersion b.yaml`を実行してください。"
  keep:
  - &same
    text: {en: "`shirt` and its history exist", ko: "`shirt` 컨피그맵과 그 이력이 있음", ja: "`shirt`とその履歴が残っている"}
    cel: <<stored>>.create_revision == was.copied && compacted <= was.copied
    lost:
      en: The object that A and B copied has been deleted, or its history has been compacted.
      ko: A와 B가 복사한 오브젝트가 삭제되었거나 그 이력이 컴팩션되었습니다.
      ja: AとBがコピーしたオブジェクトが削除されたか、その履歴がコンパクションされました。
  - &file
    text: {en: "`b.yaml` is as B left it", ko: "`b.yaml` 파일이 B가 저장한 그대로임", ja: "`b.yaml`がBの保存したままである"}
    cel: file("~/b.yaml").text == was.b
    lost:
      en: "`b.yaml` has been changed or removed."
      ko: "`b.yaml` 파일이 바뀌었거나 삭제되었습니다."
      ja: "`b.yaml`が変更または削除されました。"
  - &first
    text: {en: Only A has changed `shirt`, ko: A만 `shirt` 컨피그맵을 변경함, ja: "`shirt`を変更したのはAだけである"}
    cel: <<stored>>.version == 1 || <<shirt>>.color == "blue" && <<shirt>>.size == "small"
    lost: &other
      en: "`shirt` has been changed in a way that this step does not expect."
      ko: "`shirt` 컨피그맵이 이 스텝의 전제와 다르게 변경되었습니다."
      ja: "`shirt`が、このステップの前提とは違う形で変更されました。"
  claims: [<<stored>>.mod_revision > was.copied]
  evidence: {key: /registry/configmaps/default/shirt, revision: "{was.copied}"}
  after:
    en: B's `resourceVersion` is the revision that B copied, {was.copied}. The history shows what has changed since then, up to revision {string(<<stored>>.mod_revision)}.
    ko: B의 `resourceVersion` 값은 복사한 시점의 리비전인 {was.copied}입니다. 그 뒤로 리비전 {string(<<stored>>.mod_revision)}까지 무엇이 바뀌었는지는 이력에서 볼 수 있습니다.
    ja: Bの`resourceVersion`は、コピーした時点のリビジョン{was.copied}です。その後、リビジョン{string(<<stored>>.mod_revision)}までに何が変わったかは、履歴で分かります。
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
    cel: new_requests.exists(r, r.name == "shirt" && r.reason == "Conflict")
  - find: {phase: read}
    text:
      en: Select the phase that decided the outcome
      ko: 결과를 결정한 단계를 선택하세요
      ja: 結果を決めたフェーズを選択してください
    wrong:
    - find: [{phase: replicate}, {phase: store}]
      why:
        en: That phase happens in etcd, and no write was sent there.
        ko: etcd에서 일어나는 단계인데, etcd에는 쓰기가 전달되지 않았습니다.
        ja: etcdで行われるフェーズですが、etcdに書き込みは送られていません。
    - find: {phase: request}
      why:
        en: The request itself was valid, and passed that phase.
        ko: 요청 자체는 올바르므로 이 단계를 통과했습니다.
        ja: リクエスト自体は正しく、このフェーズは通過しました。
    - find: {phase: admission}
      why:
        en: Its plugins ran, but none of them objected.
        ko: 플러그인이 실행되기는 했지만 거부한 것은 없습니다.
        ja: プラグインは実行されましたが、どれも拒否していません。
    hints:
    - en: It is the phase that has the stored object to compare with.
      ko: 비교 대상인 저장된 오브젝트를 가져오는 단계입니다.
      ja: 比較の対象になる、保存済みのオブジェクトを得るフェーズです。
  keep: [*same, *file, *first]
  claims: ['<<shirt>>.size == "small"']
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
    cel: <<shirt>>.size == "large" && <<shirt>>.color == "red"
  - find: {field: data.color}
    text:
      en: Select the change that B did not intend
      ko: B가 의도하지 않은 변경을 선택하세요
      ja: Bが意図していなかった変更を選択してください
    wrong:
    - find: {field: data.size}
      why: {en: That is the change that B wanted., ko: B가 의도한 변경입니다., ja: それはBが意図した変更です。}
    hints:
    - {en: B edited only `size`., ko: B는 `size` 필드만 고쳤습니다., ja: Bが編集したのは`size`だけです。}
  keep:
  - *same
  - text: {en: "`shirt` has the values of A's file or of B's", ko: "`shirt`의 값이 A나 B의 파일과 같음", ja: "`shirt`の値がAかBのファイルと同じである"}
    cel: <<shirt>>.color + " " + <<shirt>>.size in ["blue small", "red large"]
    lost: *other
  - text: {en: "`b.yaml` still has B's values", ko: "`b.yaml` 파일에 B의 값이 남아 있음", ja: "`b.yaml`にBの値が残っている"}
    cel: 'file("~/b.yaml").text.contains("color: red") && file("~/b.yaml").text.contains("size: large")'
    lost:
      en: "`b.yaml` no longer has `color: red` and `size: large`."
      ko: "`b.yaml` 파일에서 `color: red` 또는 `size: large` 줄이 사라졌습니다."
      ja: "`b.yaml`から`color: red`または`size: large`がなくなりました。"
  claims: ['<<shirt>>.color == "red"']
  after:
    en: A's `blue` is lost, without a warning. kubectl filled in the current `resourceVersion`, so B's outdated copy passed the check.
    ko: A의 `blue` 값이 경고 없이 사라졌습니다. kubectl이 현재 `resourceVersion` 값을 채워 넣어서 B의 오래된 사본이 검사를 통과했습니다.
    ja: Aの`blue`は、警告もなく失われました。kubectlが現在の`resourceVersion`を補ったため、Bの古いコピーが検査を通りました。
- title: {en: "How do you keep both changes?", ko: "두 변경을 모두 남기려면?", ja: 両方の変更を残すには}
  text:
    en: "You are A now. Your file `a.yaml` is outdated too, and still says `size: small`. You get a new copy of the ConfigMap with `kubectl edit`, or by printing it as YAML."
    ko: "이번에는 A의 차례입니다. `a.yaml` 파일도 오래된 사본이어서 아직 `size: small` 상태입니다. 컨피그맵의 새 사본은 `kubectl edit` 명령을 쓰거나 YAML로 출력해서 받습니다."
    ja: "今度はAの番です。`a.yaml`も古いコピーで、`size: small`のままです。ConfigMapの新しいコピーは、`kubectl edit`を使うか、YAMLで出力すると取得できます。"
  stage: {view: keys, key: /registry/configmaps/default/shirt}
  actions:
  - goal: <<shirt>>.color == "blue" && <<shirt>>.size == "large"
    text:
      en: Change `color` back to `blue`, and keep B's `size`
      ko: B의 `size` 값은 유지하면서 `color` 필드를 `blue` 값으로 되돌리세요
      ja: Bの`size`を残したまま、`color`を`blue`に戻してください
    unmet:
      en: Start from what is stored now, not from `a.yaml`.
      ko: "`a.yaml` 파일이 아니라 지금 저장된 오브젝트에서 시작하세요."
      ja: "`a.yaml`ではなく、現在保存されているオブジェクトから始めてください。"
    hints:
    - en: "Start from a new copy. `kubectl edit configmap shirt` opens one in the editor, and sends it back when you save."
      ko: "새 사본에서 시작하세요. `kubectl edit configmap shirt` 명령은 새 사본을 편집기에서 열고, 저장하면 돌려보냅니다."
      ja: "新しいコピーから始めてください。`kubectl edit configmap shirt`はコピーをエディターで開き、保存すると送り返します。"
    - en: "Or in one line: `kubectl get configmap shirt -o yaml | sed s/red/blue/ | kubectl replace -f -`"
      ko: "한 줄로도 됩니다: `kubectl get configmap shirt -o yaml | sed s/red/blue/ | kubectl replace -f -`"
      ja: "1行でもできます: `kubectl get configmap shirt -o yaml | sed s/red/blue/ | kubectl replace -f -`"
    solution: [kubectl get configmap shirt -o yaml | sed s/red/blue/ | kubectl replace -f -]
  keep:
  - *same
  - text: {en: B's change is kept, ko: B의 변경이 유지됨, ja: Bの変更が残っている}
    cel: <<shirt>>.size == "large"
    lost:
      en: "B's `size: large` has been overwritten."
      ko: "B가 쓴 `size: large` 값을 덮어썼습니다."
      ja: "Bの`size: large`が上書きされました。"
  evidence: {key: /registry/configmaps/default/shirt, revision: '{key("/registry/configmaps/default/shirt").mod_revision}', part: diff}
  after:
    en: >-
      Read again, redo the change, and retry.
      This is *optimistic concurrency*: nothing is locked.
      With `kubectl patch`, which sends only the change, kube-apiserver does this for you.
    ko: 다시 읽고, 다시 고치고, 재시도합니다. 아무것도 잠그지 않는 이 방식이 *낙관적 동시성 제어*입니다. 변경분만 보내는 `kubectl patch` 명령을 쓰면 kube-apiserver가 이를 대신합니다.
    ja: 読み込み直し、変更し直して、再試行します。ロックを使わないこの方式が*楽観的並行性制御*です。変更点だけを送る`kubectl patch`では、kube-apiserverがこれを代行します。
also:
- {step: 4, moves: ["kubectl patch configmap shirt -p 'data: {color: blue}'"]}
refused:
# B goes first, so that A's file is the outdated one.
- {step: 1, keep: 3, moves: [kubectl replace -f b.yaml]}
- {step: 4, keep: 2, moves: [grep -v resourceVersion a.yaml | kubectl replace -f -]}
