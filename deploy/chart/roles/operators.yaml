# Permissions to create, upgrade, restore and delete OpenSaola's MiddlewareOperators. Without this role operators are listed read-only.
# Bind it cluster-wide (`bind-operators.yaml`), because the checks before a change read cluster-scoped objects.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: menagerie-operators
rules:
  # OpenSaola creates pods and cluster-wide permissions from a MiddlewareOperator.
  # `get` reads its resourceVersion and its own fields just before a change.
  - apiGroups: [middleware.cn]
    resources: [middlewareoperators]
    verbs: [get, create, patch, delete]
  # Checks that the enabled package has the baseline that an operator is created from.
  - apiGroups: [middleware.cn]
    resources: [middlewareoperatorbaselines]
    verbs: [get]
  # Checks who wrote the CRD that OpenSaola would overwrite. Only its metadata is requested.
  - apiGroups: [apiextensions.k8s.io]
    resources: [customresourcedefinitions]
    resourceNames: [zookeeperclusters.zookeeper.pravega.io]
    verbs: [get]
