format: 1
id: predict
title: {en: Predict and then try, ko: 예측하고 확인하기, ja: 予想してから試す}
steps:
- text:
    en: Create a Secret named `token`, and look at its stored value.
    ko: 이름이 `token`인 시크릿을 생성하고 저장된 값을 살펴보세요.
    ja: "`token`という名前のSecretを作成し、保存された値を確認してください。"
  stage: {view: bytes, key: /registry/secrets/default/token}
  predict:
    question:
      en: How does etcd store a Secret's data by default?
      ko: 기본 설정에서 시크릿 데이터는 etcd에 어떻게 저장될까요?
      ja: デフォルトでは、Secretのデータはetcdにどのように保存されるでしょうか。
    options:
    - {en: Encrypted, ko: 암호문, ja: 暗号文}
    - {en: As plaintext, ko: 평문, ja: 平文}
    right: 2
    why:
      en: Encryption at rest is off until you configure it.
      ko: 저장 데이터 암호화는 설정하기 전까지 꺼져 있습니다.
      ja: 保存時の暗号化は、設定するまで無効です。
  goals:
  - text: {en: The Secret is stored, ko: 시크릿이 저장됨, ja: Secretが保存されている}
    cel: readable("/registry/secrets/default/token")
    form: {kind: key, key: /registry/secrets/default/token}
  hints:
  - en: Use `kubectl create secret generic`.
    ko: "`kubectl create secret generic` 명령을 사용하세요."
    ja: "`kubectl create secret generic`を使ってください。"
  solution:
  - kubectl create secret generic token --from-literal=password=hello
