# Permission to connect to members through the API server. Needed if Menagerie has no route to pod IPs, because it runs outside the cluster
# or a network policy blocks it.
# This role gives access to every port of every pod, so if Menagerie runs inside the cluster, omit it and set `route = "direct"`.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: menagerie-reach
rules:
  - apiGroups: [""]
    resources: [pods/portforward]
    verbs:
      - get # the WebSocket request is a GET
      - create # also required by Kubernetes 1.35 and newer
