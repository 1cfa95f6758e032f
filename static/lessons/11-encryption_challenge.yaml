format: 1
id: encryption-challenge
challenge: true
follows: encryption
title: {en: Find the exposed token, ko: 노출된 토큰 찾기, ja: 平文のトークンを探す}
track: encryption
essential: true
minutes: 4
variables:
- {name: exposed, kind: choice, default: shipping, choices: [mail, payment, shipping]}
- {name: token, kind: password, default: tulips}
expressions:
  plain: keys("/registry/secrets/").filter(k, key(k).provider == "" || !readable(k))
world: {members: 1, nodes: 0, apiserver_flags: --etcd-compaction-interval=0}
setup:
- kubectl create secret generic <<exposed>> --from-literal=token=<<token>>
- {encrypt: secrets}
- {wait: 'apiservers[0].ready && providers("secrets")[0].provider != ""'}
- for name in mail payment shipping; do [ $name = <<exposed>> ] || kubectl create secret generic $name --from-literal=token=$name-7f3a; done
- {wait: '!recovering()'}
commands:
- etcdctl get /registry/secrets/default/NAME
- kubectl label secret NAME safe=yes
- kubectl get secret NAME -o yaml
steps:
- title: {en: Your turn, ko: 직접 해 보기, ja: やってみましょう}
  text:
    en: Encryption is on, and the shop has three Secrets, `mail`, `payment` and `shipping`. One is still plaintext in etcd. Find its token, and get it encrypted.
    ko: 암호화가 켜져 있고, 상점에는 `mail`, `payment`, `shipping` 시크릿이 있습니다. 그중 하나는 etcd에 아직 평문으로 남아 있습니다. 그 토큰을 찾은 뒤 해당 시크릿을 암호화하세요.
    ja: 暗号化は有効で、ショップには`mail`、`payment`、`shipping`の3つのSecretがあります。そのうち1つは、etcdに平文のまま残っています。そのトークンを見つけてから、Secretを暗号化してください。
  stage: {view: overview, tab: history, key: /registry/secrets/default/}
  remember:
    secrets: objects("secrets", "default")
  goals:
  - text: {en: The token that a thief could read in etcd, ko: 공격자가 etcd에서 읽을 수 있는 토큰, ja: 攻撃者がetcdから読めるトークン}
    # In the terminal, the Secret's type follows the token without a visible gap.
    enter: '["<<token>>", "<<token>>Opaque"]'
    wrong:
    - enter: was.secrets.map(s, s.data.token)
      why:
        en: That is base64, from kubectl. Read the Secret with etcdctl.
        ko: kubectl이 보여 준 base64 값입니다. etcdctl로 시크릿을 읽으세요.
        ja: それはkubectlが表示したbase64です。etcdctlでSecretを読み込んでください。
    - enter: '["mail", "payment", "shipping", "Opaque"]'
      why:
        en: The token is between the words `token` and `Opaque`.
        ko: 토큰은 `token`, `Opaque` 두 단어 사이에 있습니다.
        ja: トークンは、`token`と`Opaque`の間にあります。
  - text: {en: Every Secret is ciphertext, ko: 모든 시크릿이 암호문임, ja: すべてのSecretが暗号文である}
    cel: <<plain>> == []
    now: {en: "{size(<<plain>>)} left to encrypt.", ko: "암호화할 시크릿 {size(<<plain>>)}개", ja: "暗号化が必要なのは、あと{size(<<plain>>)}個です。"}
  keep:
  - text: {en: No Secret is lost, ko: 시크릿을 하나도 잃지 않음, ja: どのSecretも失わない}
    cel: >-
      was.secrets.all(s, readable("/registry/secrets/default/" + s.metadata.name)
      && object("secrets", "default", s.metadata.name).metadata.uid == s.metadata.uid)
    lost:
      en: One was deleted, or cannot be decrypted.
      ko: 시크릿 하나가 삭제되었거나 복호화할 수 없습니다.
      ja: Secretが削除されたか、復号できなくなりました。
  advice:
  - when: <<plain>> != [] && requests.exists(r, r.resource == "secrets" && r.verb == "PATCH" && r.code == 200 && r.name != "<<exposed>>")
    text:
      en: The Secret that you changed was already encrypted. Read the others with etcdctl.
      ko: 변경한 시크릿은 이미 암호화되어 있었습니다. 나머지를 etcdctl로 읽어 보세요.
      ja: 変更したSecretは、すでに暗号化されていました。ほかのものをetcdctlで読み込んでください。
  hints:
  - en: Read each Secret with etcdctl. Ciphertext starts with `k8s:enc:`. Note the token in the other one, and then label that Secret.
    ko: etcdctl로 시크릿을 하나씩 읽으세요. 암호문은 `k8s:enc:` 문자열로 시작합니다. 그렇지 않은 시크릿의 토큰을 확인한 다음 레이블을 붙이세요.
    ja: etcdctlでSecretを1つずつ読み込みます。暗号文は`k8s:enc:`で始まります。そうでないSecretのトークンを控えてから、ラベルを付けてください。
  - en: &old "`etcdctl get /registry/secrets/default/<<exposed>> --rev={was.secrets.filter(s, s.metadata.name == '<<exposed>>')[0].metadata.resourceVersion}`"
    ko: *old
    ja: *old
solution:
- - etcdctl get /registry/secrets/default/<<exposed>>
  - kubectl label secret <<exposed>> safe=yes
also:
- moves: [kubectl label secrets --all safe=yes]
refused:
- {keep: 1, moves: [kubectl delete secret <<exposed>>]}
- goal: 2
  moves: ['for name in mail payment shipping; do [ $name = <<exposed>> ] || kubectl label secret $name safe=yes; done']
recap:
  points:
  - en: By default, anyone who can read etcd can read your Secrets.
    ko: 기본 설정에서는 etcd를 읽을 수 있으면 누구나 시크릿을 읽을 수 있습니다.
    ja: デフォルトでは、etcdを読める人は誰でもSecretを読めます。
  - en: Encryption protects only new writes. Write older Secrets again, and replace their tokens.
    ko: 암호화는 새로 쓰는 값만 보호합니다. 기존 시크릿은 다시 쓰고, 토큰도 재발급하세요.
    ja: 暗号化が守るのは、新しい書き込みだけです。既存のSecretは書き直し、トークンも再発行してください。
  - en: It hides nothing from someone who may read Secrets with kubectl.
    ko: 암호화해도 시크릿을 읽을 권한이 있으면 kubectl로 내용을 볼 수 있습니다.
    ja: 暗号化しても、Secretを読む権限があればkubectlで中身を見られます。
  commands:
  - etcdctl get /registry/secrets/NAMESPACE/NAME
  review:
    question:
      en: You delete a Pod of a Deployment. What follows?
      ko: 디플로이먼트의 파드를 삭제하면 어떻게 될까요?
      ja: DeploymentのPodを削除すると、どうなるでしょうか。
    options:
    - {en: Nothing, ko: 아무 일도 없음, ja: 何も起きない}
    - {en: etcd brings it back, ko: etcd가 되살림, ja: etcdが元に戻す}
    - {en: A controller creates another, ko: 컨트롤러가 새로 만듦, ja: コントローラーが別のPodを作る}
    right: 3
    why:
      en: It keeps the number that you asked for.
      ko: 컨트롤러는 지정한 개수를 유지합니다.
      ja: コントローラーは、指定された数を保ちます。
