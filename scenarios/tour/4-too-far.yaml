# Raft needs a round trip that is well below the election timeout. Here it is longer, so a candidate
# gives up before its votes arrive. No machine fails, and yet the cluster stops working.
# To find the limit: fedsim sweep builtin:4-too-far --vary rtt=100ms..3s
question: What happens if a round trip takes longer than the election timeout?
duration: 1m
warmup: 0s  # Measuring would otherwise wait for the first leader.
regions: [ship, rig, shore]
links:  # Congested satellite links
  - { between: [ship, shore], rtt: 2500ms }
  - { between: [rig, shore], rtt: 2500ms }
  - { between: [ship, rig], rtt: 2500ms }
groups:
  - name: etcd
    members: { ship: 1, rig: 1, shore: 1 }
    electionTimeout: 1s  # etcd's default
load:
  - { from: everywhere, operation: put, arrivals: { poisson: 20/s } }
expect:
  - okRatio < 1%  # Almost no write succeeds.
suppressWarnings: [W203]  # fedsim would warn of these timers, which are the point here.
