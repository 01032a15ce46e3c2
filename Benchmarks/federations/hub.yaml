kubernetes:
  - { name: hub, controlPlane: "aws:us-east-1", nodes: 0 }
  - { name: a, controlPlane: "aws:us-east-1", nodes: 100 }
  - { name: b, controlPlane: "aws:us-west-2", nodes: 100 }
  - { name: c, controlPlane: "aws:eu-west-1", nodes: 100 }
federation: { preset: karmada-pull, hub: hub, evictAfter: 30s }
services: [{ name: shop, replicas: 300, globalBalancer: dns }]
load: [{ from: ["aws:us-east-1", "aws:us-west-2", "aws:eu-west-1"], operation: call, arrivals: { poisson: 20/s } }]
steps: [{ at: 30s, do: updateDeployment, name: shop }]
