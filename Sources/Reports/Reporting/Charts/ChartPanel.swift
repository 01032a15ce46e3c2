import Results
import Text

/// The curves that one plot compares: scenarios, or the client regions of a single scenario.
/// Letters and colors stand for scenarios wherever a report has several.
struct ChartPanel {
  struct Subject {
    var outcome: Outcome
    /// The index of `outcome` in the report.
    var scenario: Int
    var filter: Labels = .none
    /// A scenario's letter or a region's name; empty for the only curve.
    var name: String
    var pen: Pen
  }

  /// What restricts all of its curves, such as " from us-east-1"; usually empty.
  var scope: String = ""
  var subjects: [Subject]

  /// The most curves in a panel, and the most panels in a chart.
  private static let mostCurves: Int = 4
  private static let mostPanels: Int = 16

  /// Returns the panels for `metric`, split by `label`. Without a label, a single scenario is split
  /// by client region if that fits into one panel.
  static func panels(of outcomes: [Outcome], _ metric: Metric, by label: LabelName?) -> [ChartPanel]
  {
    let split = label ?? .region
    let values = Set(outcomes.flatMap { $0.labelValues(split, of: metric) }).sorted()
    let prefix = PlaceNames.commonProvider(values)
    if outcomes.count == 1, (2...mostCurves).contains(values.count) {
      // A region keeps its color in all charts, whichever requests it sends.
      let all = outcomes[0].labelValues(split, of: .operationsOffered).sorted()
      let order = all.count <= mostCurves && values.allSatisfy(all.contains) ? all : values
      let subjects = values.map { value in
        Subject(
          outcome: outcomes[0], scenario: 0, filter: Labels([.init(split, value)]),
          name: String(value.dropFirst(prefix.count)), pen: Pen(order.firstIndex(of: value) ?? 0))
      }
      return [ChartPanel(subjects: subjects)]
    }
    guard label != nil, values.count > 1 else { return [pooled(outcomes, metric)] }
    return values.prefix(mostPanels).map { value in
      var panel = pooled(outcomes, metric)
      panel.scope =
        (split == .region ? " from " : " for \(split.rawValue) ") + value.dropFirst(prefix.count)
      for index in outcomes.indices { panel.subjects[index].filter = Labels([.init(split, value)]) }
      return panel
    }
  }

  /// Returns one curve for each scenario, over all of its clients.
  static func pooled(_ outcomes: [Outcome], _ metric: Metric) -> ChartPanel {
    let isPooled = outcomes.contains { $0.labelValues(.region, of: metric).count > 1 }
    return ChartPanel(
      scope: isPooled ? " of all regions" : "",
      subjects: outcomes.enumerated().map {
        Subject(outcome: $1, scenario: $0, name: outcomes.count > 1 ? letter($0) : "", pen: Pen($0))
      })
  }
}

extension Frame {
  /// Returns the title of a chart or table.
  func title(_ text: String) -> [Line] {
    text.capitalizedFirst.wrapped(to: options.width).map { Line($0, .title) }
  }

  /// Returns the lines that say which scenario each letter stands for; none for a single scenario.
  func legend(_ outcomes: [Outcome]) -> [Line] {
    let items = outcomes.enumerated().map { Span("\(letter($0)) \($1.name)", .series($0)) }
    return items.count > 1 ? folded(items, to: options.width) : []
  }

  /// Returns the label at the end of a curve. It starts with the curve's mark if marks are drawn.
  func endLabel(_ parts: String..., pen: Pen, of count: Int) -> String {
    let mark = glyphs.hasBraille || count == 1 ? "" : "(\(pen.mark))"
    return (parts + [mark]).filter { !$0.isEmpty }.joined(separator: " ")
  }
}
