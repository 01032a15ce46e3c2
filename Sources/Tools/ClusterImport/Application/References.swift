import FedsimJSON

/// The workloads of one cluster that each workload names in its variables, its arguments and its
/// ConfigMaps.
struct References {
  /// What one source names: a workload's own values, or a whole ConfigMap.
  struct Source {
    /// The lists of workloads behind the addresses.
    var targets: [[Int]] = []
    /// The workloads that it addresses as databases, with the kind that the address shows.
    var databases: [(workload: Int, kind: StoreKind)] = []
    /// The hosts of the databases that are not in the input. They are never printed.
    var outsideDatabases: [String] = []
    /// Whether it has the address of a cache or a broker that is not in the input.
    var namesOutsideStore: Bool = false
    /// The workloads that take all of its values.
    var users: [Int] = []
  }

  /// The sources, of which the first are those of the workloads themselves, in their order.
  private(set) var sources: [Source] = []
  /// For each workload, the indexes in `sources` of the whole ConfigMaps that it takes.
  private(set) var maps: [[Int]] = []
  /// The workloads that need a ConfigMap which is not in the input.
  private(set) var incomplete: Set<Int> = []

  private let configMaps: [ObjectName: [JSONMember]]
  /// The ConfigMaps by their names. Never iterated.
  private let namesakes: [String: [ObjectName]]

  init(_ directory: NameDirectory, configMaps: [ObjectName: [JSONMember]]) {
    self.configMaps = configMaps
    namesakes = Dictionary(grouping: configMaps.keys, by: \.name)
    let workloads = directory.workloads
    let databases = workloads.compactMap(\.database).prefix(1_000)
    for (index, workload) in workloads.enumerated() {
      let configuration = workload.configuration
      let entries = configuration.maps.compactMap { use in
        use.entry.flatMap { key, variable in
          data(of: use.name, for: workload)?.first { $0.key == key }?.value.text.map {
            (name: variable, text: $0)
          }
        }
      }
      let variables = Dictionary(entries.map { ($0.name[...], $0.text) }) { $1 }
      let values = configuration.values.map {
        (name: $0.name, text: PodConfiguration.expand($0.text, with: variables))
      }
      var source = Self.source(values + entries, in: workload.namespace, directory)
      source.targets += databases.compactMap { Self.instances(of: $0, usedBy: workload, directory) }
      if configuration.hasDatabaseSidecar, source.outsideDatabases.isEmpty {
        source.outsideDatabases = ["sidecar \(workload.namespace)/\(workload.name)"]
      }
      source.users = [index]
      sources.append(source)
    }
    addMaps(directory)
  }

  /// Returns the workloads through which `workload` calls `database`, if it has that database's
  /// label as a pooler, or uses the Secret with its credentials.
  private static func instances(
    of database: ReplicatedDatabase, usedBy workload: WorkloadObject, _ directory: NameDirectory
  ) -> [Int]? {
    let (namespaces, configuration) = (
      [database.id.namespace, workload.namespace], workload.configuration
    )
    guard namespaces[0] == namespaces[1] || namespaces.contains(ObjectName.unspecified),
      workload.role == .pooler && ReplicatedDatabase.owner(of: workload.labels) == database.id.name
        || configuration.secretNames.contains(where: database.hasSecret)
    else { return nil }
    let name =
      configuration.asksForPooler && database.manager == .crunchy
      ? database.id.name + "-pgbouncer" : database.serviceNames[0]
    return directory.resolve(Address(host: name), from: database.id.namespace)
  }

  /// Returns the data of a ConfigMap. A manifest without a namespace may be applied to any.
  private func data(of name: String, for workload: WorkloadObject) -> [JSONMember]? {
    let only =
      workload.namespace == ObjectName.unspecified && namesakes[name]?.count == 1
      ? namesakes[name]?[0] : nil
    return configMaps[ObjectName(name, in: workload.namespace)]
      ?? configMaps[only ?? ObjectName(name, in: ObjectName.unspecified)]
  }

  private mutating func addMaps(_ directory: NameDirectory) {
    var indexes: [ObjectName: Int] = [:]
    for (index, workload) in directory.workloads.enumerated() {
      var own: [Int] = []
      for use in workload.configuration.maps {
        guard let data = data(of: use.name, for: workload) else {
          if !use.isOptional, use.name != "kube-root-ca.crt" { incomplete.insert(index) }
          continue
        }
        guard use.entry == nil else { continue }
        let id = ObjectName(use.name, in: workload.namespace)
        let source = indexes[id] ?? sources.count
        if source == sources.count {
          indexes[id] = source
          let values = data.map { (name: $0.key, text: $0.value.text ?? "") }
          sources.append(Self.source(values, in: id.namespace, directory))
        }
        if sources[source].users.last != index { sources[source].users.append(index) }
        own.append(source)
      }
      maps.append(own.distinct)
    }
  }

  private static func source(
    _ values: [(name: String, text: String)], in namespace: String, _ directory: NameDirectory
  ) -> Source {
    var source = Source()
    for address in values.flatMap({ Address.all(in: $0.text, of: $0.name) }).distinct
    where !address.isLocal {
      if let targets = directory.resolve(address, from: namespace) {
        source.targets.append(targets)
        guard let kind = address.store, kind.holdsRecords else { continue }
        source.databases += targets.map { ($0, kind) }
      } else if address.store?.holdsRecords == true {
        // Aurora's endpoint for readers belongs to the same database.
        let host = directory.externalHost(of: address, from: namespace)
        source.outsideDatabases.append(host.replacing(".cluster-ro-", with: ".cluster-"))
      } else if address.store != nil {
        source.namesOutsideStore = true
      }
    }
    return source
  }
}
