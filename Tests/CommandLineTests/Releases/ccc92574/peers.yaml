regions: ["aws:eu-west-1", "aws:us-west-2"]
groups: [{ name: local, perRegion: 3 }]
federation:
  strategy: peerWatch
  services: [{ name: search, endpoints: { "aws:eu-west-1": 3 } }]
load:
  - { name: writers, from: everywhere, operation: put, arrivals: { poisson: 4/s }, keys: { count: 2 } }
  - { name: callers, from: "aws:us-west-2", operation: call, service: search, arrivals: { poisson: 4/s } }
faults:
  - { at: 4s, kind: endpoints, service: search, group: "aws:eu-west-1", ready: 2 }
  - { at: 6s, kind: crash, target: leader, group: "aws:eu-west-1" }
warmup: 1s
duration: 12s
