format: 1
id: controllers
title: A rollout in the page's default profile
world: {profile: kubeadm, nodes: 2}
steps:
- text: Roll out a Deployment.
  goals: [{text: Done, cel: 'commands.exists(c, c.output.contains("successfully rolled out"))'}]
solution:
- - kubectl create deployment web --image=nginx --replicas=2 && kubectl expose deployment web --port=80
  - kubectl set image deployment/web nginx=nginx:2; sleep 15; kubectl get pods,endpointslices -o yaml
  - kubectl rollout status deployment/web
---
format: 1
id: encryption
title: Each provider, and a Raft fault under the API server
world: {controllers: false, nodes: 0}
steps:
- text: Encrypt, and lose the leader.
  remember: {leader: leader}
  goals:
  - {text: Encrypted, cel: 'key("/registry/secrets/default/a").provider == "aescbc"'}
  - {text: Written, cel: 'leader != was.leader && key("/registry/configmaps/default/b").provider == "aesgcm"'}
  - {text: Read, cel: 'commands.exists(c, c.output.contains("serviceaccount/c\n"))'}
solution:
- - encryption: |
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - {resources: [secrets], providers: [{aescbc: {keys: &keys [{name: k, secret: MDEyMzQ1Njc4OTAxMjM0NTY3ODkwMTIzNDU2Nzg5MDE=}]}}, {identity: {}}]}
      - {resources: [configmaps], providers: [{aesgcm: {keys: *keys}}, {identity: {}}]}
      - {resources: [serviceaccounts], providers: [{secretbox: {keys: *keys}}, {identity: {}}]}
  - sleep: 3s
  - kubectl create secret generic a --from-literal=k=v; kubectl create serviceaccount c
  - {fault: crash, member: leader}
  - sleep: 5s
  - kubectl create configmap b; kubectl get secrets,serviceaccounts -o name
---
format: 1
id: checker
title: Random faults, and a violation that the checker must find
world: {kube: false}
steps:
- text: Run the workload with faults.
  predict: {question: Does it pass?, options: [Perhaps, Always], right: 2}
  goals: [{text: Passed, cel: 'verdicts.size() > 0 && verdicts.all(v, v.result == "passed")'}]
- text: Read from an isolated member without ReadIndex.
  goals: [{text: Violated, cel: 'verdicts.exists(v, v.guarantee == "linearizability" && v.result == "violated")'}]
solution:
- [{workload: start-with-faults}]
- - {safeguard: read-index, enabled: false}
  - {fault: cut, from: m3, to: m1, both: true}
  - {fault: cut, from: m3, to: m2, both: true}
  - sleep: 5s
  - {workload: start}
  - sleep: 5s
  - {workload: stop}
