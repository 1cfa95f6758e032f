apiVersion: v1
data:
  password: dGhpcmQ=
kind: Secret
metadata:
  creationTimestamp: "2026-12-26T04:44:18Z"
  managedFields:
  - apiVersion: v1
    fieldsType: FieldsV1
    fieldsV1:
      f:data:
        .: {}
        f:password: {}
      f:type: {}
    manager: kubectl-create
    operation: Update
    time: "2026-12-26T04:44:18Z"
  name: encrypted
  namespace: shop
  resourceVersion: "246"
  uid: 4e5ce624-a796-4537-ba47-cb3e0eb85a3e
type: Opaque
