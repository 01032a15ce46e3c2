"""Tests of `compare`. They need fedsim on the path, and `real_run` also etcd and root."""
