track: operations
question:
  en: How do I renew etcd's expired certificates?
  ko: 만료된 etcd 인증서는 어떻게 갱신하나요?
  ja: 期限切れのetcdの証明書を更新するには？
verdict:
  en: On each kubeadm control plane node in turn, back up `/etc/kubernetes`, run `kubeadm certs renew all`, and restart the control plane's Pods.
  ko: kubeadm 클러스터라면 컨트롤 플레인 노드마다 차례로 `/etc/kubernetes` 디렉터리를 백업한 뒤 `kubeadm certs renew all` 명령을 실행하고 컨트롤 플레인 파드를 재시작합니다.
  ja: kubeadmでは、コントロールプレーンノードで1台ずつ、`/etc/kubernetes`をバックアップしてから`kubeadm certs renew all`を実行し、コントロールプレーンのPodを再起動します。
reason:
  en: kubeadm's certificates last one year by default, and after that new connections fail, but the data is intact.
  ko: 인증서의 기본 유효 기간은 1년이며, 만료되면 새 연결은 실패하지만 데이터는 그대로입니다.
  ja: 証明書の有効期間はデフォルトで1年で、切れると新しい接続は失敗しますが、データは無事です。
keywords:
  en: certs, expiry, expiration, renewal, rotate certificates, check-expiration, TLS, SSL, x509, cluster stopped working after a year, apiserver-etcd-client, certificate expired, kubeadm certs renew, regenerate, validity, no longer valid, rotate peer or server certificates, certs about to expire, how long are certificates valid, extend, reissue, 365 days
  ko: 인증서 만료, 유효 기간, 연장, 재발급, 인증서 교체, 1년 뒤 접속 안 됨, certificate, renew, TLS, x509
  ja: 証明書の有効期限, 失効, 延長, 再発行, 1年後に接続できない, certificate, renew, TLS, x509
errors:
- "x509: certificate has expired or is not yet valid"
- "tls: expired certificate"
failure: {steps: 1, evidence: {view: raft, output: certificate has expired}}
scenario:
  world: {profile: kubeadm, members: 1, kube: false}
  files:
    # A copy of crates/base/tls/data/expired.crt.
    /tmp/expired.crt: |
      -----BEGIN CERTIFICATE-----
      MIIEEjCCAvqgAwIBAgIUEjKDoVpvsPfjln8+mw5Vbq9vB5cwDQYJKoZIhvcNAQEL
      BQAwEjEQMA4GA1UEAwwHZXRjZC1jYTAeFw0yNDAxMDEwMDAwMDBaFw0yNTAxMDEw
      MDAwMDBaMBYxFDASBgNVBAMMC2V0Y2Qtc2VydmVyMIIBIjANBgkqhkiG9w0BAQEF
      AAOCAQ8AMIIBCgKCAQEAuiaL/cpN8BvLglF1DkYIQzr+x8P3PHU5jspJ3N7VHbsO
      nTRQCaZv8N/IrMhm2IiLPma7H6w2c+fFts69Ki2pQi2m6qxUMqEcALBXhCLoqVAt
      pzTwFRUf5QVNItDCESAVBMFlQgAfMaDzDrgBu+hCJmBMuaJ9tt0TSvqKnR2laCpl
      z1XN12SjbqlmvaIEmZj7oJ2zWhUYQaQBd1PPk7ClMWfwvBMi1Tkypta3TMuRpkMs
      +uZJn2y8uK/fmC9ijmHEdK1m4OViIR6/Fh1n9zm6dDFnUMPQIuWzp2fMFrHdgEoc
      tJDMAYEX4sUli0xKaMDV3LAqj21fXWtCLzMPp/ttuwIDAQABo4IBWjCCAVYwDgYD
      VR0PAQH/BAQDAgWgMB0GA1UdJQQWMBQGCCsGAQUFBwMBBggrBgEFBQcDAjAMBgNV
      HRMBAf8EAjAAMIHWBgNVHREEgc4wgcuCCWxvY2FsaG9zdIcQAAAAAAAAAAAAAAAA
      AAAAAYICbTGCBWV0Y2QxhwR/AAABhwTAqAAKhwTAqAAUggJtMoIFZXRjZDKHBH8A
      AAKHBMCoAAuHBMCoABWCAm0zggVldGNkM4cEfwAAA4cEwKgADIcEwKgAFoICbTSC
      BWV0Y2Q0hwR/AAAEhwTAqAANhwTAqAAXggJtNYIFZXRjZDWHBH8AAAWHBMCoAA6H
      BMCoABiCAm02ggVldGNkNocEfwAABocEwKgAD4cEwKgAGTAdBgNVHQ4EFgQU5hBM
      PHCGP2Ps9txpkwepeQFachwwHwYDVR0jBBgwFoAUyqmY1pckiCBJahU7VJHItD03
      dqkwDQYJKoZIhvcNAQELBQADggEBAJ/Y9UPkB+p1R1QABA5cuXFZJcmNySvd0PXP
      ICrhM0ZzC6SdJVNiT2+FkfAqHC0e7WyA7DuKKhB9VelHLFolGXKuE0NvCbNHwRmb
      AFjMtxa9R/sdx9t0fuPzmqupXIpfjiNGlKgFw1KhHEhswU4Tli+DQkpJ4xdD5YhZ
      mPBPpsfRoQzVPTRUCEMdfs88Ay8tryrLFAihz4tplsD+91EEbPqT4Yvwb6CM4xnw
      qIddJpGCVeiYD8dZQ90xPcgTKiawCucQE5k7rQqhP2NrtGQVh1X+lPSTs87vemeo
      NO/dsZGiErMW41ArPieIxmTUZEJx5vgtwHkXW4wKURkrZmgRAKk=
      -----END CERTIFICATE-----
  setup:
  - etcdctl put orders 1284
  - cp /etc/kubernetes/pki/etcd/server.crt valid.crt
  - cp /tmp/expired.crt /etc/kubernetes/pki/etcd/server.crt
  steps:
  - note:
      en: etcd, the cluster's database, has been given an expired certificate.
      ko: 클러스터의 데이터베이스인 etcd에 만료된 인증서를 넣어 두었습니다.
      ja: クラスターのデータベースであるetcdに、期限切れの証明書を設定してあります。
    moves:
    - etcdctl get orders 2>&1 | grep -oE 'x509:[^:]*|Error:.*'
    claims:
    - new_commands[0].output.contains("certificate has expired")
  - note:
      en: Overwriting it with a valid one stands in for the renewal here. etcd reloads the file by itself, but not every component does.
      ko: 여기서는 갱신하는 대신 유효한 인증서로 덮어씁니다. etcd는 이 파일을 스스로 다시 읽지만, 모든 컴포넌트가 그렇지는 않습니다.
      ja: ここでは、更新の代わりに有効な証明書で上書きします。etcdはこのファイルを自動で読み直しますが、そうでないコンポーネントもあります。
    moves:
    - cp valid.crt /etc/kubernetes/pki/etcd/server.crt
    - etcdctl get orders
    claims:
    - new_commands[1].output == "orders\n1284\n"
  evidence: {view: keys, key: orders, output: certificate has expired}
recording: etcd/answer_expired_certificates
marks: [certificate has expired]
limit:
  en: "The simulation cannot show the renewal itself: it has no kubeadm command and cannot issue certificates. Both certificates were prepared in advance, and the kubeadm steps come from its documentation."
  ko: 시뮬레이션에는 kubeadm 명령이 없고 인증서도 발급할 수 없어서 갱신 과정 자체는 보여 주지 못합니다. 두 인증서는 미리 준비한 것이며, kubeadm 절차는 공식 문서를 따랐습니다.
  ja: シミュレーションにはkubeadmコマンドがなく、証明書も発行できないため、更新そのものは再現できません。2つの証明書は事前に用意したもので、kubeadmの手順は公式ドキュメントに基づいています。
advice:
  en: |
    On each control plane node in turn:

    1. Back up `/etc/kubernetes`: renewal overwrites certificates, keys and kubeconfig files.
    2. Check the clock, and `kubeadm certs check-expiration`.
    3. Run `kubeadm certs renew all`. It works while the API server is down.
    4. Move the files out of `/etc/kubernetes/manifests`, wait until their containers stop (`crictl ps`), and move them back.
    5. If your kubeconfig is a copy of `/etc/kubernetes/admin.conf`, copy it again.

    `kubeadm upgrade` renews them too. Neither command renews the kubelet's certificates, or the certificate authority (CA), which lasts ten years. With an external CA or external etcd, use the tool that issued the certificates.
  ko: |
    컨트롤 플레인 노드마다 차례로 진행하세요.

    1. `/etc/kubernetes` 디렉터리를 백업하세요. 갱신하면 인증서, 개인 키, kubeconfig 파일을 덮어씁니다.
    2. 시스템 시각과 `kubeadm certs check-expiration` 결과를 확인하세요.
    3. `kubeadm certs renew all` 명령을 실행하세요. API 서버가 중지되어 있어도 동작합니다.
    4. `/etc/kubernetes/manifests`의 파일을 밖으로 옮겼다가, `crictl ps` 명령으로 컨테이너가 중지된 것을 확인한 뒤 되돌려 놓으세요.
    5. `/etc/kubernetes/admin.conf` 파일을 kubeconfig로 복사해 쓰고 있다면 다시 복사하세요.

    `kubeadm upgrade` 명령도 인증서를 갱신합니다. kubelet의 인증서와 유효 기간이 10년인 인증 기관(CA)은 어느 명령으로도 갱신되지 않습니다. 외부 CA나 외부 etcd를 쓴다면 인증서를 발급한 도구로 갱신하세요.
  ja: |
    コントロールプレーンノードで1台ずつ実行してください。

    1. `/etc/kubernetes`をバックアップします。更新すると、証明書、秘密鍵、kubeconfigが上書きされます。
    2. システムの時刻と`kubeadm certs check-expiration`の結果を確認します。
    3. `kubeadm certs renew all`を実行します。APIサーバーが停止していても動作します。
    4. `/etc/kubernetes/manifests`のファイルを外へ移し、`crictl ps`でコンテナの停止を確認してから戻します。
    5. `/etc/kubernetes/admin.conf`のコピーをkubeconfigに使っている場合は、コピーし直します。

    `kubeadm upgrade`でも証明書は更新されます。kubeletの証明書と、有効期間が10年の認証局(CA)は、どちらのコマンドでも更新されません。外部CAや外部etcdでは、証明書を発行したツールで更新してください。
lesson: without-etcd
related: [etcdctl-certificates, pods-without-etcd]
upstream:
- {title: Certificate Management with kubeadm, url: "https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/"}
- {title: PKI certificates and requirements, url: "https://kubernetes.io/docs/setup/best-practices/certificates/"}
