# payments/zk-payments: three members of 3.9.7, as zk-orders but without reconfig.
apiVersion: v1
kind: Namespace
metadata: {name: payments}
---
apiVersion: v1
kind: Service
metadata: {name: zk-payments-headless, namespace: payments, labels: {app: zk-payments}}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: zk-payments}
  ports: [{name: client, port: 2181}, {name: server, port: 2888}, {name: leader-election, port: 3888}]
---
apiVersion: v1
kind: Service
metadata: {name: zk-payments, namespace: payments, labels: {app: zk-payments}}
spec:
  selector: {app: zk-payments}
  ports: [{name: client, port: 2181}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: zk-payments, namespace: payments}
spec:
  minAvailable: 2
  selector: {matchLabels: {app: zk-payments}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: zk-payments, namespace: payments, labels: {app: zk-payments, team: payments}}
spec:
  serviceName: zk-payments-headless
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: zk-payments}}
  template:
    metadata:
      labels: {app: zk-payments, team: payments}
    spec:
      securityContext: {runAsUser: 1000, fsGroup: 1000}
      terminationGracePeriodSeconds: 20
      containers:
      - name: zookeeper
        image: docker.io/local/zookeeper:3.9.7
        command: [bash, -c]
        args:
        - |
          export ZOO_MY_ID=$((${HOSTNAME##*-} + 1)) ZOO_SERVERS=
          for i in 0 1 2; do
            ZOO_SERVERS+="server.$((i + 1))=zk-payments-$i.zk-payments-headless.payments.svc.cluster.local:2888:3888;2181 "
          done
          exec /docker-entrypoint.sh zkServer.sh start-foreground
        env:
        - {name: ZOO_STANDALONE_ENABLED, value: "false"}
        - {name: ZOO_4LW_COMMANDS_WHITELIST, value: "srvr,mntr,ruok"}
        - {name: ZOO_INIT_LIMIT, value: "20"}
        - {name: ZOO_SYNC_LIMIT, value: "10"}
        - name: ZOO_CFG_EXTRA
          value: >-
            metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
            metricsProvider.httpPort=7000
        - {name: ZK_SERVER_HEAP, value: "128"}
        ports: [{name: client, containerPort: 2181}, {name: server, containerPort: 2888}, {name: leader-election, containerPort: 3888}, {name: metrics, containerPort: 7000}]
        startupProbe: {tcpSocket: {port: client}, periodSeconds: 1, failureThreshold: 120}
        readinessProbe: {tcpSocket: {port: client}, periodSeconds: 10}
        resources: {requests: {cpu: 20m, memory: 128Mi}, limits: {memory: 384Mi}}
        volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}
