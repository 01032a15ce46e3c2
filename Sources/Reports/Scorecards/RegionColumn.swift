import FedsimResults

/// A column of the table by region. Its heading is a name that expectations accept.
package struct RegionColumn: Equatable, Sendable {
  package let metric: Metric
  package let statistic: Statistic
  /// The name of the metric in the heading.
  package let name: String
  /// What it measures; nil for the downtime.
  package let quantity: ScoreQuantity?

  /// Whether a cell is a total or a maximum of each seed, and not a percentile of all seeds.
  package var isTotal: Bool { statistic.partsPerMillion == nil }

  package var heading: String { statistic == .value ? name : "\(name) \(statistic.rawValue)" }

  /// Returns the columns for `outcomes` in the order in which they stand. If cells of the usual
  /// size exceed `width` characters, those of the highest ranks are left out.
  package static func all(of outcomes: [Outcome], in width: Int = .max) -> [RegionColumn] {
    let all = ranked(for: outcomes)
    var room = width
    let kept = all.sorted { $0.rank < $1.rank }.prefix { column, rank in
      room -= max(column.name.count, column.isTotal ? 9 : 6) + 2
      return room >= 0 || rank <= 1
    }
    return all.map(\.column).filter(kept.map(\.column).contains)
  }

  /// Returns all columns with their ranks. Neither depends on what the runs have measured.
  private static func ranked(for outcomes: [Outcome]) -> [(column: RegionColumn, rank: Int)] {
    var found: [(column: RegionColumn, rank: Int)] = []
    for quantity in ScoreQuantity.allCases where quantity != .staleReads {
      for metric in metrics(of: quantity, in: outcomes) {
        func column(_ statistic: Statistic) -> RegionColumn {
          let name = quantity == .lag ? "sync" : metric.entry.aliases[0]
          return RegionColumn(metric: metric, statistic: statistic, name: name, quantity: quantity)
        }
        if quantity == .lag {
          found += [(column(.p50), 3), (column(.max), 2)]
        } else if found.isEmpty {
          found += [(column(.p50), 1), (column(.p99), 5)]
        } else {
          // The median of a second kind of work says more than the p99 of the first.
          found.append((column(.p50), found.count == 2 ? 4 : 5 + found.count))
        }
      }
    }
    let hasRecoveryStep = outcomes.contains(where: \.hasRecoveryStep)
    let name = hasRecoveryStep ? Metric.regionDowntime.rawValue : Metric.downtimeName
    let downtime = RegionColumn(
      metric: .regionDowntime, statistic: .value, name: name, quantity: nil)
    return found + [(downtime, 0)]
  }

  /// Returns the metrics by which the scenarios measure `quantity`.
  private static func metrics(of quantity: ScoreQuantity, in outcomes: [Outcome]) -> [Metric] {
    var found: [Metric] = []
    for outcome in outcomes {
      let metric = quantity.source(isKubernetes: outcome.hasData(.nodesTotal))?.metric
      if let metric, outcome.isExpected(metric), !found.contains(metric) { found.append(metric) }
    }
    return found
  }
}
