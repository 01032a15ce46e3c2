# A federation copies objects between the local clusters. A write still commits locally, and reaches
# the others half a round trip later. The price is that a cluster can answer with an old value.
# To follow a copy: fedsim trace builtin:6-synchronization --object flags
question: What does Seattle read after London, which is cut off, has changed an object?
duration: 1m
regions: [london, boston, seattle]
links:
  - { between: [london, boston], rtt: 70ms }
  - { between: [boston, seattle], rtt: 80ms }
  - { between: [london, seattle], rtt: 140ms }
groups:
  - { name: local, perRegion: 3 }
federation:
  strategy: peerWatch  # Each cluster watches the others, and commits a copy of their objects.
faults:
  - { at: 15s, for: 15s, kind: partition, isolate: london }
steps:  # Single requests for the ConfigMap "flags". `returns` says what a read must find.
  - { at: 5s, do: put, object: flags, value: blue, from: london }
  - { at: 6s, do: get, object: flags, from: seattle, returns: blue }
  - { at: 20s, do: put, object: flags, value: green, from: london }
  - { at: 25s, do: get, object: flags, from: seattle, returns: blue }  # A stale read
  - { at: 55s, do: get, object: flags, from: seattle, returns: green }
