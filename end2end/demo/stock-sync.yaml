# stock/stock-sync: a client of zk-inventory that polls a znode 40 times a second, instead of watching it.
apiVersion: v1
kind: Namespace
metadata: {name: stock}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: stock-sync, namespace: stock}
spec:
  selector: {matchLabels: {app: stock-sync}}
  template:
    metadata:
      labels: {app: stock-sync}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: stock-sync
        image: docker.io/local/zookeeper:3.9.7
        env: [{name: ZK_CLIENT_HEAP, value: "32"}]
        command:
        - sh
        - -c
        - while sleep 1; do yes get /inventory/config/warehouses | head -n 40; done | zkCli.sh -server zk-inventory-client.inventory >/dev/null
