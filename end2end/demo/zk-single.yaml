# legacy/zk-single: one server with the default configuration, no budget and no headless Service of its own.
apiVersion: v1
kind: Namespace
metadata: {name: legacy}
---
apiVersion: v1
kind: Service
metadata: {name: zk-single, namespace: legacy, labels: {app: zk}}
spec:
  selector: {app: zk}
  ports: [{name: client, port: 2181}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: zk-single, namespace: legacy, labels: {app: zk}}
spec:
  serviceName: zk-single
  replicas: 1
  selector: {matchLabels: {app: zk}}
  template:
    metadata:
      labels: {app: zk}
    spec:
      containers:
      - name: zk
        image: docker.io/local/zookeeper:3.9.7
        env: [{name: ZOO_4LW_COMMANDS_WHITELIST, value: "srvr,mntr,ruok"}]
        ports: [{containerPort: 2181}]
        # The image logs beside its data: without the second mount the log would go with the pod.
        volumeMounts: [{name: data, mountPath: /data, subPath: data}, {name: data, mountPath: /datalog, subPath: datalog}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
