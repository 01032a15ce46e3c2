# The leader's region is cut off. Boston and Seattle are still a majority, so they elect a new
# leader. London's clients get no answer until the partition has healed.
# To see the votes: fedsim trace builtin:3-lost-leader --follow election
question: Who can write while the leader's region is cut off?
duration: 1m
regions: [london, boston, seattle]
links:
  - { between: [london, boston], rtt: 70ms }
  - { between: [boston, seattle], rtt: 80ms }
  - { between: [london, seattle], rtt: 140ms }
groups:
  - name: etcd
    members: { london: 1, boston: 1, seattle: 1 }
    leader: london
    electionTimeout: 1500ms  # A longer timeout makes the failover slower.
load:
  - { from: everywhere, operation: put, arrivals: { poisson: 20/s } }
faults:  # No packet enters or leaves London for 15 s.
  - { at: 15s, for: 15s, kind: partition, isolate: london }
expect:
  - client.outage{region=boston} < 8s  # The longest time without a successful write
  - client.outage{region=london} >= 15s
