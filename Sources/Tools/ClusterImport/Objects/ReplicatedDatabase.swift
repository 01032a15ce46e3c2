import FedsimJSON

/// A PostgreSQL cluster under CloudNativePG, or under Patroni as with the operators of Zalando and
/// Crunchy Data. It is known from the operator's resource or from the StatefulSets of its
/// instances.
struct ReplicatedDatabase {
  enum Operator: String {
    case cloudNativePG = "CloudNativePG"
    case zalando = "Zalando's operator"
    case crunchy = "Crunchy Data's operator"
    case patroni = "Patroni"
  }

  /// The standbys that may confirm a write.
  enum Eligibility {
    case all
    /// Those in other regions, even if there are too few or none (replication/legacy.go).
    case onlyRemote
    /// Those in other regions if there are enough of them, and else all (replication/explicit.go).
    case remoteIfEnough
  }

  private static let crunchyLabel: String = "postgres-operator.crunchydata.com/cluster"
  /// The keys of CloudNativePG's `synchronous` that the import reads or names.
  private static let synchronousKeys: [String] = [
    "method", "number", "dataDurability", "failoverQuorum", "standbyNamesPre", "standbyNamesPost",
    "maxStandbyNamesFromCluster", "nodeFailureDomainKeys", "podFailureDomainKeys",
  ]
  static let cloudNativeLabel: String = "cnpg.io/cluster"

  let id: ObjectName
  let manager: Operator
  /// The number of standbys that must confirm a write.
  private(set) var confirmations: Int = 0
  private(set) var eligibleStandbys: Eligibility = .all
  /// Whether the resource selects its nodes, which may all be in one region.
  private(set) var selectsNodes: Bool = false
  /// Whether CloudNativePG lets writes go on without a standby once none is ready.
  private(set) var prefersAvailability: Bool = false
  /// Whether it follows a primary in another cluster.
  private(set) var isStandby: Bool = false
  /// The seconds for which CloudNativePG waits before a failover.
  private(set) var failoverDelay: Int = 0
  /// The keys of the scenario's `patroni` that the resource sets.
  private(set) var patroni: [(key: String, value: JSONNode)] = []
  private(set) var ignored: [String] = []

  private init(_ id: ObjectName, _ manager: Operator) {
    self.id = id
    self.manager = manager
  }

  /// Creates the database of which a StatefulSet runs instances; nil if it runs none under Patroni.
  init?(_ own: ObjectName, labels: JSONNode, _ configuration: PodConfiguration) {
    if let name = labels[Self.crunchyLabel]?.text {
      // The host of the backups has the cluster's label too.
      guard labels["postgres-operator.crunchydata.com/instance"] != nil else { return nil }
      self.init(ObjectName(name, in: own.namespace), .crunchy)
    } else if labels["application"]?.text == "spilo" {
      self.init(ObjectName(labels["cluster-name"]?.text ?? own.name, in: own.namespace), .zalando)
    } else if configuration.variableNames.contains(where: { $0.hasPrefix("PATRONI_KUBERNETES_") }) {
      self.init(own, .patroni)
    } else {
      return nil
    }
  }

  /// Returns the database that an operator's resource declares, with its number of instances; nil
  /// for any other object.
  static func read(resource: JSONNode, _ id: ObjectName) -> (ReplicatedDatabase, instances: Int)? {
    let (spec, group) = (resource["spec"] ?? [:], resource["apiVersion"]?.text ?? "")
    switch resource["kind"]?.string {
    case "Cluster" where group.hasPrefix("postgresql.cnpg.io/"):
      var database = Self(id, .cloudNativePG)
      database.readCloudNative(spec)
      let count = database.count(spec["instances"], of: "instances") ?? 1
      return (database, count)
    case "postgresql" where spec["numberOfInstances"] != nil:
      var database = Self(id, .zalando)
      let settings = spec["patroni"] ?? [:]
      database.readPatroni(settings, ttl: settings["ttl"], loopWait: settings["loop_wait"])
      database.isStandby = spec["standby"] != nil
      database.readCommitMode(spec["postgresql"])
      database.readPlacement([spec])
      let count = database.count(spec["numberOfInstances"], of: "numberOfInstances") ?? 1
      return (database, count)
    case "PostgresCluster" where spec["instances"] != nil:
      var database = Self(id, .crunchy)
      database.readPatroni(
        spec["patroni"]?["dynamicConfiguration"] ?? [:],
        ttl: spec["patroni"]?["leaderLeaseDurationSeconds"],
        loopWait: spec["patroni"]?["syncPeriodSeconds"])
      database.isStandby = spec["standby"].map { $0["enabled"]?.text != "false" } ?? false
      let sets = spec["instances"]?.elements ?? []
      database.readCommitMode(spec["patroni"]?["dynamicConfiguration"]?["postgresql"])
      database.readPlacement(sets.compactMap { $0["affinity"] })
      let count = sets.reduce(0) { $0 + (database.count($1["replicas"], of: "replicas") ?? 1) }
      return (database, count)
    default: return nil
    }
  }

  /// Returns the name of the database to which pods with these labels belong; nil if none.
  static func owner(of labels: JSONNode) -> String? {
    (labels[cloudNativeLabel] ?? labels[crunchyLabel] ?? labels["cluster-name"])?.text
  }

  /// Returns the number in the field `name`, and records a value that is none as ignored.
  private mutating func count(_ node: JSONNode?, of name: String) -> Int? {
    if let number = node?.wholeNumber, number <= 65_535 { return number }
    if node != nil { ignored.append("a value of \(name) that is not a whole number up to 65,535") }
    return nil
  }

  private mutating func readCloudNative(_ spec: JSONNode) {
    let explicit = spec["postgresql"]?["synchronous"]
    if let explicit { readSynchronous(explicit) } else { readOlderSynchronousFields(spec) }
    // With the older fields, the operator always lowers the number to that of the ready standbys
    // (pkg/postgres/replication/legacy.go).
    prefersAvailability = explicit == nil || explicit?["dataDurability"]?.text == "preferred"
    if explicit != nil, spec["postgresql"]?["syncReplicaElectionConstraint"] != nil {
      ignored.append("syncReplicaElectionConstraint, which works only with maxSyncReplicas")
    }
    isStandby =
      spec["replica"]?["enabled"]?.text == "true"
      || spec["replica"]?["primary"]?.text.map { $0 != spec["replica"]?["self"]?.text ?? id.name }
        == true
    failoverDelay = count(spec["failoverDelay"], of: "failoverDelay") ?? 0
    readCommitMode(spec["postgresql"])
    readPlacement([spec["affinity"] ?? [:]])
  }

  private mutating func readSynchronous(_ settings: JSONNode) {
    confirmations = count(settings["number"], of: "synchronous.number") ?? 0
    if Self.namesOnlyRegions(settings["nodeFailureDomainKeys"]) {
      eligibleStandbys = .remoteIfEnough
    }
    if settings["podFailureDomainKeys"] != nil {
      ignored.append("podFailureDomainKeys, which works only if every pod has those labels")
    }
    if settings["failoverQuorum"]?.text == "true" {
      ignored.append("failoverQuorum, which refuses a failover that could lose writes")
    }
    if settings["standbyNamesPre"] ?? settings["standbyNamesPost"] != nil {
      ignored.append("synchronous standbys outside of the cluster")
    } else if settings["maxStandbyNamesFromCluster"] != nil {
      ignored.append("maxStandbyNamesFromCluster, which limits the standbys that may confirm")
    }
    let unknown = (settings.members ?? []).map(\.key).filter { !Self.synchronousKeys.contains($0) }
    ignored += unknown.prefix(5).map { "the unknown key synchronous.\($0.prefix(60))" }
  }

  /// Reads `minSyncReplicas` and `maxSyncReplicas`, to which alone the election constraint applies.
  private mutating func readOlderSynchronousFields(_ spec: JSONNode) {
    let least = count(spec["minSyncReplicas"], of: "minSyncReplicas") ?? 0
    confirmations = max(least, count(spec["maxSyncReplicas"], of: "maxSyncReplicas") ?? 0)
    let constraint = spec["postgresql"]?["syncReplicaElectionConstraint"]
    if constraint?["enabled"]?.text == "true",
      Self.namesOnlyRegions(constraint?["nodeLabelsAntiAffinity"])
    {
      eligibleStandbys = .onlyRemote
    }
  }

  /// Returns whether `labels` exclude the primary's region. A standby qualifies if any one label
  /// differs, so a label of zones or hosts beside that of regions admits local standbys.
  private static func namesOnlyRegions(_ labels: JSONNode?) -> Bool {
    let names = labels?.elements?.compactMap(\.text) ?? []
    return !names.isEmpty && names.allSatisfy { $0.hasSuffix("/region") }
  }

  /// Applies `synchronous_commit`, with some values of which no commit waits for a standby.
  private mutating func readCommitMode(_ postgres: JSONNode?) {
    let mode = postgres?["parameters"]?["synchronous_commit"]?.text?.lowercased()
    if ["off", "local", "false"].contains(mode) { confirmations = 0 }
  }

  /// Records the selections of nodes in `parts` of a resource as ignored.
  private mutating func readPlacement(_ parts: [JSONNode]) {
    let selections = parts.flatMap { [$0["nodeSelector"], $0["nodeAffinity"]] }
    if selections.contains(where: { $0?.members?.isEmpty == false }) {
      selectsNodes = true
      ignored.append("a database operator's selection of nodes")
    }
  }

  private mutating func readPatroni(_ settings: JSONNode, ttl: JSONNode?, loopWait: JSONNode?) {
    func isOn(_ key: String) -> Bool { ["true", "on", "quorum"].contains(settings[key]?.text) }
    if isOn("synchronous_mode") {
      confirmations = count(settings["synchronous_node_count"], of: "synchronous_node_count") ?? 1
    }
    if isOn("synchronous_mode_strict") { ignored.append("Patroni's synchronous_mode_strict") }
    if isOn("pause") { ignored.append("Patroni's pause, which turns off automatic failover") }
    for key in ["primary_start_timeout", "master_start_timeout"] where settings[key] != nil {
      ignored.append("Patroni's \(key)")
    }
    if isOn("failsafe_mode") { patroni.append(("failsafeMode", .bool(true))) }
    let (given, defaults) = ([ttl, loopWait, settings["retry_timeout"]], [30, 10, 10])
    let read = zip(given, defaults).compactMap { $0 == nil ? $1 : $0?.wholeNumber }
    guard read.count == 3, read[0] <= 3_600 else {
      return ignored.append("Patroni's timers, which are not numbers of seconds up to an hour")
    }
    // Patroni raises each timer to its minimum, and then shortens the others to fit the TTL
    // (patroni/config.py).
    let lifetime = max(20, read[0])
    let retry = min(max(3, read[2]), (lifetime - 1) / 2)
    let loop = retry < read[2] ? 1 : min(max(1, read[1]), lifetime - 2 * retry)
    if [lifetime, loop, retry] != read { ignored.append("timers that Patroni itself adjusts") }
    for (index, (key, time)) in zip(["ttl", "loopWait", "retryTimeout"], [lifetime, loop, retry])
      .enumerated()
    where given[index] != nil || time != defaults[index] {
      patroni.append((key, .string("\(time)s")))
    }
  }

  /// The names of the Services that the operator creates, which manifests do not have.
  var serviceNames: [String] {
    let suffixes: [String] =
      switch manager {
      case .cloudNativePG: ["-rw", "-ro", "-r", "-any"]
      case .zalando: ["", "-repl", "-pooler", "-config"]
      case .crunchy: ["-primary", "-ha", "-replicas", "-pods", "-pgbouncer"]
      case .patroni: [""]
      }
    return suffixes.map { id.name + $0 }
  }

  /// Returns whether the operator would give this name to a Secret with the database's credentials.
  func hasSecret(named name: String) -> Bool {
    switch manager {
    case .cloudNativePG: name == id.name + "-app" || name == id.name + "-superuser"
    case .zalando: name.contains(".\(id.name).credentials")
    case .crunchy: name.hasPrefix(id.name + "-pguser-")
    case .patroni: false
    }
  }
}
