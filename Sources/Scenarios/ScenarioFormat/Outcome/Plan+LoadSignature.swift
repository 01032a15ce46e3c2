import FedsimFederation
import FedsimJSON
import FedsimPlans
import FedsimResults
import FedsimSimKernel

extension Plan {
  /// The duration and the client load, as text. Results are comparable if their signatures are
  /// equal, so the text leaves out the clusters and the network. It must not change between
  /// releases, because saved results contain it.
  public var loadSignature: String {
    let lines = loads.filter { $0.apiServerZone == nil }.map { load in
      "load from \(regions[load.region].name): \(summary(of: load))\(nonDefaultKeysText(of: load))"
    }
    let times = [
      "duration \(hasImpliedDuration ? "as needed" : durationText(duration.nanoseconds))",
      "warmup \(durationText(warmup.nanoseconds))",
    ]
    return (times + lines.sorted()).joined(separator: "\n") + "\n"
  }

  /// The load signature that the scenario would have with default settings of its clients. Those
  /// settings are part of a design, so designs that differ in them are comparable.
  var demandSignature: String {
    var plan = self
    plan.loads = loads.map(\.withDefaultClients)
    return plan.loadSignature
  }

  /// The resolved keys that `summary(of:)` covers, or that only say where requests are sent.
  private static let summarizedKeys: Set<Substring> = [
    "name", "from", "to", "member", "failover", "during", "objects", "resource", "namespace",
    "valueSize", "timeout", "chain", "keepAlive", "service", "request", "in", "addresses", "byHand",
    "lostWithRegion", "session", "keys.count", "keys.choice", "keys.exist", "txn.puts",
    "range.keys", "range.limit", "lease.ttl", "lease.keys", "watch.processing",
    "watch.progressEvery", "watch.requireLeader", "watch.previousValue",
  ]

  /// Returns the other keys of `load` that differ from their defaults, each as ", key value".
  private func nonDefaultKeysText(of load: LoadPlan) -> String {
    let object = ResolvedPlan(plan: self, omitsDefaults: true).write(ScenarioSchema.loadKeys, load)
    return object.without("mix").without("arrivals").leaves(at: "")
      .filter { !Self.summarizedKeys.contains($0.path.dropFirst()) }
      .map { ", \($0.path.dropFirst()) \($0.text)" }.joined()
  }

  private func summary(of load: LoadPlan) -> String {
    let shape = load.shape
    var text =
      switch load.arrivals {
      case .poisson(let gap): "poisson every \(durationText(gap.nanoseconds))"
      case .fixed(let gap): "fixed every \(durationText(gap.nanoseconds))"
      case .closed(let clients, let think):
        "\(clients) clients thinking \(durationText(think.nanoseconds))"
      }
    text += ", " + load.mix.map { "\($0.operation.rawValue) \($0.weight)" }.joined(separator: " ")
    text += ", \(load.keyCount) \(load.keyChoice.rawValue) keys of \(load.ownership.rawValue) "
    if load.namespace != LoadPlan.defaultNamespace { text += "\(load.namespace)/" }
    text += "\(load.resource.rawValue), \(load.valueSize) bytes\(load.keysExist ? " there" : "")"
    if let time = load.timeout { text += ", timeout \(durationText(time.nanoseconds))" }
    if let time = load.keepAlive { text += ", keepalive \(durationText(time.nanoseconds))" }
    if let index = load.service { text += ", service \(services[index].name)" }
    if load.isByHand { text += ", by hand" }
    if load.isLostWithRegion != LoadPlan.isUsuallyLostWithRegion(load.mix) {
      text += ", \(load.isLostWithRegion ? "" : "not ")lost with their region"
    }
    if load.memberChoice != .nearest { text += ", members \(load.memberChoice.rawValue)" }
    if load.chain != 1 { text += ", \(load.chain) in a chain" }
    if let session = load.session { text += ", session \(session.rawValue)" }
    if let request = load.request { text += ", asks for \(request)" }
    if let cluster = load.endpointsIn { text += " in \(cluster)" }
    if let mode = load.consistency { text += ", consistency \(mode.rawValue)" }
    if let addresses = load.addresses { text += ", of \(addresses) addresses" }
    if let span = load.during {
      text += " from \(span.start.nanoseconds) to \(span.end.nanoseconds)"
    }
    guard shape != .defaults else { return text }
    return text + ", puts \(shape.puts), span \(shape.span?.description ?? "all") "
      + "limit \(shape.limit), ttl \(shape.ttl.nanoseconds) keys \(shape.leaseKeys), "
      + "watch \(shape.processing.nanoseconds) \(shape.progressEvery?.nanoseconds ?? 0) "
      + "\(shape.requiresLeader) \(shape.wantsPrevious)"
  }
}

extension LoadPlan {
  /// This load without what its clients choose: their timers, their members and their retries.
  fileprivate var withDefaultClients: LoadPlan {
    let defaults = LoadPlan(
      name: name, region: region, target: target, arrivals: arrivals, mix: mix, keyCount: keyCount,
      keyChoice: keyChoice, ownership: ownership, valueSize: valueSize, timeout: nil,
      service: service)
    var load = self
    (load.timeout, load.keepAlive) = (defaults.timeout, defaults.keepAlive)
    (load.memberChoice, load.retries) = (defaults.memberChoice, defaults.retries)
    (load.connection, load.connectionCount) = (defaults.connection, defaults.connectionCount)
    (load.consistency, load.session) = (defaults.consistency, defaults.session)
    load.shape.ttl = defaults.shape.ttl
    load.shape.progressEvery = defaults.shape.progressEvery
    load.shape.requiresLeader = defaults.shape.requiresLeader
    return load
  }
}
