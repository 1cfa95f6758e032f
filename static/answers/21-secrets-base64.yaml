track: encryption
question:
  en: Are Secrets encrypted in etcd, or only base64?
  ko: 시크릿은 etcd에 암호화되어 저장되나요, base64로만 저장되나요?
  ja: etcdのSecretは暗号化されている？それともbase64だけ？
verdict:
  en: "Neither: by default, etcd has the raw bytes, unencrypted."
  ko: 둘 다 아니며, 기본 설정에서는 원래 바이트가 평문 그대로 저장됩니다.
  ja: どちらでもなく、デフォルトでは元のバイト列が平文のまま保存されます。
reason:
  en: base64 is only how the Kubernetes API writes bytes in JSON and YAML, and anyone can decode it.
  ko: base64는 쿠버네티스 API가 JSON과 YAML에서 바이트를 표기하는 방법일 뿐이며 누구나 디코딩할 수 있습니다.
  ja: base64はKubernetes APIがJSONやYAMLでバイト列を表す方法にすぎず、誰でもデコードできます。
keywords:
  en: are secrets safe, secure, plaintext, plain text, cleartext, password visible, encoded, leak, who can read, are Secrets encrypted by default, really secret, is base64 encryption, credentials, attacker with access to etcd, stolen disk or backup, read a Secret from etcd, how Secrets are stored, protected, exposed, clear text, readable, hacker reads passwords from etcd, password in the database file, token, API key, sensitive data, steal Secrets, are Secrets stored securely, encoding versus encryption, unencrypted, does a backup contain Secrets, see a Secret with etcdctl
  ko: Secret 안전, 보안, 평문, 비밀번호 노출, 패스워드, 인코딩, 유출, 시크릿 그대로 보임, 기본 암호화 여부, 비밀번호 그대로, 탈취, 암호화되어 있나
  ja: シークレット, 安全, セキュリティ, 平文, パスワード 丸見え, エンコード, 漏洩, Secretは安全, デフォルトで暗号化, 暗号化されているか, パスワードが見える, 盗まれる, 機密情報
scenario:
  world: {members: 1, nodes: 0, controllers: false}
  steps:
  - moves:
    - kubectl create secret generic db --from-literal=password=hunter2
    - kubectl get secret db -o yaml | grep password
    claims:
    - new_commands[1].output.contains("aHVudGVyMg==")
  - note:
      en: Now read the same Secret directly from etcd, the cluster's database.
      ko: 이번에는 같은 시크릿을 클러스터의 데이터베이스인 etcd에서 직접 읽습니다.
      ja: 次に、同じSecretをクラスターのデータベースであるetcdから直接読みます。
    moves:
    - etcdctl get /registry/secrets/default/db | grep -ao hunter2
    claims:
    - key("/registry/secrets/default/db").text.contains("\x12\x07hunter2")
    - '!key("/registry/secrets/default/db").text.contains("aHVudGVyMg")'
  evidence: {view: bytes, key: /registry/secrets/default/db, field: data.password}
recording: kube/answer_secrets_base64
marks: [hunter2]
figure:
  caption:
    en: The password in the stored value, in hexadecimal.
    ko: 저장된 값 안의 비밀번호(16진수)입니다.
    ja: 保存された値の中のパスワード(16進数)です。
  parts:
  - {value: "12", label: {en: "Tag: field 2", ko: "태그: 필드 2", ja: "タグ: フィールド2"}}
  - {value: "07", label: {en: "Length: 7 bytes", ko: "길이: 7바이트", ja: "長さ: 7バイト"}}
  - {value: 68 75 6e 74 65 72 32, label: {en: "Value: hunter2", ko: "값: hunter2", ja: "値: hunter2"}, marked: true}
advice:
  en: |
    Treat etcd's disks and every backup as a copy of your Secrets. [Turn on encryption at rest](answer:enable-encryption), and then rewrite the Secrets that exist. A managed service may already encrypt them, so check its documentation.

    Encryption at rest does not hide a Secret from the API. Use RBAC to limit who can get, list or watch Secrets, and who can create Pods, since a Pod can mount any Secret in its namespace.
  ko: |
    etcd의 디스크와 모든 백업을 시크릿의 사본으로 취급하세요. [저장 데이터 암호화를 켠](answer:enable-encryption) 뒤 기존 시크릿을 다시 쓰세요. 관리형 서비스는 이미 암호화하고 있을 수 있으니 해당 문서를 확인하세요.

    저장 데이터를 암호화해도 API로는 시크릿을 읽을 수 있습니다. RBAC으로 시크릿의 get, list, watch 권한을 제한하세요. 파드는 같은 네임스페이스의 어떤 시크릿이든 마운트할 수 있으므로 파드 생성 권한도 제한해야 합니다.
  ja: |
    etcdのディスクとすべてのバックアップは、Secretのコピーとして扱ってください。[保存時の暗号化を有効にして](answer:enable-encryption)から、既存のSecretを書き直します。マネージドサービスではすでに暗号化されていることもあるため、そのドキュメントを確認してください。

    保存時に暗号化しても、APIからはSecretを読めます。RBACでSecretのget、list、watchの権限を制限してください。Podは同じ名前空間のどのSecretでもマウントできるため、Podを作成する権限も制限します。
lesson: encryption
related: [enable-encryption, garbled-value]
upstream:
- {title: Secrets, url: "https://kubernetes.io/docs/concepts/configuration/secret/"}
- {title: Good practices for Kubernetes Secrets, url: "https://kubernetes.io/docs/concepts/security/secrets-good-practices/"}
