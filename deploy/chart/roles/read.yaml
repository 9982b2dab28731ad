# Permissions to show ensembles. Menagerie reads and watches all objects of ten kinds, plus the operators' kinds if the cluster serves them.
# This role allows no writes and no access to Secrets.
# `list` is for API servers that can't stream the initial list (1.33 and older, by default); on newer ones Menagerie uses `watch`.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: menagerie-read
rules:
  # Each ensemble's size, image and owner.
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [list, watch]
  - apiGroups: [""]
    resources:
      - pods # each member's node and address, and why it fails to start
      - services # the address for clients
      - persistentvolumeclaims # each member's volume, and volumes that earlier members left
      - events # events about all of these objects
      - namespaces # where a new ensemble can be created
      - nodes # whether the pods of a new ensemble or changed pod template fit a node; without it plans report this as unknown
    verbs: [list, watch]
  # The custom resources of operator-managed ensembles.
  - apiGroups: [zookeeper.pravega.io, zookeeper.stackable.tech]
    resources: [zookeeperclusters]
    verbs: [list, watch]
  - apiGroups: [middleware.cn]
    resources:
      - middlewares
      - middlewarepackages # OpenSaola's ZooKeeper packages
      - middlewarebaselines # which package is enabled
      - middlewareoperators # whether the operator that its package needs is ready
      - middlewareactions # actions requested from OpenSaola, for as long as it keeps them
    verbs: [list, watch]
  # Finds members behind manually created endpoints.
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [list, watch]
  # Checks that no unrelated PodDisruptionBudget has a new ensemble's name.
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [list, watch]
  # The storage classes available to a new ensemble.
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses]
    verbs: [list, watch]
  # Checks that a pod can be recreated before it is deleted. Without these rules plans omit these checks.
  - apiGroups: [""]
    resources:
      - persistentvolumes # which nodes can access a member's volume
      - namespaces # Pod Security and OpenShift's user IDs, if Menagerie is limited to one namespace and can't watch them
    verbs: [get]
  - apiGroups: [""]
    resources:
      - resourcequotas # whether the namespace has room for a new pod
      - limitranges # the defaults and bounds of its requests and limits
    verbs: [list]
  - apiGroups: [apps]
    resources:
      - controllerrevisions # how a pod's original template differs from the one it would be recreated from
    verbs: [get]
  # Reads the log tail of a member that isn't serving to find the cause, such as a full disk or another member's ID.
  # Without this rule the UI doesn't show these causes.
  - apiGroups: [""]
    resources: [pods/log]
    verbs: [get]
  # Finds applications that own part of an ensemble's znode tree, for the plan to delete the ensemble.
  - apiGroups: [zookeeper.stackable.tech]
    resources: [zookeeperznodes]
    verbs: [list]
  # Reads one of an ensemble's objects in full, when a user requests it.
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [get]
  - apiGroups: [""]
    resources: [pods]
    verbs: [get]
  - apiGroups: [zookeeper.pravega.io, zookeeper.stackable.tech]
    resources: [zookeeperclusters]
    verbs: [get]
  - apiGroups: [middleware.cn]
    resources: [middlewares]
    verbs: [get]
  # Shows the objects that OpenSaola's package creates for Prometheus. Without this rule the page says that they can't be read.
  - apiGroups: [monitoring.coreos.com]
    resources: [servicemonitors, prometheusrules]
    verbs: [get]
