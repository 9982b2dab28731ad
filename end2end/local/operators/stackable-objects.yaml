# What Stackable's operator would make of @NAMESPACE@/@NAME@, made by hand: the names, labels and owners that its documentation gives.
apiVersion: v1
kind: ConfigMap
metadata:
  name: @NAME@-server-default
  namespace: @NAMESPACE@
  labels: {app.kubernetes.io/name: zookeeper, app.kubernetes.io/instance: @NAME@, app.kubernetes.io/component: server, app.kubernetes.io/role-group: default, app.kubernetes.io/managed-by: zookeeper.stackable.tech_zookeepercluster, app.kubernetes.io/version: @VERSION@, stackable.tech/vendor: Stackable}
  ownerReferences: [{apiVersion: zookeeper.stackable.tech/v1alpha1, kind: ZookeeperCluster, name: @NAME@, uid: @UID@, controller: true}]
data:
  zoo.cfg: |
    tickTime=2000
    initLimit=20
    syncLimit=10
    dataDir=/stackable/data
    clientPort=2181
    admin.serverPort=8080
    metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
    metricsProvider.httpPort=7000
    server.1=@NAME@-server-default-0.@NAME@-server-default-headless.@NAMESPACE@.svc.cluster.local:2888:3888;2181
    server.2=@NAME@-server-default-1.@NAME@-server-default-headless.@NAMESPACE@.svc.cluster.local:2888:3888;2181
    server.3=@NAME@-server-default-2.@NAME@-server-default-headless.@NAMESPACE@.svc.cluster.local:2888:3888;2181
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: @NAME@
  namespace: @NAMESPACE@
  labels: {app.kubernetes.io/name: zookeeper, app.kubernetes.io/instance: @NAME@, app.kubernetes.io/component: server, app.kubernetes.io/managed-by: zookeeper.stackable.tech_zookeepercluster, app.kubernetes.io/version: @VERSION@, stackable.tech/vendor: Stackable}
  ownerReferences: [{apiVersion: zookeeper.stackable.tech/v1alpha1, kind: ZookeeperCluster, name: @NAME@, uid: @UID@, controller: true}]
data:
  ZOOKEEPER: @NAME@-server.@NAMESPACE@.svc.cluster.local:2181
  ZOOKEEPER_HOSTS: @NAME@-server.@NAMESPACE@.svc.cluster.local:2181
  ZOOKEEPER_CHROOT: /
  ZOOKEEPER_CLIENT_PORT: "2181"
---
apiVersion: v1
kind: Service
metadata:
  name: @NAME@-server
  namespace: @NAMESPACE@
  labels: {app.kubernetes.io/name: zookeeper, app.kubernetes.io/instance: @NAME@, app.kubernetes.io/component: server, app.kubernetes.io/managed-by: zookeeper.stackable.tech_zookeepercluster, app.kubernetes.io/version: @VERSION@, stackable.tech/vendor: Stackable}
  ownerReferences: [{apiVersion: zookeeper.stackable.tech/v1alpha1, kind: ZookeeperCluster, name: @NAME@, uid: @UID@, controller: true}]
spec:
  # Its listener operator selects by a label that pods get when their listener's volume is mounted; no template has it.
  selector: {listener.stackable.tech/mnt.@UID@: @NAME@-server}
  ports: [{name: zk, port: 2181}]
---
apiVersion: v1
kind: Service
metadata:
  name: @NAME@-server-default-headless
  namespace: @NAMESPACE@
  labels: {app.kubernetes.io/name: zookeeper, app.kubernetes.io/instance: @NAME@, app.kubernetes.io/component: server, app.kubernetes.io/role-group: default, app.kubernetes.io/managed-by: zookeeper.stackable.tech_zookeepercluster, app.kubernetes.io/version: @VERSION@, stackable.tech/vendor: Stackable}
  ownerReferences: [{apiVersion: zookeeper.stackable.tech/v1alpha1, kind: ZookeeperCluster, name: @NAME@, uid: @UID@, controller: true}]
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: zookeeper, app.kubernetes.io/instance: @NAME@, app.kubernetes.io/component: server, app.kubernetes.io/role-group: default}
  ports: [{name: zk-leader, port: 2888}, {name: zk-election, port: 3888}]
---
apiVersion: v1
kind: Service
metadata:
  name: @NAME@-server-default-metrics
  namespace: @NAMESPACE@
  labels: {app.kubernetes.io/name: zookeeper, app.kubernetes.io/instance: @NAME@, app.kubernetes.io/component: server, app.kubernetes.io/role-group: default, app.kubernetes.io/managed-by: zookeeper.stackable.tech_zookeepercluster, app.kubernetes.io/version: @VERSION@, stackable.tech/vendor: Stackable}
  ownerReferences: [{apiVersion: zookeeper.stackable.tech/v1alpha1, kind: ZookeeperCluster, name: @NAME@, uid: @UID@, controller: true}]
spec:
  clusterIP: None
  selector: {app.kubernetes.io/name: zookeeper, app.kubernetes.io/instance: @NAME@, app.kubernetes.io/component: server, app.kubernetes.io/role-group: default}
  ports: [{name: metrics, port: 7000}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: @NAME@-server
  namespace: @NAMESPACE@
  labels: {app.kubernetes.io/name: zookeeper, app.kubernetes.io/instance: @NAME@, app.kubernetes.io/component: server, app.kubernetes.io/managed-by: zookeeper.stackable.tech_zookeepercluster, app.kubernetes.io/version: @VERSION@, stackable.tech/vendor: Stackable}
  ownerReferences: [{apiVersion: zookeeper.stackable.tech/v1alpha1, kind: ZookeeperCluster, name: @NAME@, uid: @UID@, controller: true}]
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app.kubernetes.io/name: zookeeper, app.kubernetes.io/instance: @NAME@, app.kubernetes.io/component: server}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: @NAME@-server-default
  namespace: @NAMESPACE@
  labels: {app.kubernetes.io/name: zookeeper, app.kubernetes.io/instance: @NAME@, app.kubernetes.io/component: server, app.kubernetes.io/role-group: default, app.kubernetes.io/managed-by: zookeeper.stackable.tech_zookeepercluster, app.kubernetes.io/version: @VERSION@, stackable.tech/vendor: Stackable, restarter.stackable.tech/enabled: "true"}
  ownerReferences: [{apiVersion: zookeeper.stackable.tech/v1alpha1, kind: ZookeeperCluster, name: @NAME@, uid: @UID@, controller: true}]
spec:
  serviceName: @NAME@-server-default-headless
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app.kubernetes.io/name: zookeeper, app.kubernetes.io/instance: @NAME@, app.kubernetes.io/component: server, app.kubernetes.io/role-group: default}}
  template:
    metadata:
      labels: {app.kubernetes.io/name: zookeeper, app.kubernetes.io/instance: @NAME@, app.kubernetes.io/component: server, app.kubernetes.io/role-group: default, app.kubernetes.io/managed-by: zookeeper.stackable.tech_zookeepercluster, app.kubernetes.io/version: @VERSION@, stackable.tech/vendor: Stackable}
    spec:
      securityContext: {runAsUser: 1000, fsGroup: 1000}
      terminationGracePeriodSeconds: 20
      containers:
      - name: zookeeper
        image: docker.io/local/zookeeper:@VERSION@
        command: [bash, -c, 'echo $((${HOSTNAME##*-} + MYID_OFFSET)) >/stackable/data/myid && exec zkServer.sh start-foreground /stackable/rwconfig/zoo.cfg']
        env: [{name: MYID_OFFSET, value: "1"}, {name: ZK_SERVER_HEAP, value: "96"}]
        ports: [{name: zk, containerPort: 2181}, {name: zk-leader, containerPort: 2888}, {name: zk-election, containerPort: 3888}, {name: metrics, containerPort: 7000}]
        readinessProbe: {exec: {command: [bash, -c, "echo srvr | nc -w 2 127.0.0.1 2181 | grep -q ^Mode:"]}, periodSeconds: 5, timeoutSeconds: 3}
        resources: {requests: {cpu: 20m, memory: 96Mi}, limits: {memory: 384Mi}}
        volumeMounts: [{name: data, mountPath: /stackable/data}, {name: config, mountPath: /stackable/rwconfig}]
      volumes: [{name: config, configMap: {name: @NAME@-server-default}}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
