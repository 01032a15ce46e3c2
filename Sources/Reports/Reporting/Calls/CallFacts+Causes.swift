import FedsimResults
import FedsimText

// Why calls failed, as counted call by call, and what the services need to survive the faults.
extension CallFacts {
  private func value(of key: String, in service: String) -> String? {
    outcome.settings["services.\(service).\(key)"]
  }

  /// Returns a key of `service` with its value, such as "`routing` is any".
  private func setting(_ key: String, of service: String) -> String {
    "`\(key)`" + (value(of: key, in: service).map { " is \($0)" } ?? "")
  }

  /// The causes of at least 1% of the failed calls, the most frequent first.
  var failureCauses: [String] {
    let total = outcome.total(.callFailures)
    let counts = outcome.labelValues(.service, of: .callFailures).flatMap { service in
      CallFailure.allCases.map { cause in
        let filter = Labels(.service, service).with(kind: cause.rawValue)
        return (cause: cause, service: service, count: outcome.total(.callFailures, filter: filter))
      }
    }
    return counts.filter { $0.count > total / 100 }.sorted { $0.count > $1.count }.prefix(5).map {
      PlainNumber.share(partsPerMillion($0.count, of: total)) + " "
        + explanation(of: $0.cause, at: $0.service)
    }
  }

  private func explanation(of cause: CallFailure, at service: String) -> String {
    func key(_ name: String) -> String { setting(name, of: service) }
    switch cause {
    case .undetected:
      let time = outcome.histogram(.callDetection, filter: Labels(.service, service)).value(
        of: .p50)
      return "go to a failed site that the global balancer has not noticed"
        + (time.map { "; that takes \(PlainNumber.duration($0))" } ?? "")
        + " (\(key("globalBalancer")))."
    case .staleDNS:
      let ignoring = outcome.settings["load.ignoreTTL"].map { "; `load.ignoreTTL` is \($0)" }
      return "go to a failed site from an old DNS answer "
        + "(\(key("globalBalancer.ttl"))\(ignoring ?? ""))."
    case .noBalancer:
      return "go to a failed site, because nothing sends users elsewhere (set `globalBalancer`)."
    case .noSite: return "find no site of \(service) that runs and that the users can reach."
    case .unreachable where outcome.hasFederation:
      return "go to endpoints of \(service) in a region that is lost or cut off."
    case .deadPod where outcome.hasFederation:
      return "go to a cluster in which \(service) has no endpoint left."
    case .unreachable:
      return "are routed to pods of \(service) in a region that is cut off (\(key("routing")))."
    case .deadNode:
      return "enter at a dead node that the load balancer of \(service) still uses (`nodeCheck`)."
    case .deadPod:
      return
        "go to dead pods that \(service) still lists (\(key("routing")); `kubernetes.nodeGrace`)."
    case .noEndpoint:
      return "find no ready pod of \(service)" + (obstacle(for: service).map { ". \($0)" } ?? ".")
    case .badVersion: return "reach a bad version of \(service), which passes its readiness probe."
    case .overload: return "exceed what the pods of \(service) can serve (\(key("podRate")))."
    case .noLeader where value(of: "replication", in: service) == "quorum":
      return "find \(service) without a leader. An election needs a majority of its replicas, "
        + "which stay in their zones (\(key("replicas")); \(key("failoverTime")))."
    case .noLeader:
      return
        "find \(service) without a primary. A promotion needs a running replica, and a control "
        + "plane that marks the old primary (`kubernetes.nodeGrace`; \(key("failoverTime")))."
    case .timeout: return "take longer than the clients wait (`load.timeout`)."
    case .lookup: return "fail to resolve the name of \(service)."
    }
  }

  /// Returns the rule that keeps lost pods of `service` from being replaced; nil if there is none.
  private func obstacle(for service: String) -> String? {
    if value(of: "volumes", in: service) != nil {
      return "A pod with a volume stays in its zone, and is not replaced while its node is "
        + "unreachable (`volumes`)."
    }
    return value(of: "spread", in: service) == "hard"
      ? "While a lost zone has Nodes, the hard spread constraint blocks replacements (`spread`)."
      : nil
  }

  /// The capacity that the faults take, and the headroom that each service and cluster needs.
  var capacityNotes: [String] {
    let services = outcome.labelValues(.service, of: .readyCapacity).sorted {
      typical(.readyCapacity, Labels(.service, $0)) ?? 0 < typical(
        .readyCapacity, Labels(.service, $1)) ?? 0
    }
    return services.compactMap(capacityNote).prefix(4) + [nodeNote].compactMap(\.self)
  }

  private func capacityNote(of service: String) -> String? {
    let filter = Labels(.service, service)
    guard let lowest = typical(.readyCapacity, filter) else { return nil }
    var sentences: [String] = []
    if mayLosePods, lowest < 1_000_000 {
      let share = lowest == 0 ? "none" : PlainNumber.share(lowest)
      let time = shortageText(filter).map { ", and pods are missing for \($0)" } ?? ""
      sentences.append("At worst, users can reach \(share) of the pods of \(service)\(time).")
      if let facts = KubernetesFacts(outcome), !facts.rollouts.isEmpty, lowest >= 750_000,
        !facts.occurs(.podsStopped)
      {
        sentences.append("A rolling update alone can take up to a quarter of them.")
      }
    }
    if lowest > 0, let headroom = typical(.headroom, filter), headroom >= 10_000 {
      let busy = partsPerMillion(1_000_000, of: 1_000_000 + headroom)
      sentences.append(
        (sentences.isEmpty ? "The service \(service)" : "It")
          + " needs \(PlainNumber.share(headroom)) "
          + "headroom: its pods must normally be at most \(PlainNumber.share(busy)) busy.")
    }
    if let limit = value(of: "podRate", in: service).flatMap({ Double($0.dropLast(2)) }),
      let peak = typical(.peakPodRate, filter), Double(peak) > limit * 900,
      let needed = typical(.neededReplicas, filter)
    {
      sentences.append(
        "The busiest pods of \(service) get \(PlainNumber.number(peak, per: 1_000)) calls per "
          + "second (\(setting("podRate", of: service))). With \(needed.grouped) `replicas`, they "
          + "would be at most 90% busy.")
    }
    if outcome.isDisturbed, lowest < 1_000_000, value(of: "volumes", in: service) == nil {
      sentences += [obstacle(for: service)].compactMap(\.self)
    }
    return sentences.isEmpty ? nil : sentences.joined(separator: " ")
  }

  /// What is missing to give all pods room, and what the autoscaler does; nil if nothing is.
  private var nodeNote: String? {
    // A cluster that is lost as a whole has no use for further nodes.
    let survivors = outcome.labelValues(.cluster, of: .nodesShort).map { Labels(.cluster, $0) }
      .filter { typical(.podsStopped, $0) ?? 0 < typical(.podsTotal, $0) ?? 0 }
    let (short, added) = (
      survivors.compactMap { typical(.nodesShort, $0) }.reduce(0, +), typical(.nodesAdded)
    )
    guard short > 0 || added ?? 0 > 0 else { return nil }
    var sentences =
      short == 0
      ? []
      : [
        "All pods would have room with \(counted(short, "more node")) outside of what fails "
          + "(`kubernetes.nodes`, `kubernetes.maxPods`)."
      ]
    if let added {
      sentences.append("The autoscaler adds \(added == 0 ? "no node" : counted(added, "node")).")
    }
    if let time = typical(.autoscalerStopped), time > 0 {
      sentences.append(
        "It stops for \(PlainNumber.duration(time)), while over 45% of the nodes are not ready.")
    }
    return sentences.joined(separator: " ")
  }
}
