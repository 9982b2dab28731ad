# Lets Menagerie connect to members through the API server.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: menagerie-reach
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: menagerie-reach
subjects:
  - kind: ServiceAccount
    name: menagerie
    namespace: menagerie
