track: versions
question:
  en: How do revision, mod_revision and version differ in etcd?
  ko: etcd의 revision, mod_revision, version은 어떻게 다른가요?
  ja: etcdのrevision、mod_revision、versionの違いは？
verdict:
  en: "`revision` counts the writes to the whole database, and `version` the writes to one key."
  ko: "`revision` 값은 데이터베이스 전체의 쓰기를, `version` 값은 키 하나의 쓰기를 셉니다."
  ja: "`revision`はデータベース全体への書き込みを、`version`は個々のキーへの書き込みを数えます。"
reason:
  en: A key's `create_revision` and `mod_revision` are the revisions at which it was created and last written.
  ko: "`create_revision` 값은 키가 생성된 리비전이고, `mod_revision` 값은 키를 마지막으로 쓴 리비전입니다."
  ja: "`create_revision`はキーが作成されたリビジョン、`mod_revision`は最後に書き込まれたリビジョンです。"
keywords:
  en: ModRevision, CreateRevision, header revision, vs, difference, MVCC, global counter, logical clock, key history, read an old or previous value, --rev, what is a revision, revision number, revision compacted, earlier versions of a key, time travel, compacted revision, rev, revision keeps increasing, version of a key, does etcd keep old values, multi-version, mod revision, how etcd keeps history
  ko: 리비전, 버전, 차이, ModRevision, CreateRevision, MVCC, 전역 카운터, 키 변경 이력, 히스토리, 이전 값, 과거 값 조회, 리비전이란
  ja: リビジョン, バージョン, 違い, ModRevision, CreateRevision, MVCC, カウンター, キーの変更履歴, 以前の値, 過去の値を読む, リビジョンとは
errors:
- "mvcc: required revision has been compacted"
- "mvcc: required revision is a future revision"
scenario:
  world: {members: 1, kube: false}
  steps:
  - note:
      en: An empty etcd is at revision 1, so these five writes get revisions 2 to 6. Three of them are to `/color`.
      ko: 빈 etcd의 리비전은 1이므로 다음 쓰기 5회에는 2~6번 리비전이 붙습니다. 그중 3회가 `/color` 키에 대한 쓰기입니다.
      ja: 空のetcdはリビジョン1のため、次の5回の書き込みはリビジョン2〜6です。そのうち3回が`/color`への書き込みです。
    moves:
    - for c in red green blue; do etcdctl put /color $c; done
    - for s in small large; do etcdctl put /size $s; done
    - etcdctl get /color -w fields | grep -E 'Revision|Version'
    claims:
    - revision == 6 && history("/color").map(k, k.mod_revision) == [2, 3, 4]
    - key("/color").create_revision == 2 && key("/color").version == 3
  - note:
      en: etcd keeps earlier values, so you can read a key as it was at a revision.
      ko: etcd는 이전 값도 보관하므로 특정 리비전 시점의 값을 읽을 수 있습니다.
      ja: etcdは以前の値も保持するため、あるリビジョンの時点の値を読み込めます。
    moves:
    - etcdctl get /color --rev=2 --print-value-only
    claims:
    - new_commands[0].output.trim() == "red"
  evidence: {key: /color, part: history}
recording: etcd/answer_etcd_revisions
advice:
  en: |
    To find out whether a key has changed, compare its `mod_revision`. Kubernetes does, and calls it [`resourceVersion`](answer:resource-version). Do not rely on `version`: it starts again at 1 when a key is deleted and created again. All keys written in one transaction share one revision.

    To follow the changes after a read, watch from the response's `revision` plus 1.

    History is not a backup. *Compaction* discards replaced values, and Kubernetes requests it every five minutes by default. A read from before the compacted revision fails with “has been compacted”, and one beyond the current revision with “future revision”. Read again without `--rev`, and continue from there.
  ko: |
    키가 바뀌었는지 알려면 `mod_revision` 값을 비교하세요. 쿠버네티스도 이 값을 [`resourceVersion`](answer:resource-version) 필드로 사용합니다. `version` 값은 키를 삭제하고 다시 만들면 1부터 시작하므로 적합하지 않습니다. 한 트랜잭션에서 쓴 키는 모두 같은 리비전을 받습니다.

    읽은 뒤의 변경을 받으려면 응답의 `revision` 값에 1을 더한 지점부터 워치하세요.

    이력은 백업이 아닙니다. *컴팩션*은 덮어쓴 이전 값을 버리며, 쿠버네티스는 기본적으로 5분마다 이를 요청합니다. 컴팩션된 리비전 미만을 읽으면 ‘has been compacted’, 현재보다 큰 리비전을 읽으면 ‘future revision’ 오류가 납니다. `--rev` 없이 다시 읽고 그 지점부터 이어 가세요.
  ja: |
    キーが変更されたかどうかは、`mod_revision`を比較して調べます。Kubernetesもこの値を[`resourceVersion`](answer:resource-version)として使います。`version`は、キーを削除して作り直すと1に戻るため適しません。同じトランザクションで書き込んだキーは、すべて同じリビジョンです。

    読み込んだ後の変更を追うには、応答の`revision`に1を足した位置からWatchします。

    履歴はバックアップではありません。上書きされた値は*コンパクション*で破棄され、Kubernetesはデフォルトで5分ごとにこれを要求します。コンパクション済みのリビジョン未満を読むと「has been compacted」、現在より先を読むと「future revision」で失敗します。`--rev`なしで読み直し、そこから続けてください。
lesson: revisions
related: [resource-version, too-old-resource-version, database-space-exceeded]
upstream:
- {title: etcd API, url: "https://etcd.io/docs/v3.7/learning/api/"}
- {title: Data model, url: "https://etcd.io/docs/v3.7/learning/data_model/"}
