# Lets Menagerie read and restore ZooKeeper's files in one namespace: `kubectl apply -n NAMESPACE -f bind-files-in-namespace.yaml`.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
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
