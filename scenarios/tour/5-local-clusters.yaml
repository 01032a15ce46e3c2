# The sites, load and fault of file 3, but with a whole cluster at each site. Raft never leaves a
# site, so writes are fast and survive the partition. However, the clusters share nothing yet.
# To see both designs: fedsim compare builtin:3-lost-leader builtin:5-local-clusters
question: Who can write while London is cut off, if each region has its own cluster?
duration: 1m
regions: [london, boston, seattle]
links:
  - { between: [london, boston], rtt: 70ms }
  - { between: [boston, seattle], rtt: 80ms }
  - { between: [london, seattle], rtt: 140ms }
groups:  # Three separate clusters, each with three members
  - { name: local, perRegion: 3 }
load:
  - { from: everywhere, operation: put, arrivals: { poisson: 20/s } }
faults:
  - { at: 15s, for: 15s, kind: partition, isolate: london }
expect:
  - write p50 < 5ms
  - okRatio >= 100%
