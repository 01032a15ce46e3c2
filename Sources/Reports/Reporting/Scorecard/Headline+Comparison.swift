import FedsimDocuments
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimText

// The verdict of a comparison: which design does better, why, and at what price.
extension Headline {
  private var names: [String] { table.names.map(\.text) }

  /// Returns the findings, the most important first.
  var comparison: [VerdictLine] {
    if hasOnlySteps { return table.harms.prefix(1).map { finding($0, table.worst(in: $0)) } }
    var found = [lead].compactMap(\.self)
    found += ranking.leads.dropFirst().map { finding($0.row, $0.loser) }
    let latency = table.latencies.first(where: table.differences.contains)
    if let latency, !ranking.prices.contains(latency) {
      found.append(finding(latency, table.worst(in: latency), need: .required))
    }
    found += ranking.winners.isEmpty ? whatIsShared : prices
    for row in table.harms {
      found += names.indices.filter { table.cards[$0].isUnended(row) }.map { harm(row, $0) }
    }
    requireWorstHarm(in: &found)
    found += table.weightyDifferences.prefix(3).map { finding($0, table.worst(in: $0)) }
    var distinct: [VerdictLine] = found.reduce(into: []) { kept, next in
      let known = kept.filter { $0.row == next.row }.flatMap(\.designs)
      if !known.contains(next.designs[0]) || next.need == .requiredWithCause { kept.append(next) }
    }
    distinct.insert(
      contentsOf: [seedsOfLead, leadByBackoff].compactMap(\.self), at: min(1, distinct.count))
    return distinct
  }

  /// The sentence that the winner would have no lead without the waits for TCP after a cut; nil if
  /// it would. Those waits double with each retransmission, so they jump with the cut's length.
  private var leadByBackoff: VerdictLine? {
    guard let lead = ranking.leads.first, !lead.row.isNormal else { return nil }
    let row = lead.row.isLag ? lead.row : lead.row.declaration.main ?? lead.row
    let waits = [lead.loser, ranking.winners[0]].compactMap { causes[$0].waits(of: row) }
    guard waits.count == 2, row.isClearlyWorse(waits[0].total, than: waits[1].total) else {
      return nil
    }
    let others = waits.map { $0.total &- $0.timeInBackoff }
    guard !row.isClearlyWorse(others[0], than: others[1]) else { return nil }
    var line = VerdictLine(
      "the winner's lead comes from TCP's backoff after the cut, and a slightly longer or shorter "
        + "cut can remove or reverse it")
    (line.designs, line.need, line.isBeyondRows) = ([lead.loser], .required, true)
    return line
  }

  /// The sentence on the seeds in which the winner leads, if those are not most of them.
  private var seedsOfLead: VerdictLine? {
    guard let lead = ranking.leads.first, let own = table.cards[lead.loser][lead.row],
      let best = table.cards[ranking.winners[0]][lead.row], own.bound != nil
    else { return nil }
    let seeds = lead.row.pairedSeeds(of: own, against: best)
    let isWorstSeedTied = !lead.row.isClearlyWorse(own.bound, than: best.bound)
    guard seeds.worseCount > 0, seeds.worseCount * 4 <= seeds.count * 3 || isWorstSeedTied,
      table.best(in: lead.row).contains(ranking.winners[0])
    else { return nil }
    var line = VerdictLine(
      "its \(lead.row.subject) is worse in \(seeds.worseCount) of \(seeds.count) seeds, and better "
        + "in \(seeds.betterCount == 0 ? "none" : String(seeds.betterCount))")
    (line.designs, line.need, line.isBeyondRows) = ([lead.loser], .required, true)
    return line
  }

  /// Makes sure that a short verdict has the worst harm and its cause, even if all designs share
  /// it. It may be left out only if the first finding has the same cause.
  private func requireWorstHarm(in found: inout [VerdictLine]) {
    guard let row = table.harms.first else { return }
    var worst = harm(row, table.worst(in: row))
    let stated = found.firstIndex {
      $0.row == row && $0.designs.contains(worst.designs[0]) && $0.cause == worst.cause
    }
    if let stated {
      found[stated].need = .requiredWithCause
      return
    }
    if worst.cause == nil || worst.cause != found.first?.cause { worst.need = .requiredWithCause }
    found.append(worst)
  }

  /// The first finding, which names the winners. Without any, it has the worst figure.
  private var lead: VerdictLine? {
    if let lead = ranking.leads.first {
      let winners = ranking.winners.map { names[$0] }
      let verb = (winners.count > 1 ? "do" : "does") + (names.count > 2 ? " best" : " better")
      let merit = ranking.isTradeOff ? " on the \(lead.row.subject)" : ""
      return finding(lead.row, lead.loser).after(conclusion: "\(winners.listed) \(verb)\(merit)")
    }
    let differing = table.isComparable.normal ? "faults" : "loads"
    let conclusion =
      table.isComparable.normal && table.isComparable.failures
      ? "no design is clearly better"
      : "the designs have different \(differing), so none is ranked"
    var line = findingWithoutWinner?.after(conclusion: conclusion)
    line?.isOfTie = true
    return line
  }

  private var findingWithoutWinner: VerdictLine? {
    let notable = table.differences.filter { $0 != .traffic } + table.harms
    if notable.isEmpty, let design = isolatedDesigns.first { return isolation(of: design) }
    guard let row = (notable + table.latencies).first else { return nil }
    let (design, isRanked) = (table.worst(in: row), !table.best(in: row).isEmpty)
    return table.cards[design].showsHarm(row) && !isRanked
      ? harm(row, design) : finding(row, design)
  }

  /// The designs whose clusters share nothing, if the regions of another design do share objects.
  private var isolatedDesigns: [Int] {
    let isolated = outcomes.indices.filter { outcomes[$0].sharesNothing }
    return isolated.count < outcomes.count ? isolated : []
  }

  private func isolation(of design: Int, _ opening: String = "") -> VerdictLine {
    let clause = "the clusters of \(names[design]) share nothing, so none sees another's objects"
    var found = VerdictLine(nil, .init(clause: clause, reason: nil), opening: opening)
    (found.designs, found.need, found.isBeyondRows) = ([design], .required, true)
    return found
  }

  /// The findings that tell clusters which share nothing from those which synchronize.
  private var whatIsShared: [VerdictLine] {
    guard !isolatedDesigns.isEmpty else { return [] }
    let federation = table.cards.firstIndex { $0[.lagMedian] != nil }
    return isolatedDesigns.map { isolation(of: $0) }
      + (federation.map { [finding(.lagMedian, $0, need: .wanted)] } ?? [])
  }

  /// The findings on what the winners give up: shared objects, rows, fresh data and money.
  private var prices: [VerdictLine] {
    let (winner, loser) = (ranking.winners[0], ranking.leads[0].loser)
    let lags = table.cards[winner][.lagMedian] != nil && table.cards[loser][.lagMedian] == nil
    let cheapest = table.best(in: .cost)
    let isDearer = !table.isCostOfTraffic && !cheapest.isEmpty && !cheapest.contains(winner)
    // The lag is the reason for a federation's stale reads, and stands for them.
    var rows = ranking.prices.filter { !lags || $0.measured?.quantity != .staleReads }
    if lags, !outcomes[loser].sharesNothing { rows.append(.lagMedian) }
    // The sentence on the usual lag gives a peak of a second or more, but not a lesser slowdown.
    let (slowedLag, card) = (ScoreRow.of(.lag, .fault), table.cards[winner])
    if rows.contains(.lagMedian), lags, card.showsHarm(slowedLag), !card.showsHarm(.lagLongest) {
      rows.append(slowedLag)
    }
    if isDearer { rows.append(.cost) }
    rows += ranking.localPrices
    var found = isolatedDesigns.filter(ranking.winners.contains).prefix(1).map {
      isolation(of: $0, "the price is that ")
    }
    var opening: String { found.isEmpty ? "the price is that " : "a further price is that " }
    if let outage = ranking.localOutage { found.append(finding(outage, opening)) }
    var periods: [RunPhase?] = []
    for row in rows.distinct {
      let payer = ranking.winners.first { !table.best(in: row).contains($0) } ?? winner
      let isFirstOfPeriod = row.measured != nil && !periods.contains(row.measured?.period)
      let isRequired = found.isEmpty || isFirstOfPeriod
      let start = rival(of: payer, in: row).map { "against \($0), \(opening)" } ?? opening
      found.append(finding(row, payer, start, need: isRequired ? .required : .optional))
      periods.append(row.measured?.period)
    }
    for index in found.indices { found[index].isPrice = true }
    return found
  }

  /// Returns the name of the design that beats `design` in `row`; nil if there is only one other.
  private func rival(of design: Int, in row: ScoreRow) -> String? {
    guard names.count > 2 else { return nil }
    let best = table.contrast(in: row, of: design)?.rival ?? table.best(in: row).first
    return best.flatMap { $0 == design ? nil : names[$0] }
  }

  /// Returns the sentence on the downtime of one region.
  private func finding(_ outage: LocalLoss, _ opening: String) -> VerdictLine {
    let claim = statement(of: outage.design).claim(
      aboutDowntime: outage.row, inRegionOf: outage.own)
    var found = sentence(outage.row, claim, of: [outage.design], opening)
    (found.need, found.isUnended) = (.required, outage.own.isUnrecovered)
    return found
  }

  /// Returns the sentence that sets the figure of `design` in `row` against a better design's, or
  /// that only states it.
  private func finding(
    _ row: ScoreRow, _ design: Int, _ opening: String = "",
    need: VerdictLine.Need = .onlyWithNewCause
  ) -> VerdictLine {
    let contrast = relativeClaim(row, design).map { sentence(row, $0, of: [design], opening) }
    var found = contrast ?? harm(row, design, opening)
    found.need = need
    return found
  }

  /// Returns the sentence on the worst figure of `design` in `row`, which also names the designs
  /// that have the same harm for the same reason.
  private func harm(_ row: ScoreRow, _ design: Int, _ opening: String = "") -> VerdictLine {
    let alike = names.indices.filter { $0 != design && hasSameHarm($0, as: design, in: row) }
    var statement = statement(of: design)
    if !alike.isEmpty { statement.design = nil }
    return sentence(row, statement.claims(about: row)[0], of: [design] + alike, opening)
  }

  /// Returns `claim` as a sentence about the first of `designs`, which the others resemble.
  private func sentence(
    _ row: ScoreRow, _ claim: Statement.Claim, of designs: [Int], _ opening: String
  ) -> VerdictLine {
    let alike = designs.dropFirst().map { names[$0] }
    let others = alike.isEmpty ? "" : ", much as in \(alike.listed)"
    let owner = claim.namesDesign ? "" : "in \(names[designs[0]])\(others), "
    var found = VerdictLine(row, claim, opening: opening + owner)
    (found.designs, found.isUnended) = (designs, table.cards[designs[0]].isUnended(row))
    return found
  }

  private func statement(of design: Int) -> Statement {
    var statement = Statement(causes: causes[design], provider: table.provider)
    statement.design = names[design]
    return statement
  }

  private func hasSameHarm(_ other: Int, as design: Int, in row: ScoreRow) -> Bool {
    guard table.cards[other].showsHarm(row), let own = table.cards[design].stated(row),
      let theirs = table.cards[other].stated(row)
    else { return false }
    func cause(in design: Int) -> String? {
      causes[design].reason(for: row)?.cause?.textWithSetting(in: outcomes[design])
    }
    let lowest = table.lowest(in: row)
    let isAsBad = !row.isClearlyWorse(own.bound, than: theirs.bound, spread: (own.value ?? 0) / 5)
    return theirs.isEverywhere == own.isEverywhere
      && (own.isEverywhere || theirs.region == own.region)
      && lowest.contains(other) == lowest.contains(design)
      && isAsBad && cause(in: other) == cause(in: design)
  }

  /// Returns the claim about a latency, the lag or the cost as it compares with the other designs.
  private func relativeClaim(_ row: ScoreRow, _ design: Int) -> Statement.Claim? {
    let card = table.cards[design]
    guard let own = card[row]?.value else { return nil }
    if let (figure, best, rival) = table.contrast(in: row, of: design) {
      var claim = statement(of: design).claim(about: row, figure, against: best)
      guard row == .writeMedian else { return claim }
      var ofClients = card
      ofClients[row] = figure
      guard let path = AverageWrite(outcomes[design], ofClients) else { return claim }
      let isRivalStretched = AverageWrite(outcomes[rival], table.cards[rival])?.isStretched == true
      claim.reason = Reason(
        path.isStretched && !isRivalStretched
          ? "because Raft's messages cross regions" : "because of \(path.trips)")
      return claim
    }
    if row == .lagMedian, !card.showsHarm(row) {
      let peak = card.showsHarm(.lagLongest) ? card.stated(.lagLongest)?.bound : nil
      let ending = peak.map { ", and at worst \(row.text(of: $0))" } ?? ""
      let clause = "\(names[design]) takes \(row.text(of: own)) to synchronize a change\(ending)"
      return .init(clause: clause, reason: nil, namesDesign: true)
    }
    guard row == .cost, !table.isCostOfTraffic,
      let least = table.best(in: row).compactMap({ table.cards[$0][row]?.value }).min(),
      0 < least, least < own
    else { return nil }
    let clause = "\(names[design]) costs \(row.text(of: own - least)) more a month"
    return .init(clause: clause, reason: nil, namesDesign: true)
  }
}

extension Outcome {
  /// Whether the design has several clusters, and neither a federation nor GitOps joins them.
  var sharesNothing: Bool {
    clusters.count > 1 && !hasFederation && configuration.gitOpsTool == nil
  }
}

extension Breakdown {
  /// The time in which a cut is over, but TCP has not retransmitted or connected yet.
  fileprivate var timeInBackoff: Int64 {
    let kinds: [CauseKind] = [
      .blocker(.reconnecting), .stage(.clientRetransmission), .lag(.retransmissionBackoff),
      .lag(.connectRetry),
    ]
    return parts.filter { kinds.contains($0.cause.kind) }.sum
  }
}
