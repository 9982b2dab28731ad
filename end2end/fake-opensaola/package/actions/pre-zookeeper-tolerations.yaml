apiVersion: middleware.cn/v1
kind: MiddlewareActionBaseline
metadata: {name: pre-zookeeper-tolerations}
spec: {baselineType: PreAction, actionType: tolerations}
