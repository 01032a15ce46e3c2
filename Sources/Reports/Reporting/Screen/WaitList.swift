import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimScorecards
import FedsimText

/// The waits of one figure as a short list with bars. The rounded rows add up to the figure.
struct WaitList {
  private struct Row {
    let words: String
    let time: Int64
    let before: Int64
  }

  private static let maxRows: Int = 4
  private static let barWidth: Int = 10

  private let breakdown: Breakdown
  private let subject: String
  private let rows: [Row]
  /// The figure in nanoseconds, if the waits are within a fifth of it. Those of a percentile are
  /// the mean of the requests around it.
  private let figure: Int64?
  /// The same before the first fault; nil unless the breakdown is compared with that time.
  private let usual: Int64?

  /// A list that `isComplete` has every wait, and its own total.
  init(_ breakdown: Breakdown, in outcome: Outcome, isComplete: Bool = false) {
    (self.breakdown, subject) = (breakdown, breakdown.subject.text(in: outcome))
    func near(_ value: Int64?, to total: Int64) -> Int64? {
      guard let value, !isComplete, !breakdown.isAverage else { return nil }
      return (value &- total).magnitude <= value / 5 ? value : nil
    }
    figure = near(breakdown.figure?.value, to: breakdown.total)
    usual = breakdown.usualTotal.map { total in
      near(breakdown.figure.flatMap(outcome.usualValue), to: total) ?? total
    }
    let parts = breakdown.parts
    let ranked = parts.indices.sorted { (parts[$1].growth, $0) < (parts[$0].growth, $1) }
    // A wait that is too short for a visible bar is left to the row "other".
    let visible = ranked.filter { parts[$0].amount >= breakdown.total / 50 }
    var rows = (isComplete ? ranked : Array(visible.prefix(Self.maxRows))).sorted().map { index in
      let (part, isMain) = (parts[index], index == breakdown.main)
      let cause = isMain ? breakdown.cause : part.cause
      let words = cause == .unexplained ? "not explained" : cause.textWithSetting(in: outcome)
      return Row(words: words, time: part.amount, before: part.before)
    }
    let time = rows.reduce(breakdown.total) { $0 &- $1.time }
    let before = rows.reduce(breakdown.usualTotal ?? 0) { $0 &- $1.before }
    rows.append(Row(words: "other", time: time, before: max(0, before)))
    self.rows = rows
  }

  /// The time of each row, scaled to the figure.
  var times: [Int64] { Self.scaled(rows.map(\.time), to: figure ?? breakdown.total) }

  private static func scaled(_ times: [Int64], to total: Int64) -> [Int64] {
    let sum = Int128(max(1, times.reduce(0, &+)))
    var scaled = times.map { Int64(clamping: Int128($0) * Int128(total) / sum) }
    scaled[scaled.count - 1] &+= scaled.reduce(total, &-)
    return scaled
  }

  /// The figure that the rows add up to, and the same before the fault.
  var title: String {
    let total = Quantity.duration.plainText(figure ?? breakdown.total)
    let before = usual.map { ", and before \(PlainNumber.duration($0))" } ?? ""
    return "\(subject.capitalizedFirst) \(total)\(before)"
  }

  /// Returns the list. Beneath a sentence that has the total, it needs no title.
  func blocks(in frame: ReportFrame, hasTitle: Bool) -> [ReportBlock] {
    let heading: [ReportBlock] = hasTitle || figure == nil ? [.paragraph("\(title):")] : []
    guard !frame.draws else { return heading + [.lines(lines(in: frame))] }
    let (times, before, shown) = columns(in: frame)
    let items = shown.map { index in
      let earlier = before[index] != "-" ? " (before \(before[index]))" : ""
      return "\(times[index])\(earlier): \(rows[index].words)"
    }
    return heading + [.list(items)]
  }

  /// Returns the times as text, and the indexes of the rows that have one above zero.
  private func columns(in frame: ReportFrame) -> (times: [String], before: [String], shown: [Int]) {
    let earlier = Self.scaled(rows.map(\.before), to: usual ?? 0)
    let (times, before) = (Self.texts(times, in: frame), Self.texts(earlier, in: frame))
    return (times, before, rows.indices.filter { times[$0] != "-" || before[$0] != "-" })
  }

  /// Returns the rows with their bars.
  func lines(in frame: ReportFrame) -> [Line] {
    let (times, before, shown) = columns(in: frame)
    let isCompared = breakdown.usualTotal != nil
    let longest = Double(max(1, rows.map(\.time).max() ?? 1))
    return shown.flatMap { index -> [Line] in
      let earlier = isCompared ? before[index].paddedLeft(to: before.width) + " → " : ""
      let figures = "  \(earlier)\(times[index].paddedLeft(to: times.width))  "
      let bar = frame.charset.horizontalBar(Double(rows[index].time) / longest, of: Self.barWidth)
      let gap = String(repeating: " ", count: Self.barWidth + 2 - bar.count)
      let indent = figures.columns + Self.barWidth + 2
      let words = rows[index].words.wrapped(to: frame.width - indent)
      return [Line([Span(figures), Span(bar, .harm), Span(gap + (words.first ?? ""))])]
        + words.dropFirst().map { Line(String(repeating: " ", count: indent) + $0) }
    }
  }

  /// Returns `times` in one unit with one decimal, or "-" for those that round to zero.
  private static func texts(_ times: [Int64], in frame: ReportFrame) -> [String] {
    let scale = frame.displayUnit(.duration, for: [times.reduce(0, &+)])
    return SumPreservingRounding.rounded(times, unit: max(1, scale.size / 10)).map { tenths in
      tenths == 0 ? "-" : "\(NumberText.fixed(tenths, per: 10, decimals: 1)) \(scale.name)"
    }
  }
}

extension Outcome {
  /// Returns the percentile of `figure` for the same clients before the first fault.
  fileprivate func usualValue(of figure: ScoreFigure) -> Int64? {
    guard let metric = figure.metric, figure.phase != nil else { return nil }
    return value(metric, figure.statistic, filter: figure.filter, phase: .normal).merged
  }
}
