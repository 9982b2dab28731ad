# events/zk-events: a ZookeeperCluster of the pravega operator, three members of 3.9.7 with volumes that stay when it is deleted.
apiVersion: v1
kind: Namespace
metadata: {name: events}
---
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: zk-events, namespace: events, labels: {team: platform}}
spec:
  replicas: 3
  image: {repository: docker.io/local/pravega-zookeeper, tag: 3.9.7, pullPolicy: IfNotPresent}
  storageType: persistence
  persistence:
    reclaimPolicy: Retain
    spec: {storageClassName: standard, resources: {requests: {storage: 1Gi}}}
  pod:
    terminationGracePeriodSeconds: 20
    resources: {requests: {cpu: 20m, memory: 96Mi}, limits: {memory: 384Mi}}
    env: [{name: ZK_SERVER_HEAP, value: "96"}]
  config: {initLimit: 10, syncLimit: 5}
  # The operator allows only exec probes, and its readiness probe is what gives a member its vote. So they run seldom, and never overlap.
  probes:
    readinessProbe: {initialDelaySeconds: 3, periodSeconds: 15, timeoutSeconds: 14, failureThreshold: 3, successThreshold: 1}
    livenessProbe: {initialDelaySeconds: 600, periodSeconds: 600, timeoutSeconds: 10, failureThreshold: 3}
