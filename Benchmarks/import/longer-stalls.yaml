duration: 600s
regions: [a, b, c]
links:
  - { between: [a, b], rtt: 9ms }
  - { between: [a, c], rtt: 16ms }
  - { between: [b, c], rtt: 21ms }
groups: [{ name: etcd, members: { a: 1, b: 1, c: 1 }, leader: a }]
load: [{ from: everywhere, operation: put, members: nearestOnly, arrivals: { poisson: 5/s } }]
faults:
  - { at: 20s, for: 7s, every: 131s, kind: partition, isolate: a }
  - { at: 61s, for: 7s, every: 131s, kind: partition, isolate: b }
  - { at: 107s, for: 7s, every: 131s, kind: partition, isolate: c }
