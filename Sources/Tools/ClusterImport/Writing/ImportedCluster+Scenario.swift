import FedsimControlPlane
import FedsimJSON
import FedsimText

// Writes the parts of a scenario that describe one cluster.
extension ImportedCluster {
  /// Returns the number of voters or learners in each region; nil if there are none. `isIncluded`
  /// selects some of the members.
  private func memberCounts(_ key: String, learners: Bool = false, isIncluded: [Bool]? = nil)
    -> CommentedValue?
  {
    let regions = members.members.indices
      .filter { members.members[$0].isLearner == learners && isIncluded?[$0] ?? true }
      .map { layout.memberRegions[$0] }
    let counts = Set(regions).sorted().map { region in
      (layout.regions[region].name, JSONNode.number(regions.count { $0 == region }))
    }
    let origin: Origin =
      layout.guessedMembers.isEmpty
      ? members.origin : .assumed("the regions of members that match no node; see --regions")
    return counts.isEmpty ? nil : CommentedValue(key, .object(counts), origin)
  }

  var etcdGroup: CommentedValue {
    let head = [
      CommentedValue("name", "etcd"), memberCounts("members"),
      memberCounts("learners", learners: true),
    ]
    return CommentedValue("groups", list: [CommentedValue(nil, object: head + etcd.values)])
  }

  /// Returns the cluster's entry under `kubernetes`.
  ///
  /// - Parameters:
  ///   - name: The cluster's name; nil if it is the only one.
  ///   - regions: The regions of all clusters, with all their zones.
  ///   - replicas: The number of pods of the scenario's services in this cluster.
  func kubernetes(named name: String?, regions: [SiteLayout.Region], replicas: Int)
    -> CommentedValue
  {
    let home = regions[layout.memberRegions[0]].name
    let machines: [CommentedValue?] =
      inventory.isManaged
      ? [
        CommentedValue(
          "controlPlane", .string("managed:" + home), .assumed("no node has a control-plane role"))
      ]
      : [
        memberCounts("controlPlane", isIncluded: isControlPlane),
        memberCounts("etcdOnly", isIncluded: isControlPlane.map(!)),
      ]
    let room = components.maxPods - (replicas + podNodes - 1) / max(1, podNodes)
    let labels: Origin =
      inventory.hasOnlyTables
      ? .assumed("not in the table; see \(NodeList.command)") : .read("no node has any")
    let rest: [CommentedValue?] = [
      workers(regions),
      inventory.distribution.map {
        CommentedValue("distribution", .string($0.value.rawValue), $0.origin)
      },
      version, hasZoneLabels ? nil : CommentedValue("zoneLabels", .bool(false), labels),
      podsOnControlPlane.map { CommentedValue("podsOnControlPlane", .bool($0.value), $0.origin) },
      podNodes == 0
        ? CommentedValue("podsPerNode", .number(0), .read("no node accepts pods"))
        : CommentedValue(
          "podsPerNode", .number(max(0, min(30, room))), .assumed("a node list does not count pods")
        ),
    ]
    return CommentedValue(
      name == nil ? "kubernetes" : nil,
      object: [name.map { CommentedValue("name", .string($0)) }] + machines + rest
        + components.values + [
          inventory.isManaged ? nil : CommentedValue("etcd", object: etcd.values)
        ])
  }

  private var version: CommentedValue {
    guard let minor = inventory.version?.minor else {
      return CommentedValue(
        "version", .string("\(KubernetesVersion.measured)"), .assumed("nothing reports one"))
    }
    let isConfigured = inventory.configuration.kubernetesVersion != nil
    return CommentedValue(
      "version", .string("1.\(min(99, max(6, minor)))"),
      minor < 6
        ? .assumed("the oldest that fedsim models")
        : .read(isConfigured ? "the configuration" : "the newest kubelet"))
  }

  /// Returns the workers of each region, and of each of its zones if they are not spread evenly.
  private func workers(_ regions: [SiteLayout.Region]) -> CommentedValue {
    guard !inventory.nodes.isEmpty else {
      return CommentedValue(
        "nodes", .number(Self.assumedWorkers), .assumed("no node list; see \(NodeList.command)"))
    }
    let entries = layout.workers.map(\.region).distinct.sorted().map { region in
      let labels = layout.workers.filter { $0.region == region }.map(\.zone)
      let zones = regions[region].zones
      func share(_ count: Int, _ zone: Int) -> Int {
        (count + zones.count - 1 - zone) / zones.count
      }
      let unlabeled = labels.count { $0 == nil }
      let counts = zones.indices.map { zone in
        labels.count { $0 == zones[zone] } + share(unlabeled, zone)
      }
      let isEven = counts == zones.indices.map { share(labels.count, $0) }
      return (regions[region].name, isEven ? JSONNode.number(labels.count) : .numbers(counts))
    }
    let unlabeled = zip(inventory.nodes, layout.nodeRegions).count { $0.isWorker && $1 == nil }
    let tainted =
      inventory.nodes.count(where: \.isWorker)
      - inventory.nodes.count(where: inventory.isUsableWorker)
    let others =
      "control-plane nodes" + (tainted == 0 ? "" : " and \(counted(tainted, "tainted worker"))")
    let origin: Origin =
      !inventory.hasAllNodes
      ? .estimated("a node list that may be incomplete")
      : unlabeled == 0 || layout.nodeRegions.allSatisfy { $0 == nil }
        ? .read("node list, without \(others)")
        : .estimated(
          "node list; \(unlabeled.grouped) without a region label count in the largest region")
    return CommentedValue("nodes", entries.isEmpty ? .number(0) : .object(entries), origin)
  }

  // MARK: - Load

  /// The writes per second that the Kubernetes model makes by itself: the Leases and statuses of
  /// nodes, and the Leases of two managers and of the API servers.
  var simulatedWrites: Double {
    Double(inventory.nodes.count) * (0.1 + 1.0 / 300) + 1 + 0.2 * Double(members.members.count)
  }

  /// Returns a load for each region and type of request. `cluster` is this cluster's name, if
  /// the scenario has several.
  func loads(scaledBy scale: Double = 1, less writes: Double = 0, to cluster: String? = nil)
    -> [CommentedValue]
  {
    RequestType.allCases.flatMap { type -> [CommentedValue] in
      let rates = load.rates(of: type)
      let total = rates.reduce(0) { $0 + $1.rate }
      let isReduced = type == .write && writes > 0
      let share = isReduced ? max(0, 1 - writes / max(total, 1e-9)) : 1
      return Set(layout.memberRegions).sorted().compactMap { region in
        let own = zip(rates, layout.memberRegions).filter { $1 == region }.map(\.0)
        let rate = min(1e5, own.reduce(0) { $0 + $1.rate } * share * scale)
        guard rate >= 0.01 else { return nil }
        var origin = own.first { $0.origin.isAssumed }?.origin ?? own[0].origin
        if isReduced, !origin.isAssumed {
          origin = .estimated(origin.words.detail + ", less the simulated heartbeats")
        }
        return loadEntry(type, in: layout.regions[region].name, to: cluster, rate: rate, origin)
      }
    }
  }

  private func loadEntry(
    _ type: RequestType, in region: String, to cluster: String?, rate: Double, _ origin: Origin
  )
    -> CommentedValue
  {
    let number = rate.fixed(rate < 10 ? 2 : rate < 100 ? 1 : 0).filter { $0 != "," }
    let name = "\(type.rawValue)s-\(region.replacing(":", with: "-").prefix(46))"
    let isSingleRegion = Set(layout.memberRegions).count == 1
    return CommentedValue(
      nil,
      object: [
        CommentedValue(
          "name", .string(name + (cluster.map { "-" + $0 } ?? ""))),
        CommentedValue("from", .string(region)), cluster.map { CommentedValue("to", .string($0)) },
        isSingleRegion ? CommentedValue("members", "roundRobin") : nil,
        type == .write
          ? CommentedValue("operation", "put")
          : CommentedValue("operation", "linearizableGet", .assumed("etcd's default for reads")),
        CommentedValue("arrivals", ["poisson": .string(number + "/s")], origin),
        type == .read
          ? nil
          : CommentedValue(
            "valueSize", .number(load.valueSize ?? 1_000),
            load.valueSize == nil
              ? .assumed("a small object")
              : .estimated("the mean of all puts")),
      ])
  }
}
