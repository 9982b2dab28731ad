apiVersion: middleware.cn/v1
kind: MiddlewareBaseline
metadata:
  name: zookeeper-cluster
  annotations: {baselineName: Cluster, description: An ensemble of members that elect a leader.}
spec:
  gvk: {group: zookeeper.pravega.io, version: v1beta1, kind: ZookeeperCluster}
  operatorBaseline: {name: zookeeper-operator-standard, gvkName: v1beta1}
  preActions: [{name: pre-zookeeper-logging, parameters: {stdoutLogging: true, fileLogging: true}}, {name: pre-zookeeper-affinity}]
  # Each describes a field of a form. The controller checks only that the key is there.
  necessary:
    repository: '{"type": "text", "label": "Registry and project", "required": true}'
    version: '{"type": "version", "label": "Version", "default": "3.7.2"}'
    resource:
      zookeeper:
        replicas: '{"type": "int", "label": "Members", "default": 3, "pattern": "^[3-9]$"}'
        volume:
          size: '{"type": "int", "label": "Volume size", "pattern": "^[1-9]\\d*$"}'
          storageClass: '{"type": "storageClass", "label": "Storage class"}'
        requests:
          cpu: '{"type": "string", "label": "CPU request", "default": "1"}'
          memory: '{"type": "string", "label": "Memory request", "default": "2"}'
        limits:
          cpu: '{"type": "string", "label": "CPU limit", "default": "1"}'
          memory: '{"type": "string", "label": "Memory limit", "default": "4"}'
  parameters:
    sasl: {user: super, password: Hc@Cloud01} # known to everybody, as in the platform's own package
    replicas: "{{ .Necessary.resource.zookeeper.replicas }}"
    version: "{{ .Necessary.version }}"
    image:
      repository: "{{ .Necessary.repository }}/zookeeper"
      tag: '{{ if eq .Necessary.version "3.7.1" }}3.7.1-2{{ else if eq .Necessary.version "3.7.2" }}3.7.2{{ end }}'
      pullPolicy: IfNotPresent
    kubernetesClusterDomain: cluster.local
    storageType: persistence
    persistence:
      reclaimPolicy: Retain
      spec:
        storageClassName: "{{ .Necessary.resource.zookeeper.volume.storageClass }}"
        resources: {requests: {storage: "{{ .Necessary.resource.zookeeper.volume.size }}"}}
    config: {skipACL: "yes", autoPurgeSnapRetainCount: 20, autoPurgePurgeInterval: 48}
    pod:
      labels: {middleware: zookeeper}
      serviceAccountName: default
      env: [{name: TZ, value: Asia/Shanghai}]
      resources:
        requests: {cpu: "{{ .Necessary.resource.zookeeper.requests.cpu }}", memory: "{{ .Necessary.resource.zookeeper.requests.memory }}"}
        limits: {cpu: "{{ .Necessary.resource.zookeeper.limits.cpu }}", memory: "{{ .Necessary.resource.zookeeper.limits.memory }}"}
