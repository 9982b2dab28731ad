apiVersion: middleware.cn/v1
kind: MiddlewareActionBaseline
metadata: {name: pre-zookeeper-logging}
spec:
  baselineType: PreAction
  actionType: logging
  steps:
  # The real steps are written in CUE. Here `when` names the parameter that turns a step on.
  - name: stdout
    when: stdoutLogging
    adds:
      pod:
        env:
        - {name: aliyun_logs_middlewarestdout, value: stdout}
        - {name: aliyun_logs_middlewarestdout_tags, value: "middleware_name={{ .Globe.Name }}"}
  - name: files
    when: fileLogging
    adds:
      pod:
        env:
        - {name: aliyun_logs_middlewarelogstash, value: /data/filelogs/*.log}
        - {name: aliyun_logs_middlewarelogstash_tags, value: "middleware_name={{ .Globe.Name }}"}
