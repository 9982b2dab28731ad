{{- /*
An upgrade stops all replicas, so a Job first tries the new image with the new values. If it fails, Helm changes nothing.

Argo CD would run a `pre-upgrade` hook before the first sync too, when the ServiceAccount doesn't exist. So there it has a wave of its own,
after the other objects and before the Deployment.
*/}}
{{- if include "menagerie.checksUpgrades" . }}
{{- $name := printf "%s-check" (include "menagerie.name" .) }}
{{- if not .Values.database.secret }}
# Helm writes the release's own Secrets only after the hooks.
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  labels: {{- include "menagerie.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: pre-upgrade,pre-rollback
    helm.sh/hook-weight: "-1"
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    argocd.argoproj.io/hook: Sync
    argocd.argoproj.io/hook-delete-policy: BeforeHookCreation
    argocd.argoproj.io/sync-wave: "0"
stringData:
  {{- if .Values.postgres.enabled }}
  url: {{ include "menagerie.postgres.url" (dict "root" . "password" (include "menagerie.postgres.password" .)) }}
  {{- else }}
  url: {{ .Values.database.url | quote }}
  {{- end }}
---
{{- end }}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}
  labels: {{- include "menagerie.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: pre-upgrade,pre-rollback
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    argocd.argoproj.io/hook: Sync
    argocd.argoproj.io/hook-delete-policy: BeforeHookCreation,HookSucceeded
    argocd.argoproj.io/sync-wave: "1"
spec:
  backoffLimit: 0
  # Ends a pod whose image or Secret is missing. The default is within Helm's own timeout.
  activeDeadlineSeconds: {{ dig "timeoutSeconds" 240 (.Values.upgradeCheck | default dict) }}
  # A failed Job stays for its log.
  ttlSecondsAfterFinished: 86400
  template:
    metadata:
      {{- /* Another name keeps the pod out of the Services and the PodDisruptionBudget. A sidecar would keep the Job from ending. */}}
      {{- $labels := dict "app.kubernetes.io/name" "menagerie-check" "sidecar.istio.io/inject" "false" "kuma.io/sidecar-injection" "disabled" }}
      {{- $annotations := dict "linkerd.io/inject" "disabled" "consul.hashicorp.com/connect-inject" "false" "vault.hashicorp.com/agent-pre-populate-only" "true" }}
      labels: {{- merge $labels (.Values.podLabels | default dict) (include "menagerie.labels" . | fromYaml) | toYaml | nindent 8 }}
      annotations: {{- merge $annotations (.Values.podAnnotations | default dict) | toYaml | nindent 8 }}
    spec:
      {{- include "menagerie.pod" . | nindent 6 }}
      restartPolicy: Never
      containers:
        - name: menagerie
          {{- include "menagerie.container" . | nindent 10 }}
          args: [serve, --dry-run]
          terminationMessagePolicy: FallbackToLogsOnError
          env:
            {{- if .Values.database.secret }}
            {{- include "menagerie.databaseEnv" . | nindent 12 }}
            {{- else }}
            - name: MENAGERIE_DATABASE_URL
              valueFrom: {secretKeyRef: {name: {{ $name }}, key: url}}
            {{- end }}
            {{- include "menagerie.env" . | trim | nindent 12 }}
          {{- with .Values.volumeMounts }}
          volumeMounts: {{- toYaml . | nindent 12 }}
          {{- end }}
      {{- with .Values.volumes }}
      volumes:
        {{- range . }}
        {{- /* A running replica may hold the claim on another node. */}}
        {{- if .persistentVolumeClaim }}
        - {name: {{ .name | quote }}, emptyDir: {}}
        {{- else }}
        - {{ toJson . }}
        {{- end }}
        {{- end }}
      {{- end }}
      {{- /* The replicas still run, so a rule that keeps them apart could leave no node. */}}
      {{- with omit (.Values.affinity | default dict) "podAntiAffinity" }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
{{- end }}
