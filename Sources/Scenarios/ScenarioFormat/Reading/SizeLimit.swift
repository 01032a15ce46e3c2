/// The limits on totals that several scenario keys determine, such as regions x clusters x members.
/// Most are near the size at which a run needs gigabytes of memory.
package enum SizeLimit: CaseIterable {
  case clusters, members, peerClusters, federatedClusters, faults, streams, routes
  case requestsInFlight, keys, existingCopies, zipfKeys, serviceImports, endpoints
  case nodes, pods, cachedObjects, kubectlUsers, apiServerPaths, serviceRoutes, callPaths
  case namedObjects

  /// The largest count that is accepted.
  package var maximum: Int { definition.maximum }
  /// What is counted, in the plural.
  package var noun: String { definition.noun }
  /// How the count is calculated, in words.
  package var formula: String { definition.formula }

  /// The count above which a run is likely to need a gigabyte or more; nil if that is `maximum`.
  var warningThreshold: Int? {
    [.members, .requestsInFlight, .keys, .existingCopies, .endpoints].contains(self)
      ? maximum / 4 : nil
  }

  private var definition: (maximum: Int, noun: String, formula: String) {
    let clusterCount = "regions x clusters, over all groups"
    return switch self {
    case .clusters: (10_000, "clusters", clusterCount)
    case .members: (50_000, "etcd members", "regions x clusters x members, over all groups")
    case .peerClusters: (512, "clusters that all mirror one another", clusterCount)
    case .federatedClusters: (5_000, "clusters in a federation", clusterCount)
    case .faults: (100_000, "faults", "faults x repeats within the run")
    case .streams: (10_000, "streams of requests", "loads x their regions")
    case .routes:
      (10_000_000, "routes from clients to members", "loads x their regions x all members")
    case .requestsInFlight:
      (10_000_000, "requests in flight", "rate x timeout, or clients, over all loads and regions")
    case .keys:
      (30_000_000, "keys", "keys x regions with clients, over all resources and namespaces")
    case .existingCopies:
      (
        100_000_000, "copies of existing keys",
        "keys that exist at the start x clusters that receive them"
      )
    case .zipfKeys:
      (
        100_000_000, "keys in Zipf distributions",
        "keys x regions, over all loads that choose keys by Zipf's law"
      )
    case .namedObjects:
      (16, "named objects", "the different objects that steps put, or the services that they name")
    case .serviceImports: (200_000, "service imports", "services x clusters")
    case .nodes:
      (20_000, "Kubernetes nodes", "workers and those that autoscalers can add, over all clusters")
    case .pods:
      (
        600_000, "Kubernetes pods",
        "workers x pods per node, plus the replicas of services and steps"
      )
    case .serviceRoutes: (500_000, "routes of nodes to services", "workers x services")
    case .callPaths:
      (
        2_000_000, "network paths for calls",
        "places x (places + streams of requests), where each zone or API server is a place"
      )
    case .cachedObjects:
      (
        4_000_000, "objects in the caches of API servers",
        "API servers x (pods + 2 x workers + 256 x regions with a user), over all clusters"
      )
    case .kubectlUsers:
      (2_000, "kubectl users", "regions in \"users\" or with machines or nodes, over all clusters")
    case .apiServerPaths:
      (
        100_000, "network paths to API servers",
        "API servers x (API servers + zones with workers + regions with a user), over all clusters"
      )
    case .endpoints:
      (
        10_000_000, "service endpoints",
        "ready endpoints at the start, over all services and clusters"
      )
    }
  }
}
