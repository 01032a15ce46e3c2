duration: 8s
warmup: 2s
regions: [us-east-1, eu-west-1]
groups: [{ name: local, perRegion: 1 }]
federation: { strategy: peerWatch, services: [{ name: search, endpoints: { us-east-1: 1 } }] }
load: [{ from: eu-west-1, operation: call, service: search, arrivals: { every: 1s } }]
