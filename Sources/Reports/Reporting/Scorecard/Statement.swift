import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimText

/// Words the findings about one design, each with its scope: the share of the calls or pods, and
/// the region, cluster or service.
struct Statement {
  /// A clause about one figure or outage, and its cause.
  struct Claim {
    var clause: String
    var reason: Reason?
    /// The words between the two, which can limit the reason to one region.
    var link: String = ", "
    /// The clause with the two figures behind its ratio; nil if it has no ratio.
    var detailedClause: String?
    /// A clause on the other regions, which follows the reason; nil if there is none.
    var elsewhere: String?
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

  private var card: Scorecard { causes.card }
  private var outcome: Outcome { causes.outcome }

  /// Returns the claim for each finding about `row`.
  func claims(about row: ScoreRow) -> [Claim] { DesignFindings(causes).all(in: row).map(claim) }

  func claim(for finding: RowFinding) -> Claim {
    var claim = Claim(
      clause: "", reason: finding.diagnosis.map { Reason($0, in: outcome) }, period: finding.period)
    if finding.blamesTripOfOneRegion {
      claim.link = "; in \(shortName(finding.figure.region ?? "")), that is "
    }
    if let rival = finding.rival {
      addContrast(of: finding, with: rival, to: &claim)
      return claim
    }
    let region = shortName(finding.figure.filter[.region] ?? "")
    switch finding.extent {
    case .figureAndCause: claim.clause = clause(for: finding)
    case .localCause:
      (claim.clause, claim.link) = (clause(for: finding), "; in \(region), that is ")
    case .onlyCause: (claim.clause, claim.link) = ("in \(region), it is", " ")
    }
    if finding.row == .regionsDown { claim.clause += extentOfDowntime }
    if design == nil { claim.elsewhere = downtimeElsewhere(than: finding) }
    claim.namesDesign = subject(of: finding) != nil
    return claim
  }

  /// Returns the clause that states the figure of `finding`.
  func clause(for finding: RowFinding) -> String {
    let (row, figure) = (finding.row, finding.figure)
    let opening = finding.occasion?.opening(in: outcome) ?? ""
    if figure.isUnanswered {
      let place = figure.region.map {
        figure.isEverywhere ? " in every region" : " in \(shortName($0))"
      }
      return opening
        + "the \(row.subject) is unbounded\(place ?? ""), because most requests get no answer"
    }
    guard figure.value != nil else {
      return row == .dataLoss
        ? "the data loss is unknown, because no replica has replaced the lost primary"
        : "a rollout does not finish"
    }
    var phrasing = phrasing(of: finding, value: row.text(of: figure.value))
    phrasing.scope.design = subject(of: finding)
    phrasing.scope.variesBySeed = !figure.isUnrecovered && row.range(of: figure) != nil
    if figure.outages.count > 1, let longest = figure.outages.map(\.length).max(),
      longest < figure.value ?? 0
    {
      phrasing.scope.longestOutage = row.text(of: longest)
    }
    return opening + row.declaration.clause(phrasing) + ending(of: finding)
  }

  /// Gives `claim` the clauses that set its figure against that of a better design. A usual latency
  /// that is several times as long is given as that multiple.
  private func addContrast(of finding: RowFinding, with best: ScoreFigure, to claim: inout Claim) {
    let row = finding.row
    let (own, other) = (row.text(of: finding.figure.value), row.text(of: best.value))
    // The clause on a share goes on after its figure, and has no room for the design there.
    claim.namesDesign = design != nil && row.unit == .nanoseconds
    let owner = claim.namesDesign ? " in \(design ?? "")" : ""
    func clause(_ value: String, contrast: String) -> String {
      var phrasing = phrasing(of: finding, value: value)
      phrasing.scope.contrast = owner + contrast
      return (finding.occasion?.opening(in: outcome) ?? "") + row.declaration.clause(phrasing)
    }
    let qualifier = finding.figure.isUnrecovered ? "at least " : ""
    claim.clause = clause(qualifier + own, contrast: " (against \(other))")
    // The ratio is that of the rounded figures, so that a reader can check it.
    guard row.isNormal, row.measured?.quantity.isRequest == true, row.measured?.isTail == false,
      let high = ParsedQuantity(own)?.value, let low = ParsedQuantity(other)?.value, low > 0,
      high >= 2 * low
    else { return }
    let factor = "\(PlainNumber.number(Int64(high / low * 1_000), per: 1_000)) times as long"
    claim.detailedClause = clause(factor, contrast: " (\(own) against \(other))")
    claim.clause = clause(factor, contrast: "")
  }

  /// Returns a clause on the other regions' clients if `finding` is the downtime of one region of
  /// the only etcd cluster; nil otherwise.
  private func downtimeElsewhere(than finding: RowFinding) -> String? {
    guard finding.row == .apiDowntime, finding.figure.metric == .kindDowntime,
      outcome.clusters.count == 1, card.periods.count == 1, card[.callDowntime] == nil,
      !finding.figure.isEverywhere, let region = finding.figure.region
    else { return nil }
    let others = card.figuresByPlace(of: .apiDowntime).filter { $0.region != region }
    // Clients that are lost with their region have no downtime either.
    let lost = outcome.faults.map(\.lostRegion)
    guard let longest = others.compactMap(\.value).max(),
      !others.contains(where: { $0.isUnrecovered || lost.contains($0.region) })
    else { return nil }
    let names = others.compactMap(\.region).map(shortName)
    let place = names.count > 2 ? "the other regions" : names.listed
    return longest == 0
      ? "clients in \(place) have no downtime"
      : "clients in \(place) are down for at most \(finding.row.text(of: longest))"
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

  /// Returns the words for an outage that has not ended; empty for any other figure.
  private func ending(of finding: RowFinding) -> String {
    guard finding.figure.isUnrecovered else { return "" }
    guard finding.row != .dataLoss else {
      return ", and two primaries remain at the end of the run"
    }
    let ending = ", with no recovery by the end of the run"
    guard let time = finding.lastOutage.map(Quantity.duration.plainText) else { return ending }
    guard finding.figure.metric != .syncLag else {
      return " (a later change has waited \(time) when the run ends)"
    }
    return "\(ending) (the last outage has lasted \(time))"
  }

  /// Returns the design if the clause for `finding` has it as its subject. An outage of one among
  /// several clusters has that cluster instead.
  private func subject(of finding: RowFinding) -> String? {
    guard finding.row == .apiDowntime, finding.figure.value != nil else { return nil }
    if case .cluster = finding.place { return nil }
    return design
  }

  private func shortName(_ region: String) -> String { String(region.trimmingPrefix(provider)) }

  /// Returns the parts from which the row of `finding` builds its clause.
  private func phrasing(of finding: RowFinding, value: String) -> Phrasing {
    let figure = finding.figure
    var scope = Phrasing.Scope()
    scope.share = finding.share.map(PlainNumber.share)
    // A share that is printed as 50% is no majority to the reader.
    scope.isMajority = finding.share ?? 0 >= 505_000
    scope.contrast = finding.usual.map { " instead of \(finding.row.text(of: $0.value))" }
    switch finding.place {
    case .ofFigure: break
    case .service(let name, let hasOnePod): (scope.owner, scope.isOnlyPod) = (name, hasOnePod)
    case .cluster(let role): scope.owner = role.noun
    case .someRegion: scope.owner = "at least one region"
    case .clients(let cluster):
      let region = figure.isEverywhere ? nil : figure.region.map { " from \(shortName($0))" }
      scope.place = "\(region ?? "") in the cluster \(shortName(cluster))"
    case .outside(let regions): scope.place = " outside \(regions.map(shortName).listed)"
    case .users(let users, let regions): scope.place = words(for: users) + words(for: regions)
    }
    var phrasing = Phrasing(figure, value: value, region: figure.region.map(shortName), in: outcome)
    phrasing.scope = scope
    return phrasing
  }

  private func words(for users: RowFinding.Users) -> String {
    switch users {
    case .all: ""
    case .services(let names) where names.count > 4:
      " of \(names[0]) and \(names.count - 1) other services"
    case .services(let names): " of \(names.listed)"
    case .load(let name): " of the load \(name)"
    }
  }

  private func words(for regions: RowFinding.Regions) -> String {
    switch regions {
    case .only: ""
    case .all: " in every region"
    case .one(let name): " in \(shortName(name))"
    case .oneOfSeveral(let name, let count):
      " in \(shortName(name)), one of \(count) affected regions,"
    }
  }
}
