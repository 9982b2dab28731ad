# search/zk-search: five members of 3.9.7 under a SolrCloud; configuration and start script from a ConfigMap, recommended labels.
apiVersion: v1
kind: Namespace
metadata: {name: search}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: zk-search-config, namespace: search, labels: {app.kubernetes.io/name: zookeeper, app.kubernetes.io/instance: zk-search}}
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
    server.1=zk-search-0.zk-search-headless:2888:3888;2181
    server.2=zk-search-1.zk-search-headless:2888:3888;2181
    server.3=zk-search-2.zk-search-headless:2888:3888;2181
    server.4=zk-search-3.zk-search-headless:2888:3888;2181
    server.5=zk-search-4.zk-search-headless:2888:3888;2181
  start.sh: |
    set -e
    mkdir -p /data/log
    echo $((${HOSTNAME##*-} + 1)) >/data/myid
    exec zkServer.sh start-foreground
---
apiVersion: v1
kind: Service
metadata: {name: zk-search-headless, namespace: search, labels: {app.kubernetes.io/name: zookeeper, app.kubernetes.io/instance: zk-search}}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: zookeeper, app.kubernetes.io/instance: zk-search}
  ports: [{name: client, port: 2181}, {name: follower, port: 2888}, {name: election, port: 3888}]
---
apiVersion: v1
kind: Service
metadata: {name: zk-search-client, namespace: search, labels: {app.kubernetes.io/name: zookeeper, app.kubernetes.io/instance: zk-search}}
spec:
  selector: {app.kubernetes.io/name: zookeeper, app.kubernetes.io/instance: zk-search}
  ports: [{name: client, port: 2181}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: zk-search, namespace: search}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app.kubernetes.io/name: zookeeper, app.kubernetes.io/instance: zk-search}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: zk-search, namespace: search, labels: {app.kubernetes.io/name: zookeeper, app.kubernetes.io/instance: zk-search, app.kubernetes.io/version: 3.9.7}}
spec:
  serviceName: zk-search-headless
  replicas: 5
  podManagementPolicy: Parallel
  selector: {matchLabels: {app.kubernetes.io/name: zookeeper, app.kubernetes.io/instance: zk-search}}
  template:
    metadata:
      labels: {app.kubernetes.io/name: zookeeper, app.kubernetes.io/instance: zk-search, app.kubernetes.io/version: 3.9.7}
    spec:
      securityContext: {runAsUser: 1000, fsGroup: 1000}
      terminationGracePeriodSeconds: 20
      containers:
      - name: zookeeper
        image: docker.io/local/zookeeper:3.9.7
        command: [bash, /conf/start.sh]
        env: [{name: ZK_SERVER_HEAP, value: "192"}]
        ports: [{name: client, containerPort: 2181}, {name: follower, containerPort: 2888}, {name: election, containerPort: 3888}]
        startupProbe: {tcpSocket: {port: client}, periodSeconds: 1, failureThreshold: 120}
        readinessProbe: {tcpSocket: {port: client}, periodSeconds: 10}
        livenessProbe: {tcpSocket: {port: client}, initialDelaySeconds: 30, periodSeconds: 20}
        resources: {requests: {cpu: 20m, memory: 192Mi}, limits: {memory: 448Mi}}
        volumeMounts: [{name: data, mountPath: /data}, {name: config, mountPath: /conf}]
      volumes: [{name: config, configMap: {name: zk-search-config}}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
