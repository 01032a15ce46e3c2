import FedsimAdvice
import FedsimControllers
import FedsimFederation
import FedsimPlans
import FedsimResults
import FedsimScenarioFormat
import FedsimSimKernel

/// The table that `fedsim list federations <preset>` prints: each setting of the preset, with its
/// value and the source file of the real system that defines it.
struct FederationPresetTable {
  let preset: FederationPreset
  @Indirect var plan: FederationPlan

  var listing: Listing {
    let (system, files) = preset.sources
    let evidence = preset.evidence
    let head = ["system", system, system, files.isEmpty ? unsourced : "modeled version"]
    let rows = constants.map { constant, value in
      [constant.rawValue, value, system, files[constant] ?? unsourced]
    }
    let ends: [(String, String)] = [
      (FederationConstant.copies.rawValue, preset.scope.text),
      (FederationConstant.omissions.rawValue, preset.omissions),
    ]
    let remarks =
      preset.usageNotes.map { ($0.rawValue, $1) } + preset.mechanics.map { ($0.key, $0.value) }
      + realSettings + ends
    return Listing(
      ["constant", "value", "system", "source"],
      [head, [FederationConstant.evidence.rawValue, evidence.kind, system, evidence.source]] + rows
        + remarks.map { [$0, $1, system, ""] },
      textColumns: [0, 1, 3],
      notes: Set(files.values + remarks.map(\.1) + [evidence.source]).subtracting(["not measured"]))
  }

  /// The settings that `--advise` tries, under the names that the real system gives them.
  private var realSettings: [(String, String)] {
    (preset.realSettings ?? []).compactMap { setting in
      let key = setting.key.rawValue.trimmingPrefix("federation.")
      let label = "set \(key)" + (setting.value.map { "=" + $0 } ?? "")
      return setting.name.map { (label, $0) }
    }
  }

  /// The text of the source column for a setting that has no source file.
  private var unsourced: String { preset == .fedsim ? "chosen by fedsim" : "assumed" }

  /// The settings and their values in display order, without those that the preset does not use.
  private var constants: [(FederationConstant, String)] {
    let (watches, system) = (plan.watches, plan.system)
    let (usesWatches, polls) = (plan.strategy.carrier != .gossip, plan.strategy.carrier == .list)
    var rows: [(FederationConstant, String?)] = [
      (.strategy, plan.strategy.rawValue),
      (.backoff, usesWatches ? rangeText(watches.backoff) : nil),
      (.backoffLasts, watches.backoffLasts.map(backoffResetText)),
      (.streamDeadAfter, usesWatches ? timeText(watches.streamDeadAfter) : nil),
      (.keepalive, usesWatches ? timeText(watches.keepaliveAfter) : nil),
      (.watchLifetime, polls || !usesWatches ? nil : watchLifetimeText),
      (.lists, usesWatches ? relisting : nil),
      (.listsAfter, watches.listsAfter.map(rangeText)),
      (.pageSize, usesWatches ? "\(watches.pageSize) objects" : nil),
      (.bookmarkEvery, polls || !usesWatches ? nil : timeText(watches.bookmarkEvery)),
      (.listEvery, polls ? timeText(watches.listEvery) : nil),
      (.compareEvery, watches.compareEvery.map(timeText)),
      (.copyRetry, watches.copyRetry.map { "\($0.giveUpAfter ?? 0)" }),
      (.writes, plan.strategy.hasHub ? nil : watches.writes.map { rateLimitText($0) }),
    ]
    if plan.health.preset != .none { rows += failureDetectorRows(plan.health.preset) }
    switch plan.peerHealth {
    case .probes(let rule): rows += failureDetectorRows(rule)
    case .swim(let rule): rows += swimRows(rule)
    case nil: break
    }
    if !usesWatches { rows += gossipRows(.wan) }
    rows += callRows
    if plan.strategy.hasHub { rows += hub }
    rows += [
      (.endpointChoice, plan.endpointChoice.rawValue),
      (.balance, system.takesClustersAlike ? "round robin over clusters" : nil),
      (.staleEndpoints, plan.staleEndpoints.rawValue),
      (
        .services,
        plan.strategy.hasHub
          ? (system.relaysServices ? "through the hub" : "directly between clusters") : nil
      ),
      (.forgets, system.forgetsServices ? "unknown until relisted" : nil),
      (.lookups, system.forwardsLookups ? "forwarded to that cluster" : "answered locally"),
      (.nameTTL, timeText(plan.nameTTL)),
    ]
    return (rows + lookupRows).compactMap { constant, value in value.map { (constant, $0) } }
  }

  /// The condition under which a cluster lists all objects of a peer again.
  private var relisting: String {
    let habits = plan.watches.habits
    if plan.strategy.carrier == .list { return "after any change" }
    if plan.strategy.has(.makeMirror) { return "at startup only" }
    if habits.contains(.startsAfresh) { return "on every connection" }
    return habits.contains(.listsAfterSilence)
      ? "at startup and after a timeout" : "after a compaction"
  }

  private func backoffResetText(_ span: SimDuration) -> String {
    span == PeerWatchSettings.endless.lowerBound
      ? "never" : "after \(timeText(span)) without a retry"
  }

  /// Formats a period and its jitter, such as "3s plus up to 10% jitter".
  private func jitteredPeriodText(_ period: SimDuration, perMille: Int64) -> String {
    timeText(period) + (perMille > 0 ? " plus up to \(perMille / 10)% jitter" : "")
  }

  private var watchLifetimeText: String {
    let span = plan.watches.watchLifetime
    return span == PeerWatchSettings.endless ? "unlimited" : rangeText(span)
  }

  private func swimRows(_ rule: SwimRule) -> [(FederationConstant, String?)] {
    [
      (.probeEvery, "\(timeText(rule.probeInterval)), one peer at a time"),
      (.helpers, "\(rule.helpers), after \(timeText(rule.probeTimeout))"),
      (.probeTimeout, timeText(rule.probeInterval)),
      (.suspicion, "at least \(timeText(rule.leastSuspicion(members: 3)))"),
    ]
  }

  private func gossipRows(_ rule: GossipRule) -> [(FederationConstant, String?)] {
    [
      (.gossip, "\(rule.fanOut) peers every \(timeText(rule.interval))"),
      (.exchange, timeText(rule.exchangePeriod)),
    ]
  }

  private func failureDetectorRows(_ preset: HealthPreset) -> [(FederationConstant, String?)] {
    switch preset.detector {
    case .probing(let detector):
      let rule = detector.rule
      let threshold =
        switch rule.threshold {
        case .failures(let count): "\(count) failures in a row"
        case .standing(let count): "1 failure, if up for \(count) probes"
        case .lasting(let span): "\(timeText(span)) of failures"
        }
      let successes: String? =
        if case .lasting(let span) = rule.threshold { "\(timeText(span)) of successes" } else {
          nil
        }
      return [
        (
          .probeEvery,
          jitteredPeriodText(rule.period, perMille: rule.jitterPerMille)
            + (rule.pace == .pauses ? " after the last probe ends" : "")
        ),
        (.probeTimeout, timeText(rule.timeout)), (.probeFailures, threshold),
        (.probeSuccesses, successes),
        (.publishEvery, rule.publishPeriod.map(timeText)),
      ]
    case .listening(let detector):
      let rule = detector.rule
      return [
        (
          .renewEvery,
          preset.renewals.map { jitteredPeriodText($0.period, perMille: $0.jitterPerMille) }
        ),
        (.silence, timeText(rule.grace)), (.lookEvery, rule.checkPeriod.map(timeText)),
        (
          .silenceFrom,
          rule.basis == .sending ? "the renewal's timestamp" : "when the hub saw the renewal"
        ),
        (
          .probeSuccesses,
          preset.statusLasts.flatMap { $0 > .zero ? "\(timeText($0)) of successes" : nil }
        ),
        (
          .ownStatus,
          preset.statusLasts.map {
            $0 > .zero ? "after \(timeText($0))" : "with the next lease renewal"
          }
        ),
      ]
    case .none: return []
    }
  }

  private var hub: [(FederationConstant, String?)] {
    let (system, controllers, health) = (plan.system, plan.controllers, plan.health)
    let retry = controllers.retry
    let driftDelay =
      system.driftDelay > .zero ? "after \(timeText(system.driftDelay))" : "immediately"
    let drift = system.driftLooks.map { "every \(rangeText($0))" } ?? driftDelay
    return [
      (.checkIn, preset == .fleet ? "15m, not acted on" : nil),
      (.evictAfter, health.evictAfter.map(timeText) ?? "never"),
      (.evictUnreadyAfter, health.evictUnreadyAfter.map(timeText)),
      (.moves, system.keepsPlaces ? "divided replicas only" : "all objects"),
      (
        .evictions,
        system.evictions.map { "\($0.workers) objects every \(timeText($0.pause))" }
          ?? "unlimited"
      ),
      (.lastCopy, system.emptiesAfter.map { "deleted after \(timeText($0))" } ?? "kept"),
      (.evictionLasts, system.evictionLasts.map(timeText) ?? "none"),
      (.failbackAfter, health.failbackAfter.map(timeText) ?? "never"),
      (.fenceAfter, health.fenceAfter.map(timeText) ?? "never"),
      (.calls, rateLimitText(controllers.limit)), (.writes, ownWritesText),
      (.workers, "\(controllers.workers)"), (.retry, rangeText(retry.base...retry.longest)),
      (.callTimeout, timeText(controllers.callTimeout)),
      (.retryOverall, rateLimitText(retry.overall)),
      (
        .retryOnReturn,
        retry.resetsOnReconnect ? "after \(timeText(retry.reconnectAfter))" : "no"
      ),
      (
        .reportEvery,
        controllers.reportEvery.map {
          jitteredPeriodText($0, perMille: ControllerSettings.reportJitter)
        }
          ?? "immediately"
      ),
      (.drift, plan.placement.correctsDrift ? drift : "\(drift), if enabled"),
      (.ties, system.choosesByName ? "first by name" : "random for each object"),
      (.replicaTies, system.drawsReplicaTies ? "random for each object" : "first cluster"),
      (.division, plan.placement.division.rawValue), (.deletion, plan.placement.deletion.rawValue),
    ]
  }

  /// The limit on local writes. The calls of syncs fall back to the limit of `controllers.calls`.
  private var ownWritesText: String {
    let fallback = plan.system.hubCosts?.syncsPairs == true ? plan.controllers.limit : nil
    return rateLimitText(plan.controllers.ownWrites ?? fallback)
  }

  func timeText(_ duration: SimDuration) -> String { duration.compactText }

  func rangeText(_ range: ClosedRange<SimDuration>) -> String {
    range.lowerBound == range.upperBound
      ? timeText(range.lowerBound)
      : "\(timeText(range.lowerBound)) to \(timeText(range.upperBound))"
  }

  func rateLimitText(_ limit: RateLimit?) -> String {
    limit.map { "\($0.perSecondText)/s, burst \($0.burst)" } ?? "unlimited"
  }
}
