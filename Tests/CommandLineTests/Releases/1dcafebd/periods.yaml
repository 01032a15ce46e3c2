duration: 30s
warmup: 2s
regions: [us-east-1, us-east-2, us-west-2]
network: { jitter: 1ms }
links: [{ from: us-east-1, to: us-west-2, oneWay: 40ms }]
groups: [{ name: etcd, members: { us-east-1: 1, us-east-2: 1, us-west-2: 1 }, leader: us-east-1 }]
load: { from: us-west-2, operation: put, arrivals: { poisson: 5/s }, timeout: 1s }
faults:
  - { at: 5s, for: 2s, every: 4s, times: 2, kind: slowDisk, target: us-east-1, extra: 100ms }
  - { at: 16s, for: 6s, kind: partition, isolate: us-west-2 }
expect: write p95 < 2s
