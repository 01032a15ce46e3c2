import FedsimDocuments
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimText

/// Words the figures of one design, each with its scope: the share of the calls or pods, and the
/// region, cluster or service.
package struct Statement {
  /// A clause about one figure or outage, and its cause.
  package struct Claim {
    var clause: String
    package var reason: Reason?
    /// The words between the two, which can limit the reason to one region.
    var link: String = ", "
    /// The clause with the two figures behind its ratio; nil if it has no ratio.
    var detailedClause: String?
    /// The period of its figure.
    var period: FaultPeriod?
    /// Whether the clause names its design, which a comparison otherwise puts before it.
    var namesDesign: Bool = false
  }

  let causes: MeasuredCauses
  /// The prefix that all regions have in common, such as "aws:".
  let provider: String
  /// The name of the design in a comparison; nil if no clause is to mention it.
  var design: String?

  package init(causes: MeasuredCauses, provider: String) {
    self.causes = causes
    self.provider = provider
  }

  private static let everywhere: String = " in every region"

  private var card: Scorecard { causes.card }
  private var outcome: Outcome { causes.outcome }

  /// Returns whether the clause of another row gives the figure of `row` too.
  func isPartOfAnother(_ row: ScoreRow) -> Bool {
    switch row {
    case .callsFailedInOutage: card.showsHarm(.callDowntime)
    case .podsDown:
      card.showsHarm(.podsMissingFor)
        && card[row]?.filter[.service] == card[.podsMissingFor]?.filter[.service]
    default: card.isCoveredByLongestDelay(row)
    }
  }

  /// Returns the clause about `row`, which must have a figure.
  func clause(about row: ScoreRow) -> String {
    if row == .callDowntime, let outage = card.mainCallOutage { return clause(about: outage) }
    guard let figure = card.stated(row) else { preconditionFailure("\(row) has no figure") }
    if figure.isUnanswered {
      let place = figure.region.map {
        figure.isEverywhere ? " in every region" : " in \(shortName($0))"
      }
      return "the \(row.subject) is unbounded\(place ?? ""), because most requests get no answer"
    }
    guard figure.value != nil else {
      return row == .dataLoss
        ? "the data loss is unknown, because no replica has replaced the lost primary"
        : "a rollout does not finish"
    }
    return clause(row, figure, scope(of: row, figure))
  }

  /// Returns the claim about the figure of `row`, and then those about outages that the figure does
  /// not show: the longest, and those of other users or services that have another cause.
  package func claims(about row: ScoreRow) -> [Claim] {
    var first = Claim(clause: clause(about: row), reason: causes.reason(for: row))
    if row.measured?.period == .normal, outcome.isDisturbed {
      first.clause = "\(PeriodWords(outcome).before), \(first.clause)"
    }
    first.period = card.stated(row)?.period
    first.namesDesign = card.stated(row).map { subject(of: row, $0) != nil } ?? false
    if row == .regionsDown { first.clause += extentOfDowntime }
    var others: [(claim: Claim, isNeeded: Bool)] = []
    if row == .callDowntime, let main = card.mainCallOutage {
      first.link = link(to: main)
      let serious = card.callOutages.filter {
        $0 != main
          && ($0 == card.longestCallOutage || $0.downtime.isUnrecovered
            || $0.downtime.value ?? 0 >= (main.downtime.value ?? 0) / 3)
      }
      let (covered, separate) = (
        serious.filter { isCovered($0, by: main) }, serious.filter { !isCovered($0, by: main) }
      )
      let ordered = covered + separate.sorted { $0.severity > $1.severity }
      others = ordered.enumerated().map { index, outage in
        (
          claim(about: outage, after: main, and: ordered[..<index]),
          outage == card.longestCallOutage
        )
      }
    } else if row == .podsMissingFor {
      others = Scorecard.missingPods(in: outcome).filter { $0.isUnrecovered && $0 != card[row] }
        .map { figure in
          let clause = clause(row, figure, scope(of: row, figure))
          return (Claim(clause: clause, reason: reason(causes.missingPods(figure))), false)
        }
    }
    others += causes.harmsInOtherPeriods(row).map { figure in
      (
        Claim(
          clause: clause(row, figure, scope(of: row, figure)),
          reason: reason(for: row, figure), period: figure.period), true
      )
    }
    var known = [first.reason?.cause]
    let new = others.filter { claim, isNeeded in
      defer { known.append(claim.reason?.cause) }
      return isNeeded || claim.reason != nil && !known.contains(claim.reason?.cause)
    }
    return [first] + new.prefix(2).map(\.claim)
  }

  /// Returns the claim that sets a `figure` of a derived row against the same clients' figure in a
  /// better design. A usual latency that is several times as long is given as that multiple.
  func claim(about row: ScoreRow, _ figure: ScoreFigure, against best: ScoreFigure) -> Claim {
    precondition(row.measured != nil, "\(row) has no figures by place")
    let (own, other) = (row.text(of: figure.value), row.text(of: best.value))
    // The clause on a share goes on after its figure, and has no room for the design there.
    let namesDesign = design != nil && row.unit == .nanoseconds
    let owner = namesDesign ? " in \(design ?? "")" : ""
    let period = row.isNormal && outcome.isDisturbed ? "\(PeriodWords(outcome).before), " : ""
    func clause(_ value: String, contrast: String) -> String {
      var phrasing = Phrasing(
        figure, value: value, region: figure.region.map(shortName), in: outcome)
      phrasing.scope = scope(of: row, figure)
      phrasing.scope.contrast = owner + contrast
      return period + row.declaration.clause(phrasing)
    }
    let isInOtherRegion = figure.filter[.region] != card.stated(row)?.filter[.region]
    let hasOwnCause =
      figure.filter[.load] != nil || isInOtherRegion || figure.period != card.stated(row)?.period
    var claim = Claim(
      clause: clause(own, contrast: " (against \(other))"),
      reason: hasOwnCause ? reason(for: row, figure) : causes.reason(for: row),
      period: figure.period, namesDesign: namesDesign)
    // The ratio is that of the rounded figures, so that a reader can check it.
    guard row.isNormal, row.measured?.quantity.isRequest == true, row.measured?.isTail == false,
      let high = ParsedQuantity(own)?.value, let low = ParsedQuantity(other)?.value, low > 0,
      high >= 2 * low
    else { return claim }
    let factor = "\(PlainNumber.number(Int64(high / low * 1_000), per: 1_000)) times as long"
    claim.detailedClause = clause(factor, contrast: " (\(own) against \(other))")
    claim.clause = clause(factor, contrast: "")
    return claim
  }

  /// The longest downtime and the regions that have any, as in " (up to 20 s in a and b)".
  private var extentOfDowntime: String {
    let row = card.leadingDowntime
    guard let longest = card[row], longest.value != 0 else { return "" }
    let length = (longest.isUnrecovered ? "at least " : "up to ") + row.text(of: longest.value)
    let regions = card.regions(withDowntime: row).map(shortName)
    // Other seeds can strike other regions than the one that is counted.
    let areNamed = regions.count <= 3 && card[.regionsDown]?.value == Int64(regions.count)
    let figures = card.figuresByPlace(of: row).filter { $0.value != 0 && $0.region != nil }
    guard areNamed, Set(figures.map { row.text(of: $0.value) }).count > 1 else {
      return " (\(length)\(areNamed ? " in \(regions.listed)" : ""))"
    }
    let lengths = figures.sorted { $0.value ?? 0 > $1.value ?? 0 }.map { figure in
      let time = (figure.isUnrecovered ? "at least " : "") + row.text(of: figure.value)
      return "\(time) in \(shortName(figure.region ?? ""))"
    }
    return " (\(lengths.listed))"
  }

  /// Returns the claim about `figure`, which is the downtime of one region in `row`.
  func claim(aboutDowntime row: ScoreRow, inRegionOf figure: ScoreFigure) -> Claim {
    precondition(ScoreRow.downtimes.contains(row), "\(row) is not a downtime")
    let outages = card.callOutages.filter { $0.downtime.filter[.region] == figure.region }
    guard row == .callDowntime,
      let outage = outages.max(by: { $0.downtime.value ?? 0 < $1.downtime.value ?? 0 })
    else {
      return Claim(
        clause: clause(row, figure, scope(of: row, figure)),
        reason: reason(for: row, figure),
        namesDesign: subject(of: row, figure) != nil)
    }
    return Claim(
      clause: clause(about: outage, isLocal: true), reason: reason(for: outage)
    )
  }

  /// Returns the claim about one outage of users.
  func claim(about outage: CallOutage) -> Claim {
    Claim(clause: clause(about: outage), reason: reason(for: outage), link: link(to: outage))
  }

  private func reason(for row: ScoreRow, _ figure: ScoreFigure) -> Reason? {
    causes.diagnosis(for: row, figure).map { Reason($0, in: outcome) }
  }

  private func reason(_ breakdown: Breakdown?) -> Reason? {
    breakdown.map { Reason(Diagnosis($0), in: outcome) }
  }

  private func reason(for outage: CallOutage) -> Reason? {
    reason(causes.callDowntime(outage.downtime))
  }

  /// Returns whether the clause about `other` speaks of every region, and so of `outage` too.
  private func isCovered(_ outage: CallOutage, by other: CallOutage) -> Bool {
    place(of: other) == Self.everywhere && isAlike(outage, other)
      && hasSameUsers(outage, other) && region(of: outage) != region(of: other)
  }

  /// An outage that the clause about `main` covers gets only its cause, unless it is the longest.
  /// Any other outage that is already covered is stated for its own region alone.
  private func claim(
    about outage: CallOutage, after main: CallOutage, and earlier: ArraySlice<CallOutage>
  ) -> Claim {
    let reason = reason(for: outage)
    if isCovered(outage, by: main), outage != card.longestCallOutage {
      return Claim(clause: "in \(region(of: outage)), it is", reason: reason, link: " ")
    }
    let isLocal = ([main] + earlier).contains { isCovered(outage, by: $0) }
    return Claim(
      clause: clause(about: outage, isLocal: isLocal), reason: reason,
      link: isLocal ? ", " : link(to: outage))
  }

  /// Returns the words before the reason for `outage`. They name its region if the clause also
  /// covers an outage with another cause.
  private func link(to outage: CallOutage) -> String {
    let own = reason(for: outage)?.cause
    return card.callOutages.contains { isCovered($0, by: outage) && reason(for: $0)?.cause != own }
      ? "; in \(region(of: outage)), that is " : ", "
  }

  private func region(of outage: CallOutage) -> String {
    shortName(outage.downtime.filter[.region] ?? "")
  }

  /// Returns the words for an outage that has not ended. Its figure may include earlier outages.
  private func ending(of figure: ScoreFigure) -> String {
    let ending = ", with no recovery by the end of the run"
    let filter = Labels(figure.filter.pairs.filter { ![.load, .kind].contains($0.name) })
    guard let metric = figure.metric, let value = figure.value,
      let age = outcome.runs[figure.worstRun].number(
        .unrecovered, filter.with(kind: metric.rawValue)),
      age < value / 10 * 9
    else { return ending }
    let time = Quantity.duration.plainText(age)
    guard metric != .syncLag else {
      return " (a later change has waited \(time) when the run ends)"
    }
    return "\(ending) (the last outage has lasted \(time))"
  }

  private func clause(_ row: ScoreRow, _ figure: ScoreFigure, _ scope: Phrasing.Scope) -> String {
    var phrasing = Phrasing(
      figure, value: row.text(of: figure.value), region: figure.region.map(shortName), in: outcome)
    phrasing.scope = scope
    phrasing.scope.design = subject(of: row, figure)
    phrasing.scope.variesBySeed = !figure.isUnrecovered && row.range(of: figure) != nil
    if figure.outages.count > 1, let longest = figure.outages.map(\.length).max(),
      longest < figure.value ?? 0
    {
      phrasing.scope.longestOutage = row.text(of: longest)
    }
    let isOutageOrDelay = row.measured == nil && row.unit == .nanoseconds
    let opening = isOutageOrDelay ? causes.occasion(of: figure)?.opening(in: outcome) ?? "" : ""
    let ending =
      row == .dataLoss
      ? ", and two primaries remain at the end of the run"
      : ending(of: figure)
    return opening + row.declaration.clause(phrasing) + (figure.isUnrecovered ? ending : "")
  }

  /// Returns the design if the clause about `figure` has it as its subject. An outage of one among
  /// several clusters has that cluster instead.
  private func subject(of row: ScoreRow, _ figure: ScoreFigure) -> String? {
    guard row == .apiDowntime, figure.value != nil, !figure.isUnanswered else { return nil }
    return scope(of: row, figure).owner == nil ? design : nil
  }

  private func shortName(_ region: String) -> String { String(region.trimmingPrefix(provider)) }

  /// With `isLocal`, the clause speaks only of the outage's own region.
  private func clause(about outage: CallOutage, isLocal: Bool = false) -> String {
    var scope = Phrasing.Scope()
    let place = isLocal ? " in \(region(of: outage))" : place(of: outage)
    let users = load(of: outage)
    // Outages that are alike share their sentence. It has their highest share, as the table does.
    let covered = card.callOutages.filter {
      let isLocal = users.isEmpty && region(of: $0) == region(of: outage)
      return isAlike($0, outage) && (place == Self.everywhere || isLocal)
    }
    let share = (covered + [outage]).compactMap(\.share).max()
    scope.share = share.map(PlainNumber.share)
    // A share that is printed as 50% is no majority to the reader.
    scope.isMajority = share ?? 0 >= 505_000
    scope.place = users + place
    return clause(.callDowntime, outage.downtime, scope)
  }

  /// Returns whether two outages differ by less than a fifth in their length and in their share.
  private func isAlike(_ one: CallOutage, _ other: CallOutage) -> Bool {
    func areClose(_ first: Int64?, _ second: Int64?) -> Bool {
      let (a, b) = (first ?? 0, second ?? 0)
      return min(a, b) >= max(a, b) / 5 * 4
    }
    return areClose(one.downtime.value, other.downtime.value) && areClose(one.share, other.share)
      && one.downtime.isUnrecovered == other.downtime.isUnrecovered
  }

  private func hasSameUsers(_ one: CallOutage, _ other: CallOutage) -> Bool {
    let services = [one, other].map {
      outcome.configuration.load($0.downtime.filter[.load] ?? "").service
    }
    return services == [nil, nil] ? load(of: one) == load(of: other) : services[0] == services[1]
  }

  /// Returns the words for the load of `outage`; empty if all loads of its region fare alike.
  private func load(of outage: CallOutage) -> String {
    let own = outage.downtime.filter
    let isNamed = outcome.configuration.load(own[.load] ?? "").service != nil
    let cause = isNamed ? reason(for: outage)?.cause : nil
    let services = card.callOutages.filter {
      isNamed && region(of: $0) == region(of: outage) && isAlike($0, outage)
        && reason(for: $0)?.cause == cause
    }.compactMap { outcome.configuration.load($0.downtime.filter[.load] ?? "").service }.distinct
    if services.count > 4 { return " of \(services[0]) and \(services.count - 1) other services" }
    if !services.isEmpty { return " of \(services.listed)" }
    let all = outcome.runs[0].wholeRunRecords(.callDowntime).count {
      $0.labels[.region] == own[.region]
    }
    let alike = card.callOutages.count {
      $0.downtime.filter[.region] == own[.region] && isAlike($0, outage)
    }
    return alike >= all ? "" : own[.load].map { " of the load \($0)" } ?? ""
  }

  private func place(of outage: CallOutage) -> String {
    let all = outcome.labelValues(.region, of: .callDowntime)
    guard all.count > 1, let region = outage.downtime.filter[.region].map(shortName) else {
      return ""
    }
    let alike = card.callOutages.filter { isAlike($0, outage) && hasSameUsers($0, outage) }
    if alike.map(self.region).distinct.count == all.count { return Self.everywhere }
    guard let count = card[.regionsDown]?.value, count > 1, outage == card.mainCallOutage else {
      return " in \(region)"
    }
    return " in \(region), one of \(count) affected regions,"
  }

  private func scope(of row: ScoreRow, _ figure: ScoreFigure) -> Phrasing.Scope {
    var scope = Phrasing.Scope()
    switch row {
    case .podsMissingFor, .podsDown:
      scope.owner = figure.filter[.service]
      scope.isOnlyPod = scope.owner.map { outcome.configuration.service($0).replicas } == 1
      scope.share =
        card[.podsDown]?.filter[.service] == scope.owner
        ? card[.podsDown]?.value.map(PlainNumber.share) : nil
    case .apiDowntime where figure.metric == .apiDowntime:
      scope.owner = figure.filter[.cluster].map(name)
    case .apiDowntime
    where outcome.clusters.count > 1 && (!outcome.hasFederation || needsClusterName(figure)):
      let region = figure.isEverywhere ? nil : figure.region.map { " from \(shortName($0))" }
      scope.place = causes.cluster(of: figure).map {
        "\(region ?? "") in the cluster \(shortName($0))"
      }
    case .deployPartlyBlocked:
      let parts = causes.counts(of: .deployPartlyBlockedBy, like: figure).map(\.labels)
      // The cluster of a wave's part is the one that is waited for.
      let isOwn = !parts.contains { $0[.kind] == Blocker.earlierWave.rawValue }
      scope.owner = isOwn ? parts.common { $0[.cluster] }?.map(name) : nil
      if parts.contains(where: { $0[.kind] == Blocker.regionCutOff.rawValue }) {
        scope.owner = outcome.clusters.count == 1 ? "at least one region" : nil
      }
    case .lagAmongOthers: scope.place = " outside \(card.struckRegions.map(shortName).listed)"
    case _ where row.measured != nil:
      scope.owner = outcome.service(of: figure)
      let before = card.harmfulChanges(in: row).first { $0.figure == figure }?.before
      scope.contrast = before.map { " instead of \(row.text(of: $0.value))" }
    default: break
    }
    return scope
  }

  /// Returns whether the region of a federation's clients does not tell which cluster is down for
  /// them. That is so if they use several clusters, or if their lookups name another one.
  private func needsClusterName(_ figure: ScoreFigure) -> Bool {
    guard figure.metric == .kindDowntime else { return false }
    let records = [Metric.unserved, .kindDowntime].flatMap(outcome.wholeRunRecords)
    let own = records.filter { $0.labels.matches(figure.place) }
    return own.compactMap { $0.labels[.cluster] }.distinct.count > 1
  }

  private func name(ofCluster cluster: String) -> String {
    outcome.configuration.hub == cluster && outcome.system?.failover != .noHub
      ? "the hub" : "the cluster \(cluster)"
  }
}
