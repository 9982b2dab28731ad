{{- $name := .Release.Name }}
{{- $selector := dict "app.kubernetes.io/name" "zookeeper" "app.kubernetes.io/instance" "shop" | toJson }}
{{- $annotations := toJson .Values.commonAnnotations }}
apiVersion: v1
kind: ServiceAccount
metadata: {name: {{ $name }}, annotations: {{ $annotations }}}
---
apiVersion: v1
kind: Secret
metadata: {name: {{ $name }}-auth, annotations: {{ $annotations }}}
stringData: {clients: "kafka-pass,s0lr$&!", quorum: between-members}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: {{ $name }}-scripts, annotations: {{ $annotations }}}
data:
  setup.sh: |
    #!/bin/bash
    ZOO_SERVER_ID=$((${HOSTNAME##*-} + {{ .Values.minServerId }})) exec /entrypoint.sh /run.sh
---
apiVersion: v1
kind: Service
metadata: {name: {{ $name }}-headless, annotations: {{ $annotations }}}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {{ $selector }}, ports: [{port: 2181, targetPort: client}]}
---
apiVersion: v1
kind: Service
metadata: {name: {{ $name }}, annotations: {{ $annotations }}}
spec: {selector: {{ $selector }}, ports: [{port: 2181, targetPort: client}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: {{ $name }}, annotations: {{ $annotations }}}
spec: {maxUnavailable: 1, selector: {matchLabels: {{ $selector }}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: {{ $name }}, annotations: {{ $annotations }}}
spec:
  replicas: {{ .Values.replicaCount }}
  serviceName: {{ $name }}-headless
  podManagementPolicy: Parallel
  selector: {matchLabels: {{ $selector }}}
  template:
    metadata: {labels: {{ $selector }}}
    spec:
      serviceAccountName: {{ $name }}
      securityContext: {fsGroup: 1001}
      containers:
        - name: zookeeper
          image: docker.io/local/bitnami/zookeeper:3.8.6
          command: [/scripts/setup.sh]
          securityContext: {runAsUser: 1001, runAsGroup: 1001, readOnlyRootFilesystem: true}
          env:
            - name: ZOO_SERVERS
              value: "{{ range until (int .Values.replicaCount) }}{{ $name }}-{{ . }}.{{ $name }}-headless.{{ $.Release.Namespace }}.svc.cluster.local:2888:3888::{{ add . $.Values.minServerId }} {{ end }}"
            - {name: ZOO_DATA_LOG_DIR, value: {{ quote .Values.dataLogDir }}}
            - {name: ZOO_HEAP_SIZE, value: "128"}
            - {name: ZOO_MAX_SESSION_TIMEOUT, value: "90000"}
            # The real chart's NetworkPolicy closes the AdminServer's port.
            - {name: ZOO_ENABLE_ADMIN_SERVER, value: "no"}
            - {name: JVMFLAGS, value: -Djute.maxbuffer=4000000}
            - {name: ZOO_ENABLE_AUTH, value: {{ ternary "yes" "no" .Values.auth | quote }}}
            - {name: ZOO_ENABLE_QUORUM_AUTH, value: {{ ternary "yes" "no" .Values.auth | quote }}}
            # The real chart passes passwords in files or in variables, so this one has both.
            - {name: ZOO_SERVER_USERS, value: "kafka,solr"}
            - {name: ZOO_SERVER_PASSWORDS_FILE, value: /opt/bitnami/zookeeper/secrets/clients}
            - {name: ZOO_QUORUM_SERVER_USERS, value: member}
            - {name: ZOO_QUORUM_SERVER_PASSWORDS, valueFrom: {secretKeyRef: {name: {{ $name }}-auth, key: quorum}}}
            - {name: ZOO_QUORUM_LEARNER_USER, value: member}
            - {name: ZOO_QUORUM_LEARNER_PASSWORD, valueFrom: {secretKeyRef: {name: {{ $name }}-auth, key: quorum}}}
          ports: [{name: client, containerPort: 2181}, {name: follower, containerPort: 2888}, {name: election, containerPort: 3888}]
          readinessProbe: {tcpSocket: {port: client}, periodSeconds: 2}
          volumeMounts:
            - {name: scratch, mountPath: /tmp, subPath: tmp}
            - {name: scratch, mountPath: /opt/bitnami/zookeeper/conf, subPath: conf}
            - {name: scripts, mountPath: /scripts/setup.sh, subPath: setup.sh}
            - {name: passwords, mountPath: /opt/bitnami/zookeeper/secrets}
            - {name: data, mountPath: /bitnami/zookeeper}
            {{- with .Values.dataLogDir }}
            - {name: data-log, mountPath: {{ . }}}
            {{- end }}
      volumes:
        - {name: scratch, emptyDir: {}}
        - {name: scripts, configMap: {name: {{ $name }}-scripts, defaultMode: 0755}}
        - {name: passwords, secret: {secretName: {{ $name }}-auth}}
  volumeClaimTemplates:
    {{- range empty .Values.dataLogDir | ternary (list "data") (list "data" "data-log") }}
    - metadata: {name: {{ . }}}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 100Mi}}}
    {{- end }}
