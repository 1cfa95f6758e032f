track: operations
question:
  en: Why does etcd use so much memory?
  ko: etcd는 왜 메모리를 많이 사용하나요?
  ja: etcdのメモリ使用量が多いのはなぜ？
verdict:
  en: etcd maps its whole database file into memory, and that file holds old versions as well as your current data.
  ko: etcd는 데이터베이스 파일 전체를 메모리에 매핑하는데, 이 파일에는 현재 데이터뿐 아니라 이전 버전도 들어 있기 때문입니다.
  ja: etcdはデータベースファイル全体をメモリにマップしますが、そのファイルには現在のデータだけでなく古いバージョンも入っているためです。
reason:
  en: It also needs memory for an index of all keys, its latest writes, its watchers, and every response that it is building.
  ko: 모든 키의 인덱스, 최근의 쓰기, 워처, 작성 중인 응답에도 메모리가 필요합니다.
  ja: さらに、全キーのインデックス、直近の書き込み、watcher、作成中の応答にもメモリが必要です。
keywords:
  en: high memory usage, consumption, how much RAM, RSS, memory leak, spike, keeps growing, out of memory, OOM, OOMKilled, memory limit, mmap, page cache, heap, eats memory, reduce memory, memory requirements, resource usage, OOM killed, memory hungry, gigabytes of RAM, memory footprint, memory pressure, memory does not go down, gigs, GB of memory, process size
  ko: 메모리 사용량 높음, 점유율, 메모리 부족, 누수, 급증, 계속 증가, 많이 먹음, 램, 페이지 캐시, 힙
  ja: メモリー, メモリ消費, 使用率が高い, メモリ不足, メモリリーク, 急増, 増え続ける, メモリを食う, ページキャッシュ, ヒープ
scenario:
  world: {kube: false, members: 1}
  steps:
  - note:
      en: Write the same 109 kB to one key 30 times. The file, whose size is shown in bytes, grows past 3 MB, because etcd keeps every version.
      ko: 키 하나에 같은 값 109 kB를 30번 씁니다. etcd가 모든 버전을 보관하므로 파일이 3 MB를 넘습니다. 출력의 단위는 바이트입니다.
      ja: 1つのキーに、同じ109 kBの値を30回書き込みます。etcdはすべてのバージョンを残すため、ファイルは3 MBを超えます。出力の単位はバイトです。
    moves:
    - for i in $(seq 30); do seq 20000 | etcdctl put report > /dev/null; done; sleep 1
    - etcdctl endpoint status -w fields | grep '"DBSize"'
    claims:
    - key("report").version == 30 && key("report").size / 1000 == 108 && members[0].db_size > 3000000
  - note:
      en: Compaction permanently discards the old versions, and defragmentation shrinks the file. There is now much less to map.
      ko: 컴팩션으로 이전 버전을 영구히 버리고, 조각 모음으로 파일을 줄입니다. 매핑할 양이 크게 줄었습니다.
      ja: コンパクションで古いバージョンを完全に破棄し、デフラグでファイルを縮めます。マップする量が大きく減りました。
    moves:
    - etcdctl compact --physical 31
    - etcdctl defrag
    - etcdctl endpoint status -w fields | grep '"DBSize"'
    claims:
    - compacted == revision && members[0].db_size < 300000
  evidence: {view: storage, tab: pages, part: sizes}
recording: etcd/answer_memory_usage
limit:
  en: The simulation does not model memory use. It shows only the size of the file; what this page says about memory comes from etcd's documentation and source code.
  ko: 시뮬레이션은 메모리 사용량을 재현하지 않고 파일 크기만 보여 줍니다. 메모리에 관한 설명은 etcd의 문서와 소스 코드에 근거합니다.
  ja: シミュレーションはメモリ使用量を再現せず、ファイルのサイズだけを示します。メモリについての説明は、etcdのドキュメントとソースコードに基づいています。
advice:
  en: |
    Compare `process_resident_memory_bytes` with `etcd_mvcc_db_total_size_in_bytes`. If the file explains most of it, delete unneeded objects, then [back up, compact and defragment](answer:database-space-exceeded). Linux can reclaim this memory, at the cost of slower reads.

    If the file is small, look for large objects that change often: etcd keeps about 5,000 recent writes in memory, for members that fall behind. For spikes, look for clients that list many objects at once, and make them [list once and then watch](answer:list-and-watch).

    etcd's documentation says that 8 GB is typically enough, and suggests 16 to 64 GB for millions of keys and thousands of watchers.
  ko: |
    `process_resident_memory_bytes`, `etcd_mvcc_db_total_size_in_bytes` 두 메트릭을 비교하세요. 파일이 대부분을 차지한다면 불필요한 오브젝트를 삭제한 뒤 [백업, 컴팩션, 조각 모음](answer:database-space-exceeded)을 실행하세요. 이 부분의 메모리는 리눅스가 회수할 수 있지만, 그러면 읽기가 느려집니다.

    파일이 작다면 자주 바뀌는 큰 오브젝트를 찾으세요. etcd는 뒤처진 멤버를 위해 최근 쓰기 약 5,000건을 메모리에 보관합니다. 사용량이 순간적으로 치솟는다면 많은 오브젝트를 한꺼번에 조회하는 클라이언트를 찾아 [한 번 조회한 뒤 워치](answer:list-and-watch)하도록 바꾸세요.

    etcd 문서에 따르면 보통 8 GB로 충분하며, 키가 수백만 개이고 워처가 수천 개라면 16~64 GB를 권장합니다.
  ja: |
    `process_resident_memory_bytes`と`etcd_mvcc_db_total_size_in_bytes`を比べてください。ファイルが大半を占めるなら、不要なオブジェクトを削除してから、[バックアップ、コンパクション、デフラグ](answer:database-space-exceeded)を実行します。この分のメモリはLinuxが回収できますが、その場合は読み込みが遅くなります。

    ファイルが小さい場合は、頻繁に更新される大きなオブジェクトを探します。etcdは遅れたメンバーのために、直近約5,000件の書き込みをメモリに保持しています。一時的に急増する場合は、大量のオブジェクトを一度に取得するクライアントを探し、[一度だけ取得してからWatchする](answer:list-and-watch)ように変えてください。

    etcdのドキュメントによると、通常は8 GBで足ります。キーが数百万個、watcherが数千個ある場合の推奨は16〜64 GBです。
lesson: sizing
related: [database-space-exceeded, object-size-limit, check-health]
upstream:
- {title: Hardware recommendations, url: "https://etcd.io/docs/v3.7/op-guide/hardware/"}
- {title: Storage Memory Usage Benchmark, url: "https://etcd.io/docs/v3.7/benchmarks/etcd-storage-memory-benchmark/"}
- {title: Maintenance, url: "https://etcd.io/docs/v3.7/op-guide/maintenance/"}
