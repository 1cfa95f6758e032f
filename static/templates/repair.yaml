format: 1
id: repair
title: {en: Repair a prepared cluster, ko: 준비된 클러스터 고치기, ja: 用意されたクラスターを直す}
setup:
- kubectl create configmap settings --from-literal=mode=debug
steps:
- text:
    en: The ConfigMap `settings` has the wrong `mode`. Change it to `production`.
    ko: "`settings` 컨피그맵의 `mode` 값이 잘못되었습니다. `production`으로 바꾸세요."
    ja: ConfigMap `settings`の`mode`が間違っています。`production`に変更してください。
  stage: {view: keys, key: /registry/configmaps/default/settings}
  goals:
  - text: {en: The mode is production, ko: mode 값이 production임, ja: modeがproductionである}
    cel: object("configmaps", "default", "settings") != null && string(object("configmaps", "default", "settings").data.mode) == "production"
    form: {kind: field, resource: configmaps, namespace: default, name: settings, field: data.mode, value: production}
  solution:
  - kubectl patch configmap settings -p '{"data":{"mode":"production"}}'
