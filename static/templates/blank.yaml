format: 1
id: my-exercise
title: {en: Store a ConfigMap, ko: 컨피그맵 저장하기, ja: ConfigMapを保存する}
steps:
- text:
    en: Create a ConfigMap named demo.
    ko: 이름이 demo인 컨피그맵을 생성하세요.
    ja: demoという名前のConfigMapを作成してください。
  goals:
  - text: {en: Its key exists, ko: 키가 존재함, ja: キーが存在する}
    cel: readable("/registry/configmaps/default/demo")
    form: {kind: key, key: /registry/configmaps/default/demo}
  solution:
  - kubectl create configmap demo
