format: 1
id: conflict
title: {en: Reproduce an update conflict, ko: 충돌 직접 재현하기, ja: 更新の競合を再現する}
track: storage
minutes: 12
question:
  en: Two users change different fields of the same object at the same time. Whose change is kept?
  ko: 두 사용자가 같은 오브젝트의 서로 다른 필드를 동시에 수정하면 누구의 변경이 남을까요?
  ja: 2人のユーザーが同じオブジェクトの別々のフィールドを同時に変更すると、どちらの変更が残るでしょうか。
world: {}
files:
  "~/cm.yaml": |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: cm
    data:
      color: teal
      size: "3"
  "~/color.yaml": |
    data:
      color: navy
  "~/size.yaml": |
    data:
      size: "9"
steps:
# 1: two copies
- text:
    en: >-
      The ConfigMap `cm` has a `color` and a `size`. Two users, A and B, want to change it.
      Create it from `cm.yaml`, then save the live object as both `a.yaml` and `b.yaml`.
    ko: >-
      `cm` 컨피그맵에는 `color`, `size` 값이 있고, 사용자 A와 B가 이를 수정하려고 합니다.
      `cm.yaml` 파일로 컨피그맵을 생성한 다음, 클러스터에서 조회한 오브젝트를 `a.yaml`, `b.yaml` 파일에 저장하세요.
    ja: ConfigMap`cm`には`color`と`size`があり、AさんとBさんがこれを変更しようとしています。`cm.yaml`から作成し、クラスターから取得したオブジェクトを`a.yaml`と`b.yaml`に保存してください。
  stage: {view: overview, open: ~/cm.yaml}
  type: kubectl apply -f cm.yaml && kubectl get cm cm -o yaml | tee a.yaml > b.yaml
  goals:
  - text:
      en: Create `cm`
      ko: "`cm` 컨피그맵 생성"
      ja: "`cm`を作成する"
    cel: object("configmaps", "default", "cm") != null
    unmet:
      en: The `default` namespace has no ConfigMap `cm`.
      ko: "`default` 네임스페이스에 `cm` 컨피그맵이 없습니다."
      ja: 名前空間`default`にConfigMap`cm`がありません。
  - text:
      en: Read `cm` from kube-apiserver
      ko: kube-apiserver에서 `cm` 컨피그맵 조회
      ja: kube-apiserverから`cm`を取得する
    cel: requests.exists(r, r.verb == "GET" && r.resource == "configmaps" && r.name == "cm" && r.code == 200)
    unmet:
      en: Copying `cm.yaml` is not enough, because it has no `resourceVersion`.
      ko: "`cm.yaml` 파일에는 `resourceVersion` 필드가 없으므로 복사하는 것만으로는 부족합니다."
      ja: "`cm.yaml`には`resourceVersion`がないため、コピーするだけでは不十分です。"
  after:
    en: >-
      The object that you read has `resourceVersion` {object("configmaps", "default", "cm").metadata.resourceVersion}.
      It identifies the version that A and B start from.
    ko: >-
      조회한 오브젝트의 `resourceVersion` 값은 {object("configmaps", "default", "cm").metadata.resourceVersion}입니다.
      A와 B는 모두 이 버전을 기준으로 수정합니다.
    ja: >-
      取得したオブジェクトの`resourceVersion`は{object("configmaps", "default", "cm").metadata.resourceVersion}です。AさんもBさんも、このバージョンを基に変更します。
  hints:
  - en: Get both copies from the cluster.
    ko: 두 사본 모두 클러스터에서 가져오세요.
    ja: どちらのコピーもクラスターから取得してください。
  - en: "`kubectl get -o yaml` prints the live object, and `>` redirects the output to a file."
    ko: "`kubectl get -o yaml` 명령은 저장된 오브젝트를 출력하고, `>` 기호는 출력을 파일로 보냅니다."
    ja: "`kubectl get -o yaml`は保存されたオブジェクトを出力し、`>`はそれをファイルに送ります。"
  - en: "`kubectl apply -f cm.yaml`, then `kubectl get cm cm -o yaml | tee a.yaml > b.yaml`"
    ko: "`kubectl apply -f cm.yaml`, 그다음 `kubectl get cm cm -o yaml | tee a.yaml > b.yaml`"
    ja: "`kubectl apply -f cm.yaml`、続けて`kubectl get cm cm -o yaml | tee a.yaml > b.yaml`"
# 2: the conflict
- text:
    en: >-
      Act as both users.
      Change `color` in `a.yaml` for A, and `size` in `b.yaml` for B. Then run `kubectl replace -f a.yaml`, followed by `kubectl replace -f b.yaml`.
    ko: >-
      두 사용자의 역할을 모두 해 보세요. A는 `a.yaml` 파일의 `color` 값을, B는 `b.yaml` 파일의 `size` 값을 수정합니다.
      그다음 `kubectl replace -f a.yaml`, `kubectl replace -f b.yaml` 명령을 차례로 실행하세요.
    ja: 2人の操作を順に行います。Aさんとして`a.yaml`の`color`を、Bさんとして`b.yaml`の`size`を変更してください。次に、`kubectl replace -f a.yaml`、`kubectl replace -f b.yaml`の順に実行してください。
  stage: {view: overview}
  predict:
    question:
      en: Which response does B get?
      ko: B는 어떤 응답을 받을까요?
      ja: Bさんは、どんな応答を受け取るでしょうか。
    options:
    - en: No response until A's lock is released
      ko: A의 잠금이 풀릴 때까지 응답이 오지 않음
      ja: Aさんのロックが解除されるまで応答がない
    - en: "200: both changes are stored"
      ko: "200: 두 변경이 모두 저장됨"
      ja: "200: 両方の変更が保存される"
    - en: "200: A's change is lost"
      ko: "200: A의 변경이 사라짐"
      ja: "200: Aさんの変更が失われる"
    - en: "409 Conflict: nothing is written"
      ko: "409 Conflict: 아무것도 저장되지 않음"
      ja: "409 Conflict: 何も書き込まれない"
    right: 4
    why:
      en: >-
        B's file has the `resourceVersion` from before A's update.
        kube-apiserver compares only that value, not individual fields.
      ko: >-
        B의 파일에는 A가 수정하기 전의 `resourceVersion` 값이 들어 있습니다.
        kube-apiserver는 개별 필드가 아니라 이 값만 비교합니다.
      ja: Bさんのファイルには、Aさんが更新する前の`resourceVersion`が入っています。kube-apiserverは個々のフィールドではなく、この値だけを比較します。
  remember:
    color: object("configmaps", "default", "cm").data.color
    size: object("configmaps", "default", "cm").data.size
  goals:
  - text:
      en: Store A's `color`
      ko: A의 `color` 값 저장
      ja: Aさんの`color`を保存する
    cel: object("configmaps", "default", "cm").data.color != was.color
    unmet:
      en: "`color` is still `{was.color}`."
      ko: "`color` 값이 아직 `{was.color}`입니다."
      ja: "`color`はまだ`{was.color}`です。"
  - text:
      en: Send B's update from the earlier copy
      ko: 이전 사본으로 B의 업데이트 전송
      ja: 古いコピーからBさんの更新を送る
    cel: requests.exists(r, r.resource == "configmaps" && r.name == "cm" && r.code == 409 && r.reason == "Conflict")
    unmet:
      en: No request has used an outdated copy. `b.yaml` must be the copy that you saved before A's update.
      ko: 오래된 사본으로 보낸 요청이 없습니다. `b.yaml` 파일은 A가 수정하기 전에 저장한 사본이어야 합니다.
      ja: 古いコピーを使ったリクエストがありません。`b.yaml`には、Aさんの更新より前に保存したコピーを使ってください。
  after:
    en: >-
      kube-apiserver rejects an update with an outdated `resourceVersion`, whichever fields it changes: `Operation cannot be fulfilled on configmaps "cm": the object has been modified; please apply your changes to the latest version and try again`
    ko: >-
      어떤 필드를 수정했든 `resourceVersion` 값이 오래되었으면 kube-apiserver는 업데이트를 거부합니다: `Operation cannot be fulfilled on configmaps "cm": the object has been modified; please apply your changes to the latest version and try again`
    ja: >-
      どのフィールドを変更したかにかかわらず、`resourceVersion`が古い更新をkube-apiserverは拒否します: `Operation cannot be fulfilled on configmaps "cm": the object has been modified; please apply your changes to the latest version and try again`
  hints:
  - en: Change only one value in each file.
    ko: 파일마다 값을 하나만 수정하세요.
    ja: 各ファイルで値を1個だけ変更してください。
  - en: "`sed -i 's/color: teal/color: plum/' a.yaml` changes A's color without an editor."
    ko: "`sed -i 's/color: teal/color: plum/' a.yaml` 명령으로 편집기 없이 A의 색을 바꿀 수 있습니다."
    ja: "`sed -i 's/color: teal/color: plum/' a.yaml`で、エディターを使わずにAさんの色を変えられます。"
  - en: >-
      `sed -i 's/color: teal/color: plum/' a.yaml`, `sed -i 's/size: "3"/size: "5"/' b.yaml`,
      then `kubectl replace -f a.yaml` and `kubectl replace -f b.yaml`
    ko: >-
      `sed -i 's/color: teal/color: plum/' a.yaml`, `sed -i 's/size: "3"/size: "5"/' b.yaml`,
      그다음 `kubectl replace -f a.yaml`, `kubectl replace -f b.yaml`
    ja: >-
      `sed -i 's/color: teal/color: plum/' a.yaml`、`sed -i 's/size: "3"/size: "5"/' b.yaml`、続けて`kubectl replace -f a.yaml`、`kubectl replace -f b.yaml`
# 3: the phase that rejected it
- text:
    en: >-
      B's request failed in the Admission phase, because its `resourceVersion` differs from the current one.
      kube-apiserver read the object from etcd to rule out a stale cache, then responded with 409. It took no lock and sent no write to etcd.
    ko: >-
      B의 요청은 `resourceVersion` 값이 현재 값과 달라 ‘어드미션’ 구간에서 실패했습니다.
      kube-apiserver는 캐시가 오래된 것이 아닌지 etcd에서 오브젝트를 읽어 확인한 뒤 409 응답을 보냈습니다.
      잠금은 사용하지 않았고, etcd에 쓰기 요청도 보내지 않았습니다.
    ja: Bさんのリクエストは、`resourceVersion`が現在の値と異なるため、「アドミッション」フェーズで失敗しました。kube-apiserverは、キャッシュが古い可能性を除くためにetcdからオブジェクトを読み込み、そのうえで409を返しました。ロックは取得せず、etcdへの書き込みも行っていません。
  stage: {view: overview, phase: admission}
# 4: read again and retry
- text:
    en: Store B's change without losing A's.
    ko: A의 변경을 유지하면서 B의 변경을 저장해 보세요.
    ja: Aさんの変更を残したまま、Bさんの変更を保存してください。
  stage: {view: overview}
  remember:
    colorA: object("configmaps", "default", "cm").data.color
    sizeA: object("configmaps", "default", "cm").data.size
  goals:
  - text:
      en: Store B's `size` and keep A's `color`
      ko: A의 `color` 값을 유지하고 B의 `size` 값 저장
      ja: Aさんの`color`を残してBさんの`size`を保存する
    cel: >-
      object("configmaps", "default", "cm").data.size != was.sizeA
      && object("configmaps", "default", "cm").data.color == was.colorA
    unmet:
      en: >-
        `color` is `{object("configmaps", "default", "cm").data.color}` and `size` is `{object("configmaps", "default", "cm").data.size}`.
        `color` must be `{was.colorA}`, and `size` must have a new value.
      ko: >-
        현재 값은 `color`: `{object("configmaps", "default", "cm").data.color}`, `size`: `{object("configmaps", "default", "cm").data.size}`입니다.
        `color` 값은 `{was.colorA}` 그대로 두고 `size` 값만 바꾸세요.
      ja: >-
        現在、`color`は`{object("configmaps", "default", "cm").data.color}`、`size`は`{object("configmaps", "default", "cm").data.size}`です。`color`は`{was.colorA}`のまま、`size`を新しい値にしてください。
  after:
    en: >-
      This is *optimistic concurrency*. Nothing is locked.
      After a 409, the client reads the object again, reapplies its change and retries.
    ko: >-
      이것이 *낙관적 동시성 제어*(optimistic concurrency)입니다.
      잠금을 사용하지 않는 대신, 409 응답을 받은 클라이언트가 오브젝트를 다시 읽고 수정해 재시도합니다.
    ja: これが*楽観的並行性制御*(optimistic concurrency)です。ロックを使わない代わりに、409を受け取ったクライアントがオブジェクトを取得し直し、変更を加えて再試行します。
  hints:
  - en: B's file still has the old `color`. Removing `resourceVersion` from it would overwrite A's change.
    ko: B의 파일에는 이전 `color` 값이 남아 있습니다. `resourceVersion` 필드만 지우면 A의 변경을 덮어쓰게 됩니다.
    ja: Bさんのファイルには古い`color`が残っています。`resourceVersion`を削除するだけでは、Aさんの変更を上書きしてしまいます。
  - en: Save the live object as `b.yaml` again, and change `size` in the new copy.
    ko: 현재 오브젝트를 `b.yaml` 파일에 다시 저장하고 `size` 값을 수정하세요.
    ja: 現在のオブジェクトを`b.yaml`に保存し直してから、`size`を変更してください。
  - en: "`kubectl get cm cm -o yaml > b.yaml`, `sed -i 's/size: \"3\"/size: \"5\"/' b.yaml`, `kubectl replace -f b.yaml`"
    ko: "`kubectl get cm cm -o yaml > b.yaml`, `sed -i 's/size: \"3\"/size: \"5\"/' b.yaml`, `kubectl replace -f b.yaml`"
    ja: "`kubectl get cm cm -o yaml > b.yaml`、`sed -i 's/size: \"3\"/size: \"5\"/' b.yaml`、`kubectl replace -f b.yaml`"
# 5: a lost update
- text:
    en: A third user still has the original `cm.yaml`, which has no `resourceVersion`. Run `kubectl replace -f cm.yaml`.
    ko: >-
      세 번째 사용자는 `resourceVersion` 필드가 없는 처음의 `cm.yaml` 파일을 가지고 있습니다.
      `kubectl replace -f cm.yaml` 명령을 실행해 보세요.
    ja: 3人目のユーザーは、`resourceVersion`のない最初の`cm.yaml`を持っています。`kubectl replace -f cm.yaml`を実行してください。
  stage: {view: overview, open: ~/cm.yaml}
  predict:
    question:
      en: What happens to A's and B's changes?
      ko: A와 B의 변경은 어떻게 될까요?
      ja: AさんとBさんの変更はどうなるでしょうか。
    options:
    - en: "Both are lost: 200"
      ko: "둘 다 사라짐: 200"
      ja: "どちらも失われる: 200"
    - en: "They are kept: the file is merged into the object"
      ko: "남음: 파일이 오브젝트에 병합됨"
      ja: "残る: ファイルがオブジェクトにマージされる"
    - en: "They are kept: 409 Conflict"
      ko: "남음: 409 Conflict"
      ja: "残る: 409 Conflict"
    right: 1
    why:
      en: >-
        The file has no `resourceVersion`, so kubectl fetches the current one and adds it to the PUT. The check passes, and the file replaces the stored object.
      ko: >-
        파일에 `resourceVersion` 필드가 없으면 kubectl은 현재 값을 조회해 PUT 요청에 넣습니다.
        그래서 검사를 통과하고, 저장된 오브젝트가 파일의 내용으로 교체됩니다.
      ja: ファイルに`resourceVersion`がない場合、kubectlは現在の値を取得してPUTに含めます。そのためチェックを通過し、保存済みのオブジェクトがファイルの内容に置き換わります。
  type: kubectl replace -f cm.yaml
  goals:
  - text:
      en: Send the original `cm.yaml`
      ko: 처음의 `cm.yaml` 파일 전송
      ja: 最初の`cm.yaml`を送る
    cel: >-
      object("configmaps", "default", "cm").data.color == was.color
      && object("configmaps", "default", "cm").data.size == was.size
    unmet:
      en: You have not run `kubectl replace` with the unchanged `cm.yaml` yet.
      ko: 아직 `kubectl replace` 명령으로 `cm.yaml` 파일을 처음 그대로 보내지 않았습니다.
      ja: 変更していない`cm.yaml`で、`kubectl replace`をまだ実行していません。
  after:
    en: Only the `resourceVersion` in the file protects against a lost update. Without it, the last PUT wins, with no warning.
    ko: >-
      갱신 손실을 막아 주는 것은 파일의 `resourceVersion` 필드뿐입니다.
      이 필드가 없으면 경고 없이 마지막 PUT 요청의 내용만 남습니다.
    ja: 更新の消失を防ぐのは、ファイル内の`resourceVersion`だけです。これがないと、警告なしに最後のPUTの内容だけが残ります。
  hints:
  - en: Do not edit `cm.yaml`.
    ko: "`cm.yaml` 파일은 수정하지 마세요."
    ja: "`cm.yaml`は編集しないでください。"
  - en: "`kubectl create` fails if the object exists. `kubectl replace` sends a PUT."
    ko: "`kubectl create` 명령은 이미 있는 오브젝트에는 실패합니다. `kubectl replace` 명령은 PUT을 보냅니다."
    ja: "`kubectl create`は、すでにあるオブジェクトでは失敗します。`kubectl replace`はPUTを送ります。"
  - en: "`kubectl replace -f cm.yaml`"
    ko: "`kubectl replace -f cm.yaml`"
    ja: "`kubectl replace -f cm.yaml`"
# 6: patches
- text:
    en: >-
      A PATCH contains only the fields to change. `color.yaml` and `size.yaml` each set one value.
      Send both with `kubectl patch cm cm --patch-file`. You do not need to read the object in between.
    ko: >-
      PATCH 요청에는 변경할 필드만 담습니다. `color.yaml`, `size.yaml` 파일은 값을 하나씩 지정합니다.
      `kubectl patch cm cm --patch-file` 명령으로 두 파일을 차례로 보내 보세요.
      중간에 오브젝트를 다시 조회할 필요는 없습니다.
    ja: PATCHには、変更するフィールドだけを含めます。`color.yaml`と`size.yaml`は、値を1個ずつ指定しています。`kubectl patch cm cm --patch-file`で両方を順に送ってください。途中でオブジェクトを取得し直す必要はありません。
  stage: {view: overview}
  remember:
    patches: requests.filter(r, r.verb == "PATCH" && r.name == "cm" && r.code == 200).size()
  goals:
  - text:
      en: Send two successful PATCH requests
      ko: PATCH 요청 2건 성공
      ja: PATCHを2件成功させる
    cel: requests.filter(r, r.verb == "PATCH" && r.name == "cm" && r.code == 200).size() >= was.patches + 2
    unmet:
      en: "Accepted so far: {requests.filter(r, r.verb == \"PATCH\" && r.name == \"cm\" && r.code == 200).size() - was.patches}."
      ko: "지금까지 성공한 요청: {requests.filter(r, r.verb == \"PATCH\" && r.name == \"cm\" && r.code == 200).size() - was.patches}건."
      ja: "これまでに成功したリクエスト: {requests.filter(r, r.verb == \"PATCH\" && r.name == \"cm\" && r.code == 200).size() - was.patches}件。"
  - text:
      en: Store both a new `color` and a new `size`
      ko: 새 `color` 값과 새 `size` 값 모두 저장
      ja: 新しい`color`と`size`を両方保存する
    cel: >-
      object("configmaps", "default", "cm").data.color != was.color
      && object("configmaps", "default", "cm").data.size != was.size
    unmet:
      en: >-
        `color` is `{object("configmaps", "default", "cm").data.color}` and `size` is `{object("configmaps", "default", "cm").data.size}`.
      ko: >-
        지금은 `color`: `{object("configmaps", "default", "cm").data.color}`, `size`: `{object("configmaps", "default", "cm").data.size}`입니다.
      ja: >-
        現在、`color`は`{object("configmaps", "default", "cm").data.color}`、`size`は`{object("configmaps", "default", "cm").data.size}`です。
  after:
    en: >-
      kube-apiserver applies a patch to the current object, and retries if another write happens first.
      Changes to different fields are both kept.
    ko: >-
      kube-apiserver는 패치를 현재 오브젝트에 적용하고, 다른 쓰기가 먼저 일어나면 재시도합니다.
      그래서 서로 다른 필드의 변경은 모두 유지됩니다.
    ja: kube-apiserverはパッチを現在のオブジェクトに適用し、別の書き込みが先に行われた場合は再試行します。そのため、別々のフィールドへの変更はどちらも残ります。
  hints:
  - en: Neither patch has a `resourceVersion`, so neither can be outdated.
    ko: 두 패치에는 `resourceVersion` 필드가 없으므로 충돌하지 않습니다.
    ja: どちらのパッチにも`resourceVersion`がないため、競合しません。
  - en: Give `--patch-file` the file name.
    ko: "`--patch-file` 플래그에 파일 이름을 지정하세요."
    ja: "`--patch-file`にファイル名を指定してください。"
  - en: "`kubectl patch cm cm --patch-file color.yaml`, then the same with `size.yaml`"
    ko: "`kubectl patch cm cm --patch-file color.yaml`, 그다음 `size.yaml` 파일로 한 번 더"
    ja: "`kubectl patch cm cm --patch-file color.yaml`、続けて`size.yaml`でもう一度"
solution:
- - kubectl apply -f cm.yaml
  - kubectl get cm cm -o yaml | tee a.yaml > b.yaml
- - answer: 4
  - "sed -i 's/color: teal/color: plum/' a.yaml"
  - "sed -i 's/size: \"3\"/size: \"5\"/' b.yaml"
  - kubectl replace -f a.yaml
  - kubectl replace -f b.yaml
- - continue
- - kubectl get cm cm -o yaml > b.yaml
  - "sed -i 's/size: \"3\"/size: \"5\"/' b.yaml"
  - kubectl replace -f b.yaml
- - answer: 1
  - kubectl replace -f cm.yaml
- - kubectl patch cm cm --patch-file color.yaml
  - kubectl patch cm cm --patch-file size.yaml
also:
# JSON copies, apply with an outdated copy, a patch instead of a retry, inline patches
- - kubectl create -f cm.yaml
  - kubectl get configmap cm -o json | tee a.yaml > b.yaml
  - answer: 2
  - "sed -i 's/\"color\": \"teal\"/\"color\": \"red\"/' a.yaml"
  - "sed -i 's/\"size\": \"3\"/\"size\": \"4\"/' b.yaml"
  - kubectl replace -f a.yaml
  - kubectl apply -f b.yaml
  - continue
  - "kubectl patch cm cm --type merge -p '{\"data\":{\"size\":\"4\"}}'"
  - answer: 3
  - kubectl apply -f cm.yaml
  - "kubectl patch cm cm -p 'data: {color: red}'"
  - "kubectl patch cm cm --type json -p '[{\"op\":\"replace\",\"path\":\"/data/size\",\"value\":\"4\"}]'"
refused:
# copies of the manifest have no resourceVersion
- moves:
  - kubectl create -f cm.yaml
  - cp cm.yaml a.yaml
  - cp cm.yaml b.yaml
  step: 1
  goal: 2
# B reads again before changing: no conflict
- moves:
  - kubectl create -f cm.yaml
  - kubectl get cm cm -o yaml | tee a.yaml > b.yaml
  - answer: 2
  - "sed -i 's/color: teal/color: plum/' a.yaml"
  - kubectl replace -f a.yaml
  - "kubectl get cm cm -o yaml | sed 's/size: \"3\"/size: \"5\"/' > b.yaml"
  - kubectl replace -f b.yaml
  step: 2
  goal: 2
# removing resourceVersion from B's file loses A's change
- moves:
  - kubectl create -f cm.yaml
  - kubectl get cm cm -o yaml | tee a.yaml > b.yaml
  - answer: 4
  - "sed -i 's/color: teal/color: plum/' a.yaml"
  - "sed -i 's/size: \"3\"/size: \"5\"/' b.yaml"
  - kubectl replace -f a.yaml
  - kubectl replace -f b.yaml
  - continue
  - sed -i /resourceVersion/d b.yaml
  - kubectl replace -f b.yaml
  step: 4
  goal: 1
# --force deletes the object and recreates it from the old copy
- moves:
  - kubectl create -f cm.yaml
  - kubectl get cm cm -o yaml | tee a.yaml > b.yaml
  - answer: 1
  - "sed -i 's/color: teal/color: plum/' a.yaml"
  - "sed -i 's/size: \"3\"/size: \"5\"/' b.yaml"
  - kubectl replace -f a.yaml
  - kubectl replace -f b.yaml
  - continue
  - kubectl replace --force -f b.yaml
  step: 4
  goal: 1
# replace needs a whole object, not a patch
- moves:
  - kubectl create -f cm.yaml
  - kubectl get cm cm -o yaml | tee a.yaml > b.yaml
  - answer: 4
  - "sed -i 's/color: teal/color: plum/' a.yaml"
  - "sed -i 's/size: \"3\"/size: \"5\"/' b.yaml"
  - kubectl replace -f a.yaml
  - kubectl replace -f b.yaml
  - continue
  - "kubectl get cm cm -o yaml | sed 's/size: \"3\"/size: \"5\"/' | kubectl replace -f -"
  - answer: 1
  - kubectl replace -f cm.yaml
  - kubectl replace -f color.yaml
  - kubectl replace -f size.yaml
  step: 6
  goal: 1
