track: encryption
question:
  en: How do I rotate an encryption key, and what if I lose the old one?
  ko: 암호화 키는 어떻게 교체하며, 이전 키를 잃으면 어떻게 되나요?
  ja: 暗号鍵をローテーションするには？古い鍵を失うとどうなる？
verdict:
  en: Switch to the new key, rewrite every Secret, and only then remove the old key.
  ko: 새 암호화 키로 전환하고 모든 시크릿을 다시 쓴 뒤에만 이전 키를 제거하세요.
  ja: 新しい暗号鍵に切り替え、すべてのSecretを書き直してから、古い鍵を削除します。
reason:
  en: Only the key that encrypted a value can decrypt it, so without that key, reads fail until you put it back.
  ko: 값은 암호화할 때 쓴 키로만 복호화할 수 있으므로, 그 키가 빠지면 되돌려 놓을 때까지 읽기가 실패합니다.
  ja: 値は暗号化に使った鍵でしか復号できないため、その鍵がないと、元に戻すまで読み込みが失敗します。
keywords:
  en: key rotation, change, replace, lost, deleted, wrong key, cannot decrypt, decryption failed, secrets unreadable, cannot list secrets, internal error 500, recover, EncryptionConfiguration, aescbc, lost encryption key or config, removed the old key, new encryption key, compromised or leaked key, change encryption key without downtime, order of keys, Secrets broken after a key change, missing key, overwrote the encryption config, replace the Secret encryption key, how often to rotate
  ko: 키 로테이션, 순환, 변경, 분실, 잃어버림, 복호화 실패, 복호화 오류, Secret 조회 안 됨, 시크릿 읽을 수 없음, 복구, key rotation, aescbc, 키를 잃어버렸, 키 바꾸기, 시크릿 암호화 키 교체
  ja: 暗号化キー, キーローテーション, 鍵の交換, 変更, 更新, 紛失, なくした, 復号できない, 復号化 失敗, シークレット 読めない, 復旧, key rotation, aescbc, 鍵をなくした, 鍵を変える, Secretの暗号鍵の入れ替え
errors:
- no matching key was found for the provided
- unable to transform key
- data from the storage is not transformable
- failed to read one or more secrets from the storage
- identity transformer tried to read encrypted data
- no matching prefix found
- invalid padding on input
- "cipher: message authentication failed"
failure: {steps: 1, evidence: {view: overview, part: outcome}}
scenario:
  world:
    members: 1
    nodes: 0
    encryption: |
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: [secrets]
        providers:
        - aescbc:
            keys:
            - {name: key1, secret: c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/Pz8/Pz8=}
  setup:
  - kubectl create secret generic db --from-literal=password=hunter2
  steps:
  - note:
      en: The Secret `db` was encrypted with `key1`, as its prefix in etcd shows. kube-apiserver has restarted with only `key2`.
      ko: etcd에 저장된 값의 접두사에서 보듯 `db` 시크릿은 `key1` 키로 암호화되었습니다. 그런데 kube-apiserver를 `key2` 키만 두고 재시작했습니다.
      ja: etcdの値のプレフィックスが示すとおり、Secret `db`は`key1`で暗号化されています。ところが、kube-apiserverを`key2`だけで再起動しました。
    moves:
    - encryption: |
        apiVersion: apiserver.config.k8s.io/v1
        kind: EncryptionConfiguration
        resources:
        - resources: [secrets]
          providers:
          - aescbc:
              keys:
              - {name: key2, secret: YWJjZGVmZ2hpamtsbW5vcHFyc3R1dnd4eXphYmNkZWY=}
    - {sleep: 5s}
    - etcdctl get /registry/secrets/default/db --print-value-only | head -c 23
    - kubectl get secret db
    claims:
    - key("/registry/secrets/default/db").key_name == "key1"
    - new_commands[1].output.contains("no matching key was found")
  - note:
      en: Now it restarts with `key2` followed by `key1`. The first key encrypts, and every key can decrypt.
      ko: 이번에는 `key2`, `key1` 순서로 두고 재시작합니다. 암호화에는 첫 번째 키를, 복호화에는 모든 키를 사용할 수 있습니다.
      ja: 今度は`key2`、`key1`の順に並べて再起動します。暗号化には先頭の鍵を使い、復号にはどの鍵も使えます。
    moves:
    - encryption: |
        apiVersion: apiserver.config.k8s.io/v1
        kind: EncryptionConfiguration
        resources:
        - resources: [secrets]
          providers:
          - aescbc:
              keys:
              - {name: key2, secret: YWJjZGVmZ2hpamtsbW5vcHFyc3R1dnd4eXphYmNkZWY=}
              - {name: key1, secret: c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/Pz8/Pz8=}
    - {sleep: 5s}
    - kubectl get secrets -A -o json | kubectl replace -f -
    - etcdctl get /registry/secrets/default/db --print-value-only | head -c 23
    claims:
    - key("/registry/secrets/default/db").key_name == "key2"
    - readable("/registry/secrets/default/db")
  evidence: {view: encryption, tab: values, part: counts}
recording: kube/answer_rotate_encryption_key
marks: [key1, key2]
advice:
  en: |
    First [back up etcd](answer:backup-and-restore) and the EncryptionConfiguration. To rotate, restart every API server after each edit:

    1. Add the new key second, so that all servers can read with it.
    2. Move it to the top.
    3. Rewrite the Secrets, and any other encrypted resources. If you manage Secrets with `kubectl apply`, pipe into `kubectl patch -f - --type=merge -p '{}'` instead: after `replace`, the next `apply` deletes fields that others added.
    4. Remove the old key when no prefix names it. Keep a copy for older backups.

    Since Kubernetes 1.37, applying this object does step 3 for one resource. Wait until its condition `Succeeded` is true.

    ```
    apiVersion: storagemigration.k8s.io/v1
    kind: StorageVersionMigration
    metadata:
      name: secrets
    spec:
      resource: {group: "", resource: secrets}
    ```

    If decryption fails, restore the provider and key that the prefix names. Another control plane host may still have them. Plaintext needs the provider `identity`. A padding or authentication error means the right name with the wrong `secret`, or damaged data.

    If the key is gone for good, so is the data. After a backup, delete each unreadable value with `etcdctl del`, which destroys that object, and create it again. Since Kubernetes 1.37, a deletion with the option `ignoreStoreReadErrorWithClusterBreakingPotential` does that without access to etcd.
  ko: |
    먼저 [etcd를 백업](answer:backup-and-restore)하고 EncryptionConfiguration도 복사해 두세요. 교체할 때는 파일을 고칠 때마다 모든 API 서버를 재시작합니다.

    1. 모든 서버가 읽을 수 있도록 새 암호화 키를 두 번째에 추가하세요.
    2. 새 키를 맨 앞으로 옮기세요.
    3. 시크릿과 그 밖의 암호화 대상 리소스를 다시 쓰세요. `kubectl apply` 명령으로 관리하는 시크릿은 `replace` 대신 `kubectl patch -f - --type=merge -p '{}'` 명령에 파이프로 넘기세요. 그러지 않으면 다음 `apply` 때 다른 쪽에서 추가한 필드가 지워집니다.
    4. 어느 접두사에도 이전 키가 없으면 제거하세요. 예전 백업에 필요하므로 사본은 보관합니다.

    쿠버네티스 1.37부터는 다음 오브젝트를 적용하면 리소스 하나에 대해 3번이 처리됩니다. `Succeeded` 컨디션이 참이 될 때까지 기다리세요.

    ```
    apiVersion: storagemigration.k8s.io/v1
    kind: StorageVersionMigration
    metadata:
      name: secrets
    spec:
      resource: {group: "", resource: secrets}
    ```

    복호화가 실패하면 접두사에 적힌 공급자와 암호화 키를 되돌려 놓으세요. 다른 컨트롤 플레인 호스트에 남아 있을 수 있습니다. 평문에는 `identity` 공급자가 필요합니다. 패딩이나 인증 오류는 이름만 같고 `secret` 값이 다르거나 데이터가 손상되었다는 뜻입니다.

    암호화 키를 영영 잃었다면 데이터도 되살릴 수 없습니다. 백업한 뒤 읽을 수 없는 값을 `etcdctl del` 명령으로 하나씩 지우세요. 해당 오브젝트가 사라지므로 새로 만들어야 합니다. 쿠버네티스 1.37부터는 `ignoreStoreReadErrorWithClusterBreakingPotential` 삭제 옵션을 쓰면 etcd에 접근하지 않고도 지울 수 있습니다.
  ja: |
    まず[etcdをバックアップ](answer:backup-and-restore)し、EncryptionConfigurationもコピーしてください。ローテーションでは、編集のたびにすべてのAPIサーバーを再起動します。

    1. 全サーバーが読めるように、新しい鍵を2番目に追加します。
    2. その鍵を先頭に移します。
    3. Secretと、ほかの暗号化対象のリソースを書き直します。Secretを`kubectl apply`で管理している場合は、`replace`の代わりに`kubectl patch -f - --type=merge -p '{}'`にパイプします。そうしないと、他者が追加したフィールドが次の`apply`で消えます。
    4. どのプレフィックスにも現れなくなったら、古い鍵を削除します。以前のバックアップ用にコピーは残します。

    Kubernetes 1.37以降は、次のオブジェクトを適用すると、1つのリソースについて手順3が行われます。コンディション`Succeeded`が真になるまで待ってください。

    ```
    apiVersion: storagemigration.k8s.io/v1
    kind: StorageVersionMigration
    metadata:
      name: secrets
    spec:
      resource: {group: "", resource: secrets}
    ```

    復号に失敗する場合は、プレフィックスが示すプロバイダーと鍵を戻してください。別のコントロールプレーンのホストに残っていることがあります。平文にはプロバイダー`identity`が必要です。パディングや認証のエラーは、名前が同じで`secret`が違うか、データが壊れていることを示します。

    鍵を完全に失うと、データも戻りません。バックアップの後、読めない値を`etcdctl del`で1個ずつ削除します。そのオブジェクトは消えるため、作り直してください。Kubernetes 1.37以降は、削除オプション`ignoreStoreReadErrorWithClusterBreakingPotential`を使えば、etcdに接続せずに削除できます。
lesson: key-rotation
recaps: [unreadable-secrets, one-server-fails]
related: [enable-encryption, kms-key-rotation, backup-and-restore]
upstream:
- {title: Encrypting Confidential Data at Rest, url: "https://kubernetes.io/docs/tasks/administer-cluster/encrypt-data/"}
