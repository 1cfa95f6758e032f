track: storage
question:
  en: Why do Events vanish after an hour, and can they fill etcd?
  ko: 이벤트(Event)는 왜 한 시간 뒤에 사라지나요? etcd를 가득 채울 수도 있나요?
  ja: Eventはなぜ1時間で消える？etcdを圧迫することはある？
verdict:
  en: By default, etcd, the cluster's database, deletes an Event about an hour after its last update.
  ko: 기본 설정에서는 마지막 갱신 후 약 한 시간이 지나면 클러스터의 데이터베이스인 etcd가 이벤트를 삭제합니다.
  ja: デフォルトでは、最後の更新から約1時間後に、クラスターのデータベースであるetcdがEventを削除します。
reason:
  en: That keeps Events from piling up, but a flood of them can still fill etcd, so large clusters give them a separate one.
  ko: 계속 쌓이는 것을 막기 위해서지만, 이벤트가 폭증하면 etcd가 가득 찰 수 있어 큰 클러스터는 이벤트 전용 etcd를 둡니다.
  ja: たまり続けるのを防ぐためですが、大量に発生すればetcdは一杯になるため、大規模なクラスターではEvent専用のetcdを用意します。
keywords:
  en: events disappear, missing, gone, old events, kubectl get events empty, describe shows Events none, retention, keep longer, history, TTL, time to live, event-ttl, too many events, event storm, separate dedicated etcd, split, etcd-servers-overrides, how long are events kept, events deleted, events from yesterday, expire, events fill etcd, where did my events go, events vanished, no events, events only last 60 minutes, persist or export events, event spam
  ko: 이벤트 사라짐, 없어짐, 안 보임, 지난 이벤트, events 1시간, 보관 기간, 보존 기간, 만료, TTL, event-ttl, 이벤트 너무 많음, etcd 분리, 별도 etcd, etcd-servers-overrides, 이벤트 보존
  ja: イベント 消える, 表示されない, 過去のイベント, events, 保持期間, 保存期間, 有効期限, TTL, event-ttl, イベントが多すぎる, 肥大化, etcd 分離, 別のetcd, etcd-servers-overrides, イベントが残らない
scenario:
  world: {members: 1, nodes: 0, apiserver_flags: --event-ttl=20s}
  steps:
  - note:
      en: Here the hour is shortened with `--event-ttl=20s`. The cluster has no nodes, so a new Pod causes Events. Each one's key in etcd has a *lease*, a timer that deletes the key when it expires.
      ko: 여기서는 `--event-ttl=20s` 플래그로 한 시간을 20초로 줄였습니다. 노드가 없는 클러스터라서 파드를 만들면 이벤트가 생깁니다. 그 키에는 *etcd 리스*(만료되면 키를 지우는 타이머)가 붙습니다.
      ja: ここでは`--event-ttl=20s`で1時間を20秒に縮めています。ノードがないため、Podを作るとEventが発生します。そのキーには、*etcdリース*(期限が来るとキーを削除するタイマー)が付きます。
    moves:
    - kubectl run web --image=nginx
    - {sleep: 2s}
    - kubectl get events -o custom-columns=REASON:reason,MESSAGE:message
    - etcdctl get /registry/events/default/ --prefix -w fields | grep -m1 Lease
    claims:
    - new_commands[1].output.contains("FailedScheduling")
    - 'new_commands[2].output.matches("Lease\" : [1-9]")'
  - note:
      en: After 25 seconds the Events are gone, although the Pod still has no node.
      ko: 25초 뒤, 파드에는 여전히 노드가 없지만 이벤트는 사라졌습니다.
      ja: 25秒後、Podのノードは決まらないままですが、Eventは消えています。
    moves:
    - {sleep: 25s}
    - kubectl get events
    claims:
    - keys("/registry/events/default/") == []
    - '!has(object("pods", "default", "web").spec.nodeName)'
  evidence:
    view: keys
    key: '{changes.filter(c, c.key.startsWith("/registry/events/default/web"))[0].key}'
    part: history
recording: kube/answer_events_expire
marks: [Lease, No resources found]
limit:
  en: The simulation has only one etcd cluster, so it cannot show Events in a separate one.
  ko: 시뮬레이션에는 etcd 클러스터가 하나뿐이어서 이벤트를 별도 etcd에 저장하는 구성은 보여 줄 수 없습니다.
  ja: シミュレーションのetcdクラスターは1個だけのため、Eventを別のetcdに保存する構成は再現できません。
advice:
  en: |
    To keep Events, export them to your logging system. Raising the API server's `--event-ttl` also works, but needs more space in etcd.

    If Events fill etcd, first fix their source, such as crashing Pods. A lower `--event-ttl` affects only Events that are written afterwards.

    To isolate them, run a second etcd cluster, and give every API server this flag:

    ```
    --etcd-servers-overrides=/events#https://events-etcd:2379
    ```

    Separate several addresses with semicolons. The API server uses the same certificate flags for both clusters. Existing Events are not moved, so they disappear from kubectl.
  ko: |
    이벤트를 보관하려면 로그 시스템으로 내보내세요. API 서버의 `--event-ttl` 값을 늘려도 되지만 etcd 공간이 더 필요합니다.

    이벤트가 etcd를 채운다면 계속 재시작하는 파드 같은 원인부터 해결하세요. `--event-ttl` 값을 줄여도 그 뒤에 쓰는 이벤트에만 적용됩니다.

    이벤트를 분리하려면 etcd 클러스터를 하나 더 띄우고 모든 API 서버에 다음 플래그를 지정하세요.

    ```
    --etcd-servers-overrides=/events#https://events-etcd:2379
    ```

    주소가 여럿이면 세미콜론으로 구분합니다. API 서버는 두 클러스터에 같은 인증서 플래그를 사용합니다. 기존 이벤트는 옮겨지지 않으므로 kubectl에서 보이지 않게 됩니다.
  ja: |
    Eventを残すには、ログ基盤にエクスポートしてください。APIサーバーの`--event-ttl`を延ばす方法もありますが、etcdの容量を多く使います。

    Eventがetcdを圧迫しているなら、クラッシュを繰り返すPodなどの発生源をまず直します。`--event-ttl`を短くしても、効くのはその後に書き込まれるEventだけです。

    分離するには、別のetcdクラスターを動かし、すべてのAPIサーバーに次のフラグを指定します。

    ```
    --etcd-servers-overrides=/events#https://events-etcd:2379
    ```

    複数のアドレスはセミコロンで区切ります。APIサーバーは両方のクラスターに同じ証明書のフラグを使います。既存のEventは移行されないため、kubectlから見えなくなります。
lesson: sizing
related: [database-space-exceeded, find-object-key]
upstream:
- {title: kube-apiserver, url: "https://kubernetes.io/docs/reference/command-line-tools-reference/kube-apiserver/"}
- {title: Considerations for large clusters, url: "https://kubernetes.io/docs/setup/best-practices/cluster-large/#etcd-storage"}
