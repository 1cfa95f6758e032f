track: versions
question:
  en: What is resourceVersion?
  ko: resourceVersion은 무엇인가요?
  ja: resourceVersionとは？
verdict:
  en: It is the etcd revision at which the object was last written.
  ko: 오브젝트가 마지막으로 저장된 시점의 etcd 리비전입니다.
  ja: オブジェクトが最後に書き込まれたときのetcdのリビジョンです。
reason:
  en: etcd, the cluster's database, numbers the writes to all objects with one counter, the revision, so an object's `resourceVersion` grows in jumps.
  ko: 클러스터의 데이터베이스인 etcd는 모든 오브젝트의 쓰기에 리비전이라는 카운터 하나로 번호를 매기므로, 각 오브젝트의 `resourceVersion` 값은 건너뛰며 증가합니다.
  ja: クラスターのデータベースであるetcdは、全オブジェクトへの書き込みにリビジョンという共通のカウンターで番号を付けるため、個々の`resourceVersion`は飛び飛びに増えます。
keywords:
  en: resource version, metadata.resourceVersion, RV, meaning, where does the number come from, jumps, skips, keeps changing, opaque string, compare, sort, exported yaml, what is resourceVersion for, compare resourceVersions, increment, is it a timestamp, resourceVersion field, why is the number so high, not sequential, who sets resourceVersion
  ko: 리소스 버전, 리소스버전, resource version, 의미, 뜻, 숫자, 건너뜀, 계속 바뀜, 증가, 대소 비교, YAML 내보내기, 리소스버전이 올라감, 리소스버전이 갑자기 뜀
  ja: リソースバージョン, resource version, 意味, 数字, 番号が飛ぶ, 勝手に変わる, 増える, 大小比較, YAML エクスポート
errors:
- resourceVersion should not be set on objects to be created
- must be specified for an update
scenario:
  world: {members: 1, nodes: 0, controllers: false}
  steps:
  - moves:
    - kubectl create configmap app -o yaml | grep resourceVersion
    - kubectl create secret generic db -o yaml | grep resourceVersion
  - note:
      en: Change the ConfigMap once. It skips the number that the Secret took.
      ko: 컨피그맵을 한 번 수정합니다. 시크릿이 가져간 번호는 건너뜁니다.
      ja: ConfigMapを1回変更します。Secretが使った番号は飛ばされます。
    moves:
    - kubectl label configmap app tier=web
    - kubectl get configmap app -o yaml | grep resourceVersion
    claims:
    - key("/registry/secrets/default/db").mod_revision == key("/registry/configmaps/default/app").create_revision + 1
    - key("/registry/secrets/default/db").mod_revision == key("/registry/configmaps/default/app").mod_revision - 1
  - note:
      en: etcd has the same number, as the key's modification revision. The API server copies it into the object when it reads the key.
      ko: etcd에는 같은 번호가 키의 수정 리비전으로 기록되어 있습니다. API 서버는 키를 읽을 때 이 번호를 오브젝트에 채워 넣습니다.
      ja: etcdには、同じ番号がキーの変更リビジョンとして記録されています。APIサーバーはキーを読み込むときに、この番号をオブジェクトに設定します。
    moves:
    - etcdctl get /registry/configmaps/default/app -w fields | grep ModRevision
    claims:
    - new_commands[0].output.contains(object("configmaps", "default", "app").metadata.resourceVersion)
  evidence: {key: /registry/configmaps/default/app, part: history}
recording: kube/answer_resource_version
marks: [ModRevision]
advice:
  en: |
    Send it back unchanged. In an update, it lets the server [reject an outdated copy](answer:object-has-been-modified); an update (PUT) of a custom resource must have it. A list has its own `resourceVersion`, from which you can [follow later changes](answer:list-and-watch).

    Remove it from an exported object before you create that elsewhere or commit it to Git. The server rejects a new object that has one, although kubectl removes it for you. If `kubectl apply` reports “must be specified for an update”, its saved copy of your file still has one: reset that with `kubectl apply set-last-applied -f FILE`.

    Since Kubernetes 1.35, you may compare two of them as integers to find the newer, within one resource type in one cluster. Extension API servers may not support this.
  ko: |
    받은 값을 그대로 돌려보내세요. 업데이트할 때 서버는 이 값으로 [오래된 사본을 거부](answer:object-has-been-modified)하며, 사용자 정의 리소스의 업데이트(PUT)에는 필수입니다. 목록에도 자체 `resourceVersion` 값이 있어서 그 지점부터 [이후의 변경을 받을](answer:list-and-watch) 수 있습니다.

    내보낸 오브젝트를 다른 곳에 생성하거나 Git에 커밋하기 전에는 이 필드를 지우세요. 서버는 이 필드가 있는 새 오브젝트를 거부합니다(kubectl은 알아서 지웁니다). `kubectl apply` 명령에서 ‘must be specified for an update’ 오류가 나면 이전에 저장된 파일 사본에 값이 남은 것이므로, `kubectl apply set-last-applied -f FILE` 명령으로 사본을 갱신하세요.

    쿠버네티스 1.35부터는 같은 클러스터의 같은 리소스 유형이라면 두 값을 정수로 비교해 더 새로운 쪽을 가려도 됩니다. 확장 API 서버는 이를 지원하지 않을 수 있습니다.
  ja: |
    受け取った値をそのまま送り返してください。更新時、サーバーはこの値で[古いコピーを拒否](answer:object-has-been-modified)します。カスタムリソースの更新(PUT)では必須です。リストにも固有の`resourceVersion`があり、そこから[以降の変更を追跡](answer:list-and-watch)できます。

    エクスポートしたオブジェクトを別の場所に作成したり、Gitにコミットしたりする前には削除してください。サーバーはこの値を持つ新しいオブジェクトを拒否します(kubectlは自動で取り除きます)。`kubectl apply`が「must be specified for an update」で失敗する場合は、以前に保存されたファイルのコピーに値が残っているため、`kubectl apply set-last-applied -f FILE`でコピーを更新します。

    Kubernetes 1.35以降は、同じクラスターの同じリソースタイプであれば、整数として比較して新旧を判定できます。拡張APIサーバーは対応していないことがあります。
lesson: conflict
recaps: [revisions]
related: [generation, etcd-revisions, object-has-been-modified]
upstream:
- {title: Resource versions, url: "https://kubernetes.io/docs/reference/using-api/api-concepts/#resource-versions"}
- {title: "KEP-5504: Comparable Resource Version", url: "https://www.kubernetes.dev/resources/keps/5504/"}
