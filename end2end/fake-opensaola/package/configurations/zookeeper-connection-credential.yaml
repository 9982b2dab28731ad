apiVersion: middleware.cn/v1
kind: MiddlewareConfiguration
metadata: {name: zookeeper-connection-credential}
spec: {template: "Secret <name>-credential with endpoint and port"}
