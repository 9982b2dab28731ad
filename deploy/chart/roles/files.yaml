# Permission to run commands in pods. Optional: only exact backups, their restores and the recovery of a lost quorum need it.
# Menagerie runs `stat` and `dd` in a member's container to read its files. A restore also writes and moves files there.
# Kubernetes can't limit this to some commands or pods, so bind it only in the namespaces of the ensembles.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: menagerie-files
rules:
  - apiGroups: [""]
    resources: [pods/exec]
    verbs:
      - get # the WebSocket request is a GET
      - create # also required by Kubernetes 1.35 and newer
