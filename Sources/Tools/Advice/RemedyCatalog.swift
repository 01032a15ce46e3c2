import FedsimControlPlane
import FedsimFindings
import FedsimJSON
import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimScorecards
import FedsimSimKernel
import FedsimText

/// Chooses the changes to try among the keys that are declared as tunable.
package struct RemedyCatalog {
  @Indirect var plan: Plan
  @Indirect var outcome: Outcome
  let document: JSONNode?
  /// Returns whether the scenario is valid and different with these values of `--set`.
  private let accepts: ([String]) -> Bool

  var isKubernetes: Bool { !plan.kubernetes.isEmpty }
  /// The path of etcd's settings.
  var etcd: String { isKubernetes ? "kubernetes.etcd" : "groups" }

  package init(_ plan: Plan, _ outcome: Outcome, accepts: @escaping ([String]) -> Bool) {
    (self.plan, self.outcome, self.accepts) = (plan, outcome, accepts)
    document = try? JSONParser.parseStrictly(Array(plan.document.utf8))
  }

  /// Returns the changes to try, the most promising first: the keys that the verdict names, those
  /// of all `waits` at once, moves, and then the other keys that bear on the targets of advice.
  package func candidates(for waits: [RecordedWait]) -> [Remedy] {
    let card = Scorecard(outcome)
    let targets = Advice.targets(of: card)
    // No timer cures an overload, although one may hide it for the length of a run.
    let isOverloaded =
      plan.faults.isEmpty && outcome.runs[0].records.contains(where: \.isRequestOverload)
    var goals = isOverloaded ? [.latency] : (targets + card.harms).flatMap(\.goals)
    let own = targets.flatMap { row in waits.filter { $0.row == row } }
    let timers: [Setting] = isOverloaded ? [.clientTimeout, .electionTimeout] : []
    func remedies(for waits: [RecordedWait], _ role: RecordedWait.Role) -> [[Remedy]] {
      waits.filter { $0.role == role && !timers.contains($0.setting) }.map {
        self.remedies(at: $0.setting.rawValue, of: $0.service.isEmpty ? nil : [$0.service])
      }
    }
    let (named, worst) = (remedies(for: own + waits, .named), own.filter { $0.row == targets[0] })
    var all = plan.faults.count > 1 && card.harms.contains { !$0.isNormal } ? withoutEachFault : []
    all += named.compactMap(\.first) + remedies(for: own, .named).joined()
    all += together(
      (remedies(for: worst, .named) + remedies(for: worst, .notable)).compactMap(\.first))
    all += transfersBeforeRemoval
    all += replicaSpreads + (goals.contains(.callLatency) ? primaryMoves : []) + leaderTransfers
    all +=
      (goals.contains(.api) ? otherPlacements : []) + (goals.contains(.latency) ? leaderMoves : [])
    all += remedies(for: own, .notable).compactMap(\.first)
    if outcome.mostLeaderChanges != nil, !isOverloaded { goals.insert(.elections, at: 0) }
    // Few keys prevent a loss of data, and no recovery makes up for it.
    for goal in (goals.filter { $0 == .data } + goals).uniqued(by: \.self) {
      all += ScenarioSchema.tunableKeys.flatMap { self.remedies(at: $0.path, for: goal) }
    }
    return (all + named.joined() + remedies(for: own, .minor).compactMap(\.first)).uniqued(
      by: \.overrides)
  }

  /// The scenario without each of its faults, if it has at most four.
  private var withoutEachFault: [Remedy] {
    guard let faults = document?["faults"]?.elements, faults.count == outcome.faults.count,
      faults.count <= 4
    else { return [] }
    return faults.indices.map { index in
      let others = JSONNode.array(faults.indices.filter { $0 != index }.map { faults[$0] })
      var remedy = Remedy(["faults=\(others.text(.compact))"], field: outcome.faults[index].clause)
      remedy.removesFault = true
      return remedy
    }
  }

  /// Returns one change that makes all of `parts`, because waits that overlap must all shrink.
  private func together(_ parts: [Remedy]) -> [Remedy] {
    var all: [Remedy] = []
    for part in parts.uniqued(by: \.keys)
    where !parts.contains(where: { part.keys[0].hasPrefix($0.keys[0] + ".") })
      && accepts((all + [part]).flatMap(\.overrides))
    {
      all.append(part)
    }
    let (words, risks) = (all.map(\.field).uniqued(by: \.self), all.map(\.risk))
    let risk = risks.filter { !$0.isEmpty }.uniqued(by: \.self).joined(separator: " ")
    return all.count > 1 ? [Remedy(all.flatMap(\.overrides), field: words.listed, risk: risk)] : []
  }

  /// Returns a change for each value of the key at `key` that the scenario accepts. A service's key
  /// is set for `services`, or else for those that could gain by it.
  private func remedies(at key: String, of services: [String]? = nil, for goal: Tuning.Goal? = nil)
    -> [Remedy]
  {
    // The keys of the network are named without their section, so that they reach all links.
    let declared = ScenarioSchema.tunableKeys.first { [key, "network.\(key)"].contains($0.path) }
    guard let field = declared?.field else { return [] }
    return field.tunings.filter { goal.map($0.goals.contains) ?? true }.compactMap { tuning in
      guard canSet(key, to: tuning.literal) else { return nil }
      if let companion = tuning.companion?.split(separator: "=").map(String.init),
        !canSet(companion[0], to: companion[1])
      {
        return nil
      }
      let changes = (services ?? owners(of: key)).map { service in
        [tuning.companion, "\(key)=\(value(of: key, tuning, in: service))"]
          .compactMap { $0.map { path($0, of: service) } }
      }.filter(accepts).flatMap(\.self)
      guard let last = changes.last else {
        return key == Setting.electionTimeout.rawValue ? scalingBothTimers(tuning) : nil
      }
      let realName = realSetting(of: key, tuning.literal)?.name
      return Remedy(changes, field: realName ?? words(for: last, field, tuning), risk: tuning.risk)
    }
  }

  /// Returns the setting of the preset's real system that gives `key` this `value`.
  private func realSetting(of key: String, _ value: String) -> RealSetting? {
    plan.federation?.preset?.realSettings?.first {
      $0.key.rawValue == key && $0.value ?? value == value
    }
  }

  /// Returns whether an operator can set `key` to `value`. Under a preset, that needs a setting of
  /// the real system, unless the scenario itself sets a key that the system does not have.
  private func canSet(_ key: String, to value: String) -> Bool {
    guard key.hasPrefix("federation."), let real = plan.federation?.preset?.realSettings else {
      return true
    }
    if real.contains(where: { $0.key.rawValue == key }) {
      return realSetting(of: key, value) != nil
    }
    return key.split(separator: ".").reduce(document) { $0?[String($1)] } != nil
  }

  /// Returns the election timeout of `tuning` with a heartbeat of a tenth, as in etcd's defaults.
  /// etcd refuses a timeout of less than five heartbeats.
  private func scalingBothTimers(_ tuning: Tuning) -> Remedy? {
    let current = outcome.settings[.electionTimeout]
    let timeout = tuning.value(after: current)
    guard timeout != current, let heartbeat = Tuning.duration(timeout, times: 0.1) else {
      return nil
    }
    let changes = ["\(etcd).electionTimeout=\(timeout)", "\(etcd).heartbeat=\(heartbeat)"]
    guard accepts(changes) else { return nil }
    return Remedy(
      changes, field: "etcd \(Upstream.electionTimeout) and \(Upstream.heartbeat)",
      risk: tuning.risk)
  }

  /// Returns the services for which `key` is tried. An empty name stands for the whole scenario.
  private func owners(of key: String) -> [String] {
    let stateless = plan.services.filter { $0.replication == nil }
    guard key.contains("*") else { return [""] }
    if key == Setting.routing.rawValue {
      return stateless.count == plan.services.count ? [""] : stateless.prefix(20).map(\.name)
    }
    guard key.hasPrefix(Setting.globalBalancer.rawValue) else {
      let failing = outcome.labelValues(.service, of: .callRootCauses)
      if key == Setting.replicas.rawValue {
        // Further replicas with volumes would not have the data.
        return stateless.filter { !$0.hasVolumes }.map(\.name).filter(failing.prefix(8).contains)
      }
      let databases = plan.services.filter { $0.replication != nil }.map(\.name)
      return Array((databases + failing).uniqued(by: \.self).prefix(8))
    }
    // Pods find a service through their own cluster, and never pass a global balancer.
    let users = plan.loads.filter { load in
      load.mix.contains { $0.operation == .call } && !load.isInCluster
        && (plan.isEndUsers(load) || !load.isLostWithRegion
          || !plan.groups.flatMap(\.members).contains { $0.region == load.region })
    }
    return users.flatMap { plan.services(of: $0) }.map { plan.services[$0] }
      .filter { !$0.isHeadless }.map(\.name).uniqued(by: \.self)
  }

  private func value(of key: String, _ tuning: Tuning, in service: String) -> String {
    let setting = Setting(rawValue: key)
    let current = setting.flatMap { outcome.settings[$0, of: service] }
    let value = tuning.value(after: current)
    guard [.replicas, .maxReplicas].contains(setting),
      let needed = outcome.runs[0].number(.neededReplicas, Labels.none.adding(.service, service)),
      needed > Int64((setting == .replicas ? current : value) ?? "") ?? .max
    else { return value }
    return "\(needed)"
  }

  /// Returns `key` as this scenario spells it. A name with a dot cannot be part of a path.
  func path(_ key: String, of service: String) -> String {
    let list = document?["services"] == nil ? "federation.services" : "services"
    let index = plan.services.firstIndex { $0.name == service && service.contains(".") }
    let owner = service.isEmpty ? list : "\(list).\(index.map { "\($0)" } ?? service)"
    return key.replacing("services.*", with: owner).replacing(/^groups/, with: etcd)
  }

  /// Returns the words for the value `change` of `--set`, for which no preset has a name.
  private func words(for change: String, _ field: SchemaField, _ tuning: Tuning) -> String {
    if change == "gitops.wave=1", tuning.companion == nil, plan.gitOps?.settings.isCentral == true {
      return Upstream.rollingSync
    }
    if change == "federation.endpointChoice=ambassador" {
      return "\(tuning.words); in Istio, \(Upstream.istioFailover)"
    }
    return tuning.words.isEmpty ? field.flag : tuning.words
  }
}

extension ScoreRow {
  /// What a change must bear on to improve the row.
  fileprivate var goals: [Tuning.Goal] {
    switch self {
    case .callDowntime, .callsFailed, .callsFailedInOutage: [.calls]
    case _ where measured?.quantity == .call: [.callLatency]
    case .dataLoss, .lostWrites, .lostUpdates: [.data]
    case .podsMissingFor, .podsDown, .doubleRun: [.pods]
    case .healthyNotReady, .healthyEvicted, .nodesUnmanaged: [.healthyNodes]
    case .apiDowntime, .requestsFailed, .requestsFailedInFault, .leasesLost: [.api, .latency]
    case .deployBlocked, .deployPartlyBlocked: [.deployments, .api]
    case .rollout, .rolloutInFault, .drift: [.deployments]
    case .badVersion: [.badVersions]
    case .changesNotCopied: [.lag]
    case _ where isLag || measured?.quantity == .staleReads: [.lag]
    default: [.latency]
    }
  }
}

extension Array {
  /// Returns the first element for each `key`.
  fileprivate func uniqued<Key: Hashable>(by key: (Element) -> Key) -> [Element] {
    var seen: Set<Key> = []
    return filter { seen.insert(key($0)).inserted }
  }
}
