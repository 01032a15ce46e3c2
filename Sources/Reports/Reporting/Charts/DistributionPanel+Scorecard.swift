import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimScorecards
import FedsimSimKernel
import FedsimStatistics

extension DistributionPanel {
  /// Creates the panel of the requests behind `row`, with a curve for each of the `columns`. It is
  /// about `period` and `region`, or else the worst ones. Fails if the latency is always zero.
  init?(
    of row: ScoreRow, in columns: [ScreenColumn], period: FaultPeriod? = nil, region: String? = nil
  ) {
    let all = columns.map { $0.card.figure(of: row, in: period, region: region) }
    // A design keeps its color where an earlier one has no such latency.
    let shown = columns.indices.filter { all[$0] != nil }
    let figures = all.compactMap(\.self)
    guard let worst = figures.reduce(nil, ScoreFigure.worse), let metric = worst.metric else {
      return nil
    }
    let outcomes = shown.map { columns[$0].outcome }
    let clients = Clients(of: row, figures, worst: worst, in: outcomes, region: region)
    let sharesPeriod = outcomes.allSatisfy { $0.periods.contains(where: worst.belongs) }
    let curves = zip(shown, figures).map { index, figure in
      let outcome = columns[index].outcome.limited(to: sharesPeriod ? worst.period : figure.period)
      let requests = outcome.distribution(
        of: figure.metric ?? metric, filter: clients.filter(for: figure), phase: figure.phase)
      return Curve(name: columns[index].name, pen: CurvePen(index), requests: requests)
    }
    guard curves.contains(where: { $0.requests.answered.max > 0 || $0.requests.unanswered > 0 })
    else { return nil }
    let words = PeriodWords(outcomes[0], sharesPeriod ? worst.period : nil)
    let time = outcomes[0].isDisturbed ? " \(words.label(of: row.measured?.period ?? .normal))" : ""
    let isDivided = region != nil || figures.contains { $0.region != nil }
    let scope = isDivided ? ", \(clients.name(of: figures, in: outcomes[0]))" : ""
    self.init(subject: metric.entry.title + time + scope, curves: curves)
  }
}

extension Scorecard {
  /// Returns the worst figure of `row` in `period` and `region`. Where they are nil, any counts.
  func figure(of row: ScoreRow, in period: FaultPeriod?, region: String?) -> ScoreFigure? {
    guard let region, let label = row.measured?.quantity.regionLabel else {
      return period == nil ? self[row] : figuresByPeriod(of: row).first { $0.belongs(to: period) }
    }
    let candidates = figuresByPlace(of: row).filter { figure in
      figure.filter[label] == region && figure.belongs(to: period ?? self[row]?.period)
    }
    return candidates.reduce(nil, ScoreFigure.worse)
  }
}

/// The clients whose requests a panel shows.
private enum Clients {
  case all
  /// Those of one region, which the label names.
  case region(LabelName, String)
  /// Those of each curve's own figure. A kubectl user with several clusters has a figure only for
  /// the slowest of them.
  case worstOfEach

  /// Chooses `region`, or else in a fault the region that is harmed most in any design.
  init(
    of row: ScoreRow, _ figures: [ScoreFigure], worst: ScoreFigure, in outcomes: [Outcome],
    region: String?
  ) {
    if figures.contains(where: { $0.filter[.cluster] != nil }) {
      self = .worstOfEach
    } else if let region {
      self = .region(row.measured?.quantity.regionLabel ?? .region, region)
    } else if row.isOfDisturbedPeriod, let region = worst.filter[.region], worst.region != nil,
      !worst.isEverywhere
    {
      let isShared = zip(outcomes, figures).allSatisfy { outcome, figure in
        figure.metric.map { outcome.labelValues(.region, ofRequests: $0).contains(region) } ?? false
      }
      self = isShared ? .region(.region, region) : .worstOfEach
    } else {
      self = .all
    }
  }

  func filter(for figure: ScoreFigure) -> Labels {
    let operation = Labels(figure.filter.pairs.filter { $0.name == .operation })
    return switch self {
    case .all: operation
    case .region(let label, let region): operation.adding(label, region)
    case .worstOfEach: figure.filter
    }
  }

  func name(of figures: [ScoreFigure], in outcome: Outcome) -> String {
    switch self {
    case .all: "all regions"
    case .region(let label, let region):
      (label == .to ? "to " : "") + outcome.withoutProvider(region)
    case .worstOfEach:
      (figures.common { $0.filter[.region] } ?? nil).map(outcome.withoutProvider) ?? "worst region"
    }
  }
}
