format: 1
id: published
challenge: true
title: {en: A cluster to keep, ko: 보관할 클러스터, ja: 保存するクラスター}
minutes: 5
variables:
- {name: password, kind: password, default: s3cret}
expressions:
  web: object("deployments.apps", "default", "web")
world: {profile: kubeadm, members: 2, nodes: 1, leader_elect: true}
setup: [kubectl create deployment web --image=nginx, {sleep: 10s}]
commands: [kubectl scale deployment NAME --replicas=N]
steps:
- text: Run two replicas of `web`, and store the password `<<password>>` in the Secret `db`.
  stage: {view: keys}
  goals:
  - text: It has two replicas
    cel: <<web>>.spec.replicas == 2
    now: '{string(<<web>>.spec.replicas)}'
    show: {view: keys, key: /registry/deployments/default/web}
  - text: The password is stored
    cel: object("secrets", "default", "db").data.password == "<<password|base64>>"
  keep:
  - text: The Deployment exists
    cel: <<web>> != null
    lost: It was deleted.
  hints: [Scale the Deployment.]
solution:
- - kubectl scale deployment web --replicas=2
  - kubectl create secret generic db --from-literal=password=<<password>>
refused:
- {keep: 1, moves: [kubectl delete deployment web]}
recap:
  points: [Scaling changes a value and keeps its key.]
  commands: [kubectl get deployment NAME]
