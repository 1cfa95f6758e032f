track: storage
question:
  en: What is etcd, and what does Kubernetes keep in it?
  ko: etcd는 무엇이고, 쿠버네티스는 여기에 무엇을 저장하나요?
  ja: etcdとは？Kubernetesは何を保存している？
verdict:
  en: etcd is the database of a Kubernetes cluster.
  ko: etcd는 쿠버네티스 클러스터의 데이터베이스입니다.
  ja: etcdはKubernetesクラスターのデータベースです。
reason:
  en: It stores each object, such as a Pod or a Secret, as one value under a name called a key.
  ko: 파드나 시크릿 같은 오브젝트마다 키라는 이름을 붙여 값 하나로 저장합니다.
  ja: PodやSecretなどのオブジェクトごとに、キーと呼ばれる名前を付けて1個の値として保存します。
keywords:
  en: introduction, basics, beginner, explained, purpose, role, used for, what does etcd do, distributed key-value store, where is cluster state saved, what data is stored, source of truth, k8s DB, overview, why does Kubernetes need etcd, what is kept in etcd, are logs or images in etcd, is etcd a database, why etcd is important, what it holds, what is etcd for, brain of the cluster, cluster state and configuration, new to etcd, tutorial, where Kubernetes keeps its data, what does Kubernetes store in etcd, what goes into etcd, why do we need etcd, are container logs stored in etcd, role of etcd in the control plane
  ko: etcd란, 엣시디, 뭔가요, 뭐하는, 입문, 기초, 개념, 역할, 용도, 하는 일, 분산 키-값 저장소, 키 밸류, 클러스터 상태, 어떤 데이터, Kubernetes, k8s DB, etcd 소개, 왜 필요한가, 무엇이 저장되나, 뭐예요, 무엇, 어디에 쓰이나, 상태 저장, etcd 필요한 이유
  ja: etcdって何, エトセディー, 入門, 基礎, 初心者, 概要, 役割, 用途, 分散キーバリューストア, KVS, クラスターの状態, どんなデータ, クバネティス, k8s DB, etcdとは, なぜ必要, 何が保存される, 何者, 何に使う, 状態の保存先
scenario:
  world: {members: 3, nodes: 0, controllers: false}
  steps:
  - note:
      en: Create a ConfigMap, an object that holds settings. kubectl sends it to the API server, the only Kubernetes component that uses etcd directly.
      ko: 설정을 담는 오브젝트인 컨피그맵을 만듭니다. kubectl은 이를 API 서버로 보냅니다. 쿠버네티스 컴포넌트 중 etcd에 직접 접근하는 것은 API 서버뿐입니다.
      ja: ConfigMap(設定を保持するオブジェクト)を作ります。kubectlはこれをAPIサーバーに送ります。etcdを直接使うKubernetesのコンポーネントはAPIサーバーだけです。
    moves:
    - kubectl create configmap hello --from-literal=color=blue
  - note:
      en: etcd's own client, etcdctl, now finds its key, and your setting in the value.
      ko: etcd의 클라이언트인 etcdctl로 보면 키가 생겼고, 값에는 방금 넣은 설정이 들어 있습니다.
      ja: etcdのクライアントであるetcdctlで見ると、キーができており、値には先ほどの設定が入っています。
    moves:
    - etcdctl get /registry/ --prefix --keys-only | grep hello
    - etcdctl get /registry/configmaps/default/hello | grep -ao blue
    claims:
    - new_commands[0].output.trim() == "/registry/configmaps/default/hello"
    - new_commands[1].output.trim() == "blue"
  evidence: {view: keys, key: /registry/configmaps/default/hello, field: data.color}
recording: kube/answer_what_is_etcd
marks: [blue]
figure:
  caption:
    en: etcd has the description of your applications, not their files.
    ko: etcd에는 애플리케이션의 명세가 있을 뿐, 파일은 없습니다.
    ja: etcdにあるのはアプリケーションの定義であり、ファイルではありません。
  table:
    en: |
      | In etcd | Not in etcd |
      |---|---|
      | A Pod's spec and status | Its logs and CPU usage |
      | An image's name | The image |
      | A PersistentVolume's definition | The files on it |
    ko: |
      | etcd에 있는 것 | etcd에 없는 것 |
      |---|---|
      | 파드의 명세와 상태 | 로그와 CPU 사용량 |
      | 이미지 이름 | 이미지 자체 |
      | 퍼시스턴트볼륨의 정의 | 볼륨 안의 파일 |
    ja: |
      | etcdにあるもの | etcdにないもの |
      |---|---|
      | Podの仕様と状態 | ログとCPU使用量 |
      | イメージの名前 | イメージ本体 |
      | PersistentVolumeの定義 | ボリューム内のファイル |
advice:
  en: |
    If etcd's data is lost, the cluster no longer knows what it should run. So run [three or five etcd servers](answer:odd-number-of-members), called members. Each keeps its own copy, and a write succeeds only once a majority has it on disk.

    Copies do not undo an accidental deletion, so also [back up etcd](answer:backup-and-restore). Volumes need a separate backup.

    On a managed service such as EKS, GKE or AKS, the provider runs the database, and you cannot connect to it.
  ko: |
    etcd의 데이터를 잃으면 클러스터는 무엇을 실행해야 하는지 알 수 없습니다. 그러므로 멤버라고 부르는 [etcd 서버를 3개나 5개](answer:odd-number-of-members) 운영하세요. 멤버마다 사본을 보관하며, 과반수가 디스크에 기록해야 쓰기가 성공합니다.

    사본이 있어도 실수로 지운 데이터는 되살릴 수 없으니 [etcd 백업](answer:backup-and-restore)도 필요합니다. 볼륨은 따로 백업하세요.

    EKS, GKE, AKS 같은 관리형 서비스에서는 클라우드 업체가 데이터베이스를 운영하며, 사용자는 접속할 수 없습니다.
  ja: |
    etcdのデータを失うと、クラスターは何を動かすべきか分からなくなります。そのため、メンバーと呼ばれる[etcdサーバーを3台か5台](answer:odd-number-of-members)動かしてください。各メンバーがコピーを持ち、過半数がディスクに記録して初めて書き込みが成功します。

    コピーがあっても誤った削除は取り消せないため、[etcdのバックアップ](answer:backup-and-restore)も必要です。ボリュームは別にバックアップしてください。

    EKS、GKE、AKSなどのマネージドサービスでは事業者がデータベースを運用しており、利用者は接続できません。
lesson: tour
related: [find-object-key, apply-to-running-pod, why-not-sql]
upstream:
- {title: Kubernetes Components, url: "https://kubernetes.io/docs/concepts/overview/components/"}
- {title: Operating etcd clusters for Kubernetes, url: "https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/"}
