import FedsimFederation
import FedsimHostileWorld
import FedsimSimKernel

/// F6, F7 and F16: what clusters answer to who asks for a service.
/// Watches `FederationUnderTest`.
public struct ServiceInvariants: WorldObserver {
  public private(set) var finding: Finding?
  /// Times that a cluster that was gone was left out, and that all agreed on the import.
  public private(set) var witnessed = (withdrawn: 0, agreed: 0)

  public var witnesses: [Witness] {
    guard isJudged else { return [] }
    let agreed = Witness(
      "trials in which all clusters derived the same ServiceImport", witnessed.agreed)
    if hasHub { return [agreed] }
    return [
      Witness("service lookups that correctly omitted a failed cluster", witnessed.withdrawn),
      agreed,
    ]
  }

  /// From the end of a cluster until nobody names it: a stream that fell silent is found dead after
  /// 3 s, and a second for what was under way.
  private static let withdrawal = SimDuration.seconds(4)

  private let options: FederationOptions
  private let isJudged: Bool
  private let hasHub: Bool
  /// The clusters that are to serve in the end, one bit each.
  private let serving: UInt64
  /// By cluster, since when it is down.
  private var downSince: [SimTime?]
  /// Since when it is up.
  private var upSince: [SimTime]
  /// The clusters last named, and the import last seen, by cluster.
  private var named: [UInt64]
  private var imports: [UInt64?]
  /// Clusters whose own time may not have passed.
  private var slow = NodeSet()
  /// By cluster, the end of the last fault that has stalled its process, and so kept it silent.
  private var stalledUntil: [SimTime]
  /// Mail may arrive from who is gone, or not from who is there.
  private var (hasLateMail, hasLostMail) = (false, false)

  public init(_ trial: Trial, _ options: FederationOptions) {
    hasHub = options.design.isKarmada
    self.options = options
    isJudged = options.design.checksDiscovery
    let withdrawn = options.varied(by: trial).variation[.withdraws] == nil ? 0 : 1
    serving = UInt64(1) << UInt64(trial.members - withdrawn) - (hasHub ? 2 : 1)
    upSince = Array(repeating: .zero, count: trial.members)
    stalledUntil = Array(repeating: .zero, count: trial.members)
    downSince = Array(repeating: nil, count: trial.members)
    named = Array(repeating: 0, count: trial.members)
    imports = Array(repeating: nil, count: trial.members)
  }

  public mutating func started(
    _ node: NodeID, incarnation: Int, image: DurableImage, at time: SimTime
  ) {
    downSince[node.index] = nil
    upSince[node.index] = time
  }

  public mutating func stopped(_ node: NodeID, at time: SimTime) {
    downSince[node.index] = downSince[node.index] ?? time
  }

  public mutating func faultBegan(_ fault: Fault, nodes: NodeSet, at time: SimTime) {
    for node in nodes.nodes where fault.kind == .pause || fault.kind == .slowCPU {
      let end = fault.duration.map { time + $0 } ?? .distantFuture
      stalledUntil[node.index] = max(stalledUntil[node.index], end)
    }
    switch fault.kind {
    case .delay, .duplicate, .clog, .swizzle, .bandwidth: hasLateMail = true
    case .cut, .loss, .corrupt, .filter: hasLostMail = true
    case .crash, .crashAtStep, .restart: break
    default: slow = NodeSet(bits: slow.bits | nodes.bits)
    }
  }

  public mutating func noted(_ note: NodeObservation, by node: NodeID, at time: SimTime) {
    guard finding == nil, case .told(let what, let value) = note else { return }
    switch what {
    case ObserverReportKey.imports: imports[node.index] = value
    case ObserverReportKey.answer:
      named[node.index] = value
      judge(value, by: node, at: time)
    default: break
    }
  }

  private mutating func judge(_ answer: UInt64, by node: NodeID, at time: SimTime) {
    guard isJudged, !hasHub, !hasLateMail, !slow.contains(node) else { return }
    // Who hears of nobody names all: it may be cut off itself.
    let others = downSince.indices.filter { $0 != node.index }
    let hearsSomebody = others.contains {
      downSince[$0] == nil && time - max(upSince[$0], stalledUntil[$0]) > Self.withdrawal
    }
    guard hearsSomebody, !hasLostMail else { return }
    for other in others {
      guard let since = downSince[other],
        FederationContract.mustOmitCluster(
          downSince: since, resolverUpSince: upSince[node.index], timeout: Self.withdrawal, at: time
        )
      else { continue }
      if answer >> UInt64(other) & 1 == 0 {
        witnessed.withdrawn += 1
      } else {
        report(
          "F6", "dead",
          "\(node) still sends clients to \(NodeID(other)), which has been down for "
            + (time - since).text, node, time)
      }
    }
  }

  public mutating func settled(at time: SimTime) {
    guard finding == nil, isJudged else { return }
    for node in named.indices where named[node] & ~serving != 0 {
      return report(
        "F6", "deleted",
        "after all faults ended, lookups on \(NodeID(node)) still return a cluster that deleted "
          + "the service",
        NodeID(node), time)
    }
    for node in named.indices where named[node] != serving {
      return report(
        "F7", "withdrawn",
        "after all faults ended, lookups on \(NodeID(node)) still omit clusters that provide the "
          + "service",
        NodeID(node), time)
    }
    if let node = FederationContract.firstDisagreement(among: imports) {
      return report(
        "F16", "imports",
        "\(NodeID(node)) and n1 derived different ServiceImports from the same ServiceExports",
        NodeID(node), time)
    }
    witnessed.agreed += 1
  }

  private mutating func report(
    _ invariant: String, _ site: String, _ message: String, _ node: NodeID, _ time: SimTime
  ) {
    finding = finding ?? options.enforced(Finding(invariant, site, message, node, time))
  }
}
