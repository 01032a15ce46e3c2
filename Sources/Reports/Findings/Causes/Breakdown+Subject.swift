import FedsimResults

extension Breakdown {
  /// The time or the count that a breakdown divides, with its place and its period.
  package struct Subject {
    /// The requests whose mean latency is divided.
    package enum Sample {
      case slowest, average
      case median(isOfSeveralSeeds: Bool)
    }

    package enum Kind {
      case callDowntime, apiDowntime, missingPods, hubFailover, rollout, deadLease
      case blockedDeployments(isEverywhere: Bool)
      /// The average call, with its load if that is one of several.
      case call(load: String?)
      case requests(Attribution.Operation, Sample, RequestLayer, cluster: String?)
      case serializableRead
      /// The average or the slowest change, among all clusters or those that a fault has spared.
      case change(isAverage: Bool, isAmongOthers: Bool)
      case failedCalls, lostLeases, lostWrites, uncopiedChanges, emptyLookups
      case failedRequests(areOfKubectl: Bool)
    }

    package let kind: Kind
    /// The region of the clients, or that which receives a change; nil for all.
    package let region: String?
    package let occasion: Occasion?
    /// Whether the time had not ended with the run.
    package var isLowerBound: Bool

    init(_ kind: Kind, region: String? = nil, occasion: Occasion? = nil, isLowerBound: Bool = false)
    {
      (self.kind, self.region, self.occasion) = (kind, region, occasion)
      self.isLowerBound = isLowerBound
    }
  }
}

/// The part of a request's way that its recorded waits cover.
package enum RequestLayer {
  /// The whole request of one of etcd's own clients.
  case client
  /// An API server's request to etcd, without or with the trip to that server.
  case etcd, apiWithoutServer
}
