# Lets Menagerie change OpenSaola's packages.
# The namespace must match OpenSaola's `data_namespace` and Menagerie's `opensaola_namespace`.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: menagerie-packages
  namespace: middleware-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: menagerie-packages
subjects:
  - kind: ServiceAccount
    name: menagerie
    namespace: menagerie
