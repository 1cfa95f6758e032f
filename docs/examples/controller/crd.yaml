apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: greetings.example.com
spec:
  group: example.com
  names:
    kind: Greeting
    plural: greetings
  scope: Namespaced
  versions:
    - name: v1
      served: true
      storage: true
      subresources:
        status: {}
      additionalPrinterColumns:
        - { name: Message, type: string, jsonPath: .spec.message }
        - { name: Generation, type: integer, jsonPath: .metadata.generation }
        - { name: Observed, type: integer, jsonPath: .status.observedGeneration }
      schema:
        openAPIV3Schema:
          type: object
          required: [spec]
          properties:
            spec:
              type: object
              required: [message]
              properties:
                message: { type: string }
            status:
              type: object
              properties:
                observedGeneration: { type: integer, format: int64 }
