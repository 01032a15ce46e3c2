import FedsimResults
import FedsimScorecards

extension Assessment {
  /// The scorecard of the layout. Each row of failures is that of its worst outage, and the rows
  /// that a requirement limits have the numbers by which it was judged.
  package var scorecard: Scorecard {
    var card = Scorecard(impacts[0].outcome)
    for impact in impacts.dropFirst() { card.addFailures(of: Scorecard(impact.outcome)) }
    let read: ScoreRow = card[.readMedian] == nil ? .serializableReadMedian : .readMedian
    let judged: [(ScoreRow, Int64?)] = [
      (.writeMedian, writes.compactMap(\.self).max()), (read, reads.compactMap(\.self).max()),
      (.writeTail, writeP99), (.apiDowntime, downtime), (.dataLossWindow, dataLoss), (.cost, price),
    ]
    for (row, value) in judged {
      var figure = card[row] ?? ScoreFigure(value: nil)
      if row == .apiDowntime, figure.value != value { figure.region = nil }
      (figure.value, figure.unrecoveredRun) = (value, nil)
      card[row] = figure
    }
    return card
  }
}
