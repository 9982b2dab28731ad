# Menagerie's namespace and service account. The account has no permissions until a role is bound to it.
apiVersion: v1
kind: Namespace
metadata:
  name: menagerie
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: menagerie
  namespace: menagerie
