# Stackable's ZookeeperCluster, written by hand from its documented schema: its operator is in no package registry, so nothing here acts on it.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: zookeeperclusters.zookeeper.stackable.tech}
spec:
  group: zookeeper.stackable.tech
  scope: Namespaced
  names: {kind: ZookeeperCluster, listKind: ZookeeperClusterList, plural: zookeeperclusters, singular: zookeepercluster, shortNames: [zk]}
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources: {status: {}}
    schema:
      openAPIV3Schema:
        type: object
        required: [spec]
        properties:
          spec:
            type: object
            required: [image, servers]
            properties:
              image:
                type: object
                properties:
                  productVersion: {type: string}
                  custom: {type: string, nullable: true}
                  repo: {type: string, nullable: true}
                  stackableVersion: {type: string, nullable: true}
                  pullPolicy: {type: string, enum: [IfNotPresent, Always, Never], default: Always}
                  pullSecrets: {type: array, nullable: true, items: {type: object, properties: {name: {type: string}}}}
              clusterConfig:
                type: object
                default: {tls: {serverSecretClass: tls, quorumSecretClass: tls}}
                properties:
                  tls:
                    type: object
                    nullable: true
                    default: {serverSecretClass: tls, quorumSecretClass: tls}
                    properties:
                      serverSecretClass: {type: string, nullable: true, default: tls} # null: plain text on 2181
                      quorumSecretClass: {type: string, default: tls}
                  authentication: {type: array, default: [], items: {type: object, properties: {authenticationClass: {type: string}}}}
                  vectorAggregatorConfigMapName: {type: string, nullable: true}
              clusterOperation:
                type: object
                default: {reconciliationPaused: false, stopped: false}
                properties:
                  reconciliationPaused: {type: boolean, default: false}
                  stopped: {type: boolean, default: false}
              objectOverrides: {type: array, items: {type: object, x-kubernetes-preserve-unknown-fields: true}}
              servers:
                type: object
                required: [roleGroups]
                properties:
                  roleConfig:
                    type: object
                    properties:
                      listenerClass: {type: string, default: cluster-internal}
                      podDisruptionBudget:
                        type: object
                        properties: {enabled: {type: boolean, default: true}, maxUnavailable: {type: integer, nullable: true, minimum: 0}}
                  config: {type: object, x-kubernetes-preserve-unknown-fields: true}
                  configOverrides: {type: object, additionalProperties: {type: object, additionalProperties: {type: string}}}
                  envOverrides: {type: object, additionalProperties: {type: string}}
                  jvmArgumentOverrides: {type: object, x-kubernetes-preserve-unknown-fields: true}
                  podOverrides: {type: object, x-kubernetes-preserve-unknown-fields: true}
                  roleGroups:
                    type: object
                    additionalProperties:
                      type: object
                      properties:
                        replicas: {type: integer, nullable: true, minimum: 0, maximum: 65535} # null: an autoscaler's
                        config:
                          type: object
                          x-kubernetes-preserve-unknown-fields: true # affinity, logging, gracefulShutdownTimeout
                          properties:
                            initLimit: {type: integer, nullable: true, minimum: 0}
                            syncLimit: {type: integer, nullable: true, minimum: 0}
                            tickTime: {type: integer, nullable: true, minimum: 0}
                            myidOffset: {type: integer, nullable: true, minimum: 0}
                            resources: {type: object, x-kubernetes-preserve-unknown-fields: true}
                        configOverrides: {type: object, additionalProperties: {type: object, additionalProperties: {type: string}}}
                        envOverrides: {type: object, additionalProperties: {type: string}}
                        jvmArgumentOverrides: {type: object, x-kubernetes-preserve-unknown-fields: true}
                        podOverrides: {type: object, x-kubernetes-preserve-unknown-fields: true}
          status:
            type: object
            properties:
              discoveryHash: {type: string, nullable: true}
              conditions:
                type: array
                items:
                  type: object
                  required: [type, status]
                  properties:
                    type: {type: string, enum: [Available, Degraded, Progressing, ReconciliationPaused, Stopped]}
                    status: {type: string, enum: ["True", "False", Unknown]}
                    message: {type: string, nullable: true}
                    reason: {type: string, nullable: true}
                    lastTransitionTime: {type: string, format: date-time, nullable: true}
                    lastUpdateTime: {type: string, format: date-time, nullable: true}
---
# Its ZookeeperZnode: a part of an ensemble's tree for one program.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: zookeeperznodes.zookeeper.stackable.tech}
spec:
  group: zookeeper.stackable.tech
  scope: Namespaced
  names: {kind: ZookeeperZnode, listKind: ZookeeperZnodeList, plural: zookeeperznodes, singular: zookeeperznode, shortNames: [zno, znode]}
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources: {status: {}}
    schema:
      openAPIV3Schema:
        type: object
        required: [spec]
        properties:
          spec:
            type: object
            properties:
              clusterRef: {type: object, properties: {name: {type: string, nullable: true}, namespace: {type: string, nullable: true}}}
          status: {type: object, nullable: true, properties: {znodePath: {type: string, nullable: true}}}
