# If several clusters may write one object, both sides of a partition can change it. Both writes
# are acknowledged, but only one survives. A single Raft cluster would have refused London's write.
# To follow the write that loses: fedsim trace builtin:8-conflict --object flags --from london
question: Which value survives if both sides of a partition change the same object?
duration: 1m
regions: [london, boston, seattle]
links:
  - { between: [london, boston], rtt: 70ms }
  - { between: [boston, seattle], rtt: 80ms }
  - { between: [london, seattle], rtt: 140ms }
groups:
  - { name: local, perRegion: 3 }
federation:
  strategy: peerWatch
  conflicts: lastWriter  # Without this key, only the cluster that created an object may write it.
faults:
  - { at: 15s, for: 15s, kind: partition, isolate: london }
steps:
  - { at: 5s, do: put, object: flags, value: blue, from: london }
  - { at: 20s, do: put, object: flags, value: red, from: london }
  - { at: 22s, do: put, object: flags, value: green, from: seattle }  # The later write
  - { at: 25s, do: get, object: flags, from: london, returns: red }
  - { at: 55s, do: get, object: flags, from: london, returns: green }  # Red is lost.
