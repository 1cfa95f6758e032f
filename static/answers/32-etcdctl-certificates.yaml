track: operations
question:
  en: Which certificates does etcdctl need, and why does it time out?
  ko: etcdctl에는 어떤 인증서가 필요하고, 왜 타임아웃이 나나요?
  ja: etcdctlに必要な証明書は？タイムアウトするのはなぜ？
verdict:
  en: "It needs three files: the certificate of etcd's certificate authority (CA), a client certificate signed by it, and the client's key."
  ko: etcd 인증 기관(CA)의 인증서, 그 CA가 서명한 클라이언트 인증서, 클라이언트의 개인 키가 필요합니다.
  ja: etcdの認証局(CA)の証明書、そのCAが署名したクライアント証明書、クライアントの秘密鍵の3つが必要です。
reason:
  en: Without them it reports `context deadline exceeded`, which only means that time ran out, and also appears when etcd is down, slow or unreachable.
  ko: 빠뜨리면 `context deadline exceeded` 오류가 나지만, 이는 시간 초과라는 뜻일 뿐이어서 etcd가 중단되었거나 느리거나 네트워크가 막혔을 때도 나옵니다.
  ja: 足りないと`context deadline exceeded`になりますが、これは単なる時間切れの意味で、etcdが停止中、遅い、到達できない場合にも出ます。
keywords:
  en: etcdctl hangs, cannot connect, access etcd, timeout, TLS, mTLS, SSL, x509, cacert, cert, key, endpoints, pki, where are the certs, path, bad certificate, connect to etcd with etcdctl, etcdctl flags, authenticate, context deadline exceeded, connection refused, port 2379, ETCDCTL_API, unknown authority, handshake, dial tcp 127.0.0.1:2379 connection refused, how to run etcdctl, etcdctl does not work, client certificate required, which cert and key, log in to etcd, exec into the etcd pod, healthcheck-client
  ko: etcdctl 접속 안 됨, 연결 실패, 멈춤, 응답 없음, 시간 초과, TLS, x509, cacert, cert, 인증서 경로, 위치, 옵션, etcdctl 사용법, etcd 접속
  ja: etcdctl 接続できない, つながらない, 固まる, 応答がない, TLS, x509, cacert, cert, 証明書の場所, パス, オプション, etcdctlの使い方, etcdに接続
errors:
- "Error: context deadline exceeded"
- "x509: certificate signed by unknown authority"
- "tls: client didn't provide a certificate"
- "tls: first record does not look like a TLS handshake"
- error reading server preface
- rejected connection on client endpoint
failure: {steps: 1, evidence: {view: raft, output: first record}}
scenario:
  world: {profile: kubeadm, members: 1, kube: false}
  steps:
  - note:
      en: This terminal has the three files preset in variables. Try without them.
      ko: 이 터미널에는 세 파일이 환경 변수로 설정되어 있습니다. 변수를 지우고 실행해 봅니다.
      ja: このターミナルでは、3つのファイルが環境変数に設定済みです。変数を消して試します。
    moves:
    - unset ETCDCTL_CACERT ETCDCTL_CERT ETCDCTL_KEY
    - etcdctl member list 2>&1 | tail -1
    - grep -o 'tls:[^"]*' /var/log/etcd.log | tail -1
    claims:
    - new_commands[1].output.contains("context deadline exceeded")
    - new_commands[2].output.contains("does not look like a TLS handshake")
  - note:
      en: "etcd's log has the cause: the connection was not encrypted with TLS. Now pass the files that kubeadm installs."
      ko: 원인은 etcd 로그에 있습니다. TLS로 암호화하지 않은 연결이었습니다. 이번에는 kubeadm이 설치한 파일을 지정합니다.
      ja: 原因はetcdのログにあります。接続がTLSで暗号化されていませんでした。次に、kubeadmが配置したファイルを指定します。
    moves:
    - cd /etc/kubernetes/pki/etcd
    - etcdctl --cacert ca.crt --cert server.crt --key server.key endpoint health
    claims:
    - new_commands[1].output.contains("is healthy")
  evidence: {view: raft, output: is healthy}
recording: etcd/answer_etcdctl_certificates
marks: [context deadline exceeded, is healthy]
advice:
  en: |
    Run etcdctl as root on a control plane node. Guard the key: it gives full access to the cluster's data. Without kubeadm, use the values of kube-apiserver's `--etcd-cafile`, `--etcd-certfile` and `--etcd-keyfile`, and pass its `--etcd-servers` as `--endpoints`.

    If it still fails, read the warning above the error, and etcd's log (`crictl logs` with kubeadm):

    - `unknown authority`: the CA is missing or wrong. Use `pki/etcd/ca.crt`, not `pki/ca.crt`.
    - `didn't provide a certificate`: add `--cert` and `--key`.
    - `error reading server preface`: often `http://` in place of `https://`.
    - `connection refused`: etcd is down, or the address is wrong.

    Otherwise, suspect a firewall, a [slow disk](answer:took-too-long), or [too few running etcd servers](answer:pods-without-etcd). Long operations need a higher `--command-timeout` (default: 5 seconds). From other programs, these errors may have nothing to do with etcd.
  ko: |
    etcdctl은 컨트롤 플레인 노드에서 root로 실행하세요. 개인 키가 있으면 클러스터의 모든 데이터에 접근할 수 있으니 잘 보호해야 합니다. kubeadm을 쓰지 않는다면 kube-apiserver의 `--etcd-cafile`, `--etcd-certfile`, `--etcd-keyfile` 값을 사용하고, `--etcd-servers` 값을 `--endpoints`에 지정하세요.

    그래도 실패하면 오류 위의 경고와 etcd 로그(kubeadm에서는 `crictl logs`)를 읽어 보세요.

    - `unknown authority`: CA가 빠졌거나 다릅니다. `pki/ca.crt` 대신 `pki/etcd/ca.crt` 파일을 쓰세요.
    - `didn't provide a certificate`: `--cert`, `--key` 플래그를 추가하세요.
    - `error reading server preface`: 흔히 `https://` 대신 `http://` 주소를 쓴 경우입니다.
    - `connection refused`: etcd가 중지되었거나 주소가 틀렸습니다.

    그 밖에는 방화벽, [느린 디스크](answer:took-too-long), [실행 중인 etcd 서버 부족](answer:pods-without-etcd)을 의심하세요. 오래 걸리는 작업은 `--command-timeout` 값(기본 5초)을 늘려야 합니다. 다른 프로그램에서 난 오류라면 etcd와 무관할 수도 있습니다.
  ja: |
    etcdctlは、コントロールプレーンノードでrootとして実行してください。秘密鍵があればクラスターの全データを操作できるため、厳重に管理します。kubeadm以外では、kube-apiserverの`--etcd-cafile`、`--etcd-certfile`、`--etcd-keyfile`の値を使い、`--etcd-servers`の値を`--endpoints`に指定します。

    それでも失敗する場合は、エラーの上の警告とetcdのログ(kubeadmでは`crictl logs`)を読んでください。

    - `unknown authority`: CAが未指定か、間違っています。`pki/ca.crt`ではなく`pki/etcd/ca.crt`を使います。
    - `didn't provide a certificate`: `--cert`と`--key`を追加します。
    - `error reading server preface`: 多くは、`https://`ではなく`http://`で接続しています。
    - `connection refused`: etcdが停止しているか、アドレスが違います。

    それ以外では、ファイアウォール、[遅いディスク](answer:took-too-long)、[稼働中のetcdサーバーの不足](answer:pods-without-etcd)を疑います。時間のかかる操作では`--command-timeout`(デフォルトは5秒)を延ばします。ほかのプログラムが出したエラーなら、etcdとは無関係のこともあります。
lesson: backup
related: [expired-certificates, backup-and-restore, find-object-key]
upstream:
- {title: PKI certificates and requirements, url: "https://kubernetes.io/docs/setup/best-practices/certificates/"}
- {title: Transport security model, url: "https://etcd.io/docs/v3.7/op-guide/security/"}
