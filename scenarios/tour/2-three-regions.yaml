# The same cluster, stretched over three sites. A write goes to the leader, which must hear from one
# more member before it commits. That makes one round trip for London, and two for the others.
# To follow one write: fedsim trace builtin:2-three-regions --follow write
question: What does a write cost if each member is in another region?
duration: 1m
regions: [london, boston, seattle]  # Any name will do if its links are given.
links:  # The round trips, as ping reports them
  - { between: [london, boston], rtt: 70ms }
  - { between: [boston, seattle], rtt: 80ms }
  - { between: [london, seattle], rtt: 140ms }
groups:
  - name: etcd
    members: { london: 1, boston: 1, seattle: 1 }
    leader: london
    electionTimeout: 1500ms  # etcd advises at least ten round trips.
load:
  - { from: everywhere, operation: put, arrivals: { poisson: 20/s } }
expect:
  - write{region=london} p50 < 75ms  # 70 ms to Boston and back
  - write{region=seattle} p50 > 210ms  # 140 ms to the leader and back, plus those 70 ms
