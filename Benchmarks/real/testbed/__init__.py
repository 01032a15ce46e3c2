"""Runs a plan on real etcd processes. It knows nothing of fedsim."""
