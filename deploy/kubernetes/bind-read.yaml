# Gives Menagerie read-only access to every ensemble in the cluster.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: menagerie-read
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: menagerie-read
subjects:
  - kind: ServiceAccount
    name: menagerie
    namespace: menagerie
