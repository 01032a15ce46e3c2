import FedsimJSON

/// Finds the workloads of one cluster that a Service selects, and those that an address leads to.
struct NameDirectory {
  let workloads: [WorkloadObject]
  let services: [ServiceObject]
  /// The indexes of the workloads behind each Service.
  private(set) var selections: [[Int]] = []
  /// The workloads behind each name, including those that database operators create, and the hosts
  /// behind aliases. Never iterated.
  private var targets: [ObjectName: [Int]] = [:]
  private var aliases: [ObjectName: String] = [:]
  /// The namespaces in which each of those names exists. Never iterated.
  private var namespaces: [String: [String]] = [:]

  init(
    _ workloads: [WorkloadObject], _ services: [ServiceObject],
    poolers: [(id: ObjectName, host: String)]
  ) {
    self.workloads = workloads
    self.services = services
    var instances: [ObjectName: [Int]] = [:]
    var byLabel: [[String?]: [Int]] = [:]
    for (index, workload) in workloads.enumerated() {
      for label in workload.labels.members ?? [] {
        byLabel[[workload.namespace, label.key, label.value.text], default: []].append(index)
      }
      if let database = workload.database { instances[database.id, default: []].append(index) }
      for name in workload.database?.serviceNames ?? [] {
        targets[ObjectName(name, in: workload.namespace), default: []].append(index)
        namespaces[name, default: []].append(workload.namespace)
      }
    }
    var bySelector: [[[String?]]: [Int]] = [:]
    for service in services {
      let keys: [[String?]] = service.selector.map {
        [service.id.namespace, $0.key, $0.value.text]
      }
      var selected =
        bySelector[keys]
        ?? (keys.compactMap { byLabel[$0] }.min { $0.count < $1.count } ?? []).filter {
          service.selects(workloads[$0])
        }
      bySelector[keys] = selected
      // The pods that an operator creates from its resource are in no workload.
      if selected.isEmpty,
        let owner = ReplicatedDatabase.owner(
          of: .object(service.selector.map { ($0.key, $0.value) }))
      {
        selected = instances[ObjectName(owner, in: service.id.namespace)] ?? []
      }
      // An operator's Service leads to the instances, whichever other pods carry their labels.
      if let known = targets[service.id],
        !selected.contains(where: { workloads[$0].role == .pooler })
          || selected.contains(where: known.contains)
      {
        selected = known
      }
      selections.append(selected)
      aliases[service.id] = service.externalName
      if !selected.isEmpty { targets[service.id] = selected }
      namespaces[service.id.name, default: []].append(service.id.namespace)
    }
    // A Pooler's name leads to its database, unless the input has the Pooler's own pods.
    for pooler in poolers {
      aliases[pooler.id] = pooler.host
      namespaces[pooler.id.name, default: []].append(pooler.id.namespace)
    }
  }

  /// Returns the workloads that `address` leads to for a pod in `namespace`; nil if there are none.
  func resolve(_ address: Address, from namespace: String) -> [Int]? {
    guard let name = name(of: address, from: namespace) else { return nil }
    return targets[name]
      ?? aliases[name].flatMap { self.name(of: Address(host: $0), from: name.namespace) }.flatMap {
        targets[$0]
      }
  }

  /// Returns the host for which `address` stands: that of its ExternalName Service, or its own.
  func externalHost(of address: Address, from namespace: String) -> String {
    name(of: address, from: namespace).map { aliases[$0] ?? "\($0.name).\($0.namespace)" }
      ?? (address.host.contains(".") ? address.host : "\(address.host).\(namespace)")
  }

  /// Returns the Service that a host names, as "web", "web.shop.svc" or "db-0.db" do.
  private func name(of address: Address, from own: String) -> ObjectName? {
    let all = address.host.split(separator: ".").map(String.init)
    let labels = Array(all.prefix { $0 != "svc" })
    let isQualified = labels.count < all.count
    func find(_ name: String, in namespace: String?) -> ObjectName? {
      let known = namespaces[name] ?? []
      if known.contains(namespace ?? own) { return ObjectName(name, in: namespace ?? own) }
      // A manifest without a namespace may be applied to any.
      if namespace == nil, own == ObjectName.unspecified, known.distinct.count == 1 {
        return ObjectName(name, in: known[0])
      }
      let isPublic = ["com", "org", "net", "io", "dev"].contains(namespace)
      let mayBeAnywhere =
        namespace == nil || isQualified || address.isCertain && !isPublic && labels.count == 2
      return mayBeAnywhere && known.contains(ObjectName.unspecified)
        ? ObjectName(name, in: ObjectName.unspecified) : nil
    }
    switch labels.count {
    case 1: return find(labels[0], in: nil)
    case 2:
      let isPod = !isQualified && labels[0].last?.isNumber == true
      return find(labels[0], in: labels[1]) ?? (isPod ? find(labels[1], in: nil) : nil)
    case 3 where isQualified || labels[0].last?.isNumber == true:
      return find(labels[1], in: labels[2])
    default: return nil
    }
  }
}
