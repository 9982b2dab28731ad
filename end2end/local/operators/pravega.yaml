# The pravega operator as a pod: it leads for as long as its pod lives, by a ConfigMap that the pod owns, so it cannot run outside of a cluster.
apiVersion: v1
kind: Namespace
metadata: {name: zookeeper-operator}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: zookeeper-operator, namespace: zookeeper-operator}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: zookeeper-operator}
rules:
- {apiGroups: [zookeeper.pravega.io], resources: ["*"], verbs: ["*"]}
- {apiGroups: [""], resources: [pods, services, endpoints, persistentvolumeclaims, events, configmaps, secrets, serviceaccounts], verbs: ["*"]}
- {apiGroups: [""], resources: [nodes], verbs: [get]}
- {apiGroups: [apps], resources: [statefulsets], verbs: ["*"]}
- {apiGroups: [policy], resources: [poddisruptionbudgets], verbs: ["*"]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: zookeeper-operator}
subjects: [{kind: ServiceAccount, name: zookeeper-operator, namespace: zookeeper-operator}]
roleRef: {kind: ClusterRole, name: zookeeper-operator, apiGroup: rbac.authorization.k8s.io}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: zookeeper-operator, namespace: zookeeper-operator}
spec:
  replicas: 1
  selector: {matchLabels: {name: zookeeper-operator}}
  template:
    metadata: {labels: {name: zookeeper-operator}}
    spec:
      serviceAccountName: zookeeper-operator
      terminationGracePeriodSeconds: 5
      containers:
      - name: zookeeper-operator
        image: docker.io/local/zookeeper-operator:VERSION
        env:
        - {name: WATCH_NAMESPACE, value: ""} # all of them
        - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        resources: {requests: {cpu: 20m, memory: 32Mi}, limits: {memory: 256Mi}}
