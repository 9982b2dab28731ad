image: {repository: docker.io/local/zookeeper, tag: 3.9.7}
replicaCount: 3
heapSize: 128
updateStrategy: {type: RollingUpdate}
env: []
