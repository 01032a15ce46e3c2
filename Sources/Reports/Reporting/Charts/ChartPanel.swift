import FedsimDocuments
import FedsimFindings
import FedsimResults
import FedsimSimKernel
import FedsimText

/// The curves that one plot compares: one for each scenario, or one for each client region if the
/// report has a single scenario.
struct ChartPanel {
  /// The data behind one curve: a scenario, optionally restricted to some of its clients.
  struct CurveSource {
    @Indirect var outcome: Outcome
    /// The index of `outcome` in the report.
    var scenario: Int
    var filter: Labels = .none
    /// The name of a scenario or region; empty for the only curve.
    var name: String
    var pen: CurvePen
  }

  /// The restriction that all curves share, such as " from us-east-1"; usually empty.
  var titleSuffix: String = ""
  var sources: [CurveSource]

  /// The maximum number of curves in a panel, and of panels in a chart.
  private static let maxCurves: Int = 4
  private static let maxPanels: Int = 16

  /// Returns the panels for `metric`, split by `label`. Without a label, a single scenario is split
  /// by client region if that fits into one panel.
  static func panels(of outcomes: [Outcome], _ metric: Metric, by label: LabelName?) -> [ChartPanel]
  {
    let split = label ?? .region
    let values = Set(outcomes.flatMap { $0.labelValues(split, ofRequests: metric) }).sorted()
    let prefix = values.commonProvider
    if outcomes.count == 1, (2...maxCurves).contains(values.count) {
      // A region keeps its color in all charts, whichever requests it sends.
      let all = outcomes[0].labelValues(split, of: .operationsOffered).sorted()
      let order = all.count <= maxCurves && values.allSatisfy(all.contains) ? all : values
      let sources = values.map { value in
        CurveSource(
          outcome: outcomes[0], scenario: 0, filter: Labels(split, value),
          name: String(value.dropFirst(prefix.count)),
          pen: CurvePen(order.firstIndex(of: value) ?? 0))
      }
      return [ChartPanel(sources: sources)]
    }
    guard label != nil, values.count > 1 else { return [curvePerScenario(outcomes, metric)] }
    return values.prefix(maxPanels).map { value in
      let preposition = split == .region ? " from " : " for \(split.rawValue) "
      return curvePerScenario(outcomes, metric).restricted(
        to: Labels(split, value), titleSuffix: preposition + value.dropFirst(prefix.count))
    }
  }

  /// Returns this panel with every curve restricted to `filter`, which `titleSuffix` describes.
  func restricted(to filter: Labels, titleSuffix: String) -> ChartPanel {
    var panel = ChartPanel(titleSuffix: titleSuffix, sources: sources)
    for index in sources.indices { panel.sources[index].filter = filter }
    return panel
  }

  /// Returns a panel with one curve for each scenario, over all of its clients.
  static func curvePerScenario(_ outcomes: [Outcome], _ metric: Metric) -> ChartPanel {
    let isPooled = outcomes.contains { $0.labelValues(.region, ofRequests: metric).count > 1 }
    return ChartPanel(
      titleSuffix: isPooled ? " of all regions" : "",
      sources: outcomes.enumerated().map {
        CurveSource(
          outcome: $1, scenario: $0, name: outcomes.count > 1 ? outcomes.shortNames[$0] : "",
          pen: CurvePen($0))
      })
  }
}

extension ReportFrame {
  /// Returns the label at the end of one of `count` curves, followed by the curve's marker if there
  /// are several curves and no braille. Only the name is cut if the label is longer than one part
  /// in `share` of the width.
  func curveEndLabel(
    _ name: String, figures: String = "", pen: CurvePen, curveCount count: Int, share: Int = 3
  ) -> String {
    let mark = charset == .braille || count == 1 ? "" : "(\(charset.markers[pen.index]))"
    let rest = [figures, mark].filter { !$0.isEmpty }
    let room = options.width / share - 1 - rest.reduce(0) { $0 + $1.columns + 1 }
    return ([name.cut(to: max(room, 2))] + rest).filter { !$0.isEmpty }.joined(separator: " ")
  }
}
