apiVersion: middleware.cn/v1
kind: MiddlewareOperatorBaseline
metadata:
  name: zookeeper-operator-standard
  annotations: {baselineName: Standard}
spec:
  gvks:
  - {name: v1beta1, group: zookeeper.pravega.io, version: v1beta1, kind: ZookeeperCluster}
  globe: {repository: "registry.invalid:443", project: middleware}
  permissionScope: Cluster
  permissions:
  - {apiGroups: [zookeeper.pravega.io], resources: ["*"], verbs: ["*"]}
  - {apiGroups: [""], resources: [pods, pods/exec, services, endpoints, persistentvolumeclaims, events, configmaps, secrets, serviceaccounts], verbs: ["*"]}
  - {apiGroups: [""], resources: [nodes], verbs: [get]}
  - {apiGroups: [apps], resources: [deployments, daemonsets, replicasets, statefulsets], verbs: ["*"]}
  - {apiGroups: [policy], resources: [poddisruptionbudgets], verbs: ["*"]}
  deployment:
    spec:
      replicas: 1
      selector: {matchLabels: {name: "{{ .Globe.Name }}"}}
      template:
        metadata: {labels: {name: "{{ .Globe.Name }}", component: zookeeper-operator}}
        spec:
          serviceAccountName: "{{ .Globe.Name }}-zookeeper-operator"
          imagePullSecrets: [{name: registrysecret}]
          terminationGracePeriodSeconds: 5
          containers:
          - name: "{{ .Globe.Name }}"
            image: "{{ .Globe.repository }}/{{ .Globe.project }}/zookeeper-operator:v1.3.0"
            imagePullPolicy: IfNotPresent
            command: [zookeeper-operator]
            env:
            - {name: WATCH_NAMESPACE, value: ""}
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: OPERATOR_NAME, value: "{{ .Globe.Name }}"}
            ports: [{name: metrics, containerPort: 6000}]
            resources: {requests: {cpu: 20m, memory: 32Mi}, limits: {cpu: 200m, memory: 512Mi}}
          affinity:
            podAntiAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
              - weight: 100
                podAffinityTerm:
                  topologyKey: kubernetes.io/hostname
                  labelSelector: {matchExpressions: [{key: app, operator: In, values: ["{{ .Globe.Name }}"]}]}
