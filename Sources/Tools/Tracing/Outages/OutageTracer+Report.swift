import FedsimDocuments
import FedsimExperiments
import FedsimFederation
import FedsimJSON
import FedsimPlans
import FedsimReporting
import FedsimResults
import FedsimSimEngine
import FedsimSimKernel
import FedsimText

// The story of an outage, with the scorecard's figures at its recovery.
extension OutageTracer {
  private typealias Harm = OutageAccount.Harm

  /// The kinds of event whose first line is drawn however long the story is.
  private static let essentialKinds: Set<StepKind> = [
    .noQuorum, .notReady, .podsEvicted, .clusterNotReady, .clusterEvicted, .siteUnhealthy,
    .primaryLost, .promotion, .splitBrain, .leasesLost,
  ]
  private static let clientLane: Diagram.Shape = .event(OutageLog.Layer.clients.rawValue)

  /// Returns the time at which the outage that `query` asks for begins; nil if there is none.
  static func start(in story: SystemStory, _ query: TraceQuery) -> SimTime? {
    let time = query.time ?? .zero
    let faults = story.disruptions.filter { $0.start >= time || $0.end ?? .distantFuture > time }
      .map(\.start)
    let fault = faults.last { $0 <= time } ?? faults.first
    let periods = story.account.harms.flatMap(\.periods).filter { $0.to > time.nanoseconds }
    guard let first = periods.map({ SimTime(nanoseconds: $0.from) }).min() else { return fault }
    // A request that a fault fails can have begun a little before it.
    if let fault, fault <= time || fault - first < .seconds(5) { return fault }
    return story.disruptions.map(\.start).last { $0 <= first + .seconds(5) } ?? first
  }

  func report(_ story: SystemStory) -> TraceReport {
    let harms = story.account.harms.filter { end(of: $0, story) > start }
    let last = max(harms.map { end(of: $0, story) }.max() ?? story.end, firstLostLease ?? start)
    let failures = notableFailures(of: harms)
    let regions = Set(failures.map { plan.regions[plan.loads[$0.load].region].name })
    let events = log.steps(in: start...last, essential: Self.essentialKinds) {
      ![.siteHealthy, .siteUnhealthy].contains($0.kind) || regions.isEmpty
        || $0.names.contains(where: regions.contains)
    }
    let calls = failures.map { failure -> Diagram.Step in
      let (load, period) = (plan.loads[failure.load], failure.period)
      let cause = story.account.words(
        forCause: failure.cause, service: plan.services[failure.service].name)
      let amount =
        failure.count == 1
        ? "a call" : "for \((period.upperBound - period.lowerBound).plainText), calls"
      let text =
        "\(amount) in \(plan.shortName(ofRegion: load.region)) "
        + "\(failure.count == 1 ? "fails" : "fail") because of \(cause)"
      return .init(.callsFail, text, Self.clientLane, at: period.lowerBound).asHarm
    }
    let origin = badRollout.map { time, name -> [Diagram.Step] in
      let text = "the rollout \"\(name)\" has brought a bad version for \((start - time).plainText)"
      return [.init(.rollout, text, .event(OutageLog.Layer.kubernetes.rawValue), at: start).asHarm]
    }
    var report = story.report(
      on: .outage, in: query.group.map { ClusterID($0) },
      lanes: OutageLog.Layer.allCases.map {
        .init(id: $0.rawValue, name: $0.name, role: "", rank: 0)
      },
      steps: (origin ?? []) + events + calls + harms.reversed().flatMap { steps(of: $0, story) },
      from: start, until: last)
    report.diagram.isStory = true
    let place = query.region.map { " in \(plan.shortName(ofRegion: $0))" } ?? ""
    let repeats = harms.prefix(1).map(\.periods.count).filter { $0 > 1 }.map {
      "That is the total of \($0) outages in the whole run."
    }
    let calm = "No user or client that remains has downtime\(place)."
    report.conclusion =
      [harms.first?.sentence ?? calm] + repeats + story.account.losses
      + missingFailovers(harms, story)
    report.notes = (harms.isEmpty ? [] : story.account.stages) + report.notes

    let figures = harms.map { harm -> JSONNode in
      [
        "row": .string(harm.kind.rawValue), "region": .string(harm.labels[.region]),
        "value": .number(harm.time), "recovered": .bool(harm.hasEnded),
      ]
    }
    report.details += ["downtimes": .array(figures)]
    return report
  }

  /// Returns the main causes of the failed calls in `harms`, or else in the load with the most.
  private func notableFailures(of harms: [Harm]) -> [FailedCalls] {
    let all = failedCalls.filter {
      query.region ?? plan.loads[$0.load].region == plan.loads[$0.load].region
    }.sorted { $0.count > $1.count }
    let loads = harms.filter { $0.kind == .callDowntime }.compactMap { harm in
      plan.loads.firstIndex {
        $0.name == harm.labels[.load] && plan.regions[$0.region].name == harm.labels[.region]
      }
    }
    return (loads.isEmpty ? all.prefix(1).map(\.load) : loads).flatMap { load in
      let own = all.filter { $0.load == load }
      return own.prefix(4 / max(1, loads.count)).filter { $0.count * 30 >= own[0].count }
    }
  }

  private func end(of harm: Harm, _ story: SystemStory) -> SimTime {
    guard harm.hasEnded else { return story.end }
    if let period = harm.periods.last {
      // The downtime of calls includes the usual gaps between failures at the ends of each period.
      let gaps = harm.periods.reduce(harm.time) { $0 - ($1.to - $1.from) }
      return min(
        story.end, SimTime(nanoseconds: period.to + max(0, gaps) / Int64(harm.periods.count)))
    }
    if [.deployBlocked, .deployPartlyBlocked].contains(harm.kind) {
      return (lastBlocked[harm.kind] ?? lastBlocked[.deployBlocked]).map {
        min($0 + .seconds(1), story.end)
      } ?? story.end
    }
    return harm.metric.flatMap { longest[$0] }.flatMap {
      $0.value >= harm.time / 100 * 98 ? $0.end : nil
    } ?? .zero
  }

  /// Returns the recoveries of `harm`. If it has not ended, the last step says what it waits for.
  private func steps(of harm: Harm, _ story: SystemStory) -> [Diagram.Step] {
    let region = harm.labels[.region].map(plan.withoutProvider)
    let cluster = harm.labels[.cluster].map(plan.withoutProvider).flatMap {
      plan.groups.count > 1 && $0 != region ? " to \($0)" : nil
    }
    let requests = "\(harm.request)s\(region.map { " from \($0)" } ?? "")\(cluster ?? "")"
    let (calls, pods) = (
      "calls\(region.map { " in \($0)" } ?? "")",
      "pods\(harm.labels[.service].map { " of \($0)" } ?? "")"
    )
    let (recovery, persistence) =
      switch harm.kind {
      case .callDowntime: ("\(calls) succeed again", "\(calls) still fail")
      case .apiDowntime: ("\(requests) succeed again", "\(requests) still fail")
      case .podsMissingFor: ("the \(pods) are back", "\(pods) are still missing")
      case .deployBlocked: ("deployments work again", "still nothing can be deployed")
      case .deployPartlyBlocked:
        (
          "the blocked clusters and regions can deploy again",
          "some cluster or region still cannot deploy"
        )
      }
    let shape =
      [.callDowntime, .apiDowntime].contains(harm.kind)
      ? Self.clientLane : .event(OutageLog.Layer.kubernetes.rawValue)
    let earlier = harm.periods.dropLast().filter { $0.to > start.nanoseconds }.prefix(3).map {
      let text = "\(recovery) for a while, after \(PlainNumber.duration($0.to - $0.from))"
      return Diagram.Step(.respite, text, shape, at: SimTime(nanoseconds: $0.to)).asSupporting
    }
    let total = harm.text + (harm.periods.count > 1 ? " in \(harm.periods.count) outages" : "")
    guard !harm.hasEnded else {
      return earlier + [
        .init(.recovered, "\(recovery), after \(total)", shape, at: end(of: harm, story)).asAwaited
      ]
    }
    let reason =
      harm.reason ?? idleHub(story).map { "because the hub \($0)" }
      ?? "because nothing takes over from what is lost"
    return earlier + [
      .init(
        .waiting, "the run ends: \(persistence) after \(total), \(reason)", shape, at: story.end
      ).asHarm
    ]
  }

  /// Returns why a hub has evicted no cluster; nil if it has, or if there is no hub.
  private func idleHub(_ story: SystemStory) -> String? {
    guard plan.federation?.authority != nil, !log.contains(.clusterEvicted) else { return nil }
    if story.outcome.system?.failover == .off {
      return story.account.words("has no failover", with: .evictAfter)
    }
    if hasHubBeenDown { return "is down itself" }
    return log.contains(.clusterNotReady)
      ? story.account.words("finds no cluster NotReady for long enough", with: .evictAfter)
      : "finds no cluster NotReady"
  }

  /// Returns the sentences on the hub and the balancer that could have ended `harms`, but did not.
  private func missingFailovers(_ harms: [Harm], _ story: SystemStory) -> [String] {
    var sentences: [String] = []
    if harms.contains(where: { $0.kind == .podsMissingFor }) || log.contains(.clusterNotReady),
      let reason = idleHub(story)
    {
      sentences.append("No workload moves to another cluster, because the hub \(reason).")
    }
    if harms.contains(where: { $0.kind == .callDowntime }), !hasUnhealthySite,
      plan.services.contains(where: { $0.globalBalancer != nil })
    {
      sentences.append(
        "The global balancer moves no users, because no site fails enough of its probes."
          + (failedCalls.contains { $0.cause == CallFailure.badVersion.rawValue }
            ? " They see a bad version only with `seesErrors`." : ""))
    }
    let fixed = (plan.federation?.services ?? []).filter { $0.hasVolumes && $0.replicas != nil }
    if log.contains(.clusterEvicted), !fixed.isEmpty {
      sentences.append(
        "The hub moves no workload with volumes: \(fixed.map(\.name).brieflyListed).")
    } else if log.contains(.clusterEvicted), !log.contains(.placed), !harms.isEmpty {
      sentences.append(
        "The hub assigns the evicted workloads to no other cluster (`federation.placement`).")
    }
    return sentences
  }
}
