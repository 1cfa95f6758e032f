format: 1
id: conflict
title: {en: Conflicts, ko: 충돌, ja: 競合}
track: storage
builds_on: [revisions]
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
    en: "Two users each saved a copy of the ConfigMap `shirt`. Alice set `color: blue` in `a.yaml`, and Bob set `size: large` in `b.yaml`. `kubectl replace` sends a whole file to the server."
    ko: "Alice와 Bob이 `shirt` 컨피그맵의 사본을 각자 저장했습니다. Alice는 `a.yaml` 파일을 `color: blue`, Bob은 `b.yaml` 파일을 `size: large` 값으로 고쳤습니다. `kubectl replace` 명령은 파일 전체를 서버에 보냅니다."
    ja: "AliceとBobが、ConfigMap `shirt`のコピーをそれぞれ保存しました。Aliceは`a.yaml`を`color: blue`に、Bobは`b.yaml`を`size: large`に変えました。`kubectl replace`は、ファイル全体をサーバーに送ります。"
  stage: {view: keys, key: /registry/configmaps/default/shirt}
  remember: {copied: <<stored>>.mod_revision, b: file("~/b.yaml").text}
  actions:
  - run: kubectl replace -f a.yaml
    cel: <<shirt>>.color == "blue"
  - enter: was.copied
    stage: {view: keys, key: /registry/configmaps/default/shirt, open: ~/b.yaml, line: 10}
    text:
      en: Read `b.yaml`, and enter the revision that Bob copied
      ko: "`b.yaml` 파일을 살펴보고, Bob이 복사한 리비전을 입력하세요"
      ja: "`b.yaml`を確認し、Bobがコピーしたリビジョンを入力してください"
    wrong:
    - enter: <<stored>>.mod_revision
      why:
        en: That is the object's revision now. Bob made the copy before Alice's write.
        ko: 오브젝트의 현재 리비전입니다. Bob은 Alice가 쓰기 전에 복사했습니다.
        ja: それはオブジェクトの現在のリビジョンです。Bobがコピーしたのは、Aliceの書き込みより前です。
    hints:
    - en: Look for `resourceVersion`.
      ko: "`resourceVersion` 필드를 찾으세요."
      ja: "`resourceVersion`を探してください。"
  keep:
  - &same
    text: {en: "`shirt` and its history exist", ko: "`shirt` 컨피그맵과 그 이력이 있음", ja: "`shirt`とその履歴が残っている"}
    cel: <<stored>>.create_revision == was.copied && compacted <= was.copied
    lost:
      en: The object that Alice and Bob copied has been deleted, or its history has been compacted.
      ko: Alice와 Bob이 복사한 오브젝트가 삭제되었거나 그 이력이 컴팩션되었습니다.
      ja: AliceとBobがコピーしたオブジェクトが削除されたか、その履歴がコンパクションされました。
  - &file
    text: {en: "`b.yaml` is as Bob left it", ko: "Bob의 `b.yaml` 파일이 그대로 유지됨", ja: "`b.yaml`がBobの保存したままである"}
    cel: file("~/b.yaml").text == was.b
    lost:
      en: "`b.yaml` has been changed or removed."
      ko: "`b.yaml` 파일이 바뀌었거나 삭제되었습니다."
      ja: "`b.yaml`が変更または削除されました。"
  - &first
    text: {en: Only Alice has changed `shirt`, ko: Alice만 `shirt` 컨피그맵을 변경함, ja: "`shirt`を変更したのはAliceだけである"}
    cel: <<stored>>.version == 1 || <<shirt>>.color == "blue" && <<shirt>>.size == "small"
    lost: &other
      en: "`shirt` has been changed in a way that this step does not expect."
      ko: "`shirt` 컨피그맵이 실습의 전제와 다르게 변경되었습니다."
      ja: "`shirt`が、このステップの前提とは違う形で変更されました。"
  claims: [<<stored>>.mod_revision > was.copied]
  evidence: {key: /registry/configmaps/default/shirt, revision: "{was.copied}"}
  after:
    en: "*resourceVersion* is the revision of an object's last write. Bob's copy still says {was.copied}, but the stored object is now at {string(<<stored>>.mod_revision)}."
    ko: "*resourceVersion*은 오브젝트가 마지막으로 저장된 리비전입니다. Bob의 사본은 아직 {was.copied}인데, 저장된 오브젝트는 이제 {string(<<stored>>.mod_revision)}입니다."
    ja: "*resourceVersion*は、オブジェクトが最後に書き込まれたリビジョンです。Bobのコピーは{was.copied}のままですが、保存されたオブジェクトは{string(<<stored>>.mod_revision)}に進んでいます。"
- title: {en: "Does Bob's change get through?", ko: "Bob의 변경은 저장될까요?", ja: Bobの変更は通るか}
  text:
    en: Bob edited a different field than Alice did.
    ko: Bob이 고친 필드는 Alice가 고친 필드와 다릅니다.
    ja: Bobが編集したのは、Aliceとは別のフィールドです。
  stage: {view: overview}
  predict:
    question:
      en: What happens when Bob sends the file?
      ko: Bob이 파일을 보내면 어떻게 될까요?
      ja: Bobがファイルを送ると、どうなるでしょうか。
    options:
    - {en: Both changes are kept, ko: 두 변경이 모두 남음, ja: 両方の変更が残る}
    - {en: Alice's change is lost, ko: Alice의 변경이 사라짐, ja: Aliceの変更が失われる}
    - {en: Bob's request is rejected, ko: Bob의 요청이 거부됨, ja: Bobのリクエストが拒否される}
    right: 3
    why:
      en: kube-apiserver compares only `resourceVersion`, not the fields that changed.
      ko: kube-apiserver는 바뀐 필드가 아니라 `resourceVersion` 값만 비교합니다.
      ja: kube-apiserverが比べるのは`resourceVersion`だけで、変更されたフィールドは見ません。
  actions:
  - run: kubectl replace -f b.yaml
    fails: true
    cel: new_requests.exists(r, r.name == "shirt" && r.reason == "Conflict")
  keep: [*same, *file, *first]
  claims: ['<<shirt>>.size == "small"']
  evidence: {phase: read}
  after:
    en: "A mismatch is a *conflict*: the response is 409, and nothing is written to etcd."
    ko: 값이 다르면 *충돌*입니다. 응답은 409이고 etcd에는 아무것도 쓰지 않습니다.
    ja: 一致しなければ*競合*です。応答は409で、etcdには何も書き込まれません。
- title: {en: "What if Bob drops the number?", ko: "Bob이 번호를 지우면 어떻게 될까요?", ja: Bobが番号を消すと}
  text:
    en: To get rid of the error, Bob sends the same file without its `resourceVersion` line.
    ko: Bob은 오류를 없애려고 같은 파일에서 `resourceVersion` 줄만 빼고 보냅니다.
    ja: エラーを避けようと、Bobは同じファイルから`resourceVersion`の行を除いて送ります。
  stage: {view: changes}
  actions:
  - run: grep -v resourceVersion b.yaml | kubectl replace -f -
    cel: <<shirt>>.size == "large" && <<shirt>>.color == "red"
  - find: {field: data.color}
    text:
      en: Select the change that Bob did not intend
      ko: Bob이 의도하지 않은 변경을 선택하세요
      ja: Bobが意図していなかった変更を選択してください
    wrong:
    - find: {field: data.size}
      why: {en: That is the change that Bob wanted., ko: Bob이 의도한 변경입니다., ja: それはBobが意図した変更です。}
    hints:
    - {en: Bob edited only `size`., ko: Bob은 `size` 필드만 고쳤습니다., ja: Bobが編集したのは`size`だけです。}
  keep:
  - *same
  - text: {en: "`shirt` has the values of Alice's file or of Bob's", ko: "`shirt`의 값이 Alice나 Bob의 파일과 같음", ja: "`shirt`の値がAliceかBobのファイルと同じである"}
    cel: <<shirt>>.color + " " + <<shirt>>.size in ["blue small", "red large"]
    lost: *other
  - text: {en: "`b.yaml` still has Bob's values", ko: "`b.yaml` 파일에 Bob의 값이 남아 있음", ja: "`b.yaml`にBobの値が残っている"}
    cel: 'file("~/b.yaml").text.contains("color: red") && file("~/b.yaml").text.contains("size: large")'
    lost:
      en: "`b.yaml` no longer has `color: red` and `size: large`."
      ko: "`b.yaml` 파일에서 `color: red` 또는 `size: large` 줄이 사라졌습니다."
      ja: "`b.yaml`から`color: red`または`size: large`がなくなりました。"
  claims: ['<<shirt>>.color == "red"']
  after:
    en: Alice's `blue` is lost, without a warning. kubectl filled in the current `resourceVersion`, so Bob's outdated copy passed the check.
    ko: Alice의 `blue` 값이 경고 없이 사라졌습니다. kubectl이 현재 `resourceVersion` 값을 채워 넣어서 Bob의 오래된 사본이 검사를 통과했습니다.
    ja: Aliceの`blue`は、警告もなく失われました。kubectlが現在の`resourceVersion`を補ったため、Bobの古いコピーが検査を通りました。
- title: {en: "How do you keep both changes?", ko: "두 변경을 모두 남기려면?", ja: 両方の変更を残すには}
  text:
    en: You are Alice now. `a.yaml` is outdated too, so start from a new copy.
    ko: 이번에는 Alice의 차례입니다. `a.yaml` 파일도 오래된 사본이므로 새 사본에서 시작하세요.
    ja: 今度はAliceの番です。`a.yaml`も古くなっているため、新しいコピーから始めます。
  stage: {view: keys, key: /registry/configmaps/default/shirt}
  actions:
  - run: kubectl get cm shirt -o yaml > new.yaml
    cel: '<<shirt>>.color == "blue" || file("~/new.yaml") != null && file("~/new.yaml").text.contains("size: large")'
  - goal: <<shirt>>.color == "blue" && <<shirt>>.size == "large"
    stage: {view: keys, key: /registry/configmaps/default/shirt, open: ~/new.yaml, line: 3}
    text:
      en: In `new.yaml`, change `color` to `blue`. Press Save, and send the file
      ko: "`new.yaml` 파일에서 `color` 필드를 `blue` 값으로 바꾸세요. ‘저장’을 누른 뒤 파일을 서버에 보내세요"
      ja: "`new.yaml`の`color`を`blue`に変えてください。「保存」を押してから、ファイルを送ります"
    hints:
    - en: Run `kubectl replace -f new.yaml`.
      ko: "`kubectl replace -f new.yaml` 명령을 실행하세요."
      ja: "`kubectl replace -f new.yaml`を実行してください。"
    solution: [sed -i s/red/blue/ new.yaml && kubectl replace -f new.yaml]
  keep:
  - *same
  - text: {en: Bob's change is kept, ko: Bob의 변경이 유지됨, ja: Bobの変更が残っている}
    cel: <<shirt>>.size == "large"
    lost:
      en: "Bob's `size: large` has been overwritten."
      ko: "Bob이 쓴 `size: large` 값을 덮어썼습니다."
      ja: "Bobの`size: large`が上書きされました。"
  advice:
  - when: last_command.exists(c, c.output.contains("has been modified"))
    text:
      en: That copy is outdated. Save a new one, and make your change there.
      ko: 오래된 사본입니다. 새 사본을 저장해 거기서 고치세요.
      ja: そのコピーは古くなっています。新しいコピーを保存し、そちらを変更してください。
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
- {step: 4, goal: 2, moves: [kubectl get cm shirt -o yaml > new.yaml, kubectl replace -f a.yaml]}
# Bob goes first, so that Alice's file is the outdated one.
- {step: 1, keep: 3, moves: [kubectl replace -f b.yaml]}
- {step: 4, keep: 2, moves: [grep -v resourceVersion a.yaml | kubectl replace -f -]}
