apiVersion: middleware.cn/v1
kind: MiddlewareActionBaseline
metadata: {name: zookeeper-restart}
spec:
  baselineType: OpsAction
  actionType: restart
  steps:
  - name: restart
    # What the real one gives to a shell; the stand-in does the same without one.
    cmd: kubectl patch ZookeeperCluster {{ .Necessary.middlewareName }} --type=merge
