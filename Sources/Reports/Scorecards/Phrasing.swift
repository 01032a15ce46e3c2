import FedsimResults

/// The parts from which a row builds its clause about one figure.
package struct Phrasing: Sendable {
  /// Whom a figure concerns, as far as it does not say so itself.
  package struct Scope: Sendable {
    /// The share of the calls or pods that are affected; nil if it is not known.
    package var share: String?
    /// Whether that is more than half of them.
    package var isMajority: Bool = false
    /// The words that replace those for the figure's region, with a leading space.
    package var place: String?
    /// The service, or a noun phrase for the cluster; nil if there is only one.
    package var owner: String?
    /// The words that set another figure beside this one, such as " instead of 17 ms".
    package var contrast: String?
    /// The name of the design, if the clause is to have it as its subject.
    package var design: String?
    /// The longest of several outages, with its unit; nil for a single one.
    package var longestOutage: String?
    /// Whether other seeds have a lower figure.
    package var variesBySeed: Bool = false
    /// Whether that service has one replica.
    package var isOnlyPod: Bool = false

    package init() {}
  }

  package var scope: Scope = Scope()
  let figure: ScoreFigure
  /// The figure with its unit.
  let value: String
  let periods: PeriodWords
  let isFederation: Bool
  /// The noun for the requests of a downtime.
  let request: String
  /// The figure's region as in " in us-east-1", " in the worst region, us-east-1" and " sent from
  /// us-east-1". All are empty for a figure without regions.
  private(set) var place: String = ""
  private(set) var worstPlace: String = ""
  private(set) var origin: String = ""

  /// `region` is the name under which to mention the figure's region.
  package init(_ figure: ScoreFigure, value: String, region: String?, in outcome: Outcome) {
    (self.figure, self.value, request) = (figure, value, figure.failingRequest(in: outcome))
    (periods, isFederation) = (PeriodWords(outcome, figure.period), outcome.hasFederation)
    // A sentence goes on with the cause, which is that of the worst region.
    if figure.isEverywhere, !figure.isLagWithSeveralCauses(in: outcome) {
      // The region that makes a change does not wait for it.
      let everywhere = figure.metric == .syncLag ? " in every receiving region" : " in every region"
      (place, worstPlace, origin) = (everywhere, everywhere, " from each region")
    } else if let region {
      (place, worstPlace, origin) = (
        " in \(region)", " in the worst region, \(region)", " sent from \(region)"
      )
    }
    if let source = figure.filter[.from], let target = region, !figure.isEverywhere {
      let prefix = figure.region.map { $0.dropLast(target.count) } ?? ""
      place = " from \(source.trimmingPrefix(prefix)) to \(target)"
    }
    guard let cluster = figure.filter[.cluster], !outcome.hasData(.nodesTotal) else { return }
    // If each region has its own cluster, a figure of all regions is not that of one cluster.
    if figure.isEverywhere, outcome.hasClientsInOneRegion(cluster: cluster) { return }
    if figure.metric == .operationsFailed { origin += " to the cluster \(cluster)" }
    (place, worstPlace) = (
      "\(place) in the cluster \(cluster)", "\(worstPlace) in the cluster \(cluster)"
    )
  }

  /// The noun for the writes that the figure measures.
  var write: String { figure.metric == .apiWrite ? "API write" : "write" }

  /// The noun for the requests of a share of failures.
  var failingRequests: String { (figure.failingKind?.noun ?? "API request") + "s" }

  /// A share, which is an upper end if it differs between seeds.
  var share: String { scope.variesBySeed ? "up to \(value)" : value }

  /// The length of a downtime, or that of the longest of several outages or seeds.
  var length: String {
    scope.longestOutage != nil || scope.variesBySeed
      ? "up to \(scope.longestOutage ?? value)" : value
  }

  /// Returns the number and the total of several outages, and a `clause` that holds for that total,
  /// in parentheses.
  func outages(inWhich clause: String? = nil) -> String {
    let seed = scope.variesBySeed ? " in the worst seed" : ""
    let total = scope.longestOutage.map { _ in
      "\(figure.outages.count) outages\(seed), \(value) in all"
    }
    let notes = [total, clause].compactMap(\.self)
    return notes.isEmpty ? "" : " (\(notes.joined(separator: ", in which ")))"
  }

  /// The pods that a figure counts. Without Kubernetes, they are only the endpoints of services.
  var pods: String {
    let all = figure.metric == .aftermath ? "the pods behind the services" : "the pods"
    return scope.owner.map { "the pods of \($0)" } ?? all
  }

  /// Returns the figure followed by the singular or the plural.
  func counted(_ singular: String, _ plural: String) -> String {
    "\(value) \(figure.value == 1 ? singular : plural)"
  }
}

extension Outcome {
  /// Returns whether all clients of `cluster` are in the same region.
  fileprivate func hasClientsInOneRegion(cluster: String) -> Bool {
    let clients = wholeRunRecords(.outage).filter { $0.labels[.cluster] == cluster }
    return Set(clients.map { $0.labels[.region] }).count == 1
  }
}
