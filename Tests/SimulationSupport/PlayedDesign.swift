/// Small scenarios whose effects can be calculated. The round trips are 40, 100 and 160 ms.
package enum PlayedDesign {
  package static let world: String = """
    duration: 20s
    regions: [a, b, c]
    links:
      - { between: [a, b], rtt: 40ms }
      - { between: [a, c], rtt: 100ms }
      - { between: [b, c], rtt: 160ms }

    """
  package static let load: String =
    "load: { from: everywhere, operation: put, arrivals: { fixed: 2/s } }\n"
  package static let stretched: String =
    world + load + "groups: [{ name: etcd, members: { a: 1, b: 1, c: 1 }, leader: a }]\n"

  /// Returns a federation with these keys, of one cluster with a single member in each region.
  package static func federated(_ keys: String = "strategy: peerWatch") -> String {
    world + load + "groups: [{ name: local, perRegion: 1 }]\nfederation: { \(keys) }\n"
  }
}
