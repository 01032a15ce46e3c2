import FedsimResults

extension ScoreRow {
  /// The weight of each row, by which its figure becomes the number of seconds of a complete outage
  /// for users that would be about as bad. The figure counts in seconds, in dollars, as a fraction,
  /// or by the binary digits of a count. Rows of equal severity keep this order.
  ///
  /// The weights are a judgment. They decide only the order in which reports and advice take up the
  /// rows, and which differences are too small to mention.
  static let weights: [(row: ScoreRow, weight: Double)] =
    declaredWeights + derivedWeights(isTail: false) + derivedWeights(isTail: true)
    + [(.cost, 0.001), (.headroom, 0.01), (.traffic, 0)]

  private static let declaredWeights: [(row: ScoreRow, weight: Double)] = [
    (.callDowntime, 1), (.dataLoss, 2), (.callsFailedInOutage, 0), (.callsFailed, 1),
    (.lostWrites, 10), (.lostUpdates, 10), (.apiDowntime, 0.1), (.leasesLost, 0.5),
    (.podsMissingFor, 0.01), (.deployBlocked, 0.09), (.requestsFailedInFault, 0.1),
    (.requestsFailed, 0.1), (.requestsPending, 10), (.stepsFailed, 5), (.badVersion, 50),
    (.healthyNotReady, 0.3), (.healthyEvicted, 0.3), (.podsDown, 1), (.deployPartlyBlocked, 0.03),
    (.nodesUnmanaged, 0.05), (.rolloutInFault, 0.005), (.rollout, 0.005), (.catchUp, 0.0002),
    (.doubleRun, 0.002), (.lagLongest, 0.002), (.lagAmongOthers, 0.002), (.watchLongest, 0.001),
    (.drift, 0.001), (.regionsNotRecovered, 4), (.regionsDown, 1), (.dataLossWindow, 0.001),
    (.changesNotCopied, 2), (.emptyLookups, 1), (.leaseBlocks, 0.01),
  ]

  private static func derivedWeights(isTail: Bool) -> [(row: ScoreRow, weight: Double)] {
    derivedRows.compactMap { row in
      row.measured.flatMap { $0.isTail == isTail ? (row, $0.weight) : nil }
    }
  }
}

extension Scorecard {
  /// The seconds for which a harm counts at least if it has not ended.
  private static let unendedSeconds: Double = 3_600
  /// The least severity of lost data, which no recovery brings back.
  private static let leastForLostData: Double = 10

  /// The rows that have a weight, in the order that decides among equally severe ones.
  package static let rankedRows: [ScoreRow] = ScoreRow.weights.map(\.row)

  /// The rows in which users or operators were harmed, the most severe first.
  package var harms: [ScoreRow] {
    Self.ordered(Self.rankedRows.filter(showsHarm), by: severity)
  }

  /// Returns whether `row` shows a harm of its own that had not ended with the run.
  package func isUnended(_ row: ScoreRow) -> Bool {
    let repeatsLongestDelay = row.measured != nil && isCoveredByLongestDelay(row)
    return showsHarm(row) && stated(row)?.bound == nil && !repeatsLongestDelay
  }

  /// Returns `rows` with the highest `severity` first. Equal ones keep their order.
  package static func ordered(_ rows: [ScoreRow], by severity: (ScoreRow) -> Double) -> [ScoreRow] {
    let sizes = rows.map(severity)
    return rows.indices.sorted { (sizes[$1], $0) < (sizes[$0], $1) }.map { rows[$0] }
  }

  /// Returns the weighted figure of `row`; see `ScoreRow.weights`. A second figure of a failure is
  /// never more severe than its main one.
  package func severity(of row: ScoreRow) -> Double {
    guard let figure = stated(row), figure.value != 0, !figure.isUnanswered,
      let weight = ScoreRow.weights.first(where: { $0.row == row })?.weight
    else { return 0 }
    let size = weight * Self.extent(of: figure, in: row.unit)
    let own: Double =
      switch row {
      case .callDowntime: callOutages.map(\.severity).max() ?? size
      case .callsFailed: size * Double(duration) / 1e9
      case .podsMissingFor:
        size * (self[.podsDown].map { Self.extent(of: $0, in: .partsPerMillion) } ?? 1)
      case _ where row.isOfDisturbedPeriod: size * importance(ofSlow: figure, in: row)
      // Without Kubernetes, the clients of etcd are the users.
      case .apiDowntime where figure.metric != .apiDowntime: size / weight
      case .requestsFailed, .requestsFailedInFault:
        Double(self[.requestsFailed]?.value ?? 0) / 1e6 * Double(duration) / 1e9
          * (figure.metric == .apiFailed ? weight : 1)
      case .rolloutInFault where lacksOnlyLostClusters: size / 100
      case .dataLoss: figure.value == nil ? Self.leastForLostData : max(size, Self.leastForLostData)
      default: size
      }
    return graverRow(than: row).map { min(own, severity(of: $0)) } ?? own
  }

  /// Returns the harm that comes before that of `row`, because that is only a part or a cause of
  /// it.
  private func graverRow(than row: ScoreRow) -> ScoreRow? {
    let areUsersDown = mainCallOutage?.share ?? 0 > 500_000
    let candidates: [ScoreRow?] =
      switch row {
      case .podsMissingFor: [areUsersDown ? .callDowntime : nil]
      case _ where row.measured?.quantity == .staleReads: [.lagLongest, .lagAmongOthers]
      default: [row.declaration.main]
      }
    return candidates.compactMap(\.self).first(where: showsHarm)
  }

  /// Returns the factor by which slow requests count. Their median counts for every ten seconds of
  /// a fault, up to a minute. The requests of kubectl count a tenth, as its downtime does.
  private func importance(ofSlow figure: ScoreFigure, in row: ScoreRow) -> Double {
    guard let measured = row.measured, measured.quantity.isRequest else { return 1 }
    let isLasting = measured.period == .fault && !measured.isTail
    let length =
      isLasting ? min(max(Double(figure.period?.length ?? faultDuration) / 10e9, 1), 6) : 1
    return figure.metric == .apiWrite || figure.metric == .apiRead ? length / 10 : length
  }

  /// Whether a rollout is unfinished although every cluster that remains can deploy.
  private var lacksOnlyLostClusters: Bool {
    hasUnfinishedRollout && !lostClusters.isEmpty && self[.badVersion] == nil
      && ![.deployBlocked, .deployPartlyBlocked].contains(where: isUnended)
  }

  static func extent(of figure: ScoreFigure, in unit: ScoreRow.Unit) -> Double {
    guard let value = figure.value else { return unit == .nanoseconds ? unendedSeconds : 1 }
    return switch unit {
    case .nanoseconds:
      max(Double(value &- figure.excused) / 1e9, figure.isUnrecovered ? unendedSeconds : 0)
    case .partsPerMillion, .microdollars, .bytesPerSecond: Double(value) / 1e6
    case .count: Double(Int64.bitWidth - value.leadingZeroBitCount)
    }
  }
}
