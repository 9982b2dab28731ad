apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
  labels:
    app.kubernetes.io/name: zookeeper
    app.kubernetes.io/instance: {{ .Release.Name }}
    app.kubernetes.io/managed-by: {{ .Release.Service }}
    helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version }}
spec:
  replicas: {{ .Values.replicaCount }}
  serviceName: {{ .Release.Name }}-headless
  podManagementPolicy: Parallel
  updateStrategy: {{ toJson .Values.updateStrategy }}
  selector:
    matchLabels: {app.kubernetes.io/instance: {{ .Release.Name }}}
  template:
    metadata:
      labels: {app.kubernetes.io/name: zookeeper, app.kubernetes.io/instance: {{ .Release.Name }}}
    spec:
      containers:
        - name: zookeeper
          image: {{ .Values.image.repository }}:{{ .Values.image.tag }}
          imagePullPolicy: Never
          command: [bash, -c, 'ZOO_MY_ID=$((${HOSTNAME##*-} + 1)) exec /docker-entrypoint.sh zkServer.sh start-foreground']
          env:
            - {name: ZK_SERVER_HEAP, value: {{ quote .Values.heapSize }}}
            - {name: ZOO_CFG_EXTRA, value: quorumListenOnAllIPs=true}
            - name: ZOO_SERVERS
              value: "{{ range until (int .Values.replicaCount) }}server.{{ add1 . }}={{ $.Release.Name }}-{{ . }}.{{ $.Release.Name }}-headless:2888:3888;2181 {{ end }}"
            {{- range .Values.env }}
            - {{ toJson . }}
            {{- end }}
          ports:
            - {name: client, containerPort: 2181}
            - {name: follower, containerPort: 2888}
            - {name: election, containerPort: 3888}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: data, mountPath: /datalog, subPath: datalog}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 1Gi}}
