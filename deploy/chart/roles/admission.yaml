# Permission to try a member's pod before a change, so that a plan shows what admission policies and webhooks would refuse. Optional.
# Menagerie creates pods only as a dry run, but Kubernetes can't limit the permission to that.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: menagerie-admission
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [create]
