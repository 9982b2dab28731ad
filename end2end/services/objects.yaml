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
