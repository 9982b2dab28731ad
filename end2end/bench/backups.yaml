# The server that `measure --only backups` fills and backs up, and that `clients,writes` use. Its logs aren't preallocated, or the baseline would copy mostly zeros.
apiVersion: v1
kind: Namespace
metadata: {name: backups}
---
apiVersion: v1
kind: Service
metadata: {name: zk, namespace: backups}
spec:
  selector: {app: zk}
  ports: [{name: client, port: 2181}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: zk, namespace: backups}
spec:
  serviceName: zk
  replicas: 1
  selector: {matchLabels: {app: zk}}
  template:
    metadata:
      labels: {app: zk}
    spec:
      containers:
      - name: zk
        image: docker.io/local/zookeeper:3.9.7
        env:
        - {name: ZOO_4LW_COMMANDS_WHITELIST, value: "srvr,mntr,conf"}
        - {name: ZK_SERVER_HEAP, value: "3072"}
        - {name: JDK_JAVA_OPTIONS, value: "-Xms3g -Dzookeeper.preAllocSize=64"}
        ports: [{containerPort: 2181}]
        volumeMounts: [{name: data, mountPath: /data, subPath: data}, {name: data, mountPath: /datalog, subPath: datalog}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 4Gi}}}
