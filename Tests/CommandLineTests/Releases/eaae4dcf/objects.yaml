duration: 8s
warmup: 2s
regions: [us-east-1, eu-west-1]
groups: [{ name: local, perRegion: 1 }]
federation: { strategy: peerWatch, conflicts: lastWriter }
steps:
  - { at: 3s, do: put, object: flags, value: blue, from: us-east-1 }
  - { at: 3010ms, do: put, object: flags, value: 2, from: eu-west-1 }
  - { at: 5s, do: get, object: flags, from: us-east-1, returns: 2 }
  - { at: 6s, do: delete, object: flags, from: us-east-1 }
