format: 1
id: published
title: {en: A cluster to keep, ko: 보관할 클러스터, ja: 保存するクラスター}
question: What survives a restart?
minutes: 5
variables:
- {name: password, kind: password, default: s3cret}
world:
  profile: kubeadm
  members: 1
  nodes: 1
  encryption: |
    apiVersion: apiserver.config.k8s.io/v1
    kind: EncryptionConfiguration
    resources:
    - resources: [secrets]
      providers: [{aescbc: {keys: [{name: k, secret: MDEyMzQ1Njc4OTAxMjM0NTY3ODkwMTIzNDU2Nzg5MDE=}]}}]
files:
  ~/notes.txt: "my notes\n"
setup: [kubectl create deployment web --image=nginx, {sleep: 10s}]
steps:
- title: Find a key
  text: Scale the Deployment.
  stage: {view: keys}
  remember: {leader: leader}
  predict: {question: Does its key change?, options: [It changes, It stays], right: 2, why: Only the value changes.}
  actions:
  - run: kubectl scale deployment web --replicas=2
  - {find: {key: /registry/deployments/default/web}, text: Select its key, hints: [It is under deployments.]}
  evidence: {part: history}
  after: The leader was {was.leader}.
- text: Store the password `<<password>>` in the Secret `db`.
  goals:
  - text: It is stored
    cel: object("secrets", "default", "db").data.password == "<<password|base64>>"
    unmet: The key must be named password.
  - {text: It is encrypted, cel: 'key("/registry/secrets/default/db").provider == "aescbc"'}
solution:
- []
- [kubectl create secret generic db --from-literal=password=<<password>>]
refused:
- {step: 2, moves: [kubectl create secret generic db --from-literal=password=wrong], goal: 1}
