duration: 12s
regions: [office, plant]
links: [{ between: [office, plant], rtt: 60ms, jitter: 2ms }]
groups: [{ name: local, perRegion: 1 }]
federation: { strategy: peerWatch }
steps:
  - { at: 3s, do: export, service: orders, from: office, endpoints: 2 }
  - { at: 5s, do: resolve, service: orders, from: plant, returns: office }
  - { at: 7s, do: withdraw, service: orders, from: office }
  - { at: 9s, do: resolve, service: orders, from: plant, returns: absent }
