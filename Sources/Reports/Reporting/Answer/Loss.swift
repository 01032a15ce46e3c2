import Results
import Statistics

/// What followed the faults in some regions of one federation. Figures are medians over the runs.
struct Loss {
  let outcome: Outcome
  let regions: [String]

  init(_ outcome: Outcome, in isMeant: (String) -> Bool = { _ in true }) {
    self.outcome = outcome
    regions = outcome.labelValues(.region, of: .aftermath).filter(isMeant)
  }

  func time(until stage: FailoverStage) -> Int64? { median(stage.rawValue, .p50) }
  func shortest(_ harm: Harm) -> Int64? { median(harm.rawValue, .min) }
  /// Nil for what most runs do not have.
  func longest(_ harm: Harm) -> Int64? { count(harm) > 0 ? median(harm.rawValue, .max) : nil }
  func count(_ kind: some RawRepresentable<String>) -> Int64 { median(kind.rawValue, .count) ?? 0 }

  private func median(_ kind: String, _ statistic: Statistic) -> Int64? {
    let values = outcome.runs.compactMap { run in
      regions.reduce(into: Histogram()) { all, region in
        let labels = Labels([.init(.region, region), .init(.kind, kind)])
        all.merge(run.histogram(.aftermath, filter: labels) ?? Histogram())
      }.value(of: statistic)
    }
    return Interval(of: values)?.median
  }
}
