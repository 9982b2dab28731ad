# Build the image with `make image` or `docker build .`, push it, and set its location here.
image:
  # The name of the image, without its tag.
  repository: menagerie
  tag: "" # defaults to the chart's appVersion
  pullPolicy: IfNotPresent # the container's imagePullPolicy
  pullSecrets: [] # the Secrets for the registry, each as {name: NAME}

replicas: 2 # the number of pods; they share the database

# An upgrade stops all replicas before it starts new ones. A Job first tries the new image with the new values; see docs/install/upgrades.md.
upgradeCheck:
  enabled: true # if that Job fails, the old replicas keep running
  timeoutSeconds: 240 # includes pulling the image; raise Helm's `--timeout` with it

# Postgres 15 or newer. Name a Secret that contains its URL, or give the URL, which the chart stores in a Secret.
database:
  secret: "" # the name of that Secret
  key: url # the key of the URL in it
  url: "" # used if no Secret is named

# A small Postgres for a trial: one pod, one volume, no backup.
postgres:
  enabled: false # starts it beside Menagerie
  image: docker.io/library/postgres:17 # must behave like the official image
  storage: 1Gi # the size of its volume
  storageClass: "" # empty for the cluster's default
  password: "" # generated and kept if empty; set it with Argo CD or `helm template`, which would generate a new one each time

# The cluster that Menagerie runs in.
cluster:
  name: local # its name in the UI and in URLs
  namespace: "" # limits Menagerie and its permissions to this namespace

# Menagerie's Kubernetes permissions; see docs/install/permissions.md. Each user is also limited by their own roles.
access:
  change: true # create, scale, restart, upgrade … ensembles; if false, Menagerie only shows them
  # Two roles of `change` can be left out, or limited to a list of namespaces. An empty list means all that Menagerie watches.
  secrets: {enabled: true, namespaces: []} # get, create and delete Secrets; needed to create, scale, secure and delete ensembles
  platformActions: {enabled: true, namespaces: []} # create MiddlewareActions, for OpenSaola's own restart
  portForward: false # connect to members through the API server, if network policies block access to their pods
  files: false # run commands in pods, for exact backups and their restores
  admission: false # create pods, which Menagerie does only as a dry run, so that plans show what admission policies refuse
  operators: false # manage OpenSaola's MiddlewareOperators
  packages: false # manage OpenSaola's packages
  packagesNamespace: middleware-operator # where OpenSaola keeps its packages

# Any setting from docs/reference/configuration.md, as a dotted key (`session.idle_minutes: 30`) or nested maps and lists (`session: {idle_minutes: 30}`).
settings: {}

# Extra environment variables, and volumes for files that `settings` refers to, such as kubeconfigs and certificates.
env: []
volumes: [] # added to Menagerie's pod
volumeMounts: [] # added to its container

service:
  type: ClusterIP # the type of the Service for pages and REST
  port: 80 # the Service's port
  annotations: {} # such as those for a load balancer

# Users sign in over HTTPS. The path may be a prefix on a host shared with other tools.
ingress:
  enabled: false # creates an Ingress, and sets public_url
  className: "" # empty for the cluster's default
  host: menagerie.example # the host name that users open
  path: / # such as /menagerie
  tlsSecret: "" # the Secret with the certificate for the host
  annotations: {} # for uploads through ingress-nginx: {nginx.ingress.kubernetes.io/proxy-body-size: 32m}

metrics:
  enabled: false # serves /metrics on port 9090, without authentication
  serviceMonitor: false # needs the Prometheus operator
  rules: false # a PrometheusRule with Menagerie's alert rules, if you alert from Prometheus
  dashboard: false # a ConfigMap for Grafana's sidecar
  labels: {} # labels that your Prometheus selects the ServiceMonitor and PrometheusRule by

# Restricts traffic to Menagerie's pods. `from` and `metricsFrom` list NetworkPolicy peers.
# An empty `from` allows all traffic to the UI; an empty `metricsFrom` blocks all traffic to the metrics.
networkPolicy:
  enabled: false # creates the NetworkPolicy
  from: [] # the peers that may reach pages and REST
  metricsFrom: [] # the peers that may reach the metrics

serviceAccount:
  annotations: {} # such as those for a cloud's workload identity

resources:
  requests: {cpu: 100m, memory: 192Mi} # of each replica
  limits: {memory: 1Gi} # of each replica

podAnnotations: {} # for Menagerie's own pods, like the four below
podLabels: {} # added to the chart's labels
nodeSelector: {} # as in a pod spec
tolerations: [] # as in a pod spec
affinity: {} # as in a pod spec
