# Permissions to create, adopt, scale, restart, configure, secure, upgrade, repair, stop, start and delete ensembles,
# replace members and expand volumes.
# Every write is planned, confirmed and recorded first. Every delete is conditional on the observed UID, and every size change on the
# resourceVersion. Each rule names the operations that need it.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: menagerie-act
rules:
  # Restart, configure, pod template, upgrade and repair: delete pods one at a time, for the StatefulSet to recreate.
  # Replace: delete the lost member's pod.
  # Expand volumes: delete a pod that crashed on a full disk.
  - apiGroups: [""]
    resources: [pods]
    verbs: [delete]
  # The same operations evict pods that have a PodDisruptionBudget, so that a concurrent node drain waits.
  # Without this rule the pods are deleted instead.
  - apiGroups: [""]
    resources: [pods/eviction]
    verbs: [create]
  # Scale: read the resourceVersion just before patching `spec.replicas`.
  # Stop and start: the same, and record the previous replica count.
  # Upgrade: the same for the image.
  # Pod template: patch the changed fields.
  # Security: patch the variables and the volume for TLS and SASL.
  # Configure: record when the settings were written.
  # Restart by Kubernetes: annotate the pod template.
  # Create and delete: the StatefulSet itself.
  # Expand volumes: recreate one of Menagerie's own with a larger claim template.
  # Adopt: replace the pod template, and recreate the StatefulSet if it starts its pods in order.
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [get, patch, create, delete]
  # Repair: read the previous pod template from the StatefulSet's revision history, as `kubectl rollout undo` does.
  - apiGroups: [apps]
    resources: [controllerrevisions]
    verbs: [list]
  # Scale: delete a volume left by a former member, using the UID read just before.
  # Delete: delete the ensemble's volumes, if requested.
  # Replace: delete the lost member's volume, using the UID in the plan.
  # Expand volumes: set the requested storage, using the resourceVersion read just before.
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [get, patch, delete]
  # Create and delete: the members' supporting objects. Server-side apply needs `patch`, plus `create` for new objects.
  # `get` ensures that Menagerie never adopts or deletes an object of the same name that it didn't create.
  # Configure: patch the changed lines of a ConfigMap that Menagerie created, using the resourceVersion read just before. ConfigMaps created
  # by operators are only read.
  # Security: the Service of the TLS port, and the ConfigMap with the certificates of Menagerie's CA, which it also renews.
  - apiGroups: [""]
    resources: [configmaps, services]
    verbs: [get, patch, create, delete]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [get, patch, create, delete]
  # Adopt: check that `helm uninstall` will keep the pods' ServiceAccount.
  - apiGroups: [""]
    resources: [serviceaccounts]
    verbs: [get]
  # Create and delete: the optional NetworkPolicy that restricts access to the members' ports.
  # Without this rule a new ensemble has no NetworkPolicy, and its plan says so.
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [get, patch, create, delete]
  # Create and security: ask cert-manager for the members' certificate. Without this rule, only the other sources of certificates work.
  - apiGroups: [cert-manager.io]
    resources: [certificates]
    verbs: [get, create, delete]
  # Create and configure: a ServiceMonitor for ZooKeeper's Prometheus provider. Without this rule the metrics have only their Service.
  - apiGroups: [monitoring.coreos.com]
    resources: [servicemonitors]
    verbs: [get, create, delete]
  # The custom resources of operator-managed ensembles. Rules for kinds that the cluster doesn't serve have no effect.
  # Scale, stop, start, configure, pod template and upgrade: patch only the replica count, stop flag, settings, pod fields or image.
  # Create and delete: the resource itself.
  # Restart by the operator: set the field that triggers it, and clear leftovers of a restart that nothing is acting on.
  - apiGroups: [zookeeper.pravega.io]
    resources: [zookeeperclusters]
    verbs: [get, patch, create, delete]
  # Repair: after a failed upgrade, Pravega's operator ignores all changes until the status says that no upgrade is in progress.
  - apiGroups: [zookeeper.pravega.io]
    resources: [zookeeperclusters/status]
    verbs: [patch]
  - apiGroups: [zookeeper.stackable.tech]
    resources: [zookeeperclusters]
    verbs: [get, patch, create, delete]
  - apiGroups: [middleware.cn]
    resources: [middlewares]
    verbs: [get, patch, create, delete]
  # All changes to an existing ensemble: a Lease in the StatefulSet's namespace locks out other Menagerie installations.
  # Without this rule nothing stops them from changing it at the same time.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, create, update]
  # Create: add the namespace if it doesn't exist. Existing namespaces are never changed.
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [create]
---
# Restart by OpenSaola: create one MiddlewareAction and read its result. All other restart methods work without this role.
# It is a separate role because binding it is a risk: OpenSaola passes an action's content to a shell, so anyone who can create an action
# can run commands with OpenSaola's permissions. Menagerie creates only one type of action, with the name of a Middleware that it has
# observed, and accepts only names made of letters, digits, dashes and dots.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: menagerie-platform-actions
rules:
  - apiGroups: [middleware.cn]
    resources: [middlewareactions]
    verbs: [get, create]
---
# Access to each ensemble's super-user Secret, `NAME-super`. It is created once with a random password, read when the list of voters
# changes, and deleted together with the data that it gives access to.
# Security: create and delete the Secrets with SASL passwords and private keys, and read them and the members' certificate.
# Kubernetes can't limit a rule to names that aren't known yet, so this is a separate role that you can bind per namespace.
# It can't list, watch or modify Secrets, so a Secret can only be found by its name.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: menagerie-secrets
rules:
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get, create, delete]
