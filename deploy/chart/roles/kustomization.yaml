# The roles to view and change ensembles, used by deploy/kubernetes.
# The other files are for exact backups, for dry runs of pods, for OpenSaola's packages and operators, and for running Menagerie outside the cluster.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [read.yaml, act.yaml]
