apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "menagerie.name" . }}
  labels: {{- include "menagerie.labels" . | nindent 4 }}
  {{- with .Values.serviceAccount.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
{{- /* Creates and binds the roles of each enabled file in roles/, cluster-wide or in one namespace. */}}
{{- $access := .Values.access }}
{{- $wished := dict "read" true "act" $access.change "reach" $access.portForward "files" $access.files "operators" $access.operators "packages" $access.packages }}
{{- range $file, $is := $wished }}
{{- if $is }}
{{- $namespace := ternary $access.packagesNamespace $.Values.cluster.namespace (eq $file "packages") }}
{{- if eq $file "operators" }}{{ $namespace = "" }}{{ end }}
{{- range $document := splitList "\n---\n" ($.Files.Get (printf "roles/%s.yaml" $file)) }}
{{- $role := fromYaml $document }}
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
