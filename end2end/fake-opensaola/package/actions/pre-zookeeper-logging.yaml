apiVersion: middleware.cn/v1
kind: MiddlewareActionBaseline
metadata: {name: pre-zookeeper-logging}
spec:
  baselineType: PreAction
  actionType: logging
  steps:
  - name: variables
    # The real ones are written in CUE; the stand-in lays what the object declares over this.
    adds:
      pod:
        env:
        - {name: TZ, value: Asia/Shanghai}
        - {name: aliyun_logs_middlewarestdout, value: stdout}
        - {name: aliyun_logs_middlewarestdout_tags, value: "middleware_name={{ .Globe.Name }}"}
        - {name: aliyun_logs_middlewarelogstash, value: /data/filelogs/*.log}
        - {name: aliyun_logs_middlewarelogstash_tags, value: "middleware_name={{ .Globe.Name }}"}
