# Lets Menagerie try the members' pods as a dry run in all namespaces.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: menagerie-admission
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: menagerie-admission
subjects:
  - kind: ServiceAccount
    name: menagerie
    namespace: menagerie
