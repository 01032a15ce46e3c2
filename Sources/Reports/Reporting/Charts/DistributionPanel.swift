import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimStatistics
import FedsimText

/// The distributions that one plot compares, with the words that say whose latency they are.
struct DistributionPanel {
  struct Curve {
    /// The name of a design, region or other part; empty for the only curve.
    let name: String
    let pen: CurvePen
    let requests: LatencyDistribution
  }

  /// The latency, its clients and perhaps its period, such as "write latency from eu-west-1".
  let subject: String
  /// Whether the panel covers the whole of a run that has faults.
  var includesFaults: Bool = false
  let curves: [Curve]

  /// Returns the panels of `metric` in the whole run, split by `label`. Their requests must have
  /// the labels of `filter`.
  static func all(
    of metric: Metric, in outcomes: [Outcome], by label: LabelName?, filter: Labels = .none
  ) -> [DistributionPanel] {
    ChartPanel.panels(of: outcomes, metric, by: label).map { panel in
      let curves = panel.sources.map { source in
        let clients = Labels(source.filter.pairs + filter.pairs)
        let requests = source.outcome.distribution(of: metric, filter: clients)
        return Curve(name: source.name, pen: source.pen, requests: requests)
      }
      return DistributionPanel(
        subject: metric.entry.title + panel.titleSuffix,
        includesFaults: outcomes.contains(where: \.isDisturbed),
        curves: curves.filter { $0.requests.count > 0 })
    }.filter { !$0.curves.isEmpty }
  }
}

extension [DistributionPanel] {
  var distributions: [LatencyDistribution] { flatMap(\.curves).map(\.requests) }

  /// Returns the axis that all panels share. It covers the answered requests of each curve between
  /// the two `ranks`, which are in parts per million.
  func axis(covering ranks: ClosedRange<Int64>) -> LogAxis {
    let ends = distributions.map(\.answered).filter { $0.count > 0 }.flatMap {
      $0.quantiles(partsPerMillion: [ranks.lowerBound, ranks.upperBound])
    }
    return LogAxis(covering: ends.isEmpty ? [1_000_000, 1_000_000_000] : ends)
  }
}

extension LatencyDistribution {
  /// The share of the requests that got no answer, such as "66%"; "none" if all were answered.
  var unansweredText: String {
    // A single request among many must not be rounded to none or to all.
    let share = partsPerMillion(unanswered, of: Swift.max(count, 1))
    let highest: Int64 = answered.count > 0 ? 999_999 : 1_000_000
    let bounded = Swift.min(Swift.max(share, 1), highest)
    guard bounded < 990_000 || bounded > 999_000 else {
      return NumberText.trimmed(NumberText.fixed(bounded, per: 10_000, decimals: 1)) + "%"
    }
    return unanswered == 0 ? "none" : PlainNumber.share(bounded)
  }

  /// A label such as "66% get no answer"; empty if all requests were answered.
  var failureLabel: String { unanswered == 0 ? "" : "\(unansweredText) get no answer" }

  /// The median and the p99 of all requests as text; nil where that request got no answer.
  var medianAndTail: [String?] {
    quantiles(partsPerMillion: [500_000, 990_000]).map { $0.map(Quantity.duration.plainText) }
  }

  /// Returns the share of all requests that is answered in each of `count` equal parts of `axis`.
  func shares(on axis: LogAxis, binCount count: Int) -> [Double] {
    var bins = [Double](repeating: 0, count: count)
    for (value, samples) in answered.nonZero {
      let bin = Swift.min(count - 1, Int(axis.position(value) * Double(count)))
      bins[bin] += Double(samples) / Double(self.count)
    }
    return bins
  }

  /// Returns the share of all requests that is answered by the end of each of those parts.
  func cumulativeShares(on axis: LogAxis, binCount count: Int) -> [Double] {
    var sum = 0.0
    return shares(on: axis, binCount: count).map { share in
      sum = Swift.min(answeredShare, sum + share)
      return sum
    }
  }
}
