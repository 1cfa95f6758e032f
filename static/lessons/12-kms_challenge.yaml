format: 1
id: kms-challenge
challenge: true
follows: kms
title: {en: Move to a new KEK, ko: 새 KEK로 옮기기, ja: 新しいKEKへ移行する}
track: encryption
focused: true
minutes: 5
variables:
- {name: other, kind: choice, default: configmaps, choices: [configmaps, serviceaccounts]}
- {name: token, kind: name, default: api-token}
expressions:
  plugin: processes.filter(p, p.name == "kms-plugin")[0]
  secrets: keys("/registry/secrets/").filter(k, key(k).key_id in ["", "key-1"])
  others: keys("/registry/<<other>>/").filter(k, key(k).key_id in ["", "key-1"])
  lost: >-
    was.values.filter(v, key(v.key) == null || key(v.key).create_revision != v.create_revision || !readable(v.key))
    .map(v, v.key.replace("/registry/", ""))
world:
  members: 1
  nodes: 0
  apiserver_flags: --etcd-compaction-interval=0
  encryption: |
    apiVersion: apiserver.config.k8s.io/v1
    kind: EncryptionConfiguration
    resources:
    - resources: [secrets, <<other>>]
      providers:
      - kms:
          apiVersion: v2
          name: vault
          endpoint: unix:///var/run/kms-plugin/socket.sock
      - identity: {}
setup:
- kubectl create namespace shop
- kubectl create secret generic db --from-literal=password=db-7f3a
- for name in <<token>> payments; do kubectl -n shop create secret generic $name --from-literal=value=$name-91c2; done
- kubectl -n shop create configmap checkout --from-literal=currency=EUR
- kubectl -n shop create serviceaccount checkout
- kms-plugin stop
commands:
- kms-plugin help
- kubectl get TYPE -A -o json | kubectl replace -f -
steps:
- title: {en: Your turn, ko: 직접 해 보기, ja: やってみましょう}
  text:
    en: The KEK `key-1` may have leaked, and someone has stopped the plugin in a hurry. Bring it back, and move every encrypted value to a new KEK, so that `key-1` can be destroyed.
    ko: "`key-1` KEK가 유출되었을 수 있어 누군가 급히 플러그인을 중지했습니다. 플러그인을 복구하고, `key-1` KEK를 폐기할 수 있도록 암호화된 값을 모두 새 KEK로 옮기세요."
    ja: KEKの`key-1`が漏えいした可能性があり、誰かが慌ててプラグインを停止しました。プラグインを復旧し、`key-1`を破棄できるよう、暗号化された値をすべて新しいKEKへ移してください。
  stage: {view: encryption, tab: kms}
  remember:
    values: (keys("/registry/secrets/") + keys("/registry/<<other>>/shop/")).map(k, key(k))
  goals:
  - text:
      en: The plugin runs
      ko: 플러그인이 실행 중임
      ja: プラグインが動作している
    cel: <<plugin>>.running
    now:
      en: '{string(<<plugin>>.running ? "running" : "stopped")}'
      ko: '{string(<<plugin>>.running ? "실행 중" : "중지됨")}'
      ja: '{string(<<plugin>>.running ? "動作中" : "停止中")}'
  - text:
      en: Every Secret is stored under a new KEK
      ko: 모든 시크릿이 새 KEK로 저장됨
      ja: すべてのSecretが新しいKEKで保存されている
    cel: <<secrets>> == []
    now:
      en: '{size(<<secrets>>)} of {size(keys("/registry/secrets/"))} left to move.'
      ko: '{size(keys("/registry/secrets/"))}개 중 {size(<<secrets>>)}개가 남았습니다.'
      ja: '{size(keys("/registry/secrets/"))}個中{size(<<secrets>>)}個が残っています。'
  - text:
      en: Every other encrypted value is stored under a new KEK
      ko: 암호화된 나머지 값도 모두 새 KEK로 저장됨
      ja: 暗号化されたほかの値も、すべて新しいKEKで保存されている
    cel: <<others>> == []
    now:
      en: "{size(<<others>>)} left to move."
      ko: "{size(<<others>>)}개가 남았습니다."
      ja: "{size(<<others>>)}個が残っています。"
  keep:
  - text:
      en: The encrypted objects stay readable
      ko: 암호화된 오브젝트를 계속 읽을 수 있음
      ja: 暗号化されたオブジェクトを引き続き読み込める
    cel: <<lost>> == []
    lost:
      en: "Deleted or unreadable: {<<lost>>}. After a restart, the API server needs the plugin and the KEK to read a value."
      ko: "삭제되었거나 읽을 수 없는 오브젝트: {<<lost>>}. 재시작한 API 서버가 값을 읽으려면 플러그인과 KEK가 필요합니다."
      ja: "削除済み、または読み込み不能: {<<lost>>}。再起動したAPIサーバーが値を読むには、プラグインとKEKが必要です。"
  advice:
  - when: <<secrets>> != [] && requests.exists(r, r.resource == "secrets" && r.verb in ["PUT", "PATCH"])
    text:
      en: Some Secrets still use `key-1`. After rotating, wait up to a minute, and then rewrite them in all namespaces.
      ko: 아직 `key-1`을 쓰는 시크릿이 있습니다. 교체한 뒤 최대 1분 기다렸다가 모든 네임스페이스에서 다시 쓰세요.
      ja: まだ`key-1`を使っているSecretがあります。ローテーションの後、最大1分待ってから、全名前空間で書き直してください。
  - when: <<secrets>> == [] && <<others>> != [] && running_commands == []
    text:
      en: The resource `<<other>>` is encrypted too. Rewrite it.
      ko: 암호화된 리소스가 하나 더 있습니다. `<<other>>` 리소스도 다시 쓰세요.
      ja: リソース`<<other>>`も暗号化されています。これも書き直してください。
  hints:
  - en: Start the plugin, and rotate the KEK. Wait up to a minute, until writes use it. Then rewrite each resource that the headline names.
    ko: 플러그인을 시작하고 KEK를 교체하세요. 쓰기에 새 KEK가 쓰일 때까지 최대 1분 기다리세요. 그다음 그림의 제목에 나온 리소스를 모두 다시 쓰세요.
    ja: プラグインを起動し、KEKをローテーションします。書き込みに使われるまで、最大1分待ちます。その後、図の見出しにある各リソースを書き直してください。
  - en: Once writes use the new KEK, run `kubectl get secrets,<<other>> -A -o json | kubectl replace -f -`.
    ko: 쓰기에 새 KEK가 사용되면 `kubectl get secrets,<<other>> -A -o json | kubectl replace -f -` 명령을 실행하세요.
    ja: 書き込みが新しいKEKを使うようになったら、`kubectl get secrets,<<other>> -A -o json | kubectl replace -f -`を実行します。
solution:
- - kms-plugin start
  - kms-plugin rotate
  - {sleep: 60s}
  - &rewrite kubectl get secrets,<<other>> -A -o json | kubectl replace -f -
also:
# A restart picks up the new KEK at once, and any write moves a value.
- moves:
  - kms-plugin start
  - kms-plugin rotate
  - {fault: crash, member: kube-apiserver}
  - {fault: restart, member: kube-apiserver}
  - {sleep: 5s}
  - kubectl annotate secrets,<<other>> --all -A rotated=yes
- moves:
  - kms-plugin start
  - kms-plugin rotate
  - {sleep: 60s}
  - for r in secrets <<other>>; do echo '{"apiVersion":"storagemigration.k8s.io/v1","kind":"StorageVersionMigration","metadata":{"name":"'$r'"},"spec":{"resource":{"resource":"'$r'"}}}' | kubectl create -f -; done
  - kubectl wait storageversionmigrations --all --for=condition=Succeeded --timeout=3m
# A restart during the outage, and a long one, lose nothing for good.
- moves: [{sleep: 240s}, {fault: crash, member: kube-apiserver}, {fault: restart, member: kube-apiserver}, {sleep: 5s}, kms-plugin start, kms-plugin rotate, {sleep: 60s}, *rewrite]
refused:
# kube-apiserver has not seen the new KEK yet.
- {goal: 2, moves: [kms-plugin start, kms-plugin rotate, *rewrite]}
# Another resource is encrypted too.
- {goal: 3, moves: [kms-plugin start, kms-plugin rotate, {sleep: 60s}, kubectl get secrets -A -o json | kubectl replace -f -]}
# Without the old KEK, the values last only as long as the seeds in memory.
- keep: 1
  moves: [kms-plugin start, kms-plugin rotate, kms-plugin destroy key-1, {fault: crash, member: kube-apiserver}, {fault: restart, member: kube-apiserver}, {sleep: 5s}]
recap:
  points:
  - en: The KEK stays in the KMS, and encrypts only a seed. The API server derives a key for each write, without calling the KMS.
    ko: KEK는 KMS 안에 머물며 시드만 암호화합니다. API 서버는 KMS를 호출하지 않고 쓰기마다 암호화 키를 파생합니다.
    ja: KEKはKMSの中にとどまり、シードだけを暗号化します。APIサーバーはKMSを呼び出さずに、書き込みごとの暗号鍵を導出します。
  - en: A new KEK applies only to new writes. Rewrite every encrypted resource before you destroy the old one, which earlier backups still need.
    ko: 새 KEK는 새 쓰기에만 적용됩니다. 이전 KEK를 폐기하기 전에 암호화된 리소스를 모두 다시 쓰세요. 예전 백업에는 이전 KEK가 계속 필요합니다.
    ja: 新しいKEKの対象は、新しい書き込みだけです。古いKEKを破棄する前に、暗号化された全リソースを書き直してください。以前のバックアップには古いKEKが必要です。
  - en: Without the plugin, writes of encrypted resources fail within three minutes. Do not restart the API server then, or reads fail too.
    ko: 플러그인이 없으면 암호화 대상 리소스의 쓰기가 3분 안에 실패합니다. 이때 API 서버를 재시작하면 읽기도 실패합니다.
    ja: プラグインがないと、暗号化対象のリソースへの書き込みは3分以内に失敗します。このときAPIサーバーを再起動すると、読み込みも失敗します。
  commands:
  - kubectl get --raw '/readyz?verbose' | grep kms
  - etcdctl get KEY | hexdump -C | head
  - kubectl get secrets -A -o json | kubectl patch -f - --type=merge -p '{}'
