# Kubernetes keeps its state in etcd, and etcd commits a write once a majority of its members has
# stored it. Within one region, that takes a few milliseconds.
question: How fast is etcd if all of its members are in one region?
duration: 30s
regions: [us-east-1]  # fedsim knows the round trips of cloud regions and their zones.
groups:  # A group is one etcd cluster.
  - { name: etcd, members: { us-east-1: 3 } }  # One member in each of three zones
load:  # Clients write 20 times a second, at random times.
  - { from: us-east-1, operation: put, arrivals: { poisson: 20/s } }
expect:  # The run exits with 1 if a limit is exceeded.
  - write p50 < 5ms
