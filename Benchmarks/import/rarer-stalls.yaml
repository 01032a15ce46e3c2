duration: 1500s
regions: [a, b, c]
links:
  - { between: [a, b], rtt: 70ms }
  - { between: [a, c], rtt: 110ms }
  - { between: [b, c], rtt: 150ms }
groups: [{ name: etcd, members: { a: 1, b: 1, c: 1 }, leader: a }]
load: [{ from: everywhere, operation: put, members: nearestOnly, arrivals: { poisson: 5/s } }]
faults:
  - { at: 100s, for: 2600ms, every: 211s, kind: pause, target: leader }
