track: encryption
question:
  en: What happens to Secrets when a KMS key rotates?
  ko: KMS 키가 교체되면 시크릿은 어떻게 되나요?
  ja: KMSの鍵をローテーションすると、Secretはどうなる？
verdict:
  en: New writes switch to the new key, but stored Secrets need the old one until you rewrite them.
  ko: 새로 쓰는 값에는 새 키가 쓰이지만, 기존 시크릿에는 다시 쓸 때까지 이전 키가 필요합니다.
  ja: 新しい書き込みは新しい鍵に切り替わりますが、既存のSecretには書き直すまで古い鍵が必要です。
reason:
  en: With KMS v2, kube-apiserver checks the current key of the key management service (KMS) about once a minute, so it needs no restart.
  ko: KMS v2에서는 kube-apiserver가 키 관리 서비스(KMS)의 현재 키를 약 1분마다 확인하므로 재시작할 필요가 없습니다.
  ja: KMS v2では、kube-apiserverが鍵管理サービス(KMS)の現在の鍵を約1分ごとに確認するため、再起動は不要です。
keywords:
  en: KEK, DEK, envelope encryption, key_id, key version, automatic rotation, re-encrypt, disable or delete old KMS key, plugin down, outage, Vault, AWS KMS, Cloud KMS, Azure Key Vault, HSM, KMS v2, KMS provider, KMS unavailable, external key management, KMS key deleted or disabled, KMS plugin, customer managed key, CMK, GCP KMS, data encryption key, KMS is down
  ko: KEK, DEK, 엔벨로프 암호화, 봉투 암호화, 키 로테이션, 자동 순환, Secret 재암호화, KMS 키 삭제, 비활성화, 플러그인 장애, Vault, 볼트, AWS KMS
  ja: KEK, DEK, エンベロープ暗号化, KMSキー, 自動ローテーション, 更新, シークレット 再暗号化, 鍵の削除, 無効化, プラグイン 障害, Vault, AWS KMS
errors:
- failed to decrypt DEK
- encryptedDEKSource with keyID hash
- kms-providers failed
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
        - kms:
            apiVersion: v2
            name: demo
            endpoint: unix:///var/run/kms-plugin/socket.sock
  steps:
  - note:
      en: "`kms-plugin` stands in for your KMS here."
      ko: 여기서는 `kms-plugin` 명령이 실제 KMS를 대신합니다.
      ja: ここでは、`kms-plugin`が実際のKMSの代わりです。
    moves:
    - kubectl create secret generic old --from-literal=password=hunter2
    - kms-plugin rotate
  - note:
      en: A minute later, create another Secret. Each value in etcd, the cluster's database, names the KMS key that it needs.
      ko: 1분 뒤에 시크릿을 하나 더 만듭니다. 클러스터의 데이터베이스인 etcd의 각 값에는 필요한 KMS 키가 적혀 있습니다.
      ja: 1分後に、Secretをもう1個作ります。クラスターのデータベースであるetcdの値には、それぞれ必要なKMSの鍵が記録されています。
    moves:
    - {sleep: 61s}
    - kubectl create secret generic new --from-literal=password=hunter2
    - etcdctl get /registry/secrets/default/old | grep -ao 'key-[0-9]'
    - etcdctl get /registry/secrets/default/new | grep -ao 'key-[0-9]'
    claims:
    - key("/registry/secrets/default/old").key_id == "key-1"
    - key("/registry/secrets/default/new").key_id == "key-2"
    - readable("/registry/secrets/default/old")
    - processes.exists(p, p.name == "kube-apiserver" && p.starts == 1)
  evidence: {view: encryption, tab: kms, part: kms}
recording: kube/answer_kms_key_rotation
marks: [key-1, key-2]
advice:
  en: |
    [Back up etcd](answer:backup-and-restore). Once the plugin reports the new key, allow at least eight minutes for every API server to switch. Then rewrite the Secrets, and any other encrypted resources:

    ```sh
    kubectl get secrets -A -o json |
      kubectl patch -f - --type=merge -p '{}'
    ```

    Since Kubernetes 1.37, a [StorageVersionMigration](answer:rotate-encryption-key) can do that for you.

    Destroying the old key makes every value that names it unreadable, also in backups. You may not notice at once: the KMS key encrypts only a seed, from which data encryption keys (DEKs) are derived, and kube-apiserver caches decrypted seeds. After a restart at the latest, reads report `failed to decrypt DEK`.

    If the KMS or its plugin is down, the `kms-providers` health check fails. Writes fail within three minutes, when the current seed expires. Fix the plugin before you restart kube-apiserver.
  ko: |
    [etcd를 백업](answer:backup-and-restore)하세요. 플러그인이 새 키를 보고하면 모든 API 서버가 전환하도록 8분 이상 기다린 뒤, 시크릿과 그 밖의 암호화 대상 리소스를 다시 쓰세요.

    ```sh
    kubectl get secrets -A -o json |
      kubectl patch -f - --type=merge -p '{}'
    ```

    쿠버네티스 1.37부터는 [StorageVersionMigration](answer:rotate-encryption-key)에 맡겨도 됩니다.

    이전 키를 폐기하면 그 키가 적힌 값은 백업에 있는 것까지 읽을 수 없게 됩니다. 문제가 바로 드러나지 않을 수도 있습니다. KMS 키는 데이터 암호화 키(DEK)를 파생하는 시드만 암호화하고, kube-apiserver는 복호화한 시드를 캐시하기 때문입니다. 늦어도 재시작한 뒤에는 읽을 때 `failed to decrypt DEK` 오류가 납니다.

    KMS나 플러그인이 중단되면 `kms-providers` 헬스 체크가 실패하고, 3분 안에 현재 시드가 만료되어 쓰기도 실패합니다. kube-apiserver를 재시작하기 전에 플러그인부터 복구하세요.
  ja: |
    [etcdをバックアップ](answer:backup-and-restore)してください。プラグインが新しい鍵を報告したら、すべてのAPIサーバーが切り替わるよう8分以上待ち、Secretとほかの暗号化対象のリソースを書き直します。

    ```sh
    kubectl get secrets -A -o json |
      kubectl patch -f - --type=merge -p '{}'
    ```

    Kubernetes 1.37以降は、[StorageVersionMigration](answer:rotate-encryption-key)に任せることもできます。

    古い鍵を破棄すると、その鍵が必要な値は、バックアップ内のものも含めて読めなくなります。すぐには気付かないこともあります。KMSの鍵が暗号化するのはデータ暗号化鍵(DEK)の元になるシードだけで、kube-apiserverは復号済みのシードをキャッシュするためです。遅くとも再起動後には、読み込みが`failed to decrypt DEK`で失敗します。

    KMSやプラグインが停止すると、ヘルスチェック`kms-providers`が失敗します。3分以内に現在のシードが期限切れになり、書き込みも失敗します。kube-apiserverを再起動する前に、プラグインを復旧してください。
lesson: kms
related: [rotate-encryption-key, enable-encryption]
upstream:
- {title: Using a KMS provider for data encryption, url: "https://kubernetes.io/docs/tasks/administer-cluster/kms-provider/"}
