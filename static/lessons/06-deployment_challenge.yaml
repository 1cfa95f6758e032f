format: 1
id: deployment-challenge
challenge: true
follows: deployment
title: {en: Run Pods without the scheduler, ko: 스케줄러 없이 파드 실행하기, ja: スケジューラーなしでPodを動かす}
track: storage
minutes: 5
variables:
- {name: node, kind: choice, default: node-2, choices: [node-2, node-1]}
- {name: count, kind: choice, default: 3, choices: [3, 2, 4]}
expressions:
  pods: >-
    objects("pods", "default").filter(p, !has(p.metadata.deletionTimestamp) && has(p.metadata.ownerReferences)
    && p.metadata.ownerReferences.exists(o, o.kind == "ReplicaSet" && o.name.startsWith("api-")))
  placed: >-
    objects("pods", "default").filter(p, !has(p.metadata.deletionTimestamp) && has(p.metadata.ownerReferences)
    && p.metadata.ownerReferences.exists(o, o.kind == "ReplicaSet" && o.name.startsWith("api-"))
    && has(p.spec.nodeName) && p.spec.nodeName == "<<node>>")
  wanted: objects("deployments.apps", "default").filter(d, d.metadata.name == "api").map(d, d.spec.replicas).sum()
world: {members: 1, nodes: 2, apiserver_flags: --etcd-compaction-interval=0}
files:
  ~/api.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: api
    spec:
      replicas: 1
      selector:
        matchLabels: {app: api}
      template:
        metadata:
          labels: {app: api}
        spec:
          containers:
          - name: api
            image: httpd:2.4
setup:
- {fault: pause, member: kube-scheduler}
- kubectl apply -f api.yaml
- {sleep: 1s}
commands:
- kubectl apply -f FILE
- kubectl scale deployment NAME --replicas=N
- kubectl get pods -o wide
steps:
- title: {en: Your turn, ko: 직접 해 보기, ja: やってみましょう}
  text:
    en: kube-scheduler is out of service, so the Pod of the Deployment `api` is `Pending`. Get <<count>> Pods of `api` running on `<<node>>` anyway. Its manifest is `api.yaml`.
    ko: kube-scheduler를 쓸 수 없어서 `api` 디플로이먼트의 파드가 `Pending` 상태입니다. 그래도 `api`의 파드 <<count>>개를 `<<node>>` 노드에서 실행하세요. 매니페스트는 `api.yaml` 파일입니다.
    ja: kube-schedulerが使えないため、Deployment `api`のPodは`Pending`です。この状態のまま、`api`のPod <<count>>個を`<<node>>`で動かしてください。マニフェストは`api.yaml`です。
  stage: {view: changes, open: ~/api.yaml}
  goals:
  - text: {en: "`api` asks for <<count>> Pods", ko: "`api` 디플로이먼트가 파드 <<count>>개를 요청함", ja: "`api`がPodを<<count>>個求めている"}
    cel: <<wanted>> == <<count>>
    now: {en: "it asks for {string(<<wanted>>)}.", ko: "{string(<<wanted>>)}개를 요청합니다.", ja: "{string(<<wanted>>)}個を求めています。"}
  - text: {en: All its Pods are assigned to `<<node>>`, ko: 모든 파드가 `<<node>>` 노드에 할당됨, ja: すべてのPodが`<<node>>`に割り当てられている}
    cel: <<pods>> != [] && size(<<placed>>) == size(<<pods>>)
    now:
      en: '{size(<<placed>>)} of {size(<<pods>>)}.'
      ko: '{size(<<pods>>)}개 중 {size(<<placed>>)}개입니다.'
      ja: '{size(<<pods>>)}個中{size(<<placed>>)}個です。'
  - text: {en: <<count>> of them are running there, ko: 그 노드에서 파드 <<count>>개가 실행 중임, ja: そのノードでPodが<<count>>個動いている}
    cel: size(<<placed>>.filter(p, p.status.phase == "Running" && running_pods.exists(r, r.name == p.metadata.name))) == <<count>>
    now:
      en: '{size(<<placed>>.filter(p, p.status.phase == "Running"))} with the status `Running`.'
      ko: '`Running` 상태인 파드는 {size(<<placed>>.filter(p, p.status.phase == "Running"))}개입니다.'
      ja: '`Running`のPodは{size(<<placed>>.filter(p, p.status.phase == "Running"))}個です。'
  keep:
  - text: {en: kube-scheduler assigns no Pod, ko: kube-scheduler가 파드를 할당하지 않음, ja: kube-schedulerがPodを割り当てない}
    cel: '!changes.exists(c, c.writer == "kube-scheduler" && c.key.startsWith("/registry/pods/"))'
    lost:
      en: kube-scheduler has run again, and has written to a Pod.
      ko: kube-scheduler가 다시 동작해서 파드에 쓰기를 했습니다.
      ja: kube-schedulerが再び動き、Podに書き込みました。
  hints:
  - en: The scheduler only writes one field of a Pod. The kubelet watches for that field, whoever set it.
    ko: 스케줄러는 파드의 필드 하나를 쓸 뿐입니다. kubelet은 누가 설정했든 그 필드를 보고 동작합니다.
    ja: スケジューラーは、Podのフィールドを1つ書き込むだけです。kubeletは、誰が設定したかによらず、そのフィールドを見て動きます。
  - en: An update cannot set `spec.nodeName` of an existing Pod, but a new Pod can have it from the start. New Pods get their `spec` from the Deployment's `template`.
    ko: 이미 있는 파드의 `spec.nodeName` 필드는 업데이트로 설정할 수 없지만, 새 파드에는 처음부터 넣을 수 있습니다. 새 파드의 `spec` 내용은 디플로이먼트의 `template` 필드에서 옵니다.
    ja: 既存のPodの`spec.nodeName`は更新では設定できませんが、新しいPodには最初から指定できます。新しいPodの`spec`は、Deploymentの`template`から作られます。
  - en: "In `api.yaml`, set `replicas: <<count>>`, and add `nodeName: <<node>>` above `containers:`, with the same indentation. Then run `kubectl apply -f api.yaml`."
    ko: "`api.yaml` 파일을 `replicas: <<count>>` 값으로 고치고, `containers:` 줄 위에 같은 들여쓰기로 `nodeName: <<node>>` 줄을 추가하세요. 그런 다음 `kubectl apply -f api.yaml` 명령을 실행합니다."
    ja: "`api.yaml`を`replicas: <<count>>`に変え、`containers:`の上に同じインデントで`nodeName: <<node>>`を追加します。その後、`kubectl apply -f api.yaml`を実行してください。"
solution:
- - "sed -i -e 's/replicas: 1/replicas: <<count>>/' -e 's/^      containers:/      nodeName: <<node>>\\n&/' api.yaml"
  - kubectl apply -f api.yaml
also:
# Bind each Pod, as the scheduler does.
- moves:
  - &scale kubectl scale deployment api --replicas=<<count>>
  - {sleep: 1s}
  - >-
    for pod in $(kubectl get pods -o jsonpath='{.items[*].metadata.name}'); do
    echo '{"apiVersion":"v1","kind":"Binding","metadata":{"name":"'$pod'"},"target":{"kind":"Node","name":"<<node>>"}}'
    | kubectl create --raw /api/v1/namespaces/default/pods/$pod/binding -f -; done
refused:
- {keep: 1, moves: [*scale, {fault: resume, member: kube-scheduler}, {sleep: 1s}]}
# A node selector does not assign a Pod. It only limits the choice of the scheduler.
- goal: 2
  moves:
  - *scale
  - "kubectl patch deployment api -p 'spec: {template: {spec: {nodeSelector: {kubernetes.io/hostname: <<node>>}}}}'"
recap:
  points:
  - en: Components do not call each other. Each watches kube-apiserver, and responds to a change with a write of its own.
    ko: 컴포넌트는 서로를 호출하지 않습니다. 각자 kube-apiserver를 워치하다가 변경을 보면 자신의 쓰기로 반응합니다.
    ja: コンポーネントは互いを呼び出しません。それぞれがkube-apiserverをWatchし、変更に自分の書き込みで応じます。
  - en: A Deployment leads to a ReplicaSet, to Pods, to their `nodeName`, and to the kubelet's status. The first missing write shows where to look.
    ko: 디플로이먼트, 레플리카셋, 파드, `nodeName`, kubelet의 상태 보고 순으로 이어집니다. 처음 빠진 쓰기를 찾으면 어디를 살펴볼지 알 수 있습니다.
    ja: Deployment、ReplicaSet、Pod、`nodeName`、kubeletの状態報告の順に続きます。最初に欠けている書き込みから、調べる場所が分かります。
  - en: Setting `nodeName` yourself bypasses the scheduler and its checks, so keep it for emergencies.
    ko: "`nodeName` 필드를 직접 설정하면 스케줄러와 그 검사를 건너뛰므로 비상시에만 쓰세요."
    ja: "`nodeName`を自分で設定するとスケジューラーとその検査を通らないため、緊急時だけにしてください。"
  commands:
  - kubectl get deployments,replicasets,pods
  - kubectl get pods -o wide --watch
  - kubectl describe pod NAME
