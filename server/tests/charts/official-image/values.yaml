image: {repository: docker.io/local/zookeeper, tag: 3.9.4}
replicaCount: 3
heapSize: 128
updateStrategy: {type: RollingUpdate}
env: []
