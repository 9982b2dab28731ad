# ledger/zk-ledger: a Middleware of the platform, which becomes a ZookeeperCluster, which becomes a StatefulSet of three members of 3.7.2.
apiVersion: v1
kind: Namespace
metadata: {name: ledger}
---
apiVersion: middleware.cn/v1
kind: Middleware
metadata:
  name: zk-ledger
  namespace: ledger
  labels:
    middleware.cn/component: ZooKeeper
    middleware.cn/packagename: zookeeper-1.3.1-0.1.0
    middleware.cn/packageversion: 1.3.1-0.1.0
    middleware.cn/definition: zookeeper-cluster
spec:
  baseline: zookeeper-cluster
  operatorBaseline: {name: zookeeper-operator-standard, gvkName: v1beta1}
  necessary:
    repository: saola.local/middleware
    version: 3.7.2
    resource:
      zookeeper:
        replicas: 3
        requests: {cpu: 20m, memory: 96Mi}
        limits: {cpu: "1", memory: 384Mi}
        volume: {size: 1Gi, storageClass: standard}
  parameters:
    config: {initLimit: 10, syncLimit: 5}
    pod:
      terminationGracePeriodSeconds: 20
      env: [{name: ZK_SERVER_HEAP, value: "96"}]
    # The operator allows only exec probes, and its readiness probe is what gives a member its vote. So they run seldom, and never overlap.
    probes:
      readinessProbe: {initialDelaySeconds: 3, periodSeconds: 15, timeoutSeconds: 14, failureThreshold: 3, successThreshold: 1}
      livenessProbe: {initialDelaySeconds: 600, periodSeconds: 600, timeoutSeconds: 10, failureThreshold: 3}
