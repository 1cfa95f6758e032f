format: 1
id: conflict-challenge
challenge: true
follows: conflict
title: {en: Resolve a conflict, ko: 충돌 해결하기, ja: 競合を解決する}
track: storage
minutes: 5
variables:
- {name: mine, kind: choice, default: timeout, choices: [timeout, batch, retries]}
- {name: theirs, kind: choice, default: limit, choices: [limit, workers, delay]}
# The number of unrelated writes after the copy was made.
- {name: gap, kind: choice, default: 2, choices: [2, 4, 1]}
expressions:
  data: object("configmaps", "default", "checkout").data
  lost: >-
    was.entries.filter(k, !readable("/registry/configmaps/default/checkout")
    || !has(object("configmaps", "default", "checkout").data)
    || !(k in object("configmaps", "default", "checkout").data)
    || object("configmaps", "default", "checkout").data[k] != was.data[k])
world: {members: 1, nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
setup:
- kubectl create configmap checkout $(for k in batch delay limit retries timeout workers; do echo --from-literal=$k=10; done)
- "kubectl patch configmap checkout -p 'data: {currency: EUR}'"
- "kubectl get configmap checkout -o yaml | sed '/ <<mine>>:/s/10/45/' > mine.yaml"
- for n in $(seq <<gap>>); do kubectl create configmap banner-$n; done
- "kubectl patch configmap checkout -p 'data: {<<theirs>>: \"25\"}'"
- "kubectl patch configmap checkout -p 'data: {currency: USD, region: west}'"
commands:
- grep resourceVersion FILE
- kubectl get cm NAME -o yaml > FILE
- kubectl replace -f FILE
steps:
- title: {en: Your turn, ko: 직접 해 보기, ja: やってみましょう}
  text:
    en: Yesterday you saved the ConfigMap `checkout` to `mine.yaml`, and changed one value in the file. Your team has updated the ConfigMap since. Work out which change is yours, and store it without undoing theirs.
    ko: 어제 `checkout` 컨피그맵을 `mine.yaml` 파일로 저장하고 값 하나를 고쳤습니다. 그 뒤에 팀원들이 컨피그맵을 업데이트했습니다. 직접 고친 값을 찾아내고, 팀원들의 변경을 되돌리지 않으면서 저장하세요.
    ja: 昨日、ConfigMap `checkout`を`mine.yaml`に保存し、ファイルの値を1つ変更しました。その後、チームがConfigMapを更新しています。自分の変更がどれかを調べ、チームの変更を取り消さずに保存してください。
  stage: {view: keys, key: /registry/configmaps/default/checkout, open: ~/mine.yaml}
  remember:
    revisions: history("/registry/configmaps/default/checkout").map(v, v.mod_revision)
    data: <<data>>
    entries: <<data>>.filter(k, k != "<<mine>>")
  goals:
  - text:
      en: The first revision that changed `checkout` after you saved your copy
      ko: 사본을 저장한 뒤 `checkout` 컨피그맵이 처음 변경된 리비전
      ja: コピーを保存した後、`checkout`が最初に変更されたリビジョン
    enter: was.revisions[2]
    wrong:
    - enter: was.revisions[1]
      why:
        en: That is the revision that you copied. Your copy was still current then.
        ko: 복사한 시점의 리비전입니다. 그때는 사본이 아직 최신이었습니다.
        ja: それはコピーしたリビジョンです。その時点では、コピーはまだ最新でした。
    - enter: was.revisions[1] + 1
      why:
        en: That revision wrote another key. Only a write of `checkout` makes your copy outdated.
        ko: 다른 키를 쓴 리비전입니다. `checkout` 컨피그맵이 바뀐 리비전을 찾으세요.
        ja: それは別のキーへの書き込みです。コピーが古くなるのは、`checkout`への書き込みがあったときだけです。
    - enter: was.revisions[3]
      why:
        en: Your copy was already outdated before that write.
        ko: 그 쓰기 전에 이미 사본은 오래된 상태였습니다.
        ja: その書き込みの前に、コピーはすでに古くなっていました。
    show: {view: keys, key: /registry/configmaps/default/checkout}
  - text: {en: "`checkout` has your change", ko: "`checkout`에 직접 고친 값이 저장됨", ja: "`checkout`に自分の変更が保存されている"}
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
  - text: {en: "`checkout` and its history are not deleted", ko: "`checkout` 컨피그맵과 그 이력을 삭제하지 않음", ja: "`checkout`とその履歴を削除しない"}
    cel: key("/registry/configmaps/default/checkout").create_revision == was.revisions[0] && compacted <= was.revisions[1]
    lost:
      en: "`checkout` has been deleted, or its history has been compacted."
      ko: "`checkout` 컨피그맵이 삭제되었거나 그 이력이 컴팩션되었습니다."
      ja: "`checkout`が削除されたか、その履歴がコンパクションされました。"
  advice:
  - when: last_command.exists(c, c.output.contains("has been modified"))
    text:
      en: Your copy is outdated. Save the current ConfigMap to another file, and repeat only your change there.
      ko: 사본이 오래되었습니다. 현재 컨피그맵을 다른 파일로 저장하고, 거기에 자신의 변경만 다시 넣으세요.
      ja: コピーが古くなっています。現在のConfigMapを別のファイルに保存し、自分の変更だけを加え直してください。
  hints:
  - en: Compare your file with the revision that you copied, not with the latest. The only difference is your change.
    ko: 파일을 지금 저장된 오브젝트와 비교하면 양쪽의 변경이 섞여 보입니다. 복사한 리비전과 비교하면 직접 고친 값만 다릅니다.
    ja: ファイルを現在のオブジェクトと比べると、自分とチームの変更が混ざります。コピーしたリビジョンと比べれば、違いは自分の変更だけです。
  - en: Read `resourceVersion` in `mine.yaml`, and select that revision in the key's history. The later rows are your team's. Then make your change again, on a new copy.
    ko: "`mine.yaml` 파일의 `resourceVersion` 값을 확인하고 키의 이력에서 그 리비전을 선택하세요. 그 뒤의 행이 팀원들의 변경입니다. 그런 다음 새 사본에서 같은 값을 다시 고칩니다."
    ja: "`mine.yaml`の`resourceVersion`を確認し、キーの履歴でそのリビジョンを選択します。それより後の行がチームの変更です。その後、新しいコピーに自分の変更を加え直します。"
  - en: 'You set `<<mine>>` to `"45"`. To send only that, run `kubectl patch cm checkout -p ''data: { <<mine>>: "45" }''`.'
    ko: '직접 고친 값은 `<<mine>>` 필드의 `"45"`입니다. 이 값만 보내려면 `kubectl patch cm checkout -p ''data: { <<mine>>: "45" }''` 명령을 실행하세요.'
    ja: '自分の変更は、`<<mine>>`を`"45"`にしたことです。これだけを送るには、`kubectl patch cm checkout -p ''data: { <<mine>>: "45" }''`を実行します。'
solution:
- - grep resourceVersion mine.yaml
  - etcdctl get /registry/configmaps/default/checkout -w json --rev=$(($(etcdctl get /registry/configmaps/default/checkout -w json | jq '.kvs[0].mod_revision') - 1)) | jq '.kvs[0].mod_revision'
  - "kubectl get configmap checkout -o yaml | sed '/ <<mine>>:/s/10/45/' | kubectl replace -f -"
also:
- moves: ["kubectl patch configmap checkout -p 'data: { <<mine>>: \"45\" }'"]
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
  - en: After a conflict, read the object again and redo your change, as controllers do. Or send only the change, as a patch.
    ko: 충돌하면 컨트롤러처럼 오브젝트를 다시 읽고 다시 고치세요. 변경분만 패치로 보내도 됩니다.
    ja: 競合したら、コントローラーと同じようにオブジェクトを読み込み直し、変更し直します。変更点だけをパッチで送る方法もあります。
  - en: Removing `resourceVersion` removes the protection. An old copy then overwrites other changes without a warning.
    ko: "`resourceVersion` 줄을 지우면 보호도 사라집니다. 오래된 사본이 다른 변경을 경고 없이 덮어씁니다."
    ja: "`resourceVersion`を消すと保護もなくなり、古いコピーがほかの変更を警告なしに上書きします。"
  commands:
  - kubectl edit configmap NAME
  - "kubectl patch cm NAME -p 'data: {KEY: VALUE}'"
