track: storage
question:
  en: Why does Kubernetes use etcd and not SQL? Can I swap it?
  ko: 쿠버네티스는 왜 SQL 대신 etcd를 쓰나요? 바꿀 수 있나요?
  ja: KubernetesはなぜSQLではなくetcdを使う？置き換えられる？
verdict:
  en: Kubernetes needs an ordered stream of changes and automatic failover more than it needs queries, and etcd has both built in.
  ko: 쿠버네티스에는 복잡한 쿼리보다 순서가 보장된 변경 알림과 자동 장애 조치가 중요한데, etcd는 둘 다 기본으로 제공합니다.
  ja: Kubernetesには複雑なクエリよりも順序どおりの変更通知と自動フェイルオーバーが重要で、etcdはその両方を備えています。
reason:
  en: You can use a SQL database, but only behind an adapter that imitates etcd, such as Kine.
  ko: SQL 데이터베이스도 쓸 수 있지만, Kine처럼 etcd를 흉내 내는 어댑터를 거쳐야 합니다.
  ja: SQLデータベースも使えますが、Kineのようにetcdとして振る舞うアダプターが必要です。
keywords:
  en: alternative, replace etcd, instead of etcd, other database, relational, RDBMS, Postgres, PostgreSQL, MySQL, MariaDB, SQLite, Redis, Consul, ZooKeeper, K3s, storage backend, datastore, why was etcd chosen, Kubernetes without etcd, etcd vs Redis, MongoDB, DynamoDB, Kine, why not a normal database, run Kubernetes on MySQL, switch database, pluggable backend, NoSQL, Cassandra
  ko: etcd 대체, 대안, 대신, 다른 DB, 관계형 데이터베이스, RDB, 포스트그레스, Postgres, MySQL, 레디스, Redis, 주키퍼, K3s, 스토리지 백엔드, 사용하는 이유, 왜 etcd를 쓰나
  ja: etcd 代替, 代わり, 以外, 別のDB, リレーショナルデータベース, RDB, ポスグレ, Postgres, MySQL, Redis, K3s, ストレージバックエンド, データストア, 採用理由, なぜetcdを使う
scenario:
  world: {members: 1, kube: false}
  steps:
  - note:
      en: etcd gives every change a number, its *revision*. In a new database, these two writes get revisions 2 and 3.
      ko: etcd는 모든 변경에 *리비전*이라는 번호를 붙입니다. 새 데이터베이스에서 다음 두 쓰기는 리비전 2와 3이 됩니다.
      ja: etcdはすべての変更に*リビジョン*という番号を付けます。新しいデータベースでは、次の2回の書き込みがリビジョン2と3です。
    moves:
    - etcdctl put /pods/web Pending
    - etcdctl put /pods/web Running
    claims:
    - history("/pods/web").map(h, h.mod_revision) == [2, 3]
  - note:
      en: A *watch* streams every change from a recent revision on, even one that has since been overwritten. Kubernetes builds on this, so that its components can react without polling, and catch up after a lost connection.
      ko: "*워치*는 최근의 특정 리비전부터 모든 변경을 순서대로 보내 주며, 이미 덮어쓴 값도 빠뜨리지 않습니다. 덕분에 쿠버네티스 컴포넌트는 반복 조회 없이 반응하고, 연결이 끊겨도 놓친 변경을 따라잡습니다."
      ja: "*Watch*は、最近のあるリビジョン以降の変更を、上書き済みのものも含めて順に届けます。これを土台に、Kubernetesのコンポーネントはポーリングせずに反応し、接続が切れても追いつけます。"
    moves:
    - timeout 1 etcdctl watch /pods/ --prefix --rev=2
    claims:
    - new_commands[0].output.contains("Pending\nPUT\n/pods/web\nRunning")
  evidence: {view: keys, key: /pods/web, part: history}
recording: etcd/answer_why_not_sql
marks: [Pending, Running]
limit:
  en: The simulation has no SQL database and no Kine. It shows one thing that a replacement must do, but cannot compare their speed or reliability.
  ko: 시뮬레이션에는 SQL 데이터베이스도 Kine도 없습니다. 대체재에 필요한 기능 하나를 보여 줄 뿐, 속도나 안정성은 비교할 수 없습니다.
  ja: シミュレーションにはSQLデータベースもKineもありません。代替に必要な機能の一例を示すだけで、速度や信頼性は比較できません。
advice:
  en: |
    Keep the database that your distribution supports. Upstream Kubernetes supports only etcd: the API server's `--storage-backend` flag accepts nothing but `etcd3`.

    If you want SQL, consider K3s, a distribution that includes Kine. It uses SQLite by default, which allows only one control plane server. It can also use PostgreSQL, MySQL or MariaDB. Failover and backups are then that database's job.

    Decide before you create the cluster. Pointing the API server at another database does not move your objects.
  ko: |
    사용하는 배포판이 지원하는 데이터베이스를 그대로 쓰세요. 업스트림 쿠버네티스는 etcd만 지원하며, API 서버의 `--storage-backend` 플래그에는 `etcd3`만 지정할 수 있습니다.

    SQL을 쓰고 싶다면 Kine을 내장한 배포판인 K3s를 검토하세요. 기본값인 SQLite로는 컨트롤 플레인 서버를 하나만 둘 수 있습니다. PostgreSQL, MySQL, MariaDB도 쓸 수 있으며, 이때 장애 조치와 백업은 그 데이터베이스에서 마련해야 합니다.

    클러스터를 만들기 전에 결정하세요. API 서버의 접속 대상만 바꿔서는 오브젝트가 옮겨지지 않습니다.
  ja: |
    ディストリビューションがサポートするデータベースをそのまま使ってください。アップストリームのKubernetesが対応するのはetcdだけで、APIサーバーの`--storage-backend`フラグには`etcd3`しか指定できません。

    SQLを使いたい場合は、Kineを内蔵するディストリビューションのK3sを検討してください。デフォルトのSQLiteでは、コントロールプレーンのサーバーは1台に限られます。PostgreSQL、MySQL、MariaDBも使えますが、フェイルオーバーとバックアップはそのデータベース側で用意します。

    クラスターを作る前に決めてください。APIサーバーの接続先を変えるだけでは、オブジェクトは移りません。
lesson: revisions
related: [what-is-etcd, list-and-watch, leader-failure]
upstream:
- {title: etcd versus other key-value stores, url: "https://etcd.io/docs/v3.7/learning/why/"}
- {title: K3s cluster datastore, url: "https://docs.k3s.io/datastore"}
- {title: Kine, url: "https://github.com/k3s-io/kine"}
