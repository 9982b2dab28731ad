# What the control plane on loopback holds from the start. Tests bind their pods to this node (server/tests/support/kubelet.rs).
apiVersion: v1
kind: Node
metadata:
  name: loopback
  labels: {kubernetes.io/hostname: loopback, kubernetes.io/os: linux}
status:
  capacity: {cpu: "2", memory: 24Gi, pods: "200"}
  allocatable: {cpu: "2", memory: 24Gi, pods: "200"}
  conditions: [{type: Ready, status: "True", reason: KubeletReady}]
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: standard
  annotations: {storageclass.kubernetes.io/is-default-class: "true"}
provisioner: kubernetes.io/host-path
---
apiVersion: v1
kind: Namespace
metadata: {name: middleware-operator}
---
# Only the kind, without pravega's operator: enough for Menagerie to list and watch it.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: zookeeperclusters.zookeeper.pravega.io
spec:
  group: zookeeper.pravega.io
  scope: Namespaced
  names: { kind: ZookeeperCluster, plural: zookeeperclusters, singular: zookeepercluster }
  versions:
    - name: v1beta1
      served: true
      storage: true
      subresources: { status: {} }
      schema:
        openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true }
