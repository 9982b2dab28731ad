# Lets Menagerie read and restore ZooKeeper's files in all namespaces.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: menagerie-files
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: menagerie-files
subjects:
  - kind: ServiceAccount
    name: menagerie
    namespace: menagerie
