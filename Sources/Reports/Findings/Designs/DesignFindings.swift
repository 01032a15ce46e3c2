import FedsimResults
import FedsimScorecards
import FedsimSimKernel

/// Chooses the findings about one design from its scorecard and its causes.
package struct DesignFindings {
  /// The most findings of a row after its first.
  private static let maxFurther: Int = 2

  package let causes: MeasuredCauses

  package init(_ causes: MeasuredCauses) { self.causes = causes }

  private var card: Scorecard { causes.card }
  private var outcome: Outcome { causes.outcome }
  private var users: UserOutages { UserOutages(causes: causes) }

  /// Returns whether the finding of another row has the figure of `row` too.
  package func isPartOfAnother(_ row: ScoreRow) -> Bool {
    switch row {
    case .callsFailedInOutage: card.showsHarm(.callDowntime)
    case .podsDown:
      card.showsHarm(.podsMissingFor)
        && card[row]?.filter[.service] == card[.podsMissingFor]?.filter[.service]
    default: card.isCoveredByLongestDelay(row)
    }
  }

  /// Returns the finding about the figure of `row`, and then those about outages that the figure
  /// does not show: the longest, and those of other users or services that have another cause.
  package func all(in row: ScoreRow) -> [RowFinding] {
    var first = stated(row)
    first.diagnosis = causes.diagnosis(for: row)
    first.period = card.stated(row)?.period
    if row.measured?.period == .normal, outcome.isDisturbed {
      first.occasion = Occasion(.normal, of: nil)
    }
    var others: [(finding: RowFinding, isNeeded: Bool)] = []
    if row == .callDowntime, let main = card.mainCallOutage {
      others = users.findings(besides: main)
    } else if row == .podsMissingFor {
      let open = Scorecard.missingPods(in: outcome).filter { $0.isUnrecovered && $0 != card[row] }
      others = open.map { figure in
        var found = finding(row, figure)
        found.diagnosis = causes.missingPods(figure).map(Diagnosis.init)
        return (found, false)
      }
    }
    others += causes.harmsInOtherPeriods(row).map { figure in
      var found = finding(row, figure)
      (found.diagnosis, found.period) = (causes.diagnosis(for: row, figure), figure.period)
      return (found, true)
    }
    var known = [first.cause]
    let new = others.filter { finding, isNeeded in
      defer { known.append(finding.cause) }
      return isNeeded || finding.diagnosis != nil && !known.contains(finding.cause)
    }
    return [first] + new.prefix(Self.maxFurther).map(\.finding)
  }

  /// Returns the figure of `row` with its place. The row must have a figure.
  package func stated(_ row: ScoreRow) -> RowFinding {
    if row == .callDowntime, let outage = card.mainCallOutage { return finding(about: outage) }
    guard let figure = card.stated(row) else { preconditionFailure("\(row) has no figure") }
    return finding(row, figure)
  }

  /// Returns the finding about one outage of users.
  package func finding(about outage: CallOutage) -> RowFinding { users.finding(about: outage) }

  /// Returns the finding that sets a `figure` of a derived row against the same clients' figure in
  /// a better design.
  package func finding(_ row: ScoreRow, _ figure: ScoreFigure, against best: ScoreFigure)
    -> RowFinding
  {
    precondition(row.measured != nil, "\(row) has no figures by place")
    let isInOtherRegion = figure.filter[.region] != card.stated(row)?.filter[.region]
    let hasOwnCause =
      figure.filter[.load] != nil || isInOtherRegion || figure.period != card.stated(row)?.period
    var found = finding(row, figure)
    (found.rival, found.period) = (best, figure.period)
    found.occasion = row.isNormal && outcome.isDisturbed ? Occasion(.normal, of: nil) : nil
    found.diagnosis = hasOwnCause ? causes.diagnosis(for: row, figure) : causes.diagnosis(for: row)
    return found
  }

  /// Returns the finding about `figure`, which is the downtime of one region in `row`.
  package func finding(aboutDowntime row: ScoreRow, inRegionOf figure: ScoreFigure) -> RowFinding {
    precondition(ScoreRow.downtimes.contains(row), "\(row) is not a downtime")
    let outages = card.callOutages.filter { $0.downtime.filter[.region] == figure.region }
    let longest = outages.max { $0.downtime.value ?? 0 < $1.downtime.value ?? 0 }
    if row == .callDowntime, let longest { return users.finding(about: longest, isLocal: true) }
    var found = finding(row, figure)
    found.diagnosis = causes.diagnosis(for: row, figure)
    return found
  }

  /// Returns `figure` with its place, but without its cause.
  private func finding(_ row: ScoreRow, _ figure: ScoreFigure) -> RowFinding {
    var found = causes.bareFinding(row, figure)
    found.place = place(of: figure, in: row)
    let isOfPods = row == .podsMissingFor || row == .podsDown
    if isOfPods, card[.podsDown]?.filter[.service] == figure.filter[.service] {
      found.share = card[.podsDown]?.value
    }
    found.usual = card.harmfulChanges(in: row).first { $0.figure == figure }?.before
    return found
  }

  private func place(of figure: ScoreFigure, in row: ScoreRow) -> RowFinding.Place {
    switch row {
    case .podsMissingFor, .podsDown:
      guard let name = figure.filter[.service] else { return .ofFigure }
      return .service(name, hasOnePod: outcome.configuration.service(name).replicas == 1)
    case .apiDowntime where figure.metric == .apiDowntime:
      return place(ofCluster: figure.filter[.cluster])
    case .apiDowntime
    where outcome.clusters.count > 1 && (!outcome.hasFederation || needsClusterName(figure)):
      return causes.cluster(of: figure).map { .clients(ofCluster: $0) } ?? .ofFigure
    case .deployPartlyBlocked:
      let parts = causes.counts(of: .deployPartlyBlockedBy, like: figure).map(\.labels)
      func has(_ blocker: Blocker) -> Bool { parts.contains { $0[.kind] == blocker.rawValue } }
      if has(.regionCutOff) { return outcome.clusters.count == 1 ? .someRegion : .ofFigure }
      // The cluster of a wave's part is the one that is waited for.
      return has(.earlierWave) ? .ofFigure : place(ofCluster: parts.common { $0[.cluster] } ?? nil)
    case .lagAmongOthers: return .outside(regions: card.struckRegions)
    case _ where row.measured != nil:
      return outcome.service(of: figure).map { .service($0, hasOnePod: false) } ?? .ofFigure
    default: return .ofFigure
    }
  }

  private func place(ofCluster name: String?) -> RowFinding.Place {
    guard let name else { return .ofFigure }
    return .cluster(outcome.role(ofCluster: name) == .hub ? .hub : .member(name))
  }

  /// Returns whether the region of a federation's clients does not tell which cluster is down for
  /// them. That is so if they use several clusters, or if their lookups name another one.
  private func needsClusterName(_ figure: ScoreFigure) -> Bool {
    guard figure.metric == .kindDowntime else { return false }
    let records = [Metric.unserved, .kindDowntime].flatMap(outcome.wholeRunRecords)
    let own = records.filter { $0.labels.matches(figure.place) }
    return own.compactMap { $0.labels[.cluster] }.distinct.count > 1
  }
}

extension MeasuredCauses {
  /// Returns `figure` with its time, but without its place and its cause.
  func bareFinding(_ row: ScoreRow, _ figure: ScoreFigure) -> RowFinding {
    var found = RowFinding(row: row, figure: figure)
    guard let value = figure.value else { return found }
    if row.measured == nil, row.unit == .nanoseconds { found.occasion = occasion(of: figure) }
    guard figure.isUnrecovered, let metric = figure.metric else { return found }
    let filter = Labels(figure.filter.pairs.filter { ![.load, .kind].contains($0.name) })
    let age = outcome.runs[figure.worstRun].number(.unrecovered, filter.with(kind: metric.rawValue))
    found.lastOutage = age.flatMap { $0 < value / 10 * 9 ? $0 : nil }
    return found
  }

  /// Whether etcd's clients have a downtime, but most of their failed requests lie outside it.
  package var failsBesideDowntime: Bool {
    card.showsHarm(.apiDowntime) && card[.apiDowntime]?.metric == .kindDowntime
      && !isOutageOfKeepalives && !areFailuresDueToOutage
  }
}
