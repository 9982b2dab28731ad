# The kinds of OpenSaola (middleware.cn/v1) as far as they are documented: names, scopes and columns; what is free there is free here. They are the
# stand-in's own, because the operator and its CRDs are in no package registry.
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: middlewares.middleware.cn}
spec:
  group: middleware.cn
  scope: Namespaced
  names: {kind: Middleware, listKind: MiddlewareList, plural: middlewares, singular: middleware, shortNames: [mid]}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Type, type: string, jsonPath: ".metadata.labels.middleware\\.cn/component"}
    - {name: Baseline, type: string, jsonPath: ".spec.baseline"}
    - {name: Status, type: string, jsonPath: ".status.state"}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            properties:
              baseline: {type: string}
              operatorBaseline: {type: object, properties: {name: {type: string}, gvkName: {type: string}}}
              necessary: {type: object, x-kubernetes-preserve-unknown-fields: true}
              parameters: {type: object, x-kubernetes-preserve-unknown-fields: true}
              preActions: {type: array, items: {type: object, x-kubernetes-preserve-unknown-fields: true}}
              configurations: {type: array, items: {type: object, x-kubernetes-preserve-unknown-fields: true}}
          status: {type: object, x-kubernetes-preserve-unknown-fields: true}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: middlewareoperators.middleware.cn}
spec:
  group: middleware.cn
  scope: Namespaced
  names: {kind: MiddlewareOperator, listKind: MiddlewareOperatorList, plural: middlewareoperators, singular: middlewareoperator, shortNames: [mo]}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Baseline, type: string, jsonPath: ".spec.baseline"}
    - {name: Available, type: string, jsonPath: ".status.operatorAvailable"}
    - {name: Status, type: string, jsonPath: ".status.state"}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec: {type: object, x-kubernetes-preserve-unknown-fields: true}
          status: {type: object, x-kubernetes-preserve-unknown-fields: true}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: middlewareactions.middleware.cn}
spec:
  group: middleware.cn
  scope: Namespaced
  names: {kind: MiddlewareAction, listKind: MiddlewareActionList, plural: middlewareactions, singular: middlewareaction, shortNames: [ma]}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Baseline, type: string, jsonPath: ".spec.baseline"}
    - {name: Middleware, type: string, jsonPath: ".spec.middlewareName"}
    - {name: Status, type: string, jsonPath: ".status.state"}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            required: [baseline, middlewareName]
            properties: {baseline: {type: string}, middlewareName: {type: string}, necessary: {type: object, x-kubernetes-preserve-unknown-fields: true}}
          status: {type: object, x-kubernetes-preserve-unknown-fields: true}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: middlewarepackages.middleware.cn}
spec:
  group: middleware.cn
  scope: Cluster
  names: {kind: MiddlewarePackage, listKind: MiddlewarePackageList, plural: middlewarepackages, singular: middlewarepackage, shortNames: [mp]}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Version, type: string, jsonPath: ".spec.version"}
    - {name: Status, type: string, jsonPath: ".status.state"}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec: {type: object, x-kubernetes-preserve-unknown-fields: true}
          status: {type: object, x-kubernetes-preserve-unknown-fields: true}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: middlewarebaselines.middleware.cn}
spec:
  group: middleware.cn
  scope: Cluster
  names: {kind: MiddlewareBaseline, listKind: MiddlewareBaselineList, plural: middlewarebaselines, singular: middlewarebaseline, shortNames: [mb]}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Status, type: string, jsonPath: ".status.state"}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec: {type: object, x-kubernetes-preserve-unknown-fields: true}
          status: {type: object, x-kubernetes-preserve-unknown-fields: true}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: middlewareoperatorbaselines.middleware.cn}
spec:
  group: middleware.cn
  scope: Cluster
  names: {kind: MiddlewareOperatorBaseline, listKind: MiddlewareOperatorBaselineList, plural: middlewareoperatorbaselines, singular: middlewareoperatorbaseline, shortNames: [mob]}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Status, type: string, jsonPath: ".status.state"}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec: {type: object, x-kubernetes-preserve-unknown-fields: true}
          status: {type: object, x-kubernetes-preserve-unknown-fields: true}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: middlewareactionbaselines.middleware.cn}
spec:
  group: middleware.cn
  scope: Cluster
  names: {kind: MiddlewareActionBaseline, listKind: MiddlewareActionBaselineList, plural: middlewareactionbaselines, singular: middlewareactionbaseline, shortNames: [mab]}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Status, type: string, jsonPath: ".status.state"}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec: {type: object, x-kubernetes-preserve-unknown-fields: true}
          status: {type: object, x-kubernetes-preserve-unknown-fields: true}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: middlewareconfigurations.middleware.cn}
spec:
  group: middleware.cn
  scope: Cluster
  names: {kind: MiddlewareConfiguration, listKind: MiddlewareConfigurationList, plural: middlewareconfigurations, singular: middlewareconfiguration, shortNames: [mcf]}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Status, type: string, jsonPath: ".status.state"}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec: {type: object, x-kubernetes-preserve-unknown-fields: true}
          status: {type: object, x-kubernetes-preserve-unknown-fields: true}
