# Three members of 3.9.7 that somebody wrote by hand in the namespace NAMESPACE, told of each other at start and without reconfig. Java keeps an address
# for 30 s by itself, and a member that came back under another one would stand outside for so long.
apiVersion: v1
kind: ConfigMap
metadata: {name: zk-config, namespace: NAMESPACE}
data:
  zoo.cfg: |
    tickTime=2000
    initLimit=20
    syncLimit=10
    dataDir=/data
    dataLogDir=/data/log
    4lw.commands.whitelist=srvr,mntr,ruok
    standaloneEnabled=false
    maxClientCnxns=0
    electionPortBindRetry=20
    server.1=zk-0.zk-headless:2888:3888;2181
    server.2=zk-1.zk-headless:2888:3888;2181
    server.3=zk-2.zk-headless:2888:3888;2181
  start.sh: |
    set -e
    mkdir -p /data/log
    echo $((${HOSTNAME##*-} + 1)) >/data/myid
    exec zkServer.sh start-foreground
---
apiVersion: v1
kind: Service
metadata: {name: zk-headless, namespace: NAMESPACE, labels: {app: zk}}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: zk}
  ports: [{name: client, port: 2181}, {name: follower, port: 2888}, {name: election, port: 3888}]
---
apiVersion: v1
kind: Service
metadata: {name: zk-client, namespace: NAMESPACE, labels: {app: zk}}
spec:
  selector: {app: zk}
  ports: [{name: client, port: 2181}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: zk, namespace: NAMESPACE}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app: zk}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: zk, namespace: NAMESPACE, labels: {app: zk}}
spec:
  serviceName: zk-headless
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: zk}}
  template:
    metadata: {labels: {app: zk}}
    spec:
      terminationGracePeriodSeconds: 10
      containers:
      - name: zookeeper
        image: docker.io/local/zookeeper:3.9.7
        command: [bash, /conf/start.sh]
        env: [{name: ZK_SERVER_HEAP, value: "96"}, {name: SERVER_JVMFLAGS, value: -Dsun.net.inetaddr.ttl=2 -Dsun.net.inetaddr.negative.ttl=1}]
        ports: [{name: client, containerPort: 2181}, {name: follower, containerPort: 2888}, {name: election, containerPort: 3888}]
        readinessProbe: {tcpSocket: {port: client}, periodSeconds: 1}
        resources: {requests: {cpu: 10m, memory: 96Mi}}
        volumeMounts: [{name: data, mountPath: /data}, {name: config, mountPath: /conf}]
      volumes: [{name: config, configMap: {name: zk-config}}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 100Mi}}}
