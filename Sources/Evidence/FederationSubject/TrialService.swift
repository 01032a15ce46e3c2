import FedsimFederation
import FedsimKeyValue
import FedsimSimKernel

/// A service that every cluster of a trial runs, but a hub: what each exports of it, and what each
/// answers to who asks for it.
struct TrialService: Sendable {
  /// The time between two queries to each cluster.
  static let interval = SimDuration.milliseconds(500)

  private let directory: ServiceDirectory
  private let id: ServiceID

  /// Its objects get their numbers in `catalogue`.
  init(clusterCount: Int, besides hub: ClusterID?, _ catalogue: inout ObjectCatalogue) {
    var directory = ServiceDirectory(
      distances: Array(repeating: Array(repeating: .zero, count: clusterCount), count: clusterCount)
    )
    id = directory.add(Self.name)
    for cluster in (0..<clusterCount).map({ ClusterID($0) }) where cluster != hub {
      directory.addBacking(of: id, in: cluster, capacity: 1, catalogue: &catalogue)
    }
    self.directory = directory
  }

  private static let name: ServiceName = ServiceName(namespace: "trial", name: "web")

  /// Returns the mutations that `cluster` writes at its start number `counter`, from 1.
  func export(from cluster: ClusterID, counter: UInt64) -> [Mutation] {
    directory.export(id, from: cluster, readyEndpoints: 1, counter: counter)
  }

  /// The clusters that `cluster` names, which has not heard of `lost` ones lately.
  func answer(
    from cluster: ClusterID, _ store: Store, choice: EndpointChoice = .all, lost: ClusterSet
  ) -> ClusterSet {
    let answer = directory.resolve(id, from: cluster, view: store, choice: choice, lost: lost)
    return ClusterSet(answer.backends.map(\.cluster))
  }

  /// Returns the digest of the exports in `store`. Their properties follow from their versions, so
  /// that they often contradict each other.
  func digest(of store: Store, _ catalogue: ObjectCatalogue, byArrival: Bool) -> UInt64 {
    var exports: [ServiceExportRecord] = []
    for cluster in directory.clusters(of: id) {
      let key = ObjectKey(
        kind: .serviceExport, namespace: Self.name.namespace, name: Self.name.name, origin: cluster)
      guard let number = catalogue.number(of: key), let record = store.record(of: number) else {
        continue
      }
      let trait = mixed(record.value.identity)
      exports.append(
        ServiceExportRecord(
          cluster: cluster, clusterName: "c\(cluster.index)",
          createdAtSecond: byArrival ? record.createRevision.rawValue : Int64(trait >> 8 & 3),
          kind: trait & 1 == 0 ? .clusterIP : .headless,
          affinity: trait & 2 == 0 ? .none : .clientIP,
          ports: [ServicePort(name: Symbol(Int(trait >> 2 & 1)), number: UInt16(trait >> 3 & 3))]))
    }
    let merge = ExportMerge(exports)
    var digest = RunDigest()
    digest.combine(UInt64(merge.winner?.cluster.index ?? .max))
    for port in merge.ports {
      digest.combine(UInt64(port.port.name.index) << 16 | UInt64(port.port.number))
      for cluster in port.clusters.members { digest.combine(UInt64(cluster.index)) }
    }
    for reason in merge.conflicts { digest.combine(UInt64(reason.rawValue)) }
    return digest.low
  }
}
