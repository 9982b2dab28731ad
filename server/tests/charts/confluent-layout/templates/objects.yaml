{{- $name := .Release.Name }}
{{- $selector := dict "app" "cp-zookeeper" "release" $name | toJson }}
apiVersion: v1
kind: Service
metadata: {name: {{ $name }}-headless}
spec: {clusterIP: None, selector: {{ $selector }}, ports: [{name: server, port: 2888}, {name: leader-election, port: 3888}]}
---
apiVersion: v1
kind: Service
metadata: {name: {{ $name }}}
spec: {selector: {{ $selector }}, ports: [{port: 2181}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: {{ $name }}, labels: {heritage: Helm, chart: confluent-layout}}
spec:
  replicas: 3
  serviceName: {{ $name }}-headless
  selector: {matchLabels: {{ $selector }}}
  template:
    metadata: {labels: {{ $selector }}}
    spec:
      containers:
        - name: exporter
          image: docker.io/local/pause:1
        - name: cp-zookeeper-server
          image: docker.io/local/cp-zookeeper:3.8.6
          command: [bash, -c]
          args:
            - |
              export ZOOKEEPER_SERVER_ID=$((${HOSTNAME##*-} + 1))
              ZOOKEEPER_SERVERS=${ZOOKEEPER_SERVERS/$HOSTNAME.{{ $name }}-headless.{{ .Release.Namespace }}/0.0.0.0}
              exec /etc/confluent/docker/run
          env:
            - name: ZOOKEEPER_SERVERS
              value: "{{ range until 3 }}{{ if . }};{{ end }}{{ $name }}-{{ . }}.{{ $name }}-headless.{{ $.Release.Namespace }}:2888:3888{{ end }}"
            - {name: ZOOKEEPER_CLIENT_PORT, value: "2181"}
            - {name: ZOOKEEPER_TICK_TIME, value: "2000"}
            - {name: ZOOKEEPER_INIT_LIMIT, value: "10"}
            - {name: ZOOKEEPER_SYNC_LIMIT, value: "5"}
            - {name: KAFKA_HEAP_OPTS, value: -Xms64M -Xmx128M}
            - {name: KAFKA_JMX_PORT, value: "5555"}
          ports: [{name: client, containerPort: 2181}, {name: server, containerPort: 2888}, {name: leader-election, containerPort: 3888}]
          volumeMounts: [{name: datadir, mountPath: /var/lib/zookeeper/data}, {name: datalogdir, mountPath: /var/lib/zookeeper/log}]
  volumeClaimTemplates:
    {{- range list "datadir" "datalogdir" }}
    - metadata: {name: {{ . }}}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 100Mi}}}
    {{- end }}
