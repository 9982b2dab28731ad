replicaCount: 3
minServerId: 1
dataLogDir: ""
auth: false
commonAnnotations: {}
