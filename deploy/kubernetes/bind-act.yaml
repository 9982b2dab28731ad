# Lets Menagerie change ensembles in every namespace, and create namespaces.
# To limit it to one namespace, use `bind-act-in-namespace.yaml` instead.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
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
kind: ClusterRoleBinding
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
kind: ClusterRoleBinding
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
