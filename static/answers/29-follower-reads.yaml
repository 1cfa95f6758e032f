track: replication
question:
  en: Must I talk to etcd's leader, and can a follower be stale?
  ko: etcd 리더에만 요청해야 하나요? 팔로워는 오래된 값을 반환하나요?
  ja: etcdの接続先はリーダーにすべき？フォロワーは古い値を返す？
verdict:
  en: "Any member will do: its copy can be behind, but a default read returns the latest value or fails."
  ko: 어느 멤버에 요청해도 되며, 사본이 뒤처져 있더라도 기본 읽기는 최신 값을 반환하거나 실패합니다.
  ja: どのメンバーでもよく、そのコピーが遅れていても、デフォルトの読み込みは最新の値を返すか失敗します。
reason:
  en: A follower, which is a member that copies the leader, forwards writes to it, and checks with it before serving a read.
  ko: 리더의 데이터를 복제하는 멤버인 팔로워는 쓰기를 리더에 전달하고, 읽기에 응답하기 전에 리더에 확인합니다.
  ja: リーダーのデータを複製するメンバー(フォロワー)は、書き込みをリーダーに転送し、読み込みの前にリーダーに確認します。
keywords:
  en: linearizable vs serializable, stale read, old outdated data, replica lag, read from or write to follower, which endpoint, load balancer, strong or eventual consistency, ReadIndex, quorum read, same data on all nodes, read from any member, eventually consistent, strongly consistent, consistency guarantee, do writes go to the leader, read your writes, must clients connect to the leader, nodes return different values, read from a follower, send writes to a follower, can reads be out of date, read replica, linearizability, up to date, consistency level
  ko: 팔로워 읽기, 팔로워 쓰기, 옛날 값, 복제 지연, 엔드포인트, 로드 밸런서, 강한 일관성, 최종 일관성, 정합성, linearizable, serializable, stale read, follower, ReadIndex, 예전 값, 노드마다 다른 값
  ja: フォロワー 読み取り, 書き込み, 古いデータ, レプリケーション遅延, エンドポイント, ロードバランサー, 強整合性, 結果整合性, 一貫性, linearizable, serializable, stale read, follower, ReadIndex
errors:
- timed out waiting for read index response
- dropping index reading msg
scenario:
  world: {kube: false, members: 3}
  steps:
  - note:
      en: The follower m3, one of three members, accepts a write.
      ko: 멤버 3개 중 팔로워인 m3 멤버도 쓰기를 받습니다.
      ja: 3台のうち、フォロワーのm3も書き込みを受け付けます。
    moves:
    - m3=--endpoints=127.0.0.1:32379
    - etcdctl $m3 put /color blue
    claims:
    - members[2].role == "follower" && key("/color").text == "blue"
  - note:
      en: Now m3 is cut off from the others, and misses a write. A default read, called *linearizable*, fails there.
      ko: 이제 m3 멤버가 나머지와 단절되어 쓰기를 놓칩니다. 이 멤버에서는 기본값인 선형화 가능 읽기(linearizable read)가 실패합니다.
      ja: 次に、m3がほかのメンバーから切り離され、書き込みを受け取り損ねます。m3では、デフォルトの線形化可能な読み込み(linearizable read)が失敗します。
    moves:
    - {fault: isolate, member: m3}
    - etcdctl put /color green
    - etcdctl $m3 get /color 2>&1 | tail -1
    claims:
    - key("/color").text == "green" && members[2].revision < revision
    - new_commands[1].output.contains("deadline exceeded")
  - note:
      en: A *serializable* read skips the check, and returns the old value without a warning.
      ko: 직렬화 가능 읽기(serializable read)는 확인을 생략하고 경고 없이 오래된 값을 반환합니다.
      ja: 直列化可能な読み込み(serializable read)は確認を省き、警告なしに古い値を返します。
    moves:
    - etcdctl $m3 get /color --consistency=s
    claims:
    - new_etcd_requests.exists(r, r.serializable && r.values == ["blue"])
  evidence: {view: raft, part: logs}
unrecorded: The recorder cannot cut the links of a running member. etcd/no_leader_etcdctl has both kinds of read on a member without a leader.
marks: [blue]
advice:
  en: |
    Give clients the addresses of all members, since the leader can change at any time. Use serializable reads only where old data is acceptable, or to inspect a member that is cut off. A watch can lag too.

    etcd's logs call the check *read index*. If it times out, that member cannot reach a working leader in time: check the network and the [disks](answer:took-too-long).

    kube-apiserver reads objects from etcd with linearizable reads. An outdated object in Kubernetes normally comes from [a cache](answer:does-get-reach-etcd).
  ko: |
    리더는 언제든 바뀔 수 있으므로 클라이언트에 모든 멤버의 주소를 지정하세요. 직렬화 가능 읽기는 오래된 값이어도 괜찮거나 단절된 멤버를 조사할 때만 사용하세요. 워치도 뒤처질 수 있습니다.

    etcd 로그에서는 리더에 확인하는 과정을 read index라고 부릅니다. 이것이 타임아웃되면 그 멤버가 정상적인 리더와 제때 통신하지 못한 것이니 네트워크와 [디스크](answer:took-too-long)를 점검하세요.

    kube-apiserver는 etcd의 오브젝트를 선형화 가능 읽기로 조회합니다. 쿠버네티스에서 오래된 오브젝트가 보인다면 보통 [캐시](answer:does-get-reach-etcd) 때문입니다.
  ja: |
    リーダーはいつでも替わりうるため、クライアントには全メンバーのアドレスを指定してください。直列化可能な読み込みは、古い値でも構わない場合や、孤立したメンバーの調査にだけ使います。Watchも遅れることがあります。

    etcdのログでは、リーダーへの確認をread indexと呼びます。これがタイムアウトするメンバーは、正常なリーダーと時間内に通信できていません。ネットワークと[ディスク](answer:took-too-long)を確認してください。

    kube-apiserverは、etcdのオブジェクトを線形化可能な読み込みで取得します。Kubernetesで古いオブジェクトが見える場合、通常の原因は[キャッシュ](answer:does-get-reach-etcd)です。
lesson: linearizable-reads
related: [does-get-reach-etcd, split-brain]
upstream:
- {title: etcd API guarantees, url: "https://etcd.io/docs/v3.7/learning/api_guarantees/"}
- {title: etcd FAQ, url: "https://etcd.io/docs/v3.7/faq/"}
