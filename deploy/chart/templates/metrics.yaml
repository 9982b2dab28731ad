{{- if .Values.metrics.enabled -}}
# Separate from the main Service, so that no Ingress exposes the metrics.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "menagerie.name" . }}-metrics
  labels: {{- include "menagerie.labels" . | nindent 4 }}
    app.kubernetes.io/component: metrics
spec:
  clusterIP: None
  selector: {{- include "menagerie.selector" . | nindent 4 }}
  ports:
    - {name: metrics, port: 9090, targetPort: metrics}
{{- if .Values.metrics.serviceMonitor }}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "menagerie.name" . }}
  labels: {{- merge (dict) .Values.metrics.labels (include "menagerie.labels" . | fromYaml) | toYaml | nindent 4 }}
spec:
  selector:
    matchLabels: {{- include "menagerie.selector" . | nindent 6 }}
      app.kubernetes.io/component: metrics
  endpoints:
    - port: metrics
      {{- if or .Values.metrics.rules .Values.metrics.dashboard }}
      honorLabels: true # the rules and the dashboard need the members' `namespace` and `pod`, not Menagerie's
      {{- end }}
{{- end }}
{{- if .Values.metrics.rules }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "menagerie.name" . }}
  labels: {{- merge (dict) .Values.metrics.labels (include "menagerie.labels" . | fromYaml) | toYaml | nindent 4 }}
spec: {{- .Files.Get "files/rules.yaml" | nindent 2 }}
{{- end }}
{{- if .Values.metrics.dashboard }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "menagerie.name" . }}-dashboard
  labels: {{- include "menagerie.labels" . | nindent 4 }}
    grafana_dashboard: "1"
data:
  menagerie.json: {{ .Files.Get "files/dashboard.json" | quote }}
{{- end }}
{{- end }}
