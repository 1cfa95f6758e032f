format: 1
id: conflict
title: {en: Conflicts, ko: 충돌, ja: 競合}
track: storage
focused: true
builds_on: [revisions]
teaches: [optimistic]
minutes: 6
question:
  en: Two users change different fields of the same object at the same time. Whose change is kept?
  ko: 두 사람이 같은 오브젝트의 다른 필드를 동시에 바꾸면 누구의 변경이 남을까요?
  ja: 2人が同じオブジェクトの別のフィールドを同時に変更。残るのはどちら？
expressions:
  stored: key("/registry/configmaps/default/shirt")
  shirt: object("configmaps", "default", "shirt").data
world: {members: 1, nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
setup:
- kubectl create configmap shirt --from-literal=color=red --from-literal=size=small
- kubectl get configmap shirt -o yaml | grep -v 'creationTimestamp\|namespace\|uid' > /tmp/copy.yaml
- sed s/red/blue/ /tmp/copy.yaml > alice.yaml; sed s/small/large/ /tmp/copy.yaml > bob.yaml; rm /tmp/copy.yaml
steps:
- title: {en: "What does a copy remember?", ko: "사본은 무엇을 기억할까요?", ja: コピーは何を覚えているか}
  text:
    en: Alice and Bob each saved the ConfigMap `shirt` to a file. Alice changed its color, and Bob its size. `kubectl replace -f FILE` sends a whole file.
    ko: Alice와 Bob이 각자 `shirt` 컨피그맵을 파일로 저장했습니다. Alice는 색상을, Bob은 크기를 바꿨습니다. `kubectl replace -f FILE` 명령은 파일 전체를 보냅니다.
    ja: AliceとBobが、それぞれConfigMap `shirt`をファイルに保存しました。Aliceは色を、Bobはサイズを変えました。`kubectl replace -f FILE`は、ファイル全体を送ります。
  caption:
    en: Alice and Bob each saved `shirt` to a file. Alice changed its color, and sends her file first.
    ko: Alice와 Bob이 각자 `shirt` 컨피그맵을 파일로 저장했습니다. 색상을 바꾼 Alice가 먼저 보냅니다.
    ja: AliceとBobが、それぞれ`shirt`をファイルに保存しました。色を変えたAliceが先に送ります。
  stage: {view: overview, tab: versions, key: /registry/configmaps/default/shirt, field: data, open: ~/alice.yaml}
  remember: {copied: <<stored>>.mod_revision, bob: file("~/bob.yaml").text}
  actions:
  - goal: <<shirt>>.color == "blue"
    text:
      en: Send Alice's file, `alice.yaml`
      ko: Alice의 파일 `alice.yaml`을 보내세요
      ja: Aliceのファイル`alice.yaml`を送ってください
    hints:
    - {en: &replace-f-1 "`kubectl replace -f alice.yaml`", ko: *replace-f-1, ja: *replace-f-1}
    solution: &alice [kubectl replace -f alice.yaml]
    taps: [{text: {en: Send it, ko: 보내기, ja: 送る}, moves: *alice}]
  - enter: was.copied
    stage: &copy {view: overview, tab: versions, key: /registry/configmaps/default/shirt, field: data, open: ~/bob.yaml}
    text:
      en: Read `bob.yaml`. Which revision did Bob copy?
      ko: "`bob.yaml` 파일을 읽어 보세요. Bob이 복사한 리비전은 몇 번일까요?"
      ja: "`bob.yaml`を読んで、Bobがコピーしたリビジョンを入力してください。"
    caption:
      en: This is `bob.yaml`. Which revision did Bob copy?
      ko: "`bob.yaml` 파일입니다. Bob은 어느 리비전을 복사했을까요?"
      ja: これは`bob.yaml`です。Bobは、どのリビジョンをコピーしたでしょうか。
    wrong:
    - enter: <<stored>>.mod_revision
      why:
        en: That is the object's revision now. Bob made the copy before Alice's write.
        ko: 오브젝트의 현재 리비전입니다. Bob은 Alice가 쓰기 전에 복사했습니다.
        ja: それはオブジェクトの現在のリビジョンです。Bobがコピーしたのは、Aliceの書き込みより前です。
    hints:
    - {en: Look for `resourceVersion`., ko: "`resourceVersion` 필드를 찾으세요.", ja: "`resourceVersion`を探してください。"}
  keep:
  - &same
    text: {en: "`shirt` and its history exist", ko: "`shirt` 컨피그맵과 그 이력이 있음", ja: "`shirt`とその履歴が残っている"}
    cel: <<stored>>.create_revision == was.copied && compacted <= was.copied
    lost:
      en: The object that Alice and Bob copied has been deleted, or its history has been compacted.
      ko: Alice와 Bob이 복사한 오브젝트가 삭제되었거나 그 이력이 컴팩션되었습니다.
      ja: AliceとBobがコピーしたオブジェクトが削除されたか、その履歴がコンパクションされました。
  - &file
    text:
      en: "`bob.yaml` is as Bob left it"
      ko: "`bob.yaml` 파일이 Bob이 저장한 그대로임"
      ja: "`bob.yaml`がBobが保存したままである"
    cel: file("~/bob.yaml").text == was.bob
    lost:
      en: "`bob.yaml` has been changed or removed."
      ko: "`bob.yaml` 파일이 변경되거나 삭제되었습니다."
      ja: "`bob.yaml`が変更または削除されました。"
  - &first
    text: {en: Only Alice has changed `shirt`, ko: Alice만 `shirt` 컨피그맵을 변경함, ja: "`shirt`を変更したのはAliceだけである"}
    cel: <<stored>>.version == 1 || <<shirt>>.color == "blue" && <<shirt>>.size == "small"
    lost: {en: Another write came first., ko: 다른 쓰기가 먼저 저장되었습니다., ja: 別の書き込みが先に保存されました。}
  claims: [<<stored>>.mod_revision > was.copied]
  evidence: {part: picture}
  after:
    en: "Bob's copy is now outdated: `shirt` is at revision {string(<<stored>>.mod_revision)}."
    ko: 이제 Bob의 사본은 최신이 아닙니다. `shirt`의 리비전은 {string(<<stored>>.mod_revision)}입니다.
    ja: Bobのコピーは古くなりました。`shirt`のリビジョンは{string(<<stored>>.mod_revision)}です。
- title: {en: "Does Bob's change get through?", ko: "Bob의 변경은 저장될까요?", ja: Bobの変更は通るか}
  text:
    en: Bob edited a different field than Alice did.
    ko: Bob이 고친 필드는 Alice가 고친 필드와 다릅니다.
    ja: Bobが編集したのは、Aliceとは別のフィールドです。
  caption:
    en: In `bob.yaml`, Bob changed only the size.
    ko: Bob은 `bob.yaml` 파일에서 크기만 바꿨습니다.
    ja: Bobが`bob.yaml`で変えたのは、サイズだけです。
  figure: {open: ~/bob.yaml, line: 4}
  stage: *copy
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
      en: The API server compares only `resourceVersion`, not the fields that changed.
      ko: API 서버는 바뀐 필드가 아니라 `resourceVersion` 값만 비교합니다.
      ja: APIサーバーが比べるのは`resourceVersion`だけで、変更されたフィールドは見ません。
  actions:
  - goal: new_requests.exists(r, r.name == "shirt" && r.reason == "Conflict")
    text: {en: Send Bob's file, ko: Bob의 파일을 보내세요, ja: Bobのファイルを送ってください}
    hints:
    - {en: &replace-f-2 "`kubectl replace -f bob.yaml`", ko: *replace-f-2, ja: *replace-f-2}
    solution: &send [kubectl replace -f bob.yaml]
    taps: [{text: {en: Send it, ko: 보내기, ja: 送る}, moves: *send}]
  keep: [*same, *file, *first]
  claims: ['<<shirt>>.size == "small"']
  evidence: {output: Conflict}
  after:
    en: A mismatch is a conflict, with the HTTP status 409. Nothing is written to etcd.
    ko: 값이 다르면 충돌이며 HTTP 상태 코드는 409입니다. etcd에는 아무것도 저장되지 않습니다.
    ja: 一致しなければ競合で、HTTPステータスは409です。etcdには何も書き込まれません。
- title: {en: "What if Bob drops the number?", ko: "Bob이 번호를 지우면 어떻게 될까요?", ja: Bobが番号を消したら}
  text: {en: Bob just wants the error to go away., ko: Bob은 그저 오류를 없애고 싶을 뿐입니다., ja: Bobは、とにかくエラーを消したいと考えました。}
  caption:
    en: To get rid of the error, Bob deletes the `resourceVersion` line.
    ko: Bob은 오류를 없애려고 `resourceVersion` 줄을 지웁니다.
    ja: Bobは、エラーを消すために`resourceVersion`の行を削除します。
  stage: {view: overview, tab: versions, key: /registry/configmaps/default/shirt, field: data, open: ~/bob.yaml, line: 8}
  actions:
  - goal: <<shirt>>.size == "large" && <<shirt>>.color == "red"
    text:
      en: Delete the `resourceVersion` line in `bob.yaml`, press Save, and send the file again
      ko: "`bob.yaml` 파일에서 `resourceVersion` 줄을 지우고 저장한 뒤 다시 보내세요"
      ja: "`bob.yaml`の`resourceVersion`の行を削除して保存し、もう一度送ってください"
    hints:
    - en: It is the last line. Then run `kubectl replace -f bob.yaml`.
      ko: 마지막 줄입니다. 그다음 `kubectl replace -f bob.yaml` 명령을 실행하세요.
      ja: 最後の行です。その後、`kubectl replace -f bob.yaml`を実行してください。
    solution: &forced [{file: ~/bob.yaml, text: "apiVersion: v1\ndata:\n  color: red\n  size: large\nkind: ConfigMap\nmetadata:\n  name: shirt\n"}, kubectl replace -f bob.yaml]
    taps: [{text: {en: Send it without that line, ko: 그 줄 없이 보내기, ja: その行を消して送る}, moves: *forced}]
  - enter: '["color", "data.color", "색상", "색", "色"]'
    text:
      en: Which field changed, although Bob did not edit it?
      ko: Bob이 고치지 않았는데도 바뀐 필드는 무엇일까요?
      ja: Bobが編集していないのに変わったフィールドを入力してください。
    caption:
      en: Which field changed, although Bob did not edit it?
      ko: Bob이 고치지 않았는데도 바뀐 필드는 무엇일까요?
      ja: Bobが編集していないのに変わったのは、どのフィールドでしょうか。
    wrong:
    - enter: '["size", "data.size"]'
      why: {en: That is the change that Bob wanted., ko: Bob이 의도한 변경입니다., ja: それはBobが意図した変更です。}
    - enter: '["red", "blue"]'
      why:
        en: That is its value. Enter the field's name.
        ko: 그것은 값입니다. 필드 이름을 입력하세요.
        ja: それは値です。フィールドの名前を入力してください。
    hints:
    - en: Compare the two newest revisions in the picture.
      ko: 그림에서 최근 두 리비전을 비교하세요.
      ja: 図で、新しいほうから2つのリビジョンを比べてください。
  keep:
  - *same
  - text:
      en: "`shirt` has the values of Alice's file or of Bob's"
      ko: "`shirt`의 값이 Alice나 Bob의 파일과 같음"
      ja: "`shirt`の値がAliceかBobのファイルと同じである"
    cel: <<shirt>>.color + " " + <<shirt>>.size in ["blue small", "red large"]
    lost:
      en: "`shirt` has been changed in a way that this step does not expect."
      ko: "`shirt` 컨피그맵이 실습의 전제와 다르게 변경되었습니다."
      ja: "`shirt`が、このステップの前提とは違う形で変更されました。"
  advice:
  - when: last_command.exists(c, c.output.contains("has been modified"))
    text:
      en: With the old number, it is a conflict. Delete its line, and press Save before you send the file.
      ko: 이전 번호가 남아 있으면 충돌합니다. 그 줄을 지우고, 보내기 전에 저장하세요.
      ja: 古い番号が残っていると競合します。その行を削除し、送る前に保存してください。
  claims: ['<<shirt>>.color == "red"']
  evidence: {part: picture}
  after:
    en: Without the number, nothing stops an outdated copy. Alice's `blue` is lost, without a warning.
    ko: 번호가 없으면 오래된 사본을 막을 수 없습니다. Alice의 `blue` 값은 경고 없이 사라졌습니다.
    ja: 番号がなければ、古いコピーを止められません。Aliceの`blue`は、警告もなく失われました。
- title: {en: "How do you keep both changes?", ko: "두 변경을 모두 남기려면?", ja: 両方の変更を残すには}
  text:
    en: You are Alice now, and your file is outdated too. `kubectl edit configmap NAME` opens a fresh copy in the editor, and sends it when you save.
    ko: 이번에는 Alice의 입장입니다. Alice의 파일도 오래되었습니다. `kubectl edit configmap NAME` 명령은 최신 사본을 편집기에서 열고, 저장하면 서버로 보냅니다.
    ja: 今度はAliceの立場です。Aliceのファイルも古くなっています。`kubectl edit configmap NAME`は、最新のコピーをエディターで開き、保存すると送信します。
  caption:
    en: Alice makes her change again, on a fresh copy.
    ko: Alice가 최신 사본에서 같은 변경을 다시 합니다.
    ja: Aliceが、最新のコピーに同じ変更をもう一度加えます。
  stage: {view: overview, tab: versions, key: /registry/configmaps/default/shirt, field: data}
  actions:
  - goal: <<shirt>>.color == "blue" && <<shirt>>.size == "large"
    text:
      en: Make `shirt` blue again, and keep it large
      ko: "`shirt`의 크기는 `large`로 두고 색상만 `blue`로 되돌리세요"
      ja: "`shirt`のサイズは`large`のまま、色を`blue`に戻してください"
    hints:
    - en: Run `kubectl edit configmap shirt`, and replace `red`.
      ko: "`kubectl edit configmap shirt` 명령을 실행하고 `red` 값을 바꾸세요."
      ja: "`kubectl edit configmap shirt`を実行して、`red`を書き換えてください。"
    solution: &again [kubectl get configmap shirt -o yaml | sed s/red/blue/ | kubectl replace -f -]
    taps: [{text: {en: Change a fresh copy, ko: 최신 사본 고치기, ja: 最新のコピーを変更する}, moves: *again}]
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
      en: That copy is outdated. Start from a fresh one, with `kubectl edit`.
      ko: 오래된 사본입니다. `kubectl edit` 명령으로 최신 사본에서 시작하세요.
      ja: そのコピーは古くなっています。`kubectl edit`で、最新のコピーから始めてください。
  evidence: {part: picture}
  after:
    en: "Read again, redo the change, and retry. This is *optimistic concurrency*: nothing is locked. Controllers work this way too."
    ko: 다시 읽고, 다시 고치고, 다시 보냅니다. 아무것도 잠그지 않는 이 방식이 *낙관적 동시성 제어*입니다. 컨트롤러도 이렇게 동작합니다.
    ja: 読み直し、変更し直して、もう一度送ります。何もロックしないこの方式が*楽観的並行性制御*です。コントローラーも同じように動きます。
also:
- {step: 2, moves: [kubectl apply -f bob.yaml]}
- {step: 3, moves: [grep -v resourceVersion bob.yaml | kubectl apply -f -]}
- {step: 4, moves: ["kubectl patch configmap shirt -p 'data: {color: blue}'"]}
refused:
# Bob goes first, so that Alice's file is the outdated one.
- {step: 1, keep: 3, moves: *send}
- {step: 3, goal: 1, moves: *send}
- {step: 4, goal: 1, moves: *alice}
- {step: 4, keep: 2, moves: [grep -v resourceVersion alice.yaml | kubectl replace -f -]}
