# A token for running Menagerie outside this cluster. It is valid until this Secret is deleted, whereas some cloud providers limit tokens
# from `kubectl create token` to a day or two.
apiVersion: v1
kind: Secret
metadata:
  name: menagerie-token
  namespace: menagerie
  annotations: {kubernetes.io/service-account.name: menagerie}
type: kubernetes.io/service-account-token
