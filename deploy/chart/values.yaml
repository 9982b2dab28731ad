# `make image` or `docker build .` makes the image; this is where you pushed it.
image:
  repository: menagerie
  tag: "" # the chart's appVersion
  pullPolicy: IfNotPresent
  pullSecrets: []

replicas: 2

# Postgres 15 or newer: a Secret that has its URL, or the URL itself, which becomes a Secret of this release.
database:
  secret: ""
  key: url
  url: ""

# A small Postgres for a trial: one pod, one volume, no backup.
postgres:
  enabled: false
  image: docker.io/library/postgres:17
  storage: 1Gi
  storageClass: ""
  password: "" # drawn at random and kept; set it with Argo CD or `helm template`, which would draw a new one each time

# The cluster in which the panel runs.
cluster:
  name: local # as pages and addresses call it
  namespace: "" # the only namespace to look and act in; its rights end there, too

# What the panel may do in Kubernetes; see docs/permissions.md. People's own roles come on top.
access:
  change: true # create, scale, restart, upgrade … ensembles; without it the panel only shows them
  portForward: false # ask members through the API server, where network policies keep the panel from their pods
  operators: false # OpenSaola's MiddlewareOperators
  packages: false # OpenSaola's packages
  packagesNamespace: middleware-operator

# Any key of docs/install.md, by its name (`session.idle_minutes: 30`) or as maps and lists (`session: {idle_minutes: 30}`).
settings: {}

# More environment variables, and files for `settings` to name: kubeconfigs, certificates.
env: []
volumes: []
volumeMounts: []

service:
  type: ClusterIP
  port: 80
  annotations: {}

# People sign in by HTTPS. The path may be one below which other tools live, too.
ingress:
  enabled: false
  className: ""
  host: menagerie.example
  path: /
  tlsSecret: ""
  annotations: {} # for uploads through ingress-nginx: {nginx.ingress.kubernetes.io/proxy-body-size: 32m}

metrics:
  enabled: false
  serviceMonitor: false # needs the Prometheus operator
  rules: false # a PrometheusRule with Menagerie's alert rules, for those who alert from Prometheus
  dashboard: false # a ConfigMap for Grafana's sidecar
  labels: {} # by which your Prometheus finds it

# Who reaches the panel's pods. `from` has the peers of a Kubernetes NetworkPolicy; without any, everybody reaches its pages and nobody its metrics.
networkPolicy:
  enabled: false
  from: []
  metricsFrom: []

serviceAccount:
  annotations: {}

resources:
  requests: {cpu: 100m, memory: 192Mi}
  limits: {memory: 1Gi}

podAnnotations: {}
podLabels: {}
nodeSelector: {}
tolerations: []
affinity: {}
