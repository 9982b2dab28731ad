# @NAMESPACE@/@NAME@: a ZookeeperCluster of Stackable's with one role group and no TLS.
apiVersion: zookeeper.stackable.tech/v1alpha1
kind: ZookeeperCluster
metadata: {name: @NAME@, namespace: @NAMESPACE@}
spec:
  image: {productVersion: @VERSION@}
  clusterConfig: {tls: {serverSecretClass: null}}
  servers:
    roleConfig: {listenerClass: cluster-internal}
    roleGroups:
      default: {replicas: 3, config: {myidOffset: 1, resources: {memory: {limit: 384Mi}, storage: {data: {capacity: 1Gi}}}}}
