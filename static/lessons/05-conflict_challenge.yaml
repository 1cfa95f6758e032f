format: 1
id: conflict-challenge
challenge: true
follows: conflict
title: {en: Resolve a conflict, ko: 충돌 해결하기, ja: 競合を解決する}
track: storage
focused: true
minutes: 5
variables:
- {name: mine, kind: choice, default: mug, choices: [mug, cap, bag]}
- {name: theirs, kind: choice, default: 25, choices: [25, 18, 32]}
expressions:
  data: object("configmaps", "default", "prices").data
  lost: >-
    was.entries.filter(k, !readable("/registry/configmaps/default/prices")
    || !has(object("configmaps", "default", "prices").data)
    || !(k in object("configmaps", "default", "prices").data)
    || object("configmaps", "default", "prices").data[k] != was.data[k])
world: {members: 1, nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
setup:
- kubectl create configmap prices --from-literal=bag=30 --from-literal=cap=15 --from-literal=mug=12
- "kubectl patch configmap prices -p 'data: {bag: \"28\", cap: \"14\", mug: \"11\"}'"
- kubectl get configmap prices -o yaml | grep -v 'creationTimestamp\|namespace\|uid' | sed '/ <<mine>>:/s/[0-9][0-9]/45/' > mine.yaml
- >-
  kubectl get configmap prices -o json
  | jq '.data = {bag: "<<theirs>>", cap: "16", mug: "13", <<mine>>: .data.<<mine>>}' | kubectl replace -f -
- "kubectl patch configmap prices -p 'data: {pen: \"3\"}'"
commands:
- kubectl edit configmap NAME
- kubectl replace -f FILE
steps:
- title: {en: Your turn, ko: 직접 해 보기, ja: やってみましょう}
  text:
    en: Yesterday you saved the ConfigMap `prices` to `mine.yaml`, and changed one price in the file. Your team has updated `prices` since. Work out which change is yours, and store it without undoing theirs.
    ko: 어제 `prices` 컨피그맵을 `mine.yaml` 파일로 저장하고 파일에서 가격 하나를 바꿨습니다. 그 뒤에 팀에서 `prices` 컨피그맵을 수정했습니다. 내가 바꾼 것을 찾아, 팀의 변경을 되돌리지 않고 저장하세요.
    ja: 昨日、ConfigMap `prices`を`mine.yaml`に保存し、ファイルの価格を1つ変えました。その後、チームが`prices`を更新しました。自分の変更を見つけ、チームの変更を消さずに保存してください。
  stage: {view: overview, tab: history, key: /registry/configmaps/default/, field: data, open: ~/mine.yaml}
  remember:
    revisions: history("/registry/configmaps/default/prices").map(v, v.mod_revision)
    data: <<data>>
    entries: <<data>>.filter(k, k != "<<mine>>")
  goals:
  - text: {en: The item whose price you changed, ko: 내가 가격을 바꾼 상품, ja: 自分が価格を変えた商品}
    enter: '"<<mine>>"'
    wrong:
    - enter: was.entries
      why:
        en: That was your team. Compare your file with the revision that you copied.
        ko: 그것은 팀이 바꾼 것입니다. 파일을 복사 당시의 리비전과 비교하세요.
        ja: それはチームの変更です。ファイルを、コピーしたときのリビジョンと比べてください。
  - text: {en: "`prices` has your change", ko: "`prices`에 내 변경이 반영됨", ja: "`prices`に自分の変更が入っている"}
    cel: <<data>>["<<mine>>"] == "45"
    now:
      en: '{string(<<data>>.exists(k, k == "<<mine>>" && <<data>>[k] == "45") ? "your change is in it." : "your change is missing.")}'
      ko: '{string(<<data>>.exists(k, k == "<<mine>>" && <<data>>[k] == "45") ? "저장되었습니다." : "저장되지 않았습니다.")}'
      ja: '{string(<<data>>.exists(k, k == "<<mine>>" && <<data>>[k] == "45") ? "保存されています。" : "保存されていません。")}'
  keep:
  - text: {en: Every other value stays as your team left it, ko: 나머지 값은 팀원들이 저장한 그대로임, ja: ほかの値はチームが保存したままである}
    cel: <<lost>> == []
    lost:
      en: 'Overwritten or gone: {<<lost>>}'
      ko: '덮어썼거나 없어진 값: {<<lost>>}'
      ja: '上書きされた、または消えた値: {<<lost>>}'
  - text: {en: "`prices` and its history are not deleted", ko: "`prices` 컨피그맵과 그 이력을 삭제하지 않음", ja: "`prices`とその履歴を削除しない"}
    cel: key("/registry/configmaps/default/prices").create_revision == was.revisions[0] && compacted <= was.revisions[1]
    lost:
      en: "`prices` has been deleted, or its history has been compacted."
      ko: "`prices` 컨피그맵이 삭제되었거나 그 이력이 컴팩션되었습니다."
      ja: "`prices`が削除されたか、その履歴がコンパクションされました。"
  advice:
  - when: last_command.exists(c, c.output.contains("has been modified"))
    text:
      en: That copy is outdated. Start from a fresh one, with `kubectl edit`.
      ko: 오래된 사본입니다. `kubectl edit` 명령으로 최신 사본에서 시작하세요.
      ja: そのコピーは古くなっています。`kubectl edit`で、最新のコピーから始めてください。
  hints:
  - en: In the picture, choose the revision that your file names. Only your change differs from it. Make that change again, on a fresh copy.
    ko: 그림에서 파일에 적힌 리비전을 선택하세요. 그 리비전과 다른 곳이 내 변경입니다. 최신 사본에서 같은 변경을 다시 하세요.
    ja: 図で、ファイルに書かれたリビジョンを選んでください。違っている箇所が自分の変更です。最新のコピーに、同じ変更をもう一度加えてください。
  - en: Run `kubectl edit configmap prices`, and set `<<mine>>` to `"45"`.
    ko: '`kubectl edit configmap prices` 명령을 실행하고 `<<mine>>` 값을 `"45"`로 바꾸세요.'
    ja: '`kubectl edit configmap prices`を実行して、`<<mine>>`を`"45"`にしてください。'
solution:
- - "kubectl get configmap prices -o yaml | sed '/ <<mine>>:/s/[0-9][0-9]/45/' | kubectl replace -f -"
also:
- moves: ["kubectl patch configmap prices -p 'data: { <<mine>>: \"45\" }'"]
refused:
# The outdated copy is rejected.
- {goal: 2, moves: [kubectl apply -f mine.yaml]}
- {goal: 2, moves: [kubectl replace -f mine.yaml]}
# Without its resourceVersion, it overwrites the team's changes.
- {keep: 1, moves: [grep -v resourceVersion mine.yaml | kubectl replace -f -]}
- {keep: 2, moves: [kubectl replace --force -f mine.yaml]}
recap:
  points:
  - en: An update with an outdated `resourceVersion` is rejected with 409 Conflict, whichever fields it changes.
    ko: "`resourceVersion` 값이 오래된 업데이트는 어느 필드를 바꾸든 409 Conflict 응답으로 거부됩니다."
    ja: "`resourceVersion`が古い更新は、どのフィールドを変更していても409 Conflictで拒否されます。"
  - en: After a conflict, read the object again and redo your change, as controllers do.
    ko: 충돌하면 컨트롤러처럼 오브젝트를 다시 읽고 다시 고치세요.
    ja: 競合したら、コントローラーと同じようにオブジェクトを読み込み直し、変更し直します。
  - en: Removing `resourceVersion` removes the protection. An old copy then overwrites other changes without a warning.
    ko: "`resourceVersion` 줄을 지우면 보호도 사라집니다. 오래된 사본이 다른 변경을 경고 없이 덮어씁니다."
    ja: "`resourceVersion`を消すと保護もなくなり、古いコピーがほかの変更を警告なしに上書きします。"
  commands:
  - kubectl edit configmap NAME
  - kubectl replace -f FILE
