# Lets Menagerie change ensembles in one namespace. Run once per namespace: kubectl apply -n NAMESPACE -f bind-act-in-namespace.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: menagerie-act
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: menagerie-act
subjects:
  - kind: ServiceAccount
    name: menagerie
    namespace: menagerie
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: menagerie-platform-actions
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: menagerie-platform-actions
subjects:
  - kind: ServiceAccount
    name: menagerie
    namespace: menagerie
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: menagerie-secrets
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: menagerie-secrets
subjects:
  - kind: ServiceAccount
    name: menagerie
    namespace: menagerie
