import FedsimKeyValue
import FedsimSimKernel

/// A Service of the run, numbered densely from 0.
@frozen public struct ServiceID: Hashable, Comparable, Sendable {
  public var index: UInt32
  @inlinable public init(_ index: Int) { self.index = UInt32(index) }
  @inlinable public static func < (a: ServiceID, b: ServiceID) -> Bool { a.index < b.index }
}

/// The services of a run, the clusters that may back them, and the keys under which the stores hold
/// their objects. The stores alone hold what is exported and ready.
public struct ServiceDirectory: Sendable {
  public let clusterCount: Int

  struct Backing: Sendable {
    var cluster: ClusterID
    var service: KeyID
    var export: KeyID
    /// The rules by which its endpoints pass requests on, if they are an Ingress.
    var ingress: KeyID?
    var slices: ContiguousArray<KeyID>
    /// The contents of the export, which others merge with theirs.
    var record: ServiceExportRecord
  }

  struct Entry: Sendable {
    var name: ServiceName
    /// By cluster, ascending.
    var backings: ContiguousArray<Backing> = []
    /// Whether the exports contradict each other, so that not all of them count.
    var isContested = false
  }

  var entries: ContiguousArray<Entry> = []
  private var numbers: [ServiceName: ServiceID] = [:]
  /// From cluster * clusterCount + to cluster; smaller is nearer.
  let distances: ContiguousArray<SimDuration>
  let sites: [Site]

  /// The region of a cluster, and its name, which breaks ties between exports.
  public struct Site: Hashable, Sendable {
    public var name: String
    public var region: Int
    public init(name: String, region: Int) {
      self.name = name
      self.region = region
    }
  }

  /// A directory without services. `distances[i][j]` says how far j is for a client in i; only the
  /// order matters, ties go to the lower cluster. Without `sites` clusters are called c0, c1 and so
  /// on, each in a region of its own.
  public init(distances table: [[SimDuration]], sites: [Site]? = nil) {
    clusterCount = table.count
    self.sites = sites ?? table.indices.map { Site(name: "c\($0)", region: $0) }
    for (i, row) in table.enumerated() {
      precondition(row.count == table.count, "row \(i) has \(row.count) of \(table.count) columns")
    }
    distances = ContiguousArray(table.joined())
  }

  /// The number of `name`, given out now if it is new.
  public mutating func add(_ name: ServiceName) -> ServiceID {
    if let number = numbers[name] { return number }
    let number = ServiceID(entries.count)
    entries.append(Entry(name: name))
    numbers[name] = number
    return number
  }

  /// Makes room for `cluster` to back `service` with up to `capacity` endpoints: its Service,
  /// ServiceExport and one EndpointSlice for each 100 of them are interned, and an Ingress if it
  /// passes requests on.
  public mutating func addBacking(
    of service: ServiceID, in cluster: ClusterID, capacity: Int, isIngress: Bool = false,
    catalogue: inout ObjectCatalogue
  ) {
    let name = entries[Int(service.index)].name
    precondition(backing(of: service, in: cluster) == nil, "\(name) has this backing already")
    func key(_ kind: ResourceKind, _ suffix: String = "") -> KeyID {
      catalogue.intern(
        ObjectKey(
          kind: kind, namespace: name.namespace, name: name.name + suffix, origin: cluster))
    }
    let sliceCount = max(1, (capacity + Self.perSlice - 1) / Self.perSlice)
    let backing = Backing(
      cluster: cluster, service: key(.service), export: key(.serviceExport),
      ingress: isIngress ? key(.ingress) : nil,
      slices: ContiguousArray((0..<sliceCount).map { key(.endpointSlice, "-\($0)") }),
      record: ServiceExportRecord(
        cluster: cluster, clusterName: sites[Int(cluster.index)].name, createdAtSecond: 0,
        ports: [ServicePort(name: Self.port, number: 80)]))
    let backings = entries[Int(service.index)].backings
    let place = backings.firstIndex { $0.cluster > cluster } ?? backings.count
    entries[Int(service.index)].backings.insert(backing, at: place)
  }

  /// Says what the export of `service` by `cluster` is: on which port its endpoints are reached,
  /// and when it was created by the clock of the cluster.
  public mutating func describe(
    _ service: ServiceID, in cluster: ClusterID, port: Int, createdAtSecond: Int64
  ) {
    let entry = Int(service.index)
    guard let place = entries[entry].backings.firstIndex(where: { $0.cluster == cluster }) else {
      return
    }
    entries[entry].backings[place].record.createdAtSecond = createdAtSecond
    entries[entry].backings[place].record.ports = [
      ServicePort(name: Self.port, number: UInt16(clamping: port))
    ]
    entries[entry].isContested = Set(entries[entry].backings.map(\.record.ports)).count > 1
  }

  /// The port that clients call, by its name.
  static let port = Symbol(0)
  static let perSlice = ResourceKind.endpointsPerSlice

  /// Returns the key of the first endpoints of `service` in `cluster`; nil if it does not back it.
  public func endpoints(of service: ServiceID, in cluster: ClusterID) -> KeyID? {
    backing(of: service, in: cluster)?.slices.first
  }

  /// The keys of the EndpointSlices of all services.
  package var sliceKeys: [KeyID] { entries.flatMap(\.backings).flatMap(\.slices) }

  /// The keys of all objects with which any cluster exports a service.
  package var exportedKeys: [KeyID] {
    entries.indices.map { ServiceID($0) }.flatMap { service in
      clusters(of: service).flatMap { keys(of: service, in: $0) }
    }
  }

  /// Clusters that may back `service`, ascending.
  public func clusters(of service: ServiceID) -> [ClusterID] {
    entries[Int(service.index)].backings.map(\.cluster)
  }

  /// The other clusters that may back `service`, those nearest to `cluster` first.
  public func clusters(of service: ServiceID, beside cluster: ClusterID) -> [ClusterID] {
    clusters(of: service).filter { $0 != cluster }.ordered {
      (distance(cluster, $0), $0) < (distance(cluster, $1), $1)
    }
  }

  func distance(_ from: ClusterID, _ to: ClusterID) -> SimDuration {
    distances[Int(from.index) * clusterCount + Int(to.index)]
  }

  func backing(of service: ServiceID, in cluster: ClusterID) -> Backing? {
    entries[Int(service.index)].backings.first { $0.cluster == cluster }
  }
}
