track: operations
question:
  en: How do I fix “database space exceeded”? Compact or defragment?
  ko: ‘database space exceeded’는 컴팩션과 조각 모음 중 무엇으로 해결하나요?
  ja: 「database space exceeded」はコンパクションとデフラグのどちらで直す？
verdict:
  en: "Both: after a backup, compact, then defragment, then disarm the alarm."
  ko: 둘 다 필요하며, 백업한 뒤 컴팩션, 조각 모음, 알람 해제 순서로 실행합니다.
  ja: 両方が必要で、バックアップを取ってから、コンパクション、デフラグ、アラーム解除の順に実行します。
reason:
  en: etcd's database file has reached its quota, 2 GiB by default, and raised an alarm that allows only reads and deletes.
  ko: etcd의 데이터베이스 파일이 쿼터(기본 2 GiB)에 도달해, 읽기와 삭제만 허용하는 알람이 발생한 상태입니다.
  ja: etcdのデータベースファイルがクォータ(デフォルトは2 GiB)に達し、読み込みと削除だけを許可するアラームが発生しています。
keywords:
  en: etcd full, out of space, NOSPACE, db size keeps growing, too big, deleted data but the file does not shrink, reclaim disk space, read-only, cannot create anything, compaction vs defrag, quota-backend-bytes, 2GB, 8GB, defrag, defragmentation, compaction, database size, huge, bloated, increase quota, shrink or reduce the database, free up space, clean up, disk full, storage limit, clear or disarm alarm, writes rejected, make the database smaller, quota exceeded, maximum database size, fragmentation, auto-compaction, why is etcd so big, size on disk does not go down, database file grows, reached the limit, no space left, stuck in read-only mode, purge old revisions, what is compaction, how often to defragment, database is too large, disk usage keeps growing
  ko: etcd 용량 초과, 가득 참, 꽉 참, 공간 부족, DB 크기 줄이기, 데이터를 삭제해도 파일 크기가 줄지 않음, 지워도 용량 그대로, 계속 커짐, 쓰기 안 됨, 압축, 디프래그, 단편화, compaction, defrag, NOSPACE, 용량 늘리기, 쿼터, 조각 모음, 사이즈 늘어남, 디스크 사용량, 용량 줄이기
  ja: etcd 容量不足, 容量超過, いっぱい, 満杯, 肥大化, DBサイズ 減らない, データを削除してもファイルが小さくならない, 書き込めない, 圧縮, 断片化, compaction, defrag, NOSPACE, クォータ, 容量を減らす, サイズが増え続ける, ディスク使用量, 容量オーバー, ディスクが足りない
errors:
- "mvcc: database space exceeded"
- "alarm:NOSPACE"
- "Active Alarm(s): NOSPACE"
failure: {steps: 1, evidence: {view: storage, tab: pages, part: sizes}}
scenario:
  world: {members: 1, kube: false, etcd_flags: --quota-backend-bytes=2000000}
  setup:
  - seq 20000 > /tmp/data; while etcdctl put report < /tmp/data; do sleep 0.2; done
  steps:
  - note:
      en: The quota is lowered to 2 MB here, and old versions of one key have filled it.
      ko: 여기서는 쿼터를 2 MB로 낮추고, 키 하나의 이전 버전들로 가득 채웠습니다.
      ja: ここではクォータを2 MBに下げ、1つのキーの古いバージョンで使い切ってあります。
    moves:
    - etcdctl put orders 1284 2>&1 | tail -1
    claims:
    - new_commands[0].output.contains("database space exceeded")
  - note:
      en: Take a backup first. It works even while the alarm is raised.
      ko: 먼저 백업합니다. 알람이 발생한 상태에서도 백업할 수 있습니다.
      ja: まずバックアップを取ります。アラームの発生中でも実行できます。
    moves:
    - etcdctl snapshot save backup.db 2> save.log
    claims:
    - new_commands[0].status == 0 && file("~/backup.db").size > 1800000 && alarms == ["NOSPACE"]
  - note:
      en: etcd keeps old values, even those of deleted keys. A compaction discards that history for good. It frees space inside the file, but does not shrink it.
      ko: etcd는 삭제된 키의 값까지 이전 값을 보관합니다. 컴팩션은 이 이력을 영구히 버립니다. 파일 안에 빈 공간이 생기지만 파일 크기는 줄지 않습니다.
      ja: etcdは、削除されたキーの分も含めて古い値を残します。コンパクションは、この履歴を完全に破棄します。ファイル内に空きはできますが、ファイルは縮みません。
    moves:
    - rev=$(etcdctl endpoint status -w json | jq '.[0].Status.header.revision')
    - etcdctl compact --physical $rev
    claims:
    - compacted == revision && members[0].db_size > 1800000
  - note:
      en: Defragmentation rewrites the file without the free space. The alarm stays until you disarm it.
      ko: 조각 모음은 빈 공간을 빼고 파일을 다시 씁니다. 알람은 직접 해제할 때까지 남아 있습니다.
      ja: デフラグは、空きを除いてファイルを書き直します。アラームは解除するまで残ります。
    moves:
    - etcdctl defrag
    - etcdctl alarm disarm
    - etcdctl put orders 1284
    claims:
    - new_commands[1].output.contains("NOSPACE") && new_commands[2].status == 0
    - alarms == [] && members[0].db_size < 500000
  evidence: {view: storage, tab: pages, part: sizes}
recording: etcd/answer_database_space_exceeded
marks: [database space exceeded, OK]
advice:
  en: |
    [Save a snapshot](answer:backup-and-restore) first: compaction destroys old versions for good, though it keeps the current values.

    Compact once, but defragment every etcd server, one at a time, before you disarm the alarm. Each serves no reads or writes meanwhile. For a large file, raise `--command-timeout`.

    Then find the cause. Kubernetes already compacts every five minutes, so look for objects that pile up or are rewritten constantly. If current data alone fills the quota, delete unneeded objects and repeat, or raise `--quota-backend-bytes`; the suggested maximum is 8 GiB. Alert on `etcd_mvcc_db_total_size_in_bytes`.
  ko: |
    먼저 [스냅샷을 저장하세요](answer:backup-and-restore). 컴팩션은 현재 값은 남기지만 이전 버전은 영구히 삭제합니다.

    컴팩션은 한 번이면 되지만, 조각 모음은 알람을 해제하기 전에 모든 etcd 서버에서 하나씩 실행하세요. 그동안 해당 서버는 읽기와 쓰기를 처리하지 못합니다. 파일이 크면 `--command-timeout` 값을 늘리세요.

    그다음 원인을 찾으세요. 쿠버네티스는 이미 5분마다 컴팩션을 하므로, 계속 쌓이거나 끊임없이 수정되는 오브젝트를 살펴봅니다. 현재 데이터만으로 쿼터가 찬다면 불필요한 오브젝트를 삭제하고 위 과정을 반복하거나 `--quota-backend-bytes` 값을 늘리세요. 권장 상한은 8 GiB입니다. `etcd_mvcc_db_total_size_in_bytes` 메트릭에 알림도 설정하세요.
  ja: |
    先に[スナップショットを保存してください](answer:backup-and-restore)。コンパクションは現在の値を残しますが、古いバージョンは完全に消去します。

    コンパクションは1回で済みますが、デフラグはアラームの解除前に、すべてのetcdサーバーで1台ずつ実行します。その間、そのサーバーは読み書きを処理できません。ファイルが大きい場合は`--command-timeout`を延ばします。

    次に原因を調べます。Kubernetesはすでに5分ごとにコンパクションを行うため、増え続けるオブジェクトや、絶えず更新されるオブジェクトを探してください。現在のデータだけでクォータに達するなら、不要なオブジェクトを削除して手順を繰り返すか、`--quota-backend-bytes`を増やします。推奨の上限は8 GiBです。`etcd_mvcc_db_total_size_in_bytes`にはアラートを設定します。
lesson: compaction
recaps: [pages, sizing, no-space]
related: [etcd-revisions, events-expire, too-old-resource-version]
upstream:
- {title: Maintenance, url: "https://etcd.io/docs/v3.7/op-guide/maintenance/"}
- {title: etcd FAQ, url: "https://etcd.io/docs/v3.7/faq/"}
