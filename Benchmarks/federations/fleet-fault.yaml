duration: 60s
regions: ["aws:us-east-1", "aws:us-west-2", "aws:eu-west-1"]
groups: [{ name: hub, members: {"aws:us-east-1": 3} }, { name: m, perRegion: 3, clusters: 333 }]
federation: { preset: karmada-pull, hub: hub, placement: { clusters: 3 } }
load: [{ from: "aws:us-east-1", to: hub, operation: put, arrivals: { poisson: 3/s } }]
faults: [{ at: 10s, for: 20s, kind: regionLoss, region: "aws:eu-west-1" }]
