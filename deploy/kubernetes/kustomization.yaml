# `kubectl apply -k deploy/kubernetes` installs Menagerie with permission to view and change every ensemble in the cluster.
# The namespace must exist.
# To use another namespace or image, list this directory as a resource in your own kustomization.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: menagerie
resources:
  - service-account.yaml
  - deployment.yaml
  - ../chart/roles
  - bind-read.yaml
  - bind-act.yaml
# Otherwise `kubectl delete -k` would delete the namespace, and with it every ensemble that runs there.
patches:
  - patch: |-
      $patch: delete
      apiVersion: v1
      kind: Namespace
      metadata:
        name: menagerie
