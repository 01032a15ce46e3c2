import FedsimPlans
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimText
import FedsimTopologies

// What the verdict of a plan says about the application's data.
extension DesignReport {
  var dataSentences: [String] {
    guard request.application.hasDatabase else { return [] }
    let conditional = featured.filter(needsOperatorStandby).filter {
      !$0.staysDown && $0.card[.dataLoss] != nil
    }
    let condition =
      "The automatic failover of \(conditional.map(letter).listed) needs a standby of the "
      + "database's "
      + "operator in another region."
    return placeSentence + lossSentence + promotionSentences
      + (conditional.isEmpty ? [] : [condition])
      + strandedSentence
  }

  /// Returns whether the design relies on an operator that moves the primary to another region.
  func needsOperatorStandby(_ design: DesignAssessment) -> Bool {
    design.design.topology != .independent
      && zip(request.application.services, design.design.sizing.storage).contains {
        $0.isDatabase && $0.replication == .primary && $1?.sites.count ?? 0 > 1
      }
  }

  /// Where the first design has each database that spans regions.
  private var placeSentence: [String] {
    guard ranking.recommended != nil else { return [] }
    return zip(request.application.services, designs[0].design.sizing.storage).compactMap {
      service, storage in
      guard service.isDatabase, let sites = storage?.sites, sites.count > 1 else { return nil }
      return
        "The \(service.replication == .quorum ? "leader" : "primary") of \(service.name) is in "
        + "\(names([sites[0]])), with \(sites.count > 2 ? "replicas" : "a replica") in "
        + "\(names(Array(sites.dropFirst())))."
    }
  }

  private var lossSentence: [String] {
    let best = designs[0]
    guard let loss = best.card[.dataLoss], !best.staysDown else { return [] }
    let normal = best.trials[0]
    let waits = normal.trial.plan.services.filter(\.isSynchronous).compactMap { service in
      normal.outcome.value(.commitWait, .value, filter: Labels(.service, service.name)).present
        .max()
        .map { "\(time($0)) to each write of \(service.name)" }
    }
    let amount = loss.value.map { $0 == 0 ? "no writes" : "up to \(time($0)) of writes" }
    return (waits.isEmpty ? [] : ["Synchronous replication adds \(waits.listed)."])
      + ["In an outage, A loses \(amount ?? "an unknown span of writes")."]
  }

  /// The assumed promotion, and how late it may be.
  private var promotionSentences: [String] {
    let users = named.first { $0.trials[0].trial.plan.services.contains { $0.promoteAfter != nil } }
    guard let design = users,
      let assumed = design.trials[0].trial.plan.services.compactMap(\.promoteAfter).max()?
        .nanoseconds
    else { return [] }
    let first =
      "\(letter(of: design)) assumes a rehearsed promotion after \(time(assumed)) (--promote-after)"
    let published = "published manual failovers took 15 min to 6 h."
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
    guard let rto = request.limit(on: .callDowntime), design.isViable(request.limits),
      let downtime = downtimes.min()
    else { return ["\(first), but \(published)"] }
    let latest = design.longestPassing(rto) - max(0, downtime - assumed) - 2_000_000_000
    let unit: Int64 = latest >= 600_000_000_000 ? 60_000_000_000 : 10_000_000_000
    return [
      "\(first), and meets the RTO if that comes within "
        + "\(time(max(assumed, latest / unit * unit))).",
      published.capitalizedFirst,
    ]
  }

  /// The writes that are lost if a partition isolates the primary, in every design.
  private var strandedSentence: [String] {
    let texts = designs.map { design in
      design.card[.strandedWrites].map { figure -> String in
        guard let value = figure.value else { return "the writes of the whole outage" }
        // Seeds and designs differ by fractions of a second, which would hide the groups.
        let rounded =
          value < 2_000_000_000 ? value : (value + 500_000_000) / 1_000_000_000 * 1_000_000_000
        return value == 0 ? "nothing" : "\(time(rounded)) of writes"
      }
    }
    // The largest group comes last, where it needs no letters.
    let all = texts.groupedByText.sorted {
      ($0.letters.count, $0.text) < ($1.letters.count, $1.text)
    }
    guard let last = all.last else { return [] }
    let rest = last.text == "nothing" ? "any" : "every"
    // The report may not list these designs, so their letters alone would say nothing.
    let groups =
      all.dropLast().map { text, _ in
        "\(text) in \(zip(designs, texts).filter { $1 == text }.map { label(of: $0.0) }.listed)"
      }
      + ["\(last.text) in \(rest)\(all.count > 1 ? " other" : "") design with a second region"]
    let givesUp = designs[0].trials[0].trial.plan.services.contains {
      $0.isSynchronous && $0.replication == .lock
    }
    let strands = designs[0].card[.strandedWrites].map { $0.value != 0 } == true
    return ["A partition that isolates a primary strands \(groups.joined(separator: ", and "))."]
      + (givesUp && strands ? ["That is possible because Patroni gives up its standby."] : [])
  }
}
