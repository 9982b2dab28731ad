{{/* The database's URL, from its Secret. */}}
{{- define "menagerie.databaseEnv" -}}
- name: MENAGERIE_DATABASE_URL
  valueFrom:
    secretKeyRef:
      name: {{ include "menagerie.database" . }}
      key: {{ if .Values.database.secret }}{{ .Values.database.key }}{{ else }}url{{ end }}
{{- end }}

{{/* The rest of Menagerie's configuration: values derived by the chart, overridden by `settings`. */}}
{{- define "menagerie.env" -}}
{{- $known := dict "listen" "[::]:8080" "clusters.0.name" .Values.cluster.name "clusters.0.route" (ternary "auto" "direct" .Values.access.portForward) }}
{{- with .Values.cluster.namespace }}{{ $_ := set $known "clusters.0.namespace" . }}{{ end }}
{{- with include "menagerie.url" . }}{{ $_ := set $known "public_url" . }}{{ $_ := set $known "session.trust_forwarded_for" "true" }}{{ end }}
{{- if .Values.metrics.enabled }}{{ $_ := set $known "metrics_listen" "[::]:9090" }}{{ end }}
{{- if .Values.access.packages }}{{ $_ := set $known "clusters.0.opensaola_namespace" .Values.access.packagesNamespace }}{{ end }}
{{- range $key, $value := merge (include "menagerie.flat" (dict "path" "" "value" .Values.settings) | fromYaml) $known }}
- name: MENAGERIE_{{ $key | upper | replace "." "__" }}
  value: {{ $value | quote }}
{{- end }}
{{- with .Values.env }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{/* Flattens settings, given as dotted keys or nested maps and lists, into lines like `clusters.1.name: "staging"`. */}}
{{- define "menagerie.flat" -}}
{{- $path := .path }}
{{- if kindIs "map" .value }}
{{- range $key, $value := .value }}{{ include "menagerie.flat" (dict "path" (list $path $key | compact | join ".") "value" $value) }}{{ end }}
{{- else if kindIs "slice" .value }}
{{- range $index, $value := .value }}{{ include "menagerie.flat" (dict "path" (printf "%s.%d" $path $index) "value" $value) }}{{ end }}
{{- else }}
{{ $path }}: {{ if kindIs "float64" .value }}{{ .value | int64 | toString | quote }}{{ else }}{{ .value | toString | quote }}{{ end }}
{{ end }}
{{- end }}
