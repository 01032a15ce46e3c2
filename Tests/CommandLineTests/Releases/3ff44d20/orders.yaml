format: fedsim.scenario/1
duration: 40s
kubernetes:
  - { name: eu, controlPlane: "aws:eu-west-1", nodes: 3, podsPerNode: 0 }
  - { name: us, controlPlane: "aws:us-east-1", nodes: 3, podsPerNode: 0 }
services:
  - { name: orders, replicas: 2, dependsOn: [postgres], globalBalancer: anycast }
  - name: postgres
    replicas: 2
    replication: primary
    regions: ["aws:eu-west-1", "aws:us-east-1"]
    replicationLag: 1s
    promoteAfter: 10s
load: [{ from: "aws:us-east-1", operation: call, service: orders, arrivals: { poisson: 5/s } }]
faults: [{ at: 5s, kind: regionLoss, region: "aws:eu-west-1" }]
