apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "menagerie.name" . }}
  labels: {{- include "menagerie.labels" . | nindent 4 }}
  {{- if include "menagerie.checksUpgrades" . }}
  annotations:
    argocd.argoproj.io/sync-wave: "2" # after the upgrade check
  {{- end }}
spec:
  replicas: {{ .Values.replicas }}
  selector:
    matchLabels: {{- include "menagerie.selector" . | nindent 6 }}
  # Replicas of different releases must not run side by side.
  strategy:
    type: Recreate
  template:
    metadata:
      labels: {{- merge (dict) .Values.podLabels (include "menagerie.labels" . | fromYaml) | toYaml | nindent 8 }}
      {{- $annotations := deepCopy (.Values.podAnnotations | default dict) }}
      {{- with .Values.database.url }}
      {{- /* The pods read the URL from a Secret, and changing a Secret doesn't restart them. */}}
      {{- $_ := set $annotations "checksum/database" (sha256sum .) }}
      {{- end }}
      {{- with $annotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      {{- include "menagerie.pod" . | nindent 6 }}
      # Covers the `preStop` sleep, then up to ten seconds each to drain connections and to finish background tasks.
      terminationGracePeriodSeconds: 40
      containers:
        - name: menagerie
          {{- include "menagerie.container" . | nindent 10 }}
          env:
            {{- include "menagerie.databaseEnv" . | nindent 12 }}
            {{- include "menagerie.env" . | trim | nindent 12 }}
          ports:
            - {name: http, containerPort: 8080}
            {{- if .Values.metrics.enabled }}
            - {name: metrics, containerPort: 9090}
            {{- end }}
          livenessProbe:
            httpGet: {path: /healthz, port: http}
            periodSeconds: 10
            timeoutSeconds: 5
          readinessProbe:
            httpGet: {path: /readyz, port: http}
            periodSeconds: 3
            timeoutSeconds: 5
          {{- if semverCompare ">=1.30-0" .Capabilities.KubeVersion.Version }}
          # Requests keep arriving until every node knows that the pod is terminating.
          lifecycle:
            preStop:
              sleep: {seconds: 5}
          {{- end }}
          {{- /* Uploaded backups wait in /tmp, and large imports are sorted there. */}}
          {{- $mounts := .Values.volumeMounts | default list }}
          {{- $volumes := .Values.volumes | default list }}
          {{- $hasTmp := false }}
          {{- range $mounts }}{{ if eq (clean .mountPath) "/tmp" }}{{ $hasTmp = true }}{{ end }}{{ end }}
          {{- if not $hasTmp }}
          {{- $mounts = append $mounts (dict "name" "menagerie-tmp" "mountPath" "/tmp") }}
          {{- $tmpMib := add (dig "backup" "max_mib" 8192 (.Values.settings | default dict)) 1024 }}
          {{- $volumes = append $volumes (dict "name" "menagerie-tmp" "emptyDir" (dict "sizeLimit" (printf "%dMi" $tmpMib))) }}
          {{- end }}
          volumeMounts: {{- toYaml $mounts | nindent 12 }}
      volumes: {{- toYaml $volumes | nindent 8 }}
      topologySpreadConstraints:
        {{- range list "kubernetes.io/hostname" "topology.kubernetes.io/zone" }}
        - topologyKey: {{ . }}
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{- include "menagerie.selector" $ | nindent 14 }}
        {{- end }}
      {{- with .Values.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
