track: operations
question:
  en: I deleted something by accident. Can I get it back?
  ko: 실수로 삭제했습니다. 되살릴 수 있나요?
  ja: 誤って削除してしまった。元に戻せる？
verdict:
  en: Yes, if a snapshot has it, or if etcd has not been compacted since.
  ko: 스냅샷에 들어 있거나 삭제 후 아직 etcd가 컴팩션되지 않았다면 되살릴 수 있습니다.
  ja: スナップショットに含まれているか、削除後にetcdがまだコンパクションされていなければ、戻せます。
reason:
  en: A deletion keeps the old value for five to ten minutes by default, so save a snapshot now, and export the objects from it instead of restoring the whole cluster.
  ko: 삭제해도 이전 값은 기본적으로 5~10분 동안 남으므로, 지금 바로 스냅샷을 저장한 뒤 클러스터 전체를 복원하지 말고 거기서 오브젝트만 내보내세요.
  ja: 削除しても古い値はデフォルトで5〜10分残るため、今すぐスナップショットを保存し、クラスター全体を復元せずに、そこからオブジェクトだけをエクスポートしてください。
keywords:
  en: undelete, recover, recover a deleted namespace, accidentally deleted a Secret, accidentally, mistake, restore one object, partial restore, extract from snapshot, export YAML, undo kubectl delete, undo a deletion, revert or roll back a delete, bring back, get back, restore a deleted resource, recover deleted Deployment or ConfigMap or PVC, restore a single Secret from a backup, deleted the wrong namespace, wiped, removed, nuked, oops, trash, recycle bin, deleted by mistake, reverse, resurrect, retrieve, I just deleted production, unintentionally deleted, did not mean to delete, lost manifest, uninstalled by mistake, pruned, is it gone forever, fat finger, I deleted a namespace, rollback a delete, overwrote an object, get the previous value back
  ko: 삭제 취소, 복구, 삭제한 네임스페이스 되살리기, 삭제한 시크릿 복구, 실수, 잘못 지움, 일부만 복원, 스냅샷에서 추출, undelete, recover, 잘못 삭제, 지웠, 날렸, 되돌리기, 삭제한 리소스 복원, 되돌릴, 살리기
  ja: 削除の取り消し, 復旧, 削除した名前空間を戻す, Secretを誤って削除, 誤削除, 間違えて消した, 一部だけ復元, スナップショットから抽出, undelete, recover, 消してしまった, 間違って削除, 削除したリソースを戻したい, 復活, うっかり, 取り戻す
scenario:
  world: {members: 1, nodes: 0, controllers: false}
  steps:
  - note:
      en: Create an object, note its revision, and delete it.
      ko: 오브젝트를 만들고 리비전을 적어 둔 뒤 삭제합니다.
      ja: オブジェクトを作成し、リビジョンを控えてから削除します。
    moves:
    - kubectl create configmap orders --from-literal=item=blue-shirt
    - rev=$(kubectl get configmap orders -o jsonpath={.metadata.resourceVersion})
    - kubectl delete configmap orders
    claims:
    - key("/registry/configmaps/default/orders") == null
  - note:
      en: etcd still has the value at that [revision](answer:etcd-revisions), so a snapshot that is saved now has it too.
      ko: etcd에는 그 [리비전](answer:etcd-revisions)의 값이 아직 있으므로, 지금 저장하는 스냅샷에도 들어갑니다.
      ja: etcdにはその[リビジョン](answer:etcd-revisions)の値がまだあるため、今保存するスナップショットにも含まれます。
    moves:
    - etcdctl get /registry/configmaps/default/orders --rev=$rev | grep -ao blue-shirt
    - etcdctl snapshot save now.db > save.log 2>&1
    - grep -ao blue-shirt now.db | uniq
    claims:
    - new_commands[0].output.trim() == "blue-shirt" && new_commands[2].output.trim() == "blue-shirt"
  evidence: {view: keys, key: /registry/configmaps/default/orders, part: history}
recording: kube/answer_deleted_by_accident
marks: [blue-shirt]
advice:
  en: |
    In the playground, search Keys for the name, select the deleted key, and press *Restore in the editor*. Then press Apply. In a real cluster:

    1. Run `etcdctl snapshot save now.db` at once. The API server's next compaction can remove the old values. If it is too late, use your last backup.
    2. In the playground, open the file in Storage, search Keys for the name, and export the objects. The file stays on your computer. Or use the command:

           etcdscope snapshot export now.db -n shop --deleted --dir shop

       For a backup from before the deletion, leave out `--deleted`. Encrypted Secrets need `--encryption-config`.
    3. Read the report, and run the `kubectl apply` command in it.

    This brings back objects, not the data in their volumes. A volume with the reclaim policy `Delete` needs its own backup.
  ko: |
    플레이그라운드에서는 ‘키’ 보기에서 이름을 검색하고 삭제된 키를 선택한 뒤, ‘편집기에서 복원하기’와 ‘적용’을 차례로 누르세요. 실제 클러스터에서는 다음과 같이 합니다.

    1. 즉시 `etcdctl snapshot save now.db`를 실행하세요. API 서버의 다음 컴팩션에서 이전 값이 사라질 수 있습니다. 이미 늦었다면 마지막 백업을 사용하세요.
    2. 플레이그라운드의 ‘스토리지’ 보기에서 파일을 열고, ‘키’ 보기에서 이름을 검색해 오브젝트를 내보내세요. 파일은 컴퓨터 밖으로 전송되지 않습니다. 명령을 써도 됩니다.

           etcdscope snapshot export now.db -n shop --deleted --dir shop

       삭제 전에 만든 백업이라면 `--deleted`를 빼세요. 암호화된 시크릿에는 `--encryption-config`가 필요합니다.
    3. 결과를 읽고, 거기에 나온 `kubectl apply` 명령을 실행하세요.

    되살아나는 것은 오브젝트이며 볼륨의 데이터는 아닙니다. 반환 정책이 `Delete`인 볼륨은 별도의 백업이 필요합니다.
  ja: |
    プレイグラウンドでは、「キー」ビューで名前を検索して削除されたキーを選択し、「エディターで復元する」、「適用」の順に押します。実際のクラスターでは、次のようにします。

    1. すぐに`etcdctl snapshot save now.db`を実行してください。APIサーバーの次のコンパクションで古い値が消えることがあります。間に合わなかった場合は、直近のバックアップを使います。
    2. プレイグラウンドの「ストレージ」ビューでファイルを開き、「キー」ビューで名前を検索して、オブジェクトをエクスポートします。ファイルは外部に送信されません。コマンドも使えます。

           etcdscope snapshot export now.db -n shop --deleted --dir shop

       削除前のバックアップでは、`--deleted`を外します。暗号化されたSecretには`--encryption-config`が必要です。
    3. 結果を読み、そこに示された`kubectl apply`コマンドを実行します。

    戻るのはオブジェクトで、ボリュームのデータではありません。再利用ポリシーが`Delete`のボリュームには、別途バックアップが必要です。
lesson: backup
related: [backup-and-restore, etcd-revisions, namespace-terminating]
upstream:
- {title: Operating etcd clusters for Kubernetes, url: "https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/"}
- {title: Maintenance, url: "https://etcd.io/docs/v3.7/op-guide/maintenance/"}
