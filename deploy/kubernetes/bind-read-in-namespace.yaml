# Lets Menagerie view ensembles in one namespace only, which must match its `namespace` setting:
# kubectl apply -n NAMESPACE -f bind-read-in-namespace.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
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
