# The objects of releases.sh. Each document starts with the first and the last minor release that gets it.
--- # 20 99
{apiVersion: v1, kind: Namespace, metadata: {name: shop}}
--- # 20 99
{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, namespace: shop}, data: {mode: fast}}
--- # 20 99
{apiVersion: v1, kind: Secret, metadata: {name: db, namespace: shop}, stringData: {password: made-up}}
--- # 20 99
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: shop}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: "nginx:1.27", ports: [{name: http, containerPort: 80}]}]}
--- # 20 99
{apiVersion: v1, kind: Service, metadata: {name: web, namespace: shop}, spec: {selector: {app: web}, ports: [{name: http, port: 80}]}}
--- # 20 99
{apiVersion: v1, kind: Service, metadata: {name: legacy, namespace: shop}, spec: {type: NodePort, ports: [{port: 5432}]}}
--- # 20 99
{apiVersion: v1, kind: Service, metadata: {name: headless, namespace: shop}, spec: {clusterIP: None}}
--- # 20 99
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data, namespace: shop}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, dataSource: {kind: PersistentVolumeClaim, name: seed}}
--- # 20 99
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny, namespace: shop}, spec: {podSelector: {}}}
--- # 20 20
apiVersion: discovery.k8s.io/v1beta1
kind: EndpointSlice
metadata: {name: legacy-1, namespace: shop, labels: {kubernetes.io/service-name: legacy}}
addressType: IPv4
ports: [{port: 5432}]
endpoints:
- {addresses: [192.0.2.1], topology: {kubernetes.io/hostname: db1, topology.kubernetes.io/zone: a, rack: r1}}
- {addresses: [192.0.2.2], topology: {topology.kubernetes.io/zone: b}}
--- # 21 99
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: legacy-1, namespace: shop, labels: {kubernetes.io/service-name: legacy}}
addressType: IPv4
ports: [{port: 5432}]
endpoints: [{addresses: [192.0.2.1], nodeName: db1, zone: a}]
--- # 20 99
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: edge}
spec: {controller: example.com/edge, parameters: {apiGroup: example.com, kind: Widget, name: edge}}
--- # 20 99
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: web, namespace: shop}
spec:
  ingressClassName: edge
  defaultBackend: {service: {name: web, port: {number: 80}}}
  tls: [{hosts: [shop.example.com], secretName: tls}]
  rules:
  - host: shop.example.com
    http:
      paths:
      - {path: /, pathType: Prefix, backend: {service: {name: web, port: {name: http}}}}
      - {path: /icons, pathType: ImplementationSpecific, backend: {resource: {apiGroup: example.com, kind: Widget, name: blue}}}
  - host: empty.example.com
--- # 20 20
apiVersion: batch/v1beta1
kind: CronJob
metadata: {name: report, namespace: shop}
spec: {schedule: 0 0 29 2 *, jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: busybox}]}}}}}
--- # 21 99
apiVersion: batch/v1
kind: CronJob
metadata: {name: report, namespace: shop}
spec: {schedule: 0 0 29 2 *, jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: busybox}]}}}}}
--- # 20 24
{apiVersion: policy/v1beta1, kind: PodDisruptionBudget, metadata: {name: web, namespace: shop}, spec: {minAvailable: 50%, selector: {matchLabels: {app: web}}}}
--- # 20 24
{apiVersion: policy/v1beta1, kind: PodDisruptionBudget, metadata: {name: no-pods, namespace: shop}, spec: {maxUnavailable: 1, selector: {}}}
--- # 21 99
{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: all-pods, namespace: shop}, spec: {maxUnavailable: 1, selector: {}}}
--- # 20 24
apiVersion: policy/v1beta1
kind: PodSecurityPolicy
metadata: {name: restricted}
spec: {seLinux: {rule: RunAsAny}, runAsUser: {rule: MustRunAsNonRoot}, fsGroup: {rule: RunAsAny}, supplementalGroups: {rule: RunAsAny}}
--- # 20 22
apiVersion: autoscaling/v2beta2
kind: HorizontalPodAutoscaler
metadata: {name: web, namespace: shop}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
  maxReplicas: 5
  metrics: [{type: Resource, resource: {name: memory, target: {type: AverageValue, averageValue: 100Mi}}}]
  behavior: {scaleDown: {stabilizationWindowSeconds: 60}}
--- # 23 99
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web, namespace: shop}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
  maxReplicas: 5
  metrics: [{type: Resource, resource: {name: memory, target: {type: AverageValue, averageValue: 100Mi}}}]
  behavior: {scaleDown: {stabilizationWindowSeconds: 60}}
--- # 20 99
{apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: sandbox}, handler: runsc, overhead: {podFixed: {cpu: 250m}}}
--- # 20 99
{apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: disk.example.com}, spec: {}}
--- # 20 99
apiVersion: storage.k8s.io/v1
kind: VolumeAttachment
metadata: {name: data}
spec: {attacher: disk.example.com, nodeName: db1, source: {persistentVolumeName: data}}
--- # 21 26
{apiVersion: storage.k8s.io/v1beta1, kind: CSIStorageCapacity, metadata: {name: a, namespace: shop}, storageClassName: fast, capacity: 1Ti}
--- # 20 99
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: gadgets}
webhooks:
- name: gadgets.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  clientConfig: {service: {namespace: shop, name: web}}
  rules: [{apiGroups: [example.com], apiVersions: [v1], operations: [CREATE], resources: [gadgets]}]
--- # 20 99
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: gadgets}
webhooks:
- name: gadgets.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  clientConfig: {url: "https://gadgets.example.com"}
  rules: [{apiGroups: [example.com], apiVersions: [v1], operations: [CREATE], resources: [gadgets]}]
--- # 20 99
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: {name: clerk}
spec: {request: REQUEST, signerName: example.com/shop, usages: [client auth]}
--- # 20 99
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: clerk, namespace: shop}, spec: {holderIdentity: clerk-1}}
--- # 20 25
apiVersion: flowcontrol.apiserver.k8s.io/v1beta1
kind: PriorityLevelConfiguration
metadata: {name: shop}
spec: {type: Limited, limited: {assuredConcurrencyShares: 7, limitResponse: {type: Queue, queuing: {queues: 16}}}}
--- # 29 99
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: PriorityLevelConfiguration
metadata: {name: shop}
spec: {type: Limited, limited: {nominalConcurrencyShares: 7, limitResponse: {type: Reject}}}
--- # 20 25
apiVersion: flowcontrol.apiserver.k8s.io/v1beta1
kind: FlowSchema
metadata: {name: shop}
spec:
  priorityLevelConfiguration: {name: shop}
  rules: [{subjects: [{kind: User, user: {name: clerk}}], nonResourceRules: [{verbs: [get], nonResourceURLs: ["*"]}]}]
--- # 29 99
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata: {name: shop}
spec:
  priorityLevelConfiguration: {name: shop}
  rules: [{subjects: [{kind: User, user: {name: clerk}}], nonResourceRules: [{verbs: [get], nonResourceURLs: ["*"]}]}]
--- # 20 99
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: widgets, kind: Widget}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {size: {type: integer}}}}}]
--- # 20 99
{apiVersion: example.com/v1, kind: Widget, metadata: {name: blue, namespace: shop}, size: 3}
--- # 29 29
apiVersion: admissionregistration.k8s.io/v1beta1
kind: ValidatingAdmissionPolicy
metadata: {name: sizes}
spec:
  matchConstraints: {resourceRules: [{apiGroups: [example.com], apiVersions: [v1], operations: [CREATE], resources: [widgets]}]}
  validations: [{expression: object.size < 10}]
--- # 29 29
apiVersion: admissionregistration.k8s.io/v1beta1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: sizes}
spec: {policyName: sizes, validationActions: [Deny], matchResources: {}}
--- # 30 99
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: sizes}
spec:
  matchConstraints: {resourceRules: [{apiGroups: [example.com], apiVersions: [v1], operations: [CREATE], resources: [widgets]}]}
  validations: [{expression: object.size < 10}]
--- # 30 99
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: sizes}
spec: {policyName: sizes, validationActions: [Deny], matchResources: {}}
--- # 33 33
{apiVersion: networking.k8s.io/v1, kind: ServiceCIDR, metadata: {name: more}, spec: {cidrs: [10.200.0.0/24]}}
--- # 31 33
{apiVersion: storage.k8s.io/v1beta1, kind: VolumeAttributesClass, metadata: {name: gold}, driverName: disk.example.com, parameters: {iops: "500"}}
--- # 33 33
{apiVersion: certificates.k8s.io/v1beta1, kind: ClusterTrustBundle, metadata: {name: shop}, spec: {trustBundle: "CERTIFICATE"}}
--- # 33 33
apiVersion: coordination.k8s.io/v1beta1
kind: LeaseCandidate
metadata: {name: clerk-1, namespace: shop}
spec: {leaseName: clerk, binaryVersion: 1.0.0, strategy: example.com/first}
--- # 32 33
{apiVersion: resource.k8s.io/v1beta1, kind: DeviceClass, metadata: {name: gpu}, spec: {selectors: [{cel: {expression: "true"}}]}}
--- # 32 33
apiVersion: resource.k8s.io/v1beta1
kind: ResourceClaim
metadata: {name: gpu, namespace: shop}
spec: {devices: {requests: [{name: one, deviceClassName: gpu}, {name: all, deviceClassName: gpu, allocationMode: All}]}}
--- # 32 33
apiVersion: resource.k8s.io/v1beta1
kind: ResourceClaimTemplate
metadata: {name: gpu, namespace: shop}
spec: {spec: {devices: {requests: [{name: two, deviceClassName: gpu, count: 2, selectors: [{cel: {expression: "true"}}]}]}}}
--- # 32 33
apiVersion: resource.k8s.io/v1beta1
kind: ResourceSlice
metadata: {name: gpus}
spec:
  driver: gpu.example.com
  allNodes: true
  pool: {name: shared, generation: 1, resourceSliceCount: 1}
  devices: [{name: gpu-0, basic: {attributes: {model: {string: large}}, capacity: {memory: {value: 16Gi}}}}]
--- # 34 99
{apiVersion: resource.k8s.io/v1, kind: DeviceClass, metadata: {name: gpu}, spec: {}}
--- # 34 99
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata: {name: gpu, namespace: shop}
spec: {devices: {requests: [{name: one, exactly: {deviceClassName: gpu}}]}}
--- # 34 99
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata: {name: gpu, namespace: shop}
spec: {spec: {devices: {requests: [{name: any, firstAvailable: [{name: one, deviceClassName: gpu}]}]}}}
--- # 34 99
apiVersion: resource.k8s.io/v1
kind: ResourceSlice
metadata: {name: gpus}
spec: {driver: gpu.example.com, allNodes: true, pool: {name: shared, generation: 1, resourceSliceCount: 1}, devices: [{name: gpu-0}]}
--- # 34 99
{apiVersion: storage.k8s.io/v1, kind: VolumeAttributesClass, metadata: {name: gold}, driverName: disk.example.com, parameters: {iops: "500"}}
