format: 1
id: corrupt-value
title: {en: A list that always fails, ko: 항상 실패하는 목록 조회, ja: 必ず失敗するリスト}
track: incidents
minutes: 12
question:
  en: etcd is healthy, but listing ConfigMaps fails with an error that names no object. Where is the fault?
  ko: etcd는 정상인데 컨피그맵 목록 조회가 실패하고, 오류에는 오브젝트 이름도 없습니다. 어디가 문제일까요?
  ja: etcdは正常なのにConfigMapのリストが失敗し、エラーにはオブジェクト名もありません。問題はどこにあるでしょうか。
# Compaction is off, so that the history is still there however long the learner takes.
world: {members: 1, nodes: 0, controllers: false, apiserver_flags: --etcd-compaction-interval=0}
# The value of one ConfigMap is truncated. The backup has its last good value, but not the newest ConfigMap.
setup:
- kubectl create namespace shop
- kubectl -n shop create configmap cart --from-literal=limit=50
- kubectl -n shop create configmap payments --from-literal=url=https://pay.example.com --from-literal=timeout=5s
- "kubectl -n shop patch configmap payments -p '{\"data\":{\"timeout\":\"45s\"}}'"
- mkdir -p /var/backups && etcdctl snapshot save /var/backups/etcd.db
- kubectl -n shop create configmap search --from-literal=shards=4
- etcdctl get /registry/configmaps/shop/payments --print-value-only | head -c 90 | etcdctl put /registry/configmaps/shop/payments
steps:
# 1: the symptom
- text:
    en: The deployment pipeline for the `shop` namespace has stopped. Its first action is to list the ConfigMaps there. Confirm the problem.
    ko: "`shop` 네임스페이스의 배포 파이프라인이 멈췄습니다. 이 파이프라인은 가장 먼저 컨피그맵 목록을 조회합니다. 증상을 확인하세요."
    ja: 名前空間`shop`のデプロイパイプラインが止まりました。最初の処理は、ConfigMapのリストの取得です。症状を確認してください。
  stage: {view: overview}
  type: kubectl get configmaps -n shop
  fails: true
  goals:
  - text:
      en: Reproduce the error
      ko: 오류 재현
      ja: エラーを再現する
    cel: requests.exists(r, r.resource == "configmaps" && r.code >= 429)
    unmet:
      en: No request for ConfigMaps has failed yet.
      ko: 아직 실패한 컨피그맵 요청이 없습니다.
      ja: ConfigMapへのリクエストは、まだ失敗していません。
  hints:
  - en: Do what the pipeline does.
    ko: 파이프라인이 하는 일을 그대로 해 보세요.
    ja: パイプラインと同じことを試してください。
  - en: Select the namespace with `-n`. The command can take a few seconds.
    ko: "`-n` 플래그로 네임스페이스를 지정하세요. 몇 초 걸릴 수 있습니다."
    ja: "`-n`で名前空間を指定してください。数秒かかることがあります。"
  - en: "`kubectl get configmaps -n shop`"
    ko: "`kubectl get configmaps -n shop`"
    ja: "`kubectl get configmaps -n shop`"
# 2: the repair
- text:
    en: >-
      Find the cause and repair it. Every ConfigMap in `shop` must keep the settings that the team last gave it, and the team has no manifests.


      You have etcdctl, and last night's backup is in `/var/backups`.
    ko: >-
      원인을 찾아 복구하세요. `shop` 네임스페이스의 모든 컨피그맵은 팀이 마지막으로 지정한 설정을 유지해야 하며, 팀에는 매니페스트가 없습니다.


      etcdctl을 사용할 수 있고, 어젯밤의 백업은 `/var/backups` 디렉터리에 있습니다.
    ja: >-
      原因を突き止めて復旧してください。`shop`のConfigMapはすべて、チームが最後に指定した設定を保つ必要があります。チームの手元にマニフェストはありません。


      etcdctlを使えます。昨夜のバックアップは`/var/backups`にあります。
  stage: {view: overview}
  remember:
    good: key("/registry/configmaps/shop/search").create_revision - 1
    lists: requests.filter(r, r.verb == "GET" && r.code == 200 && r.target.matches("^/api/v1/(namespaces/shop/)?configmaps([?]|$)") && !r.target.matches("resourceVersion=|fieldSelector=")).size()
  goals:
  - text:
      en: Make every ConfigMap in `shop` readable, with its latest settings
      ko: "`shop` 네임스페이스의 모든 컨피그맵을 최신 설정 그대로 읽을 수 있게 복구"
      ja: "`shop`のすべてのConfigMapを、最新の設定のまま読めるようにする"
    cel: >-
      object("configmaps", "shop", "cart").data.limit == "50"
      && object("configmaps", "shop", "search").data.shards == "4"
      && object("configmaps", "shop", "payments").data.url == "https://pay.example.com"
      && object("configmaps", "shop", "payments").data.timeout == "45s"
    unmet:
      en: A ConfigMap is unreadable, missing or out of date. Restart step undoes your changes.
      ko: 읽을 수 없거나, 없어졌거나, 설정이 오래된 컨피그맵이 있습니다. ‘단계 다시 시작’ 버튼으로 변경을 되돌릴 수 있습니다.
      ja: 読めない、存在しない、または設定が古いConfigMapがあります。「やり直す」で変更を取り消せます。
  - text:
      en: List the ConfigMaps in `shop` without an error
      ko: 오류 없이 `shop` 네임스페이스의 컨피그맵 목록 조회
      ja: "`shop`のConfigMapのリストをエラーなしで取得する"
    cel: requests.filter(r, r.verb == "GET" && r.code == 200 && r.target.matches("^/api/v1/(namespaces/shop/)?configmaps([?]|$)") && !r.target.matches("resourceVersion=|fieldSelector=")).size() > was.lists
  after:
    en: The value of `payments` had been truncated by a write that bypassed kube-apiserver.
    ko: kube-apiserver를 거치지 않은 쓰기 때문에 `payments` 컨피그맵의 값이 중간에서 잘려 있었습니다.
    ja: kube-apiserverを経由しない書き込みによって、`payments`の値が途中で切れていました。
  hints:
  - en: Get the names with `etcdctl get /registry/configmaps/shop/ --prefix --keys-only`, then read each ConfigMap by name.
    ko: "`etcdctl get /registry/configmaps/shop/ --prefix --keys-only` 명령으로 이름을 알아낸 뒤 컨피그맵을 하나씩 조회해 보세요."
    ja: "`etcdctl get /registry/configmaps/shop/ --prefix --keys-only`で名前を調べ、ConfigMapを1個ずつ取得してください。"
  - en: >-
      The value of `payments` cannot be decoded. Its history in the Keys view has the earlier revisions.
      If you copy one, remove the newline that `--print-value-only` adds.
    ko: >-
      `payments` 컨피그맵의 값을 디코딩할 수 없습니다. ‘키’ 보기의 이력에 이전 리비전이 남아 있습니다.
      값을 복사할 때는 `--print-value-only` 플래그가 덧붙이는 줄바꿈을 제거하세요.
    ja: "`payments`の値をデコードできません。「キー」ビューの履歴に、以前のリビジョンが残っています。値をコピーするときは、`--print-value-only`が付ける改行を取り除いてください。"
  - en: "`K=/registry/configmaps/shop/payments; etcdctl get $K --rev={was.good} --print-value-only | head -c -1 | etcdctl put $K`, then list the ConfigMaps."
    ko: "`K=/registry/configmaps/shop/payments; etcdctl get $K --rev={was.good} --print-value-only | head -c -1 | etcdctl put $K` 명령을 실행한 다음 컨피그맵 목록을 조회하세요."
    ja: "`K=/registry/configmaps/shop/payments; etcdctl get $K --rev={was.good} --print-value-only | head -c -1 | etcdctl put $K`を実行し、ConfigMapのリストを取得してください。"
# 3: the debrief
- text:
    en: The pipeline runs again. Look at the history of `payments` for the incident report.
    ko: 파이프라인이 다시 동작합니다. 장애 보고서를 쓰기 위해 `payments` 컨피그맵의 이력을 살펴보세요.
    ja: パイプラインが再び動きました。障害報告のために、`payments`の履歴を確認してください。
  stage: {view: keys, key: /registry/configmaps/shop/payments}
  predict:
    question:
      en: Why did etcd report itself healthy throughout?
      ko: etcd는 왜 장애 내내 정상이라고 보고했을까요?
      ja: なぜetcdは、障害の間ずっと正常と報告していたのでしょうか。
    options:
    - en: Its corruption check runs only at startup
      ko: 손상 검사를 시작할 때만 실행하기 때문
      ja: 破損の検査を起動時にしか行わないため
    - en: It does not interpret values
      ko: 값을 해석하지 않기 때문
      ja: 値を解釈しないため
    - en: With one member, it had no copy to compare with
      ko: 멤버가 1개라서 비교할 사본이 없었기 때문
      ja: メンバーが1台で、比較するコピーがなかったため
    - en: Only the watch cache had the bad value
      ko: 잘못된 값이 워치 캐시에만 있었기 때문
      ja: 不正な値がWatchキャッシュにしかなかったため
    right: 2
    why:
      en: >-
        To etcd, the truncated value was a valid write, which it would have replicated to every member.
        Only kube-apiserver decodes values, and one value that it cannot decode fails the whole list.
      ko: >-
        etcd에는 잘린 값도 정상적인 쓰기이므로 멤버가 여럿이었다면 모두에 복제되었을 것입니다.
        값을 디코딩하는 것은 kube-apiserver뿐이고, 디코딩할 수 없는 값이 하나만 있어도 목록 전체가 실패합니다.
      ja: etcdにとっては途中で切れた値も正常な書き込みで、メンバーが複数あればすべてに複製されます。値をデコードするのはkube-apiserverだけで、デコードできない値が1個でもあるとリスト全体が失敗します。
  after:
    en: >-
      Compaction is off in this cluster. By default, kube-apiserver compacts etcd every 5 minutes,
      so an overwritten value is soon available only from a backup.
    ko: >-
      이 클러스터는 컴팩션이 꺼져 있습니다. 기본 설정에서는 kube-apiserver가 5분마다 etcd를 컴팩션하므로,
      덮어쓴 값은 곧 백업에서만 구할 수 있게 됩니다.
    ja: このクラスターではコンパクションが無効です。デフォルトではkube-apiserverが5分ごとにetcdをコンパクションするため、上書きされた値はまもなくバックアップにしか残らなくなります。
solution:
- - kubectl get configmaps -n shop
- - K=/registry/configmaps/shop/payments
  - REV=$(etcdctl get $K -w json | jq '.kvs[0].mod_revision - 1')
  - etcdctl get $K --rev=$REV --print-value-only | head -c -1 | etcdctl put $K
  - kubectl get configmaps -n shop
- - answer: 2
  - continue
also:
# delete the key, and create the ConfigMap again with the settings of the previous revision
- - kubectl -n shop get configmap payments
  - etcdctl del /registry/configmaps/shop/payments
  - kubectl -n shop create configmap payments --from-literal=url=https://pay.example.com --from-literal=timeout=45s
  - kubectl get configmaps -A
  - answer: 1
  - continue
# copy the one value from the backup, through a temporary etcd
- - kubectl get configmaps -A
  - etcdutl snapshot restore /var/backups/etcd.db --data-dir restored
  - terminal: 2
    line: etcd --data-dir restored --listen-client-urls http://127.0.0.1:12379 --advertise-client-urls http://127.0.0.1:12379 --listen-peer-urls http://127.0.0.1:12380
    wait: false
  - sleep: 3s
  - K=/registry/configmaps/shop/payments
  - etcdctl --endpoints=127.0.0.1:12379 get $K -w json | jq -r '.kvs[0].value' | base64 -d | etcdctl put $K
  - interrupt: 2
  - kubectl get configmaps -n shop
  - answer: 3
  - continue
# the watch cache still has the last object that it could decode
- - kubectl get configmaps -n shop
  - kubectl get --raw '/api/v1/namespaces/shop/configmaps/payments?resourceVersion=0' > saved.json
  - etcdctl del /registry/configmaps/shop/payments
  - kubectl create -f saved.json
  - kubectl get configmaps -n shop
  - answer: 4
  - continue
refused:
# deleting the key makes the list work, but loses the ConfigMap
- moves:
  - kubectl get configmaps -n shop
  - etcdctl del /registry/configmaps/shop/payments
  - kubectl get configmaps -n shop
  step: 2
  goal: 1
# the first revision lacks a later change
- moves:
  - kubectl get configmaps -n shop
  - K=/registry/configmaps/shop/payments
  - REV=$(etcdctl get $K -w json | jq '.kvs[0].create_revision')
  - etcdctl get $K --rev=$REV --print-value-only | head -c -1 | etcdctl put $K
  - kubectl get configmaps -n shop
  step: 2
  goal: 1
# a stale list from the watch cache only hides the symptom, and a restart repairs nothing
- moves:
  - kubectl get configmaps -n shop
  - kubectl get --raw '/api/v1/namespaces/shop/configmaps?resourceVersion=0'
  - {fault: crash, member: kube-apiserver}
  - {fault: restart, member: kube-apiserver}
  step: 2
  goal: 1
