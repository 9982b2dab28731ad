---
policies:
- scope: test/shop
  team: Shop 商店
  contact: "#platform"
  ceilings:
    ensembles: 4
    memory: 24Gi
  rules:
    delete: needs_approval
    scale: needs_approval
  timeZone: UTC
bindings:
- group: shop-developers
  role: operator
  scope: test/shop
receivers:
- name: shop-hook
  scope: test/shop
  kind: webhook
  topics:
  - alerts
  - requests
  severity: warning
  language: en
ensembles:
- name: test/shop/zk
  members: 1
  version: "3.9.4"
  pods:
    cpu: "1"
    memory: 2Gi
    heapMb: 1024
    antiAffinity: preferred
    labels:
      team: shop
    logLevel: INFO
    logFormat: text
    zoneSpread: "off"
  settings:
    4lw.commands.whitelist: srvr,mntr,ruok
    autopurge.purgeInterval: "1"
    autopurge.snapRetainCount: "3"
    extendedTypesEnabled: "true"
    initLimit: "30"
    maxClientCnxns: "150"
    snapCount: "1000"
    syncLimit: "5"
    tickTime: "2000"
  onCreate:
    driver: stateful_set
    storage: 20Gi
    storageClass: standard
