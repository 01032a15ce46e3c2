import FedsimFindings
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimText

// The verdict of a comparison: which design does better, why, and at what price.
extension Headline {
  private var names: [String] { outcomes.shortNames }
  private var compared: ComparisonFindings {
    ComparisonFindings(table: table, causes: causes, ranking: ranking)
  }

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
  /// it would.
  private var leadByBackoff: VerdictLine? {
    guard let lead = ranking.leads.first, compared.isLeadDueToBackoff else { return nil }
    var line = VerdictLine(
      "the winner's lead comes from TCP's backoff after the cut, and a slightly longer or shorter "
        + "cut can remove or reverse it")
    (line.designs, line.need, line.isBeyondRows) = ([lead.loser], .required, true)
    return line
  }

  /// The sentence on the seeds in which the winner leads, if those are not most of them.
  private var seedsOfLead: VerdictLine? {
    guard let lead = ranking.leads.first, let seeds = compared.seedsOfNarrowLead else { return nil }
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
    var line = findingWithoutWinner?.after(conclusion: conclusionWithoutWinner)
    line?.isOfTie = true
    return line
  }

  private var conclusionWithoutWinner: String {
    if table.isComparable.normal, table.isComparable.failures {
      return "no design is clearly better"
    }
    guard outcomes.areMeasuredAlike else {
      return "the results were measured in different ways, so no design is ranked"
    }
    let differing = table.isComparable.normal ? "faults" : "loads"
    return "the designs have different \(differing), so none is ranked"
  }

  private var findingWithoutWinner: VerdictLine? {
    let notable = table.differences.filter { $0 != .traffic } + table.harms
    if notable.isEmpty, let design = compared.isolatedDesigns.first { return isolation(of: design) }
    guard let row = (notable + table.latencies).first else { return nil }
    let (design, isRanked) = (table.worst(in: row), !table.best(in: row).isEmpty)
    return table.cards[design].showsHarm(row) && !isRanked
      ? harm(row, design) : finding(row, design)
  }

  private func isolation(of design: Int, _ opening: String = "") -> VerdictLine {
    let clause = "the clusters of \(names[design]) share nothing, so none sees another's objects"
    var found = VerdictLine(nil, .init(clause: clause, reason: nil), opening: opening)
    (found.designs, found.need, found.isBeyondRows) = ([design], .required, true)
    return found
  }

  /// The findings that tell clusters which share nothing from those which synchronize.
  private var whatIsShared: [VerdictLine] {
    guard !compared.isolatedDesigns.isEmpty else { return [] }
    let federation = table.cards.firstIndex { $0[.lagMedian] != nil }
    return compared.isolatedDesigns.map { isolation(of: $0) }
      + (federation.map { [finding(.lagMedian, $0, need: .wanted)] } ?? [])
  }

  /// The findings on what the winners give up: shared objects, rows, fresh data and money.
  private var prices: [VerdictLine] {
    var found = compared.isolatedDesigns.filter(ranking.winners.contains).prefix(1).map {
      isolation(of: $0, "the price is that ")
    }
    var opening: String { found.isEmpty ? "the price is that " : "a further price is that " }
    if let outage = ranking.localOutage { found.append(finding(outage, opening)) }
    var periods: [RunPhase?] = []
    for (row, payer) in compared.prices {
      let isFirstOfPeriod = row.measured != nil && !periods.contains(row.measured?.period)
      let isRequired = found.isEmpty || isFirstOfPeriod
      let rival = names.count > 2 ? compared.rival(of: payer, in: row) : nil
      let start = rival.map { "against \(names[$0]), \(opening)" } ?? opening
      var line = price(row, payer, start)
      line.need = isRequired ? .required : .optional
      found.append(line)
      periods.append(row.measured?.period)
    }
    for index in found.indices { found[index].isPrice = true }
    return found
  }

  /// Returns the sentence on what `design` gives up in `row`. It has the rival's figure even if the
  /// worst period of that row has no latency, because its requests get no answer.
  private func price(_ row: ScoreRow, _ design: Int, _ opening: String) -> VerdictLine {
    guard let contrast = compared.contrast(in: row, of: design) else {
      return finding(row, design, opening)
    }
    return sentence(row, statement(of: design).claim(for: contrast), of: [design], opening)
  }

  /// Returns the sentence on the downtime of one region.
  private func finding(_ outage: LocalLoss, _ opening: String) -> VerdictLine {
    let downtime = DesignFindings(causes[outage.design]).finding(
      aboutDowntime: outage.row, inRegionOf: outage.own)
    let claim = statement(of: outage.design).claim(for: downtime)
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

  /// Returns whether one sentence is true of both designs, including its cause and its setting.
  private func hasSameHarm(_ other: Int, as design: Int, in row: ScoreRow) -> Bool {
    func cause(in design: Int) -> String? {
      causes[design].diagnosis(for: row)?.cause?.textWithSetting(in: outcomes[design])
    }
    return compared.hasSameHarm(other, as: design, in: row) && cause(in: other) == cause(in: design)
  }

  /// Returns the claim about a latency, the lag or the cost as it compares with the other designs.
  private func relativeClaim(_ row: ScoreRow, _ design: Int) -> Statement.Claim? {
    let card = table.cards[design]
    guard let own = card[row]?.value else { return nil }
    if let contrast = compared.contrast(in: row, of: design) {
      return statement(of: design).claim(for: contrast)
    }
    if row == .lagMedian, !card.showsHarm(row) {
      let peak = card.showsHarm(.lagLongest) ? card.stated(.lagLongest)?.bound : nil
      let ending = peak.map { ", and at worst \(row.text(of: $0))" } ?? ""
      let clause = "\(names[design]) takes \(row.text(of: own)) to synchronize a change\(ending)"
      return .init(clause: clause, reason: nil, namesDesign: true)
    }
    guard row == .cost, let extra = compared.extraCost(of: design) else { return nil }
    let clause = "\(names[design]) costs \(row.text(of: extra)) more a month"
    return .init(clause: clause, reason: nil, namesDesign: true)
  }
}
