apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
- resources: [secrets]
  providers:
  - aescbc: {keys: [{name: key2, secret: bWFya2VyLW9mLWtleTIgICAgICAgICAgICAgICAgICA=},{name: key1, secret: bWFya2VyLW9mLWtleTEgICAgICAgICAgICAgICAgICA=}]}
  - identity: {}
