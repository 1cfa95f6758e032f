format: 1
id: compaction
title:
  en: Compaction and defragmentation
  ko: 컴팩션과 조각 모음
  ja: コンパクションとデフラグメンテーション
track: operations
minutes: 12
question:
  en: Kubernetes compacts etcd every five minutes. Why does the database file not shrink?
  ko: 쿠버네티스는 5분마다 etcd를 컴팩션합니다. 그런데 왜 데이터베이스 파일은 줄지 않을까요?
  ja: Kubernetesは5分ごとにetcdをコンパクションします。なぜデータベースファイルは小さくならないのでしょうか。
world: {profile: kubeadm, nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
setup:
- seq 4000 > data.txt && kubectl create configmap big --from-file=data.txt
steps:
# 1: old revisions fill the file
- text:
    en: >-
      The ConfigMap `big` is stored as {key("/registry/configmaps/default/big").size} bytes.
      Change one of its labels 40 times, and watch the space that ConfigMaps take.
    ko: "`big` 컨피그맵은 {key(\"/registry/configmaps/default/big\").size}바이트로 저장되어 있습니다. 레이블 하나를 40회 바꾸면서 컨피그맵의 사용량을 지켜보세요."
    ja: ConfigMap`big`は{key("/registry/configmaps/default/big").size}バイトで保存されています。ラベルを40回変更し、ConfigMapの使用量を観察してください。
  stage: {view: storage, tab: space}
  predict:
    question:
      en: By about how much does the space in use grow?
      ko: 사용 중인 공간은 얼마나 늘어날까요?
      ja: 使用中の領域は、どのくらい増えるでしょうか。
    options:
    - en: Not at all, because there is still one key
      ko: 키는 그대로 하나이므로 늘지 않음
      ja: キーは1個のままなので増えない
    - en: By 40 times the size of the label
      ko: 레이블 크기의 40배
      ja: ラベルのサイズの40倍
    - en: By 40 times the size of the object
      ko: 오브젝트 크기의 40배
      ja: オブジェクトのサイズの40倍
    right: 3
    why:
      en: Each update stores the whole object again, and etcd keeps the earlier revisions.
      ko: 업데이트할 때마다 오브젝트 전체가 다시 저장되고, etcd는 이전 리비전을 보관합니다.
      ja: 更新のたびにオブジェクト全体が保存され、etcdは過去のリビジョンを保持します。
  type: for i in $(seq 40); do kubectl label configmap big n=$i --overwrite; done | tail -1
  goals:
  - text:
      en: Update `big` at least 40 times
      ko: "`big` 컨피그맵을 40회 이상 업데이트"
      ja: "`big`を40回以上更新する"
    cel: key("/registry/configmaps/default/big").version > 40 && page("/registry/configmaps/default/big") != null
    unmet:
      en: "Updates so far: {key(\"/registry/configmaps/default/big\").version - 1}."
      ko: "지금까지의 업데이트: {key(\"/registry/configmaps/default/big\").version - 1}회."
      ja: "これまでの更新: {key(\"/registry/configmaps/default/big\").version - 1}回。"
  after:
    en: The hatched part is old revisions. A few large objects that change often can fill etcd.
    ko: 빗금 친 부분이 이전 리비전입니다. 자주 바뀌는 큰 오브젝트 몇 개만으로도 etcd가 가득 찰 수 있습니다.
    ja: 斜線の部分が古いリビジョンです。頻繁に変わる大きなオブジェクトが少数あるだけで、etcdは一杯になります。
  hints:
  - en: Use a shell loop.
    ko: 셸 반복문을 사용하세요.
    ja: シェルのループを使ってください。
  - en: The label needs a new value each time; an unchanged object is not written.
    ko: 레이블 값이 매번 달라야 합니다. 바뀌지 않은 오브젝트는 다시 쓰지 않습니다.
    ja: ラベルの値は毎回変える必要があります。変更のないオブジェクトは書き込まれません。
  - en: "`for i in $(seq 40); do kubectl label configmap big n=$i --overwrite; done`"
    ko: "`for i in $(seq 40); do kubectl label configmap big n=$i --overwrite; done`"
    ja: "`for i in $(seq 40); do kubectl label configmap big n=$i --overwrite; done`"
# 2: compaction frees pages
- text:
    en: >-
      *Compaction* drops the history before a revision.
      kube-apiserver normally requests it every five minutes; here that is turned off.
      Compact to revision {revision} yourself.
    ko: "*컴팩션*(compaction)은 지정한 리비전 이전의 이력을 삭제합니다. 보통은 kube-apiserver가 5분마다 요청하지만 여기서는 꺼 두었습니다. 직접 리비전 {revision}까지 컴팩션해 보세요."
    ja: "*コンパクション*(compaction)は、指定したリビジョンより前の履歴を削除します。通常はkube-apiserverが5分ごとに要求しますが、ここでは無効にしています。リビジョン{revision}までコンパクションしてください。"
  stage: {view: storage, tab: pages}
  predict:
    question:
      en: Which of the two sizes above the page map falls?
      ko: 페이지 맵 위의 두 크기 중 무엇이 줄어들까요?
      ja: ページマップの上にある2つのサイズのうち、どちらが減るでしょうか。
    options:
    - en: Only the size in use
      ko: 사용 중인 크기만
      ja: 使用中のサイズだけ
    - en: Only the size of the file
      ko: 파일 크기만
      ja: ファイルのサイズだけ
    - en: Both, by the same amount
      ko: 둘 다 같은 만큼
      ja: 両方が同じだけ
    right: 1
    why:
      en: The pages of old revisions become free, but they stay in the file for later writes.
      ko: 이전 리비전이 있던 페이지는 빈 페이지가 되지만, 이후의 쓰기를 위해 파일에 남습니다.
      ja: 古いリビジョンのページは空きページになりますが、以降の書き込みのためにファイルに残ります。
  remember:
    last_update: key("/registry/configmaps/default/big").mod_revision
  type: etcdctl compaction {revision}
  goals:
  - text:
      en: Drop the old revisions of `big`
      ko: "`big` 컨피그맵의 이전 리비전 삭제"
      ja: "`big`の古いリビジョンを削除する"
    cel: compacted >= was.last_update && members[0].db_size_in_use < 500000
    unmet:
      en: Compact to revision {was.last_update} or later, then wait a few seconds. The pages are pending until etcd's next write.
      ko: 리비전 {was.last_update} 이상까지 컴팩션한 뒤 몇 초 기다리세요. 페이지는 etcd의 다음 쓰기까지 해제 대기 상태입니다.
      ja: リビジョン{was.last_update}以降までコンパクションし、数秒待ってください。ページはetcdの次の書き込みまで解放待ちになります。
  after:
    en: >-
      m1 now uses {format_size(members[0].db_size_in_use)} of a file of {format_size(members[0].db_size)}.
      Free pages are harmless until the file nears the quota, which counts them too.
    ko: >-
      m1 멤버는 {format_size(members[0].db_size)} 파일 중 {format_size(members[0].db_size_in_use)}만 사용합니다.
      빈 페이지도 쿼터에 포함되므로 파일이 쿼터에 가까워지면 문제가 됩니다.
    ja: m1は、{format_size(members[0].db_size)}のファイルのうち{format_size(members[0].db_size_in_use)}を使っています。空きページもクォータの対象になるため、ファイルがクォータに近づくと問題になります。
  hints:
  - en: Any revision from the last update on will do.
    ko: 마지막 업데이트 이후의 리비전이면 됩니다.
    ja: 最後の更新以降のリビジョンなら、どれでもかまいません。
  - en: Use `etcdctl compaction`, or the Compact button under Maintenance.
    ko: "`etcdctl compaction` 명령이나 ‘유지 관리’ 탭의 ‘컴팩션’ 버튼을 사용하세요."
    ja: "`etcdctl compaction`か、「メンテナンス」の「コンパクション」ボタンを使ってください。"
  - en: "`etcdctl compaction {was.last_update}`"
    ko: "`etcdctl compaction {was.last_update}`"
    ja: "`etcdctl compaction {was.last_update}`"
# 3: defragmentation is local
- text:
    en: "*Defragmentation* copies the rows into a new file without free pages. Run it through m1, etcdctl's default endpoint."
    ko: "*조각 모음*(defragmentation)은 행을 빈 페이지가 없는 새 파일로 복사합니다. etcdctl의 기본 엔드포인트인 m1 멤버에 실행해 보세요."
    ja: "*デフラグメンテーション*(defragmentation)は、行を空きページのない新しいファイルにコピーします。etcdctlのデフォルトの接続先であるm1に実行してください。"
  stage: {view: storage, tab: maintenance}
  predict:
    question:
      en: The compaction reached all three members. Whose file does `etcdctl defrag` shrink?
      ko: 컴팩션은 세 멤버 모두에 반영되었습니다. `etcdctl defrag` 명령은 어느 멤버의 파일을 줄일까요?
      ja: コンパクションは3台すべてに反映されました。`etcdctl defrag`で小さくなるのは、どのメンバーのファイルでしょうか。
    options:
    - en: The files of all members, through Raft
      ko: Raft를 통해 모든 멤버
      ja: Raft経由ですべてのメンバー
    - en: Only m1's
      ko: m1 멤버만
      ja: m1だけ
    - en: Only the leader's, whichever that is
      ko: 현재 리더만
      ja: その時点のリーダーだけ
    right: 2
    why:
      en: Compaction changes what can be read, so it is a Raft entry. Defragmentation changes only one member's file.
      ko: 컴팩션은 읽을 수 있는 내용을 바꾸므로 Raft 로그 항목이 됩니다. 조각 모음은 멤버 하나의 파일만 바꿉니다.
      ja: コンパクションは読める内容を変えるため、Raftのログエントリになります。デフラグメンテーションが変えるのは、1台のファイルだけです。
  type: etcdctl defrag
  goals:
  - text:
      en: Shrink m1's file to less than 500 kB
      ko: m1 멤버의 파일을 500 kB 미만으로 줄이기
      ja: m1のファイルを500 kB未満にする
    cel: members[0].role != "stopped" && members[0].db_size < 500000
  after:
    en: >-
      The files have {format_size(members[0].db_size)}, {format_size(members[1].db_size)} and {format_size(members[2].db_size)}.
      They hold the same keys and revisions.
    ko: >-
      세 파일의 크기는 {format_size(members[0].db_size)}, {format_size(members[1].db_size)}, {format_size(members[2].db_size)}입니다.
      담고 있는 키와 리비전은 같습니다.
    ja: ファイルのサイズは{format_size(members[0].db_size)}、{format_size(members[1].db_size)}、{format_size(members[2].db_size)}です。キーとリビジョンはどれも同じです。
  hints:
  - en: The second preview shows the result.
    ko: 두 번째 미리 보기에 결과가 나와 있습니다.
    ja: 2番目のプレビューに結果が表示されています。
  - en: Use its button, or the command.
    ko: 그 버튼이나 명령을 사용하세요.
    ja: そのボタンかコマンドを使ってください。
  - en: "`etcdctl defrag`"
    ko: "`etcdctl defrag`"
    ja: "`etcdctl defrag`"
# 4: the other members
- text:
    en: >-
      Defragment m2 and m3 too. Their endpoints are `https://etcd2:2379` and `https://etcd3:2379`.
      Select a member above the sizes to see its file.
    ko: m2, m3 멤버도 조각 모음하세요. 엔드포인트는 `https://etcd2:2379`, `https://etcd3:2379`입니다. 위쪽에서 멤버를 선택하면 그 멤버의 파일이 보입니다.
    ja: m2とm3もデフラグしてください。エンドポイントは`https://etcd2:2379`と`https://etcd3:2379`です。上でメンバーを選ぶと、そのファイルを表示します。
  stage: {view: storage, tab: pages}
  type: etcdctl defrag --endpoints=https://etcd2:2379
  goals:
  - text:
      en: Shrink every member's file to less than 500 kB
      ko: 모든 멤버의 파일을 500 kB 미만으로 줄이기
      ja: すべてのメンバーのファイルを500 kB未満にする
    cel: members.all(m, m.role != "stopped" && m.db_size < 500000)
    unmet:
      en: m2 has {format_size(members[1].db_size)}, and m3 has {format_size(members[2].db_size)}.
      ko: "m2: {format_size(members[1].db_size)}, m3: {format_size(members[2].db_size)}."
      ja: m2は{format_size(members[1].db_size)}、m3は{format_size(members[2].db_size)}です。
  after:
    en: A member serves no reads or writes while it is defragmented. Do one at a time, and only when much of the file is free.
    ko: 조각 모음 중인 멤버는 읽기와 쓰기를 처리하지 못합니다. 파일에 빈 공간이 많을 때만, 한 번에 하나씩 실행하세요.
    ja: デフラグ中のメンバーは、読み書きを処理できません。ファイルの空きが多いときにだけ、1台ずつ実行してください。
  hints:
  - en: Each member needs its own request.
    ko: 멤버마다 따로 요청해야 합니다.
    ja: メンバーごとにリクエストが必要です。
  - en: "`--endpoints` selects members. `--cluster` selects all of them, one after another."
    ko: "`--endpoints` 플래그로 멤버를 선택합니다. `--cluster` 플래그는 모든 멤버를 차례로 처리합니다."
    ja: "`--endpoints`でメンバーを選びます。`--cluster`は、すべてのメンバーを順に処理します。"
  - en: "`etcdctl defrag --cluster`"
    ko: "`etcdctl defrag --cluster`"
    ja: "`etcdctl defrag --cluster`"
solution:
- - answer: 3
  - for i in $(seq 40); do kubectl label configmap big n=$i --overwrite; done | tail -1
- - answer: 1
  - etcdctl compaction $(etcdctl endpoint status -w json | jq '.[0].Status.header.revision')
- - answer: 2
  - etcdctl defrag
- - etcdctl defrag --endpoints=https://etcd2:2379
  - etcdctl defrag --endpoints=https://etcd3:2379
also:
# annotations, the object's own revision, and --cluster
- - answer: 1
  - for i in $(seq 41); do kubectl annotate configmap big n=$i --overwrite; done
  - answer: 3
  - etcdctl compaction --physical $(kubectl get configmap big -o jsonpath={.metadata.resourceVersion})
  - answer: 1
  - etcdctl defrag --endpoints=https://etcd1:2379
  - etcdctl defrag --cluster
refused:
# the same label value is written once
- moves:
  - answer: 3
  - for i in 1 2 3; do kubectl label configmap big n=1 --overwrite; done
  step: 1
  goal: 1
# defragmentation drops no revisions
- moves:
  - answer: 3
  - for i in $(seq 40); do kubectl label configmap big n=$i --overwrite; done | tail -1
  - answer: 1
  - etcdctl defrag
  step: 2
  goal: 1
# m3 is left out
- moves:
  - answer: 3
  - for i in $(seq 40); do kubectl label configmap big n=$i --overwrite; done | tail -1
  - answer: 1
  - etcdctl compaction $(etcdctl endpoint status -w json | jq '.[0].Status.header.revision')
  - answer: 2
  - etcdctl defrag
  - etcdctl defrag --endpoints=https://etcd2:2379
  step: 4
  goal: 1
