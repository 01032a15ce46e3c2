import FedsimSimKernel
import FedsimTestSupport

/// A random application with users on any design, and one fault. Its properties that are not
/// constants are those that must not change the result.
struct RandomApplication {
  enum Design: CaseIterable {
    case oneRegion, stretched, independent, karmadaPush, karmadaPull, argoCD, flux
  }

  /// The factor of the load, `podRate` and `connectionCount`.
  var scale: Int = 1
  /// The names of the front end and its dependency, and those of the three clusters.
  var serviceNames: [String] = ["shop", "db"]
  var clusterNames: [String] = ["one", "two", "hub"]
  var hasIdleService: Bool = false
  /// Whether the optional timers are set, to a time after the end of the run.
  var hasLateTimers: Bool = false
  /// Whether the renewals of quiet nodes are skipped, in clusters that are large enough to have
  /// some and whose etcd has a load of its own; nil for small clusters without that load.
  var skipsRenewals: Bool?

  /// The length of the run in seconds.
  static let duration: Int = 200
  private static let regions: [String] = ["aws:us-east-1", "aws:eu-west-1", "aws:us-west-2"]

  private let design: Design
  private let traffic: String
  private let balancer: String
  /// The percentage of `podRate` that the pods use at the start; nil without `podRate`.
  private let utilization: Int?
  private let isAutoscaled: Bool
  /// The keys of the dependency; nil if there is none.
  private let dependency: String?
  private let connection: String
  private let retries: Int
  private let fault: String
  /// The writes per second in a large cluster, whose etcd can apply 50.
  private let writeRate: Int

  init(_ design: Design, _ draws: inout Draws) {
    self.design = design
    traffic = "routing: \(draws.pick(["any", "any", "region", "zone", "local"]))"
    balancer = draws.pick(["anycast", "anycast", "dns", "k8gb"])
    utilization = draws.pick([nil, 40, 60, 75, 75])
    isAutoscaled = draws.oneIn(2) && design != .karmadaPush && design != .karmadaPull
    dependency = draws.pick([nil, nil, "replicas: 6", "replicas: 6, volumes: true"])
    connection = draws.pick(["new", "new", "pool", "http2", "http2Pings"])
    retries = draws.pick([0, 0, 0, 1])
    writeRate = draws.pick([10, 39, 42])
    let region = "'\(Self.regions[design == .oneRegion ? 0 : draws.int(in: 0...1)])'"
    let local = [
      "zoneLoss, region: \(region), zone: \(draws.int(in: 0...2))",
      "nodeLoss, service: SERVICE", "podCrash, service: SERVICE, count: 2",
      "crash, process: apiServer, target: '\(Self.regions[0])'",
    ]
    let wide = [
      "regionLoss, region: \(region)", "regionLoss, region: \(region)",
      "partition, isolate: \(region)",
    ]
    let kind = draws.pick(design == .oneRegion ? local : local + wide)
    let end = draws.oneIn(4) ? "" : ", for: \(draws.int(in: 40...100))s"
    fault = "{ at: \(draws.int(in: 15...30))s\(end), kind: \(kind) }"
  }

  var text: String {
    """
    duration: \(Self.duration)s
    regions: \(Self.regions)
    kubernetes: [\(clusters.joined(separator: ", "))]
    \(delivery)
    services: [\(services.joined(separator: ", "))]
    load: [\(loads.joined(separator: ", "))]
    faults: [\(fault.replacing("SERVICE", with: "'\(serviceNames[0])'"))]
    """
  }

  private var userRegions: [String] { Array(Self.regions.prefix(design == .oneRegion ? 1 : 2)) }

  private var clusters: [String] {
    func cluster(_ index: Int, machines: [String], workers: [String]) -> String {
      let count = skipsRenewals == nil ? 6 : 42 / max(1, workers.count)
      let nodes = workers.map { "'\($0)': \(count)" }.joined(separator: ", ")
      let quiet = skipsRenewals.map { ", skipIdleHeartbeats: \($0), processing: { apply: 20ms }" }
      let timers = hasLateTimers ? ", deleteLostNodesAfter: 1h, outOfServiceAfter: 1h" : ""
      let members = machines.map { "'\($0)': \(3 / machines.count)" }.joined(separator: ", ")
      return """
        { name: '\(clusterNames[index])', controlPlane: { \(members) }, podsPerNode: 0,
          nodes: \(workers.isEmpty ? "0" : "{ \(nodes) }"), users: ['\(machines[0])'],
          events: false, etcd: { heartbeat: 500ms, electionTimeout: 2500ms,
          leader: '\(machines[0])'\(quiet ?? "") }
          \(timers) }
        """
    }
    let local = userRegions.enumerated().map { cluster($0, machines: [$1], workers: [$1]) }
    return switch design {
    case .stretched: [cluster(0, machines: Self.regions, workers: userRegions)]
    case .oneRegion, .independent, .flux: local
    case .karmadaPush, .karmadaPull, .argoCD:
      local + [cluster(2, machines: [Self.regions[0]], workers: [])]
    }
  }

  private var delivery: String {
    switch design {
    case .oneRegion, .stretched, .independent: ""
    case .karmadaPush: "federation: { preset: karmada-push, hub: '\(clusterNames[2])' }"
    case .karmadaPull: "federation: { preset: karmada-pull, hub: '\(clusterNames[2])' }"
    case .argoCD: "gitops: { tool: argocd, webhook: true }"
    case .flux:
      "gitops: { tool: flux, webhook: true, wave: 1\(hasLateTimers ? ", skipAfter: 1h" : "") }"
    }
  }

  private var services: [String] {
    var keys = ["name: '\(serviceNames[0])'", "replicas: \(6 * userRegions.count)", traffic]
    if design != .oneRegion { keys.append("globalBalancer: \(balancer)") }
    if let utilization {
      keys.append("podRate: \(20 * 60 * 100 / 6 * scale / utilization)/m")
      if isAutoscaled { keys.append("maxReplicas: 24, targetUtilization: \(utilization + 10)%") }
    }
    if dependency != nil { keys.append("dependsOn: '\(serviceNames[1])'") }
    var all = [keys.joined(separator: ", ")]
    if let dependency { all.append("name: '\(serviceNames[1])', \(dependency)") }
    if hasIdleService { all.insert("name: idle, replicas: 2", at: 0) }
    return all.map { "{ \($0) }" }
  }

  private var loads: [String] {
    let kept = connection == "new" ? "" : ", connectionCount: \(20 * scale)"
    let users = """
      { from: \(userRegions), operation: call, service: '\(serviceNames[0])', retries: \(retries),
        arrivals: { poisson: \(20 * scale)/s }, connection: \(connection)\(kept) }
      """
    let writes = """
      { from: '\(Self.regions[0])', to: '\(clusterNames[0])', operation: put,
        arrivals: { fixed: \(writeRate)/s } }
      """
    let isFederated = design == .karmadaPush || design == .karmadaPull
    return skipsRenewals == nil || isFederated ? [users] : [users, writes]
  }
}
