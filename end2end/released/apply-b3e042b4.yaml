policies:
  - scope: test/shop
    team: Shop 商店
    contact: "#platform"
    ceilings: {ensembles: 4, memory: 24Gi}
    rules: {delete: needs_approval, scale: needs_approval}
bindings:
  - {group: shop-developers, role: operator, scope: test/shop}
receivers:
  - name: shop-hook
    scope: test/shop
    kind: webhook
    topics: [alerts, requests]
    urlFrom: {env: SHOP_HOOK_URL}
    secretFrom: {env: SHOP_HOOK_SECRET}
ensembles:
  - name: test/shop/zk
    members: 1
    version: 3.9.4
    pods: {labels: {team: shop}}
    settings: {maxClientCnxns: 150, extendedTypesEnabled: true, snapCount: 1000}
    onCreate: {preset: development}
schedules:
  - {ensemble: test/shop/zk, everyHours: 6, keep: 28}
