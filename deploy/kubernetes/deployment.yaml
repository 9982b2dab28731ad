# The Menagerie server. Create the Secret `menagerie-database` with the database URL under the key `url`; see docs/install/kustomize.md.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: menagerie
  labels: {app.kubernetes.io/name: menagerie}
spec:
  replicas: 2
  selector:
    matchLabels: {app.kubernetes.io/name: menagerie}
  # Replicas of different releases must not run side by side.
  strategy:
    type: Recreate
  template:
    metadata:
      labels: {app.kubernetes.io/name: menagerie}
    spec:
      serviceAccountName: menagerie
      enableServiceLinks: false
      terminationGracePeriodSeconds: 40
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: menagerie
          image: menagerie
          # Any setting from docs/reference/configuration.md can be set here.
          env:
            - {name: MENAGERIE_LISTEN, value: "[::]:8080"}
            - {name: MENAGERIE_CLUSTERS__0__NAME, value: local}
            - {name: MENAGERIE_CLUSTERS__0__ROUTE, value: direct}
            - name: MENAGERIE_DATABASE_URL
              valueFrom: {secretKeyRef: {name: menagerie-database, key: url}}
          ports:
            - {name: http, containerPort: 8080}
          livenessProbe:
            httpGet: {path: /healthz, port: http}
            timeoutSeconds: 5
          readinessProbe:
            httpGet: {path: /readyz, port: http}
            periodSeconds: 3
            timeoutSeconds: 5
          # Requests keep arriving until every node knows that the pod is terminating.
          lifecycle:
            preStop:
              sleep: {seconds: 5}
          resources:
            requests: {cpu: 100m, memory: 192Mi}
            limits: {memory: 1Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
      volumes:
        # An uploaded backup waits here while it is checked. The limit must be above `backup.max_mib`.
        - {name: tmp, emptyDir: {sizeLimit: 9Gi}}
---
apiVersion: v1
kind: Service
metadata:
  name: menagerie
  labels: {app.kubernetes.io/name: menagerie}
spec:
  selector: {app.kubernetes.io/name: menagerie}
  ports:
    - {name: http, port: 80, targetPort: http}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: menagerie
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: menagerie}
