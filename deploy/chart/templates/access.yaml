apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "menagerie.name" . }}
  labels: {{- include "menagerie.labels" . | nindent 4 }}
  {{- with .Values.serviceAccount.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
{{- /* Creates and binds the roles of each enabled file in roles/, cluster-wide (the empty namespace) or in namespaces. */}}
{{- $access := .Values.access }}
{{- $wished := dict "read" true "act" $access.change "reach" $access.portForward "files" $access.files "admission" $access.admission "operators" $access.operators "packages" $access.packages }}
{{- $separate := dict "menagerie-secrets" $access.secrets "menagerie-platform-actions" $access.platformActions }}
{{- range $file, $is := $wished }}
{{- if $is }}
{{- $everywhere := ternary $access.packagesNamespace $.Values.cluster.namespace (eq $file "packages") }}
{{- if eq $file "operators" }}{{ $everywhere = "" }}{{ end }}
{{- range $document := splitList "\n---\n" ($.Files.Get (printf "roles/%s.yaml" $file)) }}
{{- $role := fromYaml $document }}
{{- /* `helm upgrade --reuse-values` leaves out values that the earlier chart lacked. */}}
{{- $choice := get $separate $role.metadata.name | default dict }}
{{- $namespaces := $choice.namespaces | default (list $everywhere) | uniq }}
{{- if not (dig "enabled" true $choice) }}{{ $namespaces = list }}{{ end }}
{{- range $namespace := $namespaces }}
{{- $name := printf "%s%s" (include "menagerie.name" $) (trimPrefix "menagerie" $role.metadata.name) }}
{{- if not $namespace }}{{ $name = printf "%s-%s" $.Release.Namespace $name }}{{ end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ ternary "Role" "ClusterRole" (not (empty $namespace)) }}
metadata:
  name: {{ $name }}
  {{- with $namespace }}
  namespace: {{ . }}
  {{- end }}
  labels: {{- include "menagerie.labels" $ | nindent 4 }}
rules: {{- toYaml $role.rules | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ ternary "RoleBinding" "ClusterRoleBinding" (not (empty $namespace)) }}
metadata:
  name: {{ $name }}
  {{- with $namespace }}
  namespace: {{ . }}
  {{- end }}
  labels: {{- include "menagerie.labels" $ | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: {{ ternary "Role" "ClusterRole" (not (empty $namespace)) }}
  name: {{ $name }}
subjects:
  - kind: ServiceAccount
    name: {{ include "menagerie.name" $ }}
    namespace: {{ $.Release.Namespace }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
