/// One service of the scenario: the workloads of one name, which can run in several clusters.
struct ImportedService {
  var name: String = ""
  /// Its workloads in each cluster; nil where it does not run.
  var groups: [ClusterWorkloads.Group?]
  /// The services that its configuration names, in order.
  var references: [CallGraph.Edge] = []
  /// The hosts of the databases that it names and that are not in the input.
  var outsideDatabases: [String] = []
  /// Whether it names a cache or a broker that is not in the input, or needs a ConfigMap that is
  /// not.
  var namesOutsideStore: Bool = false
  var lacksConfigMap: Bool = false

  private static let frontWords: Set<String> = [
    "frontend", "front", "web", "webapp", "ui", "www", "website", "storefront", "portal", "nginx",
  ]

  /// The clusters that run it.
  var homes: [Int] { groups.indices.filter { groups[$0] != nil } }
  var present: [ClusterWorkloads.Group] { groups.compactMap(\.self) }
  /// The workload that stands for all: the largest one in the first cluster.
  var main: WorkloadObject { present[0].main }
  var replicas: [Int] { groups.map { $0?.replicas ?? 0 } }
  var database: ReplicatedDatabase? { present[0].database }

  /// The role of its workload, unless the other services show that it is part of the application.
  var role: WorkloadRole {
    addressedStore != nil ? .database : isPartOfApplication ? .application : main.role
  }
  /// The kind of database as which others address it; nil unless only that shows it to be one.
  var addressedStore: StoreKind?
  var store: StoreKind? { addressedStore ?? main.store }
  var isPartOfApplication: Bool = false
  /// The tools and load generators that it names, for which no call waits.
  var droppedReferences: [Int] = []

  var isSelected: Bool { database != nil || present.contains { !$0.fronts.isEmpty } }
  var isExposed: Bool { present.contains { $0.fronts.contains(where: \.isExposed) } }
  /// Whether it keeps data, so that users are not guessed to call it.
  var holdsData: Bool { role == .database || role == .pooler || main.isStateful }
  /// Whether it is a database of any kind, as opposed to a cache or a broker.
  var isDatabase: Bool { store?.replication != nil }
  /// Whether a caller's records are in it, or behind it.
  var leadsToDatabase: Bool { store?.holdsRecords == true || role == .pooler }
  /// Whether it has a database, even if the input does not show which.
  var needsDatabase: Bool { main.configuration.hidesDatabaseAddress || role == .pooler }
  /// Returns whether `called` has each database that it needs. An SQL database is not the MongoDB
  /// that a Secret hides, nor the reverse.
  func findsItsDatabases(among called: [ImportedService]) -> Bool {
    let databases = called.filter(\.leadsToDatabase)
    return !databases.isEmpty
      && main.configuration.hiddenProducts.allSatisfy { kind in
        databases.contains { ($0.store == .document) == (kind == .document) }
      }
  }
  var makesCalls: Bool { [.application, .background, .pooler].contains(role) }
  /// Whether a cluster runs only one pod of it, which has a volume of its own.
  var isBoundByClaim: Bool { present.contains { $0.replicas == 1 && $0.main.hasExclusiveClaim } }
  /// Whether its pods have volumes in the scenario.
  var isStateful: Bool { main.isStateful || isDatabase || isBoundByClaim }
  /// Whether the scenario gives it a `replication`, which also lets other clusters call it.
  var isReplicated: Bool {
    database != nil || isDatabase && (groups.count > 1 || replicas.reduce(0, +) > 1)
  }
  /// Whether its name is one that services for users have.
  var looksLikeFront: Bool { name.words.contains(where: Self.frontWords.contains) }

  /// Returns whether its name is that of a store for `other`, as "carts-db" is for "carts".
  func belongs(to other: ImportedService) -> Bool {
    let (own, others) = (
      name.words, other.name.words.filter { !["service", "svc", "api"].contains($0) }
    )
    return name.hasPrefix(other.name + "-")
      || !others.isEmpty && own.filter { !StoreKind.isNamed(by: $0) } == others
  }

  /// Returns whether calls from `caller` find a pod of this service in every cluster.
  func canServe(_ caller: ImportedService) -> Bool {
    isReplicated || caller.homes.allSatisfy { groups[$0] != nil }
  }
}
