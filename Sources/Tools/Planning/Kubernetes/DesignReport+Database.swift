import FedsimAdvice
import FedsimDocuments
import FedsimFindings
import FedsimPlans
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimText

// What the verdict of a plan says about the application's data.
extension DesignReport {
  /// Returns whether the design relies on an operator that moves the primary to another region.
  func needsOperatorStandby(_ design: DesignAssessment) -> Bool {
    design.design.topology != .independent
      && zip(request.application.services, design.design.sizing.storage).contains {
        $0.isDatabase && $0.replication == .primary && $1?.sites.count ?? 0 > 1
      }
  }

  /// Returns what each database has at `site`, such as "db: primary, 1 standby".
  func databaseRoles(at site: Site, of design: Design) -> [String] {
    request.application.services.enumerated().compactMap { index, service in
      guard service.replication != nil, let storage = design.sizing.storage[index],
        storage.sites.contains(site)
      else { return nil }
      let count = max(1, design.sizing[site]?.replicas[index] ?? 0)
      if service.replication == .quorum { return "\(service.name): \(counted(count, "voter"))" }
      let primary = "primary" + (count > 1 ? ", \(counted(count - 1, "standby"))" : "")
      let replicas = counted(count, storage.isSynchronous ? "synchronous replica" : "replica")
      return "\(service.name): \(site == storage.sites[0] ? primary : replicas)"
    }
  }

  /// Where the first design copies the data to, and what it loses; or that there is no database.
  var dataSentence: [String] {
    let (best, application) = (designs[0], request.application)
    guard application.hasDatabase else {
      return application.services.contains(where: \.isLonePod)
        ? []
        : [
          "The application has no database in this plan; one could change the answer "
            + (application.isFromFile ? "(`replication`)." : "(--database).")
        ]
    }
    guard let loss = best.card[.dataLoss], !best.staysDown else { return [] }
    let storage = zip(application.services, best.design.sizing.storage).filter(\.0.isDatabase)
      .compactMap(\.1)
    let remote = storage.flatMap { $0.sites.dropFirst() }.distinct
    let amount =
      loss.value.map { $0 == 0 ? "no writes" : "up to \(time($0)) of writes" }
      ?? "an unknown span of writes"
    guard !remote.isEmpty else { return ["An outage loses \(amount)."] }
    let synchronous = zip(application.services, best.trials[0].trial.plan.services)
      .filter { $0.isDatabase && $1.isSynchronous && !$1.acceptsAnyStandby }.map(\.1)
    let manner = synchronous.count == storage.count ? "synchronously " : ""
    let settings = synchronous.map { remoteStandbySetting(for: $0.replication, in: best) }.distinct
    let condition = settings.isEmpty ? "" : ", if \(settings.listed) excludes local standbys"
    return [
      "Data is replicated \(manner)to \(names(remote)), and an outage loses \(amount)\(condition)."
    ]
  }

  /// Returns the setting without which a standby in the primary's own region would confirm writes.
  func remoteStandbySetting(for kind: ServicePlan.Replication?, in design: DesignAssessment)
    -> String
  {
    if kind == .lock { return "Patroni's \(Upstream.noSync) tag" }
    return design.design.topology == .independent
      ? "\(Upstream.standbyNames) with \(Upstream.localStandbyLimit): 0"
      : "\(Upstream.syncConstraint) with \(Upstream.maxSyncReplicas)"
  }

  /// Returns the sentence on how the best design uses that setting.
  func remoteStandbyStep(for kind: ServicePlan.Replication) -> String {
    if kind == .lock {
      return "Set Patroni's \(Upstream.noSync) tag on the instances in the primary's region, and "
        + "move it after a failover to another region."
    }
    guard designs[0].design.topology != .independent else {
      return "In CloudNativePG, list the standbys of the other clusters in "
        + "\(Upstream.standbyNames), and set \(Upstream.localStandbyLimit): 0."
    }
    return "In CloudNativePG, enable \(Upstream.syncConstraint) with \(Upstream.regionLabel) in "
      + "\(Upstream.antiAffinityLabels). It works only with \(Upstream.minSyncReplicas) and "
      + "\(Upstream.maxSyncReplicas), under which writes go on alone if no such standby is ready."
  }

  /// The price of synchronous replication.
  var synchronyPrice: [String] {
    let normal = designs[0].trials[0]
    let waits = normal.trial.plan.services.filter(\.isSynchronous).compactMap { service in
      normal.outcome.value(.commitWait, .value, filter: Labels(.service, service.name)).present
        .max()
        .map { "\(time($0)) to each write of \(service.name)" }
    }
    return waits.isEmpty ? [] : ["Synchronous replication adds \(waits.listed)."]
  }

  /// What an operator's failover needs.
  var standbySentence: [String] {
    needsOperatorStandby(designs[0])
      ? ["The database must have a standby pod in another region."] : []
  }

  /// Why a design fails the limit on the data loss, if its database cannot be synchronous.
  var synchronyAdvice: [String] {
    let failing = designs.filter { $0.failures(request.limits).contains { $0.row == .dataLoss } }
    let kinds = failing.flatMap { design in
      let databases = zip(request.application.services, design.design.sizing.storage)
      return databases.filter { $1?.cannotBeSynchronous == true }.map(\.0.replication)
    }
    guard !kinds.isEmpty else { return [] }
    let limit =
      kinds.contains(.managed)
      ? "A managed database replicates asynchronously between regions"
      : "Patroni replicates asynchronously between clusters"
    let option =
      request.application.isFromFile
      ? "`replication: quorum` (--database quorum)" : "--database quorum"
    guard ranking.recommended == nil else {
      return ["\(limit), so a federation would need \(option)."]
    }
    return ["\(limit), but \(option) would lose no writes."]
  }

  /// The time at which a design would pass that only the assumed promotion fails.
  var passingPromotion: [String] {
    guard let (kind, promotion) = ranking.passingPromotion else { return [] }
    let name = label(of: designs.contains { $0.kind == kind } ? kind : .current).capitalizedFirst
    return [
      "\(name) would pass with a promotion within \(time(promotion.nanoseconds)) (--promote-after)."
    ]
  }

  /// Returns the longest time until a manual promotion in `design`; nil if it needs none.
  func assumedPromotion(in design: DesignAssessment) -> Int64? {
    design.trials[0].trial.plan.services.compactMap(\.promoteAfter).max()?.nanoseconds
  }

  /// The promotion that the first design assumes, and how late it may be.
  var promotionSentence: [String] {
    let design = designs[0]
    guard let assumed = assumedPromotion(in: design) else { return [] }
    let published = "published failovers took 15 min to 6 h."
    guard request.fasterPromotion == nil || ranking.recommended == nil else {
      return [
        "The recommendation holds only with a manual promotion within \(time(assumed)), "
          + "which is faster than the default; \(published)"
      ]
    }
    let first = "The plan assumes a manual promotion after \(time(assumed))"
    guard assumed < request.outage.nanoseconds else {
      return [first + ", which --outage does not outlast."]
    }
    // A standby can be down for longer than its database, which a later promotion does not prolong.
    let alike = designs.filter {
      $0.kind == design.kind || design.kind == .standby && $0.kind == .flux
    }
    let downtimes = alike.compactMap {
      $0.trials.filter { $0.trial.kind == .outage && $0.hasPromotion }
        .compactMap { $0.card[.callDowntime]?.bound }.max()
    }
    var clause = ""
    if let rto = request.limit(on: .callDowntime), design.isViable(request.limits),
      let downtime = downtimes.min()
    {
      let latest = design.longestPassing(rto) - max(0, downtime - assumed) - 2_000_000_000
      let unit: Int64 = latest >= 600_000_000_000 ? 60_000_000_000 : 10_000_000_000
      clause =
        ", and with a margin the RTO allows "
        + (latest / unit * unit > assumed ? time(latest / unit * unit) : "no more")
    }
    return ["\(first)\(clause); \(published)"]
  }

  /// The writes that the first design loses if a partition isolates its primary.
  var splitBrainSentence: [String] {
    guard let figure = designs[0].card[.strandedWrites], figure.value != 0 else { return [] }
    let givesUp = designs[0].trials[0].trial.plan.services.contains {
      $0.isSynchronous && $0.replication == .lock
    }
    let amount =
      figure.value.map { "loses \(time($0)) of writes" } ?? "loses writes in a split brain"
    return [
      "A partition that isolates the primary \(amount)"
        + (givesUp ? ", because Patroni gives up its standby." : ".")
    ]
  }
}
