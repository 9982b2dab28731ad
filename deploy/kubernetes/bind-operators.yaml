# Lets Menagerie change the operators that OpenSaola runs.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: menagerie-operators
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: menagerie-operators
subjects:
  - kind: ServiceAccount
    name: menagerie
    namespace: menagerie
