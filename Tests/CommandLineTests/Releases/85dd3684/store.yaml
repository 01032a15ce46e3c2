duration: 40s
kubernetes:
  - { name: west, controlPlane: "aws:us-west-2", nodes: 3, podsPerNode: 0, outOfServiceAfter: 5s }
  - { name: east, controlPlane: "aws:us-east-1", nodes: 3, podsPerNode: 0 }
gitops: { tool: flux, webhook: true, wave: 1, skipAfter: 5s, wait: 30s }
services:
  - name: store
    replicas: 4
    podRate: 5/s
    maxReplicas: 6
    targetUtilization: 70%
    globalBalancer: { preset: dns, seesErrors: true }
load:
  - { from: "aws:us-west-2", operation: call, connection: http2, connectionCount: 4, arrivals: { poisson: 5/s } }
steps: [{ at: 15s, do: updateDeployment, name: store }]
faults:
  - { at: 8s, for: 4s, kind: podCrash, service: store }
  - { at: 25s, kind: regionLoss, region: "aws:us-west-2" }
