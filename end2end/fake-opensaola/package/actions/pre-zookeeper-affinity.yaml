apiVersion: middleware.cn/v1
kind: MiddlewareActionBaseline
metadata: {name: pre-zookeeper-affinity}
spec:
  baselineType: PreAction
  actionType: affinity
  steps:
  - name: spread
    adds:
      pod:
        topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: {matchLabels: {app: "{{ .Globe.Name }}"}}
  - name: nodes
    when: nodeAffinity
    copiesTo: [pod, affinity, nodeAffinity]
