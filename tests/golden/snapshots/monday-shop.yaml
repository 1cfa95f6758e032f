apiVersion: v1
items:
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2027-01-04T04:57:06Z"
    generateName: db-
    generation: 1
    labels:
      app: db
      apps.kubernetes.io/pod-index: "0"
      controller-revision-hash: db-86d58c858
      statefulset.kubernetes.io/pod-name: db-0
    name: db-0
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: db
      uid: a1a18dad-a727-432c-a922-184b87d9a47e
    resourceVersion: "386"
    uid: c6dbd305-e4f3-4361-b370-b83521d20f20
  spec:
    containers:
    - image: postgres:17
      imagePullPolicy: IfNotPresent
      name: db
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-qgdz9
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: db-0
    imagePullSecrets:
    - name: registry
    nodeName: node-1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    subdomain: db
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-qgdz9
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-04T04:57:07Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2027-01-04T04:57:07Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2027-01-04T04:57:07Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2027-01-04T04:57:07Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2027-01-04T04:57:07Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: fakeRuntime://db-0_shop_c6dbd305-e4f3-4361-b370-b83521d20f20_0_db_0
      image: postgres:17
      imageID: postgres:17
      lastState: {}
      name: db
      ready: true
      resources: {}
      restartCount: 0
      state:
        running:
          startedAt: "2027-01-04T04:57:07Z"
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-qgdz9
        readOnly: true
        recursiveReadOnly: Disabled
    observedGeneration: 1
    phase: Running
    podIP: 192.168.192.168
    podIPs:
    - ip: 192.168.192.168
    qosClass: BestEffort
    resources: {}
    startTime: "2027-01-04T04:57:07Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"debug","namespace":"shop"},"spec":{"containers":[{"image":"busybox","name":"debug"}]}}
    creationTimestamp: "2027-01-04T04:57:07Z"
    generation: 1
    name: debug
    namespace: shop
    resourceVersion: "390"
    uid: 4d917aaf-b36b-4eaa-ad7c-733cebde9075
  spec:
    containers:
    - image: busybox
      imagePullPolicy: Always
      name: debug
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-92zx8
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    imagePullSecrets:
    - name: registry
    nodeName: node-1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-92zx8
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-04T04:57:07Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2027-01-04T04:57:07Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2027-01-04T04:57:07Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2027-01-04T04:57:07Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2027-01-04T04:57:07Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: fakeRuntime://debug_shop_4d917aaf-b36b-4eaa-ad7c-733cebde9075_0_debug_0
      image: busybox:latest
      imageID: busybox:latest
      lastState: {}
      name: debug
      ready: true
      resources: {}
      restartCount: 0
      state:
        running:
          startedAt: "2027-01-04T04:57:07Z"
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-92zx8
        readOnly: true
        recursiveReadOnly: Disabled
    observedGeneration: 1
    phase: Running
    podIP: 192.168.192.168
    podIPs:
    - ip: 192.168.192.168
    qosClass: BestEffort
    resources: {}
    startTime: "2027-01-04T04:57:07Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2027-01-04T04:57:06Z"
    finalizers:
    - batch.kubernetes.io/job-tracking
    generateName: import-
    generation: 1
    labels:
      batch.kubernetes.io/controller-uid: c47b6e30-3fed-4804-9ea5-1c5b05b1b4f6
      batch.kubernetes.io/job-name: import
      controller-uid: c47b6e30-3fed-4804-9ea5-1c5b05b1b4f6
      job-name: import
    name: import-mvm99
    namespace: shop
    ownerReferences:
    - apiVersion: batch/v1
      blockOwnerDeletion: true
      controller: true
      kind: Job
      name: import
      uid: c47b6e30-3fed-4804-9ea5-1c5b05b1b4f6
    resourceVersion: "377"
    uid: 4232e13b-ebab-4932-82e9-b2d73f01f11c
  spec:
    containers:
    - image: busybox
      imagePullPolicy: Always
      name: job
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-zd2sb
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    imagePullSecrets:
    - name: registry
    nodeName: node-1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Never
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-zd2sb
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-04T04:57:07Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2027-01-04T04:57:06Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2027-01-04T04:57:06Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2027-01-04T04:57:06Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2027-01-04T04:57:06Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: fakeRuntime://import-mvm99_shop_4232e13b-ebab-4932-82e9-b2d73f01f11c_0_job_0
      image: busybox:latest
      imageID: busybox:latest
      lastState: {}
      name: job
      ready: true
      resources: {}
      restartCount: 0
      state:
        running:
          startedAt: "2027-01-04T04:57:07Z"
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-zd2sb
        readOnly: true
        recursiveReadOnly: Disabled
    observedGeneration: 1
    phase: Running
    podIP: 192.168.192.168
    podIPs:
    - ip: 192.168.192.168
    qosClass: BestEffort
    resources: {}
    startTime: "2027-01-04T04:57:06Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2027-01-04T04:57:06Z"
    generateName: web-c4cd9f6b6-
    generation: 1
    labels:
      app: web
      pod-template-hash: c4cd9f6b6
    name: web-c4cd9f6b6-bp6n7
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: web-c4cd9f6b6
      uid: 5cfd0ef5-086f-4bcc-a22c-74d4e1f5038a
    resourceVersion: "369"
    uid: 71e46ac8-6e67-4a74-a720-c3ca6fb2ec92
  spec:
    containers:
    - image: nginx:1.27
      imagePullPolicy: IfNotPresent
      name: web
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-xjm5j
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: node-1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: web
    serviceAccountName: web
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-xjm5j
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-04T04:57:07Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2027-01-04T04:57:06Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2027-01-04T04:57:06Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2027-01-04T04:57:06Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2027-01-04T04:57:06Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: fakeRuntime://web-c4cd9f6b6-bp6n7_shop_71e46ac8-6e67-4a74-a720-c3ca6fb2ec92_0_web_0
      image: nginx:1.27
      imageID: nginx:1.27
      lastState: {}
      name: web
      ready: true
      resources: {}
      restartCount: 0
      state:
        running:
          startedAt: "2027-01-04T04:57:07Z"
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-xjm5j
        readOnly: true
        recursiveReadOnly: Disabled
    observedGeneration: 1
    phase: Running
    podIP: 192.168.192.168
    podIPs:
    - ip: 192.168.192.168
    qosClass: BestEffort
    resources: {}
    startTime: "2027-01-04T04:57:06Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2027-01-04T04:57:06Z"
    generateName: web-c4cd9f6b6-
    generation: 1
    labels:
      app: web
      pod-template-hash: c4cd9f6b6
    name: web-c4cd9f6b6-ctdsq
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: web-c4cd9f6b6
      uid: 5cfd0ef5-086f-4bcc-a22c-74d4e1f5038a
    resourceVersion: "373"
    uid: a6e3d477-1701-4975-914b-43556beca848
  spec:
    containers:
    - image: nginx:1.27
      imagePullPolicy: IfNotPresent
      name: web
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-t4p5m
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: node-1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: web
    serviceAccountName: web
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-t4p5m
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2027-01-04T04:57:07Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2027-01-04T04:57:06Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2027-01-04T04:57:06Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2027-01-04T04:57:06Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2027-01-04T04:57:06Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: fakeRuntime://web-c4cd9f6b6-ctdsq_shop_a6e3d477-1701-4975-914b-43556beca848_0_web_0
      image: nginx:1.27
      imageID: nginx:1.27
      lastState: {}
      name: web
      ready: true
      resources: {}
      restartCount: 0
      state:
        running:
          startedAt: "2027-01-04T04:57:07Z"
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-t4p5m
        readOnly: true
        recursiveReadOnly: Disabled
    observedGeneration: 1
    phase: Running
    podIP: 192.168.192.168
    podIPs:
    - ip: 192.168.192.168
    qosClass: BestEffort
    resources: {}
    startTime: "2027-01-04T04:57:06Z"
- apiVersion: v1
  kind: Service
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Service","metadata":{"annotations":{},"name":"db","namespace":"shop"},"spec":{"clusterIP":"None","ports":[{"port":5432}],"selector":{"app":"db"}}}
    creationTimestamp: "2027-01-04T04:57:06Z"
    name: db
    namespace: shop
    resourceVersion: "327"
    uid: 48bd0ec6-839b-4571-94ac-6e5bdb33e8ea
  spec:
    clusterIP: None
    clusterIPs:
    - None
    internalTrafficPolicy: Cluster
    ipFamilies:
    - IPv4
    ipFamilyPolicy: SingleStack
    ports:
    - port: 5432
      protocol: TCP
      targetPort: 5432
    selector:
      app: db
    sessionAffinity: None
    type: ClusterIP
  status:
    loadBalancer: {}
- apiVersion: v1
  kind: Service
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Service","metadata":{"annotations":{},"name":"fixed","namespace":"shop"},"spec":{"clusterIP":"10.96.0.50","ports":[{"port":5432}]}}
    creationTimestamp: "2027-01-04T04:57:06Z"
    name: fixed
    namespace: shop
    resourceVersion: "310"
    uid: f1192184-931f-478e-9a9f-79263c4e257d
  spec:
    clusterIP: 10.96.0.50
    clusterIPs:
    - 10.96.0.50
    internalTrafficPolicy: Cluster
    ipFamilies:
    - IPv4
    ipFamilyPolicy: SingleStack
    ports:
    - port: 5432
      protocol: TCP
      targetPort: 5432
    sessionAffinity: None
    type: ClusterIP
  status:
    loadBalancer: {}
- apiVersion: v1
  kind: Service
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Service","metadata":{"annotations":{},"name":"web","namespace":"shop"},"spec":{"ports":[{"name":"allocated","port":80},{"name":"chosen","nodePort":30443,"port":443}],"selector":{"app":"web"},"type":"NodePort"}}
    creationTimestamp: "2027-01-04T04:57:06Z"
    name: web
    namespace: shop
    resourceVersion: "307"
    uid: 3fe32295-1c3f-49fc-92ff-f2456731f4df
  spec:
    clusterIP: 10.108.126.175
    clusterIPs:
    - 10.108.126.175
    externalTrafficPolicy: Cluster
    internalTrafficPolicy: Cluster
    ipFamilies:
    - IPv4
    ipFamilyPolicy: SingleStack
    ports:
    - name: allocated
      nodePort: 31639
      port: 80
      protocol: TCP
      targetPort: 80
    - name: chosen
      nodePort: 30443
      port: 443
      protocol: TCP
      targetPort: 443
    selector:
      app: web
    sessionAffinity: None
    type: NodePort
  status:
    loadBalancer: {}
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      deployment.kubernetes.io/revision: "1"
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{},"name":"web","namespace":"shop"},"spec":{"replicas":2,"selector":{"matchLabels":{"app":"web"}},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"image":"nginx:1.27","name":"web"}],"serviceAccountName":"web"}}}}
    creationTimestamp: "2027-01-04T04:57:06Z"
    generation: 1
    name: web
    namespace: shop
    resourceVersion: "341"
    uid: 3cb23b33-ddb7-4392-ba39-599296da82c7
  spec:
    progressDeadlineSeconds: 600
    replicas: 2
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        app: web
    strategy:
      rollingUpdate:
        maxSurge: 25%
        maxUnavailable: 25%
      type: RollingUpdate
    template:
      metadata:
        labels:
          app: web
      spec:
        containers:
        - image: nginx:1.27
          imagePullPolicy: IfNotPresent
          name: web
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        serviceAccount: web
        serviceAccountName: web
        terminationGracePeriodSeconds: 30
  status:
    availableReplicas: 2
    conditions:
    - lastTransitionTime: "2027-01-04T04:57:06Z"
      lastUpdateTime: "2027-01-04T04:57:06Z"
      message: Deployment has minimum availability.
      reason: MinimumReplicasAvailable
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-04T04:57:06Z"
      lastUpdateTime: "2027-01-04T04:57:06Z"
      message: ReplicaSet "web-c4cd9f6b6" has successfully progressed.
      reason: NewReplicaSetAvailable
      status: "True"
      type: Progressing
    observedGeneration: 1
    readyReplicas: 2
    replicas: 2
    terminatingReplicas: 0
    updatedReplicas: 2
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    annotations:
      deployment.kubernetes.io/desired-replicas: "2"
      deployment.kubernetes.io/max-replicas: "3"
      deployment.kubernetes.io/revision: "1"
    creationTimestamp: "2027-01-04T04:57:06Z"
    generation: 1
    labels:
      app: web
      pod-template-hash: c4cd9f6b6
    name: web-c4cd9f6b6
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: Deployment
      name: web
      uid: 3cb23b33-ddb7-4392-ba39-599296da82c7
    resourceVersion: "335"
    uid: 5cfd0ef5-086f-4bcc-a22c-74d4e1f5038a
  spec:
    replicas: 2
    selector:
      matchLabels:
        app: web
        pod-template-hash: c4cd9f6b6
    template:
      metadata:
        labels:
          app: web
          pod-template-hash: c4cd9f6b6
      spec:
        containers:
        - image: nginx:1.27
          imagePullPolicy: IfNotPresent
          name: web
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        serviceAccount: web
        serviceAccountName: web
        terminationGracePeriodSeconds: 30
  status:
    availableReplicas: 2
    fullyLabeledReplicas: 2
    observedGeneration: 1
    readyReplicas: 2
    replicas: 2
    terminatingReplicas: 0
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"annotations":{},"name":"db","namespace":"shop"},"spec":{"selector":{"matchLabels":{"app":"db"}},"serviceName":"db","template":{"metadata":{"labels":{"app":"db"}},"spec":{"containers":[{"image":"postgres:17","name":"db"}]}}}}
    creationTimestamp: "2027-01-04T04:57:06Z"
    generation: 1
    name: db
    namespace: shop
    resourceVersion: "388"
    uid: a1a18dad-a727-432c-a922-184b87d9a47e
  spec:
    persistentVolumeClaimRetentionPolicy:
      whenDeleted: Retain
      whenScaled: Retain
    podManagementPolicy: OrderedReady
    replicas: 1
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        app: db
    serviceName: db
    template:
      metadata:
        labels:
          app: db
      spec:
        containers:
        - image: postgres:17
          imagePullPolicy: IfNotPresent
          name: db
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
    updateStrategy:
      rollingUpdate:
        maxUnavailable: 1
        partition: 0
      type: RollingUpdate
  status:
    availableReplicas: 1
    collisionCount: 0
    currentReplicas: 1
    currentRevision: db-86d58c858
    observedGeneration: 1
    readyReplicas: 1
    replicas: 1
    updateRevision: db-86d58c858
    updatedReplicas: 1
- apiVersion: batch/v1
  kind: Job
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{},"name":"import","namespace":"shop"},"spec":{"template":{"spec":{"containers":[{"image":"busybox","name":"job"}],"restartPolicy":"Never"}}}}
    creationTimestamp: "2027-01-04T04:57:06Z"
    generation: 1
    labels:
      batch.kubernetes.io/controller-uid: c47b6e30-3fed-4804-9ea5-1c5b05b1b4f6
      batch.kubernetes.io/job-name: import
      controller-uid: c47b6e30-3fed-4804-9ea5-1c5b05b1b4f6
      job-name: import
    name: import
    namespace: shop
    resourceVersion: "391"
    uid: c47b6e30-3fed-4804-9ea5-1c5b05b1b4f6
  spec:
    backoffLimit: 6
    completionMode: NonIndexed
    completions: 1
    manualSelector: false
    parallelism: 1
    podReplacementPolicy: TerminatingOrFailed
    selector:
      matchLabels:
        batch.kubernetes.io/controller-uid: c47b6e30-3fed-4804-9ea5-1c5b05b1b4f6
    suspend: false
    template:
      metadata:
        labels:
          batch.kubernetes.io/controller-uid: c47b6e30-3fed-4804-9ea5-1c5b05b1b4f6
          batch.kubernetes.io/job-name: import
          controller-uid: c47b6e30-3fed-4804-9ea5-1c5b05b1b4f6
          job-name: import
      spec:
        containers:
        - image: busybox
          imagePullPolicy: Always
          name: job
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        restartPolicy: Never
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
  status:
    active: 1
    ready: 1
    startTime: "2027-01-04T04:57:06Z"
    terminating: 0
    uncountedTerminatedPods: {}
- apiVersion: batch/v1
  kind: Job
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"batch/v1","kind":"Job","metadata":{"annotations":{},"name":"migrated","namespace":"shop"},"spec":{"completions":0,"template":{"spec":{"containers":[{"image":"busybox","name":"job"}],"restartPolicy":"Never"}}}}
    creationTimestamp: "2027-01-04T04:57:06Z"
    generation: 1
    labels:
      batch.kubernetes.io/controller-uid: 0c71d506-5be5-47a5-a0db-b52c5a071831
      batch.kubernetes.io/job-name: migrated
      controller-uid: 0c71d506-5be5-47a5-a0db-b52c5a071831
      job-name: migrated
    name: migrated
    namespace: shop
    resourceVersion: "353"
    uid: 0c71d506-5be5-47a5-a0db-b52c5a071831
  spec:
    backoffLimit: 6
    completionMode: NonIndexed
    completions: 0
    manualSelector: false
    parallelism: 1
    podReplacementPolicy: TerminatingOrFailed
    selector:
      matchLabels:
        batch.kubernetes.io/controller-uid: 0c71d506-5be5-47a5-a0db-b52c5a071831
    suspend: false
    template:
      metadata:
        labels:
          batch.kubernetes.io/controller-uid: 0c71d506-5be5-47a5-a0db-b52c5a071831
          batch.kubernetes.io/job-name: migrated
          controller-uid: 0c71d506-5be5-47a5-a0db-b52c5a071831
          job-name: migrated
      spec:
        containers:
        - image: busybox
          imagePullPolicy: Always
          name: job
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        restartPolicy: Never
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
  status:
    completionTime: "2027-01-04T04:57:06Z"
    conditions:
    - lastProbeTime: "2027-01-04T04:57:06Z"
      lastTransitionTime: "2027-01-04T04:57:06Z"
      message: Reached expected number of succeeded pods
      reason: CompletionsReached
      status: "True"
      type: SuccessCriteriaMet
    - lastProbeTime: "2027-01-04T04:57:07Z"
      lastTransitionTime: "2027-01-04T04:57:07Z"
      message: Reached expected number of succeeded pods
      reason: CompletionsReached
      status: "True"
      type: Complete
    ready: 0
    startTime: "2027-01-04T04:57:06Z"
    terminating: 0
    uncountedTerminatedPods: {}
- apiVersion: v1
  data:
    password: Z2VuZXJhdGVk
  kind: Secret
  metadata:
    creationTimestamp: "2027-01-04T04:57:11Z"
    name: blue
    namespace: shop
    ownerReferences:
    - apiVersion: example.com/v1
      controller: true
      kind: Widget
      name: blue
      uid: 509c29c6-a892-4619-a554-0c852818c5ca
    resourceVersion: "396"
    uid: 4c7c0263-b374-40b1-9085-c94d74c17201
  type: Opaque
- apiVersion: v1
  data:
    password: bWFya2VyLW9mLXRoZS1wYXNzd29yZA==
  kind: Secret
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Secret","metadata":{"annotations":{},"name":"db","namespace":"shop"},"stringData":{"password":"marker-of-the-password"}}
    creationTimestamp: "2027-01-04T04:57:06Z"
    name: db
    namespace: shop
    resourceVersion: "298"
    uid: 13228ae2-8c5f-4b64-a77b-59d29d168be7
  type: Opaque
- apiVersion: v1
  data:
    ca.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSURkakNDQWw2Z0F3SUJBZ0lJR3JXWmxtWXZXaG93RFFZSktvWklodmNOQVFFTEJRQXdKVEVqTUNFR0ExVUUKQXd3YU1Ua3lMakUyT0M0d0xqRXdMV05oUURFM09Ua3dNemcyTURJd0hoY05NamN3TVRBME1ETTFOalF5V2hjTgpNamd3TVRBME1ETTFOalF5V2pBaU1TQXdIZ1lEVlFRRERCY3hPVEl1TVRZNExqQXVNVEJBTVRjNU9UQXpPRFl3Ck1qQ0NBU0l3RFFZSktvWklodmNOQVFFQkJRQURnZ0VQQURDQ0FRb0NnZ0VCQUxYR09qRCsvbDI1ZmZmTkY4OFoKckZoS0JuZmZUVFVLemNBK1o1SXB4QjgzMnR6RVFFTVRSYmd4bnRHWFNGL0JqYlFaU0pqakszTTI0MEJ2UWFFUgpCNWI4cVA3UmkxUFFWTEVIRytzOWJRaXNlNTgyUmVuTGV1a2t0TTk4ai8zU1JONXl2MkJtKzFZTmRDTUE3eU5VClFtOFRncnl5QVYvN2xqNGlkY1I4MitPWGwyV2VjakF2d2pyV1dud3dmMkhhZnMxS0t5WkUvSkk3WjV1dys2ZysKMHN3YW41Y2owa0RrcEFYQ1c5TmRQamtqZ04rellmV3FEeWdCUnpXTEdFd3hJL0gwdGJCbkdYSFNqeDlObVkwZwpMS3ZKK2d6T0lyUjFjTmo2MWpKakI3TndjNUNHaXJUN1dzUFpJK3A2QnBQWjlBdWIxN2x3cDlDWGM2SjFIK1BMCm1xOENBd0VBQWFPQnJEQ0JxVEFPQmdOVkhROEJBZjhFQkFNQ0JhQXdFd1lEVlIwbEJBd3dDZ1lJS3dZQkJRVUgKQXdFd0RBWURWUjBUQVFIL0JBSXdBREFmQmdOVkhTTUVHREFXZ0JUN1pJQWtlemZONXJoOGVEbmFMQ2F4L3Y0dApWakJUQmdOVkhSRUVUREJLZ2hacmRXSmxjbTVsZEdWekxtUmxabUYxYkhRdWMzWmpnaEpyZFdKbGNtNWxkR1Z6CkxtUmxabUYxYkhTQ0NtdDFZbVZ5Ym1WMFpYT0hCTUNvQUFxSEJBcGdBQUdIQkg4QUFBRXdEUVlKS29aSWh2Y04KQVFFTEJRQURnZ0VCQUFiQ01tTTV2VEZrbm11dnM5MDZwVi8rQ00vNDRqSjN3NDJYY1RlQ2piUWdzMkR0clFkMApGaEtEM1pSN1ZFOUpwblJOVlRVaGxDQzhkckhqQ084by96OXpuME80U2xUaEhJbWxzV3pEbW1TWEtjbXB6ZGJLClR3TTd4QldUYTlNck4wUmQxTHpTVWNrRlN1ZW1la0pQQ2VQVmp2NVNOU0xmNzN5WnBZemJ4a25lRkQzTzJKaVgKT25NVkRiaE1EclpoNmpYUm9ZcXJtdlNiRUdaaGJwTDAySEFlS0NIaGdwcG5yOGlFYTVzMHJ1L29lN2hPelhmWAo3LzlEMC9nREJ1TC9jK291ejgrTWJJc0FqRzAyZVpCWG5yby9WT25rUFloenBZeldMMm1UeWNKc3VjSnVGTHZsCnRYS0hRWVBoUFllZCsyajBhUkhINGNadHBDNnV3VThZYnVnPQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCi0tLS0tQkVHSU4gQ0VSVElGSUNBVEUtLS0tLQpNSUlERGpDQ0FmYWdBd0lCQWdJSU5uWXdwRE56cTJRd0RRWUpLb1pJaHZjTkFRRUxCUUF3SlRFak1DRUdBMVVFCkF3d2FNVGt5TGpFMk9DNHdMakV3TFdOaFFERTNPVGt3TXpnMk1ESXdIaGNOTWpjd01UQTBNRE0xTmpReVdoY04KTWpnd01UQTBNRE0xTmpReVdqQWxNU013SVFZRFZRUUREQm94T1RJdU1UWTRMakF1TVRBdFkyRkFNVGM1T1RBegpPRFl3TWpDQ0FTSXdEUVlKS29aSWh2Y05BUUVCQlFBRGdnRVBBRENDQVFvQ2dnRUJBT09MQjQ5OG8zTFJ3RkNFCkJSeEgyRU5UZ0tUSlVtZzJpMWlPcmRtelA3Qlc4R0M2b216MC96TkNRczVMOVUyZzNXcXhvVXdKeThpcHZsTGYKVjYvZFFVNDR1c0R3cysyWHltRDhBeENKcWE0OWpEb2VSZjVoUGhSQStZSERrQjE1MGtmaEZMdG4xNVhEeTFuSgplUmJSRXlaTUFpcVRDN1oxWjNFTjQ2YnpVajJtUXpSd2xBYmZZNWdLTGZ4NEtEWFh0YUluS1NPajhvV0lUMGY4ClJlNEh0RDNQNU9SZ0NEdjZCeC9tWUNCV2hQUllMaFIzUkF3aEl3YjhwZlZyTjJ2b0dJRkxqT3dpWXJ0QUcrK3YKZUhsQ0VGMmlzTWVwQklvOVI1cHYrNDJkOTJZRWxnQzNjajQxNE9IVWNpamttVE5SZDZNWi9TUEwvL09xdHJTTgo2bjlSU1NrQ0F3RUFBYU5DTUVBd0RnWURWUjBQQVFIL0JBUURBZ0trTUE4R0ExVWRFd0VCL3dRRk1BTUJBZjh3CkhRWURWUjBPQkJZRUZQdGtnQ1I3TjgzbXVIeDRPZG9zSnJIKy9pMVdNQTBHQ1NxR1NJYjNEUUVCQ3dVQUE0SUIKQVFDZHNNVW9ncHdYWEQrd3UxQjJGekE3SUhqNmMxSDMxZ1B1Z3RnYXZ0VTYxd3hDYjcrZUh5T3JaOVFmcEtqMApNZ2djVHpuWlB1M0tNd0JDU2FFc29vSFRLbG5GZFh0bXUxRGFURDhpOGJPZWEyUmNkakljbklaYVUzNHkzNzZ5CkxmU3VIZ3VEcUJBVGQvTzJWdUUxOHFmN09WVFdMc01oZTlueUFjdU8vL0IrWGx4RTRqTU9DdnMzWnhYMzFQZnkKWDY3U0h1akZPaUFNWUk3TW9sL1NKMEJFbUJSeHBhSTVDQVZtZElUWWpuVzMxMzNVLytDYXRnZWVhU05qR3VhTApmZVRsOGllYWdUaWRuR1pUNTBlQTlUWll1bFNhWmxrS3hjRmFySWFNVFFGVGF3b0MwWGJ0eDBMT25FNGZmV21XCkhudHB3S1ZlclAzZmRIVFhvM2U0Y281aQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
    namespace: c2hvcA==
    token: ZXlKaGJHY2lPaUpTVXpJMU5pSXNJbXRwWkNJNklucFVWRzQ1VUhSSGRHWkpRbE5CZGxkb2RWTnJXbWwzWkU5MU0xRTRhbkpIU0VZeWVIQkxYMlJ6WjBraWZRLmV5SnBjM01pT2lKcmRXSmxjbTVsZEdWekwzTmxjblpwWTJWaFkyTnZkVzUwSWl3aWEzVmlaWEp1WlhSbGN5NXBieTl6WlhKMmFXTmxZV05qYjNWdWRDOXVZVzFsYzNCaFkyVWlPaUp6YUc5d0lpd2lhM1ZpWlhKdVpYUmxjeTVwYnk5elpYSjJhV05sWVdOamIzVnVkQzl6WldOeVpYUXVibUZ0WlNJNkluZGxZaTEwYjJ0bGJpSXNJbXQxWW1WeWJtVjBaWE11YVc4dmMyVnlkbWxqWldGalkyOTFiblF2YzJWeWRtbGpaUzFoWTJOdmRXNTBMbTVoYldVaU9pSjNaV0lpTENKcmRXSmxjbTVsZEdWekxtbHZMM05sY25acFkyVmhZMk52ZFc1MEwzTmxjblpwWTJVdFlXTmpiM1Z1ZEM1MWFXUWlPaUl4TXpCbU5UZzBNaTFqWVdFd0xUUXlaV0V0T1dZNE15MWxPRGc1TkRRNVkyVmxNamtpTENKemRXSWlPaUp6ZVhOMFpXMDZjMlZ5ZG1salpXRmpZMjkxYm5RNmMyaHZjRHAzWldJaWZRLnI2WEVXeTRnSjl3cmVUWW5rVkdkZkxpMFNrcG41VTJ3UFNNUDlUVXl2Slp4Ujc2bnlUcE5HbGFMMnZkLWQ4N0lDSk9teU5rRndtWHF1X1ExdVlxX2U5cjU3RVdqcE1lQlpaNm5BYnM4UVc1UHpZM2JrTWxkXzczN3FreTc3OTZpWUlmNnZaS1FJQ1NiMmVqR0lIMzFBTjVIZkMwb3E1ckV6b1hVMWlaZzh1NmdzUWJIejBKbldXOElCZWZ5MWpJbmVjNzV5bzNSc2p2R1RRdUQyTWZON1YxVUhZSi1FNnJLS2NvZFQzY241Q044VHVwdFpNczUtMGdma3NmNUxKRk5pT1hrdElicVM0Y1dIS1NiVlJrSDRIUEhMUTZFajdJeVYtSXBGcm9obGx5bkhsSjFfbFlDOXFPdndkdEhQUkx6Q1RtSFE1UzBsYmgtZENKWkRpV1FSQQ==
  kind: Secret
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Secret","metadata":{"annotations":{"kubernetes.io/service-account.name":"web"},"name":"web-token","namespace":"shop"},"type":"kubernetes.io/service-account-token"}
      kubernetes.io/service-account.name: web
      kubernetes.io/service-account.uid: 130f5842-caa0-42ea-9f83-e889449cee29
    creationTimestamp: "2027-01-04T04:57:06Z"
    name: web-token
    namespace: shop
    resourceVersion: "299"
    uid: 3e8f92ce-c114-40fa-8628-e930c70aeadc
  type: kubernetes.io/service-account-token
- apiVersion: example.com/v1
  kind: Widget
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"example.com/v1beta1","kind":"Widget","metadata":{"annotations":{},"name":"blue","namespace":"shop"},"spec":{"size":3},"status":{"note":"a field like any other"}}
    creationTimestamp: "2027-01-04T04:57:07Z"
    generation: 1
    name: blue
    namespace: shop
    resourceVersion: "368"
    uid: 509c29c6-a892-4619-a554-0c852818c5ca
  spec:
    size: 3
  status:
    note: a field like any other
kind: List
metadata:
  resourceVersion: ""
