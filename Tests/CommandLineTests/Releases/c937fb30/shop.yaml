duration: 40s
kubernetes:
  - { name: west, controlPlane: "aws:us-west-2", nodes: 2, distribution: k3s }
  - { name: east, controlPlane: "aws:us-east-1", nodes: 2 }
gitops: { tool: argocd, webhook: true }
services:
  - { name: shop, replicas: 4, routing: region, globalBalancer: anycast, dependsOn: [db] }
  - { name: db, replicas: 3, replication: primary }
load: [{ from: "aws:us-east-1", operation: call, service: shop, arrivals: { poisson: 2/s } }]
steps: [{ at: 5s, do: updateDeployment, name: shop }]
faults: [{ at: 20s, for: 10s, kind: partition, isolate: "aws:us-west-2" }]
