import FedsimResults
import FedsimSimKernel
import FedsimStatistics
import FedsimText

/// The figures of a scenario's Kubernetes clusters, over all of its seeds.
struct KubernetesFacts {
  /// One line of the table of events: what happened, how much, and the details.
  struct Item {
    var title: String
    /// The main figure; nil if the scenario has nothing of the kind.
    var value: String?
    var details: [(title: String, text: String?)] = []
    /// Whether the item is shown only if its value is not "none".
    var isRare: Bool = false
  }

  @Indirect var outcome: Outcome
  /// The only cluster that the figures cover; nil for all.
  private(set) var cluster: String?

  /// Returns nil if the scenario has no Kubernetes cluster.
  init?(_ outcome: Outcome) {
    guard outcome.hasData(.nodesTotal) else { return nil }
    self.outcome = outcome
  }

  /// The facts of each cluster alone, with its name.
  var clusters: [(name: String, facts: KubernetesFacts)] {
    outcome.labelValues(.cluster, of: .nodesTotal).map { name in
      var facts = self
      facts.cluster = name
      return (name, facts)
    }
  }

  private func scoped(_ filter: Labels) -> Labels {
    guard let cluster, filter[.cluster] == nil else { return filter }
    return Labels(filter.pairs + [.init(.cluster, cluster)])
  }

  /// Returns the lowest and the highest value of a scalar over the seeds.
  func range(_ metric: Metric, _ filter: Labels = .none) -> ClosedRange<Int64> {
    outcome.value(metric, .value, filter: scoped(filter)).present.range ?? 0...0
  }

  /// Returns whether a scalar is positive in any seed.
  func occurs(_ metric: Metric, _ filter: Labels = .none) -> Bool {
    range(metric, filter).upperBound > 0
  }

  /// Returns the median of a statistic over the seeds that have data; nil if none has.
  func typical(_ metric: Metric, _ statistic: Statistic, _ filter: Labels = .none) -> Int64? {
    outcome.value(metric, statistic, filter: scoped(filter)).present.upperMedian
  }

  /// Returns a count such as "3,000", or "0 to 2" if it depends on the seed.
  func countText(_ metric: Metric) -> String {
    let counts = range(metric)
    return [counts.lowerBound, counts.upperBound].distinct.map(\.grouped).joined(separator: " to ")
  }

  /// Returns a total time such as "17 s" or "15 to 21 s", or "none".
  func timeText(_ metric: Metric, _ filter: Labels = .none) -> String {
    let times = range(metric, filter)
    if times.upperBound == 0 { return "none" }
    return times.lowerBound == 0
      ? "up to \(PlainNumber.duration(times.upperBound))" : PlainNumber.span(times)
  }

  /// Returns the time from the first to the last sample of a distribution, such as "41 s to 4 min".
  func spanText(_ metric: Metric) -> String? {
    guard let first = typical(metric, .min), let last = typical(metric, .max) else { return nil }
    let (from, to) = (PlainNumber.duration(first), PlainNumber.duration(last))
    return from.hasSuffix("min") == to.hasSuffix("min")
      ? PlainNumber.range(first, last) : "\(from) to \(to)"
  }

  func longestText(_ metric: Metric, _ filter: Labels = .none) -> String? {
    typical(metric, .max, filter).map(PlainNumber.duration)
  }

  // MARK: Latency

  /// The clusters and regions that have a user.
  var users: [Labels] {
    outcome.wholeRunRecords(.apiDowntime).map(\.labels).distinct.filter {
      $0.matches(scoped(.none))
    }
  }

  /// Whether latencies are taken from the time before the first fault.
  var isBeforeFaults: Bool {
    outcome.isDisturbed && outcome.histogram(.apiWrite, phase: .normal).count > 0
  }

  /// Returns a latency of one user, before the first fault unless `phase` is given.
  func latency(
    _ metric: Metric, _ statistic: Statistic = .p50, of user: Labels, verb: String? = nil,
    phase: RunPhase? = nil
  ) -> Int64? {
    let filter = Labels(user.pairs + (verb.map { [.init(.operation, $0)] } ?? []))
    return outcome.histogram(
      metric, filter: filter, phase: phase ?? (isBeforeFaults ? .normal : nil)
    )
    .value(of: statistic)
  }

  /// Returns the range of a median latency over the users, such as "68 to 140 ms".
  func latencyText(_ metric: Metric, verb: String? = nil, phase: RunPhase? = nil) -> String? {
    users.compactMap { latency(metric, of: $0, verb: verb, phase: phase) }.range.map(
      PlainNumber.span)
  }

  /// Returns the name of a user's region, with the cluster if there are several.
  func name(of user: Labels) -> String {
    let region = outcome.withoutProvider(user[.region] ?? "")
    let cluster = user[.cluster] ?? ""
    let isShared = users.count { $0[.region] == user[.region] } > 1
    return isShared && cluster != region ? "\(region) (\(cluster))" : region
  }

  // MARK: Events

  /// One change of a Deployment.
  struct RolloutFacts {
    /// The name of its step, and a phrase such as "rolling update of 100 pods".
    var step: String
    var name: String
    var filter: Labels
  }

  /// The rollouts that began, in the order of their steps.
  var rollouts: [RolloutFacts] {
    let nouns = [
      "create": "creation of", "update": "rolling update of", "scale": "scaling by",
      "delete": "deletion of",
    ]
    let everywhere = outcome.wholeRunRecords(.rolloutPods).map(\.labels)
    let all = everywhere.filter { $0.matches(scoped(.none)) }
    return outcome.steps.map(\.text).distinct.compactMap { step in
      // The rollout of a service happens in each of its clusters.
      let parts = all.filter { $0[.load] == step }.distinct
      guard let first = parts.first else { return nil }
      let filter = parts.count == 1 ? first : Labels(first.pairs.filter { $0.name != .cluster })
      let count = everywhere.filter { $0[.load] == step }.distinct.reduce(0) {
        $0 + (typical(.rolloutPods, .max, $1) ?? 0)
      }
      let pods = counted(count, "pod")
      return RolloutFacts(
        step: step, name: "\(nouns[filter[.operation] ?? ""] ?? "") \(pods)", filter: filter)
    }
  }

  /// Returns whether the new pods of `rollout` never become ready.
  func isStuck(_ rollout: RolloutFacts) -> Bool {
    outcome.settings["steps.\(rollout.step).defect"] == "unready"
      && occurs(.rolloutsUnfinished, rollout.filter)
  }

  /// The rollout that takes longest, with its time. A stuck one comes first even if it is replaced.
  var slowestRollout: (rollout: RolloutFacts, time: Int64)? {
    let timed = rollouts.map { ($0, typical(.rolloutTime, .max, $0.filter) ?? 0) }
    return timed.first { isStuck($0.0) } ?? timed.max { $0.1 < $1.1 }
  }

  /// Returns the time that `rollout` takes; nil if it does not finish in every seed.
  func timeText(of rollout: RolloutFacts) -> String? {
    occurs(.rolloutsUnfinished, rollout.filter) ? nil : longestText(.rolloutTime, rollout.filter)
  }

  /// Returns the title of `rollout` in a table, with its step if another one has the same name.
  func title(of rollout: RolloutFacts) -> String {
    rollouts.count { $0.name == rollout.name } > 1
      ? "\(rollout.name) (\(rollout.step))" : rollout.name
  }

  var items: [Item] {
    func share(_ metric: Metric, of total: Metric) -> String {
      guard occurs(metric) else { return "none" }
      let part = partsPerMillion(range(metric).upperBound, of: max(1, range(total).upperBound))
      // Replacements can be hit too, so a count can exceed the number of pods at the start.
      return countText(metric) + (part > 1_000_000 ? "" : " (\(PlainNumber.share(part)))")
    }
    func healthy(_ metric: Metric, among all: Metric) -> (String, String?) {
      ("healthy:", !occurs(all) ? nil : occurs(metric) ? countText(metric) : "none")
    }
    let managers = [("controllerManager", "a manager"), ("scheduler", "a scheduler")].map {
      Item(
        title: "time without \($1)", value: timeText(.managerLeaderless, Labels([.init(.kind, $0)]))
      )
    }
    return rollouts.map(rolloutItem) + managers + [
      Item(
        title: "running nodes out of contact", value: share(.nodesUnmanaged, of: .nodesTotal),
        details: [("for up to", longestText(.nodesUnmanagedFor))], isRare: true),
      Item(
        title: "nodes NotReady", value: share(.nodesNotReady, of: .nodesTotal),
        details: [
          ("after", spanText(.nodesNotReadyAfter)),
          healthy(.nodesHealthyNotReady, among: .nodesNotReady),
        ]),
      Item(
        title: "pods stopped", value: share(.podsStopped, of: .podsTotal),
        details: [("for up to", longestText(.podsStoppedFor))], isRare: true),
      Item(
        title: "pods out of their Services", value: share(.podsOutOfService, of: .podsTotal),
        details: [
          ("after", spanText(.podsOutOfServiceAfter)),
          healthy(.podsHealthyOutOfService, among: .podsOutOfService),
        ]),
      Item(
        title: "pods evicted", value: share(.podsEvicted, of: .podsTotal),
        details: [("after", spanText(.podsEvictedAfter))]),
      Item(
        title: "evicted while running", value: share(.podsHealthyEvicted, of: .podsTotal),
        details: [
          ("stop after", occurs(.podsStillRunning) ? nil : spanText(.podsTerminatedAfter)),
          ("running at the end:", occurs(.podsStillRunning) ? countText(.podsStillRunning) : nil),
        ], isRare: true),
      Item(
        title: "pods replaced", value: share(.podsReplaced, of: .podsTotal),
        details: [("after", spanText(.podsReplacedAfter))], isRare: true),
      Item(
        title: "pods missing at the end", value: share(.podsMissing, of: .podsTotal), isRare: true),
    ]
  }

  /// The stages before a cluster has the new spec.
  static let deliveryStages: [String] = ["fetched", "placed", "applied"]

  private func rolloutItem(_ rollout: RolloutFacts) -> Item {
    let stages = [
      ("fetched", "fetched"), ("placed", "placed"), ("applied", "applied"), ("created", "created"),
      ("bound", "bound"), ("ready", "ready"), ("inService", "in Service"),
    ]
    let applied = typical(.rolloutStage, .max, rollout.filter.with(kind: "applied")) ?? 0
    // A stage is shown only if all clusters have reached it. Those of `groups` report no later one.
    func isKnown(_ stage: String) -> Bool {
      guard rollout.filter[.cluster] == nil else { return true }
      if Self.deliveryStages.contains(stage) {
        return !occurs(.rolloutsUnfinished, rollout.filter.with(kind: "notApplied"))
          && !isStuck(rollout)
      }
      return !occurs(.rolloutsUnfinished, rollout.filter)
        && typical(.rolloutStage, .max, rollout.filter.with(kind: stage)) ?? 0 >= applied
    }
    return Item(
      title: title(of: rollout),
      value: occurs(.rolloutsUnfinished, rollout.filter) ? "unfinished" : timeText(of: rollout),
      details: stages.map {
        ($1, isKnown($0) ? longestText(.rolloutStage, rollout.filter.with(kind: $0)) : nil)
      })
  }
}
