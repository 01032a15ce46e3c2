/// The limits on what the keys of a scenario amount to together. Each is far above real use, and
/// near the size at which a run needs gigabytes of memory.
package enum SizeLimit: CaseIterable {
  case clusters, members, peerClusters, federatedClusters, faults, streams, routes
  case requestsInFlight, keys, existingCopies, zipfKeys, serviceImports, endpoints

  package var most: Int {
    switch self {
    case .clusters: 10_000
    case .members: 50_000
    case .peerClusters: 512
    case .federatedClusters: 5_000
    case .faults: 100_000
    case .streams: 10_000
    case .routes: 10_000_000
    case .requestsInFlight: 10_000_000
    case .keys: 30_000_000
    case .existingCopies: 100_000_000
    case .zipfKeys: 100_000_000
    case .serviceImports: 200_000
    case .endpoints: 10_000_000
    }
  }

  /// The count above which a run is likely to need a gigabyte or more; nil if that is the limit.
  package var costly: Int? {
    switch self {
    case .members, .requestsInFlight, .keys, .existingCopies, .endpoints: most / 4
    case .clusters, .peerClusters, .federatedClusters, .faults, .streams, .routes, .zipfKeys,
      .serviceImports:
      nil
    }
  }

  /// What is counted, in the plural.
  package var noun: String {
    switch self {
    case .clusters: "clusters"
    case .members: "etcd members"
    case .peerClusters: "clusters that all mirror one another"
    case .federatedClusters: "clusters in a federation"
    case .faults: "faults"
    case .streams: "streams of requests"
    case .routes: "routes from clients to members"
    case .requestsInFlight: "requests in flight"
    case .keys: "keys"
    case .existingCopies: "copies of existing keys"
    case .zipfKeys: "keys in Zipf distributions"
    case .serviceImports: "service imports"
    case .endpoints: "service endpoints"
    }
  }

  /// How it is counted.
  package var formula: String {
    switch self {
    case .clusters, .peerClusters, .federatedClusters: "regions x clusters, over all groups"
    case .members: "regions x clusters x members, over all groups"
    case .faults: "faults x repeats within the run"
    case .streams: "loads x their regions"
    case .routes: "loads x their regions x all members"
    case .requestsInFlight: "rate x timeout, or clients, over all loads and regions"
    case .keys: "keys x regions with clients, over all resources and namespaces"
    case .existingCopies: "keys that exist at the start x clusters that receive them"
    case .zipfKeys: "keys x regions, over all loads that choose keys by Zipf's law"
    case .serviceImports: "services x clusters"
    case .endpoints: "ready endpoints at the start, over all services and clusters"
    }
  }
}
