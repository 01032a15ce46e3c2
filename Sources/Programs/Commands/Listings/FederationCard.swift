import Federation
import Plans
import ScenarioFormat
import SimKernel

/// All constants of one preset of a federation, each with its unit and the file that it comes from.
struct FederationCard {
  let preset: FederationPreset
  let plan: FederationPlan

  var listing: Listing {
    let (system, files) = preset.sources
    let head = ["system", system, system, files.isEmpty ? unsourced : "the version read"]
    let rows = constants.map { constant, value in
      [constant.rawValue, value, system, files[constant] ?? unsourced]
    }
    return Listing(
      ["constant", "value", "system", "source"], [head] + rows, textColumns: [0, 1, 3],
      notes: Set(files.values))
  }

  private var unsourced: String { preset == .fedsim ? "chosen by fedsim" : "assumed" }

  /// In the order of the card; what the preset does not have is left out.
  private var constants: [(FederationConstant, String)] {
    let (watches, system) = (plan.watches, plan.system)
    let (hears, polls) = (plan.strategy != .gossip, plan.strategy == .snapshotDiff)
    var rows: [(FederationConstant, String?)] = [
      (.strategy, plan.strategy.rawValue),
      (.backoff, hears ? range(watches.backoff) : nil),
      (.backoffLasts, watches.backoffLasts.map(forgetting)),
      (.streamDeadAfter, hears ? time(watches.streamDeadAfter) : nil),
      (.keepalive, hears ? time(watches.keepaliveAfter) : nil),
      (.watchLifetime, polls || !hears ? nil : lifetime),
      (.lists, hears ? relisting : nil),
      (.listsAfter, watches.listsAfter.map(range)),
      (.pageSize, hears ? "\(watches.pageSize) objects" : nil),
      (.bookmarkEvery, polls || !hears ? nil : time(watches.bookmarkEvery)),
      (.listEvery, polls ? time(watches.listEvery) : nil),
      (.compareEvery, watches.compareEvery.map(time)),
      (.copyRetry, watches.copyRetry.map { "\($0.giveUpAfter ?? 0) times" }),
      (.writes, plan.strategy.hasHub ? nil : watches.writes.map { limit($0) }),
    ]
    if plan.health.preset != .none { rows += detector(plan.health.preset) }
    switch plan.peerHealth {
    case .probes(let rule): rows += detector(rule)
    case .swim(let rule): rows += swim(rule)
    case nil: break
    }
    if !hears { rows += gossip(.wan) }
    if plan.strategy.hasHub { rows += hub }
    rows += [
      (.endpointChoice, plan.endpointChoice.rawValue),
      (.balance, system.takesClustersAlike ? "by cluster, alike (round robin)" : nil),
      (.staleEndpoints, plan.staleEndpoints.rawValue),
      (.services, plan.strategy.hasHub ? (system.relaysServices ? "by the hub" : "direct") : nil),
      (.forgets, system.forgetsServices ? "forgotten until listed" : nil),
      (.lookups, system.forwardsLookups ? "forwarded to their servers" : "answered locally"),
      (.nameTTL, time(plan.nameTTL)),
    ]
    return rows.compactMap { constant, value in value.map { (constant, $0) } }
  }

  private var relisting: String {
    let habits = plan.watches.habits
    if plan.strategy == .snapshotDiff { return "whenever something changed" }
    if habits.contains(.startsAfresh) { return "on each connection" }
    return habits.contains(.listsAfterSilence)
      ? "after silence and at the start" : "when history is gone"
  }

  private func forgetting(_ span: SimDuration) -> String {
    span == PeerWatchSettings.endless.lowerBound ? "never" : "after \(time(span)) without one"
  }

  /// "3s and up to 10 % more".
  private func jittered(_ period: SimDuration, _ perMille: Int64) -> String {
    time(period) + (perMille > 0 ? " and up to \(perMille / 10) % more" : "")
  }

  private var lifetime: String {
    let span = plan.watches.watchLifetime
    return span == PeerWatchSettings.endless ? "unlimited" : range(span)
  }

  private func swim(_ rule: SwimRule) -> [(FederationConstant, String?)] {
    [
      (.probeEvery, "\(time(rule.probeInterval)), one other"),
      (.helpers, "\(rule.helpers), after \(time(rule.probeTimeout))"),
      (.probeTimeout, time(rule.probeInterval)),
      (.suspicion, "at least \(time(rule.leastSuspicion(members: 3)))"),
    ]
  }

  private func gossip(_ rule: GossipRule) -> [(FederationConstant, String?)] {
    [
      (.gossip, "\(rule.fanOut) others each \(time(rule.interval))"),
      (.exchange, time(rule.exchangePeriod)),
    ]
  }

  private func detector(_ preset: HealthPreset) -> [(FederationConstant, String?)] {
    switch preset.detector {
    case .probing(let detector):
      let rule = detector.rule
      let threshold =
        switch rule.threshold {
        case .failures(let count): "\(count) in a row"
        case .standing(let count): "one, after \(count) probes alike"
        case .lasting(let span): "for \(time(span))"
        }
      let successes: String? = if case .lasting = rule.threshold { threshold } else { nil }
      return [
        (
          .probeEvery,
          jittered(rule.period, rule.jitterPerMille)
            + (rule.pace == .pauses ? " after the last" : "")
        ),
        (.probeTimeout, time(rule.timeout)), (.probeFailures, threshold),
        (.probeSuccesses, successes),
        (.publishEvery, rule.publishPeriod.map(time)),
      ]
    case .listening(let detector):
      let rule = detector.rule
      return [
        (.renewEvery, preset.renewals.map { jittered($0.period, $0.jitterPerMille) }),
        (.silence, time(rule.grace)), (.lookEvery, rule.checkPeriod.map(time)),
        (
          .silenceFrom,
          rule.basis == .sending ? "the time in the hub's store" : "what the running hub saw"
        ),
        (.probeSuccesses, preset.statusLasts.flatMap { $0 > .zero ? "for \(time($0))" : nil }),
        (
          .ownStatus,
          preset.statusLasts.map { $0 > .zero ? "after \(time($0))" : "with the next sign of life" }
        ),
      ]
    case .none: return []
    }
  }

  private var hub: [(FederationConstant, String?)] {
    let (system, controllers, health) = (plan.system, plan.controllers, plan.health)
    let retry = controllers.retry
    let driftDelay = system.driftDelay > .zero ? "after \(time(system.driftDelay))" : "at once"
    return [
      (.evictAfter, health.evictAfter.map(time) ?? "never"),
      (.evictUnreadyAfter, health.evictUnreadyAfter.map(time)),
      (.moves, system.keepsPlaces ? "only replicas that are divided" : "all objects"),
      (
        .evictions,
        system.evictions.map { "\($0.workers) objects each \(time($0.pause))" } ?? "at once"
      ),
      (.lastCopy, system.emptiesAfter.map { "goes after \(time($0))" } ?? "stays"),
      (.evictionLasts, system.evictionLasts.map { "after \(time($0))" } ?? "never"),
      (.failbackAfter, health.failbackAfter.map(time) ?? "never"),
      (.fenceAfter, health.fenceAfter.map(time) ?? "never"),
      (.calls, limit(controllers.limit)), (.writes, limit(controllers.ownWrites)),
      (.workers, "\(controllers.workers) at once"), (.retry, range(retry.base...retry.longest)),
      (.callTimeout, time(controllers.callTimeout)), (.retryOverall, limit(retry.overall)),
      (.retryOnReturn, retry.resetsOnReconnect ? "after \(time(retry.reconnectAfter))" : "no"),
      (
        .reportEvery,
        controllers.reportEvery.map { jittered($0, ControllerSettings.reportJitter) } ?? "at once"
      ),
      (.drift, system.driftLooks.map { "each \(range($0))" } ?? driftDelay),
      (.ties, system.choosesByName ? "the first by name" : "drawn object by object"),
      (.replicaTies, system.drawsReplicaTies ? "drawn object by object" : "to the first"),
      (.division, plan.placement.division.rawValue), (.deletion, plan.placement.deletion.rawValue),
    ]
  }

  private func time(_ duration: SimDuration) -> String { duration.compactText }

  private func range(_ range: ClosedRange<SimDuration>) -> String {
    range.lowerBound == range.upperBound
      ? time(range.lowerBound) : "\(time(range.lowerBound)) to \(time(range.upperBound))"
  }

  private func limit(_ limit: CallLimit?) -> String {
    limit.map { "\($0.perSecondText)/s, burst \($0.burst)" } ?? "unlimited"
  }
}
