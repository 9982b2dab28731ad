apiVersion: middleware.cn/v1
kind: MiddlewareConfiguration
metadata: {name: zookeeper-operator-dashboard}
spec: {template: "ConfigMap <name>-dashboard"}
