{{/* What the pods of the replicas and of the upgrade check have in common. */}}
{{- define "menagerie.pod" -}}
serviceAccountName: {{ include "menagerie.name" . }}
enableServiceLinks: false
securityContext:
  runAsNonRoot: true
  {{- if not (include "menagerie.assignsUsers" .) }}
  runAsUser: 65532
  runAsGroup: 65532
  fsGroup: 65532
  {{- end }}
  seccompProfile: {type: RuntimeDefault}
{{- with .Values.image.pullSecrets }}
imagePullSecrets: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.nodeSelector }}
nodeSelector: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.tolerations }}
tolerations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{/* The same for their containers. */}}
{{- define "menagerie.container" -}}
image: {{ printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion) | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
resources: {{- toYaml .Values.resources | nindent 2 }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
{{- end }}

{{/* `helm upgrade --reuse-values` leaves out values that the earlier chart lacked. */}}
{{- define "menagerie.checksUpgrades" -}}
{{- if dig "enabled" true (.Values.upgradeCheck | default dict) }}yes{{ end -}}
{{- end }}
