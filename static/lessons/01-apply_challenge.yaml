format: 1
id: apply-challenge
challenge: true
follows: apply
title: {en: Apply a file without losing a label, ko: 레이블을 잃지 않고 파일 적용하기, ja: ラベルを失わずにファイルを適用する}
track: storage
minutes: 5
variables:
# The line that was deleted from the file.
- {name: line, kind: choice, default: 'region: eu', choices: ['region: eu', 'backup: daily', 'team: shop', 'release: stable']}
expressions:
  name: '"<<line>>".split(": ")[0]'
  labels: object("pods", "default", "api").metadata.labels
  # Which of the two labels are in the file, apart from comments, quotes and spaces, and which are in kubectl's copy.
  saved: >-
    ["<<line>>", "env: prod"].filter(l, file("~/api.yaml") != null && file("~/api.yaml").text.split("\n").exists(s,
    s.split("#")[0].replace(" ", "").replace("\"", "").replace("'", "").matches("(^|[,{])" + l.replace(" ", "") + "($|[,}])")))
  applied: >-
    ["<<line>>", "env: prod"].filter(l, object("pods", "default", "api").metadata
    .annotations["kubectl.kubernetes.io/last-applied-configuration"].contains("\"" + l.replace(": ", "\":\"") + "\""))
  lost: >-
    ["app=api", "backup=daily", "region=eu", "release=stable", "team=shop"].filter(l, readable("/registry/pods/default/api")
    && !(has(object("pods", "default", "api").metadata.labels) && object("pods", "default", "api").metadata.labels.exists(k,
    k + "=" + object("pods", "default", "api").metadata.labels[k] == l)))
world: {members: 1, nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
files:
  ~/api.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: api
      labels:
        app: api
        env: staging
    spec:
      containers:
      - name: api
        image: nginx:1.29
setup:
- kubectl create serviceaccount default
- "sed 's/env: staging/&\\n    <<line>>/' api.yaml | kubectl apply -f -"
- kubectl label pod api --overwrite backup=daily region=eu release=stable team=shop
commands:
- kubectl get pod web --show-labels
- kubectl apply view-last-applied pod web
- kubectl apply -f pod.yaml
steps:
- title: {en: Your turn, ko: 직접 해 보기, ja: やってみましょう}
  text:
    en: >-
      Use `api.yaml` to change the label `env` of the Pod `api` to `prod`, and lose no other label.


      Check before you apply: since the last apply, someone has deleted one label from the file by mistake.
    ko: >-
      `api.yaml` 파일로 `api` 파드의 `env` 레이블을 `prod` 값으로 바꾸세요. 다른 레이블은 잃으면 안 됩니다.


      적용하기 전에 확인하세요. 마지막 적용 이후 누군가 실수로 파일에서 레이블 하나를 지웠습니다.
    ja: >-
      `api.yaml`を使って、Pod `api`のラベル`env`を`prod`に変更してください。ほかのラベルを失ってはいけません。


      適用する前に確認してください。前回の適用の後、誰かが誤ってファイルからラベルを1個削除しています。
  stage: {view: keys, key: /registry/pods/default/api, open: ~/api.yaml}
  remember:
    created: key("/registry/pods/default/api").create_revision
  goals:
  - text:
      en: The name of the label that was deleted from the file
      ko: 파일에서 지워진 레이블의 이름
      ja: ファイルから削除されたラベルの名前
    enter: '[<<name>>, "<<line>>", "<<line>>".replace(": ", "=")]'
    wrong:
    - enter: '["backup", "region", "release", "team"].filter(l, l != <<name>>)'
      why:
        en: That label was added without the file, so apply leaves it alone.
        ko: 파일을 거치지 않고 붙인 레이블이므로 적용해도 그대로 남습니다.
        ja: それはファイルを使わずに付けたラベルのため、適用しても残ります。
    - enter: '["app", "env"]'
      why:
        en: That label was not deleted from the file.
        ko: 파일에서 지워진 레이블이 아닙니다.
        ja: そのラベルは、ファイルから削除されていません。
  - text:
      en: "`api.yaml` has that label again, and `env: prod`"
      ko: "`api.yaml` 파일에 그 레이블과 `env: prod` 레이블이 있음"
      ja: "`api.yaml`に、そのラベルと`env: prod`がある"
    cel: size(<<saved>>) == 2
    now:
      en: 'the saved file has {size(<<saved>>)} of the 2.{string(size(<<saved>>) == 2 ? "" : " After editing, press Save.")}'
      ko: '저장된 파일에 2개 중 {size(<<saved>>)}개가 있습니다.{string(size(<<saved>>) == 2 ? "" : " 편집한 뒤에는 ‘저장’을 누르세요.")}'
      ja: '保存済みのファイルには、2個中{size(<<saved>>)}個があります。{string(size(<<saved>>) == 2 ? "" : "編集したら「保存」を押してください。")}'
  - text:
      en: The file has been applied with both labels
      ko: 두 레이블이 있는 파일이 적용됨
      ja: 両方のラベルを含むファイルが適用されている
    cel: <<labels>>.env == "prod" && size(<<applied>>) == 2
    now:
      en: 'the last apply had {size(<<applied>>)} of the 2, and the Pod has `env={<<labels>>.env}`.'
      ko: '마지막 적용에는 2개 중 {size(<<applied>>)}개가 있었고, 파드는 `env={<<labels>>.env}`입니다.'
      ja: '前回の適用には2個中{size(<<applied>>)}個があり、Podは`env={<<labels>>.env}`です。'
    show: {view: keys, key: /registry/pods/default/api}
  keep:
  - text: {en: The Pod keeps its other labels, ko: 파드의 다른 레이블이 유지됨, ja: Podのほかのラベルが残っている}
    cel: <<lost>> == []
    lost:
      en: 'Removed or changed: {<<lost>>}'
      ko: '지워졌거나 바뀐 레이블: {<<lost>>}'
      ja: '削除または変更されたラベル: {<<lost>>}'
  - text: {en: The Pod is not deleted, ko: 파드가 삭제되지 않음, ja: Podが削除されていない}
    cel: readable("/registry/pods/default/api") && key("/registry/pods/default/api").create_revision == was.created
    lost:
      en: The original Pod has been deleted or damaged.
      ko: 원래의 파드가 삭제되었거나 손상되었습니다.
      ja: 元のPodが削除されたか、壊れました。
  hints:
  - en: Apply removes a label only if it is in kubectl's copy of the last applied file, and no longer in the file.
    ko: 적용할 때 지워지는 것은, kubectl이 저장해 둔 사본에는 있고 파일에는 없는 레이블뿐입니다.
    ja: applyが削除するのは、kubectlが保存したコピーにあり、ファイルにはないラベルだけです。
  - en: Print the copy, and compare it with the `api.yaml` tab. Add the missing line under `labels`, indented like the others, and change `env`. Then save and apply.
    ko: 사본을 출력해 `api.yaml` 탭과 비교하세요. 빠진 줄을 `labels` 아래에 같은 들여쓰기로 추가하고 `env` 값을 바꾼 다음, 저장하고 적용하세요.
    ja: コピーを出力し、`api.yaml`タブと比べてください。足りない行を同じインデントで`labels`の下に加え、`env`を変更してから、保存して適用します。
  - en: "`kubectl apply view-last-applied pod api` prints the copy."
    ko: "`kubectl apply view-last-applied pod api` 명령으로 사본을 출력할 수 있습니다."
    ja: "`kubectl apply view-last-applied pod api`で、コピーを出力できます。"
solution:
- - kubectl apply view-last-applied pod api
  - "sed -i 's/env: staging/env: prod\\n    <<line>>/' api.yaml"
  - kubectl apply -f api.yaml
also:
# The copy can replace the damaged file.
- moves:
  - kubectl apply view-last-applied pod api | sed s/staging/prod/ > api.yaml
  - kubectl apply -f api.yaml
# A label that apply has removed can be put back.
- moves:
  - kubectl apply -f api.yaml
  - "sed -i 's/env: staging/env: \"prod\"\\n    <<line>>/' api.yaml"
  - kubectl apply -f api.yaml
refused:
# Applying the file without the deleted line removes that label.
- {keep: 1, moves: [sed -i s/staging/prod/ api.yaml, kubectl apply -f api.yaml]}
# This changes the Pod, but the next apply would undo it.
- {goal: 2, moves: [kubectl label pod api env=prod --overwrite]}
recap:
  points:
  - en: kubectl talks only to kube-apiserver, which fills in what you left out and stores the result in etcd.
    ko: kubectl은 kube-apiserver하고만 통신합니다. kube-apiserver가 생략된 필드를 채워 etcd에 저장합니다.
    ja: kubectlが通信する相手は、kube-apiserverだけです。kube-apiserverが、省略されたフィールドを補ってetcdに保存します。
  - en: Apply removes the fields that have left your file since the last apply. It keeps those that were never in it.
    ko: 마지막 적용 이후 파일에서 빠진 필드는 적용할 때 지워집니다. 파일에 쓴 적이 없는 필드는 남습니다.
    ja: applyは、前回の適用の後にファイルから消えたフィールドを削除します。ファイルに書いたことのないものは残します。
  - en: If there is nothing to change, apply writes nothing.
    ko: 바꿀 것이 없으면 적용해도 쓰기가 일어나지 않습니다.
    ja: 変更する点がなければ、applyは何も書き込みません。
  commands:
  - kubectl apply -f FILE
  - kubectl apply view-last-applied TYPE NAME
  - kubectl get TYPE NAME --show-labels
