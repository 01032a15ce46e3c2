import FedsimSimKernel
import FedsimTestSupport

/// A short random scenario that combines the features of etcd and of light federations. The reader
/// refuses a few of them, because the generator does not know every rule about combinations.
struct CombinedScenario {
  enum Topology { case single, peers, hub, mesh }

  private static let cloudRegions: [String] = [
    "us-east-1", "us-west-2", "eu-west-1", "ap-northeast-1", "eu-central-1", "sa-east-1",
  ]

  var draws: Draws
  let topology: Topology
  /// The regions. In a federation, each has one cluster of the same name, and the first is the hub.
  let regions: [String]
  /// The seconds in which faults, steps and loads begin.
  let duration: Int
  /// Whether everything ends, and a federation then runs until its convergence can be checked.
  let hasQuietEnding: Bool
  /// The number of voters and learners in each region at the start. Never iterated.
  private(set) var memberCounts: [String: Int] = [:]
  private(set) var hasQuota: Bool = false
  private(set) var hasConflictRule: Bool = false
  private(set) var hasSharingRule: Bool = false
  /// Whether the federation has the service `shop`.
  private(set) var hasService: Bool = false
  /// The entries of the scenario's three lists, each as its YAML keys.
  var loads: [[String]] = []
  var faults: [[String]] = []
  var steps: [[String]] = []
  /// The other top-level keys.
  private var settings: [String] = []

  init(seed: UInt64, hasQuietEnding: Bool) {
    var draws = Draws(seed: seed, .operations, fnv1a("combined scenario"))
    var unused = Self.cloudRegions
    let regionCount = draws.pick([2, 3, 3, 4])
    regions = (0..<regionCount).map { _ in unused.remove(at: draws.int(in: 0...unused.count - 1)) }
    let federations: [Topology] = [.peers, .peers, .peers, .hub, .hub, .mesh]
    topology = draws.pick(federations + (hasQuietEnding ? [.mesh] : [.single, .single, .single]))
    duration = draws.pick(hasQuietEnding ? [25, 40, 70] : [15, 15, 25, 25, 40, 70, 300])
    (self.draws, self.hasQuietEnding) = (draws, hasQuietEnding)

    settings = ["regions: \(Self.list(regions))"]
    settings += sometimes("warmup", ["0s", "2s", "5s"], oneIn: 3)
    let networks = ["{ loss: 1% }", "{ loss: 8% }", "{ bandwidth: 5Mbit/s }", "{ mode: datagram }"]
    settings += sometimes("network", networks, oneIn: 6)
    settings += ["groups: [\(Self.map(drawGroup()))]"]
    if topology != .single { settings += ["federation: \(Self.map(drawFederation()))"] }
    settings.append("duration: \(duration + (hasQuietEnding ? convergenceTime : 0))s")
    addLoads()
    addFaults()
    addOperatorSteps()
    addObjectSteps()
    addServiceSteps()
    if hasQuietEnding { addChangesDuringOutage() }
  }

  /// The seconds after the last fault has begun that the check of convergence needs. A refused
  /// step is repeated for 300 s. A hub backs off for up to 1,000 s, which the check allows twice.
  private var convergenceTime: Int { topology == .hub ? 3_300 : 900 }

  var yaml: String {
    var lines = settings
    for (key, entries) in [("load", loads), ("faults", faults), ("steps", steps)]
    where !entries.isEmpty {
      lines += ["\(key):"] + entries.map { "  - \(Self.map($0))" }
    }
    return lines.joined(separator: "\n") + "\n"
  }

  static func map(_ keys: [String]) -> String { "{ \(keys.joined(separator: ", ")) }" }

  static func list(_ values: some Sequence<String>) -> String {
    "[\(values.joined(separator: ", "))]"
  }

  /// Returns `key` with one of `values` in one of `odds` cases, and otherwise nothing.
  mutating func sometimes(_ key: String, _ values: [String], oneIn odds: UInt64) -> [String] {
    draws.oneIn(odds) ? ["\(key): \(draws.pick(values))"] : []
  }

  mutating func drawRegion() -> String { draws.pick(regions) }

  /// Returns the name of the cluster that has members in `region`.
  func cluster(in region: String) -> String { topology == .single ? "etcd" : region }

  private mutating func drawGroup() -> [String] {
    var keys = sometimes("quota", ["100kB", "300kB", "1MB"], oneIn: 5)
    hasQuota = !keys.isEmpty
    if draws.oneIn(4) {
      keys.append("snapshotEvery: \(draws.pick([5, 40]))")
      keys.append("snapshotCatchUpEntries: \(draws.pick([0, 5]))")
    }
    keys += sometimes("compactEvery", ["2s", "7s"], oneIn: 4)
    keys += sometimes("preVote", ["false"], oneIn: 7)
    keys += sometimes("checkQuorum", ["false"], oneIn: 15)
    keys += sometimes("version", ["'3.4'", "'3.5.1'", "'3.5'"], oneIn: 7)
    keys += sometimes("disk", ["hdd-shared", "40ms"], oneIn: 10)
    // Heartbeats would take most of the time of a quiet ending.
    keys += sometimes("skipIdleHeartbeats", ["true"], oneIn: hasQuietEnding ? 1 : 10)
    guard topology == .single else {
      let size = draws.pick(hasQuietEnding ? [1, 1, 3] : [1, 3, 3])
      for region in regions { memberCounts[region] = size }
      return ["name: local", "perRegion: \(size)"] + keys
    }
    for region in regions { memberCounts[region] = draws.pick([1, 1, 2]) }
    let members = regions.map { "\($0): \(memberCounts[$0, default: 0])" }
    keys += sometimes("leader", regions, oneIn: 2)
    if draws.oneIn(7) {
      let region = drawRegion()
      memberCounts[region, default: 0] += 1
      keys.append("learners: { \(region): 1 }")
    }
    return ["name: etcd", "members: \(Self.map(members))"] + keys
  }

  private mutating func drawFederation() -> [String] {
    let meshes = [
      "lighthouse", "clustermesh", "linkerd", "istio", "consul-peering", "consul-wan", "serf",
      "make-mirror",
    ]
    var keys: [String] =
      switch topology {
      case .hub: drawHub()
      case .mesh: ["preset: \(draws.pick(meshes))"]
      case .peers, .single: drawPeers()
      }
    guard keys != ["strategy: none"] else { return keys }
    keys += sometimes("streamDeadAfter", ["4s"], oneIn: 3)
    hasSharingRule = draws.oneIn(4)
    if hasSharingRule {
      keys.append("share: [{ resource: Secret, with: \(Self.list(regions.prefix(2))) }]")
    }
    hasService = topology == .mesh || draws.oneIn(2)
    guard hasService else { return keys }
    let endpoints = regions.prefix(2).map { "\($0): \(draws.int(in: 1...2))" }
    let pods = topology == .hub ? "replicas: 3" : "endpoints: \(Self.map(endpoints))"
    keys.append("services: [{ name: shop, \(pods), headless: \(draws.oneIn(5)) }]")
    keys += sometimes("staleEndpoints", ["keep", "withdraw", "withdrawAll"], oneIn: 5)
    keys += sometimes("endpointChoice", ["localFirst", "locality", "all"], oneIn: 5)
    return keys
  }

  private mutating func drawPeers() -> [String] {
    let merging = ["peerWatch", "broker", "snapshotDiff", "gossip"]
    let strategy = draws.pick(merging + ["naiveMirror", "none"])
    var keys = ["strategy: \(strategy)"]
    if strategy == "naiveMirror" { keys += sometimes("restartAfter", ["3s"], oneIn: 2) }
    hasConflictRule = merging.contains(strategy) && draws.oneIn(2)
    guard hasConflictRule else { return keys }
    keys.append("conflicts: \(draws.pick(["lastWriter", "fieldMerge", "keepBoth"]))")
    return keys + drawClockSkew()
  }

  private mutating func drawHub() -> [String] {
    var keys: [String]
    if draws.oneIn(2) {
      keys = ["strategy: \(draws.pick(["hubPull", "hubPush"]))"]
      if draws.oneIn(2) {
        keys.append("health: \(draws.pick(["karmadaPush", "karmadaPull", "ocm", "nodeLease"]))")
        keys.append("evictAfter: \(draws.pick(["0s", "5s"]))")
        keys += sometimes("failbackAfter", ["5s"], oneIn: 3)
      }
    } else {
      let presets = [
        "karmada-push", "karmada-pull", "ocm", "clusternet", "kubefed", "argocd", "fleet",
      ]
      keys = ["preset: \(draws.pick(presets))"]
    }
    let placements = [
      "{ clusters: 1 }", "{ wave: 1, soak: 2s }", "{ deletion: foreground }",
      "{ deletion: orphan }",
    ]
    keys += sometimes("placement", placements, oneIn: 2)
    return keys + drawClockSkew()
  }

  private mutating func drawClockSkew() -> [String] {
    let clock = "{ \(drawRegion()): \(draws.pick(["300ms", "5s", "6m"])) }"
    return sometimes("clocksAhead", [clock], oneIn: 3)
  }
}
