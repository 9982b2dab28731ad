# inventory/zk-inventory: three members of 3.9.7; the demo fills the volume of the last one, which then cannot start.
apiVersion: v1
kind: Namespace
metadata: {name: inventory}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: zk-inventory-config, namespace: inventory, labels: {app.kubernetes.io/name: zookeeper, app.kubernetes.io/instance: zk-inventory}}
data:
  zoo.cfg: |
    tickTime=2000
    initLimit=20
    syncLimit=10
    dataDir=/data
    dataLogDir=/data/log
    4lw.commands.whitelist=srvr,mntr,ruok
    autopurge.snapRetainCount=3
    autopurge.purgeInterval=24
    maxClientCnxns=200
    standaloneEnabled=false
    electionPortBindRetry=20
    server.1=zk-inventory-0.zk-inventory-headless:2888:3888;2181
    server.2=zk-inventory-1.zk-inventory-headless:2888:3888;2181
    server.3=zk-inventory-2.zk-inventory-headless:2888:3888;2181
  start.sh: |
    set -e
    mkdir -p /data/log
    echo $((${HOSTNAME##*-} + 1)) >/data/myid
    exec zkServer.sh start-foreground
---
apiVersion: v1
kind: Service
metadata: {name: zk-inventory-headless, namespace: inventory, labels: {app.kubernetes.io/name: zookeeper, app.kubernetes.io/instance: zk-inventory}}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: zookeeper, app.kubernetes.io/instance: zk-inventory}
  ports: [{name: client, port: 2181}, {name: follower, port: 2888}, {name: election, port: 3888}]
---
apiVersion: v1
kind: Service
metadata: {name: zk-inventory-client, namespace: inventory, labels: {app.kubernetes.io/name: zookeeper, app.kubernetes.io/instance: zk-inventory}}
spec:
  selector: {app.kubernetes.io/name: zookeeper, app.kubernetes.io/instance: zk-inventory}
  ports: [{name: client, port: 2181}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: zk-inventory, namespace: inventory}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app.kubernetes.io/name: zookeeper, app.kubernetes.io/instance: zk-inventory}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: zk-inventory, namespace: inventory, labels: {app.kubernetes.io/name: zookeeper, app.kubernetes.io/instance: zk-inventory, app.kubernetes.io/version: 3.9.7}}
spec:
  serviceName: zk-inventory-headless
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app.kubernetes.io/name: zookeeper, app.kubernetes.io/instance: zk-inventory}}
  template:
    metadata:
      labels: {app.kubernetes.io/name: zookeeper, app.kubernetes.io/instance: zk-inventory, app.kubernetes.io/version: 3.9.7}
    spec:
      securityContext: {runAsUser: 1000, fsGroup: 1000}
      terminationGracePeriodSeconds: 20
      containers:
      - name: zookeeper
        image: docker.io/local/zookeeper:3.9.7
        command: [bash, /conf/start.sh]
        env: [{name: ZK_SERVER_HEAP, value: "128"}]
        ports: [{name: client, containerPort: 2181}, {name: follower, containerPort: 2888}, {name: election, containerPort: 3888}]
        startupProbe: {tcpSocket: {port: client}, periodSeconds: 1, failureThreshold: 120}
        readinessProbe: {tcpSocket: {port: client}, periodSeconds: 10}
        livenessProbe: {tcpSocket: {port: client}, initialDelaySeconds: 30, periodSeconds: 20}
        resources: {requests: {cpu: 20m, memory: 128Mi}, limits: {memory: 384Mi}}
        volumeMounts: [{name: data, mountPath: /data}, {name: config, mountPath: /conf}]
      volumes: [{name: config, configMap: {name: zk-inventory-config}}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
