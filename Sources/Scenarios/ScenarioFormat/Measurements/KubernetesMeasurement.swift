import FedsimControlPlane
import FedsimJSON
import FedsimSimKernel

/// Measurements of a real Kubernetes control plane with fake kubelets. Members of the etcd cluster,
/// given by their index, stand for their regions.
public struct KubernetesMeasurement: Equatable, Sendable {
  /// One kind of call, as a client beside one API server saw it. Times are in milliseconds.
  public struct Call: Equatable, Sendable {
    public var name: String
    public var action: UserAction
    public var member: Int
    public var p50: Double
    public var mean: Double
    public var p90: Double
    /// The etcd requests per call; nil if background work could hide them.
    public var requests: [Int]?
    /// The reads per second that the API server made for itself meanwhile.
    public var idleReads: Double?
    public var exemption: Exemption?
  }

  /// The median time from the start of a create to its watch event, in milliseconds.
  public struct Watch: Equatable, Sendable {
    public var source: Int
    public var watcher: Int
    public var p50: Double
    public var exemption: Exemption?
  }

  /// One trial of a change of a Deployment.
  public struct Chain: Equatable, Sendable {
    /// What several trials have in common.
    public struct Setup: Equatable, Sendable {
      public var action: DeploymentChange.Action
      public var replicas: Int
      public var replicasBefore: Int
      public var managers: Int
      public var podRegion: Int?
    }

    public var setup: Setup
    /// The time until all new pods were ready, a deleted Deployment's pods were gone, or else the
    /// Deployment was complete, in milliseconds.
    public var time: Double
    public var podWrites: Int?
    public var exemption: Exemption?
  }

  /// One trial of the loss of a region. Times are in seconds since the fault.
  public struct RegionLoss: Equatable, Sendable {
    public var member: Int
    public var isKill: Bool
    public var toleration: SimDuration
    /// The time of the takeover by `ManagerKind.allCases`; nil where the manager survived.
    public var takeovers: [Double?]
    /// The times at which the lost nodes were marked, ascending.
    public var notReady: [Double]
    public var replaced: Double?
    public var exemption: Exemption?
  }

  /// One trial of a loss of quorum.
  public struct QuorumLoss: Equatable, Sendable {
    /// Whether the followers were frozen. Otherwise, all links were cut.
    public var isFreeze: Bool
    public var length: SimDuration
    public var managerExits: Int
    public var nodesNotReady: Int
    /// The seconds from the start of the fault until every region could write.
    public var recovery: Double?
    public var exemption: Exemption?
    /// The mark of `managers`, which covers only `managerExits`.
    public var managersExemption: Exemption?
  }

  public struct Idle: Equatable, Sendable {
    public var nodes: Int
    public var writesPerSecond: Double
    public var exemption: Exemption?
  }

  public var version: KubernetesVersion
  public var usesServiceAccounts: Bool
  /// The number of nodes in the trials of chains and faults.
  public var nodes: Int = 9
  public var calls: [Call] = []
  public var watches: [Watch] = []
  public var chains: [Chain] = []
  public var idle: [Idle] = []
  public var regionLosses: [RegionLoss] = []
  public var quorumLosses: [QuorumLoss] = []
}

extension MeasurementReading {
  /// The top-level keys that a measurement of Kubernetes adds.
  static let kubernetesKeys: [String] = [
    "kubernetes_version", "verbs", "chains", "idle", "region_loss", "quorum_loss", "tcp",
    "consistent_lists_served_from", "failed_phases",
  ]

  private static let actions: [String: UserAction] = [
    "create": .create, "get": .get, "get_rv0": .cachedGet, "list": .list, "list_rv0": .cachedList,
    "update": .update, "update_conflict": .staleUpdate, "patch": .patch,
    "patch_no_change": .emptyPatch, "delete": .delete,
  ]
  private static let changes: [String: DeploymentChange.Action] = [
    "create": .create, "rolling_update": .update, "scale_up": .scale, "scale_down": .scale,
    "delete": .delete,
  ]

  /// Reads the Kubernetes sections. What is missing from a row leaves that row out.
  mutating func kubernetes(_ root: JSONNode) -> KubernetesMeasurement? {
    guard let node = root["kubernetes_version"] else { return nil }
    guard let version = node.string.flatMap(KubernetesVersion.init) else {
      findings.add(
        .wrongType, "\"kubernetes_version\" must be a release such as \"v1.34.3\"", at: node.caret)
      return nil
    }
    let flags = root["flags"]?["controller_manager_extra"]?.elements?.compactMap(\.string) ?? []
    var result = KubernetesMeasurement(
      version: version,
      usesServiceAccounts: flags.contains {
        $0.hasPrefix("--use-service-account-credentials") && !$0.hasSuffix("false")
      })
    result.nodes =
      count(root["chains"]?["nodes"] ?? root["region_loss"]?["nodes"], in: 1...5_000)
      ?? result.nodes
    for operation in root["verbs"]?["ops"]?.members ?? [] { result.calls += calls(operation) }
    for source in root["verbs"]?["watch_ms"]?.members ?? [] {
      let from = member(named: String(source.key.trimmingPrefix("create in ")), at: source.keySpan)
      for watcher in source.value.members ?? [] {
        guard let from, let to = member(named: watcher.key, at: watcher.keySpan),
          let p50 = time(watcher.value["p50"])
        else { continue }
        result.watches.append(
          .init(source: from, watcher: to, p50: p50, exemption: exemption(watcher.value)))
      }
    }
    for row in root["idle"]?.elements ?? [] {
      guard let nodes = count(row["nodes"], in: 0...5_000), let rate = time(row["writes_per_s"])
      else { continue }
      result.idle.append(.init(nodes: nodes, writesPerSecond: rate, exemption: exemption(row)))
    }
    func trials(_ section: String) -> [JSONNode] { root[section]?["trials"]?.elements ?? [] }
    result.chains = trials("chains").compactMap { chain($0) }
    result.regionLosses = trials("region_loss").compactMap { regionLoss($0) }
    result.quorumLosses = trials("quorum_loss").compactMap { quorumLoss($0) }
    return result
  }

  /// Returns a number that is not negative; nil if it is absent or null.
  private mutating func time(_ node: JSONNode?, upTo limit: Double = 1e9) -> Double? {
    node.flatMap { $0.value == .null ? nil : number($0, in: 0...limit) }
  }

  private mutating func count(_ node: JSONNode?, in range: ClosedRange<Double> = 0...1e9) -> Int? {
    node.flatMap { $0.value == .null ? nil : number($0, in: range) }.map { Int($0) }
  }

  private mutating func calls(_ operation: JSONMember) -> [KubernetesMeasurement.Call] {
    let words = operation.key.split(separator: "_", maxSplits: 1).map(String.init)
    guard words.count == 2, let action = Self.actions[words[1]] else {
      findings.add(
        .withoutEffect, "unknown call \(quoted(operation.key)) is ignored", at: operation.keySpan)
      return []
    }
    let window = time(operation.value["counter_window_s"]) ?? 0
    return (operation.value["by_region"]?.members ?? []).compactMap { region in
      let latency = region.value["latency_ms"]
      guard let member = member(named: region.key, at: region.keySpan),
        let p50 = time(latency?["p50"]),
        let mean = time(latency?["mean"]), let p90 = time(latency?["p90"])
      else { return nil }
      var call = KubernetesMeasurement.Call(
        name: operation.key, action: action, member: member, p50: p50, mean: mean, p90: p90,
        exemption: exemption(region.value))
      if let ranges = count(region.value["grpc_messages_at_member"]?["Range"]), window > 0 {
        let asked = (region.value["etcd_requests_by_api_server"]?.members ?? [])
          .filter { $0.key.hasPrefix("get") || $0.key.hasPrefix("list") }
        call.idleReads = Double(asked.reduce(ranges) { $0 - (count($1.value) ?? 0) }) / window
      }
      // The counters include background work, which is about one request per second for Leases.
      guard let calls = count(region.value["calls"], in: 1...1e9),
        let counters = region.value["etcd_requests_by_api_server"],
        words[0] != "lease" || window * 1.2 < Double(calls)
      else { return call }
      call.requests = [["get", "list"], ["create", "update", "delete"]].map { verbs in
        (verbs.reduce(0) { $0 + (count(counters["\($1) \(words[0])s"]) ?? 0) } + calls / 10) / calls
      }
      return call
    }
  }

  private mutating func chain(_ trial: JSONNode) -> KubernetesMeasurement.Chain? {
    guard let action = trial["kind"]?.string.flatMap({ Self.changes[$0] }),
      trial["finished"]?.value != .bool(false),
      trial["leaders_kept"]?.value != .bool(false),
      let replicas = count(trial["replicas"], in: 1...500),
      let managers = trial["managers_in"].flatMap({ member($0) })
    else { return nil }
    let before = count(trial["replicas_before"], in: 0...500) ?? (action == .create ? 0 : replicas)
    let stage =
      action == .delete
      ? "all_pods_gone" : replicas > before ? "all_pods_ready" : "deployment_complete"
    guard let time = time(trial["stages_ms"]?[stage]) else { return nil }
    let pods = trial["etcd_writes"]?["pods"]
    return KubernetesMeasurement.Chain(
      setup: .init(
        action: action, replicas: replicas, replicasBefore: before, managers: managers,
        podRegion: trial["pod_region"].flatMap { $0.value == .null ? nil : member($0) }),
      time: time, podWrites: count(pods?["puts"]).map { $0 + (count(pods?["deletes"]) ?? 0) },
      exemption: exemption(trial))
  }

  private mutating func regionLoss(_ trial: JSONNode) -> KubernetesMeasurement.RegionLoss? {
    guard let member = trial["lost_region"].flatMap({ member($0) }) else { return nil }
    let nodes = trial["nodes_not_ready_or_tainted"]?.members ?? []
    return KubernetesMeasurement.RegionLoss(
      member: member, isKill: trial["kind"]?.string == "kill",
      toleration: Self.duration(1_000 * (time(trial["toleration_s"], upTo: 3_600) ?? 300)),
      takeovers: ["kube-controller-manager", "kube-scheduler"].map {
        time(trial["managers"]?[$0]?["new_leader_s"])
      },
      notReady: nodes.compactMap { time($0.value["not_ready_s"]) }.sorted(),
      replaced: time(trial["stages_s"]?["all_replacements_ready"]), exemption: exemption(trial))
  }

  private mutating func quorumLoss(_ trial: JSONNode) -> KubernetesMeasurement.QuorumLoss? {
    guard let seconds = time(trial["seconds"], upTo: 3_600) else { return nil }
    return KubernetesMeasurement.QuorumLoss(
      isFreeze: trial["how"]?.string == "freeze", length: Self.duration(seconds * 1_000),
      managerExits: (trial["managers"]?.members ?? []).count {
        time($0.value["active_one_exited_s"]) != nil
      },
      nodesNotReady: (trial["nodes_not_ready_or_tainted"]?.members ?? []).count {
        $0.value["not_ready_s"] != nil
      },
      recovery: (trial["writes"]?.members ?? []).compactMap { time($0.value["first_write_ok_s"]) }
        .max(),
      exemption: exemption(trial), managersExemption: exemption(trial["managers"]))
  }
}
