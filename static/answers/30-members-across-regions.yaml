track: replication
question:
  en: Can etcd members be in different regions, and with which timeouts?
  ko: etcd 멤버를 여러 리전에 둘 수 있나요? 타임아웃은 어떻게 정하나요?
  ja: etcdのメンバーを別々のリージョンに置ける？タイムアウトはどう決める？
verdict:
  en: Yes, but requests get slower, and it takes three regions to survive the loss of any one.
  ko: 가능하지만 요청이 느려지고, 어느 리전의 장애든 견디려면 리전이 3개 필요합니다.
  ja: 置けますが、リクエストは遅くなり、どのリージョンの障害にも耐えるには3リージョンが必要です。
reason:
  en: Every write and default read waits for a majority of the members (etcd's servers), and the election timeout should cover ten round trips between them.
  ko: 모든 쓰기와 기본 읽기는 멤버(etcd 서버) 과반수의 응답을 기다리며, 선출 타임아웃은 멤버 간 왕복 시간의 10배 이상이어야 합니다.
  ja: 書き込みとデフォルトの読み込みは毎回メンバー(etcdサーバー)の過半数を待ち、選出タイムアウトにはメンバー間の往復時間の10倍以上が必要です。
keywords:
  en: multi-region, cross region, two data centers, datacenter, DC, sites, stretched cluster, availability zones, multi-AZ, geo-distributed, WAN, maximum network latency, RTT, ping, tuning, heartbeat interval, election timeout, latency between members, spread, span, continents, countries, clouds, far apart, distance, Europe and US, cities, locations, remote, round trip, on-prem and cloud, hybrid, multi-cloud, AWS regions, different buildings or offices, over VPN or the internet, high-latency link, second site, tiebreaker, milliseconds between members
  ko: 멀티 리전, 데이터센터, 데이터 센터 이중화, IDC, 가용 영역, 멀티 AZ, 지역 분산, 원거리, 네트워크 지연, 레이턴시, RTT, WAN, 튜닝, 하트비트 간격, region, election timeout, 온프레미스 클라우드, 다른 지역
  ja: マルチリージョン, データセンター またぐ, 2拠点, 東京と大阪, DC, アベイラビリティゾーン, マルチAZ, 地理分散, 遠隔地, ネットワーク遅延, レイテンシ, RTT, WAN, チューニング, ハートビート間隔, region, election timeout, オンプレとクラウド, 別の拠点
errors:
- should be at least as 5 times as --heartbeat-interval
scenario:
  world: {kube: false, members: 3}
  steps:
  - note:
      en: Suppose that m1 and m2 are in one region, and m3 in another. The region of m3 fails, and writes go on.
      ko: m1, m2 멤버가 한 리전에, m3 멤버가 다른 리전에 있다고 가정합니다. m3의 리전에 장애가 나도 쓰기는 계속됩니다.
      ja: m1とm2が同じリージョンに、m3が別のリージョンにあるとします。m3のリージョンが停止しても、書き込みは続きます。
    moves:
    - {fault: crash, member: m3}
    - etcdctl put /color blue
    claims:
    - key("/color").text == "blue"
  - note:
      en: It returns, and then the larger region fails. m3 alone is not a majority, so it cannot take over.
      ko: 그 리전이 복구된 뒤 이번에는 큰 쪽 리전에 장애가 납니다. m3 멤버만으로는 과반수가 아니므로 넘겨받지 못합니다.
      ja: その復旧後、今度は大きい側のリージョンが停止します。m3だけでは過半数にならず、引き継げません。
    moves:
    - {fault: restart, member: m3}
    - {sleep: 3s}
    - {fault: crash, member: m1}
    - {fault: crash, member: m2}
    - {sleep: 3s}
    - export ETCDCTL_ENDPOINTS=127.0.0.1:32379
    - etcdctl put /color green --command-timeout=10s 2>&1 | tail -1
    claims:
    - leader == "" && members[2].role != "stopped"
    - new_commands[1].output.contains("deadline exceeded")
  evidence: {view: raft, member: m3}
recording: etcd/answer_members_across_regions
limit:
  en: This run has the latency of a local network. To try a longer one, select a member in the playground's Raft view, open one of its *Links*, and set *Added delay*.
  ko: 이 실행의 지연은 로컬 네트워크 수준입니다. 더 긴 지연은 플레이그라운드의 Raft 보기에서 멤버를 선택하고 ‘링크’ 하나를 열어 ‘추가 지연’으로 시험할 수 있습니다.
  ja: この実行の遅延は、ローカルネットワーク相当です。より長い遅延は、プレイグラウンドのRaftビューでメンバーを選び、「リンク」の1つを開いて「追加の遅延」で試せます。
advice:
  en: |
    Prefer three zones of one region, where the defaults normally work. Otherwise, measure the slowest round trip with `ping`. If it exceeds 100 ms, raise these settings, to the same values on all members:

    - `--heartbeat-interval`, how often the leader reports that it is alive: about one round trip. The default is 100 ms.
    - `--election-timeout`, how long the others wait before they replace it: at least ten round trips. The default is 1,000 ms. etcd requires at least five heartbeat intervals, and at most 50 seconds.

    For a round trip of 200 ms, use `200` and `2000`. A longer timeout also means a longer pause when [the leader fails](answer:leader-failure).
  ko: |
    되도록 한 리전의 가용 영역 3개에 두세요. 보통 기본값으로 충분합니다. 리전을 나눈다면 `ping` 명령으로 가장 긴 왕복 시간을 재고, 100 ms를 넘으면 모든 멤버에서 다음 설정을 똑같이 늘리세요.

    - `--heartbeat-interval`: 리더가 살아 있음을 알리는 간격입니다. 왕복 시간 정도로 정합니다. 기본값은 100 ms입니다.
    - `--election-timeout`: 리더를 새로 뽑기까지 기다리는 시간입니다. 왕복 시간의 10배 이상으로 정합니다. 기본값은 1,000 ms이며, 하트비트 간격의 5배 이상, 50초 이하만 허용됩니다.

    왕복 시간이 200 ms이면 각각 `200`, `2000`입니다. 타임아웃이 길수록 [리더 장애](answer:leader-failure) 때 멈추는 시간도 길어집니다.
  ja: |
    できれば、同じリージョンの3ゾーンに置いてください。通常はデフォルト値で足ります。リージョンをまたぐ場合は、`ping`で最も長い往復時間を測り、100 msを超えるなら、次の設定を全メンバーで同じ値に引き上げます。

    - `--heartbeat-interval`: リーダーが稼働中であることを知らせる間隔です。往復時間と同程度にします。デフォルトは100 msです。
    - `--election-timeout`: リーダーを選び直すまで待つ時間です。往復時間の10倍以上にします。デフォルトは1,000 msで、ハートビート間隔の5倍以上、50秒以下だけを指定できます。

    往復時間が200 msなら、`200`と`2000`です。タイムアウトが長いほど、[リーダー障害](answer:leader-failure)で止まる時間も長くなります。
lesson: quorum
related: [odd-number-of-members, split-brain, took-too-long]
upstream:
- {title: Tuning, url: "https://etcd.io/docs/v3.7/tuning/"}
- {title: etcd FAQ, url: "https://etcd.io/docs/v3.7/faq/"}
