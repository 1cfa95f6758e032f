track: encryption
question:
  en: How do I turn on encryption at rest, and verify it?
  ko: 저장 데이터 암호화는 어떻게 켜고 확인하나요?
  ja: 保存時の暗号化を有効にして確認するには？
verdict:
  en: Give kube-apiserver an EncryptionConfiguration, and then rewrite every Secret.
  ko: kube-apiserver에 EncryptionConfiguration을 지정한 뒤 모든 시크릿을 다시 쓰세요.
  ja: kube-apiserverにEncryptionConfigurationを指定してから、すべてのSecretを書き直します。
reason:
  en: A Secret is encrypted only when it is written, and its value in etcd then starts with `k8s:enc:`.
  ko: 시크릿은 쓸 때만 암호화되며, 암호화된 값에는 etcd에서 `k8s:enc:` 접두사가 붙습니다.
  ja: Secretは書き込み時にだけ暗号化され、暗号化されたetcdの値は`k8s:enc:`で始まります。
keywords:
  en: enable, set up, configure, encrypt secrets in etcd, check, existing old secrets still plaintext, not encrypted, re-encrypt, encryption-provider-config, aescbc, aesgcm, secretbox, identity, CKS, how to encrypt Secrets, enable encryption, EncryptionConfiguration example, confirm, prove, protect, which provider, turn on Secret encryption, secure Secrets at rest, is encryption working, encrypt existing Secrets, encrypt ConfigMaps, compliance, data at rest
  ko: Secret 암호화 설정, 활성화, 적용 방법, 검증, 기존 시크릿 평문, 암호화 안 됨, 재암호화, 프로바이더, encryption at rest, aescbc, secretbox, CKS, 암호화하는 방법, 암호화 켜기, 암호화 확인
  ja: シークレット 暗号化 設定, 有効化, 手順, 検証, 既存のSecret 平文のまま, 暗号化されない, 再暗号化, encryption at rest, aescbc, secretbox, CKS, 暗号化する方法, 暗号化したい, 暗号化を有効, 暗号化の確認
errors:
- error reading encryption provider configuration file
scenario:
  world: {members: 1, nodes: 0}
  setup:
  - kubectl create secret generic db --from-literal=password=hunter2
  steps:
  - note:
      en: The Secret `db` already exists when kube-apiserver restarts with this file. The first provider, `aescbc`, encrypts writes. `identity` keeps plaintext readable.
      ko: "`db` 시크릿이 이미 있는 상태에서 이 파일로 kube-apiserver를 재시작합니다. 쓸 때는 첫 번째인 `aescbc` 공급자가 암호화하고, 기존 평문은 `identity` 공급자가 읽습니다."
      ja: Secret `db`がすでにある状態で、このファイルを指定してkube-apiserverを再起動します。書き込みは先頭のプロバイダー`aescbc`が暗号化し、既存の平文は`identity`が読みます。
    moves:
    - encryption: |
        apiVersion: apiserver.config.k8s.io/v1
        kind: EncryptionConfiguration
        resources:
        - resources: [secrets]
          providers:
          - aescbc:
              keys:
              - name: key1
                secret: c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/Pz8/Pz8=
          - identity: {}
    - {sleep: 5s}
    - cat /etc/kubernetes/enc/encryption.yaml
    claims:
    - providers("secrets").map(p, p.provider) == ["aescbc", ""]
    - readable("/registry/secrets/default/db")
  - note:
      en: Its password stays plaintext in etcd, the cluster's database, until you rewrite it.
      ko: 다시 쓰기 전까지는 클러스터의 데이터베이스인 etcd에 비밀번호가 평문으로 남아 있습니다.
      ja: 書き直すまでは、クラスターのデータベースであるetcdにパスワードが平文のまま残ります。
    moves:
    - etcdctl get /registry/secrets/default/db | grep -ao hunter2
    - kubectl get secrets -A -o json | kubectl replace -f -
    - etcdctl get /registry/secrets/default/db --print-value-only | head -c 23
    claims:
    - new_commands[0].output.contains("hunter2")
    - new_commands[2].output == "k8s:enc:aescbc:v1:key1:"
    - readable("/registry/secrets/default/db")
    - history("/registry/secrets/default/db")[0].text.contains("hunter2")
  evidence: {view: encryption, tab: values, part: counts}
recording: kube/answer_enable_encryption
marks: ["k8s:enc:aescbc:v1:key1:"]
advice:
  en: |
    1. [Back up etcd](answer:backup-and-restore). Make your own key with `head -c 32 /dev/urandom | base64`, and keep a copy: losing it loses your Secrets.
    2. Put the same file on every control plane host, readable only by kube-apiserver, and name it in `--encryption-provider-config`. With kubeadm, also mount it into the Pod, or kube-apiserver cannot open it and exits.
    3. With several API servers, restart them all with `identity` first, and then again with it last. Each can then always read the others' writes.
    4. Rewrite and check as above, retrying any conflicts. If you manage Secrets with `kubectl apply`, pipe into `kubectl patch -f - --type=merge -p '{}'` instead: after `replace`, the next `apply` deletes fields that others added. Since Kubernetes 1.37, a [StorageVersionMigration](answer:rotate-encryption-key) can rewrite them for you.
    5. Remove `identity` only when every Secret is encrypted: plaintext becomes unreadable.

    Earlier backups keep the plaintext, and etcd's files may too, so change exposed passwords. For production, prefer [KMS v2](answer:kms-key-rotation): its cipher is stronger than `aescbc`, and no key is stored in the file.
  ko: |
    1. [etcd를 백업](answer:backup-and-restore)하세요. `head -c 32 /dev/urandom | base64` 명령으로 암호화 키를 직접 만들고 사본을 보관하세요. 이 키를 잃으면 시크릿도 잃습니다.
    2. 모든 컨트롤 플레인 호스트에 같은 파일을 kube-apiserver만 읽을 수 있게 두고 `--encryption-provider-config` 플래그로 지정하세요. kubeadm에서는 파드에 마운트도 해야 합니다. 빠뜨리면 kube-apiserver가 파일을 열지 못하고 종료됩니다.
    3. API 서버가 여러 개이면 `identity` 공급자를 맨 앞에 두고 모두 재시작한 뒤, 맨 뒤로 옮겨 다시 재시작하세요. 그래야 도중에도 서로가 쓴 값을 읽을 수 있습니다.
    4. 위와 같이 다시 쓰고 확인하세요. 충돌이 나면 재시도합니다. `kubectl apply` 명령으로 관리하는 시크릿은 `replace` 대신 `kubectl patch -f - --type=merge -p '{}'` 명령에 파이프로 넘기세요. 그러지 않으면 다음 `apply` 때 다른 쪽에서 추가한 필드가 지워집니다. 쿠버네티스 1.37부터는 [StorageVersionMigration](answer:rotate-encryption-key)에 맡겨도 됩니다.
    5. `identity` 공급자를 빼면 평문을 읽을 수 없으므로 모든 시크릿이 암호화된 뒤에만 제거하세요.

    이전 백업에는 평문이 남고 etcd의 파일에도 남을 수 있으므로 노출된 비밀번호는 바꾸세요. 운영 환경에는 [KMS v2](answer:kms-key-rotation)를 권장합니다. 암호 방식이 `aescbc`보다 강하고 파일에 암호화 키를 두지 않습니다.
  ja: |
    1. [etcdをバックアップ](answer:backup-and-restore)します。`head -c 32 /dev/urandom | base64`で自分の暗号鍵を作り、コピーを保管してください。鍵を失うとSecretも失います。
    2. すべてのコントロールプレーンのホストに同じファイルをkube-apiserverだけが読める権限で置き、`--encryption-provider-config`で指定します。kubeadmではPodへのマウントも必要です。忘れると、kube-apiserverはファイルを開けずに終了します。
    3. APIサーバーが複数ある場合は、`identity`を先頭にして全台を再起動し、次に末尾へ移してもう一度再起動します。こうすると、途中でも互いの書いた値を読めます。
    4. 上のように書き直して確認します。競合したら再試行してください。Secretを`kubectl apply`で管理している場合は、`replace`の代わりに`kubectl patch -f - --type=merge -p '{}'`にパイプします。そうしないと、他者が追加したフィールドが次の`apply`で消えます。Kubernetes 1.37以降は、[StorageVersionMigration](answer:rotate-encryption-key)に任せることもできます。
    5. `identity`を外すと平文を読めなくなるため、すべてのSecretが暗号化されてから削除します。

    以前のバックアップには平文が残り、etcdのファイルにも残ることがあるため、漏れたおそれのあるパスワードは変更してください。本番環境には[KMS v2](answer:kms-key-rotation)を推奨します。暗号方式が`aescbc`より強く、ファイルに暗号鍵を置きません。
lesson: encryption
related: [secrets-base64, rotate-encryption-key, kms-key-rotation]
upstream:
- {title: Encrypting Confidential Data at Rest, url: "https://kubernetes.io/docs/tasks/administer-cluster/encrypt-data/"}
