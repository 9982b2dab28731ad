{{/* The release name, with "-menagerie" appended unless it already contains "menagerie". */}}
{{- define "menagerie.name" -}}
{{- if contains "menagerie" .Release.Name }}{{ .Release.Name | trunc 52 | trimSuffix "-" }}{{ else }}{{ printf "%s-menagerie" (.Release.Name | trunc 42) }}{{ end }}
{{- end }}

{{- define "menagerie.selector" -}}
app.kubernetes.io/name: menagerie
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{- define "menagerie.labels" -}}
{{ include "menagerie.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" }}
{{- end }}

{{/* The trial Postgres has its own labels, so that Menagerie's selectors don't match it. */}}
{{- define "menagerie.postgres.selector" -}}
app.kubernetes.io/name: menagerie-postgres
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{/* The database on the volume keeps its password, so the Secret must be kept too. Without one, each call makes another password. */}}
{{- define "menagerie.postgres.password" -}}
{{- $kept := lookup "v1" "Secret" .Release.Namespace (printf "%s-postgres" (include "menagerie.name" .)) }}
{{- $kept | dig "data" "password" "" | b64dec | default .Values.postgres.password | default (randAlphaNum 32) }}
{{- end }}

{{- define "menagerie.postgres.url" -}}
postgres://menagerie:{{ .password | urlquery | replace "+" "%20" }}@{{ include "menagerie.name" .root }}-postgres.{{ .root.Release.Namespace }}.svc/menagerie
{{- end }}

{{/* The Secret with the database's URL. */}}
{{- define "menagerie.database" -}}
{{- if .Values.database.secret }}{{ .Values.database.secret }}
{{- else if .Values.postgres.enabled }}{{ include "menagerie.name" . }}-postgres
{{- else if .Values.database.url }}{{ include "menagerie.name" . }}-database
{{- else }}{{ fail "Menagerie needs Postgres: set database.secret or database.url, or postgres.enabled=true for a trial." }}
{{- end }}
{{- end }}

{{/* Menagerie's public URL, if known. Users sign in over HTTPS, wherever TLS is terminated. */}}
{{- define "menagerie.url" -}}
{{- with .Values.ingress }}{{ if .enabled }}https://{{ .host }}/{{ trimAll "/" .path }}{{ end }}{{ end }}
{{- end }}

{{/* OpenShift assigns user IDs to pods, and rejects pods that request other IDs. */}}
{{- define "menagerie.assignsUsers" -}}
{{- if .Capabilities.APIVersions.Has "security.openshift.io/v1" }}yes{{ end -}}
{{- end }}
