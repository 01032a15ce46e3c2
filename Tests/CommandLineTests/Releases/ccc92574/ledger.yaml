regions: [{ name: "aws:eu-west-1", zoneNames: [eu-west-1b, eu-west-1c, eu-west-1a] }]
kubernetes: { controlPlane: "aws:eu-west-1", nodes: 3, podsPerNode: 0 }
services:
  - { name: ledger, replicas: 3, dependsOn: postgres }
  - { name: postgres, replicas: 2, replication: primary, synchronous: true, dataDurability: preferred }
load: [{ from: "aws:eu-west-1", operation: call, arrivals: { poisson: 2/s } }]
faults: [{ at: 10s, kind: zoneLoss, region: "aws:eu-west-1", zone: 1 }]
duration: 70s
