track: storage
question:
  en: How does kubectl apply differ from create and replace?
  ko: kubectl apply는 create, replace와 어떻게 다른가요?
  ja: kubectl applyはcreateやreplaceとどう違う？
verdict:
  en: "`create` only makes a new object, `replace` overwrites an existing one, and `apply` creates it or merges your file into it."
  ko: "`create` 명령은 새로 만들기만 하고, `replace` 명령은 기존 오브젝트를 덮어쓰며, `apply` 명령은 없으면 만들고 있으면 파일 내용을 병합합니다."
  ja: "`create`は新規作成だけを行い、`replace`は既存のオブジェクトを上書きし、`apply`はなければ作成し、あればファイルの内容をマージします。"
reason:
  en: So a field that someone else added survives `apply`, but not `replace`.
  ko: 그래서 다른 사람이 추가한 필드는 `apply` 후에는 남지만 `replace` 후에는 사라집니다.
  ja: そのため、ほかの人が追加したフィールドは`apply`では残り、`replace`では消えます。
keywords:
  en: apply vs create vs replace, difference, which should I use, declarative, imperative, three-way merge, patch, update, overwrite, already exists, label disappeared, last-applied-configuration, save-config, kubectl create or apply, when to use apply, kubectl edit, idempotent, apply or replace, apply twice, how apply merges, apply removed a field, client-side apply
  ko: 차이, 차이점, 비교, 어플라이, 적용, 생성, 교체, 선언형, 명령형, 3-way 머지, 패치, 덮어쓰기, 이미 존재, 레이블 라벨 사라짐, 언제 쓰나
  ja: 違い, 比較, 使い分け, アプライ, 適用, 置換, 置き換え, 宣言的, 命令的, 3方向マージ, パッチ, すでに存在する, ラベルが消えた, どちらを使う
errors:
- Error from server (AlreadyExists)
- is missing the kubectl.kubernetes.io/last-applied-configuration annotation
scenario:
  world: {members: 1, nodes: 0, controllers: false}
  files:
    ~/app.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: app
      data:
        color: blue
  steps:
  - note:
      en: "`app.yaml` describes a ConfigMap without labels. Once it exists, `create` fails."
      ko: "`app.yaml` 파일은 레이블이 없는 컨피그맵입니다. 이미 존재하면 `create` 명령은 실패합니다."
      ja: "`app.yaml`はラベルのないConfigMapです。すでに存在すると`create`は失敗します。"
    moves:
    - kubectl apply -f app.yaml
    - kubectl create -f app.yaml
    claims:
    - new_commands[0].output.contains("created") && new_commands[1].output.contains("AlreadyExists")
  - note:
      en: A colleague adds a label. `apply` keeps it, and `replace` removes it.
      ko: 동료가 레이블을 붙입니다. `apply` 명령은 이를 유지하고, `replace` 명령은 지웁니다.
      ja: 同僚がラベルを付けます。`apply`はそれを残し、`replace`は消します。
    moves:
    - kubectl label configmap app team=web
    - kubectl apply -f app.yaml && kubectl get configmap app --show-labels
    - kubectl replace -f app.yaml && kubectl get configmap app --show-labels
    claims:
    - new_commands[1].output.contains("team=web")
    - new_commands[2].output.contains("<none>")
  evidence:
    view: keys
    key: /registry/configmaps/default/app
    revision: '{key("/registry/configmaps/default/app").mod_revision}'
    part: diff
recording: kube/answer_apply_create_replace
marks: [AlreadyExists, team=web, <none>]
advice:
  en: |
    Use `apply` for files that you keep in version control, and preview each change with `kubectl diff -f FILE`.

    `apply` saves a copy of your file in the object's `last-applied-configuration` annotation. Next time, it sets every field in your file, even if someone has changed it. It removes the fields that are in the copy but no longer in the file. [Server-side apply](answer:apply-conflict) tracks who owns each field instead.

    Plain `create` saves no copy, so a later `apply` warns that the annotation is missing, and adds it. That first `apply` cannot remove fields that you have deleted from the file.

    Avoid `replace --force`: it deletes the object, with dependents such as a Deployment's Pods, and creates a new one.
  ko: |
    버전 관리하는 파일에는 `apply` 명령을 쓰고, 바뀔 내용은 `kubectl diff -f FILE` 명령으로 미리 확인하세요.

    `apply` 명령은 파일의 사본을 오브젝트의 `last-applied-configuration` 어노테이션에 저장합니다. 다음번에는 파일에 있는 필드를 누가 바꿨든 파일의 값으로 맞추고, 사본에는 있지만 파일에서 빠진 필드를 지웁니다. [서버 사이드 적용](answer:apply-conflict)은 사본 대신 필드별 소유자를 추적합니다.

    `create` 명령은 기본적으로 사본을 남기지 않으므로, 나중에 `apply` 명령을 쓰면 어노테이션이 없다고 경고한 뒤 추가합니다. 이때는 파일에서 지운 필드가 오브젝트에 그대로 남습니다.

    `replace --force` 명령은 피하세요. 디플로이먼트의 파드 같은 종속 오브젝트까지 삭제하고 새로 만듭니다.
  ja: |
    バージョン管理しているファイルには`apply`を使い、変更内容は`kubectl diff -f FILE`で事前に確認してください。

    `apply`はファイルのコピーをオブジェクトの`last-applied-configuration`アノテーションに保存します。次回は、ファイルにあるフィールドを誰が変更していてもファイルの値に合わせ、コピーにあってファイルにないフィールドを削除します。[サーバーサイド適用](answer:apply-conflict)は、代わりにフィールドごとの所有者を記録します。

    `create`はデフォルトではコピーを残さないため、後で`apply`するとアノテーションがないと警告され、自動で追加されます。このとき、ファイルから消したフィールドはオブジェクトに残ります。

    `replace --force`は避けてください。DeploymentのPodのような従属オブジェクトごと削除して、作り直します。
lesson: apply
related: [apply-conflict, object-size-limit, apply-to-running-pod]
upstream:
- {title: Kubernetes Object Management, url: "https://kubernetes.io/docs/concepts/overview/working-with-objects/object-management/"}
- {title: Declarative Management of Kubernetes Objects, url: "https://kubernetes.io/docs/tasks/manage-kubernetes-objects/declarative-config/"}
