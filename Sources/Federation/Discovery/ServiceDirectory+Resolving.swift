import FedsimKeyValue

/// One cluster's part of an answer.
public struct ServiceBackend: Equatable, Sendable {
  public var cluster: ClusterID
  /// Ready endpoints there, as the asked cluster knows.
  public var readyEndpoints: Int
  /// The revision of that cluster's store at which the listed pods were ready; nil if callers use a
  /// gateway or another stable address.
  public var podsAsOf: Revision?

  public init(cluster: ClusterID, readyEndpoints: Int) {
    self.cluster = cluster
    self.readyEndpoints = readyEndpoints
  }
}

/// A Service as one importer sees it: derived from the copies it holds, never stored or shared.
public struct ServiceImport: Equatable, Sendable {
  public var service: ServiceID
  /// Every cluster whose export is known here, ready or not, ascending.
  public var backends: [ServiceBackend]
}

/// The rule that selects the ready endpoints that a name stands for.
public enum EndpointChoice: String, CaseIterable, Hashable, Sendable {
  /// The endpoints of the nearest cluster that has any; the asked one is nearest.
  case nearest
  /// The endpoints of the asked cluster, else all others alike (Submariner Lighthouse).
  case localFirst
  /// All in the asked cluster's region, else in the nearest region that has any (Istio).
  case locality
  /// Every ready endpoint alike (KEP-1645).
  case all
  /// Every ready endpoint: a proxy beside the clients calls the nearest, leaves out who fails, and
  /// tries another.
  case ambassador
}

/// The answer to a name.
public enum ServiceAnswer: Equatable, Sendable {
  /// Ready endpoints, at least one in each backend; clusters ascending.
  case endpoints([ServiceBackend])
  /// No such name, or nothing ready behind it.
  case nxdomain

  public var backends: [ServiceBackend] {
    if case .endpoints(let backends) = self { backends } else { [] }
  }
}

extension ServiceDirectory {
  /// `service` as the cluster sees it whose `store` this is. With an origin's own store, it holds
  /// the truth about that origin.
  public func importView(of service: ServiceID, in store: Store) -> ServiceImport {
    var backends = entries[Int(service.index)].backings.compactMap { backing in
      readyEndpoints(backing, in: store).map {
        ServiceBackend(cluster: backing.cluster, readyEndpoints: $0)
      }
    }
    if entries[Int(service.index)].isContested, backends.count > 1 {
      let merge = merge(of: service, in: store)
      backends.removeAll { !merge.reaches($0.cluster, port: Self.port) }
    }
    return ServiceImport(service: service, backends: backends)
  }

  /// Returns whether `store` has the export of `cluster`, but ignores it because of its port.
  public func hasPortConflict(_ service: ServiceID, in cluster: ClusterID, seenBy store: Store)
    -> Bool
  {
    entries[Int(service.index)].isContested
      && readyEndpoints(of: service, in: cluster, seenBy: store) != nil
      && !merge(of: service, in: store).reaches(cluster, port: Self.port)
  }

  /// Returns the merge of those exports of `service` that `store` knows of.
  public func merge(of service: ServiceID, in store: Store) -> ExportMerge {
    ExportMerge(
      entries[Int(service.index)].backings
        .filter { store.record(of: $0.export) != nil }.map(\.record))
  }

  /// Ready endpoints of `service` in `cluster` as `store` has it; nil if no export is known.
  public func readyEndpoints(
    of service: ServiceID, in cluster: ClusterID, seenBy store: Store
  ) -> Int? {
    backing(of: service, in: cluster).flatMap { readyEndpoints($0, in: store) }
  }

  /// Returns the counter of the version that `store` has of the endpoints of `service` in
  /// `cluster`; nil if it has none.
  public func version(of service: ServiceID, in cluster: ClusterID, seenBy store: Store) -> UInt64?
  {
    endpoints(of: service, in: cluster).flatMap { store.record(of: $0) }?.value.objectVersion
      .counter
  }

  private func readyEndpoints(_ backing: Backing, in store: Store) -> Int? {
    guard store.record(of: backing.export) != nil else { return nil }
    return backing.slices.reduce(0) { sum, key in
      sum + Int(store.record(of: key)?.value.objectVersion.detail ?? 0)
    }
  }

  /// Returns the answer to `service` for a client in `cluster` that asks the member with this
  /// `store`. Endpoints in `lost` clusters count only where there are no others, as a cluster that
  /// hears of nobody may be cut off itself; not even then if it `trustsLosses`. Those in `unknown`
  /// clusters never count.
  public func resolve(
    _ service: ServiceID, from cluster: ClusterID, view store: Store, choice: EndpointChoice,
    lost: ClusterSet = ClusterSet(), trustsLosses: Bool = false, unknown: ClusterSet = ClusterSet()
  ) -> ServiceAnswer {
    let all = importView(of: service, in: store).backends.filter {
      $0.readyEndpoints > 0 && !unknown.contains($0.cluster)
    }
    let heard = all.filter { !lost.contains($0.cluster) }
    let ready = heard.isEmpty && !trustsLosses ? all : heard
    guard let nearest = nearest(of: ready, to: cluster) else { return .nxdomain }
    switch choice {
    case .all, .ambassador: return .endpoints(ready)
    case .nearest: return .endpoints([nearest])
    case .localFirst: return .endpoints(nearest.cluster == cluster ? [nearest] : ready)
    case .locality:
      let region = site(nearest.cluster).region
      return .endpoints(ready.filter { site($0.cluster).region == region })
    }
  }

  /// Returns the answer to the names of the pods of `service` in one cluster, if it is headless:
  /// its ready endpoints there, whatever else there is.
  public func resolve(
    _ service: ServiceID, in cluster: ClusterID, view store: Store
  ) -> ServiceAnswer {
    guard let ready = readyEndpoints(of: service, in: cluster, seenBy: store), ready > 0 else {
      return .nxdomain
    }
    return .endpoints([ServiceBackend(cluster: cluster, readyEndpoints: ready)])
  }

  private func nearest(
    of backends: [ServiceBackend], to cluster: ClusterID
  ) -> ServiceBackend? {
    if let local = backends.first(where: { $0.cluster == cluster }) { return local }
    return backends.min { distance(cluster, $0.cluster) < distance(cluster, $1.cluster) }
  }

  private func site(_ cluster: ClusterID) -> Site { sites[Int(cluster.index)] }
}
