# Permissions to show the status of OpenSaola's packages, and to publish, enable, disable, heal and delete them.
# Bind this role only in the namespace where OpenSaola stores them (`bind-packages.yaml`). Without it packages are listed read-only.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: menagerie-packages
rules:
  # A package is a Secret. Menagerie watches only the metadata of package Secrets. It writes the data of a new package, but never reads any.
  # `get` reads the resourceVersion just before a change; `patch` sets the annotations that tell OpenSaola what to do.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [list, watch, get, create, patch, delete]
