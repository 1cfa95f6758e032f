track: operations
question:
  en: etcd won't start after a power cut. What are wal and snap?
  ko: 정전 후 etcd가 시작되지 않습니다. wal과 snap은 무엇인가요?
  ja: 停電後にetcdが起動しない。walとsnapとは？
verdict:
  en: "They are your data, so do not delete them: `wal` logs recent changes, and `snap/db` is the database."
  ko: "`wal` 디렉터리는 최근 변경의 로그이고 `snap/db` 파일은 데이터베이스이므로, 지우면 안 됩니다."
  ja: "`wal`は最近の変更のログ、`snap/db`はデータベース本体であり、削除してはいけません。"
reason:
  en: etcd normally recovers by replaying the log, but if either is damaged, it needs the data from another server (member) or a backup.
  ko: etcd는 보통 로그를 다시 반영해 스스로 복구하지만, 어느 한쪽이 손상되면 다른 서버(멤버)나 백업의 데이터가 필요합니다.
  ja: etcdは通常ログを反映し直して回復しますが、どちらかが壊れると、ほかのサーバー(メンバー)かバックアップのデータが必要です。
keywords:
  en: power outage, power loss, unclean shutdown, reboot, corrupt, corruption, panic, CrashLoopBackOff, write-ahead log, data directory, /var/lib/etcd, can I delete wal files, bbolt, etcd does not start, fails to start, crash loop, blackout, corrupted data, files on disk, WAL files, snap directory, max entry size limit exceeded, unexpected EOF, invalid database, VM hard reset, will not come up after a reboot or crash, server lost power, not booting, damaged database file, what is the WAL, member directory contents, WAL directory is large
  ko: 전원 차단, 비정상 종료, 재부팅 후 안 뜸, 기동 실패, 파일 손상, DB 깨짐, 패닉, 데이터 디렉터리, WAL 파일 삭제, bbolt, etcd 시작 안 됨, 서버 재부팅 후 안 켜짐, 안 올라옴, 전원 꺼짐
  ja: 電源断, 強制終了, 再起動後に立ち上がらない, ファイル破損, DBが壊れた, パニック, データディレクトリ, WALファイル 削除, bbolt, etcdが起動しない, 再起動したら起動しない, 電源が落ちた
errors:
- "walpb: crc mismatch"
- failed to recover v3 backend from snapshot
- "snap: snapshot file doesn't exist"
- failed to open database
- "freepages: failed to get all reachable pages"
scenario:
  world: {profile: kubeadm, members: 3, kube: false}
  steps:
  - note:
      en: All three members crash right after this write, and restart. The write survives.
      ko: 이 쓰기 직후에 멤버 3개가 모두 강제 종료되었다가 재시작합니다. 쓴 값은 남아 있습니다.
      ja: この書き込みの直後に3台すべてがクラッシュし、再起動します。書いた値は残っています。
    moves:
    - etcdctl put orders 1284
    - {fault: crash, member: m1}
    - {fault: crash, member: m2}
    - {fault: crash, member: m3}
    - {fault: restart, member: m1}
    - {fault: restart, member: m2}
    - {fault: restart, member: m3}
    - sleep: 4s
    - etcdctl get orders
    claims:
    - new_commands[1].output == "orders\n1284\n"
  - note:
      en: Now m3 is stopped, and its database is destroyed on purpose, as by a faulty disk. Its next start fails.
      ko: 이번에는 m3 멤버를 중지하고, 디스크 고장을 흉내 내어 데이터베이스를 일부러 망가뜨립니다. 그러면 시작에 실패합니다.
      ja: 次にm3を止め、ディスクの故障に見立ててデータベースをわざと壊します。今度は起動に失敗します。
    moves:
    - {fault: crash, member: m3}
    - {file: /var/lib/etcd-3/member/snap/db, text: damaged}
    - {fault: restart, member: m3}
    - sleep: 3s
    - grep '"panic"' /var/log/etcd-3.log | jq -r '.msg, .error'
    claims:
    - new_commands[0].output.contains("failed to open database")
    - leader != "" && members.exists(m, m.name == "m3" && m.role == "stopped")
  evidence: {view: raft, member: m3}
recording: etcd/answer_wal_and_snap
marks: [failed to open database]
figure:
  caption:
    en: The files in `/var/lib/etcd/member`. etcd deletes old ones itself.
    ko: "`/var/lib/etcd/member`의 파일입니다. 오래된 파일은 etcd가 알아서 지웁니다."
    ja: "`/var/lib/etcd/member`のファイルです。古いものはetcdが自動で削除します。"
  table:
    en: |
      | File | Contents |
      |---|---|
      | `wal/*.wal` | Write-ahead log: changes go here first |
      | `snap/db` | All keys and values |
      | `snap/*.snap` | A log position; not a backup, and not read since etcd 3.7 |
    ko: |
      | 파일 | 내용 |
      |---|---|
      | `wal/*.wal` | 미리 쓰기 로그: 변경을 먼저 기록하는 곳 |
      | `snap/db` | 모든 키와 값 |
      | `snap/*.snap` | 로그 위치(백업이 아니며, etcd 3.7부터는 읽지 않음) |
    ja: |
      | ファイル | 内容 |
      |---|---|
      | `wal/*.wal` | 先行書き込みログ: 変更を最初に記録する場所 |
      | `snap/db` | すべてのキーと値 |
      | `snap/*.snap` | ログの位置(バックアップではなく、etcd 3.7以降は読まれない) |
advice:
  en: |
    First stop the failing member, and copy its whole data directory. If its error message points to damaged files, rather than permissions or a full disk:

    - If a majority of the members is healthy, [replace the damaged one](answer:replace-member). Nothing is lost.
    - Otherwise, [restore a snapshot](answer:backup-and-restore) from [a survivor](answer:quorum-lost) or a backup. Later changes are lost.
    - If only the log is damaged, that snapshot can be a copy of `snap/db`, with `--skip-hash-check`. Restore the whole cluster, never just one of its members. Changes that were only in the log are lost.

    Then check whether the disk or hypervisor confirms writes that are still in a volatile cache.
  ko: |
    먼저 문제가 있는 멤버를 중지하고 데이터 디렉터리 전체를 복사해 두세요. 오류의 원인이 권한이나 디스크 공간 부족이 아니라 파일 손상이라면 다음과 같이 합니다.

    - 멤버의 과반수가 정상이면 [손상된 멤버를 교체하세요](answer:replace-member). 잃는 데이터는 없습니다.
    - 그렇지 않으면 [남은 멤버](answer:quorum-lost)나 백업의 [스냅샷을 복원하세요](answer:backup-and-restore). 그 뒤의 변경은 사라집니다.
    - 로그만 손상되었다면 `--skip-hash-check` 플래그를 붙여 `snap/db` 사본을 그 스냅샷으로 쓸 수 있습니다. 일부 멤버만이 아니라 반드시 클러스터 전체를 복원하세요. 로그에만 있던 변경은 사라집니다.

    그다음 디스크나 하이퍼바이저가 휘발성 캐시에만 있는 쓰기를 완료로 보고하지 않는지 확인하세요.
  ja: |
    まず問題のメンバーを停止し、データディレクトリ全体をコピーしてください。エラーの原因が権限やディスクの空き不足ではなく、ファイルの破損なら、次のようにします。

    - メンバーの過半数が正常なら、[壊れたメンバーを交換します](answer:replace-member)。データは失われません。
    - そうでなければ、[残ったメンバー](answer:quorum-lost)かバックアップの[スナップショットを復元します](answer:backup-and-restore)。それ以降の変更は失われます。
    - 壊れたのがログだけなら、`--skip-hash-check`を付けて、`snap/db`のコピーをそのスナップショットとして使えます。一部のメンバーだけでなく、必ずクラスター全体を復元します。ログにしかなかった変更は失われます。

    その後、ディスクやハイパーバイザーが、揮発性キャッシュにしかない書き込みを完了と報告していないか確認してください。
lesson: replace-member
recaps: [pages]
related: [replace-member, backup-and-restore, quorum-lost]
upstream:
- {title: etcd persistent storage files, url: "https://etcd.io/docs/v3.7/learning/persistent-storage-files/"}
- {title: Disaster recovery, url: "https://etcd.io/docs/v3.7/op-guide/recovery/"}
