import FedsimJSON
import FedsimPlans
import FedsimRegions
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel

/// Writes the regions, links, clusters and load of a layout as the keys of a scenario. The result
/// does not refer to the user's matrix or scenario file.
struct LayoutScenarioWriter {
  let topology: Topology
  @Indirect var request: PlanningRequest
  /// Whether the users of a region go down with it, so that their downtime is not measured.
  var losesUsersWithTheirRegion: Bool = false
  private let geography: GeographyWriter
  /// The user's own scenario. Of a Kubernetes cluster, only its etcd is used.
  private var current: JSONNode { geography.current }

  init(topology: Topology, request: PlanningRequest) {
    (self.topology, self.request) = (topology, request)
    geography = GeographyWriter(request)
  }

  static let warmup: SimDuration = .seconds(5)

  /// Returns a scenario of the layout without faults or expectations. It declares a site that
  /// `outage` hits, even if that has neither members nor users.
  func scenario(asking question: String, duration: SimDuration, declaringSiteOf outage: Outage)
    -> JSONNode
  {
    let title = topology.title(for: request)
    let head: JSONNode = [
      "format": .string(ScenarioSchema.format), "x-tool": ResultFile.tool,
      "title": .string(title.prefix(1).uppercased() + title.dropFirst()),
      "question": .string(question), "duration": .time(duration), "warmup": .time(Self.warmup),
    ]
    return head + document(including: request.candidates.filter(outage.affects).prefix(1))
  }

  /// Returns the layout as a scenario object, which declares the `extra` sites even if unused.
  private func document(including extra: some Sequence<Site>) -> JSONNode {
    var sites = request.current?.sites ?? []
    for site in request.users.map(\.site) + topology.sites + topology.learners
    where !sites.contains(site) {
      sites.append(site)
    }
    sites += extra.filter { site in
      !sites.contains(site)
        && sites.allSatisfy { request.map.roundTrip(between: $0, and: site) != nil }
    }
    return geography.keys(for: sites) + clusters + [
      "load": .array(request.users.indices.flatMap(loads))
    ]
  }

  /// The hardware and etcd settings of the user's first cluster, which every layout gets too.
  private var inheritedSettings: JSONNode {
    let keys = [
      "preset", "version", "disk", "diskThroughput", "logDisk", "dedicatedWalDisk",
      "snapshotCatchUpEntries", "processing", "sharedProcessors",
      "snapshotEvery", "snapshotKeep", "compactEvery", "quota",
    ]
    let group = current["groups"]?.elements?.first
    return .object(keys.compactMap { key in group?[key].map { (key, $0) } })
  }

  private var clusters: JSONNode {
    let names = topology.sites.map(\.name)
    switch topology.shape {
    case .current:
      // A group for every region must not spread to the regions that are added here.
      let own = JSONNode.strings(request.current?.regions.map(\.name) ?? [])
      let groups = (current["groups"]?.elements ?? []).map { group in
        group["perRegion"] != nil && group["regions"] == nil ? group + ["regions": own] : group
      }
      return ["groups": .array(groups)] + (current["federation"].map { ["federation": $0] } ?? [:])
    case .federated, .failover:
      let conflicts: JSONNode = topology.shape == .failover ? ["conflicts": "lastWriter"] : [:]
      return [
        "groups": .array([
          ["name": "local", "perRegion": .number(3), "regions": .strings(names)] + inheritedSettings
        ]),
        "federation": ["strategy": "peerWatch"] + conflicts,
      ]
    case .zones, .stretched:
      var group: JSONNode = [
        "name": "etcd",
        "members": .object(names.map { ($0, .number(topology.shape == .zones ? 3 : 1)) }),
        "leader": .string(names[0]),
      ]
      if !topology.learners.isEmpty {
        group += ["learners": .object(topology.learners.map { ($0.name, .number(1)) })]
      }
      let roundTrips = topology.sites.flatMap { a in
        topology.sites.compactMap {
          $0 == a ? nil : request.map.roundTrip(between: a, and: $0)?.time.nanoseconds
        }
      }
      let heartbeat = Topology.heartbeat(forRoundTrip: roundTrips.max() ?? 0)
      let timers: JSONNode = [
        "heartbeat": .time(heartbeat),
        "electionTimeout": .time(heartbeat * EtcdTiming.advisedRoundTrips),
      ]
      return ["groups": .array([group + timers + inheritedSettings])]
    }
  }

  /// Returns the loads of one user site: reads and writes in its own namespace, plus reads in the
  /// next site's namespace at a fifth of that rate.
  private func loads(forUsersAt index: Int) -> [JSONNode] {
    let site = request.users[index].site
    let read = request.needsLinearizableReads ? "linearizableGet" : "serializableGet"
    let failsOver =
      topology.shape == .failover
      || topology.shape == .current && request.current?.loads.contains(where: \.failsOver) == true
    func load(_ suffix: String, _ thousandths: Int, namespace: Int, _ more: JSONNode) -> JSONNode {
      let rate = "\(thousandths / 1_000).\(String(thousandths % 1_000 + 1_000).dropFirst())/s"
      let keys: JSONNode = [
        "name": .string("users-\(index + 1)\(suffix)"), "from": .string(site.name),
        "arrivals": ["poisson": .string(rate)],
        "namespace": .string("team-\(namespace + 1)"), "keys": ["count": .number(200)],
        "timeout": .time(request.clientTimeout),
      ]
      let keepAlive: JSONNode = request.keepAlive.map { ["keepAlive": .time($0)] } ?? [:]
      return keys + keepAlive + more + (failsOver ? ["failover": .bool(true)] : [:])
        + (losesUsersWithTheirRegion ? ["lostWithRegion": .bool(true)] : [:])
    }
    let (rate, writes) = (request.rates[index], PlanningRequest.writePercent)
    let own = load(
      "", rate, namespace: index, ["mix": ["put": .number(writes), read: .number(100 - writes)]])
    guard request.users.count > 1 else { return [own] }
    let next = (index + 1) % request.users.count
    return [
      own,
      load(
        "-remote", rate / 5, namespace: next, ["operation": .string(read), "objects": "others"]),
    ]
  }
}
